//! A fast start reaches a settled cluster without simulating the way there in detail.
//!
//! All components run, so any workload ends as it would otherwise. They leave out what only shows
//! in passing: Normal Events, the trace, the states of a Node before it is ready, the statuses of a
//! Pod before its first container, and the time that scheduling, pulls and starts take. They know
//! nothing of a fast start: they are given another [`Tuning`](podlab_client::Tuning).

use podlab_apiserver::{CallId, WatchEvent, WatchEventKind};
use podlab_client::Incoming;
use podlab_controllers::node_ipam::CidrSet;
use podlab_controllers::ttl::TtlController;
use podlab_engine::trace::Recording;
use podlab_engine::{CauseId, SimDuration, SortedMap};
use podlab_kubelet::NodePreset;
use podlab_model::Kind;

use crate::actor::{Actor, ActorId, Role};
use crate::boot::manager_options;
use crate::control_plane::node::ControlPlaneNode;
use crate::control_plane::transport::OpenCall;
use crate::nodes::Nodes;
use crate::signal::Signal;
use crate::spec::ClusterSpec;
use crate::state::Cluster;
use crate::timeline::Timeline;

/// A kubelet gets the Pods of this span at once and starts them in a row, while its node is in the
/// processor's cache.
const BATCH_TIME: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Debug, Default)]
pub(crate) struct FastStart {
    pub(crate) is_on: bool,
    /// Stands for all causes that were not recorded.
    pub(crate) cause: CauseId,
    /// The events that are held back, by kubelet and watch.
    batches: SortedMap<(ActorId, CallId), Vec<WatchEvent>>,
}

impl Cluster {
    /// Calls `setup`, in which the cluster runs as a fast start.
    pub fn with_fast_start<R>(&mut self, setup: impl FnOnce(&mut Self) -> R) -> R {
        let text = "the cluster with fastStart, which records no causes";
        self.fast_start.cause = self.record(CauseId::NONE, "podlab", "set up", "", text);
        let recording = self.trace.set_recording(Recording::Off);
        self.fast_start.switch(true, &mut self.actors, &mut self.control_plane.nodes);

        // Only a kubelet that has not registered yet can take a preset.
        if self.steps == 0 {
            preset_nodes(&mut self.nodes, &self.spec);
        }

        let result = setup(self);
        self.fast_start.switch(false, &mut self.actors, &mut self.control_plane.nodes);
        self.trace.set_recording(recording);
        result
    }
}

impl FastStart {
    fn switch(&mut self, is_on: bool, actors: &mut [Actor], servers: &mut [ControlPlaneNode]) {
        self.is_on = is_on;
        for actor in actors {
            actor.effects.set_fast_start(is_on);
        }
        for node in servers {
            node.server.set_fast_start(is_on);
        }
    }

    /// Delivers watch events after the delay of their call, or with the batch that they belong to.
    pub(crate) fn deliver_watch(
        &mut self,
        actor: &Actor,
        call: OpenCall,
        events: Vec<WatchEvent>,
        timeline: &mut Timeline<'_>,
    ) {
        // Events join an open batch even after the fast start, or they would overtake it.
        if let Some(batch) = self.batches.get_mut(&(actor.id, call.id)) {
            batch.extend(events);
        } else if self.is_on
            && matches!(actor.role, Role::Kubelet(_))
            && events.iter().any(is_new_pod)
        {
            self.batches.insert((actor.id, call.id), events);
            timeline.schedule_after(
                BATCH_TIME,
                Signal::WatchBatch { actor: actor.id, call_id: call.id },
            );
        } else {
            timeline.deliver(
                actor,
                CauseId::NONE,
                Incoming::Watch { ticket: call.id, events },
                call.delay,
            );
        }
    }

    pub(crate) fn take_batch(&mut self, actor: ActorId, call_id: CallId) -> Incoming {
        let events = self.batches.remove(&(actor, call_id)).expect("a batch has one signal");
        Incoming::Watch { ticket: call_id, events }
    }
}

/// Gives each kubelet what the IPAM and TTL controllers would write, which saves three writes
/// of its Node.
fn preset_nodes(nodes: &mut Nodes, spec: &ClusterSpec) {
    let options = manager_options(spec);
    let mut ranges = CidrSet::new(options.cluster_cidr, options.node_mask);
    let annotation = TtlController::annotation_for(nodes.indices().count());
    for index in nodes.indices() {
        let Some(range) = ranges.allocate_next() else { return };
        let preset = NodePreset { pod_cidr: ranges.cidr(range), annotation: annotation.clone() };
        nodes[index].kubelet.set_node_preset(preset);
    }
}

fn is_new_pod(event: &WatchEvent) -> bool {
    event.kind == WatchEventKind::Added && event.object.kind() == Kind::Pod
}
