//! Defaults and validation of what a ResourceClaim asks for, and of what it was given.

use podlab_etcd::Store;
use podlab_model::core::Namespace;
use podlab_model::resource::{
    AllocationResult, DeviceConstraint, DeviceRequest, DeviceToleration, ExactDeviceRequest,
    ResourceClaim, ResourceClaimSpec,
};
use podlab_model::{Meta, Object, names};
use serde_json::{Value, json};

use super::parts::{self, EFFECTS, ITEMS_MAX, up_to, validate_unique};
use crate::admission::lookup;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::pod_spec;
use crate::stored::Stored;

const ADMIN_ACCESS_LABEL: &str = "resource.kubernetes.io/admin-access";
const ALTERNATIVES_MAX: usize = 8;
const CONSUMERS_MAX: usize = 256;

pub(super) fn set_defaults(spec: &mut ResourceClaimSpec) {
    for request in spec.devices.iter_mut().flat_map(|all| all.requests.iter_mut().flatten()) {
        if let Some(one) = &mut request.exactly {
            default_request(&mut one.allocation_mode, &mut one.count, &mut one.tolerations);
        }
        for one in request.first_available.iter_mut().flatten() {
            default_request(&mut one.allocation_mode, &mut one.count, &mut one.tolerations);
        }
    }
}

fn default_request(
    mode: &mut Option<String>,
    count: &mut Option<i64>,
    tolerations: &mut Option<Vec<DeviceToleration>>,
) {
    if mode.get_or_insert_with(|| "ExactCount".into()) == "ExactCount" {
        count.get_or_insert(1);
    }
    for toleration in tolerations.iter_mut().flatten() {
        toleration.operator.get_or_insert_with(|| "Equal".into());
    }
}

fn requests(spec: &ResourceClaimSpec) -> &[DeviceRequest] {
    spec.devices.as_ref().and_then(|devices| devices.requests.as_deref()).unwrap_or_default()
}

/// Devices that others use may be claimed only in a namespace that is labelled for it. Source:
/// `AuthorizedForAdmin`.
pub(in crate::registry) fn validate_admin_access(
    object: &Object,
    store: &Store<Stored>,
    errors: &mut Errors,
) {
    let spec = match object {
        Object::ResourceClaim(claim) => &claim.spec,
        Object::ResourceClaimTemplate(template) => &template.spec.spec,
        _ => return,
    };
    let first = requests(spec).iter().position(|request| {
        request.exactly.as_ref().is_some_and(|exactly| exactly.admin_access == Some(true))
    });

    if let Some(index) = first
        && let Some(namespace) = lookup::<Namespace>(store, "", object.namespace())
        && namespace.metadata.label(ADMIN_ACCESS_LABEL) != Some("true")
    {
        let detail = format!(
            "admin access to devices requires the `{ADMIN_ACCESS_LABEL}: true` label on the \
             containing namespace"
        );
        errors.forbidden(format_args!("spec.devices.requests[{index}].adminAccess"), &detail);
    }
}

pub(super) fn validate(spec: &ResourceClaimSpec, field: Path<'_>, errors: &mut Errors) {
    let Some(devices) = &spec.devices else { return };
    let field = field.child("devices");

    let list = field.child("requests");
    let items = up_to(ITEMS_MAX, devices.requests.as_deref(), list, errors);
    for (index, request) in items.clone() {
        validate_request(request, list.index(index), errors);
    }
    validate_unique(items.map(|(index, request)| (index, &request.name)), list, errors);

    let list = field.child("constraints");
    for (index, constraint) in up_to(ITEMS_MAX, devices.constraints.as_deref(), list, errors) {
        validate_references(constraint.requests.as_deref(), spec, list.index(index), errors);
        validate_attribute(constraint, list.index(index), errors);
    }

    let list = field.child("config");
    for (index, config) in up_to(ITEMS_MAX, devices.config.as_deref(), list, errors) {
        validate_references(config.requests.as_deref(), spec, list.index(index), errors);
        parts::validate_opaque(config.opaque.as_ref(), list.index(index), errors);
    }
}

