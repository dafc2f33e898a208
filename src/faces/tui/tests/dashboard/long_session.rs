//! What keeps a long session quick must not change a result.

use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::state::attempts::Opening;
use podlab_engine::SimDuration;
use podlab_session::attempt::Attempt;
use podlab_test_macros::slow;

use super::{LAB, open};
use crate::event::Event;
use crate::tests::LARGE;

fn held(sign: char, count: usize) -> Vec<Event> {
    vec![Event::Key(KeyEvent::new(KeyCode::Char(sign), KeyModifiers::NONE)); count]
}

#[slow]
#[test]
fn a_reopened_lab_has_the_history_that_was_seen() {
    let mut user = open(&LAB, LARGE);
    for line in
        ["fault sigterm", "fault wrong-port", "fault crash", "repair", "kubectl delete pod db-0"]
    {
        user.run(line);
        user.pass(25);
    }
    user.pass(60);
    let seen = user.impacts();
    assert!(seen.len() >= 5, "{}", user.screen());

    let text = user.session().attempt_text();
    user.app.load(Attempt::parse("lab", &text).unwrap(), Opening::Continued).unwrap();
    assert!(!user.app.offers_fresh_start());
    user.app.finish_loading();
    user.pass(1);
    assert_eq!(user.impacts(), seen, "{}", user.press("tab"));
}

#[slow]
#[test]
fn a_long_replay_offers_to_start_over() {
    let mut user = open(&LAB, LARGE);
    let mut attempt = Attempt::parse("lab", &user.session().attempt_text()).unwrap();
    attempt.run_on(SimDuration::from_secs(3_600));
    user.app.load(attempt, Opening::Continued).unwrap();
    assert!(user.screen().contains("ctrl-r"), "{}", user.screen());

    user.app.on(Event::Key(KeyEvent::new(KeyCode::Char('r'), KeyModifiers::CONTROL)));
    assert!(!user.app.is_loading() && user.session().elapsed() < SimDuration::from_secs(1));
}

#[slow]
#[test]
fn repeats_of_a_command_are_dropped_only_when_the_app_is_late_and_text_never() {
    for (is_late, actions) in [(false, 3), (true, 1)] {
        let mut user = open(&LAB, LARGE);
        user.app.on_burst_until(held('+', 3), &|| is_late);
        user.pass(1);
        assert_eq!(user.step_count(), actions);
    }

    let mut user = open(&LAB, LARGE);
    user.app.on_burst_until([held('e', 1), held('1', 9)].concat(), &|| true);
    assert!(user.press("").contains("e111111111"), "{}", user.screen());
}

#[slow]
#[test]
fn old_moments_stay_reachable_after_their_checkpoints_are_dropped() {
    let mut session = LAB.clone();
    let mut moments = Vec::new();
    for _ in 0..6 {
        session.run_for(SimDuration::from_secs(97));
        moments.push((session.now(), session.cluster().steps()));
    }

    for (at, steps) in moments {
        session.look_at(at);
        assert_eq!(session.cluster().steps(), steps);
    }
}
