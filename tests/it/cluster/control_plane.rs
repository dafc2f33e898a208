//! Administering the control plane over ssh: etcd's members and data, certificates and upgrades.

use std::sync::Arc;

use podlab_cluster::{Cluster, ClusterSpec, Input};
use podlab_engine::SimDuration;

use crate::harness::{booted_with, kubectl, kubectl_with_stdin, play, play_ok, slow};

fn cluster(masters: u32, set_up: impl FnOnce(&mut ClusterSpec)) -> Cluster {
    booted_with(masters, 1, 8, |spec| {
        spec.control_plane_nodes = true;
        set_up(spec);
    })
}

#[test]
fn ssh_works_without_api_server_and_kubelet() {
    let script = "
        ssh master-1 sed -i s/v1.36.2/v1.63.2/ /etc/kubernetes/manifests/kube-apiserver.yaml
        kubectl get nodes
        problems
        ssh root@master-1 'sudo systemctl stop kubelet; systemctl status kubelet; hostname; pwd; echo x >/dev/null'
        ssh master-1 sed -i s/v1.63.2/v1.36.2/ /etc/kubernetes/manifests/kube-apiserver.yaml
        kubectl get nodes
        ssh master-1 systemctl start kubelet
        wait 15s
        kubectl get pods -n kube-system -o name
        ssh master-1 'crictl ps -q | wc -l; mv /etc/kubernetes/manifests/* /tmp; sleep 3; crictl ps -q | wc -l; mv /tmp/*.yaml /etc/kubernetes/manifests'
        wait 6s
        kubectl get nodes -o name
        scp master-1:/etc/hostname node-1:
        ssh 10.0.1.1 'cat hostname; kubectl get pods; kubeadm init; systemctl restart etcd'
        scp master-1:/etc node-1:
        scp node-1:hostname master-1:/no/where
        ssh
        ssh nobody
        fault NodeDown node-1
        ssh node-1 true";
    insta::assert_snapshot!(play(&mut cluster(1, |_| ()), script));
}

#[test]
fn a_login_shell_takes_keys_until_the_machine_loses_power() {
    let mut cluster = cluster(1, |_| ());
    cluster.submit(Input::AtTerminal {
        invocation: 1,
        line: "ssh node-1".into(),
        files: Arc::default(),
    });
    cluster.submit(Input::Typed { invocation: 1, bytes: b"kubelet --version\r".to_vec() });
    cluster.run_until(cluster.now() + SimDuration::from_secs(1));
    play_ok(&mut cluster, "fault NodeDown node-1\nwait 1s");
    let (code, output) = cluster.outcome_of(1).unwrap();
    assert!(
        output.contains("root@node-1:~# ") && output.contains("Kubernetes v1.36.2"),
        "{output}"
    );
    assert!(
        code == 255 && output.ends_with("Connection to node-1 closed by remote host.\r\n"),
        "{output}"
    );
}

#[test]
fn a_member_that_lost_its_data_is_replaced() {
    let script = "
        fault LoseEtcdData master-3
        wait 7s
        problems
        ssh master-1 etcdctl member add master-4 --peer-urls=https://10.0.0.14:2380
        ssh master-1 'for id in 2 0 zz 3; do etcdctl member remove $id; done'
        ssh master-1 etcdctl member add again --peer-urls=https://10.0.0.12:2380
        ssh master-1 'etcdctl member add master-3 --learner --peer-urls=https://10.0.0.13:2380; etcdctl member promote 4; etcdctl member list'
        wait 3s
        ssh master-1 'etcdctl member promote 4; etcdctl move-leader 4 --cluster; sleep 1; etcdctl move-leader 2'
        ssh master-3 etcdctl member remove 1
        wait 3s
        problems
        ssh master-3 'etcdctl member list; etcdctl get /registry/namespaces/default --keys-only'";
    insta::assert_snapshot!(play(&mut cluster(3, |_| ()), script));
}

#[test]
fn a_restore_goes_back_and_the_old_directory_still_works() {
    let script = "
        kubectl create configmap before
        ssh master-1 'etcdctl snapshot save s.db 2>/dev/null; etcdctl member remove 1'
        kubectl create configmap after
        ssh master-1 'for rest in --data-dir=/var/lib/etcd --bump-revision=5 --name=x; do etcdutl snapshot restore s.db $rest; done'
        ssh master-1 'etcdutl snapshot restore none.db; etcdutl snapshot restore /etc/hostname'
        ssh master-1 etcdutl snapshot restore s.db --data-dir /var/lib/restored
        ssh master-1 sed -i s,lib/etcd,lib/restored, /etc/kubernetes/manifests/etcd.yaml
        wait 1s
        kubectl get configmaps -o name
        ssh master-1 sed -i s,lib/restored,lib/etcd, /etc/kubernetes/manifests/etcd.yaml
        wait 1s
        kubectl get configmaps -o name";
    insta::assert_snapshot!(play(&mut cluster(1, |_| ()), script));
}

