//! The part of a shell's state that only bash has.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::kernel::descriptor::PipeId;
use podlab_machine::signal::Signal;

use crate::ast::Simple;
use crate::attributes::Attributes;
use crate::builtin::shopt::Shopts;
use crate::job_control::table::JobTable;
use crate::readline::completion::spec::Specs;
use crate::readline::history::History;
use crate::state::{Job, State};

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
    pub(crate) command: Option<Arc<Simple>>,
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
    /// The signal by which it dies, once it has cleaned up.
    pub(crate) fatal_signal: Option<Signal>,
}

impl State {
    /// Makes this copy of `parent` the state of its subshell. `jobs` are those of the parent.
    pub(crate) fn become_subshell(&mut self, jobs: Vec<Job>, parent: &mut Self) {
        if !jobs.is_empty() {
            self.bash.jobs_of_parent = jobs;
            self.bash.jobs_of_parent.retain(|job| !job.is_waited);
        }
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
