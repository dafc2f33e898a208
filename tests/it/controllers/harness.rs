//! Test harness: a controller manager on a standalone API server, with a minimal fake scheduler and
//! kubelets.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_apiserver::Standalone;
use podlab_client::{
    Body, CallId, Component, Ctx, DeleteOptions, Effect, EffectBuffer, Identity, Incoming, Outcome,
    PatchType, Payload, Request, Subresource, User, Verb,
};
use podlab_controllers::{ControllerManager, Options};
use podlab_engine::{Agenda, CauseId, Seed, SimDuration, SimTime, Sort, Stream, Trace};
use podlab_model::core::{Node, NodeCondition, NodeStatus, PodCondition};
use podlab_model::decode::decode;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, time};
use serde_json::{Value, json};

use crate::harness::api_server;

/// One-way latency between the manager and the server.
const LATENCY: SimDuration = SimDuration::from_millis(2);

enum Scheduled {
    /// The number is the manager's incarnation.
    Request(u32, CallId, Box<Request>),
    Incoming(u32, Incoming),
    Kubelets,
}

pub(super) struct Harness {
    pub(super) server: Standalone,
    pub(super) manager: ControllerManager,
    agenda: Agenda<Scheduled>,
    effects: EffectBuffer,
    random: Stream,
    trace: Trace,
    identity: Identity,
    watches: BTreeMap<CallId, (u32, CallId)>,
    incarnation: u32,
    /// Nodes whose kubelet does not answer.
    pub(super) dead_nodes: Vec<&'static str>,
    /// Pods with this image never become ready.
    pub(super) broken_image: &'static str,
    pub(super) exited: Option<Arc<str>>,
    next_ip: u32,
}

impl Harness {
    /// A started controller manager that leads, and nodes `node-1` … with kubelets.
    pub(super) fn new(nodes: usize) -> Self {
        let user = User::new("system:kube-controller-manager", &[User::MASTERS]);
        let actor: Arc<str> = "kube-controller-manager".into();
        let identity = Identity {
            actor: actor.clone(),
            user: Arc::new(user),
            agent: actor,
            host: "master-1".into(),
        };
        let mut harness = Self {
            server: api_server(SimTime::ZERO),
            manager: ControllerManager::new(&Options::default()),
            agenda: Agenda::new(),
            effects: EffectBuffer::default(),
            random: Seed(1).stream("test"),
            trace: Trace::default(),
            identity,
            watches: BTreeMap::new(),
            incarnation: 0,
            dead_nodes: Vec::new(),
            broken_image: "broken",
            exited: None,
            next_ip: 1,
        };
        for number in 1..=nodes {
            harness.add_node(&format!("node-{number}"));
        }
        harness.agenda.push(SimTime::from_secs(1), Scheduled::Kubelets);
        harness.with_manager(|manager, ctx| manager.start(ctx));
        harness.run(3);
        assert!(harness.manager.leads(), "one candidate alone wins at once");
        harness
    }

    /// Replaces the manager with a fresh instance.
    pub(super) fn restart_manager(&mut self) {
        self.incarnation += 1;
        self.manager = ControllerManager::new(&Options::default());
        self.with_manager(|manager, ctx| manager.start(ctx));
    }

    fn add_node(&mut self, name: &str) {
        let mut node = Node::default();
        node.metadata.name = Some(name.into());
        let mut condition = NodeCondition {
            type_: "Ready".into(),
            status: "True".into(),
            ..NodeCondition::default()
        };
        let now = time::time(SimTime::ZERO);
        condition.last_heartbeat_time = Some(now.clone());
        condition.last_transition_time = Some(now);
        let conditions = ["MemoryPressure", "DiskPressure", "PIDPressure"].map(|kind| {
            NodeCondition { type_: kind.into(), status: "False".into(), ..condition.clone() }
        });
        let conditions = conditions.into_iter().chain([condition]).collect();
        node.status = Some(NodeStatus { conditions: Some(conditions), ..NodeStatus::default() });
        self.server.create(node);
    }

    pub(super) fn run(&mut self, seconds: u64) {
        self.run_for(SimDuration::from_secs(seconds));
    }

    pub(super) fn run_for(&mut self, duration: SimDuration) {
        let end = self.server.now() + duration;
        self.deliver_watches();
        while let Some((at, scheduled)) =
            self.agenda.next_at().filter(|at| *at <= end).and_then(|_| self.agenda.pop())
        {
            self.server.advance(at);
            self.dispatch(scheduled);
            self.deliver_watches();
        }
        self.server.advance(end);
        self.deliver_watches();
    }

