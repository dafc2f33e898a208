//! Tests of a lesson's ending, and of what has to stay in sight on a small terminal.

use podlab_app::guidance::summary::Debrief;
use podlab_app::screen_name::ScreenName;
use podlab_engine::SimDuration;
use podlab_scenario::{Language, catalog, load};
use podlab_test_macros::slow;

use super::SMALL;
use super::learner::Learner;

const LONG_STEP: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  steps:
  - say: "a\n\nb\n\nc\n\nd\n\ne\n\nf\n\ng\n\nh\n\ni\n\nThe end."
    goal: {title: Create tea, expr: "exists('Namespace', 'tea')"}
  - say: Drink.
"#;

const ADVICE: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  steps:
  - say: Brew.
    goal:
      title: Create tea
      parts:
      - {expr: "exists('Namespace', 'tea')", unmet: There is no tea. Boil water., met: tea is ready}
  debrief: Enjoy.
"#;

fn solved(lesson: &str) -> Learner {
    let mut learner = Learner::at(lesson, SMALL);
    for line in &catalog::find(lesson).unwrap().unwrap().spec().solutions[0].run {
        learner.follow(line, &mut |_, _| {});
    }
    learner.press("wait:20s");
    learner.go_on(&mut |_, _| {});
    assert!(learner.session().lesson().is_finished(), "{}", learner.screen());
    learner
}

#[slow]
#[test]
fn the_ending_compares_before_and_after_on_one_screen() {
    let screen = solved("sigterm").screen();
    let row = screen.lines().find(|row| row.contains("worker")).unwrap();
    assert!(row.contains("137") && row.contains("code 0"), "{screen}");
    assert!(screen.contains("2 Open") && !screen.contains("shows more"), "{screen}");
}

#[slow]
#[test]
fn the_ending_repeats_what_was_missing_without_the_advice() {
    let mut learner = Learner::of(load("tea.yaml", ADVICE).unwrap().into(), SMALL);
    learner.press("wait:10s 'kubectl create ns tea' enter wait:2s");
    learner.go_on(&mut |_, _| {});

    let screen = learner.screen();
    assert!(learner.session().lesson().is_finished(), "{screen}");
    let row = screen.lines().find(|row| row.contains("There is no tea.")).expect(&screen);
    assert!(row.contains("tea is ready") && !screen.contains("Boil"), "{screen}");
}

#[slow]
#[test]
fn the_rest_is_one_key_away_and_so_is_the_dashboard() {
    let mut learner = solved("pending-cpu");
    let screen = learner.screen();
    assert!(screen.contains("Pending") && screen.contains("1/1"), "{screen}");
    assert!(!screen.contains("Insufficient cpu"), "{screen}");

    assert!(learner.press("'1' enter").contains("Insufficient cpu"));
    learner.press("'2' enter");
    assert!(learner.app.workspace.contains(ScreenName::Lesson));

    learner.press("1 wait:3s ctrl-z");
    assert!(learner.app.workspace.contains(ScreenName::Lesson), "{}", learner.screen());
    assert!(learner.session().lesson().is_solved());
}

#[slow]
#[test]
fn a_rewind_closes_the_rest() {
    let mut learner = solved("pending-cpu");
    learner.wait(SimDuration::from_secs(1));
    let before = learner.session().now();
    learner.wait(SimDuration::from_secs(1));
    assert!(learner.press("'1' enter").contains("Insufficient cpu"));

    learner.session_mut().rewind(before);
    let screen = learner.press("");
    assert!(learner.session().lesson().is_finished(), "{screen}");
    assert!(screen.contains("Read more") && !screen.contains("Insufficient cpu"), "{screen}");
}

#[slow]
#[test]
fn a_reached_goal_says_that_enter_shows_the_rest_of_its_step() {
    let mut learner = Learner::of(load("tea.yaml", LONG_STEP).unwrap().into(), SMALL);
    let screen = learner.press("'kubectl create ns tea' enter wait:2s");
    assert!(screen.contains("Goal reached. Press enter to read the rest."), "{screen}");
    assert!(!screen.contains("The end."), "{screen}");

    let screen = learner.press("enter");
    assert!(screen.contains("The end.") && screen.contains("enter to continue"), "{screen}");
    assert_eq!(learner.session().lesson().shown(), 0);
}

#[test]
fn every_built_in_lesson_has_a_few_short_takeaways() {
    for lesson in catalog::all().unwrap() {
        let spec = lesson.spec();
        if spec.assessment.is_some() || spec.steps.iter().all(|step| step.goal.is_none()) {
            continue;
        }
        for language in Language::ALL {
            let whole = spec.debrief.get(language);
            let Debrief { takeaways, rest } = Debrief::split(whole);
            let width = podlab_app::text::width(&takeaways.replace(['`', '*'], ""));
            assert!((20..=450).contains(&width), "{} {language:?}: {takeaways}", lesson.name());
            assert!(whole.starts_with(&takeaways) && whole.ends_with(&rest));
        }
    }
}

#[slow]
#[test]
fn the_task_stays_in_sight_beside_an_editor() {
    for (lesson, way, task) in [
        ("capstone-guestbook", None, "1. http://guestbook"),
        ("sigterm", Some("kubectl delete pod -l app=worker"), "Your task"),
    ] {
        let mut learner = Learner::at(lesson, SMALL);
        way.into_iter().for_each(|line| learner.follow(line, &mut |_, _| {}));
        learner.press("wait:2s");
        learner.go_on(&mut |_, _| {});
        let screen = learner.press("'nano a.yaml' enter");
        assert!(screen.contains(task) && screen.contains("nano"), "{screen}");
    }
}

#[slow]
#[test]
fn enter_never_scrolls_the_options_of_an_open_question_away() {
    for lesson in ["service", "sigterm", "health-check", "audit"] {
        let screen = Learner::at(lesson, SMALL).press(&"enter ".repeat(8));
        assert!(screen.contains("\n 1 ") && screen.contains("\n 3 "), "{screen}");
    }
}

#[slow]
#[test]
fn a_challenge_lists_its_failures_and_limits_before_the_first_check() {
    let lesson = catalog::find("harden").unwrap().unwrap();
    let count = podlab_scenario::board::challenges(&lesson).count();

    let mut learner = Learner::of(lesson, (120, 60));
    learner.go_on(&mut |_, _| {});
    let story = learner.panes().story;
    assert!(story.contains(&format!("{count}. ")) && story.contains("failed request"), "{story}");
}
