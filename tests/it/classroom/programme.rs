//! What a start does to the lessons of a class that exists.

use std::path::Path;

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::recovery::events_after_loss;
use podlab_classroom::stored::LogVersion;
use serde_json::{Value, json};

use super::access::{action, seated};
use super::roster::serve;
use super::server::{EXAM, NO_FIRST_LESSON, Server};
use super::weights::{grade, solves_the_lesson};
use super::workshop::Room;
use crate::harness::slow;

/// Names no lesson unless `more` does.
fn reopen(folder: &Path, more: &[&str]) -> Server {
    Server::start(folder, &[&[NO_FIRST_LESSON], more].concat())
}

fn programme(server: &Server) -> String {
    let view = server.request("api/teacher", server.teacher_secret(), action(Value::Null)).1;
    let view: Value = serde_json::from_str(&view).unwrap();
    let lessons = view["stamp"]["programme"]["lessons"].as_array().unwrap();
    Vec::from_iter(lessons.iter().map(|it| it["name"].as_str().unwrap())).join(" ")
}

/// Ada has solved the first of two lessons.
fn half_done() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[EXAM, "--own-pace"]);
    solves_the_lesson(&server, &seated(&server, "Ada"));
    assert_eq!(grade(&server), "50 100 no");
    folder
}

#[slow]
#[test]
fn a_class_that_is_reopened_without_lessons_keeps_its_programme_and_its_grades() {
    let folder = half_done();

    let server = reopen(folder.path(), &[]);
    assert_eq!([programme(&server), grade(&server)], ["flag quiz", "50 100 no"]);
    drop(server);

    assert_eq!(grade(&reopen(folder.path(), &["--weight", "flag=3"])), "75 100 no");
}

#[slow]
#[test]
fn lessons_are_taken_out_and_come_back_with_their_work() {
    let folder = half_done();
    let after = |more: &[&str]| {
        let server = reopen(folder.path(), more);
        format!("{}: {}", programme(&server), grade(&server))
    };

    assert_eq!(after(&["hello-pod", "sigterm"]), "flag quiz hello-pod sigterm: 25 100 no");
    assert_eq!(after(&["--only", "flag,quiz"]), "flag quiz: 50 100 no");
    for _same_command in 0..2 {
        assert_eq!(after(&["--remove", "flag"]), "quiz: 0  no");
    }
    assert_eq!(after(&[]), "quiz: 0  no");
    assert_eq!(after(&["--only", "flag"]), "flag: 100 100 yes");
    assert_eq!(after(&[EXAM]), "flag quiz: 50 100 no");
}

#[slow]
#[test]
fn nobody_begins_a_lesson_that_was_taken_out() {
    let folder = half_done();
    let server = reopen(folder.path(), &["--remove", "flag"]);
    assert!(server.greeting.contains("(work is kept): flag."), "{}", server.greeting);

    let late = seated(&server, "Late");
    assert!(server.request("api/seat", &late, action(Value::Null)).1.contains("Where are objects"));

    let wish = json!({"client": 1, "since": 0, "plea": {"open": {"lesson": 0, "after": 0}}});
    assert_eq!(server.request("api/seat", &late, wish).1, "The programme has no such lesson.");
}

#[slow]
#[test]
fn a_seat_finishes_a_lesson_that_was_taken_out_and_goes_on_to_the_next() {
    let mut room = Room::with(&[EXAM, "--own-pace"]);
    let ada = room.join("Ada");
    room.does(ada, "1 enter enter", "Make the flag");

    // A second server changes the class for both.
    drop(reopen(room.folder.path(), &["--remove", "flag"]));
    room.server.page("Address", "readyz");
    assert_eq!(programme(&room.server), "quiz");
    room.does(ada, "'create configmap flag' enter wait:1s enter", "Next: The quiz");
}

#[slow]
#[test]
fn a_start_that_is_refused_changes_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let refusal = |arguments: &[&str]| Server::refusal(folder.path(), arguments);
    refusal(&["hello-pod", "--remove", "helo-pod"]);
    assert!(
        !serve(folder.path(), "ID,Name\n1,Ada\n2,Bob\n", &[]).greeting.contains("Resuming class")
    );

    let file = folder.path().join("roster.csv");
    std::fs::write(&file, "ID,Name\n2,Ada\n1,Bob\n").unwrap();
    assert!(refusal(&[EXAM, "--roster", file.to_str().unwrap()]).contains("row 2"));
    assert_eq!(programme(&reopen(folder.path(), &[])), "flag");

    assert!(refusal(&[EXAM, "--only", "flug"]).contains("no such lesson; its lessons are flag"));
    assert!(refusal(&[EXAM, "--weight", "other=1"]).contains("one of flag, quiz"));
    assert!(refusal(&[EXAM, "--remove", "flag,quiz"]).contains("without a lesson"));
    assert_eq!(programme(&reopen(folder.path(), &[])), "flag");
}

#[test]
fn version_5_of_a_class_opens_without_its_first_lesson_even_after_a_loss() {
    let rows = include_str!("class-version-5.jsonl").lines();
    let rows = Vec::from_iter(rows.map(|row| serde_json::from_str::<Value>(row).unwrap()));
    let after = |events: Vec<Event>| {
        let mut class: Class = serde_json::from_value(rows[0]["snapshot"].clone()).unwrap();
        for event in events {
            event.apply(&mut class, 0, LogVersion::V5.rules()).unwrap();
        }
        serde_json::from_value::<Class>(json!(class)).unwrap()
    };

    let class = after(serde_json::from_value(rows[1]["batch"]["events"].clone()).unwrap());
    let recovered = after(events_after_loss(&class, &after(Vec::new())));
    for class in [class, recovered] {
        assert_eq!((class.programme(), class.lesson), (vec![1], 1));
    }
}
