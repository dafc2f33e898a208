//! Home: its running cluster, and the search.

use podlab_app::Start;
use podlab_app::locale::Locale;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::preferences::Motion;
use podlab_scenario::{Language, catalog};
use podlab_test_macros::slow;

use super::mouse::{assert_shows, click, place, screen, send};
use super::{LARGE, frame, plain};
use crate::app::TerminalApp;
use crate::event::{Event, MouseAction};

fn home() -> TerminalApp {
    let lessons = ["hello-pod", "rollout-undo", "pending-cpu", "quorum"];
    let lessons = lessons.map(|name| catalog::find(name).unwrap().unwrap());
    let list = LessonList::open(lessons.to_vec(), None).unwrap();
    TerminalApp::new(list, plain(), Locale::new(Language::English), Start { seed: 1, speed: 1_000 })
}

/// Lets time pass until the text is there, for at most half a minute.
#[track_caller]
fn watch_for(app: &mut TerminalApp, expected: &str) {
    for _ in 0..150 {
        if screen(app).contains(expected) {
            return;
        }
        frame(app, "wait:200ms", LARGE);
    }
    assert_shows(app, expected);
}

#[test]
fn the_first_frame_does_not_wait_for_the_cluster() {
    let mut app = home();
    assert!(!screen(&mut app).contains("node-2"));

    frame(&mut app, "wait:100ms", LARGE);
    assert_shows(&mut app, "node-2");
}

#[slow]
#[test]
fn a_node_fails_requests_are_lost_a_pod_moves_and_it_all_begins_again() {
    let mut app = home();
    for expected in [
        "Three Pods serve",
        "node-2 loses power",
        "no answer",
        "Kubernetes waits 50s",
        "A new Pod starts",
        "Rewind: it never happened",
        "Three Pods serve",
    ] {
        watch_for(&mut app, expected);
    }
    assert!(!screen(&mut app).contains("no answer"));
}

#[slow]
#[test]
fn pointing_at_a_lesson_shows_its_cluster_and_a_click_opens_it() {
    let mut app = home();
    frame(&mut app, "3", LARGE);
    let lesson = place(&mut app, "Rolling back a failed rollout");
    send(&mut app, MouseAction::Move, lesson);
    watch_for(&mut app, "initial cluster");
    watch_for(&mut app, "shop");

    click(&mut app, "○ Rolling back a failed rollout", 1);
    assert_eq!(app.session().unwrap().scenario().name(), "rollout-undo");
}

#[test]
fn the_cluster_rests_when_nobody_looks() {
    let mut app = home();
    frame(&mut app, "wait:1s", LARGE);
    assert!(app.needs_ticks());

    app.on(Event::Focus(false));
    assert!(!app.needs_ticks());
    app.on(Event::Focus(true));
    assert!(app.needs_ticks());

    app.tick(180_000_000);
    assert!(!app.needs_ticks());
    frame(&mut app, "l", LARGE);
    assert!(app.needs_ticks());
}

#[test]
fn with_reduced_motion_the_cluster_is_a_still_picture() {
    let mut app = home();
    app.set_motion(Motion::Reduced);
    frame(&mut app, "wait:1s", LARGE);
    let still = screen(&mut app);
    assert!(still.contains("node-2"), "{still}");

    frame(&mut app, "wait:10s", LARGE);
    assert_eq!(screen(&mut app), still);
    assert!(!app.needs_ticks());
}

#[test]
fn a_search_finds_lessons_by_their_words() {
    let mut app = home();
    frame(&mut app, "/ 'QUORUM' enter", LARGE);
    assert!(!screen(&mut app).contains("Restart policies"));

    frame(&mut app, "esc", LARGE);
    assert_shows(&mut app, "Restart policies");

    frame(&mut app, "/ 'no such words' enter enter", LARGE);
    assert!(app.session().is_none());

    frame(&mut app, "esc / 'idle pending' enter enter", LARGE);
    assert_eq!(app.session().unwrap().scenario().name(), "pending-cpu");
}

#[test]
fn chapters_and_extras_unfold_and_nothing_is_locked() {
    let list = LessonList::built_in(None).unwrap();
    let mut app = TerminalApp::new(
        list,
        plain(),
        Locale::new(Language::English),
        Start { seed: 1, speed: 1_000 },
    );
    frame(&mut app, "3", LARGE);
    assert_shows(&mut app, "NEXT  Build a shop, lesson 1 of 8");

    frame(&mut app, "left down down enter", LARGE);
    assert!(!screen(&mut app).contains("○ Run your first Pod"));
    assert!(!screen(&mut app).contains("○ Pull secrets"));

    click(&mut app, "2 extra lessons", 1);
    click(&mut app, "○ Pull secrets", 1);
    assert_eq!(app.session().unwrap().scenario().name(), "image-pull");
}

#[slow]
#[test]
fn a_search_lists_the_lesson_that_teaches_a_word_first() {
    for (word, lesson) in
        [("service", "first-service"), ("taint", "taints"), ("pvc", "first-volume")]
    {
        let list = LessonList::built_in(None).unwrap();
        let mut app = TerminalApp::new(
            list,
            plain(),
            Locale::new(Language::English),
            Start { seed: 1, speed: 1_000 },
        );
        frame(&mut app, &format!("/ '{word}' enter enter"), LARGE);
        assert_eq!(app.session().unwrap().scenario().name(), lesson);
    }
}

#[slow]
#[test]
fn the_arrows_choose_a_result_while_the_search_is_typed() {
    let opened = ["enter enter", "down enter"].map(|keys| {
        let mut app = home();
        frame(&mut app, &format!("/ 'pod' {keys}"), LARGE);
        app.session().unwrap().scenario().name().to_owned()
    });
    assert_ne!(opened[0], opened[1]);
}
