//! Every scenario that comes with podlab is solved by its solutions, not by doing nothing, and not
//! by its wrong answers; and the same seed gives the same history.

use podlab::engine::SimDuration;
use podlab::scenario::{Run, catalog, test};

use crate::harness::each_lesson;

fn assert_passes(lesson: &str, seed: u64) {
    let report = test(&catalog::find(lesson).unwrap().unwrap(), seed);

    let mut failures = String::new();
    for check in &report.checks {
        if let Err(why) = &check.outcome {
            failures += &format!("{}: {why}\n", check.name);
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

#[each_lesson]
fn passes(lesson: &str) {
    assert_passes(lesson, 1);
}

#[each_lesson(gate)]
fn passes_with_another_seed(lesson: &str) {
    assert_passes(lesson, 2);
}

#[test]
fn a_rollout_in_the_step_before_does_not_count() {
    let mut run = Run::open(catalog::find("service").unwrap().unwrap(), 1).unwrap();
    let mut lines = run.scenario().spec().solutions[0].run.clone();
    lines[3] = "wait 2s".to_owned();
    run.run_all(&lines).unwrap();
    assert!(!run.run_until_solved(SimDuration::from_secs(40)));
    run.run_all(&lines[4..]).unwrap();
    assert!(run.run_until_solved(SimDuration::from_secs(40)));
}
