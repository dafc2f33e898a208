//! Programs whose behaviour cannot be described as data, because it depends on files, other servers
//! or a script.
//!
//! The catalogue names one in a program's `builtin`, and still describes its signals, memory and
//! CPU.

mod addresses;
mod agnhost;
mod calls;
mod file_server;
mod guestbook;
mod mysqld;
mod nginx;
mod sample_apiserver;
mod script;
mod socat;
mod web;
mod wordpress;
mod zookeeper;

use std::fmt::Debug;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Program;
use crate::cri::{HttpRequest, HttpResponse, RAW_TCP, SocketId, SocketOutcome};
use crate::data::context::ServerContext;
use crate::http;
use crate::kernel::Kernel;
use crate::kernel::process::HostPid;
use crate::signal::Signal;
use podlab_engine::{SimDuration, SimTime};

/// The time to answer a request; the default of a route in the catalogue.
const LATENCY: SimDuration = SimDuration::from_millis(2);

/// The programs that podlab has code for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum BuiltinKind {
    /// The test program of Kubernetes; its first argument is the subcommand.
    Agnhost,
    /// Kubernetes' example of an aggregated API server.
    SampleApiServer,
    /// Serves the files of the container, and lists its folders.
    FileServer,
    /// `python -c`, for short scripts.
    Python,
    /// `node -e`, for short scripts.
    Node,
    /// `ruby -e`, for short scripts.
    Ruby,
    /// nginx, which reads `/etc/nginx/nginx.conf`.
    Nginx,
    /// The server of MySQL or MariaDB.
    Mysqld,
    /// A ZooKeeper server; its last argument is its `zoo.cfg`.
    Zookeeper,
    /// The frontend of the guestbook tutorial, which uses Redis.
    Guestbook,
    /// WordPress, which uses MySQL.
    Wordpress,
    /// Apache's httpd, which reads `/usr/local/apache2/conf/httpd.conf`.
    Httpd,
    /// HAProxy, which reads the files after `-f`.
    Haproxy,
    /// Caddy, which reads a Caddyfile.
    Caddy,
    /// Envoy, which reads the static resources of the file after `-c`.
    Envoy,
    /// `socat` from a TCP port to another server.
    Socat,
    /// A program that is setuid root and prints its effective user.
    NoNewPrivs,
}

/// When to run again, or as `Err` the exit code.
type Next = Result<Option<SimTime>, i32>;
/// The running program, or as `Err` the exit code of one that is already done.
type Started = Result<Box<dyn Builtin>, i32>;
/// A response and its latency. `None` leaves the connection open, for [`Kernel::respond`].
type Reply = Option<(HttpResponse, SimDuration)>;

pub(super) trait Builtin: CloneBuiltin + Debug + Send + Sync {
    /// Runs at the start, at the time that it asked for, and after every request, signal and
    /// response.
    fn step(&mut self, _ctx: &mut ServerContext<'_, '_>) -> Next {
        Ok(None)
    }

    fn serve(
        &mut self,
        _socket: SocketId,
        _request: &HttpRequest,
        _ctx: &mut ServerContext<'_, '_>,
    ) -> Reply {
        None
    }

    /// Whether [`Self::serve`] also gets TCP that is not HTTP.
    fn takes_raw_tcp(&self) -> bool {
        false
    }

    /// Called for the signals that the catalogue names.
    fn on_signal(&mut self, _signal: Signal) {}
}

pub(super) trait CloneBuiltin {
    fn clone_box(&self) -> Box<dyn Builtin>;
}

impl<T: Builtin + Clone + 'static> CloneBuiltin for T {
    fn clone_box(&self) -> Box<dyn Builtin> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Builtin> {
    fn clone(&self) -> Self {
        (**self).clone_box()
    }
}

