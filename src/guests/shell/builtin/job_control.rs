//! `jobs`, `fg`, `bg`, `disown` and `kill %1` under job control.

use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::signal::Signal;

use super::Outcome;
use super::arguments::Syntax;
use crate::Shell;
use crate::job_control::table::{JobState, SpecError};

pub(super) const JOBS: Syntax =
    Syntax { letters: "lnprs", usage: "jobs [-lnprs] [jobspec ...] or jobs -x command [args]" };
pub(super) const DISOWN: Syntax =
    Syntax { letters: "ahr", usage: "disown [-h] [-ar] [jobspec ... | pid ...]" };
const FG: Syntax = Syntax { letters: "", usage: "fg [job_spec]" };
const BG: Syntax = Syntax { letters: "", usage: "bg [job_spec ...]" };

impl Shell {
    /// Whether job specs mean the jobs of job control. A subshell sees those of its parent, for
    /// `jobs | wc -l`.
    pub(super) fn uses_job_table(&self) -> bool {
        self.has_job_control()
            || self.state.jobs.is_empty() && !self.state.bash.jobs.jobs.is_empty()
    }

    pub(super) fn control_jobs(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        self.update_jobs(host, kernel);
        let result = match argv[0].as_str() {
            "jobs" => self.list_jobs(argv, host, kernel),
            "disown" => self.disown(argv),
            name if !self.has_job_control() => Err(self.bash_error(name, "no job control")),
            "fg" => self.foreground(argv, host, kernel),
            _ => self.continue_in_background(argv, host, kernel),
        };
        result.unwrap_or_else(|failure| failure)
    }

    /// The number of a job; without a spec, of the current one.
    pub(super) fn job_number(&self, builtin: &str, spec: Option<&str>) -> Result<usize, Outcome> {
        self.state.bash.jobs.find(spec.unwrap_or("%")).map_err(|error| {
            let spec = spec.unwrap_or("current");
            let text = match error {
                SpecError::Unknown => format!("{spec}: no such job"),
                SpecError::Ambiguous => {
                    format!("{}: ambiguous job spec", spec.trim_start_matches(['%', '?']))
                }
            };
            self.bash_error(builtin, &text)
        })
    }

    fn job_numbers(&self, builtin: &str, specs: &[String]) -> Result<Vec<usize>, Outcome> {
        specs.iter().map(|spec| self.job_number(builtin, Some(spec))).collect()
    }

    fn all_job_numbers(&self) -> Vec<usize> {
        self.state.bash.jobs.jobs.iter().map(|job| job.number).collect()
    }

    fn list_jobs(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &Kernel<'_>,
    ) -> Result<Outcome, Outcome> {
        let arguments = self.parse_arguments(argv, &JOBS)?;
        let numbers = match arguments.operands {
            [] => self.all_job_numbers(),
            specs => self.job_numbers("jobs", specs)?,
        };

        let directory = crate::working_directory(host, kernel);
        let mut out = String::new();
        for number in numbers {
            let job = self.job(number);
            let is_left_out = arguments.has('r') && job.state != JobState::Running
                || arguments.has('s') && !job.state.is_stopped()
                || arguments.has('n') && job.is_reported;
            if is_left_out {
                continue;
            }

            if arguments.has('p') {
                out += &format!("{}\n", job.members[0].pid);
                continue;
            }
            out += &self.job_line(job, arguments.has('l'), &directory);
            self.state.bash.jobs.get_mut(number).expect("it was just listed").is_reported = true;
        }

        self.state.bash.jobs.remove_reported();
        Ok(Outcome::output(out))
    }

