//! What is open, and where the focus is.

use crate::context::Context;
use crate::guidance::selection;
use crate::screen::inspector::Inspector;
use crate::screen::open::OpenScreen;
use crate::screen::{self, cluster};
use crate::screen_name::{Focus, ScreenName, Sight};
use crate::state::active_session::ActiveSession;
use crate::view_name::View;

/// The place of the guide with its cluster, or of the tasks of an exam. Home is below it.
pub const LESSON_DEPTH: usize = 1;

pub struct Workspace {
    /// From back to front: home, the lesson, a view in the place of its cluster, what was opened
    /// from there, and the overlays.
    screens: Vec<OpenScreen>,
    /// The view that follows the lesson, if one does.
    view: Option<View>,
    focus: Focus,
    /// Where the focus was before a screen took it. It returns when that is closed.
    lender: Option<Focus>,
    /// Whether it was begun for a session without steps.
    is_sandbox: bool,
}

impl Workspace {
    pub(crate) fn new(home: OpenScreen) -> Self {
        Self {
            screens: vec![home],
            view: None,
            focus: Focus::Cluster,
            lender: None,
            is_sandbox: false,
        }
    }

    #[must_use]
    pub fn screens(&self) -> &[OpenScreen] {
        &self.screens
    }

    #[must_use]
    pub fn focus(&self) -> Focus {
        self.focus
    }

    #[must_use]
    pub fn view(&self) -> View {
        self.view.unwrap_or(View::Lesson)
    }

    /// What has the keys.
    #[must_use]
    pub fn front(&self) -> ScreenName {
        if self.has_sheet() { ScreenName::Sheet } else { self.below_sheet() }
    }

    fn below_sheet(&self) -> ScreenName {
        let name = self.top().name();
        if self.focus == Focus::Shell && !name.is_overlay() { ScreenName::Prompt } else { name }
    }

    #[must_use]
    pub fn has_sheet(&self) -> bool {
        matches!(self.screens.last(), Some(OpenScreen::Sheet(_)))
    }

    /// The place of the last screen apart from the key sheet. It sees a command first.
    #[must_use]
    pub fn top_depth(&self) -> usize {
        self.screens.len() - 1 - usize::from(self.has_sheet())
    }

    #[must_use]
    pub fn top(&self) -> &OpenScreen {
        &self.screens[self.top_depth()]
    }

    #[must_use]
    pub fn sight(&self) -> Sight {
        let opened = || self.screens.iter().skip(LESSON_DEPTH + 1).map(|screen| screen.name());
        Sight {
            focus: self.focus,
            below_sheet: self.below_sheet(),
            aside: opened().rfind(|name| name.replaces_story()),
            view: opened().rfind(|name| !name.replaces_story() && !name.is_overlay()),
            has_moved_on_sheet: matches!(self.screens.last(), Some(OpenScreen::Sheet(sheet)) if sheet.has_moved),
        }
    }

    /// The number of screens up to the view.
    fn view_end(&self) -> usize {
        LESSON_DEPTH + 1 + usize::from(self.view.is_some())
    }

    /// Whether anything but the key sheet is open over the view.
    #[must_use]
    pub fn has_screen_over_view(&self) -> bool {
        self.top_depth() >= self.view_end()
    }

    /// The place of what is in the story's pane: a screen that replaces it, or else the lesson.
    #[must_use]
    pub fn story_depth(&self) -> usize {
        self.screens.iter().rposition(|it| it.name().replaces_story()).unwrap_or(LESSON_DEPTH)
    }

    #[must_use]
    pub fn contains(&self, name: ScreenName) -> bool {
        self.screens.iter().any(|screen| screen.name() == name)
    }

    /// The text of the editor, if that is in front.
    pub(crate) fn edited_text(&self) -> Option<String> {
        self.top().unsaved_edit()?.text
    }

    pub(crate) fn screen_mut(&mut self, depth: usize) -> Option<&mut OpenScreen> {
        self.screens.get_mut(depth)
    }

    pub(crate) fn set_home(&mut self, home: OpenScreen) {
        self.screens[0] = home;
    }

    pub(crate) fn set_focus(&mut self, focus: Focus) {
        self.focus = focus;
    }

    /// Moves the focus until what is open over the view is closed.
    pub(crate) fn borrow_focus(&mut self, focus: Focus) {
        self.lender.get_or_insert(self.focus);
        self.focus = focus;
    }

    pub(crate) fn return_focus(&mut self) {
        self.focus = self.lender.take().unwrap_or(self.focus);
    }

    /// A screen in the place of the cluster takes the focus. An overlay stays in front of it.
    pub fn push(&mut self, screen: impl Into<OpenScreen>) {
        let screen = screen.into();
        let name = screen.name();
        if name.is_overlay() {
            self.remove(ScreenName::Sheet);
            // There is only one menu of failures.
            self.screens.retain(|open| name != ScreenName::Failures || open.name() != name);
            return self.screens.push(screen);
        }

        if !name.replaces_story() && self.screens.len() > LESSON_DEPTH {
            self.borrow_focus(Focus::Cluster);
        }
        let behind = self.screens.iter().rposition(|open| !open.name().is_overlay());
        self.screens.insert(behind.map_or(0, |depth| depth + 1), screen);
    }

