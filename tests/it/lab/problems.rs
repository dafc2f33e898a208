//! Now, `podlab run` and `podlab check` list the same problems in the user's own manifests.

use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::status::{Severity, Status};
use podlab_import::as_written::{Machines, Ways};
use podlab_model::Meta;
use podlab_tui::TerminalApp;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use serde_json::Value;

use super::command::folder_with;
use super::own_lab::{assert_prints, typed};
use crate::harness::{app_with, podlab, slow, sweep};

pub(super) const SHOP: &str = include_str!("cases/shop.yaml");

/// Each turns the valid shop into one with a problem of this severity.
const MISTAKES: [(&str, &str, &str); 12] = [
    ("number: 8000", "number: 8080", "error"),
    ("image: nginx:1.27", "image: nginx:9.99", "error"),
    ("configMapRef: {name: settings}", "configMapRef: {name: setings}", "error"),
    ("requests: {cpu: 100m}", "requests: {cpu: 100}", "error"),
    ("httpGet: {path: /, port: 80}", "httpGet: {path: /, port: 81}", "error"),
    ("key: password}", "key: pasword}", "error"),
    ("  selector: {app: api}", "  selector: {app: apl}", "error"),
    ("kind: Deployment, name: web}", "kind: Deployment, name: wep}", "error"),
    ("apiVersion: autoscaling/v2\n", "apiVersion: autoscaling/v2beta2\n", "error"),
    ("  maxReplicas: 3", "  maxReplica: 3", "error"),
    ("cache:6379", "cache:6380", "warning"),
    ("path: /api\n", "path: /api/(.*)\n", "error"),
];

/// The severity and the line of each problem.
type List = BTreeSet<(String, Option<u64>)>;

pub(super) fn lab_of(text: &str) -> TerminalApp {
    let ways = Ways::of_file("app.yaml", text.into());
    app_with(Some(Arc::new(ways.all[0].scenario(Machines::Lab, "app", "app.yaml", "").unwrap())))
}

fn in_now(text: &str) -> List {
    let app = lab_of(text);
    let status = Status::of(&Scene::of(&app.context()).unwrap());
    let rows = status.rows.iter().filter(|row| row.severity != Severity::Progress);
    rows.map(|row| {
        (
            row.severity.name().to_owned(),
            row.problem.as_ref().unwrap().place.as_ref().map(|place| place.line as u64),
        )
    })
    .collect()
}

fn json_of(text: &str, command: &str) -> (i32, Value) {
    let (code, printed) =
        podlab(folder_with("app.yaml", text).path(), &format!("{command} app.yaml -o json"));
    (
        code,
        serde_json::from_str(printed.lines().rfind(|line| line.starts_with('{')).expect(&printed))
            .unwrap(),
    )
}

fn listed<'v>(items: impl Iterator<Item = &'v Value>, severity: &str) -> List {
    items
        .map(|item| (item[severity].as_str().unwrap().to_owned(), item["place"]["line"].as_u64()))
        .filter(|(severity, _)| severity == "error" || severity == "warning")
        .collect()
}

fn in_run(text: &str) -> List {
    listed(json_of(text, "run").1["problems"].as_array().unwrap().iter(), "severity")
}

/// Its later steps try more than the others do.
fn in_check(text: &str) -> List {
    let (_, report) = json_of(text, "check");
    let items = report["ways"][0]["items"].as_array().unwrap().iter();
    listed(items.filter(|item| item["step"] == "apply" || item["step"] == "start"), "status")
}

fn with(mistakes: &[(&str, &str, &str)]) -> String {
    mistakes.iter().fold(SHOP.to_owned(), |text, (right, wrong, _)| {
        assert!(text.contains(right), "{right}");
        text.replacen(right, wrong, 1)
    })
}

#[slow]
#[test]
fn valid_manifests_have_no_problem() {
    assert_eq!(
        [in_now(SHOP), in_run(SHOP), in_check(SHOP)],
        [List::new(), List::new(), List::new()]
    );
}

#[slow]
#[test]
fn each_mistake_is_one_problem_with_a_line() {
    for mistake in MISTAKES {
        let found = Vec::from_iter(in_now(&with(&[mistake])));
        assert!(
            matches!(&found[..], [(severity, Some(_))] if severity == mistake.2),
            "{mistake:?}: {found:?}"
        );
    }
}

