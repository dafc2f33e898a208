//! The termination message of a container, from its file or the end of its log.
//!
//! Models `getTerminationMessage` in `pkg/kubelet/kuberuntime/kuberuntime_container.go`.

use podlab_machine::{ContainerStatus, Exit, Machine};
use podlab_model::core::Container;

/// Limits of a message from the log. Source: `pkg/kubelet/container/runtime.go`,
/// `MaxContainerTerminationMessageLogLines`, `…LogLength`.
const LOG_LINES_MAX: usize = 80;
const LOG_BYTES_MAX: usize = 2048;

/// The text of `terminated.message`.
#[must_use]
pub fn of(runtime: &ContainerStatus, exit: &Exit, spec: &Container, machine: &Machine) -> String {
    let mut text = machine.termination_message(runtime.id);
    let falls_back = spec.termination_message_policy.as_deref() == Some("FallbackToLogsOnError");
    if text.is_empty() && falls_back && exit.code != 0 {
        text = log_tail(runtime, machine);
    }

    // What the runtime says, such as why the start failed, comes first.
    match (exit.message.is_empty(), text.is_empty()) {
        (true, _) => text,
        (false, true) => exit.message.to_string(),
        (false, false) => format!("{}: {text}", exit.message),
    }
}

fn log_tail(runtime: &ContainerStatus, machine: &Machine) -> String {
    let newest = machine.logs(runtime.id).rev().take(LOG_LINES_MAX);
    let mut lines: Vec<String> =
        newest.map(|line| format!("{}{}", line.text, line.ending())).collect();
    lines.reverse();

    // The cut may fall within a line.
    let bytes = lines.concat().into_bytes();
    String::from_utf8_lossy(&bytes[bytes.len().saturating_sub(LOG_BYTES_MAX)..]).into_owned()
}
