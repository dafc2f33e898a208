//! Plays the steps that are entries of a timeline: each is announced, asks its question, runs, and
//! waits for its goal.
//!
//! **Invariants.** Every wait follows from inputs of the journal, so a replay agrees. Unless a goal
//! is open or time passes while a step waits, the cluster gets the same inputs at the same instants
//! as in `podlab run`.

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};

use crate::catch_up::is_needed;
use crate::lesson::{Lesson, OBSERVE_INTERVAL};
use crate::schedule::{Halt, HaltedClock};
use crate::step_progress::{GoalState, SolutionState};
use crate::step_scripts::SCRIPT_TIME_MAX;

/// A step is announced this long before its entry runs.
const LEAD: SimDuration = SimDuration::from_secs(1);
/// A goal waits no longer for the commands of its own entry, which may never end.
const START_TIME_MAX: SimDuration = SimDuration::from_secs(10);

/// For whom a timeline waits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pacing {
    /// Only for its goals, as when a script drives the app.
    #[default]
    Free,
    /// Also before each step, until a person goes on.
    Guided,
    /// For nobody: it plays the solutions of its goals.
    Unattended,
}

/// How far the present step has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Phase {
    #[default]
    Coming,
    /// Its question is open.
    Announced,
    /// Its entry runs when its time has come.
    Released,
    Goal,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct TimedSteps {
    pacing: Pacing,
    phase: Phase,
    /// The time of the file at which the present step was announced.
    announced_at: SimDuration,
    /// When the solution of the present goal was last seen running.
    solving_at: SimTime,
    /// When a goal was first left to a person.
    handed_over_at: Option<SimTime>,
}

/// The cues of a step, by their indices.
#[derive(Clone, Copy)]
struct StepCues {
    first: usize,
    goal: Option<usize>,
    /// The times of the file.
    announced_at: SimDuration,
    at: SimDuration,
}

impl Lesson {
    /// Whether its steps are entries of its timeline.
    #[must_use]
    pub fn is_timed(&self) -> bool {
        self.scenario.spec().is_narrated()
    }

    #[must_use]
    pub fn pacing(&self) -> Pacing {
        self.timed.pacing
    }

    pub(crate) fn set_pacing(&mut self, pacing: Pacing) {
        self.timed.pacing = pacing;
    }

    /// The step on the screen. `None` before the first is announced.
    #[must_use]
    pub fn told_step(&self) -> Option<usize> {
        let step = self.shown.min(self.steps.len() - 1);
        (self.is_timed() && self.steps[step].began_at.is_some()).then_some(step)
    }

