//! Starts a tool: dispatches on its name and arguments.

use std::sync::Arc;

use super::{State, Stream, ToolProcess};
use crate::filter::parse_filter;
use crate::job::Follow;
use crate::sed_in_place::edit_in_place;
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::MachineEventKind;
use podlab_machine::guest::{Context, Output, Run};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid};
use podlab_machine::kernel::run::Step;

/// The memory that every tool uses, in bytes.
const TOOL_MEMORY: u64 = 400 << 10;

impl ToolProcess {
    pub(super) fn start(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        if kernel.set_memory_usage(host, TOOL_MEMORY) {
            return Some(Step::Exit(ExitStatus::OomKilled));
        }

        let argv = Arc::clone(&kernel.sandbox.processes.get(&host)?.argv);
        let args = &argv[1..];
        match &*Arc::clone(&self.tool.name) {
            "sleep" => self.sleep(args, kernel.now),
            "nohup" if args.is_empty() => self.finish(125, "missing operand"),
            "env" | "nohup" => self.env(args, host, kernel),
            "chroot" => self.chroot(args, host, kernel),
            "unshare" => self.unshare(args, host, kernel),
            "yes" => self.yes(args),
            "seq" => self.seq(args),
            "dd" if self.try_device_copy(args, host, kernel) => None,
            "tee" => self.tee(args, host, kernel),
            "tar" => self.tar(args, host, kernel),
            "sed" if self.try_edit_in_place(&argv, host, kernel) => None,
            name => match parse_filter(&argv, self.tool.flavour) {
                Ok(Some(command))
                    if command.follows && command.files.iter().any(|file| is_stored(file)) =>
                {
                    let follow =
                        Follow::new(command.files, command.filter, args, self.tool.flavour);
                    self.state = State::Guest(Box::new(follow));
                    None
                }
                Ok(Some(command)) => {
                    self.state = State::Filter(Box::new(Stream::new(command)));
                    None
                }
                Ok(None) => self.start_command(&argv, host, kernel),
                Err(error) => self.finish(
                    if matches!(name, "grep" | "egrep" | "fgrep" | "sort") { 2 } else { 1 },
                    &error,
                ),
            },
        }
    }

    /// Starts a tool that is not a filter, with the code that the registry has for it.
    fn start_command(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let process = kernel.sandbox.processes.get(&host)?;
        let cause = process.cause;
        let container = process.container;
        let env = Arc::clone(&process.env);
        let mut context = Context::new(kernel, host, argv, self.tool.flavour, env);
        match context.kernel.shared.guests.command(context.name()).map(|command| command.run) {
            Some(Run::Immediate(run)) => {
                let code = run(&mut context);
                return self.finish_with_output(context, code);
            }
            Some(Run::Guest(start)) => {
                match start(&mut context) {
                    Ok(guest) => self.state = State::Guest(guest),
                    Err((code, text)) => return self.finish(code, &text),
                }
                return None;
            }
            Some(Run::InRunner) | None => {}
        }

        let note = format!("podlab does not model the command `{}`.", self.tool.name);
        kernel.emit(
            cause,
            MachineEventKind::NotModelled { container: container?, note: note.into() },
        );
        self.finish(127, "not modelled by podlab")
    }

    /// `sed -i`; `false` for a `sed` that is a filter.
    fn try_edit_in_place(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> bool {
        let Some(env) = kernel.sandbox.processes.get(&host).map(|process| Arc::clone(&process.env))
        else {
            return false;
        };
        let mut context = Context::new(kernel, host, argv, self.tool.flavour, env);
        let Some(code) = edit_in_place(&mut context) else { return false };
        self.finish_with_output(context, code);
        true
    }

    /// Queues the context's output and exits with `code`.
    pub(super) fn finish_with_output(
        &mut self,
        context: Context<'_, '_>,
        code: i32,
    ) -> Option<Step> {
        self.unwritten = Output { stdout: context.out, stderr: context.err };
        self.finish(code, "")
    }

    /// `sleep number[suffix]…`: sleeps for the sum of the durations.
    fn sleep(&mut self, args: &[String], now: SimTime) -> Option<Step> {
        if args.is_empty() {
            return self.finish(1, "missing operand");
        }
        let mut total = SimDuration::ZERO;
        for word in args {
            match parse_duration(word) {
                Some(duration) => total += duration,
                None if word == "infinity" || word == "inf" => {
                    self.state = State::Sleep(None);
                    return None;
                }
                None if self.tool.flavour == Flavour::Busybox => {
                    return self.finish(1, &format!("invalid number '{word}'"));
                }
                None => return self.finish(1, &format!("invalid time interval '{word}'")),
            }
        }
        self.state = State::Sleep(Some(now + total));
        None
    }
}

/// Whether a name stands for a file with stored bytes, as opposed to a stream.
fn is_stored(file: &str) -> bool {
    file != "-"
        && !file.starts_with("/proc/")
        && (!file.starts_with("/dev/") || file.starts_with("/dev/shm/"))
}
