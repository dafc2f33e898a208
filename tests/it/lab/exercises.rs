//! Timelines with questions and goals on the command line, and what their authors can assert.

use podlab_scenario::{catalog, lazy_answers};

use super::command::folder_with;
use super::experiments::{deployment, experiment_with, run};
use crate::harness::{podlab, slow, small_lesson, sweep};

const EXERCISE: &str = include_str!("cases/exercise.yaml");

fn command(line: &str, text: &str) -> (i32, String) {
    podlab(folder_with("day.yaml", text).path(), line)
}

/// Its container fails 40 seconds after each start, unless it has the variable FIXED.
fn crashing(spec: &str) -> String {
    let script = "[ -n \"$FIXED\" ] && sleep 9999; sleep 40; exit 3";
    let container = format!("image: busybox, command: [sh, -c, '{script}']");
    experiment_with(spec, &[deployment("job", &container, "terminationGracePeriodSeconds: 1")])
}

#[test]
fn a_run_plays_the_solution_and_fails_if_it_does_not_reach_the_goal() {
    let (code, output) = run(EXERCISE, "");
    assert_eq!(code, 0, "{output}");

    let (code, output) = run(&EXERCISE.replace("{ready: 2}", "{ready: 3}"), "");
    assert!(code == 1 && output.contains("web has 2 ready Pods"), "{output}");
}

#[test]
fn a_number_is_an_upper_limit_and_a_comparison_can_demand_an_impact() {
    let code_with = |expected: &str| {
        let spec = format!(
            "duration: 12s\n  timeline: [{{at: 1s, run: [kubectl label deployment/web a=b], \
             expect: {{requestsLost: {expected}}}}}]"
        );
        run(&super::experiments::experiment(&spec), "").0
    };
    assert_eq!(["50", "'< 1'", "'>= 1'", "'=> 1'"].map(code_with), [0, 0, 1, 2]);
}

#[test]
fn a_command_can_be_expected_to_fail_with_a_text() {
    let code_with = |(object, text): (&str, &str)| {
        let spec = format!(
            "duration: 7s\n  timeline: [{{at: 1s, run: [kubectl get {object}], expect: {{error: {text}}}}}]"
        );
        run(&super::experiments::experiment(&spec), "").0
    };
    let cases = [("pod nobody", "NotFound"), ("pod nobody", "Forbidden"), ("deploy web", "web")];
    assert_eq!(cases.map(code_with), [0, 1, 1]);
}

#[test]
fn a_check_can_name_an_exit_reason_and_an_event() {
    let code_with = |check: &str| {
        let spec = format!(
            "duration: 55s\n  timeline: [{{at: 50s, check: {{deployment/job: {{{check}}}}}}}]"
        );
        run(&crashing(&spec), "").0
    };
    let checks = ["exitReason: Error", "exitReason: OOMKilled", "event: Started", "event: Evicted"];
    assert_eq!(checks.map(code_with), [0, 1, 0, 1]);
}

#[slow]
#[test]
fn a_goal_that_new_pods_reach_only_briefly_fails_a_timeline_and_warns_in_steps() {
    let step = |hold: &str| {
        format!(
            "say: Stop the crashes., goal: {{title: Stable, check: {{deployment/job: {{ready: 1, restarts: 0}}}}{hold}}}, \
             solution: [kubectl set env deployment/job FIXED=1]"
        )
    };
    let test = |spec: String| command("test day.yaml", &crashing(&spec));

    let (code, output) = test(format!("timeline: [{{at: 50s, {}}}]", step("")));
    assert!(code == 1 && output.contains("deleting the Pods"), "{output}");
    let (code, output) = test(format!("timeline: [{{at: 50s, {}}}]", step(", hold: 1m")));
    assert_eq!(code, 0, "{output}");
    let no_fix = step("").replace("FIXED=1", "OTHER=1");
    let (code, output) = test(format!("timeline: [{{at: 50s, {no_fix}}}]"));
    assert!(code == 1 && output.contains("the solution reaches"), "{output}");

    let (code, output) = test(format!(
        "title: Crash\n  summary: It crashes.\n  settle: 50s\n  steps: [{{{}}}]",
        step("")
    ));
    assert!(code == 0 && output.contains("deleting the Pods"), "{output}");
}

#[slow]
#[test]
fn no_lazy_answer_reaches_a_built_in_goal() {
    let lessons = catalog::all().unwrap();
    let lessons = lessons.iter().step_by(sweep(12, 1)).map(|lesson| small_lesson(lesson.name()));
    let scenarios = catalog::experiments().unwrap().into_iter().step_by(sweep(4, 1));

    let weak = lessons.chain(scenarios).flat_map(|own| lazy_answers::weak_goals(&own, 1).unwrap());
    assert_eq!(Vec::from_iter(weak), [""; 0]);
}

#[test]
fn every_built_in_scenario_asks_and_most_hand_over() {
    let all = catalog::experiments().unwrap();
    let count = |has: fn(&podlab_scenario::format::Step) -> bool| {
        all.iter().filter(|scenario| scenario.spec().steps.iter().any(has)).count()
    };
    assert_eq!(count(|step| step.predict.is_some()), all.len());
    assert!(count(|step| step.goal.is_some()) >= 14);
}

#[test]
fn a_handout_has_the_narration_and_the_question_but_no_answer() {
    let folder = folder_with("day.yaml", EXERCISE);
    let (code, _) = podlab(folder.path(), "handout day.yaml");
    let output = std::fs::read_to_string(folder.path().join("handout.html")).unwrap();
    let wanted =
        ["Somebody scales web", "What do its clients get?", "Slow answers", "2 ready Pods"];
    assert!(code == 0 && wanted.iter().all(|text| output.contains(text)), "{output}");
    assert!(!output.contains("SECRET") && !output.contains("requests failed"), "{output}");
}

#[test]
fn a_goal_that_is_reached_while_requests_still_fail_gets_a_warning() {
    let weak = EXERCISE
        .replace("{ready: 2}", "{metadata.labels.a: b}")
        .replace("scale deployment/web --replicas=2", "label deployment/web a=b")
        .replace("{spec.replicas: 2}", "{spec.replicas: 0}");
    let (code, output) = run(&weak, "--strict");
    assert!(code == 1 && output.contains("reaches its goal"), "{output}");
    assert_eq!(run(EXERCISE, "--strict").0, 0);
}

#[test]
fn the_memory_that_stress_is_told_to_use_is_no_guess() {
    let container =
        "image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 250M, --vm-hang, '1']";
    let spec = "duration: 30s\n  timeline: [{at: 1s, expect: {recovered: false}, \
                run: [kubectl set resources deployment/hog --limits=memory=100Mi]}]";
    let (_, output) = run(&experiment_with(spec, &[deployment("hog", container, "")]), "");
    assert!(output.contains("OOMKilled") && !output.contains("does not know"), "{output}");
}
