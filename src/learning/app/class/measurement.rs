//! What a seat answers to a failure of the teacher, from the account that its lab keeps.

use podlab_classroom::answers::{Cost, Effect, Hindrance, Recovery};
use podlab_engine::{SimDuration, SimTime};
use podlab_lab::{Account, Ending, HarmKind, Item, LiveRun, Standing, whole_seconds};

/// The commands of a failure without a setup take less than this.
pub(crate) const START_TIME: SimDuration = SimDuration::from_secs(1);

fn item_of(live: &LiveRun, at: SimTime) -> Option<&Item> {
    live.actions().rfind(|item| item.step().is_some_and(|step| step.at == at))
}

/// Whether the order of the instant `at` has yet to take effect, so that the next has to wait.
pub(crate) fn is_starting(live: &LiveRun, at: SimTime, now: SimTime) -> bool {
    (at..at + START_TIME).contains(&now) || item_of(live, at).is_some_and(Item::is_preparing)
}

/// What has become of the order of the instant `at`, whose effect was last `known`.
pub(super) fn follow(live: &LiveRun, at: SimTime, known: Effect) -> Effect {
    match (known, item_of(live, at)) {
        (Effect::Repairing | Effect::Preparing | Effect::Happened(_), Some(item))
            if item.refusal.is_some() || item.error().is_some() =>
        {
            Effect::Impossible(Hindrance::CommandFailed)
        }
        (Effect::Repairing, Some(item)) if item.standing() == Standing::Running => known,
        (Effect::Repairing, _) => Effect::Repaired,
        (Effect::Preparing | Effect::Happened(_), Some(item)) => match item.account() {
            Some(account) if !item.is_unattributed => Effect::Happened(Some(cost(account))),
            _ if item.is_preparing() => Effect::Preparing,
            _ => Effect::Happened(None),
        },
        // The learner has gone back to before it.
        _ => known,
    }
}

fn cost(account: &Account) -> Cost {
    let outcome = &account.outcome;
    let seconds_without_pod = outcome.seconds_without_pod.own;
    Cost {
        requests_lost: outcome.requests_lost.value().ok(),
        seconds_without_pod,
        seconds_without_changes: outcome.seconds_without_changes.own,
        has_lost_data: outcome.has(&HarmKind::DataLost),
        // That it lasts is told by `recovery`.
        has_damage: Some(outcome.damage().any(|harm| harm.kind != HarmKind::Lasts)),
        recovery: match account.ending() {
            // A workload that was scaled to zero is as it was asked to be, and serves nobody.
            Some(Ending::Recovered { after })
                if after.as_secs() == 0 && seconds_without_pod > 0 =>
            {
                Recovery::NeedsRepair
            }
            Some(Ending::Recovered { after }) => Recovery::AfterSeconds(whole_seconds(*after)),
            Some(Ending::Lasts { .. }) => Recovery::NeedsRepair,
            Some(Ending::Open { .. }) | None => Recovery::NotYet,
        },
    }
}
