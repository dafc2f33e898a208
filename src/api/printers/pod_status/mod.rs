//! The STATUS, READY and RESTARTS columns of a Pod.
//!
//! Source: `printPod` of `pkg/printers/internalversion/printers.go` (v1.36).

use podlab_engine::SimTime;
use podlab_model::core::{ContainerStateTerminated, ContainerStatus};
use podlab_model::metav1::Time;
use podlab_model::pod_status::{CompactContainer, ContainerList, State};
use podlab_model::resources::is_sidecar;
use podlab_model::{Meta, Pod};

use super::date;
use crate::field::OptionalField;

/// The state of a Pod as its row shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct PodSummary {
    /// `Running`, `Init:0/2`, `CrashLoopBackOff`, `Terminating`, …
    pub status: String,
    /// Containers that are ready, sidecars included.
    pub ready: usize,
    /// Regular containers plus sidecars.
    pub containers: usize,
    pub restarts: i32,
    /// When the most recently restarted container last terminated.
    pub last_restart: Option<Time>,
}

impl PodSummary {
    #[must_use]
    pub fn of(pod: &Pod) -> Self {
        Self::of_running(pod).unwrap_or_else(|| Self::of_any(pod))
    }

    /// Most Pods of a large cluster simply run. Their row needs only the compact form of the
    /// status.
    fn of_running(pod: &Pod) -> Option<Self> {
        let compact = pod.status.compact()?;
        let is_plain = compact.extras.is_none()
            && pod.status.has_no_exits()
            && pod.spec.init_containers.is_none()
            && !pod.metadata.is_terminating()
            && compact.containers.iter().all(is_running_app_container);

        is_plain.then(|| Self {
            status: pod.phase().to_owned(),
            ready: compact.containers.iter().filter(|container| container.is_ready).count(),
            containers: pod.spec.containers.len(),
            restarts: 0,
            last_restart: None,
        })
    }

    fn of_any(pod: &Pod) -> Self {
        let init = pod.spec.init_containers.or_empty();
        let sidecars = init.iter().filter(|container| is_sidecar(container)).count();
        let containers = pod.spec.containers.len() + sidecars;
        let status = base_status(pod);
        let mut summary = Self { status, ready: 0, containers, restarts: 0, last_restart: None };

        let is_initializing = summary.read_init_containers(pod);
        // A sidecar may restart in a Pod that is already initialized.
        if !is_initializing
            || pod.condition("Initialized").is_some_and(|condition| condition.status == "True")
        {
            summary.read_containers(pod);
        }

        if pod.metadata.is_terminating() {
            if pod.status.expanded().reason.as_deref() == Some("NodeLost") {
                summary.status = "Unknown".into();
            } else if !pod.is_terminal() {
                summary.status = "Terminating".into();
            }
        }
        summary
    }

    /// The RESTARTS cell: `2 (10s ago)`.
    #[must_use]
    pub(crate) fn restarts_text(&self, now: SimTime) -> String {
        match &self.last_restart {
            Some(at) if self.restarts != 0 => {
                format!("{} ({} ago)", self.restarts, date::since(Some(at), now))
            }
            _ => self.restarts.to_string(),
        }
    }

    /// Returns whether the Pod is still initializing.
    fn read_init_containers(&mut self, pod: &Pod) -> bool {
        let specs = pod.spec.init_containers.or_empty();
        let statuses = pod.status.expanded().init_container_statuses.or_empty();
        for (index, status) in statuses.iter().enumerate() {
            self.count_restarts(status);

            let state = status.state.as_ref();
            let terminated = state.and_then(|state| state.terminated.as_ref());

            if terminated.is_some_and(|terminated| terminated.exit_code == 0) {
                continue;
            }
            // A sidecar that has started does not hold up the next init container.
            if is_of_sidecar(status, pod) && status.started == Some(true) {
                self.ready += usize::from(status.ready);
                continue;
            }

            let waiting = state.and_then(|state| state.waiting.as_ref()?.reason.as_deref());
            self.status = match (terminated, waiting) {
                (Some(terminated), _) => format!("Init:{}", termination_reason(terminated)),
                (None, Some(reason)) if !reason.is_empty() && reason != "PodInitializing" => {
                    format!("Init:{reason}")
                }
                _ => format!("Init:{index}/{}", specs.len()),
            };
            return true;
        }
        false
    }

    /// Restarts are recounted here without those of finished init containers.
    fn read_containers(&mut self, pod: &Pod) {
        self.restarts = 0;
        self.last_restart = None;
        for status in pod.status.expanded().init_container_statuses.iter().flatten() {
            if is_of_sidecar(status, pod) {
                self.count_restarts(status);
            }
        }

        let mut has_running = false;
        let mut failed = None;
        // In reverse, so that the first container with a reason has the last word.
        for status in pod.container_statuses().iter().rev() {
            self.count_restarts(status);
            let state = status.state.clone().unwrap_or_default();
            let waiting = state
                .waiting
                .and_then(|waiting| waiting.reason)
                .filter(|reason| !reason.is_empty());
            match (waiting, &state.terminated) {
                (Some(reason), _) => self.status = reason,
                (None, Some(terminated)) => {
                    self.status = termination_reason(terminated);
                    if terminated.exit_code != 0 {
                        failed = Some(self.status.clone());
                    }
                }
                (None, None) if status.ready && state.running.is_some() => {
                    has_running = true;
                    self.ready += 1;
                }
                _ => {}
            }
        }

        // One container that has completed does not make the whole Pod complete.
        if self.status == "Completed" {
            match failed {
                _ if has_running && pod.is_ready() => self.status = "Running".into(),
                Some(failed) => self.status = failed,
                None if has_running => self.status = "NotReady".into(),
                None => {}
            }
        }
    }

    fn count_restarts(&mut self, status: &ContainerStatus) {
        self.restarts = self.restarts.wrapping_add(status.restart_count);
        let ended = status
            .last_state
            .as_ref()
            .and_then(|state| state.terminated.as_ref()?.finished_at.clone());
        if let Some(ended) = ended
            && self.last_restart.as_ref().is_none_or(|last| last.0 < ended.0)
        {
            self.last_restart = Some(ended);
        }
    }
}

fn is_running_app_container(container: &CompactContainer) -> bool {
    container.list == ContainerList::App && matches!(container.state, State::Running { .. })
}

fn is_of_sidecar(status: &ContainerStatus, pod: &Pod) -> bool {
    let init = pod.spec.init_containers.or_empty();
    init.iter().any(|container| container.name == status.name && is_sidecar(container))
}

/// The status before container states are considered.
fn base_status(pod: &Pod) -> String {
    let gated = pod.condition("PodScheduled").and_then(|condition| condition.reason.as_deref());
    if gated == Some("SchedulingGated") {
        return "SchedulingGated".into();
    }
    let reason = pod.status.expanded().reason.non_empty();
    reason.unwrap_or_else(|| pod.phase()).to_owned()
}

/// How a container ended: `Error`, `OOMKilled`, `Signal:9`, `ExitCode:3`.
fn termination_reason(terminated: &ContainerStateTerminated) -> String {
    match (terminated.reason.as_deref(), terminated.signal) {
        (Some(reason), _) if !reason.is_empty() => reason.to_owned(),
        (_, Some(signal)) if signal != 0 => format!("Signal:{signal}"),
        _ => format!("ExitCode:{}", terminated.exit_code),
    }
}

#[cfg(test)]
mod tests;
