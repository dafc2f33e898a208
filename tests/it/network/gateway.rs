//! Tests of the Gateway API: status conditions and routing.

use podlab_cluster::trace::{Source, Target};
use podlab_cluster::{Addon, Cluster};

use super::ingress::{SHOP, cluster_with_addons, curl, tls_secret};
use crate::harness::{apply_ok, kubectl, kubectl_ok, wait};

const GATEWAY: &str = "\
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: traefik}
spec: {controllerName: traefik.io/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: door}
spec:
  gatewayClassName: traefik
  listeners:
  - {name: web, port: 80, protocol: HTTP}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec:
  parentRefs: [{name: door}]
  hostnames: [shop.example]
  rules:
  - backendRefs: [{name: web, port: 80}]
  - matches: [{path: {value: /old}}]
    filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /hostname}}}]
    backendRefs: [{name: web, port: 80}]
  - matches: [{path: {value: /nobody}}]
    backendRefs: [{name: nobody, port: 80}]
  - matches: [{path: {value: /missing}}]
    backendRefs: [{name: missing, port: 80}]
";

fn apply(cluster: &mut Cluster, manifests: &str) {
    apply_ok(cluster, manifests);
    wait(cluster, 10);
}

fn proxy_ip(cluster: &mut Cluster) -> String {
    kubectl(cluster, "get service traefik -n traefik -o jsonpath={.spec.clusterIP}")
}

fn status_code(cluster: &mut Cluster, path: &str) -> String {
    let ip = proxy_ip(cluster);
    curl(
        cluster,
        &format!("-o /dev/null -w '%{{http_code}}' -H 'Host: shop.example' http://{ip}{path}"),
    )
}

/// The type, status, reason and message of each condition under a JSONPath.
fn conditions(cluster: &mut Cluster, object: &str, path: &str) -> String {
    let each = "{.type}={.status} {.reason} {.message}{\"\\n\"}";
    kubectl(
        cluster,
        &format!("get {object} -o jsonpath='{{range {path}.conditions[*]}}{each}{{end}}'"),
    )
}

#[test]
fn a_gateway_waits_for_somebody_who_follows_its_class() {
    let mut cluster = cluster_with_addons(&[Addon::Metallb, Addon::GatewayApi], SHOP);
    apply(&mut cluster, GATEWAY);
    let got = kubectl(&mut cluster, "get gateway door");
    assert!(
        got.starts_with("NAME   CLASS     ADDRESS   PROGRAMMED   AGE") && got.contains("Unknown"),
        "{got}"
    );
    assert!(
        conditions(&mut cluster, "gatewayclass traefik", ".status")
            .contains("Accepted=Unknown Pending Waiting for controller")
    );

    apply_ok(&mut cluster, include_str!("../../../assets/addons/traefik.yaml"));
    wait(&mut cluster, 40);
    let got = kubectl(&mut cluster, "get gateway door");
    assert!(got.contains("192.168.10.240") && got.contains("True"), "{got}");
    assert_eq!(
        conditions(&mut cluster, "gatewayclass traefik", ".status").trim(),
        "Accepted=True Handled Handled by Traefik controller"
    );
    assert_eq!(status_code(&mut cluster, "/"), "200");
}

#[test]
fn requests_flow_by_the_routes_and_each_status_names_a_cause() {
    let mut cluster =
        cluster_with_addons(&[Addon::Metallb, Addon::GatewayApi, Addon::Traefik], SHOP);
    apply(&mut cluster, GATEWAY);
    let codes = ["/", "/old/x", "/nobody", "/missing"].map(|path| status_code(&mut cluster, path));
    assert_eq!(codes, ["200", "200", "503", "500"]);
    let ip = proxy_ip(&mut cluster);
    assert_eq!(curl(&mut cluster, &format!("http://{ip}/")), "404 page not found\n");
    assert!(kubectl(&mut cluster, "logs web").contains("\"GET /hostname/x\""));
    insta::assert_snapshot!(
        [
            conditions(&mut cluster, "gateway door", ".status"),
            conditions(&mut cluster, "gateway door", ".status.listeners[0]"),
            conditions(&mut cluster, "httproute shop", ".status.parents[0]"),
        ]
        .join("\n")
    );

    let target = Target::parse("http://192.168.10.240/old").unwrap();
    let lost = cluster.trace_url(&Source::Outside, &target).unwrap();
    assert!(
        lost.end.contains("lost at gateway on pod/traefik-") && lost.end.ends_with("(HTTP 404)"),
        "{}",
        lost.end
    );
    kubectl_ok(
        &mut cluster,
        "patch httproute shop --type=merge -p '{\"spec\":{\"hostnames\":null}}'",
    );
    wait(&mut cluster, 5);
    let found = cluster.trace_url(&Source::Outside, &target).unwrap();
    assert_eq!(found.end, "arrives at pod/web, port 8080");
    let hop = found.hops.iter().find(|hop| hop.hop == "gateway").unwrap();
    assert!(
        hop.what.starts_with("HTTPRoute default/shop: Service default/web: 10.")
            && hop.what.ends_with(", asked for /hostname"),
        "{}",
        hop.what
    );
}

