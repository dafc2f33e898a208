//! The etcd lease that expires Events after an hour. Events written within a minute share one
//! lease.
//!
//! Source: `apiserver/pkg/storage/etcd3/lease_manager.go`.

use podlab_engine::{SimDuration, SimTime};
use podlab_etcd::{EtcdError, LeaseId};

use super::pending::Stage;
use super::{ApiServer, etcd_status};
use crate::effect::{Ctx, Effect};

/// `--event-ttl`.
const EVENT_TTL: SimDuration = SimDuration::from_secs(3600);
/// Source: `lease_manager_config`, `defaultLeaseReuseDurationSeconds`.
const REUSE_DURATION: SimDuration = SimDuration::from_secs(60);
const EVENTS_MAX: u32 = 1000;

/// The lease that new Events are tied to.
#[derive(Clone, Debug)]
pub(super) struct EventLease {
    pub(super) id: LeaseId,
    reuse_until: SimTime,
    remaining_uses: u32,
    granted: bool,
}

impl ApiServer {
    /// Counts one more Event against the current lease. If none is usable, requests one and returns
    /// false.
    pub(super) fn try_use_event_lease(&mut self, ctx: &mut Ctx<'_>) -> bool {
        if let Some(lease) = self.event_lease.as_mut().filter(|lease| ctx.now < lease.reuse_until) {
            if lease.granted && lease.remaining_uses > 0 {
                lease.remaining_uses -= 1;
                return true;
            }
            if !lease.granted {
                return false;
            }
        }

        // etcd's lease IDs are positive 64-bit integers.
        let id = LeaseId(self.random.bits() >> 1);
        let reuse_until = ctx.now + REUSE_DURATION;
        self.event_lease =
            Some(EventLease { id, reuse_until, remaining_uses: EVENTS_MAX, granted: false });
        let request = self.suspend_internal(Stage::GrantLease);
        ctx.effects.push(Effect::GrantLease { request, lease: id, ttl: EVENT_TTL });
        false
    }

    /// Resumes the Event writes that waited for the lease, or rejects them if the grant failed.
    pub(super) fn on_lease_granted(&mut self, error: Option<EtcdError>, ctx: &mut Ctx<'_>) {
        match (error, &mut self.event_lease) {
            (None, Some(lease)) => lease.granted = true,
            _ => self.event_lease = None,
        }

        for pending in self.take_pending_where(|stage| matches!(stage, Stage::AwaitEventLease)) {
            match error {
                None => self.start_write(pending, ctx),
                Some(error) => self.reject(&pending, etcd_status(error), ctx),
            }
        }
    }
}
