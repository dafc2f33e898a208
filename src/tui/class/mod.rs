//! The app in a class, as a seat or as the teacher. Both get a bar below all screens, and a menu on
//! `ctrl-o`.

mod message;
pub(crate) mod roster;
mod seat;
mod shared_screen;
mod teacher;
mod teacher_menus;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;

use podlab_classroom::attempt_copy::{AttemptCopy, Update};
use podlab_classroom::connection::Problem;
use podlab_classroom::protocol::{AttemptId, Instruction};
use podlab_engine::{SimDuration, SimTime};
use podlab_session::Session;

pub use crate::action::ClassCommand;
use crate::app::App;
use crate::event::{KeyCode, KeyEvent};
use crate::screen::prompt::Prompt;
use crate::screen::ui_command::{TimeCommand, UiCommand};
use crate::screen::{ScreenName, fault};
use crate::state::attempts::Opening;
use crate::theme::Meaning;
use crate::widget::text;
pub use seat::SaveSeat;
use seat::Seat;
use teacher::Teacher;

/// How often the passing of time is sent while somebody looks on, and otherwise. Inputs are sent at
/// once.
const WATCHED_CLOCK_MICROS: u64 = 250_000;
const CLOCK_MICROS: u64 = 10_000_000;
const BAR_ROWS_MAX: usize = 5;

pub struct ClassLink {
    role: Role,
    /// The attempt that the app's session belongs to.
    shown: Option<AttemptId>,
    /// Of a session that follows another client: the end of its journal and its present, as long as
    /// the user leaves it alone.
    followed: Option<(usize, SimTime)>,
    loading_percent: Option<u64>,
    unsent_micros: u64,
}

enum Role {
    Seat(Box<Seat>),
    Teacher(Box<Teacher>),
}

impl ClassLink {
    fn new(role: Role) -> Self {
        Self { role, shown: None, followed: None, loading_percent: None, unsent_micros: 0 }
    }

    fn attempt(&mut self) -> Option<&mut AttemptCopy> {
        match &mut self.role {
            Role::Seat(seat) => seat.client.attempt.as_mut(),
            Role::Teacher(teacher) => teacher.client.attempt.as_mut(),
        }
    }

    pub(crate) fn is_loading(&self) -> bool {
        self.loading_percent.is_some()
    }

    /// Whether the session shows what another client plays.
    pub(crate) fn follows(&self, session: &Session) -> bool {
        self.followed == Some(end_of(session))
    }

    pub(crate) fn teacher(&self) -> Option<&Teacher> {
        if let Role::Teacher(teacher) = &self.role { Some(teacher) } else { None }
    }
}

fn end_of(session: &Session) -> (usize, SimTime) {
    (session.journal().len(), session.present())
}

impl App {
    fn enter_class(&mut self, role: Role) {
        self.class = Some(ClassLink::new(role));
        self.stack = vec![self.home_screen()];
        self.sync_class(0);
    }

    /// Records the session, takes the server's answers, follows them, and sends what is due.
    pub fn sync_class(&mut self, wall_micros: u64) {
        let has_recorded = self.record_for_class(wall_micros);
        let Some(link) = &mut self.class else { return };
        let has_news = match &mut link.role {
            Role::Seat(seat) => seat.client.receive(),
            Role::Teacher(teacher) => teacher.client.receive(),
        };
        self.is_dirty |= has_news || link.loading_percent.take().is_some();

        if let Some((id, update)) =
            link.attempt().and_then(|attempt| Some((attempt.id(), attempt.update()?)))
        {
            self.apply_update(id, update);
        }

        self.follow_renumbering();
        while let Some(instruction) = self.link().attempt().and_then(AttemptCopy::take_instruction)
        {
            self.follow_instruction(instruction);
            self.record_for_class(CLOCK_MICROS);
        }

        let session = self.active.as_mut().map(|active| &mut active.session);
        match &mut self.class.as_mut().expect("it was there above").role {
            Role::Seat(seat) => seat.sync(session, has_recorded || has_news),
            Role::Teacher(teacher) => teacher.sync(wall_micros),
        }
    }

