//! Groups of screens with the same keys.

use crate::screen_name::ScreenName;
use ScreenName as S;

/// Screens on which an object can be selected.
pub(super) const OBJECTS: &[S] = &[
    S::Dashboard,
    S::Inspector,
    S::Topology,
    S::Rack,
    S::Server,
    S::Lesson,
    S::Tasks,
    S::Table,
    S::Tree,
    S::Events,
    S::Trace,
    S::Scheduler,
    S::Quota,
    S::Usage,
    S::Storage,
    S::Releases,
    S::Inspect,
    S::Services,
    S::Dns,
    S::Network,
    S::Termination,
    S::Hall,
    S::Load,
    S::Etcd,
    S::Route,
    S::Why,
    S::Reference,
];
/// Screens that open in front of a view.
pub(super) const FRONT: &[S] = &[
    S::Inspector,
    S::Text,
    S::Rack,
    S::Server,
    S::Inspect,
    S::Fault,
    S::Failures,
    S::Account,
    S::Why,
    S::Reference,
    S::Help,
    S::Tree,
    S::Compare,
    S::Confirm,
    S::Namespaces,
    S::Menu,
    S::SearchMenu,
    S::Consent,
];

/// The views: screens with only home behind them.
pub(super) const BASES: &[S] = &[
    S::Dashboard,
    S::Timeline,
    S::Results,
    S::Prevent,
    S::Source,
    S::Views,
    S::Lesson,
    S::Tasks,
    S::Topology,
    S::Hall,
    S::Table,
    S::Events,
    S::Trace,
    S::Scheduler,
    S::Etcd,
    S::Quota,
    S::Users,
    S::Flows,
    S::Load,
    S::Usage,
    S::Storage,
    S::Releases,
    S::Alerts,
    S::Termination,
    S::Network,
    S::Services,
    S::Dns,
    S::Route,
];

/// Whether a screen has lines to move over.
pub(super) fn is_list(screen: ScreenName) -> bool {
    matches!(screen, S::Home | S::Roster)
        || is_base(screen)
        || (FRONT.contains(&screen) && screen != S::Confirm)
}

#[must_use]
pub(crate) fn is_base(screen: ScreenName) -> bool {
    BASES.contains(&screen)
}
