//! LimitRanges. Source: `pkg/apis/core/v1/defaults.go`, `SetDefaults_LimitRange`;
//! `validation.ValidateLimitRange`.

use std::collections::BTreeMap;

use podlab_engine::{SimTime, SortedSet};
use podlab_model::core::{LimitRange, LimitRangeItem};
use podlab_model::metav1::WireQuantity;
use podlab_model::{Meta, Quantity, names};

use super::{Strategy, is_native, resources};
use crate::field_errors::Errors;
use crate::field_path::Path;

type ResourceList = BTreeMap<String, WireQuantity>;

impl Strategy for LimitRange {
    fn set_defaults(&mut self) {
        let Some(spec) = &mut self.spec else { return };
        for item in spec.limits.iter_mut().filter(|item| item.type_ == "Container") {
            // The default limit falls back to `max`, and the default request to the limit, then
            // `min`.
            let default = item.default.get_or_insert_default();
            fill_missing(default, item.max.as_ref());
            let request = item.default_request.get_or_insert_default();
            fill_missing(request, Some(default));
            fill_missing(request, item.min.as_ref());

            for empty in [&mut item.default, &mut item.default_request] {
                empty.take_if(|amounts| amounts.is_empty());
            }
        }
    }

    fn prepare_for_create(&mut self, _now: SimTime) {
        // No other kind does this: without a name it gets a UUID.
        if self.metadata.name().is_empty() {
            self.metadata.name = self.metadata.uid.clone();
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let mut seen = SortedSet::new();
        for (index, item) in self.spec.iter().flat_map(|spec| &spec.limits).enumerate() {
            let field = format!("spec.limits[{index}]");
            validate_type(&item.type_, Path::new(&field).child("type"), errors);

            if !seen.insert(&item.type_) {
                errors.duplicate(format_args!("{field}.type"), item.type_.as_str());
            }
            validate_names(item, Path::new(&field), errors);
            validate_item(item, &field, errors);
        }
    }
}

fn fill_missing(amounts: &mut ResourceList, from: Option<&ResourceList>) {
    for (resource, amount) in from.into_iter().flatten() {
        amounts.entry(resource.clone()).or_insert_with(|| amount.clone());
    }
}

fn validate_type(type_: &str, field: Path<'_>, errors: &mut Errors) {
    let messages = names::label_key(type_);
    let is_standard = ["Pod", "Container", "PersistentVolumeClaim"].contains(&type_);
    if messages.is_empty() && !is_standard && !type_.contains('/') {
        errors.invalid(field, type_, "must be a standard limit type or fully qualified");
    }
    errors.all_invalid(field, type_, messages);
}

fn validate_names(item: &LimitRangeItem, field: Path<'_>, errors: &mut Errors) {
    let is_pod = item.type_ == "Pod";
    let maps = [
        ("max", item.max.as_ref()),
        ("min", item.min.as_ref()),
        ("default", item.default.as_ref().filter(|_| !is_pod)),
        ("defaultRequest", item.default_request.as_ref().filter(|_| !is_pod)),
        ("maxLimitRequestRatio", item.max_limit_request_ratio.as_ref()),
    ];

    for (name, amounts) in maps {
        let map = field.child(name);
        for resource in amounts.into_iter().flat_map(BTreeMap::keys) {
            if is_pod || item.type_ == "Container" {
                resources::validate_container_name(resource, map.key(resource), errors);
            } else {
                resources::validate_name(resource, map.key(resource), errors);
            }
        }
    }
}

fn validate_item(item: &LimitRangeItem, field: &str, errors: &mut Errors) {
    if item.type_ == "Pod" {
        let forbidden = "may not be specified when `type` is 'Pod'";
        for (name, amounts) in
            [("default", &item.default), ("defaultRequest", &item.default_request)]
        {
            if amounts.as_ref().is_some_and(|amounts| !amounts.is_empty()) {
                errors.forbidden(format_args!("{field}.{name}"), forbidden);
            }
        }
    }

    if item.type_ == "PersistentVolumeClaim"
        && amount(&item.min, "storage").is_none()
        && amount(&item.max, "storage").is_none()
    {
        let detail =
            "either minimum or maximum storage value is required, but neither was provided";
        errors.required(format_args!("{field}.limits"), detail);
    }

    let all =
        [&item.max, &item.min, &item.default, &item.default_request, &item.max_limit_request_ratio];
    let resources: SortedSet<&String> =
        all.into_iter().flatten().flat_map(BTreeMap::keys).collect();
    for resource in resources {
        validate_resource(item, resource, field, errors);
    }
}

fn amount<'a>(amounts: &'a Option<ResourceList>, resource: &str) -> Option<&'a WireQuantity> {
    amounts.as_ref()?.get(resource)
}

