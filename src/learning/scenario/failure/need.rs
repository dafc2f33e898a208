//! What a cluster has to have for a failure or a protection.

use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_machine::image::stand_in;
use podlab_model::networking::NetworkPolicy;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Selector};

use super::database::is_database;
use super::manifest::{budgets_of, hook_lacks_shell};
use super::site::{Domain, Site, in_namespace, workload_of};
use super::stopping::Stopping;

/// As many replicas as the built-in protections spread.
const SPREAD: usize = 3;

/// Something that a failure or a protection needs.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    JsonSchema,
    thiserror::Error,
)]
#[serde(rename_all = "kebab-case")]
pub enum Need {
    #[error("a Pod that is ready")]
    Pod,
    #[error("a Deployment or StatefulSet with rolling updates and a Pod that is ready")]
    Workload,
    #[error("a Deployment")]
    Deployment,
    #[error("a Deployment whose rollout may stop a Pod before the next is ready")]
    MaxUnavailable,
    #[error("a StatefulSet, or a Pod with a PVC")]
    Stateful,
    #[error("a Deployment without a PVC")]
    Stateless,
    #[error("a Deployment that is not a database and has no PVC or autoscaler")]
    Scalable,
    #[error("a Deployment without a PVC whose autoscaler allows three replicas")]
    Autoscaled,
    #[error("a workload whose Pods are on fewer than three nodes, although there are more")]
    Unspread,
    #[error("a Pod that no disruption budget counts yet")]
    NoBudget,
    #[error("a container with a preStop hook that can run")]
    PreStop,
    #[error(
        "a container without a preStop hook that can run, and 10s to spare in its grace period"
    )]
    NoPreStop,
    #[error("a container without a preStop hook that can run, and without the time for one")]
    ShortGrace,
    #[error("a container that needs longer to stop than its grace period")]
    SlowStop,
    #[error("a container with a readiness probe")]
    ReadinessProbe,
    #[error("an image that has a shell")]
    Shell,
    #[error("a container that listens on a port")]
    Port,
    #[error("a container that uses at least 12Mi of memory")]
    Memory,
    #[error("a placeholder with a memory limit")]
    LimitedPlaceholder,
    #[error("a container that reads a variable from a Secret")]
    Secret,
    #[error("a container without a request or a limit for memory")]
    NoMemorySetting,
    #[error("a namespace without a quota or a maximum for CPU")]
    NoCpuCap,
    #[error("a database that is a Deployment or StatefulSet, in the namespace of the application")]
    Database,
    #[error("a program with the paths /healthz and /healthz/db")]
    HealthPaths,
    #[error("a Service that selects a ready Pod")]
    Service,
    #[error("a Service that has a cluster IP")]
    ClusterIp,
    #[error("clients that send requests")]
    Visitors,
    #[error("a ready Pod with a volume from a PVC")]
    Claim,
    #[error("a default StorageClass")]
    StorageClass,
    #[error("a ResourceQuota that fewer than 50 more Pods would fill")]
    Quota,
    #[error("a network plugin that enforces NetworkPolicies")]
    Policies,
    #[error("a Pod that no NetworkPolicy selects yet")]
    NoPolicy,
    #[error("CoreDNS as a Deployment")]
    CoreDns,
    #[error("metrics-server")]
    Metrics,
    #[error("a worker node that has power")]
    Node,
    #[error("a second worker node")]
    SecondNode,
    #[error("nodes in at least two zones")]
    Zones,
    #[error("nodes in at least two racks")]
    Racks,
    #[error("a master that has power")]
    Master,
    #[error("a master that does not run etcd's leader")]
    Follower,
    #[error("three masters")]
    ThreeMasters,
    #[error("masters that one can log in to")]
    MasterMachines,
}

impl Need {
    /// As a failure writes it.
    #[must_use]
    pub fn name(self) -> String {
        podlab_model::patch::go_print(&serde_json::json!(self))
    }

