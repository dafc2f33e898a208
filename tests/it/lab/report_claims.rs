//! A report states a measurement, quotes Kubernetes, or gives a cause that *why* found.

use serde_json::{Value, json};

use super::command::folder_with;
use super::experiments::{deployment, experiment_with, service};
use crate::harness::{podlab, slow};

const PLACEHOLDER: &str = "image: 'corp/app:2', ports: [{containerPort: 9000}]";
const NGINX: &str = "image: 'nginx:1.27'";
const SHELL: &str = "image: 'busybox:1.36', command: [sleep, '9999']";

struct Report {
    code: i32,
    text: String,
    json: Value,
}

impl Report {
    fn of(command: &str, file: &str) -> Self {
        let folder = folder_with("app.yaml", file);
        let (code, text) = podlab(folder.path(), command);
        let (_, lines) = podlab(folder.path(), &format!("{command} -o json"));
        let last = lines.lines().rfind(|line| line.starts_with('{')).expect(&lines);
        let text = Vec::from_iter(text.split_whitespace()).join(" ");
        Self { code, text, json: serde_json::from_str(last).unwrap() }
    }

    fn of_run(spec: &str, manifests: &[String]) -> Self {
        Self::of("run app.yaml", &experiment_with(spec, manifests))
    }

    fn of_break(failure: &str, manifests: &[String]) -> Self {
        Self::of(&format!("break {failure} --from app.yaml"), &manifests.join("---\n"))
    }

    fn entry(&self) -> &Value {
        self.json.get("failures").map_or(&self.json, |all| &all[0])
    }

    fn assumes(&self, kind: &str) -> bool {
        self.entry()["assumptions"].as_array().unwrap().iter().any(|own| own["kind"] == kind)
    }

    fn result(&self) -> String {
        self.entry()["result"].to_string()
    }
}

fn app(more: &str) -> Vec<String> {
    vec![deployment("app", &format!("{PLACEHOLDER}{more}"), ""), service("app", "NodePort", 9000)]
}

fn with(mut manifests: Vec<String>, more: &[&str]) -> Vec<String> {
    manifests.extend(more.iter().map(|text| format!("{}\n", text.trim_end())));
    manifests
}

