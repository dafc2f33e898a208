//! Tests of `etcdctl` on control-plane nodes, with and without quorum.

use podlab_cluster::{ComponentName, Fault, Input};

use crate::harness::{apply_ok, booted_with, kubectl, wait};
use crate::workstation::sh;

const FLAGS: &str = "--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key";

#[test]
fn its_members_answer_as_long_as_they_agree() {
    let mut cluster = booted_with(3, 1, 30, |spec| spec.control_plane_nodes = true);
    let mut transcript = String::new();
    let mut etcdctl = |cluster: &mut podlab_cluster::Cluster, args: &str| {
        let output = kubectl(
            cluster,
            &format!("exec -n kube-system etcd-master-1 -- etcdctl {FLAGS} {args}"),
        );
        transcript += &format!("$ etcdctl {args}\n{output}");
    };
    for args in [
        "endpoint health --cluster",
        "member list -w table",
        "get /registry/namespaces --prefix --keys-only",
        "get /registry/namespaces/default --print-value-only",
        "get /registry/pods --prefix --count-only -w fields",
        "alarm list",
        "compact 5",
        "compact 5",
        "defrag",
        "snapshot save /none/snap.db",
        "put /a b",
    ] {
        etcdctl(&mut cluster, args);
    }
    let status = kubectl(
        &mut cluster,
        &format!(
            "exec -n kube-system etcd-master-1 -- etcdctl {FLAGS} endpoint status --cluster -w table"
        ),
    );
    assert_eq!((status.lines().count(), status.matches("3.6.8").count()), (7, 3), "{status}");
    let bare = kubectl(&mut cluster, "exec -n kube-system etcd-master-1 -- etcdctl get /a");
    assert!(
        bare.contains("error reading server preface: EOF")
            && bare.contains("Error: context deadline exceeded"),
        "{bare}"
    );
    insta::assert_snapshot!(transcript);
}

#[test]
fn each_subcommand_has_its_own_flags_and_formats() {
    let mut cluster = booted_with(1, 1, 30, |spec| spec.control_plane_nodes = true);
    let mut transcript = String::new();
    for line in [
        "etcdctl get /registry/namespaces/ --prefix --keys-only --order=descend --limit=2",
        "etcdctl get /registry/namespaces/k /registry/namespaces/kube-s --keys-only",
        "etcdctl get /registry/namespaces/kube-s --from-key --keys-only --limit 1",
        "etcdctl get /registry/namespaces/ --prefix --count-only",
        "etcdctl get x -wfields | cut -d: -f1",
        "etcdctl get x --sort-by=size",
        "etcdctl get x --limit=many",
        "etcdctl member list -w json | jq -c '.header | keys'",
        "etcdctl member list --bogus=1",
        "etcdctl member list --cluster",
        "etcdctl -w=json endpoint health | jq -c '.[] | del(.took)'",
        "etcdctl alarm list --hex -w json",
        "etcdctl move-leader 1 --cluster",
        "etcdctl snapshot save",
        "etcdctl snapshot save a.db --endpoints=10.0.0.11:2379,10.0.0.12:2379",
        "etcdctl snapshot save a.db &> /dev/null; etcdutl snapshot status a.db -w json | jq -c keys",
        "etcdutl endpoint health",
        "etcdutl snapshot restore a.db --name=a --initial-cluster=a=https://10.0.0.11:2380",
        "etcdutl snapshot restore a.db > /dev/null",
    ] {
        let script = format!("ssh master-1 bash <<'EOF' 2>&1\n{line}\nEOF\necho \"[$?]\"");
        transcript += &format!("$ {line}\n{}", sh(&mut cluster, &script));
    }
    insta::assert_snapshot!(transcript);
}

/// Runs etcdctl while the other members are down; its log is read after they are back.
const ETCDCTL_POD: &str = r#"
apiVersion: v1
kind: Pod
metadata: {name: witness}
spec:
  nodeName: master-1
  hostNetwork: true
  restartPolicy: Never
  volumes: [{name: host, hostPath: {path: /}}]
  containers:
  - name: shell
    image: busybox:1.36
    volumeMounts: [{name: host, mountPath: /host}]
    command: [chroot, /host, sh, -c]
    args:
    - |
      sleep 15
      cd /etc/kubernetes/pki/etcd
      export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
      etcdctl endpoint health
      etcdctl get /registry/namespaces/default --keys-only
      etcdctl get /registry/namespaces/default --keys-only --consistency=s
      etcdctl member list --consistency=s
      etcdctl alarm disarm --command-timeout=10s
      etcdctl --endpoints=10.0.0.12:2379 member list
      etcdctl snapshot save /root/snap.db && etcdutl snapshot status /root/snap.db | cut -d, -f5
"#;

#[test]
fn without_a_quorum_a_member_says_only_what_it_knows_itself() {
    let mut cluster = booted_with(3, 1, 30, |spec| spec.control_plane_nodes = true);
    apply_ok(&mut cluster, ETCDCTL_POD);
    wait(&mut cluster, 8);
    for node in ["master-2", "master-3"] {
        cluster.submit(Input::Fault(Fault::StopComponent {
            component: ComponentName::Etcd,
            node: Some(node.into()),
        }));
    }
    wait(&mut cluster, 50);
    for node in ["master-2", "master-3"] {
        let component = ComponentName::Etcd;
        cluster.submit(Input::Fault(Fault::StartComponent { component, node: Some(node.into()) }));
    }
    wait(&mut cluster, 30);
    insta::assert_snapshot!(kubectl(&mut cluster, "logs witness"));
}
