//! A minimal HTTP/1.1 request parser and response writer for forwarded ports.
//!
//! Source: RFC 9112. **Not modelled.** Trailers, upgrades.

use axum::http::StatusCode;

use podlab_cluster::ForwardedRequest;
use podlab_cluster::streams::HttpResponse;

/// Size limit for the request line and headers. Source: nginx' `large_client_header_buffers`, 4 of
/// 8 KiB.
const HEAD_MAX: usize = 32 * 1024;
/// Size limit for the body; a podlab limit.
const BODY_MAX: usize = 8 << 20;

/// The result of parsing the buffered input.
#[derive(Debug, PartialEq, Eq)]
pub enum Parsed {
    Request {
        request: ForwardedRequest,
        /// Bytes consumed.
        length: usize,
        /// The connection closes after the response.
        closes: bool,
    },
    /// More input is needed.
    Incomplete,
    NotHttp,
}

/// The request line and the headers.
struct Head {
    method: String,
    /// An absolute-form target, as sent to proxies, is passed on as the path.
    path: String,
    is_http_1_0: bool,
    headers: Vec<(String, String)>,
    /// Bytes consumed, with the empty line.
    length: usize,
}

#[must_use]
pub fn parse(bytes: &[u8]) -> Parsed {
    // A client of another protocol may never send an empty line, so it is recognised early.
    let Some(end) = bytes.windows(4).position(|four| four == b"\r\n\r\n") else {
        return if looks_like_http(bytes) { Parsed::Incomplete } else { Parsed::NotHttp };
    };
    let Some(head) = Head::parse(&bytes[..end + 4]) else { return Parsed::NotHttp };

    let rest = &bytes[head.length..];
    let body = match head.header("transfer-encoding").as_str() {
        "chunked" => decode_chunked(rest),
        _ => match head.header("content-length").parse::<usize>().unwrap_or(0) {
            length if length > BODY_MAX => return Parsed::NotHttp,
            length => rest.get(..length).map(|body| (body.to_vec(), length)),
        },
    };
    let Some((body, body_length)) = body else { return Parsed::Incomplete };

    // HTTP/1.1 keeps the connection open by default, and HTTP/1.0 closes it.
    let connection = head.header("connection");
    let closes = connection == "close" || (head.is_http_1_0 && connection != "keep-alive");
    let Head { method, path, headers, length, .. } = head;
    let request = ForwardedRequest { method, path, headers, body };
    Parsed::Request { request, length: length + body_length, closes }
}

impl Head {
    /// `None` unless `bytes` hold a whole, valid head.
    fn parse(bytes: &[u8]) -> Option<Self> {
        let lines = bytes.iter().filter(|byte| **byte == b'\n').count();
        let mut slots = vec![httparse::EMPTY_HEADER; lines];
        let mut request = httparse::Request::new(&mut slots);

        // A malformed header line is skipped; the request is still HTTP.
        let mut config = httparse::ParserConfig::default();
        config.ignore_invalid_headers_in_requests(true);
        let httparse::Status::Complete(length) = config.parse_request(&mut request, bytes).ok()?
        else {
            return None;
        };

        let mut headers = Vec::new();
        for header in &*request.headers {
            headers.push((header.name.to_owned(), str::from_utf8(header.value).ok()?.to_owned()));
        }

        Some(Self {
            method: request.method?.to_owned(),
            path: request.path?.to_owned(),
            is_http_1_0: request.version? == 0,
            headers,
            length,
        })
    }

    /// The value in lower case; empty if there is no such header.
    fn header(&self, name: &str) -> String {
        let found = self.headers.iter().find(|(key, _)| key.eq_ignore_ascii_case(name));
        found.map_or("", |(_, value)| value.as_str()).to_ascii_lowercase()
    }
}

/// Whether incomplete input can still become a request.
fn looks_like_http(bytes: &[u8]) -> bool {
    if bytes.len() > HEAD_MAX {
        return false;
    }

    if let Some(end) = bytes.iter().position(|byte| *byte == b'\n') {
        let line = &bytes[..end];
        return line.ends_with(b" HTTP/1.1\r") || line.ends_with(b" HTTP/1.0\r");
    }

    // The request line is not complete yet, so only its method can be judged.
    let method = bytes.split(|byte| *byte == b' ').next().unwrap_or(bytes);
    method.len() <= 20 && method.iter().all(u8::is_ascii_uppercase)
}

