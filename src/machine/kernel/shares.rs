//! The CPUs of a saturated machine, which its containers get in proportion to their CPU requests.
//!
//! A machine is saturated while its containers want more CPU time for the next 100 ms than it has.
//! Each then gets its share, and what one leaves unused goes to the others. Until then, nothing
//! waits. Source: `cpu.weight` in `Documentation/admin-guide/cgroup-v2.rst` of Linux.
//!
//! No timer runs: the time that has passed is shared out when somebody asks. CPU time is kept in
//! nanoseconds, which are microseconds times millicores.
//!
//! **Simplified.** Weights are flat, without the QoS and Pod cgroup hierarchy. The wait of a request
//! is fixed when it arrives, on the assumption that the other containers stay as busy as they are.

use podlab_engine::{SimDuration, SimTime, Sort, VecMap};

use super::bandwidth::{BACKLOG_MAX, Booking, Demand, START_MILLI, allowed_milli, scaled};
use super::cgroup::CFS_PERIOD;
use super::{Container, HostPid};
use crate::cri::ContainerId;

/// The weight of a container that requests nothing. Source: `MinShares` of `pkg/kubelet/cm`, 2
/// of 1024.
const WEIGHT_MIN: u64 = 2;
/// In millicores. Source: the kubelet's `MaxShares`, 262,144 shares of 1,024 to a core.
const WEIGHT_MAX: u64 = 256_000;
/// The millicores that one thread can use.
pub(super) const THREAD_MILLI: u64 = 1_000;
/// The microseconds for which a request counts towards how busy its container is.
const MEMORY: u64 = 1_000_000;

/// The work that wants a machine's CPUs.
#[derive(Clone, Debug, Default)]
pub(crate) struct RunQueue {
    capacity_milli: u64,
    settled_at: SimTime,
    groups: VecMap<ContainerId, Group>,
    programs: VecMap<HostPid, (ContainerId, Demand)>,
    /// The commands that compute without a pause, and until when.
    loops: VecMap<HostPid, (ContainerId, SimTime)>,
}

/// The work of one container.
#[derive(Clone, Copy, Debug, Default)]
struct Group {
    weight: u64,
    limit_milli: Option<u64>,
    idle_milli: u64,
    /// How many of its programs are starting slowly.
    starts: u64,
    loops: u64,
    /// The work of requests that is not done yet.
    owed: u64,
    /// The work of requests that had arrived in the [`MEMORY`] before `recent_at`.
    recent: u64,
    recent_at: SimTime,
    /// When the last request that had to wait is done.
    waits_until: SimTime,
    /// The constant usage that it did not get.
    lost: u64,
}

/// An amount of CPU that a container wants, in any unit.
pub(crate) struct Claim {
    pub(crate) id: ContainerId,
    pub(crate) amount: u64,
    pub(crate) weight: u64,
}

impl Group {
    /// What it wants apart from requests.
    fn steady_milli(&self) -> u64 {
        self.idle_milli.saturating_add(self.starts * START_MILLI + self.loops * THREAD_MILLI)
    }

    /// What it would use of the next `micros`, if it had the machine to itself.
    fn wanted(&self, micros: u64) -> u64 {
        let work = self.steady_milli().saturating_mul(micros).saturating_add(self.owed);
        self.limit_milli.map_or(work, |limit| work.min(limit.saturating_mul(micros)))
    }

    fn recent_work(&self, now: SimTime) -> u64 {
        let remembered = MEMORY.saturating_sub(now.since(self.recent_at).as_micros());
        scaled(self.recent, remembered, MEMORY)
    }

    /// What it will want if its requests keep arriving as they have.
    fn expected_milli(&self, now: SimTime) -> u64 {
        let requests = self.recent_work(now).saturating_add(self.owed) / MEMORY;
        self.steady_milli().saturating_add(requests).min(self.limit_milli.unwrap_or(u64::MAX))
    }

    /// What requests get of `granted` in `micros`. As under a limit, that is at least half.
    fn for_requests(&self, granted: u64, micros: u64) -> u64 {
        granted.saturating_sub(self.steady_milli().saturating_mul(micros)).max(granted / 2)
    }

    fn run(&mut self, micros: u64, granted: u64) {
        let served = self.owed.min(self.for_requests(granted, micros));
        let idle_missed = self.idle_milli.saturating_mul(micros).saturating_sub(granted - served);
        // What its own limit withholds is counted there.
        self.lost = self.lost.saturating_add(idle_missed.min(self.wanted(micros) - granted));
        self.owed -= served;
    }
}

