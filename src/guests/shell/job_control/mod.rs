//! Job control in an interactive bash: each pipeline is a process group, and the shell hands the
//! terminal to one of them.
//!
//! Scripts have none; their background commands are the [`Job`](crate::state::Job)s of the state.
//! The builtins are in `builtin/job_control.rs`.

pub(crate) mod table;

use std::sync::Arc;

use podlab_machine::cri::SignalSender;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::signal::Signal;

use self::table::{Job, JobState, Member};
use crate::Shell;
use crate::frame::Frame;
use crate::interactive::InputBuffer;
use crate::step::Flow;
use crate::wait::strsignal;

/// A process that has been forked for a job, and its command.
pub(crate) type Started = (HostPid, Arc<str>);

impl Shell {
    pub(crate) fn has_job_control(&self) -> bool {
        self.state.bash.terminal.is_some() && self.state.options.monitor && !self.is_completing()
    }

    /// [`Self::step_stdin`], with job control around it.
    pub(crate) fn step_session(
        &mut self,
        input: InputBuffer,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        if self.state.bash.terminal.is_none() {
            self.start_job_control(host, kernel);
        }

        let flow = self.step_stdin(input, host, kernel);
        let is_over = flow == Flow::Continue && self.frames.is_empty();
        if is_over && self.refuses_to_exit(host, kernel) {
            self.frames.push(Frame::Stdin(InputBuffer::default()));
        }
        flow
    }

    /// Of the three shells, only bash has job control here.
    fn start_job_control(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.state.dialect != Dialect::Bash {
            return;
        }

        let terminal = podlab_guest_common::stdio::terminal(0, host, kernel);
        self.state.bash.terminal = terminal.filter(|id| kernel.take_terminal(*id, host));
        self.state.options.monitor |= self.state.bash.terminal.is_some();
    }

    /// Makes one group of the processes, and returns the number of their job.
    fn add_job(&mut self, started: Vec<Started>, host: HostPid, kernel: &mut Kernel<'_>) -> usize {
        let group = started[0].0;
        let mut members = Vec::new();
        for (host, text) in started {
            kernel.set_process_group(host, group);
            let pid = kernel.sandbox.processes.get(&host).expect("it has not run yet").pid;
            members.push(Member { host, pid, text, exit: None });
        }
        self.state.bash.jobs.add(members, crate::working_directory(host, kernel))
    }

    /// Waits for a command in the foreground: as a job, if there is job control.
    pub(crate) fn run_in_foreground(
        &mut self,
        process: HostPid,
        text: &str,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        if self.has_job_control() {
            self.start_foreground_job(vec![(process, text.into())], false, host, kernel);
        } else {
            self.push_child(process, text);
        }
    }

    pub(crate) fn start_foreground_job(
        &mut self,
        started: Vec<Started>,
        is_negated: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let number = self.add_job(started, host, kernel);
        let frame = self.give_terminal(number, is_negated, host, kernel);
        self.frames.push(frame);
    }

    pub(crate) fn start_background_job(
        &mut self,
        started: Vec<Started>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let number = self.add_job(started, host, kernel);
        self.state.bash.jobs.choose_current();

        let pid = self.job(number).last().pid;
        self.state.last_background = Some(pid);
        self.state.status = 0;
        Self::write_stderr(&format!("[{number}] {pid}\n"), host, kernel);
    }

    pub(crate) fn job(&self, number: usize) -> &Job {
        self.state.bash.jobs.get(number).expect("the job is in the table")
    }

