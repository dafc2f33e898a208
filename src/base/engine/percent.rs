//! Bytes as a part of a URL.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_encode};

/// All but the unreserved characters of RFC 3986.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

#[must_use]
pub fn encode(bytes: &[u8]) -> String {
    percent_encode(bytes, ESCAPED).to_string()
}

/// With `+` for a space, as in a form and in Go's `url.QueryEscape`.
#[must_use]
pub fn encode_query(bytes: &[u8]) -> String {
    encode(bytes).replace("%20", "+")
}
