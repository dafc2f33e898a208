//! What a kustomization changes in its resources, in kustomize's order.

use regex::Regex;
use serde_json::{Value, json};

use super::fields::{FieldSpec, expect_node_kind, set_scalar};
use super::id::{kind_text, or};
use super::kustomization::{Image, Kustomization, Labels, Pairs, Replicas};
use super::names::{self, Move, Subjects};
use super::{Folder, Resource, patches, replacements, walk};
use crate::go_regex;

/// Kinds and paths, as [`FieldSpec::table`] reads them.
const TEMPLATES: &[(&str, &str)] = &[
    (
        "ReplicationController.v1 Deployment ReplicaSet DaemonSet StatefulSet..apps Job..batch",
        "spec/template",
    ),
    ("CronJob..batch", "spec/jobTemplate"),
    ("CronJob..batch", "spec/jobTemplate/spec/template"),
];
const SELECTORS: &[(&str, &str)] = &[
    ("Service.v1 ReplicationController.v1", "spec/selector"),
    ("Deployment ReplicaSet DaemonSet StatefulSet..apps", "spec/selector/matchLabels"),
];
/// These are extended only where they exist.
#[rustfmt::skip]
const OPTIONAL_SELECTORS: &[(&str, &str)] = &[
    ("Deployment..apps StatefulSet..apps",
        "@/topologySpreadConstraints/labelSelector/matchLabels \
         @/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution/labelSelector/matchLabels \
         @/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/labelSelector/matchLabels \
         @/affinity/podAffinity/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm/labelSelector/matchLabels \
         @/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm/labelSelector/matchLabels"),
    ("Job..batch PodDisruptionBudget..policy", "spec/selector/matchLabels"),
    ("CronJob..batch", "spec/jobTemplate/spec/selector/matchLabels"),
    ("NetworkPolicy..networking.k8s.io",
        "spec/podSelector/matchLabels spec/ingress/from/podSelector/matchLabels \
         spec/egress/to/podSelector/matchLabels"),
];

pub(super) fn transform(
    file: &Kustomization,
    folder: Folder<'_>,
    resources: &mut Vec<Resource>,
) -> Result<(), String> {
    patches::apply_entries(&file.patches_strategic_merge, folder, resources)?;
    for patch in &file.patches {
        patches::apply(patch, folder, resources)?;
    }

    let specs = names::namespace_specs();
    Move {
        namespace: &file.namespace,
        specs: &specs,
        unset_only: false,
        subjects: Subjects::NamedDefault,
    }
    .apply(resources)?;
    names::add_affixes(resources, &file.name_prefix, &file.name_suffix, &names::name_specs())?;

    // `commonLabels` is like an entry of `labels` that also goes into selectors and templates.
    let common = Labels {
        pairs: file.common_labels.clone(),
        include_selectors: true,
        include_templates: true,
        fields: Vec::new(),
    };
    for labels in file.labels.iter().chain([&common]) {
        add_pairs_at(resources, &labels.pairs, &label_specs(labels))?;
    }
    add_pairs_at(resources, &file.common_annotations, &metadata_specs("annotations", true))?;

    for patch in &file.patches_json6902 {
        patches::apply_json_only(patch, folder, resources)?;
    }

    let scalable = FieldSpec::table(
        "Deployment ReplicationController ReplicaSet StatefulSet",
        "spec/replicas",
    );
    let scalable: Vec<_> = scalable.into_iter().map(FieldSpec::creating).collect();
    for replicas in &file.replicas {
        set_replicas(resources, replicas, &scalable)?;
    }

    let images = FieldSpec::table(
        "",
        "spec/containers[]/image spec/initContainers[]/image spec/volumes[]/image/reference \
         @/containers[]/image @/initContainers[]/image @/volumes[]/image/reference",
    );
    for change in &file.images {
        set_images(resources, change, &images)?;
    }
    replacements::apply(&file.replacements, folder, resources)
}

