//! The network operations of a process on a machine: DNS queries, connections and `ping`.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::cri::{
    ConntrackTable, HttpRequest, Outgoing, OutgoingId, OutgoingResult, SandboxId,
};

use super::connection_path::Sender;
use super::dns::DnsClient;
use super::hop::Origin;
use super::ping;
use super::traffic::{Dial, Traffic};
use crate::index::NodeIndex;

/// The process that waits for a network operation.
#[derive(Clone, Copy)]
pub(crate) struct Requester {
    pub(crate) node: NodeIndex,
    pub(crate) sandbox: SandboxId,
    pub(crate) id: OutgoingId,
    pub(crate) cause: CauseId,
}

impl Requester {
    /// Starts the operation. Where nothing answers, the process waits for its own timeout.
    pub(super) fn send(self, outgoing: Outgoing, traffic: &mut Traffic<'_>) {
        let origin = self.origin();
        let sender = self.sender(traffic);
        let machine = &traffic.machines.nodes[self.node].machine;
        let sandbox = machine.sandbox(self.sandbox).map(|sandbox| &sandbox.config);

        match outgoing {
            Outgoing::Dns { server, name, record, port } => {
                let options = sandbox.map(|config| config.dns.options.clone()).unwrap_or_default();
                let sender = Sender { port, ..sender };
                DnsClient::new(traffic, &sender, &options).query(origin, server, &name, record);
            }
            Outgoing::Http { to, request } => {
                let request = HttpRequest { from: sender.ip, ..request };
                self.connect(sender, to, Some(request), traffic);
            }
            Outgoing::Tcp { to } => self.connect(sender, to, None, traffic),
            Outgoing::Echo { to } => ping::send(origin, &sender, to, traffic),
            Outgoing::Conntrack => {
                // The node's table is not visible from the network namespace of a Pod.
                let is_host = sandbox.is_some_and(|config| config.host_network);
                let table = if is_host {
                    conntrack_table(self.node, traffic)
                } else {
                    ConntrackTable::default()
                };
                traffic.send_result(origin, OutgoingResult::Conntrack(table), SimDuration::ZERO);
            }
        }
    }

    pub(crate) fn origin(self) -> Origin {
        Origin::Process(self.node, self.id)
    }

    fn sender(self, traffic: &Traffic<'_>) -> Sender {
        let node = &traffic.router().nodes[self.node];
        let ip = if node.machine.is_dialled(self.id) {
            Some(node.config.address)
        } else {
            node.machine.sandbox(self.sandbox).and_then(|sandbox| sandbox.config.ip)
        };
        Sender { node: Some(Arc::clone(&node.name)), ip, port: None }
    }

    fn connect(
        self,
        sender: Sender,
        to: SocketAddr,
        request: Option<HttpRequest>,
        traffic: &mut Traffic<'_>,
    ) {
        let protocol = request.as_ref().map_or("TCP", HttpRequest::transport);
        let to = traffic.router().behind_loopback(self.node, protocol, to);
        traffic.connect(Dial { origin: self.origin(), sender, to, request, cause: self.cause });
    }
}

fn conntrack_table(node: NodeIndex, traffic: &Traffic<'_>) -> ConntrackTable {
    let node = &traffic.machines.nodes[node].name;
    let tables = &traffic.networking.services.conntrack;
    let insert_failed = tables.insert_failed(node);
    ConntrackTable {
        count: tables.count(node, traffic.now()),
        insert_failed,
        drop: insert_failed + tables.dropped(node),
        full_at: tables.full_at(node).collect(),
    }
}
