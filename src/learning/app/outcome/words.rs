//! The small words of the lab: times, counts, groups and needs.

use podlab_cluster::ComponentName;
use podlab_engine::SimDuration;
use podlab_lab::recording::{Machine, Subject, Who};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Failure, Group, Need, Plan, Symptom};

use crate::locale::Locale;
pub use podlab_lab::whole_seconds;

/// `47 s` or `5 min 50 s`, to the nearest second.
#[must_use]
pub fn time(locale: &Locale, span: SimDuration) -> String {
    let seconds = whole_seconds(span);
    let values = [("minutes", (seconds / 60).into()), ("seconds", (seconds % 60).into())];
    locale.with(if seconds < 60 { "lab-seconds" } else { "lab-minutes" }, &values)
}

/// The same with tenths below a second, such as `0.2s`.
#[must_use]
pub(crate) fn measured_time(locale: &Locale, span: SimDuration) -> String {
    match span.as_millis().div_ceil(100) {
        tenths @ ..10 => locale.sentence("lab-seconds", &[("seconds", &format!("0.{tenths}"))]),
        _ => time(locale, span),
    }
}

/// What a failure does. That includes what the manifests lack for a demonstration.
#[must_use]
pub(crate) fn say(locale: &Locale, plan: &Plan) -> String {
    let text = plan.fill(locale.read(&plan.failure.say));
    if let Some(masters) = plan.masters_off().filter(|_| plan.failure.name == "quorum-lost") {
        let values = [
            ("count", masters.count.into()),
            ("all", masters.ready.into()),
            ("names", plan.fill("${majority}").replace(' ', ", ").into()),
        ];
        let id = if masters.ready == 1 { "lab-only-master-off" } else { "lab-masters-off" };
        return locale.with(id, &values);
    }

    let adds_volume = plan.failure.symptom == Some(Symptom::VolumeRemoved);
    match plan.site.focus() {
        Some(workload) if adds_volume && plan.is_demonstration() && !plan.site.has_empty_dir() => {
            locale.sentence("lab-no-empty-dir", &[("name", &workload.name), ("first", &text)])
        }
        _ => text,
    }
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

/// The name of a lane, and the subject of a line. That of the timeline is empty.
#[must_use]
pub(crate) fn who(locale: &Locale, who: &Who) -> String {
    let placed = |key: &ObjectKey, name: String| match &*key.namespace {
        "default" | "kube-system" => name,
        namespace => format!("{namespace}/{name}"),
    };
    match who {
        Who::Pod { key, workload } => pod(&key.name, workload),
        Who::Pods { count, workload } => locale
            .with("lab-who-pods", &[("count", (*count).into()), ("name", (*workload.name).into())]),
        Who::Nodes(count) => locale.with("lab-who-nodes", &[("count", (*count).into())]),
        Who::Client(Some(name)) => locale.sentence("lab-who-client", &[("name", name)]),
        Who::Client(None) | Who::Other(Subject::Client(_) | Subject::Latency(_)) => {
            locale.text("lab-who-requests")
        }
        Who::Other(Subject::Timeline) => String::new(),
        Who::Other(Subject::Node(name)) => name.to_string(),
        Who::Other(Subject::Api) => "API server".to_owned(),
        Who::Other(Subject::Leader(ComponentName::Etcd)) => "etcd".to_owned(),
        Who::Other(Subject::Leader(component)) => {
            component.as_str().trim_start_matches("kube-").replace('-', " ")
        }
        Who::Other(Subject::Claim(key)) => placed(key, format!("pvc/{}", key.name)),
        Who::Other(Subject::Quota(key)) => placed(key, format!("quota/{}", key.name)),
        Who::Other(Subject::Pod(key) | Subject::Workload(key) | Subject::Service(key)) => {
            placed(key, key.to_string())
        }
    }
}

/// `web-78q8t`, without the hash of its ReplicaSet.
fn pod(name: &str, workload: &ObjectKey) -> String {
    match name.rsplit_once('-') {
        Some((_, suffix)) if workload.kind == Kind::Deployment => {
            format!("{}-{suffix}", workload.name)
        }
        _ => name.to_owned(),
    }
}

#[must_use]
pub(crate) fn machine(locale: &Locale, machine: Machine) -> String {
    locale.sentence("lane-machine", &[("state", machine.name())])
}

/// "This failure needs …"
#[must_use]
pub fn needs(locale: &Locale, need: Need) -> String {
    locale.sentence("lab-needs", &[("need", &self::need(locale, need))])
}

/// Such as `a ready Pod`.
pub(crate) fn need(locale: &Locale, need: Need) -> String {
    locale.text(&format!("lab-need-{}", need.name()))
}
