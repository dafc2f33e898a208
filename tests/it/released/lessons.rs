//! A released lesson keeps working after the simulation has been corrected.

use std::sync::Arc;

use podlab_classroom::seat_client::SavedSeat;
use podlab_engine::SimDuration;
use podlab_scenario::load::load;
use podlab_scenario::test::test;
use podlab_scenario::{Language, Scenario};
use podlab_scenario::{LessonAction, load_stored};
use podlab_session::Session;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;

use super::{Release, V0_2, V0_3, V0_9};
use crate::harness::slow;

/// It was written for clusters without the FlowSchema `probes`.
fn greedy_agent(release: Release) -> Arc<Scenario> {
    Arc::new(load("greedy-agent.yaml", &release.read("greedy-agent.yaml")).unwrap())
}

#[slow]
#[test]
fn an_attempt_with_the_earlier_text_of_greedy_agent_gets_all_points() {
    let scenario = greedy_agent(V0_3);
    let mut session = Session::open(Arc::clone(&scenario), 1).unwrap();
    let lines = scenario.spec().solutions[1].run.iter().filter(|line| line.starts_with("kubectl"));
    for (step, line) in lines.enumerate() {
        session.kubectl(line);
        let end = session.now() + SimDuration::from_secs(60);
        while session.lesson().current() <= step && session.now() < end {
            session.run_for(SimDuration::from_secs(1));
        }
    }

    let attempt = Attempt::parse("attempt", &session.attempt_text()).unwrap();
    assert_eq!(Grade::of(attempt, Language::English).unwrap().points, 3);
}

#[slow]
#[test]
fn the_earlier_texts_of_greedy_agent_pass_their_test() {
    for release in [V0_2, V0_3] {
        let report = test(&greedy_agent(release), 1);
        assert!(report.is_passed(), "{report:?}");
    }
}

#[slow]
#[test]
fn the_earlier_texts_of_who_may_what_and_etcd_disk_pass_their_test() {
    for file in ["who-may-what.yaml", "etcd-disk.yaml"] {
        let report = test(&Arc::new(load(file, &V0_2.read(file)).unwrap()), 1);
        assert!(report.is_passed(), "{report:?}");
    }
}

fn handout_of(seat: &str) -> Scenario {
    let text = V0_9.read(seat);
    assert!(SavedSeat::parse(&text).is_ok());
    let saved: serde_json::Value = serde_json::from_str(&text).unwrap();
    load_stored(seat, saved["attempt"]["scenario"].as_str().unwrap()).unwrap()
}

#[test]
fn a_saved_seat_keeps_the_narration_that_it_got_as_labels() {
    let handout = handout_of("seat-narrated.json");
    let said = Language::ALL.map(|language| handout.spec().steps[0].say.get(language));
    assert_eq!(said[..2], ["Watch the node.", "觀察節點。"]);
}

#[test]
fn the_timeline_of_a_saved_seat_still_waits_for_its_step() {
    let handout = handout_of("seat-after-step.json");
    assert!(handout.spec().steps[1].say.get(Language::English).contains("`? x`"));

    let mut session = Session::open(Arc::new(handout), 1).unwrap();
    let has_come = |session: &mut Session| {
        session.run_for(SimDuration::from_secs(10));
        let command = session.kubectl("get namespace late");
        session.run_until_done(command, SimDuration::from_secs(10));
        session.cluster().outcome_of(command).unwrap().0 == 0
    };
    assert!(!has_come(&mut session));
    session.perform(LessonAction::Advance);
    assert!(has_come(&mut session));
}

#[test]
fn only_the_released_line_is_corrected_and_a_new_goal_means_what_it_says() {
    let is_solved = |class: &str| {
        let text = format!(
            "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: mine}}
spec:
  title: Mine
  manifests:
  - {{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {{name: {class}}}, provisioner: disk.csi.podlab.dev}}
  steps:
  - say: Look.
    goal:
      title: It has the former name
      expr: get('StorageClass', '{class}').provisioner == 'podlab.dev/disk'
"
        );
        let mut session = Session::open(load("mine.yaml", &text).unwrap().into(), 1).unwrap();
        session.run_for(SimDuration::from_secs(10));
        session.lesson().is_solved()
    };
    assert_eq!([is_solved("hawthorn-keep"), is_solved("mine")], [true, false]);
}
