//! What the kubelet mounts into a Pod, and when it renews the files.

use insta::assert_snapshot;

use crate::workstation::run;

#[test]
fn a_restarted_container_sees_the_new_config_map() {
    assert_snapshot!(run(r#"
kubectl create configmap c --from-literal=a=old >/dev/null
kubectl apply -f - >/dev/null 2>&1 <<EOF
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  volumes: [{name: v, configMap: {name: c}}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v, subPath: a}]}]
EOF
sleep 90
kubectl patch configmap c -p '{"data":{"a":"new"}}' >/dev/null
kubectl exec p -- nginx -s quit 2>/dev/null
sleep 5; kubectl exec p -- cat /v; echo
"#), @r#"
    new
    "#);
}

#[test]
fn a_removed_key_keeps_its_file_and_fails_the_mount_again_and_again() {
    assert_snapshot!(run(r#"
kubectl create configmap c --from-literal=a=old >/dev/null
kubectl apply -f - >/dev/null 2>&1 <<EOF
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  volumes: [{name: v, configMap: {name: c, items: [{key: a, path: a}]}}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
EOF
sleep 20
kubectl patch configmap c -p '{"data":{"a":null}}' >/dev/null
sleep 70; kubectl exec p -- cat /v/a; echo
kubectl get events --field-selector reason=FailedMount -o jsonpath='{range .items[*]}{.message}{"\n"}{end}' | cat
kubectl get events --field-selector reason=FailedMount -o jsonpath='{.items[?(@.count>3)].type}{"\n"}'
kubectl patch configmap c -p '{"data":{"a":"new"}}' >/dev/null
sleep 130; kubectl exec p -- cat /v/a; echo
"#), @r#"
    old
    MountVolume.SetUp failed for volume "v" : configmap references non-existent config key: a
    Warning
    new
    "#);
}

#[test]
fn a_config_map_that_changes_while_the_pod_waits_for_another_is_current() {
    assert_snapshot!(run(r#"
kubectl create configmap one --from-literal=a=old >/dev/null
kubectl apply -f - >/dev/null <<EOF
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  volumes: [{name: one, configMap: {name: one}}, {name: two, configMap: {name: two}}]
  containers:
  - {name: c, image: nginx, volumeMounts: [{name: one, mountPath: /one}, {name: two, mountPath: /two}]}
EOF
sleep 5
kubectl patch configmap one -p '{"data":{"a":"new"}}' >/dev/null
kubectl create configmap two >/dev/null
sleep 90; kubectl exec p -- cat /one/a; echo
"#), @r#"
    new
    "#);
}

#[test]
fn a_token_is_renewed_after_four_fifths_of_its_life_and_not_before() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null 2>&1 <<EOF
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: t, expirationSeconds: 600}}]}}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
EOF
sleep 20; first=$(kubectl exec p -- cat /v/t)
kubectl label pod p a=b >/dev/null
sleep 400; [ "$(kubectl exec p -- cat /v/t)" = "$first" ] && echo kept
sleep 150; [ "$(kubectl exec p -- cat /v/t)" != "$first" ] && echo renewed
"#), @r#"
    kept
    renewed
    "#);
}

#[test]
fn an_item_cannot_be_the_volume_itself_or_lie_below_another() {
    assert_snapshot!(run(r#"
kubectl create configmap c --from-literal=a=1 >/dev/null
kubectl apply -f - >/dev/null 2>&1 <<EOF
apiVersion: v1
kind: Pod
metadata: {name: dot}
spec:
  volumes: [{name: v, configMap: {name: c, items: [{key: a, path: .}]}}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: below}
spec:
  volumes: [{name: v, configMap: {name: c, items: [{key: a, path: x}, {key: a, path: x/y}]}}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
EOF
sleep 10
kubectl get events --field-selector reason=FailedMount -o jsonpath='{range .items[*]}{.message}{"\n"}{end}' | sed 's/.*: //' | sort -u
"#), @r#"
    is a directory
    not a directory
    "#);
}

#[test]
fn host_paths_follow_links_and_the_runtime_reports_one_without_a_type() {
    assert_snapshot!(run(r#"
ssh node-1 'mkdir /real; ln -s /real /link'
kubectl apply -f - >/dev/null 2>&1 <<EOF
apiVersion: v1
kind: Pod
metadata: {name: linked}
spec:
  nodeName: node-1
  volumes: [{name: v, hostPath: {path: /link/new, type: DirectoryOrCreate}}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: blocked}
spec:
  nodeName: node-1
  volumes: [{name: v, hostPath: {path: /etc/hostname/x}}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
EOF
sleep 20
kubectl exec linked -- touch /v/file; ssh node-1 ls /real/new
kubectl get pod blocked -o jsonpath='{..waiting.reason}{"\n"}'
"#), @r#"
    file
    CreateContainerError
    "#);
}

#[test]
fn a_local_volume_cannot_be_a_file() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null 2>&1 <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: file}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /etc/hostname}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  storageClassName: ""
---
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]
EOF
sleep 30
kubectl get events --field-selector reason=FailedMount -o jsonpath='{range .items[*]}{.message}{"\n"}{end}' | sed 's/.*: //'
"#), @r#"
    only directory and block device are supported
    "#);
}

#[test]
fn a_sub_path_cannot_leave_its_volume_by_a_link() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  volumes: [{name: v, emptyDir: {}}]
  initContainers:
  - {name: i, image: busybox, command: [ln, -s, /etc, /v/out], volumeMounts: [{name: v, mountPath: /v}]}
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v, subPath: out}]}]
EOF
sleep 30; kubectl get pod p -o jsonpath='{..waiting.message}{"\n"}'
"#), @r#"
    failed to prepare subPath for volumeMount "v" of container "c"
    "#);
}

#[test]
fn the_errors_of_several_claims_are_sorted_and_joined_by_semicolons() {
    assert_snapshot!(run(r#"
kubectl apply -f - >/dev/null <<EOF
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  nodeName: node-1
  automountServiceAccountToken: false
  volumes:
  - {name: b, persistentVolumeClaim: {claimName: b}}
  - {name: a, persistentVolumeClaim: {claimName: a}}
  containers:
  - {name: c, image: nginx, volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]}
EOF
sleep 30
kubectl get events --field-selector reason=FailedMount -o jsonpath='{range .items[*]}{.message}{"\n"}{end}' | tail -1 | grep -o -e 'unmounted volumes=[^,]*' -e '; error processing PVC default/b'
"#), @r#"
    unmounted volumes=[a b]
    ; error processing PVC default/b
    "#);
}
