//! An exam with hosts and a question, by mouse and at any size.

use std::sync::Arc;

use podlab_scenario::{Language, load};

use super::mouse::{assert_shows, click, screen};
use super::{LARGE, SCREENS, app, frame, plain};
use crate::app::App;

fn in_exam(language: Language) -> App {
    let exam = load("hosts.yaml", include_str!("../../../../tests/it/attempt/hosts.yaml")).unwrap();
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

#[test]
fn no_screen_breaks_on_the_base_host_or_in_a_tiny_window() {
    for (_, keys) in SCREENS {
        let mut app = in_exam(Language::TraditionalChinese);
        frame(&mut app, &format!("H enter {keys}"), LARGE);
    }

    let mut app = in_exam(Language::TraditionalChinese);
    for keys in ["", "right right", "H enter"] {
        for size in [(20, 8), (34, 9), (7, 2)] {
            frame(&mut app, keys, size);
        }
    }
}
