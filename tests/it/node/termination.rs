//! Tests of Pod termination and status reporting, as observed on a real kubelet.

use podlab_model::Kind;
use podlab_model::core::PodStatus;
use serde_json::{Value, json};

use super::harness::World;

fn status(world: &World, name: &str) -> PodStatus {
    world.pod(name).status.to_api().into_owned()
}

#[test]
fn a_pod_has_ended_when_nothing_of_it_runs_any_more() {
    let mut world = World::new();
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "once"}, "spec": {"restartPolicy": "Never", "containers": [
        {"name": "app", "image": "busybox:1.36", "command": ["sh", "-c", "sleep 2; exit 3"]}]}}),
    );
    world.run_for(10);
    insta::assert_snapshot!(world.take_timeline(), @r#"
    6.005 status Pending app-ContainerCreating#0
    6.505 status Pending app-ContainerCreating#0
    6.505 Normal Pulled Container image "busybox:1.36" already present on machine and can be accessed by the pod
    6.585 Normal Created Container created
    6.675 Normal Started Container started
    7.447 status Running app+Running#0
    9.447 status Running app-Error(3)#0
    10.697 status Failed app-Error(3)#0
    "#);
}

#[test]
fn a_pod_that_is_deleted_before_it_began_takes_two_looks_at_the_runtime() {
    let mut world = World::new();
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "stray"}, "spec": {"containers": [
        {"name": "app", "image": "busybox:1.36", "command": ["sleep", "600"]}]}}),
    );
    world.delete("stray", None);
    world.run_for(5);
    insta::assert_snapshot!(world.take_timeline(), @r"
    6.000 delete
    6.005 status Pending app-ContainerCreating#0
    7.447 status Failed app-ContainerStatusUnknown(137)#0
    7.452 removed pods/default/stray
    ");
}

#[test]
fn a_pod_that_is_deleted_while_its_image_is_pulled_is_gone_two_looks_later() {
    let mut world = World::new();
    let container = json!({"name": "app", "image": "nginx"});
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "web"}, "spec": {"containers": [container]}}),
    );
    world.run_for(1);
    world.timeline.clear();
    world.delete("web", None);
    world.run_for(5);
    insta::assert_snapshot!(world.take_timeline(), @r"
    7.000 delete
    7.697 status Pending app-ContainerCreating#0
    8.447 status Failed app-ContainerStatusUnknown(137)#0
    8.452 removed pods/default/web
    ");
}

#[test]
fn containers_are_told_of_by_name_and_with_their_mounts() {
    let mut world = World::new();
    let container = |name: &str| {
        json!({"name": name, "image": "busybox:1.36", "command": ["sleep", "600"],
            "volumeMounts": [{"name": "v", "mountPath": "/v", "readOnly": true}]})
    };
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "two"}, "spec": {"volumes": [{"name": "v", "emptyDir": {}}],
        "containers": [container("web"), container("agent")]}}),
    );
    world.run_for(5);
    let containers = status(&world, "two").container_statuses.unwrap();
    assert_eq!(
        containers.iter().map(|one| one.name.as_str()).collect::<Vec<_>>(),
        ["agent", "web"]
    );
    let mounts: Value = serde_json::to_value(&containers[0].volume_mounts).unwrap();
    assert_eq!(
        mounts,
        json!([{"mountPath": "/v", "name": "v", "readOnly": true, "recursiveReadOnly": "Disabled"}])
    );
}

#[test]
fn a_post_start_hook_that_fails_says_how() {
    let mut world = World::new();
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "post", "uid": "u"}, "spec": {"terminationGracePeriodSeconds": 1,
        "containers": [{"name": "app", "image": "busybox:1.36", "command": ["sleep", "600"],
            "lifecycle": {"postStart": {"exec": {"command": ["sh", "-c", "echo from the hook; exit 7"]}}}}]}}),
    );
    let waiting = |world: &World| {
        let containers = status(world, "post").container_statuses.unwrap_or_default();
        containers.first().and_then(|one| one.state.clone()?.waiting?.message).unwrap_or_default()
    };
    while waiting(&world).is_empty() && world.now.as_secs() < 30 {
        world.run_for_millis(50);
    }
    insta::assert_snapshot!(waiting(&world), @r#"
    Exec lifecycle hook ([sh -c echo from the hook; exit 7]) for Container "app" in Pod "post_default(uid-post)" failed - error: command 'sh -c echo from the hook; exit 7' exited with 7: , message: "from the hook\n"
    "#);
}

#[test]
fn a_node_refuses_what_would_change_it_for_others() {
    let mut world = World::new();
    world.apply(Kind::Pod, json!({"metadata": {"name": "tuned"}, "spec": {
        "securityContext": {"sysctls": [{"name": "net.ipv4.tcp_syncookies", "value": "1"}, {"name": "kernel.msgmax", "value": "9"}]},
        "containers": [{"name": "app", "image": "busybox:1.36"}]}}));
    world.run_for(2);
    insta::assert_snapshot!(world.take_timeline(), @r#"
    6.005 Warning SysctlForbidden forbidden sysctl: "kernel.msgmax" not allowlisted
    6.005 status Failed
    "#);
}
