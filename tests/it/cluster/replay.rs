//! Determinism: the same scenario, seed and inputs give the same history, byte for byte; rewinding
//! is replaying.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::{Scenario, catalog};
use podlab_session::history::history;
use podlab_session::{Fault, Session};

use crate::harness::{each_lesson, slow, small_lesson};

fn play(scenario: &Arc<Scenario>, seed: u64) -> Session {
    let mut session = Session::open(Arc::clone(scenario), seed).unwrap();
    session.kubectl("get pods -A");
    session.run_for(SimDuration::from_secs(7));
    session.kubectl("create deployment extra --image=nginx --replicas=3");
    session.run_for(SimDuration::from_millis(1_234));
    let node = session.cluster().nodes().last().map(|worker| worker.name.to_string()).unwrap();
    session.fault(Fault::NodeDown { node: node.clone() }).unwrap();
    session.run_for(SimDuration::from_secs(65));
    session.fault(Fault::NodeUp { node }).unwrap();
    session.run_for(SimDuration::from_secs(20));
    session
}

fn assert_same_history_twice(scenario: &Arc<Scenario>, seed: u64) {
    let first = history(play(scenario, seed).cluster());
    let second = history(play(scenario, seed).cluster());

    let divergence = first.first_divergence(&second).map(|point| point.to_string());
    assert_eq!(divergence, None, "with seed {seed}");
}

#[slow]
#[test]
fn the_same_run_twice_has_the_same_history() {
    assert_same_history_twice(&catalog::sandbox().unwrap(), 1);
}

/// `lessons::passes_with_another_seed` checks this for a solution; here a node fails too.
#[each_lesson(slow)]
fn has_the_same_history_twice(lesson: &str) {
    let scenario = small_lesson(lesson);
    for seed in [1, 7] {
        assert_same_history_twice(&scenario, seed);
    }
}

#[slow]
#[test]
fn looking_back_shows_the_past_and_rewinding_goes_there() {
    let scenario = catalog::sandbox().unwrap();
    let mut session = play(&scenario, 3);
    let whole = history(session.cluster());
    let middle = session.arrived_at() + SimDuration::from_millis(8_500);
    session.look_at(middle);
    assert_eq!(session.now(), middle);
    let past = history(session.cluster());
    let upto: Vec<_> = whole.entries().iter().filter(|mark| mark.at <= middle).collect();
    assert_eq!(past.entries().iter().collect::<Vec<_>>(), upto);
    session.look_at_present();
    assert_eq!(history(session.cluster()).first_divergence(&whole), None);

    let end = session.present();
    session.rewind(middle);
    assert_eq!(session.present(), middle);
    let mut fork = session.fork();
    // Rewinding dropped the later inputs, so the history diverges.
    fork.run_until(end);
    assert!(history(fork.cluster()).first_divergence(&whole).is_some());
    assert_eq!(session.present(), middle);
}

#[test]
fn without_checkpoints_one_can_go_back_too() {
    let scenario = catalog::sandbox().unwrap();
    let mut session = play(&scenario, 3);
    let middle = session.arrived_at() + SimDuration::from_millis(8_500);
    session.look_at(middle);
    let past = history(session.cluster());
    session.disable_checkpoints();
    session.run_for(SimDuration::from_secs(20));
    session.rewind(middle);
    assert_eq!(history(session.cluster()).first_divergence(&past), None);
}

#[test]
fn a_paused_session_still_answers_kubectl() {
    let mut session = Session::open(catalog::sandbox().unwrap(), 1).unwrap();
    session.pace_mut().pause();
    let before = session.present();
    let number = session.kubectl("get nodes");
    let (code, text) = session.cluster().outcome_of(number).unwrap();
    assert_eq!(code, 0);
    assert!(text.contains("node-3"), "{text}");
    assert!(session.present().since(before) < SimDuration::from_secs(1));
    assert!(!session.tick(1_000_000));
    assert!(session.present() > SimTime::ZERO);
}
