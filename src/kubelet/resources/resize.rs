//! In-place resize: allocates changed resources to a running Pod, and applies them to its
//! containers, with a restart if necessary.
//!
//! The Pod of a worker always has the allocated resources. The wanted ones are in
//! [`Resize::wanted`]. Models `pkg/kubelet/allocation/allocation_manager.go`,
//! `computePodResizeAction` and `doPodResizeAction` in
//! `pkg/kubelet/kuberuntime/kuberuntime_manager.go`, and the messages of `pkg/kubelet/events`.
//! **Simplified:** pending resizes are checked after every event; upstream checks them when a Pod
//! ends, and every three minutes.

use std::sync::Arc;

use podlab_client::{Ctx, EventType};
use podlab_machine::{Cgroup, Machine};
use podlab_model::core::{Container, ResourceRequirements};
use podlab_model::resources::{QosClass, Resources, pod_requests, qos_class};
use podlab_model::{Meta, Pod, Quantity};

use crate::container::config::amount;
use crate::container::ephemeral;
use crate::container::slot::{ContainerSlot, Role};
use crate::eviction::local_storage;
use crate::host::Host;
use crate::kubelet::Kubelet;
use crate::pod::worker::{PodWorker, Stage};
use crate::resources::admission;
use crate::shared::{PodNumber, Scope};
use crate::status::conditions::ConditionValue;

pub const CONDITIONS: [&str; 2] = ["PodResizePending", "PodResizeInProgress"];

/// The state of an in-place resize.
#[derive(Clone, Debug, Default)]
pub struct Resize {
    /// The Pod as in the API, if its resources differ from the allocated ones.
    pub wanted: Option<Arc<Pod>>,
    /// The reason, `Deferred` or `Infeasible`, and the message.
    pending: Option<(&'static str, String)>,
    /// The resources were allocated, and the containers are being resized.
    is_in_progress: bool,
    /// Why the containers cannot be resized at the moment.
    error: Option<String>,
}

impl Resize {
    #[must_use]
    pub(crate) fn conditions(&self) -> Vec<(&'static str, ConditionValue)> {
        let pending =
            self.pending.as_ref().map(|(reason, message)| (true, *reason, message.clone()));
        let begun = match (&self.error, self.is_in_progress) {
            (Some(error), _) => Some((true, "Error", error.clone())),
            (None, true) => Some((true, "", String::new())),
            (None, false) => None,
        };
        CONDITIONS
            .into_iter()
            .zip([pending, begun])
            .filter_map(|(type_, value)| Some((type_, value?)))
            .collect()
    }
}

/// Whether CPU and memory are the same.
fn is_same(one: Option<&ResourceRequirements>, other: Option<&ResourceRequirements>) -> bool {
    let amounts = |list: Option<&ResourceRequirements>| {
        ["cpu", "memory"].map(|name| [false, true].map(|is_limit| amount(list, is_limit, name)))
    };
    one == other || amounts(one) == amounts(other)
}

fn containers(pod: &Pod) -> impl Iterator<Item = &Container> {
    pod.spec.init_containers.iter().flatten().chain(&pod.spec.containers)
}

impl ContainerSlot {
    /// Whether the resources of the running instance can be changed.
    fn is_resizable(&self, machine: &Machine) -> bool {
        matches!(self.role, Role::App | Role::Sidecar) && self.is_running(machine)
    }

