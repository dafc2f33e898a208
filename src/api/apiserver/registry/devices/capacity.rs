//! Validation of the amounts in which claims may share the capacity of a device.

use podlab_model::Quantity;
use podlab_model::metav1::WireQuantity;
use podlab_model::resource::{CapacityRequestPolicyRange, DeviceCapacity};

use super::parts::{up_to, validate_unique};
use crate::field_errors::Errors;
use crate::field_path::Path;

const VALUES_MAX: usize = 10;

/// What the choices of a policy are measured against.
#[derive(Clone, Copy)]
struct Amounts {
    total: Quantity,
    default: Quantity,
}

pub(super) fn validate(
    capacity: &DeviceCapacity,
    is_shared: bool,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let Some(policy) = &capacity.request_policy else { return };
    let field = field.child("requestPolicy");
    if !is_shared {
        return errors.forbidden(field, "allowMultipleAllocations must be true");
    }

    let total = amount(&capacity.value);
    let amounts =
        policy.default.as_ref().map(|default| Amounts { total, default: amount(default) });
    match (&policy.valid_values, &policy.valid_range, amounts) {
        (None, None, _) => {}
        (Some(_), Some(_), _) => {
            let detail = "exactly one policy can be specified, cannot specify \"validValues\" and \
                \"validRange\" at the same time";
            errors.forbidden(field, detail);
        }
        (values, _, None) => {
            let given = if values.is_some() { "validValues" } else { "validRange" };
            errors.required(field.child("default"), &format!("required when {given} is defined"));
        }
        (Some(values), None, Some(amounts)) => {
            validate_values(values, amounts, field.child("validValues"), errors);
        }
        (None, Some(range), Some(amounts)) => {
            validate_range(range, amounts, field.child("validRange"), errors);
        }
    }
}

/// An amount that is left out is zero, as in Go.
fn amount(wire: &WireQuantity) -> Quantity {
    Quantity::parse(&wire.0).unwrap_or(Quantity::from_value(0))
}

fn validate_values(values: &[WireQuantity], amounts: Amounts, list: Path<'_>, errors: &mut Errors) {
    let values: Vec<Quantity> = values.iter().map(amount).collect();
    for (index, pair) in values.windows(2).enumerate().filter(|(_, pair)| pair[0] > pair[1]) {
        let detail = "values must be sorted in ascending order";
        errors.invalid(list.index(index + 1), pair[1].to_string(), detail);
    }

    let mut whole_numbers = Vec::new();
    for (index, value) in up_to(VALUES_MAX, Some(&values), list, errors) {
        if *value > amounts.total {
            let detail = format!("option is larger than capacity value: {}", amounts.total);
            errors.invalid(list.index(index), value.to_string(), detail);
        }
        whole_numbers.push(value.value().to_string());
    }
    validate_unique(whole_numbers.iter().enumerate(), list, errors);

    if !values.contains(&amounts.default) {
        let detail = "default value is not valid according to the requestPolicy";
        errors.invalid(list, amounts.default.to_string(), detail);
    }
}

fn validate_range(
    range: &CapacityRequestPolicyRange,
    Amounts { total, default }: Amounts,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if range.min.0.is_empty() {
        return errors.required(field.child("min"), "required when validRange is defined");
    }
    let mut refuse_if = |is_wrong: bool, name: &str, value: Quantity, detail: String| {
        if is_wrong {
            errors.invalid(field.child(name), value.to_string(), detail);
        }
    };

    let too_large = format!("is larger than capacity value: {total}");
    let min = amount(&range.min);
    refuse_if(min > total, "min", min, format!("min {too_large}"));
    refuse_if(default < min, "min", default, format!("default is less than min: {min}"));

    let max = range.max.as_ref().map(amount);
    if let Some(max) = max {
        refuse_if(min > max, "max", min, format!("min is larger than max: {max}"));
        refuse_if(max > total, "max", max, format!("max {too_large}"));
        refuse_if(default > max, "max", default, format!("default is more than max: {max}"));
    }

    let Some(step) = range.step.as_ref().map(amount) else { return };
    refuse_if(min + step > total, "step", step, format!("one step {} {too_large}", min + step));
    for value in std::iter::once(default).chain(max) {
        let rest = value.value().saturating_sub(min.value()).checked_rem(step.value());
        let detail = format!("value is not a multiple of a given step ({step}) from ({min})");
        refuse_if(rest != Some(0), "step", value, detail);
    }
}
