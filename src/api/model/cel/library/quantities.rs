//! The CEL quantity library. Source: `quantity.go`.

use ::cel::common::types::{CelBool, CelDouble, CelInt, CelString};
use ::cel::{DeclarationError, Env, ExecutionError, add_member_overload, add_overload};

use crate::Quantity;

/// A [`Quantity`] as a CEL value.
#[derive(Clone, Debug, PartialEq)]
struct Amount(Quantity);

opaque!(Amount, "kubernetes.Quantity");

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    add_overload!(env, fn quantity: (CelString) -> Result<Amount>)?;
    add_overload!(env, fn is_quantity: (CelString) -> CelBool)?;
    add_member_overload!(env, fn is_integer: (Amount) -> CelBool)?;
    add_member_overload!(env, fn as_integer: (Amount) -> Result<CelInt>)?;
    add_member_overload!(env, fn as_approximate_float: (Amount) -> CelDouble)?;
    add_member_overload!(env, fn sign: (Amount) -> CelInt)?;
    add_member_overload!(env, fn add: (Amount, Amount) -> Amount)?;
    add_member_overload!(env, fn add_whole: (Amount, CelInt) -> Amount, name = "add")?;
    add_member_overload!(env, fn sub: (Amount, Amount) -> Amount)?;
    add_member_overload!(env, fn sub_whole: (Amount, CelInt) -> Amount, name = "sub")?;
    add_member_overload!(env, fn is_greater_than: (Amount, Amount) -> CelBool)?;
    add_member_overload!(env, fn is_less_than: (Amount, Amount) -> CelBool)?;
    add_member_overload!(env, fn compare_to: (Amount, Amount) -> CelInt)
}

fn quantity(text: &CelString<'_>) -> Result<Amount, ExecutionError> {
    Quantity::parse(text.inner())
        .map(Amount)
        .map_err(|error| ExecutionError::function_error("quantity", error))
}

fn is_quantity(text: &CelString<'_>) -> CelBool {
    CelBool::from(Quantity::parse(text.inner()).is_ok())
}

fn is_whole(amount: &Amount) -> bool {
    Quantity::from_value(amount.0.value()) == amount.0
}

fn is_integer(amount: &Amount) -> CelBool {
    CelBool::from(is_whole(amount))
}

fn as_integer(amount: &Amount) -> Result<CelInt, ExecutionError> {
    if !is_whole(amount) {
        return Err(ExecutionError::function_error("asInteger", "cannot convert value to integer"));
    }
    Ok(CelInt::from(amount.0.value()))
}

fn as_approximate_float(amount: &Amount) -> CelDouble {
    CelDouble::from(amount.0.milli_value() as f64 / 1000.0)
}

fn sign(amount: &Amount) -> CelInt {
    CelInt::from(i64::from(amount.0.sign()))
}

fn add(one: &Amount, other: &Amount) -> Amount {
    Amount(one.0 + other.0)
}

fn add_whole(one: &Amount, other: &CelInt) -> Amount {
    Amount(one.0 + Quantity::from_value(*other.inner()))
}

fn sub(one: &Amount, other: &Amount) -> Amount {
    Amount(one.0 - other.0)
}

fn sub_whole(one: &Amount, other: &CelInt) -> Amount {
    Amount(one.0 - Quantity::from_value(*other.inner()))
}

fn is_greater_than(one: &Amount, other: &Amount) -> CelBool {
    CelBool::from(one.0 > other.0)
}

fn is_less_than(one: &Amount, other: &Amount) -> CelBool {
    CelBool::from(one.0 < other.0)
}

fn compare_to(one: &Amount, other: &Amount) -> CelInt {
    super::sign(one.0.cmp(&other.0))
}
