//! The ingress-nginx annotations of an Ingress. Source: its
//! `docs/user-guide/nginx-configuration/annotations.md`.

use std::net::IpAddr;
use std::str::FromStr;

use podlab_engine::SimDuration;
use podlab_machine::cri::HttpRequest;
use podlab_model::Meta;
use podlab_model::networking::Ingress;

use super::routing::{header, weight_bucket};
use crate::verdict::in_range;

const PREFIX: &str = "nginx.ingress.kubernetes.io/";
const SUPPORTED: &[&str] = &[
    "affinity",
    "allowlist-source-range",
    "app-root",
    "canary",
    "canary-by-header",
    "canary-by-header-value",
    "canary-weight",
    "canary-weight-total",
    "default-backend",
    "denylist-source-range",
    "force-ssl-redirect",
    "permanent-redirect",
    "permanent-redirect-code",
    "proxy-body-size",
    "proxy-connect-timeout",
    "proxy-next-upstream-tries",
    "proxy-read-timeout",
    "rewrite-target",
    "session-cookie-name",
    "session-cookie-path",
    "ssl-redirect",
    "temporal-redirect",
    "temporal-redirect-code",
    "use-regex",
    "whitelist-source-range",
];
/// Source: the ConfigMap's defaults, `proxy-connect-timeout`, `proxy-read-timeout`,
/// `proxy-next-upstream-tries`, `proxy-body-size`.
const CONNECT_SECONDS: u64 = 5;
const READ_SECONDS: u64 = 60;
const TRIES: u32 = 3;
const MAX_BODY_BYTES: u64 = 1 << 20;

/// The annotations of one Ingress.
#[derive(Clone, Copy, Debug)]
pub(super) struct Annotations<'a>(pub(super) &'a Ingress);

