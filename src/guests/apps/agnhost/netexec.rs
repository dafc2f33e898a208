//! `agnhost netexec`: an HTTP and UDP server that tells about itself, calls other servers and runs
//! commands.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_guest_common::calls::Calls;
use podlab_guest_common::server::{LATENCY, Started, reply};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId, UDP};
use podlab_machine::guest::{Guest, GuestContext, Reply, format_time};
use podlab_machine::http::{parameter, split_target};
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::descriptor::{OpenId, ReadOutcome};
use podlab_machine::kernel::process::HostPid;
use podlab_machine::kernel::run::Step;
use podlab_machine::signal::Signal;
use podlab_pflag::{Text, flags};
use serde_json::json;

use super::{CLIENT_TIMEOUT, dial_error, load_certificate};

/// How often the output of `/shell` is collected.
const SHELL_PERIOD: SimDuration = SimDuration::from_millis(20);
/// podlab's own limits on the output of `/shell` and the tries of `/dial`.
const OUTPUT_MAX: usize = 1 << 20;
const TRIES_MAX: u32 = 1_000;

#[derive(Clone, Debug, Default)]
struct Netexec {
    /// `--http-override`
    fixed_target: Option<Arc<str>>,
    has_udp: bool,
    is_terminating: bool,
    exit: Option<ScheduledExit>,
    dials: Calls<Dial>,
    shells: Vec<Shell>,
}

#[derive(Clone, Copy, Debug)]
struct ScheduledExit {
    at: SimTime,
    code: i32,
}

/// A request to `/dial`, whose tries are made one after the other.
#[derive(Clone, Debug)]
struct Dial {
    socket: SocketId,
    server: String,
    request: HttpRequest,
    tries_left: u32,
    /// Under `responses` and `errors`.
    results: SortedMap<&'static str, Vec<String>>,
}

/// A running command of `/shell`.
#[derive(Clone, Debug)]
struct Shell {
    socket: SocketId,
    child: HostPid,
    pipe: OpenId,
    descriptor: i32,
    output: Vec<u8>,
}

flags! {
    pub(super) struct Flags {
        http_override: Text,
        http_port: Option<i64>,
        tls_cert_file: Text,
        udp_port: Option<i64>,
    }
}

pub(super) fn start(flags: &Flags, ctx: &mut GuestContext<'_, '_>) -> Started {
    // With -1 there is no UDP server.
    let udp_port = u16::try_from(flags.udp_port.unwrap_or(8081)).ok();
    if let Some(port) = udp_port {
        ctx.listen_udp(port);
        ctx.eprintln(&format!("Started UDP server on port  {port}"));
    }
    if let Some(file) = flags.tls_cert_file.non_empty() {
        load_certificate(super::port(flags.http_port.unwrap_or(8080), ctx)?, file, ctx);
    }
    let fixed_target = flags.http_override.non_empty().map(Arc::from);
    Ok(Box::new(Netexec { fixed_target, has_udp: udp_port.is_some(), ..Netexec::default() }))
}

impl Guest for Netexec {
    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        if *request.method == *UDP {
            return serve_udp(socket, request, ctx);
        }

        let path = Arc::clone(self.fixed_target.as_ref().unwrap_or(&request.path));
        let request = &HttpRequest { path, ..request.clone() };
        let value = |name| parameter(request, name);
        ctx.eprintln(&format!("GET {}", request.path));

        match split_target(&request.path).0 {
            "/hostname" | "/hostName" => reply(200, ctx.hostname()),
            "/clientip" => reply(200, client_address(socket, request)),
            "/serverport" => reply(200, request.port.to_string()),
            "/echo" => reply(value("code").parse().unwrap_or(200), value("msg")),
            "/header" if value("key").is_empty() => {
                let headers = request.headers.iter().map(|(name, value)| (name, [value]));
                reply(200, json!(headers.collect::<SortedMap<_, _>>()).to_string())
            }
            "/header" => reply(200, request.header(&value("key")).unwrap_or_default()),
            // After SIGTERM it goes on serving, but asks to be taken out of its Service.
            "/readyz" if self.is_terminating => reply(503, "shutting down"),
            "/healthz" | "/readyz" => reply(if self.has_udp { 200 } else { 412 }, ""),
            "/redirect" => {
                let response = HttpResponse::text(value("code").parse().unwrap_or(302), "");
                Some((response.with_header("Location", &value("location")), LATENCY))
            }
            "/exit" | "/shutdown" => {
                // The exit waits at least until the answer has been sent.
                let wait = parse_duration(&value("wait")).map_or(LATENCY, |wait| wait.max(LATENCY));
                let code = value("code").parse().unwrap_or(0);
                self.exit = Some(ScheduledExit { at: ctx.now() + wait, code });
                reply(200, "")
            }
            "/dial" => self.start_dial(socket, request, ctx),
            "/shell" if value("shellCommand").is_empty() => {
                self.start_shell(socket, value("cmd"), ctx)
            }
            "/shell" => self.start_shell(socket, value("shellCommand"), ctx),
            "/upload" => reply(501, "podlab does not model /upload\n"),
            _ => reply(200, format_time(ctx.unix_millis(), "NOW: %Y-%m-%d %H:%M:%S%.f +0000 UTC")),
        }
    }

    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if let Some(exit) = self.exit
            && exit.at <= ctx.now()
        {
            return Step::exit(exit.code);
        }

        while let Some((mut dial, result)) = self.dials.next_done(ctx) {
            let (list, text) = match result {
                Ok(response) => ("responses", String::from_utf8_lossy(&response.body).into_owned()),
                Err(failure) if *dial.request.method == *UDP => {
                    let why = failure.go_message();
                    ("errors", format!("reading from udp connection failed. err:'{why}'"))
                }
                Err(failure) => ("errors", dial_error(&dial.server, dial.request.port, &failure)),
            };
            dial.results.entry(list).or_default().push(text);
            self.continue_dial(dial, ctx);
        }

        self.shells.retain_mut(|shell| shell.poll(ctx));

        // Nothing wakes this server when a command prints, so it has to look.
        let next_poll = (!self.shells.is_empty()).then(|| ctx.now() + SHELL_PERIOD);
        Step::until_earliest(&[self.exit.map(|exit| exit.at), self.dials.deadline, next_poll])
    }

    fn on_signal(&mut self, signal: Signal) {
        self.is_terminating |= signal == Signal::Term;
    }
}

