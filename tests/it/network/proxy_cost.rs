//! The cost of kube-proxy in a large cluster, and changing its mode.

use podlab_cluster::{Addon, Cluster};
use podlab_engine::SimDuration;

use crate::harness::{booted_with, kubectl, kubectl_ok};

fn restart_in_mode(cluster: &mut Cluster, mode: &str) {
    kubectl_ok(
        cluster,
        &format!(
            r#"-n kube-system patch cm kube-proxy -p '{{"data":{{"config.conf":"mode: {mode}"}}}}'"#
        ),
    );
    kubectl_ok(cluster, "-n kube-system rollout restart daemonset kube-proxy");
    cluster.run_until(cluster.now() + SimDuration::from_secs(20));
}

#[test]
fn the_mode_changes_when_every_kube_proxy_has_restarted_with_it() {
    let mut cluster = booted_with(1, 2, 25, |spec| {
        spec.addons = vec![Addon::KubeProxy];
        spec.kube_proxy.other_services = 10_000;
    });
    restart_in_mode(&mut cluster, "nft");
    let logs = kubectl(&mut cluster, "-n kube-system logs -l k8s-app=kube-proxy");
    assert!(logs.contains("must be iptables, ipvs, nftables or blank"), "{logs}");
    assert_eq!(cluster.network().proxy_cost().sync_time.as_millis(), 2_240);
    restart_in_mode(&mut cluster, "nftables");
    assert_eq!(cluster.network().proxy_cost().sync_time.as_micros(), 460);
}
