//! Goes through command lines, scripts and files word by word. Their syntax and the names of their
//! settings stay, so most of them still do what they did.

use super::Redactor;
use super::names::{Holds, is_setting_name};
use super::values::split_setting;

const QUOTES: [char; 2] = ['"', '\''];
/// With the blanks, these end a word.
const PUNCTUATION: &str = "\"'`()[]{}<>;|&,\\";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Syntax {
    Shell,
    /// Any file of settings. A value without quotes may fill the rest of its line.
    File,
}

fn ends_word(letter: char) -> bool {
    letter.is_whitespace() || PUNCTUATION.contains(letter)
}

/// What stands between the quote with which `text` begins and its partner in the same line.
fn quoted(text: &str) -> Option<&str> {
    let quote = text.chars().next().filter(|first| QUOTES.contains(first))?;
    let mut is_escaped = false;

    for (index, letter) in text.char_indices().skip(1).take_while(|(_, it)| *it != '\n') {
        if letter == quote && !is_escaped {
            return Some(&text[1..index]);
        }
        is_escaped = letter == '\\' && !is_escaped;
    }
    None
}

/// Up to the end of the line, or of a statement of nginx.
fn rest_of_statement(text: &str) -> &str {
    let ends = |&(index, letter): &(usize, char)| {
        letter == '\n'
            || letter == ';' && text[index + 1..].chars().next().is_none_or(char::is_whitespace)
    };
    text[..text.char_indices().find(ends).map_or(text.len(), |(index, _)| index)].trim_end()
}

/// The variables of the environment that a script reads. That one is not set may be the trouble.
fn variables_in(script: &str) -> impl Iterator<Item = &str> {
    // Between single quotes, `$` is a letter like any other.
    let tails = script.split('\'').step_by(2).flat_map(|part| part.split('$').skip(1));
    let names = tails.filter_map(|tail| {
        tail.trim_start_matches(['{', '#'])
            .split(|it: char| !it.is_alphanumeric() && it != '_')
            .next()
    });
    names.filter(|name| !name.contains(char::is_lowercase) && is_setting_name(name))
}

/// What the word after this one holds, as in `--password x` or `requirepass x`.
pub(super) fn announced_by(word: &str) -> Holds {
    match Holds::by_name(word) {
        _ if word == "nslookup" => Holds::Host,
        _ if word.contains(['/', '$', '=']) || word.contains(char::is_whitespace) => {
            Holds::Anything
        }
        holds if holds == Holds::Credential || word.starts_with('-') => holds,
        _ => Holds::Anything,
    }
}

impl Redactor {
    /// One item of `command` or `args`. `holds` is what the item before it has announced.
    pub(super) fn argument(&mut self, holds: Holds, text: &str) -> String {
        let is_script = text.trim().contains(char::is_whitespace) || text.contains(['|', '>', '<']);
        let is_option = text.starts_with('-') && split_setting(text).is_some();

        if is_script && !is_option && !holds.may_be_credential() {
            self.text(Syntax::Shell, text)
        } else {
            self.word(holds, text)
        }
    }

    fn word(&mut self, holds: Holds, word: &str) -> String {
        // An option that is only a switch has no value: `--no-auth --port=80`.
        let holds = if word.starts_with("--") { Holds::Anything } else { holds };

        match split_setting(word).filter(|_| holds != Holds::Credential) {
            Some((name, value)) => format!("{name}={}", self.value(Holds::by_name(name), value)),
            None => self.value(holds, word),
        }
    }

    pub(super) fn text(&mut self, syntax: Syntax, text: &str) -> String {
        if syntax == Syntax::Shell {
            self.vocabulary.variables.extend(variables_in(text).map(str::to_owned));
        }

        let mut scan = Scan {
            redactor: self,
            syntax,
            rest: text,
            kept: String::new(),
            holds: Holds::Anything,
            previous: "",
        };
        while let Some(first) = scan.rest.chars().next() {
            scan.step(first);
        }

        let kept = scan.kept;
        self.vocabulary.variables.clear();
        kept
    }
}

struct Scan<'s> {
    redactor: &'s mut Redactor,
    syntax: Syntax,
    rest: &'s str,
    kept: String,
    /// What the next value holds, by the words before it.
    holds: Holds,
    /// The word before it; empty at the beginning of a line.
    previous: &'s str,
}

