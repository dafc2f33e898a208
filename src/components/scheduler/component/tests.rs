//! Tests of the whole scheduler: what it writes to the API, and when.

use podlab_engine::SimTime;
use podlab_model::Kind;
use serde_json::json;

use super::harness::Harness;
use crate::fixture::{node, object, pod};
use crate::{AttemptOutcome, Verdict};

fn secs(secs: u64) -> SimTime {
    SimTime::from_secs(secs)
}

#[test]
fn a_pod_is_bound_before_the_event_is_written() {
    let mut harness = Harness::new();
    harness.apply(node("node-1", "2", "4Gi").object());
    harness.run_until(secs(5));
    harness.apply(pod("web").requests("500m", "1Gi").object());
    harness.run_until(secs(6));
    insta::assert_snapshot!(harness.log(), @r"
    +0.002s LeaderElection master-1 became leader
    +5.001s bind web to node-1
    +5.002s Scheduled Successfully assigned default/web to node-1
    ");
}

#[test]
fn an_unschedulable_pod_has_a_condition_and_is_retried_when_a_node_is_added() {
    let mut harness = Harness::new();
    harness.apply(node("node-1", "2", "4Gi").object());
    harness.run_until(secs(5));
    harness.apply(pod("hungry").requests("3", "0").object());
    harness.run_until(secs(60));
    harness.apply(node("node-2", "4", "4Gi").object());
    harness.run_until(secs(61));
    insta::assert_snapshot!(harness.log(), @r"
    +0.002s LeaderElection master-1 became leader
    +5.001s FailedScheduling 0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.
    +5.001s hungry PodScheduled=False Unschedulable
    +60.001s bind hungry to node-2
    +60.002s Scheduled Successfully assigned default/hungry to node-2
    ");
    let decision = harness.scheduler.decision("default", "hungry").unwrap();
    let first = decision.attempts().next().unwrap();
    assert!(
        matches!(first.verdict("NodeResourcesFit", 0), Verdict::Rejected(answer) if answer.reasons == ["Insufficient cpu"])
    );
    assert_eq!(first.verdict("NodeName", 0), Verdict::Passed);
    assert_eq!(first.verdict("VolumeBinding", 0), Verdict::NotAsked);
    assert_eq!(
        decision.last().unwrap().outcome,
        AttemptOutcome::Assigned { node: "node-2".into() }
    );
}

#[test]
fn without_nodes_a_pod_is_retried() {
    let mut harness = Harness::new();
    harness.apply(pod("web").object());
    harness.run_until(secs(9));
    let attempts = harness
        .scheduler
        .decision("default", "web")
        .unwrap()
        .attempts()
        .map(|attempt| attempt.at.as_secs());
    assert_eq!(attempts.collect::<Vec<_>>(), [0, 1, 3, 7]);
    insta::assert_snapshot!(harness.log(), @r"
    +0.002s LeaderElection master-1 became leader
    +0.002s FailedScheduling no nodes available to schedule pods
    +0.002s web PodScheduled=False Unschedulable
    +1.000s FailedScheduling no nodes available to schedule pods
    ");
}

#[test]
fn preemption_marks_deletes_and_waits() {
    let mut harness = Harness::new();
    harness.apply(node("node-1", "2", "4Gi").object());
    harness.apply(pod("low").requests("1500m", "0").on("node-1").object());
    harness.run_until(secs(5));
    harness.apply(pod("high").requests("1", "0").priority(1000).object());
    harness.run_until(secs(10));
    insta::assert_snapshot!(harness.log(), @r"
    +0.002s LeaderElection master-1 became leader
    +5.001s FailedScheduling 0/1 nodes are available: 1 Insufficient cpu.
    +5.001s low DisruptionTarget=True PreemptionByScheduler
    +5.001s high PodScheduled=False Unschedulable nominated node-1
    +5.002s delete low
    +5.003s Preempted Preempted by pod high on node node-1
    +6.003s bind high to node-1
    +6.004s Scheduled Successfully assigned default/high to node-1
    ");
}

#[test]
fn a_refused_binding_releases_the_resources() {
    let mut harness = Harness::new();
    harness.apply(node("node-1", "1", "4Gi").object());
    harness.run_until(secs(1));
    harness.refuse_bindings = 1;
    harness.apply(pod("web").requests("1", "0").object());
    harness.run_until(secs(5));
    insta::assert_snapshot!(harness.log(), @r#"
    +0.002s LeaderElection master-1 became leader
    +1.002s FailedScheduling running Bind plugin "DefaultBinder": Internal error occurred: refused
    +1.002s web PodScheduled=False SchedulerError
    +2.000s bind web to node-1
    +2.001s Scheduled Successfully assigned default/web to node-1
    "#);
}

#[test]
fn volumes_are_bound_before_the_pod() {
    let mut harness = Harness::new();
    harness.apply(node("node-1", "1", "4Gi").object());
    harness.apply(object(
        Kind::StorageClass,
        json!({"metadata": {"name": "disk"}, "provisioner": "example.com/disk",
        "volumeBindingMode": "WaitForFirstConsumer"}),
    ));
    let claim = json!({"metadata": {"name": "data", "namespace": "default", "uid": "c"},
        "spec": {"storageClassName": "disk", "resources": {"requests": {"storage": "1Gi"}}}});
    harness.apply(object(Kind::PersistentVolumeClaim, claim.clone()));
    harness.apply(pod("db").claim("data").object());
    harness.run_until(secs(5));
    let mut bound = claim;
    bound["metadata"]["annotations"] = json!({"pv.kubernetes.io/bind-completed": "yes"});
    bound["spec"]["volumeName"] = json!("pv-1");
    harness.apply(object(Kind::PersistentVolumeClaim, bound));
    harness.run_until(secs(6));
    insta::assert_snapshot!(harness.log(), @r"
    +0.002s LeaderElection master-1 became leader
    +0.002s db nominated node-1
    +0.002s update persistentvolumeclaims/default/data
    +5.001s bind db to node-1
    +5.002s Scheduled Successfully assigned default/db to node-1
    ");
}

#[test]
fn a_burst_of_pods_is_spread_in_time_and_over_nodes() {
    let mut harness = Harness::new();
    for name in ["node-1", "node-2", "node-3"] {
        harness.apply(node(name, "4", "16Gi").object());
    }
    harness.run_until(secs(1));
    for number in 0..6 {
        harness.apply(pod(&format!("web-{number}")).requests("500m", "1Gi").object());
    }
    harness.run_until(secs(2));
    for name in ["node-1", "node-2", "node-3"] {
        assert_eq!(harness.scheduler.snapshot().node(name).unwrap().pods.len(), 2);
    }
    let ends: Vec<_> = harness
        .log()
        .lines()
        .filter(|line| line.contains("bind"))
        .map(|line| line[..7].to_owned())
        .collect();
    assert_eq!(ends, ["+1.001s", "+1.001s", "+1.001s", "+1.001s", "+1.002s", "+1.002s"]);
}

#[test]
fn a_deleted_pod_frees_its_resources() {
    let mut harness = Harness::new();
    harness.apply(node("node-1", "1", "4Gi").object());
    harness.apply(pod("first").requests("1", "0").on("node-1").object());
    harness.apply(pod("second").requests("1", "0").object());
    harness.run_until(secs(5));
    harness.delete(Kind::Pod, "default", "first");
    harness.run_until(secs(6));
    assert!(
        harness.log().ends_with("Successfully assigned default/second to node-1"),
        "{}",
        harness.log()
    );
}
