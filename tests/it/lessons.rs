//! Every scenario that comes with podlab is solved by its solutions, not by doing nothing, and not
//! by its wrong answers; and the same seed gives the same history.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use podlab::engine::SimDuration;
use podlab::scenario::{Report, Run, Scenario, catalog, test};

/// Scenarios are independent, so they run in parallel.
const THREADS: usize = 2;

fn test_all_scenarios(seed: u64, test: fn(&Arc<Scenario>, u64) -> Report) {
    let scenarios = catalog::all().unwrap();
    let next = AtomicUsize::new(0);
    let work = || {
        let mut failures = String::new();
        while let Some(scenario) = scenarios.get(next.fetch_add(1, Ordering::Relaxed)) {
            let report = test(scenario, seed);
            for check in report.checks.iter().filter(|check| check.outcome.is_err()) {
                failures += &format!(
                    "{}: {}: {}\n",
                    report.scenario,
                    check.name,
                    check.outcome.as_ref().unwrap_err()
                );
            }
        }
        failures
    };
    let failures: String = thread::scope(|scope| {
        let workers: Vec<_> = (0..THREADS).map(|_| scope.spawn(work)).collect();
        workers.into_iter().map(|worker| worker.join().unwrap()).collect()
    });
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn every_scenario_passes_its_test() {
    test_all_scenarios(1, test);
}

#[test]
fn another_seed_solves_it_too() {
    test_all_scenarios(2, test);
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
