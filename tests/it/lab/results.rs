//! What `podlab run` tells has happened in the cluster that was played, and no expectation is met
//! because nothing was measured.

use serde_json::Value;

use super::command::folder_with;
use super::experiments::{experiment, failures, run};
use crate::harness::{isolated, podlab, program, slow};

/// Requires the exit code, and the phrases in this order in the full report. Returns the output in one line.
#[track_caller]
pub(super) fn tells(text: &str, code: i32, phrases: &[&str]) -> String {
    let (own_code, output) = run(text, "--verbose");
    assert_eq!(own_code, code, "{output}");

    let line = Vec::from_iter(output.split_whitespace()).join(" ");
    let mut rest = line.as_str();
    for phrase in phrases {
        rest = rest.split_once(phrase).unwrap_or_else(|| panic!("no `{phrase}` in\n{output}")).1;
    }
    line
}

fn case(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/lab/cases/results");
    std::fs::read_to_string(format!("{folder}/{name}.yaml")).unwrap()
}

#[slow]
#[test]
fn no_pod_starts_on_a_node_that_a_later_failure_has_switched_off() {
    let text = tells(&case("both-nodes-down"), 1, &["stays Pending", "has 0 of 2 Pods ready"]);
    assert!(!text.contains("starts on"), "{text}");
}

#[slow]
#[test]
fn nothing_is_told_that_a_later_failure_has_prevented() {
    let text = tells(&case("event-that-never-happened"), 0, &["0:50 master-2 loses power"]);
    assert!(!text.contains("NotReady"), "{text}");
}

#[slow]
#[test]
fn a_command_is_shown_with_its_output_whether_or_not_it_fails_or_has_an_expectation() {
    tells(&case("expect-hides-output"), 1, &["0:30", "/data/f hi", "0:50", "2 of 3 expectations"]);
    tells(&case("file-check-is-mangled"), 1, &["gets SIGKILL", "exit code 2"]);
    assert!(run(&case("file-check-is-mangled"), "").1.contains("directory\n        /data/f\n"));
    tells(&case("logs-f-is-empty"), 0, &["Z started", "Z got SIGTERM", "Z cleanup done"]);
}

#[test]
fn every_line_of_a_script_counts_and_not_only_the_last() {
    tells(
        &case("failed-check-is-green"),
        1,
        &["/nope: No such file", "exit code 1", "grep web web-"],
    );
}

#[slow]
#[test]
fn the_lines_of_a_script_share_their_variables_and_their_last_exit_code() {
    let spec =
        "duration: 6s\n  timeline: [{at: 1s, run: ['n=7', 'printf $n; false', 'echo was $?']}]";
    tells(&experiment(spec), 1, &["false 7 It fails with exit code 1.", "was 1"]);
}

#[slow]
#[test]
fn a_pod_that_has_never_run_has_no_data_to_lose() {
    assert_eq!(failures(&case("false-data-loss")).1[0]["dataLost"], false);
}

#[slow]
#[test]
fn a_release_that_crashes_after_forty_seconds_is_charged_with_that() {
    tells(
        &case("late-harm-is-not-told"),
        1,
        &["0:48", "code 124", "have failed so far", "not recovered"],
    );
}

#[slow]
#[test]
fn requests_count_when_they_end_however_long_they_take() {
    tells(&case("open-requests-are-not-counted"), 1, &["(actual: 21)"]);
    let text = tells(&case("patient-visitors-are-no-visitors"), 0, &["(actual: 0)"]);
    assert!(!text.contains("time out"), "{text}");
}

#[slow]
#[test]
fn a_daemon_set_or_a_bare_pod_that_stays_pending_has_not_recovered() {
    tells(&case("pending-daemon-set-is-healthy"), 1, &["Insufficient cpu", "not recovered"]);
    tells(&case("pending-pod-called-healthy"), 1, &["has 0 of 1 Pod ready", "2 of 2 expectations"]);
}

#[slow]
#[test]
fn a_refusal_is_told_although_the_quota_is_raised_later() {
    let phrases = ["exceeded quota", "patched", "2:2", "has all 6 replicas", "3 of 6 replicas"];
    tells(&case("quota-then-raise-says-nothing"), 0, &phrases);
}

