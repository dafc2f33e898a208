//! Exams by the server's clock: deadlines, extra time, and a paper for each seat.

use std::sync::Arc;
use std::time::Duration;

use podlab_classroom::arrangements::Arrangements;
use podlab_classroom::class::{Class, Settings};
use podlab_classroom::event::Event;
use podlab_classroom::handout::ClassLesson;
use podlab_classroom::protocol::AttemptId;
use podlab_classroom::seat_client::SavedSeat;
use podlab_classroom::sitting::deadline_of;
use podlab_classroom::stored::LogVersion;
use podlab_scenario::Language;
use podlab_scenario::paper::Source;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use serde_json::{Value, json};

use super::access::{seated, upload};
use super::results::{in_exam, inputs, send_exam, words};
use super::server::{EXAM, LESSON, Server};
use super::workshop::{Room, TEACHER};
use crate::harness::{fields, podlab, slow};

const VARIED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/classroom/varied.yaml");
/// The time limit of the exam in both files.
const LIMIT: u64 = 1_200;

/// A class whose clock the test sets. Ada has the seat 1, and Zoë, with 25 % more time, the seat 2.
/// Both were sent the exam at the second 0.
struct Hall(Class);

impl Hall {
    fn new() -> Self {
        let settings = Settings {
            code: String::new(),
            teacher_secret: String::new(),
            projector_secret: String::new(),
            results_secret: String::new(),
            certificate: String::new(),
            seed: 1,
            started_at: 0,
            delete_at: None,
        };
        let lessons = [LESSON, EXAM].map(|file| std::fs::read_to_string(file).unwrap());
        let lessons = lessons.map(|text| Arc::new(ClassLesson::try_from(text).unwrap()));
        let mut hall = Self(Class::new(settings, lessons.into(), 10 * LIMIT));

        let roster = json!([
            {"secret": "A", "name": "Ada"},
            {"secret": "Z", "name": "Zoë", "extraTime": {"percent": 25}},
            {"secret": "L", "name": "Late"},
        ]);
        hall.event(0, json!("deadlines"));
        hall.event(0, json!({"roster": roster}));
        for (secret, seat) in [("A", 1), ("Z", 2)] {
            hall.event(0, json!({"admit": secret}));
            hall.event(0, json!({"seat": [seat, 7, "claim"]}));
        }
        hall.order(0, json!({"lesson": 1}));
        hall
    }

    fn event(&mut self, now: u64, event: Value) {
        let event: Event = serde_json::from_value(event).unwrap();
        event.apply(&mut self.0, now, LogVersion::CURRENT.rules()).unwrap();
    }

    fn order(&mut self, now: u64, order: Value) {
        self.event(now, json!({"teacher": [9, {"order": {"serial": now + 1, "order": order}}]}));
    }

    /// The seat sends all its inputs, having heard of the server's latest revision.
    fn sends(&mut self, now: u64, seat: usize, lines: &[&str]) {
        let base = self.0.seats[&seat].latest().transcript.revision;
        let mut request = in_exam(upload(base, 0, &inputs(lines), json!({})));
        self.event(now, json!({"seat": [seat, 7, request["action"].take()]}));
    }

    fn left(&self, now: u64, seat: usize) -> Option<u64> {
        deadline_of(&self.0, self.0.seats[&seat].latest()).map(|it| it.seconds_left(now))
    }

    fn points(&self, seat: usize) -> u32 {
        let text = self.0.attempt_text(AttemptId { seat, number: 1 }).unwrap();
        Grade::of(Attempt::parse("seat", &text).unwrap(), Language::English).unwrap().points
    }
}

#[test]
fn an_exam_counts_as_it_stood_at_each_persons_deadline() {
    let mut hall = Hall::new();
    for seat in [1, 2] {
        hall.sends(LIMIT, seat, &["choose 0 1"]);
        hall.sends(LIMIT + 1, seat, &["choose 0 1", "choose 1 0"]);
    }
    assert_eq!([1, 2].map(|seat| hall.left(LIMIT + 1, seat)), [None, Some(299)]);

    // Neither has handed in. What Ada sends from now on is practice.
    hall.sends(LIMIT + 2, 1, &["choose 0 1", "choose 1 0", "hand in"]);
    hall.event(LIMIT + 301, json!("timeUp"));
    assert_eq!([1, 2].map(|seat| hall.points(seat)), [1, 2]);
}

