//! ResourceQuota, the last plug-in. Before an object is stored, it increases `status.used` of every
//! matching quota by compare-and-swap. If the write then fails, the quota controller's recount
//! removes the excess.
//!
//! Source: `apiserver/pkg/admission/plugin/resourcequota/controller.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{Sort, SortedMap};
use podlab_model::core::{Container, PodSpec, ResourceQuota};
use podlab_model::metav1::WireQuantity;
use podlab_model::{Kind, Meta, Object, ObjectKey, Quantity};

pub use super::quota_scopes::applies;
pub use super::quota_usage::{Usage, usage_of};
use super::{AdmissionCtx, lookup_all};
use crate::pod_totals;
use crate::preview::Objection;

/// The usage that a write adds to one quota.
#[derive(Clone, Debug)]
pub struct Charge {
    /// The name of the quota.
    pub quota: Arc<str>,
    pub delta: Usage,
}

/// Computes the charges of a write against the quotas of its namespace, or the reason for rejecting
/// it.
pub(crate) fn charges(
    object: &Object,
    old: Option<&Object>,
    ctx: &AdmissionCtx<'_>,
) -> Result<Vec<Charge>, String> {
    // Source: `ignoredResources` of `pkg/quota/v1/install/registry.go`.
    if object.kind() == Kind::Event
        || !ctx.has(super::Plugin::ResourceQuota)
        || ctx.cache.as_ref().is_some_and(|cache| cache.lacks_quotas(&ctx.request.namespace))
    {
        return Ok(Vec::new());
    }

    let quotas = lookup_all::<ResourceQuota>(ctx.store, &ctx.request.namespace);
    if quotas.is_empty() {
        return Ok(Vec::new());
    }

    let usage = usage_of(object);
    let before = old.map(usage_of).unwrap_or_default();
    let mut charges = Vec::new();
    for quota in quotas.iter().filter(|quota| applies(quota, object)) {
        // The status counts, not the spec: until the controller has filled it in, usage is unknown.
        let hard = quota.status.as_ref().and_then(|status| status.hard.as_ref());
        let Some(hard) = hard.filter(|hard| !hard.is_empty()) else {
            let resources =
                limited_usage(quota.spec.as_ref().and_then(|spec| spec.hard.as_ref()), &usage);
            if !resources.is_empty() {
                let names: Vec<_> = resources.keys().map(String::as_str).collect();
                return Err(format!(
                    "status unknown for quota: {}, resources: {}",
                    quota.metadata.name(),
                    names.join(",")
                ));
            }
            continue;
        };

        check_required(quota, hard, object, ctx)?;

        // An update is charged only for what it adds, unless it brings the object into the quota's
        // scope. The controller gives back what it frees.
        let was_counted = old.is_some_and(|old| applies(quota, old));
        let mut delta = limited_usage(Some(hard), &usage);
        for (resource, amount) in &mut delta {
            if was_counted && let Some(before) = before.get(resource) {
                *amount -= *before;
            }
        }
        delta.retain(|_, amount| amount.sign() > 0);
        if !delta.is_empty() {
            let charge = Charge { quota: quota.metadata.name().into(), delta };
            apply_charge(quota, &charge).inspect_err(|_| {
                ctx.note_objection(&|| Objection::QuotaExceeded {
                    quota: key_of(quota),
                    added: charge.delta.clone(),
                });
            })?;
            charges.push(charge);
        }
    }

    Ok(charges)
}

