//! Somebody on the roster joins with the code of the class.

use podlab_classroom::seat_client::SavedSeat;
use serde_json::{Value, json};

use super::access::{action, seated, upload};
use super::results::inputs;
use super::roster::{ROSTER, arrives, join, serve};
use super::server::Server;
use super::workshop::{Room, TEACHER};
use crate::harness::slow;

const ROSTER_FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/classroom/roster.csv");

fn merge(server: &Server, guest: &str, person: &str) -> u16 {
    let request =
        json!({"client": 9, "since": 0, "plea": {"merge": {"guest": guest, "person": person}}});
    server.request("api/teacher", server.teacher_secret(), request).0
}

#[test]
fn a_part_of_a_name_on_the_roster_is_sent_to_its_link() {
    let folder = tempfile::tempdir().unwrap();
    let server = serve(folder.path(), format!("{ROSTER}9,王小明,,\n8,Jean-Luc Roy,,\n"), &[]);
    let code = server.printed("Code");

    for name in ["Ada", "hopper", "Ada L.", "Zoe", "小明", "Jean", "ada@example.edu"] {
        let (status, answer) = join(&server, code, name);
        assert!(status == 422 && answer.contains("Open the link"), "{name}: {answer}");
    }
    for name in ["Ada Yonath", "Adam", "Love", "L", "李小明", "?"] {
        assert_eq!(join(&server, code, name).0, 200, "{name}");
    }
}

#[slow]
#[test]
fn a_guest_becomes_a_person_of_the_roster_without_an_interruption() {
    let mut room = Room::with(&["--roster", ROSTER_FILE]);
    let guest = room.server.join("Gracie");
    let seat = room.sit_down(SavedSeat::new(guest.clone()));
    room.does(seat, "1 enter enter", "you are a guest");
    room.does(TEACHER, "", r"Gracie \(guest\)");

    room.does(TEACHER, "space", "Keys act on Gracie");
    room.teacher_chooses("Merge with", "(?s)Ada Lovelace.*Grace Hopper");
    room.does(TEACHER, "enter", "Is Gracie Grace Hopper");
    room.does(TEACHER, "down enter", "Grace Hopper +working +2/2");
    room.does(seat, "", "Grace Hopper. Need help");
    room.does(seat, "'create configmap flag' enter wait:1s enter", "(?s)SECRET debrief.*Handed in");

    room.server.restart();
    let grace = arrives(&room.server, "Grace");
    let gradebook = room.server.page("Results", "moodle.csv");
    assert!(gradebook.contains("grace@example.edu,,100,100"), "{gradebook}");

    // Both codes lead to the seat, so both end with it.
    let removal = json!({"order": {"serial": 99, "seats": [1], "order": "remove"}});
    room.server.request("api/teacher", room.server.teacher_secret(), action(removal));
    assert_eq!([guest, grace].map(|code| join(&room.server, &code, "").0), [401, 401]);
}

#[slow]
#[test]
fn a_person_with_two_seats_keeps_the_work_of_both_and_goes_on_with_the_better() {
    let solved = inputs(&["answer 1", "advance", "kubectl create configmap flag"]);
    let begun = inputs(&["answer 1"]);

    for (of_guest, of_ada) in [(&solved, &begun), (&begun, &solved)] {
        let folder = tempfile::tempdir().unwrap();
        let server = serve(folder.path(), ROSTER, &[]);
        let (guest, ada) = (seated(&server, "Countess"), arrives(&server, "Ada"));
        server.request("api/seat", &guest, upload(0, 0, of_guest, json!({})));
        server.request("api/seat", &ada, upload(0, 0, of_ada, json!({})));

        for _repeat in 0..2 {
            assert_eq!(merge(&server, &guest, &ada), 200);
        }
        let results = server.page("Results", "results.csv");
        assert_eq!(results.matches("Ada Lovelace,flag,").count(), 2, "{results}");
        let grades = server.page("Results", "grades.csv");
        assert!(grades.contains("ada@example.edu,,100,100,yes,0,,"), "{grades}");
        assert!(!grades.contains("Countess"), "{grades}");

        let view = |secret| server.request("api/seat", secret, action(Value::Null)).1;
        assert!(view(&ada).contains("create configmap flag"));
        assert!(view(&guest).contains("your own link"));
    }
}

#[test]
fn only_the_teacher_merges_and_only_a_guest_with_a_person_of_the_roster() {
    let folder = tempfile::tempdir().unwrap();
    let server = serve(folder.path(), ROSTER, &[]);
    let [ada, grace] = ["Ada", "Grace"].map(|name| arrives(&server, name));
    let guest = seated(&server, "Eve");

    assert_eq!([merge(&server, &ada, &grace), merge(&server, &guest, "NOBODY")], [400, 400]);
    let request =
        json!({"client": 1, "since": 0, "plea": {"merge": {"guest": guest, "person": ada}}});
    assert_eq!(server.request("api/seat", &guest, request).0, 400);
    let (_, view) = server.request("api/seat", &guest, action(Value::Null));
    assert!(view.contains("Eve") && !view.contains("Ada") && !view.contains(&ada), "{view}");
}
