//! The lifecycle of a catalogue program: startup logs, opening ports, and `exec` of its arguments.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{Certificate, LogStream};
use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;
use podlab_machine::guest::{Guest, write_line};
use podlab_machine::image::spec::{DataServerKind, LogSpec, ProgramSpec, Template, parse_duration};
use podlab_machine::image::stand_in;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid};
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;
use podlab_machine::signal::Signal;

use super::calls::Calls;
use super::dependency::DependencyCheck;
use super::pace::Pace;
use super::prometheus::Monitor;
use super::scripts::Scripts;
use super::shutdown::Shutdown;
use super::template::{Scope, fill};
use super::{options, questions};

const FILE_SUBCOMMAND: &str = "<file>";
/// Begins a port like `tls=/tls/server.crt:8443`.
const TLS_PREFIX: &str = "tls=";

/// A running program of the catalogue.
#[derive(Clone, Debug)]
pub struct Program {
    pub(super) spec: Arc<ProgramSpec>,
    pub(super) started_at: SimTime,
    pub(super) stage: Stage,
    pub(super) lines_logged: usize,
    pub(super) ports_opened: usize,
    pub(super) signals: Vec<Signal>,
    pub(super) shutdown: Option<Shutdown>,
    pub(super) requests: u64,
    pub(super) in_flight: u64,
    /// CPU used by each in-flight request, estimated from the last request.
    pub(super) millicores_per_request: u64,
    /// With limited concurrency: when the last accepted request finishes.
    pub(super) busy_until: SimTime,
    pub(super) leaked_bytes: u64,
    /// Memory held by the backing component or data server.
    pub(super) held_bytes: u64,
    /// `memory.start` of the spec once it has been read, unless it has placeholders.
    pub(super) memory_curve: Option<super::usage::MemoryCurve>,
    pub(super) cpu_spent: SimDuration,
    pub(super) pace: Pace,
    /// Whether a request has ever had to wait for CPU.
    pub(super) has_waited: bool,
    pub(super) is_ready: bool,
    pub(super) responses_by_status: BTreeMap<u16, u64>,
    pub(super) sighup_count: u32,
    /// Set if the program is a Prometheus.
    pub(super) monitor: Option<Arc<Monitor>>,
    /// Set if the spec has `keeps`.
    pub(super) data: Option<Box<dyn Guest>>,
    /// Set once the code that the spec names in `builtin` has started.
    pub(super) builtin: Option<Box<dyn Guest>>,
    /// Set while connecting to the server in the spec's `needs`.
    pub(super) dependency_check: Option<DependencyCheck>,
    pub(super) scripts: Scripts,
    pub(super) calls: Calls,
    /// Until its first step.
    unread_options: Vec<String>,
    /// Whether it is asked for its version or for help, and its description has no answer.
    is_asked: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    New,
    /// It runs out of memory at this time, before it has started.
    Starving(SimTime),
    Up,
}

impl Program {
    /// The program that a command line selects: `spec`, or one of its subcommands.
    #[must_use]
    pub fn load(
        spec: &Arc<ProgramSpec>,
        argv: &[String],
        now: SimTime,
        data_server: fn(DataServerKind) -> Box<dyn Guest>,
    ) -> Self {
        let unread_options = options::unread(spec, argv);
        let is_asked = questions::is_open(spec, argv);
        let spec = match argv.iter().skip(1).find_map(|arg| spec.subcommands.get(arg)) {
            Some(subcommand) => Arc::new(subcommand.clone()),
            None => Arc::clone(spec),
        };
        let data = spec.keeps.map(data_server);
        Self { unread_options, is_asked, ..Self::with_data_server(spec, data, now) }
    }

    pub(super) fn with_data_server(
        spec: Arc<ProgramSpec>,
        data: Option<Box<dyn Guest>>,
        now: SimTime,
    ) -> Self {
        Self {
            data,
            spec,
            started_at: now,
            stage: Stage::New,
            lines_logged: 0,
            ports_opened: 0,
            signals: Vec::new(),
            shutdown: None,
            requests: 0,
            in_flight: 0,
            millicores_per_request: 0,
            busy_until: SimTime::ZERO,
            leaked_bytes: 0,
            held_bytes: 0,
            memory_curve: None,
            cpu_spent: SimDuration::ZERO,
            pace: Pace::default(),
            has_waited: false,
            is_ready: false,
            responses_by_status: BTreeMap::new(),
            sighup_count: 0,
            monitor: None,
            builtin: None,
            dependency_check: None,
            scripts: Scripts::default(),
            calls: Calls::default(),
            unread_options: Vec::new(),
            is_asked: false,
        }
    }

    /// Whether it has a handler for `signal`.
    #[must_use]
    pub(crate) fn handles(&self, signal: Signal) -> bool {
        self.spec.signals.contains_key(&signal)
            || self.data.as_ref().is_some_and(|data| data.handles(signal).is_some())
    }