impl Netexec {
    fn start_dial(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let [server, port, message, protocol, tries] =
            ["host", "port", "request", "protocol", "tries"].map(|name| parameter(request, name));
        let tries = if tries.is_empty() {
            Some(1)
        } else {
            tries.parse().ok().filter(|tries| *tries <= TRIES_MAX)
        };
        let Some(tries_left) = tries else { return reply(400, "tries parameter is invalid.\n") };
        let Ok(port) = port.parse() else {
            return reply(400, "host and/or port param are invalid.\n");
        };

        let request = match protocol.to_lowercase().as_str() {
            _ if message.is_empty() => {
                return reply(400, "request parameter not specified. <nil>\n");
            }
            "" | "http" => HttpRequest::get(port, &format!("/{message}")),
            "udp" => HttpRequest::with_protocol(port, UDP, message.into()),
            _ => return reply(400, format!("unsupported protocol. {protocol}\n")),
        };

        let dial = Dial { socket, server, request, tries_left, results: SortedMap::new() };
        self.continue_dial(dial, ctx);
        None
    }

    /// Starts the next try, or answers the client after the last.
    fn continue_dial(&mut self, mut dial: Dial, ctx: &mut GuestContext<'_, '_>) {
        if dial.tries_left == 0 {
            let response = HttpResponse::text(200, json!(dial.results).to_string());
            return ctx.kernel.respond(dial.socket, response, LATENCY);
        }

        dial.tries_left -= 1;
        self.dials.start(&dial.server.clone(), dial.request.clone(), CLIENT_TIMEOUT, dial, ctx);
    }

    fn start_shell(
        &mut self,
        socket: SocketId,
        command: String,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let (pipe, writing) = ctx.kernel.pipe();
        // One reference for standard output, one for standard error.
        ctx.kernel.retain(writing);
        let descriptor = ctx.kernel.install_descriptor(ctx.host, pipe)?;

        let argv = ["/bin/sh".to_owned(), "-c".to_owned(), command];
        let env = ctx.env();
        match ctx.kernel.start_child(ctx.host, &argv, env, &[(1, writing), (2, writing)]) {
            Ok(child) => {
                self.shells.push(Shell { socket, child, pipe, descriptor, output: Vec::new() });
                None
            }
            Err(error) => {
                ctx.kernel.close(ctx.host, descriptor);
                let error = format!("fork/exec /bin/sh: {}", error.go_message());
                reply(200, json!({"error": error}).to_string())
            }
        }
    }
}

impl Shell {
    /// Returns whether the command still runs.
    fn poll(&mut self, ctx: &mut GuestContext<'_, '_>) -> bool {
        // The pipe is emptied even beyond the limit, or the command would block.
        while let Ok(ReadOutcome::Bytes(bytes)) = ctx.kernel.read(self.pipe, OUTPUT_MAX) {
            self.output.extend(bytes);
            self.output.truncate(OUTPUT_MAX);
        }

        let Some(status) = ctx.kernel.try_wait(self.child) else { return true };
        ctx.kernel.close(ctx.host, self.descriptor);

        let mut result = json!({});
        if status.code() != 0 {
            result["error"] = format!("exit status {}", status.code()).into();
        }
        if !self.output.is_empty() {
            result["output"] = String::from_utf8_lossy(&self.output).into();
        }
        ctx.kernel.respond(self.socket, HttpResponse::text(200, result.to_string()), LATENCY);
        false
    }
}

fn serve_udp(socket: SocketId, request: &HttpRequest, ctx: &mut GuestContext<'_, '_>) -> Reply {
    match String::from_utf8_lossy(&request.body).trim().to_lowercase().as_str() {
        "hostname" => reply(200, ctx.hostname()),
        "clientip" => reply(200, client_address(socket, request)),
        "serverport" => reply(200, request.port.to_string()),
        other => reply(200, other.strip_prefix("echo ").unwrap_or_default()),
    }
}

/// Source ports are not tracked; this one is in Linux's default `ip_local_port_range`.
fn client_address(socket: SocketId, request: &HttpRequest) -> String {
    format!("{}:{}", request.from.unwrap_or([127, 0, 0, 1].into()), 32_768 + socket.0 % 28_232)
}
