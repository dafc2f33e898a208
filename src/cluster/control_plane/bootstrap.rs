//! The kube-apiserver post-start hook that creates a cluster's initial objects through ordinary API
//! requests.

use std::net::IpAddr;

use podlab_apiserver::{CallId, Reason, Verb, bootstrap_objects};
use podlab_client::{Component, Ctx, Incoming, Timer};
use podlab_engine::{Seed, SimDuration, SortedMap};
use podlab_model::Object;

/// How long the hook waits before it tries again. Source: the RBAC and scheduling hooks of
/// kube-apiserver poll every second.
const RETRY_INTERVAL: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Debug, Default)]
pub(crate) struct Bootstrap {
    /// Where the API servers listen.
    servers: Vec<IpAddr>,
    addons: Vec<Object>,
    pending: SortedMap<CallId, Object>,
    failed: Vec<Object>,
}

impl Bootstrap {
    #[must_use]
    pub(crate) fn new(servers: Vec<IpAddr>, addons: Vec<Object>) -> Self {
        Self { servers, addons, ..Self::default() }
    }

    /// Before the start. Adds the objects that are not listed yet, each with a UID made of its key.
    pub(super) fn install(&mut self, objects: impl IntoIterator<Item = Object>, seed: Seed) {
        for mut object in objects {
            let key = object.key();
            if !self.addons.iter().any(|other| other.name() == &*key.name && other.key() == key) {
                let owner = format!("{:?} {}/{}", key.kind, key.namespace, key.name);
                object.meta_mut().uid = Some(seed.stream(&owner).uuid());
                self.addons.push(object);
            }
        }
    }

    pub(super) fn create(&mut self, object: Object, ctx: &mut Ctx<'_>) {
        let request = ctx.request_with(Verb::Create, object.clone());
        self.pending.insert(ctx.send(request), object);
    }
}

impl Component for Bootstrap {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        for object in
            bootstrap_objects(&self.servers).into_iter().chain(std::mem::take(&mut self.addons))
        {
            self.create(object, ctx);
        }
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        match incoming {
            Incoming::Response { ticket: call_id, outcome } => {
                let Some(object) = self.pending.remove(&call_id) else { return };
                if outcome.is_err_and(|status| !status.is(Reason::AlreadyExists)) {
                    // One timer serves all failures.
                    if self.failed.is_empty() {
                        ctx.timer(RETRY_INTERVAL, Timer::new(0, 0));
                    }
                    self.failed.push(object);
                }
            }
            Incoming::Timer(_) => {
                for object in std::mem::take(&mut self.failed) {
                    self.create(object, ctx);
                }
            }
            _ => {}
        }
    }
}
