//! The state of one sync of one autoscaler: from the scale of its target to the new size and
//! status.
//!
//! Models `reconcileAutoscaler` of `pkg/controller/podautoscaler/horizontal.go`.

use std::cmp::Ordering;
use std::sync::Arc;

use podlab_client::{Body, Ctx, EventType, Recorder, Request, Scale, Subresource, Verb};
use podlab_engine::SortedMap;
use podlab_model::autoscaling::{
    HorizontalPodAutoscaler, HorizontalPodAutoscalerStatus, MetricStatus,
};
use podlab_model::metrics::{PodMetrics, pod_metrics};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Selector, time};

use super::conditions::set;
use super::metrics::{Evaluation, Failure, MetricProposal};
use super::normalize::{Bounds, Normalized, ScaleHistory};

#[derive(Clone, Debug)]
pub(super) struct Sync {
    /// As in the cache.
    pub(super) shared: Arc<HorizontalPodAutoscaler>,
    /// A copy with the new status.
    pub(super) hpa: HorizontalPodAutoscaler,
    pub(super) target: Kind,
    /// The Pods of the namespace; after `selector` is known only those of the target.
    pub(super) pods: Vec<Arc<Pod>>,
    /// The selector of the target.
    pub(super) selector: Arc<str>,
    /// The new size and the reason.
    pub(super) rescale: Option<(i32, String)>,
    /// `spec.replicas` of the target.
    pub(super) current: i32,
    /// What each metric has measured, for the status.
    pub(super) measured: Vec<MetricStatus>,
    pub(super) next: Next,
}

/// What follows after the current call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    Measure,
    Rescale,
    Status,
    Nothing,
}

/// Why the selector of the target cannot be used.
struct SelectorError {
    event_reason: &'static str,
    condition_reason: &'static str,
    condition_message: String,
    error: String,
}

impl SelectorError {
    /// The Event and the condition say the same.
    fn new(reason: &'static str, error: String) -> Self {
        Self {
            event_reason: reason,
            condition_reason: reason,
            condition_message: error.clone(),
            error,
        }
    }
}

impl Sync {
    pub(super) fn object(&self) -> Object {
        Object::from(Arc::clone(&self.shared))
    }

    fn condition(&mut self, kind: &str, is_true: bool, reason: &str, message: &str, ctx: &Ctx<'_>) {
        set(self.hpa.status.get_or_insert_default(), (kind, is_true), reason, message, ctx.now);
    }

    /// The scale of the target cannot be read.
    pub(super) fn no_scale(&mut self, why: &str, recorder: &mut Recorder, ctx: &mut Ctx<'_>) {
        recorder.event(ctx, &self.object(), EventType::Warning, "FailedGetScale", why);
        let message =
            format!("the HPA controller was unable to get the target's current scale: {why}");
        self.condition("AbleToScale", false, "FailedGetScale", &message, ctx);
    }

    /// The scale of the target was read. Decides whether the metrics are needed at all.
    pub(super) fn on_scale(
        &mut self,
        key: &ObjectKey,
        scale: &Scale,
        selectors: &mut SortedMap<ObjectKey, Selector>,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        let message = "the HPA controller was able to get the target's current scale";
        self.condition("AbleToScale", true, "SucceededGetScale", message, ctx);

        let min = self.hpa.spec.min_replicas.unwrap_or(1);
        let max = self.hpa.spec.max_replicas;
        self.current = scale.spec_replicas;
        match self.current {
            // Scaling a workload to 0 by hand is the way to switch its autoscaler off.
            0 if min != 0 => {
                let message = "scaling is disabled since the replica count of the target is zero";
                self.condition("ScalingActive", false, "ScalingDisabled", message, ctx);
                self.set_status(0);
            }
            // A size outside the bounds is corrected without a look at the metrics.
            current if current > max => {
                self.plan_rescale(max, "Current number of replicas above Spec.MaxReplicas")
            }
            current if current < min => {
                self.plan_rescale(min, "Current number of replicas below Spec.MinReplicas")
            }
            _ => self.select(key, scale, selectors, recorder, ctx),
        }
    }

    fn plan_rescale(&mut self, size: i32, reason: impl Into<String>) {
        self.rescale = Some((size, reason.into()));
        self.next = Next::Rescale;
    }

