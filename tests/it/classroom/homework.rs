//! A seat has room for a month of typing.

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::stored::LogVersion;
use podlab_scenario::Language;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use serde_json::{Value, json};

use super::workshop::{Room, TEACHER};
use crate::harness::{keys_in, press, slow};

/// The rows of a class with one seat, which has solved its lesson.
fn sample() -> Class {
    let rows = include_str!("class-version-3.jsonl").lines();
    let mut rows = rows.map(|row| serde_json::from_str::<Value>(row).unwrap());
    let mut class: Class = serde_json::from_value(rows.next().unwrap()["snapshot"].take()).unwrap();
    for event in rows.flat_map(|row| row["batch"]["events"].as_array().unwrap().clone()) {
        let (event, at): (Event, _) =
            (serde_json::from_value(event).unwrap(), class.settings.started_at);
        event.apply(&mut class, at, LogVersion::CURRENT.rules()).unwrap();
    }
    class
}

#[test]
fn version_3_of_a_class_opens_with_its_runs_of_keys() {
    let class = sample();
    let text = class.attempt_text(class.attempt_ids().next().unwrap()).unwrap();

    assert!(text.contains("keyRun"), "{text}");
    let grade = Grade::of(Attempt::parse("sample", &text).unwrap(), Language::English).unwrap();
    assert_eq!(grade.points, 1);
}

#[slow]
#[test]
fn what_a_seat_types_is_joined_into_runs_and_still_earns_its_points() {
    let mut room = Room::with(&[]);
    let ada = room.join("Ada");
    room.does(TEACHER, "", "Joined: 1");
    room.does(TEACHER, "enter", "Ada's cluster, live");
    room.does(ada, "1 enter enter", "Make the flag");

    let line = format!("echo {}", "x".repeat(94));
    for _ in 0..20 {
        press(&mut room.apps[ada], &format!("'{line}' enter"));
    }
    room.does(ada, "'create configmap flag' enter wait:1s enter", "SECRET debrief");
    room.does(TEACHER, "", "configmap/flag created|SECRET debrief");

    let server = &room.server;
    let path = "api/attempts/seat-00001-01.jsonl";
    let (_, attempt) = server.request(path, server.teacher_secret(), Value::Null);
    assert_eq!(keys_in(&attempt).matches(&line).count(), 20);
    // With a line for each key it would be 150 kB.
    assert!(attempt.len() < 50_000, "{} bytes", attempt.len());
    assert!(server.page("Results", "results.csv").contains("Ada,flag,true,1,1,"));
}

/// How many attempts of 3 MB a seat can add.
fn attempts_that_fit(log: LogVersion) -> usize {
    let mut class = sample();
    let now = class.settings.started_at;
    let mut apply = |event: Value| {
        serde_json::from_value::<Event>(event).unwrap().apply(&mut class, now, log.rules())
    };
    apply(json!({"seat": [1, 7, "claim"]})).unwrap();

    let fitting = (1..).take_while(|number| {
        let order = json!({"serial": number, "seats": null, "order": {"lesson": 0}});
        apply(json!({"teacher": [9, {"order": order}]})).unwrap();

        let splice = json!({"base": 0, "keep": 0, "text": "x".repeat(3_000_000), "clock": ""});
        let upload = json!({"number": number, "splice": splice, "status": {}});
        apply(json!({"seat": [1, 7, {"upload": upload}]})).is_ok()
    });
    fitting.count()
}

#[test]
fn a_seat_holds_many_full_attempts_and_what_an_earlier_server_refused_stays_refused() {
    assert_eq!(attempts_that_fit(LogVersion::CURRENT), 11);
    assert_eq!(attempts_that_fit(LogVersion::V2), 1);
}