    fn link(&mut self) -> &mut ClassLink {
        self.class.as_mut().expect("the app is in a class")
    }

    fn record_for_class(&mut self, wall_micros: u64) -> bool {
        let (Some(link), Some(active)) = (&mut self.class, &self.active) else { return false };
        let is_watched = !matches!(&link.role, Role::Seat(seat) if !seat.client.state.is_watched);

        link.unsent_micros += wall_micros;
        let is_due =
            link.unsent_micros >= if is_watched { WATCHED_CLOCK_MICROS } else { CLOCK_MICROS };

        let has_recorded =
            link.attempt().is_some_and(|attempt| attempt.record(&active.session, is_due));
        if has_recorded {
            link.unsent_micros = 0;
        }
        has_recorded
    }

    /// Whether the user has rewound or changed a session that follows another client.
    fn is_on_own_copy(&self) -> bool {
        let followed = self.class.as_ref().and_then(|link| link.followed);
        followed.zip(self.session()).is_some_and(|(followed, session)| followed != end_of(session))
    }

    fn apply_update(&mut self, id: AttemptId, update: Update) {
        self.is_dirty = true;
        let is_same_attempt = self.link().shown == Some(id);
        match update {
            Update::Loading(percent) => self.link().loading_percent = Some(percent),
            Update::Damaged(error) => self.notify(
                self.locale.with("class-damaged", &[("error", error.into())]),
                Meaning::Bad,
            ),
            Update::Texts(scenario) => self
                .session_mut()
                .into_iter()
                .for_each(|session| session.set_texts(scenario.clone())),
            Update::Play(mut session) => {
                (self.link().shown, self.link().followed) = (Some(id), None);
                session.cancel_all_requests();
                session.pace_mut().resume();
                self.attach_as(*session, Opening::Continued);
                if self.link().attempt().is_some_and(AttemptCopy::take_dropped_input) {
                    self.notify(self.locale.text("class-input-dropped"), Meaning::Warning);
                }
            }
            // Whoever tries something on a copy is not interrupted by news of the original.
            Update::Show(_) if is_same_attempt && self.is_on_own_copy() => {}
            Update::Show(mut session) => {
                (self.link().shown, self.link().followed) = (Some(id), Some(end_of(&session)));
                session.pace_mut().pause();

                let last_command = |app: &Self| {
                    app.active.as_ref().and_then(|active| active.console.last_invocation())
                };
                let before = last_command(self);
                match self.active.as_mut().filter(|_| is_same_attempt) {
                    Some(active) => active.replace(*session),
                    None => self.attach_as(*session, Opening::Viewed(None)),
                }
                self.attempts.is_viewing = true;
                // The onlooker sees commands as the one who types them does.
                if last_command(self) != before
                    && matches!(self.front().name(), ScreenName::Lesson | ScreenName::Tasks)
                {
                    self.stack.push(Box::new(Prompt::new("")));
                }
            }
        }
    }

    fn follow_instruction(&mut self, instruction: Instruction) {
        let session = self.session_mut().expect("instructions go to a session that is played");
        let text = match instruction {
            Instruction::Fault(fault) => {
                let caption = fault::caption(&fault);
                let target = fault.target();
                // This seat's cluster may lack the target.
                let Ok(()) = session.fault(fault) else { return };
                self.locale.with(
                    "class-fault",
                    &[("fault", format!("{} {target}", self.locale.text(caption)).into())],
                )
            }
            Instruction::RestartStep => {
                let lesson = session.present_lesson();
                let began_at = lesson
                    .steps()
                    .iter()
                    .take(lesson.current() + 1)
                    .filter_map(|step| step.began_at)
                    .next_back();
                // Inputs of that very instant stay, so the step before remains done.
                session.run_for(SimDuration::from_micros(1));
                session.look_at(began_at.unwrap_or(session.arrived_at()));
                self.apply_time_command(&TimeCommand::Rewind);
                self.locale.text("class-set-back")
            }
        };

        self.settle();
        self.notify(text, Meaning::Warning);
    }

