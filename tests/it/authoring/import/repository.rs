//! `podlab check`, `play --from` and `break --from` at the root of a repository.

use super::check::folder;
use crate::harness::{Terminal, podlab, slow};

const WEB: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: acme/web:1
        ports: [{containerPort: 80}]
";
const SERVICE: &str = "\
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
";
const SECRET: &str = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n";
const CHART: &str = "apiVersion: v2\nname: web\nversion: 1.0.0\n";

fn web_with_secret() -> String {
    format!("{WEB}        envFrom: [{{secretRef: {{name: db}}}}]\n")
}

/// Checks these files, and expects the exit code and each of the texts.
#[track_caller]
pub(super) fn assert_check(files: &[(&str, &str)], code: i32, texts: &[&str]) -> String {
    let (found, printed) = podlab(folder(files).path(), "check app");
    assert!(found == code && texts.iter().all(|it| printed.contains(it)), "{found}\n{printed}");
    printed
}

#[slow]
#[test]
fn a_chart_an_overlay_and_plain_manifests_are_each_checked_by_themselves() {
    let files = [
        ("skaffold.yaml", "apiVersion: skaffold/v3\nkind: Config\nmetadata: {name: web}"),
        ("grafana.yaml", "apiVersion: 1\ndatasources: []"),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/web.yaml", WEB),
        ("k8s/deployments/web.yaml", &WEB.replace("app: web", "app: site")),
        ("k8s/services/web.yaml", &SERVICE.replace("app: web", "app: site")),
        ("base/web.yaml", WEB),
        ("base/kustomization.yaml", "resources: [web.yaml]"),
        ("prod/kustomization.yaml", "resources: [../base]"),
    ];
    assert_check(&files, 0, &["3 ways", "ok    chart\n", "ok    prod\n", "ok    k8s\n"]);
}

#[slow]
#[test]
fn a_way_takes_a_secret_from_a_common_folder_but_not_from_its_alternative() {
    let web = web_with_secret();
    let with_secret_at = |path| [("dev/web.yaml", &*web), ("prod/web.yaml", &*web), (path, SECRET)];

    assert_check(&with_secret_at("common/db.yaml"), 0, &["2 ways"]);
    assert_check(&with_secret_at("dev/db.yaml"), 1, &["ok    dev\n", "FAIL  prod\n"]);
}

#[slow]
#[test]
fn variants_in_one_folder_are_tried_apart_but_a_copy_with_the_old_name_is_a_mistake() {
    let newer = WEB.replace("web:1", "web:2");
    assert_check(
        &[("v1.yaml", WEB), ("v2.yaml", &newer), ("service.yaml", SERVICE)],
        0,
        &["2 ways"],
    );

    let copy = SERVICE.replace("app: web", "app: stock");
    let files = [("web.yaml", WEB), ("stock-service.yaml", &copy), ("web-service.yaml", SERVICE)];
    assert_check(&files, 1, &["FAIL  service/web is defined twice"]);
}

#[slow]
#[test]
fn a_nightly_cron_job_is_run_and_lacks_its_secret() {
    let nightly = "\
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: backup, image: 'acme/backup:1', envFrom: [{secretRef: {name: db}}]}]
";
    assert_check(&[("backup.yaml", nightly)], 1, &["FAIL  cronjob/backup", "needs secret/db"]);
}

#[test]
fn a_broken_manifest_that_is_indented_is_one_problem_although_its_service_has_no_pods() {
    let broken = format!("  {}", WEB.replace("image:", "imag:").replace('\n', "\n  "));
    let texts = ["FAIL  kubectl apply -f web.yaml", "\nFound 1 error and 0 warnings."];
    assert_check(&[("web.yaml", &broken), ("service.yaml", SERVICE)], 1, &texts);
}

#[slow]
#[test]
fn a_missing_namespace_and_a_missing_secret_are_one_problem_each() {
    let web = web_with_secret().replace("{name: web}", "{name: web, namespace: shop}");
    let files = [("web.yaml", &*web), ("api.yaml", &web.replace("web", "api"))];
    assert_check(
        &files,
        1,
        &["FAIL  namespace/shop", "secret/db", "\nFound 2 errors and 0 warnings."],
    );
}

#[slow]
#[test]
fn a_refused_namespace_is_the_only_problem_of_what_is_in_it() {
    let web = WEB.replace("{name: web}", "{name: web, namespace: shop}");
    let namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop, lables: {}}}";
    assert_check(
        &[("web.yaml", &web), ("shop.yaml", namespace)],
        1,
        &["\nFound 1 error and 0 warnings."],
    );
}

