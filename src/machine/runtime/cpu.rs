//! CPU allocation: each container's demand, capped by its limit and by the machine's capacity.
//!
//! Models `cpu.stat` of cgroup v2. Accounts are settled on read ([`Machine::settle_cpu`]), not by a
//! timer. Demand since the last settlement is granted up to the container's quota (`cpu.max`) and,
//! under contention, in proportion to requests (`cpu.weight`). All times are in microseconds.
//!
//! **Simplified.** Only a [limit](crate::kernel::bandwidth) makes work wait: time that a container
//! does not get of a busy machine is lost. Weights are flat, without the QoS and Pod cgroup
//! hierarchy.

use podlab_engine::{SimTime, Sort, SortedMap};

use super::Machine;
use crate::cri::ContainerId;
use crate::kernel::Sandbox;
use crate::kernel::bandwidth::{allowed_milli, scaled};

/// The weight of a container that requests nothing. Source: `MinShares` of `pkg/kubelet/cm`, 2
/// of 1024.
const WEIGHT_MIN: u64 = 2;
/// In millicores. Source: the kubelet's `MaxShares`, 262,144 shares of 1,024 to a core.
const WEIGHT_MAX: u64 = 256_000;

/// The CPU time that has been granted so far.
#[derive(Clone, Debug, Default)]
pub(super) struct CpuAccounts {
    settled_at: SimTime,
    containers: SortedMap<ContainerId, Account>,
    /// All that the machine has ever granted.
    machine: u64,
    /// The share of the capacity that is lost to heat.
    throttled_percent: u64,
}

/// The totals of one container since it started.
#[derive(Clone, Copy, Debug, Default)]
struct Account {
    settled_at: SimTime,
    demanded: u64,
    granted: u64,
}

/// What a container wants for the time since the last settlement.
struct Demand {
    id: ContainerId,
    micros: u64,
    weight: u64,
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
        // Each container's own limit applies first; what is left competes for the machine.
        let mut demands = Vec::new();
        for sandbox in self.sandboxes.values() {
            for (id, demanded) in demanded(sandbox, now) {
                let Some(container) = sandbox.containers.get(&id) else { continue };
                let demanded = container.granted_cpu(now, demanded);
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
                demands.push(Demand {
                    id,
                    micros,
                    weight: container.config.cpu_request_milli.clamp(WEIGHT_MIN, WEIGHT_MAX),
                });
            }
        }

        let elapsed = now.since(self.cpu.settled_at).as_micros();
        self.cpu.settled_at = now;
        let capacity = cpu_time(elapsed, self.config.cpu_milli);
        for (id, micros) in grant(demands, capacity - capacity / 100 * self.cpu.throttled_percent) {
            self.cpu.machine += micros;
            if let Some(account) = self.cpu.containers.get_mut(&id) {
                account.granted += micros;
            }
        }
    }

    /// Takes this share of the machine's CPU away from now on.
    pub fn throttle_cpu(&mut self, now: SimTime, percent: u64) {
        self.settle_cpu(now);
        self.cpu.throttled_percent = percent.min(100);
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

/// Weighted max-min fairness: demands below their fair share are met, and the surplus goes to the
/// others.
fn grant(mut demands: Vec<Demand>, mut left: u64) -> Vec<(ContainerId, u64)> {
    // Ascending by demand per weight, cross-multiplied to avoid fractions.
    demands.stable_sort_by(|one, two| {
        let one_side = u128::from(one.micros) * u128::from(two.weight);
        let two_side = u128::from(two.micros) * u128::from(one.weight);
        one_side.cmp(&two_side).then(one.id.cmp(&two.id))
    });

    // Each takes at most its share of what is left, so its surplus raises the shares of the rest.
    let mut weights: u64 = demands.iter().map(|demand| demand.weight).sum();
    let mut granted = Vec::with_capacity(demands.len());
    for demand in demands {
        let fair = u64::try_from(
            u128::from(left) * u128::from(demand.weight) / u128::from(weights.max(1)),
        );
        let micros = demand.micros.min(fair.unwrap_or(u64::MAX));
        left -= micros;
        weights -= demand.weight;
        granted.push((demand.id, micros));
    }
    granted
}

#[cfg(test)]
mod tests {
    use super::*;

    fn granted(demands: &[(u64, u64)], left: u64) -> Vec<u64> {
        let demand = |(id, (micros, weight)): (u64, &(u64, u64))| Demand {
            id: ContainerId(id),
            micros: *micros,
            weight: *weight,
        };
        let mut granted = grant((0..).zip(demands).map(demand).collect(), left);
        granted.stable_sort();
        granted.into_iter().map(|(_, micros)| micros).collect()
    }

    #[test]
    fn uncontended_demand_is_fully_granted() {
        assert_eq!(granted(&[(300, 100), (200, 2)], 1_000), [300, 200]);
    }

    #[test]
    fn contended_cpu_is_shared_by_weight_up_to_demand() {
        assert_eq!(granted(&[(1_000, 300), (1_000, 100)], 400), [300, 100]);
        assert_eq!(granted(&[(50, 300), (1_000, 100), (1_000, 100)], 450), [50, 200, 200]);
    }
}
