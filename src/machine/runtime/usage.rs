//! Resource usage of containers and of the machine, and the system OOM killer.

use podlab_engine::{CauseId, SimTime};

use super::Machine;
use crate::cri::{ContainerId, MachineEventKind, SandboxId, Usage};
use crate::fs::path::base_name;
use crate::kernel::Container;
use crate::kernel::bandwidth::{allowed_milli, scaled};
use crate::kernel::process::ExitStatus;
use crate::kernel::shares::{Claim, grant, weight_of};

impl Machine {
    /// Kills the container with the highest OOM score: its share of memory in thousandths plus
    /// `oom_score_adj` (proc(5)). The whole container dies because of `memory.oom.group`.
    pub(super) fn run_oom_killer(&mut self, now: SimTime) {
        let capacity = self.config.memory_bytes.max(1);
        let running = self.containers().filter(|container| container.init.is_some());
        let Some(victim) =
            running.max_by_key(|container| (oom_score(container, capacity), container.id))
        else {
            return;
        };

        let container = victim.id;
        let sandbox = victim.sandbox;
        let process = victim.argv.first().map_or("", |name| base_name(name)).into();
        self.with_kernel(now, sandbox, |kernel| {
            kernel.emit(CauseId::NONE, MachineEventKind::SystemOom { container, process });
            kernel.exit_container(container, ExitStatus::OomKilled, CauseId::NONE);
        });
    }

    /// What a container uses; nothing when it does not run.
    #[must_use]
    pub fn container_usage(&self, id: ContainerId) -> Usage {
        let wanted = self.wanted_usage(id);
        Usage { cpu_milli: self.cpu_within_share(id, wanted.cpu_milli), ..wanted }
    }

    /// What a container gets of the `wanted` millicores beside the others.
    fn cpu_within_share(&self, id: ContainerId, wanted: u64) -> u64 {
        let Some(container) = self.container(id).filter(|_| wanted > 0) else { return 0 };
        let capacity = self.shared.run_queue.capacity_milli();

        // It gets this much however busy the others are, so they need not be asked.
        let weights = self.containers().map(weight_of).sum();
        if wanted <= scaled(capacity, weight_of(container), weights) {
            return wanted;
        }

        let claims = self.containers().map(|other| Claim {
            id: other.id,
            amount: self.wanted_usage(other.id).cpu_milli,
            weight: weight_of(other),
        });
        let mut shares = grant(claims.collect(), capacity).into_iter();
        shares.find(|(other, _)| *other == id).map_or(0, |(_, share)| share)
    }

    /// What a container would use if the machine had enough CPU.
    fn wanted_usage(&self, id: ContainerId) -> Usage {
        let Some(sandbox) =
            self.containers.get(&id).and_then(|sandbox| self.sandboxes.get(sandbox))
        else {
            return Usage::default();
        };
        let Some(container) = sandbox.containers.get(&id) else { return Usage::default() };

        let mut usage = disk_usage(container);
        for process in sandbox.processes_of(id).filter(|process| process.is_alive()) {
            usage.processes += 1;
            usage.memory_bytes += process.memory;
            usage.cpu_milli += process.cpu_milli(&sandbox.config.hostname);
        }

        // The processes say what they demand; the cgroup grants no more than the limit.
        if let Some(limit) = allowed_milli(container) {
            usage.cpu_milli =
                if container.is_starting_slowly() { limit } else { usage.cpu_milli.min(limit) };
        }
        usage
    }

    /// Bytes of the disk in use; cheap.
    #[must_use]
    pub fn disk_used(&self) -> u64 {
        self.shared.disk.used
    }

    /// How many files the disk can hold.
    #[must_use]
    pub fn inodes(&self) -> u64 {
        self.shared.disk.inodes()
    }

    /// How many files Pods have made on it; cheap.
    #[must_use]
    pub fn inodes_used(&self) -> u64 {
        self.shared.disk.inodes_used
    }

    /// How many files a container has made over those of its image.
    #[must_use]
    pub fn inodes_of(&self, id: ContainerId) -> u64 {
        self.container(id).map_or(0, Container::inodes)
    }

    /// Bytes of memory in use by all processes; cheap.
    #[must_use]
    pub fn memory_used(&self) -> u64 {
        self.shared.memory_used
    }

    /// What a Pod uses: the sum over its containers.
    #[must_use]
    pub fn sandbox_usage(&self, id: SandboxId) -> Usage {
        let containers =
            self.sandboxes.get(&id).into_iter().flat_map(|sandbox| sandbox.containers.keys());
        containers.map(|id| self.container_usage(*id)).fold(Usage::default(), sum)
    }

    /// What the machine uses: all containers, and for the disk also images and volumes.
    #[must_use]
    pub fn usage(&self) -> Usage {
        let all =
            self.containers.keys().map(|id| self.wanted_usage(*id)).fold(Usage::default(), sum);
        Usage {
            cpu_milli: all.cpu_milli.min(self.shared.run_queue.capacity_milli()),
            disk_bytes: self.shared.disk.used,
            ..all
        }
    }
}

fn oom_score(container: &Container, memory_capacity: u64) -> i64 {
    let share = i64::try_from(container.memory * 1_000 / memory_capacity).unwrap_or(i64::MAX);
    share + i64::from(container.config.oom_score_adj)
}

fn sum(left: Usage, right: Usage) -> Usage {
    Usage {
        cpu_milli: left.cpu_milli + right.cpu_milli,
        memory_bytes: left.memory_bytes + right.memory_bytes,
        disk_bytes: left.disk_bytes + right.disk_bytes,
        processes: left.processes + right.processes,
    }
}

fn disk_usage(container: &Container) -> Usage {
    Usage { disk_bytes: container.layer_bytes + container.log.bytes, ..Usage::default() }
}
