//! A result says what was measured: a violation, a gap, or a doubt about what the author meant.

use serde_json::{Value, json};

use super::command::folder_with;
use super::experiments::{deployment, experiment_with, report, run, service, three_workloads};
use crate::harness::{podlab, slow};

const SERVER: &str = "image: 'corp/site:2', ports: [{containerPort: 9000}]";
const POSTGRES: &str = "image: 'postgres:17', env: [{name: POSTGRES_PASSWORD, value: secret}]";

/// A site that gets requests, and these manifests, which it does not call.
fn beside_site(spec: &str, others: &[String]) -> String {
    let site = [deployment("site", SERVER, ""), service("site", "NodePort", 9000)];
    experiment_with(spec, &[&site, others].concat())
}

fn first_entry(text: &str) -> (i32, Value) {
    let (code, report) = report(text, "");
    (code, report["failures"][0].clone())
}

fn in_one_line(text: &str, options: &str) -> String {
    Vec::from_iter(run(text, options).1.split_whitespace()).join(" ")
}

#[slow]
#[test]
fn a_service_that_refuses_connections_has_not_recovered_although_no_request_reaches_it() {
    let spec = "timeline: [{at: 5s, break: broken-release, target: kv, expect: {recovered: true}}]";
    let others = [deployment("kv", "image: 'redis:7'", ""), service("kv", "ClusterIP", 6379)];
    let (code, entry) = first_entry(&beside_site(spec, &others));
    assert_eq!((code, &entry["recovered"]), (1, &json!(false)));
}

#[test]
fn failed_requests_are_not_measured_for_a_database_that_nobody_calls() {
    let spec = "timeline: [{at: 5s, break: database-down, expect: {requestsLost: 0}}]";
    let others = [deployment("pg", POSTGRES, ""), service("pg", "ClusterIP", 5432)];
    let (code, entry) = first_entry(&beside_site(spec, &others));
    assert_eq!((code, &entry["expectations"][0]["measured"]), (1, &Value::Null));
}

/// The exit code, and the number of warnings, when a Redis that nobody calls is stopped.
fn without_cache(site: &str, spec: &str) -> (i32, usize) {
    let manifests = [
        deployment("site", site, ""),
        service("site", "ClusterIP", 80),
        deployment("kv", "image: 'redis:7'", ""),
        service("kv", "ClusterIP", 6379),
    ];
    let text = experiment_with(&format!("duration: 20s\n  {spec}"), &manifests);
    let (code, report) = report(&text, "");
    (code, report["warnings"].as_array().unwrap().len())
}

#[test]
fn a_simulated_site_survives_the_loss_of_a_cache_that_it_does_not_call() {
    let spec = "timeline: [{at: 2s, break: database-down, expect: {requestsLost: 0}}]";
    assert_eq!(without_cache("image: nginx", spec), (0, 1));
}

#[slow]
#[test]
fn an_uncalled_cache_is_unmeasured_only_if_a_placeholder_might_call_it() {
    let placeholder = "image: 'corp/site:2', ports: [{containerPort: 80}]";
    let whole = "expect: {requestsLost: 0}\n  timeline: [{at: 2s, break: database-down}]";
    let with_calls = format!("workloads: {{site: {{calls: []}}}}\n  {whole}");

    assert_eq!(without_cache("image: nginx", whole), (0, 1));
    assert_eq!(without_cache(placeholder, whole), (1, 0));
    assert_eq!(without_cache(placeholder, &with_calls), (0, 1));
    assert_eq!(without_cache("image: nginx", "timeline: [{at: 2s, break: database-down}]"), (0, 0));
}

#[slow]
#[test]
fn a_pod_on_a_partitioned_node_is_not_available() {
    let spec = "timeline: [{at: 5s, break: node-cut-off, target: pg, for: 80s}]";
    let (_, entry) = first_entry(&experiment_with(spec, &[deployment("pg", POSTGRES, "")]));
    assert!((80..100).contains(&entry["secondsWithoutPod"].as_u64().unwrap()), "{entry}");
}