    /// Whether it must be restarted to apply the allocated resources.
    #[must_use]
    pub fn resizes_by_restart(&self, spec: &Container) -> bool {
        let Some(actual_resources) = self.actual_resources.as_deref() else { return false };
        let differs = |name: &str| {
            [false, true].iter().any(|&is_limit| {
                amount(Some(actual_resources), is_limit, name)
                    != amount(spec.resources.as_ref(), is_limit, name)
            })
        };
        let mut policies = spec.resize_policy.iter().flatten();
        policies.any(|policy| {
            policy.restart_policy == "RestartContainer" && differs(&policy.resource_name)
        })
    }
}

/// Restores the allocated resources after a restart of the kubelet. Upstream keeps them in a file
/// (`allocated_pods_state`), podlab reads them from the last status.
pub(crate) fn restore_allocated(pod: Arc<Pod>) -> (Arc<Pod>, Resize) {
    let statuses =
        pod.status.init_container_statuses.iter().flatten().chain(pod.container_statuses());
    let allocated_resources = |one: &Container| {
        let status = statuses.clone().find(|status| status.name == one.name)?;
        let requests = status.allocated_resources.clone()?;
        let before = status.resources.clone().unwrap_or_default();
        Some(ResourceRequirements { requests: Some(requests), ..before })
    };
    let differs = |one: &Container| {
        allocated_resources(one)
            .is_some_and(|allocated| !is_same(Some(&allocated), one.resources.as_ref()))
    };

    if !containers(&pod).any(differs) {
        return (pod, Resize::default());
    }

    let mut allocated = Pod::clone(&pod);
    let spec = allocated.spec_mut();
    for one in spec.init_containers.iter_mut().flatten().chain(&mut spec.containers) {
        if let Some(resources) = allocated_resources(one) {
            one.resources = Some(resources);
        }
    }
    (Arc::new(allocated), Resize { wanted: Some(pod), ..Resize::default() })
}

impl PodWorker {
    /// The Pod as read from the API, but with the resources that are allocated to it.
    pub(crate) fn with_allocated_resources(
        &mut self,
        pod: Arc<Pod>,
        scope: &mut Scope<'_, '_>,
    ) -> Arc<Pod> {
        let before = Arc::clone(&self.pod);
        let allocated_resources =
            |name: &str| containers(&before).find(|one| one.name == name).map(|one| &one.resources);
        let differs = |one: &Container| {
            allocated_resources(&one.name)
                .is_some_and(|allocated| !is_same(allocated.as_ref(), one.resources.as_ref()))
        };

        let is_wanted = self.stage == Stage::Sync
            && !Arc::ptr_eq(&before.spec, &pod.spec)
            && !pod.metadata.is_terminating()
            && containers(&pod).any(differs);
        if !is_wanted {
            let was_pending = self.resize.pending.take().is_some();
            self.resize.wanted = None;
            if was_pending {
                scope.shared.pleg.mark(self.number, scope.ctx);
            }
            return pod;
        }

        scope.shared.resizes.insert(self.number);
        let mut allocated = Pod::clone(&pod);
        let spec = allocated.spec_mut();
        for one in spec.init_containers.iter_mut().flatten().chain(&mut spec.containers) {
            if let Some(resources) = allocated_resources(&one.name) {
                one.resources.clone_from(resources);
            }
        }
        self.resize.wanted = Some(pod);
        Arc::new(allocated)
    }

    /// The requests that count for the node: the allocated ones, or more while containers are being
    /// resized.
    #[must_use]
    pub(crate) fn allocated_requests(&self) -> Resources {
        let mut most = pod_requests(&self.pod.spec);
        if self.resize.is_in_progress {
            most.raise_to(&self.requests);
        }
        most
    }

