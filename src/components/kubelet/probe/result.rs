//! Translates the end of a command or connection into the result of a probe, with the messages of
//! the prober.
//!
//! Models `pkg/probe/{exec,http,tcp,grpc}`.

use podlab_machine::{MachineEventKind, SocketOutcome};

use super::ProbeResult;
use super::target::Target;

/// The highest length of the output, in bytes. Source: `pkg/probe/exec/exec.go`, `maxReadLength`.
const OUTPUT_MAX: usize = 10 << 10;

/// Some errors of the runtime begin with this already.
const RPC_ERROR: &str = "rpc error: code = Unknown desc = ";

const NO_HEALTH_SERVICE: &str = "error: this server does not implement the grpc health protocol \
    (grpc.health.v1.Health): unknown service grpc.health.v1.Health";

/// The result of a probe, if the event ends it.
#[must_use]
pub(crate) fn of_event(target: Target<'_>, event: &MachineEventKind) -> Option<ProbeResult> {
    Some(match event {
        MachineEventKind::ExecFinished { exit_code: 0, .. } => ProbeResult::Success,
        MachineEventKind::ExecFinished { stdout, stderr, .. } => {
            ProbeResult::Failure(output_text(&[&stdout[..], stderr].concat()))
        }
        MachineEventKind::ExecTimedOut { .. } => {
            let command = target.command();
            let timeout = target.timeout();
            ProbeResult::Failure(format!(
                "command timed out: \"{command}\" timed out after {timeout}"
            ))
        }
        MachineEventKind::ExecFailed { error, .. } => {
            let error = error.to_string();
            ProbeResult::Unknown(format!("{RPC_ERROR}{}", error.trim_start_matches(RPC_ERROR)))
        }
        MachineEventKind::SocketDone { outcome, .. } => of_socket(target, outcome)?,
        _ => return None,
    })
}

fn of_socket(target: Target<'_>, outcome: &SocketOutcome) -> Option<ProbeResult> {
    if target.probe.grpc.is_some() {
        return of_grpc(outcome);
    }

    let address = target.address();
    Some(match outcome {
        SocketOutcome::Connected => ProbeResult::Success,
        SocketOutcome::Answered(response) if (300..400).contains(&response.status) => {
            let body = output_text(&response.body);
            ProbeResult::Warning(format!("Probe terminated redirects, Response body: {body}"))
        }
        SocketOutcome::Answered(response) if (200..300).contains(&response.status) => {
            ProbeResult::Success
        }
        SocketOutcome::Answered(response) => {
            ProbeResult::Failure(format!("HTTP probe failed with statuscode: {}", response.status))
        }
        SocketOutcome::Refused => {
            connection_failure(target, format!("dial tcp {address}: connect: connection refused"))
        }
        SocketOutcome::Reset => connection_failure(
            target,
            format!("read tcp {address}: read: connection reset by peer"),
        ),
        // Without a response, the timeout of the probe ends it.
        SocketOutcome::Unreachable => return None,
    })
}

/// Go's HTTP client puts the request before the error of its connection.
fn connection_failure(target: Target<'_>, error: String) -> ProbeResult {
    if target.probe.http_get.is_some() {
        ProbeResult::Failure(format!("Get \"{}\": {error}", target.url()))
    } else {
        ProbeResult::Failure(error)
    }
}

/// The body holds the serving status. A program that is not ready answers with 503.
fn of_grpc(outcome: &SocketOutcome) -> Option<ProbeResult> {
    // Without an answer the client keeps trying until the timeout of the probe.
    let SocketOutcome::Answered(response) = outcome else { return None };

    let body = String::from_utf8_lossy(&response.body);
    let state = if response.status == 503 { "NOT_SERVING" } else { body.trim() };
    Some(match state {
        "SERVING" if response.status == 200 => ProbeResult::Success,
        "NOT_SERVING" | "UNKNOWN" | "SERVICE_UNKNOWN" => {
            ProbeResult::Failure(format!("service unhealthy (responded with {state:?})"))
        }
        _ => ProbeResult::Failure(NO_HEALTH_SERVICE.to_owned()),
    })
}

fn output_text(output: &[u8]) -> String {
    String::from_utf8_lossy(&output[..output.len().min(OUTPUT_MAX)]).into_owned()
}
