//! String operators of parameter expansion: `${x#…}`, `${x%…}`, `${x:…}` and `${x/…}`.

use podlab_guest_common::pattern::{self, Pattern};
use podlab_machine::image::Dialect;

use super::ast::{Extent, Word};
use super::builtin::shopt::Shopt;
use super::expand::{Expander, Pause, PieceKind};

/// The most characters examined for one replacement.
const EFFORT_MAX: usize = 4_000_000;

/// The operators with a pattern, which may be an extended one.
impl Expander<'_, '_> {
    pub(crate) fn without_prefix(
        &mut self,
        value: String,
        pattern: &Word,
        extent: Extent,
    ) -> Result<String, Pause> {
        let field = self.joined(pattern)?;
        let extended = self.state.extended_pattern(&field)?;
        let effort = &mut self.state.effort;
        Ok(match extended {
            Some(extended) => extended.strip_prefix(&value, extent, effort)?.unwrap_or(value),
            None => trim_prefix(&value, &field.pattern, extent, effort).to_owned(),
        })
    }

    pub(crate) fn without_suffix(
        &mut self,
        value: String,
        pattern: &Word,
        extent: Extent,
    ) -> Result<String, Pause> {
        let field = self.joined(pattern)?;
        let extended = self.state.extended_pattern(&field)?;
        let effort = &mut self.state.effort;
        Ok(match extended {
            Some(extended) => extended.strip_suffix(&value, extent, effort)?.unwrap_or(value),
            None => trim_suffix(&value, &field.pattern, extent, effort).to_owned(),
        })
    }

    pub(crate) fn replaced(
        &mut self,
        value: String,
        pattern: &Word,
        replacement: &Word,
        is_everywhere: bool,
        anchor: Option<char>,
    ) -> Result<String, Pause> {
        let field = self.joined(pattern)?;
        let texts = self.around_matches(replacement)?;
        let extended = self.state.extended_pattern(&field)?;
        let effort = &mut self.state.effort;

        let Some(extended) = extended else {
            // bash 5.2 works out the length of a match first, and for that it ends `[^]]` at the
            // first bracket. So no piece of the value has the length that it expects.
            let is_miscounted = ["[^]", "[!]"].iter().any(|start| field.pattern.starts_with(start))
                && !field.pattern.contains('*');
            if is_miscounted && self.state.dialect == Dialect::Bash {
                return Ok(value);
            }

            let change = Change { pattern: &field.pattern, texts: &texts, is_everywhere };
            return Ok(change.apply(&value, anchor, effort));
        };
        let Ok([text]) = <[String; 1]>::try_from(texts) else {
            return Err(Pause::Fail(
                "podlab does not model & in the replacement of an extended pattern".into(),
                1,
            ));
        };
        Ok(match anchor {
            Some('%') => {
                let rest = extended.strip_suffix(&value, Extent::Longest, effort)?;
                rest.map_or(value, |rest| rest + &text)
            }
            Some(_) => {
                let rest = extended.strip_prefix(&value, Extent::Longest, effort)?;
                rest.map_or(value, |rest| text + &rest)
            }
            None => extended.replace(&value, &text, is_everywhere, effort)?,
        })
    }

    /// Expands a replacement, and splits it where bash's unquoted `&` stands for the match.
    fn around_matches(&mut self, replacement: &Word) -> Result<Vec<String>, Pause> {
        // The memo is read twice, and only the first reading checks the length.
        let cursor = self.memo_cursor;
        let whole = self.text(replacement)?;
        if !whole.contains('&')
            || self.state.dialect != Dialect::Bash
            || self.state.bash.shopts.has(Shopt::LiteralAmpersand)
        {
            return Ok(vec![whole]);
        }
        self.memo_cursor = cursor;

        let mut texts = Vec::new();
        let mut text = String::new();
        for piece in self.pieces(replacement)? {
            let mut chars = piece.text.chars().peekable();
            while let Some(c) = chars.next() {
                match c {
                    _ if piece.kind == PieceKind::Quoted => text.push(c),
                    '&' => texts.push(std::mem::take(&mut text)),
                    '\\' => {
                        text.push(chars.next_if(|next| matches!(next, '&' | '\\')).unwrap_or(c))
                    }
                    _ => text.push(c),
                }
            }
        }
        texts.push(text);
        Ok(texts)
    }
}

/// `${x#pattern}`; `effort` counts the characters examined.
#[must_use]
pub(crate) fn trim_prefix<'v>(
    value: &'v str,
    pattern: &str,
    extent: Extent,
    effort: &mut usize,
) -> &'v str {
    let end = Pattern::new(pattern).match_prefix(value.chars(), extent, effort);
    end.map_or(value, |count| skip_chars(value, count))
}

/// `${x%pattern}`; `effort` counts the characters examined.
#[must_use]
pub(crate) fn trim_suffix<'v>(
    value: &'v str,
    pattern: &str,
    extent: Extent,
    effort: &mut usize,
) -> &'v str {
    let end = Pattern::new(pattern).reversed().match_prefix(value.chars().rev(), extent, effort);
    end.map_or(value, |count| match count {
        0 => value,
        count => value.char_indices().rev().nth(count - 1).map_or("", |(at, _)| &value[..at]),
    })
}

