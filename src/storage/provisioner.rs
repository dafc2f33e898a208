//! The process that runs the provisioning controller, like the external-provisioner sidecar of a CSI driver.

use podlab_client::{Caches, Component, Controller, Ctx, Delta, Incoming, Runner, Timer};

use super::provisioning::Provisioning;

#[derive(Clone)]
pub struct Provisioner {
    caches: Caches,
    runner: Runner,
}

impl Default for Provisioner {
    fn default() -> Self {
        Self::new()
    }
}

impl Provisioner {
    #[must_use]
    pub fn new() -> Self {
        let caches = Caches::of(Provisioning.watches().iter().copied());
        Self { caches, runner: Runner::new(0, Box::new(Provisioning)).with_account() }
    }

    fn work(&mut self, deltas: &[Delta], ctx: &mut Ctx<'_>) {
        deltas.iter().for_each(|delta| self.runner.on_delta(delta, &self.caches, ctx.now));
        if self.caches.have_synced() {
            self.runner.work(&self.caches, ctx);
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        if self.runner.expects_timer(timer) {
            self.runner.on_timer(timer, &self.caches, ctx);
            self.work(&[], ctx);
        }
    }
}

impl Component for Provisioner {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.caches.informers_mut().for_each(|informer| informer.start(ctx));
        self.runner.start(ctx);
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let informer = self.caches.informers_mut().find(|informer| informer.expects(&incoming));
        if let Some(informer) = informer {
            let deltas = informer.handle(incoming, ctx);
            self.work(&deltas, ctx);
            return;
        }
        match incoming {
            Incoming::Response { ticket: call_id, outcome } => {
                if self.runner.expects(call_id) {
                    self.runner.on_outcome(call_id, &outcome, ctx);
                    self.work(&[], ctx);
                }
            }
            Incoming::Timer(timer) => self.on_timer(timer, ctx),
            Incoming::Watch { .. } | Incoming::WatchClosed { .. } | Incoming::Stream { .. } => {}
        }
    }
}
