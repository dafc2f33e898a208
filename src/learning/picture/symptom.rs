//! Everything in a picture that needs attention. The lab groups these symptoms into problems.
//!
//! It reads only the picture, so it knows nobody's actions and cannot give a secret away.

use std::cmp::Reverse;
use std::sync::Arc;

use serde::Serialize;

use podlab_cluster::{ComponentName, EndedRequest};
use podlab_engine::{SimDuration, SimTime, Sort};

use crate::Picture;
use crate::claim::{Claim, DiskFault};
use crate::client::{Client, Loss};
use crate::control_plane::{Ailment, PARTS, Quorum};
use crate::lane::{NodeState, Power};
use crate::mark::{Id, Mark};
use crate::pod::PodCard;
use crate::service::Gap;
use crate::workload::{Denial, Progress, Workload};

/// A Pod in a crash loop is ready now and then, but not for this long.
const STABLE_TIME: SimDuration = SimDuration::from_secs(10);

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Symptom {
    NoQuorum(Quorum),
    /// This part of the control plane works on no machine.
    Idle(ComponentName),
    Ailing {
        part: ComponentName,
        machine: Arc<str>,
        ailment: Ailment,
    },
    /// It is off or cut off, or a part of the control plane does not work on it.
    Master {
        machine: Arc<str>,
    },
    Losing {
        client: Arc<str>,
        extent: Extent,
        loss: Loss,
    },
    /// None of its recent requests has ended.
    Unanswered {
        client: Arc<str>,
    },
    /// A picture has no history, so only a caller with a recording can tell.
    Slow {
        client: Arc<str>,
    },
    /// It is full, lost or being deleted.
    Claim {
        claim: Id,
    },
    /// The node is off or cut off, and the API server still calls it ready.
    Unnoticed {
        node: Id,
        power: Power,
    },
    NodeNotReady {
        node: Id,
        pods: u32,
    },
    /// It is cordoned, or short of disk, memory or processes.
    Restricted {
        node: Id,
    },
    QuotaFull {
        quota: Id,
    },
    Denied {
        workload: Id,
        denial: Denial,
    },
    /// With the STATUS column of kubectl.
    Failing {
        pod: Id,
        status: String,
    },
    /// `has_reasons`: the lanes say why.
    Unscheduled {
        pod: Id,
        has_reasons: bool,
    },
    /// It has a node, and is starting or has stopped being ready.
    Unready {
        pod: Id,
    },
    /// It has restarted several times, and has only just become ready again.
    Unstable {
        pod: Id,
    },
    Terminating {
        pod: Id,
    },
    JobFailed {
        job: Id,
        reason: Option<String>,
    },
    /// A deleted namespace waits for finalizers.
    Held {
        namespace: Id,
    },
    LeadsNowhere {
        service: Id,
    },
    /// It is called and does not exist, or a port on the way is closed.
    Misrouted {
        service: Id,
    },
    /// The latest call of a Pod to a Service has failed.
    Call {
        pod: Id,
        service: Id,
        url: String,
    },
    Lacking {
        workload: Id,
        missing: u32,
    },
    /// Unhealthy Pods of workloads that have no row.
    Unlisted {
        namespace: Id,
        pods: u32,
    },
}

/// How many of its requests a client loses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Extent {
    All,
    /// In each second.
    Part {
        lost: u64,
        of: u64,
    },
    /// It sends too few to tell more.
    Some,
}

/// The gravest first.
#[must_use]
pub fn all(picture: &Picture) -> Vec<Symptom> {
    let sources = [
        control_plane,
        clients,
        disks,
        nodes,
        denials,
        failed_jobs,
        pods,
        namespaces,
        services,
        shortages,
    ];
    let mut symptoms = Vec::new();
    for source in sources {
        source(picture, &mut symptoms);
    }
    symptoms
}

fn control_plane(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    let Some(plane) = &picture.control_plane else { return };
    if !plane.quorum.holds() {
        symptoms.push(Symptom::NoQuorum(plane.quorum));
    }
    for part in PARTS {
        for (machine, ailment) in plane.machines.iter().zip(plane.ailments(part)) {
            let ailing =
                |ailment| Symptom::Ailing { part, machine: Arc::clone(&machine.name), ailment };
            symptoms.extend(ailment.map(ailing));
        }
        if !plane.works(part) {
            symptoms.push(Symptom::Idle(part));
        }
    }
    for machine in &plane.machines {
        if machine.power != Power::On || machine.parts.iter().any(|duty| !duty.mark().is_well()) {
            symptoms.push(Symptom::Master { machine: Arc::clone(&machine.name) });
        }
    }
}

fn clients(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    let mut clients = Vec::from_iter(picture.clients());
    clients.reverse();
    clients.stable_sort_by_key(|client| Reverse((client.losing_since, client.rate)));

    for client in clients {
        let name = Arc::clone(&client.name);
        if let Some(loss) = client.traffic.loss {
            symptoms.push(Symptom::Losing {
                client: name,
                extent: extent(client, picture.now),
                loss,
            });
        } else if client.traffic.total() == 0 {
            symptoms.push(Symptom::Unanswered { client: name });
        }
    }
}

fn extent(client: &Client, now: SimTime) -> Extent {
    let (of, lost) = (u64::from(client.rate), client.lost_per_second());
    let has_lasted = client.losing_since.is_some_and(|at| at + EndedRequest::KEPT_FOR <= now);
    match client.traffic.answered {
        0 if has_lasted || client.traffic.lost > 1 => Extent::All,
        _ if lost < of => Extent::Part { lost, of },
        _ => Extent::Some,
    }
}

