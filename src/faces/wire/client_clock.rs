//! Timestamps for the kubectl commands that compute ages with the client's own clock.
//!
//! A cluster that runs faster than real time is in the client's future, so every age would be
//! `<invalid>`. These commands write nothing back, so their timestamps are moved back by the
//! cluster's lead. Other clients get the stored times.

use axum::http::HeaderMap;
use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use podlab_engine::SimTime;
use podlab_model::time;

/// Fields whose content belongs to the user.
const OPAQUE_FIELDS: [&str; 4] = ["annotations", "data", "labels", "parameters"];
/// How the names of timestamps end. Source: the API conventions of Kubernetes.
const TIME_SUFFIXES: [&str; 3] = ["At", "Time", "Timestamp"];

pub(super) fn computes_ages(headers: &HeaderMap) -> bool {
    headers
        .get("kubectl-command")
        .is_some_and(|command| command == "kubectl describe" || command == "kubectl events")
}

#[expect(
    clippy::disallowed_methods,
    reason = "the client's clock is the real one, and the cluster does not see it"
)]
pub(super) fn adjust(response: &mut Value, now: SimTime) {
    let lead = time::timestamp(now).duration_since(Timestamp::now()).as_secs();
    if lead > 0 {
        move_back(response, false, SignedDuration::from_secs(lead));
    }
}

/// Subtracts `lead` from every timestamp in `value`. `is_time` says that `value` itself is one.
fn move_back(value: &mut Value, is_time: bool, lead: SignedDuration) {
    match value {
        Value::Array(items) => {
            for item in items {
                move_back(item, false, lead);
            }
        }
        Value::Object(fields) => {
            for (name, value) in fields {
                if !OPAQUE_FIELDS.contains(&name.as_str()) {
                    let is_time = TIME_SUFFIXES.iter().any(|suffix| name.ends_with(suffix));
                    move_back(value, is_time, lead);
                }
            }
        }
        Value::String(text) if is_time => {
            if let Ok(moved) = text.parse::<Timestamp>().and_then(|time| time.checked_sub(lead)) {
                // Go reads a MicroTime only with all six digits.
                *text = if text.contains('.') { format!("{moved:.6}") } else { moved.to_string() };
            }
        }
        _ => {}
    }
}
