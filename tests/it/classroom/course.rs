//! A class is given an author's course, and its teacher brings somebody to the step of the others.

use podlab_classroom::arrangements::Arrangements;
use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::stored::LogVersion;
use podlab_page::{Occasion, Page};
use serde_json::{Value, json};

use super::server::NO_FIRST_LESSON;
use super::workshop::{Room, TEACHER};
use crate::harness::slow;

#[slow]
#[test]
fn a_seat_gets_the_course_and_is_brought_to_a_staged_failure_without_points() {
    let mut room = Room::with(&["examples/course"]);
    let ada = room.join("Ada");
    room.does(TEACHER, "", "Ada +working");
    room.does(TEACHER, "n", "Bad days / Nobody gets any bread");
    room.does(TEACHER, "end up up enter", "Ada .*bakery-port");
    room.does(ada, "", "morning rush");
    room.does(ada, "ctrl-o", "Keep the bakery open");
    room.does(ada, "esc 'delete deployment bakery' enter", "deleted");
    for secret in ["--replicas=3", "Let the room vote", "Open a branch", "restart the Pods first"] {
        assert!(!room.received.borrow().contains(secret), "{secret}");
    }

    room.does(TEACHER, "b enter", "Bring one person to step 2");
    room.does(TEACHER, "y", "Ada +working +2/2");
    room.does(ada, "", "A colleague");
    room.does(ada, "'apply -f bakery.yaml' enter wait:10s enter", "Steps skipped: 1");
    room.does(ada, "'docs blast-radius' enter", "All that stops working");

    room.until(|apps| !apps[ada].has_unsent_inputs());
    let results = room.server.page("Results", "results.csv");
    assert!(results.contains("step 1: skipped to catch up"), "{results}");
}

#[slow]
#[test]
fn an_introduction_is_read_to_its_end_lowers_no_grade_and_only_the_teacher_gets_its_notes() {
    let mut room = Room::with(&[NO_FIRST_LESSON, "examples/course"]);
    let ada = room.join("Ada");
    room.does(ada, "", "sells its bread");
    room.does(TEACHER, "", "Ada +working +1/2");
    let teacher = &mut room.apps[TEACHER];
    let mut page = Page::open(teacher);
    let desk = json!(page.update(teacher, Occasion::Other))["desk"].take();
    for notes in [&desk["notes"], &desk["groups"][0]["notes"]] {
        assert!(notes.to_string().contains("what woke them up"), "{desk}");
    }
    page.close(teacher);

    room.does(ada, "enter", "your machines");
    room.does(ada, "enter", "Solved");
    room.does(TEACHER, "", "Ada +finished");
    room.does(TEACHER, "n", "Nobody gets any bread");
    room.does(TEACHER, "end up up enter", "Ada .*bakery-port");
    room.does(ada, "", "morning rush");
    room.does(ada, "'scale deployment bakery --replicas=3' enter", "scaled");
    room.until(|apps| apps[ada].session().unwrap().lesson().current() == 1);
    room.does(ada, "'get namespaces' enter", "kube-public");
    room.until(|apps| !apps[ada].has_unsent_inputs());

    let grades = room.server.page("Results", "grades.csv");
    assert!(grades.contains("bakery (0 %)") && grades.contains("Ada,,,,50,50,"), "{grades}");
    let wall = room.server.page("Projector", "");
    for text in [&*room.received.borrow(), &*room.saved.borrow(), &wall] {
        assert!(!text.contains("what woke them up"));
    }
}

#[test]
fn version_4_of_a_class_opens_with_its_course_and_its_way_to_a_step() {
    let rows = include_str!("class-version-4-course.jsonl").lines();
    let mut rows = rows.map(|row| serde_json::from_str::<Value>(row).unwrap());
    let mut class: Class = serde_json::from_value(rows.next().unwrap()["snapshot"].take()).unwrap();
    for mut batch in rows.map(|mut row| row["batch"].take()) {
        for event in serde_json::from_value::<Vec<Event>>(batch["events"].take()).unwrap() {
            event.apply(&mut class, batch["at"].as_u64().unwrap(), LogVersion::V4.rules()).unwrap();
        }
    }

    let course = json!(Arrangements::of(&class).course);
    let course = podlab_scenario::course::Course::from_text(course["forSeats"].as_str().unwrap());
    assert!(course.unwrap().chapter_of("flag").is_some());
    assert!(json!(class.seats[&1]).to_string().contains("catchUp"));
}
