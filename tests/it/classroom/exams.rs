//! The goals of an exam stay on the server until its answers are released.

use std::sync::Arc;

use podlab_classroom::class::Class;
use podlab_classroom::event::Event;
use podlab_classroom::handout::{ClassLesson, Disclosed};
use podlab_classroom::stored::LogVersion;
use podlab_engine::SimDuration;
use podlab_scenario::load::load;
use podlab_scenario::{Language, Scenario, Text, catalog, draw};
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use serde_json::{Value, json};

use super::access::{action, seated, upload};
use super::results::{class_with, in_exam, inputs, send_exam};
use super::server::{Server, TASKS};
use super::workshop::{Room, TEACHER};
use crate::harness::{podlab, slow, sweep};

const HOSTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/lessons/attempt/hosts.yaml");
const RELEASE: &str = "ctrl-o down down down enter enter";

/// All that tells how an exam is checked or solved.
fn answers_of(exam: &Scenario) -> Vec<String> {
    let translations = |text: &Text| Language::ALL.map(|language| text.get(language).to_owned());

    let mut answers = Vec::new();
    for (index, step) in exam.spec().steps.iter().enumerate() {
        answers.extend(step.goal.iter().map(|goal| goal.expr.clone()));
        for part in exam.goal_parts(index) {
            answers.push(part.expr.clone());
            answers.extend(translations(&part.unmet));
        }
        answers.extend(step.task.iter().flat_map(|task| translations(&task.explanation)));
        answers.extend(step.competency().map(str::to_owned));
        answers.extend(step.predict.iter().flat_map(|question| translations(&question.because)));
    }

    // A task may state a symptom in the words of an `unmet` text.
    let asked: String = exam.spec().steps.iter().flat_map(|step| translations(&step.say)).collect();
    answers.retain(|answer| !asked.contains(answer));
    answers
}

/// The strings of a JSON value, and of the JSON in those.
fn strings_in(value: &Value) -> String {
    match value {
        Value::String(text) if text.starts_with('{') => {
            serde_json::from_str(text).map_or_else(|_| text.clone(), |inner| strings_in(&inner))
        }
        Value::String(text) => format!("{text}\n"),
        Value::Array(items) => items.iter().map(strings_in).collect(),
        Value::Object(fields) => fields.values().map(strings_in).collect(),
        _ => String::new(),
    }
}

fn attempt_at_server(server: &Server) -> String {
    server.request("api/attempts/seat-00001-02.jsonl", server.teacher_secret(), Value::Null).1
}

fn grade_of(text: &str) -> Grade {
    Grade::of(Attempt::parse("seat", text).unwrap(), Language::English).unwrap()
}

#[slow]
#[test]
fn no_answer_of_a_drawn_exam_reaches_a_seat_before_the_release() {
    // The replay of a full exam is quick, since it starts no cluster before the first login.
    for name in
        ["exam-ckad-full-3", "exam-kcna-full-3", "exam-cka-full-3"].into_iter().take(sweep(2, 3))
    {
        let exam = catalog::find(name).unwrap().unwrap();
        let answers = answers_of(&exam);
        assert!(answers.len() > 50, "{name}");

        let folder = tempfile::tempdir().unwrap();
        let server = Server::start(folder.path(), &[name]);
        let eve = seated(&server, "Eve");
        send_exam(&server);
        let view = |request: Value| -> Value {
            serde_json::from_str(&server.request("api/seat", &eve, request).1).unwrap()
        };
        let found_in = |view: &Value| {
            let received = strings_in(view);
            answers.iter().filter(|answer| received.contains(*answer)).collect::<Vec<_>>()
        };

        // She claims all that could earn her something, and hands in.
        let claims = json!({"isFinished": true, "answers": {"0": 0}, "mistakes": [0]});
        let first = view(action(json!("claim")));
        let handed_in = view(in_exam(upload(0, 0, &inputs(&["hand in"]), claims)));
        server.page("Results", "results.csv");
        let graded = view(action(json!("claim")));
        for view in [&first, &handed_in, &graded] {
            assert_eq!(found_in(view), [""; 0], "{name}");

            let handout =
                load("handout", view["view"]["attempt"]["scenario"].as_str().unwrap()).unwrap();
            assert!(handout.spec().solutions.is_empty());
            for step in &handout.spec().steps {
                assert!(step.goal.iter().all(|goal| goal.expr == "false"));
                assert!(step.predict.iter().all(|it| it.answer == it.options.len()));
            }
        }

        let release = json!({"client": 1, "since": 0, "plea": {"release": name}});
        server.request("api/teacher", server.teacher_secret(), release);
        let released = view(action(json!("claim")));
        assert!(found_in(&released).len() > answers.len() / 2, "{name}");

        // This makes a seat of podlab 0.3 play its inputs again, now with the goals.
        let revision = |view: &Value| view["view"]["attempt"]["delta"]["rest"]["revision"].clone();
        assert_ne!(revision(&released), revision(&graded));
        assert_ne!(released["view"]["attempt"]["author"], graded["view"]["attempt"]["author"]);
    }
}

#[slow]
#[test]
fn the_handout_of_all_tasks_that_share_a_cluster_has_no_answer() {
    let exam = draw::all_exam_tasks();
    let lesson = ClassLesson::try_from(exam.text.to_string()).unwrap();
    let handout = strings_in(&json!(lesson.handout(&Disclosed::default())));

    let mut found = answers_of(&exam);
    found.retain(|answer| handout.contains(answer));
    assert_eq!(found, [""; 0]);
}

