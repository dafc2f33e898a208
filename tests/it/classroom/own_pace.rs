//! Classes in which the seats choose their lessons, and lessons that are edited meanwhile.

use podlab_classroom::seat_client::SavedSeat;
use serde_json::{Value, json};

use super::access::{action, seated, upload};
use super::server::{EXAM, LESSON, Server};
use super::workshop::{Room, TEACHER};
use crate::harness::{podlab, press, slow};

fn wish(wish: Value) -> Value {
    json!({"client": 1, "since": 0, "plea": wish})
}

#[slow]
#[test]
fn homework_goes_on_after_a_night_and_an_exam_is_read_once_it_is_released() {
    let mut room = Room::with(&[EXAM, "--own-pace", "--duration", "7d", "--class", "week 1"]);
    assert!(room.server.greeting.contains("ends in 7 days"), "{}", room.server.greeting);
    let secret = room.server.join("Ada");
    let ada = room.sit_down(SavedSeat::new(secret.clone()));

    // She leaves the lesson half done for the exam, which she cannot leave before she hands in.
    room.does(ada, "1 enter", "SECRET reason");
    room.does(ada, "enter 'create namespace half' enter", "half created");
    room.does(ada, "ctrl-o down enter", r"(?s)1. Raise the flag \(open\).*2. The quiz");
    room.does(ada, "enter", "Start the exam");
    room.does(ada, "down enter", "Where are objects stored");
    assert!(!press(&mut room.apps[ada], "ctrl-o").contains("Choose a lesson"));
    room.does(
        ada,
        "esc down enter down enter ? H enter",
        "(?s)releases them.*Next: Raise the flag",
    );
    room.does(ada, "enter", "Make the flag");
    room.apps.pop();

    room.server.restart();
    let ada = room.sit_down(SavedSeat::new(secret));
    room.does(ada, "'get namespace half' enter", "half +Active");
    room.does(ada, "'create configmap flag' enter wait:1s enter", "You have finished every lesson");

    let exam = room.does(ada, "ctrl-o down enter down enter", "releases them");
    assert!(!exam.contains("points in"), "{exam}");
    let people = room.server.page("Results", "people.csv");
    assert!(!room.apps[ada].session().unwrap().scenario().text.contains("SECRET"), "{people}");

    room.does(TEACHER, "ctrl-o down down down enter", "The quiz");
    room.does(TEACHER, "enter", "Sending");
    room.does(ada, "", "(?s)Passed: 1 of 2 points.*SECRET scheduler");
    assert_eq!(room.server.page("Results", "results.csv").matches("\nAda,").count(), 3);
}

#[slow]
#[test]
fn enter_at_the_end_of_a_lesson_asks_before_it_starts_an_exam() {
    // The answers of an exam may be out before a latecomer takes it.
    let mut room = Room::with(&[EXAM, "--own-pace"]);
    let release = wish(json!({"release": "quiz"}));
    room.server.request("api/teacher", room.server.teacher_secret(), release);
    let ada = room.join("Ada");
    room.does(
        ada,
        "1 enter enter 'create configmap flag' enter wait:1s enter",
        "Continue when ready",
    );

    room.does(ada, "enter", "(?s)The quiz is an exam that lasts 20 min.*Not now.*Start the exam");
    // One enter too many only closes the question.
    assert!(!room.does(ada, "enter", "Continue when ready").contains("Start the exam"));
    room.does(TEACHER, "", "Ada +finished .*flag");

    room.does(ada, "enter down enter", "Where are objects stored");
}

#[test]
fn only_the_teacher_sets_the_pace_and_releases_an_exam() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[EXAM]);
    let eve = seated(&server, "Eve");
    let asks = |what: Value| server.request("api/seat", &eve, wish(what));
    let open = |lesson: usize, after: usize| json!({"open": {"lesson": lesson, "after": after}});

    assert!(!server.request("api/seat", &eve, action(Value::Null)).1.contains("The quiz"));
    assert_eq!(asks(open(1, 0)), (400, "The teacher chooses the lessons.".to_owned()));
    assert_eq!(asks(json!({"pace": "own"})).0, 400);
    assert_eq!(asks(json!({"release": "quiz"})).0, 400);

    server.request("api/teacher", server.teacher_secret(), wish(json!({"pace": "own"})));
    assert_eq!(asks(open(7, 0)), (400, "The programme has no such lesson.".to_owned()));
    for _repeat in 0..2 {
        assert!(asks(open(1, 0)).1.contains(r#""id":{"seat":1,"number":1}"#));
    }
    assert_eq!(asks(open(0, 1)), (400, "Hand in first.".to_owned()));
}

#[slow]
#[test]
fn an_edited_lesson_takes_the_place_of_the_old_one() {
    let folder = tempfile::tempdir().unwrap();
    let original = std::fs::read_to_string(LESSON).unwrap();
    let mut server = Server::start(folder.path(), &[EXAM]);
    let early = seated(&server, "Early");
    let answer = "{\"at\":1,\"input\":{\"note\":\"lesson: answer 1\"}}\n";
    server.request("api/seat", &early, upload(0, 0, answer, json!({})));

    // The second edit takes the first one back.
    for title in ["Hoist the flag", "Raise the flag"] {
        let edited = original.replace("Raise the flag", title);
        std::fs::write(folder.path().join("lesson.yaml"), edited).unwrap();
        server.restart();

        let view = server.request("api/teacher", server.teacher_secret(), action(Value::Null)).1;
        let listed =
            serde_json::from_str::<Value>(&view).unwrap()["stamp"]["programme"]["lessons"].take();
        let titles: Vec<&Value> =
            listed.as_array().unwrap().iter().map(|it| &it["title"]).collect();
        assert_eq!(titles, [title, "The quiz"]);

        let handout = |secret: &str| server.request("api/seat", secret, action(Value::Null)).1;
        assert!(handout(&seated(&server, title)).contains(title));
        assert!(handout(&early).contains("Raise the flag"));
        let people = server.page("Results", "people.csv");
        assert!(
            people.lines().next().unwrap().ends_with(&format!("notes,{title} (1)")),
            "{people}"
        );
    }

    std::fs::write(folder.path().join("copy.yaml"), original.replace("Welcome", "Hello")).unwrap();
    let (code, printed) = podlab(folder.path(), "classroom lesson.yaml copy.yaml");
    assert!(code == 2 && printed.contains("has the same metadata.name"), "{printed}");
}
