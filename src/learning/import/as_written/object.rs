//! Tells manifests from the other YAML of a repository, and reads objects that may be invalid.

use serde_json::Value;

use podlab_model::{Kind, yaml};
use podlab_scenario::bundle;

use crate::dump::{Key, group_of};
use crate::json::{self, text};

/// The ends of the groups of files that look like objects, but configure a tool.
const GROUPS_OF_TOOLS: [&str; 10] = [
    "skaffold",
    "config.k8s.io",
    "kubeadm.k8s.io",
    "audit.k8s.io",
    "kind.x-k8s.io",
    "kops.k8s.io",
    "eksctl.io",
    "k3d.io",
    "backstage.io",
    "score.dev",
];
/// OpenShift has served these without a group.
const KINDS_OF_OPENSHIFT: [&str; 5] =
    ["Template", "DeploymentConfig", "BuildConfig", "ImageStream", "Route"];

/// `None` for what is no text, which the command that reads it reports.
pub(super) fn decoded(bytes: &[u8]) -> Option<String> {
    Some(podlab_model::text::with_line_feeds(&podlab_model::text::decode(bytes).ok()?))
}

/// `None` if the syntax is wrong.
pub(super) fn documents(bytes: &[u8]) -> Option<Vec<Value>> {
    let read = yaml::Reader::default().read_manifests("", &decoded(bytes)?).ok()?;
    Some(read.into_iter().map(|document| document.value).collect())
}

/// With the items of lists in the place of those.
pub(crate) fn objects_in(bytes: &[u8]) -> Option<Vec<Value>> {
    let objects = documents(bytes)?.into_iter().flat_map(|it| match it["items"].as_array() {
        Some(items) => items.clone(),
        None => vec![it],
    });
    Some(objects.filter(Value::is_object).collect())
}

/// Whether a file is meant for kubectl. A broken one is too, so that kubectl reports it.
#[must_use]
pub fn is_for_kubectl(bytes: &[u8]) -> bool {
    let content = decoded(bytes).unwrap_or_else(|| String::from_utf8_lossy(bytes).into_owned());
    if !content.contains("apiVersion") && !content.contains("kind") || bundle::is_lesson(bytes) {
        return false;
    }
    if let Some(documents) = documents(bytes).filter(|all| !all.iter().any(Value::is_string)) {
        return documents.iter().any(is_meant_as_object);
    }

    let words = content.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    let mut pairs = words.clone().zip(words.skip(1));

    let has_field = |name| content.lines().any(|line| line.trim_start().starts_with(name));
    has_field("apiVersion") && has_field("metadata")
        || pairs.any(|(key, value)| key == "kind" && kind_named(value).is_some())
}

fn is_meant_as_object(document: &Value) -> bool {
    let version = text(&document["apiVersion"]);
    if version == "builtin" || GROUPS_OF_TOOLS.iter().any(|it| group_of(document).ends_with(it)) {
        return false;
    }

    // One of the three may be missing or misspelt.
    let signs = [
        !version.is_empty(),
        kind_named(text(&document["kind"])).is_some(),
        ["metadata", "spec", "items"].iter().any(|field| document.get(field).is_some()),
    ];
    signs.into_iter().filter(|sign| *sign).count() >= 2
}

pub(super) fn kind_named(name: &str) -> Option<Kind> {
    Kind::all().find(|kind| kind.name() == name)
}

/// Whether an operator may define the kind. A wrong or removed version of one of Kubernetes' own
/// kinds is a mistake.
#[must_use]
pub fn is_custom_kind(kind: &str, version: &str) -> bool {
    let Some((group, _)) = version.split_once('/') else {
        return KINDS_OF_OPENSHIFT.contains(&kind);
    };
    let is_built_in = !group.contains('.') || Kind::all().any(|it| it.info().group == group);
    let has_own_name = kind_named(kind).is_some() && group.contains("k8s");
    !is_built_in && !has_own_name
}

pub(super) fn is_custom(object: &Value) -> bool {
    is_custom_kind(text(&object["kind"]), text(&object["apiVersion"]))
}

/// Where kubectl would put it, whatever its version.
pub(crate) fn key_of(object: &Value) -> Key {
    let kind = if is_custom(object) { &Key::of(object).kind } else { text(&object["kind"]) };
    let namespace = match json::namespace(object) {
        _ if kind_named(kind).is_some_and(|it| !it.is_namespaced()) => "",
        "" => "default",
        namespace => namespace,
    };
    Key::new(kind, namespace, json::name(object))
}

/// A Pod is its own template.
pub(crate) fn pod_template(object: &Value) -> Option<&Value> {
    let places = ["", "/spec/template", "/spec/jobTemplate/spec/template"].into_iter();
    places.filter_map(|it| object.pointer(it)).find(|it| it["spec"].get("containers").is_some())
}

/// Whether a script or a person has to fill something in: `${TAG}`, `{{ tag }}`, `<your-tag>`.
#[must_use]
pub fn has_placeholder(text: &str) -> bool {
    let is_of_name = |it: char| it.is_ascii_alphanumeric() || "-_. ".contains(it);
    let encloses = |open: &str, close: &str| {
        let rests = text.match_indices(open).map(|(at, _)| &text[at + open.len()..]);
        rests.into_iter().any(|rest| {
            let after = rest.trim_start_matches(is_of_name);
            rest.len() - after.len() > "nil".len() && after.starts_with(close)
        })
    };
    let mut variables = text.split('$').skip(1);

    ["{{", "{%", "#{", "<%"].iter().any(|start| text.contains(start))
        || variables
            .any(|rest| rest.starts_with(|it: char| it.is_ascii_uppercase() || "{(".contains(it)))
        || encloses("<", ">")
        || text.matches("__").count() >= 2
}

pub(super) fn name_of(object: &Value) -> String {
    format!("{}/{}", text(&object["kind"]).to_lowercase(), json::name(object))
}

/// Whether a text has nothing but comments and separators.
#[must_use]
pub fn is_blank(text: &str) -> bool {
    documents(text.as_bytes()).is_some_and(|all| all.iter().all(Value::is_null))
}
