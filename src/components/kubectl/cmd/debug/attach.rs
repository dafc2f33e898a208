//! Waits for the container of `kubectl debug`, and attaches to it.
//!
//! Source: `waitForContainer` and `handleAttachPod` in `kubectl/pkg/cmd/debug/debug.go`.

use std::sync::Arc;

use podlab_apiserver::{Reason, Status};
use podlab_model::core::ContainerState;
use podlab_model::{ObjectKey, Pod};

use super::print_log;
use crate::cmd::attach::TerminalFlags;
use crate::cmd::attachment::attach_or_print_log;
use crate::cmd::informer::{self, Sighting};
use crate::failure::Failure;
use crate::session::Session;

/// Prints the log instead if the container has already terminated.
pub(super) fn attach_when_ready(
    session: &mut Session<'_>,
    flags: &TerminalFlags,
    key: &ObjectKey,
    name: &str,
) -> Result<(), Failure> {
    let started = informer::until(session, key, None, &|session, sighting| {
        let pod = match sighting {
            Sighting::Present(object) => object.get::<Pod>(),
            Sighting::Missing => None,
            Sighting::Deleted => {
                let status = Status::new(404, Reason::NotFound, "pods \"\" not found");
                return Err(Failure::from_status(&status));
            }
        };
        let Some(state) = pod.and_then(|pod| state_of(pod, name)) else { return Ok(None) };
        if state.running.is_some() || state.terminated.is_some() {
            return Ok(pod.map(Arc::clone));
        }

        let why = state.waiting.as_ref().and_then(|waiting| waiting.message.as_deref());
        if let Some(why) = why.filter(|why| !why.is_empty() && !flags.quiet) {
            session.warn(&format!("container {name}: {why}"));
        }
        Ok(None)
    })?;

    match started.filter(|pod| state_of(pod, name).is_some_and(|state| state.running.is_some())) {
        Some(pod) => attach_or_print_log(session, flags, &pod, name),
        None => print_log(session, key, name),
    }
}

fn state_of<'p>(pod: &'p Pod, name: &str) -> Option<&'p ContainerState> {
    let lists = [
        &pod.status.expanded().init_container_statuses,
        &pod.status.expanded().container_statuses,
        &pod.status.expanded().ephemeral_container_statuses,
    ];
    lists.into_iter().flatten().flatten().find(|status| status.name == name)?.state.as_ref()
}
