//! The jobs of a shell with job control: their states, their marks, and how they are listed.
//!
//! Source: "Job Control" in bash(1), and the behaviour of bash 5.2.

use std::sync::Arc;

use podlab_machine::kernel::job_control::Stop;
use podlab_machine::kernel::process::{ExitStatus, HostPid};
use podlab_machine::signal::Signal;

use crate::wait::strsignal;

/// How many statuses of jobs that have left the table are kept for `wait`.
const REMEMBERED_MAX: usize = 256;

#[derive(Clone, Debug, Default)]
pub(crate) struct JobTable {
    /// By their numbers.
    pub(crate) jobs: Vec<Job>,
    /// The numbers of `%+` and `%-`.
    current: Option<usize>,
    previous: Option<usize>,
    /// PIDs and statuses.
    remembered: Vec<(u32, i32)>,
    /// Whether `exit` has been refused since a job last stopped.
    pub(super) has_warned: bool,
}

/// A pipeline in a process group of its own, which its first member leads.
#[derive(Clone, Debug)]
pub(crate) struct Job {
    pub(crate) number: usize,
    pub(crate) members: Vec<Member>,
    pub(crate) state: JobState,
    /// Whether the user knows of its state.
    pub(crate) is_reported: bool,
    /// Where it was started.
    pub(crate) directory: Arc<str>,
    /// `disown -h`
    pub(crate) is_spared_hangup: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Member {
    pub(crate) host: HostPid,
    pub(crate) pid: u32,
    pub(crate) text: Arc<str>,
    pub(crate) exit: Option<ExitStatus>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JobState {
    Running,
    Stopped(Stop),
    /// With the status of its last member.
    Ended(ExitStatus),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SpecError {
    Unknown,
    Ambiguous,
}

impl JobState {
    pub(crate) fn is_stopped(self) -> bool {
        matches!(self, Self::Stopped(_))
    }

    pub(crate) fn has_ended(self) -> bool {
        matches!(self, Self::Ended(_))
    }

    fn describe(self, is_long: bool) -> String {
        let text = match self {
            Self::Running => "Running",
            Self::Stopped(Stop::Signal) if is_long => "Stopped (signal)",
            Self::Stopped(Stop::Input) if is_long => "Stopped (tty input)",
            Self::Stopped(Stop::Output) if is_long => "Stopped (tty output)",
            Self::Stopped(_) => "Stopped",
            Self::Ended(ExitStatus::Code(0)) => "Done",
            Self::Ended(ExitStatus::Code(code)) => return format!("Exit {code}"),
            Self::Ended(ExitStatus::Signal(signal)) => strsignal(signal),
            Self::Ended(ExitStatus::OomKilled) => strsignal(Signal::Kill),
        };
        text.to_owned()
    }
}

impl Job {
    pub(crate) fn group(&self) -> HostPid {
        self.members[0].host
    }

    pub(crate) fn last(&self) -> &Member {
        self.members.last().expect("a job has a process")
    }

    pub(crate) fn text(&self) -> String {
        self.members.iter().map(|member| &*member.text).collect::<Vec<_>>().join(" | ")
    }
}

impl JobTable {
    /// Returns the number of the new job: one above the highest in use.
    pub(super) fn add(&mut self, members: Vec<Member>, directory: Arc<str>) -> usize {
        let number = self.jobs.last().map_or(0, |job| job.number) + 1;
        self.jobs.push(Job {
            number,
            members,
            state: JobState::Running,
            is_reported: true,
            directory,
            is_spared_hangup: false,
        });
        number
    }

    pub(crate) fn get(&self, number: usize) -> Option<&Job> {
        self.jobs.iter().find(|job| job.number == number)
    }

    pub(crate) fn get_mut(&mut self, number: usize) -> Option<&mut Job> {
        self.jobs.iter_mut().find(|job| job.number == number)
    }

    pub(crate) fn with_pid(&self, pid: u32) -> Option<&Job> {
        self.jobs.iter().find(|job| job.members.iter().any(|member| member.pid == pid))
    }

    pub(crate) fn note_exit(&mut self, child: HostPid, exit: ExitStatus) {
        let mut members = self.jobs.iter_mut().flat_map(|job| &mut job.members);
        if let Some(member) = members.find(|member| member.host == child) {
            member.exit = Some(exit);
        }
    }

    pub(crate) fn remove(&mut self, number: usize) {
        let Some(index) = self.jobs.iter().position(|job| job.number == number) else { return };
        let job = self.jobs.remove(index);
        if let JobState::Ended(exit) = job.state {
            if self.remembered.len() == REMEMBERED_MAX {
                self.remembered.remove(0);
            }
            self.remembered.push((job.last().pid, exit.code()));
        }

        if self.current == Some(number) || self.previous == Some(number) {
            self.choose_current();
        }
    }

    /// Drops the jobs whose end has been reported.
    pub(crate) fn remove_reported(&mut self) {
        while let Some(job) = self.jobs.iter().find(|job| job.is_reported && job.state.has_ended())
        {
            self.remove(job.number);
        }
    }

    pub(super) fn remembered_status(&self, pid: u32) -> Option<i32> {
        self.remembered.iter().rfind(|(own, _)| *own == pid).map(|(_, status)| *status)
    }

    /// The job that `%1`, `%%`, `%+`, `%-`, `%name` or `%?part` means. The `%` may be missing.
    pub(crate) fn find(&self, spec: &str) -> Result<usize, SpecError> {
        let spec = spec.trim_prefix('%');
        let number = match spec {
            "" | "%" | "+" => self.current,
            "-" => self.previous,
            _ => match spec.parse() {
                Ok(number) => Some(number),
                Err(_) => return self.find_by_text(spec),
            },
        };
        number.filter(|number| self.get(*number).is_some()).ok_or(SpecError::Unknown)
    }

    fn find_by_text(&self, spec: &str) -> Result<usize, SpecError> {
        let mut found = self.jobs.iter().filter(|job| {
            job.members.iter().any(|member| match spec.strip_prefix('?') {
                Some(part) => member.text.contains(part),
                None => member.text.starts_with(spec),
            })
        });
        match (found.next(), found.next()) {
            (Some(job), None) => Ok(job.number),
            (Some(_), Some(_)) => Err(SpecError::Ambiguous),
            (None, _) => Err(SpecError::Unknown),
        }
    }

    fn is_stopped(&self, number: &usize) -> bool {
        self.get(*number).is_some_and(|job| job.state.is_stopped())
    }

    /// The youngest job below `limit` among those that are stopped, or among those that run.
    fn youngest(&self, limit: usize, wants_stopped: bool) -> Option<usize> {
        let found = self.jobs.iter().rfind(|job| {
            job.number < limit && !job.state.has_ended() && job.state.is_stopped() == wants_stopped
        });
        found.map(|job| job.number)
    }

    /// Chooses `%+` anew. A stopped job goes before one that runs.
    pub(crate) fn choose_current(&mut self) {
        let mut marked = [self.current, self.previous].into_iter().flatten();
        let chosen = marked
            .find(|number| self.is_stopped(number))
            .or_else(|| self.youngest(usize::MAX, true))
            .or_else(|| self.youngest(usize::MAX, false));

        match chosen {
            Some(number) => self.make_current(number),
            None => (self.current, self.previous) = (None, None),
        }
    }

    pub(crate) fn make_current(&mut self, number: usize) {
        if self.current != Some(number) {
            self.previous = self.current.replace(number);
        }
        if self.previous.is_some_and(|previous| previous != number && self.is_stopped(&previous)) {
            return;
        }

        let other = if self.is_stopped(&number) {
            self.youngest(number, true).or_else(|| self.youngest(usize::MAX, false))
        } else {
            self.youngest(number, false)
        };
        // A single job is both `%+` and `%-`.
        self.previous = other.or(Some(number));
    }

    pub(crate) fn mark(&self, number: usize) -> char {
        match Some(number) {
            number if number == self.current => '+',
            number if number == self.previous => '-',
            _ => ' ',
        }
    }

    /// `[1]+  Stopped                 vim`, without a newline. The long form has each PID.
    pub(super) fn line(&self, job: &Job, is_long: bool) -> String {
        let head = format!("[{}]{}", job.number, self.mark(job.number));
        let state = job.state.describe(is_long);
        let tail = if job.state == JobState::Running { " &" } else { "" };
        if !is_long {
            return format!("{head}  {state:<23} {}{tail}", job.text());
        }

        let first = &job.members[0];
        let mut text = format!("{head} {:>5} {state:<23} {}", first.pid, first.text);
        for member in &job.members[1..] {
            let own = member.exit.map(JobState::Ended).filter(|own| *own != job.state);
            let own = own.map(|own| own.describe(true)).unwrap_or_default();
            text += &format!("\n{:>10} {own:<21} | {}", member.pid, member.text);
        }
        text + tail
    }
}
