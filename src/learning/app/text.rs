//! Shortens, pads and measures text in columns, of which a Chinese character takes two.

use podlab_model::yaml;
use unicode_segmentation::UnicodeSegmentation;
use unicode_width::UnicodeWidthStr;

#[must_use]
pub fn width(text: &str) -> usize {
    text.width()
}

/// The text in at most `columns`, with `ellipsis` at its end if something had to go.
#[must_use]
pub fn cut(text: &str, columns: usize, ellipsis: &str) -> String {
    if text.width() <= columns {
        return text.to_owned();
    }

    let available = columns.saturating_sub(ellipsis.width());
    let mut out = String::new();
    let mut used = 0;
    for grapheme in text.graphemes(true) {
        if used + grapheme.width() > available {
            break;
        }
        used += grapheme.width();
        out.push_str(grapheme);
    }
    if columns >= ellipsis.width() {
        out.push_str(ellipsis);
    }
    out
}

/// A text of any length, without its middle if it has more than `bytes_max`. Unlike [`squeeze`], it
/// does not read all of it.
pub fn abridged(text: &str, bytes_max: usize) -> std::borrow::Cow<'_, str> {
    if text.len() <= bytes_max {
        return text.into();
    }
    let head = &text[..text.floor_char_boundary(bytes_max / 2)];
    let tail = &text[text.ceil_char_boundary(text.len() - bytes_max / 2)..];
    format!("{head} ... {tail}").into()
}

/// Replaces tabs by spaces, as terminals do: up to the next multiple of 8.
#[must_use]
pub fn untabbed(line: &str) -> std::borrow::Cow<'_, str> {
    if !line.contains('\t') {
        return line.into();
    }

    let mut out = String::new();
    for (index, part) in line.split('\t').enumerate() {
        if index > 0 {
            out.extend(std::iter::repeat_n(' ', 8 - out.width() % 8));
        }
        out.push_str(part);
    }
    out.into()
}

/// Shortens or pads a text to exactly `columns`.
#[must_use]
pub fn fit(text: &str, columns: usize, ellipsis: &str) -> String {
    let mut out = cut(text, columns, ellipsis);
    let missing = columns.saturating_sub(out.width());
    out.extend(std::iter::repeat_n(' ', missing));
    out
}

/// Shortens a text in the middle, for names of Pods, which differ at both ends.
#[must_use]
pub fn squeeze(text: &str, columns: usize, ellipsis: &str) -> String {
    // With very few columns, neither end would say anything.
    if text.width() <= columns || columns < 6 {
        return cut(text, columns, ellipsis);
    }

    let available = columns - ellipsis.width();
    let head = available - available / 2;
    let tail = available / 2;
    let mut end: Vec<&str> = Vec::new();
    let mut used = 0;
    for grapheme in text.graphemes(true).rev() {
        if used + grapheme.width() > tail {
            break;
        }
        used += grapheme.width();
        end.push(grapheme);
    }
    end.reverse();

    format!("{}{ellipsis}{}", cut(text, head, ""), end.concat())
}

/// Shortens the name of a Pod. The hash of its ReplicaSet goes first: people know a Pod by its
/// workload and its suffix.
#[must_use]
pub fn pod_name(name: &str, columns: usize, ellipsis: &str) -> String {
    match name.rsplit_once('-') {
        Some((head, suffix)) if name.width() > columns && suffix.width() * 2 < columns => {
            format!("{}-{suffix}", cut(head, columns - suffix.width() - 1, ellipsis))
        }
        _ => squeeze(name, columns, ellipsis),
    }
}

/// Breaks a line exactly at `columns`, as a terminal does. An empty text gives one empty line.
#[must_use]
pub fn folded(line: &str, columns: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    for grapheme in line.graphemes(true) {
        if let Some(last) =
            lines.last_mut().filter(|last| last.width() + grapheme.width() <= columns.max(2))
        {
            last.push_str(grapheme);
        } else {
            lines.push(grapheme.to_owned());
        }
    }
    lines
}

/// Cuts YAML into lines of pieces for syntax highlighting. `piece` gives each its colour.
pub fn yaml_lines<P>(text: &str, piece: impl Fn(&str, Option<yaml::Class>) -> P) -> Vec<Vec<P>> {
    let mut tokens = Vec::new();
    let mut at = 0;
    for token in yaml::highlight(text) {
        tokens.push((&text[at..token.bytes.start], None));
        at = token.bytes.end;
        tokens.push((&text[token.bytes], Some(token.class)));
    }
    tokens.push((&text[at..], None));

    // A token may span lines, as a block scalar does.
    let mut lines = vec![Vec::new()];
    for (text, class) in tokens {
        for (number, part) in text.split('\n').enumerate() {
            if number > 0 {
                lines.push(Vec::new());
            }
            if let Some(line) = lines.last_mut().filter(|_| !part.is_empty()) {
                line.push(piece(part, class));
            }
        }
    }

    // A final line break does not begin another line.
    if text.ends_with('\n') {
        lines.pop();
    }
    lines
}

/// For the contents of an element, or of an attribute in double quotes.
pub fn escaped_html(text: &str) -> String {
    let is_unprintable = |letter: char| letter.is_control() && !matches!(letter, '\n' | '\t');
    let printable = text.replace('\r', "").replace(is_unprintable, "\u{fffd}");
    html_escape::encode_double_quoted_attribute(&printable).into_owned()
}

/// Keeps what is at its default out of the JSON.
pub fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_hold_wide_characters() {
        assert_eq!(cut("節點一號", 5, "~"), "節點~");
        assert_eq!(fit("節點", 5, "~"), "節點 ");
        assert_eq!(width(&fit("一直 Pending 的 Pod", 9, "~")), 9);
        assert_eq!(folded("節點 ab", 4), ["節點", " ab"]);
        assert_eq!(folded("", 4), [""]);
        assert_eq!(squeeze("web-7c5ddbdf54-abcde", 12, "~"), "web-7c~abcde");
        assert_eq!(untabbed("Server:\t\t10.96.0.10"), "Server:         10.96.0.10");
        assert_eq!(untabbed("Address:\t10.96.0.10"), "Address:        10.96.0.10");
    }
}
