//! `transformers`: objects that configure one of the built-in transformers each.
//!
//! Source: kustomize's `api/internal/builtins`.

use serde::Deserialize;
use serde_json::Value;

use super::fields::{FieldSpec, scalar_text};
use super::kustomization::{Image, Pairs, Patch, PatchOptions, Replicas, Target, decode};
use super::names::{self, Move, Subjects};
use super::replacements::{self, Replacement};
use super::{Folder, Resource, patches, transformers};

/// The fields of all transformers. Each ignores those that it does not know.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Config {
    field_specs: Option<Vec<FieldSpec>>,
    prefix: String,
    suffix: String,
    labels: Pairs,
    annotations: Pairs,
    unset_only: bool,
    set_role_binding_subjects: String,
    image_tag: Image,
    replica: Replicas,
    replacements: Vec<Replacement>,
    path: String,
    patch: String,
    json_op: String,
    target: Option<Target>,
    options: PatchOptions,
    paths: Vec<String>,
    patches: String,
}

/// Unlike a kustomization, a transformer takes a number or a boolean for a string.
fn read_config(mut value: Value, unknown: &mut Vec<String>) -> Result<Config, String> {
    for name in ["prefix", "suffix", "labels", "annotations", "imageTag"] {
        let fields: Vec<&mut Value> = match value.get_mut(name) {
            Some(Value::Object(fields)) => fields.values_mut().collect(),
            field => field.into_iter().collect(),
        };
        for field in fields.into_iter().filter(|it| it.is_number() || it.is_boolean()) {
            *field = scalar_text(field).into();
        }
    }
    decode(value, unknown)
}

/// Whether an entry of `transformers` is the configuration itself, and not its path.
pub(super) fn is_inline(entry: &str) -> bool {
    entry.contains(": ")
}

/// The files that a transformer's configuration names.
pub(super) fn paths_in(value: Value) -> Vec<String> {
    // The build reports a configuration that cannot be read.
    let config: Config = read_config(value, &mut Vec::new()).unwrap_or_default();
    let replacements = config.replacements.into_iter().filter_map(|entry| entry.path);
    let patches = config.paths.into_iter().filter(|entry| !is_inline(entry));
    patches.chain([config.path]).chain(replacements).filter(|path| !path.is_empty()).collect()
}

/// A workspace is filled with the files that kustomizations name, so it may lack one that exists
/// but is named only in a transformer's file.
pub(super) fn check_files(plugin: &Resource, folder: Folder<'_>) -> Result<(), String> {
    match paths_in(plugin.value.clone()).iter().find(|path| folder.file(path).is_err()) {
        Some(path) => Err(format!(
            "reading '{path}' from a transformer's file is not modelled by podlab; put its content \
             into the transformer, or the transformer into the kustomization"
        )),
        None => Ok(()),
    }
}

pub(super) fn run(
    plugin: &Resource,
    folder: Folder<'_>,
    resources: &mut Vec<Resource>,
) -> Result<(), String> {
    let not_modelled = || format!("the transformer {} is not modelled by podlab", plugin.id());
    if plugin.value["apiVersion"] != "builtin" {
        return Err(not_modelled());
    }

    let mut unknown = Vec::new();
    let config: Config = read_config(plugin.value.clone(), &mut unknown)?;
    if unknown.iter().any(|path| path.ends_with("tagSuffix")) {
        return Err("`tagSuffix` of a transformer is not modelled by podlab".to_owned());
    }

    let specs = config.field_specs.as_deref().unwrap_or_default();
    match plugin.kind() {
        "PrefixTransformer" | "SuffixTransformer" | "PrefixSuffixTransformer"
            if config.field_specs.is_none() =>
        {
            Err("fieldSpecs is not expected to be nil".to_owned())
        }
        "PrefixTransformer" => names::add_affixes(resources, &config.prefix, "", specs),
        "SuffixTransformer" => names::add_affixes(resources, "", &config.suffix, specs),
        "PrefixSuffixTransformer" => {
            names::add_affixes(resources, &config.prefix, &config.suffix, specs)
        }
        "NamespaceTransformer" => {
            let subjects = subjects(&config.set_role_binding_subjects)?;
            let namespace = plugin.id().namespace;
            Move { namespace: &namespace, specs, unset_only: config.unset_only, subjects }
                .apply(resources)
        }

        "LabelTransformer" => transformers::add_pairs_at(resources, &config.labels, specs),
        "AnnotationsTransformer" => {
            transformers::add_pairs_at(resources, &config.annotations, specs)
        }
        "ImageTagTransformer" => transformers::set_images(resources, &config.image_tag, specs),
        "ReplicaCountTransformer" => transformers::set_replicas(resources, &config.replica, specs),
        "ReplacementTransformer" => replacements::apply(&config.replacements, folder, resources),

        "PatchTransformer" => {
            let Config { path, patch, target, options, .. } = config;
            patches::apply(&Patch { path, patch, target, options }, folder, resources)
        }
        "PatchJson6902Transformer" => {
            let Config { path, json_op: patch, target, options, .. } = config;
            patches::apply_json_only(&Patch { path, patch, target, options }, folder, resources)
        }
        "PatchStrategicMergeTransformer" => {
            let mut entries = config.paths;
            entries.extend(Some(config.patches).filter(|text| !text.is_empty()));
            if entries.is_empty() {
                return Err("empty file path and empty patch content".to_owned());
            }
            patches::apply_entries(&entries, folder, resources)
        }
        _ => Err(not_modelled()),
    }
}

fn subjects(mode: &str) -> Result<Subjects, String> {
    match mode {
        "" | "defaultOnly" => Ok(Subjects::NamedDefault),
        "allServiceAccounts" => Ok(Subjects::ServiceAccounts),
        "none" => Ok(Subjects::Nobody),
        _ => Err(format!(
            "invalid value {mode:?} for setRoleBindingSubjects: must be one of \"defaultOnly\", \
             \"none\" or \"allServiceAccounts\""
        )),
    }
}
