//! The kubeconfig as a file: whom it reaches, as whom, and how the cluster follows it.

use podlab_cluster::{Cluster, Fault, Input};
use podlab_network::Plugin;

use super::{cluster, sh};
use crate::harness::{booted_with, kubectl, kubectl_ok, wait};

const UNAUTHORIZED: &str = "error: You must be logged in to the server (Unauthorized)\n";

fn with_masters(count: u32) -> Cluster {
    booted_with(count, 1, 30, |spec| spec.control_plane_nodes = true)
}

fn has_kubeconfig_problem(cluster: &Cluster) -> bool {
    format!("{:?}", cluster.control_plane_problems()).contains("ExpiredKubeconfig")
}

#[test]
fn a_wrong_server_fails_as_with_the_real_kubectl() {
    let script = "
        for server in https://{balancer,10.0.0.10,master-1}:6443 https://balancer:6444 \
            https://localhost:6443 https://nowhere http://master-1:6443 https://master-1:2379 \
            https://10.96.0.1
        do kubectl get namespace default -o name --server $server; done
        kubectl get pods --server https://10.9.9.9 --request-timeout=2s
        kubectl get pods --watch --request-timeout=2s
        KUBECONFIG=none kubectl get pods
        KUBECONFIG=none helm list
        helm list --kube-context none";
    insta::assert_snapshot!(sh(&mut cluster(), script), @r#"
    namespace/default
    namespace/default
    namespace/default
    The connection to the server balancer:6444 was refused - did you specify the right host or port?
    The connection to the server localhost:6443 was refused - did you specify the right host or port?
    Unable to connect to the server: dial tcp: lookup nowhere on 127.0.0.53:53: no such host
    Error from server (BadRequest): the server rejected our request for an unknown reason
    Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority
    Unable to connect to the server: dial tcp 10.96.0.1:443: i/o timeout
    Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers)
    The connection to the server localhost:8080 was refused - did you specify the right host or port?
    Error: kubernetes cluster unreachable: Get "http://localhost:8080/version": dial tcp 127.0.0.1:8080: connect: connection refused
    Error: kubernetes cluster unreachable: context "none" does not exist
    [exit 1]
    "#);
}

