//! Puts each symptom under its cause, so that a dead node is one row and not five.
//!
//! A symptom follows from another if the chain of *why* passes through that one's object.

use std::sync::Arc;

use crate::recording::{self, Machine, State};
use podlab_cluster::ComponentName;
use podlab_cluster::trace::Source;
use podlab_engine::Sort;
use podlab_explain::diagnosis::{Diagnosis, Guess, Health, Subject, diagnose_with_guess};
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, ObjectKey};
use podlab_picture::Id;
use podlab_picture::lane::Power;
use podlab_picture::quota::Quota;
use podlab_picture::symptom::{self, Extent, Symptom};
use podlab_picture::workload::Denial;

use super::masters;
use super::sight::{Sight, node_key};

/// *why* is asked about no more symptoms than these, so that a frame stays quick.
const DIAGNOSES_MAX: usize = 16;

#[derive(Clone, Debug)]
pub struct Member {
    pub symptom: Symptom,
    /// `None` for a symptom that is its own cause, and while causes are secret.
    pub diagnosis: Option<Diagnosis>,
    pub(super) guess: Option<Guess>,
}

#[derive(Clone, Debug)]
pub struct Group {
    pub head: Member,
    /// The same thing again, such as other Pods of the workload, or the masters of a lost quorum.
    pub peers: Vec<Symptom>,
    pub effects: Vec<Symptom>,
}

/// What a symptom has to do with an earlier or a later one in the list.
#[derive(Clone, Copy)]
enum Tie {
    PeerOf(usize),
    EffectOf(usize),
}

pub(super) fn groups(sight: &Sight<'_>) -> Vec<Group> {
    let mut symptoms = symptom::all(sight.picture);
    for recorded in recorded_symptoms(sight).into_iter().chain(undrawn_symptoms(sight, &symptoms)) {
        if !symptoms
            .iter()
            .any(|known| object_of(known).is_some() && object_of(known) == object_of(&recorded))
        {
            symptoms.push(recorded);
        }
    }
    symptoms.retain(|symptom| is_listed(sight, symptom));
    symptoms.stable_sort_by_key(rank);

    let mut members: Vec<Member> = Vec::new();
    let mut ties: Vec<Option<Tie>> = Vec::new();
    let mut asked = 0;
    for symptom in symptoms {
        let tie = obvious_tie(sight, &symptom, &members, &ties);
        let may_ask = tie.is_none() && !sight.is_secret && asked < DIAGNOSES_MAX;
        let subject = subject_of(sight, &symptom).filter(|_| may_ask);
        let (diagnosis, guess) =
            subject.map(|subject| diagnose_with_guess(sight.cluster, &subject)).unzip();
        asked += usize::from(diagnosis.is_some());

        // An outage of the control plane does not explain what was refused before it.
        let is_outage = |found: &Diagnosis| {
            found.links.iter().any(|link| {
                matches!(
                    link.subject,
                    Subject::Component {
                        component: ComponentName::KubeScheduler
                            | ComponentName::KubeControllerManager,
                        ..
                    }
                )
            })
        };
        let diagnosis = diagnosis.filter(|found| {
            !(found.health == Health::Unwell && is_outage(found) && was_refused(sight, &symptom))
        });

        // An old call, or the closed port of a Pod that is starting, proves nothing about the present.
        let needs_proof = matches!(symptom, Symptom::Call { .. } | Symptom::Misrouted { .. });
        if needs_proof && diagnosis.as_ref().is_none_or(|found| found.health != Health::Unwell) {
            continue;
        }
        members.push(Member { symptom, diagnosis, guess: guess.flatten() });
        ties.push(tie);
    }

    for index in 0..members.len() {
        if ties[index].is_none() {
            ties[index] = tie_by_diagnosis(sight, index, &members, &ties);
        }
    }
    let mut groups = collect(members, &ties);
    share_total_losses(&mut groups);
    groups
}

/// Whether the scheduler or the API server has already said no to it.
fn was_refused(sight: &Sight<'_>, symptom: &Symptom) -> bool {
    match symptom {
        Symptom::Denied { .. } => true,
        Symptom::Unscheduled { pod, .. } => sight.cluster.object(pod).is_some_and(|pod| {
            pod.to_value()["status"]["conditions"][0]["reason"] == "Unschedulable"
        }),
        _ => false,
    }
}