#[slow]
#[test]
fn a_probe_fails_before_the_service_drops_its_pod() {
    tells(
        &case("readiness-effect-before-cause"),
        1,
        &["fails the readiness probe", "2 ready Pods left"],
    );
}

#[slow]
#[test]
fn the_log_of_a_trap_stands_between_the_signal_and_the_exit() {
    let phrases = ["gets SIGTERM.", "cleaning up", "0:15", "cleanup done", "exits with code 0"];
    tells(&case("trap-log-not-shown"), 0, &phrases);
}

#[test]
fn lint_warns_where_one_line_needs_another() {
    let lint = |text: &str| podlab(folder_with("day.yaml", text).path(), "lint day.yaml").1;
    let racing = case("run-list-is-concurrent");

    assert!(lint(&racing).contains("join them with &&"));
    assert!(lint(&racing.replace("nginx, kubectl", "nginx && kubectl")).contains("no problems"));
    assert!(lint(&racing.replace("deployment/a", "deployment/web")).contains("no problems"));
}

#[test]
fn an_expectation_alone_and_a_duration_that_is_too_short_are_mistakes() {
    let alone = "timeline: [{at: 1s, break: sigterm}, {at: 1m, expect: {requestsLost: 0}}]";
    tells(&experiment(alone), 2, &["day.yaml:5:", "nothing to measure", "put it into the entry"]);

    let short = "duration: 20s\n  timeline: [{at: 10s, break: pending, for: 20s}]";
    tells(&experiment(short), 2, &["day.yaml:5:", "acts until 30s"]);
    tells(&experiment("duration: 7h"), 2, &["at most 6h"]);
}

#[slow]
#[test]
fn what_was_blocked_or_has_matched_nothing_meets_only_the_expectation_of_that() {
    let quota =
        "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: '1'}}}";
    let budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b}, spec: {minAvailable: 1, selector: {}}}";
    let fat = "{apiVersion: v1, kind: Pod, metadata: {name: fat}, spec: {containers: [{name: a, image: nginx, resources: {requests: {cpu: '9'}}}]}}";

    for (object, deed, more, code, phrase) in [
        (quota, "break: rollout", "", 1, "never finished"),
        (quota, "run: [kubectl rollout restart deploy/web]", "", 1, "never finished"),
        (quota, "break: rollout", "recovered: false", 0, "passed"),
        (budget, "break: drain", "", 1, "never finished"),
        (budget, "break: drain", "checkFailed: true", 0, "passed"),
        ("", "run: [kubectl delete pod -l app=wbe]", "", 1, "changed nothing"),
        (fat, "fault: {kind: Cordon, node: node-1}", "", 1, "no ready Pod since the start"),
    ] {
        let entry = format!("{{at: 1s, {deed}, expect: {{requestsLost: 0, {more}}}}}");
        tells(
            &experiment(&format!("manifests: [{object}]\n  timeline: [{entry}]")),
            code,
            &[phrase],
        );
    }
}

#[test]
fn a_file_without_a_timeline_reports_the_cause_of_what_is_not_ready() {
    let text = experiment("settle: 5s")
        .replace("image: podlab/web", "image: nginx, resources: {requests: {cpu: '9'}}");
    tells(&text, 0, &["requests 9 cpu", "At the end, deployment/web has 0 of 1 Pod ready"]);
}

#[slow]
#[test]
fn a_fault_at_the_very_start_is_recorded_on_the_clock_of_the_events() {
    let text =
        experiment("duration: 20s\n  timeline: [{at: 0s, fault: {kind: DeletePod, pod: app=web}}]");
    let last: Value =
        serde_json::from_str(run(&text, "-o json").1.lines().last().unwrap()).unwrap();

    assert!(last["total"]["requestsLost"].as_u64() > Some(0), "{last}");
    assert_eq!(last["total"]["requestsLost"], last["failures"][0]["requestsLost"]);
    assert_eq!(last["total"]["seconds"], 20.0);
    assert!(
        run(&text, "--events").1.lines().any(|it| it.contains(" 0:00.") && it.contains("Killing"))
    );
}

