//! A class is extended or reopened, and its server is started with other options.

use std::time::Duration;

use podlab_class_server::now;
use serde_json::json;

use super::access::action;
use super::server::{EXAM, Server};
use super::workshop::{Room, TEACHER};
use crate::harness::slow;

#[track_caller]
fn assert_says(server: &Server, expected: &str) {
    assert!(server.greeting.contains(expected), "no {expected:?} in {}", server.greeting);
}

#[slow]
#[test]
fn another_duration_reopens_a_class_and_a_start_without_one_changes_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let start = |arguments: &[&str]| Server::start(folder.path(), arguments);
    assert_says(&start(&["--duration", "0s"]), "The class has ended");

    let server = start(&["--duration", "3d1h"]);
    assert_says(&server, "ends in 3 days. Its names and inputs are kept");
    server.join("Ada");
    drop(server);

    assert_says(
        &start(&["--keep", "30d"]),
        "3 days. Its names and inputs will be deleted in 33 days",
    );
    assert_says(&start(&[]), "3 days. Its names and inputs will be deleted in 33 days");
    assert_says(&start(&["--duration", "0s"]), "--duration was ignored");
    // The default counts too, if it is given.
    assert_says(
        &start(&["--duration", "12h"]),
        " h. Its names and inputs will be deleted in 30 days",
    );
}

#[test]
fn the_same_command_does_not_reopen_a_class_that_the_teacher_has_ended() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Server::start(folder.path(), &["--duration", "2d"]);
    server.request("api/teacher", server.teacher_secret(), action(json!("end")));

    server.restart();
    assert_says(&server, "The class has ended");
    assert_says(&server, "To reopen the class");
}

#[slow]
#[test]
fn an_extended_class_outlasts_the_time_at_which_it_was_to_be_deleted() {
    let folder = tempfile::tempdir().unwrap();
    let first = Server::start(folder.path(), &["--duration", "10s", "--keep", "0s"]);
    let former_end = now() + 10;
    let extension = json!({"client": 1, "since": 0, "plea": {"extendTo": now() + 3_600}});
    first.request("api/teacher", first.teacher_secret(), extension);
    while now() <= former_end + 1 {
        std::thread::sleep(Duration::from_millis(200));
    }

    // A server that runs deletes a class whose time is over.
    first.join("Ada");
    assert_says(&Server::start(folder.path(), &[]), "with 1 participant");
}

#[slow]
#[test]
fn the_teacher_reopens_a_class_and_the_seats_send_their_work_again() {
    let mut room = Room::with(&[]);
    let ada = room.join("Ada");
    room.does(TEACHER, "ctrl-o end enter enter", "The class has ended");
    room.does(ada, "", "The class has ended");
    room.does(TEACHER, "", "Ada +not finished");

    room.teacher_chooses("Reopen the class", "1 h more");
    room.does(TEACHER, "enter", "Keys act on everybody");
    room.does(ada, "1 enter enter", "Need help");
    room.does(TEACHER, "", "Ada +working +2/2");
}

#[slow]
#[test]
fn a_start_says_that_lessons_are_neither_dropped_nor_reordered() {
    let folder = tempfile::tempdir().unwrap();
    let start = |arguments: &[&str]| Server::start(folder.path(), arguments);
    assert!(!start(&[EXAM, "hello-pod"]).greeting.contains("programme"));

    assert_says(&start(&["hello-pod"]), "to take lessons out): quiz");
    assert_says(&start(&["hello-pod", EXAM]), "keeps its order");
}