#[test]
fn three_machines_that_restore_one_snapshot_form_one_cluster() {
    let mut cluster = cluster(3, |_| ());
    play_ok(
        &mut cluster,
        "ssh master-1 etcdctl snapshot save s.db\nkubectl create configmap after",
    );
    let peers = "m1=https://10.0.0.11:2380,m2=https://10.0.0.12:2380,m3=https://10.0.0.13:2380";
    for n in 1..=3 {
        let script = format!(
            "scp master-1:s.db master-{n}:
             ssh master-{n} etcdutl snapshot restore s.db --name m{n} --initial-cluster {peers} --initial-advertise-peer-urls https://10.0.0.1{n}:2380 --data-dir /new
             ssh master-{n} sed -i s,/var/lib/etcd,/new, /etc/kubernetes/manifests/etcd.yaml
             wait 3s
             problems"
        );
        let transcript = play(&mut cluster, &script);
        assert_eq!(transcript.contains("SeparateEtcd"), n < 3, "{transcript}");
    }
    assert_eq!(cluster.etcd_summary().connected, 3);
    assert_eq!(kubectl(&mut cluster, "create configmap after"), "configmap/after created\n");
}

#[test]
fn a_full_database_needs_compaction_defragmentation_and_disarming() {
    let script = "
        fault FillEtcd
        wait 1s
        kubectl create configmap a
        ssh master-1 'etcdctl endpoint health; etcdctl defrag; etcdctl alarm disarm'
        kubectl create configmap a
        ssh master-1 'etcdctl compact $(etcdctl get x -w fields | head -1 | cut -d: -f2) >/dev/null; etcdctl defrag'
        kubectl create configmap a
        ssh master-1 etcdctl alarm disarm
        kubectl create configmap a";
    insta::assert_snapshot!(play(&mut cluster(1, |_| ()), script));
}

#[test]
fn certificates_expire_and_clients_reload_them_only_when_they_start() {
    let script = "
        ssh node-1 'sed -i /rotateCertificates/s/true/false/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
        fault AgeCertificates 360
        ssh master-1 kubeadm certs check-expiration
        fault AgeCertificates 6
        kubectl get nodes
        wait 30s
        ssh master-1 openssl x509 -in /var/lib/kubelet/pki/kubelet-client-current.pem -noout -subject -dates
        ssh master-1 'kubeadm certs renew nothing; kubeadm certs renew all | tail -3'
        kubectl get nodes
        wait 11s
        problems
        scp master-1:/etc/kubernetes/admin.conf ~/.kube/config
        kubectl logs -n kube-system kube-scheduler-master-1 --tail=1
        ssh node-1 journalctl -u kubelet -n 3
        ssh master-1 'crictl stop $(crictl ps -q --name ^kube-) | wc -l'
        wait 11s
        problems";
    insta::assert_snapshot!(play(&mut cluster(1, |_| ()), script));
}

const BETA_BUDGET: &str = "apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {minAvailable: 1}";

#[test]
fn an_upgrade_takes_one_minor_version_and_removes_beta_apis() {
    let mut cluster = cluster(1, |spec| spec.version = Some("v1.24.3".into()));
    let mut transcript = kubectl_with_stdin(&mut cluster, "apply -f -", Some(BETA_BUDGET));
    let script = "
        ssh master-1 kubeadm upgrade apply v1.26.0 --force
        ssh master-1 'apt-mark hold kubeadm; apt-get install -y kubeadm=1.25.1-1.1; apt-get install -y kubeadm=1.25.1'
        ssh master-1 'apt-mark unhold kubeadm; apt-get install -y kubeadm=1.25.1-*; kubeadm upgrade plan'
        ssh node-1 'apt-get install -y kubelet=1.25.1-1.1 >/dev/null; systemctl restart kubelet; kubeadm upgrade plan'
        problems
        ssh master-1 kubeadm upgrade apply v1.25.1 --yes
        problems
        wait 15s
        kubectl version
        kubectl get nodes
        kubectl get pods -n kube-system -o custom-columns=IMAGE:.spec.containers[0].image,PHASE:.status.phase
        kubectl get pdb -o name";
    transcript += &play(&mut cluster, script);
    transcript += &kubectl_with_stdin(&mut cluster, "apply -f -", Some(BETA_BUDGET));
    insta::assert_snapshot!(transcript);
}

#[slow]
#[test]
fn further_masters_follow_the_first_and_old_kubelets_hold_an_upgrade_back() {
    let mut cluster = cluster(3, |spec| {
        spec.version = Some("v1.35.0".into());
        spec.nodes[0].version = Some("v1.32.0".into());
    });
    let script = "
        ssh master-1 'apt-get install -y kubeadm >/dev/null; kubeadm upgrade apply v1.36.2 -y'
        ssh master-1 'kubeadm upgrade apply v1.36.2 -f | grep SUCCESS'
        ssh master-2 'apt-get install -y kubeadm >/dev/null; kubeadm upgrade node'
        problems";
    insta::assert_snapshot!(play(&mut cluster, script));
    let minors: Vec<_> =
        cluster.control_plane_nodes().iter().map(|host| host.server_version().minor).collect();
    assert_eq!(minors, [36, 36, 35]);
}