impl RunQueue {
    pub(crate) fn new(capacity_milli: u64) -> Self {
        Self { capacity_milli, ..Self::default() }
    }

    pub(crate) fn capacity_milli(&self) -> u64 {
        self.capacity_milli
    }

    pub(crate) fn set_capacity(&mut self, now: SimTime, milli: u64) {
        self.advance(now);
        self.capacity_milli = milli;
    }

    /// Shares out the time until `now`.
    pub(crate) fn advance(&mut self, now: SimTime) {
        // A loop that goes on says so at the very end of its slice.
        while let Some((end, host)) = self.loops.iter().map(|(host, (_, end))| (*end, *host)).min()
            && end < now
        {
            self.run_until(end);
            self.end_loop(host);
        }
        self.run_until(now);
    }

    /// Takes up a container's present request and limit.
    pub(crate) fn resize(&mut self, now: SimTime, container: &Container) {
        self.advance(now);
        self.group_mut(container);
    }

    pub(crate) fn remove(&mut self, id: ContainerId) {
        self.groups.remove(&id);
    }

    /// Says what a program uses from now on, apart from its requests.
    pub(super) fn set_demand(
        &mut self,
        now: SimTime,
        container: &Container,
        host: HostPid,
        demand: Demand,
    ) {
        self.resize(now, container);
        self.programs.insert(host, (container.id, demand));
        self.add_up_programs(container.id);
    }

    /// Takes a process that has exited out of the queue.
    pub(super) fn forget(&mut self, now: SimTime, host: HostPid) {
        if !self.programs.contains_key(&host) && !self.loops.contains_key(&host) {
            return;
        }

        self.advance(now);
        self.end_loop(host);
        if let Some((id, _)) = self.programs.remove(&host) {
            self.add_up_programs(id);
        }
    }

    /// Queues the work of a request. `None` unless the machine holds it back more than a limit does.
    pub(super) fn book(
        &mut self,
        now: SimTime,
        container: &Container,
        work: SimDuration,
    ) -> Option<Booking> {
        self.advance(now);
        let nanos = work.as_micros().saturating_mul(1_000);
        let group = self.group_mut(container);
        let earlier = group.owed;
        group.owed = earlier.saturating_add(nanos);
        group.recent = group.recent_work(now).saturating_add(nanos);
        group.recent_at = now;

        let share = self.share(now, container)?;
        let group = self.group_mut(container);
        let speed = group.for_requests(share, 1).max(1);
        if earlier / speed > BACKLOG_MAX.as_micros() {
            group.owed = earlier;
            return Some(Booking::Dropped);
        }

        // The latency of a response already includes the time of the work itself.
        let takes = SimDuration::from_micros(group.owed / speed);
        if takes <= work {
            return None;
        }
        group.waits_until = group.waits_until.max(now + takes);
        Some(Booking::Late(takes.saturating_sub(work)))
    }

    /// Takes back the work of a request that was booked, and then dropped.
    pub(super) fn cancel(&mut self, id: ContainerId, work: SimDuration) {
        if let Some(group) = self.groups.get_mut(&id) {
            group.owed = group.owed.saturating_sub(work.as_micros().saturating_mul(1_000));
        }
    }

    /// Counts a command as computing until `end`.
    pub(super) fn keep_busy(
        &mut self,
        now: SimTime,
        container: &Container,
        host: HostPid,
        end: SimTime,
    ) {
        self.advance(now);
        if self.loops.insert(host, (container.id, end)).is_none() {
            self.group_mut(container).loops += 1;
        }
    }

    /// The millicores that a command gets, if the machine is too busy to give it a whole CPU.
    pub(super) fn thread_share(
        &mut self,
        now: SimTime,
        container: &Container,
        host: HostPid,
    ) -> Option<u64> {
        let share = self.share(now, container)?;
        let threads = self.group_mut(container).loops + u64::from(!self.loops.contains_key(&host));
        Some((share / threads.max(1)).max(1)).filter(|share| *share < THREAD_MILLI)
    }

    /// The millicores that a container can get, if the machine is saturated and that is less than
    /// its limit.
    pub(super) fn share(&mut self, now: SimTime, container: &Container) -> Option<u64> {
        self.advance(now);
        if !self.is_short_for(CFS_PERIOD) {
            return None;
        }

        let limit = self.group_mut(container).limit_milli.unwrap_or(u64::MAX);
        let claims = self.groups.iter().map(|(id, group)| {
            let amount = if *id == container.id { limit } else { group.expected_milli(now) };
            Claim { id: *id, amount, weight: group.weight }
        });
        let shares = grant(claims.collect(), self.capacity_milli);
        let (_, share) = shares.into_iter().find(|(id, _)| *id == container.id)?;
        (share < limit).then_some(share.max(1))
    }

