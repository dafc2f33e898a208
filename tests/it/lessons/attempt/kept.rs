//! Attempts on disk: the learner goes on where they were, whatever ended the app.

use std::cell::Cell;
use std::fs;
use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;

use podlab_cli::attempt_folder::AttemptFolder;
use podlab_engine::{Seed, Sort};
use podlab_scenario::load::load;
use podlab_session::attempt::{AttemptStore, Summary};
use podlab_tui::TerminalApp;

use super::{SAMPLE, replay};
use crate::harness::{Terminal, assert_shows, at_home, keys_in, podlab, press, slow, sweep};

pub(super) fn started(folder: &Path) -> TerminalApp {
    let mut app = at_home();
    app.keep_attempts_in(Box::new(AttemptFolder::new(folder.to_owned())));
    app
}

fn names(folder: &Path) -> Vec<String> {
    let mut names: Vec<_> = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().display().to_string())
        .collect();
    names.stable_sort();
    names
}

#[slow]
#[test]
fn home_offers_to_go_on_and_starting_over_loses_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let keys = "3 enter wait:1s 'create configmap kept' enter wait:20s 'create configmap undone' enter wait:1s ? { r space wait:1s";
    press(&mut started(folder.path()), keys);

    let mut app = started(folder.path());
    assert_shows(&mut app, "3", "Resume at step 1/6");
    assert_shows(&mut app, "enter", "Replaying the attempt");
    assert_shows(&mut app, "wait:100ms", "You are back at 0:21.");
    let screen = press(&mut app, "'get configmaps -o name' enter wait:1s");
    assert!(screen.contains("configmap/kept\n") && !screen.contains("undone"), "{screen}");
    assert_shows(&mut app, "? q down enter", "Resume at step 1/6");
    assert_shows(&mut app, "R 'get configmap kept' enter wait:1s", "NotFound");
    assert_eq!(names(folder.path()), ["first-pod-2.jsonl", "first-pod-3.jsonl"]);
}

#[slow]
#[test]
fn a_lab_that_was_left_broken_still_has_the_problem_and_the_repair() {
    let folder = tempfile::tempdir().unwrap();
    let mut app = started(folder.path());
    press(&mut app, "x 4 wait:15s");
    app.close_attempt();

    let mut app = started(folder.path());
    assert_shows(&mut app, "x wait:500ms", "The Pod is Pending");
    assert_shows(&mut app, "", "0 restore CPU request");
    assert_shows(&mut app, "0 wait:15s", "Everything is healthy");
}

#[test]
fn two_apps_in_one_lesson_keep_an_attempt_each_and_a_damaged_one_is_left_alone() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("first-pod-1.jsonl"), "{damaged\n").unwrap();
    let mut first = started(folder.path());
    assert_shows(&mut first, "3 enter", "the saved attempt cannot be read");
    press(&mut started(folder.path()), "3 enter 'get second' enter ? q down enter");
    press(&mut first, "'get first' enter ? : 'home' enter");
    let texts: Vec<_> = names(folder.path())
        .iter()
        .map(|name| fs::read_to_string(folder.path().join(name)).unwrap())
        .collect();
    assert!(
        texts[0] == "{damaged\n"
            && keys_in(&texts[1]).contains("get second")
            && keys_in(&texts[2]).contains("get first")
    );
}

fn latest_keys(folder: &Path, lesson: &str) -> String {
    keys_in(&AttemptFolder::new(folder.to_owned()).latest(lesson).unwrap().unwrap())
}

#[test]
fn a_look_from_a_second_window_leaves_nothing_behind() {
    let folder = tempfile::tempdir().unwrap();
    let mut first = started(folder.path());
    press(&mut first, "3 enter 'echo before' enter");

    let mut second = started(folder.path());
    assert_shows(&mut second, "3 enter wait:100ms", "This is a copy");
    press(&mut first, "'echo after' enter");
    first.close_attempt();
    press(&mut second, "wait:2s");
    second.close_attempt();

    assert_eq!(names(folder.path()), ["first-pod-1.jsonl"]);
    assert_eq!(latest_keys(folder.path(), "first-pod"), "echo before\recho after\r");
}

