//! `nc` of busybox and OpenBSD: connects, sends its input and prints the reply.
//!
//! **Not modelled.** Dialogues: input from a pipe is sent when it ends, and a terminal is not read.

use podlab_guest_common::connection::{Connection, Received};
use podlab_guest_common::stdio::{LineReader, terminal};
use podlab_machine::cri::{HttpRequest, RAW_TCP, UDP};
use podlab_machine::guest::{Context, Guest, GuestContext};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::kernel::run::Step;
use podlab_machine::{http, ready};

use super::CommandError;
use super::options::Options;

#[derive(Clone, Debug)]
pub(super) struct Netcat {
    connection: Connection,
    input: LineReader,
    stage: Stage,
    is_udp: bool,
    is_verbose: bool,
    /// `-z`
    only_connects: bool,
    /// `ncat --recv-only`
    only_receives: bool,
    /// `ncat --send-only`
    only_sends: bool,
    is_openbsd: bool,
}

#[derive(Clone, Copy, Debug)]
enum Stage {
    Reading,
    Connecting,
    Sent { is_http: bool },
}

impl Netcat {
    pub(super) fn new(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        let options = Options::parse("nc", &context.argv[1..]);
        let port = options.operands.get(1).and_then(|port| port.parse().ok());
        let port = port.ok_or((1, "no port specified".to_owned()))?;

        let mut connection = Connection::new(&options.operands[0], port, RAW_TCP);
        connection.timeout = options
            .value("-w")
            .and_then(|text| parse_duration(&text))
            .unwrap_or(connection.timeout);
        Ok(Self {
            connection,
            input: LineReader::default(),
            stage: Stage::Reading,
            is_udp: options.has('u'),
            is_verbose: options.has('v'),
            only_connects: options.has('z'),
            only_receives: options.has_long("--recv-only"),
            only_sends: options.has_long("--send-only"),
            is_openbsd: context.flavour == Flavour::Gnu,
        })
    }

    fn send(&mut self, bytes: Vec<u8>, host: HostPid, kernel: &mut Kernel<'_>) {
        let port = self.connection.port;
        // Simulated servers take requests, not bytes, so input that is HTTP is sent as such.
        let parsed = http::parse_request(port, &bytes).filter(|_| !self.is_udp);
        let wants_reply = self.only_receives || !bytes.is_empty();
        self.stage =
            if wants_reply { Stage::Sent { is_http: parsed.is_some() } } else { Stage::Connecting };

        let request = match parsed {
            None if self.is_udp => Some(HttpRequest::with_protocol(port, UDP, bytes)),
            None if wants_reply => Some(HttpRequest::with_protocol(port, RAW_TCP, bytes)),
            parsed => parsed,
        };
        self.connection.send_request(request, host, kernel);
    }

    /// The message about the connection: that it is open, or why it has failed.
    fn describe(&self, failure: Option<&Received>) -> String {
        let Connection { name, port, .. } = &self.connection;
        let address = self.connection.address().map(|address| address.to_string());
        let Some(address) = address else {
            return if self.is_openbsd {
                format!("nc: getaddrinfo for host \"{name}\" port {port}: Name does not resolve\n")
            } else {
                format!("nc: bad address '{name}'\n")
            };
        };

        let peer = if address == *name { address.clone() } else { format!("{name} ({address})") };
        let transport = if self.is_udp { "udp" } else { "tcp" };
        let service = if (*port, self.is_udp) == (80, false) { "http" } else { "*" };
        match (self.is_openbsd, failure.map(Received::error_message)) {
            (false, None) => format!("{name} ({address}:{port}) open\n"),
            (false, Some(why)) => format!("nc: {name} ({address}:{port}): {why}\n"),
            (true, None) => {
                format!("Connection to {peer} {port} port [{transport}/{service}] succeeded!\n")
            }
            (true, Some(_)) if !self.is_verbose => String::new(),
            (true, Some(why)) => {
                format!("nc: connect to {peer} port {port} ({transport}) failed: {why}\n")
            }
        }
    }
}

impl Guest for Netcat {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        if let Stage::Reading = self.stage {
            let is_silent =
                self.only_connects || self.only_receives || terminal(0, host, kernel).is_some();
            let bytes =
                if is_silent { Vec::new() } else { ready!(self.input.read_to_end(host, kernel)) };
            self.send(bytes, host, kernel);
        }

        let response = match ready!(self.connection.receive_response(host, kernel)) {
            Ok(response) => response,
            // Without an ICMP error, a UDP port counts as open.
            Err(Received::TimedOut) if self.is_udp => None,
            Err(Received::Closed) => None,
            Err(failure) => {
                out.eprint(&self.describe(Some(&failure)));
                return Step::exit(1);
            }
        };

        if self.is_verbose {
            out.eprint(&self.describe(None));
        }
        if let (Some(response), Stage::Sent { is_http }) =
            (response.filter(|_| !self.only_sends), self.stage)
        {
            if is_http {
                out.print(&http::format_head(&response));
            }
            out.stdout.extend_from_slice(&response.body);
        }
        Step::exit(0)
    }
}
