//! What the lab's account knows of harm that is over, and that no object shows any more.

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::{Message, Subject, stands_for};
use podlab_lab::{Account, Moment, Outcome};
use podlab_session::Cluster;

use super::row::{Mark, Row};
use super::{Reader, history};
use crate::lab::words;

/// It is told of for this long after the last moment of its account.
const LATELY: SimDuration = SimDuration::from_secs(10 * 60);

pub(super) struct Harm {
    began_at: SimTime,
    outcome: Outcome,
    moments: Vec<Moment>,
    failed_stops: Vec<Message>,
}

impl Harm {
    pub(super) fn of(account: &Account, cluster: &Cluster, subject: &Subject) -> Option<Self> {
        let harm = Self {
            began_at: account.began_at(),
            outcome: account.outcome(),
            moments: account.moments(),
            failed_stops: account.failed_stops(),
        };
        let last = harm.moments.last()?.at;
        let is_recent = (last..last + LATELY).contains(&cluster.now());
        let is_harm = harm.outcome.requests_lost > 0 && !harm.outcome.was_losing
            || harm.outcome.has_failed_stop
            || harm.killed_after().is_some();
        (is_recent && is_harm && stands_for(cluster, subject.key()?, account.focus()?))
            .then_some(harm)
    }

    /// How long a container took that had to be killed.
    pub(super) fn killed_after(&self) -> Option<SimDuration> {
        self.outcome.stop.filter(|stop| stop.was_killed).map(|stop| stop.took)
    }

    pub(super) fn sentences(&self, reader: &Reader<'_>) -> Vec<String> {
        let (locale, outcome) = (reader.locale, &self.outcome);
        let killed = self.killed_after().map(|took| {
            locale.with("why-harm-killed", &[("took", words::time(locale, took).into())])
        });
        let lost = (outcome.requests_lost > 0).then(|| {
            let at: String = reader.clock(self.began_at).split('.').take(1).collect();
            let [lost, sent] = [outcome.requests_lost, outcome.requests_sent].map(words::count);
            locale.with(
                "why-harm-lost",
                &[("at", at.into()), ("lost", lost.into()), ("sent", sent.into())],
            )
        });
        let failed = outcome.has_failed_stop.then(|| locale.text("why-harm-failed-stop"));
        let how = self.failed_stops.iter().map(|it| locale.finding(it).replace('`', ""));
        failed.into_iter().chain(how).chain(killed).chain(lost).collect()
    }

    /// Newest first, like the history of an object.
    pub(super) fn rows(&self, reader: &Reader<'_>) -> Vec<Row> {
        let rows = self.moments.iter().rev().enumerate().map(|(index, moment)| {
            let sentences = moment.sentences.iter().map(|it| reader.locale.finding(&it.message));
            let text = Vec::from_iter(sentences).join(" ").replace('`', "");
            let mark = if index == 0 { Mark::Latest } else { Mark::Earlier };
            Row::Moment { mark, clock: reader.clock(moment.at), text }
        });
        history::section(reader, "why-harm", rows.collect())
    }
}
