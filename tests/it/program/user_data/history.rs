//! Version 2 of `progress.json`, which has the history for the review.

use std::fs;

use serde_json::Value;

use super::read;
use crate::harness::{Terminal, slow};

const VERSION_1: &str = include_str!("../../released/dd9b91ed/progress.json");
const VERSION_2: &str = include_str!("progress-2.json");

fn parsed(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

#[slow]
#[test]
fn version_1_is_migrated_whole_and_the_file_of_another_device_is_merged_in() {
    let data = tempfile::tempdir().unwrap();
    fs::write(data.path().join("progress.json"), VERSION_1).unwrap();
    fs::write(data.path().join("progress-laptop.json"), VERSION_2.replace('\n', "\r\n")).unwrap();

    Terminal::at_home(data.path(), 120, 36)
        .sees("Scenarios")
        .types("3")
        .sees("1 mastered")
        .types("q")
        .ends();

    let (old, other) = (parsed(VERSION_1), parsed(VERSION_2));
    let kept = parsed(&read(data.path().join("progress.json")));
    let history = kept["history"].as_array().unwrap();
    assert_eq!(kept["version"], 2);
    assert!(other["history"].as_array().unwrap().iter().all(|entry| history.contains(entry)));

    for (name, record) in old["scenarios"].as_object().unwrap() {
        assert_eq!(kept["scenarios"][name], *record);
        let dated = history.iter().find(|entry| entry["lesson"] == **name);
        let hints = (record["isSolved"] == true).then(|| &record["hints"]);
        assert_eq!(dated.map(|entry| &entry["hints"]), hints, "{name}");
    }
}

#[test]
fn a_damaged_history_is_kept_aside_and_the_solved_lessons_remain() {
    let data = tempfile::tempdir().unwrap();
    let damaged = VERSION_2.replace("1798761600", "\"Monday\"");
    fs::write(data.path().join("progress.json"), &damaged).unwrap();

    Terminal::at_home(data.path(), 200, 36).sees("progress.json.damaged").sees("Scenarios");
    assert_eq!(read(data.path().join("progress.json.damaged")), damaged);
    let kept = parsed(&read(data.path().join("progress.json")));
    assert_eq!(kept["scenarios"], parsed(VERSION_2)["scenarios"]);
}
