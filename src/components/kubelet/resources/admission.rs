//! Admission on the node: the last checks of the kubelet before it runs a Pod.
//!
//! Models `pkg/kubelet/lifecycle/predicate.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_model::core::{Node, Taint};
use podlab_model::node_selector::NodeTerms;
use podlab_model::resources::{QosClass, Resources, is_sidecar, qos_class};
use podlab_model::toleration::is_tolerated;
use podlab_model::{Meta, Pod, Quantity, well_known};

use crate::eviction::{self, Pressure};
use crate::node::extended_resources::with_extended;
use crate::pod::worker::{PodWorker, Source, Workers};
use crate::resources::preemption;
use crate::shared::{PodNumber, Scope};

/// With the name of a resource, the reason for a Pod that does not fit.
const OUT_OF: &str = "OutOf";

/// Sysctls that a Pod may set on every node. Source: `pkg/kubelet/sysctl/safe_sysctls.go`.
const SAFE_SYSCTLS: [&str; 12] = [
    "kernel.shm_rmid_forced",
    "net.ipv4.ip_local_port_range",
    "net.ipv4.tcp_syncookies",
    "net.ipv4.ping_group_range",
    "net.ipv4.ip_unprivileged_port_start",
    "net.ipv4.ip_local_reserved_ports",
    "net.ipv4.tcp_keepalive_time",
    "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_keepalive_intvl",
    "net.ipv4.tcp_keepalive_probes",
    "net.ipv4.tcp_rmem",
    "net.ipv4.tcp_wmem",
];

/// Why the kubelet does not admit a Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    /// `OutOfcpu`, `NodeAffinity`…
    pub reason: String,
    pub message: String,
}

impl Rejection {
    pub(crate) fn unexpected(message: String) -> Self {
        Self { reason: "UnexpectedAdmissionError".to_owned(), message }
    }

    /// Whether the node lacks a resource, which preempting other Pods could free.
    pub(crate) fn is_for_resources(&self) -> bool {
        self.reason.starts_with(OUT_OF)
    }
}

/// What is certainly free on the node, so that most admissions need not read all other Pods. Pods
/// that end are not noticed.
#[derive(Clone, Copy, Debug, Default)]
pub struct Room([i64; 4]);

impl Room {
    const NAMES: [&str; 4] = ["cpu", "memory", "ephemeral-storage", "pods"];

    /// What the node has left beside `workers`.
    pub(crate) fn beside<'a>(
        workers: impl Iterator<Item = &'a PodWorker>,
        allocatable: &BTreeMap<String, String>,
    ) -> Self {
        let capacities = Self::NAMES.map(|name| capacity_of(name, allocatable.get(name)?));
        let mut room = Self(capacities.map(|capacity| capacity.unwrap_or(i64::MAX)));
        for worker in workers {
            room.take(&worker.requests);
        }
        room
    }

    pub(crate) fn take(&mut self, requests: &Resources) {
        for (free, amount) in self.0.iter_mut().zip(Self::amounts(requests)) {
            *free = free.saturating_sub(amount);
        }
    }

    #[must_use]
    pub fn holds(&self, requests: &Resources) -> bool {
        requests.extended.is_empty()
            && self.0.iter().zip(Self::amounts(requests)).all(|(free, amount)| amount <= *free)
    }

    fn amounts(requests: &Resources) -> [i64; 4] {
        [requests.milli_cpu, requests.memory, requests.ephemeral_storage, 1]
    }
}

fn capacity_of(name: &str, text: &str) -> Option<i64> {
    let capacity = Quantity::parse(text).ok()?;
    Some(if name == "cpu" { capacity.milli_value() } else { capacity.value() })
}

