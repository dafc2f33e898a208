//! How Deployments, StatefulSets and DaemonSets create, scale and replace their Pods.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_changed_retention_policy_waits_for_the_pod_and_is_reported() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: db
        image: nginx
        readinessProbe: {exec: {command: [cat, /ready]}, periodSeconds: 1}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
sleep 40
kubectl patch sts db -p '{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete"}}}' >/dev/null
sleep 5; kubectl get pvc data-db-0 -o jsonpath='owner={.metadata.ownerReferences[*].name}{"\n"}'
kubectl exec db-0 -- touch /ready
sleep 5; kubectl get pvc data-db-0 -o jsonpath='owner={.metadata.ownerReferences[*].name}{"\n"}'
kubectl get events --field-selector reason=SuccessfulUpdate -o jsonpath='{.items[0].message}{"\n"}'
"#), @r#"
    owner=
    owner=db
    Update Pod db-0 in StatefulSet db successful
    "#);
}

#[test]
fn an_adopted_pod_without_its_volume_blocks_a_stateful_set() {
    assert_snapshot!(run(r#"
kubectl run db-0 --image=nginx --labels=app=db >/dev/null; sleep 20
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: db
        image: nginx
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
sleep 10; kubectl get pvc -o name
kubectl get events --field-selector reason=FailedUpdate -o jsonpath='{.items[0].message}{"\n"}' | head -1 | cut -d: -f1,2
"#), @r#"
    persistentvolumeclaim/data-db-0
    Update Pod db-0 in StatefulSet db failed error: Pod "db-0" is invalid
    "#);
}

#[test]
fn a_daemon_set_moves_to_another_node_within_a_full_quota() {
    assert_snapshot!(run(r#"
kubectl create quota pods --hard=pods=1 >/dev/null; sleep 2
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: agent, image: nginx}]
EOF
sleep 20
kubectl patch ds agent -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-2"}}}}}' >/dev/null
sleep 30; kubectl get pods -o jsonpath='{.items[*].spec.nodeName}{"\n"}'
"#), @r#"
    node-2
    "#);
}

#[test]
fn a_daemon_set_replaces_a_pod_that_only_a_finalizer_keeps() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: agent, image: nginx}]
EOF
sleep 20; pod=$(kubectl get pods -o name)
kubectl patch $pod -p '{"metadata":{"finalizers":["example.com/keep"]}}' >/dev/null
kubectl delete $pod --wait=false >/dev/null; sleep 20
kubectl get ds agent -o jsonpath='{.status.numberReady}{"\n"}'
"#), @r#"
    1
    "#);
}

#[test]
fn a_daemon_set_that_is_created_anew_keeps_the_pods_of_its_first_template() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: agent, image: nginx}]
EOF
sleep 20; kubectl get ds agent -o yaml | sed 's/image: nginx/image: httpd/' >agent.yaml
kubectl delete ds agent --cascade=orphan >/dev/null; kubectl create -f agent.yaml >/dev/null
sleep 20; kubectl get pods -o jsonpath='{.items[*].spec.containers[0].image}{"\n"}'
"#), @r#"
    nginx
    "#);
}

#[test]
fn a_daemon_set_does_not_surge_with_on_delete() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  updateStrategy: {type: OnDelete, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: agent, image: busybox, command: [sleep, '900']}]
EOF
sleep 20; kubectl delete pods --all --wait=false >/dev/null
sleep 5; kubectl get pods -o name | wc -l
"#), @r#"
    1
    "#);
}

