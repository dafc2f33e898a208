//! What the teacher and the projector learn of the failures at the seats.

use serde_json::{Value, json};

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::stored::LogVersion;
use podlab_engine::SimDuration;
use podlab_page::{Occasion, Page};

use super::access::{seated, upload};
use super::results::words;
use super::server::EXAM;
use super::workshop::{Room, TEACHER};
use crate::harness::{press, slow};

/// Uploads a standing with this field, as the seat's upload with this number.
fn claims(room: &Room, secret: &str, number: u64, field: &str, value: Value) {
    let mut request = upload(number, 0, "", json!({}));
    request["plea"]["standing"] =
        json!({"step": 0, "obstacle": "goal", "command": "", field: value});
    let (status, body) = room.server.request("api/seat", secret, request);
    assert_eq!(status, 200, "{body}");
}

#[slow]
#[test]
fn the_teacher_sees_where_a_failure_has_happened_and_why_it_could_not_elsewhere() {
    let mut room = Room::with(&[]);
    let ada = room.join("Ada");
    room.join("Bob");
    room.server.join("Cy");
    press(&mut room.apps[ada], "'create deployment web --image=nginx:1.27' enter wait:20s");
    room.does(TEACHER, "", "Joined: 3");

    room.does(TEACHER, "x 'pendng' enter", "Sent: A Pod stays Pending");
    room.does(TEACHER, "", "Injected: 1 +Not measured: 1 +Could not: 1 +No answer: 1");
    room.does(
        TEACHER,
        "a enter",
        "(?s)Ada +requests not measured.*This failure requires a Deployment",
    );
    room.does(TEACHER, "end enter", "(?s)No answer. They.*Cy");

    // A seat has nothing to repair until the commands of the failure have run.
    press(&mut room.apps[ada], "wait:2s");
    room.does(TEACHER, "esc x 'repair' enter", "Sent: Repair the last failure");
    room.does(ada, "", "teacher repaired this failure");
    room.apps[ada].session_mut().unwrap().run_for(SimDuration::from_secs(30));
    room.does(TEACHER, "", "Repaired: 1 +Could not: 1 +No answer: 1");
    room.does(TEACHER, "a", "no failure to repair");

    // A seat whose clock stands still answers too.
    room.does(TEACHER, "esc p", "Ada +paused");
    room.does(ada, "", "The teacher has paused");
    room.does(TEACHER, "x 'power off node-1' enter", "(?s)Sent: power off node-1.*Injected: 2");
}

#[slow]
#[test]
fn a_seat_answers_with_the_requests_that_its_lab_has_counted() {
    let mut room = Room::with(&["harden"]);
    let ada = room.join_in_second_lesson("Ada", "six failures");
    room.does(TEACHER, "", "Ada .*harden");
    room.does(TEACHER, "x 'sigterm' enter", "Sent: ");
    room.does(ada, "", "The teacher did this");
    press(&mut room.apps[ada], "wait:90s");
    room.does(TEACHER, "", "Injected: 1 +Impact: 1");
    room.does(TEACHER, "a enter", r"Ada +failed requests: [1-9].*recovered in");

    press(&mut room.apps[ada], "'check' enter wait:1s");
    let session = room.apps[ada].session_mut().unwrap();
    while podlab_scenario::board::is_checking(session.lesson()) {
        session.run_for(SimDuration::from_secs(1));
    }
    let wall = |room: &Room| words(&room.server.page("Projector", ""));
    for _ in 0..100 {
        if !wall(&room).contains("Have checked 1 / 1") {
            room.until(|_| true);
        }
    }
    assert!(wall(&room).contains("Have checked 1 / 1"), "{}", wall(&room));
}

