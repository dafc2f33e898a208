//! The functions of C's maths library, from `libm`, which gives the same digits everywhere.

use self::Function::{One, Pair, Three, Two};
use crate::jq::error::{Error, Outcome};
use crate::json::Value;

#[derive(Clone, Copy, Debug)]
pub(in crate::jq) enum Function {
    /// Of the input.
    One(fn(f64) -> f64),
    /// Of the input, with two results.
    Pair(fn(f64) -> [f64; 2]),
    /// Of the arguments.
    Two(fn(f64, f64) -> f64),
    Three(fn(f64, f64, f64) -> f64),
}

pub(super) const FUNCTIONS: &[(&str, Function)] = &[
    ("acos", One(libm::acos)),
    ("acosh", One(libm::acosh)),
    ("asin", One(libm::asin)),
    ("asinh", One(libm::asinh)),
    ("atan", One(libm::atan)),
    ("atan2", Two(libm::atan2)),
    ("atanh", One(libm::atanh)),
    ("cbrt", One(libm::cbrt)),
    ("ceil", One(libm::ceil)),
    ("copysign", Two(libm::copysign)),
    ("cos", One(libm::cos)),
    ("cosh", One(libm::cosh)),
    ("drem", Two(libm::remainder)),
    ("erf", One(libm::erf)),
    ("erfc", One(libm::erfc)),
    ("exp", One(libm::exp)),
    ("exp10", One(libm::exp10)),
    ("exp2", One(libm::exp2)),
    ("expm1", One(libm::expm1)),
    ("fabs", One(libm::fabs)),
    ("fdim", Two(libm::fdim)),
    ("floor", One(libm::floor)),
    ("fma", Three(libm::fma)),
    ("fmax", Two(libm::fmax)),
    ("fmin", Two(libm::fmin)),
    ("fmod", Two(libm::fmod)),
    ("frexp", Pair(|x| with_integer(libm::frexp(x)))),
    ("gamma", One(libm::lgamma)),
    ("hypot", Two(libm::hypot)),
    ("j0", One(libm::j0)),
    ("j1", One(libm::j1)),
    ("jn", Two(|order, x| bessel(libm::jn, order, x))),
    ("ldexp", Two(scale)),
    ("lgamma", One(libm::lgamma)),
    ("lgamma_r", Pair(|x| with_integer(libm::lgamma_r(x)))),
    ("log", One(libm::log)),
    ("log10", One(libm::log10)),
    ("log1p", One(libm::log1p)),
    ("log2", One(libm::log2)),
    ("logb", One(logb)),
    ("modf", Pair(|x| libm::modf(x).into())),
    ("nearbyint", One(libm::rint)),
    ("nextafter", Two(libm::nextafter)),
    ("nexttoward", Two(libm::nextafter)),
    ("pow", Two(libm::pow)),
    ("pow10", One(libm::exp10)),
    ("remainder", Two(libm::remainder)),
    ("rint", One(libm::rint)),
    ("round", One(libm::round)),
    ("scalb", Two(scale)),
    ("scalbln", Two(scale)),
    ("significand", One(|x| 2.0 * libm::frexp(x).0)),
    ("sin", One(libm::sin)),
    ("sinh", One(libm::sinh)),
    ("sqrt", One(libm::sqrt)),
    ("tan", One(libm::tan)),
    ("tanh", One(libm::tanh)),
    ("tgamma", One(libm::tgamma)),
    ("trunc", One(libm::trunc)),
    ("y0", One(libm::y0)),
    ("y1", One(libm::y1)),
    ("yn", Two(|order, x| bessel(libm::yn, order, x))),
];

impl Function {
    pub(super) fn arity(self) -> usize {
        match self {
            One(_) | Pair(_) => 0,
            Two(_) => 2,
            Three(_) => 3,
        }
    }

    pub(in crate::jq) fn apply(self, input: &Value, args: &[Value]) -> Outcome {
        Ok(match self {
            One(function) => function(number(input)?).into(),
            Pair(function) => function(number(input)?).map(Value::from).to_vec().into(),
            Two(function) => function(number(&args[0])?, number(&args[1])?).into(),
            Three(function) => {
                function(number(&args[0])?, number(&args[1])?, number(&args[2])?).into()
            }
        })
    }
}

/// The sign of a NaN differs between processors, and `copysign` would show it.
fn number(value: &Value) -> Outcome<f64> {
    let number = value.as_number().ok_or_else(|| Error::about(value, "number required"))?;
    Ok(if number.is_nan() { number.abs() } else { number })
}

pub(super) fn is(input: &Value, property: fn(f64) -> bool) -> Outcome {
    Ok(input.as_number().is_some_and(property).into())
}

fn with_integer((number, integer): (f64, i32)) -> [f64; 2] {
    [number, integer.into()]
}

fn scale(x: f64, exponent: f64) -> f64 {
    libm::scalbn(x, exponent as i32)
}

fn logb(x: f64) -> f64 {
    match x {
        0.0 => f64::NEG_INFINITY,
        _ if x.is_finite() => libm::ilogb(x).into(),
        _ => x.abs(),
    }
}

/// The time grows with the order, so an order above 1,000 gives NaN.
fn bessel(function: fn(i32, f64) -> f64, order: f64, x: f64) -> f64 {
    if order.abs() <= 1_000.0 { function(order as i32, x) } else { f64::NAN }
}
