//! vim's patterns, translated for `podlab_guest_regex`. Source: `:help pattern`.
//!
//! **Not modelled.** Looking around, and what needs the editor's state: `\@`, `\&`, `\%V`.

use std::iter::Peekable;
use std::ops::Range;
use std::str::Chars;

use podlab_guest_regex::{Budget, Captures, PatternError, Regex, Syntax};

use super::error::{Error, Outcome};
use crate::glyph::string;
use crate::text::{Position, Text, at};

/// How many more lines a pattern with `\n` sees. podlab's own limit.
const LINES_AHEAD: usize = 50;
/// The bytes of a compiled pattern, which bound the time for each character.
pub(crate) const COMPILED_MAX: usize = 200_000;

#[derive(Clone, Debug)]
pub(super) struct Pattern {
    regex: Regex,
    spans_lines: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Match {
    pub(super) start: Position,
    pub(super) end: Position,
    /// The whole match, and then `\1` to `\9`; empty unless they were asked for.
    pub(super) groups: Vec<String>,
}

/// Which characters are special without a backslash: `\V`, `\M`, `\m` and `\v`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Magic {
    None,
    Little,
    Normal,
    Very,
}

struct Translator<'a> {
    source: Peekable<Chars<'a>>,
    out: String,
    magic: Magic,
    /// Whether a branch begins here, where `^` is special and `*` is not.
    is_at_start: bool,
    groups: usize,
    depth: usize,
    ignores_case: bool,
    spans_lines: bool,
}

impl Pattern {
    /// `~` stands for `last_replacement`.
    pub(super) fn new(
        source: &str,
        ignores_case: bool,
        last_replacement: Option<&str>,
    ) -> Outcome<Self> {
        let mut translator = Translator {
            source: source.chars().peekable(),
            out: String::new(),
            magic: Magic::Normal,
            is_at_start: true,
            groups: 0,
            depth: 0,
            ignores_case,
            spans_lines: false,
        };
        while let Some(letter) = translator.source.next() {
            translator.item(letter, last_replacement)?;
        }
        if translator.depth > 0 {
            return Err(Error::UnmatchedOpening);
        }

        let flags = if translator.ignores_case { "(?mi)" } else { "(?m)" };
        let translated = format!("{flags}{}", translator.out);
        let regex = Regex::with_size_limit(&translated, Syntax::Vim, COMPILED_MAX);
        let regex = regex.map_err(|error| match error {
            PatternError::NoSuchGroup => Error::IllegalReference,
            _ => Error::InvalidPattern(source.to_owned()),
        })?;
        Ok(Self { regex, spans_lines: translator.spans_lines })
    }

    /// What it costs to search a line, besides the steps of backtracking.
    pub(super) fn work(&self, text: &Text, index: usize) -> u64 {
        let last = if self.spans_lines { text.last().min(index + LINES_AHEAD) } else { index };
        (index..=last).map(|line| text.line(line).len() as u64 + 8).sum()
    }

    /// At most `limit` matches that begin in the line of `from`, and not before it.
    pub(super) fn matches(
        &self,
        text: &Text,
        from: Position,
        limit: usize,
        has_groups: bool,
        budget: &mut Budget,
    ) -> Outcome<Vec<Match>> {
        let line = text.line(from.line);
        let mut haystack = string(line);
        let line_end = haystack.len();
        if self.spans_lines {
            for index in from.line + 1..text.len().min(from.line + 1 + LINES_AHEAD) {
                haystack.push('\n');
                haystack.extend(text.line(index).iter());
            }
            haystack.push('\n');
        }

        let mut place = Place { haystack: &haystack, offset: 0, position: at(from.line, 0) };
        let mut offset: usize = line.iter().take(from.column).map(|letter| letter.len_utf8()).sum();
        let mut previous_end = None;
        let mut found = Vec::new();
        let mut search = self.regex.search(&haystack, budget);
        while found.len() < limit
            && let Some(captures) = search.first_from(offset).map_err(|_| Error::TooMuchWork)?
            && let whole = captures.whole()
            && whole.start <= line_end
        {
            let start = captures.named("start").map_or(whole.start, |it| it.start);
            let end = captures.named("end").map_or(whole.end, |it| it.start).max(start);
            if previous_end == Some(end) {
                // An empty match where the last one ended does not count.
                offset += haystack[offset..].chars().next().map_or(1, char::len_utf8);
            } else {
                let groups =
                    if has_groups { groups(&captures, &haystack, start..end) } else { Vec::new() };
                found.push(Match {
                    start: place.advance(start, text),
                    end: place.advance(end, text),
                    groups,
                });
                previous_end = Some(end);
                offset = end;
            }
            if offset >= line_end + usize::from(self.spans_lines) {
                break;
            }
        }
        Ok(found)
    }
}

