//! The serve loop, which advances simulated time, in real time or at full speed, and handles
//! incoming requests.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use podlab_cluster::ExceededLimit;
use podlab_session::Session;

use super::session_channel::SessionReceiver;
use super::wall_clock::WallClock;

/// The longest sleep; a stop is noticed within it.
const SLEEP_MAX: Duration = Duration::from_millis(50);
/// At full speed, the number of simulation steps between checks for requests, unless a client is
/// about to get an answer.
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
    let mut clock = WallClock::start();
    while keep_running(session) {
        if receiver.answer_expected_by().is_some_and(|by| clock.run_ahead(session, by)) {
            clock.catch_up(session);
            receiver.pump(session);
            continue;
        }

        let next = session.cluster().next_at();
        let timeout = next.map_or(SLEEP_MAX, |at| clock.until(at, session).min(SLEEP_MAX));
        if !receiver.wait(session, timeout, |session| clock.catch_up(session)) {
            return;
        }
    }
}

fn run_at_max_speed(
    session: &mut Session,
    receiver: &mut SessionReceiver,
    mut keep_running: impl FnMut(&Session) -> bool,
) {
    while keep_running(session) {
        // The cluster sees a call only once simulated time has reached it, so check both.
        if receiver.has_callers() || session.cluster().has_open_calls() {
            let is_answer_near =
                receiver.answer_expected_by().is_some_and(|by| session.cluster().now() < by);
            for _ in 0..if is_answer_near { 1 } else { BURST } {
                session.step();
            }
            receiver.pump(session);
        } else if !receiver.wait(session, SLEEP_MAX, |_| {}) {
            return;
        }
    }
}
