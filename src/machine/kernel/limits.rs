//! podlab's own limits as a process meets them, and what processes hold of the host's memory.

use podlab_model::limits::{FILE_BYTES, Limit, POD_PROCESSES, VARIABLE_BYTES};

use super::Kernel;
use super::descriptor::{OpenId, OpenKind};
use super::process::{Body, HostPid, Process};
use super::sandbox::Sandbox;
use crate::cri::{ContainerId, LogStream};
use crate::guest::Guest;

/// A process without its data.
const PROCESS_BYTES: u64 = 2 << 10;
/// A Pod may always have this many processes, so that it can run probes, and a command that cleans
/// up.
const PROCESSES_GRANTED: usize = 8;

/// What is refused because all machines together hold too much.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Restrictions {
    pub(crate) are_files_full: bool,
    pub(crate) are_processes_full: bool,
}

impl Process {
    fn held_bytes(&self) -> u64 {
        let data = self.body.guest().map_or(0, Guest::held_bytes);
        if !self.body.is_command() {
            return data;
        }

        let arguments: usize = self.argv.iter().map(String::len).sum();
        PROCESS_BYTES + arguments as u64 + data
    }
}

impl Sandbox {
    /// The bytes in a container's processes, in the pipes that they read, and in the output of its
    /// execs.
    pub(crate) fn held_bytes(&self, container: ContainerId) -> u64 {
        let mut bytes = 0;
        for process in self.processes_of(container) {
            bytes += process.held_bytes();
            for open in process.descriptors.values().filter_map(|id| self.open.get(id)) {
                if let OpenKind::PipeRead(pipe) = &open.kind
                    && let Some(pipe) = self.pipes.get(pipe)
                {
                    bytes += pipe.held_bytes();
                }
            }
        }

        // Output is kept twice: by stream, and in order.
        let sessions = self.execs.values().filter(|session| session.container == container);
        bytes + sessions.map(|session| 2 * session.output.len() as u64).sum::<u64>()
    }
}

impl Kernel<'_> {
    pub(super) fn may_fork(&self) -> bool {
        let max = if self.shared.restrictions.are_processes_full {
            PROCESSES_GRANTED
        } else {
            POD_PROCESSES
        };
        let count = self.sandbox.processes.len();
        count < max && self.sandbox.config.pids_limit.is_none_or(|limit| (count as u64) < limit)
    }

    /// Tells the running process, on its standard error, that podlab does not do all that it asks
    /// for.
    pub fn explain_limit(&mut self, text: &str) {
        let running =
            self.sandbox.processes.values().find(|process| matches!(process.body, Body::Running));
        let Some(process) = running else { return };
        let line = format!("podlab: {text}\n");

        // Writing to a file might meet the same limit.
        let stderr = process.descriptors.get(&2).copied().filter(|id| !self.is_file(*id));
        match (stderr, process.container) {
            // A process whose standard error is full or closed hears nothing.
            (Some(open), _) => drop(self.write(open, line.as_bytes())),
            (None, Some(container)) => {
                self.write_log(container, LogStream::Stderr, line.as_bytes())
            }
            (None, None) => {}
        }
    }

    fn is_file(&self, id: OpenId) -> bool {
        self.sandbox.open.get(&id).is_some_and(|open| matches!(open.kind, OpenKind::File(_)))
    }

    /// OOM-kills the container of a shell or an `awk` that holds too much, and says why in its log.
    pub fn kill_for_variables(&mut self, host: HostPid) -> bool {
        if let Some(container) =
            self.sandbox.processes.get(&host).and_then(|process| process.container)
        {
            let line = format!(
                "podlab: the variables of a process are limited to {} MiB\n",
                VARIABLE_BYTES >> 20
            );
            self.write_log(container, LogStream::Stderr, line.as_bytes());
        }
        self.oom_kill(host)
    }

    pub(super) fn explain_full_files(&mut self) {
        self.explain_limit(&format!(
            "its own limit on {} is reached; the simulated disk may have room",
            Limit::FileBytes
        ));
    }

    pub(crate) fn explain_unstored(&mut self, path: &str) {
        let size = FILE_BYTES >> 20;
        self.explain_limit(&format!(
            "only the first {size} MiB of {path} are stored; the rest reads as zeros"
        ));
    }
}

/// Whether some of `bytes`, written up to the offset `end`, will not be read back.
pub(crate) fn loses_bytes(bytes: &[u8], end: u64) -> bool {
    let unstored = end.saturating_sub(FILE_BYTES).min(bytes.len() as u64) as usize;
    bytes[bytes.len() - unstored..].iter().any(|byte| *byte != 0)
}
