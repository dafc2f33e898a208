//! A container that its CPU limit or a saturated node holds back.

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::kernel::Container as Instance;
use podlab_machine::kernel::bandwidth::{self, Bottleneck, START_MILLI, Throttling};
use podlab_machine::runtime::stand_in;
use podlab_model::{ObjectKey, Pod};
use serde_json::json;

use super::site::{Member, Site};
use crate::diagnosis::lookup::read;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum CpuFinding {
        "container-is-throttled" => Throttled { container: String, limit: u64 },
        "container-starts-slowly" => SlowStart { container: String, limit: u64 },
        "container-makes-requests-wait" => Waits { container: String, limit: u64, wait: SimDuration },
        "container-starts-on-saturated-node" => CrowdedStart { container: String, node: String },
        "container-waits-for-saturated-node" => Crowded { container: String, node: String, wait: SimDuration },
        "stand-in-cpu-is-a-guess" => Guess {},
        "server-more-cpu" => MoreCpu { limit: u64 },
    }
}

/// Whether the wait for CPU takes so much of a client's patience that it is to blame for a timeout.
pub(in crate::diagnosis) fn is_too_slow(throttling: Throttling, patience: SimDuration) -> bool {
    matches!(throttling, Throttling::Requests(wait) if wait * 2 >= patience)
}

/// The first running container of a Pod that is throttled in a way that `is_cause` accepts,
/// which also gets the container's name.
pub(in crate::diagnosis) fn throttled_in(
    cluster: &Cluster,
    pod: &ObjectKey,
    is_cause: &dyn Fn(&str, Throttling) -> bool,
) -> Option<Verdict> {
    let pod = read::<Pod>(cluster, &pod.namespace, &pod.name)?;
    let mut members = Site::find(cluster, &pod)?.members();
    members.find_map(|member| of_running(member, &|it| is_cause(&member.spec.name, it)))
}

pub(super) fn of_running(
    member: Member<'_>,
    is_cause: &dyn Fn(Throttling) -> bool,
) -> Option<Verdict> {
    let instance = member.current().filter(|_| member.is_running())?;
    let throttling = throttling_at(member, instance, member.cluster().now())?;
    is_cause(throttling).then(|| verdict(member, instance, throttling))?
}

pub(super) fn throttling_at(
    member: Member<'_>,
    instance: &Instance,
    at: SimTime,
) -> Option<Throttling> {
    bandwidth::throttling(member.site.machine().sandbox(instance.sandbox)?, instance, at)
}

/// `None` for an instance that has no limit, and has not waited for its node.
pub(super) fn verdict(
    member: Member<'_>,
    instance: &Instance,
    throttling: Throttling,
) -> Option<Verdict> {
    let is_guess = stand_in::runs_in(instance) && throttling != Throttling::Commands;
    let guess = is_guess.then_some(CpuFinding::Guess {});
    // Whether a larger request or another node would help depends on the neighbours.
    if let Some(finding) = saturation(member, instance, throttling) {
        return Some(Verdict::unwell(finding).note_if(guess));
    }

    let container = member.name();
    let limit = instance.config.cpu_limit_milli?;
    let finding = match throttling {
        Throttling::Start => CpuFinding::SlowStart { container, limit },
        Throttling::Requests(wait) => CpuFinding::Waits { container, limit, wait },
        Throttling::Commands | Throttling::Background => CpuFinding::Throttled { container, limit },
    };

    // With less than a start needs, the Pod that replaces this one would be slow again.
    let raised = limit.saturating_mul(4).max(START_MILLI);
    let field = member.field("/resources/limits/cpu");
    let advice = CpuFinding::MoreCpu { limit: raised };
    let remedy = Remedy::set(advice, member.cluster(), &field, json!(format!("{raised}m")));
    Some(Verdict::unwell(finding).note_if(guess).at_field(field).remedy(remedy))
}

fn saturation(
    member: Member<'_>,
    instance: &Instance,
    throttling: Throttling,
) -> Option<CpuFinding> {
    if bandwidth::bottleneck(instance) != Bottleneck::Machine {
        return None;
    }

    let container = member.name();
    let node = member.site.machine().config().name.to_string();
    match throttling {
        Throttling::Start => Some(CpuFinding::CrowdedStart { container, node }),
        Throttling::Requests(wait) => Some(CpuFinding::Crowded { container, node, wait }),
        Throttling::Commands | Throttling::Background => None,
    }
}
