//! The parser of `sed` scripts.

use podlab_engine::SortedMap;
use podlab_guest_regex::Regex;
use podlab_machine::image::executable::Flavour;

use super::command::{Action, Address, Command, RangeEnd};
use super::replace::{self, Piece};
use crate::posix_regex::{self, Reader, Syntax, translate};

struct Parser<'t> {
    rest: &'t str,
    /// Of the whole script, since GNU's messages give an offset.
    length: usize,
    syntax: Syntax,
    flavour: Flavour,
    last_regex: Option<Regex>,
    commands: Vec<Command>,
    open_groups: Vec<usize>,
    labels: SortedMap<String, usize>,
    /// The index of each `b`, `t` or `T` with a label, and that label.
    jumps: Vec<(usize, String)>,
}

type ParseResult<T> = Result<T, String>;

pub(super) fn parse_script(
    text: &str,
    is_extended: bool,
    flavour: Flavour,
) -> ParseResult<Vec<Command>> {
    let syntax = if is_extended { Syntax::Extended } else { Syntax::Basic };
    let mut parser = Parser {
        rest: text,
        length: text.len(),
        syntax,
        flavour,
        last_regex: None,
        commands: Vec::new(),
        open_groups: Vec::new(),
        labels: SortedMap::new(),
        jumps: Vec::new(),
    };
    while parser.skip(|c| c.is_whitespace() || c == ';') {
        parser.command()?;
    }
    parser.finish()
}

impl<'t> Parser<'t> {
    /// Skips characters and returns whether any input is left.
    fn skip(&mut self, is_skipped: fn(char) -> bool) -> bool {
        self.rest = self.rest.trim_start_matches(is_skipped);
        !self.rest.is_empty()
    }

    fn eat(&mut self, expected: char) -> bool {
        let found = self.rest.strip_prefix(expected);
        self.rest = found.unwrap_or(self.rest);
        found.is_some()
    }

    fn error<T>(&self, gnu: &str, busybox: &str) -> ParseResult<T> {
        self.error_at_offset(0, gnu, busybox)
    }

    /// An error located `bytes` after the current position.
    fn error_at_offset<T>(&self, bytes: usize, gnu: &str, busybox: &str) -> ParseResult<T> {
        Err(match self.flavour {
            Flavour::Gnu => {
                format!("-e expression #1, char {}: {gnu}", self.length - self.rest.len() + bytes)
            }
            Flavour::Busybox => busybox.to_owned(),
        })
    }

    fn not_modelled<T>(&self, kind: &str, letter: char) -> ParseResult<T> {
        let text = format!("podlab does not model the {kind} `{letter}'");
        self.error(&text, &text)
    }

    fn number(&mut self) -> Option<usize> {
        let digits = self.rest.bytes().take_while(u8::is_ascii_digit).count();
        let number = self.rest[..digits].parse().ok();
        self.rest = &self.rest[digits..];
        number
    }

    fn address(&mut self) -> ParseResult<Option<Address>> {
        if let Some(first) = self.number() {
            if self.eat('~') {
                return Ok(Some(Address::Step(first, self.number().unwrap_or(0))));
            }
            return Ok(Some(Address::Line(first)));
        }
        if self.eat('$') {
            return Ok(Some(Address::Last));
        }

        // `/regex/`, or with any other delimiter after a backslash: `\%regex%`.
        let mut delimiter = '/';
        if !self.eat(delimiter) {
            if !self.eat('\\') {
                return Ok(None);
            }
            // A backslash at the end of the script is reported below as an unterminated regex.
            delimiter = self.rest.chars().next().unwrap_or(delimiter);
            self.eat(delimiter);
        }

        let pattern = self.read_delimited(delimiter)?;
        let ignores_case = self.eat('I');
        self.regex(&pattern, ignores_case).map(|regex| Some(Address::Match(regex)))
    }

