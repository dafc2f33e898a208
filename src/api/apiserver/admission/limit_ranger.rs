//! LimitRanger: applies the defaults of a namespace's LimitRanges, and rejects Pods and claims that
//! violate their constraints.
//!
//! Source: `plugin/pkg/admission/limitranger/admission.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_model::core::{Container, LimitRange, LimitRangeItem, PersistentVolumeClaim, PodSpec};
use podlab_model::metav1::WireQuantity;
use podlab_model::quantity::Quantity;
use podlab_model::{Object, Pod};

use super::{AdmissionCtx, display_name, lookup_all};
use crate::pod_totals::{self, Totals};
use crate::preview::Objection;
use crate::status::{Status, aggregate};

/// Records which defaults were applied.
const ANNOTATION: &str = "kubernetes.io/limit-ranger";

type ResourceList = BTreeMap<String, WireQuantity>;

fn ranges(ctx: &AdmissionCtx<'_>) -> Vec<Arc<LimitRange>> {
    lookup_all::<LimitRange>(ctx.store, &ctx.request.namespace)
}

fn items(range: &LimitRange) -> impl Iterator<Item = &LimitRangeItem> {
    range.spec.iter().flat_map(|spec| &spec.limits)
}

fn items_of_type<'a>(
    range: &'a LimitRange,
    type_: &'a str,
) -> impl Iterator<Item = &'a LimitRangeItem> {
    items(range).filter(move |item| item.type_ == type_)
}

/// Applies default requests and limits to containers.
pub(super) fn admit(pod: &mut Pod, ctx: &AdmissionCtx<'_>) {
    for range in ranges(ctx) {
        // Within one LimitRange a later item wins. Between LimitRanges the first does, because only
        // what is missing gets a default.
        let mut requests = ResourceList::new();
        let mut limits = ResourceList::new();
        for item in items_of_type(&range, "Container") {
            requests.extend(item.default_request.clone().unwrap_or_default());
            limits.extend(item.default.clone().unwrap_or_default());
        }

        let mut notes = Vec::new();
        let spec = pod.spec_mut();
        for container in &mut spec.containers {
            apply_defaults(container, "container", &requests, &limits, &mut notes);
        }
        for container in spec.init_containers.iter_mut().flatten() {
            apply_defaults(container, "init container", &requests, &limits, &mut notes);
        }

        if !notes.is_empty() {
            let text = format!("LimitRanger plugin set: {}", notes.join("; "));
            let annotations = pod.metadata.make_mut().annotations.get_or_insert_default();
            annotations.insert(ANNOTATION.into(), text);
        }
    }
}

/// Adds to `notes` what was set, in the words of the annotation.
fn apply_defaults(
    container: &mut Container,
    container_type: &str,
    requests: &ResourceList,
    limits: &ResourceList,
    notes: &mut Vec<String>,
) {
    let resources = container.resources.get_or_insert_default();
    let set_requests = merge(resources.requests.get_or_insert_default(), requests);
    let set_limits = merge(resources.limits.get_or_insert_default(), limits);
    // A list that got no default stays unset.
    resources.requests.take_if(|all| all.is_empty());
    resources.limits.take_if(|all| all.is_empty());

    for (set, field) in [(set_requests, "request"), (set_limits, "limit")] {
        if !set.is_empty() {
            notes.push(format!(
                "{} {field} for {container_type} {}",
                set.join(", "),
                container.name
            ));
        }
    }
}

/// Adds what is missing; returns the names of what was added.
fn merge(into: &mut ResourceList, from: &ResourceList) -> Vec<String> {
    let missing: Vec<String> =
        from.keys().filter(|name| !into.contains_key(*name)).cloned().collect();
    for name in &missing {
        into.insert(name.clone(), from[name].clone());
    }
    missing
}

/// Fails with 403 and all violations of the first violated LimitRange.
pub(super) fn validate(object: &Object, ctx: &AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    for range in ranges(ctx) {
        let mut errors = Vec::new();
        match object {
            Object::Pod(pod) => check_pod(&pod.spec, &range, &mut errors),
            Object::PersistentVolumeClaim(claim) => check_claim(claim, &range, &mut errors),
            _ => return Ok(()),
        }

        if !errors.is_empty() {
            ctx.note_objection(&|| Objection::LimitRange {
                range: Object::from(Arc::clone(&range)).key(),
                violations: errors.clone(),
            });
            let name = display_name(object.meta());
            return Err(Box::new(Status::forbidden(object.kind(), name, &aggregate(&errors))));
        }
    }
    Ok(())
}

/// Items of type `Container` bind each container, and those of type `Pod` the Pod's totals.
fn check_pod(spec: &PodSpec, range: &LimitRange, errors: &mut Vec<String>) {
    let all = spec.containers.iter().chain(spec.init_containers.iter().flatten());
    for container in all {
        let resources = container.resources.clone().unwrap_or_default();
        let requests = resources.requests.unwrap_or_default();
        let limits = resources.limits.unwrap_or_default();
        for item in items_of_type(range, "Container") {
            check(item, &requests, &limits, errors);
        }
    }

    for item in items_of_type(range, "Pod") {
        // Unlike a quota, a LimitRange does not count the overhead of the RuntimeClass.
        let spec = PodSpec { overhead: None, ..spec.clone() };
        let requests = to_list(pod_totals::requests(&spec));
        let limits = to_list(pod_totals::limits(&spec));
        check(item, &requests, &limits, errors);
    }
}

