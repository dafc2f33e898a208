//! Validation of what classes, claims and slices of devices have in common.

use std::iter::Enumerate;
use std::slice::Iter;

use podlab_engine::SortedSet;
use podlab_model::resource::{DeviceSelector, OpaqueDeviceConfiguration};
use podlab_model::{cel, names};
use serde_json::Value;

use crate::field_errors::Errors;
use crate::field_path::Path;

/// The limit of most lists: requests, constraints, configurations, selectors and results.
pub(super) const ITEMS_MAX: usize = 32;
pub(super) const EFFECTS: [&str; 3] = ["NoExecute", "NoSchedule", "None"];
/// In bytes, for an expression or the parameters of a driver.
const TEXT_MAX: usize = 10 * 1024;
const DRIVER_LENGTH_MAX: usize = 63;
const IDENTIFIER_LENGTH_MAX: usize = 32;
const BINDING_CONDITIONS_MAX: usize = 4;
const NO_IDENTIFIER: &str = "a valid C identifier must start with alphabetic character or '_', \
    followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or \
    'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')";

/// The items to validate. A list that is too long gets that one error, and yields none.
pub(super) fn up_to<'a, T>(
    max: usize,
    items: Option<&'a [T]>,
    list: Path<'_>,
    errors: &mut Errors,
) -> Enumerate<Iter<'a, T>> {
    let items = items.filter(|items| !errors.exceeds(list, items.len(), max));
    items.unwrap_or_default().iter().enumerate()
}

pub(super) fn validate_unique<'a>(
    keys: impl Iterator<Item = (usize, &'a String)>,
    list: Path<'_>,
    errors: &mut Errors,
) {
    let mut seen = SortedSet::new();
    for (index, key) in keys {
        if !seen.insert(key.as_str()) {
            errors.duplicate(list.index(index), key.as_str());
        }
    }
}

pub(super) fn validate_selectors(
    selectors: Option<&[DeviceSelector]>,
    list: Path<'_>,
    errors: &mut Errors,
) {
    for (index, selector) in up_to(ITEMS_MAX, selectors, list, errors) {
        let item = list.index(index);
        let field = item.child("cel");
        let Some(source) = selector.cel.as_ref().map(|cel| cel.expression.as_str()) else {
            errors.required(field, "");
            continue;
        };

        if source.len() > TEXT_MAX {
            errors.too_long(field.child("expression"), TEXT_MAX);
        } else if let Err(error) = cel::check(source) {
            errors.invalid(field.child("expression"), source, error);
        }
    }
}

pub(super) fn validate_opaque(
    opaque: Option<&OpaqueDeviceConfiguration>,
    config: Path<'_>,
    errors: &mut Errors,
) {
    let field = config.child("opaque");
    let Some(opaque) = opaque else { return errors.required(field, "") };
    validate_driver(&opaque.driver, field.child("driver"), errors);

    validate_json_object(&opaque.parameters.0, field.child("parameters"), errors);
}

pub(super) fn validate_json_object(value: &Value, field: Path<'_>, errors: &mut Errors) {
    match value {
        Value::Null => errors.required(field, ""),
        value if value.to_string().len() > TEXT_MAX => errors.too_long(field, TEXT_MAX),
        Value::Object(_) => {}
        _ => errors.invalid(field, "<value omitted>", "must be a valid JSON object"),
    }
}

