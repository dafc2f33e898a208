//! The manifests of static Pods.

use insta::assert_snapshot;

use super::run;

#[test]
fn a_renamed_manifest_is_another_pod() {
    assert_snapshot!(run(r#"
ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/a.yaml' <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: c, image: nginx}]
EOF
state() {
  kubectl get pod web-node-1 -o jsonpath='{.metadata.annotations.kubernetes\.io/config\.hash}{"\n"}'
  kubectl get pod web-node-1 -o jsonpath='{..containerID} {.status.phase}{"\n"}'
}
sleep 20; state > before
ssh node-1 mv /etc/kubernetes/manifests/a.yaml /etc/kubernetes/manifests/b.yaml
sleep 20; state > after
sort -u before after | wc -l; grep -c Running after
"#), @r#"
    4
    1
    "#);
}

#[test]
fn a_manifest_keeps_its_uid_and_requests_its_limits() {
    assert_snapshot!(run(r#"
ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/a.yaml' <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web, uid: mine}
spec:
  containers: [{name: c, image: nginx, resources: {limits: {cpu: 100m, memory: 99Mi}}}]
EOF
sleep 20
kubectl get pod web-node-1 -o jsonpath='{.metadata.annotations.kubernetes\.io/config\.hash}{"\n"}'
kubectl get pod web-node-1 -o jsonpath='{.status.qosClass}{"\n"}'
"#), @r#"
    mine
    Guaranteed
    "#);
}

#[test]
fn a_backup_beside_a_manifest_hides_it() {
    assert_snapshot!(run(r#"
ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/web.yaml' <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: c, image: httpd}]
EOF
sleep 20
ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/web.yaml.bak' <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: c, image: nginx}]
EOF
sleep 20; kubectl get pod web-node-1 -o jsonpath='{.spec.containers[0].image}{"\n"}'
"#), @r#"
    nginx
    "#);
}

#[test]
fn a_scheduler_whose_manifest_is_renamed_in_its_folder_keeps_working() {
    assert_snapshot!(run(r#"
ssh master-1 'cd /etc/kubernetes/manifests; mv kube-scheduler.yaml kube-scheduler.yaml.bak'
sleep 40; kubectl run p --image=nginx >/dev/null
sleep 20; kubectl get pod p -o jsonpath='{.status.phase}{"\n"}'
"#), @r#"
    Running
    "#);
}

#[test]
fn rarer_volumes_refer_to_the_api_too() {
    assert_snapshot!(run(r#"
ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/a.yaml' <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: v, glusterfs: {endpoints: e, path: p}}]
  containers: [{name: c, image: nginx}]
EOF
ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/b.yaml' <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: v, azureFile: {secretName: s, shareName: s}}]
  containers: [{name: c, image: nginx}]
EOF
ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/c.yaml' <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: v, projected: {sources: [{clusterTrustBundle: {name: b, path: p}}]}}]
  containers: [{name: c, image: nginx}]
EOF
sleep 15; ssh node-1 journalctl -u kubelet | grep -o 'may not reference [a-z]*' | sort -u
"#), @r#"
    may not reference clustertrustbundles
    may not reference endpoints
    may not reference secrets
    "#);
}