    /// Whether it reaps orphaned processes.
    #[must_use]
    pub(crate) fn reaps(&self) -> bool {
        self.spec.reaps
    }

    /// The handler runs in the next step.
    pub(crate) fn queue_signal(&mut self, signal: Signal) {
        self.sighup_count += u32::from(signal == Signal::Hup);
        self.signals.push(signal);
    }

    /// Runs until the program blocks or exits.
    pub(super) fn advance(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
        if self.stage == Stage::New {
            self.stage = Stage::Up;
            if self.is_asked
                && let Some(status) = questions::answer(&mut GuestContext::new(host, kernel))
            {
                return Step::Exit(status);
            }

            self.choose_by_file(host, kernel);
            let unread = std::mem::take(&mut self.unread_options);
            let refusal = options::report(unread, &mut GuestContext::new(host, kernel));
            if let Some(status) = refusal.or_else(|| self.missing_environment(host, kernel)) {
                return Step::Exit(status);
            }
            self.start_dependency_check(host, kernel);
        }

        if let Stage::Starving(end) = self.stage {
            if kernel.now < end {
                return Step::until(Some(end));
            }
            // Its limit may have been raised meanwhile.
            ready!(self.update_memory(host, kernel));
            self.stage = Stage::Up;
        }

        // Nothing is logged or opened before the server that it needs has answered.
        if let Err(step) = self.poll_dependency_check(host, kernel) {
            return step;
        }

        let end_of_start = self.keep_pace(host, kernel);
        let next_line = self.write_due_lines(host, kernel);

        // These kinds of programs do none of what follows.
        if self.spec.tells.is_some() {
            return Step::Exit(self.send_control_signal(host, kernel));
        }
        if self.spec.then_arguments && self.lines_logged == self.spec.log.len() {
            return self.exec_arguments(host, kernel);
        }
        if let Some(end) = self.starves_at(host, kernel) {
            self.stage = Stage::Starving(end);
            return Step::until(Some(end));
        }
        if self.data.is_some() {
            return self.step_data_server(host, kernel);
        }

        let next_port = ready!(self.open_due_ports(host, kernel));

        // The spec says when to exit; the builtin hears the signal as well, for instance to reload.
        for signal in std::mem::take(&mut self.signals) {
            self.handle_signal(signal, host, kernel);
            if let Some(builtin) = &mut self.builtin {
                builtin.on_signal(signal);
            }
        }

        let next_of_builtin = match self.step_builtin(host, kernel) {
            Step::Wait(_, at) => at,
            step => return step,
        };
        let next_of_scripts = self.scripts.advance(host, kernel);
        let next_of_calls = self.calls.advance(host, kernel);
        let next_growth = ready!(self.update_memory(host, kernel));

        self.start_scheduled_exit(host, kernel);
        let exit_at = self.exit_due_at(kernel.now);
        if exit_at.is_some_and(|at| at <= kernel.now) {
            return Step::Exit(self.finish_shutdown(host, kernel));
        }

        let scheduled_exit = self.scheduled_exit_at(host, kernel);
        Step::until_earliest(&[
            end_of_start,
            next_line,
            next_port,
            next_of_builtin,
            next_of_scripts,
            next_of_calls,
            next_growth,
            exit_at,
            scheduled_exit,
        ])
    }

    /// Takes the subcommand [`FILE_SUBCOMMAND`], if there is one and the first operand is a file.
    fn choose_by_file(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        let Some(subcommand) = self.spec.subcommands.get(FILE_SUBCOMMAND) else { return };
        let mut ctx = GuestContext::new(host, kernel);

        let argv = ctx.argv();
        let operand = argv.iter().skip(1).find(|arg| !arg.starts_with('-'));
        if operand.is_some_and(|file| ctx.read(file).is_ok()) {
            self.spec = Arc::new(subcommand.clone());
            self.memory_curve = None;
            self.unread_options.clear();
        }
    }

