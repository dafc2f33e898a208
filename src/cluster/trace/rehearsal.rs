//! Lets a server answer one request in a copy of the cluster, and notes whom it calls meanwhile.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::cri::{HttpRequest, Outgoing, OutgoingResult, SandboxId, SocketOutcome};
use podlab_machine::http::is_http;

use crate::index::NodeIndex;
use crate::networking::hop::{Hop, Origin};
use crate::networking::outgoing::Requester;
use crate::state::Cluster;

/// The request comes like one through a forwarded port, under a number that no forward has.
pub(crate) const CALL: u64 = u64::MAX - 1;
/// podlab's own limits, so that an answer does not take long in a large or busy cluster.
const SIGNALS_MAX: usize = 5_000;
const CALLS_MAX: usize = 64;

/// What a server has done with a request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rehearsal {
    /// `None` if there was none in time.
    pub outcome: Option<SocketOutcome>,
    /// Until the outcome, or until the rehearsal was given up.
    pub took: SimDuration,
    /// The full names that its Pod has looked up.
    pub lookups: Vec<String>,
    pub calls: Vec<Call>,
    /// What the server's container has logged.
    pub log: Vec<String>,
}

/// A connection that the server's Pod has opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    pub to: SocketAddr,
    /// `None` for another protocol than HTTP.
    pub path: Option<Arc<str>>,
    /// Whether it was answered, and not with an HTTP error.
    pub has_succeeded: bool,
    origin: Origin,
}

/// A rehearsal under way.
#[derive(Clone, Debug)]
pub(crate) struct Stage {
    node: NodeIndex,
    sandbox: SandboxId,
    seen: Rehearsal,
}

impl Stage {
    pub(crate) fn on_outgoing(&mut self, requester: Requester, outgoing: &Outgoing) {
        let is_full = self.seen.calls.len() + self.seen.lookups.len() >= CALLS_MAX;
        if is_full || (requester.node, requester.sandbox) != (self.node, self.sandbox) {
            return;
        }

        let (to, path) = match outgoing {
            Outgoing::Dns { name, .. } => return self.seen.lookups.push(name.clone()),
            Outgoing::Http { to, request } => {
                (*to, is_http(request).then(|| Arc::clone(&request.path)))
            }
            Outgoing::Tcp { to } => (*to, None),
            _ => return,
        };
        self.seen.calls.push(Call { to, path, has_succeeded: false, origin: requester.origin() });
    }

    pub(crate) fn on_result(&mut self, origin: Origin, result: &OutgoingResult) {
        if let Some(call) = self.seen.calls.iter_mut().find(|call| call.origin == origin) {
            call.has_succeeded = match result {
                OutgoingResult::Http(response) => response.status < 400,
                other => *other == OutgoingResult::Connected,
            };
        }
    }

    pub(crate) fn on_outcome(&mut self, outcome: SocketOutcome) {
        self.seen.outcome = Some(outcome);
    }
}

/// Hands a request to the process that listens at an address of a machine, in a copy, and waits up
/// to `patience` for what it does. The copy has the calls that the server made in vain. `None` if
/// nothing listens there.
#[must_use]
pub fn rehearse_in_copy(
    cluster: &Cluster,
    node: NodeIndex,
    to: SocketAddr,
    request: &HttpRequest,
    patience: SimDuration,
) -> Option<(Rehearsal, Cluster)> {
    let sandbox = cluster.sandbox_at(node, to)?;
    let container = sandbox.processes.get(sandbox.listeners.get(&to.port())?)?.container?;
    let lines_before = sandbox.containers.get(&container)?.log.lines_written();

    let mut copy = cluster.clone();
    let stage = Stage { node, sandbox: sandbox.id, seen: Rehearsal::default() };
    copy.rehearsal = Some(Box::new(stage));
    copy.on_hop(Hop::Arrive {
        origin: Origin::Forward { call: CALL, connection: 0, port: to.port() },
        node_index: node,
        to,
        request: Some(HttpRequest { port: to.port(), ..request.clone() }),
        cause: CauseId::NONE,
    });

    let end = cluster.now + patience;
    for _ in 0..SIGNALS_MAX {
        if copy.rehearsal.as_ref()?.seen.outcome.is_some() {
            break;
        }
        if copy.next_at().is_none_or(|next| next > end) {
            copy.run_until(end);
            break;
        }
        copy.step();
    }

    let seen = copy.rehearsal.take()?.seen;
    let container = copy.nodes[node].machine.container(container);
    let lines = container.into_iter().flat_map(|found| found.log.lines_from(lines_before));
    let log = lines.map(|line| line.text.to_string()).collect();
    Some((Rehearsal { took: copy.now.since(cluster.now), log, ..seen }, copy))
}