    fn foreground(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Outcome, Outcome> {
        let spec = self.parse_arguments(argv, &FG)?.operands.first();
        let number = self.job_number("fg", spec.map(String::as_str))?;
        let job = self.job(number);
        if job.state.has_ended() {
            return Err(self.bash_error("fg", "job has terminated"));
        }

        let note = self.directory_note(job, "\t", &crate::working_directory(host, kernel));
        podlab_machine::guest::write_line(host, 1, &(job.text() + &note), kernel);

        self.state.bash.jobs.make_current(number);
        let frame = self.give_terminal(number, false, host, kernel);
        self.signal_job(number, Signal::Cont, host, kernel);
        Ok(Outcome::Push(vec![frame]))
    }

    fn continue_in_background(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Outcome, Outcome> {
        let numbers = match self.parse_arguments(argv, &BG)?.operands {
            [] => vec![self.job_number("bg", None)?],
            specs => self.job_numbers("bg", specs)?,
        };

        let mut out = String::new();
        let mut err = String::new();
        let mut status = 0;
        for number in numbers {
            let job = self.job(number);
            if job.state.has_ended() {
                err += &self.state.format_builtin_error("bg", "job has terminated");
                status = 1;
                continue;
            }
            if job.state == JobState::Running {
                let text = format!("job {number} already in background");
                err += &self.state.format_builtin_error("bg", &text);
                continue;
            }

            let mark = self.state.bash.jobs.mark(number).to_string();
            let note = self.directory_note(job, "\t", &crate::working_directory(host, kernel));
            out += &format!("[{number}]{} {} &{note}\n", mark.trim(), job.text());
            self.state.last_background = Some(job.last().pid);

            self.signal_job(number, Signal::Cont, host, kernel);
            self.update_jobs(host, kernel);
            self.state.bash.jobs.choose_current();
        }
        Ok(Outcome::Done { status, out: out.into_bytes(), err })
    }

    fn disown(&mut self, argv: &[String]) -> Result<Outcome, Outcome> {
        let arguments = self.parse_arguments(argv, &DISOWN)?;
        let mut numbers = Vec::new();
        for spec in arguments.operands {
            let by_pid = spec.parse().ok().and_then(|pid| self.state.bash.jobs.with_pid(pid));
            numbers.push(match by_pid {
                Some(job) => job.number,
                None => self.job_number("disown", Some(spec))?,
            });
        }
        if numbers.is_empty() && (arguments.has('a') || arguments.has('r')) {
            numbers = self.all_job_numbers();
        } else if numbers.is_empty() {
            numbers.push(self.job_number("disown", None)?);
        }

        let table = &mut self.state.bash.jobs;
        for number in numbers {
            match table.get_mut(number) {
                Some(job) if arguments.has('r') && job.state != JobState::Running => {}
                Some(job) if arguments.has('h') => job.is_spared_hangup = true,
                _ => table.remove(number),
            }
        }
        Ok(Outcome::status(0))
    }

    /// `kill`, where a job spec stands for all processes of the job.
    pub(super) fn kill_jobs(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        self.update_jobs(host, kernel);
        let (specs, others): (Vec<String>, Vec<String>) =
            argv.iter().cloned().partition(|word| word.starts_with('%'));
        let numbers = match self.job_numbers("kill", &specs) {
            Ok(numbers) => numbers,
            Err(failure) => return failure,
        };

        let (name, pids) = match &others[1..] {
            [option, name, pids @ ..] if option == "-s" || option == "-n" => (name.as_str(), pids),
            [option, pids @ ..] if option == "--" => ("TERM", pids),
            [option, pids @ ..] if option.starts_with('-') => (&option[1..], pids),
            pids => ("TERM", pids),
        };
        match name.parse() {
            Ok(signal) => {
                for number in numbers {
                    self.signal_job(number, signal, host, kernel);
                }
            }
            // Signal 0 only asks whether the jobs exist.
            Err(_) if name == "0" => {}
            Err(_) => {
                return self.bash_error("kill", &format!("{name}: invalid signal specification"));
            }
        }

        if pids.is_empty() {
            Outcome::status(0)
        } else {
            self.run_tool_as_builtin(&others, host, kernel)
        }
    }
}
