//! Tests of owner references: adoption of orphans, custom resources as owners, and disruption
//! budgets for owners without a scale.

use crate::harness::{
    apply_ok, assert_no_failing_controllers, assert_output, kubectl, kubectl_with_stdin,
    settled_cluster, wait,
};

const DATABASE: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: nginx}]}}
";

const AGENT: &str = "apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: nginx}]}}
";

/// Orphaned Pods keep running and are adopted by a recreated owner.
fn assert_orphans_adopted(manifest: &str, kind: &str, name: &str, pods: usize) {
    let mut cluster = settled_cluster(manifest);
    let list_owners = "get pods --no-headers -o custom-columns=A:.metadata.uid,B:.metadata.ownerReferences[0].kind";
    let uids = |text: &str| text.lines().map(|line| line[..36].to_owned()).collect::<Vec<_>>();
    let before = kubectl(&mut cluster, list_owners);
    assert_eq!(uids(&before).len(), pods, "{before}");
    assert_output(&mut cluster, &format!("delete {kind} {name} --cascade=orphan"), &["deleted"]);
    wait(&mut cluster, 10);
    let orphaned = kubectl(&mut cluster, list_owners);
    assert!(!orphaned.contains("Set"), "{orphaned}");
    apply_ok(&mut cluster, manifest);
    wait(&mut cluster, 20);
    let after = kubectl(&mut cluster, list_owners);
    assert_eq!(before, after, "the same Pods with an owner of the same kind");
    let revisions = kubectl(&mut cluster, "get controllerrevisions --no-headers");
    assert_eq!(revisions.lines().count(), 1, "{revisions}");
    assert!(!revisions.contains("<none>"), "{revisions}");
    assert_no_failing_controllers(&cluster);
}

#[test]
fn a_stateful_set_adopts_what_the_one_before_it_left() {
    assert_orphans_adopted(DATABASE, "sts", "db", 2);
}

#[test]
fn a_daemon_set_adopts_what_the_one_before_it_left() {
    assert_orphans_adopted(AGENT, "ds", "agent", 3);
}

#[test]
fn a_claim_that_was_taken_from_a_waiting_pod_comes_back() {
    let mut cluster = settled_cluster(
        "apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {nodeSelector: {disk: none}, containers: [{name: db, image: nginx}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
",
    );
    let uid = |cluster: &mut _| kubectl(cluster, "get pvc data-db-0 -o jsonpath={.metadata.uid}");
    let before = uid(&mut cluster);
    assert_output(&mut cluster, "delete pvc data-db-0 --wait=false", &["deleted"]);
    // The next sync of the StatefulSet recreates the claim.
    assert_output(&mut cluster, "label pod db-0 touched=yes", &["labeled"]);
    wait(&mut cluster, 10);
    let after = uid(&mut cluster);
    assert!(after.len() == 36 && after != before, "{before} {after}");
}

const CRONTAB: &str = "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: crontabs.stable.example.com}
spec:
  group: stable.example.com
  scope: Namespaced
  names: {plural: crontabs, singular: crontab, kind: CronTab}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, properties: {replicas: {type: integer}}}
          status: {type: object, properties: {replicas: {type: integer}, selector: {type: string}}}
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}
";

/// A CronTab that owns a ConfigMap and a Pod.
fn cluster_with_custom_owner() -> podlab_cluster::Cluster {
    let mut cluster = settled_cluster(CRONTAB);
    let tab = "apiVersion: stable.example.com/v1
kind: CronTab
metadata: {name: tab}
spec: {replicas: 4}
";
    apply_ok(&mut cluster, tab);
    let uid = kubectl(&mut cluster, "get crontab tab -o jsonpath={.metadata.uid}");
    let owners = format!(
        "ownerReferences: [{{apiVersion: stable.example.com/v1, kind: CronTab, name: tab, uid: {uid}, controller: true, \
         blockOwnerDeletion: true}}]"
    );
    let owned = format!(
        "apiVersion: v1
kind: ConfigMap
metadata: {{name: of-tab, {owners}}}
---
apiVersion: v1
kind: Pod
metadata: {{name: of-tab, labels: {{app: tab}}, {owners}}}
spec: {{terminationGracePeriodSeconds: 1, containers: [{{name: a, image: nginx}}]}}
"
    );
    let applied = kubectl_with_stdin(&mut cluster, "apply -f -", Some(&owned));
    assert_eq!(applied.lines().count(), 2, "{applied}");
    wait(&mut cluster, 20);
    assert_output(&mut cluster, "get configmaps", &["of-tab"]);
    cluster
}

#[test]
fn what_an_object_of_a_declared_kind_owns_goes_with_it() {
    let mut cluster = cluster_with_custom_owner();
    assert_output(&mut cluster, "delete crontab tab", &["deleted"]);
    wait(&mut cluster, 10);
    assert_output(&mut cluster, "get pods", &["No resources found"]);
    let left = kubectl(&mut cluster, "get configmaps");
    assert!(!left.contains("of-tab"), "{left}");
    assert_no_failing_controllers(&cluster);
}

#[test]
fn what_an_object_of_a_declared_kind_owns_goes_before_it() {
    let mut cluster = cluster_with_custom_owner();
    assert_output(&mut cluster, "delete crontab tab --cascade=foreground", &["deleted"]);
    wait(&mut cluster, 10);
    assert_output(&mut cluster, "get pods", &["No resources found"]);
    assert_output(&mut cluster, "get crontabs", &["No resources found"]);
    assert_no_failing_controllers(&cluster);
}

#[test]
fn a_budget_asks_for_the_scale_of_a_declared_kind() {
    let mut cluster = cluster_with_custom_owner();
    let budget = "apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: tab}
spec: {minAvailable: 50%, selector: {matchLabels: {app: tab}}}
";
    apply_ok(&mut cluster, budget);
    wait(&mut cluster, 5);
    let jsonpath = "get pdb tab -o jsonpath={.status.expectedPods}/{.status.desiredHealthy}/{.status.currentHealthy}";
    assert_output(&mut cluster, jsonpath, &["4/2/1"]);
}

#[test]
fn a_budget_over_a_daemon_set_says_that_it_cannot_count() {
    let mut cluster = settled_cluster(&format!(
        "{AGENT}---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{name: agent}}
spec: {{maxUnavailable: 1, selector: {{matchLabels: {{app: agent}}}}}}
"
    ));
    assert_output(
        &mut cluster,
        "describe pdb agent",
        &[
            "CalculateExpectedPodCountFailed",
            "Failed to calculate the number of expected pods: daemonsets.apps does not implement the scale subresource",
        ],
    );
    let condition =
        "get pdb agent -o jsonpath={.status.conditions[0].reason}/{.status.conditions[0].message}";
    assert_output(
        &mut cluster,
        condition,
        &["SyncFailed/daemonsets.apps does not implement the scale subresource"],
    );
    assert_output(
        &mut cluster,
        "drain node-1 --ignore-daemonsets=false --timeout=10s",
        &["cannot delete DaemonSet-managed Pods"],
    );
}

#[test]
fn a_budget_over_pods_of_nobody_warns() {
    let mut cluster = settled_cluster(
        "apiVersion: v1
kind: Pod
metadata: {name: alone, labels: {app: alone}}
spec: {containers: [{name: a, image: nginx}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: alone}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: alone}}}
",
    );
    assert_output(
        &mut cluster,
        "describe pdb alone",
        &[
            "UnmanagedPods",
            "(selector: &LabelSelector{MatchLabels:map[string]string{app: alone,},MatchExpressions:[]LabelSelectorRequirement{},}) \
             were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly",
        ],
    );
}
