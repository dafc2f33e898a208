//! Network tools: `wget`, `curl`, `nslookup`, `dig`, `host`, `nc`, `conntrack`, `dmesg`. Messages
//! are from recordings of the real tools.
//!
//! **Not modelled.** Progress meters.

mod conntrack;
mod http;
pub(crate) mod listener;
mod lookup;
mod netcat;
mod options;
mod tls;

use std::net::{IpAddr, SocketAddr};

use self::listener::Listener;
use self::netcat::Netcat;
use self::options::Options;
use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::resolve::{Resolution, Resolver, resolve_locally};
use podlab_machine::cri::{
    HttpRequest, Outgoing, OutgoingId, OutgoingResult, RecordType, resolved_address,
};
use podlab_machine::fs::path;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Output, boxed};
use podlab_machine::http::{parse_header, split_url};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

/// How long Linux tries to connect before it gives up (six SYNs, tcp_syn_retries).
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_secs(127);

/// Source: busybox, `networking/wget.c`, `redir_limit`.
const WGET_REDIRECTS: u8 = 15;
/// The default of curl's `--max-redirs`.
const CURL_REDIRECTS: u8 = 50;

/// A running network tool.
#[derive(Clone, Debug)]
pub struct NetTool {
    tool: Tool,
    name: String,
    port: u16,
    request: HttpRequest,
    started_at: SimTime,
    timeout: SimDuration,
    stage: Stage,
    address: Option<IpAddr>,
    resolved_at: SimTime,
    /// The HTTP status; 0 until there is a response.
    status: u16,
    /// `None` if redirects are not followed.
    redirects_left: Option<u8>,
}

#[derive(Clone, Debug)]
enum Tool {
    Wget {
        is_quiet: bool,
        /// `--spider`: nothing is saved.
        only_checks: bool,
        /// `-S`
        shows_headers: bool,
        output: Option<String>,
    },
    Curl {
        shows_errors: bool,
        fails_on_http_error: bool,
        with_headers: bool,
        output: Option<String>,
        format: Option<String>,
        /// `-k`: any certificate will do.
        is_insecure: bool,
        /// `--cacert`. No CA that ships with an image has signed anything in the simulation.
        ca_file: Option<String>,
    },

    Nslookup(Flavour, IpAddr),
    /// busybox before 1.29, which asks the C library: the server and its name.
    LibcNslookup(IpAddr, String),
    Host(IpAddr),
    Conntrack(conntrack::Report),
    Dig {
        is_short: bool,
        record: RecordType,
        /// `+noall`
        only_answers: bool,
        /// The query is for CNAME records, which come with the answer for A.
        only_aliases: bool,
        server: IpAddr,
    },
}

impl Tool {
    /// `wget` or `curl`, with its output options.
    fn from_options(tool_name: &str, options: &Options) -> Self {
        match tool_name {
            "wget" => Self::Wget {
                is_quiet: options.has('q'),
                only_checks: options.has_long("--spider"),
                shows_headers: options.has('S'),
                output: options.value("-O"),
            },
            _ => Self::Curl {
                shows_errors: options.has('S') || !options.has('s'),
                fails_on_http_error: options.has('f'),
                with_headers: options.has('i') || options.has('I'),
                output: options.value("-o"),
                format: options.value("-w"),
                is_insecure: options.has('k'),
                ca_file: options.value("--cacert"),
            },
        }
    }
}

fn build_request(
    options: &Options,
    name: &str,
    port: u16,
    path: &str,
    is_secure: bool,
) -> HttpRequest {
    let mut request = HttpRequest::get(port, path);
    let data = options.value("-d").or(options.value("--post-data"));
    request.method = match options.value("-X") {
        Some(method) => method.as_str().into(),
        None if options.has('I') => "HEAD".into(),
        None if data.is_some() => "POST".into(),
        None => "GET".into(),
    };
    request.body = data.unwrap_or_default().into_bytes();
    let headers = [options.all_values("-H"), options.all_values("--header")].concat();
    request.headers = headers.iter().filter_map(|line| parse_header(line)).collect();
    if !request.headers.iter().any(|(name, _)| name.eq_ignore_ascii_case("host")) {
        request.headers.push(("Host".into(), name.into()));
    }
    request.tls = is_secure.then(|| name.into());
    request
}

