//! The Pod garbage collector: deletes Pods without a node and the oldest terminated ones.
//!
//! Models `pkg/controller/podgc/gc_controller.go`.

use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, DeleteOptions, Delta, Enqueue, Outcome, Plan, Reason,
    Recorder, Request, Subresource, Verb, Verdict,
};
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, ObjectKey, Pod, PodPhase, well_known};

use super::disruption_target::with_disruption_target;
use crate::calls::{live_get, tagged_call};
use crate::keys::key_of;

/// How often it looks. Source: `gc_controller.go`, `gcCheckPeriod`.
const PERIOD: SimDuration = SimDuration::from_secs(20);
/// How long a node must be missing before its Pods are deleted. Source: `quarantineTime`.
const QUARANTINE: SimDuration = SimDuration::from_secs(40);
/// The number of terminated Pods that are kept. Source: `--terminated-pod-gc-threshold`.
const THRESHOLD: usize = 12_500;
/// The taint by which an administrator declares a node down. Source:
/// `core/v1/well_known_taints.go`.
const OUT_OF_SERVICE: &str = well_known::OUT_OF_SERVICE_TAINT;

/// The tag of the call that reads a node.
const NODE: u64 = 1;

#[derive(Clone, Debug, Default)]
pub(crate) struct PodGarbageCollector {
    terminated: SortedMap<ObjectKey, Terminated>,
    /// Pods that are being deleted and were never bound to a node.
    unscheduled: SortedSet<ObjectKey>,
    /// Missing nodes, and since when they are known to be missing.
    missing: SortedMap<Arc<str>, SimTime>,
    /// The Pods of a node that is being looked up.
    orphans: SortedMap<ObjectKey, Vec<Arc<Pod>>>,
    /// The Pods that are deleted once they are marked as failed.
    doomed: SortedMap<ObjectKey, Vec<Arc<Pod>>>,
}

/// What decides which terminated Pods go first: the evicted ones, then the oldest.
#[derive(Clone, Copy, Debug)]
struct Terminated {
    was_evicted: bool,
    created_at: SimTime,
}

