//! httpd, HAProxy, Caddy and Envoy: one server, with a [`Dialect`] for the configuration and the
//! texts of each.
//!
//! **Not modelled.** TLS, retries, balancing other than round robin, formats of the access log, and
//! child processes.

mod balancer;
pub(super) mod caddy;
pub(super) mod envoy;
mod exchange;
pub(super) mod haproxy;
pub(super) mod httpd;
mod lines;
mod settings;

use std::fmt::Debug;
use std::sync::Arc;

use self::balancer::Balancer;
use self::exchange::{Exchange, Verdict, set_header};
use self::settings::Settings;
use podlab_engine::SimTime;
use podlab_guest_common::calls::Calls;
use podlab_guest_common::connection::Received;
use podlab_guest_common::server::{LATENCY, Started, fail, log_request, reset};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::flags::Flags;
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::kernel::process::ExitStatus;
use podlab_machine::kernel::run::Step;
use podlab_machine::signal::Signal;
use podlab_machine::{http, ready};

/// What sets one server apart from the others.
trait Dialect: Debug + Send + Sync {
    /// Reads the configuration. The error is all that the program prints.
    fn read(&self, flags: &Flags<'_>, ctx: &mut GuestContext<'_, '_>) -> Result<Settings, String>;

    /// What it prints if the command line only asks to check the configuration.
    fn check_message(&self, flags: &Flags<'_>) -> Option<String>;

    /// What it logs once it listens.
    fn ready_message(&self) -> &'static str;

    /// What it logs before it exits, if it cannot open a port.
    fn bind_error(&self, port: u16) -> String;

    fn error_page(&self, status: u16) -> HttpResponse;

    /// The response after a failed call; `failure` is `None` if there was no server to call.
    fn proxy_error(&self, failure: Option<&Received>) -> HttpResponse {
        self.error_page(match failure {
            Some(Received::TimedOut) => 504,
            Some(Received::Closed) => 502,
            _ => 503,
        })
    }

    /// Whether this signal makes it read its configuration again.
    fn reloads_on(&self, signal: Signal) -> bool;
}

#[derive(Clone, Debug)]
struct WebServer {
    dialect: &'static dyn Dialect,
    active: Option<Loaded>,
    /// A configuration whose names are being resolved.
    loading: Option<Loaded>,
    must_load: bool,
    /// Whether it has been told to fail its health checks.
    is_draining: bool,
    exit_at: Option<SimTime>,
    calls: Calls<Client>,
}

/// A configuration, with the state that a reload starts afresh.
#[derive(Clone, Debug)]
struct Loaded {
    settings: Arc<Settings>,
    balancer: Balancer,
}

/// A request that has yet to be answered.
#[derive(Clone, Debug)]
struct Client {
    socket: SocketId,
    request: HttpRequest,
    is_tcp: bool,
    response_headers: Vec<(String, String)>,
}

fn start(dialect: &'static dyn Dialect) -> Started {
    Ok(Box::new(WebServer {
        dialect,
        active: None,
        loading: None,
        must_load: true,
        is_draining: false,
        exit_at: None,
        calls: Calls::default(),
    }))
}

impl Guest for WebServer {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let resolving_until = match self.load(ctx) {
            Ok(until) => until,
            Err(message) => {
                self.loading = None;
                let status = fail(&message, ctx);
                // After a failed reload the old configuration stays.
                if self.active.is_none() {
                    return Step::Exit(status);
                }
                None
            }
        };

        // A configuration takes effect only once all of its names have resolved.
        if let Some(loaded) = self.loading.take_if(|_| resolving_until.is_none()) {
            if let Some(message) = self.dialect.check_message(&Flags::scan(&ctx.argv()[1..])) {
                ctx.println(&message);
                return Step::exit(0);
            }
            ready!(self.activate(&loaded.settings, ctx));
            self.active = Some(loaded);
        }

        while let Some((client, result)) = self.calls.next_done(ctx) {
            if let Some((response, latency)) = self.finish(&client, result.map_err(Some), ctx) {
                ctx.kernel.respond(client.socket, response, latency);
            }
        }

        if self.exit_at.is_some_and(|at| at <= ctx.now()) {
            return Step::exit(0);
        }

        let next_check = self
            .active
            .as_mut()
            .and_then(|Loaded { settings, balancer }| balancer.run_checks(settings, ctx));
        Step::until_earliest(&[resolving_until, next_check, self.calls.deadline, self.exit_at])
    }

    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let Loaded { settings, balancer } = self.active.as_mut()?;
        let mut exchange = Exchange::new(request, self.is_draining);
        let site = settings
            .sites
            .iter()
            .find(|site| site.port == request.port && exchange.holds(&site.rule.condition, ctx));
        let is_tcp = site.is_some_and(|site| site.is_tcp);
        // A TCP proxy passes on whatever comes; an HTTP server does not.
        if !is_tcp && !http::is_http(request) {
            return Some((http::bad_request(), LATENCY));
        }

        let verdict = site.and_then(|site| exchange.run(&site.rule.action, ctx));
        let client = Client {
            socket,
            request: request.clone(),
            is_tcp,
            response_headers: exchange.response_headers,
        };

        let result = match verdict {
            // Only Caddy leaves requests unanswered, and this is what it sends.
            None => Ok(HttpResponse::text(200, "")),
            Some(Verdict::Respond(response)) => Ok(response),
            Some(Verdict::Error(status)) => Ok(self.dialect.error_page(status)),
            Some(Verdict::SetDraining(is_on)) => {
                self.is_draining = is_on;
                Ok(HttpResponse::text(200, "OK\n"))
            }
            Some(Verdict::Exit) => {
                // It exits only after the response has gone out.
                self.exit_at = Some(ctx.now() + LATENCY * 2);
                Ok(HttpResponse::text(200, "OK\n"))
            }
            Some(Verdict::Proxy(pools)) => match balancer.choose(pools, settings) {
                Some((pool, member)) => {
                    let outgoing = HttpRequest { port: member.port, ..exchange.request };
                    let server = balancer.addresses.target(&member.host);
                    // The client gets its answer in `step`, when the call has ended.
                    self.calls.start(&server, outgoing, pool.timeout, client, ctx);
                    return None;
                }
                None => Err(None),
            },
        };

        self.finish(&client, result, ctx)
    }

