//! The `pods/eviction` subresource: a deletion subject to the Pod's PodDisruptionBudget.
//!
//! Source: `pkg/registry/core/pod/storage/eviction.go`.

use std::sync::Arc;

use podlab_etcd::{Compare, Condition, KeyValue, Op};
use podlab_model::policy::PodDisruptionBudget;
use podlab_model::{Kind, Meta, Pod, Resource, Selector, time};
use serde_json::{Value, json};

use super::{CurrentEntry, Step, WriteCtx, delete, object_of};
use crate::admission;
use crate::request::DeleteOptions;
use crate::status::{Details, FieldCause, Reason, Status};
use crate::storage_key;
use crate::stored::{Record, Stored};

/// The size limit of `status.disruptedPods`. Source: `MaxDisruptedPodSize`.
const DISRUPTED_MAX: usize = 2_000;
/// `Retry-After` while the budget's status is out of date.
const RETRY_SECONDS: u32 = 10;
const DISRUPTION_ALLOWED: &str = "DisruptionAllowed";

/// Deletes a Pod if its budget allows it, and charges the budget in the same transaction.
///
/// # Errors
/// 429 if the budget does not allow it, 500 if several budgets match, or any error of the deletion.
pub(crate) fn attempt(ctx: &mut WriteCtx<'_>, current: &CurrentEntry) -> Result<Step, Box<Status>> {
    let old = object_of(current);
    let Some(object) = &old else { return Err(ctx.not_found()) };
    let Some(pod) = Pod::of(object) else { return Err(ctx.not_found()) };
    admission::admit_eviction(object, &mut ctx.admission_ctx())?;

    let sent = delete::options_of(&ctx.inbound.request);
    let bodies = || (eviction_json(pod, &sent), Value::Null);
    let changed = admission::mutate_subresource(&bodies, old.as_ref(), &mut ctx.admission_ctx())?;
    let options = match &changed {
        Some(eviction) => DeleteOptions::from_value(&eviction["deleteOptions"]),
        None => sent.clone(),
    };

    let bodies = || changed.map_or_else(bodies, |eviction| (eviction, Value::Null));
    admission::validate_subresource(bodies, old.as_ref(), &mut ctx.admission_ctx())?;

    let budgets = if can_ignore_budget(pod) { Vec::new() } else { matching_budgets(ctx, pod) };
    let (entry, budget) = match &budgets[..] {
        [] => return delete::attempt_with(ctx, current, &options),
        [only] => only,
        _ => {
            let message = "This pod has more than one PodDisruptionBudget, which the eviction \
                subresource does not support.";
            return Err(Box::new(Status::new(500, Reason::Unknown, message)));
        }
    };

    if !pod.is_ready() && allows_unhealthy_eviction(budget) {
        return delete::attempt_with(ctx, current, &options);
    }

    let charged = charge(budget, pod, ctx)?;
    let mut step = delete::attempt_with(ctx, current, &options)?;

    // One transaction, so that two evictions cannot both use the last allowed disruption.
    if let Step::Write(write) = &mut step {
        let cause = ctx.cause.unwrap_or_default();
        let ownership = entry.value.ownership().clone();
        let value = Stored::with_ownership(Record::Object(charged.into()), cause, ownership);
        let unchanged = Compare {
            key: Arc::clone(&entry.key),
            condition: Condition::ModRevision(entry.mod_revision),
        };
        write.txn.compare.push(unchanged);
        write.txn.success.push(Op::Put { key: Arc::clone(&entry.key), value, lease: None });
    }
    Ok(step)
}

/// The Eviction as webhooks and policies see it.
fn eviction_json(pod: &Pod, options: &DeleteOptions) -> Value {
    json!({
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": subresource_metadata(pod),
        "deleteOptions": options.fields(),
    })
}

/// The `metadata` of a Binding or Eviction for this Pod.
pub(super) fn subresource_metadata(pod: &Pod) -> Value {
    json!({"name": pod.metadata.name(), "namespace": pod.metadata.namespace()})
}

/// Such a Pod serves nobody, so its removal disrupts nothing.
fn can_ignore_budget(pod: &Pod) -> bool {
    pod.is_terminal() || pod.phase() == "Pending" || pod.metadata.is_terminating()
}

