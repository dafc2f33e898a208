//! The requests of kubectl and helm processes: each is dialled, and may run into
//! `--request-timeout`.

use std::sync::Arc;

use podlab_apiserver::{Credentials, Request, Status, StreamChunk};
use podlab_client::{Incoming, Timer};
use podlab_engine::{SimDuration, SortedMap, SortedSet};
use podlab_kubectl::connection::FromServer;
use podlab_kubectl::{Failure, Reply};
use podlab_kubelet::StreamId;
use podlab_machine::cri::Message;

use super::connections::Connection;
use super::dial::{DEADLINE, Refusal};
use super::raw;
use super::refused::Obstacle;
use crate::channels::Peer;
use crate::state::Cluster;

// The purposes of timers. Their numbers are the ids of requests.
const REFUSAL_DUE: u16 = 1;
const DEADLINE_DUE: u16 = 2;

/// The requests of one process for which a timer runs.
#[derive(Clone, Debug, Default)]
pub(super) struct Waiting {
    refusals: SortedMap<u64, Reply>,
    /// Those that have a deadline, and no response yet.
    unanswered: SortedSet<u64>,
}

impl Waiting {
    /// Keeps the reply to a request that has failed. Returns the timer that will deliver it.
    fn refuse(&mut self, id: u64, reply: Reply) -> Incoming {
        self.refusals.insert(id, reply);
        Incoming::Timer(Timer::new(REFUSAL_DUE, id))
    }
}

impl Cluster {
    /// Returns how long the request may take.
    pub(super) fn dial_for(
        &mut self,
        peer: Peer,
        credentials: &mut Credentials,
    ) -> Result<Option<SimDuration>, Box<Refusal>> {
        let connection = self.kubectl.connection(peer);
        let actor = connection.actor;
        let dialer = connection.dialer.clone().map_err(|message| {
            let status = Status::no_connection(message);
            let refusal = Refusal { status, after: SimDuration::ZERO, obstacle: Obstacle::Address };
            self.kubectl.note_unreached(peer, "", &refusal, self.now);
            Box::new(refusal)
        })?;

        self.dial(peer, actor, &dialer, credentials).inspect_err(|refusal| {
            self.kubectl.note_unreached(peer, &dialer.server().url.text, refusal, self.now)
        })?;
        Ok(dialer.server().timeout)
    }

    pub(super) fn send_api_request(&mut self, peer: Peer, id: u64, mut request: Request) {
        let Connection { actor, cause, .. } = *self.kubectl.connection(peer);
        let user = Arc::clone(&request.user);
        let mut credentials =
            Credentials { user, bearer: request.bearer.take(), impersonate: None };
        let timeout = match self.dial_for(peer, &mut credentials) {
            Ok(timeout) => timeout,
            Err(refusal) => {
                let reply = Reply::Response { id, outcome: Err(Box::new(refusal.status)) };
                let timer = self.kubectl.connection(peer).waiting.refuse(id, reply);
                return self.deliver(actor, cause, timer, refusal.after);
            }
        };
        request.user = credentials.user;
        request.bearer = credentials.bearer;
        if let Some(log) = &mut self.kubectl.connection(peer).log {
            log.note_request(id, &request);
        }

        // An upgraded connection, as of `exec`, has no deadline.
        if let Some(timeout) = timeout.filter(|_| !request.subresource.is_upgraded()) {
            self.kubectl.connection(peer).waiting.unanswered.insert(id);
            self.deliver(actor, cause, Incoming::Timer(Timer::new(DEADLINE_DUE, id)), timeout);
        }

        let call_id = self.transport().send_as(actor, cause, request);
        self.kubectl.connection(peer).requests.insert(id, call_id);
    }

    pub(super) fn get_api_document(
        &mut self,
        peer: Peer,
        id: u64,
        uri: &str,
        mut credentials: Credentials,
    ) {
        let Connection { actor, cause, .. } = *self.kubectl.connection(peer);
        if let Err(refusal) = self.dial_for(peer, &mut credentials) {
            let reply = Reply::Document { id, body: Err(Failure::from_status(&refusal.status)) };
            let timer = self.kubectl.connection(peer).waiting.refuse(id, reply);
            return self.deliver(actor, cause, timer, refusal.after);
        }

        let body = raw::get(self, uri, &credentials);
        self.audit_document(actor, uri, &credentials, &body);
        self.send_to(peer, Message::new(FromServer::Reply(Reply::Document { id, body })));
    }

    /// What the process is told of a message for its actor.
    pub(super) fn reply_for(&mut self, peer: Peer, incoming: Incoming) -> Option<Reply> {
        let connection = self.kubectl.connection(peer);
        let reply = match incoming {
            Incoming::Timer(Timer { purpose: REFUSAL_DUE, number }) => {
                return connection.waiting.refusals.remove(&number);
            }
            Incoming::Timer(Timer { purpose: DEADLINE_DUE, number }) => {
                self.on_request_deadline(peer, number)?
            }
            other => connection.requests.translate(other)?,
        };

        if let Reply::Response { id, outcome } = &reply {
            self.kubectl.connection(peer).waiting.unanswered.remove(id);
            self.kubectl.note_outcome(peer, *id, outcome, self.now);
        }
        Some(reply)
    }

    /// Fails a request without a response, and ends a watch or a log that is still open.
    fn on_request_deadline(&mut self, peer: Peer, id: u64) -> Option<Reply> {
        let connection = self.kubectl.connection(peer);
        let Connection { actor, cause, .. } = *connection;
        let is_unanswered = connection.waiting.unanswered.remove(&id);
        let call_id = connection.requests.call_of(id)?;

        let stream = StreamId::of(actor.0, call_id.0);
        let reply = if is_unanswered {
            Reply::Response { id, outcome: Err(Box::new(Status::no_connection(DEADLINE))) }
        } else if self.nodes.with_stream(stream).is_some() {
            Reply::Stream {
                id,
                chunk: StreamChunk { exit_code: Some(0), ..StreamChunk::default() },
            }
        } else {
            self.control_plane.open_requests.get(actor, call_id).filter(|open| open.is_watch)?;
            Reply::WatchClosed { id, status: None }
        };

        self.close_stream(stream, cause);
        self.transport().cancel(actor, call_id);
        Some(reply)
    }
}
