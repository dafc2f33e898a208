//! `-f URL`: fetches a manifest through the network of the machine.
//!
//! Source: `cli-runtime/pkg/resource/visitor.go`, `readHttpWithRetries`; Go's `net/http/client.go`.

use std::sync::Arc;

use podlab_apiserver::{Reason, Status};
use podlab_engine::SimDuration;
use podlab_machine::cri::HttpResponse;
use podlab_machine::http;

use crate::failure::Failure;
use crate::file_content;
use crate::session::Session;
use crate::system::{Answer, SystemCall};
use crate::workspace::clean;

/// Source: `defaultHttpGetAttempts`.
const ATTEMPTS: usize = 3;
const RETRY_PAUSE: SimDuration = SimDuration::from_secs(1);
const REDIRECTS_MAX: usize = 10;

/// The file, as a workspace would hold it.
pub(crate) fn fetch(session: &mut Session<'_>, url: &str) -> Result<Arc<str>, Failure> {
    let mut result = follow_redirects(session, url);
    for _ in 1..ATTEMPTS {
        let is_passing = match &result {
            Ok(response) => (500..600).contains(&response.status),
            Err(failure) => failure.is(Reason::NoConnection),
        };
        if !is_passing {
            break;
        }
        session.sleep(RETRY_PAUSE)?;
        result = follow_redirects(session, url);
    }

    match result? {
        HttpResponse { status: 200, body, .. } => Ok(file_content::hold(body.to_vec()).into()),
        HttpResponse { status, .. } => Err(Failure::client(format!(
            "unable to read URL {url:?}, server reported {status} {}, status code={status}",
            http::reason_phrase(status)
        ))),
    }
}

fn follow_redirects(session: &mut Session<'_>, first: &str) -> Result<HttpResponse, Failure> {
    let mut url = first.to_owned();
    for _ in 0..REDIRECTS_MAX {
        let response = match session.system_call(SystemCall::Fetch(url.clone()))? {
            Answer::Response(response) => response,
            Answer::Unreachable(why) => return Err(no_connection(&why)),
            _ => return Err(Failure::not_modelled("reading manifests from the network")),
        };

        let is_redirect = matches!(response.status, 301..=303 | 307 | 308);
        match response.header("location").filter(|location| is_redirect && !location.is_empty()) {
            Some(location) => url = resolve(&url, location),
            None => return Ok(response),
        }
    }
    Err(no_connection(&format!("stopped after {REDIRECTS_MAX} redirects")))
}

/// The URL that a `Location` header means.
fn resolve(base: &str, location: &str) -> String {
    // A fragment is not sent.
    let location = location.split_once('#').map_or(location, |(rest, _)| rest);
    // The query may hold anything, also another URL.
    let (path, query) = location.split_at(location.find('?').unwrap_or(location.len()));
    if path.split_once("://").is_some_and(|(scheme, _)| !scheme.contains('/')) {
        return location.to_owned();
    }

    let (base, _) = http::split_target(base);
    let (scheme, rest) = base.split_once("://").unwrap_or(("http", base));
    if path.starts_with("//") {
        return format!("{scheme}:{location}");
    }

    let (host, own) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    let folder = own.rsplit_once('/').map_or("", |(folder, _)| folder);
    let path = match path {
        "" => own.to_owned(),
        _ if path.starts_with('/') => path.to_owned(),
        _ => format!("{folder}/{path}"),
    };
    if !path.contains("/../") && !path.contains("/./") {
        return format!("{scheme}://{host}{path}{query}");
    }

    let slash = if path.ends_with('/') { "/" } else { "" };
    format!("{scheme}://{host}{}{slash}{query}", clean(&path).trim_end_matches('/'))
}

fn no_connection(why: &str) -> Failure {
    Failure::from_status(&Status::new(0, Reason::NoConnection, why))
}

#[cfg(test)]
mod tests {
    use super::resolve;

    #[test]
    fn a_location_is_resolved_against_the_url_that_was_asked_for() {
        for (location, url) in [
            ("c?from=https://x/y", "http://h/a/c?from=https://x/y"),
            ("../c", "http://h/c"),
            ("/c", "http://h/c"),
            ("/d/e/../", "http://h/d/"),
            ("/web/https://x/c", "http://h/web/https://x/c"),
            ("//other/c", "http://other/c"),
            ("https://other/c", "https://other/c"),
        ] {
            assert_eq!(resolve("http://h/a/b?q", location), url);
        }
    }
}
