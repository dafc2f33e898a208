//! The state of the app. Front ends read it; only [`update`](crate::update) changes it.

pub mod clipboard;
pub mod computer;
pub mod folder;
pub mod leaving;
pub mod notifier;
pub mod opened_signal;
pub mod workspace;

use std::rc::Rc;

use podlab_scenario::Language;
use podlab_session::Session;

use crate::class::ClassLink;
use crate::context::{Context, Medium};
use crate::host_services::{HostServices, NoHostServices};
use crate::locale::Locale;
use crate::pane::home::contents::Contents;
use crate::screen::class::roster::Roster;
use crate::screen::home::page::Page;
use crate::screen::home::{Arrival, Home};
use crate::screen::open::OpenScreen;
use crate::state::active_session::ActiveSession;
use crate::state::attempts::Attempts;
use crate::state::lesson_list::LessonList;
use crate::state::loading::Loading;
use crate::state::origin::Origin;
use crate::state::preferences::{CellSize, Preferences};
use crate::state::preview::Preview;
use crate::state::scenario_folder::ScenarioFolder;
use crate::symbols::{Meaning, Symbols};
use clipboard::Clipboard;
use computer::Computer;
use leaving::Leaving;
use notifier::Notifier;
use opened_signal::OpenedSignal;
use workspace::Workspace;

pub struct App {
    pub locale: Locale,
    pub lesson_list: LessonList,
    pub active: Option<ActiveSession>,
    pub sessions_opened: u64,
    pub class: Option<ClassLink>,
    pub workspace: Workspace,
    pub notifier: Notifier,
    pub preview: Preview,
    pub preferences: Preferences,
    pub clipboard: Clipboard,
    pub computer: Computer,
    /// While it is there, ticks advance it and the app takes no keys but those that cancel it.
    pub loading: Option<Loading>,
    /// Where the open session comes from.
    pub origin: Option<Origin>,
    /// Whether anything has changed since a front end has last looked.
    pub is_dirty: bool,
    pub symbols: Symbols,
    pub(crate) space: Space,
    /// How the user came home, which outlasts the home screen.
    pub(crate) arrival: Arrival,
    pub(crate) scenario_folder: Option<Rc<dyn ScenarioFolder>>,
    pub(crate) leaving: Leaving,
    pub(crate) opened_signal: OpenedSignal,
    pub(crate) attempts: Attempts,
    /// Why an attempt was closed without its latest inputs, if one ever was.
    pub(crate) lost_attempt: Option<String>,
    pub(crate) micros_since_retry: u64,
    /// The API server for the real kubectl, and the user's shell.
    pub(crate) host: Box<dyn HostServices>,
    pub(crate) shell_requested: bool,
    /// For an author, who has no home to return to.
    pub(crate) ends_on_leave: bool,
    pub(crate) known: Known,
    pub(crate) is_over: bool,
    pub(crate) start: Start,
}

/// Settings of new sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    pub seed: u64,
    /// In thousandths of real time.
    pub speed: u64,
}

/// The room that the front end has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Space {
    /// For the terminal of the workstation.
    pub shell: CellSize,
    /// For a list.
    pub rows: usize,
    /// Whether the cluster fits beside a story.
    pub has_side: bool,
}

/// What the app has already reacted to in the open session.
#[derive(Default)]
pub(crate) struct Known {
    /// The step whose first view has been shown.
    pub(crate) step: Option<usize>,
    pub(crate) is_exam_running: bool,

    /// Whether the user has typed anything. Until then, a viewed attempt only replays.
    pub(crate) has_typed: bool,
    /// Whether the task of the exam was one for the shell.
    pub(crate) needed_shell: Option<bool>,
    /// The step in which the learner was told that *why* costs a hint.
    pub(crate) warned_of_why: Option<usize>,
    /// Whether an answer of *why* was shown that the journal does not have yet.
    pub(crate) has_asked_why: bool,
}

impl App {
    /// The app with the home screen.
    #[must_use]
    pub fn new(lesson_list: LessonList, symbols: Symbols, locale: Locale, start: Start) -> Self {
        let mut app = Self {
            workspace: Workspace::new(Roster::default().into()),
            locale,
            lesson_list,
            active: None,
            sessions_opened: 0,
            class: None,
            notifier: Notifier::default(),
            preview: Preview::default(),
            preferences: Preferences::default(),
            clipboard: Clipboard::default(),
            computer: Computer::default(),
            loading: None,
            origin: None,
            is_dirty: true,
            symbols,
            space: Space { shell: CellSize::default(), rows: 20, has_side: true },
            arrival: Arrival::default(),
            scenario_folder: None,
            leaving: Leaving::default(),
            opened_signal: OpenedSignal::default(),
            attempts: Attempts::default(),
            lost_attempt: None,
            micros_since_retry: 0,
            host: Box::new(NoHostServices),
            shell_requested: false,
            ends_on_leave: false,
            known: Known::default(),
            is_over: false,
            start,
        };
        app.renew_home();
        app
    }