    fn takes_raw_tcp(&self) -> bool {
        true
    }

    fn on_signal(&mut self, signal: Signal) {
        self.must_load |= self.dialect.reloads_on(signal);
    }
}

impl WebServer {
    /// Returns the deadline of the name that is being resolved, if any.
    fn load(&mut self, ctx: &mut GuestContext<'_, '_>) -> Result<Option<SimTime>, String> {
        // A reload that is asked for during another waits for it.
        if self.loading.is_none() && std::mem::take(&mut self.must_load) {
            let settings = self.dialect.read(&Flags::scan(&ctx.argv()[1..]), ctx)?;
            self.loading =
                Some(Loaded { settings: settings.into(), balancer: Balancer::default() });
        }

        let Some(Loaded { settings, balancer }) = &mut self.loading else { return Ok(None) };
        balancer.addresses.resolve(&settings.hosts, ctx)
    }

    /// Opens the ports of a configuration, and closes those that it no longer has.
    fn activate(
        &self,
        settings: &Settings,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), ExitStatus> {
        let ports: Vec<_> =
            settings.sites.iter().map(|site| (site.port, site.is_loopback)).collect();
        ctx.set_listeners(&ports).map_err(|(port, _)| fail(&self.dialect.bind_error(port), ctx))?;
        let certificates = settings.certificates.iter();
        ctx.kernel
            .sandbox
            .certificates
            .extend(certificates.map(|(port, it)| (*port, it.clone().into())));

        if !settings.not_modelled.is_empty() {
            let names: Vec<&str> = settings.not_modelled.iter().map(String::as_str).collect();
            ctx.note_not_modelled(&format!(
                "these parts of the configuration have no effect: {}.",
                names.join(", ")
            ));
        }
        ctx.eprintln(self.dialect.ready_message());
        Ok(())
    }

    /// Turns a response, or the failure of a call, into what the client gets, and logs it.
    fn finish(
        &self,
        client: &Client,
        result: Result<HttpResponse, Option<Received>>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        // A TCP proxy has no error pages; all it can do is close the connection.
        if client.is_tcp {
            return match result {
                Ok(response) => Some((response, LATENCY)),
                Err(_) => reset(client.socket, ctx),
            };
        }

        let mut response =
            result.unwrap_or_else(|failure| self.dialect.proxy_error(failure.as_ref()));
        for (name, value) in &client.response_headers {
            set_header(&mut response.headers, name, value);
        }
        if self.active.as_ref().is_some_and(|loaded| loaded.settings.logs_requests) {
            log_request(&client.request, response.status, ctx);
        }
        Some((response, LATENCY))
    }
}
