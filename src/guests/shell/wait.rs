//! Waiting for child processes, and reporting those killed by a signal.

use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::signal::Signal;

use super::Shell;
use super::bash_state::Substitute;
use super::frame::Frame;
use super::step::Flow;

impl Shell {
    /// Prints `Terminated`, `Killed` and so on, as measured for each dialect.
    pub(super) fn report_killed(
        &self,
        process: HostPid,
        command: &str,
        exit: ExitStatus,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let signal = match exit {
            ExitStatus::Code(_) => return,
            ExitStatus::OomKilled => Signal::Kill,
            ExitStatus::Signal(signal) => signal,
        };
        // Neither is worth a message: the user pressed Ctrl-C, or a reader had enough.
        if matches!(signal, Signal::Int | Signal::Pipe) {
            return;
        }

        let description = strsignal(signal);
        match self.state.dialect {
            Dialect::Bash if signal == Signal::Term && self.state.is_command => {
                Self::write_stderr(&format!("{description}\n"), host, kernel);
            }
            Dialect::Bash => {
                let pid =
                    kernel.sandbox.processes.get(&process).map_or(process.0, |process| process.pid);
                let text =
                    self.state.format_error(&format!("{pid:>5} {description:<23} {command}"));
                Self::write_stderr(&text, host, kernel);
            }
            Dialect::Dash | Dialect::Ash => {
                Self::write_stderr(&format!("{description}\n"), host, kernel)
            }
        }
    }

    /// Collects children that have ended, and keeps the status of those that a frame or a job
    /// wants.
    pub(crate) fn reap_children(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        for (child, exit) in kernel.reap_children(host) {
            self.state.bash.readers.retain(|reader| *reader != child);
            let mut substitutes = self.state.bash.substitutes.iter_mut();
            if let Some(substitute) = substitutes.find(|it| it.host == child) {
                substitute.status = Some(exit.code());
            }

            if self.frames.iter().any(|frame| frame.waits_for(child)) {
                self.exited_children.push((child, exit));
            } else if let Some(job) = self.state.jobs.iter_mut().find(|job| job.host == child) {
                job.status = Some(exit.code());
                job.signal = match exit {
                    ExitStatus::Code(_) => None,
                    ExitStatus::Signal(signal) => Some(signal),
                    ExitStatus::OomKilled => Some(Signal::Kill),
                };
            } else {
                self.state.bash.jobs.note_exit(child, exit);
            }
        }
    }

    pub(super) fn take_exit_status(&mut self, process: HostPid) -> Option<ExitStatus> {
        let index = self.exited_children.iter().position(|(ended, _)| *ended == process)?;
        Some(self.exited_children.swap_remove(index).1)
    }

    pub(crate) fn substitute(&self, pid: u32) -> Option<&Substitute> {
        self.state.bash.substitutes.iter().find(|substitute| substitute.pid == pid)
    }

    /// `wait`
    pub(crate) fn step_wait(
        &mut self,
        pids: Option<Vec<u32>>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        if pids.iter().flatten().any(|pid| self.substitute(*pid).is_some()) {
            self.reap_children(host, kernel);
            let mut named = pids.iter().flatten().filter_map(|pid| self.substitute(*pid));
            if named.any(|substitute| substitute.status.is_none()) {
                self.frames.push(Frame::Wait { pids });
                return Flow::Block(WaitReason::Child);
            }
        }
        if self.has_job_control() {
            return self.wait_for_jobs(pids, host, kernel);
        }

        self.reap_children(host, kernel);
        let Some(pids) = pids else {
            if self.state.jobs.iter().any(|job| job.status.is_none()) {
                self.frames.push(Frame::Wait { pids: None });
                return Flow::Block(WaitReason::Child);
            }
            self.state.jobs.clear();
            self.state.status = 0;
            return Flow::Continue;
        };

        // The status is that of the last process.
        let mut status = 0;
        for (index, pid) in pids.iter().enumerate() {
            if let Some(code) = self.substitute(*pid).and_then(|it| it.status) {
                status = code;
                continue;
            }
            let Some(position) = self.state.jobs.iter().position(|job| job.pid == *pid) else {
                status = 127;
                if self.state.dialect == Dialect::Bash {
                    self.report_error(
                        &format!("wait: pid {pid} is not a child of this shell"),
                        host,
                        kernel,
                    );
                }
                continue;
            };

            let job = self.state.jobs[position].clone();
            let Some(code) = job.status else {
                self.frames.push(Frame::Wait { pids: Some(pids[index..].to_vec()) });
                return Flow::Block(WaitReason::Child);
            };
            status = code;
            let is_first_wait = !std::mem::replace(&mut self.state.jobs[position].is_waited, true);
            // bash does not report a job killed by `SIGTERM`.
            let is_silent = self.state.dialect == Dialect::Bash && job.signal == Some(Signal::Term);
            if let Some(signal) = job.signal.filter(|_| is_first_wait && !is_silent) {
                let exit = ExitStatus::Signal(signal);
                self.report_killed(job.host, &job.command, exit, host, kernel);
            }
        }

        self.state.status = status;
        Flow::Continue
    }

    /// `wait -n`
    pub(crate) fn step_wait_any(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
        if self.has_job_control() {
            return self.wait_for_any_job(host, kernel);
        }

        self.reap_children(host, kernel);
        self.state.jobs.retain(|job| !job.is_waited);
        let done = self.state.jobs.iter().position(|job| job.status.is_some());
        self.state.status = match done {
            Some(index) => self.state.jobs.remove(index).status.unwrap_or(0),
            None if self.state.jobs.is_empty() => 127,
            None => {
                self.frames.push(Frame::WaitAny);
                return Flow::Block(WaitReason::Child);
            }
        };
        Flow::Continue
    }
}

/// The description of a signal, as the C library words it.
#[must_use]
pub(crate) fn strsignal(signal: Signal) -> &'static str {
    match signal {
        Signal::Hup => "Hangup",
        Signal::Int => "Interrupt",
        Signal::Quit => "Quit",
        Signal::Ill => "Illegal instruction",
        Signal::Abrt => "Aborted",
        Signal::Fpe => "Floating point exception",
        Signal::Kill => "Killed",
        Signal::Usr1 => "User defined signal 1",
        Signal::Segv => "Segmentation fault",
        Signal::Usr2 => "User defined signal 2",
        Signal::Pipe => "Broken pipe",
        Signal::Alrm => "Alarm clock",
        Signal::Term => "Terminated",
        Signal::Chld => "Child exited",
        Signal::Cont => "Continued",
        Signal::Stop => "Stopped (signal)",
        Signal::Tstp => "Stopped",
        Signal::Winch => "Window changed",
    }
}