impl Controller for PodGarbageCollector {
    fn name(&self) -> &'static str {
        "pod-garbage-collector-controller"
    }

    fn account(&self) -> &'static str {
        "pod-garbage-collector"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Pod, Kind::Node]
    }

    /// Only keeps the lists up to date. Pods are deleted at the periodic check.
    fn on_change(&mut self, delta: &Delta, _: &Caches, _: &mut Enqueue) {
        let Some(pod) = delta.object().get::<Pod>() else { return };
        let exists = !delta.is_removal();
        let has_terminated = exists && pod.is_terminal();
        let is_unscheduled = exists && pod.metadata.is_terminating() && pod.node_name().is_empty();

        // The tests for emptiness save building a key for each change of each Pod.
        if has_terminated || !self.terminated.is_empty() {
            self.terminated.remove(&delta.object().key());
        }
        if is_unscheduled || !self.unscheduled.is_empty() {
            self.unscheduled.remove(&delta.object().key());
        }

        if has_terminated {
            let terminated = Terminated {
                was_evicted: pod.status.expanded().reason.as_deref() == Some("Evicted"),
                created_at: pod.metadata.created_at(),
            };
            self.terminated.insert(delta.object().key(), terminated);
        }
        if is_unscheduled {
            self.unscheduled.insert(delta.object().key());
        }
    }

    fn period(&self) -> Option<SimDuration> {
        Some(PERIOD)
    }

    fn on_tick(&mut self, caches: &Caches, enqueue: &mut Enqueue, _: &mut Ctx<'_>) {
        let mut to_delete: Vec<ObjectKey> = Vec::new();
        if self.terminated.len() > THRESHOLD {
            let mut oldest: Vec<_> = self.terminated.iter().collect();
            oldest.stable_sort_by_key(|(_, pod)| (!pod.was_evicted, pod.created_at));
            let surplus = self.terminated.len() - THRESHOLD;
            to_delete.extend(oldest.into_iter().take(surplus).map(|(key, _)| key.clone()));
        }

        // No kubelet will ever confirm the deletion of these Pods.
        to_delete.extend(self.unscheduled.iter().cloned());
        to_delete.extend(out_of_service(caches));

        for key in to_delete {
            enqueue.add(key);
        }
        self.look_for_missing_nodes(caches, enqueue);
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        // A node that the cache lacks may just be new, so the API server is asked.
        if key.kind == Kind::Node {
            self.orphans.insert(key.clone(), caches.pods_on(&key.name).cloned().collect());
            return tagged_call(live_get(key, ctx), NODE);
        }

        let Some(pod) = caches.get::<Pod>(&key.namespace, &key.name) else { return Plan::none() };
        self.collect(key, vec![Arc::clone(pod)], None, ctx)
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        match outcome {
            Err(status) if status.is(Reason::NotFound) => Verdict::Continue,
            // The node exists, or the answer is unknown: its Pods stay.
            _ if call.tag == NODE => {
                self.orphans.remove(key);
                Verdict::Continue
            }
            Ok(_) => Verdict::Continue,
            // The next periodic check tries this Pod again. The others go on.
            Err(_) => {
                let Request { namespace, name, .. } = &call.request;
                if let Some(pods) = self.doomed.get_mut(key) {
                    pods.retain(|pod| {
                        pod.metadata.namespace() != &**namespace || pod.metadata.name() != &**name
                    });
                }
                Verdict::Continue
            }
        }
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        _: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        if let Some(pods) = self.doomed.remove(key) {
            return force_delete(&pods, ctx);
        }

        // Pods are still listed here only if the API server does not know their node either.
        let pods = self.orphans.remove(key).unwrap_or_default();
        if pods.is_empty() {
            return Plan::none();
        }

        if ctx.trace.is_recording() {
            let why = format!("the node is gone: {} Pods go too", pods.len());
            ctx.record("collect", key.path(), why);
        }
        self.collect(key, pods, Some(("DeletionByPodGC", "PodGC: node no longer exists")), ctx)
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl PodGarbageCollector {
    /// Sets the phase Failed, and then deletes the Pods.
    fn collect(
        &mut self,
        key: &ObjectKey,
        pods: Vec<Arc<Pod>>,
        condition: Option<(&str, &str)>,
        ctx: &Ctx<'_>,
    ) -> Plan {
        let running = pods.iter().filter(|pod| !pod.is_terminal());
        let marks: Vec<_> = running.map(|pod| mark_failed(pod, condition, ctx)).collect();
        if marks.is_empty() {
            return force_delete(&pods, ctx);
        }

        self.doomed.insert(key.clone(), pods);
        Plan::none().stage(marks)
    }

    /// Enqueues the nodes that Pods name, and that have been missing for the whole quarantine.
    fn look_for_missing_nodes(&mut self, caches: &Caches, enqueue: &mut Enqueue) {
        let names = caches.store(Kind::Pod).into_iter().flat_map(|pods| pods.node_names());
        let missing: SortedSet<Arc<str>> =
            names.filter(|name| caches.get::<Node>("", name).is_none()).map(Arc::from).collect();

        self.missing.retain(|name, _| missing.contains(name));
        for name in missing {
            let since = *self.missing.entry(Arc::clone(&name)).or_insert(enqueue.now);
            if enqueue.now.since(since) >= QUARANTINE {
                enqueue.add(ObjectKey::new(Kind::Node, "", name));
            }
        }
    }
}

/// Pods that are being deleted on nodes with the taint [`OUT_OF_SERVICE`].
fn out_of_service(caches: &Caches) -> Vec<ObjectKey> {
    let nodes = caches.all::<Node>().filter(|node| is_out_of_service(node));
    let pods = nodes.flat_map(|node| caches.pods_on(node.metadata.name()));
    pods.filter(|pod| pod.metadata.is_terminating())
        .map(|pod| key_of(Kind::Pod, &pod.metadata))
        .collect()
}

fn is_out_of_service(node: &Node) -> bool {
    node.taints().iter().any(|taint| taint.key == OUT_OF_SERVICE) && !node.is_ready()
}

/// `condition` is the reason and message of a DisruptionTarget condition.
fn mark_failed(pod: &Pod, condition: Option<(&str, &str)>, ctx: &Ctx<'_>) -> Call {
    let with_condition =
        condition.and_then(|(reason, text)| with_disruption_target(pod, reason, text, ctx.now));
    let mut pod = with_condition.unwrap_or_else(|| pod.clone());
    let generation = pod.metadata.common().generation;
    pod.status_mut().phase = Some(PodPhase::Failed.into());
    pod.status_mut().observed_generation = generation;

    let request =
        ctx.request(Verb::Patch, Kind::Pod, pod.metadata.namespace()).named(pod.metadata.name());
    Call { request: request.part(Subresource::Status).body(Body::StatusOf(pod.into())), tag: 0 }
}

/// The grace period is 0, as there is no kubelet that could confirm the deletion.
fn force_delete(pods: &[Arc<Pod>], ctx: &Ctx<'_>) -> Plan {
    let options = DeleteOptions { grace_period_seconds: Some(0), ..DeleteOptions::default() };
    let deletions = pods.iter().map(|pod| {
        let request = ctx.deletion(Kind::Pod, &pod.metadata);
        Call { request: request.body(Body::Delete(options.clone())), tag: 0 }
    });
    Plan::none().stage(deletions.collect())
}