/// Source: `validateUID`, and `Validate` of github.com/google/uuid.
pub(super) fn validate_uid(uid: &str, field: Path<'_>, errors: &mut Errors) {
    let is_hex = |text: &str| text.bytes().all(|byte| byte.is_ascii_hexdigit());
    let bare = uid.strip_prefix("urn:uuid:");
    let bare = bare.or_else(|| uid.strip_prefix('{')?.strip_suffix('}')).unwrap_or(uid);
    let has_groups =
        bare.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && bare.split('-').all(is_hex);
    let is_plain_hex = uid.len() == 32 && is_hex(uid);

    let detail = if !matches!(uid.len(), 32 | 36 | 38 | 45) {
        format!("error validating uid: invalid UUID length: {}", uid.len())
    } else if !has_groups && !is_plain_hex {
        "error validating uid: invalid UUID format".to_owned()
    } else if uid.len() != 36 || uid != uid.to_lowercase() {
        "uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with \
         lowercase hexadecimal characters"
            .to_owned()
    } else {
        return;
    };
    errors.invalid(field, uid, detail);
}

pub(super) fn validate_driver(name: &str, field: Path<'_>, errors: &mut Errors) {
    if name.len() > DRIVER_LENGTH_MAX {
        errors.too_long(field, DRIVER_LENGTH_MAX);
    }
    errors.required_name(field, name, |name| names::dns1123_subdomain(&name.to_lowercase()));
}

/// Subdomains with slashes between them.
pub(super) fn validate_pool(name: &str, field: Path<'_>, errors: &mut Errors) {
    if name.is_empty() {
        return errors.required(field, "");
    }

    if name.len() > names::SUBDOMAIN_LENGTH_MAX {
        errors.too_long(field, names::SUBDOMAIN_LENGTH_MAX);
    }
    for part in name.split('/') {
        errors.all_invalid(field, part, names::dns1123_subdomain(part));
    }
}

/// The name of an attribute or a capacity: an identifier, optionally after a domain and a slash.
pub(super) fn validate_qualified_name(name: &str, field: Path<'_>, errors: &mut Errors) {
    match name.split('/').collect::<Vec<_>>()[..] {
        [identifier] => validate_identifier(identifier, field, errors),
        [domain, identifier] => {
            match domain {
                "" => errors.invalid(field, "", "the domain must not be empty"),
                _ => validate_driver(domain, field, errors),
            }
            match identifier {
                "" => errors.invalid(field, "", "the name must not be empty"),
                _ => validate_identifier(identifier, field, errors),
            }
        }
        // Upstream lets further slashes pass.
        _ => {}
    }
}

fn validate_identifier(name: &str, field: Path<'_>, errors: &mut Errors) {
    if name.len() > IDENTIFIER_LENGTH_MAX {
        errors.too_long(field, IDENTIFIER_LENGTH_MAX);
    }

    let is_valid = name.starts_with(|first: char| !first.is_ascii_digit())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    if !is_valid {
        errors.invalid(field, name, NO_IDENTIFIER);
    }
}

/// The conditions that say that a device is ready for its Pod, and those that say it never will be.
pub(super) fn validate_binding_conditions(
    ready: Option<&[String]>,
    failed: Option<&[String]>,
    device: Path<'_>,
    errors: &mut Errors,
) {
    const READY: &str = "bindingConditions";
    const FAILED: &str = "bindingFailureConditions";

    for (name, conditions) in [(READY, ready), (FAILED, failed)] {
        let list = device.child(name);
        for (index, condition) in up_to(BINDING_CONDITIONS_MAX, conditions, list, errors) {
            errors.all_invalid(list.index(index), condition, names::label_key(condition));
        }
        validate_unique(conditions.unwrap_or_default().iter().enumerate(), list, errors);
    }

    let (missing, given) = match (ready, failed) {
        (None, None) => return,
        (None, Some(_)) => (READY, FAILED),
        (Some(_), None) => (FAILED, READY),
        (Some(ready), Some(failed)) => {
            for (index, both) in failed.iter().enumerate().filter(|(_, one)| ready.contains(one)) {
                let detail = format!("{FAILED} must not overlap with {READY}");
                errors.invalid(device.child(FAILED).index(index), both.as_str(), detail);
            }
            return;
        }
    };
    let detail = format!("{missing} are required to use {given}");
    errors.invalid(device.child(missing), Value::Null, detail);
}
