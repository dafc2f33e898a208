//! Decoding of request bodies (JSON, YAML, protobuf, patches) for the API server.
//!
//! Source: `apiserver/pkg/endpoints/handlers/{create,update,patch,delete}.go`.

use std::sync::Arc;

use podlab_model::json_read::{self, Parsed};
use podlab_model::{json_error, yaml};
use serde_json::{Value, json};

use super::query::Query;
use crate::{
    Body, DeleteOptions, ExecOptions, FieldValidation, Options, PatchType, Reason, Status,
    Subresource, Verb, WriteOptions,
};

/// The request body limit. Source: the default of `--max-request-body-bytes`, 3 MiB.
pub const BYTES_MAX: usize = 3 * 1024 * 1024;
/// The accepted patch media types, as listed in the 415 response.
const PATCH_TYPES: &str = "application/json-patch+json, application/merge-patch+json, \
    application/strategic-merge-patch+json, application/apply-patch+yaml, \
    application/apply-patch+cbor";

/// Decodes the body according to verb and subresource, and notes in `options` what field validation
/// needs of its text.
///
/// # Errors
/// 400 for a malformed body, 415 for an unsupported media type.
pub fn read(
    verb: Verb,
    subresource: Subresource,
    query: &Query,
    content_type: &str,
    bytes: &[u8],
    options: &mut Options,
) -> Result<Body, Box<Status>> {
    let body = match (verb, subresource) {
        (_, Subresource::Log) => Body::Log(query.log_options()?),
        (_, Subresource::Exec) => Body::Exec(exec_options(query)?),
        (_, Subresource::Attach) => Body::Attach(query.exec_options()),
        (_, Subresource::PortForward) => Body::PortForward,
        (Verb::Get | Verb::List | Verb::Watch, _) => Body::None,
        (Verb::Delete | Verb::DeleteCollection, _) => delete_body(query, content_type, bytes)?,
        (Verb::Patch, _) => patch(content_type, bytes, options)?,
        (_, Subresource::Scale) => scale(&parse_value(content_type, bytes)?)?,
        (Verb::Create, Subresource::Binding) => binding(&parse_value(content_type, bytes)?),
        (Verb::Create, Subresource::Eviction) => {
            let value = parse_value(content_type, bytes)?;
            Body::Delete(
                value.get("deleteOptions").map(DeleteOptions::from_value).unwrap_or_default(),
            )
        }
        _ => Body::Manifest(parse_document(content_type, bytes, options)?),
    };
    Ok(body)
}

/// `metadata.name` of the object in a body. Fails like [`read`].
pub fn object_name(content_type: &str, bytes: &[u8]) -> Result<String, Box<Status>> {
    let value = parse_value(content_type, bytes)?;
    Ok(value["metadata"]["name"].as_str().unwrap_or_default().to_owned())
}

fn parse_value(content_type: &str, bytes: &[u8]) -> Result<Value, Box<Status>> {
    parse_document(content_type, bytes, &mut Options::default())
}

/// Requires a command and at least one stream. Source:
/// `pkg/registry/core/pod/rest/subresources.go`, `kubelet/pkg/cri/streaming/remotecommand`.
fn exec_options(query: &Query) -> Result<ExecOptions, Box<Status>> {
    let options = query.exec_options();
    if options.command.is_empty() {
        return Err(bad_request("you must specify at least one command for the container"));
    }
    if !["stdin", "stdout", "stderr"].iter().any(|stream| query.is_true(stream)) {
        return Err(bad_request("you must specify at least 1 of stdin, stdout, stderr"));
    }
    Ok(options)
}

fn bad_request(message: &str) -> Box<Status> {
    Box::new(Status::bad_request(message))
}

/// A `Content-Type` without its parameters, such as `; charset=utf-8`.
fn media_type(content_type: &str) -> &str {
    content_type.split_once(';').map_or(content_type, |(media_type, _)| media_type).trim()
}

/// Parses JSON, YAML or protobuf according to the content type. Fails like [`read`].
fn parse_document(
    content_type: &str,
    bytes: &[u8],
    options: &mut Options,
) -> Result<Value, Box<Status>> {
    match media_type(content_type) {
        "" | "application/json" => json(bytes).map(|parsed| note_fields(parsed, options)),
        "application/yaml" => yaml(bytes, options),
        super::protobuf::MEDIA_TYPE => super::protobuf::decode(bytes).map_err(|error| {
            bad_request(&format!("the body of the request is no object: {error}"))
        }),
        other => {
            let message = format!(
                "the body of the request was in an unknown format - accepted media types include: \
                 application/json, application/yaml, application/vnd.kubernetes.protobuf (got \
                 {other})"
            );
            Err(Box::new(Status::new(415, Reason::UnsupportedMediaType, message)))
        }
    }
}

fn json(bytes: &[u8]) -> Result<Parsed, Box<Status>> {
    let text = String::from_utf8_lossy(bytes);
    json_read::parse(&text).map_err(|error| {
        bad_request(&format!("couldn't get version/kind; json parse error: {error}"))
    })
}

/// Notes in `options` what strict field validation reports: duplicates, and the order of fields.
fn note_fields(parsed: Parsed, options: &mut Options) -> Value {
    // Every request is journalled, so the order is kept only where it is likely to show.
    if !parsed.duplicates.is_empty()
        || options.field_validation == FieldValidation::Strict && !parsed.fields.is_sorted()
    {
        options.field_order = parsed.fields.into_iter().map(Arc::from).collect();
    }
    options.duplicate_fields = parsed.duplicates.into_iter().map(Arc::from).collect();
    parsed.value
}