#[slow]
#[test]
fn manifests_broken_at_random_have_the_same_problems_everywhere() {
    let config = Config {
        cases: sweep(6, 60),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 0,
        ..Config::default()
    };
    proptest!(config, |(mistakes in proptest::sample::subsequence(&MISTAKES[..], 1..=3))| {
        let text = with(&mistakes);
        let now = in_now(&text);
        prop_assert!(!now.is_empty());
        prop_assert_eq!(&now, &in_run(&text));
        prop_assert_eq!(&now, &in_check(&text));
    });
}

#[test]
fn a_rejected_object_leaves_the_others_running_and_fails_the_run_as_bad_input() {
    let text = SHOP.replacen("apps/v1", "extensions/v1beta1", 1);
    let (code, report) = json_of(&text, "run");

    assert_eq!(code, 2);
    let problems = report["problems"].as_array().unwrap();
    assert_eq!(problems[0]["subject"], "deployment/web");
    assert!(problems[0]["explanation"].to_string().contains("+ apiVersion: apps/v1"), "{report}");
    assert_prints(
        &typed(
            folder_with("app.yaml", &text).path(),
            "lab app.yaml",
            &["kubectl get deploy -o name"],
        ),
        &["deployment/web was rejected", "deployment.apps/api"],
    );
}

#[test]
fn a_file_that_is_empty_or_not_yaml_opens_in_the_lab() {
    for (text, fact) in [
        ("# later\n", "The cluster is empty"),
        ("apiVersion: v1\nkind: Pod\nmetadata:\n\tname: web\n", "app.yaml:4"),
    ] {
        assert_prints(&typed(folder_with("app.yaml", text).path(), "lab app.yaml", &[""]), &[fact]);
    }
}

#[test]
fn a_database_starts_on_the_default_disk_and_a_cloud_class_shows_why_it_would_not() {
    let database = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec:\n  selector: {matchLabels: {app: db}}\n  template:\n    metadata: {labels: {app: db}}\n    spec:\n      containers:\n      - {name: db, image: 'postgres:17', env: [{name: POSTGRES_PASSWORD, value: x}], volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}\n  volumeClaimTemplates:\n  - metadata: {name: data}\n    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n";
    let on_cloud = database.replace("{accessModes", "{storageClassName: gp3, accessModes");

    for (text, code, severity) in [(database, 0, "warning"), (&on_cloud, 1, "error")] {
        let (own_code, report) = json_of(text, "run");
        assert_eq!(
            (own_code, &report["problems"][0]["severity"]),
            (code, &severity.into()),
            "{report}"
        );
    }
}

#[test]
fn a_setting_without_a_port_is_not_said_to_have_one() {
    let (_, report) = json_of(&SHOP.replace("cache:6379", "cash"), "run");
    let problems = report["problems"].to_string();
    assert!(problems.contains("cash") && !problems.contains("cash:"), "{problems}");
}

#[test]
fn a_tag_that_podlab_cannot_know_is_no_error() {
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: p, image: 'prom/prometheus:latest'}]}}";
    assert_eq!(in_run(pod), List::new());
}

#[slow]
#[test]
fn requests_that_fail_only_through_an_assumed_call_are_kept_apart() {
    let folder = folder_with("app.yaml", SHOP);
    let (_, printed) =
        podlab(folder.path(), "break no-endpoints service/cache --from app.yaml -o json");
    let report: Value = serde_json::from_str(printed.lines().last().unwrap()).unwrap();

    assert!(report["requestsLost"].as_u64() > Some(100), "{report}");
    assert_eq!(report["requestsLost"], report["requestsLostByAssumedCalls"]);
    assert_eq!(report["comparedBy"], "recovery");
}

#[slow]
#[test]
fn a_call_that_is_switched_off_stays_so_in_a_saved_session() {
    let folder = folder_with("app.yaml", &SHOP.replace("cache:6379", "cache:6380"));
    let output = typed(
        folder.path(),
        "lab app.yaml",
        &[
            "switch-call api cache",
            "wait 5s",
            "kubectl create configmap extra",
            "save",
            "cat app-1.yaml",
        ],
    );
    assert_prints(
        &output,
        &["api cannot reach cache", "api no longer calls cache", "Everything is healthy"],
    );

    let saved = output.split_once("cat app-1.yaml").unwrap().1;
    assert_prints(saved, &["workloads: api: skipCalls: - cache"]);
}

