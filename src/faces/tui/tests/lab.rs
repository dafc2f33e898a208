//! The list of failures and their accounts, as a learner uses them in a lesson.

use podlab_app::state::active_session::ActiveSessionExt;
use podlab_engine::SimDuration;

use super::learner::Learner;

pub(super) const LARGE: (u16, u16) = (160, 60);

/// The story's pane as one line, so that a sentence can be found however it is wrapped.
pub(super) fn pane(learner: &mut Learner) -> String {
    Vec::from_iter(learner.panes().story.split_whitespace()).join(" ")
}

#[track_caller]
pub(super) fn assert_says(learner: &mut Learner, expected: &str) {
    assert!(pane(learner).contains(expected), "{expected}\n{}", learner.screen());
}

/// Presses enter until the account has ended and its protections are compared.
pub(super) fn skip_to_the_end(learner: &mut Learner) {
    for _ in 0..30 {
        while crate::app::lab::has_work(&learner.app.ui) {
            learner.app.tick(0);
        }
        learner.wait(SimDuration::from_secs(1));
        if !learner.app.ui.active.as_ref().unwrap().view().lab.awaits_result() {
            return;
        }
        learner.press("enter");
    }
    panic!("it does not end\n{}", learner.screen());
}

#[test]
fn the_first_failure_of_the_list_leaves_a_pod_pending() {
    let mut learner = Learner::in_lesson_like("lab", (80, 24));
    insta::assert_snapshot!("list-80x24", learner.press("? x"));

    learner.press("enter");
    learner.wait(SimDuration::from_secs(1));
    assert_says(&mut learner, "stays Pending: 0/6 nodes are available");

    skip_to_the_end(&mut learner);
    insta::assert_snapshot!("result-80x24", learner.screen());
}

#[test]
fn a_failure_that_is_typed_at_the_prompt_is_found_in_the_list() {
    for line in ["break pending", "podlab break pending", "pending", "break"] {
        let mut learner = Learner::in_lesson_like("lab", LARGE);
        learner.press(&format!("'{line}' enter enter"));
        learner.wait(SimDuration::from_secs(1));
        assert_says(&mut learner, "stays Pending: 0/6 nodes are available");
    }
}

#[test]
fn a_typed_failure_strikes_the_target_that_follows_its_name() {
    for (line, expected) in [
        ("break sigterm deploy/worker", "One worker Pod is deleted."),
        ("sigterm worker", "One worker Pod is deleted."),
        ("podlab break node-down node-3", "node-3 loses power."),
    ] {
        let mut learner = Learner::in_lesson_like("lab", LARGE);
        learner.press(&format!("'{line}' enter enter"));
        learner.wait(SimDuration::from_secs(1));
        assert_says(&mut learner, expected);
    }
}

#[test]
fn a_fault_is_marked_among_the_requests_however_it_was_caused() {
    for keys in ["'fault NodeDown node-2' enter", "'break node-down' enter enter"] {
        let mut learner = Learner::in_lesson_like("lab", LARGE);
        learner.press(&format!("wait:5s {keys} wait:5s"));
        learner.click("Requests");
        // A named failure has its lanes above the chart of requests.
        if keys.contains("break") {
            learner.press("? down");
        }
        assert!(learner.panes().side.contains("power off"), "{}", learner.screen());
    }
}

#[test]
fn break_in_a_loop_and_other_commands_of_podlab_reach_the_shell() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    learner.press("'for n in 1 2; do echo round-$n' enter 'break' enter 'done' enter");
    learner.run("podlab play sigterm");

    let screen = learner.screen();
    assert!(screen.contains("round-1") && !screen.contains("round-2"), "{screen}");
    assert!(screen.contains("this shell is inside podlab"), "{screen}");
}

#[test]
fn a_cure_that_does_not_help_leaves_the_repair() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    learner.press("? x enter");
    skip_to_the_end(&mut learner);

    learner.press("2 enter");
    assert_says(&mut learner, "the next Pod from the same template");
    assert_says(&mut learner, "status.phase=Pending");
    learner.press("enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "This does not recover by itself.");

    learner.press("? p");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Recovery took");
    assert!(!learner.press("? x").contains("Repair:"));
}

#[test]
fn a_protection_is_shown_and_applied_and_then_the_same_failure_costs_nothing() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    learner.press("? x down enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "requests failed.");

    learner.press("1 enter");
    assert_says(&mut learner, "+ lifecycle: + preStop:");
    learner.press("enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "requests succeeded.");

    learner.press("? l");
    assert_eq!(learner.session().scenario().name(), "zero-lost");
}

#[test]
fn undoing_the_first_of_two_failures_leaves_neither() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    for line in ["fault pending", "sleep 3", "fault image-pull", "sleep 3"] {
        learner.run(line);
    }

    learner.press("? x down enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Recovery took");
    assert!(!learner.press("? x").contains("Repair:"));
}

#[test]
fn a_failure_that_cannot_happen_here_says_what_it_needs_and_offers_the_lab() {
    let mut learner = Learner::in_lesson_like("sandbox", LARGE);
    learner.press("? x z z z");
    assert_says(&mut learner, "No failure matches \"zzz\".");

    learner.press("ctrl-u q u o t a");
    assert_says(&mut learner, "requires a ResourceQuota");
    learner.press("enter");
    assert_eq!(learner.session().scenario().name(), "lab");
}

#[test]
fn while_a_question_is_open_the_account_gives_nothing_away() {
    let mut learner = Learner::at("worker-dies", LARGE);
    assert!(learner.session().lesson().shown_question().is_some());

    learner.run("fault node-down");
    learner.wait(SimDuration::from_secs(2));
    assert_says(&mut learner, "The report would reveal the answer");
}

/// Lets a skip or a repair run to its end.
pub(super) fn finish_work(learner: &mut Learner) {
    while crate::app::lab::has_work(&learner.app.ui) {
        learner.app.tick(0);
    }
    learner.wait(SimDuration::from_secs(1));
}

#[test]
fn a_second_failure_repairs_the_first_unless_tab_combines_them() {
    for (key, remark, is_still_pending) in [
        ("enter", "This was repaired first: A Pod stays Pending.", false),
        ("tab", "Already broken: The rollout of deployment/web", true),
    ] {
        // Only a sandbox repairs first, and there the list belongs to scripts and to the web app.
        let mut learner = Learner::at("lab", LARGE);
        crate::app::keyboard::give_to_script(&mut learner.app.ui);
        learner.press("x enter wait:3s x 'sigterm'");
        assert_says(&mut learner, "This is repaired first: A Pod stays Pending.");

        learner.press(key);
        skip_to_the_end(&mut learner);
        assert_says(&mut learner, remark);
        assert_says(&mut learner, "Recovery took");
        // Requests to the deleted Pod time out, but no command may.
        let told = pane(&mut learner).replace("the earlier ones has timed out", "");
        assert!(!told.contains("timed out"), "{}", learner.screen());
        assert_eq!(learner.panes().side.contains("no room"), is_still_pending);
    }
}