    /// Reads up to the next unescaped delimiter.
    fn read_delimited(&mut self, delimiter: char) -> ParseResult<String> {
        let mut text = String::new();
        let mut is_escaped = false;
        let mut is_in_brackets = false;
        for (at, c) in self.rest.char_indices() {
            if is_escaped {
                // An escaped delimiter is an ordinary character, but `\n` is always a newline.
                if c != delimiter || c == 'n' {
                    text.push('\\');
                }
                text.push(c);
                is_escaped = false;
                continue;
            }
            match c {
                '\\' => is_escaped = true,
                c if c == delimiter && !is_in_brackets => {
                    self.rest = &self.rest[at + c.len_utf8()..];
                    return Ok(text);
                }
                c => {
                    is_in_brackets = c == '[' || (is_in_brackets && c != ']');
                    text.push(c);
                }
            }
        }

        self.rest = "";
        self.error("unterminated address regex", &format!("unmatched '{delimiter}'"))
    }

    /// Only GNU reads `\x27`. In a pattern, the result keeps its special meaning.
    fn decode(&self, text: &str, special: &[u8]) -> String {
        match self.flavour {
            Flavour::Gnu => posix_regex::decode_hex_escapes(text, special),
            Flavour::Busybox => text.to_owned(),
        }
    }

    fn regex(&mut self, pattern: &str, ignores_case: bool) -> ParseResult<Regex> {
        // An empty regex stands for the previous one.
        if pattern.is_empty() {
            return match &self.last_regex {
                Some(last_regex) => Ok(last_regex.clone()),
                None => self.error("no previous regular expression", "no previous regexp"),
            };
        }

        let case = if ignores_case { "(?i)" } else { "" };
        let compiled = translate(&self.decode(pattern, b""), self.syntax, Reader::Sed)
            .and_then(|translated| posix_regex::compile(&format!("{case}{translated}")));
        let regex = compiled.or_else(|error| {
            let text = posix_regex::message(&error);
            self.error(text, &format!("bad regex '{pattern}': {text}"))
        })?;
        self.last_regex = Some(regex.clone());
        Ok(regex)
    }

    fn command(&mut self) -> ParseResult<()> {
        let first = self.address()?;
        self.skip(|c| c == ' ');

        let mut until = None;
        if first.is_some() && self.eat(',') {
            self.skip(|c| c == ' ');
            if self.flavour == Flavour::Gnu && self.eat('~') {
                return self.not_modelled("address", '~');
            }
            until = if self.eat('+') {
                Some(RangeEnd::Count(self.number().unwrap_or(0)))
            } else {
                self.address()?.map(RangeEnd::Address)
            };
            if until.is_none() {
                return self.error("unexpected `,'", "no address after comma");
            }
        }

        self.skip(|c| c == ' ');
        let is_negated = self.eat('!');
        self.skip(|c| c == ' ' || c == '!');

        let Some(letter) = self.rest.chars().next() else {
            return self.error("missing command", "missing command");
        };
        self.rest = &self.rest[letter.len_utf8()..];
        // Only a range that ends at a match may begin before the first line.
        if self.flavour == Flavour::Gnu
            && matches!(first, Some(Address::Line(0)))
            && !matches!(until, Some(RangeEnd::Address(Address::Match(_))))
        {
            return self.error("invalid usage of line address 0", "");
        }

        let action = self.action(letter)?;
        if self.flavour == Flavour::Gnu && !"{aic#:".contains(letter) {
            self.skip(|c| c == ' ' || c == '\t');
            if self.rest.starts_with(|c: char| !c.is_whitespace() && !";}#".contains(c)) {
                return self.error_at_offset(1, "extra characters after command", "");
            }
        }
        self.commands.push(Command { first, until, is_negated, action });
        Ok(())
    }

