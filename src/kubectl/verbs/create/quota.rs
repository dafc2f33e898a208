//! `kubectl create quota NAME --hard=pods=3,cpu=2`.

use serde_json::{Map, Value, json};

use super::{name_arg, submit};
use crate::failure::Failure;
use crate::flags::Flags;
use crate::session::Session;
use podlab_model::{Kind, Quantity};

pub const QUOTA_FLAGS: &[&str] = &[
    ":hard",
    ":scopes",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
];

pub fn quota(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create quota")?;
    let mut spec = Map::new();
    let hard = parse_resource_list(flags.text_or_empty("hard"))?;
    if !hard.is_empty() {
        spec.insert("hard".into(), Value::Object(hard));
    }

    let scopes: Vec<&str> =
        flags.text("scopes").map(|scopes| scopes.split(',').collect()).unwrap_or_default();
    if scopes.contains(&"") {
        return Err(Failure::client("invalid resource quota scope \"\""));
    }
    if !scopes.is_empty() {
        spec.insert("scopes".into(), json!(scopes));
    }

    let value = json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": name}, "spec": spec});
    submit(session, flags, Kind::ResourceQuota, value, Some("failed to create quota"))
}

/// `cpu=1,memory=1Gi` as a map of canonical quantities.
///
/// # Errors
/// For invalid syntax or quantities.
pub fn parse_resource_list(text: &str) -> Result<Map<String, Value>, Failure> {
    let mut amounts = Map::new();
    for statement in text.split(',').filter(|_| !text.is_empty()) {
        let Some((resource, amount)) =
            statement.split_once('=').filter(|(_, amount)| !amount.contains('='))
        else {
            let message =
                format!("Invalid argument syntax {statement}, expected <resource>=<value>");
            return Err(Failure::client(message));
        };
        let amount =
            Quantity::canonical(amount).map_err(|error| Failure::client(error.to_string()))?;
        amounts.insert(resource.to_owned(), json!(amount));
    }
    Ok(amounts)
}
