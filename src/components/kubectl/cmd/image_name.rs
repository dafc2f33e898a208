//! Which texts `run` and `debug` accept as the name of an image.
//!
//! Source: `ReferenceRegexp` in `distribution/reference`.

const TAG_LENGTH_MAX: usize = 128;
const DIGEST_DIGITS_MIN: usize = 32;

/// `[HOST[:PORT]/]PATH[:TAG][@DIGEST]`, with the path in lower case.
pub(super) fn is_image_reference(image: &str) -> bool {
    let (name, digest) = split_off(image, image.find('@'));
    // A colon before the last slash belongs to the port of a registry.
    let slash = name.rfind('/').unwrap_or(0);
    let (name, tag) = split_off(name, name.rfind(':').filter(|colon| *colon >= slash));

    let path = name.split_once('/').filter(|(host, _)| is_host(host)).map_or(name, |(_, it)| it);
    path.split('/').all(is_path_component) && tag.is_none_or(is_tag) && digest.is_none_or(is_digest)
}

/// The text before and after the separator at this offset.
fn split_off(text: &str, separator: Option<usize>) -> (&str, Option<&str>) {
    separator.map_or((text, None), |at| (&text[..at], Some(&text[at + 1..])))
}

fn is_made_of(text: &str, is_allowed: fn(char) -> bool) -> bool {
    !text.is_empty() && text.chars().all(is_allowed)
}

fn is_host(text: &str) -> bool {
    let (host, port) = split_off(text, text.rfind(':').filter(|_| !text.ends_with(']')));
    let is_label = |label: &str| {
        is_made_of(label, |it| it.is_ascii_alphanumeric() || it == '-')
            && label.trim_matches('-') == label
    };
    let is_valid = match host.strip_circumfix('[', ']') {
        Some(address) => is_made_of(address, |it| it.is_ascii_hexdigit() || it == ':'),
        None => host.split('.').all(is_label),
    };
    is_valid && port.is_none_or(|port| is_made_of(port, |it| it.is_ascii_digit()))
}

fn is_path_component(component: &str) -> bool {
    let is_letter = |it: char| matches!(it, 'a'..='z' | '0'..='9');
    let is_separator =
        |text: &str| matches!(text, "." | "_" | "__") || text.chars().all(|it| it == '-');
    component.starts_with(is_letter)
        && component.ends_with(is_letter)
        && component.split(is_letter).all(is_separator)
}

fn is_tag(tag: &str) -> bool {
    is_made_of(tag, |it| it.is_ascii_alphanumeric() || "._-".contains(it))
        && !tag.starts_with(['.', '-'])
        && tag.len() <= TAG_LENGTH_MAX
}

fn is_digest(digest: &str) -> bool {
    digest.split_once(':').is_some_and(|(algorithm, digits)| {
        let is_word = |word: &str| {
            word.starts_with(|it: char| it.is_ascii_alphabetic())
                && is_made_of(word, |it| it.is_ascii_alphanumeric())
        };
        algorithm.split(['-', '_', '+', '.']).all(is_word)
            && is_made_of(digits, |it| it.is_ascii_hexdigit())
            && digits.len() >= DIGEST_DIGITS_MIN
    })
}
