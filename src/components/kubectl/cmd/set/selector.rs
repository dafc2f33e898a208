//! `kubectl set selector`: replaces a Service's selector.
//!
//! Source: `kubectl/pkg/cmd/set/set_selector.go`; the errors for set-based requirements are from
//! `apimachinery/pkg/apis/meta/v1/helpers.go`.

use serde_json::{Map, Value, json};

use podlab_model::Selector;
use podlab_model::selector::Operator;

use super::update::{Targets, Update};
use crate::cmd::change::ChangeFlags;
use crate::failure::Failure;
use crate::flags::{Args, List, Text, flags};
use crate::manifests::FileFlags;
use crate::resources::Query;
use crate::session::Session;

flags! {
    pub(crate) struct SelectorFlags {
        args: Args,
        filename: List as 'f',
        recursive: bool as 'R',
        all: bool,
        local: bool,
        change: ChangeFlags,
        resource_version: Text,
    }
}

/// The last argument is the selector.
pub(crate) fn run(session: &mut Session<'_>, flags: &SelectorFlags) -> Result<(), Failure> {
    if flags.resource_version.is_given() {
        return Err(Failure::not_modelled("--resource-version"));
    }

    let (text, resources) = flags
        .args
        .split_last()
        .ok_or_else(|| Failure::client("error: one selector is required"))?;
    let selector =
        Selector::parse(text).map_err(|error| Failure::client(format!("error: {error}")))?;
    let labels = as_map(&selector)?;

    let files = FileFlags::from_filename(&flags.filename, flags.recursive);
    let query = Query { all: flags.all, ..Query::files(&files) };
    let update = Update {
        targets: Targets { query, resources, is_local: flags.local },
        flags: &flags.change,
        operation: "selector updated",
        error_prefix: None,
        prints_unchanged: true,
    };
    update.run(session, &|_, value| set_selector(value, &labels))
}

/// Converts to a map-based selector, which allows exactly one value per key.
fn as_map(selector: &Selector) -> Result<Map<String, Value>, Failure> {
    let mut labels = Map::new();
    for requirement in selector.requirements() {
        match (requirement.operator(), requirement.values()) {
            (Operator::Equals | Operator::DoubleEquals | Operator::In, [value]) => {
                labels.insert(requirement.key().to_owned(), json!(value));
            }
            (operator, _) => return Err(unsupported_operator(operator)),
        }
    }
    Ok(labels)
}

fn unsupported_operator(operator: Operator) -> Failure {
    let word = match operator {
        Operator::In => {
            let message = "error: operator \"In\" without a single value cannot be converted into \
                the old label selector format";
            return Failure::client(message);
        }
        Operator::NotEquals | Operator::NotIn => "NotIn",
        Operator::Exists => "Exists",
        Operator::DoesNotExist => "DoesNotExist",
        other => {
            return Failure::client(format!(
                "error: \"{other:?}\" is not a valid label selector operator"
            ));
        }
    };
    Failure::client(format!(
        "error: operator {word:?} cannot be converted into the old label selector format"
    ))
}

fn set_selector(value: &mut Value, labels: &Map<String, Value>) -> Result<(), Failure> {
    if value.get("kind").and_then(Value::as_str) != Some("Service") {
        return Err(Failure::client("error: setting a selector is only supported for Services"));
    }
    value["spec"]["selector"] = Value::Object(labels.clone());
    Ok(())
}
