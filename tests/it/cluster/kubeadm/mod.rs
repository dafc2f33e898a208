//! Clusters that are made with kubeadm. Its texts are those of the real one, or of its source.

mod certificates;
mod configuration;
mod kubeconfigs;
mod phases;
mod upgrades;

use insta::assert_snapshot;

use podlab_cluster::{Cluster, ClusterSpec, NodePool, Setup};
use podlab_explain::diagnosis::{Subject, diagnose};

use crate::harness::{boot, booted_with, slow};
use crate::workstation::sh;

/// `master-1`, the other control plane machines and `node-1`, and no cluster.
fn machines(control_planes: u32, setup: Setup) -> Cluster {
    let spec = ClusterSpec {
        control_planes,
        control_plane_setup: vec![setup],
        nodes: vec![NodePool { setup, ..NodePool::default() }],
        ..ClusterSpec::default()
    };
    boot(spec, 1, 8)
}

/// A cluster that podlab has built.
fn ordinary() -> Cluster {
    booted_with(1, 1, 30, |spec| spec.control_plane_nodes = true)
}

/// Runs each line by itself. The last line of every error, which is always the same, is left out.
fn transcript(cluster: &mut Cluster, script: &str) -> String {
    const FLANNEL: &str = include_str!("../../../../assets/addons/flannel.yaml");
    const LAST_LINE: &str = "To see the stack trace of this error execute with --v=5 or higher\n";
    cluster.write_workstation_file("flannel.yaml", FLANNEL.into()).unwrap();

    let lines = script.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.map(|line| format!("$ {line}\n{}", sh(cluster, line).replace(LAST_LINE, ""))).collect()
}

#[test]
fn two_machines_become_a_cluster() {
    let script = "
        kubectl get nodes
        ssh master-1 kubeadm init --pod-network-cidr=10.244.0.0/16
        mkdir ~/.kube; scp master-1:/etc/kubernetes/admin.conf ~/.kube/config; sleep 8
        kubectl get nodes; kubectl get pods,configmaps,secrets -n kube-system
        ssh master-1 kubeadm token create --print-join-command | ssh node-1 bash
        kubectl apply -f flannel.yaml > /dev/null; sleep 25; kubectl get nodes,csr; kubectl get pods -A";
    assert_snapshot!(transcript(&mut machines(1, Setup::Prepared), script));
}

#[test]
fn the_kernel_keeps_only_what_its_files_say() {
    let script = "
        ssh master-1 'systemctl stop containerd; kubeadm init 2>&1 | cut -c1-120; systemctl start containerd'
        ssh node-1 'swapon --show; free -m | tail -1; cat /proc/swaps; lsmod; sysctl net.bridge.bridge-nf-call-iptables=1'
        ssh node-1 'swapoff -a; modprobe br_netfilter; modprobe nope; echo 1 > /proc/sys/net/ipv4/ip_forward; swapon; lsmod'
        ssh node-1 'sysctl net.ipv4.ip_forward; echo vxlan > /etc/modules-load.d/a.conf; echo ip_vs > /etc/modules-load.d/b; reboot'
        sleep 22; ssh node-1 'swapon; lsmod; sysctl net.ipv4.ip_forward'";
    assert_snapshot!(transcript(&mut machines(1, Setup::Bare), script));
}

#[slow]
#[test]
fn a_failed_init_is_reset_and_run_again() {
    let script = "
        ssh master-1 'kubeadm init --ignore-preflight-errors=all 2>&1 | tail -3; journalctl -u kubelet -g swap -n 1'
        ssh master-1 'swapoff -a; sysctl -w net.ipv4.ip_forward=1; sleep 12; kubeadm init'
        ssh master-1 'echo n | kubeadm reset; echo y | kubeadm reset; ls /etc/kubernetes /var/lib/etcd; crictl ps -q'
        ssh master-1 'kubeadm init > /dev/null; mkdir .kube; cp /etc/kubernetes/admin.conf .kube/config'
        ssh master-1 kubectl apply -f - < flannel.yaml > /dev/null; sleep 15
        ssh master-1 'kubectl logs -n kube-flannel -l app=flannel -c kube-flannel --tail 1; modprobe br_netfilter; sleep 35'
        ssh master-1 'kubectl logs -n kube-flannel -l app=flannel -c kube-flannel --tail 1; kubectl get pods -A'";
    assert_snapshot!(transcript(&mut machines(1, Setup::Bare), script));
}

#[slow]
#[test]
fn why_blames_swap_for_a_failed_init_and_not_the_missing_network_plugin() {
    let mut cluster = machines(1, Setup::Bare);
    let output = sh(&mut cluster, "ssh master-1 kubeadm init --ignore-preflight-errors=all");
    assert!(output.contains("wait-control-plane"), "{output}");

    let diagnosis = diagnose(&cluster, &Subject::Machine("master-1".into()));
    assert_eq!(diagnosis.cause().finding.id, "kubelet-swap");
}

