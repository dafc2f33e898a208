//! A session: a scenario being played.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_cluster::{Cluster, ExceededLimit, Fault, FaultError, Input, SpecError};
use podlab_engine::journal::Entry;
use podlab_engine::{Journal, SimDuration, SimTime, SortedSet};
use podlab_scenario::{Lesson, LessonAction, Scenario, waiver};

use super::attempt::Witness;
use super::checkpoints::{Checkpoint, Checkpoints};
use super::note::Note;
use super::pace::Pace;
use super::releases::ReleaseHistory;
use super::teacher::Author;
use super::usage::UsageHistory;

/// While time is paused, a command still runs for up to this long, so that it can answer.
pub(super) const PAUSED_COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(2);
/// While time is paused, a key typed into a shell of a container is followed by this much simulated
/// time.
pub(super) const PAUSED_KEY_TIME: SimDuration = SimDuration::from_millis(50);
const OBSERVE_INTERVAL: SimDuration = SimDuration::from_millis(100);

/// The instants after `now`, up to `until`, at which the lesson is evaluated. They do not depend on
/// the length of frames, so that a replay reaches every goal at the same instant.
pub(super) fn observation_instants(
    arrived_at: SimTime,
    now: SimTime,
    until: SimTime,
) -> impl Iterator<Item = SimTime> {
    let [passed, last] =
        [now, until].map(|at| at.since(arrived_at).as_micros() / OBSERVE_INTERVAL.as_micros());
    (passed + 1..=last).map(move |number| arrived_at + OBSERVE_INTERVAL * number)
}

/// Tells apart the lines of history that rewinds and forks begin. On one branch the journal only
/// grows.
#[derive(Clone, Default)]
pub struct Branch(Arc<()>);

impl Branch {
    #[must_use]
    pub fn of(session: &Session) -> Self {
        session.branch.clone()
    }
}

impl PartialEq for Branch {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

/// A scenario being played: its cluster, its lesson, and the journal of all inputs.
#[derive(Clone)]
pub struct Session {
    pub(super) scenario: Arc<Scenario>,
    pub(super) seed: u64,
    pub(super) cluster: Cluster,
    pub(super) lesson: Lesson,
    pub(super) journal: Journal<Input>,
    pub(super) keeps_journal: bool,
    pub(super) branch: Branch,
    /// The indexes of the journal's entries that came from the scenario and not from the learner.
    pub(super) timeline_entries: SortedSet<usize>,
    pub(super) checkpoints: Checkpoints,
    pub(super) pace: Pace,
    pub(super) files: Arc<BTreeMap<String, String>>,
    /// `files` as they were when they were last compared with the workstation's copies.
    pub(super) copied_files: Arc<BTreeMap<String, String>>,
    pub(super) next_invocation: u64,
    pub(super) next_call: u64,
    /// The past state that is viewed, if any.
    pub(super) past: Option<Arc<Checkpoint>>,
    pub(super) bookmarks: Vec<(SimTime, String)>,
    pub(super) usage: UsageHistory,
    pub(super) releases: ReleaseHistory,
    /// The step whose host those two are about.
    pub(super) sampled_host: Option<usize>,
    pub(super) witness: Option<Arc<dyn Witness>>,
    /// In a class: who is at the keys.
    pub(super) author: Option<Author>,
}

/// Why a scenario cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum SessionError {
    /// Its cluster cannot be built.
    #[error(transparent)]
    Cluster(#[from] SpecError),
    /// The API server refused an object of the scenario, or its timeline failed before the arrival.
    #[error("the scenario cannot be set up: {0}")]
    Manifest(String),
}

impl Session {
    /// Builds the cluster, applies the scenario's objects and waits until it has settled.
    ///
    /// # Errors
    /// When the cluster cannot be built or refuses an object.
    pub fn open(scenario: Arc<Scenario>, seed: u64) -> Result<Self, SessionError> {
        let mut cluster = scenario.boot(seed)?;
        if let Some(refusal) = scenario.settle(&mut cluster) {
            return Err(SessionError::Manifest(refusal));
        }

        let lesson = Lesson::begin(Arc::clone(&scenario), &cluster);
        let files = Arc::new(scenario.files().clone());
        let mut session = Self {
            scenario,
            seed,
            cluster,
            lesson,
            journal: Journal::new(),
            keeps_journal: true,
            branch: Branch::default(),
            timeline_entries: SortedSet::new(),
            checkpoints: Checkpoints::default(),
            pace: Pace::default(),
            copied_files: Arc::clone(&files),
            files,
            next_invocation: 1,
            next_call: 0,
            past: None,
            bookmarks: Vec::new(),
            usage: UsageHistory::default(),
            releases: ReleaseHistory::default(),
            sampled_host: None,
            witness: None,
            author: None,
        };

        session.checkpoint();
        Ok(session)
    }

