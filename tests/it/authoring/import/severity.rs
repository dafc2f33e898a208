//! `podlab check` calls an error only what would fail on a real cluster.

use insta::assert_snapshot;
use serde_json::{Value, json};

use super::check::folder;
use super::repository::assert_check;
use crate::harness::{podlab, slow};

const MERGED: &str = include_str!("missing-separator.yaml");
const CLAIM: &str = "---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
";
const ON_CLAIM: &str = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],";

/// `pod` has further fields of the Pod, each with a comma behind it.
fn workload(kind: &str, name: &str, pod: &str, container: &str) -> String {
    format!(
        "---
apiVersion: apps/v1
kind: {kind}
metadata: {{name: {name}}}
spec:
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec: {{{pod} containers: [{{name: {name}, {container}}}]}}
"
    )
}

fn deployment(name: &str, container: &str) -> String {
    workload("Deployment", name, "", container)
}

fn service(name: &str, ports: &str) -> String {
    format!(
        "---\n{{apiVersion: v1, kind: Service, metadata: {{name: {name}}}, spec: {{selector: {{app: {name}}}, ports: [{ports}]}}}}\n"
    )
}

fn report(text: &str) -> (i32, Value) {
    let (code, printed) = podlab(folder(&[("a.yaml", text)]).path(), "check app/a.yaml -o json");
    (code, serde_json::from_str(printed.lines().next().unwrap()).unwrap())
}

/// The exit code, and a line for each error and warning.
fn problems(text: &str) -> String {
    let (code, report) = report(text);
    let mut lines = format!("exit {code}");
    for item in report["ways"][0]["items"].as_array().unwrap() {
        if let Some(reason) = item["reason"].as_str() {
            let [status, subject] = ["status", "subject"].map(|it| item[it].as_str().unwrap());
            let guess = item["guess"]["about"].as_str().map(|it| format!(", a guess about {it}"));
            lines += &format!("\n{status} {subject}: {reason}{}", guess.unwrap_or_default());
        }
    }
    lines
}

#[test]
fn a_missing_separator_is_named_and_the_selector_is_not_blamed() {
    let texts = [
        r#"a.yaml, line 21: A "---" line is missing above this one."#,
        "deployment/s13 is never created.",
        "Found 1 error and 0 warnings.",
    ];
    assert!(!assert_check(&[("a.yaml", MERGED)], 1, &texts).contains("spec.selector"));
}

#[slow]
#[test]
fn each_lost_object_is_named_also_in_a_kustomization_and_in_a_chart() {
    let map = |name| format!("kind: ConfigMap\napiVersion: v1\nmetadata: {{name: {name}}}\n");
    let three = map("a") + &map("b") + &map("c");
    let texts = ["configmap/a is never", "configmap/b is never", "Found 2 errors"];

    assert_check(&[("a.yaml", &three), ("kustomization.yaml", "resources: [a.yaml]")], 1, &texts);
    let chart = "apiVersion: v2\nname: maps\nversion: 1.0.0\n";
    assert_check(&[("templates/a.yaml", &three), ("Chart.yaml", chart)], 1, &texts);
}

#[test]
fn a_key_twice_is_a_warning_with_its_place_unless_nothing_is_lost() {
    let text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: x\n  b: x\n  a: z\n  b: x\n";
    let (code, report) = report(text);

    assert_eq!((code, &report["result"], &report["warnings"]), (0, &json!("passed"), &json!(1)));
    let warning = json!({
        "step": "apply",
        "subject": "a.yaml has a key twice",
        "status": "warning",
        "reason": "slip-key-twice",
        "place": {"file": "a.yaml", "line": 7},
        "guess": null,
        "details": [
            r#"a.yaml, line 7: "a" already appears on line 5. YAML keeps only the last value, so the first is lost."#,
            "  7 |   a: z",
        ],
    });
    assert_eq!(report["ways"][0]["items"][1], warning);
}

#[slow]
#[test]
fn what_could_not_be_tried_is_json_too() {
    let (code, report) = report(&deployment("a", "image: 'acme/a:${TAG}'"));
    assert_eq!((code, &report["result"]), (2, &json!("incomplete")));
}