fn skip_chars(value: &str, count: usize) -> &str {
    value.char_indices().nth(count).map_or("", |(at, _)| &value[at..])
}

/// `${x:offset:length}`
#[must_use]
pub(crate) fn substring(value: &str, offset: i64, length: Option<i64>) -> String {
    let chars: Vec<char> = value.chars().collect();
    let count = i64::try_from(chars.len()).unwrap_or(i64::MAX);
    // A negative offset or length counts from the end.
    let start = if offset < 0 { count.saturating_add(offset).max(0) } else { offset.min(count) };
    let end = match length {
        None => count,
        Some(length) if length < 0 => count.saturating_add(length).max(start),
        Some(length) => start.saturating_add(length).min(count),
    };
    chars[index(start)..index(end)].iter().collect()
}

fn index(at: i64) -> usize {
    usize::try_from(at).unwrap_or(0)
}

/// `${x/pattern/replacement}`, `${x/#…}`, `${x/%…}`.
#[derive(Clone, Copy, Debug)]
pub struct Replacement<'t> {
    pub pattern: &'t str,
    pub text: &'t str,
    /// Replace all matches, not only the first.
    pub is_everywhere: bool,
}

impl Replacement<'_> {
    /// The anchor `#` or `%` restricts the match to the start or end. `effort` counts the
    /// characters examined.
    #[must_use]
    pub fn apply(self, value: &str, anchor: Option<char>, effort: &mut usize) -> String {
        let Self { pattern, text, is_everywhere } = self;
        Change { pattern, texts: &[text.to_owned()], is_everywhere }.apply(value, anchor, effort)
    }
}

/// A [`Replacement`] that may repeat the match.
#[derive(Clone, Copy)]
struct Change<'t> {
    pattern: &'t str,
    /// The match goes between each two.
    texts: &'t [String],
    is_everywhere: bool,
}

impl Change<'_> {
    fn apply(self, value: &str, anchor: Option<char>, effort: &mut usize) -> String {
        let Self { pattern, texts, is_everywhere } = self;
        if let Some(anchor) = anchor {
            let trim = if anchor == '%' { trim_suffix } else { trim_prefix };
            let rest = trim(value, pattern, Extent::Longest, effort);
            // An empty pattern matches, which is how `${x/#/text}` prepends.
            if rest.len() == value.len() && !pattern.is_empty() {
                return value.to_owned();
            }
            return if anchor == '%' {
                rest.to_owned() + &texts.join(&value[rest.len()..])
            } else {
                texts.join(&value[..value.len() - rest.len()]) + rest
            };
        }

        // Plain text needs no matcher.
        let plain = (!pattern::is_pattern(pattern)).then(|| unescaped(pattern));
        match plain.filter(|plain| !plain.is_empty()) {
            Some(plain) if is_everywhere => value.replace(&plain, &texts.join(&plain)),
            Some(plain) => value.replacen(&plain, &texts.join(&plain), 1),
            None => self.by_pattern(value, effort),
        }
    }

    fn by_pattern(self, value: &str, effort: &mut usize) -> String {
        let pattern = Pattern::new(self.pattern);
        let mut out = String::new();
        let mut rest = value;

        let limit = *effort + EFFORT_MAX;
        while !rest.is_empty() && *effort < limit {
            match pattern
                .match_prefix(rest.chars(), Extent::Longest, effort)
                .filter(|count| *count > 0)
            {
                Some(count) => {
                    let after = skip_chars(rest, count);
                    out += &self.texts.join(&rest[..rest.len() - after.len()]);
                    rest = after;
                    if !self.is_everywhere {
                        break;
                    }
                }
                // A pattern with a leading `*` that fails here fails at every later position too.
                None if self.pattern.starts_with('*') => break,
                None => {
                    let step = rest.chars().next().map_or(1, char::len_utf8);
                    out.push_str(&rest[..step]);
                    rest = &rest[step..];
                }
            }
        }

        out + rest
    }
}

/// The text that a pattern without wildcards matches.
fn unescaped(pattern: &str) -> String {
    let mut text = String::new();
    let mut chars = pattern.chars();
    while let Some(c) = chars.next() {
        text.push(if c == '\\' { chars.next().unwrap_or(c) } else { c });
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn replaced(value: &str, pattern: &str, text: &str) -> String {
        Replacement { pattern, text, is_everywhere: true }.apply(value, None, &mut 0)
    }

    #[test]
    fn long_values_take_linear_time() {
        let value = "ab".repeat(100_000);
        let mut effort = 0;
        assert_eq!(trim_suffix(&value, "b*", Extent::Longest, &mut effort), "a");
        assert_eq!(trim_prefix(&value, "*x", Extent::Longest, &mut effort), value);
        assert_eq!(trim_prefix(&value, &value, Extent::Longest, &mut effort), "");
        assert_eq!(replaced(&value, "a", "").len(), 100_000);
        assert_eq!(replaced(&value, "[a]", "").len(), 100_000, "no place is left out");
        assert_eq!(replaced("abcabc", "b?", "-"), "a-a-");
        assert!(effort < 2_000_000, "{effort}");
    }
}