    /// Prints the message of the first required variable that is not set, and returns its exit
    /// status.
    fn missing_environment(&self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<ExitStatus> {
        let process = kernel.sandbox.processes.get(&host)?;
        // An entrypoint script checks its variables only when it is about to start its server.
        let server = &self.spec.options_for;
        if !server.is_empty()
            && process.argv.get(1).is_some_and(|arg| arg != server && !arg.starts_with('-'))
        {
            return None;
        }

        let env = Arc::clone(&process.env);
        let missing = self.spec.requires_env.iter().find(|required| {
            required.any_of.iter().all(|name| env.get(name).is_none_or(String::is_empty))
        })?;
        write_line(host, 2, &missing.message, kernel);
        Some(ExitStatus::Code(missing.exit))
    }

    /// Returns when the next line is due.
    fn write_due_lines(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<SimTime> {
        let spec = Arc::clone(&self.spec);
        while let Some(LogSpec { after, text, stderr }) = spec.log.get(self.lines_logged) {
            let at = self.due_at(after.0);
            if at > kernel.now {
                return Some(at);
            }
            self.lines_logged += 1;
            self.log(host, text, *stderr, kernel);
        }
        None
    }

    pub(super) fn log(&self, host: HostPid, text: &str, stderr: bool, kernel: &mut Kernel<'_>) {
        // podlab's remark is no output of the program, so no redirection takes it.
        if stand_in::is_program(&self.spec)
            && let Some(container) = kernel.container_of(host).map(|it| it.id)
        {
            return kernel.write_log(container, LogStream::Stderr, format!("{text}\n").as_bytes());
        }

        let line = Scope::for_process(host, kernel).expand(text);
        write_line(host, if stderr { 2 } else { 1 }, &line, kernel);
    }

    /// `exec "$@"`
    fn exec_arguments(&self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
        let Some(process) = kernel.sandbox.processes.get(&host) else {
            return Step::Exit(ExitStatus::Code(1));
        };
        let mut argv = process.argv[1..].to_vec();
        let server = &self.spec.options_for;
        if !server.is_empty() && argv.first().is_some_and(|arg| is_argument_for(server, arg)) {
            argv.insert(0, server.clone());
        }

        if argv.is_empty() {
            return Step::Exit(ExitStatus::Code(0));
        }

        match kernel.execv(host, &argv) {
            Ok(()) => Step::Exec,
            Err(error) => {
                // The entrypoint stands for a shell script, so it fails as a shell does.
                let script = &self.spec.path;
                let (message, code) = match error {
                    Errno::NotFound => ("not found".to_owned(), 127),
                    error => (error.to_string(), 126),
                };
                write_line(host, 2, &format!("{script}: exec: {}: {message}", argv[0]), kernel);
                Step::Exit(ExitStatus::Code(code))
            }
        }
    }

    /// Returns when the next port is due.
    fn open_due_ports(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Option<SimTime>, ExitStatus> {
        // A program that is shutting down must not open again what it has closed.
        if self.shutdown.is_some() || self.is_starting_stand_in() {
            return Ok(None);
        }

        let spec = Arc::clone(&self.spec);
        while let Some(listen) = spec.listen.get(self.ports_opened) {
            let at = self.due_at(self.resolve_duration(&listen.after, host, kernel));
            if at > kernel.now {
                return Ok(Some(at));
            }

            self.ports_opened += 1;
            let Some(port) = self.resolve_port(&listen.port, host, kernel) else { continue };
            let address = Scope::for_process(host, kernel).expand(&listen.port.0);
            let file =
                address.strip_prefix(TLS_PREFIX).and_then(|rest| Some(rest.rsplit_once(':')?.0));
            let certificate = file.and_then(|file| certificate_in(file, host, kernel));
            if file.is_some() && certificate.is_none() {
                continue;
            }

            if let Err(error) = kernel.listen(host, port) {
                // A stand-in only guesses its ports: a sidecar is often probed on its neighbour's.
                if stand_in::is_program(&spec) && kernel.sandbox.listeners.contains_key(&port) {
                    continue;
                }
                let text = format!("listen tcp :{port}: bind: {}", error.go_message());
                write_line(host, 2, &text, kernel);
                return Err(ExitStatus::Code(1));
            }
            if address.starts_with("127.") || address.starts_with("localhost:") {
                kernel.sandbox.loopback_ports.push(port);
            }
            kernel.sandbox.certificates.extend(certificate.map(|it| (port, it.into())));
        }
        Ok(None)
    }

    /// The cluster component that the program stands for, if any.
    #[must_use]
    pub(crate) fn component(&self) -> Option<&str> {
        self.spec.component.as_deref()
    }

    /// The Prometheus state, if the program is one.
    #[must_use]
    pub(crate) fn monitor(&self) -> Option<&Monitor> {
        self.monitor.as_deref()
    }

    pub(crate) fn monitor_mut(&mut self) -> &mut Monitor {
        Arc::make_mut(self.monitor.get_or_insert_default())
    }

    /// Sets the readiness that routes with `whenReady` depend on.
    pub(crate) fn set_ready(&mut self, is_ready: bool) {
        self.is_ready = is_ready;
    }

    pub(super) fn resolve_duration(
        &self,
        template: &Template,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> SimDuration {
        // An empty or invalid duration means none; it may come from a variable of the Pod.
        parse_duration(&fill(template, host, kernel)).unwrap_or(SimDuration::ZERO)
    }

    pub(super) fn resolve_port(
        &self,
        template: &Template,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<u16> {
        let filled = Scope::for_process(host, kernel).expand(&template.0);
        filled.rsplit(':').next()?.trim().trim_end_matches("/tcp").parse().ok()
    }
}

fn certificate_in(file: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Certificate> {
    let pem = GuestContext::new(host, kernel).read(file).ok()?;
    Certificate::parse_chain(&pem).into_iter().next()
}

/// Whether an entrypoint script takes its first argument for one of `server`, not for a command.
fn is_argument_for(server: &str, argument: &str) -> bool {
    argument.starts_with('-') || (server == "redis-server" && argument.ends_with(".conf"))
}
