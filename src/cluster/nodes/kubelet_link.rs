//! Connects each kubelet to its machine and to the API: messages, machine events, and proxied log,
//! exec and port-forward streams.

use std::sync::Arc;

use podlab_apiserver::{Body, CallId, Payload, Reason, Request, Status};
use podlab_client::{Ctx, Incoming, StreamChunk};
use podlab_engine::{CauseId, SimDuration};
use podlab_kubelet::{Host, Kubelet, StreamId};
use podlab_machine::{ContainerId, MachineEvent, MachineEventKind};

use crate::actor::ActorId;
use crate::control_plane::etcd_link::update_wake_if_earlier;
use crate::external::streams::StreamTarget;
use crate::index::NodeIndex;
use crate::monitoring::{heapster, metrics_server, prometheus};
use crate::networking::{addons, dns, kube_proxy, plugins};
use crate::signal::Signal;
use crate::state::Cluster;
use crate::storage;

/// The receiver of a kubelet stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StreamClient {
    pub actor: ActorId,
    pub call_id: CallId,
    /// Whether the first chunk has been sent.
    pub is_open: bool,
}

impl Cluster {
    pub(crate) fn call_kubelet(
        &mut self,
        node_index: NodeIndex,
        cause: CauseId,
        incoming: Option<Incoming>,
    ) {
        self.with_kubelet(node_index, cause, |kubelet, host, ctx| match incoming {
            Some(incoming) => kubelet.handle(incoming, host, ctx),
            None => kubelet.start(host, ctx),
        });
    }

    /// Calls a kubelet and applies the resulting effects.
    pub(crate) fn with_kubelet<R>(
        &mut self,
        index: NodeIndex,
        cause: CauseId,
        call: impl FnOnce(&mut Kubelet, &mut Host<'_>, &mut Ctx<'_>) -> R,
    ) -> R {
        let entry = &mut self.nodes[index];
        let id = entry.actor;
        let actor = &mut self.actors[id];
        let mut ctx = actor.context(self.now, cause, &mut self.trace);

        self.storage.volumes.disks.sync(&mut entry.machine);
        let mut host = Host { machine: &mut entry.machine, volumes: &mut self.storage.volumes };
        let result = call(&mut entry.kubelet, &mut host, &mut ctx);

        let streams = entry.kubelet.take_streams();
        let manifests_changed = entry.kubelet.take_manifests_changed();
        let is_shutdown_done = entry.kubelet.take_shutdown_done();

        self.apply_effects(id);
        if manifests_changed {
            self.sync_components_with_manifests(index);
        }
        if is_shutdown_done {
            let name = Arc::clone(&self.nodes[index].name);
            self.power_off(&name, cause);
        }
        for (stream, chunk) in streams {
            self.on_stream(index, stream, chunk);
        }
        self.schedule_machine_wake(index);
        result
    }

    pub(crate) fn schedule_machine_wake(&mut self, index: NodeIndex) {
        // First, because a container that is killed for podlab's limits leaves events.
        self.measure_if_due(index);

        let now = self.now;
        let entry = &self.nodes[index];
        let wanted = entry.machine.next_at().map(|at| at.max(now));
        // Check first, to avoid a needless copy of a node that is shared with a checkpoint.
        if wanted.is_none_or(|at| entry.wake_at.is_some_and(|scheduled| scheduled <= at)) {
            return;
        }
        if let Some(at) = update_wake_if_earlier(&mut self.nodes[index].wake_at, wanted) {
            self.agenda.push(at, Signal::MachineWake(index));
        }
    }

    pub(crate) fn on_machine_wake(&mut self, index: NodeIndex) {
        let now = self.now;
        if self.nodes[index].wake_at.is_none_or(|at| at > now) {
            return;
        }

        let entry = &mut self.nodes[index];
        entry.wake_at = None;
        if !entry.is_on {
            return;
        }

        self.storage.volumes.disks.sync(&mut entry.machine);
        let events = entry.machine.advance(now);
        let machine = &mut self.nodes[index].machine;
        podlab_machine::VolumePlugins::sync_disks(&mut self.storage.volumes, machine);

        let mut for_kubelet = Vec::new();
        for event in events {
            if let Some(event) = self.intercept_machine_event(index, event) {
                for_kubelet.push(event);
            }
        }

        let actor = &self.actors[self.nodes[index].actor];
        if actor.is_up && !for_kubelet.is_empty() {
            self.with_kubelet(index, CauseId::NONE, |kubelet, host, ctx| {
                kubelet.on_machine(for_kubelet, host, ctx)
            });
        }

        // Somebody who is logged in may have edited a manifest or a certificate.
        if self.ssh.has_any_on(index) {
            self.notice_changed_files(index);
        }

        self.schedule_machine_wake(index);
    }

