//! Keeps the clock of a served cluster in step with real time.
//!
//! A request takes a few simulated milliseconds for the network and etcd's disk. A client need not
//! sit through them: the cluster runs ahead to the answer, and then waits for real time.

use std::time::{Duration, Instant};

use podlab_engine::SimTime;
use podlab_session::Session;

/// Cap on the wall time simulated at once, so that a host that cannot keep up runs slower but stays
/// responsive.
const LAG_MAX: Duration = Duration::from_millis(200);
/// The cluster never runs further ahead, because clients compare its timestamps with their clock.
const LEAD_MAX: Duration = Duration::from_secs(2);

pub(super) struct WallClock {
    last: Instant,
    /// The wall time that the cluster has already simulated beyond `last`.
    lead: Duration,
}

impl WallClock {
    pub(super) fn start() -> Self {
        Self { last: now(), lead: Duration::ZERO }
    }

    /// Simulates the wall time that has passed since the last call.
    pub(super) fn catch_up(&mut self, session: &mut Session) {
        let instant = now();
        let elapsed = instant.duration_since(std::mem::replace(&mut self.last, instant));
        self.pass(elapsed, session);
    }

    fn pass(&mut self, elapsed: Duration, session: &mut Session) {
        let lag = elapsed.saturating_sub(self.lead).min(LAG_MAX);
        self.lead = self.lead.saturating_sub(elapsed);
        session.tick(u64::try_from(lag.as_micros()).expect("the lag is short"));
    }

    /// Simulates the next event now, if it is due by `deadline`. Returns whether it did.
    pub(super) fn run_ahead(&mut self, session: &mut Session, deadline: SimTime) -> bool {
        let Some(next) = session.cluster().next_at().filter(|next| *next <= deadline) else {
            return false;
        };
        let lead = self.until(next, session);
        if lead > LEAD_MAX || session.pace().is_paused() {
            return false;
        }

        session.step();
        self.lead = lead;
        true
    }

    /// The wall time until the cluster's clock shows `at`.
    pub(super) fn until(&self, at: SimTime, session: &Session) -> Duration {
        let simulated = at.since(session.cluster().now()).as_micros();
        // The speed is in thousandths of real time.
        let micros = simulated.saturating_mul(1_000) / session.pace().speed().max(1);
        self.lead + Duration::from_micros(micros)
    }
}

#[expect(
    clippy::disallowed_methods,
    reason = "the pace of a served cluster is real time, which nothing in the core sees"
)]
fn now() -> Instant {
    Instant::now()
}

#[cfg(test)]
mod tests {
    use podlab_engine::SimDuration;

    use super::*;

    #[test]
    fn a_cluster_that_has_run_ahead_waits_for_real_time() {
        let scenario = podlab_scenario::catalog::sandbox().unwrap();
        let mut session = Session::open(scenario, 1).unwrap();
        let mut clock = WallClock::start();
        let start = session.cluster().now();

        while clock.run_ahead(&mut session, start + SimDuration::from_secs(60)) {}
        let ahead = session.cluster().now();
        assert!(start < ahead && ahead <= start + SimDuration::from_secs(2));

        clock.pass(clock.lead, &mut session);
        assert_eq!(session.cluster().now(), ahead);
        clock.pass(Duration::from_millis(100), &mut session);
        assert_eq!(session.cluster().now(), ahead + SimDuration::from_millis(100));
    }
}
