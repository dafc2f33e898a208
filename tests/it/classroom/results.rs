//! The results of a class, and the page for its projector.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Condvar, Mutex};
use std::time::Duration;

use podlab_class_server::client::{Address, Client};
use podlab_class_server::database::Location;
use podlab_class_server::replica::Replica;
use podlab_class_server::results::Grader;
use podlab_class_server::server::{self, Options};
use podlab_class_server::tls::Trust;
use podlab_class_server::{now, pages};
use podlab_classroom::class::{Class, Settings};
use podlab_classroom::event::Event;
use podlab_classroom::handout::ClassLesson;
use podlab_classroom::stored::LogVersion;
use podlab_scenario::Language;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::access::{action, seated, upload};
use super::server::{EXAM, LESSON, RUNTIME, Server};
use crate::harness::slow;

/// The lines of an attempt, a second apart. What is no command of kubectl is a note of the lesson.
pub(super) fn inputs(lines: &[&str]) -> String {
    let entries = lines.iter().zip(1_u64..).map(|(line, second)| {
        let input = match line.strip_prefix("kubectl ") {
            Some(line) => json!({"atTerminal": {"invocation": second, "line": line, "files": {}}}),
            None => json!({"note": format!("lesson: {line}")}),
        };
        format!("{}\n", json!({"at": second * 1_000_000, "input": input}))
    });
    entries.collect::<String>() + "{\"at\":9000000}\n"
}

pub(super) fn send_exam(server: &Server) {
    let order = json!({"order": {"serial": 1, "seats": null, "order": {"lesson": 1}}});
    assert_eq!(server.request("api/teacher", server.teacher_secret(), action(order)).0, 200);
}

pub(super) fn in_exam(mut upload: Value) -> Value {
    upload["action"]["upload"]["number"] = json!(1);
    upload
}

fn without_dates(text: &str) -> String {
    let dates = regex::Regex::new(r"\d{4}-\d\d-\d\d( – \d{4}-\d\d-\d\d)?").unwrap();
    dates.replace_all(text.trim_start_matches('\u{feff}'), "DATE").into_owned()
}

/// The words of a page, without its head and its pictures.
pub(super) fn words(page: &str) -> String {
    let markup = regex::Regex::new(r"(?s)<head>.*</head>|<svg.*</svg>|<[^>]*>").unwrap();
    markup.replace_all(page, " ").split_whitespace().collect::<Vec<_>>().join(" ")
}

