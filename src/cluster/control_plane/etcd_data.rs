//! What etcd makes of its data directory when it starts: it resumes a member, begins a new group
//! from a restored snapshot, or joins a group to which it has been added. Error texts:
//! `server/etcdserver/bootstrap.go`.

use podlab_apiserver::Stored;
use podlab_engine::{Seed, SimTime, SortedMap};
use podlab_etcd::{Member, MemberId, QUOTA_DEFAULT, Store};
use podlab_machine::data::etcd::{DATABASE_FILE, Database, Restore};

use super::etcd_membership::{Members, Peers};
use super::launch::failure::{Failure, Form};
use super::node::ControlPlaneNode;
use super::static_pod::StaticPod;
use crate::index::ControlPlaneIndex;
use crate::nodes::node::ClusterNode;
use crate::spec::ClusterSpec;

pub(crate) use podlab_host::manifests::DATA_DIR;

/// Why etcd does not start with its flags and data directory.
#[derive(Debug, thiserror::Error)]
pub(super) enum DataError {
    #[error("invalid value {0:?} for flag -quota-backend-bytes: parse error")]
    InvalidQuota(String),
    #[error("the member has been permanently removed from the cluster")]
    Removed,
    #[error("failed to open database: invalid database")]
    InvalidDatabase,
    #[error("podlab does not model a data directory that was copied from another member")]
    Copied,
    #[error("podlab: the --initial-cluster of the restore lacks this machine, {0}")]
    NotInRestore(String),
    #[error("podlab does not model a new, empty etcd; restore a snapshot into the data directory")]
    Empty,
    #[error(
        "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs"
    )]
    NoPeer,
    #[error("error validating peerURLs: member count is unequal")]
    NotAdded,
    #[error("member {0} has already been bootstrapped")]
    AlreadyStarted(MemberId),
}

impl From<DataError> for Failure {
    fn from(error: DataError) -> Self {
        Self::new(Form::EtcdData, error.to_string())
    }
}

/// The data that snapshot files and unused data directories stand for.
#[derive(Clone, Default)]
pub(crate) struct Disks {
    /// By revision and hash.
    snapshots: SortedMap<(u64, u32), Store<Stored>>,
    /// Members whose data directory is not in use now, in case it is put back.
    replaced: SortedMap<MemberId, Member<Stored>>,
    /// The first members of each restored group.
    restores: Vec<(Restore, Vec<MemberId>)>,
    /// The machine on which `kubeadm init` expects a new, empty etcd.
    pub(super) founder: Option<ControlPlaneIndex>,
    /// Where that has started, until an API server has given it its first objects.
    pub(super) founded: Option<ControlPlaneIndex>,
}

impl Disks {
    pub(super) fn snapshot_count(&self) -> usize {
        self.snapshots.len()
    }

    pub(super) fn keep_snapshot(&mut self, store: &Store<Stored>) {
        self.snapshots.insert((store.revision().0, store.digest()), store.clone());
    }

    /// The member that a data directory stands for; `None` if it is the one that ran there last.
    /// `database` is what [`read`] has found.
    pub(super) fn other_member(
        &mut self,
        database: Option<&str>,
        host: ControlPlaneIndex,
        members: &mut Members<'_>,
        seed: Seed,
    ) -> Result<Option<Member<Stored>>, DataError> {
        if self.founder.take_if(|founder| *founder == host).is_some() && database.is_none() {
            return Ok(Some(self.first_member(host, members, seed)));
        }

        // An empty data directory can only join a group to which the member was added.
        let Some(text) = database else { return joining_member(host, members, seed).map(Some) };

        match serde_json::from_str(text).map_err(|_| DataError::InvalidDatabase)? {
            Database::Restored(restore) => {
                self.restored_member(restore, host, members, seed).map(Some)
            }
            Database::Member(id) if MemberId(id) == members.hosts[host].etcd.id() => Ok(None),
            Database::Member(id) => {
                self.replaced.remove(&MemberId(id)).map(Some).ok_or(DataError::Copied)
            }
        }
    }

    /// The only member of a new cluster.
    fn first_member(
        &mut self,
        host: ControlPlaneIndex,
        members: &mut Members<'_>,
        seed: Seed,
    ) -> Member<Stored> {
        self.founded = Some(host);

        // Those who watched an earlier cluster must find their revisions compacted, and list anew.
        let earlier = self.replaced.values().chain(members.hosts.iter().map(|host| &host.etcd));
        let last = earlier.map(|member| member.store().revision().0).max();
        let store = Store::restored(&Store::new(), last.filter(|last| *last > 1));

        let group = members.peers.new_group();
        let id = members.peers.add(&members.hosts[host].address.to_string(), group);
        Member::bootstrap(id, &[id], store, *members.hosts[host].etcd.raft().settings(), seed)
    }

    /// Gives a machine a member that stands for none: it has no data, and a group of its own.
    pub(super) fn vacate(
        &mut self,
        host: ControlPlaneIndex,
        members: &mut Members<'_>,
        seed: Seed,
    ) {
        let group = members.peers.new_group();
        let old = &members.hosts[host].etcd;
        if old.raft().configuration().members().next().is_none() {
            members.peers.get_mut(old.id()).group = group;
            members.hosts[host].etcd_group = group;
            return;
        }

        let id = members.peers.add("", group);
        self.replace(host, Member::joining(id, *old.raft().settings(), seed), members);
    }

