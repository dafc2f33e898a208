//! String formatting and substitution for awk: `sprintf`, `sub`, `gsub`.

use podlab_guest_common::format::{Spec, format_float, pad_to_width, sign_prefix, zero_pad};
use podlab_guest_regex::Budget;
use podlab_machine::image::executable::Flavour;

use super::regex_cache::Pattern;
use super::value::{Value, to_integer};

pub(super) enum FormatError {
    /// An error in mawk only.
    TooFewValues,
    /// Beyond podlab's limit.
    TooWide,
}

/// The values that a format has not used yet.
struct Values<'v> {
    rest: std::slice::Iter<'v, Value>,
    flavour: Flavour,
}

impl<'v> Values<'v> {
    /// busybox treats a missing argument as unset; in mawk it is an error.
    fn take(&mut self) -> Result<&'v Value, FormatError> {
        match (self.rest.next(), self.flavour) {
            (Some(value), _) => Ok(value),
            (None, Flavour::Busybox) => Ok(&Value::Unset),
            (None, Flavour::Gnu) => Err(FormatError::TooFewValues),
        }
    }
}

/// After an error, `out` has the text before it.
pub(super) fn format_into(
    format: &str,
    values: &[Value],
    flavour: Flavour,
    convfmt: &str,
    out: &mut String,
) -> Result<(), FormatError> {
    let mut rest = format;
    let mut values = Values { rest: values.iter(), flavour };

    while let Some(at) = rest.find('%') {
        *out += &rest[..at];
        rest = &rest[at + 1..];
        if let Some(after) = rest.strip_prefix('%') {
            out.push('%');
            rest = after;
            continue;
        }

        let flags = rest.find(|c: char| !"-+ 0#".contains(c)).unwrap_or(rest.len());
        let mut spec = Spec { flags: rest[..flags].to_owned(), ..Spec::default() };
        rest = &rest[flags..];
        // A negative width from `*` means left alignment.
        if let Some(width) = parse_count(&mut rest, &mut values)? {
            spec.width = width.unsigned_abs();
            if width < 0 {
                spec.flags.push('-');
            }
        }

        if let Some(after) = rest.strip_prefix('.') {
            rest = after;
            let places = parse_count(&mut rest, &mut values)?.unwrap_or(0);
            spec.precision = Some(usize::try_from(places).unwrap_or(0));
        }

        if spec.is_too_wide() {
            return Err(FormatError::TooWide);
        }

        // C's length modifiers mean nothing, since awk has one type of number.
        rest = rest.trim_start_matches(['l', 'h']);
        let Some(letter) = rest.chars().next() else { break };
        rest = &rest[letter.len_utf8()..];
        *out += &pad_to_width(&convert(letter, values.take()?, &spec, flavour, convfmt), &spec);
    }

    *out += rest;
    Ok(())
}

/// A number in the format, or `*` for the next value.
fn parse_count(rest: &mut &str, values: &mut Values<'_>) -> Result<Option<isize>, FormatError> {
    if let Some(after) = rest.strip_prefix('*') {
        *rest = after;
        return Ok(isize::try_from(to_integer(values.take()?.number())).ok());
    }

    let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
    let number = rest[..digits].parse().ok();
    *rest = &rest[digits..];
    Ok(number)
}

fn convert(letter: char, value: &Value, spec: &Spec, flavour: Flavour, convfmt: &str) -> String {
    match letter {
        'd' | 'i' => {
            let number = to_integer(value.number());
            zero_pad(sign_prefix(number < 0, spec), &number.unsigned_abs().to_string(), spec)
        }
        'o' => zero_pad("", &format!("{:o}", to_integer(value.number())), spec),
        'x' => zero_pad("", &format!("{:x}", to_integer(value.number())), spec),
        'X' => zero_pad("", &format!("{:X}", to_integer(value.number())), spec),
        'u' => zero_pad("", &to_integer(value.number()).to_string(), spec),
        'e' | 'E' | 'f' | 'F' | 'g' | 'G' => {
            let number = value.number();
            let digits = format_float(number.abs(), letter, spec.precision);
            zero_pad(
                sign_prefix(number.is_sign_negative(), spec),
                &digits,
                &spec.without_precision(),
            )
        }
        // A number is a character code, and a string gives its first character.
        'c' => match value {
            Value::Number(number) => u32::try_from(to_integer(*number))
                .ok()
                .and_then(char::from_u32)
                .map(String::from)
                .unwrap_or_default(),
            other => other.text(flavour, convfmt).chars().take(1).collect(),
        },
        _ => value
            .text(flavour, convfmt)
            .chars()
            .take(spec.precision.unwrap_or(usize::MAX))
            .collect(),
    }
}

/// `sub` and `gsub`: returns the new text and the number of replacements. `&` stands for the match.
/// Replacing stops once the output exceeds `max_len`.
pub(super) fn replace_matches(
    text: &str,
    pattern: &Pattern,
    replacement: &str,
    is_global: bool,
    max_len: usize,
) -> (String, usize) {
    let mut out = String::with_capacity(text.len());
    let mut from = 0;
    let mut count = 0;
    let matches =
        if is_global { pattern.find_all(text) } else { Vec::from_iter(pattern.find(text)) };
    for found in matches {
        if out.len() > max_len {
            break;
        }
        out += &text[from..found.start];
        from = found.end;
        expand_replacement(replacement, &text[found], &mut out);
        count += 1;
    }
    (out + &text[from..], count)
}

fn expand_replacement(replacement: &str, found: &str, out: &mut String) {
    let mut chars = replacement.chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            '&' => *out += found,
            '\\' => match chars.next_if(|next| *next == '&' || *next == '\\') {
                Some(next) => out.push(next),
                None => out.push('\\'),
            },
            c => out.push(c),
        }
    }
}

/// `gensub`: replaces match number `only`, or all. `\1` stands for a group, and `&` for the match.
/// Replacing stops once the output exceeds `max_len`.
pub(super) fn replace_with_groups(
    text: &str,
    pattern: &Pattern,
    replacement: &str,
    only: Option<usize>,
    max_len: usize,
) -> String {
    let mut out = String::with_capacity(text.len());
    let mut from = 0;
    for (count, groups) in (1..).zip(pattern.search(text, &mut Budget::default())) {
        if only.is_some_and(|only| only != count) {
            continue;
        }
        out += &text[from..groups.whole().start];
        from = groups.whole().end;

        let mut chars = replacement.chars().peekable();
        while let Some(c) = chars.next() {
            if out.len() > max_len {
                return out;
            }
            let escaped = chars.next_if(|next| c == '\\' && matches!(next, '0'..='9' | '&' | '\\'));
            match (c, escaped) {
                ('&', _) => out += groups.text(0),
                (_, Some(digit @ '0'..='9')) => out += groups.text(digit as usize - '0' as usize),
                _ => out.push(escaped.unwrap_or(c)),
            }
        }
    }
    out + &text[from..]
}
