//! Tests of external traffic: LoadBalancer Services with and without a controller, external IPs,
//! and Ingresses.

use podlab_cluster::trace::Source;
use podlab_cluster::{Addon, Cluster, Fault, Input};

use crate::harness::{apply_ok, booted_with, kubectl, kubectl_ok, kubectl_with_stdin, wait};

pub(super) const POOL: &str = "\
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: first-pool, namespace: metallb-system}
spec: {addresses: [192.168.10.240-192.168.10.241]}
";
pub(super) const SHOP: &str = "\
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {nodeName: node-1, containers: [{name: web, image: 'podlab/web:1'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: visitor}
spec: {nodeName: node-2, containers: [{name: shell, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: wrong}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 9999}]}
---
apiVersion: v1
kind: Service
metadata: {name: nobody}
spec: {selector: {app: nobody}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: nginx
  rules:
  - host: shop.example
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
      - {path: /wrong, pathType: Prefix, backend: {service: {name: wrong, port: {number: 80}}}}
      - {path: /nobody, pathType: Exact, backend: {service: {name: nobody, port: {number: 80}}}}
      - {path: /missing, pathType: Exact, backend: {service: {name: missing, port: {number: 80}}}}
";

pub(super) fn cluster_with_addons(addons: &[Addon], manifests: &str) -> Cluster {
    let mut cluster = booted_with(1, 3, 60, |spec| spec.addons = addons.to_vec());
    if addons.contains(&Addon::Metallb) {
        let output = kubectl_with_stdin(&mut cluster, "apply -f -", Some(POOL));
        assert!(output.contains("created"), "{output}");
    }
    apply_ok(&mut cluster, manifests);
    wait(&mut cluster, 30);
    cluster
}

fn status_code(cluster: &mut Cluster, host: &str, path: &str) -> String {
    let ip = kubectl(
        cluster,
        "get service -n ingress-nginx ingress-nginx-controller -o jsonpath={.spec.clusterIP}",
    );
    curl(
        cluster,
        &format!("-m 200 -o /dev/null -w '%{{http_code}}' -H 'Host: {host}' http://{ip}{path}"),
    )
}

/// Runs `curl` in the Pod `visitor`.
pub(super) fn curl(cluster: &mut Cluster, arguments: &str) -> String {
    let line = format!("exec visitor -- curl -sS {arguments}");
    let number = cluster.steps() + 1;
    let files = std::sync::Arc::default();
    cluster.submit(Input::Kubectl { invocation: number, line, files, stdin: None });
    while cluster.outcome_of(number).is_none() {
        assert!(cluster.step());
    }
    cluster.outcome_of(number).unwrap().1.to_owned()
}

#[test]
fn a_load_balancer_is_pending_until_a_controller_comes_and_has_a_pool() {
    let mut cluster = cluster_with_addons(&[], SHOP);
    let expose = "expose pod web --name=door --type=LoadBalancer --port=80 --target-port=8080";
    kubectl_ok(&mut cluster, expose);
    wait(&mut cluster, 60);
    let service = kubectl(&mut cluster, "get service door");
    assert!(service.contains("LoadBalancer") && service.contains("<pending>"), "{service}");
    assert_eq!(
        kubectl(&mut cluster, "get events --field-selector involvedObject.name=door"),
        "No resources found in default namespace.\n"
    );

    apply_ok(&mut cluster, include_str!("../../../assets/addons/metallb.yaml"));
    wait(&mut cluster, 40);
    let events = "get events --field-selector involvedObject.name=door -o jsonpath='{range .items[*]}{.type} {.reason} {.message}{\"\\n\"}{end}'";
    let refused =
        "Warning AllocationFailed Failed to allocate IP for \"default/door\": no available IPs";
    assert!(!kubectl(&mut cluster, "get service door").contains("192.168.10."));
    apply_ok(&mut cluster, POOL);
    wait(&mut cluster, 10);
    let service = kubectl(&mut cluster, "get service door");
    assert!(service.contains(" 192.168.10.240 "), "{service}");
    let output = kubectl(&mut cluster, events);
    assert!(output.contains("Normal IPAllocated Assigned IP [\"192.168.10.240\"]"), "{output}");
    let trace = cluster.trace_request(&Source::Outside, "192.168.10.240", 80).unwrap();
    assert_eq!(trace.end, "arrives at pod/web, port 8080");

    for name in ["second", "third"] {
        kubectl_ok(&mut cluster, &expose.replace("door", name));
    }
    wait(&mut cluster, 5);
    assert!(kubectl(&mut cluster, "get service second").contains("192.168.10.241"));
    assert!(kubectl(&mut cluster, "get service third").contains("<pending>"));
    let output = kubectl(&mut cluster, &events.replace("name=door", "name=third"));
    assert_eq!(output.trim(), refused.replace("door", "third"));
    kubectl_ok(&mut cluster, "delete service second");
    wait(&mut cluster, 5);
    assert!(
        kubectl(&mut cluster, "get service third").contains("192.168.10.241"),
        "what is given back is given again"
    );
    kubectl_ok(&mut cluster, "patch service third -p '{\"spec\":{\"type\":\"ClusterIP\"}}'");
    wait(&mut cluster, 5);
    assert!(kubectl(&mut cluster, "get service third").contains("<none>"));
}

#[test]
fn external_addresses_work_and_are_told_to_be_on_their_way_out() {
    let mut cluster = cluster_with_addons(&[], SHOP);
    let given = "apiVersion: v1\nkind: Service\nmetadata: {name: given}\nspec: {selector: {app: web}, externalIPs: [198.51.100.9], ports: [{port: 80, targetPort: 8080}]}\n";
    let output = kubectl_with_stdin(&mut cluster, "apply -f -", Some(given));
    assert!(output.contains("Warning: spec.externalIPs is deprecated"), "{output}");
    wait(&mut cluster, 3);
    assert!(kubectl(&mut cluster, "get service given").contains("198.51.100.9"));
    let trace = cluster
        .trace_request(&Source::Pod("default".into(), "visitor".into()), "198.51.100.9", 80)
        .unwrap();
    assert!(trace.arrives, "{}", trace.end);
    let external = cluster.trace_request(&Source::Outside, "198.51.100.9", 80).unwrap();
    assert_eq!(
        external.end,
        "lost at route on outside: nobody outside the cluster knows a way to 198.51.100.9 (timeout)"
    );
}

#[test]
fn each_status_of_an_ingress_names_a_cause() {
    let mut cluster = cluster_with_addons(&[Addon::Metallb, Addon::IngressNginx], SHOP);
    // Keep the controller off the node that is partitioned later, so that it can still respond.
    kubectl_ok(&mut cluster, "cordon node-1");
    kubectl_ok(&mut cluster, "delete pod -n ingress-nginx --all");
    wait(&mut cluster, 30);
    let got = kubectl(&mut cluster, "get ingress shop");
    assert!(got.contains("nginx   shop.example   192.168.10.240   80"), "{got}");
    let mut codes = String::new();
    for (host, path) in [
        ("shop.example", "/"),
        ("shop.example", "/any/thing"),
        ("other.example", "/"),
        ("shop.example", "/wrong"),
        ("shop.example", "/wrongly"),
        ("shop.example", "/nobody"),
        ("shop.example", "/missing"),
    ] {
        codes.push_str(&format!("{host}{path} {}\n", status_code(&mut cluster, host, path)));
    }
    // Connections to an endpoint on a partitioned node time out until the endpoint is removed.
    cluster.submit(Input::Fault(Fault::Partition { nodes: vec!["node-1".into()] }));
    wait(&mut cluster, 1);
    codes.push_str(&format!("partitioned {}\n", status_code(&mut cluster, "shop.example", "/")));
    cluster.submit(Input::Fault(Fault::Heal));
    wait(&mut cluster, 60);
    insta::assert_snapshot!(codes);
    let described = kubectl(&mut cluster, "describe ingress shop");
    let events = described.split("Events:").nth(1).unwrap_or_default();
    assert!(
        events.contains("Sync")
            && events.contains("nginx-ingress-controller")
            && events.contains("Scheduled for sync"),
        "{described}"
    );
    let log = kubectl(&mut cluster, "logs -n ingress-nginx deployment/ingress-nginx-controller");
    assert!(log.contains("\"GET /wrong HTTP/1.1\" 502"), "{log}");
}

#[test]
fn an_ingress_without_a_class_is_nobodys_and_one_with_a_certificate_redirects() {
    let mut cluster = cluster_with_addons(&[Addon::Metallb, Addon::IngressNginx], SHOP);
    wait(&mut cluster, 20);
    kubectl_ok(&mut cluster, "create ingress nobodys --rule=nobodys.example/*=web:80");
    kubectl_ok(
        &mut cluster,
        "create ingress safe --class=nginx '--rule=safe.example/*=web:80,tls=missing'",
    );
    wait(&mut cluster, 5);
    assert_eq!(status_code(&mut cluster, "nobodys.example", "/"), "404");
    assert_eq!(status_code(&mut cluster, "safe.example", "/"), "308");
    let log = kubectl(&mut cluster, "logs -n ingress-nginx deployment/ingress-nginx-controller");
    assert!(log.contains("Error getting SSL certificate \"default/missing\""), "{log}");
    let nobodys = kubectl(&mut cluster, "get ingress nobodys");
    assert!(nobodys.contains("<none>") && !nobodys.contains("192.168."), "{nobodys}");
}

/// A Secret with a self-signed certificate for `hosts`.
pub(super) fn tls_secret(name: &str, hosts: &[&str]) -> String {
    let hosts: Vec<String> = hosts.iter().map(|host| (*host).to_owned()).collect();
    let generated = rcgen::generate_simple_self_signed(hosts).unwrap();
    let certificate = generated.cert.pem();
    let key = generated.signing_key.serialize_pem();
    let lines = |text: &str| text.lines().map(|line| format!("    {line}\n")).collect::<String>();
    format!(
        "apiVersion: v1\nkind: Secret\ntype: kubernetes.io/tls\nmetadata: {{name: {name}}}\nstringData:\n  tls.crt: |\n{}  tls.key: |\n{}",
        lines(&certificate),
        lines(&key)
    )
}

#[test]
fn a_client_sees_which_certificate_an_ingress_shows() {
    let mut cluster = cluster_with_addons(&[Addon::Metallb, Addon::IngressNginx], SHOP);
    kubectl_ok(
        &mut cluster,
        "create ingress safe --class=nginx '--rule=safe.example/*=web:80,tls=safe'",
    );
    wait(&mut cluster, 5);
    let ip = kubectl(
        &mut cluster,
        "get service -n ingress-nginx ingress-nginx-controller -o jsonpath={.spec.clusterIP}",
    );
    let request = |cluster: &mut Cluster, more: &str| {
        curl(cluster, &format!("--resolve safe.example:443:{ip} {more} https://safe.example/"))
    };
    // Without the Secret the controller serves its own default certificate.
    assert!(
        request(&mut cluster, "")
            .starts_with("curl: (60) SSL certificate problem: self-signed certificate\n")
    );
    assert!(
        request(&mut cluster, "-k").contains("hello from web"),
        "{}",
        request(&mut cluster, "-k")
    );

    // A certificate for another host is not used.
    apply_ok(&mut cluster, &tls_secret("safe", &["other.example"]));
    wait(&mut cluster, 5);
    kubectl_ok(&mut cluster, "annotate ingress safe touched=yes");
    assert!(request(&mut cluster, "").contains("self-signed certificate"));

    kubectl_ok(&mut cluster, "delete secret safe");
    let right = tls_secret("safe", &["safe.example"]);
    apply_ok(&mut cluster, &right);
    let trust = "apiVersion: v1\nkind: Pod\nmetadata: {name: trusting}\nspec: {containers: [{name: shell, image: 'nginx:1.27', volumeMounts: [{name: ca, mountPath: /ca}]}], volumes: [{name: ca, secret: {secretName: safe}}]}\n";
    apply_ok(&mut cluster, trust);
    wait(&mut cluster, 20);
    let line = format!(
        "exec trusting -- curl -sS --cacert /ca/tls.crt --resolve safe.example:443:{ip} https://safe.example/"
    );
    let output = kubectl(&mut cluster, &line);
    assert!(output.contains("hello from web"), "{output}");
    let output = kubectl(&mut cluster, &line.replace("safe.example", "wrong.example"));
    assert!(output.contains("self-signed certificate"), "{output}");
    // The API server speaks TLS.
    assert_eq!(curl(&mut cluster, "-k https://kubernetes/healthz"), "ok");
    assert!(
        curl(&mut cluster, "-k https://kubernetes/")
            .contains("User \\\"system:anonymous\\\" cannot get path")
    );
    // The handshake with a plain HTTP server fails.
    let pod = kubectl(&mut cluster, "get pod web -o jsonpath={.status.podIP}");
    let output = curl(&mut cluster, &format!("-k https://{pod}:8080/"));
    assert!(output.starts_with("curl: (35) "), "{output}");
}

#[test]
fn annotations_of_an_ingress_do_what_people_want_and_what_they_fear() {
    let mut cluster = cluster_with_addons(&[Addon::Metallb, Addon::IngressNginx], SHOP);
    let ingress = |name: &str, annotations: &str, path: &str, service: &str| {
        format!(
            "apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  name: {name}\n  annotations: {{{annotations}}}\nspec:\n  ingressClassName: nginx\n  rules:\n  - host: {name}.example\n    http:\n      paths:\n      - {{path: '{path}', pathType: ImplementationSpecific, backend: {{service: {{name: {service}, port: {{number: 80}}}}}}}}\n---\n"
        )
    };
    let nginx = "nginx.ingress.kubernetes.io";
    let all = [
        ingress("lost", &format!("{nginx}/rewrite-target: /"), "/api", "web"),
        ingress("kept", &format!("{nginx}/rewrite-target: /$2"), "/api(/|$)(.*)", "web"),
        ingress("closed", &format!("{nginx}/whitelist-source-range: 192.0.2.0/24"), "/", "web"),
        ingress("moved", &format!("{nginx}/permanent-redirect: 'https://new.example'"), "/", "web"),
        ingress("spare", &format!("{nginx}/default-backend: web"), "/", "nobody"),
        ingress("slow", &format!("{nginx}/proxy-read-timeout: '3'"), "/", "web"),
        ingress("limited", &format!("{nginx}/limit-rps: '5'"), "/", "web"),
    ];
    apply_ok(&mut cluster, &all.concat());
    wait(&mut cluster, 5);
    assert_eq!(status_code(&mut cluster, "closed.example", "/"), "403");
    assert_eq!(status_code(&mut cluster, "moved.example", "/"), "301");
    assert_eq!(status_code(&mut cluster, "spare.example", "/"), "200");
    assert_eq!(status_code(&mut cluster, "slow.example", "/slow?for=2s"), "200");
    assert_eq!(status_code(&mut cluster, "slow.example", "/slow?for=10s"), "504");
    assert_eq!(
        (
            status_code(&mut cluster, "lost.example", "/api/hostname"),
            status_code(&mut cluster, "kept.example", "/api/hostname")
        ),
        ("200".into(), "200".into())
    );
    let log = kubectl(&mut cluster, "logs web");
    assert!(log.contains("\"GET /\" 200") && log.contains("\"GET /hostname\" 200"), "{log}");
    let log = kubectl(&mut cluster, "logs -n ingress-nginx deployment/ingress-nginx-controller");
    assert!(
        log.contains(
            "annotation \"limit-rps\" of Ingress default/limited is read and has no effect here"
        ),
        "{log}"
    );
}

#[test]
fn a_canary_takes_its_share_and_those_who_ask_for_it() {
    let mut cluster = cluster_with_addons(&[Addon::Metallb, Addon::IngressNginx], SHOP);
    let canary = "apiVersion: v1
kind: Pod
metadata: {name: next, labels: {app: next}}
spec: {containers: [{name: web, image: 'podlab/web:2', env: [{name: TEXT, value: next}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: next}
spec: {selector: {app: next}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop-next
  annotations: {nginx.ingress.kubernetes.io/canary: 'true', nginx.ingress.kubernetes.io/canary-weight: '20', nginx.ingress.kubernetes.io/canary-by-header: x-next}
spec:
  ingressClassName: nginx
  rules:
  - host: shop.example
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: next, port: {number: 80}}}}]}
";
    apply_ok(&mut cluster, canary);
    wait(&mut cluster, 15);
    let ip = kubectl(
        &mut cluster,
        "get service -n ingress-nginx ingress-nginx-controller -o jsonpath={.spec.clusterIP}",
    );
    let mut next = |header: &str| {
        let line = format!("-H 'Host: shop.example' {header} http://{ip}/");
        (0..20).filter(|_| curl(&mut cluster, &line).contains("next")).count()
    };
    assert!((2..=6).contains(&next("")), "{}", next(""));
    assert_eq!((next("-H 'X-Next: always'"), next("-H 'X-Next: never'")), (20, 0));
}

