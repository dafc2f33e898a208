//! The status of a Pod as its kubelet reports it, without what follows from the spec and without
//! the texts that all Pods have.
//!
//! **Invariant.** With the same spec, different values give different API types, so that they can
//! be compared instead.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::Sort;

use crate::PodPhase;
use crate::core::{
    ContainerState, ContainerStateRunning, ContainerStateTerminated, ContainerStateWaiting,
    ContainerStatus, HostIP, PodCondition, PodIP, PodSpec, PodStatus, ResourceRequirements,
    VolumeMount, VolumeMountStatus,
};
use crate::metav1::Time;
use crate::per_pod_spec::volume_name;
use crate::resources::QosClass;
use crate::runtime_id::hexadecimal;

/// The conditions that every Pod gets from its kubelet, in their order.
pub const STANDARD_CONDITIONS: [&str; 5] =
    ["PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"];

#[derive(Clone, Debug)]
pub struct CompactStatus {
    /// With the allocated resources, and with the ephemeral containers at the end of `containers`.
    pub spec: Arc<PodSpec>,
    /// See [`PerPodSpec`](crate::per_pod_spec::PerPodSpec).
    pub token_volume: Option<Arc<str>>,
    pub phase: PodPhase,
    pub qos_class: QosClass,
    pub host_ip: IpAddr,
    pub pod_ip: Option<Box<str>>,
    pub start_time: Time,
    /// `observedGeneration` of the status and of the standard conditions.
    pub generation: Option<i64>,
    /// The [`STANDARD_CONDITIONS`].
    pub conditions: [CompactCondition; 5],
    /// In the order of the spec.
    pub containers: Box<[CompactContainer]>,
    /// `None` rather than empty.
    pub extras: Option<Box<Extras>>,
}

/// What few Pods have.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Extras {
    /// Before the standard conditions.
    pub first_conditions: Vec<PodCondition>,
    /// After them.
    pub last_condition: Option<PodCondition>,
    pub reason: Option<String>,
    pub message: Option<String>,
    pub nominated_node: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CompactCondition {
    pub is_true: bool,
    pub since: Time,
    pub reason: Option<Arc<Reason>>,
}

