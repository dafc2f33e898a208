//! The one sentence below the picture: the gravest trouble, or else the latest change.

use std::sync::Arc;

use serde::Serialize;

use podlab_cluster::{ComponentName, EndedRequest};
use podlab_engine::SimTime;

use crate::Picture;
use crate::access::Subject;
use crate::band::Band;
use crate::claim::DiskFault;
use crate::client::Loss;
use crate::control_plane::{Ailment, PARTS, Quorum};
use crate::echo::Echo;
use crate::forbidden::Forbidden;
use crate::lane::{NodeState, Power};
use crate::mark::{Id, Mark};
use crate::obstacle::Obstacle;
use crate::pod::{Hindrance, PodCard};
use crate::service::Gap;
use crate::workload::{Denial, Progress, Workload};

#[derive(Clone, Debug, Serialize)]
pub struct News {
    /// Since when it is so, if the cluster knows.
    pub at: Option<SimTime>,
    pub what: Headline,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Headline {
    Echo(Echo),
    NoQuorum(Quorum),
    /// This part of the control plane works on no machine.
    Idle(ComponentName),
    Ailing {
        part: ComponentName,
        machine: Arc<str>,
        ailment: Ailment,
    },
    Losing {
        client: Arc<str>,
        extent: Extent,
        /// `None` in a picture that keeps a secret.
        loss: Option<Loss>,
        obstacle: Option<Obstacle>,
    },
    Forbidden {
        subject: Subject,
        forbidden: Forbidden,
    },
    NoDisk {
        pod: Id,
        fault: DiskFault,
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
    JobFailed {
        job: Id,
        reason: Option<String>,
    },
    /// A deleted namespace waits for finalizers.
    Held {
        namespace: Id,
    },
    Preempted {
        pod: Id,
    },
    LeadsNowhere {
        service: Id,
    },
    Lacking {
        workload: Id,
        missing: u32,
    },
    /// A newer Pod is ready, so an old one may go.
    Replaced {
        old: Id,
        new: Id,
    },
    Stopping {
        pod: Id,
    },
    Starting {
        pod: Id,
        node: Arc<str>,
    },
    Ready {
        pod: Id,
        node: Arc<str>,
    },
    Completed {
        pod: Id,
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

impl News {
    pub(crate) fn of(picture: &Picture) -> Option<Self> {
        let sources = [
            own_request,
            control_plane,
            loss,
            disk,
            node,
            denial,
            forbidden,
            failed_job,
            failing_pod,
            held_namespace,
            gap,
            lack,
            selection,
            latest_change,
        ];
        sources.into_iter().find_map(|source| source(picture))
    }
}

fn undated(what: Headline) -> News {
    News { at: None, what }
}

/// What another team's namespace lacks is no news while the picture is about this one.
fn near_subject(picture: &Picture) -> impl Iterator<Item = &Workload> {
    let has_subject = picture.groups().any(|group| group.is_subject);
    let bands = picture.bands.iter();
    bands.filter(move |it| it.has_subject || it.is_system || !has_subject).flat_map(Band::workloads)
}

fn own_request(picture: &Picture) -> Option<News> {
    let journey = picture.journey()?;
    Some(News { at: Some(journey.at), what: Headline::Echo(Echo::Request(journey.clone())) })
}

/// What has become of the selected Pods since then is the better news.
fn selection(picture: &Picture) -> Option<News> {
    let echo @ Echo::Selection { at, .. } = picture.echo.as_ref()? else { return None };
    let is_latest = picture.pods().all(|pod| pod.since <= *at && pod.mark.is_well());
    is_latest.then(|| undated(Headline::Echo(echo.clone())))
}

fn control_plane(picture: &Picture) -> Option<News> {
    let plane = picture.control_plane.as_ref()?;
    if !plane.quorum.holds() {
        return Some(undated(Headline::NoQuorum(plane.quorum)));
    }
    PARTS.into_iter().find_map(|part| {
        let mut ailments = plane.machines.iter().zip(plane.ailments(part));
        let ailing = ailments.find_map(|(machine, ailment)| {
            Some(Headline::Ailing { part, machine: Arc::clone(&machine.name), ailment: ailment? })
        });
        ailing.or((!plane.works(part)).then_some(Headline::Idle(part))).map(undated)
    })
}

fn loss(picture: &Picture) -> Option<News> {
    let losing = picture.clients().filter_map(|client| Some((client, client.traffic.loss?)));
    let (client, loss) = losing.max_by_key(|(client, _)| (client.losing_since, client.rate))?;

    // Measured rates flicker around the one that the client was given.
    let of = u64::from(client.rate);
    let lost = (client.traffic.lost * of).div_ceil(client.traffic.total().max(1));
    let obstacle = client.obstacle.clone();
    let has_lasted =
        client.losing_since.is_some_and(|at| at + EndedRequest::KEPT_FOR <= picture.now);
    let extent = match client.traffic.answered {
        0 if has_lasted || client.traffic.lost > 1 => Extent::All,
        _ if lost < of => Extent::Part { lost, of },
        _ => Extent::Some,
    };
    let what =
        Headline::Losing { client: Arc::clone(&client.name), extent, loss: Some(loss), obstacle };
    Some(News { at: client.losing_since, what })
}

fn disk(picture: &Picture) -> Option<News> {
    let mounts = picture.workloads().flat_map(|it| &it.claims).flat_map(|claim| &claim.mounts);
    mounts.into_iter().find_map(|mount| {
        let what = Headline::NoDisk { pod: mount.pod.clone(), fault: mount.fault.clone()? };
        Some(News { at: picture.pods().find(|pod| pod.id == mount.pod).map(|it| it.since), what })
    })
}

fn node(picture: &Picture) -> Option<News> {
    picture.lanes.iter().enumerate().find_map(|(index, lane)| {
        let node = lane.node.clone();
        if lane.state != NodeState::NotReady {
            let is_unnoticed = lane.power != Power::On && lane.state != NodeState::Unregistered;
            return is_unnoticed.then(|| undated(Headline::Unnoticed { node, power: lane.power }));
        }

        let tallies = picture.workloads().map(|workload| workload.spread.lanes[index]);
        let doubted = tallies.filter(|tally| tally.worst >= Some(Mark::Unknown));
        let pods = doubted.map(|tally| tally.count - tally.well).sum();
        Some(News { at: lane.since, what: Headline::NodeNotReady { node, pods } })
    })
}

fn denial(picture: &Picture) -> Option<News> {
    near_subject(picture).find_map(|it| {
        Some(undated(Headline::Denied { workload: it.id.clone(), denial: it.denial? }))
    })
}

fn forbidden(picture: &Picture) -> Option<News> {
    picture.access.holders.iter().find_map(|holder| {
        let forbidden = holder.forbidden.clone()?;
        // A Pod that tries again and again would make the time run.
        let at = forbidden.pod.is_none().then_some(forbidden.at);
        Some(News { at, what: Headline::Forbidden { subject: holder.subject.clone(), forbidden } })
    })
}

fn failed_job(picture: &Picture) -> Option<News> {
    let has_failed =
        |it: &&Workload| matches!(it.progress, Progress::Done { has_failed: true, .. });
    let job = picture.workloads().find(has_failed)?;

    // It stays failed, so it is news only until another Pod changes.
    let at = job.pods.iter().map(|pod| pod.since).max();
    let what = Headline::JobFailed { job: job.id.clone(), reason: job.failure.clone() };
    picture.pods().all(|pod| Some(pod.since) <= at).then_some(News { at, what })
}

fn held_namespace(picture: &Picture) -> Option<News> {
    let band =
        picture.bands.iter().find(|it| it.ending.as_ref().is_some_and(|it| !it.is_empty()))?;
    Some(undated(Headline::Held { namespace: band.id.clone() }))
}

fn failing_pod(picture: &Picture) -> Option<News> {
    let unwell = picture.workloads().filter(|it| !it.mark.is_well()).flat_map(|workload| {
        // A Pod that has failed stays listed, but is old news once it is replaced or given up.
        let is_settled = match workload.progress {
            Progress::Ready { ready, wanted } => ready >= wanted,
            Progress::Done { has_failed, .. } => has_failed,
            _ => false,
        };
        workload.pods.iter().filter(move |pod| !(pod.has_ended && is_settled))
    });
    let stuck = unwell.filter(|pod| matches!(pod.mark, Mark::Broken | Mark::Waiting));
    let pod = stuck.max_by_key(|pod| pod.since)?;

    let what = match pod.mark {
        Mark::Broken => Headline::Failing { pod: pod.id.clone(), status: pod.status.clone() },
        _ => Headline::Unscheduled { pod: pod.id.clone(), has_reasons: !pod.refusals.is_empty() },
    };
    Some(News { at: Some(pod.since), what })
}

fn gap(picture: &Picture) -> Option<News> {
    let service = picture.services().find(|service| service.gap == Some(Gap::PicksNoPod))?;
    Some(undated(Headline::LeadsNowhere { service: service.id.clone() }))
}

/// While a Pod starts or stops, its controller may be right to wait.
fn lack(picture: &Picture) -> Option<News> {
    let workload = near_subject(picture).find(|it| it.missing > 0 && it.spread.all.is_well())?;
    Some(undated(Headline::Lacking { workload: workload.id.clone(), missing: workload.missing }))
}

fn latest_change(picture: &Picture) -> Option<News> {
    let own = picture.bands.iter().filter(|band| !band.is_system).flat_map(|band| band.workloads());
    let pods = own.flat_map(|workload| workload.pods.iter().map(move |pod| (workload, pod)));
    // Times have whole seconds. Within one, an end tells more than the start that it has allowed.
    let (workload, card) = pods
        .filter(|(_, pod)| pod.mark != Mark::Veiled)
        .max_by_key(|(_, pod)| (pod.since, pod.mark == Mark::Terminating))?;

    let pod = card.id.clone();
    let what = match card.mark {
        _ if card.hindrance == Some(Hindrance::Preempted) => Headline::Preempted { pod },
        Mark::Terminating => match successor(workload, card) {
            Some(new) => Headline::Replaced { old: pod, new: new.id.clone() },
            None => Headline::Stopping { pod },
        },
        Mark::Done => Headline::Completed { pod },
        Mark::Ready => Headline::Ready { pod, node: card.node.clone()? },
        Mark::Starting => Headline::Starting { pod, node: card.node.clone()? },
        _ => return None,
    };
    Some(News { at: Some(card.since), what })
}

/// The Pod of the newest ReplicaSet that last became ready, for a Pod of an older one.
fn successor<'p>(workload: &'p Workload, old: &PodCard) -> Option<&'p PodCard> {
    let is_rolling = matches!(workload.progress, Progress::Ready { .. }) && old.set > Some(0);
    let new = workload.pods.iter().filter(|pod| pod.set == Some(0) && pod.mark == Mark::Ready);
    new.filter(|pod| is_rolling && pod.since <= old.since).max_by_key(|pod| pod.since)
}
