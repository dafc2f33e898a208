//! `kubeadm upgrade` and `reset` as clients of the API.

use insta::assert_snapshot;

use crate::harness::{booted_with, slow};
use crate::workstation::{run, sh};

#[test]
fn a_configuration_of_kube_proxy_that_cannot_be_read_stops_an_upgrade() {
    let script = r#"kubectl -n kube-system delete cm kube-proxy >/dev/null
kubectl -n kube-system create cm kube-proxy --from-literal=config.conf='mode: ipvs' >/dev/null
ssh node-1 kubeadm upgrade node 2>&1 | grep -o 'could not download the kube-proxy configuration'"#;
    assert_snapshot!(run(script), @"could not download the kube-proxy configuration");
}

#[slow]
#[test]
fn a_failed_upgrade_puts_the_old_manifests_back() {
    let script = r#"ssh master-1 bash <<'END'
apt-get install -y kubeadm >/dev/null; systemctl stop kubelet
kubeadm upgrade apply v1.36.4 -y 2>&1 | grep -o 'tried to recover\|did not change'
grep image: /etc/kubernetes/manifests/kube-apiserver.yaml
END"#;
    assert_snapshot!(run(script), @r#"
    tried to recover
    did not change
        image: registry.k8s.io/kube-apiserver:v1.36.2
    "#);
}

#[test]
fn a_reset_leaves_the_member_in_etcd_if_its_node_was_deleted() {
    let mut cluster = booted_with(3, 1, 30, |spec| spec.control_plane_nodes = true);
    let script = r#"kubectl delete node master-3 >/dev/null
ssh master-3 kubeadm reset -f 2>&1 | grep -o 'failed to get node registration\|No kubeadm config'
sleep 15
ssh master-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key member list' | grep -c master-"#;
    assert_snapshot!(sh(&mut cluster, script), @r#"
    failed to get node registration
    No kubeadm config
    3
    "#);
}

#[test]
fn an_upgrade_needs_its_node_and_the_rights_of_its_kubeconfig() {
    let script = r#"kubectl delete node node-1 >/dev/null; ssh node-1 kubeadm upgrade node 2>&1 | grep -o 'failed to get node registration'
ssh master-1 kubeadm upgrade plan 2>&1 | grep ^kubelet' ' | tr -s ' '
kubectl delete clusterrolebinding kubeadm:cluster-admins >/dev/null
ssh master-1 kubeadm upgrade plan 2>&1 | grep -o 'is forbidden'
ssh master-1 kubeadm upgrade plan 1.36 --kubeconfig /etc/kubernetes/super-admin.conf 2>&1 | grep -o 'Falling back.*'"#;
    assert_snapshot!(run(script), @r#"
    failed to get node registration
    kubelet master-1 v1.36.2 v1.36.4
    kubelet node-2 v1.36.2 v1.36.4
    kubelet node-3 v1.36.2 v1.36.4
    is forbidden
    Falling back to current kubeadm version as latest stable version
    "#);
}

#[test]
fn an_upgrade_restores_what_kubeadm_has_installed() {
    let script = r#"ssh master-1 kubeadm init phase addon coredns >/dev/null
kubectl -n kube-system set env deployment/coredns A=b >/dev/null; kubectl delete clusterrolebinding kubeadm:kubelet-bootstrap >/dev/null
ssh master-1 bash <<'END'
rm /var/lib/kubelet/instance-config.yaml; echo '# mine' >> /etc/kubernetes/manifests/kube-scheduler.yaml
kubeadm upgrade apply v1.36.2 -y | grep 'kube-scheduler\|addon'
grep server: /etc/kubernetes/kubelet.conf; ls /var/lib/kubelet/instance-config.yaml
END
kubectl -n kube-system set env deployment/coredns --list | grep -c A=b; kubectl get clusterrolebinding kubeadm:kubelet-bootstrap -o name"#;
    assert_snapshot!(run(script), @r#"
    [upgrade/staticpods] Preparing for "kube-scheduler" upgrade
    [upgrade/staticpods] Current and new manifests of kube-scheduler are equal, skipping upgrade
    [addons] Applied essential addon: CoreDNS
    [addons] Applied essential addon: kube-proxy
        server: https://10.0.0.11:6443
    /var/lib/kubelet/instance-config.yaml
    0
    clusterrolebinding.rbac.authorization.k8s.io/kubeadm:kubelet-bootstrap
    "#);
}

#[slow]
#[test]
fn an_upgrade_with_an_external_authority_turns_the_signer_off() {
    let script = r#"ssh master-1 bash <<'END'
apt-get install -y kubeadm >/dev/null; rm /etc/kubernetes/pki/ca.key
kubeadm upgrade apply v1.36.4 -y 2>&1 | grep -o 'podlab.*\|SUCCESS'
grep signing /etc/kubernetes/manifests/kube-controller-manager.yaml
END"#;
    assert_snapshot!(run(script), @"
    podlab: an external CA is not modelled; the controller manager signs requests all the same
    podlab: other releases of kube-proxy are not modelled; its image is that of v1.36.2
    SUCCESS
        - --cluster-signing-cert-file=
        - --cluster-signing-key-file=
    ");
}

#[test]
fn the_health_check_runs_a_job() {
    let script = r#"ssh master-1 kubeadm upgrade plan >/dev/null; kubectl -n kube-system get jobs --no-headers | grep -c 'upgrade-health-check.*Complete'
kubectl taint nodes --all busy:NoSchedule >/dev/null
ssh master-1 kubeadm upgrade plan 2>&1 | grep -o 'ERROR CreateJob\|no condition.*'
kubectl cordon -l kubernetes.io/os=linux >/dev/null
ssh master-1 kubeadm upgrade plan 2>&1 | grep -o 'was skipped.*'"#;
    assert_snapshot!(run(script), @r#"
    1
    ERROR CreateJob
    no condition of type Complete
    was skipped because there are no schedulable Nodes in the cluster.
    "#);
}

#[test]
fn upgrade_node_takes_its_version_from_the_config_map_and_names_what_has_no_effect() {
    let script = r#"kubectl -n kube-system get cm kubeadm-config -o yaml | sed 's/v1.36.2/v1.36.3/; s/RSA-2048/RSA-4096/' | kubectl replace -f - >/dev/null
ssh master-1 'kubeadm upgrade node --skip-phases=addon 2>&1 | grep podlab; grep image: /etc/kubernetes/manifests/kube-scheduler.yaml'"#;
    assert_snapshot!(run(script), @r#"
    podlab: encryptionAlgorithm in kubeadm-config is not modelled, and has no effect
        image: registry.k8s.io/kube-scheduler:v1.36.3
    "#);
}

#[test]
fn the_add_ons_go_by_the_container_that_is_called_kube_apiserver() {
    let script = r#"kubectl -n kube-system run stray --image=nginx --labels=component=kube-apiserver >/dev/null; sleep 5
ssh master-1 kubeadm upgrade node 2>&1 | grep -o 'cannot find container.*'"#;
    assert_snapshot!(run(script), @r#"
    cannot find container by name "kube-apiserver" for Pod kube-system/stray
    "#);
}

#[test]
fn a_majority_of_etcd_is_healthy_enough_for_an_upgrade() {
    let mut cluster = booted_with(3, 1, 30, |spec| spec.control_plane_nodes = true);
    let script = r#"ssh master-3 rm /etc/kubernetes/manifests/etcd.yaml; sleep 30
ssh master-1 kubeadm upgrade node 2>&1 | grep -o 'not healthy\|successfully upgraded' | head -1"#;
    assert_snapshot!(sh(&mut cluster, script), @"successfully upgraded");
}

#[test]
fn an_upgrade_brings_back_a_deleted_core_dns() {
    let script = r#"kubectl -n kube-system delete deployment,cm coredns >/dev/null
ssh master-1 kubeadm upgrade node >/dev/null; kubectl -n kube-system get deployment,cm coredns -o name"#;
    assert_snapshot!(run(script), @r#"
    deployment.apps/coredns
    configmap/coredns
    "#);
}

#[slow]
#[test]
fn kubeadm_upgrade_asks_and_makes_backups() {
    let script = r#"ssh master-1 'echo n | kubeadm upgrade apply v1.36.2; ls /etc/kubernetes/tmp 2>/dev/null'
ssh master-1 'apt-get install -y kubeadm >/dev/null; echo y | kubeadm upgrade apply v1.36.4 -v 1 | grep SUCCESS; ls /etc/kubernetes/tmp/*manifests*; ls /etc/kubernetes/tmp/*etcd*'
ssh master-1 'mv /etc/kubernetes/manifests/kube-scheduler.yaml .; kubeadm upgrade plan 2>&1 >/dev/null | sed "s/check-[0-9]*/check-N/"; kubeadm upgrade plan --ignore-preflight-errors=all 2>&1 | grep Static'"#;
    assert_snapshot!(run(script), @r#"
    [upgrade] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
    [upgrade] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
    [upgrade] Running cluster health checks
    [upgrade/preflight] You have chosen to upgrade the cluster version to "v1.36.2"
    [upgrade/versions] Cluster version: v1.36.2
    [upgrade/versions] kubeadm version: v1.36.2
    [upgrade] Are you sure you want to proceed? [y/N]: error: error execution phase preflight: won't proceed; the user didn't answer (Y|y) in order to continue
    To see the stack trace of this error execute with --v=5 or higher
    podlab: other releases of kube-proxy are not modelled; its image is that of v1.36.2
    [upgrade] SUCCESS! A control plane node of your cluster was upgraded to "v1.36.4".
    etcd.yaml
    kube-apiserver.yaml
    kube-controller-manager.yaml
    kube-scheduler.yaml
    etcd
    [preflight] Some fatal errors occurred:
    	[ERROR CreateJob]: Job "upgrade-health-check-N" in the namespace "kube-system" did not complete in 1m0s: no condition of type Complete
    	[ERROR StaticPodManifest]: manifest files not found: [/etc/kubernetes/manifests/kube-scheduler.yaml]
    [preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`
    error: [upgrade/health] FATAL: preflight checks failed
    To see the stack trace of this error execute with --v=5 or higher
    	[WARNING StaticPodManifest]: manifest files not found: [/etc/kubernetes/manifests/kube-scheduler.yaml]
    "#);
}

#[test]
fn an_upgrade_can_leave_etcd_alone() {
    let script = r#"ssh master-1 'apt-get install -y kubeadm >/dev/null; kubeadm version -o json | grep -o "gitVersion.*"
kubeadm upgrade apply v1.36.4 --yes --etcd-upgrade=false | grep -o "Component.*"'"#;
    assert_snapshot!(run(script), @r#"
    gitVersion": "v1.36.4",
    Component "kube-apiserver" upgraded successfully!
    Component "kube-controller-manager" upgraded successfully!
    Component "kube-scheduler" upgraded successfully!
    podlab: other releases of kube-proxy are not modelled; its image is that of v1.36.2
    "#);
}
