//! A place in a cluster at which a failure can happen.

use std::sync::Arc;

use serde_json::Value;

use podlab_apiserver::admission::resource_quota;
use podlab_cluster::Cluster;
use podlab_machine::kernel::Container as RunningContainer;
use podlab_model::core::{Container, Node, ResourceQuota, Service};
use podlab_model::metav1::IntOrString;
use podlab_model::well_known::ZONE_LABEL;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use super::database::is_database;
use super::need::Need;
use super::spec::Target;
use super::survey::{mounts, pod_sites, selects};

/// Half of it still lets the runtime create a container.
const MEBIBYTES_MIN: u64 = 12;

/// A Pod with all that belongs to it, or only a machine.
#[derive(Clone, Debug, Default)]
pub struct Site {
    pub(super) pod: Option<Arc<Pod>>,
    pub(super) owner: Option<Object>,
    pub(super) service: Option<Object>,
    pub(super) claim: Option<Mount>,
    pub(super) machine: Option<Arc<str>>,
    /// The object that was selected, if any. A failure hits that one, and not another of its kind.
    pub(super) selected: Option<ObjectKey>,
}

/// A claim, and where a container of the Pod has it.
#[derive(Clone, Debug)]
pub(super) struct Mount {
    pub(super) claim: ObjectKey,
    pub(super) path: String,
}

/// A set of nodes that fail together.
#[derive(Clone, Copy)]
pub(super) enum Domain {
    Zone,
    Rack,
}

/// One zone or rack.
pub(super) struct Place {
    pub(super) name: String,
    pub(super) nodes: Vec<String>,
}

impl Site {
    pub(super) fn of_machine(name: Arc<str>) -> Self {
        Self { machine: Some(name), ..Self::default() }
    }

    /// Makes the site use this object in place of the first one that belongs to its Pod.
    pub(super) fn select(&mut self, cluster: &Cluster, key: &ObjectKey) {
        match key.kind {
            Kind::Service => self.service = cluster.object(key),
            Kind::PersistentVolumeClaim => self.claim = self.find_mount(Some(key)),
            _ => {}
        }
        self.selected = Some(key.clone());
    }

    /// The selected object, if it is of this kind.
    pub(super) fn selected(&self, kind: Kind) -> Option<&ObjectKey> {
        self.selected.as_ref().filter(|key| key.kind == kind)
    }

    /// The workload of its Pod, which an account is about.
    #[must_use]
    pub fn focus(&self) -> Option<ObjectKey> {
        self.pod.as_deref().map(workload_of)
    }

    /// Whether its Pod has an emptyDir volume.
    #[must_use]
    pub fn has_empty_dir(&self) -> bool {
        let mut volumes = self.pod.iter().flat_map(|pod| pod.spec.volumes.iter().flatten());
        volumes.any(|volume| volume.empty_dir.is_some())
    }

    /// The workload, if it is one that rolls changes out.
    #[must_use]
    pub fn workload_key(&self) -> Option<ObjectKey> {
        self.workload().ok().map(Object::key)
    }

    #[must_use]
    pub fn service_key(&self) -> Option<ObjectKey> {
        self.service.as_ref().map(Object::key)
    }

    #[must_use]
    pub fn has_database(&self) -> bool {
        self.pod.as_deref().is_some_and(is_database)
    }

    /// A container of its Pod.
    #[must_use]
    pub fn container_named(&self, name: &str) -> Option<&Container> {
        self.pod.as_ref()?.spec.containers.iter().find(|container| container.name == name)
    }

    pub fn containers(&self) -> impl Iterator<Item = &Container> {
        self.pod.iter().flat_map(|pod| &pod.spec.containers)
    }

    /// Those of its Pod.
    pub fn images(&self) -> impl Iterator<Item = &str> {
        let specs = self.pod.iter().map(|pod| &pod.spec);
        let all =
            specs.flat_map(|it| it.containers.iter().chain(it.init_containers.iter().flatten()));
        all.filter_map(|container| container.image.as_deref())
    }

    /// The object that a failure would hit here; `None` stands for the whole cluster.
    pub(super) fn target(
        &self,
        cluster: &Cluster,
        target: Target,
    ) -> Result<Option<ObjectKey>, Need> {
        Ok(Some(match target {
            Target::Workload => workload_of(self.pod()?),
            Target::Service => self.service_key().ok_or(Need::Service)?,
            Target::Claim => self.claim()?.claim.clone(),
            Target::Node => ObjectKey::new(Kind::Node, "", self.node()?),
            Target::Master => ObjectKey::new(Kind::Node, "", self.master(cluster)?),
            Target::Cluster => return Ok(None),
        }))
    }

