//! nginx: its start, `-t` and `-T`, reloading, proxying and the access log.
//!
//! **Not modelled.** Content types, the directives that `config` lists as such, and what the image's
//! entrypoint does with templates and scripts.

mod answers;
mod config;
mod rewrite;
mod route;
mod syntax;
mod workers;

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_guest_common::calls::Calls;
use podlab_guest_common::connection::Received;
use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse, SocketId};
use podlab_machine::flags::Flags;
use podlab_machine::fs::path;
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::{split_target, split_url};
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;
use podlab_machine::security::Syscall;
use podlab_machine::signal::Signal;

use self::answers::{Answer, Answers};
use self::config::{Config, listen_port, listens_with, ports, upstream};
use self::route::{Action, Route, State, error_page};
use self::syntax::{Directive, system_error};
use super::addresses::{Addresses, is_loopback};

/// Typical times from the start to the first accepted connection, and for a small file.
const STARTUP: SimDuration = SimDuration::from_millis(50);
const RESPONSE_TIME: SimDuration = SimDuration::from_millis(1);
/// The default of `proxy_read_timeout`.
const PROXY_TIMEOUT: SimDuration = SimDuration::from_secs(60);
/// Source: `nginx -V` of the official image.
const TEMP_PATHS: [(&str, &str); 5] = [
    ("client_body_temp_path", "/var/cache/nginx/client_temp"),
    ("proxy_temp_path", "/var/cache/nginx/proxy_temp"),
    ("fastcgi_temp_path", "/var/cache/nginx/fastcgi_temp"),
    ("uwsgi_temp_path", "/var/cache/nginx/uwsgi_temp"),
    ("scgi_temp_path", "/var/cache/nginx/scgi_temp"),
];
/// The user `nginx` of the official image, to whom root gives the temporary folders.
const WORKER_UID: u32 = 101;
/// Source: `entrypoint/` in github.com/nginx/docker-nginx.
const ENTRYPOINT: &str = "/docker-entrypoint.sh";
const START_SCRIPTS: &str = "/docker-entrypoint.d";
const TEMPLATES: &str = "/etc/nginx/templates";
const ACCESS_LOG: &str = "/var/log/nginx/access.log";

#[derive(Clone, Debug, Default)]
struct Nginx {
    active: Option<Loaded>,
    /// A configuration whose upstream names are being resolved.
    loading: Option<Loaded>,
    workers: workers::Workers,
    must_load: bool,
    is_stopping: bool,
    listen_at: Option<SimTime>,
    /// Counts proxied requests, for round robin.
    turn: u32,
    calls: Calls<Client>,
}

/// A request that waits for an upstream server.
#[derive(Clone, Debug)]
struct Client {
    socket: SocketId,
    request: HttpRequest,
    state: State,
}

/// nginx resolves names once, when it loads its configuration.
#[derive(Clone, Debug)]
struct Loaded {
    config: Arc<Config>,
    addresses: Addresses,
    answers: Answers,
}

pub fn start() -> Box<dyn Guest> {
    Box::new(Nginx { must_load: true, ..Nginx::default() })
}

impl Guest for Nginx {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let resolving_until = match self.load(ctx) {
            Ok(until) => until,
            Err(message) => {
                self.loading = None;
                log("emerg", &message, ctx);
                // After a failed reload the old configuration stays.
                if self.active.is_none() {
                    return Step::Exit(report_failure(&message, ctx));
                }
                None
            }
        };

        if let Some(loaded) = self.loading.take_if(|_| resolving_until.is_none())
            && let exit @ Step::Exit(_) = self.activate(loaded, ctx)
        {
            return exit;
        }
        if self.listen_at.take_if(|at| *at <= ctx.now()).is_some()
            && !self.is_stopping
            && let Some(loaded) = &self.active
        {
            ready!(
                open_ports(&loaded.config, ctx).map_err(|message| report_failure(&message, ctx))
            );
        }

