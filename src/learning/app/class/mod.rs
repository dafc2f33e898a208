//! The app's link to a class, as a seat or as the teacher. Both get a bar below all screens, and a
//! menu on `ctrl-o`; their screens are in `screen::class`.

pub mod blackboard;
pub mod demonstrations;
pub(crate) mod measurement;
pub mod programme;
pub mod seat;
pub mod shared_screen;
pub mod situation;
pub mod teacher;

use podlab_classroom::answers;
use podlab_classroom::attempt_copy::AttemptCopy;
use podlab_classroom::blackboard::{BlackboardCopy, HasBlackboard};
use podlab_classroom::connection::Problem;
use podlab_classroom::countdown::Countdown;
use podlab_classroom::failures;
use podlab_classroom::protocol::AttemptId;
use podlab_classroom::seat_client::SeatClient;
use podlab_classroom::standing::Standing;
use podlab_classroom::teacher_client::TeacherClient;
use podlab_engine::{SimDuration, SimTime};
use podlab_session::Session;

use crate::command::Command;
use crate::command::class::ClassCommand;
use crate::locale::Locale;
use crate::state::active_session::ActiveSession;
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;
pub use seat::SaveSeat;
use seat::Seat;
use teacher::Teacher;

/// How often the passing of time is sent while somebody looks on, and otherwise. Inputs are sent at
/// once.
const WATCHED_CLOCK_MICROS: u64 = 250_000;
const CLOCK_MICROS: u64 = 10_000_000;
/// A seat that stands somewhere else sends its clock within this time, and the news goes with that.
const STANDING_MICROS: u64 = 1_000_000;

pub struct ClassLink {
    pub role: Role,
    /// While the attempt of another client is being replayed.
    pub loading_percent: Option<u64>,
    /// The attempt that the app's session belongs to.
    shown: Option<AttemptId>,
    /// Where a session that follows another client ends, as long as the user leaves it alone.
    followed: Option<SessionEnd>,
    unsent_micros: u64,
}

pub enum Role {
    Seat(Box<Seat>),
    Teacher(Box<Teacher>),
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct SessionEnd {
    journal_len: usize,
    present: SimTime,
}

impl SessionEnd {
    fn of(session: &Session) -> Self {
        Self { journal_len: session.journal().len(), present: session.present() }
    }
}

impl ClassLink {
    pub fn of_seat(client: SeatClient, save: SaveSeat) -> Self {
        Self::new(Role::Seat(Box::new(Seat::new(client, save))))
    }

    pub fn of_teacher(client: TeacherClient) -> Self {
        Self::new(Role::Teacher(Box::new(Teacher::new(client))))
    }

    fn new(role: Role) -> Self {
        Self { role, shown: None, followed: None, loading_percent: None, unsent_micros: 0 }
    }

    pub fn seat(&self) -> Option<&Seat> {
        if let Role::Seat(seat) = &self.role { Some(seat) } else { None }
    }

    pub fn teacher(&self) -> Option<&Teacher> {
        if let Role::Teacher(teacher) = &self.role { Some(teacher) } else { None }
    }

    pub fn attempt(&mut self) -> Option<&mut AttemptCopy> {
        match &mut self.role {
            Role::Seat(seat) => seat.client.attempt.as_mut(),
            Role::Teacher(teacher) => teacher.client.attempt.as_mut(),
        }
    }

    /// By the server's clock, in the exam of the seat or of the one that the teacher has opened.
    pub(crate) fn time_left(&self) -> Option<SimDuration> {
        match &self.role {
            Role::Seat(seat) => Countdown::of(&seat.client).map(|countdown| countdown.left),
            Role::Teacher(teacher) => {
                let seconds = teacher.client.seconds_left_at(teacher.client.watched()?);
                seconds.map(SimDuration::from_secs)
            }
        }
    }

