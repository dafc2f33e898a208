//! The file `kustomization.yaml`.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use podlab_model::value_reader;

use super::fields::FieldSpec;
use super::id::or;
use super::replacements::Replacement;
use super::vars::Var;
use super::{Folder, plugins};
use crate::manifests;

pub(crate) const FILE_NAMES: [&str; 3] =
    ["kustomization.yaml", "kustomization.yml", "Kustomization"];
const NOT_MODELLED: &str = "helmCharts helmGlobals helmChartInflationGenerator generators \
    validators configurations crds openapi sortOptions buildMetadata imageTags tagSuffix";

/// The names of all fields, at any depth.
const FIELDS: &str = "allowKindChange allowNameChange annotations annotationSelector apiVersion \
    bases behavior commonAnnotations commonLabels components configMapGenerator count create \
    delimiter digest disableNameSuffixHash encoding env envs fieldPath fieldPaths fieldref fields \
    fieldSpecs files generatorOptions group images imageTag immutable includeSelectors \
    includeTemplates index jsonOp kind labels labelSelector literals metadata name namePrefix \
    namespace nameSuffix newName newTag objref options pairs patch patches patchesJson6902 \
    patchesStrategicMerge path paths prefix reject replacements replica replicas resources \
    secretGenerator select setRoleBindingSubjects source sourceValue suffix target targets \
    transformers type unsetOnly vars version";
/// As mappings, these have keys that the user chooses.
const PAIRS: [&str; 5] = ["labels", "annotations", "pairs", "commonLabels", "commonAnnotations"];

pub(super) type Pairs = BTreeMap<String, String>;

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Kustomization {
    api_version: String,
    kind: String,
    pub(super) resources: Vec<String>,
    pub(super) bases: Vec<String>,
    pub(super) components: Vec<String>,
    pub(super) namespace: String,
    pub(super) name_prefix: String,
    pub(super) name_suffix: String,
    pub(super) labels: Vec<Labels>,
    pub(super) common_labels: Pairs,
    pub(super) common_annotations: Pairs,
    pub(super) images: Vec<Image>,
    pub(super) replicas: Vec<Replicas>,
    pub(super) config_map_generator: Vec<Generator>,
    pub(super) secret_generator: Vec<Generator>,
    pub(super) generator_options: GeneratorOptions,
    pub(super) patches: Vec<Patch>,
    pub(super) patches_strategic_merge: Vec<String>,
    pub(super) patches_json6902: Vec<Patch>,
    pub(super) replacements: Vec<Replacement>,
    pub(super) transformers: Vec<String>,
    pub(super) vars: Vec<Var>,
}