    fn dispatch(&mut self, scheduled: Scheduled) {
        match scheduled {
            Scheduled::Request(incarnation, call_id, request) => {
                let (server_call_id, outcome) =
                    self.server.call_as("kube-controller-manager", *request);
                if let Ok(response) = &outcome
                    && matches!(response.payload, Payload::Watching)
                {
                    self.watches.insert(server_call_id, (incarnation, call_id));
                }
                let back = self.server.now() + LATENCY;
                self.agenda.push(
                    back,
                    Scheduled::Incoming(
                        incarnation,
                        Incoming::Response { ticket: call_id, outcome },
                    ),
                );
            }
            Scheduled::Incoming(incarnation, incoming) if incarnation == self.incarnation => {
                self.with_manager(|manager, ctx| manager.handle(incoming, ctx));
            }
            Scheduled::Incoming(..) => {}
            Scheduled::Kubelets => {
                self.sync_kubelets();
                self.agenda
                    .push(self.server.now() + SimDuration::from_secs(1), Scheduled::Kubelets);
            }
        }
    }

    fn deliver_watches(&mut self) {
        let at = self.server.now() + LATENCY;
        for (call_id, events) in self.server.take_watched() {
            if let Some((incarnation, call_id)) = self.watches.get(&call_id).copied() {
                self.agenda.push(
                    at,
                    Scheduled::Incoming(incarnation, Incoming::Watch { ticket: call_id, events }),
                );
            }
        }
        for (call_id, status) in self.server.take_closed() {
            if let Some((incarnation, call_id)) = self.watches.remove(&call_id) {
                self.agenda.push(
                    at,
                    Scheduled::Incoming(
                        incarnation,
                        Incoming::WatchClosed { ticket: call_id, status },
                    ),
                );
            }
        }
    }