impl<'a> Annotations<'a> {
    /// An empty value counts as absent.
    fn text(self, name: &str) -> Option<&'a str> {
        self.0.metadata.annotation(&format!("{PREFIX}{name}")).filter(|text| !text.is_empty())
    }

    /// An invalid value counts as absent.
    fn parsed<T: FromStr>(self, name: &str) -> Option<T> {
        self.text(name)?.parse().ok()
    }

    fn seconds(self, name: &str, default: u64) -> SimDuration {
        SimDuration::from_secs(self.parsed(name).unwrap_or(default))
    }

    /// The annotations that are set but not supported.
    pub(super) fn ignored(self) -> Vec<&'a str> {
        let names = self.0.metadata.annotations.iter().flat_map(|all| all.keys());
        names
            .filter_map(|name| name.strip_prefix(PREFIX))
            .filter(|name| !SUPPORTED.contains(name))
            .collect()
    }

    /// The name of the cookie that ties a client to one Pod, if there is one.
    pub(super) fn session_cookie(self) -> Option<&'a str> {
        let name = self.text("session-cookie-name").unwrap_or("INGRESSCOOKIE");
        (self.text("affinity") == Some("cookie")).then_some(name)
    }

    pub(super) fn session_cookie_path(self) -> Option<&'a str> {
        self.text("session-cookie-path")
    }

    /// Replaces the whole request path.
    pub(super) fn rewrite_target(self) -> Option<&'a str> {
        self.text("rewrite-target")
    }

    /// Whether paths are regular expressions, which `rewrite-target` implies.
    pub(super) fn uses_regex(self) -> bool {
        self.parsed("use-regex") == Some(true) || self.rewrite_target().is_some()
    }

    /// A host with a certificate redirects unless that is switched off; one without, only if it is
    /// forced.
    pub(super) fn redirects_to_https(self, has_certificate: bool) -> bool {
        self.parsed("force-ssl-redirect") == Some(true)
            || has_certificate && self.parsed("ssl-redirect") != Some(false)
    }

    /// The status code and location of a configured redirect.
    pub(super) fn redirect(self, path: &str) -> Option<(u16, String)> {
        if let Some(root) = self.text("app-root")
            && path == "/"
        {
            return Some((302, root.to_owned()));
        }
        if let Some(to) = self.text("temporal-redirect") {
            return Some((
                self.redirect_code("temporal-redirect-code").unwrap_or(302),
                to.to_owned(),
            ));
        }
        let to = self.text("permanent-redirect")?;
        Some((self.redirect_code("permanent-redirect-code").unwrap_or(301), to.to_owned()))
    }

    /// A code that is no redirect counts as absent.
    fn redirect_code(self, name: &str) -> Option<u16> {
        self.parsed(name).filter(|code| (300..=308).contains(code))
    }

    /// Checks the client IP against the allowlist and denylist.
    pub(super) fn allows_source(self, from: Option<IpAddr>) -> bool {
        // `whitelist` is the older name of the same annotation.
        let allowlist =
            self.text("whitelist-source-range").or_else(|| self.text("allowlist-source-range"));
        // The denylist wins. A client without an address passes it, but fails an allowlist.
        !self
            .text("denylist-source-range")
            .is_some_and(|list| from.is_some_and(|ip| is_listed(ip, list)))
            && allowlist.is_none_or(|list| from.is_some_and(|ip| is_listed(ip, list)))
    }

    /// In bytes; 0 means unlimited.
    pub(super) fn max_body_size(self) -> u64 {
        let Some(text) = self.text("proxy-body-size") else { return MAX_BODY_BYTES };
        let (digits, unit) =
            text.split_at(text.find(|one: char| !one.is_ascii_digit()).unwrap_or(text.len()));
        let factor = match unit.to_ascii_lowercase().as_str() {
            "k" => 1 << 10,
            "m" => 1 << 20,
            "g" => 1 << 30,
            _ => 1,
        };
        digits.parse::<u64>().map_or(MAX_BODY_BYTES, |number| number.saturating_mul(factor))
    }

    pub(super) fn connect_timeout(self) -> SimDuration {
        self.seconds("proxy-connect-timeout", CONNECT_SECONDS)
    }

    pub(super) fn read_timeout(self) -> SimDuration {
        self.seconds("proxy-read-timeout", READ_SECONDS)
    }

    /// How many endpoints are tried.
    pub(super) fn tries(self) -> u32 {
        self.parsed("proxy-next-upstream-tries").unwrap_or(TRIES)
    }

    /// The fallback Service for a rule whose Service has no endpoints.
    pub(super) fn default_backend(self) -> Option<&'a str> {
        self.text("default-backend")
    }

    /// Whether this Ingress receives a share of another's traffic for the same host and path.
    pub(super) fn is_canary(self) -> bool {
        self.parsed("canary") == Some(true)
    }

    /// Whether the request goes to the canary: decided by header first, then by weight.
    pub(super) fn selects_canary(self, request: &HttpRequest, request_number: usize) -> bool {
        let header_value = self.text("canary-by-header").and_then(|name| header(request, name));
        match (header_value, self.text("canary-by-header-value")) {
            (Some(value), Some(wanted)) if value == wanted => return true,
            // `always` and `never` apply only if no value of its own is configured.
            (Some("always"), None) => return true,
            (Some("never"), None) => return false,
            _ => {}
        }

        weight_bucket(request_number, self.parsed("canary-weight-total").unwrap_or(100))
            < self.parsed("canary-weight").unwrap_or(0)
    }
}

/// `list` has addresses and ranges, separated by commas.
fn is_listed(ip: IpAddr, list: &str) -> bool {
    list.split(',').map(str::trim).any(|entry| in_range(entry, ip) || entry.parse() == Ok(ip))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with(annotations: serde_json::Value) -> Ingress {
        let all = annotations.as_object().unwrap().iter();
        let all: serde_json::Map<_, _> =
            all.map(|(name, value)| (format!("{PREFIX}{name}"), value.clone())).collect();
        podlab_model::from_value(serde_json::json!({"metadata": {"name": "a", "annotations": all}}))
            .unwrap()
    }

    #[test]
    fn a_header_comes_before_the_weight_of_a_canary() {
        let ingress = with(
            serde_json::json!({"canary": "true", "canary-weight": "10", "canary-by-header": "X-Beta"}),
        );
        let count_canary = |value: Option<&str>| {
            let mut request = HttpRequest::get(80, "/");
            request.headers.extend(value.map(|value| ("x-beta".to_owned(), value.to_owned())));
            (0..100)
                .filter(|request_number| {
                    Annotations(&ingress).selects_canary(&request, *request_number)
                })
                .count()
        };
        assert_eq!(
            (count_canary(Some("always")), count_canary(Some("never")), count_canary(None)),
            (100, 0, 10)
        );
    }

    #[test]
    fn unsupported_annotations_are_reported() {
        let ingress = with(serde_json::json!({"limit-rps": "5", "proxy-body-size": "8m"}));
        assert_eq!(Annotations(&ingress).ignored(), ["limit-rps"]);
        assert_eq!(Annotations(&ingress).max_body_size(), 8 << 20);
    }
}
