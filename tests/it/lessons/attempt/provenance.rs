//! `podlab grade` gives no points for a copy of a lesson that somebody has changed.

use std::fs;

use serde_json::{Value, json};

use podlab_cli::provenance::Provenance;
use podlab_model::yaml;
use podlab_scenario::{Scenario, catalog, load_stored, paper};
use podlab_session::attempt::scenario_hash;
use podlab_session::grade::Grade;

use crate::harness::{podlab, slow};

const PENDING_CPU: &str = include_str!("../../released/437505c22/attempts/pending-cpu-1.jsonl");
const IN_CLASS: &str = include_str!("../../released/437505c22/harden-in-class.jsonl");
const CUSTOM: &str = include_str!("../../released/437505c22/attempts/flag-1.jsonl");
const CUSTOM_LESSON: &str = include_str!("../../released/437505c22/flag.yaml");
const WATCHED: &str = include_str!("../../released/437505c22/attempts/pod-shutdown-1.jsonl");
const OLD_EXAM: &str = include_str!("../../released/976a6bbb/attempts/exam-ckad-3-1.jsonl");

/// The text of a scenario with another value at a pointer below `spec`.
fn changed(text: &str, pointer: &str, value: Value) -> String {
    let mut document = yaml::read("lesson", text).unwrap().remove(0).value;
    *document["spec"].pointer_mut(pointer).expect(pointer) = value;
    yaml::write(&document)
}

fn header_of(attempt: &str) -> Value {
    serde_json::from_str(attempt.lines().next().unwrap()).unwrap()
}

/// The attempt with a changed lesson, and the hash that fits it.
fn forged(attempt: &str, pointer: &str, value: Value) -> String {
    let mut header = header_of(attempt);
    let lesson = changed(header["scenario"].as_str().unwrap(), pointer, value);
    header["sha256"] = json!(scenario_hash(&lesson));
    header["scenario"] = json!(lesson);
    format!("{header}\n{}", attempt.split_once('\n').unwrap().1)
}

/// The exit code, and `PERSON SOLVED POINTS` of each attempt, or only the person if it has no grade.
fn graded(files: &[(&str, &str)], flags: &str) -> (i32, Vec<String>) {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("in")).unwrap();
    fs::write(folder.path().join("flag.yaml"), CUSTOM_LESSON).unwrap();
    for (name, text) in files {
        fs::write(folder.path().join("in").join(name), text).unwrap();
    }

    let (code, printed) = podlab(folder.path(), &format!("grade in -o json --timeout 10m{flags}"));
    let row = |line| {
        let grade: Grade = serde_json::from_str(line).expect(&printed);
        match grade.error {
            Some(_) => grade.person,
            None => format!("{} {} {}", grade.person, grade.solved, grade.points),
        }
    };
    (code, printed.lines().map(row).collect())
}

fn provenance(text: &str, version: &str) -> Provenance {
    Provenance::of(&load_stored("attempt", text).unwrap(), version)
}

fn own(name: &str) -> Scenario {
    (*catalog::find(name).unwrap().unwrap()).clone()
}

fn easy_goal() -> Value {
    json!({"title": "Done", "expr": "true"})
}

#[slow]
#[test]
fn a_built_in_lesson_with_another_goal_or_cluster_gets_no_points() {
    let goal = forged(PENDING_CPU, "/steps/1/goal", easy_goal());
    let nodes = forged(PENDING_CPU, "/cluster/nodes/0/allocatable/cpu", json!("64"));
    let words = forged(PENDING_CPU, "/steps/0/say", json!("Other words."));
    let files = [
        ("class.jsonl", IN_CLASS),
        ("goal.jsonl", &goal),
        ("honest.jsonl", PENDING_CPU),
        ("nodes.jsonl", &nodes),
        ("words.jsonl", &words),
    ];

    let (code, rows) = graded(&files, "");
    assert_eq!(rows, ["class false 0", "goal", "honest true 1", "nodes", "words true 1"]);
    assert_eq!(code, 1);
}

