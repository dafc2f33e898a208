//! `podlab why`, and the word `why` in a script.

use insta::assert_snapshot;
use serde_json::Value;

use crate::harness::program;

/// The exit code, and both streams.
fn podlab(arguments: &[&str]) -> (i32, String) {
    let output = std::process::Command::new(program()).args(arguments).output().unwrap();
    let text = [output.stdout, output.stderr].concat();
    (output.status.code().unwrap(), String::from_utf8(text).unwrap())
}

#[test]
fn the_answer_has_the_problem_its_root_a_tried_cure_and_the_history() {
    let (code, text) = podlab(&["why", "--in", "hello-pod", "pod/greeter"]);
    assert_snapshot!(text, @"");
    assert_eq!(code, 1);

    let in_script = podlab(&["sh", "--in", "hello-pod", "-c", "why greeter | sed -n 2p"]);
    assert_eq!(in_script, (0, format!("{}\n", text.lines().nth(1).unwrap())));
}

#[test]
fn a_command_of_the_timeline_was_not_typed_at_the_prompt() {
    let (_, text) = podlab(&["why", "--in", "typos", "--at", "10s", "deploy", "web"]);
    assert!(text.contains("The scenario's timeline did that at 0:00: kubectl create"), "{text}");
    assert!(text.ends_with("and that was run by the scenario's timeline\n"), "{text}");
}

#[test]
fn the_answer_as_json() {
    let (code, text) = podlab(&["why", "--in", "pending-cpu", "deploy/web", "-o", "json"]);
    let mut answer: Value = serde_json::from_str(&text).unwrap();
    answer["history"].as_array_mut().unwrap().truncate(1);
    assert_snapshot!(serde_json::to_string_pretty(&answer).unwrap(), @"");
    assert_eq!(code, 1);
}

#[test]
fn what_is_healthy_says_so_and_bad_input_is_refused() {
    let mut transcript = String::new();
    for question in [
        &["node/node-1"][..],
        &["pod/greter"],
        &["thing/x"],
        &["pod/greeter", "--from", "outside"],
        &["--after", "kubectl get nothing", "pod/greeter"],
        &[],
    ] {
        let (code, text) = podlab(&[&["why", "--in", "hello-pod"], question].concat());
        let head = text.split("\n\n").next().unwrap().trim_end();
        transcript += &format!("$ why {}\n{head}\n[exit {code}]\n", question.join(" "));
    }
    assert_snapshot!(transcript, @"");
}
