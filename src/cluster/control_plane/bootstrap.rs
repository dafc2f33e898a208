//! The kube-apiserver post-start hook that creates a cluster's initial objects through ordinary API
//! requests, and the controller that creates the Service `kubernetes` again.

use std::net::IpAddr;

use podlab_apiserver::{CallId, Reason, Request, Verb, bootstrap_objects};
use podlab_client::{Component, Ctx, Incoming, Timer};
use podlab_engine::{CauseId, Seed, SimDuration, SortedMap};
use podlab_model::{Kind, Object};

use super::installation::hooks_actor;
use crate::signal::Signal;
use crate::state::Cluster;

/// How long the hook waits before it tries again. Source: the RBAC and scheduling hooks of
/// kube-apiserver poll every second.
const RETRY_INTERVAL: SimDuration = SimDuration::from_secs(1);

/// Source: `DefaultEndpointReconcilerInterval` in `pkg/controlplane/instance.go`.
const SERVICE_INTERVAL: SimDuration = SimDuration::from_secs(10);

/// The purposes of timers.
const RETRY: u16 = 0;
const RESTORE_SERVICE: u16 = 1;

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
                        ctx.timer(RETRY_INTERVAL, Timer::new(RETRY, 0));
                    }
                    self.failed.push(object);
                }
            }
            Incoming::Timer(timer) if timer.purpose == RESTORE_SERVICE => {
                let objects = bootstrap_objects(&self.servers).into_iter();
                for object in objects.filter(|object| object.namespace() == "default") {
                    self.create(object, ctx);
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

impl Cluster {
    /// The real API server looks for its Service every ten seconds. That would be an idle cluster's
    /// busiest request, so here the next round happens only after a request that may delete it.
    ///
    /// Source: `pkg/controlplane/controller/kubernetesservice`, `Run`.
    pub(super) fn restore_api_service_after(&mut self, request: &Request, cause: CauseId) {
        let is_deletion = matches!(request.verb, Verb::Delete | Verb::DeleteCollection);
        let is_its_kind =
            matches!(request.kind, Kind::Service | Kind::Endpoints | Kind::EndpointSlice);
        let may_be_it =
            &*request.namespace == "default" && matches!(&*request.name, "" | "kubernetes");
        if !(is_deletion && is_its_kind && may_be_it) {
            return;
        }

        // The deletion needs a moment itself.
        let period = SERVICE_INTERVAL.as_micros();
        let into_round = (self.now + RETRY_INTERVAL).as_micros() % period;
        let delay = RETRY_INTERVAL + SimDuration::from_micros(period - into_round);

        let actor = hooks_actor(&self.actors);
        let incarnation = self.actors[actor].incarnation;
        self.schedule_after(
            delay,
            Signal::Timer { actor, incarnation, cause, purpose: RESTORE_SERVICE, number: 0 },
        );
    }
}
