//! What the controllers, and the objects that they write, showed beside a real control plane.

use insta::assert_snapshot;
use podlab::controllers::horizontal_pod_autoscaler::normalize::{Bounds, ScaleHistory};
use podlab_engine::SimTime;
use serde_json::json;

use super::run;

#[test]
fn a_job_without_labels_also_gets_the_generated_labels_of_its_template() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<Y
apiVersion: batch/v1
kind: Job
metadata: {name: j}
spec: {template: {metadata: {labels: {app: j}}, spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: own, labels: {app: j}}
spec: {template: {metadata: {labels: {app: j}}, spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}
Y
kubectl get jobs -l job-name -o name
"#), @r#"
    job.batch/j
    "#);
}

#[test]
fn a_stateful_set_without_a_service_has_an_empty_service_name() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<Y
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: w}
spec: {selector: {matchLabels: {app: w}}, template: {metadata: {labels: {app: w}}, spec: {containers: [{name: c, image: nginx}]}}}
Y
kubectl get sts w -o yaml | grep serviceName
kubectl patch sts w -p '{"spec":{"serviceName":""}}'
"#), @r#"
      serviceName: ""
    statefulset.apps/w patched (no change)
    "#);
}

#[test]
fn an_owner_reference_is_managed_as_a_whole() {
    assert_snapshot!(run(r#"
kubectl create deployment w --image nginx >/dev/null; sleep 1
kubectl get rs -o json --show-managed-fields | jq -c '.items[0].metadata.managedFields[].fieldsV1."f:metadata"."f:ownerReferences" // empty | [.[]]'
"#), @r#"
    [{},{}]
    "#);
}

#[test]
fn the_claim_reference_of_a_volume_is_managed_field_by_field() {
    assert_snapshot!(run(r#"
volume() { echo '{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"v"},"spec":{"capacity":{"storage":"1Gi"},"accessModes":["ReadWriteOnce"],"hostPath":{"path":"/v"},"claimRef":{"namespace":"default","name":"c"}}}'; }
volume | kubectl apply --server-side -f - >/dev/null
kubectl get pv v -o json --show-managed-fields | jq -c '.metadata.managedFields[0].fieldsV1."f:spec"."f:claimRef"'
"#), @r#"
    {"f:name":{},"f:namespace":{}}
    "#);
}

#[test]
fn a_node_that_is_replaced_between_two_checks_is_registered_once() {
    assert_snapshot!(run(r#"
node() { echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"a"}}' | kubectl create -f - >/dev/null; }
node; sleep 12; kubectl delete node a >/dev/null; node; sleep 10
kubectl get events --field-selector involvedObject.name=a -o custom-columns=:.reason,:.count --no-headers
"#), @r#"
    RegisteredNode   1
    "#);
}

#[test]
fn a_node_with_a_misspelt_ready_status_is_tainted_only_after_its_grace_period() {
    assert_snapshot!(run(r#"
echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"a"},"status":{"conditions":[{"type":"Ready","status":"false"}]}}' | kubectl create -f - >/dev/null
taints() { kubectl get node a -o jsonpath='[{.spec.taints[*].effect}]{"\n"}'; }
sleep 30; taints
sleep 45; taints
"#), @r#"
    []
    [NoSchedule NoExecute]
    "#);
}

#[test]
fn a_pod_of_a_lost_node_gets_its_event_even_if_its_status_is_refused() {
    assert_snapshot!(run(r#"
echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"a"},"status":{"conditions":[{"type":"Ready","status":"True"}]}}' | kubectl create -f - >/dev/null
kubectl run p --image nginx --overrides '{"spec":{"nodeName":"a"}}' >/dev/null
kubectl patch pod p --subresource status -p '{"status":{"conditions":[{"type":"Ready","status":"True"}]}}' >/dev/null
kubectl create -f - >/dev/null <<Y
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: frozen}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods/status]}]}
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: frozen}
spec: {policyName: frozen, validationActions: [Deny]}
Y
sleep 70
kubectl get events --field-selector involvedObject.name=p -o custom-columns=:.reason --no-headers
"#), @r#"
    NodeNotReady
    "#);
}

#[test]
fn scalings_up_still_count_in_the_longer_period_for_scaling_down() {
    let rules = |pods: i32, seconds: i32| {
        let policy = json!({"type": "Pods", "value": pods, "periodSeconds": seconds});
        json!({"stabilizationWindowSeconds": 0, "policies": [policy]})
    };
    let behavior = json!({"scaleUp": rules(6, 60), "scaleDown": rules(1, 600)});
    let behavior = serde_json::from_value(behavior).unwrap();
    let at = |seconds: u64| SimTime::from_secs(1_000 + seconds);

    let mut history = ScaleHistory::default();
    for (before, second) in [(2, 0), (4, 15), (6, 30), (8, 150)] {
        history.record_scale(Some(&behavior), (before, before + 2), at(second));
    }

    // The fourth has replaced only one of the others, so the period seems to begin with 4 Pods.
    let bounds = Bounds { min: 1, max: 20, current: 10 };
    assert_eq!(history.normalize(1, bounds, Some(&behavior), at(200)).size, 3);
}

