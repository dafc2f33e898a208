//! The versions behind each Service, at present and over the last minutes. Works for Deployments
//! and for versions that a user scales by hand.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_model::core::{Container, Service};
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::time_series::TimeSeries;

const SAMPLE_INTERVAL: SimDuration = SimDuration::from_secs(1);
const SAMPLES_KEPT: u64 = 180;
/// A sample counts for this long.
const SAMPLE_VALIDITY: SimDuration = SimDuration::from_secs(2);
/// Larger clusters are not sampled, since it would take too long.
const PODS_MAX: usize = 400;
/// Even counting the Pods takes time. So the interval grows by [`SAMPLE_INTERVAL`] for every so
/// many of them.
const PODS_PER_SKIPPED_SAMPLE: usize = 1_000;

/// The versions of an application behind one Service.
#[derive(Clone, Debug, PartialEq)]
pub struct Release {
    pub service: ObjectKey,
    pub versions: Vec<Version>,
    /// The workloads that own its Pods; the Deployment instead of its ReplicaSets.
    pub workloads: Vec<ObjectKey>,
}

/// Pods with the same containers.
#[derive(Clone, Debug, PartialEq)]
pub struct Version {
    /// Such as `podlab/web:2`.
    pub images: String,
    /// A fingerprint of the containers.
    pub id: Arc<str>,
    pub pods: Vec<Arc<Pod>>,
}

impl Version {
    #[must_use]
    pub fn ready(&self) -> usize {
        self.pods.iter().filter(|pod| pod.is_ready() && !pod.metadata.is_terminating()).count()
    }
}

/// The releases of a cluster by Service, without those in `kube-system` and those without Pods.
#[must_use]
pub fn releases(cluster: &Cluster) -> Vec<Release> {
    if cluster.count_of(Kind::Pod) > PODS_MAX {
        return Vec::new();
    }

    let mut pods = cluster.all::<Pod>();
    pods.stable_sort_by_key(|pod| (pod.metadata.created_at(), pod.metadata.shared_name()));
    let mut services = cluster.all::<Service>();
    // In the order of creation. The resource version decides between Services of the same second.
    services.stable_sort_by_key(|service| {
        let revision =
            service.metadata.resource_version.as_deref().and_then(|text| text.parse::<u64>().ok());
        (service.metadata.created_at(), revision)
    });

    let own = services.iter().filter(|service| service.metadata.namespace() != "kube-system");
    own.filter_map(|service| release(cluster, service, &pods)).collect()
}

fn release(cluster: &Cluster, service: &Service, pods: &[Arc<Pod>]) -> Option<Release> {
    // A Service without a selector chooses no Pods.
    let selector =
        service.spec.as_ref()?.selector.as_ref().filter(|selector| !selector.is_empty())?;
    let selected = pods.iter().filter(|pod| {
        pod.metadata.namespace() == service.metadata.namespace()
            && !pod.is_terminal()
            && selector.iter().all(|(key, value)| pod.metadata.label(key) == Some(value))
    });

    let mut versions: Vec<Version> = Vec::new();
    let mut workloads = Vec::new();
    for pod in selected {
        let id = fingerprint(&pod.spec.containers);
        match versions.iter_mut().find(|version| *version.id == *id) {
            Some(version) => version.pods.push(Arc::clone(pod)),
            None => {
                let images = pod.spec.containers.iter().filter_map(|one| one.image.clone());
                let images = images.collect::<Vec<_>>().join(" ");
                versions.push(Version { images, id: id.into(), pods: vec![Arc::clone(pod)] });
            }
        }

        let workload = workload(cluster, pod);
        if let Some(workload) = workload.filter(|workload| !workloads.contains(workload)) {
            workloads.push(workload);
        }
    }

    let service =
        ObjectKey::new(Kind::Service, service.metadata.namespace(), service.metadata.name());
    (!versions.is_empty()).then_some(Release { service, versions, workloads })
}

/// Pods with the same fingerprint belong to the same version.
fn fingerprint(containers: &[Container]) -> String {
    let each = containers
        .iter()
        .map(|one| format!("{:?}{:?}{:?}{:?}", one.image, one.command, one.args, one.env));
    each.collect()
}

fn workload(cluster: &Cluster, pod: &Pod) -> Option<ObjectKey> {
    let owner = pod.metadata.controller()?;
    let kind = Kind::from_gvk(&owner.api_version, &owner.kind)?;
    let key = ObjectKey::new(kind, pod.metadata.namespace(), owner.name.as_str());
    // One level more leads from a ReplicaSet to its Deployment.
    let above = cluster.object(&key).and_then(|object| {
        let owner = object.controller()?.clone();
        Some(ObjectKey::new(
            Kind::from_gvk(&owner.api_version, &owner.kind)?,
            &*key.namespace,
            owner.name.as_str(),
        ))
    });
    Some(above.unwrap_or(key))
}

/// A Service, and the id of one of its versions.
type VersionKey = (ObjectKey, Arc<str>);

fn ready_counts(cluster: &Cluster) -> Vec<(VersionKey, usize)> {
    let mut counts = Vec::new();
    for release in releases(cluster) {
        for version in &release.versions {
            let key = (release.service.clone(), Arc::clone(&version.id));
            counts.push((key, version.ready()));
        }
    }
    counts
}

/// The number of ready Pods of each version of each Service over time.
#[derive(Clone, Debug)]
pub struct ReleaseHistory(TimeSeries<VersionKey, usize>);

impl Default for ReleaseHistory {
    fn default() -> Self {
        Self(TimeSeries::new(SAMPLE_INTERVAL, SAMPLES_KEPT))
    }
}

impl ReleaseHistory {
    /// Takes a sample if one is due.
    pub(crate) fn sample(&mut self, cluster: &Cluster) {
        if !self.0.is_due(cluster.now()) {
            return;
        }

        self.0.sample(cluster.now(), || ready_counts(cluster));
        self.0.skip(cluster.count_of(Kind::Pod) / PODS_PER_SKIPPED_SAMPLE);
    }

    pub(crate) fn truncate_after(&mut self, at: SimTime) {
        self.0.truncate_after(at);
    }

    /// How many Pods of a version were ready in each of the last `count` seconds, the present one
    /// last.
    #[must_use]
    pub fn ready(
        &self,
        service: &ObjectKey,
        version: &Arc<str>,
        now: SimTime,
        count: usize,
    ) -> Vec<u64> {
        let mut ready = vec![0; count];
        for (at, number) in self.0.values(&(service.clone(), Arc::clone(version)), now) {
            // A sample counts until the next one, which may be missing while time runs fast.
            for second in at.as_secs()..=(at + SAMPLE_VALIDITY).min(now).as_secs() {
                let ago = usize::try_from(now.as_secs() - second).unwrap_or(usize::MAX);
                if let Some(place) = count.checked_sub(ago.saturating_add(1)) {
                    ready[place] = *number as u64;
                }
            }
        }

        ready
    }
}
