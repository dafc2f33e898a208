//! The conditions of a Node as its kubelet sees them now.
//!
//! Models `pkg/kubelet/nodestatus/setters.go`.

use std::borrow::Cow;

use podlab_model::core::NodeCondition;

use crate::shared::{Scope, Shared};

pub(crate) const CNI_UNINITIALISED: &str = "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized";

/// A condition without its times.
pub(crate) struct ObservedCondition {
    pub(crate) type_: &'static str,
    pub(crate) status: &'static str,
    pub(crate) reason: &'static str,
    pub(crate) message: Cow<'static, str>,
}

impl ObservedCondition {
    pub(crate) fn matches(&self, reported: &NodeCondition) -> bool {
        reported.type_ == self.type_
            && reported.status == self.status
            && reported.reason.as_deref() == Some(self.reason)
            && reported.message.as_deref() == Some(&self.message)
    }
}

/// In the order of the status.
pub(crate) fn observe(scope: &Scope<'_, '_>) -> [ObservedCondition; 4] {
    let pressure = scope.shared.pressure;
    [
        pressure_condition(
            "MemoryPressure",
            pressure.memory,
            ("KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
            ("KubeletHasInsufficientMemory", "kubelet has insufficient memory available"),
        ),
        pressure_condition(
            "DiskPressure",
            pressure.disk,
            ("KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
            ("KubeletHasDiskPressure", "kubelet has disk pressure"),
        ),
        pressure_condition(
            "PIDPressure",
            pressure.pids,
            ("KubeletHasSufficientPID", "kubelet has sufficient PID available"),
            ("KubeletHasInsufficientPID", "kubelet has insufficient PID available"),
        ),
        ready(scope),
    ]
}

/// The reason and the message of a condition.
type Wording = (&'static str, &'static str);

fn pressure_condition(
    type_: &'static str,
    has_pressure: bool,
    without: Wording,
    with: Wording,
) -> ObservedCondition {
    let (status, (reason, message)) =
        if has_pressure { ("True", with) } else { ("False", without) };
    ObservedCondition { type_, status, reason, message: message.into() }
}

fn ready(scope: &Scope<'_, '_>) -> ObservedCondition {
    let mut errors = Vec::new();
    if !scope.machine.is_on() {
        errors.push("container runtime is down".to_owned());
    }
    errors.extend(scope.shared.outage.iter().flat_map(|outage| outage.errors()));
    errors.extend(network_error(scope.shared));
    if scope.shared.is_shutting_down {
        errors.push("node is shutting down".to_owned());
    }

    // Go prints several errors as a list in brackets.
    let (status, reason, message) = match errors.len() {
        0 => ("True", "KubeletReady", "kubelet is posting ready status".into()),
        1 => ("False", "KubeletNotReady", errors.concat().into()),
        _ => ("False", "KubeletNotReady", format!("[{}]", errors.join(", ")).into()),
    };
    ObservedCondition { type_: "Ready", status, reason, message }
}

/// The network error of the node, if its plugin is not ready.
#[must_use]
pub(crate) fn network_error(shared: &Shared) -> Option<String> {
    (shared.network.is_missing || !shared.ipam.has_range()).then(|| CNI_UNINITIALISED.to_owned())
}