#[test]
fn a_control_plane_node_is_that_very_server() {
    let mut cluster = with_masters(3);
    kubectl_ok(&mut cluster, "ssh master-2 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root");
    wait(&mut cluster, 40);

    let script = "for host in master-1 master-2 balancer; do
        kubectl get namespace default -o name --server https://$host:6443
    done";
    insta::assert_snapshot!(sh(&mut cluster, script), @r"
    namespace/default
    The connection to the server master-2:6443 was refused - did you specify the right host or port?
    namespace/default
    ");
}

#[test]
fn nodes_have_the_kubeconfigs_of_kubeadm() {
    let mut cluster = with_masters(1);
    let whoami = "kubectl auth whoami -o jsonpath={..username}{..groups}";
    let mut transcript = String::new();
    for line in [
        format!("ssh master-1 '{whoami} --server https://localhost:6443; echo'"),
        "ssh master-1 kubectl auth can-i delete nodes -A".to_owned(),
        format!("ssh node-1 '{whoami} --kubeconfig /etc/kubernetes/kubelet.conf; echo'"),
        "ssh node-1 kubectl get nodes".to_owned(),
    ] {
        transcript += &kubectl(&mut cluster, &line);
    }
    insta::assert_snapshot!(transcript, @r#"
    kubernetes-admin["kubeadm:cluster-admins","system:authenticated"]
    yes
    system:node:node-1["system:nodes","system:authenticated"]
    The connection to the server localhost:8080 was refused - did you specify the right host or port?
    "#);
}

#[test]
fn a_pod_is_its_service_account_and_obeys_network_policies() {
    let mut cluster = booted_with(1, 2, 30, |spec| {
        spec.network.get_or_insert_default().plugin = Some(Plugin::Calico);
    });
    let script = r#"
        kubectl run look --image=bitnami/kubectl --command -- sleep 1000
        kubectl wait --for=condition=Ready pod/look --timeout=5m
        kubectl exec look -- kubectl get pods
        echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "shut"}, "spec": {"podSelector": {}, "policyTypes": ["Egress"]}}' |
            kubectl apply -f -
        sleep 5
        kubectl exec look -- kubectl auth whoami"#;
    insta::assert_snapshot!(sh(&mut cluster, script), @r#"
    pod/look created
    pod/look condition met
    Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:default:default" cannot list resource "pods" in API group "" in the namespace "default"
    command terminated with exit code 1
    networkpolicy.networking.k8s.io/shut created
    Unable to connect to the server: dial tcp 10.96.0.1:443: i/o timeout
    command terminated with exit code 1
    [exit 1]
    "#);
}

#[test]
fn the_cluster_and_the_file_follow_each_other() {
    let mut cluster = cluster();
    let before = cluster.kubeconfig().credentials();
    assert_eq!(sh(&mut cluster, "sed -i s/default/shop/ ~/.kube/config"), "");
    assert_eq!(cluster.namespace(), "shop");
    assert_eq!(cluster.kubeconfig().credentials(), before);

    kubectl_ok(&mut cluster, "config set users.kubernetes-admin.act-as dana");
    assert_eq!(sh(&mut cluster, "kubectl auth whoami -o jsonpath={..username}"), "dana");
    kubectl_ok(&mut cluster, "config unset users.kubernetes-admin.act-as");

    // Without the file, scripts go on, and a copy of theirs brings it back.
    let script = "rm ~/.kube/config; KUBECONFIG=/etc/podlab/admin.conf kubectl auth can-i get pods";
    assert_eq!(sh(&mut cluster, script), "yes\n");
    assert!(has_kubeconfig_problem(&cluster));
    assert_eq!(sh(&mut cluster, "cp /etc/podlab/admin.conf ~/.kube/config"), "");
    assert!(!has_kubeconfig_problem(&cluster));
    assert_eq!(cluster.namespace(), "default");
}

#[test]
fn the_certificate_in_the_file_ages_until_a_new_file_is_copied() {
    let mut cluster = with_masters(1);
    cluster.submit(Input::Fault(Fault::AgeCertificates { days: 366 }));
    wait(&mut cluster, 1);
    assert!(sh(&mut cluster, "kubectl get pods").contains("certificate has expired"));

    kubectl_ok(&mut cluster, "ssh master-1 kubeadm certs renew all");
    wait(&mut cluster, 5);
    assert_eq!(sh(&mut cluster, "kubectl get pods; true"), UNAUTHORIZED);
    assert_eq!(kubectl(&mut cluster, "ssh master-1 kubectl get pods"), UNAUTHORIZED);
    assert!(has_kubeconfig_problem(&cluster));

    let mut by_scp = cluster.clone();
    kubectl_ok(&mut by_scp, "scp master-1:/etc/kubernetes/admin.conf ~/.kube/config");
    let renewed = kubectl(&mut cluster, "ssh master-1 cat /etc/kubernetes/admin.conf");
    cluster.write_workstation_file(".kube/config", renewed.into()).unwrap();

    for cluster in [&mut by_scp, &mut cluster] {
        assert!(!has_kubeconfig_problem(cluster));
        assert_eq!(sh(cluster, "kubectl auth can-i get pods"), "yes\n");
        assert_eq!(kubectl(cluster, "auth can-i get pods"), "yes\n");
    }
}

#[test]
fn a_certificate_of_another_authority_is_unauthorized() {
    let mut cluster = with_masters(1);
    let script = "cd /etc/kubernetes/pki; kubectl config view --raw -o jsonpath={..client-key-data} \
        | base64 -d > /tmp/key; test -f front-proxy-client.key && cp front-proxy-client.key /tmp/key; \
        kubectl get pods --client-certificate front-proxy-client.crt --client-key /tmp/key";
    assert_eq!(kubectl(&mut cluster, &format!("ssh master-1 '{script}'")), UNAUTHORIZED);
}