/// One amount of a limit, under the name that error messages give it.
#[derive(Clone, Copy)]
struct Bound<'a> {
    name: &'static str,
    amount: Option<&'a WireQuantity>,
}

fn validate_resource(item: &LimitRangeItem, resource: &str, field: &str, errors: &mut Errors) {
    let min = amount(&item.min, resource);
    let max = amount(&item.max, resource);
    // The defaults of a Pod are errors in themselves, and are not compared.
    let is_pod = item.type_ == "Pod";
    let default = amount(&item.default, resource).filter(|_| !is_pod);
    let request = amount(&item.default_request, resource).filter(|_| !is_pod);

    let min_value = Bound { name: "min value", amount: min };
    let max_value = Bound { name: "max value", amount: max };
    let default_value = Bound { name: "default value", amount: default };
    let default_limit = Bound { name: "default limit value", ..default_value };
    let default_request = Bound { name: "default request value", amount: request };

    // Each pair must be in ascending order. The field and the value that the error names are
    // upstream's choice, and do not always belong together.
    let pairs = [
        (min_value, max_value, "min", &min),
        (min_value, default_request, "defaultRequest", &request),
        (default_request, max_value, "defaultRequest", &request),
        (default_request, default_limit, "defaultRequest", &request),
        (min_value, default_value, "default", &min),
        (default_value, max_value, "default", &max),
    ];
    for (low, high, at, reported) in pairs {
        if let (Some(least), Some(most), Some(reported)) = (low.amount, high.amount, reported)
            && parse_quantity(least) > parse_quantity(most)
        {
            let detail =
                format!("{} {} is greater than {} {}", low.name, least.0, high.name, most.0);
            errors.invalid(format_args!("{field}.{at}[{resource}]"), reported.0.as_str(), detail);
        }
    }

    if let Some(ratio) = amount(&item.max_limit_request_ratio, resource) {
        validate_ratio(
            ratio,
            min,
            max,
            format_args!("{field}.maxLimitRequestRatio[{resource}]"),
            errors,
        );
    }

    // Huge pages and extended resources cannot be overcommitted.
    if let (Some(default), Some(request)) = (default, request)
        && (!is_native(resource) || resource.starts_with("hugepages-"))
        && parse_quantity(default) != parse_quantity(request)
    {
        let detail = format!(
            "default value {} must equal to defaultRequest value {} in {resource}",
            default.0, request.0
        );
        errors.invalid(format_args!("{field}.defaultRequest[{resource}]"), &*request.0, detail);
    }
}

/// The ratio must be between 1 and max/min.
fn validate_ratio(
    ratio: &WireQuantity,
    min: Option<&WireQuantity>,
    max: Option<&WireQuantity>,
    field: std::fmt::Arguments<'_>,
    errors: &mut Errors,
) {
    let Some(number) = parse_quantity(ratio) else { return };
    if number < Quantity::from_value(1) {
        errors.invalid(field, ratio.0.as_str(), format!("ratio {} is less than 1", ratio.0));
    }

    let (Some(min), Some(max)) = (min.and_then(parse_quantity), max.and_then(parse_quantity))
    else {
        return;
    };
    // ratio > max / min, with all three in thousandths.
    let product = i128::from(number.milli_value()) * i128::from(min.milli_value());
    if min.sign() > 0 && product > i128::from(max.milli_value()) * 1000 {
        // The float is only for the message (six decimals, as in Go); the comparison uses integers.
        let most = max.milli_value() as f64 / min.milli_value() as f64;
        let detail = format!("ratio {} is greater than max/min = {most:.6}", ratio.0);
        errors.invalid(field, ratio.0.as_str(), detail);
    }
}

fn parse_quantity(amount: &WireQuantity) -> Option<Quantity> {
    Quantity::parse(&amount.0).ok()
}