        while let Some((Client { socket, request, state }, result)) = self.calls.next_done(ctx) {
            let response =
                self.finish_proxy(&request, state, result, ctx).unwrap_or_else(|| error_page(502));
            ctx.kernel.respond(socket, response, RESPONSE_TIME);
        }

        if self.is_stopping {
            self.workers.stop(ctx);
        } else {
            self.workers.replace_dead(ctx);
        }

        Step::until_earliest(&[resolving_until, self.listen_at, self.calls.deadline])
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let Loaded { config, addresses, answers } = self.active.as_mut()?;
        if let Some(answer) = answers.get(request, ctx) {
            return Some((send(answer, ctx), RESPONSE_TIME));
        }

        let mut route = Route::new(config, request)?;
        route.evaluate_maps(ctx);
        let url = match route.run(None, ctx) {
            Action::Respond(response) => {
                let answer = finish(&mut route, request, response, ctx);
                let response = send(&answer, ctx);
                answers.insert(request, route.dependencies.into_inner(), answer);
                return Some((response, RESPONSE_TIME));
            }
            Action::Proxy(url) => url,
        };

        let Ok((name, port, target, is_secure)) = split_url(&url) else {
            return Some((error_page(500), RESPONSE_TIME));
        };

        // The servers of an upstream take turns.
        let group = upstream(&config.main, &name);
        let members: Vec<_> = group.into_iter().flat_map(|group| group.all("server")).collect();
        let member = members.get(self.turn as usize % members.len().max(1));
        self.turn = self.turn.wrapping_add(1);
        let (server, port) = match member.map(|member| split_url(member.arg(0))) {
            Some(Ok((server, port, ..))) => (server, port),
            _ => (name.clone(), port),
        };

        let tls = is_secure.then(|| name.as_str().into());
        let mut outgoing = HttpRequest { port, path: target.into(), tls, ..request.clone() };
        // Unless the configuration sets it, `Host` is the name in `proxy_pass`, not the client's.
        let set = route
            .inherited("proxy_set_header")
            .map(|header| (header.arg(0), route.expand(header.arg(1), ctx)));
        for (header, value) in [("Host", name)].into_iter().chain(set) {
            outgoing.headers.retain(|(other, _)| !other.eq_ignore_ascii_case(header));
            outgoing.headers.push((header.to_owned(), value));
        }

        let timeout = route
            .inherited("proxy_read_timeout")
            .find_map(|timeout| parse_duration(timeout.arg(0)))
            .unwrap_or(PROXY_TIMEOUT);
        let server = addresses.target(&server);
        let client = Client { socket, request: request.clone(), state: route.state };
        self.calls.start(&server, outgoing, timeout, client, ctx);
        None
    }

    fn on_signal(&mut self, signal: Signal) {
        self.must_load |= signal == Signal::Hup;
        self.is_stopping |= matches!(signal, Signal::Term | Signal::Int | Signal::Quit);
    }
}