    fn action(&mut self, letter: char) -> ParseResult<Action> {
        Ok(match letter {
            '{' => {
                self.open_groups.push(self.commands.len());
                // The index is set when the `}` is reached.
                Action::Group(0)
            }
            '}' => {
                let Some(start) = self.open_groups.pop() else {
                    return self.error("unexpected `}'", "unexpected '}'");
                };
                self.commands[start].action = Action::Group(self.commands.len());
                Action::EndGroup
            }
            's' => return self.substitute(),
            'y' => return self.translate(),
            'd' => Action::Delete,
            'D' => Action::DeleteFirst,
            'p' => Action::Print,
            'P' => Action::PrintFirst,
            'q' | 'Q' => {
                self.skip(|c| c == ' ');
                let code = self.number().and_then(|code| i32::try_from(code).ok()).unwrap_or(0);
                Action::Quit { code, prints: letter == 'q' }
            }
            'a' | 'i' | 'c' if self.flavour == Flavour::Gnu && self.rest.trim().is_empty() => {
                return self.error("expected \\ after `a', `c' or `i'", "");
            }
            // `$a\` only adds a newline that is missing.
            'a' if self.flavour == Flavour::Gnu && self.rest == "\\" => {
                return self.not_modelled("command without a text", letter);
            }
            'a' => Action::Append(self.text()),
            'i' => Action::Insert(self.text()),
            'c' => Action::Change(self.text()),
            '=' => Action::PrintLineNumber,
            'n' => Action::Next,
            'N' => Action::NextAppend,
            'h' => Action::Hold,
            'H' => Action::HoldAppend,
            'g' => Action::Get,
            'G' => Action::GetAppend,
            'x' => Action::Exchange,
            'z' if self.flavour == Flavour::Gnu => Action::Clear,
            ':' => {
                let label = self.label();
                self.labels.insert(label, self.commands.len());
                Action::Label
            }
            'b' | 't' | 'T' => {
                let label = self.label();
                if !label.is_empty() {
                    self.jumps.push((self.commands.len(), label));
                }
                match letter {
                    'b' => Action::Branch(None),
                    't' => Action::BranchIfSubstituted(None),
                    _ => Action::BranchUnlessSubstituted(None),
                }
            }
            '#' => {
                self.rest = self.rest.split_once('\n').map_or("", |(_, rest)| rest);
                Action::Label
            }
            'r' | 'R' | 'w' | 'W' | 'l' => return self.not_modelled("command", letter),
            'e' | 'F' | 'v' if self.flavour == Flavour::Gnu => {
                return self.not_modelled("command", letter);
            }
            other => {
                return self.error(
                    &format!("unknown command: `{other}'"),
                    &format!("unsupported command {other}"),
                );
            }
        })
    }

    fn label(&mut self) -> String {
        self.skip(|c| c == ' ');
        let end = self.rest.find([';', '\n', '}']).unwrap_or(self.rest.len());
        let label = self.rest[..end].trim_end().to_owned();
        self.rest = &self.rest[end..];
        label
    }

    /// The text after `a`, `i` and `c`: the rest of the line, or the next line after a backslash.
    fn text(&mut self) -> String {
        self.skip(|c| c == ' ' || c == '\t');
        if let Some(rest) = self.rest.strip_prefix('\\') {
            self.rest = rest.trim_prefix('\n');
        }
        let mut text = String::new();
        while let Some(c) = self.rest.chars().next() {
            self.rest = &self.rest[c.len_utf8()..];
            match c {
                '\n' => break,
                '\\' => {
                    let next = self.rest.chars().next();
                    text.extend(match next {
                        Some('n') => Some('\n'),
                        Some('r') => Some('\r'),
                        Some('t') => Some('\t'),
                        other => other,
                    });
                    self.rest = &self.rest[next.map_or(0, char::len_utf8)..];
                }
                c => text.push(c),
            }
        }
        text
    }

    fn delimiter(&mut self, command: char) -> ParseResult<char> {
        match self.rest.chars().next() {
            Some(delimiter) if delimiter != '\n' && delimiter != '\\' => {
                self.rest = &self.rest[delimiter.len_utf8()..];
                Ok(delimiter)
            }
            _ => self.error(
                &format!("unterminated `{command}' command"),
                &format!("bad format in {command} command"),
            ),
        }
    }

