//! Progress and attempts with two podlabs on one data folder, and on a disk that refuses them.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use podlab_cli::attempt_folder::AttemptFolder;
use podlab_cli::play::Options;
use podlab_cli::progress_file::ProgressFile;
use podlab_session::{Progress, ProgressStore};
use podlab_tui::TerminalApp;
use podlab_tui::theme::Theme;

use super::{LESSON, folder_with, names, read};
use crate::harness::{assert_shows, keys_in, new_app, press};

const SOLVE: &str = "'create configmap flag' enter wait:1s";

fn at_home(data: &Path) -> TerminalApp {
    let progress = Some(data.join("progress.json"));
    let options =
        Options { seed: 1, speed: 1_000, language: None, progress, theme: Theme::detect(|_| None) };
    let mut app = new_app(None, options).unwrap();
    app.keep_attempts_in(Box::new(AttemptFolder::new(data.join("attempts"))));
    app
}

fn play(app: &mut TerminalApp, name: &str) {
    let lesson = podlab_scenario::load::load(
        "flag.yaml",
        &LESSON.replace("name: flag", &format!("name: {name}")),
    );
    app.play(Arc::new(lesson.unwrap())).unwrap();
    app.finish_loading();
    app.follow_session();
}

fn is_solved(data: &Path, name: &str) -> bool {
    let progress = ProgressFile(data.join("progress.json")).load().unwrap();
    progress.scenarios.get(name).is_some_and(|record| record.is_solved)
}

#[test]
fn a_second_podlab_keeps_what_the_first_has_solved_and_what_a_newer_one_has_written() {
    let data = folder_with(LESSON);
    let file = data.path().join("progress.json");
    fs::write(&file, r#"{"streak": 7, "scenarios": {"flag": {"stars": 3}}}"#).unwrap();
    let mut waiting = at_home(data.path());

    let mut solving = at_home(data.path());
    play(&mut solving, "flag");
    press(&mut solving, SOLVE);
    play(&mut waiting, "other");

    assert!(is_solved(data.path(), "flag") && waiting.lesson_list().is_solved("flag"));
    assert!(
        read(&file).contains("\"streak\": 7") && read(&file).contains("\"stars\": 3"),
        "{}",
        read(&file)
    );
}

#[test]
fn podlabs_that_save_at_the_same_time_lose_nothing() {
    let data = folder_with(LESSON);
    let file = ProgressFile(data.path().join("progress.json"));
    std::thread::scope(|scope| {
        for number in 0..12 {
            let mut progress = Progress::default();
            progress.record(&format!("lesson-{number}"), 1, true, 0, 1);
            let file = &file;
            scope.spawn(move || file.save(&progress).unwrap());
        }
    });
    assert_eq!(file.load().unwrap().scenarios.len(), 12);
}

#[test]
fn damaged_progress_is_kept_aside_and_the_app_opens() {
    let data = folder_with(LESSON);
    let damages: [(&[u8], _); 3] = [
        (b"", "progress.json.damaged"),
        (b"{\"scenarios\": {\"fl", "progress.json-2.damaged"),
        (b"{\"last\": \"\xe5\x8f", "progress.json-3.damaged"),
    ];
    for (damaged, aside) in damages {
        fs::write(data.path().join("progress.json"), damaged).unwrap();
        assert_shows(&mut at_home(data.path()), "", "was damaged");
        assert_eq!(fs::read(data.path().join(aside)).unwrap(), damaged);
    }

    let mut app = at_home(data.path());
    play(&mut app, "flag");
    press(&mut app, SOLVE);
    assert!(is_solved(data.path(), "flag"));
}

#[test]
fn progress_that_cannot_be_read_is_shown_as_not_saved_until_it_can_be() {
    let data = folder_with(LESSON);
    let file = data.path().join("progress.json");
    fs::create_dir(&file).unwrap();
    let mut app = at_home(data.path());
    play(&mut app, "flag");
    assert_shows(&mut app, SOLVE, "not saved");
    assert!(!press(&mut app, "ctrl-q").contains("are saved"));

    fs::remove_dir(&file).unwrap();
    assert!(!press(&mut app, "esc wait:2s").contains("not saved"));
    assert!(is_solved(data.path(), "flag"));
}

/// A file that is damaged meanwhile refuses the progress as a full disk does.
#[test]
fn progress_that_could_not_be_saved_is_saved_when_it_can_be_and_at_the_end() {
    let paused = |app: &mut TerminalApp| _ = press(app, "? space wait:1s");
    for later in [paused, |app: &mut TerminalApp| app.close_attempt()] {
        let data = folder_with(LESSON);
        let file = data.path().join("progress.json");
        let mut app = at_home(data.path());
        play(&mut app, "flag");

        fs::write(&file, "{damaged").unwrap();
        assert_shows(&mut app, SOLVE, "Your progress cannot be saved");
        assert_eq!(read(&file), "{damaged");

        fs::remove_file(&file).unwrap();
        later(&mut app);
        assert!(is_solved(data.path(), "flag"));
    }
}

#[test]
fn opening_the_lesson_that_another_podlab_plays_gives_a_copy() {
    let data = folder_with(LESSON);
    let attempts = data.path().join("attempts");
    let mut first = at_home(data.path());
    play(&mut first, "flag");
    press(&mut first, "'get before' enter wait:1s");

    let mut second = at_home(data.path());
    play(&mut second, "flag");
    assert_shows(&mut second, "", "Another podlab is playing this attempt");
    press(&mut first, "'get after' enter wait:1s");
    press(&mut second, "'get copied' enter wait:1s");

    assert_eq!(names(&attempts), ["flag-1.jsonl", "flag-2.jsonl"]);
    assert!(keys_in(&read(attempts.join("flag-1.jsonl"))).contains("get after"));
    assert!(keys_in(&read(attempts.join("flag-2.jsonl"))).contains("get before\rget copied"));
}