#[slow]
#[test]
fn the_programs_own_behaviour_is_unknown_and_meets_no_expectation() {
    for (failure, kind) in [("traffic-spike", "load"), ("cpu-throttled", "cpu")] {
        let spec = format!("timeline: [{{at: 1s, break: {failure}, expect: {{requestsLost: 0}}}}]");
        let report = Report::of_run(&spec, &app(""));
        assert!(report.code == 1 && report.assumes(kind), "{}", report.text);
        assert!(!report.result().contains("succeeded"), "{}", report.text);
    }

    let (_, lab) = podlab(tempfile::tempdir().unwrap().path(), "break cpu-throttled -o json");
    assert!(lab.contains(r#""assumptions":[]"#), "podlab defines the images of the lab");
}

#[test]
fn a_result_names_the_assumptions_that_shaped_it() {
    let calls = ", env: [{name: BACK_URL, value: 'http://back:9000'}]";
    let back = [deployment("back", PLACEHOLDER, ""), service("back", "ClusterIP", 9000)];
    let spec = "duration: 20s\n  timeline: [{at: 1s, break: sigterm, target: back}]";
    let report = Report::of_run(spec, &[app(calls), back.to_vec()].concat());
    assert_eq!(
        report.entry()["assumptions"],
        json!([
            {"kind": "start", "workload": "back"},
            {"kind": "exit", "workload": "back"},
            {"kind": "call", "workload": "app", "service": "back"},
        ])
    );
}

#[slow]
#[test]
fn a_handler_is_assumed_absent_only_in_a_script_that_is_not_run() {
    let script =
        r#"image: 'node:22', command: [node, -e, "require('http').createServer().listen(3000)"]"#;
    let spec = "timeline: [{at: 1s, break: sigterm, expect: {secondsToStop: 5}}]";
    for (container, is_assumed) in [(script, true), (SHELL, false)] {
        let report = Report::of_run(spec, &[deployment("app", container, "")]);
        assert_eq!((report.code, report.assumes("no-handler")), (1, is_assumed));
    }

    let image = "images: [{name: corp/node, entrypoint: [node], programs: [{path: /usr/bin/node, signals: {TERM: {exit: 0}}}]}]";
    let declared = deployment("app", &script.replace("node:22", "corp/node"), "");
    let report = Report::of_run(&format!("{image}\n  {spec}"), &[declared]);
    assert_eq!(report.code, 0, "{}", report.text);
}

#[slow]
#[test]
fn reads_and_writes_are_reported_as_kubectl_finds_them() {
    for (failure, masters) in [
        ("master-down", 1),
        ("quorum-lost", 3),
        ("api-server-down", 1),
        ("certificates-expired", 1),
        ("etcd-full", 1),
    ] {
        let spec = format!(
            "cluster: {{controlPlanes: {masters}}}\n  duration: 40s\n  \
             timeline: [{{at: 1s, break: {failure}}}, {{at: 20s, run: [kubectl get pods]}}]"
        );
        let report = Report::of_run(&spec, &app(""));
        let can_read = report.json["commands"][0]["exitCode"] == 0;
        assert_eq!(can_read, failure == "etcd-full");
        assert_eq!(report.entry()["secondsWithoutReads"] == 0, can_read, "{failure}");
        assert_ne!(report.entry()["secondsWithoutChanges"], 0, "{failure}");
    }
}

#[slow]
#[test]
fn the_headline_has_the_times_of_the_exit_and_of_the_replacement() {
    let slow_pod = ", readinessProbe: {tcpSocket: {port: 9000}, initialDelaySeconds: 30}, \
                    lifecycle: {preStop: {sleep: {seconds: 10}}}";
    let report = Report::of_run("timeline: [{at: 1s, break: sigterm}]", &app(slow_pod));
    for field in ["secondsToStop", "secondsToRecover"] {
        assert!(report.text.contains(&format!(" {}s", report.entry()[field])), "{}", report.text);
    }
    assert!(!report.text.contains("immediately"), "{}", report.text);
}

#[slow]
#[test]
fn nothing_is_recommended_about_what_podlab_has_added() {
    for failure in ["emptydir-lost", "secret-missing", "quota-full"] {
        let report = Report::of_break(failure, &app(""));
        let fix = report.json["alternatives"][0]["title"].as_str().unwrap();
        assert!(report.code == 0 && !report.text.contains(fix), "{}", report.text);
    }
}

#[slow]
#[test]
fn data_that_a_setup_or_a_demonstration_loses_is_reported() {
    let db = "image: 'postgres:17', env: [{name: POSTGRES_PASSWORD, value: example}]";
    for failure in ["cpu-throttled", "emptydir-lost"] {
        let report = Report::of_break(failure, &[deployment("db", db, "")]);
        assert!(report.result().contains(" its data"), "{}", report.text);
    }
}

#[slow]
#[test]
fn a_winner_is_no_worse_in_any_column() {
    let names_a_fix = |report: &Report| {
        let conclusion = report.json["conclusion"].as_str().unwrap();
        let mut fixes = report.json["alternatives"].as_array().unwrap().iter();
        fixes.any(|fix| conclusion.contains(fix["title"].as_str().unwrap()))
    };
    // The label recovers sooner, and only the rollback fails no request.
    assert!(!names_a_fix(&Report::of_break("pending-selector", &app(""))));
    assert!(names_a_fix(&Report::of_break("sigterm", &app(""))));
}

#[test]
fn a_client_that_never_had_an_answer_is_named_once() {
    let manifests = with(app(""), &[&service("gone", "NodePort", 9000)]);
    let report =
        Report::of_run("duration: 20s\n  timeline: [{at: 1s, break: sigterm}]", &manifests);
    let (_, rest) =
        report.text.split_once(&format!(" {} of ", report.entry()["requestsLost"])).unwrap();
    let sent: u64 = rest.split(' ').next().unwrap().parse().unwrap();
    assert!(report.entry()["requestsSent"].as_u64().unwrap().abs_diff(2 * sent) <= 2);
    assert_eq!(report.text.matches("app=gone").count(), 1, "{}", report.text);
}

#[test]
fn the_quota_that_a_timeline_asks_for_makes_it_run() {
    let spec = "duration: 10s\n  timeline: [{at: 1s, break: quota-full}]";
    let refused = Report::of_run(spec, &app(""));
    assert_eq!(refused.code, 2);

    let quota = refused.entry()["error"].as_str().unwrap().lines().last().unwrap();
    assert_eq!(Report::of_run(spec, &with(app(""), &[quota])).code, 0);
}

fn call(command: &str) -> String {
    format!(
        "duration: 10s\n  timeline: [{{at: 1s, run: ['kubectl exec deploy/client -- {command}'], expect: {{checkFailed: true}}}}]"
    )
}

#[test]
fn a_failed_call_is_explained() {
    let base = || vec![deployment("client", SHELL, ""), deployment("web", NGINX, "")];
    let headless = "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: None, \
                    selector: {app: web}, ports: [{port: 8080, targetPort: 80}]}}";
    let policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: wall}, \
                  spec: {podSelector: {matchLabels: {app: web}}}}";
    let web = service("web", "ClusterIP", 80);
    let elsewhere =
        service("db", "ClusterIP", 5432).replace("{name: db}", "{name: db, namespace: data}");
    let namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: data}}";

    for (command, more, cause) in [
        ("wget -qO- -T 2 web:8080", &[headless][..], "targetPort"),
        ("nc -z -w 2 web 8080", &[headless], "targetPort"),
        ("nc -z -w 2 web 80", &[&web, policy], "networkpolicy/wall"),
        ("nc -z -w 2 db 5432", &[namespace, &elsewhere], "db.data"),
    ] {
        let spec = format!("cluster: {{network: {{plugin: calico}}}}\n  {}", call(command));
        let result = Report::of_run(&spec, &with(base(), more)).result();
        assert!(result.contains(cause), "{command}: {result}");
    }
}

