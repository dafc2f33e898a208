//! The status stays true after a second action, and keeps the secrets of a lesson.

use podlab_app::command::Command;
use podlab_app::dashboard::fixes::Offer;
use podlab_app::dashboard::history::{History, HistoryRow, Impact};
use podlab_app::dashboard::repair;
use podlab_app::dashboard::status::{FailureRate, Status};
use podlab_lab::{HarmKind, Standing};
use podlab_model::Kind;
use podlab_scenario::incident::{self, IncidentName, Topic};
use podlab_scenario::load;
use podlab_session::Session;
use podlab_test_macros::slow;

use super::{LAB, Learner, open};
use crate::tests::{LARGE, SMALL};

fn with_broken_service() -> Learner {
    let mut user = open(&LAB, SMALL);
    user.move_to("up", Kind::Service, "web");
    user.press("1");
    user.pass(10);
    user
}

#[test]
fn a_harmless_command_does_not_hide_a_broken_service() {
    let mut user = with_broken_service();
    user.run("kubectl label node node-1 rack=a");
    user.pass(30);
    user.press("esc");

    assert_eq!(user.status().rate, Some(FailureRate { failed: 11, sent: 11 }));
    user.assert_told(&["web", "app=typo"]);
    let screen = user.screen();
    assert!(screen.contains("app=typo") && !screen.contains("recovered"), "{screen}");
}

#[slow]
#[test]
fn a_pod_without_a_service_is_not_blamed_for_failed_requests() {
    let mut user = with_broken_service();
    user.move_to("down", Kind::Deployment, "worker");
    user.move_to("right", Kind::Pod, "worker");
    user.press("1");
    user.pass(45);

    let impacts = user.impacts();
    assert!(matches!(impacts[..], [Impact::Count(500..), Impact::Count(0)]), "{impacts:?}");
}

#[slow]
#[test]
fn a_blocked_database_is_named_with_its_share_of_the_requests() {
    let mut user = open(&LAB, SMALL);
    user.move_to("down", Kind::Service, "db");
    user.press("3");
    user.pass(20);

    assert_eq!(user.status().rate, Some(FailureRate { failed: 1, sent: 11 }));
    user.assert_told(&["db", "/order"]);
    let screen = user.screen();
    assert!(screen.contains("1 of 11") && screen.contains("/order"), "{screen}");
}

#[slow]
#[test]
fn two_workloads_that_a_quota_blocks_are_one_problem_of_the_quota() {
    let mut user = open(&LAB, SMALL);
    for line in
        ["kubectl scale deploy web --replicas=8", "kubectl set image deploy/worker worker=nope:1"]
    {
        user.run(line);
        user.pass(6);
    }

    let status = user.status();
    let names = Vec::from_iter(status.rows.iter().map(|row| &*row.causes[0].name));
    assert_eq!(names, ["web"], "{}", user.told());
    user.assert_told(&["resourcequota/shop", "worker"]);
}

#[slow]
#[test]
fn one_of_several_nodes_that_refuse_a_pod_is_not_its_cause() {
    let mut user = open(&LAB, SMALL);
    user.run("kubectl taint node node-1 node-2 x=y:NoSchedule");
    user.run("kubectl cordon node-3");
    user.run("kubectl delete pod -l app=web --wait=false");
    user.pass(10);

    let status = user.status();
    assert_eq!(status.rows[0].causes[0].kind, Kind::Pod, "{}", user.told());
}

#[slow]
#[test]
fn a_pvc_that_is_still_terminating_is_not_repaired() {
    let mut user = with_broken_service();
    user.run("kubectl delete pvc data-db-0 --wait=false");
    user.pass(10);

    let standing = user.scene(|scene| History::of(scene).rows[1].standing);
    assert_ne!(standing, Standing::Repaired, "{}", user.screen());
}

#[slow]
#[test]
fn a_problem_shows_only_the_repair_of_its_own_cause() {
    let mut user = open(&LAB, LARGE);
    for failure in ["secret-missing", "policy-blocks"] {
        user.app.update(Command::Inject(failure.to_owned()));
        user.pass(15);
    }

    user.scene(|scene| {
        let status = Status::of(scene);
        let row_of = |name: &str| {
            status.rows.iter().find(|row| row.causes.iter().any(|key| *key.name == *name))
        };
        let repair_of = |name| repair::of_row(scene, row_of(name).unwrap()).unwrap();
        assert!(!repair_of("lab-password").is_same(&repair_of("lab-deny")));
    });
}

#[slow]
#[test]
fn a_lesson_does_not_report_a_recovery_while_its_dns_is_down() {
    let mut learner = Learner::at("dns-outage", LARGE);
    learner.leave_step();
    learner.pass(30);
    learner.run("kubectl label node node-1 rack=a");
    for _ in 0..6 {
        learner.pass(10);
        assert!(learner.status().problem_count() > 0, "{}", learner.screen());
        let status = learner.panes().status;
        assert!(!status.is_empty(), "{}", learner.screen());
        assert!(!status.contains("healthy") && !status.contains("recovered"), "{status}");
    }
}

/// The Service of a lesson selects no Pod, and its first step has these fields.
fn lesson_with(step: &str) -> Learner {
    let text = format!(
        r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: secret}}
spec:
  title: Secret
  timeline:
  - at: 0s
    run:
    - kubectl create deployment web --image=nginx:1.27
    - kubectl expose deployment web --port=80
  load: [{{name: web, target: 'http://web', rate: 5}}]
  steps:
  - say: Look.
    goal: {{title: Wait, expr: "exists('Namespace', 'never')"}}
    {step}
