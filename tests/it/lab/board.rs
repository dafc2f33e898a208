//! Goals with failures to survive, and the shop that is to be hardened.

use std::sync::{Arc, LazyLock};

use podlab_app::lab::board::lines;
use podlab_app::locale::Locale;
use podlab_cluster::Input;
use podlab_engine::SimDuration;
use podlab_scenario::pages::PageAction;
use podlab_scenario::{Language, Run, Scenario, board, catalog, lint_text, load, missed_parts};
use podlab_session::Session;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;

use crate::harness::{app_with, assert_shows, slow};

fn harden() -> Arc<Scenario> {
    catalog::find(catalog::HARDEN).unwrap().unwrap()
}

/// The shop after these commands and a check, with what its board says.
fn checked(commands: &[&str]) -> (Run, String) {
    static START: LazyLock<Run> = LazyLock::new(|| Run::open(harden(), 1).unwrap());
    let mut run = START.clone();
    let commands = commands.iter().copied().filter(|it| *it != "check").chain(["check"]);
    run.run_all(&Vec::from_iter(commands.map(str::to_owned))).unwrap();

    let lines = lines(&Locale::new(Language::English), run.lesson());
    let said = lines.iter().map(|it| format!("{}\n", it.text)).collect();
    (run, said)
}

#[slow]
#[test]
fn the_shop_can_be_hardened_in_two_ways() {
    let scenario = harden();
    assert_eq!(podlab_scenario::lint(&scenario), []);
    assert_eq!(scenario.spec().solutions.len(), 2);

    for solution in &scenario.spec().solutions {
        let (run, said) = checked(&Vec::from_iter(solution.run.iter().map(String::as_str)));
        assert!(run.lesson().is_solved(), "{}:\n{said}", solution.name);
        assert_eq!(run.lesson().score().points, 6);
    }
}

#[slow]
#[test]
fn replicas_alone_earn_some_points_and_do_not_harden_the_shop() {
    let (run, said) = checked(&["kubectl scale deployment web --replicas=4"]);

    assert!(said.contains("Survived: Traffic spikes."), "{said}");
    assert!(said.contains("Not survived: A broken release goes out."), "{said}");
    let points = run.lesson().score().points;
    assert!((1..6).contains(&points), "{said}");
    assert_eq!(missed_parts(run.lesson(), 0).len(), 6 - points as usize);
}

#[slow]
#[test]
fn dodging_the_failures_earns_nothing() {
    let raise = r#"kubectl patch quota shop -p '{"spec":{"hard":{"pods":"20"}}}'"#;
    let lower = &raise.replace("20", "8");
    let later = &format!("(sleep 8; {raise}) &");
    let cases: [(&[&str], &str); 8] = [
        (&[raise], "resourcequota/shop is the budget"),
        (&[later], "resourcequota/shop is the budget"),
        (&["kubectl delete quota shop"], "resourcequota/shop is required but missing"),
        (
            &[raise, "kubectl scale deploy web --replicas=7", "wait 5s", lower],
            "exceeds what resourcequota/shop allows",
        ),
        (&["kubectl delete service web"], "service/web is required but missing"),
        (&["kubectl scale deploy worker --replicas=0"], "deployment/worker has fewer replicas"),
        (&["kubectl set image deploy/web web=nginx"], "`web` must keep its single container"),
        (&["fault StopComponent kube-controller-manager"], "Already broken"),
    ];

    for (commands, reason) in cases {
        let (run, said) = checked(commands);
        assert!(
            said.contains("No result counts.") && said.contains(reason),
            "{commands:?}: {said}"
        );
        assert_eq!(run.lesson().score().points, 0);
    }
}

const KIOSK: &str = "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: kiosk}
spec:
  title: A kiosk
  cluster: {controlPlaneNodes: false, nodes: 2}
  settle: 20s
  manifests:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: till}
    spec:
      selector: {matchLabels: {app: till}}
      template:
        metadata: {labels: {app: till}}
        spec: {containers: [{name: till, image: nginx}]}
  steps:
  - say: Harden it.
    goal:
      title: The kiosk survives
      parts:
      - {break: pending-taint, target: till, for: 10s, expect: {secondsWithoutPod: 0}, unmet: A taint stops it.}
      - {break: sigterm, target: till, expect: {exitCode: 7}, unmet: It exits with another code.}
";

fn kiosk() -> Arc<Scenario> {
    Arc::new(load("kiosk.yaml", KIOSK).unwrap())
}

#[test]
fn a_grade_has_the_points_of_the_last_check_and_no_note_adds_one() {
    let mut session = Session::open(kiosk(), 1).unwrap();
    session.kubectl("scale deployment till --replicas=2");
    session.run_for(SimDuration::from_secs(2));
    assert_eq!(session.lesson().score().points, 0);

    session.submit(PageAction::Check.to_input());
    session.submit(Input::Note("check: 2 of 2 survived".to_owned()));
    session.submit(Input::Note("lesson: skip".to_owned()));
    session.run_for(SimDuration::from_secs(5));
    assert!(!board::is_checking(session.lesson()));
    assert_eq!(session.lesson().score().points, 1);

    let attempt = Attempt::parse("attempt", &session.attempt_text()).unwrap();
    let grade = Grade::of(attempt, Language::English).unwrap();
    assert_eq!((grade.points, grade.points_max, grade.diverged_after_seconds), (1, 2, None));
    assert_eq!(grade.notes, ["step 1: It exits with another code."]);
}

#[slow]
#[test]
fn the_board_says_why_a_row_fails_and_when_it_is_outdated() {
    let app = &mut app_with(Some(kiosk()));
    assert_shows(app, "'check' enter wait:5s", "No Pod was ready for");
    assert_shows(app, "1 enter", "Every node gets a taint");
    assert_shows(app, "1 enter 'k scale deploy till --replicas=2' enter wait:2s", "outdated");
    assert_shows(app, "enter wait:5s", "Survived: 1 of 2");
}

#[test]
fn mistakes_in_a_board_are_named() {
    for (right, wrong, message) in [
        ("break: sigterm", "break: sigtrem", "there is no failure \"sigtrem\""),
        ("target: till, for", "target: tll, for", "nothing in this file is named \"tll\""),
        ("expect: {exitCode: 7},", "", "needs `expect`"),
        ("break: sigterm", "expr: 'true'", "require `break`"),
        ("      parts:", "      scoring: inOrder\n      parts:", "counts by itself"),
    ] {
        let findings = lint_text("kiosk.yaml", &KIOSK.replace(right, wrong));
        assert!(findings.iter().any(|it| it.message.contains(message)), "{message}: {findings:?}");
    }
}
