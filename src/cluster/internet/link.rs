//! Answers the requests of processes to the internet.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_guest_words::download::is_public_name;
use podlab_machine::cri::{
    Certificate, HttpRequest, HttpResponse, Outgoing, OutgoingId, OutgoingResult, RecordType,
};
use podlab_network::Network;

use super::{ADDRESS, Place};
use crate::channels::MachineId;
use crate::networking::connection_path::Sender;
use crate::networking::dns;
use crate::networking::hop::Origin;
use crate::networking::outgoing::Requester;
use crate::spec::ClusterSpec;
use crate::state::Cluster;

/// podlab's own figure.
pub(crate) const ROUND_TRIP: SimDuration = SimDuration::from_millis(40);
const ROUTERS: u8 = 8;

impl Cluster {
    /// For a process of the workstation's own machine. Returns whether it was for the internet.
    pub(crate) fn send_to_internet(&mut self, id: OutgoingId, outgoing: &Outgoing) -> bool {
        let is_for_it = destination(outgoing).is_some();
        if is_for_it {
            self.answer(MachineId::Workstation, Origin::Workstation(id), id, outgoing);
        }
        is_for_it
    }

    /// For a process on a node. Returns whether it was for the internet.
    pub(crate) fn send_to_internet_from(
        &mut self,
        requester: Requester,
        outgoing: &Outgoing,
    ) -> bool {
        let node = &self.nodes[requester.node];
        let Some(sandbox) = node.machine.sandbox(requester.sandbox) else { return false };
        if !self.spec.is_online() {
            return false;
        }

        let machine = MachineId::Node(requester.node);
        let Some(to) = destination(outgoing) else {
            if let Outgoing::Dns { name, record: RecordType::A, .. } = outgoing
                && sandbox.is_login()
                && self.spec.is_unknown_public_name(name, &self.networking.services)
            {
                self.tell_of_missing(machine, requester.id, name);
            }
            return false;
        };

        // A packet that a policy drops gets no answer.
        let protocol = if to.port() == 0 { "ICMP" } else { "TCP" };
        let sender = Sender::in_pod(node, sandbox);
        if self.router().check_policies(protocol, &sender, "", to, None).is_ok() {
            self.answer(machine, requester.origin(), requester.id, outgoing);
        }
        true
    }

    fn answer(&mut self, machine: MachineId, origin: Origin, id: OutgoingId, outgoing: &Outgoing) {
        let result = match outgoing {
            Outgoing::Http { request, .. } => match self.spec.content_at(&place_of(request)) {
                Some(body) => response(request, 200, body),
                None => {
                    let place = place_of(request);
                    self.tell_of_missing(machine, id, &format!("{}{}", place.host, place.target));
                    OutgoingResult::Refused
                }
            },
            Outgoing::Echo { .. } => OutgoingResult::Echo { routers: ROUTERS },
            _ => OutgoingResult::Connected,
        };
        self.timeline().send_result(origin, result, ROUND_TRIP);
    }

    fn tell_of_missing(&mut self, machine: MachineId, id: OutgoingId, address: &str) {
        let now = self.now;
        let text = format!(
            "podlab: the simulation has no internet, and no copy of {address}. Start podlab with \
             --fetch to download the files that a Killercoda scenario names."
        );
        self.machine_mut(machine).tell_requester(now, id, &text);
        self.wake_machine(machine);
    }
}

impl ClusterSpec {
    fn is_unknown_public_name(&self, name: &str, services: &Network) -> bool {
        is_public_name(name)
            && !self.dns.names.contains_key(name)
            && !dns::is_service_name(name, services, &self.dns.domain)
    }
}

fn place_of(request: &HttpRequest) -> Place {
    let host = podlab_network::balancer::routing::header(request, "host").unwrap_or_default();
    Place::new(host.split(':').next().unwrap_or(host), request.port, &request.path)
}

pub(crate) fn url_of(request: &HttpRequest) -> String {
    let Place { host, target } = place_of(request);
    format!("{}://{host}{target}", if request.tls.is_some() { "https" } else { "http" })
}

/// The answer of a public server.
pub(crate) fn response(request: &HttpRequest, status: u16, body: Arc<[u8]>) -> OutgoingResult {
    let name = place_of(request).name().to_owned();
    let certificate = request.tls.as_ref().map(|_| {
        Arc::new(Certificate {
            subject: format!("CN={name}"),
            issuer: Certificate::PUBLIC_AUTHORITY.to_owned(),
            names: vec![name],
            valid: (0, i64::from(u32::MAX)),
        })
    });
    OutgoingResult::Http(HttpResponse {
        certificate,
        ..HttpResponse::plain(status, Vec::new(), body)
    })
}

/// Where it goes, if that is the internet. An echo request has the port 0.
fn destination(outgoing: &Outgoing) -> Option<SocketAddr> {
    let to = match *outgoing {
        Outgoing::Http { to, .. } | Outgoing::Tcp { to } => to,
        Outgoing::Echo { to } => SocketAddr::new(to, 0),
        _ => return None,
    };
    (to.ip() == ADDRESS).then_some(to)
}
