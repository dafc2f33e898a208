//! `podlab grade` on a folder as a teacher gets it.

use std::fs;
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_scenario::LessonAction;
use podlab_scenario::load::load;
use podlab_session::Session;

use super::SAMPLE;
use crate::harness::{podlab, slow};

const LESSON: &str = include_str!("../../classroom/lesson.yaml");

fn played(lesson: &str, commands: &[&str]) -> String {
    let mut session = Session::open(Arc::new(load("lesson.yaml", lesson).unwrap()), 1).unwrap();
    for action in [LessonAction::Answer(1), LessonAction::Advance, LessonAction::Hint] {
        session.perform(action);
    }
    for command in commands {
        session.run_for(SimDuration::from_secs(2));
        session.kubectl_at_terminal(command);
    }
    session.run_for(SimDuration::from_secs(2));
    session.attempt_text()
}

#[slow]
#[test]
fn everybody_gets_a_row_and_nothing_that_a_file_claims_is_believed() {
    let folder = tempfile::tempdir().unwrap();
    let solved = played(LESSON, &["create secret generic flag", "create configmap flag"]);
    let idle = played(LESSON, &["get pods"]);
    let (start, last) = idle.trim_end().rsplit_once("\"history\":").unwrap();
    let files = [
        ("ada/attempt.jsonl", solved.clone()),
        ("=bob.jsonl", format!("\u{feff}{}{{\"at\":70", solved.replace('\n', "\r\n"))),
        ("claims.jsonl", idle.replace("\"step\":1", "\"step\":2,\"finished\":true")),
        ("easier.jsonl", played(&LESSON.replace("expr: exists", "expr: true || exists"), &[])),
        ("edited.jsonl", idle.replace("expr: exists", "expr: true || exists")),
        ("newer.jsonl", format!("{start}\"history\":{}\n", last[1..].replace('0', "1"))),
        ("notes.jsonl", "{}\n".to_owned()),
        ("older.jsonl", SAMPLE.to_owned()),
    ];
    fs::create_dir_all(folder.path().join("class/ada")).unwrap();
    fs::write(folder.path().join("lesson.yaml"), LESSON).unwrap();
    files
        .iter()
        .for_each(|(name, text)| fs::write(folder.path().join("class").join(name), text).unwrap());
    let outputs =
        ["class --lessons lesson.yaml", "class --lessons lesson.yaml -o csv", "class/ada -o json"]
            .map(|words| {
                let (code, text) = podlab(folder.path(), &format!("grade {words}"));
                // As Windows writes the path.
                let text = text.replace("ada\\attempt", "ada/attempt");
                format!("$ podlab grade {words}\n{text}exit {code}\n")
            });
    insta::assert_snapshot!(outputs.join("\n"));

    fs::write(folder.path().join("endless.jsonl"), idle + "{\"at\":18446744073709551615}\n")
        .unwrap();
    let (code, text) = podlab(folder.path(), "grade endless.jsonl --timeout 300ms");
    assert!(code == 1 && text.contains("the replay took longer than 300ms"), "{text}");

    for format in ["text", "csv", "html"] {
        let words = format!("grade endless.jsonl --timeout 300ms -o {format}");
        let (_, text) = podlab(folder.path(), &words);
        assert!(text.contains("300ms"), "{text}");
        assert!(!text.contains("0/0") && !text.contains("false,0,0"), "{text}");
    }
}