    /// Consumes network events and returns those that the kubelet must see.
    fn intercept_machine_event(
        &mut self,
        index: NodeIndex,
        event: MachineEvent,
    ) -> Option<MachineEvent> {
        match event.what {
            MachineEventKind::Outgoing { request, sandbox, what } => {
                self.on_outgoing(index, sandbox, request, what, event.cause);
                None
            }
            MachineEventKind::SocketDone { socket, ref outcome, .. } => {
                let Some(origin) = self.nodes[index].sockets.remove(&socket) else {
                    return Some(event);
                };
                self.on_socket_done(index, origin, outcome.clone());
                None
            }
            MachineEventKind::ContainerStarted { container } => {
                self.on_container_started(index, container, event.cause);
                Some(event)
            }
            MachineEventKind::ContainerExited { container, .. } => {
                self.on_container_exited(index, container, event.cause);
                Some(event)
            }
            MachineEventKind::ExecOutput { exec, .. }
            | MachineEventKind::ExecFinished { exec, .. }
            | MachineEventKind::ExecFailed { exec, .. } => {
                self.on_ssh_event(index, exec, &event.what);
                Some(event)
            }
            MachineEventKind::NotModelled { container, ref note } => {
                let name = format!("podlab on {}", self.nodes[index].name);
                let status = self.nodes[index].machine.container_status(container);
                let object = status.map_or_else(String::new, |status| status.name.to_string());
                self.record(event.cause, &name, "note", &object, note);
                Some(event)
            }
            _ => Some(event),
        }
    }

    /// Starts the logic of an add-on if the container runs a known component.
    fn on_container_started(&mut self, node: NodeIndex, container: ContainerId, cause: CauseId) {
        match self.nodes[node].machine.component_of(container) {
            Some(metrics_server::COMPONENT) => self.start_metrics_server(node, container, cause),
            Some(heapster::COMPONENT) => self.start_heapster(node, container),
            Some(prometheus::COMPONENT) => self.start_prometheus(node, container),
            Some(kube_proxy::COMPONENT) => self.on_kube_proxy_started(node, container),
            Some(name) if addons::COMPONENTS.contains(&name) || dns::COMPONENTS.contains(&name) => {
                let name = name.to_owned();
                self.start_network_addon(node, container, &name, cause);
            }
            Some(name) if storage::COMPONENTS.contains(&name) => {
                self.start_storage_addon(node, container, cause)
            }
            Some(name) if plugins::COMPONENTS.contains(&name) => {
                self.on_plugin_started(node, container, cause)
            }
            _ => {}
        }
    }

    /// Proxies a streaming request from the API server to a kubelet.
    pub(crate) fn proxy_to_kubelet(
        &mut self,
        actor: ActorId,
        call_id: CallId,
        node: &str,
        cause: CauseId,
        delay: SimDuration,
    ) {
        let request = self
            .control_plane
            .open_requests
            .get(actor, call_id)
            .and_then(|open| open.request.clone());
        let (Some(request), Some(index)) = (request, self.nodes.find(node)) else {
            return self.reject_stream(actor, call_id, &format!("no such host {node}"), delay);
        };

        let is_up = self.nodes[index].is_on && self.actors[self.nodes[index].actor].is_up;
        if !is_up || self.is_partitioned(node) {
            // Source of the text: the API server's dialer, as kubectl shows it for a node that does
            // not answer.
            let text = format!(
                "Get \"https://{node}:10250/\": dial tcp {node}:10250: connect: connection refused"
            );
            return self.reject_stream(actor, call_id, &text, delay);
        }

        let stream = StreamId::of(actor.0, call_id.0);
        self.nodes[index].streams.insert(stream, StreamClient { actor, call_id, is_open: false });
        self.external.register_stream(
            actor,
            call_id,
            StreamTarget { node_index: index, stream, sandbox: None },
        );

        match self.start_stream(index, (actor, call_id), stream, &request, cause) {
            Ok(None) => {}
            Ok(Some(chunk)) => self.on_stream(index, stream, Ok(chunk)),
            Err(text) => {
                self.nodes[index].streams.remove(&stream);
                self.reject_stream(actor, call_id, &text, delay);
            }
        }
    }

