//! External API clients such as the real kubectl, k9s or a client library. Their requests arrive as
//! inputs and go through the load balancer; responses are queued here until the owner of the
//! connection fetches them.

pub mod streams;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::flow_control::Classification;
use podlab_apiserver::server::CauseDetail;
use podlab_apiserver::{
    CallId, Credentials, Outcome, Request, Status, StreamChunk, Verb, WatchEvent,
};
use podlab_client::Incoming;
use podlab_engine::{CauseId, SimTime, SortedMap};
use podlab_kubelet::StreamInput;
use podlab_model::Kind;
use podlab_model::jwt::Key;

use crate::actor::{ActorId, Role};
use crate::control_plane::open_requests::OpenRequests;
use crate::external::streams::{ForwardOutcome, StreamTarget};
use crate::state::Cluster;
use crate::timeline::Timeline;

/// Limit on distinct user agents; further ones share the name `client`.
const AGENTS_MAX: usize = 64;

/// A message for an external client.
#[derive(Clone, Debug)]
pub struct ExternalMessage {
    /// The client's number for the request.
    pub call: u64,
    /// Delivery time.
    pub at: SimTime,
    pub response: ExternalResponse,
}

/// The response to an external request, or a later part of its stream.
#[derive(Clone, Debug)]
pub enum ExternalResponse {
    Outcome(Outcome),
    /// Events of the watch, oldest first.
    Watch(Vec<WatchEvent>),
    /// The watch has ended, with an error event if there is one.
    WatchClosed(Option<Box<Status>>),
    /// A chunk of a log or of a command's output.
    Stream(StreamChunk),
    /// The outcome of a port-forward connection.
    Forwarded {
        connection: u32,
        outcome: ForwardOutcome,
    },
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ExternalClients {
    /// Actors by user agent.
    agents: SortedMap<String, ActorId>,
    /// The client's number for each open request.
    calls: SortedMap<(ActorId, CallId), u64>,
    /// The reverse of `calls`.
    call_ids: SortedMap<u64, (ActorId, CallId)>,
    /// Open streams, by the client's request number.
    streams: SortedMap<u64, StreamTarget>,
    outbox: Vec<ExternalMessage>,
}

impl ExternalClients {
    /// Queues a message for an external client.
    pub(crate) fn deliver(
        &mut self,
        actor: ActorId,
        incoming: Option<Incoming>,
        open: &OpenRequests,
        now: SimTime,
    ) {
        let (call_id, response) = match incoming {
            Some(Incoming::Response { ticket: call_id, outcome }) => {
                (call_id, ExternalResponse::Outcome(outcome))
            }
            Some(Incoming::Watch { ticket: call_id, events }) => {
                (call_id, ExternalResponse::Watch(events))
            }
            Some(Incoming::WatchClosed { ticket: call_id, status }) => {
                (call_id, ExternalResponse::WatchClosed(status))
            }
            Some(Incoming::Stream { ticket: call_id, chunk }) => {
                (call_id, ExternalResponse::Stream(chunk))
            }
            Some(Incoming::Timer(_)) | None => return,
        };

        let Some(&call) = self.calls.get(&(actor, call_id)) else { return };
        let is_last = match &response {
            // A watch or stream stays open after its first response.
            ExternalResponse::Outcome(_) => open.get(actor, call_id).is_none(),
            ExternalResponse::Watch(_) => false,
            ExternalResponse::WatchClosed(_) => true,
            ExternalResponse::Stream(chunk) => chunk.exit_code.is_some(),
            ExternalResponse::Forwarded { .. } => false,
        };

        if is_last {
            self.calls.remove(&(actor, call_id));
            self.call_ids.remove(&call);
            self.streams.remove(&call);
        }

        self.outbox.push(ExternalMessage { call, at: now, response });
    }

    pub(crate) fn stream_target(&self, call: u64) -> Option<StreamTarget> {
        self.streams.get(&call).copied()
    }

