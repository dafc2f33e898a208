//! Finds the sites in a cluster, or around one of its objects.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{Sort, SortedSet};
use podlab_model::core::{Container, Service};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Selector, suggest};

use super::application::is_pod_of_application;
use super::need::Need;
use super::plan::PlanError;
use super::site::{Mount, Site, workload_of};
use super::spec::Target;

/// No more workloads and nodes are offered. Any other can still be named.
const OFFERED_MAX: usize = 100;
/// A name without a kind means the first of these that has it.
pub(crate) const BARE_KINDS: [Kind; 8] = [
    Kind::Node,
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::Pod,
    Kind::DaemonSet,
    Kind::Service,
    Kind::PersistentVolumeClaim,
    Kind::ResourceQuota,
];

/// The sites of a cluster, those first at which a failure is felt most.
#[derive(Clone, Debug)]
pub struct Survey {
    sites: Vec<Site>,
    /// The kind of the object that the survey was limited to.
    around: Option<Kind>,
}

impl Survey {
    /// One site for each workload that is not the cluster's own, and one for each machine.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Self {
        let mut sites = pod_sites(cluster, &|pod| is_pod_of_application(cluster, pod));

        let masters = cluster.control_plane_nodes().iter().map(|it| Arc::clone(&it.name));
        let workers = cluster.spec().worker_names().take(OFFERED_MAX).map(Arc::from);
        let machines = workers.chain(masters).filter(|name| cluster.is_on(name));
        sites.extend(machines.map(Site::of_machine));
        Self { sites, around: None }
    }

    /// The sites that an object is part of.
    #[must_use]
    pub fn around(cluster: &Cluster, key: &ObjectKey) -> Self {
        let object = cluster.object(key);
        let belongs = |pod: &Pod| match key.kind {
            Kind::Node => *pod.node_name() == *key.name && is_pod_of_application(cluster, pod),
            _ if *pod.metadata.namespace() != *key.namespace => false,
            Kind::Pod => *pod.metadata.name() == *key.name,
            Kind::Service => object.as_ref().is_some_and(|service| selects(service, pod)),
            Kind::PersistentVolumeClaim => {
                let volumes = pod.spec.volumes.iter().flatten();
                let mut claims =
                    volumes.filter_map(|volume| volume.persistent_volume_claim.as_ref());
                claims.any(|claim| *claim.claim_name == *key.name)
            }
            Kind::ResourceQuota => true,
            _ => workload_of(pod) == *key,
        };

        let mut sites = pod_sites(cluster, &belongs);
        match key.kind {
            Kind::Node if cluster.is_on(&key.name) => {
                sites.push(Site::of_machine(Arc::clone(&key.name)));
            }
            // Failures add up, so a Pod that has stopped being ready can still be selected.
            Kind::Pod if sites.is_empty() => {
                let is_running = |pod: &Pod| pod.phase() == "Running";
                sites = sites_of_pods(cluster, &|pod| is_running(pod) && belongs(pod));
            }
            // More replicas of a database, or of an autoscaled workload, would be another failure.
            Kind::ResourceQuota => {
                sites.stable_sort_by_key(|site| Need::Scalable.check(cluster, site).is_err());
            }
            _ => {}
        }

        for site in &mut sites {
            site.select(cluster, key);
        }
        Self { sites, around: Some(key.kind) }
    }

    /// Around `[NAMESPACE/]KIND/NAME`, or else of the whole cluster.
    ///
    /// # Errors
    /// When there is no such object.
    pub fn named(cluster: &Cluster, target: Option<&str>) -> Result<Self, PlanError> {
        Ok(match target {
            Some(text) => Self::around(cluster, &find_object(cluster, text)?),
            None => Self::of(cluster),
        })
    }

    /// The workload of its likeliest site.
    #[must_use]
    pub fn focus(&self) -> Option<ObjectKey> {
        self.sites.first()?.focus()
    }

    #[must_use]
    pub(crate) fn first_with_service(&self) -> Option<&Site> {
        self.sites.iter().find(|site| site.service.is_some())
    }

    /// Whether it is limited to an object other than a node, to which no ready Pod belongs.
    pub(super) fn lacks_ready_pod(&self) -> bool {
        self.sites.is_empty() && self.around.is_some_and(|kind| kind != Kind::Node)
    }

    /// The path that the readiness probe of its first Pod asks for.
    pub(crate) fn readiness_path(&self) -> Option<&str> {
        let probe = self.sites.first()?.container().ok()?.readiness_probe.as_ref()?;
        probe.http_get.as_ref()?.path.as_deref()
    }

    /// One site for each different target of this kind.
    pub(super) fn sites_for(&self, cluster: &Cluster, target: Target) -> Vec<&Site> {
        let mut seen = SortedSet::new();
        let fits = |site: &&Site| match target {
            Target::Node => self.around.is_some() || site.pod.is_some() || !site.is_master(cluster),
            Target::Master => self.around.is_none() || site.is_master(cluster),
            _ => true,
        };
        let sites = self.sites.iter().filter(fits);
        sites.filter(|site| site.target(cluster, target).is_ok_and(|it| seen.insert(it))).collect()
    }
}

