//! Regular expressions that a user wrote for Go's `regexp`, whose syntax is nearly that of `regex`.

use regex::Regex;

/// The error is worded as Go's.
pub(crate) fn compile(pattern: &str) -> Result<Regex, String> {
    Regex::new(&translate(pattern)).map_err(|error| {
        let error = error.to_string();
        let from = |marks: &[char]| &pattern[pattern.find(marks).unwrap_or(0)..];
        let (reason, part) = match error.rsplit("error: ").next().unwrap_or_default() {
            "repetition operator missing expression" => {
                ("missing argument to repetition operator", from(&['*', '+']).get(..1))
            }
            "unclosed character class" => ("missing closing ]", Some(from(&['[']))),
            "unclosed group" => ("missing closing )", None),
            "unopened group" => ("unexpected )", None),
            other => (other, None),
        };
        format!("error parsing regexp: {reason}: `{}`", part.unwrap_or(pattern))
    })
}

/// Escapes what stands for itself only in Go.
fn translate(pattern: &str) -> String {
    let mut translated = String::new();
    let mut rest = pattern;
    while let Some(first) = rest.chars().next() {
        rest = &rest[first.len_utf8()..];
        match (first, rest.chars().next()) {
            ('\\', Some('Q')) => {
                let (quoted, after) = rest[1..].split_once("\\E").unwrap_or((&rest[1..], ""));
                translated.push_str(&regex::escape(quoted));
                rest = after;
            }
            ('\\', Some('<' | '>')) => {}
            ('\\', Some(escaped)) => {
                // The braces of `\p{Greek}` and `\x{41}` belong to the escape.
                let has_braces = matches!(escaped, 'p' | 'P' | 'x') && rest[1..].starts_with('{');
                let end = rest.find('}').filter(|_| has_braces);
                let (escape, after) = rest.split_at(end.map_or(escaped.len_utf8(), |end| end + 1));
                translated.extend(["\\", escape]);
                rest = after;
            }
            ('{', _) if !is_count(rest) => translated.push_str("\\{"),
            _ => translated.push(first),
        }
    }
    translated
}

/// Whether the text after a brace is like `2}`, `2,}` or `2,5}`.
fn is_count(text: &str) -> bool {
    let after = text.trim_start_matches(|it: char| it.is_ascii_digit() || it == ',');
    text.starts_with(|it: char| it.is_ascii_digit()) && after.starts_with('}')
}
