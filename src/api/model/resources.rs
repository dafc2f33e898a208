//! Resource requests, limits and QoS classes. Amounts are integers: millicores, bytes or counts.
//!
//! Models
//! `staging/src/k8s.io/component-helpers/resource/helpers.go` and `pkg/apis/core/v1/helper/qos`.

use std::collections::BTreeMap;
use std::sync::Arc;

use k8s_openapi::api::core::v1::{Container, PodSpec, ResourceRequirements};
use k8s_openapi::apimachinery::pkg::api::resource::Quantity as WireQuantity;

use super::Quantity;

/// The CPU request, in millicores, that node scoring assumes for a container without one. Source:
/// `pkg/scheduler/util/pod_resources.go`, `DefaultMilliCPURequest`.
pub(crate) const DEFAULT_MILLI_CPU: i64 = 100;
/// The memory request, in bytes, that node scoring assumes for a container without one. Source:
/// `pkg/scheduler/util/pod_resources.go`, `DefaultMemoryRequest`.
pub(crate) const DEFAULT_MEMORY: i64 = 200 * 1024 * 1024;

type ResourceList = BTreeMap<String, WireQuantity>;

/// Amounts of every resource.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Resources {
    pub milli_cpu: i64,
    /// Bytes of memory.
    pub memory: i64,
    /// Bytes of local disk.
    pub ephemeral_storage: i64,
    /// Pod capacity; set only for nodes.
    pub pods: i64,
    /// Everything else by name, sorted: `nvidia.com/gpu`, `hugepages-2Mi`.
    pub extended: Vec<(Arc<str>, i64)>,
}

/// CPU and memory requests for node scoring, with defaults for missing ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NonZeroRequests {
    pub milli_cpu: i64,
    /// Bytes of memory.
    pub memory: i64,
}

impl Resources {
    /// Invalid quantities count as zero.
    #[must_use]
    pub fn of(list: Option<&ResourceList>) -> Self {
        let mut resources = Self::default();
        for (name, wire) in list.into_iter().flatten() {
            let Ok(quantity) = Quantity::try_from(wire) else { continue };
            let amount = if name == "cpu" { quantity.milli_value() } else { quantity.value() };
            resources.set(name, amount);
        }
        resources
    }

    /// CPU is in millicores.
    #[must_use]
    pub fn amount(&self, name: &str) -> i64 {
        match name {
            "cpu" => self.milli_cpu,
            "memory" => self.memory,
            "ephemeral-storage" => self.ephemeral_storage,
            "pods" => self.pods,
            _ => self
                .extended
                .iter()
                .find(|(known, _)| &**known == name)
                .map_or(0, |(_, amount)| *amount),
        }
    }

    /// CPU is in millicores.
    pub fn set(&mut self, name: &str, amount: i64) {
        match name {
            "cpu" => self.milli_cpu = amount,
            "memory" => self.memory = amount,
            "ephemeral-storage" => self.ephemeral_storage = amount,
            "pods" => self.pods = amount,
            _ => match self.extended.binary_search_by(|(known, _)| (**known).cmp(name)) {
                Ok(index) => self.extended[index].1 = amount,
                Err(index) => self.extended.insert(index, (name.into(), amount)),
            },
        }
    }

    pub fn add(&mut self, other: &Self) {
        self.combine(other, i64::saturating_add);
    }

    pub fn subtract(&mut self, other: &Self) {
        self.combine(other, i64::saturating_sub);
    }

    /// Raises each amount to at least that of `other`.
    pub fn raise_to(&mut self, other: &Self) {
        self.combine(other, i64::max);
    }

    /// Every resource that is not zero, as Kubernetes orders them: CPU, memory, disk, then the rest
    /// by name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, i64)> {
        let known = [
            ("cpu", self.milli_cpu),
            ("memory", self.memory),
            ("ephemeral-storage", self.ephemeral_storage),
        ];
        let extended = self.extended.iter().map(|(name, amount)| (&**name, *amount));
        known.into_iter().chain(extended).filter(|(_, amount)| *amount != 0)
    }

    /// Whether all amounts other than `pods` are zero.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.iter().next().is_none()
    }

    fn combine(&mut self, other: &Self, join: fn(i64, i64) -> i64) {
        self.milli_cpu = join(self.milli_cpu, other.milli_cpu);
        self.memory = join(self.memory, other.memory);
        self.ephemeral_storage = join(self.ephemeral_storage, other.ephemeral_storage);
        self.pods = join(self.pods, other.pods);
        for (name, amount) in &other.extended {
            let joined = join(self.amount(name), *amount);
            self.set(name, joined);
        }
    }
}

