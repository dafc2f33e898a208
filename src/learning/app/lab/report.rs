//! An account in sentences: its moments, what is waited for, and the result.

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::Message;
use podlab_lab::{Account, Ending, Tone};
use podlab_scenario::failure::{Cost, Plan, Target};
use schemars::JsonSchema;
use serde::Serialize;

use super::words::{count, time};
use crate::locale::{Locale, LocaleExt, minutes_and_seconds};
use crate::symbols::Meaning;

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
    pub fn seen_at(&self) -> SimTime {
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
    pub fn moment_at(&self, at: SimTime) -> Option<usize> {
        self.moments.iter().rposition(|moment| moment.seen_at() <= at)
    }

    #[must_use]
    pub fn new(locale: &Locale, plan: Option<&Plan>, account: &Account) -> Self {
        let mut moments = Vec::from_iter(account.moments().into_iter().map(|moment| {
            let sentences = moment.sentences.iter().map(|sentence| {
                let meaning = match sentence.tone {
                    Tone::Plain => Meaning::Text,
                    Tone::Harm => Meaning::Bad,
                    Tone::Relief => Meaning::Good,
                };
                Sentence::new(locale.finding(&sentence.message), meaning)
            });
            Moment { at: moment.at, after: moment.after, sentences: sentences.collect() }
        }));

        if let Some(plan) = plan {
            if moments.first().is_none_or(|first| first.after > SimDuration::ZERO) {
                moments.insert(
                    0,
                    Moment {
                        at: account.began_at(),
                        after: SimDuration::ZERO,
                        sentences: Vec::new(),
                    },
                );
            }
            let opening = plan.fill(locale.read(&plan.failure.say));
            moments[0].sentences.insert(0, Sentence::new(opening, Meaning::Text));
            if plan.failure.target == Target::Node && plan.site.focus().is_none() {
                moments[0]
                    .sentences
                    .insert(1, Sentence::new(locale.text("lab-empty-node"), Meaning::Warning));
            }
        }

        let cost = plan.map_or(Cost::Requests, |plan| plan.failure.cost);
        let is_replicated = plan.is_some_and(|it| it.site.replicas() > Some(1));
        Self {
            earlier: account.earlier().map(|finding| earlier(locale, finding)),
            moments,
            wait: account.wait().map(|wait| locale.finding(&wait)),
            result: [costs(locale, cost, account, is_replicated), ending(locale, cost, account)]
                .concat(),
            verdicts: Vec::new(),
        }
    }
}

pub(super) fn earlier(locale: &Locale, finding: &Message) -> String {
    locale.sentence("lab-earlier", &[("finding", &locale.finding(finding))])
}

fn costs(locale: &Locale, cost: Cost, account: &Account, is_replicated: bool) -> Vec<Sentence> {
    let outcome = account.outcome();
    let mut sentences = Vec::new();
    let mut say =
        |id, values: &[_], meaning| sentences.push(Sentence::new(locale.with(id, values), meaning));
    let lasting = |span| ("time", time(locale, span).into());

    if outcome.requests_lost > 0 {
        let is_final = account.ending().is_some() && !outcome.is_losing;
        let id = if is_final { "lab-lost" } else { "lab-lost-so-far" };
        let counts = [
            ("lost", count(outcome.requests_lost).into()),
            ("sent", count(outcome.requests_sent).into()),
        ];
        say(id, &counts, Meaning::Bad);
        if account.clients().len() > 1 {
            say(
                "lab-lost-by-client",
                &[("clients", by_client(locale, account).into())],
                Meaning::Bad,
            );
        }
        if let Some(workload) = account.bystander() {
            say(
                "lab-lost-by-others",
                &[("name", workload.name.to_string().into())],
                Meaning::Warning,
            );
        }
        if outcome.was_losing {
            say("lab-lost-before", &[], Meaning::Warning);
        }
    }
    if account.ending().is_none() {
        return sentences;
    }

    if let Some(symptom) = account.missing_symptom() {
        say("lab-no-symptom", &[("symptom", symptom.name().into())], Meaning::Warning);
    }
    if let Some(workload) = account.unreached() {
        say("lab-unreached", &[("name", workload.name.to_string().into())], Meaning::Warning);
    } else if outcome.anyway.requests_lost > 0 {
        let lost = ("lost", count(outcome.anyway.requests_lost).into());
        say("lab-lost-anyway", &[lost], Meaning::Muted);
    } else if outcome.requests_lost == 0 && outcome.requests_sent > 0 {
        say("lab-lost-none", &[], Meaning::Good);
    }
    if let Some(workload) =
        account.focus().filter(|_| outcome.requests_lost == 0 && outcome.outage.as_secs() > 0)
    {
        say(
            "lab-outage",
            &[("name", workload.name.to_string().into()), lasting(outcome.outage)],
            Meaning::Bad,
        );
    }
    if let Some((workload, span)) = account.other_outage() {
        say(
            "lab-outage",
            &[("name", workload.name.to_string().into()), lasting(span)],
            Meaning::Bad,
        );
    }
    if outcome.read_only.as_secs() > 0 {
        say("lab-read-only", &[lasting(outcome.read_only)], Meaning::Bad);
    }
    if let Some(stop) = outcome.stop.filter(|_| cost == Cost::Stopping) {
        say(
            "lab-stopped",
            &[lasting(stop.took)],
            if stop.was_killed { Meaning::Bad } else { Meaning::Good },
        );
    }
    if outcome.has_lost_data {
        say("lab-data-gone", &[], Meaning::Bad);
    }
    if outcome.has_lost_data && is_replicated {
        say("lab-data-may-have-copies", &[], Meaning::Warning);
    }
    sentences
}

