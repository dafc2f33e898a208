//! The taint eviction controller: deletes Pods that do not tolerate a NoExecute taint of their
//! node, at once or when `tolerationSeconds` are over.
//!
//! Models `pkg/controller/tainteviction/taint_eviction.go`.

use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Plan, Reason,
    Recorder, Subresource, Verb, Verdict,
};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::core::{Node, Taint, Toleration};
use podlab_model::node::NodeExt;
use podlab_model::toleration::tolerates;
use podlab_model::{Kind, ObjectKey, Pod};

use super::disruption_target::with_disruption_target;
use crate::calls::deletion_by_uid;
use crate::keys::{core_reference, key_of};
use crate::retry_limit::RetryLimit;

/// The reason of all Events.
const REASON: &str = "TaintManagerEviction";

#[derive(Clone, Debug, Default)]
pub(crate) struct TaintEvictionController {
    /// The times of scheduled evictions; `None` once the Pod was evicted.
    scheduled: SortedMap<ObjectKey, Option<SimTime>>,
    /// An eviction is tried five times. Source: `deletePodHandler`.
    retry_limit: RetryLimit<4>,
}

/// How long a Pod tolerates the NoExecute taints of its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TolerationTime {
    Forever,
    /// From the time at which the taints are seen.
    For(SimDuration),
}

/// The shortest toleration of these taints. Source: `getMinTolerationTime`.
#[must_use]
pub(crate) fn toleration_time<'a>(
    taints: impl Iterator<Item = &'a Taint>,
    tolerations: &[Toleration],
) -> TolerationTime {
    let mut shortest = None;
    for taint in taints {
        // The first matching toleration counts.
        let Some(toleration) = tolerations.iter().find(|one| tolerates(one, taint)) else {
            return TolerationTime::For(SimDuration::ZERO);
        };
        // A toleration without `tolerationSeconds` lasts forever, and a negative one not at all.
        if let Some(seconds) = toleration.toleration_seconds.filter(|it| *it != i64::MAX) {
            let seconds = u64::try_from(seconds).unwrap_or(0);
            shortest = Some(shortest.map_or(seconds, |least: u64| least.min(seconds)));
        }
    }
    shortest.map_or(TolerationTime::Forever, |seconds| {
        TolerationTime::For(SimDuration::from_secs(seconds))
    })
}

fn no_execute_taints(node: &Node) -> impl Iterator<Item = &Taint> {
    node.taints().iter().filter(|taint| taint.effect == "NoExecute")
}

