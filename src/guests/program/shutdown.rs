//! Program shutdown: signal handlers, draining and scheduled exits.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::image::spec::{ReactionSpec, parse_duration};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid};
use podlab_machine::signal::Signal;

use super::Program;
use super::template::Scope;

/// A shutdown in progress.
#[derive(Clone, Debug)]
pub(super) struct Shutdown {
    code: i32,
    /// The earliest exit. A draining program also waits for in-flight requests, until `latest`.
    earliest: SimTime,
    latest: SimTime,
    drains: bool,
    last_log: Vec<String>,
    log_to_stderr: bool,
}

impl Shutdown {
    /// An exit without waiting and without a word.
    fn immediate(code: i32, now: SimTime) -> Self {
        Self {
            code,
            earliest: now,
            latest: now,
            drains: false,
            last_log: Vec::new(),
            log_to_stderr: true,
        }
    }
}

impl Program {
    pub(super) fn handle_signal(&mut self, signal: Signal, host: HostPid, kernel: &mut Kernel<'_>) {
        let spec = Arc::clone(&self.spec);
        let Some(reaction) = spec.signals.get(&signal) else { return };
        for line in &reaction.log {
            self.log(host, line, false, kernel);
        }
        if let Some(code) = reaction.exit {
            self.start_shutdown(code, reaction, host, kernel);
        }
    }

    fn start_shutdown(
        &mut self,
        code: i32,
        reaction: &ReactionSpec,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let earliest = kernel.now + self.resolve_duration(&reaction.after, host, kernel);
        let latest = match &reaction.drain_timeout {
            Some(template) => kernel.now + self.resolve_duration(template, host, kernel),
            None => SimTime::MAX,
        };

        // A second signal may cut a drain short: the earlier exit wins.
        if self.shutdown.as_ref().is_some_and(|old| !old.drains && old.earliest <= earliest) {
            return;
        }
        self.shutdown = Some(Shutdown {
            code,
            earliest,
            latest,
            drains: reaction.drain,
            last_log: reaction.last_log.clone(),
            log_to_stderr: false,
        });

        if !reaction.keep_listening {
            for port in kernel.sandbox.ports_of(host) {
                kernel.stop_listening(port, kernel.cause_of(host));
            }
        }
    }

    /// `None` if no shutdown is in progress, or while draining without a timeout.
    pub(super) fn exit_due_at(&self, now: SimTime) -> Option<SimTime> {
        let shutdown = self.shutdown.as_ref()?;
        if shutdown.drains && self.in_flight > 0 && now < shutdown.latest {
            return (shutdown.latest < SimTime::MAX).then_some(shutdown.latest);
        }
        Some(shutdown.earliest)
    }

    pub(super) fn finish_shutdown(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> ExitStatus {
        let Some(shutdown) = self.shutdown.take() else { return ExitStatus::Code(0) };
        for line in &shutdown.last_log {
            self.log(host, line, shutdown.log_to_stderr, kernel);
        }
        ExitStatus::Code(shutdown.code)
    }

    /// The exit time set by the spec's `ends`.
    pub(super) fn scheduled_exit_at(
        &self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<SimTime> {
        let ends = self.spec.ends.as_ref().filter(|_| self.shutdown.is_none())?;
        let after = Scope::for_process(host, kernel).expand(&ends.after.0);
        Some(self.due_at(parse_duration(&after)?))
    }

    pub(super) fn start_scheduled_exit(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.scheduled_exit_at(host, kernel).is_none_or(|at| at > kernel.now) {
            return;
        }

        let spec = Arc::clone(&self.spec);
        let Some(ends) = &spec.ends else { return };
        let code = Scope::for_process(host, kernel).expand(&ends.exit.0).parse().unwrap_or(0);
        self.shutdown =
            Some(Shutdown { last_log: ends.log.clone(), ..Shutdown::immediate(code, kernel.now) });
    }

    /// Exits as soon as all in-flight requests have their responses.
    pub(super) fn exit_after_response(&mut self, code: i32, now: SimTime) {
        self.shutdown =
            Some(Shutdown { drains: true, latest: SimTime::MAX, ..Shutdown::immediate(code, now) });
    }

    /// Exits at once, on behalf of the cluster component that the program stands for.
    pub(crate) fn quit(&mut self, now: SimTime, code: i32) {
        self.shutdown = Some(Shutdown::immediate(code, now));
    }
}
