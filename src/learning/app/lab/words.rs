//! The small words of the lab: times, counts, groups and needs.

use podlab_engine::SimDuration;
pub use podlab_lab::whole_seconds;
use podlab_model::ObjectKey;
use podlab_scenario::failure::{Failure, Group, Need};

use crate::locale::{Locale, LocaleExt};

/// `47 s` or `5 min 50 s`, to the nearest second.
#[must_use]
pub fn time(locale: &Locale, span: SimDuration) -> String {
    let seconds = whole_seconds(span);
    let values = [("minutes", (seconds / 60).into()), ("seconds", (seconds % 60).into())];
    locale.with(if seconds < 60 { "lab-seconds" } else { "lab-minutes" }, &values)
}

/// `7,049`
#[must_use]
pub fn count(number: u64) -> String {
    match number / 1_000 {
        0 => number.to_string(),
        thousands => format!("{},{:03}", count(thousands), number % 1_000),
    }
}

#[must_use]
pub fn title<'f>(locale: &Locale, failure: &'f Failure) -> &'f str {
    locale.read(&failure.title)
}

#[must_use]
pub fn group(locale: &Locale, group: Group) -> String {
    locale.text(match group {
        Group::Pods => "lab-group-pods",
        Group::Services => "lab-group-services",
        Group::Volumes => "lab-group-volumes",
        Group::Quotas => "lab-group-quotas",
        Group::ControlPlane => "lab-group-control-plane",
        Group::Nodes => "lab-group-nodes",
        Group::Network => "lab-group-network",
    })
}

/// As `podlab break` and `target` take it: `deployment/web`, or `shop/deployment/web`.
#[must_use]
pub fn target(key: &ObjectKey) -> String {
    match &*key.namespace {
        "" | "default" => key.to_string(),
        namespace => format!("{namespace}/{key}"),
    }
}

/// "This failure needs …"
#[must_use]
pub fn needs(locale: &Locale, need: Need) -> String {
    let what = locale.text(&format!("lab-need-{}", need.name()));
    locale.sentence("lab-needs", &[("need", &what)])
}