    /// Selects the Pods of the target; their metrics are read next.
    fn select(
        &mut self,
        key: &ObjectKey,
        scale: &Scale,
        selectors: &mut SortedMap<ObjectKey, Selector>,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        match self.selector(key, &scale.selector, selectors) {
            Ok(()) => {
                self.selector = Arc::clone(&scale.selector);
                self.next = Next::Measure;
            }
            Err(SelectorError { event_reason, condition_reason, condition_message, error }) => {
                recorder.event(ctx, &self.object(), EventType::Warning, event_reason, &error);
                self.condition("ScalingActive", false, condition_reason, &condition_message, ctx);
                self.fail(&error, recorder, ctx);
            }
        }
    }

    pub(super) fn measure_request(&self, ctx: &Ctx<'_>) -> Request {
        let mut request = ctx.request(Verb::List, pod_metrics(), self.hpa.metadata.namespace());
        request.options.label_selector = Some(Arc::clone(&self.selector));
        request
    }

    /// Computes the size from the metrics. Source: `computeReplicasForMetrics`.
    pub(super) fn compute(
        &mut self,
        podmetrics: &Result<Vec<PodMetrics>, String>,
        history: &mut ScaleHistory,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        let specs = self.hpa.spec.metrics.clone().unwrap_or_default();
        let evaluation = Evaluation {
            namespace: self.hpa.metadata.namespace(),
            pods: &self.pods,
            podmetrics,
            current: self.current,
            behavior: self.hpa.spec.behavior.as_ref(),
            now: ctx.now,
        };
        let outcomes: Vec<_> = specs.iter().map(|spec| evaluation.evaluate(spec)).collect();

        // With several metrics the highest proposal wins.
        let mut best: Option<&MetricProposal> = None;
        let mut failures: Vec<&Failure> = Vec::new();
        for outcome in &outcomes {
            match outcome {
                Ok(proposal) => {
                    if best
                        .is_none_or(|best| best.replicas == 0 || proposal.replicas > best.replicas)
                    {
                        best = Some(proposal);
                    }
                }
                Err(failure) => {
                    let Failure { reason, why, .. } = failure;
                    recorder.event(ctx, &self.object(), EventType::Warning, reason, why);
                    failures.push(failure);
                }
            }
        }

        // The status has an entry for each metric, an empty one where it failed.
        self.measured = outcomes
            .iter()
            .map(|outcome| match outcome {
                Ok(proposal) => proposal.status.clone(),
                Err(_) => MetricStatus::default(),
            })
            .collect();

        // A metric that fails might have asked for more, so the others may scale up but not down.
        let desired = best.map_or(0, |best| best.replicas);
        if let Some(first) = failures.first()
            && (best.is_none() || desired < self.current)
        {
            let message = format!("the HPA was unable to compute the replica count: {}", first.why);
            self.condition("ScalingActive", false, first.reason, &message, ctx);
            let failed = failures.len();
            let all = specs.len();
            let why = format!(
                "invalid metrics ({failed} invalid out of {all}), first error is: {}: {}",
                first.of, first.why
            );
            return self.fail(&why, recorder, ctx);
        }

        let Some(best) = best else { return self.set_status(self.current) };
        let message = format!(
            "the HPA was able to successfully calculate a replica count from {}",
            best.name
        );
        self.condition("ScalingActive", true, "ValidMetricFound", &message, ctx);
        self.normalize(desired, &best.name, history, ctx);
    }

    /// Applies all limits, and plans a rescale if the size changes.
    fn normalize(&mut self, desired: i32, metric: &str, history: &mut ScaleHistory, ctx: &Ctx<'_>) {
        let bounds = Bounds {
            min: self.hpa.spec.min_replicas.unwrap_or(1),
            max: self.hpa.spec.max_replicas,
            current: self.current,
        };
        let behavior = self.hpa.spec.behavior.clone();
        let Normalized { size, able, limited } =
            history.normalize(desired, bounds, behavior.as_ref(), ctx.now);
        for (kind, (is_true, reason, message)) in
            [("AbleToScale", able), ("ScalingLimited", limited)]
        {
            self.condition(kind, is_true, reason, message, ctx);
        }

        if size == self.current {
            return self.set_status(size);
        }

        // A change can come from an older recommendation alone; then the event has no reason.
        let reason = match desired.cmp(&self.current) {
            Ordering::Greater => format!("{metric} above target"),
            Ordering::Less => "All metrics below target".to_owned(),
            Ordering::Equal => String::new(),
        };
        self.plan_rescale(size, reason);
    }