    /// Allocates the resources, or reports why they cannot be allocated.
    fn apply_verdict(
        &mut self,
        verdict: Result<(), (&'static str, String)>,
        scope: &mut Scope<'_, '_>,
    ) {
        scope.ctx.cause = self.cause;
        match verdict {
            Ok(()) => self.allocate(scope),
            Err(value) if self.resize.pending.as_ref() == Some(&value) => {}
            Err((reason, message)) => {
                let wanted = self.resize.wanted.as_ref().unwrap_or(&self.pod);
                let text = format!("Pod resize {reason}: {}", resources_json(wanted, &message));
                let pod = Arc::clone(&self.pod);
                scope.pod_event(&pod, EventType::Warning, &format!("Resize{reason}"), text);
                scope.ctx.record("resize not granted", self.path(), format!("{reason}: {message}"));
                self.resize.pending = Some((reason, message));
                self.publish(scope);
            }
        }
    }

    /// Allocates the wanted resources. The next sync applies them.
    fn allocate(&mut self, scope: &mut Scope<'_, '_>) {
        let Some(wanted) = self.resize.wanted.take() else { return };
        let before = std::mem::replace(&mut self.pod, wanted);
        self.has_storage_limits = local_storage::has_limits(&self.pod.spec);
        self.resize = Resize { is_in_progress: true, ..Resize::default() };
        self.update_requests(scope);

        for slot in &mut self.slots {
            let old = slot.spec(&before).resources.as_ref();
            let new = slot.spec(&self.pod).resources.as_ref();
            let has = slot.actual_resources.as_deref().or(old);
            let must_resize = slot.is_resizable(scope.machine) && !is_same(has, new);
            slot.actual_resources = must_resize.then(|| Box::new(has.cloned().unwrap_or_default()));
        }

        scope.ctx.record("resize granted", self.path(), "");
        if self.is_resizing() {
            let text = format!("Pod resize started: {}", resources_json(&self.pod, ""));
            let pod = Arc::clone(&self.pod);
            scope.pod_event(&pod, EventType::Normal, "ResizeStarted", text);
        }
        self.sync(scope);
    }

    /// Whether a container still has other resources than the allocated ones.
    fn is_resizing(&self) -> bool {
        self.slots.iter().any(|slot| slot.actual_resources.is_some())
    }

    /// Ends a resize if all containers have the allocated resources.
    pub(crate) fn complete_resize(&mut self, scope: &mut Scope<'_, '_>) {
        for slot in &mut self.slots {
            if slot.actual_resources.is_some()
                && !slot.is_resizable(scope.machine)
                && slot.kill.is_none()
            {
                // A container that does not run gets the allocated resources when it starts.
                slot.actual_resources = None;
            }
        }

        let restarts = self.slots.iter().any(|slot| slot.kill.is_some());
        if !self.resize.is_in_progress || self.is_resizing() || restarts {
            return;
        }

        self.resize.is_in_progress = false;
        self.resize.error = None;
        self.update_requests(scope);
        let text = format!("Pod resize completed: {}", resources_json(&self.pod, ""));
        let pod = Arc::clone(&self.pod);
        scope.pod_event(&pod, EventType::Normal, "ResizeCompleted", text);
    }

    /// Applies the allocated resources to running containers.
    pub(crate) fn resize_running_containers(&mut self, scope: &mut Scope<'_, '_>) {
        if !self.is_resizing() {
            return;
        }
        if let Some(error) = self.memory_limit_error(scope.machine) {
            self.resize_failed(error, scope);
            return;
        }

        self.resize.error = None;
        let now = scope.now();
        for index in 0..self.slots.len() {
            let slot = &mut self.slots[index];
            let (Some(id), Some(_)) = (slot.current, slot.actual_resources.take()) else {
                continue;
            };

            let resources = slot.spec(&self.pod).resources.as_ref();
            let milli = |quantity: Quantity| quantity.milli_value().max(0) as u64;
            let cgroup = Cgroup {
                memory_limit: amount(resources, true, "memory")
                    .map(|limit| limit.value().max(0) as u64),
                cpu_limit_milli: amount(resources, true, "cpu").map(milli),
                cpu_request_milli: amount(resources, false, "cpu").map_or(0, milli),
            };
            // A container that has just ended gets the allocated resources when it starts.
            scope.machine.update_container(now, id, cgroup).unwrap_or_default();
            scope.ctx.record("resize container", self.container_path(index), "without a restart");
        }

        scope.shared.pleg.mark(self.number, scope.ctx);
    }

    fn resize_failed(&mut self, error: String, scope: &mut Scope<'_, '_>) {
        if self.resize.error.as_ref() != Some(&error) {
            let text = format!("Pod resize error: {}", resources_json(&self.pod, &error));
            let pod = Arc::clone(&self.pod);
            scope.pod_event(&pod, EventType::Warning, "ResizeError", text);
            self.resize.error = Some(error);
            self.publish(scope);
        }
        self.retry(scope);
    }

    /// A memory limit cannot be set below the current usage. Source: `validateMemoryResizeAction`.
    fn memory_limit_error(&self, machine: &Machine) -> Option<String> {
        let limit = |list: Option<&ResourceRequirements>| {
            amount(list, true, "memory").map(|limit| limit.value().max(0) as u64)
        };
        let usage = |slot: &ContainerSlot| {
            slot.current.map_or(0, |id| machine.container_usage(id).memory_bytes)
        };

        let mut errors = Vec::new();
        let mut lowered = false;
        for slot in self.slots.iter().filter(|slot| slot.actual_resources.is_some()) {
            let spec = slot.spec(&self.pod);
            let (Some(new), used) = (limit(spec.resources.as_ref()), usage(slot)) else { continue };
            let is_lower = limit(slot.actual_resources.as_deref()).is_none_or(|old| new < old);
            lowered |= is_lower;
            if is_lower && used > new {
                let name = &spec.name;
                errors.push(format!(
                    "attempting to set container {name:?} memory limit ({new}) below current usage ({used})"
                ));
            }
        }

        // The limit of the Pod is the sum over its containers, and exists only if each has one.
        let living = self.slots.iter().filter(|slot| slot.is_resizable(machine));
        let limits: Option<Vec<u64>> =
            living.clone().map(|slot| limit(slot.spec(&self.pod).resources.as_ref())).collect();
        let used: u64 = living.map(usage).sum();
        if let Some(new) = limits
            .map(|all| all.into_iter().fold(0, u64::saturating_add))
            .filter(|new| lowered && used > *new)
        {
            errors.insert(
                0,
                format!("attempting to set pod memory limit ({new}) below current usage ({used})"),
            );
        }

        match errors.as_slice() {
            [] => None,
            [one] => Some(format!("cannot decrease memory limits: {one}")),
            many => Some(format!("cannot decrease memory limits: [{}]", many.join(", "))),
        }
    }
}

impl Kubelet {
    /// Checks all pending resizes by priority, then by QoS class, then by age.
    pub(crate) fn try_resizes(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        if self.shared.resizes.is_empty() {
            return;
        }

        let rank = |number: &PodNumber| {
            let pod = self.workers.get(number).map(|worker| &worker.pod);
            let class = pod.map_or(QosClass::BestEffort, |pod| qos_class(&pod.spec));
            let class = [QosClass::Guaranteed, QosClass::Burstable]
                .iter()
                .position(|one| *one == class)
                .unwrap_or(2);
            (pod.map_or(0, |pod| -i64::from(pod.priority())), class, *number)
        };

        let mut waiting: Vec<PodNumber> = self.shared.resizes.iter().copied().collect();
        waiting.sort_by_key(rank);
        for number in waiting {
            let verdict = self.can_resize(number);
            // A deferred resize may fit later. An infeasible one never does.
            if !verdict.as_ref().is_some_and(|verdict| matches!(verdict, Err(("Deferred", _)))) {
                self.shared.resizes.remove(&number);
            }

            if let Some(verdict) = verdict {
                self.with_worker(number, host, ctx, |worker, scope| {
                    worker.apply_verdict(verdict, scope)
                });
            }
        }
    }

