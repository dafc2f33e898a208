//! What etcd makes of its data directory when it starts: it resumes a member, begins a new group
//! from a restored snapshot, or joins a group to which it has been added. Error texts:
//! `server/etcdserver/bootstrap.go`.

use podlab_apiserver::Stored;
use podlab_engine::SortedMap;
use podlab_etcd::{Member, MemberId, QUOTA_DEFAULT, Store};
use podlab_machine::data::etcd::{DATABASE_FILE, Database, Restore};

use crate::control_plane::ControlPlane;
use crate::control_plane::static_pods::StaticPod;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::nodes::hardware::control_plane_address;
use crate::state::Cluster;

/// kubeadm's default.
pub(crate) const DATA_DIR: &str = "/var/lib/etcd";
pub(super) const REMOVED: &str = "the member has been permanently removed from the cluster";
const INVALID_DATABASE: &str = "failed to open database: invalid database";

/// The data that snapshot files and unused data directories stand for.
#[derive(Clone, Default)]
pub(crate) struct Disks {
    /// By revision and hash.
    snapshots: SortedMap<(u64, u32), Store<Stored>>,
    replaced: SortedMap<MemberId, Member<Stored>>,
    /// The first members of each restored group.
    restores: Vec<(Restore, Vec<MemberId>)>,
}

impl Disks {
    pub(super) fn snapshot_count(&self) -> usize {
        self.snapshots.len()
    }
}

impl ControlPlane {
    pub(super) fn keep_snapshot(&mut self, host: ControlPlaneIndex) {
        let store = self[host].etcd.store().clone();
        self.etcd_disks.snapshots.insert((store.revision().0, store.digest()), store);
    }

    /// Machines that restore the same snapshot with the same options form one group, but each of
    /// them only once.
    fn restored_group(&mut self, restore: Restore, position: usize) -> Vec<MemberId> {
        let latest = self.etcd_disks.restores.iter().rfind(|(known, _)| *known == restore);
        if let Some((_, ids)) =
            latest.filter(|(_, ids)| self.etcd_peers.get(ids[position]).host.is_none())
        {
            return ids.clone();
        }

        let group = self.etcd_peers.new_group();
        let ids: Vec<_> =
            restore.peers.iter().map(|address| self.etcd_peers.add(address, group)).collect();
        self.etcd_disks.restores.push((restore, ids.clone()));
        ids
    }
}

impl Cluster {
    /// Makes the member in the data directory this machine's member, ready to start.
    pub(super) fn open_etcd_data(
        &mut self,
        host: ControlPlaneIndex,
        node: NodeIndex,
        pod: &StaticPod,
    ) -> Result<(), String> {
        let quota = match pod.flag("quota-backend-bytes") {
            Some("0") => QUOTA_DEFAULT,
            Some(text) => text.parse().map_err(|_| {
                format!("invalid value {text:?} for flag -quota-backend-bytes: parse error")
            })?,
            None => self.spec.etcd_quota_bytes().expect("the spec was checked"),
        };

        let directory = pod.data_dir();
        if let Some(member) = self.other_member_in(&directory, host, node)? {
            self.replace_member(host, member);
            self.write_etcd_data(host, node, &directory);
        }

        let id = self.control_plane[host].etcd.id();
        if pod.flag("force-new-cluster").is_some_and(|value| value != "false") {
            let group = self.control_plane.etcd_peers.new_group();
            let peer = self.control_plane.etcd_peers.get_mut(id);
            peer.group = group;
            peer.is_removed = false;
            self.control_plane[host].etcd_group = group;
            self.control_plane[host].etcd.force_new_cluster();
        }

        self.control_plane[host].etcd.set_quota(quota);
        if self.control_plane.etcd_peers.get(id).is_removed { Err(REMOVED.into()) } else { Ok(()) }
    }

    pub(crate) fn write_etcd_data(
        &mut self,
        host: ControlPlaneIndex,
        node: NodeIndex,
        directory: &str,
    ) {
        let text = serde_json::to_string(&Database::Member(self.control_plane[host].etcd.id().0))
            .expect("plain data is valid JSON");
        self.nodes[node].write_file(&format!("{directory}/{DATABASE_FILE}"), &text, self.now);
    }

