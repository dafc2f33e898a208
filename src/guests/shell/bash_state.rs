//! The part of a shell's state that only bash has.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::kernel::descriptor::PipeId;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::signal::Signal;

use crate::ast::Command;
use crate::attributes::Attributes;
use crate::builtin::shopt::Shopts;
use crate::compound_lines::CompoundLines;
use crate::flags::EditingMode;
use crate::job_control::table::JobTable;
use crate::readline::completion::spec::Specs;
use crate::readline::history::History;
use crate::state::{Job, Options, State, TrapCondition};

/// Source: Knuth's multiplicative hash, 2³² divided by the golden ratio.
const FORK_SCRAMBLER: u32 = 2_654_435_761;

#[derive(Clone, Debug, Default)]
pub(crate) struct BashState {
    pub(crate) shopts: Shopts,
    /// See [`Shell::enable_readline`](crate::Shell::enable_readline).
    pub(crate) uses_readline: bool,
    pub(crate) history: Arc<History>,
    /// `set +H`
    pub(crate) is_history_literal: bool,
    pub(crate) completions: Arc<Specs>,
    /// `set -E`
    pub(crate) errtrace: bool,
    /// What `set -o emacs` or `set -o vi` has chosen.
    pub(crate) editing_mode: Option<EditingMode>,
    /// Whether the commands come from the standard input. All dialects keep it.
    pub(crate) reads_stdin: bool,
    /// `PWD` of the environment. All dialects keep it.
    pub(crate) inherited_directory: Option<Arc<str>>,
    /// Whether the variables that depend on the process are set. All dialects keep it.
    pub(crate) knows_process: bool,
    pub(crate) compound_lines: CompoundLines,
    pub(crate) attributes: Attributes,
    /// `export -f`
    pub(crate) exported_functions: Vec<Arc<str>>,
    /// Whether it has taken the functions from its environment.
    pub(crate) has_imported_functions: bool,
    /// What `pushd` has put below the working directory, the top first.
    pub(crate) directories: Vec<Arc<str>>,
    /// For `hash`: the names of programs, and how often each was run.
    pub(crate) hashed: Vec<(Arc<str>, u32)>,
    /// `$_`
    pub(crate) last_argument: Arc<str>,
    /// `$BASH_COMMAND`
    pub(crate) command: Option<Command>,
    /// The running functions, innermost last, with those of the parent of a subshell. All dialects
    /// keep them.
    pub(crate) calls: Vec<Call>,
    /// What `$(trap)` lists, until the subshell sets a trap of its own.
    pub(crate) traps_of_parent: Option<BTreeMap<TrapCondition, Arc<str>>>,
    /// The instant of this step, for `$SECONDS`.
    pub(crate) now: SimTime,
    /// What was last assigned to `$SECONDS`.
    pub(crate) assigned_seconds: i64,
    /// How many subshells it has made.
    forks: u32,
    /// The terminal that it hands to its jobs; `None` without job control.
    pub(crate) terminal: Option<PipeId>,
    pub(crate) jobs: JobTable,
    /// What `$(jobs -p)` lists in a script.
    pub(crate) jobs_of_parent: Vec<Job>,
    /// The indexes of the frames of `!` that began without `set -e`, and so do not suspend it.
    pub(crate) plain_negations: Vec<usize>,
    /// The processes of `>(…)`. busybox keeps them too.
    pub(crate) readers: Vec<HostPid>,
    /// Until when the exiting shell waits for them.
    pub(crate) readers_deadline: Option<SimTime>,
    /// The latest processes of `<(…)` and `>(…)`, oldest first.
    pub(crate) substitutes: VecDeque<Substitute>,
    /// The signal by which it dies, once it has cleaned up.
    pub(crate) fatal_signal: Option<Signal>,
}

#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub(crate) name: Arc<str>,
    /// Where the function was called.
    pub(crate) line: usize,
    /// Whether it has set an `ERR` trap itself.
    pub(crate) has_err_trap: bool,
    /// The options to put back at its end, after `local -`.
    pub(crate) outer_options: Option<Options>,
    /// The names that it has made local. A subshell knows them too, though it lacks the frame that
    /// holds their outer values.
    pub(crate) locals: Vec<Arc<str>>,
}

/// The process of a `<(…)` or `>(…)`. It is no job, but `$!` names it, and `wait` takes that.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Substitute {
    pub(crate) host: HostPid,
    pub(crate) pid: u32,
    pub(crate) status: Option<i32>,
}

impl State {
    /// Makes this copy of `parent` the state of its subshell. `jobs` are those of the parent.
    pub(crate) fn become_subshell(&mut self, jobs: Vec<Job>, parent: &mut Self) {
        if !jobs.is_empty() {
            self.bash.jobs_of_parent = jobs;
            self.bash.jobs_of_parent.retain(|job| !job.is_waited);
        }
        self.bash.substitutes.clear();
        self.bash.traps_of_parent.get_or_insert_with(|| parent.traps.clone());
        if self.bash.terminal.take().is_some() {
            self.options.monitor = false;
        }

        // Each subshell draws other numbers, and the parent's sequence goes on unchanged.
        parent.bash.forks = parent.bash.forks.wrapping_add(1);
        self.random ^= parent.bash.forks.wrapping_mul(FORK_SCRAMBLER);
    }

    /// A path with `~` for the home directory.
    pub(crate) fn abbreviated(&self, path: &str) -> String {
        let home = self.value("HOME").filter(|home| home.len() > 1);
        match home.and_then(|home| path.strip_prefix(&*home)) {
            Some(below) if below.is_empty() || below.starts_with('/') => format!("~{below}"),
            _ => path.to_owned(),
        }
    }
}
