//! What a kustomization changes in its resources, in kustomize's order.

use serde_json::{Value, json};

use super::kustomization::{Image, Kustomization, Labels, Pairs, Patch};
use super::{Folder, Resource, patches, walk};

pub(super) fn transform(
    file: &Kustomization,
    folder: Folder<'_>,
    resources: &mut Vec<Resource>,
) -> Result<(), String> {
    for entry in &file.patches_strategic_merge {
        // An entry is either a path or the patch itself, which has a colon.
        let path = (!entry.contains(':')).then(|| entry.clone());
        patches::apply(&Patch { path, patch: entry.clone(), target: None }, folder, resources)?;
    }
    for patch in &file.patches {
        patches::apply(patch, folder, resources)?;
    }

    // `commonLabels` is like an entry of `labels` that also goes into selectors and templates.
    let common = Labels {
        pairs: file.common_labels.clone(),
        include_selectors: true,
        include_templates: true,
    };
    for resource in resources.iter_mut() {
        if !file.namespace.is_empty() {
            set_namespace(resource, &file.namespace);
        }
        // These kinds get no prefix or suffix; the name of a CRD or an APIService is prescribed.
        if !matches!(resource.kind(), "Namespace" | "CustomResourceDefinition" | "APIService") {
            resource.rename(format!("{}{}{}", file.name_prefix, resource.name(), file.name_suffix));
        }
        for labels in file.labels.iter().chain([&common]) {
            add_labels(resource, labels);
        }
        // The empty pointer is the object itself.
        for parent in [""].iter().chain(templates(resource.kind())) {
            add_pairs(
                &mut resource.value,
                &format!("{parent}/metadata/annotations"),
                &file.common_annotations,
            );
        }
    }

    for patch in &file.patches_json6902 {
        patches::apply(patch, folder, resources)?;
    }
    for replicas in &file.replicas {
        set_replicas(resources, &replicas.name, replicas.count)?;
    }

    for resource in resources {
        walk(&mut resource.value, "", &mut |field, container| {
            if let ("containers" | "initContainers", Some(Value::String(image))) =
                (field, container.get_mut("image"))
            {
                for change in &file.images {
                    set_image(image, change);
                }
            }
        });
    }
    Ok(())
}

/// The mapping at a JSON pointer, which is made where it is absent; `None` if something else is in
/// the way.
fn mapping_at<'v>(value: &'v mut Value, pointer: &str) -> Option<&'v mut Value> {
    let mut current = value;
    for step in pointer.split('/').skip(1) {
        if !may_be_mapping(current) {
            return None;
        }
        current = &mut current[step];
    }
    may_be_mapping(current).then_some(current)
}

/// Indexing turns `null` into a mapping, and panics for any other value.
fn may_be_mapping(value: &Value) -> bool {
    value.is_object() || value.is_null()
}

pub(super) fn add_pairs(value: &mut Value, pointer: &str, pairs: &Pairs) {
    for (key, text) in pairs {
        if let Some(mapping) = mapping_at(value, pointer) {
            mapping[key] = json!(text);
        }
    }
}

/// The JSON pointers of the templates in a kind.
fn templates(kind: &str) -> &'static [&'static str] {
    match kind {
        "Deployment"
        | "ReplicaSet"
        | "DaemonSet"
        | "StatefulSet"
        | "ReplicationController"
        | "Job" => &["/spec/template"],
        "CronJob" => &["/spec/jobTemplate", "/spec/jobTemplate/spec/template"],
        _ => &[],
    }
}

fn set_namespace(resource: &mut Resource, namespace: &str) {
    if resource.kind() == "Namespace" {
        resource.rename(namespace.to_owned());
    } else if resource.is_namespaced() {
        resource.former_namespaces.push(resource.namespace().to_owned());
        resource.value["metadata"]["namespace"] = namespace.into();
    }

    // Bindings of the ServiceAccount `default` move along, though no resource declares it.
    let subjects =
        resource.value.get_mut("subjects").and_then(Value::as_array_mut).into_iter().flatten();
    for subject in subjects.filter(|subject| subject["name"] == "default") {
        subject["namespace"] = namespace.into();
    }
}

fn add_labels(
    resource: &mut Resource,
    Labels { pairs, include_selectors, include_templates }: &Labels,
) {
    let kind = resource.kind().to_owned();
    let value = &mut resource.value;
    add_pairs(value, "/metadata/labels", pairs);

    // A selector must match the template, so labels that go into the one go into the other.
    if *include_selectors || *include_templates {
        for template in templates(&kind) {
            add_pairs(value, &format!("{template}/metadata/labels"), pairs);
        }
        let claims = value.pointer_mut("/spec/volumeClaimTemplates").and_then(Value::as_array_mut);
        for claim in claims.into_iter().flatten() {
            add_pairs(claim, "/metadata/labels", pairs);
        }
    }

    if !include_selectors {
        return;
    }
    match kind.as_str() {
        "Service" | "ReplicationController" => add_pairs(value, "/spec/selector", pairs),
        "Deployment" | "ReplicaSet" | "DaemonSet" | "StatefulSet" => {
            add_pairs(value, "/spec/selector/matchLabels", pairs)
        }
        _ => {}
    }

    // These selectors are extended only where they exist.
    let optional = match kind.as_str() {
        "Deployment" | "StatefulSet" => "labelSelector",
        "Job" | "CronJob" | "PodDisruptionBudget" => "selector",
        "NetworkPolicy" => "podSelector",
        _ => return,
    };
    walk(value, "", &mut |field, selector| {
        if field == optional && selector.get("matchLabels").is_some() {
            add_pairs(selector, "/matchLabels", pairs);
        }
    });
}

fn set_replicas(resources: &mut [Resource], name: &str, count: i64) -> Result<(), String> {
    let kinds = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"];
    let mut named = resources
        .iter_mut()
        .filter(|it| kinds.contains(&it.kind()) && it.names().any(|own| own == name))
        .peekable();

    if named.peek().is_none() {
        return Err(format!(
            "resource with name {name} does not match a config with the following GVK [{}]",
            kinds.join(" ")
        ));
    }

    for spec in named.filter_map(|resource| mapping_at(&mut resource.value, "/spec")) {
        spec["replicas"] = count.into();
    }
    Ok(())
}

fn set_image(image: &mut String, change: &Image) {
    let Some(old) = image.strip_prefix(&change.name).filter(|rest| is_version(rest)) else {
        return;
    };

    let tag = change.new_tag.iter().map(|tag| format!(":{tag}"));
    let new: String = tag.chain(change.digest.iter().map(|digest| format!("@{digest}"))).collect();

    let name = change.new_name.as_ref().unwrap_or(&change.name);
    // A change of the name alone keeps the tag or digest.
    let version = if new.is_empty() { old } else { &new };
    *image = format!("{name}{version}");
}

/// Whether what follows a name is a tag or a digest, and not more of the name or a registry's port.
fn is_version(rest: &str) -> bool {
    rest.is_empty() || rest.starts_with([':', '@']) && !rest.contains('/')
}
