//! HTTP/1.1 as text, for clients and servers in containers: request lines, status lines and query
//! strings.
//!
//! The text comes from what a learner types into `nc`, so it is read leniently: a head needs no
//! empty line after it, and a line that is no header is skipped. `httparse` refuses both.

use percent_encoding::percent_decode_str;

use crate::cri::{HttpRequest, HttpResponse};
use crate::guest::CommandError;

/// `None` unless the bytes begin with a request line.
pub fn parse_request(port: u16, bytes: &[u8]) -> Option<HttpRequest> {
    let text = std::str::from_utf8(bytes).ok()?;
    let (head, body) =
        text.split_once("\r\n\r\n").or_else(|| text.split_once("\n\n")).unwrap_or((text, ""));

    let mut lines = head.lines();
    let [method, path, "HTTP/1.0" | "HTTP/1.1"] = lines.next()?.split(' ').collect::<Vec<_>>()[..]
    else {
        return None;
    };

    let headers = lines.filter_map(parse_header).collect();
    Some(HttpRequest {
        method: method.into(),
        headers,
        body: body.into(),
        ..HttpRequest::get(port, path)
    })
}

/// Whether it is HTTP at all. Requests in other protocols have no path that starts with a slash.
pub fn is_http(request: &HttpRequest) -> bool {
    request.path.starts_with('/')
}

/// The bytes that the client has sent.
pub fn format_request(request: &HttpRequest) -> Vec<u8> {
    if !is_http(request) {
        return request.body.clone();
    }

    let headers = format_headers(&request.headers);
    let head = format!("{} {} HTTP/1.1\r\n{headers}\r\n", request.method, request.path);
    [head.as_bytes(), &request.body].concat()
}

/// `None` unless the bytes begin with a status line.
pub fn parse_response(bytes: &[u8]) -> Option<HttpResponse> {
    let text = String::from_utf8_lossy(bytes);
    let mut lines = text.split_inclusive('\n');
    let status = lines.next()?.strip_prefix("HTTP/")?.split_whitespace().nth(1)?.parse().ok()?;

    // `format_head` adds the true length, so the one that was sent would be a second.
    let headers = lines
        .by_ref()
        .map_while(parse_header)
        .filter(|(name, _)| !name.eq_ignore_ascii_case("content-length"))
        .collect();
    Some(HttpResponse::plain(status, headers, lines.collect::<String>().into_bytes().into()))
}

pub fn parse_header(line: &str) -> Option<(String, String)> {
    line.split_once(':').map(|(name, value)| (name.to_owned(), value.trim().to_owned()))
}

fn format_headers(headers: &[(String, String)]) -> String {
    headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")).collect()
}

/// The status line, the headers and the empty line after them.
pub fn format_head(response: &HttpResponse) -> String {
    let headers = format_headers(&response.headers);
    let status = response.status;
    let length = response.body.len();
    format!(
        "HTTP/1.1 {status} {}\r\n{headers}Content-Length: {length}\r\n\r\n",
        reason_phrase(status)
    )
}

/// The reply to bytes that are not HTTP. Source: Go, `net/http/server.go`.
pub fn bad_request() -> HttpResponse {
    HttpResponse::text(
        400,
        "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request",
    )
}

/// Path and query.
pub fn split_target(target: &str) -> (&str, &str) {
    target.split_once('?').unwrap_or((target, ""))
}

/// A decoded parameter of the query or of a posted form; empty if there is none.
pub fn parameter(request: &HttpRequest, name: &str) -> String {
    let form = std::str::from_utf8(&request.body).unwrap_or_default();
    let mut pairs = form.split('&').chain(split_target(&request.path).1.split('&'));
    pairs
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
        .map(url_decode)
        .unwrap_or_default()
}

/// In a path, unlike in a query, `+` is no space.
pub fn decode_path(path: &str) -> String {
    percent_decode_str(path).decode_utf8_lossy().into_owned()
}

/// Decodes a part of a query. A `%` without two hexadecimal digits stays as it is.
pub fn url_decode(text: &str) -> String {
    decode_path(&text.replace('+', " "))
}

pub fn reason_phrase(status: u16) -> &'static str {
    let code = http::StatusCode::from_u16(status).ok();
    code.and_then(|code| code.canonical_reason()).unwrap_or_default()
}

/// Returns host, port, path, and whether the scheme is `https`.
pub fn split_url(url: &str) -> Result<(String, u16, String, bool), CommandError> {
    let (rest, is_secure) = match url.strip_prefix("https://") {
        Some(rest) => (rest, true),
        None => (url.trim_prefix("http://"), false),
    };

    let (place, path) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
    let path = if path.starts_with('/') { path.to_owned() } else { format!("/{path}") };
    let (name, port) = match place.rsplit_once(':') {
        Some((name, port)) => (name, port.parse().map_err(|_| (1, format!("bad port '{port}'")))?),
        None => (place, if is_secure { 443 } else { 80 }),
    };
    Ok((name.to_owned(), port, path, is_secure))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stray_percent_sign_swallows_nothing() {
        assert_eq!(url_decode("a+b%2Bc%C3%A4"), "a b+cä");
        assert_eq!(url_decode("100%+sure"), "100% sure");
        assert_eq!(decode_path("/a+b/50%.txt"), "/a+b/50%.txt");
    }
}
