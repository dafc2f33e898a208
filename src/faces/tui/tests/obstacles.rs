//! Tests of help that follows the cluster: hints, blocked rollouts, script checks and logins.

use podlab_engine::SimDuration;
use podlab_scenario::load;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, SMALL};

const BROKEN_IMAGE: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: image}
spec:
  title: Image
  manifests:
  - {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: "nginx:0.0"}]}}
  steps:
  - say: Repair it.
    picture: {puzzle: false}
    goal: {title: Repair, parts: [{expr: "get('Pod', 'default', 'web').ready", unmet: web is down.}]}
    hints: [Look closely., Look again.]
"#;
const TEA: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  steps:
  - say: Make a room.
    goal: {title: Create tea, parts: [{expr: "exists('Namespace', 'tea')", unmet: tea is missing.}]}
    hints: [Look closely.]
  wrong:
  - name: cake
    run: [kubectl create namespace cake]
    detect: exists('Namespace', 'cake')
    because: Cake is no drink.
"#;

#[track_caller]
fn assert_in_order(story: &str, texts: &[&str]) {
    let places = Vec::from_iter(texts.iter().map(|text| story.find(text)));
    assert!(places[0].is_some() && places.is_sorted(), "{texts:?}\n{story}");
}

#[slow]
#[test]
fn the_advice_against_a_blocked_rollout_works() {
    let mut learner = Learner::at("pending-cpu", SMALL);
    learner.go_on(&mut |_, _| {});
    learner.press("wait:5s 'kubectl set resources deploy reports --requests=cpu=1' enter wait:3s");

    let context = learner.app.ui().context(podlab_app::screen_name::ScreenName::Lesson);
    let text = podlab_app::why::obstacle::blocked_rollout(&context, learner.session().lesson());
    learner.run(text.unwrap().lines().last().unwrap().trim());
    learner.wait(SimDuration::from_secs(90));
    assert!(learner.session().lesson().is_solved(), "{}", learner.screen());
}

#[slow]
#[test]
fn the_latest_hint_starts_from_the_cause_unless_it_is_a_puzzle() {
    for (puzzle, is_told) in [("puzzle: false", true), ("puzzle: true", false)] {
        let text = BROKEN_IMAGE.replace("puzzle: false", puzzle);
        let mut learner = Learner::of(load("image.yaml", &text).unwrap().into(), LARGE);
        learner.press("'hint' enter 'hint' enter");

        let story = learner.panes().story;
        let (first, second) = story.split_once("Look closely.").unwrap();
        assert!(!first.contains("web is down"), "{story}");
        assert_eq!(second.contains("web is down"), is_told, "{story}");
        assert_eq!(second.contains("0.0"), is_told, "{story}");
    }
}

#[slow]
#[test]
fn a_hint_is_dated_after_a_change_but_not_after_a_look() {
    let mut learner = Learner::of(load("tea.yaml", TEA).unwrap().into(), LARGE);
    learner.press("wait:12s 'hint' enter");
    learner.run("kubectl get namespaces");
    let story = learner.panes().story;
    assert!(!story.contains("given at"), "{story}");
    assert_in_order(&story, &["Hint 1", "tea is missing", "Look closely."]);

    learner.run("kubectl create namespace cake");
    learner.press("wait:5s");
    let texts = ["Hint 1 (given at 0:12)", "Look closely.", "tea is missing", "Cake is no drink."];
    assert_in_order(&learner.panes().story, &texts);
}

#[slow]
#[test]
fn a_new_hint_comes_after_a_warning() {
    let mut learner = Learner::of(load("tea.yaml", TEA).unwrap().into(), LARGE);
    learner.press("wait:2s 'kubectl create namespace cake' enter wait:5s 'hint' enter");
    assert_in_order(&learner.panes().story, &["Cake is no drink.", "Hint 1", "Look closely."]);
}

#[slow]
#[test]
fn a_script_check_shows_its_error_and_then_that_it_runs_again() {
    let mut learner = Learner::at("capstone-guestbook", SMALL);
    learner.go_on(&mut |_, _| {});
    learner.run(
        "kubectl create service clusterip guestbook --tcp=80 --dry-run=client -o yaml |
           sed 's/^spec:/spec:\\n  readinessProbe: {}/' > app/service.yaml",
    );
    learner.wait(SimDuration::from_secs(3));
    assert!(learner.panes().task.contains("spec.readinessProbe"), "{}", learner.screen());

    learner.run("sed -i /readinessProbe/d app/service.yaml");
    learner.wait(SimDuration::from_secs(1));
    let task = learner.panes().task;
    assert!(task.contains("Checking") && !task.contains("readinessProbe"), "{task}");
}

#[slow]
#[test]
fn commands_count_inside_a_login_where_hint_works_too() {
    let mut learner = Learner::at("audit", LARGE);
    learner.run("ssh master-1");
    learner.run("cat /etc/kubernetes/audit/policy.yaml audit-flags.sed");
    let answer = learner.session().lesson().answer_action(0);
    learner.session_mut().perform(answer);
    learner.press("esc");
    assert!(learner.panes().story.contains("✔ cat "), "{}", learner.screen());
    assert!(learner.panes().task.contains("Run the commands"), "{}", learner.screen());

    learner.run("sed -i -f audit-flags.sed /etc/kubernetes/manifests/kube-apiserver.yaml");
    assert!(!learner.panes().task.contains("Run the commands"), "{}", learner.screen());

    learner.leave_step();
    learner.press("'hint' enter");
    assert_eq!(learner.session().lesson().hints_taken(), 1, "{}", learner.screen());
    assert!(!learner.screen().contains("not found"));
}

#[slow]
#[test]
fn a_full_width_digit_answers_a_question() {
    let mut learner = Learner::at("pending-cpu", LARGE);
    learner.press("'１' enter");
    assert!(learner.session().lesson().steps()[0].answer.is_some());
}

#[slow]
#[test]
fn the_prompt_leads_out_of_a_mistyped_image_and_a_missing_forward() {
    let mut learner = Learner::at("first-pod", LARGE);
    learner.go_on(&mut |_, _| {});
    learner.run("kubectl run shop --image=podlab/shp:1");
    learner.press("wait:3s right enter wait:5s right enter wait:8s");
    let screen = learner.press("'curl localhost:8080' enter wait:1s");
    assert!(screen.contains("podlab: ") && screen.contains("port-forward shop 8080"), "{screen}");
}

#[slow]
#[test]
fn a_command_does_not_queue_behind_a_blocked_drain() {
    let mut learner = Learner::at("drain", LARGE);
    let node = "$(kubectl get pods -o jsonpath={.items[0].spec.nodeName})";
    learner.press(&format!("'kubectl drain {node} --ignore-daemonsets' enter wait:10s"));
    let screen = learner.press("'kubectl get pdb' enter wait:1s");
    assert!(screen.contains("ALLOWED DISRUPTIONS"), "{screen}");
}

#[test]
fn starting_the_wrong_component_is_not_answered_with_a_countdown() {
    let mut learner = Learner::at("message-trace", LARGE);
    learner.press("wait:3s");
    learner.go_on(&mut |_, _| {});
    learner.run("kubectl apply -f news.yaml");
    learner.go_on(&mut |_, _| {});
    learner.press("1 enter");
    learner.run("kubectl get deployments,replicasets,pods");
    learner.run("fault StartComponent kube-scheduler");
    let screen = learner.press("wait:3s");
    assert!(screen.contains("2/4") && screen.contains("Not yet"), "{screen}");
}