#[slow]
#[test]
fn a_failure_without_an_effect_warns_and_meets_no_expectation() {
    let size = "storageClassName: own, accessModes: [ReadWriteOnce]";
    let manifests = [
        deployment(
            "site",
            "image: nginx, volumeMounts: [{name: logs, mountPath: /logs}]",
            "volumes: [{name: logs, persistentVolumeClaim: {claimName: logs}}]",
        ),
        format!(
            "{{apiVersion: v1, kind: PersistentVolume, metadata: {{name: logs}}, spec: {{{size}, capacity: {{storage: 1Gi}}, hostPath: {{path: /logs}}}}}}\n"
        ),
        format!(
            "{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: logs}}, spec: {{{size}, resources: {{requests: {{storage: 1Gi}}}}}}}}\n"
        ),
    ];
    let file = |expect: &str| {
        experiment_with(&format!("timeline: [{{at: 5s, break: volume-full{expect}}}]"), &manifests)
    };

    let (code, entry) = first_entry(&file(""));
    assert_eq!((code, &entry["missingSymptom"]), (0, &json!("volume-full")));
    assert_eq!(run(&file(""), "--strict").0, 1);
    assert_eq!(run(&file(", expect: {checkFailed: false}"), "").0, 1);
}

#[slow]
#[test]
fn the_rollouts_of_a_setup_and_a_repair_are_not_the_failure() {
    let (_, limit) = first_entry(&beside_site("timeline: [{at: 5s, break: cpu-throttled}]", &[]));
    assert_eq!((&limit["requestsLost"], &limit["missingSymptom"]), (&json!(0), &json!("slow")));
    assert!(limit["requestsLostInSetup"].as_u64() > Some(0), "{limit}");

    let variable = "{name: LAB_PASSWORD, valueFrom: {secretKeyRef: {name: lab-password, key: password, optional: true}}}";
    let spec = format!(
        "duration: 90s\n  timeline: [{{at: 5s, break: secret-missing, for: 50s}}]\n  variants: \
         [{{name: optional, patches: [{{kind: Deployment, metadata: {{name: site}}, spec: {{template: \
         {{spec: {{containers: [{{name: main, env: [{variable}]}}]}}}}}}}}]}}]"
    );
    let (_, all) = report(&beside_site(&spec, &[]), "--suggest");
    let [_, optional] = &all["variants"].as_array().unwrap()[..] else {
        panic!("podlab suggests nothing about the Secret that it has added itself")
    };
    let entry = &optional["runs"][0]["entries"][0];
    assert!(entry["secondsToRecover"].as_u64().is_some_and(|it| it < 20), "{entry}");
}

#[slow]
#[test]
fn a_fix_is_judged_by_the_requests_of_the_whole_application() {
    let text = three_workloads("timeline: [{at: 5s, break: rollout}]");
    let manifests = text.split_once("---\n").unwrap().1;
    let folder = folder_with("app.yaml", manifests);
    let (_, output) = podlab(folder.path(), "break sigterm back --from app.yaml -o json");

    let result: Value = output.lines().last().unwrap().parse().expect(&output);
    assert!(result["requestsLost"].as_u64() > Some(0), "{result}");
    for fix in result["alternatives"].as_array().unwrap() {
        assert!(fix["requestsSent"].as_u64() > Some(0), "{fix}");
    }
}