    fn substitute(&mut self) -> ParseResult<Action> {
        let delimiter = self.delimiter('s')?;
        let Ok(pattern) = self.read_delimited(delimiter) else {
            return self.unterminated_substitution(delimiter);
        };

        let Some(end) = replace::find_end(self.rest, delimiter) else {
            self.rest = "";
            return self.unterminated_substitution(delimiter);
        };
        let replacement =
            replace::parse(&self.decode(&self.rest[..end], br"\&"), delimiter, self.flavour);
        self.rest = &self.rest[end + delimiter.len_utf8()..];

        let mut occurrence = 1;
        let mut is_global = false;
        let mut prints = false;
        let mut ignores_case = false;
        loop {
            if let Some(given) = self.number() {
                if given == 0 && self.flavour == Flavour::Gnu {
                    return self.error("number option to `s' command may not be zero", "");
                }
                occurrence = given;
            } else if self.eat('g') {
                if is_global && self.flavour == Flavour::Gnu {
                    return self.error("multiple `g' options to `s' command", "");
                }
                is_global = true;
            } else if self.eat('p') {
                prints = true;
            } else if self.eat('i') || self.eat('I') {
                ignores_case = true;
            } else {
                break;
            }
        }

        let other_flags = if self.flavour == Flavour::Gnu { "wemM" } else { "w" };
        if let Some(flag) = self.rest.chars().next().filter(|c| other_flags.contains(*c)) {
            return self.not_modelled("flag", flag);
        }
        if self.rest.starts_with(|c: char| !c.is_whitespace() && !";}#".contains(c)) {
            return self.error_at_offset(
                1,
                "unknown option to `s'",
                "bad option in substitution expression",
            );
        }

        let regex = self.regex(&pattern, ignores_case)?;
        for piece in replacement.iter().filter(|_| self.flavour == Flavour::Gnu) {
            if let Piece::Group(group) = piece
                && *group >= regex.group_names().len()
                && !pattern.is_empty()
            {
                return self
                    .error(&format!("invalid reference \\{group} on `s' command's RHS"), "");
            }
        }
        Ok(Action::Substitute { regex, replacement, occurrence, is_global, prints })
    }

    fn unterminated_substitution(&self, delimiter: char) -> ParseResult<Action> {
        self.error("unterminated `s' command", &format!("unmatched '{delimiter}'"))
    }

    fn translate(&mut self) -> ParseResult<Action> {
        let delimiter = self.delimiter('y')?;
        let from = self.read_delimited(delimiter)?;
        let to = self.read_delimited(delimiter)?;
        let from = unescaped_chars(&from);
        let to = unescaped_chars(&to);

        if from.len() != to.len() {
            return self.error(
                "strings for `y' command are different lengths",
                "y command strings have different lengths",
            );
        }
        Ok(Action::Translate(from.into_iter().zip(to).collect()))
    }

    fn finish(mut self) -> ParseResult<Vec<Command>> {
        if !self.open_groups.is_empty() {
            return self.error("unmatched `{'", "unmatched '{'");
        }

        // Labels are resolved last, since a jump may go forward.
        for (at, label) in std::mem::take(&mut self.jumps) {
            let Some(to) = self.labels.get(&label).copied() else {
                return Err(match self.flavour {
                    Flavour::Gnu => format!("can't find label for jump to `{label}'"),
                    Flavour::Busybox => format!("can't find label for jump to '{label}'"),
                });
            };
            if let Action::Branch(target)
            | Action::BranchIfSubstituted(target)
            | Action::BranchUnlessSubstituted(target) = &mut self.commands[at].action
            {
                *target = Some(to);
            }
        }
        Ok(self.commands)
    }
}

fn unescaped_chars(text: &str) -> Vec<char> {
    podlab_guest_common::escape::unescape(text, false).0.chars().collect()
}
