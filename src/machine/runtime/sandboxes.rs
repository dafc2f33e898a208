//! Sandbox calls, and powering the machine off and on.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::{Agenda, CauseId, SimDuration, SimTime, VecMap, fnv};

use super::Machine;
use super::start::{FirstProcess, described_command};
use crate::cri::{
    Exit, ExitReason, MachineEvent, MachineEventKind, RuntimeError, SandboxConfig, SandboxId,
    SocketId, SocketOutcome,
};
use crate::image::ProgramSpec;
use crate::image::spec::{MemorySpec, ReactionSpec, Template};
use crate::kernel::bandwidth::Bandwidth;
use crate::kernel::process::{ExitStatus, PidNamespace};
use crate::kernel::settings::KernelSettings;
use crate::kernel::shares::RunQueue;
use crate::kernel::{Kernel, Sandbox};
use crate::signal::Signal;

impl Machine {
    /// Makes a sandbox.
    ///
    /// # Errors
    /// [`RuntimeError::Down`].
    pub fn run_sandbox(
        &mut self,
        now: SimTime,
        config: SandboxConfig,
        cause: CauseId,
    ) -> Result<SandboxId, RuntimeError> {
        self.catch_up(now);
        if !self.is_on {
            return Err(RuntimeError::Down);
        }

        let id = SandboxId(self.allocate_id());
        let shares = config.share_processes;
        self.pod_hashes.insert(id, fnv::hash_64a(config.uid.as_bytes()));
        self.sandboxes.insert(id, Arc::new(Sandbox::new(id, config, now)));

        // The pause process is visible, and so worth running, only in a shared PID namespace.
        if shares {
            self.with_kernel(now, id, |kernel| start_pause(kernel, cause));
        }
        Ok(id)
    }

    /// Gives a sandbox its address, before its containers are started.
    pub fn set_sandbox_ip(&mut self, id: SandboxId, ip: IpAddr) {
        if let Some(sandbox) = self.sandboxes.get_mut(&id) {
            let sandbox = Arc::make_mut(sandbox);
            Arc::make_mut(&mut sandbox.config).ip = Some(ip);
            // Regenerate /etc/hosts, which contains the address.
            sandbox.pod_files = None;
        }
    }

    /// Sets the MTU that the network plugin has configured.
    pub fn set_pod_mtu(&mut self, mtu: u32) {
        self.shared.pod_mtu = mtu;
    }

    /// Sets the CPU pool of containers without exclusive CPUs.
    pub fn set_shared_cpus(&mut self, cpus: Vec<u32>) {
        self.shared.shared_cpus = cpus;
    }

    /// Takes the network away and kills what still runs.
    pub fn stop_sandbox(&mut self, now: SimTime, id: SandboxId, cause: CauseId) {
        self.catch_up(now);
        self.with_kernel(now, id, |kernel| {
            kernel.sandbox.is_ready = false;
            let running: Vec<_> = kernel.sandbox.containers.keys().copied().collect();
            for container in running {
                kernel.exit_container(container, ExitStatus::Signal(Signal::Kill), cause);
            }

            // The pause process belongs to no container.
            let left: Vec<_> = kernel.sandbox.processes.keys().copied().collect();
            for process in left {
                kernel.exit_process(process, ExitStatus::Signal(Signal::Kill), cause);
            }
            kernel.sandbox.processes.clear();
        });
    }

    /// Stops and removes a sandbox, with its containers and their logs.
    pub fn remove_sandbox(&mut self, now: SimTime, id: SandboxId, cause: CauseId) {
        self.stop_sandbox(now, id, cause);
        let Some(sandbox) = self.sandboxes.remove(&id) else { return };
        self.pod_hashes.remove(&id);

        for (container, state) in &sandbox.containers {
            self.terminated.record(&sandbox, state);
            self.containers.remove(container);
            self.shared.run_queue.remove(*container);
            state.free_disk(&mut self.shared.disk);
        }

        self.execs.retain(|_, sandbox| *sandbox != id);
        self.outgoing_requests.retain(|_, sandbox| *sandbox != id);
        self.drop_sockets_of(now, id);
        self.update_host_cgroups(None);
    }

    /// Resets the connections into a sandbox that were still waiting for an answer.
    fn drop_sockets_of(&mut self, now: SimTime, id: SandboxId) {
        let own = self.sockets.iter().filter(|(_, sandbox)| **sandbox == id);
        let lost: Vec<SocketId> = own.map(|(socket, _)| *socket).collect();
        for socket in lost {
            self.sockets.remove(&socket);
            let what = MachineEventKind::SocketDone {
                socket,
                outcome: SocketOutcome::Reset,
                took: SimDuration::ZERO,
            };
            self.shared.events.push(MachineEvent { at: now, cause: CauseId::NONE, what });
        }
    }

