//! The failure list, the status and the history, as a learner uses them in a lesson.

use podlab_app::command::Command;
use podlab_app::tab::Tab;
use podlab_engine::SimDuration;
use podlab_test_macros::slow;

use super::learner::Learner;

pub(super) const LARGE: (u16, u16) = (160, 60);

/// The menu, or else the tabs that tell of a failure, as one line, so that a sentence can be found
/// however it is wrapped. The last stays open.
pub(super) fn pane(learner: &mut Learner) -> String {
    let mut text = learner.panes().screen;
    if !learner.app.workspace.front().is_overlay() {
        for tab in [Tab::Cluster, Tab::Timeline, Tab::Prevent] {
            learner.app.update(Command::ShowTab(tab));
            text += &learner.panes().side;
            text += &learner.panes().status;
        }
    }
    Vec::from_iter(text.replace(['│', '┃'], "").split_whitespace()).join(" ")
}

#[track_caller]
pub(super) fn assert_says(learner: &mut Learner, expected: &str) {
    assert!(pane(learner).contains(expected), "{expected}\n{}", learner.screen());
}

/// Expects a text in the status below the lesson.
#[track_caller]
fn assert_status(learner: &mut Learner, expected: &str) {
    let status = Vec::from_iter(learner.panes().status.split_whitespace()).join(" ");
    assert!(status.contains(expected), "{expected}\n{}", learner.screen());
}

/// Skips ahead until every action has its result, and the Fixes tab has compared the fixes.
pub(super) fn skip_to_the_end(learner: &mut Learner) {
    finish_work(learner);
    learner.click("Fixes");
    for _ in 0..30 {
        while learner.app.has_work_in_lab() {
            learner.app.tick(0);
        }
        learner.wait(SimDuration::from_secs(1));
        if !learner.app.active.as_ref().unwrap().view().lab.awaits_result() {
            return;
        }
        learner.app.update(Command::Lab(podlab_app::state::lab::LabCommand::Skip));
    }
    panic!("it does not end\n{}", learner.screen());
}

#[slow]
#[test]
fn the_first_failure_of_the_list_leaves_a_pod_pending() {
    let mut learner = Learner::in_lesson_like("lab", (80, 24));
    insta::assert_snapshot!("list-80x24", learner.press("? x"));

    learner.press("enter");
    learner.wait(SimDuration::from_secs(1));
    assert_status(&mut learner, "is Pending");

    skip_to_the_end(&mut learner);
    insta::assert_snapshot!("result-80x24", learner.screen());
}

#[slow]
#[test]
fn a_failure_that_is_typed_at_the_prompt_is_found_in_the_list() {
    for line in ["break pending", "podlab break pending", "pending", "break"] {
        let mut learner = Learner::in_lesson_like("lab", LARGE);
        learner.press(&format!("'{line}' enter enter"));
        learner.wait(SimDuration::from_secs(1));
        assert_status(&mut learner, "requests 5 cpu");
    }
}

#[slow]
#[test]
fn a_typed_failure_strikes_the_target_that_follows_its_name() {
    for (line, expected) in [
        ("break sigterm deploy/worker", "worker"),
        ("sigterm worker", "worker"),
        ("podlab break node-down node-3", "node-3 is off"),
    ] {
        let mut learner = Learner::in_lesson_like("lab", LARGE);
        learner.press(&format!("'{line}' enter enter"));
        learner.wait(SimDuration::from_secs(1));
        assert_status(&mut learner, expected);
    }
}

#[slow]
#[test]
fn a_fault_is_marked_among_the_requests_however_it_was_caused() {
    for keys in ["'fault NodeDown node-2' enter", "'break node-down' enter enter"] {
        let mut learner = Learner::in_lesson_like("lab", LARGE);
        learner.press(&format!("wait:5s {keys} wait:5s"));
        learner.click("Requests");

        assert!(learner.panes().side.contains("power off"), "{}", learner.screen());
    }
}

#[slow]
#[test]
fn break_in_a_loop_and_other_commands_of_podlab_reach_the_shell() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    learner.press("'for n in 1 2; do echo round-$n' enter 'break' enter 'done' enter");
    learner.run("podlab play sigterm");

    let screen = learner.screen();
    assert!(screen.contains("round-1") && !screen.contains("round-2"), "{screen}");
    assert!(screen.contains("this shell is inside podlab"), "{screen}");
}

#[slow]
#[test]
fn a_cure_that_does_not_help_leaves_the_repair() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    learner.press("? x enter");
    skip_to_the_end(&mut learner);

    learner.press("2 enter");
    assert_says(&mut learner, "the next Pod from the same template");
    assert_says(&mut learner, "status.phase=Pending");
    learner.press("'fix' enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "is Pending");
    assert_says(&mut learner, "make Pending active");

    learner.press("? p");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Recovery took");
    assert!(!learner.press("? x").contains("Repair:"));
}