impl Nginx {
    /// Returns the deadline of the name that is being resolved, if any.
    fn load(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Option<SimTime>, String> {
        // A reload that is asked for during another waits for it.
        if self.loading.is_none() && std::mem::take(&mut self.must_load) {
            if self.active.is_none() {
                note_unread_folders(ctx);
            }
            self.loading = Some(Loaded {
                config: read_config(ctx)?.into(),
                addresses: Addresses::default(),
                answers: Answers::default(),
            });
        }

        let Some(Loaded { config, addresses, .. }) = &mut self.loading else { return Ok(None) };
        if let Some(until) = addresses.resolve(&config.hosts, ctx)? {
            return Ok(Some(until));
        }
        certificates(config, ctx)?;
        create_files(config, ctx).map(|()| None)
    }

    /// Starts to use a configuration. It exits instead after `-t`, and after starting a daemon.
    fn activate(&mut self, loaded: Loaded, ctx: &mut GuestContext<'_, '_>) -> Step {
        if is_test(ctx) {
            let file = config_file(ctx);
            ctx.eprintln(&format!(
                "nginx: the configuration file {file} syntax is ok\nnginx: configuration file {file} test is successful"
            ));
            return Step::exit(0);
        }

        if self.active.is_none() {
            if !loaded.config.main.all("daemon").any(|daemon| daemon.arg(0) == "off") {
                return Step::Exit(daemonize(ctx));
            }
            if let Some(version) = ctx.env().get("NGINX_VERSION") {
                log("notice", &format!("nginx/{version}"), ctx);
            }
        }

        self.workers.restart(&loaded.config, ctx);
        if !loaded.config.not_modelled.is_empty() {
            ctx.note_not_modelled(&format!(
                "these directives of nginx have no effect: {}.",
                loaded.config.not_modelled.join(", ")
            ));
        }

        // After a reload this time has passed, and the ports change at once.
        self.listen_at = Some(ctx.started_at() + STARTUP);
        self.active = Some(loaded);
        Step::Again
    }

    fn finish_proxy(
        &self,
        request: &HttpRequest,
        state: State,
        result: Result<HttpResponse, Received>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<HttpResponse> {
        let mut route = Route::new(&self.active.as_ref()?.config, request)?;
        route.resume(state);
        let response = result.unwrap_or_else(|failure| {
            let why = failure.error_message();
            log("error", &format!("connect() failed ({why}) while connecting to upstream"), ctx);

            // The failure goes through `error_page` like any other.
            let status = if failure == Received::TimedOut { 504 } else { 502 };
            match route.run(Some(status), ctx) {
                Action::Respond(page) => page,
                Action::Proxy(_) => error_page(status),
            }
        });
        Some(send(&finish(&mut route, request, response, ctx), ctx))
    }
}

/// Names the folders in which the real entrypoint would have found work.
fn note_unread_folders(ctx: &mut GuestContext<'_, '_>) {
    let container = ctx.kernel.container_of(ctx.host).filter(|it| it.init == Some(ctx.host));
    if container.and_then(|it| it.argv.first()).is_none_or(|program| program != ENTRYPOINT) {
        return;
    }

    let env = ctx.env();
    let templates = env.get("NGINX_ENVSUBST_TEMPLATE_DIR").map_or(TEMPLATES, String::as_str);
    for (folder, what) in [(templates, "fill in the templates"), (START_SCRIPTS, "run the scripts")]
    {
        if ctx.view().and_then(|view| view.list(folder)).is_ok_and(|names| !names.is_empty()) {
            let note = format!("unlike the real image, this nginx does not {what} in {folder}.");
            ctx.eprintln(&format!("podlab: {note}"));
            ctx.note_not_modelled(&note);
        }
    }
}

/// Adds headers and makes the line for the access log.
fn finish(
    route: &mut Route<'_>,
    request: &HttpRequest,
    mut response: HttpResponse,
    ctx: &GuestContext<'_, '_>,
) -> Answer {
    for header in route.inherited("add_header") {
        // Errors get only the headers that are marked `always`.
        if response.status < 400 || header.arg(2) == "always" {
            response.headers.push((header.arg(0).to_owned(), route.expand(header.arg(1), ctx)));
        }
    }

    let from = route.expand("$remote_addr", ctx);
    let path = split_target(&request.path).0;
    let format = route.inherited("access_log").next().and_then(|log| {
        route.scopes[0].all("log_format").find(|format| format.arg(0) == log.arg(1))
    });
    let log_line = match format {
        Some(format) => {
            route.state.variables.extend([
                ("status".into(), response.status.to_string()),
                ("body_bytes_sent".into(), response.body.len().to_string()),
            ]);
            let parts = format.args.iter().skip(1).filter(|part| !part.starts_with("escape="));
            parts.map(|part| route.expand(part, ctx)).collect()
        }
        None => format!("{from} - - \"{} {path} HTTP/1.1\" {}", request.method, response.status),
    };

    let log_file = match route.inherited("access_log").next().map_or(ACCESS_LOG, |log| log.arg(0)) {
        // In the image the file is a link to standard output.
        ACCESS_LOG if !ctx.is_mounted("/var/log/nginx") => "/dev/stdout",
        file => file,
    };
    Answer { response, log_line, log_file: log_file.to_owned() }
}

/// Writes the access log, and returns the response.
fn send(answer: &Answer, ctx: &mut GuestContext<'_, '_>) -> HttpResponse {
    match answer.log_file.as_str() {
        "off" => {}
        "/dev/stdout" => ctx.println(&answer.log_line),
        // nginx goes on serving when it cannot log.
        file => _ = ctx.append(file, format!("{}\n", answer.log_line).as_bytes()),
    }
    answer.response.clone()
}

fn log(level: &str, message: &str, ctx: &mut GuestContext<'_, '_>) {
    ctx.eprintln(&format!("[{level}] {0}#{0}: {message}", ctx.pid()));
}

fn report_failure(message: &str, ctx: &mut GuestContext<'_, '_>) -> ExitStatus {
    ctx.eprintln(&format!("nginx: [emerg] {message}"));
    if is_test(ctx) {
        ctx.eprintln(&format!("nginx: configuration file {} test failed", config_file(ctx)));
    }
    ExitStatus::Code(1)
}

fn option(name: &str, ctx: &GuestContext<'_, '_>) -> Option<String> {
    Flags::scan(&ctx.argv()).last(name).map(str::to_owned)
}

fn has_option(name: &str, ctx: &GuestContext<'_, '_>) -> bool {
    Flags::scan(&ctx.argv()).has(name)
}

fn is_test(ctx: &GuestContext<'_, '_>) -> bool {
    has_option("-t", ctx) || has_option("-T", ctx)
}

fn config_file(ctx: &GuestContext<'_, '_>) -> String {
    path::absolute("/etc/nginx", option("-c", ctx).as_deref().unwrap_or("nginx.conf"))
}

/// Leaves the work to a child, and returns the exit code.
fn daemonize(ctx: &mut GuestContext<'_, '_>) -> ExitStatus {
    let globals =
        ["-g".to_owned(), format!("daemon off; {}", option("-g", ctx).unwrap_or_default())];
    let argv = [&ctx.argv()[..], &globals].concat();
    let env = ctx.env();
    ExitStatus::Code(i32::from(ctx.kernel.start_child(ctx.host, &argv, env, &[]).is_err()))
}

fn read_config(ctx: &mut GuestContext<'_, '_>) -> Result<Config, String> {
    let file = config_file(ctx);
    let globals = option("-g", ctx).unwrap_or_default();
    let (main, files) =
        syntax::read(&file, &globals, &ctx.view().map_err(|error| error.to_string())?)?;
    let config = Config::new(main)?;

    if has_option("-T", ctx) {
        for file in files {
            let text = ctx.read(&file).map_err(|error| system_error("open", &file, error))?;
            ctx.println(&format!(
                "# configuration file {file}:\n{}",
                String::from_utf8_lossy(&text)
            ));
        }
    }
    Ok(config)
}

/// Makes the folders, logs and PID file, which is where nginx fails with a read-only root.
fn create_files(config: &Config, ctx: &mut GuestContext<'_, '_>) -> Result<(), String> {
    if let Some(http) = config.main.get("http") {
        for (name, default) in TEMP_PATHS {
            let folder = http.get(name).map_or(default, |own| own.arg(0));
            ctx.make_directory(folder, 0o700)
                .map_err(|error| system_error("mkdir", folder, error))?;
            // Root hands the folders to the workers, which fails if `CHOWN` is dropped.
            if ctx.view().is_ok_and(|view| view.user == 0) {
                let allowed = ctx.kernel.check_privileged_call(ctx.host, Syscall::Chown, "CHOWN");
                allowed.map_err(|error| {
                    format!(
                        "chown(\"{folder}\", {WORKER_UID}) failed ({}: {error})",
                        error.number()
                    )
                })?;
            }
        }
    }

    if ctx.is_mounted("/var/log/nginx") {
        for file in [ACCESS_LOG, "/var/log/nginx/error.log"] {
            ctx.append(file, b"").map_err(|error| system_error("open", file, error))?;
        }
    }

    if is_test(ctx) {
        return Ok(());
    }

    let file = config.main.get("pid").map_or("/run/nginx.pid", |own| own.arg(0));
    // `/var/run` is a link to `/run`, so a volume on either serves both.
    // So does a file that a Dockerfile has made in either.
    let folders = ["/run", "/var/run"];
    let name = file.trim_start_matches("/var").strip_prefix("/run/");
    let mounted = folders.into_iter().find(|folder| ctx.is_mounted(folder));
    let prepared = name.and_then(|name| {
        folders.into_iter().find(|folder| ctx.read(&format!("{folder}/{name}")).is_ok())
    });
    let place = match (mounted.or(prepared), name) {
        (Some(folder), Some(name)) => format!("{folder}/{name}"),
        _ => ctx.absolute_path(file),
    };

    let text = format!("{}\n", ctx.pid());
    let written = ctx.view().and_then(|mut view| {
        view.truncate(&place).and_then(|()| view.write(&place, None, text.as_bytes()))
    });
    written.map(drop).map_err(|error| system_error("open", file, error))
}

/// The certificate of each port that speaks TLS, which is that of its first server.
fn certificates(
    config: &Config,
    ctx: &mut GuestContext<'_, '_>,
) -> Result<SortedMap<u16, Certificate>, String> {
    let mut found = SortedMap::new();
    for server in config.servers() {
        for port in ports(server).filter(|port| listens_with(server, *port, "ssl")) {
            let named = server
                .get("ssl_certificate")
                .or_else(|| config.main.get("http")?.get("ssl_certificate"));
            let named = named.ok_or_else(|| {
                server
                    .error("no \"ssl_certificate\" is defined for the \"listen ... ssl\" directive")
            })?;
            let certificate = load_certificate(&path::absolute("/etc/nginx", named.arg(0)), ctx)?;
            found.entry(port).or_insert(certificate);
        }
    }
    Ok(found)
}

fn load_certificate(file: &str, ctx: &mut GuestContext<'_, '_>) -> Result<Certificate, String> {
    let failed_call = match ctx.read(file) {
        Ok(pem) => match Certificate::parse_chain(&pem).into_iter().next() {
            Some(certificate) => return Ok(certificate),
            None => "PEM_read_bio_X509_AUX",
        },
        Err(_) => "BIO_new_file",
    };
    Err(format!("cannot load certificate \"{file}\": {failed_call}() failed"))
}

/// Whether a server has `listen` for this port, and only with loopback addresses.
fn is_local(server: &Directive, port: u16) -> bool {
    let mut listens =
        server.all("listen").filter(|listen| listen_port(listen) == Some(port)).peekable();
    listens.peek().is_some() && listens.all(|listen| is_loopback(listen.arg(0)))
}

fn open_ports(config: &Config, ctx: &mut GuestContext<'_, '_>) -> Result<(), String> {
    let mut wanted = Vec::new();
    for server in config.servers() {
        wanted.extend(ports(server).map(|port| (port, is_local(server, port))));
    }
    ctx.set_listeners(&wanted).map_err(|(port, error)| {
        format!("bind() to 0.0.0.0:{port} failed ({}: {error})", error.number())
    })?;

    for (port, certificate) in certificates(config, ctx)? {
        ctx.kernel.sandbox.certificates.insert(port, certificate.into());
    }
    Ok(())
}