    /// The author's course that the class is given.
    pub fn course(&self) -> Option<&'static podlab_scenario::course::Course> {
        match &self.role {
            Role::Seat(seat) => seat.client.course(),
            Role::Teacher(teacher) => teacher.client.course(),
        }
    }

    pub(crate) fn blackboard(&self) -> &BlackboardCopy {
        match &self.role {
            Role::Seat(seat) => seat.client.blackboard(),
            Role::Teacher(teacher) => teacher.client.blackboard(),
        }
    }

    /// Returns whether the timer of the blackboard shows another second.
    pub fn advance_timer(&mut self, wall_micros: u64) -> bool {
        match &mut self.role {
            Role::Seat(seat) => seat.client.blackboard_mut().advance(wall_micros),
            Role::Teacher(teacher) => teacher.client.blackboard_mut().advance(wall_micros),
        }
    }

    /// Lets the teacher know where a seat stands, or the seats what the teacher presents.
    pub fn tell_of(&mut self, active: &ActiveSession) {
        if let Role::Seat(seat) = &mut self.role {
            seat.typing_along.follow(&seat.client.blackboard().board.commands, &active.session);
        }

        match &mut self.role {
            _ if active.session.is_in_the_past() => {}
            Role::Teacher(teacher) => teacher.post_commands(active),
            Role::Seat(seat) => {
                let last = active.screens().filter_map(|screen| screen.commands().back());
                let command = last.max_by_key(|it| it.started_at).map_or("", |it| &*it.line);
                let follow = |at, known| measurement::follow(&active.view().lab.live, at, known);
                let answer = seat.client.attempt.as_mut().and_then(|attempt| {
                    let (live, now) = (&active.view().lab.live, active.session.present());
                    let is_starting = |at| measurement::is_starting(live, at, now);
                    let is_stopped = active.session.pace().is_paused()
                        && answers::started_at(attempt).is_some_and(is_starting);
                    if is_stopped || failures::pending(attempt).next().is_some() {
                        return Some(answers::still_to_come(attempt));
                    }
                    answers::updated(attempt, follow)
                });
                let now = Standing::of(active.session.present_lesson(), command, answer);
                if seat.client.report_standing(now) {
                    self.unsent_micros = self.unsent_micros.max(CLOCK_MICROS - STANDING_MICROS);
                }
            }
        }
    }

    pub fn is_loading(&self) -> bool {
        self.loading_percent.is_some()
    }

    /// Whether an action would reach the list of seats while a line that asks to wait is in its
    /// place. A teacher who types `k get no` for a seat that is still opening must not send the next
    /// lesson with its `n`. Only the way out stays open.
    pub fn is_for_hidden_list(&self, command: &Command) -> bool {
        let is_way_out = matches!(
            command,
            Command::Interrupt | Command::ConfirmQuit | Command::Class(ClassCommand::Menu)
        );
        match self.teacher() {
            _ if is_way_out => false,
            Some(teacher) if teacher.shows_list() => false,
            Some(teacher) if teacher.watched().is_some() => *command != Command::Back,
            _ => *command != Command::AskToLeave,
        }
    }

    pub fn shows(&self, attempt: AttemptId) -> bool {
        self.shown == Some(attempt)
    }

    /// Whether another client plays the attempt that is shown.
    pub fn is_following(&self) -> bool {
        self.followed.is_some()
    }

    /// Whether the session is exactly what that client has played.
    pub fn follows(&self, session: &Session) -> bool {
        self.followed == Some(SessionEnd::of(session))
    }

    /// Whether the user has rewound or changed a session that follows another client.
    pub fn is_on_own_copy(&self, session: Option<&Session>) -> bool {
        self.is_following() && session.is_some_and(|session| !self.follows(session))
    }

