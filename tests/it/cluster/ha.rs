//! Control-plane nodes fail and recover.

use podlab_cluster::{Cluster, Fault, Input};
use podlab_engine::{SimDuration, SimTime};
use podlab_network::LoadSpec;

use crate::harness::{booted, kubectl, kubectl_ok, wait};

/// Starts an in-cluster client that sends 20 requests per second to the Service `web`.
fn start_load(cluster: &mut Cluster) {
    let load = cluster.add_load(LoadSpec {
        name: "visitors".into(),
        host: "web.default".into(),
        port: 80,
        path: "/".into(),
        rate: 20,
        timeout: SimDuration::from_secs(2),
        namespace: "default".into(),
        stand: podlab_network::LoadSource::Node("node-1".into()),
        ..LoadSpec::default()
    });
    cluster.submit(Input::StartLoad { load });
}

fn count_running(text: &str) -> usize {
    text.lines().filter(|line| line.contains("1/1") && line.contains("Running")).count()
}

#[test]
fn two_of_three_masters_are_enough_and_one_is_not() {
    let mut cluster = booted(3, 2, 25);
    kubectl_ok(&mut cluster, "create deployment web --image=nginx --replicas=2");
    kubectl_ok(&mut cluster, "expose deployment web --port=80");
    wait(&mut cluster, 20);
    assert_eq!(count_running(&kubectl(&mut cluster, "get pods")), 2);
    start_load(&mut cluster);

    cluster.submit(Input::Fault(Fault::NodeDown { node: "master-1".into() }));
    wait(&mut cluster, 30);
    let leases = kubectl(&mut cluster, "get lease -n kube-system");
    assert!(!leases.contains("master-1_"), "the survivors have taken over:\n{leases}");
    kubectl_ok(&mut cluster, "scale deployment web --replicas=3");
    wait(&mut cluster, 20);
    assert_eq!(count_running(&kubectl(&mut cluster, "get pods")), 3);

    cluster.submit(Input::Fault(Fault::NodeDown { node: "master-2".into() }));
    wait(&mut cluster, 20);
    let lost_at = cluster.now();
    let refused = kubectl(&mut cluster, "create configmap x --from-literal=a=b");
    assert_eq!(refused, "error: failed to create configmap: etcdserver: request timed out\n");
    assert_eq!(
        kubectl(&mut cluster, "get pods"),
        "Error from server: etcdserver: request timed out\n"
    );
    wait(&mut cluster, 30);
    let meanwhile = cluster.loads()[0].since(lost_at);
    assert!(
        meanwhile.total() > 500 && meanwhile.lost() == 0,
        "Pods answer without a control plane: {meanwhile:?}"
    );

    cluster.submit(Input::Fault(Fault::NodeUp { node: "master-1".into() }));
    wait(&mut cluster, 60);
    assert_eq!(
        kubectl(&mut cluster, "create configmap x --from-literal=a=b"),
        "configmap/x created\n"
    );
    kubectl_ok(&mut cluster, "scale deployment web --replicas=4");
    wait(&mut cluster, 40);
    assert_eq!(count_running(&kubectl(&mut cluster, "get pods")), 4);
}

#[test]
fn delete_does_not_wait_for_an_object_that_a_controller_has_made_again() {
    let mut cluster = booted(1, 1, 25);
    kubectl_ok(&mut cluster, "create service clusterip web --tcp=80");
    kubectl_ok(&mut cluster, "create service clusterip api --tcp=80");
    cluster.run_until(SimTime::from_secs(30));
    let output = kubectl(&mut cluster, "delete endpoints web api --timeout=3s");
    assert!(output.contains("\"web\" deleted") && !output.contains("timed out"), "{output}");
}
