//! `kubectl create quota NAME --hard=pods=3,cpu=2`.

use serde_json::{Map, Value, json};

use podlab_model::{Kind, Quantity};

use super::{CreateFlags, name_arg, submit};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::session::Session;

flags! {
    pub(crate) struct QuotaFlags {
        args: Args,
        hard: Text,
        scopes: Text,
        create: CreateFlags,
    }
}

pub(crate) fn quota(session: &mut Session<'_>, flags: &QuotaFlags) -> Result<(), Failure> {
    let name = name_arg(&flags.args, "create quota")?;
    let mut spec = Map::new();
    let hard = parse_resource_list(flags.hard.or_empty())?;
    if !hard.is_empty() {
        spec.insert("hard".into(), Value::Object(hard));
    }

    let scopes: Vec<&str> =
        flags.scopes.non_empty().map(|scopes| scopes.split(',').collect()).unwrap_or_default();
    if scopes.contains(&"") {
        return Err(Failure::client("invalid resource quota scope \"\""));
    }
    if !scopes.is_empty() {
        spec.insert("scopes".into(), json!(scopes));
    }

    let value = json!({
        "apiVersion": "v1",
        "kind": "ResourceQuota",
        "metadata": {"name": name},
        "spec": spec,
    });
    submit(session, &flags.create, Kind::ResourceQuota, value, Some("failed to create quota"))
}

/// `cpu=1,memory=1Gi` as a map of canonical quantities.
///
/// # Errors
/// For invalid syntax or quantities.
pub(crate) fn parse_resource_list(text: &str) -> Result<Map<String, Value>, Failure> {
    let mut amounts = Map::new();
    for statement in text.split(',').filter(|_| !text.is_empty()) {
        let Some((resource, amount)) =
            statement.split_once('=').filter(|(_, amount)| !amount.contains('='))
        else {
            let message =
                format!("Invalid argument syntax {statement}, expected <resource>=<value>");
            return Err(Failure::client(message));
        };
        let amount = Quantity::canonical(amount).map_err(Failure::from_error)?;
        amounts.insert(resource.to_owned(), json!(amount));
    }
    Ok(amounts)
}
