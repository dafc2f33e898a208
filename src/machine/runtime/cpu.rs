//! CPU allocation: each container's demand, capped by its limit and by the machine's capacity.
//!
//! Models `cpu.stat` of cgroup v2. Accounts are settled on read ([`Machine::settle_cpu`]), not by a
//! timer. Demand since the last settlement is granted up to the container's quota (`cpu.max`) and,
//! under contention, in proportion to requests (`cpu.weight`). All times are in microseconds.

use podlab_engine::{SimTime, SortedMap};

use super::Machine;
use crate::cri::ContainerId;
use crate::kernel::Sandbox;
use crate::kernel::bandwidth::{allowed_milli, scaled};
use crate::kernel::shares::{Claim, grant, weight_of};

/// The CPU time that has been granted so far.
#[derive(Clone, Debug, Default)]
pub(super) struct CpuAccounts {
    settled_at: SimTime,
    containers: SortedMap<ContainerId, Account>,
    /// All that the machine has ever granted.
    machine: u64,
}

/// The totals of one container since it started.
#[derive(Clone, Copy, Debug, Default)]
struct Account {
    settled_at: SimTime,
    demanded: u64,
    granted: u64,
}

impl CpuAccounts {
    pub(super) fn remove(&mut self, id: ContainerId) {
        self.containers.remove(&id);
    }
}

impl Machine {
    /// Settles the accounts of all containers; cheap enough to be done whenever somebody reads
    /// them.
    pub fn settle_cpu(&mut self, now: SimTime) {
        self.shared.run_queue.advance(now);

        // Each container's own limit applies first; what is left competes for the machine.
        let mut demands = Vec::new();
        for sandbox in self.sandboxes.values() {
            for (id, demanded) in demanded(sandbox, now) {
                let Some(container) = sandbox.containers.get(&id) else { continue };
                let demanded = container.granted_cpu(now, demanded, &self.shared.run_queue);
                let started = container.started_at.unwrap_or(now);
                let fresh = Account { settled_at: started, ..Account::default() };
                let account = self.cpu.containers.entry(id).or_insert(fresh);

                let elapsed = now.since(account.settled_at).as_micros();
                let mut micros = demanded.saturating_sub(account.demanded);
                if let Some(limit) = allowed_milli(container) {
                    micros = micros.min(cpu_time(elapsed, limit));
                }

                // What it does not get now is lost, and is not demanded again.
                account.demanded = account.demanded.max(demanded);
                account.settled_at = now;
                demands.push(Claim { id, amount: micros, weight: weight_of(container) });
            }
        }

        let elapsed = now.since(self.cpu.settled_at).as_micros();
        self.cpu.settled_at = now;
        let capacity = cpu_time(elapsed, self.shared.run_queue.capacity_milli());
        for (id, micros) in grant(demands, capacity) {
            self.cpu.machine += micros;
            if let Some(account) = self.cpu.containers.get_mut(&id) {
                account.granted += micros;
            }
        }
    }

    /// Takes this share of the machine's CPU away from now on.
    pub fn throttle_cpu(&mut self, now: SimTime, percent: u64) {
        self.settle_cpu(now);
        let left = scaled(self.config.cpu_milli, 100 - percent.min(100), 100);
        self.shared.run_queue.set_capacity(now, left);
    }

    /// Processor time that a container was granted, in microseconds, as of the last
    /// [`settle_cpu`](Self::settle_cpu).
    #[must_use]
    pub fn container_cpu_micros(&self, id: ContainerId) -> u64 {
        self.cpu.containers.get(&id).map_or(0, |account| account.granted)
    }

    /// Processor time that was granted to all containers that ever ran here, in microseconds.
    #[must_use]
    pub fn total_cpu_micros(&self) -> u64 {
        self.cpu.machine
    }
}

/// The CPU time that each container of a sandbox has demanded since it started.
fn demanded(sandbox: &Sandbox, now: SimTime) -> SortedMap<ContainerId, u64> {
    let started = sandbox.containers.values().filter(|container| container.started_at.is_some());
    let mut demanded: SortedMap<_, _> =
        started.map(|container| (container.id, container.exited_cpu_micros)).collect();
    for process in sandbox.processes.values().filter(|process| process.is_alive()) {
        if let Some(demanded) = process.container.and_then(|id| demanded.get_mut(&id)) {
            *demanded += process.cpu_spent(now, &sandbox.config.hostname);
        }
    }
    demanded
}

/// The CPU time that `milli` millicores provide in `micros`.
fn cpu_time(micros: u64, milli: u64) -> u64 {
    scaled(micros, milli, 1_000)
}
