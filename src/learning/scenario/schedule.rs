//! Plays the timeline of a scenario from the learner's arrival on.
//!
//! In an [experiment](crate::experiment) it also keeps the cluster as it was just before each entry.
//! The lab goes on from there twice, with and without that entry, to see what it has caused.

use std::sync::Arc;

use podlab_cluster::{Cluster, Fault, Input};
use podlab_engine::{SimDuration, Sort};

use crate::experiment::is_experiment;
use crate::failure::{Break, PlanError, TimedFailure};
use crate::fault_syntax;
use crate::format::Expectation;
use crate::lesson::Lesson;
use crate::scenario::Scenario;
use crate::spec::TimelineEntry;
use crate::timeline::{TimelineWatch, inputs_of};

/// An entry of the timeline that is due after the arrival.
#[derive(Clone, Debug)]
pub struct Cue {
    /// Its index in the file's timeline.
    pub entry: usize,
    pub at: SimDuration,
    pub deed: Deed,
    pub expect: Option<Expectation>,
}

#[derive(Clone, Debug)]
pub enum Deed {
    Break(Break),
    /// A single fault that does harm.
    Fault(Fault),
    /// Commands, manifests, or a fault that mends something. Each is given as a command.
    Change(Vec<String>),
}

#[derive(Clone)]
pub struct Schedule {
    /// In the order of their times.
    cues: Arc<[Cue]>,
    /// One for each cue that has been due.
    begun: Vec<Begun>,
    mode: Mode,
}

#[derive(Clone)]
enum Begun {
    Failure(TimedFailure),
    Impossible(PlanError),
    Inputs(TimelineWatch),
    LeftOut,
}

#[derive(Clone)]
enum Mode {
    Lesson,
    /// With the state before each cue that has been due.
    Experiment(Vec<Arc<Start>>),
    /// In a copy that is about one cue. No later failure happens there.
    Copy {
        cue: usize,
        side: Side,
    },
}

/// Whether the cue that a copy is about happens in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    With,
    Without,
}

struct Start {
    cluster: Cluster,
    lesson: Lesson,
}

/// The cues of a scenario, in the order of their times.
#[must_use]
pub fn cues(scenario: &Scenario) -> Vec<Cue> {
    let entries = scenario.spec().timeline.iter().enumerate();
    let later = entries.filter(|(index, _)| !scenario.is_early(*index));
    let mut cues = Vec::from_iter(later.map(|(index, entry)| Cue {
        entry: index,
        at: entry.at.0,
        deed: Deed::of(entry, index, scenario),
        expect: scenario.written_entry(index).and_then(|it| it.expect),
    }));
    cues.stable_sort_by_key(|cue| cue.at);
    cues
}

impl Deed {
    fn of(entry: &TimelineEntry, index: usize, scenario: &Scenario) -> Self {
        if let Some(wanted) = scenario.break_of(index) {
            return Self::Break(wanted);
        }

        // Before there was `break`, an entry named a failure with the word `fault`.
        let called = only_fault_call(entry);
        let single = entry.fault.clone().or_else(|| fault_syntax::parse(called?).ok());
        match (single, called.filter(|_| is_experiment(scenario))) {
            (Some(fault), _) if !mends(&fault) => Self::Fault(fault),
            (None, Some(words)) => {
                let (failure, target) = words.split_once(' ').unwrap_or((words, ""));
                let target = (!target.is_empty()).then(|| target.trim().to_owned());
                Self::Break(Break { failure: failure.to_owned(), target, lasts: None })
            }
            _ => Self::Change(commands_of(entry)),
        }
    }
}

/// The words behind `fault`, if that call is all that an entry does.
fn only_fault_call(entry: &TimelineEntry) -> Option<&str> {
    let [line] = &entry.run[..] else { return None };
    let words = line.trim().strip_prefix("fault ")?.trim();
    let is_plain = words.chars().all(|it| it.is_ascii_alphanumeric() || " ./-=".contains(it));
    (is_plain && entry.fault.is_none() && entry.apply.is_empty()).then_some(words)
}

fn mends(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::NodeUp { .. }
            | Fault::EquipmentUp { .. }
            | Fault::Uncordon { .. }
            | Fault::Heal
            | Fault::MendNetworkPlugin { .. }
            | Fault::StartComponent { .. }
            | Fault::FreeDisk { .. }
            | Fault::RegistryUp { .. }
    )
}

fn commands_of(entry: &TimelineEntry) -> Vec<String> {
    let fault = entry.fault.iter().map(|it| format!("fault {}", fault_syntax::to_text(it)));
    let applied = entry.apply.iter().map(|object| {
        let [kind, name] = [&object["kind"], &object["metadata"]["name"]].map(|it| it.as_str());
        format!("kubectl apply {}/{}", kind.unwrap_or("?").to_lowercase(), name.unwrap_or("?"))
    });
    fault.chain(applied).chain(entry.run.iter().map(|line| line.trim().to_owned())).collect()
}

