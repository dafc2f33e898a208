//! Finds the reasons why the good figures of an act prove nothing, or may not be what its author meant.

use podlab_model::ObjectKey;
use podlab_scenario::failure::Symptom;

use super::act::NoChange;
use super::attribution::Spell;
use super::ending::Course;
use super::outcome::{Unmeasured, Warning};
use super::share::Share;
use crate::recording::{Ailment, Fact};

/// The most specific reason comes first.
pub(super) fn all(
    share: &Share<'_>,
    course: &Course,
    focus: Option<&ObjectKey>,
    missing_symptom: Option<Symptom>,
) -> Vec<Unmeasured> {
    let act = share.act;
    let mut doubts = Vec::new();

    // Other symptoms can be absent because the application is well set up. So can this one where
    // a variant has a larger volume than the failure was sized for.
    if missing_symptom == Some(Symptom::VolumeFull)
        && act.plan.as_ref().is_some_and(|plan| plan.repeat.is_none())
    {
        doubts.push(Unmeasured::NoEffect);
    }
    if act.plan.is_none() && act.has_check_failed {
        doubts.push(Unmeasured::CommandFailed);
    }
    if act.outdates_model && share.lost(None, share.period) == 0 {
        doubts.push(Unmeasured::OutdatedModel);
    }

    doubts.extend(no_change(share).map(|reason| match reason {
        NoChange::NothingMatched => Unmeasured::NothingMatched,
        NoChange::AlreadySet => Unmeasured::NothingChanged,
    }));
    if is_rollout_stuck(share) || is_drain_blocked(share) {
        doubts.push(Unmeasured::Blocked);
    }
    doubts.extend(broken_from_start(share, focus));

    if course.is_cut_short {
        doubts.push(Unmeasured::StillWaiting);
    }
    if act.lacks_call {
        doubts.push(Unmeasured::DroppedCall);
    }
    doubts
}

pub(super) fn warning(
    share: &Share<'_>,
    course: &Course,
    missing_symptom: Option<Symptom>,
) -> Option<Warning> {
    if course.is_cut_short {
        return Some(Warning::StillWaiting);
    }
    if share.act.warning.is_some() {
        return share.act.warning.clone();
    }
    if let Some(symptom) = missing_symptom {
        return Some(Warning::NoEffect(symptom));
    }
    if no_change(share) == Some(NoChange::AlreadySet) {
        return Some(Warning::NothingChanged);
    }

    // A named failure reports its own result, and so does a rollout whose Pods are refused.
    let is_pod_refused =
        share.lines.iter().any(|line| matches!(line.fact, Fact::NotCreated { .. }));
    let is_reported = share.act.plan.is_some() || is_pod_refused;
    (is_rollout_stuck(share) && !is_reported).then_some(Warning::StuckRollout)
}

fn no_change(share: &Share<'_>) -> Option<NoChange> {
    let is_calm = share.stops.is_empty()
        && share.spells.iter().all(|spell| spell.ailment == Ailment::Starting);
    share.act.no_change.filter(|reason| is_calm || *reason == NoChange::NothingMatched)
}

/// A failure such as `pending` is meant to block its rollout, so that does not count.
fn is_rollout_stuck(share: &Share<'_>) -> bool {
    !share.act.needs_repair() && share.with(Ailment::RollingOut).any(Spell::lasts)
}

fn is_drain_blocked(share: &Share<'_>) -> bool {
    let act = share.act;
    match &act.plan {
        // A failure that has only a check is a drain.
        Some(plan) => {
            plan.failure.run.is_empty() && (act.has_check_failed || act.done_at.is_none())
        }
        None => {
            act.done_at.is_none() && share.lines.iter().any(|line| line.fact == Fact::Cordoned {})
        }
    }
}

fn broken_from_start(share: &Share<'_>, focus: Option<&ObjectKey>) -> Option<Unmeasured> {
    let Share { recording, act, .. } = *share;
    let state = |spell: &Spell| recording[spell.lane].state_before(act.at);

    let from_start = share.inherited.iter().filter(|spell| {
        spell.owner.is_none() && spell.lasts() && spell.ailment == Ailment::FewReplicas
    });
    let concerned = Vec::from_iter(
        from_start
            .filter(|spell| state(spell).is_unwell())
            .filter(|spell| !act.is_narrow() || recording.workload_of(spell.lane) == focus),
    );
    if concerned.iter().any(|spell| state(spell).has(Ailment::NoReadyPod)) {
        return Some(Unmeasured::NeverReady);
    }
    concerned.first().map(|_| Unmeasured::NeverComplete)
}
