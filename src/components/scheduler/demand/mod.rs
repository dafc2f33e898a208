//! The demand of a Pod: everything that plugins need to know about it, parsed once. Pods of the
//! same template share one demand, which saves memory and lets plugins reuse results.
//!
//! Reading order: this file, [`host_port`], [`term`], [`constraint`].

pub mod constraint;
pub mod host_port;
#[cfg(test)]
mod resize_tests;
pub mod term;

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_engine::fnv;
use podlab_model::core::{Container, PodSpec, Volume};
use podlab_model::resize::resized;
use podlab_model::resources::{NonZeroRequests, non_zero_requests, pod_requests};
use podlab_model::{LazyMeta, Meta, Pod, Resources};

use super::pod_info::PodInfo;

pub use constraint::Constraint;
pub use host_port::HostPort;
pub use term::{PodTerms, Term};

use host_port::host_ports;

/// The number of demands that are kept. Real clusters have far fewer at a time.
const MAX_DEMANDS: usize = 4_096;

/// What a Pod requires from its node.
#[derive(Clone, Debug)]
pub struct Demand {
    /// Pods with the same number get the same result from every plugin. 0 means that the demand is
    /// not shared.
    pub number: u32,
    pub requests: Resources,
    /// The requests for scoring, where containers without requests count as small ones.
    pub non_zero: NonZeroRequests,
    pub host_ports: Vec<HostPort>,
    /// Affinity and anti-affinity between Pods.
    pub terms: PodTerms,
    pub spread: Vec<Constraint>,
    /// Whether it has volumes that restrict its nodes: claims, and disks that only one Pod can use.
    pub has_volumes: bool,
    /// A Pod with this demand.
    sample: Arc<Pod>,
}

impl Demand {
    #[must_use]
    pub fn of(pod: &Arc<Pod>) -> Self {
        let resized = resized(pod);
        let spec = resized.as_ref().unwrap_or(&pod.spec);
        Self {
            number: 0,
            requests: pod_requests(spec),
            non_zero: non_zero_requests(spec),
            host_ports: host_ports(spec),
            terms: PodTerms::of(pod),
            spread: pod
                .spec
                .topology_spread_constraints
                .iter()
                .flatten()
                .map(|one| Constraint::new(one, pod))
                .collect(),
            has_volumes: pod.spec.volumes.iter().flatten().any(limits_nodes),
            sample: Arc::clone(pod),
        }
    }

    /// Whether a Pod has this demand.
    #[must_use]
    pub fn matches(&self, pod: &Pod) -> bool {
        let one = &*self.sample;
        let other = pod;
        let a = &*one.spec;
        let b = &*other.spec;
        (one.metadata.shares_common(&other.metadata)
            || have_same_group(&one.metadata, &other.metadata))
            && (Arc::ptr_eq(&one.spec, &other.spec) || have_same_demand(a, b))
            && resized(pod).is_none()
    }
}

/// Whether selectors and owners put two Pods into the same groups.
fn have_same_group(one: &LazyMeta, other: &LazyMeta) -> bool {
    let owners = [one, other].map(|meta| meta.controller().map(|owner| &owner.uid));
    one.has_same_labels(other) && one.namespace() == other.namespace() && owners[0] == owners[1]
}

/// Whether every plugin treats two specs in the same way. `nodeName` is ignored.
fn have_same_demand(a: &PodSpec, b: &PodSpec) -> bool {
    a.priority == b.priority
        && a.preemption_policy == b.preemption_policy
        && a.scheduler_name == b.scheduler_name
        && a.node_selector == b.node_selector
        && a.tolerations == b.tolerations
        && a.affinity == b.affinity
        && a.topology_spread_constraints == b.topology_spread_constraints
        && a.overhead == b.overhead
        && a.resources == b.resources
        && containers_have_same_demand(Some(&a.containers), Some(&b.containers))
        && containers_have_same_demand(a.init_containers.as_ref(), b.init_containers.as_ref())
        && volumes(a).eq(volumes(b))
}

fn containers_have_same_demand(a: Option<&Vec<Container>>, b: Option<&Vec<Container>>) -> bool {
    let a = a.map_or(&[][..], Vec::as_slice);
    let b = b.map_or(&[][..], Vec::as_slice);
    a.len() == b.len() && a.iter().zip(b).all(|(one, other)| container_has_same_demand(one, other))
}

fn container_has_same_demand(one: &Container, other: &Container) -> bool {
    one.resources == other.resources
        && one.image == other.image
        && one.ports == other.ports
        && one.restart_policy == other.restart_policy
        && one.restart_policy_rules == other.restart_policy_rules
}

/// Volumes that plugins look at, including image volumes.
fn volumes(spec: &PodSpec) -> impl Iterator<Item = &Volume> {
    spec.volumes.iter().flatten().filter(|volume| limits_nodes(volume) || volume.image.is_some())
}

/// Whether a volume can rule out nodes for its Pod.
fn limits_nodes(volume: &Volume) -> bool {
    volume.persistent_volume_claim.is_some()
        || volume.ephemeral.is_some()
        || volume.gce_persistent_disk.is_some()
        || volume.aws_elastic_block_store.is_some()
        || volume.rbd.is_some()
        || volume.iscsi.is_some()
}