    /// The work of a container's requests that waits for the machine, in microseconds.
    pub(super) fn backlog(&self, now: SimTime, id: ContainerId) -> u64 {
        let waiting = self.groups.get(&id).filter(|group| now < group.waits_until);
        waiting.map_or(0, |group| group.owed / 1_000)
    }

    /// The constant usage that a container has not got, in microseconds.
    pub(super) fn lost(&self, id: ContainerId) -> u64 {
        self.groups.get(&id).map_or(0, |group| group.lost / 1_000)
    }

    fn is_short_for(&self, micros: u64) -> bool {
        let wanted = self.groups.values().map(|group| group.wanted(micros));
        wanted.fold(0, u64::saturating_add) > self.capacity_milli.saturating_mul(micros)
    }

    fn run_until(&mut self, end: SimTime) {
        if end <= self.settled_at {
            return;
        }
        let micros = end.since(self.settled_at).as_micros();
        self.settled_at = end;

        if !self.is_short_for(micros) {
            for group in self.groups.values_mut().filter(|group| group.owed > 0) {
                group.run(micros, group.wanted(micros));
            }
            return;
        }

        let claims = self.groups.iter().map(|(id, group)| Claim {
            id: *id,
            amount: group.wanted(micros),
            weight: group.weight,
        });
        for (id, granted) in grant(claims.collect(), self.capacity_milli.saturating_mul(micros)) {
            if let Some(group) = self.groups.get_mut(&id) {
                group.run(micros, granted);
            }
        }
    }

    fn group_mut(&mut self, container: &Container) -> &mut Group {
        let group = self.groups.get_or_insert_with(container.id, Group::default);
        group.weight = weight_of(container);
        group.limit_milli = allowed_milli(container);
        group
    }

    fn add_up_programs(&mut self, id: ContainerId) {
        let Some(group) = self.groups.get_mut(&id) else { return };
        let own = self.programs.values().filter(|(container, _)| *container == id);

        group.idle_milli =
            own.clone().map(|(_, demand)| demand.idle_milli).fold(0, u64::saturating_add);
        group.starts = own.clone().filter(|(_, demand)| demand.slow_start.is_some()).count() as u64;
        // Requests end with the last program that could serve them.
        if own.count() == 0 {
            group.owed = 0;
        }
    }

    fn end_loop(&mut self, host: HostPid) {
        if let Some((id, _)) = self.loops.remove(&host)
            && let Some(group) = self.groups.get_mut(&id)
        {
            group.loops = group.loops.saturating_sub(1);
        }
    }
}

pub(crate) fn weight_of(container: &Container) -> u64 {
    container.config.cpu_request_milli.clamp(WEIGHT_MIN, WEIGHT_MAX)
}

/// Weighted max-min fairness: claims below their fair share are met, and the surplus goes to the
/// others.
pub(crate) fn grant(mut claims: Vec<Claim>, mut left: u64) -> Vec<(ContainerId, u64)> {
    // Ascending by amount per weight, cross-multiplied to avoid fractions.
    claims.stable_sort_by(|one, two| {
        let one_side = u128::from(one.amount) * u128::from(two.weight);
        let two_side = u128::from(two.amount) * u128::from(one.weight);
        one_side.cmp(&two_side).then(one.id.cmp(&two.id))
    });

    // Each takes at most its share of what is left, so its surplus raises the shares of the rest.
    let mut weights: u64 = claims.iter().map(|claim| claim.weight).sum();
    let mut granted = Vec::with_capacity(claims.len());
    for claim in claims {
        let amount = claim.amount.min(scaled(left, claim.weight, weights.max(1)));
        left -= amount;
        weights -= claim.weight;
        granted.push((claim.id, amount));
    }
    granted
}

#[cfg(test)]
mod tests {
    use super::*;

    fn granted(claims: &[(u64, u64)], left: u64) -> Vec<u64> {
        let claim = |(id, (amount, weight)): (u64, &(u64, u64))| Claim {
            id: ContainerId(id),
            amount: *amount,
            weight: *weight,
        };
        let mut granted = grant((0..).zip(claims).map(claim).collect(), left);
        granted.stable_sort();
        granted.into_iter().map(|(_, amount)| amount).collect()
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
