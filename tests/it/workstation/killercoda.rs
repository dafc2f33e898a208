//! The cluster of `profile: killercoda`, in which the workstation is the control plane node.

use insta::assert_snapshot;
use podlab_cluster::{Cluster, ClusterSpec, NodePool, Profile};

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
fn the_local_path_provisioner_refuses_a_block_volume() {
    let script = r#"
        k apply -f - >/dev/null <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: raw, annotations: {volume.kubernetes.io/selected-node: controlplane}}
spec: {volumeMode: Block, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
END
        sleep 3; k get pv
        k get events --field-selector reason=ProvisioningFailed -o jsonpath={.items[0].message}"#;
    assert_snapshot!(sh(&mut boot(spec(0), 1, 40), script), @r"
    No resources found
    rancher.io/local-path does not support block volume provisioning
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
fn a_local_path_volume_can_be_of_the_type_local_and_is_writable_by_all() {
    let script = r#"
        k apply -f - >/dev/null <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, annotations: {volumeType: local}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
END
        sleep 30; k exec web -- stat -c %a /data
        k get pv -o yaml | grep -o -e 'local:' -e 'provisioner/selected-node.*'"#;
    assert_snapshot!(sh(&mut boot(spec(0), 1, 40), script), @r"
    777
    provisioner/selected-node: controlplane
    local:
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

#[test]
fn the_guide_to_installing_kubeadm_can_be_typed() {
    let script = "set -e; key=/etc/apt/keyrings/kubernetes-apt-keyring.gpg
        apt-get -o Dpkg::Use-Pty=0 install -y curl gpg colordiff
        curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.36/deb/Release.key | gpg --dearmor -o $key
        cat $key; echo; cat /etc/apt/sources.list.d/kubernetes.list
        apt-get install -y --allow-downgrades kubectl=1.36.0-1.1 >/dev/null
        apt list --upgradable; apt-cache policy kubectl | head -3; apt upgrade -y | tail -1
        hostnamectl --static; killall kubeadm || apt install kubeadn";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    podlab: installing colordiff has no effect here
    Reading package lists... Done
    curl is already the newest version.
    gpg is already the newest version.
    podlab stands in for this key.
    deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /
    # podlab: with this line, apt only warns of a release that no source has.
    Listing... Done
    kubeadm/unknown 1.36.4-1.1 amd64 [upgradable from: 1.36.2-1.1]
    kubectl/unknown 1.36.4-1.1 amd64 [upgradable from: 1.36.0-1.1]
    kubelet/unknown 1.36.4-1.1 amd64 [upgradable from: 1.36.2-1.1]
    kubectl:
      Installed: 1.36.0-1.1
      Candidate: 1.36.4-1.1
    Setting up kubelet (1.36.4-1.1) ...
    controlplane
    kubeadm: no process found
    E: Unable to locate package kubeadn
    podlab has only the packages kubeadm, kubectl, kubelet
    [exit 100]
    ");
}

#[test]
fn kubeadm_makes_a_new_cluster_after_a_reset() {
    let script = "kubeadm reset -f >/dev/null 2>&1; kubeadm init | grep '^.addons'";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    [addons] Applied essential addon: CoreDNS
    [addons] Applied essential addon: kube-proxy
    ");
}

#[test]
fn the_kubelet_replaces_a_container_that_crictl_has_removed() {
    let script = "id=$(crictl ps -q --name kube-scheduler)
        crictl rm $id 2>&1 | grep -o 'is running.*first'
        crictl stop $id >/dev/null; crictl rm $id >/dev/null; sleep 20
        crictl ps -a --name kube-scheduler | grep -o 'Running\\|Exited'";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    is running, please stop it first
    Running
    ");
}

#[test]
fn the_api_server_counts_requests_objects_and_seats() {
    let script = r#"k create configmap a; k create configmap a; k get endpoints >/dev/null 2>&1
        k get --raw /metrics > all; k get --raw /metrics --as ann
        grep 'request_total.*"409".*"configmaps"' all; grep '^apiserver_requested_dep' all
        grep 'resource_objects.*"nodes"' all; grep 'limit_seats.*catch-all' all"#;
    assert_snapshot!(sh(&mut two_nodes(), script), @r#"
    configmap/a created
    error: failed to create configmap: configmaps "a" already exists
    Error from server (Forbidden): forbidden: User "ann" cannot get path "/metrics"
    apiserver_request_total{code="409",component="apiserver",dry_run="",group="",resource="configmaps",scope="resource",subresource="",verb="POST",version="v1"} 1
    apiserver_requested_deprecated_apis{group="",removed_release="",resource="endpoints",subresource="",version="v1"} 1
    apiserver_resource_objects{group="",resource="nodes"} 2
    apiserver_flowcontrol_nominal_limit_seats{priority_level="catch-all"} 13
    "#);
}

#[test]
fn a_dump_has_the_flags_of_the_control_plane_and_the_logs_of_pods() {
    let script = "k run once --image busybox --restart Never -- echo hello; k run bad --image ngnix
        sleep 10; k cluster-info dump | grep -m 1 -o 'service-cluster-ip-range=[0-9./]*'
        k cluster-info dump --namespaces default --output-directory d
        find d -type f; jq -c '[.kind, .items[].metadata.name]' d/nodes.json; cat d/*/*/logs.txt";
    assert_snapshot!(sh(&mut two_nodes(), script), @r#"
    pod/once created
    pod/bad created
    service-cluster-ip-range=10.96.0.0/12
    Cluster info dumped to d
    d/default/bad/logs.txt
    d/default/daemonsets.json
    d/default/deployments.json
    d/default/events.json
    d/default/once/logs.txt
    d/default/pods.json
    d/default/replicasets.json
    d/default/replication-controllers.json
    d/default/services.json
    d/nodes.json
    ["NodeList","controlplane","node01"]
    ==== START logs for container bad of pod default/bad ====
    Request log error: the server rejected our request for an unknown reason (get pods bad)
    ==== END logs for container bad of pod default/bad ====
    ==== START logs for container once of pod default/once ====
    hello
    ==== END logs for container once of pod default/once ====
    "#);
}

#[test]
fn python_serves_on_the_port_that_its_script_names() {
    let script = r#"run() { k run $1 --image python:3.12-slim -- sh -c "$2" >/dev/null; }
        run files 'mkdir /www; echo OK > /www/a.txt; python -m http.server 2222 --directory /www'
        run line "python -c 'HTTPServer((\"0.0.0.0\", 8080), Handler).serve_forever()'"
        run file 'echo "print(1 + 2)" > a.py; python a.py
            printf "PORT = 9000\nwith TCPServer((HOST, PORT), H) as s: pass" > b.py; python -u b.py'
        k wait --for condition=Ready pod --all >/dev/null
        ask() { curl -s $(k get pod $1 -o jsonpath={.status.podIP}):$2; }
        ask files 2222/a.txt; ask files 2222/ | grep li'>'; ask files 2222/%2e%2e/etc/passwd | grep code
        ask line 8080; ask file 9000; k logs file"#;
    assert_snapshot!(sh(&mut two_nodes(), script), @r#"
    OK
    <li><a href="a.txt">a.txt</a></li>
    <p>Error code: 404</p>
    hello from line
    hello from file
    3
    podlab: this script is not modelled. A placeholder answers every request on port 9000 with 200.
    "#);
}

#[test]
fn a_made_up_registry_cannot_be_reached() {
    let script = "k run a --image registry.example.com/shop:1; k run b --image ghcr.io/acme/shop:1
        sleep 10; k get events | grep -m 1 -o 'lookup.*no such host'; k get pod b -o jsonpath={.status.phase}";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    pod/a created
    pod/b created
    lookup registry.example.com: no such host
    Running
    ");
}
