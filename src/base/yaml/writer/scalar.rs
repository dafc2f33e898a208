//! Writing of YAML strings: plain, quoted or block style, chosen by libyaml's rules.

use std::sync::LazyLock;

use jiff::civil::Date;
use regex::{Captures, Regex};

use super::Writer;
use crate::resolve;

/// Lines fold at the next blank after this column.
const COLUMN_MAX: usize = 80;

/// Keys are never folded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Key,
    Value,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Style {
    Plain,
    SingleQuoted,
    DoubleQuoted,
    Literal,
}

impl Writer {
    /// Writes `text`, continued at `indent`.
    pub(super) fn scalar(&mut self, text: &str, indent: usize, role: Role) {
        match choose_style(text, role) {
            Style::Plain => self.write_folded(text, indent, role, Style::Plain),
            Style::SingleQuoted => {
                self.put("'");
                self.write_folded(&text.replace('\'', "''"), indent, role, Style::SingleQuoted);
                self.put("'");
            }
            Style::DoubleQuoted => {
                self.put("\"");
                self.write_escaped(text, indent, role);
                self.put("\"");
            }
            Style::Literal => self.write_literal(text, indent),
        }
    }

    fn write_folded(&mut self, text: &str, indent: usize, role: Role, style: Style) {
        let chars: Vec<char> = text.chars().collect();
        let mut after_blank = false;
        for (at, &ch) in chars.iter().enumerate() {
            let inside = style == Style::Plain || at > 0 && at + 1 < chars.len();
            let single = !after_blank && chars.get(at + 1) != Some(&' ');
            if ch == ' ' && role == Role::Value && inside && single && self.column > COLUMN_MAX {
                self.new_line(indent);
                after_blank = true;
            } else {
                self.put_char(ch);
                after_blank = ch == ' ';
            }
        }
    }

    fn write_escaped(&mut self, text: &str, indent: usize, role: Role) {
        let chars: Vec<char> = text.chars().collect();
        let mut after_blank = false;
        for (at, &ch) in chars.iter().enumerate() {
            let inside = at > 0 && at + 1 < chars.len();
            if let Some(escape) = escape(ch) {
                self.put(&escape);
                after_blank = false;
            } else if ch == ' '
                && role == Role::Value
                && inside
                && !after_blank
                && self.column > COLUMN_MAX
            {
                self.new_line(indent);
                if chars.get(at + 1) == Some(&' ') {
                    self.put("\\");
                }
                after_blank = true;
            } else {
                self.put_char(ch);
                after_blank = ch == ' ';
            }
        }
    }

    fn write_literal(&mut self, text: &str, indent: usize) {
        self.put("|");
        // Leading whitespace would be taken for indentation, so the header gives the width.
        if text.starts_with([' ', '\n']) {
            self.put("2");
        }

        // The chomping indicator: `-` for no final newline, `+` for more than one.
        let body = text.strip_suffix('\n');
        match body {
            None => self.put("-"),
            Some(body) if body.ends_with('\n') || body.is_empty() => self.put("+"),
            Some(_) => {}
        }

        for line in body.unwrap_or(text).split('\n') {
            self.new_line(if line.is_empty() { 0 } else { indent });
            self.put(line);
        }
    }
}

fn choose_style(text: &str, role: Role) -> Style {
    let is_special = text.chars().any(|ch| !is_printable(ch) && ch != '\n');
    let breaks_after_blank = text.contains(" \n");
    let is_multiline = text.contains(['\n', '\u{85}', '\u{2028}', '\u{2029}']);

    if text.contains('\n') {
        let block_fits =
            !is_special && !breaks_after_blank && !text.ends_with(' ') && role == Role::Value;
        return if block_fits { Style::Literal } else { Style::DoubleQuoted };
    }

    if is_special || !resolves_to_string(text) {
        return Style::DoubleQuoted;
    }

    let has_edge_blank = text.starts_with(' ') || text.ends_with(' ');
    if is_multiline || has_edge_blank || has_indicator(text) {
        Style::SingleQuoted
    } else {
        Style::Plain
    }
}