/// Returns the body and the bytes consumed; `None` until the last chunk has arrived.
fn decode_chunked(bytes: &[u8]) -> Option<(Vec<u8>, usize)> {
    let mut body = Vec::new();
    let mut at = 0;
    loop {
        let httparse::Status::Complete((line_length, size)) =
            httparse::parse_chunk_size(&bytes[at..]).ok()?
        else {
            return None;
        };
        let size = usize::try_from(size).ok().filter(|size| *size <= BODY_MAX)?;

        // Each chunk ends with CRLF.
        let start = at + line_length;
        let chunk = bytes.get(start..start + size + 2)?;
        body.extend_from_slice(&chunk[..size]);
        at = start + size + 2;
        if size == 0 {
            return Some((body, at));
        }
    }
}

/// Whether the header describes one connection. Whoever passes the body on sets its own.
pub(super) fn is_framing_header(name: &str) -> bool {
    ["content-length", "connection", "transfer-encoding"]
        .iter()
        .any(|known| name.eq_ignore_ascii_case(known))
}

/// Serializes a response.
#[must_use]
pub fn write(response: &HttpResponse, is_head: bool, closes: bool) -> Vec<u8> {
    let reason = StatusCode::from_u16(response.status)
        .ok()
        .and_then(|code| code.canonical_reason())
        .unwrap_or_default();
    let mut head = format!("HTTP/1.1 {} {reason}\r\n", response.status);
    for (name, value) in &response.headers {
        if !is_framing_header(name) {
            head += &format!("{name}: {value}\r\n");
        }
    }

    head += &format!("Content-Length: {}\r\n", response.body.len());
    head += if closes { "Connection: close\r\n\r\n" } else { "Connection: keep-alive\r\n\r\n" };

    let mut bytes = head.into_bytes();
    if !is_head {
        bytes.extend_from_slice(&response.body);
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn http_is_distinguished_from_other_protocols() {
        let Parsed::Request { request, length, closes } =
            parse(b"POST /a?b HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhiGET")
        else {
            panic!("no request")
        };
        assert_eq!(
            (request.method.as_str(), request.path.as_str(), request.body.as_slice()),
            ("POST", "/a?b", &b"hi"[..])
        );
        assert_eq!((length, closes), (52, false));
        assert_eq!(parse(b"GET / HTTP/1.1\r\nHost"), Parsed::Incomplete);
        assert_eq!(parse(b"GE"), Parsed::Incomplete);
        assert_eq!(parse(b"PING\r\n"), Parsed::NotHttp);
        assert_eq!(parse(b"*1\r\n$4\r\nPING\r\n"), Parsed::NotHttp);
        assert_eq!(decode_chunked(b"3\r\nabc\r\n0\r\n\r\n").unwrap().0, b"abc");
    }

    #[test]
    fn an_answer_is_written_with_its_length() {
        let response =
            HttpResponse::plain(404, vec![("Server".into(), "x".into())], b"no".as_slice().into());
        let text = String::from_utf8(write(&response, false, true)).unwrap();
        assert_eq!(
            text,
            "HTTP/1.1 404 Not Found\r\nServer: x\r\nContent-Length: 2\r\nConnection: close\r\n\r\nno"
        );
    }

    #[test]
    fn headers_are_trimmed_and_malformed_ones_skipped() {
        let Parsed::Request { request, closes, .. } =
            parse(b"GET / HTTP/1.0\r\nA:  b c \r\nno colon\r\nEmpty:\r\n\r\n")
        else {
            panic!("no request")
        };
        assert_eq!(request.headers, [("A".into(), "b c".into()), ("Empty".into(), String::new())]);
        assert!(closes);
        assert_eq!(parse(b"GET / HTTP/2.0\r\n\r\n"), Parsed::NotHttp);
        assert_eq!(parse(b"\r\n\r\n"), Parsed::NotHttp);
    }
}