/// A Pod's effective requests: the sum over containers and sidecars or the peak during
/// initialization, whichever is greater, plus the RuntimeClass overhead. Pod-level requests
/// override those of the containers.
#[must_use]
pub fn pod_requests(spec: &PodSpec) -> Resources {
    pod_sum(spec, requests_of)
}

fn requests_of(resources: Option<&ResourceRequirements>) -> Resources {
    Resources::of(resources.and_then(|all| all.requests.as_ref()))
}

fn limits_of(resources: Option<&ResourceRequirements>) -> Resources {
    Resources::of(resources.and_then(|all| all.limits.as_ref()))
}

/// A Pod's effective limits, computed like its requests. A container without a limit adds nothing.
#[must_use]
pub fn pod_limits(spec: &PodSpec) -> Resources {
    pod_sum(spec, limits_of)
}

/// The memory limit of the cgroup of a whole Pod, in bytes. It has one only if the Pod or each of
/// its containers has. Source: `ResourceConfigForPod` in `pkg/kubelet/cm`.
#[must_use]
pub fn pod_memory_limit(spec: &PodSpec) -> Option<u64> {
    let is_limited = |resources: Option<&ResourceRequirements>| limits_of(resources).memory > 0;
    let mut containers = spec.containers.iter().chain(spec.init_containers.iter().flatten());
    let has_limit = is_limited(spec.resources.as_ref())
        || containers.all(|container| is_limited(container.resources.as_ref()));
    has_limit.then(|| pod_limits(spec).memory.unsigned_abs())
}

/// Whether a Pod's memory limit leaves the runtime no room to start its sandbox. The threshold of
/// 1 MiB is podlab's own figure.
#[must_use]
pub fn is_too_small_for_sandbox(spec: &PodSpec) -> bool {
    pod_memory_limit(spec).is_some_and(|limit| limit < 1 << 20)
}

/// A Pod's requests for node scoring, with defaults for containers that have none.
#[must_use]
pub fn non_zero_requests(spec: &PodSpec) -> NonZeroRequests {
    let sum = pod_sum(spec, requests_or_defaults);
    NonZeroRequests { milli_cpu: sum.milli_cpu, memory: sum.memory }
}

fn requests_or_defaults(resources: Option<&ResourceRequirements>) -> Resources {
    let requests = resources.and_then(|all| all.requests.as_ref());
    let mut amounts = Resources::of(requests);

    // A request of zero that is written down stays zero.
    if requests.is_none_or(|list| !list.contains_key("cpu")) {
        amounts.milli_cpu = DEFAULT_MILLI_CPU;
    }
    if requests.is_none_or(|list| !list.contains_key("memory")) {
        amounts.memory = DEFAULT_MEMORY;
    }
    amounts
}

fn pod_sum(spec: &PodSpec, list: impl Fn(Option<&ResourceRequirements>) -> Resources) -> Resources {
    let mut sum = Resources::default();
    for container in &spec.containers {
        sum.add(&list(container.resources.as_ref()));
    }

    // Init containers run one at a time, each beside the sidecars that started before it. Sidecars
    // keep running, so they also count towards the sum.
    let mut sidecars = Resources::default();
    let mut init = Resources::default();
    for container in spec.init_containers.iter().flatten() {
        let mut needed = list(container.resources.as_ref());
        if is_sidecar(container) {
            sum.add(&needed);
            sidecars.add(&needed);
            needed = sidecars.clone();
        } else {
            needed.add(&sidecars);
        }
        init.raise_to(&needed);
    }
    sum.raise_to(&init);

    if spec.resources.is_some() {
        for (name, amount) in pod_level(spec, &list) {
            sum.set(&name, amount);
        }
    }

    sum.add(&Resources::of(spec.overhead.as_ref()));
    sum
}

/// The amounts set in the Pod-level `spec.resources`.
fn pod_level(
    spec: &PodSpec,
    list: impl Fn(Option<&ResourceRequirements>) -> Resources,
) -> Vec<(String, i64)> {
    let Some(resources) = &spec.resources else { return Vec::new() };

    let amounts = list(Some(resources));
    let named: Vec<&String> = [&resources.requests, &resources.limits]
        .into_iter()
        .flatten()
        .flat_map(ResourceList::keys)
        .collect();
    amounts
        .iter()
        .filter(|(name, _)| named.iter().any(|one| one == name))
        .map(|(name, amount)| (name.into(), amount))
        .collect()
}

/// Whether an init container is a sidecar (`restartPolicy: Always`).
#[must_use]
pub fn is_sidecar(container: &Container) -> bool {
    container.restart_policy.as_deref() == Some("Always")
}

