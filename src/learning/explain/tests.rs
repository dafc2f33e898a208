//! What the readers of the trace get from a running cluster.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterSpec, Input, NodePool};
use podlab_engine::trace::Recording;
use podlab_engine::{Seed, SimDuration};
use podlab_machine::Catalogue;

use crate::pod_termination::pod_terminations;
use crate::{CauseDetail, PodTermination, TerminationEvent};

/// The hook of `quick` ends in time, that of `broken` fails, and that of `slow` takes too long.
const POD: &str = "apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 3
  containers:
  - name: quick
    image: busybox:1.36
    command: [sh, -c, 'trap \"exit 0\" TERM; sleep 1000 & wait']
    lifecycle: {preStop: {exec: {command: ['true']}}}
  - name: broken
    image: busybox:1.36
    command: [sh, -c, 'trap \"exit 3\" TERM; sleep 1000 & wait']
    lifecycle: {preStop: {exec: {command: ['false']}}}
  - name: slow
    image: busybox:1.36
    command: [sleep, '1000']
    lifecycle: {preStop: {exec: {command: [sleep, '1000']}}}
";

/// Runs a command, and then the cluster until it has settled.
fn kubectl(cluster: &mut Cluster, invocation: u64, line: &str, stdin: Option<&str>) {
    let stdin = stdin.map(str::to_owned);
    cluster.submit(Input::Kubectl { invocation, line: line.into(), files: Arc::default(), stdin });
    cluster.run_until(cluster.now() + SimDuration::from_secs(30));

    let (code, output) = cluster.outcome_of(invocation).unwrap();
    assert_eq!(code, 0, "kubectl {line}\n{output}");
}

/// A cluster of one node, in which `line` has ended [`POD`].
fn cluster_after(line: &str) -> Cluster {
    let spec = ClusterSpec {
        control_planes: 1,
        control_plane_nodes: false,
        nodes: vec![NodePool { count: 1, ..NodePool::default() }],
        ..ClusterSpec::default()
    };
    let catalogue = Arc::new(Catalogue::built_in().unwrap());
    let mut cluster = Cluster::boot(spec, catalogue, Seed(1), Recording::On).unwrap();
    cluster.run_until(cluster.now() + SimDuration::from_secs(25));

    kubectl(&mut cluster, 1, "apply -f -", Some(POD));
    kubectl(&mut cluster, 2, line, None);
    cluster
}

fn only_termination(cluster: &Cluster) -> PodTermination {
    let mut terminations = pod_terminations(cluster);
    terminations.retain(|termination| &*termination.pod.name == "web");
    assert_eq!(terminations.len(), 1, "{terminations:#?}");
    terminations.remove(0)
}

#[test]
fn a_termination_is_read_from_the_details_of_its_causes() {
    let termination = only_termination(&cluster_after("delete pod web"));
    assert_eq!(&*termination.node, "node-1");

    let mut hooks = Vec::new();
    let mut exits = Vec::new();
    for event in &termination.moments {
        match &event.what {
            TerminationEvent::Stopping { container, message, deadline } => {
                assert_eq!(**message, format!("Stopping container {container} (grace 3s)"));
                assert_eq!(*deadline, Some(event.at + SimDuration::from_secs(3)));
            }
            TerminationEvent::PreStopEnded(container, how) => hooks.push((&**container, *how)),
            TerminationEvent::Exited { code, reason, .. } => exits.push((*code, *reason)),
            _ => {}
        }
    }

    assert_eq!(
        hooks,
        [("quick", "preStop ended"), ("broken", "preStop failed"), ("slow", "preStop cut short")]
    );
    assert_eq!(exits, [(0, "Completed"), (3, "Error"), (137, "Error")]);
    assert_eq!(termination.moments[0].what, TerminationEvent::Deleted { by: "kubectl".into() });
    assert_eq!(termination.moments.last().unwrap().what, TerminationEvent::RemovedFromApi);
}

#[test]
fn the_verb_and_the_text_of_a_cause_come_from_its_detail() {
    let cluster = cluster_after("delete pod web");
    let trace = cluster.trace();

    let mut seen = Vec::new();
    for (id, cause) in trace.iter() {
        let Some(detail) = trace.detail::<CauseDetail>(id) else {
            assert!(cause.verb != "update" || !cause.object.starts_with("leases/"), "{cause:?}");
            continue;
        };
        assert_eq!((cause.verb, &*cause.text), (detail.verb(), &*detail.to_string()));
        seen.push(format!("{}: {}", cause.verb, cause.text));
    }

    for expected in [
        "update: ",
        "bind: to node-1",
        "delete: ",
        "run preStop: the grace period runs meanwhile",
        "preStop cut short: not over after 3s of grace; going on",
        "container exited: exit code 137 (Error)",
        "remove from API: everything has stopped",
    ] {
        assert!(seen.iter().any(|line| line == expected), "{expected:?} is not in {seen:#?}");
    }
}

#[test]
fn an_eviction_is_one_termination_until_the_pod_is_removed() {
    let termination = only_termination(&cluster_after("drain node-1 --force --ignore-daemonsets"));

    assert_eq!(termination.moments[0].what, TerminationEvent::Deleted { by: "kubectl".into() });
    assert_eq!(termination.moments.last().unwrap().what, TerminationEvent::RemovedFromApi);
}