fn disks(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    let is_full = |claim: &Claim| {
        let mut faults = claim.mounts.iter().map(|mount| &mount.fault).chain([&claim.fault]);
        faults.any(|fault| *fault == Some(DiskFault::Full))
    };
    for claim in picture.claims() {
        if is_full(claim) || matches!(claim.status.as_deref(), Some("Terminating" | "Lost")) {
            symptoms.push(Symptom::Claim { claim: claim.id.clone() });
        }
    }
}

fn nodes(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    for (index, lane) in picture.lanes.iter().enumerate() {
        let node = lane.node.clone();
        match lane.state {
            NodeState::Unregistered => {}
            NodeState::NotReady => {
                let tallies = picture.workloads().map(|workload| workload.spread.lanes[index]);
                let doubted = tallies.filter(|tally| tally.worst >= Some(Mark::Unknown));
                let pods = doubted.map(|tally| tally.count - tally.well).sum();
                symptoms.push(Symptom::NodeNotReady { node, pods });
            }
            _ if lane.power != Power::On => {
                symptoms.push(Symptom::Unnoticed { node, power: lane.power })
            }
            NodeState::Cordoned | NodeState::Pressure(_) => {
                symptoms.push(Symptom::Restricted { node })
            }
            NodeState::Ready | NodeState::Forbidden => {}
        }
    }
}

fn denials(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    for workload in picture.workloads() {
        let denied = |denial| Symptom::Denied { workload: workload.id.clone(), denial };
        symptoms.extend(workload.denial.map(denied));
    }
    for quota in picture.bands.iter().flat_map(|band| &band.quotas) {
        // A resource that is forbidden altogether is always at its limit.
        if quota.meters.iter().any(|meter| meter.used.milli >= meter.hard.milli.max(1)) {
            symptoms.push(Symptom::QuotaFull { quota: quota.id.clone() });
        }
    }
}

fn failed_jobs(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    for job in picture.workloads() {
        if matches!(job.progress, Progress::Done { has_failed: true, .. }) {
            symptoms.push(Symptom::JobFailed { job: job.id.clone(), reason: job.failure.clone() });
        }
    }
}

/// The latest first.
fn pods(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    let cards = picture
        .workloads()
        .flat_map(|workload| workload.pods.iter().map(move |pod| (workload, pod)));
    let mut found = Vec::from_iter(
        cards.filter_map(|(workload, pod)| Some((pod.since, of_pod(workload, pod, picture.now)?))),
    );
    found.reverse();
    found.stable_sort_by_key(|(since, _)| Reverse(*since));
    symptoms.extend(found.into_iter().map(|(_, symptom)| symptom));
}

fn of_pod(workload: &Workload, card: &PodCard, now: SimTime) -> Option<Symptom> {
    // A Pod that has failed stays listed, but is old news once it is replaced or given up.
    let is_settled = match workload.progress {
        Progress::Ready { ready, wanted } => ready >= wanted,
        Progress::Done { has_failed, .. } => has_failed,
        _ => false,
    };
    let pod = card.id.clone();
    Some(match card.mark {
        Mark::Terminating => Symptom::Terminating { pod },
        Mark::Ready if card.restarts > 1 && now.since(card.since) < STABLE_TIME => {
            Symptom::Unstable { pod }
        }
        Mark::Starting | Mark::Unknown => Symptom::Unready { pod },
        _ if workload.mark.is_well() || card.has_ended && is_settled => return None,
        Mark::Broken => Symptom::Failing { pod, status: card.status.clone() },
        Mark::Waiting => Symptom::Unscheduled { pod, has_reasons: !card.refusals.is_empty() },
        _ => return None,
    })
}

fn namespaces(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    for band in &picture.bands {
        if band.ending.as_ref().is_some_and(|finalizers| !finalizers.is_empty()) {
            symptoms.push(Symptom::Held { namespace: band.id.clone() });
        }
        let rest = band.rest.spread.all;
        if !band.is_system && !rest.is_well() {
            symptoms.push(Symptom::Unlisted {
                namespace: band.id.clone(),
                pods: rest.count - rest.well,
            });
        }
    }
}

fn services(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    for service in picture.services() {
        let id = service.id.clone();
        if service.gap == Some(Gap::PicksNoPod) {
            symptoms.push(Symptom::LeadsNowhere { service: id });
        } else if service.has_wrong_port()
            || matches!(service.gap, Some(Gap::NoPort(_) | Gap::Missing))
        {
            symptoms.push(Symptom::Misrouted { service: id });
        }
    }
    for attempt in picture
        .workloads()
        .flat_map(|workload| &workload.calls)
        .filter_map(|call| call.failed.clone())
    {
        symptoms.push(Symptom::Call {
            pod: attempt.pod,
            service: attempt.service,
            url: attempt.url,
        });
    }
}

/// While a Pod starts or stops, its controller may be right to wait.
fn shortages(picture: &Picture, symptoms: &mut Vec<Symptom>) {
    for workload in picture.workloads().filter(|it| it.missing > 0 && it.spread.all.is_well()) {
        symptoms
            .push(Symptom::Lacking { workload: workload.id.clone(), missing: workload.missing });
    }
}