/// If a call fails for another reason too, a cause may explain only some of a client's losses.
fn share_total_losses(groups: &mut [Group]) {
    let has_call = |group: &Group| {
        let mut symptoms = [&group.head.symptom].into_iter().chain(&group.effects);
        symptoms.any(|symptom| matches!(symptom, Symptom::Call { .. }))
    };
    let with_call = Vec::from_iter(groups.iter().map(has_call));

    for (index, group) in groups.iter_mut().enumerate() {
        let is_machine =
            matches!(group.head.symptom, Symptom::Unnoticed { .. } | Symptom::NodeNotReady { .. });
        let has_rival = with_call.iter().enumerate().any(|(other, fails)| other != index && *fails);
        for effect in group.effects.iter_mut().filter(|_| is_machine && has_rival) {
            if let Symptom::Losing { extent, .. } = effect {
                *extent = Extent::Some;
            }
        }
    }
}

/// What only a recording knows: a picture has no past, and does not look into machines.
fn recorded_symptoms(sight: &Sight<'_>) -> Vec<Symptom> {
    let Some(recording) = sight.recording.filter(|_| !sight.is_secret) else {
        return Vec::new();
    };
    let state_of = |subject| recording.state_at(&subject, sight.picture.now);

    let mut symptoms = Vec::new();
    for (index, client) in recording.clients.iter().enumerate() {
        if state_of(recording::Subject::Latency(index)).is_some_and(State::is_unwell) {
            symptoms.push(Symptom::Slow { client: Arc::clone(&client.name) });
        }
    }
    for lane in sight.picture.lanes.iter().filter(|lane| lane.power == Power::On) {
        if state_of(recording::Subject::Node(lane.node.name.clone()))
            == Some(&State::Machine(Machine::NoKubelet))
        {
            symptoms.push(Symptom::Unnoticed { node: lane.node.clone(), power: Power::On });
        }
    }
    for claim in sight.picture.claims() {
        if matches!(
            state_of(recording::Subject::Claim(claim.id.0.clone())),
            Some(State::Claim { is_full: true, .. })
        ) {
            symptoms.push(Symptom::Claim { claim: claim.id.clone() });
        }
    }
    for service in sight.picture.services() {
        if matches!(
            state_of(recording::Subject::Service(service.id.0.clone())),
            Some(State::Endpoints { is_misrouted: true, .. })
        ) {
            symptoms.push(Symptom::Misrouted { service: service.id.clone() });
        }
    }
    symptoms
}

/// The symptoms of what has no row in the picture: the system's workloads, and the masters' Nodes.
fn undrawn_symptoms(sight: &Sight<'_>, known: &[Symptom]) -> Vec<Symptom> {
    let mut symptoms = Vec::new();
    for machine in sight.picture.control_plane.iter().flat_map(|plane| &plane.machines) {
        let node = sight.cluster.object(&node_key(&machine.name));
        if node.as_ref().and_then(|node| node.get::<Node>()).is_some_and(|node| !node.is_ready()) {
            symptoms.push(Symptom::NodeNotReady { node: Id(node_key(&machine.name)), pods: 0 });
        }
    }

    // A DaemonSet would only repeat that a machine is down.
    let is_down = |symptom: &Symptom| {
        matches!(symptom, Symptom::Master { .. } | Symptom::NodeNotReady { .. })
    };
    let has_machine_down = known.iter().chain(&symptoms).any(is_down);
    for (workload, missing) in sight.picture.bands.iter().flat_map(|band| band.rest.unready.clone())
    {
        if workload.kind != Kind::DaemonSet || !has_machine_down {
            symptoms.push(Symptom::Lacking { workload, missing });
        }
    }
    symptoms
}

fn is_listed(sight: &Sight<'_>, symptom: &Symptom) -> bool {
    let is_system = |pod: &Id| {
        sight.picture.bands.iter().any(|band| band.is_system && band.id.name == pod.namespace)
    };
    match symptom {
        Symptom::Terminating { pod } | Symptom::Unstable { pod } => !is_system(pod),
        // A static Pod repeats what the row of its master says.
        Symptom::Unready { pod } | Symptom::Failing { pod, .. } if is_system(pod) => {
            sight
                .picture
                .pod(pod)
                .and_then(|card| card.node.as_ref())
                .is_none_or(|node| sight.picture.master(&node_key(node)).is_none())
                || sight
                    .picture
                    .workload(pod)
                    .is_some_and(|workload| workload.id.kind == Kind::Deployment)
        }
        Symptom::QuotaFull { .. } | Symptom::LeadsNowhere { .. } => !sight.is_secret,
        _ => true,
    }
}

