//! No input acts on a screen that is not shown.

use podlab_tui::event::Event;

use super::workshop::{Room, TEACHER};
use crate::harness::{keys_in, press, slow};

#[slow]
#[test]
fn what_the_teacher_types_while_a_seat_opens_does_not_reach_the_list() {
    let mut room = Room::with(&["hello-pod"]);
    room.join("Ada");
    room.does(TEACHER, "", "Ada +working");

    // On the list, n and enter send the next lesson, p pauses, and q quits.
    room.is_teacher_delayed.set(true);
    let screen = press(&mut room.apps[TEACHER], "enter 'k get no' enter 'k get po,quota' enter");
    assert!(screen.contains("Opening Ada's cluster") && !screen.contains("pause"), "{screen}");
    assert!(!room.apps[TEACHER].is_over());

    // Orders arrive in turn, so any other would have come before this message.
    room.is_teacher_delayed.set(false);
    room.does(TEACHER, "esc m 'Hello' enter", "Sending to everybody");
    room.does(1, "", "(?s)Welcome.*Teacher: Hello.*Need help");
}

#[test]
fn the_teachers_keys_do_nothing_until_the_list_has_come() {
    let mut room = Room::with(&[]);
    room.does(TEACHER, "p", "Nobody has joined");

    let ada = room.join("Ada");
    room.does(TEACHER, "m 'Hello' enter", "Sending");
    let screen = room.does(ada, "", "Teacher: Hello");
    assert!(!screen.contains("has paused"), "{screen}");
}

#[test]
fn a_paste_does_not_reach_the_shell_behind_the_teachers_screen() {
    let mut room = Room::with(&[]);
    let ada = room.join("Ada");
    room.does(TEACHER, "", "Ada +working");
    room.teacher_chooses("Show your screen", "Everybody sees");
    room.does(ada, "", "This is the teacher's screen");

    room.apps[ada].on(Event::Paste("echo unseen\n".to_owned()));
    let attempt = room.apps[ada].session().unwrap().attempt_text();
    assert!(!keys_in(&attempt).contains("unseen"), "{attempt}");
}

#[test]
fn the_list_of_participants_is_never_shared() {
    let mut room = Room::with(&[]);
    let [ada, _] = ["Ada", "Bob"].map(|name| room.join(name));
    room.does(TEACHER, "", "Bob +working");

    room.teacher_chooses("Show your screen", "Everybody sees");
    let screen = room.does(ada, "", "This is the teacher's screen");
    assert!(!screen.contains("Bob"), "{screen}");

    room.does(TEACHER, "enter", "Welcome");
    room.does(ada, "", "(?s)Welcome.*This is the teacher's screen");
    room.does(TEACHER, "ctrl-o end enter", "Bob +working");
    room.does(ada, "", "Need help");
}
