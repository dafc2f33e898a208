//! The names of the screens, by which keys and hints refer to them.

/// Identifies a screen in the table of commands. Each variant is the file of that name in `screen`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ScreenName {
    Home,
    /// In `class`.
    Roster,
    /// In `cluster`: the guide, if there is one, with the cluster and the status.
    Lesson,
    Tasks,
    /// This and the next four are in `dashboard`.
    Timeline,
    Results,
    Prevent,
    Source,
    About,
    Inspector,
    Topology,
    Hall,
    Rack,
    Server,
    Table,
    Text,
    Events,
    Trace,
    Scheduler,
    Etcd,
    Quota,
    Users,
    Flows,
    Load,
    Usage,
    Storage,
    Releases,
    Alerts,
    Termination,
    Network,
    Services,
    Dns,
    Route,
    Path,
    Survival,
    Inspect,
    Fault,
    Failures,
    Challenge,
    Why,
    Reference,
    Help,
    Tree,
    Compare,
    Confirm,
    Namespaces,
    Menu,
    /// In `menu`: one that is narrowed by typing.
    SearchMenu,
    Consent,
    /// The results of a class.
    Ranking,
    /// The shell, while it has the focus.
    Prompt,
    Sheet,
    Filter,
    /// In `class`.
    Message,
    Editor,
}

impl ScreenName {
    pub const ALL: [Self; 55] = [
        Self::Home,
        Self::Roster,
        Self::Lesson,
        Self::Tasks,
        Self::Timeline,
        Self::Results,
        Self::Prevent,
        Self::Source,
        Self::About,
        Self::Inspector,
        Self::Topology,
        Self::Hall,
        Self::Rack,
        Self::Server,
        Self::Table,
        Self::Text,
        Self::Events,
        Self::Trace,
        Self::Scheduler,
        Self::Etcd,
        Self::Quota,
        Self::Users,
        Self::Flows,
        Self::Load,
        Self::Usage,
        Self::Storage,
        Self::Releases,
        Self::Alerts,
        Self::Termination,
        Self::Network,
        Self::Services,
        Self::Dns,
        Self::Route,
        Self::Path,
        Self::Survival,
        Self::Inspect,
        Self::Fault,
        Self::Failures,
        Self::Challenge,
        Self::Why,
        Self::Reference,
        Self::Help,
        Self::Tree,
        Self::Compare,
        Self::Confirm,
        Self::Namespaces,
        Self::Menu,
        Self::SearchMenu,
        Self::Consent,
        Self::Ranking,
        Self::Prompt,
        Self::Sheet,
        Self::Filter,
        Self::Message,
        Self::Editor,
    ];

    /// Whether it is shown in the pane of the story, until the learner returns to the story.
    #[must_use]
    pub fn replaces_story(self) -> bool {
        matches!(self, Self::Why | Self::Reference | Self::Challenge)
    }

    /// Whether it shows the cluster or its history, so that the keys for the selection act at once.
    #[must_use]
    pub fn has_selection(self) -> bool {
        matches!(
            self,
            Self::Lesson
                | Self::Topology
                | Self::Timeline
                | Self::Results
                | Self::Prevent
                | Self::Source
        )
    }

    /// Whether it is a page of the inspector that has keys of its own.
    #[must_use]
    pub fn is_topic(self) -> bool {
        matches!(
            self,
            Self::Scheduler
                | Self::Etcd
                | Self::Quota
                | Self::Storage
                | Self::Releases
                | Self::Termination
                | Self::Services
                | Self::Route
                | Self::Path
        )
    }

    /// Whether it gets every key until it is closed, wherever the focus is.
    #[must_use]
    pub fn is_overlay(self) -> bool {
        self.is_menu()
            || self.takes_text() && self != Self::Prompt
            || matches!(self, Self::Sheet | Self::Help | Self::Confirm | Self::Namespaces)
    }

    /// Whether letters are keys here, as in k9s. Elsewhere they begin a command.
    #[must_use]
    pub fn is_pager(self) -> bool {
        matches!(
            self,
            Self::Table
                | Self::Text
                | Self::Tree
                | Self::Events
                | Self::Home
                | Self::Roster
                | Self::Menu
                | Self::Consent
                | Self::Ranking
                | Self::Namespaces
        )
    }

    /// Whether enter has something to open or to choose here.
    #[must_use]
    pub fn opens_on_enter(self) -> bool {
        !matches!(
            self,
            Self::Text
                | Self::About
                | Self::Inspector
                | Self::Tasks
                | Self::Help
                | Self::Compare
                | Self::Etcd
                | Self::Flows
                | Self::Alerts
                | Self::Load
                | Self::Reference
        )
    }

    /// Whether it is a tab beside the guide, which leaves the focus where it is.
    #[must_use]
    pub fn is_beside_story(self) -> bool {
        matches!(self, Self::Topology | Self::Hall | Self::Load | Self::Trace)
    }

    /// Whether it is a box with a list, from which one entry is chosen.
    #[must_use]
    pub fn is_menu(self) -> bool {
        matches!(self, Self::Menu | Self::SearchMenu | Self::Consent | Self::Ranking)
    }

    /// Whether letters are text here and not commands.
    #[must_use]
    pub fn takes_text(self) -> bool {
        matches!(
            self,
            Self::Prompt
                | Self::Filter
                | Self::Message
                | Self::Editor
                | Self::Fault
                | Self::Failures
                | Self::SearchMenu
        )
    }
}

/// Who gets a key that no overlay takes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Focus {
    Shell,
    /// The cluster, or the view in its place.
    #[default]
    Cluster,
}

/// What is open, as far as texts and layouts depend on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sight {
    pub focus: Focus,
    /// What has the keys, or would have them without the key sheet.
    pub below_sheet: ScreenName,
    /// What has taken the place of the story.
    pub aside: Option<ScreenName>,
    /// What has taken the place of the cluster.
    pub view: Option<ScreenName>,
    /// Whether the arrows have moved something since the key sheet was opened.
    pub has_moved_on_sheet: bool,
}

impl Default for Sight {
    fn default() -> Self {
        Self {
            focus: Focus::Cluster,
            below_sheet: ScreenName::Lesson,
            aside: None,
            view: None,
            has_moved_on_sheet: false,
        }
    }
}
