//! Exams with hosts and questions, played in the app and in the plain mode.

use std::sync::Arc;

use podlab_app::plain::block::Block;
use podlab_engine::SimDuration;
use podlab_plain::PlainMode;
use podlab_scenario::lint::lint;
use podlab_scenario::load::load;
use podlab_scenario::{Language, Run, draw};
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use podlab_session::{Progress, Session};
use podlab_tui::TerminalApp;

use crate::harness::{assert_shows, at_home, press, slow, sweep};

const EXAM: &str = include_str!("attempt/hosts.yaml");
const RED: &str = "'kubectl create configmap settings --from-literal=colour=red' enter wait:1s";

fn in_exam() -> TerminalApp {
    let mut app = at_home();
    app.open(Arc::new(load("hosts.yaml", EXAM).unwrap())).unwrap();
    app
}

/// Half of the first task, the second one and the question. The learner stays on the second host
/// for so many seconds.
fn played(seconds: u64) -> TerminalApp {
    let mut app = in_exam();
    press(&mut app, &format!("? F enter wait:1s {RED} 'exit' enter wait:1s"));
    press(&mut app, "'ssh two' enter wait:1s 'kubectl delete configmap old' enter");
    app.session_mut().unwrap().run_for(SimDuration::from_secs(seconds));
    press(&mut app, "'exit' enter wait:1s 'ssh one' enter wait:1s 'cat note' enter wait:1s");
    press(&mut app, "? right right down enter");
    app
}

fn replayed(text: &str) -> podlab_session::attempt::Replay {
    let mut replay = Attempt::parse("hosts", text).unwrap().replay().unwrap();
    while replay.advance() {}
    replay
}

#[test]
fn ssh_leads_to_the_host_of_a_task_and_exit_back() {
    let mut app = in_exam();
    assert_shows(&mut app, "? ':topology' enter", "The base host has no cluster");
    assert_shows(&mut app, "enter wait:1s 'cat note' enter wait:1s", "one ~ $ cat note");
    assert_shows(&mut app, "? down", "You are still on one: exit, then ssh two");

    // The views show the cluster of the host, and close with it.
    assert_shows(&mut app, "? : 'configmaps' enter", "kube-root-ca.crt");
    assert_shows(&mut app, "; 'exit' enter wait:1s", "Connection to one closed.");
    assert_shows(&mut app, "", "Do this task on its host: ssh two");

    // What is typed before the login has answered is meant for the host.
    let session = app.session_mut().unwrap();
    session.type_keys(0, b"ssh two\r".to_vec());
    session.run_for(SimDuration::from_millis(20));
    session.type_keys(0, b"hostname -s\r".to_vec());
    assert_shows(&mut app, "wait:1s", "two ~ $ hostname -s");
}

#[slow]
#[test]
fn the_report_goes_by_competency_and_home_offers_a_drill_of_the_weakest() {
    let mut app = played(1);
    let screens = ["", "? H", "enter", "pgdn"].map(|keys| press(&mut app, keys));
    insta::assert_snapshot!(screens.join("\n"));

    assert_shows(&mut app, "q down enter end enter end up up", "Drill: ConfigMaps and Secrets");
    assert_shows(&mut app, "", "scored 2 of 4 points");
    assert_shows(&mut app, "enter", "Drill 1: ConfigMaps and");

    // Without any point there, it stays the weakest, and the next drill is another draw.
    assert_shows(
        &mut app,
        "enter ? H enter q down enter end enter end up up",
        "Your results: #1 0%",
    );
    assert_shows(&mut app, "enter", "Drill 2: ConfigMaps and");
}

