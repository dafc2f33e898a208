//! Says what is plainly harmless: common words, small numbers, and names that the lesson has anyway.

use podlab_engine::SortedSet;
use podlab_model::time::Timestamp;

use super::names::{Holds, is_among, is_setting_name};
use crate::placeholders::is_placeholder;

const COMMON_WORDS: &str = include_str!("words.txt");
const UNITS: &str = "ns us ms s m h d w b k kb ki kib mb mi mib g gb gi gib t ti";
/// What may stand between the words of a path, a host name, a pattern or a reference to a variable.
const JOINERS: [char; 11] = ['/', '.', '$', '%', '*', '+', '(', ')', '{', '}', '#'];
/// A version has so many numbers and digits at most. An address or a code has more.
const NUMBERS_MAX: usize = 3;
const DIGITS_MAX: usize = 5;

pub(super) struct Vocabulary {
    common: SortedSet<&'static str>,
    /// The names of objects, containers, variables and keys, and the ports and addresses.
    names: SortedSet<String>,
    /// The variables that the script at hand sets or reads.
    pub(super) variables: SortedSet<String>,
}

impl Vocabulary {
    pub(super) fn new() -> Self {
        let lines = COMMON_WORDS.lines().filter(|line| !line.starts_with("# "));
        Self {
            common: lines.flat_map(str::split_whitespace).collect(),
            names: SortedSet::new(),
            variables: SortedSet::new(),
        }
    }

    pub(super) fn learn(&mut self, name: &str) {
        if !self.names.contains(name) {
            self.names.extend(name.split(['/', '.', ':']).chain([name]).map(str::to_owned));
        }
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.names.iter().map(String::as_str)
    }

    pub(super) fn is_name(&self, word: &str) -> bool {
        self.names.contains(word) || self.variables.contains(word)
    }

    fn has(&self, word: &str) -> bool {
        // `Debug` and `DEBUG` are words; `dEbUg` was made to be hard to guess.
        let is_usual_case = !word.bytes().skip(1).any(|it| it.is_ascii_uppercase())
            || !word.bytes().any(|it| it.is_ascii_lowercase());

        self.is_name(word)
            || is_placeholder(word)
            || self.common.contains(word)
            || is_usual_case && self.common.contains(word.to_ascii_lowercase().as_str())
    }

    /// `chunk` has no blanks.
    pub(super) fn is_harmless(&self, chunk: &str) -> bool {
        if self.has(chunk) || is_option(chunk) || chunk.parse::<Timestamp>().is_ok() {
            return true;
        }
        if !chunk.contains(char::is_alphanumeric) {
            return chunk.len() <= 3 || chunk.chars().all(|it| chunk.starts_with(it));
        }

        // After a colon comes a port. Anything else may be the password of `user:password`.
        let mut tails = chunk.split(':').skip(1);
        if tails.any(|tail| tail.starts_with(char::is_alphabetic)) {
            return false;
        }

        let pieces = chunk.trim_end_matches(['!', '?']).split([':', ',']);
        let words = pieces.filter(|piece| !self.has(piece)).flat_map(|piece| piece.split(JOINERS));
        let mut numbers = Vec::new();
        for word in words.filter(|word| !word.is_empty()) {
            if word.len() <= 3 && word.bytes().all(|it| it.is_ascii_digit()) {
                numbers.push(word);
            } else if !self.is_harmless_word(word) {
                return false;
            }
        }
        numbers.len() <= NUMBERS_MAX && numbers.concat().len() <= DIGITS_MAX
    }

    fn is_harmless_word(&self, word: &str) -> bool {
        // `db-new`, `web-0`.
        let is_half = |half: &str| {
            let is_digit = half.len() == 1 && half.parse::<u8>().is_ok();
            half.is_empty()
                || is_digit
                || self.has(half) && Holds::by_name(half) != Holds::Credential
        };
        let is_pair = word
            .rsplit_once(['-', '_'])
            .is_some_and(|(first, second)| is_half(first) && is_half(second));

        self.has(word) || is_amount(word.trim_start_matches(['-', 'v'])) || is_pair
    }
}

/// A number that is small or round, with or without a unit.
fn is_amount(word: &str) -> bool {
    let digits = word.trim_end_matches(|it: char| it.is_ascii_alphabetic());
    let unit = word[digits.len()..].to_ascii_lowercase();
    let Ok(number) = digits.parse::<u32>() else { return false };

    let is_round = digits.trim_end_matches('0').len() <= 2 || number.is_power_of_two();
    match unit.as_str() {
        "" => digits.len() <= 3 || is_round,
        unit => is_among(unit, UNITS) && (digits.len() <= 4 || is_round),
    }
}

/// `--dry-run`, `-euo`, `-Xmx512m`; but not mysql's `-pPASSWORD`.
fn is_option(chunk: &str) -> bool {
    let Some(rest) = chunk.strip_prefix('-') else { return false };
    if let Some(name) = rest.strip_prefix('-') {
        return !name.starts_with('-') && is_setting_name(name);
    }
    if let Some(size) = ["Xmx", "Xms", "Xss"].iter().find_map(|name| rest.strip_prefix(name)) {
        return is_amount(size);
    }

    let letters = rest.trim_end_matches('-');
    let letters_max = if letters.starts_with(['p', 'P', 'w']) { 1 } else { 4 };
    letters.len() <= letters_max && letters.bytes().all(|it| it.is_ascii_alphabetic())
}
