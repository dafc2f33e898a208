//! `break`, `run` and suggestions share one engine, so they report the same figures.

use podlab_scenario::failure;
use serde_json::Value;

use super::command::folder_with;
use super::experiments::{deployment, experiment, experiment_with, report, run, service};
use crate::harness::{podlab, slow, sweep};

const FIGURES: [&str; 11] = [
    "requestsLost",
    "requestsSent",
    "recovered",
    "secondsToRecover",
    "secondsWithoutPod",
    "secondsWithoutChanges",
    "secondsToStop",
    "exitCode",
    "dataLost",
    "checkFailed",
    "missingSymptom",
];

fn figures(result: &Value) -> Value {
    Value::from_iter(FIGURES.map(|name| (name, result[name].clone())))
}

/// A shop with a database, a PVC, a probe and a quota, so that nearly every failure is possible.
fn shop(spec: &str) -> String {
    let web = "image: 'corp/web:2', ports: [{containerPort: 9000}], env: [{name: CACHE, value: 'cache:6379'}], \
        readinessProbe: {httpGet: {port: 9000}, periodSeconds: 2}";
    let cache = "image: 'redis:7', volumeMounts: [{name: data, mountPath: /data}]";
    let claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, \
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n";
    let quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {pods: '8'}}}\n";
    experiment_with(
        spec,
        &[
            quota.to_owned(),
            deployment("web", web, ""),
            service("web", "NodePort", 9000),
            claim.to_owned(),
            deployment(
                "cache",
                cache,
                "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]",
            ),
            service("cache", "ClusterIP", 6379),
        ],
    )
}

#[slow]
#[test]
fn break_reports_the_figures_of_the_same_entry_under_run() {
    let is_main =
        |name: &str| ["sigterm", "database-down", "master-down", "secret-missing"].contains(&name);
    let (mut compared, mut different) = (0, Vec::new());
    for name in
        failure::built_in().iter().map(|it| &it.name).filter(|name| sweep(is_main(name), true))
    {
        let text = shop(&format!("timeline: [{{at: 0s, break: {name}}}]"));
        let folder = folder_with("day.yaml", &text);
        let (code, output) = podlab(folder.path(), &format!("break {name} --in day.yaml -o json"));
        let (run_code, played) = report(&text, "");
        if code == 2 && run_code == 2 {
            continue;
        }

        let broken: Value = output.lines().last().unwrap().parse().expect(&output);
        compared += 1;
        if figures(&broken) != figures(&played["failures"][0]) {
            different.push(format!(
                "{name}\n{}\n{}",
                figures(&broken),
                figures(&played["failures"][0])
            ));
        }
    }
    assert!(different.is_empty(), "{}", different.join("\n"));
    assert!(compared >= sweep(4, 40), "{compared}");
}

#[slow]
#[test]
fn a_pasted_suggestion_reproduces_its_column() {
    let names = ["sigterm", "crash-loop", "pending-taint", "drain", "rollout", "broken-release"];
    for name in names.iter().take(sweep(2, names.len())) {
        let spec = format!("duration: 70s\n  timeline: [{{at: 5s, break: {name}}}]");
        let (_, printed) = run(&experiment(&spec), "--suggest");
        let (_, listing) = printed.split_once("spec.variants").expect(&printed);
        let lines = listing
            .lines()
            .skip(1)
            .skip_while(|line| line.is_empty())
            .take_while(|line| line.starts_with(' '));
        let pasted = format!("{spec}\n  variants:\n{}", Vec::from_iter(lines).join("\n"));

        let (_, suggested) = report(&experiment(&spec), "--suggest");
        let (_, own) = report(&experiment(&pasted), "");
        let columns = &own["variants"].as_array().expect(&pasted)[1..];
        assert!(!columns.is_empty(), "{pasted}");
        for column in columns {
            let all = suggested["variants"].as_array().unwrap();
            let original = all.iter().find(|it| it["name"] == column["name"]).unwrap();
            assert_eq!(column["runs"], original["runs"], "{pasted}");
        }
    }
}

#[slow]
#[test]
fn nothing_is_suggested_if_only_a_repair_helps() {
    let file = experiment("duration: 70s\n  timeline: [{at: 5s, break: pending}]");
    let (code, printed) = run(&file, "--suggest");
    assert!(code == 0 && printed.contains("No suggestion helped"), "{printed}");
    assert!(!printed.contains("spec.variants"), "{printed}");
}

#[slow]
#[test]
fn the_reports_of_scenarios_are_short() {
    let folder = tempfile::tempdir().unwrap();
    // The limit is for podlab's own text. A paragraph that begins with a time is the file's.
    let narration = regex::Regex::new(r"(?m)^\d+:\d\d [A-Za-z].*\n(.+\n)+\n").unwrap();
    for (name, limit) in [("pod-shutdown", 70), ("bad-day", 120)] {
        // These limits are for three and for six failures, without goals.
        let released = format!("tests/it/released/437505c22/experiments/{name}.yaml");
        let file = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(released);
        let (code, output) = podlab(folder.path(), &format!("run {}", file.display()));
        let own = narration.replace_all(&output, "");
        assert!(code == 0 && own.lines().count() <= limit, "{output}");
    }
}

#[slow]
#[test]
fn a_variant_gets_the_cluster_that_podlab_has_chosen_for_the_baseline() {
    let spec = "duration: 20s
  timeline: [{at: 2s, break: rack-down}, {at: 5s, break: quorum-lost}]
  variants:
  - {name: two, patches: [{kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}]}
  - {name: four, cluster: {nodes: 4}}";
    let (_, all) = report(&experiment(spec), "");

    let columns = all["variants"].as_array().unwrap();
    assert_eq!(columns.len(), 3);
    for entry in columns.iter().flat_map(|it| it["runs"][0]["entries"].as_array().unwrap()) {
        assert_eq!(entry["error"], Value::Null);
    }
}

#[slow]
#[test]
fn a_suggestion_that_repairs_a_broken_start_has_helped() {
    let big = deployment("big", "image: nginx, resources: {requests: {cpu: '9'}}", "");
    let text =
        experiment("duration: 30s\n  timeline: [{at: 5s, break: no-endpoints}]") + "---\n" + &big;
    let (_, all) = report(&text, "--suggest");

    let mut columns = all["variants"].as_array().unwrap().iter();
    let smaller = columns.find(|it| it["variant"].to_string().contains("big")).unwrap();
    assert_eq!(smaller["effect"], "better");
}