impl Controller for TaintEvictionController {
    fn name(&self) -> &'static str {
        "taint-eviction-controller"
    }

    fn account(&self) -> &'static str {
        "node-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Node, Kind::Pod]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        match delta.object().kind() {
            Kind::Node => on_node(delta, caches, enqueue),
            _ => self.on_pod(delta, caches, enqueue),
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let pod = caches.get::<Pod>(&key.namespace, &key.name).filter(|pod| pod.node().is_some());
        let node = pod.and_then(|pod| caches.get::<Node>("", pod.node_name()));
        let tolerated = pod.map(|pod| match node {
            Some(node) => toleration_time(no_execute_taints(node), tolerations(pod)),
            // The deletion of a Node cancels nothing. Source: `handleNodeUpdate`.
            None if self.scheduled.contains_key(key) => TolerationTime::For(SimDuration::ZERO),
            None => TolerationTime::Forever,
        });
        // The Pod is gone, or may stay.
        let Some((pod, TolerationTime::For(span))) = pod.zip(tolerated) else {
            self.cancel(key, recorder, ctx);
            return Plan::none();
        };

        // The time counts from when this controller saw the taint, not from its `timeAdded`. A new
        // leader therefore starts it again.
        let due = match self.scheduled.get(key).copied() {
            Some(None) => return Plan::none(),
            Some(Some(at))
                if at <= ctx.now || node.is_none_or(|node| keeps_schedule(pod, node)) =>
            {
                at
            }
            Some(Some(_)) => {
                self.cancel(key, recorder, ctx);
                self.schedule(key, ctx.now)
            }
            None => self.schedule(key, ctx.now + span),
        };

        if due > ctx.now {
            return Plan::after(due.since(ctx.now));
        }
        self.scheduled.insert(key.clone(), None);
        if !self.retry_limit.has_failed(key) {
            let text = format!("Marking for deletion Pod {}", key.namespaced_name());
            recorder.event_about(ctx, core_reference(key), EventType::Normal, REASON, text);
        }
        evict(pod, key, ctx)
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        _: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        match outcome {
            Ok(_) => Verdict::Continue,
            Err(status) if status.is(Reason::NotFound) => Verdict::Continue,
            // Unlike upstream, this controller outlasts an outage of the API server.
            Err(status) if status.is(Reason::NoConnection) || status.code > 500 => Verdict::Retry,
            Err(_) => self.retry_limit.limit(key, Verdict::Retry),
        }
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        self.retry_limit.count(key, verdict);
        match verdict {
            Verdict::Continue => {}
            // The retry must find the eviction due, and not done.
            Verdict::Retry => {
                self.schedule(key, ctx.now);
            }
            // The next change of the taints or tolerations begins anew.
            Verdict::Drop => {
                self.scheduled.remove(key);
            }
        }
        Plan::none()
    }

    fn workers(&self) -> usize {
        8
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl TaintEvictionController {
    fn on_pod(&self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let Some(pod) = delta.object().get::<Pod>() else { return };
        // The sync of a deleted Pod drops its entry.
        if delta.is_removal() {
            let key = key_of(Kind::Pod, &pod.metadata);
            if self.scheduled.contains_key(&key) {
                enqueue.add(key);
            }
            return;
        }

        // Of a Pod only its node and its tolerations matter.
        if let Some(old) = delta.old.as_ref().and_then(|old| old.get::<Pod>())
            && old.node_name() == pod.node_name()
            && (Arc::ptr_eq(&old.spec, &pod.spec) || old.spec.tolerations == pod.spec.tolerations)
        {
            return;
        }

        let node = caches.get::<Node>("", pod.node_name());
        if node.is_some_and(|node| no_execute_taints(node).next().is_some()) {
            enqueue.add(key_of(Kind::Pod, &pod.metadata));
        }
    }

    fn schedule(&mut self, key: &ObjectKey, at: SimTime) -> SimTime {
        self.scheduled.insert(key.clone(), Some(at));
        at
    }

    /// Forgets a Pod. Only an eviction that was still to come gets an Event.
    fn cancel(&mut self, key: &ObjectKey, recorder: &mut Recorder, ctx: &mut Ctx<'_>) {
        if let Some(Some(_)) = self.scheduled.remove(key) {
            let text = format!("Cancelling deletion of Pod {}", key.namespaced_name());
            recorder.event_about(ctx, core_reference(key), EventType::Normal, REASON, text);
        }
    }
}

/// Enqueues the Pods of a node whose NoExecute taints have changed.
fn on_node(delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
    let [old, new] = [&delta.old, &delta.new].map(|side| {
        let node = side.as_ref().and_then(|object| object.get::<Node>());
        node.into_iter().flat_map(|node| no_execute_taints(node))
    });
    if old.ne(new) {
        for pod in caches.pods_on(delta.object().name()) {
            enqueue.add(key_of(Kind::Pod, &pod.metadata));
        }
    }
}

fn tolerations(pod: &Pod) -> &[Toleration] {
    pod.spec.tolerations.as_deref().unwrap_or_default()
}

/// A scheduled eviction keeps its time, even if the toleration has become shorter or longer. Only a
/// taint that is not tolerated at all brings it forward. Source: `processPodOnNode`.
fn keeps_schedule(pod: &Pod, node: &Node) -> bool {
    no_execute_taints(node).all(|taint| tolerations(pod).iter().any(|one| tolerates(one, taint)))
}

fn evict(pod: &Arc<Pod>, key: &ObjectKey, ctx: &mut Ctx<'_>) -> Plan {
    if ctx.trace.is_recording() {
        ctx.record("evict", key.path(), "a taint of its node is not tolerated any longer");
    }

    // The condition goes first, so that the Pod's owner can tell why it has ended.
    let mut plan = Plan::none();
    let message = "Taint manager: deleting due to NoExecute taint";
    if let Some(pod) = with_disruption_target(pod, "DeletionByTaintManager", message, ctx.now) {
        let request = ctx.request(Verb::Patch, Kind::Pod, &key.namespace).named(key.name.clone());
        plan = plan.then(request.part(Subresource::Status).body(Body::StatusOf(pod.into())));
    }

    // A plain deletion and not an eviction: disruption budgets do not apply.
    plan.then(deletion_by_uid(Kind::Pod, &pod.metadata, ctx))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn taint(key: &str) -> Taint {
        Taint { key: key.into(), effect: "NoExecute".into(), ..Taint::default() }
    }

    fn toleration(key: &str, seconds: Option<i64>) -> Toleration {
        Toleration {
            key: Some(key.into()),
            operator: Some("Exists".into()),
            toleration_seconds: seconds,
            ..Toleration::default()
        }
    }

    #[test]
    fn a_pod_stays_as_long_as_its_shortest_toleration() {
        let taints = [taint("a"), taint("b")];
        let toleration_time =
            |tolerations: &[Toleration]| super::toleration_time(taints.iter(), tolerations);
        assert_eq!(toleration_time(&[]), TolerationTime::For(SimDuration::ZERO));
        assert_eq!(
            toleration_time(&[toleration("a", None)]),
            TolerationTime::For(SimDuration::ZERO)
        );
        assert_eq!(
            toleration_time(&[toleration("a", None), toleration("b", None)]),
            TolerationTime::Forever
        );
        let both = [toleration("a", Some(300)), toleration("b", Some(5))];
        assert_eq!(toleration_time(&both), TolerationTime::For(SimDuration::from_secs(5)));
        assert_eq!(
            toleration_time(&[toleration("a", Some(-1)), toleration("b", None)]),
            TolerationTime::For(SimDuration::ZERO)
        );
        assert_eq!(super::toleration_time([].into_iter(), &[]), TolerationTime::Forever);
    }

    #[test]
    fn only_a_taint_without_toleration_brings_an_eviction_forward() {
        let mut node = Node::default();
        node.spec.get_or_insert_default().taints = Some(vec![taint("a"), taint("b")]);
        let mut pod = Pod::default();

        let shortened = vec![toleration("a", Some(300)), toleration("b", Some(0))];
        Arc::make_mut(&mut pod.spec).tolerations = Some(shortened);
        assert!(keeps_schedule(&pod, &node));

        Arc::make_mut(&mut pod.spec).tolerations = Some(vec![toleration("a", Some(300))]);
        assert!(!keeps_schedule(&pod, &node));
    }
}
