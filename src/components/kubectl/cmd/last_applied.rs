//! `kubectl apply view-last-applied`.
//!
//! Source: `kubectl/pkg/cmd/apply/apply_view_last_applied.go`.

use serde_json::Value;

use podlab_model::{Meta, json_text, yaml};

use super::apply::LAST_APPLIED;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::manifests;
use crate::resources::TargetFlags;
use crate::session::Session;

flags! {
    pub(crate) struct LastAppliedFlags {
        args: Args,
        targets: TargetFlags,
        output: Text as 'o',
    }
}

/// Objects that were never applied are skipped silently.
pub(crate) fn run(session: &mut Session<'_>, flags: &LastAppliedFlags) -> Result<(), Failure> {
    // The real command passes whether `-n` is given where it means whether a bare kind will do.
    let query = flags.targets.query();
    if let Some(selector) = query.selector.filter(|selector| query.all && !selector.is_empty()) {
        return Err(Failure::client(format!(
            "found non-empty label selector {selector:?} with previously set 'all' parameter. "
        )));
    }
    let selection = query.select(session, &flags.args, session.is_namespace_explicit())?;
    let found = query.fetch_once(session, &selection)?;
    if let Some(failure) = found.failures.first() {
        return Err(failure.clone());
    }

    for text in found.items.iter().filter_map(|item| item.object.annotation(LAST_APPLIED)) {
        let shown = match flags.output.get().unwrap_or("yaml") {
            "json" => indented(text)?,
            "yaml" => {
                let value = manifests::first_document(session, LAST_APPLIED, text);
                yaml::write(&value.map_err(|error| Failure::Client(error.message))?)
            }
            other => {
                let message = format!(
                    "Unexpected -o output mode: {other}, the flag 'output' must be one of yaml|json"
                );
                return Err(Failure::usage("apply view-last-applied", &message));
            }
        };
        session.out(&shown);
    }
    Ok(())
}

/// Like Go's `json.Indent`, it ends with a newline only if the text does.
fn indented(text: &str) -> Result<String, Failure> {
    serde_json::from_str::<Value>(text).map_err(Failure::from_error)?;
    let end = &text[text.trim_end().len()..];
    Ok(json_text::indent(text) + end)
}
