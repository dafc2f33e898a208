//! Custom resources: typed metadata plus unstructured JSON fields.

use std::sync::Arc;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use serde_json::{Map, Value};

use super::custom_kind::CustomKind;
use super::custom_schema::prune;
use super::decode::DecodeError;
use super::kind::Kind;
use super::object::{Object, Resource};
use super::value_reader::read;

/// An object of a custom kind.
#[derive(Clone, Debug, PartialEq)]
pub struct CustomObject {
    /// The kind, in the version in which the object is served.
    pub kind: CustomKind,
    pub metadata: ObjectMeta,
    /// Everything but `apiVersion`, `kind` and `metadata`.
    pub fields: Map<String, Value>,
}

impl CustomObject {
    #[must_use]
    pub fn empty(kind: CustomKind) -> Self {
        Self { kind, metadata: ObjectMeta::default(), fields: Map::new() }
    }

    /// Decodes an object. Fields that are not in the schema are pruned and their paths added to
    /// `unknown`.
    ///
    /// # Errors
    /// If the value is not an object or its metadata is invalid.
    pub fn from_value(
        kind: CustomKind,
        value: Value,
        unknown: &mut Vec<String>,
    ) -> Result<Self, DecodeError> {
        let Value::Object(mut fields) = value else {
            return Err(DecodeError { path: String::new(), message: "expected an object".into() });
        };
        fields.remove("apiVersion");
        fields.remove("kind");

        let metadata = fields.remove("metadata").unwrap_or_else(|| Value::Object(Map::new()));
        let mut unknown_in_metadata = Vec::new();
        let metadata = read::<ObjectMeta>(metadata, &mut unknown_in_metadata).map_err(|error| {
            DecodeError { path: format!("metadata.{}", error.path), message: error.message }
        })?;
        unknown.extend(unknown_in_metadata.into_iter().map(|path| format!("metadata.{path}")));

        // Pruning comes after the metadata was taken out: the schema does not describe it.
        let mut object = Self { kind, metadata, fields };
        object.prune(unknown);
        Ok(object)
    }

    /// Moves the object to another version of its kind, and drops the fields unknown there.
    pub fn relabel(&mut self, kind: CustomKind) {
        self.kind = kind;
        self.prune(&mut Vec::new());
    }

    fn prune(&mut self, unknown: &mut Vec<String>) {
        let Some(schema) = &self.kind.definition().schema else { return };
        let mut whole = Value::Object(std::mem::take(&mut self.fields));
        prune(&mut whole, schema, "", unknown);
        if let Value::Object(fields) = whole {
            self.fields = fields;
        }
    }

    /// The object as JSON, with `apiVersion` and `kind`.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let mut whole = self.fields.clone();
        whole.insert("apiVersion".into(), Kind::Custom(self.kind).api_version().into());
        whole.insert("kind".into(), self.kind.definition().info.name.into());
        let metadata = serde_json::to_value(&self.metadata).expect("metadata is plain data");
        whole.insert("metadata".into(), metadata);
        Value::Object(whole)
    }

    /// The value at a path such as `.spec.replicas`.
    #[must_use]
    pub fn get_path(&self, path: &str) -> Option<&Value> {
        let mut parts = path.split('.').filter(|part| !part.is_empty());
        let mut value = self.fields.get(parts.next()?)?;
        for part in parts {
            value = value.get(part)?;
        }
        Some(value)
    }
}

impl Resource for CustomObject {
    const KIND: Kind = Kind::Custom(CustomKind::ANY);

    fn kind(&self) -> Kind {
        Kind::Custom(self.kind)
    }

    fn meta(&self) -> &ObjectMeta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.metadata
    }

    fn of(object: &Object) -> Option<&Arc<Self>> {
        match object {
            Object::Custom(object) => Some(object),
            _ => None,
        }
    }
}

impl From<CustomObject> for Object {
    fn from(object: CustomObject) -> Self {
        Self::Custom(Arc::new(object))
    }
}

impl From<Arc<CustomObject>> for Object {
    fn from(object: Arc<CustomObject>) -> Self {
        Self::Custom(object)
    }
}