    #[must_use]
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The last of podlab's own limits that was met up to the present, even while the past is
    /// viewed.
    #[must_use]
    pub fn exceeded_limit(&self) -> Option<ExceededLimit> {
        self.front().exceeded_limit()
    }

    /// The lesson at the viewed instant.
    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        self.past.as_ref().map_or(&self.lesson, |past| &past.lesson)
    }

    /// The lesson at the present instant, even while the past is viewed.
    #[must_use]
    pub fn present_lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Switches to a scenario that differs only in texts and in the answers to its questions.
    pub fn set_texts(&mut self, scenario: Arc<Scenario>) {
        self.lesson.set_texts(&scenario);
        self.scenario = scenario;
    }

    /// Applies an action of the learner to the lesson.
    pub fn perform(&mut self, action: LessonAction) {
        // A hint depends on the cluster, and its step may have begun since time was paused.
        if action == LessonAction::Hint {
            self.observe_if_paused();
        }
        let was_waiting = self.lesson.is_waiting();
        self.submit(Note::Action(action).to_input());
        // An entry that is due at this very instant must not wait for the next observation.
        if was_waiting {
            self.observe_if_paused();
        }
    }

    /// Keeps the present step on the screen when its goal is reached. This is journalled, so that a
    /// rewind and a resumed attempt show the same step; the history of the cluster is unchanged.
    pub fn stay_at_step(&mut self) {
        if !self.lesson.stays() {
            self.submit(Note::Stay.to_input());
        }
    }

