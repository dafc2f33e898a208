//! Validation of ResourceSlices: the devices that a driver offers, and the nodes that reach them.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use podlab_model::core::NodeSelector;
use podlab_model::names;
use podlab_model::resource::{Counter, Device, DeviceAttribute, DeviceTaint, ResourceSliceSpec};
use regex::Regex;
use serde_json::{Value, json};

use super::capacity;
use super::parts::{self, EFFECTS, ITEMS_MAX, up_to, validate_unique};
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::{internal_form, pod_spec};

/// Half as many if any of them has taints or consumes counters.
const DEVICES_MAX: usize = 128;
const COUNTER_SETS_MAX: usize = 8;
const CONSUMPTIONS_MAX: usize = 2;
const TAINTS_MAX: usize = 16;
const VALUE_LENGTH_MAX: usize = 64;
const NOT_FALSE: &str = "must be either unset or set to true";

static SEMANTIC_VERSION: LazyLock<Regex> = LazyLock::new(|| {
    let number = "(0|[1-9][0-9]*)";
    let word = "[0-9A-Za-z-]";
    let stage = format!("({number}|[0-9]*[A-Za-z-]{word}*)");
    let pattern =
        format!(r"^{number}(\.{number}){{2}}(-{stage}(\.{stage})*)?(\+{word}+(\.{word}+)*)?$");
    Regex::new(&pattern).expect("the pattern is valid")
});

/// `DRAListTypeAttributes` and `DRANodeAllocatableResources` are off.
pub(super) fn drop_alpha_fields(spec: &mut ResourceSliceSpec) {
    for device in spec.devices.iter_mut().flatten() {
        device.node_allocatable_resource_mappings = None;
        for attribute in device.attributes.iter_mut().flat_map(BTreeMap::values_mut) {
            attribute.bools = None;
            attribute.ints = None;
            attribute.strings = None;
            attribute.versions = None;
        }
    }
}

pub(super) fn validate(spec: &ResourceSliceSpec, errors: &mut Errors) {
    parts::validate_driver(&spec.driver, Path::new("spec.driver"), errors);

    let pool = &spec.pool;
    parts::validate_pool(&pool.name, Path::new("spec.pool.name"), errors);
    if pool.resource_slice_count <= 0 {
        let detail = "must be greater than zero";
        errors.invalid("spec.pool.resourceSliceCount", pool.resource_slice_count, detail);
    }
    if pool.generation < 0 {
        let detail = "must be greater than or equal to zero";
        errors.invalid("spec.pool.generation", pool.generation, detail);
    }

    validate_nodes_of_slice(spec, errors);
    if spec.shared_counters.is_some() && spec.devices.is_some() {
        errors.invalid("spec", "", "only one of `sharedCounters` or `devices` is allowed");
    }

    let mut devices = spec.devices.iter().flatten();
    let is_advanced = devices.any(|one| one.taints.is_some() || one.consumes_counters.is_some());
    let max = if is_advanced { DEVICES_MAX / 2 } else { DEVICES_MAX };
    let list = Path::new("spec.devices");
    let devices = up_to(max, spec.devices.as_deref(), list, errors);
    for (index, device) in devices.clone() {
        validate_device(device, spec, list.index(index), errors);
    }
    validate_unique(devices.map(|(index, device)| (index, &device.name)), list, errors);

    let list = Path::new("spec.sharedCounters");
    let sets = up_to(COUNTER_SETS_MAX, spec.shared_counters.as_deref(), list, errors);
    for (index, set) in sets.clone() {
        errors.required_name(list.index(index).child("name"), &set.name, names::dns1123_label);
        validate_counters(&set.counters, list.index(index), errors);
    }
    validate_unique(sets.map(|(index, set)| (index, &set.name)), list, errors);
}

/// The ways in which a slice or a device can say which nodes reach it.
#[derive(PartialEq, Default)]
struct Nodes<'a> {
    name: Option<&'a str>,
    selector: Option<&'a NodeSelector>,
    all: Option<bool>,
}

impl Nodes<'_> {
    /// Returns the names of the fields that are in use. `if_empty` is the error for an empty name.
    fn validate(&self, if_empty: &str, field: Path<'_>, errors: &mut Errors) -> Vec<&'static str> {
        let mut used = Vec::new();
        match self.name {
            Some("") => errors.invalid(field.child("nodeName"), "", if_empty),
            Some(name) => {
                used.push("`nodeName`");
                errors.all_invalid(field.child("nodeName"), name, names::dns1123_subdomain(name));
            }
            None => {}
        }

        if let Some(selector) = self.selector {
            used.push("`nodeSelector`");
            pod_spec::validate_node_selector(selector, field.child("nodeSelector"), errors);
        }

        match self.all {
            Some(true) => used.push("`allNodes`"),
            Some(false) => errors.invalid(field.child("allNodes"), false, NOT_FALSE),
            None => {}
        }
        used
    }
}

