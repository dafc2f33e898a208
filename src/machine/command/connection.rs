//! The connection of a database client: resolves the server's name, then sends requests and receives replies as bytes.

use std::net::{IpAddr, SocketAddr};

use super::resolve::{Resolution, Resolver, resolve_locally};
use crate::cri::{HttpRequest, Outgoing, OutgoingId, OutgoingResult, resolved_address};
use crate::kernel::Kernel;
use crate::kernel::process::{HostPid, WaitReason};
use crate::kernel::run::Step;
use podlab_engine::{SimDuration, SimTime};

/// How long Linux tries to connect before it gives up (six SYNs, tcp_syn_retries).
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_secs(127);

/// The server's reply, or the reason why there is none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Received {
    Bytes(Vec<u8>),
    UnknownHost,
    Refused,
    Closed,
    NoRoute,
    TimedOut,
}

impl Received {
    /// The C library's message for the connection error.
    pub(super) fn error_message(&self) -> &'static str {
        match self {
            Self::UnknownHost => "Name or service not known",
            Self::Refused => "Connection refused",
            Self::NoRoute => "No route to host",
            Self::TimedOut => "Connection timed out",
            Self::Bytes(_) | Self::Closed => "Connection reset by peer",
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Connection {
    pub(super) name: String,
    pub(super) port: u16,
    protocol: &'static str,
    pub(super) timeout: SimDuration,
    address: Option<IpAddr>,
    state: State,
}

#[derive(Clone, Debug)]
enum State {
    Idle,
    Resolving(Box<Resolver>, Vec<u8>),
    AwaitingReply(OutgoingId, SimTime),
}

impl Connection {
    pub(super) fn new(name: &str, port: u16, protocol: &'static str) -> Self {
        Self { name: name.to_owned(), port, protocol, timeout: CONNECT_TIMEOUT, address: None, state: State::Idle }
    }

    /// The resolved address, once known.
    pub(super) fn address(&self) -> Option<IpAddr> {
        self.address
    }

    /// Resolves the name if necessary and sends bytes; [`Connection::receive`] returns the reply.
    pub(super) fn send(&mut self, bytes: Vec<u8>, host: HostPid, kernel: &mut Kernel<'_>) {
        match self.address.or_else(|| resolve_locally(&self.name, kernel)) {
            Some(address) => self.send_to(address, bytes, host, kernel),
            None => self.state = State::Resolving(Box::new(Resolver::new(&self.name, host, kernel)), bytes),
        }
    }

    fn send_to(&mut self, address: IpAddr, bytes: Vec<u8>, host: HostPid, kernel: &mut Kernel<'_>) {
        self.address = Some(address);
        let to = SocketAddr::new(address, self.port);
        let request = HttpRequest::with_protocol(self.port, self.protocol, bytes);
        self.state =
            State::AwaitingReply(kernel.send_request(host, Outgoing::Http { to, request }), kernel.now + self.timeout);
    }

    /// Polls for the reply.
    ///
    /// # Errors
    /// The wait step to return while the reply is pending.
    pub(super) fn receive(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Received, Step> {
        if let State::Resolving(resolver, bytes) = &mut self.state {
            let resolution = resolver.step(host, kernel);
            if let Resolution::Waiting(request, deadline) = resolution {
                return Err(Step::Wait(WaitReason::Response(request), Some(deadline)));
            }
            let bytes = std::mem::take(bytes);
            let found = match &resolution {
                Resolution::Records(name, records) => resolved_address(name, records),
                _ => None,
            };
            let Some(address) = found else {
                self.state = State::Idle;
                return Ok(Received::UnknownHost);
            };
            self.send_to(address, bytes, host, kernel);
        }
        let State::AwaitingReply(request, deadline) = self.state else { return Ok(Received::Closed) };
        let received = match kernel.take_response(request) {
            Some(OutgoingResult::Http(response)) => Received::Bytes(response.body.to_vec()),
            Some(OutgoingResult::Refused) => Received::Refused,
            Some(OutgoingResult::NoRoute) => Received::NoRoute,
            Some(_) => Received::Closed,
            None if kernel.now < deadline => return Err(Step::Wait(WaitReason::Response(request), Some(deadline))),
            None => {
                kernel.cancel_request(request);
                Received::TimedOut
            }
        };
        self.state = State::Idle;
        Ok(received)
    }
}
