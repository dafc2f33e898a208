//! The types under `components.schemas` and `definitions`, in upstream's form.

use std::sync::OnceLock;

use podlab_model::api_types::{Field, Fields, META, MessageId, Type};
use podlab_model::schema;
use serde_json::{Map, Value, json};

use crate::discovery::{Catalog, Resource};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OpenApiVersion {
    V2,
    V3,
}

impl OpenApiVersion {
    /// The prefix of a `$ref`.
    pub(super) const fn prefix(self) -> &'static str {
        match self {
            Self::V2 => "#/definitions/",
            Self::V3 => "#/components/schemas/",
        }
    }

    /// A reference to a type.
    pub(super) fn reference(self, name: &str) -> Value {
        json!({"$ref": format!("{}{name}", self.prefix())})
    }
}

/// `io.k8s.api.apps.v1.Deployment`: upstream's name of a kind; `None` when it has no schema.
pub(super) fn kind_definition_name(api_version: &str, kind: &str) -> Option<String> {
    Fields::get().message_for_kind(api_version, kind).map(message_definition_name)
}

fn message_definition_name((package, name): MessageId) -> String {
    format!("{}.{name}", package.replacen("k8s.io", "io.k8s", 1).replace('_', "-"))
}

/// The definition name of a `meta/v1` type, such as `io.k8s.apimachinery.pkg.apis.meta.v1.Status`.
pub(super) fn meta(kind: &'static str) -> String {
    message_definition_name((META, kind))
}

/// Every type of the built-in API in the form of version 3, built at the first call.
pub(super) fn built_in() -> &'static Map<String, Value> {
    static BUILT_IN: OnceLock<Map<String, Value>> = OnceLock::new();
    BUILT_IN.get_or_init(|| definitions(OpenApiVersion::V3, Catalog::built_in()))
}

/// Every type of the API.
pub(super) fn definitions(
    openapi_version: OpenApiVersion,
    catalog: &Catalog,
) -> Map<String, Value> {
    let fields = Fields::get();
    let mut all = Map::new();
    for (name, schema) in schema::definitions() {
        let mut schema = convert_references(openapi_version, schema);
        fix_union_types(openapi_version, &name, &mut schema);
        if let Some(id) = fields.message_for_definition(&name) {
            annotate(fields, id, &mut schema);
        }
        all.insert(name, schema);
    }

    let mut versions = Vec::new();
    for (group, version, resources) in catalog.versions() {
        versions.push((group.name.as_str(), version));
        for resource in resources {
            add_kind(openapi_version, resource, &mut all);
        }
    }

    // `DeleteOptions` exists in every group and version.
    let kinds =
        versions.iter().map(|(group, version)| gvk(group, version, "DeleteOptions")).collect();
    set_kinds(&mut all, &meta("DeleteOptions"), kinds);
    set_kinds(&mut all, &meta("Status"), json!([gvk("", "v1", "Status")]));

    // These are the kinds of subresources, so the loop over resources has not seen them.
    for (kind, group) in [
        ("Scale", "autoscaling"),
        ("Eviction", "policy"),
        ("TokenRequest", "authentication.k8s.io"),
    ] {
        if let Some(name) = kind_definition_name(&format!("{group}/v1"), kind) {
            set_kinds(&mut all, &name, json!([gvk(group, "v1", kind)]));
        }
    }

    all
}

/// A value for `x-kubernetes-group-version-kind`.
pub(super) fn gvk(group: &str, version: &str, kind: &str) -> Value {
    json!({"group": group, "version": version, "kind": kind})
}

fn set_kinds(all: &mut Map<String, Value>, name: &str, kinds: Value) {
    if let Some(schema) = all.get_mut(name).and_then(Value::as_object_mut) {
        schema.insert("x-kubernetes-group-version-kind".into(), kinds);
    }
}

/// Adds the group-version-kind extension to a kind's schema, and defines its list type.
fn add_kind(openapi_version: OpenApiVersion, resource: &Resource, all: &mut Map<String, Value>) {
    let Some(name) = kind_definition_name(&resource.api_version(), &resource.kind) else { return };
    let Some(schema) = all.get_mut(&name).and_then(Value::as_object_mut) else { return };
    let kind = gvk(&resource.group, &resource.version, &resource.kind);
    schema.insert("x-kubernetes-group-version-kind".into(), json!([kind]));

    // The `k8s_openapi` schemas require `metadata`; upstream's do not.
    if let Some(required) = schema.get_mut("required").and_then(Value::as_array_mut) {
        required.retain(|name| name != "metadata");
        if required.is_empty() {
            schema.remove("required");
        }
    }

    if resource.verbs.contains(&"list") {
        let list = list(openapi_version, resource, &openapi_version.reference(&name), schema);
        all.insert(list_name(resource, &name), list);
    }
}

/// The name of the definition of a list, given that of its items.
pub(super) fn list_name(resource: &Resource, item_name: &str) -> String {
    let package = item_name.strip_suffix(&resource.kind).expect("a name ends with its kind");
    format!("{package}{}", resource.list_kind)
}

