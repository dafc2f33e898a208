//! The values of an object, as bytes. Numbers are big-endian, so that similar ones begin alike.

use super::fields::Visitor;
use crate::time::Timestamp;

/// As a visitor it takes the values and leaves empty ones.
#[derive(Clone, Debug, Default)]
pub(super) struct Values {
    bytes: Vec<u8>,
    ends: Vec<usize>,
}

impl Values {
    pub(super) fn clear(&mut self) {
        self.bytes.clear();
        self.ends.clear();
    }

    pub(super) fn push(&mut self, value: &[u8]) {
        self.bytes.extend_from_slice(value);
        self.ends.push(self.bytes.len());
    }

    /// Makes the last value longer.
    pub(super) fn extend_last(&mut self, rest: &[u8]) {
        self.ends.pop();
        self.push(rest);
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &[u8]> {
        let mut start = 0;
        self.ends.iter().map(move |end| &self.bytes[std::mem::replace(&mut start, *end)..*end])
    }
}

impl Visitor for Values {
    fn text(&mut self, text: &mut String) {
        self.push(text.as_bytes());
        text.clear();
    }

    fn time(&mut self, time: &mut Timestamp) {
        let time = std::mem::replace(time, Timestamp::UNIX_EPOCH);
        self.push(&time.as_second().to_be_bytes());
        if time.subsec_nanosecond() != 0 {
            self.extend_last(&time.subsec_nanosecond().to_be_bytes());
        }
    }

    fn count(&mut self, count: &mut i32) {
        self.push(&std::mem::take(count).to_be_bytes());
    }
}

/// Puts values back into an object like the one that they were taken from.
pub(super) struct Restorer<I>(pub(super) I);

impl<'a, I: Iterator<Item = &'a [u8]>> Restorer<I> {
    fn next(&mut self) -> &'a [u8] {
        self.0.next().expect("an object has as many values as its template")
    }
}

impl<'a, I: Iterator<Item = &'a [u8]>> Visitor for Restorer<I> {
    fn text(&mut self, text: &mut String) {
        *text = str::from_utf8(self.next()).expect("it was a text").to_owned();
    }

    fn time(&mut self, time: &mut Timestamp) {
        let (seconds, rest) = self.next().split_first_chunk().expect("it was a time");
        let nanos = rest.first_chunk().map_or(0, |nanos| i32::from_be_bytes(*nanos));
        *time = Timestamp::new(i64::from_be_bytes(*seconds), nanos).expect("it was a time");
    }

    fn count(&mut self, count: &mut i32) {
        *count = i32::from_be_bytes(self.next().try_into().expect("it was a count"));
    }
}
