//! What a message recommends works where it is shown. The keys are read off the screen.

use podlab_scenario::load;
use podlab_test_macros::slow;

use super::LARGE;
use super::learner::Learner;
use crate::capture::screenshot::{KeyStep, Keys};
use crate::event::Event;

const LESSON: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  manifests:
  - apiVersion: v1
    kind: Pod
    metadata: {name: pot, labels: {app: pot}}
    spec: {containers: [{name: pot, image: "nginx:1.27"}]}
  steps:
  - say: Read this.
  - say: Keep `pot`, and run `kubectl delete pods -l app=cup`.
    goal: {title: Create cake, expr: "exists('Namespace', 'cake')"}
"#;
const WHY: &str = "'why pod/pot' enter wait:1s";
const STORAGE: &str = "':storage' enter";

fn after(keys: &str) -> Learner {
    let mut learner = Learner::of(load("tea.yaml", LESSON).unwrap().into(), LARGE);
    learner.press("wait:3s");
    learner.press(keys);
    learner
}

/// The keys of the last "Press … to" in a text.
fn recommended(text: &str) -> String {
    let keys = text.rsplit_once("Press ").and_then(|(_, rest)| rest.split_once(" to "));
    keys.unwrap_or_else(|| panic!("no key is recommended in\n{text}")).0.replace(" and ", " ")
}

#[slow]
#[test]
fn from_every_pane_the_keys_of_the_task_lead_back_and_then_on() {
    for detour in [WHY, STORAGE, "'docs' enter", "'docs pod' enter", "? [ esc"] {
        let mut learner = after(detour);
        for is_back in [false, true] {
            let panes = learner.panes();
            assert_eq!(panes.task.contains("to continue"), is_back, "{detour}\n{}", panes.screen);
            learner.press(&recommended(&panes.task));
        }
        assert_eq!(learner.session().lesson().shown(), 1, "{detour}");
    }
}

#[test]
fn the_task_recommends_no_key_that_an_editor_would_take() {
    let mut learner = after("'nano a' enter");
    assert!(learner.panes().task.contains("exit the program"));
    assert!(learner.press("ctrl-x").contains("Press enter to continue"));
}

#[slow]
#[test]
fn a_key_of_the_sheet_works_beside_every_pane_that_leaves_the_shell_its_keyboard() {
    for detour in ["", WHY, "'docs' enter", "'ssh node-1' enter"] {
        let screen = after(detour).press("? x");
        assert!(screen.contains("type to search"), "{detour}\n{screen}");
    }
}

#[slow]
#[test]
fn after_a_rewind_the_recommended_keys_resume() {
    for before in ["", STORAGE] {
        let mut learner = after(&format!("{before} ? [ r"));
        assert!(learner.session().pace().is_paused());

        let keys = recommended(&learner.screen());
        let screen = learner.press(&keys);
        assert!(!learner.session().pace().is_paused(), "{keys}\n{screen}");
    }
}

#[test]
fn during_a_search_of_the_reference_the_footer_says_that_enter_opens() {
    let screen = after("? / 'taint'").screen();
    assert!(screen.lines().last().unwrap().contains("enter open"), "{screen}");
}

#[test]
fn undo_is_offered_for_a_pod_that_the_selector_of_the_story_would_have_spared() {
    let mut learner = after("enter");
    learner.run("kubectl delete pod pot");
    assert!(learner.panes().task.contains("You deleted Pod pot"));
}

#[test]
fn nano_gets_all_answers_to_its_questions_when_they_arrive_together() {
    let mut learner = after("'echo cup cup > a; nano a' enter");
    let steps = Keys::parse("ctrl-\\ 'cup' enter 'mug' enter a").unwrap().0.into_iter();
    let keys = steps.filter_map(|step| match step {
        KeyStep::Key(key) => Some(Event::Key(key)),
        KeyStep::Wait(_) => None,
    });
    learner.app.on_burst(keys);

    let screen = learner.press("");
    assert!(screen.contains("mug mug"), "{screen}");
}
