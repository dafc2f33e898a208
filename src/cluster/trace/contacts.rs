//! Remembers whom the programs of each Pod have called, and how the last call went. It only looks
//! on, so the history is the same with and without it.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_apiserver::Request;
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_machine::cri::{Outgoing, OutgoingId, OutgoingResult, SandboxId};
use podlab_machine::http::is_http;
use podlab_machine::kernel::Sandbox;
use podlab_machine::kernel::process::{HostPid, Process};

use super::last_request::is_started_by_learner;
use crate::index::NodeIndex;
use crate::kubectl::RefusedCommand;
use crate::networking::hop::Origin;
use crate::networking::outgoing::Requester;
use crate::nodes::node::ClusterNode;
use crate::state::Cluster;

/// Of one Pod, so many servers are remembered. The one that was called longest ago gives way.
const CONTACTS_MAX: usize = 24;
/// A call without an answer after this time counts as failed. Clients wait one second or more.
const PATIENCE: SimDuration = SimDuration::from_millis(900);

/// A server that a container has called, or a name that it has looked up.
#[derive(Clone, Debug)]
pub struct Contact {
    pub container: Arc<str>,
    /// As the program has it. `None` if it has dialled an address without looking anything up.
    pub host: Option<String>,
    /// `None` if it has only looked the name up.
    pub to: Option<SocketAddr>,
    /// `None` for another protocol than HTTP.
    pub path: Option<Arc<str>>,
    pub is_secure: bool,
    /// When it was last called.
    pub at: SimTime,
    /// What the last call has asked for, if the server is the Kubernetes API.
    pub api_request: Option<Arc<Request>>,
    result: CallResult,
    process: HostPid,
    /// Of calls that overlap, only the first is followed.
    awaited: Option<Awaited>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallResult {
    /// It was answered, or has not had its time yet.
    Fine,
    /// The name was looked up, and no connection has followed.
    NoAddress,
    NoAnswer,
    /// The connection was refused or reset, or had no route.
    NoConnection,
    /// An HTTP status of 400 or more.
    Status(u16),
}

#[derive(Clone, Copy, Debug)]
struct Awaited {
    id: OutgoingId,
    since: SimTime,
}

/// What is known of one Pod.
#[derive(Clone, Debug, Default)]
pub struct PodContacts {
    pub contacts: Vec<Contact>,
    /// The last kubectl or helm in it that the API has refused, unless it has succeeded since.
    pub refused: Option<Arc<RefusedCommand>>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Contacts {
    nodes: SortedMap<NodeIndex, SortedMap<SandboxId, PodContacts>>,
}

/// The calls of the programs in a sandbox of this node.
#[must_use]
pub fn contacts_of<'c>(
    cluster: &'c Cluster,
    node: &ClusterNode,
    sandbox: SandboxId,
) -> Option<&'c PodContacts> {
    cluster.contacts.nodes.get(&cluster.nodes.find(&node.name)?)?.get(&sandbox)
}

impl Contact {
    /// How the last call has gone.
    #[must_use]
    pub fn result(&self, now: SimTime) -> CallResult {
        match self.awaited {
            _ if self.to.is_none() => CallResult::NoAddress,
            Some(Awaited { since, .. }) if now.since(since) > PATIENCE => CallResult::NoAnswer,
            _ => self.result,
        }
    }

    fn note_call(&mut self, id: OutgoingId, process: HostPid, now: SimTime) {
        self.result = self.result(now);
        self.at = now;
        self.process = process;
        if self.awaited.is_none_or(|awaited| now.since(awaited.since) > PATIENCE) {
            self.awaited = Some(Awaited { id, since: now });
        }
    }
}

impl Contacts {
    pub(crate) fn on_outgoing(
        &mut self,
        node: &ClusterNode,
        requester: Requester,
        outgoing: &Outgoing,
        now: SimTime,
    ) -> Option<()> {
        let sandbox = node.machine.sandbox(requester.sandbox).filter(|it| !it.is_login())?;
        let process = sandbox.pending_requests.get(&requester.id)?.process;
        let process = sandbox.processes.get(&process)?;
        if is_started_by_learner(sandbox, process) {
            return None;
        }

        let pod = self.of_pod(requester.node, node, sandbox.id);
        let (to, request) = match outgoing {
            Outgoing::Dns { name, .. } => {
                let lookup = pod.lookup(sandbox, process, name)?;
                lookup.at = now;
                lookup.process = process.host;
                return Some(());
            }
            Outgoing::Http { to, request } => (*to, Some(request)),
            Outgoing::Tcp { to } => (*to, None),
            Outgoing::Echo { .. } | Outgoing::Conntrack => return None,
        };

        let contact = pod.connection(sandbox, process, to)?;
        if let Some(request) = request {
            contact.path = is_http(request).then(|| Arc::clone(&request.path));
            contact.is_secure = request.tls.is_some();
        }
        contact.note_call(requester.id, process.host, now);
        Some(())
    }

