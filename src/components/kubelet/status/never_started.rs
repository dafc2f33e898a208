//! The state of containers that were still waiting when their Pod ended.
//!
//! Source: `TerminatePod` in `pkg/kubelet/status/status_manager.go`.

use podlab_model::core::ContainerStateTerminated;
use podlab_model::pod_status::{CompactContainer, ContainerList, State};

use super::generator::SIGKILL_EXIT_CODE;

/// Gives `ContainerStatusUnknown` to those whose turn had come. The others go on waiting for the
/// init containers.
pub(super) fn mark(containers: &mut [CompactContainer], is_initialized: bool) {
    let mut inits = containers.iter().filter(|container| container.list == ContainerList::Init);
    let last_init = inits.rfind(|init| has_run(init)).map_or(0, |init| init.index);

    for container in containers {
        let was_due = match container.list {
            ContainerList::Init => container.index <= last_init,
            ContainerList::App => is_initialized,
            ContainerList::Ephemeral => false,
        };
        if was_due && matches!(container.state, State::Waiting { .. }) {
            container.state = State::Terminated(Box::new(ContainerStateTerminated {
                reason: Some("ContainerStatusUnknown".to_owned()),
                message: Some(
                    "The container could not be located when the pod was terminated".to_owned(),
                ),
                exit_code: SIGKILL_EXIT_CODE,
                ..ContainerStateTerminated::default()
            }));
        }
    }
}

fn has_run(container: &CompactContainer) -> bool {
    container.last_state.is_some() || !matches!(container.state, State::Waiting { .. })
}
