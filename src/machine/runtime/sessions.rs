//! Calls for streaming sessions: attach, input, resize and disconnect.

use podlab_engine::{CauseId, SimTime};

use super::Machine;
use crate::cri::{ContainerId, ContainerState, ExecId, RuntimeError};

impl Machine {
    /// Attaches to the standard streams of a running container. New output arrives as
    /// [`ExecOutput`](crate::MachineEventKind::ExecOutput), and its exit as
    /// [`ExecFinished`](crate::MachineEventKind::ExecFinished).
    ///
    /// # Errors
    /// [`RuntimeError::NotFound`], [`RuntimeError::WrongState`], [`RuntimeError::Down`].
    pub fn attach(
        &mut self,
        now: SimTime,
        id: ContainerId,
        takes_input: bool,
        cause: CauseId,
    ) -> Result<ExecId, RuntimeError> {
        self.catch_up(now);
        let sandbox = self.sandbox_id_of(id)?;
        if self.container(id).is_none_or(|container| container.state != ContainerState::Running) {
            return Err(RuntimeError::WrongState("CONTAINER_EXITED"));
        }
        let exec = ExecId(self.allocate_id());
        self.execs.insert(exec, sandbox);
        self.with_kernel(now, sandbox, |kernel| kernel.start_attach(exec, id, takes_input, cause));
        Ok(exec)
    }

    /// Starts a container with a client attached, which so misses none of its output.
    ///
    /// # Errors
    /// Those of [`Self::start_container`].
    pub fn start_attached(
        &mut self,
        now: SimTime,
        id: ContainerId,
        takes_input: bool,
        cause: CauseId,
    ) -> Result<ExecId, RuntimeError> {
        self.catch_up(now);
        let sandbox = self.sandbox_id_of(id)?;
        let exec = ExecId(self.allocate_id());

        // No process runs before this function returns.
        let mut result = Ok(());
        self.execs.insert(exec, sandbox);
        self.with_kernel(now, sandbox, |kernel| {
            result = kernel.start(id, cause);
            if result.is_ok() {
                kernel.start_attach(exec, id, takes_input, cause);
            }
        });

        if result.is_err() {
            self.execs.remove(&exec);
        }
        result.map(|()| exec)
    }

    /// Sends input to a streaming exec or an attached container.
    pub fn write_stdin(&mut self, now: SimTime, exec: ExecId, bytes: &[u8], cause: CauseId) {
        self.catch_up(now);
        if let Some(sandbox) = self.execs.get(&exec).copied() {
            self.with_kernel(now, sandbox, |kernel| kernel.write_stdin(exec, bytes, cause));
        }
    }

    pub fn close_stdin(&mut self, now: SimTime, exec: ExecId) {
        self.catch_up(now);
        if let Some(sandbox) = self.execs.get(&exec).copied() {
            self.with_kernel(now, sandbox, |kernel| kernel.close_stdin(exec));
        }
    }

    /// Resizes the session's terminal to (columns, rows).
    pub fn resize(&mut self, now: SimTime, exec: ExecId, size: (u16, u16), cause: CauseId) {
        self.catch_up(now);
        if let Some(sandbox) = self.execs.get(&exec).copied() {
            self.with_kernel(now, sandbox, |kernel| kernel.resize(exec, size, cause));
        }
    }

    /// Kills a command and its descendants, as if its time were up.
    pub fn kill_exec(&mut self, now: SimTime, exec: ExecId) {
        self.catch_up(now);
        if let Some(sandbox) = self.execs.get(&exec).copied() {
            self.with_kernel(now, sandbox, |kernel| kernel.time_out_exec(exec));
        }
    }

    /// Handles a client disconnect.
    pub fn hang_up(&mut self, now: SimTime, exec: ExecId, cause: CauseId) {
        self.catch_up(now);
        if let Some(sandbox) = self.execs.get(&exec).copied() {
            self.with_kernel(now, sandbox, |kernel| kernel.hang_up(exec, cause));
        }
    }
}