/// Causes come before their effects, and among the Pods of a workload the worst comes first.
fn rank(symptom: &Symptom) -> u8 {
    match symptom {
        _ if masters::is_outage(symptom) => 0,
        Symptom::Master { .. } => 1,
        Symptom::NoQuorum(_) | Symptom::Idle(_) | Symptom::Ailing { .. } => 2,
        Symptom::Unnoticed { .. } | Symptom::NodeNotReady { .. } | Symptom::Restricted { .. } => 3,
        Symptom::Claim { .. } | Symptom::Held { .. } => 4,
        Symptom::Denied { .. } | Symptom::JobFailed { .. } => 5,
        Symptom::Failing { .. } | Symptom::Unscheduled { .. } => 6,
        Symptom::Unready { .. } | Symptom::Unstable { .. } | Symptom::Lacking { .. } => 7,
        Symptom::Terminating { .. } | Symptom::QuotaFull { .. } | Symptom::Unlisted { .. } => 8,
        Symptom::LeadsNowhere { .. } | Symptom::Misrouted { .. } => 9,
        Symptom::Call { .. } => 10,
        Symptom::Losing { .. } | Symptom::Unanswered { .. } | Symptom::Slow { .. } => 11,
    }
}

/// The object that has the symptom.
#[must_use]
pub fn object_of(symptom: &Symptom) -> Option<ObjectKey> {
    match symptom {
        Symptom::Master { machine } | Symptom::Ailing { machine, .. } => Some(node_key(machine)),
        Symptom::Unnoticed { node: id, .. }
        | Symptom::NodeNotReady { node: id, .. }
        | Symptom::Restricted { node: id }
        | Symptom::Claim { claim: id }
        | Symptom::QuotaFull { quota: id }
        | Symptom::Held { namespace: id }
        | Symptom::JobFailed { job: id, .. }
        | Symptom::Denied { workload: id, .. }
        | Symptom::Lacking { workload: id, .. }
        | Symptom::LeadsNowhere { service: id }
        | Symptom::Misrouted { service: id } => Some(id.0.clone()),
        _ => pod_of(symptom).map(|pod| pod.0.clone()),
    }
}

#[must_use]
pub fn pod_of(symptom: &Symptom) -> Option<&Id> {
    match symptom {
        Symptom::Failing { pod, .. }
        | Symptom::Unscheduled { pod, .. }
        | Symptom::Unready { pod }
        | Symptom::Unstable { pod }
        | Symptom::Terminating { pod } => Some(pod),
        _ => None,
    }
}

#[must_use]
pub fn client_of(symptom: &Symptom) -> Option<&Arc<str>> {
    match symptom {
        Symptom::Losing { client, .. }
        | Symptom::Unanswered { client }
        | Symptom::Slow { client } => Some(client),
        _ => None,
    }
}

/// What *why* is asked about.
fn subject_of(sight: &Sight<'_>, symptom: &Symptom) -> Option<Subject> {
    match symptom {
        Symptom::Losing { client, .. } | Symptom::Unanswered { client } => {
            Some(Subject::Load(Arc::clone(client)))
        }
        Symptom::Call { pod, url, .. } => Some(Subject::Request {
            from: Source::Pod(pod.namespace.clone(), pod.name.clone()),
            url: url.clone(),
        }),
        Symptom::NodeNotReady { node, .. } if sight.is_silent(&node.name) => None,
        Symptom::Master { .. }
        | Symptom::Ailing { .. }
        | Symptom::Unnoticed { .. }
        | Symptom::Restricted { .. }
        | Symptom::QuotaFull { .. }
        | Symptom::Unstable { .. } => None,
        _ => object_of(symptom).map(Subject::Object),
    }
}

/// A tie to an earlier symptom that needs no diagnosis.
fn obvious_tie(
    sight: &Sight<'_>,
    symptom: &Symptom,
    earlier: &[Member],
    ties: &[Option<Tie>],
) -> Option<Tie> {
    let find =
        |is_it: &dyn Fn(&Symptom) -> bool| earlier.iter().position(|member| is_it(&member.symptom));
    if let Some(index) = find(&|other| masters::includes(sight, other, symptom)) {
        return Some(Tie::PeerOf(index));
    }
    if let Symptom::QuotaFull { quota } = symptom {
        // A rejected Pod does not explain why the usage is above the limit.
        if sight.picture.quota(quota).is_some_and(Quota::is_exceeded) {
            return None;
        }
        let is_blocked = |other: &Symptom| matches!(other, Symptom::Denied { workload, denial: Denial::Quota } if workload.namespace == quota.namespace);
        return find(&is_blocked).map(Tie::PeerOf);
    }

    if let Symptom::Lacking { workload, .. } = symptom {
        let is_denied = |other: &Symptom| matches!(other, Symptom::Denied { workload: own, .. } if own == workload);
        return find(&is_denied).map(Tie::PeerOf);
    }

    let pod = pod_of(symptom)?;
    let node = sight.picture.pod(pod)?.node.as_ref().map(|name| node_key(name));
    let is_its_node = |other: &Symptom| match other {
        Symptom::Master { machine } => sight.is_silent(machine) && object_of(other) == node,
        Symptom::Unnoticed { .. } | Symptom::NodeNotReady { .. } => object_of(other) == node,
        _ => false,
    };
    if let Some(index) = find(&is_its_node) {
        return Some(Tie::EffectOf(index));
    }

    // A Pod that stops for a rollout belongs to it. Otherwise its shutdown is worth its own row.
    let workload = sight.picture.workload(pod)?;
    let kind = |symptom: &Symptom| match symptom {
        Symptom::Terminating { .. } | Symptom::Unready { .. } if workload.sets.len() > 1 => None,
        _ => Some(std::mem::discriminant(symptom)),
    };
    let is_sibling = |(member, tie): (&Member, &Option<Tie>)| {
        let owner = pod_of(&member.symptom).and_then(|other| sight.picture.workload(other));
        tie.is_none()
            && owner.is_some_and(|owner| owner.id == workload.id)
            && (kind(&member.symptom) == kind(symptom)
                || matches!(symptom, Symptom::Unstable { .. }))
    };
    earlier.iter().zip(ties).position(is_sibling).map(Tie::PeerOf)
}

