//! What the servers that an image names in `builtin` share: how they start, reply and fail.

use podlab_engine::SimDuration;
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId, SocketOutcome};
use podlab_machine::guest::{Finished, Guest, GuestContext, Reply};
use podlab_machine::kernel::process::ExitStatus;

/// The time to answer a request; the default of a route in the catalogue.
pub const LATENCY: SimDuration = SimDuration::from_millis(2);

/// The running program, or how one that could not start has exited.
pub type Started = Result<Box<dyn Guest>, ExitStatus>;

/// For a program that has nothing left to do after its start.
pub fn finished(code: i32) -> Started {
    Ok(Box::new(Finished(code)))
}

pub fn reply(status: u16, body: impl AsRef<[u8]>) -> Reply {
    Some((HttpResponse::text(status, body), LATENCY))
}

/// For a follower, when there is no news; see [`long_poll`](crate::long_poll).
pub fn hold_back() -> Reply {
    Some((HttpResponse::text(200, ""), crate::long_poll::HEARTBEAT))
}

/// Closes a connection without an answer.
pub fn reset(socket: SocketId, ctx: &mut GuestContext<'_, '_>) -> Reply {
    ctx.kernel.finish_socket(socket, SocketOutcome::Reset, None);
    None
}

/// Source: Go, `http.NotFound`.
pub fn not_found() -> Reply {
    reply(404, "404 page not found\n")
}

/// A line of an access log.
pub fn log_request(request: &HttpRequest, status: u16, ctx: &mut GuestContext<'_, '_>) {
    let from = request.client_address();
    ctx.println(&format!("{from} - - \"{} {} HTTP/1.1\" {status}", request.method, request.path));
}

/// Prints an error and returns the exit status.
pub fn fail(message: &str, ctx: &mut GuestContext<'_, '_>) -> ExitStatus {
    ctx.eprintln(message);
    ExitStatus::Code(1)
}

/// Says in the log and in an Event what podlab cannot do, and returns the exit status.
pub fn not_modelled(note: &str, ctx: &mut GuestContext<'_, '_>) -> ExitStatus {
    ctx.note_not_modelled(note);
    fail(&format!("podlab: {note}"), ctx)
}