    /// No size can be computed, so it stays as it is.
    fn fail(&mut self, why: &str, recorder: &mut Recorder, ctx: &mut Ctx<'_>) {
        let desired = self.hpa.status.as_ref().map_or(0, |status| status.desired_replicas);
        self.set_status(desired);
        recorder.event(
            ctx,
            &self.object(),
            EventType::Warning,
            "FailedComputeMetricsReplicas",
            why,
        );
    }

    /// Parses the selector of the target. Source: `validateAndParseSelector`.
    fn selector(
        &mut self,
        key: &ObjectKey,
        text: &str,
        selectors: &mut SortedMap<ObjectKey, Selector>,
    ) -> Result<(), SelectorError> {
        if text.is_empty() {
            return Err(SelectorError {
                event_reason: "SelectorRequired",
                condition_reason: "InvalidSelector",
                condition_message: "the HPA target's scale is missing a selector".to_owned(),
                error: "selector is required".to_owned(),
            });
        }

        let selector = Selector::parse(text).map_err(|error| {
            let why = format!(
                "couldn't convert selector into a corresponding internal selector object: {error}"
            );
            SelectorError::new("InvalidSelector", why)
        })?;

        self.pods.retain(|pod| selector.matches(pod.metadata.label_map()));
        selectors.insert(key.clone(), selector);

        // Two autoscalers on the same Pods would fight, so neither acts.
        let mut autoscalers = Vec::new();
        for (hpa, selector) in selectors.iter() {
            if hpa.namespace == key.namespace
                && self.pods.iter().any(|pod| selector.matches(pod.metadata.label_map()))
            {
                autoscalers.push(hpa.namespaced_name());
            }
        }
        if autoscalers.len() > 1 {
            let why = format!(
                "pods by selector {text} are controlled by multiple HPAs: [{}]",
                autoscalers.join(" ")
            );
            return Err(SelectorError::new("AmbiguousSelector", why));
        }
        Ok(())
    }

    pub(super) fn rescale_request(&self, ctx: &Ctx<'_>) -> Option<Request> {
        let &(size, _) = self.rescale.as_ref()?;
        let name = self.hpa.spec.scale_target_ref.name.as_str();
        let request =
            ctx.request(Verb::Update, self.target, self.hpa.metadata.namespace()).named(name);
        Some(request.part(Subresource::Scale).body(Body::Scale(size)))
    }

    /// The target has accepted its new size.
    pub(super) fn rescaled(
        &mut self,
        history: &mut ScaleHistory,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        let Some((size, reason)) = self.rescale.take() else { return };
        let message = format!("the HPA controller was able to update the target scale to {size}");
        self.condition("AbleToScale", true, "SucceededRescale", &message, ctx);

        let text = format!("New size: {size}; reason: {reason}");
        recorder.event(ctx, &self.object(), EventType::Normal, "SuccessfulRescale", text);
        // The policies of `spec.behavior` limit the change per period, so each change is
        // remembered.
        history.record_scale(self.hpa.spec.behavior.as_ref(), (self.current, size), ctx.now);

        self.set_status(size);
        self.hpa.status.get_or_insert_default().last_scale_time = Some(time::time(ctx.now));
    }

    /// The write of the new size has failed. The status keeps its former desired size.
    pub(super) fn not_rescaled(&mut self, why: &str, recorder: &mut Recorder, ctx: &mut Ctx<'_>) {
        let Some((size, reason)) = self.rescale.take() else { return };
        let text = format!("New size: {size}; reason: {reason}; error: {why}");
        recorder.event(ctx, &self.object(), EventType::Warning, "FailedRescale", text);
        let message = format!("the HPA controller was unable to update the target scale: {why}");
        self.condition("AbleToScale", false, "FailedUpdateScale", &message, ctx);
        let desired = self.hpa.status.as_ref().map_or(0, |status| status.desired_replicas);
        self.set_status(desired);
    }

    /// Replaces the status, but keeps conditions and last scale time. Source: `setStatus`.
    fn set_status(&mut self, desired: i32) {
        let metrics = std::mem::take(&mut self.measured);
        let old = self.hpa.status.take().unwrap_or_default();
        self.hpa.status = Some(HorizontalPodAutoscalerStatus {
            current_replicas: Some(self.current),
            desired_replicas: desired,
            last_scale_time: old.last_scale_time,
            current_metrics: Some(metrics).filter(|metrics| !metrics.is_empty()),
            conditions: old.conditions,
            observed_generation: None,
        });
        self.next = Next::Status;
    }
}