    /// Records which kubelet serves a call. Does nothing for calls that are not external.
    pub(crate) fn register_stream(
        &mut self,
        actor: ActorId,
        call_id: CallId,
        stream_target: StreamTarget,
    ) {
        if let Some(call) = self.calls.get(&(actor, call_id)) {
            self.streams.insert(*call, stream_target);
        }
    }
}

impl Cluster {
    pub(crate) fn on_external_request(&mut self, call: u64, request: Request) {
        let actor = self.external_actor(&request.agent);
        let cause = cause_of_call(&request, &mut self.timeline());
        let call_id = self.transport().send_as(actor, cause, request);
        self.external.calls.insert((actor, call_id), call);
        self.external.call_ids.insert(call, (actor, call_id));
    }

    /// Cancels a request whose client has disconnected.
    pub(crate) fn on_external_hangup(&mut self, call: u64) {
        let Some((actor, call_id)) = self.external.call_ids.remove(&call) else { return };
        // The kubelet is told first, while the stream can still be found.
        self.on_stream_input(call, &StreamInput::Closed);
        if let Some(stream_target) = self.external.streams.remove(&call) {
            self.nodes[stream_target.node_index].streams.remove(&stream_target.stream);
        }
        self.external.calls.remove(&(actor, call_id));
        self.transport().cancel(actor, call_id);
    }

    /// The key with which the API servers sign and verify ServiceAccount tokens.
    #[must_use]
    pub fn signing_key(&self) -> Key {
        crate::boot::signing_key(&self.spec, self.seed)
    }

    /// Runs the authorizers; `None` if no API server is running.
    #[must_use]
    pub fn authorize(
        &self,
        credentials: &Credentials,
        attributes: &Attributes<'_>,
    ) -> Option<Result<(), Box<Status>>> {
        self.control_plane.authorize(credentials, attributes, self.now)
    }

    /// The FlowSchema and priority level that a request is assigned to.
    #[must_use]
    pub fn classify_request(
        &self,
        credentials: &Credentials,
        attributes: &Attributes<'_>,
    ) -> Option<Classification> {
        self.control_plane.classify(credentials, attributes, self.now)
    }

    pub fn take_external_messages(&mut self) -> Vec<ExternalMessage> {
        std::mem::take(&mut self.external.outbox)
    }

    /// Whether any external request is still open.
    #[must_use]
    pub fn has_open_calls(&self) -> bool {
        !self.external.call_ids.is_empty()
    }

    /// The actor that stands for all clients with this user agent.
    fn external_actor(&mut self, agent: &str) -> ActorId {
        let known = &self.external.agents;
        let agent =
            if known.contains_key(agent) || known.len() < AGENTS_MAX { agent } else { "client" };
        if let Some(id) = self.external.agents.get(agent) {
            return *id;
        }

        let id = self.add_actor(Role::External, &format!("{agent} (outside)"), agent, "", "", &[]);
        self.actors[id].is_up = true;
        self.external.agents.insert(agent.to_owned(), id);
        id
    }
}

/// Records a mutating request as a cause. Reads would flood the trace.
fn cause_of_call(request: &Request, timeline: &mut Timeline<'_>) -> CauseId {
    if matches!(request.verb, Verb::Get | Verb::List | Verb::Watch) {
        return CauseId::NONE;
    }

    let actor_name = format!("{} (outside)", request.agent);
    let object = request.key().path();
    let user = request.impersonate.as_ref().unwrap_or(&request.user);
    let text = if user.name.is_empty() { String::new() } else { format!("as {}", user.name) };

    // The detail lets the trace screen hide heartbeats.
    if request.verb == Verb::Update && request.kind == Kind::Lease {
        let detail = CauseDetail::LeaseRenewed;
        return timeline.record_input(&actor_name, &object, &text, detail);
    }
    timeline.record(CauseId::NONE, &actor_name, request.verb.as_str(), &object, &text)
}