fn groups(captures: &Captures<'_>, haystack: &str, whole: Range<usize>) -> Vec<String> {
    let numbered =
        ["g1", "g2", "g3", "g4", "g5", "g6", "g7", "g8", "g9"].map(|name| captures.named(name));
    std::iter::once(Some(whole))
        .chain(numbered)
        .map(|group| group.map_or("", |range| &haystack[range]).to_owned())
        .collect()
}

/// Turns rising offsets into positions.
struct Place<'a> {
    haystack: &'a str,
    offset: usize,
    position: Position,
}

impl Place<'_> {
    fn advance(&mut self, offset: usize, text: &Text) -> Position {
        for _ in self.haystack[self.offset..offset].chars() {
            let Position { line, column } = self.position;
            if column < text.line(line).len() {
                self.position.column += 1;
            } else if line < text.last() {
                self.position = at(line + 1, 0);
            }
        }
        self.offset = offset;
        self.position
    }
}

impl Translator<'_> {
    fn item(&mut self, first: char, last_replacement: Option<&str>) -> Outcome {
        let escaped = if first == '\\' { self.source.next() } else { None };
        let letter = escaped.unwrap_or(first);
        let was_at_start = std::mem::replace(&mut self.is_at_start, false);
        if escaped.is_some() && (letter.is_ascii_alphanumeric() || letter == '_') {
            return self.letter_item(letter, was_at_start);
        }

        // A backslash makes a special character plain, and a plain one special.
        let special_from = match letter {
            '^' | '$' => Some(Magic::Little),
            '.' | '*' | '[' | '~' => Some(Magic::Normal),
            '(' | ')' | '|' | '+' | '?' | '=' | '{' | '<' | '>' | '@' | '%' | '&' => {
                Some(Magic::Very)
            }
            _ => None,
        };
        if special_from.is_none_or(|least| (self.magic >= least) == escaped.is_some()) {
            self.literal(letter);
            return Ok(());
        }

        match letter {
            '^' if was_at_start || self.magic == Magic::Very => {
                self.out.push('^');
                self.is_at_start = true;
            }
            '$' if self.is_at_end() => self.out.push('$'),
            '*' if !was_at_start => self.out.push('*'),
            '.' | '+' | '?' => self.out.push(letter),
            '=' => self.out.push('?'),
            '<' => self.out.push_str(r"\b{start}"),
            '>' => self.out.push_str(r"\b{end}"),
            '{' => self.interval(),
            '[' => self.collection(false),
            '~' => {
                self.out.push_str(&regex::escape(last_replacement.ok_or(Error::NoSubstitution)?))
            }
            '(' => {
                self.groups += 1;
                self.open(&format!("(?P<g{}>", self.groups));
            }
            '%' if self.source.next_if_eq(&'(').is_some() => self.open("(?:"),
            ')' => {
                self.depth = self.depth.checked_sub(1).ok_or(Error::UnmatchedClosing)?;
                self.out.push(')');
            }
            '|' => {
                self.out.push('|');
                self.is_at_start = true;
            }
            '@' | '%' | '&' => return Err(not_modelled(letter)),
            _ => self.literal(letter),
        }
        Ok(())
    }

    /// What a backslash and a letter mean.
    fn letter_item(&mut self, letter: char, was_at_start: bool) -> Outcome {
        match letter {
            'c' | 'C' => self.ignores_case = letter == 'c',
            'v' => self.magic = Magic::Very,
            'm' => self.magic = Magic::Normal,
            'M' => self.magic = Magic::Little,
            'V' => self.magic = Magic::None,
            'n' => self.spans_lines = true,
            _ => {}
        }

        match letter {
            'c' | 'C' | 'v' | 'm' | 'M' | 'V' => self.is_at_start = was_at_start,
            'n' => {
                self.out.push_str(r"\n");
                self.is_at_start = true;
            }
            'z' if self.source.next_if_eq(&'s').is_some() => self.out.push_str("(?P<start>)"),
            'z' if self.source.next_if_eq(&'e').is_some() => self.out.push_str("(?P<end>)"),
            '_' => {
                self.spans_lines = true;
                match self.source.next() {
                    Some('.') => self.out.push_str("(?s:.)"),
                    Some('[') => self.collection(true),
                    next => self.out.push_str(&format!(
                        r"(?:{}|\n)",
                        next.and_then(class).ok_or(not_modelled('_'))?
                    )),
                }
            }
            '1'..='9' => self.out.push_str(&format!(r"\k<g{letter}>")),
            'z' | 'i' | 'I' | 'f' | 'F' | 'K' | 'P' => {
                return Err(not_modelled(letter));
            }
            _ => match class(letter) {
                Some(class) => self.out.push_str(&class),
                None => self.literal(control(letter).unwrap_or(letter)),
            },
        }
        Ok(())
    }

    fn literal(&mut self, letter: char) {
        self.out.push_str(&regex::escape(letter.encode_utf8(&mut [0; 4])));
    }

    fn open(&mut self, opening: &str) {
        self.out.push_str(opening);
        self.depth += 1;
        self.is_at_start = true;
    }

    fn is_at_end(&self) -> bool {
        let next: String = self.source.clone().take(2).collect();
        self.magic == Magic::Very
            || matches!(next.as_str(), "" | r"\|" | r"\)" | r"\n" | r"\c" | r"\C")
    }

    /// `\{n,m}`; a minus asks for as few as possible.
    fn interval(&mut self) {
        let inside: String = self.source.by_ref().take_while(|letter| *letter != '}').collect();
        let bounds = inside.trim_end_matches('\\').trim_start_matches('-');
        let zero = if bounds.is_empty() {
            "0,"
        } else if bounds.starts_with(',') {
            "0"
        } else {
            ""
        };
        self.out.push_str(&format!(
            "{{{zero}{bounds}}}{}",
            if inside.starts_with('-') { "?" } else { "" }
        ));
    }

    /// `[…]`. Without its end the bracket is a plain one.
    fn collection(&mut self, takes_line_break: bool) {
        let mut source = self.source.clone();
        let Some(members) = members(&mut source) else { return self.literal('[') };
        self.source = source;

        self.spans_lines |= members.contains('\n');
        let never = if members.starts_with('^') { r"\n" } else { "" };
        self.out.push_str(&format!(
            "(?:[{members}{never}]{})",
            if takes_line_break { r"|\n" } else { "" }
        ));
    }
}

