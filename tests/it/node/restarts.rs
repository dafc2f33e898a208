//! Tests of container restart back-off and restart rules.

use podlab_model::Kind;
use serde_json::json;

use super::harness::World;

/// The seconds at which the container was started, counted from its first start.
fn starts(world: &mut World, seconds: u64) -> Vec<u64> {
    let mut seen = Vec::new();
    for _ in 0..seconds {
        world.run_for(1);
        let status = &world.pod("bad").container_statuses()[0];
        let ended = status.state.as_ref().and_then(|state| state.terminated.as_ref());
        let ended = ended.or(status.last_state.as_ref().and_then(|last| last.terminated.as_ref()));
        let Some(started) = ended.and_then(|ended| ended.started_at.as_ref()) else { continue };
        let at = u64::try_from(started.0.as_second()).unwrap();
        if seen.last() != Some(&at) {
            seen.push(at);
        }
    }
    let first = seen[0];
    seen.into_iter().map(|at| at - first).collect()
}

fn crashing_pod() -> serde_json::Value {
    json!({"metadata": {"name": "bad"}, "spec": {"containers": [
        {"name": "bad", "image": "busybox:1.36", "command": ["false"]}]}})
}

#[test]
fn restarts_wait_10_20_40_80_160_and_then_300_seconds() {
    let mut world = World::new();
    world.apply(Kind::Pod, crashing_pod());
    // The first restart is immediate; each of the others follows the end of the one before.
    let starts = starts(&mut world, 1_300);
    let waits: Vec<u64> = starts.windows(2).map(|pair| pair[1] - pair[0]).collect();
    insta::assert_snapshot!(format!("{waits:?}"), @"[1, 10, 20, 41, 80, 160, 300, 300, 300]");
}

#[test]
fn a_node_may_let_them_wait_for_less() {
    let mut world = World::with_config("crashLoopBackOff: {maxContainerRestartPeriod: 15s}\n");
    world.apply(Kind::Pod, crashing_pod());
    let starts = starts(&mut world, 60);
    let waits: Vec<u64> = starts.windows(2).map(|pair| pair[1] - pair[0]).collect();
    insta::assert_snapshot!(format!("{waits:?}"), @"[1, 10, 15, 16, 15]");
}

#[test]
fn the_end_of_one_container_restarts_all_when_its_rule_says_so() {
    let mut world = World::new();
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "team"}, "spec": {"restartPolicy": "Never",
        "initContainers": [{"name": "prep", "image": "busybox:1.36", "command": ["true"]}],
        "containers": [
            {"name": "leader", "image": "busybox:1.36", "restartPolicy": "Never",
             "command": ["sh", "-c", "test -e /data/second && exec sleep 3600; touch /data/second; sleep 3; exit 42"],
             "volumeMounts": [{"name": "data", "mountPath": "/data"}],
             "restartPolicyRules": [{"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [42]}}]},
            {"name": "worker", "image": "busybox:1.36", "command": ["sleep", "3600"]}],
        "volumes": [{"name": "data", "emptyDir": {}}]}}),
    );
    world.run_for(20);
    insta::assert_snapshot!(world.take_timeline(), @r#"
    6.005 status Pending prep-PodInitializing#0 leader-PodInitializing#0 worker-PodInitializing#0
    6.805 status Pending prep-PodInitializing#0 leader-PodInitializing#0 worker-PodInitializing#0
    6.805 Normal Pulled Container image "busybox:1.36" already present on machine and can be accessed by the pod
    6.885 Normal Created Container created
    6.975 Normal Started Container started
    7.447 status Pending prep+Completed(0)#0 leader-PodInitializing#0 worker-PodInitializing#0
    7.447 Normal Pulled Container image "busybox:1.36" already present on machine and can be accessed by the pod
    7.527 Normal Created Container created
    7.617 Normal Started Container started
    7.617 Normal Pulled Container image "busybox:1.36" already present on machine and can be accessed by the pod
    7.697 Normal Created Container created
    7.787 Normal Started Container started
    8.447 status Running prep+Completed(0)#0 leader+Running#0 worker+Running#0
    11.447 status Running prep+Completed(0)#0 leader-Error(42)#0 worker+Running#0
    11.447 Normal Killing killing
    14.447 status Running prep+Completed(0)#1 leader-RestartingAllContainers#0 worker-RestartingAllContainers#0
    15.447 status Running prep+Completed(0)#1 leader+Running#1 worker+Running#1
    "#);
    let pod = world.pod("team");
    let ends: Vec<String> = pod
        .container_statuses()
        .iter()
        .map(|status| {
            let last = status.last_state.clone().unwrap_or_default().terminated.unwrap();
            format!(
                "{} {} {} {}",
                status.name,
                status.restart_count,
                last.reason.unwrap(),
                last.exit_code
            )
        })
        .collect();
    assert_eq!(
        ends,
        ["leader 1 RestartingAllContainers 137", "worker 1 RestartingAllContainers 137"]
    );
}
