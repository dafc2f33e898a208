//! The cgroup v2 files that a container sees under `/sys/fs/cgroup`.

use super::Kernel;
use super::container::Container;
use crate::cri::Cgroup;

/// The period of the scheduler's quota, in microseconds. Source: `QuotaPeriod` of `pkg/kubelet/cm`.
pub(crate) const CFS_PERIOD: u64 = 100_000;

/// The names that [`Kernel::cgroup_file`] knows.
pub(super) const CGROUP_FILES: [&str; 12] = [
    "cgroup.controllers",
    "cgroup.procs",
    "cpu.max",
    "cpu.stat",
    "cpu.weight",
    "cpuset.cpus.effective",
    "memory.current",
    "memory.max",
    "memory.swap.current",
    "memory.swap.max",
    "pids.current",
    "pids.max",
];

/// Formats like the kernel: `0-1,4`.
#[must_use]
pub fn format_cpu_list(cpus: &[u32]) -> String {
    let mut ranges = Vec::new();
    let mut rest = cpus;
    while let Some(first) = rest.first() {
        let count = rest.iter().zip(*first..).take_while(|(cpu, wanted)| **cpu == *wanted).count();
        let last = rest[count - 1];
        ranges.push(if last > *first { format!("{first}-{last}") } else { first.to_string() });
        rest = &rest[count..];
    }
    ranges.join(",")
}

impl Kernel<'_> {
    /// The processors that a container may use.
    #[must_use]
    pub fn effective_cpus(&self, container: &Container) -> Vec<u32> {
        let own = &container.config.cpus;
        let shared = &self.shared.shared_cpus;
        match (own.is_empty(), shared.is_empty()) {
            (false, _) => own.clone(),
            (true, false) => shared.clone(),
            (true, true) => (0..u32::try_from(self.shared.processors).unwrap_or(1)).collect(),
        }
    }

    /// A file below `/sys/fs/cgroup`.
    pub(super) fn cgroup_file(&self, container: &Container, name: &str) -> Option<String> {
        let processes = self.sandbox.processes_of(container.id);
        Some(match name {
            "cpu.stat" => self.cpu_stat(container),
            "memory.current" => format!("{}\n", container.memory + container.tmpfs_bytes),
            "memory.swap.max" | "memory.swap.current" => "0\n".to_owned(),
            "cgroup.controllers" => "cpuset cpu memory pids\n".to_owned(),
            "pids.max" => "max\n".to_owned(),
            "pids.current" => format!("{}\n", processes.count()),
            "cgroup.procs" => processes.map(|process| format!("{}\n", process.pid)).collect(),
            "cpuset.cpus.effective" => {
                format!("{}\n", format_cpu_list(&self.effective_cpus(container)))
            }
            _ => {
                let (_, text) = limit_files(&limits_of(container))
                    .into_iter()
                    .find(|(file, _)| *file == name)?;
                text
            }
        })
    }

    /// `cpu.stat`: usage and throttling counters.
    fn cpu_stat(&self, container: &Container) -> String {
        let mut used = container.exited_cpu_micros;
        let mut throttled_micros = 0;
        for process in self.sandbox.processes_of(container.id) {
            // The time of a zombie is already part of `exited_cpu_micros`.
            if process.is_alive() {
                used += process.cpu_spent(self.now, &self.sandbox.config.hostname);
            }
            throttled_micros += process.cpu.throttled_micros();
        }

        let mut run_queue = self.shared.run_queue.clone();
        run_queue.advance(self.now);
        let used = container.granted_cpu(self.now, used, &run_queue);
        let mut text = format!("usage_usec {used}\nuser_usec {used}\nsystem_usec 0\n");
        if let Some(limit) = container.config.cpu_limit_milli.filter(|limit| *limit > 0) {
            // A busy thread is throttled for the part of each period beyond the quota.
            let quota = quota_of(limit);
            let lost = CFS_PERIOD.saturating_sub(quota).max(1);
            let described = container.throttled(self.now);
            let throttled = throttled_micros.div_ceil(lost) + described.periods;
            let throttled_micros = throttled_micros + described.micros;

            // A period counts once, however many processes were throttled in it.
            let periods = container.bandwidth.timer.count(self.now);
            let throttled = throttled.min(periods);
            text += &format!(
                "nr_periods {periods}\nnr_throttled {throttled}\nthrottled_usec {throttled_micros}\n"
            );
        }
        text
    }
}

pub(crate) fn limits_of(container: &Container) -> Cgroup {
    let config = &container.config;
    Cgroup {
        memory_limit: config.memory_limit,
        cpu_limit_milli: config.cpu_limit_milli,
        cpu_request_milli: config.cpu_request_milli,
    }
}

/// The files that requests and limits set, by name.
pub(crate) fn limit_files(cgroup: &Cgroup) -> [(&'static str, String); 3] {
    let quota = cgroup.cpu_limit_milli.map(quota_of);
    [
        ("cpu.max", format!("{} {CFS_PERIOD}\n", format_limit(quota))),
        ("cpu.weight", format!("{}\n", weight(cgroup.cpu_request_milli))),
        ("memory.max", format!("{}\n", format_limit(cgroup.memory_limit))),
    ]
}

/// Microseconds in each period; the kernel takes no less than a millisecond. Source:
/// `MilliCPUToQuota`.
pub(super) fn quota_of(milli: u64) -> u64 {
    milli.saturating_mul(CFS_PERIOD / 1_000).max(1_000)
}

fn format_limit(limit: Option<u64>) -> String {
    limit.map_or_else(|| "max".to_owned(), |limit| limit.to_string())
}

/// Converts millicores to `cpu.weight`. Source: `CPUSharesToCPUWeight` of runc 1.2,
/// `MilliCPUToShares`.
fn weight(milli: u64) -> u64 {
    let shares = (milli.saturating_mul(1_024) / 1_000).clamp(2, 262_144);
    1 + (shares - 2) * 9_999 / 262_142
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn processors_in_a_row_are_one_range() {
        assert_eq!(format_cpu_list(&[0, 1, 2, 5, 7, 8]), "0-2,5,7-8");
        assert_eq!(format_cpu_list(&[3]), "3");
        assert_eq!(format_cpu_list(&[]), "");
        assert_eq!((weight(0), weight(1_000)), (1, 39));
    }
}
