//! Runs a scenario without a user interface: executes commands and records their output.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_cluster::{Cluster, Input, SpecError};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::Meta;

use super::command::{Command, expand_pods};
use super::lesson::Lesson;
use super::lesson_action::LessonAction;
use super::scenario::Scenario;
use super::step_progress::GoalState;

const OBSERVE_INTERVAL: SimDuration = SimDuration::from_millis(100);
const COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(120);

/// A scenario that runs without a user interface, driven by commands.
#[derive(Clone)]
pub struct Run {
    scenario: Arc<Scenario>,
    cluster: Cluster,
    lesson: Lesson,
    files: Arc<BTreeMap<String, String>>,
    next_invocation: u64,
    transcript: Vec<TranscriptEntry>,
    /// For each step that has begun: whether its goal was true at once.
    held_at_start: Vec<bool>,
    /// Why faults of the timeline found no target.
    missed_faults: Vec<String>,
    timeline_commands: Vec<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TranscriptEntry {
    /// When the command was started.
    pub at: SimTime,
    pub command: String,
    pub output: String,
    /// The exit code; 0 for commands that have none.
    pub code: i32,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RunError {
    #[error(transparent)]
    Cluster(#[from] SpecError),
    #[error("the cluster refuses an object of the scenario: {0}")]
    Manifest(String),
    #[error("`{command}`: {message}")]
    Command { command: String, message: String },
}

impl Run {
    /// Builds the cluster, applies the scenario's objects, waits until the cluster has settled, and
    /// begins the lesson.
    ///
    /// # Errors
    /// When the cluster cannot be built or refuses an object.
    pub fn open(scenario: Arc<Scenario>, seed: u64) -> Result<Self, RunError> {
        let mut cluster = scenario.boot(seed)?;
        if let Some(refusal) = scenario.settle(&mut cluster) {
            return Err(RunError::Manifest(refusal));
        }

        let lesson = Lesson::begin(Arc::clone(&scenario), &cluster);
        let files = Arc::new(scenario.files().clone());
        let mut run = Self {
            scenario,
            cluster,
            lesson,
            files,
            next_invocation: 1,
            transcript: Vec::new(),
            held_at_start: Vec::new(),
            missed_faults: Vec::new(),
            timeline_commands: Vec::new(),
        };
        run.observe();
        Ok(run)
    }

    #[must_use]
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    #[must_use]
    pub fn transcript(&self) -> &[TranscriptEntry] {
        &self.transcript
    }

    /// Parses and runs commands, one after another.
    ///
    /// # Errors
    /// At the first one that cannot be read; what came before has been done.
    pub fn run_all<'l>(
        &mut self,
        lines: impl IntoIterator<Item = &'l String>,
    ) -> Result<(), RunError> {
        for line in lines {
            let command = Command::parse(line).map_err(|message| RunError::Command {
                command: line.trim().to_owned(),
                message,
            })?;
            self.run(&command);
        }
        Ok(())
    }

    /// Runs one command to its end.
    pub fn run(&mut self, command: &Command) {
        let at = self.cluster.now();
        let (code, output) = self.execute(command);
        self.transcript.push(TranscriptEntry { at, command: command.to_string(), output, code });
    }

    fn execute(&mut self, command: &Command) -> (i32, String) {
        match command {
            Command::Kubectl(line) => return self.kubectl(line),
            Command::Wait(span) => self.run_for(*span),
            Command::WaitGoal(span) => {
                let step = self.lesson.current();
                self.run_while(*span, |run| {
                    run.lesson.current() == step && !run.lesson.is_solved()
                });
                if self.lesson.current() == step && !self.lesson.is_solved() {
                    return (1, "the goal was not reached\n".into());
                }
            }
            Command::Answer(option) => {
                if !self.perform(LessonAction::Answer(*option)) {
                    return (1, "there is no question with that option here\n".into());
                }
            }
            Command::Hint => {
                if !self.perform(LessonAction::Hint) {
                    return (1, "there is no hint left\n".into());
                }
            }
            Command::Next => {
                self.perform(LessonAction::Advance);
            }
            Command::Fault(fault) => {
                // A fault without a target fails the command, instead of doing nothing.
                if let Err(error) = self.cluster.preview(fault) {
                    return (1, format!("{error}\n"));
                }
                self.cluster.submit(Input::Fault(fault.clone()));
                self.run_for(OBSERVE_INTERVAL);
            }
            Command::Write { name, text } => {
                Arc::make_mut(&mut self.files).insert(name.clone(), text.clone());
            }
        }
        (0, String::new())
    }

    fn kubectl(&mut self, line: &str) -> (i32, String) {
        let expanded = expand_pods(line, |reference| {
            let pod = self.cluster.find_pod(reference).map_err(|error| error.to_string())?;
            Ok(pod.metadata.name().to_owned())
        });
        let line = match expanded {
            Ok(line) => line,
            Err(message) => return (1, message + "\n"),
        };

        let invocation = self.next_invocation;
        self.next_invocation += 1;
        let files = Arc::clone(&self.files);
        self.cluster.submit(Input::Kubectl { invocation, line, files, stdin: None });

        // The command runs until it exits or opens an editor.
        let runs = |run: &Self| run.cluster.outcome_of(invocation).is_none();

        self.run_while(COMMAND_TIME_MAX, |run| runs(run) && !run.is_editing(invocation));
        if self.is_editing(invocation) {
            // A script has no editor, so the edit is cancelled.
            self.cluster.submit(Input::Edited { invocation, text: None });
            self.run_while(COMMAND_TIME_MAX, runs);
        }
        // Commands such as `get -w` never end by themselves.
        if runs(self) {
            self.cluster.submit(Input::Interrupt { invocation });
            self.run_while(COMMAND_TIME_MAX, runs);
        }

        for (name, text) in self.cluster.take_written() {
            Arc::make_mut(&mut self.files).insert(name, text);
        }
        self.cluster
            .outcome_of(invocation)
            .map_or((1, String::new()), |(code, output)| (code, output.to_owned()))
    }

    fn is_editing(&self, invocation: u64) -> bool {
        self.cluster.invocation(invocation).is_some_and(|running| running.editing().is_some())
    }

    pub fn perform(&mut self, action: LessonAction) -> bool {
        let changed = self.lesson.act(action, self.cluster.now());
        if changed {
            self.cluster.submit(action.to_input());
        }
        self.observe();
        changed
    }

    pub fn run_for(&mut self, span: SimDuration) {
        self.run_while(span, |_| true);
    }

    /// Runs until the lesson is solved or lost, or `time_limit` has passed; returns whether it is
    /// solved.
    pub fn run_until_solved(&mut self, time_limit: SimDuration) -> bool {
        self.run_while(time_limit, |run| !run.lesson.is_solved() && !run.lesson.is_lost());
        self.lesson.is_solved()
    }

    pub(super) fn held_from_the_start(&self, step: usize) -> bool {
        self.held_at_start.get(step) == Some(&true)
    }

    /// The faults and commands of the timeline that had no effect; nobody else sees their errors.
    pub(super) fn timeline_failures(&self) -> Vec<String> {
        let commands =
            self.timeline_commands.iter().filter_map(|number| self.cluster.invocation(*number));
        let failed = commands.filter(|command| command.exit_code().is_some_and(|code| code != 0));
        let failed = failed.map(|command| {
            format!("the timeline's `{}` failed: {}", command.line(), command.output().trim())
        });
        self.missed_faults.iter().cloned().chain(failed).collect()
    }

    fn note_new_steps(&mut self) {
        let begun = self
            .lesson
            .steps()
            .iter()
            .take(self.lesson.current() + 1)
            .skip(self.held_at_start.len());
        for step in begun {
            let holds = matches!(step.goal, GoalState::Holding { .. } | GoalState::Reached { .. });
            self.held_at_start.push(holds);
        }
    }

    fn run_while(&mut self, time_limit: SimDuration, condition: impl Fn(&Self) -> bool) {
        let end = self.cluster.now() + time_limit;
        while self.cluster.now() < end && condition(self) {
            let next = (self.cluster.now() + OBSERVE_INTERVAL).min(end);
            self.cluster.run_until(next);
            self.observe();
        }
    }

    /// Evaluates the lesson. Steps without a goal count as read at once.
    fn observe(&mut self) {
        // Finishing a step begins the next, whose goal may hold already.
        loop {
            for input in self.lesson.observe(&self.cluster) {
                if let Input::Fault(fault) = &input
                    && let Err(error) = self.cluster.preview(fault)
                {
                    self.missed_faults
                        .push(format!("the timeline's {} did nothing: {error}", fault.name()));
                }
                if let Input::Kubectl { invocation, .. } = &input {
                    self.timeline_commands.push(*invocation);
                }
                self.cluster.submit(input);
            }

            self.note_new_steps();
            let now = self.cluster.now();
            if !self.lesson.act(LessonAction::Advance, now) {
                return;
            }
        }
    }
}
