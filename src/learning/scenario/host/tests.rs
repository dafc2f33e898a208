//! An exam of two hosts and a question, played by scripts.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_model::Kind;

use crate::{Run, lint_text, load};

const EXAM: &str = include_str!("../../../../tests/it/lessons/attempt/hosts.yaml");

fn open() -> Run {
    Run::open(Arc::new(load("hosts.yaml", EXAM).unwrap()), 1).unwrap()
}

fn play(run: &mut Run, lines: &[&str]) -> String {
    let before = run.transcript().len();
    run.run_all(&lines.iter().map(|line| (*line).to_owned()).collect::<Vec<_>>()).unwrap();

    let entries = run.transcript()[before..].iter();
    entries.map(|entry| format!("$ {}\n{}", entry.command, entry.output)).collect()
}

/// The first finding for the exam with one text replaced.
fn finding(old: &str, new: &str) -> String {
    assert!(EXAM.contains(old));
    let findings = lint_text("hosts.yaml", &EXAM.replacen(old, new, 1));
    findings.iter().map(ToString::to_string).find(|it| it.contains("error")).unwrap_or_default()
}

#[test]
fn the_base_host_has_no_cluster_and_starts_none() {
    let mut run = open();
    insta::assert_snapshot!(
        play(&mut run, &["hostname", "kubectl get pods", "ssh node-1", "ssh one hostname"]),
        @"
    $ hostname
    base
    $ kubectl get pods
    podlab: the base host has no cluster. Log in with ssh to the host that the task names.
    $ ssh node-1
    Pseudo-terminal will not be allocated because stdin is not a terminal.
    ssh: Could not resolve hostname node-1: Name or service not known
    $ ssh one hostname
    podlab: commands and copies for one are not modelled. Log in from a terminal, with: ssh one
    "
    );

    assert_eq!(run.lesson().hosts().count(), 0);
    assert_eq!(run.cluster().count_of(Kind::Namespace), 0);
}

#[test]
fn each_host_has_its_own_cluster_and_files() {
    let mut run = open();
    let lines = [
        "ssh one",
        "hostname; cat note",
        "kubectl create configmap settings --from-literal=colour=red",
        "ssh two",
        "exit",
        "ssh two",
        "cat note",
        "kubectl get configmaps -o name",
        "exit",
        "ssh one",
        "kubectl get configmaps -o name",
    ];
    insta::assert_snapshot!(play(&mut run, &lines), @"
    $ ssh one
    $ hostname; cat note
    one
    This is one.
    $ kubectl create configmap settings --from-literal=colour=red
    configmap/settings created
    $ ssh two
    Pseudo-terminal will not be allocated because stdin is not a terminal.
    podlab: only the base host reaches two. Type exit first.
    $ exit
    $ ssh two
    $ cat note
    cat: note: No such file or directory
    $ kubectl get configmaps -o name
    configmap/kube-root-ca.crt
    configmap/old
    $ exit
    $ ssh one
    $ kubectl get configmaps -o name
    configmap/kube-root-ca.crt
    configmap/settings
    ");
}

#[test]
fn a_host_runs_on_for_some_minutes_and_then_rests() {
    let mut run = open();
    play(&mut run, &["ssh one", "exit"]);
    let clock = |run: &Run| run.lesson().host(0).unwrap().cluster().now();
    let left_at = clock(&run);

    run.run_for(SimDuration::from_secs(500));
    assert_eq!(clock(&run).since(left_at).as_secs(), 360);

    play(&mut run, &["ssh one", "wait 2s"]);
    assert_eq!(clock(&run).since(left_at).as_secs(), 362);
}

#[test]
fn the_report_has_what_the_cluster_had_at_the_end() {
    let mut run = open();
    let lines = [
        "answer 2",
        "ssh one",
        "kubectl create configmap settings --from-literal=colour=red",
        "finish",
        "kubectl delete configmap settings",
        "wait 1s",
    ];
    play(&mut run, &lines);

    let lesson = run.lesson();
    let points: Vec<u32> = (0..3).map(|step| lesson.points_earned(step)).collect();
    assert_eq!(points, [2, 0, 1]);
    insta::assert_snapshot!(format!("{:?}", lesson.mismatches(0)), @r#"[Mismatch { subject: "configmap/settings data.colour", asked: Value("blue"), found: Value("red") }]"#);
}

#[test]
fn its_solution_solves_it() {
    let report = crate::test(&Arc::new(load("hosts.yaml", EXAM).unwrap()), 1);
    assert!(report.is_passed(), "{report:#?}");
}

#[test]
fn mistakes_in_a_host_are_told_with_their_place() {
    let findings = [
        finding("name: two", "name: one"),
        finding("  steps:", "  load: [{name: a, target: 'http://a'}]\n  steps:"),
        finding("kind: exam", "kind: onCall"),
        finding("data: {left", "dta: {left"),
        finding("kubectl delete configmap old", "kubectl delete configmap old --froce"),
    ];
    insta::assert_snapshot!(findings.join("\n"), @r#"
    hosts.yaml:30:15: error: another task has a host of this name
    hosts.yaml:13:9: error: the base host has no cluster; move `load` to a task's `host`
    hosts.yaml:23:13: error: only a task of an exam has a host
    hosts.yaml:31:83: error: unknown field "dta"
      did you mean `data`?
    hosts.yaml:42:7: error: kubectl delete configmap old --froce: error: unknown flag: --froce
    "#);
}
