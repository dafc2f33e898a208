//! A variant of an experiment: the same timeline with another cluster, or with patched objects.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use podlab_cluster::{Cluster, ClusterSpec};
use podlab_engine::SortedMap;
use podlab_model::patch::{Schema, apply_merge, apply_strategic};
use podlab_model::{Kind, from_value, suggest, yaml};

use crate::failure::Repeat;
use crate::format::ScenarioSpec;
use crate::load::{read_derived, with_node_pools};
use crate::load_failure::Flaw;
use crate::origins::items;
use crate::run;
use crate::scenario::Scenario;

/// podlab's own limit. Each is played three times.
pub const VARIANTS_MAX: usize = 8;
const EXAMPLE: &str = "for example: {name: three masters, cluster: {controlPlanes: 3}}";
const PATCH_EXAMPLE: &str =
    "for example: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}}";

/// How hard the failures have struck, by the indices of their cues.
pub type Strikes = SortedMap<usize, Repeat>;

/// Another set-up for the same timeline.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Variant {
    /// The heading of its column.
    pub name: String,
    /// Fields that replace those of `spec.cluster`.
    #[serde(default, skip_serializing_if = "Map::is_empty")]
    pub cluster: Map<String, Value>,
    /// Each names an object by `kind` and `metadata.name`, and is merged into it as by `kubectl patch`. A
    /// whole object that the file lacks is added.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub patches: Vec<Value>,
    /// Commands that run 90 seconds before the start, for a change that no patch can make.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub run: Vec<String>,
}

impl Variant {
    /// # Errors
    /// When the file does not load with these changes.
    pub fn scenario(&self, original: &Scenario, mut strikes: Strikes) -> Result<Scenario, String> {
        let documents =
            yaml::read(&original.source, &original.text).map_err(|error| error.to_string())?;
        let mut document = self.applied_to(&documents[0].value).map_err(|flaw| flaw.message)?;
        let is_first_cluster =
            !self.cluster.is_empty() && documents[0].value["spec"]["cluster"].is_null();
        if is_first_cluster && !self.cluster.contains_key("controlPlanes") {
            document["spec"]["cluster"]["controlPlanes"] =
                original.spec().cluster.control_planes.into();
        }
        if !self.run.is_empty() {
            let entry = json!({"at": "-90s", "run": self.run});
            match &mut document["spec"]["timeline"] {
                Value::Array(timeline) => timeline.push(entry),
                none => *none = json!([entry]),
            }
        }
        for repeat in strikes.values_mut() {
            repeat.patches.clone_from(&self.patches);
        }

        let mut scenario = read_derived(&original.source, &yaml::write(&document))
            .map_err(|error| error.message)?;
        scenario.edit(|spec| {
            spec.strikes = strikes;
            if let Some(defaults) = &mut spec.defaults {
                defaults.chooses_cluster |= is_first_cluster;
            }
        });
        Ok(scenario)
    }

    /// The pointer of an error begins at the variant.
    fn applied_to(&self, document: &Value) -> Result<Value, Flaw> {
        let flaw =
            |pointer, message, hint: &str| Flaw { pointer, message, hint: Some(hint.to_owned()) };
        let mut cluster = self.cluster.clone();
        // Another number of nodes keeps their size.
        if let (Some(count @ Value::Number(_)), Some([pool])) = (
            cluster.get_mut("nodes"),
            document["spec"]["cluster"]["nodes"].as_array().map(Vec::as_slice),
        ) {
            *count = json!([apply_merge(pool, &json!({"count": count}))]);
        }

        // Even an empty `cluster` would turn off what podlab supplies to a file without one.
        let mut document = apply_merge(document, &json!({"spec": {"variants": null}}));
        if !self.cluster.is_empty() {
            document = apply_merge(&document, &json!({"spec": {"cluster": cluster}}));
            let merged =
                from_value::<ClusterSpec>(with_node_pools(&document)["spec"]["cluster"].take());
            let checked = merged
                .map_err(|it| it.message)
                .and_then(|it| it.check().map_err(|it| it.to_string()));
            checked.map_err(|message| flaw("/cluster".to_owned(), message, EXAMPLE))?;
        }
        for (index, patch) in self.patches.iter().enumerate() {
            apply(patch, &mut document)
                .map_err(|message| flaw(format!("/patches/{index}"), message, PATCH_EXAMPLE))?;
        }
        Ok(document)
    }
}

