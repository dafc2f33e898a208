//! Puts each problem under its cause, so that a dead node is one row and not five.
//!
//! A problem follows from another if the chain of *why* passes through that one's object.

use std::sync::Arc;

use podlab_cluster::trace::Source;
use podlab_engine::Sort;
use podlab_explain::diagnosis::{Diagnosis, Health, Subject, diagnose};
use podlab_lab::recording::{self, Machine, State};
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, ObjectKey};
use podlab_picture::Id;
use podlab_picture::lane::Power;
use podlab_picture::problem::{self, Extent, Problem};
use podlab_picture::quota::Quota;
use podlab_picture::workload::Denial;

use super::masters;
use crate::dashboard::scene::{Scene, node_key};

/// *why* is asked about no more problems than these, so that a frame stays quick.
const DIAGNOSES_MAX: usize = 16;

pub(super) struct Member {
    pub(super) problem: Problem,
    /// `None` for a problem that is its own cause, and while causes are secret.
    pub(super) diagnosis: Option<Diagnosis>,
}

pub(super) struct Group {
    pub(super) head: Member,
    /// The same thing again, such as other Pods of the workload, or the masters of a lost quorum.
    pub(super) peers: Vec<Problem>,
    pub(super) effects: Vec<Problem>,
}

/// What a problem has to do with an earlier or a later one in the list.
#[derive(Clone, Copy)]
enum Tie {
    PeerOf(usize),
    EffectOf(usize),
}

pub(super) fn groups(scene: &Scene<'_>) -> Vec<Group> {
    let mut problems = problem::all(&scene.picture);
    for recorded in recorded_problems(scene).into_iter().chain(undrawn_problems(scene, &problems)) {
        if !problems
            .iter()
            .any(|known| object_of(known).is_some() && object_of(known) == object_of(&recorded))
        {
            problems.push(recorded);
        }
    }
    problems.retain(|problem| is_listed(scene, problem));
    problems.stable_sort_by_key(rank);

    let mut members: Vec<Member> = Vec::new();
    let mut ties: Vec<Option<Tie>> = Vec::new();
    let mut asked = 0;
    for problem in problems {
        let tie = obvious_tie(scene, &problem, &members, &ties);
        let may_ask = tie.is_none() && !scene.is_secret() && asked < DIAGNOSES_MAX;
        let diagnosis = subject_of(scene, &problem)
            .filter(|_| may_ask)
            .map(|subject| diagnose(scene.cluster, &subject));
        asked += usize::from(diagnosis.is_some());

        // An old call, or the closed port of a Pod that is starting, proves nothing about the present.
        let needs_proof = matches!(problem, Problem::Call { .. } | Problem::Misrouted { .. });
        if needs_proof && diagnosis.as_ref().is_none_or(|found| found.health != Health::Unwell) {
            continue;
        }
        members.push(Member { problem, diagnosis });
        ties.push(tie);
    }

    for index in 0..members.len() {
        if ties[index].is_none() {
            ties[index] = tie_by_diagnosis(scene, index, &members, &ties);
        }
    }
    let mut groups = collect(members, &ties);
    share_total_losses(&mut groups);
    groups
}

/// If a call fails for another reason too, a cause may explain only some of a client's losses.
fn share_total_losses(groups: &mut [Group]) {
    let has_call = |group: &Group| {
        let mut problems = [&group.head.problem].into_iter().chain(&group.effects);
        problems.any(|problem| matches!(problem, Problem::Call { .. }))
    };
    let with_call = Vec::from_iter(groups.iter().map(has_call));

    for (index, group) in groups.iter_mut().enumerate() {
        let is_machine =
            matches!(group.head.problem, Problem::Unnoticed { .. } | Problem::NodeNotReady { .. });
        let has_rival = with_call.iter().enumerate().any(|(other, fails)| other != index && *fails);
        for effect in group.effects.iter_mut().filter(|_| is_machine && has_rival) {
            if let Problem::Losing { extent, .. } = effect {
                *extent = Extent::Some;
            }
        }
    }
}

