//! Tests of several servers on one store, and of a server whose etcd has lost its quorum.

use std::assert_matches;

use podlab_engine::{CauseId, Seed, SimTime, Trace};
use podlab_etcd::{self, Event, Member, MemberId, RequestId, Settings, Store, Txn};
use podlab_model::{Kind, Meta};
use serde_json::json;

use crate::{
    ApiServer, Body, CallId, Caller, Ctx, Effect, Inbound, Outcome, PatchType, Payload, Request,
    Standalone, Stored, Verb,
};

/// Servers whose proposals are queued until `commit_all`.
struct Harness {
    servers: Vec<ApiServer>,
    store: Store<Stored>,
    trace: Trace,
    proposals: Vec<(usize, RequestId, Txn<Stored>)>,
    outcomes: Vec<(usize, Outcome)>,
}

impl Harness {
    fn with_two_servers(cluster: &Standalone) -> Self {
        let servers = vec![cluster.server().clone(), cluster.server().clone()];
        let store = cluster.store().clone();
        Self {
            servers,
            store,
            trace: Trace::default(),
            proposals: Vec::new(),
            outcomes: Vec::new(),
        }
    }

    fn drive(&mut self, server: usize, call: impl FnOnce(&mut ApiServer, &mut Ctx<'_>)) {
        let mut effects = self.call(server, call);
        while let Some(effect) = effects.pop() {
            match effect {
                Effect::Propose { request, txn } => self.proposals.push((server, request, txn)),
                Effect::ReadIndex { request } => {
                    let revision = self.store.revision();
                    effects.extend(self.call(server, |server, ctx| {
                        server.on_read_ready(request, Ok(revision), ctx)
                    }));
                }
                Effect::Respond { outcome, .. } => self.outcomes.push((server, outcome)),
                _ => {}
            }
        }
    }

    fn call(
        &mut self,
        server: usize,
        call: impl FnOnce(&mut ApiServer, &mut Ctx<'_>),
    ) -> Vec<Effect> {
        let mut effects = Vec::new();
        let now = SimTime::from_secs(1);
        let mut ctx =
            Ctx { now, store: &self.store, trace: &mut self.trace, effects: &mut effects };
        call(&mut self.servers[server], &mut ctx);
        effects
    }

    fn send(&mut self, server: usize, request: Request) {
        self.drive(server, |server, ctx| server.handle(inbound(request), ctx));
    }

    fn commit_all(&mut self) {
        while !self.proposals.is_empty() {
            let (server, request, txn) = self.proposals.remove(0);
            let mut events: Vec<Event<Stored>> = Vec::new();
            let result = self.store.txn(&txn, &mut events);
            self.drive(server, |server, ctx| server.on_txn_result(request, result, ctx));
        }
    }
}

fn inbound(request: Request) -> Inbound {
    Inbound {
        caller: Caller(1),
        ticket: CallId(1),
        actor: "test".into(),
        cause: CauseId::NONE,
        request,
    }
}

fn pod(name: &str) -> Request {
    let manifest = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name},
        "spec": {"containers": [{"name": "app", "image": "nginx:1.27"}]}});
    Standalone::request(Verb::Create, Kind::Pod, "default", "").body(Body::Manifest(manifest))
}

fn label(key: &str) -> Request {
    let patch = json!({"metadata": {"labels": {key: "yes"}}});
    Standalone::request(Verb::Patch, Kind::Pod, "default", "web")
        .body(Body::Patch(PatchType::Merge, patch))
}

#[test]
fn concurrent_patch_is_retried() {
    let mut cluster = Standalone::new(SimTime::ZERO);
    cluster.call(pod("web")).unwrap();
    let mut harness = Harness::with_two_servers(&cluster);
    harness.send(0, label("a"));
    harness.send(1, label("b"));
    harness.commit_all();
    assert!(harness.outcomes.iter().all(|(_, outcome)| outcome.is_ok()));
    let key = crate::storage_key::for_object(Kind::Pod, "default", "web");
    let pod = Stored::read(harness.store.get(&key).unwrap()).unwrap();
    assert_eq!((pod.meta().label("a"), pod.meta().label("b")), (Some("yes"), Some("yes")));
}

#[test]
fn concurrent_create_of_the_same_name_is_rejected() {
    let cluster = Standalone::new(SimTime::ZERO);
    let mut harness = Harness::with_two_servers(&cluster);
    harness.send(0, pod("web"));
    harness.send(1, pod("web"));
    harness.commit_all();
    assert!(harness.outcomes[0].1.is_ok());
    assert_eq!(harness.outcomes[1].1.as_ref().unwrap_err().message, "pods \"web\" already exists");
}