    fn with_manager(&mut self, call: impl FnOnce(&mut ControllerManager, &mut Ctx<'_>)) {
        let now = self.server.now();
        let incarnation = self.incarnation;
        let random = &mut self.random;
        let trace = &mut self.trace;
        let identity = &self.identity;
        let effects = &mut self.effects;
        call(
            &mut self.manager,
            &mut Ctx { now, cause: CauseId::NONE, random, trace, identity, desk: effects },
        );
        for (_, effect) in self.effects.take() {
            match effect {
                Effect::Request(call_id, request) => self
                    .agenda
                    .push(now + LATENCY, Scheduled::Request(incarnation, call_id, request)),
                Effect::Tell(request) => self
                    .agenda
                    .push(now + LATENCY, Scheduled::Request(incarnation, CallId(0), request)),
                Effect::Timer(duration, timer) => self
                    .agenda
                    .push(now + duration, Scheduled::Incoming(incarnation, Incoming::Timer(timer))),
                Effect::Cancel(_) => {}
                Effect::Exit(message) => self.exited = Some(message),
            }
        }
    }

    /// One round of all kubelets and of the scheduler.
    fn sync_kubelets(&mut self) {
        let nodes: Vec<_> =
            self.list(Kind::Node, "").iter().map(|node| node.name().to_owned()).collect();
        let alive: Vec<_> = nodes
            .iter()
            .filter(|name| !self.dead_nodes.contains(&name.as_str()))
            .cloned()
            .collect();
        for name in &alive {
            self.renew_lease(name);
        }
        for (index, object) in self.list(Kind::Pod, "").into_iter().enumerate() {
            let Some(pod) = object.get::<Pod>().cloned() else { continue };
            let node = pod.node_name().to_owned();
            if node.is_empty() && !pod.metadata.is_terminating() && !alive.is_empty() {
                let request =
                    Standalone::request(Verb::Create, Kind::Pod, object.namespace(), object.name());
                let node: Arc<str> = alive[index % alive.len()].as_str().into();
                let _ =
                    self.server.call(request.part(Subresource::Binding).body(Body::Binding(node)));
            } else if alive.contains(&node) && pod.metadata.is_terminating() {
                let options =
                    DeleteOptions { grace_period_seconds: Some(0), ..DeleteOptions::default() };
                let request =
                    Standalone::request(Verb::Delete, Kind::Pod, object.namespace(), object.name());
                let _ = self.server.call(request.body(Body::Delete(options)));
            } else if alive.contains(&node) && pod.phase() == "Pending" {
                self.start_pod(&pod);
            }
        }
    }

    fn renew_lease(&mut self, node: &str) {
        let now = self.server.now();
        if !now.as_secs().is_multiple_of(10)
            && self.server.get(Kind::Lease, "kube-node-lease", node).is_some()
        {
            return;
        }
        let spec = json!({"spec": {"renewTime": time::micro_time(now)}});
        if self.server.get(Kind::Lease, "kube-node-lease", node).is_none() {
            let metadata = json!({"name": node, "namespace": "kube-node-lease"});
            self.apply(json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata}));
        }
        self.patch(Kind::Lease, "kube-node-lease", node, spec);
    }

    fn start_pod(&mut self, pod: &Arc<Pod>) {
        let mut pod = (**pod).clone();
        let ready = pod
            .spec
            .containers
            .iter()
            .all(|container| container.image.as_deref() != Some(self.broken_image));
        self.next_ip += 1;
        let now = time::time(self.server.now());
        let ip = format!("10.244.0.{}", self.next_ip);
        let status = pod.status_mut();
        status.phase = Some("Running".into());
        status.pod_ip = Some(ip);
        let condition = PodCondition {
            type_: "Ready".into(),
            status: if ready { "True" } else { "False" }.into(),
            last_transition_time: Some(now),
            ..PodCondition::default()
        };
        status.conditions.get_or_insert_default().retain(|condition| condition.type_ != "Ready");
        status.conditions.get_or_insert_default().push(condition);
        let request = Standalone::request(
            Verb::Patch,
            Kind::Pod,
            pod.metadata.namespace(),
            pod.metadata.name(),
        );
        self.server
            .call(request.part(Subresource::Status).body(Body::StatusOf(pod.into())))
            .expect("status is taken");
    }

    /// Creates the object.
    pub(super) fn apply(&mut self, manifest: Value) -> Object {
        let object = decode(manifest, &mut Vec::new()).expect("a test's manifest is right");
        self.server.create(object)
    }

    /// Sends a merge patch.
    pub(super) fn patch(&mut self, kind: Kind, namespace: &str, name: &str, patch: Value) {
        let request = Standalone::request(Verb::Patch, kind, namespace, name);
        self.server
            .call(request.body(Body::Patch(PatchType::Merge, patch)))
            .expect("a test patches what is there");
    }

    pub(super) fn delete(
        &mut self,
        kind: Kind,
        namespace: &str,
        name: &str,
        options: DeleteOptions,
    ) -> Outcome {
        self.server.call(
            Standalone::request(Verb::Delete, kind, namespace, name).body(Body::Delete(options)),
        )
    }

    pub(super) fn list(&mut self, kind: Kind, namespace: &str) -> Vec<Object> {
        match self
            .server
            .call(Standalone::request(Verb::List, kind, namespace, ""))
            .map(|response| response.payload)
        {
            Ok(Payload::List(list)) => list.items,
            other => panic!("no list: {other:?}"),
        }
    }

    /// The object as JSON; null when it is gone.
    pub(super) fn get(&self, kind: Kind, namespace: &str, name: &str) -> Value {
        self.server.get(kind, namespace, name).map_or(Value::Null, |object| object.to_value())
    }

    /// The events about objects of a kind as `Reason: message`, oldest first.
    pub(super) fn events(&mut self, kind: Kind) -> Vec<String> {
        let plain = |event: Value| {
            let text = |field: &str| event[field].as_str().unwrap_or_default().to_owned();
            // An event's name ends with its creation time in nanoseconds.
            let name = event["metadata"]["name"].as_str().unwrap_or_default().to_owned();
            let created = name.split('.').next_back().unwrap_or_default().to_owned();
            (created, format!("{}: {}", text("reason"), text("message")))
        };
        let events = self.list(Kind::Event, "").into_iter().map(|event| event.to_value());
        let about = |event: &Value| event["involvedObject"]["kind"] == kind.name();
        let mut events: Vec<_> = events.filter(about).map(plain).collect();
        events.stable_sort();
        events.into_iter().map(|(_, text)| text).collect()
    }

    /// The key of the only object of a kind in a namespace.
    pub(super) fn only_key(&mut self, kind: Kind, namespace: &str) -> ObjectKey {
        let all = self.list(kind, namespace);
        assert_eq!(all.len(), 1, "{kind}");
        all[0].key()
    }
}

pub(super) fn deployment(name: &str, replicas: i32, image: &str) -> Value {
    json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": "default"},
        "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": name}},
            "template": {"metadata": {"labels": {"app": name}},
                "spec": {"containers": [{"name": "app", "image": image}]}}}})
}
