//! Strategic merge patches and JSON patches, and the resources that they are aimed at.

use regex::Regex;
use serde_json::Value;

use podlab_engine::Sort;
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
                let Some(index) =
                    resources.iter().position(|resource| resource.is_named_by(&named))
                else {
                    return Err(format!(
                        "no resource matches strategic merge patch {:?}",
                        named.id()
                    ));
                };
                vec![index]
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
            items.stable_sort_by_key(|item| position_in(patched, item).unwrap_or(patched.len()));
            for item in items {
                if let Some(index) = position_in(patched, item) {
                    put_patched_first(item, &patched[index]);
                }
            }
        }
        _ => {}
    }
}

fn position_in(list: &[Value], item: &Value) -> Option<usize> {
    let key = MERGE_KEYS.into_iter().find(|key| item.get(key).is_some())?;
    list.iter().position(|other| other[key] == item[key])
}

fn select(target: &Target, resources: &[Resource]) -> Result<Vec<usize>, String> {
    let matcher = Matcher::from_target(target)?;
    Ok((0..resources.len()).filter(|index| matcher.matches(&resources[*index])).collect())
}

/// A [`Target`] with its patterns and selectors parsed.
struct Matcher {
    group: Regex,
    version: Regex,
    kind: Regex,
    name: Regex,
    namespace: Regex,
    labels: Selector,
    annotations: Selector,
}

impl Matcher {
    fn from_target(target: &Target) -> Result<Self, String> {
        Ok(Self {
            group: parse_pattern(&target.group)?,
            version: parse_pattern(&target.version)?,
            kind: parse_pattern(&target.kind)?,
            name: parse_pattern(&target.name)?,
            namespace: parse_pattern(&target.namespace)?,
            labels: parse_selector(&target.label_selector)?,
            annotations: parse_selector(&target.annotation_selector)?,
        })
    }

    /// A name or namespace that the resource had in a base counts, too.
    fn matches(&self, resource: &Resource) -> bool {
        let (group, version) = resource.group_version();
        self.group.is_match(group)
            && self.version.is_match(version)
            && self.kind.is_match(resource.kind())
            && resource.names().any(|name| self.name.is_match(name))
            && resource.namespaces().any(|namespace| self.namespace.is_match(namespace))
            && self.labels.matches(&metadata_pairs(resource, "labels"))
            && self.annotations.matches(&metadata_pairs(resource, "annotations"))
    }
}

/// A pattern has to match the whole text; an empty one matches any.
fn parse_pattern(text: &str) -> Result<Regex, String> {
    let pattern = if text.is_empty() { ".*" } else { text };
    Regex::new(&format!("^(?:{pattern})$")).map_err(|error| error.to_string())
}

fn parse_selector(text: &str) -> Result<Selector, String> {
    Selector::parse(text).map_err(|error| error.to_string())
}

fn metadata_pairs(resource: &Resource, field: &str) -> Pairs {
    from_value(resource.value["metadata"][field].clone()).unwrap_or_default()
}
