//! A LimitRange refuses: a container is outside its bounds, or asks for more than its default limit.

use podlab_apiserver::preview::Preview;
use podlab_cluster::Cluster;
use podlab_model::core::{Container, LimitRange, LimitRangeItem, PersistentVolumeClaim};
use podlab_model::metav1::WireQuantity;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Quantity};
use serde_json::json;

use super::Attempt;
use super::quota::resources_field;
use crate::diagnosis::lookup::{in_namespace, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "limit-range-bound" => Bound { range: ObjectKey, is_maximum: bool, bound: String, resource: String, container: String, is_limit: bool, amount: String },
        "limit-range-violated" => Violated { range: ObjectKey, violations: Vec<String> },
        "limit-range-default-too-low" => DefaultTooLow { range: ObjectKey, resource: String, limit: String, container: String, request: String },
        "limit-range-storage" => Storage { range: ObjectKey, is_maximum: bool, bound: String, amount: String },
        "limit-range-units" => Units { amount: String, bytes: i64, bound: String, bound_bytes: i64 },
        "limit-range-request-storage" => RequestStorage { amount: String },
        "limit-range-keep-within" => KeepWithin { container: String },
        "limit-range-set-limit" => SetLimit { container: String },
    }
}

/// A request or a limit of a container that is beyond a bound.
struct Excess<'a> {
    /// `requests` or `limits`.
    side: &'static str,
    resource: &'a str,
    amount: &'a WireQuantity,
    bound: &'a WireQuantity,
    is_maximum: bool,
}

pub(super) fn violated(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    preview: &Preview,
    key: &ObjectKey,
    violations: &[String],
) -> Verdict {
    let explained = container_out_of_bounds(cluster, attempt, preview, key);
    explained.or_else(|| claim_out_of_bounds(cluster, attempt, preview, key)).unwrap_or_else(|| {
        let finding = Finding::Violated { range: key.clone(), violations: violations.to_vec() };
        attempt.because(key.clone(), finding).at_field(Field::new(key, "/spec/limits"))
    })
}

fn container_out_of_bounds(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    preview: &Preview,
    key: &ObjectKey,
) -> Option<Verdict> {
    let range = read::<LimitRange>(cluster, &key.namespace, &key.name)?;
    let pod = preview.object.as_ref()?.get::<Pod>()?;
    let (container, excesses) = containers(pod).find_map(|container| {
        let found: Vec<_> = items(&range).flat_map(|item| excesses(container, item)).collect();
        (!found.is_empty()).then_some((container, found))
    })?;

    let first = &excesses[0];
    let finding = Finding::Bound {
        range: key.clone(),
        is_maximum: first.is_maximum,
        bound: first.bound.0.clone(),
        resource: first.resource.to_owned(),
        container: container.name.clone(),
        is_limit: first.side == "limits",
        amount: first.amount.0.clone(),
    };
    let verdict = attempt.because(key.clone(), finding);
    let advice = Finding::KeepWithin { container: container.name.clone() };
    let Some(field) = resources_field(cluster, attempt, &container.name) else {
        let verdict = verdict.at_field(Field::new(key, "/spec/limits"));
        return Some(verdict.remedy(Remedy::advice(advice)));
    };

    let mut resources = field.value(cluster).unwrap_or_default();
    for excess in &excesses {
        resources[excess.side][excess.resource] = json!(excess.bound.0);
    }
    let remedy = Remedy::set(advice, cluster, &field, resources);
    Some(verdict.at_field(field).remedy(remedy))
}

