//! The node lifecycle controller: detects silent nodes, and sets their conditions and taints.
//! NoExecute taints are set one node at a time.
//!
//! Models `pkg/controller/nodelifecycle`. The real one checks nodes every five seconds and polls
//! its taint queue every tenth of a second; here a queued node is synced again when its turn is
//! due.
//!
//! Reading order: [`health`], [`taints`], [`zones`], then this file.

pub mod health;
mod labels;
pub mod taints;
pub mod zones;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, PatchType, Plan,
    Reason, Recorder, Verb, Verdict, reference,
};
use podlab_engine::{FastMap, SimDuration, SimTime, SortedSet};
use podlab_model::coordination::Lease;
use podlab_model::core::{Node, ObjectReference, Taint};
use podlab_model::metav1::MicroTime;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, time};
use serde_json::json;

use crate::calls::{status_update, tagged_call};
use health::{Health, Readiness, readiness, renew_time};
use taints::{NoExecuteTaint, has_no_execute, no_execute_key, other_key};
use zones::{Disruption, Turn, Zone, zone_of};

/// `--node-monitor-period`.
const MONITOR_PERIOD: SimDuration = SimDuration::from_secs(5);
/// How often the original processes its taint queues. Source: `scheduler.NodeEvictionPeriod`.
const TAINT_PERIOD: SimDuration = SimDuration::from_millis(100);
/// The namespace of node leases.
const LEASES: &str = "kube-node-lease";
/// Nodes with this label are ignored in the state of a zone.
const EXCLUDED: &str = "node.kubernetes.io/exclude-disruption";

// The tags of calls.
const STATUS: u64 = 1;
const TAINT: u64 = 2;
const POD: u64 = 3;
const LABELS: u64 = 4;

#[derive(Clone, Debug, Default)]
pub(crate) struct NodeLifecycleController {
    nodes: FastMap<Arc<str>, NodeState>,
    /// The nodes that the next check must read: changed ones, and those that were not ready or had
    /// a taint to lose. For all others the lease is enough.
    unsettled: SortedSet<Arc<str>>,
    zones: BTreeMap<String, Zone>,
    started: bool,
}

#[derive(Clone, Debug)]
struct NodeState {
    /// Kept for events about a deleted node.
    reference: Arc<ObjectReference>,
    zone: String,
    /// Whether it has the label [`EXCLUDED`].
    is_excluded: bool,
    /// As in the cached lease.
    renew_time: Option<MicroTime>,
    health: Health,
    /// An Event that the next sync records.
    event: Option<MembershipEvent>,
    /// The last check found it overdue: its conditions become Unknown.
    overdue: bool,
    /// Whether it was ready when it became overdue.
    was_ready: bool,
    /// Its Pods must be marked as not ready.
    mark_pods: bool,
    no_execute: NoExecuteTaint,
}

/// A node has joined or left the set that this controller knows.
#[derive(Clone, Copy, Debug)]
enum MembershipEvent {
    Registered,
    Removing,
}

