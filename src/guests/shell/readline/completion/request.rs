//! Finds the word before the cursor, and the command to which it belongs.

use std::ops::Range;

use crate::parse::name_length;
use crate::readline::line::Line;
use crate::readline::scanner::{COMMAND_INTRODUCERS, Scanner, Token};

/// Commands that run the rest of their line.
const WRAPPERS: [Wrapper; 10] = [
    Wrapper { name: "command", with_value: "", operands: 0 },
    Wrapper { name: "env", with_value: "Cu", operands: 0 },
    Wrapper { name: "exec", with_value: "a", operands: 0 },
    Wrapper { name: "nice", with_value: "n", operands: 0 },
    Wrapper { name: "nohup", with_value: "", operands: 0 },
    Wrapper { name: "sudo", with_value: "CDRTUghpu", operands: 0 },
    Wrapper { name: "time", with_value: "", operands: 0 },
    Wrapper { name: "timeout", with_value: "ks", operands: 1 },
    Wrapper { name: "watch", with_value: "nq", operands: 0 },
    Wrapper { name: "xargs", with_value: "EILPadns", operands: 0 },
];

struct Wrapper {
    name: &'static str,
    /// The letters of the options that take a value.
    with_value: &'static str,
    /// How many words stand between the options and the command.
    operands: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Command,
    Argument,
    /// The target of a redirection, or the value of an assignment.
    File,
    Variable,
}

#[derive(Clone, Debug)]
pub(crate) struct Request {
    /// As it was typed, up to the cursor, without the quote that opens it.
    pub(super) word: String,
    pub(super) quote: Option<char>,
    pub(super) role: Role,
    pub(super) call: Call,
}

/// What a completion function is told.
#[derive(Clone, Debug, Default)]
pub(super) struct Call {
    pub(super) command: String,
    /// `COMP_LINE`
    pub(super) line: String,
    /// `COMP_POINT`, in characters.
    pub(super) point: usize,
    /// `COMP_WORDS`
    pub(super) words: Vec<String>,
    /// `COMP_CWORD`; `compgen` has none.
    pub(super) index: Option<usize>,
}

/// A word of the shell, before `COMP_WORDBREAKS` divides it.
struct Field {
    range: Range<usize>,
    /// Whether it is a redirection or its target.
    is_redirection: bool,
}

impl Request {
    /// `before` is what continuation lines have put before the line.
    pub(super) fn new(
        before: &str,
        line: &Line,
        breaks: &str,
        has_spec: &dyn Fn(&str) -> bool,
    ) -> Self {
        let text = format!("{before}{}", line.text());
        let typed: usize = line.letters()[..line.cursor].iter().map(|it| it.len_utf8()).sum();
        let point = before.len() + typed;

        let Position { command_start, word_start, quote } = locate(&text[..point], breaks);
        let word = &text[word_start.max(before.len())..point];
        let text = &text[command_start..];
        let point = point - command_start;

        let (fields, end) = fields_of(text, point);
        let current = fields.iter().position(|field| field.range.end >= point);
        let earlier = &fields[..current.unwrap_or(fields.len())];
        let current = current.map(|index| &fields[index]).filter(|it| it.range.start <= point);
        let command = command_among(earlier, text, has_spec);

        let field_start = current.map_or(point, |field| field.range.start);
        let is_redirected = match current {
            Some(field) => field.is_redirection,
            None => earlier
                .last()
                .is_some_and(|it| it.is_redirection && text[..it.range.end].ends_with(['<', '>'])),
        };
        let variable = variable_at_end(word).filter(|_| quote != Some('\''));
        let role = match command {
            _ if variable.is_some() => Role::Variable,
            _ if is_redirected => Role::File,
            Some(_) => Role::Argument,
            None if is_assignment(&text[field_start..point]) => Role::File,
            None => Role::Command,
        };

        let start = command.map_or(field_start, |field| field.range.start);
        let mut call = Call::new(&text[start..end], point - start, breaks);
        call.command = command.map_or("", |field| &text[field.range.clone()]).to_owned();
        Self { word: variable.unwrap_or(word).to_owned(), quote, role, call }
    }

    /// The word without quotes and backslashes.
    pub(super) fn unquoted(&self) -> String {
        unquote(&self.word, self.quote)
    }
}

impl Call {
    /// Whether the cursor is after the equals sign of `name=value`.
    pub(super) fn is_in_value(&self) -> bool {
        let typed: String = self.line.chars().take(self.point).collect();
        typed.rsplit(' ').next().is_some_and(|word| word.contains('='))
    }

    /// Splits a command at blanks, and makes each run of the other `breaks` a word of its own.
    fn new(line: &str, point: usize, breaks: &str) -> Self {
        let mut scanner = Scanner::default();
        let mut words: Vec<Range<usize>> = Vec::new();
        let mut was_break = false;
        let mut at = 0;
        while at < line.len() {
            let is_outermost = scanner.is_outermost();
            let (token, length) = scanner.step(&line[at..]);
            let is_break = is_outermost && is_break(&line[at..at + length], breaks);
            match words.last_mut() {
                _ if is_outermost && token == Token::Blank => {}
                Some(last) if last.end == at && is_break == was_break => last.end += length,
                _ => words.push(at..at + length),
            }
            was_break = is_break;
            at += length;
        }

        // Between words the cursor is in an empty one, unless it is on the blank before a word.
        let index = words.iter().position(|word| word.end >= point).unwrap_or(words.len());
        if words.get(index).is_none_or(|word| word.start > point + 1) {
            words.insert(index, point..point);
        }
        Self {
            command: String::new(),
            line: line.to_owned(),
            point: line[..point].chars().count(),
            words: words.into_iter().map(|word| line[word].to_owned()).collect(),
            index: Some(index),
        }
    }
}

