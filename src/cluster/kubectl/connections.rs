//! The API connections of the kubectl and helm processes that run on machines.

use std::sync::Arc;

use podlab_apiserver::CallId;
use podlab_client::{Incoming, Timer};
use podlab_engine::{CauseId, SimDuration, SimTime, SortedMap};
use podlab_kubectl::connection::{FromServer, RemoteInput, ToServer};
use podlab_kubectl::{Defaults, Reply};
use podlab_kubelet::{StreamId, StreamInput};
use podlab_machine::cri::Message;

use super::Kubectl;
use super::dial::Dialer;
use super::refused::{CommandLog, Runner};
use super::request_ids::RequestIds;
use super::requests::Waiting;
use crate::actor::{ActorId, Role};
use crate::channels::Peer;
use crate::state::Cluster;
use crate::workstation::Session;

/// How long kubectl takes to start in a cluster with a profile; podlab's own figure. Scripts rely on
/// it: they wait for the Pods of a Deployment in the line after the one that creates it.
const START_TIME: SimDuration = SimDuration::from_millis(150);
/// How long it takes in other clusters, if it follows another command at once. That is enough for
/// a controller to answer the first, as by giving a new ResourceQuota its status.
const SHORT_START_TIME: SimDuration = SimDuration::from_millis(20);
/// The purpose of its timer, apart from those in `requests`.
const START_DUE: u16 = 100;

#[derive(Clone, Debug, Default)]
pub(crate) struct Connections {
    pub(super) open: SortedMap<Peer, Connection>,
    peers: SortedMap<ActorId, Peer>,
    /// The actors of processes that have exited. They serve again, so that a loop of commands does
    /// not make the cluster grow.
    idle: Vec<ActorId>,
    last_closed_at: Option<SimTime>,
}

#[derive(Clone, Debug)]
pub(super) struct Connection {
    pub(super) actor: ActorId,
    /// The start of the command.
    pub(super) cause: CauseId,
    pub(super) requests: RequestIds,
    /// The error is why the process has no server.
    pub(super) dialer: Result<Arc<Dialer>, String>,
    pub(super) waiting: Waiting,
    /// Only for the commands of the learner, and of the programs in Pods.
    pub(super) log: Option<CommandLog>,
}

impl Kubectl {
    pub(super) fn connection(&mut self, peer: Peer) -> &mut Connection {
        self.connections.open.get_mut(&peer).expect("only open connections are served")
    }

    /// The start of the command that has this connection.
    pub(crate) fn cause_of(&self, peer: Peer) -> CauseId {
        self.connections.open[&peer].cause
    }
}

impl Cluster {
    pub(crate) fn on_api_message(&mut self, peer: Peer, message: ToServer, cause: CauseId) {
        if let ToServer::Connect { program, line } = message {
            return self.open_api_connection(peer, program, &line, cause);
        }

        let Some(connection) = self.kubectl.connections.open.get(&peer) else { return };
        let Connection { actor, cause, .. } = *connection;
        match message {
            ToServer::Connect { .. } => unreachable!("it was handled above"),
            ToServer::Destination(destination) => {
                let dialer = destination.map(|destination| Arc::new(Dialer::new(destination)));
                self.kubectl.connection(peer).dialer = dialer;
            }
            ToServer::Request { id, request } => self.send_api_request(peer, id, *request),
            ToServer::Document { id, uri, credentials } => {
                self.get_api_document(peer, id, &uri, credentials)
            }
            ToServer::Tunnel { id, tunnel } => self.open_tunnel(peer, id, *tunnel, cause),
            ToServer::Exit { code, error } => self.note_command_exit(peer, code, &error),
            ToServer::Cancel { id } => {
                if let Some(call_id) = connection.requests.call_of(id) {
                    self.close_stream(StreamId::of(actor.0, call_id.0), cause);
                    self.transport().cancel(actor, call_id);
                }
            }
            ToServer::Input { id, input } => {
                if let Some(call_id) = connection.requests.call_of(id) {
                    self.send_remote_input(actor, call_id, input, cause);
                }
            }
        }
    }

