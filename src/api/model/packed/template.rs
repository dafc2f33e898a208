//! An object without its values, against which similar objects are stored.
//!
//! The differences are one record for each value that differs from that of the first object: the
//! number of equal values before it, the length of the prefix that both share, the length of the
//! rest, and the rest. Numbers are LEB128.

use std::sync::Arc;

use super::fields;
use super::values::{Restorer, Values};
use crate::{Kind, Object};

#[derive(Debug)]
pub(super) struct Template {
    emptied: Object,
    values: Values,
}

impl Template {
    pub(super) fn new(emptied: Object, values: Values) -> Self {
        Self { emptied, values }
    }

    pub(super) fn kind(&self) -> Kind {
        self.emptied.kind()
    }

    pub(super) fn fits(&self, emptied: &Object) -> bool {
        match (&self.emptied, emptied) {
            // Specs are large and shared between revisions, so their addresses are compared.
            (Object::Deployment(own), Object::Deployment(other)) => {
                is_same(&own.spec, &other.spec)
                    && own.status == other.status
                    && own.metadata == other.metadata
            }
            (Object::ReplicaSet(own), Object::ReplicaSet(other)) => {
                is_same(&own.spec, &other.spec)
                    && own.status == other.status
                    && own.metadata == other.metadata
            }
            (own, other) => own == other,
        }
    }

    /// `values` must be those of an object that [fits](Self::fits).
    pub(super) fn write_differences(&self, values: &Values, out: &mut Vec<u8>) {
        let mut equal = 0;
        for (own, value) in self.values.iter().zip(values.iter()) {
            let prefix = common_prefix(own, value);
            if prefix == own.len() && prefix == value.len() {
                equal += 1;
                continue;
            }

            for number in [std::mem::take(&mut equal), prefix, value.len() - prefix] {
                write_number(number, out);
            }
            out.extend_from_slice(&value[prefix..]);
        }
    }

    pub(super) fn restore(&self, mut differences: &[u8]) -> Object {
        let mut own = self.values.iter();
        let mut values = Values::default();
        while !differences.is_empty() {
            let [equal, prefix, length] = std::array::from_fn(|_| read_number(&mut differences));
            for value in own.by_ref().take(equal) {
                values.push(value);
            }
            values
                .push(&own.next().expect("the differences were made with this template")[..prefix]);
            values.extend_last(differences.split_off(..length).expect("a record is whole"));
        }
        for value in own {
            values.push(value);
        }

        let mut object = self.emptied.clone();
        fields::visit(&mut object, &mut Restorer(values.iter()));
        object
    }
}

fn is_same<T>(one: &Option<Arc<T>>, other: &Option<Arc<T>>) -> bool {
    one.as_ref().map(Arc::as_ptr) == other.as_ref().map(Arc::as_ptr)
}

fn common_prefix(one: &[u8], other: &[u8]) -> usize {
    let words = one.as_chunks::<8>().0.iter().zip(other.as_chunks::<8>().0);
    let start = 8 * words.take_while(|(one, other)| one == other).count();
    start + one[start..].iter().zip(&other[start..]).take_while(|(one, other)| one == other).count()
}

fn write_number(mut number: usize, out: &mut Vec<u8>) {
    while number >= 0x80 {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}

fn read_number(bytes: &mut &[u8]) -> usize {
    let byte = usize::from(*bytes.split_off_first().expect("a record is whole"));
    if byte < 0x80 { byte } else { byte & 0x7f | read_number(bytes) << 7 }
}
