//! What stands in the lesson in place of a private value.

use serde_json::Value;

use podlab_engine::SortedMap;

use crate::dump::Dump;
use crate::json;

const PREFIX: &str = "placeholder-";
/// With a longer number it is not one of podlab's.
const DIGITS_MAX: usize = 6;

/// Equal values get the same placeholder, and different ones different placeholders. They are
/// numbered in the order in which they are met, so a number tells nothing about its value.
pub(crate) struct Placeholders {
    numbers: SortedMap<String, usize>,
    /// The highest number that the dump has already.
    taken: usize,
}

impl Placeholders {
    pub(crate) fn for_dump(dump: &mut Dump) -> Self {
        Self::for_objects(dump.objects.values_mut())
    }

    pub(crate) fn for_objects<'o>(objects: impl Iterator<Item = &'o mut Value>) -> Self {
        let mut taken = 0;
        for object in objects {
            json::visit_strings(object, "", &mut |_, text| {
                taken = numbers_in(text).fold(taken, usize::max);
            });
        }
        Self { numbers: SortedMap::new(), taken }
    }

    /// Blanks around the value stay: a line feed at the end of a password may be the trouble.
    pub(crate) fn replace(&mut self, text: &str) -> String {
        let value = text.trim();
        if value.is_empty() || is_placeholder(value) {
            return text.to_owned();
        }

        let next = self.taken + self.numbers.len() + 1;
        let number = self.numbers.entry(value.to_owned()).or_insert(next);
        text.replacen(value, &format!("{PREFIX}{number}"), 1)
    }
}

fn number(digits: &str) -> Option<usize> {
    digits.parse().ok().filter(|_| digits.len() <= DIGITS_MAX)
}

fn numbers_in(text: &str) -> impl Iterator<Item = usize> {
    let tails = text.split(PREFIX).skip(1);
    tails.filter_map(|tail| number(tail.split(|it: char| !it.is_ascii_digit()).next()?))
}

pub(crate) fn is_placeholder(text: &str) -> bool {
    text.strip_prefix(PREFIX).and_then(number).is_some()
}

pub(crate) fn has_placeholder(text: &str) -> bool {
    numbers_in(text).next().is_some()
}
