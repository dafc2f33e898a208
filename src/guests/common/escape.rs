//! Backslash escapes (`echo`, `printf`, `$'…'`, backquotes) and shell quoting.

use std::iter::Peekable;
use std::str::Chars;

use crate::escaped_bytes;

/// Expands `\n`, `\t`, `\\`, `\0nn`, `\xhh`… as `echo -e` and `printf` do. Also returns whether
/// `\c` has ended the output.
#[must_use]
pub fn unescape(text: &str, octal_needs_zero: bool) -> (String, bool) {
    unescape_with(text, octal_needs_zero, true)
}

/// Like [`unescape`]; `is_extended` enables `\x` and `\e`, which dash lacks.
#[must_use]
pub(crate) fn unescape_with(
    text: &str,
    octal_needs_zero: bool,
    is_extended: bool,
) -> (String, bool) {
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        if c != '\\' {
            out.push(c);
            continue;
        }

        match chars.next() {
            Some('n') => out.push('\n'),
            Some('t') => out.push('\t'),
            Some('r') => out.push('\r'),
            Some('a') => out.push('\x07'),
            Some('b') => out.push('\x08'),
            Some('f') => out.push('\x0c'),
            Some('v') => out.push('\x0b'),
            Some('e') if is_extended => out.push('\x1b'),
            Some('\\') => out.push('\\'),
            Some('c') => return (out, true),
            Some('x') if is_extended && chars.peek().is_some_and(char::is_ascii_hexdigit) => {
                out.push(read_char_code(0, &mut chars, 16, 2));
            }
            Some('0') if octal_needs_zero => out.push(read_char_code(0, &mut chars, 8, 3)),
            Some(digit @ '0'..='7') if !octal_needs_zero => {
                let first = u32::from(digit) - u32::from('0');
                out.push(read_char_code(first, &mut chars, 8, 2));
            }
            Some(other) => {
                out.push('\\');
                out.push(other);
            }
            None => out.push('\\'),
        }
    }
    (out, false)
}

/// Like [`unescape_with`], as a shell does it: an escaped number is one byte, and with `is_extended`
/// `\u2713` is a character.
#[must_use]
pub fn unescape_bytes(text: &str, octal_needs_zero: bool, is_extended: bool) -> (Vec<u8>, bool) {
    let mut bytes = Vec::new();
    let mut rest = text;
    let mut is_cut = false;
    while !rest.is_empty() && !is_cut {
        let literal = rest.find('\\').unwrap_or(rest.len());
        escaped_bytes::encode(&rest.as_bytes()[..literal], &mut bytes);
        rest = &rest[literal..];

        // The escape, with the ASCII text up to the next one.
        let skipped = if rest.starts_with("\\\\") { 2 } else { rest.len().min(1) };
        let length = rest[skipped..].find(|c: char| c == '\\' || !c.is_ascii());
        let (escape, after) = rest.split_at(length.map_or(rest.len(), |length| skipped + length));
        rest = after;

        if let Some(decoded) = code_point(escape).filter(|_| is_extended) {
            bytes.extend(decoded.bytes());
            continue;
        }
        let decoded;
        (decoded, is_cut) = unescape_with(escape, octal_needs_zero, is_extended);
        bytes.extend(decoded.chars().map(|c| c as u8));
    }
    (bytes, is_cut)
}

/// Like [`unescape_bytes`], for a word or a variable.
#[must_use]
pub fn unescape_text(text: &str, octal_needs_zero: bool, is_extended: bool) -> (String, bool) {
    let (bytes, is_cut) = unescape_bytes(text, octal_needs_zero, is_extended);
    (escaped_bytes::decode(&bytes).into_owned(), is_cut)
}

/// Expands the `\uHHHH` or `\UHHHHHHHH` with which `text` begins.
fn code_point(text: &str) -> Option<String> {
    let digits = if text.starts_with("\\u") { 4 } else { 8 };
    let rest = text.strip_prefix("\\u").or_else(|| text.strip_prefix("\\U"))?;
    let mut chars = rest.chars().peekable();
    chars.peek().filter(|c| c.is_ascii_hexdigit())?;
    let letter = read_char_code(0, &mut chars, 16, digits);
    Some(std::iter::once(letter).chain(chars).collect())
}

