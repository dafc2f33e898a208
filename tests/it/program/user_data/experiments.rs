//! A user's experiment in the app: its file, its edits, its progress and its Secrets.

use std::fs;
use std::path::Path;

use podlab_session::Progress;

use crate::harness::{Terminal, podlab, slow};

fn write_experiment(folder: &Path, name: &str, colour: &str) {
    let text = format!(
        "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: {name}}}
spec:
  cluster: {{nodes: 1}}
  duration: 6s
  timeline: [{{at: 1s, run: [echo x >> ~/log]}}]
  manifests: [{{apiVersion: v1, kind: ConfigMap, metadata: {{name: paint}}, data: {{colour: {colour}}}}}]
"
    );
    fs::write(folder.join("e.yaml"), text).unwrap();
}

fn play(folder: &Path) -> Terminal {
    let mut terminal = Terminal::start(folder, "play e.yaml");
    terminal.sees("Cluster");
    terminal
}

#[track_caller]
fn assert_colour(terminal: &mut Terminal, colour: &str) {
    terminal.types("kubectl get cm paint -o jsonpath='is {.data.colour}{\".\"}end'\r").sees(".end");
    assert!(terminal.screen().contains(&format!("is {colour}.")), "{}", terminal.screen());
}

fn quit(mut terminal: Terminal) {
    terminal.types("\x11\r").ends();
}

#[slow]
#[test]
fn a_changed_experiment_starts_from_its_file_and_offers_the_edits_made_in_the_app() {
    let folder = tempfile::tempdir().unwrap();
    write_experiment(folder.path(), "day", "red");
    let mut terminal = play(folder.path());
    terminal.types("edit-scenario\r").sees("GNU nano").types("\x18").sees("$ nano");
    terminal
        .types("sed -i s/red/green/ experiment.yaml; echo do''ne\r")
        .sees("done")
        .types("again\r");
    assert_colour(&mut terminal, "green");
    quit(terminal);

    write_experiment(folder.path(), "day", "blue");
    let mut terminal = play(folder.path());
    terminal.sees("restore");
    assert_colour(&mut terminal, "blue");
    terminal.types("restore\r").sees("You are back");
    assert_colour(&mut terminal, "green");
}

#[slow]
#[test]
fn an_experiment_shares_neither_progress_nor_attempts_with_the_lesson_of_its_name() {
    let folder = tempfile::tempdir().unwrap();
    write_experiment(folder.path(), "sigterm", "red");
    let mut terminal = play(folder.path());
    terminal.types("sleep 7; echo do''ne\r").sees("done");
    quit(terminal);

    let progress = fs::read_to_string(folder.path().join("progress.json")).unwrap();
    let records = Progress::from_json(&progress).unwrap().scenarios;
    assert!(!records.contains_key("sigterm"), "{progress}");
    assert!(records.values().any(|record| record.is_solved), "{progress}");

    Terminal::start(folder.path(), "play sigterm")
        .sees("$")
        .types("kubectl get cm paint\r")
        .sees("NotFound");
}

#[slow]
#[test]
fn running_again_keeps_the_users_files_but_not_those_of_the_timeline() {
    let folder = tempfile::tempdir().unwrap();
    write_experiment(folder.path(), "day", "red");
    let mut terminal = play(folder.path());

    terminal.types("sleep 2; mkdir notes; echo mine > notes/a; echo do''ne\r").sees("done");
    terminal.types("again\r").types("echo se''cond\r").sees("second").types("again\r");
    terminal.types("sleep 2; echo $(cat notes/a log) e''nd.\r").sees("end.");
    assert!(terminal.screen().contains("mine x end."), "{}", terminal.screen());
}

#[slow]
#[test]
fn no_way_of_saving_writes_a_secret_from_another_file() {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("app")).unwrap();
    let phrase = "it's a \"hush\" phrase ".repeat(9);
    for (name, text) in [
        ("app/.env", format!("PASSWORD=hunter2-x\nPIN=471\nLONG={}\n", "zzz".repeat(40))),
        ("app/kustomization.yaml", "secretGenerator: [{name: db, envs: [.env]}]".into()),
        ("key.yaml", format!("---\n{{apiVersion: v1, kind: Secret, metadata: {{name: key}}, stringData: {{a: {phrase:?}, b: \"hush\\nhush\\n\"}}}}")),
        ("e.yaml", "---\n{apiVersion: podlab.dev/v1, kind: Scenario, metadata: {name: day}, spec: {manifests: [app, key.yaml, {apiVersion: v1, kind: Secret, metadata: {name: own}, stringData: {word: written-here}}]}}".into()),
    ] {
        fs::write(folder.path().join(name), text).unwrap();
    }

    let mut terminal = play(folder.path());
    terminal.types("save\r").sees("day-1.yaml");
    terminal.types("edit-scenario\r").sees("GNU nano").types("\x18").sees("$ nano");
    terminal.types("echo '# mine' >> experiment.yaml; echo do''ne\r").sees("done").types("again\r");
    terminal.types("save experiment.yaml\r").sees("Saved experiment.yaml");
    quit(terminal);
    play(folder.path()).sees("You are back").types("save\r").sees("day-2.yaml");

    for name in ["day-1.yaml", "experiment.yaml", "day-2.yaml"] {
        let text = fs::read_to_string(folder.path().join(name)).unwrap();
        for value in ["hunter2", "aHVudGVyMi14", "NDcx", "enp6", "hush"] {
            assert!(!text.contains(value), "{value} in {name}:\n{text}");
        }
        assert!(text.contains("written-here") && text.contains("key.yaml"), "{text}");
        assert_eq!(text.contains("# mine"), name != "day-1.yaml");
        assert_eq!(podlab(folder.path(), &format!("run {name}")).0, 0, "{text}");
    }
}