/// Shares demands between Pods of the same template.
#[derive(Clone, Debug, Default)]
pub struct Demands {
    /// The hash covers only a part of a demand, so each one of a list is still compared.
    by_hash: SortedMap<u64, Vec<Arc<Demand>>>,
    /// Hash and number of each demand, oldest first.
    order: VecDeque<(u64, u32)>,
    /// The number of the newest demand.
    last: u32,
}

impl Demands {
    /// The Pod with its demand, which may be shared.
    pub fn info(&mut self, pod: Arc<Pod>) -> PodInfo {
        let demand = self.demand_of(&pod);
        PodInfo::with_demand(pod, demand)
    }

    /// An updated Pod, with the same demand if nothing relevant has changed.
    pub(crate) fn renewed(&mut self, known: &PodInfo, pod: Arc<Pod>) -> PodInfo {
        // The status counts too, because it holds the requests during a resize.
        let is_unchanged = Arc::ptr_eq(&known.pod.spec, &pod.spec)
            && Arc::ptr_eq(&known.pod.status, &pod.status)
            && known.pod.metadata.has_same_labels(&pod.metadata);

        // Demands are dropped in the order of their numbers.
        let is_kept = self.order.front().is_some_and(|(_, oldest)| *oldest <= known.demand.number);
        let is_same = is_unchanged || (is_kept && known.demand.matches(&pod));
        let demand = if is_same { Arc::clone(&known.demand) } else { self.demand_of(&pod) };
        PodInfo { pod, uid: Arc::clone(&known.uid), demand }
    }

    fn demand_of(&mut self, pod: &Arc<Pod>) -> Arc<Demand> {
        let hash = hash_of(pod);
        let known =
            self.by_hash.get(&hash).and_then(|all| all.iter().find(|demand| demand.matches(pod)));
        match known {
            Some(demand) => Arc::clone(demand),
            None => self.add_demand(hash, pod),
        }
    }

    fn add_demand(&mut self, hash: u64, pod: &Arc<Pod>) -> Arc<Demand> {
        let mut demand = Demand::of(pod);
        // The demand changes again when the resize is complete, so it is not shared.
        if resized(pod).is_some() {
            return Arc::new(demand);
        }

        self.last += 1;
        demand.number = self.last;
        let demand = Arc::new(demand);
        self.by_hash.entry(hash).or_default().push(Arc::clone(&demand));
        self.order.push_back((hash, demand.number));

        // Pods keep a demand that is dropped here; only new Pods no longer share it.
        if self.order.len() > MAX_DEMANDS
            && let Some((hash, number)) = self.order.pop_front()
            && let Some(all) = self.by_hash.get_mut(&hash)
        {
            all.retain(|one| one.number != number);
            if all.is_empty() {
                self.by_hash.remove(&hash);
            }
        }
        demand
    }
}

/// A fast FNV-1a hash of namespace, labels and the requests of the first container.
fn hash_of(pod: &Pod) -> u64 {
    let mut hash = fold(fnv::BASIS_64, pod.metadata.namespace());
    for (key, value) in pod.metadata.label_map() {
        hash = fold(fold(hash, key), value);
    }

    let first = pod.spec.containers.first().and_then(|container| container.resources.as_ref());
    for (name, amount) in
        first.and_then(|resources| resources.requests.as_ref()).into_iter().flatten()
    {
        hash = fold(fold(hash, name), &amount.0);
    }
    hash ^ u64::from(pod.priority().unsigned_abs())
}

/// Adds a text and a separator to a hash.
fn fold(hash: u64, text: &str) -> u64 {
    fnv::mix_64a(fnv::extend_64a(hash, text.as_bytes()), 0)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::fixture::{PodFixture, pod};

    fn number(demands: &mut Demands, fixture: &PodFixture) -> u32 {
        demands.info(Arc::clone(fixture.object().get::<Pod>().unwrap())).demand.number
    }

    #[test]
    fn pods_of_one_template_share_their_demand() {
        let mut demands = Demands::default();
        let web =
            |name: &str| pod(name).requests("100m", "0").meta("labels", json!({"app": "web"}));
        let first = number(&mut demands, &web("a"));
        assert_eq!(number(&mut demands, &web("b")), first);
        assert_eq!(number(&mut demands, &web("c").on("node-1")), first, "wherever they are");
        let token = |name: &str| json!([{"name": name, "emptyDir": {}}]);
        assert_eq!(
            number(&mut demands, &web("d").spec("volumes", token("kube-api-access-abcde"))),
            first
        );
        let others = [
            web("e").requests("200m", "0"),
            web("f").meta("labels", json!({"app": "db"})),
            web("g").meta("namespace", json!("other")),
            web("h").priority(5),
            web("i").spec("nodeSelector", json!({"disk": "ssd"})),
            web("j").claim("data"),
            web("k").host_port(80),
        ];
        for other in &others {
            assert_ne!(number(&mut demands, other), first);
        }
    }
}
