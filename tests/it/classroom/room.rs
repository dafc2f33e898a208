//! What the room is shown: the blackboard, the projector, the seat cards, and the teacher's page.

use serde_json::{Value, json};

use podlab_classroom::blackboard::Blackboard;
use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::stored::LogVersion;
use podlab_page::{Occasion, Page};

use super::access::{seated, upload};
use super::results::{in_exam, inputs, send_exam, words};
use super::roster::{ROSTER, serve};
use super::server::{EXAM, LESSON, Server};
use super::workshop::{Room, TEACHER};
use crate::harness::slow;

#[slow]
#[test]
fn a_seat_types_along_with_a_presentation_and_the_next_lesson_wipes_the_blackboard() {
    let mut room = Room::with(&[EXAM]);
    room.does(TEACHER, "", "Nobody has joined");
    room.does(TEACHER, "m 'Type <b>along' enter", "Sending");
    room.apps[TEACHER].tick(60_000_000);
    room.does(TEACHER, "", "n lesson");
    room.teacher_chooses("Timer", "5 min");
    room.does(TEACHER, "down down enter", "Timer: 5 min left");
    room.teacher_chooses("Present", "The lab");
    room.does(TEACHER, "enter 'kubectl create namespace shown' enter", "You are presenting");

    let late = room.join("Ada");
    room.does(late, "", "(?s)typed: kubectl create namespace shown.*5 min left.*Type <b>along");
    let wall = words(&room.server.page("Projector", ""));
    assert!(wall.contains("Type &lt;b&gt;along"), "{wall}");
    assert!(wall.ends_with("$ kubectl create namespace shown"), "{wall}");
    room.does(late, "ctrl-o down enter enter", "namespace/shown created");
    room.does(TEACHER, "? q", "(?s)not answered yet.*kubectl create namespace shown");

    room.does(TEACHER, "m 'Two more minutes'", "enter send +esc back");
    room.does(TEACHER, "enter", "Sending");
    room.does(late, "", "Two more minutes");
    room.does(TEACHER, "n enter down enter", "Sending");
    let screen = room.does(late, "", "Where are objects stored");
    assert!(!["Teacher:", "typed:", "Timer"].iter().any(|it| screen.contains(it)), "{screen}");
}

