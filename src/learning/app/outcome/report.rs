//! An account in sentences: its moments, what is waited for, and the result.

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::Message;
use podlab_lab::{Account, Behaviour, Ending, Fact, Harm, HarmKind, Unmeasured};
use podlab_model::ObjectKey;
use podlab_scenario::failure::{Cost, Plan, Symptom};
use schemars::JsonSchema;
use serde::Serialize;

use super::lines::Line;
use super::words::{count, time, whole_seconds};
use super::{assumptions, harms};
use crate::locale::{Locale, minutes_and_seconds};
use crate::symbols::Meaning;

/// A failure in a large cluster may harm hundreds of workloads.
const HARMS_MAX: usize = 8;

#[derive(Default)]
pub struct Report {
    /// What was broken before, which is in no moment and no cost.
    pub earlier: Option<String>,
    pub moments: Vec<Moment>,
    /// What is being waited for.
    pub wait: Option<String>,
    /// What it has cost, and how it has ended.
    pub result: Vec<Sentence>,
    /// In an experiment: one for each expectation.
    pub verdicts: Vec<Sentence>,
}

/// What has happened within one second.
pub struct Moment {
    pub at: SimTime,
    pub after: SimDuration,
    pub sentences: Vec<Sentence>,
}

/// Names of settings and commands stand between backticks. It has no other markup.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Sentence {
    pub text: String,
    pub meaning: Meaning,
}

impl Sentence {
    #[must_use]
    pub fn new(text: String, meaning: Meaning) -> Self {
        Self { text, meaning }
    }
}

impl Moment {
    /// When the picture shows it: what a process does takes a moment to reach the API.
    #[must_use]
    pub(crate) fn seen_at(&self) -> SimTime {
        self.at + SimDuration::from_millis(50)
    }

    #[must_use]
    pub fn clock(&self) -> String {
        minutes_and_seconds(self.after)
    }

    #[must_use]
    pub fn text(&self) -> String {
        Vec::from_iter(self.sentences.iter().map(|it| it.text.as_str())).join(" ")
    }
}

impl Report {
    /// The index of the last moment that the picture shows at this time.
    #[must_use]
    pub(crate) fn moment_at(&self, at: SimTime) -> Option<usize> {
        self.moments.iter().rposition(|moment| moment.seen_at() <= at)
    }

    #[must_use]
    pub fn new(locale: &Locale, plan: Option<&Plan>, account: &Account) -> Self {
        Self::on_clock(locale, plan, account, account.began_at)
    }

    /// `zero` is the instant that is `0:00`.
    #[must_use]
    pub(crate) fn on_clock(
        locale: &Locale,
        plan: Option<&Plan>,
        account: &Account,
        zero: SimTime,
    ) -> Self {
        let mut moments: Vec<Moment> = Vec::new();
        for line in lines(locale, plan, account, zero) {
            let after = SimDuration::from_secs(line.at.since(zero).as_secs());
            let mut sentences =
                moments.pop_if(|last| last.after == after).map_or_else(Vec::new, |it| it.sentences);
            sentences.push(line.sentence());
            sentences.extend(line.repeats.map(|text| Sentence::new(text, Meaning::Muted)));
            moments.push(Moment { at: line.at, after, sentences });
        }

        let mut result = requests(locale, account);
        if let Some(ending) = account.ending() {
            result.extend(costs(locale, plan, account));
            result.extend(conclusion(locale, account, ending));
            result.extend(assumptions::unknowns(locale, &account.outcome));
            result.extend(assumptions::of_result(locale, &account.outcome));
        }
        Self {
            earlier: account.earlier.as_ref().map(|finding| earlier(locale, finding)),
            moments,
            wait: account.wait().map(|wait| locale.finding(&wait)),
            result,
            verdicts: Vec::new(),
        }
    }
}

/// What the failure says of itself, and then the lines of its account.
#[must_use]
pub fn lines(locale: &Locale, plan: Option<&Plan>, account: &Account, zero: SimTime) -> Vec<Line> {
    let facts = Vec::from_iter(account.lines.iter().map(|told| Line::of(locale, told, zero)));
    let opening = plan.map(|plan| Line::opening(locale, plan, account.began_at, &facts));
    opening.into_iter().flatten().chain(facts).collect()
}

pub(crate) fn earlier(locale: &Locale, finding: &Message) -> String {
    locale.sentence("lab-earlier", &[("finding", &locale.finding(finding))])
}

