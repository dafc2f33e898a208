//! Which of podlab's assumptions a result depends on. Only an unknown behaviour changes a verdict.

use podlab_cluster::{Cluster, stand_ins};
use podlab_engine::{SimDuration, SortedSet};
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_scenario::failure::{Group, Plan, Symptom, Target};

use super::{Account, Act, HarmKind};
use crate::recorder::Recorder;
use crate::recording::{Fact, Name, Period, Recording};

/// These images exist only in podlab, so their description is all the truth.
const OWN_IMAGES: &str = "podlab/";
/// Its arguments say how much it uses.
const STRESS_IMAGE: &str = "polinux/stress";
/// The head of a report lists all calls.
const CALLS_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// A new placeholder listens after this time.
    Start { workloads: Vec<Name>, after: SimDuration },
    /// A placeholder exits as soon as it gets its stop signal.
    Exit { workload: Name },
    /// A placeholder fails every request for which it cannot reach this Service.
    Call { caller: Name, service: Name },
    /// A placeholder keeps using an address for a while when its lookups fail.
    CachedAddress { caller: Name },
    /// Its image or port looks like a database's, and podlab could not store a test record in it.
    Data { workload: Name },
    /// A script that podlab does not run has no signal handler.
    NoHandler { workload: Name },
    /// The result is decided by something that podlab does not know about this workload.
    Unknown { workload: Name, behaviour: Behaviour },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Behaviour {
    Load,
    Cpu,
    Memory,
    Disk,
}

impl Behaviour {
    /// Texts choose by it, and JSON has it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Load => "load",
            Self::Cpu => "cpu",
            Self::Memory => "memory",
            Self::Disk => "disk",
        }
    }
}

pub(super) fn of(
    account: &Account,
    act: &Act,
    recorder: &Recorder,
    cluster: &Cluster,
) -> Vec<Assumption> {
    let mut assumptions = of_placeholders(account, act, &recorder.recording, cluster);

    let with = |is_such: fn(&Fact) -> bool| {
        let lines = account.lines.iter().filter(move |line| is_such(&line.fact));
        SortedSet::from_iter(lines.filter_map(|line| line.who.workload()))
    };
    let measured = with(|fact| *fact == Fact::MarkerLost {});
    let inferred = with(|fact| matches!(fact, Fact::DataInPod { .. }));
    for workload in inferred.iter().filter(|workload| !measured.contains(*workload)) {
        assumptions.push(Assumption::Data { workload: workload.name.clone() });
    }

    for workload in with(|fact| matches!(fact, Fact::SignalLost { is_assumed: true, .. })).iter() {
        assumptions.push(Assumption::NoHandler { workload: workload.name.clone() });
    }

    if let Some(focus) = &account.focus
        && let Some(behaviour) = deciding_behaviour(account, act.plan.as_deref())
        && (behaviour != Behaviour::Disk || may_be_written_for_requests(account, act, cluster))
        && !is_described(focus, act, recorder)
    {
        assumptions.push(Assumption::Unknown { workload: focus.name.clone(), behaviour });
    }
    assumptions
}

