// Written by generate.py.

mod tui {
    use podlab::tui::{App as _, Screenshot as _, ScreenshotError as _, UiCommand as _, action as _, active_session as _, app as _, assessment as _, attempts as _, author_pane as _, capture as _, cause_sentence as _, class as _, completion as _, console as _, event as _, exceeded_limit as _, execute as _, explanation as _, fault_effect as _, frame as _, guidance as _, hit as _, host_services as _, keymap as _, lesson_list as _, line_wrap as _, locale as _, markdown as _, markdown_table as _, notification as _, object_cache as _, overview as _, picture as _, plain as _, run as _, screen as _, screen_context as _, screenshot as _, signal_outcome as _, state as _, status as _, story_commands as _, tabs as _, terminal as _, theme as _, typeset as _, ui_command as _, waits as _, why as _, widget as _, wording as _};
    use podlab::classroom::seat_client::SeatClient;
    use podlab::classroom::teacher_client::TeacherClient;
    use podlab::cluster::Fault;
    use podlab::engine::SimDuration;
    use podlab::scenario::Language;
    use podlab::scenario::LessonAction;
    use podlab::scenario::Scenario;
    use podlab::scenario::Size;
    use podlab::scenario::learning_path::LearningPath;
    use podlab::session::Progress;
    use podlab::session::Session;
    use podlab::session::SessionError;
    use podlab::session::attempt::Attempt;
    use podlab::session::attempt::AttemptStore;
    use podlab::tui::App;
    use podlab::tui::Screenshot;
    use podlab::tui::ScreenshotError;
    use podlab::tui::UiCommand;
    use podlab::tui::action::ClassCommand;
    use podlab::tui::action::TimeCommand;
    use podlab::tui::action::View;
    use podlab::tui::app::Start;
    use podlab::tui::attempts::Opening;
    use podlab::tui::author_pane::AuthorMode;
    use podlab::tui::class::SaveSeat;
    use podlab::tui::event::Event;
    use podlab::tui::hit::HitAreas;
    use podlab::tui::host_services::ForegroundProcess;
    use podlab::tui::host_services::HostServices;
    use podlab::tui::lesson_list::LessonList;
    use podlab::tui::locale::Locale;
    use podlab::tui::overview::Overview;
    use podlab::tui::screen::Screen;
    use podlab::tui::state::preferences::Motion;
    use podlab::tui::theme::Theme;
    use podlab::tui::ui_command::EditResult;
    use podlab::tui::ui_command::ShellCommand;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Position;
    use ratatui::layout::Rect;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::io::Error;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this mut App, a1: SeatClient, a2: SaveSeat) { App::join_class(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: TeacherClient) { App::teach_class(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: u64) { App::sync_class(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::has_unsent_inputs(a0) } };
    const _: () = { fn f(a0: App, a1: Box<dyn HostServices>) -> App { App::with_host(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::is_serving(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::serve(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::handle_requests(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) -> bool { App::take_shell_request(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::refuse_shell_request(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::redirect_shell_request(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) -> Option<Box<dyn ForegroundProcess>> { App::start_shell(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) -> Option<Overview> { App::overview(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::is_finished(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> Option<String> { App::next_lesson(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::open_next_lesson(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Vec<Result<Arc<Scenario>, String>>) { App::replace_lessons(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::go_home(a0) } };
    const _: () = { fn f(a0: LessonList, a1: Theme, a2: Locale, a3: Start) -> App { App::new(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: impl Into<Event>) { App::on(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: impl IntoIterator<Item = impl Into<Event>>) { App::on_burst(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: u64) { App::tick(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::settle(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Rect, a2: &mut Buffer) -> Option<Position> { App::draw(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this App) -> &'this HitAreas { App::hit_areas(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) -> Option<String> { App::take_copied(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Motion) { App::set_motion(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Size) { App::set_size(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App) -> bool { App::take_dirty(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::needs_ticks(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> Option<u64> { App::idle_tick_micros(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::is_running(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::is_over(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::go_home_if_over(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Arc<Scenario>) -> Result<(), SessionError> { App::open(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Session) { App::attach(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this App) -> Option<&'this Session> { App::session(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) -> Option<&'this mut Session> { App::session_mut(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Box<dyn AttemptStore>) { App::keep_attempts_in(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Arc<Scenario>) -> Result<(), String> { App::play(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: &str) -> Result<(), String> { App::resume(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Attempt, a2: Opening) -> Result<(), String> { App::load(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::is_loading(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> Option<u64> { App::loading_percent(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::finish_loading(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App) { App::close_attempt(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::is_viewing(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::has_unsaved_work(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> Option<String> { App::edited_text(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Option<String>) { App::close_editor(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this App) -> bool { App::is_command_running(a0) } };
    const _: () = { fn f<'this>(a0: &'this App) -> &'this LessonList { App::lesson_list(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Vec<Result<Arc<Scenario>, String>>, a2: bool) { App::add_lessons(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Progress) { App::set_progress(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this App) -> Language { App::language(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Language) { App::set_language(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: AuthorMode) { App::show_author_pane(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Result<String, String>) { App::reload_scenario(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut App, a1: Result<Scenario, String>) { App::replace_scenario(a0, a1) } };
    const _: () = { fn f(scenario: Option<Arc<Scenario>>, at: SimDuration, keys: String, size: (u16, u16), seed: u64, language: Language, theme: Theme) -> Screenshot { Screenshot { scenario, at, keys, size, seed, language, theme } } };
    const _: () = { fn f() { implements!(Screenshot: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: ScreenshotError) { match it { ScreenshotError::Key { .. } | ScreenshotError::Io { .. } => () } } };
    const _: () = { fn f(word: String) -> ScreenshotError { ScreenshotError::Key { word } } };
    const _: () = { fn f(a0: Error) -> ScreenshotError { ScreenshotError::Io(a0) } };
    const _: () = { fn f() { implements!(ScreenshotError: Send + Sync + Debug + std::error::Error + Display + From<Error>) } };
    const _: () = { fn f(a0: Screenshot) -> Result<Buffer, ScreenshotError> { podlab::tui::screenshot(a0) } };
    const _: () = { fn f(it: UiCommand) { match it { UiCommand::Open { .. } | UiCommand::Close | UiCommand::CloseWithText { .. } | UiCommand::SendText { .. } | UiCommand::View { .. } | UiCommand::Play { .. } | UiCommand::Begin { .. } | UiCommand::Resume { .. } | UiCommand::SelectTask { .. } | UiCommand::SelectPath { .. } | UiCommand::Class { .. } | UiCommand::Restart | UiCommand::Leave | UiCommand::Quit | UiCommand::Kubectl { .. } | UiCommand::Shell { .. } | UiCommand::TypeAtTerminal { .. } | UiCommand::QueueKubectl { .. } | UiCommand::AddLocalOutput { .. } | UiCommand::ClearConsole | UiCommand::InjectFault { .. } | UiCommand::Time { .. } | UiCommand::Lesson { .. } | UiCommand::Page { .. } | UiCommand::Interrupt | UiCommand::FinishEdit { .. } | UiCommand::NextLanguage | UiCommand::SetLanguage { .. } | UiCommand::ShowMessage { .. } | UiCommand::Handled => () } } };
    const _: () = { fn f(a0: Box<dyn Screen>) -> UiCommand { UiCommand::Open(a0) } };
    const _: () = { fn f(a0: String) -> UiCommand { UiCommand::CloseWithText(a0) } };
    const _: () = { fn f(a0: String) -> UiCommand { UiCommand::SendText(a0) } };
    const _: () = { fn f(a0: View) -> UiCommand { UiCommand::View(a0) } };
    const _: () = { fn f(a0: Arc<Scenario>) -> UiCommand { UiCommand::Play(a0) } };
    const _: () = { fn f(a0: Arc<Scenario>) -> UiCommand { UiCommand::Begin(a0) } };
    const _: () = { fn f(a0: String) -> UiCommand { UiCommand::Resume(a0) } };
    const _: () = { fn f(a0: usize) -> UiCommand { UiCommand::SelectTask(a0) } };
    const _: () = { fn f(a0: Option<&'static LearningPath>) -> UiCommand { UiCommand::SelectPath(a0) } };
    const _: () = { fn f(a0: ClassCommand) -> UiCommand { UiCommand::Class(a0) } };
    const _: () = { fn f(a0: String) -> UiCommand { UiCommand::Kubectl(a0) } };
    const _: () = { fn f(a0: ShellCommand) -> UiCommand { UiCommand::Shell(a0) } };
    const _: () = { fn f(a0: u64, a1: Vec<u8>) -> UiCommand { UiCommand::TypeAtTerminal(a0, a1) } };
    const _: () = { fn f(a0: String) -> UiCommand { UiCommand::QueueKubectl(a0) } };
    const _: () = { fn f(a0: String, a1: String) -> UiCommand { UiCommand::AddLocalOutput(a0, a1) } };
    const _: () = { fn f(a0: Fault) -> UiCommand { UiCommand::InjectFault(a0) } };
    const _: () = { fn f(a0: TimeCommand) -> UiCommand { UiCommand::Time(a0) } };
    const _: () = { fn f(a0: LessonAction) -> UiCommand { UiCommand::Lesson(a0) } };
    const _: () = { fn f() -> UiCommand { UiCommand::Page(crate::any()) } };
    const _: () = { fn f(a0: EditResult) -> UiCommand { UiCommand::FinishEdit(a0) } };
    const _: () = { fn f(a0: Language) -> UiCommand { UiCommand::SetLanguage(a0) } };
    const _: () = { fn f(a0: String) -> UiCommand { UiCommand::ShowMessage(a0) } };
}

mod tui__action {
    use podlab::tui::action::{Action as _, ClassCommand as _, Half as _, TimeCommand as _, View as _};
    use podlab::classroom::protocol::Order;
    use podlab::classroom::protocol::SeatId;
    use podlab::engine::SimTime;
    use podlab::model::Kind;
    use podlab::tui::action::Action;
    use podlab::tui::action::ClassCommand;
    use podlab::tui::action::Half;
    use podlab::tui::action::TimeCommand;
    use podlab::tui::action::View;
    use podlab::tui::event::KeyEvent;
    use podlab::tui::screen::topology::layout::TopologyItem;
    use std::fmt::Debug;
    const _: () = { fn f(it: Action) { match it { Action::Up | Action::Down | Action::Left | Action::Right | Action::PageUp | Action::PageDown | Action::Top | Action::Bottom | Action::UndoMove | Action::Enter | Action::Back | Action::NextPane | Action::Help | Action::Quit | Action::Interrupt | Action::TogglePause | Action::StepEvent | Action::StepSecond | Action::Faster | Action::Slower | Action::ScrubBack | Action::ScrubForward | Action::PreviousAction | Action::NextAction | Action::Rewind | Action::Bookmark | Action::Fork | Action::SwapBranches | Action::DropBranch | Action::View { .. } | Action::Prompt | Action::LeaveShell | Action::NewTab | Action::NextTab | Action::WholeScreen | Action::WheelUp | Action::WheelDown | Action::Command | Action::Filter | Action::FindNext | Action::Fault | Action::OwnShell | Action::Serve | Action::Why | Action::Describe | Action::Yaml | Action::Logs | Action::PreviousLogs | Action::Edit | Action::Delete | Action::Shell | Action::AllNamespaces | Action::Namespace | Action::OwnerTree | Action::Decision | Action::Inspect | Action::Termination | Action::Route | Action::Sort | Action::SortReverse | Action::Wide | Action::Follow | Action::Wrap | Action::Cycle | Action::Hint | Action::Language | Action::Sandbox | Action::NewSandbox | Action::StartOver | Action::HandIn | Action::Flag | Action::Answer { .. } | Action::Mark | Action::Class { .. } | Action::Save | Action::Complete | Action::Key { .. } | Action::Paste { .. } | Action::Select { .. } | Action::SelectItem { .. } | Action::SelectPath { .. } | Action::Focus { .. } | Action::Menu | Action::Speeds | Action::NextLesson | Action::Click { .. } => () } } };
    const _: () = { fn f(a0: View) -> Action { Action::View(a0) } };
    const _: () = { fn f(a0: usize) -> Action { Action::Answer(a0) } };
    const _: () = { fn f(a0: ClassCommand) -> Action { Action::Class(a0) } };
    const _: () = { fn f(a0: KeyEvent) -> Action { Action::Key(a0) } };
    const _: () = { fn f(a0: String) -> Action { Action::Paste(a0) } };
    const _: () = { fn f(a0: usize) -> Action { Action::Select(a0) } };
    const _: () = { fn f(a0: TopologyItem) -> Action { Action::SelectItem(a0) } };
    const _: () = { fn f(a0: usize) -> Action { Action::SelectPath(a0) } };
    const _: () = { fn f(a0: Half) -> Action { Action::Focus(a0) } };
    const _: () = { fn f(column: u16, row: u16) -> Action { Action::Click { column, row } } };
    const _: () = { fn f() { implements!(Action: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Half) { match it { Half::Story | Half::Cluster => () } } };
    const _: () = { fn f() { implements!(Half: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: View) { match it { View::Lesson | View::Topology | View::Table { .. } | View::Events | View::Trace | View::Scheduler | View::Etcd | View::Quota | View::Users | View::Flows | View::Load | View::Usage | View::Storage | View::Releases | View::Alerts | View::Termination | View::Network | View::Services | View::Dns | View::Route => () } } };
    const _: () = { fn f(a0: Kind) -> View { View::Table(a0) } };
    const _: () = { fn f() -> [View; 9] { View::TABS } };
    const _: () = { fn f() -> impl Iterator<Item = View> + Clone { View::all() } };
    const _: () = { fn f(a0: View) -> &'static str { View::caption(a0) } };
    const _: () = { fn f(a0: View) -> &'static str { View::word(a0) } };
    const _: () = { fn f(a0: &str) -> Option<View> { View::from_word(a0) } };
    const _: () = { fn f() { implements!(View: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: TimeCommand) { match it { TimeCommand::TogglePause | TimeCommand::StepEvent | TimeCommand::StepSecond | TimeCommand::Faster | TimeCommand::Slower | TimeCommand::ScrubBack | TimeCommand::ScrubForward | TimeCommand::PreviousAction | TimeCommand::NextAction | TimeCommand::SetSpeed { .. } | TimeCommand::LookAt { .. } | TimeCommand::ReturnToPresent | TimeCommand::Rewind | TimeCommand::Bookmark | TimeCommand::Fork | TimeCommand::SwapBranches | TimeCommand::DropBranch => () } } };
    const _: () = { fn f(a0: u64) -> TimeCommand { TimeCommand::SetSpeed(a0) } };
    const _: () = { fn f(a0: SimTime) -> TimeCommand { TimeCommand::LookAt(a0) } };
    const _: () = { fn f() { implements!(TimeCommand: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: ClassCommand) { match it { ClassCommand::Menu | ClassCommand::FollowAgain | ClassCommand::ToggleHand | ClassCommand::Claim | ClassCommand::Watch { .. } | ClassCommand::Mark { .. } | ClassCommand::Order { .. } | ClassCommand::TogglePause | ClassCommand::WriteMessage | ClassCommand::ChooseFault | ClassCommand::ChooseLesson | ClassCommand::ToggleSharing | ClassCommand::End | ClassCommand::OpenLesson { .. } | ClassCommand::TogglePace | ClassCommand::Release { .. } => () } } };
    const _: () = { fn f(a0: SeatId) -> ClassCommand { ClassCommand::Watch(a0) } };
    const _: () = { fn f(a0: SeatId) -> ClassCommand { ClassCommand::Mark(a0) } };
    const _: () = { fn f(a0: Order) -> ClassCommand { ClassCommand::Order(a0) } };
    const _: () = { fn f(a0: usize) -> ClassCommand { ClassCommand::OpenLesson(a0) } };
    const _: () = { fn f(a0: String) -> ClassCommand { ClassCommand::Release(a0) } };
    const _: () = { fn f() { implements!(ClassCommand: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod tui__active_session {
    use podlab::tui::active_session::{ActiveSession as _};
    use podlab::session::Session;
    use podlab::tui::action::TimeCommand;
    use podlab::tui::active_session::ActiveSession;
    use podlab::tui::console::Console;
    use podlab::tui::object_cache::ObjectCache;
    const _: () = { fn f(it: &mut ActiveSession, value: Session) { it.session = value } };
    const _: () = { fn f(it: &mut ActiveSession, value: Option<Session>) { it.other = value } };
    const _: () = { fn f(it: &mut ActiveSession, value: bool) { it.is_fork = value } };
    const _: () = { fn f(it: &mut ActiveSession, value: Console) { it.console = value } };
    const _: () = { fn f(it: &mut ActiveSession, value: ObjectCache) { it.object_cache = value } };
    const _: () = { fn f(it: &mut ActiveSession, value: usize) { it.task = value } };
    const _: () = { fn f(a0: Session) -> ActiveSession { ActiveSession::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut ActiveSession, a1: Session) { ActiveSession::replace(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ActiveSession) { ActiveSession::refresh(a0) } };
    const _: () = { fn f<'this>(a0: &'this ActiveSession) -> bool { ActiveSession::is_running(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut ActiveSession, a1: u64) -> bool { ActiveSession::tick(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ActiveSession, a1: &TimeCommand) -> Option<&'static str> { ActiveSession::apply_time_command(a0, a1) } };
    const _: () = { fn f() { implements!(ActiveSession: Send) } };
}

mod tui__app {
    use podlab::tui::app::{App as _, Start as _, author_pane as _};
    use podlab::tui::app::Start;
    use std::fmt::Debug;
    const _: () = { fn f(seed: u64, speed: u64) -> Start { Start { seed, speed } } };
    const _: () = { fn f() { implements!(Start: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod tui__app__author_pane {
    use podlab::tui::app::author_pane::{AuthorMode as _};
}

mod tui__assessment {
    use podlab::tui::assessment::{forbids as _, incident_state as _, report as _, running as _, time_left as _};
    use podlab::scenario::assessment::AssessmentKind;
    use podlab::session::Session;
    use podlab::tui::action::Action;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &Session) -> Option<AssessmentKind> { podlab::tui::assessment::running(a0) } };
    const _: () = { fn f(a0: &Session, a1: &Action) -> bool { podlab::tui::assessment::forbids(a0, a1) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Session) -> Option<String> { podlab::tui::assessment::time_left(a0, a1) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Session, a2: usize) -> String { podlab::tui::assessment::incident_state(a0, a1, a2) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Session) -> String { podlab::tui::assessment::report(a0, a1) } };
}

mod tui__attempts {
    use podlab::tui::attempts::{Opening as _};
    use podlab::engine::SimDuration;
    use podlab::tui::attempts::Opening;
    use std::fmt::Debug;
    const _: () = { fn f(it: Opening) { match it { Opening::New | Opening::Continued | Opening::Viewed { .. } => () } } };
    const _: () = { fn f(a0: Option<SimDuration>) -> Opening { Opening::Viewed(a0) } };
    const _: () = { fn f() { implements!(Opening: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod tui__author_pane {
    use podlab::tui::author_pane::{AuthorMode as _};
    use podlab::tui::author_pane::AuthorMode;
    use std::fmt::Debug;
    const _: () = { fn f(it: AuthorMode) { match it { AuthorMode::Watch | AuthorMode::Record => () } } };
    const _: () = { fn f() { implements!(AuthorMode: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod tui__capture {
    use podlab::tui::capture::{film as _, picture as _, screenshot as _, script as _};
}

mod tui__capture__film {
    use podlab::tui::capture::film::{Film as _};
    use podlab::engine::SimDuration;
    use podlab::tui::capture::film::Film;
    const _: () = { fn f<'this>(a0: &'this Film) -> SimDuration { Film::duration(a0) } };
    const _: () = { fn f<'this>(a0: &'this Film) -> String { Film::svg(a0) } };
    const _: () = { fn f() { implements!(Film: Send + Sync + Default) } };
}

mod tui__capture__picture {
    use podlab::tui::capture::picture::{find as _, svg as _, text as _};
}

mod tui__capture__screenshot {
    use podlab::tui::capture::screenshot::{Keys as _, Screenshot as _, ScreenshotError as _, run_keys as _, screenshot as _};
}

mod tui__capture__script {
    use podlab::tui::capture::script::{ScriptError as _, film as _};
    use podlab::tui::Screenshot;
    use podlab::tui::capture::film::Film;
    use podlab::tui::capture::script::ScriptError;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f() { implements!(ScriptError: Send + Sync + Debug + Error + Display) } };
    const _: () = { fn f(a0: Screenshot, a1: &str) -> Result<Film, ScriptError> { podlab::tui::capture::script::film(a0, a1) } };
}

mod tui__cause_sentence {
    use podlab::tui::cause_sentence::{ChainEntry as _, collapse_repeats as _, sentence as _};
    use podlab::engine::SimTime;
    use podlab::model::ObjectKey;
    use podlab::session::WhyLink;
    use podlab::tui::cause_sentence::ChainEntry;
    use podlab::tui::locale::Locale;
    use std::fmt::Debug;
    const _: () = { fn f(it: ChainEntry) { match it { ChainEntry::Single { .. } | ChainEntry::Repeated { .. } => () } } };
    const _: () = { fn f(a0: SimTime, a1: String) -> ChainEntry { ChainEntry::Single(a0, a1) } };
    const _: () = { fn f(a0: SimTime, a1: usize) -> ChainEntry { ChainEntry::Repeated(a0, a1) } };
    const _: () = { fn f() { implements!(ChainEntry: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: Vec<(SimTime, String)>) -> Vec<ChainEntry> { podlab::tui::cause_sentence::collapse_repeats(a0) } };
    const _: () = { fn f(a0: &Locale, a1: &WhyLink, a2: &ObjectKey) -> String { podlab::tui::cause_sentence::sentence(a0, a1, a2) } };
}

mod tui__class {
    use podlab::tui::class::{ClassCommand as _, ClassLink as _, SaveSeat as _};
    use podlab::tui::class::ClassLink;
    use podlab::tui::class::SaveSeat;
    const _: () = { fn f(it: *mut SaveSeat) -> *mut (Box<dyn FnMut(&str) -> Result<(), String>>) { it } };
}

mod tui__completion {
    use podlab::tui::completion::{OWN_WORDS as _, common_prefix as _, completions as _};
    use podlab::tui::screen_context::ScreenContext;
    const _: [&str; 9] = podlab::tui::completion::OWN_WORDS;
    const _: () = { fn f(a0: &str, a1: &ScreenContext<'_>) -> (String, Vec<String>) { podlab::tui::completion::completions(a0, a1) } };
    const _: () = { fn f(a0: &[String]) -> String { podlab::tui::completion::common_prefix(a0) } };
}

mod tui__console {
    use podlab::tui::console::{Console as _, ConsoleEntry as _, ConsoleOutput as _, Origin as _};
    use podlab::session::Session;
    use podlab::tui::console::Console;
    use podlab::tui::console::ConsoleEntry;
    use podlab::tui::console::ConsoleOutput;
    use podlab::tui::console::Origin;
    use std::fmt::Debug;
    const _: () = { fn f(line: String, output: ConsoleOutput, step: usize) -> ConsoleEntry { ConsoleEntry { line, output, step } } };
    const _: () = { fn f() { implements!(ConsoleEntry: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: ConsoleOutput) { match it { ConsoleOutput::Invocation { .. } | ConsoleOutput::Text { .. } | ConsoleOutput::Undone { .. } => () } } };
    const _: () = { fn f(a0: u64) -> ConsoleOutput { ConsoleOutput::Invocation(a0) } };
    const _: () = { fn f(a0: String) -> ConsoleOutput { ConsoleOutput::Text(a0) } };
    const _: () = { fn f(a0: String) -> ConsoleOutput { ConsoleOutput::Undone(a0) } };
    const _: () = { fn f() { implements!(ConsoleOutput: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Origin) { match it { Origin::Typed | Origin::Pasted => () } } };
    const _: () = { fn f() { implements!(Origin: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Session) -> Console { Console::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Console, a1: &str, a2: ConsoleOutput, a3: usize) { Console::push(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Console, a1: String, a2: Origin) { Console::enqueue(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Console) -> impl Iterator<Item = &'this str> { Console::queued(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Console, a1: &mut Session) { Console::run_queued(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Console, a1: &Session) -> bool { Console::is_busy(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Console) { Console::clear_queue(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Console) { Console::clear(a0) } };
    const _: () = { fn f<'this>(a0: &'this Console) -> &'this [ConsoleEntry] { Console::shown(a0) } };
    const _: () = { fn f<'this>(a0: &'this Console) -> impl Iterator<Item = (usize, &'this ConsoleEntry)> { Console::numbered(a0) } };
    const _: () = { fn f<'this>(a0: &'this Console) -> Vec<&'this str> { Console::history(a0) } };
    const _: () = { fn f<'this>(a0: &'this Console, a1: &str) -> bool { Console::has_run(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Console) -> Option<&'this str> { Console::last_run(a0) } };
    const _: () = { fn f<'this>(a0: &'this Console, a1: &Session) -> bool { Console::is_in_shell(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Console, a1: &Session) -> Option<u64> { Console::running(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Console, a1: &Session) -> Option<u64> { Console::at_terminal(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Console) -> Option<u64> { Console::last_invocation(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Console, a1: &Session, a2: &str) { Console::discard_undone(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Console: Send + Sync + Clone + Debug + Default) } };
}

mod tui__event {
    use podlab::tui::event::{Event as _, KeyCode as _, KeyEvent as _, KeyModifiers as _, MouseAction as _};
    use podlab::tui::event::Event;
    use podlab::tui::event::KeyCode;
    use podlab::tui::event::KeyEvent;
    use podlab::tui::event::KeyModifiers;
    use podlab::tui::event::MouseAction;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f(it: Event) { match it { Event::Key { .. } | Event::Paste { .. } | Event::Click { .. } | Event::Mouse { .. } | Event::ScrollUp | Event::ScrollDown | Event::Focus { .. } | Event::Resize { .. } | Event::Ignored => () } } };
    const _: () = { fn f(a0: KeyEvent) -> Event { Event::Key(a0) } };
    const _: () = { fn f(a0: String) -> Event { Event::Paste(a0) } };
    const _: () = { fn f(column: u16, row: u16) -> Event { Event::Click { column, row } } };
    const _: () = { fn f(action: MouseAction, column: u16, row: u16) -> Event { Event::Mouse { action, column, row } } };
    const _: () = { fn f(a0: bool) -> Event { Event::Focus(a0) } };
    const _: () = { fn f(a0: u16, a1: u16) -> Event { Event::Resize(a0, a1) } };
    const _: () = { fn f() { implements!(Event: Send + Sync + From<crossterm::event::Event> + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: MouseAction) { match it { MouseAction::Press | MouseAction::Drag | MouseAction::Release | MouseAction::Move | MouseAction::RightPress | MouseAction::WheelUp | MouseAction::WheelDown => () } } };
    const _: () = { fn f() { implements!(MouseAction: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Deserialize<'static>) } };
    const _: () = { fn f(code: KeyCode, modifiers: KeyModifiers) -> KeyEvent { KeyEvent { code, modifiers } } };
    const _: () = { fn f(a0: KeyCode, a1: KeyModifiers) -> KeyEvent { KeyEvent::new(a0, a1) } };
    const _: () = { fn f() { implements!(KeyEvent: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: KeyCode) { match it { KeyCode::Char { .. } | KeyCode::Enter | KeyCode::Esc | KeyCode::Tab | KeyCode::Backspace | KeyCode::Delete | KeyCode::Up | KeyCode::Down | KeyCode::Left | KeyCode::Right | KeyCode::Home | KeyCode::End | KeyCode::PageUp | KeyCode::PageDown | KeyCode::Function { .. } => () } } };
    const _: () = { fn f(a0: char) -> KeyCode { KeyCode::Char(a0) } };
    const _: () = { fn f(a0: u8) -> KeyCode { KeyCode::Function(a0) } };
    const _: () = { fn f() { implements!(KeyCode: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(ctrl: bool, alt: bool, shift: bool) -> KeyModifiers { KeyModifiers { ctrl, alt, shift } } };
    const _: () = { fn f() -> KeyModifiers { KeyModifiers::NONE } };
    const _: () = { fn f() -> KeyModifiers { KeyModifiers::CONTROL } };
    const _: () = { fn f() { implements!(KeyModifiers: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod tui__exceeded_limit {
    use podlab::tui::exceeded_limit::{};
}

mod tui__execute {
    use podlab::tui::execute::{};
}

mod tui__explanation {
    use podlab::tui::explanation::{absent_component as _, counterfactual as _, deletion_order_reason as _, preemption as _, rollout_status as _};
    use podlab::controllers::RolloutStatus;
    use podlab::scheduler::Counterfactual;
    use podlab::scheduler::PreemptionInfo;
    use podlab::session::AbsentComponent;
    use podlab::session::DeletionCriterion;
    use podlab::tui::locale::Locale;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &Locale, a1: &AbsentComponent) -> String { podlab::tui::explanation::absent_component(a0, a1) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &RolloutStatus) -> Vec<String> { podlab::tui::explanation::rollout_status(a0, a1) } };
    const _: () = { fn f(a0: &Locale, a1: DeletionCriterion) -> String { podlab::tui::explanation::deletion_order_reason(a0, a1) } };
    const _: () = { fn f(a0: &Locale, a1: &str, a2: &PreemptionInfo) -> Vec<String> { podlab::tui::explanation::preemption(a0, a1, a2) } };
    const _: () = { fn f(a0: &Locale, a1: &Counterfactual) -> String { podlab::tui::explanation::counterfactual(a0, a1) } };
}

mod tui__fault_effect {
    use podlab::tui::fault_effect::{caption as _, effect as _, undo as _};
    use podlab::cluster::Fault;
    use podlab::tui::locale::Locale;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &Fault) -> &'static str { podlab::tui::fault_effect::caption(a0) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Fault) -> Option<String> { podlab::tui::fault_effect::effect(a0, a1) } };
    const _: () = { fn f(a0: &Locale, a1: &Fault) -> Option<String> { podlab::tui::fault_effect::undo(a0, a1) } };
}

mod tui__frame {
    use podlab::tui::frame::{};
}

mod tui__guidance {
    use podlab::tui::guidance::{assessment as _, completion as _, instruction as _, story_commands as _, tabs as _, waits as _};
}

mod tui__guidance__assessment {
    use podlab::tui::guidance::assessment::{forbids as _, incident_state as _, report as _, running as _, time_left as _};
}

mod tui__guidance__completion {
    use podlab::tui::guidance::completion::{OWN_WORDS as _, common_prefix as _, completions as _};
}

mod tui__guidance__instruction {
    use podlab::tui::guidance::instruction::{awaits_key as _, text as _};
    use podlab::scenario::Lesson;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &Lesson) -> bool { podlab::tui::guidance::instruction::awaits_key(a0) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Lesson, a2: bool, a3: bool) -> String { podlab::tui::guidance::instruction::text(a0, a1, a2, a3) } };
}

mod tui__guidance__story_commands {
    use podlab::tui::guidance::story_commands::{all as _, is_command as _, next as _};
}

mod tui__guidance__tabs {
    use podlab::tui::guidance::tabs::{is_offered as _};
}

mod tui__guidance__waits {
    use podlab::tui::guidance::waits::{grace_period as _, lease as _};
}

mod tui__hit {
    use podlab::tui::hit::{Gesture as _, HitAreas as _};
    use podlab::tui::hit::Gesture;
    use podlab::tui::hit::HitAreas;
    use ratatui::layout::Rect;
    use serde::Serialize;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this HitAreas) -> impl Iterator<Item = (Rect, Gesture)> { HitAreas::gestures(a0) } };
    const _: () = { fn f() { implements!(HitAreas: Send + Sync + Debug + Default) } };
    const _: () = { fn f(it: Gesture) { match it { Gesture::Select | Gesture::Click | Gesture::DragSideways | Gesture::DragUpAndDown => () } } };
    const _: () = { fn f() { implements!(Gesture: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize) } };
}

mod tui__host_services {
    use podlab::tui::host_services::{ForegroundProcess as _, HostServices as _, NoHostServices as _};
    use podlab::session::Session;
    use podlab::tui::host_services::ForegroundProcess;
    use podlab::tui::host_services::HostServices;
    use podlab::tui::host_services::NoHostServices;
    use std::fmt::Debug;
    use std::path::Path;
    use std::path::PathBuf;
    const _: () = { fn f<'this, This: HostServices>(a0: &'this mut This) -> Result<PathBuf, String> { <This as HostServices>::start_api_server(a0) } };
    const _: () = { fn f<'this, This: HostServices>(a0: &'this This) -> Option<&'this Path> { <This as HostServices>::kubeconfig(a0) } };
    const _: () = { fn f<'this, This: HostServices>(a0: &'this mut This, a1: Option<&mut Session>) -> bool { <This as HostServices>::handle_requests(a0, a1) } };
    const _: () = { fn f<'this, This: HostServices>(a0: &'this mut This) { <This as HostServices>::close_connections(a0) } };
    const _: () = { fn f<'this, This: HostServices>(a0: &'this mut This, a1: &str) -> Result<Box<dyn ForegroundProcess>, String> { <This as HostServices>::start_shell(a0, a1) } };
    const _: () = { fn f(_: &dyn HostServices) {  } };
    const _: () = { struct Own<T>(T); impl<This: HostServices> HostServices for Own<This> { fn start_api_server(self: &mut Self) -> Result<PathBuf, String> { loop {} } fn kubeconfig(self: &Self) -> Option<&Path> { loop {} } fn handle_requests(self: &mut Self, _: Option<&mut Session>) -> bool { loop {} } fn close_connections(self: &mut Self) { loop {} } fn start_shell(self: &mut Self, _: &str) -> Result<Box<dyn ForegroundProcess>, String> { loop {} } } };
    const _: () = { fn f<'this, This: ForegroundProcess>(a0: &'this mut This) -> bool { <This as ForegroundProcess>::has_exited(a0) } };
    const _: () = { fn f(_: &dyn ForegroundProcess) {  } };
    const _: () = { struct Own<T>(T); impl<This: ForegroundProcess> ForegroundProcess for Own<This> { fn has_exited(self: &mut Self) -> bool { loop {} } } };
    const _: () = { fn f() -> NoHostServices { NoHostServices } };
    const _: () = { fn f() { implements!(NoHostServices: Send + Sync + Clone + Copy + Debug + Default + HostServices) } };
}

mod tui__keymap {
    use podlab::tui::keymap::{Chord as _, Ctrl as _, Danger as _, Entry as _, Scope as _, Topic as _, action as _, chord as _, entries as _, entry as _, has_prompt as _, is_base as _, is_of_the_past as _, on as _, screen_groups as _, table as _, topic as _};
    use podlab::tui::action::Action;
    use podlab::tui::event::KeyCode;
    use podlab::tui::event::KeyEvent;
    use podlab::tui::keymap::Chord;
    use podlab::tui::keymap::Ctrl;
    use podlab::tui::keymap::Danger;
    use podlab::tui::keymap::Entry;
    use podlab::tui::keymap::Scope;
    use podlab::tui::keymap::Topic;
    use podlab::tui::screen::ScreenName;
    use std::fmt::Debug;
    const _: () = { fn f(code: KeyCode, ctrl: Ctrl) -> Chord { Chord { code, ctrl } } };
    const _: () = { fn f(a0: &KeyEvent) -> Chord { Chord::of(a0) } };
    const _: () = { fn f(a0: Chord) -> String { Chord::caption(a0) } };
    const _: () = { fn f() { implements!(Chord: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Ctrl) { match it { Ctrl::Held | Ctrl::Free => () } } };
    const _: () = { fn f() { implements!(Ctrl: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Danger) { match it { Danger::None | Danger::Changes => () } } };
    const _: () = { fn f() { implements!(Danger: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(chord: Chord, action: Action, hint: &'static str, scope: Scope, danger: Danger, rank: u8) -> Entry { Entry { chord, action, hint, scope, danger, rank } } };
    const _: () = { fn f<'this>(a0: &'this Entry, a1: ScreenName) -> bool { Entry::holds_on(a0, a1) } };
    const _: () = { fn f() { implements!(Entry: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Scope) { match it { Scope::Everywhere | Scope::Session | Scope::Lists | Scope::On { .. } => () } } };
    const _: () = { fn f(a0: &'static [ScreenName]) -> Scope { Scope::On(a0) } };
    const _: () = { fn f() { implements!(Scope: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: ScreenName) -> bool { podlab::tui::keymap::is_base(a0) } };
    const _: () = { fn f(a0: ScreenName, a1: &KeyEvent) -> Option<Action> { podlab::tui::keymap::action(a0, a1) } };
    const _: () = { fn f() -> Vec<Entry> { podlab::tui::keymap::entries() } };
    const _: () = { fn f(a0: ScreenName) -> bool { podlab::tui::keymap::has_prompt(a0) } };
    const _: () = { fn f(a0: &Entry) -> bool { podlab::tui::keymap::is_of_the_past(a0) } };
    const _: () = { fn f(a0: ScreenName) -> Vec<Entry> { podlab::tui::keymap::on(a0) } };
    const _: () = { fn f(it: Topic) { match it { Topic::Here | Topic::Selected | Topic::Time | Topic::Views | Topic::Moving => () } } };
    const _: () = { fn f() -> [Topic; 5] { Topic::ALL } };
    const _: () = { fn f(a0: &Entry) -> Topic { Topic::of(a0) } };
    const _: () = { fn f(a0: Topic) -> &'static str { Topic::caption(a0) } };
    const _: () = { fn f() { implements!(Topic: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod tui__keymap__chord {
    use podlab::tui::keymap::chord::{Chord as _, Ctrl as _};
}

mod tui__keymap__entry {
    use podlab::tui::keymap::entry::{Danger as _, Entry as _, Scope as _};
}

mod tui__keymap__screen_groups {
    use podlab::tui::keymap::screen_groups::{is_base as _};
}

mod tui__keymap__table {
    use podlab::tui::keymap::table::{action as _, entries as _, has_prompt as _, is_of_the_past as _, on as _};
}

mod tui__keymap__topic {
    use podlab::tui::keymap::topic::{Topic as _};
}

mod tui__lesson_list {
    use podlab::tui::lesson_list::{LessonList as _, Track as _};
    use podlab::scenario::Language;
    use podlab::scenario::Lesson;
    use podlab::scenario::LoadError;
    use podlab::scenario::Scenario;
    use podlab::scenario::Size;
    use podlab::scenario::learning_path::LearningPath;
    use podlab::session::Progress;
    use podlab::session::ProgressStore;
    use podlab::session::attempt::Summary;
    use podlab::tui::lesson_list::LessonList;
    use podlab::tui::lesson_list::Track;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut LessonList, value: Vec<Arc<Scenario>>) { it.scenarios = value } };
    const _: () = { fn f(it: &mut LessonList, value: Progress) { it.progress = value } };
    const _: () = { fn f(it: &mut LessonList, value: Option<&'static LearningPath>) { it.path = value } };
    const _: () = { fn f(it: &mut LessonList, value: Size) { it.size = value } };
    const _: () = { fn f(a0: Vec<Arc<Scenario>>, a1: Option<Box<dyn ProgressStore>>) -> Result<LessonList, String> { LessonList::open(a0, a1) } };
    const _: () = { fn f(a0: Option<Box<dyn ProgressStore>>) -> Result<LessonList, String> { LessonList::built_in(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut LessonList, a1: Arc<Scenario>) -> Result<(), String> { LessonList::add_own(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LessonList, a1: &str) -> Option<&'this Arc<Scenario>> { LessonList::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut LessonList, a1: &str, a2: Option<Summary>) { LessonList::set_attempt(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this LessonList) -> bool { LessonList::is_first_attempt(a0) } };
    const _: () = { fn f<'this>(a0: &'this LessonList, a1: &str) -> Option<Summary> { LessonList::unfinished(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LessonList) -> Option<&'this str> { LessonList::last_unfinished(a0) } };
    const _: () = { fn f<'this>(a0: &'this LessonList, a1: impl Fn(u64) -> String) -> String { LessonList::next_draw(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LessonList) -> Option<Language> { LessonList::language(a0) } };
    const _: () = { fn f() -> Result<Arc<Scenario>, LoadError> { LessonList::sandbox() } };
    const _: () = { fn f<'this>(a0: &'this LessonList, a1: &str) -> Result<Arc<Scenario>, String> { LessonList::find(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LessonList) -> Vec<Track<'this>> { LessonList::tracks(a0) } };
    const _: () = { fn f<'this>(a0: &'this LessonList, a1: &str) -> bool { LessonList::is_solved(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut LessonList, a1: &str) -> bool { LessonList::open_at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut LessonList, a1: &Lesson) -> bool { LessonList::record(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LessonList) -> Result<(), String> { LessonList::save(a0) } };
    const _: () = { fn f<'this>(a0: &'this LessonList) -> Option<&'this str> { LessonList::save_error(a0) } };
    const _: () = { fn f<'s>(name: &'s str, scenarios: Vec<usize>) -> Track<'s> { Track { name, scenarios } } };
    const _: () = { fn f() { implements!(Track<'static>: Send + Sync) } };
}

mod tui__line_wrap {
    use podlab::tui::line_wrap::{Piece as _, longest_word as _, wrap as _};
    use podlab::tui::line_wrap::Piece;
    use ratatui::style::Style;
    const _: () = { fn f(it: *mut Piece) -> *mut ((String, Style)) { it } };
    const _: () = { fn f(a0: &[Piece], a1: usize) -> Vec<Vec<Piece>> { podlab::tui::line_wrap::wrap(a0, a1) } };
    const _: () = { fn f(a0: &[Piece]) -> usize { podlab::tui::line_wrap::longest_word(a0) } };
}

mod tui__locale {
    use podlab::tui::locale::{Locale as _, minutes_and_seconds as _};
    use fluent_bundle::FluentValue;
    use podlab::engine::SimDuration;
    use podlab::scenario::Language;
    use podlab::tui::locale::Locale;
    use podlab_explain::diagnosis::Message;
    const _: () = { fn f(a0: Language) -> Locale { Locale::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Locale) -> Language { Locale::language(a0) } };
    const _: () = { fn f<'this>(a0: &'this Locale, a1: &str) -> String { Locale::text(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Locale, a1: &str) -> bool { Locale::has(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Locale, a1: &str, a2: &[(&'static str, FluentValue<'_>)]) -> String { Locale::with(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Locale, a1: &Message) -> String { Locale::finding(a0, a1) } };
    const _: () = { fn f() { implements!(Locale: Send + Sync) } };
    const _: () = { fn f(a0: SimDuration) -> String { podlab::tui::locale::minutes_and_seconds(a0) } };
}

mod tui__markdown {
    use podlab::tui::markdown::{lines as _, paint_yaml as _};
    use podlab::tui::line_wrap::Piece;
    use podlab::tui::theme::Theme;
    use ratatui::text::Line;
    const _: () = { fn f(a0: &str, a1: usize, a2: Theme) -> Vec<Line<'static>> { podlab::tui::markdown::lines(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: Theme) -> Vec<Vec<Piece>> { podlab::tui::markdown::paint_yaml(a0, a1) } };
}

mod tui__markdown_table {
    use podlab::tui::markdown_table::{MarkdownTable as _};
    use podlab::tui::line_wrap::Piece;
    use podlab::tui::markdown_table::MarkdownTable;
    use podlab::tui::theme::Theme;
    use ratatui::text::Line;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut MarkdownTable, a1: Vec<Piece>) { MarkdownTable::add_cell(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut MarkdownTable) { MarkdownTable::end_row(a0) } };
    const _: () = { fn f<'this>(a0: &'this MarkdownTable, a1: usize, a2: Theme) -> Vec<Line<'static>> { MarkdownTable::lines(a0, a1, a2) } };
    const _: () = { fn f() { implements!(MarkdownTable: Send + Sync + Clone + Debug + Default) } };
}

mod tui__notification {
    use podlab::tui::notification::{LessonNotifier as _, Notification as _};
    use podlab::scenario::Lesson;
    use podlab::tui::locale::Locale;
    use podlab::tui::notification::LessonNotifier;
    use podlab::tui::notification::Notification;
    use podlab::tui::theme::Meaning;
    use std::fmt::Debug;
    const _: () = { fn f(text: String, meaning: Meaning, is_persistent: bool, shown: u64) -> Notification { Notification { text, meaning, is_persistent, shown } } };
    const _: () = { fn f(a0: String, a1: Meaning) -> Notification { Notification::transient(a0, a1) } };
    const _: () = { fn f(a0: String, a1: Meaning) -> Notification { Notification::persistent(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Notification, a1: u64) -> bool { Notification::expires_after(a0, a1) } };
    const _: () = { fn f() { implements!(Notification: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Lesson) -> LessonNotifier { LessonNotifier::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut LessonNotifier, a1: &Lesson, a2: &Locale) -> Option<Notification> { LessonNotifier::since(a0, a1, a2) } };
    const _: () = { fn f() { implements!(LessonNotifier: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod tui__object_cache {
    use podlab::tui::object_cache::{ObjectCache as _};
    use podlab::cluster::Cluster;
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::Pod;
    use podlab::session::Session;
    use podlab::tui::object_cache::ObjectCache;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this mut ObjectCache, a1: &Session, a2: u64) { ObjectCache::refresh(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ObjectCache, a1: Kind, a2: &Cluster) -> &'this [Object] { ObjectCache::objects(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ObjectCache, a1: &str, a2: &Cluster) -> &'this [Arc<Pod>] { ObjectCache::pods_on(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ObjectCache, a1: &Cluster) -> Vec<String> { ObjectCache::namespaces(a0, a1) } };
    const _: () = { fn f() { implements!(ObjectCache: Send + Default) } };
}

mod tui__overview {
    use podlab::tui::overview::{Overview as _};
    use podlab::tui::overview::Overview;
    use serde::Serialize;
    use std::fmt::Debug;
    const _: () = { fn f() { implements!(Overview: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize) } };
}

mod tui__picture {
    use podlab::tui::picture::{find as _, svg as _, text as _};
    use ratatui::buffer::Buffer;
    use ratatui::layout::Position;
    const _: () = { fn f(a0: &Buffer) -> String { podlab::tui::picture::text(a0) } };
    const _: () = { fn f(a0: &Buffer, a1: &str) -> Option<Position> { podlab::tui::picture::find(a0, a1) } };
    const _: () = { fn f(a0: &Buffer) -> String { podlab::tui::picture::svg(a0) } };
}

mod tui__plain {
    use podlab::tui::plain::{AnswerOption as _, Block as _, LessonEntry as _, PlainMode as _, page as _, why as _};
    use podlab::tui::App;
    use podlab::tui::plain::AnswerOption;
    use podlab::tui::plain::Block;
    use podlab::tui::plain::LessonEntry;
    use podlab::tui::plain::PlainMode;
    use podlab::tui::plain::page::Device;
    use podlab::tui::plain::page::PageBlock;
    use serde::Serialize;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f() { implements!(AnswerOption: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize) } };
    const _: () = { fn f(it: Block) { match it { Block::Heading { .. } | Block::Text { .. } | Block::Item { .. } | Block::Lesson { .. } | Block::Verdict { .. } | Block::Code { .. } | Block::Choice { .. } | Block::Echo { .. } | Block::Output { .. } => () } } };
    const _: () = { fn f(a0: String) -> Block { Block::Heading(a0) } };
    const _: () = { fn f(a0: String) -> Block { Block::Text(a0) } };
    const _: () = { fn f(number: Option<u64>, text: String) -> Block { Block::Item { number, text } } };
    const _: () = { fn f(a0: LessonEntry) -> Block { Block::Lesson(a0) } };
    const _: () = { fn f(text: String, options: Vec<AnswerOption>) -> Block { Block::Verdict { text, options } } };
    const _: () = { fn f(a0: String) -> Block { Block::Code(a0) } };
    const _: () = { fn f(line: String, label: String) -> Block { Block::Choice { line, label } } };
    const _: () = { fn f(a0: String) -> Block { Block::Echo(a0) } };
    const _: () = { fn f(a0: String) -> Block { Block::Output(a0) } };
    const _: () = { fn f() { implements!(Block: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Display) } };
    const _: () = { fn f() { implements!(LessonEntry: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize) } };
    const _: () = { fn f<'this>(a0: &'this mut PlainMode, a1: &mut App, a2: &str) -> Vec<Block> { PlainMode::enter(a0, a1, a2) } };
    const _: () = { fn f(a0: Device) -> PlainMode { PlainMode::on_page(a0) } };
    const _: () = { fn f<'this>(a0: &'this PlainMode, a1: &App, a2: Vec<Block>) -> Vec<PageBlock> { PlainMode::for_page(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut PlainMode, a1: &mut App) -> Vec<Block> { PlainMode::poll(a0, a1) } };
    const _: () = { fn f() { implements!(PlainMode: Send + Sync + Default) } };
}

mod tui__plain__page {
    use podlab::tui::plain::page::{Device as _, PageBlock as _, Piece as _};
    use podlab::tui::plain::Block;
    use podlab::tui::plain::page::Device;
    use podlab::tui::plain::page::PageBlock;
    use podlab::tui::plain::page::Piece;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f(it: Device) { match it { Device::Touch | Device::Other => () } } };
    const _: () = { fn f() { implements!(Device: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Deserialize<'static>) } };
    const _: () = { fn f(it: PageBlock) { match it { PageBlock::Paragraph { .. } | PageBlock::Item { .. } | PageBlock::Unchanged { .. } => () } } };
    const _: () = { fn f(a0: Vec<Piece>) -> PageBlock { PageBlock::Paragraph(a0) } };
    const _: () = { fn f(number: Option<u64>, pieces: Vec<Piece>) -> PageBlock { PageBlock::Item { number, pieces } } };
    const _: () = { fn f(a0: Block) -> PageBlock { PageBlock::Unchanged(a0) } };
    const _: () = { fn f() { implements!(PageBlock: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize) } };
    const _: () = { fn f(it: Piece) { match it { Piece::Text { .. } | Piece::Code { .. } | Piece::Command { .. } | Piece::Key { .. } => () } } };
    const _: () = { fn f(a0: String) -> Piece { Piece::Text(a0) } };
    const _: () = { fn f(a0: String) -> Piece { Piece::Code(a0) } };
    const _: () = { fn f(a0: String) -> Piece { Piece::Command(a0) } };
    const _: () = { fn f(label: String, line: String) -> Piece { Piece::Key { label, line } } };
    const _: () = { fn f() { implements!(Piece: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize) } };
}

mod tui__plain__why {
    use podlab::tui::plain::why::{answer_blocks as _, reply as _};
    use podlab::tui::plain::Block;
    use podlab::tui::why::Answer;
    use podlab::tui::why::Reader;
    const _: () = { fn f(a0: &Reader<'_>, a1: &[String]) -> Result<Vec<Block>, Vec<Block>> { podlab::tui::plain::why::reply(a0, a1) } };
    const _: () = { fn f(a0: &Reader<'_>, a1: &Answer) -> Vec<Block> { podlab::tui::plain::why::answer_blocks(a0, a1) } };
}

mod tui__run {
    use podlab::tui::run::{Hands as _, Keyboard as _, Next as _, Options as _, app as _, run as _};
    use crossterm::event::Event;
    use podlab::scenario::Language;
    use podlab::scenario::Scenario;
    use podlab::tui::App;
    use podlab::tui::run::Hands;
    use podlab::tui::run::Keyboard;
    use podlab::tui::run::Next;
    use podlab::tui::run::Options;
    use podlab::tui::theme::Theme;
    use ratatui::Terminal;
    use ratatui::backend::Backend;
    use std::fmt::Debug;
    use std::path::PathBuf;
    use std::sync::Arc;
    use std::time::Duration;
    const _: () = { fn f<'this, This: Hands>(a0: &'this mut This, a1: Option<Duration>) -> std::io::Result<Next> { <This as Hands>::next(a0, a1) } };
    const _: () = { fn f<'this, This: Hands>(a0: &'this mut This) -> std::io::Result<Option<Event>> { <This as Hands>::pending_event(a0) } };
    const _: () = { fn f<'this, This: Hands>(a0: &'this mut This) -> u64 { <This as Hands>::elapsed(a0) } };
    const _: () = { fn f<'this, This: Hands>(a0: &'this mut This, a1: Duration) { <This as Hands>::sleep(a0, a1) } };
    const _: () = { fn f<'this, This: Hands>(a0: &'this mut This, a1: &str) -> std::io::Result<()> { <This as Hands>::copy(a0, a1) } };
    const _: () = { fn f<'this, This: Hands>(a0: &'this mut This) -> std::io::Result<()> { <This as Hands>::release_terminal(a0) } };
    const _: () = { fn f<'this, This: Hands>(a0: &'this mut This) -> std::io::Result<()> { <This as Hands>::reclaim_terminal(a0) } };
    const _: () = { fn f(_: &dyn Hands) {  } };
    const _: () = { struct Own<T>(T); impl<This: Hands> Hands for Own<This> { fn next(self: &mut Self, _: Option<Duration>) -> std::io::Result<Next> { loop {} } fn elapsed(self: &mut Self) -> u64 { loop {} } } };
    const _: () = { fn f() -> Keyboard { Keyboard::new() } };
    const _: () = { fn f() { implements!(Keyboard: Send + Default + Hands) } };
    const _: () = { fn f(it: Next) { match it { Next::Event { .. } | Next::Nothing | Next::End => () } } };
    const _: () = { fn f(a0: Event) -> Next { Next::Event(a0) } };
    const _: () = { fn f() { implements!(Next: Send + Sync + Debug) } };
    const _: () = { fn f<B: Backend>(a0: &mut App, a1: &mut Terminal<B>, a2: &mut impl Hands) -> std::io::Result<()> where B::Error: Send + Sync + 'static { podlab::tui::run::run::<B>(a0, a1, a2) } };
    const _: () = { fn f(seed: u64, speed: u64, language: Option<Language>, progress: Option<PathBuf>, theme: Theme) -> Options { Options { seed, speed, language, progress, theme } } };
    const _: () = { fn f() { implements!(Options: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: Option<Arc<Scenario>>, a1: Options) -> std::io::Result<App> { podlab::tui::run::app(a0, a1) } };
}

mod tui__screen {
    use podlab::tui::screen::{BESIDE_MIN as _, Cover as _, PastedKeys as _, Screen as _, ScreenName as _, alerts as _, command as _, compare as _, confirm as _, dns as _, editor as _, etcd as _, events as _, fault as _, filter as _, flows as _, hall as _, halves as _, help as _, home as _, inspect as _, instruction as _, languages as _, lesson as _, load as _, menu as _, namespaces as _, network as _, object_actions as _, prompt as _, quota as _, releases as _, route as _, scheduler as _, services as _, storage as _, story as _, story_pane as _, table as _, tasks as _, terminal_io as _, termination as _, text as _, topology as _, trace as _, transcript as _, tree as _, ui_command as _, usage as _, users as _, why as _};
    use podlab::tui::UiCommand;
    use podlab::tui::action::Action;
    use podlab::tui::hit::HitAreas;
    use podlab::tui::screen::Cover;
    use podlab::tui::screen::PastedKeys;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::ScreenName;
    use podlab::tui::screen::home::PreviewPlace;
    use podlab::tui::screen_context::ScreenContext;
    use podlab::tui::ui_command::EditResult;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Position;
    use ratatui::layout::Rect;
    use std::fmt::Debug;
    const _: () = { fn f(it: ScreenName) { match it { ScreenName::Home | ScreenName::Roster | ScreenName::Lesson | ScreenName::Tasks | ScreenName::Topology | ScreenName::Hall | ScreenName::Rack | ScreenName::Server | ScreenName::Table | ScreenName::Text | ScreenName::Events | ScreenName::Trace | ScreenName::Scheduler | ScreenName::Etcd | ScreenName::Quota | ScreenName::Users | ScreenName::Flows | ScreenName::Load | ScreenName::Usage | ScreenName::Storage | ScreenName::Releases | ScreenName::Alerts | ScreenName::Termination | ScreenName::Network | ScreenName::Services | ScreenName::Dns | ScreenName::Route | ScreenName::Inspect | ScreenName::Fault | ScreenName::Why | ScreenName::Help | ScreenName::Tree | ScreenName::Compare | ScreenName::Confirm | ScreenName::Namespaces | ScreenName::Menu | ScreenName::Prompt | ScreenName::Command | ScreenName::Filter | ScreenName::Editor => () } } };
    const _: () = { fn f() -> [ScreenName; 40] { ScreenName::ALL } };
    const _: () = { fn f(a0: ScreenName) -> bool { ScreenName::takes_text(a0) } };
    const _: () = { fn f() { implements!(ScreenName: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: u16 = podlab::tui::screen::BESIDE_MIN;
    const _: () = { fn f(a0: Rect) -> (Rect, Rect) { podlab::tui::screen::halves(a0) } };
    const _: () = { fn f(it: Cover) { match it { Cover::Whole | Cover::Box { .. } | Cover::Beside | Cover::Bottom { .. } | Cover::Line => () } } };
    const _: () = { fn f(width: u16, height: u16) -> Cover { Cover::Box { width, height } } };
    const _: () = { fn f(a0: u16) -> Cover { Cover::Bottom(a0) } };
    const _: () = { fn f() { implements!(Cover: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: PastedKeys) { match it { PastedKeys::None | PastedKeys::Line | PastedKeys::Lines => () } } };
    const _: () = { fn f() { implements!(PastedKeys: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This) -> ScreenName { <This as Screen>::name(a0) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This, a1: &ScreenContext<'_>) -> String { <This as Screen>::title(a0, a1) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This, a1: &ScreenContext<'_>) -> Cover { <This as Screen>::cover(a0, a1) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this mut This, a1: &Action, a2: &ScreenContext<'_>) -> Vec<UiCommand> { <This as Screen>::update(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this mut This, a1: &str) { <This as Screen>::receive_text(a0, a1) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this mut This) -> Option<String> { <This as Screen>::take_beginning(a0) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This) -> PastedKeys { <This as Screen>::pasted_keys(a0) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This) -> Option<EditResult> { <This as Screen>::unsaved_edit(a0) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This) -> bool { <This as Screen>::has_work(a0) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This, a1: &ScreenContext<'_>) { <This as Screen>::work(a0, a1) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This, a1: &ScreenContext<'_>, a2: Rect, a3: &mut Buffer) { <This as Screen>::draw(a0, a1, a2, a3) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This, a1: &ScreenContext<'_>, a2: Rect, a3: &mut Buffer, a4: &mut HitAreas) { <This as Screen>::paint(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This, a1: &ScreenContext<'_>, a2: Rect) -> Option<PreviewPlace> { <This as Screen>::preview_place(a0, a1, a2) } };
    const _: () = { fn f<'this, This: Screen>(a0: &'this This, a1: &ScreenContext<'_>, a2: Rect) -> Option<Position> { <This as Screen>::cursor(a0, a1, a2) } };
    const _: () = { fn f(_: &dyn Screen) {  } };
    const _: () = { struct Own<T>(T); impl<This: Screen> Screen for Own<This> { fn name(self: &Self) -> ScreenName { loop {} } fn title(self: &Self, _: &ScreenContext<'_>) -> String { loop {} } fn update(self: &mut Self, _: &Action, _: &ScreenContext<'_>) -> Vec<UiCommand> { loop {} } } };
}

mod tui__screen__alerts {
    use podlab::tui::screen::alerts::{AlertsScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::alerts::AlertsScreen;
    const _: () = { fn f() { implements!(AlertsScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__command {
    use podlab::tui::screen::command::{CommandLine as _, words as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::command::CommandLine;
    const _: () = { fn f() { implements!(CommandLine: Send + Sync + Default + Screen) } };
    const _: () = { fn f() -> Vec<String> { podlab::tui::screen::command::words() } };
}

mod tui__screen__compare {
    use podlab::tui::screen::compare::{Compare as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::compare::Compare;
    const _: () = { fn f() { implements!(Compare: Send + Sync + Default + Screen) } };
}

mod tui__screen__confirm {
    use podlab::tui::screen::confirm::{Confirm as _};
    use podlab::tui::UiCommand;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::confirm::Confirm;
    const _: () = { fn f(a0: String, a1: UiCommand) -> Confirm { Confirm::new(a0, a1) } };
    const _: () = { fn f() { implements!(Confirm: Screen) } };
}

mod tui__screen__dns {
    use podlab::tui::screen::dns::{DnsScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::dns::DnsScreen;
    const _: () = { fn f() { implements!(DnsScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__editor {
    use podlab::tui::screen::editor::{Editor as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::editor::Editor;
    use podlab::tui::theme::Theme;
    use podlab::tui::ui_command::EditTarget;
    const _: () = { fn f(a0: EditTarget, a1: &str, a2: Theme) -> Editor { Editor::new(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Editor: Send + Screen) } };
}

mod tui__screen__etcd {
    use podlab::tui::screen::etcd::{EtcdScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::etcd::EtcdScreen;
    const _: () = { fn f() { implements!(EtcdScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__events {
    use podlab::tui::screen::events::{Events as _, seen_at as _};
    use k8s_openapi::api::core::v1::Event;
    use podlab::engine::SimTime;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::events::Events;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f() { implements!(Events: Send + Sync + Default + Screen) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Event) -> SimTime { podlab::tui::screen::events::seen_at(a0, a1) } };
}

mod tui__screen__fault {
    use podlab::tui::screen::fault::{FaultPalette as _, caption as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::fault::FaultPalette;
    const _: () = { fn f(a0: Option<String>) -> FaultPalette { FaultPalette::new(a0) } };
    const _: () = { fn f() { implements!(FaultPalette: Send + Sync + Screen) } };
}

mod tui__screen__filter {
    use podlab::tui::screen::filter::{Filter as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::filter::Filter;
    const _: () = { fn f(a0: &str) -> Filter { Filter::new(a0) } };
    const _: () = { fn f() { implements!(Filter: Send + Sync + Screen) } };
}

mod tui__screen__flows {
    use podlab::tui::screen::flows::{FlowsScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::flows::FlowsScreen;
    const _: () = { fn f() { implements!(FlowsScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__hall {
    use podlab::tui::screen::hall::{HallScreen as _};
    use podlab::tui::UiCommand;
    use podlab::tui::action::Action;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::hall::HallScreen;
    use podlab::tui::screen_context::ScreenContext;
    use podlab::tui::widget::pane::Focus;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f<'this>(a0: &'this HallScreen, a1: &ScreenContext<'_>, a2: Rect, a3: Focus, a4: &mut Buffer) { HallScreen::draw_in(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut HallScreen, a1: &Action, a2: &ScreenContext<'_>, a3: Rect) -> Vec<UiCommand> { HallScreen::handle(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(HallScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__help {
    use podlab::tui::screen::help::{Help as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::ScreenName;
    use podlab::tui::screen::help::Help;
    const _: () = { fn f(a0: ScreenName) -> Help { Help::new(a0) } };
    const _: () = { fn f() { implements!(Help: Send + Sync + Screen) } };
}

mod tui__screen__home {
    use podlab::tui::screen::home::{Home as _, PreviewPlace as _};
    use podlab::tui::lesson_list::LessonList;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::home::Home;
    use podlab::tui::screen::home::PreviewPlace;
    const _: () = { fn f() { implements!(PreviewPlace: Send + Sync) } };
    const _: () = { fn f(a0: &LessonList) -> Home { Home::new(a0) } };
    const _: () = { fn f() { implements!(Home: Send + Default + Screen) } };
}

mod tui__screen__inspect {
    use podlab::tui::screen::inspect::{InspectScreen as _};
    use podlab::model::ObjectKey;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::inspect::InspectScreen;
    const _: () = { fn f(a0: ObjectKey) -> InspectScreen { InspectScreen::of(a0) } };
    const _: () = { fn f() { implements!(InspectScreen: Send + Sync + Screen) } };
}

mod tui__screen__instruction {
    use podlab::tui::screen::instruction::{awaits_key as _, text as _};
}

mod tui__screen__languages {
    use podlab::tui::screen::languages::{menu as _};
    use podlab::tui::locale::Locale;
    use podlab::tui::screen::menu::Menu;
    const _: () = { fn f(a0: &Locale) -> Menu { podlab::tui::screen::languages::menu(a0) } };
}

mod tui__screen__lesson {
    use podlab::tui::screen::lesson::{LessonScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::lesson::LessonScreen;
    const _: () = { fn f() { implements!(LessonScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__load {
    use podlab::tui::screen::load::{LoadScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::load::LoadScreen;
    const _: () = { fn f() { implements!(LoadScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__menu {
    use podlab::tui::screen::menu::{Menu as _};
    use podlab::tui::UiCommand;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::menu::Menu;
    const _: () = { fn f(a0: String, a1: Vec<(String, UiCommand)>) -> Menu { Menu::new(a0, a1) } };
    const _: () = { fn f(a0: Menu, a1: String) -> Menu { Menu::with_note(a0, a1) } };
    const _: () = { fn f(a0: Menu, a1: usize) -> Menu { Menu::with_cursor(a0, a1) } };
    const _: () = { fn f() { implements!(Menu: Screen) } };
}

mod tui__screen__namespaces {
    use podlab::tui::screen::namespaces::{Namespaces as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::namespaces::Namespaces;
    const _: () = { fn f() { implements!(Namespaces: Send + Sync + Default + Screen) } };
}

mod tui__screen__network {
    use podlab::tui::screen::network::{NetworkScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::network::NetworkScreen;
    const _: () = { fn f() { implements!(NetworkScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__object_actions {
    use podlab::tui::screen::object_actions::{commands as _};
    use podlab::model::ObjectKey;
    use podlab::tui::UiCommand;
    use podlab::tui::action::Action;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &Action, a1: &ObjectKey, a2: &ScreenContext<'_>) -> Vec<UiCommand> { podlab::tui::screen::object_actions::commands(a0, a1, a2) } };
}

mod tui__screen__prompt {
    use podlab::tui::screen::prompt::{Prompt as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::prompt::Prompt;
    const _: () = { fn f(a0: &str) -> Prompt { Prompt::new(a0) } };
    const _: () = { fn f() { implements!(Prompt: Send + Sync + Screen) } };
}

mod tui__screen__quota {
    use podlab::tui::screen::quota::{QuotaScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::quota::QuotaScreen;
    const _: () = { fn f() { implements!(QuotaScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__releases {
    use podlab::tui::screen::releases::{ReleasesScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::releases::ReleasesScreen;
    const _: () = { fn f() { implements!(ReleasesScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__route {
    use podlab::tui::screen::route::{RouteScreen as _};
    use podlab::model::ObjectKey;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::route::RouteScreen;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &ObjectKey) -> RouteScreen { RouteScreen::from_object(a0) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &ObjectKey) -> RouteScreen { RouteScreen::to_service(a0, a1) } };
    const _: () = { fn f() { implements!(RouteScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__scheduler {
    use podlab::tui::screen::scheduler::{SchedulerScreen as _};
    use podlab::model::ObjectKey;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::scheduler::SchedulerScreen;
    const _: () = { fn f(a0: ObjectKey) -> SchedulerScreen { SchedulerScreen::of(a0) } };
    const _: () = { fn f() { implements!(SchedulerScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__services {
    use podlab::tui::screen::services::{ServicesScreen as _};
    use podlab::model::ObjectKey;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::services::ServicesScreen;
    const _: () = { fn f(a0: ObjectKey) -> ServicesScreen { ServicesScreen::of(a0) } };
    const _: () = { fn f() { implements!(ServicesScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__storage {
    use podlab::tui::screen::storage::{StorageScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::storage::StorageScreen;
    const _: () = { fn f() { implements!(StorageScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__story {
    use podlab::tui::screen::story::{RenderedStory as _, Story as _, caption as _};
    use podlab::scenario::Lesson;
    use podlab::tui::screen::story::RenderedStory;
    use podlab::tui::screen::story::Story;
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::text::Line;
    use std::ops::Range;
    const _: () = { fn f<'s>(context: &'s ScreenContext<'s>, lesson: &'s Lesson, option: Option<usize>, columns: usize) -> Story<'s> { Story { context, lesson, option, columns } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Story<'own>) -> RenderedStory { <Story<'own>>::render(a0) } };
    const _: () = { fn f(lines: Vec<Line<'static>>, task: Range<usize>, question: Option<Range<usize>>, options: Vec<Range<usize>>, explanation: Option<Range<usize>>, remark: Option<Range<usize>>) -> RenderedStory { RenderedStory { lines, task, question, options, explanation, remark } } };
    const _: () = { fn f() { implements!(RenderedStory: Send + Sync + Default) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Lesson, a2: usize) -> String { podlab::tui::screen::story::caption(a0, a1, a2) } };
}

mod tui__screen__story_pane {
    use podlab::tui::screen::story_pane::{StoryPane as _, text_area as _};
    use podlab::tui::UiCommand;
    use podlab::tui::action::Action;
    use podlab::tui::screen::story_pane::StoryPane;
    use podlab::tui::screen_context::ScreenContext;
    use podlab::tui::widget::pane::Focus;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f<'this>(a0: &'this StoryPane, a1: &ScreenContext<'_>, a2: Rect, a3: Focus, a4: &mut Buffer) { StoryPane::draw(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut StoryPane, a1: &Action, a2: &ScreenContext<'_>, a3: Rect) -> Option<UiCommand> { StoryPane::handle(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(StoryPane: Send + Sync + Clone + Copy + Default) } };
    const _: () = { fn f(a0: Rect) -> Rect { podlab::tui::screen::story_pane::text_area(a0) } };
}

mod tui__screen__table {
    use podlab::tui::screen::table::{Table as _};
    use podlab::model::Kind;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::table::Table;
    const _: () = { fn f(a0: Kind) -> Table { Table::new(a0) } };
    const _: () = { fn f() { implements!(Table: Send + Sync + Screen) } };
}

mod tui__screen__tasks {
    use podlab::tui::screen::tasks::{TasksScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::tasks::TasksScreen;
    const _: () = { fn f() { implements!(TasksScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__terminal_io {
    use podlab::tui::screen::terminal_io::{bytes as _, column as _, lines as _, uses_terminal_codes as _};
    use podlab::tui::action::Action;
    const _: () = { fn f(a0: &Action) -> Option<Vec<u8>> { podlab::tui::screen::terminal_io::bytes(a0) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::tui::screen::terminal_io::uses_terminal_codes(a0) } };
    const _: () = { fn f(a0: &str, a1: usize) -> Vec<String> { podlab::tui::screen::terminal_io::lines(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: usize) -> usize { podlab::tui::screen::terminal_io::column(a0, a1) } };
}

mod tui__screen__termination {
    use podlab::tui::screen::termination::{TerminationScreen as _};
    use podlab::model::ObjectKey;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::termination::TerminationScreen;
    const _: () = { fn f(a0: ObjectKey) -> TerminationScreen { TerminationScreen::of(a0) } };
    const _: () = { fn f() { implements!(TerminationScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__text {
    use podlab::tui::screen::text::{Source as _, TextScreen as _, described as _};
    use podlab::model::Object;
    use podlab::model::ObjectKey;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::text::Source;
    use podlab::tui::screen::text::TextScreen;
    use podlab::tui::screen_context::ScreenContext;
    use std::fmt::Debug;
    const _: () = { fn f(it: Source) { match it { Source::Describe { .. } | Source::Yaml { .. } | Source::Logs { .. } => () } } };
    const _: () = { fn f(a0: ObjectKey) -> Source { Source::Describe(a0) } };
    const _: () = { fn f(a0: ObjectKey) -> Source { Source::Yaml(a0) } };
    const _: () = { fn f(pod: ObjectKey, is_previous: bool) -> Source { Source::Logs { pod, is_previous } } };
    const _: () = { fn f() { implements!(Source: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: Source) -> TextScreen { TextScreen::new(a0) } };
    const _: () = { fn f() { implements!(TextScreen: Send + Sync + Screen) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Object) -> String { podlab::tui::screen::text::described(a0, a1) } };
}

mod tui__screen__topology {
    use podlab::tui::screen::topology::{Topology as _, draw as _, layout as _, pod_strip as _, recent_events as _, selection as _};
    use podlab::tui::UiCommand;
    use podlab::tui::action::Action;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::topology::Topology;
    use podlab::tui::screen_context::ScreenContext;
    use podlab::tui::widget::pane::Focus;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f<'this>(a0: &'this Topology, a1: &ScreenContext<'_>, a2: Rect, a3: Focus, a4: &mut Buffer) { Topology::draw_in(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut Topology, a1: &Action, a2: &ScreenContext<'_>, a3: Rect) -> Vec<UiCommand> { Topology::handle(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Topology: Send + Sync + Default + Screen) } };
}

mod tui__screen__topology__draw {
    use podlab::tui::screen::topology::draw::{draw as _};
    use podlab::tui::screen::topology::layout::Layout;
    use podlab::tui::screen::topology::layout::TopologyItem;
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &Layout<'_>, a2: Option<&TopologyItem>, a3: u16, a4: Rect, a5: &mut Buffer) { podlab::tui::screen::topology::draw::draw(a0, a1, a2, a3, a4, a5) } };
}

mod tui__screen__topology__layout {
    use podlab::tui::screen::topology::layout::{COMPONENTS as _, Layout as _, NodeBox as _, PodDisplay as _, TopologyItem as _, WIDE_ROW as _, component_cell as _};
    use podlab::cluster::ComponentName;
    use podlab::model::ObjectKey;
    use podlab::model::Pod;
    use podlab::tui::action::Action;
    use podlab::tui::screen::topology::layout::Layout;
    use podlab::tui::screen::topology::layout::NodeBox;
    use podlab::tui::screen::topology::layout::PodDisplay;
    use podlab::tui::screen::topology::layout::TopologyItem;
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::layout::Rect;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: TopologyItem) { match it { TopologyItem::Component { .. } | TopologyItem::Node { .. } | TopologyItem::Pod { .. } => () } } };
    const _: () = { fn f(node: Arc<str>, component: ComponentName) -> TopologyItem { TopologyItem::Component { node, component } } };
    const _: () = { fn f(a0: Arc<str>) -> TopologyItem { TopologyItem::Node(a0) } };
    const _: () = { fn f(a0: ObjectKey) -> TopologyItem { TopologyItem::Pod(a0) } };
    const _: () = { fn f() { implements!(TopologyItem: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: u16 = podlab::tui::screen::topology::layout::WIDE_ROW;
    const _: () = { fn f(it: PodDisplay) { match it { PodDisplay::Lines | PodDisplay::Symbols => () } } };
    const _: () = { fn f() { implements!(PodDisplay: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(name: Arc<str>, pods: &'a [Arc<Pod>], area: Rect, pod_display: PodDisplay) -> NodeBox<'a> { NodeBox { name, pods, area, pod_display } } };
    const _: () = { fn f<'this, 'own>(a0: &'this NodeBox<'own>, a1: usize) -> Option<Rect> { <NodeBox<'own>>::cell(a0, a1) } };
    const _: () = { fn f() { implements!(NodeBox<'static>: Send + Sync) } };
    const _: () = { fn f<'a>(it: &mut Layout<'a>, value: Vec<(Arc<str>, Rect)>) { it.control_plane = value } };
    const _: () = { fn f<'a>(it: &mut Layout<'a>, value: Vec<NodeBox<'a>>) { it.boxes = value } };
    const _: () = { fn f<'a>(it: &mut Layout<'a>, value: Vec<(TopologyItem, Rect)>) { it.items = value } };
    const _: () = { fn f<'a>(it: &mut Layout<'a>, value: u16) { it.height = value } };
    const _: () = { fn f<'a>(a0: &ScreenContext<'a>, a1: Rect) -> Layout<'a> { <Layout<'a>>::new(a0, a1) } };
    const _: () = { fn f<'a, 'p>(a0: &'p Layout<'a>, a1: Option<&'p TopologyItem>) -> Option<&'p TopologyItem> { <Layout<'a>>::selected(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Layout<'a>) -> bool { <Layout<'a>>::has_unhealthy_pod(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Layout<'a>, a1: u16, a2: u16) -> Option<&'this TopologyItem> { <Layout<'a>>::at(a0, a1, a2) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Layout<'a>, a1: Option<&TopologyItem>, a2: u16) -> u16 { <Layout<'a>>::top(a0, a1, a2) } };
    const _: () = { fn f<'this, 'a>(a0: &'this Layout<'a>, a1: Option<&TopologyItem>, a2: &Action) -> Option<TopologyItem> { <Layout<'a>>::moved(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Layout<'static>: Send + Sync) } };
    const _: [ComponentName; 4] = podlab::tui::screen::topology::layout::COMPONENTS;
    const _: () = { fn f(a0: Rect, a1: usize) -> Rect { podlab::tui::screen::topology::layout::component_cell(a0, a1) } };
}

mod tui__screen__topology__pod_strip {
    use podlab::tui::screen::topology::pod_strip::{draw as _};
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: Rect, a2: &mut Buffer) { podlab::tui::screen::topology::pod_strip::draw(a0, a1, a2) } };
}

mod tui__screen__topology__recent_events {
    use podlab::tui::screen::topology::recent_events::{draw as _};
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: u16, a2: Rect, a3: &mut Buffer) { podlab::tui::screen::topology::recent_events::draw(a0, a1, a2, a3) } };
}

mod tui__screen__topology__selection {
    use podlab::tui::screen::topology::selection::{draw as _};
    use podlab::tui::screen::topology::layout::TopologyItem;
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: Option<&TopologyItem>, a2: Rect, a3: &mut Buffer) { podlab::tui::screen::topology::selection::draw(a0, a1, a2, a3) } };
}

mod tui__screen__trace {
    use podlab::tui::screen::trace::{TraceScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::trace::TraceScreen;
    const _: () = { fn f() { implements!(TraceScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__transcript {
    use podlab::tui::screen::transcript::{Transcript as _};
    use podlab::tui::screen::transcript::Transcript;
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::text::Line;
    const _: () = { fn f(it: &mut Transcript, value: Vec<Line<'static>>) { it.lines = value } };
    const _: () = { fn f(it: &mut Transcript, value: usize) { it.last = value } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: usize) -> Transcript { Transcript::new(a0, a1) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: usize) -> usize { Transcript::height_of_last(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Transcript, a1: usize) -> usize { Transcript::top(a0, a1) } };
    const _: () = { fn f() { implements!(Transcript: Send + Sync + Default) } };
}

mod tui__screen__tree {
    use podlab::tui::screen::tree::{Tree as _};
    use podlab::model::ObjectKey;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::tree::Tree;
    const _: () = { fn f(a0: ObjectKey) -> Tree { Tree::new(a0) } };
    const _: () = { fn f() { implements!(Tree: Send + Sync + Screen) } };
}

mod tui__screen__ui_command {
    use podlab::tui::screen::ui_command::{EditResult as _, EditTarget as _, ShellCommand as _, TimeCommand as _, UiCommand as _};
}

mod tui__screen__usage {
    use podlab::tui::screen::usage::{UsageScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::usage::UsageScreen;
    const _: () = { fn f() { implements!(UsageScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__users {
    use podlab::tui::screen::users::{UsersScreen as _};
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::users::UsersScreen;
    const _: () = { fn f() { implements!(UsersScreen: Send + Sync + Default + Screen) } };
}

mod tui__screen__why {
    use podlab::tui::screen::why::{WhyScreen as _};
    use podlab::model::ObjectKey;
    use podlab::tui::screen::Screen;
    use podlab::tui::screen::why::WhyScreen;
    const _: () = { fn f(a0: ObjectKey) -> WhyScreen { WhyScreen::new(a0) } };
    const _: () = { fn f() { implements!(WhyScreen: Send + Screen) } };
}

mod tui__screen_context {
    use podlab::tui::screen_context::{ScreenContext as _, clock as _, minutes_and_seconds as _};
    use podlab::cluster::Cluster;
    use podlab::cluster::hall::Hall;
    use podlab::engine::SimTime;
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::scenario::Language;
    use podlab::session::Session;
    use podlab::tui::active_session::ActiveSession;
    use podlab::tui::class::ClassLink;
    use podlab::tui::lesson_list::LessonList;
    use podlab::tui::locale::Locale;
    use podlab::tui::screen::ScreenName;
    use podlab::tui::screen_context::ScreenContext;
    use podlab::tui::theme::Meaning;
    use podlab::tui::theme::Theme;
    use ratatui::layout::Rect;
    use ratatui::style::Style;
    const _: () = { fn f<'a>(theme: Theme, locale: &'a Locale, lesson_list: &'a LessonList, active: Option<&'a ActiveSession>, class: Option<&'a ClassLink>, body: Rect, is_front: bool, front: ScreenName) -> ScreenContext<'a> { ScreenContext { theme, locale, lesson_list, active, class, body, is_front, front } } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>) -> Option<&'a Session> { <ScreenContext<'a>>::session(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>) -> Option<&'a Cluster> { <ScreenContext<'a>>::cluster(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>) -> Option<&'a Hall> { <ScreenContext<'a>>::hall(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>, a1: Kind) -> &'a [Object] { <ScreenContext<'a>>::objects(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>) -> SimTime { <ScreenContext<'a>>::now(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>) -> Language { <ScreenContext<'a>>::language(a0) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>, a1: Meaning) -> Style { <ScreenContext<'a>>::style(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>, a1: &str) -> String { <ScreenContext<'a>>::text(a0, a1) } };
    const _: () = { fn f<'this, 'a>(a0: &'this ScreenContext<'a>, a1: SimTime) -> String { <ScreenContext<'a>>::clock(a0, a1) } };
    const _: () = { fn f() { implements!(ScreenContext<'static>: Clone + Copy) } };
    const _: () = { fn f(a0: SimTime, a1: SimTime) -> String { podlab::tui::screen_context::clock(a0, a1) } };
}

mod tui__screenshot {
    use podlab::tui::screenshot::{Keys as _, Screenshot as _, ScreenshotError as _, run_keys as _, screenshot as _};
    use podlab::tui::App;
    use podlab::tui::ScreenshotError;
    use podlab::tui::screenshot::Keys;
    use ratatui::buffer::Buffer;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &mut App, a1: Keys, a2: (u16, u16)) -> Buffer { podlab::tui::screenshot::run_keys(a0, a1, a2) } };
    const _: () = { fn f(a0: &str) -> Result<Keys, ScreenshotError> { Keys::parse(a0) } };
    const _: () = { fn f() { implements!(Keys: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod tui__signal_outcome {
    use podlab::tui::signal_outcome::{describe as _};
    use podlab::machine::SignalRecord;
    use podlab::tui::locale::Locale;
    const _: () = { fn f(a0: &Locale, a1: &SignalRecord) -> String { podlab::tui::signal_outcome::describe(a0, a1) } };
}

mod tui__state {
    use podlab::tui::state::{active_session as _, attempts as _, console as _, lesson_list as _, notification as _, object_cache as _, preferences as _};
}

mod tui__state__active_session {
    use podlab::tui::state::active_session::{ActiveSession as _};
}

mod tui__state__attempts {
    use podlab::tui::state::attempts::{Opening as _};
}

mod tui__state__console {
    use podlab::tui::state::console::{Console as _, ConsoleEntry as _, ConsoleOutput as _, Origin as _};
}

mod tui__state__lesson_list {
    use podlab::tui::state::lesson_list::{LessonList as _, Track as _};
}

mod tui__state__notification {
    use podlab::tui::state::notification::{LessonNotifier as _, Notification as _};
}

mod tui__state__object_cache {
    use podlab::tui::state::object_cache::{ObjectCache as _};
}

mod tui__state__preferences {
    use podlab::tui::state::preferences::{Motion as _};
    use podlab::tui::state::preferences::Motion;
    use std::fmt::Debug;
    const _: () = { fn f(it: Motion) { match it { Motion::Full | Motion::Reduced => () } } };
    const _: () = { fn f() { implements!(Motion: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod tui__status {
    use podlab::tui::status::{event_meaning as _, is_static_pod as _, is_terminating as _, node_status as _, pod_status as _, word_meaning as _};
    use k8s_openapi::api::core::v1::Event;
    use k8s_openapi::api::core::v1::Node;
    use podlab::model::Pod;
    use podlab::tui::theme::Meaning;
    const _: () = { fn f(a0: &Pod) -> (String, Meaning) { podlab::tui::status::pod_status(a0) } };
    const _: () = { fn f(a0: &str) -> Meaning { podlab::tui::status::word_meaning(a0) } };
    const _: () = { fn f(a0: &Event) -> Meaning { podlab::tui::status::event_meaning(a0) } };
    const _: () = { fn f(a0: &Node) -> (String, Meaning) { podlab::tui::status::node_status(a0) } };
    const _: () = { fn f(a0: &Pod) -> bool { podlab::tui::status::is_terminating(a0) } };
    const _: () = { fn f(a0: &Pod) -> bool { podlab::tui::status::is_static_pod(a0) } };
}

mod tui__story_commands {
    use podlab::tui::story_commands::{all as _, is_command as _, next as _};
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &ScreenContext<'_>) -> Vec<String> { podlab::tui::story_commands::all(a0) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &str) -> Option<usize> { podlab::tui::story_commands::next(a0, a1) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::tui::story_commands::is_command(a0) } };
}

mod tui__tabs {
    use podlab::tui::tabs::{is_offered as _};
    use podlab::tui::action::View;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: View, a2: usize) -> bool { podlab::tui::tabs::is_offered(a0, a1, a2) } };
}

mod tui__terminal {
    use podlab::tui::terminal::{Screen as _};
    use podlab::tui::terminal::Screen;
    use ratatui::Terminal;
    use ratatui::backend::CrosstermBackend;
    use std::io::Stdout;
    const _: () = { fn f() -> std::io::Result<Screen> { Screen::take_over() } };
    const _: () = { fn f<'this>(a0: &'this mut Screen) -> &'this mut Terminal<CrosstermBackend<Stdout>> { Screen::terminal(a0) } };
    const _: () = { fn f() { implements!(Screen: Send + Sync) } };
}

mod tui__theme {
    use podlab::tui::theme::{Colours as _, Glyphs as _, Meaning as _, Theme as _};
    use podlab::tui::theme::Colours;
    use podlab::tui::theme::Glyphs;
    use podlab::tui::theme::Meaning;
    use podlab::tui::theme::Theme;
    use ratatui::style::Style;
    use serde::Serialize;
    use std::fmt::Debug;
    const _: () = { fn f(it: Colours) { match it { Colours::True | Colours::Indexed | Colours::Sixteen | Colours::None => () } } };
    const _: () = { fn f() { implements!(Colours: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Glyphs) { match it { Glyphs::Unicode | Glyphs::Ascii => () } } };
    const _: () = { fn f() { implements!(Glyphs: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Meaning) { match it { Meaning::Text | Meaning::Muted | Meaning::Accent | Meaning::Good | Meaning::Busy | Meaning::Warning | Meaning::Bad | Meaning::Gone | Meaning::Key | Meaning::Selected | Meaning::Frame | Meaning::FocusFrame | Meaning::Bar | Meaning::Input => () } } };
    const _: () = { fn f() { implements!(Meaning: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize) } };
    const _: () = { fn f(colours: Colours, glyphs: Glyphs) -> Theme { Theme { colours, glyphs } } };
    const _: () = { fn f(a0: impl Fn(&str) -> Option<String>) -> Theme { Theme::detect(a0) } };
    const _: () = { fn f<'this>(a0: &'this Theme, a1: Meaning) -> Style { Theme::style(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Theme, a1: Style) -> Style { Theme::on_selected(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Theme, a1: Meaning) -> &'static str { Theme::symbol(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Theme, a1: &'static str, a2: &'static str) -> &'static str { Theme::pick(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Theme: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod tui__typeset {
    use podlab::tui::typeset::{line_wrap as _, markdown as _, markdown_table as _};
}

mod tui__typeset__line_wrap {
    use podlab::tui::typeset::line_wrap::{Piece as _, longest_word as _, wrap as _};
}

mod tui__typeset__markdown {
    use podlab::tui::typeset::markdown::{lines as _, paint_yaml as _};
}

mod tui__typeset__markdown_table {
    use podlab::tui::typeset::markdown_table::{MarkdownTable as _};
}

mod tui__ui_command {
    use podlab::tui::ui_command::{EditResult as _, EditTarget as _, ShellCommand as _, TimeCommand as _, UiCommand as _};
    use podlab::tui::action::Action;
    use podlab::tui::ui_command::EditResult;
    use podlab::tui::ui_command::EditTarget;
    use podlab::tui::ui_command::ShellCommand;
    use std::fmt::Debug;
    const _: () = { fn f(it: ShellCommand) { match it { ShellCommand::Keys { .. } | ShellCommand::InFreeTab { .. } | ShellCommand::Run { .. } | ShellCommand::Exit | ShellCommand::NewTab | ShellCommand::SelectTab { .. } | ShellCommand::ToggleWholeScreen | ShellCommand::ForTask { .. } => () } } };
    const _: () = { fn f(a0: Vec<u8>) -> ShellCommand { ShellCommand::Keys(a0) } };
    const _: () = { fn f(a0: Action) -> ShellCommand { ShellCommand::InFreeTab(a0) } };
    const _: () = { fn f(a0: String) -> ShellCommand { ShellCommand::Run(a0) } };
    const _: () = { fn f(a0: u8) -> ShellCommand { ShellCommand::SelectTab(a0) } };
    const _: () = { fn f(a0: Action) -> ShellCommand { ShellCommand::ForTask(a0) } };
    const _: () = { fn f() { implements!(ShellCommand: Send + Sync) } };
    const _: () = { fn f(target: EditTarget, text: Option<String>) -> EditResult { EditResult { target, text } } };
    const _: () = { fn f() { implements!(EditResult: Send + Sync) } };
    const _: () = { fn f(it: EditTarget) { match it { EditTarget::Invocation { .. } | EditTarget::File { .. } => () } } };
    const _: () = { fn f(a0: u64) -> EditTarget { EditTarget::Invocation(a0) } };
    const _: () = { fn f(a0: String) -> EditTarget { EditTarget::File(a0) } };
    const _: () = { fn f() { implements!(EditTarget: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod tui__waits {
    use podlab::tui::waits::{grace_period as _, lease as _};
    use podlab::cluster::ComponentName;
    use podlab::session::ComponentState;
    use podlab::tui::screen_context::ScreenContext;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &[ComponentState]) -> Option<(ComponentName, u64)> { podlab::tui::waits::lease(a0, a1) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &str) -> Option<u64> { podlab::tui::waits::grace_period(a0, a1) } };
}

mod tui__why {
    use podlab::tui::why::{Answer as _, Origin as _, Question as _, QuestionError as _, Reader as _};
    use podlab::cluster::Cluster;
    use podlab::engine::SimTime;
    use podlab::tui::locale::Locale;
    use podlab::tui::why::Answer;
    use podlab::tui::why::Origin;
    use podlab::tui::why::Question;
    use podlab::tui::why::QuestionError;
    use podlab::tui::why::Reader;
    use podlab_explain::diagnosis::Change;
    use podlab_explain::diagnosis::Diagnosis;
    use podlab_explain::diagnosis::Outcome;
    use podlab_explain::diagnosis::Root;
    use podlab_explain::diagnosis::Subject;
    use podlab_explain::diagnosis::SubjectError;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: &mut Answer, value: Subject) { it.subject = value } };
    const _: () = { fn f(it: &mut Answer, value: Diagnosis) { it.diagnosis = value } };
    const _: () = { fn f(a0: &Cluster, a1: Subject) -> Answer { Answer::new(a0, a1) } };
    const _: () = { fn f(a0: &Cluster, a1: Subject) -> Answer { Answer::complete(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Answer, a1: usize) -> Option<&'this Outcome> { Answer::outcome(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Answer, a1: &Reader<'_>) -> Vec<String> { Answer::summary(a0, a1) } };
    const _: () = { fn f(a0: &Change) -> Option<String> { Answer::command(a0) } };
    const _: () = { fn f() { implements!(Answer: Send + Sync) } };
    const _: () = { fn f(words: Vec<String>, namespace: Option<String>, from: Option<String>) -> Question { Question { words, namespace, from } } };
    const _: () = { fn f(a0: &[String]) -> Result<Question, QuestionError> { Question::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this Question, a1: &Cluster) -> Result<Subject, QuestionError> { Question::subject(a0, a1) } };
    const _: () = { fn f() { implements!(Question: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: QuestionError) { match it { QuestionError::UnknownOption { .. } | QuestionError::NoValue { .. } | QuestionError::TooManyWords | QuestionError::BadSender { .. } | QuestionError::SenderWithoutUrl | QuestionError::Nothing | QuestionError::Subject { .. } => () } } };
    const _: () = { fn f(a0: String) -> QuestionError { QuestionError::UnknownOption(a0) } };
    const _: () = { fn f(a0: String) -> QuestionError { QuestionError::NoValue(a0) } };
    const _: () = { fn f(a0: String) -> QuestionError { QuestionError::BadSender(a0) } };
    const _: () = { fn f(a0: SubjectError) -> QuestionError { QuestionError::Subject(a0) } };
    const _: () = { fn f() { implements!(QuestionError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display + From<SubjectError>) } };
    const _: () = { fn f(it: Origin) { match it { Origin::Scenario | Origin::Timeline | Origin::Learner | Origin::Fault | Origin::Cluster => () } } };
    const _: () = { fn f(a0: Origin) -> &'static str { Origin::as_str(a0) } };
    const _: () = { fn f() { implements!(Origin: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(cluster: &'a Cluster, locale: &'a Locale, arrived_at: SimTime) -> Reader<'a> { Reader { cluster, locale, arrived_at } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Reader<'own>, a1: &Root) -> String { <Reader<'own>>::root_sentence(a0, a1) } };
    const _: () = { fn f<'this, 'own>(a0: &'this Reader<'own>, a1: &Root) -> Option<Origin> { <Reader<'own>>::origin(a0, a1) } };
    const _: () = { fn f() { implements!(Reader<'static>: Send + Sync + Clone + Copy) } };
}

mod tui__widget {
    use podlab::tui::widget::{footer as _, gauge as _, grid as _, input as _, output as _, pane as _, plot as _, scroll as _, sparkline as _, terminal_buffer as _, termination_lanes as _, text as _, time_bar as _, top_bar as _};
}

mod tui__widget__footer {
    use podlab::tui::widget::footer::{draw as _};
    use podlab::tui::screen::ScreenName;
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: ScreenName, a2: Rect, a3: &mut Buffer) { podlab::tui::widget::footer::draw(a0, a1, a2, a3) } };
}

mod tui__widget__gauge {
    use podlab::tui::widget::gauge::{bar as _, meaning as _};
    use podlab::tui::theme::Meaning;
    use podlab::tui::theme::Theme;
    const _: () = { fn f(a0: Theme, a1: u64, a2: u64, a3: usize) -> String { podlab::tui::widget::gauge::bar(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: u64, a1: u64) -> Meaning { podlab::tui::widget::gauge::meaning(a0, a1) } };
}

mod tui__widget__grid {
    use podlab::tui::widget::grid::{Cell as _, Grid as _};
    use podlab::tui::theme::Theme;
    use podlab::tui::widget::grid::Cell;
    use podlab::tui::widget::grid::Grid;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    use ratatui::style::Style;
    const _: () = { fn f(it: *mut Cell) -> *mut ((String, Style)) { it } };
    const _: () = { fn f<'g>(captions: &'g [String], rows: &'g [Vec<Cell>], selected: Option<usize>, shift: usize, keep: usize) -> Grid<'g> { Grid { captions, rows, selected, shift, keep } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Grid<'own>, a1: Theme, a2: Rect, a3: &mut Buffer) { <Grid<'own>>::draw(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Grid<'static>: Send + Sync) } };
}

mod tui__widget__input {
    use podlab::tui::widget::input::{Input as _};
    use podlab::tui::event::KeyEvent;
    use podlab::tui::widget::input::Input;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &str) -> Input { Input::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this Input) -> String { Input::text(a0) } };
    const _: () = { fn f<'this>(a0: &'this Input) -> String { Input::before(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Input, a1: &str) { Input::insert(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Input, a1: &str) { Input::paste(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Input, a1: &str) { Input::drop_start(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Input, a1: &KeyEvent) -> bool { Input::key(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Input, a1: usize) -> bool { Input::is_scrolled(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Input, a1: usize) -> (String, usize) { Input::window(a0, a1) } };
    const _: () = { fn f() { implements!(Input: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod tui__widget__output {
    use podlab::tui::widget::output::{fitted as _};
    use podlab::tui::locale::Locale;
    const _: () = { fn f(a0: &str, a1: usize, a2: &Locale) -> Vec<String> { podlab::tui::widget::output::fitted(a0, a1, a2) } };
}

mod tui__widget__pane {
    use podlab::tui::widget::pane::{Focus as _, frame as _, framed as _, inside as _, open_below as _, placeholder as _, popup as _};
    use podlab::tui::theme::Theme;
    use podlab::tui::widget::pane::Focus;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    use ratatui::style::Style;
    use ratatui::text::Line;
    use std::fmt::Debug;
    const _: () = { fn f(it: Focus) { match it { Focus::Here | Focus::Elsewhere => () } } };
    const _: () = { fn f() { implements!(Focus: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: Theme, a3: &str, a4: Focus) -> Rect { podlab::tui::widget::pane::frame(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: Theme, a3: &Line<'_>, a4: Style) -> Rect { podlab::tui::widget::pane::framed(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: Theme, a3: &Line<'_>, a4: Style) -> Rect { podlab::tui::widget::pane::open_below(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: Theme, a3: &str) -> Rect { podlab::tui::widget::pane::popup(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: Theme, a3: &str) { podlab::tui::widget::pane::placeholder(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: Rect) -> Rect { podlab::tui::widget::pane::inside(a0) } };
}

mod tui__widget__plot {
    use podlab::tui::widget::plot::{Plot as _};
    use podlab::tui::screen_context::ScreenContext;
    use podlab::tui::theme::Meaning;
    use podlab::tui::widget::plot::Plot;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f<'a>(caption: String, values: &'a [u64], most: u64, shown: fn(u64) -> String, meaning: Meaning) -> Plot<'a> { Plot { caption, values, most, shown, meaning } } };
    const _: () = { fn f<'this, 'own>(a0: &'this Plot<'own>, a1: &ScreenContext<'_>, a2: Rect, a3: &mut Buffer) { <Plot<'own>>::draw(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Plot<'static>: Send + Sync) } };
}

mod tui__widget__scroll {
    use podlab::tui::widget::scroll::{bar as _, first as _, moved as _, scrolled as _};
    use podlab::tui::action::Action;
    use podlab::tui::theme::Theme;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f(a0: usize, a1: usize, a2: usize) -> usize { podlab::tui::widget::scroll::first(a0, a1, a2) } };
    const _: () = { fn f(a0: usize, a1: &Action, a2: usize, a3: usize) -> Option<usize> { podlab::tui::widget::scroll::moved(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: usize, a1: &Action, a2: usize, a3: usize) -> Option<usize> { podlab::tui::widget::scroll::scrolled(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: Theme, a3: usize, a4: usize) { podlab::tui::widget::scroll::bar(a0, a1, a2, a3, a4) } };
}

mod tui__widget__sparkline {
    use podlab::tui::widget::sparkline::{bar_rows as _, bars as _};
    use podlab::tui::theme::Theme;
    const _: () = { fn f(a0: Theme, a1: &[u64], a2: u64) -> Vec<&'static str> { podlab::tui::widget::sparkline::bars(a0, a1, a2) } };
    const _: () = { fn f(a0: Theme, a1: &[u64], a2: u64, a3: u64) -> Vec<String> { podlab::tui::widget::sparkline::bar_rows(a0, a1, a2, a3) } };
}

mod tui__widget__terminal_buffer {
    use podlab::tui::widget::terminal_buffer::{TerminalBuffer as _};
    use podlab::tui::widget::terminal_buffer::TerminalBuffer;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &str) -> TerminalBuffer { TerminalBuffer::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this TerminalBuffer) -> impl Iterator<Item = String> { TerminalBuffer::lines(a0) } };
    const _: () = { fn f<'this>(a0: &'this TerminalBuffer) -> String { TerminalBuffer::before_cursor(a0) } };
    const _: () = { fn f() { implements!(TerminalBuffer: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
}

mod tui__widget__termination_lanes {
    use podlab::tui::widget::termination_lanes::{ROWS as _, draw as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::session::PodTermination;
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: u16 = podlab::tui::widget::termination_lanes::ROWS;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &PodTermination, a2: SimTime, a3: SimDuration, a4: Rect, a5: &mut Buffer) -> u16 { podlab::tui::widget::termination_lanes::draw(a0, a1, a2, a3, a4, a5) } };
}

mod tui__widget__text {
    use podlab::tui::widget::text::{cut as _, fit as _, folded as _, hanging as _, line as _, pod_name as _, put as _, put_at as _, put_lines as _, spans as _, split as _, squeeze as _, untabbed as _, width as _, wrap as _};
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    use ratatui::style::Style;
    use ratatui::text::Line;
    use std::borrow::Cow;
    const _: () = { fn f(a0: &str) -> usize { podlab::tui::widget::text::width(a0) } };
    const _: () = { fn f(a0: &str, a1: usize, a2: &str) -> String { podlab::tui::widget::text::cut(a0, a1, a2) } };
    const _: () = { fn f(a0: &str) -> Cow<'_, str> { podlab::tui::widget::text::untabbed(a0) } };
    const _: () = { fn f(a0: &str, a1: usize, a2: &str) -> String { podlab::tui::widget::text::fit(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: usize, a2: &str) -> String { podlab::tui::widget::text::squeeze(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: usize, a2: &str) -> String { podlab::tui::widget::text::pod_name(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: u16, a3: &Line<'_>) { podlab::tui::widget::text::put(a0, a1, a2, a3) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: (u16, u16), a3: &str, a4: Style) { podlab::tui::widget::text::put_at(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &mut Buffer, a1: Rect, a2: &[Line<'_>]) { podlab::tui::widget::text::put_lines(a0, a1, a2) } };
    const _: () = { fn f(a0: impl Into<String>, a1: Style) -> Line<'static> { podlab::tui::widget::text::line(a0, a1) } };
    const _: () = { fn f(a0: Vec<(String, Style)>) -> Line<'static> { podlab::tui::widget::text::spans(a0) } };
    const _: () = { fn f(a0: &str, a1: usize) -> Vec<String> { podlab::tui::widget::text::folded(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: usize) -> (&str, &str) { podlab::tui::widget::text::split(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: usize) -> Vec<String> { podlab::tui::widget::text::wrap(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &str, a2: usize) -> Vec<String> { podlab::tui::widget::text::hanging(a0, a1, a2) } };
}

mod tui__widget__time_bar {
    use podlab::tui::widget::time_bar::{draw as _};
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: Rect, a2: &mut Buffer) { podlab::tui::widget::time_bar::draw(a0, a1, a2) } };
}

mod tui__widget__top_bar {
    use podlab::tui::widget::top_bar::{draw as _, view_at as _};
    use podlab::tui::action::View;
    use podlab::tui::screen_context::ScreenContext;
    use ratatui::buffer::Buffer;
    use ratatui::layout::Rect;
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: &[String], a2: Option<View>, a3: Rect, a4: &mut Buffer) { podlab::tui::widget::top_bar::draw(a0, a1, a2, a3, a4) } };
    const _: () = { fn f(a0: &ScreenContext<'_>, a1: Option<View>, a2: u16, a3: u16) -> Option<View> { podlab::tui::widget::top_bar::view_at(a0, a1, a2, a3) } };
}

mod tui__wording {
    use podlab::tui::wording::{cause_sentence as _, explanation as _, fault_effect as _, signal_outcome as _, status as _};
}

mod tui__wording__cause_sentence {
    use podlab::tui::wording::cause_sentence::{ChainEntry as _, collapse_repeats as _};
}

mod tui__wording__explanation {
    use podlab::tui::wording::explanation::{absent_component as _, counterfactual as _, deletion_order_reason as _, preemption as _, rollout_status as _};
}

mod tui__wording__fault_effect {
    use podlab::tui::wording::fault_effect::{caption as _, effect as _, undo as _};
}

mod tui__wording__signal_outcome {
    use podlab::tui::wording::signal_outcome::{describe as _};
}

mod tui__wording__status {
    use podlab::tui::wording::status::{event_meaning as _, is_static_pod as _, is_terminating as _, node_status as _, pod_status as _, word_meaning as _};
}
