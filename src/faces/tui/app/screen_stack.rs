//! The open screens: home, the lesson, a view beside its story, and what was opened from there.
//! The shell's pane is always drawn, and is on the stack while it has the keyboard.

use podlab_app::action::View;
use podlab_app::dashboard;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;

use crate::screen::{self, Screen};

/// The place of the lesson, or of the tasks of an exam. Home is below it.
pub(super) const LESSON_DEPTH: usize = 1;

pub(crate) struct ScreenStack {
    /// The last one is in front, and gets the keys.
    screens: Vec<Box<dyn Screen>>,
    /// The view that follows the lesson, if one does.
    view: Option<View>,
}

impl ScreenStack {
    pub(super) fn new(home: Box<dyn Screen>) -> Self {
        Self { screens: vec![home], view: None }
    }

    pub(super) fn screens(&self) -> &[Box<dyn Screen>] {
        &self.screens
    }

    pub(crate) fn front(&self) -> &dyn Screen {
        self.screens.last().expect("home is always open").as_ref()
    }

    pub(super) fn view(&self) -> View {
        self.view.unwrap_or(View::Lesson)
    }

    /// The number of screens up to the view.
    fn view_end(&self) -> usize {
        let has_account =
            self.screens.get(LESSON_DEPTH + 1).is_some_and(|it| it.name() == ScreenName::Account);
        LESSON_DEPTH + 1 + if self.view.is_some() { 1 + usize::from(has_account) } else { 0 }
    }

    /// Whether a screen is open over the view, be it the shell.
    pub(super) fn is_over_view(&self) -> bool {
        self.screens.len() > self.view_end()
    }

    /// The same without the shell.
    pub(super) fn has_screen_over_view(&self) -> bool {
        self.screens.iter().skip(self.view_end()).any(|it| it.name() != ScreenName::Prompt)
    }

    /// The place of what is in the story's pane: a screen that replaces it, or else the lesson.
    pub(super) fn story_depth(&self) -> usize {
        self.screens.iter().rposition(|it| it.name().replaces_story()).unwrap_or(LESSON_DEPTH)
    }

    /// The text of the editor, if that is in front.
    pub(super) fn edited_text(&self) -> Option<String> {
        self.front().unsaved_edit()?.text
    }

    pub(super) fn set_home(&mut self, home: Box<dyn Screen>) {
        self.screens[0] = home;
    }

    pub(crate) fn push(&mut self, screen: Box<dyn Screen>) {
        if screen.name() == ScreenName::Prompt || screen.name().replaces_story() {
            self.remove(ScreenName::Prompt);
            // It keeps the keyboard, so it must not be left behind.
            self.remove(ScreenName::Failures);
        }
        self.screens.push(screen);
    }

    /// Gives the shell the keyboard, and the beginning of a line.
    pub(crate) fn open_prompt(&mut self, line: &str) {
        self.push(Box::new(screen::prompt::Prompt::new(line)));
    }

    pub(super) fn take_beginning(&mut self) -> Option<String> {
        self.screens.last_mut()?.take_beginning()
    }

    pub(super) fn pop(&mut self) -> Option<Box<dyn Screen>> {
        self.screens.pop()
    }

    pub(super) fn take(&mut self, depth: usize) -> Box<dyn Screen> {
        self.screens.remove(depth)
    }

    pub(super) fn put_back(&mut self, depth: usize, screen: Box<dyn Screen>) {
        self.screens.insert(depth, screen);
    }

    pub(super) fn remove(&mut self, name: ScreenName) {
        self.screens.retain(|screen| screen.name() != name);
    }

    pub(crate) fn contains(&self, name: ScreenName) -> bool {
        self.screens.iter().any(|screen| screen.name() == name)
    }

    /// Closes every screen that has taken the place of the story.
    pub(super) fn return_to_story(&mut self) {
        self.screens.retain(|screen| !screen.name().replaces_story());
    }

    pub(super) fn truncate(&mut self, depth: usize) {
        let view_end = self.view_end();
        self.screens.truncate(depth);
        self.view.take_if(|_| depth < view_end);
    }

    pub(super) fn return_to_view(&mut self) {
        self.truncate(self.view_end());
    }

    /// Sends typed text to a screen: 0 is the one in front, 1 the one behind it.
    pub(super) fn send_text(&mut self, text: &str, in_front: usize) {
        if let Some(screen) = self.screens.iter_mut().nth_back(in_front) {
            screen.receive_text(text);
        }
    }

    /// Closes everything but home, and shows the lesson of a session.
    pub(super) fn begin(&mut self, active: &ActiveSession) {
        self.truncate(LESSON_DEPTH);
        self.push(screen_of(View::Lesson, active));
    }

    /// Closes everything over the lesson but an account that is to be kept, and shows a view.
    pub(super) fn show(&mut self, view: View, active: &ActiveSession, keeps_account: bool) {
        if self.screens.len() <= LESSON_DEPTH {
            self.begin(active);
        }
        if !keeps_account {
            self.remove(ScreenName::Account);
        }
        match view {
            View::Lesson => self.close_all_but_account(),
            _ => self.show_as(view, screen_of(view, active)),
        }
    }

    /// An account lies below the view, so that the keys are the view's.
    pub(super) fn show_as(&mut self, view: View, screen: Box<dyn Screen>) {
        self.close_all_but_account();
        self.view = Some(view);
        self.push(screen);
    }

    fn close_all_but_account(&mut self) {
        let account = self.screens.iter().rposition(|it| it.name() == ScreenName::Account);
        let account = account.map(|depth| self.take(depth));
        self.truncate(LESSON_DEPTH + 1);
        self.screens.extend(account);
    }
}

fn screen_of(view: View, active: &ActiveSession) -> Box<dyn Screen> {
    let session = &active.session;
    let has_hall = session.cluster().hall().is_some();
    let is_assessment = session.lesson().assessment().is_some();

    match view {
        View::Lesson if dashboard::is_shown(active) => {
            Box::new(screen::dashboard::DashboardScreen::default())
        }
        View::Lesson if is_assessment => Box::new(screen::tasks::TasksScreen::default()),
        View::Lesson => Box::new(screen::lesson::LessonScreen::default()),
        View::Topology if has_hall => Box::new(screen::hall::HallScreen::default()),
        View::Topology => Box::new(screen::topology::Topology::default()),
        View::Table(kind) => Box::new(screen::table::Table::new(kind)),
        View::Events => Box::new(screen::events::Events::default()),
        View::Timeline => Box::new(screen::dashboard::TimelineScreen::default()),
        View::Prevent => Box::new(screen::dashboard::PreventScreen::default()),
        View::Results => Box::new(screen::dashboard::ResultsScreen::default()),
        View::Source => Box::new(screen::dashboard::SourceScreen::default()),
        View::More => Box::new(screen::dashboard::ViewsScreen::default()),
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
    }
}