pub(crate) fn requests(locale: &Locale, account: &Account) -> Vec<Sentence> {
    let mut measure = account.outcome.requests_lost;
    measure.own = account.outcome.certainly_lost();

    let sent = account.clients.iter().map(|client| client.sent).sum();
    // That invented requests succeed says nothing where the program's own behaviour decides.
    let is_success_news = sent > 0 && !is_unknown(account);
    let [lost, anyway, sent] = [measure.own, account.lost_meanwhile, sent].map(count);
    let name = account.unreached.as_ref().map_or("", |key| &key.name);
    let (outcome, has_ended) = (&account.outcome, account.ending().is_some());
    let is_only_refused =
        matches!(&outcome.harms[..], [only] if only.kind == HarmKind::CommandFailed);
    let lost_otherwise = account.lost_meanwhile + outcome.lost_in_setup + outcome.lost_in_repair;

    let mut sentences = Vec::new();
    let mut say = |id, values: &[(&'static str, &str)], meaning| {
        sentences.push(Sentence::new(locale.sentence(id, values), meaning))
    };
    match measure.value() {
        // A share of all requests would suggest that the others have succeeded.
        Ok(1..) if has_ended && account.lost_meanwhile > 0 => {
            say("lab-lost-own", &[("lost", &lost)], Meaning::Bad)
        }
        Ok(1..) => {
            let id = if has_ended && !measure.still_grows { "lab-lost" } else { "lab-lost-so-far" };
            say(id, &[("lost", &lost), ("sent", &sent)], Meaning::Bad);
            if account.clients.len() > 1 && account.lost_meanwhile == 0 {
                say(
                    "lab-lost-by-client",
                    &[("clients", &by_client(locale, account))],
                    Meaning::Bad,
                );
            }
        }
        Ok(0) | Err(_) if has_ended && outcome.lost_if_assumed > 0 => {
            say("lab-lost-none-for-certain", &[("sent", &sent)], Meaning::Text)
        }
        Ok(0) if has_ended && is_success_news && lost_otherwise == 0 => {
            let id = if outcome.requests_lost.anyway > 0 {
                "lab-lost-none-of-working"
            } else {
                "lab-lost-none"
            };
            say(id, &[("sent", &sent)], Meaning::Good);
            if account.unreached.is_some() {
                say("lab-uncalled", &[("name", name)], Meaning::Warning);
            }
        }
        Err(Unmeasured::Unreached | Unmeasured::NoVisitors)
            if has_ended && account.unreached.is_some() && !is_only_refused =>
        {
            say("lab-unreached", &[("name", name)], Meaning::Warning)
        }
        Ok(_) | Err(_) => {}
    }
    if account.lost_meanwhile > 0 && has_ended {
        say("lab-lost-anyway", &[("lost", &anyway)], Meaning::Muted);
    }
    for (id, lost) in [
        ("lab-lost-in-setup", outcome.lost_in_setup),
        ("lab-lost-in-repair", outcome.lost_in_repair),
    ] {
        if lost > 0 && has_ended {
            say(id, &[("lost", &count(lost))], Meaning::Muted);
        }
    }
    sentences.extend(assumptions::further_losses(locale, outcome));
    sentences
}

pub(crate) fn setup_loss(locale: &Locale, account: &Account) -> Option<Sentence> {
    let name = &account.emptied_by_setup.as_ref()?.name;
    Some(Sentence::new(locale.sentence("lab-emptied-by-setup", &[("name", name)]), Meaning::Bad))
}

/// Whether podlab cannot tell how real requests would fare.
pub(crate) fn is_unknown(account: &Account) -> bool {
    matches!(account.outcome.unknown(), Some(Behaviour::Load | Behaviour::Cpu | Behaviour::Disk))
}

/// Whether what the failure's title names has not happened.
#[must_use]
pub fn lacks_premise(account: &Account) -> bool {
    !is_unknown(account)
        && account.earlier.is_none()
        && account
            .missing_symptom
            .is_some_and(|symptom| !matches!(symptom, Symptom::Outage | Symptom::Slow))
}

pub(crate) fn missing_symptom(locale: &Locale, account: &Account) -> Option<Sentence> {
    let symptom = account.missing_symptom.filter(|_| !is_unknown(account))?;
    let text = match symptom {
        Symptom::Outage if account.unreached.is_some() => return None,
        Symptom::VolumeFull | Symptom::Slow => None,
        // What was broken before may have shown the same symptom.
        _ => account.earlier.as_ref().map(|_| locale.text("lab-no-further-harm")),
    };
    let text =
        text.unwrap_or_else(|| locale.sentence("lab-no-symptom", &[("symptom", &symptom.name())]));
    Some(Sentence::new(text, Meaning::Warning))
}

/// A harm, followed by its cause where the recording or *why* has one.
pub(crate) fn harm(
    locale: &Locale,
    plan: Option<&Plan>,
    account: &Account,
    harm: &Harm,
) -> Vec<Sentence> {
    match harm.kind {
        HarmKind::DataLost => lost_data(locale, plan, account, harm),
        HarmKind::CommandFailed if let [error, causes @ ..] = &account.command_failure[..] => {
            let causes = causes.iter().map(|it| Sentence::new(locale.finding(it), Meaning::Text));
            [Sentence::new(locale.finding(error), Meaning::Bad)].into_iter().chain(causes).collect()
        }
        _ => {
            let meaning = if harm.kind.is_damage() { Meaning::Bad } else { Meaning::Warning };
            vec![Sentence::new(harms::sentence(locale, harm), meaning)]
        }
    }
}

fn lost_data(
    locale: &Locale,
    plan: Option<&Plan>,
    account: &Account,
    harm: &Harm,
) -> Vec<Sentence> {
    let own = || account.lines.iter().filter(|line| line.who.workload() == harm.object.as_ref());
    let is_of_focus =
        harm.object == account.focus || plan.is_some_and(|it| harm.object == it.target);
    let named = |id, key: &ObjectKey| locale.sentence(id, &[("name", &key.name)]);

    let (text, meaning) = match (plan, &account.focus, &harm.object) {
        (Some(plan), ..)
            if is_of_focus && plan.is_demonstration() && plan.failure.cost == Cost::Data =>
        {
            (locale.text("lab-own-file-lost"), Meaning::Text)
        }
        (Some(plan), Some(workload), _) if is_of_focus && plan.site.replicas() > Some(1) => {
            (named("lab-data-may-have-copies", workload), Meaning::Warning)
        }
        (.., Some(workload)) if own().any(|line| line.fact == Fact::MarkerLost {}) => {
            (named("harm-marker-lost", workload), Meaning::Bad)
        }
        _ => (harms::sentence(locale, harm), Meaning::Bad),
    };

    // Beside podlab's own file, the application's data may be gone too.
    let is_cause = |fact: &Fact| match fact {
        Fact::DataInPod { .. } => meaning == Meaning::Text,
        other => matches!(other, Fact::DataLeftOnNode { .. }),
    };
    let cause = own().find(|line| is_cause(&line.fact));
    let cause = cause.map(|line| Line::of(locale, line, account.began_at).sentence());
    [Sentence::new(text, meaning)].into_iter().chain(cause).collect()
}

fn costs(locale: &Locale, plan: Option<&Plan>, account: &Account) -> Vec<Sentence> {
    let outcome = &account.outcome;
    let mut sentences = Vec::from_iter(setup_loss(locale, account));
    sentences.extend(missing_symptom(locale, account));
    let mut notable = harms::notable(outcome);
    sentences
        .extend(notable.by_ref().take(HARMS_MAX).flat_map(|own| harm(locale, plan, account, own)));

    let mut say = |text, meaning| sentences.push(Sentence::new(text, meaning));
    if let more @ 1.. = notable.count() {
        say(locale.with("lab-more", &[("count", more.into())]), Meaning::Warning);
    }

    if let Some(stop) = outcome.stop
        && !stop.was_killed
        && plan.is_some_and(|it| it.failure.cost == Cost::Stopping)
    {
        say(locale.sentence("lab-stopped", &[("time", &time(locale, stop.took))]), Meaning::Good);
    }
    sentences
}

/// `/ 0 of 600; /order 58 of 60`
fn by_client(locale: &Locale, account: &Account) -> String {
    let shares = account.clients.iter().map(|client| {
        let (lost, sent) = (count(client.lost - client.lost_if_assumed), count(client.sent));
        let values = [("name", &*client.address), ("lost", &lost), ("sent", &sent)];
        locale.sentence("lab-lost-of-client", &values)
    });
    Vec::from_iter(shares).join(&locale.text("picture-read-separator"))
}

pub(crate) fn conclusion(locale: &Locale, account: &Account, ending: &Ending) -> Vec<Sentence> {
    let plain = |id, meaning| Sentence::new(locale.text(id), meaning);
    let timed = |id, span, meaning| {
        Sentence::new(locale.sentence(id, &[("time", &time(locale, span))]), meaning)
    };
    let because = |first, findings: &[Message]| {
        let reasons = findings.iter().map(|it| Sentence::new(locale.finding(it), Meaning::Text));
        Vec::from_iter([first].into_iter().chain(reasons))
    };

    let outcome = &account.outcome;
    match ending {
        // That the Pods are back is beside the point then.
        Ending::Recovered { .. } if outcome.has(&HarmKind::DataLost) => Vec::new(),
        // The rollout that has set a limit is over, and the limit is not.
        Ending::Recovered { .. } if account.missing_symptom == Some(Symptom::Slow) => Vec::new(),
        // The ending is that of an earlier problem, which has its own place in the report.
        _ if account.is_bystander => Vec::new(),
        Ending::Recovered { after } if whole_seconds(*after) > 0 => {
            vec![timed("lab-recovered", *after, Meaning::Good)]
        }
        Ending::Recovered { .. }
            if !outcome.harms.is_empty()
                || !account.doubts.is_empty()
                || account.warning.is_some()
                || is_unknown(account)
                || outcome.requests_lost.gap == Some(Unmeasured::Unreached) =>
        {
            Vec::new()
        }
        Ending::Recovered { .. } if account.earlier.is_some() => {
            vec![plain("lab-no-further-harm", Meaning::Text)]
        }
        Ending::Recovered { .. } => vec![plain("lab-unharmed", Meaning::Good)],
        Ending::Lasts { findings } | Ending::Open { findings } => {
            because(timed("lab-open", outcome.watched, Meaning::Bad), findings)
        }
    }
}
