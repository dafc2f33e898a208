//! The serve loop, which advances simulated time, in real time or at full speed, and handles
//! incoming requests.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use podlab_cluster::ExceededLimit;
use podlab_session::Session;

use super::session_channel::SessionReceiver;

/// The longest sleep; a stop is noticed within it.
const SLEEP_MAX: Duration = Duration::from_millis(50);
/// Cap on the wall time simulated per iteration, so that a host that cannot keep up runs slower but
/// stays responsive.
const LAG_MAX_MICROS: u64 = 200_000;
/// At full speed, the number of simulation steps between checks for requests.
const BURST: usize = 512;

/// The speed of simulated time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Speed {
    /// A multiple of real time.
    Times(f64),
    /// As fast as it can while a request or a watch is open; otherwise time stands still.
    Max,
}

impl Speed {
    /// Parses `1`, `0.5`, `100` or `max`. The error is a hint for the user.
    pub fn parse(text: &str) -> Result<Self, String> {
        if text == "max" {
            return Ok(Self::Max);
        }
        let times = text
            .trim_end_matches(['x', '×'])
            .parse()
            .ok()
            .filter(|times| (0.1..=1_000.0).contains(times));
        times.map(Self::Times).ok_or_else(|| "write a number from 0.1 to 1000, or max".to_owned())
    }
}

/// Runs the session until `stop` is set.
pub fn serve(
    session: &mut Session,
    receiver: &mut SessionReceiver,
    speed: Speed,
    stop: &Arc<AtomicBool>,
) {
    serve_and_report(session, receiver, speed, stop, &mut |_| {});
}

/// Like [`serve`], and calls `report` whenever the cluster meets one of podlab's own limits.
pub fn serve_and_report(
    session: &mut Session,
    receiver: &mut SessionReceiver,
    speed: Speed,
    stop: &Arc<AtomicBool>,
    report: &mut dyn FnMut(&ExceededLimit),
) {
    let mut reported = 0;
    // Between two rounds, reports the limits that are new and looks for the request to stop.
    let keep_running = |session: &Session| {
        let limits = session.cluster().exceeded_limits();
        for exceeded in limits.iter().skip(reported) {
            report(exceeded);
        }
        reported = limits.len();
        !stop.load(Ordering::Relaxed)
    };

    match speed {
        Speed::Times(times) => {
            session.pace_mut().set_speed((times * 1_000.0) as u64);
            follow_real_time(session, receiver, keep_running);
        }
        Speed::Max => run_at_max_speed(session, receiver, keep_running),
    }
}

fn follow_real_time(
    session: &mut Session,
    receiver: &mut SessionReceiver,
    mut keep_running: impl FnMut(&Session) -> bool,
) {
    let mut last = now();
    while keep_running(session) {
        let timeout = until_next(session);
        if !receiver.wait(session, timeout, |session| catch_up(session, &mut last)) {
            return;
        }
    }
}

/// Simulates the wall time that has passed since `last`.
fn catch_up(session: &mut Session, last: &mut Instant) {
    let instant = now();
    let elapsed = u64::try_from(instant.duration_since(*last).as_micros()).unwrap_or(u64::MAX);
    *last = instant;
    session.tick(elapsed.min(LAG_MAX_MICROS));
}

/// The wall time until the next simulation event, at most [`SLEEP_MAX`].
fn until_next(session: &Session) -> Duration {
    let cluster = session.cluster();
    let Some(next) = cluster.next_at() else { return SLEEP_MAX };
    // The speed is in thousandths of real time.
    let micros =
        next.since(cluster.now()).as_micros().saturating_mul(1_000) / session.pace().speed().max(1);
    Duration::from_micros(micros).min(SLEEP_MAX)
}

fn run_at_max_speed(
    session: &mut Session,
    receiver: &mut SessionReceiver,
    mut keep_running: impl FnMut(&Session) -> bool,
) {
    while keep_running(session) {
        // The cluster sees a call only once simulated time has reached it, so check both.
        if receiver.has_callers() || session.cluster().has_open_calls() {
            for _ in 0..BURST {
                session.step();
            }
            receiver.pump(session);
        } else if !receiver.wait(session, SLEEP_MAX, |_| {}) {
            return;
        }
    }
}

#[expect(
    clippy::disallowed_methods,
    reason = "the pace of a served cluster is real time, which nothing in the core sees"
)]
fn now() -> Instant {
    Instant::now()
}
