//! What a seat answers to a failure of the teacher, from the account that its lab keeps.

use podlab_classroom::answers::{Cost, Effect, Hindrance, Recovery};
use podlab_engine::SimTime;
use podlab_lab::{Account, Ending, Follower, HarmKind, whole_seconds};

/// What has become of the order of the instant `at`, whose effect was last `known`.
pub(super) fn follow(follower: &Follower, at: SimTime, known: Effect) -> Effect {
    let failed = Effect::Impossible(Hindrance::CommandFailed);
    match (known, follower.watch_since(at)) {
        (Effect::Repairing, _) if follower.repairs().is_running() => known,
        (Effect::Repairing, _) if follower.repairs().refusal().is_some() => failed,
        (Effect::Repairing, _) => Effect::Repaired,
        (Effect::Preparing | Effect::Happened(_), Some(watch)) => match watch.account() {
            _ if watch.has_failed() => failed,
            Some(account) => Effect::Happened(Some(cost(account))),
            None => Effect::Preparing,
        },
        // Another failure has taken its place, or the learner has gone back to before it.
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
