//! Test harness: a kubelet with a simulated machine and volumes, and a minimal fake API server.

mod actions;
mod api;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{
    CallId, Ctx, Effect, EffectBuffer, Identity, Incoming, User, WatchEvent, WatchEventKind,
};
use podlab_engine::{Agenda, CauseId, Seed, SimDuration, SimTime, Stream, Trace};
use podlab_kubelet::{Host, Kubelet, KubeletConfig, KubeletConfiguration};
use podlab_machine::{Catalogue, Machine, MachineConfig};
use podlab_model::{Kind, Meta, Object, ObjectKey, yaml};
use podlab_storage::VolumeBackend;

/// A round trip to the API.
const ROUND_TRIP: SimDuration = SimDuration::from_millis(5);

/// Kind, namespace and field selector of a watch.
type Watch = (Kind, Arc<str>, Option<Arc<str>>);

enum Scheduled {
    Incoming(CauseId, Incoming),
    ObjectChanged(Option<Object>, WatchEventKind),
}

/// One node and its fake API server.
pub(super) struct World {
    pub(super) kubelet: Kubelet,
    pub(super) machine: Machine,
    pub(super) volumes: VolumeBackend,
    pub(super) trace: Trace,
    pub(super) now: SimTime,
    pub(super) objects: BTreeMap<ObjectKey, Object>,
    /// Events and status updates, one line each: `12.345 Normal Pulled Container image …`.
    pub(super) timeline: Vec<String>,
    pub(super) is_api_up: bool,
    effects: EffectBuffer,
    random: Stream,
    identity: Identity,
    agenda: Agenda<Scheduled>,
    watches: BTreeMap<CallId, Watch>,
    revision: u64,
}

impl World {
    /// A registered, ready node with busybox preloaded.
    pub(super) fn new() -> Self {
        Self::with_config("")
    }

    /// Like `new`, with a KubeletConfiguration in YAML.
    pub(super) fn with_config(configuration: &str) -> Self {
        let mut config = KubeletConfig::new("node-1", [192, 168, 56, 11].into());
        if let Some(document) = yaml::read("config.yaml", configuration).unwrap().pop() {
            let configuration: KubeletConfiguration =
                podlab_model::from_value(document.value).unwrap();
            config.settings = Arc::new(configuration.settings().unwrap());
        }
        let mut machine =
            Machine::new(MachineConfig::worker("node-1"), Arc::new(Catalogue::built_in().unwrap()));
        machine.preload_image("busybox:1.36").unwrap();
        let user = User::new("system:node:node-1", &["system:nodes"]);
        let identity = Identity {
            actor: "kubelet node-1".into(),
            user: Arc::new(user),
            agent: "kubelet".into(),
            host: "node-1".into(),
        };
        let mut world = Self {
            kubelet: Kubelet::new(config),
            machine,
            volumes: VolumeBackend::default(),
            trace: Trace::default(),
            now: SimTime::from_secs(1),
            objects: BTreeMap::new(),
            timeline: Vec::new(),
            is_api_up: true,
            effects: EffectBuffer::default(),
            random: Seed(1).stream("kubelet node-1"),
            identity,
            agenda: Agenda::new(),
            watches: BTreeMap::new(),
            revision: 1,
        };
        world.with_kubelet(CauseId::NONE, |kubelet, host, ctx| kubelet.start(host, ctx));
        world.run_for(5);
        world.timeline.clear();
        world
    }

    fn with_kubelet(
        &mut self,
        cause: CauseId,
        act: impl FnOnce(&mut Kubelet, &mut Host<'_>, &mut Ctx<'_>),
    ) {
        let mut ctx = Ctx {
            now: self.now,
            cause,
            random: &mut self.random,
            trace: &mut self.trace,
            identity: &self.identity,
            desk: &mut self.effects,
        };
        let mut host = Host { machine: &mut self.machine, volumes: &mut self.volumes };
        act(&mut self.kubelet, &mut host, &mut ctx);
        for (cause, effect) in self.effects.take() {
            match effect {
                Effect::Request(call_id, request) => self.respond(cause, call_id, &request),
                Effect::Tell(request) => self.respond(cause, CallId(0), &request),
                Effect::Timer(duration, timer) => {
                    self.schedule(self.now + duration, cause, Incoming::Timer(timer))
                }
                Effect::Cancel(call_id) => {
                    self.watches.remove(&call_id);
                }
                Effect::Exit(_) => {}
            }
        }
    }

    fn schedule(&mut self, at: SimTime, cause: CauseId, incoming: Incoming) {
        self.agenda.push(at, Scheduled::Incoming(cause, incoming));
    }

    fn log_line(&mut self, line: &str) {
        let at = self.now.as_micros() / 1000;
        self.timeline.push(format!("{}.{:03} {line}", at / 1000, at % 1000));
    }

    pub(super) fn run_for(&mut self, seconds: u64) {
        self.run_for_millis(seconds * 1_000);
    }

    pub(super) fn run_for_millis(&mut self, millis: u64) {
        let until = self.now + SimDuration::from_millis(millis);
        loop {
            let machine = self.machine.next_at().unwrap_or(SimTime::MAX);
            let agenda = self.agenda.next_at().unwrap_or(SimTime::MAX);
            if machine.min(agenda) > until {
                break;
            }
            if machine <= agenda {
                self.now = machine.max(self.now);
                let events = self.machine.advance(self.now);
                self.with_kubelet(CauseId::NONE, |kubelet, host, ctx| {
                    kubelet.on_machine(events, host, ctx)
                });
            } else if let Some((at, scheduled)) = self.agenda.pop() {
                self.now = at;
                self.deliver(scheduled);
            }
        }
        self.now = until;
    }

    fn deliver(&mut self, scheduled: Scheduled) {
        match scheduled {
            Scheduled::Incoming(cause, incoming) => {
                self.with_kubelet(cause, |kubelet, host, ctx| kubelet.handle(incoming, host, ctx));
            }
            Scheduled::ObjectChanged(None, _) => {}
            Scheduled::ObjectChanged(Some(object), kind) => {
                let fits = |watch: &Watch| {
                    let name = watch.2.as_deref().and_then(|it| it.strip_prefix("metadata.name="));
                    watch.0 == object.kind()
                        && (watch.1.is_empty() || *watch.1 == *object.namespace())
                        && name.is_none_or(|name| name == object.name())
                };
                let call_ids: Vec<CallId> = self
                    .watches
                    .iter()
                    .filter(|(_, watch)| fits(watch))
                    .map(|(call_id, _)| *call_id)
                    .collect();
                for call_id in call_ids {
                    let revision = object.meta().revision();
                    let event =
                        WatchEvent { kind, object: object.clone(), revision, cause: CauseId::NONE };
                    let incoming = Incoming::Watch { ticket: call_id, events: vec![event] };
                    self.with_kubelet(CauseId::NONE, |kubelet, host, ctx| {
                        kubelet.handle(incoming, host, ctx)
                    });
                }
            }
        }
    }
}
