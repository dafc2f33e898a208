//! A teacher's app goes away while it looks at a seat.

use std::time::Duration;

use podlab_classroom::seat_client::SavedSeat;
use serde_json::{Value, json};

use super::access::{action, seated};
use super::server::Server;
use super::workshop::{Room, TEACHER};
use crate::harness::{at_home, slow};

fn state_of(server: &Server, seat: &str) -> Value {
    let (_, view) = server.request("api/seat", seat, action(json!({"hand": false})));
    serde_json::from_str::<Value>(&view).unwrap()["view"]["seat"].take()
}

#[slow]
#[test]
fn a_teacher_who_is_gone_lets_go_of_the_seat_and_looks_again_on_returning() {
    let mut room = Room::with(&[]);
    let secret = room.server.join("Ada");
    let ada = room.sit_down(SavedSeat::new(secret.clone()));
    room.does(TEACHER, "", "Ada +working");
    room.does(TEACHER, "enter", "Ada's cluster, live");
    room.until(|apps| apps[TEACHER].session().is_some());
    room.does(TEACHER, "ctrl-o enter", "You have taken over");
    room.does(ada, "", "The teacher has taken over");

    let teacher = std::mem::replace(&mut room.apps[TEACHER], at_home());
    room.server.restart();
    let has_ended = (0..120).any(|_| {
        std::thread::sleep(Duration::from_secs(1));
        state_of(&room.server, &secret)["isWatched"] == false
    });
    assert!(has_ended);
    room.does(ada, "", "Need help");

    room.apps[TEACHER] = teacher;
    room.does(ada, "", "The teacher is looking");
}

#[test]
fn a_seat_is_watched_until_the_last_teacher_has_left_it() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[]);
    let ada = seated(&server, "Ada");

    for (client, seat, is_watched) in
        [(1, Some(1), true), (2, Some(1), true), (1, None, true), (2, None, false)]
    {
        let request = json!({"client": client, "since": 0, "action": {"watch": seat}});
        server.request("api/teacher", server.teacher_secret(), request);
        assert_eq!(state_of(&server, &ada)["isWatched"], is_watched);
    }
}