    /// What the author of a scenario can do about it.
    pub(super) fn advice(self) -> &'static str {
        match self {
            Self::Pod | Self::Workload => {
                "`podlab why --in SCENARIO` or `podlab check FOLDER` explains why a Pod is not ready"
            }
            Self::Memory => "this image uses less, unless `images` describes its program",
            Self::ReadinessProbe => "add a `readinessProbe` to the container",
            Self::Visitors => "`load` sends some to a URL",
            Self::Quota => "add one to the manifests, in the namespace of the target",
            Self::Policies => "write cluster: {network: {plugin: calico}}",
            Self::CoreDns => "write cluster: {addons: [coredns]}",
            Self::Metrics => "write cluster: {addons: [metrics-server]}",
            Self::StorageClass => "write cluster: {addons: [default-storage-class]}",
            Self::SecondNode => "write cluster: {nodes: 2}",
            Self::Zones => "give the pools of nodes the label topology.kubernetes.io/zone",
            Self::Racks => "give the pools of nodes the label hall/rack",
            Self::ThreeMasters => "write cluster: {controlPlanes: 3}",
            _ => "`podlab play lab` supports every failure",
        }
    }

    /// # Errors
    /// What is missing: this, or something that it takes for granted.
    pub(super) fn check(self, cluster: &Cluster, site: &Site) -> Result<(), Self> {
        let has_add_on = |name: &str| {
            cluster.object(&ObjectKey::new(Kind::Deployment, "kube-system", name)).is_some()
        };

        let is_met = match self {
            Self::Pod => site.pod().is_ok(),
            Self::Workload => site.workload().is_ok(),
            Self::Deployment => site.workload()?.kind() == Kind::Deployment,
            Self::MaxUnavailable => may_stop_first(site)?,
            Self::Stateful => site.workload()?.kind() == Kind::StatefulSet || site.claim().is_ok(),
            Self::Stateless => site.workload()?.kind() == Kind::Deployment && site.claim().is_err(),
            Self::Scalable => {
                Self::Stateless.check(cluster, site)?;
                !is_database(site.pod()?) && site.autoscaler(cluster).is_err()
            }
            Self::Autoscaled => {
                Self::Stateless.check(cluster, site)?;
                site.autoscaler(cluster)?["spec"]["maxReplicas"].as_u64() >= Some(SPREAD as u64)
            }
            Self::Unspread => !is_spread(cluster, site.pod()?),
            Self::NoBudget => budgets_of(cluster, site.pod()?).is_empty(),
            Self::PreStop => has_hook(cluster, site)?,
            Self::NoPreStop => {
                // A Deployment starts the replacement at once, so two servers would share the data.
                let would_share_data =
                    site.workload().is_ok_and(|workload| workload.kind() == Kind::Deployment)
                        && site.claim().is_ok()
                        && is_database(site.pod()?);
                !would_share_data
                    && !has_hook(cluster, site)?
                    && Stopping::of(cluster, site)?.has_room_for_hook()
            }
            Self::ShortGrace => {
                !has_hook(cluster, site)? && !Stopping::of(cluster, site)?.has_room_for_hook()
            }
            Self::SlowStop => {
                let stopping = Stopping::of(cluster, site)?;
                stopping.needed_seconds >= stopping.grace_seconds.max(1)
            }
            Self::ReadinessProbe => site
                .pod()?
                .spec
                .containers
                .iter()
                .any(|container| container.readiness_probe.is_some()),
            Self::Shell => site.running(cluster)?.image.spec.shell.is_some(),
            Self::Port => site.port(cluster).is_ok(),
            Self::Memory => site.mebibytes_used(cluster).is_ok(),
            Self::LimitedPlaceholder => {
                site.memory_limit().is_ok()
                    && stand_in::is_unknown(&site.running(cluster)?.image.spec)
            }
            Self::Secret => site.secret().is_ok(),
            Self::NoMemorySetting => {
                let resources = site.container()?.resources.as_ref();
                // The API server has copied a limit to the requests.
                resources.and_then(|it| it.requests.as_ref()?.get("memory")).is_none()
            }
            Self::NoCpuCap => !has_cpu_cap(cluster, site.pod()?.metadata.namespace()),
            Self::Database => site.database(cluster).is_ok(),
            Self::HealthPaths => has_health_paths(cluster, site)?,
            Self::Service => site.service().is_ok(),
            Self::ClusterIp => site.service()?["spec"]["clusterIP"] != "None",
            Self::Visitors => !cluster.loads().is_empty(),
            Self::Claim => site.claim().is_ok(),
            Self::StorageClass => super::site::default_class(cluster).is_ok(),
            Self::Quota => site.quota(cluster).is_ok(),
            Self::Policies => cluster.enforces_policies(),
            Self::NoPolicy => policies_of(cluster, site.pod()?).is_empty(),
            Self::CoreDns => has_add_on("coredns"),
            Self::Metrics => has_add_on("metrics-server"),
            Self::Node => site.node().is_ok(),
            Self::SecondNode => cluster.spec().worker_names().nth(1).is_some(),
            Self::Zones => site.domain(cluster, Domain::Zone).is_ok(),
            Self::Racks => site.domain(cluster, Domain::Rack).is_ok(),
            Self::Master => site.master(cluster).is_ok(),
            Self::Follower => {
                let name = site.master(cluster)?;
                let masters = cluster.control_plane_nodes();
                masters.len() >= 3
                    && masters
                        .iter()
                        .any(|master| *master.name == *name && !master.etcd.is_leader())
            }
            Self::ThreeMasters => cluster.control_plane_nodes().len() >= 3,
            Self::MasterMachines => cluster.spec().control_plane_nodes,
        };
        is_met.then_some(()).ok_or(self)
    }
}

