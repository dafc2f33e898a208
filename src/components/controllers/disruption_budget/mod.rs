//! The disruption controller: computes how many Pods of a PodDisruptionBudget may be evicted.
//!
//! Models `pkg/controller/disruption/disruption.go`. The desired size of a built-in workload
//! comes from the caches, that of a custom one from its subresource `scale`.
//!
//! Reading order: [`owners`], then this file.

mod counts;
pub mod owners;

use std::sync::Arc;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Plan, Recorder, Subresource,
    Verb, Verdict,
};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::metav1::{Condition, IntOrString, LabelSelector, LabelSelectorRequirement};
use podlab_model::policy::{PodDisruptionBudget, PodDisruptionBudgetStatus};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Selector, time};

use super::deployment::bounds::scaled;
use super::selected_pods::SelectedPods;
use crate::calls::status_update;
use crate::disruption_target;
use crate::keys::key_of;
use crate::status_counts::to_i32;
use counts::PodCounts;
use owners::Owners;

/// The tag of the calls that read the scale of a workload.
const SCALE: u64 = 1;

/// A Pod whose eviction was allowed counts as disrupted for this long, even if it is not deleted.
/// Source: `DeletionTimeout`.
const DELETION_TIMEOUT: SimDuration = SimDuration::from_secs(120);

#[derive(Clone, Debug, Default)]
pub(crate) struct DisruptionController {
    syncs: SortedMap<ObjectKey, Sync>,
    selected: SelectedPods<PodCounts>,
}

/// The state of one sync of one budget, while scales are read.
#[derive(Clone, Debug)]
struct Sync {
    budget: Arc<PodDisruptionBudget>,
    /// The number of Pods that the selector matches.
    pods: usize,
    /// Includes those in `evicted`.
    healthy: usize,
    /// Whether one of them has no controller.
    has_unmanaged: bool,
    /// The Pods of `status.disruptedPods` that are not yet being deleted, and whether each is
    /// ready.
    evicted: SortedMap<String, bool>,
    /// Those of them whose eviction was granted long ago.
    overdue: Vec<Arc<Pod>>,
    owners: Owners,
}

