//! A learner plays the pages in the app and in the plain mode.

use podlab_app::plain::block::Block;
use podlab_engine::SimDuration;
use podlab_plain::PlainMode;
use podlab_scenario::Language;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use podlab_tui::TerminalApp;

use super::shop_session;
use crate::harness::{assert_shows, at_home, press, slow};

fn wait(app: &mut TerminalApp, seconds: u64) {
    for _ in 0..seconds * 10 {
        app.tick(100_000);
    }
}

fn in_shop() -> TerminalApp {
    let mut app = at_home();
    app.attach(shop_session());
    app.follow_session();
    app
}

fn at_first_step() -> TerminalApp {
    let mut app = in_shop();
    wait(&mut app, 5);
    press(&mut app, "enter");
    app
}

fn grade(app: &TerminalApp) -> Grade {
    let text = app.session().unwrap().attempt_text();
    Grade::of(Attempt::parse("attempt", &text).unwrap(), Language::English).unwrap()
}

#[test]
fn the_foreground_script_waits_in_the_shell_for_the_background_script() {
    let mut app = in_shop();
    wait(&mut app, 1);
    assert_shows(&mut app, "", "Still setting up");
    assert_shows(&mut app, "", "[image: The shop,");

    wait(&mut app, 4);
    assert_shows(&mut app, "", "Ready for you");
}

#[test]
fn enter_runs_the_commands_and_the_check_but_opens_no_solution() {
    let mut app = at_first_step();
    assert_shows(&mut app, "", "Press enter to type this command");
    assert_shows(&mut app, "enter wait:100ms", "Press enter to run this command");
    press(&mut app, "enter");
    wait(&mut app, 1);
    assert_shows(&mut app, "", "shop   0/0");

    press(&mut app, "enter");
    wait(&mut app, 2);
    assert_shows(&mut app, "", "shop does not have two");
    assert_shows(&mut app, "", "[ Skip this step ]");
    assert!(!press(&mut app, "").contains("--replicas"));

    assert_shows(&mut app, "? h enter", "--replicas=2");
    press(&mut app, "enter wait:100ms enter 'check' enter");
    wait(&mut app, 15);
    assert_shows(&mut app, "", "check: passed");
    assert_shows(&mut app, "enter", "Step 2/2");
}

#[slow]
#[test]
fn checks_are_rewound_and_graded_and_a_skipped_step_is_not_reached() {
    let mut app = at_first_step();
    press(
        &mut app,
        "'kubectl scale deployment shop --replicas=2; check; next; check --skip' enter",
    );
    wait(&mut app, 15);
    assert_shows(&mut app, "", "Steps skipped: 1");

    let graded = grade(&app);
    assert_eq!((graded.points, graded.points_max, graded.solved), (1, 2, false));

    let mut session = app.session().unwrap().clone();
    session.look_at(session.present().saturating_sub(SimDuration::from_millis(100)));
    assert!(session.lesson().is_finished());
    session.rewind(session.arrived_at() + SimDuration::from_secs(4));
    assert!(session.lesson().check(1).is_none());
}

#[test]
fn the_plain_mode_numbers_commands_and_folds() {
    let mut app = in_shop();
    let mut plain = PlainMode::default();
    let mut transcript = String::new();

    for line in ["", "next", "2", "3", "check"] {
        let mut blocks = plain.enter(&mut app, line);
        wait(&mut app, 6);
        blocks.extend(plain.poll(&mut app));
        transcript.extend(blocks.iter().map(Block::to_string));
    }

    for expected in [
        "Ready for you",
        "  1: kubectl get deployment $SHOP\n  2: Show: Solution\n  check: Check",
        "  3: Run the lines above",
        "deployment.apps/shop scaled",
        "check: passed",
    ] {
        assert!(transcript.contains(expected), "no {expected:?} in\n{transcript}");
    }
}