/// The settled cluster of a variant's scenario.
///
/// # Errors
/// Why it cannot be set up, without a place, which would be in a text that nobody has written.
pub fn settled(scenario: &Scenario, seed: u64) -> Result<Cluster, String> {
    run::settled(scenario, seed).map_err(|error| {
        let text = error.to_string();
        let reason = text.split_once(&*scenario.source).and_then(|(_, rest)| rest.split_once(": "));
        reason.map_or(&*text, |(_, reason)| reason).to_owned()
    })
}

/// A version of the object that the timeline applies is patched too, or it would undo the variant.
fn apply(patch: &Value, document: &mut Value) -> Result<(), String> {
    let (Some(kind), Some(name)) = (patch["kind"].as_str(), patch["metadata"]["name"].as_str())
    else {
        return Err("a patch needs `kind` and `metadata.name`".to_owned());
    };
    let later = items(document, "/spec/timeline").into_iter().map(|entry| entry + "/apply");
    let pointers = Vec::from_iter(
        later.chain(["/spec/manifests".to_owned()]).flat_map(|list| items(document, &list)),
    );

    let (mut others, mut is_found) = (Vec::new(), false);
    for pointer in pointers {
        let Some(object) = document.pointer_mut(&pointer).filter(|it| it["kind"] == kind) else {
            continue;
        };
        let namespace = object["metadata"]["namespace"].as_str().unwrap_or("default");
        if object["metadata"]["name"] != name
            || patch["metadata"].get("namespace").is_some_and(|it| it != namespace)
        {
            others.extend(object["metadata"]["name"].as_str().map(str::to_owned));
            continue;
        }

        is_found = true;
        if kind == "Secret" {
            remove_overridden_strings(object, patch);
        }
        *object = match Kind::from_word(kind) {
            Some(_) => apply_strategic(object, patch, Schema::for_kind(kind))
                .map_err(|it| it.to_string())?,
            None => apply_merge(object, patch),
        };
    }

    match &mut document["spec"]["manifests"] {
        _ if is_found => {}
        _ if patch.get("apiVersion").is_none() => {
            return Err(
                match suggest::closest(name, others.iter().map(String::as_str))
                    .filter(|it| *it != name)
                {
                    Some(near) => {
                        format!("the file has no {kind} \"{name}\"; did you mean {near}?")
                    }
                    None => format!(
                        "the file has no {kind} \"{name}\"; to add one, write it whole, with its `apiVersion`"
                    ),
                },
            );
        }
        Value::Array(objects) => {
            // A Pod needs its PriorityClass or LimitRange to be there first.
            let has_pods = |it: &Value| it["kind"] == "Pod" || it["spec"].get("template").is_some();
            let first = objects.iter().position(has_pods).unwrap_or(objects.len());
            let after_homes =
                objects.iter().rposition(|it| it["kind"] == "Namespace").map_or(0, |it| it + 1);
            objects.insert(first.max(after_homes), patch.clone());
        }
        none => *none = json!([patch]),
    }
    Ok(())
}

/// The API server lets `stringData` override `data`, and stores only `data`. A patch of `data`
/// therefore changes a stored Secret, but would have no effect on its manifest.
fn remove_overridden_strings(secret: &mut Value, patch: &Value) {
    let Some(Value::Object(strings)) = secret.get_mut("stringData") else { return };
    match patch.get("data") {
        Some(Value::Object(data)) if !data.contains_key("$patch") => {
            strings.retain(|key, _| !data.contains_key(key))
        }
        Some(_) => strings.clear(),
        None => {}
    }
}

pub(crate) fn flaw(spec: &ScenarioSpec, document: &Value) -> Option<Flaw> {
    spec.variants.iter().enumerate().find_map(|(index, variant)| {
        let pointer = format!("/spec/variants/{index}");
        let message = if spec.defaults.is_none() {
            "only a scenario without `steps` has variants".to_owned()
        } else if index == VARIANTS_MAX {
            format!("a scenario has at most {VARIANTS_MAX} variants")
        } else if variant.name.trim().is_empty()
            || spec.variants[..index].iter().any(|it| it.name == variant.name)
        {
            "each variant needs a name of its own".to_owned()
        } else if variant.cluster.is_empty() && variant.patches.is_empty() && variant.run.is_empty()
        {
            "this variant has no `cluster`, `patches` or `run`, so it changes nothing".to_owned()
        } else {
            let flaw = variant.applied_to(document).err()?;
            return Some(Flaw { pointer: pointer + &flaw.pointer, ..flaw });
        };
        Some(Flaw { pointer, message, hint: Some(EXAMPLE.to_owned()) })
    })
}