pub(super) fn add_pairs_at(
    resources: &mut [Resource],
    pairs: &Pairs,
    specs: &[FieldSpec],
) -> Result<(), String> {
    for resource in resources {
        for spec in specs.iter().filter(|_| !pairs.is_empty()) {
            spec.visit(resource, &mut |field| {
                expect_node_kind(&json!({}), field)?;
                if spec.create || !field.is_null() {
                    for (key, text) in pairs {
                        field[key] = json!(text);
                    }
                }
                Ok(())
            })?;
        }
    }
    Ok(())
}

/// The `labels` or `annotations` of an object, and perhaps those of its templates.
fn metadata_specs(field: &str, has_templates: bool) -> Vec<FieldSpec> {
    let mut specs = FieldSpec::table("", &format!("metadata/{field}"));
    for (kinds, template) in TEMPLATES.iter().filter(|_| has_templates) {
        specs.extend(FieldSpec::table(kinds, &format!("{template}/metadata/{field}")));
    }
    specs.into_iter().map(FieldSpec::creating).collect()
}

fn label_specs(labels: &Labels) -> Vec<FieldSpec> {
    // A selector must match the template, so labels that go into the one go into the other.
    let has_templates = labels.include_selectors || labels.include_templates;
    let mut specs = [labels.fields.clone(), metadata_specs("labels", has_templates)].concat();
    let table = |(kinds, paths): &(&str, &str)| FieldSpec::table(kinds, paths);

    if has_templates {
        let claims = ("StatefulSet..apps", "spec/volumeClaimTemplates[]/metadata/labels");
        specs.extend(table(&claims).into_iter().map(FieldSpec::creating));
    }
    if labels.include_selectors {
        specs.extend(SELECTORS.iter().flat_map(table).map(FieldSpec::creating));
        specs.extend(OPTIONAL_SELECTORS.iter().flat_map(table));
    }
    specs
}

pub(super) fn set_replicas(
    resources: &mut [Resource],
    Replicas { name, count }: &Replicas,
    specs: &[FieldSpec],
) -> Result<(), String> {
    let mut is_found = false;
    for resource in resources {
        if !resource.ids().any(|id| id.name == *name) {
            continue;
        }
        for spec in specs {
            is_found |= spec.selects(&resource.id());
            spec.visit(resource, &mut |field| set_scalar(field, json!(count)))?;
        }
    }
    if is_found {
        return Ok(());
    }

    let kinds: Vec<_> =
        specs.iter().map(|it| kind_text(&it.group, &it.version, &it.kind)).collect();
    Err(format!(
        "resource with name {name} does not match a config with the following GVK [{}]",
        kinds.join(" ")
    ))
}

/// Changes the images of all containers, wherever they are, and those at `specs`.
pub(super) fn set_images(
    resources: &mut [Resource],
    change: &Image,
    specs: &[FieldSpec],
) -> Result<(), String> {
    // The name is a regular expression.
    let version = "(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?";
    let pattern = go_regex::compile(&format!("^{}{version}$", change.name))?;

    for resource in resources.iter_mut().filter(|it| it.kind() != "CustomResourceDefinition") {
        walk(&mut resource.value, "", &mut |field, container| {
            if let ("containers" | "initContainers", Some(Value::String(image))) =
                (field, container.get_mut("image"))
            {
                set_image(image, &pattern, change);
            }
        });
        for spec in specs {
            // An image that is not there has no name to match, so nothing is created.
            FieldSpec { create: false, ..spec.clone() }.visit(resource, &mut |field| {
                if let Value::String(image) = field {
                    set_image(image, &pattern, change);
                }
                Ok(())
            })?;
        }
    }
    Ok(())
}

fn set_image(image: &mut String, pattern: &Regex, change: &Image) {
    if !pattern.is_match(image) {
        return;
    }
    // A colon before the first slash is that of a registry's port.
    let path = image.find('/').unwrap_or(0);
    let end = image[path..].find([':', '@']).map_or(image.len(), |at| path + at);
    let (name, old) = image.split_at(end);

    let parts = [(":", &change.new_tag), ("@", &change.digest)];
    let given = parts.iter().filter(|(_, part)| !part.is_empty());
    let new: String = given.map(|(mark, part)| format!("{mark}{part}")).collect();
    // A change of the name alone keeps the tag or digest.
    *image = format!("{}{}", or(&change.new_name, name), or(&new, old));
}
