//! Signal delivery, and recording of each signal's outcome.
//!
//! Default actions do not apply to PID 1 of a namespace. It receives only signals that it handles,
//! and `SIGKILL` and `SIGSTOP` from outside the namespace (pid_namespaces(7)).

use std::sync::Arc;

use podlab_engine::CauseId;

use super::Kernel;
use super::job_control::Stop;
use super::process::{Body, ExitStatus, HostPid, ProcessState};
use crate::cri::{SignalOutcome, SignalRecord, SignalSender};
use crate::signal::{DefaultAction, Signal};

impl Kernel<'_> {
    pub fn send_signal(
        &mut self,
        host: HostPid,
        signal: Signal,
        sender: SignalSender,
        cause: CauseId,
    ) {
        let Some(process) =
            self.sandbox.processes.get_mut(&host).filter(|process| process.is_alive())
        else {
            return;
        };
        if let Body::Running = process.body {
            // The process is signalling itself; it handles the signal after the sending command
            // ends.
            process.self_signals.push((signal, sender, cause));
            return;
        }

        let handled = process.body.handles(signal);
        // A stopped process goes on even if it handles or ignores the signal.
        if signal == Signal::Cont && process.state == ProcessState::Stopped {
            process.state = ProcessState::Alive;
            self.sandbox.make_ready(host);
        }

        match self.resolve_signal(host, signal, sender, handled, cause) {
            SignalOutcome::Handled | SignalOutcome::WaitsForCommand { .. } => {
                self.deliver_to_handler(host, signal, cause)
            }
            SignalOutcome::Terminated => self.exit_process(host, ExitStatus::Signal(signal), cause),
            SignalOutcome::NoEffect if signal == Signal::Stop => {
                self.stop_process(host, Stop::Signal)
            }
            SignalOutcome::NoEffect if signal == Signal::Tstp => self.stop_process(host, Stop::Key),
            SignalOutcome::NoEffect | SignalOutcome::IgnoredByPidOne | SignalOutcome::Ignored => {}
        }
    }

    /// Sends `signal` to a process of this Pod, or to one of another that can be seen from here.
    pub fn signal_any(
        &mut self,
        host: HostPid,
        signal: Signal,
        sender: SignalSender,
        cause: CauseId,
    ) {
        if self.sandbox.processes.contains_key(&host) {
            self.send_signal(host, signal, sender, cause);
        } else {
            self.shared.outgoing_signals.push((host, signal, cause));
        }
    }

    /// Signals that a running process sent itself.
    pub fn take_self_signals(&mut self, host: HostPid) -> Vec<(Signal, SignalSender, CauseId)> {
        match self.sandbox.processes.get_mut(&host) {
            Some(process) => std::mem::take(&mut process.self_signals),
            None => Vec::new(),
        }
    }

    /// Determines and records the outcome of a signal, without applying it. `handled` is the
    /// outcome of the handler, if any.
    pub fn resolve_signal(
        &mut self,
        host: HostPid,
        signal: Signal,
        sender: SignalSender,
        handled: Option<SignalOutcome>,
        cause: CauseId,
    ) -> SignalOutcome {
        let Some(process) = self.sandbox.processes.get(&host) else {
            return SignalOutcome::NoEffect;
        };

        let is_uncatchable = matches!(signal, Signal::Kill | Signal::Stop);
        let is_external = matches!(sender, SignalSender::Runtime | SignalSender::Kernel);

        // Even `kill -9 1` does nothing if it comes from inside the container.
        let is_protected = process.pid == 1 && !(is_uncatchable && is_external);
        let outcome = match (signal.default_action(), handled) {
            _ if process.ignored.contains(signal) && !is_uncatchable => SignalOutcome::Ignored,
            (_, Some(outcome)) if !is_uncatchable => outcome,
            (DefaultAction::Ignore | DefaultAction::Continue, _) => SignalOutcome::NoEffect,
            _ if is_protected => SignalOutcome::IgnoredByPidOne,
            (DefaultAction::Terminate, _) => SignalOutcome::Terminated,
            // Stopping ends nothing; `send_signal` carries it out.
            (DefaultAction::Stop, _) => SignalOutcome::NoEffect,
        };

        self.record_signal_outcome(host, signal, sender, &outcome, cause);
        outcome
    }

    fn deliver_to_handler(&mut self, host: HostPid, signal: Signal, cause: CauseId) {
        if let Some(process) = self.sandbox.processes.get_mut(&host) {
            process.cause = cause;
            process.cpu.interrupt(self.now);
            process.body.queue_signal(signal);
            self.sandbox.make_ready(host);
        }
    }

    fn record_signal_outcome(
        &mut self,
        host: HostPid,
        signal: Signal,
        sender: SignalSender,
        outcome: &SignalOutcome,
        cause: CauseId,
    ) {
        let Some(process) = self.sandbox.processes.get(&host) else { return };
        let children = self
            .sandbox
            .processes
            .values()
            .filter(|other| other.parent == Some(host) && other.is_alive());
        let not_forwarded_to: Vec<Arc<str>> = match outcome {
            // A handler may still forward the signal, which is recorded separately.
            SignalOutcome::Handled => Vec::new(),
            // When PID 1 exits, the kernel kills all other processes.
            SignalOutcome::Terminated if process.pid == 1 => Vec::new(),
            _ => children
                .map(|child| format!("PID {} ({})", child.pid, child.command()).into())
                .collect(),
        };

        let record = SignalRecord {
            at: self.now,
            signal,
            sender,
            pid: process.pid,
            command: process.command(),
            outcome: outcome.clone(),
            not_forwarded_to,
            cause,
        };

        let Some(container) = process.container else { return };
        if let Some(container) = self.sandbox.containers.get_mut(&container) {
            container.record_signal(record);
        }
    }
}
