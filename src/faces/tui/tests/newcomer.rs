//! Tests of what beginners do: early keys, unsaved texts, paused time, suggested commands.

use std::sync::OnceLock;

use podlab_scenario::{Language, LessonAction, catalog};
use podlab_session::Session;
use podlab_test_macros::slow;

use super::{LARGE, SMALL, app, plain, pressed, sandbox};
use crate::TerminalApp;
use crate::event::Event;

pub(super) fn seen(keys: &str, size: (u16, u16)) -> String {
    pressed(&mut sandbox(plain(), Language::English), keys, size)
}

#[slow]
#[test]
fn a_hint_fits_the_cluster_although_time_was_paused_before_its_step() {
    let mut app = hello();
    pressed(&mut app, "'run hello --image=nginx:1.27' enter space wait:10s ? space esc", LARGE);
    let shown = pressed(&mut app, "1 enter enter 1 enter enter ? h", LARGE);
    assert!(shown.contains("The --restart flag sets the policy"), "{shown}");
}

#[slow]
#[test]
fn kubectl_can_be_typed_at_once() {
    let shown = seen("'kubectl get nodes' enter", LARGE);
    assert!(shown.contains(" kubectl get nodes") && shown.contains("ROLES"), "{shown}");
}

#[slow]
#[test]
fn a_command_runs_with_and_without_the_word_kubectl() {
    for line in ["kubectl get nodes", "k get nodes", "get nodes"] {
        let shown = seen(&format!("'{line}' enter"), LARGE);
        assert!(shown.contains("ROLES") && !shown.contains("kubectl kubectl"), "{shown}");
    }
}

#[slow]
#[test]
fn esc_does_not_throw_away_what_was_written() {
    let after = |keys: &str| seen(&format!("{keys} 'clear; cat note' enter"), LARGE);
    for saves in [
        "'nano note' enter 'hello' esc ctrl-s ctrl-x",
        "'nano note' enter 'hello' ctrl-] esc ctrl-x y enter",
        "'vi note' enter 'ihello' esc esc ':wq' enter",
    ] {
        let shown = after(saves);
        assert!(shown.contains("\n hello"), "{saves}\n{shown}");
    }
    for throws_away in
        ["'nano note' enter 'hello' ctrl-x n", "'vi note' enter 'ihello' esc ':q!' enter"]
    {
        let shown = after(throws_away);
        assert!(shown.contains("cat: note: No such file"), "{throws_away}\n{shown}");
    }
}

#[test]
fn whoever_types_while_time_stands_still_is_told_and_can_let_it_run() {
    let mut app = sandbox(plain(), Language::English);
    let shown = pressed(&mut app, "'get pods' enter", SMALL);
    assert!(shown.contains("Time is paused"), "{shown}");
    assert!(app.session().unwrap().pace().is_paused());
    pressed(&mut app, "space", SMALL);
    assert!(!app.session().unwrap().pace().is_paused());
}

#[slow]
#[test]
fn an_editor_and_a_watch_end_while_time_stands_still() {
    for (begins, ends, says) in [
        ("KUBE_EDITOR=nano kubectl edit deployment web", "ctrl-x", "Edit cancelled"),
        ("get pods -w", "ctrl-c", "Running"),
    ] {
        let shown = seen(&format!("'{begins}' enter {ends}"), LARGE);
        assert!(shown.contains(says) && !shown.contains("ctrl-c"), "{shown}");
    }
}

#[test]
fn pasted_lines_run_one_after_another() {
    let mut app = super::in_lesson_layout();
    pressed(&mut app, "", LARGE);
    app.on(Event::Paste("kubectl create namespace tea\nkubectl get namespace \\\n  tea\n".into()));
    let shown = pressed(&mut app, "enter", LARGE);
    assert!(shown.contains("namespace/tea created") && shown.contains("tea    Active"), "{shown}");
}

