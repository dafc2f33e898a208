//! The channel between network connections and the session. Requests are submitted as inputs, so
//! that they are journalled and have causes; replies are routed back to the waiting connection.
//!
//! The session stays on the thread that runs it; connections hold a [`SessionSender`].

use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use podlab_apiserver::{Payload, Request};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_session::{CallAnswer, ExternalMessage, Session};

/// Replies buffered for a slow reader before its call is cancelled. Source: the API server also
/// ends a watch whose buffer is full (`cacher.forgetWatcher`); its buffers hold 10 to 1,000 events.
const BACKLOG_MAX: usize = 1_024;
/// A healthy cluster has answered a request after this much simulated time.
const ANSWER_TIME: SimDuration = SimDuration::from_millis(20);

/// A message from a connection to the session's thread.
enum SessionRequest {
    Call { request: Box<Request>, replies: mpsc::Sender<ExternalMessage>, id: oneshot::Sender<u64> },
    Cancel(u64),
    Read(Box<dyn FnOnce(&Session) + Send>),
    Mutate(Box<dyn FnOnce(&mut Session) + Send>),
}

/// The connections' end of the channel.
#[derive(Clone)]
pub struct SessionSender {
    requests: Sender<SessionRequest>,
}

/// The session's end of the channel.
pub struct SessionReceiver {
    requests: Receiver<SessionRequest>,
    callers: SortedMap<u64, mpsc::Sender<ExternalMessage>>,
    /// The calls that have had no reply yet, and when they were sent.
    unanswered: SortedMap<u64, SimTime>,
}

/// An API request in flight; dropping it cancels the request.
pub struct Call {
    id: u64,
    replies: mpsc::Receiver<ExternalMessage>,
    is_finished: bool,
    sender: SessionSender,
}

/// Creates the channel.
#[must_use]
pub fn open() -> (SessionSender, SessionReceiver) {
    let (sender, requests) = channel();
    let receiver =
        SessionReceiver { requests, callers: SortedMap::new(), unanswered: SortedMap::new() };
    (SessionSender { requests: sender }, receiver)
}

impl SessionSender {
    /// Sends an API request; `None` if the session has ended.
    pub(crate) async fn call(&self, request: Request) -> Option<Call> {
        let (reply_sender, replies) = mpsc::channel(BACKLOG_MAX);
        let (id_sender, id) = oneshot::channel();
        let message = SessionRequest::Call {
            request: Box::new(request),
            replies: reply_sender,
            id: id_sender,
        };
        self.requests.send(message).ok()?;

        let id = id.await.ok()?;
        Some(Call { id, replies, is_finished: false, sender: self.clone() })
    }

    /// Runs `read` on the session's thread and returns its result; `None` if the session has ended.
    pub async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Session) -> T + Send + 'static,
    ) -> Option<T> {
        let (sender, result) = oneshot::channel();
        // The caller may have gone away.
        let read = Box::new(move |session: &Session| drop(sender.send(read(session))));
        self.requests.send(SessionRequest::Read(read)).ok()?;
        result.await.ok()
    }

    /// Queues a change to the session, such as a fault or a file, without waiting for it.
    pub fn act(&self, act: impl FnOnce(&mut Session) + Send + 'static) {
        // Ignored if the session has ended.
        drop(self.requests.send(SessionRequest::Mutate(Box::new(act))));
    }
}

impl Call {
    /// The next reply; `None` after the last one, or if the reader was too slow.
    pub(crate) async fn next(&mut self) -> Option<ExternalMessage> {
        let reply = self.replies.recv().await;
        self.is_finished |= reply.as_ref().is_none_or(is_last);
        reply
    }

    /// The session's ID for this call.
    #[must_use]
    pub(crate) fn id(&self) -> u64 {
        self.id
    }

    #[must_use]
    pub fn sender(&self) -> &SessionSender {
        &self.sender
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        if !self.is_finished {
            // Ignored if the session has ended.
            drop(self.sender.requests.send(SessionRequest::Cancel(self.id)));
        }
    }
}

/// Whether this reply completes its call.
fn is_last(reply: &ExternalMessage) -> bool {
    match &reply.response {
        CallAnswer::Outcome(Ok(response)) => match &response.payload {
            Payload::Watching => false,
            Payload::Stream(chunk) => chunk.exit_code.is_some(),
            _ => true,
        },
        CallAnswer::Outcome(Err(_)) | CallAnswer::WatchClosed(_) => true,
        CallAnswer::Watch(_) | CallAnswer::Forwarded { .. } => false,
        CallAnswer::Stream(chunk) => chunk.exit_code.is_some(),
    }
}

impl SessionReceiver {
    /// Handles all queued requests and delivers pending replies. Returns whether there was any
    /// request.
    pub fn pump(&mut self, session: &mut Session) -> bool {
        let mut handled = false;
        while let Ok(message) = self.requests.try_recv() {
            self.handle(message, session);
            handled = true;
        }
        self.deliver_replies(session);
        handled
    }

    /// Waits up to `timeout` for a request. `before` brings the session up to date before the
    /// request is handled. Returns `false` once all senders are dropped.
    pub(crate) fn wait(
        &mut self,
        session: &mut Session,
        timeout: Duration,
        before: impl FnOnce(&mut Session),
    ) -> bool {
        match self.requests.recv_timeout(timeout) {
            Ok(message) => {
                before(session);
                self.handle(message, session);
                self.pump(session);
                true
            }
            Err(RecvTimeoutError::Timeout) => {
                before(session);
                self.deliver_replies(session);
                true
            }
            Err(RecvTimeoutError::Disconnected) => false,
        }
    }

    fn handle(&mut self, message: SessionRequest, session: &mut Session) {
        match message {
            SessionRequest::Call { request, replies, id } => {
                let call = session.send_request(*request);
                self.callers.insert(call, replies);
                self.unanswered.insert(call, session.cluster().now());
                // The connection went away while the request waited in the channel.
                if id.send(call).is_err() {
                    self.cancel(call, session);
                }
            }
            SessionRequest::Cancel(call) => self.cancel(call, session),
            SessionRequest::Read(read) => read(session),
            SessionRequest::Mutate(act) => act(session),
        }
    }

    fn deliver_replies(&mut self, session: &mut Session) {
        for reply in session.take_external_messages() {
            let call = reply.call;
            self.unanswered.remove(&call);
            let Some(caller) = self.callers.get(&call) else { continue };
            let is_final = is_last(&reply);
            match caller.try_send(reply) {
                Ok(()) if is_final => drop(self.callers.remove(&call)),
                Ok(()) => {}
                // The reader has disconnected or is too slow.
                Err(_) => self.cancel(call, session),
            }
        }
    }

    fn cancel(&mut self, call: u64, session: &mut Session) {
        self.unanswered.remove(&call);
        if self.callers.remove(&call).is_some() {
            session.cancel_request(call);
        }
    }

    /// Whether any request or watch is open.
    #[must_use]
    pub(crate) fn has_callers(&self) -> bool {
        !self.callers.is_empty()
    }

    /// When a healthy cluster will have answered the latest request that has had no reply.
    pub(crate) fn answer_expected_by(&self) -> Option<SimTime> {
        self.unanswered.values().max().map(|sent| *sent + ANSWER_TIME)
    }

    /// Drops all queued requests and open calls; used when there is no session.
    pub fn reject_all(&mut self) {
        while self.requests.try_recv().is_ok() {}
        self.disconnect_all();
    }

    /// Ends all open calls, for example after a rewind has invalidated what clients have seen.
    pub fn disconnect_all(&mut self) {
        self.callers.clear();
        self.unanswered.clear();
    }
}