/// Reads a collection up to its closing bracket.
fn members(source: &mut Peekable<Chars<'_>>) -> Option<String> {
    let mut members: String = source.next_if_eq(&'^').into_iter().collect();
    let first = members.len();
    loop {
        let letter = match source.next()? {
            ']' if members.len() > first => return Some(members),
            '[' if source.peek() == Some(&':') => {
                members.push('[');
                members.extend(source.by_ref().take_while(|letter| *letter != ']'));
                members.push(']');
                continue;
            }
            '-' if members.len() > first && source.peek() != Some(&']') => {
                members.push('-');
                continue;
            }
            '\\' => source
                .next_if(|next| r"]^-\nterb".contains(*next))
                .map_or('\\', |it| control(it).unwrap_or(it)),
            letter => letter,
        };
        members.push_str(&regex::escape(letter.encode_utf8(&mut [0; 4])));
    }
}

fn control(letter: char) -> Option<char> {
    "nterb".find(letter).map(|index| ['\n', '\t', '\x1b', '\r', '\x08'][index])
}

/// Source: `:help /character-classes`. They heed case whatever `ignorecase` says.
fn class(letter: char) -> Option<String> {
    let members = match letter.to_ascii_lowercase() {
        's' => r" \t",
        'd' => "0-9",
        'o' => "0-7",
        'x' => "0-9A-Fa-f",
        'w' => "0-9A-Za-z_",
        'k' => r"0-9A-Za-z_\xc0-\x{1fff}",
        'p' => r" -~\xa0-\x{ffff}",
        'h' => "A-Za-z_",
        'a' => "A-Za-z",
        'l' => "a-z",
        'u' => "A-Z",
        _ => return None,
    };
    Some(format!("(?-i:[{}{members}])", if letter.is_uppercase() { r"^\n" } else { "" }))
}

fn not_modelled(letter: char) -> Error {
    Error::NotModelled(format!("\\{letter} in a pattern"))
}

/// Parts `text` at the first `delimiter` that belongs to no pattern item.
pub(super) fn split_pattern(text: &str, delimiter: char) -> (&str, Option<&str>) {
    let mut letters = text.char_indices();
    while let Some((index, letter)) = letters.next() {
        if letter == delimiter {
            return (&text[..index], Some(&text[index + letter.len_utf8()..]));
        }

        let skipped = match letter {
            '\\' => 1,
            '[' => text[index..].chars().skip(2).position(|it| it == ']').map_or(0, |end| end + 2),
            _ => 0,
        };
        letters.by_ref().take(skipped).count();
    }
    (text, None)
}
