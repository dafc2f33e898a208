//! In-place resize: allocates changed resources to a running Pod, and applies them to its
//! containers, with a restart if necessary.
//!
//! The Pod of a worker always has the allocated resources. The wanted ones are in
//! [`Resize::wanted`]. Models `pkg/kubelet/allocation/allocation_manager.go`,
//! `computePodResizeAction` and `doPodResizeAction` in
//! `pkg/kubelet/kuberuntime/kuberuntime_manager.go`, and the messages of `pkg/kubelet/events`.
//! **Simplified:** pending resizes are checked after every event; upstream checks them when a Pod
//! ends, and every three minutes.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::EventType;
use podlab_machine::Machine;
use podlab_model::core::{Container, ResourceRequirements};
use podlab_model::metav1::WireQuantity;
use podlab_model::{Meta, Pod};

use crate::backoff::Backoff;
use crate::container::config::{cgroup, limit_of, memory_limit, request_of};
use crate::container::ephemeral;
use crate::container::slot::{ContainerSlot, Role};
use crate::resources::allocation::Refusal;
use crate::shared::{PodNumber, Scope};
use crate::status::conditions::ConditionValue;
use crate::trace_path::TracePath;

pub(crate) const CONDITIONS: [&str; 2] = ["PodResizePending", "PodResizeInProgress"];

/// The state of an in-place resize.
#[derive(Clone, Debug, Default)]
pub struct Resize {
    /// The Pod as in the API, if its resources differ from the allocated ones.
    pub wanted: Option<Arc<Pod>>,
    /// Why the wanted resources have not been allocated.
    pending: Option<Refusal>,
    /// The generation of the Pod that was refused.
    refused_generation: Option<i64>,
    /// The resources were allocated, and the containers are being resized.
    is_in_progress: bool,
    /// The generation of the Pod whose resources those are.
    allocated_generation: Option<i64>,
    /// Why the containers cannot be resized at the moment.
    error: Option<String>,
}

impl Resize {
    pub(crate) fn is_in_progress(&self) -> bool {
        self.is_in_progress
    }

    /// A later change of the Pod does not raise the generation of a resize that is in progress.
    /// Source: `SetPodResizeInProgressCondition`.
    pub(crate) fn generation_of(&self, condition: &str) -> Option<i64> {
        self.allocated_generation.filter(|_| condition == CONDITIONS[1])
    }

    /// Those of the two resize conditions that the Pod has now.
    #[must_use]
    pub(crate) fn conditions(&self) -> Vec<(&'static str, ConditionValue)> {
        let pending = self
            .pending
            .as_ref()
            .map(|refusal| (true, refusal.reason(), refusal.message().to_owned()));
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
    one == other || !(differs(one, other, "cpu") || differs(one, other, "memory"))
}

/// Whether the request or the limit of one resource differs.
fn differs(
    one: Option<&ResourceRequirements>,
    other: Option<&ResourceRequirements>,
    name: &str,
) -> bool {
    request_of(one, name) != request_of(other, name) || limit_of(one, name) != limit_of(other, name)
}

fn containers(pod: &Pod) -> impl Iterator<Item = &Container> {
    pod.spec.init_containers.iter().flatten().chain(&pod.spec.containers)
}

fn container_named<'a>(pod: &'a Pod, name: &str) -> Option<&'a Container> {
    containers(pod).find(|container| container.name == name)
}

/// Whether a container has other resources than it had in `before`.
fn is_resized(before: &Pod, container: &Container) -> bool {
    let old = container_named(before, &container.name);
    old.is_some_and(|old| !is_same(old.resources.as_ref(), container.resources.as_ref()))
}

/// Whether a container has another amount of CPU in `wanted`.
pub(super) fn changes_cpu(before: &Pod, wanted: &Pod) -> bool {
    let mut pairs = containers(before).zip(containers(wanted));
    pairs.any(|(old, new)| differs(old.resources.as_ref(), new.resources.as_ref(), "cpu"))
}

