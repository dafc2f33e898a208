//! Finds withheld values in a text by their words, so that quoting, escaping, URL encoding and
//! folded lines make no difference.

use std::cmp::Reverse;
use std::ops::Range;

use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_import::Withheld;

/// A shorter word is part of another by chance.
const FRAGMENT_MIN: usize = 5;
/// From this length on, a word that mixes cases and digits is taken for encoded data.
const ENCODED_MIN: usize = 8;

#[derive(Default)]
pub(crate) struct Search {
    /// By their first word, the longest first.
    values: SortedMap<String, Vec<Sought>>,
    /// The words of all values, in lower case.
    words: SortedSet<String>,
}

struct Sought {
    withheld: Withheld,
    words: Vec<String>,
}

impl Search {
    pub(crate) fn new(all: Vec<Withheld>) -> Self {
        let mut search = Self::default();
        for withheld in all {
            let value = &withheld.value;
            let words = Vec::from_iter(words_in(value).into_iter().map(|at| value[at].to_owned()));
            search.words.extend(words.iter().map(|word| word.to_lowercase()));
            if let Some(first) = words.first() {
                search.values.entry(first.clone()).or_default().push(Sought { withheld, words });
            }
        }

        for values in search.values.values_mut() {
            values.stable_sort_by_key(|value| Reverse(value.words.len()));
        }
        search
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.values.is_empty()
    }

    /// Returns the places of the values that `counts` accepts there, in order.
    pub(crate) fn places_in(
        &self,
        text: &str,
        counts: &dyn Fn(&Withheld, Range<usize>) -> bool,
    ) -> Vec<(Range<usize>, &Withheld)> {
        let words = words_in(text);
        let mut places = Vec::new();
        let mut done = 0;

        for (index, first) in words.iter().enumerate() {
            if first.start < done {
                continue;
            }
            let mut candidates = self.values.get(&text[first.clone()]).into_iter().flatten();
            let found = candidates.find_map(|sought| {
                let place = sought.place_at(text, &words[index..])?;
                let place = place.start.max(done)..place.end;
                counts(&sought.withheld, place.clone()).then_some((place, &sought.withheld))
            });
            if let Some((place, withheld)) = found {
                done = place.end;
                places.push((place, withheld));
            }
        }
        places
    }

    /// Whether a word is one of a value, a piece of such a word, or has one in it.
    pub(crate) fn has_trace_in(&self, word: &str) -> bool {
        let word = word.to_lowercase();
        let overlaps = |own: &String| {
            own.len().min(word.len()) >= FRAGMENT_MIN && (own.contains(&word) || word.contains(own))
        };
        self.words.contains(&word) || self.words.iter().any(overlaps)
    }
}

impl Sought {
    /// Its place, if `words` of the text begin with its own.
    fn place_at(&self, text: &str, words: &[Range<usize>]) -> Option<Range<usize>> {
        let words = words.get(..self.words.len())?;
        if words.iter().zip(&self.words).any(|(at, own)| text[at.clone()] != *own) {
            return None;
        }

        // The value may begin or end with signs.
        let value = &self.withheld.value;
        let lead = &value[..value.find(self.words.first()?)?];
        let tail = value.rsplit_once(self.words.last()?)?.1;
        let (start, end) = (words.first()?.start, words.last()?.end);
        let start = text[..start].strip_suffix(lead).map_or(start, str::len);
        Some(start..if text[end..].starts_with(tail) { end + tail.len() } else { end })
    }
}

/// The runs of letters and digits, without escapes such as `\n` and `%2F`. A run ends where ASCII
/// meets another script.
pub(crate) fn words_in(text: &str) -> Vec<Range<usize>> {
    let mut words: Vec<Range<usize>> = Vec::new();
    let mut escape_end = 0;
    for (at, sign) in text.char_indices() {
        match &text.as_bytes()[at..] {
            [b'\\', b'n' | b'r' | b't', ..] => escape_end = at + 2,
            [b'%', b'2'..=b'7', low, ..] if low.is_ascii_hexdigit() => escape_end = at + 3,
            _ => {}
        }
        if at < escape_end || !sign.is_alphanumeric() {
            continue;
        }

        let end = at + sign.len_utf8();
        match words.last_mut() {
            Some(word)
                if word.end == at && text.as_bytes()[at - 1].is_ascii() == sign.is_ascii() =>
            {
                word.end = end;
            }
            _ => words.push(at..end),
        }
    }
    words
}

/// Whether a text has these words, and not only as a part of longer ones.
pub(crate) fn has_words(text: &str, words: &str) -> bool {
    let is_of_word = |sign: char| sign.is_ascii_alphanumeric();
    text.match_indices(words).any(|(start, _)| {
        !text[..start].ends_with(is_of_word) && !text[start + words.len()..].starts_with(is_of_word)
    })
}

/// Whether a word looks like base64 or a hash. A command may print a value in any encoding.
pub(crate) fn looks_encoded(word: &str) -> bool {
    let count = |is_of_class: fn(&u8) -> bool| word.bytes().filter(is_of_class).count();
    let (upper, lower) = (count(u8::is_ascii_uppercase), count(u8::is_ascii_lowercase));
    let digits = count(u8::is_ascii_digit);

    // `CrashLoopBackOff` has fewer capitals, and the hash in a Pod's name is shorter.
    let is_base64 = lower > 0 && upper > 0 && (digits > 0 || upper * 3 > word.len());
    let is_hash = digits > 0 && word.len() >= 2 * ENCODED_MIN;
    word.len() >= ENCODED_MIN && (is_base64 || is_hash)
}
