//! Plays the timeline of a scenario from the learner's arrival on.

use std::sync::Arc;

use podlab_cluster::fault::opposite;
use podlab_cluster::{Cluster, Fault, Input};
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap};

use crate::experiment::{has_results, is_experiment};
use crate::failure::{Break, Plan, PlanError, Progress, Script, TimedFailure};
use crate::format::TimelineEntry;
use crate::format::{Check, Duration, Expectation};
use crate::lesson::Lesson;
use crate::player::Player;
use crate::scenario::Scenario;
pub use crate::timeline::CommandResult;
use crate::timeline::{TimelineWatch, inputs_of, solution_input};
use crate::{fault_syntax, new_nodes, pause};

/// The lab fetches a fork within a second, and cues that close together are rare.
const FORKS_MAX: usize = 4;

/// An entry of the timeline that is due after the arrival.
#[derive(Clone, Debug)]
pub struct Cue {
    /// Its index in the file's timeline.
    pub entry: usize,
    /// From this its scripts get their numbers. Those of repeats follow the file's entries.
    slot: usize,
    /// As in the file. [`Schedule::time_of`] adds the pauses.
    pub at: SimDuration,
    /// The index of the step that the timeline waits for before this cue.
    pub after_step: Option<usize>,
    /// The index of the step that begins with this cue.
    pub step: Option<usize>,
    /// The index of the step whose goal this cue stands for. It has commands only if the solution is
    /// played, and [`Schedule::solution`] knows them.
    pub goal: Option<usize>,
    pub deed: Deed,
    pub expect: Option<Expectation>,
    /// Its fault, its manifests and its lines, each as a command.
    commands: Vec<String>,
    /// Set for a failure that was planned before, in place of its name and target.
    plan: Option<Arc<Plan>>,
}

#[derive(Clone, Debug)]
pub enum Deed {
    Break(Break),
    /// A single fault that does harm.
    Fault(Fault),
    /// Commands, manifests, or a fault that mends something. Each is given as a command.
    Change(Vec<String>),
    /// With their names.
    AddNodes(Vec<String>),
    Check(Check),
}

#[derive(Clone)]
pub struct Schedule {
    /// In the order of their times.
    cues: Arc<[Cue]>,
    /// One for each cue that has been due.
    begun: Vec<Begun>,
    /// When each of those was due.
    begun_at: Vec<SimDuration>,
    /// What keeps the remaining cues from beginning.
    halt: Option<Halt>,
    /// The commands that are played for a goal, by the index of its cue.
    solutions: SortedMap<usize, Arc<[String]>>,
    /// For how long the timeline has paused so far.
    paused_for: SimDuration,
    /// By the index of the cue.
    mends: SortedMap<usize, Mend>,
    /// The states just before the latest cues began, oldest first. `None` if nobody needs them.
    forks: Option<Vec<Arc<Player>>>,
}

/// A place at which the timeline waits for the user.
#[derive(Clone, Copy)]
pub(crate) struct Halt {
    /// So many cues may begin.
    pub(crate) cues: usize,
    pub(crate) clock: HaltedClock,
}

#[derive(Clone, Copy)]
pub(crate) enum HaltedClock {
    Running,
    /// It stops at this time of the file. Repairs that `for` asks for still come on time.
    Paused(SimDuration),
    /// So it does here, and those repairs wait too.
    Frozen(SimDuration),
}

/// The fault with which `for` ends another.
#[derive(Clone, Debug)]
pub struct Mend {
    pub at: SimTime,
    pub fault: Fault,
    pub is_done: bool,
}

#[derive(Clone)]
enum Begun {
    Failure(TimedFailure),
    Impossible(PlanError),
    Inputs(TimelineWatch),
    /// A goal that the user has reached without its solution.
    Solved,
}