impl Schedule {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        let mode =
            if is_experiment(scenario) { Mode::Experiment(Vec::new()) } else { Mode::Lesson };
        Self { cues: cues(scenario).into(), begun: Vec::new(), mode }
    }

    #[must_use]
    pub fn of(lesson: &Lesson) -> &Self {
        &lesson.schedule
    }

    #[must_use]
    pub fn cues(&self) -> &[Cue] {
        &self.cues
    }

    /// How many of the cues have been due.
    #[must_use]
    pub fn begun_count(&self) -> usize {
        self.begun.len()
    }

    fn count_due(&self, since_arrival: SimDuration) -> usize {
        self.cues.partition_point(|cue| cue.at <= since_arrival)
    }

    /// To be called before a lesson observes the cluster, so that a copy can do the same.
    pub(crate) fn keep_start(lesson: &mut Lesson, cluster: &Cluster) {
        let due = lesson.schedule.count_due(cluster.now().since(lesson.arrived_at()));
        if !matches!(&lesson.schedule.mode, Mode::Experiment(starts) if starts.len() < due) {
            return;
        }

        let start = Arc::new(Start { cluster: cluster.clone(), lesson: lesson.clone() });
        if let Mode::Experiment(starts) = &mut lesson.schedule.mode {
            starts.resize(due, start);
        }
    }

    /// The inputs that have become due up to this long after the arrival.
    pub(crate) fn due(
        &mut self,
        since_arrival: SimDuration,
        scenario: &Scenario,
        cluster: &Cluster,
    ) -> Vec<Input> {
        let repairs = self.begun.iter_mut().filter_map(|begun| match begun {
            Begun::Failure(failure) => failure.repair_if_due(cluster),
            _ => None,
        });
        let mut inputs = Vec::from_iter(repairs);

        for index in self.begun.len()..self.count_due(since_arrival) {
            let cue = &self.cues[index];
            self.begun.push(match &cue.deed {
                _ if self.is_left_out(index) => Begun::LeftOut,
                Deed::Break(wanted) => {
                    match TimedFailure::begin(wanted, cue.entry, scenario, cluster) {
                        Ok((failure, input)) => {
                            inputs.push(input);
                            Begun::Failure(failure)
                        }
                        Err(error) => Begun::Impossible(error),
                    }
                }
                Deed::Fault(_) | Deed::Change(_) => {
                    let entry = &scenario.spec().timeline[cue.entry];
                    let own = inputs_of(entry, cue.entry as u64, scenario);
                    let watch = TimelineWatch::of(&own, cluster);
                    inputs.extend(own);
                    Begun::Inputs(watch)
                }
            });
        }
        inputs
    }

    /// A later change stays in a copy, since it may be the repair.
    fn is_left_out(&self, index: usize) -> bool {
        let Mode::Copy { cue, side } = self.mode else { return false };
        let is_failure = !matches!(self.cues[index].deed, Deed::Change(_));
        index == cue && side == Side::Without || index > cue && is_failure
    }

    /// A copy of an experiment from just before a cue, in which the lesson observes next. `None`
    /// until the cue has been due.
    #[must_use]
    pub fn copy_before(&self, cue: usize, side: Side) -> Option<(Cluster, Lesson)> {
        let Mode::Experiment(starts) = &self.mode else { return None };
        let start = starts.get(cue)?;

        let mut lesson = start.lesson.clone();
        lesson.schedule.mode = Mode::Copy { cue, side };
        Some((start.cluster.clone(), lesson))
    }

    /// `None` unless the cue is a `break` that has begun.
    #[must_use]
    pub fn failure(&self, cue: usize) -> Option<&TimedFailure> {
        let Begun::Failure(failure) = self.begun.get(cue)? else { return None };
        Some(failure)
    }

    /// Why a cue has had no effect: its failure is impossible here, or a command of it has failed.
    #[must_use]
    pub fn error(&self, cue: usize, cluster: &Cluster) -> Option<String> {
        match self.begun.get(cue)? {
            Begun::Impossible(error) => Some(error.to_string()),
            Begun::Inputs(watch) => watch.mishaps(cluster).into_iter().next().map(|it| it.error),
            Begun::Failure(_) | Begun::LeftOut => None,
        }
    }

    /// What the commands of a cue have printed.
    #[must_use]
    pub fn output(&self, cue: usize, cluster: &Cluster) -> String {
        let Some(Begun::Inputs(watch)) = self.begun.get(cue) else { return String::new() };
        watch.output(cluster)
    }

    /// Whether a command of a cue still runs.
    #[must_use]
    pub fn is_running(&self, cue: usize, cluster: &Cluster) -> bool {
        matches!(self.begun.get(cue), Some(Begun::Inputs(watch)) if watch.is_running(cluster))
    }

    /// What a lesson's author has to know about each `break` that could not happen.
    pub(crate) fn impossible_failures(&self) -> impl Iterator<Item = String> {
        self.begun.iter().filter_map(|begun| match begun {
            Begun::Impossible(error) => {
                Some(format!("the timeline's `break` did nothing: {error}"))
            }
            _ => None,
        })
    }
}
