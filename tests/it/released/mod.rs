//! What released versions of podlab wrote opens whole. The files in `d709d36/` were written by that
//! commit and never change.

mod machine;
mod paths;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;

use podlab::session::Progress;
use podlab::session::attempt::{Attempt, scenario_hash};

use crate::classroom::server::Server;
use crate::harness::{Terminal, podlab, program};

fn sample(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it/released/d709d36").join(name)
}

fn read(name: &str) -> String {
    fs::read_to_string(sample(name)).unwrap()
}

/// Without the notes, which tell of lessons that were reworded since.
fn grades(lines: &str) -> Vec<Value> {
    let mut grades: Vec<Value> =
        lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    for grade in &mut grades {
        grade["notes"].take();
    }
    grades
}

/// The rows of a CSV without the last two columns: notes and file.
fn results(csv: &str) -> Vec<&str> {
    let rows = csv.trim_start_matches('\u{feff}').split_terminator(".jsonl\n");
    rows.map(|row| without_last_cell(without_last_cell(row))).collect()
}

/// A cell with a comma in it is quoted.
fn without_last_cell(row: &str) -> &str {
    let separator = if row.ends_with('"') { ",\"" } else { "," };
    row.rsplit_once(separator).unwrap().0
}

#[test]
fn twelve_attempts_are_graded_as_they_were() {
    let (code, printed) = podlab(&sample(""), "grade attempts -o json --timeout 10m");

    assert_eq!(code, 0, "{printed}");
    assert_eq!(grades(&printed).len(), 12);
    for (now, then) in grades(&printed).iter().zip(grades(&read("grades.jsonl"))) {
        assert_eq!(*now, then);
    }
}

#[test]
fn every_input_of_the_attempts_is_read() {
    let inputs = |text: &str| -> Vec<Value> {
        let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        lines.filter(|line| line.get("input").is_some() || line.get("files").is_some()).collect()
    };

    let mut all = String::new();
    for entry in fs::read_dir(sample("attempts")).unwrap() {
        let text = fs::read_to_string(entry.unwrap().path()).unwrap();
        assert_eq!(inputs(&Attempt::parse("sample", &text).unwrap().lines()), inputs(&text));
        all += &text;
    }

    for kind in [
        "\"edited\"",
        "\"typed\"",
        "\"fault\"",
        "\"interrupt\"",
        "exec -it",
        "\"ssh node-1\"",
        "hand in",
    ] {
        assert!(all.contains(kind), "no sample has {kind}");
    }
}

#[test]
fn progress_opens_whole_and_a_lesson_goes_on() {
    let stored: Value = serde_json::from_str(&read("progress.json")).unwrap();
    let progress = Progress::from_json(&read("progress.json")).unwrap();
    assert_eq!(serde_json::to_value(&progress).unwrap(), stored);

    let data = tempfile::tempdir().unwrap();
    fs::create_dir(data.path().join("attempts")).unwrap();
    for name in ["progress.json", "attempts/hello-pod-1.jsonl"] {
        fs::copy(sample(name), data.path().join(name)).unwrap();
    }
    Terminal::start(data.path(), "play hello-pod").sees("You are back at 0:28");

    let kept = Progress::from_json(&fs::read_to_string(data.path().join("progress.json")).unwrap())
        .unwrap();
    assert_eq!(kept.scenarios["quorum"], progress.scenarios["quorum"]);
}

#[test]
fn a_class_goes_on_with_its_results_and_its_seats() {
    let data = tempfile::tempdir().unwrap();
    fs::copy(sample("classroom.db"), data.path().join("classroom.db")).unwrap();

    let server = Server::start(data.path(), &[]);
    assert_eq!(server.printed("Code"), "786T3Q");
    assert_eq!(
        results(&server.page("Results", "results.csv")),
        results(&read("class-results.csv"))
    );

    // A device keeps a seat under the address and the code of its class.
    let name = scenario_hash(&format!("{} 786T3Q", server.printed("Address")));
    fs::create_dir(data.path().join("classes")).unwrap();
    fs::copy(sample("seat.json"), data.path().join(format!("classes/{}.json", &name[..16])))
        .unwrap();
    fs::write(data.path().join("typed"), "get pod hello -o name\n").unwrap();

    let output = Command::new(program())
        .args([
            "join",
            server.printed("Address"),
            "786T3Q",
            "--plain",
            "--fingerprint",
            server.printed("Certificate"),
        ])
        .env("PODLAB_DATA", data.path())
        .stdin(Stdio::from(fs::File::open(data.path().join("typed")).unwrap()))
        .output()
        .unwrap();
    assert!(String::from_utf8_lossy(&output.stdout).contains("pod/hello\n"), "{output:?}");
}