    /// `None` if the directory belongs to the member that ran here last.
    fn other_member_in(
        &mut self,
        directory: &str,
        host: ControlPlaneIndex,
        node: NodeIndex,
    ) -> Result<Option<Member<Stored>>, String> {
        // An empty data directory can only join a group to which the member was added.
        let Some(text) = self.nodes[node].read_file(&format!("{directory}/{DATABASE_FILE}")) else {
            return self.joining_member(host).map(Some);
        };

        match serde_json::from_str(&text).map_err(|_| INVALID_DATABASE)? {
            Database::Restored(restore) => self.restored_member(host, restore).map(Some),
            Database::Member(id) if MemberId(id) == self.control_plane[host].etcd.id() => Ok(None),
            Database::Member(id) => {
                let member = self.control_plane.etcd_disks.replaced.remove(&MemberId(id));
                member.map(Some).ok_or_else(|| {
                    "podlab does not model a data directory that was copied from another member"
                        .into()
                })
            }
        }
    }

    fn restored_member(
        &mut self,
        host: ControlPlaneIndex,
        mut restore: Restore,
    ) -> Result<Member<Stored>, String> {
        let snapshot = self
            .control_plane
            .etcd_disks
            .snapshots
            .get(&(restore.snapshot.revision, restore.snapshot.hash));
        let store = Store::restored(
            snapshot.ok_or(INVALID_DATABASE)?,
            restore.bump.map(|bump| bump.min(Restore::BUMP_MAX)),
        );

        // A restore for a single member counts as this machine's, whatever address it names.
        let address = control_plane_address(host).to_string();
        if let [only] = &mut restore.peers[..] {
            only.clone_from(&address);
        }

        let position = restore.peers.iter().position(|peer| *peer == address);
        let position = position.ok_or_else(|| {
            format!("podlab: the --initial-cluster of the restore lacks this machine, {address}")
        })?;

        let ids = self.control_plane.restored_group(restore, position);
        Ok(Member::bootstrap(
            ids[position],
            &ids,
            store,
            *self.control_plane[host].etcd.raft().settings(),
            self.seed,
        ))
    }

    fn joining_member(&self, host: ControlPlaneIndex) -> Result<Member<Stored>, String> {
        let nodes = &self.control_plane.nodes;
        let peers = &self.control_plane.etcd_peers;
        if nodes.len() == 1 {
            return Err("podlab does not model a new, empty etcd; restore a snapshot into the data directory".into());
        }

        let running =
            nodes.iter().filter(|node| self.reachable_member(host, node.etcd.id()).is_some());
        let source = running.max_by_key(|node| (node.etcd.is_leader(), node.etcd.raft().applied()));
        let source = source.ok_or(
            "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs",
        )?;

        let address = control_plane_address(host).to_string();
        match source
            .etcd
            .raft()
            .configuration()
            .members()
            .find(|id| peers.get(*id).address == address)
        {
            None => Err("error validating peerURLs: member count is unequal".into()),
            Some(id) if peers.get(id).host.is_some() => {
                Err(format!("member {id} has already been bootstrapped"))
            }
            Some(id) => Ok(Member::joining(id, *nodes[host].etcd.raft().settings(), self.seed)),
        }
    }

    fn replace_member(&mut self, host: ControlPlaneIndex, member: Member<Stored>) {
        // The API server's cache and event lease belong to the old data.
        let has_server = self.control_plane[host].is_server_running();
        self.crash_server(host);

        let peer = self.control_plane.etcd_peers.get_mut(member.id());
        peer.host = Some(host);
        self.control_plane[host].etcd_group = peer.group;
        let old = std::mem::replace(&mut self.control_plane[host].etcd, member);
        self.control_plane.etcd_disks.replaced.insert(old.id(), old);

        if has_server {
            self.boot_server(host);
        }
    }
}
