//! `ping`: ICMP echo requests and round-trip statistics.

use std::net::IpAddr;

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::resolve::{Resolution, Resolver, resolve_locally};
use podlab_machine::cri::{Outgoing, OutgoingId, OutgoingResult, SignalOutcome, resolved_address};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Output};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::options::Arguments;
use podlab_machine::signal::Signal;

/// The initial TTL; each router decrements it.
const TTL: u8 = 64;
/// How long to wait for the last reply. Source: `MAXWAIT` of iputils and busybox.
const REPLY_TIMEOUT: SimDuration = SimDuration::from_secs(10);

#[derive(Clone, Debug)]
pub(crate) struct Ping {
    flavour: Flavour,
    name: String,
    count: Option<usize>,
    interval: SimDuration,
    reply_timeout: SimDuration,
    is_quiet: bool,
    resolver: Option<Resolver>,
    address: Option<IpAddr>,
    pending: Option<(OutgoingId, SimTime)>,
    next_at: SimTime,
    started_at: SimTime,
    sent: usize,
    round_trip_micros: Vec<u64>,
    /// The number of "Destination Host Unreachable" replies.
    errors: usize,
    is_interrupted: bool,
}

fn is_plain_busybox(context: &Context<'_, '_>) -> bool {
    let sandbox = &context.kernel.sandbox;
    let container = sandbox
        .processes
        .get(&context.host)
        .and_then(|process| sandbox.containers.get(&process.container?));
    container.is_some_and(|container| container.image.spec.name.ends_with("busybox"))
}

impl Ping {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let flavour = context.flavour;
        let arguments = Arguments::parse(&context.argv[1..], "cWwisItlp");
        let usage_code = if flavour == Flavour::Gnu { 2 } else { 1 };
        let name = arguments.operands.first().cloned().ok_or_else(|| {
            (
                usage_code,
                if flavour == Flavour::Gnu {
                    "usage error: Destination address required"
                } else {
                    "missing HOST"
                }
                .to_owned(),
            )
        })?;

        // Only plain busybox needs a raw socket: iputils and Alpine's build fall back to an ICMP
        // socket.
        if !context.kernel.is_capable(context.host, "NET_RAW") && is_plain_busybox(context) {
            return Err((1, "permission denied (are you root?)".into()));
        }

