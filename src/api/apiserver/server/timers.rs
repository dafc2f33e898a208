//! The server's timers: bookmarks, compaction and deadlines.

use podlab_engine::time::earliest;
use podlab_engine::{SimDuration, SimTime};
use podlab_etcd::RequestId;

use super::ApiServer;
use super::pending::Stage;
use crate::effect::{Ctx, Effect};

/// Source: `bookmarkFrequency`.
const BOOKMARK_PERIOD: SimDuration = SimDuration::from_secs(60);
/// `--etcd-compaction-interval`.
const COMPACTION_PERIOD: SimDuration = SimDuration::from_secs(300);
/// How often a server that starts tries to reach etcd. Source:
/// `client-go/tools/cache/reflector.go`, the first back-off.
const STARTUP_PERIOD: SimDuration = SimDuration::from_millis(800);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Timer {
    Startup,
    Bookmarks,
    /// Only for watches with `timeoutSeconds`; others expire on the bookmark tick.
    WatchTimeout,
    Compaction,
    RequestTimeout(RequestId),
    WebhookTimeout(RequestId, u32),
    /// A request that waited is attempted again.
    Retry(RequestId),
}

impl ApiServer {
    /// When [`wake`](Self::wake) must be called next; any call to the server may change this.
    #[must_use]
    pub fn next_wake(&self) -> Option<SimTime> {
        let next_timer = self.timers.first().map(|(at, _)| *at);
        earliest(next_timer, self.flow_control.next_wake())
    }

    /// Fires the timers that are due. Calling it early is harmless.
    pub fn wake(&mut self, ctx: &mut Ctx<'_>) {
        for (inbound, result) in self.flow_control.take_due(ctx.now) {
            self.run_stage(
                |server, inbound, ctx| result.and_then(|()| server.route(inbound, ctx)),
                inbound,
                ctx,
            );
        }

        while let Some((at, timer)) = self.timers.first().copied().filter(|(at, _)| *at <= ctx.now)
        {
            self.timers.remove(&(at, timer));
            match timer {
                Timer::Startup => self.fill_cache(ctx),
                Timer::Bookmarks => {
                    self.watches.expire(ctx.now, ctx.effects);
                    self.watches.send_bookmarks(ctx.store.revision(), ctx.effects);
                    self.schedule_tick(ctx.now);
                }
                Timer::WatchTimeout => self.watches.expire(ctx.now, ctx.effects),
                Timer::Compaction => self.compact(ctx),
                Timer::RequestTimeout(id) => {
                    self.time_out(id, ctx);
                    self.finish_collection_deletions(ctx);
                }
                Timer::WebhookTimeout(id, number) => self.on_webhook_timeout(id, number, ctx),
                Timer::Retry(id) => {
                    if let Some(pending) = self.take_pending(id) {
                        self.start_write(pending, ctx);
                    }
                }
            }
        }
    }

    pub(super) fn start_timers(&mut self, ctx: &mut Ctx<'_>) {
        self.schedule_tick(ctx.now);
        self.timers.insert((ctx.now + COMPACTION_PERIOD, Timer::Compaction));
        self.fill_cache(ctx);
    }

    fn schedule_tick(&mut self, now: SimTime) {
        self.next_tick = now + BOOKMARK_PERIOD;
        self.timers.insert((self.next_tick, Timer::Bookmarks));
        // Most requests end long before their deadline, so they get a timer only now.
        let due = self.pending.iter().filter(|(_, pending)| pending.deadline < self.next_tick);
        self.timers.extend(
            due.map(|(id, pending)| (pending.deadline, Timer::RequestTimeout(RequestId(id)))),
        );
    }

    /// Retries a linearizable read until one succeeds, which makes the server ready.
    fn fill_cache(&mut self, ctx: &mut Ctx<'_>) {
        if self.ready {
            return;
        }
        let request = self.suspend_internal(Stage::Startup);
        ctx.effects.push(Effect::ReadIndex { request });
        self.timers.insert((ctx.now + STARTUP_PERIOD, Timer::Startup));
    }

    /// Compacts up to the revision of the previous tick, so that five to ten minutes of history
    /// remain. Every server tries, and etcd rejects the late ones. (Upstream's servers coordinate
    /// through a dedicated key.)
    fn compact(&mut self, ctx: &mut Ctx<'_>) {
        self.timers.insert((ctx.now + COMPACTION_PERIOD, Timer::Compaction));
        let revision = self.next_compaction_revision.replace(ctx.store.revision());
        if let Some(revision) = revision.filter(|revision| *revision > ctx.store.compacted()) {
            let request = self.suspend_internal(Stage::Compaction);
            ctx.effects.push(Effect::Compact { request, revision });
        }
    }
}
