//! Child processes started by tools: `xargs`, `timeout`, `find -exec`, `awk`.

use super::Kernel;
use super::container::Environment;
use super::cpu::FORK_COST;
use super::descriptor::OpenId;
use super::process::{ExitStatus, HostPid, Process, ProcessState};
use crate::fs::Errno;

impl Kernel<'_> {
    /// Starts a command as a child of a tool. It inherits the standard streams unless `streams`
    /// overrides them. Takes over the references in `streams`, even on failure.
    ///
    /// # Errors
    /// As [`Kernel::find_command`], and [`Errno::Again`] when there are too many processes.
    pub fn start_child(
        &mut self,
        parent: HostPid,
        argv: &[String],
        env: Environment,
        streams: &[(i32, OpenId)],
    ) -> Result<HostPid, Errno> {
        self.charge_cpu(parent, FORK_COST);
        let child = self.spawn_command(parent, argv, env).inspect_err(|_| {
            for (_, open) in streams {
                self.release(*open);
            }
        })?;
        let Some(process) = self.sandbox.processes.get_mut(&child) else {
            return Err(Errno::NoProcess);
        };

        // The child keeps only its standard streams. Any other end of a pipe that it held would
        // keep the reader from seeing the end of the file.
        let mut closed: Vec<OpenId> = Vec::new();
        let inherited = std::mem::take(&mut process.descriptors);
        for (number, open) in inherited {
            let is_kept = number <= 2 && !streams.iter().any(|(other, _)| *other == number);
            if is_kept {
                process.descriptors.insert(number, open);
            } else {
                closed.push(open);
            }
        }
        process.descriptors.extend(streams.iter().copied());

        for open in closed {
            self.release(open);
        }
        Ok(child)
    }

    /// If the child has exited, reaps it and returns its status.
    pub fn try_wait(&mut self, child: HostPid) -> Option<ExitStatus> {
        match self.sandbox.processes.get(&child).map(|process| process.state) {
            Some(ProcessState::Zombie(status)) => {
                self.reap(child);
                Some(status)
            }
            Some(ProcessState::Alive | ProcessState::Stopped) => None,
            None => Some(ExitStatus::Code(0)),
        }
    }

    /// Assigns a free descriptor to an open file, so that it is closed when the process exits.
    pub fn install_descriptor(&mut self, host: HostPid, open: OpenId) -> Option<i32> {
        let process = self.sandbox.processes.get_mut(&host)?;
        let free = free_descriptor(process);
        process.descriptors.insert(free, open);
        Some(free)
    }

    /// Closes a descriptor of a process.
    pub fn close(&mut self, host: HostPid, descriptor: i32) {
        let process = self.sandbox.processes.get_mut(&host);
        if let Some(open) = process.and_then(|process| process.descriptors.remove(&descriptor)) {
            self.release(open);
        }
    }
}

fn free_descriptor(process: &Process) -> i32 {
    (3..).find(|number| !process.descriptors.contains_key(number)).unwrap_or(3)
}