impl BuiltinKind {
    fn start(self, ctx: &mut ServerContext<'_, '_>) -> Started {
        match self {
            Self::Agnhost => agnhost::start(ctx),
            Self::SampleApiServer => Ok(Box::<sample_apiserver::SampleApiServer>::default()),
            Self::FileServer => Ok(Box::new(file_server::FileServer)),
            Self::Python | Self::Node | Self::Ruby => script::start(self, ctx),
            Self::Nginx => Ok(nginx::start()),
            Self::Mysqld => mysqld::start(ctx),
            Self::Zookeeper => zookeeper::start(ctx),
            Self::Guestbook => Ok(Box::<guestbook::Guestbook>::default()),
            Self::Wordpress => Ok(Box::<wordpress::Wordpress>::default()),
            Self::Httpd => web::httpd::start(),
            Self::Haproxy => web::haproxy::start(),
            Self::Caddy => web::caddy::start(),
            Self::Envoy => web::envoy::start(),
            Self::Socat => socat::start(ctx),
            Self::NoNewPrivs => Err(print_effective_user(ctx)),
        }
    }
}

impl Program {
    pub(super) fn step_builtin(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Next {
        let Some(kind) = self.spec.builtin else { return Ok(None) };
        let ctx = &mut ServerContext::new(host, kernel);
        let next = match &mut self.builtin {
            Some(builtin) => builtin.step(ctx),
            None => self.builtin.insert(kind.start(ctx)?).step(ctx),
        };
        // A connection that the program has reset gets no response that would count it off.
        self.in_flight = self.in_flight.min(kernel.sandbox.connections.len() as u64);
        next
    }

    pub(super) fn forward_to_builtin(
        &mut self,
        host: HostPid,
        socket: SocketId,
        request: &HttpRequest,
        kernel: &mut Kernel<'_>,
    ) -> Reply {
        let weight = self.count_request(request);
        kernel.sandbox.make_ready(host);
        let builtin = self.builtin.as_mut()?;
        let (response, latency) = if *request.method == *RAW_TCP && !builtin.takes_raw_tcp() {
            (http::bad_request(), LATENCY)
        } else {
            builtin.serve(socket, request, &mut ServerContext::new(host, kernel))?
        };
        self.count_response(response.status, latency, weight);
        Some((response, latency))
    }
}

fn reply(status: u16, body: impl AsRef<[u8]>) -> Reply {
    Some((HttpResponse::text(status, body), LATENCY))
}

/// For a follower, when there is no news; see [`long_poll`](crate::data::long_poll).
fn hold_back() -> Reply {
    Some((HttpResponse::text(200, ""), crate::data::long_poll::HEARTBEAT))
}

fn reset(socket: SocketId, ctx: &mut ServerContext<'_, '_>) -> Reply {
    ctx.kernel.finish_socket(socket, SocketOutcome::Reset, None);
    None
}

/// Source: Go, `http.NotFound`.
fn not_found() -> Reply {
    reply(404, "404 page not found\n")
}

/// A line of an access log.
fn log_request(request: &HttpRequest, status: u16, ctx: &mut ServerContext<'_, '_>) {
    let from = request.from.map(|ip| ip.to_string()).unwrap_or_default();
    ctx.println(&format!("{from} - - \"{} {} HTTP/1.1\" {status}", request.method, request.path));
}

/// Prints an error and returns the exit code.
fn fail(message: &str, ctx: &mut ServerContext<'_, '_>) -> i32 {
    ctx.eprintln(message);
    1
}

/// Says in the log and in an Event what podlab cannot do, and returns the exit code.
fn not_modelled(note: &str, ctx: &mut ServerContext<'_, '_>) -> i32 {
    ctx.note_not_modelled(note);
    fail(&format!("podlab: {note}"), ctx)
}

fn print_effective_user(ctx: &mut ServerContext<'_, '_>) -> i32 {
    let process = ctx.kernel.sandbox.processes.get(&ctx.host).expect("the process is running");
    let user = if ctx.kernel.privileges(ctx.host).no_new_privileges { process.user } else { 0 };
    ctx.println(&format!("Effective uid: {user}"));
    0
}
