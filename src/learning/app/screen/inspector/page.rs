//! The pages of the inspector, and which objects have them.

use podlab_explain::diagnosis::Subject;
use podlab_model::{Kind, ObjectKey};

use super::etcd::EtcdScreen;
use super::path::PathScreen;
use super::quota::QuotaScreen;
use super::releases::ReleasesScreen;
use super::route::RouteScreen;
use super::scheduler::SchedulerScreen;
use super::services::ServicesScreen;
use super::storage::StorageScreen;
use super::termination::TerminationScreen;
use crate::command::Command;
use crate::context::Context;
use crate::screen::Screen;
use crate::screen::text::{Source, TextScreen};
use crate::screen::why::WhyScreen;
use crate::view_name::Topic;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Page {
    Why,
    Describe,
    Logs,
    Yaml,
    Topic(Topic),
}

impl Page {
    /// The text id of its name in the bar.
    pub fn caption(self) -> &'static str {
        match self {
            Self::Why => "key-why",
            Self::Describe => "key-describe",
            Self::Logs => "key-logs",
            Self::Yaml => "key-yaml",
            Self::Topic(Topic::Scheduler) => "inspector-scheduling",
            Self::Topic(Topic::Etcd) => "view-etcd",
            Self::Topic(Topic::Quota) => "inspector-usage",
            Self::Topic(Topic::Storage) => "inspector-volumes",
            Self::Topic(Topic::Services) => "inspector-endpoints",
            Self::Topic(Topic::Releases) => "inspector-rollout",
            Self::Topic(Topic::Termination) => "inspector-termination",
            Self::Topic(Topic::Route) => "inspector-request",
            Self::Topic(Topic::Path) => "inspector-path",
        }
    }

    /// The page that a command for an object asks for.
    pub(crate) fn of(command: &Command) -> Option<Self> {
        Some(match command {
            Command::Why => Self::Why,
            Command::Describe => Self::Describe,
            Command::Logs => Self::Logs,
            Command::Yaml => Self::Yaml,
            Command::Decision => Self::Topic(Topic::Scheduler),
            Command::Termination => Self::Topic(Topic::Termination),
            Command::Route => Self::Topic(Topic::Route),
            _ => return None,
        })
    }
}

/// An open page.
pub enum Shown {
    Why(Box<WhyScreen>),
    Text(TextScreen),
    Scheduler(SchedulerScreen),
    Etcd(EtcdScreen),
    Quota(QuotaScreen),
    Storage(StorageScreen),
    Services(ServicesScreen),
    Releases(ReleasesScreen),
    Termination(TerminationScreen),
    Route(RouteScreen),
    Path(PathScreen),
}

impl Shown {
    pub(super) fn why(subject: &Subject) -> Self {
        Self::Why(Box::new(WhyScreen::about(subject.clone())))
    }

    /// With its cursor on the first object that has this page.
    pub(super) fn first(topic: Topic) -> Self {
        match topic {
            Topic::Scheduler => Self::Scheduler(SchedulerScreen::default()),
            Topic::Etcd => Self::Etcd(EtcdScreen::default()),
            Topic::Quota => Self::Quota(QuotaScreen::default()),
            Topic::Storage => Self::Storage(StorageScreen::default()),
            Topic::Services => Self::Services(ServicesScreen::default()),
            Topic::Releases => Self::Releases(ReleasesScreen::default()),
            Topic::Termination => Self::Termination(TerminationScreen::default()),
            Topic::Route => Self::Route(RouteScreen::default()),
            Topic::Path => Self::Path(PathScreen::default()),
        }
    }

    /// `None` if the object has no such page.
    pub(super) fn of(page: Page, key: &ObjectKey, context: &Context<'_>) -> Option<Self> {
        let text = |source| Self::Text(TextScreen::new(source));
        let (own, is_pod) = (key.clone(), key.kind == Kind::Pod);
        Some(match page {
            Page::Why => Self::why(&own.into()),
            Page::Describe => text(Source::Describe(own)),
            Page::Logs if is_pod => text(Source::Logs { pod: own, is_previous: false }),
            Page::Yaml => text(Source::Yaml(own)),
            Page::Topic(Topic::Scheduler) if is_pod => Self::Scheduler(SchedulerScreen::of(own)),
            Page::Topic(Topic::Etcd) => Self::Etcd(EtcdScreen::of(context, key)?),
            Page::Topic(Topic::Quota) => Self::Quota(QuotaScreen::of(context, key)?),
            Page::Topic(Topic::Storage) => Self::Storage(StorageScreen::of(context, key)?),
            Page::Topic(Topic::Services) if key.kind == Kind::Service => {
                Self::Services(ServicesScreen::of(own))
            }
            Page::Topic(Topic::Releases) => Self::Releases(ReleasesScreen::of(context, key)?),
            Page::Topic(Topic::Termination) => {
                Self::Termination(TerminationScreen::of(context, key)?)
            }
            Page::Topic(Topic::Route) => Self::Route(RouteScreen::of(context, key)?),
            Page::Topic(Topic::Path) => Self::Path(PathScreen::of(context, key)?),
            _ => return None,
        })
    }

    /// The object that its cursor is on. `None` for a page that has no list of objects.
    pub(super) fn object(&self, context: &Context<'_>) -> Option<ObjectKey> {
        match self {
            Self::Why(_) | Self::Text(_) | Self::Route(_) | Self::Path(_) => None,
            Self::Scheduler(page) => page.object(context),
            Self::Etcd(page) => page.object(context),
            Self::Quota(page) => page.object(context),
            Self::Storage(page) => page.object(context),
            Self::Services(page) => page.object(context),
            Self::Releases(page) => page.object(context),
            Self::Termination(page) => page.object(context),
        }
    }

    pub(super) fn get(&self) -> &dyn Screen {
        match self {
            Self::Why(page) => &**page,
            Self::Text(page) => page,
            Self::Scheduler(page) => page,
            Self::Etcd(page) => page,
            Self::Quota(page) => page,
            Self::Storage(page) => page,
            Self::Releases(page) => page,
            Self::Termination(page) => page,
            Self::Services(page) => page,
            Self::Route(page) => page,
            Self::Path(page) => page,
        }
    }

    pub(super) fn get_mut(&mut self) -> &mut dyn Screen {
        match self {
            Self::Why(page) => &mut **page,
            Self::Text(page) => page,
            Self::Scheduler(page) => page,
            Self::Etcd(page) => page,
            Self::Quota(page) => page,
            Self::Storage(page) => page,
            Self::Releases(page) => page,
            Self::Termination(page) => page,
            Self::Services(page) => page,
            Self::Route(page) => page,
            Self::Path(page) => page,
        }
    }
}
