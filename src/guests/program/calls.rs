//! A stand-in calls the Services that it is [assumed](podlab_machine::runtime::stand_in::Conduct) to
//! need before it answers a request, and answers 503 if one of them fails.

use std::net::{IpAddr, SocketAddr};

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::resolve::{Resolution, Resolver};
use podlab_machine::cri::{
    HttpRequest, HttpResponse, Outgoing, OutgoingId, OutgoingResult, SocketId, resolved_address,
};
use podlab_machine::kernel::{HostPid, Kernel};
use podlab_machine::runtime::stand_in::{
    ASSUMED_CALL_HEADER, Callee, callees_of, is_due_to_assumed_call,
};

const TIMEOUT: SimDuration = SimDuration::from_secs(3);
/// Shorter than the patience of podlab's clients, which therefore learn why their request failed.
const ASSUMED_TIMEOUT: SimDuration = SimDuration::from_millis(1_500);
/// Requests that arrive within this time share their calls, or those would multiply with each tier.
const SHARING_TIME: SimDuration = SimDuration::from_millis(50);
/// Source: the `ttl` in kubeadm's Corefile.
const ADDRESS_LIFE: SimDuration = SimDuration::from_secs(30);
/// Real programs keep their connections, so a single name server that is down does not stop them.
const FAILED_LOOKUPS_MAX: u32 = 4;

#[derive(Clone, Debug, Default)]
pub(super) struct Calls {
    peers: Vec<Peer>,
    /// Oldest first.
    rounds: Vec<Round>,
}

#[derive(Clone, Debug)]
struct Peer {
    callee: Callee,
    /// It stays in use while it is looked up again.
    address: Option<IpAddr>,
    expires_at: SimTime,
    lookup: Option<Resolver>,
    failed_lookups: u32,
}

/// One call to each peer, and the responses that wait for them.
#[derive(Clone, Debug)]
struct Round {
    began_at: SimTime,
    calls: Vec<Call>,
    waiting: Vec<Waiting>,
}

#[derive(Clone, Debug)]
struct Waiting {
    socket: SocketId,
    response: HttpResponse,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Call {
    Unsent,
    Sent(OutgoingId),
    Answered,
    Failed,
    /// podlab has assumed this call, or the one that failed behind it.
    FailedIfAssumed,
}

impl Calls {
    /// The kubelet's probes and hooks need nobody else.
    pub(super) fn are_needed_for(
        &mut self,
        request: &HttpRequest,
        host: HostPid,
        kernel: &Kernel<'_>,
    ) -> bool {
        let callees = callees_of(kernel, host);
        if self.peers.is_empty() {
            self.peers = callees.iter().cloned().map(Peer::new).collect();
        }

        let is_check = request.path.starts_with("/grpc.health.")
            || request.headers.iter().any(|(name, value)| {
                name.eq_ignore_ascii_case("user-agent") && value.starts_with("kube-")
            });
        !callees.is_empty() && !is_check
    }

    pub(super) fn queue(&mut self, socket: SocketId, response: HttpResponse, now: SimTime) {
        let waiting = Waiting { socket, response };
        match self.rounds.last_mut() {
            Some(round) if now < round.began_at + SHARING_TIME => round.waiting.push(waiting),
            _ => {
                let calls = vec![Call::Unsent; self.peers.len()];
                self.rounds.push(Round { began_at: now, calls, waiting: vec![waiting] });
            }
        }
    }