#[test]
fn haproxy_goes_straight_to_the_endpoints_whatever_the_nodes_have_programmed() {
    let mut cluster = cluster_with_addons(
        &[Addon::Metallb, Addon::HaproxyIngress],
        &SHOP.replace("ingressClassName: nginx", "ingressClassName: haproxy"),
    );
    let ip = kubectl(
        &mut cluster,
        "get service -n haproxy-controller haproxy-kubernetes-ingress -o jsonpath={.spec.clusterIP}",
    );
    let status_code = |cluster: &mut Cluster, path: &str| {
        curl(
            cluster,
            &format!("-o /dev/null -w '%{{http_code}}' -H 'Host: shop.example' http://{ip}{path}"),
        )
    };
    let codes = ["/", "/wrong", "/nobody"].map(|path| status_code(&mut cluster, path));
    assert_eq!(codes, ["200", "503", "503"], "where nginx says 502, HAProxy has found nobody");
    // No kube-proxy hears of the new Pod; HAProxy does.
    for node in ["node-1", "node-2", "node-3"] {
        cluster.submit(Input::Fault(Fault::StopComponent {
            node: Some(node.into()),
            component: podlab_cluster::ComponentName::KubeProxy,
        }));
    }
    kubectl_ok(&mut cluster, "delete pod web --now");
    apply_ok(&mut cluster, SHOP.split("---").next().unwrap());
    wait(&mut cluster, 15);
    assert_eq!(status_code(&mut cluster, "/"), "200");
    let past = curl(&mut cluster, "-m 2 -o /dev/null -w '%{http_code}' http://web/");
    assert!(!past.starts_with("200"), "the rules still name the old address: {past}");
}
