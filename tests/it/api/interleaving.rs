//! Property tests: quotas and disruption budgets hold under any interleaving of several API servers
//! that share one etcd.

use std::sync::Arc;

use podlab_apiserver::{
    ApiServer, Body, CallId, Caller, Ctx, DeleteOptions, Effect, Inbound, Outcome, Request,
    Standalone, Stored, Subresource, Verb,
};
use podlab_engine::{CauseId, Seed, SimTime, Trace};
use podlab_etcd::{Event, RequestId, Store, Txn};
use podlab_model::{Kind, Meta, Object, Pod, Resource};
use proptest::prelude::*;
use serde_json::json;

use crate::harness::api_server;

/// A pending etcd request of an API server.
enum EtcdOp {
    Write(RequestId, Txn<Stored>),
    Read(RequestId),
}

/// An API server, and how much of the log its etcd member has applied.
struct Server {
    server: ApiServer,
    view: Store<Stored>,
    applied: usize,
}

struct World {
    committed: Store<Stored>,
    log: Vec<Txn<Stored>>,
    servers: Vec<Server>,
    waiting: Vec<(usize, EtcdOp)>,
    outcomes: Vec<Outcome>,
    trace: Trace,
    /// Simulates a broken etcd that ignores the comparisons of transactions.
    skips_compare: bool,
}

impl World {
    fn new(initial: &Standalone, servers: usize, skips_compare: bool) -> Self {
        let server = |number: usize| Server {
            server: ApiServer::new(
                format!("server-{number}"),
                Seed(7).stream(&format!("server {number}")),
            ),
            view: initial.store().clone(),
            applied: 0,
        };
        let mut world = Self {
            committed: initial.store().clone(),
            log: Vec::new(),
            servers: (0..servers).map(server).collect(),
            waiting: Vec::new(),
            outcomes: Vec::new(),
            trace: Trace::default(),
            skips_compare,
        };
        for server in 0..servers {
            world.drive(server, |server, ctx| server.start(ctx));
        }
        while !world.waiting.is_empty() {
            world.step(0);
        }
        world
    }

    fn drive(&mut self, number: usize, call: impl FnOnce(&mut ApiServer, &mut Ctx<'_>)) {
        let mut effects = Vec::new();
        let Server { server, view, .. } = &mut self.servers[number];
        let mut ctx = Ctx {
            now: SimTime::from_secs(100),
            store: view,
            trace: &mut self.trace,
            effects: &mut effects,
        };
        call(server, &mut ctx);
        for effect in effects {
            match effect {
                Effect::Propose { request, txn } => {
                    self.waiting.push((number, EtcdOp::Write(request, txn)))
                }
                Effect::ReadIndex { request } => self.waiting.push((number, EtcdOp::Read(request))),
                Effect::Respond { outcome, .. } => self.outcomes.push(outcome),
                _ => {}
            }
        }
    }

    fn send(&mut self, server: usize, number: u64, request: Request) {
        let inbound = Inbound {
            caller: Caller(1),
            ticket: CallId(number),
            actor: "test".into(),
            cause: CauseId::NONE,
            request,
        };
        self.drive(server, |server, ctx| server.handle(inbound, ctx));
    }

    /// Completes one pending request, or lets a lagging server apply one log entry.
    fn step(&mut self, choice: usize) {
        let behind: Vec<_> = (0..self.servers.len())
            .filter(|&one| self.servers[one].applied < self.log.len())
            .collect();
        let choice = choice % (self.waiting.len() + behind.len());
        if choice >= self.waiting.len() {
            let server = behind[choice - self.waiting.len()];
            return self.apply_log(server, self.servers[server].applied + 1);
        }
        match self.waiting.remove(choice) {
            (server, EtcdOp::Write(request, mut txn)) => {
                if self.skips_compare {
                    txn.compare.clear();
                }
                let result = self.committed.txn(&txn, &mut Vec::new());
                self.log.push(txn);
                self.apply_log(server, self.log.len());
                self.drive(server, |server, ctx| server.on_txn_result(request, result, ctx));
            }
            (server, EtcdOp::Read(request)) => {
                self.apply_log(server, self.log.len());
                let revision = self.committed.revision();
                self.drive(server, |server, ctx| server.on_read_ready(request, Ok(revision), ctx));
            }
        }
    }

    /// Applies the log up to `until` on one server's etcd member.
    fn apply_log(&mut self, number: usize, until: usize) {
        while self.servers[number].applied < until {
            let server = &mut self.servers[number];
            let mut events: Vec<Event<Stored>> = Vec::new();
            let _ = server.view.txn(&self.log[server.applied], &mut events);
            server.applied += 1;
            let revision = server.view.revision();
            self.drive(number, |server, ctx| server.on_applied(revision, &events, ctx));
        }
    }

    fn run(&mut self, choices: &[usize], mut observe: impl FnMut(&Self)) {
        let mut choices = choices.iter().copied().cycle();
        while !self.waiting.is_empty() {
            self.step(choices.next().unwrap_or(0));
            observe(self);
        }
    }

    fn pods(&self) -> Vec<Arc<Pod>> {
        let range = podlab_etcd::KeyRange::prefix("/registry/pods/");
        self.committed
            .iter(&range)
            .filter_map(|entry| Pod::of(&Stored::read(entry)?).cloned())
            .collect()
    }
}

fn pod(name: &str) -> Object {
    let manifest = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": "default",
        "labels": {"app": "web"}}, "spec": {"containers": [
        {"name": "app", "image": "nginx", "resources": {"requests": {"cpu": "200m"}}}]}});
    Object::from_value(Kind::Pod, manifest, &mut Vec::new()).unwrap()
}

