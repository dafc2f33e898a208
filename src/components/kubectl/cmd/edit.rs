//! `kubectl edit`: opens an object's YAML in the editor and sends the changes as a patch.
//!
//! Source: `kubectl/pkg/cmd/util/editor/editoptions.go`.

use serde_json::Value;

use podlab_model::yaml;
use podlab_printers::manifest as printed;

use super::change::{self, Patcher};
use crate::commands::warn_ignored;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::manifests::{FileFlags, ValidateFlag};
use crate::output::{self, DryRun, OutputFlag};
use crate::resources::{FetchedObject, Query};
use crate::session::Session;

pub(super) const HEADER: &str = "# Please edit the object below. Lines beginning with a '#' will be ignored,\n\
    # and an empty file will abort the edit. If an error occurs while saving this file will be\n\
    # reopened with the relevant failures.\n\
    #\n";

flags! {
    pub(crate) struct EditFlags {
        args: Args,
        files: FileFlags,
        pub(super) output: OutputFlag,
        pub(super) save_config: bool,
        pub(super) windows_line_endings: bool,
        pub(super) output_patch: bool,
        subresource: Text,
        validate: ValidateFlag,
        field_manager: Text,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &EditFlags) -> Result<(), Failure> {
    // Bad flags must fail before the editor opens.
    let patcher = Patcher {
        dry_run: DryRun::None,
        subresource: change::subresource(flags.subresource.get())?,
        field_manager: flags.field_manager.non_empty(),
        validation: flags.validate.parse()?,
    };

    let query = Query::files(&flags.files);
    let selection = query.select(session, &flags.args, true)?;
    let found = query.fetch(session, selection)?;
    Failure::aggregate(found.failures.clone())?;
    if found.items.is_empty() {
        return Err(Failure::client("edit cancelled, no objects found"));
    }

    if session.is_process() {
        return super::process::edit::run(session, flags, patcher, &found.items);
    }

    for (name, is_given) in [
        ("save-config", flags.save_config),
        ("windows-line-endings", flags.windows_line_endings),
        ("output-patch", flags.output_patch),
    ] {
        if is_given {
            warn_ignored(session, name);
        }
    }

    // Without a machine, each object has its own text, one after the other.
    for item in &found.items {
        edit(session, flags, patcher, item)?;
    }
    Ok(())
}

fn edit(
    session: &mut Session<'_>,
    flags: &EditFlags,
    patcher: Patcher<'_>,
    item: &FetchedObject,
) -> Result<(), Failure> {
    let original = printed::value(&item.object);
    let text = yaml::write(&original);
    let mut buffer = format!("{HEADER}{text}");
    let mut is_reopened = false;
    loop {
        let saved = session.edit(&buffer)?.unwrap_or_else(|| buffer.clone());
        let body: String =
            saved.split_inclusive('\n').filter(|line| !line.starts_with('#')).collect();

        if body.trim().is_empty() {
            session.err_line("Edit cancelled, saved file was empty.");
            return Ok(());
        }
        if saved == buffer {
            if is_reopened {
                return Err(Failure::client("Edit cancelled, no valid changes were saved."));
            }
            session.err_line("Edit cancelled, no changes made.");
            return Ok(());
        }

        let error = match parse(session, &body, &original) {
            Err(error) => format!("# The edited file had a syntax error: {error}\n#\n"),
            Ok(edited) if edited == original => {
                session.err_line("Edit cancelled, no changes made.");
                return Ok(());
            }
            Ok(edited) => match patcher.send_diff(session, &item.object, &edited) {
                Ok(value) => {
                    let operation = if value.is_some() { "edited" } else { "skipped" };
                    let value = value.unwrap_or(edited);
                    return output::print_changed(
                        session,
                        &flags.output.format()?,
                        item.object.kind(),
                        &value,
                        operation,
                        DryRun::None,
                    );
                }
                Err(failure) => {
                    let name =
                        format!("{} {:?}", item.object.kind().group_resource(), item.object.name());
                    session.err(&format!("error: {name} is invalid\n"));
                    let lines: String =
                        failure.stderr_text().lines().map(|line| format!("# {line}\n")).collect();
                    format!("# {name} was not valid:\n{lines}#\n")
                }
            },
        };

        // The editor opens again with the user's text, and the error as a comment above it.
        is_reopened = true;
        buffer = format!("{HEADER}{error}{body}");
    }
}

/// The edited object; its kind and name must be what they were.
fn parse(session: &mut Session<'_>, body: &str, original: &Value) -> Result<Value, String> {
    let edited = crate::manifests::first_document(session, "edited", body)
        .map_err(|error| error.to_string())?;
    for field in ["/apiVersion", "/kind", "/metadata/name"] {
        if edited.pointer(field) != original.pointer(field) {
            return Err(format!(
                "{} must not be changed",
                field.trim_start_matches('/').replace('/', ".")
            ));
        }
    }
    Ok(edited)
}
