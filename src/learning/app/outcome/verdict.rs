//! The verdict of a run in words: its expectations, its mishaps, its warnings and its conclusion.

use podlab_lab::{
    CaseKind, Figure, Item, Mishap, RunStatus, RunVerdict, Unmeasured, Verdict, Warning,
};
use podlab_scenario::format::Operator;
use podlab_scenario::goal::Doubt;

use super::report::Sentence;
use super::words;
use crate::locale::{Locale, minutes_and_seconds};
use crate::symbols::Meaning;

/// What has failed, or else how many expectations have passed. `None` if there is nothing to conclude.
#[must_use]
pub fn conclusion(locale: &Locale, run: &RunVerdict<'_>) -> Option<Sentence> {
    let (mut impossible, mut expectations, mut missed) = (0_usize, 0_usize, 0_usize);
    let mut mishaps: Vec<(&str, usize)> = Vec::new();
    for case in &run.cases {
        match &case.kind {
            CaseKind::Impossible => impossible += 1,
            CaseKind::Expectation(verdict) => {
                expectations += 1;
                missed += usize::from(!verdict.is_met());
            }
            CaseKind::Mishap(mishap) => {
                match mishaps.iter_mut().find(|(name, _)| *name == mishap_name(mishap)) {
                    Some((_, count)) => *count += 1,
                    None => mishaps.push((mishap_name(mishap), 1)),
                }
            }
            CaseKind::Warning(_) => {}
        }
    }

    let counted = |id: &str, count: usize| locale.with(id, &[("count", count.into())]);
    let text = match run.status() {
        RunStatus::Passed if expectations == 0 => return None,
        RunStatus::Passed => {
            return Some(Sentence::new(counted("experiment-all-met", expectations), Meaning::Good));
        }
        RunStatus::Invalid if impossible > 0 => counted("experiment-some-impossible", impossible),
        RunStatus::Failed if missed == 0 && mishaps.is_empty() => {
            locale.text("experiment-strict-failed")
        }
        RunStatus::Failed | RunStatus::Invalid => {
            let each =
                mishaps.iter().map(|(name, count)| counted(&format!("mishaps-{name}"), *count));
            let mut sentences = Vec::from_iter(each);
            if missed > 0 {
                let values = [("missed", missed.into()), ("count", expectations.into())];
                sentences.push(locale.with("experiment-some-missed", &values));
            }
            sentences.join(" ")
        }
    };
    Some(Sentence::new(text, Meaning::Bad))
}

#[must_use]
pub(crate) fn sentence(locale: &Locale, verdict: &Verdict) -> Sentence {
    let expected = expectation(locale, verdict);
    let text = match &verdict.measured {
        Ok(figure) => {
            let id = if verdict.is_met() { "experiment-met" } else { "experiment-missed" };
            locale.sentence(id, &[("expected", &expected), ("measured", &figure.to_string())])
        }
        Err(reason) => {
            let reason = locale.text(reason_id(*reason));
            locale
                .sentence("experiment-unmeasured", &[("expected", &expected), ("reason", &reason)])
        }
    };
    Sentence::new(text, if verdict.is_met() { Meaning::Good } else { Meaning::Bad })
}

/// `requestsLost at most 0`
pub(crate) fn expectation(locale: &Locale, verdict: &Verdict) -> String {
    let id = match verdict.operator {
        _ if matches!(verdict.expected, Figure::Text(_)) => "experiment-contains",
        Operator::AtMost => "experiment-at-most",
        Operator::AtLeast => "experiment-at-least",
        Operator::Above => "experiment-above",
        Operator::Below => "experiment-below",
        Operator::Equal => "experiment-equal",
        Operator::NotEqual => "experiment-not-equal",
    };
    locale.sentence(id, &[("cost", verdict.cost), ("value", &verdict.expected.to_string())])
}

fn reason_id(reason: Unmeasured) -> &'static str {
    match reason {
        Unmeasured::Unfinished => "experiment-why-unfinished",
        Unmeasured::CommandFailed => "experiment-why-command-failed",
        Unmeasured::NothingMatched => "experiment-why-nothing-matched",
        Unmeasured::NothingChanged => "experiment-why-nothing-changed",
        Unmeasured::StillWaiting => "experiment-why-still-waiting",
        Unmeasured::DroppedCall => "experiment-why-dropped-call",
        Unmeasured::Unknown(_) => "experiment-why-unknown",
        Unmeasured::Blocked => "experiment-why-blocked",
        Unmeasured::NeverReady => "experiment-why-never-ready",
        Unmeasured::NeverComplete => "experiment-why-never-complete",
        Unmeasured::StillRuns => "experiment-why-still-runs",
        Unmeasured::NoVisitors => "experiment-why-no-visitors",
        Unmeasured::Unreached => "experiment-why-unreached",
        Unmeasured::NoWorkload => "experiment-why-no-workload",
        Unmeasured::NoStop => "experiment-why-no-stop",
        Unmeasured::NoContainerExit => "experiment-why-no-container-exit",
        Unmeasured::NoCheck => "experiment-why-no-check",
        Unmeasured::NoError => "experiment-why-no-error",
        Unmeasured::NoAnswers => "experiment-why-no-answers",
        Unmeasured::NoData => "experiment-why-no-data",
        Unmeasured::ProvesNothing => "experiment-why-proves-nothing",
        Unmeasured::OutdatedModel => "experiment-why-outdated-model",
        Unmeasured::NoEffect => "experiment-why-no-effect",
        Unmeasured::Lasts => "experiment-why-lasts",
        Unmeasured::Hidden => "experiment-why-hidden",
    }
}

