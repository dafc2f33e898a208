//! A name server's query counters and resource usage: CPU time, queueing delay and memory.
//!
//! The figures are the CoreDNS project's measurements: one instance using 1.9 of two CPUs serves
//! 33,669 queries a second at 2.6 ms each and needs 5 MB for that; a watched object takes 858
//! bytes, a cache entry 3 KB.
//! Source: <https://github.com/coredns/deployment>, `kubernetes/Scaling_CoreDNS.md`.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{DnsOutcome, RecordType};

use super::query::{Query, Reply};

/// CPU time per query: 1.9 s over 33,669 queries.
const COST_NANOS: u64 = 56_432;
/// 5 MB over the 88 queries in flight at 33,669 a second and 2.6 ms.
const QUEUED_QUERY_BYTES: u64 = 57_000;
const OBJECT_BYTES: u64 = 858;
const CACHE_ENTRY_BYTES: u64 = 3_000;
const RECENT_MAX: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecentQuery {
    pub name: String,
    pub record: RecordType,
    /// `NOERROR`, `NXDOMAIN`, `SERVFAIL`
    pub code: &'static str,
}

#[derive(Clone, Debug, Default)]
pub struct ServerUsage {
    /// The number of queries answered.
    pub questions: u64,
    pub nxdomain: u64,
    pub servfail: u64,
    pub cache_hits: u64,
    /// Newest last.
    pub recent: std::collections::VecDeque<RecentQuery>,
    /// When the queue will be empty.
    idle_at: SimTime,
    /// CPU time not yet charged to the container.
    pending_cpu_nanos: u64,
}

impl ServerUsage {
    #[must_use]
    pub fn queue_delay(&self, now: SimTime) -> SimDuration {
        self.idle_at.since(now)
    }

    /// Queues one query on a server with `cpu_milli` millicores.
    pub fn enqueue(&mut self, now: SimTime, cpu_milli: u64) {
        self.pending_cpu_nanos += COST_NANOS;
        self.idle_at =
            self.idle_at.max(now) + SimDuration::from_micros(COST_NANOS / cpu_milli.max(1));
    }

    /// Bytes used by queued queries, watched objects and cache entries.
    #[must_use]
    pub fn memory(
        &self,
        now: SimTime,
        cpu_milli: u64,
        objects: usize,
        cache_entries: usize,
    ) -> u64 {
        let micros_per_query = (COST_NANOS / cpu_milli.max(1)).max(1);
        self.queue_delay(now).as_micros() / micros_per_query * QUEUED_QUERY_BYTES
            + objects as u64 * OBJECT_BYTES
            + cache_entries as u64 * CACHE_ENTRY_BYTES
    }

    /// The CPU time used since the last call.
    pub fn take_cpu_time(&mut self) -> SimDuration {
        let micros = self.pending_cpu_nanos / 1_000;
        self.pending_cpu_nanos %= 1_000;
        SimDuration::from_micros(micros)
    }

    pub(super) fn count(&mut self, query: &Query, reply: &Reply) {
        self.questions += 1;
        self.cache_hits += u64::from(reply.is_cached);
        let code = match reply.outcome {
            DnsOutcome::Records(_) => "NOERROR",
            DnsOutcome::NoSuchName(_) => "NXDOMAIN",
            DnsOutcome::ServerFailure => "SERVFAIL",
        };
        self.nxdomain += u64::from(code == "NXDOMAIN");
        self.servfail += u64::from(code == "SERVFAIL");

        if self.recent.len() == RECENT_MAX {
            self.recent.pop_front();
        }
        self.recent.push_back(RecentQuery { name: query.name.clone(), record: query.record, code });
    }
}
