//! The process kube-controller-manager: all controllers with shared caches, and a leader election
//! among several instances.
//!
//! Models `cmd/kube-controller-manager/app/controllermanager.go`. **Not modelled:** the client-side
//! limit of requests per second (`--kube-api-qps`), except for Endpoints.

use podlab_client::{
    Caches, CallId, Component, Controller, Ctx, Delta, Election, Incoming, Informer, LeaderElector,
    Runner, Timer,
};
use podlab_engine::{CauseId, SortedMap, SortedSet};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::{Kind, Resource};

use super::options::Options;
use super::rest_mapper::preferred_kind;

/// The name of the lease and the event source.
const NAME: &str = "kube-controller-manager";
/// Informers of custom kinds are numbered from here, above those of built-in kinds.
const FIRST_CUSTOM_INFORMER: u16 = 0x1000;

/// An instance of kube-controller-manager.
#[derive(Clone)]
pub struct ControllerManager {
    caches: Caches,
    runners: Vec<Runner>,
    /// The runners that watch each built-in kind.
    listeners: SortedMap<Kind, Vec<usize>>,
    /// The runners that may have work. Most have none, and a message must not have to ask each.
    busy: SortedSet<usize>,
    have_caches_synced: bool,
    elector: Option<LeaderElector>,
    /// The number of the next informer of a custom kind.
    next_informer: u16,
}

impl ControllerManager {
    #[must_use]
    pub fn new(options: &Options) -> Self {
        Self::with(super::all(options))
    }

    #[must_use]
    pub fn with(controllers: Vec<Box<dyn Controller>>) -> Self {
        let mut listeners: SortedMap<Kind, Vec<usize>> = SortedMap::new();
        for (number, controller) in controllers.iter().enumerate() {
            for kind in controller.watches() {
                listeners.entry(*kind).or_default().push(number);
            }
        }

        let runners = (0..)
            .zip(controllers)
            .map(|(number, controller)| Runner::new(number, controller).with_account())
            .collect();
        Self {
            caches: Caches::of(listeners.keys().copied()),
            runners,
            listeners,
            busy: SortedSet::new(),
            have_caches_synced: false,
            elector: None,
            next_informer: FIRST_CUSTOM_INFORMER,
        }
    }

    #[must_use]
    pub fn leads(&self) -> bool {
        self.elector.as_ref().is_some_and(LeaderElector::leads)
    }

    /// `<host>_<uuid>`; empty before the start.
    #[must_use]
    pub fn identity(&self) -> &str {
        self.elector.as_ref().map_or("", LeaderElector::identity)
    }

    #[must_use]
    pub fn caches(&self) -> &Caches {
        &self.caches
    }

    #[must_use]
    pub fn runners(&self) -> &[Runner] {
        &self.runners
    }

    fn on_election(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let election = self.elector.as_mut().map(|elector| elector.handle(incoming, ctx));
        match election {
            Some(Election::Won) => self.lead(ctx),
            // Another instance may lead already, and exiting is the only sure way to stop all
            // controllers.
            Some(Election::Lost) => ctx.exit("leaderelection lost"),
            _ => {}
        }
    }

    /// Begins to work as the leader: the controllers see every object in the caches as new.
    fn lead(&mut self, ctx: &mut Ctx<'_>) {
        for runner in &mut self.runners {
            runner.start(ctx);
        }

        let known: Vec<Delta> = self
            .caches
            .stores()
            .flat_map(|store| store.iter())
            .map(|object| Delta { old: None, new: Some(object.clone()), cause: CauseId::NONE })
            .collect();
        self.distribute(&known, ctx);
        self.work(ctx);
    }

    /// Passes changes to the controllers that watch the kind.
    fn distribute(&mut self, deltas: &[Delta], ctx: &Ctx<'_>) {
        for delta in deltas {
            if let Some(listeners) = self.listeners.get(&delta.object().kind()) {
                for listener in listeners {
                    if self.runners[*listener].on_watched_delta(delta, &self.caches, ctx.now) {
                        self.busy.insert(*listener);
                    }
                }
                continue;
            }

            // A custom kind: each runner decides whether it wants it.
            for (number, runner) in self.runners.iter_mut().enumerate() {
                runner.on_delta(delta, &self.caches, ctx.now);
                self.busy.insert(number);
            }
        }
    }

    /// Lets controllers reconcile, once all caches are filled.
    fn work(&mut self, ctx: &mut Ctx<'_>) {
        // With a cache that is still filling, a controller would take objects for missing and
        // create them again.
        self.have_caches_synced = self.have_caches_synced || self.caches.have_synced();
        if self.leads() && self.have_caches_synced {
            self.busy.retain(|number| {
                let runner = &mut self.runners[*number];
                if runner.has_work() {
                    runner.work(&self.caches, ctx);
                }
                runner.has_work()
            });
        }
    }

    fn on_informer(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let Some(informer) = self.caches.informer_for(&incoming) else { return };
        let deltas = informer.handle(incoming, ctx);
        self.watch_custom_kinds(&deltas, ctx);
        // A standby keeps its caches filled, so that it can take over at once.
        if self.leads() {
            self.distribute(&deltas, ctx);
            self.work(ctx);
        }
    }

    /// Starts and stops the informers of custom kinds, if a controller wants them. Source:
    /// `(*GarbageCollector).Sync`, which finds new kinds by discovery every 30 seconds.
    fn watch_custom_kinds(&mut self, deltas: &[Delta], ctx: &mut Ctx<'_>) {
        for delta in deltas {
            let Some(definition) = CustomResourceDefinition::of(delta.object()) else { continue };
            if !self.runners.iter().any(|runner| runner.controller().watches_custom()) {
                return;
            }

            let Some(kind) = preferred_kind(definition) else { continue };
            if delta.is_removal() {
                if let Some(mut informer) = self.caches.take(kind) {
                    informer.stop(ctx);
                }
            } else if self.caches.store(kind).is_none() {
                let mut informer = Informer::new(self.next_informer, kind);
                self.next_informer += 1;
                informer.start(ctx);
                self.caches.add(informer);
            }
        }
    }

    fn on_response(&mut self, call: CallId, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let Some((number, runner)) =
            self.runners.iter_mut().enumerate().find(|(_, runner)| runner.expects(call))
        else {
            self.on_informer(incoming, ctx);
            return;
        };
        if let Incoming::Response { outcome, .. } = incoming {
            runner.on_outcome(call, &outcome, ctx);
            runner.work(&self.caches, ctx);
            self.busy.insert(number);
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        if let Some(number) = self.runners.iter().position(|runner| runner.expects_timer(timer)) {
            self.runners[number].on_timer(timer, &self.caches, ctx);
            self.busy.insert(number);
            self.work(ctx);
        } else {
            self.on_informer(Incoming::Timer(timer), ctx);
        }
    }
}

impl Component for ControllerManager {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        let identity = format!("{}_{}", ctx.identity.host, ctx.random.uuid());
        let mut elector = LeaderElector::new(NAME, identity, NAME);
        elector.start(ctx);
        self.elector = Some(elector);

        for informer in self.caches.informers_mut() {
            informer.start(ctx);
        }
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        if self.elector.as_ref().is_some_and(|elector| elector.expects(&incoming)) {
            self.on_election(incoming, ctx);
            return;
        }

        match incoming {
            Incoming::Response { ticket, .. } => self.on_response(ticket, incoming, ctx),
            Incoming::Timer(timer) => self.on_timer(timer, ctx),
            _ => self.on_informer(incoming, ctx),
        }
    }
}
