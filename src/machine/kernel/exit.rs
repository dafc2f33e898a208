//! Process exit: closing descriptors, reparenting orphans, reaping zombies, and container exit.

use podlab_engine::CauseId;

use super::Kernel;
use super::process::{ExitStatus, HostPid, PidNamespace, Process, ProcessState, WaitReason};
use crate::cri::{ContainerId, Exit, ExitReason, MachineEventKind, ProcessExit};
use crate::signal::Signal;

impl Kernel<'_> {
    /// A process and all its descendants, the process first.
    #[must_use]
    pub fn process_tree(&self, first: HostPid) -> Vec<HostPid> {
        let mut process_tree = vec![first];
        let mut next = 0;
        while let Some(parent) = process_tree.get(next).copied() {
            process_tree.extend(self.children(parent));
            next += 1;
        }
        process_tree
    }

    /// The live processes in the same process group as `member`.
    #[must_use]
    pub fn process_group(&self, member: HostPid) -> Vec<HostPid> {
        let Some(group) = self.sandbox.processes.get(&member).map(|process| process.group) else {
            return Vec::new();
        };
        let alive = self.sandbox.processes.values().filter(|process| process.is_alive());
        alive.filter(|process| process.group == group).map(|process| process.host).collect()
    }

    /// The targets of `kill -1`: all processes in the namespace except PID 1 and the caller.
    #[must_use]
    pub fn broadcast_targets(&self, host: HostPid) -> Vec<HostPid> {
        let Some(own) = self.sandbox.processes.get(&host).map(|process| process.namespace) else {
            return Vec::new();
        };
        let alive = self.sandbox.processes.values().filter(|process| process.is_alive());
        let visible = alive.filter(|process| process.namespace == own);
        visible
            .filter(|process| process.pid != 1 && process.host != host)
            .map(|process| process.host)
            .collect()
    }

    /// The children of a process, zombies included.
    pub(crate) fn children(&self, parent: HostPid) -> impl Iterator<Item = HostPid> {
        self.sandbox
            .processes
            .values()
            .filter(move |process| process.parent == Some(parent))
            .map(|process| process.host)
    }

    /// Terminates a process, and its container if it is the main process.
    pub fn exit_process(&mut self, host: HostPid, status: ExitStatus, cause: CauseId) {
        if !self.sandbox.processes.get(&host).is_some_and(Process::is_alive) {
            return;
        }

        match self.container_of(host) {
            Some(container) if container.init == Some(host) => {
                self.exit_container(container.id, status, cause)
            }
            _ => self.exit_single_process(host, status, cause),
        }
    }

    /// Ends a container: its first process as given, every other process by `SIGKILL`.
    pub(crate) fn exit_container(&mut self, id: ContainerId, status: ExitStatus, cause: CauseId) {
        let Some(container) = self.sandbox.containers.get_mut(&id) else { return };
        let Some(first) = container.init.take() else { return };

        let members = self.sandbox.processes_of(id).map(|process| process.host);
        let others: Vec<HostPid> = members.filter(|host| *host != first).collect();

        // The first process goes first, so that the record of exits begins with it.
        self.exit_single_process(first, status, cause);
        for host in others {
            self.exit_single_process(host, ExitStatus::Signal(Signal::Kill), cause);
            self.reap(host);
        }
        self.reap(first);

        let reason = match status {
            ExitStatus::OomKilled => ExitReason::OomKilled,
            _ if status.code() == 0 => ExitReason::Completed,
            _ => ExitReason::Error,
        };
        let signal = match status {
            ExitStatus::Code(_) => None,
            ExitStatus::Signal(signal) => Some(signal),
            ExitStatus::OomKilled => Some(Signal::Kill),
        };
        let exit =
            Exit { code: status.code(), signal, reason, message: "".into(), at: self.now, cause };

        // A last line without a newline still belongs in the log.
        let Some(container) = self.sandbox.containers.get_mut(&id) else { return };
        let before = container.log.bytes;
        container.log.finish(self.now);
        self.shared.disk.used =
            (self.shared.disk.used + container.log.bytes).saturating_sub(before);

        container.mark_exited(exit.clone());
        self.emit(cause, MachineEventKind::ContainerExited { container: id, exit });
        self.finish_attached(id);

        // A debug container in its namespace dies with it. Source: pid_namespaces(7).
        if !self.sandbox.config.share_processes && !self.sandbox.config.host_pid {
            let debuggers =
                self.sandbox.containers.values().filter(|it| it.config.target == Some(id));
            for debugger in debuggers.map(|it| it.id).collect::<Vec<_>>() {
                self.exit_container(debugger, ExitStatus::Signal(Signal::Kill), cause);
            }
        }
    }

    /// Ends one process that is not the first of a container, or whose container is being ended.
    fn exit_single_process(&mut self, host: HostPid, status: ExitStatus, cause: CauseId) {
        let freed_ports = self.close_all_descriptors(host);
        let Some(process) = self.sandbox.processes.get_mut(&host) else { return };
        if !process.is_alive() {
            return;
        }

        let spent = process.cpu_spent(self.now, &self.sandbox.config.hostname);
        process.state = ProcessState::Zombie(status);
        process.cause = cause;

        let Process { parent, namespace, exec, pid, .. } = *process;
        let memory = std::mem::take(&mut process.memory);
        self.shared.memory_used = self.shared.memory_used.saturating_sub(memory);
        if let Some(container) =
            process.container.and_then(|id| self.sandbox.containers.get_mut(&id))
        {
            container.memory = container.memory.saturating_sub(memory);
            container.exited_cpu_micros += spent;
            container.bandwidth.forget(self.now, host);
            container.record_process_exit(|| ProcessExit {
                at: self.now,
                pid,
                command: process.command(),
                code: status.code(),
            });
        }

        self.shared.run_queue.forget(self.now, host);
        self.shared.file_locks.remove(&host);
        self.drop_sockets(host, cause, &freed_ports);
        self.close_channels_of(host, cause);
        self.adopt_orphans(host, namespace);
        match parent {
            Some(parent) => self.notify_parent(host, parent, cause),
            // Its parent is the runtime, which always waits for it.
            None => self.reap(host),
        }
        if let Some(exec) = exec {
            self.finish_exec(exec, status);
        }
    }

    /// Closes all descriptors; returns the ports that were listened on.
    fn close_all_descriptors(&mut self, host: HostPid) -> Vec<u16> {
        let Some(process) = self.sandbox.processes.get_mut(&host) else { return Vec::new() };
        for id in std::mem::take(&mut process.descriptors).into_values() {
            self.release(id);
        }
        self.sandbox.ports_of(host)
    }

    /// Reparents the children of an exited process to PID 1, which must reap them.
    fn adopt_orphans(&mut self, host: HostPid, namespace: PidNamespace) {
        // If PID 1 is gone too, nobody is left to wait, and an orphan is reaped when it exits.
        let init =
            self.sandbox.find(namespace, 1).filter(|init| init.is_alive()).map(|init| init.host);
        let orphans: Vec<HostPid> = self.children(host).collect();
        for orphan in orphans {
            let Some(process) = self.sandbox.processes.get_mut(&orphan) else { continue };
            process.parent = init;
            if !process.is_alive() {
                match init {
                    Some(init) => self.notify_parent(orphan, init, CauseId::NONE),
                    None => self.reap(orphan),
                }
            }
        }
    }

    /// `SIGCHLD`: wakes the parent, or reaps the child at once if the parent reaps automatically.
    fn notify_parent(&mut self, child: HostPid, parent: HostPid, cause: CauseId) {
        let Some(process) = self.sandbox.processes.get_mut(&parent) else { return };
        if process.body.auto_reaps() {
            self.reap(child);
            return;
        }

        if process.waiting == WaitReason::Child {
            // Keep the newer cause: the child's may be much older than the parent's.
            process.cause = process.cause.max(cause);
        }
        self.sandbox.make_ready(parent);
    }

    /// Removes a zombie from the process table.
    pub fn reap(&mut self, host: HostPid) {
        if self.sandbox.processes.get(&host).is_some_and(|process| !process.is_alive()) {
            self.sandbox.processes.remove(&host);
        }
    }
}
