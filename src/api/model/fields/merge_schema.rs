//! The merge schema for server-side apply: which lists are associative, and which maps and lists
//! are atomic.
//!
//! The rules for built-in types are in `assets/api/fields.txt`; custom resources declare theirs in
//! their OpenAPI schema.

use std::sync::LazyLock;

use podlab_engine::{Sort, SortedMap};
use serde_json::{Map, Value};

use crate::apiextensions::JSONSchemaProps;
use crate::{Kind, custom_schema};

use super::element::{PathElement, Scalar};

static TABLE: LazyLock<Table> =
    LazyLock::new(|| Table::parse(include_str!("../../../../assets/api/fields.txt")));

/// The merge rules of a value.
#[derive(Clone, Copy, Debug)]
pub struct MergeSchema<'s>(Node<'s>);

#[derive(Clone, Copy, Debug)]
enum Node<'s> {
    /// A struct of the named type. Its maps merge and its lists are atomic, unless the table says
    /// otherwise.
    Struct(&'static str),
    /// A map with arbitrary keys and values of the named type.
    Map(&'static str),
    /// An associative list with its keys (none for a set) and its item type.
    List(&'static [Key], &'static str),
    Atomic,
    Unknown,
    /// A part of a custom object.
    Schema(&'s JSONSchemaProps),
    /// The root of a custom object; without a schema it may hold anything.
    Custom(Option<&'s JSONSchemaProps>),
}

/// A list key and its default value.
#[derive(Debug)]
struct Key {
    name: &'static str,
    default: Option<&'static str>,
}

/// The table's entry for a field.
#[derive(Debug)]
struct Rule {
    node: Node<'static>,
    /// What Go serializes when the field is unset; `None` if it is omitted.
    zero: Option<Value>,
}

#[derive(Debug, Default)]
struct Table {
    types: SortedMap<&'static str, SortedMap<&'static str, Rule>>,
    /// The root type of each `(apiVersion, kind)`.
    roots: SortedMap<(&'static str, &'static str), &'static str>,
}

impl MergeSchema<'static> {
    #[must_use]
    pub fn for_kind(kind: Kind) -> Self {
        match kind {
            Kind::Custom(custom) => Self::for_custom_resource(custom.definition().schema.as_ref()),
            kind => Self::for_gvk(&kind.api_version(), kind.name()),
        }
    }
}

impl<'s> MergeSchema<'s> {
    /// Kinds that are not built in get a schema without any rules.
    #[must_use]
    pub fn for_gvk(api_version: &str, kind: &str) -> Self {
        let named = TABLE
            .roots
            .iter()
            .find(|((version, name), _)| *version == api_version && *name == kind);
        Self(named.map_or(Node::Unknown, |(_, name)| Node::Struct(name)))
    }

    #[must_use]
    pub(crate) fn for_custom_resource(schema: Option<&'s JSONSchemaProps>) -> Self {
        Self(Node::Custom(schema))
    }

    /// The schema of a field or map value.
    #[must_use]
    pub fn field(self, name: &str) -> Self {
        Self(match self.0 {
            Node::Struct(type_) => {
                TABLE.rule(type_, name).map_or(Node::Struct(""), |rule| rule.node)
            }
            Node::Map(type_) => Node::Struct(type_),
            Node::Custom(_) if name == "metadata" => Node::Struct("ObjectMeta"),
            Node::Custom(schema) => schema
                .and_then(|schema| custom_schema::field(schema, name))
                .map_or(Node::Unknown, Node::Schema),
            Node::Schema(schema) => {
                custom_schema::field(schema, name).map_or(Node::Unknown, Node::Schema)
            }
            Node::List(..) | Node::Atomic | Node::Unknown => Node::Unknown,
        })
    }

    /// Whether `name` is a declared field rather than a map key.
    #[must_use]
    pub fn declares(self, name: &str) -> bool {
        match self.0 {
            Node::Struct(_) => true,
            Node::Custom(_) if matches!(name, "apiVersion" | "kind" | "metadata") => true,
            Node::Custom(schema) => schema.is_some_and(|schema| has_property(schema, name)),
            Node::Schema(schema) => has_property(schema, name),
            Node::Map(_) | Node::List(..) | Node::Atomic | Node::Unknown => false,
        }
    }

    #[must_use]
    pub fn is_atomic_map(self) -> bool {
        match self.0 {
            Node::Atomic => true,
            Node::Schema(schema) => schema.x_kubernetes_map_type.as_deref() == Some("atomic"),
            _ => false,
        }
    }

    /// Whether the list type is `map` or `set`.
    #[must_use]
    pub fn is_associative(self) -> bool {
        match self.0 {
            Node::List(..) => true,
            Node::Schema(schema) => {
                matches!(schema.x_kubernetes_list_type.as_deref(), Some("map" | "set"))
            }
            _ => false,
        }
    }

    /// The schema of a list's items.
    #[must_use]
    pub fn elements(self) -> Self {
        Self(match self.0 {
            Node::List(_, "~") => Node::Atomic,
            Node::List(_, type_) => Node::Struct(type_),
            Node::Schema(schema) => {
                custom_schema::items(schema).map_or(Node::Unknown, Node::Schema)
            }
            _ => Node::Unknown,
        })
    }

    /// The path element that identifies a list item. Fails with upstream's message if the item has
    /// the wrong type.
    pub fn path_element(self, item: &Value) -> Result<PathElement, String> {
        let keys = self.keys();
        if keys.is_empty() {
            return set_item(item);
        }

        let Value::Object(map) = item else {
            let what = if item.is_null() { "a null element" } else { "non-map elements" };
            return Err(format!("associative list with keys may not have {what}"));
        };

        let mut found = Vec::new();
        for (name, default) in &keys {
            let value = map.get(*name).and_then(Scalar::from_value).or_else(|| default.clone());
            if let Some(value) = value {
                found.push(((*name).to_owned(), value));
            }
        }

        // The order of the keys in the schema must not matter for the identity of an item.
        found.stable_sort();
        Ok(PathElement::Key(found))
    }

    fn keys(self) -> Vec<(&'s str, Option<Scalar>)> {
        match self.0 {
            Node::List(keys, _) => keys.iter().map(|key| (key.name, key.default_value())).collect(),
            Node::Schema(schema) => {
                let names = schema.x_kubernetes_list_map_keys.iter().flatten();
                names.map(|name| (name.as_str(), default_of_key(schema, name))).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Adds the zero values that Go serializes for unset fields: `resources: {}`,
    /// `lastProbeTime: null`, `replicas: 0`.
    pub fn fill_zero_values(self, value: &mut Value) {
        match value {
            Value::Object(map) => {
                self.fill_fields(map);
                for (name, value) in map.iter_mut() {
                    self.field(name).fill_zero_values(value);
                }
            }
            Value::Array(items) if self.is_associative() => {
                let item_schema = self.elements();
                for item in items {
                    item_schema.fill_zero_values(item);
                }
            }
            _ => {}
        }
    }

    fn fill_fields(self, map: &mut Map<String, Value>) {
        let Node::Struct(type_) = self.0 else { return };
        for (name, rule) in TABLE.types.get(type_).into_iter().flatten() {
            if let Some(zero) = rule.zero.as_ref().filter(|_| !map.contains_key(*name)) {
                map.insert((*name).to_owned(), zero.clone());
            }
        }
    }
}

/// The default that the schema of a list gives to one of the keys of its items.
fn default_of_key(list: &JSONSchemaProps, name: &str) -> Option<Scalar> {
    let key = custom_schema::field(custom_schema::items(list)?, name)?;
    Scalar::from_value(&key.default.as_ref()?.0).filter(|value| *value != Scalar::Null)
}

fn has_property(schema: &JSONSchemaProps, name: &str) -> bool {
    schema.properties.as_ref().is_some_and(|properties| properties.contains_key(name))
}

fn set_item(item: &Value) -> Result<PathElement, String> {
    match item {
        Value::Object(_) => {
            Err("associative list without keys has an element that's a map type".to_owned())
        }
        Value::Array(_) => Err("not supported: associative list with lists as elements".to_owned()),
        Value::Null => {
            Err("associative list without keys has an element that's an explicit null".to_owned())
        }
        other => Scalar::from_value(other).map(PathElement::Item).ok_or_else(String::new),
    }
}

impl Key {
    /// Reads `name` or `protocol=TCP`.
    fn parse(text: &'static str) -> Self {
        match text.split_once('=') {
            Some((name, default)) => Self { name, default: Some(default) },
            None => Self { name: text, default: None },
        }
    }

    fn default_value(&self) -> Option<Scalar> {
        self.default.map(|text| Scalar::Text(text.to_owned()))
    }
}

impl Table {
    fn rule(&self, type_: &str, field: &str) -> Option<&Rule> {
        self.types.get(type_)?.get(field)
    }

    fn parse(text: &'static str) -> Self {
        let mut table = Self::default();
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            let Some((head, fields)) = line.split_once(": ") else { continue };
            let head: Vec<_> = head.split(' ').collect();
            let name = head.last().copied().unwrap_or_default();

            // Only the line of a kind begins with its API version.
            if let [version, kind, ..] = head[..] {
                table.roots.insert((version, kind), name);
            }
            table.types.insert(name, fields.split(' ').map(parse_rule).collect());
        }
        table
    }
}

/// Reads `containers[name]:Container!null`.
fn parse_rule(text: &'static str) -> (&'static str, Rule) {
    let (field, zero) =
        text.split_once('!').map_or((text, None), |(field, zero)| (field, Some(zero)));
    let zero = zero.map(|zero| {
        let empty = Value::Object(Map::new());
        if zero.is_empty() { empty } else { serde_json::from_str(zero).unwrap_or(empty) }
    });

    let (field, type_) = field.split_once(':').unwrap_or((field, ""));
    let (name, node) = if let Some(name) = field.strip_suffix("{}") {
        (name, Node::Map(type_))
    } else if let Some(name) = field.strip_suffix('~') {
        (name, Node::Atomic)
    } else if let Some((name, keys)) =
        field.strip_suffix(']').and_then(|field| field.split_once('['))
    {
        let keys: Vec<_> = keys.split(',').filter(|key| !key.is_empty()).map(Key::parse).collect();
        // The table is read once and lives as long as the process.
        (name, Node::List(keys.leak(), type_))
    } else {
        (field, Node::Struct(type_))
    };

    (name, Rule { node, zero })
}
