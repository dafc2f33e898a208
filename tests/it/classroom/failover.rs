//! The database of a running class falls back to an older copy.

use serde_json::{Value, json};

use podlab_classroom::seat_client::SavedSeat;

use super::access::{action, seated, upload};
use super::postgres::outcome;
use super::server::{Postgres, RUNTIME, Server};
use super::workshop::{Room, TEACHER};
use crate::harness::{keys_in, slow};

const COPY: &str = "CREATE TABLE older AS TABLE podlab_classes";
/// No connection breaks, so nothing but the rows tells the servers. `TRUNCATE` locks the table, so
/// that the whole log is replaced as in a failover. `DELETE` would miss a row appended meanwhile.
const RESTORE: &str = "TRUNCATE podlab_classes; INSERT INTO podlab_classes TABLE older";

fn view(server: &Server, path: &str, secret: &str, request: Value) -> Value {
    let (status, body) = server.request(path, secret, request);
    assert_eq!(status, 200, "{body}");
    serde_json::from_str(&body).unwrap()
}

fn teacher_view(server: &Server, request: Value) -> Value {
    view(server, "api/teacher", server.teacher_secret(), request)
}

fn names(server: &Server) -> String {
    assert_eq!(server.request("readyz", "", Value::Null).0, 200);
    let list = teacher_view(server, action(Value::Null));
    let names: Vec<&str> = list["view"]["seats"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|seat| seat[1]["name"].as_str())
        .collect();
    names.join(" ")
}

fn latest_attempt(server: &Server, secret: &str) -> Value {
    view(server, "api/seat", secret, action(Value::Null))["view"]["attempt"].take()
}

fn signal(server: &Server, name: &str) {
    let sent =
        std::process::Command::new("kill").args([name, &server.child.id().to_string()]).status();
    assert!(sent.unwrap().success());
}

#[slow(postgres)]
#[test]
fn servers_notice_the_loss_and_no_input_or_order_lands_on_another_seat() {
    let postgres = Postgres::start();
    let folder = tempfile::tempdir().unwrap();
    let start = || Server::start(folder.path(), &["--database", &postgres.url()]);
    let first = start();
    let ada = seated(&first, "Ada");
    postgres.sql(COPY);
    let bob = seated(&first, "Bob");
    let bobs_stamp = view(&first, "api/seat", &bob, action(Value::Null))["stamp"].take();
    let teachers_mark = teacher_view(&first, action(Value::Null))["stamp"]["mark"].take();

    // A server that has never seen Bob gives his number away and writes more rows than were lost,
    // before the first looks again.
    signal(&first, "-STOP");
    postgres.sql(RESTORE);
    let second = start();
    let cy = seated(&second, "Cy");
    seated(&second, "Di");
    signal(&first, "-CONT");

    let note = "{\"at\":1,\"input\":{\"note\":\"of Bob\"}}\n";
    assert_eq!(first.request("api/seat", &bob, upload(0, 0, note, json!({}))).0, 401);
    let mut remove_bob = action(json!({"order": {"serial": 1, "seats": [2], "order": "remove"}}));
    remove_bob["known"]["mark"] = teachers_mark;
    assert_eq!(teacher_view(&first, remove_bob)["stamp"]["hasFallenBack"], true);
    first.join("Ed");
    assert_eq!([names(&first), names(&second)], ["Ada Cy Di Ed"; 2]);
    assert_eq!(latest_attempt(&second, &cy)["delta"]["rest"]["inputs"], "");

    // The receipt brings Bob back: nobody else, under no other name, and not after he was removed.
    let mut comeback = action(Value::Null);
    comeback["known"]["mark"] = bobs_stamp["mark"].clone();
    comeback["known"]["receipt"] = bobs_stamp["receipt"].clone();
    let mut forged = comeback.clone();
    forged["known"]["receipt"]["receipt"]["name"] = json!("Eve");
    assert_eq!(second.request("api/seat", &bob, forged).0, 401);
    assert_eq!(second.request("api/seat", "2222222222222222", comeback.clone()).0, 401);
    for server in [&second, &first] {
        assert_eq!(
            view(server, "api/seat", &bob, comeback.clone())["view"]["attempt"]["id"],
            json!({"seat": 5, "number": 0})
        );
    }
    teacher_view(&first, action(json!({"order": {"serial": 1, "seats": [5], "order": "remove"}})));
    assert_eq!(names(&second), "Ada Cy Di Ed");
    assert_eq!(second.request("api/seat", &bob, comeback).0, 401);

    // The copy may be older than the class itself. Clients without marks take only higher versions
    // and know seats by number.
    let version = teacher_view(&second, action(Value::Null))["view"]["version"].as_u64();
    drop(second);
    postgres.sql("DELETE FROM podlab_classes");
    let flo = first.join("Flo");
    assert_eq!(names(&first), "Flo");
    assert_eq!(first.request("api/seat", &ada, action(Value::Null)).0, 401);
    assert_eq!(latest_attempt(&first, &flo)["id"]["seat"], 6);
    assert!(teacher_view(&first, action(Value::Null))["view"]["version"].as_u64() > version);
}

