//! kubeadm's upgrades, certificates, phases and configuration file.

use insta::assert_snapshot;

use podlab_cluster::{Cluster, ClusterSpec, NodePool, Setup};

use crate::harness::{boot, booted_with, slow};
use crate::workstation::{run, sh};

/// `master-1` and a `node-1` with one CPU and 1 GiB, both ready for kubeadm.
fn prepared_machines() -> Cluster {
    let mut pool = NodePool { setup: Setup::Prepared, ..NodePool::default() };
    pool.allocatable.extend([("cpu".into(), "1".into()), ("memory".into(), "1Gi".into())]);
    let spec = ClusterSpec {
        control_planes: 1,
        control_plane_setup: vec![Setup::Prepared],
        nodes: vec![pool],
        ..ClusterSpec::default()
    };
    boot(spec, 1, 8)
}

/// Without the line that ends every error, and without the time and place of a warning.
fn brief(output: &str) -> String {
    let lines = output.lines().filter(|line| !line.starts_with("To see the stack trace"));
    let lines = lines.map(|line| match line.split_once("] ") {
        Some((_, text)) if line.starts_with("W0") => format!("warning: {text}\n"),
        _ => format!("{line}\n"),
    });
    lines.collect()
}

#[slow]
#[test]
fn an_ordinary_cluster_is_upgraded_to_the_newest_patch() {
    let script = r#"ssh master-1 bash <<'END'
kubeadm upgrade plan --etcd-upgrade=false
apt-get install -y kubeadm >/dev/null
kubeadm upgrade apply v1.36.4 -y | grep 'staticpods\|SUCCESS'; sleep 15
kubeadm upgrade apply v1.36.4 -y | grep staticpods
kubeadm upgrade apply 1.36
END
kubectl version | grep Server"#;
    assert_snapshot!(brief(&run(script)));
}

#[test]
fn an_upgrade_applies_what_the_config_maps_say() {
    let script = r#"edit() { kubectl -n kube-system get cm $1 -o yaml | sed "$2" | kubectl replace -f -; }
edit kubeadm-config 's/scheduler: {}/scheduler: {extraArgs: [{name: bind-address, value: 0.0.0.0}]}/'
edit kubelet-config 's/^    memorySwap: {}/    maxPods: 50/'
ssh master-1 'kubeadm upgrade node | grep staticpods; grep bind-address /etc/kubernetes/manifests/kube-scheduler.yaml'
ssh node-1 'kubeadm upgrade node phase kubelet-config | tail -1; systemctl restart kubelet'; sleep 15
kubectl get node node-1 -o jsonpath='{.status.capacity.pods}{"\n"}'
kubectl -n kube-system delete cm kubeadm-config; ssh node-1 kubeadm upgrade node"#;
    assert_snapshot!(brief(&run(script)));
}

#[test]
fn a_renewal_keeps_the_rest_of_a_kubeconfig_and_needs_the_key_of_the_authority() {
    let script = r#"ssh master-1 bash <<'END'
cd /etc/kubernetes
sed -i s/balancer/master-1/ admin.conf; kubeadm certs renew admin.conf; grep server: admin.conf
rm pki/front-proxy-client.key; kubeadm certs renew front-proxy-client; stat -c '%a %n' pki/front-proxy-client.*
mv pki/ca.key /root; kubeadm certs renew apiserver; kubeadm certs check-expiration | grep '^ca '
mv /root/ca.key pki; echo broken > pki/etcd/peer.crt; kubeadm certs check-expiration
END"#;
    assert_snapshot!(brief(&run(script)));
}

#[test]
fn a_phase_checks_the_files_that_it_finds() {
    let script = r#"ssh master-1 bash <<'END'
cd /etc/kubernetes
cp pki/etcd/peer.crt pki/apiserver.crt; kubeadm init phase certs apiserver
rm pki/etcd/server.*; kubeadm init phase certs etcd-server
echo broken > pki/sa.key; kubeadm init phase certs sa
kubeadm init phase kubeconfig admin
echo 'kind: Config' > scheduler.conf; kubeadm init phase kubeconfig scheduler
rm pki/ca.key pki/apiserver.key; kubeadm init phase certs all
END"#;
    assert_snapshot!(brief(&run(script)));
}