fn to_list(totals: Totals) -> ResourceList {
    let mut list = ResourceList::new();
    for (name, total) in totals {
        list.insert(name, total.into());
    }
    list
}

fn check_claim(claim: &PersistentVolumeClaim, range: &LimitRange, errors: &mut Vec<String>) {
    let requests = claim
        .spec
        .as_ref()
        .and_then(|spec| spec.resources.as_ref()?.requests.clone())
        .unwrap_or_default();
    for item in items_of_type(range, "PersistentVolumeClaim") {
        for (name, minimum) in item.min.iter().flatten() {
            check_min(&item.type_, name, minimum, requests.get(name), None, errors);
        }

        // A claim has no limit, so the maximum applies to its request.
        for (name, maximum) in item.max.iter().flatten() {
            let prefix = format!("maximum {name} usage per {} is {}", item.type_, maximum.0);
            match requests.get(name) {
                None => errors.push(format!("{prefix}.  No request is specified")),
                Some(requested) if is_less(maximum, requested) => {
                    errors.push(format!("{prefix}, but request is {}", requested.0))
                }
                Some(_) => {}
            }
        }
    }
}

fn check(
    item: &LimitRangeItem,
    requests: &ResourceList,
    limits: &ResourceList,
    errors: &mut Vec<String>,
) {
    for (name, minimum) in item.min.iter().flatten() {
        check_min(&item.type_, name, minimum, requests.get(name), limits.get(name), errors);
    }
    for (name, maximum) in item.max.iter().flatten() {
        check_max(&item.type_, name, maximum, requests.get(name), limits.get(name), errors);
    }
    for (name, ratio) in item.max_limit_request_ratio.iter().flatten() {
        check_ratio(&item.type_, name, ratio, requests.get(name), limits.get(name), errors);
    }
}

fn check_min(
    type_: &str,
    name: &str,
    minimum: &WireQuantity,
    request: Option<&WireQuantity>,
    limit: Option<&WireQuantity>,
    errors: &mut Vec<String>,
) {
    let prefix = format!("minimum {name} usage per {type_} is {}", minimum.0);
    match (request, limit) {
        // Without a request, nothing guarantees the minimum.
        (None, _) => errors.push(format!("{prefix}.  No request is specified")),
        (Some(request), _) if is_less(request, minimum) => {
            errors.push(format!("{prefix}, but request is {}", request.0))
        }
        (_, Some(limit)) if is_less(limit, minimum) => {
            errors.push(format!("{prefix}, but limit is {}", limit.0))
        }
        _ => {}
    }
}

fn check_max(
    type_: &str,
    name: &str,
    maximum: &WireQuantity,
    request: Option<&WireQuantity>,
    limit: Option<&WireQuantity>,
    errors: &mut Vec<String>,
) {
    let prefix = format!("maximum {name} usage per {type_} is {}", maximum.0);
    match (request, limit) {
        // Without a limit, nothing holds the usage below the maximum.
        (_, None) => errors.push(format!("{prefix}.  No limit is specified")),
        (_, Some(limit)) if is_less(maximum, limit) => {
            errors.push(format!("{prefix}, but limit is {}", limit.0))
        }
        (Some(request), _) if is_less(maximum, request) => {
            errors.push(format!("{prefix}, but request is {}", request.0))
        }
        _ => {}
    }
}

fn check_ratio(
    type_: &str,
    name: &str,
    ratio: &WireQuantity,
    request: Option<&WireQuantity>,
    limit: Option<&WireQuantity>,
    errors: &mut Vec<String>,
) {
    let prefix = format!("{name} max limit to request ratio per {type_} is {}", ratio.0);
    let request = request.map_or(0, milli_value);
    let limit = limit.map_or(0, milli_value);
    let ratio = milli_value(ratio);

    if request == 0 {
        errors.push(format!("{prefix}, but no request is specified or request is 0"));
    } else if limit == 0 {
        errors.push(format!("{prefix}, but no limit is specified or limit is 0"));
    // The ratio is in thousandths; cross-multiplying keeps the comparison in integers.
    } else if i128::from(limit) * 1_000 > i128::from(ratio) * i128::from(request) {
        let millionths = i128::from(limit) * 1_000_000 / i128::from(request);
        errors.push(format!(
            "{prefix}, but provided ratio is {}.{:06}",
            millionths / 1_000_000,
            millionths % 1_000_000
        ));
    }
}

/// 0 for a malformed quantity, which validation reports.
fn milli_value(amount: &WireQuantity) -> i64 {
    Quantity::parse(&amount.0).map_or(0, Quantity::milli_value)
}

/// False for a malformed quantity, which validation reports.
fn is_less(one: &WireQuantity, two: &WireQuantity) -> bool {
    match (Quantity::parse(&one.0), Quantity::parse(&two.0)) {
        (Ok(one), Ok(two)) => one < two,
        _ => false,
    }
}
