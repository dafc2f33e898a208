//! A process that runs one storage controller: that of a CSI driver with its sidecars, or the
//! snapshot controller.

use podlab_client::{Caches, Ctx, Delta, Incoming, Informer, Runner};
use podlab_model::Kind;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::{is_established, kinds_of};

use super::disks::Disks;
use super::driver::Driver;
use super::local_path::LocalPath;
use super::sidecar::Sidecars;
use super::snapshot::{self, SnapshotController};

/// Informers that start later are numbered from here, above those of built-in kinds.
const FIRST_LATE_INFORMER: u16 = 0x1000;

#[derive(Clone)]
pub struct ControllerProcess {
    caches: Caches,
    runner: Runner,
    next_informer: u16,
}

impl ControllerProcess {
    /// The driver of every cluster. It watches attachments and snapshots only once there is a
    /// volume.
    #[must_use]
    pub fn built_in() -> Self {
        let caches = Caches::of([
            Kind::PersistentVolumeClaim,
            Kind::PersistentVolume,
            Kind::StorageClass,
            Kind::Node,
        ]);
        let process = Self::driver(Driver::BuiltIn);
        Self { caches, runner: process.runner.with_account(), ..process }
    }

    #[must_use]
    pub fn driver(driver: Driver) -> Self {
        Self::new(Runner::new(0, Box::new(Sidecars::new(driver))))
    }

    #[must_use]
    pub fn snapshot_controller() -> Self {
        Self::new(Runner::new(0, Box::new(SnapshotController)))
    }

    #[must_use]
    pub fn local_path() -> Self {
        Self::new(Runner::new(0, Box::new(LocalPath)))
    }

    fn new(runner: Runner) -> Self {
        let caches = Caches::of(runner.controller().watches().iter().copied());
        Self { caches, runner, next_informer: FIRST_LATE_INFORMER }
    }

    /// Handles a message, or starts the process if there is none.
    pub fn call(&mut self, incoming: Option<Incoming>, disks: &mut Disks, ctx: &mut Ctx<'_>) {
        let Some(incoming) = incoming else {
            for informer in self.caches.informers_mut() {
                informer.start(ctx);
            }
            return;
        };

        self.handle(incoming, ctx);
        if self.runner.has_work() && self.caches.stores().count() == self.synced_informers() {
            self.swap_disks(disks);
            self.runner.work(&self.caches, ctx);
            self.swap_disks(disks);
        }
    }

    /// Custom kinds count too: a snapshot that is not listed yet must not be taken for a missing
    /// one.
    fn synced_informers(&mut self) -> usize {
        self.caches.informers_mut().filter(|informer| informer.has_synced()).count()
    }

    /// Lends the disks to a driver while it reconciles, and takes them back.
    fn swap_disks(&mut self, disks: &mut Disks) {
        if let Some(sidecars) = self.runner.controller_mut::<Sidecars>() {
            std::mem::swap(&mut sidecars.disks, disks);
        }
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let informer = self.caches.informers_mut().find(|informer| informer.expects(&incoming));
        if let Some(informer) = informer {
            for delta in informer.handle(incoming, ctx) {
                self.update_informers(&delta, ctx);
                self.runner.on_delta(&delta, &self.caches, ctx.now);
            }
            return;
        }

        match incoming {
            Incoming::Response { ticket: call, outcome } if self.runner.expects(call) => {
                self.runner.on_outcome(call, &outcome, ctx);
            }
            Incoming::Timer(timer) if self.runner.expects_timer(timer) => {
                self.runner.on_timer(timer, &self.caches, ctx)
            }
            _ => {}
        }
    }

    fn update_informers(&mut self, delta: &Delta, ctx: &mut Ctx<'_>) {
        if delta.object().kind() == Kind::PersistentVolume {
            for kind in self.runner.controller().watches() {
                self.watch(*kind, ctx);
            }
        }

        let old = delta.old.as_ref().and_then(served_snapshot_kind);
        let new = delta.new.as_ref().and_then(served_snapshot_kind);
        if let Some(mut informer) =
            old.filter(|_| old != new).and_then(|kind| self.caches.take(kind))
        {
            informer.stop(ctx);
        }
        if let Some(kind) = new {
            self.watch(kind, ctx);
        }
    }

    fn watch(&mut self, kind: Kind, ctx: &mut Ctx<'_>) {
        if self.caches.store(kind).is_none() {
            let mut informer = Informer::new(self.next_informer, kind);
            self.next_informer = self.next_informer.checked_add(1).unwrap_or(FIRST_LATE_INFORMER);
            informer.start(ctx);
            self.caches.add(informer);
        }
    }
}

/// The kind that `object` defines, if it is an established definition of the snapshot group.
fn served_snapshot_kind(object: &podlab_model::Object) -> Option<Kind> {
    let definition = object.get::<CustomResourceDefinition>()?;
    if definition.spec.group != snapshot::GROUP || !is_established(definition) {
        return None;
    }
    kinds_of(definition).into_iter().next()
}