    /// Whether the node has the wanted resources. `None` if no resize is pending. Source:
    /// `canResizePod`.
    fn can_resize(&self, number: PodNumber) -> Option<Result<(), (&'static str, String)>> {
        let worker = self.workers.get(&number).filter(|worker| worker.stage == Stage::Sync)?;
        let wanted = pod_requests(&worker.resize.wanted.as_ref()?.spec);
        let allocatable = &self.shared.config.allocatable;

        // What exceeds the whole node is infeasible; what only does not fit beside the others is
        // deferred.
        for name in ["memory", "cpu"] {
            let Some(capacity) = allocatable.get(name).and_then(|text| Quantity::parse(text).ok())
            else {
                continue;
            };
            let capacity = if name == "cpu" { capacity.milli_value() } else { capacity.value() };
            let requested = wanted.amount(name);
            if requested > capacity {
                let text = format!("{name}, requested: {requested}, capacity: {capacity}");
                return Some(Err((
                    "Infeasible",
                    format!("Node didn't have enough capacity: {text}"),
                )));
            }
        }

        let others = self
            .workers()
            .filter(|other| other.number != number && !other.has_released_resources());
        Some(
            admission::fits_allocatable(&wanted, others, allocatable)
                .map_err(|rejection| ("Deferred", rejection.message)),
        )
    }
}

/// The resources of all containers as JSON, as in events. The order is that of upstream's struct.
fn resources_json(pod: &Pod, error: &str) -> String {
    let list = |all: &[Container]| all.iter().map(container_json).collect::<Vec<_>>().join(",");
    let inits = pod.spec.init_containers.as_deref().filter(|all| !all.is_empty());
    let inits = inits.map(|all| format!("\"initContainers\":[{}],", list(all))).unwrap_or_default();
    let apps = &pod.spec.containers[..pod.spec.containers.len() - ephemeral::count(pod)];
    let error = if error.is_empty() {
        String::new()
    } else {
        format!(",\"error\":{}", serde_json::json!(error))
    };
    let generation = pod.metadata.common().generation.unwrap_or(0);
    format!("{{{inits}\"containers\":[{}],\"generation\":{generation}{error}}}", list(apps))
}

fn container_json(container: &Container) -> String {
    let resources = container.resources.as_ref();
    let part = |name: &str,
                list: Option<
        &std::collections::BTreeMap<String, podlab_model::metav1::WireQuantity>,
    >| {
        let list = list.filter(|list| !list.is_empty())?;
        Some(format!("\"{name}\":{}", serde_json::json!(list)))
    };
    let limits = part("limits", resources.and_then(|all| all.limits.as_ref()));
    let requests = part("requests", resources.and_then(|all| all.requests.as_ref()));
    let parts: Vec<String> = [limits, requests].into_iter().flatten().collect();
    format!(
        "{{\"name\":{},\"resources\":{{{}}}}}",
        serde_json::json!(container.name),
        parts.join(",")
    )
}