#[slow]
#[test]
fn what_git_ignores_is_read_if_kubectl_or_helm_would_read_it() {
    let files = [
        (".gitignore", ".env\ncharts/\nbuild/\nk8s\n"),
        ("build/broken.yaml", "apiVersion: v1\nkind: Pod\n"),
        ("k8s/.env", "PASSWORD=oolong42\n"),
        ("k8s/web.yaml", &web_with_secret()),
        (
            "k8s/kustomization.yaml",
            "resources: [web.yaml]\nsecretGenerator: [{name: db, envs: [.env]}]",
        ),
        (
            "all/Chart.yaml",
            &(CHART.replace("web", "all") + "dependencies: [{name: web, version: 1.0.0}]"),
        ),
        ("all/charts/web/Chart.yaml", CHART),
        ("all/charts/web/templates/web.yaml", WEB),
    ];
    assert!(!assert_check(&files, 0, &["2 ways"]).contains("oolong42"));

    let data = folder(&files);
    let (_, printed) = podlab(data.path(), "play --plain --from app --way k8s");
    assert!(printed.contains("Everything was accepted"), "{printed}");
    assert!(!data.path().join("attempts").exists());
}

#[slow]
#[test]
fn what_cannot_be_tried_neither_passes_nor_fails() {
    let sealed = "apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nmetadata: {name: db}";
    assert_check(&[("db.yaml", sealed)], 2, &["--    kubectl apply -f db.yaml"]);
    assert_check(&[("db.yaml", sealed), ("web.yaml", &web_with_secret())], 2, &["sealedsecret/db"]);

    assert_check(&[("web.yaml", &WEB.replace("web:1", "web:${TAG}"))], 2, &["has to be filled in"]);

    let caller = WEB.replace(
        "acme/web:1",
        "curlimages/curl\n        command: [curl, 'https://api.example.net']",
    );
    assert_check(&[("web.yaml", &caller)], 2, &["No name server can resolve api.example.net"]);

    let template = WEB.replace("acme/web:1", "'{{ .Values.image }}:{{ .Values.tag }}'");
    assert_check(
        &[("Chart.yaml", CHART), ("templates/web.yaml", &template)],
        2,
        &["has to be filled in"],
    );

    let chart = format!(
        "{CHART}dependencies: [{{name: db, version: 1.0.0, repository: 'https://charts.example'}}]"
    );
    assert_check(&[("Chart.yaml", &chart)], 2, &["Run `helm dependency build`"]);
}

#[slow]
#[test]
fn a_removed_version_in_two_files_is_one_error_and_a_bare_pod_is_a_warning() {
    let old = WEB.replace("apps/v1", "extensions/v1beta1");
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: nginx}]}}";
    let files = [("web.yaml", &*old), ("db.yaml", &old.replace("web", "db")), ("pod.yaml", pod)];
    assert_check(&files, 1, &["Nothing would replace this Pod", "\nFound 1 error and 1 warning."]);
}

#[slow]
#[test]
fn the_class_of_a_cloud_is_assumed_but_a_misspelt_one_is_not() {
    let claim = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: \
        {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";
    assert_check(&[("claim.yaml", claim)], 0, &["storageclass/gp3"]);
    assert_check(&[("claim.yaml", &claim.replace("gp3", "standrad"))], 1, &["standrad"]);
}

#[slow]
#[test]
fn play_asks_for_the_way_and_a_script_gets_the_first() {
    let data = folder(&[("dev/web.yaml", WEB), ("prod/web.yaml", WEB)]);

    let mut terminal = Terminal::start(data.path(), "play --plain --from app");
    terminal.sees("2  prod (1 workload)").types("7\r2\r").sees("the manifests in prod");

    let (code, printed) = podlab(data.path(), "break --all --from app");
    assert!(code == 0 && printed.contains("--from app --way dev"), "{printed}");

    let (code, printed) = podlab(data.path(), "break --all --from app --way qa");
    assert!(code == 2 && printed.contains("are\n  dev\n  prod"), "{printed}");
}

#[slow]
#[test]
fn a_cron_job_that_calls_the_internet_is_a_note_and_one_that_lacks_a_service_fails() {
    let cron_job = |name: &str, schedule: &str, url: &str| {
        format!(
            "apiVersion: batch/v1
kind: CronJob
metadata: {{name: {name}}}
spec:
  schedule: '{schedule}'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{{name: call, image: curlimages/curl, command: [curl, -f, '{url}']}}]
---
"
        )
    };
    let sound = cron_job("nightly", "0 3 * * *", "https://example.dev")
        + &cron_job("often", "* * * * *", "https://api.example.com")
        + &cron_job("direct", "0 3 * * *", "http://192.0.2.7");
    let notes = ["note  cronjob/nightly", "note  cronjob/often", "note  cronjob/direct"];
    assert_check(&[("jobs.yaml", &sound)], 0, &notes);

    let mistaken = cron_job("nightly", "0 3 * * *", "http://db.prod");
    assert_check(&[("jobs.yaml", &mistaken)], 1, &["FAIL  cronjob/nightly"]);
}
