//! What is wrong in the cluster now. Each cause counts once: the Pods on a dead node, and the
//! requests that fail because of a broken Service, are side effects and not problems of their own.

use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_lab::recording::{Ailment, Fact, Phase, State, Subject};
use podlab_model::{Kind, ObjectKey};
use podlab_picture::Mark;
use podlab_picture::band::Group;
use podlab_picture::claim::{Claim, DiskFault};
use podlab_picture::client::Client;
use podlab_picture::control_plane::ControlPlane;
use podlab_picture::lane::{Lane, NodeState, Power};
use podlab_picture::pod::{Hindrance, PodCard};
use podlab_picture::service::{Gap, Service};
use podlab_picture::workload::{Denial, Progress, Workload};

use super::scene::{Scene, node_key};

/// A Pod that is starting may fail its probes or wait for its volume for this long.
const START_TIME: SimDuration = SimDuration::from_secs(10);
/// A Pod without a node has been overlooked by the scheduler after this long.
const SCHEDULING_TIME: SimDuration = SimDuration::from_secs(2);

pub(super) struct Problem<'s> {
    pub(super) kind: ProblemKind<'s>,
    /// When it began or last got worse; zero if it was there from the start.
    pub(super) since: SimTime,
}

/// In the order of [`Self::rank`].
pub(super) enum ProblemKind<'s> {
    ControlPlane(&'s ControlPlane),
    Node(&'s Lane),
    Claim(&'s Claim),
    Rejected(&'s Workload, Denial),
    Unschedulable(&'s Workload, &'s PodCard),
    Failing(&'s Workload, &'s PodCard),
    FailedJob(&'s Workload),
    Service(&'s Service),
    Rollout(&'s Workload),
    Stopping(&'s Workload, &'s PodCard),
    Starting(&'s Workload),
    Requests(&'s Client),
    Slow { millis: u64 },
}

impl<'s> ProblemKind<'s> {
    /// Causes come before their effects.
    fn rank(&self) -> u8 {
        match self {
            Self::ControlPlane(_) => 0,
            Self::Node(_) => 1,
            Self::Claim(_) => 2,
            Self::Rejected(..)
            | Self::Unschedulable(..)
            | Self::Failing(..)
            | Self::FailedJob(_) => 3,
            Self::Service(_) => 4,
            Self::Rollout(_) | Self::Stopping(..) => 5,
            Self::Starting(_) => 6,
            Self::Requests(_) | Self::Slow { .. } => 7,
        }
    }

    /// Whether Kubernetes ends it without help.
    pub(super) fn is_transient(&self) -> bool {
        matches!(self, Self::Rollout(_) | Self::Stopping(..) | Self::Starting(_))
    }

    /// Whether it only follows from a result that is more interesting, such as a Pod's exit.
    pub(super) fn is_aftermath(&self) -> bool {
        matches!(self, Self::Starting(_) | Self::Requests(_) | Self::Slow { .. })
    }

    pub(super) fn workload(&self) -> Option<&'s Workload> {
        match self {
            Self::Rejected(workload, _)
            | Self::Unschedulable(workload, _)
            | Self::Failing(workload, _)
            | Self::FailedJob(workload)
            | Self::Rollout(workload)
            | Self::Stopping(workload, _)
            | Self::Starting(workload) => Some(workload),
            _ => None,
        }
    }

    /// Whether a user who selects this object wants to read about it.
    pub(super) fn concerns(&self, scene: &Scene<'_>, key: &ObjectKey) -> bool {
        let owner = scene.workload(key);
        match self {
            Self::ControlPlane(_) => scene.master(key).is_some(),
            Self::Node(lane) => {
                let is_there = |pod: &PodCard| pod.node.as_ref() == Some(&lane.node.name);
                lane.node.0 == *key
                    || scene.pod(key).is_some_and(is_there)
                    || key.kind != Kind::Pod && owner.is_some_and(|it| it.pods.iter().any(is_there))
            }
            Self::Claim(claim) => {
                owner.is_some_and(|it| it.claims.iter().any(|own| own.id == claim.id))
                    || claim.id.0 == *key
            }
            Self::Rejected(workload, Denial::Quota) if key.kind == Kind::ResourceQuota => {
                key.namespace == workload.id.namespace
            }
            Self::Service(service) => service.id.0 == *key,
            Self::Requests(_) | Self::Slow { .. } => key.kind == Kind::Service,
            _ => self.workload().is_some_and(|workload| {
                owner.is_some_and(|it| it.id == workload.id)
                    || scene.service(key).is_some_and(|it| it.picked.contains(&workload.id))
            }),
        }
    }
}

/// The most fundamental first, and among equals the latest.
pub(super) fn all<'s>(scene: &'s Scene<'_>) -> Vec<Problem<'s>> {
    let mut problems = Vec::from_iter(of_control_plane(scene));
    problems.extend(scene.picture.lanes.iter().filter_map(|lane| of_node(scene, lane)));
    problems.extend(scene.claims().filter_map(|claim| of_claim(scene, claim)));

    for band in &scene.picture.bands {
        for group in &band.groups {
            let mut own =
                Vec::from_iter(group.workloads.iter().filter_map(|it| of_workload(scene, it)));
            own.retain(|problem| !(band.is_system && problem.kind.is_transient()));
            let services = group.services.iter().filter_map(|it| of_service(scene, it, group));
            problems.extend(services.chain(own));
        }
    }

    if problems.iter().all(|problem| problem.kind.is_transient()) {
        problems.extend(of_requests(scene));
    }
    problems.stable_sort_by_key(|problem| (problem.kind.rank(), std::cmp::Reverse(problem.since)));
    problems
}

fn of_control_plane<'s>(scene: &'s Scene<'_>) -> Option<Problem<'s>> {
    let plane = scene.picture.control_plane.as_ref()?;
    let is_read_only = scene.state_of(&Subject::Api).is_some_and(|it| it.has(Ailment::ReadOnly));
    let has_silent = plane.machines.iter().any(|machine| machine.power != Power::On);
    if plane.is_well() && !is_read_only && !has_silent {
        return None;
    }

    // A stopped component and a slow disk have no lane, but the fault that caused them has a line.
    let names_master = |fact: &Fact| match fact {
        Fact::Fault { target, .. } => plane.machines.iter().any(|it| target.contains(&*it.name)),
        _ => false,
    };
    let lines =
        scene.recording().map_or(&[][..], |it| it.lines_in(scene.period_since(SimTime::ZERO)));
    let fault_at = lines.iter().rfind(|line| names_master(&line.fact)).map(|line| line.at);

    let leaders = podlab_picture::control_plane::PARTS.map(Subject::Leader);
    let changes = leaders.iter().chain([&Subject::Api]).map(|subject| scene.changed_at(subject));
    let since = changes.chain(fault_at).max().unwrap_or(SimTime::ZERO);
    Some(Problem { kind: ProblemKind::ControlPlane(plane), since })
}

fn of_node<'s>(scene: &Scene<'_>, lane: &'s Lane) -> Option<Problem<'s>> {
    let subject = Subject::Node(lane.node.name.clone());
    let is_unhealthy = lane.power != Power::On
        || !matches!(lane.state, NodeState::Ready | NodeState::Forbidden | NodeState::Unregistered)
        || scene.state_of(&subject).is_some_and(|state| state.has(Ailment::MachineOut));
    let is_master = scene.master(&node_key(&lane.node.name)).is_some();

    let since = scene.changed_at(&subject);
    (is_unhealthy && !is_master).then_some(Problem { kind: ProblemKind::Node(lane), since })
}

fn of_claim<'s>(scene: &Scene<'_>, claim: &'s Claim) -> Option<Problem<'s>> {
    let subject = Subject::Claim(claim.id.0.clone());
    let is_unhealthy =
        is_full(scene, claim) || matches!(claim.status.as_deref(), Some("Terminating" | "Lost"));
    is_unhealthy
        .then(|| Problem { kind: ProblemKind::Claim(claim), since: scene.changed_at(&subject) })
}

pub(super) fn is_full(scene: &Scene<'_>, claim: &Claim) -> bool {
    let state = scene.state_of(&Subject::Claim(claim.id.0.clone()));
    state.is_some_and(|state| state.has(Ailment::Full)) || claim.fault == Some(DiskFault::Full)
}

fn of_workload<'s>(scene: &Scene<'_>, workload: &'s Workload) -> Option<Problem<'s>> {
    let subject = Subject::Workload(workload.id.0.clone());
    let changed_at = scene.changed_at(&subject);
    if let Some(denial) = workload.denial {
        return Some(Problem { kind: ProblemKind::Rejected(workload, denial), since: changed_at });
    }
    if matches!(workload.progress, Progress::Done { has_failed: true, .. }) {
        return Some(Problem { kind: ProblemKind::FailedJob(workload), since: changed_at });
    }

    let pods =
        workload.pods.iter().filter(|pod| pod.node.as_ref().is_none_or(|it| !scene.is_silent(it)));
    let of_pod = |pod: &'s PodCard| {
        let kind = if pod.mark == Mark::Terminating {
            ProblemKind::Stopping(workload, pod)
        } else if is_unschedulable(scene, pod) {
            ProblemKind::Unschedulable(workload, pod)
        } else if is_failing(scene, pod) {
            ProblemKind::Failing(workload, pod)
        } else if matches!(pod.mark, Mark::Starting | Mark::Waiting) {
            ProblemKind::Starting(workload)
        } else {
            return None;
        };
        Some(Problem { kind, since: unhealthy_since(scene, pod) })
    };
    let of_pods = pods.filter_map(of_pod);
    let worst =
        of_pods.min_by_key(|problem| (problem.kind.rank(), std::cmp::Reverse(problem.since)))?;

    let replicas = scene.state_of(&subject).and_then(State::replicas);
    if worst.kind.is_transient() && replicas.is_some_and(|it| it.open_rollouts > 0 && !it.is_new) {
        return Some(Problem { kind: ProblemKind::Rollout(workload), since: worst.since });
    }
    Some(worst)
}

fn is_unschedulable(scene: &Scene<'_>, pod: &PodCard) -> bool {
    let is_overdue = scene.now().since(pod.since) >= SCHEDULING_TIME;
    pod.node.is_none() && !pod.has_ended && (!pod.refusals.is_empty() || is_overdue)
}

fn is_failing(scene: &Scene<'_>, pod: &PodCard) -> bool {
    let state = scene.state_of(&Subject::Pod(pod.id.0.clone())).and_then(State::pod);
    let is_held_up = matches!(
        pod.hindrance,
        Some(
            Hindrance::Fails(_)
                | Hindrance::LacksDisk
                | Hindrance::LacksConfig
                | Hindrance::FailedMount
        )
    );
    pod.mark == Mark::Broken && !pod.has_ended
        || pod.mark != Mark::Ready && state.is_some_and(|state| state.phase == Phase::Failing)
        || pod.mark != Mark::Ready && is_held_up && scene.now().since(pod.since) >= START_TIME
}

/// A Pod in a crash loop is ready now and then, and that does not start a new problem.
fn unhealthy_since(scene: &Scene<'_>, pod: &PodCard) -> SimTime {
    let subject = Subject::Pod(pod.id.0.clone());
    let Some((recording, lane)) = scene.recording().zip(scene.lane_of(&subject)) else {
        return SimTime::ZERO;
    };

    let mut since = SimTime::ZERO;
    let mut was_healthy = false;
    for span in recording[lane].spans.iter().take_while(|span| span.from <= scene.now()) {
        let state = span.state.pod();
        let is_leaving = state.is_some_and(|it| it.phase == Phase::Leaving);
        if was_healthy || is_leaving && pod.mark == Mark::Terminating && since < span.from {
            since = span.from;
        }
        was_healthy = state.is_none_or(|it| it.phase == Phase::Ready && it.restarts < 2);
    }
    since
}

fn of_service<'s>(scene: &Scene<'_>, service: &'s Service, group: &Group) -> Option<Problem<'s>> {
    let subject = Subject::Service(service.id.0.clone());
    let is_misrouted =
        matches!(scene.state_of(&subject), Some(State::Endpoints { is_misrouted: true, .. }));
    // A Pod without a readiness probe has a closed port for a moment while it starts.
    let has_settled =
        |pod: &PodCard| pod.mark == Mark::Ready && scene.now().since(pod.since) >= START_TIME;
    let has_wrong_port = is_misrouted
        || service.has_wrong_port()
            && group.workloads.iter().flat_map(|it| &it.pods).all(has_settled);

    let is_broken = has_wrong_port
        || matches!(service.gap, Some(Gap::PicksNoPod | Gap::NoPort(_) | Gap::Missing));
    is_broken
        .then(|| Problem { kind: ProblemKind::Service(service), since: scene.changed_at(&subject) })
}

fn of_requests<'s>(scene: &'s Scene<'_>) -> Option<Problem<'s>> {
    if let Some(client) = scene.picture.clients().find(|client| client.traffic.lost > 0) {
        let since = client.losing_since.unwrap_or(scene.now());
        return Some(Problem { kind: ProblemKind::Requests(client), since });
    }

    let mut latencies = (0..scene.recording()?.clients.len()).map(Subject::Latency);
    latencies.find_map(|subject| match scene.state_of(&subject)? {
        State::Latency { millis, is_slow: true } => Some(Problem {
            kind: ProblemKind::Slow { millis: *millis },
            since: scene.changed_at(&subject),
        }),
        _ => None,
    })
}