#[test]
fn a_pause_holds_the_clock_and_a_latecomer_has_the_same_deadline() {
    let mut hall = Hall::new();
    hall.order(100, json!({"pause": true}));
    hall.event(2 * LIMIT, json!("timeUp"));
    hall.order(2 * LIMIT, json!({"pause": false}));
    hall.event(2 * LIMIT + 100, json!({"admit": "L"}));

    let left = [1, 2, 3].map(|seat| hall.left(2 * LIMIT + 100, seat).unwrap());
    assert_eq!(left, [1_000, 1_300, 1_000]);
}

#[test]
fn extra_time_counts_once_and_reopens_an_exam_that_has_run_out() {
    let mut hall = Hall::new();
    hall.sends(10, 1, &["choose 0 1"]);
    hall.event(LIMIT + 1, json!("timeUp"));
    for _repeat in 0..2 {
        hall.event(LIMIT + 60, json!({"grant": [9, {"serial": 1, "seats": [1], "minutes": 5}]}));
    }
    assert_eq!([1, 2].map(|seat| hall.left(LIMIT + 60, seat)), [Some(300), Some(240)]);

    hall.sends(LIMIT + 100, 1, &["choose 0 1", "choose 1 0"]);
    hall.event(LIMIT + 361, json!("timeUp"));
    assert_eq!(hall.points(1), 2);
}

#[test]
fn seats_can_send_their_inputs_if_no_server_ran_at_the_deadline() {
    let mut hall = Hall::new();
    hall.event(LIMIT + 100, json!("timeUp"));
    hall.sends(LIMIT + 105, 1, &["choose 0 1"]);
    hall.event(LIMIT + 131, json!("timeUp"));
    assert_eq!((hall.left(LIMIT + 131, 1), hall.points(1)), (None, 1));
}

#[test]
fn version_3_of_a_class_opens_with_its_roster_weights_and_sittings() {
    let rows = include_str!("class-version-3-course.jsonl").lines();
    let mut rows = rows.map(|row| serde_json::from_str::<Value>(row).unwrap());
    let mut hall = Hall(serde_json::from_value(rows.next().unwrap()["snapshot"].take()).unwrap());
    for batch in rows.map(|mut row| row["batch"].take()) {
        let at = batch["at"].as_u64().unwrap();
        let all = |field: &str| batch[field].as_array().cloned().into_iter().flatten();
        all("events").for_each(|event| hall.event(at, event));
        all("arrangements").for_each(|arrangement| hall.event(at, arrangement));
    }

    // All of it outlasts a snapshot.
    let hall = Hall(serde_json::from_str(&serde_json::to_string(&hall.0).unwrap()).unwrap());
    let Arrangements { roster, weights, .. } = Arrangements::of(&hall.0);
    assert_eq!(roster.enrolled()[2].student_number, "0012346");
    assert_eq!(weights.as_ref().unwrap().exams, Some(60));

    // Ada's three seconds have run out. Grace has 15 minutes from the roster and 5 from the teacher.
    assert_eq!((hall.left(0, 1), hall.points(1)), (None, 1));
    let of_grace = hall.0.attempt_text(AttemptId { seat: 2, number: 1 }).unwrap();
    assert!(of_grace.contains("birch") && of_grace.contains("timeLimit: 20m3s"), "{of_grace}");
}

