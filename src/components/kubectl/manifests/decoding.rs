//! Makes manifests of documents: lists are replaced by their items, and each kind is looked up.
//!
//! Source: `cli-runtime/pkg/resource/{mapper,visitor}.go`, and `unstructuredJSONScheme` of
//! apimachinery.

use serde_json::Value;

use podlab_model::{Kind, json_error, removed_api};

use super::checks::decoding_error;
use super::{Document, Manifest};
use crate::cmd::raw;
use crate::failure::Failure;
use crate::json::text_at;
use crate::session::Session;

/// The manifests, each with the namespace that it names itself, and the errors of the rest.
pub(super) fn decode(
    session: &mut Session<'_>,
    documents: &[Document],
) -> Result<(Vec<Manifest>, Vec<Failure>), Failure> {
    let mut failures = Vec::new();
    // An error keeps its place among the objects, so that all are reported in the files' order.
    let objects = session.try_each(documents, |session, document| {
        let objects = document.clone().and_then(|(source, value)| {
            if is_list(&value) {
                check_list_is_served(session, &source, &value)?;
            }
            Ok(items(&source, value)?.into_iter().map(|item| Ok((source.clone(), item))).collect())
        });
        session.check_suspended()?;
        Ok(objects.unwrap_or_else(|failure| vec![Document::Err(failure)]))
    })?;

    let manifests = session.each(&objects.concat(), &mut failures, |session, object| {
        let (source, value) = object.clone()?;
        manifest(session, &source, value)
    })?;
    Ok((manifests, failures))
}

/// Whatever has the field `items` is taken for a list.
fn is_list(value: &Value) -> bool {
    value.get("items").is_some()
}

/// The items of a list, or else the object itself.
pub(super) fn items(source: &str, mut value: Value) -> Result<Vec<Value>, Failure> {
    if !is_list(&value) {
        return Ok(vec![value]);
    }

    let listed = match value["items"].take() {
        Value::Array(listed) => listed,
        Value::Null => Vec::new(),
        other => {
            let why = json_error::field_mismatch(&other, "decodeList.Items", "[]json.RawMessage");
            return Err(Failure::client(format!("unable to decode {source:?}: {why}")));
        }
    };

    let mut objects = Vec::new();
    for mut item in listed {
        // The items of a `PodList`, as the server writes it, do not name their kind.
        let has_type = ["/apiVersion", "/kind"].iter().any(|at| !text_at(&item, at).is_empty());
        if item.is_object() && !has_type {
            item["apiVersion"] = value["apiVersion"].clone();
            item["kind"] = item_kind(&value).into();
        }
        if item["items"].is_array() {
            return Err(Failure::client(
                "*unstructured.Unstructured is not a list: no Items field in this object",
            ));
        }
        objects.push(item);
    }
    Ok(objects)
}

fn item_kind(list: &Value) -> &str {
    let kind = text_at(list, "/kind");
    kind.trim_suffix("List")
}

pub(super) fn check_decodes(source: &str, value: &Value) -> Result<(), Failure> {
    decoding_error(value)
        .map_or(Ok(()), |why| Err(Failure::client(format!("unable to decode {source:?}: {why}"))))
}

/// Every version that is served has a `List`, and every kind has a list of its own.
fn check_list_is_served(
    session: &mut Session<'_>,
    source: &str,
    list: &Value,
) -> Result<(), Failure> {
    check_decodes(source, list)?;

    let version = text_at(list, "/apiVersion");
    let has_this_list = |kind: Kind| match item_kind(list) {
        "" => version.is_empty() || kind.decodes(version, kind.name()),
        name => kind.decodes(version, name),
    };
    if Kind::all().any(has_this_list) || session.custom_kinds()?.into_iter().any(has_this_list) {
        return Ok(());
    }
    Err(unknown_kind_error(source, list))
}

fn manifest(
    session: &mut Session<'_>,
    source: &str,
    mut value: Value,
) -> Result<Manifest, Failure> {
    check_decodes(source, &value)?;
    if text_at(&value, "/apiVersion").is_empty() {
        // kubectl finds a kind of the core group, but asks for it at a path without a version.
        let is_core = Kind::from_gvk("v1", text_at(&value, "/kind")).is_some();
        return Err(if is_core { raw::not_found() } else { unknown_kind_error(source, &value) });
    }

    let kind = find_kind(session, &mut value)?.ok_or_else(|| unknown_kind_error(source, &value))?;
    if !kind.is_namespaced()
        && let Some(metadata) = value.get_mut("metadata").and_then(Value::as_object_mut)
    {
        metadata.remove("namespace");
    }

    Ok(Manifest {
        kind,
        namespace: text_at(&value, "/metadata/namespace").into(),
        name: text_at(&value, "/metadata/name").to_owned(),
        source: source.to_owned(),
        value,
    })
}

fn find_kind(session: &mut Session<'_>, value: &mut Value) -> Result<Option<Kind>, Failure> {
    let version = text_at(value, "/apiVersion").to_owned();
    let name = text_at(value, "/kind").to_owned();

    // An older server still serves some beta versions; podlab stores them in the current one.
    if let Some((kind, warning)) =
        removed_api::still_served(&version, &name, session.defaults().server_version)
    {
        value["apiVersion"] = kind.api_version().into();
        if let Some(warning) = &warning {
            session.warn(warning);
        }
        return Ok(Some(kind));
    }

    // kubectl also finds a kind that is written in lower case, and leaves it to the server to refuse.
    let is_meant = |kind: &Kind| {
        (kind.name() == name || kind.name().to_ascii_lowercase() == name)
            && kind.decodes(&version, kind.name())
    };
    // Custom kinds are discovered only when they are needed, since that takes requests.
    match Kind::from_gvk(&version, &name).or_else(|| Kind::all().find(is_meant)) {
        Some(kind) => Ok(Some(kind)),
        None => Ok(session.custom_kinds()?.into_iter().find(is_meant)),
    }
}

fn unknown_kind_error(source: &str, value: &Value) -> Failure {
    let [name, namespace, kind, version] =
        ["/metadata/name", "/metadata/namespace", "/kind", "/apiVersion"]
            .map(|pointer| text_at(value, pointer));
    // A real server has this kind, and courses use it to schedule a Pod by hand.
    if version == "v1" && kind == "Binding" {
        return Failure::not_modelled("a Binding in a manifest");
    }

    Failure::client(format!(
        "resource mapping not found for name: {name:?} namespace: {namespace:?} from {source:?}: \
         no matches for kind {kind:?} in version {version:?}\n\
         ensure CRDs are installed first"
    ))
}
