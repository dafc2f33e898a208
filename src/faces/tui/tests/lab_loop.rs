//! The lab's loop with a learner's keys: break it, protect it, and run it again.

use podlab_engine::SimDuration;
use podlab_lab::{Programme, RunRow};
use podlab_scenario::Run;
use podlab_test_macros::slow;

use super::lab::{LARGE, assert_says, skip_to_the_end};
use super::learner::Learner;

/// A learner who has caused a failure, and read its account to the end.
fn after(failure: &str) -> Learner {
    let mut learner = match failure {
        // The shop's own probe would keep it away from the Service.
        "broken-release" => Learner::of(without_probe(), LARGE),
        _ => Learner::in_lesson_like("lab", LARGE),
    };
    learner.press(&format!("'break {failure}' enter enter"));
    skip_to_the_end(&mut learner);
    learner
}

fn without_probe() -> std::sync::Arc<podlab_scenario::Scenario> {
    let lab = super::learner::lesson_like("lab");
    let lines = Vec::from_iter(lab.text.lines().filter(|line| !line.contains("readinessProbe:")));
    podlab_scenario::load("lesson.yaml", &lines.join("\n")).unwrap().into()
}

fn runs(learner: &Learner, failure: &str) -> Vec<RunRow> {
    let lab = &learner.app.active.as_ref().unwrap().view().lab;
    lab.live.runs().table(failure).unwrap().rows
}

/// Chooses a protection by its number, applies it, and expects the next run to be better.
#[track_caller]
fn protect(failure: &str, number: usize, change: &str) -> Learner {
    let mut learner = after(failure);
    learner.press(&format!("{number} enter 'fix' enter"));
    skip_to_the_end(&mut learner);

    assert_says(&mut learner, "Run 1: baseline");
    assert_says(&mut learner, change);
    let rows = runs(&learner, failure);
    assert!(rows.len() == 2 && rows[1].size * 2 < rows[0].size, "{}", learner.screen());
    learner
}

