//! Network tools: `wget`, `curl`, `nslookup`, `dig`, `host`, `nc`, `conntrack`, `dmesg`. Messages
//! are from recordings of the real tools.
//!
//! **Not modelled.** Progress meters.

mod answers;
mod conntrack;
pub(crate) mod curl;
mod exchange;
mod http;
pub(crate) mod listener;
mod lookup;
mod netcat;
mod options;
mod url;
mod wget;

use std::net::{IpAddr, SocketAddr};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::resolve::{Resolution, Resolver};
use podlab_machine::cri::{
    HttpRequest, HttpResponse, Outgoing, OutgoingId, OutgoingResult, RecordType, resolved_address,
};
use podlab_machine::fs::path;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, boxed, boxed_or_message};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

use self::curl::Curl;
use self::listener::Listener;
use self::netcat::Netcat;
use self::options::Options;
use self::wget::Wget;
use crate::usage::CommandLine;

/// How long Linux tries to connect before it gives up (six SYNs, tcp_syn_retries).
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_secs(127);

/// A running network tool that asks one question: a lookup, `conntrack` or busybox's `wget`.
#[derive(Clone, Debug)]
pub(crate) struct NetTool {
    tool: Tool,
    /// The host, or the name to look up.
    name: String,
    port: u16,
    request: HttpRequest,
    started_at: SimTime,
    timeout: SimDuration,
    stage: Stage,
    address: Option<IpAddr>,
}

#[derive(Clone, Debug)]
enum Tool {
    Wget(http::Download),
    /// Only for callers of [`NetTool::new`], which has always run curl too.
    Curl(Box<Curl>),

    /// With the server, as in the variants below.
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
    /// Whether the answer of the DNS server is all that it wants.
    fn is_lookup(&self) -> bool {
        matches!(
            self,
            Self::Nslookup(..) | Self::LibcNslookup(..) | Self::Host(_) | Self::Dig { .. }
        )
    }
}

#[derive(Clone, Debug)]
enum Stage {
    Resolving(Resolver),
    AwaitingResponse(OutgoingId, SocketAddr),
    Resolved(IpAddr),
}

/// Starts a tool that is a [`NetTool`].
pub(super) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    boxed(NetTool::new(context.argv, context.flavour, context.host, context.kernel))
}

pub(super) fn start_curl(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    Ok(Box::new(Curl::new(CommandLine::of(context))))
}

pub(super) fn start_wget(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    match context.flavour {
        Flavour::Busybox => start(context),
        Flavour::Gnu => boxed_or_message(Wget::new(context)),
    }
}

/// Starts `nc`, as a server or as a client.
pub(super) fn start_netcat(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    match Listener::new(context) {
        Some(listener) => boxed(listener),
        None => boxed(Netcat::new(context)),
    }
}

impl NetTool {
    pub(crate) fn new(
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

        if tool_name != "curl" {
            return Self::wget(&options, host, kernel);
        }

        let line = CommandLine::parse("curl", &argv[1..], flavour);
        let curl = Curl::new(line.ok_or((2, "wrong options".to_owned()))?);
        let unused = Stage::Resolved(IpAddr::from([0; 4]));
        let tool = Tool::Curl(Box::new(curl));
        Ok(Self::with_stage(tool, tool_name, HttpRequest::get(0, "/"), unused, kernel.now))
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
        }
    }

    /// Returns the exit code, once there is one.
    fn advance(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<i32, Step> {
        loop {
            match &mut self.stage {
                Stage::Resolving(resolver) => {
                    let resolution = resolver.step(ctx.host, ctx.kernel);
                    if let Resolution::Waiting(request, until) = resolution {
                        return self.wait_for(request, until, ctx);
                    }
                    if self.tool.is_lookup() {
                        return Ok(self.print_records(&resolution, &mut ctx.out));
                    }

                    let found = match &resolution {
                        Resolution::Records(name, records) => resolved_address(name, records),
                        _ => None,
                    };
                    match found {
                        Some(address) => self.stage = Stage::Resolved(address),
                        None => return Ok(self.report_unknown_host(&mut ctx.out)),
                    }
                }
                Stage::Resolved(address) => {
                    let to = SocketAddr::new(*address, self.port);
                    self.address = Some(*address);
                    self.print_connecting(to, &mut ctx.out);
                    let what = Outgoing::Http { to, request: self.request.clone() };
                    self.stage =
                        Stage::AwaitingResponse(ctx.kernel.send_request(ctx.host, what), to);
                }
                &mut Stage::AwaitingResponse(request, to) => {
                    let Some(result) = ctx.kernel.take_response(request) else {
                        return self.wait_for(request, SimTime::MAX, ctx);
                    };
                    if let (OutgoingResult::Conntrack(table), Tool::Conntrack(report)) =
                        (&result, &self.tool)
                    {
                        ctx.out.print(&conntrack::format_report(table, *report));
                        return Ok(0);
                    }
                    if let Some(code) = self.on_result(&result, to, ctx) {
                        return Ok(code);
                    }
                }
            }
        }
    }

    /// Waits for a response, at most `until` then. Returns the exit code if the time is up.
    fn wait_for(
        &self,
        request: OutgoingId,
        until: SimTime,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<i32, Step> {
        // One limit covers the lookup and all redirects.
        let deadline = self.started_at + self.timeout;
        if ctx.now() < deadline {
            return Err(Step::Wait(WaitReason::Response(request), Some(until.min(deadline))));
        }
        ctx.kernel.cancel_request(request);
        Ok(http::fail("download timed out", &mut ctx.out))
    }
}

impl Guest for NetTool {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        match &mut self.tool {
            Tool::Curl(curl) => curl.step(ctx),
            _ => Step::exit(ready!(self.advance(ctx))),
        }
    }
}

fn is_redirect(response: &HttpResponse) -> bool {
    matches!(response.status, 301..=303 | 307 | 308) && response.header("location").is_some()
}

/// The header `Authorization` for `user:password`.
fn basic_authorization(credentials: &str) -> String {
    let colon = if credentials.contains(':') { "" } else { ":" };
    format!("Basic {}", STANDARD.encode(format!("{credentials}{colon}")))
}

/// Makes the directories above a file. A failure shows when the file is written.
fn make_parents(file: &str, ctx: &mut GuestContext<'_, '_>) {
    for (end, _) in file.match_indices('/').filter(|(end, _)| *end > 0) {
        if ctx.make_directory(&file[..end], 0o755).is_err() {
            return;
        }
    }
}
