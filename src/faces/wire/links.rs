//! Rewrites the links of a proxied page so that they lead through the proxy again.
//!
//! Source: `apimachinery/pkg/util/proxy/transport.go`. **Simplified:** only links that begin with
//! `/` are rewritten.

/// The attributes of HTML that hold a URL.
const ATTRIBUTES: [&str; 14] = [
    "action",
    "background",
    "cite",
    "classid",
    "codebase",
    "data",
    "formaction",
    "href",
    "icon",
    "longdesc",
    "manifest",
    "poster",
    "src",
    "usemap",
];

/// Puts `prefix` in front of an absolute path. `//host/path` leads to another server, and stays.
#[must_use]
pub(crate) fn rewrite_url(url: &str, prefix: &str) -> String {
    if url.starts_with('/') && !url.starts_with("//") && !url.starts_with(prefix) {
        format!("{prefix}{url}")
    } else {
        url.to_owned()
    }
}

#[must_use]
pub(crate) fn rewrite_html(page: &str, prefix: &str) -> String {
    let mut result = String::new();
    let mut in_tag = false;
    let mut starts_with_url = false;

    // Each piece starts with an attribute's value and ends with the next attribute's name.
    for piece in page.split_inclusive('=') {
        let value = piece.trim_start_matches([' ', '"', '\'']);
        result += &piece[..piece.len() - value.len()];
        result += &if starts_with_url { rewrite_url(value, prefix) } else { value.to_owned() };

        if let Some(at) = piece.rfind(['<', '>']) {
            in_tag = piece[at..]
                .strip_prefix('<')
                .is_some_and(|tag| tag.starts_with(char::is_alphabetic));
        }
        let name = piece.trim_end_matches('=').split_whitespace().next_back().unwrap_or_default();
        starts_with_url = in_tag && ATTRIBUTES.iter().any(|known| known.eq_ignore_ascii_case(name));
    }
    result
}