#[slow]
#[test]
fn only_a_measured_cost_is_good_and_a_seat_in_an_exam_is_named() {
    let mut room = Room::with(&[EXAM]);
    seated(&room.server, "Examinee");
    room.does(TEACHER, "", "Examinee +working");
    room.does(TEACHER, "space n enter down enter", "Examinee .*quiz");
    let names = ["Few", "<b>Many", "Unseen", "Well", "Waiting", "Late"];
    let secrets = names.map(|name| seated(&room.server, name));
    room.does(TEACHER, "esc", "Joined: 7");
    room.does(TEACHER, "x 'sigterm' enter", "Could not: 1 +No answer: 6");

    let over = json!({"afterSeconds": 5});
    let costs = [
        (1, json!(2), over.clone()),
        (1, json!(7049), json!({"afterSeconds": u64::MAX})),
        (1, Value::Null, over.clone()),
        (1, json!(0), over.clone()),
        (1, json!(0), json!("notYet")),
        (0, json!(0), over),
    ];
    for (secret, (ticket, lost, recovery)) in secrets.iter().zip(costs) {
        let cost = json!({
            "requestsLost": lost, "secondsWithoutPod": 0, "secondsWithoutChanges": 0,
            "hasLostData": false, "recovery": recovery,
        });
        let answer = json!({"ticket": {"intervention": ticket}, "effect": {"happened": cost}});
        claims(&room, secret, 0, "answer", answer);
    }
    // A second device has no answer of its own.
    claims(&room, &secrets[0], 1, "command", json!("again"));
    room.server.kill();
    room.server.restart();
    room.server.join("Newcomer");
    room.does(TEACHER, "", "Joined: 8");

    let app = &mut room.apps[TEACHER];
    let desk = json!(Page::open(app).update(app, Occasion::Other))["desk"].take();
    let groups = desk["answers"]["groups"].as_array().unwrap().iter().map(|group| {
        let seats = group["seats"].as_array().unwrap().iter();
        let seats: String = seats.map(|it| format!("  {} {}\n", it["name"], it["cost"])).collect();
        format!("{} {}\n{seats}", group["heading"]["meaning"], group["heading"]["text"])
    });
    insta::assert_snapshot!(groups.collect::<String>(), @r#"
    "bad" "Injected, with impact."
      "<b>Many" "failed requests: 7,049 · recovered in 71582788m15s"
      "Few" "failed requests: 2 · recovered in 5s"
    "warning" "Injected, but failed requests were not measured."
      "Unseen" "requests not measured · recovered in 5s"
    "warning" "Injected and ongoing. No requests have failed so far."
      "Waiting" "failed requests: 0 · not recovered yet"
    "good" "Injected and over. No requests failed."
      "Well" "failed requests: 0 · recovered in 5s"
    "accent" "Could not inject it. They are in an exam or on call."
      "Examinee" ""
    "muted" "No answer. They may be offline."
      "Late" ""
    "#);
}

#[slow]
#[test]
fn the_projector_counts_the_seats_that_survive_each_failure_of_any_board() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("own.yaml");
    let lesson = "
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: own}
spec:
  title: A board of my own
  steps:
  - say: Survive.
    goal:
      title: It survives
      parts:
      - {expr: 'true', unmet: Never.}
      - {break: pending, expect: {recovered: true}, unmet: Not yet.}
      - {break: node-down, expect: {recovered: true}, unmet: Not yet.}
";
    std::fs::write(&file, lesson).unwrap();
    let mut room = Room::with(&[file.to_str().unwrap()]);
    room.does(TEACHER, "", "Nobody has joined");
    room.does(TEACHER, "n enter", "A board of my own");
    let [ada, bob, _] = ["Ada", "Bob", "Cy"].map(|name| seated(&room.server, name));
    assert!(!room.server.page("Projector", "").contains("survive"));

    claims(&room, &ada, 0, "survived", json!([2, 2, 2, 0, 99]));
    claims(&room, &bob, 0, "survived", json!([1, 2]));

    let wall = words(&room.server.page("Projector", ""));
    let counts =
        "Participants who pass A Pod stays Pending 1 A node loses power 2 Have checked 2 / 3";
    assert!(wall.contains(counts) && !wall.contains("Ada"), "{wall}");
}

#[test]
fn a_stored_class_keeps_its_answers_and_an_earlier_one_waits_for_none() {
    let row = |rows: &str| serde_json::from_str::<Value>(rows.lines().next().unwrap()).unwrap();
    let attempt = |log: LogVersion| {
        let snapshot = row(include_str!("class-version-5.jsonl"))["snapshot"].take();
        let mut class: Class = serde_json::from_value(snapshot).unwrap();
        let events = row(include_str!("class-version-5-answers.jsonl"))["batch"]["events"].take();
        for event in serde_json::from_value::<Vec<Event>>(events).unwrap() {
            event.apply(&mut class, 1_798_787_530, log.rules()).unwrap();
        }
        json!(serde_json::from_value::<Class>(json!(class)).unwrap().seats[&1].latest())
    };

    let stored = attempt(LogVersion::V5);
    assert_eq!(stored["dispatch"]["subject"], json!({"lab": "undoLast"}));
    assert_eq!(stored["standing"]["answer"]["effect"]["happened"]["requestsLost"], 12);
    assert_eq!(attempt(LogVersion::V4)["dispatch"], Value::Null);
}
