//! The programs of a node: containerd, crictl, systemctl, ss and etcdctl.

use insta::assert_snapshot;

use super::run;

#[test]
fn containerd_reads_its_configuration() {
    let script = r#"ssh node-1 bash <<'END'
mkdir -p /etc/containerd; cd /etc/containerd
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > config.toml
echo 'oom_score = 5' >> config.toml
systemctl restart containerd; journalctl -u containerd -o cat | grep podlab
echo 'disabled_plugins = ["cri"]' > config.toml
systemctl restart containerd; systemctl is-active containerd; crictl ps
kubeadm config images pull 2>&1 | grep -o 'code = .*'
rm config.toml; systemctl restart containerd; crictl version >/dev/null && echo works
END"#;
    assert_snapshot!(run(script), @r#"
    podlab does not model oom_score=5 in /etc/containerd/config.toml; it has no effect
    active
    level=fatal msg="validate service connection: validate CRI v1 runtime API for endpoint \"unix:///run/containerd/containerd.sock\": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"
    code = Unimplemented desc = unknown service runtime.v1.RuntimeService
    works
    "#);
}

#[test]
fn systemctl_and_journalctl_read_options_as_systemd_does() {
    let script = r#"ssh node-1 bash <<'END'
systemctl --no-page is-active kubelet
systemctl --type=bogus
systemctl mask later; systemctl unmask later
journalctl -b all --no-page -u containerd -o cat
journalctl --since tomorrow --until today
END"#;
    assert_snapshot!(run(script), @r#"
    active
    Unknown unit type or load state 'bogus'.
    Use -t help to see a list of allowed values.
    Unit later.service does not exist, proceeding anyway.
    Created symlink /etc/systemd/system/later.service → /dev/null.
    Removed "/etc/systemd/system/later.service".
    Started containerd.service - containerd container runtime.
    --since= must be before --until=.
    [exit 1]
    "#);
}

#[test]
fn crictl_runs_commands_in_containers_and_measures_them() {
    let script = r#"kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'; sleep 20
ssh node-1 'id=$(crictl ps -q --name web | cut -c1-5)
crictl exec $id hostname; echo piped | crictl exec -i $id cat
crictl exec $id sh -c "exit 3"; echo $?
crictl exec $id nope 2>&1 | grep -o "exec: .*PATH"
crictl exec -it $id sh; crictl exec --sync $id true
crictl stats $id; crictl stats | wc -l'"#;
    assert_snapshot!(run(script));
}

#[test]
fn crictl_pulls_and_removes_images() {
    let script = r#"ssh node-1 bash <<'END'
crictl pull redis:7; crictl pull busybox >/dev/null; crictl pull nginx:nope
crictl rmi busybox; crictl rmi busybox
crictl rmi --prune; crictl images -q | wc -l
END"#;
    assert_snapshot!(run(script));
}

#[test]
fn ss_lists_what_listens_on_a_node_at_that_moment() {
    let script = r#"kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"master-1","hostNetwork":true}}'; sleep 20
ssh master-1 bash <<'END'
ss -ltnp | sed 's/,pid=.*//'
mv /etc/kubernetes/manifests/kube-scheduler.yaml .; sleep 25; systemctl stop kubelet
ss -ltnp | grep -c 'kubelet\|kube-scheduler'
ss -Hltn sport = :6443; netstat -ltn | grep 6443
END"#;
    assert_snapshot!(run(script));
}

#[test]
fn etcdctl_corrects_the_peer_url_of_a_member() {
    let script = r#"ssh master-1 bash <<'END'
etcdctl member add master-2 --learner --peer-urls=https://10.0.0.99:2380 >/dev/null
for id in 2 1 9; do etcdctl member update $id --peer-urls=https://10.0.0.12:2380; done
etcdctl member update 1 --peer-urls=https://10.0.0.77:2380
etcdctl member list
END"#;
    assert_snapshot!(run(script));
}

#[test]
fn a_unit_that_does_not_exist_can_be_unmasked() {
    let script = r#"ssh node-1 systemctl unmask never"#;
    assert_snapshot!(run(script), @"Unit never.service does not exist, proceeding anyway.");
}
