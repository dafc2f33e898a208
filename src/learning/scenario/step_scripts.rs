//! The scripts that a lesson runs for its steps: the `setup` of each one that the learner arrives
//! at, and the solution of each one that is [skipped](crate::Run::catch_up).
//!
//! **Invariants.** One script runs at a time, in the order of the steps. No goal is checked before
//! its step is set up. A setup that fails is tried again until it succeeds or its step is skipped.

use std::sync::Arc;

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime};

use crate::catch_up::CatchUp;
use crate::failure::{Progress, Script, Starter};
use crate::lesson::Lesson;
use crate::script::AS_ADMINISTRATOR;
use crate::step_progress::GoalState;
use crate::timeline::to_script;

/// The lesson waits no longer for one script, or for the goal of a step that is skipped.
pub const SCRIPT_TIME_MAX: SimDuration = SimDuration::from_secs(600);
/// Between the numbers of the scripts of pages, and those of failures.
const FIRST_SCRIPT: u64 = 3 << 41;
const RETRY_INTERVAL: SimDuration = SimDuration::from_secs(5);
/// A setup prints this before each of its entries.
const ENTRY_BEGINS: &str = "podlab-entry-begins";

#[derive(Clone, Debug, Default)]
pub(crate) struct StepScripts {
    /// The steps before this one have no setup that is still to start.
    next_setup: usize,
    running: Option<Running>,
    /// It stays while the setup is tried again.
    failed: Option<FailedSetup>,
    started: u64,
    last_ended_at: SimTime,
    catch_up: Arc<CatchUp>,
    /// The last step whose solution was started.
    solved: Option<usize>,
    /// What has gone wrong, in words for the author.
    troubles: Vec<String>,
}

#[derive(Clone, Debug)]
struct FailedSetup {
    step: usize,
    /// The entries before this one have had their effect.
    entry: usize,
    error: String,
}

#[derive(Clone, Debug)]
struct Running {
    job: Job,
    number: u64,
    since: SimTime,
    /// The failures of the lab that it causes are scripts too, from this number on.
    first_failure: u64,
    /// The entry of a setup that ran at the last observation.
    entry: usize,
    /// For each of those failures, the entry that has caused it.
    failure_entries: Vec<usize>,
}

enum Outcome {
    Done,
    Failed { entry: usize, error: String },
    TooLong,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Job {
    Setup(usize),
    Solution(usize),
}

/// Whether the present step is still being set up, or is one that is skipped. A setup that has
/// failed is nothing to wait for, since it may need a repair.
#[must_use]
pub fn is_busy(lesson: &Lesson) -> bool {
    lesson.is_skipping() || lesson.is_goal_held_back() && lesson.scripts.failed.is_none()
}

/// Why the present step cannot be set up yet.
#[must_use]
pub fn setup_error(lesson: &Lesson) -> Option<&str> {
    lesson.scripts.failed.as_ref().map(|failed| failed.error.as_str())
}

/// The setups that have failed, and the skipped steps that their solutions have not solved.
#[must_use]
pub fn troubles(lesson: &Lesson) -> &[String] {
    &lesson.scripts.troubles
}

impl StepScripts {
    pub(crate) fn catch_up(&self) -> &CatchUp {
        &self.catch_up
    }

    fn start(&mut self, job: Job, text: String, cluster: &Cluster) -> Input {
        let number = FIRST_SCRIPT + self.started;
        let first_failure = Script::next_number(cluster, Starter::Scenario);
        self.started += 1;
        self.running = Some(Running {
            job,
            number,
            since: cluster.now(),
            first_failure,
            entry: 0,
            failure_entries: Vec::new(),
        });
        Input::Script(ScriptInput { number, text, ..ScriptInput::default() })
    }
}

impl Running {
    fn follow(&mut self, cluster: &Cluster) {
        // `fault` waits for an observation, so a new failure is of the entry that the last one saw.
        let failures = Script::next_number(cluster, Starter::Scenario) - self.first_failure;
        self.failure_entries.resize(failures as usize, self.entry);

        if let Some(script) = cluster.workstation().script(self.number) {
            let output = String::from_utf8_lossy(script.output());
            // `set -x` prints each `echo` too.
            let marks =
                output.lines().filter(|it| it.ends_with(ENTRY_BEGINS) && !it.starts_with('+'));
            self.entry = marks.count().saturating_sub(1);
        }
    }

    /// `None` until it has ended.
    fn outcome(&self, cluster: &Cluster) -> Option<Outcome> {
        if cluster.now().since(self.since) >= SCRIPT_TIME_MAX {
            return Some(Outcome::TooLong);
        }

        let mut first_error = None;
        let failures = (self.first_failure..).zip(self.failure_entries.iter().copied());
        for (number, entry) in failures.chain([(self.number, self.entry)]) {
            match Progress::of(cluster, number) {
                Progress::Preparing | Progress::Running => return None,
                Progress::Refused(mut error) => {
                    if error.ends_with(ENTRY_BEGINS) {
                        error = format!("its entry {} ends with an error", entry + 1);
                    }
                    first_error.get_or_insert(Outcome::Failed { entry, error });
                }
                // A failure's check fails because of the failure.
                Progress::Done | Progress::CheckFailed(_) => {}
            }
        }
        Some(first_error.unwrap_or(Outcome::Done))
    }
}

/// Whether later entries may need what this one leaves in the shell, such as a variable.
fn prepares_shell(entry: &str) -> bool {
    let mut first_words = entry.split(['\n', ';']).filter_map(|it| it.split_whitespace().next());
    first_words.any(|word| {
        matches!(word, "export" | "cd" | "set" | "source" | "." | "function")
            || word.contains("()")
            || word.contains('=') && !word.starts_with('-')
    })
}

impl Lesson {
    pub(crate) fn begin_catch_up(&mut self, catch_up: CatchUp) {
        // A timeline goes on after its last step, so that can be skipped too.
        let end = self.steps.len() + usize::from(self.is_timed());
        if CatchUp::is_possible_in(&self.scenario)
            && (self.current + 1..end).contains(&catch_up.step())
        {
            self.scripts.catch_up = Arc::new(catch_up);
            if !self.is_timed() {
                self.shown = self.current;
            }
            self.waiver.grant();
        }
    }

