//! The CEL URL library. Parsing follows Go's `net/url`, which differs from both RFC 3986 and
//! browsers. Source: `urls.go`.

use ::cel::common::types::{CelBool, CelString};
use ::cel::{DeclarationError, Env, ExecutionError, add_member_overload, add_overload};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use podlab_engine::SortedMap;

use crate::cel::value::{self, Any, List, Map};

/// The components of a URL, not percent-decoded.
#[derive(Clone, Debug, Default, PartialEq)]
struct Url {
    scheme: String,
    host: String,
    path: String,
    query: String,
}

opaque!(Url, "kubernetes.URL");

/// The characters to escape when a path is re-encoded. Source: `shouldEscape`, `encodePath`.
const PATH: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~')
    .remove(b'$')
    .remove(b'&')
    .remove(b'+')
    .remove(b',')
    .remove(b'/')
    .remove(b':')
    .remove(b';')
    .remove(b'=')
    .remove(b'@');

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    add_overload!(env, fn url: (CelString) -> Result<Url>)?;
    add_overload!(env, fn is_url: (CelString) -> CelBool, name = "isURL")?;
    add_member_overload!(env, fn get_scheme: (Url) -> CelString)?;
    add_member_overload!(env, fn get_host: (Url) -> CelString)?;
    add_member_overload!(env, fn get_hostname: (Url) -> CelString)?;
    add_member_overload!(env, fn get_port: (Url) -> CelString)?;
    add_member_overload!(env, fn get_escaped_path: (Url) -> CelString)?;
    add_member_overload!(env, fn get_query: (Url) -> Map)
}

/// Go's error message, if the URL is invalid.
pub(super) fn parse_error(text: &str) -> Option<String> {
    parse(text).err().map(|why| format!("parse {text:?}: {why}"))
}

/// Reads an absolute URL or an absolute path. Source: `url.ParseRequestURI`.
fn parse(text: &str) -> Result<Url, String> {
    if text.contains(|character: char| character.is_ascii_control()) {
        return Err("net/url: invalid control character in URL".to_owned());
    }
    if text.is_empty() {
        return Err("empty url".to_owned());
    }

    let (scheme, rest) = split_scheme(text)?;
    let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
    if !rest.starts_with('/') {
        // `mailto:someone`: all of it is one opaque part.
        let is_opaque = !scheme.is_empty();
        return if is_opaque {
            Ok(Url { scheme, ..Url::default() })
        } else {
            Err("invalid URI for request".to_owned())
        };
    }

    // Without a scheme, `//a/b` is a path and not a host.
    let (host, path) = match rest.strip_prefix("//").filter(|_| !scheme.is_empty()) {
        Some(rest) => rest.split_at(rest.find('/').unwrap_or(rest.len())),
        None => ("", rest),
    };

    check_escapes(path)?;
    Ok(Url { scheme, host: parse_host(host)?, path: path.to_owned(), query: query.to_owned() })
}

/// Returns the lower-cased scheme and the rest after the colon.
fn split_scheme(text: &str) -> Result<(String, &str), String> {
    let end = text.find(|ch: char| !ch.is_ascii_alphanumeric() && !"+-.".contains(ch));
    match end {
        Some(0) if text.starts_with(':') => Err("missing protocol scheme".to_owned()),
        Some(end)
            if text[end..].starts_with(':')
                && text.starts_with(|first: char| first.is_ascii_alphabetic()) =>
        {
            Ok((text[..end].to_ascii_lowercase(), &text[end + 1..]))
        }
        _ => Ok((String::new(), text)),
    }
}

/// The host with its port, without the user in front of it. Source: `parseAuthority`, `parseHost`.
fn parse_host(authority: &str) -> Result<String, String> {
    let host = authority.rsplit_once('@').map_or(authority, |(_, host)| host);
    let port = if host.starts_with('[') {
        let end = host.rfind(']').ok_or("missing ']' in host")?;
        &host[end + 1..]
    } else {
        host.rfind(':').map_or("", |colon| &host[colon..])
    };

    if !port.is_empty() && !is_port(port) {
        return Err(format!("invalid port {port:?} after host"));
    }

    if let Some(wrong) = host.chars().find(|ch| " \"\\^`{|}".contains(*ch)) {
        return Err(format!("invalid character {:?} in host name", wrong.to_string()));
    }
    check_escapes(host)?;
    Ok(host.to_owned())
}

/// Whether this is a colon and digits, of which there may be none.
fn is_port(text: &str) -> bool {
    text.strip_prefix(':').is_some_and(|port| port.bytes().all(|digit| digit.is_ascii_digit()))
}

fn check_escapes(text: &str) -> Result<(), String> {
    for (at, _) in text.match_indices('%') {
        let escape: String = text[at..].chars().take(3).collect();
        if escape.len() != 3 || !escape[1..].bytes().all(|digit| digit.is_ascii_hexdigit()) {
            return Err(format!("invalid URL escape {escape:?}"));
        }
    }
    Ok(())
}

fn url(text: &CelString<'_>) -> Result<Url, ExecutionError> {
    if let Some(error) = parse_error(text.inner()) {
        return Err(conversion_error(error));
    }

    // Request URIs have no fragment, so the check above treats it as part of the path.
    let without_fragment = text.inner().split('#').next().unwrap_or_default();
    parse(without_fragment).map_err(conversion_error)
}

fn conversion_error(why: String) -> ExecutionError {
    let message = format!("URL parse error during conversion from string: {why}");
    ExecutionError::function_error("url", message)
}

fn is_url(text: &CelString<'_>) -> CelBool {
    CelBool::from(parse(text.inner()).is_ok())
}

fn get_scheme(url: &Url) -> CelString<'static> {
    CelString::from(url.scheme.clone())
}

fn get_host(url: &Url) -> CelString<'static> {
    CelString::from(url.host.clone())
}

/// Where the port begins, with its colon.
fn port_at(host: &str) -> usize {
    let port = host.rfind(':').filter(|colon| !host[*colon..].contains(']'));
    port.unwrap_or(host.len())
}

fn get_hostname(url: &Url) -> CelString<'static> {
    let name = &url.host[..port_at(&url.host)];
    let inner = name.strip_circumfix('[', ']');
    CelString::from(inner.unwrap_or(name).to_owned())
}

fn get_port(url: &Url) -> CelString<'static> {
    CelString::from(url.host[port_at(&url.host)..].trim_start_matches(':').to_owned())
}

fn get_escaped_path(url: &Url) -> CelString<'static> {
    // A validly encoded path is returned as is. Source: `validEncoded`.
    if url.path.chars().all(|ch| ch.is_ascii_alphanumeric() || "-_.~!$&'()*+,;=:@[]%/".contains(ch))
    {
        return CelString::from(url.path.clone());
    }

    let decoded = percent_decode_str(&url.path).decode_utf8_lossy();
    CelString::from(utf8_percent_encode(&decoded, PATH).to_string())
}

fn get_query(url: &Url) -> Map {
    let mut found: SortedMap<String, Vec<Any>> = SortedMap::new();

    // Go drops pairs that contain a semicolon or an invalid escape.
    let pairs = url.query.split('&').filter(|pair| !pair.is_empty() && !pair.contains(';'));
    for pair in pairs.filter(|pair| check_escapes(pair).is_ok()) {
        let (key, raw_value) = pair.split_once('=').unwrap_or((pair, ""));
        found.entry(decode(key)).or_default().push(value::text(decode(raw_value)));
    }

    Map::new(found.into_iter().map(|(key, values)| (key, Box::new(List::new(values)) as Any)))
}

/// In a query, `+` stands for a space.
fn decode(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}