fn matching_budgets(
    ctx: &WriteCtx<'_>,
    pod: &Pod,
) -> Vec<(Arc<KeyValue<Stored>>, Arc<PodDisruptionBudget>)> {
    let range = storage_key::range(Kind::PodDisruptionBudget, pod.metadata.namespace());
    let found = ctx.store.iter(&range).filter_map(|entry| {
        let budget = Stored::read_as::<PodDisruptionBudget>(entry)?;
        selects(&budget, pod).then(|| (Arc::clone(entry), budget))
    });
    found.collect()
}

fn selects(budget: &PodDisruptionBudget, pod: &Pod) -> bool {
    let selector = budget.spec.as_ref().and_then(|spec| spec.selector.as_ref());
    Selector::from_typed(selector).is_ok_and(|selector| selector.matches(pod.metadata.label_map()))
}

/// Whether an unready Pod may be evicted without charging the budget.
fn allows_unhealthy_eviction(budget: &PodDisruptionBudget) -> bool {
    let policy =
        budget.spec.as_ref().and_then(|spec| spec.unhealthy_pod_eviction_policy.as_deref());
    if policy == Some("AlwaysAllow") {
        return true;
    }

    let healthy =
        budget.status.as_ref().map(|status| (status.current_healthy, status.desired_healthy));
    healthy.is_some_and(|(current, desired)| current >= desired && desired.unwrap_or(0) > 0)
}

/// A copy of the budget with `disruptionsAllowed` decremented and the Pod added to `disruptedPods`.
fn charge(
    budget: &Arc<PodDisruptionBudget>,
    pod: &Pod,
    ctx: &WriteCtx<'_>,
) -> Result<PodDisruptionBudget, Box<Status>> {
    let name = budget.metadata.name();
    let mut status = budget.status.clone().unwrap_or_default();
    // A status from before the last change of the budget cannot be trusted.
    if status.observed_generation.unwrap_or(0) < budget.metadata.generation.unwrap_or(0) {
        let detail =
            format!("The disruption budget {name} is still being processed by the server.");
        return Err(budget_violation(&detail, Some(RETRY_SECONDS)));
    }

    let allowed = status.disruptions_allowed.unwrap_or(0);
    if allowed < 0 {
        return Err(forbidden(name, "pdb disruptions allowed is negative"));
    }
    if status.disrupted_pods.as_ref().is_some_and(|pods| pods.len() > DISRUPTED_MAX) {
        let detail =
            "DisruptedPods map too big - too many evictions not confirmed by PDB controller";
        return Err(forbidden(name, detail));
    }
    if allowed == 0 {
        let condition =
            status.conditions.iter().flatten().find(|one| one.type_ == DISRUPTION_ALLOWED);
        let detail = match condition.filter(|one| one.reason == "SyncFailed") {
            Some(failed) => format!(
                "The disruption budget {name} does not allow evicting pods currently because it \
                 failed sync: {}",
                failed.message
            ),
            None => format!(
                "The disruption budget {name} needs {} healthy pods and has {} currently",
                status.desired_healthy.unwrap_or(0),
                status.current_healthy.unwrap_or(0)
            ),
        };
        return Err(budget_violation(&detail, None));
    }

    let mut charged = PodDisruptionBudget::clone(budget);
    status.disruptions_allowed = Some(allowed - 1);
    if allowed == 1 {
        for condition in
            status.conditions.iter_mut().flatten().filter(|one| one.type_ == DISRUPTION_ALLOWED)
        {
            condition.status = "False".into();
            condition.reason = "InsufficientPods".into();
            condition.last_transition_time = time::time(ctx.now);
        }
    }
    // The controller counts a Pod listed here as gone, even before it sees the deletion.
    status
        .disrupted_pods
        .get_or_insert_default()
        .insert(pod.metadata.name().to_owned(), time::time(ctx.now));

    charged.status = Some(status);
    charged.metadata.resource_version = None;
    Ok(charged)
}

fn forbidden(budget: &str, detail: &str) -> Box<Status> {
    Box::new(Status::forbidden(Kind::PodDisruptionBudget, budget, detail))
}

fn budget_violation(detail: &str, retry_after_seconds: Option<u32>) -> Box<Status> {
    let message = "Cannot evict pod as it would violate the pod's disruption budget.";
    let mut status = Status::new(429, Reason::TooManyRequests, message);
    let cause = FieldCause {
        reason: "DisruptionBudget".into(),
        message: detail.to_owned(),
        field: String::new(),
    };
    status.details =
        Some(Box::new(Details { causes: vec![cause], retry_after_seconds, ..Details::default() }));
    Box::new(status)
}
