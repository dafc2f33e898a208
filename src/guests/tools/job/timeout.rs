//! `timeout`: runs a command with a time limit.
//!
//! GNU's waits for the command and signals its whole process group. busybox's execs the command and
//! forks a watchdog that polls every second, so the exit code is that of the command.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{SignalOutcome, SignalSender};
use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Output};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{Body, ExitStatus, HostPid, ProcessState, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::options::{Arg, Parser};
use podlab_machine::signal::Signal;

use crate::ToolProcess;

/// How often the watchdog checks that the command is still alive.
const POLL_INTERVAL: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Debug)]
struct Options {
    signal: Signal,
    after: SimDuration,
    kill_after: Option<SimDuration>,
    preserves_status: bool,
    /// `--foreground`: the command keeps the terminal, and its children are not signalled.
    stays_in_group: bool,
    argv: Vec<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct Timeout {
    options: Options,
    is_busybox: bool,
    child: Option<HostPid>,
    deadline: Option<SimTime>,
    /// The signal sent at the deadline.
    sent: Option<Signal>,
    pending_signals: Vec<Signal>,
}

/// The process that enforces the time limit for busybox.
#[derive(Clone, Debug)]
struct Watchdog {
    target: HostPid,
    signal: Signal,
    deadline: SimTime,
    kill_after: Option<SimDuration>,
}

/// The signals that GNU's `timeout` forwards to the command.
fn is_forwarded(signal: Signal) -> bool {
    matches!(signal, Signal::Term | Signal::Int | Signal::Quit | Signal::Hup | Signal::Alrm)
}

impl Timeout {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let is_busybox = context.flavour == Flavour::Busybox;
        let options = parse_options(&context.argv[1..], is_busybox)?;
        Ok(Self {
            options,
            is_busybox,
            child: None,
            deadline: None,
            sent: None,
            pending_signals: Vec::new(),
        })
    }

    fn spawn_command(&mut self, host: HostPid, kernel: &mut Kernel<'_>, out: &mut Output) -> Step {
        let Some(process) = kernel.sandbox.processes.get_mut(&host) else { return Step::exit(125) };
        // A new process group, so that signals reach the command and its descendants.
        if !self.options.stays_in_group {
            process.group = host;
        }
        let env = Arc::clone(&process.env);
        match kernel.start_child(host, &self.options.argv, env, &[]) {
            Ok(child) => {
                self.child = Some(child);
                // A duration of 0 disables the limit.
                self.deadline = (self.options.after > SimDuration::ZERO)
                    .then_some(kernel.now + self.options.after);
                Step::Wait(WaitReason::Child, self.deadline)
            }
            Err(error) => {
                out.eprint(&format!(
                    "timeout: failed to run command '{}': {error}\n",
                    self.options.argv[0]
                ));
                Step::exit(if error == Errno::NotFound { 127 } else { 126 })
            }
        }
    }

    fn signal_command(
        &self,
        child: HostPid,
        signal: Signal,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        if self.options.stays_in_group {
            return send_signal(child, host, signal, kernel);
        }
        signal_group(host, signal, kernel);

        // A command that has stopped at the terminal could not run its handler.
        if kernel.sandbox.processes.get(&child).is_some_and(|it| it.state == ProcessState::Stopped)
        {
            signal_group(host, Signal::Cont, kernel);
        }
    }

    fn exec_command(&mut self, host: HostPid, kernel: &mut Kernel<'_>, out: &mut Output) -> Step {
        let Options { signal, after, kill_after, argv, .. } = &self.options;
        let watchdog = Watchdog {
            target: host,
            signal: *signal,
            deadline: kernel.now + *after,
            kill_after: *kill_after,
        };

        // The watchdog goes to PID 1, so that the command has no child that it does not know.
        if let Some(child) = kernel.fork(host, Body::new(ToolProcess::forked("timeout", watchdog)))
        {
            let namespace = kernel.sandbox.processes.get(&child).map(|process| process.namespace);
            let init = namespace
                .and_then(|namespace| kernel.sandbox.find(namespace, 1))
                .map(|init| init.host);
            if let Some(process) = kernel.sandbox.processes.get_mut(&child) {
                process.parent = init;
            }
        }

        match kernel.execv(host, argv) {
            Ok(()) => Step::Exec,
            Err(error) => {
                out.eprint(&format!("timeout: can't execute '{}': {error}\n", argv[0]));
                Step::exit(if error == Errno::NotFound { 127 } else { 126 })
            }
        }
    }
}

