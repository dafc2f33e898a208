//! Breaking a node by its units and files, and the tools that show the way to the fault.
//!
//! The kubelet's messages are those of the real binary, as far as it gets without a container
//! runtime; the later ones are those of its source.

use insta::assert_snapshot;
use podlab_cluster::{Cluster, NetworkSpec};
use podlab_network::Plugin;

use crate::harness::{booted_with, kubectl, play, play_ok};

const CONFIG: &str = "/var/lib/kubelet/config.yaml";
const KUBECONFIG: &str = "/etc/kubernetes/kubelet.conf";
const DROP_IN: &str = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";
const READY: &str = r#"kubectl get node node-1 -o jsonpath='{.status.conditions[3].status}: {.status.conditions[3].message}{"\n"}'"#;

fn cluster() -> Cluster {
    booted_with(1, 1, 8, |spec| spec.control_plane_nodes = true)
}

/// Plays a script in which `CONFIG`, `KUBECONFIG`, `DROP_IN` and `READY` stand for the constants.
fn transcript(cluster: &mut Cluster, script: &str) -> String {
    let mut text = String::new();
    for line in script.trim().lines().map(str::trim) {
        let command = line
            .replace("KUBECONFIG", KUBECONFIG)
            .replace("CONFIG", CONFIG)
            .replace("DROP_IN", DROP_IN)
            .replace("READY", READY);
        let played = play(cluster, &command);
        text += &format!("$ {line}\n{}", played.split_once('\n').unwrap().1);
    }
    text
}

/// For each change to a sound node: the state of the kubelet after a restart, and its errors.
fn errors_after(changes: &str) -> String {
    let mut text = String::new();
    for change in changes.trim().lines().map(str::trim) {
        let script = format!(
            "ssh node-1 '{change}; systemctl daemon-reload; systemctl restart kubelet; \
             systemctl is-active kubelet; \
             journalctl -u kubelet -o cat -g \"err=|EXEC|Refus|environment|Standalone|podlab\" | sed \"s/^[EI]0.*go:[0-9]*] //\"'"
        );
        let played = transcript(&mut cluster(), &script);
        text += &format!("# {change}\n{}", played.split_once('\n').unwrap().1);
    }
    text
}

#[test]
fn a_wrong_unit_or_flag_keeps_the_kubelet_down() {
    assert_snapshot!(errors_after(
        "sed -i s,/usr/bin,/usr/local/bin, DROP_IN
        chmod -x /usr/bin/kubelet
        sed -i /^ExecStart=$/d DROP_IN
        sed -i s,=-/etc/default/kubelet,=/etc/sysconfig/kubelet, DROP_IN
        rm DROP_IN
        sed -i s/--kubeconfig=[a-z./]*// DROP_IN
        echo KUBELET_EXTRA_ARGS=--network-plugin=cni > /etc/default/kubelet
        echo KUBELET_KUBEADM_ARGS=--max-pods=many > /var/lib/kubelet/kubeadm-flags.env
        echo KUBELET_EXTRA_ARGS=--node-labels=node-role.kubernetes.io/worker= > /etc/default/kubelet"
    ));
}

#[test]
fn a_wrong_configuration_keeps_the_kubelet_down() {
    assert_snapshot!(errors_after(
        "rm CONFIG
        : > CONFIG
        echo a: b: c >> CONFIG
        echo maxPods: many >> CONFIG
        sed -i s/v1beta1/v1/ CONFIG
        echo imageGCHighThresholdPercent: 70 >> CONFIG
        echo evictionSoft: {memory.available: 1Gi} >> CONFIG
        sed -i s/ca.crt/CA.crt/ CONFIG
        echo > /etc/kubernetes/pki/ca.crt
        sed -i s/containerd.sock/cri.sock/ CONFIG
        systemctl stop containerd"
    ));
}