#[test]
fn a_deployment_gives_up_on_a_refused_replica_set() {
    assert_snapshot!(run(r#"
kubectl create quota sets --hard=count/replicasets.apps=0 >/dev/null; sleep 2
kubectl create deployment web --image=nginx >/dev/null; sleep 200
kubectl delete quota sets >/dev/null; sleep 200; kubectl get rs -o name | wc -l
kubectl label deployment web again=yes >/dev/null; sleep 2; kubectl get rs -o name | wc -l
"#), @r#"
    0
    1
    "#);
}

#[test]
fn an_autoscaler_falls_back_on_the_requests_of_the_containers() {
    assert_snapshot!(run(r#"
kubectl create deployment web --image=nginx >/dev/null
kubectl patch deployment web -p '{"spec":{"template":{"spec":{"resources":{"requests":{"memory":"64Mi"}},
  "containers":[{"name":"nginx","resources":{"requests":{"cpu":"100m"}}}]}}}}' >/dev/null
kubectl autoscale deployment web --max=2 --cpu=50% >/dev/null; sleep 120
kubectl get hpa web -o jsonpath='{.status.conditions[?(@.type=="ScalingActive")].reason}{"\n"}'
"#), @r#"
    ValidMetricFound
    "#);
}

#[test]
fn a_disruption_budget_without_a_spec_gets_a_status() {
    assert_snapshot!(run(r#"
echo '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: none}}' | kubectl create -f - >/dev/null
sleep 2; kubectl get pdb none -o jsonpath='{.status.conditions[*].reason}{"\n"}'
"#), @"InsufficientPods");
}

#[test]
fn a_stateful_set_keeps_the_identity_of_its_pods() {
    assert_snapshot!(run(r#"
kubectl run db-0 --image=nginx >/dev/null
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 3
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: nginx}]
      volumes: [{name: scratch, emptyDir: {}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
sleep 10; kubectl delete pod db-0 >/dev/null; sleep 120
kubectl get pod db-0 -o jsonpath='{.spec.volumes[0].name}{"\n"}'
kubectl label pod db-1 statefulset.kubernetes.io/pod-name- >/dev/null; sleep 2
kubectl get pods -l statefulset.kubernetes.io/pod-name=db-1 -o name
"#), @r#"
    data
    pod/db-1
    "#);
}

#[test]
fn a_surging_daemon_set_creates_no_pod_on_a_tainted_node() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: agent, image: nginx}]}
EOF
sleep 30; kubectl taint node node-1 closed:NoSchedule >/dev/null
kubectl set env ds/agent A=b >/dev/null; sleep 120
kubectl get pods -o custom-columns=NODE:.spec.nodeName,A:.spec.containers[0].env[0].value --no-headers | sort
"#), @r#"
    node-2   b
    node-3   b
    "#);
}

#[test]
fn without_rolling_update_a_deleted_pod_keeps_its_revision_until_its_turn() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 3
  updateStrategy: {type: RollingUpdate}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: nginx}]}
EOF
kubectl get sts db -o jsonpath='{.spec.updateStrategy}{"\n"}'
sleep 60; kubectl set image sts/db db=ngnix >/dev/null
sleep 30; kubectl delete pod db-0 >/dev/null; sleep 30
kubectl get pods -o jsonpath='{.items[*].spec.containers[0].image}{"\n"}'
"#), @r#"
    {"type":"RollingUpdate"}
    nginx nginx ngnix
    "#);
}

#[test]
fn a_stateful_set_respects_the_owners_that_its_claims_have() {
    assert_snapshot!(run(r#"
kubectl create configmap other >/dev/null
kubectl create -f - >/dev/null <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-db-0
  ownerReferences:
  - {apiVersion: v1, kind: ConfigMap, name: other, controller: true, uid: $(kubectl get cm other -o jsonpath='{.metadata.uid}')}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: nginx}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
sleep 90
uid() { kubectl get pvc data-db-1 -o jsonpath='{.metadata.uid}'; }
before=$(uid)
kubectl scale sts db --replicas=1 >/dev/null; sleep 0.2; kubectl scale sts db --replicas=2 >/dev/null
sleep 90
[ $before = $(uid) ] || echo a new claim
kubectl get events --field-selector type=Warning,involvedObject.kind=StatefulSet -o jsonpath='{..reason}{"\n"}'
"#), @r#"
    a new claim
    ConflictingController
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