    /// The same workload in a later state of the cluster, if possible on the same node.
    pub(super) fn again(&self, cluster: &Cluster) -> Option<Self> {
        let Some(focus) = self.focus() else { return Some(self.clone()) };
        let is_own = |pod: &Pod| workload_of(pod) == focus;
        let here = pod_sites(cluster, &|pod| is_own(pod) && pod.node() == self.machine.as_ref());
        let mut site = here.into_iter().next().or_else(|| pod_sites(cluster, &is_own).pop())?;

        let still_applies = |key: &&ObjectKey| match key.kind {
            Kind::Node => site.machine == self.machine,
            Kind::Service | Kind::PersistentVolumeClaim | Kind::ResourceQuota => {
                cluster.object(key).is_some()
            }
            _ => false,
        };
        if let Some(key) = self.selected.as_ref().filter(still_applies) {
            site.select(cluster, key);
        }
        Some(site)
    }

    /// The names of its Pod and then of the other ready ones: those behind the selected Service, or
    /// else those of its workload.
    pub(super) fn ready_pods(&self, cluster: &Cluster) -> Result<Vec<String>, Need> {
        let own = self.pod()?;
        let workload = workload_of(own);
        let service = self.selected(Kind::Service).and(self.service.as_ref());
        let belongs = |pod: &Pod| match service {
            Some(service) => selects(service, pod),
            None => workload_of(pod) == workload,
        };

        let mut names = vec![own.metadata.name().to_owned()];
        for pod in cluster.all::<Pod>() {
            let is_up = pod.is_ready() && !pod.metadata.is_terminating();
            if is_up && pod.metadata.name() != own.metadata.name() && belongs(&pod) {
                names.push(pod.metadata.name().to_owned());
            }
        }
        Ok(names)
    }

    pub(super) fn pod(&self) -> Result<&Pod, Need> {
        self.pod.as_deref().ok_or(Need::Pod)
    }

    /// Only one that replaces its Pods when its template changes.
    pub(super) fn workload(&self) -> Result<&Object, Need> {
        let rolls = |owner: &&Object| match owner.kind() {
            Kind::Deployment => true,
            Kind::StatefulSet => owner.to_value()["spec"]["updateStrategy"]["type"] != "OnDelete",
            _ => false,
        };
        self.owner.as_ref().filter(rolls).ok_or(Need::Workload)
    }

    #[must_use]
    pub fn replicas(&self) -> Option<i64> {
        self.workload().ok()?.to_value()["spec"]["replicas"].as_i64()
    }

    /// The one that has the port to which its Service sends, or else the first.
    pub(super) fn container(&self) -> Result<&Container, Need> {
        let target = self.target_port();
        let containers = self.pod()?.spec.containers.iter();
        let serving = containers.clone().find(|container| {
            container.ports.iter().flatten().any(|port| match target {
                Some(IntOrString::Int(number)) => port.container_port == *number,
                Some(IntOrString::String(name)) => port.name.as_ref() == Some(name),
                None => false,
            })
        });
        serving.or(containers.into_iter().next()).ok_or(Need::Pod)
    }

    fn target_port(&self) -> Option<&IntOrString> {
        let spec = self.service.as_ref()?.get::<Service>()?.spec.as_ref()?;
        spec.ports.as_ref()?.first()?.target_port.as_ref()
    }

    /// The first claim to which its container can write, or the one that is wanted.
    pub(super) fn find_mount(&self, wanted: Option<&ObjectKey>) -> Option<Mount> {
        let mut all = mounts(self.pod.as_ref()?, self.container().ok()?);
        all.find(|mount| wanted.is_none_or(|claim| mount.claim == *claim))
    }