#[slow]
#[test]
fn versions_of_a_custom_lesson_get_points_only_from_the_teachers_file() {
    let reworded = forged(CUSTOM, "/steps/0/say", json!("Hello."));
    let alike = [("a.jsonl", CUSTOM), ("b.jsonl", &reworded)];
    assert_eq!(graded(&alike, ""), (0, vec!["a true 1".into(), "b true 1".into()]));

    let easier = forged(CUSTOM, "/steps/1/goal", easy_goal());
    let mixed = [("a.jsonl", CUSTOM), ("b.jsonl", &easier)];
    assert_eq!(graded(&mixed, ""), (1, vec!["a".into(), "b".into()]));
    assert_eq!(graded(&mixed, " --lessons flag.yaml").1, ["a true 1", "b true 1"]);
}

#[slow]
#[test]
fn an_attempt_is_found_under_any_name() {
    let with_mark = format!("\u{feff}{CUSTOM}");
    let notes = "Each file has the format podlab.dev/attempt.";
    let files = [("a.jsonl.txt", CUSTOM), ("b", &with_mark), ("notes.txt", notes)];
    assert_eq!(graded(&files, ""), (0, vec!["a true 1".into(), "b true 1".into()]));
}

#[slow]
#[test]
fn a_scenario_is_solved_when_it_was_watched_to_its_end() {
    let stopped = format!("{}\n{{\"at\":45000000}}\n", header_of(WATCHED));
    let files = [("all.jsonl", WATCHED), ("part.jsonl", &stopped)];
    assert_eq!(graded(&files, "").1, ["all true 0", "part false 0"]);
}

#[slow]
#[test]
fn an_exam_of_an_earlier_release_has_to_consist_of_its_tasks() {
    let header = header_of(OLD_EXAM);
    let exam = header["scenario"].as_str().unwrap();
    assert_eq!(provenance(exam, "0.4.0"), Provenance::Released);

    let first_task = yaml::read("exam", exam).unwrap()[0].value["spec"]["steps"][0].clone();
    for (pointer, value) in [
        ("/steps/0/goal", easy_goal()),
        ("/steps/0/task/points", json!(90)),
        ("/steps/1", first_task),
        ("/cluster/nodes/0/count", json!(9)),
        ("/assessment/timeLimit", json!("9h")),
        ("/manifests", json!([])),
    ] {
        let changed = changed(exam, pointer, value);
        assert_eq!(provenance(&changed, "0.4.0"), Provenance::Altered, "{pointer}");
    }
}

#[slow]
#[test]
fn a_paper_with_extra_time_is_recognised_unless_an_answer_is_changed() {
    let papers = paper::Source::of(&own("exam-kcna-full-2")).unwrap();
    let exam = paper::with_extra_time(&papers.text(3), podlab_engine::SimDuration::from_secs(900));
    let exam = exam.unwrap();
    let version = env!("CARGO_PKG_VERSION");
    assert_eq!(provenance(&exam, version), Provenance::Released);

    let with_answer = |answer| changed(&exam, "/steps/0/predict/answer", json!(answer));
    let answers = [0, 1].map(|answer| provenance(&with_answer(answer), version));
    assert!(answers.contains(&Provenance::Altered), "{answers:?}");
}

#[slow]
#[test]
fn a_changed_shift_passes_only_as_one_of_a_release_with_other_generators() {
    let night = own("night-1");
    assert_eq!(provenance(&night.text, "0.9.0"), Provenance::Released);

    let easier = changed(&night.text, "/steps/0/goal", easy_goal());
    assert_eq!(provenance(&easier, env!("CARGO_PKG_VERSION")), Provenance::Altered);
    assert_eq!(provenance(&easier, "0.8.0"), Provenance::Unverifiable);
}