    /// Sends the calls and the responses that are due. Returns when to look again.
    pub(super) fn advance(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<SimTime> {
        let is_new = self.rounds.last().is_some_and(|it| it.began_at == kernel.now);
        let lookups = self.peers.iter_mut().filter_map(|it| it.look_up(is_new, host, kernel)).min();

        self.rounds.retain_mut(|round| {
            for (call, peer) in round.calls.iter_mut().zip(&mut self.peers) {
                *call = peer.follow(*call, host, kernel);
            }
            !round.conclude(&mut self.peers, kernel)
        });
        let deadlines = self
            .rounds
            .iter()
            .flat_map(|round| [ASSUMED_TIMEOUT, TIMEOUT].map(|span| round.began_at + span));
        lookups.into_iter().chain(deadlines.filter(|at| *at > kernel.now)).min()
    }
}

impl Round {
    /// Sends its responses if it is over, and returns whether it is.
    fn conclude(&mut self, peers: &mut [Peer], kernel: &mut Kernel<'_>) -> bool {
        for (call, peer) in self.calls.iter_mut().zip(&*peers) {
            if call.is_open() && kernel.now >= self.began_at + peer.timeout() {
                call.cancel(kernel);
                *call = peer.failure();
            }
        }

        // An assumed call is blamed only once no other can fail.
        let find = |wanted| self.calls.iter().position(|call| *call == wanted);
        let failed = find(Call::Failed);
        if failed.is_none() && self.calls.iter().any(|call| call.is_open()) {
            return false;
        }

        let failed = failed.or(find(Call::FailedIfAssumed));
        let error = failed.map(|index| peers[index].fail(self.calls[index], kernel.now));
        for Waiting { socket, response } in self.waiting.drain(..) {
            kernel.respond(socket, error.clone().unwrap_or(response), SimDuration::ZERO);
        }
        self.calls.iter().for_each(|call| call.cancel(kernel));
        true
    }
}

impl Call {
    fn is_open(self) -> bool {
        matches!(self, Self::Unsent | Self::Sent(_))
    }

    fn cancel(self, kernel: &mut Kernel<'_>) {
        if let Self::Sent(request) = self {
            kernel.cancel_request(request);
        }
    }
}

impl Peer {
    fn new(callee: Callee) -> Self {
        Self { callee, address: None, expires_at: SimTime::ZERO, lookup: None, failed_lookups: 0 }
    }

    fn timeout(&self) -> SimDuration {
        if self.callee.setting.is_some() { ASSUMED_TIMEOUT } else { TIMEOUT }
    }

    fn failure(&self) -> Call {
        if self.callee.setting.is_some() { Call::FailedIfAssumed } else { Call::Failed }
    }

    /// Returns the deadline of a query that is under way.
    fn look_up(
        &mut self,
        is_wanted: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<SimTime> {
        if is_wanted && self.lookup.is_none() && self.expires_at <= kernel.now {
            self.lookup = Some(Resolver::new(&self.callee.host, host, kernel));
        }

        let found = match self.lookup.as_mut()?.step(host, kernel) {
            Resolution::Waiting(_, until) => return Some(until),
            Resolution::Records(name, records) => resolved_address(&name, &records),
            _ => None,
        };
        self.lookup = None;

        if found.is_some() {
            self.address = found;
            self.expires_at = kernel.now + ADDRESS_LIFE;
            self.failed_lookups = 0;
        } else if self.failed_lookups < FAILED_LOOKUPS_MAX {
            self.failed_lookups += 1;
        } else {
            self.address = None;
        }
        None
    }

    fn follow(&self, call: Call, host: HostPid, kernel: &mut Kernel<'_>) -> Call {
        match (call, self.address) {
            (Call::Unsent, Some(address)) => {
                let to = SocketAddr::new(address, self.callee.port);
                let outgoing = if self.callee.is_http {
                    let headers = vec![("Host".to_owned(), self.callee.host.to_string())];
                    let request = HttpRequest { headers, ..HttpRequest::get(to.port(), "/") };
                    Outgoing::Http { to, request }
                } else {
                    Outgoing::Tcp { to }
                };
                Call::Sent(kernel.send_request(host, outgoing))
            }
            (Call::Unsent, None) if self.lookup.is_none() => self.failure(),
            (Call::Sent(request), _) => match kernel.take_response(request) {
                None => call,
                Some(OutgoingResult::Connected) => Call::Answered,
                Some(OutgoingResult::Http(response)) if response.status < 500 => Call::Answered,
                Some(OutgoingResult::Http(response)) if is_due_to_assumed_call(&response) => {
                    Call::FailedIfAssumed
                }
                Some(_) => self.failure(),
            },
            _ => call,
        }
    }

    /// The name of a headless Service may lead elsewhere by now, so it is soon looked up again.
    fn fail(&mut self, call: Call, now: SimTime) -> HttpResponse {
        self.expires_at = self.expires_at.min(now + SimDuration::from_secs(1));
        let host = &self.callee.host;
        let mut response =
            HttpResponse::text(503, format!("podlab placeholder: the call to {host} has failed\n"));
        if call == Call::FailedIfAssumed {
            response.headers.push((ASSUMED_CALL_HEADER.to_owned(), host.to_string()));
        }
        response
    }
}
