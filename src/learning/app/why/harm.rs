//! What the lab's account knows of harm that is over, and that no object shows any more.

use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{Subject, stands_for};
use podlab_lab::{Account, HarmKind};
use podlab_session::Cluster;

use super::row::{Mark, Row};
use super::{Reader, history};
use crate::outcome::lines::Line;
use crate::outcome::report::Report;
use crate::outcome::{harms, words};
use crate::symbols::Meaning;

/// It is told of for this long after the last moment of its account.
const LATELY: SimDuration = SimDuration::from_secs(10 * 60);

pub(super) struct Harm {
    account: Account,
}

impl Harm {
    pub(super) fn of(account: &Account, cluster: &Cluster, subject: &Subject) -> Option<Self> {
        let last = account.lines.last()?.at;
        let is_recent = (last..last + LATELY).contains(&cluster.now());
        if !is_recent
            || account.outcome.damage().next().is_none()
            || !stands_for(cluster, subject.key()?, account.focus.as_ref()?)
        {
            return None;
        }
        Some(Self { account: account.clone() })
    }

    /// How long a container took that had to be killed.
    pub(super) fn killed_after(&self) -> Option<SimDuration> {
        self.account.outcome.stop.filter(|stop| stop.was_killed).map(|stop| stop.took)
    }

    pub(super) fn sentences(&self, reader: &Reader<'_>) -> Vec<String> {
        let (locale, account) = (reader.locale, &self.account);
        let mut sentences = Vec::new();
        for harm in harms::notable(&account.outcome).filter(|it| it.kind.is_damage()) {
            match harm.kind {
                HarmKind::Killed { seconds } => {
                    let took = words::time(locale, SimDuration::from_secs(seconds));
                    sentences.push(locale.with("why-harm-killed", &[("took", took.into())]));
                }
                HarmKind::FailedStop => {
                    sentences.push(locale.text("why-harm-failed-stop"));
                    let how = account.lines.iter().filter(|it| it.fact.is_failed_stop());
                    sentences.extend(how.map(|it| {
                        Line::of(locale, it, account.began_at).sentence().text.replace('`', "")
                    }));
                }
                _ => sentences.push(harms::sentence(locale, harm)),
            }
        }

        if account.outcome.requests_lost.own > 0 {
            let at: String = reader.clock(account.began_at).split('.').take(1).collect();
            let [lost, sent] = [account.outcome.requests_lost.own, account.outcome.requests_sent]
                .map(words::count);
            sentences.push(locale.with(
                "why-harm-lost",
                &[("at", at.into()), ("lost", lost.into()), ("sent", sent.into())],
            ));
        }
        sentences
    }

    /// Newest first, like the history of an object.
    pub(super) fn rows(&self, reader: &Reader<'_>) -> Vec<Row> {
        let moments = Report::new(reader.locale, None, &self.account).moments;
        let rows = moments.iter().rev().enumerate().map(|(index, moment)| {
            // The repeats of a line are dated by the account's clock, and not by the reader's.
            let facts = moment.sentences.iter().filter(|it| it.meaning != Meaning::Muted);
            let text = Vec::from_iter(facts.map(|it| it.text.as_str())).join(" ").replace('`', "");
            let mark = if index == 0 { Mark::Latest } else { Mark::Earlier };
            Row::Moment { mark, clock: reader.clock(moment.at), text }
        });
        history::section(reader, "why-harm", rows.collect())
    }
}
