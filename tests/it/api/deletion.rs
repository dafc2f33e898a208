//! Deletion edge cases of namespaces, PriorityClasses and Jobs.

use crate::harness::{
    apply_ok, assert_no_failing_controllers, assert_output, kubectl, kubectl_with_stdin,
    settled_cluster, wait,
};

/// The message of a condition of the namespace `shop`.
fn condition_message(cluster: &mut podlab_cluster::Cluster, condition: &str) -> String {
    let path = format!("{{.status.conditions[?(@.type=='{condition}')].message}}");
    kubectl(cluster, &format!("get ns shop -o jsonpath=\"{path}\""))
}

#[test]
fn a_namespace_says_what_keeps_it() {
    let mut cluster = settled_cluster(
        "apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: held, namespace: shop, finalizers: [example.com/hold]}
---
apiVersion: v1
kind: Pod
metadata: {name: slow, namespace: shop}
spec:
  terminationGracePeriodSeconds: 20
  containers: [{name: a, image: busybox, command: [sleep, '1000']}]
",
    );
    assert_output(&mut cluster, "delete ns shop --wait=false", &["deleted"]);
    assert_output(&mut cluster, "get ns shop", &["Terminating"]);
    let refused = kubectl(&mut cluster, "create configmap more -n shop");
    assert!(
        refused.contains(
            "unable to create new content in namespace shop because it is being terminated"
        ),
        "{refused}"
    );
    wait(&mut cluster, 60);
    // The Pod's grace period is over; only the ConfigMap with a finalizer remains.
    assert_eq!(
        condition_message(&mut cluster, "NamespaceContentRemaining"),
        "Some resources are remaining: configmaps. has 1 resource instances"
    );
    assert_eq!(
        condition_message(&mut cluster, "NamespaceFinalizersRemaining"),
        "Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances"
    );
    let patch = "patch cm held -n shop --type=merge -p '{\"metadata\":{\"finalizers\":null}}'";
    assert_output(&mut cluster, patch, &["patched"]);
    wait(&mut cluster, 30);
    assert_output(&mut cluster, "get ns shop", &["not found"]);
    assert_no_failing_controllers(&cluster);
}

#[test]
fn a_group_that_nobody_serves_keeps_every_namespace() {
    let mut cluster = settled_cluster(
        "apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec:
  group: metrics.k8s.io
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: {name: metrics-server, namespace: kube-system}
",
    );
    assert_output(&mut cluster, "delete ns shop --wait=false", &["deleted"]);
    wait(&mut cluster, 60);
    assert_eq!(
        condition_message(&mut cluster, "NamespaceDeletionDiscoveryFailure"),
        "Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: \
         metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1"
    );
    assert_eq!(
        condition_message(&mut cluster, "NamespaceContentRemaining"),
        "All content successfully removed"
    );
    assert_output(&mut cluster, "delete apiservice v1beta1.metrics.k8s.io", &["deleted"]);
    wait(&mut cluster, 90);
    assert_output(&mut cluster, "get ns shop", &["not found"]);
    assert_no_failing_controllers(&cluster);
}

#[test]
fn pods_keep_the_priority_of_a_class_that_was_deleted() {
    let pod = |name: &str| {
        format!(
            "apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec: {{priorityClassName: gold, containers: [{{name: a, image: nginx}}]}}
"
        )
    };
    let mut cluster = settled_cluster(
        "apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: gold}
value: 1000
",
    );
    apply_ok(&mut cluster, &pod("early"));
    wait(&mut cluster, 10);
    assert_output(&mut cluster, "delete priorityclass gold", &["deleted"]);
    assert_output(
        &mut cluster,
        "get pod early -o jsonpath={.spec.priority}/{.spec.priorityClassName}/{.status.phase}",
        &["1000/gold/Running"],
    );
    let late = kubectl_with_stdin(&mut cluster, "apply -f -", Some(&pod("late")));
    assert!(
        late.contains("pods \"late\" is forbidden: no PriorityClass with name gold was found"),
        "{late}"
    );
    assert_output(
        &mut cluster,
        "delete priorityclass system-node-critical",
        &["forbidden: this is a system priority class and cannot be deleted"],
    );
}

#[test]
fn a_job_that_is_managed_elsewhere_is_left_alone() {
    let mut cluster = settled_cluster(
        "apiVersion: batch/v1
kind: Job
metadata: {name: theirs}
spec:
  managedBy: example.com/queue
  template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, 'exit 0']}]}}
",
    );
    assert_output(&mut cluster, "get pods", &["No resources found"]);
    assert_output(&mut cluster, "get job theirs -o jsonpath={.status}", &["{}"]);
}

#[test]
fn an_indexed_job_that_shrinks_gives_up_the_indexes_it_has_lost() {
    let mut cluster = settled_cluster(
        "apiVersion: batch/v1
kind: Job
metadata: {name: shards}
spec:
  completions: 4
  parallelism: 4
  completionMode: Indexed
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
      - {name: a, image: busybox, command: [sh, -c, 'test $JOB_COMPLETION_INDEX = 3 && exit 0; exec sleep 1000']}
",
    );
    assert_output(
        &mut cluster,
        "get job shards -o jsonpath={.status.completedIndexes}/{.status.active}",
        &["3/3"],
    );
    let patch = "patch job shards -p '{\"spec\":{\"completions\":2,\"parallelism\":2}}'";
    assert_output(&mut cluster, patch, &["patched"]);
    wait(&mut cluster, 30);
    assert_output(
        &mut cluster,
        "get job shards -o jsonpath={.status.completedIndexes}/{.status.succeeded}/{.status.active}",
        &["//2"],
    );
    let left = kubectl(&mut cluster, "get pods --no-headers");
    let running: Vec<_> = left.lines().filter(|line| line.contains("Running")).collect();
    assert!(
        running.len() == 2
            && running[0].starts_with("shards-0-")
            && running[1].starts_with("shards-1-"),
        "{left}"
    );
}