/// Appends up to `digits` digits to `value`, and returns the character with that code.
fn read_char_code(
    mut value: u32,
    chars: &mut Peekable<Chars<'_>>,
    radix: u32,
    digits: usize,
) -> char {
    for _ in 0..digits {
        let Some(next) = chars.peek().and_then(|c| c.to_digit(radix)) else { break };
        value = value * radix + next;
        chars.next();
    }
    char::from_u32(value).unwrap_or('?')
}

/// `$'…'`
#[must_use]
pub fn ansi_c(text: &str) -> String {
    unescape_text(&text.replace("\\'", "'").replace("\\\"", "\""), false, true).0
}

/// Inside backquotes a backslash protects only `$`, `` ` `` and itself, between double quotes `"`
/// as well.
#[must_use]
pub fn unescape_backquoted(text: &str, is_quoted: bool) -> String {
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        match chars.peek() {
            Some(next @ ('$' | '`' | '\\')) if c == '\\' => {
                out.push(*next);
                chars.next();
            }
            Some('"') if c == '\\' && is_quoted => {}
            _ => out.push(c),
        }
    }
    out
}

/// Quotes like bash (`set -x`, `trap`, `declare -p`).
#[must_use]
pub fn quote(text: &str) -> String {
    // Plain quotes cannot show control characters.
    if text.chars().any(|c| c.is_control() && c != '\n') {
        return format!("$'{}'", text.chars().map(escape_for_ansi_c).collect::<String>());
    }

    // `~` and `#` are special only at the start of a word.
    let is_plain = !text.is_empty()
        && !text.contains(|c| " \t\n'\"\\|&;()<>!{}*[?]^$`".contains(c))
        && !text.starts_with(['~', '#']);
    if is_plain { text.to_owned() } else { format!("'{}'", text.replace('\'', "'\\''")) }
}

/// A word as bash's messages show it: `$'ls\r'` if it has a control character, and else unchanged.
#[must_use]
pub fn visible(text: &str) -> String {
    if text.contains(char::is_control) { quote(text) } else { text.to_owned() }
}

fn escape_for_ansi_c(c: char) -> String {
    match c {
        '\t' => "\\t".to_owned(),
        '\r' => "\\r".to_owned(),
        '\n' => "\\n".to_owned(),
        '\u{1b}' => "\\E".to_owned(),
        '\'' => "\\'".to_owned(),
        '\\' => "\\\\".to_owned(),
        c if c.is_control() => format!("\\{:03o}", u32::from(c)),
        c => c.to_string(),
    }
}

/// Quotes unconditionally, as dash and busybox do when listing variables.
#[must_use]
pub fn quote_always(text: &str) -> String {
    let mut out = String::new();
    let mut rest = text;
    loop {
        let plain = rest.find('\'').unwrap_or(rest.len());
        out += &format!("'{}'", &rest[..plain]);

        // A run of single quotes goes between double ones.
        let after = rest[plain..].trim_start_matches('\'');
        let quotes = &rest[plain..rest.len() - after.len()];
        if !quotes.is_empty() {
            out += &format!("\"{quotes}\"");
        }
        if after.is_empty() {
            return out;
        }
        rest = after;
    }
}

/// Quotes like busybox's `set -x`: only if needed.
#[must_use]
pub fn quote_for_ash(text: &str) -> String {
    let is_plain = text.chars().all(|c| c.is_ascii_alphanumeric() || "_-./:,+@^]".contains(c));
    if is_plain { text.to_owned() } else { quote_always(text) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backslashes_are_read() {
        assert_eq!(unescape(r"a\tb\n\x41\0101", true), ("a\tb\nAA".into(), false));
        assert_eq!(unescape(r"\101x\cy", false), ("Ax".into(), true));
        assert_eq!(quote("b c"), "'b c'");
    }
}