/// Admits a Pod that is new to this kubelet, even if it ran under the previous one, and allocates
/// its exclusive CPUs. Returns the Pods that have to make room for it. Source: `HandlePodAdditions`.
pub(crate) fn decide(
    worker: &PodWorker,
    workers: &Workers,
    scope: &mut Scope<'_, '_>,
) -> Result<Vec<PodNumber>, Rejection> {
    let pod = &worker.pod;
    if pod.is_terminal() {
        return Ok(Vec::new());
    }

    screen(worker, scope)?;
    scope.shared.cpus.allocate(pod, scope.machine).map_err(Rejection::unexpected)?;

    // `room` does not notice Pods that have ended, so it is counted again when it seems too small.
    let others = workers.values().map(Arc::as_ref).filter(|it| !it.has_released_resources());
    if !scope.shared.room.holds(&worker.requests) {
        scope.shared.room = Room::beside(others.clone(), &scope.shared.config.allocatable);
    }

    match admit(worker, others.clone(), scope) {
        Err(rejection) if rejection.is_for_resources() && preemption::is_critical(worker) => {
            let allocatable = with_extended(&scope.shared.config.allocatable, scope);
            preemption::choose(worker, &Vec::from_iter(others), &allocatable)
        }
        verdict => verdict.map(|()| Vec::new()),
    }
}

/// The checks that come before exclusive CPUs are allocated. [`admit`] includes them.
fn screen(worker: &PodWorker, scope: &Scope<'_, '_>) -> Result<(), Rejection> {
    check_pressure(worker, scope)?;
    check_sysctls(&worker.pod)
}

/// Whether the node can take a Pod in addition to `others`.
pub(crate) fn admit<'a>(
    worker: &PodWorker,
    others: impl Iterator<Item = &'a PodWorker> + Clone,
    scope: &Scope<'_, '_>,
) -> Result<(), Rejection> {
    admit_with(&worker.requests, worker, others, scope)
}

/// As [`admit`], if the Pod had these requests.
pub(super) fn admit_with<'a>(
    requests: &Resources,
    worker: &PodWorker,
    others: impl Iterator<Item = &'a PodWorker> + Clone,
    scope: &Scope<'_, '_>,
) -> Result<(), Rejection> {
    let pod = &worker.pod;
    screen(worker, scope)?;
    check_os(pod)?;

    // `room` can only underestimate what is free, so only a miss needs the exact sum.
    let mut fit = Ok(());
    if !scope.shared.room.holds(requests) {
        let allocatable = with_extended(&scope.shared.config.allocatable, scope);
        fit = fits_allocatable(requests, others.clone(), &allocatable);
    }
    // A critical Pod can make room, so every other reason goes first for it.
    if fit.is_err() && !preemption::is_critical(worker) {
        return fit;
    }

    // The scheduler checks these too, but a Pod with `nodeName` has never passed through it.
    if let Some(node) = scope.node() {
        check_node_affinity(pod, node)?;
    }
    check_host_ports(pod, others.map(|other| &other.pod))?;

    if let Some(node) = scope.node() {
        let taints = node.spec.as_ref().and_then(|spec| spec.taints.as_deref()).unwrap_or_default();
        // Static Pods are exempt from taints.
        let is_static = matches!(worker.source, Source::File { .. });
        let tolerations = pod.spec.tolerations.as_deref().unwrap_or_default();
        let repels = taints
            .iter()
            .any(|taint| taint.effect == "NoExecute" && !is_tolerated(tolerations, taint));
        if repels && !is_static {
            return Err(predicate_failed(
                "TaintToleration",
                "node(s) had taints that the pod didn't tolerate",
            ));
        }
    }

    if scope.shared.is_shutting_down {
        let message = "Pod was rejected as the node is shutting down.".to_owned();
        return Err(Rejection { reason: "NodeShutdown".to_owned(), message });
    }

    fit
}

/// A node under pressure rejects new Pods, whatever they tolerate. Memory pressure does not concern
/// Pods that request memory. Source: `Admit` in `pkg/kubelet/eviction/eviction_manager.go`.
fn check_pressure(worker: &PodWorker, scope: &Scope<'_, '_>) -> Result<(), Rejection> {
    let pressure = scope.shared.pressure;
    if pressure == Pressure::default() || preemption::is_critical(worker) {
        return Ok(());
    }

    // Memory pressure alone keeps out only BestEffort Pods that do not tolerate it.
    if !pressure.disk && !pressure.pids {
        let taint = Taint {
            key: well_known::MEMORY_PRESSURE_TAINT.to_owned(),
            effect: "NoSchedule".to_owned(),
            ..Taint::default()
        };
        let tolerations = worker.pod.spec.tolerations.as_deref().unwrap_or_default();
        if qos_class(&worker.pod.spec) != QosClass::BestEffort || is_tolerated(tolerations, &taint)
        {
            return Ok(());
        }
    }

    let names = [
        ("MemoryPressure", pressure.memory),
        ("DiskPressure", pressure.disk),
        ("PIDPressure", pressure.pids),
    ];
    let names: Vec<&str> =
        names.into_iter().filter(|(_, has_pressure)| *has_pressure).map(|(name, _)| name).collect();
    let message = format!("The node had condition: [{}]. ", names.join(" "));
    Err(Rejection { reason: eviction::REASON.to_owned(), message })
}

