//! The whole screen in the states of the mock-ups that it was designed from, by their numbers.

use insta::assert_snapshot;

use podlab_app::state::preferences::Motion;
use podlab_app::symbols::Glyphs;
use podlab_scenario::catalog;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, SMALL};

/// Plays lines as a solution has them. An empty one leaves the step.
fn after(lesson: &str, lines: &[&str]) -> Learner {
    let mut learner = Learner::at(lesson, LARGE);
    learner.app.set_motion(Motion::Reduced);
    for line in lines {
        if line.is_empty() { learner.leave_step() } else { learner.run(line) }
    }
    learner
}

/// The lines of the first solution up to the first that begins with `last`.
fn solved_until(lesson: &str, last: &str) -> Learner {
    let scenario = catalog::find(lesson).unwrap().unwrap();
    let mut learner = after(lesson, &[]);
    for line in &scenario.spec().solutions[0].run {
        learner.follow(line, &mut |_, _| {});
        if line.starts_with(last) {
            return learner;
        }
    }
    panic!("no line of {lesson} begins with {last}");
}

#[slow]
#[test]
fn a_first_pod_appears_on_its_node() {
    let mut learner = solved_until("hello-pod", "kubectl run");
    assert_snapshot!("01-first-pod", learner.press("wait:5s"));
}

#[slow]
#[test]
fn a_service_sends_to_the_wrong_port_at_each_size_with_the_sheet_and_in_ascii() {
    let mut learner = after("service", &["kubectl delete pods -l app=web", "wait-goal 60s", ""]);
    learner.run("clear; kubectl expose deployment web --port 80");
    learner.press("wait:5s");
    learner.run("kubectl exec early -- wget -qO- web");
    assert_snapshot!("02-service-wrong-port", learner.screen());

    learner.app.set_glyphs(Glyphs::Ascii);
    assert_snapshot!("14-ascii-no-colour", learner.screen());

    learner.app.set_glyphs(Glyphs::Unicode);
    learner.size = SMALL;
    assert_snapshot!("07-service-80x24", learner.screen());

    learner.size = LARGE;
    assert_snapshot!("12-keys", learner.press("? left up"));
}

#[slow]
#[test]
fn a_rollout_has_a_ruler_and_then_its_cost_is_charted() {
    let mut learner = after("zero-lost", &[]);
    let scenario = catalog::find("zero-lost").unwrap().unwrap();
    let lines = &scenario.spec().solutions[0].run;
    let last = lines.iter().rposition(|line| line.contains("rollout restart")).unwrap();
    for line in &lines[..=last] {
        learner.follow(line, &mut |_, _| {});
    }

    learner.click("Cluster");
    let has_ruler = |learner: &mut Learner| learner.press("").contains("SIGTERM in");
    assert!((0..100).any(|_| has_ruler(&mut learner)), "{}", learner.screen());
    assert_snapshot!("03-rollout", learner.screen());

    lines[last + 1..].iter().for_each(|line| learner.run(line));
    learner.click("Requests");
    assert_snapshot!("08-requests-chart", learner.screen());
}

#[slow]
#[test]
fn a_disk_is_still_attached_to_a_dead_node() {
    let mut learner = solved_until("disk-elsewhere", "fault");
    learner.run("wait 7m");
    learner.leave_step();
    assert_snapshot!("04-disk-on-dead-node", learner.press("wait:4s"));
}

#[slow]
#[test]
fn a_quota_shows_who_fills_it() {
    let first = "kubectl create quota small --hard=pods=2 -n trial";
    let mut learner =
        after("quota", &[first, "wait 5s", "", "", "kubectl get deployments -n team"]);
    assert_snapshot!("05-quota", learner.screen());
}

#[slow]
#[test]
fn the_control_plane_opens_when_a_machine_of_it_is_off() {
    let mut learner = solved_until("ha-masters", "fault");
    learner.run("wait 4s");
    learner.run("kubectl scale deployment web --replicas=3");
    assert_snapshot!("06-control-plane", learner.screen());
}

#[slow]
#[test]
fn the_messages_of_a_command_are_a_sequence_diagram() {
    let mut learner =
        after("control-loop", &["kubectl scale deployment shop --replicas=3", "wait 5s"]);
    assert_snapshot!("09-who-talked-to-whom", learner.press("? ':trace' enter"));
}

#[slow]
#[test]
fn the_answer_of_why_stands_beside_the_picture() {
    let mut learner =
        after("pending-cpu", &["", "kubectl get pods", "why deployment/web", "why deployment/web"]);
    assert_snapshot!("10-why", learner.screen());
}

#[slow]
#[test]
fn a_crowded_cluster_has_marks_for_its_pods() {
    let text = catalog::sandbox().unwrap().text.replacen("count: 3,", "count: 12,", 1);
    let mut learner =
        Learner::of(podlab_scenario::load("crowd.yaml", &text).unwrap().into(), LARGE);
    learner.app.set_motion(Motion::Reduced);
    learner.run(
        "for space in batch tools; do kubectl create ns $space; for n in 1 2 3 4 5 6 7 8 9; do \
         kubectl create deploy app-$n -n $space --image=nginx --replicas=3; done; done >/dev/null",
    );
    learner.run("clear; wait 20s; fault NodeDown node-7; wait 50s");
    assert_snapshot!("13-crowded", learner.press("esc wait:4s"));
}

#[slow]
#[test]
fn an_ingress_leads_to_its_services_beside_a_question() {
    let mut learner = solved_until("opening-the-door", "kubectl create ingress");
    learner.press("wait:15s");
    learner.leave_step();
    assert_snapshot!("15-ingress-and-question", learner.screen());
}
