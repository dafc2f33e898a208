//! The cluster of `profile: killercoda`, in which the workstation is the control plane node.

use insta::assert_snapshot;
use podlab::cluster::{Cluster, ClusterSpec, NodePool, Profile};

use super::sh;
use crate::harness::{boot, podlab, wait};

pub(super) fn spec(workers: u32) -> ClusterSpec {
    let nodes = vec![NodePool { count: workers, ..NodePool::default() }];
    ClusterSpec { profile: Some(Profile::Killercoda), nodes, ..ClusterSpec::default() }
}

/// `controlplane` and `node01`.
pub(super) fn two_nodes() -> Cluster {
    boot(spec(1), 1, 40)
}

#[test]
fn the_learner_is_root_on_the_control_plane() {
    let script = r#"
        hostname; ls /etc/kubernetes/manifests; systemctl is-active kubelet
        k get nodes -o json | jq -r '.items[] | [.metadata.name, .status.addresses[0].address] | @tsv'
        k config get-contexts; k config view -o jsonpath='{..server}'; echo
        crictl ps -q --name etcd | wc -l
        ssh node01 hostname; sed s/PORT/80/ /etc/killercoda/host"#;
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    controlplane
    etcd.yaml
    kube-apiserver.yaml
    kube-controller-manager.yaml
    kube-scheduler.yaml
    active
    controlplane	172.30.1.2
    node01	172.30.2.2
    CURRENT   NAME                          CLUSTER      AUTHINFO           NAMESPACE
    *         kubernetes-admin@kubernetes   kubernetes   kubernetes-admin   default
    https://172.30.1.2:6443
    1
    node01
    http://localhost:80
    ");
}

#[test]
fn pods_services_and_node_ports_answer_as_on_a_node_and_policies_are_enforced() {
    let script = r#"
        k run web --image nginx --port 80 >/dev/null; k wait pod/web --for condition=Ready
        k create service nodeport web --tcp 80 --node-port 30080 >/dev/null
        k set selector svc web run=web; sleep 3
        ask() { curl -s -m 2 -o /dev/null -w '%{http_code}\n' "$1"; }
        ask $(k get pod web -o jsonpath={.status.podIP})
        ask $(k get svc web -o jsonpath={.spec.clusterIP})
        ask localhost:30080; ask node01:30080
        echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: none}, spec: {podSelector: {}}}' | k apply -f -
        sleep 2; ask localhost:30080"#;
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    pod/web condition met
    service/web selector updated
    200
    200
    200
    200
    networkpolicy.networking.k8s.io/none created
    000
    [exit 28]
    ");
}

#[test]
fn a_lone_control_plane_runs_pods_and_keeps_their_claims_in_its_folders() {
    let script = r#"
        k get storageclass -o name
        k apply -f - >/dev/null <<END
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  restartPolicy: Never
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: writer, image: busybox, command: [sh, -c, echo kept > /data/note], volumeMounts: [{name: data, mountPath: /data}]}]
END
        k wait pod/writer --for jsonpath={.status.phase}=Succeeded
        cat /opt/local-path-provisioner/pvc-*_default_data/note
        k delete pod/writer pvc/data >/dev/null; sleep 3; k get pv"#;
    assert_snapshot!(sh(&mut boot(spec(0), 1, 40), script), @r"
    storageclass.storage.k8s.io/local-path
    pod/writer condition met
    kept
    No resources found
    ");
}

#[test]
fn a_manifest_that_the_learner_moves_stops_its_component() {
    let script = "
        mv /etc/kubernetes/manifests/kube-apiserver.yaml .; sleep 40; k get ns default -o name
        mv kube-apiserver.yaml /etc/kubernetes/manifests; sleep 40; k get ns default -o name";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    The connection to the server 172.30.1.2:6443 was refused - did you specify the right host or port?
    namespace/default
    ");
}

#[test]
fn a_container_of_docker_runs_beside_the_pods() {
    let script = "docker run -d -p 8080:80 nginx >/dev/null 2>&1; sleep 90
        curl -s localhost:8080 | grep title; docker ps -q | wc -l";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    <title>Welcome to nginx!</title>
    1
    ");
}

#[test]
fn a_reboot_ends_the_learners_scripts_until_the_machine_is_back() {
    let mut cluster = two_nodes();
    let off = "podlab: the machine is switched off\n[exit 126]\n";

    assert_eq!(sh(&mut cluster, "echo kept > note; reboot; sleep 100"), off);
    assert_eq!(sh(&mut cluster, "true"), off);

    wait(&mut cluster, 30);
    assert_eq!(sh(&mut cluster, "cat note"), "kept\n");
}

#[test]
fn several_control_planes_are_refused() {
    let error = ClusterSpec { control_planes: 3, ..spec(1) }.check().unwrap_err();
    assert!(error.to_string().starts_with("profile: it has one control plane node"), "{error}");
}

#[test]
fn curl_logs_in_to_the_api_with_a_certificate() {
    let script = r#"
        part() { k config view --raw -o jsonpath="{..client-$1-data}" | base64 -d; }
        part certificate > crt; part key > key
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes-admin -keyout own.key -out own.crt 2>/dev/null
        ask() { curl -sS --cacert /etc/kubernetes/pki/ca.crt -o /dev/null -w '%{http_code}\n' "$@" https://172.30.1.2:6443/api/v1/nodes; }
        ask --cert crt --key key; ask --cert own.crt --key own.key; ask
        ask -v --cert crt --key key 2>&1 | grep -c PRIVATE; ask --cert missing"#;
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    200
    401
    403
    0
    curl: (58) could not load PEM client certificate from missing
    [exit 58]
    ");
}

#[test]
fn the_pods_of_a_deployment_exist_when_the_next_kubectl_starts() {
    let script = "k create deployment web --image nginx >/dev/null
        k wait pod --all --for condition=ready | grep -c met";
    assert_eq!(sh(&mut two_nodes(), script), "1\n");
}

#[test]
fn the_network_card_has_the_name_that_scripts_ask_for() {
    let script =
        "ip -4 addr show enp1s0 | grep -o 'inet [0-9.]*'; ip route | grep -o '^default.*s0'";
    assert_eq!(
        sh(&mut two_nodes(), script),
        "inet 172.30.1.2\ndefault via 172.30.1.254 dev enp1s0\n"
    );
}

#[test]
fn a_test_gets_the_prompt_of_a_shell_that_kubectl_attaches_to() {
    let index = r#"{"backend": {"imageid": "kubernetes-kubeadm-1node"}, "title": "Shell",
        "details": {"steps": [{"text": "page.md"}]}}"#;
    let data = tempfile::TempDir::new().unwrap();
    std::fs::write(data.path().join("index.json"), index).unwrap();
    std::fs::write(data.path().join("page.md"), "`k run box -it --image busybox`{{exec}}").unwrap();

    let (code, printed) = podlab(data.path(), "test .");
    assert!(
        code == 0 && printed.contains("1 command") && !printed.contains("interrupted"),
        "{printed}"
    );
}

#[test]
fn curl_connects_only_from_an_address_of_its_own() {
    let script = "for from in 172.30.1.2 enp1s0 10.9.9.9 nope0; do
        curl -sSk --interface $from https://localhost:6443/livez; echo; done";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    ok
    ok
    curl: (45) bind failed with errno 99: Cannot assign requested address

    curl: (45) Couldn't bind to 'nope0'
    ");
}