#[test]
fn a_cron_job_reports_the_quota_that_refuses_its_job() {
    assert_snapshot!(run(r#"
kubectl create quota q --hard count/jobs.batch=0 >/dev/null
kubectl create cronjob c --image busybox --schedule '* * * * *' >/dev/null; sleep 65
kubectl get events --field-selector reason=FailedCreate -o custom-columns=:.message --no-headers | sed 's/c-[0-9]*/NAME/' | cut -c1-70 | head -1
"#), @r#"
    Error creating job: jobs.batch "NAME" is forbidden: exceeded quota: q,
    "#);
}

#[test]
fn a_replica_set_reports_the_quota_that_refuses_a_pod_with_match_label_keys() {
    assert_snapshot!(run(r#"
kubectl create quota q --hard pods=2 >/dev/null; sleep 1
kubectl create -f - >/dev/null <<Y
apiVersion: apps/v1
kind: Deployment
metadata: {name: w}
spec:
  replicas: 3
  selector: {matchLabels: {app: w}}
  template:
    metadata: {labels: {app: w}}
    spec:
      containers: [{name: c, image: nginx}]
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {}, matchLabelKeys: [pod-template-hash]}
Y
sleep 5
kubectl get events --field-selector reason=FailedCreate -o custom-columns=:.message --no-headers | sed 's/.* is //' | sort -u
"#), @r#"
    forbidden: exceeded quota: q, requested: pods=1, used: pods=2, limited: pods=2
    "#);
}

#[test]
fn two_autoscalers_of_the_same_pods_are_named_with_their_namespace() {
    assert_snapshot!(run(r#"
kubectl create deployment w --image nginx >/dev/null
kubectl autoscale deployment w --max 2 >/dev/null; kubectl autoscale deployment w --max 2 --name two >/dev/null; sleep 40
kubectl get hpa w -o jsonpath='{.status.conditions[?(@.type=="ScalingActive")].message}{"\n"}'
"#), @r#"
    pods by selector app=w are controlled by multiple HPAs: [default/two default/w]
    "#);
}

#[test]
fn what_a_controller_empties_is_left_out() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<Y
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: held, finalizers: [example.com/x]}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: q}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: a}, secrets: [{name: t}]}
- {apiVersion: v1, kind: Secret, metadata: {name: t, annotations: {kubernetes.io/service-account.name: a}}, type: kubernetes.io/service-account-token}
Y
kubectl create clusterrole all --aggregation-rule part=yes >/dev/null
kubectl create clusterrole part --verb get --resource pods >/dev/null; kubectl label clusterrole part part=yes >/dev/null; sleep 1
kubectl delete --wait=false ns/held secret/t clusterrole/part >/dev/null; sleep 10
kubectl get ns/held quota/q sa/a clusterrole/all -o json | jq -c '.items | [.[0].spec, .[1].status, .[2].secrets, .[3].rules]'
"#), @r#"
    [{},{},null,null]
    "#);
}

#[test]
fn the_claim_template_of_an_ephemeral_volume_gets_a_volume_mode() {
    assert_snapshot!(run(r#"
kubectl run p --image nginx --dry-run=server -o jsonpath='{..volumeMode}{"\n"}' --overrides '{"spec":{"volumes":[{"name":"v","ephemeral":
  {"volumeClaimTemplate":{"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}}}]}}'
"#), @r#"
    Filesystem
    "#);
}

#[test]
fn the_cause_of_a_refused_eviction_names_no_field() {
    assert_snapshot!(run(r#"
kubectl run p --image nginx >/dev/null; kubectl create pdb b --selector run=p --min-available 1 >/dev/null; sleep 20
kubectl proxy >/dev/null & sleep 1
curl -s -H 'Content-Type: application/json' -d '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"p"}}' \
  localhost:8001/api/v1/namespaces/default/pods/p/eviction | jq -c '.details.causes[] | keys'
"#), @r#"
    ["message","reason"]
    "#);
}

#[test]
fn an_ephemeral_volume_whose_name_is_taken_is_tried_again() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<Y
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: p-v}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
Y
kubectl run p --image nginx >/dev/null --overrides '{"spec":{"volumes":[{"name":"v","ephemeral":
  {"volumeClaimTemplate":{"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}}}]}}'
sleep 7; kubectl get events --field-selector reason=FailedBinding,involvedObject.name=p -o jsonpath='{..count}{"\n"}'
"#), @"11");
}

#[test]
fn an_endpoint_slice_has_its_ports_in_the_order_of_their_hashes() {
    assert_snapshot!(run(r#"
kubectl run web --image nginx >/dev/null; kubectl create -f - >/dev/null <<Y
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {run: web}, ports: [{name: http, port: 80}, {name: https, port: 443}]}
Y
sleep 20; kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='{..port}'
"#), @"443 80");
}

#[test]
fn topology_aware_routing_is_named_as_not_modelled_when_it_is_turned_on() {
    assert_snapshot!(run(r#"
kubectl create service clusterip web --tcp 80 >/dev/null
kubectl annotate service web service.kubernetes.io/topology-mode=Auto >/dev/null
kubectl label service web tier=front >/dev/null
"#), @"Warning: podlab: metadata.annotations[service.kubernetes.io/topology-mode] is not modelled: it gives the endpoints no hints; spec.trafficDistribution does");
}
