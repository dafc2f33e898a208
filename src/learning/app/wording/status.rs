//! From the status of an object to its meaning: healthy, in progress, warning, failed. All screens
//! use these functions.

use podlab_model::core::{Event, Node};
use podlab_model::node::NodeExt;
use podlab_model::{Meta, Pod, well_known};
use podlab_printers::PodSummary;

use crate::symbols::Meaning;

/// The STATUS column of a Pod, and its meaning.
#[must_use]
pub fn pod_status(pod: &Pod) -> (String, Meaning) {
    let summary = PodSummary::of(pod);
    let meaning = match summary.status.as_str() {
        "Running" if summary.ready < summary.containers => Meaning::Busy,
        "Pending" if pod.node_name().is_empty() => Meaning::Warning,
        // All containers exited with 0, but the Pod has failed: it was evicted.
        "Completed" if pod.status.expanded().phase.as_deref() == Some("Failed") => Meaning::Warning,
        other => word_meaning(other),
    };
    (summary.status, meaning)
}

/// The meaning of a word in a STATUS column.
#[must_use]
pub fn word_meaning(status: &str) -> Meaning {
    match status {
        "Running" | "Ready" | "Bound" | "Active" | "Available" | "Normal" => Meaning::Good,
        "Pending" | "ContainerCreating" | "PodInitializing" | "Released" | "NotReady" => {
            Meaning::Busy
        }
        "Completed" | "Succeeded" | "Terminating" => Meaning::Gone,
        "Warning" | "SchedulingGated" | "Unknown" | "Lost" => Meaning::Warning,
        // `Init:1/2` is progress; `Init:Error` is left to the test for failures.
        other if other.starts_with("Init:") && other.contains('/') => Meaning::Busy,
        other if other.starts_with("Ready,") => Meaning::Warning,
        other if other.starts_with("NotReady") => Meaning::Bad,
        other if is_failure(other) => Meaning::Bad,
        _ => Meaning::Text,
    }
}

/// The meaning of an event. Its type is not enough: Kubernetes reports `BackOff` and `NodeNotReady`
/// as `Normal`.
#[must_use]
pub fn event_meaning(event: &Event) -> Meaning {
    let reason = event.reason.as_deref().unwrap_or_default();
    match event.type_.as_deref().unwrap_or_default() {
        // `NodeHasNoDiskPressure` contains `Pressure`, but is good news.
        "Normal" if reason.contains("HasNo") => Meaning::Good,
        "Normal"
            if is_failure(reason)
                || contains_any(
                    reason,
                    &["Not", "NoPods", "Pressure", "Insufficient", "Evict", "Preempt"],
                ) =>
        {
            Meaning::Warning
        }
        "Normal" if contains_any(reason, &["Killing", "Delet", "Removing", "Shutdown"]) => {
            Meaning::Gone
        }
        "Normal" if contains_any(reason, &["Pulling", "WaitFor", "External"]) => Meaning::Busy,
        other => word_meaning(other),
    }
}

fn contains_any(text: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| text.contains(part))
}

fn is_failure(status: &str) -> bool {
    contains_any(
        status,
        &[
            "Err",
            "BackOff",
            "Fail",
            "OOMKilled",
            "Evicted",
            "Signal:",
            "ExitCode:",
            "Invalid",
            "NodeLost",
        ],
    )
}

/// The STATUS column of a node: `Ready` or `NotReady`, followed by `SchedulingDisabled` when it is
/// cordoned.
#[must_use]
pub fn node_status(node: &Node) -> (String, Meaning) {
    let is_ready = node.condition("Ready").is_some_and(|condition| condition.status == "True");
    let ready = if is_ready { "Ready" } else { "NotReady" };
    let meaning = match (is_ready, node.is_unschedulable()) {
        (true, false) => Meaning::Good,
        (true, true) => Meaning::Warning,
        _ => Meaning::Bad,
    };
    let status = if node.is_unschedulable() {
        format!("{ready},SchedulingDisabled")
    } else {
        ready.to_owned()
    };
    (status, meaning)
}

/// Whether a Pod is the mirror Pod of a static Pod. Those of the control plane have rows of their
/// own in the topology.
#[must_use]
pub(crate) fn is_static_pod(pod: &Pod) -> bool {
    pod.metadata.annotation(well_known::MIRROR_POD_ANNOTATION).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::Resource;

    #[test]
    fn bad_news_of_type_normal_is_not_good() {
        let meaning = |reason: &str| {
            event_meaning(&Event {
                type_: Some("Normal".into()),
                reason: Some(reason.into()),
                ..Event::default()
            })
        };
        for reason in [
            "BackOff",
            "NodeNotReady",
            "NodeHasDiskPressure",
            "TaintManagerEviction",
            "FailedBinding",
        ] {
            assert_eq!(meaning(reason), Meaning::Warning, "{reason}");
        }
        assert_eq!(["Started", "NodeHasNoDiskPressure"].map(meaning), [Meaning::Good; 2]);
    }

    #[test]
    fn words_mean_what_an_operator_takes_them_for() {
        let meanings = [
            "Running",
            "CrashLoopBackOff",
            "ImagePullBackOff",
            "Init:0/2",
            "Init:Error",
            "Completed",
            "Ready,SchedulingDisabled",
        ];
        let expected = [
            Meaning::Good,
            Meaning::Bad,
            Meaning::Bad,
            Meaning::Busy,
            Meaning::Bad,
            Meaning::Gone,
            Meaning::Warning,
        ];
        assert_eq!(meanings.map(word_meaning), expected);
    }

    #[test]
    fn a_pod_that_was_evicted_is_worth_a_look_although_its_program_left_well() {
        let pod = |phase: &str| {
            let ended = serde_json::json!({"name": "app", "ready": false, "restartCount": 0, "image": "a", "imageID": "",
                "state": {"terminated": {"exitCode": 0, "reason": "Completed"}}});
            let pod = serde_json::json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
                "spec": {"containers": [{"name": "app"}]}, "status": {"phase": phase, "containerStatuses": [ended]}});
            let object = podlab_model::decode::decode(pod, &mut Vec::new()).unwrap();
            super::pod_status(Pod::of(&object).unwrap())
        };
        assert_eq!(pod("Succeeded"), ("Completed".to_owned(), Meaning::Gone));
        assert_eq!(pod("Failed"), ("Completed".to_owned(), Meaning::Warning));
    }
}