#[slow]
#[test]
fn each_person_has_a_total_and_a_verdict_and_unanswered_is_not_wrong() {
    let folder = tempfile::tempdir().unwrap();
    let mut server =
        Server::start(folder.path(), &[EXAM, "--class", "<b>March", "--pass-mark", "100"]);
    let solved = inputs(&["answer 1", "advance", "kubectl create configmap flag"]);
    let work = [
        ("Ada", solved.clone(), inputs(&["choose 0 1", "choose 1 1", "hand in"])),
        ("Bob", solved, inputs(&["choose 1 1", "hand in"])),
        (
            "=Cy",
            inputs(&["answer 0", "advance", "hint"]),
            inputs(&["choose 0 1", "choose 1 0", "hand in"]),
        ),
    ];

    let seats = work.each_ref().map(|(name, ..)| seated(&server, name));
    send_exam(&server);
    for (seat, (_, lesson, exam)) in seats.iter().zip(&work) {
        server.request("api/seat", seat, upload(0, 0, lesson, json!({})));
        server.request("api/seat", seat, in_exam(upload(0, 0, exam, json!({}))));
    }
    // This waits for all replays, and their grades outlast the server.
    server.page("Results", "results.csv");
    server.restart();

    insta::assert_snapshot!(without_dates(&server.page("Results", "people.csv")), @"
    class,date,person,points,points_max,percent,passed,questions_right,questions_wrong,questions_unanswered,hints,goals_by_teacher,notes,Raise the flag (1),The quiz (2)
    <b>March,DATE,'=Cy,2,3,66,no,2,1,0,1,0,,0,2
    <b>March,DATE,Ada,2,3,66,yes,2,1,0,0,0,,1,1
    <b>March,DATE,Bob,1,3,33,no,1,1,1,0,0,,1,0
    ");
    insta::assert_snapshot!(without_dates(&server.page("Results", "hardest.csv")), @"
    lesson,step,kind,title,people,right,wrong,unanswered,hints
    The quiz,2,question,Who binds Pods?,3,1,2,0,0
    Raise the flag,2,goal,The flag exists,3,2,1,0,1
    Raise the flag,1,question,Which kind holds settings?,3,2,1,0,0
    The quiz,1,question,Where are objects stored?,3,2,0,1,0
    ");

    let page = without_dates(&words(&server.page("Results", "")));
    for part in [
        "Results: &lt;b&gt;March DATE",
        "People 3 Passed 1 Average 58 %",
        "The hardest concepts Concept People who struggled Wrong answers Hints ConfigMaps 1 / 3 1 1",
        "Question Right Wrong Unanswered Who binds Pods? The quiz 1 2 0",
        "Ada 1 1 2/3 (66 % unweighted) 75 Passed 2 1 0 0 Bob",
        "Bob 1 0 1/3 (33 % unweighted) 50 Not passed The quiz: 0 %, needs 50 % 1 1 1 0",
        "=Cy 0 2 2/3 (66 % unweighted) 50 Not passed Lessons: 0 %, needs 100 %",
    ] {
        assert!(page.contains(part), "no {part} in {page}");
    }
    assert!(!page.contains("Where are objects stored?"), "nobody got it wrong: {page}");
}

#[test]
fn an_exam_counts_as_it_was_first_handed_in() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[EXAM]);
    let eve = seated(&server, "Eve");
    send_exam(&server);

    let first = inputs(&["choose 0 0", "hand in"]);
    server.request("api/seat", &eve, in_exam(upload(0, 0, &first, json!({}))));
    let results = server.page("Results", "results.csv");
    assert!(results.contains("Eve,quiz,false,0,2"), "{results}");

    let rewound = inputs(&["choose 0 1", "choose 1 0", "hand in"]);
    let (_, view) = server.request("api/seat", &eve, in_exam(upload(1, 0, &rewound, json!({}))));
    assert!(view.contains("\"revision\":2"), "{view}");
    assert_eq!(server.page("Results", "results.csv"), results);
}

#[test]
fn the_projector_shows_how_the_answers_are_spread_and_the_clock_of_an_exam() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &[EXAM]);
    let seats = ["Ada", "Bob", "Cy"].map(|name| seated(&server, name));
    let wall = || words(&server.page("Projector", ""));
    let answer = |seat: &str, option: usize| {
        server.request("api/seat", seat, upload(0, 0, "", json!({"answers": {"0": option}})))
    };

    answer(&seats[0], 1);
    assert!(!wall().contains("Which kind"), "{}", wall());
    answer(&seats[1], 0);
    assert!(wall().ends_with("Which kind holds settings? Node 1 ConfigMap 1"), "{}", wall());
    answer(&seats[2], 1);
    assert!(wall().ends_with("Node 1 ✔ ConfigMap 2"), "{}", wall());

    send_exam(&server);
    for (seat, seconds) in seats.iter().zip([10_u64, 301, 900]) {
        let mut clock = in_exam(upload(0, 0, &inputs(&["choose 0 1"]), json!({})));
        clock["action"]["upload"]["splice"]["clock"] =
            json!(format!("{{\"at\":{seconds}000000}}\n"));
        server.request("api/seat", seat, clock);
    }
    // The clock is the server's, whatever those of the seats say.
    let shown = wall();
    let has_clock = shown.contains("The quiz 0:20:00") || shown.contains("The quiz 0:19:");
    assert!(has_clock && shown.ends_with("Working 3 Handed in 0"), "{shown}");
}

static REPLAYS: AtomicUsize = AtomicUsize::new(0);

