//! Translates POSIX basic and extended regular expressions to the syntax of the `regex` crate.
//!
//! **Not modelled.** In awk's `RS`, and in a pattern with a back reference, the first alternative that
//! matches wins, and not the longest.

use std::iter::Peekable;
use std::str::Chars;

use podlab_guest_common::escaped_bytes;
use podlab_guest_regex::{PatternError, Regex};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Syntax {
    /// `\(`, `\{` and `\|` are special, `(`, `{` and `|` are not: `grep`, `sed`, `expr`.
    Basic,
    /// The other way round: `grep -E`, `sed -E`, `awk`.
    Extended,
    /// Extended, without intervals such as `{2,3}`: Debian's mawk.
    WithoutBraces,
}

/// The program that reads a pattern. Each has its own rules for what POSIX leaves open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reader {
    /// Also `expr` and `find`. `\t` is a letter, and a repetition of nothing is skipped.
    Grep,
    /// It reads `\t` and `\n`, also in brackets.
    Sed,
    /// It has no back references, and a backslash also escapes in brackets.
    Awk,
}

const CLASSES: [&str; 12] = [
    "alnum", "alpha", "blank", "cntrl", "digit", "graph", "lower", "print", "punct", "space",
    "upper", "xdigit",
];
/// The letters that stand for control characters after a backslash.
const CONTROL_LETTERS: &str = "ntrfva";

/// Compiles what [`translate`] has given.
pub(super) fn compile(translated: &str) -> Result<Regex, PatternError> {
    Regex::new(translated, podlab_guest_regex::Syntax::Posix)
}

/// The words of glibc's `regerror`.
pub(super) fn message(error: &PatternError) -> &'static str {
    match error {
        PatternError::UnclosedGroup => r"Unmatched ( or \(",
        PatternError::UnopenedGroup => r"Unmatched ) or \)",
        PatternError::UnclosedClass => "Unmatched [, [^, [:, [., or [=",
        PatternError::RangeOrder => "Invalid range end",
        PatternError::UnknownClass => "Invalid character class name",
        PatternError::NothingToRepeat => "Invalid preceding regular expression",
        PatternError::CountOrder => r"Invalid content of \{\}",
        PatternError::CountTooBig | PatternError::TooLarge => "Regular expression too big",
        PatternError::LastBackslash => "Trailing backslash",
        PatternError::NoSuchGroup => "Invalid back reference",
        _ => "Invalid regular expression",
    }
}

pub(super) fn translate_for_awk(pattern: &str, syntax: Syntax) -> Result<String, PatternError> {
    translate(&decode_hex_escapes(pattern, br"\.*[]^$(){}|+?"), syntax, Reader::Awk)
}

/// Replaces each `\x27` by its byte, with a backslash if it is among `special`. GNU sed and awk do
/// so before they read a pattern.
pub(super) fn decode_hex_escapes(text: &str, special: &[u8]) -> String {
    let mut bytes = Vec::new();
    let mut rest = text;

    while let Some((before, after)) = rest.split_once('\\') {
        escaped_bytes::encode(before.as_bytes(), &mut bytes);
        let digits = after.strip_prefix('x').unwrap_or("");
        let count = digits.bytes().take(2).take_while(u8::is_ascii_hexdigit).count();
        if let Ok(byte) = u8::from_str_radix(&digits[..count], 16) {
            bytes.extend(special.contains(&byte).then_some(b'\\'));
            bytes.push(byte);
            rest = &digits[count..];
        } else {
            // The second of two backslashes begins no escape.
            let (second, others) = after.split_at(usize::from(after.starts_with('\\')));
            bytes.push(b'\\');
            bytes.extend(second.bytes());
            rest = others;
        }
    }

    escaped_bytes::encode(rest.as_bytes(), &mut bytes);
    escaped_bytes::decode(&bytes).into_owned()
}

pub(super) fn translate(
    pattern: &str,
    syntax: Syntax,
    reader: Reader,
) -> Result<String, PatternError> {
    let mut out = String::with_capacity(pattern.len() + 8);
    let mut chars = pattern.chars().peekable();
    let is_basic = syntax == Syntax::Basic;
    let mut groups: usize = 0;
    let mut open_groups: usize = 0;

    // With nothing before it to repeat, `*` is a literal.
    let mut is_start = true;
    while let Some(c) = chars.next() {
        let was_start = std::mem::replace(&mut is_start, false);
        match c {
            '\\' => match chars.next() {
                None if reader != Reader::Awk => return Err(PatternError::LastBackslash),
                Some(letter) if reader == Reader::Grep && CONTROL_LETTERS.contains(letter) => {
                    out.push(letter);
                }
                Some('{') if is_basic => open_interval(&mut chars, &mut out),
                Some(special @ ('(' | ')' | '}' | '|' | '+' | '?')) if is_basic => {
                    out.push(special);
                    is_start = special == '(' || special == '|';
                    groups += usize::from(special == '(');
                }
                // It counts backwards, so that patterns can be joined. There is no group `-0`.
                Some(digit @ '1'..='9') if reader != Reader::Awk => {
                    let distance = (groups + 1).saturating_sub(digit as usize - '0' as usize);
                    out.push_str(&format!(r"\g{{-{distance}}}"));
                }
                escaped => translate_escape(escaped, &mut out),
            },
            '(' | ')' | '{' | '}' | '|' | '+' | '?' if is_basic => push_escaped(c, &mut out),
            '*' if was_start && is_basic => push_escaped(c, &mut out),
            '*' | '+' | '?' if was_start && reader == Reader::Grep => is_start = true,
            '*' | '+' | '?' | '{' if was_start && reader == Reader::Sed => {
                return Err(PatternError::NothingToRepeat);
            }
            // POSIX has no lazy repetition: `.*?` is `(.*)?`.
            '?' if out.ends_with(['*', '+', '?', '}']) => out.push_str("{0,1}"),
            '{' | '}' if syntax == Syntax::WithoutBraces => push_escaped(c, &mut out),
            '{' if was_start || !is_interval(&chars) => push_escaped(c, &mut out),
            '{' => open_interval(&mut chars, &mut out),
            '^' if is_basic && !was_start => push_escaped(c, &mut out),
            '^' => {
                out.push(c);
                is_start = true;
            }
            '$' if is_basic && !is_at_end(&chars) => push_escaped(c, &mut out),
            '(' => {
                out.push(c);
                groups += 1;
                open_groups += 1;
                is_start = true;
            }
            ')' if open_groups == 0 && reader == Reader::Grep => push_escaped(c, &mut out),
            ')' => {
                out.push(c);
                open_groups = open_groups.saturating_sub(1);
            }
            '|' => {
                out.push(c);
                is_start = true;
            }
            '[' => translate_bracket_expression(&mut chars, reader, &mut out)?,
            c => out.push(c),
        }
    }
    Ok(out)
}

