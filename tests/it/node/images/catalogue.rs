//! Which images can be pulled, and what they start.

use super::Transcript;

#[test]
fn tags_exist_by_rule_and_typos_do_not() {
    let mut run = Transcript::new();
    let images = [
        "redis:8.2",
        "registry.k8s.io/pause:3.1",
        "registry.k8s.io/etcd:3.5.1-0",
        "docker.io/nginx:1.24.0-alpine3.17",
        "quay.io/fluentd_elasticsearch/fluentd:v2.6.0",
        "registry.k8s.io/e2e-test-images/nautilus:1.7",
        "nginx:lates",
        "nginx:1.161",
        "nginx:1.27-alpin",
        "shop/orders:1.0",
    ];
    for image in images {
        run.pod(
            &image.rsplit('/').next().unwrap().replace([':', '.'], "-"),
            &format!("image: '{image}'"),
            "",
        );
    }
    run.pod("digest", &format!("image: 'registry.k8s.io/redis@sha256:{}'", "ab".repeat(32)), "");
    run.pod("mongo", "image: mongo, args: [--bind_ip, 0.0.0.0]", "");
    run.pod("mysql", "image: 'mysql:9', args: [mysql, --version]", "");
    run.wait(40);
    run.states();
    run.kubectl("logs mysql");
    run.kubectl("get pod digest -o jsonpath={.status.containerStatuses[0].imageID}");
    run.shell("nginx-1-24-0-alpine3-17", r#"nginx -v; grep ^ID /etc/os-release; which bash wget"#);
    run.shell("nautilus-1-7", r#"wget -qO- localhost/data.json"#);
    insta::assert_snapshot!(run.text);
}

#[test]
fn unknown_images_run_as_stand_ins() {
    let mut run = Transcript::with(|spec| spec.stand_in_images = true);
    run.pod(
        "orders",
        "image: 'ghcr.io/shop/orders:v2.1', command: [/orders], ports: [{containerPort: 3000}], \
         readinessProbe: {httpGet: {path: /ready, port: 9000}}, startupProbe: {exec: {command: [/check]}}",
        "initContainers: [{name: migrate, image: shop/migrate}], securityContext: {runAsNonRoot: true}",
    );
    run.pod("batch", "image: 'report:1.0'", "");
    run.pod("typo", "image: ngnix", "");
    run.pod("wrong-tag", "image: 'nginx:lates'", "");
    run.pod("meant-to-fail", "image: 'webserver:404'", "");
    run.wait(40);
    run.states();
    run.shell("orders -c app", "curl -s localhost:3000");
    run.kubectl(
        "get events --field-selector reason=NotModelled -o custom-columns=MESSAGE:.message",
    );
    let before = run.cluster.now();
    run.kubectl("delete pod orders");
    assert!(run.cluster.now().since(before).as_secs() < 5);
    insta::assert_snapshot!(run.text);
}

#[test]
fn users_and_volumes_are_those_of_the_dockerfile() {
    let mut run = Transcript::new();
    run.pod(
        "redis",
        "image: redis, securityContext: {readOnlyRootFilesystem: true, runAsUser: 999}",
        "",
    );
    run.pod("named", "image: memcached, securityContext: {runAsNonRoot: true}", "");
    run.wait(8);
    run.shell("redis", "whoami; redis-cli save; ls $PWD/*; touch /tmp/x");
    run.kubectl("get pod named -o jsonpath={..waiting.reason}");
    insta::assert_snapshot!(run.text);
}

#[test]
fn charts_find_their_versions_and_secrets() {
    let mut run = Transcript::with(|spec| spec.stand_in_images = true);
    run.kubectl("create rolebinding edit --clusterrole=edit --serviceaccount=default:default");
    run.pod(
        "certgen",
        "image: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.4', args: [create, --secret-name=hook]",
        "",
    );
    run.pod("argo", "image: quay.io/argoproj/argocd, args: [argocd-server], ports: [{containerPort: 8080}], envFrom: [{secretRef: {name: argocd-redis}}]",
        "initContainers: [{name: init, image: quay.io/argoproj/argocd, command: [argocd, admin, redis-initial-password]}]");
    run.pod("next-year", "image: 'nginx:1.33.0'", "");
    run.pod("typo", "image: 'nginx:1.91'", "");
    run.wait(20);
    run.states();
    run.kubectl("get secrets -o name");
    insta::assert_snapshot!(run.text);
}

#[test]
fn the_images_of_the_kubernetes_tests_exist() {
    use podlab_machine::image::{Catalogue, Reference};
    let catalogue = Catalogue::built_in().unwrap();
    for name in [
        "agnhost:2.55",
        "agnhost:2.63.0",
        "busybox:1.37.0-1",
        "glibc-dns-testing:2.0.0",
        "kitten:1.7",
    ] {
        assert!(
            catalogue
                .get(&Reference::parse(&format!("registry.k8s.io/e2e-test-images/{name}")).unwrap())
                .is_some(),
            "{name}"
        );
    }
}

#[test]
fn arguments_replace_the_cmd_of_system_and_test_images() {
    let mut run = Transcript::new();
    for (name, image, rest) in [
        ("dnsutils", "e2e-test-images/jessie-dnsutils:1.3", "args: [sleep, 1d]"),
        ("etcd", "etcd:3.5.1-0", "args: [etcdctl, version]"),
        ("nginx", "e2e-test-images/nginx:1.14-4", "args: [sh, -c, 'exit 3']"),
        ("scheduler", "kube-scheduler:v1.36.2", "args: [kube-scheduler]"),
    ] {
        run.pod(name, &format!("image: 'registry.k8s.io/{image}', {rest}"), "");
    }
    run.pod(
        "hello",
        "image: 'gcr.io/google-samples/hello-app:1.0', securityContext: {runAsNonRoot: true}",
        "",
    );
    run.pod(
        "mysql",
        "image: 'mysql:8.4', args: [--port=3307], env: [{name: MYSQL_ROOT_PASSWORD, value: a}]",
        "",
    );
    run.wait(20);
    run.states();
    run.kubectl("get pod hello -o jsonpath={..waiting.message}");
    run.shell("mysql", r"tr '\0' ' ' < /proc/1/cmdline");
    insta::assert_snapshot!(run.text);
}

#[test]
fn debian_variants_exist_by_rule() {
    use podlab_machine::image::{Catalogue, Reference};
    let catalogue = Catalogue::built_in().unwrap();
    let exists = |name| catalogue.get(&Reference::parse(name).unwrap()).is_some();
    assert!(
        ["python:3.12.4-slim", "python:3.12.4-slim-bookworm", "redis:7.2.5-bookworm"]
            .into_iter()
            .all(exists)
    );
    assert!(!exists("redis:7.2.5-bookwork"));
}