/// `/ 0 of 600; /order 58 of 60`
fn by_client(locale: &Locale, account: &Account) -> String {
    let shares = account.clients().iter().map(|client| {
        let (lost, sent) = (count(client.lost), count(client.sent));
        let values = [("name", &*client.address), ("lost", &lost), ("sent", &sent)];
        locale.sentence("lab-lost-of-client", &values)
    });
    Vec::from_iter(shares).join(&locale.text("picture-read-separator"))
}

fn ending(locale: &Locale, cost: Cost, account: &Account) -> Vec<Sentence> {
    let plain = |id, meaning| Sentence::new(locale.text(id), meaning);
    let timed = |id, span, meaning| {
        Sentence::new(locale.sentence(id, &[("time", &time(locale, span))]), meaning)
    };
    let reason = |message| Sentence::new(locale.finding(message), Meaning::Text);

    let outcome = account.outcome();
    let has_harmed = outcome.requests_lost > 0
        || outcome.has_check_failed
        || outcome.has_lost_data
        || outcome.has_failed_stop;
    let mut sentences = match account.ending() {
        None => return Vec::new(),
        // That the Pods are back is beside the point of these.
        Some(Ending::Recovered { .. }) if matches!(cost, Cost::Data | Cost::Stopping) => Vec::new(),
        Some(Ending::Recovered { .. }) if outcome.has_check_failed && !outcome.was_treated => {
            vec![plain("lab-check-failed", Meaning::Bad)]
        }
        Some(Ending::Recovered { after })
            if after.as_secs() == 0 && (has_harmed || account.unreached().is_some()) =>
        {
            Vec::new()
        }
        Some(Ending::Recovered { after })
            if after.as_secs() == 0 && account.earlier().is_some() =>
        {
            vec![plain("lab-no-further-harm", Meaning::Text)]
        }
        Some(Ending::Recovered { after }) if after.as_secs() == 0 => {
            vec![plain("lab-unharmed", Meaning::Good)]
        }
        Some(Ending::Recovered { after }) => vec![timed("lab-recovered", *after, Meaning::Good)],
        Some(Ending::Lasts { findings }) => [plain("lab-lasts", Meaning::Bad)]
            .into_iter()
            .chain(findings.iter().map(reason))
            .collect(),
        Some(Ending::Open { wait }) => {
            vec![timed("lab-open", outcome.watched, Meaning::Bad), reason(wait)]
        }
    };

    let images = Vec::from_iter(account.stand_ins()).join(", ");
    if !images.is_empty() {
        sentences.push(Sentence::new(
            locale.sentence("lab-stand-in", &[("images", &images)]),
            Meaning::Warning,
        ));
    }
    sentences
}