    pub(super) fn running<'c>(&self, cluster: &'c Cluster) -> Result<&'c RunningContainer, Need> {
        instance_of(cluster, self.pod()?, self.container()?).ok_or(Need::Pod)
    }

    pub(super) fn autoscaler(&self, cluster: &Cluster) -> Result<Value, Need> {
        let workload = self.workload()?;
        let mut all = in_namespace(cluster, Kind::HorizontalPodAutoscaler, workload.namespace());
        all.find(|it| it["spec"]["scaleTargetRef"]["name"] == workload.name())
            .ok_or(Need::Autoscaled)
    }

    pub(super) fn memory_limit(&self) -> Result<&str, Need> {
        let limits = self.container()?.resources.as_ref().and_then(|own| own.limits.as_ref());
        limits
            .and_then(|limits| Some(limits.get("memory")?.0.as_str()))
            .ok_or(Need::LimitedPlaceholder)
    }

    /// The first Secret without which its container cannot start.
    pub(super) fn secret(&self) -> Result<String, Need> {
        let container = serde_json::json!(self.container()?);
        let items = |field: &str| container[field].as_array().into_iter().flatten();
        let single = items("env").map(|variable| &variable["valueFrom"]["secretKeyRef"]);
        let mut required = single
            .chain(items("envFrom").map(|source| &source["secretRef"]))
            .filter(|reference| reference["optional"] != true);
        required
            .find_map(|reference| reference["name"].as_str())
            .map(str::to_owned)
            .ok_or(Need::Secret)
    }

    pub(super) fn mebibytes_used(&self, cluster: &Cluster) -> Result<u64, Need> {
        let machine = &cluster.node(self.node()?).ok_or(Need::Node)?.machine;
        let used = machine.container_usage(self.running(cluster)?.id).memory_bytes >> 20;
        (used >= MEBIBYTES_MIN).then_some(used).ok_or(Need::Memory)
    }

    /// The one to which its Service sends, or else the first on which it listens.
    pub(super) fn port(&self, cluster: &Cluster) -> Result<i32, Need> {
        if let Some(IntOrString::Int(port)) = self.target_port() {
            return Ok(*port);
        }

        let machine = &cluster.node(self.node()?).ok_or(Need::Node)?.machine;
        let ports = machine.listening_ports(self.running(cluster)?.sandbox);
        ports.first().map(|port| i32::from(*port)).ok_or(Need::Port)
    }

    pub(super) fn service(&self) -> Result<Value, Need> {
        self.service.as_ref().map(Object::to_value).ok_or(Need::Service)
    }

    pub(super) fn claim(&self) -> Result<&Mount, Need> {
        self.claim.as_ref().ok_or(Need::Claim)
    }

    /// The selected one if it counts the Pod, or else one that counts every Pod of the namespace.
    pub(super) fn quota(&self, cluster: &Cluster) -> Result<Value, Need> {
        if let Some(key) = self.selected(Kind::ResourceQuota) {
            let pod = self.pod.as_ref().ok_or(Need::Pod)?;
            let quota = cluster.object(key).filter(|quota| counts(quota, pod));
            return quota.map(|quota| quota.to_value()).ok_or(Need::Quota);
        }

        let mut quotas =
            in_namespace(cluster, Kind::ResourceQuota, self.pod()?.metadata.namespace());
        let has_no_scope =
            |it: &Value| it["spec"]["scopes"].is_null() && it["spec"]["scopeSelector"].is_null();
        quotas.find(has_no_scope).ok_or(Need::Quota)
    }

    /// How many Pods its quota counts.
    pub(super) fn pods_in_quota(&self, cluster: &Cluster) -> Result<usize, Need> {
        let namespace = self.pod()?.metadata.namespace();
        let quota = self.selected(Kind::ResourceQuota).and_then(|key| cluster.object(key));

        let mut pods = cluster.all::<Pod>();
        pods.retain(|pod| pod.metadata.namespace() == namespace && pod.is_active());
        pods.retain(|pod| quota.as_ref().is_none_or(|quota| counts(quota, pod)));
        Ok(pods.len())
    }

    pub(super) fn node(&self) -> Result<&str, Need> {
        self.machine.as_deref().ok_or(Need::Node)
    }

    /// The zone or the rack of its node, if that is not the only one.
    pub(super) fn domain(&self, cluster: &Cluster, domain: Domain) -> Result<Place, Need> {
        let (label, need) = match domain {
            Domain::Zone => (ZONE_LABEL, Need::Zones),
            Domain::Rack => ("hall/rack", Need::Racks),
        };
        let (own, all) = (self.node()?, cluster.all::<Node>());
        let placed =
            || all.iter().filter_map(|it| Some((it.metadata.name(), it.metadata.label(label)?)));

        let (_, name) = placed().find(|(node, _)| *node == own).ok_or(need)?;
        let nodes = placed().filter(|(_, place)| *place == name).map(|(node, _)| node.to_owned());
        let place = Place { name: name.to_owned(), nodes: nodes.collect() };
        placed().any(|(_, other)| other != name).then_some(place).ok_or(need)
    }

    /// The first workload in its namespace that runs a database.
    pub(super) fn database(&self, cluster: &Cluster) -> Result<Object, Need> {
        let namespace = self.pod()?.metadata.namespace();
        let pods = cluster.all::<Pod>();
        let near = pods.iter().filter(|pod| pod.metadata.namespace() == namespace);
        // A store of files or a queue keeps data too, but is the second choice.
        let has_usual_port = |pod: &&Arc<Pod>| {
            let mut ports =
                pod.spec.containers.iter().flat_map(|container| container.ports.iter().flatten());
            ports.any(|port| super::DATABASE_PORTS.contains(&port.container_port))
        };
        let stores = near.filter(|pod| pod.is_ready() && is_database(pod));
        stores
            .clone()
            .filter(has_usual_port)
            .chain(stores)
            .map(|pod| workload_of(pod))
            .filter(|key| matches!(key.kind, Kind::Deployment | Kind::StatefulSet))
            .find_map(|key| cluster.object(&key))
            .ok_or(Need::Database)
    }

    pub(super) fn is_master(&self, cluster: &Cluster) -> bool {
        cluster.control_plane_nodes().iter().any(|it| Some(&it.name) == self.machine.as_ref())
    }

    /// Its own machine if that is a master, or else the one on which etcd's leader runs.
    pub(super) fn master<'c>(&self, cluster: &'c Cluster) -> Result<&'c str, Need> {
        let masters = cluster.control_plane_nodes().iter().filter(|it| it.is_on);
        let best = masters.min_by_key(|master| {
            // A leader that has just been cut off still believes that it leads.
            let is_cut_off = cluster.is_partitioned(&master.name);
            (Some(&master.name) != self.machine.as_ref(), is_cut_off, !master.etcd.is_leader())
        });
        best.map(|it| &*it.name).ok_or(Need::Master)
    }
}

