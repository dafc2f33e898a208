//! A prediction: the learner guesses, the cluster answers, and only then the story explains.

use podlab_scenario::load;
use podlab_test_macros::slow;

use super::LARGE;
use super::learner::Learner;

const LESSON: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  settle: 1s
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  steps:
  - say: |
      Make a room.

          kubectl create namespace tea
    predict:
      ask: What will be in it?
      options:
      - {say: A Pod, reply: Nobody has asked for one.}
      - A ServiceAccount
      - {say: A Service, reply: Only default has one.}
      answer: A ServiceAccount
      because: Every namespace gets one.
    goal: {title: Create the namespace, expr: "exists('Namespace', 'tea')"}
  - say: |
      Now make another. This lists them:

          kubectl get namespaces
    unaided: true
    goal: {title: Create cake, expr: "exists('Namespace', 'cake')"}
"#;

/// A prediction with a scene to set, and with no goal that would wait for its trial.
const WITHOUT_GOAL: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: trial}
spec:
  title: Trial
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  timeline:
  - {at: -1m, run: [kubectl create namespace trial]}
  - {at: -30s, run: [kubectl create deployment hello --image=podlab/idle:1 --replicas=2 -n trial]}
  steps:
  - say: |
      Allow two Pods.

          kubectl create quota small --hard=pods=2 -n trial

      Ask for a third.

          kubectl scale deployment hello --replicas=3 -n trial
    predict:
      ask: What will happen?
      options:
      - {say: A Pod is Pending, reply: A quota is checked earlier.}
      - No Pod appears
      - {say: The command fails, reply: It only changes a number.}
      answer: No Pod appears
      because: The ReplicaSet is refused.
  - say: Its events say "exceeded quota".
    goal: {title: Create cake, expr: "exists('Namespace', 'cake')"}
"#;

fn without_goal(size: (u16, u16)) -> Learner {
    Learner::of(load("trial.yaml", WITHOUT_GOAL).unwrap().into(), size)
}

fn after_guessing(option: &str) -> Learner {
    let mut learner = Learner::of(load("tea.yaml", LESSON).unwrap().into(), LARGE);
    let story = learner.panes().story;
    let row = story.lines().find(|row| row.trim_end().ends_with(option)).unwrap();
    learner.press(&format!("'{}' enter", &row.trim_start()[..1]));
    learner
}

#[slow]
#[test]
fn the_reply_and_the_explanation_wait_until_the_goal_is_reached() {
    let mut learner = after_guessing("A Pod");
    let before = learner.screen();
    assert!(before.contains("Your guess is noted"), "{before}");
    assert!(!before.contains("Not quite") && !before.contains("✔ A ServiceAccount"), "{before}");

    learner.run("kubectl create namespace tea");
    let after = learner.screen();
    for told in ["✘ A Pod", "✔ A ServiceAccount", "Nobody has asked for one.", "Every namespace"]
    {
        assert!(after.contains(told), "{told}\n{after}");
    }
    assert!(!after.contains("Only default"), "{after}");
}

#[test]
fn the_number_on_the_screen_chooses_the_option_beside_it() {
    let learner = after_guessing("A ServiceAccount");
    assert!(learner.session().lesson().steps()[0].answer.unwrap().is_right);
}

#[slow]
#[test]
fn the_prompt_suggests_nothing_in_a_step_that_is_done_alone() {
    let mut learner = after_guessing("A Service");
    assert!(learner.screen().contains("right arrow inserts it"));

    learner.run("kubectl create namespace tea");
    let alone = learner.press("enter");
    assert!(alone.contains("Create cake") && !alone.contains("right arrow inserts it"), "{alone}");
}

#[test]
fn a_question_stands_between_the_scene_and_the_command_that_answers_it() {
    let story = without_goal((200, 50)).panes().story;
    let places = ["kubectl create quota", "PREDICT", "kubectl scale"].map(|it| story.find(it));
    assert!(places[0].is_some() && places.is_sorted(), "{story}");
}