#[slow]
#[test]
fn the_clock_runs_while_a_seat_stands_still_and_the_teacher_gives_it_more_time() {
    let folder = tempfile::tempdir().unwrap();
    let exam = folder.path().join("exam.yaml");
    std::fs::write(&exam, std::fs::read_to_string(EXAM).unwrap().replace("20m", "15s")).unwrap();
    let mut room = Room::with(&[exam.to_str().unwrap()]);
    let secret = room.server.join("Ada");
    let ada = room.sit_down(SavedSeat::new(secret));
    send_exam(&room.server);
    room.does(ada, "", r"(?s)0:\d\d left.*Where are objects stored");
    room.does(ada, "down enter", "Who binds Pods");
    room.until(|apps| !apps[ada].has_unsent_inputs());
    room.does(TEACHER, "", r"Ada .* 0:\d\d left");

    // Her app gets no ticks, as in a hidden tab.
    assert!((0..150).any(|_| {
        std::thread::sleep(Duration::from_millis(200));
        words(&room.server.page("Projector", "")).contains("Handed in 1")
    }));
    room.does(ada, "", "(?s)releases them.*Time is up");
    let results = room.server.page("Results", "results.csv");
    assert!(results.contains("Ada,quiz,false,1,2"), "{results}");

    room.does(TEACHER, "space ctrl-o down down down enter", "Give extra time: Ada");
    room.does(TEACHER, "down enter", r"Ada .* [45]:\d\d left");
    room.does(ada, "", r"(?s)[45]:\d\d left.*You have 5 min of extra time");

    // More time for an exam that is under way does not interrupt it.
    room.does(TEACHER, "ctrl-o down down down enter enter", "Sending");
    room.does(ada, "", r"(?s)[56]:\d\d left.*You have 6 min of extra time");
    room.does(ada, "right enter ? H enter", "Handed in. The teacher");
    let grades = room.server.page("Results", "grades.csv");
    assert!(grades.contains("Ada,,,,100,100,yes,6,"), "{grades}");
}

#[slow]
#[test]
fn seats_get_different_papers_and_each_is_graded_by_its_own() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[VARIED]);
    let seats = ["Ada", "Bob"].map(|name| seated(&server, name));
    send_exam(&server);

    // Bob copies Ada's command.
    let work = inputs(&["kubectl create configmap amber", "choose 1 1", "hand in"]);
    let views = seats
        .each_ref()
        .map(|seat| server.request("api/seat", seat, in_exam(upload(0, 0, &work, json!({})))).1);
    assert!(views[1].contains("ConfigMap birch") && !views[1].contains("cedar"), "{}", views[1]);

    let csv = server.page("Results", "results.csv");
    assert!(csv.contains("Ada,final,true,2,2") && csv.contains("Bob,final,false,1,2"), "{csv}");
    assert!(server.page("Results", "hardest.csv").contains("goal,Create amber,2,1,"));

    // The teacher's own file gives the same results.
    let teach = format!("teach {} --fingerprint", server.printed("Teacher"));
    podlab(folder.path(), &format!("{teach} {} --export out", server.printed("Certificate")));
    std::fs::copy(VARIED, folder.path().join("final.yaml")).unwrap();
    std::fs::copy(LESSON, folder.path().join("flag.yaml")).unwrap();
    let regraded = "grade out --lessons final.yaml --lessons flag.yaml -o csv";
    assert_eq!(podlab(folder.path(), regraded), (0, csv));
}

#[slow]
#[test]
fn every_paper_of_an_authors_exam_is_tested_and_a_wrong_vary_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let run = |from: &str, to: &str, verb: &str| {
        let text = std::fs::read_to_string(VARIED).unwrap().replace(from, to);
        std::fs::write(folder.path().join("final.yaml"), text).unwrap();
        podlab(folder.path(), &format!("{verb} final.yaml"))
    };

    let (code, printed) = run("cedar", "Not_Valid", "test");
    assert!(code == 1 && printed.contains("paper 3: solution all"), "{printed}");
    assert!(run("[2, 3, 4]", "[2, 3]", "lint").1.contains("the same number of values"));
    assert!(run("    count:", "    cuont:", "lint").1.contains("${cuont} is not used"));
}

#[slow]
#[test]
fn the_papers_of_a_drawn_exam_have_the_same_tasks_with_other_names() {
    for name in ["exam-ckad-3", "exam-cka-full-3", "exam-kcna-full-3"] {
        let exam = podlab_scenario::draw::find(name).unwrap();
        let source = Source::of(&exam).unwrap();
        let papers =
            [0, 1].map(|number| podlab_scenario::load::load(name, &source.text(number)).unwrap());
        let [first, second] = papers.each_ref().map(|paper| &paper.spec().steps);
        assert_eq!(fields(first), fields(&exam.spec().steps));
        assert_ne!(fields(first), fields(second));

        let scoring = |step: &podlab_scenario::format::Step| {
            let ask = step.predict.as_ref().map(|question| question.ask.clone());
            (
                step.points(),
                step.competency().map(str::to_owned),
                step.task.clone().unwrap().review,
                ask,
            )
        };
        assert!(first.iter().map(scoring).eq(second.iter().map(scoring)), "{name}");
    }
}
