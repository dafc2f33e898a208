//! The URLs that `curl` and GNU `wget` request.

use std::fmt;

use podlab_machine::http::{decode_path, split_target};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Url {
    pub(super) is_secure: bool,
    /// `user:password`, decoded.
    pub(super) credentials: Option<String>,
    /// An IPv6 address is without its brackets.
    pub(super) host: String,
    pub(super) port: u16,
    /// Path and query.
    pub(super) target: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum UrlError {
    Scheme(String),
    NoHost,
    Port,
    /// It has a blank or a control character.
    Malformed,
}

impl Url {
    /// Without a scheme it is HTTP.
    pub(super) fn parse(text: &str) -> Result<Self, UrlError> {
        if text.bytes().any(|byte| byte <= b' ') {
            return Err(UrlError::Malformed);
        }

        let text = text.split('#').next().unwrap_or(text);
        let (scheme, rest) = split_scheme(text).unwrap_or(("http", text));
        let is_secure = scheme.eq_ignore_ascii_case("https");
        if !is_secure && !scheme.eq_ignore_ascii_case("http") {
            return Err(UrlError::Scheme(scheme.to_owned()));
        }

        let (authority, target) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
        let credentials = authority.rsplit_once('@').map(|(user, _)| decode_path(user));
        let place = authority.rsplit('@').next().unwrap_or(authority);
        let (host, port) = match place.rsplit_once(':').filter(|_| !place.ends_with(']')) {
            None => (place, default_port(is_secure)),
            Some((host, "")) => (host, default_port(is_secure)),
            Some((host, port)) => (host, port.parse().map_err(|_| UrlError::Port)?),
        };
        if host.is_empty() {
            return Err(UrlError::NoHost);
        }

        let slash = if target.starts_with('/') { "" } else { "/" };
        let host = host.trim_matches(['[', ']']).to_owned();
        Ok(Self { is_secure, credentials, host, port, target: format!("{slash}{target}") })
    }

    /// Where a `Location` header leads from here.
    pub(super) fn join(&self, location: &str) -> Result<Self, UrlError> {
        let location = location.replace(' ', "%20");
        if split_scheme(&location).is_some() {
            return Self::parse(&location);
        }
        if location.starts_with("//") {
            return Self::parse(&format!("{}:{location}", self.scheme()));
        }

        let (path, _) = split_target(&self.target);
        let base = match location.chars().next() {
            Some('/') => "",
            Some('?') => path,
            // A relative location replaces the last segment of the path.
            _ => path.trim_end_matches(|c| c != '/'),
        };
        Ok(Self { target: format!("{base}{location}"), ..self.clone() })
    }

    pub(super) fn scheme(&self) -> &'static str {
        if self.is_secure { "https" } else { "http" }
    }

    /// The value of the header `Host`.
    pub(super) fn authority(&self) -> String {
        let host = &self.host;
        let host = if host.contains(':') { format!("[{host}]") } else { host.clone() };
        if self.port == default_port(self.is_secure) {
            host
        } else {
            format!("{host}:{}", self.port)
        }
    }

    /// The last segment of the path, which may be empty.
    pub(super) fn file_name(&self) -> &str {
        let (path, _) = split_target(&self.target);
        path.rsplit('/').next().unwrap_or_default()
    }
}

impl fmt::Display for Url {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}://{}{}", self.scheme(), self.authority(), self.target)
    }
}

fn split_scheme(text: &str) -> Option<(&str, &str)> {
    text.split_once("://").filter(|(scheme, _)| scheme.bytes().all(|c| c.is_ascii_alphanumeric()))
}

fn default_port(is_secure: bool) -> u16 {
    if is_secure { 443 } else { 80 }
}
