//! The app: a stack of screens over a session. Handles events and default actions.

pub mod author_pane;
pub(crate) mod burst;
pub(crate) mod early_command;
pub(crate) mod embedding;
pub(crate) mod exceeded_limit;
pub(crate) mod execute;
mod frame;
pub(crate) mod leaving;
pub(crate) mod saving;
pub(crate) mod time_keys;

use std::sync::Arc;

use ratatui::layout::Rect;

use podlab_scenario::Scenario;
use podlab_session::{Session, SessionError};

use crate::action::{Action, View};
use crate::app::early_command::EarlyCommand;
use crate::class::ClassLink;
use crate::event::{Event, KeyCode, KeyEvent};
use crate::guidance::assessment;
use crate::host_services::{HostServices, NoHostServices};
use crate::keymap;
use crate::locale::Locale;
use crate::screen::ui_command::{EditTarget, UiCommand};
use crate::screen::{self, Screen, ScreenName};
use crate::state::active_session::ActiveSession;
use crate::state::attempts::{Attempts, Opening};
use crate::state::lesson_list::LessonList;
use crate::state::notification::{LessonNotifier, Notification};
use crate::theme::{Meaning, Theme};
use crate::widget::top_bar;

pub struct App {
    pub(crate) theme: Theme,
    pub(crate) locale: Locale,
    pub(crate) lesson_list: LessonList,
    pub(crate) active: Option<ActiveSession>,
    pub(crate) sessions_opened: u64,
    pub(crate) attempts: Attempts,
    pub(crate) class: Option<ClassLink>,
    /// The open screens: home, then the view of the session, then what was opened from there. The
    /// last one is in front.
    pub(crate) stack: Vec<Box<dyn Screen>>,
    pub(crate) view: Option<View>,
    /// The message in the last line.
    pub(crate) notification: Option<Notification>,
    /// What the learner has been notified of.
    pub(crate) notifier: LessonNotifier,
    /// The last of podlab's own limits that the user has been told of.
    pub(crate) known_limit: Option<podlab_session::ExceededLimit>,
    pub(crate) start: Start,
    pub(crate) early_command: Option<EarlyCommand>,
    pub(crate) area: Rect,
    /// The API server for the real kubectl, and the user's shell.
    pub(crate) host: Box<dyn HostServices>,
    pub(crate) author: Option<crate::app::author_pane::AuthorPane>,
    pub(crate) shell_requested: bool,
    pub(crate) micros_since_retry: u64,
    pub(crate) is_over: bool,
    pub(crate) is_dirty: bool,
}

/// Settings of new sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    pub seed: u64,
    /// In thousandths of real time.
    pub speed: u64,
}

impl App {
    /// The app with the home screen.
    #[must_use]
    pub fn new(lesson_list: LessonList, theme: Theme, locale: Locale, start: Start) -> Self {
        let home = screen::home::Home::new(&lesson_list);
        Self {
            theme,
            locale,
            lesson_list,
            active: None,
            sessions_opened: 0,
            attempts: Attempts::default(),
            class: None,
            stack: vec![Box::new(home)],
            view: None,
            notification: None,
            notifier: LessonNotifier::default(),
            known_limit: None,
            start,
            early_command: None,
            area: Rect::new(0, 0, 80, 24),
            host: Box::new(NoHostServices),
            author: None,
            shell_requested: false,
            micros_since_retry: 0,
            is_over: false,
            is_dirty: true,
        }
    }

    /// Opens a session and shows its lesson.
    ///
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn open(&mut self, scenario: Arc<Scenario>) -> Result<(), SessionError> {
        let mut session = Session::open(scenario, self.start.seed)?;
        session.pace_mut().set_speed(self.start.speed);
        self.attach(session);
        Ok(())
    }

    /// Shows a session that was opened elsewhere.
    pub fn attach(&mut self, session: Session) {
        self.attach_as(session, Opening::New);
    }

