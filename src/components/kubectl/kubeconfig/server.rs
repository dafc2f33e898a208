//! Where a client connects, and how it secures the connection.

use std::sync::Arc;

use podlab_engine::SimDuration;

use super::error::ConfigError;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server {
    pub url: Url,
    pub trust: Trust,
    /// The name that the server's certificate must have: `tls-server-name`, or else the host.
    pub name: String,
    pub key_pair: Option<KeyPair>,
    /// How long a request may take.
    pub timeout: Option<SimDuration>,
}

/// Whose certificates a client accepts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trust {
    /// The public authorities.
    System,
    /// These authorities, in PEM.
    Authorities(Arc<Vec<u8>>),
    /// `insecure-skip-tls-verify`.
    Anyone,
}

/// A client certificate and its private key, in PEM.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyPair {
    pub certificate: Arc<Vec<u8>>,
    pub key: Arc<Vec<u8>>,
}

/// The `server` of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Url {
    /// As it was written.
    pub text: Arc<str>,
    pub is_tls: bool,
    /// The host, and the port if one was written.
    pub authority: String,
    pub host: String,
    pub port: u16,
    /// What is put before the path of every request.
    pub prefix: String,
}

impl Url {
    /// Source: `DefaultServerURL` in `client-go/rest/url_utils.go`, and Go's `net/url`.
    pub(super) fn parse(text: &str) -> Result<Self, ConfigError> {
        let split = text.split_once("://");
        let (scheme, rest) = split.unwrap_or(("http", text));
        let (authority, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
        let prefix = path.split(['?', '#']).next().unwrap_or_default().trim_end_matches('/');

        let (host, port) = match authority.rsplit_once(':') {
            Some((host, port)) if !port.ends_with(']') => (host, port),
            _ => (authority, ""),
        };
        let is_malformed = host.is_empty()
            || host.contains(char::is_whitespace)
            || !port.bytes().all(|byte| byte.is_ascii_digit())
            || split.is_none() && !prefix.is_empty();
        if is_malformed {
            let message = format!("host must be a URL or a host:port pair: {text:?}");
            return Err(ConfigError::Other(message));
        }

        let is_tls = match scheme.to_ascii_lowercase().as_str() {
            "https" => true,
            "http" => false,
            other => {
                return Err(ConfigError::Other(format!("unsupported protocol scheme {other:?}")));
            }
        };
        let port = match port {
            "" if is_tls => 443,
            "" => 80,
            digits => digits.parse().map_err(|_| {
                ConfigError::Other(format!("dial tcp: address {digits}: invalid port"))
            })?,
        };

        Ok(Self {
            text: text.into(),
            is_tls,
            authority: authority.to_owned(),
            host: host.trim_matches(['[', ']']).to_ascii_lowercase(),
            port,
            prefix: prefix.to_owned(),
        })
    }
}
