//! An attempt keeps its points in a cluster whose Pods have other names than it has typed.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_engine::SimDuration;
use podlab_model::{Meta, Pod};
use podlab_scenario::Language;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use podlab_session::{Fault, Session};

use super::{Release, V0_2, V0_3, V0_4, V0_5, V0_6};
use crate::harness::slow;

/// The attempt in a cluster with one more system Pod on each node, as a later podlab may have.
fn with_daemon_set(text: &str) -> Attempt {
    let labels = json!({"unrelated": "yes"});
    let daemon_set = json!({
        "apiVersion": "apps/v1",
        "kind": "DaemonSet",
        "metadata": {"name": "unrelated", "namespace": "kube-system"},
        "spec": {"selector": {"matchLabels": labels}, "template": {
            "metadata": {"labels": labels},
            "spec": {"containers": [{"name": "idle", "image": "podlab/idle"}]},
        }},
    });

    let mut attempt = Attempt::parse("sample", text).unwrap();
    Arc::make_mut(&mut attempt.scenario).edit(|spec| {
        for host in spec.steps.iter_mut().filter_map(|step| step.task.as_mut()?.host.as_mut()) {
            host.manifests.insert(0, daemon_set.clone());
        }
        spec.manifests.insert(0, daemon_set);
    });
    attempt
}

fn points(attempt: Attempt) -> u32 {
    Grade::of(attempt, Language::English).unwrap().points
}

fn assert_same_points(release: Release) {
    let (mut then, mut now) = (Vec::new(), Vec::new());
    for line in release.read("grades.jsonl").lines() {
        let grade: Value = serde_json::from_str(line).unwrap();
        let file = grade["file"].as_str().unwrap();
        let attempt = with_daemon_set(&release.read(&format!("attempts/{file}")));

        then.push(format!("{file}: {}", grade["points"]));
        now.push(format!("{file}: {}", points(attempt)));
    }
    assert_eq!(now, then);
}

/// It types one name with a correction, completes one with tab, and pastes one.
fn by_name() -> String {
    V0_4.read("attempts/by-name-1.jsonl")
}

/// A new session of that lesson, and the names of its three Pods.
fn three_pods() -> (Session, Vec<String>) {
    let session = Session::open(Attempt::parse("sample", &by_name()).unwrap().scenario, 1).unwrap();
    let pods = session.cluster().all::<Pod>();
    let names = pods.iter().map(|pod| pod.metadata.name().to_owned());
    (session, names.filter(|name| name.starts_with("web-")).collect())
}

fn run(session: &mut Session, line: &str) {
    session.kubectl(line);
    session.run_for(SimDuration::from_secs(3));
}

#[slow]
#[test]
fn the_latest_samples_keep_their_points_beside_an_unrelated_daemon_set() {
    assert_same_points(V0_6);
    assert_same_points(V0_5);
    assert_same_points(V0_4);
}

#[slow]
#[test]
fn the_earlier_samples_keep_their_points_beside_an_unrelated_daemon_set() {
    assert_same_points(V0_3);
    assert_same_points(V0_2);
}

#[test]
fn names_are_found_again_when_the_hash_of_the_template_has_changed() {
    let mut attempt = with_daemon_set(&by_name());
    Arc::make_mut(&mut attempt.scenario).edit(|spec| {
        spec.manifests[1]["spec"]["template"]["metadata"]["annotations"] =
            json!({"new": "default"});
    });

    assert_eq!(points(attempt), 3);
}

#[test]
fn a_resumed_attempt_is_saved_with_the_new_names() {
    let session = with_daemon_set(&by_name()).replay().unwrap().finish();

    let grade = Grade::of(with_daemon_set(&session.attempt_text()), Language::English).unwrap();
    assert_eq!((grade.points, grade.diverged_after_seconds), (3, None));
}

#[test]
fn faults_and_whole_lines_reach_the_renamed_pods() {
    let (mut session, names) = three_pods();
    session.run_for(SimDuration::from_secs(2));
    let fault: Fault =
        serde_json::from_value(json!({"kind": "DeletePod", "pod": names[0]})).unwrap();
    session.fault(fault).unwrap();
    run(&mut session, &format!("label pod {} {} a=1", names[1], names[2]));
    run(&mut session, &format!("label pod/{} b=1", names[2]));

    assert_eq!(points(with_daemon_set(&session.attempt_text())), 3);
}

#[test]
fn a_name_stays_with_its_pod_after_that_is_deleted() {
    let (mut session, names) = three_pods();
    session.run_for(SimDuration::from_secs(2));
    run(&mut session, &format!("delete pod {}", names[0]));
    run(&mut session, &format!("label pod {} a=1 b=1", names[0]));

    assert_eq!(points(with_daemon_set(&session.attempt_text())), 1);
}

#[test]
fn a_wrong_name_stays_wrong_while_the_history_is_the_same() {
    let (mut session, names) = three_pods();
    session.run_for(SimDuration::from_secs(2));
    let (owner, _) = names[0].rsplit_once('-').unwrap();
    run(&mut session, &format!("delete pod {owner}-bbbbb"));

    assert_eq!(points(Attempt::parse("attempt", &session.attempt_text()).unwrap()), 0);
}
