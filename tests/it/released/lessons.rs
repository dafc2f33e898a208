//! A released lesson keeps working after the simulation has been corrected.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_scenario::load::load;
use podlab_scenario::test::test;
use podlab_scenario::{Language, Scenario};
use podlab_session::Session;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;

use super::{Release, V0_2, V0_3};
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
fn the_earlier_text_of_who_may_what_passes_its_test() {
    let lesson = load("who-may-what.yaml", &V0_2.read("who-may-what.yaml")).unwrap();
    let report = test(&Arc::new(lesson), 1);
    assert!(report.is_passed(), "{report:?}");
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
