//! The requests that a server has sent to other servers.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{HttpRequest, HttpResponse, RAW_TCP};
use podlab_machine::guest::GuestContext;

use crate::connection::{Connection, Received};

/// Further calls are refused, which also ends a server that calls itself. Source: nginx's default
/// `worker_connections`.
const CALLS_MAX: usize = 512;

/// Each call carries a `T` that says what to do with its result.
#[derive(Clone, Debug)]
pub struct Calls<T> {
    pending: Vec<(Connection, T)>,
    /// The first timeout, known once [`Self::next_done`] has returned `None`.
    pub deadline: Option<SimTime>,
}

impl<T> Default for Calls<T> {
    fn default() -> Self {
        Self { pending: Vec::new(), deadline: None }
    }
}

impl<T> Calls<T> {
    pub fn start(
        &mut self,
        server: &str,
        request: HttpRequest,
        timeout: SimDuration,
        purpose: T,
        ctx: &mut GuestContext<'_, '_>,
    ) {
        let mut connection = Connection::new(server, request.port, RAW_TCP);
        connection.timeout = timeout;
        // A connection on which nothing was sent counts as closed when it is next polled.
        if self.pending.len() < CALLS_MAX {
            connection.send_request(Some(request), ctx.host, ctx.kernel);
        }
        self.pending.push((connection, purpose));
    }

    /// Takes a call that has ended, with its purpose; `None` if all are still waiting.
    pub fn next_done(
        &mut self,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<(T, Result<HttpResponse, Received>)> {
        self.deadline = None;
        for (index, (connection, _)) in self.pending.iter_mut().enumerate() {
            match connection.poll(ctx.host, ctx.kernel) {
                Ok(outcome) => {
                    let (_, purpose) = self.pending.remove(index);
                    return Some((
                        purpose,
                        outcome.and_then(|response| response.ok_or(Received::Closed)),
                    ));
                }
                Err(waiting) => {
                    self.deadline = self.deadline.into_iter().chain([waiting.deadline]).min();
                }
            }
        }
        None
    }
}
