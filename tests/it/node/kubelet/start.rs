//! What a kubelet makes of its settings and of its Node when it starts.

use insta::assert_snapshot;

use crate::workstation::run;

const FUNCTIONS: &str = r#"ssh node-1 cp /var/lib/kubelet/config.yaml /root/usual.yaml
restart() {
  printf "$1\n" | ssh node-1 "cat /root/usual.yaml - > /var/lib/kubelet/config.yaml; echo KUBELET_EXTRA_ARGS=$2 > /etc/default/kubelet; systemctl restart kubelet"
  sleep 5
}
error() { ssh node-1 "journalctl -u kubelet -o cat -g 'command failed' -n 1" | grep -o "$1"; }
node() { kubectl get node node-1 -o jsonpath="$1"; echo; }
"#;

/// The script can `restart` the kubelet of node-1 with more settings and a flag, and then read its
/// `error` or its `node`.
fn with_restarts(script: &str) -> String {
    run(&format!("{FUNCTIONS}{script}"))
}

#[test]
fn named_cpus_and_hard_thresholds_are_not_allocatable() {
    let script = r#"ssh node-1 rm /var/lib/kubelet/cpu_manager_state
restart 'reservedSystemCPUs: "3"\ncpuManagerPolicy: static\nkubeReserved: {cpu: "2", memory: 512Mi}\nevictionHard: {memory.available: 512Mi}'
node '{.status.allocatable.cpu} {.status.allocatable.memory}'
ssh node-1 journalctl -u kubelet -o cat -g podlab"#;
    assert_snapshot!(with_restarts(script), @r#"
    3 7Gi
    podlab does not model which CPUs reservedSystemCPUs names, apart from their number; it has no effect
    "#);
}

#[test]
fn a_kubelet_does_not_start_with_impossible_reservations() {
    let script = r#"restart 'reservedSystemCPUs: 2-1'; error 'unable to parse.*(2 > 1)'
restart 'reservedSystemCPUs: 3-4'; error 'reserved-cpus: .*0-3'
restart 'systemReserved: {memory: 9Gi}'; error 'reservation of .*8Gi'
restart 'evictionHard: {memory.available: "0"}'; error 'eviction threshold.*0'"#;
    assert_snapshot!(with_restarts(script), @r#"
    unable to parse reservedSystemCPUs (--reserved-cpus) 2-1, error: invalid range \"2-1\" (2 > 1)
    reserved-cpus: 3-4 is not a subset of online-cpus: 0-3
    reservation of 9Gi but capacity of 8Gi
    eviction threshold memory.available must be positive: 0
    "#);
}

#[test]
fn a_kubelet_does_not_start_with_invalid_taints_or_labels() {
    let script = r#"restart 'registerWithTaints: [{key: gpu, effect: Never}]'; error 'invalid taint.*<nil>}'
restart '' --node-labels=disk=a/b; error "invalid node labels: 'a/b'"
restart '' --node-labels=fast; ssh node-1 systemctl is-active kubelet"#;
    assert_snapshot!(with_restarts(script), @r#"
    invalid taint: {gpu  Never <nil>}
    invalid node labels: 'a/b'
    active
    "#);
}

#[test]
fn an_eviction_signal_that_podlab_lacks_is_named() {
    let script = r#"restart 'evictionHard: {containerfs.available: 1Gi}'
ssh node-1 'systemctl is-active kubelet; journalctl -u kubelet -o cat -g podlab'"#;
    assert_snapshot!(with_restarts(script), @r#"
    active
    podlab does not model the eviction signal containerfs.available; it has no effect
    "#);
}

#[test]
fn a_drop_in_keeps_the_default_thresholds() {
    let script = r#"printf 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nevictionHard: {memory.available: 200Mi}\n' |
  ssh node-1 'mkdir /etc/kubelet.d; cat > /etc/kubelet.d/memory.conf'
restart '' --config-dir=/etc/kubelet.d
kubectl run p --image=busybox --restart=Never --overrides='{"spec":{"nodeName":"node-1"}}' -- sh -c 'fallocate -l 46G /big; sleep 999' >/dev/null
sleep 60; node '{.status.conditions[?(@.type=="DiskPressure")].status}'"#;
    assert_snapshot!(with_restarts(script), @r#"
    True
    "#);
}

#[test]
fn a_restart_puts_the_well_known_labels_back() {
    let script = r#"kubectl label node node-1 kubernetes.io/hostname- >/dev/null
restart '' --node-labels=topology.kubernetes.io/zone=east,disk=ssd
node '{.metadata.labels.kubernetes\.io/hostname} {.metadata.labels.topology\.kubernetes\.io/zone} [{.metadata.labels.disk}]'"#;
    assert_snapshot!(with_restarts(script), @r#"
    node-1 east []
    "#);
}

#[test]
fn a_low_maximum_does_not_let_a_back_off_expire_sooner() {
    let script = r#"restart 'crashLoopBackOff: {maxContainerRestartPeriod: 20s}'
kubectl run p --image=busybox --overrides='{"spec":{"nodeName":"node-1"}}' -- sh -c 'sleep 50; false' >/dev/null
sleep 240; kubectl get events | grep -o 'Back-off restarting' | head -1"#;
    assert_snapshot!(with_restarts(script), @r#"
    Back-off restarting
    "#);
}

#[test]
fn a_deleted_lease_comes_back_unless_its_node_is_gone() {
    let script = r#"kubectl -n kube-node-lease delete lease node-1 >/dev/null; kubectl delete node node-2 >/dev/null; sleep 30
kubectl -n kube-node-lease get leases -o name | grep 'node-[12]'"#;
    assert_snapshot!(run(script), @r#"
    lease.coordination.k8s.io/node-1
    "#);
}

#[test]
fn another_cpu_policy_needs_a_new_state_file() {
    let script = r#"restart 'reservedSystemCPUs: "0"\ncpuManagerPolicy: static'; error 'differs from state checkpoint policy'
ssh node-1 'rm /var/lib/kubelet/cpu_manager_state; sleep 15; systemctl is-active kubelet'"#;
    assert_snapshot!(with_restarts(script), @r#"
    differs from state checkpoint policy
    active
    "#);
}

#[test]
fn a_soft_threshold_that_is_off_needs_no_grace_period_but_a_reclaim_must_be_positive() {
    let script = r#"restart 'evictionSoft: {memory.available: 0%%}'; ssh node-1 systemctl is-active kubelet
restart 'evictionMinimumReclaim: {memory.available: 0%%}'; error 'minimum reclaim.*0%'"#;
    assert_snapshot!(with_restarts(script), @r#"
    active
    minimum reclaim memory.available must be positive: 0%
    "#);
}

#[test]
fn null_in_a_drop_in_brings_the_default_back() {
    let script = r#"printf 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: null\n' |
  ssh node-1 'mkdir /etc/kubelet.d; cat > /etc/kubelet.d/pods.conf'
restart 'maxPods: 50' --config-dir=/etc/kubelet.d; node '{.status.capacity.pods}'"#;
    assert_snapshot!(with_restarts(script), @"110");
}

#[test]
fn null_removes_one_threshold_in_a_drop_in_but_is_an_empty_quantity_in_the_main_file() {
    let script = r#"printf 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nevictionHard: {memory.available: null}\n' |
  ssh node-1 'mkdir /etc/kubelet.d; cat > /etc/kubelet.d/memory.conf'
restart 'evictionHard: {memory.available: 1Gi, nodefs.available: 1Gi}' --config-dir=/etc/kubelet.d
kubectl get --raw /api/v1/nodes/node-1/proxy/configz | jq -c .kubeletconfig.evictionHard
restart 'evictionHard: {memory.available: null}'; error 'quantities must match'"#;
    assert_snapshot!(with_restarts(script), @r#"
    {"nodefs.available":"1Gi"}
    quantities must match
    "#);
}

#[test]
fn the_longest_grace_period_of_an_eviction_may_be_negative() {
    assert_snapshot!(run(r#"
ssh node-1 bash <<'END'
sed -i '/^evictionMaxPodGracePeriod:/d' /var/lib/kubelet/config.yaml
echo 'evictionMaxPodGracePeriod: -1' >> /var/lib/kubelet/config.yaml
systemctl restart kubelet; sleep 5; systemctl is-active kubelet
END
"#), @r#"
    active
    "#);
}

#[test]
fn a_shutdown_grace_period_below_a_second_is_refused() {
    assert_snapshot!(run(r#"
ssh node-1 bash <<'END'
sed -i '/^shutdownGracePeriod:/d' /var/lib/kubelet/config.yaml
echo 'shutdownGracePeriod: 500ms' >> /var/lib/kubelet/config.yaml
systemctl restart kubelet; sleep 5; journalctl -u kubelet | grep -o 'shutdownGracePeriod 500ms.*sec' | head -1
END
"#), @r#"
    shutdownGracePeriod 500ms must be either zero or otherwise >= 1 sec
    "#);
}

#[test]
fn the_kubelet_admits_whom_its_configuration_says() {
    let script = r#"ssh node-1 bash <<'END'
change() { sed -i "$1" /var/lib/kubelet/config.yaml; systemctl restart kubelet; }
ask() { curl -sk -o /dev/null -w '%{http_code} ' https://localhost:10250/pods localhost:10255/pods -o /dev/null; echo; }
ask
change '/anonymous:/{n;s/false/true/}'; ask
change 's/mode: Webhook/mode: AlwaysAllow/'; ask
change '$a readOnlyPort: 10255'; ask; curl -s localhost:10255/logs/
change s/AlwaysAllow/RBAC/; journalctl -u kubelet | grep -o 'failed to run.*'
END"#;
    assert_snapshot!(run(script));
}