    /// For a seat that the teacher or another device plays: the text id that says so. Unlike the
    /// teacher, it has no use for a copy of its own.
    pub fn why_only_watching(&self) -> Option<&'static str> {
        if self.seat()?.client.state.is_taken_over {
            Some("class-keys-taken")
        } else {
            self.is_following().then_some("class-keys-elsewhere")
        }
    }

    pub fn begin_playing(&mut self, attempt: AttemptId) {
        self.shown = Some(attempt);
        self.followed = None;
    }

    pub fn begin_following(&mut self, attempt: AttemptId, session: &Session) {
        self.shown = Some(attempt);
        self.followed = Some(SessionEnd::of(session));
    }

    /// Drops what was tried on the copy: the next update replaces the session.
    pub fn follow_again(&mut self) {
        self.shown = None;
        if let Some(attempt) = self.attempt() {
            attempt.show_again();
        }
    }

    /// Returns whether the session may be closed. A seat has no home to go to.
    pub fn leave_session(&mut self, session: Option<&Session>) -> bool {
        self.record_now(session);
        let Role::Teacher(teacher) = &mut self.role else { return false };

        teacher.client.watch(None);
        teacher.presented = None;
        teacher.stop_sharing();
        self.shown = None;
        self.followed = None;
        true
    }

    /// Adds what has happened in the session to what will be sent; returns whether there was any.
    pub fn record(&mut self, session: Option<&Session>, wall_micros: u64) -> bool {
        let Some(session) = session else { return false };

        // What the teacher plays counts as watched.
        let is_watched = self.seat().is_none_or(|seat| seat.client.state.is_watched);
        let interval = if is_watched { WATCHED_CLOCK_MICROS } else { CLOCK_MICROS };
        self.unsent_micros += wall_micros;
        let is_due = self.unsent_micros >= interval;

        let has_recorded = self.attempt().is_some_and(|attempt| attempt.record(session, is_due));
        if has_recorded {
            self.unsent_micros = 0;
        }
        has_recorded
    }

    /// Records the passing of time too, whether it is due or not.
    pub fn record_now(&mut self, session: Option<&Session>) {
        self.record(session, CLOCK_MICROS);
    }

    /// Takes the server's answers; returns whether there were any.
    pub fn receive(&mut self) -> bool {
        match &mut self.role {
            Role::Seat(seat) => seat.client.receive(),
            Role::Teacher(teacher) => teacher.client.receive(),
        }
    }

    pub fn send(&mut self, session: Option<&mut Session>, has_changed: bool, wall_micros: u64) {
        match &mut self.role {
            Role::Seat(seat) => {
                Countdown::advance(&mut seat.client, wall_micros);
                seat.sync(session, has_changed);
            }
            Role::Teacher(teacher) => teacher.sync(wall_micros),
        }
    }

    /// What the user has to know about the class, the lasting part last.
    pub fn status(&self, locale: &Locale, session: Option<&Session>) -> Vec<(String, Meaning)> {
        let (problem, lines) = match &self.role {
            Role::Seat(seat) => {
                (seat.client.problem(), seat.status(locale, session, self.is_following()))
            }
            Role::Teacher(teacher) => {
                let votes = session.and_then(|session| teacher.votes(locale, session));
                let mut lines = Vec::from_iter(votes.map(|text| (text, Meaning::Key)));
                lines.push(teacher.status(locale, self.is_on_own_copy(session)));
                (teacher.client.problem(), lines)
            }
        };

        // After the end nothing is sent, so a lost connection is no news.
        let has_ended = self.seat().is_some_and(|seat| seat.client.state.has_ended);
        let problem = problem.filter(|problem| !has_ended || !matches!(problem, Problem::Offline));
        let problem = problem.map(|problem| match problem {
            Problem::Offline => (locale.text("class-offline"), Meaning::Warning),
            Problem::Refused(message) => (message, Meaning::Bad),
        });

        // The texts come from the network, and the plain mode prints them as they are.
        let lines = problem.into_iter().chain(lines);
        lines.map(|(line, meaning)| (line.replace(char::is_control, " "), meaning)).collect()
    }
}
