//! Runs a scenario without a user interface: executes commands and records their output.
//!
//! Reading order: this file, `shell` (the entries of a solution), `script` (`podlab sh --in`).

mod script;
mod shell;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use podlab_cluster::{Cluster, Input, SpecError};
use podlab_engine::{SimDuration, SimTime};

use super::command::Command;
use super::lesson::Lesson;
use super::lesson_action::LessonAction;
use super::scenario::Scenario;
use super::script::ScriptReader;
use super::step_progress::GoalState;
use super::text::Language;
use super::words::{self, Answerer, Word};
use shell::Shell;

const OBSERVE_INTERVAL: SimDuration = SimDuration::from_millis(100);

/// A scenario that runs without a user interface, driven by commands.
#[derive(Clone)]
pub struct Run {
    scenario: Arc<Scenario>,
    cluster: Cluster,
    lesson: Lesson,
    reader: ScriptReader,
    shell: Shell,
    /// Whether `hint` prints the hint, which elsewhere the story shows.
    prints_hints: bool,
    /// Whether the caller replies to the word `why`, which needs texts that this crate has not.
    caller_explains: bool,
    transcript: Vec<TranscriptEntry>,
    /// For each step that has begun: whether its goal was true at once.
    held_at_start: Vec<bool>,
    /// Why faults of the timeline found no target.
    missed_faults: Vec<String>,
    timeline_commands: Vec<u64>,
    /// The number and the text of each script that the timeline has started.
    timeline_scripts: Vec<(u64, String)>,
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

        let mut lesson = Lesson::begin(Arc::clone(&scenario), &cluster);
        lesson.words.is_scripted = true;
        let mut run = Self {
            reader: ScriptReader::of(&scenario),
            scenario,
            cluster,
            lesson,
            shell: Shell::default(),
            prints_hints: false,
            caller_explains: false,
            transcript: Vec::new(),
            held_at_start: Vec::new(),
            missed_faults: Vec::new(),
            timeline_commands: Vec::new(),
            timeline_scripts: Vec::new(),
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
            let command = self.reader.read_entry(line).map_err(|error| RunError::Command {
                command: line.trim().to_owned(),
                message: error.message,
            })?;
            self.run(&command);
        }
        Ok(())
    }

    /// Reads a command as if it ran, so that the following ones mean what they would mean after it.
    pub(super) fn skip(&mut self, line: &str) -> Option<Command> {
        self.reader.read_entry(line).ok()
    }

    /// Runs one command to its end. All commands share one shell, and none runs once that has
    /// exited, by `exit` or `set -e`.
    pub fn run(&mut self, command: &Command) {
        if self.shell.has_exited {
            return;
        }

        let at = self.cluster.now();
        let (code, output) = self.execute(command);
        self.shell.status = code;
        self.transcript.push(TranscriptEntry { at, command: command.to_string(), output, code });
    }

    fn execute(&mut self, command: &Command) -> (i32, String) {
        self.shell.is_customised |= matches!(command, Command::Shell(_));

        // A word needs no process while nothing can have changed the shell's folder or options.
        // It then takes no time of its own.
        match command {
            _ if self.shell.is_customised => return self.run_in_shell(command),
            Command::Kubectl(_) | Command::Shell(_) => return self.run_in_shell(command),
            Command::Wait(span) => self.run_for(*span),
            Command::WaitGoal(span) => {
                let step = self.lesson.current();
                self.run_while(*span, |run| {
                    run.lesson.current() == step && !run.lesson.is_solved()
                });
                if self.lesson.current() == step && !self.lesson.is_solved() {
                    return (1, format!("{}\n", words::NOT_REACHED));
                }
            }
            Command::Answer(option) => {
                if !self.perform(LessonAction::Answer(*option)) {
                    return (1, format!("{}\n", words::NO_OPTION));
                }
            }
            Command::Hint => {
                if !self.perform(LessonAction::Hint) {
                    return (1, format!("{}\n", words::NO_HINT));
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
                if let Err(error) = self.cluster.write_workstation_file(name, text.clone().into()) {
                    return (1, format!("write: {name}: {error}\n"));
                }
            }
        }
        (0, String::new())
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

        let failed_scripts = self.timeline_scripts.iter().filter_map(|(number, text)| {
            let script = self.cluster.workstation().script(*number)?;
            script.exit_code().filter(|code| *code != 0)?;
            let output = String::from_utf8_lossy(script.output());
            Some(format!("the timeline's `{text}` failed: {}", output.trim()))
        });
        self.missed_faults.iter().cloned().chain(failed).chain(failed_scripts).collect()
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
        self.refuse_words_of_the_app();

        // Finishing a step begins the next, whose goal may hold already.
        loop {
            let mut hint = None;
            for mut input in self.lesson.observe(&self.cluster) {
                match &mut input {
                    Input::Note(_) => hint = self.apply_action(&input),
                    Input::WordReply(reply) => reply.text.extend(hint.take()),
                    _ => self.note_input(&input),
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

    /// Applies the action of a word; returns what the word is to print.
    fn apply_action(&mut self, input: &Input) -> Option<String> {
        self.lesson.apply_input(input, self.cluster.now());

        let is_hint = LessonAction::of_input(input) == Some(LessonAction::Hint);
        let hint = self.lesson.steps().get(self.lesson.current())?.hints.last()?;
        (is_hint && self.prints_hints)
            .then(|| format!("{}\n", hint.get(Language::English).trim_end()))
    }

    /// Keeps what [`Self::timeline_failures`] needs.
    fn note_input(&mut self, input: &Input) {
        match input {
            Input::Fault(fault) if let Err(error) = self.cluster.preview(fault) => {
                let name = fault.name();
                self.missed_faults.push(format!("the timeline's {name} did nothing: {error}"));
            }
            Input::Kubectl { invocation, .. } => self.timeline_commands.push(*invocation),
            Input::Script(script) => {
                let text = script.text.lines().skip(1).collect::<Vec<_>>().join("; ");
                self.timeline_scripts.push((script.number, text));
            }
            _ => {}
        }
    }

    fn refuse_words_of_the_app(&mut self) {
        let calls = self.cluster.workstation().calls();
        let of_face = calls.filter(|call| Answerer::of(call) == Answerer::Face);
        let refused = of_face.filter(|call| !(self.caller_explains && call.word == Word::Why));
        for reply in refused.map(words::not_available).collect::<Vec<_>>() {
            self.cluster.submit(reply);
        }
    }
}