    /// Whether the timeline stands still until the user [continues](crate::LessonAction::Continue).
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        self.timed.phase == Phase::Announced
            && self.timed.pacing == Pacing::Guided
            && !self.is_skipping()
    }

    /// The step whose goal the timeline waits for.
    #[must_use]
    pub fn awaited_goal(&self) -> Option<usize> {
        (self.timed.phase == Phase::Goal).then_some(self.current)
    }

    /// Whether the timeline waits for a goal, or will.
    #[must_use]
    pub fn has_goal_ahead(&self) -> bool {
        self.is_timed() && self.goals().any(|(step, ..)| step >= self.current)
    }

    /// From this instant on, the run depends on how and when a person has solved a goal.
    #[must_use]
    pub fn handed_over_at(&self) -> Option<SimTime> {
        self.timed.handed_over_at
    }

    /// The observation that announces the next step, unless the timeline waits for something else.
    #[must_use]
    pub fn next_announcement(&self) -> Option<SimTime> {
        let cues = self.cues_of(self.current).filter(|_| self.timed.phase == Phase::Coming)?;
        let due = (cues.announced_at + self.schedule.paused_for()).as_micros();
        Some(self.arrived_at() + OBSERVE_INTERVAL * due.div_ceil(OBSERVE_INTERVAL.as_micros()))
    }

    /// Whether this step has been announced, and its entry has not run yet.
    pub(crate) fn is_asking(&self, step: usize) -> bool {
        self.timed.phase == Phase::Announced && step == self.current && step == self.shown
    }

    /// Whether all that belongs to this step has happened: the next one has been announced.
    pub(crate) fn has_result(&self, step: usize) -> bool {
        let has_goal = self.scenario.spec().steps[step].goal.is_some();
        let has_next_begun = self.steps.get(step + 1).is_some_and(|next| next.began_at.is_some());
        has_next_begun || has_goal && step < self.current || self.is_finished()
    }

    /// Leaves the answer to the last question, or else lets the step that waits run.
    pub(crate) fn go_on(&mut self) -> bool {
        if self.timed.phase != Phase::Announced {
            return false;
        }
        if self.is_behind() {
            self.show_present_step();
        } else {
            self.timed.phase = Phase::Released;
        }
        true
    }

    /// From now on the present goal earns no points.
    pub(crate) fn show_solution(&mut self) -> bool {
        let Some(step) = self.awaited_goal() else { return false };
        let state = &mut self.steps[step].solution;
        let is_new = *state == SolutionState::Hidden;
        if is_new {
            *state = SolutionState::Shown;
        }
        is_new
    }

    /// A step at the very start is announced before the first observation.
    pub(crate) fn begin_timeline(&mut self, now: SimTime) {
        if self.cues_of(0).is_some_and(|cues| cues.announced_at == SimDuration::ZERO) {
            self.announce(SimDuration::ZERO, now);
        }
    }

    /// Moves through the steps whose time has come, and returns where the timeline has to wait.
    pub(crate) fn follow_timeline(&mut self, cluster: &Cluster) -> Option<Halt> {
        let now = cluster.now();
        let clock = self.schedule.clock(now.since(self.arrived_at()));
        let frozen = |cues, at| Some(Halt { cues, clock: HaltedClock::Frozen(at) });

        loop {
            let cues = self.cues_of(self.current)?;
            let running = Some(Halt { cues: cues.first, clock: HaltedClock::Running });
            match (self.timed.phase, cues.goal) {
                (Phase::Coming, _) if clock < cues.announced_at => return running,
                (Phase::Coming, _) => self.announce(clock.min(cues.at), now),
                (Phase::Announced, _) if self.is_waiting() => {
                    return frozen(cues.first, self.timed.announced_at);
                }
                (Phase::Announced | Phase::Released, _) if clock < cues.at => return running,
                (Phase::Announced, _) => {
                    (self.shown, self.timed.phase) = (self.current, Phase::Released);
                }
                (_, None) => self.complete_timed_step(now),
                (Phase::Released, Some(goal)) => {
                    if goal == cues.first || !self.is_entry_starting(cues.first, cluster) {
                        self.open_goal(cluster);
                    }
                    return frozen(goal, cues.at);
                }
                (Phase::Goal, Some(goal)) => {
                    if !self.follow_goal(goal, cluster) {
                        let is_played = self.schedule.solution(goal).is_some();
                        return frozen(goal + usize::from(is_played), cues.at);
                    }
                }
            }
        }
    }

    fn cues_of(&self, step: usize) -> Option<StepCues> {
        let cues = self.schedule.cues();
        let first = cues.iter().position(|cue| cue.step == Some(step))?;
        let goal = cues.iter().position(|cue| cue.goal == Some(step));
        let at = cues[first].at;

        // It comes after the entry before it has begun, and at an observation.
        let gap = at.saturating_sub(cues[..first].last().map_or(SimDuration::ZERO, |cue| cue.at));
        let lead = if self.starts_by_itself(step) { SimDuration::ZERO } else { LEAD.min(gap / 2) };
        let observations = at.saturating_sub(lead).as_micros() / OBSERVE_INTERVAL.as_micros();
        Some(StepCues { first, goal, announced_at: OBSERVE_INTERVAL * observations, at })
    }

    /// Whether the step only sets a goal, so that there is nothing to wait for before it.
    fn starts_by_itself(&self, step: usize) -> bool {
        let spec = self.scenario.spec();
        let step = &spec.steps[step];
        let has_deed = step.entry.is_some_and(|entry| spec.timeline[entry].has_deed());
        step.goal.is_some() && step.predict.is_none() && !has_deed
    }

    fn announce(&mut self, clock: SimDuration, now: SimTime) {
        (self.timed.phase, self.timed.announced_at) = (Phase::Announced, clock);
        self.steps[self.current].began_at = Some(now);

        // The step before stays on the screen until the answer to its question has been read.
        let has_answer = self.scenario.spec().steps[self.shown].predict.is_some();
        if !(self.is_behind() && has_answer && self.is_waiting()) {
            self.show_present_step();
        }
    }

    fn show_present_step(&mut self) {
        self.shown = self.current;
        if self.starts_by_itself(self.current) {
            self.timed.phase = Phase::Released;
        }
    }

    fn is_entry_starting(&self, cue: usize, cluster: &Cluster) -> bool {
        let running_for = cluster.now().since(self.arrived_at() + self.schedule.time_of(cue));
        running_for < SCRIPT_TIME_MAX
            && self.schedule.is_starting(cue, running_for < START_TIME_MAX, cluster)
    }

    fn open_goal(&mut self, cluster: &Cluster) {
        self.timed.phase = Phase::Goal;
        self.begin_step(cluster.now());
        if self.timed.pacing != Pacing::Unattended {
            self.timed.handed_over_at.get_or_insert(cluster.now());
        }
    }

    /// Returns whether the step is over. `cue` is that of the goal.
    fn follow_goal(&mut self, cue: usize, cluster: &Cluster) -> bool {
        let (step, now) = (self.current, cluster.now());
        if self.steps[step].solution != SolutionState::Running
            && let Some(commands) = self.solution_to_play()
        {
            self.schedule.play_solution(cue, commands);
            (self.steps[step].solution, self.timed.solving_at) = (SolutionState::Running, now);
            return false;
        }

        self.check_always(step..step + 1, cluster);
        if self.check_goal(cluster) {
            return true;
        }
        self.watch_unmet(step, cluster);
        self.evaluate_hint_conditions(cluster);
        if self.steps[step].solution != SolutionState::Running {
            return false;
        }

        // A solution that does not work must not keep the timeline waiting for ever.
        let running_for = now.since(self.arrived_at() + self.schedule.time_of(cue));
        if self.schedule.is_running(cue, cluster) && running_for < SCRIPT_TIME_MAX {
            self.timed.solving_at = now;
        }
        let is_hopeless = match self.steps[step].goal {
            GoalState::Missed { .. } => true,
            GoalState::Holding { .. } => false,
            _ => now.since(self.timed.solving_at) >= SCRIPT_TIME_MAX,
        };
        if is_hopeless {
            self.steps[step].solution = SolutionState::Failed;
            self.complete_timed_step(now);
        }
        is_hopeless
    }

    fn solution_to_play(&self) -> Option<Vec<String>> {
        if self.is_skipping() {
            return Some(self.scripts.catch_up().commands(self.current));
        }
        let written = self.step()?.solution.iter().filter(|entry| is_needed(entry));
        (self.timed.pacing == Pacing::Unattended).then(|| written.cloned().collect())
    }

    /// A goal counts as skipped unless the user has reached it without seeing the solution.
    pub(crate) fn complete_timed_step(&mut self, now: SimTime) {
        let state = &mut self.steps[self.current];
        match state.solution {
            SolutionState::Hidden => state.goal = GoalState::Reached { at: now },
            SolutionState::Shown | SolutionState::Running | SolutionState::Worked => {
                (state.goal, state.solution) = (GoalState::Open, SolutionState::Worked);
                self.skipped.push(self.current);
            }
            SolutionState::Failed => self.skipped.push(self.current),
        }
        self.current += 1;
        self.timed.phase = Phase::Coming;
    }
}