/// Where the end of a text stands.
struct Position {
    command_start: usize,
    word_start: usize,
    quote: Option<char>,
}

fn locate(text: &str, breaks: &str) -> Position {
    let mut scanner = Scanner::default();
    let mut enclosing = Vec::new();
    let mut command_start = 0;
    let mut word_start = 0;
    let mut quote_start = 0;
    let mut at = 0;
    while at < text.len() {
        let was_quoted = scanner.quote().is_some();
        let (token, length) = scanner.step(&text[at..]);
        let piece = &text[at..at + length];
        at += length;

        match token {
            Token::Text if was_quoted => {}
            Token::Text if scanner.quote().is_some() => quote_start = at,
            // An at sign begins the name of a host, and so belongs to the word.
            Token::Text if piece == "@" && is_break(piece, breaks) => word_start = at - length,
            Token::Text if !is_break(piece, breaks) => {}
            Token::Text | Token::Blank | Token::Redirection | Token::Comment => word_start = at,
            Token::Separator => (command_start, word_start) = (at, at),
            Token::Open => {
                enclosing.push((command_start, word_start, quote_start));
                (command_start, word_start) = (at, at);
            }
            Token::Close => {
                (command_start, word_start, quote_start) = enclosing.pop().unwrap_or_default();
            }
        }
    }

    let quote = scanner.quote();
    let word_start = if quote.is_some() { quote_start.max(command_start) } else { word_start };
    Position { command_start, word_start, quote }
}

fn is_break(piece: &str, breaks: &str) -> bool {
    piece.chars().all(|letter| breaks.contains(letter) && letter != '"' && letter != '\'')
}

/// The words of the command with which `text` begins, and its end, which is not before `point`.
fn fields_of(text: &str, point: usize) -> (Vec<Field>, usize) {
    let mut scanner = Scanner::default();
    let mut fields: Vec<Field> = Vec::new();
    let mut expects_target = false;
    let mut at = 0;
    while at < text.len() {
        let is_outermost = scanner.is_outermost();
        let (token, length) = scanner.step(&text[at..]);
        let token = if is_outermost { token } else { Token::Text };
        let is_end = token == Token::Separator || (is_outermost && text[at..].starts_with('`'));
        if is_end && at >= point {
            break;
        }

        let is_redirection = token == Token::Redirection;
        match fields.last_mut() {
            _ if token == Token::Blank => {}
            Some(last) if last.range.end == at && !is_redirection => last.range.end += length,
            _ => fields.push(Field {
                range: at..at + length,
                is_redirection: is_redirection || expects_target,
            }),
        }
        expects_target = is_redirection || (expects_target && token == Token::Blank);
        at += length;
    }
    (fields, at)
}

/// The name of the command among its first words, if it has come yet.
fn command_among<'f>(
    fields: &'f [Field],
    text: &str,
    has_spec: &dyn Fn(&str) -> bool,
) -> Option<&'f Field> {
    let mut with_value = None;
    let mut operands = 0;
    let mut fields = fields.iter().filter(|field| !field.is_redirection);
    while let Some(field) = fields.next() {
        let word = &text[field.range.clone()];
        let wrapper = WRAPPERS.iter().find(|wrapper| wrapper.name == word && !has_spec(word));
        if let (Some(letters), Some(with_value)) = (word.strip_prefix('-'), with_value) {
            if letters.len() == 1 && str::contains(with_value, letters) {
                fields.next();
            }
        } else if operands > 0 {
            operands -= 1;
        } else if let Some(wrapper) = wrapper {
            with_value = Some(wrapper.with_value);
            operands = wrapper.operands;
        } else if !COMMAND_INTRODUCERS.contains(&word) && !is_assignment(word) {
            return Some(field);
        }
    }
    None
}

fn is_assignment(word: &str) -> bool {
    let length = name_length(word);
    length > 0 && word[length..].starts_with('=')
}

/// The `$NA` or `${NA` with which a word ends.
fn variable_at_end(word: &str) -> Option<&str> {
    let start = word.rfind('$').filter(|at| !word[..*at].ends_with('\\'))?;
    let name = &word[start + 1..];
    let name = name.trim_prefix('{');
    (name_length(name) == name.len()).then_some(&word[start..])
}

/// `quote` is open where the word begins.
pub(super) fn unquote(word: &str, mut quote: Option<char>) -> String {
    let mut out = String::new();
    let mut letters = word.chars().peekable();
    while let Some(letter) = letters.next() {
        match (letter, quote) {
            _ if quote == Some(letter) => quote = None,
            ('"' | '\'', None) => quote = Some(letter),
            ('\\', None) => out.extend(letters.next()),
            ('\\', Some('"')) => {
                out.push(letters.next_if(|next| "\"$\\`".contains(*next)).unwrap_or('\\'));
            }
            _ => out.push(letter),
        }
    }
    out
}