/// Why a folder is built.
#[derive(Clone, Copy)]
pub(super) enum Role {
    Root,
    Base,
    Component,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Labels {
    pub(super) pairs: Pairs,
    pub(super) include_selectors: bool,
    pub(super) include_templates: bool,
    pub(super) fields: Vec<FieldSpec>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Image {
    pub(super) name: String,
    pub(super) new_name: String,
    pub(super) new_tag: String,
    pub(super) digest: String,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Replicas {
    pub(super) name: String,
    pub(super) count: i64,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Generator {
    pub(super) name: String,
    pub(super) namespace: String,
    pub(super) behavior: String,
    pub(super) literals: Vec<String>,
    pub(super) files: Vec<String>,
    pub(super) envs: Vec<String>,
    pub(super) env: Option<String>,
    pub(super) r#type: Option<String>,
    pub(super) options: GeneratorOptions,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct GeneratorOptions {
    pub(super) labels: Pairs,
    pub(super) annotations: Pairs,
    pub(super) disable_name_suffix_hash: bool,
    pub(super) immutable: bool,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Patch {
    pub(super) path: String,
    pub(super) patch: String,
    pub(super) target: Option<Target>,
    pub(super) options: PatchOptions,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct PatchOptions {
    pub(super) allow_name_change: bool,
    pub(super) allow_kind_change: bool,
}

/// All but the selectors are regular expressions.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Target {
    pub(super) group: String,
    pub(super) version: String,
    pub(super) kind: String,
    pub(super) name: String,
    pub(super) namespace: String,
    pub(super) label_selector: String,
    pub(super) annotation_selector: String,
}

impl Kustomization {
    pub(super) fn read(folder: Folder<'_>) -> Result<Self, String> {
        let path = folder.path;
        let mut names = FILE_NAMES.iter().filter(|name| folder.file(name).is_ok());
        match names.next() {
            Some(_) if names.next().is_some() => {
                Err(format!("Found multiple kustomization files under: {path}"))
            }
            Some(name) => Self::parse(folder.objects(name, &folder.text(name)?)?),
            None if folder.workspace.file(path).is_some() => {
                Err(format!("must build at directory: '{path}': file is not directory"))
            }
            None if folder.workspace.folder(path).is_none() => {
                Err(format!("must build at directory: not a valid directory: '{path}'"))
            }
            None => {
                let [first, second, third] = FILE_NAMES;
                Err(format!(
                    "unable to find one of '{first}', '{second}' or '{third}' in directory '{path}'"
                ))
            }
        }
    }

    fn parse(documents: Vec<Value>) -> Result<Self, String> {
        let mut value = documents.into_iter().next().ok_or("kustomization.yaml is empty")?;
        respell(&mut value);
        if let Some(fields) = value.as_object_mut() {
            if fields.keys().all(|name| name == "apiVersion" || name == "kind") {
                return Err("kustomization.yaml is empty".to_owned());
            }
            fields.remove("metadata");
        }

        let mut unknown = Vec::new();
        let file =
            decode(value, &mut unknown).map_err(|why| format!("invalid Kustomization: {why}"))?;

        match unknown.first().and_then(|path| path.rsplit('.').next()) {
            None => Ok(file),
            Some(field) if NOT_MODELLED.split(' ').any(|known| known == field) => {
                Err(format!("`{}` of a kustomization is not modelled by podlab", unknown[0]))
            }
            Some(field) => Err(format!("invalid Kustomization: json: unknown field {field:?}")),
        }
    }

    pub(super) fn check_role(&self, role: Role, path: &str) -> Result<(), String> {
        let kind = or(&self.kind, "Kustomization");
        let is_component = kind == "Component";
        let version = if is_component { "v1alpha1" } else { "v1beta1" };
        let version = format!("kustomize.config.k8s.io/{version}");

        let mut errors = String::new();
        if !is_component && kind != "Kustomization" {
            errors.push_str("\nkind should be Kustomization or Component");
        }
        if or(&self.api_version, &version) != version {
            errors.push_str(&format!("\napiVersion for {kind} should be {version}"));
        }

        match role {
            _ if !errors.is_empty() => {
                Err(format!("Failed to read kustomization file under {path}:{errors}"))
            }
            Role::Component if !is_component => {
                Err(format!("expected kind 'Component' for path '{path}' but got '{kind}'"))
            }
            Role::Base if is_component => {
                Err(format!("expected kind != 'Component' for path '{path}'"))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn deprecations(&self) -> impl Iterator<Item = String> {
        let fields = [
            (self.bases.len(), "bases", "resources"),
            (self.common_labels.len(), "commonLabels", "labels"),
            (self.patches_json6902.len(), "patchesJson6902", "patches"),
            (self.patches_strategic_merge.len(), "patchesStrategicMerge", "patches"),
            (self.vars.len(), "vars", "replacements"),
        ];
        fields.into_iter().filter(|(entries, ..)| *entries > 0).map(|(_, old, new)| {
            let caveat = if old == "vars" { "[EXPERIMENTAL] " } else { "" };
            format!(
                "# Warning: '{old}' is deprecated. Please use '{new}' instead. {caveat}Run \
                 'kustomize edit fix' to update your Kustomization automatically."
            )
        })
    }
}

/// Reads as Go does, where the name of a field matches in any case and null is like no value.
pub(super) fn decode<T: DeserializeOwned>(
    mut value: Value,
    unknown: &mut Vec<String>,
) -> Result<T, String> {
    respell(&mut value);
    value_reader::read(value, unknown).map_err(|error| error.to_string())
}

fn respell(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(respell),
        Value::Object(fields) => {
            for (name, mut inner) in std::mem::take(fields) {
                let mut known = FIELDS.split(' ').chain(NOT_MODELLED.split(' '));
                let name = known.find(|it| it.eq_ignore_ascii_case(&name)).unwrap_or(&name);
                if inner.is_array() || !PAIRS.contains(&name) {
                    respell(&mut inner);
                }
                if !inner.is_null() {
                    fields.insert(name.to_owned(), inner);
                }
            }
        }
        _ => {}
    }
}

/// The objects of a text. The build reports one that cannot be read.
fn documents(text: &str) -> Vec<Value> {
    manifests::objects(&mut podlab_model::yaml::Reader::default(), FILE_NAMES[0], text)
        .unwrap_or_default()
}

/// The files and folders that the text of a kustomization names.
pub(crate) fn paths_in(text: &str) -> Vec<String> {
    let file = Kustomization::parse(documents(text)).unwrap_or_default();

    let mut paths =
        [file.resources, file.bases, file.components, file.patches_strategic_merge].concat();
    paths.extend(file.patches.into_iter().chain(file.patches_json6902).map(|patch| patch.path));
    paths.extend(file.replacements.into_iter().filter_map(|entry| entry.path));
    for entry in file.transformers {
        if plugins::is_inline(&entry) {
            paths.extend(documents(&entry).into_iter().flat_map(plugins::paths_in));
        } else {
            paths.push(entry);
        }
    }
    for generator in file.config_map_generator.into_iter().chain(file.secret_generator) {
        paths.extend(
            generator
                .files
                .iter()
                .filter_map(|source| source.rsplit('=').next())
                .map(str::to_owned),
        );
        paths.extend(generator.envs.into_iter().chain(generator.env));
    }

    paths.retain(|path| !path.is_empty());
    paths
}