#[test]
fn a_route_joins_only_where_it_is_let_in_and_shares_by_weight() {
    let mut cluster =
        cluster_with_addons(&[Addon::Metallb, Addon::GatewayApi, Addon::Traefik], SHOP);
    apply(&mut cluster, GATEWAY);
    kubectl_ok(&mut cluster, "create namespace team");
    let foreign = "apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: team, namespace: team}
spec:
  parentRefs: [{name: door, namespace: default}]
  hostnames: [team.example]
  rules: [{backendRefs: [{name: web, namespace: default, port: 80}]}]
";
    apply(&mut cluster, foreign);
    let output = conditions(&mut cluster, "httproute team -n team", ".status.parents[0]");
    assert!(output.contains("Accepted=False NotAllowedByListeners"), "{output}");
    assert!(output.contains("ResolvedRefs=False RefNotPermitted Cannot load HTTPBackendRef core/Service/default/web: missing ReferenceGrant"), "{output}");
    let grant = "apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: team}
spec: {from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: team}], to: [{group: '', kind: Service}]}
";
    apply(&mut cluster, grant);
    let open = "patch gateway door --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/listeners/0/allowedRoutes\",\"value\":{\"namespaces\":{\"from\":\"All\"}}}]'";
    kubectl_ok(&mut cluster, open);
    wait(&mut cluster, 5);
    let output = conditions(&mut cluster, "httproute team -n team", ".status.parents[0]");
    assert!(
        output.contains("Accepted=True Accepted") && output.contains("ResolvedRefs=True"),
        "{output}"
    );

    let shares = "[{\"op\":\"replace\",\"path\":\"/spec/rules/0/backendRefs\",\"value\":[{\"name\":\"web\",\"port\":80,\"weight\":3},{\"name\":\"missing\",\"port\":80,\"weight\":1}]}]";
    kubectl_ok(&mut cluster, &format!("patch httproute shop --type=json -p '{shares}'"));
    wait(&mut cluster, 5);
    let fine = (0..20).filter(|_| status_code(&mut cluster, "/") == "200").count();
    assert_eq!(fine, 15, "a quarter goes where nobody is");
}

#[test]
fn a_listener_with_tls_says_what_its_certificate_lacks() {
    let mut cluster =
        cluster_with_addons(&[Addon::Metallb, Addon::GatewayApi, Addon::Traefik], SHOP);
    let secure = GATEWAY.replace(
        "  - {name: web, port: 80, protocol: HTTP}",
        "  - {name: web, port: 80, protocol: HTTP}\n  - {name: safe, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: shop}]}}",
    );
    apply(&mut cluster, &secure);
    let output = conditions(&mut cluster, "gateway door", ".status.listeners[1]");
    assert!(output.contains("ResolvedRefs=False InvalidCertificateRef Cannot load CertificateRef default/shop: getting secret: secret \"shop\" not found"), "{output}");
    let ip = proxy_ip(&mut cluster);
    let request = |cluster: &mut Cluster, more: &str| {
        curl(cluster, &format!("{more} --resolve shop.example:443:{ip} https://shop.example/"))
    };
    assert!(request(&mut cluster, "-k").contains("404 page not found"));
    apply(&mut cluster, &tls_secret("shop", &["shop.example"]));
    assert!(
        request(&mut cluster, "-k").contains("hello from web"),
        "{}",
        request(&mut cluster, "-k")
    );
    assert!(request(&mut cluster, "").contains("self-signed certificate"));
    let output = conditions(&mut cluster, "gateway door", ".status");
    assert!(output.contains("Accepted=True Accepted Gateway successfully scheduled"), "{output}");
}
