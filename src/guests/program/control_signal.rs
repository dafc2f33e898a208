//! Control commands such as `nginx -s reload`, which signal the running instance.

use std::sync::Arc;

use podlab_machine::cri::SignalSender;
use podlab_machine::guest::write_line;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid};

use super::Program;
use super::template::Scope;

impl Program {
    /// Sends the signal that an argument stands for.
    pub(super) fn send_control_signal(&self, host: HostPid, kernel: &mut Kernel<'_>) -> ExitStatus {
        let spec = Arc::clone(&self.spec);
        let (Some(control), Some(caller)) = (&spec.tells, kernel.sandbox.processes.get(&host))
        else {
            return ExitStatus::Code(1);
        };

        let pid = caller.pid;
        let cause = caller.cause;
        let signal = caller.argv.iter().rev().find_map(|arg| control.signals.get(arg)).copied();

        // The real programs read a PID file. Here the instance is found by its name.
        let target = kernel.sandbox.processes.values().find(|other| {
            other.host != host
                && other.is_alive()
                && other.namespace == caller.namespace
                && other.body.get::<Self>().is_some()
                && other.name() == caller.name()
        });
        let target = target.map(|process| process.host);

        let error_message = match (signal, target) {
            (Some(signal), Some(target)) => {
                kernel.send_signal(target, signal, SignalSender::Process(pid), cause);
                return ExitStatus::Code(0);
            }
            (None, _) => &control.unknown,
            (_, None) => &control.missing,
        };

        let error_message = Scope::for_process(host, kernel).expand(error_message);
        write_line(host, 2, &error_message, kernel);
        ExitStatus::Code(1)
    }
}
