//! The manifests of static Pods.

use insta::assert_snapshot;

use crate::workstation::run;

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

/// The script can `write` the manifest of `NAME` on node-1, with more fields of its spec and of its
/// container.
fn with_manifests(script: &str) -> String {
    let write = r#"write() { echo -e "---\n{apiVersion: v1, kind: Pod, metadata: {name: $1, $4}, spec: {containers: [{name: c, image: nginx, $3}], $2}}" |
  ssh node-1 "mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/$1.yaml"; sleep 20; }
"#;
    run(&format!("{write}{script}"))
}

#[test]
fn spelling_out_a_default_does_not_replace_the_pod() {
    let script = r#"uid() { kubectl get pod web-node-1 -o jsonpath='{.metadata.uid}{"\n"}'; }
write web; uid > uids; write web 'restartPolicy: Always'; uid >> uids; uniq uids | wc -l"#;
    assert_snapshot!(with_manifests(script), @"1");
}

#[test]
fn two_pods_in_the_network_of_the_node_cannot_have_one_port() {
    let script = r#"for name in a b; do write $name 'hostNetwork: true' 'ports: [{containerPort: 80}]'; done
kubectl get events --field-selector reason=NodePorts -o jsonpath='{.items[*].involvedObject.name}'"#;
    assert_snapshot!(with_manifests(script), @"b-node-1");
}

#[test]
fn a_manifest_is_validated_like_any_pod() {
    let script = r#"write web 'restartPolicy: always' 'volumeMounts: [{name: v, mountPath: /v}]'
ssh node-1 'crictl pods | grep -c web; journalctl -u kubelet | grep -o "invalid pod.*Unsupported value" | head -1'"#;
    assert_snapshot!(with_manifests(script), @r#"
    0
    invalid pod: [spec.containers[0].volumeMounts[0].name: Not found: \"v\" spec.restartPolicy: Unsupported value
    "#);
}

#[test]
fn a_mirror_goes_even_if_its_manifest_went_during_an_outage() {
    let script = r#"write web; ssh master-1 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /root'; sleep 40
ssh node-1 rm /etc/kubernetes/manifests/web.yaml; sleep 40
ssh master-1 'mv /root/kube-apiserver.yaml /etc/kubernetes/manifests'; sleep 90; kubectl get pods"#;
    assert_snapshot!(with_manifests(script), @"No resources found in default namespace.");
}

#[test]
fn a_pod_with_its_own_uid_goes_if_its_manifest_went_while_no_kubelet_ran() {
    let script = r#"write web '' '' 'uid: mine'
ssh node-1 'systemctl stop kubelet; rm /etc/kubernetes/manifests/web.yaml; systemctl start kubelet; sleep 10; crictl pods | grep -c web'
kubectl get pods"#;
    assert_snapshot!(with_manifests(script), @r"
    0
    No resources found in default namespace.
    ");
}

#[test]
fn a_node_that_is_being_deleted_gets_no_new_mirror() {
    let script = r#"write web; kubectl patch node node-1 -p '{"metadata":{"finalizers":["example.com/keep"]}}' >/dev/null
kubectl delete node/node-1 --wait=false >/dev/null; kubectl delete pod web-node-1 --wait=false >/dev/null
sleep 30; kubectl get pods"#;
    assert_snapshot!(with_manifests(script), @"No resources found in default namespace.");
}

/// Starts a static Pod on `node-1` that ignores SIGTERM.
const SLEEPER: &str = r#"
ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/a.yaml' <<EOF
apiVersion: v1
kind: Pod
metadata: {name: slow}
spec:
  containers: [{name: c, image: busybox, command: [sleep, "10000"]}]
EOF
sleep 20
"#;

#[test]
fn the_mirror_stays_until_the_pod_of_a_removed_manifest_has_ended() {
    let script = r#"ssh node-1 rm /etc/kubernetes/manifests/a.yaml
sleep 25; kubectl get pods -o name; sleep 10; kubectl get pods"#;
    assert_snapshot!(run(&[SLEEPER, script].concat()), @r"
    pod/slow-node-1
    No resources found in default namespace.
    ");
}

#[test]
fn a_mirror_that_was_marked_as_not_ready_becomes_ready_again() {
    let script = r#"kubectl patch pod slow-node-1 --subresource status > /dev/null \
  -p '{"status": {"conditions": [{"type": "Ready", "status": "False"}]}}'
sleep 15; kubectl get pod slow-node-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'"#;
    assert_snapshot!(run(&[SLEEPER, script].concat()), @"True");
}

#[test]
fn the_old_field_for_a_service_account_is_refused_too() {
    let script = r#"ssh node-1 'echo "  serviceAccount: default" >> /etc/kubernetes/manifests/a.yaml
sleep 5; journalctl -u kubelet | grep -o "may not reference serviceaccounts" | head -1'"#;
    assert_snapshot!(run(&[SLEEPER, script].concat()), @"may not reference serviceaccounts");
}

#[test]
fn a_static_pod_follows_its_labels_and_may_not_refer_to_the_api() {
    assert_snapshot!(run(r#"
kubectl run s --image=nginx -l v=old --dry-run=client -o yaml | ssh node-1 'cat > /etc/kubernetes/manifests/s.yaml'
sleep 30
ssh node-1 sed -i s/old/new/ /etc/kubernetes/manifests/s.yaml
sleep 60
kubectl get pods -l v=new --no-headers | awk '{print $1, $3}'
ssh node-1 "sed -i 's/^spec:/spec:\n  serviceAccountName: default/' /etc/kubernetes/manifests/s.yaml"
sleep 60
kubectl get pods
ssh node-1 journalctl -u kubelet | grep -o 'static pods may not reference [a-z]*' | sort -u
"#), @r#"
    s-node-1 Running
    No resources found in default namespace.
    static pods may not reference serviceaccounts
    "#);
}

#[test]
fn a_static_pod_that_was_copied_from_its_mirror_has_its_toleration_once() {
    let script = r#"
kubectl run s --image=nginx --dry-run=client -o yaml \
  --overrides='{"spec": {"tolerations": [{"operator": "Exists", "effect": "NoExecute"}]}}' |
  ssh node-1 'cat > /etc/kubernetes/manifests/s.yaml'
sleep 30
kubectl get pod s-node-1 -o jsonpath='{.spec.tolerations}'"#;
    assert_eq!(run(script).trim(), r#"[{"effect":"NoExecute","operator":"Exists"}]"#);
}
