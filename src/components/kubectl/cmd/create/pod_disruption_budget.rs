//! `kubectl create poddisruptionbudget`.
//!
//! Source: `kubectl/pkg/cmd/create/create_pdb.go`.

use serde_json::{Value, json};

use podlab_model::Kind;

use super::{CreateFlags, name_arg, submit};
use crate::cmd::label_selector;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::session::Session;

flags! {
    pub(crate) struct BudgetFlags {
        args: Args,
        min_available: Text,
        max_unavailable: Text,
        selector: Text,
        create: CreateFlags,
    }
}

/// `kubectl create poddisruptionbudget`.
pub(crate) fn budget(session: &mut Session<'_>, flags: &BudgetFlags) -> Result<(), Failure> {
    let name = name_arg(&flags.args, "create poddisruptionbudget")?;
    let selector = flags.selector.or_empty();
    if selector.is_empty() {
        return Err(Failure::client("a selector must be specified"));
    }

    let min = flags.min_available.or_empty();
    let max = flags.max_unavailable.or_empty();
    let mut spec = match (min, max) {
        ("", "") => {
            return Err(Failure::client(
                "one of min-available or max-unavailable must be specified",
            ));
        }
        ("", max) => json!({"maxUnavailable": count_or_percentage(max, "max-unavailable")?}),
        (min, "") => json!({"minAvailable": count_or_percentage(min, "min-available")?}),
        _ => {
            return Err(Failure::client(
                "min-available and max-unavailable cannot be both specified",
            ));
        }
    };

    spec["selector"] = label_selector::parse(selector)?;

    let value = json!({
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name},
        "spec": spec,
    });
    submit(
        session,
        &flags.create,
        Kind::PodDisruptionBudget,
        value,
        Some("failed to create poddisruptionbudgets"),
    )
}

/// A count such as `2`, or a percentage such as `50%`.
fn count_or_percentage(text: &str, flag: &str) -> Result<Value, Failure> {
    let digits = text.trim_suffix('%');
    if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(Failure::client(format!("invalid format specified for {flag}")));
    }
    Ok(text.parse::<i32>().map_or_else(|_| json!(text), |number| json!(number)))
}
