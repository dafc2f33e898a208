//! An exam with hosts and a question, by mouse and at any size.

use std::sync::Arc;

use podlab_app::command::Command;
use podlab_scenario::{Language, load};
use podlab_test_macros::slow;

use super::learner::Learner;
use super::mouse::{assert_shows, click, screen};
use super::{LARGE, SCREENS, SMALL, app, frame, plain};
use crate::TerminalApp;

fn in_exam(language: Language) -> TerminalApp {
    let exam = load("hosts.yaml", include_str!("../../../../tests/it/lessons/attempt/hosts.yaml"))
        .unwrap();
    let mut app = app(language, plain());
    app.open(Arc::new(exam)).unwrap();
    app
}

#[test]
fn hosts_are_entered_and_questions_answered_with_the_mouse_alone() {
    let mut app = in_exam(Language::English);
    click(&mut app, "ssh one", 1);
    frame(&mut app, "wait:1s", LARGE);
    assert_shows(&mut app, "one ~ $");

    click(&mut app, "next]", 1);
    click(&mut app, "You are still on one", 1);
    frame(&mut app, "wait:1s", LARGE);
    assert_shows(&mut app, "Connection to one closed.");

    click(&mut app, "next]", 1);
    click(&mut app, "In the kubelet", 1);
    click(&mut app, "In etcd", 1);
    click(&mut app, "[F flag]", 1);
    assert_shows(&mut app, "● In etcd");
    assert!(!screen(&mut app).contains("● In the kubelet"));

    click(&mut app, " 1  2  3⚑", 1);
    assert_shows(&mut app, "Create the ConfigMap");
}

#[slow]
#[test]
fn no_screen_breaks_on_the_base_host_or_in_a_tiny_window() {
    for (_, keys) in SCREENS {
        let mut app = in_exam(Language::TraditionalChinese);
        frame(&mut app, &format!("? H enter {keys}"), LARGE);
    }

    let mut app = in_exam(Language::TraditionalChinese);
    for keys in ["", "right right", "? H enter"] {
        for size in [(20, 8), (34, 9), (7, 2)] {
            frame(&mut app, keys, size);
        }
    }
}

#[test]
fn the_clock_starts_only_when_the_start_screen_is_accepted() {
    let exam = Arc::clone(in_exam(Language::English).session().unwrap().scenario());
    let mut learner = Learner::with(app(Language::English, plain()), SMALL);

    for (key, starts) in [("esc", false), ("enter", true)] {
        learner.app.update(Command::play(Arc::clone(&exam)));
        let screen = learner.screen();
        assert!(screen.contains("Start the clock") && learner.app.session().is_none(), "{screen}");

        learner.press(key);
        assert_eq!(learner.app.session().is_some(), starts);
    }
}

#[test]
fn the_reference_is_searched_beside_the_task_and_above_a_tall_shell() {
    for size in [SMALL, LARGE] {
        let mut learner = Learner::with(in_exam(Language::English), size);
        learner.press("enter wait:1s 'docs' enter");
        let found = learner.press("'configma'");
        assert!(found.contains("Press enter to open configmap"), "{found}");

        learner.press("enter");
        let panes = learner.panes();
        assert!(panes.story.contains("Create the ConfigMap"), "{}", panes.screen);
        assert!(panes.side.contains("DOCS ConfigMap"), "{}", panes.screen);
        assert!(learner.app.ui().layout().shell.height >= size.1 * 2 / 5);
    }
}