#[slow(postgres)]
#[test]
fn after_a_failover_seats_and_teacher_send_again_what_is_missing() {
    let postgres = Postgres::start();
    let mut room = Room::with(&["hello-pod", "--database", &postgres.url()]);
    let ada_secret = room.server.join("Ada");
    let ada = room.sit_down(SavedSeat::new(ada_secret.clone()));
    postgres.sql(COPY);

    // All this is lost: a join, a lesson for Bob alone, inputs, a fault, a hand, a pause.
    let bob_secret = room.server.join("Bob");
    let bob = room.sit_down(SavedSeat::new(bob_secret.clone()));
    room.does(ada, "'create namespace of-ada' enter", "created");
    room.does(ada, "ctrl-o enter", "Your hand is up");
    room.does(TEACHER, "", "(?s)Ada +hand up.*Bob");
    room.does(TEACHER, "x 'power off node-1' enter", "Sending");
    room.does(ada, "", "The teacher did this");
    room.does(TEACHER, "down space n enter", "Bob .*hello-pod");
    room.does(bob, "", "Restart policies");
    room.does(bob, "'create namespace of-bob' enter", "created");
    room.does(TEACHER, "p", "Bob +paused");
    room.does(bob, "", "The teacher has paused");
    room.apps[bob].sync_class(10_000_000);
    let bobs_laptop = SavedSeat::parse(&room.saved.borrow()).unwrap();
    room.apps.remove(bob);

    postgres.sql(RESTORE);
    postgres.control("restart -m fast");
    room.server.restart();
    room.server.join("Cy");
    room.does(TEACHER, "", "(?s)Ada +hand up.*Cy +working.*Keys act on everybody");
    let bob = room.sit_down(bobs_laptop);
    room.does(TEACHER, "", "Bob +paused.*hello-pod");
    room.does(bob, "", "(?s)Restart policies.*The teacher has paused");

    // The fault is not repeated, and the next one is not taken for done.
    room.does(TEACHER, "x 'power on node-1' enter", "Sending");
    room.until(|apps| {
        apps[ada].session().unwrap().cluster().is_on("node-1")
            && !apps.iter().any(|app| app.has_unsent_inputs())
    });
    let inputs = |secret: &str| {
        latest_attempt(&room.server, secret)["delta"]["rest"]["inputs"].as_str().unwrap().to_owned()
    };
    assert!(keys_in(&inputs(&ada_secret)).contains("of-ada"));
    assert!(keys_in(&inputs(&bob_secret)).contains("of-bob"));
    assert_eq!(inputs(&ada_secret).matches("NodeDown").count(), 1);
}

#[slow(postgres)]
#[test]
fn a_gap_in_the_log_is_named_and_the_class_goes_on_once_it_is_closed() {
    let postgres = Postgres::start();
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &["--database", &postgres.url()]);
    server.join("Ada");
    server.join("Bob");

    // A restore with `DELETE` leaves such a row if another server appends it at that moment.
    postgres.sql(
        "INSERT INTO podlab_classes SELECT class, 20, body, delete_at FROM podlab_classes \
         ORDER BY number DESC LIMIT 1",
    );
    assert_eq!(
        outcome(&postgres, &postgres.url(), &[]),
        "error: row 5 of the class is missing from podlab_classes; restore the table again, \
         or delete the class's later rows to continue without them\n"
    );
    assert_eq!(server.request("readyz", "", Value::Null).0, 503);
    assert!(RUNTIME.block_on(server.client().join(server.printed("Code"), "Cy")).is_err());

    // The refused join has left no further row behind the gap.
    postgres.sql("DELETE FROM podlab_classes WHERE number = 20");
    server.join("Di");
    assert_eq!(names(&server), "Ada Bob Di");
    assert_eq!(outcome(&postgres, &postgres.url(), &[]), "ok");
}

#[slow(postgres)]
#[test]
fn an_extension_outlasts_a_failover_and_moves_the_deletion_of_every_row() {
    let postgres = Postgres::start();
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &["--database", &postgres.url()]);
    postgres.sql(COPY);

    let end = podlab_class_server::now() + 30 * 86_400;
    teacher_view(&server, json!({"client": 1, "since": 0, "plea": {"extendTo": end}}));
    postgres.sql(RESTORE);
    server.join("Ada");

    assert_eq!(teacher_view(&server, action(Value::Null))["view"]["class"]["endsAt"], end);
    // PostgreSQL refuses a constraint that any row breaks.
    postgres.sql(&format!("ALTER TABLE podlab_classes ADD CHECK (delete_at > {end})"));
}
