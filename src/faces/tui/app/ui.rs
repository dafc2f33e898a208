//! The open session and the screens over it. Screens only ask for changes; they happen here.

use std::sync::Arc;

use podlab_app::action::{Action, ClassCommand, Half, View};
use podlab_app::class::ClassLink;
use podlab_app::context::Context;
use podlab_app::guidance::assessment;
use podlab_app::host_services::{HostServices, NoHostServices};
use podlab_app::keymap;
use podlab_app::locale::Locale;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::attempt_key::lesson_of;
use podlab_app::state::attempts::{Attempts, Continuation, Opening};
use podlab_app::state::command_line;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::loading::Loading;
use podlab_app::state::origin::Origin;
use podlab_app::state::preferences::{Keyboard, Preferences};
use podlab_app::state::preview::Preview;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_engine::SimTime;
use ratatui::layout::Rect;

use podlab_scenario::{Language, Scenario};
use podlab_session::{Session, SessionError, help};

use super::clipboard::Clipboard;
use super::computer::Computer;
use super::home::{self, HomeState};
use super::keyboard::{self, KeyState};
use super::layout::Layout;
use super::leaving::{self, Departure, Leaving};
use super::notifier::Notifier;
use super::saved_file::OpenedSignal;
use super::screen_stack::{LESSON_DEPTH, ScreenStack};
use super::web::editor::OpenEditor;
use super::{
    Start, class_command, default_action, demonstration, editing, session_command, shell,
    task_hosts,
};
use crate::screen::Screen;
use crate::screen::home::{Arrival, PreviewPlace};
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::theme::Theme;

pub(crate) struct Ui {
    pub(crate) theme: Theme,
    pub(super) clipboard: Clipboard,
    pub(crate) locale: Locale,
    pub(crate) lesson_list: LessonList,
    pub(crate) active: Option<ActiveSession>,
    pub(crate) sessions_opened: u64,
    pub(crate) class: Option<ClassLink>,
    pub(crate) stack: ScreenStack,
    pub(crate) notifier: Notifier,
    pub(crate) preview: Preview,
    pub(super) home: HomeState,
    pub(super) leaving: Leaving,
    pub(super) opened_signal: OpenedSignal,
    pub(crate) preferences: Preferences,
    pub(super) attempts: Attempts,
    /// Why an attempt was closed without its latest inputs, if one ever was.
    pub(super) lost_attempt: Option<String>,
    /// While it is there, ticks advance it and the app takes no keys but those that cancel it.
    pub(super) loading: Option<Loading>,
    /// Where the open session comes from.
    pub(super) origin: Option<Origin>,
    /// The API server for the real kubectl, and the user's shell.
    pub(super) host: Box<dyn HostServices>,
    pub(crate) computer: Computer,
    /// That of the web app.
    pub(super) editor: Option<OpenEditor>,
    pub(super) area: Rect,
    /// The rows that the lines of a class, or about unsaved work, took from the last frame.
    pub(super) class_rows: u16,
    pub(super) keys: KeyState,
    pub(super) shell_requested: bool,
    /// For an author, who has no home to return to.
    pub(super) ends_on_leave: bool,
    /// Whether the keys come from the plain mode, where a new step takes nothing away.
    pub(crate) is_plain: bool,
    /// Whether an answer of *why* was shown that the journal does not have yet.
    pub(crate) has_asked_why: bool,
    /// The step in which the learner was told that *why* costs a hint.
    pub(super) warned_of_why: Option<usize>,
    pub(super) is_over: bool,
    pub(super) is_dirty: bool,
    start: Start,
}

impl Ui {
    pub(super) fn new(lesson_list: LessonList, theme: Theme, locale: Locale, start: Start) -> Self {
        Self {
            stack: ScreenStack::new(home::single_list(&lesson_list)),
            theme,
            clipboard: Clipboard::default(),
            locale,
            lesson_list,
            active: None,
            sessions_opened: 0,
            class: None,
            notifier: Notifier::default(),
            preview: Preview::default(),
            home: HomeState::default(),
            leaving: Leaving::default(),
            opened_signal: OpenedSignal::default(),
            preferences: Preferences::default(),
            attempts: Attempts::default(),
            lost_attempt: None,
            loading: None,
            origin: None,
            host: Box::new(NoHostServices),
            computer: Computer::default(),
            editor: None,
            area: Rect::new(0, 0, 80, 24),
            class_rows: 0,
            keys: KeyState::default(),
            shell_requested: false,
            ends_on_leave: false,
            is_plain: false,
            has_asked_why: false,
            warned_of_why: None,
            is_over: false,
            is_dirty: true,
            start,
        }
    }