/// One for each workload. That of a workload which visitors reach comes first.
pub(super) fn pod_sites(cluster: &Cluster, is_wanted: &dyn Fn(&Pod) -> bool) -> Vec<Site> {
    sites_of_pods(cluster, &|pod| pod.is_ready() && is_wanted(pod))
}

/// The same, whether or not the Pods are ready.
fn sites_of_pods(cluster: &Cluster, is_wanted: &dyn Fn(&Pod) -> bool) -> Vec<Site> {
    let mut pods = cluster.all::<Pod>();
    pods.retain(|pod| {
        is_wanted(pod) && !pod.metadata.is_terminating() && cluster.is_on(pod.node_name())
    });

    let endpoints = cluster.recent_requests().filter_map(|request| request.endpoint);
    let endpoints: SortedSet<String> = endpoints.map(|address| address.to_string()).collect();
    let visited = pods.iter().filter(|pod| endpoints.contains(pod.ip()));
    let visited: SortedSet<ObjectKey> = visited.map(|pod| workload_of(pod)).collect();

    // Visitors reach a Pod on their own node in spite of policies and partitions.
    let homes: Vec<_> = cluster.loads().iter().filter_map(|it| cluster.node_of(&it.spec)).collect();
    pods.stable_sort_by_key(|pod| pod.node().is_some_and(|node| homes.contains(node)));

    let services = cluster.objects(Kind::Service);
    let mut seen = SortedSet::new();
    let first_of_each = pods.iter().filter(|pod| seen.insert(workload_of(pod)));
    let mut sites = Vec::from_iter(first_of_each.take(OFFERED_MAX).map(|pod| Site {
        owner: cluster.object(&workload_of(pod)),
        service: services.iter().find(|service| selects(service, pod)).cloned(),
        claim: None,
        machine: pod.node().cloned(),
        pod: Some(Arc::clone(pod)),
        selected: None,
    }));
    for site in &mut sites {
        site.claim = site.find_mount(None);
    }
    sites.stable_sort_by_key(|site| {
        let is_visited = site.focus().is_some_and(|workload| visited.contains(&workload));
        (
            !is_visited,
            site.workload().is_err(),
            site.claim.is_some(),
            site.service.is_none(),
            site.focus(),
        )
    });
    sites
}

/// Whether a Service sends to a Pod, once that is ready.
#[must_use]
pub fn selects(service: &Object, pod: &Pod) -> bool {
    let labels = service.get::<Service>().and_then(|it| it.spec.as_ref()?.selector.as_ref());
    service.namespace() == pod.metadata.namespace()
        && labels.is_some_and(|it| {
            !it.is_empty() && Selector::from_labels(it).matches(pod.metadata.label_map())
        })
}

/// The claims to which a container can write.
pub(super) fn mounts(pod: &Pod, container: &Container) -> impl Iterator<Item = Mount> {
    let mounts = container.volume_mounts.iter().flatten();
    mounts.filter(|mount| mount.read_only != Some(true)).filter_map(|mount| {
        let volume = pod.spec.volumes.iter().flatten().find(|volume| volume.name == mount.name)?;
        let name = &*volume.persistent_volume_claim.as_ref()?.claim_name;
        let claim = ObjectKey::new(Kind::PersistentVolumeClaim, pod.metadata.namespace(), name);
        Some(Mount { claim, path: mount.mount_path.clone() })
    })
}

/// Reads `[NAMESPACE/]KIND/NAME`, or the bare name of a machine, a workload, a Service, a claim or a
/// quota.
///
/// # Errors
/// When there is no such object, or several.
pub fn find_object(cluster: &Cluster, text: &str) -> Result<ObjectKey, PlanError> {
    let mut parts = text.rsplitn(3, '/');
    let (name, kind, namespace) = (parts.next().unwrap_or(text), parts.next(), parts.next());
    let kinds = match kind {
        Some(word) => Vec::from_iter(Kind::from_word(word)),
        None => BARE_KINDS.to_vec(),
    };

    // A master need not have a Node.
    if kinds.contains(&Kind::Node) && cluster.is_on(name) {
        return Ok(ObjectKey::new(Kind::Node, "", name));
    }

    let objects = kinds.iter().flat_map(|kind| cluster.objects(*kind));
    let mut keys: Vec<ObjectKey> = objects.map(|object| object.key()).collect();
    keys.retain(|key| namespace.is_none_or(|wanted| *key.namespace == *wanted));
    keys.stable_sort_by_key(|key| &*key.namespace != "default");

    let mut named = keys.iter().filter(|key| *key.name == *name);
    match (named.next(), named.next()) {
        (Some(one), Some(other))
            if &*one.namespace != "default" && one.namespace != other.namespace =>
        {
            Err(PlanError::AmbiguousTarget {
                name: one.to_string(),
                namespace: one.namespace.to_string(),
            })
        }
        (Some(key), _) => Ok(key.clone()),
        (None, _) => {
            let near = suggest::closest(name, keys.iter().map(|key| &*key.name));
            let near = keys.iter().find(|key| Some(&*key.name) == near).map(ToString::to_string);
            Err(PlanError::UnknownTarget { name: text.to_owned(), near })
        }
    }
}
