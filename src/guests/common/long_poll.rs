//! How a replica follows another server. It asks for news; a server without any holds the request
//! back and answers with an empty body, which means "ask again", once it has some or after
//! [`HEARTBEAT`].

use crate::connection::{Connection, Received};
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::run::Step;

/// Source: `repl-ping-replica-period` of Redis.
pub const HEARTBEAT: SimDuration = SimDuration::from_secs(10);
/// Marks the connections of followers.
const PATH: &str = "replication";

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
            self.connection.send_request(
                Some(HttpRequest { path: PATH.into(), ..request }),
                ctx.host,
                ctx.kernel,
            );
            self.is_waiting = true;
        }

        match self.connection.receive(ctx.host, ctx.kernel) {
            Ok(Received::Bytes(bytes)) => {
                // A megabyte and a thousand requests a second bound the work of copying a busy
                // server.
                (self.is_waiting, self.wake_at) =
                    (false, ctx.now() + SimDuration::from_micros(bytes.len().max(1_000) as u64));
                Some(Received::Bytes(bytes))
            }
            Ok(failure) => {
                self.reconnect_later(ctx.now());
                Some(failure)
            }
            Err(Step::Wait(_, Some(until))) => {
                self.wake_at = until;
                None
            }
            Err(step) => unreachable!("a connection only waits, but it asked for {step:?}"),
        }
    }

    /// The name is resolved anew.
    pub fn reconnect_later(&mut self, now: SimTime) {
        let fresh =
            Self::new(&self.connection.name, self.connection.port, self.protocol, self.retry_delay);
        *self = Self { wake_at: now + self.retry_delay, ..fresh };
    }
}

/// The requests that this server holds back.
pub fn waiting(ctx: &GuestContext<'_, '_>) -> Vec<SocketId> {
    let own = ctx
        .kernel
        .sandbox
        .connections
        .iter()
        .filter(|(_, open)| open.server == ctx.host && *open.connection.path == *PATH);
    own.filter(|(_, open)| open.response.as_ref().is_some_and(|it| it.body.is_empty()))
        .map(|(socket, _)| *socket)
        .collect()
}

pub fn announce_news(ctx: &mut GuestContext<'_, '_>) {
    for socket in waiting(ctx) {
        ctx.kernel.respond(socket, HttpResponse::text(200, ""), SimDuration::ZERO);
    }
}
