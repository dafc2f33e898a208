//! Runs a scenario without a user interface: executes commands and records their output.
//!
//! Reading order: this file, `shell` (the entries of a solution), `script` (`podlab sh --in`).

mod script;
mod shell;
#[cfg(test)]
mod tests;

use super::timed_steps::Pacing;
use std::sync::Arc;

use podlab_cluster::workstation::{WordCall, word_calls};
use podlab_cluster::{Cluster, Input, SpecError};
use podlab_engine::{SimDuration, SimTime};

use super::board;
use super::catch_up::CatchUp;
use super::command::Command;
use super::host;
use super::lesson::{Lesson, OBSERVE_INTERVAL};
use super::lesson_action::LessonAction;
use super::pages::PageKind;
use super::pages::test::SET_UP_TIME_MAX;
use super::scenario::Scenario;
use super::script::ScriptReader;
use super::step_progress::GoalState;
use super::step_scripts::{SCRIPT_TIME_MAX, is_busy};
use super::text::Language;
use super::timeline::TimelineWatch;
use super::words::{self, Answerer, Word};
pub use script::{advance_explaining, leave_downloads_to_caller, submit};
use shell::Shell;

/// Source: ssh(1), "EXIT STATUS".
const SSH_FAILED: i32 = 255;

/// A scenario that runs without a user interface, driven by commands.
#[derive(Clone)]
pub struct Run {
    scenario: Arc<Scenario>,
    cluster: Cluster,
    lesson: Lesson,
    reader: ScriptReader,
    shell: Shell,
    /// While the commands go to the host of a task: the shell of the base host.
    base_shell: Option<Shell>,
    /// Whether `hint` prints the hint, which elsewhere the story shows.
    prints_hints: bool,
    /// Whether the caller replies to the word `why`, which needs texts that this crate has not.
    caller_explains: bool,
    caller_downloads: bool,
    transcript: Vec<TranscriptEntry>,
    /// For each step that has begun: whether its goal was true at once.
    held_at_start: Vec<bool>,
    timeline: TimelineWatch,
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
    #[error("the scenario cannot be set up: {0}")]
    Manifest(String),
    #[error("`{command}`: {message}")]
    Command { command: String, message: String },
}

/// Tries the failures of the lesson's [board], and runs until that has ended.
pub fn check(run: &mut Run) {
    run.lesson.checks.ask();
    run.run_while(SCRIPT_TIME_MAX, |run| board::is_checking(&run.lesson));
}

/// The cluster of a scenario as it is before the learner arrives.
///
/// # Errors
/// As for [`Run::open`].
pub fn settled(scenario: &Scenario, seed: u64) -> Result<Cluster, RunError> {
    let mut cluster = scenario.boot(seed)?;
    match scenario.settle(&mut cluster) {
        Some(refusal) => Err(RunError::Manifest(refusal)),
        None => Ok(cluster),
    }
}

/// A run in a copy of that cluster, which begins after a delay.
#[must_use]
pub fn delayed(scenario: &Arc<Scenario>, settled: &Cluster, delay: SimDuration) -> Run {
    let mut cluster = settled.clone();
    if delay > SimDuration::ZERO {
        cluster.run_until(cluster.now() + delay);
    }
    Run::begin(Arc::clone(scenario), cluster)
}

impl Run {
    /// Builds the cluster, applies the scenario's objects, waits until the cluster has settled, and
    /// begins the lesson.
    ///
    /// # Errors
    /// When the cluster cannot be built or refuses an object.
    pub fn open(scenario: Arc<Scenario>, seed: u64) -> Result<Self, RunError> {
        let cluster = settled(&scenario, seed)?;
        Ok(Self::begin(scenario, cluster))
    }

    fn begin(scenario: Arc<Scenario>, cluster: Cluster) -> Self {
        let mut lesson = Lesson::begin(Arc::clone(&scenario), &cluster);
        lesson.words.is_scripted = true;
        lesson.set_pacing(Pacing::Unattended);
        let mut run = Self {
            reader: ScriptReader::of(&scenario),
            scenario,
            cluster,
            lesson,
            shell: Shell::default(),
            base_shell: None,
            prints_hints: false,
            caller_explains: false,
            caller_downloads: false,
            transcript: Vec::new(),
            held_at_start: Vec::new(),
            timeline: TimelineWatch::default(),
        };
        run.observe();
        run.pass_intro();
        run.wait_for_setups();
        run
    }

    fn wait_for_setups(&mut self) {
        let time_max = SCRIPT_TIME_MAX * self.lesson.steps().len() as u64;
        self.run_while(time_max, |run| is_busy(&run.lesson));
    }

    /// Takes a scenario in pages to its first step, with all that is set up for it.
    fn pass_intro(&mut self) {
        let Some(pages) = self.scenario.pages() else { return };
        let has_intro = pages.kind(0) == PageKind::Intro && pages.step_count() > 0;

        self.run_while(SET_UP_TIME_MAX, |run| run.lesson.is_setting_up());
        if has_intro {
            self.perform(LessonAction::Advance);
            self.run_while(SET_UP_TIME_MAX, |run| run.lesson.is_setting_up());
        }
    }