fn tie_by_diagnosis(
    sight: &Sight<'_>,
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
        members.iter().filter(|member| matches!(member.symptom, Symptom::Unscheduled { .. }));
    let passes_pending = pending
        .any(|member| links.clone().any(|link| is_about(sight, &member.symptom, &link.subject)));
    let is_partial = |other: usize| {
        passes_pending && matches!(members[other].symptom, Symptom::Restricted { .. })
    };
    let others = || {
        (0..members.len()).filter(|other| head_of(*other, ties).0 != index && !is_partial(*other))
    };

    for link in links.skip(1).collect::<Vec<_>>().into_iter().rev() {
        if let Some(cause) =
            others().find(|other| is_about(sight, &members[*other].symptom, &link.subject))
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
        let is_alike = match (&own.symptom, &members[*other].symptom) {
            (Symptom::Call { service, .. }, Symptom::Call { service: other, .. }) => {
                service == other
            }
            (Symptom::Losing { .. }, Symptom::Losing { .. })
            | (Symptom::Unanswered { .. }, Symptom::Unanswered { .. })
            | (Symptom::Slow { .. }, Symptom::Slow { .. }) => true,
            _ => false,
        };
        is_alike && ties[*other].is_none() && cause(own) == cause(&members[*other])
    };
    (0..index).find(is_peer).map(Tie::PeerOf)
}

/// Whether a link in the chain of another symptom has arrived at this one.
pub(super) fn is_about(sight: &Sight<'_>, symptom: &Symptom, link: &Subject) -> bool {
    let object = object_of(symptom);
    match (symptom, link) {
        (
            Symptom::Call { pod, service, .. },
            Subject::Request { from: Source::Pod(namespace, name), url },
        ) => {
            let caller = |pod: &ObjectKey| sight.picture.workload(pod).map(|workload| &workload.id);
            caller(&ObjectKey::new(Kind::Pod, &**namespace, &**name)) == caller(pod)
                && url.contains(&*service.name)
        }
        (
            Symptom::NoQuorum(_) | Symptom::Idle(_) | Symptom::Ailing { .. },
            Subject::Component { component, .. },
        ) => masters::concerns(symptom, *component),
        // A cordoned node can still lose packets, and a Pod that has restarted can still answer.
        (Symptom::Restricted { .. }, Subject::Machine(_)) | (Symptom::Unstable { .. }, _) => false,
        // A full quota shares the row of one workload, which is not the cause of another's symptom.
        (Symptom::QuotaFull { .. }, _) => false,
        (_, Subject::Machine(name) | Subject::Component { node: Some(name), .. }) => {
            object == Some(node_key(name))
        }
        (_, Subject::Object(key) | Subject::Volume { pod: key, .. }) => {
            object.as_ref() == Some(key)
        }
        _ => false,
    }
}

/// The symptom at the top of its ties, and whether this one is an effect of that.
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
    let symptoms = Vec::from_iter(members.iter().map(|member| member.symptom.clone()));
    let heads = members.into_iter().enumerate().filter(|(index, _)| ties[*index].is_none());
    let group = |(index, head): (usize, Member)| {
        let tied = |is_effect: bool| {
            let others = (0..symptoms.len())
                .filter(|other| *other != index && head_of(*other, ties) == (index, is_effect));
            others.map(|other| symptoms[other].clone()).collect()
        };
        Group { head, peers: tied(false), effects: tied(true) }
    };
    heads.map(group).collect()
}

impl Group {
    pub fn symptoms(&self) -> impl Iterator<Item = &Symptom> {
        [&self.head.symptom].into_iter().chain(&self.peers).chain(&self.effects)
    }

    /// Whether *why* has found something in the way of its head.
    #[must_use]
    pub fn is_unwell(&self) -> bool {
        self.head.diagnosis.as_ref().is_some_and(|found| found.health == Health::Unwell)
    }
}
