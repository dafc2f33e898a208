//! Which keys are the dashboard's, and which the shell's.

use podlab_app::screen_name::ScreenName;
use podlab_app::state::terminals::Terminals;
use podlab_engine::Seed;
use podlab_model::{Kind, Meta, Pod};
use podlab_session::Input;
use podlab_test_macros::slow;

use super::{LAB, Learner, open};
use crate::tests::SMALL;

impl Learner {
    fn front(&self) -> ScreenName {
        self.app.workspace.front()
    }
}

#[slow]
#[test]
fn random_navigation_never_changes_the_cluster() {
    const KEYS: [&str; 8] = ["up", "down", "left", "right", "enter", "tab", "space", "esc"];
    for seed in 0..3 {
        let mut user = open(&LAB, SMALL);
        let mut random = Seed(seed).stream("keys");
        for _ in 0..120 {
            user.press(KEYS[random.below(KEYS.len() as u64) as usize]);
        }

        let inputs = user.session().learner_inputs().map(|entry| &entry.input);
        // Esc leads to the shell, where these keys only edit an empty line.
        let is_harmless = |input: &Input| {
            matches!(input, Input::Note(_) | Input::Keys { .. } | Input::TerminalSize { .. })
        };
        let changes = Vec::from_iter(inputs.filter(|input| !is_harmless(input)));
        assert_eq!(user.app.active.as_ref().unwrap().commands().count(), 0);
        assert!(changes.is_empty(), "seed {seed}: {changes:?}");
    }
}

#[test]
fn a_letter_starts_a_command_and_none_of_its_signs_is_an_action() {
    let mut user = open(&LAB, SMALL);
    let screen = user.press("'kubectl get pods -n kube-system --v=0 | head -4' enter wait:1s");
    assert_eq!(user.front(), ScreenName::Prompt);
    assert!(screen.contains("READY"), "{screen}");
    assert_eq!(user.step_count(), 0);

    user.press("esc");
    assert_eq!(user.front(), ScreenName::Lesson);
}

#[slow]
#[test]
fn the_habits_of_vim_change_nothing() {
    for habit in ["esc ctrl-d enter", "esc ':q' enter", "esc enter enter"] {
        let mut user = open(&LAB, SMALL);
        user.press(habit);
        user.pass(2);
        assert_eq!(user.step_count(), 0, "{habit}\n{}", user.screen());
    }
}

#[test]
fn a_command_stays_in_sight_with_its_output() {
    let screen = open(&LAB, SMALL).press("'kubectl get pod tea' enter wait:1s");
    assert!(screen.contains("get pod tea") && screen.contains("NotFound"), "{screen}");
}

#[test]
fn esc_discards_a_begun_line() {
    let mut user = open(&LAB, SMALL);
    let screen = user.press("'kube' esc 'echo $((6*7))' enter wait:1s");
    assert!(screen.contains("42"), "{screen}");
}

#[test]
fn q_and_ctrl_c_ask_before_quitting() {
    for key in ["q", "ctrl-c"] {
        let mut user = open(&LAB, SMALL);
        user.press(key);
        assert!(user.front() == ScreenName::Menu && !user.app.is_over());
        user.press("enter");
        assert!(user.app.is_over());
    }
}

#[slow]
#[test]
fn the_search_injects_a_failure_on_the_selection() {
    for keys in ["/", "? x"] {
        let mut user = open(&LAB, SMALL);
        user.move_to("down", Kind::Deployment, "worker");
        user.press(keys);
        user.press("'image-pull' enter");
        user.pass(10);
        let is_stuck = |pod: &Pod| pod.metadata.name().starts_with("worker") && !pod.is_ready();
        assert_eq!(user.session().cluster().count::<Pod>(is_stuck), 1);
    }
}

#[slow]
#[test]
fn the_angle_brackets_look_at_earlier_events_and_return() {
    let mut user = open(&LAB, SMALL);
    user.press("1");
    user.pass(20);
    user.press("< <");
    let earlier = user.session().now();
    assert!(user.session().is_in_the_past());

    user.press(">");
    assert!(user.session().now() > earlier);
    user.press("esc");
    assert!(!user.session().is_in_the_past() && user.app.is_running());
}

#[slow]
#[test]
fn from_home_a_pod_is_pending_after_two_keys() {
    let app = crate::tests::app(podlab_scenario::Language::English, crate::tests::plain());
    let mut user = Learner::with(app, SMALL);
    insta::assert_snapshot!("healthy-80x24", user.press("1"));

    user.press("4");
    user.pass(10);
    insta::assert_snapshot!("pending-80x24", user.screen());
    user.resize(crate::tests::LARGE);
    insta::assert_snapshot!("pending-120x36", user.screen());
}

#[slow]
#[test]
fn full_width_signs_are_keys_except_in_text() {
    let mut user = open(&LAB, SMALL);
    user.press("'１'");
    assert_eq!(user.step_count(), 1);

    user.press("'？'");
    assert_eq!(user.front(), ScreenName::Sheet);
    let screen = user.press("esc '、１，２'");
    assert!(user.front() == ScreenName::Failures && screen.contains("１，２"), "{screen}");

    user.press("esc enter tab '／'");
    assert_eq!(user.front(), ScreenName::Filter);
    let screen = user.press("esc esc esc 'echo （３）？' enter wait:1s");
    assert!(screen.matches("（３）？").count() == 2, "{screen}");
}

#[slow]
#[test]
fn full_width_signs_are_keys_in_a_lesson_and_at_home() {
    let mut learner = Learner::in_lesson_like("sandbox", SMALL);
    learner.press("'？：'");
    assert_eq!(learner.front(), ScreenName::Failures);

    let app = crate::tests::app(podlab_scenario::Language::English, crate::tests::plain());
    let mut user = Learner::with(app, SMALL);
    user.press("'１'");
    assert_eq!(user.front(), ScreenName::Lesson);
}