#[test]
fn the_window_that_was_worked_in_last_has_the_latest_attempt() {
    let folder = tempfile::tempdir().unwrap();
    let latest = || latest_keys(folder.path(), "first-pod");
    let mut first = started(folder.path());
    press(&mut first, "3 enter 'echo both' enter wait:1s");
    let mut second = started(folder.path());

    press(&mut second, "3 enter wait:100ms 'echo second' enter wait:1s");
    press(&mut first, "wait:1s");
    assert_eq!(latest(), "echo both\recho second\r");

    press(&mut first, "'echo first' enter wait:1s");
    assert_eq!(latest(), "echo both\recho first\r");

    // A rewind is work too, and closing is not.
    press(&mut second, "? { r");
    first.close_attempt();
    assert_eq!((latest().as_str(), names(folder.path()).len()), ("echo both\r", 2));
}

#[test]
fn a_file_that_was_edited_resumes_its_attempt_and_starts_over_with_the_new_text() {
    let folder = tempfile::tempdir().unwrap();
    let playing = |greeting: &str| {
        let text = include_str!("../../classroom/lesson.yaml").replace("Welcome", greeting);
        let mut app = started(folder.path());
        app.play(Arc::new(load("lesson.yaml", &text).unwrap())).unwrap();
        app.finish_loading();
        app
    };

    // An attempt in which nothing was done has nothing to lose.
    assert_shows(&mut playing("Draft"), "wait:1s", "Draft.");
    assert_shows(&mut playing("Hello"), "down enter", "Hello.");

    let mut app = playing("Howdy");
    let screen = press(&mut app, "");
    assert!(screen.contains("Hello.") && screen.contains("lesson was updated"), "{screen}");
    assert_shows(&mut app, "? : 'restart' enter", "Howdy.");
}

#[slow]
#[test]
fn another_seed_begins_a_new_attempt_and_says_so() {
    let folder = tempfile::tempdir().unwrap();
    Terminal::start(folder.path(), "play first-pod --seed 7")
        .sees("ctrl-q")
        .types("create configmap one\r")
        .sees("one created");

    Terminal::start(folder.path(), "play first-pod").sees("uses seed 7");
    assert_eq!(names(&folder.path().join("attempts")).len(), 2);
}

/// While it is full, it takes the first half of what is appended.
struct Disk(AttemptFolder, Rc<Cell<bool>>);

impl AttemptStore for Disk {
    fn lessons(&self) -> Vec<String> {
        self.0.lessons()
    }

    fn latest(&self, lesson: &str) -> Result<Option<String>, String> {
        self.0.latest(lesson)
    }

    fn begin(&mut self, lesson: &str, is_continued: bool) {
        self.0.begin(lesson, is_continued);
    }

    fn replace(&mut self, text: &str) -> Result<(), String> {
        if self.1.get() { Err("No space left".to_owned()) } else { self.0.replace(text) }
    }

    fn append(&mut self, lines: &str) -> Result<(), String> {
        if self.1.get() {
            self.0.append(&lines[..lines.len() / 2]).and(Err("No space left".to_owned()))
        } else {
            self.0.append(lines)
        }
    }
}

#[test]
fn a_full_disk_is_told_keeps_what_was_there_and_catches_up() {
    let folder = tempfile::tempdir().unwrap();
    let is_full = Rc::new(Cell::new(false));
    let mut app = at_home();
    let store = || AttemptFolder::new(folder.path().to_owned());
    let commands =
        || replay(&store().latest("first-pod").unwrap().unwrap()).learner_actions().count();
    app.keep_attempts_in(Box::new(Disk(store(), Rc::clone(&is_full))));
    press(&mut app, "3 enter 'get pods' enter wait:1s");
    is_full.set(true);
    assert_shows(&mut app, "'get nodes' enter wait:1s", "cannot be saved right now");
    assert_shows(&mut app, "? q down enter", "This attempt is not saved");
    assert_shows(&mut app, "wait:30s", "Your work is not saved");
    assert_eq!(commands(), 1);
    is_full.set(false);
    assert!(!press(&mut app, "esc wait:1s").contains("not saved"));
    assert_eq!(commands(), 2);
}

