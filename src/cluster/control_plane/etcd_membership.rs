//! Who belongs to etcd: the address of each member, and the checks of `--strict-reconfig-check`
//! that depend on connections.

use podlab_etcd::{Change, Configuration, EtcdError, MemberId};
use podlab_machine::data::etcd::{Call, EtcdResponse, Member};

use crate::control_plane::ControlPlane;
use crate::index::ControlPlaneIndex;
use crate::nodes::hardware::control_plane_address;
use crate::state::Cluster;

/// Every member that there ever was. IDs count from 1 and are never reused.
#[derive(Clone, Debug)]
pub(crate) struct Peers {
    all: Vec<Peer>,
    /// The group that last elected a leader; screens and goals show its data.
    pub(crate) current_group: u64,
    last_group: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Peer {
    pub(super) address: String,
    /// Members of different groups ignore each other, as with etcd's cluster ID.
    pub(super) group: u64,
    /// Where it runs; `None` until its first start.
    pub(super) host: Option<ControlPlaneIndex>,
    pub(super) is_removed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EtcdSummary {
    pub configuration: Configuration,
    /// The voters that run on the larger side of the network.
    pub connected: usize,
    /// How many different snapshots have been saved.
    pub snapshots: usize,
}

impl EtcdSummary {
    #[must_use]
    pub fn has_quorum(&self) -> bool {
        self.connected >= self.configuration.quorum()
    }
}

impl Peers {
    pub(crate) fn new(count: u32) -> Self {
        let peer = |host| Peer {
            address: control_plane_address(host).to_string(),
            group: 0,
            host: Some(host),
            is_removed: false,
        };
        Self {
            all: (0..count as usize).map(ControlPlaneIndex).map(peer).collect(),
            current_group: 0,
            last_group: 0,
        }
    }

    pub(super) fn add(&mut self, address: &str, group: u64) -> MemberId {
        self.all.push(Peer { address: address.to_owned(), group, host: None, is_removed: false });
        MemberId(self.all.len() as u64)
    }

    pub(super) fn new_group(&mut self) -> u64 {
        self.last_group += 1;
        self.last_group
    }

    pub(super) fn get(&self, id: MemberId) -> &Peer {
        &self.all[id.0 as usize - 1]
    }

    pub(super) fn get_mut(&mut self, id: MemberId) -> &mut Peer {
        &mut self.all[id.0 as usize - 1]
    }
}

impl ControlPlane {
    pub(super) fn member_list(&self, host: ControlPlaneIndex) -> Vec<Member> {
        let configuration = self[host].etcd.raft().configuration();
        let member = |id: &MemberId| {
            let peer = self.etcd_peers.get(*id);
            let name = peer.host.map(|host| self[host].name.to_string()).unwrap_or_default();
            Member {
                id: id.0,
                name,
                address: peer.address.clone(),
                is_learner: !configuration.is_voter(*id),
            }
        };
        configuration.voters.union(&configuration.learners).map(member).collect()
    }

    pub(super) fn on_member_changed(
        &mut self,
        host: ControlPlaneIndex,
        change: Change,
    ) -> EtcdResponse {
        let (Change::AddVoter(id)
        | Change::AddLearner(id)
        | Change::Promote(id)
        | Change::Remove(id)) = change;
        self.etcd_peers.get_mut(id).is_removed |= change == Change::Remove(id);
        let cluster = MemberId::from_name(&format!("{} cluster", self[host].etcd_group)).0;
        EtcdResponse::MemberChanged { id: id.0, cluster, members: self.member_list(host) }
    }
}

impl Cluster {
    #[must_use]
    pub fn etcd_summary(&self) -> EtcdSummary {
        let nodes = &self.control_plane.nodes;
        let current = self.control_plane.etcd_peers.current_group;
        let newest = nodes
            .iter()
            .max_by_key(|node| (node.etcd_group == current, node.etcd.raft().applied()));
        let configuration =
            newest.expect("a cluster has a control plane").etcd.raft().configuration().clone();

        let voters = nodes
            .iter()
            .filter(|node| node.is_etcd_running() && configuration.is_voter(node.etcd.id()));
        let (cut_off, others): (Vec<_>, Vec<_>) =
            voters.partition(|node| self.is_partitioned(&node.name));

        EtcdSummary {
            connected: cut_off.len().max(others.len()),
            configuration,
            snapshots: self.control_plane.etcd_disks.snapshot_count(),
        }
    }

    /// The machine of a member that runs and can be reached from `from`.
    pub(super) fn reachable_member(
        &self,
        from: ControlPlaneIndex,
        id: MemberId,
    ) -> Option<ControlPlaneIndex> {
        let source = &self.control_plane[from].name;
        self.control_plane.nodes.position(|node| {
            node.etcd.id() == id
                && node.is_etcd_running()
                && self.networking.can_reach(source, &node.name)
        })
    }

    /// The change that a call asks for, if any. Source: `mayAddMember` and `mayRemoveMember` of
    /// `server/etcdserver/server.go`.
    pub(super) fn membership_change(
        &mut self,
        host: ControlPlaneIndex,
        call: &Call,
    ) -> Result<Option<Change>, EtcdError> {
        let configuration = self.control_plane[host].etcd.raft().configuration();
        let group = self.control_plane[host].etcd_group;
        let is_connected = |id| self.reachable_member(host, id).is_some();

        Ok(Some(match call {
            Call::AddMember { address, is_learner, .. } => {
                if !configuration.voters.iter().copied().all(is_connected) {
                    return Err(EtcdError::UnhealthyCluster);
                }
                if configuration
                    .members()
                    .any(|id| self.control_plane.etcd_peers.get(id).address == *address)
                {
                    return Err(EtcdError::PeerUrlExists);
                }

                let id = self.control_plane.etcd_peers.add(address, group);
                if *is_learner { Change::AddLearner(id) } else { Change::AddVoter(id) }
            }
            Call::RemoveMember(id) => {
                let change = Change::Remove(MemberId(*id));
                let rest = configuration.with_change(change);
                // Removing a member that is down anyway cannot cost the quorum.
                if is_connected(MemberId(*id))
                    && !rest.voters.is_empty()
                    && !rest.has_quorum(is_connected)
                {
                    return Err(EtcdError::UnhealthyCluster);
                }
                change
            }
            Call::PromoteMember(id) => Change::Promote(MemberId(*id)),
            _ => return Ok(None),
        }))
    }
}
