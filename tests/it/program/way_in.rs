//! The ways into the app: `podlab lab`, a bare `podlab play`, and the scenario files at home.

use std::fs;
use std::path::Path;

use crate::harness::{Terminal, podlab, slow};

const LESSON: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec: {title: Tea time, steps: [{say: The kettle is on.}]}
";

fn write(folder: &Path, file: &str, text: &str) {
    let path = folder.join(file);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

/// Runs the command until it has saved an attempt at the lab, and returns that attempt's seed.
#[track_caller]
fn seed_of_opened_lab(folder: &Path, line: &str) -> u64 {
    let mut terminal = Terminal::start(folder, line);
    terminal.sees("The lab").types("\x11").sees("Are you sure?").types("\r").ends();

    let attempt = fs::read_to_string(folder.join("attempts/lab-1.jsonl")).unwrap();
    let header: serde_json::Value = serde_json::from_str(attempt.lines().next().unwrap()).unwrap();
    header["seed"].as_u64().unwrap()
}

#[slow]
#[test]
fn lab_and_a_bare_play_open_the_lab_with_their_flags() {
    for (line, seed) in [("lab", 1), ("lab --seed 7", 7), ("play", 1), ("play --seed 8", 8)] {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(seed_of_opened_lab(folder.path(), line), seed, "{line}");
    }
}

#[slow]
#[test]
fn in_plain_mode_lab_is_play_lab_and_a_bare_play_still_lists_the_lessons() {
    let folder = tempfile::tempdir().unwrap();

    let (code, lab) = podlab(folder.path(), "lab --plain --lang zh-Hant");
    assert!(code == 0 && lab.contains("實驗室"), "{lab}");
    assert_eq!(podlab(folder.path(), "play lab --plain --lang zh-Hant"), (code, lab));

    let (code, list) = podlab(folder.path(), "play --plain");
    assert!(code == 0 && list.contains("Build a shop"), "{list}");
}

#[test]
fn bad_input_for_the_lab_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    for (line, message) in [
        ("lab", "the app needs a terminal"),
        ("play", "the app needs a terminal"),
        ("lab --speed 0", "between 0.1 and 1000"),
        ("lab pending", "`podlab play` takes the name of a scenario or a failure"),
    ] {
        let (code, output) = podlab(folder.path(), line);
        assert!(code == 2 && output.contains(message), "{line}: {output}");
    }
}

#[slow]
#[test]
fn a_folder_called_lab_keeps_its_meaning_if_it_has_lessons() {
    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), "lab/tea.yaml", LESSON);
    Terminal::start(folder.path(), "lab").sees("Your lessons").types("\r").sees("The kettle is on");
    assert_eq!(seed_of_opened_lab(folder.path(), "lab --seed 3"), 3);

    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), "lab/pod.yaml", "kind: Pod");
    assert_eq!(seed_of_opened_lab(folder.path(), "lab"), 1);
}

#[slow]
#[test]
fn home_opens_a_scenario_file_of_the_current_folder_as_it_is_now() {
    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), "tea.yaml", LESSON);
    write(folder.path(), "pod.yaml", "kind: Pod");

    let mut terminal = Terminal::at_home(folder.path(), 80, 24);
    terminal.sees("1 in this folder").types("2").sees("Tea time");

    write(folder.path(), "tea.yaml", &LESSON.replace("is on", "has boiled"));
    terminal.types("\r").sees("The kettle has boiled");
}

#[slow]
#[test]
fn the_cluster_beside_a_scenario_is_not_called_a_lesson() {
    let folder = tempfile::tempdir().unwrap();
    let mut terminal = Terminal::at_home(folder.path(), 120, 36);

    terminal.sees("Scenarios").types("2").sees("pending-pod").sees(" 2/2 ");
    assert!(!terminal.screen().contains("lesson"), "{}", terminal.screen());
}