#[test]
fn a_phase_gives_the_administrator_back_their_rights() {
    let script = "kubectl delete clusterrolebinding kubeadm:cluster-admins
ssh master-1 kubeadm init phase upload-config kubelet; kubectl get clusterrolebinding kubeadm:cluster-admins -o name";
    assert_snapshot!(brief(&run(script)));
}

#[test]
fn mistakes_in_the_configuration_file_are_reported() {
    let script = r#"ssh master-1 bash <<'END'
try() { printf "apiVersion: kubeadm.k8s.io/${2:-v1beta4}\nkind: ClusterConfiguration\n$1\n" > c.yaml; kubeadm init phase certs sa --config c.yaml; }
kubelet='---\napiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration'
try 'apiServer: {extraArgs: [{name: v, value: 5}]}'
try 'apiServer: {extraArgs: {v: "5"}}'
try 'scheduler: {extraArgs: [{nam: v}]}'
try 'networking: {podSubnet: 192.168.0.5/30}'
try 'controlPlaneEndpoint: https://balancer:6443'
try '---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration'
try '' v1beta2
try "$kubelet\nmaxPods: many"
try "$kubelet\nmaxpods: 5\nreadOnlyPort: 10255"
kubeadm init phase certs apiserver --apiserver-advertise-address master-1
kubeadm init phase control-plane scheduler --scheduler-extra-args v=5
END"#;
    assert_snapshot!(brief(&run(script)));
}

#[test]
fn init_skips_whole_phases_and_merges_what_the_file_says() {
    let script = r#"ssh master-1 bash <<'END'
kubeadm init --skip-phases=upload-certs
cat > c.yaml <<'FILE'
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
scheduler:
  extraArgs: [{name: bind-address, value: 0.0.0.0}, {name: v, value: "1"}, {name: v, value: "2"}]
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}}
FILE
kubeadm init --config c.yaml --skip-phases=addon 2>&1 | grep 'recommended\|addons\|Checking kube-sch\|successfully'
grep -e --v= -e --bind /etc/kubernetes/manifests/kube-scheduler.yaml
grep -A7 ^authentication /var/lib/kubelet/config.yaml
kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get cm kubeadm-config -o yaml | grep -B1 disabled
END"#;
    assert_snapshot!(brief(&sh(&mut prepared_machines(), script)));
}

#[test]
fn a_machine_that_is_too_small_fails_the_preflight_checks() {
    let script = "ssh node-1 kubeadm init phase preflight";
    assert_snapshot!(brief(&sh(&mut prepared_machines(), script)));
}

#[test]
fn a_worker_registers_with_the_taints_of_its_configuration() {
    let script = r#"ssh master-1 kubeadm token create abcdef.0123456789abcdef; ssh node-1 kubeadm reset -f >/dev/null 2>&1; kubectl delete node node-1
ssh node-1 bash <<'END'
kubeadm config print join-defaults | sed 's/kube-apiserver:/balancer:/; s/taints: null/taints: [{key: gpu, effect: NoSchedule}]/' > c.yaml
kubeadm join --config c.yaml --skip-phases=control-plane-prepare | grep joined; cat /var/lib/kubelet/kubeadm-flags.env
END
sleep 20; kubectl describe node node-1 | grep gpu"#;
    assert_snapshot!(brief(&run(script)));
}

