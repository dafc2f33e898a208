//! A command that has just ended, what surrounds it, and what another line would do in its place.

use std::cell::Cell;
use std::ops::RangeInclusive;

use podlab_cluster::workstation::ScriptInput;
use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::{self, HomeFile};
use podlab_machine::fs::{Node, path};
use podlab_scenario::Scenario;
use podlab_session::{Cluster, Input, Session, quoted};
use podlab_terminal::{Command, Terminal};

use super::call::Call;
use super::line::{CommandLine, statements};

/// Above the numbers of the scripts of learners and scenarios.
const SCRIPT: u64 = 3 << 61;
/// A command that still runs by then waits or watches, so it was not refused.
const TRIAL_TIME: SimDuration = SimDuration::from_secs(3);
/// podlab's own limit on all copies for one command together, which the learner waits for.
const SIGNALS_MAX: u64 = 30_000;
/// Of an older command, as in a resumed attempt, the cluster no longer tells the truth.
const AGE_MAX: SimDuration = SimDuration::from_secs(60);

pub(super) struct Ended<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) command: &'a Command,
    pub(super) terminal: &'a Terminal,
    pub(super) during: RangeInclusive<SimTime>,
    /// The shell's working directory.
    pub(super) folder: &'a str,
    /// Whether the story asks for it in order to show its error, and explains that itself.
    pub(super) is_meant_to_fail: bool,
    scenario: &'a Scenario,
    signals_left: Cell<u64>,
}

/// What a script has done in a copy.
pub(super) enum Tried {
    Works,
    Fails { output: String },
    TooMuchWork,
}

impl<'a> Ended<'a> {
    pub(super) fn new(session: &'a Session, tab: u8, command: &'a Command) -> Option<Self> {
        let cluster = session.cluster();
        let end = command.ending.filter(|it| cluster.now() <= it.at + AGE_MAX)?.at;
        Some(Self {
            cluster,
            command,
            terminal: cluster.workstation().terminal(tab)?.screen(),
            during: command.started_at..=end,
            folder: &cluster.workstation().processes_at(tab).next()?.cwd,
            is_meant_to_fail: session
                .scenario()
                .spec()
                .is_meant_to_fail(session.lesson().shown(), &command.line),
            scenario: session.scenario(),
            signals_left: Cell::new(SIGNALS_MAX),
        })
    }

    /// Also if a pipe hides the exit code. From 128 on, a signal has ended it.
    pub(super) fn has_failed(&self) -> bool {
        matches!(self.command.ending.and_then(|it| it.status), Some(1..128))
            || diagnosis::has_failed_since(self.cluster, self.command.started_at)
    }

    pub(super) fn calls(&self) -> impl Iterator<Item = Call> {
        statements(&self.command.line).into_iter().filter_map(|it| Call::of(CommandLine::new(it)))
    }

    pub(super) fn names_file(&self) -> bool {
        [" -f", " --filename"].iter().any(|it| self.command.line.contains(it))
    }

    pub(super) fn sent_files(&self) -> Vec<HomeFile> {
        if self.names_file() {
            diagnosis::sent_files(self.cluster, &self.during)
        } else {
            Vec::new()
        }
    }

    /// What the lesson has put into files of that name. A mistake in there is the learner's to find.
    pub(super) fn given(&self, file: &HomeFile) -> impl Iterator<Item = &'a str> {
        let name = path::base_name(&file.path);
        let given = self.scenario.files().iter();
        given.filter(move |(own, _)| path::base_name(own) == name).map(|(_, text)| text.as_str())
    }

    pub(super) fn node(&self, name: &str) -> Option<&'a Node> {
        let name = name.strip_prefix("~/").map_or_else(
            || path::absolute(self.folder, name),
            podlab_cluster::workstation::absolute_path,
        );
        self.cluster.workstation().machine().host_files().follow(&name)
    }

    /// The names in a folder.
    pub(super) fn entries(&self, folder: &str) -> Vec<String> {
        let Some(Node::Directory(directory)) = self.node(folder) else { return Vec::new() };
        directory.iter().map(|(name, _)| String::from(&**name)).collect()
    }

    pub(super) fn attempt(&self, script: &str) -> Tried {
        let mut copy = self.cluster.clone();
        let text = format!("export EDITOR=true; cd {}\n{script}", quoted(self.folder));
        copy.submit(Input::Script(ScriptInput { number: SCRIPT, text, ..ScriptInput::default() }));

        let exit_code = |copy: &Cluster| copy.workstation().script(SCRIPT)?.exit_code();
        if !self.advance(&mut copy, TRIAL_TIME, &|copy| exit_code(copy).is_some()) {
            return Tried::TooMuchWork;
        }
        match copy.workstation().script(SCRIPT) {
            Some(run) if run.exit_code().is_none_or(|code| code == 0) => Tried::Works,
            Some(run) => Tried::Fails { output: String::from_utf8_lossy(run.output()).into() },
            None => Tried::TooMuchWork,
        }
    }

    pub(super) fn works(&self, script: &str) -> bool {
        matches!(self.attempt(script), Tried::Works)
    }

    /// Lets time pass in a copy. Returns `false` if that takes too much work.
    pub(super) fn advance(
        &self,
        copy: &mut Cluster,
        span: SimDuration,
        is_done: &dyn Fn(&Cluster) -> bool,
    ) -> bool {
        let until = copy.now() + span;
        while !is_done(copy) && copy.next_at().is_some_and(|next| next <= until) {
            let Some(left) = self.signals_left.get().checked_sub(1) else { return false };
            self.signals_left.set(left);
            copy.step();
        }
        true
    }
}
