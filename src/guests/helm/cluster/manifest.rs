//! Turns the text of a manifest into objects that can be sent.
//!
//! Source: `Build` in helm's `pkg/kube/client.go`, and `pkg/action/validate.go`.

use std::sync::Arc;

use podlab_gotemplate::Map;
use podlab_kubectl::Session;
use podlab_model::{ObjectKey, json_error};
use serde_json::Value as Json;

use super::objects::{Resource, Resources};
use super::{Discovery, stage};
use crate::encoding::{self, Table, items_of, text_of};
use crate::error::{Context, Result, bail, error};
use crate::release::Release;

/// The objects of a manifest. With an owner, they are marked as those of that release.
pub(crate) fn build(
    session: &mut Session<'_>,
    discovery: &Discovery,
    manifest: &str,
    owner: Option<&Release>,
) -> Result<Resources> {
    stage(session, &|session| {
        let documents = encoding::read_documents(manifest).context("error parsing ")?;
        let bodies = documents.iter().flat_map(|document| match document.get("items") {
            Some(items) if text_of(&document["kind"]).ends_with("List") => items_of(items),
            _ => std::slice::from_ref(document),
        });

        let mut resources = Vec::new();
        let mut problems = Vec::new();
        for body in bodies {
            match resource(discovery, body.clone(), &session.namespace(), owner) {
                Ok(resource) => resources.push(resource),
                Err(failure) => problems.push(failure.message()),
            }
        }

        match problems.as_slice() {
            [] => Ok(Arc::new(resources)),
            [only] => Err(error(only)),
            all => bail!("[{}]", all.join(", ")),
        }
    })
}

fn resource(
    discovery: &Discovery,
    mut body: Json,
    default_namespace: &str,
    owner: Option<&Release>,
) -> Result<Resource> {
    const INVALID: &str = "error validating \"\": error validating data";

    let [api_version, kind_name] = ["apiVersion", "kind"].map(|field| text_of(&body[field]));
    match (api_version, kind_name) {
        ("", "") => bail!("{INVALID}: [apiVersion not set, kind not set]"),
        ("", _) => bail!("{INVALID}: apiVersion not set"),
        (_, "") => bail!("{INVALID}: kind not set"),
        _ => {}
    }

    check_metadata(&body["metadata"])?;

    let [name, namespace] = ["name", "namespace"].map(|field| text_of(&body["metadata"][field]));
    let Some(kind) = discovery.kind(api_version, kind_name) else {
        bail!(
            "resource mapping not found for name: {name:?} namespace: {namespace:?} from \"\": \
             no matches for kind {kind_name:?} in version {api_version:?}\nensure CRDs are \
             installed first"
        )
    };

    let namespace = match namespace {
        _ if !kind.is_namespaced() => "",
        "" => default_namespace,
        given => given,
    };
    let key = ObjectKey::new(kind, namespace, name);

    let metadata = object_at(&mut body, "metadata");
    if kind.is_namespaced() {
        metadata["namespace"] = (*key.namespace).into();
    } else if let Some(fields) = metadata.as_object_mut() {
        fields.remove("namespace");
    }
    for (map, name, value) in owner.into_iter().flat_map(marks) {
        object_at(metadata, map)[name] = value.into();
    }
    Ok(Resource { key, body: Arc::new(body) })
}

/// helm decodes the metadata itself, so the label `version: 1` fails before anything is sent.
///
/// Source: `metadata_decoder.go` in `k8s.io/cli-runtime/pkg/resource`.
fn check_metadata(metadata: &Json) -> Result<()> {
    for field in ["name", "generateName", "namespace"] {
        check_type(&metadata[field], field, Json::is_string, "string")?;
    }

    for field in ["annotations", "labels"] {
        check_type(&metadata[field], field, Json::is_object, Map::STRINGS)?;
        for value in metadata[field].as_object().into_iter().flat_map(Table::values) {
            check_type(value, field, Json::is_string, "string")?;
        }
    }
    Ok(())
}

fn check_type(value: &Json, field: &str, fits: fn(&Json) -> bool, go_type: &str) -> Result<()> {
    if !value.is_null() && !fits(value) {
        let field = format!("ObjectMeta.metadata.{field}");
        bail!("unable to decode \"\": {}", json_error::field_mismatch(value, &field, go_type));
    }
    Ok(())
}

/// The object under a key of an object; whatever else is there is replaced.
fn object_at<'j>(parent: &'j mut Json, key: &str) -> &'j mut Json {
    let child = &mut parent[key];
    if !child.is_object() {
        *child = Table::new().into();
    }
    child
}

/// Where in its metadata an object says which release it belongs to.
pub(super) fn marks(release: &Release) -> [(&'static str, &'static str, &str); 3] {
    [
        ("labels", "app.kubernetes.io/managed-by", "Helm"),
        ("annotations", "meta.helm.sh/release-name", &release.name),
        ("annotations", "meta.helm.sh/release-namespace", &release.namespace),
    ]
}