#[test]
fn tokens_are_created_and_deleted_before_a_later_argument_is_refused() {
    assert_snapshot!(run(r#"
ssh master-1 bash <<'END'
kubeadm token create abcdef.0123456789abcdef --certificate-key 00 2>&1 | grep -o 'cannot use.*'
kubeadm token delete abcdef bad 2>&1 | grep -o 'bootstrap.*deleted\|given token'
END
"#), @r#"
    cannot use --certificate-key without --print-join-command
    bootstrap token "abcdef" deleted
    given token
    "#);
}

#[test]
fn an_upgrade_rewrites_the_manifest_of_etcd() {
    let script = r#"ssh master-1 bash <<'END'
sed -i s/snapshot-count=10000/snapshot-count=5000/ /etc/kubernetes/manifests/etcd.yaml; sleep 40
kubeadm upgrade node | grep '"etcd"'; grep -o 'snapshot-count.*' /etc/kubernetes/manifests/etcd.yaml
END
sleep 60; kubectl get namespace default -o name"#;
    assert_snapshot!(run(script), @r#"
    [upgrade/staticpods] Preparing for "etcd" upgrade
    [upgrade/staticpods] Component "etcd" upgraded successfully!
    snapshot-count=10000
    namespace/default
    "#);
}

#[slow]
#[test]
fn each_component_of_an_upgrade_has_its_own_five_minutes() {
    let script = r#"ssh master-1 bash <<'END'
apt-get install -y kubeadm >/dev/null; systemctl stop kubelet
(sleep 298; systemctl start kubelet) &
kubeadm upgrade apply v1.36.4 -y 2>&1 | grep -o 'SUCCESS\|did not change'
END"#;
    assert_snapshot!(run(script), @r#"
    SUCCESS
    "#);
}

#[test]
fn a_certificate_of_another_authority_with_the_same_name_is_refused() {
    let script = r#"ssh master-1 bash <<'END'
cd /etc/kubernetes/pki
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes -keyout /root/other.key -out apiserver.crt 2>/dev/null
kubeadm init phase certs apiserver 2>&1 | grep -o 'certificate apiserver not signed by CA'
END"#;
    assert_snapshot!(run(script), @r#"
    certificate apiserver not signed by CA
    "#);
}

#[test]
fn init_warns_of_unusual_authorization_modes_and_names_a_proxy() {
    let script = r#"ssh master-1 bash <<'END'
printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\napiServer: {extraArgs: [{name: authorization-mode, value: "RBAC,node"}]}\n' > c.yaml
HTTPS_PROXY=http://proxy:3128 kubeadm init phase preflight 2>&1 | grep podlab
kubeadm init phase control-plane apiserver --config c.yaml 2>&1 | grep -o 'manifests.go.*'
END"#;
    assert_snapshot!(run(script), @r#"
    podlab: $HTTPS_PROXY is not modelled; it has no effect on kubeadm
    manifests.go:276] ignoring unknown kube-apiserver authorization-mode "node"
    manifests.go:283] the default kube-apiserver authorization-mode is "Node,RBAC"; using "RBAC"
    "#);
}

#[slow]
#[test]
fn a_failed_bootstrap_leaves_no_token_behind() {
    let script = r#"join=$(ssh master-1 kubeadm token create --print-join-command)
kubectl delete clusterrolebinding kubeadm:node-autoapprove-bootstrap >/dev/null; kubectl delete node node-1 >/dev/null
ssh node-1 "kubeadm reset -f >/dev/null 2>&1; $join 2>&1 | grep -o 'phase.*TLS bootstrap'; ls /etc/kubernetes | grep -c bootstrap; true""#;
    assert_snapshot!(run(script), @r#"
    phase kubelet-wait-bootstrap: failed while waiting for TLS bootstrap
    0
    "#);
}

#[test]
fn join_names_an_admin_conf_that_it_does_not_use() {
    let script = r#"join=$(ssh master-1 kubeadm token create --print-join-command)
ssh master-1 "$join --control-plane --ignore-preflight-errors=all --skip-phases=control-plane-prepare,kubelet-start,etcd-join 2>&1 | grep podlab""#;
    assert_snapshot!(run(script), @r#"
    podlab: joining with the credentials in /etc/kubernetes/admin.conf is not modelled; the token is used
    "#);
}

#[test]
fn the_plan_warns_of_api_servers_of_different_versions() {
    let mut cluster = booted_with(3, 1, 30, |spec| spec.control_plane_nodes = true);
    let script = r#"ssh master-1 bash <<'END'
apt-get install -y kubeadm >/dev/null; kubeadm upgrade apply v1.36.3 -y >/dev/null; sleep 20
kubeadm upgrade plan 2>&1 | grep -o 'discovered.*]\|^kube-apiserver *master-.'
END"#;
    assert_snapshot!(sh(&mut cluster, script), @r#"
    discovered: v1.36.2 on nodes [master-2 master-3], v1.36.3 on nodes [master-1]
    kube-apiserver            master-2
    kube-apiserver            master-3
    kube-apiserver            master-1
    "#);
}
