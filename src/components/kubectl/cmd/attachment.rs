//! `kubectl run --attach` and `-i`, from the moment at which the Pod exists.
//!
//! Source: `kubectl/pkg/cmd/run/run.go`.

use std::sync::Arc;

use podlab_apiserver::{Body, DeleteOptions, Reason, Status, Verb, WatchEventKind};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::streams;
use crate::cmd::attach::TerminalFlags;
use crate::cmd::{containers, debug, exec};
use crate::failure::Failure;
use crate::journal::Arrival;
use crate::session::Session;

/// Source: `defaultPodAttachTimeout`.
const ATTACH_TIMEOUT: SimDuration = SimDuration::from_secs(60);

pub(crate) struct Attachment {
    pub(crate) terminal: TerminalFlags,
    pub(crate) timeout: Option<SimDuration>,
    /// The state of the Pod that gives kubectl its exit code; `None` if it does not wait for one.
    pub(crate) has_ended: Option<fn(&Pod) -> bool>,
    /// What `--rm` deletes afterwards.
    pub(crate) removed: Vec<ObjectKey>,
}

impl Attachment {
    pub(crate) fn run(&self, session: &mut Session<'_>, pod: &ObjectKey) -> Result<(), Failure> {
        let ended = self.attach(session, pod);
        remove(session, &self.removed, self.terminal.quiet);

        match ended? {
            Some(pod) if pod.phase() == "Failed" => Err(report_failed(session, &pod)),
            _ => Ok(()),
        }
    }

    /// Returns the Pod once it has ended, if kubectl waits for that.
    fn attach(
        &self,
        session: &mut Session<'_>,
        key: &ObjectKey,
    ) -> Result<Option<Arc<Pod>>, Failure> {
        let timeout = self.timeout.unwrap_or(ATTACH_TIMEOUT);
        let pod = wait_for_pod(session, key, timeout, |pod| pod.is_terminal() || pod.is_ready())?;
        let container = containers::choose(session, &pod, None, self.terminal.quiet)?;

        // What the container has printed so far is not part of the attached stream.
        match debug::print_log(session, key, &container) {
            Err(failure) if !pod.is_terminal() => {
                session.err_line(&format!(
                    "warning: couldn't fetch pre-attach logs: {}",
                    failure.message()
                ));
            }
            printed => printed?,
        }
        if !pod.is_terminal() {
            // Attaching chooses the container again, and says so again.
            containers::choose(session, &pod, None, self.terminal.quiet)?;
            attach_or_print_log(session, &self.terminal, &pod, &container)?;
        }

        self.has_ended.map(|has_ended| wait_for_pod(session, key, timeout, has_ended)).transpose()
    }
}

fn report_failed(session: &mut Session<'_>, pod: &Pod) -> Failure {
    let name = format!("{}/{}", pod.metadata.namespace(), pod.metadata.name());
    let state = pod.container_statuses().first().and_then(|status| status.state.as_ref());
    let ended = state.and_then(|state| state.terminated.as_ref());
    let Some(ended) = ended.filter(|ended| ended.exit_code != 0) else {
        return Failure::client(format!("pod {name} failed with unknown exit code"));
    };

    let reason = ended.reason.as_deref().unwrap_or_default();
    let message = ended.message.as_deref().unwrap_or_default();
    let failure = Failure::Plain(format!("pod {name} terminated ({reason})\n{message}"));
    session.fail_with_code(&failure, ended.exit_code)
}

/// A short command may have ended before kubectl attaches.
pub(crate) fn attach_or_print_log(
    session: &mut Session<'_>,
    terminal: &TerminalFlags,
    pod: &Pod,
    container: &str,
) -> Result<(), Failure> {
    let Err(failure) = streams::attach(session, terminal, pod, container) else { return Ok(()) };

    let name = pod.metadata.name();
    session.err_line(&format!(
        "warning: couldn't attach to pod/{name}, falling back to streaming logs: {}",
        exec::upgrade_error(failure).message()
    ));
    debug::print_log(session, &ObjectKey::new(Kind::Pod, pod.metadata.namespace(), name), container)
}

/// `--rm`. Like the real kubectl, it reports no errors.
fn remove(session: &mut Session<'_>, created: &[ObjectKey], is_quiet: bool) {
    for key in created {
        let deleted =
            session.write(Verb::Delete, key, Body::Delete(DeleteOptions::default()), false);
        if deleted.is_ok() && !is_quiet {
            let kind = key.kind.qualified_singular();
            let ObjectKey { name, namespace, .. } = key;
            session.line(&format!("{kind} \"{name}\" deleted from {namespace} namespace"));
        }
    }
}

fn wait_for_pod(
    session: &mut Session<'_>,
    key: &ObjectKey,
    timeout: SimDuration,
    condition: fn(&Pod) -> bool,
) -> Result<Arc<Pod>, Failure> {
    let deadline = session.timer(timeout);
    let mut watch = session.watch_object(key, None)?;

    loop {
        let (_, arrival) = session.next(&[watch, deadline])?;
        let events = match &*arrival {
            Arrival::Events(events) => events,
            Arrival::Timer => return Err(Failure::client("timed out waiting for the condition")),
            _ => {
                watch = session.watch_object(key, None)?;
                continue;
            }
        };

        for event in events {
            if event.kind == WatchEventKind::Deleted {
                let status = Status::new(404, Reason::NotFound, "pods \"\" not found");
                return Err(Failure::from_status(&status));
            }
            if let Some(pod) = event.object.get::<Pod>().filter(|pod| condition(pod)) {
                session.cancel(watch);
                return Ok(Arc::clone(pod));
            }
        }
    }
}
