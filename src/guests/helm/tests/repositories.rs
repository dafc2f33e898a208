//! Repositories, and the charts that come from them.

use insta::assert_snapshot;

use super::console::Console;

#[test]
fn the_exercises_of_a_course_work() {
    let mut console = Console::new();
    assert_snapshot!(console.transcript(&[
        "helm repo list",
        "helm repo add bitnami https://charts.bitnami.com/bitnami",
        "helm repo add bitnami https://charts.podlab.example",
        "helm repo add other https://charts.other.example",
        "helm repo ls",
        "helm repo up",
        "helm search repo",
        "helm search repo nginx -l --version >15",
        "helm show values bitnami/node --jsonpath {.replicaCount}",
        "helm install mynode bitnami/node --set replicaCount=5",
        "kubectl get deployments",
        "helm list --pending -A",
        "helm pull bitnami/redis --version 99.0.0",
        "helm pull --untar bitnami/redis",
        "helm pull --untar bitnami/redis",
        "helm install myredis ./redis",
        "helm repo remove bitnami",
        "helm pull bitnami/redis",
    ]));
}

#[test]
fn every_chart_installs() {
    let mut console = Console::new();
    console.run_ok("helm repo add lab https://charts.podlab.example");

    for line in console.run("helm search repo --max-col-width 0").lines().skip(1) {
        let chart = line.split_whitespace().next().unwrap();
        console.run_ok(&format!(
            "helm install {} {chart} --set message=Hi,ingress.enabled=true",
            &chart["lab/".len()..]
        ));
    }
}

#[test]
fn a_caller_can_publish_a_chart() {
    let mut console = Console::new();
    let files: [(&str, &[u8]); 1] =
        [("Chart.yaml", b"{apiVersion: v2, name: api, version: 3.1.0}")];
    console.machine.repositories.add_chart("https://team.example/charts/", &files).unwrap();

    assert_eq!(
        console.run("helm show chart api --repo https://team.example/charts"),
        "apiVersion: v2\nname: api\nversion: 3.1.0\n\n"
    );
}

#[test]
fn dependencies_are_fetched_and_locked() {
    let mut console = Console::with_files(
        "
-- app/Chart.yaml
apiVersion: v2
name: app
version: 1.0.0
dependencies:
  - {name: hello, version: ^1.0.0, repository: 'https://charts.podlab.example'}
  - {name: part, version: 0.x, repository: 'file://../part'}
-- part/Chart.yaml
{apiVersion: v2, name: part, version: 0.3.0}
",
    );
    assert_snapshot!(console.transcript(&[
        "helm template app",
        "helm dependency list app",
        "helm dependency update app",
        "helm dependency list app",
        "helm dependency build app",
        "helm repo add lab https://charts.podlab.example",
        "helm dependency build app --skip-refresh",
        "helm template r app -s charts/hello/templates/service.yaml",
    ]));
}
