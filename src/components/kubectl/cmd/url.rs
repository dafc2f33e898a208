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

/// Source: `defaultHttpGetAttempts`.
const ATTEMPTS: usize = 3;
const RETRY_PAUSE: SimDuration = SimDuration::from_secs(1);
const REDIRECTS_MAX: usize = 10;

/// The file, as a workspace would hold it.
pub(crate) fn fetch(session: &mut Session<'_>, url: &str) -> Result<Arc<str>, Failure> {
    let mut result = follow_redirects(session, url);
    for _ in 1..ATTEMPTS {
        let is_passing = match &result {
            Ok(response) => response.status >= 500,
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

        match response.header("location").filter(|_| (300..400).contains(&response.status)) {
            Some(location) => url = resolve(&url, location),
            None => return Ok(response),
        }
    }
    Err(no_connection(&format!("stopped after {REDIRECTS_MAX} redirects")))
}

/// The URL that a `Location` header means.
fn resolve(base: &str, location: &str) -> String {
    if location.contains("://") {
        return location.to_owned();
    }

    let (base, _) = http::split_target(base);
    let steps: Vec<&str> = base.split('/').collect();
    // The first three steps are the scheme, nothing, and the host.
    let kept = if location.starts_with('/') { 3 } else { (steps.len() - 1).max(3) };
    format!("{}/{}", steps[..kept.min(steps.len())].join("/"), location.trim_start_matches('/'))
}

fn no_connection(why: &str) -> Failure {
    Failure::from_status(&Status::new(0, Reason::NoConnection, why))
}
