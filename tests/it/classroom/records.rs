//! What the teacher does at a seat is not the learner's.

use super::workshop::{Room, TEACHER};
use crate::harness::podlab;

fn take_over(room: &mut Room) {
    room.does(TEACHER, "", "Seats: 1");
    room.does(TEACHER, "enter", "Ada's cluster, live");
    room.does(TEACHER, "ctrl-o enter", "You have taken over");
}

#[test]
fn a_lesson_that_the_teacher_has_played_earns_the_learner_nothing() {
    let mut room = Room::with(&[]);
    let ada = room.join("Ada");
    take_over(&mut room);

    room.does(TEACHER, "down enter", "SECRET reason");
    room.does(TEACHER, "enter h", "SECRET nudge");
    room.does(TEACHER, "; 'create secret generic flag' enter esc", "SECRET mistake");
    room.does(TEACHER, "; 'create configmap flag' enter esc", "SECRET debrief");
    room.does(TEACHER, "q", r"Ada +finished +2/2 +flag");
    room.does(ada, "", "Handed in");

    let csv = room.server.page("Results", "results.csv");
    assert_eq!(
        csv.lines().nth(1).unwrap(),
        "Ada,flag,false,0,1,2,The flag exists,not-reached,,0,1,0,,,\
         \"step 2: done by the teacher, and not counted\",seat-00001-01.jsonl"
    );
    assert!(room.server.page("Results", "").contains("Goals done by the teacher: 1"));

    // The address is the one that was printed for the teacher, with the secret in it.
    let server = &room.server;
    let teach = format!(
        "teach {} --fingerprint {}",
        server.printed("Teacher"),
        server.printed("Certificate")
    );
    assert_eq!(podlab(room.folder.path(), &format!("{teach} --export out")).0, 0);
    assert_eq!(podlab(room.folder.path(), "grade out -o csv"), (0, csv));
}

#[test]
fn a_learner_keeps_a_goal_after_help_and_a_fault_of_the_teacher() {
    let mut room = Room::with(&[]);
    let ada = room.join("Ada");
    room.does(ada, "down enter enter", "Make the flag");
    take_over(&mut room);
    room.does(TEACHER, "; 'create namespace shown' enter", "shown created");
    room.does(TEACHER, "esc q", "Keys act on everybody");
    room.does(TEACHER, "x enter", "Sending");
    room.does(ada, "", "The teacher did this");

    let ending =
        room.does(ada, "; 'create configmap flag' enter esc", "(?s)SECRET debrief.*Handed in");
    assert!(
        !regex::Regex::new(r"\d:\d\d +[^│\n]*(shown|node-1)").unwrap().is_match(&ending),
        "{ending}"
    );

    let csv = room.server.page("Results", "results.csv");
    assert!(csv.contains("Ada,flag,true,1,1,"), "{csv}");
    assert!(
        csv.contains(
            ",create configmap flag,\"step 2: commands and faults of the teacher, left out: 2\""
        ),
        "{csv}"
    );
}

#[test]
fn the_teacher_sees_a_pause_in_an_empty_class() {
    let mut room = Room::with(&[]);
    room.does(TEACHER, "", "Nobody has joined");
    room.does(TEACHER, "p", "The class is paused");
}