/// Only safe sysctls are allowed: nodes of podlab have no `allowedUnsafeSysctls`. Source:
/// `pkg/kubelet/sysctl/{allowlist,safe_sysctls}.go`.
fn check_sysctls(pod: &Pod) -> Result<(), Rejection> {
    let context = pod.spec.security_context.as_ref();
    for sysctl in context.and_then(|context| context.sysctls.as_deref()).unwrap_or_default() {
        let name = sysctl_name(&sysctl.name);
        let why = match SAFE_SYSCTLS.contains(&name.as_str()) {
            true if name.starts_with("net.") && pod.spec.host_network == Some(true) => {
                "not allowed with host Net enabled"
            }
            true if name.starts_with("kernel.") && pod.spec.host_ipc == Some(true) => {
                "not allowed with host IPC enabled"
            }
            true => continue,
            false => "not allowlisted",
        };

        let message = format!("forbidden sysctl: \"{name}\" {why}");
        return Err(Rejection { reason: "SysctlForbidden".to_owned(), message });
    }
    Ok(())
}

/// A name may be written as below `/proc/sys`, with the roles of dots and slashes exchanged.
/// Source: `NormalizeName`.
fn sysctl_name(given: &str) -> String {
    if given.matches(['.', '/']).next() != Some("/") {
        return given.to_owned();
    }
    given.split('/').map(|part| part.replace('.', "/")).collect::<Vec<_>>().join(".")
}

/// The scheduler looks at neither the label nor the field.
fn check_os(pod: &Pod) -> Result<(), Rejection> {
    let (reason, why) = if pod.metadata.label("kubernetes.io/os").is_some_and(|os| os != "linux") {
        ("PodOSSelectorNodeLabelDoesNotMatch", "`kubernetes.io/os` label doesn't match node label")
    } else if pod.spec.os.as_ref().is_some_and(|os| os.name != "linux") {
        ("PodOSNotSupported", "OS field doesn't match node OS")
    } else {
        return Ok(());
    };
    Err(Rejection {
        reason: reason.to_owned(),
        message: format!("Failed to admit pod as the {why}"),
    })
}

fn predicate_failed(name: &str, why: &str) -> Rejection {
    Rejection { reason: name.to_owned(), message: format!("Predicate {name} failed: {why}") }
}

/// Whether the resources `wanted` are free besides those of `others`.
///
/// # Errors
/// `OutOfcpu`, `OutOfmemory`, `OutOfpods` and so on.
fn fits_allocatable<'a>(
    wanted: &Resources,
    others: impl Iterator<Item = &'a PodWorker>,
    allocatable: &BTreeMap<String, String>,
) -> Result<(), Rejection> {
    let lacks = lacks(wanted, others, allocatable);
    let Some(Lack { name, requested, used, capacity }) = lacks.first() else { return Ok(()) };

    let message = format!(
        "Node didn't have enough resource: {name}, requested: {requested}, used: {used}, capacity: {capacity}"
    );
    Err(Rejection { reason: format!("{OUT_OF}{name}"), message })
}

/// A resource of which the node has too little for a Pod.
pub(super) struct Lack<'r> {
    pub(super) name: &'r str,
    requested: i64,
    used: i64,
    capacity: i64,
}

impl Lack<'_> {
    pub(super) fn missing(&self) -> i64 {
        self.used.saturating_add(self.requested).saturating_sub(self.capacity)
    }
}