    #[must_use]
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    /// The cluster at whose workstation the commands run.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        self.lesson.front(&self.cluster)
    }

    fn cluster_mut(&mut self) -> &mut Cluster {
        self.lesson.front_mut(&mut self.cluster)
    }

    /// The scenario's own cluster, and those of the hosts that were entered.
    pub fn clusters(&self) -> impl Iterator<Item = &Cluster> {
        std::iter::once(&self.cluster).chain(self.lesson.hosts().map(|(_, host)| host.cluster()))
    }

    /// On the lesson's clock. The host of a task has another one.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.cluster.now()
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
    /// exited, by `exit` or `set -e`. `ssh HOST` begins another on the host of a task.
    pub fn run(&mut self, command: &Command) {
        if self.shell.has_exited {
            return;
        }

        self.wait_for_setups();
        let at = self.cluster.now();
        let (code, output) = self.execute(command);
        self.shell.status = code;
        self.wait_for_setups();
        self.transcript.push(TranscriptEntry { at, command: command.to_string(), output, code });

        if let Some(base) = self.base_shell.take_if(|_| self.shell.has_exited) {
            self.shell = base;
            self.lesson.log_out(self.cluster.now());
        }
    }

    /// Starts the host of every task, as logins that do nothing would.
    pub(super) fn enter_all_hosts(&mut self) -> Result<(), String> {
        let scenario = Arc::clone(&self.scenario);
        for (index, step) in scenario.spec().steps.iter().enumerate() {
            if step.host().is_some() {
                self.lesson.log_in(index, &self.cluster)?;
                self.lesson.log_out(self.cluster.now());
            }
        }
        Ok(())
    }

    fn log_in(&mut self, step: usize) -> (i32, String) {
        if let Err(error) = self.lesson.log_in(step, &self.cluster) {
            return (SSH_FAILED, error + "\n");
        }
        self.base_shell = Some(std::mem::take(&mut self.shell));
        (0, String::new())
    }

    fn execute(&mut self, command: &Command) -> (i32, String) {
        if let Command::Kubectl(line) = command
            && self.lesson.is_at_base()
            && let Some(step) = host::login_in(line).and_then(|it| self.scenario.step_of_host(it))
        {
            return self.log_in(step);
        }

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
                let in_exam = self.lesson.answer_in_turn(*option);
                if !self.perform(in_exam.unwrap_or(LessonAction::Answer(*option))) {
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
                if let Err(error) = self.cluster().preview(fault) {
                    return (1, format!("{error}\n"));
                }
                self.cluster_mut().submit(Input::Fault(fault.clone()));
                self.run_for(OBSERVE_INTERVAL);
            }
            Command::Write { name, text } => {
                let bytes = text.clone().into();
                if let Err(error) = self.cluster_mut().write_workstation_file(name, bytes) {
                    return (1, format!("write: {name}: {error}\n"));
                }
            }
        }
        (0, String::new())
    }

    pub(crate) fn perform(&mut self, action: LessonAction) -> bool {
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

    /// The faults and commands of the timelines that had no effect.
    pub(super) fn timeline_failures(&self) -> Vec<String> {
        let hosts =
            self.lesson.hosts().flat_map(|(_, host)| host.timeline.failures(host.cluster()));
        let own = self.lesson.schedule.impossible_failures();
        own.chain(self.timeline.failures(&self.cluster)).chain(hosts).collect()
    }

    fn note_new_steps(&mut self) {
        // The tasks of an assessment all begin at once.
        let count = match self.lesson.assessment() {
            Some(_) => usize::MAX,
            None => self.lesson.current() + usize::from(!self.lesson.is_goal_held_back()),
        };
        let begun = self.lesson.steps().iter().take(count).skip(self.held_at_start.len());
        for step in begun {
            let holds = matches!(step.goal, GoalState::Holding { .. } | GoalState::Reached { .. });
            self.held_at_start.push(holds);
        }
    }

    pub(super) fn run_while(&mut self, time_limit: SimDuration, condition: impl Fn(&Self) -> bool) {
        let end = self.cluster.now() + time_limit;
        while self.cluster.now() < end && condition(self) {
            let next = (self.cluster.now() + OBSERVE_INTERVAL).min(end);
            self.lesson.run_until(&mut self.cluster, next);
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
                    _ => self.timeline.note(&input, &self.cluster),
                }
                self.cluster.submit(input);
            }

            self.note_new_steps();
            let now = self.cluster.now();
            // A page starts scripts when it opens, so it waits for `next`.
            if self.scenario.pages().is_some()
                || self.lesson.is_timed()
                || is_busy(&self.lesson)
                || !self.lesson.act(LessonAction::Advance, now)
            {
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

    fn refuse_words_of_the_app(&mut self) {
        let calls = word_calls(self.cluster());
        let of_face = calls.filter(|call| words::answerer(call) == Answerer::Face);
        let is_for_caller = |call: &WordCall| {
            self.caller_explains && call.word == Word::Why
                || self.caller_downloads && call.word.is_download()
        };
        let refused = of_face.filter(|call| !is_for_caller(call));
        for reply in refused.map(words::not_available).collect::<Vec<_>>() {
            self.cluster_mut().submit(reply);
        }
    }

    /// Skips steps, and runs until the one after them is set up.
    pub fn catch_up(&mut self, way: &CatchUp) {
        self.lesson.begin_catch_up(way.clone());
        self.run_while(way.time_max(), |run| is_busy(&run.lesson));
    }
}