/// A Pod's quality-of-service class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum QosClass {
    /// No requests or limits.
    BestEffort,
    /// Some requests or limits, but not enough for `Guaranteed`.
    Burstable,
    /// Every container has limits for CPU and memory, and requests equal to them.
    Guaranteed,
}

impl QosClass {
    /// As `status.qosClass` spells it.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::BestEffort => "BestEffort",
            Self::Burstable => "Burstable",
            Self::Guaranteed => "Guaranteed",
        }
    }

    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        [Self::BestEffort, Self::Burstable, Self::Guaranteed]
            .into_iter()
            .find(|class| class.as_str() == text)
    }
}

/// Only CPU and memory count.
#[must_use]
pub fn qos_class(spec: &PodSpec) -> QosClass {
    // Pod-level resources decide alone if they are set.
    let containers = spec.containers.iter().chain(spec.init_containers.iter().flatten());
    let of_containers = containers
        .filter(|_| spec.resources.is_none())
        .map(|container| container.resources.as_ref());
    let counted = spec.resources.iter().map(Some).chain(of_containers);

    let mut requests = [0_i64; 2];
    let mut limits = [0_i64; 2];
    let mut all_limited = true;
    for resources in counted {
        let requested = requests_of(resources);
        let limited = limits_of(resources);
        all_limited &= limited.milli_cpu > 0 && limited.memory > 0;
        for (index, name) in ["cpu", "memory"].into_iter().enumerate() {
            requests[index] = requests[index].saturating_add(requested.amount(name).max(0));
            limits[index] = limits[index].saturating_add(limited.amount(name).max(0));
        }
    }

    match (requests, limits) {
        ([0, 0], [0, 0]) => QosClass::BestEffort,
        _ if all_limited && requests == limits => QosClass::Guaranteed,
        _ => QosClass::Burstable,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    fn spec(value: Value) -> PodSpec {
        crate::from_value(value).unwrap()
    }

    fn container(cpu: &str, memory: &str) -> Value {
        json!({"name": "c", "resources": {"requests": {"cpu": cpu, "memory": memory}}})
    }

    #[test]
    fn containers_add_up_and_init_containers_do_not() {
        let two =
            spec(json!({"containers": [container("250m", "64Mi"), container("250m", "64Mi")],
            "initContainers": [container("2", "1Mi")], "overhead": {"cpu": "10m"}}));
        let sum = pod_requests(&two);
        assert_eq!((sum.milli_cpu, sum.memory), (2010, 128 << 20));
    }

    #[test]
    fn sidecars_count_beside_the_containers_and_beside_later_init_containers() {
        let mut sidecar = container("100m", "0");
        sidecar["restartPolicy"] = json!("Always");
        let pod = spec(
            json!({"containers": [container("200m", "0")], "initContainers": [sidecar, container("500m", "0")]}),
        );
        assert_eq!(pod_requests(&pod).milli_cpu, 600);
    }

    #[test]
    fn a_pod_that_asks_for_nothing_counts_for_something_in_scores() {
        let pod = spec(json!({"containers": [{"name": "a"}, {"name": "b"}]}));
        assert!(pod_requests(&pod).is_empty());
        assert_eq!(non_zero_requests(&pod), NonZeroRequests { milli_cpu: 200, memory: 400 << 20 });
    }

    #[test]
    fn pod_level_requests_override_container_requests() {
        let pod = spec(
            json!({"containers": [container("200m", "64Mi")], "resources": {"requests": {"cpu": "1"}}}),
        );
        let sum = pod_requests(&pod);
        assert_eq!((sum.milli_cpu, sum.memory), (1000, 64 << 20));
    }

    #[test]
    fn extended_resources_keep_their_names() {
        let pod = spec(
            json!({"containers": [{"name": "c", "resources": {"requests": {"example.com/gpu": "2"}}}]}),
        );
        assert_eq!(pod_requests(&pod).iter().collect::<Vec<_>>(), [("example.com/gpu", 2)]);
    }

    #[test]
    fn qos_classes() {
        let of = |resources: Value| {
            qos_class(&spec(json!({"containers": [{"name": "c", "resources": resources}]})))
        };
        assert_eq!(of(json!({})), QosClass::BestEffort);
        assert_eq!(of(json!({"requests": {"cpu": "1"}})), QosClass::Burstable);
        let both = json!({"cpu": "1", "memory": "1Gi"});
        assert_eq!(of(json!({"requests": both, "limits": both})), QosClass::Guaranteed);
        assert_eq!(
            of(json!({"limits": {"cpu": "1"}, "requests": {"cpu": "1"}})),
            QosClass::Burstable
        );
    }
}