fn put_status(cluster: &mut Standalone, object: Object) {
    let request = Standalone::request(Verb::Patch, object.kind(), "default", object.name())
        .part(Subresource::Status);
    cluster.call(request.body(Body::StatusOf(object))).unwrap();
}

fn object_from(kind: Kind, manifest: serde_json::Value) -> Object {
    Object::from_value(kind, manifest, &mut Vec::new()).unwrap()
}

/// Creates `count` Pods through three servers at once, under a quota of 3 Pods and `milli`
/// millicores. Returns how many were admitted and how many the quota allows.
fn race_creations(
    count: usize,
    milli: usize,
    choices: &[usize],
    skips_compare: bool,
) -> (usize, usize) {
    let mut initial = api_server(SimTime::from_secs(10));
    let hard = json!({"pods": "3", "requests.cpu": format!("{milli}m")});
    let quota = json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q", "namespace": "default"},
        "spec": {"hard": hard}, "status": {"hard": hard, "used": {"pods": "0", "requests.cpu": "0"}}});
    initial.create(object_from(Kind::ResourceQuota, quota.clone()));
    put_status(&mut initial, object_from(Kind::ResourceQuota, quota));
    let mut world = World::new(&initial, 3, skips_compare);
    for number in 0..count {
        let request = Standalone::request(Verb::Create, Kind::Pod, "default", "");
        world.send(
            number % 3,
            number as u64,
            request.body(Body::Object(pod(&format!("web-{number}")))),
        );
    }
    let mut peak = 0;
    world.run(choices, |world| peak = peak.max(world.pods().len()));
    let accepted = world.outcomes.iter().filter(|outcome| outcome.is_ok()).count();
    assert_eq!(world.outcomes.len(), count);
    assert_eq!(accepted, world.pods().len());
    (peak, count.min(3).min(milli / 200))
}

/// Evicts `count` Pods through three servers at once, under a budget of `allowed` disruptions.
/// Returns how many were evicted.
fn race_evictions(count: usize, allowed: usize, choices: &[usize], skips_compare: bool) -> usize {
    let mut initial = api_server(SimTime::from_secs(10));
    let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "web", "namespace": "default"},
        "spec": {"minAvailable": count - allowed, "selector": {"matchLabels": {"app": "web"}}},
        "status": {"disruptionsAllowed": allowed, "currentHealthy": count, "desiredHealthy": count - allowed,
            "expectedPods": count, "observedGeneration": 1}});
    initial.create(object_from(Kind::PodDisruptionBudget, budget.clone()));
    put_status(&mut initial, object_from(Kind::PodDisruptionBudget, budget));
    for number in 0..count {
        let name = format!("web-{number}");
        initial.create(pod(&name));
        let bind = Standalone::request(Verb::Create, Kind::Pod, "default", &name)
            .part(Subresource::Binding);
        initial.call(bind.body(Body::Binding("n1".into()))).unwrap();
        let mut value = initial.get(Kind::Pod, "default", &name).unwrap().to_value();
        value["status"] =
            json!({"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]});
        put_status(&mut initial, object_from(Kind::Pod, value));
    }
    let mut world = World::new(&initial, 3, skips_compare);
    for number in 0..count {
        let name = format!("web-{number}");
        let request = Standalone::request(Verb::Create, Kind::Pod, "default", &name)
            .part(Subresource::Eviction);
        world.send(number % 3, number as u64, request.body(Body::Delete(DeleteOptions::default())));
    }
    let disrupted =
        |world: &World| world.pods().iter().filter(|pod| pod.metadata.is_terminating()).count();
    let mut peak = 0;
    world.run(choices, |world| peak = peak.max(disrupted(world)));
    peak
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 48,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_interleaving_of_creations_exceeds_a_quota(
        count in 1_usize..7,
        milli in 0_usize..900,
        choices in prop::collection::vec(0_usize..64, 1..60),
    ) {
        let (peak, allowed) = race_creations(count, milli, &choices, false);
        prop_assert_eq!(peak, allowed);
    }

    #[test]
    fn no_interleaving_of_evictions_exceeds_a_budget(
        count in 1_usize..6,
        allowed in 0_usize..4,
        choices in prop::collection::vec(0_usize..64, 1..60),
    ) {
        let allowed = allowed.min(count);
        let peak = race_evictions(count, allowed, &choices, false);
        prop_assert!(peak <= allowed, "{} of {} went, {} were allowed", peak, count, allowed);
    }
}

/// The properties above can fail: without the comparison that etcd makes, they do.
#[test]
fn an_etcd_that_does_not_compare_lets_too_much_through() {
    // Every server decides on what it knew at the beginning.
    let (peak, allowed) = race_creations(6, 800, &[0], true);
    assert!(peak > allowed, "{peak} of {allowed}");
    assert!(race_evictions(5, 1, &[0], true) > 1);
}