#[slow]
#[test]
fn a_control_plane_grows_and_shrinks() {
    let script = r#"
        ssh master-1 kubeadm init --control-plane-endpoint balancer --upload-certs --pod-network-cidr 10.244.0.0/16 > log; tail -17 log
        grep -A2 '^  kubeadm join' log > join; mkdir ~/.kube; scp master-1:/etc/kubernetes/admin.conf ~/.kube/config
        sed 's/--certificate-key.*//' join | ssh master-2 bash
        sed "s/--certificate-key.*/--certificate-key $(ssh master-2 kubeadm certs certificate-key)/" join | ssh master-2 bash 2>&1 | tail -2
        ssh master-2 bash < join
        ssh master-3 bash < join > /dev/null; ssh master-1 etcdctl member list; kubectl get nodes; kubectl get endpointslices
        ssh master-1 kubeadm reset -f | head -4; sleep 8; ssh master-2 etcdctl member list; kubectl get endpointslices"#;
    assert_snapshot!(transcript(&mut machines(3, Setup::Prepared), script));
}

#[test]
fn a_node_of_an_ordinary_cluster_leaves_and_returns() {
    let script = r#"
        ssh master-1 kubeadm token create abcdef.0123456789abcdef --print-join-command | tee join
        ssh node-1 bash < join
        ssh node-1 kubeadm reset -f 2>&1 | head -5
        sed s/cdef\ /cdee\ / join | ssh node-1 bash
        sed 's/sha256:./sha256:0/' join | ssh node-1 bash
        ssh node-1 timeout 6 $(sed s/abcdef/zzzzzz/ join) -v 5
        ssh node-1 timeout 1 $(sed s/6443/6444/ join) -v 5
        ssh node-1 bash < join 2>&1 | tail -2
        kubectl delete node node-1; ssh node-1 kubeadm reset -f > /dev/null 2>&1; ssh node-1 bash < join > /dev/null; sleep 12; kubectl get nodes
        kubectl auth whoami --kubeconfig /dev/null -s https://balancer:6443 --insecure-skip-tls-verify --token abcdef.0123456789abcdef"#;
    assert_snapshot!(transcript(&mut ordinary(), script));
}

#[test]
fn tokens_are_listed_deleted_and_expire() {
    let script = "
        ssh master-1 'kubeadm token create --ttl 5s; kubeadm token create aaaaaa.0123456789abcdef --ttl 0 --description hi'
        ssh master-1 'kubeadm token list; sleep 6; kubeadm token list -o json'
        kubectl get configmap -n kube-public cluster-info -o yaml | grep -o 'jws-[^.]*'
        ssh master-1 'kubeadm token create aaaaaa.0123456789abcdef; kubeadm token create abc; kubeadm token create --usages foo'
        ssh master-1 'kubeadm token delete aaaaaa zzzzzz; kubeadm token delete x; kubeadm token; kubeadm token list -x'
        ssh node-1 'kubeadm token generate; kubeadm token list'";
    assert_snapshot!(transcript(&mut ordinary(), script));
}

#[test]
fn phases_write_what_was_lost() {
    let script = "
        ssh master-1 'cd /etc/kubernetes; rm manifests/kube-scheduler.yaml admin.conf pki/apiserver.crt'
        ssh master-1 'kubeadm init phase control-plane scheduler; kubeadm init phase kubeconfig all; kubeadm init phase certs apiserver'
        ssh master-1 'rm /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs all'
        sleep 5; ssh master-1 'kubectl --kubeconfig /etc/kubernetes/admin.conf get pods -n kube-system; grep server: /etc/kubernetes/admin.conf'
        ssh master-1 'kubeadm init phase certs foo; kubeadm init phase certs all --pod-network-cidr x; kubeadm init phase etcd'";
    assert_snapshot!(transcript(&mut ordinary(), script));
}

#[test]
fn what_is_wrong_or_not_modelled_is_refused() {
    let script = r#"
        ssh master-1 'kubeadm config print init-defaults | tee c.yaml; kubeadm config images list; kubeadm init --config c.yaml'
        ssh master-1 'kubeadm init --config c.yaml --token-ttl 1h; kubeadm init --config none; kubeadm init --dry-run; kubeadm init now'
        ssh master-1 'for flag in service-cidr=10.1.0.0/16 pod-network-cidr={x,10.0.0.0/8,10.9.0.0/25} kubernetes-version={foo,1.30.1} control-plane-endpoint=k8s skip-phases=x token-ttl=1; do kubeadm init --$flag; done'
        ssh master-1 'kubeadm config images list --config <(sed "1,/^---/d; s/dnsDomain/dnsdomain/; s/1.36.0/1.35.1/" c.yaml) | head -1'
        ssh node-1 'kubeadm init; kubeadm join; kubeadm join 10.0.0.11 --token abc; kubeadm join phase preflight'"#;
    assert_snapshot!(transcript(&mut machines(1, Setup::Prepared), script));
}

#[slow]
#[test]
fn why_tells_a_master_how_to_join_and_blames_no_service_for_its_absence() {
    let data = tempfile::tempdir().unwrap();
    std::fs::write(data.path().join("ask.sh"), "why\nwhy machine/master-2\n").unwrap();

    let (_, printed) = crate::harness::podlab(data.path(), "sh --in bare-machines --step 5 ask.sh");
    assert!(printed.contains("Add --control-plane") && !printed.contains("service/"), "{printed}");
}