fn validate_nodes_of_slice(spec: &ResourceSliceSpec, errors: &mut Errors) {
    const ONE_OF: &str = "exactly one of `nodeName`, `nodeSelector`, `allNodes`, \
        `perDeviceNodeSelection` is required";
    let selector = spec.node_selector.as_ref();
    let nodes = Nodes { name: spec.node_name.as_deref(), selector, all: spec.all_nodes };
    let if_empty = "must be either unset or set to a non-empty string";
    let mut used = nodes.validate(if_empty, Path::new("spec"), errors);

    if let Some(terms) = selector.map(|selector| &selector.node_selector_terms)
        && terms.len() != 1
    {
        let each: Vec<_> =
            terms.iter().map(|term| internal_form::to_json("NodeSelectorTerm", term)).collect();
        let shown = if each.is_empty() { "null".into() } else { format!("[{}]", each.join(",")) };
        let detail = "must have exactly one node selector term";
        errors.invalid_preformatted("spec.nodeSelector.nodeSelectorTerms", &shown, detail);
    }

    match spec.per_device_node_selection {
        Some(true) => used.push("`perDeviceNodeSelection`"),
        Some(false) => errors.invalid("spec.perDeviceNodeSelection", false, NOT_FALSE),
        None => {}
    }

    match used.len() {
        0 => errors.required("spec", ONE_OF),
        1 => {}
        _ => {
            let detail = format!("{ONE_OF}, but multiple fields are set");
            errors.invalid("spec", format!("{{{}}}", used.join(", ")), detail);
        }
    }
}

fn validate_nodes_of_device(
    device: &Device,
    spec: &ResourceSliceSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    const PER_DEVICE: &str = "`perDeviceNodeSelection` is set to true in the ResourceSlice spec";
    let selector = device.node_selector.as_ref();
    let nodes = Nodes { name: device.node_name.as_deref(), selector, all: device.all_nodes };

    if spec.per_device_node_selection != Some(true) {
        if nodes != Nodes::default() {
            let detail = format!(
                "`nodeName`, `nodeSelector` and `allNodes` can only be set if {PER_DEVICE}"
            );
            errors.invalid(field, Value::Null, detail);
        }
        return;
    }

    let used = nodes.validate("must not be empty", field, errors);
    let detail = format!(
        "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when {PER_DEVICE}"
    );
    match used.len() {
        0 => errors.required(field, &detail),
        1 => {}
        _ => errors.invalid(field, format!("{{{}}}", used.join(", ")), detail),
    }
}

fn validate_device(
    device: &Device,
    spec: &ResourceSliceSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    errors.all_invalid(field.child("name"), &device.name, names::dns1123_label(&device.name));

    let count =
        device.attributes.iter().flatten().count() + device.capacity.iter().flatten().count();
    if count > ITEMS_MAX {
        let detail =
            format!("the total number of attributes and capacities must not exceed {ITEMS_MAX}");
        errors.invalid(field, count, detail);
    }

    let map = field.child("attributes");
    for (name, attribute) in device.attributes.iter().flatten() {
        parts::validate_qualified_name(name, map, errors);
        validate_attribute(attribute, map.key(name), errors);
    }

    let map = field.child("capacity");
    let is_shared = device.allow_multiple_allocations == Some(true);
    for (name, amount) in device.capacity.iter().flatten() {
        parts::validate_qualified_name(name, map, errors);
        capacity::validate(amount, is_shared, map.key(name), errors);
    }

    let list = field.child("taints");
    for (index, taint) in up_to(TAINTS_MAX, device.taints.as_deref(), list, errors) {
        validate_taint(taint, list.index(index), errors);
    }

    let list = field.child("consumesCounters");
    let consumptions = up_to(CONSUMPTIONS_MAX, device.consumes_counters.as_deref(), list, errors);
    for (index, one) in consumptions.clone() {
        let field = list.index(index);
        errors.required_name(field.child("counterSet"), &one.counter_set, names::dns1123_label);
        validate_counters(&one.counters, field, errors);
    }
    validate_unique(consumptions.map(|(index, one)| (index, &one.counter_set)), list, errors);

    validate_nodes_of_device(device, spec, field, errors);
    let ready = device.binding_conditions.as_deref();
    let failed = device.binding_failure_conditions.as_deref();
    parts::validate_binding_conditions(ready, failed, field, errors);
}

fn validate_attribute(attribute: &DeviceAttribute, field: Path<'_>, errors: &mut Errors) {
    const ONE_VALUE: &str = "exactly one value must be specified";
    if let Some(version) = attribute.version.as_deref()
        && !SEMANTIC_VERSION.is_match(version)
    {
        let detail = "must be a string compatible with semver.org spec 2.0.0";
        errors.invalid(field.child("version"), version, detail);
    }
    for (name, text) in [("string", &attribute.string), ("version", &attribute.version)] {
        if text.as_ref().is_some_and(|text| text.len() > VALUE_LENGTH_MAX) {
            errors.too_long(field.child(name), VALUE_LENGTH_MAX);
        }
    }

    let value = json!(attribute);
    match value.as_object().map_or(0, serde_json::Map::len) {
        0 => errors.invalid(field, "", ONE_VALUE),
        1 => {}
        _ => errors.invalid(field, value, ONE_VALUE),
    }
}

fn validate_taint(taint: &DeviceTaint, field: Path<'_>, errors: &mut Errors) {
    errors.all_invalid(field.child("key"), &taint.key, names::label_key(&taint.key));
    if let Some(value) = &taint.value {
        errors.all_invalid(field.child("value"), value, names::label_value(value));
    }
    errors.required_choice(field.child("effect"), &taint.effect, &EFFECTS);
}

fn validate_counters(counters: &BTreeMap<String, Counter>, parent: Path<'_>, errors: &mut Errors) {
    let field = parent.child("counters");
    if counters.is_empty() {
        errors.required(field, "");
    }

    errors.exceeds(field, counters.len(), ITEMS_MAX);
    for name in counters.keys() {
        errors.all_invalid(field, name, names::dns1123_label(name));
    }
}