/// A copy of the quota with the charge added to `status.used`.
///
/// # Errors
/// `exceeded quota: …`.
pub(crate) fn apply_charge(
    quota: &ResourceQuota,
    charge: &Charge,
) -> Result<ResourceQuota, String> {
    let mut charged = quota.clone();
    let status = charged.status.get_or_insert_default();
    let hard = status.hard.clone().unwrap_or_default();
    let used = status.used.get_or_insert_default();

    // One `resource=amount` in each list for every resource that is over its limit.
    let mut requested = Vec::new();
    let mut in_use = Vec::new();
    let mut limited = Vec::new();
    for (resource, delta) in &charge.delta {
        let current = amount(used, resource).unwrap_or(Quantity::ZERO);
        let total = current + *delta;
        if let Some(limit) = amount(&hard, resource)
            && total > limit
        {
            requested.push(format!("{resource}={delta}"));
            in_use.push(format!("{resource}={current}"));
            limited.push(format!("{resource}={limit}"));
        }
        used.insert(resource.clone(), WireQuantity(total.to_string()));
    }

    if requested.is_empty() {
        return Ok(charged);
    }

    Err(format!(
        "exceeded quota: {}, requested: {}, used: {}, limited: {}",
        quota.metadata.name(),
        requested.join(","),
        in_use.join(","),
        limited.join(",")
    ))
}

fn key_of(quota: &ResourceQuota) -> ObjectKey {
    ObjectKey::new(Kind::ResourceQuota, quota.metadata.namespace(), quota.metadata.name())
}

fn amount(map: &BTreeMap<String, WireQuantity>, resource: &str) -> Option<Quantity> {
    Quantity::parse(&map.get(resource)?.0).ok()
}

/// The part of `usage` that `hard` limits.
fn limited_usage(hard: Option<&BTreeMap<String, WireQuantity>>, usage: &Usage) -> Usage {
    let mut limited = usage.clone();
    limited.retain(|resource, _| hard.is_some_and(|hard| hard.contains_key(resource)));
    limited
}

/// A quota on requests or limits requires every container to specify them, unless the Pod has
/// resources of its own. Source: `podEvaluator.Constraints`.
fn check_required(
    quota: &ResourceQuota,
    hard: &BTreeMap<String, WireQuantity>,
    object: &Object,
    ctx: &AdmissionCtx<'_>,
) -> Result<(), String> {
    let Object::Pod(pod) = object else { return Ok(()) };
    if has_pod_level_resources(&pod.spec) {
        return Ok(());
    }

    let mut missing: SortedMap<&str, Vec<&str>> = SortedMap::new();
    for container in pod.spec.containers.iter().chain(pod.spec.init_containers.iter().flatten()) {
        for resource in hard.keys() {
            if must_be_specified(resource) && !specifies(container, resource) {
                missing.entry(resource).or_default().push(&container.name);
            }
        }
    }
    let Some((_, containers)) = missing.first_key_value() else { return Ok(()) };
    ctx.note_objection(&|| Objection::QuotaUnspecified {
        quota: key_of(quota),
        resources: missing.keys().map(|resource| (*resource).to_owned()).collect(),
        container: containers[0].to_owned(),
    });

    let details = missing.iter_mut().map(|(resource, containers)| {
        containers.stable_sort();
        format!("{resource} for: {}", containers.join(","))
    });
    let details: Vec<_> = details.collect();
    Err(format!("failed quota: {}: must specify {}", quota.metadata.name(), details.join("; ")))
}

/// Source: `IsPodLevelResourcesSet`.
fn has_pod_level_resources(spec: &PodSpec) -> bool {
    let lists = spec.resources.iter().flat_map(|all| all.requests.iter().chain(&all.limits));
    lists.flat_map(BTreeMap::keys).any(|name| pod_totals::is_pod_level(name))
}

fn must_be_specified(resource: &str) -> bool {
    matches!(
        resource,
        "cpu" | "memory" | "requests.cpu" | "requests.memory" | "limits.cpu" | "limits.memory"
    )
}

fn specifies(container: &Container, resource: &str) -> bool {
    let Some(resources) = &container.resources else { return false };
    let (map, name) = match resource.split_once('.') {
        Some(("limits", name)) => (&resources.limits, name),
        Some((_, name)) => (&resources.requests, name),
        None => (&resources.requests, resource),
    };
    map.as_ref().is_some_and(|map| map.contains_key(name))
}
