//! `kubectl set selector`: replaces a Service's selector.
//!
//! Source: `kubectl/pkg/cmd/set/set_selector.go`.

use serde_json::Value;

use super::update::{Targets, Update};
use crate::cmd::change::ChangeFlags;
use crate::cmd::label_selector;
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
    let (text, resources) = flags
        .args
        .split_last()
        .ok_or_else(|| Failure::client("error: one selector is required"))?;
    let selector = label_selector::parse(text)?;

    let files = FileFlags::from_filename(&flags.filename, flags.recursive);
    let query = Query { all: flags.all, ..Query::files(&files) };
    let mut failures = Vec::new();
    let targets = Targets { query, resources, is_local: flags.local };
    let objects = targets.readable_objects(session, &mut failures)?;

    let update = Update {
        flags: &flags.change,
        is_local: flags.local,
        operation: "selector updated",
        error_prefix: None,
        sends_unchanged: true,
        late_error: None,
    };
    let outcome = update.run(session, &objects, &|_, value| {
        // The server refuses a patch with another version than the stored one.
        if let Some(version) = flags.resource_version.non_empty() {
            value["metadata"]["resourceVersion"] = version.into();
        }
        set_selector(value, &selector).map(|()| Vec::new())
    });

    match outcome {
        Err(Failure::Aggregate(more)) => failures.extend(more),
        outcome => failures.extend(outcome.err()),
    }
    Failure::aggregate(failures)
}

fn set_selector(value: &mut Value, selector: &Value) -> Result<(), Failure> {
    if value.get("kind").and_then(Value::as_str) != Some("Service") {
        return Err(Failure::client("error: setting a selector is only supported for Services"));
    }
    if let Some(expressions) = selector.get("matchExpressions") {
        let expressions = label_selector::go_text(expressions, false);
        return Err(Failure::client(format!(
            "match expression {expressions} not supported on this object"
        )));
    }

    match (selector.get("matchLabels"), value["spec"].as_object_mut()) {
        (None, Some(spec)) => drop(spec.remove("selector")),
        (labels, _) => value["spec"]["selector"] = labels.cloned().unwrap_or_default(),
    }
    Ok(())
}
