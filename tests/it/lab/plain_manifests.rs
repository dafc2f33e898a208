//! `podlab run` and `podlab play` with manifests that are no scenario.

use std::fs;
use std::path::Path;

use serde_json::Value;

use super::experiments::{deployment, service};
use crate::harness::{podlab, slow};

/// A Deployment that requests more CPU than any node has, and its Service.
fn too_large() -> String {
    let web = deployment("web", "image: nginx, resources: {requests: {cpu: '64'}}", "");
    format!("{web}---\n{}", service("web", "ClusterIP", 80))
}

fn folder_of(files: &[(&str, &str)]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

fn problems(folder: &Path, path: &str) -> Vec<Value> {
    let (code, output) = podlab(folder, &format!("run {path} -o json"));
    let last: Value = output.lines().rfind(|line| line.starts_with('{')).unwrap().parse().unwrap();

    // In these tests, every problem keeps a Pod from becoming ready.
    let problems = last["problems"].as_array().unwrap().clone();
    assert_eq!(code, i32::from(!problems.is_empty()), "{output}");
    problems
}

#[slow]
#[test]
fn a_file_a_folder_a_kustomization_and_a_chart_get_the_same_diagnosis() {
    let manifests = too_large();
    let folder = folder_of(&[
        ("plain/web.yaml", &manifests),
        ("base/web.yaml", &manifests),
        ("base/kustomization.yaml", "resources: [web.yaml]\n"),
        ("chart/templates/web.yaml", &manifests),
        ("chart/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"),
    ]);

    for path in ["plain/web.yaml", "plain", "base", "base/kustomization.yaml", "chart"] {
        let found = problems(folder.path(), path);
        assert_eq!(found.len(), 1, "{path}: {found:?}");
        assert!(
            found[0]["explanation"].to_string().contains("resources.requests.cpu"),
            "{path}: {found:?}"
        );
    }
    assert_eq!(problems(folder.path(), "plain/web.yaml"), problems(folder.path(), "plain"));
}

#[test]
fn healthy_manifests_lead_to_an_experiment() {
    let web = deployment("web", "image: 'corp/web:2'", "")
        .replace("{name: web}", "{name: web, namespace: shop}");
    let folder = folder_of(&[("web.yaml", &web)]);
    assert!(problems(folder.path(), "web.yaml").is_empty());

    let output = podlab(folder.path(), "run web.yaml").1;
    let advised =
        output.lines().find_map(|line| Some(line.split_once("podlab new ")?.1)).expect(&output);
    assert_eq!(podlab(folder.path(), &format!("new {advised}")).0, 0);

    let name = advised.split(' ').next().unwrap();
    let (code, output) = podlab(folder.path(), &format!("run {name}.yaml"));
    assert!(code != 2 && output.contains("SIGTERM"), "{output}");
}

#[test]
fn a_refused_manifest_exits_with_2() {
    let negative = too_large().replace("spec:\n  selector", "spec:\n  replicas: -1\n  selector");
    let folder = folder_of(&[("k8s/web.yaml", &negative)]);

    for path in ["k8s/web.yaml", "k8s"] {
        let (code, output) = podlab(folder.path(), &format!("run {path}"));
        assert!(
            code == 2 && output.contains("web.yaml:") && output.contains("spec.replicas"),
            "{output}"
        );
    }
}

#[slow]
#[test]
fn the_values_of_secrets_are_not_printed() {
    let secret = "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: correct-horse}}";
    let container = "image: busybox, command: [sh, -c, 'echo $PASSWORD; exit 1'], \
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]";
    let folder =
        folder_of(&[("web.yaml", &format!("{secret}\n---\n{}", deployment("web", container, "")))]);

    assert_eq!(problems(folder.path(), "web.yaml").len(), 1);
    for options in ["", " --verbose", " -o json"] {
        let output = podlab(folder.path(), &format!("run web.yaml{options}")).1;
        assert!(!output.contains("correct-horse"), "{output}");
    }
}

#[slow]
#[test]
fn variants_without_a_timeline_compare_the_final_states() {
    let spec = "variants: [{name: large, cluster: {nodes: [{name: node, count: 1, allocatable: {cpu: '96'}}]}}]";
    let (code, last) =
        super::experiments::report(&super::experiments::experiment_with(spec, &[too_large()]), "");

    assert_eq!(code, 0, "{last}");
    let columns = last["variants"].as_array().unwrap().iter();
    let is_healthy = Vec::from_iter(columns.map(|column| &column["runs"][0]["total"]["recovered"]));
    assert_eq!(is_healthy, [false, true], "{last}");
}

#[slow]
#[test]
fn a_variant_that_the_api_server_refuses_fails_the_run() {
    let spec = "duration: 6s
  variants: [{name: odd, patches: [{kind: Deployment, metadata: {name: web}, spec: {replicas: -1}}]}]";
    let folder = folder_of(&[("day.yaml", &super::experiments::experiment(spec))]);

    for command in ["run", "test"] {
        let (code, output) = podlab(folder.path(), &format!("{command} day.yaml"));
        assert!(code == 1 && output.contains("spec.replicas"), "{output}");
    }
}