/// Source of the order: the scheduler's `fitsRequest`.
pub(super) fn lacks<'a, 'r>(
    wanted: &'r Resources,
    others: impl Iterator<Item = &'a PodWorker>,
    allocatable: &BTreeMap<String, String>,
) -> Vec<Lack<'r>> {
    let mut used = Resources::default();
    let mut count = 0;
    for other in others {
        used.add(&other.requests);
        count += 1;
    }

    let mut found = Vec::new();
    let extended = wanted.extended.iter().map(|(name, _)| &**name);
    for name in ["pods", "cpu", "memory", "ephemeral-storage"].into_iter().chain(extended) {
        let capacity = match allocatable.get(name).and_then(|text| capacity_of(name, text)) {
            Some(capacity) => capacity,
            None if name.starts_with("hugepages-") => 0,
            // Source: `removeMissingExtendedResources`.
            None => continue,
        };
        // Every Pod takes one of `pods`, without requesting it.
        let (requested, used) =
            if name == "pods" { (1, count) } else { (wanted.amount(name), used.amount(name)) };
        let lack = Lack { name, requested, used, capacity };
        if requested > 0 && lack.missing() > 0 {
            found.push(lack);
        }
    }
    found
}

fn check_node_affinity(pod: &Pod, node: &Node) -> Result<(), Rejection> {
    let labels = node.metadata.label_map();
    let mut selector = pod.spec.node_selector.iter().flatten();
    let matches_selector = selector.all(|(key, value)| labels.get(key) == Some(value));

    let affinity = pod.spec.affinity.as_ref().and_then(|affinity| affinity.node_affinity.as_ref());
    let required = affinity
        .and_then(|affinity| affinity.required_during_scheduling_ignored_during_execution.as_ref());
    let matches_affinity = required.is_none_or(|required| {
        NodeTerms::new(&required.node_selector_terms).matches(node.metadata.name(), labels)
    });

    if matches_selector && matches_affinity {
        return Ok(());
    }
    Err(predicate_failed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector"))
}

/// A port of the node that a container takes.
struct HostPort<'a> {
    number: i32,
    protocol: &'a str,
    ip: &'a str,
}

impl HostPort<'_> {
    const ANY_IP: &'static str = "0.0.0.0";

    fn conflicts_with(&self, other: &Self) -> bool {
        let shares_ip = self.ip == other.ip || self.ip == Self::ANY_IP || other.ip == Self::ANY_IP;
        self.number == other.number && self.protocol == other.protocol && shares_ip
    }
}

/// Other init containers do not count, because they end. Source: `GetHostPorts` in
/// `pkg/scheduler/util/utils.go`.
fn host_ports(pod: &Pod) -> Vec<HostPort<'_>> {
    let inits = pod.spec.init_containers.iter().flatten();
    let sidecars = inits.filter(|container| is_sidecar(container));
    let ports =
        sidecars.chain(&pod.spec.containers).flat_map(|container| container.ports.iter().flatten());

    let taken = ports.filter_map(|port| {
        Some(HostPort {
            number: port.host_port.filter(|number| *number > 0)?,
            protocol: port.protocol.as_deref().unwrap_or("TCP"),
            ip: port.host_ip.as_deref().filter(|ip| !ip.is_empty()).unwrap_or(HostPort::ANY_IP),
        })
    });
    taken.collect()
}

fn check_host_ports<'a>(
    pod: &Pod,
    others: impl Iterator<Item = &'a Arc<Pod>>,
) -> Result<(), Rejection> {
    let wanted = host_ports(pod);
    if wanted.is_empty() {
        return Ok(());
    }

    let mut taken = others.flat_map(|other| host_ports(other));
    if taken.any(|other| wanted.iter().any(|own| own.conflicts_with(&other))) {
        return Err(predicate_failed(
            "NodePorts",
            "node(s) didn't have free ports for the requested pod ports",
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with_init_container(restart_policy: Option<&str>) -> Arc<Pod> {
        let ports = serde_json::json!([{"containerPort": 80, "hostPort": 8080}]);
        let init =
            serde_json::json!({"name": "proxy", "restartPolicy": restart_policy, "ports": ports});
        let spec = serde_json::json!({"initContainers": [init], "containers": [{"name": "app"}]});
        let pod = serde_json::json!({"apiVersion": "v1", "kind": "Pod", "spec": spec});
        Arc::new(podlab_model::from_value(pod).unwrap())
    }

    #[test]
    fn a_sidecar_takes_its_host_port_and_another_init_container_does_not() {
        let sidecar = with_init_container(Some("Always"));
        assert_eq!(
            check_host_ports(&sidecar, [&sidecar].into_iter()).unwrap_err().reason,
            "NodePorts"
        );

        let plain = with_init_container(None);
        assert_eq!(check_host_ports(&plain, [&sidecar].into_iter()), Ok(()));
    }
}