"#
    );
    let mut learner = Learner::of(load("secret.yaml", &text).unwrap().into(), LARGE);
    learner.pass(20);
    learner.run("fault no-endpoints");
    learner.pass(10);
    learner
}

#[track_caller]
fn assert_only_symptoms(learner: &mut Learner) {
    let (status, screen) = (learner.status(), learner.screen());
    assert!(status.problem_count() > 0, "{screen}");
    for row in &status.rows {
        assert!(row.detail.is_none() && row.quotation.is_none(), "{row:?}");
    }
    assert_eq!((learner.repair(), learner.impacts()), (None, Vec::new()));
    assert!(learner.scene(Offer::of).is_none());
    assert!(!screen.contains("typo"), "{screen}");
    assert!(!learner.press("? x").contains("Repair:"), "{}", learner.screen());
}

#[slow]
#[test]
fn a_question_and_a_puzzle_show_only_symptoms() {
    let question = "predict: {ask: 'Why?', options: [One, Two], answer: 0, because: It is one.}";
    for step in [question, "picture: {puzzle: true}"] {
        assert_only_symptoms(&mut lesson_with(step));
    }

    let mut learner = lesson_with(question);
    learner.press("'1' enter");
    learner.assert_told(&["app=typo"]);
}

#[slow]
#[test]
fn an_exam_and_an_incident_show_only_symptoms() {
    let name = IncidentName { topic: Some(Topic::Network), level: 1, number: 1 };
    let incident = incident::scenario(&name).unwrap();
    let mut learner = Learner::of(incident, LARGE);
    learner.run("kubectl run broken --image=nginx:0.0.0-missing");
    learner.pass(30);
    assert_only_symptoms(&mut learner);

    // The cluster view has only the namespace of the first task.
    let mut learner = Learner::at("exam-ckad-1", LARGE);
    learner.run("kubectl run broken -n osier --image=nginx:0.0.0-missing");
    learner.pass(30);
    assert_only_symptoms(&mut learner);
}

#[slow]
#[test]
fn a_dead_node_and_its_pod_are_not_blamed_for_a_broken_call() {
    let mut user = open(&LAB, LARGE);
    user.run("kubectl patch service db -p '{\"spec\":{\"selector\":{\"app\":\"typo\"}}}'");
    user.pass(3);
    user.run("fault NodeDown node-2");
    user.pass(5);
    assert!(!user.told().contains("off, so requests to /order fail"), "{}", user.told());

    user.run("fault NodeUp node-2");
    user.pass(6);
    user.run("kubectl patch service db -p '{\"spec\":{\"selector\":{\"app\":\"db\"}}}'");
    for _ in 0..5 {
        user.pass(1);
        let told = user.told();
        let mut of_order = told.lines().filter(|line| line.contains("/order"));
        assert!(!of_order.any(|line| line.contains("was leaving service/web")), "{told}");
    }
}

#[slow]
#[test]
fn a_failure_that_delays_a_loss_of_data_has_not_caused_it() {
    let mut user = open(&LAB, LARGE);
    user.move_to("down", Kind::PersistentVolumeClaim, "data");
    user.press("2");
    user.pass(2);
    for (master, key, seconds) in [("master-1", "3", 3), ("master-2", "4", 20)] {
        user.app.update(Command::SelectObject(podlab_app::dashboard::scene::node_key(master)));
        user.press(key);
        user.pass(seconds);
    }
    user.press("0");
    user.press("0");
    user.pass(20);

    let has_lost = |row: &HistoryRow<'_>| {
        row.item.account().is_some_and(|account| account.outcome.has(&HarmKind::DataLost))
    };
    let lost = user.scene(|scene| Vec::from_iter(History::of(scene).rows.iter().map(has_lost)));
    assert_eq!(lost[..3], [true, false, false], "{}", user.screen());
}

#[slow]
#[test]
fn an_address_that_does_not_resolve_is_a_problem_until_it_is_corrected() {
    let text = "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: next-door}
spec: {duration: 5s}
---
{apiVersion: v1, kind: Namespace, metadata: {name: data}}
---
{apiVersion: v1, kind: Service, metadata: {name: db, namespace: data}, spec: {type: ExternalName, externalName: kubernetes.default.svc.cluster.local}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: admin}
spec:
  selector: {matchLabels: {app: admin}}
  template:
    metadata: {labels: {app: admin}}
    spec: {containers: [{name: admin, image: 'corp/admin:1', ports: [{containerPort: 80}], env: [{name: DB_HOST, value: db}]}]}
---
{apiVersion: v1, kind: Service, metadata: {name: admin}, spec: {selector: {app: admin}, ports: [{port: 80}]}}
";
    let session = Session::open(load("next-door.yaml", text).unwrap().into(), 1).unwrap();
    let mut user = open(&session, LARGE);
    user.assert_told(&["DB_HOST", "service/db"]);
    assert!(user.press("? w").contains("db.data"), "{}", user.screen());
    user.press("esc");

    user.run("kubectl set env deployment/admin DB_HOST=db.data");
    user.pass(30);
    assert!(user.status().is_healthy(), "{}", user.screen());
}

#[slow]
#[test]
fn a_quota_that_is_exceeded_is_explained_beside_the_pods_that_it_rejects() {
    let mut user = open(&LAB, LARGE);
    user.run(r#"kubectl patch quota shop -p '{"spec":{"hard":{"pods":"3"}}}'"#);
    user.run("kubectl scale deployment web --replicas=3");
    user.pass(10);
    user.press("esc");

    user.assert_told(&["pods 4/3", "recount", "FailedCreate"]);
}
