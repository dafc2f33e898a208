//! The app: events in, frames out. [`App`] is what an event loop calls; each of its parts has a
//! file.
//!
//! | module | its job |
//! |---|---|
//! | `ui` | holds the open session and the screens, and executes what the screens ask for |
//! | `screen_stack` | which screens are open |
//! | [`home`] | which screen is home, and where it opens |
//! | `notifier` | which message is shown, and what the user has been told |
//! | [`keyboard`] | the shell has the keyboard, and `?` opens the key sheet |
//! | `literal_keys` | lets `? h` be typed with its space, and `?help` as a word |
//! | `held_hint` | gives no hint for `? help` |
//! | `views` | which views the header names |
//! | `default_action` | what a key does if the screen in front has no use for it |
//! | `mouse` `selection` `click` | presses and drags; selected text; what a click does |
//! | `session_command` | interrupts, faults and changes of time |
//! | `dashboard` | the keys and the commands of the dashboard |
//! | `lab` | opens the list of failures and the account |
//! | `experiment` | edits an experiment, runs it again, and shows its end |
//! | `host` | what the caller has to do for the API server and the user's shell |
//! | [`computer`] | the learner's own files, and downloads |
//! | `page` | what a web page shows and offers around the app |
//! | [`web`] | the app as a web page |
//! | `burst` `early_command` | keys that turn out to be a paste, or in a script a command for the prompt |
//! | `shell` | types into the workstation's terminals, and gives them their size |
//! | `long_output` | lets the shell grow for a long output |
//! | `no_suggestion` | says why the key right has nothing to complete |
//! | `task_hosts` | follows the learner from host to host in an exam |
//! | `editing` | saves a text that was edited outside the app |
//! | `class` `class_sync` `class_command` | enters a class; follows its server; carries out the class's menu |
//! | [`demonstration`] | opens and keeps what the teacher presents |
//! | `layout` `frame` | where the bars and screens are; draws them |
//! | `resize` | changes the sizes of the panes by key |
//! | [`clipboard`] | what to say after copying, in this terminal |
//! | [`exam_start`] | asks before the clock of an exam starts |
//! | [`author_pane`] | the parts of the goal, for the author of a lesson |

pub mod author_pane;
mod burst;
mod class;
mod class_command;
mod class_sync;
mod click;
pub mod clipboard;
pub mod computer;
pub mod course;
pub mod dashboard;
mod default_action;
pub mod demonstration;
mod early_command;
mod editing;
pub mod exam_start;
mod experiment;
mod frame;
pub(crate) mod held_hint;
pub mod history;
pub mod home;
mod host;
pub mod keyboard;
pub(crate) mod lab;
pub mod language;
pub(crate) mod layout;
pub mod leaving;
mod literal_keys;
pub(crate) mod long_output;
mod mouse;
mod no_suggestion;
mod notifier;
mod page;
mod pages;
pub mod playback;
pub(crate) mod reference;
mod resize;
pub mod saved_file;
mod screen_stack;
mod selection;
pub(crate) mod session_command;
mod shell;
mod task_hosts;
pub(crate) mod ui;
mod views;
pub mod web;
pub(crate) mod why;

use std::sync::Arc;

use podlab_app::action::Action;
use podlab_app::class::ClassLink;
use podlab_app::guidance::shortcut;
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::keymap;
use podlab_app::locale::Locale;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::attempts::Opening;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::loading::Loading;
use podlab_app::state::preferences::{Keyboard, Motion};
use podlab_app::state::preview;
use podlab_app::symbols::Meaning;
use podlab_scenario::{Language, Scenario, Size};
use podlab_session::attempt::{Attempt, AttemptStore};
use podlab_session::{Progress, Session, SessionError};
use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use crate::event::{Event, MouseAction};
use crate::hit::HitAreas;
use crate::screen::PastedKeys;
use crate::screen::home::Arrival;
use crate::theme::Theme;
use author_pane::{AuthorMode, AuthorPane};
use early_command::EarlyCommand;
use mouse::Mouse;
use ui::Ui;

/// How often saving is tried again after it has failed, as on a full disk.
const RETRY_INTERVAL_MICROS: u64 = 1_000_000;