fn claim_out_of_bounds(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    preview: &Preview,
    key: &ObjectKey,
) -> Option<Verdict> {
    let range = read::<LimitRange>(cluster, &key.namespace, &key.name)?;
    let claim = preview.object.as_ref()?.get::<PersistentVolumeClaim>()?;
    let amount = claim.spec.as_ref()?.resources.as_ref()?.requests.as_ref()?.get("storage")?;

    let limits = range.spec.iter().flat_map(|spec| &spec.limits).enumerate();
    let (index, bound, is_maximum) = limits
        .filter(|(_, item)| item.type_ == "PersistentVolumeClaim")
        .find_map(|(index, item)| {
            let [minimum, maximum] = [&item.min, &item.max].map(|all| all.as_ref()?.get("storage"));
            let exceeded =
                maximum.filter(|bound| is_less(bound, amount)).map(|bound| (index, bound, true));
            exceeded.or(minimum
                .filter(|bound| is_less(amount, bound))
                .map(|bound| (index, bound, false)))
        })?;

    let bytes = |quantity: &WireQuantity| Some(Quantity::try_from(quantity).ok()?.value());
    let (bytes, bound_bytes) = (bytes(amount)?, bytes(bound)?);
    let (amount, bound) = (amount.0.clone(), bound.0.clone());
    let has_other_unit = amount.ends_with('i') != bound.ends_with('i');
    let units = Finding::Units { amount: amount.clone(), bytes, bound: bound.clone(), bound_bytes };

    let side = if is_maximum { "max" } else { "min" };
    let advice = Remedy::advice(Finding::RequestStorage { amount: bound.clone() });
    let verdict = attempt
        .because(key.clone(), Finding::Storage { range: key.clone(), is_maximum, bound, amount });
    let field = Field::new(key, format!("/spec/limits/{index}/{side}/storage"));
    Some(verdict.note_if(has_other_unit.then_some(units)).at_field(field).remedy(advice))
}

fn containers(pod: &Pod) -> impl Iterator<Item = &Container> {
    pod.spec.containers.iter().chain(pod.spec.init_containers.iter().flatten())
}

fn items(range: &LimitRange) -> impl Iterator<Item = &LimitRangeItem> {
    range.spec.iter().flat_map(|spec| &spec.limits).filter(|item| item.type_ == "Container")
}

fn is_less(one: &WireQuantity, other: &WireQuantity) -> bool {
    matches!((Quantity::try_from(one), Quantity::try_from(other)), (Ok(a), Ok(b)) if a < b)
}

fn excesses<'a>(container: &'a Container, item: &'a LimitRangeItem) -> Vec<Excess<'a>> {
    let Some(resources) = &container.resources else { return Vec::new() };
    let mut found = Vec::new();
    for (side, amounts) in [("limits", &resources.limits), ("requests", &resources.requests)] {
        for (resource, amount) in amounts.iter().flatten() {
            let maximum = item.max.as_ref().and_then(|all| all.get(resource));
            let minimum = item.min.as_ref().and_then(|all| all.get(resource));
            if let Some(bound) = maximum.filter(|bound| is_less(bound, amount)) {
                found.push(Excess { side, resource, amount, bound, is_maximum: true });
            } else if let Some(bound) = minimum.filter(|bound| is_less(amount, bound)) {
                found.push(Excess { side, resource, amount, bound, is_maximum: false });
            }
        }
    }
    found
}

/// The Pod is invalid because of a limit that nobody has written into it.
pub(super) fn default_below_request(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    preview: &Preview,
) -> Option<Verdict> {
    let pod = preview.object.as_ref()?.get::<Pod>()?;
    pod.metadata.annotation("kubernetes.io/limit-ranger")?;
    let (container, resource, request, limit) = containers(pod).find_map(|container| {
        let resources = container.resources.as_ref()?;
        resources.requests.iter().flatten().find_map(|(resource, request)| {
            let limit = resources.limits.as_ref()?.get(resource)?;
            is_less(limit, request).then_some((container, resource, request, limit))
        })
    })?;

    let ranges = in_namespace::<LimitRange>(cluster, &attempt.request.namespace);
    let range = ranges.iter().find(|range| {
        items(range).any(|it| it.default.as_ref().and_then(|all| all.get(resource)) == Some(limit))
    })?;
    let key = ObjectKey::new(Kind::LimitRange, range.metadata.namespace(), range.metadata.name());

    let advice = Finding::SetLimit { container: container.name.clone() };
    let remedy = match resources_field(cluster, attempt, &container.name) {
        Some(field) => {
            Remedy::set(advice, cluster, &field.child("limits").child(resource), json!(request.0))
        }
        None => Remedy::advice(advice),
    };
    let finding = Finding::DefaultTooLow {
        range: key.clone(),
        resource: resource.clone(),
        limit: limit.0.clone(),
        container: container.name.clone(),
        request: request.0.clone(),
    };
    let field = Field::new(&key, "/spec/limits");
    Some(attempt.because(key, finding).at_field(field).remedy(remedy))
}
