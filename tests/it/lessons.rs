//! Every scenario that comes with podlab is solved by its solutions, not by doing nothing, and not
//! by its wrong answers; and the same seed gives the same history.
//!
//! `cargo test` plays the first solution of each. The gate adds the rest, and another seed.

use std::sync::Arc;

use podlab::engine::SimDuration;
use podlab::scenario::test;
use podlab::scenario::test::Check;

use crate::harness::{each_lesson, lesson_start, play_solution, small_lesson};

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
#[each_lesson(gate)]
fn passes(lesson: &str) {
    let mut scenario = small_lesson(lesson);
    let file = Arc::make_mut(&mut Arc::make_mut(&mut scenario).file);
    let solutions = std::mem::take(&mut file.spec.solutions);
    for index in 0..solutions.len() {
        play_solution(lesson, index);
    }

    // The lint would miss the solutions. The next test runs it on the whole lesson.
    let mut checks = test(&scenario, 1).checks;
    checks.retain(|check| check.name != "lint");
    assert_all_pass(&checks);
}

#[each_lesson(gate)]
fn passes_with_another_seed(lesson: &str) {
    assert_all_pass(&test(&small_lesson(lesson), 2).checks);
}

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