impl Controller for DisruptionController {
    fn name(&self) -> &'static str {
        "disruption-controller"
    }

    fn event_source(&self) -> &'static str {
        "controllermanager"
    }

    fn watches(&self) -> &'static [Kind] {
        &[
            Kind::PodDisruptionBudget,
            Kind::Pod,
            Kind::ReplicaSet,
            Kind::Deployment,
            Kind::StatefulSet,
            Kind::ReplicationController,
        ]
    }

    fn workers(&self) -> usize {
        1
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        self.selected.observe(delta);
        match delta.object() {
            Object::PodDisruptionBudget(_) => enqueue.add(delta.object().key()),
            Object::Pod(pod) => {
                let budgets = budgets_of(pod, caches);
                for budget in &budgets {
                    enqueue.add(key_of(Kind::PodDisruptionBudget, &budget.metadata));
                }
                if budgets.len() > 1 || disruption_target::stale_at(pod).is_some() {
                    enqueue.add(delta.object().key());
                }
            }
            // Changes of workloads also change their Pods, which trigger a sync.
            _ => {}
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        if key.kind == Kind::Pod {
            report_several_budgets(key, caches, recorder, ctx);
            return withdraw_stale_disruption(key, caches, ctx);
        }
        let Some(budget) = caches.get::<PodDisruptionBudget>(&key.namespace, &key.name) else {
            self.selected.forget(key);
            return Plan::none();
        };
        let Some(selector) = selector(budget) else { return Plan::none() };

        // Only the Pods that have changed since the last sync are counted again.
        let (selection, changed) = self.selected.sync(key, &selector, caches);
        let pods = &selection.pods;
        let counts = &mut selection.derived;
        for pod in changed.iter().filter_map(|change| change.old.as_ref()) {
            counts.remove(pod);
        }
        for pod in changed.iter().filter_map(|change| change.new.as_ref()) {
            counts.add(pod);
        }

        if pods.is_empty() {
            let object = Object::from(Arc::clone(budget));
            recorder.event(ctx, &object, EventType::Normal, "NoPods", "No matching pods found");
        }

        // A percentage or `maxUnavailable` refers to the size that the workloads should have. The
        // number of existing Pods would shrink with each eviction.
        let owners = if needs_scale(budget) {
            Owners::of(&counts.first_of_each_controller(), caches)
        } else {
            Owners::default()
        };

        let mut calls = Vec::new();
        for (kind, name) in owners.missing_scales() {
            let request = ctx.request(Verb::Get, kind, &key.namespace).named(name);
            calls.push(Call { request: request.part(Subresource::Scale), tag: SCALE });
        }

        let sync = Sync {
            budget: Arc::clone(budget),
            pods: pods.len(),
            healthy: counts.healthy,
            has_unmanaged: counts.unmanaged > 0,
            evicted: evicted(budget, pods),
            overdue: overdue_evictions(budget, pods, ctx.now),
            owners,
        };
        self.syncs.insert(key.clone(), sync);
        Plan::none().stage(calls)
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        match self.syncs.get_mut(key) {
            Some(sync) if call.tag == SCALE => {
                // A scale that cannot be read does not end the sync: `next_plan` writes a safe
                // status.
                sync.owners.on_scale(call.request.kind, &call.request.name, outcome);
                Verdict::Continue
            }
            _ => Verdict::from_outcome(outcome, Verdict::Continue),
        }
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        _: Verdict,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(sync) = self.syncs.remove(key) else { return Plan::none() };
        let (status, recheck) = match sync.owners.failure() {
            Some(why) => (sync.failed(&why, recorder, ctx), None),
            None => {
                sync.report_unmanaged(recorder, ctx);
                sync.report_overdue(recorder, ctx);
                status(&sync, ctx.now)
            }
        };

        let mut plan = Plan::none();
        if sync.budget.status.as_ref() != Some(&status) {
            let mut budget = (*sync.budget).clone();
            budget.status = Some(status);
            plan = Plan::call(status_update(budget, ctx));
        }
        Plan { requeue_after: recheck, ..plan }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl Sync {
    /// The expected number of Pods is unknown, so no disruption is allowed. Source: `failSafe`.
    fn failed(
        &self,
        why: &str,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> PodDisruptionBudgetStatus {
        let text = format!("Failed to calculate the number of expected pods: {why}");
        let object = Object::from(Arc::clone(&self.budget));
        recorder.event(ctx, &object, EventType::Warning, "CalculateExpectedPodCountFailed", text);

        let mut status = self.budget.status.clone().unwrap_or_default();
        let failed =
            conditions("False", "SyncFailed", why, status.observed_generation, &status, ctx.now);
        status.disruptions_allowed = Some(0);
        status.conditions = Some(failed);
        status
    }

    fn report_overdue(&self, recorder: &mut Recorder, ctx: &mut Ctx<'_>) {
        for pod in &self.overdue {
            // Upstream names the namespace twice.
            let text = format!(
                "Pod was expected by PDB {0}/{0} to be deleted but it wasn't",
                pod.metadata.namespace()
            );
            let object = Object::Pod(Arc::clone(pod));
            recorder.event(ctx, &object, EventType::Warning, "NotDeleted", text);
        }
    }

    /// Warns of Pods without a controller, which add nothing to the expected number.
    fn report_unmanaged(&self, recorder: &mut Recorder, ctx: &mut Ctx<'_>) {
        if !needs_scale(&self.budget) || !self.has_unmanaged {
            return;
        }

        let selector = self.budget.spec.as_ref().and_then(|spec| spec.selector.as_ref());
        let text = format!(
            "Pods selected by this PodDisruptionBudget (selector: {}) were found to be unmanaged. \
             As a result, the status of the PDB cannot be calculated correctly, which may result \
             in undefined behavior. To account for these pods please set \".spec.minAvailable\" \
             field of the PDB to an integer value.",
            go_text(selector)
        );
        let object = Object::from(Arc::clone(&self.budget));
        recorder.event(ctx, &object, EventType::Warning, "UnmanagedPods", text);
    }
}

fn budgets_of<'c>(pod: &'c Pod, caches: &'c Caches) -> Vec<&'c Arc<PodDisruptionBudget>> {
    let labels = pod.metadata.label_map();
    caches
        .list::<PodDisruptionBudget>(pod.metadata.namespace())
        .filter(|budget| selector(budget).is_some_and(|selector| selector.matches(labels)))
        .collect()
}

/// Warns of a Pod with more than one budget, which cannot be evicted. Source: `getPdbForPod`.
fn report_several_budgets(
    key: &ObjectKey,
    caches: &Caches,
    recorder: &mut Recorder,
    ctx: &mut Ctx<'_>,
) {
    let Some(pod) = caches.get::<Pod>(&key.namespace, &key.name) else { return };
    let [first, _, ..] = budgets_of(pod, caches)[..] else { return };

    let text = format!(
        "Pod \"{}\"/\"{}\" matches multiple PodDisruptionBudgets.  Chose \"{}\" arbitrarily.",
        key.namespace,
        key.name,
        first.metadata.name()
    );
    let object = Object::Pod(Arc::clone(pod));
    recorder.event(ctx, &object, EventType::Warning, "MultiplePodDisruptionBudgets", text);
}

/// See [`Sync::evicted`].
fn evicted(
    budget: &PodDisruptionBudget,
    pods: &SortedMap<Arc<str>, Arc<Pod>>,
) -> SortedMap<String, bool> {
    let names = budget
        .status
        .iter()
        .filter_map(|status| status.disrupted_pods.as_ref())
        .flat_map(|disrupted| disrupted.keys());
    let waiting = names
        .filter_map(|name| pods.get(name.as_str()))
        .filter(|pod| !pod.metadata.is_terminating());
    waiting.map(|pod| (pod.metadata.name().to_owned(), pod.is_ready())).collect()
}

/// Whether the budget depends on `spec.replicas` of the workloads and not only on existing Pods.
fn needs_scale(budget: &PodDisruptionBudget) -> bool {
    let Some(spec) = &budget.spec else { return false };
    spec.max_unavailable.is_some() || matches!(spec.min_available, Some(IntOrString::String(_)))
}

/// A selector in the format of Go's `%s`. Source: `(*LabelSelector).String`, generated.
fn go_text(selector: Option<&LabelSelector>) -> String {
    let Some(selector) = selector else { return "nil".to_owned() };
    let labels =
        selector.match_labels.iter().flatten().map(|(key, value)| format!("{key}: {value},"));
    let expressions = selector.match_expressions.iter().flatten().map(requirement_go_text);

    format!(
        "&LabelSelector{{MatchLabels:map[string]string{{{}}},MatchExpressions:[]LabelSelectorRequirement{{{}}},}}",
        labels.collect::<String>(),
        expressions.collect::<String>()
    )
}

fn requirement_go_text(requirement: &LabelSelectorRequirement) -> String {
    let LabelSelectorRequirement { key, operator, values } = requirement;
    let values = values.as_deref().unwrap_or_default().join(" ");
    format!("LabelSelectorRequirement{{Key:{key},Operator:{operator},Values:[{values}],}},")
}

/// `None` when the selector is invalid.
fn selector(budget: &PodDisruptionBudget) -> Option<Selector> {
    Selector::from_typed(budget.spec.as_ref().and_then(|spec| spec.selector.as_ref())).ok()
}

/// The status of a budget, and when to check it again.
fn status(sync: &Sync, now: SimTime) -> (PodDisruptionBudgetStatus, Option<SimDuration>) {
    let budget = &sync.budget;
    let old = budget.status.clone().unwrap_or_default();
    let (expected, desired) = expected(budget, sync.pods, &sync.owners);

    // The API server lists a Pod here when it grants the eviction. Until the deletion shows in the
    // cache, the Pod must not count as healthy, or the budget would be spent twice.
    let mut disrupted = old.disrupted_pods.clone().unwrap_or_default();
    // If a granted eviction never happens, the Pod counts again after the timeout.
    let mut recheck = None;
    disrupted.retain(|name, granted| {
        let left = (time::sim_time(granted.0) + DELETION_TIMEOUT).since(now);
        let stays = sync.evicted.contains_key(name) && left > SimDuration::ZERO;
        if stays {
            recheck = Some(recheck.map_or(left, |earlier: SimDuration| earlier.min(left)));
        }
        stays
    });

    let healthy =
        to_i32(sync.healthy - disrupted.keys().filter(|name| sync.evicted[*name]).count());

    // A budget without Pods allows nothing, so it is safe when its first Pods appear.
    let allowed = if expected <= 0 { 0 } else { healthy.wrapping_sub(desired).max(0) };
    let (is_allowed, reason) =
        if allowed > 0 { ("True", "SufficientPods") } else { ("False", "InsufficientPods") };
    let conditions = conditions(is_allowed, reason, "", budget.metadata.generation, &old, now);

    let status = PodDisruptionBudgetStatus {
        conditions: Some(conditions),
        current_healthy: Some(healthy),
        desired_healthy: Some(desired),
        disrupted_pods: Some(disrupted).filter(|all| !all.is_empty()),
        disruptions_allowed: Some(allowed),
        expected_pods: Some(expected),
        observed_generation: budget.metadata.generation,
    };
    (status, recheck)
}

/// The number of expected Pods, and how many of them must be healthy.
fn expected(budget: &PodDisruptionBudget, pods: usize, owners: &Owners) -> (i32, i32) {
    let Some(spec) = &budget.spec else { return (0, 0) };
    if let Some(max_unavailable) = &spec.max_unavailable {
        let expected = owners.scale();
        // Percentages are rounded up, for `maxUnavailable` as well as for `minAvailable`.
        let unavailable = scaled(Some(max_unavailable), expected, true);
        return (expected, expected.wrapping_sub(unavailable).max(0));
    }

    match &spec.min_available {
        Some(IntOrString::Int(min)) => (to_i32(pods), *min),
        Some(share) => {
            let expected = owners.scale();
            (expected, scaled(Some(share), expected, true))
        }
        // No Pod is expected, and so no disruption is allowed.
        None => (0, 0),
    }
}

/// The old conditions with a new `DisruptionAllowed`. It keeps its transition time while its status
/// stays.
fn conditions(
    status: &str,
    reason: &str,
    message: &str,
    generation: Option<i64>,
    old: &PodDisruptionBudgetStatus,
    now: SimTime,
) -> Vec<Condition> {
    let mut new = Condition {
        type_: "DisruptionAllowed".into(),
        status: status.into(),
        reason: reason.into(),
        message: message.into(),
        observed_generation: generation,
        last_transition_time: time::time(now),
    };

    let mut conditions = old.conditions.clone().unwrap_or_default();
    match conditions.iter_mut().find(|condition| condition.type_ == new.type_) {
        Some(before) => {
            if before.status == status {
                new.last_transition_time.clone_from(&before.last_transition_time);
            }
            *before = new;
        }
        None => conditions.push(new),
    }
    conditions
}

/// Takes `DisruptionTarget` back if the Pod was not deleted. Source: `syncStalePodDisruption`.
fn withdraw_stale_disruption(key: &ObjectKey, caches: &Caches, ctx: &Ctx<'_>) -> Plan {
    let Some(pod) = caches.get::<Pod>(&key.namespace, &key.name) else { return Plan::none() };
    match disruption_target::stale_at(pod) {
        None => Plan::none(),
        Some(at) if at > ctx.now => Plan::after(at.since(ctx.now)),
        Some(_) => Plan::call(status_update(disruption_target::withdrawn(pod, ctx.now), ctx)),
    }
}

/// The Pods whose eviction was granted long ago, and that are still not being deleted.
fn overdue_evictions(
    budget: &PodDisruptionBudget,
    pods: &SortedMap<Arc<str>, Arc<Pod>>,
    now: SimTime,
) -> Vec<Arc<Pod>> {
    let granted = budget.status.iter().flat_map(|status| status.disrupted_pods.iter().flatten());
    granted
        .filter(|(_, at)| time::sim_time(at.0) + DELETION_TIMEOUT <= now)
        .filter_map(|(name, _)| pods.get(name.as_str()))
        .filter(|pod| !pod.metadata.is_terminating())
        .cloned()
        .collect()
}