    pub(crate) fn attach_as(&mut self, mut session: Session, opening: Opening) {
        self.begin_attempt(&mut session, opening);
        self.host.close_connections();

        self.notifier = LessonNotifier::of(session.lesson());
        self.known_limit = session.exceeded_limit().filter(|_| opening != Opening::New);
        let is_persistent =
            !self.attempts.is_viewing && self.lesson_list.open_at(session.scenario().name());

        self.sessions_opened += 1;
        self.active = Some(ActiveSession::new(session));
        self.is_dirty = true;
        self.show(View::Lesson);

        if is_persistent {
            self.save_progress();
        }
    }

    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        self.active.as_ref().map(|active| &active.session)
    }

    /// For callers that run the session before the first frame.
    pub fn session_mut(&mut self) -> Option<&mut Session> {
        self.is_dirty = true;
        self.active.as_mut().map(|active| &mut active.session)
    }

    #[must_use]
    pub fn is_over(&self) -> bool {
        self.is_over
    }

    /// The screen that gets the keys.
    pub(crate) fn front(&self) -> &dyn Screen {
        self.stack.last().expect("home is always open").as_ref()
    }

    /// Whether the event loop must not wait for the next key.
    #[must_use]
    pub fn needs_ticks(&self) -> bool {
        self.is_running() || self.is_loading() || self.class.is_some() || self.has_failed_to_save()
    }

    /// Whether an attempt is being replayed: then the event loop should not wait at all.
    #[must_use]
    pub fn is_loading(&self) -> bool {
        self.attempts.loading.is_some() || self.class.as_ref().is_some_and(ClassLink::is_loading)
    }

    /// Whether simulated time runs.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.active.as_ref().is_some_and(ActiveSession::is_running)
    }

    /// Whether anything has changed since the last call.
    pub fn take_dirty(&mut self) -> bool {
        std::mem::take(&mut self.is_dirty)
    }

    pub fn on(&mut self, event: impl Into<Event>) {
        match event.into() {
            Event::Resize(width, height) => self.area = Rect::new(0, 0, width, height),
            Event::Key(key)
                if self.attempts.loading.is_some()
                    && (key.code == KeyCode::Esc || key.modifiers.ctrl) =>
            {
                self.cancel_loading();
            }
            _ if self.attempts.loading.is_some() => return,
            Event::Key(key) => self.key(&key),
            Event::Paste(text) => self.dispatch(&Action::Paste(text)),
            Event::Click { column, row } => self.click(column, row),
            Event::ScrollUp => self.dispatch(&Action::Up),
            Event::ScrollDown => self.dispatch(&Action::Down),
            Event::Ignored => return,
        }

        self.is_dirty = true;
        self.settle();
    }

    /// Advances the session with wall time.
    pub fn tick(&mut self, wall_micros: u64) {
        if self.attempts.loading.is_some() {
            return self.advance_loading();
        }

        self.retry_saving(wall_micros);
        self.sync_class(wall_micros);

        let Some(active) = self.active.as_mut().filter(|active| active.is_running()) else {
            return;
        };

        active.tick(wall_micros);
        self.save_attempt(wall_micros);
        self.early_command.take_if(|early| early.expires_after(wall_micros));
        self.notification.take_if(|notification| notification.expires_after(wall_micros));
        self.is_dirty = true;
        self.settle();
    }

    /// Has to be called after every change: updates caches, progress and notifications, opens an
    /// editor that kubectl waits for, and starts the next queued command.
    pub fn settle(&mut self) {
        let Some(active) = self.active.as_mut() else { return };
        active.console.run_queued(&mut active.session);
        active.refresh();

        let is_progress =
            !self.attempts.is_viewing && self.lesson_list.record(active.session.lesson());
        self.notify_lesson_progress();
        self.notify_exceeded_limit();
        if is_progress {
            self.save_progress();
        }

        self.save_attempt(0);
        self.open_editor();
    }

    /// Shows a notification when the lesson has progressed and its story is not in front.
    fn notify_lesson_progress(&mut self) {
        let Some(active) = self.active.as_ref().filter(|active| !active.session.is_in_the_past())
        else {
            return;
        };

        let lesson = active.session.lesson();
        let mut notifier = self.notifier.since(lesson, &self.locale);
        let has_more_to_read = notifier.as_ref().is_some_and(|notification| {
            notification.meaning == Meaning::Good || lesson.assessment().is_some()
        });

        let front = self.front().name();
        if has_more_to_read
            && lesson.is_finished()
            && lesson.assessment().is_none()
            && self.view == Some(View::Lesson)
        {
            notifier =
                Some(Notification::persistent(self.locale.text("said-solved-here"), Meaning::Good));
        }
        if let Some(notification) =
            notifier.filter(|_| !matches!(front, ScreenName::Lesson | ScreenName::Tasks))
        {
            self.notification = Some(notification);
        }

        if has_more_to_read {
            self.restore_speed();
        }
    }

    /// After a goal is reached, returns from a raised speed to the usual one, so that the next step
    /// is not missed.
    fn restore_speed(&mut self) {
        let usual = self.start.speed;
        if let Some(active) =
            self.active.as_mut().filter(|active| active.session.pace().speed() > usual)
        {
            active.session.pace_mut().set_speed(usual);
        }
    }

    /// Shows a message in the last line until the next key.
    pub(crate) fn notify(&mut self, text: String, meaning: Meaning) {
        self.notification = Some(Notification::transient(text, meaning));
    }

    fn open_editor(&mut self) {
        let Some(active) = self.active.as_ref() else { return };
        let Some(number) = active.console.last_invocation() else { return };
        let wanted =
            active.session.cluster().invocation(number).and_then(|running| running.editing());
        let is_open = self.stack.iter().any(|screen| screen.name() == ScreenName::Editor);

        if let Some(wanted) =
            wanted.filter(|_| !is_open && (!self.attempts.is_viewing || self.is_running()))
        {
            let editor =
                screen::editor::Editor::new(EditTarget::Invocation(number), wanted, self.theme);
            self.stack.push(Box::new(editor));
        }
    }

    fn key(&mut self, key: &KeyEvent) {
        let name = self.front().name();
        // While the user types, persistent messages stay until enter or esc.
        let is_letter = name.takes_text() && !matches!(key.code, KeyCode::Enter | KeyCode::Esc);
        self.notification.take_if(|notification| !(notification.is_persistent && is_letter));

        if !self.class_key(key)
            && !self.recognise_command(key)
            && let Some(action) = keymap::action(name, key)
        {
            self.dispatch(&action);
        }
    }

    fn click(&mut self, column: u16, row: u16) {
        self.notification = None;
        let is_view = self.stack.len() == 2 && self.active.is_some();
        // The tabs are in the second row, and only a view shows them.
        let tab = (row == 1 && is_view)
            .then(|| {
                top_bar::view_at(
                    &self.context(self.front().name()),
                    self.view,
                    self.area.width,
                    column,
                )
            })
            .flatten();
        match tab {
            Some(view) => self.show(view),
            None => self.dispatch(&Action::Click { column, row }),
        }
    }

    /// Gives an action to the front screen. If that does not handle it, the default of all screens
    /// applies.
    pub(crate) fn dispatch(&mut self, action: &Action) {
        if self.session().is_some_and(|session| assessment::forbids(session, action)) {
            return self.notify(self.locale.text("exam-not-now"), Meaning::Warning);
        }

        let mut front = self.stack.pop().expect("home is always open");
        // The screen is off the stack while it runs, because its context borrows the app.
        let commands = front.update(action, &self.context_of(front.as_ref()));
        let name = front.name();
        self.stack.push(front);

        if commands.is_empty() {
            self.handle_default(action, name);
        }
        for command in commands {
            self.execute(command);
        }
    }

    fn handle_default(&mut self, action: &Action, name: ScreenName) {
        match action {
            Action::Interrupt => self.interrupt(),
            Action::Quit => self.quit(name),
            Action::Back
                if self.stack.len() > 2 || self.active.is_none() && self.stack.len() > 1 =>
            {
                self.stack.pop();
            }
            Action::Back => self.go_back(),
            Action::Help => self.stack.push(Box::new(screen::help::Help::new(name))),
            Action::Language => self.stack.push(Box::new(screen::languages::menu(&self.locale))),
            Action::View(view) => self.show(*view),
            Action::Prompt => self.stack.push(Box::new(screen::prompt::Prompt::new(""))),
            Action::Paste(_) if keymap::has_prompt(name) => {
                self.handle_default(&Action::Prompt, name);
                self.dispatch(action);
            }
            Action::OwnShell => self.shell_requested = self.active.is_some(),
            Action::Serve => self.serve(),
            Action::Termination => self.show(View::Termination),
            Action::Route => self.show(View::Route),
            Action::Command => self.stack.push(Box::new(screen::command::CommandLine::default())),
            Action::Fault => self.stack.push(Box::new(screen::fault::FaultPalette::new(None))),
            _ => self.handle_time_key(action),
        }
    }

    pub(crate) fn interrupt(&mut self) {
        let running =
            self.active.as_mut().and_then(|active| active.console.running(&active.session));
        match (running, self.active.as_mut()) {
            (Some(number), Some(active)) => {
                active.console.clear_queue();
                active.session.interrupt(number);
            }
            _ => self.confirm("confirm-quit", UiCommand::Quit),
        }
    }

    pub(crate) fn confirm(&mut self, question: &str, command: UiCommand) {
        let question = self.locale.text(question);
        self.stack.push(Box::new(screen::confirm::Confirm::new(question, command)));
    }

    /// Closes everything but home and shows a view.
    pub(crate) fn show(&mut self, view: View) {
        self.view = Some(view);
        self.stack.truncate(1);
        let has_hall = self.session().is_some_and(|session| session.cluster().hall().is_some());
        let is_assessment =
            self.session().is_some_and(|session| session.lesson().assessment().is_some());

        self.stack.push(match view {
            View::Lesson if is_assessment => Box::new(screen::tasks::TasksScreen::default()),
            View::Lesson => Box::new(screen::lesson::LessonScreen::default()),
            View::Topology if has_hall => Box::new(screen::hall::HallScreen::default()),
            View::Topology => Box::new(screen::topology::Topology::default()),
            View::Table(kind) => Box::new(screen::table::Table::new(kind)),
            View::Events => Box::new(screen::events::Events::default()),
            View::Trace => Box::new(screen::trace::TraceScreen::default()),
            View::Scheduler => Box::new(screen::scheduler::SchedulerScreen::default()),
            View::Etcd => Box::new(screen::etcd::EtcdScreen::default()),
            View::Quota => Box::new(screen::quota::QuotaScreen::default()),
            View::Users => Box::new(screen::users::UsersScreen::default()),
            View::Flows => Box::new(screen::flows::FlowsScreen::default()),
            View::Load => Box::new(screen::load::LoadScreen::default()),
            View::Usage => Box::new(screen::usage::UsageScreen::default()),
            View::Storage => Box::new(screen::storage::StorageScreen::default()),
            View::Releases => Box::new(screen::releases::ReleasesScreen::default()),
            View::Alerts => Box::new(screen::alerts::AlertsScreen::default()),
            View::Termination => Box::new(screen::termination::TerminationScreen::default()),
            View::Network => Box::new(screen::network::NetworkScreen::default()),
            View::Services => Box::new(screen::services::ServicesScreen::default()),
            View::Dns => Box::new(screen::dns::DnsScreen::default()),
            View::Route => Box::new(screen::route::RouteScreen::default()),
        });
    }
}
