//! The lanes of quotas: the use of the resource of which the least is left.

use podlab_model::Quantity;
use podlab_model::core::ResourceQuota;

use super::store::Write;
use crate::recording::{Recording, State, Subject};

pub(super) fn apply(write: &Write, recording: &mut Recording) {
    let lane = recording.lane(Subject::Quota(write.key.clone()));
    let state = write.new.as_ref().and_then(|it| tightest(it.get::<ResourceQuota>()?));
    recording.set(write.at, lane, state.unwrap_or(State::Absent));
}

/// `None` until its controller has counted.
fn tightest(quota: &ResourceQuota) -> Option<State> {
    const WHOLE: i128 = 1_000_000;

    let status = quota.status.as_ref()?;
    let amount = |text: &str| text.parse::<Quantity>().ok().map(|it| i128::from(it.milli_value()));
    let uses = status.hard.as_ref()?.iter().filter_map(|(resource, hard)| {
        let (used, hard) = (&*status.used.as_ref()?.get(resource)?.0, &*hard.0);
        // A resource that is forbidden altogether is always at its limit, and tells nothing.
        let share = amount(used)? * WHOLE / amount(hard)?.max(1);
        let is_full = amount(used)? >= amount(hard)?;
        Some((
            share,
            State::Quota {
                resource: (**resource).into(),
                used: used.into(),
                hard: hard.into(),
                is_full,
            },
        ))
    });
    uses.max_by_key(|(share, _)| *share).map(|(_, state)| state)
}
