//! Keeps what all machines together hold of the host's memory within podlab's limits.
//!
//! Nothing is accounted for byte by byte. A machine is measured once its processes have done enough
//! to have stored much, so an idle machine costs nothing, and a limit is passed by a few MiB before
//! it takes effect.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime, SortedMap};
use podlab_model::limits::Limit;

use super::Machine;
use crate::cri::{ContainerId, LogStream, SandboxId};
use crate::fs::Census;
use crate::kernel::limits::Restrictions;
use crate::kernel::process::ExitStatus;

/// The activity, in bytes, after which a machine is measured: in a large cluster, and in a small
/// one.
const INTERVAL_MIN: u64 = 64 << 10;
const INTERVAL_MAX: u64 = 2 << 20;
/// A machine with many files is measured less often: each file adds this much to the interval.
const INTERVAL_PER_ENTRY: u64 = 1 << 10;
/// A container that holds less is never killed.
const VICTIM_BYTES_MIN: u64 = 512 << 10;

/// What the machines held when each was last measured.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    nodes: u64,
    machines: SortedMap<Arc<str>, Footprint>,
    total: Footprint,
    /// Files on disks that no machine has mounted.
    detached_bytes: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct Footprint {
    file_bytes: u64,
    memory_bytes: u64,
    processes: u64,
    entries: u64,
}

impl Ledger {
    /// Sets the size of the cluster, with which the limits grow.
    pub fn set_nodes(&mut self, nodes: u64) {
        self.nodes = nodes;
    }

    /// Sets the bytes of the files that are on no machine.
    pub fn set_detached_bytes(&mut self, bytes: u64) {
        self.detached_bytes = bytes;
    }

    #[must_use]
    pub fn held_bytes(&self) -> u64 {
        self.total.file_bytes + self.detached_bytes + self.total.memory_bytes
    }

    /// Whether the machine has done enough to be measured, or has outdated restrictions. This is
    /// cheap.
    #[must_use]
    pub fn is_due(&self, machine: &Machine) -> bool {
        if machine.shared.restrictions != self.restrictions() {
            return true;
        }

        let activity = machine.shared.activity;
        let share = Limit::FileBytes.for_nodes(self.nodes) / self.nodes.max(1) / 4;
        if activity < share.clamp(INTERVAL_MIN, INTERVAL_MAX) {
            return false;
        }
        let entries = self.machines.get(&machine.config.name).map_or(0, |known| known.entries);
        activity >= entries * INTERVAL_PER_ENTRY
    }

    /// The machines that hold much. Deleting takes no activity, so they have to be measured from
    /// time to time.
    #[must_use]
    pub fn large_machines(&self) -> Vec<Arc<str>> {
        let is_restricted = self.restrictions() != Restrictions::default();
        let mut names = Vec::new();
        for (name, known) in &self.machines {
            if is_restricted || known.file_bytes + known.memory_bytes >= 4 * INTERVAL_MAX {
                names.push(Arc::clone(name));
            }
        }
        names
    }

    /// Measures a machine and enforces the limits on it. Returns those that are exceeded.
    pub fn measure(&mut self, machine: &mut Machine, now: SimTime) -> Vec<Limit> {
        let mut exceeded = Vec::new();
        self.update(machine);

        // Memory is taken back by killing. Files and processes are only refused from now on.
        while self.total.memory_bytes > Limit::MemoryBytes.for_nodes(self.nodes)
            && machine.kill_largest_container(now, &Limit::MemoryBytes.message(self.nodes))
        {
            exceeded = vec![Limit::MemoryBytes];
            self.update(machine);
        }

        let restrictions = self.restrictions();
        if restrictions.are_files_full {
            exceeded.push(Limit::FileBytes);
        }
        if restrictions.are_processes_full {
            exceeded.push(Limit::Processes);
        }

        machine.shared.restrictions = restrictions;
        machine.shared.activity = 0;
        exceeded
    }

    fn update(&mut self, machine: &Machine) {
        let new = machine.footprint();
        let old = self.machines.insert(Arc::clone(&machine.config.name), new).unwrap_or_default();
        self.total.file_bytes = self.total.file_bytes + new.file_bytes - old.file_bytes;
        self.total.memory_bytes = self.total.memory_bytes + new.memory_bytes - old.memory_bytes;
        self.total.processes = self.total.processes + new.processes - old.processes;
    }

    fn restrictions(&self) -> Restrictions {
        Restrictions {
            are_files_full: self.total.file_bytes + self.detached_bytes
                > Limit::FileBytes.for_nodes(self.nodes),
            are_processes_full: self.total.processes > Limit::Processes.for_nodes(self.nodes),
        }
    }
}

impl Machine {
    fn footprint(&self) -> Footprint {
        let mut footprint = Footprint::default();
        let mut files = Census::default();

        files.add(&self.shared.host, None);
        for volume in self.shared.volumes.values() {
            files.add(&volume.directory, None);
        }
        for sandbox in self.sandboxes.values() {
            if let Some(pod_files) = &sandbox.pod_files {
                files.add(pod_files, None);
            }
            for container in sandbox.containers.values() {
                files.add(&container.root, Some(&container.image.root));
                footprint.file_bytes += container.log.held_bytes();
                footprint.memory_bytes += sandbox.held_bytes(container.id);
            }
            footprint.processes +=
                sandbox.processes.values().filter(|process| process.body.is_command()).count()
                    as u64;
        }

        Footprint {
            file_bytes: footprint.file_bytes + files.bytes(),
            entries: files.entries(),
            ..footprint
        }
    }

    /// Returns whether there was a container worth killing. `reason` becomes the last line of its
    /// log.
    fn kill_largest_container(&mut self, now: SimTime, reason: &str) -> bool {
        let Some((sandbox, container)) = self.largest_container() else { return false };
        self.with_kernel(now, sandbox, |kernel| {
            kernel.write_log(container, LogStream::Stderr, format!("{reason}\n").as_bytes());
            kernel.exit_container(container, ExitStatus::OomKilled, CauseId::NONE);
        });
        true
    }

    fn largest_container(&self) -> Option<(SandboxId, ContainerId)> {
        let sizes = self.sandboxes.values().flat_map(|sandbox| {
            let running = sandbox.containers.values().filter(|container| container.init.is_some());
            running.map(|container| (sandbox.held_bytes(container.id), sandbox.id, container.id))
        });
        let (bytes, sandbox, container) = sizes.max()?;
        (bytes >= VICTIM_BYTES_MIN).then_some((sandbox, container))
    }
}