/// Whether a Pod is in the scopes of a quota.
fn counts(quota: &Object, pod: &Arc<Pod>) -> bool {
    let pod = Object::Pod(Arc::clone(pod));
    quota.get::<ResourceQuota>().is_some_and(|quota| resource_quota::applies(quota, &pod))
}

/// The latest instance of a container on the machine of its Pod.
pub(crate) fn instance_of<'c>(
    cluster: &'c Cluster,
    pod: &Pod,
    container: &Container,
) -> Option<&'c RunningContainer> {
    let meta = &pod.metadata;
    let sandboxes = cluster.node(pod.node_name())?.machine.sandboxes();
    let own = sandboxes
        .filter(|it| *it.config.namespace == *meta.namespace() && *it.config.name == *meta.name());
    let containers = own.flat_map(|sandbox| sandbox.containers.values());
    containers.filter(|it| *it.config.name == *container.name).max_by_key(|it| it.id)
}

/// The Deployment or other controller of a Pod, or else the Pod itself. It reads no other object,
/// so it also works after the controller has been deleted.
#[must_use]
pub fn workload_of(pod: &Pod) -> ObjectKey {
    let meta = &pod.metadata;
    let owner = meta
        .controller()
        .and_then(|it| Some((Kind::from_gvk(&it.api_version, &it.kind)?, &*it.name)));
    let (kind, name) = owner.unwrap_or((Kind::Pod, meta.name()));

    // A Deployment names a ReplicaSet after itself and the hash of its template.
    let hash = meta.label("pod-template-hash").filter(|_| kind == Kind::ReplicaSet);
    match hash.and_then(|hash| name.strip_suffix(hash)?.strip_suffix('-')) {
        Some(deployment) => ObjectKey::new(Kind::Deployment, meta.namespace(), deployment),
        None => ObjectKey::new(kind, meta.namespace(), name),
    }
}

pub(super) fn in_namespace(
    cluster: &Cluster,
    kind: Kind,
    namespace: &str,
) -> impl Iterator<Item = Value> {
    let objects = cluster.objects(kind).into_iter();
    objects.filter(move |object| object.namespace() == namespace).map(|object| object.to_value())
}

pub(super) fn default_class(cluster: &Cluster) -> Result<Value, Need> {
    let is_default = |class: &Value| {
        class["metadata"]["annotations"]["storageclass.kubernetes.io/is-default-class"] == "true"
    };
    in_namespace(cluster, Kind::StorageClass, "").find(is_default).ok_or(Need::StorageClass)
}