    pub(crate) fn session(&self) -> Option<&Session> {
        self.active.as_ref().map(|active| &active.session)
    }

    pub(super) fn session_mut(&mut self) -> Option<&mut Session> {
        self.is_dirty = true;
        self.active.as_mut().map(|active| &mut active.session)
    }

    pub(super) fn is_running(&self) -> bool {
        self.active.as_ref().is_some_and(ActiveSession::is_running)
    }

    /// When the last command began, in any terminal.
    pub(super) fn latest_command(&self) -> Option<SimTime> {
        self.active.as_ref()?.commands().map(|command| command.started_at).max()
    }

    pub(super) fn has_unsaved_work(&self) -> bool {
        self.stack.edited_text().is_some()
            || self.active.as_ref().is_some_and(|active| active.other.is_some())
    }

    pub(crate) fn layout(&self) -> Layout {
        Layout::of(&self.context_in(self.area, self.stack.front().name()), &self.stack)
    }

    /// What a screen may read, if the screen `front` is in front.
    pub(crate) fn context(&self, front: ScreenName) -> ScreenContext<'_> {
        self.context_in(self.layout().body, front)
    }

    pub(super) fn context_in(&self, body: Rect, front: ScreenName) -> ScreenContext<'_> {
        ScreenContext {
            app: Context {
                symbols: self.theme.symbols(),
                locale: &self.locale,
                lesson_list: &self.lesson_list,
                active: self.active.as_ref(),
                class: self.class.as_ref(),
                front,
            },
            theme: self.theme,
            body,
            is_front: true,
        }
    }

    /// Where home has room for its running cluster, while no session is open.
    pub(super) fn preview_place(&self) -> Option<PreviewPlace> {
        let home = self.stack.screens().first().filter(|_| self.active.is_none())?;
        let context = self.context(home.name());
        home.preview_place(&context, context.body)
    }

    pub(super) fn change_preferences(&mut self, change: impl FnOnce(&mut Preferences)) {
        change(&mut self.preferences);
        let preview = self.preview.shown.as_mut().map(|shown| &mut shown.active);
        for active in self.active.iter_mut().chain(preview) {
            active.view_mut().preferences = self.preferences;
        }
        self.is_dirty = true;
    }

    pub(super) fn set_keyboard(&mut self, keyboard: Keyboard) {
        let before = self.preferences.keyboard;
        if before != keyboard {
            self.change_preferences(|preferences| preferences.keyboard = keyboard);
            // A script has another home than a learner.
            if [before, keyboard].contains(&Keyboard::Script) && self.class.is_none() {
                self.renew_home();
            }
        }
    }

    /// The last screen that has some, which the shell may be in front of.
    pub(super) fn screen_with_work(&self) -> Option<&dyn Screen> {
        self.stack.screens().iter().map(Box::as_ref).rfind(|screen| screen.has_work())
    }

    pub(super) fn let_screen_work(&mut self) {
        if let Some(screen) = self.screen_with_work() {
            screen.work(&self.context(screen.name()));
            self.is_dirty = true;
        }
    }

    /// Gives an action to the front screen.
    pub(crate) fn dispatch(&mut self, action: &Action) {
        self.dispatch_at(self.stack.screens().len() - 1, action);
    }

    /// Gives an action to the screen at this depth. If that does not handle it, the default of all
    /// screens applies.
    pub(super) fn dispatch_at(&mut self, depth: usize, action: &Action) {
        if self.refuses(action) {
            return;
        }
        if *action == Action::Enter && !self.is_plain {
            shell::keep_step(self);
        }

        let name = self.stack.screens()[depth].name();
        match action {
            _ if self.offer_at(depth, action) => {}
            Action::OwnShell => self.shell_requested = self.active.is_some(),
            Action::Serve => self.serve(),
            // A paste outside the prompt is most likely a command, so it goes to the prompt.
            Action::Paste(_) if keymap::has_prompt(name) => {
                if shell::open_for_typing(self) {
                    self.dispatch(action);
                }
            }
            _ => self.dispatch_to_app(action),
        }
    }

    /// Returns whether the screen at this depth has handled the action.
    pub(crate) fn offer_at(&mut self, depth: usize, action: &Action) -> bool {
        let front = self.stack.front().name();
        let is_front = depth + 1 == self.stack.screens().len();
        let area =
            self.layout().area_of(self.stack.screens()[depth].as_ref(), &self.context(front));

        // The screen is off the stack while it runs, because its context borrows all of `self`.
        let mut screen = self.stack.take(depth);
        let context = ScreenContext { is_front, ..self.context_in(area, front) };
        let commands = screen.update(action, &context);
        self.stack.put_back(depth, screen);

        let is_handled = !commands.is_empty();
        for command in commands {
            self.execute(command);
        }
        is_handled
    }

    /// Applies the default of all screens, whichever is in front.
    pub(crate) fn dispatch_to_app(&mut self, action: &Action) {
        if *action == Action::Reference {
            super::reference::toggle(self);
        } else if !self.refuses(action)
            && let Some(command) = default_action::command(self, action)
        {
            self.execute(command);
        }
    }

    /// Whether an exam forbids an action. If so, the user is told.
    pub(super) fn refuses(&mut self, action: &Action) -> bool {
        let refusal = self.session().and_then(|session| assessment::refusal(session, action));
        if let Some(id) = refusal {
            self.notifier.show(self.locale.text(id), Meaning::Warning);
        }
        refusal.is_some()
    }

    pub(crate) fn execute(&mut self, command: UiCommand) {
        match command {
            UiCommand::Handled => {}
            UiCommand::Dashboard(command) => super::dashboard::execute(self, command),
            UiCommand::Action(action) => self.dispatch_at(LESSON_DEPTH, &action),
            UiCommand::Open(screen) => {
                self.has_asked_why |= screen.name() == ScreenName::Why;
                self.stack.push(screen);
            }
            UiCommand::Why(subject) => super::why::open(self, subject),
            // Closing the view of a session shows the lesson, not home.
            UiCommand::Close if self.active.is_some() && !self.stack.is_over_view() => {
                self.show(View::Lesson)
            }
            UiCommand::Close => drop(self.stack.pop()),
            UiCommand::ReturnToStory => {
                self.stack.return_to_story();
                self.show(View::Lesson);
            }
            UiCommand::CloseWithText(text) => {
                self.stack.pop();
                self.stack.send_text(&text, 0);
            }
            UiCommand::SendText(text) => self.stack.send_text(&text, 1),
            UiCommand::View(view) => self.show(view),
            UiCommand::ShowMessage(text) => self.notifier.show(text, Meaning::Accent),
            UiCommand::SelectPath(path) => self.lesson_list.path = path,
            UiCommand::SetLanguage(language) => self.choose_language(language),
            UiCommand::NextLanguage => self.choose_language(self.locale.next_language()),
            UiCommand::Class(command) => class_command::execute(self, command),

            UiCommand::Quit => leaving::request(self, Departure::Quit),
            UiCommand::Leave => leaving::request(self, Departure::Home),
            UiCommand::Restart => leaving::request(self, Departure::Restart),
            UiCommand::Play(scenario) => leaving::request(self, Departure::Play(scenario)),
            UiCommand::Begin(scenario) => leaving::request(self, Departure::Begin(scenario)),
            UiCommand::Resume(lesson) => leaving::request(self, Departure::Resume(lesson)),
            UiCommand::Visit(name) => super::lab::visit(self, &name),
            UiCommand::ConfirmQuit => self.execute(default_action::confirm_quit(self)),
            UiCommand::SaveAndLeave(departure) => leaving::save_and_leave(self, departure),
            UiCommand::LeaveUnsaved(departure) => leaving::leave(self, departure),
            UiCommand::StartExam(scenario) => self.begin(scenario),
            UiCommand::RunSavedFile(session) => super::saved_file::run(self, *session),

            UiCommand::Kubectl(line) => {
                shell::run(self, &format!("kubectl {}", command_line::without_kubectl(&line)))
            }
            UiCommand::Shell(command) => shell::execute(self, command),
            UiCommand::Page(command) => super::pages::execute(self, command),
            UiCommand::Consent(option) => self.computer.choose(option),
            UiCommand::Interrupt => session_command::interrupt(self),
            UiCommand::InjectFault(fault) => session_command::inject(self, fault),
            UiCommand::Lab(command) => super::lab::execute(self, command),
            UiCommand::FinishEdit(edited) => editing::finish(self, edited),
            UiCommand::Time(command) => session_command::change_time(self, &command),
            UiCommand::Travel(travel) => session_command::travel(self, travel),
            UiCommand::Summary(choice) => self.in_session(|active| choice.take(active)),
            UiCommand::SelectTask(task) => self.in_session(|active| active.task = task),
            UiCommand::Lesson(action) => session_command::perform(self, action),
        }
    }

    pub(super) fn in_session(&mut self, change: impl FnOnce(&mut ActiveSession)) {
        if let Some(active) = &mut self.active {
            change(active);
        }
    }

    /// See [`App::settle`](super::App::settle).
    pub(super) fn settle(&mut self) {
        super::dashboard::settle(self);
        super::pages::settle(self);
        keyboard::settle(self);
        super::reference::settle(self);
        super::lab::settle(self);
        super::playback::settle(self);
        super::experiment::settle(self);
        super::views::settle(self);
        shell::settle(self);
        let is_demonstration = demonstration::is_open(self);
        let Some(active) = &mut self.active else { return };
        if !self.attempts.is_viewing {
            active.stored_commands.end_waiting(&mut active.session);
        }
        let host = active.view().host;
        active.refresh();
        let has_moved = active.view().host != host;

        let is_viewing = self.attempts.is_viewing;
        let session = &mut active.session;
        // An input would end a look at the past, so it waits for the present.
        if !is_viewing && !session.is_in_the_past() && std::mem::take(&mut self.has_asked_why) {
            help::note_why(session);
        }
        let is_progress =
            !is_viewing && !is_demonstration && self.lesson_list.record(session.lesson());

        // A raised speed returns to the usual one, so that the next step is not missed.
        let has_more_to_read = self.notifier.report_progress(session, &self.stack, &self.locale);
        if has_more_to_read && session.pace().speed() > self.start.speed {
            session.pace_mut().set_speed(self.start.speed);
        }
        self.notifier.report_limit(session, is_viewing, &self.locale);

        super::long_output::settle(self);
        if has_moved {
            task_hosts::arrive(self);
        }
        if is_progress {
            self.save_progress();
        }
        self.save_attempt(0);
    }

    pub(crate) fn show(&mut self, view: View) {
        if view != View::Lesson && task_hosts::is_at_base(self) {
            return self.notifier.show(self.locale.text("exam-at-base"), Meaning::Warning);
        }
        let Some(active) = &self.active else { return };
        // The result of a failure stays beside every view. A script knows only the screens of its day.
        let keeps_account =
            active.session.lesson().is_sandbox() && self.preferences.keyboard != Keyboard::Script;
        self.stack.show(view, active, keeps_account);
        self.offer_at(LESSON_DEPTH, &Action::Focus(Half::Story));
    }

    /// A new home screen selects the next lesson.
    pub(super) fn renew_home(&mut self) {
        self.stack.set_home(home::screen(self));
    }

    pub(super) fn open(&mut self, scenario: Arc<Scenario>) -> Result<(), SessionError> {
        let session = self.new_session(&scenario)?;
        self.attach(session, Opening::New);
        Ok(())
    }

    /// Like [`Self::open`], and shows the error.
    pub(super) fn begin(&mut self, scenario: Arc<Scenario>) {
        let result = self.open(scenario);
        self.notifier.show_error(result);
    }

    pub(super) fn restart(&mut self) {
        let Some(session) = self.session() else { return };
        // The session of an author or of a class follows its file or server, so it has the latest text.
        let origin = self.origin.as_ref().filter(|_| !self.ends_on_leave && self.class.is_none());
        let scenario = origin.map_or(session.scenario(), |origin| &origin.opened);
        self.begin(Arc::clone(scenario));
    }

    pub(super) fn new_session(&self, scenario: &Arc<Scenario>) -> Result<Session, SessionError> {
        let mut session = Session::open(self.sized(scenario)?, self.start.seed)?;
        session.pace_mut().set_speed(self.start.speed);
        Ok(session)
    }

    fn sized(&self, scenario: &Arc<Scenario>) -> Result<Arc<Scenario>, SessionError> {
        let sized = scenario.in_size(self.lesson_list.size);
        sized.map_err(|error| SessionError::Manifest(error.to_string()))
    }

    pub(super) fn attach(&mut self, session: Session, opening: Opening) {
        let origin = Origin::of(session.scenario());
        self.attach_as(session, opening, origin);
    }

    pub(super) fn attach_as(&mut self, mut session: Session, opening: Opening, origin: Origin) {
        let earlier = self.origin.as_ref().filter(|_| self.active.is_some());
        if earlier.is_none_or(|earlier| earlier.opened.source != origin.opened.source) {
            self.opened_signal.raise_for(&origin.opened);
        }

        self.close_attempt();
        demonstration::park(self);
        let is_demonstration = demonstration::begin(self, &session, opening);
        if is_demonstration {
            self.attempts.is_viewing = false;
        } else {
            self.attempts.begin(&mut session, opening, &origin.opened);
        }

        self.host.close_connections();
        self.computer.begin_session();
        self.notifier.begin(&session, opening);
        let is_progress = !self.attempts.is_viewing
            && !is_demonstration
            && self.lesson_list.begin(&origin.opened);

        self.sessions_opened += 1;
        self.origin = Some(origin);
        self.has_asked_why = false;
        self.warned_of_why = None;
        self.preview.close();
        let active = self.active.insert(ActiveSession::new(session));
        active.view_mut().preferences = self.preferences;
        active.view_mut().is_only_lesson = self.ends_on_leave;
        self.stack.begin(active);
        self.keys = KeyState::default();
        self.is_dirty = true;

        if is_progress {
            self.save_progress();
        }
    }

    pub(super) fn play(&mut self, scenario: Arc<Scenario>) -> Result<(), String> {
        // A link from one demonstration to another leads to the one that is kept.
        if demonstration::is_open(self) {
            if !demonstration::go_on(self, scenario.name())? {
                self.open(scenario).map_err(|error| error.to_string())?;
            }
            return Ok(());
        }

        let scenario = self.sized(&scenario).map_err(|error| error.to_string())?;
        let why_anew = match self.attempts.continue_at(&scenario, self.start.seed) {
            Ok(Continuation::Replaying(mut loading)) => {
                loading.current = Some(scenario);
                self.begin_loading(*loading);
                return Ok(());
            }
            Ok(Continuation::Nothing) => None,
            Ok(Continuation::EditedVersion) => Some(self.locale.text("draft-earlier")),
            Ok(Continuation::OtherSeed(seed)) => {
                Some(self.locale.with("attempt-other-seed", &[("seed", seed.to_string().into())]))
            }
            Ok(Continuation::PassedOver(Some(file))) => {
                Some(self.locale.with("attempt-passed-over", &[("file", file.into())]))
            }
            Ok(Continuation::PassedOver(None)) => Some(self.locale.text("attempt-other-course")),
            // A damaged attempt must not keep the learner from the lesson.
            Err(error) => Some(self.locale.with("attempt-unreadable", &[("error", error.into())])),
        };

        self.open(scenario).map_err(|error| error.to_string())?;
        if let Some(text) = why_anew {
            self.notifier.show(text, Meaning::Warning);
        }
        Ok(())
    }

    pub(super) fn resume(&mut self, lesson: &str) -> Result<(), String> {
        let listed = self.lesson_list.get(lesson).map(|it| &**it);
        let Some(loading) = self.attempts.continue_latest(lesson, listed)? else {
            return self.play(self.lesson_list.find(lesson_of(lesson))?);
        };
        self.begin_loading(loading);
        Ok(())
    }

    pub(super) fn begin_loading(&mut self, mut loading: Loading) {
        if loading.current.is_none() {
            // A lesson from a file need not be in the list.
            loading.current = self.lesson_list.find(loading.lesson_name()).ok();
        }
        self.loading = Some(loading);
        self.is_dirty = true;
        self.advance_loading();
    }

    pub(super) fn advance_loading(&mut self) {
        let before = self.loading.as_ref().map(Loading::percent);
        let finished = self.loading.take_if(|loading| !loading.advance());
        self.is_dirty |= before != self.loading.as_ref().map(Loading::percent);
        let Some(loading) = finished else { return };

        let loaded = loading.finish(self.start.speed, &self.locale);
        let mut origin = Origin::of(loaded.session.scenario());
        origin.opened = loaded.opened.unwrap_or(origin.opened);
        self.attach_as(loaded.session, loaded.opening, origin);
        self.in_session(|active| active.view_mut().lab = loaded.lab);
        if let Some((text, meaning)) = loaded.message {
            self.notifier.show(text, meaning);
        }
        self.settle();
    }

    pub(super) fn leave(&mut self) {
        let session = self.active.as_ref().map(|active| &active.session);
        // A seat has no home to go to, so it gets its menu.
        if self.class.as_mut().is_some_and(|link| !link.leave_session(session)) {
            return class_command::execute(self, ClassCommand::Menu);
        }

        if let Some(session) = session {
            self.home.arrival = Arrival::leaving(session);
        }
        self.close_attempt();
        demonstration::park(self);
        self.stack = ScreenStack::new(home::screen(self));
    }

    pub(super) fn save_attempt(&mut self, wall_micros: u64) {
        let Some(active) = &self.active else { return };
        let had_failed = self.save_error().is_some();
        let error = self.attempts.save(&active.session, wall_micros);
        let error = error.or(demonstration::save(self, wall_micros));
        self.notifier.report_unsaved_attempt(error, &self.locale);
        self.report_recovery(had_failed);
    }

    pub(super) fn close_attempt(&mut self) {
        self.save_progress_again();

        let Some(active) = &self.active else { return };
        let error = self.attempts.close(&active.session, &mut self.lesson_list);
        let error = error.or(demonstration::close(self));
        if error.is_some() {
            self.lost_attempt.clone_from(&error);
        }
        self.notifier.report_unsaved_attempt(error, &self.locale);
    }

    pub(super) fn save_progress(&mut self) {
        let had_failed = self.lesson_list.save_error().is_some();
        self.lesson_list.merge_and_save();

        // The user hears the reason of the first failure. A bar stays for as long as they last.
        if let Some(error) = self.lesson_list.save_error().filter(|_| !had_failed) {
            self.notifier.report_unsaved_progress(error, &self.locale);
        }
        self.report_recovery(had_failed);
    }

    /// Tells the user if everything is saved again, and redraws the bar if that has changed.
    fn report_recovery(&mut self, had_failed: bool) {
        let has_failed = self.save_error().is_some();
        self.is_dirty |= had_failed != has_failed;
        if had_failed && !has_failed {
            self.notifier.show(self.locale.text("progress-saved"), Meaning::Good);
        }
    }

    /// Saves the progress if the last try has failed.
    pub(super) fn save_progress_again(&mut self) {
        if self.lesson_list.save_error().is_some() {
            self.save_progress();
        }
    }

    /// Why some of the open session or of the progress is not saved, if that is so.
    pub(crate) fn save_error(&self) -> Option<&str> {
        let of_session = self.attempts.save_error().or(demonstration::save_error(self));
        of_session.or(self.lesson_list.save_error())
    }

    fn choose_language(&mut self, language: Language) {
        self.locale = self.locale.in_language(language);
        self.lesson_list.choose_language(language);
        self.save_progress();
    }

    pub(super) fn serve(&mut self) {
        match self.host.start_api_server() {
            Ok(path) => {
                let values = [("path", path.display().to_string().into())];
                self.notifier.show(self.locale.with("said-serving", &values), Meaning::Good);
            }
            Err(error) => self.notifier.show(error, Meaning::Bad),
        }
    }
}