/// Whether the brace just read opens `{2}`, `{2,}`, `{2,3}` or `{,3}`; otherwise it is a literal.
fn is_interval(chars: &Peekable<Chars<'_>>) -> bool {
    let mut after = chars.clone().skip_while(|c| c.is_ascii_digit() || *c == ',');
    chars.clone().next() != Some('}') && after.next() == Some('}')
}

/// Supplies the lower bound if the pattern omits it.
fn open_interval(chars: &mut Peekable<Chars<'_>>, out: &mut String) {
    out.push_str(if chars.peek() == Some(&',') { "{0" } else { "{" });
}

fn push_escaped(c: char, out: &mut String) {
    out.push('\\');
    out.push(c);
}

/// Whether a basic pattern, or a group of it, ends here.
fn is_at_end(chars: &Peekable<Chars<'_>>) -> bool {
    let rest: String = chars.clone().take(2).collect();
    rest.is_empty() || rest == "\\)" || rest == "\\|"
}

fn translate_escape(escaped: Option<char>, out: &mut String) {
    match escaped {
        None => out.push_str("\\\\"),
        Some(letter @ ('n' | 't' | 'r' | 'f' | 'v' | 'a' | 'w' | 'W' | 's' | 'S' | 'b' | 'B')) => {
            push_escaped(letter, out)
        }
        // Word boundaries.
        Some('<') => out.push_str("\\b"),
        Some('>') => out.push_str("\\b"),
        Some(letter) if letter.is_alphanumeric() => out.push(letter),
        Some(sign) => push_escaped(sign, out),
    }
}

/// Copies up to the closing bracket, and escapes characters that are special only to the `regex`
/// crate.
fn translate_bracket_expression(
    chars: &mut Peekable<Chars<'_>>,
    reader: Reader,
    out: &mut String,
) -> Result<(), PatternError> {
    out.push('[');
    if chars.next_if_eq(&'^').is_some() {
        out.push('^');
    }
    if chars.next_if_eq(&']').is_some() {
        out.push_str("\\]");
    }

    while let Some(c) = chars.next() {
        match c {
            ']' => {
                out.push(']');
                return Ok(());
            }
            '[' if chars.next_if_eq(&':').is_some() => {
                let class: String = chars.by_ref().take_while(|c| *c != ']').collect();
                if !class.strip_suffix(':').is_some_and(|name| CLASSES.contains(&name)) {
                    return Err(PatternError::UnknownClass);
                }
                out.push_str(&format!("[:{class}]"));
            }
            // In POSIX a backslash stands for itself here, so `[\w]` matches only it and `w`.
            '\\' => {
                let escaped = chars.next_if(|next| match reader {
                    Reader::Grep => false,
                    Reader::Sed => *next == '\\' || CONTROL_LETTERS.contains(*next),
                    Reader::Awk => *next != ']',
                });
                translate_escape(escaped, out);
            }
            '[' | '&' | '~' => push_escaped(c, out),
            c => out.push(c),
        }
    }
    Err(PatternError::UnclosedClass)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn metacharacters_depend_on_the_syntax() {
        let matches = |pattern, text: &str| {
            regex::Regex::new(&translate_for_awk(pattern, Syntax::Basic).unwrap())
                .unwrap()
                .is_match(text)
        };
        assert!(
            matches(r"a\(b\|c\)\{2\}$", "abc") && !matches("a(b", "ab") && matches("a(b", "a(b")
        );
        assert!(
            matches("*a", "*a")
                && matches("[[:digit:]]x[^]]", "1xa")
                && matches(r"\<ab\>", "x ab y")
        );
        assert!(matches("a$b", "a$b") && matches(r"^\(a\)", "ab") && matches("a^b", "a^b"));
        assert_eq!(translate_for_awk("a{2}", Syntax::WithoutBraces).unwrap(), r"a\{2\}");
    }
}