impl<'s> Scan<'s> {
    fn step(&mut self, first: char) {
        if let Some(inner) = quoted(self.rest) {
            self.copy(1);
            if self.is_named(inner, &self.rest[inner.len() + 1..]) {
                self.copy_name(inner);
            } else {
                self.copy_value(inner);
            }
            return self.copy(1);
        }

        // The `$` of `$(…)` and `${…}` is a word of its own.
        let word = self.rest.split(ends_word).next().unwrap_or(self.rest);
        let opens = word.len() > 1 && self.rest[word.len()..].starts_with(['(', '{']);
        let word = word.strip_suffix('$').filter(|_| opens).unwrap_or(word);

        if matches!(word, "=" | ":" | ":=" | "-") {
            return self.copy(word.len());
        } else if first == ':' && self.kept.ends_with(QUOTES) {
            return self.copy(1);
        } else if !word.is_empty() {
            return self.word(word);
        }

        if first == '\n' {
            self.previous = "";
        }
        // In a file, a credential may stand below its name.
        let goes_on = self.syntax == Syntax::File && self.holds == Holds::Credential;
        if "\n;|&".contains(first) && !goes_on && !self.kept.ends_with('\\') {
            self.holds = Holds::Anything;
        }
        self.copy(first.len_utf8());
    }

    fn word(&mut self, word: &'s str) {
        let name = word.trim_suffix(':');
        let is_credential = self.holds == Holds::Credential && !word.starts_with("--");
        let is_variable = self.previous.ends_with('$');

        if self.is_named(name, &self.rest[name.len()..]) {
            self.copy_name(name);
        } else if is_credential && self.syntax == Syntax::File {
            self.copy_value(rest_of_statement(self.rest));
        } else if is_credential {
            self.copy_value(word);
        } else if let Some((name, value)) = self.setting(word) {
            self.copy_name(name);
            self.copy(word.len() - name.len() - value.len());
            if !value.is_empty() {
                let is_open = self.syntax == Syntax::File && self.holds == Holds::Credential;
                self.copy_value(if is_open { rest_of_statement(self.rest) } else { value });
            }
        } else if matches!(self.previous, "for" | "read") && self.is_assigned(word) {
            self.copy_name(word);
        } else {
            if word.starts_with("--") {
                self.holds = Holds::Anything;
            }
            self.copy_value(word);
            self.holds = if is_variable { Holds::Anything } else { announced_by(word) };
        }
    }

    /// `name=value`, or the inside of `${name:-value}`.
    fn setting(&self, word: &'s str) -> Option<(&'s str, &'s str)> {
        let with_default = word.split_once(":-").filter(|_| self.previous.ends_with('$'));
        let goes_on = self.rest[word.len()..].starts_with(['"', '\'', '$']);
        let without_value = word.strip_suffix('=').filter(|_| goes_on).map(|name| (name, ""));

        let other = with_default.or(without_value);
        other.filter(|(name, _)| is_setting_name(name)).or_else(|| split_setting(word))
    }

    /// Whether the word after `for` or `read` is a variable, and not prose.
    fn is_assigned(&self, word: &str) -> bool {
        let after = self.rest[word.len()..].trim_start_matches(' ');
        is_setting_name(word) && (after.starts_with("in ") || after.starts_with(';'))
    }

    /// Whether it is the name in `name: value`, `"name":value` or `name = value`.
    fn is_named(&self, name: &str, after: &str) -> bool {
        let is_value = self.holds == Holds::Credential && !self.previous.is_empty();
        let is_nested = self.kept.trim_end_matches([' ', '"']).ends_with('{');

        (after.starts_with(':') || after.starts_with(" = "))
            && is_setting_name(name)
            && (!is_value || is_nested)
    }

    fn copy(&mut self, length: usize) {
        let (copied, rest) = self.rest.split_at(length);
        self.kept += copied;
        self.rest = rest;
    }

    fn copy_name(&mut self, name: &'s str) {
        // What is nested in a credential is one too.
        if self.holds != Holds::Credential || name.starts_with("--") {
            self.holds = Holds::by_name(name);
        }
        self.redactor.vocabulary.variables.insert(name.to_owned());
        self.previous = name;
        self.copy(name.len());
    }

    fn copy_value(&mut self, value: &'s str) {
        self.kept += &self.redactor.value(self.holds, value);
        self.rest = &self.rest[value.len()..];
        self.holds = Holds::Anything;
        self.previous = value;
    }
}