fn validate_request(request: &DeviceRequest, field: Path<'_>, errors: &mut Errors) {
    const ONE_OF: &str = "exactly one of `exactly` or `firstAvailable` is required";
    errors.all_invalid(field.child("name"), &request.name, names::dns1123_label(&request.name));

    let alternatives = match (&request.exactly, request.first_available.as_deref()) {
        (None, None) => return errors.required(field, ONE_OF),
        (Some(_), Some(_)) => {
            let detail = format!("{ONE_OF}, but multiple fields are set");
            return errors.invalid(field, Value::Null, detail);
        }
        (Some(exactly), None) => return validate_exact(exactly, field.child("exactly"), errors),
        (None, alternatives) => alternatives,
    };

    let list = field.child("firstAvailable");
    let items = up_to(ALTERNATIVES_MAX, alternatives, list, errors);
    for (index, one) in items.clone() {
        let field = list.index(index);
        errors.all_invalid(field.child("name"), &one.name, names::dns1123_label(&one.name));

        let exactly = ExactDeviceRequest {
            allocation_mode: one.allocation_mode.clone(),
            count: one.count,
            device_class_name: one.device_class_name.clone(),
            selectors: one.selectors.clone(),
            tolerations: one.tolerations.clone(),
            ..ExactDeviceRequest::default()
        };
        validate_exact(&exactly, field, errors);
    }
    validate_unique(items.map(|(index, one)| (index, &one.name)), list, errors);
}

fn validate_exact(request: &ExactDeviceRequest, field: Path<'_>, errors: &mut Errors) {
    let class = &request.device_class_name;
    errors.required_name(field.child("deviceClassName"), class, names::dns1123_subdomain);
    parts::validate_selectors(request.selectors.as_deref(), field.child("selectors"), errors);

    let count = request.count.unwrap_or(0);
    match request.allocation_mode.as_deref() {
        Some("All") if count != 0 => {
            let detail = "must not be specified when allocationMode is 'All'";
            errors.invalid(field.child("count"), count, detail);
        }
        Some("ExactCount") if count <= 0 => {
            errors.invalid(field.child("count"), count, "must be greater than zero");
        }
        mode => errors.one_of(field.child("allocationMode"), mode, &["All", "ExactCount"]),
    }

    for (index, toleration) in request.tolerations.iter().flatten().enumerate() {
        validate_toleration(toleration, field.child("tolerations").index(index), errors);
    }
}

fn validate_toleration(toleration: &DeviceToleration, field: Path<'_>, errors: &mut Errors) {
    if let Some(key) = &toleration.key {
        errors.all_invalid(field.child("key"), key, names::label_key(key));
    }

    match (toleration.operator.as_deref(), toleration.value.as_deref()) {
        (Some("Exists"), Some(value)) => {
            errors.invalid(field.child("value"), value, "must be empty for operator `Exists`");
        }
        (Some("Equal"), Some(value)) => {
            errors.all_invalid(field.child("value"), value, names::label_value(value));
        }
        (operator, _) => errors.one_of(field.child("operator"), operator, &["Equal", "Exists"]),
    }
    errors.one_of(field.child("effect"), toleration.effect.as_deref(), &EFFECTS);
}

fn validate_attribute(constraint: &DeviceConstraint, field: Path<'_>, errors: &mut Errors) {
    let (field, name) = match (&constraint.match_attribute, &constraint.distinct_attribute) {
        (Some(name), _) => (field.child("matchAttribute"), name),
        (None, Some(name)) => (field.child("distinctAttribute"), name),
        (None, None) => {
            // Upstream says this although none is set.
            let detail = "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, \
                but multiple fields are set";
            return errors.required(field, detail);
        }
    };

    parts::validate_qualified_name(name, field, errors);
    if !name.contains('/') {
        let detail = "a fully qualified name must be a domain and a name separated by a slash";
        errors.invalid(field, name.as_str(), detail);
    }
}

fn validate_references(
    references: Option<&[String]>,
    spec: &ResourceClaimSpec,
    parent: Path<'_>,
    errors: &mut Errors,
) {
    let list = parent.child("requests");
    let items = up_to(ITEMS_MAX, references, list, errors);
    for (index, reference) in items.clone() {
        validate_reference(reference, spec, list.index(index), errors);
    }
    validate_unique(items, list, errors);
}

