//! What stands in the lesson in place of a private value.

use serde_json::Value;

use podlab_engine::{Sort, SortedMap, SortedSet};

use crate::dump::Dump;
use crate::json;

const PREFIX: &str = "placeholder-";
/// With a longer number it is not one of podlab's.
const DIGITS_MAX: usize = 6;

/// Equal values get the same placeholder, and different ones different placeholders. They are
/// numbered in the order in which they are met, so a number tells nothing about its value.
#[derive(Default)]
pub(crate) struct Placeholders {
    numbers: SortedMap<String, usize>,
    /// The highest number that the dump has already.
    taken: usize,
    /// The values that stood in a Secret, or where a credential belongs.
    credentials: SortedSet<String>,
    /// Whether a value that has no placeholder yet stays as it is.
    is_closed: bool,
}

/// A value that the allow-list does not keep.
pub struct Withheld {
    pub value: String,
    pub placeholder: String,
    /// Whether it stood in a Secret, or where a credential belongs.
    pub is_credential: bool,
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
        Self { taken, ..Self::default() }
    }

    /// Blanks around the value stay: a line feed at the end of a password may be the trouble.
    pub(crate) fn replace(&mut self, text: &str) -> String {
        let value = text.trim();
        let is_kept = self.is_closed && !self.numbers.contains_key(value);
        if value.is_empty() || is_placeholder(value) || is_kept {
            return text.to_owned();
        }

        let next = self.taken + self.numbers.len() + 1;
        let number = self.numbers.entry(value.to_owned()).or_insert(next);
        text.replacen(value, &format!("{PREFIX}{number}"), 1)
    }

    pub(crate) fn replace_credential(&mut self, text: &str) -> String {
        self.credentials.insert(text.trim().to_owned());
        self.replace(text)
    }

    /// In the order in which they were met.
    pub(crate) fn withheld(&self) -> Vec<Withheld> {
        let mut numbered = Vec::from_iter(&self.numbers);
        numbered.stable_sort_by_key(|(_, number)| **number);
        let withheld = numbered.into_iter().map(|(value, number)| Withheld {
            value: value.clone(),
            placeholder: format!("{PREFIX}{number}"),
            is_credential: self.credentials.contains(value),
        });
        withheld.collect()
    }

    /// From now on, only the values so far that `is_private` accepts are replaced.
    pub(crate) fn close(&mut self, is_private: &dyn Fn(&Withheld) -> bool) {
        let values = self.withheld().into_iter().filter(is_private).map(|withheld| withheld.value);
        self.numbers = values.zip(self.taken + 1..).collect();
        self.is_closed = true;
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