#[slow]
#[test]
fn only_an_address_that_does_not_resolve_gets_a_warning() {
    for (name, value, warnings) in [
        ("DB_HOST", "db", 1),
        ("API_URL", "http://api.shop.svc:8080/v1", 1),
        ("DB_HOST", "db.example.com", 0),
        ("BIND_HOST", "localhost", 0),
        ("SERVICE_NAME", "orders", 0),
    ] {
        let manifests = app(&format!(", env: [{{name: {name}, value: '{value}'}}]"));
        let report = Report::of_run("duration: 2s\n  expect: {requestsLost: 0}", &manifests);
        assert_eq!(report.json["warnings"].as_array().unwrap().len(), warnings, "{name}={value}");
        assert_eq!(report.code == 0, warnings == 0, "{name}={value}");
    }
}

#[slow]
#[test]
fn a_zero_that_tested_nothing_does_not_pass_in_silence() {
    let expecting = |failure: &str| {
        format!("timeline: [{{at: 1s, break: {failure}, expect: {{requestsLost: 0}}}}]")
    };
    let dns = Report::of_run(&expecting("dns-down, for: 30s"), &app(""));
    assert!(dns.code == 0 && dns.json["warnings"] != json!([]), "{}", dns.text);

    let unselected = [
        deployment("app", PLACEHOLDER, ""),
        service("app", "NodePort", 9000).replace("{app: app}", "{app: ap}"),
    ];
    let report = Report::of_run(&expecting("sigterm, target: deployment/app"), &unselected);
    assert!(report.code == 1 && report.entry()["requestsMeasured"] == false, "{}", report.text);
}

#[test]
fn requests_that_are_open_at_the_end_count_for_the_latency() {
    let spec = "duration: 25s\n  load: [{name: users, target: 'http://app:9000', rate: 5, timeout: 60s}]\n  \
                timeline: [{at: 5s, break: slow, delay: 28s}]";
    let report = Report::of_run(spec, &app(""));
    for latency in [&report.json["total"]["latencyP99"], &report.entry()["latencyP99"]] {
        assert!((19_000..=20_000).contains(&latency.as_u64().unwrap()), "{}", report.text);
    }
}

#[slow]
#[test]
fn the_eviction_of_the_dns_pods_is_waited_for() {
    let spec = "cluster: {nodes: 3}\n  timeline:\n  - {at: 1s, run: [kubectl cordon node-2 node-3 master-1, \
                kubectl -n kube-system rollout restart deploy/coredns, sleep 20, kubectl uncordon node-2 node-3]}\n  \
                - {at: 1m, break: node-down, target: node/node-1}";
    let report = Report::of_run(spec, &[deployment("app", NGINX, "nodeName: node-2")]);
    let failure = report.json["failures"].as_array().unwrap().last().unwrap();
    assert!(failure["secondsToRecover"].as_u64() > Some(300), "{}", report.text);
}

#[test]
fn a_field_in_the_wrong_place_gets_its_right_place() {
    let manifest = deployment("app", NGINX, "readinessProbe: {tcpSocket: {port: 80}}");
    let folder = folder_with("app.yaml", &experiment_with("duration: 1s", &[manifest]));
    let (code, output) = podlab(folder.path(), "run app.yaml");
    assert!(code == 2 && output.contains("spec.template.spec.containers[0]"), "{output}");
}