#[test]
fn a_wrong_kubeconfig_keeps_the_kubelet_from_the_api() {
    assert_snapshot!(errors_after(
        "rm KUBECONFIG
        : > KUBECONFIG
        rm /var/lib/kubelet/pki/*
        sed -i s/:6443/:6433/ KUBECONFIG
        sed -i s/balancer/localhost/ KUBECONFIG
        sed -i s/balancer/controlplane/ KUBECONFIG
        sed -i /certificate-authority-data/d KUBECONFIG"
    ));
}

#[test]
fn what_has_no_effect_is_named_in_the_journal() {
    assert_snapshot!(errors_after(
        r#"echo maxPod: 3 >> CONFIG; sed -i s/10248/10247/ CONFIG
        echo KUBELET_EXTRA_ARGS=--node-ip=10.9.9.9 > /etc/default/kubelet; echo Nice=5 >> DROP_IN
        sed -i "s/$/$(printf \\r)/" CONFIG DROP_IN KUBECONFIG; sed -i s/balancer/master-1/ KUBECONFIG"#
    ));
}

#[test]
fn swap_keeps_the_kubelet_down_unless_it_is_allowed() {
    let mut cluster = booted_with(1, 1, 8, |spec| {
        spec.host_files.insert("/swap.img".into(), "SWAPSPACE2".into());
    });
    let script = "
        ssh node-1 'swapon /swap.img; systemctl restart kubelet'
        ssh node-1 journalctl -u kubelet -g swap -n 1
        ssh node-1 'echo failSwapOn: false >> CONFIG'
        wait 12s
        READY";
    assert_snapshot!(transcript(&mut cluster, script));
}

#[test]
fn systemd_restarts_the_unit_that_it_has_loaded() {
    let script = "
        ssh node-1 systemctl status kubelet
        ssh node-1 'sed -i s,/usr/bin,/opt, DROP_IN; systemctl restart kubelet; systemctl is-active kubelet'
        ssh node-1 'systemctl daemon-reload; service kubelet restart; timeout 21 journalctl -fu kubelet -n0 -g counter'
        ssh node-1 'systemctl status kubelet -n 0; echo $?; systemctl list-units; journalctl -xeu kubelet -n 2'
        ssh node-1 'sed -i s,/opt,/usr/bin, DROP_IN; systemctl daemon-reload; systemctl cat kubelet | grep -e ^#./ -e Exec'
        wait 10s
        ssh node-1 'journalctl -u kubelet --since \"9 sec ago\" --no-pager; pgrep -l kubelet'";
    assert_snapshot!(transcript(&mut cluster(), script));
}

#[test]
fn a_disabled_kubelet_stays_down_after_a_reboot() {
    let script = "
        ssh master-1 'systemctl disable kubelet; systemctl is-enabled kubelet; systemctl is-active kubelet; reboot'
        wait 25s
        ssh master-1 'systemctl is-active kubelet containerd; journalctl -b; journalctl -b -2; crictl ps -q'
        kubectl get nodes
        ssh master-1 'systemctl mask kubelet; systemctl start kubelet; systemctl unmask kubelet; systemctl enable --now kubelet'
        wait 20s
        kubectl get nodes";
    assert_snapshot!(transcript(&mut cluster(), script));
}

#[test]
fn the_tools_refuse_what_they_cannot_do() {
    let script = "
        ssh node-1 'systemctl status nope; systemctl restart nope; systemctl restrat kubelet; systemctl start'
        ssh node-1 'systemctl --frob; systemctl --user status kubelet; systemctl edit kubelet; systemctl reload kubelet'
        ssh node-1 'journalctl kubelet; journalctl --since soon; journalctl -o json; journalctl -u; journalctl -u nope'
        ssh node-1 kubeadm kubeconfig user --client-name intruder";
    assert_snapshot!(transcript(&mut cluster(), script));
}

#[test]
fn settings_have_their_effect_after_a_restart() {
    let script = r#"
        ssh node-1 'sed -i -e s/10.96.0.10/10.96.0.53/ -e s/cluster.local/corp.test/ -e s,/etc/kubernetes/manifests,/srv, CONFIG'
        ssh node-1 'echo kubeReserved: {cpu: 500m} >> CONFIG; echo KUBELET_EXTRA_ARGS=--max-pods=7 > /etc/default/kubelet'
        ssh node-1 'kubectl run here --image=busybox:1.36 --dry-run=client -o yaml -- sleep 999 > /srv/here.yaml'
        kubectl get pods -o name
        ssh node-1 'systemctl restart kubelet; systemctl restart kubelet'
        wait 10s
        kubectl get node node-1 -o jsonpath='{.status.allocatable.cpu} {.status.capacity.pods}{"\n"}'
        kubectl exec here-node-1 -- cat /etc/resolv.conf
        ssh node-1 'sed -i s,/srv,/none, CONFIG; systemctl restart kubelet; journalctl -g path -n 1; crictl pods -q'
        kubectl get pods"#;
    assert_snapshot!(transcript(&mut cluster(), script));
}

#[test]
fn containers_outlive_containerd_and_the_node_turns_not_ready() {
    let mut cluster = cluster();
    play_ok(&mut cluster, "kubectl run old --image=busybox:1.36 -- sleep 999\nwait 8s");
    let script = "
        ssh node-1 'systemctl stop containerd; crictl ps; pgrep -f ^sleep.999 | wc -l'
        kubectl run new --image=busybox:1.36 -- sleep 999
        wait 40s
        READY
        kubectl get pods
        ssh node-1 journalctl -u kubelet -n 2
        wait 150s
        READY
        ssh node-1 systemctl start containerd
        wait 5s
        READY
        kubectl get pods";
    assert_snapshot!(transcript(&mut cluster, script));
}

#[test]
fn the_network_plugin_needs_its_file_and_its_pod_writes_it() {
    let mut cluster = booted_with(1, 1, 30, |spec| {
        spec.network = Some(NetworkSpec { plugin: Some(Plugin::Flannel), mtu: None });
    });
    let script = "
        ssh node-1 'mv /etc/cni/net.d/* /tmp; sleep 11; journalctl -n 1; crictl info | grep reason'
        READY
        kubectl delete pods -n kube-flannel -l app=flannel --field-selector spec.nodeName=node-1
        wait 8s
        READY
        ssh node-1 'ls /etc/cni/net.d; sed -i s/portmap/portmop/ /etc/cni/net.d/*'
        kubectl run new --image=nginx
        wait 3s";
    let text = transcript(&mut cluster, script);
    assert_snapshot!(text);

    let events = kubectl(&mut cluster, "get events --field-selector reason=FailedCreatePodSandBox");
    assert!(
        events.contains(r#"failed to find plugin "portmop" in path [/opt/cni/bin]"#),
        "{events}"
    );
}

#[test]
fn static_pods_can_be_examined_without_the_api() {
    let script = r#"
        ssh master-1 'kubectl run job --image=busybox:1.36 --dry-run=client -o yaml -- sh -c "echo no luck >&2; exit 3" > /tmp/job.yaml'
        ssh master-1 'cd /etc/kubernetes/manifests; sed -i "1i a: b: c" kube-apiserver.yaml; mv /tmp/job.yaml .; sed s/Pod/pod/ job.yaml > typo.yaml'
        wait 9s
        kubectl get pods
        ssh master-1 'journalctl -u kubelet -g manifest -o cat | cut -d] -f2- | sort -u'
        ssh master-1 'crictl inspect -l --name job | jq -c ".status | [.state, .exitCode, .reason, .metadata]"'
        ssh master-1 'cat $(crictl inspect -l --name job | jq -r .status.logPath); cd /var/log; ls pods/default_job*/job; tail -qn1 containers/job-* | cut -d" " -f2-'
        ssh master-1 'crictl inspectp --name job -o yaml | grep state; crictl inspect 0000; crictl version'"#;
    assert_snapshot!(transcript(&mut cluster(), script));
}