#[slow]
#[test]
fn a_protection_is_shown_and_applied_and_then_the_same_failure_costs_nothing() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    learner.press("? x down enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "requests failed.");

    learner.press("1 enter");
    assert_says(&mut learner, "+ lifecycle: + preStop:");
    learner.press("'fix' enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "requests succeeded.");

    learner.press("? O");
    assert_eq!(learner.session().scenario().name(), "zero-lost");
}

#[slow]
#[test]
fn repairing_the_first_of_two_failures_leaves_the_second() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    for line in ["fault pending", "sleep 3", "fault image-pull", "sleep 3"] {
        learner.run(line);
    }

    learner.press("? x down enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "make Pending repaired");
    assert_says(&mut learner, "has the status");
    assert_eq!(learner.press("? x").matches("Repair:").count(), 1, "{}", learner.screen());

    learner.press("enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Everything is healthy");
    assert!(!learner.press("? x").contains("Repair:"));
}

#[slow]
#[test]
fn a_failure_that_cannot_happen_here_says_what_it_needs_and_offers_the_lab() {
    let mut learner = Learner::in_lesson_like("sandbox", LARGE);
    learner.press("? x z z z");
    assert_says(&mut learner, "No failure matches \"zzz\".");

    learner.press("ctrl-u q u o t a");
    assert_says(&mut learner, "requires a ResourceQuota");
    learner.press("enter");
    assert_ne!(learner.session().scenario().name(), "lab");
    learner.press("y");
    assert_eq!(learner.session().scenario().name(), "lab");
}

#[slow]
#[test]
fn while_a_question_is_open_a_failure_gives_nothing_away() {
    let mut learner = Learner::at("worker-dies", LARGE);
    assert!(learner.session().lesson().shown_question().is_some());

    learner.run("fault node-down");
    learner.wait(SimDuration::from_secs(2));
    assert_status(&mut learner, "is off");
    let status = learner.panes().status;
    assert!(!status.contains("NotReady") && !status.contains("Next"), "{status}");
    let told = pane(&mut learner);
    assert!(
        told.matches("would reveal the answer").count() == 2 && !told.contains("power off"),
        "{told}"
    );

    assert!(learner.press("? a").contains("would reveal the answer"), "{}", learner.screen());
}

#[slow]
#[test]
fn in_a_lesson_a_failure_is_repaired_repeated_undone_and_saved_with_the_keys_of_the_sheet() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    let is_broken = |learner: &mut Learner, keys: &str| {
        learner.press(keys);
        skip_to_the_end(learner);
        learner.app.active.as_ref().unwrap().view().lab.undoable().is_some()
    };
    assert!(is_broken(&mut learner, "? x 'wrong-port' enter"));

    learner.press("? < esc");
    assert!(learner.session().is_in_the_past(), "{}", learner.screen());
    learner.press("enter");
    assert!(!learner.session().is_in_the_past());

    for (key, expected) in [("? p", false), ("? a", true), ("? u", false)] {
        assert_eq!(is_broken(&mut learner, key), expected, "{key}\n{}", learner.screen());
    }
    assert!(learner.press("? W").contains("wrong-port-1.yaml"), "{}", learner.screen());
    assert!(learner.press("? R").contains(".html"), "{}", learner.screen());
    learner.press("? O");
    assert_ne!(learner.session().scenario().name(), "lab");
}

/// Lets a skip or a repair run to its end.
pub(super) fn finish_work(learner: &mut Learner) {
    while learner.app.has_work_in_lab() {
        learner.app.tick(0);
    }
    learner.wait(SimDuration::from_secs(1));
}

#[slow]
#[test]
fn a_second_failure_adds_to_the_first() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    learner.press("? x enter wait:3s ? x 'sigterm' enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "make Pending active");
    assert_says(&mut learner, "Its replacement was");

    // Requests to the deleted Pod time out, but no command may.
    let told = pane(&mut learner).replace("the earlier ones has timed out", "");
    assert!(!told.contains("timed out"), "{}", learner.screen());
    assert!(told.contains("no room"), "{told}");
}

#[slow]
#[test]
fn in_a_lesson_a_pointer_means_that_the_numbers_act() {
    let mut learner = Learner::at("volume", (100, 30));
    let has_pointer = |learner: &mut Learner| learner.panes().side.contains('▶');
    learner.press("esc");
    assert!(!has_pointer(&mut learner), "{}", learner.screen());

    // The only Pod is in the last lane.
    learner.press("right");
    assert!(has_pointer(&mut learner), "{}", learner.screen());
    learner.press("2");
    assert!(learner.app.active.as_ref().unwrap().view().lab.plan().is_some());
}

#[slow]
#[test]
fn a_command_that_is_typed_long_after_a_failure_does_not_bring_the_chart_back() {
    let mut learner = Learner::in_lesson_like("lab", LARGE);
    learner.press("'break sigterm' enter enter");
    learner.pass(120);
    assert!(!learner.screen().contains("─ Now"), "{}", learner.screen());

    learner.run("kubectl delete pod -l app=web --wait=false");
    learner.wait(SimDuration::from_secs(3));
    assert!(!learner.screen().contains("─ Now"), "{}", learner.screen());
}

#[slow]
#[test]
fn a_pod_that_is_only_starting_raises_no_alarm_in_a_lesson() {
    let mut learner = Learner::in_lesson_like("empty-sandbox", LARGE);
    learner.run("kubectl create deployment web --image=nginx");
    for _ in 0..10 {
        learner.wait(SimDuration::from_millis(300));
        assert!(!learner.panes().side.contains('✘'), "{}", learner.screen());
    }
}
