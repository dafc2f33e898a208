//! What a teacher does from the terminal, without a restart or a browser.

use super::workshop::{Room, TEACHER};
use crate::harness::{press, slow};

#[slow]
#[test]
fn a_challenge_is_added_to_a_running_class_and_stays_after_a_restart() {
    let mut room = Room::with(&[]);
    let (ada, bob) = (room.join("Ada"), room.join("Bob"));
    room.does(TEACHER, "", "Joined: 2");

    room.does(TEACHER, "space n", r"\+ Challenge");
    room.does(TEACHER, "end enter down enter", "Ada .*harden");
    room.does(ada, "", "six failures");
    assert!(!press(&mut room.apps[bob], "").contains("six failures"));

    room.server.kill();
    room.server.restart();
    let menu = room.does(TEACHER, "esc n", "Harden the shop");
    assert!(!menu.contains("+ Challenge"), "{menu}");
    room.does(TEACHER, "end enter", "Bob .*harden");
    room.does(bob, "", "six failures");
}

#[slow]
#[test]
fn the_results_are_ranked_and_equal_grades_share_a_rank() {
    let mut room = Room::with(&[]);
    room.does(TEACHER, "", "Nobody has joined yet. The code");
    room.does(TEACHER, "r", "(?s)GRADE.*Nobody has joined.*/results/.*enter update");
    room.does(TEACHER, "esc", "Nobody has joined yet. The code");

    room.join("Ada");
    room.join("Cy");
    let zoe = room.join("Zoe");
    room.does(zoe, "1 enter", "SECRET reason");
    room.does(zoe, "enter 'create configmap flag' enter", "Goal reached");
    room.does(zoe, "enter", "SECRET debrief|solved");
    room.does(TEACHER, "", "Zoe +finished");

    let mut screen = room.does(TEACHER, "r", "/results/");
    for _ in 0..20 {
        if screen.contains("not up to date") {
            screen = room.does(TEACHER, "enter", "/results/");
        }
    }
    let ranking = r"(?s) 1  Zoe +1/1 +100\S* %.* 2  Ada +0/1 +0\S* %.* 2  Cy +0/1 ";
    assert!(regex::Regex::new(ranking).unwrap().is_match(&screen), "{screen}");
    assert!(screen.contains(room.server.printed("Results")), "{screen}");

    room.does(TEACHER, "esc", "Joined: 3");
    room.teacher_chooses("End the class", "End the class\\?");
    room.does(TEACHER, "y", "The class has ended");
    room.teacher_chooses("Results", r" 1  Zoe +1/1");
}

#[slow]
#[test]
fn esc_and_q_return_from_a_watched_cluster_unless_the_teacher_has_typed() {
    let mut room = Room::with(&[]);
    room.join("Ada");
    for key in ["esc", "q"] {
        room.does(TEACHER, "", "Ada +working");
        room.does(TEACHER, "enter", "(?s)Welcome.*Ada's cluster, live");
        room.does(TEACHER, key, "Joined: 1");
    }

    room.does(TEACHER, "enter", "(?s)Welcome.*Ada's cluster, live");
    room.does(TEACHER, "'get quota' enter", "No resources found");
    room.does(TEACHER, "ctrl-q", "class continues");
}

#[slow]
#[test]
fn failures_without_a_target_are_marked_and_not_preselected() {
    let mut room = Room::with(&["first-pod"]);
    room.join_in_second_lesson("Ada", "kubectl run");
    room.does(TEACHER, "", "Ada .*first-pod");

    let menu = room.does(TEACHER, "x", r"\(no target\)");
    room.does(TEACHER, "enter", "Sent: ");
    let answers = room.does(TEACHER, "", "Injected: 1|Could not: 1");
    assert!(answers.contains("Injected: 1"), "{menu}\n{answers}");
}
