//! Private parsers, for the targets in `fuzz/`.

use crate::http;
use crate::image::executable::Flavour;

/// Parses and compiles a program; returns whether it is one.
pub fn awk(program: &str, flavour: Flavour) -> bool {
    crate::command::compile_awk(program, flavour).is_ok()
}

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
