//! How the kubelet shares out a node: preemption, resizes and the order of kills.

use insta::assert_snapshot;

use crate::workstation::run;

const FUNCTIONS: &str = r#"pod() { printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: %s}\nspec: {nodeName: node-1, %s}\n' "$1" "$2" | kubectl create -f - >/dev/null; }
asks() { echo "containers: [{name: c, image: nginx, resources: {requests: {$1}}}]"; }
resize() { kubectl patch pod $1 --subresource resize -p '{"spec":{"'${3:-containers}'":[{"name":"c","resources":'$2'}]}}' >/dev/null; }
field() { kubectl get pod $1 -o jsonpath="$2"; echo; }
events() { kubectl get events --field-selector reason=$1 -o jsonpath='{range .items[*]}{.involvedObject.name}: {.message}{"\n"}{end}'; }
configure() { printf "$1\n" | ssh node-1 'cat >> /var/lib/kubelet/config.yaml; rm -f /var/lib/kubelet/cpu_manager_state; systemctl restart kubelet'; sleep 5; }
"#;

/// The script can put a `pod` on node-1 that `asks` for resources, `resize` it, and read a `field`
/// of it or the `events` with a reason. It can also `configure` the kubelet there.
pub(super) fn with_pods(script: &str) -> String {
    run(&format!("{FUNCTIONS}{script}"))
}

