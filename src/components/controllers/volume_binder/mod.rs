//! The volume binder: binds claims to volumes, and releases volumes whose claim is gone.
//!
//! Models `pkg/controller/volume/persistentvolume`. **Not modelled:** provisioning by the
//! controller manager itself (gone from Kubernetes), the recycler, and the removal of a host's
//! directory when a `hostPath` volume under `/tmp` is deleted.
//!
//! Reading order: [`matching`], [`step`], [`decision`], then this file.

pub mod decision;
pub mod matching;
mod migration;
pub mod step;

use std::collections::VecDeque;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, Plan, Reason, Recorder, Request, Verb,
    Verdict,
};
use podlab_engine::{SimDuration, SortedMap};
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::{Kind, Object, ObjectKey};

use crate::calls::{live_get, tagged_call};
use step::{Pair, Step};

/// `--pvclaimbinder-sync-period`.
const RESYNC: SimDuration = SimDuration::from_secs(15);

// The tags of calls.
const CHECK: u64 = 1;
const STEP: u64 = 2;

#[derive(Clone, Debug, Default)]
pub(crate) struct VolumeBinder {
    syncs: SortedMap<ObjectKey, Sync>,
}

/// The state of one sync of one claim or volume.
#[derive(Clone, Debug)]
struct Sync {
    pair: Pair,
    steps: VecDeque<Step>,
    /// The step whose call has no answer yet.
    running: Option<Step>,
    /// The sync is retried after its last step.
    fails: bool,
}

impl Controller for VolumeBinder {
    fn name(&self) -> &'static str {
        "persistentvolume-binder-controller"
    }

    fn account(&self) -> &'static str {
        "persistent-volume-binder"
    }

    fn event_source(&self) -> &'static str {
        "persistentvolume-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::PersistentVolume, Kind::PersistentVolumeClaim, Kind::StorageClass, Kind::Pod]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        match delta.object() {
            Object::PersistentVolume(volume) => {
                if let Some(claim) = decision::claim_to_finish(volume, caches) {
                    enqueue.add(claim);
                }
                // A claim whose volume is gone becomes Lost.
                if delta.is_removal()
                    && let Some(claim) = claim_of(volume)
                {
                    enqueue.add(claim);
                }
                enqueue.add(delta.object().key());
            }
            Object::PersistentVolumeClaim(claim) => {
                let volume = claim.spec.as_ref().and_then(|spec| spec.volume_name.as_deref());
                // A volume whose claim is gone is released.
                if delta.is_removal()
                    && let Some(volume) = volume
                {
                    enqueue.add(ObjectKey::new(Kind::PersistentVolume, "", volume));
                }
                enqueue.add(delta.object().key());
            }
            _ => {}
        }
    }

    fn period(&self) -> Option<SimDuration> {
        Some(RESYNC)
    }

    /// A new, unreserved volume does not wake the claims that wait. They find it at this resync.
    fn on_tick(&mut self, caches: &Caches, enqueue: &mut Enqueue, _: &mut Ctx<'_>) {
        for kind in [Kind::PersistentVolume, Kind::PersistentVolumeClaim] {
            for object in caches.store(kind).into_iter().flat_map(|store| store.iter()) {
                enqueue.add(object.key());
            }
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let namespace = &key.namespace;
        let name = &key.name;
        let decision = match key.kind {
            Kind::PersistentVolume => caches
                .get::<PersistentVolume>("", name)
                .map(|volume| decision::for_volume(volume, caches)),
            _ => caches
                .get::<PersistentVolumeClaim>(namespace, name)
                .map(|claim| decision::for_claim(claim, caches)),
        };
        let Some(decision) = decision else { return Plan::none() };

        // The watch event of this write triggers the next sync.
        if let Some(object) = migration::corrected(&decision.pair) {
            let steps = VecDeque::new();
            self.syncs.insert(
                key.clone(),
                Sync { pair: decision.pair, steps, running: None, fails: false },
            );
            return tagged_call(ctx.request_with(Verb::Update, object), STEP);
        }

        for (about, kind, reason, text) in decision.events {
            recorder.event(ctx, &about, kind, reason, text);
        }

        // Releasing a volume can delete its data, so a claim that the cache lacks is read from the
        // API server first.
        let claim_to_check = match &decision.pair.volume {
            Some(volume) if decision.check_claim => claim_of(volume),
            _ => None,
        };

        let pair = decision.pair;
        let steps = decision.steps.into();
        self.syncs.insert(key.clone(), Sync { pair, steps, running: None, fails: decision.fails });
        match claim_to_check {
            Some(claim) => tagged_call(live_get(&claim, ctx), CHECK),
            // `next_plan` sends the steps, each on the result of the one before.
            None => Plan::none(),
        }
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let sync = self.syncs.get_mut(key).expect("calls are made by a sync");
        if call.tag == CHECK {
            return sync.on_claim_checked(outcome);
        }

        let step = sync.running.take();
        match outcome {
            Ok(response) => {
                let Some(object) = response.object() else { return Verdict::Continue };
                if !matches!(step, Some(Step::DeleteVolume)) {
                    sync.pair.replace(object);
                }

                // The Event goes with the change of the phase, so a periodic resync does not repeat
                // it.
                if let Some(Step::VolumePhase(_, Some(event)) | Step::ClaimPhase(_, Some(event))) =
                    step
                {
                    let (kind, reason, text) = event;
                    recorder.event(ctx, object, kind, reason, text);
                }
                Verdict::Continue
            }
            Err(status) if status.is(Reason::NotFound) => Verdict::Drop,
            Err(_) => Verdict::Retry,
        }
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(sync) = self.syncs.get_mut(key).filter(|_| verdict == Verdict::Continue) else {
            self.syncs.remove(key);
            return Plan::none();
        };
        if let Some(request) = sync.next(ctx) {
            return tagged_call(request, STEP);
        }

        let fails = sync.fails;
        self.syncs.remove(key);
        if fails { Plan::failed() } else { Plan::none() }
    }

    /// One at a time, so that two claims do not get the same volume.
    fn workers(&self) -> usize {
        1
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl Sync {
    /// If the claim exists, the volume is not released.
    fn on_claim_checked(&mut self, outcome: &Outcome) -> Verdict {
        let uid = self
            .pair
            .volume
            .as_ref()
            .and_then(|volume| volume.spec.as_ref()?.claim_ref.as_ref()?.uid.clone());
        match outcome {
            Ok(response) => {
                // A claim of the same name with another UID is not the one that the volume was
                // bound to.
                if response.object().is_some_and(|claim| claim.meta().uid == uid) {
                    self.steps.clear();
                }
                Verdict::Continue
            }
            Err(status) if status.is(Reason::NotFound) => Verdict::Continue,
            Err(_) => Verdict::Retry,
        }
    }

    /// The call of the next step that changes anything.
    fn next(&mut self, ctx: &Ctx<'_>) -> Option<Request> {
        while let Some(step) = self.steps.pop_front() {
            if let Some(request) = self.pair.request(&step, ctx) {
                self.running = Some(step);
                return Some(request);
            }
        }
        None
    }
}

fn claim_of(volume: &PersistentVolume) -> Option<ObjectKey> {
    let reference = volume.spec.as_ref()?.claim_ref.as_ref()?;
    let namespace = reference.namespace.as_deref()?;
    let name = reference.name.as_deref()?;
    Some(ObjectKey::new(Kind::PersistentVolumeClaim, namespace, name))
}
