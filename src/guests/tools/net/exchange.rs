//! One request of `curl` or GNU `wget`: the lookup, the connection and the response.
//!
//! The network carries a request and its connection as one. To tell a connection that is not made
//! from a server that is slow, a bare connection is tried shortly before the time is up.

use std::collections::VecDeque;
use std::net::{IpAddr, SocketAddr};

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::resolve::{Resolution, Resolver, resolve_locally};
use podlab_machine::cri::{
    HttpRequest, HttpResponse, Outgoing, OutgoingId, OutgoingResult, resolved_address,
};
use podlab_machine::guest::{GuestContext, Output, Step};
use podlab_machine::kernel::process::WaitReason;

/// How long before the end of the time for connecting the bare connection is tried.
const PROBE_LEAD: SimDuration = SimDuration::from_millis(200);

#[derive(Clone, Copy, Debug)]
pub(super) struct Deadlines {
    pub(super) lookup: SimTime,
    pub(super) connection: SimTime,
    /// For a server that is known to have accepted the connection.
    pub(super) response: Option<SimTime>,
    /// Whether the tool needs to know if the server has accepted it.
    pub(super) probes: bool,
}

pub(super) enum Event {
    /// The request is on its way to this address.
    Sent(SocketAddr),
    Ended(Result<HttpResponse, Failure>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Failure {
    UnknownHost,
    LookupTimedOut,
    Refused,
    NoRoute,
    ConnectionTimedOut,
    /// Also if it is not known whether there was a connection.
    ResponseTimedOut,
    Reset,
    /// The server has accepted the connection, and does not speak HTTP.
    Silent,
}

#[derive(Clone, Debug)]
pub(super) struct Exchange {
    host: String,
    request: HttpRequest,
    deadlines: Deadlines,
    stage: Stage,
}

#[derive(Clone, Debug)]
enum Stage {
    Resolving(Resolver),
    Resolved(IpAddr),
    Sent { id: OutgoingId, to: SocketAddr, probe: Probe },
}

#[derive(Clone, Copy, Debug)]
enum Probe {
    Due(SimTime),
    Sent(OutgoingId),
    Connected,
    Unwanted,
}

impl Exchange {
    /// The request goes to its own port on `host`, or on `address` if that is given.
    pub(super) fn new(
        host: &str,
        address: Option<IpAddr>,
        request: HttpRequest,
        deadlines: Deadlines,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Self {
        let stage = match address.or_else(|| resolve_locally(host, ctx.kernel)) {
            Some(address) => Stage::Resolved(address),
            None => Stage::Resolving(Resolver::new(host, ctx.host, ctx.kernel)),
        };
        Self { host: host.to_owned(), request, deadlines, stage }
    }

    /// The name that is connected to.
    pub(super) fn host(&self) -> &str {
        &self.host
    }

    pub(super) fn request(&self) -> &HttpRequest {
        &self.request
    }

    /// The error is the step that waits for the next event.
    pub(super) fn poll(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Event, Step> {
        let address = match &mut self.stage {
            Stage::Sent { id, to, probe } => {
                let outcome = await_response(*id, *to, probe, self.deadlines, ctx)?;
                if let Probe::Sent(probe) = *probe {
                    ctx.kernel.cancel_request(probe);
                }
                return Ok(Event::Ended(outcome));
            }
            Stage::Resolved(address) => *address,
            Stage::Resolving(resolver) => match resolve(resolver, self.deadlines.lookup, ctx)? {
                Ok(address) => address,
                Err(failure) => return Ok(Event::Ended(Err(failure))),
            },
        };

        let to = SocketAddr::new(address, self.request.port);
        let what = Outgoing::Http { to, request: self.request.clone() };
        let id = ctx.kernel.send_request(ctx.host, what);

        let Deadlines { connection, probes, .. } = self.deadlines;
        let lead = PROBE_LEAD.min(connection.since(ctx.now()) / 2);
        let probe =
            if probes { Probe::Due(connection.saturating_sub(lead)) } else { Probe::Unwanted };
        self.stage = Stage::Sent { id, to, probe };
        Ok(Event::Sent(to))
    }
}

fn resolve(
    resolver: &mut Resolver,
    deadline: SimTime,
    ctx: &mut GuestContext<'_, '_>,
) -> Result<Result<IpAddr, Failure>, Step> {
    match resolver.step(ctx.host, ctx.kernel) {
        Resolution::Waiting(query, _) if ctx.now() >= deadline => {
            ctx.kernel.cancel_request(query);
            Ok(Err(Failure::LookupTimedOut))
        }
        Resolution::Waiting(query, until) => {
            Err(Step::Wait(WaitReason::Response(query), Some(until.min(deadline))))
        }
        Resolution::Records(name, records) => {
            Ok(resolved_address(&name, &records).ok_or(Failure::UnknownHost))
        }
        _ => Ok(Err(Failure::UnknownHost)),
    }
}

fn await_response(
    id: OutgoingId,
    to: SocketAddr,
    probe: &mut Probe,
    deadlines: Deadlines,
    ctx: &mut GuestContext<'_, '_>,
) -> Result<Result<HttpResponse, Failure>, Step> {
    match ctx.kernel.take_response(id) {
        Some(OutgoingResult::Http(response)) => return Ok(Ok(response)),
        Some(OutgoingResult::Connected) => return Ok(Err(Failure::Silent)),
        Some(OutgoingResult::Reset) => return Ok(Err(Failure::Reset)),
        Some(OutgoingResult::NoRoute) => return Ok(Err(Failure::NoRoute)),
        Some(_) => return Ok(Err(Failure::Refused)),
        None => {}
    }

    match *probe {
        Probe::Due(at) if ctx.now() >= at => {
            *probe = Probe::Sent(ctx.kernel.send_request(ctx.host, Outgoing::Tcp { to }));
        }
        // Any answer shows that packets get through.
        Probe::Sent(sent) if ctx.kernel.take_response(sent).is_some() => *probe = Probe::Connected,
        _ => {}
    }

    let (until, failure) = match *probe {
        Probe::Due(at) => (Some(at), Failure::ConnectionTimedOut),
        Probe::Sent(_) => (Some(deadlines.connection), Failure::ConnectionTimedOut),
        Probe::Connected => (deadlines.response, Failure::ResponseTimedOut),
        Probe::Unwanted => (Some(deadlines.connection), Failure::ResponseTimedOut),
    };
    if until.is_some_and(|until| ctx.now() >= until) {
        ctx.kernel.cancel_request(id);
        return Ok(Err(failure));
    }
    Err(Step::Wait(WaitReason::Response(id), until))
}

/// What a tool has to say, with the order of the two streams kept. The runner of tools writes
/// standard error first, so each change from standard output to it takes a step.
#[derive(Clone, Debug, Default)]
pub(super) struct Transcript(VecDeque<Output>);

impl Transcript {
    pub(super) fn print(&mut self, bytes: &[u8]) {
        match self.0.back_mut() {
            Some(last) => last.stdout.extend_from_slice(bytes),
            None => self.0.push_back(Output { stdout: bytes.to_vec(), stderr: Vec::new() }),
        }
    }

    pub(super) fn eprint(&mut self, text: &str) {
        match self.0.back_mut().filter(|last| last.stdout.is_empty()) {
            Some(last) => last.eprint(text),
            None => self.0.push_back(Output { stdout: Vec::new(), stderr: text.into() }),
        }
    }

    pub(super) fn eprintln(&mut self, line: &str) {
        self.eprint(&format!("{line}\n"));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Hands the next part to the runner, and returns whether more is left.
    pub(super) fn hand_over(&mut self, out: &mut Output) -> bool {
        if let Some(mut next) = self.0.pop_front() {
            out.stdout.append(&mut next.stdout);
            out.stderr.append(&mut next.stderr);
        }
        !self.0.is_empty()
    }
}
