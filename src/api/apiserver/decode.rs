//! Decodes request bodies into typed objects. Manifests are checked for unknown fields, wrong types
//! and invalid quantities; typed objects from components pass unchanged.
//!
//! Source of the texts: `apiserver/pkg/endpoints/handlers/create.go`, `sigs.k8s.io/json`,
//! `apimachinery/pkg/api/resource`.
//!
//! Duplicate fields are detected during parsing ([`podlab_model::json_read`]) and passed in the
//! request options.

use std::sync::Arc;

use podlab_engine::{Sort, SortedMap};
use serde_json::Value;

use podlab_model::decode::DecodeError;
use podlab_model::quantity::QuantityError;
use podlab_model::{Kind, Object, Quantity, omit_empty, zero_value};

use super::request::{Body, FieldValidation, Options, Request};
use super::status::Status;

/// Fields that map resource names to quantities, at any depth of an object.
const QUANTITY_MAPS: [&str; 8] = [
    "limits",
    "requests",
    "capacity",
    "allocatable",
    "hard",
    "used",
    "overhead",
    "allocatedResources",
];
/// Fields that are quantity maps only in a LimitRange.
const LIMIT_RANGE_MAPS: [&str; 5] =
    ["min", "max", "default", "defaultRequest", "maxLimitRequestRatio"];
/// Single quantities, as parent and field. The field's name alone could be a key of a user's map.
const QUANTITY_FIELDS: [(&str, &str); 2] =
    [("emptyDir", "sizeLimit"), ("resourceFieldRef", "divisor")];
const INVALID_QUANTITY: &str =
    "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

/// Decodes the request body. Fails with 400 and upstream's message.
pub(super) fn object(
    request: &Request,
    warnings: &mut Vec<Arc<str>>,
) -> Result<Object, Box<Status>> {
    let kind = request.kind;
    match &request.body {
        Body::Object(object) | Body::StatusOf(object) if object.kind() == kind => {
            Ok(object.clone())
        }
        Body::Object(object) | Body::StatusOf(object) => {
            Err(kind_mismatch(kind, object.kind().name()))
        }
        Body::PodEvent(event) if kind == Kind::Event => Ok(event.to_event().into()),
        Body::Manifest(value) => manifest(kind, value.clone(), &request.options, warnings),
        _ => Err(Box::new(Status::bad_request("the request has no object in its body"))),
    }
}

/// Decodes a manifest as an object of `kind`. Fails with 400 and upstream's message.
pub(super) fn manifest(
    kind: Kind,
    mut value: Value,
    options: &Options,
    warnings: &mut Vec<Arc<str>>,
) -> Result<Object, Box<Status>> {
    let given = value["kind"].as_str().unwrap_or_default();
    if !given.is_empty() && given != kind.name() {
        return Err(kind_mismatch(kind, given));
    }

    canonicalize_quantities(kind, &mut value)
        .map_err(|_| cannot_be_handled(kind, INVALID_QUANTITY))?;
    zero_value::fill(kind, &mut value);
    omit_empty::strip(kind, &mut value);
    keep_empty_selector(kind, &mut value);

    let mut unknown = Vec::new();
    let object = Object::from_value(kind, value, &mut unknown)
        .map_err(|error| cannot_be_handled(kind, &super::go_json::unmarshal_error(kind, &error)))?;
    unknown.stable_sort();
    unknown.dedup();

    let errors = strict_errors(&unknown, options);
    match options.field_validation {
        FieldValidation::Strict if !errors.is_empty() => {
            return Err(cannot_be_handled(
                kind,
                &format!("strict decoding error: {}", errors.join(", ")),
            ));
        }
        FieldValidation::Warn => warnings.extend(errors.into_iter().map(Arc::from)),
        _ => {}
    }

    Ok(object)
}

/// The wire types of workloads cannot tell `selector: {}` from no selector, which validation
/// refuses in other words. With empty `matchLabels` they can.
fn keep_empty_selector(kind: Kind, object: &mut Value) {
    if matches!(kind, Kind::Deployment | Kind::ReplicaSet | Kind::StatefulSet | Kind::DaemonSet)
        && let Some(Value::Object(selector)) = object.pointer_mut("/spec/selector")
        && selector.is_empty()
    {
        selector.insert("matchLabels".into(), serde_json::json!({}));
    }
}