    fn open_api_connection(&mut self, peer: Peer, program: &str, line: &str, parent: CauseId) {
        let actor = self.kubectl.connections.idle.pop().unwrap_or_else(|| {
            let groups = ["system:masters"];
            self.add_actor(Role::ApiClient, "kubectl", "kubectl", "", "kubernetes-admin", &groups)
        });
        self.actors[actor].identity.actor = program.into();
        self.actors[actor].identity.host = peer.machine.host_name(&self.nodes).into();
        self.actors[actor].is_up = true;

        let is_shown = !podlab_kubectl::commands::is_completion(line);
        let cause =
            if is_shown { self.record_command(peer, parent, program, line) } else { parent };
        let session = self.workstation_session(peer);
        let script = if let Some(Session::Script(number)) = session {
            self.workstation().script(number)
        } else {
            None
        };
        let is_learners = is_shown
            && !script.is_some_and(|it| it.is_podlabs)
            && self.is_on_workstation(peer)
            && !session.is_some_and(Session::is_of_scenario);
        let runner = if is_learners { Some(Runner::Learner) } else { self.runner_in_pod(peer) };
        let connections = &mut self.kubectl.connections;
        let connection = Connection {
            actor,
            cause,
            requests: RequestIds::default(),
            dialer: Err("no configuration has been provided".to_owned()),
            waiting: Waiting::default(),
            log: runner.map(|runner| CommandLog::new(runner, program, line)),
        };
        connections.open.insert(peer, connection);
        connections.peers.insert(actor, peer);

        let is_in_shell = !session.is_some_and(Session::is_invocation);
        match self.start_time().filter(|_| is_shown && is_in_shell && program == "kubectl") {
            Some(delay) => {
                self.deliver(actor, cause, Incoming::Timer(Timer::new(START_DUE, 0)), delay);
            }
            None => self.confirm_api_connection(peer),
        }
    }

    fn start_time(&self) -> Option<SimDuration> {
        if self.spec.profile.is_some() {
            return Some(START_TIME);
        }

        let last_closed_at = self.kubectl.connections.last_closed_at?;
        (self.now() < last_closed_at + SHORT_START_TIME).then_some(SHORT_START_TIME)
    }

    fn confirm_api_connection(&mut self, peer: Peer) {
        let defaults = Defaults {
            client_version: self.spec.release(None),
            server_version: self.control_plane.served_version(),
            ..Defaults::admin()
        };
        self.send_to(peer, Message::new(FromServer::Connected(defaults)));
    }

    pub(crate) fn close_api_connection(&mut self, peer: Peer) {
        let Some(connection) = self.kubectl.connections.open.remove(&peer) else { return };
        let Connection { actor, cause, .. } = connection;

        for call_id in connection.requests.calls() {
            // Only a request that the server passed on to a kubelet is kept with its body.
            let open = self.control_plane.open_requests.get(actor, call_id);
            if open.is_some_and(|open| open.request.is_some()) {
                self.close_stream(StreamId::of(actor.0, call_id.0), cause);
            }
        }

        self.transport().stop_actor(actor);
        self.kubectl.connections.peers.remove(&actor);
        self.kubectl.connections.idle.push(actor);
        self.kubectl.connections.last_closed_at = Some(self.now());
    }

    /// Passes an answer of the API on to the process that waits for it.
    pub(crate) fn call_api_client(&mut self, actor: ActorId, incoming: Option<Incoming>) {
        let connections = &self.kubectl.connections;
        let (Some(&peer), Some(incoming)) = (connections.peers.get(&actor), incoming) else {
            return;
        };
        if matches!(incoming, Incoming::Timer(Timer { purpose: START_DUE, .. })) {
            return self.confirm_api_connection(peer);
        }

        match self.reply_for(peer, incoming) {
            Some(Reply::Response { id, outcome }) if self.tools.contains_key(&peer) => {
                self.advance_tool(peer, |run, link| run.on_response(id, outcome, link))
            }
            Some(reply) => self.send_to(peer, Message::new(FromServer::Reply(reply))),
            None => {}
        }
    }

    fn send_remote_input(
        &mut self,
        actor: ActorId,
        call_id: CallId,
        input: RemoteInput,
        cause: CauseId,
    ) {
        let input = match input {
            RemoteInput::Bytes(bytes) => StreamInput::Bytes(bytes),
            RemoteInput::End => StreamInput::Eof,
            RemoteInput::Resize { columns, rows } => StreamInput::Resize(columns, rows),
        };

        let stream = StreamId::of(actor.0, call_id.0);
        if let Some(node) = self.nodes.with_stream(stream) {
            self.write_to_stream(node, stream, &input, cause);
        }
    }

    /// Tells the kubelet behind a stream that its client has gone.
    pub(super) fn close_stream(&mut self, stream: StreamId, cause: CauseId) {
        if let Some(node) = self.nodes.with_stream(stream) {
            self.write_to_stream(node, stream, &StreamInput::Closed, cause);
            self.nodes[node].streams.remove(&stream);
        }
    }
}