fn assert_survives_kills(count: usize) {
    let folder = tempfile::tempdir().unwrap();
    let mut random = Seed(18).stream("kills");
    let clock = regex::Regex::new(r"(\d+):(\d\d) 1.").unwrap();
    let millis = |screen: &str| {
        let [minutes, seconds] =
            clock.captures(screen).unwrap().extract().1.map(|it| it.parse::<u64>().unwrap());
        (minutes * 60 + seconds) * 1_000
    };
    for round in 0..count {
        let mut terminal = Terminal::start(folder.path(), "play pending-cpu");
        terminal.sees(if round == 0 { "ctrl-q" } else { "You are back at" });
        terminal
            .types(&format!("create configmap round-{round}\r"))
            .sees(&format!("round-{round} created"));
        (0..random.below(8)).for_each(|_| assert!(terminal.read()));
        let seen = millis(&terminal.screen());
        drop(terminal);
        let text = AttemptFolder::new(folder.path().join("attempts"))
            .latest("pending-cpu")
            .unwrap()
            .unwrap();
        let kept = Summary::of(&text).unwrap().at.as_millis();
        assert!(kept + 1_000 >= seen, "round {round}: {seen} ms were seen, {kept} ms are kept");
        assert_eq!(keys_in(&text).matches("create configmap round-").count(), round + 1);
    }
}

#[slow]
#[test]
#[cfg(unix)]
fn after_kill_9_at_most_a_second_is_lost() {
    assert_survives_kills(sweep(2, 4));
}

#[test]
#[cfg(unix)]
#[ignore = "takes two minutes"]
fn after_fifty_kills_too() {
    assert_survives_kills(50);
}

#[slow]
#[test]
#[cfg(unix)]
fn own_lessons_are_at_home_and_a_report_replays_without_their_path() {
    let folder = tempfile::tempdir().unwrap();
    let lesson = include_str!("../../../../scenarios/pending-cpu.yaml")
        .replace("Pending on idle nodes", "Our own");
    for (path, text) in [
        ("private/secret-project.yaml", lesson.replace("name: pending-cpu", "name: ../ours")),
        ("private/manifest.yaml", "kind: Pod".to_owned()),
        ("lessons/broken.yaml", "apiVersion: podlab.dev/v1\nkind: Scenario\nspek: {}".to_owned()),
        ("old/sample.jsonl", SAMPLE.to_owned()),
    ] {
        fs::create_dir_all(folder.path().join(path).parent().unwrap()).unwrap();
        fs::write(folder.path().join(path), text).unwrap();
    }
    let mut terminal = Terminal::start(folder.path(), "private");
    terminal
        .sees("Your lessons")
        .sees("be loaded: 1.")
        .sees("broken.yaml:")
        .types("\r")
        .sees("ctrl-q");
    terminal.types("create configmap oops\r").sees("oops created");
    drop(terminal);
    assert_eq!(names(&folder.path().join("attempts")), ["%2E%2E%2Fours-1.jsonl"]);

    assert_eq!(podlab(folder.path(), "report").0, 0);
    let report = fs::read_to_string(folder.path().join("podlab-report.jsonl")).unwrap();
    assert!(!report.contains("secret-project") && !report.contains("private"));
    Terminal::start(folder.path(), "replay podlab-report.jsonl")
        .sees("This replay is")
        .sees("create configmap oops");
    Terminal::start(folder.path(), "replay old/sample.jsonl --at 2s")
        .sees("This replay is")
        .sees("0:02");
    assert!(
        podlab(folder.path(), "replay old/sample.jsonl --at 2h")
            .1
            .contains("after the end of the attempt")
    );
    assert_eq!(names(&folder.path().join("attempts")).len(), 1);
}
