//! What a workload has survived, in the few words that fit into a table.

use podlab_engine::SimDuration;
use podlab_lab::production::{self, Weakness};
use podlab_lab::{Account, HarmKind, LabError};

use super::report::Sentence;
use super::words::{count, time};
use crate::locale::Locale;
use crate::symbols::Meaning;

/// The worst that has happened.
#[must_use]
pub fn cell(result: &Result<Account, LabError>, locale: &Locale) -> Sentence {
    let Ok(account) = result else {
        return Sentence { meaning: Meaning::Muted, text: locale.text("lab-all-untried") };
    };
    let (outcome, mut worst, mut others) = (&account.outcome, None, Vec::new());
    let is_down = outcome.seconds_without_pod.still_grows && outcome.seconds_without_target > 0;

    // A row is about one workload. Of its outages, the gravest stands last among the harms.
    for harm in production::own_damage(account) {
        match harm.kind {
            HarmKind::NoReadyPod { seconds } => {
                let time = time(locale, SimDuration::from_secs(seconds));
                worst = Some(locale.with("lab-all-down", &[("time", time.into())]));
            }
            HarmKind::RequestsLost { .. }
                if account.unreached.is_none() && outcome.certainly_lost() > 0 =>
            {
                worst = Some(
                    locale
                        .with("lab-all-lost", &[("lost", count(outcome.certainly_lost()).into())]),
                )
            }
            HarmKind::Lasts if harm.object.is_some() => {
                worst = Some(locale.text(if is_down { "lab-all-lasts" } else { "lab-all-stuck" }))
            }
            HarmKind::RequestsLost { .. } | HarmKind::Lasts => {}
            HarmKind::CommandFailed => others.push(locale.text("lab-all-blocked")),
            HarmKind::Killed { .. } => others.push(locale.text("lab-all-killed")),
            HarmKind::Crashed { .. } => others.push(locale.text("lab-all-crashes")),
            _ => others.push(super::harms::phrase(locale, harm)),
        }
    }

    let all = Vec::from_iter(worst.into_iter().chain(others));
    if !all.is_empty() {
        return Sentence { meaning: Meaning::Bad, text: all.join(", ") };
    }
    let (meaning, id) = if account.unreached.is_some() || outcome.requests_lost.anyway > 0 {
        (Meaning::Warning, "experiment-not-measured")
    } else if outcome.lost_if_assumed > 0 {
        (Meaning::Warning, "lab-all-if-assumed")
    } else if outcome.requests_lost.value().is_ok() {
        (Meaning::Good, "lab-all-survives")
    } else {
        (Meaning::Text, "lab-all-stays-ready")
    };
    Sentence { meaning, text: locale.text(id) }
}

#[must_use]
pub fn weakness(locale: &Locale, weakness: Weakness) -> String {
    locale.text(match weakness {
        Weakness::DataInPod => "weakness-data",
        Weakness::BudgetBlocks => "weakness-budget",
        Weakness::StaysTerminating => "weakness-terminating",
        Weakness::NoNode => "weakness-no-node",
        Weakness::HookFails => "weakness-hook",
        Weakness::IgnoresSignal => "weakness-signal",
        Weakness::OneReplica => "weakness-one-replica",
        Weakness::OneNode => "weakness-one-node",
        Weakness::DeadEndpoint => "weakness-dead-endpoint",
        Weakness::NoProbe => "weakness-no-probe",
        Weakness::ExitsAtOnce => "weakness-exit",
    })
}