/// The cues of a scenario, in the order of their times.
#[must_use]
pub fn cues(scenario: &Scenario) -> Vec<Cue> {
    let entries = scenario.spec().timeline.iter().enumerate();
    let later = entries.filter(|(_, entry)| !entry.at.is_before_arrival);
    let (mut cues, mut slots) = (Vec::new(), scenario.spec().timeline.len()..);
    let machines = new_nodes::by_entry(scenario.spec());

    for (index, entry) in later {
        let (every, times) = entry.every.zip(entry.times).unwrap_or((Duration::default(), 1));
        let mut batches = machines.get(&index).map(|all| all.chunks(all.len() / times as usize));
        let step = scenario.spec().step_of_entry(index);
        let goal = step.filter(|step| scenario.spec().steps[*step].goal.is_some());
        let blank = Cue {
            entry: index,
            slot: index,
            step,
            ..Cue::of_user(entry.at.span.0, Deed::Change(Vec::new()))
        };
        if goal.is_some() && !entry.has_deed() {
            cues.push(Cue { goal, expect: entry.expect.clone(), ..blank });
            continue;
        }

        let first = cues.len();
        for (turn, slot) in (0..u64::from(times)).zip([index].into_iter().chain(&mut slots)) {
            cues.push(Cue {
                slot,
                at: entry.at.span.0 + every.0 * turn,
                after_step: pause::step_of_entry(scenario, index),
                step: step.filter(|_| turn == 0),
                deed: match batches.as_mut().and_then(Iterator::next) {
                    Some(batch) => Deed::AddNodes(batch.iter().map(|it| it.name.clone()).collect()),
                    None => Deed::of(entry, index, scenario),
                },
                commands: commands_of(entry),
                expect: entry.expect.clone(),
                ..blank.clone()
            });
        }
        if goal.is_some() {
            let slot = slots.next().expect("the numbers do not end");
            cues.insert(first + 1, Cue { slot, step: None, goal, ..blank });
        }
    }

    cues.stable_sort_by_key(|cue| cue.at);
    for (index, cue) in cues.iter_mut().enumerate() {
        if let Deed::Break(wanted) = &mut cue.deed {
            wanted.like = scenario.spec().strikes.get(&index).cloned();
        }
    }
    cues
}

impl Cue {
    /// A failure that begins at once, for a [`Player`] of this cluster.
    #[must_use]
    pub fn of_failure(wanted: Break, expect: Option<Expectation>, cluster: &Cluster) -> Self {
        // The cluster may have played a timeline before.
        let is_free = |slot: &usize| {
            cluster.workstation().script(Script::number_in_timeline(*slot)).is_none()
        };
        Self {
            slot: (0..usize::MAX).find(is_free).expect("a cluster has few scripts"),
            expect,
            ..Self::of_user(SimDuration::ZERO, Deed::Break(wanted))
        }
    }

    /// Something that a user has done this long after the arrival. No schedule plays it.
    #[must_use]
    pub fn of_user(at: SimDuration, deed: Deed) -> Self {
        let commands = Vec::new();
        Self {
            entry: 0,
            slot: 0,
            at,
            after_step: None,
            step: None,
            goal: None,
            deed,
            expect: None,
            commands,
            plan: None,
        }
    }

    /// Like [`Self::of_failure`], for a failure that is already planned. It is repaired after `lasts`.
    #[must_use]
    pub fn of_plan(plan: Arc<Plan>, lasts: Option<SimDuration>, cluster: &Cluster) -> Self {
        let wanted = Break { failure: plan.failure.name.clone(), lasts, ..Break::default() };
        Self { plan: Some(plan), ..Self::of_failure(wanted, None, cluster) }
    }
}

