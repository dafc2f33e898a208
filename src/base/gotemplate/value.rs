//! The values of templates. They carry Go's names of their types, which show in errors and decide
//! what a function accepts.

use std::cell::RefCell;
use std::rc::Rc;

use podlab_engine::SortedMap;

use crate::limits::{ITEM_BYTES, Limit, Walk};

#[derive(Clone, Debug, Default)]
pub enum Value {
    /// No value at all (Go's invalid `reflect.Value`). Functions get [`Self::Nil`] for it.
    Missing,
    /// A nil interface.
    #[default]
    Nil,
    Bool(bool),
    Int(i64),
    Int64(i64),
    Float(f64),
    String(Rc<str>),
    List(Rc<List>),
    /// As in Go, a clone is the same map.
    Map(Rc<Map>),
    Record(Rc<Record>),
}

/// A slice.
#[derive(Debug)]
pub struct List {
    pub type_name: &'static str,
    pub items: Vec<Value>,
    /// A nil slice is empty, and is `null` in JSON.
    pub is_nil: bool,
}

/// A map with strings as keys.
#[derive(Debug)]
pub struct Map {
    pub type_name: &'static str,
    entries: RefCell<SortedMap<Rc<str>, Value>>,
}

/// A struct.
#[derive(Debug)]
pub struct Record {
    pub type_name: &'static str,
    /// Templates see those whose names start with a capital.
    pub fields: Vec<(&'static str, Value)>,
    /// What its method `String` returns, if it has one.
    pub text: Option<String>,
}

/// What the whole numbers of JSON become.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Numbers {
    /// As with `encoding/json`.
    Float,
    /// As in the unstructured objects of Kubernetes.
    Int64,
}

impl List {
    pub const ANY: &'static str = "[]interface {}";
    pub const STRINGS: &'static str = "[]string";
    pub const BYTES: &'static str = "[]uint8";
}

impl Map {
    pub const ANY: &'static str = "map[string]interface {}";
    pub const STRINGS: &'static str = "map[string]string";

    #[must_use]
    pub fn new(type_name: &'static str) -> Rc<Self> {
        Rc::new(Self { type_name, entries: RefCell::default() })
    }

    #[must_use]
    pub fn get(&self, key: &str) -> Option<Value> {
        self.entries.borrow().get(key).cloned()
    }

    pub fn insert(&self, key: &str, value: Value) {
        self.entries.borrow_mut().insert(key.into(), value);
    }

    pub fn remove(&self, key: &str) {
        self.entries.borrow_mut().remove(key);
    }

    /// Empties the map. That frees a map which contains itself.
    pub fn clear(&self) {
        self.entries.take();
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.entries.borrow().len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The entries as they are now, by key.
    #[must_use]
    pub fn entries(&self) -> Vec<(Rc<str>, Value)> {
        self.entries.borrow().iter().map(|(key, value)| (Rc::clone(key), value.clone())).collect()
    }

    /// The value of a key that is not there.
    pub(crate) fn zero(&self) -> Value {
        if self.type_name == Self::STRINGS { "".into() } else { Value::Nil }
    }
}

impl Record {
    #[must_use]
    pub fn field(&self, name: &str) -> Option<&Value> {
        self.fields.iter().find(|(field, _)| *field == name).map(|(_, value)| value)
    }
}

impl Value {
    #[must_use]
    pub fn list(items: Vec<Self>) -> Self {
        Self::typed_list(List::ANY, items)
    }

    #[must_use]
    pub fn typed_list(type_name: &'static str, items: Vec<Self>) -> Self {
        Self::List(Rc::new(List { type_name, items, is_nil: false }))
    }

    #[must_use]
    pub fn map(entries: Vec<(&str, Self)>) -> Self {
        let map = Map::new(Map::ANY);
        for (key, value) in entries {
            map.insert(key, value);
        }
        Self::Map(map)
    }

    #[must_use]
    pub fn record(
        type_name: &'static str,
        fields: Vec<(&'static str, Self)>,
        text: Option<String>,
    ) -> Self {
        Self::Record(Rc::new(Record { type_name, fields, text }))
    }

    #[must_use]
    pub fn from_json(json: &serde_json::Value, numbers: Numbers) -> Self {
        match json {
            serde_json::Value::Null => Self::Nil,
            serde_json::Value::Bool(flag) => Self::Bool(*flag),
            serde_json::Value::Number(number) => match number.as_i64() {
                Some(whole) if numbers == Numbers::Int64 => Self::Int64(whole),
                _ => Self::Float(number.as_f64().expect("every number of JSON is near a float")),
            },
            serde_json::Value::String(text) => text.as_str().into(),
            serde_json::Value::Array(items) => {
                Self::list(items.iter().map(|item| Self::from_json(item, numbers)).collect())
            }
            serde_json::Value::Object(fields) => {
                let map = Map::new(Map::ANY);
                for (key, value) in fields {
                    map.insert(key, Self::from_json(value, numbers));
                }
                Self::Map(map)
            }
        }
    }

    /// What `%T` prints.
    #[must_use]
    pub fn type_name(&self) -> &'static str {
        match self {
            Self::Missing | Self::Nil => "<nil>",
            Self::Bool(_) => "bool",
            Self::Int(_) => "int",
            Self::Int64(_) => "int64",
            Self::Float(_) => "float64",
            Self::String(_) => "string",
            Self::List(list) => list.type_name,
            Self::Map(map) => map.type_name,
            Self::Record(record) => record.type_name,
        }
    }

