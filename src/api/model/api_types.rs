//! Field metadata from the Go declarations of the API types: protobuf numbers, pointers, patch
//! strategies, list types, enum values.
//!
//! The data is in `assets/kubernetes/fields.txt`, which `fields.py` in the same folder generates
//! from the Kubernetes sources.

use std::sync::OnceLock;

use podlab_engine::SortedMap;

/// The first lines of the file describe its format.
const TABLE_TEXT: &str = include_str!("../../../assets/kubernetes/fields.txt");

/// The protobuf package of `meta/v1`.
pub const META: &str = "k8s.io.apimachinery.pkg.apis.meta.v1";

/// Package and name of a protobuf message.
pub type MessageId = (&'static str, &'static str);

/// The type of a field, or of its elements for lists and maps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    /// UTF-8 text.
    Text,
    Bool,
    /// 32 bits, signed.
    Int,
    /// 64 bits, signed.
    Long,
    Double,
    /// Bytes, in JSON as base64.
    Bytes,
    Message(MessageId),
}

/// How many values a field has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cardinality {
    Single,
    List,
    /// A map with string keys.
    Map,
}

#[derive(Clone, Debug)]
pub struct Field {
    /// The JSON name, such as `restartPolicy`; `None` for an inlined struct.
    pub json: Option<&'static str>,
    /// The protobuf field number.
    pub number: u32,
    pub type_: Type,
    pub cardinality: Cardinality,
    /// The Go field is a pointer, so zero differs from absent.
    pub is_pointer: bool,
    /// Go serializes the field even when it is zero.
    pub is_always_serialized: bool,
    /// `map` with its keys, `set` or `atomic`, for lists.
    pub list_type: Option<Vec<&'static str>>,
    /// `atomic` or `granular`, for maps and objects.
    pub map_type: Option<&'static str>,
    /// The strategy of strategic merge patches, and the merge key.
    pub patch: Option<(&'static str, Option<&'static str>)>,
    pub enum_values: Vec<&'static str>,
}

/// A protobuf message, which corresponds to a Go type.
#[derive(Clone, Debug, Default)]
pub struct Message {
    /// In declaration order.
    pub fields: Vec<Field>,
    /// The target, if the type is an alias.
    pub alias: Option<(Cardinality, MessageId)>,
    /// The type is a named `[]string`.
    pub is_string_list: bool,
    /// Server-side apply owns it as a whole.
    pub is_atomic: bool,
}

/// The lines of one message. A run needs few of them, so each is parsed when it is first read.
#[derive(Debug)]
struct Declaration {
    package: &'static str,
    head: &'static str,
    fields: Vec<&'static str>,
    message: OnceLock<Message>,
}

impl Declaration {
    fn message(&self) -> &Message {
        self.message.get_or_init(|| Message {
            fields: self.fields.iter().filter_map(|line| parse_field(self.package, line)).collect(),
            ..parse_message_header(self.package, self.head)
        })
    }
}

/// The table of all messages.
#[derive(Debug, Default)]
pub struct Fields {
    messages: SortedMap<MessageId, Declaration>,
    packages: SortedMap<&'static str, &'static str>,
}

impl Fields {
    /// The global table, parsed on first use.
    #[must_use]
    pub fn get() -> &'static Self {
        static TABLE: OnceLock<Fields> = OnceLock::new();
        TABLE.get_or_init(|| Self::parse(TABLE_TEXT))
    }

    /// Looks up a message, resolving an alias.
    #[must_use]
    pub fn message(&self, id: MessageId) -> Option<&Message> {
        let message = self.messages.get(&id)?.message();
        match message.alias {
            Some((_, target)) if target != id => {
                self.messages.get(&target).map(Declaration::message)
            }
            _ => Some(message),
        }
    }

    /// Falls back to `meta.k8s.io/v1` for kinds that exist in every version (`DeleteOptions`).
    #[must_use]
    pub fn message_for_kind(&self, api_version: &str, kind: &str) -> Option<MessageId> {
        let package = self.packages.get(api_version).copied();
        let named = |package: &&'static str| {
            self.messages.range((*package, "")..).find(|(id, _)| id.1 == kind && id.0 == *package)
        };
        let found = package.as_ref().and_then(named).or_else(|| named(&META));
        found.map(|(id, _)| *id)
    }

    /// Looks up a message by its OpenAPI definition name: `io.k8s.api.core.v1.PodSpec`.
    #[must_use]
    pub fn message_for_definition(&self, name: &str) -> Option<MessageId> {
        let (package, message) = name.rsplit_once('.')?;
        let package = package.replacen("io.k8s", "k8s.io", 1).replace('-', "_");
        let known = self.packages.values().find(|known| **known == package)?;
        self.messages
            .range((*known, "")..)
            .map(|(id, _)| *id)
            .take_while(|id| id.0 == package)
            .find(|id| id.1 == message)
    }

    pub fn iter(&self) -> impl Iterator<Item = (MessageId, &Message)> {
        self.messages.iter().map(|(id, declaration)| (*id, declaration.message()))
    }

    fn parse(text: &'static str) -> Self {
        let mut table = Self::default();
        let mut package = "";
        let mut current: Option<(MessageId, Declaration)> = None;

        for line in text.lines() {
            match (line.as_bytes(), &mut current) {
                ([b'@', ..], _) => {
                    let (name, api_version) = line[1..].split_once(' ').unwrap_or((&line[1..], ""));
                    package = name;
                    table.packages.insert(api_version, name);
                }
                ([b':', ..], _) => {
                    let (name, head) = line[1..].split_once(' ').unwrap_or((&line[1..], ""));
                    let next =
                        Declaration { package, head, fields: Vec::new(), message: OnceLock::new() };
                    table.messages.extend(current.replace(((package, name), next)));
                }
                ([b'#', ..], _) | (_, None) => {}
                (_, Some((_, declaration))) => declaration.fields.push(line),
            }
        }

        table.messages.extend(current);
        table
    }
}