    pub(crate) fn class_command(&mut self, command: ClassCommand) {
        self.record_for_class(CLOCK_MICROS);
        let link = self.link();
        match (command, &link.role) {
            (ClassCommand::FollowAgain, _) => {
                link.shown = None;
                link.attempt().into_iter().for_each(AttemptCopy::show_again);
            }
            (command, Role::Seat(_)) => self.seat_command(&command),
            (command, Role::Teacher(_)) => self.teacher_command(command),
        }
    }

    /// Returns whether the key was for the class.
    pub(crate) fn class_key(&mut self, key: &KeyEvent) -> bool {
        let is_menu_open = self.front().name() == ScreenName::Menu;
        let Some(link) = &mut self.class else { return false };
        if let Role::Seat(seat) = &mut link.role
            && seat.shared_screen().is_some()
        {
            seat.hides_screen = key.code == KeyCode::Esc || key.modifiers.ctrl;
            return true;
        }

        let is_for_menu = key.code == KeyCode::Char('o') && key.modifiers.ctrl;
        if is_for_menu {
            self.execute(if is_menu_open {
                UiCommand::Close
            } else {
                UiCommand::Class(ClassCommand::Menu)
            });
        }
        is_for_menu
    }

    /// Returns whether the session may be closed. A seat has no home to go to.
    pub(crate) fn leave_class_session(&mut self) -> bool {
        self.record_for_class(CLOCK_MICROS);
        let Some(link) = &mut self.class else { return true };

        let Role::Teacher(teacher) = &mut link.role else {
            self.class_command(ClassCommand::Menu);
            return false;
        };
        teacher.client.watch(None);
        (link.shown, link.followed) = (None, None);
        true
    }

    /// What the user has to know about the class, the lasting part last.
    pub(crate) fn class_status(&self) -> Vec<(String, Meaning)> {
        let Some(link) = &self.class else { return Vec::new() };
        let (problem, mut lines) = match &link.role {
            Role::Seat(seat) => {
                (seat.client.problem(), seat.status(&self.locale, link.followed.is_some()))
            }
            Role::Teacher(teacher) => (
                teacher.client.problem(),
                vec![teacher.status(&self.locale, self.is_on_own_copy())],
            ),
        };

        match problem {
            Some(Problem::Offline) => {
                lines.insert(0, (self.locale.text("class-offline"), Meaning::Warning))
            }
            Some(Problem::Refused(message)) => lines.insert(0, (message, Meaning::Bad)),
            None => {}
        }

        // The texts come from the network, and the plain mode prints them as they are.
        lines
            .into_iter()
            .map(|(line, meaning)| (line.replace(char::is_control, " "), meaning))
            .collect()
    }

    /// Draws the bar; returns the area that is left for the app, or `None` if the teacher's screen
    /// has taken it.
    pub(crate) fn draw_class(&self, area: Rect, buffer: &mut Buffer) -> Option<Rect> {
        let Some(link) = &self.class else { return Some(area) };
        let mut status = self.class_status();
        if let Some((last, _)) = status.last_mut() {
            *last = format!("ctrl-o {} | {last}", self.locale.text("key-class-menu"));
        }

        let columns = usize::from(area.width).saturating_sub(2).max(1);
        let wrapped = |(line, meaning): &(String, Meaning)| {
            text::wrap(line, columns).into_iter().zip(std::iter::repeat(*meaning))
        };
        let mut rest = area;
        // The bar grows upwards, and the lasting part of the status is never cut off.
        for (row, meaning) in
            status.iter().flat_map(wrapped).collect::<Vec<_>>().iter().rev().take(BAR_ROWS_MAX)
        {
            rest.height = rest.height.saturating_sub(1);
            let style = self.theme.style(*meaning).add_modifier(Modifier::REVERSED);
            text::put_at(
                buffer,
                area,
                (0, rest.height),
                &format!(" {} ", text::fit(row, columns, "")),
                style,
            );
        }

        match &link.role {
            Role::Seat(seat) if let Some(screen) = seat.shared_screen() => {
                shared_screen::draw(screen, rest, buffer);
                None
            }
            Role::Teacher(teacher) if teacher.sharing.is_some() => {
                Some(rest.intersection(shared_screen::AREA))
            }
            _ => Some(rest),
        }
    }
}
