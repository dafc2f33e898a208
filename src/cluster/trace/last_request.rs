//! Remembers the last `curl` or `wget` of the learner that has failed. It only looks on, so the
//! history is the same with and without it.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::cri::{Outgoing, OutgoingId, OutgoingResult};
use podlab_machine::kernel::Sandbox;
use podlab_machine::kernel::process::{HostPid, Process};

use super::own_request::{OwnRequest, RequestWay};
use super::report::{Source, Target};
use crate::networking::hop::Origin;
use crate::networking::outgoing::Requester;
use crate::nodes::node::ClusterNode;
use crate::state::Cluster;

/// No learner's shell is nested more deeply.
const ANCESTORS_MAX: usize = 16;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedRequest {
    /// When it was sent.
    pub at: SimTime,
    pub from: Source,
    /// With the host of its `Host` header.
    pub url: String,
    /// Where it was sent, if no name server has said so: with `--resolve`, `-H Host:…` or a line
    /// in `/etc/hosts`.
    pub address: Option<IpAddr>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct LastRequest {
    /// The latest request, until it succeeds.
    open: Option<Attempt>,
    earlier: Option<FailedRequest>,
}

#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    request: FailedRequest,
    process: HostPid,
    /// `None` while the name is being looked up.
    origin: Option<Origin>,
}

impl LastRequest {
    fn on_outgoing(&mut self, mut attempt: Attempt) {
        let Some(before) = self.open.take() else {
            self.open = Some(attempt);
            return;
        };

        let is_same_process =
            before.process == attempt.process && before.request.from == attempt.request.from;
        if !is_same_process || before.origin.is_some() {
            self.earlier = Some(before.request);
        } else if host_of(&before.request.url) == host_of(&attempt.request.url) {
            // The address is the answer to the lookup, which may be another one next time.
            attempt.request.address = None;
        }
        self.open = Some(attempt);
    }

    pub(crate) fn on_result(&mut self, origin: Origin, result: &OutgoingResult) {
        // 404 is how an ingress controller says that no rule takes the request.
        if let OutgoingResult::Http(response) = result
            && response.status < 500
            && response.status != 404
        {
            self.open.take_if(|attempt| attempt.origin == Some(origin));
        }
    }
}

impl Cluster {
    pub(crate) fn note_attempt(&mut self, attempt: Option<Attempt>, outgoing: &Outgoing) {
        let Some(attempt) = attempt else { return };
        let FailedRequest { at, from, url, .. } = attempt.request.clone();
        let to = if let Outgoing::Http { to, .. } = outgoing { Some(*to) } else { None };

        let way = RequestWay::Sent { from, url, to, endpoint: None };
        self.networking.requests.own =
            Some(OwnRequest { at, way, reply: None, origin: attempt.origin });
        self.last_request.on_outgoing(attempt);
    }

    /// The last `curl` or `wget` on the workstation, in `kubectl exec` or in `kubectl run -i` that
    /// did not resolve, was refused, has had no answer, or got 404 or a 5xx.
    #[must_use]
    pub fn last_failed_request(&self) -> Option<&FailedRequest> {
        let LastRequest { open, earlier } = &self.last_request;
        open.as_ref().map(|attempt| &attempt.request).or(earlier.as_ref())
    }
}

impl Attempt {
    pub(crate) fn in_pod(
        node: &ClusterNode,
        requester: Requester,
        outgoing: &Outgoing,
        now: SimTime,
    ) -> Option<Self> {
        let sandbox = node.machine.sandbox(requester.sandbox)?;
        let process = http_client(sandbox, requester.id)?;
        if !is_started_by_learner(sandbox, process) {
            return None;
        }

        let config = &sandbox.config;
        // A login on the machine has a sandbox too, but no Pod.
        let from = if sandbox.is_login() {
            Source::Node(Arc::clone(&node.name))
        } else {
            Source::Pod(Arc::clone(&config.namespace), Arc::clone(&config.name))
        };
        attempt(process, outgoing, requester.origin(), from, now)
    }

    pub(crate) fn on_workstation(
        sandbox: &Sandbox,
        id: OutgoingId,
        outgoing: &Outgoing,
        now: SimTime,
    ) -> Option<Self> {
        attempt(http_client(sandbox, id)?, outgoing, Origin::Workstation(id), Source::Outside, now)
    }
}

/// The `curl` or `wget` that waits for this request.
fn http_client(sandbox: &Sandbox, id: OutgoingId) -> Option<&Process> {
    let process = sandbox.processes.get(&sandbox.pending_requests.get(&id)?.process)?;
    matches!(process.name(), "curl" | "wget").then_some(process)
}

pub(crate) fn is_started_by_learner(sandbox: &Sandbox, process: &Process) -> bool {
    let ancestors = std::iter::successors(Some(process), |it| sandbox.processes.get(&it.parent?));
    match ancestors.take(ANCESTORS_MAX).find_map(|process| process.exec) {
        // The exec of a probe has a time limit.
        Some(exec) => sandbox.execs.get(&exec).is_some_and(|session| session.deadline.is_none()),
        None => {
            let container = process.container.and_then(|id| sandbox.containers.get(&id));
            container.is_some_and(|container| container.stdin_sink.is_some())
        }
    }
}

fn attempt(
    process: &Process,
    outgoing: &Outgoing,
    origin: Origin,
    from: Source,
    at: SimTime,
) -> Option<Attempt> {
    let (url, address, origin) = match outgoing {
        // A query has only the name, with a search domain. The rest is on the command line.
        Outgoing::Dns { name, .. } => {
            let name = format!("{name}.");
            let argument = process.argv.iter().skip(1).find(|argument| {
                host_of(argument).is_some_and(|host| name.starts_with(&format!("{host}.")))
            })?;
            let scheme = if argument.contains("://") { "" } else { "http://" };
            (format!("{scheme}{argument}"), None, None)
        }
        Outgoing::Http { to, request } => {
            let header = podlab_network::balancer::routing::header(request, "host");
            let host = header.and_then(host_of).map_or_else(|| to.ip().to_string(), str::to_owned);
            let (scheme, usual) = if request.tls.is_some() { ("https", 443) } else { ("http", 80) };
            let port = if to.port() == usual { String::new() } else { format!(":{}", to.port()) };
            (format!("{scheme}://{host}{port}{}", request.path), Some(to.ip()), Some(origin))
        }
        _ => return None,
    };
    Some(Attempt {
        request: FailedRequest { at, from, url, address },
        process: process.host,
        origin,
    })
}

fn host_of(url: &str) -> Option<&str> {
    Some(Target::parse(url)?.host.trim_end_matches('.'))
}