/// Every attempt gets the grade of one real replay, since 3,000 would take minutes.
fn same_grade(_: &str, header: &str, language: Language) -> Grade {
    static GRADE: std::sync::OnceLock<Grade> = std::sync::OnceLock::new();

    REPLAYS.fetch_add(1, Ordering::Relaxed);
    let text =
        header.to_owned() + &inputs(&["answer 1", "advance", "kubectl create configmap flag"]);
    GRADE
        .get_or_init(|| Grade::of(Attempt::parse("seat", &text).unwrap(), language).unwrap())
        .clone()
}

pub(super) fn class_with(seats: usize) -> Class {
    let settings = Settings {
        code: "CODE".to_owned(),
        teacher_secret: "TEACHER".to_owned(),
        projector_secret: "PROJECTOR".to_owned(),
        results_secret: "RESULTS".to_owned(),
        certificate: String::new(),
        seed: 1,
        started_at: now(),
        delete_at: None,
    };
    let lesson = ClassLesson::try_from(std::fs::read_to_string(LESSON).unwrap()).unwrap();

    let mut class = Class::new(settings, vec![Arc::new(lesson)], now() + 3_600);
    for name in (0..seats).map(|number| format!("Seat {number}")) {
        let joined =
            Event::Joined { secret: name.clone(), nonce: name.clone(), name, seats_max: seats };
        joined.apply(&mut class, now(), LogVersion::CURRENT.rules()).unwrap();
    }
    class
}

#[slow]
#[test]
fn attempts_are_graded_unasked_and_the_results_need_no_replay() {
    open_results(50);
}

#[test]
#[ignore = "a measurement; see docs/contributing/tests.md"]
fn results_of_a_large_class() {
    open_results(3_000);
}

#[expect(clippy::print_stderr, reason = "the measurement is for the person who runs it")]
fn open_results(seats: usize) {
    serve_until_graded(seats, same_grade, async |client| {
        for file in ["", "people.csv", "hardest.csv", "results.csv"] {
            let began = Instant::now();
            let text = client.expect(&format!("results/RESULTS/{file}"), "", None).await.unwrap();
            eprintln!("results/{file}: {} bytes in {:?}", text.len(), began.elapsed());
            assert!(!file.is_empty() || words(&text).contains(&format!("Passed {seats} ")));
        }
    });
    assert_eq!(REPLAYS.load(Ordering::Relaxed), seats);
}

/// Serves a class in this process, and calls `then` once every seat has a grade.
fn serve_until_graded(seats: usize, grader: Grader, then: impl AsyncFnOnce(&Client)) {
    RUNTIME.block_on(async {
        let folder = tempfile::tempdir().unwrap();
        let database = Location::File(folder.path().join("class.db"));
        let (replica, log) = Replica::open(database, "large", class_with(seats)).await.unwrap();
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/", listener.local_addr().unwrap());
        let client = Client::new(Address::parse(&url).unwrap(), Trust::System).unwrap();
        let options = Options {
            url,
            site: None,
            tls: None,
            own_fingerprint: None,
            is_behind_proxy: false,
            seats_max: seats,
            language: Language::English,
            grader,
        };

        let teacher = async {
            let is_graded = || replica.class().seats.values().all(|it| it.latest().graded().is_some());
            while !is_graded() {
                sleep(Duration::from_millis(200)).await;
            }
            then(&client).await;
        };
        tokio::select! {
            () = teacher => {}
            () = sleep(Duration::from_secs(120)) => panic!("the attempts are not graded"),
            () = server::Server::run(Arc::clone(&replica), options, listener) => panic!("the server has ended"),
            ended = log.run(|error| panic!("{error}")) => panic!("the class has ended: {ended:?}"),
        }
    });
}

/// The first seat's replay times out, and the others earn their point.
fn first_times_out(file: &str, header: &str, language: Language) -> Grade {
    if file.starts_with("seat-00001") {
        return Grade { error: Some("TIMEOUT".to_owned()), ..Grade::default() };
    }
    let text =
        header.to_owned() + &inputs(&["answer 1", "advance", "kubectl create configmap flag"]);
    Grade::of(Attempt::parse("seat", &text).unwrap(), language).unwrap()
}

