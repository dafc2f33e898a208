//! The startup dependency check: a program connects once to the server it `needs`, and exits if
//! that fails.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::resolve::{Resolution, Resolver, resolve_locally};
use podlab_machine::cri::{Outgoing, OutgoingId, OutgoingResult, resolved_address};
use podlab_machine::guest::write_line;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;

use super::Program;
use super::template::Scope;

/// The default of database clients (`PGCONNECT_TIMEOUT` of `pg_isready`).
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_secs(3);

#[derive(Clone, Debug)]
pub(super) enum DependencyCheck {
    /// The DNS lookup, and the port to connect to.
    Resolving(Box<Resolver>, u16),
    /// The connection attempt and its deadline.
    Connecting(OutgoingId, SimTime),
}

impl Program {
    pub(super) fn start_dependency_check(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        let Some(dependency) = &self.spec.needs else { return };
        let server = Scope::for_process(host, kernel).expand(&dependency.server);
        let Some((name, port)) = server.rsplit_once(':') else { return };
        let Ok(port) = port.parse() else { return };

        self.dependency_check = Some(match resolve_locally(name, kernel) {
            Some(address) => connect(address, port, host, kernel),
            None => DependencyCheck::Resolving(Box::new(Resolver::new(name, host, kernel)), port),
        });
    }

    /// `Ok` once the server was reached or none is needed. Otherwise the step to return: wait or
    /// exit.
    pub(super) fn poll_dependency_check(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Step> {
        if self.dependency_check.is_some() && !self.signals.is_empty() {
            for signal in std::mem::take(&mut self.signals) {
                self.handle_signal(signal, host, kernel);
            }
            // Nothing has started yet, so there is nothing to drain.
            if self.shutdown.is_some() {
                return Err(Step::Exit(self.finish_shutdown(host, kernel)));
            }
        }

        while let Some(check) = &mut self.dependency_check {
            match check {
                DependencyCheck::Resolving(resolver, port) => match resolver.step(host, kernel) {
                    Resolution::Waiting(request, until) => {
                        return Err(Step::Wait(WaitReason::Response(request), Some(until)));
                    }
                    Resolution::Records(name, records) => {
                        let found = resolved_address(&name, &records);
                        let port = *port;
                        let Some(address) = found else {
                            return Err(self.fail_dependency_check(host, kernel));
                        };
                        self.dependency_check = Some(connect(address, port, host, kernel));
                    }
                    _ => return Err(self.fail_dependency_check(host, kernel)),
                },
                DependencyCheck::Connecting(request, until) => match kernel.take_response(*request)
                {
                    Some(OutgoingResult::Connected) => {
                        self.dependency_check = None;
                        // The delays of the spec count from the time when the server was reached.
                        self.started_at = kernel.now;
                    }
                    None if kernel.now < *until => {
                        return Err(Step::Wait(WaitReason::Response(*request), Some(*until)));
                    }
                    result => {
                        if result.is_none() {
                            kernel.cancel_request(*request);
                        }
                        return Err(self.fail_dependency_check(host, kernel));
                    }
                },
            }
        }
        Ok(())
    }

    fn fail_dependency_check(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
        let spec = Arc::clone(&self.spec);
        let Some(dependency) = &spec.needs else { return Step::Exit(ExitStatus::Code(1)) };
        let message = Scope::for_process(host, kernel).expand(&dependency.message);
        if !message.is_empty() {
            write_line(host, 2, &message, kernel);
        }
        Step::Exit(ExitStatus::Code(dependency.exit))
    }
}

fn connect(address: IpAddr, port: u16, host: HostPid, kernel: &mut Kernel<'_>) -> DependencyCheck {
    let to = SocketAddr::new(address, port);
    let request = kernel.send_request(host, Outgoing::Tcp { to });
    DependencyCheck::Connecting(request, kernel.now + CONNECT_TIMEOUT)
}