#[must_use]
pub(crate) fn mishap(locale: &Locale, mishap: &Mishap) -> Sentence {
    let id = format!("mishap-{}", mishap_name(mishap));
    let text = match mishap {
        Mishap::CommandFailed { line, exit_code } => {
            locale.sentence(&id, &[("line", line), ("code", &exit_code.to_string())])
        }
        Mishap::CommandNotRun { line } => locale.sentence(&id, &[("line", line)]),
        Mishap::EntryNotRun => locale.text(&id),
        Mishap::RepairRefused { error } => locale.sentence(&id, &[("error", error)]),
        Mishap::VariantRefused { name, error } => {
            locale.sentence(&id, &[("name", name), ("error", error)])
        }
        Mishap::Rejected { name } => locale.sentence("problem-rejected", &[("name", name)]),
        Mishap::NotReady { workload } => {
            locale.sentence(&id, &[("name", &words::target(workload))])
        }
    };
    Sentence::new(text, Meaning::Bad)
}

/// The end of its message IDs.
fn mishap_name(mishap: &Mishap) -> &'static str {
    match mishap {
        Mishap::CommandFailed { .. } => "command-failed",
        Mishap::CommandNotRun { .. } => "command-not-run",
        Mishap::EntryNotRun => "entry-not-run",
        Mishap::Rejected { .. } => "rejected",
        Mishap::RepairRefused { .. } => "repair-refused",
        Mishap::VariantRefused { .. } => "variant-refused",
        Mishap::NotReady { .. } => "not-ready",
    }
}

/// Says why a check proves nothing, and how to correct it.
pub(crate) fn doubt(locale: &Locale, doubt: &Doubt) -> String {
    let (id, name, meant) = match doubt {
        Doubt::ImpossibleValue { value, meant } => ("impossible-value", &**value, meant.as_ref()),
        Doubt::UnknownNamespace { name, meant } => ("unknown-namespace", &**name, meant.as_ref()),
        Doubt::Misspelt { name, meant } => ("misspelt", &**name, Some(meant)),
        Doubt::OtherKind { object, found } => ("other-kind", &**object, Some(found)),
        Doubt::OtherStatus { object, status } => {
            return locale.sentence("doubt-other-status", &[("name", object), ("status", status)]);
        }
        Doubt::NoPods { object } => ("no-pods", &**object, None),
        Doubt::NotStarted { object } => ("not-started", &**object, None),
        Doubt::NotBase64 => ("not-base64", "", None),
        Doubt::StringData => ("string-data", "", None),
        Doubt::EmptyList => ("empty-list", "", None),
    };

    let text = locale.sentence(&format!("doubt-{id}"), &[("name", name)]);
    match meant {
        Some(meant) => locale.sentence("doubt-meant", &[("text", &text), ("meant", meant)]),
        None => text,
    }
}

/// Returns a sentence for each part of the file that may not have tested what its author meant.
#[must_use]
pub(crate) fn warnings(locale: &Locale, run: &RunVerdict<'_>) -> Vec<Sentence> {
    let sentences = run.cases.iter().filter_map(|case| match &case.kind {
        CaseKind::Warning(own) => Some(warning(locale, own, case.item)),
        _ => None,
    });
    sentences.collect()
}

pub(crate) fn warning(locale: &Locale, warning: &Warning, item: Option<&Item>) -> Sentence {
    let (id, name, detail) = match warning {
        Warning::Lint(message) => return Sentence::new(message.clone(), Meaning::Warning),
        Warning::StuckRollout => ("stuck-rollout", "", ""),
        Warning::NothingChanged => ("nothing-changed", "", ""),
        Warning::NoEffect(_) => ("no-effect", "", ""),
        Warning::Unfixed => ("unfixed", "", ""),
        Warning::StillWaiting => ("still-waiting", "", ""),
        Warning::Unreached(name) => ("unreached", &**name, ""),
        Warning::LateQuota(name) => ("late-quota", &**name, ""),
        Warning::OutdatedCall { workload, setting } => {
            ("outdated-call", &**workload, setting.as_str())
        }
        Warning::UnansweredCall { workload, service, .. } => {
            ("unanswered-call", &**workload, &**service)
        }
    };

    let clock = item.map(|item| minutes_and_seconds(item.cue.at)).unwrap_or_default();
    let values = [("clock", &*clock), ("name", name), ("detail", detail)];
    let mut text = locale.sentence(&format!("experiment-warning-{id}"), &values);
    if let Warning::UnansweredCall { cause, .. } = warning {
        text.extend(cause.iter().map(|message| format!(" {}", locale.finding(message))));
    }
    Sentence::new(locale.sentence("experiment-warning", &[("text", &text)]), Meaning::Warning)
}
