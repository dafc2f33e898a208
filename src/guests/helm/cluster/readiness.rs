//! Whether an object has reached the state that its spec asks for.
//!
//! Source: `github.com/fluxcd/cli-utils`, `pkg/kstatus/status`; helm's `internal/statusreaders`.

use serde_json::Value as Json;

use crate::encoding::{items_of, text_of};

#[derive(Clone, Debug)]
pub(super) enum State {
    /// With a message.
    Current(String),
    InProgress(String),
    Failed(String),
    Terminating,
    NotFound,
}

impl State {
    /// As helm's errors have it.
    pub(super) fn describe(&self) -> String {
        let (status, message) = match self {
            Self::Current(message) => ("Current", message.as_str()),
            Self::InProgress(message) => ("InProgress", message.as_str()),
            Self::Failed(message) => ("Failed", message.as_str()),
            Self::Terminating => ("Terminating", "Resource scheduled for deletion"),
            Self::NotFound => ("NotFound", "Resource not found"),
        };
        format!("status: {status}, message: {message}")
    }
}

/// A check ends early with the state that keeps the object from being current.
type Check = Result<(), State>;

fn require(holds: bool, message: &str) -> Check {
    if holds { Ok(()) } else { Err(State::InProgress(message.to_owned())) }
}

fn at_least(label: &str, count: i64, wanted: i64) -> Check {
    require(count >= wanted, &format!("{label}: {count}/{wanted}"))
}

fn count(object: &Json, field: &str) -> i64 {
    object["status"][field].as_i64().unwrap_or(0)
}

fn replicas(object: &Json) -> i64 {
    object["spec"]["replicas"].as_i64().unwrap_or(1)
}

fn no_surplus(object: &Json) -> Check {
    let surplus = count(object, "replicas") - replicas(object);
    require(surplus <= 0, &format!("Pending termination: {surplus}"))
}

/// Null if there is none of this type.
fn condition<'j>(object: &'j Json, name: &str) -> &'j Json {
    items_of(&object["status"]["conditions"])
        .iter()
        .find(|condition| condition["type"] == name)
        .unwrap_or(&Json::Null)
}

fn is_true(object: &Json, name: &str) -> bool {
    condition(object, name)["status"] == "True"
}

fn state(check: Check) -> State {
    check.err().unwrap_or_else(|| State::Current("Resource is current".to_owned()))
}

/// For `--wait`.
pub(super) fn of_object(object: &Json, waits_for_jobs: bool) -> State {
    if object["kind"] == "Job" && waits_for_jobs { of_hook(object) } else { state(check(object)) }
}

/// A hook is done when it exists; a Pod or a Job, when it has ended.
pub(super) fn of_hook(object: &Json) -> State {
    state(match (text_of(&object["kind"]), text_of(&object["status"]["phase"])) {
        ("Job", _) => {
            job_failure(object).and(require(is_true(object, "Complete"), "Job in progress"))
        }
        ("Pod", "Failed") => {
            Err(State::Failed(format!("pod {} failed", text_of(&object["metadata"]["name"]))))
        }
        ("Pod", phase) => require(phase == "Succeeded", "Pod in progress"),
        _ => Ok(()),
    })
}

fn job_failure(job: &Json) -> Check {
    let completions =
        job["spec"]["completions"].as_i64().or(job["spec"]["parallelism"].as_i64()).unwrap_or(1);
    if is_true(job, "Failed") {
        Err(State::Failed(format!("Job Failed. failed: {}/{completions}", count(job, "failed"))))
    } else {
        Ok(())
    }
}

