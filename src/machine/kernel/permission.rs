//! Whether a process may make a system call.

use super::Kernel;
use super::container::Container;
use super::process::HostPid;
use crate::fs::Errno;
use crate::security::Syscall;

/// The first port that needs no capability. This is the kernel's default, which holds in the node's
/// network namespace; containerd sets 0 in a Pod's.
pub(super) const HOST_PORT_START: &str = "1024";
pub(super) const PORT_START_SYSCTL: &str = "net.ipv4.ip_unprivileged_port_start";

impl Kernel<'_> {
    fn user_and_container(&self, host: HostPid) -> Option<(u32, &Container)> {
        let process = self.sandbox.processes.get(&host)?;
        Some((process.user, self.sandbox.containers.get(&process.container?)?))
    }

    #[must_use]
    pub fn is_capable(&self, host: HostPid, capability: &str) -> bool {
        self.user_and_container(host)
            .is_some_and(|(user, container)| container.confinement.is_capable(user, capability))
    }

    pub fn check_call(&self, host: HostPid, call: Syscall) -> Result<(), Errno> {
        self.user_and_container(host)
            .map_or(Ok(()), |(_, container)| container.confinement.check(call))
    }

    pub fn check_privileged_call(
        &self,
        host: HostPid,
        call: Syscall,
        capability: &str,
    ) -> Result<(), Errno> {
        self.check_call(host, call)?;
        if self.is_capable(host, capability) { Ok(()) } else { Err(Errno::NotPermitted) }
    }

    /// A process may signal those of its own user, and with the capability `KILL` all others.
    pub fn may_signal(&self, sender: HostPid, target: HostPid) -> bool {
        let others = self.shared.other_sandboxes.iter().map(|other| &**other);
        let mut visible = std::iter::once(&*self.sandbox).chain(others);
        let owner =
            visible.find_map(|sandbox| sandbox.processes.get(&target)).map(|process| process.user);
        let is_own = owner == self.sandbox.processes.get(&sender).map(|process| process.user);
        self.check_call(sender, Syscall::Kill).is_ok()
            && (is_own || self.is_capable(sender, "KILL"))
    }

    pub(super) fn check_listen(&self, host: HostPid, port: u16) -> Result<(), Errno> {
        let Some((user, container)) = self.user_and_container(host) else { return Ok(()) };
        for call in [Syscall::Socket, Syscall::Bind, Syscall::Listen] {
            container.confinement.check(call)?;
        }

        // Add-ons such as CoreDNS and ingress-nginx have the capability on their executable, so any
        // user gets it.
        let is_addon =
            container.image.spec.programs.iter().any(|program| program.component.is_some());
        let may_bind =
            container.confinement.is_capable(if is_addon { 0 } else { user }, "NET_BIND_SERVICE")
                || self.sysctls()[PORT_START_SYSCTL].parse().is_ok_and(|start: u16| port >= start);
        if may_bind { Ok(()) } else { Err(Errno::Denied) }
    }
}
