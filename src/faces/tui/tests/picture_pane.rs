//! The picture in the app: selecting in it, looking back, and what a lesson keeps out of it.

use podlab_scenario::{Language, catalog};
use podlab_test_macros::slow;

use super::learner::Learner;
use super::subject::{LARGE_PANE, assert_drawn};
use super::{LARGE, SMALL, app, frame, plain, sandbox, seen};
use crate::capture::picture::text;

const UNSCHEDULABLE: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: large}
spec:
  title: Too large
  summary: A Pod asks for more than any node has.
  cluster: {controlPlaneNodes: false, nodes: [{name: node, count: 1}]}
  manifests:
  - apiVersion: v1
    kind: Pod
    metadata: {name: large}
    spec: {containers: [{name: app, image: nginx, resources: {requests: {cpu: "64"}}}]}
  steps:
  - say: Delete it.
    goal: {title: It is gone, expr: "!exists('Pod', 'default', 'large')"}
    task: {points: 1, competency: CKA/storage/claims}
"#;

#[slow]
#[test]
fn a_service_is_selected_with_the_arrows_and_asked_why() {
    let shown = seen("esc left up", LARGE);
    assert!(shown.contains("service/web  type ClusterIP"), "{shown}");
    let shown = seen("esc left up ? w", LARGE);
    assert!(shown.contains("WHY service/web"), "{shown}");
}

#[test]
fn the_control_plane_and_the_system_open_while_they_are_selected() {
    let closed = seen("esc", LARGE);
    assert!(!closed.contains("follower") && !closed.contains("coredns"), "{closed}");
    assert!(seen("esc home", LARGE).contains("follower"));
    assert!(seen("esc end", LARGE).contains("coredns"));
}

#[slow]
#[test]
fn the_past_and_each_branch_of_a_fork_have_their_own_picture() {
    let mut app = sandbox(plain(), Language::English);
    let mut after = |keys: &str| text(&frame(&mut app, keys, LARGE));

    assert!(
        after(
            "? f esc 'scale deployment web --replicas=1' enter esc ? , , esc ? ':topology' enter"
        )
        .contains(" 1/1 ")
    );
    assert!(after("? [ [ [ esc").contains(" 3/3 "));
    assert!(after("esc").contains(" 1/1 "));
    assert!(after("? f tab esc ? ':topology' enter").contains(" 3/3 "));
}

#[slow]
#[test]
fn an_exam_shows_only_symptoms() {
    let shown = |assessment: &str| {
        let yaml = format!("{UNSCHEDULABLE}  {assessment}\n");
        let mut app = app(Language::English, plain());
        app.open(podlab_scenario::load("large.yaml", &yaml).unwrap().into()).unwrap();
        text(&frame(&mut app, "wait:3s ? ':topology' enter", LARGE))
    };

    let lesson = shown("");
    assert!(lesson.contains("Pending") && lesson.contains("no room"), "{lesson}");
    let exam = shown("assessment: {kind: exam, timeLimit: 20m, passMark: 50}");
    assert!(exam.contains("[Pending") && !exam.contains("no room"), "{exam}");
}

#[slow]
#[test]
fn a_step_that_is_done_keeps_the_secret_of_the_puzzle_after_it() {
    let shown = |is_puzzle: bool| {
        let steps = format!(
            "  steps:\n  - say: One.\n    goal: {{title: Tea, expr: \"exists('Namespace', 'tea')\"}}\n  \
             - picture: {{puzzle: {is_puzzle}}}\n    say"
        );
        let yaml = UNSCHEDULABLE.replace("  steps:\n  - say", &steps);
        let mut learner =
            Learner::of(podlab_scenario::load("large.yaml", &yaml).unwrap().into(), LARGE);
        learner.run("kubectl create namespace tea");
        learner.press("wait:3s")
    };

    for is_puzzle in [false, true] {
        let shown = shown(is_puzzle);
        assert!(shown.contains("DONE") && shown.contains("no room") != is_puzzle, "{shown}");
    }
}

#[slow]
#[test]
fn a_pod_that_has_the_name_of_a_deleted_one_is_not_marked_as_gone() {
    let mut learner = Learner::of(catalog::sandbox().unwrap(), LARGE);
    learner.run("kubectl run box --image=nginx; sleep 5; kubectl delete pod box; kubectl run box --image=nginx");
    let shown = learner.press("wait:1s");
    assert!(shown.contains(" box ") && !shown.contains("gone"), "{shown}");
}

#[slow]
#[test]
fn a_narrow_picture_says_in_a_whole_word_that_a_service_is_missing() {
    let mut learner = Learner::at("service", super::SMALL);
    learner.press("wait:2s 1 enter");
    let side = learner.panes().side;
    assert!(side.contains("✘ missing"), "{side}");
}

#[slow]
#[test]
fn a_reason_is_shown_only_after_the_guess() {
    let mut learner = Learner::at("quota", LARGE);
    learner.run("kubectl create quota small --hard=pods=2 -n trial");
    learner.leave_step();
    learner.run("kubectl scale deployment hello --replicas=3 -n trial");
    learner.press("wait:9s");
    assert_drawn(&learner, LARGE_PANE, &["2 of 3 ready"], &["1 rejected", "web"]);

    let answer = learner.session().lesson().answer_action(1);
    learner.session_mut().perform(answer);
    learner.press("wait:1s");
    assert_drawn(&learner, LARGE_PANE, &["1 rejected"], &[]);
    let side = learner.panes().side;
    assert!(side.trim_end().lines().last().unwrap().contains("hello"), "{side}");
}

#[slow]
#[test]
fn a_pod_that_a_restarted_kubelet_refuses_is_reported_with_the_time_of_its_end() {
    let mut learner = Learner::in_lesson_like("empty-sandbox", LARGE);
    learner.run("kubectl label node node-1 disk=ssd");
    learner.run(
        r#"kubectl run app --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'"#,
    );
    learner.press("wait:1m");
    learner.run("kubectl label node node-1 disk-; ssh node-1 systemctl restart kubelet");

    let shown = learner.press("wait:20s");
    assert!(shown.contains("app has the status NodeAffinity"), "{shown}");
    let session = learner.session();
    let picture =
        podlab_picture::Picture::of(session.cluster(), &podlab_picture::Options::default());
    let pod = picture.pods().find(|pod| *pod.id.name == *"app").unwrap();
    assert_eq!(pod.since.since(session.arrived_at()).as_secs(), 60);
}

#[test]
fn three_nodes_of_three_pools_keep_their_names_in_a_small_terminal() {
    let screen = Learner::at("taints", SMALL).screen();
    let has_all = |row: &str| ["plain", "ssd", "spare"].iter().all(|name| row.contains(name));
    assert!(screen.lines().any(has_all), "{screen}");
}