/// `gpu` names a request, and `gpu/large` one of its alternatives.
fn validate_reference(name: &str, spec: &ResourceClaimSpec, field: Path<'_>, errors: &mut Errors) {
    let segments: Vec<&str> = name.split('/').collect();
    if segments.len() <= 2 {
        for segment in &segments {
            errors.all_invalid(field, segment, names::dns1123_label(segment));
        }
    }

    let exists = requests(spec).iter().any(|request| match segments[..] {
        [name] => request.name == name,
        [name, inner] if request.name == name => {
            request.first_available.iter().flatten().any(|one| one.name == inner)
        }
        _ => false,
    });
    if !exists {
        let detail = "must be the name of a request in the claim or the name of a request and a \
            subrequest separated by '/'";
        errors.invalid(field, name, detail);
    }
}

pub(in crate::registry) fn validate_status(
    claim: &ResourceClaim,
    old: &ResourceClaim,
    errors: &mut Errors,
) {
    let Some(status) = &claim.status else { return };
    let old = old.status.clone().unwrap_or_default();

    let list = Path::new("status.reservedFor");
    let consumers = up_to(CONSUMERS_MAX, status.reserved_for.as_deref(), list, errors);
    for (index, one) in consumers.clone() {
        let parts = [("resource", &one.resource), ("name", &one.name), ("uid", &one.uid)];
        for (name, _) in parts.into_iter().filter(|(_, text)| text.is_empty()) {
            errors.required(list.index(index).child(name), "");
        }
    }
    validate_unique(consumers.clone().map(|(index, one)| (index, &one.uid)), list, errors);

    super::reported::validate(status, errors);

    let before = old.reserved_for.unwrap_or_default();
    let has_new = consumers.clone().any(|(_, one)| !before.contains(one));
    if consumers.len() > 0 && status.allocation.is_none() {
        errors.forbidden(list, "may not be specified when `allocated` is not set");
    } else if has_new && claim.metadata.deletion_timestamp.is_some() {
        let detail = "new entries may not be added while `deallocationRequested` or \
            `deletionTimestamp` are set";
        errors.forbidden(list, detail);
    }

    match (&status.allocation, &old.allocation) {
        (Some(new), Some(old)) if new != old => {
            errors.invalid("status.allocation", json!(new), "field is immutable");
        }
        (Some(new), None) => validate_allocation(new, &claim.spec, errors),
        _ => {}
    }
}

fn validate_allocation(
    allocation: &AllocationResult,
    spec: &ResourceClaimSpec,
    errors: &mut Errors,
) {
    let devices = allocation.devices.clone().unwrap_or_default();

    let list = Path::new("status.allocation.devices.results");
    for (index, one) in up_to(ITEMS_MAX, devices.results.as_deref(), list, errors) {
        let field = list.index(index);
        validate_reference(&one.request, spec, field.child("request"), errors);
        parts::validate_driver(&one.driver, field.child("driver"), errors);
        parts::validate_pool(&one.pool, field.child("pool"), errors);
        errors.all_invalid(field.child("device"), &one.device, names::dns1123_label(&one.device));
        if let Some(share) = &one.share_id {
            parts::validate_uid(share, field.child("shareID"), errors);
        }

        let ready = one.binding_conditions.as_deref();
        let failed = one.binding_failure_conditions.as_deref();
        parts::validate_binding_conditions(ready, failed, field, errors);
    }

    // Those of the class and those of the claim.
    let list = Path::new("status.allocation.devices.config");
    for (index, config) in up_to(2 * ITEMS_MAX, devices.config.as_deref(), list, errors) {
        let field = list.index(index);
        errors.required_choice(field.child("source"), &config.source, &["FromClaim", "FromClass"]);
        validate_references(config.requests.as_deref(), spec, field, errors);
        parts::validate_opaque(config.opaque.as_ref(), field, errors);
    }

    if let Some(selector) = &allocation.node_selector {
        let field = Path::new("status.allocation.nodeSelector");
        pod_spec::validate_node_selector(selector, field, errors);
    }
}
