//! `fastStart` reaches the cluster that the ordinary start reaches.

use std::collections::{BTreeMap, BTreeSet};

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_model::core::Event;
use podlab_model::node::NodeExt;
use podlab_model::{Kind, Meta, Object, Pod};
use podlab_scenario::Scenario;
use podlab_session::bench;
use serde_json::json;

use crate::harness::{each_lesson, kubectl, kubectl_ok, lesson_start, slow};

fn settled(scenario: &Scenario, is_fast: bool) -> Cluster {
    let mut scenario = scenario.clone();
    scenario.edit(|spec| spec.fast_start = is_fast);
    let mut cluster = scenario.boot(1).unwrap();
    assert_eq!(scenario.settle(&mut cluster), None);
    cluster
}

/// An object without what chance and timing decide: generated names, UIDs, addresses, times, and
/// which Pod has which node.
fn essence(cluster: &Cluster, object: &Object) -> String {
    let name = match object.kind() {
        Kind::IPAddress | Kind::PersistentVolume | Kind::VolumeAttachment => "",
        Kind::EndpointSlice => {
            object.meta().label("kubernetes.io/service-name").unwrap_or(object.name())
        }
        _ => object.meta().generate_name.as_deref().unwrap_or(object.name()),
    };
    let value = object.to_value();
    let state = match object {
        Object::Pod(pod) => {
            let machine = cluster.node(pod.node_name()).map(|node| &node.machine);
            let has_sandbox = machine
                .map(|machine| machine.sandboxes().any(|one| *one.config.name == *object.name()));
            let restarts = pod.container_statuses().iter().any(|status| status.restart_count > 0);
            json!([
                pod.phase(),
                restarts || pod.is_ready(),
                has_sandbox,
                pod.ip().is_empty(),
                pod.spec
            ])
        }
        Object::Node(node) => {
            let taints: Vec<_> = node.taints().iter().map(|taint| &taint.key).collect();
            let meta = &node.metadata;
            let has_range = value["spec"]["podCIDR"].is_string();
            json!([
                node.is_ready(),
                taints,
                meta.labels,
                meta.annotations,
                has_range,
                value["status"]["allocatable"]
            ])
        }
        Object::Deployment(_)
        | Object::ReplicaSet(_)
        | Object::StatefulSet(_)
        | Object::DaemonSet(_) => {
            json!([
                value["status"]["replicas"],
                value["status"]["observedGeneration"],
                value["spec"]
            ])
        }
        _ => json!([value["status"]["phase"], value["endpoints"].as_array().map(Vec::len)]),
    };
    format!(
        "{} {}/{name} of {} owners: {state}",
        object.kind().name(),
        object.namespace(),
        object.meta().owners().len()
    )
}

#[each_lesson(slow)]
fn settles_the_same(lesson: &str) {
    let start = lesson_start(lesson);
    let other = settled(start.scenario(), !start.scenario().spec().fast_start);

    let mut surplus = BTreeMap::<_, i32>::new();
    for (cluster, sign) in [(start.cluster(), -1), (&other, 1)] {
        let kinds = Kind::all().filter(|kind| *kind != Kind::Event);
        for object in kinds.flat_map(|kind| cluster.objects(kind)) {
            *surplus.entry(essence(cluster, &object)).or_default() += sign;
        }
    }

    let mut differences = String::new();
    for (text, count) in surplus {
        if count != 0 {
            differences += &format!("{count:+} {text:.130}\n");
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn a_lesson_with_deployments_and_one_with_volumes_settle_the_same() {
    settles_the_same("drain");
    settles_the_same("disk-elsewhere");
}

#[slow]
#[test]
fn the_nodes_of_a_fast_start_have_the_ranges_and_annotations_of_an_ordinary_one() {
    // Above a hundred nodes the TTL is no longer 0.
    let scenario = bench::scenario(120, 1, 0).unwrap();
    let ordinary = settled(&scenario, false);
    let fast = settled(&scenario, true);
    let values = |cluster: &Cluster, field: &str| {
        let output = kubectl(
            &mut cluster.clone(),
            &format!("get nodes --no-headers -o 'custom-columns=F:{field}'"),
        );
        output.lines().map(str::to_owned).collect::<BTreeSet<_>>()
    };
    assert_eq!(values(&fast, ".spec.podCIDR").len(), 120);
    for field in [".spec.podCIDRs", ".metadata.annotations", ".spec.taints"] {
        assert_eq!(values(&fast, field), values(&ordinary, field));
    }
}

#[test]
fn a_node_of_a_fast_start_is_written_only_to_register_it() {
    let cluster = settled(&bench::scenario(120, 1, 0).unwrap(), true);
    let nodes = podlab_etcd::KeyRange::prefix("/registry/minions/");
    let versions: Vec<_> =
        cluster.store().unwrap().iter(&nodes).map(|entry| entry.version).collect();
    assert_eq!(versions, [1; 120]);
}

#[test]
fn a_node_of_a_fast_start_has_reported_its_images() {
    let mut cluster = settled(&bench::scenario(8, 1, 8).unwrap(), true);
    let images =
        kubectl(&mut cluster, "get nodes -o 'jsonpath={.items[*].status.images[*].names[*]}'");
    assert_eq!(images.matches("registry.k8s.io/pause:3.10").count(), 8, "{images}");
}

#[test]
fn a_fast_start_keeps_warnings_and_ends_when_the_learner_arrives() {
    // The node has room for forty.
    let mut cluster = settled(&bench::scenario(1, 1, 41).unwrap(), true);
    assert_eq!(cluster.count(Pod::is_ready), 40);
    let reasons: Vec<_> =
        cluster.all::<Event>().iter().filter_map(|event| event.reason.clone()).collect();
    assert!(
        !reasons.is_empty() && reasons.iter().all(|reason| reason == "FailedScheduling"),
        "{reasons:?}"
    );
    let why = podlab_explain::why::why(&cluster, &cluster.objects(Kind::Pod)[0].key());
    assert_eq!(
        why.chain[0].sentence(),
        "podlab set up the cluster with fastStart, which records no causes"
    );

    kubectl_ok(&mut cluster, "run late --image=nginx");
    cluster.run_until(cluster.now() + SimDuration::from_millis(200));
    assert!(kubectl(&mut cluster, "get pod late").contains("ContainerCreating"));
    assert!(kubectl(&mut cluster, "describe pod late").contains("Successfully assigned"));
}