    /// What may be read to answer a command or to make a view.
    #[must_use]
    pub fn context(&self) -> Context<'_> {
        Context {
            symbols: self.symbols,
            locale: &self.locale,
            lesson_list: &self.lesson_list,
            active: self.active.as_ref(),
            class: self.class.as_ref(),
            front: self.workspace.front(),
            sight: self.workspace.sight(),
            rows: self.space.rows,
            medium: Medium::default(),
        }
    }

    /// The same for a view in another medium than a terminal.
    #[must_use]
    pub fn context_for(&self, medium: Medium) -> Context<'_> {
        Context { medium, ..self.context() }
    }

    pub fn session(&self) -> Option<&Session> {
        self.active.as_ref().map(|active| &active.session)
    }

    pub fn is_running(&self) -> bool {
        self.active.as_ref().is_some_and(ActiveSession::is_running)
    }

    pub fn has_unsaved_work(&self) -> bool {
        self.workspace.edited_text().is_some()
            || self.active.as_ref().is_some_and(|active| active.other.is_some())
    }

    pub fn change_preferences(&mut self, change: impl FnOnce(&mut Preferences)) {
        change(&mut self.preferences);
        let preview = self.preview.shown.as_mut().map(|shown| &mut shown.active);
        for active in self.active.iter_mut().chain(preview) {
            active.view.preferences = self.preferences;
        }
        self.is_dirty = true;
    }

    pub fn in_session(&mut self, change: impl FnOnce(&mut ActiveSession)) {
        if let Some(active) = &mut self.active {
            change(active);
        }
    }

    pub fn take_dirty(&mut self) -> bool {
        std::mem::take(&mut self.is_dirty)
    }

    pub fn is_over(&self) -> bool {
        self.is_over
    }

    pub fn is_loading(&self) -> bool {
        self.loading.is_some() || self.class.as_ref().is_some_and(ClassLink::is_loading)
    }

    pub fn loading_percent(&self) -> Option<u64> {
        self.loading.as_ref().map(Loading::percent)
    }

    pub fn lost_attempt(&self) -> Option<&str> {
        self.lost_attempt.as_deref()
    }

    pub fn is_viewing(&self) -> bool {
        self.attempts.is_viewing && self.active.is_some()
    }

    pub fn edited_text(&self) -> Option<String> {
        self.workspace.edited_text()
    }

    pub fn lesson_list(&self) -> &LessonList {
        &self.lesson_list
    }

    pub fn language(&self) -> Language {
        self.locale.language()
    }

    /// For callers that run the session themselves. They call [`Self::follow_session`] afterwards.
    pub fn session_mut(&mut self) -> Option<&mut Session> {
        self.is_dirty = true;
        self.active.as_mut().map(|active| &mut active.session)
    }

    /// Whether this is a seat whose own screens are hidden by the one that the teacher shares.
    #[must_use]
    pub fn is_covered(&self) -> bool {
        self.class
            .as_ref()
            .and_then(ClassLink::seat)
            .is_some_and(|seat| seat.shared_screen().is_some())
    }

    /// Whether this is a seat that only watches, and so takes no input. If so, the learner is told.
    pub(crate) fn refuses_input(&mut self) -> bool {
        let refusal = self.class.as_ref().and_then(ClassLink::why_only_watching);
        if let Some(id) = refusal {
            self.notifier.show(self.locale.text(id), Meaning::Warning);
        }
        refusal.is_some()
    }

    /// A new home screen selects the next lesson.
    pub(crate) fn renew_home(&mut self) {
        self.workspace.set_home(self.home_screen());
    }

    pub(crate) fn home_screen(&self) -> OpenScreen {
        let list = &self.lesson_list;
        if self.class.is_some() {
            return Roster::default().into();
        }
        // An author's course has nothing beside its lessons.
        if list.course().is_own() {
            return Page::new(list, Contents::default()).into();
        }

        // Behind a session home is never seen, so it need not read the folder.
        let folder = self.scenario_folder.clone().filter(|_| self.active.is_none());
        Home::new(list, folder, &self.arrival).into()
    }
}