#[test]
fn a_replay_that_timed_out_leaves_the_grade_empty_with_its_note() {
    serve_until_graded(2, first_times_out, async |client| {
        let get = async |file: &str| {
            client.expect(&format!("results/RESULTS/{file}"), "", None).await.unwrap()
        };

        for (file, row) in [
            ("grades.csv", "\nSeat 0,,,,,,,0,TIMEOUT,\n"),
            ("people.csv", ",Seat 0,,1,,,,,,,,TIMEOUT,\n"),
            ("results.csv", "\nSeat 0,,,,,,,,,,,,,,TIMEOUT,"),
        ] {
            let text = get(file).await;
            assert!(text.contains(row), "{file}: {text}");
        }

        let page = words(&get("").await);
        assert!(
            page.contains("Seat 0 TIMEOUT ? ? ? ?") && page.contains("Average 100 %"),
            "{page}"
        );
        let page = words(&get("attempts.html").await);
        assert!(page.contains("Seat 0 ? TIMEOUT"), "{page}");
    });
}

#[test]
fn an_attempt_that_timed_out_may_be_the_best_unless_another_has_every_point() {
    let attempt = Grade { person: "Ada".to_owned(), lesson: "flag".to_owned(), ..Grade::default() };
    let timed_out = Grade { error: Some("TIMEOUT".to_owned()), ..attempt.clone() };

    for (points, row) in [(1, "Ada TIMEOUT ? ? ? ?"), (2, "Ada 2 2/2 100")] {
        let graded = Grade { points, points_max: 2, ..attempt.clone() };
        let page = pages::results(&[graded, timed_out.clone()], Language::English);
        assert!(words(&page).contains(row), "{}", words(&page));
    }
}

struct Graders {
    running: usize,
    most_running: usize,
}

static GRADERS: Mutex<Graders> = Mutex::new(Graders { running: 0, most_running: 0 });
static GRADER_HAS_BEGUN: Condvar = Condvar::new();

fn cores() -> usize {
    std::thread::available_parallelism().unwrap().get()
}

/// Returns once a grader has run on each core at the same time. If the server never gets there, the
/// timeout lets the test end and fail.
fn grade_together(_: &str, _: &str, _: Language) -> Grade {
    let mut graders = GRADERS.lock().unwrap();
    graders.running += 1;
    graders.most_running = graders.most_running.max(graders.running);
    GRADER_HAS_BEGUN.notify_all();

    let is_early = |graders: &mut Graders| graders.most_running < cores();
    let waited = GRADER_HAS_BEGUN.wait_timeout_while(graders, Duration::from_secs(60), is_early);
    waited.unwrap().0.running -= 1;
    Grade::default()
}

#[slow]
#[test]
fn attempts_that_arrive_together_are_graded_on_all_cores() {
    serve_until_graded(3 * cores(), grade_together, async |_| {});
    assert_eq!(GRADERS.lock().unwrap().most_running, cores());
}

#[test]
#[ignore = "a measurement; see docs/contributing/tests.md"]
#[expect(clippy::print_stderr, reason = "the measurement is for the person who runs it")]
fn three_hundred_attempts_arrive_together() {
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start(folder.path(), &["pending-cpu", "--seats", "300"]);
    let seats = Vec::from_iter((0..300).map(|number| seated(&server, &format!("Seat {number}"))));
    let wait_for_grades = || {
        while server.page("Results", "").contains("not graded yet") {
            std::thread::sleep(Duration::from_millis(500));
        }
    };
    send_exam(&server);
    wait_for_grades();

    let solution = inputs(&[
        "answer 1",
        "advance",
        "kubectl get pods",
        "kubectl describe pods",
        "advance",
        "kubectl set resources deployment web --requests=cpu=250m",
    ]);
    let five_minutes = solution.replace("{\"at\":9000000}", "{\"at\":300000000}");
    // A seat that was just graded would wait this long for its next turn.
    std::thread::sleep(Duration::from_secs(30));

    let began = Instant::now();
    for seat in &seats {
        server.request("api/seat", seat, in_exam(upload(0, 0, &five_minutes, json!({}))));
    }
    wait_for_grades();
    eprintln!("graded in {:?}", began.elapsed());

    let results = server.page("Results", "results.csv");
    assert_eq!(results.matches(",pending-cpu,true,").count(), 300, "{results}");
}