#[slow]
#[test]
fn the_teachers_page_groups_people_by_what_holds_them_up() {
    let roster = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/classroom/roster.csv");
    let mut room = Room::with(&["--roster", roster]);
    for (name, step, obstacle) in [
        ("Bob", 1, json!("goal")),
        ("Cy", 0, json!("question")),
        ("Dee", 1, json!("goal")),
        ("Eve", usize::MAX, json!({"part": 99})),
    ] {
        let mut request = upload(0, 0, "", json!({}));
        let command = format!("echo\u{1b}{name}");
        request["plea"]["standing"] =
            json!({"step": step, "obstacle": obstacle, "command": command});
        room.server.request("api/seat", &seated(&room.server, name), request);
    }
    room.does(TEACHER, "", "Joined: 4");
    room.does(TEACHER, "end", "echo Eve");
    assert!(words(&room.server.page("Projector", "")).contains("Step 1 1 Step 2 3"));

    let app = &mut room.apps[TEACHER];
    let desk = json!(Page::open(app).update(app, Occasion::Other))["desk"].take();
    let groups = desk["groups"].as_array().unwrap().iter().map(|group| {
        let people = group["people"].as_array().unwrap().iter();
        let people: String =
            people.map(|it| format!("  {} {}\n", it["name"], it["command"])).collect();
        format!("{} {}\n{people}", group["place"], group["reason"])
    });

    assert_eq!(desk["absent"], json!(["Ada Lovelace", "Grace Hopper", "Zoë Müller"]));
    insta::assert_snapshot!(groups.collect::<String>(), @r#"
    "" "Working"
      "Eve (guest)" "echo Eve"
    "Step 1" "The question is not answered yet."
      "Cy (guest)" "echo Cy"
    "Step 2 · The flag exists" "The goal is not reached yet."
      "Bob (guest)" "echo Bob"
      "Dee (guest)" "echo Dee"
    "#);
}

#[slow]
#[test]
fn the_progress_in_an_exam_is_unknown_if_its_replay_has_failed() {
    let mut room = Room::with(&[EXAM]);
    let (ada, bob) = (seated(&room.server, "Ada"), seated(&room.server, "Bob"));
    send_exam(&room.server);

    let work = inputs(&["choose 0 1", "hand in"]);
    let damaged = format!("{}\n{work}", json!({"at": 1, "input": {"unheardOf": true}}));
    for (seat, lines) in [(&ada, &damaged), (&bob, &work)] {
        let request = in_exam(upload(0, 0, lines, json!({})));
        let (status, answer) = room.server.request("api/seat", seat, request);
        assert_eq!(status, 200, "{answer}");
    }

    room.does(TEACHER, "", "Bob.* 1/2");
    room.does(TEACHER, "", r"Ada.* \?/2");
}

#[slow]
#[test]
fn the_projector_has_the_options_in_the_order_of_the_seats() {
    let options = ["Alfa", "Bravo", "Charlie", "Delta"];
    let with_replies = options.map(|it| format!("{{say: {it}, reply: Well.}}")).join(", ");
    let lesson = std::fs::read_to_string(LESSON).unwrap().replace("Node, ConfigMap", &with_replies);
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("shuffled.yaml");
    std::fs::write(&file, lesson.replace("{name: flag}", "{name: shuffled}")).unwrap();
    let any = regex::Regex::new(&options.join("|")).unwrap();
    let order = |text: &str| Vec::from_iter(any.find_iter(text).map(|it| it.as_str().to_owned()));

    let mut room = Room::with(&[file.to_str().unwrap()]);
    let ada = room.join_in_second_lesson("Ada", "Alfa");
    let at_seat = order(&room.does(ada, "", "Alfa"));
    room.does(ada, "1 enter", "SECRET reason");

    assert_ne!(at_seat, options);
    assert_eq!(order(&room.server.page("Projector", "")), at_seat);
}

#[test]
fn the_projector_and_the_cards_prepare_people_for_the_warning_of_their_browser() {
    let folder = tempfile::tempdir().unwrap();
    let site = tempfile::tempdir().unwrap();
    for file in ["index.html", "service-worker.js"] {
        std::fs::write(site.path().join(file), "").unwrap();
    }
    let roster = ROSTER.replace("Hopper", "<i>Hopper");
    let server = serve(folder.path(), roster, &["--site", site.path().to_str().unwrap()]);

    let (wall, cards) = (server.page("Projector", ""), server.page("Cards", ""));
    assert!(wall.contains("will show a warning") && wall.contains("class=\"projector\""));
    assert_eq!(cards.matches("will show a warning").count(), 3);
    assert!(cards.contains("Grace &lt;i&gt;Hopper") && cards.contains("<svg"));
    assert_eq!(server.request("links/WRONG/cards.html", "", Value::Null).0, 404);

    server.request("api/seat", &seated(&server, "Bob"), upload(0, 0, "", json!({"stepsDone": 1})));
    assert!(server.page("Projector", "").contains("class=\"projector under-way\""));
}

#[test]
fn a_qr_code_is_shown_only_if_it_leads_to_a_page() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[]);
    // That depends on how the program under test was built.
    let has_site = server.request("", "", Value::Null).0 == 200;

    assert_eq!(server.greeting.contains('█'), has_site);
    assert_eq!(server.greeting.starts_with("Only terminals can join"), !has_site);
    let to_teach = format!("To teach     podlab teach \"{}\"", server.printed("Teacher"));
    assert_eq!(server.greeting.contains(&to_teach), !has_site);
    assert_eq!(server.greeting.contains("(not for a browser)"), !has_site);
    for page in ["Projector", "Cards"].map(|label| server.page(label, "")) {
        assert_eq!(page.contains("<svg"), has_site);
        assert_eq!(page.contains("podlab join https"), !has_site);
    }
}

#[test]
fn a_stored_class_opens_with_its_blackboard_and_where_its_seats_stand() {
    let rows =
        concat!(include_str!("class-version-4.jsonl"), include_str!("class-version-4-room.jsonl"));
    let mut rows = rows.lines().map(|row| serde_json::from_str::<Value>(row).unwrap());
    let mut class: Class = serde_json::from_value(rows.next().unwrap()["snapshot"].take()).unwrap();
    for mut batch in rows.map(|mut row| row["batch"].take()) {
        for event in serde_json::from_value::<Vec<Event>>(batch["events"].take()).unwrap() {
            event.apply(&mut class, batch["at"].as_u64().unwrap(), LogVersion::V4.rules()).unwrap();
        }
    }

    let class: Class = serde_json::from_str(&serde_json::to_string(&class).unwrap()).unwrap();
    let board = Blackboard::of(&class);
    assert_eq!(board.commands, ["kubectl get pods"]);
    let left = [0, 310, 360].map(|seconds| board.seconds_left(1_798_722_080 + seconds));
    assert_eq!(left, [Some(300), Some(0), None]);
    assert_eq!(json!(class.seats[&1].latest())["standing"]["command"], "ls");
}