#[derive(Clone, Debug)]
enum Stage {
    Resolving(Resolver),
    AwaitingResponse(OutgoingId, SocketAddr),
    Resolved(IpAddr),
}

/// Starts any of the tools but `nc`.
pub(super) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    boxed(NetTool::new(context.argv, context.flavour, context.host, context.kernel))
}

/// Starts `nc`, as a server or as a client.
pub(super) fn start_netcat(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    match Listener::new(context) {
        Some(listener) => boxed(listener),
        None => boxed(Netcat::new(context)),
    }
}

impl NetTool {
    pub fn new(
        argv: &[String],
        flavour: Flavour,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Self, CommandError> {
        let tool_name = path::base_name(argv.first().map_or("", String::as_str)).to_owned();
        let options = Options::parse(&tool_name, &argv[1..]);
        if ["nslookup", "dig", "host"].contains(&tool_name.as_str()) {
            return Self::lookup(&tool_name, &options, flavour, host, kernel);
        }
        if tool_name == "conntrack" || tool_name == "dmesg" {
            return Self::conntrack(&tool_name, &options, host, kernel);
        }

        let target = options.operands.first().cloned().ok_or((1, "missing URL".to_owned()))?;
        let (name, port, request_path, is_secure) = split_url(&target)?;
        let tool = Tool::from_options(&tool_name, &options);
        let timeout_options = ["-m", "-T", "--connect-timeout"].iter();
        let timeout = timeout_options
            .filter_map(|name| options.value(name))
            .find_map(|text| parse_duration(&text));

        let mut request = build_request(&options, &name, port, &request_path, is_secure);
        if request.header("user-agent").is_none() {
            request.headers.push(("User-Agent".into(), options.user_agent(&tool_name)));
        }

        let given = options.all_values("--resolve").iter().find_map(|line| {
            let (place, address) = line.rsplit_once(':')?;
            (place == format!("{name}:{port}")).then(|| address.parse().ok())?
        });
        let stage = match given.or_else(|| resolve_locally(&name, kernel)) {
            Some(address) => Stage::Resolved(address),
            None => Stage::Resolving(Resolver::new(&name, host, kernel)),
        };

        let started = Self::with_stage(tool, name, request, stage, kernel.now);
        let redirects_left = if tool_name == "wget" {
            Some(WGET_REDIRECTS)
        } else {
            options.has('L').then_some(CURL_REDIRECTS)
        };
        Ok(Self { redirects_left, timeout: timeout.unwrap_or(CONNECT_TIMEOUT), ..started })
    }

    fn with_stage(
        tool: Tool,
        name: String,
        request: HttpRequest,
        stage: Stage,
        now: SimTime,
    ) -> Self {
        Self {
            tool,
            name,
            port: request.port,
            request,
            started_at: now,
            timeout: CONNECT_TIMEOUT,
            stage,
            address: None,
            resolved_at: now,
            status: 0,
            redirects_left: None,
        }
    }

    /// Returns the exit code, once there is one.
    fn advance(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> Result<i32, Step> {
        let deadline = self.started_at + self.timeout;
        loop {
            match &mut self.stage {
                Stage::Resolving(resolver) => {
                    let resolution = resolver.step(host, kernel);
                    if let Resolution::Waiting(request, until) = resolution {
                        if kernel.now >= deadline {
                            kernel.cancel_request(request);
                            return Ok(self.report_timeout(kernel.now, out));
                        }
                        return Err(Step::Wait(
                            WaitReason::Response(request),
                            Some(until.min(deadline)),
                        ));
                    }

                    if matches!(
                        self.tool,
                        Tool::Nslookup(..)
                            | Tool::LibcNslookup(..)
                            | Tool::Host(_)
                            | Tool::Dig { .. }
                    ) {
                        return Ok(self.print_records(&resolution, out));
                    }

                    let found = match &resolution {
                        Resolution::Records(name, records) => resolved_address(name, records),
                        _ => None,
                    };
                    match found {
                        Some(address) => {
                            self.stage = Stage::Resolved(address);
                            self.resolved_at = kernel.now;
                        }
                        None => return Ok(self.report_unknown_host(out)),
                    }
                }
                Stage::Resolved(address) => {
                    let to = SocketAddr::new(*address, self.port);
                    self.address = Some(*address);
                    self.print_connecting(to, out);
                    let what = Outgoing::Http { to, request: self.request.clone() };
                    self.stage = Stage::AwaitingResponse(kernel.send_request(host, what), to);
                }
                Stage::AwaitingResponse(request, to) => {
                    let request = *request;
                    let to = *to;
                    match kernel.take_response(request) {
                        Some(OutgoingResult::Http(response)) if self.is_redirected(&response) => {
                            if let Some(code) = self.follow_redirect(&response, host, kernel, out) {
                                return Ok(code);
                            }
                        }
                        Some(result) => return Ok(self.finish(result, to, host, kernel, out)),
                        None if kernel.now >= deadline => {
                            kernel.cancel_request(request);
                            return Ok(self.report_timeout(kernel.now, out));
                        }
                        None => {
                            return Err(Step::Wait(WaitReason::Response(request), Some(deadline)));
                        }
                    }
                }
            }
        }
    }

    fn print_connecting(&self, to: SocketAddr, out: &mut Output) {
        if let Tool::Wget { is_quiet: false, .. } = self.tool {
            out.eprint(&format!("Connecting to {} ({to})\n", with_port(&self.name, self.port)));
        }
    }

    fn report_unknown_host(&self, out: &mut Output) -> i32 {
        match &self.tool {
            Tool::Curl { shows_errors, .. } => {
                if *shows_errors {
                    out.eprint(&format!("curl: (6) Could not resolve host: {}\n", self.name));
                }
                6
            }
            _ => {
                out.eprint(&format!("wget: bad address '{}'\n", with_port(&self.name, self.port)));
                1
            }
        }
    }

    fn report_timeout(&self, now: SimTime, out: &mut Output) -> i32 {
        let millis = now.since(self.started_at).as_millis();
        match &self.tool {
            Tool::Curl { shows_errors, .. } => {
                if *shows_errors {
                    out.eprint(&format!(
                            "curl: (28) Operation timed out after {millis} milliseconds with 0 bytes received\n"
                        ),
                    );
                }
                28
            }
            _ => {
                out.eprint("wget: download timed out\n");
                1
            }
        }
    }

    fn finish(
        &mut self,
        result: OutgoingResult,
        to: SocketAddr,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> i32 {
        let millis = kernel.now.since(self.started_at).as_millis();
        let response = match &result {
            OutgoingResult::Http(response) => Some(response),
            _ => None,
        };
        let is_connected = response.is_some() || result == OutgoingResult::Connected;
        if is_connected && let Some(code) = self.verify_tls(response, host, kernel, out) {
            return code;
        }
        self.status = response.map_or(0, |response| response.status);
        match (result, &self.tool) {
            (OutgoingResult::Http(response), Tool::Wget { .. }) => {
                self.finish_wget(&response, host, kernel, out)
            }
            (OutgoingResult::Http(response), _) => self.finish_curl(&response, host, kernel, out),

            (OutgoingResult::Conntrack(table), Tool::Conntrack(report)) => {
                out.print(&conntrack::format_report(&table, *report));
                0
            }
            (OutgoingResult::Reset, Tool::Curl { shows_errors, .. }) => {
                if *shows_errors {
                    out.eprint("curl: (56) Recv failure: Connection reset by peer\n");
                }
                56
            }
            (OutgoingResult::Reset, _) => {
                out.eprint("wget: error getting response: Connection reset by peer\n");
                1
            }
            (failure, Tool::Curl { shows_errors, .. }) => {
                let why = if failure == OutgoingResult::NoRoute {
                    "No route to host"
                } else {
                    "Couldn't connect to server"
                };
                if *shows_errors {
                    let name = &self.name;
                    let port = self.port;
                    out.eprint(&format!(
                            "curl: (7) Failed to connect to {name} port {port} after {millis} ms: {why}\n"
                        ),
                    );
                }
                7
            }
            (failure, _) => {
                let why = if failure == OutgoingResult::NoRoute {
                    "No route to host"
                } else {
                    "Connection refused"
                };
                let text = format!("wget: can't connect to remote host ({}): {why}\n", to.ip());
                out.eprint(&text);
                1
            }
        }
    }
}

impl Guest for NetTool {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        let code = ready!(self.advance(host, kernel, out));
        self.write_out(kernel.now, out);
        Step::exit(code)
    }
}

/// busybox leaves out the port 80.
fn with_port(name: &str, port: u16) -> String {
    if port == 80 { name.to_owned() } else { format!("{name}:{port}") }
}