    /// Starts a log, exec, attach or port-forward stream. Returns the first chunk if it is
    /// available immediately.
    fn start_stream(
        &mut self,
        index: NodeIndex,
        (actor, call_id): (ActorId, CallId),
        stream: StreamId,
        request: &Request,
        cause: CauseId,
    ) -> Result<Option<StreamChunk>, String> {
        match &request.body {
            Body::Exec(options) | Body::Attach(options) if request.options.dry_run => {
                let entry = &self.nodes[index];
                let checked = entry.kubelet.can_exec(
                    &request.namespace,
                    &request.name,
                    options,
                    &entry.machine,
                );
                checked.map(|()| Some(StreamChunk { exit_code: Some(0), ..StreamChunk::default() }))
            }
            Body::Exec(options) => self
                .with_kubelet(index, cause, |kubelet, host, ctx| {
                    kubelet.exec(stream, &request.namespace, &request.name, options, host, ctx)
                })
                .map(|()| options.live.then(StreamChunk::default)),
            Body::Attach(options) => self
                .with_kubelet(index, cause, |kubelet, host, ctx| {
                    kubelet.attach(stream, &request.namespace, &request.name, options, host, ctx)
                })
                .map(|()| Some(StreamChunk::default())),
            Body::PortForward => self.nodes[index]
                .kubelet
                .forward(&request.namespace, &request.name)
                .map(|sandbox| {
                    self.external.register_stream(
                        actor,
                        call_id,
                        StreamTarget { node_index: index, stream, sandbox: Some(sandbox) },
                    );
                    Some(StreamChunk::default())
                }),
            Body::Log(options) if options.follow => self
                .with_kubelet(index, cause, |kubelet, host, ctx| {
                    kubelet.follow(stream, &request.namespace, &request.name, options, host, ctx)
                })
                .map(|text| {
                    Some(StreamChunk { stdout: text.into_bytes().into(), ..StreamChunk::default() })
                }),
            Body::Log(options) => {
                let entry = &self.nodes[index];
                let text = entry.kubelet.logs(
                    &request.namespace,
                    &request.name,
                    options,
                    &entry.machine,
                    self.now,
                );
                text.map(|text| {
                    let stdout = text.into_bytes().into();
                    Some(StreamChunk { stdout, exit_code: Some(0), ..StreamChunk::default() })
                })
            }
            _ => Err("the request carries no options".to_owned()),
        }
    }

    fn reject_stream(&mut self, actor: ActorId, call_id: CallId, text: &str, delay: SimDuration) {
        self.control_plane.open_requests.remove(actor, call_id);
        // Kubelet errors reach the client as a generic BadRequest.
        let outcome = Err(Box::new(Status::new(400, Reason::BadRequest, text)));
        self.deliver(actor, CauseId::NONE, Incoming::Response { ticket: call_id, outcome }, delay);
    }

    /// Forwards a chunk of kubelet output to its client.
    fn on_stream(
        &mut self,
        index: NodeIndex,
        stream: StreamId,
        chunk: Result<StreamChunk, String>,
    ) {
        let Some(client) = self.nodes[index].streams.get(&stream).copied() else { return };
        let delay =
            self.latency(&self.nodes[index].name, &self.actors[client.actor].identity.host) * 2;
        let chunk = match chunk {
            Ok(chunk) => chunk,
            Err(text) => {
                self.nodes[index].streams.remove(&stream);
                return self.reject_stream(client.actor, client.call_id, &text, delay);
            }
        };

        let is_last = chunk.exit_code.is_some();
        if is_last {
            self.nodes[index].streams.remove(&stream);
            self.control_plane.open_requests.remove(client.actor, client.call_id);
        } else if let Some(client) = self.nodes[index].streams.get_mut(&stream) {
            client.is_open = true;
        }

        let incoming = if client.is_open || !is_last {
            Incoming::Stream { ticket: client.call_id, chunk }
        } else {
            // A stream of a single chunk is sent as the response itself.
            Incoming::Response {
                ticket: client.call_id,
                outcome: Ok(Payload::Stream(chunk).into()),
            }
        };
        self.deliver(client.actor, CauseId::NONE, incoming, delay);
    }
}
