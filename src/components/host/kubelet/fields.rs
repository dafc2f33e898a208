//! The fields of a `KubeletConfiguration` with their types, and Go's errors for a wrong value.

use std::sync::OnceLock;

use serde_json::{Map, Value};

use podlab_engine::{SimDuration, go_parse};
use podlab_model::json_error;

const TABLE: &str = include_str!("../../../../assets/kubernetes/kubelet-fields.txt");

#[derive(Clone, Copy, Debug)]
pub(super) struct Field {
    /// With dots between the levels.
    pub(super) name: &'static str,
    pub(super) type_: Type,
    /// Empty if it has none.
    pub(super) flag: &'static str,
    /// In JSON.
    pub(super) default: Option<&'static str>,
    /// Whether zero is a value of its own. Otherwise it stands for the default.
    pub(super) allows_zero: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Type {
    Bool,
    Text,
    Int32,
    Int64,
    Float,
    Duration,
    Texts,
    /// From text to text.
    Map,
    /// These two are not looked into.
    List,
    Object,
}

const TYPES: [(&str, Type); 10] = [
    ("bool", Type::Bool),
    ("string", Type::Text),
    ("int32", Type::Int32),
    ("int64", Type::Int64),
    ("float64", Type::Float),
    ("duration", Type::Duration),
    ("[]string", Type::Texts),
    ("map", Type::Map),
    ("list", Type::List),
    ("object", Type::Object),
];

pub(super) fn all() -> &'static [Field] {
    static FIELDS: OnceLock<Vec<Field>> = OnceLock::new();
    FIELDS.get_or_init(|| TABLE.lines().filter(|line| !line.starts_with('#')).map(parse).collect())
}

fn parse(line: &'static str) -> Field {
    let mut sides = line.split(" = ");
    let mut words = sides.next().expect("there is a first part").split(' ');
    let name = words.next().expect("a line has a name");
    let type_ = words.next().expect("a line has a type");
    let allows_zero = type_.starts_with('*');
    let type_ = type_.trim_start_matches('*');
    let (_, type_) = TYPES.into_iter().find(|(known, _)| *known == type_).expect("it is listed");
    Field { name, type_, flag: words.next().unwrap_or(""), default: sides.next(), allows_zero }
}

pub(super) fn find(name: &str) -> Option<Field> {
    all().iter().find(|field| field.name == name).copied()
}

pub(crate) fn is_duration(name: &str) -> bool {
    find(name).is_some_and(|field| field.type_ == Type::Duration)
}

/// Whether the table has fields below this one.
fn is_parent(name: &str) -> bool {
    all()
        .iter()
        .any(|field| field.name.strip_prefix(name).is_some_and(|rest| rest.starts_with('.')))
}

/// The values of a file by the names of their fields. Unknown names are among them; `null` is not.
pub(super) fn flatten(prefix: &str, object: &Map<String, Value>, flat: &mut Map<String, Value>) {
    for (key, value) in object {
        let name = format!("{prefix}{key}");
        match value {
            Value::Null => {}
            Value::Object(inner) if is_parent(&name) => flatten(&format!("{name}."), inner, flat),
            _ => drop(flat.insert(name, value.clone())),
        }
    }
}

/// The names of the fields, and groups of fields, that an object sets to `null`.
pub(super) fn cleared(prefix: &str, object: &Map<String, Value>) -> Vec<String> {
    let mut names = Vec::new();
    for (key, value) in object {
        let name = format!("{prefix}{key}");
        match value {
            Value::Null => names.push(name),
            Value::Object(inner) if is_parent(&name) => {
                names.extend(cleared(&format!("{name}."), inner));
            }
            _ => {}
        }
    }
    names
}

/// The values of a document by the names of their fields, and the names that are no fields.
pub(crate) fn decode(
    document: &Map<String, Value>,
) -> Result<(Map<String, Value>, Vec<String>), String> {
    let mut values = Map::new();
    flatten("", document, &mut values);
    values.retain(|name, _| name != "apiVersion" && name != "kind");

    let mut unknown = Vec::new();
    for (name, value) in &values {
        match find(name) {
            Some(field) => field.check(value)?,
            None => unknown.push(name.clone()),
        }
    }
    values.retain(|name, _| find(name).is_some());
    Ok((values, unknown))
}

/// Go decodes `null` in a map of strings as the empty string.
pub(super) fn blank_null_entries(values: &mut Map<String, Value>) {
    for field in all().iter().filter(|field| field.type_ == Type::Map) {
        let Some(Value::Object(entries)) = values.get_mut(field.name) else { continue };
        for value in entries.values_mut().filter(|value| value.is_null()) {
            *value = "".into();
        }
    }
}

impl Field {
    /// The error is that of `encoding/json`.
    pub(super) fn check(self, value: &Value) -> Result<(), String> {
        let items: Vec<&Value> = match (self.type_, value) {
            (Type::Duration, Value::String(text)) => return parse_duration(text).map(drop),
            (Type::Bool, Value::Bool(_))
            | (Type::Text, Value::String(_))
            | (Type::Float, Value::Number(_))
            | (Type::List, Value::Array(_))
            | (Type::Object, Value::Object(_)) => return Ok(()),
            (Type::Int64, _) if value.is_i64() => return Ok(()),
            (Type::Int32, _) if value.as_i64().is_some_and(|it| i32::try_from(it).is_ok()) => {
                return Ok(());
            }
            (Type::Texts, Value::Array(items)) => items.iter().collect(),
            (Type::Map, Value::Object(entries)) => {
                entries.values().filter(|value| !value.is_null()).collect()
            }
            _ => return Err(self.mismatch(value, self.go_type())),
        };

        let wrong = items.into_iter().find(|item| !item.is_string());
        wrong.map_or(Ok(()), |item| Err(self.mismatch(item, "string")))
    }

    fn go_type(self) -> &'static str {
        match self.type_ {
            Type::Duration => "string",
            Type::Map => "map[string]string",
            type_ => TYPES.into_iter().find(|(_, known)| *known == type_).expect("it is listed").0,
        }
    }

    fn mismatch(self, value: &Value, go_type: &str) -> String {
        let found = match value {
            Value::Number(number) if go_type.starts_with("int") => format!("number {number}"),
            _ => json_error::type_name(value).to_owned(),
        };
        let field = format!("KubeletConfiguration.{}", self.name);
        json_error::described_field_mismatch(&found, &field, go_type)
    }
}

/// The error is that of Go's `time.ParseDuration`.
pub(super) fn parse_duration(text: &str) -> Result<SimDuration, String> {
    SimDuration::parse(text).ok_or_else(|| go_parse::duration_error(text))
}
