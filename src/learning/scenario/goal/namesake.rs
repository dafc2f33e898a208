//! Finds the object that an `absent` check probably means, if the check looks at another kind.

use podlab_model::{Kind, ObjectKey};
use serde_json::{Value, json};

use super::doubt::Doubt;
use super::field::WORKLOADS;
use super::target::Target;
use crate::Scenario;
use crate::format::TimelineEntry;

/// Kubernetes creates these by itself, with the name of another object or a common word as a name.
const INCIDENTAL_KINDS: [&str; 7] = [
    "Event",
    "Endpoints",
    "EndpointSlice",
    "Lease",
    "CSINode",
    "ClusterRole",
    "ClusterRoleBinding",
];

/// Returns a doubt if one of `objects` has the target's name and a kind that is easily confused with
/// it. If the scenario creates the target itself, the check asserts a deletion or a refusal.
pub(crate) fn find(
    target: &Target,
    objects: impl IntoIterator<Item = ObjectKey>,
    scenario: &Scenario,
) -> Option<Doubt> {
    let is_near = |key: &ObjectKey| match &target.namespace {
        Some(namespace) => **namespace == *key.namespace,
        None => !key.namespace.starts_with("kube-"),
    };
    let found = objects
        .into_iter()
        .find(|key| *key.name == target.name && is_near(key) && is_confusable(target, key.kind))?;

    if target.kinds().into_iter().any(|kind| is_created(scenario, kind, &target.name)) {
        return None;
    }

    let found = format!("{}/{}", found.kind.info().singular, found.name);
    Some(Doubt::OtherKind { object: target.to_string(), found })
}

/// A Service or a ConfigMap usually shares its name with a workload, so that suggests no mistake.
pub(super) fn is_confusable(target: &Target, other: Kind) -> bool {
    let runs_containers =
        |kind: Kind| matches!(kind, Kind::Pod | Kind::CronJob) || WORKLOADS.contains(&kind);
    match target.kind {
        Some(kind) => kind != other && runs_containers(kind) && runs_containers(other),
        None => !target.kinds().contains(&other) && !INCIDENTAL_KINDS.contains(&other.name()),
    }
}

/// Whether a manifest, a file or a command of the scenario appears to create this object.
pub(super) fn is_created(scenario: &Scenario, kind: Kind, name: &str) -> bool {
    may_create(&sources(scenario), kind, name)
}

/// Whether a manifest, a file or a command of the scenario contains this name as a whole word.
pub(super) fn is_mentioned(scenario: &Scenario, name: &str) -> bool {
    mentions(&sources(scenario), name)
}

/// Everything that changes the cluster, without the checks and the story.
fn sources(scenario: &Scenario) -> Value {
    let spec = scenario.spec();
    let scripts = spec.solutions.iter().map(|solution| &solution.run);
    let scripts = Vec::from_iter(scripts.chain(spec.wrong.iter().map(|wrong| &wrong.run)));
    let timeline = TimelineEntry::changes(&spec.timeline);
    json!([spec.manifests, spec.snapshot, spec.files, timeline, scenario.setups(), scripts])
}

fn mentions(source: &Value, name: &str) -> bool {
    let has_word = |text: &str| {
        text.match_indices(name).any(|(start, _)| {
            !text[..start].ends_with(char::is_alphanumeric)
                && !text[start + name.len()..].starts_with(char::is_alphanumeric)
        })
    };

    match source {
        Value::String(text) => has_word(text),
        Value::Array(items) => items.iter().any(|item| mentions(item, name)),
        Value::Object(fields) => {
            fields.iter().any(|(key, field)| key == name || mentions(field, name))
        }
        _ => false,
    }
}

/// Whether a manifest, a file or a command in `source` appears to create this object.
fn may_create(source: &Value, kind: Kind, name: &str) -> bool {
    match source {
        Value::String(text) => text_may_create(text, kind, name),
        Value::Array(items) => items.iter().any(|item| may_create(item, kind, name)),
        Value::Object(fields) => {
            source["kind"] == kind.name() && source["metadata"]["name"] == name
                || fields.values().any(|field| may_create(field, kind, name))
        }
        _ => false,
    }
}

fn text_may_create(text: &str, kind: Kind, name: &str) -> bool {
    let is_separator = |letter: char| !letter.is_alphanumeric() && !"-.".contains(letter);
    let words = Vec::from_iter(text.split(is_separator).filter(|word| !word.is_empty()));

    words.contains(&name)
        && words.windows(2).any(|pair| match pair[0] {
            "kind" | "create" => Kind::from_word(pair[1]) == Some(kind),
            "run" => kind == Kind::Pod && (pair[1] == name || pair[1].starts_with('-')),
            "expose" => kind == Kind::Service,
            _ => false,
        })
}