#[test]
fn the_inside_of_a_pod_is_one_key_away_from_the_story() {
    assert!(first_lesson("? i", LARGE).contains("Processes"));
}

#[test]
fn a_view_that_is_closed_leaves_the_lesson() {
    let shown = seen("? t esc", SMALL);
    assert!(shown.lines().next().unwrap().contains("[Cluster]"), "{shown}");
}

#[slow]
#[test]
fn pods_keep_their_names_as_long_as_there_is_room() {
    let named = |size| {
        let shown = pressed(
            &mut super::in_lesson_layout(),
            "'scale deployment web --replicas=18' enter ? , , , , esc",
            size,
        );
        shown.matches(" …").count()
    };
    assert_eq!(named(LARGE), 18);
    assert_eq!(named(SMALL), 0);
}

/// The first lesson at its first command, paused.
pub(super) fn hello() -> TerminalApp {
    let hello = || Session::open(catalog::find("hello-pod").unwrap().unwrap(), 1).unwrap();
    let mut session = HELLO.get_or_init(hello).clone();
    session.pace_mut().pause();
    (0..2).for_each(|_| session.perform(LessonAction::Advance));
    let mut app = app(Language::English, plain());
    app.attach(session);
    app.follow_session();
    app
}

pub(super) fn first_lesson(keys: &str, size: (u16, u16)) -> String {
    pressed(&mut hello(), keys, size)
}

static HELLO: OnceLock<Session> = OnceLock::new();

#[slow]
#[test]
fn the_prompt_offers_the_next_command_of_the_story() {
    let run = "kubectl run hello --image=nginx:1.27";
    let shown = first_lesson("1 enter", SMALL);
    assert!(shown.contains(&format!(" {run}  (")), "{shown}");
    for takes_it in ["right", "down", "'ru' right"] {
        let shown = first_lesson(&format!("1 enter {takes_it} enter"), SMALL);
        assert!(shown.contains("pod/hello created"), "{takes_it}\n{shown}");
        assert!(shown.contains(" kubectl get pods -o wide  ("), "{takes_it}\n{shown}");
    }
}

#[slow]
#[test]
fn what_never_happened_is_offered_again() {
    let shown = first_lesson("1 enter ? , esc right enter ? , { r", SMALL);
    assert!(shown.contains(" kubectl run hello --image=nginx:1.27  ("), "{shown}");
}

#[slow]
#[test]
fn the_story_stays_beside_or_above_the_editor() {
    let keys = "'vi note' enter";
    assert!(first_lesson(keys, LARGE).contains("For comparison, start"));
    assert!(first_lesson(keys, SMALL).contains("For comparison, start"));
}

#[test]
fn the_task_says_how_to_answer_a_question() {
    let shown = first_lesson("", LARGE);
    assert!(shown.contains("Type the number of your guess, then press enter."), "{shown}");
}

#[test]
fn a_small_screen_shows_the_pods_beside_the_story() {
    let shown = first_lesson("", SMALL);
    assert!(shown.contains("[✘ greeter") && shown.contains("CrashLoopBackOff"), "{shown}");
}

#[slow]
#[test]
fn why_tells_the_way_of_a_pod_in_plain_sentences() {
    let shown = first_lesson("? w ? w 4 enter", (240, 90));
    for expected in ["starts its container greeter:", "the scheduler binds it to node-"] {
        assert!(shown.contains(expected), "{expected} is missing\n{shown}");
    }
}

#[slow]
#[test]
fn a_quota_says_whom_it_refuses() {
    let quota = "'create quota small --hard=pods=3' enter ? , , esc";
    let shown = pressed(
        &mut super::in_lesson_layout(),
        &format!("{quota} 'scale deployment web --replicas=5' enter ? , , , ':quota' enter"),
        LARGE,
    );
    assert!(shown.contains("deployment/web: ") && shown.contains("small, requested"), "{shown}");
}
