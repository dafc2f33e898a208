//! An experiment with a learner's keys: find it, watch it, change it, and save it.

use podlab_app::state::active_session::ActiveSessionExt;
use podlab_app::state::attempts::Opening;
use podlab_engine::{SimDuration, SortedSet};
use podlab_lab::{Account, HarmKind, Programme};
use podlab_scenario::{Language, Run, failure, load};
use podlab_session::attempt::Attempt;

use super::lab::{LARGE, finish_work};
use super::learner::Learner;
use crate::app::computer::{save_by_download, take_saved};

fn watch_to_the_end(learner: &mut Learner) {
    finish_work(learner);
    for _ in 0..40 {
        if learner.screen().contains("In all") {
            return;
        }
        learner.press("enter");
        finish_work(learner);
    }
    panic!("it does not end\n{}", learner.screen());
}

#[track_caller]
fn shows(learner: &mut Learner, keys: &str, expected: &[&str]) {
    super::showing(learner.press(keys), keys, expected);
}

fn saved(learner: &mut Learner, keys: &str) -> String {
    save_by_download(&mut learner.app);
    let screen = learner.press(keys);
    String::from_utf8(take_saved(&mut learner.app).values().next().expect(&screen).to_vec())
        .unwrap()
}

#[test]
fn an_experiment_is_opened_from_home_changed_run_again_and_saved() {
    let mut learner = Learner::with(super::app(Language::English, super::plain()), (80, 24));
    shows(&mut learner, "", &["2  Scenarios", "7 experiments"]);
    shows(&mut learner, "2", &["A bad day at the shop"]);
    shows(&mut learner, "/ 'pod-shutdown experiment' enter enter", &["web: A Pod gets SIGTERM"]);
    watch_to_the_end(&mut learner);
    insta::assert_snapshot!("end-80x24", learner.screen());
    assert!(learner.app.lesson_list().is_solved("pod-shutdown"));

    shows(&mut learner, "? e", &["# A deleted Pod gets SIGTERM"]);
    learner.press(
        "ctrl-w 'replicas: 1' enter ctrl-e backspace 3 left left left left left left backspace",
    );
    learner.press("ctrl-s ctrl-x");
    shows(&mut learner, "", &["Line 26: replcas: 3", "Your text is kept."]);

    learner.press("? e wait:1s ctrl-e left left left left left left i ctrl-s ctrl-x");
    watch_to_the_end(&mut learner);
    insta::assert_snapshot!("compared-80x24", learner.screen());

    let file = saved(&mut learner, "? s");
    assert!(file.starts_with("# A deleted Pod") && file.contains("\n  replicas: 3\n"), "{file}");
    assert!(saved(&mut learner, "? o").contains("<h1>Three ways to get SIGTERM</h1>"));
}

#[test]
fn saving_says_when_the_file_lacks_what_was_typed() {
    let mut learner = Learner::at("pod-shutdown", (160, 36));
    learner.wait(SimDuration::from_secs(15));
    assert!(!learner.press("'save' enter").contains("not in it"));
    learner.run("kubectl scale deployment web --replicas=3");
    shows(
        &mut learner,
        "wait:2s 'save' enter",
        &["The commands that you have typed are not in it."],
    );
}

fn opened(attempt: &str, opening: Opening) -> Learner {
    let mut learner = Learner::at("sandbox", (80, 24));
    learner.app.load(Attempt::parse("link", attempt).unwrap(), opening).unwrap();
    while learner.app.loading_percent().is_some() {
        learner.app.tick(0);
    }
    learner.app.settle();
    learner
}

#[test]
fn running_the_experiment_of_a_link_again_does_not_make_it_the_learners_attempt() {
    let attempt = Learner::at("pod-shutdown", (80, 24)).session().attempt_text();
    let mut learner = opened(&attempt, Opening::Viewed(None));
    let sessions = learner.app.ui.sessions_opened;
    learner.press("? a");
    assert!(learner.app.ui.sessions_opened > sessions && learner.app.is_viewing());
}