#[test]
fn the_task_does_not_repeat_a_question() {
    let without_goal = LESSON.replacen("    goal:", "    # goal:", 1);
    let screen = Learner::of(load("tea.yaml", &without_goal).unwrap().into(), LARGE).screen();
    assert_eq!(screen.matches("What will be in it?").count(), 1, "{screen}");
}

#[test]
fn neither_a_colon_nor_the_prompt_points_past_an_open_question() {
    let with_colon = LESSON.replace("Make a room.", "Make a room:");
    let mut learner = Learner::of(load("tea.yaml", &with_colon).unwrap().into(), LARGE);
    let open = learner.screen();
    assert!(open.contains("Make a room.") && !open.contains("right arrow inserts it"), "{open}");

    assert!(learner.press("1 enter").contains("$ kubectl create namespace tea  (right"));
}

#[slow]
#[test]
fn without_a_goal_the_answer_waits_for_the_change_that_was_predicted() {
    let mut learner = without_goal(LARGE);
    learner.session_mut().perform(podlab_scenario::LessonAction::Answer(0));
    learner.run("kubectl create quota small --hard=pods=2 -n trial");
    let before = learner.screen();
    assert!(before.contains("Run the commands") && !before.contains("Not quite"), "{before}");

    learner.run("k scale deploy/hello -n trial --replicas 3");
    let after = learner.screen();
    assert!(after.contains("Not quite") && after.contains("Press enter to continue"), "{after}");
}

#[slow]
#[test]
fn the_answer_waits_for_a_look_that_is_meant_to_fail() {
    let look = "\n          kubectl get pod cup -n tea\n    fails: [cup]\n    predict:";
    let lesson = LESSON.replacen("    goal:", "    # goal:", 1).replace("\n    predict:", look);
    let mut learner = Learner::of(load("tea.yaml", &lesson).unwrap().into(), LARGE);
    learner.press("1 enter");

    learner.run("kubectl create namespace tea");
    let before = learner.screen();
    assert!(before.contains("Run the commands") && !before.contains("Every namespace"), "{before}");

    learner.run("kubectl get pod cup -n tea");
    let after = learner.screen();
    assert!(after.contains("Every namespace"), "{after}");
}

#[slow]
#[test]
fn a_wrong_guess_is_corrected_also_if_its_commands_are_skipped() {
    let mut learner = without_goal((120, 50));
    learner.session_mut().perform(podlab_scenario::LessonAction::Answer(0));
    let mut last = learner.press("");
    assert!(!last.contains("Not quite"), "{last}");
    while learner.session().lesson().shown() == 0 {
        last = learner.screen();
        learner.press("enter");
    }
    assert!(last.contains("Not quite"), "{last}");
}

#[slow]
#[test]
fn a_slip_while_setting_the_scene_gives_away_neither_the_answer_nor_the_next_step() {
    let mut learner = without_goal((120, 50));
    learner.press("'1' enter");
    learner.run("kubectl create quota small --hard=pods=2");
    let screen = learner.press("wait:2s");
    assert!(
        screen.contains("Your guess is noted") && !screen.contains("exceeded quota"),
        "{screen}"
    );
}

#[slow]
#[test]
fn the_answer_is_not_told_beside_a_trial_that_lacks_its_scene() {
    let mut learner = without_goal((120, 50));
    learner.press("'1' enter");
    learner.run("kubectl scale deployment hello --replicas=3 -n trial");
    assert!(learner.press("wait:2s").contains("Your guess is noted"));

    learner.run("kubectl create quota small --namespace=trial --hard=pods=2");
    assert!(!learner.press("wait:2s").contains("Your guess is noted"));
}

#[test]
fn text_that_an_open_question_cuts_off_has_a_marker() {
    let mut learner = Learner::at("message-trace", (80, 24));
    let mut screen = learner.press("");
    for _ in 0..6 {
        if !screen.contains("PREDICT") {
            screen = learner.press("enter");
        }
    }
    assert!(screen.contains("PREDICT") && !screen.contains("--show-events"), "{screen}");
    assert!(screen.contains('↓'), "{screen}");
}