/// What only a recording knows: a picture has no past, and does not look into machines.
fn recorded_problems(scene: &Scene<'_>) -> Vec<Problem> {
    let Some(recording) = scene.recording().filter(|_| !scene.is_secret()) else {
        return Vec::new();
    };
    let state_of = |subject| scene.state_of(&subject);

    let mut problems = Vec::new();
    for (index, client) in recording.clients.iter().enumerate() {
        if state_of(recording::Subject::Latency(index)).is_some_and(State::is_unwell) {
            problems.push(Problem::Slow { client: Arc::clone(&client.name) });
        }
    }
    for lane in scene.picture.lanes.iter().filter(|lane| lane.power == Power::On) {
        if state_of(recording::Subject::Node(lane.node.name.clone()))
            == Some(&State::Machine(Machine::NoKubelet))
        {
            problems.push(Problem::Unnoticed { node: lane.node.clone(), power: Power::On });
        }
    }
    for claim in scene.picture.claims() {
        if matches!(
            state_of(recording::Subject::Claim(claim.id.0.clone())),
            Some(State::Claim { is_full: true, .. })
        ) {
            problems.push(Problem::Claim { claim: claim.id.clone() });
        }
    }
    for service in scene.picture.services() {
        if matches!(
            state_of(recording::Subject::Service(service.id.0.clone())),
            Some(State::Endpoints { is_misrouted: true, .. })
        ) {
            problems.push(Problem::Misrouted { service: service.id.clone() });
        }
    }
    problems
}

/// The problems of what has no row in the picture: the system's workloads, and the masters' Nodes.
fn undrawn_problems(scene: &Scene<'_>, known: &[Problem]) -> Vec<Problem> {
    let mut problems = Vec::new();
    for machine in scene.picture.control_plane.iter().flat_map(|plane| &plane.machines) {
        let node = scene.cluster.object(&node_key(&machine.name));
        if node.as_ref().and_then(|node| node.get::<Node>()).is_some_and(|node| !node.is_ready()) {
            problems.push(Problem::NodeNotReady { node: Id(node_key(&machine.name)), pods: 0 });
        }
    }

    // A DaemonSet would only repeat that a machine is down.
    let is_down = |problem: &Problem| {
        matches!(problem, Problem::Master { .. } | Problem::NodeNotReady { .. })
    };
    let has_machine_down = known.iter().chain(&problems).any(is_down);
    for (workload, missing) in scene.picture.bands.iter().flat_map(|band| band.rest.unready.clone())
    {
        if workload.kind != Kind::DaemonSet || !has_machine_down {
            problems.push(Problem::Lacking { workload, missing });
        }
    }
    problems
}

fn is_listed(scene: &Scene<'_>, problem: &Problem) -> bool {
    let is_system = |pod: &Id| {
        scene.picture.bands.iter().any(|band| band.is_system && band.id.name == pod.namespace)
    };
    match problem {
        Problem::Terminating { pod } | Problem::Unstable { pod } => !is_system(pod),
        // A static Pod repeats what the row of its master says.
        Problem::Unready { pod } | Problem::Failing { pod, .. } if is_system(pod) => {
            scene
                .pod(pod)
                .and_then(|card| card.node.as_ref())
                .is_none_or(|node| scene.master(&node_key(node)).is_none())
                || scene.workload(pod).is_some_and(|workload| workload.id.kind == Kind::Deployment)
        }
        Problem::QuotaFull { .. } | Problem::LeadsNowhere { .. } => !scene.is_secret(),
        _ => true,
    }
}

/// Causes come before their effects, and among the Pods of a workload the worst comes first.
fn rank(problem: &Problem) -> u8 {
    match problem {
        _ if masters::is_outage(problem) => 0,
        Problem::Master { .. } => 1,
        Problem::NoQuorum(_) | Problem::Idle(_) | Problem::Ailing { .. } => 2,
        Problem::Unnoticed { .. } | Problem::NodeNotReady { .. } | Problem::Restricted { .. } => 3,
        Problem::Claim { .. } | Problem::Held { .. } => 4,
        Problem::Denied { .. } | Problem::JobFailed { .. } => 5,
        Problem::Failing { .. } | Problem::Unscheduled { .. } => 6,
        Problem::Unready { .. } | Problem::Unstable { .. } | Problem::Lacking { .. } => 7,
        Problem::Terminating { .. } | Problem::QuotaFull { .. } | Problem::Unlisted { .. } => 8,
        Problem::LeadsNowhere { .. } | Problem::Misrouted { .. } => 9,
        Problem::Call { .. } => 10,
        Problem::Losing { .. } | Problem::Unanswered { .. } | Problem::Slow { .. } => 11,
    }
}

