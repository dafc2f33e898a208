//! An attempt keeps its result when a later podlab simulates its inputs differently.

use std::fs;

use podlab_engine::SimDuration;
use podlab_scenario::LessonAction;
use serde_json::{Value, json};

use super::kept::started;
use super::open;
use crate::harness::{podlab, press, slow};

/// An attempt that has reached the first of two goals.
fn half_done() -> String {
    let mut session = open("hello-pod");
    session.perform(LessonAction::Advance);
    session.perform(LessonAction::Advance);
    session.resize_terminal(0, 80, 24);
    for key in "kubectl run hello --image=nginx:1.27\r".bytes() {
        session.type_keys(0, vec![key]);
    }
    session.run_for(SimDuration::from_secs(20));
    session.attempt_text()
}

/// As if this podlab no longer had the image.
fn simulated_differently(attempt: &str) -> String {
    let (header, lines) = attempt.split_once('\n').unwrap();
    format!("{header}\n{}", lines.replace("nginx:1.27", "nginx:0.00"))
}

#[slow]
#[test]
fn a_grade_shows_the_recorded_result_and_does_not_count_it() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("same.jsonl"), half_done()).unwrap();
    fs::write(folder.path().join("later.jsonl"), simulated_differently(&half_done())).unwrap();
    let grade = |words: &str| podlab(folder.path(), &format!("grade {words}")).1;

    let same: Value = serde_json::from_str(&grade("same.jsonl -o json")).unwrap();
    assert_eq!((&same["points"], same.get("recorded")), (&json!(1), None));

    let later: Value = serde_json::from_str(&grade("later.jsonl -o json")).unwrap();
    let seconds = &same["goals"][0]["reachedSeconds"];
    assert_eq!((&later["points"], &later["goals"][0]["result"]), (&json!(0), &json!("unknown")));
    assert_eq!(
        later["recorded"],
        json!({"points": 1, "goals": [{"step": 3, "reachedSeconds": seconds, "points": 1}]})
    );

    let note =
        format!("recorded, not verified: 1 of 2 points, with step 3 reached after {seconds}s");
    assert!(grade("later.jsonl").contains("0/2 (1 recorded)"));
    assert!(grade("later.jsonl -o csv").contains(&note));
    assert!(grade("later.jsonl -o html").contains("1/2 recorded, not verified"));
}

#[test]
fn the_app_tells_the_recorded_result_and_keeps_the_file_that_has_it() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("hello-pod-1.jsonl");
    let attempt = simulated_differently(&half_done());
    fs::write(&path, &attempt).unwrap();

    let mut app = started(folder.path());
    let screen = press(&mut app, "enter enter wait:200ms");
    app.close_attempt();

    let words = screen.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words.contains("1 of 2 points"), "{screen}");
    assert_eq!(fs::read_to_string(path).unwrap(), attempt);
}
