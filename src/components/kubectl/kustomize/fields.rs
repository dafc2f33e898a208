//! Field specs, which say in which kinds and at which path a transformer works.
//!
//! Source: kustomize's `api/filters/fieldspec/fieldspec.go`.

use serde::Deserialize;
use serde_json::{Value, json};

use super::Resource;
use super::id::Id;

type Visitor<'f> = dyn FnMut(&mut Value) -> Result<(), String> + 'f;

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct FieldSpec {
    pub(super) group: String,
    pub(super) version: String,
    pub(super) kind: String,
    pub(super) path: String,
    pub(super) create: bool,
}

impl FieldSpec {
    /// The specs for each of some kinds and each of some paths, both separated by blanks.
    ///
    /// A kind is written `Kind.version.group`, where any part may be empty. A path that begins with
    /// `@` begins at the kind's Pod spec.
    pub(super) fn table(kinds: &str, paths: &str) -> Vec<Self> {
        let mut specs = Vec::new();
        for kind in kinds.split(' ') {
            let mut parts = kind.splitn(3, '.').map(str::to_owned);
            let [kind, version, group] = [(); 3].map(|()| parts.next().unwrap_or_default());
            let pod_spec = match kind.as_str() {
                "Pod" => "spec",
                "PodTemplate" => "template/spec",
                "CronJob" => "spec/jobTemplate/spec/template/spec",
                _ => "spec/template/spec",
            };

            let base = Self { group, version, kind, ..Self::default() };
            let paths = paths.split(' ').map(|path| path.replace('@', pod_spec));
            specs.extend(paths.map(|path| Self { path, ..base.clone() }));
        }
        specs
    }

    pub(super) fn creating(self) -> Self {
        Self { create: true, ..self }
    }

    pub(super) fn selects(&self, id: &Id) -> bool {
        id.is_of(&self.group, &self.version, &self.kind)
    }

    /// Calls `visitor` for each field at the path. One that has just been created is null.
    pub(super) fn visit(
        &self,
        resource: &mut Resource,
        visitor: &mut Visitor<'_>,
    ) -> Result<(), String> {
        // Most specs are for other kinds, which is cheap to see.
        if !self.kind.is_empty() && self.kind != resource.kind() {
            return Ok(());
        }
        let id = resource.id();
        if !self.selects(&id) {
            return Ok(());
        }

        self.descend(&mut resource.value, &split(&self.path, '/')?, visitor)
            .map_err(|why| format!("considering field '{}' of object {id}: {why}", self.path))
    }

    fn descend(
        &self,
        value: &mut Value,
        steps: &[String],
        visitor: &mut Visitor<'_>,
    ) -> Result<(), String> {
        let Some((step, rest)) = steps.split_first() else { return visitor(value) };
        let fields = match value {
            Value::Object(fields) => fields,
            Value::Array(items) => {
                return items.iter_mut().try_for_each(|item| self.descend(item, steps, visitor));
            }
            Value::Null => return Ok(()),
            _ => return Err("expected sequence or mapping node".to_owned()),
        };

        // `[]` marks a list, which is never created, but takes the place of a null.
        let name = step.trim_suffix("[]");
        if name.is_empty() {
            return Err("cannot set or create an empty field name".to_owned());
        }
        // These select an element, but a list has been entered already.
        let is_selector = name.starts_with('[') && name.ends_with(']');
        if is_selector || name == "-" || name.parse::<usize>().is_ok() {
            return expect_node_kind(&json!([]), &json!({}));
        }
        if name == "*" {
            return Err("fieldName: *: wildcard is not supported in PathGetter".to_owned());
        }
        if step.ends_with("[]") {
            if let Some(list @ Value::Null) = fields.get_mut(name) {
                *list = json!([]);
            }
        } else if self.create && fields.get(name).is_none_or(Value::is_null) {
            fields.insert(name.to_owned(), if rest.is_empty() { Value::Null } else { json!({}) });
        }
        fields.get_mut(name).map_or(Ok(()), |field| self.descend(field, rest, visitor))
    }
}

/// A path can create one level with each step, and levels are walked by recursion.
const STEPS_MAX: usize = 32;

/// The steps of a path. A backslash takes the meaning from the delimiter after it.
pub(super) fn split(path: &str, delimiter: char) -> Result<Vec<String>, String> {
    let mut steps: Vec<String> = Vec::new();
    for part in path.trim_prefix(delimiter).split(delimiter) {
        match steps.last_mut() {
            Some(last) if last.ends_with('\\') => {
                last.pop();
                last.push(delimiter);
                last.push_str(part);
            }
            _ => steps.push(part.to_owned()),
        }
    }

    if steps.len() > STEPS_MAX {
        return Err(format!("podlab follows paths of {STEPS_MAX} steps at most"));
    }
    Ok(steps)
}

/// The text of a scalar as YAML has it; nothing for a list or a mapping.
pub(super) fn scalar_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Number(_) | Value::Bool(_) => value.to_string(),
        _ => String::new(),
    }
}

pub(super) fn is_scalar(value: &Value) -> bool {
    !value.is_array() && !value.is_object()
}

pub(super) fn set_scalar(field: &mut Value, new: Value) -> Result<(), String> {
    expect_node_kind(&json!(""), field)?;
    *field = new;
    Ok(())
}

/// Fails unless both are scalars, lists or mappings. Null goes with each.
pub(super) fn expect_node_kind(like: &Value, found: &Value) -> Result<(), String> {
    let [expected, found] = [like, found].map(|value| match value {
        Value::Null => None,
        Value::Array(_) => Some("SequenceNode"),
        Value::Object(_) => Some("MappingNode"),
        _ => Some("ScalarNode"),
    });
    match expected.zip(found) {
        Some((expected, found)) if expected != found => {
            Err(format!("wrong node kind: expected {expected} but got {found}"))
        }
        _ => Ok(()),
    }
}