        let duration = |letter| arguments.value(letter).and_then(|text| parse_duration(&text));
        let address = resolve_locally(&name, context.kernel);
        let resolver =
            address.is_none().then(|| Resolver::new(&name, context.host, context.kernel));
        let now = context.kernel.now;
        Ok(Self {
            flavour,
            name,
            count: arguments.number('c'),
            interval: duration('i')
                .unwrap_or(SimDuration::from_secs(1))
                .max(SimDuration::from_millis(2)),
            reply_timeout: duration('W').or(duration('w')).unwrap_or(REPLY_TIMEOUT),
            is_quiet: arguments.letters.contains('q'),
            resolver,
            address,
            pending: None,
            next_at: now,
            started_at: now,
            sent: 0,
            round_trip_micros: Vec::new(),
            errors: 0,
            is_interrupted: false,
        })
    }

    fn resolve(&mut self, host: HostPid, kernel: &mut Kernel<'_>, out: &mut Output) -> Step {
        let Some(resolver) = &mut self.resolver else { return Step::exit(1) };
        match resolver.step(host, kernel) {
            Resolution::Waiting(request, until) => {
                return Step::Wait(WaitReason::Response(request), Some(until));
            }
            Resolution::Records(name, records) => self.address = resolved_address(&name, &records),
            _ => {}
        }
        if self.address.is_some() {
            self.next_at = kernel.now;
            self.started_at = kernel.now;
            return Step::Again;
        }
        let (text, code) = match self.flavour {
            Flavour::Gnu => (format!("ping: {}: Name or service not known\n", self.name), 2),
            Flavour::Busybox => (format!("ping: bad address '{}'\n", self.name), 1),
        };
        out.eprint(&text);
        Step::exit(code)
    }

    fn print_header(&self, address: IpAddr, out: &mut Output) {
        let name = &self.name;
        out.print(&match self.flavour {
            Flavour::Gnu => format!("PING {name} ({address}) 56(84) bytes of data.\n"),
            Flavour::Busybox => format!("PING {name} ({address}): 56 data bytes\n"),
        });
    }

    fn on_reply(
        &mut self,
        result: &OutgoingResult,
        sent_at: SimTime,
        address: IpAddr,
        kernel: &Kernel<'_>,
        out: &mut Output,
    ) {
        let OutgoingResult::Echo { routers } = result else {
            self.errors += 1;
            if let Some(pod_ip) = kernel.sandbox.config.ip.filter(|_| self.flavour == Flavour::Gnu)
            {
                out.print(&format!(
                    "From {pod_ip} icmp_seq={} Destination Host Unreachable\n",
                    self.sent
                ));
            }
            return;
        };

        let micros = kernel.now.since(sent_at).as_micros().max(1);
        self.round_trip_micros.push(micros);
        if self.is_quiet {
            return;
        }

        let ttl = TTL.saturating_sub(*routers);
        let time = format_millis(micros);
        out.print(&match self.flavour {
            Flavour::Gnu => format!(
                "64 bytes from {address}: icmp_seq={} ttl={ttl} time={time} ms\n",
                self.sent
            ),
            Flavour::Busybox => {
                format!("64 bytes from {address}: seq={} ttl={ttl} time={time} ms\n", self.sent - 1)
            }
        });
    }

    fn finish(&self, now: SimTime, out: &mut Output) -> i32 {
        let sent = self.sent;
        let received = self.round_trip_micros.len();
        let lost = ((sent - received) * 100).checked_div(sent).unwrap_or(0);

        out.print(&format!("\n--- {} ping statistics ---\n", self.name));
        let errors =
            if self.errors > 0 { format!("+{} errors, ", self.errors) } else { String::new() };
        out.print(&match self.flavour {
                Flavour::Gnu => {
                    let elapsed = now.since(self.started_at).as_millis();
                    format!(
                        "{sent} packets transmitted, {received} received, {errors}{lost}% packet loss, time {elapsed}ms\n"
                    )
                }
                Flavour::Busybox => {
                    format!(
                        "{sent} packets transmitted, {received} packets received, {lost}% packet loss\n"
                    )
                }
            },
        );

        let (Some(min), Some(max)) =
            (self.round_trip_micros.iter().min(), self.round_trip_micros.iter().max())
        else {
            return 1;
        };
        let mean = self.round_trip_micros.iter().sum::<u64>() / received as u64;
        let min = format_millis(*min);
        let max = format_millis(*max);

        out.print(&match self.flavour {
            Flavour::Gnu => {
                let deviation =
                    self.round_trip_micros.iter().map(|time| time.abs_diff(mean)).sum::<u64>()
                        / received as u64;
                format!(
                    "rtt min/avg/max/mdev = {min}/{}/{max}/{} ms\n",
                    format_millis(mean),
                    format_millis(deviation)
                )
            }
            Flavour::Busybox => {
                format!("round-trip min/avg/max = {min}/{}/{max} ms\n", format_millis(mean))
            }
        });
        0
    }
}

impl Guest for Ping {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        let Some(address) = self.address else { return self.resolve(host, kernel, out) };
        loop {
            if self.is_interrupted {
                return Step::exit(self.finish(kernel.now, out));
            }
            let is_last = self.count.is_some_and(|count| self.sent >= count);
            if let Some((request, sent_at)) = self.pending {
                let until = if is_last { sent_at + self.reply_timeout } else { self.next_at };
                match kernel.take_response(request) {
                    Some(result) => self.on_reply(&result, sent_at, address, kernel, out),
                    None if kernel.now < until => {
                        return Step::Wait(WaitReason::Response(request), Some(until));
                    }
                    None => kernel.cancel_request(request),
                }
                self.pending = None;
            }
            if is_last {
                return Step::exit(self.finish(kernel.now, out));
            }
            if kernel.now < self.next_at {
                return Step::Wait(WaitReason::Time, Some(self.next_at));
            }
            if self.sent == 0 {
                self.print_header(address, out);
            }
            self.sent += 1;
            self.next_at = kernel.now + self.interval;
            self.pending =
                Some((kernel.send_request(host, Outgoing::Echo { to: address }), kernel.now));
        }
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        (signal == Signal::Int).then_some(SignalOutcome::Handled)
    }

    fn on_signal(&mut self, _signal: Signal) {
        self.is_interrupted = true;
    }
}

/// Microseconds as milliseconds with three places.
fn format_millis(micros: u64) -> String {
    format!("{}.{:03}", micros / 1_000, micros % 1_000)
}
