//! `kubectl patch`.
//!
//! Source: `kubectl/pkg/cmd/patch/patch.go`.

use serde_json::Value;

use podlab_apiserver::{Body, PatchType, Payload, Reason, Subresource, Verb};
use podlab_model::patch::{Schema, apply_json, apply_merge, apply_strategic};
use podlab_model::{Kind, ObjectKey, json_text};

use super::change::{self, Patcher};
use super::record;
use crate::failure::Failure;
use crate::file_content;
use crate::flags::{Args, Text, flags};
use crate::json::text_at;
use crate::manifests::{self, FileFlags, Manifest};
use crate::output::{self, DryRun, DryRunFlag, Format, OutputFlag};
use crate::resources::{self, Query, Selection};
use crate::session::Session;

flags! {
    pub(crate) struct PatchFlags {
        args: Args,
        patch: Text as 'p',
        patch_file: Text,
        r#type: Text,
        files: FileFlags,
        output: OutputFlag,
        dry_run: DryRunFlag,
        local: bool,
        subresource: Text,
        field_manager: Text,
    }
}

/// An object as its file or the server has it.
#[derive(Clone)]
struct Target {
    key: ObjectKey,
    value: Value,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &PatchFlags) -> Result<(), Failure> {
    let dry_run = flags.dry_run.parse()?;
    let text = patch_text(session, flags)?;
    if flags.local && !flags.args.is_empty() {
        return Err(Failure::client("cannot specify --local and server resources"));
    }
    if flags.local {
        change::check_local_dry_run(dry_run)?;
    }

    let type_name = flags.r#type.non_empty().unwrap_or("strategic");
    let type_ = match type_name.to_lowercase().as_str() {
        "json" => PatchType::Json,
        "merge" => PatchType::Merge,
        "strategic" => PatchType::Strategic,
        _ => {
            let message =
                format!("--type must be one of [json merge strategic], not {type_name:?}");
            return Err(Failure::client(message));
        }
    };

    let is_sent = !flags.local && dry_run != DryRun::Client;
    let patch = parse_patch(session, &text, type_, is_sent)?;
    let format = flags.output.format()?;
    change::keep_managed_fields_for(session, &format);
    let subresource = match flags.subresource.get().filter(|_| !flags.local) {
        Some("scale") if !is_sent => {
            return Err(Failure::not_modelled("--subresource=scale with --dry-run=client"));
        }
        Some("scale") => Subresource::Scale,
        other => change::subresource(other)?,
    };

    let mut failures = Vec::new();
    let targets = read_targets(session, flags, subresource, &mut failures)?;
    if targets.is_empty() && failures.is_empty() {
        return Err(Failure::client("no objects passed to patch"));
    }

    let patcher = Patcher {
        subresource,
        field_manager: flags.field_manager.non_empty(),
        ..Patcher::new(dry_run)
    };
    session.each(&targets, &mut failures, |session, target| {
        let Target { key, value: old } = target;
        if subresource == Subresource::Scale {
            return patch_scale(session, target, patcher, (type_, &patch), &format);
        }

        let value = if is_sent {
            patcher
                .send_patch(session, key, type_, patch.clone())
                .map_err(|failure| name_unsupported_type(failure, key.kind))?
        } else {
            patch_locally(key.kind, old, type_, &patch)?
        };
        let operation = operation(old, &value);

        // The object is patched by now, so kubectl does not mind if the note is refused.
        let value = match record::patch(session).filter(|_| is_sent) {
            Some(note) => patcher.send_patch(session, key, PatchType::Merge, note).unwrap_or(value),
            None => value,
        };

        // The real `patch` overwrites the message that would mention a dry run.
        let kind = output::kind_of(&value).unwrap_or(key.kind);
        output::print_changed(session, &format, kind, &value, operation, DryRun::None)
    })?;
    Failure::aggregate(failures)
}

/// The object of a file is taken as it is written. Of a named one, only the subresource is read.
fn read_targets(
    session: &mut Session<'_>,
    flags: &PatchFlags,
    subresource: Subresource,
    failures: &mut Vec<Failure>,
) -> Result<Vec<Target>, Failure> {
    if flags.local {
        if !flags.files.are_given() {
            return Err(Failure::client(change::LOCAL_NEEDS_FILES));
        }
        let target = |(kind, value): (Kind, Value)| Target {
            key: ObjectKey::new(kind, "", text_at(&value, "/metadata/name")),
            value,
        };
        return Ok(flags.files.local_objects(session)?.into_iter().map(target).collect());
    }

    match Query::files(&flags.files).select(session, &flags.args, false)? {
        Selection::Files(manifests, unreadable) => {
            failures.extend(unreadable);
            let target = |one: &Manifest| Target { key: one.key(), value: one.value.clone() };
            Ok(manifests.iter().map(target).collect())
        }
        Selection::Named(keys, _) => session.each(&keys, failures, |session, key| {
            let value = if subresource == Subresource::None {
                let object = resources::get_named(session, key)?;
                session.printable(&object)
            } else {
                let request = session.request_for(Verb::Get, key).part(subresource);
                match session.call(request)?.payload {
                    Payload::Scale(scale) => scale.to_value(),
                    Payload::Object(object) => session.printable(&object),
                    _ => return Err(Failure::client("the server answered with no subresource")),
                }
            };
            Ok(Target { key: key.clone(), value })
        }),
        // `patch` has no selectors.
        Selection::Kinds(_) => Ok(Vec::new()),
    }
}

