//! Faults of etcd's data.

use podlab_apiserver::Stored;
use podlab_engine::CauseId;
use podlab_etcd::{Op, Txn};
use podlab_machine::fs::path;

use crate::control_plane::etcd_data::DATA_DIR;
use crate::fault::ComponentName;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::state::Cluster;

const FILLER_KEY: &str = "/status-reporter/state";
/// Just below etcd's limit for a request.
const FILLER_BYTES_MAX: u64 = 1_500_000;
/// With a small quota, the one revision that survives a compaction must still be a small part of
/// it.
const FILLER_REVISIONS_MIN: u64 = 64;

impl Cluster {
    pub(super) fn fill_etcd(&mut self, leader: ControlPlaneIndex, cause: CauseId) {
        let backend = *self.control_plane[leader].etcd.store().backend();
        let size = (backend.quota() / FILLER_REVISIONS_MIN).clamp(1, FILLER_BYTES_MAX);
        let put =
            Op::Put { key: FILLER_KEY.into(), value: Stored::opaque(size, cause), lease: None };

        for _ in 0..=backend.quota().saturating_sub(backend.in_use()) / size {
            let request = self.control_plane.next_etcd_request();
            let txn = Txn::unconditional(vec![put.clone()]);
            self.with_etcd(leader.etcd(), |member, now, out| {
                member.propose(now, request, txn, out)
            });
        }
    }

    pub(super) fn lose_etcd_data(
        &mut self,
        host: ControlPlaneIndex,
        node: NodeIndex,
        cause: CauseId,
    ) {
        let pod =
            self.control_plane[host].static_pods.pod(ComponentName::Etcd).and_then(Result::ok);
        let directory = pod.map_or_else(|| DATA_DIR.to_owned(), |pod| pod.data_dir());
        self.nodes[node]
            .machine
            .host_files_mut()
            .remove(&path::parts("/", &format!("{directory}/member")));

        self.stop_process(ComponentName::Etcd, host, cause);
        self.start_process(ComponentName::Etcd, host);
    }
}