#[slow]
#[test]
fn an_attempt_is_resumed_rewound_and_graded() {
    // Long enough for the first host to rest.
    let mut app = played(370);
    let unfinished = app.session().unwrap().attempt_text();
    let replay = replayed(&unfinished);
    assert_eq!(replay.diverged_after(), None);

    let mut session: Session = replay.finish();
    assert!(session.lesson().steps()[0].is_flagged);
    assert_eq!(session.lesson().visited_step(), Some(0));
    assert_eq!(session.attempt_text(), unfinished);

    // A rewind begins at a checkpoint, and has to come to the same history.
    session.rewind(session.arrived_at() + SimDuration::from_secs(12));
    assert_eq!(session.lesson().visited_step(), Some(1));
    assert_eq!(replayed(&session.attempt_text()).diverged_after(), None);

    press(&mut app, "; 'finish' enter wait:1s");
    let attempt = Attempt::parse("hosts", &app.session().unwrap().attempt_text()).unwrap();
    let grade = Grade::of(attempt, Language::English).unwrap();
    let rows =
        grade.goals.iter().map(|it| format!("{} {:?} {:?}\n", it.title, it.result, it.commands));
    insta::assert_snapshot!(format!("{}/{} {:?}\n{}", grade.points, grade.points_max, grade.notes, rows.collect::<String>()), @r#"
    5/7 ["step 1: The colour is wrong."]
    Settings NotReached ["kubectl create configmap settings --from-literal=colour=red", "exit", "cat note", "finish"]
    Tidy up Reached ["kubectl delete configmap old", "exit"]
    Where are objects stored? Reached []
    "#);
}

#[test]
fn a_replay_notices_another_history_on_a_host() {
    let mut app = in_exam();
    press(&mut app, "? down enter wait:2s 'exit' enter wait:1s");

    let mut attempt = Attempt::parse("hosts", &app.session().unwrap().attempt_text()).unwrap();
    attempt.scenario =
        Arc::new(load("hosts.yaml", &EXAM.replace("name: old", "name: new")).unwrap());
    let mut replay = attempt.replay().unwrap();
    while replay.advance() {}
    assert!(replay.diverged_after().is_some());
}

#[test]
fn the_plain_mode_shows_one_task_at_a_time() {
    let mut app = in_exam();
    let mut plain = PlainMode::default();
    let mut transcript: String = plain.poll(&mut app).iter().map(Block::to_string).collect();

    let lines =
        ["flag", "ssh one", "cat note", "next", "exit", "task 4", "task 3", "7", "2", "tasks"];
    for line in lines {
        let mut blocks = plain.enter(&mut app, line);
        app.tick(1_000_000);
        blocks.extend(plain.poll(&mut app));
        transcript += &format!("> {line}\n");
        transcript.extend(blocks.iter().map(Block::to_string));
    }
    insta::assert_snapshot!(transcript);
}

#[test]
fn results_are_merged_and_the_latest_of_a_competency_counts() {
    let result = |number: u64, points: u32| {
        let score = serde_json::json!({"points": points, "pointsMax": 10});
        serde_json::json!({"result": {"number": number, "score": score, "competencies": {"a": score}}})
    };
    let progress = |scenarios| {
        Progress::from_json(&serde_json::json!({"scenarios": scenarios}).to_string()).unwrap()
    };

    let mut own = progress(serde_json::json!({"exam": result(1, 2), "drill": result(2, 4)}));
    assert_eq!(own.weak_competencies()[0].1.points, 4);
    own.merge(&progress(serde_json::json!({"exam": result(3, 10)})));
    assert_eq!(own.weak_competencies(), []);
}

#[slow]
#[test]
fn full_exams_are_solved_by_their_solutions() {
    for name in sweep(&["kcna"][..], &["kcna", "cka", "ckad"]) {
        let exam = draw::find(&format!("exam-{name}-full-1")).unwrap();
        assert_eq!(lint(&exam).iter().map(ToString::to_string).collect::<Vec<_>>(), [""; 0]);

        let mut run = Run::open(Arc::clone(&exam), 1).unwrap();
        run.run_all(&exam.spec().solutions[0].run).unwrap();
        assert_eq!(run.transcript().iter().find(|entry| entry.code != 0), None);
        assert!(run.run_until_solved(SimDuration::from_secs(120)), "{name}");
    }
}

#[slow]
#[test]
fn a_task_that_needs_its_own_cluster_is_never_in_a_short_exam() {
    let drill = draw::drill_name("CKA/cluster-architecture/high-availability", 1);
    assert!(draw::find(&drill).unwrap().text.contains("Replace an etcd member"));
    assert!(!draw::all_exam_tasks().text.contains("Replace an etcd member"));
}