    /// Home and the lesson stay.
    pub(crate) fn pop(&mut self) -> Option<OpenScreen> {
        let is_lesson = self.screens.len() == LESSON_DEPTH + 1
            && !self.screens[LESSON_DEPTH].name().is_overlay();
        if self.screens.len() == 1 || is_lesson {
            return None;
        }
        if self.screens.len() == self.view_end() {
            self.view = None;
        }
        self.screens.pop()
    }

    pub(crate) fn remove(&mut self, name: ScreenName) {
        self.screens.retain(|screen| screen.name() != name);
    }

    /// Closes every screen that has taken the place of the story.
    pub(crate) fn return_to_story(&mut self) {
        self.screens.retain(|screen| !screen.name().replaces_story());
    }

    pub(crate) fn truncate(&mut self, depth: usize) {
        let view_end = self.view_end();
        self.screens.truncate(depth);
        self.view.take_if(|_| depth < view_end);
    }

    pub(crate) fn return_to_view(&mut self) {
        self.truncate(self.view_end());
    }

    /// Closes everything but home, and shows a session. The shell has the focus if there is a guide.
    pub(crate) fn begin(&mut self, active: &ActiveSession) {
        self.truncate(LESSON_DEPTH);
        self.screens.push(first_screen(active));
        (self.lender, self.is_sandbox) = (None, active.session.lesson().is_sandbox());
        self.focus = if selection::has_guide(active) && needs_shell(active) {
            Focus::Shell
        } else {
            Focus::Cluster
        };
    }

    /// Whether it shows the screen that this session begins with.
    pub(crate) fn is_for(&self, active: &ActiveSession) -> bool {
        self.screens.len() <= LESSON_DEPTH
            || self.is_sandbox == active.session.lesson().is_sandbox()
    }

    /// Closes everything over the lesson, and shows a view.
    pub(crate) fn show(&mut self, view: View, screen: Option<OpenScreen>, active: &ActiveSession) {
        if self.screens.len() <= LESSON_DEPTH {
            self.begin(active);
        }

        self.show_as(view, screen);
    }

    /// The key sheet stays open.
    pub(crate) fn show_as(&mut self, view: View, screen: Option<OpenScreen>) {
        let sheet = self.screens.pop_if(|screen| screen.name() == ScreenName::Sheet);

        self.truncate(LESSON_DEPTH + 1);
        self.return_focus();
        self.view = screen.is_some().then_some(view);
        self.screens.extend([screen, sheet].into_iter().flatten());
    }

    /// Takes a screen out, so that it can change while it reads the rest of the app.
    pub(crate) fn lend(&mut self, depth: usize) -> OpenScreen {
        std::mem::replace(&mut self.screens[depth], cluster::Topology.into())
    }
}

/// A question and the report of an exam need none.
pub(crate) fn needs_shell(active: &ActiveSession) -> bool {
    let lesson = active.session.lesson();
    lesson.assessment().is_none()
        || !lesson.is_finished() && lesson.exam_question(active.task).is_none()
}

fn first_screen(active: &ActiveSession) -> OpenScreen {
    if active.session.lesson().assessment().is_some() {
        screen::tasks::TasksScreen::default().into()
    } else {
        cluster::LessonScreen::default().into()
    }
}

/// `None` for the lesson, whose screen is always open.
pub(crate) fn screen_of(view: View, context: &Context<'_>) -> Option<OpenScreen> {
    Some(match view {
        View::Lesson => return None,
        View::Page(topic) => Inspector::at(topic, context).into(),
        View::Topology if context.hall().is_some() => screen::hall::HallScreen::default().into(),
        View::Topology => cluster::Topology.into(),
        View::Table(kind) => screen::table::Table::new(kind).into(),
        View::Events => screen::events::Events::default().into(),
        View::Timeline => screen::dashboard::timeline::TimelineScreen::default().into(),
        View::Prevent => screen::dashboard::prevent::PreventScreen::default().into(),
        View::Results => screen::dashboard::results::ResultsScreen::default().into(),
        View::Source => screen::dashboard::source::SourceScreen::default().into(),
        View::About => screen::dashboard::about::AboutScreen::default().into(),

        View::Trace => screen::trace::TraceScreen::default().into(),
        View::Users => screen::users::UsersScreen::default().into(),
        View::Survival => screen::survival::SurvivalScreen::default().into(),
        View::Flows => screen::flows::FlowsScreen.into(),
        View::Load => screen::load::LoadScreen::default().into(),
        View::Usage => screen::usage::UsageScreen::default().into(),
        View::Alerts => screen::alerts::AlertsScreen.into(),
        View::Network => screen::network::NetworkScreen::default().into(),
        View::Dns => screen::dns::DnsScreen::default().into(),
    })
}