#[slow]
#[test]
fn a_toleration_ends_the_wait_of_a_pending_pod() {
    let mut learner = after("pending-taint");
    learner.press("1 enter 'fix' enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "needed a repair Run 2: tolerations");
    assert_says(&mut learner, "No Pod stayed Pending");
}

#[slow]
#[test]
fn a_hook_makes_sigterm_harmless_and_the_list_remembers_that() {
    let mut learner = protect("sigterm", 1, "Run 2: preStop.sleep.seconds: 10");
    assert_says(&mut learner, "No impact was measured.");
    assert!(!learner.screen().contains("kubectl patch"), "{}", learner.screen());

    learner.press("? x");
    assert_says(&mut learner, "A Pod gets SIGTERM no impact");
}

#[slow]
#[test]
fn a_probe_keeps_a_broken_release_away_from_its_service() {
    protect("broken-release", 1, "Run 2: readinessProbe");
}

#[slow]
#[test]
fn a_claim_keeps_the_file_that_an_empty_dir_loses() {
    protect("emptydir-lost", 1, "Run 2: persistentvolumeclaim/lab-notes");
}

#[slow]
#[test]
fn a_larger_quota_has_room_for_as_many_replicas_as_before() {
    protect("quota-full", 1, "Run 2: resourcequota/shop pods");
}

#[slow]
#[test]
fn a_protection_follows_the_preparation_that_would_overwrite_it() {
    let mut learner = protect("sigterm-ignored", 1, "Run 2: command");
    learner.press("? a");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Run 3: nothing changed");
    assert!(runs(&learner, "sigterm-ignored")[2].is_harmless);
}

#[slow]
#[test]
fn the_arrows_change_the_value_of_a_protection() {
    let mut learner = after("sigterm");
    learner.press("1 enter ? left left esc");
    assert_says(&mut learner, "+ seconds: 6");

    learner.press("'fix' enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Run 2: preStop.sleep.seconds: 6");
}

#[slow]
#[test]
fn an_edit_is_no_failure_and_counts_in_the_next_run() {
    let mut learner = after("sigterm");
    learner.run("kubectl scale deployment web --replicas=3");
    learner.wait(SimDuration::from_secs(2));
    assert_says(&mut learner, "delete (SIGTERM) finished");
    assert_says(&mut learner, "Best result: a 10s preStop sleep");
    assert_says(&mut learner, "changes since then: replicas: 3");

    learner.press("'again' enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Run 2: replicas: 3");
}

#[slow]
#[test]
fn a_repair_keeps_what_was_edited_while_the_failure_lasted() {
    let mut learner = after("broken-release");
    let probe = r#"{"name":"web","readinessProbe":{"tcpSocket":{"port":8080}}}"#;
    learner.run(&format!(r#"kubectl patch deploy web -p '{{"spec":{{"template":{{"spec":{{"containers":[{probe}]}}}}}}}}'"#));
    learner.press("? a");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Run 2: readinessProbe");
    assert_eq!(runs(&learner, "broken-release")[1].size, 0);
}

#[slow]
#[test]
fn the_last_run_is_saved_as_an_experiment_that_gives_the_same_result() {
    let mut learner = protect("sigterm", 1, "preStop");
    assert!(learner.press("? W").contains("sigterm-1.yaml"));
    learner.wait(SimDuration::from_secs(1));
    assert!(learner.press("? W").contains("sigterm-2.yaml"));

    let path = ["/root/sigterm-1.yaml".to_owned()];
    let files = podlab_scenario::own_files::to_save(learner.session().cluster(), &path).unwrap();
    let text = String::from_utf8(files.iter().next().unwrap().1.to_vec()).unwrap();
    let scenario = podlab_scenario::load("sigterm-1.yaml", &text).unwrap();

    let programme = Programme::finished(Run::open(scenario.into(), 1).unwrap());
    let outcome = programme.items[0].account().unwrap().outcome.clone();
    assert!(outcome.requests_sent > 0 && outcome.requests_lost.own == 0, "{text}");
}

#[slow]
#[test]
fn a_repair_is_not_taken_for_an_edit_that_would_spare_the_next_run() {
    let mut learner = after("sigterm-ignored");
    learner.press("'repair' enter");
    skip_to_the_end(&mut learner);

    learner.press("'again' enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "Run 2: nothing changed");
    assert!(!runs(&learner, "sigterm-ignored")[1].is_harmless);
}

#[slow]
#[test]
fn after_a_value_that_is_refused_another_protection_can_be_chosen() {
    let mut learner = after("sigterm");
    learner.press("'protect 1 99999' enter");
    skip_to_the_end(&mut learner);
    assert_says(&mut learner, "less than terminationGracePeriodSeconds");

    learner.press("2 enter");
    assert_says(&mut learner, "+ topologySpreadConstraints:");
}

#[slow]
#[test]
fn the_teachers_repair_reaches_a_seat_that_has_reloaded_since_its_failure() {
    use podlab_app::state::lab::Lab;
    use podlab_classroom::failures::Deed;

    let mut learner = Learner::at("sandbox", super::LARGE);
    let locale = podlab_app::locale::Locale::new(podlab_scenario::Language::English);
    // Each order meets a new lab, as it does after a reload.
    let mut target_port_after = |deed| {
        let (mut lab, session) = (Lab::default(), learner.session_mut());
        lab.expect_order(session);
        let (_, told) = lab.obey(session, &deed, &locale);
        session.run_for(podlab_engine::SimDuration::from_secs(20));
        let service = podlab_model::ObjectKey::new(podlab_model::Kind::Service, "default", "web");
        let service = session.cluster().object(&service).unwrap().to_value();
        (service["spec"]["ports"][0]["targetPort"].clone(), told.is_some())
    };

    let (usual, _) = target_port_after(Deed::RepairLast);
    assert_ne!(target_port_after(Deed::Cause("wrong-port".to_owned())).0, usual);
    assert_eq!(target_port_after(Deed::RepairLast), (usual.clone(), true));
    assert_eq!(target_port_after(Deed::RepairLast), (usual, false));
}

#[slow]
#[test]
fn why_does_not_take_a_failed_command_of_the_lab_for_the_learners() {
    let learner = after("volume-full");
    assert_eq!(podlab_explain::diagnosis::last_failure(learner.session().cluster()), None);
}
