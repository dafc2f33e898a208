//! The HorizontalPodAutoscaler controller: scales a workload by the resource usage of its Pods.
//!
//! Models `pkg/controller/podautoscaler/horizontal.go`. One list of PodMetrics serves all metrics
//! of an autoscaler. **Not modelled:** adapters for custom and external metrics; such metrics fail
//! in the words of a cluster without an adapter. Scaling to zero.
//!
//! Reading order: [`conditions`], [`ratio`], [`replica_calculator`], [`metrics`], [`normalize`],
//! `sync`, then this file.

pub mod conditions;
pub mod metrics;
pub mod normalize;
pub mod ratio;
pub mod replica_calculator;
mod sync;

use std::sync::Arc;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Payload, Plan, Recorder,
    Subresource, Verb, Verdict,
};
use podlab_engine::{SimDuration, SortedMap};
use podlab_model::autoscaling::HorizontalPodAutoscaler;
use podlab_model::metrics::PodMetrics;
use podlab_model::{Kind, ObjectKey, Pod, Selector};

use super::rest_mapper::kind_in_group;
use crate::calls::status_update;
use normalize::ScaleHistory;
use sync::{Next, Sync};

/// `--horizontal-pod-autoscaler-sync-period`.
const PERIOD: SimDuration = SimDuration::from_secs(15);

// The tags of calls.
const GET: u64 = 1;
const RESCALE: u64 = 2;
const STATUS: u64 = 3;
const MEASURE: u64 = 4;

#[derive(Clone, Debug, Default)]
pub(crate) struct HorizontalPodAutoscalerController {
    syncs: SortedMap<ObjectKey, Sync>,
    /// The selectors of the targets that are known, to find Pods with several autoscalers.
    selectors: SortedMap<ObjectKey, Selector>,
    histories: SortedMap<ObjectKey, ScaleHistory>,
}

impl Controller for HorizontalPodAutoscalerController {
    fn name(&self) -> &'static str {
        "horizontal-pod-autoscaler-controller"
    }

    fn account(&self) -> &'static str {
        "horizontal-pod-autoscaler"
    }

    fn event_source(&self) -> &'static str {
        "horizontal-pod-autoscaler"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::HorizontalPodAutoscaler, Kind::Pod]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        if object.kind() != Kind::HorizontalPodAutoscaler {
            return;
        }
        if delta.is_removal() {
            self.selectors.remove(&object.key());
            self.histories.remove(&object.key());
        } else if delta.old.is_none() {
            // Each sync schedules the next one. Changes wait for that.
            enqueue.add_after(object.key(), PERIOD);
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(hpa) = caches.get::<HorizontalPodAutoscaler>(&key.namespace, &key.name) else {
            return Plan::none();
        };

        let reference = &hpa.spec.scale_target_ref;
        let version = reference.api_version.clone().unwrap_or_default();
        let pods = caches.list::<Pod>(&key.namespace).cloned().collect();
        let mut sync = Sync {
            shared: Arc::clone(hpa),
            hpa: (**hpa).clone(),
            // A placeholder until the kind is looked up below.
            target: Kind::Pod,
            pods,
            selector: Arc::default(),
            rescale: None,
            current: 0,
            measured: Vec::new(),
            next: Next::Status,
        };

        // The autoscaler polls: metrics have no watch. It knows its target only by the `scale`
        // subresource, which is why it can scale any kind that has one.
        let periodic = Plan::after(PERIOD);
        let group = version.split_once('/').map_or("", |(group, _)| group);
        let Some(target) = kind_in_group(group, &reference.kind, caches) else {
            let why = format!("no matches for kind \"{}\" in group \"{group}\"", reference.kind);
            sync.no_scale(&why, recorder, ctx);
            self.syncs.insert(key.clone(), sync);
            return periodic;
        };

        sync.target = target;
        let request = ctx.request(Verb::Get, target, &key.namespace).named(reference.name.as_str());
        self.syncs.insert(key.clone(), sync);
        periodic.stage(vec![Call { request: request.part(Subresource::Scale), tag: GET }])
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        // No failure is retried: it becomes an Event or a condition, and the next period tries
        // again.
        let sync = self.syncs.get_mut(key).expect("calls are made by a sync");
        match (call.tag, outcome) {
            (GET, Ok(response)) => {
                if let Payload::Scale(scale) = &response.payload {
                    self.histories
                        .entry(key.clone())
                        .or_default()
                        .begin(scale.spec_replicas, ctx.now);
                    sync.on_scale(key, scale, &mut self.selectors, recorder, ctx);
                }
            }
            (GET, Err(status)) => sync.no_scale(&status.to_string(), recorder, ctx),
            (MEASURE, outcome) => {
                let history = self.histories.entry(key.clone()).or_default();
                sync.compute(&podmetrics(outcome), history, recorder, ctx);
            }
            (RESCALE, Ok(_)) => {
                let history = self.histories.entry(key.clone()).or_default();
                sync.rescaled(history, recorder, ctx);
            }
            (RESCALE, Err(status)) => sync.not_rescaled(&status.to_string(), recorder, ctx),
            (STATUS, Err(status)) => {
                let text = status.to_string();
                recorder.event(ctx, &sync.object(), EventType::Warning, "FailedUpdateStatus", text);
            }
            _ => {}
        }
        Verdict::Continue
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        _: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(sync) = self.syncs.get_mut(key) else { return Plan::none() };
        // Each outcome says what comes next. If none does, the sync ends.
        let call = match std::mem::replace(&mut sync.next, Next::Nothing) {
            Next::Measure => Some(Call { request: sync.measure_request(ctx), tag: MEASURE }),
            Next::Rescale => {
                sync.rescale_request(ctx).map(|request| Call { request, tag: RESCALE })
            }
            Next::Status if sync.hpa.status != sync.shared.status => {
                Some(Call { request: status_update(sync.hpa.clone(), ctx), tag: STATUS })
            }
            _ => None,
        };

        match call {
            Some(call) => Plan::none().stage(vec![call]),
            None => {
                self.syncs.remove(key);
                Plan::none()
            }
        }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

/// The answer of the metrics API, or its error.
fn podmetrics(outcome: &Outcome) -> Result<Vec<PodMetrics>, String> {
    match outcome.as_ref().map(|response| &response.payload) {
        Ok(Payload::List(list)) => {
            Ok(list.items.iter().filter_map(PodMetrics::from_object).collect())
        }
        Ok(_) => Ok(Vec::new()),
        Err(status) => Err(status.to_string()),
    }
}