impl Deed {
    fn of(entry: &TimelineEntry, index: usize, scenario: &Scenario) -> Self {
        if let Some(wanted) = scenario.break_of(index) {
            return Self::Break(wanted);
        }
        if let Some(check) = scenario.spec().timeline.get(index).and_then(|it| it.check.clone()) {
            return Self::Check(check);
        }

        // Before there was `break`, an entry named a failure with the word `fault`.
        let called = only_fault_call(entry);
        let single = entry.fault.clone().or_else(|| fault_syntax::parse(called?).ok());
        match (single, called.filter(|_| is_experiment(scenario))) {
            (Some(fault), _) if !mends(&fault) => Self::Fault(fault),
            (None, Some(words)) => {
                let (failure, target) = words.split_once(' ').unwrap_or((words, ""));
                let target = (!target.is_empty()).then(|| target.trim().to_owned());
                Self::Break(Break { failure: failure.to_owned(), target, ..Break::default() })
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
        Self { forks: has_results(scenario).then(Vec::new), ..Self::with_cues(cues(scenario)) }
    }

    pub(crate) fn with_cues(cues: Vec<Cue>) -> Self {
        Self {
            cues: cues.into(),
            begun: Vec::new(),
            begun_at: Vec::new(),
            halt: None,
            solutions: SortedMap::new(),
            paused_for: SimDuration::ZERO,
            mends: SortedMap::new(),
            forks: Some(Vec::new()),
        }
    }

    /// A copy that begins no cue from this one on.
    pub(crate) fn until_cue(&self, cue: usize) -> Self {
        Self { cues: self.cues[..cue].into(), forks: None, ..self.clone() }
    }

    /// Plays on from the instant at which this cue began, without it and without all later ones.
    /// `None` unless it is among the latest that have begun.
    #[must_use]
    pub fn fork_without(&self, cue: usize) -> Option<Player> {
        let fork = self.forks.iter().flatten().rfind(|fork| fork.schedule.begun_count() <= cue)?;
        // Nobody is there to wait for.
        let schedule = Self { halt: None, ..fork.schedule.until_cue(cue) };
        let mut player = Player { schedule, ..Player::clone(fork) };
        player.submit_due_inputs();
        Some(player)
    }

    fn keep_fork(&mut self, elapsed: SimDuration, scenario: &Arc<Scenario>, cluster: &Cluster) {
        let Some(mut forks) = self.forks.take() else { return };
        if forks.len() == FORKS_MAX {
            forks.remove(0);
        }
        forks.push(Arc::new(Player {
            scenario: Arc::clone(scenario),
            schedule: self.clone(),
            started_at: cluster.now().saturating_sub(elapsed),
            cluster: cluster.clone(),
        }));
        self.forks = Some(forks);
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
        let due = self.cues.partition_point(|cue| cue.at + self.paused_for <= since_arrival);
        self.halt.map_or(due, |halt| due.min(halt.cues))
    }

    /// When a cue was or will be due, counted from the arrival. While the timeline pauses, the times
    /// of the remaining cues keep moving.
    #[must_use]
    pub fn time_of(&self, cue: usize) -> SimDuration {
        self.begun_at.get(cue).copied().unwrap_or(self.cues[cue].at + self.paused_for)
    }

    #[must_use]
    pub fn paused_for(&self) -> SimDuration {
        self.paused_for
    }

    /// Whether its clock stands still until the user goes on or reaches a goal.
    #[must_use]
    pub fn is_frozen(&self) -> bool {
        self.halt.is_some_and(|halt| matches!(halt.clock, HaltedClock::Frozen(_)))
    }

    /// The time of the file that has been reached this long after the arrival.
    pub(crate) fn clock(&mut self, since_arrival: SimDuration) -> SimDuration {
        let clock = since_arrival.saturating_sub(self.paused_for);
        let (stop, repairs_wait) = match self.halt.map(|halt| halt.clock) {
            Some(HaltedClock::Paused(stop)) => (stop, false),
            Some(HaltedClock::Frozen(stop)) => (stop, true),
            Some(HaltedClock::Running) | None => return clock,
        };

        let waited = clock.saturating_sub(stop);
        self.paused_for += waited;
        if repairs_wait {
            for begun in &mut self.begun {
                if let Begun::Failure(failure) = begun {
                    failure.postpone_repair(waited);
                }
            }
            for mend in self.mends.values_mut().filter(|mend| !mend.is_done) {
                mend.at += waited;
            }
        }
        clock.min(stop)
    }

    pub(crate) fn set_halt(&mut self, halt: Option<Halt>) {
        self.halt = halt;
    }

    /// The cue of a goal runs these commands when it begins.
    pub(crate) fn play_solution(&mut self, cue: usize, commands: Vec<String>) {
        self.solutions.insert(cue, commands.into());
    }

    /// The commands that were played for the cue of a goal.
    #[must_use]
    pub fn solution(&self, cue: usize) -> Option<&[String]> {
        self.solutions.get(&cue).map(|commands| &**commands)
    }

    /// Whether the cue is a goal that the user has reached without its solution.
    #[must_use]
    pub fn is_solved_by_user(&self, cue: usize) -> bool {
        matches!(self.begun.get(cue), Some(Begun::Solved))
    }

    /// Whether the cue's failure has not been injected yet, or its commands have only just started.
    pub(crate) fn is_starting(&self, cue: usize, has_just_begun: bool, cluster: &Cluster) -> bool {
        match self.begun.get(cue) {
            None => true,
            Some(Begun::Failure(failure)) => match Progress::of(cluster, failure.script) {
                Progress::Preparing => true,
                Progress::Running => has_just_begun,
                Progress::Done | Progress::CheckFailed(_) | Progress::Refused(_) => false,
            },
            Some(_) => has_just_begun && self.is_running(cue, cluster),
        }
    }

    /// The inputs that have become due up to this long after the arrival.
    pub(crate) fn due(
        &mut self,
        since_arrival: SimDuration,
        scenario: &Arc<Scenario>,
        cluster: &Cluster,
    ) -> Vec<Input> {
        self.clock(since_arrival);
        if self.count_due(since_arrival) > self.begun.len() {
            self.keep_fork(since_arrival, scenario, cluster);
        }

        let repairs = self.begun.iter_mut().filter_map(|begun| match begun {
            Begun::Failure(failure) => failure.repair_if_due(cluster),
            _ => None,
        });
        let mut inputs = Vec::from_iter(repairs);
        for mend in self.mends.values_mut().filter(|it| !it.is_done && it.at <= cluster.now()) {
            (mend.at, mend.is_done) = (cluster.now(), true);
            inputs.push(Input::Fault(mend.fault.clone()));
        }

        for index in self.begun.len()..self.count_due(since_arrival) {
            let cue = &self.cues[index];
            self.begun_at.push(cue.at + self.paused_for);
            self.begun.push(match &cue.deed {
                _ if cue.goal.is_some() => match self.solutions.get(&index) {
                    Some(commands) => {
                        let own = [solution_input(commands, cue.slot as u64, scenario)];
                        let watch = TimelineWatch::of(&own, cluster);
                        inputs.extend(own);
                        Begun::Inputs(watch)
                    }
                    None => Begun::Solved,
                },
                Deed::Break(wanted) => {
                    let begun = match &cue.plan {
                        Some(plan) => {
                            Ok(TimedFailure::of_plan(plan, wanted.lasts, cue.slot, cluster))
                        }
                        None => TimedFailure::begin(wanted, cue.slot, scenario, cluster),
                    };
                    match begun {
                        Ok((failure, input)) => {
                            inputs.push(input);
                            Begun::Failure(failure)
                        }
                        Err(error) => Begun::Impossible(error),
                    }
                }
                Deed::AddNodes(names) => {
                    inputs.extend(
                        names.iter().map(|it| Input::Fault(Fault::NodeUp { node: it.clone() })),
                    );
                    Begun::Inputs(TimelineWatch::default())
                }
                Deed::Check(_) => Begun::Inputs(TimelineWatch::default()),
                Deed::Fault(_) | Deed::Change(_) => {
                    let entry = &scenario.spec().timeline[cue.entry];
                    if let Some(lasts) =
                        scenario.spec().timeline.get(cue.entry).and_then(|it| it.lasts)
                        && let Some(fault) =
                            entry.fault.as_ref().and_then(|it| opposite::in_cluster(it, cluster))
                    {
                        self.mends.insert(
                            index,
                            Mend { at: cluster.now() + lasts.0, fault, is_done: false },
                        );
                    }

                    let own = inputs_of(entry, cue.slot as u64, scenario);
                    let watch = TimelineWatch::of(&own, cluster);
                    inputs.extend(own);
                    Begun::Inputs(watch)
                }
            });
        }
        inputs
    }

    /// `None` unless the cue is a `break` that has begun.
    #[must_use]
    pub fn failure(&self, cue: usize) -> Option<&TimedFailure> {
        let Begun::Failure(failure) = self.begun.get(cue)? else { return None };
        Some(failure)
    }

    /// `None` unless the cue is a fault with `for` that has begun.
    #[must_use]
    pub fn mend(&self, cue: usize) -> Option<&Mend> {
        self.mends.get(&cue)
    }

    /// Why a cue has had no effect: its failure is impossible here, or a command of it has failed.
    #[must_use]
    pub fn error(&self, cue: usize, cluster: &Cluster) -> Option<String> {
        match self.begun.get(cue)? {
            Begun::Impossible(error) => Some(error.to_string()),
            Begun::Inputs(watch) => watch.mishaps(cluster).into_iter().next().map(|it| it.error),
            Begun::Failure(_) | Begun::Solved => None,
        }
    }

    /// The commands of a cue that have started, in the order of the file.
    #[must_use]
    pub fn commands(&self, cue: usize, cluster: &Cluster) -> Vec<CommandResult> {
        let Some(Begun::Inputs(watch)) = self.begun.get(cue) else { return Vec::new() };
        let Cue { deed, commands, .. } = &self.cues[cue];

        let mut results = watch.results(self.solution(cue).unwrap_or(commands), cluster);
        // A fault that does harm is the entry itself, unless the word `fault` has failed.
        if matches!(deed, Deed::Fault(_))
            && results.first().is_some_and(|it| it.exit_code.is_none_or(|code| code == 0))
        {
            results.remove(0);
        }
        results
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