fn check(object: &Json) -> Check {
    let kind = text_of(&object["kind"]);
    let status = &object["status"];
    if !object["metadata"]["deletionTimestamp"].is_null() {
        return Err(State::Terminating);
    }

    if let (Some(generation), Some(seen)) =
        (object["metadata"]["generation"].as_i64(), status["observedGeneration"].as_i64())
    {
        require(
            generation == seen,
            &format!("{kind} generation is {generation}, but latest observed generation is {seen}"),
        )?;
    }
    require(
        !is_true(object, "Reconciling"),
        text_of(&condition(object, "Reconciling")["message"]),
    )?;
    if is_true(object, "Stalled") {
        return Err(State::Failed(text_of(&condition(object, "Stalled")["message"]).to_owned()));
    }

    match kind {
        "Deployment" => deployment(object),
        "StatefulSet" => stateful_set(object),
        "DaemonSet" => daemon_set(object),
        "ReplicaSet" => replica_set(object),
        "Pod" => pod(object),
        "Job" => {
            job_failure(object).and(require(!status["startTime"].is_null(), "Job not started"))
        }
        "PersistentVolumeClaim" => require(
            status["phase"] == "Bound",
            &format!("PVC is not Bound. phase: {}", text_of(&status["phase"])),
        ),
        "CustomResourceDefinition" if condition(object, "NamesAccepted")["status"] == "False" => {
            Err(State::Failed(text_of(&condition(object, "NamesAccepted")["message"]).to_owned()))
        }
        "CustomResourceDefinition" => {
            require(is_true(object, "Established"), "Install in progress")
        }
        _ => require(
            condition(object, "Ready").is_null() || is_true(object, "Ready"),
            text_of(&condition(object, "Ready")["message"]),
        ),
    }
}

fn deployment(object: &Json) -> Check {
    let progress = &condition(object, "Progressing")["reason"];
    if object["spec"]["paused"] == true {
        return Ok(());
    }
    if *progress == "ProgressDeadlineExceeded" {
        return Err(State::Failed("Progress deadline exceeded".to_owned()));
    }

    at_least("Replicas", count(object, "replicas"), replicas(object))?;
    at_least("Updated", count(object, "updatedReplicas"), replicas(object))?;
    no_surplus(object)?;
    at_least("Available", count(object, "availableReplicas"), count(object, "updatedReplicas"))?;
    at_least("Ready", count(object, "readyReplicas"), replicas(object))?;

    let has_no_deadline = object["spec"]["progressDeadlineSeconds"] == i32::MAX;
    require(has_no_deadline || *progress == "NewReplicaSetAvailable", "ReplicaSet not Available")?;
    require(is_true(object, "Available"), "Deployment not Available")
}

fn stateful_set(object: &Json) -> Check {
    let strategy = &object["spec"]["updateStrategy"];
    if strategy["type"] == "OnDelete" {
        return Ok(());
    }

    at_least("Replicas", count(object, "replicas"), replicas(object))?;
    at_least("Ready", count(object, "readyReplicas"), replicas(object))?;
    no_surplus(object)?;
    if let Some(partition) = strategy["rollingUpdate"]["partition"].as_i64() {
        return at_least("updated", count(object, "updatedReplicas"), replicas(object) - partition);
    }

    at_least("current", count(object, "currentReplicas"), replicas(object))?;
    require(
        object["status"]["currentRevision"] == object["status"]["updateRevision"],
        "Waiting for updated revision to match current",
    )
}

fn daemon_set(object: &Json) -> Check {
    require(
        !object["status"]["observedGeneration"].is_null(),
        "DaemonSet status.observedGeneration not found",
    )?;

    let counts = [
        ("Current", "currentNumberScheduled"),
        ("Updated", "updatedNumberScheduled"),
        ("Available", "numberAvailable"),
        ("Ready", "numberReady"),
    ];
    counts.into_iter().try_for_each(|(label, field)| {
        at_least(label, count(object, field), count(object, "desiredNumberScheduled"))
    })
}

fn replica_set(object: &Json) -> Check {
    require(!is_true(object, "ReplicaFailure"), "Replica Failure condition. Check Pods")?;
    for (label, field) in [
        ("Labelled", "fullyLabeledReplicas"),
        ("Available", "availableReplicas"),
        ("Ready", "readyReplicas"),
    ] {
        at_least(label, count(object, field), replicas(object))?;
    }
    no_surplus(object)
}

fn pod(object: &Json) -> Check {
    let containers = items_of(&object["status"]["containerStatuses"]).iter();
    let crashing: Vec<&str> = containers
        .filter(|container| container["state"]["waiting"]["reason"] == "CrashLoopBackOff")
        .map(|container| text_of(&container["name"]))
        .collect();

    match text_of(&object["status"]["phase"]) {
        "Succeeded" | "Failed" => Ok(()),
        "Running" if !crashing.is_empty() => {
            Err(State::Failed(format!("Containers in CrashLoop state: {}", crashing.join(","))))
        }
        "Running" => require(is_true(object, "Ready"), "Pod is running but is not Ready"),
        _ if condition(object, "PodScheduled")["reason"] == "Unschedulable" => {
            require(false, "Pod has not been scheduled")
        }
        _ => require(false, "Pod is in the Pending phase"),
    }
}
