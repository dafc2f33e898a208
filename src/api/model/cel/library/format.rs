//! The CEL format library: named string validators. Source: `format.go`.

use std::sync::LazyLock;

use ::cel::common::functions::Function;
use ::cel::common::types::{CelOptional, CelString};
use ::cel::common::value::CowVal;
use ::cel::{DeclarationError, Env, ExecutionError, add_member_overload, add_overload};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use regex::Regex;

use super::urls;
use crate::cel::value::{self, List};
use crate::names;

/// An index into [`RULES`].
#[derive(Clone, Debug, PartialEq)]
struct Format(usize);

opaque!(Format, "kubernetes.NamedFormat");

/// Returns the validation errors of a string.
type Check = fn(&str) -> Vec<String>;

/// Name, CEL constructor and validator of each format.
const RULES: [(&str, Function, Check); 13] = [
    ("dns1123Label", constant::<0>, names::dns1123_label),
    ("dns1123Subdomain", constant::<1>, names::dns1123_subdomain),
    ("dns1035Label", constant::<2>, names::dns1035_label),
    ("qualifiedName", constant::<3>, names::label_key),
    ("dns1123LabelPrefix", constant::<4>, |text| {
        names::dns1123_label(&names::mask_trailing_dash(text))
    }),
    ("dns1123SubdomainPrefix", constant::<5>, |text| {
        names::dns1123_subdomain(&names::mask_trailing_dash(text))
    }),
    ("dns1035LabelPrefix", constant::<6>, |text| {
        names::dns1035_label(&names::mask_trailing_dash(text))
    }),
    ("labelValue", constant::<7>, names::label_value),
    ("uri", constant::<8>, |text| urls::parse_error(text).into_iter().collect()),
    ("uuid", constant::<9>, |text| require(is_uuid(text), "does not match the UUID format")),
    ("byte", constant::<10>, |text| require(STANDARD.decode(text).is_ok(), "invalid base64")),
    ("date", constant::<11>, |text| {
        require(text.parse::<jiff::civil::Date>().is_ok(), "invalid date")
    }),
    ("datetime", constant::<12>, |text| {
        require(text.parse::<jiff::Timestamp>().is_ok(), "invalid datetime")
    }),
];

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    for (name, call, _) in RULES {
        let name = format!("format.{name}");
        env.add_overload(&name, &name, vec![], call)?;
    }
    add_overload!(env, fn named: (CelString) -> CelOptional, name = "format.named")?;
    add_member_overload!(env, fn validate: (Format, CelString) -> CelOptional)
}

// A CEL overload is a plain function pointer and cannot capture its index.
fn constant<'b, 'v, const INDEX: usize>(
    _: Vec<CowVal<'b, 'v>>,
) -> Result<CowVal<'b, 'v>, ExecutionError> {
    Ok(CowVal::owned(Format(INDEX)))
}

fn named(name: &CelString<'_>) -> CelOptional<'static> {
    let index = RULES.iter().position(|(known, ..)| *known == name.inner());
    index.map_or_else(CelOptional::none, |index| CelOptional::of(Box::new(Format(index))))
}

fn validate(format: &Format, text: &CelString<'_>) -> CelOptional<'static> {
    let (_, _, check) = RULES[format.0];
    let errors = check(text.inner());
    if errors.is_empty() {
        return CelOptional::none();
    }
    CelOptional::of(Box::new(List::new(errors.into_iter().map(value::text))))
}

fn require(is_valid: bool, message: &str) -> Vec<String> {
    if is_valid { Vec::new() } else { vec![message.to_owned()] }
}

fn is_uuid(text: &str) -> bool {
    static UUID: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new("(?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$")
            .expect("the pattern is valid")
    });
    UUID.is_match(text)
}
