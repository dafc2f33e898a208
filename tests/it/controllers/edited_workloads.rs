//! Deployments, ReplicaSets, StatefulSets and DaemonSets whose objects are edited by hand.

use insta::assert_snapshot;

/// Runs a script that can call `create KIND SPEC POD_SPEC` for a workload named `db`. `$claims` is a
/// part of a StatefulSet's spec.
fn run(script: &str) -> String {
    let create = r#"
create() {
kubectl apply -f - >/dev/null <<EOF
{apiVersion: apps/v1, kind: $1, metadata: {name: db}, spec: {$2 selector: {matchLabels: {app: db}},
  template: {metadata: {labels: {app: db}}, spec: {$3 containers: [{name: main, image: nginx}]}}}}
EOF
}
claim='{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
claims="volumeClaimTemplates: [$claim],"
"#;
    crate::workstation::run(&format!("{create}{script}"))
}

#[test]
fn a_revision_that_is_no_number_is_left_alone() {
    assert_snapshot!(run(r#"
create Deployment; sleep 5
kubectl annotate rs -l app=db --overwrite deployment.kubernetes.io/revision=abc >/dev/null; sleep 2
kubectl get deploy,rs -o jsonpath='{.items[*].metadata.annotations.deployment\.kubernetes\.io/revision}{"\n"}'
"#), @"abc abc");
}

#[test]
fn a_deployment_counts_terminating_pods_from_its_first_status_on() {
    assert_snapshot!(run(r#"
kubectl get deploy -w -o jsonpath='{.status.unavailableReplicas}/{.status.terminatingReplicas}{"\n"}' >seen &
sleep 1; create Deployment; sleep 15; kill %1; uniq seen
"#), @r"
    /
    1/0
    /0
    ");
}

#[test]
fn the_same_amount_in_another_unit_starts_no_rollout() {
    assert_snapshot!(run(r#"
create Deployment; kubectl set resources deploy db --limits=memory=1Gi >/dev/null; sleep 2
kubectl patch deploy db -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","resources":{"limits":{"memory":"1073741824"}}}]}}}}' >/dev/null
sleep 2; kubectl get rs -o name | wc -l
"#), @"2");
}

#[test]
fn a_replica_set_creates_no_pods_without_labels() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: bare}
spec:
  selector: {matchExpressions: [{key: app, operator: DoesNotExist}]}
  template: {spec: {containers: [{name: main, image: nginx}]}}
EOF
sleep 2; kubectl get rs bare -o jsonpath='{.status.replicas} {.status.conditions[*].message}{"\n"}'
"#), @"0 unable to create pods, no labels");
}

#[test]
fn a_pod_that_loses_its_owner_and_its_labels_at_once_is_replaced() {
    assert_snapshot!(run(r#"
create DaemonSet '' 'nodeName: node-1,'; sleep 15
kubectl patch $(kubectl get pods -o name) --type=merge -p '{"metadata":{"labels":null,"ownerReferences":null}}' >/dev/null
sleep 2; kubectl get pods -l app=db -o name | wc -l
"#), @"1");
}

#[test]
fn a_daemon_set_takes_its_hash_from_the_label_of_the_revision() {
    assert_snapshot!(run(r#"
create DaemonSet '' 'nodeName: node-1,'; sleep 15
kubectl label controllerrevision -l app=db controller-revision-hash- >/dev/null; sleep 2
kubectl delete pods -l app=db >/dev/null; sleep 2
kubectl get pods -o jsonpath='{.items[*].metadata.labels.controller-revision-hash}{"\n"}' | cut -c1-3
"#), @"db-");
}

#[test]
fn a_daemon_set_keeps_one_of_two_equal_revisions() {
    assert_snapshot!(run(r#"
create DaemonSet '' 'nodeName: node-1,'; sleep 15
kubectl get controllerrevision -o json |
  jq '.items[0] | .revision = 2 | .metadata |= {name: "copy", labels: {app: "db", "controller-revision-hash": "two"}}' |
  kubectl create -f - >/dev/null
sleep 2; kubectl get controllerrevisions -o name
kubectl get pods -o jsonpath='{.items[*].metadata.labels.controller-revision-hash}{"\n"}'
"#), @r"
    controllerrevision.apps/copy
    two
    ");
}

#[test]
fn a_daemon_set_with_a_surge_replaces_a_failed_pod_during_the_back_off() {
    assert_snapshot!(run(r#"
create DaemonSet 'updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}},' \
  'nodeSelector: {kubernetes.io/hostname: node-1}, schedulerName: none,'
pending() { kubectl get pods --field-selector status.phase=Pending -o name; }
for pause in 2 2 3 5 1; do
  sleep $pause
  kubectl patch $(pending) --subresource=status -p '{"status":{"phase":"Failed"}}' >/dev/null
done
sleep 1; pending | wc -l
"#), @"1");
}

#[test]
fn a_stateful_set_releases_a_pod_whose_name_has_no_ordinal() {
    assert_snapshot!(run(r#"
create StatefulSet; sleep 10
kubectl get pod db-0 -o json | jq '.metadata |= {name: "copy", labels, ownerReferences}' | kubectl create -f - >/dev/null
sleep 2; kubectl get pod copy -o jsonpath='owner={.metadata.ownerReferences[*].name}{"\n"}'
"#), @"owner=");
}

#[test]
fn a_foreign_pod_holds_up_the_later_batches_of_a_parallel_stateful_set() {
    assert_snapshot!(run(r#"
kubectl run db-0 --image=nginx >/dev/null
create StatefulSet 'replicas: 2, podManagementPolicy: Parallel,'; sleep 5
kubectl get pods -o name
kubectl delete pod db-0 >/dev/null; sleep 20; kubectl get pods -l app=db -o name
"#), @r"
    pod/db-0
    pod/db-0
    pod/db-1
    ");
}

#[test]
fn a_claim_that_awaits_its_deletion_holds_up_only_its_own_pod() {
    assert_snapshot!(run(r#"
create StatefulSet "replicas: 2, podManagementPolicy: Parallel, $claims persistentVolumeClaimRetentionPolicy: {whenScaled: Delete},"
sleep 20; kubectl patch pvc data-db-1 -p '{"metadata":{"finalizers":["example.com/keep"]}}' >/dev/null
kubectl scale sts db --replicas=1 >/dev/null; sleep 10
kubectl scale sts db --replicas=4 >/dev/null; sleep 5; kubectl get pods -o name
"#), @r"
    pod/db-0
    pod/db-2
    pod/db-3
    ");
}

#[test]
fn a_stateful_set_keeps_the_order_of_the_owners_of_a_claim() {
    assert_snapshot!(run(r#"
create StatefulSet "$claims persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},"; sleep 20
uid=$(kubectl create configmap other -o jsonpath='{.metadata.uid}')
kubectl patch pvc data-db-0 --type=json >/dev/null \
  -p '[{"op":"add","path":"/metadata/ownerReferences/-","value":{"apiVersion":"v1","kind":"ConfigMap","name":"other","uid":"'$uid'"}}]'
kubectl annotate sts db a=b >/dev/null; sleep 2
kubectl get pvc data-db-0 -o jsonpath='{.metadata.ownerReferences[*].name}{"\n"}'
"#), @"db other");
}

#[test]
fn of_two_claim_templates_with_one_name_the_last_counts() {
    assert_snapshot!(run(r#"
create StatefulSet "volumeClaimTemplates: [$claim, $(echo "$claim" | sed s/1Gi/2Gi/)],"; sleep 5
kubectl get pods -o name; kubectl get pvc -o jsonpath='{.items[*].spec.resources.requests.storage}{"\n"}'
"#), @r"
    pod/db-0
    2Gi
    ");
}

#[test]
fn a_stateful_set_does_not_notice_the_deletion_of_its_revision() {
    assert_snapshot!(run(r#"
create StatefulSet; sleep 20; kubectl delete controllerrevisions --all >/dev/null; sleep 5
kubectl get controllerrevisions -o name | wc -l
"#), @"0");
}

#[test]
fn without_a_partition_a_pod_that_vanishes_returns_with_its_old_template() {
    assert_snapshot!(run(r#"
create StatefulSet 'replicas: 2, updateStrategy: {type: RollingUpdate},'; sleep 20
kubectl set image sts/db main=nginx:nope >/dev/null; sleep 10
kubectl delete pod db-0 --force >/dev/null 2>&1; sleep 5
kubectl get pods -o jsonpath='{.items[*].spec.containers[0].image}{"\n"}'
"#), @"nginx nginx:nope");
}

#[test]
fn a_stateful_set_drops_foreign_conditions_with_its_next_status() {
    assert_snapshot!(run(r#"
conditions() { kubectl get sts db -o jsonpath='[{.status.conditions[*].type}]{"\n"}'; }
create StatefulSet; sleep 20
kubectl patch sts db --subresource=status --type=merge -p '{"status":{"conditions":[{"type":"Seen","status":"True"}]}}' >/dev/null
sleep 2; conditions; kubectl scale sts db --replicas=2 >/dev/null; sleep 2; conditions
"#), @r"
    [Seen]
    []
    ");
}

#[test]
fn a_budget_fails_while_it_selects_pods_of_a_replaced_deployment() {
    assert_snapshot!(run(r#"
create Deployment; sleep 10
kubectl patch $(kubectl get pods -o name) -p '{"metadata":{"finalizers":["example.com/keep"]}}' >/dev/null
kubectl delete deployment db >/dev/null; sleep 2; create Deployment; sleep 10
kubectl create pdb db --selector=app=db --max-unavailable=1 >/dev/null; sleep 2
kubectl get pdb db -o jsonpath='{.status.conditions[*].reason}{"\n"}'
"#), @"SyncFailed");
}

#[test]
fn the_claim_of_a_pending_pod_returns_as_soon_as_it_is_gone() {
    assert_snapshot!(run(r#"
create StatefulSet "$(echo "$claims" | sed 's/accessModes/storageClassName: none, &/')"; sleep 5
kubectl delete pvc data-db-0 --wait=false >/dev/null; sleep 3; kubectl get pvc -o name
"#), @"persistentvolumeclaim/data-db-0");
}

#[test]
fn a_daemon_that_a_finalizer_holds_keeps_its_revision() {
    let script = r#"k create -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: d}
spec:
  revisionHistoryLimit: 0
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}, finalizers: [example.com/hold]}, spec: {containers: [{name: c, image: nginx}]}}
EOF
sleep 20; k set env ds/d A=b >/dev/null; sleep 60; k get controllerrevisions -o name | wc -l
k patch $(k get pods -o name) -p '{"metadata":{"finalizers":null}}' >/dev/null; sleep 5; k get controllerrevisions -o name | wc -l"#;
    assert_snapshot!(run(script), @r#"
    2
    1
    "#);
}

#[test]
fn a_copy_of_a_revision_stays_until_the_next_sync_of_its_daemon_set() {
    let script = r#"kubectl create deployment agent --image=nginx --dry-run=client -o json |
  jq '.kind = "DaemonSet" | del(.spec.replicas, .spec.strategy, .status)' | kubectl create -f - >/dev/null; sleep 30
kubectl get controllerrevisions -o json |
  jq '.items[0] | .metadata.name = "copy" | .revision = 2 | del(.metadata.resourceVersion)' | kubectl create -f - >/dev/null
count() { sleep 5; kubectl get controllerrevisions -o name | wc -l; }
count; kubectl label daemonset agent touched=yes >/dev/null; count"#;
    assert_snapshot!(crate::workstation::run(script), @r"
    2
    1
    ");
}
