//! Private parsers, for the targets in `fuzz/`.

use crate::http;

/// Reads the bytes as servers and clients in containers do.
pub fn http(bytes: &[u8]) {
    if let Some(request) = http::parse_request(80, bytes) {
        http::decode_path(&request.path);
        http::parameter(&request, "a");
        http::format_request(&request);
    }

    if let Some(response) = http::parse_response(bytes) {
        http::format_head(&response);
    }
}
