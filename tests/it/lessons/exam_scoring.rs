//! The points of a task that is partly solved, and the check that nobody may do too much.

use std::sync::Arc;

use podlab_scenario::load::load;
use podlab_scenario::{Run, Scenario, lint_text};

use crate::harness::{at_home, press};

const EXAM: &str = r#"apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  minutes: 1
  assessment: {kind: exam, timeLimit: 20m, passMark: 50}
  cluster: {controlPlaneNodes: false, nodes: []}
  settle: 1s
  manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: pot}}]
  steps:
  - say: Make tea.
    task: {points: 6}
    goal:
      title: Tea
      scoring: independent
      parts:
      - {expr: "exists('ConfigMap', 'default', 'pot')", unmet: The pot is gone.}
      - {expr: "file_exists('answer')", points: 1, unmet: There is no answer.}
      - {expr: "exists('ConfigMap', 'default', 'cup')", name: cup, unmet: There is no cup.}
      - {expr: "!exists('ConfigMap', 'default', 'bag')", name: clear, needs: [cup], points: 2, unmet: The bag is left.}
      - {expr: "exists('ConfigMap', 'default', 'milk')", needs: [clear], points: 3, unmet: There is no milk.}
"#;
const CUP: &str = "kubectl create configmap cup";
const MILK: &str = "kubectl create configmap milk";

fn exam(text: &str) -> Arc<Scenario> {
    Arc::new(load("tea.yaml", text).unwrap())
}

fn handed_in(start: &Run, commands: &[&str]) -> Run {
    let mut run = start.clone();
    let lines = commands.iter().chain(&["wait 2s", "finish", "wait 1s"]);
    run.run_all(&lines.map(|line| (*line).to_owned()).collect::<Vec<_>>()).unwrap();

    // An exam that is solved has ended before `finish`.
    let failed = run.transcript().iter().find(|entry| entry.code != 0 && entry.command != "finish");
    assert_eq!(failed, None);
    run
}

#[test]
fn a_part_counts_unless_it_needs_a_missed_one_or_a_guard_is_broken() {
    let start = Run::open(exam(EXAM), 1).unwrap();
    let points = |commands: &[&str]| handed_in(&start, commands).lesson().score().points;

    assert_eq!(points(&[]), 0);
    assert_eq!(points(&[CUP, MILK]), 5, "only the answer is forgotten");
    assert_eq!(points(&["touch answer", MILK]), 1, "the milk needs the cup, through another part");
    assert_eq!(points(&["touch answer", CUP, MILK, "kubectl delete configmap pot"]), 0);
    assert_eq!(points(&["touch answer", CUP, MILK]), 6);
}

#[test]
fn a_goal_without_scoring_still_stops_at_its_first_missed_part() {
    let mut in_order = EXAM.to_owned();
    for new in ["      scoring: independent\n", "needs: [cup], ", "needs: [clear], "] {
        in_order = in_order.replace(new, "");
    }

    let start = Run::open(exam(&in_order), 1).unwrap();
    assert_eq!(handed_in(&start, &[CUP, MILK]).lesson().score().points, 0);
}

#[test]
fn the_report_names_each_missed_part() {
    let mut app = at_home();
    app.open(exam(EXAM)).unwrap();
    press(&mut app, "'kubectl delete configmap pot' enter wait:1s ? H enter");

    let report = press(&mut app, "");
    for line in [
        "The pot is gone. As a result, the task scores no points.",
        "There is no answer.",
        "There is no cup. Parts that depend on this did not count.",
    ] {
        assert!(report.contains(line), "{report}");
    }
    assert!(!report.contains("There is no milk."), "{report}");
}

#[test]
fn a_mistake_in_needs_or_in_a_grant_is_an_error() {
    let pot = "exists('ConfigMap', 'default', 'pot')";
    for (from, to, expected) in [
        ("needs: [cup]", "needs: [cap]", "no part before it has that name; did you mean `cup`?"),
        ("needs: [cup]", "needs: [clear]", "no part before it has that name"),
        ("name: clear", "name: cup", "two parts have the name `cup`"),
        ("independent", "inOrder", "`needs` takes `scoring: independent`"),
        (pot, "can_only('a', 'lisst pods')", "no verb 'lisst'; did you mean 'list'?"),
        (pot, "can_only('a', 'list tenants')", "there is no kind 'tenants'"),
        (pot, "can_only('a', 'get, list pods')", "like 'get,list pods,services in shop'"),
    ] {
        let findings = lint_text("tea.yaml", &EXAM.replace(from, to));
        let printed: String = findings.iter().map(ToString::to_string).collect();
        assert!(printed.contains(expected), "{printed}");
    }
}

#[test]
fn can_only_finds_a_right_too_many_however_it_was_given() {
    let account = "system:serviceaccount:default:app";
    let check = format!("can_only('{account}', 'get,list pods,deployments in default')");
    let text = EXAM.replace("exists('ConfigMap', 'default', 'pot')", &check);
    let start = Run::open(exam(&text), 1).unwrap();

    // What the report says of the account's rights.
    let excess = |commands: &[&str]| {
        let run = handed_in(&start, commands);
        let mut subjects = run.lesson().mismatches(0).iter().map(|it| it.subject.as_str());
        let found = subjects.find_map(|it| it.strip_prefix("can-i ")?.split_once(" --as"));
        found.map(|(question, _)| question.to_owned()).unwrap_or_default()
    };
    let bound = |rule: &str| {
        let role = format!("kubectl create role app {rule}");
        excess(&[&role, "kubectl create rolebinding app --role=app --serviceaccount=default:app"])
    };

    assert_eq!(excess(&[]), "");
    assert_eq!(bound("--verb=get,list --resource=pods,deployments"), "");
    assert_eq!(bound("--verb=get --resource=pods --resource-name=web"), "");
    assert_eq!(bound("--verb=list --resource=nodes"), "", "a RoleBinding cannot give that");
    assert_eq!(
        bound("--verb=deletecollection --resource=pods"),
        "deletecollection pods -n default"
    );
    assert_eq!(bound("--verb=watch --resource=secrets"), "watch secrets -n default");
    assert_eq!(bound("--verb='*' --resource=deployments"), "* deployments.apps -n default");
    assert_eq!(bound("--verb=get --resource=pods/exec"), "get pods --subresource exec -n default");

    let role = "kubectl create clusterrole app --verb=list --resource=pods";
    let elsewhere = "kubectl -n kube-public create rolebinding app --clusterrole=app --serviceaccount=default:app";
    let group =
        "kubectl create clusterrolebinding app --clusterrole=app --group=system:authenticated";
    assert_eq!(excess(&[role, elsewhere]), "list pods -n kube-public");
    assert_eq!(excess(&[role, group]), "list pods -A");
}
