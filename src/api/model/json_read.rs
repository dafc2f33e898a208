//! JSON parsing as in `sigs.k8s.io/json`: the last of duplicate fields wins, and their paths are
//! reported.

use std::cell::RefCell;
use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Number, Value};

/// Longer paths are left out of [`Parsed::fields`], which bounds its size; a podlab limit.
const PATH_MAX: usize = 256;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Parsed {
    pub value: Value,
    /// Paths of duplicate fields in document order, such as `spec.containers[0].name`.
    pub duplicates: Vec<String>,
    /// Paths of all fields in document order, duplicates again where they are repeated.
    pub fields: Vec<String>,
}

pub fn parse(text: &str) -> Result<Parsed, serde_json::Error> {
    let paths = RefCell::new(Parsed::default());
    let mut deserializer = serde_json::Deserializer::from_str(text);
    let value = PathSeed { path: String::new(), paths: &paths }.deserialize(&mut deserializer)?;
    deserializer.end()?;
    Ok(Parsed { value, ..paths.into_inner() })
}

/// Deserializes a value while tracking its path.
struct PathSeed<'d> {
    path: String,
    paths: &'d RefCell<Parsed>,
}

impl PathSeed<'_> {
    fn child(&self, step: &str) -> Self {
        PathSeed { path: format!("{}{step}", self.path), paths: self.paths }
    }

    fn field(&self, name: &str) -> Self {
        if self.path.is_empty() { self.child(name) } else { self.child(&format!(".{name}")) }
    }
}

impl<'de> DeserializeSeed<'de> for PathSeed<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for PathSeed<'_> {
    type Value = Value;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("any JSON value")
    }

    fn visit_bool<E: Error>(self, value: bool) -> Result<Value, E> {
        Ok(Value::Bool(value))
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<Value, E> {
        Ok(Number::from_f64(value).map_or(Value::Null, Value::Number))
    }

    fn visit_str<E: Error>(self, value: &str) -> Result<Value, E> {
        Ok(Value::String(value.to_owned()))
    }

    fn visit_string<E: Error>(self, value: String) -> Result<Value, E> {
        Ok(Value::String(value))
    }

    fn visit_unit<E: Error>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let mut list = Vec::new();
        while let Some(item) = items.next_element_seed(self.child(&format!("[{}]", list.len())))? {
            list.push(item);
        }
        Ok(Value::Array(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Value, A::Error> {
        let mut map = Map::new();
        while let Some(name) = entries.next_key::<String>()? {
            let seed = self.field(&name);
            if map.contains_key(&name) && !self.paths.borrow().duplicates.contains(&seed.path) {
                self.paths.borrow_mut().duplicates.push(seed.path.clone());
            }
            if seed.path.len() <= PATH_MAX {
                self.paths.borrow_mut().fields.push(seed.path.clone());
            }

            let value = entries.next_value_seed(seed)?;
            map.insert(name, value);
        }
        Ok(Value::Object(map))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn last_duplicate_wins_and_is_reported() {
        let text = r#"{"spec":{"replicas":1,"replicas":2,"containers":[{"name":"a","name":"b"}]},"spec":{"x":null}}"#;
        let parsed = parse(text).unwrap();
        assert_eq!(parsed.duplicates, ["spec.replicas", "spec.containers[0].name", "spec"]);
        assert_eq!(parsed.value, json!({"spec": {"x": null}}));
        assert!(parse("{} x").is_err());
    }
}
