//! What the simulation has of the internet: well-known addresses, and a scenario's downloads.

use insta::assert_snapshot;
use podlab_cluster::{ClusterSpec, Download};

use super::killercoda::{spec, two_nodes};
use super::{cluster, sh};
use crate::harness::boot;

#[test]
fn the_manifests_of_ingress_nginx_and_metallb_give_an_ingress_an_address() {
    let script = r#"set -e; raw=https://raw.githubusercontent.com; exec 3>&1 >/dev/null
        k apply -f $raw/metallb/metallb/v0.14.5/config/manifests/metallb-native.yaml
        curl -fsSL $raw/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml | k apply -f -
        sleep 2; k wait -n metallb-system pod -l app=metallb --for condition=ready
        k wait -n ingress-nginx pod -l app.kubernetes.io/instance=ingress-nginx --for condition=ready --timeout 90s
        k delete validatingwebhookconfiguration ingress-nginx-admission
        echo '{apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: all}, spec: {addresses: [192.168.1.240/32]}}' |
            k apply -n metallb-system -f -
        k run web --image nginx --port 80 --expose; k create ingress web --class nginx --rule '/*=web:80'
        sleep 20; curl -s 192.168.1.240 | grep title >&3"#;
    assert_eq!(sh(&mut two_nodes(), script), "<title>Welcome to nginx!</title>\n");
}

#[test]
fn the_charts_of_add_ons_follow_their_values() {
    let script = "set -e; exec 3>&1 >/dev/null
        wget -qO- https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-3 | bash >&3
        helm repo add metrics https://kubernetes-sigs.github.io/metrics-server/
        helm install metrics metrics/metrics-server --set 'args={--kubelet-insecure-tls}' --wait
        helm install lb metallb --repo https://metallb.github.io/metallb -n lb --create-namespace --wait
        helm install edge ingress-nginx --repo https://kubernetes.github.io/ingress-nginx --wait \\
            --set controller.service.type=NodePort,controller.service.nodePorts.http=30080
        sleep 30; k top nodes --no-headers | wc -l >&3; k get deploy -o name >&3
        curl -s localhost:30080 | grep title >&3";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    Helm v4.2.0 is already latest
    2
    deployment.apps/edge-ingress-nginx-controller
    deployment.apps/metrics-server
    <head><title>404 Not Found</title></head>
    ");
}

#[test]
fn the_ordinary_workstation_has_the_well_known_addresses_and_no_others() {
    let script = "
        k apply -k 'github.com/kubernetes-sigs/gateway-api/config/crd?ref=v1.2.0' | head -1
        curl -sS https://github.com/acme/shop/raw/main/shop.yaml";
    assert_snapshot!(sh(&mut cluster(), script), @r"
    customresourcedefinition.apiextensions.k8s.io/gatewayclasses.gateway.networking.k8s.io created
    podlab: the simulation has no internet, and no copy of github.com/acme/shop/raw/main/shop.yaml. Start podlab with --fetch to download the files that a Killercoda scenario names.
    curl: (7) Failed to connect to github.com port 443 after 40 ms: Couldn't connect to server
    [exit 7]
    ");
}

#[test]
fn downloads_answer_nodes_and_pods_unless_a_policy_forbids_it() {
    let downloads = vec![
        Download::new("https://files.acme.org/note?v=1".into(), b"hello\n".into()),
        Download::new("https://files.acme.org/bytes".into(), vec![0, 255]),
    ];
    let script = "
        curl -s 'https://files.acme.org/note?v=1'; ssh node01 curl -s files.acme.org/bytes | od -An -tx1
        k run box --image busybox -- sleep 1000; k wait pod/box --for condition=ready
        k exec box -- wget -qO- 'http://files.acme.org/note?v=1'
        echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns}, spec: {podSelector: {},
            policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}}' | k apply -f -
        sleep 2; k exec box -- wget -T 2 -qO- example.com
        k apply -f https://other.acme.org/shop.yaml";
    let mut cluster = boot(ClusterSpec { downloads, ..spec(1) }, 1, 40);
    assert_snapshot!(sh(&mut cluster, script), @r"
    hello
     00 ff
    pod/box created
    pod/box condition met
    hello
    networkpolicy.networking.k8s.io/dns created
    wget: download timed out
    command terminated with exit code 1
    podlab: the simulation has no internet, and no copy of other.acme.org. Start podlab with --fetch to download the files that a Killercoda scenario names.
    Unable to connect to the server: dial tcp: lookup other.acme.org: no such host
    [exit 1]
    ");
}

#[test]
fn charts_exist_in_pinned_versions_and_in_their_registry() {
    let script = "
        helm repo add bitnami https://charts.bitnami.com/bitnami >/dev/null
        helm show chart bitnami/nginx --version 18.2.5 | grep -i ^[a-z]*version:
        helm show chart oci://registry-1.docker.io/bitnamicharts/redis | grep ^version:
        helm template edge nginx-ingress --repo https://helm.nginx.com/stable | grep -om1 'edge-[a-z-]*'
        helm show chart bitnami/nginx --version 99.0.0 2>&1 | grep -o 'not found in bitnami index'";
    assert_snapshot!(sh(&mut cluster(), script), @r#"
    apiVersion: v2
    appVersion: "1.27"
    version: 18.2.5
    version: 20.0.0
    edge-nginx-ingress-controller
    not found in bitnami index
    "#);
}

#[test]
fn other_controllers_are_stood_in_for_under_their_classes() {
    let script = "set -e; exec 3>&1 >/dev/null
        k apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.0/standard-install.yaml
        sleep 2; helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric --wait
        helm install traefik traefik --repo https://traefik.github.io/charts --wait \\
            --set service.type=NodePort,ports.web.nodePort=30080
        k run web --image nginx --port 80 --expose; k create ingress web --class traefik --rule '/*=web:80'
        sleep 20; curl -s localhost:30080 | grep title >&3
        k wait gatewayclass/nginx --for condition=Accepted >&3";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    <title>Welcome to nginx!</title>
    gatewayclass.gateway.networking.k8s.io/nginx condition met
    ");
}

#[test]
fn public_name_servers_answer_and_apt_has_what_is_installed() {
    let script = "dig +short @8.8.8.8 kubernetes.io; apt-get install -y jq | tail -1";
    assert_snapshot!(sh(&mut two_nodes(), script), @r"
    198.51.100.80
    jq is already the newest version.
    ");
}