    pub(crate) fn on_result(&mut self, origin: Origin, result: &OutgoingResult) {
        let Some(contact) = self.awaiting(origin) else { return };
        contact.awaited = None;
        contact.result = match result {
            OutgoingResult::Http(response) if response.status >= 400 => {
                CallResult::Status(response.status)
            }
            OutgoingResult::Refused | OutgoingResult::Reset | OutgoingResult::NoRoute => {
                CallResult::NoConnection
            }
            _ => CallResult::Fine,
        };
    }

    pub(crate) fn on_api_request(&mut self, origin: Origin, request: &Request) {
        if let Some(contact) = self.awaiting(origin) {
            contact.api_request = Some(Arc::new(request.clone()));
        }
    }

    pub(crate) fn of_pod(
        &mut self,
        index: NodeIndex,
        node: &ClusterNode,
        sandbox: SandboxId,
    ) -> &mut PodContacts {
        let pods = self.nodes.entry(index).or_default();
        if !pods.contains_key(&sandbox) {
            pods.retain(|known, _| node.machine.sandbox(*known).is_some());
        }
        pods.entry(sandbox).or_default()
    }

    fn awaiting(&mut self, origin: Origin) -> Option<&mut Contact> {
        let Origin::Process(node, id) = origin else { return None };
        let mut contacts =
            self.nodes.get_mut(&node)?.values_mut().flat_map(|pod| &mut pod.contacts);
        contacts.find(|contact| contact.awaited.is_some_and(|awaited| awaited.id == id))
    }
}

impl PodContacts {
    /// The contact for a query, whose name may have a domain of the search list.
    fn lookup(&mut self, sandbox: &Sandbox, process: &Process, name: &str) -> Option<&mut Contact> {
        let domains = &sandbox.config.dns.searches;
        let is_for = |host: &str| match name.strip_prefix(host) {
            Some("") => true,
            Some(rest) => domains.iter().any(|it| rest.strip_prefix('.') == Some(it)),
            None => false,
        };

        let goes_on = self.contacts.iter().position(|it| {
            it.to.is_none() && it.process == process.host && it.host.as_deref().is_some_and(is_for)
        });
        let index = match goes_on {
            Some(index) => index,
            None => {
                // Where two processes look up one name at once, this may be a later query of the search.
                let short = domains.iter().find_map(|it| name.strip_suffix(it.as_str()));
                let host = short.and_then(|it| it.strip_suffix('.')).unwrap_or(name);
                self.entry(sandbox, process, Some(host.to_owned()), None)?
            }
        };
        self.contacts.get_mut(index)
    }

    /// The contact for a connection. It takes the place of the lookup before it.
    fn connection(
        &mut self,
        sandbox: &Sandbox,
        process: &Process,
        to: SocketAddr,
    ) -> Option<&mut Contact> {
        let lookup =
            self.contacts.iter().rposition(|it| it.to.is_none() && it.process == process.host);
        let known = self.contacts.iter().position(|it| it.to == Some(to));

        // A server that looks up all its names when it starts does not call them in that order.
        let own_lookups = self.contacts.iter().filter(|it| it.process == process.host).count();
        let index = match (lookup.filter(|_| own_lookups == 1), known) {
            (Some(lookup), _) => {
                let host = self.contacts.remove(lookup).host;
                self.entry(sandbox, process, host, Some(to))?
            }
            (None, Some(known)) => known,
            (None, None) => self.entry(sandbox, process, None, Some(to))?,
        };
        self.contacts.get_mut(index)
    }

    /// The index of this contact, which is added if it is new.
    fn entry(
        &mut self,
        sandbox: &Sandbox,
        process: &Process,
        host: Option<String>,
        to: Option<SocketAddr>,
    ) -> Option<usize> {
        // The addresses of a name may change, as those of a headless Service do.
        let is_same = |it: &Contact| match (&host, to) {
            (Some(_), _) => it.host == host && it.to.map(|to| to.port()) == to.map(|to| to.port()),
            (None, _) => it.to == to,
        };
        if let Some(index) = self.contacts.iter().position(is_same) {
            self.contacts[index].to = to;
            return Some(index);
        }

        if self.contacts.len() == CONTACTS_MAX {
            let oldest = (0..CONTACTS_MAX).min_by_key(|index| self.contacts[*index].at)?;
            self.contacts.remove(oldest);
        }
        self.contacts.push(Contact {
            container: Arc::clone(&sandbox.containers.get(&process.container?)?.config.name),
            host,
            to,
            path: None,
            is_secure: false,
            at: SimTime::ZERO,
            api_request: None,
            result: CallResult::Fine,
            process: process.host,
            awaited: None,
        });
        Some(self.contacts.len() - 1)
    }
}
