//! Raft timing and log compaction settings.

use podlab_engine::SimDuration;

use super::entry::Index;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// `--heartbeat-interval`.
    pub heartbeat: SimDuration,
    /// `--election-timeout`. The actual timeout is randomized up to twice this.
    pub election_timeout: SimDuration,
    /// Latency of one disk write.
    pub fsync: SimDuration,
    /// Applied entries between log compactions (`--snapshot-count`).
    pub snapshot_count: Index,
    /// Entries retained after a compaction, for slow followers.
    pub catch_up_entries: Index,
}

/// The defaults of etcd (`server/embed/config.go`, `server/etcdserver/server.go`), on a good disk.
impl Default for Settings {
    fn default() -> Self {
        Self {
            heartbeat: SimDuration::from_millis(100),
            election_timeout: SimDuration::from_millis(1000),
            fsync: SimDuration::from_millis(1),
            snapshot_count: 10_000,
            catch_up_entries: 5_000,
        }
    }
}