impl ContainerSlot {
    /// Whether the resources of the running instance can be changed.
    fn is_resizable(&self, machine: &Machine) -> bool {
        !matches!(self.role, Role::Ephemeral) && self.is_running(machine)
    }

    /// Whether it must be restarted to apply the allocated resources.
    #[must_use]
    pub(crate) fn resizes_by_restart(&self, spec: &Container) -> bool {
        let Some(actual_resources) = self.actual_resources.as_deref() else { return false };
        let mut policies = spec.resize_policy.iter().flatten();
        policies.any(|policy| {
            policy.restart_policy == "RestartContainer"
                && differs(Some(actual_resources), spec.resources.as_ref(), &policy.resource_name)
        })
    }
}

/// Restores the allocated resources after a restart of the kubelet. Upstream keeps them in a file
/// (`allocated_pods_state`), podlab reads them from the last status.
pub(crate) fn restore_allocated(pod: Arc<Pod>) -> (Arc<Pod>, Resize) {
    let is_resizing = containers(&pod).any(|container| {
        let allocated = reported_resources(&pod, &container.name);
        allocated.is_some_and(|allocated| !is_same(Some(&allocated), container.resources.as_ref()))
    });
    if !is_resizing {
        return (pod, Resize::default());
    }

    let mut allocated = Pod::clone(&pod);
    let spec = allocated.spec_mut();
    for one in spec.init_containers.iter_mut().flatten().chain(&mut spec.containers) {
        if let Some(resources) = reported_resources(&pod, &one.name) {
            one.resources = Some(resources);
        }
    }
    (Arc::new(allocated), Resize { wanted: Some(pod), ..Resize::default() })
}

/// The resources that the last status shows as allocated to a container.
fn reported_resources(pod: &Pod, name: &str) -> Option<ResourceRequirements> {
    let inits = pod.status.expanded().init_container_statuses.iter().flatten();
    let status = inits.chain(pod.container_statuses()).find(|status| status.name == name)?;
    let requests = status.allocated_resources.clone()?;
    Some(ResourceRequirements {
        requests: Some(requests),
        ..status.resources.clone().unwrap_or_default()
    })
}

/// How far a sync has come with the allocated resources.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Applied {
    Done,
    /// A memory limit is below the usage. `is_new`: the status does not say so yet.
    Blocked {
        is_new: bool,
    },
}

/// Resizes one Pod.
pub(crate) struct Resizer<'a> {
    pub(crate) number: PodNumber,
    /// With the allocated resources.
    pub(crate) pod: &'a mut Arc<Pod>,
    pub(crate) state: &'a mut Resize,
    pub(crate) slots: &'a mut [ContainerSlot],
}