#[slow]
#[test]
fn valid_objects_that_run_no_pod_or_have_no_controller_are_no_errors() {
    let image = "image: acme/a";
    let text = [
        "kind: Pod\napiVersion: v1\nmetadata: {name: bare}\nspec: {containers: [{name: a, image: nginx}]}\n",
        &workload("DaemonSet", "windows", "nodeSelector: {kubernetes.io/os: windows},", image),
        &deployment("paused", image).replace("  selector", "  paused: true\n  selector"),
        &workload("ReplicaSet", "none", "", image)
            .replace("  selector", "  replicas: 0\n  selector"),
        &workload(
            "Deployment",
            "slow",
            "terminationGracePeriodSeconds: 900,",
            "image: busybox, args: [sleep, 1d]",
        ),
        "---\n{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {type: ExternalName, externalName: db.example.com}}",
    ];
    assert_snapshot!(problems(&text.concat()), @"
    exit 0
    warning daemonset/windows: daemon-set-no-label
    warning pod/bare: bare-pod
    ");
}

#[slow]
#[test]
fn a_database_is_told_where_its_data_lies() {
    let container = "image: 'postgres:17', env: [{name: POSTGRES_PASSWORD, value: a}], \
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]";
    let text = workload("StatefulSet", "db", ON_CLAIM, container) + CLAIM;
    let texts = [
        "warn  statefulset/db",
        "keeps its data in /var/lib/postgresql/data. That is not on the volume at /var/lib/postgresql,",
    ];
    assert_check(&[("db.yaml", &text)], 0, &texts);

    let (_, told) = podlab(folder(&[("db.yaml", &text)]).path(), "break sigterm --from app");
    assert!(told.contains("/var/lib/postgresql/data") && told.contains("db lost data"), "{told}");
}

#[slow]
#[test]
fn the_data_folder_follows_the_settings_and_a_client_is_no_database() {
    let database = |name: &str, path: &str, container: &str| {
        let container = format!("{container}, volumeMounts: [{{name: data, mountPath: {path}}}]");
        let claim = ON_CLAIM.replace("claimName: data", &format!("claimName: {name}"));
        workload("StatefulSet", name, &claim, &container)
            + &CLAIM.replace("name: data", &format!("name: {name}"))
    };
    let text = [
        "kind: ConfigMap\napiVersion: v1\nmetadata: {name: pg}\ndata: {PGDATA: /pg/data, POSTGRES_PASSWORD: a}\n",
        &database("moved", "/pg", "image: postgres, envFrom: [{configMapRef: {name: pg}}]"),
        &database("option", "/store", "image: redis, args: [--dir, /store]"),
        &database("unknown", "/bitnami", "image: bitnami/postgresql"),
        &database("beside", "/data", "image: mongo"),
        &deployment("without", "image: redis, command: [redis-server]"),
        &deployment("client", "image: redis, args: [sleep, 1d]"),
    ];
    assert_snapshot!(problems(&text.concat()), @"
    exit 0
    warning statefulset/beside: data-not-kept
    warning deployment/without: data-not-kept
    ");
}

#[slow]
#[test]
fn guesses_about_images_are_warnings() {
    let templates = "image: nginx, readinessProbe: {httpGet: {port: 8080}}, \
        volumeMounts: [{name: t, mountPath: /etc/nginx/templates}]";
    let text = [
        "kind: ConfigMap\napiVersion: v1\nmetadata: {name: t}\ndata: {a.conf.template: 'server {listen 8080;}'}\n",
        &workload(
            "Deployment",
            "templates",
            "volumes: [{name: t, configMap: {name: t}}],",
            templates,
        ),
        &deployment("memory", "image: caddy, resources: {limits: {memory: 10Mi}}"),
        &deployment("script", "image: python, args: [python, -c, 'import flask; flask.run()']"),
        &deployment("port", "image: acme/traces, ports: [{containerPort: 9411}]"),
        &service("port", "{name: a, port: 9411}, {name: b, port: 14268}"),
    ];
    assert_snapshot!(problems(&text.concat()), @"
    exit 0
    warning deployment/templates: probe-wrong-port, a guess about program
    warning deployment/memory: oom-needs-more, a guess about memory
    warning deployment/script: container-crashes, a guess about program
    warning service/port: target-port-closed, a guess about ports
    ");
}

#[slow]
#[test]
fn a_guess_hides_no_error_and_what_podlab_runs_in_full_is_no_guess() {
    let text = [
        deployment("hidden", "image: 'node:0.10.40', envFrom: [{secretRef: {name: gone}}]"),
        deployment("path", "image: nginx, readinessProbe: {httpGet: {port: 80, path: /up}}"),
        deployment("name", "image: acme/a, readinessProbe: {httpGet: {port: htp}}"),
        deployment("slip", "image: ngnix"),
    ];
    assert_snapshot!(problems(&text.concat()), @"
    exit 1
    error deployment/path: probe-status
    error deployment/name: probe-port-name
    error deployment/slip: image-repository-missing
    warning deployment/hidden: image-tag-missing, a guess about existence
    error deployment/hidden: reads-missing-object
    ");
}

#[slow]
#[test]
fn a_thin_description_gives_way_to_a_stand_in() {
    let podinfo = "image: 'ghcr.io/stefanprodan/podinfo:6.9.0', command: [./podinfo, --port=3306], \
        readinessProbe: {exec: {command: [podcli, check, http, 'localhost:3306/healthz']}}";
    let text = [
        deployment("a", podinfo),
        deployment("b", "image: 'grafana/grafana:4.2.0', resources: {limits: {memory: 100Mi}}"),
    ];
    assert_snapshot!(problems(&text.concat()), @"exit 0");
}

#[slow]
#[test]
fn a_tag_that_would_not_be_pulled_is_an_error_and_has_not_started() {
    let text = deployment("web", "image: 'nginx:1.72'");
    let printed = assert_check(&[("a.yaml", &text)], 1, &["FAIL  deployment/web", "Found 1 error"]);
    assert!(!printed.contains("has started"), "{printed}");
}

#[test]
fn a_strict_check_fails_on_a_warning() {
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: x\n";
    let data = folder(&[("once.yaml", map), ("twice.yaml", &format!("{map}  a: z\n"))]);
    assert_eq!(podlab(data.path(), "check app/once.yaml --strict").0, 0);

    let (code, printed) = podlab(data.path(), "check app/twice.yaml --strict -o json");
    let report: Value = serde_json::from_str(&printed).unwrap();
    assert_eq!((code, &report["result"], &report["errors"]), (1, &json!("failed"), &json!(0)));
}
