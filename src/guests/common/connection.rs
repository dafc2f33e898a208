//! The connection of a client: resolves the server's name, then sends requests and receives
//! replies.

use std::net::{IpAddr, SocketAddr};

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{
    HttpRequest, HttpResponse, Outgoing, OutgoingId, OutgoingResult, resolved_address,
};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;

use super::resolve::{Resolution, Resolver, resolve_locally};

/// How long Linux tries to connect before it gives up (six SYNs, tcp_syn_retries).
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_secs(127);

/// The server's reply, or the reason why there is none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Received {
    Bytes(Vec<u8>),
    /// The name did not resolve.
    UnknownHost,
    Refused,
    /// The server closed or reset the connection without an answer.
    Closed,
    NoRoute,
    TimedOut,
}

/// `Ok(None)` if the server accepted the connection and sent nothing.
pub type Outcome = Result<Option<HttpResponse>, Received>;

/// A request that has no answer yet.
#[derive(Clone, Copy, Debug)]
pub struct Waiting {
    request: OutgoingId,
    pub deadline: SimTime,
}

impl From<Waiting> for Step {
    fn from(waiting: Waiting) -> Self {
        Self::Wait(WaitReason::Response(waiting.request), Some(waiting.deadline))
    }
}

impl Received {
    /// The C library's message for the connection error.
    pub fn error_message(&self) -> &'static str {
        match self {
            Self::UnknownHost => "Name or service not known",
            Self::Refused => "Connection refused",
            Self::NoRoute => "No route to host",
            Self::TimedOut => "Connection timed out",
            Self::Bytes(_) | Self::Closed => "Connection reset by peer",
        }
    }

    /// The same message as programs in Go print it.
    pub fn go_message(&self) -> String {
        self.error_message().to_lowercase()
    }
}

/// A client's side of a conversation with one server. Its name is resolved only once.
#[derive(Clone, Debug)]
pub struct Connection {
    pub name: String,
    pub port: u16,
    protocol: &'static str,
    pub timeout: SimDuration,
    address: Option<IpAddr>,
    state: State,
}

#[derive(Clone, Debug)]
enum State {
    Idle,
    /// The request waits for the address; without one, the client only connects.
    Resolving(Box<Resolver>, Option<Box<HttpRequest>>),
    /// With the time at which the client gives up.
    AwaitingReply(OutgoingId, SimTime),
}

impl Connection {
    pub fn new(name: &str, port: u16, protocol: &'static str) -> Self {
        Self {
            name: name.to_owned(),
            port,
            protocol,
            timeout: CONNECT_TIMEOUT,
            address: None,
            state: State::Idle,
        }
    }

    /// The resolved address, once known.
    pub fn address(&self) -> Option<IpAddr> {
        self.address
    }

    /// Resolves the name if necessary and sends bytes; [`Connection::receive`] returns the reply.
    pub fn send(&mut self, bytes: Vec<u8>, host: HostPid, kernel: &mut Kernel<'_>) {
        let request = HttpRequest::with_protocol(self.port, self.protocol, bytes);
        self.send_request(Some(request), host, kernel);
    }

    /// Without a request it only connects.
    pub fn send_request(
        &mut self,
        request: Option<HttpRequest>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        // An address or a name in `/etc/hosts` needs no DNS query.
        match self.address.or_else(|| resolve_locally(&self.name, kernel)) {
            Some(address) => self.send_to(address, request, host, kernel),
            None => {
                let resolver = Box::new(Resolver::new(&self.name, host, kernel));
                self.state = State::Resolving(resolver, request.map(Box::new));
            }
        }
    }

    fn send_to(
        &mut self,
        address: IpAddr,
        request: Option<HttpRequest>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        self.address = Some(address);
        let to = SocketAddr::new(address, self.port);
        let outgoing = match request {
            Some(request) => Outgoing::Http { to, request },
            None => Outgoing::Tcp { to },
        };
        // The timeout starts here, so the time of the DNS lookup does not count towards it.
        self.state =
            State::AwaitingReply(kernel.send_request(host, outgoing), kernel.now + self.timeout);
    }

    /// Polls for the reply.
    ///
    /// # Errors
    /// The wait step to return while the reply is pending.
    pub fn receive(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Received, Step> {
        Ok(match self.receive_response(host, kernel)? {
            Ok(Some(response)) => Received::Bytes(response.body.to_vec()),
            Ok(None) => Received::Closed,
            Err(failure) => failure,
        })
    }

    /// Like [`Self::receive`], with status and headers.
    pub fn receive_response(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Outcome, Step> {
        self.poll(host, kernel).map_err(Step::from)
    }

    /// Like [`Self::receive_response`], for a guest that waits for other things as well.
    pub fn poll(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<Outcome, Waiting> {
        if let State::Resolving(resolver, unsent) = &mut self.state {
            let resolution = resolver.step(host, kernel);
            if let Resolution::Waiting(request, deadline) = resolution {
                return Err(Waiting { request, deadline });
            }

            let unsent = unsent.take().map(|request| *request);
            let found = match &resolution {
                Resolution::Records(name, records) => resolved_address(name, records),
                _ => None,
            };
            let Some(address) = found else {
                self.state = State::Idle;
                return Ok(Err(Received::UnknownHost));
            };
            self.send_to(address, unsent, host, kernel);
        }

        // Nothing was sent, so no answer can come.
        let State::AwaitingReply(request, deadline) = self.state else {
            return Ok(Err(Received::Closed));
        };
        let received = match kernel.take_response(request) {
            Some(OutgoingResult::Http(response)) => Ok(Some(response)),
            Some(OutgoingResult::Connected) => Ok(None),
            Some(OutgoingResult::Refused) => Err(Received::Refused),
            Some(OutgoingResult::NoRoute) => Err(Received::NoRoute),
            Some(_) => Err(Received::Closed),
            None if kernel.now < deadline => return Err(Waiting { request, deadline }),
            None => {
                kernel.cancel_request(request);
                Err(Received::TimedOut)
            }
        };
        self.state = State::Idle;
        Ok(received)
    }
}
