//! Bold text in Chinese Markdown.

use pulldown_cmark::Event;
use unicode_width::UnicodeWidthChar;

/// A zero-width space: neither white space nor punctuation to the parser.
const SEPARATOR: &str = "\u{200b}";

/// CommonMark does not close `**` between punctuation and a letter, where Chinese has no space:
/// `**注意。**然後`. This puts separators around such marks, which [`without_separators`] removes again.
pub fn with_separators(text: &str) -> String {
    let mut parts = text.split("**");
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let separator =
            if out.ends_with(is_wide) || part.starts_with(is_wide) { SEPARATOR } else { "" };
        out.extend([separator, "**", separator, part]);
    }
    out
}

/// Whether a character takes two columns, as Chinese characters do.
pub fn is_wide(letter: char) -> bool {
    letter.width() == Some(2)
}

pub fn without_separators(event: Event<'_>) -> Event<'_> {
    match event {
        Event::Text(text) => Event::Text(text.replace(SEPARATOR, "").into()),
        Event::Code(code) => Event::Code(code.replace(SEPARATOR, "").into()),
        other => other,
    }
}