    /// Returns the frame that waits for the job, and then takes the terminal back.
    pub(crate) fn give_terminal(
        &self,
        number: usize,
        is_negated: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Frame {
        let terminal = self.state.bash.terminal.expect("it has job control");
        let job = self.job(number);
        kernel.set_foreground(terminal, host, job.group());
        Frame::Job { number, is_negated, command: job.text().into() }
    }

    /// Waits until the job in the foreground ends or stops.
    pub(crate) fn step_job(
        &mut self,
        number: usize,
        is_negated: bool,
        command: Arc<str>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        self.update_jobs(host, kernel);
        let state = self.job(number).state;
        let status = match state {
            JobState::Running => {
                self.frames.push(Frame::Job { number, is_negated, command });
                return Flow::Block(WaitReason::Child);
            }
            JobState::Stopped(stop) => {
                // Otherwise a loop would start its next round behind the user's back.
                self.leave_loop(usize::MAX, false, host, kernel);
                128 + stop as i32
            }
            JobState::Ended(_) => self.finish_foreground_job(number, host, kernel),
        };

        let terminal = self.state.bash.terminal.expect("it has job control");
        kernel.set_foreground(terminal, host, host);
        if !matches!(state, JobState::Ended(ExitStatus::Code(_))) {
            // It had no chance to undo `stty -echo`.
            kernel.set_terminal_echo(terminal, true);
        }

        self.state.status = if is_negated { i32::from(status == 0) } else { status };
        if self.pending_traps.is_empty() {
            self.report_jobs(host, kernel);
        }
        Flow::Continue
    }

    /// Returns its status.
    fn finish_foreground_job(
        &mut self,
        number: usize,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> i32 {
        let members = &self.job(number).members;
        let exits: Vec<ExitStatus> = members.iter().filter_map(|member| member.exit).collect();
        self.state.bash.jobs.remove(number);

        // Ctrl-C reached only the job. If that has died of it, the shell gives up the line too.
        if exits.contains(&ExitStatus::Signal(Signal::Int)) {
            self.queue_signal(Signal::Int);
        }
        let signal = match exits.last() {
            Some(ExitStatus::Signal(signal)) => Some(*signal),
            Some(ExitStatus::OomKilled) => Some(Signal::Kill),
            _ => None,
        };
        if let Some(signal) = signal.filter(|signal| !matches!(signal, Signal::Int | Signal::Pipe))
        {
            Self::write_stderr(&format!("{}\n", strsignal(signal)), host, kernel);
        }

        self.state.pipeline_status(exits.into_iter().map(ExitStatus::code).collect())
    }

    /// Finds out which jobs have ended, stopped or been continued.
    pub(crate) fn update_jobs(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        let Some(terminal) = self.state.bash.terminal else { return };
        self.reap_children(host, kernel);

        let table = &mut self.state.bash.jobs;
        for index in 0..table.jobs.len() {
            let job = &mut table.jobs[index];
            let alive = job.members.iter().filter(|member| member.exit.is_none());
            let stops: Option<Vec<_>> = alive.map(|it| kernel.stop_of(terminal, it.host)).collect();
            let state = match stops.as_deref() {
                None => JobState::Running,
                Some([stop, ..]) => JobState::Stopped(*stop),
                Some([]) => JobState::Ended(job.last().exit.expect("all have ended")),
            };
            if std::mem::replace(&mut job.state, state) == state {
                continue;
            }

            job.is_reported = state == JobState::Running;
            let number = job.number;
            if state.is_stopped() {
                table.make_current(number);
                table.has_warned = false;
            }
        }
    }

    /// Prints what has become of jobs since they were last reported. Called before each prompt.
    pub(crate) fn report_jobs(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.state.bash.terminal.is_none() {
            return;
        }
        self.update_jobs(host, kernel);

        let directory = crate::working_directory(host, kernel);
        let mut text = String::new();
        for job in self.state.bash.jobs.jobs.iter().filter(|job| !job.is_reported) {
            text += if job.state.is_stopped() { "\n" } else { "" };
            text += &self.job_line(job, false, &directory);
            if job.directory != directory {
                text += &format!("(wd now: {})\n", self.state.abbreviated(&directory));
            }
        }

        for job in &mut self.state.bash.jobs.jobs {
            job.is_reported = true;
        }
        self.state.bash.jobs.remove_reported();
        Self::write_stderr(&text, host, kernel);
    }

    /// A job as `jobs` lists it. `directory` is the shell's.
    pub(crate) fn job_line(&self, job: &Job, is_long: bool, directory: &str) -> String {
        let line = self.state.bash.jobs.line(job, is_long);
        format!("{line}{}\n", self.directory_note(job, "  ", directory))
    }

    /// Names the directory of a job after `gap`, unless it is `directory`.
    pub(crate) fn directory_note(&self, job: &Job, gap: &str, directory: &str) -> String {
        if &*job.directory == directory {
            return String::new();
        }
        format!("{gap}(wd: {})", self.state.abbreviated(&job.directory))
    }

    /// Signals a job. One that is stopped is continued if it is to end, or its handler could not
    /// run.
    pub(crate) fn signal_job(
        &self,
        number: usize,
        signal: Signal,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let job = self.job(number);
        let sender = SignalSender::Process(self.state.pid);
        let cause = kernel.cause_of(host);
        kernel.signal_group(job.group(), signal, sender.clone(), cause);
        if job.state.is_stopped() && matches!(signal, Signal::Term | Signal::Hup) {
            kernel.signal_group(job.group(), Signal::Cont, sender, cause);
        }
    }

    /// `wait`, for these PIDs or for all jobs. A stopped job is not waited for.
    pub(crate) fn wait_for_jobs(
        &mut self,
        pids: Option<Vec<u32>>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        self.report_jobs(host, kernel);
        let mut running =
            self.state.bash.jobs.jobs.iter().filter(|it| it.state == JobState::Running);
        if running.any(|job| {
            pids.as_ref().is_none_or(|pids| job.members.iter().any(|it| pids.contains(&it.pid)))
        }) {
            self.frames.push(Frame::Wait { pids });
            return Flow::Block(WaitReason::Child);
        }

        self.state.status = 0;
        let Some(pids) = pids else {
            for job in &self.state.bash.jobs.jobs {
                let text = format!("warning: job {}[{}] stopped", job.number, job.last().pid);
                Self::write_stderr(&self.state.format_builtin_error("wait", &text), host, kernel);
            }
            return Flow::Continue;
        };

        for pid in pids {
            let table = &self.state.bash.jobs;
            let found = table.with_pid(pid).map(|job| (job.number, job.state));
            let ended = table.remembered_status(pid).or_else(|| self.substitute(pid)?.status);
            let (status, complaint) = match (found, ended) {
                (Some((number, JobState::Stopped(stop))), _) => (
                    128 + stop as i32,
                    Some(format!("warning: wait_for_job: job {number} is stopped")),
                ),
                (_, Some(status)) => (status, None),
                _ => (127, Some(format!("wait: pid {pid} is not a child of this shell"))),
            };
            self.state.status = status;
            if let Some(text) = complaint {
                self.report_error(&text, host, kernel);
            }
        }
        Flow::Continue
    }

    /// `wait -n`
    pub(crate) fn wait_for_any_job(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
        self.update_jobs(host, kernel);
        let jobs = &self.state.bash.jobs.jobs;
        let ended = jobs.iter().find_map(|job| match job.state {
            JobState::Ended(exit) => Some(exit.code()),
            _ => None,
        });
        if ended.is_none() && jobs.iter().any(|job| job.state == JobState::Running) {
            self.frames.push(Frame::WaitAny);
            return Flow::Block(WaitReason::Child);
        }

        self.state.status = ended.unwrap_or(127);
        self.report_jobs(host, kernel);
        Flow::Continue
    }

    /// The first attempt to leave stopped jobs behind only gets a warning.
    pub(crate) fn refuses_to_exit(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> bool {
        self.update_jobs(host, kernel);
        let is_controlling = self.has_job_control();
        let table = &mut self.state.bash.jobs;
        let has_stopped = table.jobs.iter().any(|job| job.state.is_stopped());
        if !is_controlling || !has_stopped || std::mem::replace(&mut table.has_warned, true) {
            return false;
        }

        Self::write_stderr("There are stopped jobs.\n", host, kernel);
        self.state.status = 1;
        true
    }

    /// When the shell ends: a hang-up goes on to the jobs. Otherwise those that run stay, and those
    /// that are stopped are terminated, since nobody could continue them.
    pub(crate) fn abandon_jobs(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.state.bash.terminal.is_none() {
            return;
        }
        self.update_jobs(host, kernel);

        let is_hung_up = self.state.bash.fatal_signal == Some(Signal::Hup);
        for job in &self.state.bash.jobs.jobs {
            if is_hung_up && !job.is_spared_hangup {
                self.signal_job(job.number, Signal::Hup, host, kernel);
            } else if job.state.is_stopped() {
                self.signal_job(job.number, Signal::Term, host, kernel);
            }
        }
    }
}
