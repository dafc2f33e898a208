//! Every scenario that comes with podlab is solved by its solutions, not by doing nothing, and not
//! by its wrong answers; and the same seed gives the same history.
//!
//! `cargo test` plays the first solution of the main lessons. `cargo test-all` adds the rest.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_scenario::test::{Check, test};
use podlab_scenario::{Language, Run};

use crate::harness::{each_lesson, lesson_start, play_solution, slow, small_lesson};

#[track_caller]
fn assert_all_pass(checks: &[Check]) {
    let mut failures = String::new();
    for check in checks {
        if let Err(why) = &check.outcome {
            failures += &format!("{}: {why}\n", check.name);
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

#[each_lesson]
fn is_solved(lesson: &str) {
    assert!(!lesson_start(lesson).lesson().is_solved(), "it is solved from the start");
    play_solution(lesson, 0);
}

/// `browser` shares the runs of the solutions, and checks that they give the same history again.
#[each_lesson(slow)]
fn passes(lesson: &str) {
    let mut scenario = small_lesson(lesson);
    let solutions = scenario.spec().solutions.len();
    Arc::make_mut(&mut scenario).edit(|spec| spec.solutions.clear());
    for index in 0..solutions {
        play_solution(lesson, index);
    }

    // The lint would miss the solutions. The next test runs it on the whole lesson.
    let mut checks = test(&scenario, 1).checks;
    checks.retain(|check| check.name != "lint");
    assert_all_pass(&checks);
}

#[each_lesson(slow)]
fn passes_with_another_seed(lesson: &str) {
    assert_all_pass(&test(&small_lesson(lesson), 2).checks);
}

#[slow]
#[test]
fn a_rollout_in_the_step_before_does_not_count() {
    let mut run = lesson_start("service");
    let mut lines = run.scenario().spec().solutions[0].run.clone();
    lines[3] = "wait 2s".to_owned();
    run.run_all(&lines).unwrap();
    assert!(!run.run_until_solved(SimDuration::from_secs(40)));
    run.run_all(&lines[4..]).unwrap();
    assert!(run.run_until_solved(SimDuration::from_secs(40)));
}

#[test]
fn a_trap_that_runs_in_time_by_luck_does_not_count() {
    let mut run = lesson_start("sigterm");
    let lines = [
        r#"sed -i "s/job=0/trap 'echo bye; exit 0' TERM/" worker-script.yaml"#,
        "kubectl apply -f worker-script.yaml",
        "kubectl delete pod -l app=worker",
        "wait 18s",
        "kubectl delete pod -l app=worker",
    ];
    run.run_all(&lines.map(str::to_owned)).unwrap();

    assert!(!run.run_until_solved(SimDuration::from_secs(5)));
    assert_says(&run, "its job was about to end");
}

#[track_caller]
fn assert_says(run: &Run, words: &str) {
    let unmet = run.lesson().unmet_text(run.lesson().current()).unwrap().get(Language::English);
    assert!(unmet.contains(words), "{unmet}");
}

#[test]
fn a_copied_service_that_has_overwritten_the_shops_has_to_be_mended() {
    let mut run = lesson_start("first-service");
    let mut lines = run.scenario().spec().solutions[0].run.clone();
    let slip = "sed 's/name: reviews/name: shop/' reviews-service.yaml | kubectl apply -f -";
    lines.insert(lines.len() - 1, slip.to_owned());
    run.run_all(&lines).unwrap();

    assert!(!run.run_until_solved(SimDuration::from_secs(10)));
    assert_says(&run, "was overwritten");

    run.run_all(&["kubectl apply -f shop-service.yaml".to_owned()]).unwrap();
    assert!(run.run_until_solved(SimDuration::from_secs(10)));
}

#[test]
fn a_broken_file_is_neither_edited_nor_filled() {
    let mut run = lesson_start("first-manifest");
    let mut enter = |line: &str, unmet| {
        run.run_all(&[line, "wait 6s"].map(str::to_owned)).unwrap();
        assert_says(&run, unmet);
    };
    enter("kubectl delete pod shop; kubectl apply -f shop-pod.yaml", "doesn't contain the label");

    enter(r"sed -i 's/^spec:/  labels:\n    app:shop\n&/' shop-pod.yaml", "contains an error");
    enter("sed -i 's/app:/& /' shop-pod.yaml", "haven't applied a file");
    enter("kubectl apply -f shop-pod.yaml", "still contains a blank");

    enter("sed -i 's/kind: ___/kind: pod/; s/___/stock/' stock-pod.yaml", "or an error");
    enter("sed -i 's/kind: pod/kind: Pod/' stock-pod.yaml", "There is no Pod");
}
