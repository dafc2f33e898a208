//! Carries the log, exec, attach and port-forward streams between a kubelet and its clients.

use podlab_apiserver::{Body, CallId, Payload, Request};
use podlab_client::{Incoming, StreamChunk};
use podlab_engine::CauseId;
use podlab_kubelet::{StreamId, StreamInput};

use crate::actor::ActorId;
use crate::control_plane::transport::OpenCall;
use crate::external::streams::StreamTarget;
use crate::index::NodeIndex;
use crate::state::Cluster;

/// The receiver of a kubelet stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StreamClient {
    pub actor: ActorId,
    pub call_id: CallId,
    /// Whether the first chunk has been sent.
    pub is_open: bool,
}

impl Cluster {
    /// Proxies a streaming request from the API server to a kubelet.
    pub(crate) fn proxy_to_kubelet(&mut self, call: OpenCall, node: &str) {
        let OpenCall { actor, id: call_id, delay, .. } = call;
        let open = self.control_plane.open_requests.get(actor, call_id);
        let request = open.and_then(|open| open.request.clone());
        let (Some(request), Some(index)) = (request, self.nodes.find(node)) else {
            return self.transport().reject_stream(
                actor,
                call_id,
                &format!("no such host {node}"),
                delay,
            );
        };

        if !self.is_kubelet_reachable(index) {
            // Source of the text: the API server's dialer, as kubectl shows it for a node that does
            // not answer.
            let text = format!(
                "Get \"https://{node}:10250/\": dial tcp {node}:10250: connect: connection refused"
            );
            return self.transport().reject_stream(actor, call_id, &text, delay);
        }

        // The kubelet may write to the stream at once, so its client is registered first.
        let stream = StreamId::of(actor.0, call_id.0);
        let target = StreamTarget { node_index: index, stream, sandbox: None };
        self.nodes[index].streams.insert(stream, StreamClient { actor, call_id, is_open: false });
        self.external.register_stream(actor, call_id, target);

        match self.start_stream(call, target, &request) {
            Ok(None) => {}
            Ok(Some(chunk)) => self.on_stream(index, stream, Ok(chunk)),
            Err(text) => {
                self.nodes[index].streams.remove(&stream);
                self.transport().reject_stream(actor, call_id, &text, delay);
            }
        }
    }

    /// Starts a stream. Returns the first chunk if it is available immediately; an empty one tells
    /// the client that the stream is open.
    fn start_stream(
        &mut self,
        call: OpenCall,
        target: StreamTarget,
        request: &Request,
    ) -> Result<Option<StreamChunk>, String> {
        let StreamTarget { node_index: index, stream, .. } = target;
        let Request { namespace, name, .. } = request;
        let node = &self.nodes[index];

        let mut first = StreamChunk::default();
        match &request.body {
            Body::Exec(options) | Body::Attach(options) if request.options.dry_run => {
                node.kubelet.can_exec(namespace, name, options, &node.machine)?;
                first.exit_code = Some(0);
            }
            Body::Exec(options) => {
                self.with_kubelet(index, call.cause, |kubelet, host, ctx| {
                    kubelet.exec(stream, namespace, name, options, host, ctx)
                })?;
                if !options.live {
                    return Ok(None);
                }
            }
            Body::Attach(options) => {
                self.with_kubelet(index, call.cause, |kubelet, host, ctx| {
                    kubelet.attach(stream, namespace, name, options, host, ctx)
                })?;
            }
            Body::PortForward => {
                let sandbox = Some(node.kubelet.forward(namespace, name)?);
                self.external.register_stream(
                    call.actor,
                    call.id,
                    StreamTarget { sandbox, ..target },
                );
            }
            Body::Log(options) if options.follow => {
                let text = self.with_kubelet(index, call.cause, |kubelet, host, ctx| {
                    kubelet.follow(stream, namespace, name, options, host, ctx)
                })?;
                first.stdout = text.into_bytes().into();
            }
            Body::Log(options) => {
                let text = node.kubelet.logs(namespace, name, options, &node.machine, self.now)?;
                first.stdout = text.into_bytes().into();
                first.exit_code = Some(0);
            }
            _ => return Err("the request carries no options".to_owned()),
        }
        Ok(Some(first))
    }

    /// Forwards a chunk of kubelet output to its client.
    pub(super) fn on_stream(
        &mut self,
        index: NodeIndex,
        stream: StreamId,
        chunk: Result<StreamChunk, String>,
    ) {
        let Some(client) = self.nodes[index].streams.get(&stream).copied() else { return };
        let delay = self
            .networking
            .fabric
            .latency(&self.nodes[index].name, &self.actors[client.actor].identity.host)
            * 2;
        let chunk = match chunk {
            Ok(chunk) => chunk,
            Err(text) => {
                self.nodes[index].streams.remove(&stream);
                return self.transport().reject_stream(client.actor, client.call_id, &text, delay);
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

    /// Passes input to the kubelet; drops it if the kubelet is unreachable.
    pub(crate) fn write_to_stream(
        &mut self,
        node_index: NodeIndex,
        stream: StreamId,
        input: &StreamInput,
        cause: CauseId,
    ) {
        if self.is_kubelet_reachable(node_index) {
            self.with_kubelet(node_index, cause, |kubelet, host, ctx| {
                kubelet.write_input(stream, input, host, ctx)
            });
        }
    }

    pub(crate) fn is_kubelet_reachable(&self, node_index: NodeIndex) -> bool {
        let entry = &self.nodes[node_index];
        entry.is_on && self.actors[entry.actor].is_up && !self.is_partitioned(&entry.name)
    }
}