#[derive(Debug, PartialEq)]
pub struct Reason {
    pub reason: &'static str,
    /// May be empty.
    pub message: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContainerList {
    Init,
    App,
    Ephemeral,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CompactContainer {
    pub list: ContainerList,
    /// In `initContainers` or in `containers`.
    pub index: usize,
    pub state: State,
    pub last_state: Option<Box<ContainerStateTerminated>>,
    /// `None` before the container was first created.
    pub instance: Option<Instance>,
    pub is_started: bool,
    pub is_ready: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum State {
    Waiting { reason: &'static str, message: Option<Arc<str>> },
    Running { since: Option<Time> },
    Terminated(Box<ContainerStateTerminated>),
}

/// A container in the runtime.
#[derive(Clone, Debug, PartialEq)]
pub struct Instance {
    pub id: u64,
    pub restart_count: i32,
    pub image: Arc<str>,
    pub image_id: Arc<str>,
    /// Only while they differ from those in the spec.
    pub actual_resources: Option<Box<ResourceRequirements>>,
}

impl CompactCondition {
    #[must_use]
    pub fn status(&self) -> &'static str {
        if self.is_true { "True" } else { "False" }
    }

    #[must_use]
    pub fn expand(&self, type_: &str, generation: Option<i64>) -> PodCondition {
        PodCondition {
            type_: type_.to_owned(),
            status: self.status().to_owned(),
            reason: self.reason.as_ref().map(|it| it.reason.to_owned()),
            message: self
                .reason
                .as_ref()
                .map(|it| it.message.clone())
                .filter(|message| !message.is_empty()),
            last_probe_time: None,
            last_transition_time: Some(self.since.clone()),
            observed_generation: generation,
        }
    }
}

impl CompactStatus {
    #[inline]
    pub(super) fn standard_condition(&self, type_: &str) -> Option<&CompactCondition> {
        STANDARD_CONDITIONS
            .iter()
            .zip(&self.conditions)
            .find(|(known, _)| **known == type_)
            .map(|(_, found)| found)
    }

    /// Whether all but the spec and the token volume is equal.
    pub(super) fn has_same_values(&self, other: &Self) -> bool {
        let Self {
            spec: _,
            token_volume: _,
            phase,
            qos_class,
            host_ip,
            pod_ip,
            start_time,
            generation,
            conditions,
            containers,
            extras,
        } = self;
        (phase, qos_class, host_ip, pod_ip)
            == (&other.phase, &other.qos_class, &other.host_ip, &other.pod_ip)
            && (start_time, generation, conditions)
                == (&other.start_time, &other.generation, &other.conditions)
            && (containers, extras) == (&other.containers, &other.extras)
    }

    pub(super) fn expand(&self) -> PodStatus {
        let extras = self.extras.as_deref().cloned().unwrap_or_default();
        let standard = self
            .conditions
            .iter()
            .zip(STANDARD_CONDITIONS)
            .map(|(it, type_)| it.expand(type_, self.generation));
        let host_ip = self.host_ip.to_string();
        let pod_ip = self.pod_ip.as_deref().map(str::to_owned);

        PodStatus {
            phase: Some(self.phase.into()),
            host_ip: Some(host_ip.clone()),
            host_ips: Some(vec![HostIP { ip: host_ip }]),
            pod_ips: pod_ip.clone().map(|ip| vec![PodIP { ip }]),
            pod_ip,
            start_time: Some(self.start_time.clone()),
            qos_class: Some(self.qos_class.as_str().to_owned()),
            conditions: Some(
                extras
                    .first_conditions
                    .into_iter()
                    .chain(standard)
                    .chain(extras.last_condition)
                    .collect(),
            ),
            init_container_statuses: Some(self.statuses(ContainerList::Init))
                .filter(|all| !all.is_empty()),
            container_statuses: Some(self.statuses(ContainerList::App)),
            ephemeral_container_statuses: Some(self.statuses(ContainerList::Ephemeral))
                .filter(|all| !all.is_empty()),
            observed_generation: self.generation,
            nominated_node_name: extras.nominated_node,
            reason: extras.reason,
            message: extras.message,
            ..PodStatus::default()
        }
    }

    fn statuses(&self, list: ContainerList) -> Vec<ContainerStatus> {
        let members = self.containers.iter().filter(|container| container.list == list);
        // A status is large, so there must be no spare capacity.
        let mut statuses = Vec::with_capacity(members.clone().count());
        statuses.extend(members.map(|container| self.container_status(container)));
        if list != ContainerList::Init {
            // Source: `kubetypes.SortedContainerStatuses`.
            statuses.stable_sort_by(|one, other| one.name.cmp(&other.name));
        }
        statuses
    }

    fn container_status(&self, container: &CompactContainer) -> ContainerStatus {
        let spec = match container.list {
            ContainerList::Init => {
                &self.spec.init_containers.as_deref().unwrap_or_default()[container.index]
            }
            ContainerList::App | ContainerList::Ephemeral => &self.spec.containers[container.index],
        };

        let terminated = container.last_state.as_deref().cloned();
        let mut status = ContainerStatus {
            name: spec.name.clone(),
            image: spec.image.clone().unwrap_or_default(),
            state: Some(container.state.expand()),
            last_state: Some(ContainerState { terminated, ..ContainerState::default() }),
            started: (container.list != ContainerList::Ephemeral).then_some(container.is_started),
            ready: container.is_ready,
            volume_mounts: spec
                .volume_mounts
                .as_ref()
                .map(|all| all.iter().map(|it| self.mount_status(it)).collect()),
            ..ContainerStatus::default()
        };

        if let Some(instance) = &container.instance {
            status.restart_count = instance.restart_count;
            status.container_id = Some(format!("containerd://{}", hexadecimal(instance.id)));
            status.image = instance.image.as_ref().to_owned();
            status.image_id = instance.image_id.as_ref().to_owned();
            // A container that does not run gets the allocated resources when it starts. Source:
            // `convertContainerStatusResources`.
            status.resources =
                instance.actual_resources.as_deref().or(spec.resources.as_ref()).cloned();
            status.allocated_resources =
                spec.resources.as_ref().and_then(|resources| resources.requests.clone());
        }

        status
    }

    /// `recursiveReadOnly` applies only to read-only mounts.
    fn mount_status(&self, mount: &VolumeMount) -> VolumeMountStatus {
        let read_only = mount.read_only.filter(|only| *only);
        let recursive = mount.recursive_read_only.as_deref().unwrap_or("Disabled");
        VolumeMountStatus {
            mount_path: mount.mount_path.clone(),
            name: volume_name(self.token_volume.as_deref(), &mount.name).to_owned(),
            read_only,
            recursive_read_only: read_only.map(|_| recursive.replace("IfPossible", "Enabled")),
            ..VolumeMountStatus::default()
        }
    }
}

impl State {
    fn expand(&self) -> ContainerState {
        let mut state = ContainerState::default();
        match self {
            Self::Waiting { reason, message } => {
                let reason = Some((*reason).to_owned());
                let message = message.as_deref().map(str::to_owned);
                state.waiting = Some(ContainerStateWaiting { reason, message });
            }
            Self::Running { since } => {
                state.running = Some(ContainerStateRunning { started_at: since.clone() })
            }
            Self::Terminated(terminated) => state.terminated = Some((**terminated).clone()),
        }
        state
    }
}
