//! Connection tracking (`nf_conntrack`): every connection takes an entry on each node that it
//! passes, and the entry outlives it. When a table is full, the first packet of a new connection is
//! dropped silently.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};

/// The lifetime of an entry, equal for closed connections (`nf_conntrack_tcp_timeout_time_wait`)
/// and unanswered ones (`nf_conntrack_tcp_timeout_syn_sent`). Source:
/// `net/netfilter/nf_conntrack_proto_tcp.c`.
pub const TCP_TIMEOUT: SimDuration = SimDuration::from_secs(120);
/// Source: `net/netfilter/nf_conntrack_proto_udp.c`.
pub const UDP_TIMEOUT: SimDuration = SimDuration::from_secs(30);
/// For UDP flows that have seen replies. Source: the same file, `UDP_CT_REPLIED`.
pub(crate) const UDP_STREAM_TIMEOUT: SimDuration = SimDuration::from_secs(120);
/// The rate limit of "table full" messages. Source: `net_ratelimit`, `net.core.message_cost`.
const LOG_INTERVAL: SimDuration = SimDuration::from_secs(5);
const LOG_ENTRIES_MAX: usize = 32;

/// The tables of all nodes.
#[derive(Clone, Debug, Default)]
pub struct Conntrack {
    max: u32,
    nodes: Arc<SortedMap<Arc<str>, Table>>,
}

#[derive(Clone, Debug, Default)]
struct Table {
    /// Entry counts by second of expiry.
    expiring: SortedMap<u64, u32>,
    count: u32,
    dropped: u64,
    insert_failed: u64,
    /// When the kernel logged "table full".
    full_at: VecDeque<SimTime>,
}

impl Table {
    fn expire(&mut self, now: SimTime) {
        while let Some(entry) =
            self.expiring.first_entry().filter(|entry| *entry.key() <= now.as_secs())
        {
            self.count -= entry.remove();
        }
    }
}

impl Conntrack {
    #[must_use]
    pub fn new(max: u32) -> Self {
        Self { max, nodes: Arc::default() }
    }

    /// The capacity of each table (`nf_conntrack_max`).
    #[must_use]
    pub fn max(&self) -> u32 {
        self.max
    }

    /// Adds entries on a node; returns false if its table is full.
    pub fn try_insert(
        &mut self,
        node: &Arc<str>,
        entries: u32,
        now: SimTime,
        timeout: SimDuration,
    ) -> bool {
        let table = Arc::make_mut(&mut self.nodes).entry(Arc::clone(node)).or_default();
        table.expire(now);
        if table.count >= self.max {
            table.dropped += u64::from(entries);
            if table.full_at.back().is_none_or(|last| now.since(*last) >= LOG_INTERVAL) {
                table.full_at.push_back(now);
                let surplus = table.full_at.len().saturating_sub(LOG_ENTRIES_MAX);
                table.full_at.drain(..surplus);
            }
            return false;
        }

        table.count += entries;
        // Rounded up, so that no entry expires early.
        *table.expiring.entry((now + timeout).as_secs() + 1).or_default() += entries;
        true
    }

    /// How many entries a node has (`nf_conntrack_count`).
    #[must_use]
    pub fn count(&self, node: &str, now: SimTime) -> u32 {
        let Some(table) = self.nodes.get(node) else { return 0 };
        let expired: u32 = table.expiring.range(..=now.as_secs()).map(|(_, count)| count).sum();
        table.count - expired
    }

    /// Counts a packet dropped in an insertion race with another packet of the same socket.
    pub fn fail_insert(&mut self, node: &Arc<str>) {
        let table = Arc::make_mut(&mut self.nodes).entry(Arc::clone(node)).or_default();
        table.insert_failed += 1;
    }

    /// The number of packets dropped in insertion races.
    #[must_use]
    pub fn insert_failed(&self, node: &str) -> u64 {
        self.nodes.get(node).map_or(0, |table| table.insert_failed)
    }

    /// When the node's kernel logged "table full".
    pub fn full_at(&self, node: &str) -> impl Iterator<Item = SimTime> {
        self.nodes.get(node).into_iter().flat_map(|table| table.full_at.iter().copied())
    }

    /// The number of connections dropped because the table was full.
    #[must_use]
    pub fn dropped(&self, node: &str) -> u64 {
        self.nodes.get(node).map_or(0, |table| table.dropped)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_table_accepts_entries_after_old_ones_expire() {
        let node = Arc::from("node-1");
        let mut table = Conntrack::new(2);
        let at = SimTime::from_secs;
        assert!(
            table.try_insert(&node, 1, at(0), TCP_TIMEOUT)
                && table.try_insert(&node, 1, at(60), TCP_TIMEOUT)
        );
        assert!(!table.try_insert(&node, 1, at(100), TCP_TIMEOUT));
        assert_eq!((table.count("node-1", at(100)), table.dropped("node-1")), (2, 1));
        assert_eq!(table.count("node-1", at(130)), 1);
        assert!(table.try_insert(&node, 1, at(130), UDP_TIMEOUT));
        assert_eq!(table.count("node-1", at(200)), 0);
    }
}
