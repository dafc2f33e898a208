//! After a bug of podlab the lesson opens again, and the bug can be reported.

use std::fs;
use std::path::Path;

use super::{LESSON, folder_with, names, read};
use crate::harness::{Terminal, podlab, slow};

const PANICS: &str = "get podlab-test-panic";

/// An attempt as the first release leaves it: without any note. The commands come a second apart.
fn write_attempt(folder: &Path, lesson: &str, commands: &[&str], end_seconds: u64) {
    let scenario = podlab_scenario::load::load("flag.yaml", lesson).unwrap();
    let mut text = podlab_session::attempt::Header::new(&scenario, 1).line();
    for (command, number) in commands.iter().zip(1_u64..) {
        let input =
            serde_json::json!({"atTerminal": {"invocation": number, "line": command, "files": {}}});
        text += &format!("{}\n", serde_json::json!({"at": number * 1_000_000, "input": input}));
    }
    text += &format!("{{\"at\":{}}}\n", end_seconds * 1_000_000);

    fs::create_dir(folder.join("attempts")).unwrap();
    fs::write(folder.join("attempts/flag-1.jsonl"), text).unwrap();
}

fn assert_report_shows_the_bug(folder: &Path) {
    assert_eq!(podlab(folder, "report").0, 0);
    Terminal::start(folder, "replay podlab-report.jsonl").sees("a panic for the tests").ends();
}

#[slow]
#[test]
#[cfg(debug_assertions)]
fn a_command_that_panics_is_reported_and_the_lesson_goes_on_before_it() {
    let folder = folder_with(LESSON);
    let mut terminal = Terminal::start(folder.path(), "play flag.yaml");
    // While time is paused the command runs before it is saved.
    terminal
        .sees("ctrl-q")
        .types("\x1d \x1dcreate configmap kept\r")
        .sees("kept created")
        .types(&format!("{PANICS}\r"));
    terminal.sees("This is a bug in podlab").sees("you open flag").sees("podlab report").ends();
    assert!(terminal.is_restored());

    let mut terminal = Terminal::start(folder.path(), "play flag.yaml");
    terminal.sees("A bug in podlab ended this attempt").sees("just before");
    terminal.types("get configmap kept -o name\r").sees("configmap/kept  ");
    assert!(!terminal.screen().contains(PANICS), "{}", terminal.screen());
    drop(terminal);

    assert_report_shows_the_bug(folder.path());
}

#[slow]
#[test]
#[cfg(debug_assertions)]
fn an_attempt_of_the_first_release_that_panics_opens_at_the_second_try_in_the_plain_mode() {
    let folder = folder_with(LESSON);
    write_attempt(folder.path(), LESSON, &["create configmap kept", PANICS, "get pods"], 4);
    let attempt = read(folder.path().join("attempts/flag-1.jsonl"));
    Terminal::start(folder.path(), "play --plain flag.yaml").sees("you open flag").ends();

    let mut terminal = Terminal::start(folder.path(), "play --plain flag.yaml");
    terminal.sees("You are back at 0:02").sees("kept created").types("quit\r").ends();
    assert_eq!(read(folder.path().join("attempts/flag-1.jsonl")), attempt);
}

#[slow]
#[test]
#[cfg(debug_assertions)]
fn a_panic_that_comes_again_goes_back_further_each_time() {
    let lesson = format!("{LESSON}  timeline: [{{at: 5s, run: [kubectl {PANICS}]}}]\n");
    let folder = folder_with(&lesson);
    write_attempt(
        folder.path(),
        &lesson,
        &["get pods", "get nodes", "get secrets", "get services"],
        4,
    );
    let play_on = |greeting: &str| {
        let mut terminal = Terminal::start(folder.path(), "play --plain flag.yaml");
        terminal.sees(greeting).types("wait 10s\r").sees("This is a bug in podlab").ends();
    };

    play_on("kubernetes");
    // The panic came later than anything that was saved.
    assert_report_shows_the_bug(folder.path());
    play_on("You are back at 0:04, paused just before");
    play_on("You are back at 0:02, paused just before");
    play_on("You are back at 0:01, paused just before");
    Terminal::start(folder.path(), "play --plain flag.yaml")
        .sees("You are back at 0:00, paused shortly before");
}

#[slow]
#[test]
fn a_replay_that_dies_without_a_word_is_tried_once_more_and_then_cut() {
    let folder = folder_with(LESSON);
    write_attempt(folder.path(), LESSON, &["create configmap kept", "get nodes"], 10_000_000);

    // Each is killed, as by the kernel when memory runs out. The first time the user may have done
    // that.
    for _ in 0..2 {
        Terminal::start(folder.path(), "play flag.yaml").sees("Replaying the attempt");
    }

    Terminal::start(folder.path(), "play flag.yaml").sees("You are back at 0:02, paused");
    assert_eq!(names(&folder.path().join("attempts")), ["flag-1.jsonl", "flag-2.jsonl"]);
}

#[test]
#[cfg(debug_assertions)]
fn a_command_without_an_attempt_says_whose_bug_it_is() {
    let folder = folder_with(LESSON);
    let (code, output) = podlab(folder.path(), &format!("kubectl --in flag.yaml -- {PANICS}"));
    assert_ne!(code, 0);
    assert!(
        output.contains("a panic for the tests") && output.contains("This is a bug in podlab"),
        "{output}"
    );
}