    /// All sandboxes, stopped ones included.
    pub fn sandboxes(&self) -> impl Iterator<Item = &Sandbox> {
        self.sandboxes.values().map(|sandbox| &**sandbox)
    }

    /// The sandboxes of the Pod with this UID, oldest first.
    pub fn sandboxes_of(&self, uid: &str) -> impl Iterator<Item = &Sandbox> {
        // The hashes spare a look into every sandbox of the machine. Two UIDs may share one.
        let hash = fnv::hash_64a(uid.as_bytes());
        let candidates = self.pod_hashes.iter().filter(move |(_, other)| **other == hash);
        candidates
            .filter_map(|(id, _)| self.sandbox(*id))
            .filter(move |sandbox| *sandbox.config.uid == *uid)
    }

    #[must_use]
    pub fn sandbox(&self, id: SandboxId) -> Option<&Sandbox> {
        self.sandboxes.get(&id).map(|sandbox| &**sandbox)
    }

    #[must_use]
    pub fn is_on(&self) -> bool {
        self.is_on
    }

    /// Simulates power loss: all processes vanish and no events are emitted. Disk contents survive.
    pub fn power_off(&mut self, now: SimTime, cause: CauseId) {
        self.catch_up(now);
        self.is_on = false;

        for sandbox in self.sandboxes.values_mut() {
            let sandbox = Arc::make_mut(sandbox);
            for container in
                sandbox.containers.values_mut().filter(|container| container.init.is_some())
            {
                // This is what containerd reports for them once it is up again.
                let reason = ExitReason::Unknown;
                container.mark_exited(Exit {
                    code: 255,
                    signal: None,
                    reason,
                    message: "".into(),
                    at: now,
                    cause,
                });
                container.memory = 0;
                container.bandwidth = Bandwidth::default();
            }

            sandbox.is_ready = false;
            sandbox.processes.clear();
            sandbox.ready.clear();
            sandbox.open.clear();
            sandbox.pipes.clear();
            sandbox.listeners.clear();
            sandbox.connections.clear();
            sandbox.pending_requests.clear();
            sandbox.channels.clear();
            sandbox.execs.clear();
        }

        self.images.running.clear();
        self.images.waiting.clear();
        self.execs.clear();
        self.outgoing_requests.clear();
        self.dialled.clear();
        self.sockets.clear();
        self.shared.held_responses.clear();
        self.shared.run_queue = RunQueue::new(self.shared.run_queue.capacity_milli());

        // No timer survives: neither a pull nor a sleeping process may wake up after the boot.
        self.shared.agenda = Agenda::new();
        self.shared.memory_used = 0;
        self.shared.host_ports.clear();
        self.shared.file_locks.clear();

        // Volumes in memory are lost with the power.
        self.shared.volumes.retain(|_, volume| !volume.options.in_memory);
    }

    /// Boots again. Containers that were running have exited with code 255, and sandboxes are not
    /// ready.
    pub fn power_on(&mut self, now: SimTime) {
        self.catch_up(now);
        self.is_on = true;
        self.boots += 1;
        self.shared.settings = self.shared.settings.after_boot(&self.shared.host);
    }

    /// Makes it a machine that nobody has prepared for Kubernetes: swap is on, and forwarding off.
    pub fn install_plain_system(&mut self) {
        self.shared.settings = KernelSettings::plain(&mut self.shared.host);
    }

    #[must_use]
    pub fn kernel_settings(&self) -> &KernelSettings {
        &self.shared.settings
    }

    /// Whether a process listens on this port of the machine's own addresses.
    #[must_use]
    pub fn is_port_taken(&self, port: u16) -> bool {
        self.sandboxes().any(|one| one.config.host_network && one.listeners.contains_key(&port))
    }

    /// Number of reboots.
    #[must_use]
    pub fn boots(&self) -> u64 {
        self.boots
    }
}

/// Starts PID 1 of a Pod that shares its PID namespace.
fn start_pause(kernel: &mut Kernel<'_>, cause: CauseId) {
    let command = described_command(pause(), Arc::new(["/pause".to_owned()]));
    let process = FirstProcess {
        namespace: PidNamespace::Pod,
        container: None,
        exec: None,
        env: Arc::default(),
        cwd: "/".into(),
        user: 65_535,
        descriptors: VecMap::new(),
        cause,
    };
    kernel.spawn_first(command, process);
}

/// The program that holds the namespaces of a Pod: ends on INT and TERM, collects orphans.
/// Source: `build/pause/linux/pause.c`.
fn pause() -> ProgramSpec {
    let end = ReactionSpec { exit: Some(0), ..ReactionSpec::default() };
    ProgramSpec {
        path: "/pause".into(),
        reaps: true,
        signals: BTreeMap::from([(Signal::Int, end.clone()), (Signal::Term, end)]),
        memory: MemorySpec { start: Template("512Ki".into()), ..Default::default() },
        ..ProgramSpec::default()
    }
}
