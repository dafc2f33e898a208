//! Elements of a field path: a field name, the keys of a list item, a set member, or an index.

use std::fmt;

use serde_json::{Map, Value};

/// One element of a field path. The variants are in upstream's sort order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathElement {
    Field(String),
    /// The element of a list that has these keys, sorted by name.
    Key(Vec<(String, Scalar)>),
    /// A member of a set-type list.
    Item(Scalar),
    Index(i64),
}

/// A value that identifies a list item.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scalar {
    Int(i64),
    /// Any other number, in JSON's notation.
    Float(String),
    Text(String),
    Bool(bool),
    Null,
}

impl Scalar {
    /// `None` for maps and lists.
    #[must_use]
    pub(crate) fn from_value(value: &Value) -> Option<Self> {
        Some(match value {
            Value::Null => Self::Null,
            Value::Bool(value) => Self::Bool(*value),
            Value::Number(number) => {
                number.as_i64().map_or_else(|| Self::Float(number.to_string()), Self::Int)
            }
            Value::String(text) => Self::Text(text.clone()),
            Value::Array(_) | Value::Object(_) => return None,
        })
    }

    fn to_value(&self) -> Value {
        match self {
            Self::Int(number) => (*number).into(),
            Self::Float(text) => serde_json::from_str(text).unwrap_or(Value::Null),
            Self::Text(text) => text.as_str().into(),
            Self::Bool(value) => (*value).into(),
            Self::Null => Value::Null,
        }
    }
}

impl fmt::Display for Scalar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Int(number) => write!(f, "{number}"),
            Self::Float(text) => f.write_str(text),
            Self::Text(text) => write!(f, "{text:?}"),
            Self::Bool(value) => write!(f, "{value}"),
            Self::Null => f.write_str("null"),
        }
    }
}

impl PathElement {
    pub fn field(name: impl Into<String>) -> Self {
        Self::Field(name.into())
    }

    /// As a key of `FieldsV1`: `f:spec`, `k:{"name":"app"}`, `v:"example.com/keep"`, `i:0`.
    #[must_use]
    pub(crate) fn to_fields_v1_key(&self) -> String {
        match self {
            Self::Field(name) => format!("f:{name}"),
            Self::Key(keys) => {
                let keys: Map<_, _> =
                    keys.iter().map(|(name, value)| (name.clone(), value.to_value())).collect();
                format!("k:{}", Value::Object(keys))
            }
            Self::Item(value) => format!("v:{}", value.to_value()),
            Self::Index(index) => format!("i:{index}"),
        }
    }

    /// Parses a `FieldsV1` key, with upstream's error messages. Returns `Ok(None)` for an unknown
    /// prefix, which callers skip.
    pub fn parse(name: &str) -> Result<Option<Self>, String> {
        let Some((kind, content)) = name.split_at_checked(2) else {
            return Err("key must be 2 characters long:".to_owned());
        };
        if !kind.ends_with(':') {
            return Err(format!("missing colon: {name}"));
        }
        Ok(Some(match kind {
            "f:" => Self::field(content),
            "v:" => Self::Item(Scalar::from_value(&json(content)?).ok_or("not a scalar")?),
            "i:" => Self::Index(
                content
                    .parse()
                    .map_err(|_| format!("strconv.Atoi: parsing {content:?}: invalid syntax"))?,
            ),
            "k:" => {
                let value = json(content)?;
                let keys = value.as_object().ok_or("not an object")?;
                let keys = keys
                    .iter()
                    .map(|(name, value)| Some((name.clone(), Scalar::from_value(value)?)));
                Self::Key(keys.collect::<Option<_>>().ok_or("not a scalar")?)
            }
            _ => return Ok(None),
        }))
    }
}

fn json(text: &str) -> Result<Value, String> {
    serde_json::from_str(text).map_err(|error| error.to_string())
}

impl fmt::Display for PathElement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Field(name) => write!(f, ".{name}"),
            Self::Key(keys) => {
                let keys: Vec<_> =
                    keys.iter().map(|(name, value)| format!("{name}={value}")).collect();
                write!(f, "[{}]", keys.join(","))
            }
            Self::Item(value) => write!(f, "[={value}]"),
            Self::Index(index) => write!(f, "[{index}]"),
        }
    }
}
