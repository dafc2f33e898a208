//! An entry of an experiment in words: its title, its account at the times of the file, and its row
//! in the closing table.

use podlab_engine::SimDuration;
use podlab_lab::{Account, Figure, Item, Programme, Unmeasured, Verdict};
use podlab_scenario::schedule::Deed;
use podlab_scenario::{failure, fault_syntax};

use super::report::{Moment, Report, Sentence, earlier};
use super::words::{self, count, time};
use crate::locale::{Locale, LocaleExt, minutes_and_seconds};
use crate::symbols::Meaning;

/// What an entry has cost, in a few words for each column.
pub struct Summary {
    /// The name of the failure or fault, or the first words of the command.
    pub name: String,
    pub target: String,
    pub requests_lost: String,
    pub recovery: String,
    /// Empty without expectations.
    pub expected: Sentence,
}

/// When the file has it.
#[must_use]
pub fn clock(item: &Item) -> String {
    minutes_and_seconds(item.cue.at)
}

#[must_use]
pub fn title(locale: &Locale, programme: &Programme, item: &Item) -> String {
    match &item.cue.deed {
        Deed::Break(wanted) => match failure::find(&programme.scenario, &wanted.failure) {
            Ok(failure) => words::title(locale, failure).to_owned(),
            Err(_) => wanted.failure.clone(),
        },
        Deed::Fault(fault) => format!("fault {}", fault_syntax::to_text(fault)),
        Deed::Change(commands) => {
            let mut lines = commands.iter().flat_map(|it| it.lines());
            let first = lines.next().unwrap_or_default();
            if lines.next().is_some() { format!("{first} …") } else { first.to_owned() }
        }
    }
}

/// Its account so far, and what that means for its expectations.
#[must_use]
pub fn report(locale: &Locale, programme: &Programme, item: &Item) -> Report {
    let mut report = match (item.account(), item.error()) {
        (Some(account), _) => {
            let mut report = Report::new(locale, item.plan(), account);
            let began = account.began_at().since(programme.started_at).as_secs();
            for moment in &mut report.moments {
                moment.after += SimDuration::from_secs(began);
            }

            if programme.is_overtaken(item) {
                let remarks =
                    report.earlier.into_iter().chain([locale.text("experiment-overtaken")]);
                report.earlier = Some(Vec::from_iter(remarks).join(" "));
            }

            // Otherwise it would seem to be late for no reason.
            if item.plan().is_some_and(|plan| !plan.failure.prepare.is_empty()) {
                let sentences = vec![Sentence::new(locale.text("lab-preparing"), Meaning::Text)];
                let at = programme.started_at + item.cue.at;
                report.moments.insert(0, Moment { at, after: item.cue.at, sentences });
            }
            report
        }
        (None, Some(error)) => {
            let text = locale.sentence("lab-refused", &[("error", &error.to_string())]);
            let earlier = item.earlier().map(|finding| earlier(locale, finding));
            Report { earlier, result: vec![Sentence::new(text, Meaning::Bad)], ..Report::default() }
        }
        (None, None) => {
            let wait = item.has_begun().then(|| locale.text("lab-preparing"));
            Report { wait, ..Report::default() }
        }
    };

    if item.is_over() && item.error().is_none() {
        report.verdicts = item.verdicts().iter().map(|it| verdict_sentence(locale, it)).collect();
    }
    report
}

pub(super) fn verdict_sentence(locale: &Locale, verdict: &Verdict) -> Sentence {
    let expected = expectation(locale, verdict);
    let text = match verdict.measured {
        Ok(figure) => {
            let id = if verdict.is_met() { "experiment-met" } else { "experiment-missed" };
            locale.sentence(id, &[("expected", &expected), ("measured", &figure.to_string())])
        }
        Err(reason) => {
            let reason = locale.text(reason_id(reason));
            locale
                .sentence("experiment-unmeasured", &[("expected", &expected), ("reason", &reason)])
        }
    };
    Sentence::new(text, if verdict.is_met() { Meaning::Good } else { Meaning::Bad })
}

/// `requestsLost at most 0`
fn expectation(locale: &Locale, verdict: &Verdict) -> String {
    let id = match verdict.expected {
        Figure::Amount(_) => "experiment-at-most",
        Figure::Code(_) | Figure::Flag(_) => "experiment-equal",
    };
    locale.sentence(id, &[("cost", verdict.cost), ("value", &verdict.expected.to_string())])
}

fn reason_id(reason: Unmeasured) -> &'static str {
    match reason {
        Unmeasured::Unfinished => "experiment-why-unfinished",
        Unmeasured::CommandFailed => "experiment-why-command-failed",
        Unmeasured::NoVisitors => "experiment-why-no-visitors",
        Unmeasured::Unreached => "experiment-why-unreached",
        Unmeasured::NoWorkload => "experiment-why-no-workload",
        Unmeasured::NoStop => "experiment-why-no-stop",
        Unmeasured::NoCheck => "experiment-why-no-check",
        Unmeasured::Lasts => "experiment-why-lasts",
        Unmeasured::Hidden => "experiment-why-hidden",
    }
}

