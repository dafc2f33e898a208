//! Formats timestamps for `describe` and ages for table columns.

use podlab_engine::SimTime;
use podlab_model::age::{UNKNOWN, human_age};
use podlab_model::metav1::{MicroTime, Time};
use podlab_model::time::{sim_time, timestamp};

/// Go's `RFC1123Z`, in UTC.
const RFC1123: &str = "%a, %d %b %Y %H:%M:%S +0000";

/// An instant as describe prints it (Go's `RFC1123Z`): `Mon, 23 Nov 2026 04:27:46 +0000`.
#[must_use]
pub(crate) fn rfc1123(at: Option<&Time>) -> String {
    match at {
        Some(at) => at.0.strftime(RFC1123).to_string(),
        // Go's zero time, which upstream prints for a timestamp that was never set.
        None => "Mon, 01 Jan 0001 00:00:00 +0000".into(),
    }
}

/// [`rfc1123`] for a `MicroTime`.
#[must_use]
pub(crate) fn rfc1123_micro(at: &MicroTime) -> String {
    at.0.strftime(RFC1123).to_string()
}

/// How long ago `at` was, as AGE columns print it; `<unknown>` when it was never set.
#[must_use]
pub fn since(at: Option<&Time>, now: SimTime) -> String {
    at.map_or_else(|| UNKNOWN.into(), |at| human_since(at.0, now))
}

/// [`since`] for a `MicroTime`.
#[must_use]
pub(crate) fn since_micro(at: Option<&MicroTime>, now: SimTime) -> String {
    at.map_or_else(|| UNKNOWN.into(), |at| human_since(at.0, now))
}

fn human_since(at: jiff::Timestamp, now: SimTime) -> String {
    // Users' manifests may have timestamps from before the start of the simulation.
    if at >= timestamp(SimTime::ZERO) {
        return human_age(now, sim_time(at));
    }
    podlab_model::age::human_seconds(timestamp(now).as_second() - at.as_second())
}
