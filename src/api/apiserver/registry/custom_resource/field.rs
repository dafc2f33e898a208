//! A value of a custom resource with its schema, and with what it was before an update.
//!
//! Source: `CorrelatedObject` in `apiserver/pkg/cel/common/equality.go`.

use podlab_engine::SortedMap;
use serde_json::{Map, Value};

use podlab_model::apiextensions::JSONSchemaProps;
use podlab_model::custom_schema::{child_path, field, items};

#[derive(Clone, Debug)]
pub(super) struct Field<'a> {
    pub(super) value: &'a Value,
    /// `None` if the value is new, or if nothing tells which old value it continues.
    pub(super) old: Option<&'a Value>,
    pub(super) schema: &'a JSONSchemaProps,
    /// Empty for the root.
    pub(super) path: String,
    /// Whether an update leaves the value as it was. Such a value may break a schema that has
    /// become stricter since, which Kubernetes calls ratcheting.
    pub(super) is_unchanged: bool,
}

/// How a path shows the key of a map.
#[derive(Clone, Copy, Debug)]
pub(super) enum MapKeys {
    /// `spec.limits.cpu`, as the OpenAPI validator does.
    Dotted,
    /// `spec.limits[cpu]`, as all other checks do.
    Bracketed,
}

impl<'a> Field<'a> {
    pub(super) fn root(
        value: &'a Value,
        old: Option<&'a Value>,
        schema: &'a JSONSchemaProps,
    ) -> Self {
        Self { value, old, schema, path: String::new(), is_unchanged: old == Some(value) }
    }

    /// The path as an error names it. Go prints that of the root as `<nil>`.
    pub(super) fn error_path(&self) -> &str {
        if self.path.is_empty() { super::NIL_PATH } else { &self.path }
    }

    /// The fields of an object or the elements of a list, as far as they have a schema.
    pub(super) fn children(&self, keys: MapKeys) -> Vec<Self> {
        match self.value {
            Value::Object(fields) => self.fields(fields, keys),
            Value::Array(elements) => self.elements(elements),
            _ => Vec::new(),
        }
    }

    fn fields(&self, fields: &'a Map<String, Value>, keys: MapKeys) -> Vec<Self> {
        let mut children = Vec::new();
        for (name, value) in fields {
            let Some(schema) = field(self.schema, name) else { continue };
            let old = self.old.and_then(|old| old.get(name));

            let is_declared =
                self.schema.properties.as_ref().is_some_and(|all| all.contains_key(name));
            let path = match keys {
                MapKeys::Bracketed if !is_declared => format!("{}[{name}]", self.path),
                _ => child_path(&self.path, name),
            };
            children.push(self.child(value, old, schema, path));
        }
        children
    }

    fn elements(&self, elements: &'a [Value]) -> Vec<Self> {
        let Some(schema) = items(self.schema) else { return Vec::new() };

        // Only the keys of a map list tell which old element a new one continues.
        let old_elements = self.old.and_then(Value::as_array).into_iter().flatten();
        let old_by_key: SortedMap<String, &Value> =
            old_elements.filter_map(|old| Some((self.map_key(old)?.to_string(), old))).collect();

        let mut children = Vec::new();
        for (index, element) in elements.iter().enumerate() {
            let key = self.map_key(element);
            let old = key.and_then(|key| old_by_key.get(&key.to_string()).copied());
            children.push(self.child(element, old, schema, format!("{}[{index}]", self.path)));
        }
        children
    }

    /// The fields that identify an element of this list; `None` unless it is a map list.
    pub(super) fn map_key(&self, element: &Value) -> Option<Value> {
        let names = self.schema.x_kubernetes_list_map_keys.as_ref()?;
        Some(names.iter().map(|name| (name.clone(), element[name].clone())).collect())
    }

    fn child(
        &self,
        value: &'a Value,
        old: Option<&'a Value>,
        schema: &'a JSONSchemaProps,
        path: String,
    ) -> Self {
        let is_unchanged = self.is_unchanged || old == Some(value);
        Self { value, old, schema, path, is_unchanged }
    }
}
