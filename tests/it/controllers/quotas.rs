//! What a ResourceQuota counts, and what it refuses.

use insta::assert_snapshot;
use podlab_scenario::{Run, catalog};

use crate::harness::{slow, sweep};
use crate::workstation::{run, sh};

#[test]
fn a_quota_follows_a_pod_that_shrinks() {
    assert_snapshot!(run(r#"
kubectl create quota cpu --hard=requests.cpu=1 >/dev/null; sleep 2
kubectl run web --image=nginx --overrides='{"spec":{"containers":[{"name":"web","image":"nginx","resources":{"requests":{"cpu":"500m"}}}]}}' >/dev/null
sleep 20
kubectl patch pod web --subresource=resize -p '{"spec":{"containers":[{"name":"web","resources":{"requests":{"cpu":"100m"}}}]}}' >/dev/null
sleep 10; kubectl get quota cpu -o jsonpath='{.status.used}{"\n"}'
"#), @r#"
    {"requests.cpu":"100m"}
    "#);
}

#[test]
fn a_quota_counts_custom_objects() {
    assert_snapshot!(run(r#"
kubectl create -f - >/dev/null <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: cats.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: cats, kind: Cat}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
EOF
sleep 3
for name in tom kitty; do printf 'apiVersion: example.com/v1\nkind: Cat\nmetadata: {name: %s}\n' $name | kubectl create -f -; done >/dev/null
used() { sleep 2; kubectl get quota cats -o jsonpath='{.status.used}{"\n"}'; }
kubectl create quota cats --hard=count/cats.example.com=2 >/dev/null; used
kubectl delete cat tom >/dev/null; used
"#), @r#"
    {"count/cats.example.com":"2"}
    {"count/cats.example.com":"1"}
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
fn a_quota_shows_no_usage_of_what_nothing_measures() {
    assert_snapshot!(run(r#"
kubectl create quota odd --hard=pods=1,count/deployments=1,count/jobs.batch=1,limits.example.com/gpu=0 >/dev/null; sleep 2
kubectl get quota odd -o jsonpath='{.status.used}{"\n"}'
kubectl run gpu --image=nginx --overrides='{"spec":{"containers":[{"name":"gpu","image":"nginx","resources":{"limits":{"example.com/gpu":"1"}}}]}}'
"#), @r#"
    {"count/jobs.batch":"0","pods":"0"}
    pod/gpu created
    "#);
}

#[test]
fn a_pod_past_its_grace_period_still_counts_as_an_object() {
    assert_snapshot!(run(r#"
kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"gone","terminationGracePeriodSeconds":1}}' >/dev/null
kubectl delete pod web --wait=false >/dev/null; sleep 5
kubectl create quota few --hard=pods=5,count/pods=5 >/dev/null; sleep 2; kubectl get quota few -o jsonpath='{.status.used}{"\n"}'
"#), @r#"
    {"count/pods":"1","pods":"0"}
    "#);
}

#[test]
fn a_quota_frees_what_a_pod_gives_up_only_once_it_has_shrunk() {
    assert_snapshot!(run(r#"
kubectl create quota few --hard=requests.cpu=2,limits.cpu=2 >/dev/null; sleep 2
kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node-1","containers":[{"name":"web","image":"nginx","resources":{"limits":{"cpu":"1"}}}]}}' >/dev/null; sleep 20
ssh node-1 sudo systemctl stop kubelet
kubectl patch pod web --subresource=resize -p '{"spec":{"containers":[{"name":"web","resources":{"requests":{"cpu":"500m"},"limits":{"cpu":"500m"}}}]}}' >/dev/null
sleep 5; kubectl get quota few -o jsonpath='{.status.used}{"\n"}'
ssh node-1 sudo systemctl start kubelet
sleep 20; kubectl get quota few -o jsonpath='{.status.used}{"\n"}'
"#), @r#"
    {"limits.cpu":"1","requests.cpu":"1"}
    {"limits.cpu":"500m","requests.cpu":"500m"}
    "#);
}

#[slow]
#[test]
fn pods_that_are_replaced_in_a_burst_do_not_exceed_a_full_quota() {
    for seed in 1..=sweep(3, 10) {
        let mut lab = Run::open(catalog::lab().unwrap(), seed).unwrap().cluster().clone();
        let script = "
            kubectl scale deployment web --replicas=9 > /dev/null; sleep 20
            kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data &> /dev/null; sleep 20
            echo $(kubectl get pods -o name | wc -l) $(kubectl get quota shop -o jsonpath={..used.pods})";
        assert_eq!(sh(&mut lab, script), "8 8\n", "seed {seed}");
    }
}
