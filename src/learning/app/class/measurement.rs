//! What a seat answers to a failure of the teacher, from the account that its lab keeps.

use podlab_classroom::answers::{Cost, Effect, Hindrance, Recovery};
use podlab_engine::SimTime;
use podlab_lab::{Account, Ending, HarmKind, LiveRun, Standing, whole_seconds};

/// What has become of the order of the instant `at`, whose effect was last `known`.
pub(super) fn follow(live: &LiveRun, at: SimTime, known: Effect) -> Effect {
    let item = live.actions().rfind(|item| item.step().is_some_and(|step| step.at == at));
    match (known, item) {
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