    pub(crate) fn is_skipping(&self) -> bool {
        self.current < self.scripts.catch_up.step()
    }

    pub(crate) fn is_goal_held_back(&self) -> bool {
        // A goal may hold for only a moment of its own solution.
        let own_solution = Job::Solution(self.current);
        self.first_open_setup(self.current).is_some()
            || self.scripts.failed.is_some()
            || self.scripts.running.as_ref().is_some_and(|running| running.job != own_solution)
            || self.is_skipping() && self.scripts.solved != Some(self.current)
    }

    fn first_open_setup(&self, last_step: usize) -> Option<usize> {
        let steps = &self.scenario.spec().steps;
        (self.scripts.next_setup..=last_step)
            .find(|step| steps.get(*step).is_some_and(|it| !it.setup.is_empty()))
    }

    /// Notices the end of the script that runs.
    pub(crate) fn follow_step_script(&mut self, cluster: &Cluster) {
        let Some(running) = &mut self.scripts.running else { return };
        running.follow(cluster);
        let Some(outcome) = running.outcome(cluster) else { return };
        let job = running.job;
        self.scripts.running = None;
        self.scripts.last_ended_at = cluster.now();
        self.tries.forget();

        // The time of `within` is the learner's.
        if let Some(state) = self.steps.get_mut(self.current) {
            state.began_at = Some(cluster.now());
        }
        if let Job::Setup(step) = job {
            self.end_setup(step, outcome);
        }
    }

    fn end_setup(&mut self, step: usize, outcome: Outcome) {
        let earlier = self.scripts.failed.take();
        let error = match outcome {
            Outcome::Done => return,
            Outcome::TooLong => format!("it did not finish within {SCRIPT_TIME_MAX}"),
            Outcome::Failed { entry, error } => {
                let entry = earlier.as_ref().map_or(entry, |earlier| earlier.entry.max(entry));
                self.scripts.failed = Some(FailedSetup { step, entry, error: error.clone() });
                error
            }
        };

        if earlier.is_none() {
            let place = self.scenario.place(&format!("/spec/steps/{step}/setup"));
            self.scripts.troubles.push(format!("{place}: this setup failed: {error}"));
        }
    }

    /// The script that is due, if one is.
    pub(crate) fn next_step_script(&mut self, cluster: &Cluster) -> Option<Input> {
        // The schedule plays the solutions of a timeline.
        if self.scripts.running.is_some() || self.is_timed() {
            return None;
        }

        if self.is_skipping() || self.step().is_none() {
            self.scripts.failed = None;
        }
        if let Some(FailedSetup { step, entry, .. }) = self.scripts.failed {
            if cluster.now().since(self.scripts.last_ended_at) < RETRY_INTERVAL {
                return None;
            }
            return Some(self.start_setup(step, entry, cluster));
        }

        // An author's script has no screen that could lag behind.
        let arrived_at = if self.words.is_scripted { self.current } else { self.shown };
        if let Some(step) = self.first_open_setup(arrived_at) {
            self.scripts.next_setup = step + 1;
            return Some(self.start_setup(step, 0, cluster));
        }

        let step = self.current;
        let solution = self.scripts.catch_up.script(step)?;
        if self.scripts.solved.replace(step) != Some(step) {
            return Some(self.scripts.start(Job::Solution(step), solution, cluster));
        }
        self.leave_if_hopeless(cluster.now());
        None
    }

    fn start_setup(&mut self, step: usize, first_entry: usize, cluster: &Cluster) -> Input {
        let mark = format!("echo {ENTRY_BEGINS}");
        let mut entries = Vec::new();
        for (index, entry) in self.scenario.spec().steps[step].setup.iter().enumerate() {
            entries.push(&mark);
            if index >= first_entry || prepares_shell(entry) {
                entries.push(entry);
            }
        }

        let text = format!("{AS_ADMINISTRATOR}; set -e{}", to_script(entries, &self.scenario));
        self.observed.step_began_at = cluster.now();
        self.scripts.start(Job::Setup(step), text, cluster)
    }

    /// A skipped step whose goal does not come must not keep the learner from the class.
    fn leave_if_hopeless(&mut self, now: SimTime) {
        let is_lost = matches!(self.steps[self.current].goal, GoalState::Missed { .. });
        if is_lost || now.since(self.scripts.last_ended_at) >= SCRIPT_TIME_MAX {
            let place = self.scenario.place(&format!("/spec/steps/{}/solution", self.current));
            self.scripts
                .troubles
                .push(format!("{place}: this step's solution did not reach its goal"));
        } else if !self.awaits_reading() {
            return;
        }
        self.complete_step(now);
    }
}