#[test]
fn the_whole_objects_of_a_file_run_beside_one_that_is_not() {
    let text = SHOP.replacen("kind: HorizontalPodAutoscaler\n", "", 1);
    let (code, report) = json_of(&text, "run");

    assert_eq!((code, report["problems"].as_array().unwrap().len()), (2, 1), "{report}");
    assert!(report["assumed"].to_string().contains("shop.test"), "{report}");
}

#[slow]
#[test]
fn an_outage_does_not_explain_what_was_broken_before_it() {
    let lines = [
        "fault pending deployment/worker",
        "wait 5s",
        "fault quota-full",
        "wait 5s",
        "fault quorum-lost",
        "wait 60s",
        "",
    ];
    let output = typed(folder_with("app.yaml", "").path(), "lab", &lines);

    let (_, last) = output.rsplit_once("etcd has no quorum").unwrap();
    assert!(!last.starts_with(", so API reads and writes fail, so"), "{last}");
    assert_prints(last, &["FailedScheduling", "exceeded quota"]);
}

#[slow]
#[test]
fn what_only_may_fail_is_a_warning() {
    let rewrite =
        "metadata: {name: shop, annotations: {nginx.ingress.kubernetes.io/rewrite-target: /}}";
    for change in [
        ("metadata: {name: shop}", rewrite, ""),
        ("  rules:\n", "  tls: [{hosts: [shop.test], secretName: absent}]\n  rules:\n", ""),
        ("image: shop/api:1", "image: <ACCOUNT>.example.com/api:1", ""),
    ] {
        let severities =
            Vec::from_iter(in_run(&with(&[change])).into_iter().map(|(severity, _)| severity));
        assert_eq!(severities, ["warning"], "{}", change.1);
    }
}

#[slow]
#[test]
fn podlabs_ingress_controller_does_not_depend_on_one_node() {
    let app = lab_of(SHOP);
    let pods = app.session().unwrap().cluster().all::<podlab_model::Pod>();
    let controllers = pods.iter().filter(|pod| {
        pod.metadata.name().starts_with("ingress-nginx-controller") && pod.is_ready()
    });
    assert_eq!(BTreeSet::from_iter(controllers.map(|pod| pod.node())).len(), 3);
}

#[slow]
#[test]
fn a_policy_that_admits_anybody_does_not_keep_clients_away() {
    let sent = |rules: &str| {
        let (without_ingress, _) = SHOP.rsplit_once("---").unwrap();
        let text = format!(
            "{without_ingress}---\n{{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {{name: door}}, spec: {{podSelector: {{}}, ingress: [{rules}]}}}}"
        );
        !lab_of(&text).session().unwrap().cluster().loads().is_empty()
    };
    assert!(sent("{ports: [{port: 80}]}") && !sent("{from: [{podSelector: {}}]}"));
}

#[slow]
#[test]
fn break_all_prints_each_row_when_it_is_known() {
    /// What had been written at each flush.
    #[derive(Default)]
    struct Pipe(String, Vec<String>);
    impl std::io::Write for Pipe {
        fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
            self.0 += str::from_utf8(bytes).unwrap();
            Ok(bytes.len())
        }
        fn flush(&mut self) -> std::io::Result<()> {
            self.1.push(self.0.clone());
            Ok(())
        }
    }

    let (folder, mut pipe) = (folder_with("app.yaml", SHOP), Pipe::default());
    let words = ["podlab", "break", "--all", "--from"].map(Into::into);
    let code = podlab_cli::main(
        words.into_iter().chain([folder.path().join("app.yaml").into()]),
        &mut pipe,
        &mut std::io::sink(),
    );
    let rows = BTreeSet::from_iter(
        pipe.1
            .iter()
            .map(|text| text.lines().filter(|line| line.starts_with("deployment/")).count()),
    );
    assert_eq!((code, rows), (0, BTreeSet::from([0, 1, 2, 3])));
}
