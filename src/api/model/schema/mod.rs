//! JSON Schemas of the built-in kinds, as `kubectl explain` uses them. They are read from
//! `assets/kubernetes/schemas.txt`.

mod enum_values;

use std::borrow::Cow;
use std::sync::LazyLock;

use podlab_engine::SortedMap;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde_json::{Map, Value};

use super::Pod;
use super::apps::{Deployment, ReplicaSet};
use super::kind::Kind;

const ASSET: &str = include_str!("../../../../assets/kubernetes/schemas.txt");

const REFERENCE_PREFIX: &str = "#/$defs/";

/// The bodies of requests and responses that are not a [`Kind`].
const OTHER_TYPES: &[&str] = &[
    "io.k8s.api.authentication.v1.TokenRequest",
    "io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler",
    "io.k8s.api.autoscaling.v1.Scale",
    "io.k8s.api.core.v1.Binding",
    "io.k8s.api.core.v1.ComponentStatus",
    "io.k8s.api.events.v1.Event",
    "io.k8s.api.policy.v1.Eviction",
    "io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions",
    "io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta",
    "io.k8s.apimachinery.pkg.apis.meta.v1.Status",
];

/// A line of the asset. Its schema is parsed when it is asked for.
struct ApiType {
    api_version: &'static str,
    json: &'static str,
}

/// By upstream name, such as `io.k8s.api.core.v1.PodSpec`.
static TYPES: LazyLock<SortedMap<&str, ApiType>> = LazyLock::new(|| {
    let mut types = SortedMap::new();
    for line in ASSET.lines().filter(|line| !line.starts_with('#')) {
        let (name, rest) = line.split_once(' ').expect("a line starts with a name");
        let (api_version, json) = rest.split_once(' ').expect("the apiVersion follows");
        types.insert(name, ApiType { api_version, json });
    }
    types
});

/// The schema of a kind, with referenced types under `$defs`.
#[must_use]
pub fn of(kind: Kind) -> Value {
    if let Kind::Custom(kind) = kind {
        return serde_json::to_value(&kind.definition().schema).expect("a schema is JSON");
    }

    let name = type_name(kind);
    let mut definitions = with_referenced_types(vec![name]);
    let mut root = definitions.remove(name).expect("the type is among the results");

    root["$schema"] = "https://json-schema.org/draft/2020-12/schema".into();
    root["title"] = name.into();
    if !definitions.is_empty() {
        root["$defs"] = definitions.into();
    }
    root
}

/// The schema of every API type by its upstream name (`io.k8s.api.core.v1.PodSpec`): kinds, nested
/// types and request bodies. References have the same form as in [`of`].
#[must_use]
pub fn definitions() -> Map<String, Value> {
    let built_in = Kind::all().chain(Kind::virtual_kinds());
    let mut names: Vec<_> = built_in.map(type_name).collect();
    names.extend(OTHER_TYPES);
    with_referenced_types(names)
}

/// The schema that `reference` (`#/$defs/…`) names inside `root`.
#[must_use]
pub fn resolve<'s>(root: &'s Value, reference: &str) -> Option<&'s Value> {
    root.pointer(reference.strip_prefix('#')?)
}

fn type_name(kind: Kind) -> &'static str {
    let api_version = kind.api_version();
    let suffix = format!(".{}", kind.name());
    let found =
        TYPES.iter().find(|(name, it)| name.ends_with(&suffix) && it.api_version == api_version);
    found.expect("every built-in kind has a schema").0
}

/// The schemas of the types in `pending`, and of all that they refer to.
fn with_referenced_types(mut pending: Vec<&'static str>) -> Map<String, Value> {
    let mut definitions = Map::new();
    while let Some(name) = pending.pop() {
        if definitions.contains_key(name) {
            continue;
        }

        let mut schema = serde_json::from_str(TYPES[name].json).expect("the asset holds JSON");
        push_references(&schema, &mut pending);
        enum_values::add_values(name, &mut schema);
        definitions.insert(name.to_owned(), schema);
    }
    definitions
}

fn push_references(schema: &Value, names: &mut Vec<&'static str>) {
    match schema {
        Value::String(text) => {
            if let Some(name) = text.strip_prefix(REFERENCE_PREFIX) {
                names.push(TYPES.get_key_value(name).expect("a reference names a type").0);
            }
        }
        Value::Array(items) => {
            for item in items {
                push_references(item, names);
            }
        }
        Value::Object(fields) => {
            for field in fields.values() {
                push_references(field, names);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// The schema of `kind` for a generator, which gets the types that it refers to.
fn generate(kind: Kind, generator: &mut SchemaGenerator) -> Schema {
    let name = type_name(kind);
    let mut definitions = with_referenced_types(vec![name]);
    let schema = definitions.remove(name).expect("the type is among the results");

    generator.definitions_mut().append(&mut definitions);
    Schema::try_from(schema).expect("a schema is an object")
}

/// The kinds that podlab keeps in types of its own have the schemas of the originals.
macro_rules! has_schema {
    ($($kind:ident),+) => { $(
        impl JsonSchema for $kind {
            fn schema_name() -> Cow<'static, str> {
                type_name(Kind::$kind).into()
            }

            fn json_schema(generator: &mut SchemaGenerator) -> Schema {
                generate(Kind::$kind, generator)
            }
        }
    )+ };
}

has_schema!(Pod, Deployment, ReplicaSet);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn references_lead_to_schemas() {
        let pod = of(Kind::Pod);
        let reference = pod["properties"]["spec"]["$ref"].as_str().unwrap();
        assert_eq!(
            resolve(&pod, reference).unwrap()["properties"]["restartPolicy"]["type"],
            "string"
        );
    }

    #[test]
    fn a_generator_gets_the_types_that_a_pod_refers_to() {
        let generated: Value = schemars::schema_for!(Pod).into();
        assert_eq!(generated, of(Kind::Pod));
    }

    #[test]
    fn the_asset_was_made_from_the_types_in_use() {
        let lock = include_str!("../../../../Cargo.lock");
        let after_name = lock.split("name = \"k8s-openapi\"\nversion = \"").nth(1).unwrap();
        let version = after_name.split('"').next().unwrap();

        let header = ASSET.lines().next().unwrap();
        assert!(header.contains(&format!("k8s-openapi {version}. ")), "run schemas.py: {header}");
    }
}
