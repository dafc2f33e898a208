//! The CronJob controller: creates a Job at each scheduled time.
//!
//! Models `pkg/controller/cronjob/cronjob_controllerv2.go`.
//!
//! Reading order: [`times`] (when it is due), [`job`] (what it makes), [`history`] (what is kept),
//! `sync`, then this file.

pub mod history;
pub mod job;
mod rollout_status;
mod sync;
pub mod times;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, Plan, Recorder, Verdict,
};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::batch::CronJob;
use podlab_model::cron::Schedule;
use podlab_model::{Kind, ObjectKey, time};

use crate::controller_ref::{controller_of, enqueue_former_controller};
use crate::keys::key_of;
use sync::Sync;
use times::ZonedSchedule;

pub(crate) use rollout_status::rollout_status;

/// The next sync is this much later than the scheduled time. Source: `nextScheduleDelta`.
const NEXT_SCHEDULE_DELTA: SimDuration = SimDuration::from_millis(100);

#[derive(Clone, Debug, Default)]
pub(crate) struct CronJobController {
    syncs: SortedMap<ObjectKey, Sync>,
}

impl Controller for CronJobController {
    fn name(&self) -> &'static str {
        "cronjob-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::CronJob, Kind::Job]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        if object.kind() == Kind::CronJob {
            match delay_of_new_schedule(delta, enqueue.now) {
                Some(delay) => enqueue.add_after(object.key(), delay),
                None => enqueue.add(object.key()),
            }
            return;
        }

        enqueue_former_controller::<CronJob>(delta, caches, enqueue);
        if let Some(cron) = controller_of::<CronJob>(object, caches) {
            enqueue.add(key_of(Kind::CronJob, &cron.metadata));
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Plan {
        // `next_plan` makes all calls.
        if let Some(cron) = caches.get::<CronJob>(&key.namespace, &key.name) {
            self.syncs.insert(key.clone(), Sync::new(cron, caches));
        }
        Plan::none()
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
        sync.on_outcome(call, outcome, recorder, ctx)
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        _: Verdict,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(sync) = self.syncs.get_mut(key) else { return Plan::none() };
        let plan = sync.next(recorder, ctx);
        if plan.stages.is_empty() {
            self.syncs.remove(key);
        }
        plan
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

/// A changed schedule is first looked at when it is next due, so the times that it would have had
/// start no Job at once. `None` for any other change. Source: `updateCronJob`.
fn delay_of_new_schedule(delta: &Delta, now: SimTime) -> Option<SimDuration> {
    let old = delta.old.as_ref()?.get::<CronJob>()?;
    let new = delta.new.as_ref()?.get::<CronJob>()?;
    if old.spec.schedule == new.spec.schedule && old.spec.time_zone == new.spec.time_zone {
        return None;
    }

    let schedule = Schedule::parse(&new.spec.schedule).ok()?;
    let zone = time::zone(new.spec.time_zone.as_deref().unwrap_or("UTC"))?;
    let next = times::upcoming(&ZonedSchedule { schedule: &schedule, zone }, new, now)?;
    Some(next.since(now) + NEXT_SCHEDULE_DELTA)
}
