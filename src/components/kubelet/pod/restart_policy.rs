//! Decides whether a container that ended is restarted.
//!
//! Models `pkg/kubelet/container/helpers.go`, `ShouldContainerBeRestarted`, and the container-level
//! rules of `pkg/api/v1/pod/util.go`.

use podlab_model::core::{Container, ContainerRestartRuleOnExitCodes};
use podlab_model::{Meta, Pod};

/// Source: `ContainerRestartRuleActionRestartAllContainers`.
const RESTART_ALL: &str = "RestartAllContainers";

/// Whether `container` is restarted after `exit_code`. Containers of a terminating Pod are not.
#[must_use]
pub fn should_restart(pod: &Pod, container: &Container, exit_code: i32) -> bool {
    if pod.metadata.is_terminating() {
        return false;
    }
    // The action `RestartAllContainers` restarts this container, too.
    if action(container, exit_code).is_some() {
        return true;
    }
    match policy(pod, container) {
        "Never" => false,
        "OnFailure" => exit_code != 0,
        _ => true,
    }
}

/// The action of the first rule that matches `exit_code`.
fn action(container: &Container, exit_code: i32) -> Option<&str> {
    let mut rules = container.restart_policy_rules.iter().flatten();
    let rule = rules
        .find(|rule| rule.exit_codes.as_ref().is_some_and(|codes| matches(codes, exit_code)))?;
    Some(&rule.action)
}

/// The operator is `In` or `NotIn`.
fn matches(codes: &ContainerRestartRuleOnExitCodes, exit_code: i32) -> bool {
    let is_listed = codes.values.as_deref().unwrap_or_default().contains(&exit_code);
    is_listed == (codes.operator == "In")
}

/// Whether `exit_code` of `container` restarts all containers of the Pod.
#[must_use]
pub(crate) fn should_restart_all(pod: &Pod, container: &Container, exit_code: i32) -> bool {
    !pod.metadata.is_terminating() && action(container, exit_code) == Some(RESTART_ALL)
}

/// Whether a container has a rule with the action `RestartAllContainers`.
#[must_use]
pub(crate) fn may_restart_all(container: &Container) -> bool {
    container.restart_policy_rules.iter().flatten().any(|rule| rule.action == RESTART_ALL)
}

/// The restart policy of the container, or else of the Pod.
#[must_use]
pub fn policy<'a>(pod: &'a Pod, container: &'a Container) -> &'a str {
    container.restart_policy.as_deref().or(pod.spec.restart_policy.as_deref()).unwrap_or("Always")
}

/// Whether a failed init container is restarted. For init containers `Always` means `OnFailure`.
#[must_use]
pub(crate) fn should_restart_init(pod: &Pod, container: &Container, exit_code: i32) -> bool {
    exit_code != 0 && should_restart(pod, container, exit_code)
}
