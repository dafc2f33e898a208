//! The names of the screens, by which keys and hints refer to them.

/// Identifies a screen in the keymap. Each variant is the file of that name in
/// `faces/tui/screen`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScreenName {
    Home,
    /// In `class`.
    Roster,
    Lesson,
    Tasks,
    /// In `dashboard`, as are the next six.
    Dashboard,
    Timeline,
    Results,
    Prevent,
    Source,
    Views,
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
    Inspect,
    Fault,
    /// In `lab`, as is the next one.
    Failures,
    Account,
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
    Prompt,
    Command,
    Filter,
    /// In `class`.
    Message,
    Editor,
}

impl ScreenName {
    pub const ALL: [Self; 53] = [
        Self::Home,
        Self::Roster,
        Self::Lesson,
        Self::Tasks,
        Self::Dashboard,
        Self::Timeline,
        Self::Results,
        Self::Prevent,
        Self::Source,
        Self::Views,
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
        Self::Inspect,
        Self::Fault,
        Self::Failures,
        Self::Account,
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
        Self::Prompt,
        Self::Command,
        Self::Filter,
        Self::Message,
        Self::Editor,
    ];

    /// Whether it is shown in the pane of the story, until the learner returns to the story.
    #[must_use]
    pub fn replaces_story(self) -> bool {
        matches!(self, Self::Why | Self::Reference | Self::Failures | Self::Account)
    }

    /// Whether it is a tab of the dashboard on which its keys act at once.
    #[must_use]
    pub fn is_dashboard_tab(self) -> bool {
        matches!(
            self,
            Self::Dashboard
                | Self::Timeline
                | Self::Results
                | Self::Prevent
                | Self::Source
                | Self::Views
        )
    }

    /// Whether it is a box with a list, from which one entry is chosen.
    #[must_use]
    pub fn is_menu(self) -> bool {
        matches!(self, Self::Menu | Self::SearchMenu | Self::Consent)
    }

    /// Whether letters are text here and not commands.
    #[must_use]
    pub fn takes_text(self) -> bool {
        matches!(
            self,
            Self::Prompt
                | Self::Command
                | Self::Filter
                | Self::Message
                | Self::Editor
                | Self::Fault
                | Self::Failures
                | Self::SearchMenu
        )
    }
}
