//! Reads from a Pod's status and Events how it and its containers are doing.

use serde_json::Value;

use podlab_model::time::Timestamp;
use podlab_scenario::snapshot::PodState;

use crate::json::{self, text};

/// A container that runs counts as crashing if it was restarted so often, and its last run was
/// short and has ended lately.
const FLAPPING_RESTARTS: u64 = 3;
const FLAPPING_SECONDS: i64 = 600;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Symptom {
    Healthy,
    /// It has not started, so nothing is known of it.
    Unknown,
    Unpullable {
        is_denied: bool,
    },
    /// Its image runs as root, which the Pod forbids.
    RunsAsRoot,
    /// It should end, and has not yet.
    StillRunning,
    Exits {
        code: i64,
    },
    OutOfMemory,
    /// `probe` is a field of the container: `livenessProbe`.
    FailsProbe {
        probe: &'static str,
        failure: ProbeFailure,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ProbeFailure {
    Status(u16),
    Refused,
    TimedOut,
}

/// Judges Pods at one moment.
#[derive(Clone, Copy)]
pub(crate) struct Examiner {
    /// In Unix seconds.
    now: i64,
    flapping_restarts: u64,
}

fn seconds(time: &Value) -> Option<i64> {
    text(time).parse::<Timestamp>().ok().map(Timestamp::as_second)
}

fn statuses(pod: &Value) -> impl Iterator<Item = &Value> {
    let status = &pod["status"];
    json::items(&status["initContainerStatuses"])
        .iter()
        .chain(json::items(&status["containerStatuses"]))
}

impl Examiner {
    /// A dump does not say when it was made. That was after the last change of a condition.
    pub(crate) fn of_dump(dump: &crate::Dump) -> Self {
        let objects = dump.all("Pod").chain(dump.all("Node"));
        let conditions = objects.flat_map(|object| json::items(&object["status"]["conditions"]));
        let times = conditions.flat_map(|it| [&it["lastTransitionTime"], &it["lastHeartbeatTime"]]);
        Self {
            now: times.filter_map(seconds).max().unwrap_or(0),
            flapping_restarts: FLAPPING_RESTARTS,
        }
    }

    /// In a cluster that is minutes old, every restart is a recent one.
    pub(crate) fn of_simulation() -> Self {
        Self { now: 0, flapping_restarts: 1 }
    }

    pub(crate) fn state(self, pod: &Value) -> PodState {
        let phase = text(&pod["status"]["phase"]);
        match phase {
            "Succeeded" => return PodState::Succeeded,
            "Failed" => return PodState::Failed,
            _ if pod["metadata"]["deletionTimestamp"].is_string() => return PodState::Terminating,
            _ if pod["spec"]["nodeName"].is_null() => return PodState::Pending,
            _ => {}
        }

        let is_ready = match json::condition(pod, "Ready") {
            Value::Null => statuses(pod).all(|status| status["ready"] == true),
            condition => condition["status"] == "True",
        };
        statuses(pod).find_map(|status| self.trouble(status)).unwrap_or(match phase {
            "Running" if is_ready => PodState::Ready,
            "Running" | "Unknown" => PodState::NotReady,
            _ => PodState::Starting,
        })
    }

    fn trouble(self, status: &Value) -> Option<PodState> {
        match text(&status["state"]["waiting"]["reason"]) {
            "ErrImagePull" | "ImagePullBackOff" | "InvalidImageName" | "ErrImageNeverPull" => {
                Some(PodState::ImagePullBackOff)
            }
            "CreateContainerConfigError" => Some(PodState::CreateContainerConfigError),
            _ if self.crash(status)?["reason"] == "OOMKilled" => Some(PodState::OOMKilled),
            _ => Some(PodState::CrashLoopBackOff),
        }
    }

    /// How a container that keeps ending has last ended.
    fn crash(self, status: &Value) -> Option<&Value> {
        let restarts = status["restartCount"].as_u64().unwrap_or(0);
        if let Some(end) = status["state"].get("terminated") {
            let is_done = end["exitCode"] == 0 && (restarts == 0 || status["ready"] == true);
            return (!is_done).then_some(end);
        }

        let end = &status["lastState"]["terminated"];
        if status["state"]["waiting"]["reason"] == "CrashLoopBackOff" {
            return Some(end);
        }

        let finished = seconds(&end["finishedAt"])?;
        let lasted = finished - seconds(&end["startedAt"]).unwrap_or(finished);
        let is_recent = self.now - finished < FLAPPING_SECONDS && lasted < FLAPPING_SECONDS;
        (is_recent && restarts >= self.flapping_restarts).then_some(end)
    }

    /// `ends` is whether the container is meant to end.
    pub(crate) fn symptom(
        self,
        pod: &Value,
        container: &Value,
        ends: bool,
        events: &[String],
    ) -> Symptom {
        let Some(status) = statuses(pod).find(|status| status["name"] == container["name"]) else {
            return Symptom::Unknown;
        };
        let state = self.state(pod);
        let waiting = text(&status["state"]["waiting"]["message"]);
        if state == PodState::Terminating
            || state.has_ended() && (!ends || pod["status"]["reason"].is_string())
        {
            return Symptom::Unknown;
        }

        match self.trouble(status) {
            Some(PodState::ImagePullBackOff) => {
                let said = events
                    .iter()
                    .map(String::as_str)
                    .chain([waiting])
                    .collect::<String>()
                    .to_lowercase();
                let signs = ["unauthorized", "forbidden", "denied", "auth credentials"];
                Symptom::Unpullable { is_denied: signs.iter().any(|sign| said.contains(sign)) }
            }
            Some(PodState::CreateContainerConfigError) if waiting.contains("runAsNonRoot") => {
                Symptom::RunsAsRoot
            }
            Some(PodState::CreateContainerConfigError) => Symptom::Unknown,
            Some(PodState::OOMKilled) => Symptom::OutOfMemory,
            Some(_) => {
                let code = self.crash(status).and_then(|end| end["exitCode"].as_i64()).unwrap_or(1);
                killing_probe(container, code, events).unwrap_or(Symptom::Exits { code })
            }
            None if status["state"]["waiting"].is_object() => Symptom::Unknown,
            None if status["state"]["running"].is_null() => Symptom::Healthy,
            None if ends => Symptom::StillRunning,
            None if status["ready"] == true => Symptom::Healthy,
            None => {
                let probe = if status["started"] == false && container["startupProbe"].is_object() {
                    "startupProbe"
                } else {
                    "readinessProbe"
                };
                failing(container, probe, events).unwrap_or(Symptom::Healthy)
            }
        }
    }
}

/// The probe for which the kubelet has ended a container, if it looks like that.
fn killing_probe(container: &Value, code: i64, events: &[String]) -> Option<Symptom> {
    if !matches!(code, 0 | 2 | 137 | 143) {
        return None;
    }

    let probes = ["startupProbe", "livenessProbe"];
    let reported = probes.into_iter().find(|probe| probe_event(probe, events).is_some());
    // Without Events, the code of a signal is the only sign.
    let guessed = probes.into_iter().find(|probe| code > 128 && container[probe].is_object());
    failing(container, reported.or(guessed)?, events)
}

fn probe_event<'e>(probe: &str, events: &'e [String]) -> Option<&'e String> {
    let beginning = format!("{} probe failed", probe.trim_end_matches("Probe"));
    events.iter().rfind(|event| event.to_lowercase().starts_with(&beginning))
}

fn failing(container: &Value, probe: &'static str, events: &[String]) -> Option<Symptom> {
    container.get(probe)?;
    let event = probe_event(probe, events).map_or("", String::as_str);
    let status = event.split_once("statuscode: ").and_then(|(_, rest)| rest.get(..3)?.parse().ok());

    let failure = match status {
        Some(status) => ProbeFailure::Status(status),
        None if event.contains("connection refused") => ProbeFailure::Refused,
        None if event.contains("deadline exceeded") => ProbeFailure::TimedOut,
        None => ProbeFailure::Status(503),
    };
    Some(Symptom::FailsProbe { probe, failure })
}
