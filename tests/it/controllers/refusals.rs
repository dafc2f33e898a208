//! Workload controllers whose requests an admission policy refuses.

use insta::assert_snapshot;

/// Runs a script that can call `refuse GROUP RESOURCE OPERATION EXPRESSION`. From then on, such
/// requests of controllers are refused if the expression holds.
fn run(script: &str) -> String {
    let refuse = r#"
refuse() {
kubectl apply -f - >/dev/null <<EOF
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: refuse}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: ["$1"], apiVersions: [v1], resources: [$2], operations: [$3]}]
  validations:
  - expression: "!(request.userInfo.username.endsWith('-controller') && $4)"
    message: not now
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: refuse}
spec: {policyName: refuse, validationActions: [Deny]}
EOF
sleep 3
}
"#;
    crate::workstation::run(&format!("{refuse}{script}"))
}

#[test]
fn a_cron_job_goes_on_when_it_cannot_delete_old_jobs() {
    assert_snapshot!(run(r#"
refuse batch jobs DELETE true
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true >/dev/null
kubectl patch cronjob tick -p '{"spec":{"successfulJobsHistoryLimit":0}}' >/dev/null
sleep $((190 - $(date +%s) % 60)); kubectl get jobs -o name | wc -l
"#), @"3");
}

#[test]
fn a_job_that_cannot_be_replaced_stays_active() {
    assert_snapshot!(run(r#"
refuse batch jobs DELETE true
kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- sleep 900 >/dev/null
kubectl patch cronjob tick -p '{"spec":{"concurrencyPolicy":"Replace"}}' >/dev/null
sleep $((130 - $(date +%s) % 60)); kubectl get jobs -o name | wc -l
kubectl get cronjob tick -o jsonpath='{.status.active[*].kind}{"\n"}'
"#), @r"
    1
    Job
    ");
}

#[test]
fn a_job_does_not_fail_while_its_pod_cannot_be_deleted() {
    assert_snapshot!(run(r#"
refuse '' pods DELETE true
kubectl create job work --image=busybox -- sleep 900 >/dev/null
kubectl patch job work -p '{"spec":{"activeDeadlineSeconds":10}}' >/dev/null; sleep 20
kubectl get job work -o jsonpath='active={.status.active} conditions={.status.conditions[*].type}{"\n"}'
"#), @"active=1 conditions=");
}

#[test]
fn a_job_does_not_count_a_pod_that_keeps_its_finalizer() {
    assert_snapshot!(run(r#"
refuse '' pods UPDATE true
kubectl create job work --image=busybox -- true >/dev/null; sleep 20
kubectl get job work -o jsonpath='succeeded={.status.succeeded} {.status.conditions[*].type}{"\n"}'
"#), @"succeeded= SuccessCriteriaMet");
}

#[test]
fn a_replica_set_does_nothing_while_it_cannot_adopt_a_pod() {
    assert_snapshot!(run(r#"
refuse '' pods UPDATE true
kubectl run stray --image=nginx -l app=web >/dev/null
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: nginx}]}}
EOF
sleep 10; kubectl get pods -o name; kubectl get rs web -o jsonpath='{.status}{"\n"}'
"#), @r#"
    pod/stray
    {"replicas":0}
    "#);
}

#[test]
fn a_parallel_stateful_set_finishes_the_batch_of_a_refused_pod() {
    assert_snapshot!(run(r#"
refuse '' pods CREATE "object.metadata.name == 'db-1'"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 5
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: nginx}]}}
EOF
sleep 10; kubectl get pods -o name
"#), @r"
    pod/db-0
    pod/db-2
    ");
}

#[test]
fn a_stateful_set_reports_a_claim_that_it_cannot_own() {
    assert_snapshot!(run(r#"
refuse '' persistentvolumeclaims UPDATE "has(object.metadata.ownerReferences)"
kubectl apply -f - >/dev/null <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: nginx}]}}
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
EOF
sleep 10
kubectl get events --field-selector reason=FailedUpdate -o jsonpath='{.items[*].message}{"\n"}' | cut -d: -f1,2
"#), @"Update Pod db-0 in StatefulSet db failed error: could not update claim data-db-0 for delete policy ownerRefs");
}