impl Summary {
    #[must_use]
    pub fn of(locale: &Locale, item: &Item) -> Self {
        let (name, written_target) = match &item.cue.deed {
            Deed::Break(wanted) => (wanted.failure.clone(), wanted.target.clone()),
            Deed::Fault(fault) => (fault.name().to_owned(), Some(fault.target())),
            Deed::Change(commands) => {
                let words = commands.iter().flat_map(|it| it.split_whitespace());
                (Vec::from_iter(words.take(2)).join(" "), None)
            }
        };
        let hit = item.plan().and_then(|it| it.target.as_ref()).or(item
            .account()
            .and_then(|it| it.focus().filter(|_| matches!(item.cue.deed, Deed::Change(_)))));

        Self {
            name,
            target: hit.map(|key| key.name.to_string()).or(written_target).unwrap_or_default(),
            requests_lost: requests_lost(locale, item),
            recovery: recovery(locale, item),
            expected: expected(locale, &item.verdicts()),
        }
    }
}

/// Whether the count of its lost requests says something.
pub(super) fn has_measured_requests(item: &Item) -> bool {
    item.account().is_some_and(|account| {
        let outcome = account.outcome();
        let is_hidden = outcome.requests_lost == 0 && outcome.anyway.requests_lost > 0;
        outcome.has_measured_requests && !is_hidden
    })
}

fn requests_lost(locale: &Locale, item: &Item) -> String {
    let Some(outcome) = item.account().map(Account::outcome) else { return String::new() };
    if !has_measured_requests(item) {
        locale.text("experiment-not-measured")
    } else if outcome.is_losing {
        locale.sentence("experiment-so-far", &[("lost", &count(outcome.requests_lost))])
    } else {
        count(outcome.requests_lost)
    }
}

fn recovery(locale: &Locale, item: &Item) -> String {
    let outcome = match item.account() {
        Some(account) if item.is_over() => account.outcome(),
        _ if item.error().is_some() => return locale.text("experiment-impossible"),
        _ if item.has_begun() => return locale.text("experiment-unfinished"),
        _ => return locale.text("experiment-not-begun"),
    };

    let recovery = match (outcome.recovered_after, item.repaired_after()) {
        (None, _) if outcome.is_open => locale.text("experiment-unfinished"),
        (None, _) => locale.text("lab-never"),
        (Some(after), Some(repair)) if after.as_secs() + 1 >= repair.as_secs().max(2) => {
            locale.sentence("experiment-by-repair", &[("time", &time(locale, after))])
        }
        (Some(after), _) => time(locale, after),
    };

    // The Pods may be well although the data is gone, or nothing can be written.
    if outcome.has_lost_data {
        locale.sentence("experiment-data-lost", &[("time", &recovery)])
    } else if outcome.has_check_failed
        && outcome.recovered_after.is_some_and(|it| it.as_secs() == 0)
    {
        locale.text("experiment-only-check-failed")
    } else if outcome.has_check_failed {
        locale.sentence("experiment-check-failed", &[("time", &recovery)])
    } else {
        recovery
    }
}

/// The expectations that are missed, or else those that are met.
fn expected(locale: &Locale, verdicts: &[Verdict]) -> Sentence {
    let is_met = verdicts.iter().all(Verdict::is_met);
    let shown = verdicts.iter().filter(|it| it.is_met() == is_met);
    let text = Vec::from_iter(shown.map(|it| expectation(locale, it))).join(", ");
    Sentence::new(text, if is_met { Meaning::Good } else { Meaning::Bad })
}

/// How many failures could not happen, or else how many expectations are met. `None` if there is
/// nothing to conclude.
#[must_use]
pub fn conclusion(locale: &Locale, programme: &Programme) -> Option<Sentence> {
    let impossible = programme.items.iter().filter(|item| item.error().is_some()).count();
    if impossible > 0 {
        let text = locale.with("experiment-some-impossible", &[("count", impossible.into())]);
        return Some(Sentence::new(text, Meaning::Bad));
    }

    let verdicts = Vec::from_iter(programme.items.iter().flat_map(Item::verdicts));
    let missed = verdicts.iter().filter(|it| !it.is_met()).count();
    let (id, meaning) = match missed {
        0 => ("experiment-all-met", Meaning::Good),
        _ => ("experiment-some-missed", Meaning::Bad),
    };

    let values = [("missed", missed.into()), ("count", verdicts.len().into())];
    (!verdicts.is_empty()).then(|| Sentence::new(locale.with(id, &values), meaning))
}
