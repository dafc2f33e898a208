//! The few sentences with which a result begins: what was done, what was measured, and what *why* found.

use podlab_lab::recording::{Fact, Recording, Told};
use podlab_lab::{Account, Harm, HarmKind};
use podlab_scenario::failure::Plan;

use super::deletion::Deletion;
use super::lines::Line;
use super::report::{self, Sentence};
use super::{assumptions, harms, words};
use crate::locale::Locale;
use crate::symbols::Meaning;

/// The chart and `--verbose` have the others.
const HARMS_MAX: usize = 3;

pub type Paragraph = Vec<Sentence>;

/// The impact, and then the cause if it has not recovered. `plan` is `None` for a fault or a command,
/// whose title says what was done.
#[must_use]
pub fn of(
    locale: &Locale,
    plan: Option<&Plan>,
    account: &Account,
    recording: &Recording,
) -> Vec<Paragraph> {
    let mut paragraphs = result(locale, plan, account, recording);
    let is_told_by_stop = |plan: &Plan| {
        plan.failure.prepare.is_empty() && Deletion::of(Some(plan), account, recording).is_some()
    };
    if let Some(plan) = plan.filter(|plan| !is_told_by_stop(plan)) {
        paragraphs[0].insert(0, Sentence::new(words::say(locale, plan), Meaning::Text));
    }
    paragraphs.extend(assumptions::of_result(locale, &account.outcome).map(|text| vec![text]));
    paragraphs
}

/// The same without the sentence that says what a failure does. There is at least one paragraph.
fn result(
    locale: &Locale,
    plan: Option<&Plan>,
    account: &Account,
    recording: &Recording,
) -> Vec<Paragraph> {
    let outcome = &account.outcome;
    let deletion = Deletion::of(plan, account, recording);
    let mut sentences = deletion.as_ref().map_or_else(Vec::new, |own| own.sentences(locale));
    let Some(ending) = account.ending() else {
        // The other harms have no final length yet.
        let lost = outcome.harms.iter().filter(|harm| harm.kind == HarmKind::DataLost);
        sentences.extend(lost.flat_map(|harm| report::harm(locale, plan, account, harm)));
        sentences.extend(report::requests(locale, account));
        return vec![sentences];
    };

    // The check of a failure only confirms its harm, and its error is among the facts.
    let is_told = |harm: &&Harm| match harm.kind {
        HarmKind::Killed { .. } => deletion.as_ref().is_some_and(|own| own.stop.was_killed),
        HarmKind::CommandFailed => outcome.harms.len() > 1 && plan.is_some(),
        _ => false,
    };
    let notable = longest(harms::notable(outcome).filter(|harm| !is_told(harm)).collect());
    sentences.extend(report::setup_loss(locale, account));
    sentences.extend(report::missing_symptom(locale, account));
    sentences.extend(notable.iter().flat_map(|harm| report::harm(locale, plan, account, harm)));
    sentences.extend(report::requests(locale, account));
    sentences.extend(assumptions::unknowns(locale, outcome));

    // A harm of the same length has said when it was over.
    let recovery = outcome.recovered_after.map(words::whole_seconds);
    let replaced_after = deletion.as_ref().and_then(|own| own.replaced_after);
    let durations = notable.iter().filter_map(|harm| harm.kind.seconds());
    let mut durations = durations.chain(replaced_after.map(words::whole_seconds));
    let is_recovery_told = durations.any(|own| recovery.is_some_and(|all| own.abs_diff(all) <= 2));
    let is_gone =
        deletion.is_some() && account.lines.iter().any(|line| line.fact == Fact::NotReplaced {});
    if is_recovery_told || is_gone {
        return vec![sentences];
    }

    let conclusion = report::conclusion(locale, account, ending);
    if recovery.is_none() {
        return vec![sentences, conclusion];
    }
    sentences.extend(conclusion);
    vec![sentences]
}

/// The same for a place without a list of facts, so it includes what delayed the stop of a Pod.
#[must_use]
pub(crate) fn explained(
    locale: &Locale,
    plan: Option<&Plan>,
    account: &Account,
    recording: &Recording,
) -> Vec<Sentence> {
    let mut sentences = result(locale, plan, account, recording).concat();
    let is_delay = |line: &&Told| {
        matches!(
            line.fact,
            Fact::PreStop {}
                | Fact::SignalLost { .. }
                | Fact::SignalIgnored { .. }
                | Fact::SignalWaits { .. }
        )
    };
    let mut lines = Vec::from_iter(account.lines.iter().filter(|line| line.fact.is_failed_stop()));
    if lines.is_empty() {
        lines.extend(account.lines.iter().rfind(is_delay));
    }
    if Deletion::of(plan, account, recording).is_some() {
        sentences.splice(
            1..1,
            lines.iter().map(|line| Line::of(locale, line, account.began_at).sentence()),
        );
    }
    sentences
}

/// The impact of a failure that has been repaired, but whose account has not ended yet.
pub(crate) fn so_far(locale: &Locale, plan: Option<&Plan>, account: &Account) -> Vec<Sentence> {
    let mut notable = Vec::from_iter(harms::notable(&account.outcome));
    notable.retain(|harm| harm.kind != HarmKind::CommandFailed);
    longest(notable).iter().flat_map(|harm| report::harm(locale, plan, account, harm)).collect()
}

/// Keeps their order. A workload that is down matters more than the status of its Pods, and a harm
/// without a duration, such as lost data, matters most.
fn longest(mut harms: Vec<&Harm>) -> Vec<&Harm> {
    let weight = |harm: &Harm| {
        (!matches!(harm.kind, HarmKind::Stuck { .. }), harm.kind.seconds().unwrap_or(u64::MAX))
    };
    while harms.len() > HARMS_MAX
        && let Some(least) = (0..harms.len()).rev().min_by_key(|index| weight(harms[*index]))
    {
        harms.remove(least);
    }
    harms
}

/// Whether the chart or the headline shows this fact already.
#[must_use]
pub(crate) fn is_shown_elsewhere(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::PowerOff {}
            | Fact::PowerOn {}
            | Fact::CutOff {}
            | Fact::Reconnected {}
            | Fact::NodeReady {}
            | Fact::NewNodeReady {}
            | Fact::NodePressure { .. }
            | Fact::Cordoned {}
            | Fact::AllReady { .. }
            | Fact::Withdrawn {}
            | Fact::Ready { .. }
            | Fact::ReadyAgain {}
            | Fact::Completed {}
            | Fact::Restarted {}
            | Fact::PullBackOff {}
            | Fact::CrashBackOff {}
            | Fact::Signalled { .. }
            | Fact::ExitedAtOnce { .. }
            | Fact::Exited { .. }
            | Fact::Killed { .. }
            | Fact::NoEndpoints { .. }
            | Fact::FewerEndpoints { .. }
            | Fact::EndpointsBack {}
            | Fact::AnswersAgain {}
            | Fact::ClaimBound {}
            | Fact::ClaimFull {}
            | Fact::ClaimHasRoom {}
            | Fact::RequestsFail { .. }
            | Fact::RequestsSlow { .. }
            | Fact::FastAgain {}
            | Fact::ServedAgain { .. }
            | Fact::NoEtcdLeader {}
            | Fact::EtcdLeader { .. }
            | Fact::ApiBack {}
            | Fact::NoScheduler {}
            | Fact::NoManager {}
            | Fact::TakesLease { .. }
    )
}
