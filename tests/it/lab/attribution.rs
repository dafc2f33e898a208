//! Where entries overlap, a replay decides which of them caused each failed request.

use serde_json::Value;

use super::experiments::{experiment, report, three_workloads};
use crate::harness::slow;

/// The failed requests of each entry that has a result. They add up to the total.
fn losses(text: &str) -> (Vec<u64>, Vec<Value>) {
    let (_, report) = report(text, "");
    let entries = report["failures"].as_array().unwrap().clone();
    let lost = Vec::from_iter(entries.iter().map(|entry| entry["requestsLost"].as_u64().unwrap()));

    let total = &report["total"];
    let explained = lost.iter().sum::<u64>() + total["requestsUnexplained"].as_u64().unwrap();
    assert_eq!(total["requestsLost"], explained);
    (lost, entries)
}

fn timeline(entries: &[&str]) -> String {
    three_workloads(&format!("duration: 80s\n  timeline: [{}]", entries.join(", ")))
}

#[test]
fn a_policy_keeps_its_requests_when_an_unrelated_pod_is_deleted() {
    let policy = "{at: 5s, break: policy-blocks, target: back, for: 30s}";
    let (lost, entries) = losses(&timeline(&[policy, "{at: 6s, break: sigterm, target: mailer}"]));
    assert!(lost[0] >= 290 && lost[1] == 0, "{lost:?}");
    assert_eq!(entries[1]["recovered"], true);
}

#[slow]
#[test]
fn an_unrelated_entry_changes_no_result_beyond_chance() {
    for failure in [
        "break: packet-loss, target: back, for: 40s",
        "break: broken-release, target: back",
        "break: crash-loop, target: back, for: 30s",
        "break: node-down, target: back, for: 20s",
    ] {
        let first = format!("{{at: 5s, {failure}, expect: {{requestsLost: 20, recovered: true}}}}");
        let (alone, own) = losses(&timeline(&[&first]));

        for at in [5, 12] {
            let other = format!("{{at: {at}s, break: rollout, target: mailer}}");
            let (lost, entries) = losses(&timeline(&[&first, &other]));
            let context = format!("{failure} with a rollout at {at}s: {alone:?} {lost:?}");
            assert!(lost[1] == 0 && lost[0].abs_diff(alone[0]) <= 10 + alone[0] / 4, "{context}");

            let met =
                |entry: &Value| [0, 1].map(|index| entry["expectations"][index]["met"].clone());
            assert_eq!(met(&entries[0]), met(&own[0]), "{context}");
        }
    }
}

#[slow]
#[test]
fn the_second_of_two_dead_nodes_causes_the_outage() {
    let spec = "cluster: {nodes: 2}
  duration: 4m
  timeline:
  - {at: 5s, break: node-down, target: node-1}
  - {at: 30s, break: node-down, target: node-2}";
    let spread = "  replicas: 2\n  selector: {matchLabels";
    let (lost, _) = losses(&experiment(spec).replace("  selector: {matchLabels", spread));
    assert!((150..=350).contains(&lost[0]) && lost[1] > 1_700, "{lost:?}");
}

#[test]
fn a_command_that_repairs_a_failure_reduces_its_share_and_has_none() {
    let repair =
        r#"kubectl patch service back -p '{"spec":{"selector":{"app":"back"}}}' --type=merge"#;
    let (lost, entries) = losses(&timeline(&[
        r#"{at: 5s, run: ['kubectl set selector service back app=typo']}"#,
        &format!("{{at: 25s, run: [{}], expect: {{requestsLost: 0}}}}", Value::from(repair)),
    ]));
    assert!((190..=215).contains(&lost[0]) && lost[1] == 0, "{lost:?}");
    assert_eq!(entries[0]["recovered"], true);
}

#[test]
fn an_entry_during_a_total_outage_is_not_measured_and_inherits_what_outlasts_the_repair() {
    let outage = "{at: 5s, break: no-endpoints, target: front, for: 20s}";
    let hidden = "{at: 10s, break: wrong-port, target: back, for: 5s, expect: {requestsLost: 0}}";
    let (lost, entries) = losses(&timeline(&[outage, hidden]));
    assert_eq!((lost[1], &entries[1]["expectations"][0]["measured"]), (0, &Value::Null));

    let longer = "{at: 10s, break: wrong-port, target: back, for: 45s}";
    let (lost, _) = losses(&timeline(&[outage, longer]));
    assert!(lost[0].abs_diff(200) <= 15 && lost[1].abs_diff(300) <= 15, "{lost:?}");
}

#[slow]
#[test]
fn a_late_crash_belongs_to_its_release_and_not_to_what_was_done_in_between() {
    let patch = r#"{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"busybox","command":["sh","-c","sleep 40; exit 1"]}]}}}}"#;
    let release = Value::from(format!("kubectl patch deployment mailer -p '{patch}'"));
    let (_, entries) = losses(&timeline(&[
        &format!("{{at: 5s, run: [{release}]}}"),
        "{at: 30s, break: sigterm, target: back}",
    ]));

    let has_crash = |entry: &Value| entry["harms"].to_string().contains("crashed");
    assert_eq!(Vec::from_iter(entries.iter().map(has_crash)), [true, false]);
    assert_eq!(entries[1]["recovered"], true);
}
