//! The cluster specification: the `cluster:` section of a scenario.

use std::collections::BTreeMap;
use std::net::IpAddr;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_apiserver::{DEFAULT_MODES, Mode};
use podlab_engine::{SimTime, SortedSet};
use podlab_model::feature_gates::FeatureGates;
use podlab_model::quantity::Quantity;
use podlab_model::time;
use podlab_model::version::Version;
use podlab_network::{CLUSTER_DOMAIN, Plugin, ProxySpec};
use podlab_storage::DiskSpec;

use crate::addon::Addon;
use crate::control_plane::server_options::ApiServerSpec;
use crate::hall::HallSpec;
pub use crate::host::setup::Setup;
use crate::internet::Download;
pub use crate::node_pool::NodePool;
use crate::profile::{self, Profile};
use crate::users::UserSpec;
pub(crate) use podlab_host::kubelet::parse_taint;

/// The machines of a cluster and how it is set up.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ClusterSpec {
    /// Gives the cluster the names, addresses and add-ons of another playground, for scenarios that
    /// were written for it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub profile: Option<Profile>,
    /// The number of control plane nodes: 1 to 5. Each runs etcd, kube-apiserver, kube-scheduler
    /// and kube-controller-manager.
    pub control_planes: u32,
    /// Whether the control plane machines register as Nodes, tainted
    /// `node-role.kubernetes.io/control-plane:NoSchedule`.
    pub control_plane_nodes: bool,
    /// How far `master-1`, `master-2` and so on are set up; the last entry counts for the rest too.
    /// With `[bare]` there is no cluster until somebody runs `kubeadm init`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub control_plane_setup: Vec<Setup>,
    /// The release that is installed, like `v1.35.2`; v1.36.2 when absent. It decides version
    /// numbers, upgrades and which beta APIs kubectl accepts; everything else behaves as in v1.36.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    /// The worker nodes.
    pub nodes: Vec<NodePool>,
    /// A room of racks with more worker nodes. With `nodes: []` they are the only ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hall: Option<HallSpec>,
    /// Whether an image that the catalogue does not know runs as a placeholder, which listens on the
    /// declared ports and answers probes. Otherwise its pull fails.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub stand_in_images: bool,
    /// The cluster's creation time, like `2026-03-01T02:00:00Z`. The default and earliest value is
    /// 2026-01-05T08:00:00Z, a Monday.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub born: Option<String>,
    /// Signs the tokens of service accounts; when absent, a key that follows from the seed.
    #[serde(skip)]
    pub signing_key: Option<podlab_model::jwt::Key>,
    /// The modes of `--authorization-mode`, evaluated in order; `[Node, RBAC]` when absent, as
    /// kubeadm sets it.
    pub authorization: Vec<Mode>,
    /// More settings of kube-apiserver.
    #[serde(skip_serializing_if = "ApiServerSpec::is_default")]
    pub api_server: ApiServerSpec,
    /// Users whom the learner can become; each is a context in the kubeconfig.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<UserSpec>,
    /// Files on every machine, by absolute path: policies, tokens, seccomp and AppArmor profiles,
    /// registry logins.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub host_files: BTreeMap<String, String>,
    /// How kube-scheduler is set up: a `KubeSchedulerConfiguration`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scheduler: Option<podlab_scheduler::Configuration>,
    /// Features that are switched on although v1.36 leaves them off.
    pub feature_gates: FeatureGates,
    /// etcd's storage quota (`--quota-backend-bytes`), like `8Gi`; beyond it, etcd rejects every
    /// write until the alarm is disarmed.
    pub etcd_quota: String,
    /// Add-ons to install; none when absent.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub addons: Vec<Addon>,
    /// Disks, iSCSI LUNs and NFS exports that exist from the start. For a type of which none is
    /// listed, any name that a volume uses exists and is empty.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub disks: Vec<DiskSpec>,
    /// The network plugin, installed as Pods. When absent, flannel is built into every machine,
    /// without Pods; `{}` gives a cluster whose nodes wait for a plugin to be installed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub network: Option<NetworkSpec>,
    /// The cluster domain and external DNS records.
    #[serde(skip_serializing_if = "DnsSpec::is_default")]
    pub dns: DnsSpec,
    /// Files that the workstation, nodes and Pods can download, as if from the internet.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub downloads: Vec<Download>,
    /// How kube-proxy is set up on every node.
    #[serde(skip_serializing_if = "is_default")]
    pub kube_proxy: ProxySpec,
    /// Latencies; each has a small, non-zero default.
    pub delays: Delays,
}

