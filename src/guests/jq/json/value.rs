//! Immutable values that share their parts, and know their own size and depth.

use std::cmp::Ordering;
use std::ops::Deref;
use std::sync::Arc;

use indexmap::IndexMap;
use podlab_engine::Sort;

use super::number::Literal;
use crate::limits::{Refusal, VALUE_DEPTH, check_bytes};

/// What any value counts, and what an allocation adds. The same on every platform.
const SLOT_BYTES: u64 = 16;
const ALLOCATION_BYTES: u64 = 32;

#[derive(Clone, Debug, Default)]
pub(crate) enum Value {
    #[default]
    Null,
    Bool(bool),
    Number(f64),
    Literal(Arc<Literal>),
    String(Arc<String>),
    Array(Arc<Array>),
    Object(Arc<Object>),
}

/// The extent of a container's contents.
#[derive(Clone, Copy, Debug, Default)]
struct Extent {
    bytes: u64,
    /// An upper bound: it does not shrink when a deep element is replaced.
    depth: u32,
}

impl Extent {
    fn add(&mut self, value: &Value) {
        self.bytes += value.bytes();
        self.depth = self.depth.max(value.depth());
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Array {
    items: Vec<Value>,
    extent: Extent,
}

impl Array {
    pub(crate) fn push(&mut self, value: Value) {
        self.extent.add(&value);
        self.items.push(value);
    }

    pub(crate) fn replace(&mut self, index: usize, value: Value) -> Value {
        self.extent.add(&value);
        let old = std::mem::replace(&mut self.items[index], value);
        self.extent.bytes -= old.bytes();
        old
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.extent.bytes
    }
}

impl Deref for Array {
    type Target = [Value];

    fn deref(&self) -> &[Value] {
        &self.items
    }
}

type Members = IndexMap<Arc<str>, Value, foldhash::fast::FixedState>;

#[derive(Clone, Debug, Default)]
pub(crate) struct Object {
    members: Members,
    extent: Extent,
}

impl Object {
    /// Returns the old value. A key that exists keeps its place.
    pub(crate) fn insert(&mut self, key: Arc<str>, value: Value) -> Option<Value> {
        let key_bytes = ALLOCATION_BYTES + key.len() as u64;
        self.extent.add(&value);
        let old = self.members.insert(key, value);
        match &old {
            Some(old) => self.extent.bytes -= old.bytes(),
            None => self.extent.bytes += key_bytes,
        }
        old
    }

    pub(crate) fn sorted_keys(&self) -> Vec<&Arc<str>> {
        let mut keys: Vec<&Arc<str>> = self.members.keys().collect();
        keys.stable_sort();
        keys
    }
}

impl Deref for Object {
    type Target = Members;

    fn deref(&self) -> &Members {
        &self.members
    }
}

impl Value {
    pub(crate) fn object(members: &[(&str, Self)]) -> Self {
        let mut object = Object::default();
        for (key, value) in members {
            object.insert((*key).into(), value.clone());
        }
        object.into()
    }

    /// The size if nothing were shared, which also bounds the time for walking it.
    pub(crate) fn bytes(&self) -> u64 {
        let contents = match self {
            Self::Null | Self::Bool(_) | Self::Number(_) => return SLOT_BYTES,
            Self::Literal(literal) => literal.digits.len() as u64,
            Self::String(text) => text.len() as u64,
            Self::Array(array) => array.extent.bytes,
            Self::Object(object) => object.extent.bytes,
        };
        SLOT_BYTES + ALLOCATION_BYTES + contents
    }

    fn depth(&self) -> u32 {
        match self {
            Self::Array(array) => array.extent.depth + 1,
            Self::Object(object) => object.extent.depth + 1,
            _ => 0,
        }
    }

    pub(crate) fn within_limits(self) -> Result<Self, Refusal> {
        check_bytes(self.bytes())?;
        if self.depth() > VALUE_DEPTH { Err(Refusal::ValueDepth) } else { Ok(self) }
    }

    pub(crate) fn kind(&self) -> &'static str {
        match self {
            Self::Null => "null",
            Self::Bool(_) => "boolean",
            Self::Number(_) | Self::Literal(_) => "number",
            Self::String(_) => "string",
            Self::Array(_) => "array",
            Self::Object(_) => "object",
        }
    }

    pub(crate) fn is_null(&self) -> bool {
        matches!(self, Self::Null)
    }

    pub(crate) fn is_true(&self) -> bool {
        !matches!(self, Self::Null | Self::Bool(false))
    }

    pub(crate) fn as_number(&self) -> Option<f64> {
        match self {
            Self::Number(number) => Some(*number),
            Self::Literal(literal) => Some(literal.value),
            _ => None,
        }
    }

    pub(crate) fn as_str(&self) -> Option<&str> {
        if let Self::String(text) = self { Some(text) } else { None }
    }

    pub(crate) fn as_array(&self) -> Option<&[Self]> {
        if let Self::Array(array) = self { Some(array) } else { None }
    }

    /// The elements of an array or the values of an object, by position.
    pub(crate) fn child(&self, index: usize) -> Option<&Self> {
        match self {
            Self::Array(array) => array.get(index),
            Self::Object(object) => object.get_index(index).map(|(_, value)| value),
            _ => None,
        }
    }

    /// Where its contents are, to tell whether two values share them.
    pub(crate) fn address(&self) -> Option<usize> {
        match self {
            Self::Null | Self::Bool(_) | Self::Number(_) => None,
            Self::Literal(literal) => Some(Arc::as_ptr(literal).addr()),
            Self::String(text) => Some(Arc::as_ptr(text).addr()),
            Self::Array(array) => Some(Arc::as_ptr(array).addr()),
            Self::Object(object) => Some(Arc::as_ptr(object).addr()),
        }
    }

    /// Whether it is the very same value, not just an equal one. Source: `jv_identical`.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        self.address() == other.address() && (self.address().is_some() || self.order(other).is_eq())
    }