#[test]
fn a_critical_pod_preempts_the_smallest_pod_that_makes_room() {
    let script = r#"pod large "$(asks 'cpu: 2500m')"; pod small "$(asks 'cpu: 1')"; sleep 20
pod urgent "priorityClassName: system-node-critical, $(asks 'cpu: 1')"; sleep 40
kubectl get pods -o jsonpath='{.items[?(@.status.reason=="Preempting")].metadata.name}'"#;
    assert_snapshot!(with_pods(script), @r#"
    small
    "#);
}

#[test]
fn a_critical_pod_that_cannot_run_anyway_preempts_nobody() {
    // The Pod of the network plugin is as critical, and keeps its 250m.
    let script = r#"pod plain "$(asks 'cpu: 3')"; sleep 20
pod huge "priorityClassName: system-node-critical, $(asks 'cpu: 9')"
pod picky "priorityClassName: system-node-critical, nodeSelector: {disk: ssd}, $(asks 'cpu: 2')"; sleep 20
kubectl get pods -o jsonpath='{range .items[*]}{.metadata.name} {.status.phase}:{.status.reason}{"\n"}{end}'
kubectl get pod huge -o jsonpath='{.status.message}' | grep -o 'no set.*'"#;
    assert_snapshot!(with_pods(script), @r#"
    huge Failed:UnexpectedAdmissionError
    picky Failed:NodeAffinity
    plain Running:
    no set of running pods found to reclaim resources: [(res: cpu, q: 5250), ]
    "#);
}

#[test]
fn the_resize_that_has_waited_longest_gets_the_free_room() {
    let script = r#"pod old "$(asks 'cpu: 500m')"; pod young "$(asks 'cpu: 500m')"; pod filler "$(asks 'cpu: 2')"; sleep 20
for name in young old; do resize $name '{"requests":{"cpu":"2500m"}}'; sleep 5; done
kubectl delete pod filler >/dev/null; sleep 10
kubectl get pod old young -o jsonpath='{..allocatedResources.cpu}'"#;
    assert_snapshot!(with_pods(script), @r#"
    500m 2500m
    "#);
}

#[test]
fn an_init_container_is_resized_while_it_runs() {
    let script = r#"pod p 'initContainers: [{name: c, image: busybox, command: [sleep, "999"], resources: {limits: {memory: 50Mi}}}], containers: [{name: app, image: nginx}]'
sleep 20; resize p '{"limits":{"memory":"80Mi"}}' initContainers; sleep 5
kubectl exec p -c c -- cat /sys/fs/cgroup/memory.max"#;
    assert_snapshot!(with_pods(script), @r#"
    83886080
    "#);
}

#[test]
fn a_resize_ends_the_back_off_of_a_container() {
    let script = r#"pod p 'containers: [{name: c, image: busybox, command: ["false"], resources: {requests: {cpu: 100m}}}]'
restarts() { kubectl get pod p -o jsonpath='{..restartCount}'; }
sleep 200; before=$(restarts); resize p '{"requests":{"cpu":"200m"}}'; sleep 5
echo $(( $(restarts) - before ))"#;
    assert_snapshot!(with_pods(script), @r#"
    1
    "#);
}

#[test]
fn exclusive_cpus_cannot_be_resized() {
    let script = r#"configure 'cpuManagerPolicy: static\nreservedSystemCPUs: "0"'
pod p 'containers: [{name: c, image: nginx, resources: {limits: {cpu: 1, memory: 64Mi}}}]'; sleep 20
resize p '{"limits":{"cpu":"2"},"requests":{"cpu":"2"}}'; sleep 5
kubectl get pod p -o jsonpath='{.status.conditions[?(@.type=="PodResizePending")].reason}'"#;
    assert_snapshot!(with_pods(script), @r#"
    Infeasible
    "#);
}

#[test]
fn the_request_of_the_whole_pod_and_its_priority_class_protect_from_the_oom_killer() {
    let script = r#"pod p 'resources: {requests: {memory: 4Gi}}, containers: [{name: c, image: nginx}]'
kubectl run s --image=nginx --overrides='{"spec":{"priorityClassName":"system-node-critical"}}' --dry-run=client -o yaml |
  ssh node-1 'cat > /etc/kubernetes/manifests/s.yaml'
sleep 40; for name in p s-node-1; do kubectl exec $name -- cat /proc/1/oom_score_adj; done"#;
    assert_snapshot!(with_pods(script), @r#"
    500
    -997
    "#);
}

#[test]
fn a_resize_begins_even_if_no_container_runs() {
    let script = r#"pod p 'containers: [{name: c, image: "nginx:0.0", resources: {requests: {cpu: 100m}}}]'; sleep 10
resize p '{"requests":{"cpu":"200m"}}'; sleep 5; events ResizeStarted | cut -d: -f1,2"#;
    assert_snapshot!(with_pods(script), @r#"
    p: Pod resize started
    "#);
}

#[test]
fn a_resize_is_deferred_while_the_node_would_not_admit_the_pod() {
    let script = r#"kubectl label node node-1 disk=ssd >/dev/null
pod p "nodeSelector: {disk: ssd}, $(asks 'cpu: 100m')"; sleep 20
kubectl label node node-1 disk- >/dev/null; sleep 1
for cpu in 200m 300m; do resize p '{"requests":{"cpu":"'$cpu'"}}'; sleep 5; done
field p '{.status.conditions[?(@.type=="PodResizePending")].message}'; events ResizeDeferred | wc -l
kubectl patch pod p -p '{"metadata":{"finalizers":["example.com/keep"]}}' >/dev/null
kubectl delete pod p --wait=false >/dev/null; sleep 10; field p '{..containerStatuses[0].allocatedResources.cpu}'"#;
    assert_snapshot!(with_pods(script), @r#"
    Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector
    2
    100m
    "#);
}

#[test]
fn a_node_has_no_huge_pages_of_a_size_that_it_does_not_list() {
    let script = r#"pod p 'containers: [{name: c, image: nginx, resources: {limits: {memory: 64Mi, hugepages-32Mi: 32Mi}}}]'; sleep 5
field p '{.status.reason}'"#;
    assert_snapshot!(with_pods(script), @r#"
    OutOfhugepages-32Mi
    "#);
}

#[test]
fn of_the_pods_that_have_waited_for_the_kubelet_the_oldest_is_admitted() {
    let script = r#"ssh node-1 systemctl stop kubelet
pod old "$(asks 'cpu: 3')"; sleep 2; pod new "$(asks 'cpu: 3')"
ssh node-1 systemctl start kubelet; sleep 20
kubectl get pods -o jsonpath='{.items[?(@.status.reason=="OutOfcpu")].metadata.name}'"#;
    assert_snapshot!(with_pods(script), @r#"
    new
    "#);
}

#[test]
fn a_sidecar_gets_exclusive_cpus_and_a_pod_with_its_own_resources_gets_none() {
    let script = r#"configure 'cpuManagerPolicy: static\nreservedSystemCPUs: "0"'
whole() { echo "image: podlab/idle:1, resources: {limits: {cpu: $1, memory: 64Mi}}"; }
pod shared "resources: {limits: {cpu: 1, memory: 64Mi}}, containers: [{name: none, $(whole 1)}]" 2>/dev/null; sleep 5
ssh node-1 grep -c entries /var/lib/kubelet/cpu_manager_state; kubectl delete pod shared >/dev/null
pod p "initContainers: [{name: side, restartPolicy: Always, $(whole 1)}], containers: [{name: app, $(whole 1)}]"
pod large "containers: [{name: c, $(whole 8)}]"; sleep 10
ssh node-1 cat /var/lib/kubelet/cpu_manager_state | jq -c '.entries[]'; field large '{.status.reason}'"#;
    assert_snapshot!(with_pods(script), @r#"
    0
    {"app":"2","side":"1"}
    UnexpectedAdmissionError
    "#);
}

#[test]
fn the_name_of_a_sysctl_cannot_mix_dots_and_slashes() {
    let script = r#"sets() { pod $1 "securityContext: {sysctls: [{name: $2, value: '1'}]}, $(asks)"; }
sets mixed net.ipv4/tcp_syncookies; sets slashes net/ipv4/tcp_syncookies; sleep 5
events SysctlForbidden"#;
    assert_snapshot!(with_pods(script), @r#"
    mixed: forbidden sysctl: "net.ipv4/tcp_syncookies" not allowlisted
    "#);
}

#[test]
fn a_resize_in_progress_keeps_its_generation() {
    let script = r#"pod p 'containers: [{name: c, image: podlab/web:1, env: [{name: MEMORY, value: 200Mi}], resources: {requests: {memory: 64Mi}, limits: {memory: 1Gi}}}]'; sleep 20
resize p '{"limits":{"memory":"100Mi"}}'; sleep 5
kubectl patch pod p -p '{"spec":{"activeDeadlineSeconds":600}}' >/dev/null; sleep 5
field p '{.metadata.generation} {.status.conditions[?(@.type=="PodResizeInProgress")].observedGeneration}'"#;
    assert_snapshot!(with_pods(script), @r#"
    3 2
    "#);
}

#[test]
fn a_completed_pod_takes_no_exclusive_cpus_when_the_kubelet_restarts() {
    let script = r#"configure 'cpuManagerPolicy: static\nreservedSystemCPUs: "0"'
whole() { echo "restartPolicy: Never, containers: [{name: c, image: busybox, command: [sleep, '$1'], resources: {limits: {cpu: 2, memory: 64Mi}}}]"; }
pod done "$(whole 1)"; sleep 20; pod runs "$(whole 999)"; sleep 20
ssh node-1 systemctl restart kubelet; sleep 60
field done '{.status.phase}'; field runs '{.status.phase}'"#;
    assert_snapshot!(with_pods(script), @r#"
    Succeeded
    Running
    "#);
}

#[test]
fn a_downward_api_volume_follows_a_resize() {
    let script = r#"pod p 'volumes: [{name: v, downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: c, resource: requests.cpu, divisor: 1m}}]}}], containers: [{name: c, image: nginx, resources: {requests: {cpu: 200m}}, volumeMounts: [{name: v, mountPath: /v}]}]'
sleep 30; resize p '{"requests":{"cpu":"300m"}}'; sleep 90; kubectl exec p -- cat /v/cpu"#;
    assert_snapshot!(with_pods(script), @"300");
}

#[test]
fn a_critical_pod_preempts_a_critical_pod_of_lower_priority() {
    assert_snapshot!(run(r#"
for class in cluster node; do
  kubectl run $class --image=nginx --dry-run=client -o json |
    jq --arg class system-$class-critical '.spec += {nodeName: "node-1", priorityClassName: $class}
      | .spec.containers[0].resources.requests.cpu = "3"' |
    kubectl create -f - >/dev/null
  sleep 40
done
kubectl get pod cluster -o jsonpath='{.status.reason} '; kubectl get pod node -o jsonpath='{.status.phase}'
"#), @r#"
    Preempting Running
    "#);
}
