//! The associative arrays of awk, and the iteration order of `for (k in a)`.
//!
//! POSIX leaves the order unspecified, but scripts can observe it. For small arrays it follows the
//! hash tables of the two implementations (mawk `hash.c` and `array.c`; busybox `editors/awk.c`,
//! `hashidx`). mawk's moving of the last used element to the front of its bucket is not modelled.

use std::cmp::Reverse;
use std::sync::Arc;

use podlab_engine::{Sort, SortedMap, fnv};
use podlab_machine::image::executable::Flavour;

use super::value::Value;

/// mawk's initial bucket count, and the elements per bucket at which it doubles.
const MAWK_BUCKETS: u32 = 64;
const MAWK_LOAD_FACTOR_MAX: usize = 12;
/// busybox's bucket counts, and the elements per bucket at which it takes the next.
const BUSYBOX_BUCKETS: [u32; 6] = [61, 251, 1_021, 4_093, 16_381, 65_521];
const BUSYBOX_LOAD_FACTOR_MAX: usize = 10;

/// The estimated memory of an element, besides the texts of its key and value.
const ELEMENT_OVERHEAD: usize = 64;

#[derive(Clone, Debug)]
struct Element {
    /// Counts up with each new key.
    sequence: u64,
    value: Value,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Array {
    values: SortedMap<Arc<str>, Element>,
    last_sequence: u64,
    /// Estimated memory use.
    pub(super) bytes: usize,
}

impl Array {
    pub(super) fn len(&self) -> usize {
        self.values.len()
    }

    pub(super) fn contains_key(&self, key: &str) -> bool {
        self.values.contains_key(key)
    }

    /// In awk, reading an element creates it.
    pub(super) fn get_or_insert(&mut self, key: &Arc<str>) -> Value {
        if let Some(Element { value, .. }) = self.values.get(key) {
            return value.clone();
        }
        self.set(Arc::clone(key), Value::Unset);
        Value::Unset
    }

    pub(super) fn set(&mut self, key: Arc<str>, value: Value) {
        self.bytes += size(&value);
        if let Some(Element { value: old, .. }) = self.values.get_mut(&key) {
            self.bytes -= size(old);
            *old = value;
            return;
        }

        self.last_sequence += 1;
        self.bytes += key.len() + ELEMENT_OVERHEAD;
        self.values.insert(key, Element { sequence: self.last_sequence, value });
    }

    pub(super) fn remove(&mut self, key: &str) {
        if let Some(Element { value, .. }) = self.values.remove(key) {
            self.bytes -= size(&value) + key.len() + ELEMENT_OVERHEAD;
        }
    }

    pub(super) fn clear(&mut self) {
        *self = Self::default();
    }

    /// The keys in the implementation's iteration order, reversed for popping.
    pub(super) fn keys(&self, flavour: Flavour) -> Vec<Arc<str>> {
        let buckets = bucket_count(self.len(), flavour);

        // Bucket by bucket, and within a bucket the newest key first.
        let mut keys = Vec::new();
        for (key, element) in self.values.iter() {
            keys.push((hash(key, flavour) % buckets, Reverse(element.sequence), key));
        }
        keys.stable_sort();
        keys.into_iter().rev().map(|(_, _, key)| Arc::clone(key)).collect()
    }
}

/// The size that the real hash table has grown to with `len` elements.
fn bucket_count(len: usize, flavour: Flavour) -> u32 {
    match flavour {
        Flavour::Gnu => (0..16)
            .map(|doubled| MAWK_BUCKETS << doubled)
            .find(|buckets| *buckets as usize * MAWK_LOAD_FACTOR_MAX >= len)
            .unwrap_or(u32::MAX),
        Flavour::Busybox => BUSYBOX_BUCKETS
            .into_iter()
            .find(|buckets| *buckets as usize * BUSYBOX_LOAD_FACTOR_MAX >= len)
            .unwrap_or(BUSYBOX_BUCKETS[5]),
    }
}

fn size(value: &Value) -> usize {
    match value {
        Value::Text(text) | Value::StrNum(text) => text.len(),
        _ => 0,
    }
}

/// FNV-1a in mawk; `c + 63 * before` in busybox.
fn hash(key: &str, flavour: Flavour) -> u32 {
    match flavour {
        Flavour::Gnu => fnv::hash_32a(key.as_bytes()),
        Flavour::Busybox => key
            .bytes()
            .fold(0, |hash: u32, byte| hash.wrapping_mul(63).wrapping_add(u32::from(byte))),
    }
}