/// The object that has the problem.
pub(super) fn object_of(problem: &Problem) -> Option<ObjectKey> {
    match problem {
        Problem::Master { machine } | Problem::Ailing { machine, .. } => Some(node_key(machine)),
        Problem::Unnoticed { node: id, .. }
        | Problem::NodeNotReady { node: id, .. }
        | Problem::Restricted { node: id }
        | Problem::Claim { claim: id }
        | Problem::QuotaFull { quota: id }
        | Problem::Held { namespace: id }
        | Problem::JobFailed { job: id, .. }
        | Problem::Denied { workload: id, .. }
        | Problem::Lacking { workload: id, .. }
        | Problem::LeadsNowhere { service: id }
        | Problem::Misrouted { service: id } => Some(id.0.clone()),
        _ => pod_of(problem).map(|pod| pod.0.clone()),
    }
}

pub(super) fn pod_of(problem: &Problem) -> Option<&Id> {
    match problem {
        Problem::Failing { pod, .. }
        | Problem::Unscheduled { pod, .. }
        | Problem::Unready { pod }
        | Problem::Unstable { pod }
        | Problem::Terminating { pod } => Some(pod),
        _ => None,
    }
}

pub(super) fn client_of(problem: &Problem) -> Option<&Arc<str>> {
    match problem {
        Problem::Losing { client, .. }
        | Problem::Unanswered { client }
        | Problem::Slow { client } => Some(client),
        _ => None,
    }
}

/// What *why* is asked about.
fn subject_of(scene: &Scene<'_>, problem: &Problem) -> Option<Subject> {
    match problem {
        Problem::Losing { client, .. } | Problem::Unanswered { client } => {
            Some(Subject::Load(Arc::clone(client)))
        }
        Problem::Call { pod, url, .. } => Some(Subject::Request {
            from: Source::Pod(pod.namespace.clone(), pod.name.clone()),
            url: url.clone(),
        }),
        Problem::NodeNotReady { node, .. } if scene.is_silent(&node.name) => None,
        Problem::Master { .. }
        | Problem::Ailing { .. }
        | Problem::Unnoticed { .. }
        | Problem::Restricted { .. }
        | Problem::QuotaFull { .. }
        | Problem::Unstable { .. } => None,
        _ => object_of(problem).map(Subject::Object),
    }
}

/// A tie to an earlier problem that needs no diagnosis.
fn obvious_tie(
    scene: &Scene<'_>,
    problem: &Problem,
    earlier: &[Member],
    ties: &[Option<Tie>],
) -> Option<Tie> {
    let find =
        |is_it: &dyn Fn(&Problem) -> bool| earlier.iter().position(|member| is_it(&member.problem));
    if let Some(index) = find(&|other| masters::includes(scene, other, problem)) {
        return Some(Tie::PeerOf(index));
    }
    if let Problem::QuotaFull { quota } = problem {
        // A rejected Pod does not explain why the usage is above the limit.
        if scene.quota(quota).is_some_and(Quota::is_exceeded) {
            return None;
        }
        let is_blocked = |other: &Problem| matches!(other, Problem::Denied { workload, denial: Denial::Quota } if workload.namespace == quota.namespace);
        return find(&is_blocked).map(Tie::PeerOf);
    }

    if let Problem::Lacking { workload, .. } = problem {
        let is_denied = |other: &Problem| matches!(other, Problem::Denied { workload: own, .. } if own == workload);
        return find(&is_denied).map(Tie::PeerOf);
    }

    let pod = pod_of(problem)?;
    let node = scene.pod(pod)?.node.as_ref().map(|name| node_key(name));
    let is_its_node = |other: &Problem| match other {
        Problem::Master { machine } => scene.is_silent(machine) && object_of(other) == node,
        Problem::Unnoticed { .. } | Problem::NodeNotReady { .. } => object_of(other) == node,
        _ => false,
    };
    if let Some(index) = find(&is_its_node) {
        return Some(Tie::EffectOf(index));
    }

    // A Pod that stops for a rollout belongs to it. Otherwise its shutdown is worth its own row.
    let workload = scene.workload(pod)?;
    let kind = |problem: &Problem| match problem {
        Problem::Terminating { .. } | Problem::Unready { .. } if workload.sets.len() > 1 => None,
        _ => Some(std::mem::discriminant(problem)),
    };
    let is_sibling = |(member, tie): (&Member, &Option<Tie>)| {
        let owner = pod_of(&member.problem).and_then(|other| scene.workload(other));
        tie.is_none()
            && owner.is_some_and(|owner| owner.id == workload.id)
            && (kind(&member.problem) == kind(problem)
                || matches!(problem, Problem::Unstable { .. }))
    };
    earlier.iter().zip(ties).position(is_sibling).map(Tie::PeerOf)
}