impl Guest for Timeout {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        if self.is_busybox {
            return self.exec_command(host, kernel, out);
        }
        let Some(child) = self.child else { return self.spawn_command(host, kernel, out) };
        for signal in std::mem::take(&mut self.pending_signals) {
            self.signal_command(child, signal, host, kernel);
        }
        if let Some(exit_status) = kernel.try_wait(child) {
            // It dies as its command did, which tells a shell to give up the loop around it.
            if self.sent.is_none() && exit_status == ExitStatus::Signal(Signal::Int) {
                return Step::Exit(exit_status);
            }
            return Step::exit(match (self.sent, exit_status) {
                (Some(Signal::Kill), _) => Signal::Kill.exit_code(),
                (Some(_), _) if !self.options.preserves_status => 124,
                (_, exit_status) => exit_status.code(),
            });
        }
        if self.deadline.is_some_and(|deadline| deadline <= kernel.now) {
            let signal = if self.sent.is_some() { Signal::Kill } else { self.options.signal };
            self.sent = Some(signal);
            self.deadline = self.options.kill_after.take().map(|after| kernel.now + after);
            self.signal_command(child, signal, host, kernel);
        }
        Step::Wait(WaitReason::Child, self.deadline)
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        is_forwarded(signal).then_some(SignalOutcome::Handled)
    }

    fn on_signal(&mut self, signal: Signal) {
        self.pending_signals.push(signal);
    }

    fn ignores_terminal_stops(&self) -> bool {
        true
    }
}

impl Guest for Watchdog {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, _) = ctx.split();

        let is_alive =
            kernel.sandbox.processes.get(&self.target).is_some_and(|process| process.is_alive());
        if !is_alive {
            return Step::exit(0);
        }
        if self.deadline <= kernel.now {
            send_signal(self.target, host, self.signal, kernel);
            let Some(after) = self.kill_after.take() else { return Step::exit(0) };
            self.signal = Signal::Kill;
            self.deadline = kernel.now + after;
        }
        Step::Wait(WaitReason::Time, Some(self.deadline.min(kernel.now + POLL_INTERVAL)))
    }
}

/// Signals every member of the group except the sender.
fn signal_group(host: HostPid, signal: Signal, kernel: &mut Kernel<'_>) {
    for member in kernel.process_group(host).into_iter().filter(|member| *member != host) {
        send_signal(member, host, signal, kernel);
    }
}

fn send_signal(target: HostPid, sender: HostPid, signal: Signal, kernel: &mut Kernel<'_>) {
    if let Some(process) = kernel.sandbox.processes.get(&sender) {
        let pid = process.pid;
        let cause = process.cause;
        kernel.send_signal(target, signal, SignalSender::Process(pid), cause);
    }
}

fn parse_options(args: &[String], is_busybox: bool) -> Result<Options, CommandError> {
    let mut signal = Signal::Term;
    let mut kill_after = None;
    let mut preserves_status = false;
    let mut stays_in_group = false;

    let mut parser = Parser::new(args);
    while let Some(arg) = parser.next_option() {
        match arg {
            Arg::Short('s') | Arg::Long("signal") => {
                let name = parser.value().unwrap_or("");
                signal = name
                    .parse()
                    .map_err(|_| usage_error(&format!("'{name}': invalid signal"), is_busybox))?;
            }
            Arg::Short('k') | Arg::Long("kill-after") => {
                kill_after = Some(parse_interval(parser.value().unwrap_or(""), is_busybox)?);
            }
            Arg::Long("preserve-status") => preserves_status = true,
            Arg::Long("foreground") => stays_in_group = true,
            _ => {}
        }
    }

    let Some((after, argv)) = parser.rest().split_first().filter(|(_, argv)| !argv.is_empty())
    else {
        return Err(usage_error("missing operand", is_busybox));
    };
    let after = parse_interval(after, is_busybox)?;
    Ok(Options { signal, after, kill_after, preserves_status, stays_in_group, argv: argv.to_vec() })
}

fn parse_interval(text: &str, is_busybox: bool) -> Result<SimDuration, CommandError> {
    let what = if is_busybox { "number" } else { "time interval" };
    parse_duration(text).ok_or_else(|| usage_error(&format!("invalid {what} '{text}'"), is_busybox))
}

fn usage_error(text: &str, is_busybox: bool) -> CommandError {
    if is_busybox {
        (1, text.to_owned())
    } else {
        (125, format!("{text}\nTry 'timeout --help' for more information."))
    }
}
