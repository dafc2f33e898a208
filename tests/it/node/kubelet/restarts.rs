//! What a kubelet makes of a restart or an outage, and what it shows of itself.

use insta::assert_snapshot;

use super::resources::with_pods;
use crate::harness::{booted_with, slow};
use crate::workstation::sh;

#[test]
fn configz_shows_what_the_running_kubelet_has_read() {
    let script = r#"show() { kubectl get --raw /api/v1/nodes/node-1/proxy/configz | jq -c ".kubeletconfig | [$1]"; }
show '.kind, .authentication.anonymous.enabled, .authorization.mode, .syncFrequency, .logging.flushFrequency, .evictionHard["memory.available"]'
printf 'maxPods: 50\nreadOnlyPort: 0\neventRecordQPS: 0\neventBurst: 0\n' | ssh node-1 'cat >> /var/lib/kubelet/config.yaml'
show '.maxPods, .readOnlyPort, .eventRecordQPS, .eventBurst'
ssh node-1 'echo KUBELET_EXTRA_ARGS=--anonymous-auth=true > /etc/default/kubelet; systemctl restart kubelet'; sleep 5
show '.maxPods, .readOnlyPort, .eventRecordQPS, .eventBurst, .authentication.anonymous.enabled'"#;
    assert_snapshot!(with_pods(script), @r#"
    ["KubeletConfiguration",false,"Webhook","1m0s","5s","100Mi"]
    [110,null,50,100]
    [50,null,0,100,true]
    "#);
}

#[test]
fn a_pod_that_was_force_deleted_while_no_kubelet_ran_is_removed() {
    let script = r#"pod gone "$(asks)"; pod kept "$(asks)"; sleep 20
ssh node-1 systemctl stop kubelet; kubectl delete pod gone --force >/dev/null 2>&1
ssh node-1 'systemctl start kubelet; sleep 10; crictl pods' | grep -o 'gone\|kept'"#;
    assert_snapshot!(with_pods(script), @"kept");
}

#[test]
fn exclusive_cpus_stay_with_their_containers_over_a_restart() {
    let script = r#"configure 'cpuManagerPolicy: static\nreservedSystemCPUs: "0"'
whole() { pod $1 "containers: [{name: $1, image: nginx, resources: {limits: {cpu: 1, memory: 64Mi}}}]"; sleep 15; }
whole a; whole b; whole c; kubectl delete pod a >/dev/null
ssh node-1 systemctl stop kubelet; kubectl delete pod c --force >/dev/null 2>&1
ssh node-1 systemctl start kubelet; sleep 5; whole d
ssh node-1 cat /var/lib/kubelet/cpu_manager_state | jq -cS '.entries | add'
ssh node-1 'sed -i "/^reservedSystemCPUs/s/0/0-1/" /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 3
journalctl -u kubelet | grep -o "not all reserved cpus" | head -1'"#;
    assert_snapshot!(with_pods(script), @r#"
    {"b":"2","d":"1"}
    not all reserved cpus
    "#);
}

#[test]
fn a_lease_gets_its_holder_only_when_it_is_created() {
    let script = r#"kubectl -n kube-node-lease patch lease node-1 -p '{"spec":{"holderIdentity":null}}' >/dev/null; sleep 25
kubectl -n kube-node-lease get lease node-1 -o jsonpath='[{.spec.holderIdentity}]'"#;
    assert_snapshot!(with_pods(script), @"[]");
}

#[slow]
#[test]
fn a_failed_renewal_of_the_lease_is_tried_again_within_seven_seconds() {
    let script = r#"for pause in 30 32 34 36 38; do
  ssh master-1 "mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep $pause; mv /root/kube-apiserver.yaml /etc/kubernetes/manifests"
  until kubectl get nodes >/dev/null 2>&1; do sleep 0.2; done
  back=$(date -u -d '-5 seconds' +%FT%T); sleep 7.2
  kubectl -n kube-node-lease get leases -o json | jq --arg back $back '[.items[].spec.renewTime > $back] | all'
done | sort -u"#;
    assert_snapshot!(with_pods(script), @"true");
}

#[test]
fn an_image_that_was_pulled_by_its_digest_has_no_tag() {
    let script = r#"kubectl run a --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}' >/dev/null; sleep 20
pod b "containers: [{name: c, image: '$(field a '{..imageID}')'}]"; sleep 30
names() { kubectl get node $1 -o jsonpath='{.status.images[*].names[*]}' | tr ' ' '\n' | grep 'nginx\|^sha256' | cut -c1-30; }
names node-1; echo; names node-2"#;
    assert_snapshot!(with_pods(script), @r"
    docker.io/library/nginx@sha256

    docker.io/library/nginx@sha256
    docker.io/library/nginx:1.27
    ");
}

#[test]
fn the_resolv_conf_of_a_node_reaches_its_pods() {
    let script = r#"printf 'nameserver 192.0.2.1\nsearch corp.example.\noptions edns0\n' | ssh node-1 'cat > /etc/resolv.conf'
pod own "dnsPolicy: Default, $(asks)"; pod usual "$(asks)"; sleep 20
kubectl exec own -- cat /etc/resolv.conf; kubectl exec usual -- grep search /etc/resolv.conf"#;
    assert_snapshot!(with_pods(script), @r"
    search corp.example
    nameserver 192.0.2.1
    options edns0
    search default.svc.cluster.local svc.cluster.local cluster.local corp.example
    ");
}

#[test]
fn etcd_answers_a_probe_for_a_single_check() {
    let script = r#"ssh master-1 'sed -i "s,path: /readyz,&/serializable_read," /etc/kubernetes/manifests/etcd.yaml'; sleep 120
kubectl -n kube-system get pod etcd-master-1 -o jsonpath='{..readinessProbe..path} {..ready}'"#;
    assert_snapshot!(with_pods(script), @"/readyz/serializable_read true");
}

#[test]
fn an_api_server_whose_probes_exclude_etcd_stays_ready_without_it() {
    let script = r#"ssh master-1 'cd /etc/kubernetes/manifests; sed -i "s,path: /\(ready\|live\)z,&?exclude=etcd\&exclude=etcd-readiness," kube-apiserver.yaml'
sleep 90; since() { kubectl -n kube-system get pod kube-apiserver-master-1 -o jsonpath='{.status.conditions[?(@.type=="ContainersReady")].lastTransitionTime}'; }
before=$(since)
ssh master-1 'cd /etc/kubernetes/manifests; mv etcd.yaml /root; sleep 60; mv /root/etcd.yaml .'; sleep 90
[ $before = $(since) ] && echo unchanged"#;
    assert_snapshot!(with_pods(script), @"unchanged");
}

#[test]
fn a_restarted_kubelet_rejects_a_running_pod_whose_node_has_lost_its_label() {
    let script = r#"kubectl label node node-1 disk=ssd >/dev/null; sleep 1
pod picky "nodeSelector: {disk: ssd}, $(asks)"; pod plain "$(asks)"; sleep 20
kubectl label node node-1 disk- >/dev/null; sleep 20; field picky '{.status.phase}'
ssh node-1 systemctl restart kubelet; sleep 10
field picky '{.status.phase} {.status.reason} [{.status.conditions}]'
ssh node-1 crictl ps | grep -o 'picky\|plain'
kubectl delete pod picky"#;
    assert_snapshot!(with_pods(script), @r#"
    Running
    Failed NodeAffinity []
    plain
    pod "picky" deleted from default namespace
    "#);
}

#[test]
fn the_youngest_pod_is_rejected_when_a_restart_leaves_less_room() {
    let script = r#"pod older "$(asks 'cpu: 1')"; sleep 10; pod newer "$(asks 'cpu: 1')"; sleep 20
configure 'systemReserved: {cpu: "2"}'
field older '{.status.phase}'; field newer '{.status.phase} {.status.reason}'"#;
    assert_snapshot!(with_pods(script), @r"
    Running
    Failed OutOfcpu
    ");
}

#[test]
fn an_orphan_gets_its_signal_to_stop_and_frees_its_empty_dir() {
    let script = r#"pod gone "volumes: [{name: e, emptyDir: {}}, {name: h, hostPath: {path: /tmp}}],
  containers: [{name: c, image: busybox, volumeMounts: [{name: e, mountPath: /e}, {name: h, mountPath: /h}],
  command: [sh, -c, 'fallocate -l 20G /e/big; trap \"echo stopped > /h/note\" TERM; while true; do sleep 1; done']}]"
used() { kubectl get --raw /api/v1/nodes/node-1/proxy/stats/summary | jq '.node.fs.usedBytes > 2e10'; }
sleep 20; used
ssh node-1 systemctl stop kubelet; kubectl delete pod gone --force >/dev/null 2>&1
ssh node-1 'systemctl start kubelet; sleep 10; cat /tmp/note'; used"#;
    assert_snapshot!(with_pods(script), @r"
    true
    stopped
    false
    ");
}

#[test]
fn a_kubelet_signs_its_own_serving_certificate_and_needs_both_of_its_files() {
    let script = r#"ssh master-1 bash <<'END' | sed 's/@[0-9]*/@TIME/'
cd /var/lib/kubelet/pki
openssl x509 -in kubelet.crt -noout -text | grep -o 'Issuer:.*\|Subject:.*\|TLS Web.*\|DNS:.*'
openssl verify -CAfile kubelet.crt kubelet.crt
rm kubelet.crt; systemctl restart kubelet; sleep 3
journalctl -u kubelet | grep -o 'error reading.*pair' | head -1
rm kubelet.key; systemctl restart kubelet; sleep 3; echo kubelet.*
END"#;
    assert_snapshot!(with_pods(script), @r"
    Issuer: CN = master-1-ca@TIME
    Subject: CN = master-1@TIME
    TLS Web Server Authentication
    DNS:master-1
    kubelet.crt: OK
    error reading /var/lib/kubelet/pki/kubelet.crt, certificate and key must be supplied as a pair
    kubelet.crt kubelet.key
    ");
}

#[test]
fn a_kubelet_does_not_start_with_a_serving_pair_that_it_cannot_load() {
    let script = r#"ssh master-1 bash <<'END'
cd /var/lib/kubelet/pki
start() { systemctl restart kubelet; sleep 3; journalctl -u kubelet | grep -o 'cert files: [a-zA-Z: ]*[a-z]' | tail -1; }
cp /etc/kubernetes/pki/ca.key kubelet.key; start
echo junk > kubelet.crt; start
: > kubelet.key; start
openssl req -x509 -newkey rsa:2048 -nodes -keyout kubelet.key -out kubelet.crt -subj /CN=own 2>/dev/null
systemctl restart kubelet; sleep 3; systemctl is-active kubelet
END"#;
    assert_snapshot!(with_pods(script), @r"
    cert files: tls: private key does not match public key
    cert files: tls: failed to find any PEM data in certificate input
    cert files: missing content for serving cert
    active
    ");
}

#[slow]
#[test]
fn after_200_machines_a_node_gets_its_serving_certificate_only_at_a_restart() {
    let script = r"count() { ssh $1 ls /var/lib/kubelet/pki | grep -c '^kubelet[.]'; }
count node-200; count node-201
ssh node-201 systemctl restart kubelet; sleep 3; count node-201";
    assert_snapshot!(sh(&mut booted_with(1, 201, 5, |_| {}), script), @r"
    2
    0
    2
    ");
}