    /// The first start after `etcdutl snapshot restore`. The member gets a new ID and group, so it
    /// does not talk to the members of the old cluster.
    fn restored_member(
        &mut self,
        mut restore: Restore,
        host: ControlPlaneIndex,
        members: &mut Members<'_>,
        seed: Seed,
    ) -> Result<Member<Stored>, DataError> {
        let key = (restore.snapshot.revision, restore.snapshot.hash);
        let snapshot = self.snapshots.get(&key).ok_or(DataError::InvalidDatabase)?;
        let store = Store::restored(snapshot, restore.bump.map(|bump| bump.min(Restore::BUMP_MAX)));

        // A restore for a single member counts as this machine's, whatever address it names.
        let address = members.hosts[host].address.to_string();
        if let [only] = &mut restore.peers[..] {
            only.clone_from(&address);
        }
        let position = restore.peers.iter().position(|peer| *peer == address);
        let position = position.ok_or(DataError::NotInRestore(address))?;

        let ids = self.restored_group(restore, position, members.peers);
        let settings = *members.hosts[host].etcd.raft().settings();
        Ok(Member::bootstrap(ids[position], &ids, store, settings, seed))
    }

    /// Machines that restore the same snapshot with the same options form one group, but each of
    /// them only once.
    fn restored_group(
        &mut self,
        restore: Restore,
        position: usize,
        peers: &mut Peers,
    ) -> Vec<MemberId> {
        if let Some((_, ids)) = self.restores.iter().rfind(|(known, _)| *known == restore)
            && peers.get(ids[position]).host.is_none()
        {
            return ids.clone();
        }

        let group = peers.new_group();
        let ids: Vec<_> = restore.peers.iter().map(|address| peers.add(address, group)).collect();
        self.restores.push((restore, ids.clone()));
        ids
    }

    /// Makes `member` the member of a machine. The old one is kept, since its data directory may be
    /// put back.
    pub(super) fn replace(
        &mut self,
        host: ControlPlaneIndex,
        member: Member<Stored>,
        members: &mut Members<'_>,
    ) {
        let peer = members.peers.get_mut(member.id());
        peer.host = Some(host);
        members.hosts[host].etcd_group = peer.group;

        let old = std::mem::replace(&mut members.hosts[host].etcd, member);
        self.replaced.insert(old.id(), old);
    }
}

/// A member that starts without data. It needs a running peer that lists its address as added but
/// not yet started.
fn joining_member(
    host: ControlPlaneIndex,
    members: &Members<'_>,
    seed: Seed,
) -> Result<Member<Stored>, DataError> {
    if members.hosts.len() == 1 {
        return Err(DataError::Empty);
    }

    // The leader, or else the member that is furthest, knows best who has been added.
    let running =
        members.hosts.iter().filter(|other| members.reachable(host, other.etcd.id()).is_some());
    let source = running.max_by_key(|other| (other.etcd.is_leader(), other.etcd.raft().applied()));
    let configuration = source.ok_or(DataError::NoPeer)?.etcd.raft().configuration();

    let address = members.hosts[host].address.to_string();
    match configuration.members().find(|id| members.peers.get(*id).address == address) {
        None => Err(DataError::NotAdded),
        Some(id) if members.peers.get(id).host.is_some() => Err(DataError::AlreadyStarted(id)),
        Some(id) => Ok(Member::joining(id, *members.hosts[host].etcd.raft().settings(), seed)),
    }
}

/// The flags of etcd that podlab reads.
pub(super) struct Flags {
    pub(super) data_dir: String,
    quota: u64,
    force_new_cluster: bool,
}

impl Flags {
    pub(super) fn parse(pod: &StaticPod, spec: &ClusterSpec) -> Result<Self, DataError> {
        let quota = match pod.flag("quota-backend-bytes") {
            // As in etcd, 0 asks for the default quota.
            Some("0") => QUOTA_DEFAULT,
            Some(text) => text.parse().map_err(|_| DataError::InvalidQuota(text.to_owned()))?,
            None => spec.etcd_quota_bytes().expect("the spec was checked"),
        };
        let force_new_cluster = pod.flag("force-new-cluster").is_some_and(|value| value != "false");
        Ok(Self { data_dir: pod.data_dir(), quota, force_new_cluster })
    }

    /// Makes a machine's member ready to start.
    pub(super) fn apply(
        &self,
        host: &mut ControlPlaneNode,
        peers: &mut Peers,
    ) -> Result<(), DataError> {
        let id = host.etcd.id();
        if self.force_new_cluster {
            // The member keeps its data but leaves its peers behind, even if they had removed it.
            host.etcd_group = peers.new_group();
            let peer = peers.get_mut(id);
            peer.group = host.etcd_group;
            peer.is_removed = false;
            host.etcd.force_new_cluster();
        }

        host.etcd.set_quota(self.quota);
        if peers.get(id).is_removed { Err(DataError::Removed) } else { Ok(()) }
    }
}

/// The database file in a data directory.
pub(super) fn read(node: &ClusterNode, directory: &str) -> Option<String> {
    node.read_file(&format!("{directory}/{DATABASE_FILE}"))
}

/// Writes a database file, which only names the member whose data it stands for.
pub(crate) fn write(
    host: &ControlPlaneNode,
    node: &mut ClusterNode,
    directory: &str,
    now: SimTime,
) {
    let database = Database::Member(host.etcd.id().0);
    let text = serde_json::to_string(&database).expect("plain data is valid JSON");
    node.write_file(&format!("{directory}/{DATABASE_FILE}"), &text, now);
}
