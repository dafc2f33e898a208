//! Tests of static Pods.

use podlab_model::Kind;
use serde_json::json;

use super::harness::World;

const WEB: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  terminationGracePeriodSeconds: 1\n  containers:\n  - {name: app, image: busybox:1.36, command: [sleep, \"36000\"]}\n";

#[test]
fn a_file_is_a_pod_an_edit_is_another_one_and_without_the_file_it_is_gone() {
    let mut world = World::new();
    world.set_manifest("web.yaml", Some(WEB));
    world.run_for(12);
    let running = world.take_timeline();
    world.set_manifest("web.yaml", Some(&WEB.replace("36000", "9999")));
    world.run_for(20);
    let edited = world.take_timeline();
    assert_eq!(world.pod("web-node-1").spec.containers[0].command.as_ref().unwrap()[1], "9999");
    world.set_manifest("web.yaml", None);
    world.run_for(15);
    insta::assert_snapshot!([running, edited, world.take_timeline()].join("\n---\n"), @r#"
    11.407 status Pending app-ContainerCreating#0
    11.902 status Pending app-ContainerCreating#0
    11.902 Normal Pulled Container image "busybox:1.36" already present on machine and can be accessed by the pod
    11.982 Normal Created Container created
    12.072 Normal Started Container started
    12.447 status Running app+Running#0
    ---
    21.581 Normal Killing Stopping container app
    24.447 removed pods/default/web-node-1
    24.452 status Pending app-ContainerCreating#0
    24.947 status Pending app-ContainerCreating#0
    24.947 Normal Pulled Container image "busybox:1.36" already present on machine and can be accessed by the pod
    25.027 Normal Created Container created
    25.117 Normal Started Container started
    25.447 status Running app+Running#0
    ---
    41.900 Normal Killing Stopping container app
    44.447 removed pods/default/web-node-1
    "#);
}

#[test]
fn a_file_that_is_no_pod_is_passed_over() {
    let mut world = World::new();
    world.set_manifest("bad.yaml", Some("kind: Deployment\n"));
    world.set_manifest("worse.yaml", Some("a: [\n"));
    world.run_for(12);
    assert_eq!(world.take_timeline(), "");
    assert_eq!(world.kubelet.workers().count(), 0);
}

#[test]
fn a_static_pod_that_does_not_fit_makes_others_leave() {
    let mut world = World::new();
    for (name, cpu) in [("small", "500m"), ("large", "1500m")] {
        world.apply(
            Kind::Pod,
            json!({"metadata": {"name": name}, "spec": {"terminationGracePeriodSeconds": 1, "containers": [
                {"name": "app", "image": "busybox:1.36", "command": ["sleep", "36000"], "resources": {"requests": {"cpu": cpu}}}]}}),
        );
    }
    world.run_for(5);
    let hungry = WEB.replace("command:", "resources: {requests: {cpu: \"1\"}}, command:");
    world.set_manifest("web.yaml", Some(&hungry));
    world.run_for(20);
    assert_eq!(world.pod("web-node-1").phase(), "Running");
    assert_eq!(world.pod("small").phase(), "Running", "its going would not have helped");
    let large = &world.pod("large").status;
    assert_eq!(large.expanded().reason.as_deref(), Some("Preempting"));
    assert_eq!(
        large.expanded().message.as_deref(),
        Some("Preempted in order to admit critical pod")
    );
}