fn tie_by_diagnosis(
    scene: &Scene<'_>,
    index: usize,
    members: &[Member],
    ties: &[Option<Tie>],
) -> Option<Tie> {
    let own = &members[index];
    let links = own
        .diagnosis
        .iter()
        .filter(|found| found.health != Health::Healthy)
        .flat_map(|found| &found.links);

    // A Pod is Pending because no node takes it, so one restricted node is only a part of the cause.
    let mut pending =
        members.iter().filter(|member| matches!(member.problem, Problem::Unscheduled { .. }));
    let passes_pending = pending
        .any(|member| links.clone().any(|link| is_about(scene, &member.problem, &link.subject)));
    let is_partial = |other: usize| {
        passes_pending && matches!(members[other].problem, Problem::Restricted { .. })
    };
    let others = || {
        (0..members.len()).filter(|other| head_of(*other, ties).0 != index && !is_partial(*other))
    };

    for link in links.skip(1).collect::<Vec<_>>().into_iter().rev() {
        if let Some(cause) =
            others().find(|other| is_about(scene, &members[*other].problem, &link.subject))
        {
            return Some(Tie::EffectOf(cause));
        }
    }

    // Several callers of one Service, and several clients, share a row if their cause is the same.
    let cause = |member: &Member| {
        let found = member.diagnosis.as_ref().filter(|found| found.links.len() > 1);
        found.map(|found| found.cause().finding.id)
    };
    let is_peer = |other: &usize| {
        let is_alike = match (&own.problem, &members[*other].problem) {
            (Problem::Call { service, .. }, Problem::Call { service: other, .. }) => {
                service == other
            }
            (Problem::Losing { .. }, Problem::Losing { .. })
            | (Problem::Unanswered { .. }, Problem::Unanswered { .. })
            | (Problem::Slow { .. }, Problem::Slow { .. }) => true,
            _ => false,
        };
        is_alike && ties[*other].is_none() && cause(own) == cause(&members[*other])
    };
    (0..index).find(is_peer).map(Tie::PeerOf)
}

/// Whether a link in the chain of another problem has arrived at this one.
fn is_about(scene: &Scene<'_>, problem: &Problem, link: &Subject) -> bool {
    let object = object_of(problem);
    match (problem, link) {
        (
            Problem::Call { pod, service, .. },
            Subject::Request { from: Source::Pod(namespace, name), url },
        ) => {
            let caller = |pod: &ObjectKey| scene.workload(pod).map(|workload| &workload.id);
            caller(&ObjectKey::new(Kind::Pod, &**namespace, &**name)) == caller(pod)
                && url.contains(&*service.name)
        }
        (
            Problem::NoQuorum(_) | Problem::Idle(_) | Problem::Ailing { .. },
            Subject::Component { component, .. },
        ) => masters::concerns(problem, *component),
        // A cordoned node can still lose packets, and a Pod that has restarted can still answer.
        (Problem::Restricted { .. }, Subject::Machine(_)) | (Problem::Unstable { .. }, _) => false,
        // A full quota shares the row of one workload, which is not the cause of another's problem.
        (Problem::QuotaFull { .. }, _) => false,
        (_, Subject::Machine(name) | Subject::Component { node: Some(name), .. }) => {
            object == Some(node_key(name))
        }
        (_, Subject::Object(key) | Subject::Volume { pod: key, .. }) => {
            object.as_ref() == Some(key)
        }
        _ => false,
    }
}

/// The problem at the top of its ties, and whether this one is an effect of that.
fn head_of(mut index: usize, ties: &[Option<Tie>]) -> (usize, bool) {
    let mut is_effect = false;
    while let Some(tie) = ties[index] {
        is_effect |= matches!(tie, Tie::EffectOf(_));
        let (Tie::PeerOf(next) | Tie::EffectOf(next)) = tie;
        index = next;
    }
    (index, is_effect)
}

fn collect(members: Vec<Member>, ties: &[Option<Tie>]) -> Vec<Group> {
    let problems = Vec::from_iter(members.iter().map(|member| member.problem.clone()));
    let heads = members.into_iter().enumerate().filter(|(index, _)| ties[*index].is_none());
    let group = |(index, head): (usize, Member)| {
        let tied = |is_effect: bool| {
            let others = (0..problems.len())
                .filter(|other| *other != index && head_of(*other, ties) == (index, is_effect));
            others.map(|other| problems[other].clone()).collect()
        };
        Group { head, peers: tied(false), effects: tied(true) }
    };
    heads.map(group).collect()
}