    /// The place of its kind in jq's order.
    pub(crate) fn rank(&self) -> u8 {
        match self {
            Self::Null => 0,
            Self::Bool(false) => 1,
            Self::Bool(true) => 2,
            Self::Number(_) | Self::Literal(_) => 3,
            Self::String(_) => 4,
            Self::Array(_) => 5,
            Self::Object(_) => 6,
        }
    }

    /// jq's comparison, in which NaN is less than itself. Source: `jv_cmp`.
    pub(crate) fn compare(&self, other: &Self) -> Ordering {
        self.compare_with(other, Ordering::Less)
    }

    /// A total order, for sorting.
    pub(crate) fn order(&self, other: &Self) -> Ordering {
        self.compare_with(other, Ordering::Equal)
    }

    pub(crate) fn equals(&self, other: &Self) -> bool {
        self.compare(other).is_eq()
    }

    fn compare_with(&self, other: &Self, two_nans: Ordering) -> Ordering {
        if let (Some(left), Some(right)) = (self.as_number(), other.as_number()) {
            return match (left.partial_cmp(&right), self, other) {
                (Some(Ordering::Equal), Self::Literal(left), Self::Literal(right)) => {
                    left.digits.compare_close(&right.digits)
                }
                (Some(ordering), ..) => ordering,
                (None, ..) => right.is_nan().cmp(&left.is_nan()).then(two_nans),
            };
        }

        match (self, other) {
            (Self::String(left), Self::String(right)) => left.cmp(right),
            (Self::Array(left), Self::Array(right)) => {
                let pairs = left.iter().zip(right.iter());
                let mut orderings = pairs.map(|(left, right)| left.compare_with(right, two_nans));
                orderings.find(|ordering| ordering.is_ne()).unwrap_or(left.len().cmp(&right.len()))
            }
            (Self::Object(left), Self::Object(right)) => {
                let keys = left.sorted_keys();
                let mut orderings =
                    keys.iter().map(|key| left[&***key].compare_with(&right[&***key], two_nans));
                keys.cmp(&right.sorted_keys()).then_with(|| {
                    orderings.find(|ordering| ordering.is_ne()).unwrap_or(Ordering::Equal)
                })
            }
            _ => self.rank().cmp(&other.rank()),
        }
    }
}

impl From<bool> for Value {
    fn from(value: bool) -> Self {
        Self::Bool(value)
    }
}

impl From<f64> for Value {
    fn from(value: f64) -> Self {
        Self::Number(value)
    }
}

impl From<usize> for Value {
    fn from(value: usize) -> Self {
        Self::Number(value as f64)
    }
}

impl From<String> for Value {
    fn from(text: String) -> Self {
        Self::String(Arc::new(text))
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

impl From<Array> for Value {
    fn from(array: Array) -> Self {
        Self::Array(Arc::new(array))
    }
}

impl From<Object> for Value {
    fn from(object: Object) -> Self {
        Self::Object(Arc::new(object))
    }
}

impl From<Vec<Self>> for Value {
    fn from(items: Vec<Self>) -> Self {
        let mut extent = Extent::default();
        for item in &items {
            extent.add(item);
        }
        Array { items, extent }.into()
    }
}

impl FromIterator<Self> for Value {
    fn from_iter<I: IntoIterator<Item = Self>>(items: I) -> Self {
        Vec::from_iter(items).into()
    }
}
