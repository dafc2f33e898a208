//! The few sentences with which a result begins: what happened, what it cost, and why.

use podlab_engine::SimDuration;
use podlab_lab::recording::{Fact, Recording, Stop};
use podlab_lab::{Account, Harm, HarmKind};
use podlab_scenario::failure::{Plan, Symptom};

use super::report::{self, Sentence};
use super::{harms, words};
use crate::locale::{Locale, LocaleExt};
use crate::symbols::Meaning;

/// The chart and `--verbose` have the others.
const HARMS_MAX: usize = 3;

pub type Paragraph = Vec<Sentence>;

/// The id of the text that says how a Pod has stopped. `facts` are the Pod's.
fn id_of_stop(stop: &Stop, account: &Account, recording: &Recording) -> &'static str {
    let lines =
        || recording.lines.iter().filter(|line| line.lane == stop.pod && line.at >= stop.since);
    let has = |is_it: fn(&Fact) -> bool| lines().any(|line| is_it(&line.fact));
    let has_failed_requests = account.outcome.requests_lost.own > 0;
    match (stop.was_killed, stop.code) {
        (true, _)
            if has(|fact| matches!(fact, Fact::SignalLost { .. } | Fact::SignalIgnored { .. })) =>
        {
            "dashboard-killed-ignored"
        }
        (true, _) => "dashboard-killed",
        _ if has_failed_requests && has(|fact| matches!(fact, Fact::ExitedAtOnce { .. })) => {
            "dashboard-stopped-early"
        }
        _ if has(|fact| matches!(fact, Fact::PreStop {})) => "dashboard-stopped-after-hook",
        (_, 0) if stop.took >= SimDuration::from_secs(1) => "dashboard-stopped-cleanly",
        _ => "dashboard-stopped",
    }
}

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
    if let Some(plan) =
        plan.filter(|_| account.outcome.stop.is_none() || !is_about_stop(plan, account))
    {
        paragraphs[0]
            .insert(0, Sentence::new(plan.fill(locale.read(&plan.failure.say)), Meaning::Text));
    }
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
    let stop = outcome.stop.filter(|_| is_about_stop(plan, account));
    let mut sentences =
        Vec::from_iter(stop.and_then(|stop| of_stop(locale, &stop, account, recording)));
    let Some(ending) = account.ending() else {
        // The other harms have no final length yet.
        let lost = outcome.harms.iter().filter(|harm| harm.kind == HarmKind::DataLost);
        sentences.extend(lost.map(|harm| report::harm(locale, plan, account, harm)));
        sentences.extend(report::requests(locale, account));
        return vec![sentences];
    };

    // The check of a failure only confirms its harm, and its error is among the facts.
    let is_told = |harm: &&Harm| match harm.kind {
        HarmKind::Killed { .. } => stop.is_some_and(|stop| stop.was_killed),
        HarmKind::CommandFailed => outcome.harms.len() > 1,
        _ => false,
    };
    let notable = longest(harms::notable(outcome).filter(|harm| !is_told(harm)).collect());
    sentences.extend(report::missing_symptom(locale, account));
    sentences.extend(notable.iter().map(|harm| report::harm(locale, plan, account, harm)));
    sentences.extend(report::requests(locale, account));

    // A harm of the same length has said when it was over.
    let recovery = outcome.recovered_after.map(words::whole_seconds);
    let is_recovery_told = notable.iter().any(|harm| {
        harm.kind.seconds().zip(recovery).is_some_and(|(own, all)| own.abs_diff(all) <= 2)
    });
    let is_gone =
        stop.is_some() && account.lines.iter().any(|line| line.fact == Fact::NotReplaced {});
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

/// The same, and after a Pod's stop what that means for its requests or its work.
#[must_use]
pub fn explained(
    locale: &Locale,
    plan: Option<&Plan>,
    account: &Account,
    recording: &Recording,
) -> Vec<Sentence> {
    let mut sentences = result(locale, plan, account, recording).concat();
    let stop = account.outcome.stop.filter(|_| is_about_stop(plan, account));
    if let Some(stop) = stop.filter(|stop| recording.workload_of(stop.pod).is_some()) {
        let id = format!("{}-message", id_of_stop(&stop, account, recording));
        if locale.has(&id) {
            let text = locale.sentence(&id, &[("code", &stop.code.to_string())]);
            sentences.insert(1, Sentence::new(text, Meaning::Text));
        }
    }
    sentences
}

/// The impact of a failure that has been repaired, but whose account has not ended yet.
pub(crate) fn so_far(locale: &Locale, plan: Option<&Plan>, account: &Account) -> Vec<Sentence> {
    let mut notable = Vec::from_iter(harms::notable(&account.outcome));
    notable.retain(|harm| harm.kind != HarmKind::CommandFailed);
    longest(notable).iter().map(|harm| report::harm(locale, plan, account, harm)).collect()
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

/// Whether deleting a Pod is all that was done, so that its stop is the news.
fn is_about_stop(plan: Option<&Plan>, account: &Account) -> bool {
    match plan {
        Some(plan) => matches!(plan.failure.symptom, Some(Symptom::Stop | Symptom::Sigkill)),
        None => {
            account.outcome.harms.iter().all(|harm| {
                !matches!(
                    harm.kind,
                    HarmKind::Stuck { .. } | HarmKind::Crashed { .. } | HarmKind::Refused
                )
            }) && account
                .lines
                .iter()
                .all(|line| !matches!(line.fact, Fact::Fault { .. }) || line.at != account.began_at)
        }
    }
}

fn of_stop(
    locale: &Locale,
    stop: &Stop,
    account: &Account,
    recording: &Recording,
) -> Option<Sentence> {
    let id = id_of_stop(stop, account, recording);
    let (time, code) = (words::time(locale, stop.took), stop.code.to_string());
    let name = &*recording.workload_of(stop.pod)?.name;
    let text = locale.sentence(id, &[("name", name), ("time", &time), ("code", &code)]);
    let meaning = if stop.was_killed { Meaning::Bad } else { Meaning::Text };
    Some(Sentence::new(locale.sentence("lab-sentence", &[("text", &text)]), meaning))
}

/// Whether the chart or the headline shows this fact already.
#[must_use]
pub fn is_shown_elsewhere(fact: &Fact) -> bool {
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