fn yaml(bytes: &[u8], options: &mut Options) -> Result<Value, Box<Status>> {
    let text = podlab_model::text::decode(bytes)
        .map_err(|_| bad_request("yaml: control characters are not allowed"))?;
    // A body that looks like JSON is YAML all the same, so it may have a trailing comma.
    let documents = yaml::Reader::default().read_manifests("body", &text);
    let documents = documents.map_err(|error| bad_request(&error.to_string()))?;
    let Some(document) = documents.into_iter().next() else {
        return Err(bad_request("Object 'Kind' is missing in ''"));
    };

    for duplicate in &document.duplicates {
        // The last segment of the JSON pointer, unescaped.
        let key = duplicate.pointer.rsplit('/').next().unwrap_or_default();
        let key = key.replace("~1", "/").replace("~0", "~");
        let line = duplicate.again.start.line;
        options.yaml_errors.push(format!("line {line}: key {key:?} already set in map").into());
    }

    Ok(document.value)
}

fn patch(content_type: &str, bytes: &[u8], options: &mut Options) -> Result<Body, Box<Status>> {
    let (type_, value) = match media_type(content_type) {
        "application/json-patch+json" => {
            (PatchType::Json, patch_json(bytes, options, "error decoding patch: ")?)
        }
        "application/merge-patch+json" => {
            (PatchType::Merge, patch_json(bytes, options, "error decoding patch: ")?)
        }
        "application/strategic-merge-patch+json" => {
            (PatchType::Strategic, patch_json(bytes, options, "")?)
        }
        "application/apply-patch+yaml" => (PatchType::Apply, yaml(bytes, options)?),
        _ => {
            let message = format!(
                "the body of the request was in an unknown format - accepted media types include: \
                 {PATCH_TYPES}"
            );
            return Err(Box::new(Status::new(415, Reason::UnsupportedMediaType, message)));
        }
    };
    Ok(Body::Patch(type_, value))
}

fn patch_json(bytes: &[u8], options: &mut Options, prefix: &str) -> Result<Value, Box<Status>> {
    let text = String::from_utf8_lossy(bytes);
    json_read::parse(&text).map(|parsed| note_fields(parsed, options)).map_err(|error| {
        let (_, message) = json_error::describe(&text, &error);
        bad_request(&format!("{prefix}{message}"))
    })
}

fn delete_body(query: &Query, content_type: &str, bytes: &[u8]) -> Result<Body, Box<Status>> {
    // The query parameters apply only if there is no body.
    if bytes.is_empty() {
        query.validate_write_options(Verb::Delete)?;
        return Ok(Body::Delete(query.delete_options()?));
    }

    let value = parse_value(content_type, bytes)?;
    let dry_run_values = value["dryRun"].as_array().into_iter().flatten();
    let options = WriteOptions {
        dry_run: dry_run_values.filter_map(Value::as_str).collect(),
        propagation: value["propagationPolicy"].as_str(),
        has_orphan_dependents: value["orphanDependents"].is_boolean(),
        ..WriteOptions::default()
    };
    options.check(Verb::Delete)?;

    Ok(Body::Delete(DeleteOptions::from_value(&value)))
}

/// Whether the body of a deletion asks for a dry run; `None` without a body.
#[must_use]
pub(crate) fn is_dry_run(content_type: &str, bytes: &[u8]) -> Option<bool> {
    if bytes.is_empty() {
        return None;
    }

    // A malformed body is reported when it is read.
    let Ok(value) = parse_value(content_type, bytes) else { return Some(false) };
    Some(value["dryRun"].as_array().is_some_and(|all| !all.is_empty()))
}

/// Whether the `deleteOptions` of an Eviction ask for a dry run. Source: `propagateDryRun`.
pub(super) fn is_dry_eviction(content_type: &str, bytes: &[u8]) -> bool {
    parse_value(content_type, bytes).is_ok_and(|value| {
        value["deleteOptions"]["dryRun"].as_array().is_some_and(|all| !all.is_empty())
    })
}

fn scale(value: &Value) -> Result<Body, Box<Status>> {
    let replicas = value["spec"]["replicas"].as_i64().unwrap_or(0);
    let revision = &value["metadata"]["resourceVersion"];
    // With a resourceVersion the update is conditional and may conflict.
    if revision.as_str().is_some_and(|revision| !revision.is_empty()) {
        let scale =
            json!({"metadata": {"resourceVersion": revision}, "spec": {"replicas": replicas}});
        return Ok(Body::Patch(PatchType::Merge, scale));
    }

    i32::try_from(replicas)
        .map(Body::Scale)
        .map_err(|_| bad_request("spec.replicas is out of range"))
}

fn binding(value: &Value) -> Body {
    // Most bindings say no more than the node.
    let metadata = &value["metadata"];
    let says_more = ["annotations", "labels", "resourceVersion", "uid"]
        .iter()
        .any(|key| !metadata[key].is_null());

    if says_more {
        return Body::Manifest(value.clone());
    }
    Body::Binding(value["target"]["name"].as_str().unwrap_or_default().into())
}
