//! Redis value types and their memory usage.

use std::collections::VecDeque;
use std::sync::Arc;

use indexmap::{IndexMap, IndexSet};

use super::resp::{Text, parse_integer};

pub(crate) type List = VecDeque<Text>;
/// In insertion order.
pub(crate) type Hash = IndexMap<Text, Text>;
/// Sorted while all members are integers, otherwise in insertion order.
pub(crate) type Set = IndexSet<Text>;
/// Scores and members, by score.
pub(crate) type Sorted = Vec<(f64, Text)>;

#[derive(Clone, Debug)]
pub(crate) enum Value {
    Text(Text),
    List(Arc<List>),
    Hash(Arc<Hash>),
    Set(Arc<Set>),
    Sorted(Arc<Sorted>),
}

/// A collection type that a [`Value`] can hold.
pub(crate) trait Collection: Clone + Default {
    fn from_value(value: &Value) -> Option<&Arc<Self>>;
    fn into_value(self: Arc<Self>) -> Value;
    fn has_no_items(&self) -> bool;
}

macro_rules! collection {
    ($kind:ty, $name:ident) => {
        impl Collection for $kind {
            fn from_value(value: &Value) -> Option<&Arc<Self>> {
                match value {
                    Value::$name(inner) => Some(inner),
                    _ => None,
                }
            }

            fn into_value(self: Arc<Self>) -> Value {
                Value::$name(self)
            }

            fn has_no_items(&self) -> bool {
                self.is_empty()
            }
        }
    };
}

collection!(List, List);
collection!(Hash, Hash);
collection!(Set, Set);
collection!(Sorted, Sorted);

impl Value {
    /// The reply to `TYPE`.
    pub(crate) fn type_name(&self) -> &'static str {
        match self {
            Self::Text(_) => "string",
            Self::List(_) => "list",
            Self::Hash(_) => "hash",
            Self::Set(_) => "set",
            Self::Sorted(_) => "zset",
        }
    }

    /// As `OBJECT ENCODING` says it. Source: the thresholds of `redis.conf` 8
    /// (`hash-max-listpack-entries` and its like).
    pub(crate) fn encoding(&self) -> &'static str {
        match self {
            Self::Text(text) if parse_integer(text).is_some() => "int",
            Self::Text(text) if text.len() <= 44 => "embstr",
            Self::Text(_) => "raw",
            Self::List(list) if list.iter().map(|text| text.len() + 11).sum::<usize>() > 8_192 => {
                "quicklist"
            }
            Self::Hash(hash)
                if hash.len() > 512 || hash.iter().any(|(k, v)| is_long(k) || is_long(v)) =>
            {
                "hashtable"
            }
            Self::Set(set)
                if set.len() <= 512 && set.iter().all(|member| parse_integer(member).is_some()) =>
            {
                "intset"
            }
            Self::Set(set) if set.len() > 128 || set.iter().any(is_long) => "hashtable",
            Self::Sorted(set)
                if set.len() > 128 || set.iter().any(|(_, member)| is_long(member)) =>
            {
                "skiplist"
            }
            _ => "listpack",
        }
    }

    /// Bytes that it takes with its key. Source: `MEMORY USAGE` of 8.8 for texts of 1 to 100,000
    /// bytes and small collections.
    pub(crate) fn size(&self) -> u64 {
        match self {
            Self::Text(text) if parse_integer(text).is_some() => 24,
            Self::Text(text) if text.len() <= 44 => 24 + allocation_size(text.len() as u64 + 4),
            Self::Text(text) => 32 + allocation_size(text.len() as u64 + 5),
            Self::List(list) => 34 + listpack_size(&mut list.iter().map(|text| text.len())),
            Self::Hash(hash) => {
                30 + listpack_size(
                    &mut hash.iter().map(|(field, value)| field.len() + value.len() + 2),
                )
            }
            Self::Set(set) => 31 + listpack_size(&mut set.iter().map(|member| member.len())),
            Self::Sorted(set) => {
                31 + listpack_size(&mut set.iter().map(|(_, member)| member.len() + 2))
            }
        }
    }
}

/// Whether a text is too long for a listpack.
fn is_long(text: &Text) -> bool {
    text.len() > 64
}

/// The bytes that entries of these lengths take in a listpack.
fn listpack_size(lengths: &mut dyn Iterator<Item = usize>) -> u64 {
    lengths.map(|length| length as u64 + 2).sum::<u64>()
}

/// jemalloc's size classes: four between consecutive powers of two.
fn allocation_size(bytes: u64) -> u64 {
    let step = if bytes <= 1_024 { 8 } else { bytes.next_power_of_two() / 8 };
    bytes.next_multiple_of(step)
}
