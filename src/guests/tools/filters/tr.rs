//! `tr [-cds] set1 [set2]`: translates, deletes or squeezes characters.

use podlab_guest_common::escape::unescape;
use podlab_guest_common::escaped_bytes;
use podlab_machine::image::executable::Flavour;

use super::invocation::Invocation;
use super::{Demand, Filter, Profile};

#[derive(Clone, Debug)]
pub(crate) struct Tr {
    /// The first set.
    pub(crate) from: Vec<char>,
    /// The second set.
    pub(crate) to: Vec<char>,
    /// `-c`: the first set is every character that it does not list.
    pub(crate) is_inverted: bool,
    /// `-d`
    pub(crate) deletes: bool,
    /// `-s`
    pub(crate) squeezes: bool,
    /// The last character written, if its repeats are to be dropped.
    pub(crate) squeezed: Option<char>,
}

impl Tr {
    /// The position of a character in the first set.
    fn position(&self, c: char) -> Option<usize> {
        match (self.from.iter().position(|member| *member == c), self.is_inverted) {
            (position, false) => position,
            (Some(_), true) => None,
            // All of a complement maps to the last character of the second set.
            (None, true) => Some(usize::MAX),
        }
    }

    /// What is written for a character, if anything.
    fn translate(&mut self, c: char) -> Option<char> {
        let position = self.position(c);
        let translated = match position {
            Some(_) if self.deletes => return None,
            // A second set that is too short is padded with its last character.
            Some(at) => self.to.get(at).or(self.to.last()).copied().unwrap_or(c),
            None => c,
        };

        // With `-d` the first set is deleted, so the second says what to squeeze.
        let is_listed = if self.deletes { self.to.contains(&c) } else { position.is_some() };
        let is_squeezed = self.squeezes && is_listed;
        if is_squeezed && self.squeezed == Some(translated) {
            return None;
        }
        self.squeezed = is_squeezed.then_some(translated);
        Some(translated)
    }
}

impl Filter for Tr {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let letters = invocation.options("").letters;
        // The operands are sets, not files.
        let sets = std::mem::take(&mut invocation.inputs.files);
        check_sets(&sets, &letters).map_err(|text| invocation.misuse(&text))?;

        let is_gnu = invocation.flavour == Flavour::Gnu;
        let from = expand_set(&sets[0], is_gnu)?;
        let to = sets.get(1).map(|set| expand_set(set, is_gnu)).transpose()?;
        if to.as_ref().is_some_and(Vec::is_empty) && !from.is_empty() && !letters.contains('d') {
            let gnu = "when not truncating set1, string2 must be non-empty";
            return Err(if is_gnu { gnu } else { "STRING2 cannot be empty" }.to_owned());
        }

        Ok(Self {
            from,
            to: to.unwrap_or_default(),
            is_inverted: letters.contains(['c', 'C']),
            deletes: letters.contains('d'),
            squeezes: letters.contains('s'),
            squeezed: None,
        })
    }

    fn profile(&self) -> Profile {
        Profile::COPY
    }

    fn on_input(&mut self, bytes: &[u8], out: &mut Vec<u8>) -> Demand {
        let text = escaped_bytes::decode(bytes);
        let translated: String = text.chars().filter_map(|c| self.translate(c)).collect();
        escaped_bytes::encode(translated.as_bytes(), out);
        Demand::More
    }
}

fn check_sets(sets: &[String], letters: &str) -> Result<(), String> {
    let (wanted, job) = match (letters.contains('d'), letters.contains('s')) {
        (false, false) => (2..=2, "translating"),
        (true, true) => (2..=2, "both deleting and squeezing repeats"),
        (true, false) => (1..=1, ""),
        (false, true) => (1..=2, ""),
    };
    match sets {
        _ if wanted.contains(&sets.len()) => Ok(()),
        [] => Err("missing operand".to_owned()),
        [only] => {
            Err(format!("missing operand after '{only}'\nTwo strings must be given when {job}."))
        }
        [_, extra] => Err(format!(
            "extra operand '{extra}'\nOnly one string may be given when deleting without squeezing repeats."
        )),
        _ => Err(format!("extra operand '{}'", sets[*wanted.end()])),
    }
}

/// Lists the characters of a set that has ranges (`a-z`), classes (`[:upper:]`) or escapes.
fn expand_set(set: &str, is_gnu: bool) -> Result<Vec<char>, String> {
    let set = unescape(set, false).0;
    let chars: Vec<char> = set.chars().collect();
    let mut out = Vec::new();
    let mut at = 0;

    while at < chars.len() {
        if let Some((class, length)) = character_class(&chars[at..]) {
            out.extend(class);
            at += length;
            continue;
        }
        at += match chars[at..] {
            [first, '-', last, ..] if first > last && is_gnu => {
                return Err(format!(
                    "range-endpoints of '{first}-{last}' are in reverse collating sequence order"
                ));
            }
            [first, '-', last, ..] => {
                out.extend(first..=last);
                3
            }
            // The last character of the second set is repeated anyway.
            ['[', repeated, '*', ']'] if is_gnu => {
                out.push(repeated);
                4
            }
            ['[', _, '*', ..] if is_gnu && chars[at..].contains(&']') => {
                return Err(
                    "podlab models [x*] only at the end of a set, and without a count".into()
                );
            }
            _ => {
                out.push(chars[at]);
                1
            }
        };
    }
    Ok(out)
}

/// Expands a class such as `[:alpha:]`, and also returns the length of its notation.
fn character_class(chars: &[char]) -> Option<(Vec<char>, usize)> {
    let name: String = chars.strip_prefix(&['[', ':'])?.iter().take_while(|c| **c != ':').collect();
    let is_in: fn(&char) -> bool = match name.as_str() {
        "upper" => char::is_ascii_uppercase,
        "lower" => char::is_ascii_lowercase,
        "digit" => char::is_ascii_digit,
        "xdigit" => char::is_ascii_hexdigit,
        "graph" => char::is_ascii_graphic,
        "alpha" => char::is_ascii_alphabetic,
        "alnum" => char::is_ascii_alphanumeric,
        "punct" => char::is_ascii_punctuation,
        "space" => |c| matches!(c, ' ' | '\t'..='\r'),
        "cntrl" => char::is_ascii_control,
        "blank" => |c| matches!(c, ' ' | '\t'),
        "print" => |c| matches!(c, ' '..='~'),
        _ => return None,
    };
    let members = ('\0'..='\x7f').filter(is_in).collect();
    Some((members, name.len() + "[::]".len()))
}
