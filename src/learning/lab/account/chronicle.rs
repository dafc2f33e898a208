//! Chooses the few facts that an account tells, and groups them into moments.

use std::mem::discriminant;

use podlab_cluster::is_system_namespace;
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_explain::diagnosis::Message;
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_scenario::failure::workload_of;

use super::coincidences::{Coincidences, TOLERANCE};
use super::fact::Fact;
use super::secrets::Secrets;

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

/// A fact, when it happened, and to which workload if it is about one of its Pods.
#[derive(Clone, Debug)]
pub(super) struct Observation {
    pub(super) at: SimTime,
    pub(super) fact: Fact,
    workload: Option<ObjectKey>,
}

impl Observation {
    pub(super) fn is_like(&self, other: &Self) -> bool {
        self.workload == other.workload && self.fact.is_like(&other.fact)
    }

    pub(super) fn coincides_with(&self, other: &Self) -> bool {
        self.at.max(other.at).since(self.at.min(other.at)) <= TOLERANCE && self.is_like(other)
    }

    pub(super) fn workload_name(&self) -> Option<&str> {
        match &self.fact {
            Fact::NotCreated { name, .. } => Some(name),
            _ => self.workload.as_ref().map(|key| &*key.name),
        }
    }
}

/// Each kind of fact is told once, and only one workload is told about. Otherwise a rollout of ten
/// Pods would have fifty moments.
#[derive(Clone, Debug, Default)]
pub(super) struct Chronicle {
    pub(super) began_at: SimTime,
    pub(super) focus: Option<ObjectKey>,
    /// Things keep happening to what was unwell before, so only a new Pod makes it the focus.
    restless: SortedSet<ObjectKey>,
    /// Oldest first.
    entries: Vec<Observation>,
    /// One fact of each kind that is no news any more.
    told: Vec<Fact>,
    pub(super) coincidences: Coincidences,
    /// A log chooses nothing, and keeps every fact about every workload.
    is_log: bool,
}

impl Chronicle {
    pub(super) fn new(
        began_at: SimTime,
        focus: Option<ObjectKey>,
        restless: SortedSet<ObjectKey>,
    ) -> Self {
        Self { began_at, focus, restless, ..Self::default() }
    }

    pub(super) fn log() -> Self {
        Self { is_log: true, ..Self::default() }
    }

    pub(super) fn into_log(self) -> Vec<Observation> {
        self.entries
    }

    pub(super) fn tell(&mut self, at: SimTime, fact: Fact) {
        self.consider(Observation { at, fact, workload: None });
    }

    /// Tells a fact about a Pod, if that belongs to the focus.
    pub(super) fn tell_of(&mut self, pod: &Pod, at: SimTime, fact: Fact) {
        let key = ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name());
        if !(fact.is_symptom() && self.coincidences.troubled_pods.contains(&key)) {
            self.consider(Observation { at, fact, workload: Some(workload_of(pod)) });
        }
    }

    fn consider(&mut self, observation: Observation) {
        if self.is_log {
            return self.entries.push(observation);
        }
        if self.coincidences.explain(&observation) {
            return;
        }

        if let (Some(workload), Fact::Created { .. }) = (&observation.workload, &observation.fact) {
            self.restless.remove(workload);
        }
        if observation.at >= self.began_at
            && observation.workload.as_ref().is_none_or(|workload| self.follows(workload))
        {
            self.insert(observation);
        }
    }

    fn insert(&mut self, observation: Observation) {
        let kind = discriminant(&observation.fact);
        if observation.at < self.began_at || self.has_told(|it| discriminant(it) == kind) {
            return;
        }

        self.told.push(observation.fact.clone());
        let place = self.entries.partition_point(|earlier| earlier.at <= observation.at);
        self.entries.insert(place, observation);
        if self.entries.len() > FACTS_MAX {
            self.entries.remove(0);
        }
    }

    /// Notes what the control has seen. If it has been told already, because it happened a moment
    /// earlier in the cluster with the failure, it is taken back.
    pub(super) fn note_control(&mut self, seen: Observation) {
        let is_twin = |entry: &Observation| !entry.fact.is_action() && entry.coincides_with(&seen);
        match self.entries.iter().rposition(is_twin) {
            Some(index) => {
                self.entries.remove(index);
                self.allow_again(|it| discriminant(it) == discriminant(&seen.fact));
            }
            None => self.coincidences.add(seen),
        }
    }

    /// Whether the control has had this action too.
    pub(super) fn is_coincidence(&mut self, at: SimTime, fact: &Fact) -> bool {
        self.coincidences.explain(&Observation { at, fact: fact.clone(), workload: None })
    }

    /// Whether such a fact has been told since the last action.
    pub(super) fn has_told(&self, is_such: impl Fn(&Fact) -> bool) -> bool {
        self.told.iter().any(is_such)
    }

    /// Whether there is such a fact, also from before the last action.
    pub(super) fn has_any(&self, is_such: impl Fn(&Fact) -> bool) -> bool {
        self.facts().any(is_such)
    }

    pub(super) fn facts(&self) -> impl Iterator<Item = &Fact> {
        self.entries.iter().map(|entry| &entry.fact)
    }

    /// Without a focus so far, the first workload to which something happens becomes the focus.
    /// Jobs come and go anyway, and a node owns only the static Pods of the cluster.
    pub(super) fn follows(&mut self, workload: &ObjectKey) -> bool {
        if self.focus.is_none()
            && !is_system_namespace(&workload.namespace)
            && !matches!(workload.kind, Kind::Job | Kind::Node)
            && !self.restless.contains(workload)
        {
            self.focus = Some(workload.clone());
        }
        self.is_log || self.focus.as_ref() == Some(workload)
    }

    /// Somebody has acted, so whatever follows is news again.
    pub(super) fn tell_action(&mut self, at: SimTime, fact: Fact) {
        self.told.clear();
        self.insert(Observation { at, fact, workload: None });
    }

    /// Makes such a fact news again.
    pub(super) fn allow_again(&mut self, is_such: impl Fn(&Fact) -> bool) {
        self.told.retain(|fact| !is_such(fact));
    }

    /// Takes back the last such fact, because it has not lasted.
    pub(super) fn retract(&mut self, is_such: fn(&Fact) -> bool) {
        let last = self.entries.iter().rposition(|entry| is_such(&entry.fact));
        if let Some(index) = last.filter(|_| self.has_told(is_such)) {
            self.entries.remove(index);
            self.allow_again(is_such);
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

    pub(super) fn moments(&self, secrets: &Secrets) -> Vec<Moment> {
        let mut moments: Vec<Moment> = Vec::new();
        for Observation { at, fact, .. } in &self.entries {
            let after = SimDuration::from_secs(at.since(self.began_at).as_secs());
            let sentence =
                Sentence { tone: tone_of(fact), message: secrets.hide_in(fact.clone().into()) };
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
        | Fact::HookFailed {}
        | Fact::BudgetBlocks { .. }
        | Fact::DataInPod { .. }
        | Fact::VolumeDeleted {}
        | Fact::NoQuorum { .. }
        | Fact::EtcdFull {}
        | Fact::CertificatesExpired {} => Tone::Harm,
        _ => Tone::Plain,
    }
}