    /// The viewed instant: the present, or an instant of the past.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.own_cluster().now()
    }

    /// The present instant, even while the past is viewed.
    #[must_use]
    pub fn present(&self) -> SimTime {
        self.cluster.now()
    }

    #[must_use]
    pub fn arrived_at(&self) -> SimTime {
        self.lesson.arrived_at()
    }

    /// From the learner's arrival to the present.
    #[must_use]
    pub fn elapsed(&self) -> SimDuration {
        self.present().since(self.arrived_at())
    }

    #[must_use]
    pub fn journal(&self) -> &Journal<Input> {
        &self.journal
    }

    /// The journal without the inputs of the scenario's timeline.
    pub fn learner_inputs(&self) -> impl Iterator<Item = &Entry<Input>> {
        let entries = self.journal.entries().iter().enumerate();
        entries.filter(|(index, _)| !self.timeline_entries.contains(index)).map(|(_, entry)| entry)
    }

    /// The instants just before each action of the learner on the cluster, oldest first.
    pub fn learner_actions(&self) -> impl Iterator<Item = SimTime> {
        let mut line_began_at = None;
        let instants = self.learner_inputs().filter_map(move |entry| match &entry.input {
            // A line counts from its first key, so that a rewind leaves nothing of it at the prompt.
            Input::Keys { bytes, .. } => {
                line_began_at.get_or_insert(entry.at);
                line_began_at.take_if(|_| bytes.contains(&b'\r'))
            }
            // Keys in a container's shell count once per line.
            Input::Typed { bytes, .. } => bytes.contains(&b'\r').then_some(entry.at),
            Input::Note(_) | Input::TerminalSize { .. } | Input::WordReply(_) => None,
            _ => {
                line_began_at = None;
                Some(entry.at)
            }
        });
        instants.map(|at| at.saturating_sub(SimDuration::from_micros(1)))
    }

    #[must_use]
    pub fn usage(&self) -> &UsageHistory {
        &self.usage
    }

    #[must_use]
    pub fn releases(&self) -> &ReleaseHistory {
        &self.releases
    }

    #[must_use]
    pub fn pace(&self) -> &Pace {
        &self.pace
    }

    pub fn pace_mut(&mut self) -> &mut Pace {
        &mut self.pace
    }

    /// Runs a kubectl line; returns the number of the invocation, under which the cluster has its
    /// output. If time is paused, it runs on until the command has answered.
    pub fn kubectl(&mut self, line: &str) -> u64 {
        self.kubectl_with(line, None)
    }

    /// [`Session::kubectl`] with a standard input.
    pub(crate) fn kubectl_with(&mut self, line: &str, stdin: Option<String>) -> u64 {
        self.start(|invocation, files| Input::Kubectl {
            invocation,
            line: line.to_owned(),
            files,
            stdin,
        })
    }

    /// [`Session::kubectl`] with a terminal, so that `exec -it` can read keys.
    pub fn kubectl_at_terminal(&mut self, line: &str) -> u64 {
        let number = self.start(|invocation, files| Input::AtTerminal {
            invocation,
            line: line.to_owned(),
            files,
        });

        let has_terminal =
            self.front().invocation(number).is_some_and(|running| running.has_terminal());
        if has_terminal && self.pace.is_paused() {
            self.run_for(PAUSED_KEY_TIME);
        }
        number
    }

    fn start(&mut self, input: impl FnOnce(u64, Arc<BTreeMap<String, String>>) -> Input) -> u64 {
        let invocation = self.next_invocation;
        self.next_invocation += 1;
        self.submit(input(invocation, Arc::clone(&self.files)));
        if self.pace.is_paused() {
            self.run_until_done(invocation, PAUSED_COMMAND_TIME_MAX);
        }
        invocation
    }

    /// Sends keys to the terminal of a running kubectl.
    pub fn type_at_terminal(&mut self, invocation: u64, bytes: Vec<u8>) {
        self.submit(Input::Typed { invocation, bytes });
        if self.pace.is_paused() {
            self.run_for(PAUSED_KEY_TIME);
        }
    }

    /// Runs to the next instant at which anything is due.
    pub fn step(&mut self) {
        self.past = None;
        if let Some(at) = self.next_at() {
            self.advance(at);
        }
        self.observe_if_paused();
    }

    /// Ends the editor of `kubectl edit`; `None` leaves the text unchanged.
    pub fn finish_edit(&mut self, invocation: u64, text: Option<String>) {
        self.submit(Input::Edited { invocation, text });
        if self.pace.is_paused() {
            self.run_until_done(invocation, PAUSED_COMMAND_TIME_MAX);
        }
    }

    pub fn interrupt(&mut self, invocation: u64) {
        self.submit(Input::Interrupt { invocation });
        if self.pace.is_paused() {
            self.run_until_done(invocation, PAUSED_COMMAND_TIME_MAX);
        }
    }

    /// Injects a fault, or repairs one.
    ///
    /// # Errors
    /// When there is no such thing to break.
    pub fn fault(&mut self, fault: Fault) -> Result<(), FaultError> {
        self.check_fault(&fault)?;
        self.submit(Input::Fault(fault));
        Ok(())
    }

    pub(super) fn check_fault(&self, fault: &Fault) -> Result<(), FaultError> {
        match self.front().preview(fault) {
            // The power button of a server without power can be pressed. The trace says why nothing
            // happens.
            Err(FaultError::Hall(_)) if matches!(fault, Fault::NodeUp { .. }) => {}
            checked => _ = checked?,
        }
        Ok(())
    }

    /// Journals an input and gives it to the cluster. Ends the view of the past.
    pub fn submit(&mut self, input: Input) {
        self.begin_turn_for(&input);
        if matches!(input, Input::Keys { .. } | Input::TerminalSize { .. } | Input::Script(_)) {
            self.copy_files_to_workstation();
        }

        let may_act = match &input {
            Input::Keys { bytes, .. } => bytes.contains(&b'\r'),
            other => matches!(other, Input::Script(_) | Input::Fault(_)),
        };
        if may_act && self.checkpoints.is_due_before_action(self.cluster.now()) {
            self.checkpoint();
        }
        self.journal_and_apply(input);
    }

    pub(super) fn journal_and_apply(&mut self, input: Input) {
        self.past = None;
        let now = self.cluster.now();
        // An input comes after everything else that is due at its instant, in a replay too.
        self.lesson.run_until(&mut self.cluster, now);

        if self.keeps_journal {
            self.journal.push(now, input.clone());
        }
        self.tell_input(&input);

        match Note::of(&input) {
            Some(Note::Evaluate) => self.observe(),
            Some(Note::Stay) => self.lesson.stay(),
            Some(Note::Why) => podlab_scenario::teaching::note_why(&mut self.lesson),
            Some(Note::TeachersFault) => waiver::announce_teachers_fault(&mut self.lesson),
            Some(Note::Explore) => self.lesson.explore(now),
            Some(Note::Nano) => super::editor::set_nano(&mut self.cluster),
            Some(Note::Words) => super::app_words::apply(self.front_mut(), &input),
            Some(Note::Turn(_)) => {}
            _ => self.lesson.submit(&mut self.cluster, input),
        }
    }

    /// Runs until a command ends or `time_limit` has passed; returns whether it has ended.
    pub fn run_until_done(&mut self, invocation: u64, time_limit: SimDuration) -> bool {
        // Handles the input first, so that kubectl no longer waits for an editor that was just
        // closed.
        self.advance(self.cluster.now());

        let end = self.cluster.now() + time_limit;
        while !self
            .front()
            .invocation(invocation)
            .is_some_and(|running| running.is_waiting_or_finished())
        {
            let Some(at) = self.next_at().filter(|at| *at <= end) else {
                self.observe_if_paused();
                return false;
            };
            self.advance(at);
        }

        self.observe_if_paused();
        true
    }

    /// While time stands still no regular evaluation comes, but a goal that is reached has to show.
    pub(super) fn observe_if_paused(&mut self) {
        if self.pace.is_paused() {
            self.submit(Note::Evaluate.to_input());
        }
    }

    /// Advances by `wall_micros` of wall time at the session's pace; returns whether anything
    /// happened.
    pub fn tick(&mut self, wall_micros: u64) -> bool {
        let span = self.pace.advance(wall_micros);

        let before = self.front().steps();
        if span > SimDuration::ZERO && self.past.is_none() {
            self.run_until(self.cluster.now() + span);
        }
        self.front().steps() != before
    }

    pub fn run_for(&mut self, span: SimDuration) {
        self.run_until(self.cluster.now() + span);
    }

    /// Runs up to `until`; evaluates the lesson and makes checkpoints on the way.
    pub fn run_until(&mut self, until: SimTime) {
        self.past = None;
        if self.cluster.now() < until {
            self.advance(until);
            self.observe_if_paused();
        }
    }

    /// Runs until the next change of an object, at most ten minutes.
    pub fn step_event(&mut self) {
        self.past = None;
        let before = self.front().revision();
        let end = self.cluster.now() + SimDuration::from_secs(600);

        while self.front().revision() == before
            && let Some(at) = self.next_at().filter(|at| *at <= end)
        {
            self.advance(at);
        }
        self.observe_if_paused();
    }

    pub(super) fn advance(&mut self, until: SimTime) {
        for at in observation_instants(self.arrived_at(), self.cluster.now(), until) {
            self.tell_position(at);
            self.lesson.run_until(&mut self.cluster, at);
            self.observe();
        }

        self.tell_position(until);
        self.lesson.run_until(&mut self.cluster, until);
        // Files that kubectl has written appear in the learner's directory.
        for (name, text) in self.front_mut().take_written() {
            self.write_file(&name, &text);
        }
    }

    fn observe(&mut self) {
        // Inputs of the timeline are journalled too, so that a rewind repeats them.
        for input in self.lesson.evaluate(&mut self.cluster) {
            self.timeline_entries.insert(self.journal.len());
            // Not `submit`: a copy of the learner's files would take this place in the journal.
            self.journal_and_apply(input);
        }

        self.sample();
        if self.checkpoints.is_due(self.cluster.now()) {
            self.checkpoint();
        }
    }

    fn checkpoint(&mut self) {
        let cluster = self.cluster.clone();
        let lesson = self.lesson.clone();
        self.checkpoints.push(Checkpoint {
            at: cluster.now(),
            cluster,
            lesson,
            journal_len: self.journal.len(),
        });
    }

    /// Turns a finished lesson into a sandbox. This is journalled, so that an undo does not take it back.
    pub fn explore(&mut self) {
        self.submit(Note::Explore.to_input());
    }
}