/// Parses what follows the name of a message: nothing, `atomic` or `=[]string`.
fn parse_message_header(package: &'static str, rest: &'static str) -> Message {
    let mut message = Message { is_atomic: rest == "atomic", ..Message::default() };
    match rest.strip_prefix('=').map(|type_| parse_type(package, type_)) {
        Some((cardinality, Type::Message(id))) => message.alias = Some((cardinality, id)),
        Some((Cardinality::List, Type::Text)) => message.is_string_list = true,
        _ => {}
    }
    message
}

/// Parses `ports 6 []ContainerPort list=map:containerPort:protocol patch=merge:containerPort`.
fn parse_field(package: &'static str, line: &'static str) -> Option<Field> {
    let (line, values) = line.split_once(" enum=").unwrap_or((line, ""));
    let mut words = line.split(' ');

    let json = words.next()?;
    let number = words.next()?.parse().ok()?;
    let mut word = words.next()?;
    let is_map = word == "map" || word == "*map";
    if is_map {
        word = words.next()?;
    }

    let (word, is_always_serialized) =
        word.strip_suffix('!').map_or((word, false), |word| (word, true));
    let (word, is_pointer) = word.strip_prefix('*').map_or((word, false), |word| (word, true));
    let (cardinality, type_) = parse_type(package, word);

    let mut field = Field {
        json: (json != "-").then_some(json),
        number,
        type_,
        cardinality: if is_map { Cardinality::Map } else { cardinality },
        is_pointer,
        is_always_serialized,
        list_type: None,
        map_type: None,
        patch: None,
        enum_values: values.split('|').filter(|_| !values.is_empty()).collect(),
    };

    // The remaining words are the markers of the Go field.
    for (name, value) in words.filter_map(|word| word.split_once('=')) {
        match name {
            "list" => field.list_type = Some(value.split(':').collect()),
            "map" => field.map_type = Some(value),
            "patch" => {
                field.patch = Some(
                    value
                        .split_once(':')
                        .map_or((value, None), |(strategy, key)| (strategy, Some(key))),
                );
            }
            _ => {}
        }
    }

    Some(field)
}

fn parse_type(package: &'static str, word: &'static str) -> (Cardinality, Type) {
    let (word, cardinality) = word
        .strip_prefix("[]")
        .map_or((word, Cardinality::Single), |word| (word, Cardinality::List));
    let type_ = match word {
        "string" => Type::Text,
        "bool" => Type::Bool,
        "int32" => Type::Int,
        "int64" => Type::Long,
        "double" => Type::Double,
        "bytes" => Type::Bytes,
        _ => Type::Message(word.rsplit_once('.').unwrap_or((package, word))),
    };
    (cardinality, type_)
}

#[cfg(test)]
mod tests {
    use crate::{Kind, schema};

    use super::*;

    #[test]
    fn field_lines_are_parsed_completely() {
        let table = Fields::get();
        let container = table.message(("k8s.io.api.core.v1", "Container")).unwrap();
        let field_named =
            |name: &str| container.fields.iter().find(|field| field.json == Some(name)).unwrap();
        assert_eq!(
            field_named("ports").list_type.as_deref(),
            Some(["map", "containerPort", "protocol"].as_slice())
        );
        assert_eq!(field_named("ports").patch, Some(("merge", Some("containerPort"))));
        assert_eq!(field_named("imagePullPolicy").enum_values, ["Always", "IfNotPresent", "Never"]);
        assert!(field_named("livenessProbe").is_pointer && !field_named("resources").is_pointer);
    }

    #[test]
    fn kinds_lead_to_their_messages_and_shared_kinds_to_meta() {
        let table = Fields::get();
        assert_eq!(
            table.message_for_kind("apps/v1", "Deployment"),
            Some(("k8s.io.api.apps.v1", "Deployment"))
        );
        assert_eq!(
            table.message_for_kind("policy/v1", "DeleteOptions"),
            Some((META, "DeleteOptions"))
        );
        assert_eq!(table.message_for_kind("apps/v1", "Gizmo"), None);
    }

    /// Includes the fields of inlined messages.
    fn collect_json_names(
        table: &Fields,
        id: MessageId,
        into: &mut podlab_engine::SortedSet<&'static str>,
    ) {
        for field in &table.message(id).unwrap().fields {
            match (field.json, field.type_) {
                (Some(name), _) => drop(into.insert(name)),
                (None, Type::Message(inner)) => collect_json_names(table, inner, into),
                _ => panic!("{id:?}: only messages are inlined"),
            }
        }
    }

    #[test]
    fn the_table_agrees_with_the_schemas_of_the_wire_types() {
        let table = Fields::get();
        let mut compared = 0;
        for kind in Kind::all() {
            let root = schema::of(kind);
            for (name, definition) in root["$defs"].as_object().unwrap() {
                let Some(id) = table.message_for_definition(name) else { continue };
                let Some(properties) = definition["properties"].as_object() else { continue };
                let mut fields = podlab_engine::SortedSet::new();
                collect_json_names(table, id, &mut fields);
                // In protobuf, `apiVersion` and `kind` are in the envelope, not in the message.
                let is_own =
                    |name: &&str| !["apiVersion", "kind"].contains(name) || fields.contains(name);
                let expected = properties.keys().map(String::as_str).filter(is_own).collect();
                assert_eq!(fields, expected, "{name}");
                compared += 1;
            }
        }
        assert!(compared > 100, "{compared}");
    }
}
