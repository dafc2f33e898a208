//! The same cluster without the failure, as the control group of an experiment.
//!
//! What happens there too is not the failure's doing: a Pod that was Pending already, the repair of
//! an earlier failure, the requests that a broken Service loses anyway.

use std::sync::Arc;

use podlab_cluster::{Cluster, is_system_namespace};
use podlab_engine::{SimTime, SortedSet};
use podlab_explain::diagnosis::{Health, Message, Subject, diagnose};
use podlab_model::{Kind, Meta, Pod};

use super::chronicle::{Chronicle, Observation};
use super::control_plane::ControlPlane;
use super::fact::Fact;
use super::objects::Objects;
use super::secrets::Secrets;
use super::sources::Sources;
use super::visitors::is_losing;
use super::writes;
use crate::twin::Twin;

#[derive(Clone)]
pub(super) struct Control {
    pub(super) twin: Twin,
    pub(super) sources: Sources,
    /// The symptoms that it has had from the start, until they are handed over.
    symptoms: Vec<Observation>,
}

impl Control {
    /// `before` is the instant from which the account reads the cluster with the failure.
    pub(super) fn new(mut twin: Twin, before: SimTime) -> Self {
        twin.run_until(before);
        let sources = Sources::of(&twin.cluster);

        // Kubernetes repeats these Events at long intervals, and whenever anything else changes.
        let mut log = Chronicle::log();
        for event in twin.cluster.objects(Kind::Event) {
            writes::tell_standing(before, &event, &sources.objects, &mut log);
        }
        Self { twin, sources, symptoms: log.into_log() }
    }

    /// Runs up to `now`, and returns what has happened on the way.
    pub(super) fn advance(&mut self, now: SimTime) -> Vec<Observation> {
        self.twin.run_until(now);
        let cluster = &self.twin.cluster;

        let mut log = Chronicle::log();
        for action in super::actions(cluster, self.sources.causes_seen) {
            log.tell(action.at, action.fact);
        }
        self.sources.read(cluster, &mut log);
        // Stops are compared Pod by Pod, and not by their sentences.
        self.sources.stops.observe(cluster, None, &mut Chronicle::log());
        self.sources.control_plane.observe(cluster, &mut log);

        [std::mem::take(&mut self.symptoms), log.into_log()].concat()
    }
}

/// Whether something is broken, or is still changing.
#[must_use]
pub fn is_troubled(cluster: &Cluster) -> bool {
    let is_leaving =
        |pod: &Pod| pod.metadata.is_terminating() && !is_system_namespace(pod.metadata.namespace());

    Objects::of(cluster).has_unwell()
        || ControlPlane::of(cluster).unwell().is_some()
        || !absent_machines(cluster).is_empty()
        || cluster.components().iter().any(|component| !component.is_up)
        || cluster.count::<Pod>(is_leaving) > 0
        || cluster.loads().iter().any(|load| is_losing(load, cluster.now()))
}

/// The first thing that is broken in a cluster, in one sentence.
pub(super) fn first_trouble(cluster: &Cluster, sources: &Sources) -> Option<Message> {
    // That nothing can be changed matters more than which machine is to blame.
    if let Some(machine) = absence(cluster).filter(|_| sources.control_plane.is_writable()) {
        return Some(machine.into());
    }

    let losing = cluster.loads().iter().filter(|load| is_losing(load, cluster.now()));
    let subjects = sources.suspects().chain(losing.map(|it| Subject::Load(it.spec.name.clone())));
    let mut found = subjects.map(|subject| diagnose(cluster, &subject));
    found.find(|it| it.health != Health::Healthy).map(|it| it.symptom().finding.clone())
}

/// The same for a cluster that no account reads.
pub(crate) fn trouble_in(cluster: &Cluster) -> Option<Message> {
    first_trouble(cluster, &Sources::of(cluster)).map(|it| Secrets::of(cluster).hide_in(it))
}

fn machines(cluster: &Cluster) -> SortedSet<&Arc<str>> {
    let masters = cluster.control_plane_nodes().iter().map(|it| &it.name);
    masters.chain(cluster.nodes().iter().map(|it| &it.name)).collect()
}

/// The machines that have no power or are cut off.
pub(super) fn absent_machines(cluster: &Cluster) -> SortedSet<Arc<str>> {
    let is_absent = |name: &&Arc<str>| !cluster.is_on(name) || cluster.is_partitioned(name);
    machines(cluster).into_iter().filter(is_absent).cloned().collect()
}

fn absence(cluster: &Cluster) -> Option<Fact> {
    /// A whole rack is not listed.
    const NAMES_MAX: usize = 5;

    let absent = absent_machines(cluster);
    let off = Vec::from_iter(absent.iter().filter(|name| !cluster.is_on(name)).map(|it| &**it));
    match off[..] {
        [] => absent.iter().next().map(|node| Fact::WasCutOff { node: Arc::clone(node) }),
        [node] => Some(Fact::WasOff { node: node.into() }),
        _ if off.len() > NAMES_MAX => {
            Some(Fact::WereOff { nodes: format!("{}, …", off[..NAMES_MAX].join(", ")) })
        }
        _ => Some(Fact::WereOff { nodes: off.join(", ") }),
    }
}
