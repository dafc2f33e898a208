//! Which requests `kubectl proxy` passes on.
//!
//! Source: `kubectl/pkg/proxy/proxy_server.go`, `FilterServer`.

use std::sync::Arc;

use regex::Regex;

use podlab_machine::cri::HttpRequest;
use podlab_machine::http;

use crate::failure::Failure;
use crate::flags::{Text, flags};
use crate::go_regex;
use crate::session::Session;

const ACCEPTED_HOSTS: &str = r"^localhost$,^127\.0\.0\.1$,^\[::1\]$";
const ACCEPTED_PATHS: &str = "^.*";
const REJECTED_PATHS: &str = "^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach";
const REJECTED_METHODS: &str = "^$";
/// The exit code of `klog.Fatalf`.
const FATAL: i32 = 255;

flags! {
    pub(super) struct FilterFlags {
        accept_hosts: Text,
        accept_paths: Text,
        reject_paths: Text,
        reject_methods: Text,
        disable_filter: bool,
    }
}

#[derive(Clone)]
pub(super) enum Filter {
    Disabled,
    Enabled(Arc<Rules>),
}

pub(super) struct Rules {
    accepted_hosts: Patterns,
    accepted_paths: Patterns,
    rejected_paths: Patterns,
    rejected_methods: Patterns,
}

impl Rules {
    fn parse(flags: &FilterFlags) -> Result<Self, String> {
        Ok(Self {
            accepted_paths: Patterns::parse(&flags.accept_paths, ACCEPTED_PATHS)?,
            rejected_paths: Patterns::parse(&flags.reject_paths, REJECTED_PATHS)?,
            accepted_hosts: Patterns::parse(&flags.accept_hosts, ACCEPTED_HOSTS)?,
            rejected_methods: Patterns::parse(&flags.reject_methods, REJECTED_METHODS)?,
        })
    }
}

impl Filter {
    pub(super) fn new(session: &mut Session<'_>, flags: &FilterFlags) -> Result<Self, Failure> {
        if flags.disable_filter {
            let text = "Request filter disabled, your proxy is vulnerable to XSRF attacks, please be cautious";
            session.log('W', "proxy.go:177", text)?;
            return Ok(Self::Disabled);
        }

        match Rules::parse(flags) {
            Ok(rules) => Ok(Self::Enabled(rules.into())),
            Err(why) => {
                session.log('F', "proxy_server.go:83", &format!("Error compiling re: {why}"))?;
                Err(Failure::Exit(FATAL))
            }
        }
    }

    pub(super) fn accepts(&self, request: &HttpRequest) -> bool {
        let Self::Enabled(rules) = self else { return true };
        let path = &http::decode_path(http::split_target(&request.path).0);

        // A header from the client's command line comes after the client's own.
        let header = request.headers.iter().rfind(|(name, _)| name.eq_ignore_ascii_case("host"));
        let place = header.map_or("", |(_, value)| value.trim());
        let host = host_of(place);

        !rules.rejected_paths.matches(path)
            && !rules.rejected_methods.matches(&request.method)
            && rules.accepted_paths.matches(path)
            && rules.accepted_hosts.matches(host)
    }
}

/// An IPv6 address loses its brackets together with its port, and keeps them if it has none.
/// Source: `extractHost`.
fn host_of(place: &str) -> &str {
    let Some((host, _)) = place.rsplit_once(':') else { return place };
    match host.strip_prefix('[') {
        Some(rest) => rest.strip_suffix(']').unwrap_or(place),
        None if host.contains(':') => place,
        None => host,
    }
}

struct Patterns(Vec<Regex>);

impl Patterns {
    /// Regular expressions with commas between them.
    fn parse(flag: &Text, default: &str) -> Result<Self, String> {
        let text = flag.get().unwrap_or(default);
        let patterns = text.split(',').filter(|_| !text.is_empty()).map(go_regex::compile);
        patterns.collect::<Result<_, _>>().map(Self)
    }

    fn matches(&self, text: &str) -> bool {
        self.0.iter().any(|pattern| pattern.is_match(text))
    }
}
