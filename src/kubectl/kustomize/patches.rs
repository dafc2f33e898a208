//! Strategic merge patches and JSON patches, and the resources that they are aimed at.

use podlab_engine::Sort;
use regex::Regex;
use serde_json::Value;

use podlab_model::patch::{Schema, apply_json, apply_strategic};
use podlab_model::{Selector, from_value};

use super::kustomization::{Pairs, Patch, Target};
use super::{Folder, Resource};

/// What identifies an element in the lists of Pods and Services; the first that it has counts.
const MERGE_KEYS: [&str; 6] = ["mountPath", "containerPort", "port", "ip", "topologyKey", "name"];

pub(super) fn apply(
    patch: &Patch,
    folder: Folder<'_>,
    resources: &mut Vec<Resource>,
) -> Result<(), String> {
    let documents = match &patch.path {
        Some(path) => folder.objects(path, &folder.text(path)?)?,
        None => folder.objects("patch", &patch.patch)?,
    };
    for document in documents {
        let indexes = match &patch.target {
            Some(target) => select(target, resources)?,
            None if document.is_array() => {
                return Err("must specify a target for JSON patch".to_owned());
            }
            None => {
                let named = Resource::new(document.clone())?;
                let missing =
                    || format!("no resource matches strategic merge patch {:?}", named.id());
                vec![
                    resources
                        .iter()
                        .position(|resource| resource.is_named_by(&named))
                        .ok_or_else(missing)?,
                ]
            }
        };

        // From the back, so that a removal does not shift the other indexes.
        for index in indexes.into_iter().rev() {
            if document["$patch"] == "delete" {
                resources.remove(index);
            } else {
                apply_to(&mut resources[index], document.clone())?;
            }
        }
    }
    Ok(())
}

fn apply_to(resource: &mut Resource, mut patch: Value) -> Result<(), String> {
    let patched = if patch.is_array() {
        apply_json(&resource.value, &patch)
    } else {
        // These fields only say whom the patch is for.
        for (parent, names) in [("", ["apiVersion", "kind"]), ("/metadata", ["name", "namespace"])]
        {
            if let Some(Value::Object(fields)) = patch.pointer_mut(parent) {
                fields.retain(|name, _| !names.contains(&name.as_str()));
            }
        }
        apply_strategic(&resource.value, &patch, Schema::for_kind(resource.kind()))
    };

    resource.former_names.push(resource.name().to_owned());
    resource.value = Resource::new(patched.map_err(|error| error.to_string())?)?.value;
    put_patched_first(&mut resource.value, &patch);
    Ok(())
}

/// Unlike the API server, kustomize begins a merged list with the elements of the patch.
fn put_patched_first(value: &mut Value, patch: &Value) {
    match (value, patch) {
        (Value::Object(fields), Value::Object(_)) => {
            for (name, field) in fields {
                put_patched_first(field, &patch[name]);
            }
        }
        (Value::Array(items), Value::Array(patched)) if items != patched => {
            let position = |item: &Value| {
                let key = MERGE_KEYS.into_iter().find(|key| item.get(key).is_some())?;
                patched.iter().position(|other| other[key] == item[key])
            };
            items.stable_sort_by_key(|item| position(item).unwrap_or(patched.len()));
            for item in items {
                if let Some(index) = position(item) {
                    put_patched_first(item, &patched[index]);
                }
            }
        }
        _ => {}
    }
}

fn select(target: &Target, resources: &[Resource]) -> Result<Vec<usize>, String> {
    let pattern = |text: &str| {
        Regex::new(&format!("^(?:{})$", if text.is_empty() { ".*" } else { text }))
            .map_err(|error| error.to_string())
    };
    let selector = |text: &str| Selector::parse(text).map_err(|error| error.to_string());

    let group = pattern(&target.group)?;
    let version = pattern(&target.version)?;
    let kind = pattern(&target.kind)?;
    let name = pattern(&target.name)?;
    let namespace = pattern(&target.namespace)?;
    let labels = selector(&target.label_selector)?;
    let annotations = selector(&target.annotation_selector)?;

    let matches = |resource: &Resource| {
        let pairs = |field: &str| {
            from_value::<Pairs>(resource.value["metadata"][field].clone()).unwrap_or_default()
        };
        group.is_match(resource.group_version().0)
            && version.is_match(resource.group_version().1)
            && kind.is_match(resource.kind())
            && resource.names().any(|own| name.is_match(own))
            && resource.namespaces().any(|own| namespace.is_match(own))
            && labels.matches(&pairs("labels"))
            && annotations.matches(&pairs("annotations"))
    };

    Ok((0..resources.len()).filter(|index| matches(&resources[*index])).collect())
}