/// Custom objects take no strategic merge patch, which is the default.
fn name_unsupported_type(failure: Failure, kind: Kind) -> Failure {
    if !failure.is(Reason::UnsupportedMediaType) {
        return failure;
    }
    Failure::client(format!(
        "application/strategic-merge-patch+json is not supported by {}, Kind={}: {}",
        kind.api_version(),
        kind.name(),
        failure.message()
    ))
}

fn operation(old: &Value, new: &Value) -> &'static str {
    if old == new { "patched (no change)" } else { "patched" }
}

fn patch_scale(
    session: &mut Session<'_>,
    Target { key, value: old }: &Target,
    patcher: Patcher<'_>,
    (type_, patch): (PatchType, &Value),
    format: &Format,
) -> Result<(), Failure> {
    let mut request = session.request_for(Verb::Patch, key).part(Subresource::Scale);
    request.options.dry_run = patcher.dry_run == DryRun::Server;
    if let Some(manager) = patcher.field_manager {
        request.options.field_manager = Some(manager.into());
    }
    let Payload::Scale(scale) =
        session.call(request.body(Body::Patch(type_, patch.clone())))?.payload
    else {
        return Err(Failure::client("the server answered with something else than a scale"));
    };

    if !format.is_human() {
        return output::print(session, format, key.kind, &scale.to_value());
    }
    let operation = operation(old, &scale.to_value());
    session.line(&format!("scale.autoscaling/{} {operation}", key.name));
    Ok(())
}

fn patch_locally(
    kind: Kind,
    value: &Value,
    type_: PatchType,
    patch: &Value,
) -> Result<Value, Failure> {
    let patched = match (type_, kind) {
        (PatchType::Json, _) => apply_json(value, patch).map_err(|error| error.to_string()),
        (PatchType::Strategic, Kind::Custom(_)) => Err(format!(
            "strategic merge patch is not supported for {}, Kind={} locally, try --type merge",
            kind.api_version(),
            kind.name()
        )),
        (PatchType::Strategic, _) => apply_strategic(value, patch, Schema::for_kind(kind.name()))
            .map_err(|error| error.to_string()),
        _ if !patch.is_object() => Err("Invalid JSON Patch".to_owned()),
        (PatchType::Merge | PatchType::Apply, _) => Ok(apply_merge(value, patch)),
    };

    let patched = patched.map_err(Failure::client)?;
    if text_at(&patched, "/kind").is_empty() {
        let shown = json_text::compact(&patched);
        return Err(Failure::client(format!("Object 'Kind' is missing in '{shown}'")));
    }
    Ok(patched)
}

fn patch_text(session: &Session<'_>, flags: &PatchFlags) -> Result<String, Failure> {
    match (flags.patch.non_empty(), flags.patch_file.non_empty()) {
        (Some(_), Some(_)) => {
            Err(Failure::client("cannot specify --patch and --patch-file together"))
        }
        (Some(text), None) => Ok(text.to_owned()),
        (None, Some(path)) => {
            let Some(held) = session.workspace().file(path) else {
                let why = match session.workspace().folder(path) {
                    Some(_) => format!("read {path}: is a directory"),
                    None => format!("open {path}: no such file or directory"),
                };
                return Err(Failure::client(format!("unable to read patch file: {why}")));
            };
            file_content::text(path, held).map_err(Failure::client)
        }
        _ => Err(Failure::client(
            "must specify --patch or --patch-file containing the contents of the patch",
        )),
    }
}

/// The real kubectl does not parse text that looks like JSON, so its errors are those of whoever
/// applies the patch. Source: `yaml.ToJSON`, `hasJSONPrefix`.
fn parse_patch(
    session: &mut Session<'_>,
    text: &str,
    type_: PatchType,
    is_sent: bool,
) -> Result<Value, Failure> {
    let parsed = manifests::first_document(session, "patch", text).map_err(|error| error.message);
    let json_error = text.trim_start().starts_with('{').then(|| json_error(text, &parsed));

    let Some(why) = json_error.flatten() else {
        return parsed.map_err(|why| {
            let why = why.trim_start_matches("error converting YAML to JSON: ");
            Failure::client(format!("unable to parse {text:?}: {why}"))
        });
    };
    Err(match (type_, is_sent) {
        (PatchType::Strategic, true) => {
            Failure::Plain(format!("Error from server (BadRequest): {why}"))
        }
        (_, true) => {
            Failure::Plain(format!("Error from server (BadRequest): error decoding patch: {why}"))
        }
        (PatchType::Strategic, false) => Failure::client("invalid JSON document"),
        (_, false) => Failure::client("Invalid JSON Patch"),
    })
}

/// In Go's words, why `text` is not one value of JSON; `parsed` is its first document.
fn json_error(text: &str, parsed: &Result<Value, String>) -> Option<String> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<Value>();
    match values.next()? {
        Ok(_) => {
            let next = text[values.byte_offset()..].trim_start().chars().next()?;
            Some(format!("invalid character '{next}' after top-level value"))
        }
        Err(error) if error.is_eof() => Some("unexpected end of JSON input".to_owned()),
        Err(_) => {
            let (_, rest) = parsed.as_ref().err()?.split_once("json: offset ")?;
            Some(rest.split_once(": ")?.1.to_owned())
        }
    }
}