/// DNS inside and outside the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct DnsSpec {
    /// The domain of the cluster (`networking.dnsDomain` of kubeadm, `--cluster-domain` of the
    /// kubelets).
    pub domain: String,
    /// External host names and their addresses, served by the nodes' upstream name server.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub names: BTreeMap<String, IpAddr>,
    /// Additional external name servers by address, each with its records.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub servers: BTreeMap<IpAddr, BTreeMap<String, IpAddr>>,
}

impl Default for DnsSpec {
    fn default() -> Self {
        Self { domain: CLUSTER_DOMAIN.to_owned(), names: BTreeMap::new(), servers: BTreeMap::new() }
    }
}

impl DnsSpec {
    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

fn is_default(proxy: &ProxySpec) -> bool {
    *proxy == ProxySpec::default()
}

/// The network between Pods.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct NetworkSpec {
    /// Which plugin is installed from the beginning; none when absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plugin: Option<Plugin>,
    /// The Pod MTU in bytes; the plugin's default when absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mtu: Option<u32>,
}

/// Latencies in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Delays {
    /// One way between any two machines.
    pub network: u64,
    /// What the API server adds to an event on its way to a watcher.
    pub watch: u64,
    /// Writing to etcd's disk (fsync).
    pub disk: u64,
    /// The maximum delay before a kube-proxy starts to program an endpoint change, besides its
    /// `minSyncPeriod`; 0 turns both off. The sync itself takes longer the more rules there are.
    pub proxy: u64,
}

impl Default for ClusterSpec {
    fn default() -> Self {
        Self {
            profile: None,
            control_planes: 1,
            control_plane_nodes: true,
            control_plane_setup: Vec::new(),
            nodes: vec![NodePool { count: 3, ..NodePool::default() }],
            hall: None,
            stand_in_images: false,
            born: None,
            signing_key: None,
            version: None,
            authorization: DEFAULT_MODES.to_vec(),
            api_server: ApiServerSpec::default(),
            users: Vec::new(),
            host_files: BTreeMap::new(),
            scheduler: None,
            feature_gates: FeatureGates::default(),
            etcd_quota: "2Gi".into(),
            addons: Vec::new(),
            disks: Vec::new(),
            network: None,
            dns: DnsSpec::default(),
            downloads: Vec::new(),
            kube_proxy: ProxySpec::default(),
            delays: Delays::default(),
        }
    }
}

impl Default for Delays {
    /// A quiet data centre with SSDs: half a millisecond of network, one of watch cache, two of
    /// disk, and up to 0.2 s until a sync of kube-proxy has taken effect, as measured on v1.34.
    fn default() -> Self {
        Self { network: 500, watch: 1_000, disk: 2_000, proxy: 200_000 }
    }
}

/// Why a cluster spec is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SpecError {
    #[error(
        "controlPlanes: {0} control-plane nodes cannot be built; use 1 to 5 (an even number tolerates no more failures)"
    )]
    ControlPlanes(u32),
    #[error("born: \"{0}\" is not a timestamp; use a value such as 2026-03-01T02:00:00Z")]
    Born(String),
    #[error("controlPlaneSetup: {0}")]
    Setup(&'static str),
    #[error("profile: {0}")]
    Profile(&'static str),
    #[error("downloads: \"{url}\": {why}")]
    Download { url: String, why: &'static str },
    #[error("hall: {0}")]
    Hall(String),
    #[error("version: {0}")]
    Version(String),
    #[error("nodes: two nodes would be called \"{0}\"; give each pool a name of its own")]
    DuplicateNode(String),
    #[error("nodes: {0} nodes are more than the 5000 that Kubernetes supports")]
    TooManyNodes(u64),
    #[error(
        "nodes: allocatable {resource} \"{amount}\" of pool \"{pool}\" is not a quantity; use a value such as 500m, 4, 8Gi"
    )]
    Quantity { pool: String, resource: String, amount: String },
    #[error("etcdQuota: \"{0}\" is not an amount; use a value such as 2Gi")]
    EtcdQuota(String),
    #[error("network: mtu {0} cannot be; write a number from 576 to 9000")]
    Mtu(u32),
    #[error("disks: \"{name}\": {why}")]
    Disk { name: String, why: String },
    #[error(
        "nodes: taint \"{taint}\" of pool \"{pool}\" cannot be read; write key=value:NoSchedule"
    )]
    Taint { pool: String, taint: String },
    #[error(
        "load: target \"{target}\" of client \"{name}\" cannot be read; write http://host:port/path"
    )]
    Load { name: String, target: String },
    #[error("load: client \"{name}\" cannot send from \"{from}\"; write pod/NAME or outside")]
    LoadFrom { name: String, from: String },
    /// The scenario's images cannot be merged into the catalogue.
    #[error("images: {0}")]
    Images(String),
    /// A pool's kubelet configuration is invalid.
    #[error("nodes: kubelet of pool \"{pool}\": {why}")]
    Kubelet { pool: String, why: String },
    #[error(
        "apiServer: kube-apiserver would not start: {0}; check authorization, apiServer.extraArgs and hostFiles"
    )]
    ApiServer(String),
    #[error("users: the name \"{0}\" is empty or taken; give each user a name of their own")]
    User(String),
    #[error("hostFiles: \"{0}\" cannot be written; give the absolute path of a file")]
    HostFile(String),
    #[error("scheduler: {0}")]
    Scheduler(podlab_scheduler::ConfigurationError),
    #[error("nodes: \"{0}\" is no node name; use lower case letters, digits and '-'")]
    Name(String),
}