pub struct App {
    pub(crate) ui: Ui,
    early_command: EarlyCommand,
    mouse: Mouse,
    /// Those of the last frame.
    hits: HitAreas,
    author: Option<AuthorPane>,
    micros_since_retry: u64,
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
        Self {
            ui: Ui::new(lesson_list, theme, locale, start),
            early_command: EarlyCommand::default(),
            mouse: Mouse::default(),
            hits: HitAreas::default(),
            author: None,
            micros_since_retry: 0,
        }
    }

    // The event loop.

    pub fn on(&mut self, event: impl Into<Event>) {
        let is_loading = self.ui.loading.is_some();
        let is_in_shell = self.ui.stack.front().name() == ScreenName::Prompt;
        let event = event.into();
        if matches!(event, Event::Key(_) | Event::Paste(_) | Event::Resize(..)) {
            self.mouse.forget();
        }
        if matches!(event, Event::Paste(_) | Event::Mouse { action: MouseAction::Press, .. }) {
            self.ui.keys.literal = literal_keys::LiteralKeys::default();
            held_hint::give(&mut self.ui);
        }
        self.ui.is_dirty |= self.ui.preview.note_input(!matches!(event, Event::Focus(false)));

        match event {
            Event::Resize(width, height) => {
                self.ui.area = Rect::new(0, 0, width, height.saturating_sub(self.ui.class_rows));
            }
            // During a replay, esc and any ctrl key cancel it, and all other input is dropped.
            Event::Key(key) if is_loading && (key.code == KeyCode::Esc || key.modifiers.ctrl) => {
                self.cancel_loading();
            }
            _ if is_loading => return,
            Event::Key(key) => self.key(&key),
            Event::Paste(_) | Event::ScrollUp | Event::ScrollDown
                if class_sync::is_covered(&self.ui) =>
            {
                return;
            }
            Event::Paste(text) => self.ui.dispatch(&Action::Paste(text)),
            Event::Click { column, row } => {
                self.on(Event::Mouse { action: MouseAction::Press, column, row });
                self.on(Event::Mouse { action: MouseAction::Release, column, row });
            }
            Event::Mouse { action, column, row } => {
                if !self.mouse.handle(&mut self.ui, action, Position::new(column, row), &self.hits)
                {
                    return;
                }
            }
            Event::ScrollUp if is_in_shell => self.ui.dispatch(&Action::WheelUp),
            Event::ScrollDown if is_in_shell => self.ui.dispatch(&Action::WheelDown),
            Event::ScrollUp => self.ui.dispatch(&Action::Up),
            Event::ScrollDown => self.ui.dispatch(&Action::Down),
            // The clock of an exam has run on while the tab was hidden, and the answer brings it.
            Event::Focus(true) if let Some(class) = &mut self.ui.class => {
                class.record_now(self.ui.active.as_ref().map(|active| &active.session));
            }
            Event::Focus(_) | Event::Ignored => return,
        }

        self.ui.is_dirty = true;
        self.settle();
    }

    /// Handles events in order. Keys that nobody can have typed so fast count as a paste, where
    /// that differs from typing only in speed and in the editor's indentation.
    pub fn on_burst(&mut self, events: impl IntoIterator<Item = impl Into<Event>>) {
        let events: Vec<Event> =
            events.into_iter().map(Into::into).filter(|event| *event != Event::Ignored).collect();
        let mut rest = events.as_slice();

        // Each event may bring another screen to the front.
        while let Some(event) = burst::take_event(&mut rest, self.pasted_keys()) {
            self.on(event);
        }
    }

    fn pasted_keys(&self) -> PastedKeys {
        // The letters after an early command's first one may still be meant for the prompt.
        if self.early_command.is_pending() {
            PastedKeys::None
        } else {
            shell::pasted_keys(&self.ui)
        }
    }

    fn key(&mut self, key: &KeyEvent) {
        let front = self.ui.stack.front().name();
        let key = &match key.code {
            KeyCode::Char(sign) if !front.takes_text() => {
                KeyEvent::new(KeyCode::Char(podlab_app::key::half_width(sign)), key.modifiers)
            }
            _ => *key,
        };

        let is_typing = front.takes_text() && !matches!(key.code, KeyCode::Enter | KeyCode::Esc);
        let had_message = self.ui.notifier.shown().is_some();
        self.ui.notifier.on_key(is_typing);

        if self.ui.computer.question().is_some_and(|question| question.swallows(key)) {
            return;
        }
        if class_sync::take_key(&mut self.ui, key) {
            return;
        }
        if self.ui.preferences.keyboard != Keyboard::Script {
            keyboard::on_key(&mut self.ui, key, had_message);
        } else if !self.early_command.take_key(&mut self.ui, key)
            && let Some(action) = keymap::action(front, key)
        {
            let is_line = front == ScreenName::Prompt && action == Action::Enter;
            if !(is_line && lab::take_line(&mut self.ui)) {
                self.ui.dispatch(&action);
            }
        }
    }

    /// Advances the session with wall time.
    pub fn tick(&mut self, wall_micros: u64) {
        if self.ui.loading.is_some() {
            return self.ui.advance_loading();
        }

        // These go on at home and while time is paused.
        self.retry_saving(wall_micros);
        self.sync_class(wall_micros);
        self.ui.let_screen_work();
        lab::work(&mut self.ui);
        dashboard::work(&mut self.ui);
        self.mouse.tick(wall_micros);
        literal_keys::tick(&mut self.ui, wall_micros);
        held_hint::tick(&mut self.ui, wall_micros);
        self.choose_preview();
        self.ui.is_dirty |= self.ui.preview.tick(wall_micros, self.ui.preferences);
        if self.ui.computer.holds_time() {
            return self.settle();
        }
        computer::tick(&mut self.ui, wall_micros);

        let Some(active) = self.ui.active.as_mut().filter(|active| active.is_running()) else {
            return;
        };
        active.tick(wall_micros);
        // A script has been written for the screens that it knows.
        if self.ui.preferences.keyboard != Keyboard::Script {
            shortcut::look_ahead(active);
        }
        self.ui.save_attempt(wall_micros);
        self.early_command.tick(wall_micros);
        self.ui.notifier.tick(wall_micros);

        self.ui.is_dirty = true;
        self.settle();
    }

    fn choose_preview(&mut self) {
        if self.ui.active.is_none() {
            // A page always plays the tour.
            let place = self.ui.preview_place().filter(|_| self.ui.preferences.page.is_none());
            let lesson = place.and_then(|place| place.lesson);
            self.ui.preview.choose(lesson);
        }
    }

    fn retry_saving(&mut self, wall_micros: u64) {
        if self.ui.save_error().is_none() {
            return;
        }

        self.micros_since_retry = self.micros_since_retry.saturating_add(wall_micros);
        if self.micros_since_retry >= RETRY_INTERVAL_MICROS {
            self.ui.save_attempt(std::mem::take(&mut self.micros_since_retry));
            self.ui.save_progress_again();
        }
    }

    /// Has to be called after every change: updates caches, progress and notifications, opens an
    /// editor that kubectl waits for, and starts the next queued command.
    pub fn settle(&mut self) {
        crate::plain::answer_words(self);
        self.ui.settle();
        self.choose_preview();
    }

    /// Draws everything; returns the position of the text cursor.
    pub fn draw(&mut self, area: Rect, buffer: &mut Buffer) -> Option<Position> {
        let whole = area;
        let area = self.author.as_ref().map_or(area, |pane| pane.draw(&self.ui, area, buffer));
        self.hits = HitAreas::default();
        let cursor = frame::draw(&mut self.ui, area, buffer, &mut self.hits);
        self.mouse.draw(&self.hits, self.ui.theme, buffer);
        self.ui.theme.fill_ground(whole, buffer);
        cursor
    }

    /// What can be clicked or dragged in the last frame.
    #[must_use]
    pub fn hit_areas(&self) -> &HitAreas {
        &self.hits
    }

    /// The text that has been selected with the mouse since the last call, for the clipboard.
    pub fn take_copied(&mut self) -> Option<String> {
        self.mouse
            .copied
            .take()
            .or_else(|| self.ui.active.as_mut()?.view_mut().reading.copied.take())
    }

    pub fn set_motion(&mut self, motion: Motion) {
        self.ui.change_preferences(|preferences| preferences.motion = motion);
    }

    /// Scenarios that are opened from now on have this size, if they have two.
    pub fn set_size(&mut self, size: Size) {
        self.ui.lesson_list.size = size;
    }

    /// Whether anything has changed since the last call.
    pub fn take_dirty(&mut self) -> bool {
        std::mem::take(&mut self.ui.is_dirty)
    }

    /// Whether the event loop must not wait for the next key.
    #[must_use]
    pub fn needs_ticks(&self) -> bool {
        self.needs_every_frame() || self.ui.preview.needs_ticks(self.ui.preferences.motion)
    }

    /// If only the cluster of home moves: the microseconds that may pass between two ticks.
    #[must_use]
    pub fn idle_tick_micros(&self) -> Option<u64> {
        (!self.needs_every_frame()).then_some(preview::FRAME_MICROS)
    }

    fn needs_every_frame(&self) -> bool {
        self.is_running()
            || self.is_loading()
            || self.ui.class.is_some()
            || self.ui.screen_with_work().is_some()
            || lab::has_work(&self.ui)
            || dashboard::has_work(&self.ui)
            || self.ui.computer.needs_ticks()
            || self.ui.keys.literal.needs_ticks()
            || self.ui.keys.held_hint.is_some()
            || self.ui.save_error().is_some()
    }

    /// Whether simulated time runs.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.ui.is_running()
    }

    #[must_use]
    pub fn is_over(&self) -> bool {
        self.ui.is_over
    }

    /// A page cannot end, so there quitting leads home.
    pub fn go_home_if_over(&mut self) {
        if std::mem::take(&mut self.ui.is_over) {
            leaving::leave(&mut self.ui, leaving::Departure::Home);
        }
    }

    // Sessions and attempts.

    /// Opens a session and shows its lesson.
    ///
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn open(&mut self, scenario: Arc<Scenario>) -> Result<(), SessionError> {
        self.ui.open(scenario)
    }

    /// Shows a session that was opened elsewhere.
    pub fn attach(&mut self, session: Session) {
        self.ui.attach(session, Opening::New);
    }

    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        self.ui.session()
    }

    /// For callers that run the session before the first frame.
    pub fn session_mut(&mut self) -> Option<&mut Session> {
        self.ui.session_mut()
    }

    pub fn keep_attempts_in(&mut self, store: Box<dyn AttemptStore>) {
        self.ui.attempts.keep_in(store, &mut self.ui.lesson_list);
        self.ui.renew_home();
    }

    /// Continues the learner's unfinished attempt at the scenario, or else begins one.
    ///
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn play(&mut self, scenario: Arc<Scenario>) -> Result<(), String> {
        self.ui.play(scenario)?;
        // On a page, the lab is a link at home.
        if self.ui.preferences.page.is_some() {
            lab::greet(&mut self.ui);
        }
        Ok(())
    }

    /// Replays an attempt during the next ticks, and then shows it.
    ///
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn load(&mut self, attempt: Attempt, opening: Opening) -> Result<(), String> {
        let replay = attempt.replay().map_err(|error| error.to_string())?;
        self.ui.begin_loading(Loading::new(replay, opening, None));
        Ok(())
    }

    /// Whether an attempt is being replayed: then the event loop should not wait at all.
    #[must_use]
    pub fn is_loading(&self) -> bool {
        self.ui.loading.is_some() || self.ui.class.as_ref().is_some_and(ClassLink::is_loading)
    }

    #[must_use]
    pub fn loading_percent(&self) -> Option<u64> {
        self.ui.loading.as_ref().map(Loading::percent)
    }

    fn cancel_loading(&mut self) {
        if self.ui.loading.take().is_some() {
            self.ui.attempts.cancel_replay();
            demonstration::give_up(&mut self.ui);
        }
    }

    pub fn finish_loading(&mut self) {
        while self.ui.loading.is_some() {
            self.ui.advance_loading();
        }
    }

    /// Writes the attempt for the last time, without its outdated lines, and progress that could
    /// not be saved so far.
    pub fn close_attempt(&mut self) {
        self.ui.close_attempt();
    }

    /// Why some of the open session or of the progress is not saved, if that is so.
    #[must_use]
    pub fn save_error(&self) -> Option<&str> {
        self.ui.save_error()
    }

    /// Why an attempt was closed without its latest inputs, if one ever was.
    #[must_use]
    pub fn lost_attempt(&self) -> Option<&str> {
        self.ui.lost_attempt.as_deref()
    }

    /// Whether the open session is somebody else's.
    #[must_use]
    pub fn is_viewing(&self) -> bool {
        self.ui.attempts.is_viewing && self.ui.active.is_some()
    }

    /// Whether there is something that the session's journal does not hold: text in the editor, or
    /// the other half of a fork.
    #[must_use]
    pub fn has_unsaved_work(&self) -> bool {
        self.ui.has_unsaved_work()
    }

    /// The text of the open editor. The caller of the plain mode lets the user edit it and calls
    /// [`App::close_editor`].
    #[must_use]
    pub fn edited_text(&self) -> Option<String> {
        self.ui.stack.edited_text()
    }

    /// `None` cancels the edit.
    pub fn close_editor(&mut self, text: Option<String>) {
        editing::close(&mut self.ui, text);
    }

    /// Whether a command runs and does not wait for the user.
    #[must_use]
    pub fn is_command_running(&self) -> bool {
        let is_busy = self.ui.active.as_ref().is_some_and(crate::plain::is_busy);
        is_busy && self.ui.computer.question().is_none()
    }

    // Lessons and language.

    #[must_use]
    pub fn lesson_list(&self) -> &LessonList {
        &self.ui.lesson_list
    }

    /// Lists the user's own lessons at home, and tells of the first that cannot be used.
    pub fn add_lessons(&mut self, lessons: Vec<Result<Arc<Scenario>, String>>, are_selected: bool) {
        let ui = &mut self.ui;
        let added = lessons.into_iter().map(|lesson| ui.lesson_list.add_own(lesson?));
        let errors: Vec<String> = added.filter_map(Result::err).collect();
        if let Some(first) = errors.first() {
            let values =
                [("count", errors.len().into()), ("error", first.replace("\n ", ";").into())];
            ui.notifier.show(ui.locale.with("home-unusable", &values), Meaning::Warning);
        }

        if are_selected {
            ui.home.arrival = Arrival::OwnLessons;
        }
        ui.renew_home();
        if are_selected {
            ui.dispatch(&Action::Top);
        }
    }

    pub fn set_progress(&mut self, progress: Progress) {
        self.ui.lesson_list.progress = progress;
        self.ui.is_dirty = true;
        if self.ui.active.is_none() {
            self.ui.renew_home();
        }
    }

    #[must_use]
    pub fn language(&self) -> Language {
        self.ui.locale.language()
    }

    pub fn set_language(&mut self, language: Language) {
        self.ui.locale = self.ui.locale.in_language(language);
        self.ui.is_dirty = true;
    }

    /// Shows the pane for the open session. Leaving the lesson then ends the app, and the session
    /// stays readable.
    pub fn show_author_pane(&mut self, mode: AuthorMode) {
        let Some(session) = self.ui.session() else { return };
        self.author = Some(AuthorPane::new(mode, session.scenario(), self.author.as_ref()));
        self.ui.ends_on_leave = true;
        self.ui.in_session(|active| active.view_mut().is_only_lesson = true);
    }

    /// Continues at the same instant with a new text of the scenario. If that does not load, the
    /// old one keeps running.
    pub fn reload_scenario(&mut self, text: Result<String, String>) {
        let Some(session) = self.ui.session() else { return };
        let file = &session.scenario().source;
        let loaded = |text: String| podlab_scenario::load(file, &text).map_err(|it| it.to_string());
        self.replace_scenario(text.and_then(loaded));
    }

    /// Like [`Self::reload_scenario`], for a caller that has loaded it.
    pub fn replace_scenario(&mut self, scenario: Result<Scenario, String>) {
        if let Some(pane) = &mut self.author {
            pane.reload(&mut self.ui, scenario);
        }
    }

    /// Whether the cluster runs at no more than its usual speed, and nothing waits for the next frame.
    #[must_use]
    pub fn is_only_watched(&self) -> bool {
        let is_slow = self.session().is_some_and(|session| session.pace().speed() <= 1_000);
        let is_awaited = self.is_command_running()
            || self.is_loading()
            || self.is_serving()
            || self.ui.class.is_some()
            || self.ui.screen_with_work().is_some()
            || lab::has_work(&self.ui);
        self.is_running() && is_slow && !is_awaited
    }
}
