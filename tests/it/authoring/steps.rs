//! A step has a setup and a solution of its own.

use std::sync::Arc;

use podlab_app::catch_up::way_to;
use podlab_engine::SimDuration;
use podlab_scenario::load::load;
use podlab_scenario::step_scripts::troubles;
use podlab_scenario::{Language, LessonAction, Run};
use podlab_session::Session;
use podlab_session::attempt::Attempt;
use podlab_session::catch_up::catch_up;
use podlab_session::grade::Grade;

use super::{Folder, assert_has, lesson_with};
use crate::harness::slow;

const STAGED: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: staged}
spec:
  title: Staged
  minutes: 0
  settle: 1s
  cluster: {nodes: [{name: node, count: 1}]}
  steps:
  - say: Raise a red flag.
    goal: {title: Red, expr: \"get('ConfigMap', 'default', 'flag').data.is == 'red'\"}
    solution: [kubectl create configmap flag --from-literal=is=red]
  - setup: [wait 2s, fault NodeDown node-1]
    say: Switch it on.
    goal: {title: Power, expr: \"machine('node-1').powered\", within: 10s}
    solution: [fault NodeUp node-1]
  - setup: [kubectl delete configmap flag]
    say: Raise it again.
    goal: {title: Flag, expr: \"exists('ConfigMap', 'default', 'flag')\"}
    solution: [kubectl create configmap flag]
";

fn staged() -> Session {
    Session::open(Arc::new(load("staged.yaml", STAGED).unwrap()), 1).unwrap()
}

fn has_power(session: &Session) -> bool {
    session.cluster().node("node-1").unwrap().is_on
}

#[test]
fn a_failure_waits_until_its_step_is_on_the_screen_and_the_goal_waits_for_the_failure() {
    let mut session = staged();
    session.stay_at_step();
    session.kubectl("create configmap flag --from-literal=is=red");
    session.run_for(SimDuration::from_secs(20));
    assert!(has_power(&session) && session.lesson().current() == 1);

    session.perform(LessonAction::Continue);
    let arrived_at = session.now();
    session.run_for(SimDuration::from_secs(11));
    assert!(!has_power(&session) && session.lesson().current() == 1 && !session.lesson().is_lost());

    session.rewind(arrived_at);
    assert!(has_power(&session));
    session.run_for(SimDuration::from_secs(5));
    assert!(!has_power(&session));
}

#[test]
fn a_learner_who_has_made_a_mess_catches_up_and_earns_only_the_last_point() {
    let mut session = staged();
    session.run_for(SimDuration::from_secs(1));
    session.kubectl("create configmap flag --from-literal=is=blue");
    session.run_for(SimDuration::from_secs(1));

    let way = way_to(session.scenario(), 2, 1).unwrap();
    assert!(catch_up(&mut session, &way) && !catch_up(&mut session, &way));
    assert_eq!((session.lesson().shown(), troubles(session.lesson())), (2, &[][..]));

    session.kubectl("create configmap flag");
    session.run_for(SimDuration::from_secs(1));
    let attempt = Attempt::parse("attempt", &session.attempt_text()).unwrap();
    let grade = Grade::of(attempt, Language::English).unwrap();
    assert_eq!((grade.points, grade.points_max, grade.finished, grade.solved), (1, 3, true, false));
    assert_eq!(
        grade.notes,
        [1, 2].map(|step| format!("step {step}: skipped to catch up, and not counted"))
    );
}

#[slow]
#[test]
fn a_lesson_without_solutions_in_its_steps_opens_at_its_last_step_too() {
    // One keeps a variable from step to step, and the other waits over five minutes for a goal.
    for name in ["shell", "worker-dies"] {
        let scenario = podlab_scenario::catalog::find(name).unwrap().unwrap();
        let last = scenario.spec().steps.len() - 1;
        let mut run = Run::open(Arc::clone(&scenario), 1).unwrap();

        run.catch_up(&way_to(&scenario, last, 1).unwrap());
        assert_eq!((run.lesson().current(), troubles(run.lesson())), (last, &[][..]));
    }
}

#[slow]
#[test]
fn the_solutions_of_the_steps_prove_the_lesson_and_a_setup_that_fails_is_reported() {
    let broken = STAGED.replace("delete configmap flag", "delete configmap flog");
    let misspelt = STAGED.replace("NodeDown node-1", "NodeDown node-7");
    let folder = Folder::with(&[("a.yaml", STAGED), ("b.yaml", &broken), ("c.yaml", &misspelt)]);

    assert_has(&folder.podlab("test @a.yaml"), &["opens at step 3", "solution steps", "[exit 0]"]);
    assert_has(
        &folder.podlab("test @b.yaml"),
        &["b.yaml:17:", "this setup failed", "flog", "[exit 1]"],
    );
    assert_has(&folder.podlab("lint @c.yaml"), &["c.yaml:13:", "did you mean node-1?"]);
    assert_has(
        &folder.podlab("sh --in @a.yaml --step 4 -c true"),
        &["the steps 1 to 3", "[exit 2]"],
    );
}

#[test]
fn a_setup_that_has_failed_goes_on_once_it_can_and_its_goal_waits() {
    // A second `create` would fail, and the last entry needs the variable.
    let setup =
        "node=node-1, kubectl create cm once, kubectl get cm repaired, fault NodeDown $node";
    let lesson = STAGED.replace("wait 2s, fault NodeDown node-1", setup);
    let mut session = Session::open(Arc::new(load("a.yaml", &lesson).unwrap()), 1).unwrap();
    session.kubectl("create configmap flag --from-literal=is=red");
    session.run_for(SimDuration::from_secs(60));
    assert_eq!((session.lesson().current(), troubles(session.lesson()).len()), (1, 1));

    let mut skipping = session.clone();
    assert!(catch_up(&mut skipping, &way_to(session.scenario(), 2, 1).unwrap()));
    assert_eq!(skipping.lesson().current(), 2);

    session.kubectl("create configmap repaired");
    session.run_for(SimDuration::from_secs(8));
    assert!(!has_power(&session) && session.lesson().current() == 1 && !session.lesson().is_lost());
}

#[test]
fn a_failure_that_a_setup_could_not_cause_is_caused_after_the_repair() {
    let failures = "  failures:
  - {name: lower, target: cluster, title: A, say: B, run: [kubectl get cm repaired, kubectl delete cm flag]}
  steps:";
    let lesson = STAGED
        .replace("  steps:", failures)
        .replace("wait 2s, fault NodeDown node-1", "wait 1s")
        .replace("kubectl delete configmap flag", "kubectl create cm once, fault lower, wait 1s");
    let mut session = Session::open(Arc::new(load("a.yaml", &lesson).unwrap()), 1).unwrap();

    for name in ["flag --from-literal=is=red", "repaired", "flag"] {
        assert!(!session.lesson().is_solved(), "it is solved without {name}");
        session.kubectl(&format!("create configmap {name}"));
        session.run_for(SimDuration::from_secs(20));
    }
    assert!(session.lesson().is_solved(), "{:?}", troubles(session.lesson()));
}

#[slow]
#[test]
fn a_goal_that_holds_because_its_setup_has_failed_is_not_blamed() {
    let lesson = lesson_with(&[
        ("mode: slow", "mode: fast"),
        ("- say:", "- setup: [kubectl delete configmap setings]\n    say:"),
    ]);
    let report = Folder::with(&[("a.yaml", &lesson)]).podlab("test @a.yaml");
    assert_has(&report, &["this setup failed", "[exit 1]"]);
    assert!(!report.contains("solves itself") && !report.contains("timeline"), "{report}");
}

#[test]
fn typos_in_a_failure_and_in_the_setup_that_names_it_are_found_without_playing() {
    let failures = r#"  failures:
  - {name: zero, title: A, say: B, run: [kubctl get pods], undo: ["kubectl scael ${workload}"]}
  - {name: other, title: A, say: B, run: kubectl get pods}
  steps:
  - setup: [fault zeor]
    say:"#;
    let lesson = lesson_with(&[("  steps:\n  - say:", failures)]);
    let found = Folder::with(&[("a.yaml", &lesson)]).podlab("lint @a.yaml");
    assert_has(
        &found,
        &[
            "did you mean kubectl?",
            "unknown command \"scael\"",
            "must be a list",
            "did you mean zero?",
        ],
    );
    assert!(!found.contains("does nothing"), "{found}");
}

#[test]
fn a_solution_may_apply_an_address_that_the_simulation_answers() {
    let known = "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml";
    for (arguments, expected) in [
        (format!("-f {known}"), "[exit 0]"),
        (format!("--filename={known}"), "[exit 0]"),
        (format!("-f {known} --froce"), "unknown flag"),
        ("-f https://example.org/a.yaml".to_owned(), "[exit 2]"),
    ] {
        let lesson = lesson_with(&[("run:", &format!("run:\n    - kubectl apply {arguments}"))]);
        assert_has(&Folder::with(&[("a.yaml", &lesson)]).podlab("lint @a.yaml"), &[expected]);
    }
}