/// Strict decoding errors: `unknown field "spec.contaners"`, `duplicate field "spec.replicas"`.
pub(super) fn strict_errors(unknown: &[String], options: &Options) -> Vec<String> {
    let mut positions: SortedMap<&str, Vec<usize>> = SortedMap::new();
    for (position, path) in options.field_order.iter().enumerate() {
        positions.entry(path).or_default().push(position);
    }

    // Errors are listed in the order of the document; a duplicate counts where it is repeated.
    let duplicates = options.duplicate_fields.iter().map(|path| ("duplicate", &**path, 1));
    let unknown = unknown.iter().map(|path| ("unknown", path.as_str(), 0));
    let mut errors = Vec::new();
    for (what, path, occurrence) in duplicates.chain(unknown) {
        let position = positions.get(path).and_then(|all| all.get(occurrence));
        errors.push((position, format!("{what} field \"{path}\"")));
    }
    errors.stable_sort_by_key(|(position, _)| *position);

    let yaml_errors = match (&options.yaml_errors[..], options.field_validation) {
        (all @ [_, ..], FieldValidation::Strict) => {
            vec![format!("yaml: unmarshal errors:\n  {}", all.join("\n  "))]
        }
        (all, _) => all.iter().map(ToString::to_string).collect(),
    };
    yaml_errors.into_iter().chain(errors.into_iter().map(|(_, text)| text)).collect()
}

/// Decodes the result of a patch; also returns the paths of unknown fields.
pub(super) fn patched(kind: Kind, mut value: Value) -> Result<(Object, Vec<String>), DecodeError> {
    canonicalize_quantities(kind, &mut value)
        .map_err(|_| DecodeError { path: String::new(), message: INVALID_QUANTITY.into() })?;
    zero_value::fill(kind, &mut value);
    omit_empty::strip(kind, &mut value);
    keep_empty_selector(kind, &mut value);
    let mut unknown = Vec::new();
    let object = Object::from_value(kind, value, &mut unknown)?;
    unknown.stable_sort();
    unknown.dedup();
    Ok((object, unknown))
}

fn cannot_be_handled(kind: Kind, reason: &str) -> Box<Status> {
    let name = kind.name();
    let version = kind.info().version;
    Box::new(Status::bad_request(format!(
        "{name} in version \"{version}\" cannot be handled as a {name}: {reason}"
    )))
}

fn kind_mismatch(kind: Kind, given: &str) -> Box<Status> {
    let message = format!(
        "{given} in version \"{}\" cannot be handled as a {}: no kind \"{given}\" is registered \
         for this resource",
        kind.info().version,
        kind.name()
    );
    Box::new(Status::bad_request(message))
}

/// Rewrites every quantity, including JSON numbers, in canonical form, as decoding a
/// `resource.Quantity` does.
fn canonicalize_quantities(kind: Kind, value: &mut Value) -> Result<(), QuantityError> {
    // Users choose the field names of custom kinds, and the `allocatable` of a CSINode holds a
    // plain integer.
    if matches!(kind, Kind::Custom(_) | Kind::CustomResourceDefinition | Kind::CSINode) {
        return Ok(());
    }
    canonicalize_below(kind, "", value)
}

/// `parent` is the name of the field that holds `value`; empty for an element of a list.
fn canonicalize_below(kind: Kind, parent: &str, value: &mut Value) -> Result<(), QuantityError> {
    let is_quantity_map = QUANTITY_MAPS.contains(&parent)
        || (kind == Kind::LimitRange && LIMIT_RANGE_MAPS.contains(&parent));

    match value {
        // Free-form user data holds no quantities.
        _ if matches!(parent, "annotations" | "labels" | "data") => {}
        Value::Object(fields) => {
            for (name, field) in fields {
                if is_quantity_map || QUANTITY_FIELDS.contains(&(parent, name)) {
                    canonicalize_quantity(kind, field)?;
                } else {
                    canonicalize_below(kind, name, field)?;
                }
            }
        }
        Value::Array(items) => {
            for item in items {
                canonicalize_below(kind, "", item)?;
            }
        }
        _ => {}
    }
    Ok(())
}

fn canonicalize_quantity(kind: Kind, value: &mut Value) -> Result<(), QuantityError> {
    let text = match value {
        Value::String(text) => text.clone(),
        Value::Number(number) => number.to_string(),
        Value::Null => return Ok(()),
        // A nested structure is not a quantity, but may contain some.
        other => return canonicalize_quantities(kind, other),
    };
    *value = Value::String(Quantity::canonical(&text)?);
    Ok(())
}
