//! Chooses the few facts that an account tells, and groups them into moments.

use std::mem::{Discriminant, discriminant};

use podlab_cluster::is_system_namespace;
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_explain::diagnosis::Message;
use podlab_model::{Kind, ObjectKey};

use crate::fact::Fact;

/// A learner may go on typing commands for hours. The oldest facts are then forgotten.
const FACTS_MAX: usize = 200;

/// What has happened within one second.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The time of its last sentence, on the cluster's clock.
    pub at: SimTime,
    pub after: SimDuration,
    pub sentences: Vec<Sentence>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    pub message: Message,
    pub tone: Tone,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Plain,
    Harm,
    Relief,
}

#[derive(Clone, Debug)]
struct Entry {
    at: SimTime,
    fact: Fact,
}

/// Each kind of fact is told once, and only one workload is told about. Otherwise a rollout of ten
/// Pods would have fifty moments.
#[derive(Clone, Debug)]
pub(super) struct Chronicle {
    pub(super) began_at: SimTime,
    pub(super) focus: Option<ObjectKey>,
    /// Things keep happening to what was unwell before, so only a new Pod makes it the focus.
    restless: SortedSet<ObjectKey>,
    /// Oldest first.
    entries: Vec<Entry>,
    told: Vec<Discriminant<Fact>>,
}

impl Chronicle {
    pub(super) fn new(
        began_at: SimTime,
        focus: Option<ObjectKey>,
        restless: SortedSet<ObjectKey>,
    ) -> Self {
        Self { began_at, focus, restless, entries: Vec::new(), told: Vec::new() }
    }

    pub(super) fn tell(&mut self, at: SimTime, fact: Fact) {
        if at < self.began_at || self.has_told(&fact) {
            return;
        }

        self.told.push(discriminant(&fact));
        let place = self.entries.partition_point(|earlier| earlier.at <= at);
        self.entries.insert(place, Entry { at, fact });
        if self.entries.len() > FACTS_MAX {
            self.entries.remove(0);
        }
    }

    /// Whether a fact of this kind has been told, with any values.
    pub(super) fn has_told(&self, fact: &Fact) -> bool {
        self.told.contains(&discriminant(fact))
    }

    /// Without a focus so far, the first workload to which something happens becomes the focus.
    /// Jobs come and go anyway.
    pub(super) fn follows(&mut self, workload: &ObjectKey) -> bool {
        if self.focus.is_none()
            && !is_system_namespace(&workload.namespace)
            && workload.kind != Kind::Job
            && !self.restless.contains(workload)
        {
            self.focus = Some(workload.clone());
        }
        self.focus.as_ref() == Some(workload)
    }

    pub(super) fn tell_of(&mut self, workload: &ObjectKey, at: SimTime, fact: Fact) {
        if matches!(fact, Fact::Created { .. }) {
            self.restless.remove(workload);
        }
        if at >= self.began_at && self.follows(workload) {
            self.tell(at, fact);
        }
    }

    /// Somebody has acted, so whatever follows is news again.
    pub(super) fn tell_action(&mut self, at: SimTime, fact: Fact) {
        self.told.clear();
        self.tell(at, fact);
    }

    /// Takes back the last fact of this kind, because it has not lasted.
    pub(super) fn retract(&mut self, fact: &Fact) {
        let last =
            self.entries.iter().rposition(|entry| discriminant(&entry.fact) == discriminant(fact));
        if let Some(index) = last.filter(|_| self.has_told(fact)) {
            self.entries.remove(index);
            self.told.retain(|kind| *kind != discriminant(fact));
        }
    }

    pub(super) fn len(&self) -> usize {
        self.entries.len()
    }

    /// Visitors who are served now and then are no news, so that does not count.
    pub(super) fn last_news_at(&self) -> SimTime {
        let last = self.entries.iter().rfind(|entry| entry.fact != Fact::ServedAgain {});
        last.map_or(self.began_at, |entry| entry.at)
    }

    pub(super) fn moments(&self) -> Vec<Moment> {
        let mut moments: Vec<Moment> = Vec::new();
        for Entry { at, fact } in &self.entries {
            let after = SimDuration::from_secs(at.since(self.began_at).as_secs());
            let sentence = Sentence { tone: tone_of(fact), message: fact.clone().into() };
            match moments.last_mut().filter(|last| last.after == after) {
                Some(last) => {
                    last.at = *at;
                    last.sentences.push(sentence);
                }
                None => moments.push(Moment { at: *at, after, sentences: vec![sentence] }),
            }
        }
        moments
    }
}

fn tone_of(fact: &Fact) -> Tone {
    match fact {
        Fact::ServedAgain {} | Fact::ApiBack {} => Tone::Relief,
        Fact::RequestsFail { .. }
        | Fact::CommandFailed { .. }
        | Fact::Unschedulable { .. }
        | Fact::NotCreated { .. }
        | Fact::PullFailed { .. }
        | Fact::OutOfMemory { .. }
        | Fact::Crashed { .. }
        | Fact::Killed { .. }
        | Fact::VolumeDeleted {}
        | Fact::NoQuorum { .. }
        | Fact::EtcdFull {}
        | Fact::CertificatesExpired {} => Tone::Harm,
        _ => Tone::Plain,
    }
}