#[slow]
#[test]
fn data_on_a_host_path_stays_on_the_old_node() {
    let kv = deployment(
        "kv",
        "image: redis, volumeMounts: [{name: store, mountPath: /data}]",
        "volumes: [{name: store, hostPath: {path: /var/kv}}]",
    );
    let spec = "timeline: [{at: 5s, break: drain, target: kv, expect: {dataLost: false}}]";
    let text = experiment_with(spec, std::slice::from_ref(&kv));
    assert_eq!(first_entry(&text).1["dataLost"], true);
    assert!(in_one_line(&text, "").contains("hostPath /var/kv"));

    let (_, checked) = podlab(folder_with("kv.yaml", &kv).path(), "check kv.yaml -o json");
    assert!(checked.contains("data-on-node"), "{checked}");
}

#[test]
fn a_pvc_does_not_prove_that_a_server_behind_a_shell_has_kept_its_data() {
    let kv = deployment(
        "kv",
        "image: redis, command: [sh, -c, 'id; redis-server'], volumeMounts: [{name: store, mountPath: /data}]",
        "volumes: [{name: store, persistentVolumeClaim: {claimName: store}}]",
    );
    let claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: store}, \
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n";
    let spec = "timeline: [{at: 5s, break: sigterm, target: kv, expect: {dataLost: false}}]";
    assert_eq!(first_entry(&experiment_with(spec, &[kv, claim.to_owned()])).0, 1);
}

#[slow]
#[test]
fn a_quota_after_its_pods_counts_them_and_gets_a_warning() {
    let quota =
        "{apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: '1'}}}\n";
    let manifests = ["a", "b", "c"].map(|name| deployment(name, "image: nginx", ""));
    let text =
        experiment_with("cluster: {nodes: 2}", &[&manifests[..], &[quota.to_owned()]].concat());

    assert!(in_one_line(&text, "").contains("3 of 1 pods"));
    assert_eq!([run(&text, "").0, run(&text, "--strict").0], [0, 1]);
}

#[slow]
#[test]
fn a_request_that_is_copied_from_a_limit_is_named_and_gets_a_suggestion() {
    let spec = "cluster: {nodes: 1}
  timeline: [{at: 5s, run: [kubectl scale deployment big --replicas=2], expect: {recovered: true}}]";
    let text = experiment_with(
        spec,
        &[deployment("big", "image: nginx, resources: {limits: {memory: 5Gi}}", "")],
    );
    assert!(in_one_line(&text, "").contains("resources.limits.memory"));

    let (_, all) = report(&text, "--suggest");
    let suggested = &all["variants"].as_array().unwrap()[1..];
    assert!(suggested.iter().all(|it| !it["variant"].to_string().contains("preStop")), "{all}");
    assert!(
        suggested
            .iter()
            .any(|it| it["effect"] == "better" && it["variant"].to_string().contains("memory"))
    );
}

#[slow]
#[test]
fn a_true_result_that_may_not_be_what_was_meant_fails_only_when_strict() {
    let text =
        beside_site("duration: 90s\n  timeline: [{at: 5s, break: node-down, target: site}]", &[]);
    assert_eq!([run(&text, "").0, run(&text, "--strict").0], [0, 1]);
}

#[slow]
#[test]
fn every_fix_against_a_node_failure_is_measured_on_the_same_node() {
    // Only `site` gets requests. A rollout moves `mailer` to an emptier node.
    let pinned = "nodeSelector: {kubernetes.io/hostname: node-2}";
    let manifests = [
        deployment("mailer", "image: 'corp/mailer:2'", ""),
        deployment("site", SERVER, pinned),
        service("site", "NodePort", 9000),
    ];
    let folder = folder_with("app.yaml", &manifests.join("---\n"));
    let (_, output) = podlab(folder.path(), "break drain mailer --from app.yaml -o json");

    let result: Value = output.lines().last().unwrap().parse().expect(&output);
    assert_eq!(result["target"], "node/node-2");
    // A fix that changes `site` too may well help.
    let rows = result["alternatives"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|row| !row["commands"].to_string().contains("deployment/site"));
    for row in rows.chain([&result, &result["unchanged"]]) {
        assert!(row["requestsLost"].as_u64() > Some(1_000), "{row}");
    }
}
