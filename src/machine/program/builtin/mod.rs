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

use crate::cri::{HttpRequest, HttpResponse, SocketId, SocketOutcome};
use crate::guest::{Finished, Guest, GuestContext, Reply};
use crate::kernel::process::ExitStatus;
use podlab_engine::SimDuration;

pub use crate::image::spec::BuiltinKind;

/// The time to answer a request; the default of a route in the catalogue.
pub(super) const LATENCY: SimDuration = SimDuration::from_millis(2);

/// The running program, or how one that could not start has exited.
type Started = Result<Box<dyn Guest>, ExitStatus>;

pub(crate) fn start(kind: BuiltinKind, ctx: &mut GuestContext<'_, '_>) -> Box<dyn Guest> {
    let started: Started = match kind {
        BuiltinKind::Agnhost => agnhost::start(ctx),
        BuiltinKind::SampleApiServer => Ok(Box::<sample_apiserver::SampleApiServer>::default()),
        BuiltinKind::FileServer => Ok(Box::new(file_server::FileServer)),
        BuiltinKind::Python | BuiltinKind::Node | BuiltinKind::Ruby => script::start(kind, ctx),
        BuiltinKind::Nginx => Ok(nginx::start()),
        BuiltinKind::Mysqld => mysqld::start(ctx),
        BuiltinKind::Zookeeper => zookeeper::start(ctx),
        BuiltinKind::Guestbook => Ok(Box::<guestbook::Guestbook>::default()),
        BuiltinKind::Wordpress => Ok(Box::<wordpress::Wordpress>::default()),
        BuiltinKind::Httpd => web::httpd::start(),
        BuiltinKind::Haproxy => web::haproxy::start(),
        BuiltinKind::Caddy => web::caddy::start(),
        BuiltinKind::Envoy => web::envoy::start(),
        BuiltinKind::Socat => socat::start(ctx),
        BuiltinKind::NoNewPrivs => print_effective_user(ctx),
    };
    started.unwrap_or_else(|status| Box::new(Finished(status.code())))
}

/// For a program that has nothing left to do after its start.
fn finished(code: i32) -> Started {
    Ok(Box::new(Finished(code)))
}

fn reply(status: u16, body: impl AsRef<[u8]>) -> Reply {
    Some((HttpResponse::text(status, body), LATENCY))
}

/// For a follower, when there is no news; see [`long_poll`](crate::data::long_poll).
fn hold_back() -> Reply {
    Some((HttpResponse::text(200, ""), crate::data::long_poll::HEARTBEAT))
}

fn reset(socket: SocketId, ctx: &mut GuestContext<'_, '_>) -> Reply {
    ctx.kernel.finish_socket(socket, SocketOutcome::Reset, None);
    None
}

/// Source: Go, `http.NotFound`.
fn not_found() -> Reply {
    reply(404, "404 page not found\n")
}

/// A line of an access log.
fn log_request(request: &HttpRequest, status: u16, ctx: &mut GuestContext<'_, '_>) {
    let from = request.from.map(|ip| ip.to_string()).unwrap_or_default();
    ctx.println(&format!("{from} - - \"{} {} HTTP/1.1\" {status}", request.method, request.path));
}

/// Prints an error and returns the exit status.
fn fail(message: &str, ctx: &mut GuestContext<'_, '_>) -> ExitStatus {
    ctx.eprintln(message);
    ExitStatus::Code(1)
}

/// Says in the log and in an Event what podlab cannot do, and returns the exit status.
fn not_modelled(note: &str, ctx: &mut GuestContext<'_, '_>) -> ExitStatus {
    ctx.note_not_modelled(note);
    fail(&format!("podlab: {note}"), ctx)
}

fn print_effective_user(ctx: &mut GuestContext<'_, '_>) -> Started {
    let process = ctx.kernel.sandbox.processes.get(&ctx.host).expect("the process is running");
    let user = if ctx.kernel.privileges(ctx.host).no_new_privileges { process.user } else { 0 };
    ctx.println(&format!("Effective uid: {user}"));
    finished(0)
}