    /// Whether `if` takes it.
    #[must_use]
    pub fn is_true(&self) -> bool {
        match self {
            Self::Missing | Self::Nil => false,
            Self::Bool(flag) => *flag,
            Self::Int(number) | Self::Int64(number) => *number != 0,
            Self::Float(number) => *number != 0.0,
            Self::String(text) => !text.is_empty(),
            Self::List(list) => !list.items.is_empty(),
            Self::Map(map) => !map.is_empty(),
            Self::Record(_) => true,
        }
    }

    #[must_use]
    pub fn is_nil(&self) -> bool {
        matches!(self, Self::Missing | Self::Nil)
    }

    #[must_use]
    pub fn as_str(&self) -> Option<&str> {
        if let Self::String(text) = self { Some(text) } else { None }
    }

    #[must_use]
    pub fn as_integer(&self) -> Option<i64> {
        if let Self::Int(number) | Self::Int64(number) = self { Some(*number) } else { None }
    }

    #[must_use]
    pub fn as_map(&self) -> Option<&Rc<Map>> {
        if let Self::Map(map) = self { Some(map) } else { None }
    }

    /// What it took to make this value, without the values in it.
    #[must_use]
    pub fn own_bytes(&self) -> usize {
        match self {
            Self::String(text) => text.len(),
            Self::List(list) => list.items.len().saturating_mul(ITEM_BYTES),
            Self::Map(map) => map.len().saturating_mul(ITEM_BYTES),
            _ => 0,
        }
    }

    /// Whether it is a list or map that another value holds too.
    pub(crate) fn is_shared(&self) -> bool {
        match self {
            Self::List(list) => Rc::strong_count(list) > 1,
            Self::Map(map) => Rc::strong_count(map) > 1,
            _ => false,
        }
    }

    /// The bytes of the keys and texts that only this list or map holds, and that were therefore
    /// made with it.
    pub(crate) fn new_text_bytes(&self) -> usize {
        match self {
            Self::List(list) => list.items.iter().map(Self::unshared_text_bytes).sum(),
            Self::Map(map) => {
                let entries = map.entries.borrow();
                entries.iter().map(|(key, value)| key.len() + value.unshared_text_bytes()).sum()
            }
            _ => 0,
        }
    }

    fn unshared_text_bytes(&self) -> usize {
        match self {
            Self::String(text) if Rc::strong_count(text) == 1 => text.len(),
            _ => 0,
        }
    }

    /// The size with all that is in it. If that is within the limits, a function may recurse over
    /// the value without checks of its own.
    pub fn deep_bytes(&self) -> Result<usize, Limit> {
        let mut walk = Walk::default();
        self.measure(&mut walk, 0)?;
        Ok(walk.bytes())
    }

    fn measure(&self, walk: &mut Walk, depth: usize) -> Result<(), Limit> {
        walk.visit(depth, self.as_str().map_or(0, str::len))?;
        match self {
            Self::List(list) => {
                list.items.iter().try_for_each(|item| item.measure(walk, depth + 1))
            }
            Self::Map(map) => map.entries.borrow().iter().try_for_each(|(key, value)| {
                walk.visit(depth, key.len())?;
                value.measure(walk, depth + 1)
            }),
            Self::Record(record) => {
                record.fields.iter().try_for_each(|(_, value)| value.measure(walk, depth + 1))
            }
            _ => Ok(()),
        }
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::String(text.into())
    }
}

impl From<String> for Value {
    fn from(text: String) -> Self {
        Self::String(text.into())
    }
}

impl From<bool> for Value {
    fn from(flag: bool) -> Self {
        Self::Bool(flag)
    }
}

impl From<usize> for Value {
    fn from(count: usize) -> Self {
        Self::Int(i64::try_from(count).expect("nothing is that long"))
    }
}

impl Drop for List {
    fn drop(&mut self) {
        drop_flat(std::mem::take(&mut self.items));
    }
}

impl Drop for Map {
    fn drop(&mut self) {
        drop_flat(self.entries.take().into_values().collect());
    }
}

/// Frees values without recursion, since a loop can nest a million lists.
fn drop_flat(mut values: Vec<Value>) {
    while let Some(value) = values.pop() {
        match value {
            Value::List(list) => {
                if let Some(mut list) = Rc::into_inner(list) {
                    values.append(&mut list.items);
                }
            }
            Value::Map(map) => {
                if let Some(map) = Rc::into_inner(map) {
                    values.extend(map.entries.take().into_values());
                }
            }
            _ => {}
        }
    }
}
