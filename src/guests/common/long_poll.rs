//! How a replica follows another server. It asks for news; a server without any holds the request
//! back and answers with an empty body, which means "ask again", once it has some or after
//! [`HEARTBEAT`].

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::guest::GuestContext;

use crate::connection::{Connection, Received};

/// Source: `repl-ping-replica-period` of Redis.
pub const HEARTBEAT: SimDuration = SimDuration::from_secs(10);
/// Marks the connections of followers.
const PATH: &str = "replication";

/// The follower's side.
#[derive(Clone, Debug)]
pub struct LongPoll {
    connection: Connection,
    protocol: &'static str,
    retry_delay: SimDuration,
    is_waiting: bool,
    pub wake_at: SimTime,
}

impl LongPoll {
    pub fn new(server: &str, port: u16, protocol: &'static str, retry_delay: SimDuration) -> Self {
        let mut connection = Connection::new(server, port, protocol);
        connection.timeout = HEARTBEAT + HEARTBEAT / 2;
        Self { connection, protocol, retry_delay, is_waiting: false, wake_at: SimTime::ZERO }
    }

    /// Sends `question` if one is due. `None` while there is no answer.
    pub fn next(
        &mut self,
        question: impl FnOnce() -> Vec<u8>,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<Received> {
        if !self.is_waiting {
            if self.wake_at > ctx.now() {
                return None;
            }
            let request =
                HttpRequest::with_protocol(self.connection.port, self.protocol, question());
            let request = HttpRequest { path: PATH.into(), ..request };
            self.connection.send_request(Some(request), ctx.host, ctx.kernel);
            self.is_waiting = true;
        }

        match self.connection.poll(ctx.host, ctx.kernel) {
            Ok(Ok(Some(response))) => {
                // A megabyte and a thousand requests a second bound the work of copying a busy
                // server.
                let pause = SimDuration::from_micros(response.body.len().max(1_000) as u64);
                self.is_waiting = false;
                self.wake_at = ctx.now() + pause;
                Some(Received::Bytes(response.body.to_vec()))
            }
            Ok(outcome) => {
                self.reconnect_later(ctx.now());
                Some(outcome.err().unwrap_or(Received::Closed))
            }
            Err(waiting) => {
                self.wake_at = waiting.deadline;
                None
            }
        }
    }

    /// Starts again after the retry delay. The name is resolved anew, as the server may have moved.
    pub fn reconnect_later(&mut self, now: SimTime) {
        let fresh =
            Self::new(&self.connection.name, self.connection.port, self.protocol, self.retry_delay);
        *self = Self { wake_at: now + self.retry_delay, ..fresh };
    }
}

/// The requests that this server holds back.
pub fn waiting(ctx: &GuestContext<'_, '_>) -> Vec<SocketId> {
    let mut sockets = Vec::new();
    for (socket, open) in &ctx.kernel.sandbox.connections {
        let is_follower = open.server == ctx.host && *open.connection.path == *PATH;
        if is_follower && open.response.as_ref().is_some_and(|response| response.body.is_empty()) {
            sockets.push(*socket);
        }
    }
    sockets
}

/// Makes all followers ask again at once.
pub fn announce_news(ctx: &mut GuestContext<'_, '_>) {
    for socket in waiting(ctx) {
        ctx.kernel.respond(socket, HttpResponse::text(200, ""), SimDuration::ZERO);
    }
}