#[slow]
#[test]
fn the_report_fits_its_columns_in_ascii_also_with_many_pods_and_long_names() {
    let text = experiment("duration: 30s\n  timeline: [{at: 1s, break: rollout}]")
        .replace("name: web}", "name: the-front-page-of-a-shop-with-a-very-long-name}")
        .replace(
            "spec:\n  selector: {matchLabels",
            "spec:\n  replicas: 8\n  selector: {matchLabels",
        );
    let folder = folder_with("day.yaml", &text);

    for columns in [80, 120] {
        let mut command = isolated(program());
        command.args(["run", "day.yaml", "--lang", "en"]).current_dir(folder.path());
        command.env("PODLAB_ASCII", "1").env("COLUMNS", columns.to_string()).env("NO_COLOR", "1");
        let output = String::from_utf8(command.output().unwrap().stdout).unwrap();

        // A command is never broken, so that it can be copied.
        let report = output.lines().skip_while(|it| !it.is_empty());
        let widths =
            report.filter(|it| !it.contains("$ ") && !it.contains("podlab ")).map(str::len);
        assert!(output.is_ascii() && output.contains("16 the-front"), "{output}");
        assert_eq!(widths.max(), Some(columns), "{output}");
    }
}

#[slow]
#[test]
fn a_run_that_is_saved_from_the_lab_has_the_address_of_its_load_balancer() {
    let (lab, plan) = (super::lab(), super::plan("sigterm", super::lab()).unwrap());
    let scenario = podlab_scenario::catalog::lab().unwrap();
    let saved = podlab_lab::variant::experiment_file(&scenario, lab, &plan, "day").unwrap();

    let failure = &failures(&saved).1[0];
    assert!(
        failure["earlier"].is_null() && failure["requestsLost"].as_u64() > Some(0),
        "{failure}"
    );
}

#[slow]
#[test]
fn a_sidecar_is_told_to_stop_after_the_main_container_has_exited() {
    tells(
        &case("sidecar-stops-last"),
        0,
        &["logs `done`", "SIGTERM in the container side", "logs `bye`"],
    );
}

#[slow]
#[test]
fn a_sigkill_that_comes_after_the_grace_period_is_explained() {
    tells(&case("hook-uses-the-grace-period"), 0, &["0:08", "SIGKILL", "allows at least 2s"]);
}

#[slow]
#[test]
fn a_dead_registry_is_not_called_harmless_when_a_deleted_pod_waits_for_it() {
    for repair in ["for: 30s,", ""] {
        let spec = format!(
            "duration: 90s
  timeline:
  - {{at: 1s, fault: {{kind: RegistryDown}}, {repair} expect: {{requestsLost: 0}}}}
  - {{at: 5s, break: sigterm, target: web, count: 100%}}"
        );
        tells(&experiment(&spec), 1, &["another failure had the same impact", "ImagePullBackOff"]);
    }
}

#[slow]
#[test]
fn a_workload_that_waits_at_zero_replicas_is_not_broken() {
    let spec = "duration: 20s
  timeline:
  - {at: -5s, run: [kubectl create deployment batch --image=nginx --replicas=0]}
  - {at: 1s, run: [kubectl scale deployment batch --replicas=1]}";
    let text = tells(&experiment(spec), 0, &["deployment/batch 0 of 0 ready"]);
    assert!(!text.contains("Broken from the start"), "{text}");
}

#[slow]
#[test]
fn other_seeds_expose_a_run_that_has_lost_no_request_by_luck() {
    let spec = "duration: 15s\n  timeline: [{at: 1s, break: sigterm, expect: {requestsLost: 0}}]";
    let text = experiment(spec).replace("  template:", "  replicas: 2\n  template:");
    let (code, output) = podlab(folder_with("day.yaml", &text).path(), "test day.yaml --seeds 8");
    assert!(code == 1 && output.contains("(actual: 1"), "{output}");
}

#[slow]
#[test]
fn a_read_during_the_election_of_etcd_waits_for_the_new_leader() {
    let spec = "duration: 30s
  cluster: {controlPlanes: 3}
  timeline:
  - {at: 1s, break: master-down}
  - {at: 1200ms, run: [kubectl get service web, kubectl get service web, kubectl get service web]}";
    let (_, output) = run(&experiment(spec), "");
    assert!(output.contains("ClusterIP") && !output.contains("leader changed"), "{output}");
}