#[test]
fn a_quota_holds_across_servers() {
    let mut cluster = Standalone::new(SimTime::ZERO);
    let quota = json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "one"}, "spec": {"hard": {"pods": "1"}}});
    let create = Standalone::request(Verb::Create, Kind::ResourceQuota, "default", "")
        .body(Body::Manifest(quota));
    cluster.call(create).unwrap();
    let counted = json!({"status": {"hard": {"pods": "1"}, "used": {"pods": "0"}}});
    let status = Standalone::request(Verb::Patch, Kind::ResourceQuota, "default", "one")
        .part(crate::Subresource::Status)
        .body(Body::Patch(PatchType::Merge, counted));
    cluster.call(status).unwrap();
    let mut harness = Harness::with_two_servers(&cluster);
    harness.send(0, pod("a"));
    harness.send(1, pod("b"));
    harness.commit_all();
    let rejected: Vec<_> =
        harness.outcomes.iter().filter_map(|(_, outcome)| outcome.as_ref().err()).collect();
    assert_eq!(rejected.len(), 1);
    assert_eq!(
        rejected[0].message,
        "pods \"b\" is forbidden: exceeded quota: one, requested: pods=1, used: pods=1, limited: pods=1"
    );
}

#[test]
fn without_a_quorum_only_the_cache_answers() {
    let mut cluster = Standalone::new(SimTime::ZERO);
    cluster.call(pod("web")).unwrap();
    let members = [MemberId(1), MemberId(2), MemberId(3)];
    let mut member = Member::bootstrap(
        members[0],
        &members,
        cluster.store().clone(),
        Settings::default(),
        Seed(1),
    );
    let mut server = cluster.server().clone();
    let mut trace = Trace::default();
    let mut effects = Vec::new();
    let mut out = Vec::new();
    let mut now = SimTime::from_secs(1);
    member.start(now, &mut out);
    let mut send = |server: &mut ApiServer, member: &Member<Stored>, request| {
        let mut ctx = Ctx { now, store: member.store(), trace: &mut trace, effects: &mut effects };
        server.handle(inbound(request), &mut ctx);
        std::mem::take(&mut effects)
    };
    let mut list = Standalone::request(Verb::List, Kind::Pod, "default", "");
    list.options.resource_version = Some(0);
    let responses = send(&mut server, &member, list);
    assert_matches!(&responses[..], [Effect::Respond { outcome: Ok(response), .. }]
        if matches!(&response.payload, Payload::List(list) if list.items.len() == 1));
    for effect in send(&mut server, &member, label("a")) {
        let Effect::Propose { request, txn } = effect else { panic!("not a proposal") };
        member.propose(now, request, txn, &mut out);
    }
    let rejected = loop {
        let done = out.drain(..).find_map(|effect| match effect {
            podlab_etcd::Effect::TxnDone { request, result } => Some((request, result)),
            _ => None,
        });
        if let Some((request, result)) = done {
            let mut effects = Vec::new();
            let mut ctx = Ctx {
                now,
                store: member.store(),
                trace: &mut Trace::default(),
                effects: &mut effects,
            };
            server.on_txn_result(request, result, &mut ctx);
            let Some(Effect::Respond { outcome, .. }) = effects.pop() else { panic!("no answer") };
            break outcome.unwrap_err();
        }
        now = member.next_wake().unwrap();
        member.wake(now, &mut out);
    };
    assert_eq!((rejected.code, rejected.message.as_str()), (500, "etcdserver: request timed out"));
    assert_eq!(now, SimTime::from_secs(8));
}

#[test]
fn a_request_that_etcd_never_answers_times_out_after_a_minute() {
    let cluster = Standalone::new(SimTime::ZERO);
    // Before, at and after the first tick of the server.
    for sent_at in [0, 1, 60, 61].map(SimTime::from_secs) {
        let mut cluster = cluster.clone();
        cluster.advance(sent_at);
        let mut server = cluster.server().clone();
        let mut trace = Trace::default();
        let mut effects = Vec::new();
        let mut ctx =
            Ctx { now: sent_at, store: cluster.store(), trace: &mut trace, effects: &mut effects };
        server.handle(inbound(pod("web")), &mut ctx);
        while server.pending_count() > 0 && ctx.now < SimTime::from_secs(200) {
            ctx.now = server.next_wake().unwrap();
            server.wake(&mut ctx);
        }
        assert_eq!(ctx.now.since(sent_at).as_micros(), 60_000_000);
        assert!(
            matches!(effects.last(), Some(Effect::Respond { outcome: Err(status), .. }) if status.code == 504)
        );
    }
}