#[test]
fn a_handout_has_no_value_that_only_the_goals_of_its_papers_use() {
    let exam = std::fs::read_to_string(TASKS).unwrap().replace("'42'", "'${product}'");
    let exam = exam.replace("  settle: 0s", "  settle: 0s\n  vary: {product: [SECRET1, SECRET2]}");

    let handout = ClassLesson::try_from(exam).unwrap().handout(&Disclosed::default());
    assert!(!handout.contains("SECRET"), "{handout}");
    load("handout", &handout).unwrap();
}

#[slow]
#[test]
fn an_exam_counts_as_it_is_handed_in_and_its_export_cannot_be_scored() {
    let mut room = Room::with(&[TASKS]);
    let ada = room.join_in_second_lesson("Ada", "six times seven");
    room.does(ada, "'create configmap flag' enter", "flag created");
    room.does(ada, "'echo 42 > /opt/answer' enter 'create namespace shop' enter", "shop created");

    // Every task is complete, but she is not told, and the exam goes on.
    room.does(ada, "'wait-goal 3s' enter", "the goal was not reached");
    room.does(ada, "'echo 41 > /opt/answer' enter wait:1s 'finish' enter", "releases them");
    room.does(ada, "", "Handed in. The teacher");

    let csv = room.server.page("Results", "results.csv");
    assert!(csv.contains("Ada,tasks,false,4,5,2,A shop,reached"), "{csv}");
    assert_eq!(grade_of(&attempt_at_server(&room.server)).diverged_after_seconds, None);
    room.does(TEACHER, "", "Ada +finished +1/2");

    let export = room.apps[ada].session().unwrap().attempt_text();
    for kept in [&export, &*room.received.borrow(), &*room.saved.borrow()] {
        assert!(kept.contains("six times seven") && !kept.contains("SECRET"), "{kept}");
    }
    assert!(room.apps[ada].lesson_list().progress.results().is_empty());

    let folder = room.folder.path().to_owned();
    std::fs::write(folder.join("export.jsonl"), export).unwrap();
    let (code, text) = podlab(&folder, "grade export.jsonl");
    assert!(code == 1 && text.contains("before the exam's answers were released"), "{text}");
    std::fs::copy(TASKS, folder.join("tasks.yaml")).unwrap();
    let (code, text) = podlab(&folder, "grade export.jsonl --lessons tasks.yaml");
    assert!(code == 0 && text.contains("4/5") && !text.contains("differs"), "{text}");

    room.does(TEACHER, RELEASE, "Sending");
    room.does(ada, "", "Passed: 4 of 5 points");
    let session = room.apps[ada].session().unwrap();
    assert_eq!(session.lesson().unmet_text(0).unwrap().get(Language::English), "SECRET no answer");
    assert_eq!(grade_of(&session.attempt_text()).points, 4);
    assert_eq!(room.server.page("Results", "results.csv"), csv);
}

#[slow]
#[test]
fn a_host_whose_task_is_complete_has_the_same_history_at_the_seat_and_at_the_server() {
    let mut room = Room::with(&[HOSTS]);
    let ada = room.join_in_second_lesson("Ada", "ssh one");
    room.does(ada, "? down enter wait:1s 'kubectl delete cm old' enter", "deleted");
    room.does(ada, "'exit' enter", "Connection to two closed");
    room.apps[ada].session_mut().unwrap().run_for(SimDuration::from_secs(60));
    room.does(ada, "'finish' enter", "Handed in. The teacher");

    let attempt = attempt_at_server(&room.server);
    let grade = grade_of(&attempt);
    assert_eq!((grade.points, grade.diverged_after_seconds), (2, None));

    // Outside a class, the host would have come to rest after 30 seconds.
    let alone = attempt.replace(r#""classExam":true,"#, "");
    assert!(grade_of(&alone).diverged_after_seconds.is_some());
}

/// The grade of an attempt that completes every task and is never handed in.
fn grade_without_handing_in(log: LogVersion) -> Grade {
    let mut class: Class = class_with(1);
    let exam = std::fs::read_to_string(TASKS).unwrap().replace("trim(file('/opt/answer'))", "'42'");
    class.lessons = vec![Arc::new(ClassLesson::try_from(exam).unwrap())];

    let lines = inputs(&["kubectl create configmap flag", "kubectl create namespace shop"]);
    for action in [json!("claim"), upload(0, 0, &lines, json!({}))["action"].take()] {
        let event: Event = serde_json::from_value(json!({"seat": [1, 1, action]})).unwrap();
        let now = class.settings.started_at;
        event.apply(&mut class, now, log.rules()).unwrap();
    }
    grade_of(&class.attempt_text(class.attempt_ids().next().unwrap()).unwrap())
}

#[test]
fn an_exam_that_was_taken_at_an_earlier_server_still_ends_with_its_last_task() {
    let [earlier, now] = [LogVersion::V2, LogVersion::CURRENT].map(grade_without_handing_in);

    assert_eq!((earlier.points, earlier.finished), (5, true));
    assert_eq!((now.points, now.finished), (5, false));
}

#[test]
fn the_sample_of_an_exam_in_a_class_keeps_its_points() {
    // The teacher has written the answer file.
    let grade = grade_of(include_str!("class-exam.jsonl"));
    assert_eq!((grade.points, grade.points_max, grade.finished), (4, 5, true));
}