/// The type of a list of objects.
pub(super) fn list(
    openapi_version: OpenApiVersion,
    resource: &Resource,
    item: &Value,
    schema: &Map<String, Value>,
) -> Value {
    let kind = &resource.list_kind;
    let mut description = Map::new();
    description.insert("description".into(), "Standard list metadata.".into());
    let list_meta = openapi_version.reference(&meta("ListMeta"));
    let metadata = reference_with_siblings(openapi_version, &list_meta, description);

    json!({
        "description": format!("{kind} is a list of {}.", resource.kind),
        "type": "object",
        "required": ["items"],
        "properties": {
            "apiVersion": string_property(schema, "apiVersion"),
            "kind": string_property(schema, "kind"),
            "metadata": metadata,
            "items": {"description": format!("The {}.", resource.plural), "type": "array", "items": item},
        },
        "x-kubernetes-group-version-kind": [gvk(&resource.group, &resource.version, kind)],
    })
}

/// The schema of a field of `schema`, or that of a plain string if it lists no such field.
fn string_property(schema: &Map<String, Value>, field: &str) -> Value {
    let listed = schema.get("properties").and_then(|properties| properties.get(field));
    listed.cloned().unwrap_or_else(|| json!({"type": "string"}))
}

/// OpenAPI v3 forbids siblings of `$ref`, so there the reference is wrapped in `allOf`.
pub(super) fn reference_with_siblings(
    openapi_version: OpenApiVersion,
    reference: &Value,
    mut siblings: Map<String, Value>,
) -> Value {
    match openapi_version {
        _ if siblings.is_empty() => return reference.clone(),
        OpenApiVersion::V3 => drop(siblings.insert("allOf".into(), json!([reference]))),
        OpenApiVersion::V2 => siblings.extend(reference.as_object().cloned().unwrap_or_default()),
    }
    Value::Object(siblings)
}

/// Rewrites `#/$defs/` references for the given OpenAPI version.
fn convert_references(openapi_version: OpenApiVersion, schema: Value) -> Value {
    match schema {
        Value::Object(mut object) => {
            // JSONSchemaProps has a property of this name.
            let is_reference = object.get("$ref").is_some_and(Value::is_string);
            let reference = if is_reference { object.remove("$ref") } else { None };
            for inner in object.values_mut() {
                *inner = convert_references(openapi_version, inner.take());
            }

            let reference = reference.as_ref().and_then(Value::as_str);
            match reference.and_then(|text| text.strip_prefix("#/$defs/")) {
                Some(target) => {
                    let reference = openapi_version.reference(target);
                    reference_with_siblings(openapi_version, &reference, object)
                }
                None => Value::Object(object),
            }
        }
        Value::Array(list) => Value::Array(
            list.into_iter().map(|inner| convert_references(openapi_version, inner)).collect(),
        ),
        other => other,
    }
}

/// Adjusts the schemas of types that have several JSON representations.
fn fix_union_types(openapi_version: OpenApiVersion, name: &str, schema: &mut Value) {
    let Some(object) = schema.as_object_mut() else { return };
    match (name.rsplit('.').next().unwrap_or_default(), openapi_version) {
        ("IntOrString", OpenApiVersion::V2) => {
            object.insert("type".into(), "string".into());
            object.insert("format".into(), "int-or-string".into());
        }
        ("IntOrString", OpenApiVersion::V3) => {
            object.insert("format".into(), "int-or-string".into());
            object.insert("oneOf".into(), one_of("integer", "string"));
        }
        ("Quantity", OpenApiVersion::V2) => drop(object.insert("type".into(), "string".into())),
        ("Quantity", OpenApiVersion::V3) => {
            drop(object.insert("oneOf".into(), one_of("string", "number")))
        }
        (
            "JSON"
            | "JSONSchemaPropsOrArray"
            | "JSONSchemaPropsOrBool"
            | "JSONSchemaPropsOrStringArray",
            _,
        ) => {
            object.retain(|key, _| key == "description");
        }
        _ => {}
    }

    object.remove("x-kubernetes-int-or-string");
}

fn one_of(first: &str, second: &str) -> Value {
    json!([{"type": first}, {"type": second}])
}

/// Adds the `x-kubernetes-*` list, map and patch extensions from the field table.
fn annotate(fields: &Fields, id: MessageId, schema: &mut Value) {
    let Some(message) = fields.message(id) else { return };
    if let Some(object) = schema.as_object_mut().filter(|_| message.is_atomic) {
        object.insert("x-kubernetes-map-type".into(), "atomic".into());
    }

    for field in &message.fields {
        let Some(name) = field.json else {
            // A field without a JSON name is inlined, so its fields belong to this schema.
            if let Type::Message(inner) = field.type_ {
                annotate(fields, inner, schema);
            }
            continue;
        };
        if let Some(property) = schema.pointer_mut("/properties").and_then(|all| all.get_mut(name))
        {
            annotate_field(field, property);
        }
    }
}

fn annotate_field(field: &Field, property: &mut Value) {
    let Some(object) = property.as_object_mut() else { return };
    if let Some([type_, keys @ ..]) = field.list_type.as_deref() {
        object.insert("x-kubernetes-list-type".into(), (*type_).into());
        if !keys.is_empty() {
            object.insert("x-kubernetes-list-map-keys".into(), keys.into());
        }
    }
    if let Some(type_) = field.map_type {
        object.insert("x-kubernetes-map-type".into(), type_.into());
    }
    if let Some((strategy, key)) = field.patch {
        object.insert("x-kubernetes-patch-strategy".into(), strategy.into());
        if let Some(key) = key {
            object.insert("x-kubernetes-patch-merge-key".into(), key.into());
        }
    }
}