impl Resizer<'_> {
    /// The Pod as read from the API, but with the resources that are allocated to it. If the two
    /// differ, a resize is pending.
    pub(crate) fn keep_allocated(&mut self, pod: Arc<Pod>, scope: &mut Scope<'_, '_>) -> Arc<Pod> {
        let before = Arc::clone(self.pod);
        let is_wanted = !Arc::ptr_eq(&before.spec, &pod.spec)
            && containers(&pod).any(|container| is_resized(&before, container));
        if !is_wanted {
            // The user may have taken back a pending resize, whose condition then has to go.
            let was_pending = self.state.pending.take().is_some();
            self.state.wanted = None;
            if was_pending {
                scope.shared.pleg.mark(self.number, scope.ctx);
            }
            return pod;
        }

        // The worker sees every change of the Pod but the new resources, which wait to be
        // allocated.
        scope.shared.resizes.insert(self.number);
        let mut allocated = Pod::clone(&pod);
        let spec = allocated.spec_mut();
        for one in spec.init_containers.iter_mut().flatten().chain(&mut spec.containers) {
            if let Some(old) = container_named(&before, &one.name) {
                one.resources.clone_from(&old.resources);
            }
        }
        self.state.wanted = Some(pod);
        Arc::new(allocated)
    }

    /// Reports why the wanted resources cannot be allocated. Returns whether that is news.
    pub(crate) fn refuse(&mut self, refusal: Refusal, scope: &mut Scope<'_, '_>) -> bool {
        let reason = refusal.reason();
        let message = refusal.message();
        let wanted = self.state.wanted.as_ref().unwrap_or(self.pod);
        let generation = wanted.metadata.common().generation;

        // Another message alone gives no Event. Source: `SetPodResizePendingCondition`.
        if self.state.pending.as_ref().map(Refusal::reason) != Some(reason)
            || self.state.refused_generation != generation
        {
            let text = format!("Pod resize {reason}: {}", resources_json(wanted, message));
            scope.pod_event(self.pod, EventType::Warning, &format!("Resize{reason}"), text);
            let text = format!("{reason}: {message}");
            scope.ctx.record("resize not granted", TracePath::of(self.pod), text);
        } else if self.state.pending.as_ref() == Some(&refusal) {
            return false;
        }

        self.state.refused_generation = generation;
        self.state.pending = Some(refusal);
        true
    }

    /// Allocates the wanted resources. The next sync applies them.
    pub(crate) fn allocate(&mut self, scope: &mut Scope<'_, '_>) {
        let Some(wanted) = self.state.wanted.take() else { return };
        let before = std::mem::replace(self.pod, wanted);

        let allocated_generation = self.pod.metadata.common().generation;
        *self.state = Resize { is_in_progress: true, allocated_generation, ..Resize::default() };

        // A running container keeps what it has until a sync applies the new resources.
        for slot in self.slots.iter_mut() {
            let old = slot.spec(&before).resources.as_ref();
            let new = slot.spec(self.pod).resources.as_ref();
            // A container that keeps crashing gets to try its new resources at once. Source:
            // `GetBackoffKey`.
            if !is_same(old, new) {
                slot.restart_backoff = Backoff::default();
            }

            // If an earlier resize is not applied yet, the container still has what came before.
            let has = slot.actual_resources.as_deref().or(old);
            let must_resize = slot.is_resizable(scope.machine) && !is_same(has, new);
            slot.actual_resources = must_resize.then(|| Box::new(has.cloned().unwrap_or_default()));
        }

        scope.ctx.record("resize granted", TracePath::of(self.pod), "");
        let text = format!("Pod resize started: {}", resources_json(self.pod, ""));
        scope.pod_event(self.pod, EventType::Normal, "ResizeStarted", text);
    }

    /// Whether a container still has other resources than the allocated ones.
    fn is_resizing(&self) -> bool {
        self.slots.iter().any(|slot| slot.actual_resources.is_some())
    }

    /// Ends a resize if all containers have the allocated resources, and returns whether it did.
    pub(crate) fn complete(&mut self, scope: &mut Scope<'_, '_>) -> bool {
        for slot in self.slots.iter_mut() {
            if slot.actual_resources.is_some()
                && !slot.is_resizable(scope.machine)
                && slot.kill.is_none()
            {
                // A container that does not run gets the allocated resources when it starts.
                slot.actual_resources = None;
            }
        }

        // A container that restarts for its new resources is not done until it has stopped.
        let restarts = self.slots.iter().any(|slot| slot.kill.is_some());
        if !self.state.is_in_progress || self.is_resizing() || restarts {
            return false;
        }

        self.state.is_in_progress = false;
        self.state.error = None;

        let text = format!("Pod resize completed: {}", resources_json(self.pod, ""));
        scope.pod_event(self.pod, EventType::Normal, "ResizeCompleted", text);
        true
    }

    /// Applies the allocated resources to running containers.
    pub(crate) fn apply(&mut self, scope: &mut Scope<'_, '_>) -> Applied {
        if !self.is_resizing() {
            return Applied::Done;
        }
        if let Some(error) = self.memory_limit_error(scope.machine) {
            let is_new = self.state.error.as_ref() != Some(&error);
            if is_new {
                let text = format!("Pod resize error: {}", resources_json(self.pod, &error));
                scope.pod_event(self.pod, EventType::Warning, "ResizeError", text);
                self.state.error = Some(error);
            }
            return Applied::Blocked { is_new };
        }

        self.state.error = None;
        let now = scope.now();
        for slot in self.slots.iter_mut() {
            let (Some(id), Some(_)) = (slot.current, slot.actual_resources.take()) else {
                continue;
            };

            let cgroup = cgroup(slot.spec(self.pod), self.pod);
            // A container that has just ended gets the allocated resources when it starts.
            _ = scope.machine.update_container(now, id, cgroup);
            scope.ctx.record("resize container", slot.trace_path(self.pod), "without a restart");
        }

        scope.shared.pleg.mark(self.number, scope.ctx);
        Applied::Done
    }

    /// A memory limit must stay above the current usage. Source: `validateMemoryResizeAction`.
    fn memory_limit_error(&self, machine: &Machine) -> Option<String> {
        let mut errors = Vec::new();
        let mut lowered = false;
        for slot in self.slots.iter().filter(|slot| slot.actual_resources.is_some()) {
            let spec = slot.spec(self.pod);
            let Some(new) = memory_limit(spec.resources.as_ref()) else { continue };
            let used = memory_used(slot, machine);
            // To set a limit where there was none counts as lowering it.
            let is_lower =
                memory_limit(slot.actual_resources.as_deref()).is_none_or(|old| new < old);
            lowered |= is_lower;
            if is_lower && used >= new {
                let name = &spec.name;
                errors.push(format!(
                    "attempting to set container {name:?} memory limit ({new}) below current usage ({used})"
                ));
            }
        }

        // The limit of the Pod is the sum over its containers, and exists only if each has one.
        let living = self.slots.iter().filter(|slot| slot.is_resizable(machine));
        let limits: Option<Vec<u64>> = living
            .clone()
            .map(|slot| memory_limit(slot.spec(self.pod).resources.as_ref()))
            .collect();
        let used: u64 = living.map(|slot| memory_used(slot, machine)).sum();
        if let Some(new) = limits
            .map(|all| all.into_iter().fold(0, u64::saturating_add))
            .filter(|new| lowered && used >= *new)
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

fn memory_used(slot: &ContainerSlot, machine: &Machine) -> u64 {
    slot.current.map_or(0, |id| machine.container_usage(id).memory_bytes)
}

/// The resources of all containers as JSON, as in events. The order is that of upstream's struct.
fn resources_json(pod: &Pod, error: &str) -> String {
    let inits = match pod.spec.init_containers.as_deref() {
        None | Some([]) => String::new(),
        Some(inits) => format!("\"initContainers\":[{}],", containers_json(inits)),
    };
    let apps = ephemeral::apps(pod);
    let error = if error.is_empty() {
        String::new()
    } else {
        format!(",\"error\":{}", serde_json::json!(error))
    };
    let generation = pod.metadata.common().generation.unwrap_or(0);
    format!(
        "{{{inits}\"containers\":[{}],\"generation\":{generation}{error}}}",
        containers_json(apps)
    )
}

fn containers_json(containers: &[Container]) -> String {
    containers.iter().map(container_json).collect::<Vec<_>>().join(",")
}

fn container_json(container: &Container) -> String {
    let resources = container.resources.as_ref();
    let limits = list_json("limits", resources.and_then(|all| all.limits.as_ref()));
    let requests = list_json("requests", resources.and_then(|all| all.requests.as_ref()));
    let parts: Vec<String> = [limits, requests].into_iter().flatten().collect();
    format!(
        "{{\"name\":{},\"resources\":{{{}}}}}",
        serde_json::json!(container.name),
        parts.join(",")
    )
}

/// `None` for an empty list, which Go leaves out.
fn list_json(name: &str, list: Option<&BTreeMap<String, WireQuantity>>) -> Option<String> {
    let list = list.filter(|list| !list.is_empty())?;
    Some(format!("\"{name}\":{}", serde_json::json!(list)))
}
