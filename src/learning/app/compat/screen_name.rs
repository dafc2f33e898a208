//! The names of the screens, as they were released.

use crate::screen_name as living;

/// Identifies a screen in the keymap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScreenName {
    Home,
    Roster,
    Lesson,
    Tasks,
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
    Why,
    Help,
    Tree,
    Compare,
    Confirm,
    Namespaces,
    Menu,
    Prompt,
    Command,
    Filter,
    Editor,
}

impl ScreenName {
    pub const ALL: [Self; 40] = [
        Self::Home,
        Self::Roster,
        Self::Lesson,
        Self::Tasks,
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
        Self::Why,
        Self::Help,
        Self::Tree,
        Self::Compare,
        Self::Confirm,
        Self::Namespaces,
        Self::Menu,
        Self::Prompt,
        Self::Command,
        Self::Filter,
        Self::Editor,
    ];

    /// Whether letters are text here and not commands.
    #[must_use]
    pub fn takes_text(self) -> bool {
        matches!(self, Self::Prompt | Self::Command | Self::Filter | Self::Editor | Self::Fault)
    }
}

shared_variants! {
    ScreenName, shared_to_living, shared_to_released:
    Home Roster Lesson Tasks Topology Hall Rack Server Table Text Events Trace Scheduler Etcd
    Quota Users Flows Load Usage Storage Releases Alerts Termination Network Services Dns Route
    Inspect Fault Why Help Tree Compare Confirm Namespaces Menu Prompt Command Filter Editor
}

impl From<ScreenName> for living::ScreenName {
    fn from(name: ScreenName) -> Self {
        shared_to_living(&name).expect("every released screen still exists")
    }
}

/// A newer screen gets the name of the released one that it is most like.
#[must_use]
pub fn to_released(name: living::ScreenName) -> ScreenName {
    match shared_to_released(&name) {
        Some(same) => same,
        None if name == living::ScreenName::Failures => ScreenName::Fault,
        None if name.replaces_story() => ScreenName::Why,
        None if name.takes_text() && !name.is_menu() => ScreenName::Filter,
        None => ScreenName::Menu,
    }
}

/// Leaves out the screens that no release had.
pub(super) fn released_among(names: &[living::ScreenName]) -> Vec<ScreenName> {
    names.iter().filter_map(shared_to_released).collect()
}
