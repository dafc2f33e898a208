//! The steps of the page "Debug Services" that are typed on a node.

use podlab_cluster::{Addon, Cluster, ClusterSpec, NetworkSpec};
use podlab_network::Plugin;
use podlab_network::proxy::Mode;

use crate::harness::{booted_with, play, play_ok};

fn hostnames(set_up: impl FnOnce(&mut ClusterSpec)) -> Cluster {
    let mut cluster = booted_with(1, 2, 25, set_up);
    let script = "
        kubectl create deployment hostnames --image=registry.k8s.io/serve_hostname --replicas=3
        kubectl expose deployment hostnames --port=80 --target-port=9376 --cluster-ip=10.96.1.175
        wait 10s";
    play_ok(&mut cluster, script);
    cluster
}

#[test]
fn ssh_and_a_debug_pod_show_the_same() {
    let mut cluster = hostnames(|_| ());
    let steps = [
        "nslookup hostnames.default.svc.cluster.local 10.96.0.10",
        "ps auxw | grep bin/[k]ube",
        "journalctl -u kube-proxy",
        "iptables-save | grep hostnames",
        "curl -s 10.96.1.175:80 | cut -d- -f1",
        "journalctl -u kubelet | grep hairpin",
        "for intf in /sys/devices/virtual/net/cni0/brif/*; do cat $intf/hairpin_mode; done",
        "ifconfig cni0; ip -br a",
    ]
    .join("; ");
    let [ssh, debug] =
        ["ssh node-1", "kubectl debug node/node-1 --attach --image=busybox -- chroot /host sh -c"]
            .map(|login| play(&mut cluster, &format!("{login} 'sleep 3; {steps}'")));
    assert!(debug.ends_with(ssh.split_once('\n').unwrap().1), "{ssh}{debug}");
    insta::assert_snapshot!(ssh);
}

#[test]
fn a_stopped_proxy_keeps_its_rules() {
    let script = "
        ssh node-1 'pkill kube-proxy; systemctl stop kube-proxy; pgrep -l kube; journalctl -u kube-proxy -n 1'
        kubectl scale deployment hostnames --replicas=0
        wait 5s
        ssh node-1 'iptables-save -t nat | grep hostnames.*DNAT'
        ssh node-2 iptables-save
        ssh node-1 'systemctl start kube-proxy; systemctl status kube-proxy; iptables -nL KUBE-SERVICES'
        ssh node-1 'iptables -F; iptables -S NONE; iptables -L -t; iptables-save -t raw; ipvsadm -C'";
    insta::assert_snapshot!(play(&mut hostnames(|_| ()), script));
}

const EXPOSE: &str = r#"
    kubectl scale deployment hostnames --replicas=1
    kubectl patch service hostnames -p '{"spec": {"type": "LoadBalancer", "externalTrafficPolicy": "Local", "sessionAffinity": "ClientIP", "loadBalancerSourceRanges": ["192.0.2.0/24"]}}'
    kubectl patch service hostnames --subresource=status -p '{"status": {"loadBalancer": {"ingress": [{"ip": "203.0.113.7"}]}}}'
    wait 5s"#;

#[test]
fn a_local_policy_gives_each_node_its_own_rules() {
    let script = format!(
        "{EXPOSE}
        ssh node-1 'iptables-save | grep -e hostnames -e SVL'
        ssh node-2 'iptables-save | grep -e hostnames -e SVL'"
    );
    insta::assert_snapshot!(play(&mut hostnames(|_| ()), &script));
}

#[test]
fn ipvs_has_virtual_servers_and_calico_has_no_bridge() {
    let mut cluster = hostnames(|spec| {
        spec.kube_proxy.mode = Mode::Ipvs;
        spec.addons = vec![Addon::KubeProxy];
        spec.network = Some(NetworkSpec { plugin: Some(Plugin::Calico), mtu: None });
    });
    let script = format!(
        "ssh node-1 'ipvsadm -ln; iptables -t nat -S; ps -o args | grep [k]ube-proxy; ip route; ifconfig cni0'{EXPOSE}
        ssh node-1 'ipvsadm -ln; systemctl restart kube-proxy'"
    );
    insta::assert_snapshot!(play(&mut cluster, &script));
}

#[test]
fn a_pod_reaches_itself_through_its_service() {
    let script = "
        kubectl run self --image=registry.k8s.io/e2e-test-images/agnhost:2.53 --port=8080 --expose -- netexec
        wait 10s
        kubectl exec self -- sh -c 'ifconfig eth0; curl -s self.default:8080/hostname'";
    let output = play(&mut hostnames(|_| ()), script);
    assert!(output.contains("inet addr:10.244.") && output.ends_with("\nself"), "{output}");
}