fn has_hook(cluster: &Cluster, site: &Site) -> Result<bool, Need> {
    let container = site.container()?;
    let hook = container.lifecycle.as_ref().and_then(|it| it.pre_stop.as_ref());
    Ok(hook.is_some() && !hook_lacks_shell(cluster, site.pod()?, container))
}

fn has_health_paths(cluster: &Cluster, site: &Site) -> Result<bool, Need> {
    let programs = &site.running(cluster)?.image.spec.programs;
    let routes = || programs.iter().flat_map(|it| &it.listen).flat_map(|it| &it.routes);
    Ok(["/healthz", "/healthz/db"].iter().all(|path| routes().any(|it| it.path == *path)))
}

/// A percentage is rounded down. Source: `ResolveFenceposts`.
fn may_stop_first(site: &Site) -> Result<bool, Need> {
    let most =
        site.workload()?.to_value()["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"].take();
    let percent = most.as_str().and_then(|it| it.strip_suffix('%')?.parse::<i64>().ok());
    let share = percent.zip(site.replicas()).map(|(percent, replicas)| percent * replicas / 100);
    Ok(most.as_i64().or(share).is_some_and(|pods| pods > 0))
}

fn is_spread(cluster: &Cluster, pod: &Pod) -> bool {
    let (workload, pods) = (workload_of(pod), cluster.all::<Pod>());
    let own = Vec::from_iter(pods.iter().filter(|it| it.is_ready() && workload_of(it) == workload));
    let nodes = SortedSet::from_iter(own.iter().map(|it| it.node_name()));
    own.len() >= SPREAD && nodes.len() >= cluster.spec().worker_names().take(SPREAD).count()
}

/// Such a namespace refuses a Pod that is too large, so the scheduler never sees it.
fn has_cpu_cap(cluster: &Cluster, namespace: &str) -> bool {
    let mut quotas = in_namespace(cluster, Kind::ResourceQuota, namespace);
    let mut ranges = in_namespace(cluster, Kind::LimitRange, namespace);

    let counted = ["cpu", "requests.cpu", "limits.cpu"];
    quotas.any(|quota| counted.iter().any(|name| quota["spec"]["hard"][name].is_string()))
        || ranges.any(|range| {
            let mut limits = range["spec"]["limits"].as_array().into_iter().flatten();
            limits.any(|limit| limit["max"]["cpu"].is_string())
        })
}

/// Those that the lab has made itself do not count, so that a failure can be tried against them.
pub(crate) fn policies_of(cluster: &Cluster, pod: &Pod) -> Vec<Arc<NetworkPolicy>> {
    let mut policies = cluster.all::<NetworkPolicy>();
    policies.retain(|policy| {
        let selector =
            Selector::from_typed(policy.spec.as_ref().and_then(|it| it.pod_selector.as_ref()));
        policy.metadata.namespace() == pod.metadata.namespace()
            && !policy.metadata.name().starts_with("lab-")
            && selector.is_ok_and(|selector| selector.matches(pod.metadata.label_map()))
    });
    policies
}