impl Controller for NodeLifecycleController {
    fn name(&self) -> &'static str {
        "node-lifecycle-controller"
    }

    fn account(&self) -> &'static str {
        "node-controller"
    }

    fn event_source(&self) -> &'static str {
        "node-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Node, Kind::Lease, Kind::Pod]
    }

    fn reads_bodies(&self) -> bool {
        true
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        if let Some(lease) = object.get::<Lease>()
            && object.namespace() == LEASES
            && let Some(state) = self.nodes.get_mut(object.name())
        {
            state.renew_time = renew_time(lease).filter(|_| !delta.is_removal()).cloned();
        }

        if object.kind() != Kind::Node {
            return;
        }
        self.unsettled.insert(object.name().into());
        if !self.started {
            // The first check happens at once.
            self.started = true;
            self.unsettled.extend(caches.all::<Node>().map(|node| Arc::from(node.metadata.name())));
            self.monitor(caches, enqueue);
        }
        if !delta.is_removal() {
            enqueue.add(object.key());
        }
    }

    fn period(&self) -> Option<SimDuration> {
        Some(MONITOR_PERIOD)
    }

    fn on_tick(&mut self, caches: &Caches, enqueue: &mut Enqueue, _: &mut Ctx<'_>) {
        self.monitor(caches, enqueue);
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(state) = self.nodes.get_mut(&key.name) else {
            return sync_unchecked_node(key, caches, ctx);
        };

        if let Some(event) = state.event.take() {
            let (reason, action) = match event {
                MembershipEvent::Registered => {
                    ("RegisteredNode", format!("Registered Node {} in", key.name))
                }
                MembershipEvent::Removing => {
                    ("RemovingNode", format!("Removing Node {} from", key.name))
                }
            };
            let text = format!("Node {} event: {action} Controller", key.name);
            recorder.event_about(ctx, (*state.reference).clone(), EventType::Normal, reason, text);
        }

        let Some(node) = caches.get::<Node>("", &key.name) else {
            // Left in its queue, it would hold up the nodes behind it for ever.
            if let Some(zone) = self.zones.get_mut(&state.zone) {
                zone.leave(&key.name);
            }
            self.nodes.swap_remove(&key.name);
            return Plan::none();
        };

        // A kubelet that is gone cannot report it, so this controller writes the conditions in its
        // place. The taints follow from them in the next sync.
        if state.overdue
            && let Some(unknown) = health::with_unknown_conditions(node, ctx.now)
        {
            if ctx.trace.is_recording() {
                let silence = ctx.now.since(state.health.probed_at);
                ctx.record("give up", key.path(), format!("no sign of life for {silence}"));
            }
            state.was_ready = readiness(node) == Readiness::True;
            return tagged_call(status_update(unknown, ctx), STATUS);
        }

        let plan = mark_pods(state, key, caches, ctx);
        let plan = self.taint(node, plan, ctx);
        plan.stage(
            labels::correction(node, ctx)
                .map(|request| Call { request, tag: LABELS })
                .into_iter()
                .collect(),
        )
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let Some(state) = self.nodes.get_mut(&key.name) else { return Verdict::Drop };
        match (call.tag, outcome) {
            (STATUS, Ok(_)) => {
                state.overdue = false;
                if state.was_ready {
                    let text = format!("Node {} status is now: NodeNotReady", key.name);
                    let about = (*state.reference).clone();
                    recorder.event_about(ctx, about, EventType::Normal, "NodeNotReady", text);
                    state.mark_pods = true;
                }
                Verdict::Continue
            }
            (TAINT, Ok(_)) => {
                state.no_execute = NoExecuteTaint::Unchanged;
                Verdict::Continue
            }
            (_, Err(status)) if status.is(Reason::NotFound) => Verdict::Continue,
            (POD, _) => {
                // Failed Pods get the Event too, and are tried again with the next check.
                state.mark_pods |= outcome.is_err();
                if let Body::Object(pod) = &call.request.body {
                    let about = ObjectReference { resource_version: None, ..reference(pod) };
                    let text = "Node is not ready";
                    recorder.event_about(ctx, about, EventType::Warning, "NodeNotReady", text);
                }
                Verdict::Continue
            }
            (LABELS, Ok(_)) => Verdict::Continue,
            _ => Verdict::Retry,
        }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl NodeLifecycleController {
    /// The periodic check of all nodes and zones. Source: `monitorNodeHealth`.
    fn monitor(&mut self, caches: &Caches, enqueue: &mut Enqueue) {
        let mut counts = self.check_leases(enqueue.now);
        let unsettled = std::mem::take(&mut self.unsettled);

        // A deleted node is forgotten by its sync, after the Event.
        for name in unsettled.iter().filter(|name| caches.get::<Node>("", name).is_none()) {
            if let Some(state) = self.nodes.get_mut(name) {
                state.event = Some(MembershipEvent::Removing);
                enqueue.add(node_key(name));
                self.unsettled.insert(Arc::clone(name));
            }
        }

        for name in unsettled {
            let Some(node) = caches.get::<Node>("", &name) else { continue };
            let ready = self.check_node(node, caches, enqueue);
            let state = &self.nodes[&name];
            if !state.is_excluded {
                zones::count_node(&mut counts, &state.zone, ready);
            }
            if !ready || state.no_execute != NoExecuteTaint::Unchanged {
                self.unsettled.insert(name);
            }
        }

        match zones::handle_disruption(&mut self.zones, &counts, enqueue.now) {
            Disruption::None => {}
            // If every node seems lost, the fault is more likely with the control plane or its
            // network, and evicting all Pods would only do harm.
            Disruption::Begins => {
                for node in caches.all::<Node>() {
                    self.untaint(node, enqueue);
                }
            }
            // The other nodes get a full grace period to report that they are back too.
            Disruption::Ends => {
                for state in self.nodes.values_mut() {
                    state.health.probed_at = enqueue.now;
                }
            }
        }
    }

    /// Checks the settled nodes, and counts by zone those that stay so.
    fn check_leases(&mut self, now: SimTime) -> BTreeMap<String, (usize, usize)> {
        let mut counts = BTreeMap::new();
        for (name, state) in &mut self.nodes {
            if self.unsettled.contains(name) {
                continue;
            }
            state.health.observe_lease(state.renew_time.as_ref(), now);
            if state.health.is_overdue(now) || state.mark_pods {
                self.unsettled.insert(Arc::clone(name));
            } else if !state.is_excluded {
                zones::count_node(&mut counts, &state.zone, true);
            }
        }
        counts
    }

    /// Checks one node and returns whether it is ready.
    fn check_node(&mut self, node: &Arc<Node>, caches: &Caches, enqueue: &mut Enqueue) -> bool {
        let now = enqueue.now;
        let name: Arc<str> = node.metadata.name().into();

        // The Lease is the cheap heartbeat. The status of the node is written far less often, and
        // counts too.
        let lease = caches.get::<Lease>(LEASES, &name).map(|lease| &**lease);

        // A node that was registered again under the same name starts afresh.
        let before = self.nodes.get(&name).filter(|state| state.reference.uid == node.metadata.uid);
        let health = Health::observed(before.map(|state| &state.health), node, lease, now);
        let is_new = before.is_none();

        // A node that has moved to another zone waits there.
        let zone = zone_of(node);
        if let Some(state) = self.nodes.get(&name).filter(|state| state.zone != zone)
            && let Some(former) = self.zones.get_mut(&state.zone)
        {
            former.leave(&name);
        }

        if is_new {
            // For the Event, nodes are known by name.
            let is_known = self.nodes.contains_key(&name);
            let state = NodeState {
                reference: Arc::new(about(node)),
                zone: String::new(),
                is_excluded: false,
                renew_time: None,
                health: health.clone(),
                event: (!is_known).then_some(MembershipEvent::Registered),
                overdue: false,
                was_ready: false,
                mark_pods: false,
                no_execute: NoExecuteTaint::Removed,
            };
            self.nodes.insert(Arc::clone(&name), state);
        }

        let Some(state) = self.nodes.get_mut(&name) else { return false };
        state.health = health;
        state.zone = zone;
        state.is_excluded = node.metadata.label(EXCLUDED).is_some();
        state.renew_time = lease.and_then(renew_time).cloned();
        state.overdue =
            state.health.is_overdue(now) && health::with_unknown_conditions(node, now).is_some();
        let current = if state.overdue { Readiness::Unknown } else { readiness(node) };

        if is_new || state.overdue || state.mark_pods {
            enqueue.add(node_key(&name));
        }
        match no_execute_key(current) {
            None => self.untaint(node, enqueue),
            // A node that has reported no valid status keeps its Pods during its grace period.
            Some(_) if !state.overdue && taints::key_for_ready_status(node).is_none() => {}
            Some(key) => self.queue_taint(node, key, enqueue),
        }
        current == Readiness::True
    }

    /// Removes the NoExecute taints of a node, and takes it out of the queue.
    fn untaint(&mut self, node: &Node, enqueue: &mut Enqueue) {
        let name = node.metadata.name();
        let Some(state) = self.nodes.get_mut(name) else { return };
        let zone = self.zones.entry(state.zone.clone()).or_default();
        zone.leave(name);
        state.no_execute = NoExecuteTaint::Unchanged;
        if has_no_execute(node, taints::NOT_READY) || has_no_execute(node, taints::UNREACHABLE) {
            state.no_execute = NoExecuteTaint::Removed;
            enqueue.add(node_key(&name.into()));
        }
    }

    /// Sets the NoExecute taint of this key: at once if the node has the other one, otherwise in
    /// its turn.
    fn queue_taint(&mut self, node: &Node, key: &'static str, enqueue: &mut Enqueue) {
        let name: Arc<str> = node.metadata.name().into();
        let Some(state) = self.nodes.get_mut(&name) else { return };
        if has_no_execute(node, other_key(key)) {
            state.no_execute = NoExecuteTaint::Set(key);
            enqueue.add(node_key(&name));
        } else if !has_no_execute(node, key) && state.no_execute != NoExecuteTaint::Set(key) {
            self.zones.entry(state.zone.clone()).or_default().wait(&name);
            enqueue.add_after(node_key(&name), TAINT_PERIOD);
        }
    }

    /// Plans the patch of the taints, if they must change.
    fn taint(&mut self, node: &Node, mut plan: Plan, ctx: &mut Ctx<'_>) -> Plan {
        let name = node.metadata.name();
        let Some(state) = self.nodes.get_mut(name) else { return plan };

        // A NoExecute taint evicts all Pods of the node, so it is rate limited by zone. NoSchedule
        // taints are set at once.
        if let Some(key) = no_execute_key(readiness(node))
            && let Some(turn) =
                self.zones.get_mut(&state.zone).and_then(|zone| zone.turn(name, ctx.now))
        {
            match turn {
                Turn::Now => state.no_execute = NoExecuteTaint::Set(key),
                Turn::After(wait) => plan.requeue_after = Some(wait.max(TAINT_PERIOD)),
                Turn::Never => {}
            }
        }

        let Some(taints) = taints::wanted(node, state.no_execute, ctx.now) else {
            state.no_execute = NoExecuteTaint::Unchanged;
            return plan;
        };

        if ctx.trace.is_recording() {
            let shown: Vec<_> =
                taints.iter().map(|taint| format!("{}:{}", taint.key, taint.effect)).collect();
            ctx.record("taint", node_key(&name.into()).path(), shown.join(", "));
        }
        plan.stage(vec![taint_call(node, taints, ctx)])
    }
}

/// Syncs a node that the next periodic check will add. If it has no Ready condition, its taints are
/// corrected at once.
fn sync_unchecked_node(key: &ObjectKey, caches: &Caches, ctx: &Ctx<'_>) -> Plan {
    if let Some(node) = caches.get::<Node>("", &key.name)
        && node.condition("Ready").is_none()
        && let Some(taints) = taints::wanted(node, NoExecuteTaint::Unchanged, ctx.now)
    {
        return Plan::none().stage(vec![taint_call(node, taints, ctx)]);
    }
    Plan::none()
}

fn taint_call(node: &Node, taints: Vec<Taint>, ctx: &Ctx<'_>) -> Call {
    let taints = Some(taints).filter(|taints| !taints.is_empty());
    // The patch replaces the whole list of taints, so it is valid only for this resource version.
    let body = json!({
        "metadata": {"resourceVersion": node.metadata.resource_version},
        "spec": {"taints": taints},
    });
    let request = ctx.request(Verb::Patch, Kind::Node, "").named(node.metadata.name());
    Call { request: request.body(Body::Patch(PatchType::Strategic, body)), tag: TAINT }
}

fn node_key(name: &Arc<str>) -> ObjectKey {
    ObjectKey::new(Kind::Node, "", Arc::clone(name))
}

fn about(node: &Arc<Node>) -> ObjectReference {
    ObjectReference { resource_version: None, ..reference(&Object::from(Arc::clone(node))) }
}

/// Marks the Pods of a lost node as not ready, so that Services do not use them.
fn mark_pods(state: &mut NodeState, key: &ObjectKey, caches: &Caches, ctx: &Ctx<'_>) -> Plan {
    if !std::mem::take(&mut state.mark_pods) {
        return Plan::none();
    }

    let pods = caches.pods_on(&key.name).filter_map(|pod| not_ready(pod, ctx.now));
    Plan::none()
        .stage(pods.map(|pod| Call { request: status_update(pod, ctx), tag: POD }).collect())
}

fn not_ready(pod: &Pod, now: SimTime) -> Option<Pod> {
    pod.condition("Ready").filter(|condition| condition.status != "False")?;
    let mut pod = pod.clone();
    let conditions = pod.status_mut().conditions.as_mut()?;
    let condition = conditions.iter_mut().find(|condition| condition.type_ == "Ready")?;
    condition.status = "False".to_owned();
    condition.last_transition_time = Some(time::time(now));
    Some(pod)
}
