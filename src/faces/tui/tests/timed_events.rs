//! Tests of a failure that waits for the learner's answer.

use podlab_engine::SimDuration;
use podlab_scenario::schedule::{Schedule, cues};
use podlab_scenario::{Run, Size, catalog, load};
use podlab_session::Session;
use podlab_test_macros::slow;

use super::SMALL;
use super::learner::Learner;

const IDLE_TIME: SimDuration = SimDuration::from_secs(300);
const TWO_FAILURES: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: two}
spec:
  title: Two
  timeline:
  - {at: 2s, run: [kubectl create namespace first]}
  - {at: 12s, afterStep: 1, run: [kubectl create namespace second]}
  - {at: 20s, run: [kubectl create namespace third]}
  steps:
  - say: Guess.
    predict: {ask: "Which?", options: [One, Two], answer: 0, because: It is one.}
    goal: {title: Wait, expr: "exists('Namespace', 'third')"}
"#;

fn begun(session: &Session) -> usize {
    Schedule::of(session.lesson()).begun_count()
}

#[slow]
#[test]
fn no_built_in_failure_happens_while_its_question_is_open() {
    let mut waiting = Vec::new();
    for lesson in catalog::all().unwrap() {
        let has_question = lesson.spec().steps.first().is_some_and(|it| it.predict.is_some());
        let Some(first) = cues(&lesson).into_iter().next().filter(|_| has_question) else {
            continue;
        };
        if first.after_step.is_none() {
            // It only sets the scene, before the learner has read anything.
            assert!(first.at <= SimDuration::from_secs(5), "{}", lesson.name());
            continue;
        }

        let mut session = Session::open(lesson.in_size(Size::Small).unwrap(), 1).unwrap();
        session.run_for(IDLE_TIME);
        assert_eq!((begun(&session), session.lesson().current()), (0, 0), "{}", lesson.name());

        session.perform(session.lesson().answer_action(0));
        session.run_for(first.at + SimDuration::from_secs(1));
        assert_eq!(begun(&session), 1, "{}", lesson.name());
        waiting.push(lesson.name().to_owned());
    }
    for name in ["health-check", "worker-dies", "dns-outage", "pdu-gone", "everything-unknown"] {
        assert!(waiting.iter().any(|own| own == name), "{name}");
    }
}

#[test]
fn the_entries_keep_their_distances_after_the_pause() {
    let mut session = Session::open(load("two.yaml", TWO_FAILURES).unwrap().into(), 1).unwrap();
    session.run_for(SimDuration::from_secs(60));
    assert_eq!(begun(&session), 1);

    session.perform(session.lesson().answer_action(1));
    let counts = [9, 2, 6, 2].map(|seconds| {
        session.run_for(SimDuration::from_secs(seconds));
        begun(&session)
    });
    assert_eq!(counts, [1, 2, 2, 3]);
}

#[test]
fn a_script_does_not_have_to_answer() {
    let mut run = Run::open(load("two.yaml", TWO_FAILURES).unwrap().into(), 1).unwrap();
    run.run_for(SimDuration::from_secs(22));
    assert!(run.lesson().is_solved());
}

#[test]
fn a_pause_for_a_step_that_does_not_exist_is_refused_in_its_line() {
    let error =
        load("two.yaml", &TWO_FAILURES.replace("afterStep: 1", "afterStep: 2")).unwrap_err();
    assert_eq!(error.line, 9, "{error}");
}

#[slow]
#[test]
fn skipping_stops_at_the_failure_and_its_count_stays_in_sight() {
    let text = catalog::find("health-check").unwrap().unwrap().text.replace("at: 5s", "at: 40s");
    let mut learner = Learner::of(load("late.yaml", &text).unwrap().into(), SMALL);
    learner.press("wait:20s '2' enter wait:8s");
    assert!(learner.panes().status.contains("replicas=0"), "{}", learner.screen());

    learner.skip_ahead();
    assert_eq!((begun(learner.session()), learner.session().lesson().current()), (1, 0));
    assert!(learner.session().elapsed() < SimDuration::from_secs(65));

    let names_cause = (0..30).any(|_| {
        learner.pass(1);
        learner.panes().status.contains("deployment/db")
    });
    assert!(names_cause, "{}", learner.screen());

    learner.skip_ahead();
    let lost = learner.session().cluster().loads()[0].since(learner.session().arrived_at()).lost();
    assert!(lost > 0 && learner.session().lesson().is_behind());
    assert!(learner.panes().status.contains(&format!("{lost} ")), "{lost}\n{}", learner.screen());
}
