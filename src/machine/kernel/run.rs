//! The process scheduler, and enforcement of memory limits.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_engine::time::earliest;

use super::Kernel;
use super::cpu::EXEC_COST;
use super::process::{Body, ExitStatus, HostPid, ProcessState, WaitReason};
use super::shared::Timer;
use crate::guest::GuestContext;

/// The result of stepping a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Blocked, with an optional deadline.
    Wait(WaitReason, Option<SimTime>),
    /// It can go on as soon as its output has been written.
    Again,
    /// It has replaced its program, which is stepped next.
    Exec,
    Exit(ExitStatus),
}

impl Step {
    /// Waits for a request or a signal, at most until `deadline`.
    #[must_use]
    pub fn until(deadline: Option<SimTime>) -> Self {
        Self::Wait(WaitReason::Time, deadline)
    }

    /// Like [`Self::until`], for the earliest of several deadlines.
    #[must_use]
    pub fn until_earliest(deadlines: &[Option<SimTime>]) -> Self {
        Self::until(deadlines.iter().fold(None, |first, next| earliest(first, *next)))
    }

    #[must_use]
    pub fn exit(code: i32) -> Self {
        Self::Exit(ExitStatus::Code(code))
    }
}

impl From<ExitStatus> for Step {
    fn from(status: ExitStatus) -> Self {
        Self::Exit(status)
    }
}

impl Kernel<'_> {
    /// Runs processes until none can go on at this instant.
    pub fn run(&mut self) {
        while let Some(host) = self.sandbox.ready.pop_front() {
            self.run_one(host);
            // A request to a process that was running has had to wait for the end of its step.
            while let Some((socket, request)) = self.sandbox.backlog.pop_front() {
                self.deliver_request(socket, request);
            }
        }
    }

    /// Handles an expired timer, unless a newer one superseded it.
    pub(crate) fn wake(&mut self, host: HostPid, generation: u32) {
        let process = self.sandbox.processes.get(&host);
        if process.is_some_and(|process| process.timer_generation == generation) {
            self.sandbox.make_ready(host);
        }
    }

    /// Steps a process until it blocks or exits.
    fn run_one(&mut self, host: HostPid) {
        loop {
            let Some(process) = self.sandbox.processes.get_mut(&host) else { return };
            if process.state != ProcessState::Alive {
                return;
            }

            // The guest is moved out, so that it can borrow the kernel.
            let mut body = std::mem::replace(&mut process.body, Body::Running);
            self.root = Arc::clone(&process.root);
            let step = match &mut body {
                Body::Guest(guest) => guest.step(&mut GuestContext::new(host, self)),
                Body::Idle => Step::until(None),
                Body::Running => return,
            };

            // Meanwhile the process may have been killed, or have replaced its program.
            let Some(process) = self.sandbox.processes.get_mut(&host) else { return };
            if matches!(process.body, Body::Running) {
                process.body = body;
            }

            // Files in memory count towards the limit, and any step may have written some.
            let container = process.container.and_then(|id| self.sandbox.containers.get(&id));
            if container.is_some_and(|container| {
                container.tmpfs_bytes > 0 && container.is_over_memory_limit()
            }) {
                self.oom_kill(host);
                return;
            }

            let cause = process.cause;
            let step = match step {
                Step::Exit(status) => self.step_at_exit(host, status),
                step => step,
            };
            match step {
                Step::Again => {}
                Step::Exec => {
                    // Without a cost, a script that executes itself would stop the clock.
                    if let Some(until) = self.charge_cpu(host, EXEC_COST) {
                        return self.block(host, WaitReason::Time, Some(until));
                    }
                }
                Step::Wait(waiting, until) => return self.block(host, waiting, until),
                Step::Exit(status) => {
                    self.exit_process(host, status, cause);
                    return;
                }
            }
        }
    }

    /// Blocks a process, with an optional deadline.
    fn block(&mut self, host: HostPid, waiting: WaitReason, until: Option<SimTime>) {
        let Some(process) = self.sandbox.processes.get_mut(&host) else { return };
        process.waiting = waiting;
        if let Some(at) = until {
            // Timers are never removed from the agenda; a newer generation voids the older ones.
            process.timer_generation += 1;
            let generation = process.timer_generation;
            self.shared.schedule(at, Timer::Process(self.sandbox.id, host, generation));
        }
    }

    /// OOM-kills the container of a process that needs more memory than podlab can hold.
    pub(crate) fn oom_kill(&mut self, host: HostPid) -> bool {
        let Some(process) = self.sandbox.processes.get(&host) else { return false };
        let Some(id) = process.container else { return false };
        let cause = process.cause;
        self.exit_container(id, ExitStatus::OomKilled, cause);
        true
    }

    /// Returns whether the container exceeded its limit and was OOM-killed.
    pub fn set_memory_usage(&mut self, host: HostPid, bytes: u64) -> bool {
        let Some(process) = self.sandbox.processes.get_mut(&host) else { return false };
        let before = std::mem::replace(&mut process.memory, bytes);
        self.shared.memory_used = (self.shared.memory_used + bytes).saturating_sub(before);

        let Some(id) = process.container else { return false };
        let cause = process.cause;
        let Some(container) = self.sandbox.containers.get_mut(&id) else { return false };
        container.memory = (container.memory + bytes).saturating_sub(before);
        let is_over = container.is_over_memory_limit();
        if is_over {
            // cgroup v2 with memory.oom.group: the whole container goes at once.
            self.exit_container(id, ExitStatus::OomKilled, cause);
        }
        is_over
    }
}
