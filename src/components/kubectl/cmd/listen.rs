//! The local ports of `port-forward` and `proxy`.

use std::net::IpAddr;

use podlab_machine::cri::{HttpResponse, SocketId};
use podlab_machine::fs::Errno;

use crate::failure::Failure;
use crate::journal::Handle;
use crate::session::Session;
use crate::system::{Answer, SystemCall};

/// When more requests wait for their responses, the oldest is dropped. podlab's own limit.
pub(super) const PENDING_MAX: usize = 512;

#[derive(Clone, Copy)]
pub(super) struct Listener {
    /// Gets an [`Answer::Request`] for each connection.
    pub(super) handle: Handle,
    pub(super) port: u16,
}

/// Port 0 is any that is free. A machine has one address besides its loopback, so any other
/// address stands for that one.
pub(super) fn open(
    session: &mut Session<'_>,
    addresses: &[IpAddr],
    port: u16,
) -> Result<Result<Listener, Errno>, Failure> {
    let is_loopback = addresses.iter().all(IpAddr::is_loopback);
    let handle = session.start_system_call(SystemCall::Listen { port, is_loopback });

    Ok(match session.system_answer(handle)? {
        Answer::Number(port) => {
            Ok(Listener { handle, port: u16::try_from(port).expect("it is a port") })
        }
        Answer::Failed(error) => Err(error),
        _ => unreachable!("the port comes before any request"),
    })
}

/// Without a response, the connection is just closed.
pub(super) fn respond(session: &mut Session<'_>, socket: SocketId, response: Option<HttpResponse>) {
    session.start_system_call(SystemCall::Respond { socket, response });
}