#[test]
fn the_mistake_in_a_file_is_still_told_after_a_reload_and_when_it_is_saved() {
    let mut learner = Learner::at("pod-shutdown", (80, 24));
    shows(&mut learner, "? e wait:1s '[' ctrl-s ctrl-x wait:1s", &["The file has a mistake"]);

    let mut learner = opened(&learner.session().attempt_text(), Opening::Continued);
    shows(&mut learner, "", &["The file has a mistake"]);
    shows(&mut learner, "? s", &["It still has its"]);
}

#[test]
fn an_edit_that_loses_no_request_is_said_to_be_one_run_also_where_the_chart_covers_the_story() {
    let mut learner = Learner::at("pod-shutdown", (80, 24));
    learner.press("? e wait:1s ctrl-w 'replicas: 1' enter ctrl-e backspace 2 ctrl-s ctrl-x");
    watch_to_the_end(&mut learner);
    shows(&mut learner, "", &["lost 0 of", "lucky"]);
}

#[test]
fn a_new_run_waits_for_the_editor_to_close() {
    let mut learner = Learner::at("pod-shutdown", (120, 36));
    shows(&mut learner, "? e wait:1s '# mine' ctrl-] a", &["# mine", "The editor is still open"]);
}

#[test]
fn a_moment_in_the_chart_leads_to_the_cluster_as_it_was() {
    let mut learner = Learner::at("pod-shutdown", (120, 36));
    learner.wait(SimDuration::from_secs(61));
    insta::assert_snapshot!("end-120x36", learner.screen());

    let screen = learner.click("Terminating");
    assert!(learner.session().is_in_the_past() && screen.contains("[Terminating"), "{screen}");
}

#[test]
fn a_lesson_shows_the_results_of_its_timeline_beside_its_story() {
    let text = podlab_scenario::catalog::text_of("broken-service").unwrap();
    let text = text.replace("  timeline:", "  steps: [{say: Watch this.}]\n  load: [{name: web, target: 'http://web', rate: 5}]\n  timeline:");
    let mut learner = Learner::of(load("lesson.yaml", &text).unwrap().into(), (140, 36));
    learner.wait(SimDuration::from_secs(300));
    shows(&mut learner, "", &["Watch this.", "In all, visitors lost", "no-endpoints"]);
}

#[test]
fn each_failure_of_the_lab_does_the_same_harms_when_it_is_saved_and_run() {
    let name = |kind: &HarmKind| format!("{kind:?}").split(' ').next().unwrap().to_owned();
    let harms = |account: &Account| {
        SortedSet::from_iter(
            account
                .outcome
                .harms
                .iter()
                .map(|it| (name(&it.kind), it.object.as_ref().map(ToString::to_string))),
        )
    };

    let mut differences = Vec::new();
    for failure in failure::built_in() {
        let mut learner = Learner::at("lab", LARGE);
        let active = learner.app.ui.active.as_mut().unwrap();
        active.with_lab(|lab, session| {
            lab.run_for(session, SimDuration::from_secs(10));
            let plan = failure::Plan::new(failure, session.cluster(), None).unwrap();
            lab.execute(session, podlab_app::lab::state::LabCommand::Break(plan.into()));
            while let Some(interval) = lab.follower.interval() {
                session.run_for(interval);
                lab.follow(session);
            }
        });
        let in_lab = harms(active.view().lab.follower.account().unwrap());

        let file = load("saved.yaml", &saved(&mut learner, "'save' enter")).unwrap();
        let played = Programme::finished(Run::open(file.into(), 1).unwrap());
        let in_file = played.items[0].account().map(harms);
        if in_file.as_ref() != Some(&in_lab) {
            differences.push(format!("{}\n  {in_lab:?}\n  {in_file:?}", failure.name));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}
