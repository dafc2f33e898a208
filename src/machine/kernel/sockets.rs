//! Sockets: listening ports, inbound connections and outbound requests.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};

use super::Kernel;
use super::process::{Body, HostPid};
use super::shared::Timer;
use crate::cri::{
    Connection, HttpRequest, HttpResponse, MachineEventKind, Outgoing, OutgoingId, OutgoingResult,
    SocketId, SocketOutcome, UDP,
};
use crate::fs::Errno;
use crate::guest::GuestContext;

/// An inbound connection that awaits its response.
#[derive(Clone, Debug)]
pub struct OpenConnection {
    pub connection: Connection,
    pub server: HostPid,
    /// Set once the server has computed it.
    pub response: Option<HttpResponse>,
    pub cause: CauseId,
    /// The outbound request that this serves, if the client is in the same sandbox.
    pub reply_to: Option<OutgoingId>,
}

/// An outbound request that awaits its response.
#[derive(Clone, Debug)]
pub struct PendingRequest {
    pub process: HostPid,
    /// Held until the process takes it.
    pub result: Option<OutgoingResult>,
}

impl Kernel<'_> {
    /// Opens a TCP port for a process. Opening one that it already has is no error.
    pub fn listen(&mut self, host: HostPid, port: u16) -> Result<(), Errno> {
        self.check_listen(host, port)?;
        let id = self.sandbox.id;

        // All Pods in the machine's network compete for its ports.
        if self.sandbox.config.host_network {
            if self.shared.host_ports.get(&port).is_some_and(|owner| *owner != (id, host)) {
                return Err(Errno::AddressInUse);
            }
            self.shared.host_ports.insert(port, (id, host));
        }

        // A stand-in that answers on any port gives way to a program that means this one.
        let owner = self.sandbox.listeners.get(&port).filter(|owner| **owner != host);
        let gives_way =
            |owner| self.sandbox.processes.get(owner).is_some_and(|it| it.body.takes_any_port());
        if owner.is_some_and(|owner| !gives_way(owner)) {
            return Err(Errno::AddressInUse);
        }
        if self.sandbox.listeners.insert(port, host).is_none() {
            self.emit(
                self.cause_of(host),
                MachineEventKind::Listening { sandbox: id, port, open: true },
            );
        }
        Ok(())
    }

    /// Closes a TCP port. Connections that were accepted before are still answered.
    pub fn stop_listening(&mut self, port: u16, cause: CauseId) {
        let id = self.sandbox.id;
        if self.sandbox.listeners.remove(&port).is_some() {
            self.sandbox.certificates.remove(&port);
            self.sandbox.loopback_ports.retain(|inner| *inner != port);
            if self.shared.host_ports.get(&port).is_some_and(|(owner, _)| *owner == id) {
                self.shared.host_ports.remove(&port);
            }
            self.emit(cause, MachineEventKind::Listening { sandbox: id, port, open: false });
        }
    }

    /// Closes the ports of an exited process and resets its connections.
    pub(crate) fn drop_sockets(&mut self, host: HostPid, cause: CauseId, ports: &[u16]) {
        for port in ports {
            self.stop_listening(*port, cause);
        }
        self.sandbox.udp_listeners.retain(|_, owner| *owner != host);

        let served = self.sandbox.connections.iter().filter(|(_, open)| open.server == host);
        let broken: Vec<SocketId> = served.map(|(id, _)| *id).collect();
        for socket in broken {
            self.finish_socket(socket, SocketOutcome::Reset, Some(cause));
        }

        // Answers to its own requests have nobody left to take them.
        self.sandbox.pending_requests.retain(|_, pending| pending.process != host);
    }

    /// Hands an inbound request to the listener and schedules the response; refuses at once if
    /// there is no listener.
    pub(crate) fn accept_request(
        &mut self,
        socket: SocketId,
        request: HttpRequest,
        reply_to: Option<OutgoingId>,
        cause: CauseId,
    ) {
        // A listener on 127.0.0.1 accepts only loopback clients.
        let is_loopback_only = self.sandbox.loopback_ports.contains(&request.port);
        let is_reachable = !is_loopback_only || request.from.is_some_and(|ip| ip.is_loopback());
        let listeners = if *request.method == *UDP {
            &self.sandbox.udp_listeners
        } else {
            &self.sandbox.listeners
        };
        let Some(server) = listeners.get(&request.port).copied().filter(|_| is_reachable) else {
            return self.refuse_connection(socket, reply_to, cause);
        };

        let connection = Connection {
            socket,
            port: request.port,
            path: Arc::clone(&request.path),
            since: self.now,
            from: request.from,
        };
        self.sandbox
            .connections
            .insert(socket, OpenConnection { connection, server, response: None, cause, reply_to });
        self.deliver_request(socket, request);
    }

    /// Lets the guest that listens see a request, or queues it if that guest is the one running.
    pub(super) fn deliver_request(&mut self, socket: SocketId, request: HttpRequest) {
        let Some(server) = self.sandbox.connections.get(&socket).map(|open| open.server) else {
            return;
        };
        let Some(process) = self.sandbox.processes.get_mut(&server) else { return };
        if matches!(process.body, Body::Running) {
            return self.sandbox.backlog.push_back((socket, request));
        }

        // The guest is moved out, so that it can borrow the kernel.
        let mut body = std::mem::replace(&mut process.body, Body::Running);
        self.shared.activity += request.body.len() as u64;
        let reply = body
            .guest_mut()
            .and_then(|guest| guest.serve(socket, &request, &mut GuestContext::new(server, self)));
        // The process may have exited while it served the request, and then gets no guest back.
        if let Some(process) = self.sandbox.processes.get_mut(&server)
            && matches!(process.body, Body::Running)
        {
            process.body = body;
        }

        // A guest that does not reply now may do so later, or let the client wait for ever.
        if let Some((response, after)) = reply {
            self.respond(socket, response, after);
        }
    }

    /// Schedules the response to a request, unless its client has gone. `after` counts from the end
    /// of the request's wait for CPU, if it has one.
    pub fn respond(&mut self, socket: SocketId, response: HttpResponse, after: SimDuration) {
        let from = match self.shared.held_responses.get(&socket) {
            None => self.now,
            Some(Some(until)) => self.now.max(*until),
            Some(None) => return,
        };
        if let Some(open) = self.sandbox.connections.get_mut(&socket) {
            // There is no handshake, so the certificate travels with the response.
            let certificate = self.sandbox.certificates.get(&open.connection.port).cloned();
            open.response = Some(HttpResponse { certificate, ..response });
            self.shared.schedule(from + after, Timer::Response(self.sandbox.id, socket));
        }
    }

    /// Sends the next part of a response's body before the response is due.
    pub fn send_part(&mut self, socket: SocketId, bytes: Arc<[u8]>) {
        let open = self.sandbox.connections.get(&socket);
        if let Some(open) = open.filter(|open| open.reply_to.is_none()) {
            self.emit(open.cause, MachineEventKind::SocketData { socket, bytes });
        }
    }

    fn refuse_connection(
        &mut self,
        socket: SocketId,
        reply_to: Option<OutgoingId>,
        cause: CauseId,
    ) {
        match reply_to {
            Some(request) => self.complete_request(request, OutgoingResult::Refused),
            None => self.connect(socket, false, cause),
        }
    }

    /// A bare TCP connection, which succeeds if there is a listener.
    pub(crate) fn connect(&mut self, socket: SocketId, listens: bool, cause: CauseId) {
        let outcome = if listens { SocketOutcome::Connected } else { SocketOutcome::Refused };
        self.emit(cause, MachineEventKind::SocketDone { socket, outcome, took: SimDuration::ZERO });
    }

    /// Sends a response once its processing time has elapsed.
    pub(crate) fn send_response(&mut self, socket: SocketId) {
        let Some(open) = self.sandbox.connections.get(&socket) else { return };
        let Some(response) = open.response.clone() else { return };
        let server = open.server;
        self.finish_socket(socket, SocketOutcome::Answered(response), None);
        self.finish_request(server);
    }

    /// Drops a connection that the client has closed.
    pub(crate) fn abort_connection(&mut self, socket: SocketId) {
        let Some(open) = self.take_connection(socket) else { return };
        self.finish_request(open.server);
    }

    fn take_connection(&mut self, socket: SocketId) -> Option<OpenConnection> {
        self.shared.held_responses.remove(&socket);
        self.sandbox.connections.remove(&socket)
    }

    /// Wakes a server that may have been waiting for its last request, in order to exit.
    fn finish_request(&mut self, server: HostPid) {
        let process = self.sandbox.processes.get_mut(&server);
        if let Some(service) = process.and_then(|process| process.body.service_mut()) {
            service.finish_request();
            self.sandbox.make_ready(server);
        }
    }

    /// Completes a connection; `failure_cause` is what broke it, if anything did.
    pub fn finish_socket(
        &mut self,
        socket: SocketId,
        outcome: SocketOutcome,
        failure_cause: Option<CauseId>,
    ) {
        let Some(open) = self.take_connection(socket) else { return };

        // A client in the same sandbox is told directly; no event leaves the machine.
        if let Some(request) = open.reply_to {
            let result = match outcome {
                SocketOutcome::Answered(response) => OutgoingResult::Http(response),
                SocketOutcome::Connected => OutgoingResult::Connected,
                SocketOutcome::Refused => OutgoingResult::Refused,
                SocketOutcome::Reset => OutgoingResult::Reset,
                SocketOutcome::Unreachable => OutgoingResult::NoRoute,
            };
            return self.complete_request(request, result);
        }

        let took = self.now.since(open.connection.since);
        self.emit(
            failure_cause.unwrap_or(open.cause),
            MachineEventKind::SocketDone { socket, outcome, took },
        );
    }

    /// Sends an outbound request. Requests to the process's own sandbox are handled locally.
    pub fn send_request(&mut self, process: HostPid, outgoing: Outgoing) -> OutgoingId {
        let request = OutgoingId(self.shared.allocate_id());
        self.sandbox.pending_requests.insert(request, PendingRequest { process, result: None });
        let cause = self.cause_of(process);

        if let Outgoing::Http { to, .. } | Outgoing::Tcp { to } = &outgoing
            && self.is_local_connection(*to)
        {
            self.open_local_port_of_stand_in(to.port());
        }

        match outgoing {
            Outgoing::Http { to, request: http } if self.is_local_connection(to) => {
                let socket = SocketId(self.shared.allocate_id());
                // The client's address is the one that it dialled: loopback, or the Pod's own.
                let http = HttpRequest { port: to.port(), from: Some(to.ip()), ..http };
                self.accept_request(socket, http, Some(request), cause);
            }
            Outgoing::Tcp { to } if self.is_local_connection(to) => {
                let listens = self.sandbox.listens_externally(to.port())
                    || to.ip().is_loopback() && self.sandbox.listeners.contains_key(&to.port());
                let result =
                    if listens { OutgoingResult::Connected } else { OutgoingResult::Refused };
                self.complete_request(request, result);
            }
            Outgoing::Echo { to } if self.is_local_address(to) => {
                self.complete_request(request, OutgoingResult::Echo { routers: 0 })
            }
            // All else is for the cluster's network, which answers through `complete_request`.
            outgoing => self.emit(
                cause,
                MachineEventKind::Outgoing { request, sandbox: self.sandbox.id, what: outgoing },
            ),
        }
        request
    }

    fn is_local_address(&self, address: IpAddr) -> bool {
        address.is_loopback() || self.sandbox.config.ip == Some(address)
    }

    /// Whether a connection stays in the sandbox. With `hostNetwork`, a local port may belong to
    /// another Pod.
    fn is_local_connection(&self, to: SocketAddr) -> bool {
        let shares =
            self.sandbox.config.host_network && !self.sandbox.listeners.contains_key(&to.port());
        self.is_local_address(to.ip()) && !shares
    }

    /// Stores the result of an outbound request and wakes the process.
    pub(crate) fn complete_request(&mut self, request: OutgoingId, result: OutgoingResult) {
        if let Some(pending) = self.sandbox.pending_requests.get_mut(&request) {
            pending.result = Some(result);
            let process = pending.process;
            self.sandbox.make_ready(process);
        }
    }

    /// `None` while the request is pending.
    pub fn take_response(&mut self, request: OutgoingId) -> Option<OutgoingResult> {
        let result = self.sandbox.pending_requests.get_mut(&request)?.result.take()?;
        self.sandbox.pending_requests.remove(&request);
        Some(result)
    }

    /// Forgets an outbound request. An answer that still arrives is dropped.
    pub fn cancel_request(&mut self, request: OutgoingId) {
        self.sandbox.pending_requests.remove(&request);
    }

    #[must_use]
    pub(crate) fn process_start_time(&self, host: HostPid) -> SimTime {
        self.sandbox.processes.get(&host).map_or(SimTime::ZERO, |process| process.started_at)
    }
}
