//! Tests of Pods stuck in Terminating because the CNI plugin fails to tear down their network.

use podlab_kubelet::NodeNetwork;
use podlab_model::Kind;
use serde_json::json;

use super::harness::World;

#[test]
fn a_pod_stays_until_its_network_can_be_taken_away() {
    let mut world = World::new();
    let mut pod = json!({"metadata": {"name": "web"}, "spec": {"terminationGracePeriodSeconds": 1, "containers": [
        {"name": "app", "image": "busybox:1.36", "command": ["sleep", "3600"]}]}});
    world.apply(Kind::Pod, pod.clone());
    pod["metadata"]["name"] = "fat".into();
    pod["spec"]["containers"][0]["resources"] = json!({"limits": {"ephemeral-storage": "1Mi"}});
    pod["spec"]["containers"][0]["command"] =
        json!(["sh", "-c", "sleep 8; dd if=/dev/zero of=/big bs=1M count=2; sleep 3600"]);
    world.apply(Kind::Pod, pod);
    world.run_for(5);
    let broken = "plugin type=\"calico\" failed (add): stat /var/lib/calico/nodename: no such file or directory";
    world.set_network(NodeNetwork {
        plugin: "calico",
        error: Some(broken.into()),
        ..NodeNetwork::default()
    });
    world.take_timeline();
    world.delete("web", None);
    world.run_for(40);
    world.set_network(NodeNetwork { plugin: "calico", ..NodeNetwork::default() });
    world.run_for(20);
    insta::assert_snapshot!(world.take_timeline(), @r#"
    11.000 delete
    11.005 Normal Killing Stopping container app
    13.255 Warning FailedKillPod error killing pod: failed to "KillPodSandbox" for "uid-web" with KillPodSandboxError: "rpc error: code = Unknown desc = failed to destroy network for sandbox \"8b020fe23caf2d85547c5da90871a223e396f661fa196cf6ae602bbb576cea52\": plugin type=\"calico\" failed (delete): stat /var/lib/calico/nodename: no such file or directory"
    21.642 Warning Evicted Pod ephemeral local storage usage exceeds the total limit of containers 1Mi. 
    21.642 status Running app+Running#0
    21.642 Normal Killing Stopping container app
    23.892 Warning FailedKillPod error killing pod: failed to "KillPodSandbox" for "uid-fat" with KillPodSandboxError: "rpc error: code = Unknown desc = failed to destroy network for sandbox \"12c8fe4779ba46825efa51f322d044d95bcce697b4429fbb87972f9d3fab4397\": plugin type=\"calico\" failed (delete): stat /var/lib/calico/nodename: no such file or directory"
    31.642 Warning ExceededGracePeriod Container runtime did not kill the pod within specified grace period.
    59.924 status Failed app-Error(137)#0
    60.447 removed pods/default/web
    60.969 status Failed app-Error(137)#0
    "#);
}
