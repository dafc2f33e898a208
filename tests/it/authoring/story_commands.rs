//! `podlab lint` and `podlab test` warn of a command in a story that cannot work.

use super::{Folder, assert_has, lesson_with};
use crate::harness::{each_lesson, slow, small_lesson};

/// The small lesson with these commands in its story, and more fields for its step.
fn story(commands: &[&str], fields: &str) -> Folder {
    let block = commands.join("\n          ");
    let say = format!("|\n      Make it fast.\n\n          {block}\n    {fields}");
    let lesson = lesson_with(&[
        ("Make it fast.", &say),
        ("    run:", "    run:\n    - kubectl create configmap own\n    - touch own.txt"),
    ]);
    Folder::with(&[("a.yaml", &lesson)])
}

#[slow]
#[test]
fn a_command_that_cannot_work_is_a_warning_with_its_place_and_its_step() {
    let typos = ["kubectl get namspaces", "kubectl get pods --al", "kubeclt get pods"];
    let others = [
        "kubectl apply -f gone.yaml",
        "kubectl apply -k gone",
        "helm install tea ./gone",
        "cat gone.txt | head",
        "kubectl describe configmap setings",
        "kubectl get widgets",
        "ls --colour-me",
    ];
    let folder = story(&[&typos[..], &others].concat(), "");

    let linted = folder.podlab("lint @a.yaml");
    assert_has(&linted, &["a.yaml:15:11: warning: step 1: `kubectl get namspaces`", "[exit 0]"]);
    assert_eq!(linted.matches("cannot work").count(), typos.len(), "{linted}");

    let tested = folder.podlab("test @a.yaml");
    for command in typos.iter().chain(&others) {
        assert_has(&tested, &[&format!("step 1: `{command}` cannot work"), "[exit 0]"]);
    }
    assert_has(&folder.podlab("test @a.yaml --strict"), &["FAIL  story", "[exit 1]"]);
}

#[test]
fn a_command_that_is_to_fail_or_to_be_completed_or_that_needs_the_learners_work_is_left_alone() {
    let commands = [
        "kubectl get podz",
        "kubectl logs POD",
        "kubectl logs <pod> --al",
        "kubectl apply -f …",
        "kubectl -n $space get pods",
        "kubectl get configmap own",
        "cat own.txt",
        "nano mine.yaml",
        "kubectl apply -f mine.yaml",
        "mkdir site",
        "cd site",
        "echo hi > a.txt",
        "cat a.txt",
        "kubectl get pods -w",
        "ssh node-1",
        "cat /only/there",
        "exit",
    ];
    let tested = story(&commands, "fails: [podz]").podlab("test @a.yaml");
    assert!(!tested.contains("cannot work") && tested.ends_with("[exit 0]"), "{tested}");
}

#[test]
fn the_commands_within_sentences_hints_and_translations_are_checked_too() {
    let lesson = lesson_with(&[
        ("Make it fast.", "{en: Run `kubectl get nodes`., de: Tippe `kubectl gte nodes`.}"),
        ("[a, b, c]", "[a, b, Run `kubectl get configmpas`.]"),
    ]);
    assert_has(
        &Folder::with(&[("a.yaml", &lesson)]).podlab("lint @a.yaml"),
        &["`kubectl gte nodes` cannot work", "did you mean configmaps?"],
    );
}

#[each_lesson(slow)]
fn can_work(lesson: &str) {
    let scenario = small_lesson(lesson);
    let flaws = podlab_fuzz::story::flaws(&scenario, 1).unwrap();
    let found: String = flaws.iter().map(|it| format!("{}\n", it.warning(&scenario))).collect();
    assert!(found.is_empty(), "{found}");
}