impl ClusterSpec {
    pub fn control_plane_names(&self) -> impl Iterator<Item = String> + '_ {
        (1..=self.control_planes).map(|number| match self.profile {
            Some(Profile::Killercoda) => profile::CONTROL_PLANE.to_owned(),
            None => format!("master-{number}"),
        })
    }

    /// The pools of `nodes`, then the racks of the hall if it is valid.
    pub(crate) fn pools(&self) -> impl Iterator<Item = NodePool> {
        let hall = self.hall.iter().filter(|hall| hall.check(self.control_planes).is_ok());
        let pools = match self.profile {
            Some(profile) => profile.workers(&self.nodes),
            None => self.nodes.clone(),
        };
        pools.into_iter().chain(hall.flat_map(HallSpec::pools))
    }

    pub fn worker_names(&self) -> impl Iterator<Item = String> {
        self.pools().flat_map(|pool| pool.names().collect::<Vec<_>>())
    }

    #[must_use]
    pub fn worker_count(&self) -> u64 {
        let in_hall = self.hall.as_ref().map_or(0, HallSpec::server_count);
        in_hall.saturating_add(self.nodes.iter().map(|pool| u64::from(pool.count)).sum())
    }

    /// The release of a pool, or of the control plane, in a checked spec.
    pub(crate) fn release(&self, pool: Option<&NodePool>) -> Version {
        let version = pool.and_then(|pool| pool.version.as_ref()).or(self.version.as_ref());
        version.map_or(Version::CURRENT, |version| version.parse().expect("the spec was checked"))
    }

    /// `born` on the simulated clock.
    #[must_use]
    pub(crate) fn start_time(&self) -> SimTime {
        let born = self.born.as_deref().and_then(|text| text.parse().ok());
        born.map_or(SimTime::ZERO, time::sim_time)
    }

    /// `None` unless `etcd_quota` is a positive quantity.
    #[must_use]
    pub(crate) fn etcd_quota_bytes(&self) -> Option<u64> {
        let quota = self.etcd_quota.parse::<Quantity>().ok()?;
        u64::try_from(quota.value()).ok().filter(|bytes| *bytes > 0)
    }

    /// Checks that the cluster can be built.
    ///
    /// # Errors
    /// The first invalid setting, with a hint on how to fix it.
    pub fn check(&self) -> Result<(), SpecError> {
        if !matches!(self.control_planes, 1..=5) {
            return Err(SpecError::ControlPlanes(self.control_planes));
        }
        if let Some(born) =
            self.born.as_ref().filter(|born| born.parse::<time::Timestamp>().is_err())
        {
            return Err(SpecError::Born(born.clone()));
        }
        for version in self.version.iter().chain(self.nodes.iter().flat_map(|pool| &pool.version)) {
            version.parse::<Version>().map_err(SpecError::Version)?;
        }
        if self.etcd_quota_bytes().is_none() {
            return Err(SpecError::EtcdQuota(self.etcd_quota.clone()));
        }

        self.check_profile()?;
        self.check_downloads()?;
        self.server_options().map_err(SpecError::ApiServer)?;
        self.check_users()?;
        if let Some(config) = &self.scheduler {
            config.profiles().map_err(SpecError::Scheduler)?;
        }

        if let Some(mtu) = self
            .network
            .as_ref()
            .and_then(|network| network.mtu)
            .filter(|mtu| !(576..=9_000).contains(mtu))
        {
            return Err(SpecError::Mtu(mtu));
        }
        for disk in &self.disks {
            disk.build().map_err(|why| SpecError::Disk { name: disk.name.clone(), why })?;
        }
        if let Some(hall) = &self.hall {
            hall.check(self.control_planes).map_err(SpecError::Hall)?;
        }

        // Before the names are listed, which would take long for a huge count.
        let total = self.worker_count();
        if total > 5_000 {
            return Err(SpecError::TooManyNodes(total));
        }

        self.check_setup()?;

        let mut seen: SortedSet<String> = self.control_plane_names().collect();
        for pool in self.pools() {
            pool.check()?;
            for name in pool.names() {
                if !seen.insert(name.clone()) {
                    return Err(SpecError::DuplicateNode(name));
                }
            }
        }
        Ok(())
    }
}