fn of_placeholders(
    account: &Account,
    act: &Act,
    recording: &Recording,
    cluster: &Cluster,
) -> Vec<Assumption> {
    let (outcome, conducts) = (&account.outcome, stand_ins::assumed(cluster).unwrap_or_default());
    let conduct_of = |key: &ObjectKey| {
        conducts.iter().find(|own| own.workload == key.name && own.namespace == key.namespace)
    };
    let harmed = outcome.harms.iter().filter_map(|harm| harm.object.as_ref());
    let hit = SortedSet::from_iter(harmed.chain(&account.focus));
    let period = Period { from: account.began_at, to: account.began_at + outcome.watched };

    let mut assumptions = Vec::new();
    let started = hit.iter().filter(|key| has_started_pod(key, recording, period));
    let started = Vec::from_iter(started.filter_map(|key| conduct_of(key)));
    for alike in started.chunk_by(|one, other| one.starts_after == other.starts_after) {
        let workloads = alike.iter().map(|conduct| conduct.workload.clone()).collect();
        assumptions.push(Assumption::Start { workloads, after: alike[0].starts_after });
    }

    let stop = outcome.stop.filter(|stop| !stop.was_killed && account.is_disturbance);
    let stopped = stop.and_then(|stop| conduct_of(recording.workload_of(stop.pod)?));
    assumptions.extend(stopped.map(|own| Assumption::Exit { workload: own.workload.clone() }));

    if outcome.requests_lost.own > 0 {
        let backends = hit.iter().filter_map(|key| act.backends.get(*key));
        let services = backends.flat_map(|backend| &backend.services).chain(hit.iter().copied());
        let services = Vec::from_iter(services.filter(|key| key.kind == Kind::Service));
        let is_dns_hit = services.iter().any(|key| *key.name == *"kube-dns");

        let calls = conducts.iter().flat_map(|own| own.calls.iter().map(move |call| (own, call)));
        let failed = calls.filter(|(_, call)| {
            let is_callee =
                |key: &&ObjectKey| key.name == call.service && key.namespace == call.namespace;
            // A call without a setting is one that the file lists.
            call.setting.is_some() && (is_dns_hit || services.iter().any(is_callee))
        });
        assumptions.extend(failed.take(CALLS_MAX).map(|(own, call)| Assumption::Call {
            caller: own.workload.clone(),
            service: call.service.clone(),
        }));
    } else if account.lines.iter().any(|line| line.fact == Fact::NameServerStopped {}) {
        let caller = conducts.iter().find(|own| !own.calls.is_empty());
        assumptions
            .extend(caller.map(|own| Assumption::CachedAddress { caller: own.workload.clone() }));
    }
    assumptions
}

fn has_started_pod(workload: &ObjectKey, recording: &Recording, period: Period) -> bool {
    recording.lines_in(period).iter().any(|line| {
        matches!(line.fact, Fact::Ready { .. } | Fact::Restarted {})
            && recording.workload_of(line.lane) == Some(workload)
    })
}

fn deciding_behaviour(account: &Account, plan: Option<&Plan>) -> Option<Behaviour> {
    let outcome = &account.outcome;
    let failure = plan.map(|plan| &plan.failure);
    let is_full = outcome.harms.iter().any(|harm| matches!(harm.kind, HarmKind::VolumeFull { .. }));
    let has_fact = |is_such: fn(&Fact) -> bool| account.lines.iter().any(|it| is_such(&it.fact));

    Some(match failure.and_then(|own| Some((own.symptom?, own.group, own.target))) {
        Some((Symptom::NoMetrics, ..) | (Symptom::Injected, _, Target::Service)) => Behaviour::Load,
        Some((Symptom::Slow, Group::Quotas, _)) => Behaviour::Cpu,
        // With nothing to undo, the container has passed its own limit, whatever it used before.
        Some((Symptom::OutOfMemory, ..)) if failure.is_some_and(|own| own.undo.is_empty()) => {
            return None;
        }
        Some((Symptom::OutOfMemory, ..)) => Behaviour::Memory,
        _ if has_fact(|fact| matches!(fact, Fact::OutOfMemory { .. })) => Behaviour::Memory,
        _ if is_full && outcome.requests_lost.own == 0 => Behaviour::Disk,
        _ => return None,
    })
}

/// Whether requests reach the workload with the full volume, or might in the real application.
fn may_be_written_for_requests(account: &Account, act: &Act, cluster: &Cluster) -> bool {
    let backend = account.focus.as_ref().and_then(|workload| act.backends.get(workload));
    let has_placeholder = stand_ins::assumed(cluster).is_some_and(|all| !all.is_empty());
    account.outcome.requests_sent > 0
        && (has_placeholder || backend.is_some_and(|backend| backend.is_reached))
}

/// Whether podlab or the scenario defines all the images of a workload.
fn is_described(workload: &ObjectKey, act: &Act, recorder: &Recorder) -> bool {
    let is_own = |image: &str| {
        let name = image.rsplit_once(':').map_or(image, |(name, _)| name);
        image.starts_with(OWN_IMAGES)
            || name == STRESS_IMAGE
            || act.described_images.iter().any(|own| own == name)
    };
    let pods = recorder.pods_of(workload).filter(|pod| !pod.metadata.is_terminating());
    let mut containers = pods.flat_map(|pod| &pod.spec.containers);
    containers.all(|container| container.image.as_deref().is_some_and(is_own))
}