/// Whether the unquoted text would parse back as a string.
fn resolves_to_string(text: &str) -> bool {
    let is_word = matches!(text, "" | "~" | "null" | "Null" | "NULL" | "<<")
        || resolve::is_true(text)
        || resolve::is_false(text);
    let unsigned = text.trim_prefix(['+', '-']);
    let is_float_word =
        matches!(unsigned, ".inf" | ".Inf" | ".INF") || matches!(text, ".nan" | ".NaN" | ".NAN");
    !(is_word || is_float_word || resolve::is_number(text) || is_timestamp(text) || is_base60(text))
}

/// Whether goyaml's `parseTimestamp` accepts the text: a date that exists, alone, or with `T`, a
/// time and a zone, or with a space and a time.
fn is_timestamp(text: &str) -> bool {
    static TIMESTAMP: LazyLock<Regex> = LazyLock::new(|| {
        let date = "([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})";
        let time = "(?:[01]?[0-9]|2[0-3]):[0-5]?[0-9]:[0-5]?[0-9](?:[.,][0-9]+)?";
        let zone = "(?:Z|[+-][0-9]{2}:[0-9]{2})";
        Regex::new(&format!("^{date}(?:[Tt]{time}{zone}| +{time})?$"))
            .expect("the pattern is valid")
    });

    // Nearly every text fails this test, which is cheap.
    if text.as_bytes().get(4) != Some(&b'-') {
        return false;
    }
    TIMESTAMP.captures(text).and_then(|parts| date_of(&parts)).is_some()
}

fn date_of(parts: &Captures<'_>) -> Option<Date> {
    Date::new(parts[1].parse().ok()?, parts[2].parse().ok()?, parts[3].parse().ok()?).ok()
}

/// YAML 1.1 sexagesimal numbers such as `12:30:45`:
/// `^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$`.
fn is_base60(text: &str) -> bool {
    let body = text.trim_prefix(['+', '-']);
    let Some((first, rest)) = body.split_once(':') else { return false };
    let (sixties, fraction) = rest.split_once('.').unwrap_or((rest, ""));

    let starts = first.starts_with(|digit: char| digit.is_ascii_digit());
    starts && is_digits(first) && is_digits(fraction) && sixties.split(':').all(is_sixty)
}

fn is_digits(part: &str) -> bool {
    part.bytes().all(|byte| byte.is_ascii_digit() || byte == b'_')
}

/// Whether the text is a number from 0 to 59.
fn is_sixty(part: &str) -> bool {
    match part.as_bytes() {
        [digit] | [b'0'..=b'5', digit] => digit.is_ascii_digit(),
        _ => false,
    }
}

/// Whether the text contains a YAML indicator that requires quoting.
fn has_indicator(text: &str) -> bool {
    if text.starts_with("---") || text.starts_with("...") {
        return true;
    }

    let chars: Vec<char> = text.chars().collect();
    chars.iter().enumerate().any(|(at, ch)| {
        let before_blank = chars.get(at + 1).is_none_or(|next| matches!(next, ' ' | '\t' | '\n'));
        let after_blank = at > 0 && matches!(chars[at - 1], ' ' | '\t' | '\n');
        match ch {
            ':' => before_blank,
            '#' => at == 0 || after_blank,
            '?' | '-' => at == 0 && before_blank,
            ',' | '[' | ']' | '{' | '}' | '&' | '*' | '!' | '|' | '>' | '\'' | '"' | '%' | '@'
            | '`' => at == 0,
            _ => false,
        }
    })
}

fn is_printable(ch: char) -> bool {
    matches!(ch, ' '..='~' | '\u{85}' | '\u{a0}'..='\u{d7ff}' | '\u{e000}'..='\u{fffd}')
        && ch != '\u{feff}'
}

fn escape(ch: char) -> Option<String> {
    let short = match ch {
        '"' => "\\\"",
        '\\' => "\\\\",
        '\n' => "\\n",
        '\t' => "\\t",
        '\r' => "\\r",
        '\0' => "\\0",
        '\u{7}' => "\\a",
        '\u{8}' => "\\b",
        '\u{b}' => "\\v",
        '\u{c}' => "\\f",
        '\u{1b}' => "\\e",
        '\u{85}' => "\\N",
        '\u{2028}' => "\\L",
        '\u{2029}' => "\\P",
        _ if is_printable(ch) => return None,
        _ => {
            let code = u32::from(ch);
            return Some(match code {
                0..=0xff => format!("\\x{code:02X}"),
                0x100..=0xffff => format!("\\u{code:04X}"),
                _ => format!("\\U{code:08X}"),
            });
        }
    };
    Some(short.to_owned())
}
