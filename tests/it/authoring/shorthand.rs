//! Borrowed images, a timeline with a past, answers by their text, and names in place of selectors.

use std::sync::Arc;

use podlab_scenario::load::load;
use podlab_scenario::{Command, Run, lint_text};

use super::{Folder, assert_has, lesson_with};

fn open(changes: &[(&str, &str)]) -> Run {
    Run::open(Arc::new(load("a.yaml", &lesson_with(changes)).unwrap()), 1).unwrap()
}

fn output(run: &mut Run, line: &str) -> String {
    run.run(&Command::parse(line).unwrap());
    run.transcript().last().unwrap().output.clone()
}

/// Without the remark that the small lesson has no wrong answer.
fn findings(changes: &[(&str, &str)]) -> String {
    let all = lint_text("a.yaml", &lesson_with(changes)).into_iter();
    all.filter(|it| it.path != "spec.wrong").map(|finding| format!("{finding}\n")).collect()
}

#[test]
fn a_borrowed_image_has_the_known_programs_and_its_own_variables() {
    let set_up = "settle: 10s
  images: [{name: acme/cache, from: 'redis:8', env: {REGION: eu}}]
  timeline: [{at: -10s, run: ['kubectl run cache --image=acme/cache:2.1']}]";
    let mut run = open(&[("settle: 1s", set_up)]);

    let script = "kubectl exec cache -- sh -c 'redis-cli ping; echo $REGION'";
    assert_eq!(output(&mut run, script), "PONG\neu\n");
}

#[test]
fn the_timeline_acts_before_the_arrival_and_only_once() {
    let timeline = "timeline:
  - {at: 2s, run: [kubectl create configmap later]}
  - {at: -3s, run: [echo once >> log, fault Cordon node-1]}
  - {at: -9s, apply: [{apiVersion: v1, kind: ConfigMap, metadata: {name: earlier}}]}
  settle: 1s";
    let mut run = open(&[("settle: 1s", timeline)]);

    let at_arrival = output(&mut run, "kubectl get configmaps,nodes");
    assert_has(&at_arrival, &["configmap/earlier", "SchedulingDisabled"]);
    assert!(!at_arrival.contains("later"), "{at_arrival}");

    let afterwards = output(&mut run, "sleep 10; cat log; kubectl get cm later -o name");
    assert_eq!(afterwards, "once\nconfigmap/later\n");
}

#[test]
fn an_answer_is_given_by_its_text() {
    let question = "Make it fast.\n    predict: {ask: Is it, options: [Slow, Very fast], \
                    answer: Very fast, because: So.}";
    let changes = [("Make it fast.", question), ("run:", "run:\n    - answer Very fast")];
    let scenario = load("a.yaml", &lesson_with(&changes)).unwrap();

    assert_eq!(scenario.spec().steps[0].predict.as_ref().unwrap().answer, 1);
    assert_eq!(scenario.spec().solutions[0].run[0], "answer 2");
    assert_eq!(
        findings(&[changes[0], ("answer: Very fast", "answer: Very fats")]),
        "a.yaml:13:63: error: \"Very fats\" is not one of the options\n  did you mean \"Very fast\"?\n"
    );
}

#[test]
fn a_single_word_selects_by_name() {
    let goal = "endpoints('default', 'kubernetes').size() == 1 && nodes('node-1').size() == 1 \
                && configmaps('default', 'other').size() == 0";
    let run = open(&[("get('ConfigMap', 'default', 'settings').data.mode == 'fast'", goal)]);
    assert!(run.lesson().is_solved());
}

#[test]
fn lint_accepts_a_track_of_ones_own_and_asks_only_for_languages_that_are_begun() {
    assert_eq!(findings(&[("{name: small}", "{name: small, labels: {track: onboarding}}")]), "");

    let begun = findings(&[("title: Small", "title: {en: Small, zh-Hant: 小}")]);
    assert!(begun.contains("zh-Hant (lines") && !begun.contains("zh-Hans"), "{begun}");
}

#[test]
fn lint_looks_into_the_learners_files() {
    let files = "files:
    claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data, namespace: team}
      spec:
        storageClassName: gp3";
    let found = findings(&[("settle: 1s", files)]);
    assert_has(&found, &["a.yaml:11:7: warning: there is no Namespace \"team\""]);
    assert_has(&found, &["a.yaml:13:9: warning: there is no StorageClass \"gp3\""]);

    let created =
        findings(&[("settle: 1s", files), ("run:", "run:\n    - kubectl create ns team")]);
    assert!(!created.contains("Namespace"), "{created}");
}

#[test]
fn a_task_that_holds_until_the_timeline_breaks_it_is_not_weak() {
    let exam = "assessment: {kind: exam, timeLimit: 5m, passMark: 50}
  timeline: [{at: 1s, run: [kubectl delete configmap kept]}]
  settle: 1s";
    let kept = "  - {apiVersion: v1, kind: ConfigMap, metadata: {name: kept}}
  steps:
  - {say: Keep it., goal: {title: Kept, expr: \"exists('ConfigMap', 'default', 'kept')\"}}
  - {say: Have nodes., goal: {title: Free, expr: nodes().size() > 0}}";
    let lesson = lesson_with(&[
        ("settle: 1s", exam),
        ("  steps:", kept),
        ("    hints: [a, b, c]\n", ""),
        ("    run:", "    run:\n    - wait 2s\n    - kubectl create configmap kept"),
    ]);

    let output = Folder::with(&[("a.yaml", &lesson)]).podlab("test @a.yaml --mutate");
    assert_has(&output, &["\"Free\" holds although nothing is done", "[exit 0]"]);
    assert_eq!(output.matches("  weak  ").count(), 1, "{output}");
}
