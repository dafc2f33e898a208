//! After a slip the screen tells the truth, and offers the way back or ahead.

use std::sync::Arc;

use podlab_app::button::{Key, WebCommand};
use podlab_app::guidance::story_commands;
use podlab_app::screen_name::ScreenName;
use podlab_app::update::computer;
use podlab_app::web::buttons::way_on;
use podlab_engine::SimDuration;
use podlab_model::{Kind, ObjectKey};
use podlab_page::Page;
use podlab_plain::PlainMode;
use podlab_scenario::{Language, Scenario};
use podlab_session::attempt::Attempt;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, app, plain};

const TEA: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  needs: [config]
  settle: 2s
  manifests:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: pot}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: crumbs}}
  files:
    cup.yaml: "{apiVersion: v1, kind: configmap, metadata: {name: cup}}"
  steps:
  - say: |
      Lay the table.

          kubectl get configmap cake
          kubectl apply -f cup.yaml
          kubectl delete configmap crumbs
    fails: [cake]
    goal: {title: Tea is ready, expr: "exists('ConfigMap', 'default', 'cup') && since_arrival() > 90"}
"#;

fn tea() -> Arc<Scenario> {
    podlab_scenario::load("tea.yaml", TEA).unwrap().into()
}

fn has(learner: &Learner, name: &str) -> bool {
    learner.session().cluster().object(&ObjectKey::new(Kind::ConfigMap, "default", name)).is_some()
}

#[track_caller]
fn sees(learner: &mut Learner, keys: &str, text: &str) {
    let screen = learner.press(keys);
    assert!(screen.contains(text), "no {text:?} in\n{screen}");
}

#[slow]
#[test]
fn a_refused_file_gets_no_tick_and_is_suggested_until_it_is_mended() {
    let apply = "kubectl apply -f cup.yaml";
    let state = |learner: &Learner| {
        let context = learner.app.ui().context(ScreenName::Prompt);
        (story_commands::has_run(&context, apply), story_commands::suggested(&context).unwrap())
    };
    let mut learner = Learner::of(tea(), LARGE);

    for line in ["kubectl get configmap cake", apply, apply] {
        learner.run(line);
        assert_eq!(state(&learner), (false, apply.to_owned()));
    }

    learner.run("sed -i s/configmap/ConfigMap/ cup.yaml");
    learner.run(apply);
    assert_eq!(state(&learner), (true, "kubectl delete configmap crumbs".to_owned()));
}

#[slow]
#[test]
fn each_undo_takes_back_one_change_and_passes_over_looks_and_typos() {
    let mut learner = Learner::of(tea(), LARGE);
    for line in ["kubectl create cm a", "kubectl create cm b", "kubectl get cm", "kubctl"] {
        learner.run(line);
    }

    sees(&mut learner, "'undo' enter", "You are back before: kubectl create cm b");
    assert!(has(&learner, "a") && !has(&learner, "b"));

    learner.press("? u");
    assert!(!has(&learner, "a"));
    sees(&mut learner, "'undo' enter", "nothing to undo");
}

#[slow]
#[test]
fn only_a_deletion_that_the_story_does_not_ask_for_brings_the_offer() {
    let mut learner = Learner::of(tea(), LARGE);
    learner.run("kubectl delete configmap crumbs");
    assert!(!learner.screen().contains("undo"));

    learner.run("kubectl delete cm pot");
    sees(&mut learner, "'touch later' enter", "You deleted ConfigMap pot.");
    let button = way_on(&learner.app.ui().context(ScreenName::Prompt), learner.session().lesson());
    assert_eq!(button.unwrap().label, "Undo");

    assert!(learner.click("You deleted").contains("Type undo last"));
    learner.run("undo all");
    assert!(has(&learner, "pot") && !has(&learner, "crumbs"));
    sees(&mut learner, "'rm cup.yaml' enter", "You deleted cup.yaml.");
}

#[test]
fn of_several_deletions_the_last_is_named() {
    let mut learner = Learner::of(tea(), LARGE);
    learner.run("kubectl delete cm pot");
    sees(&mut learner, "'rm cup.yaml' enter", "You deleted cup.yaml and more.");
}

#[slow]
#[test]
fn after_a_deletion_and_more_work_undo_asks_how_far_and_keeps_the_files() {
    let mut learner = Learner::of(tea(), LARGE);
    for line in ["kubectl delete cm pot", "mkdir k8s; echo hour > k8s/work", "kubectl create cm a"]
    {
        learner.run(line);
    }

    sees(&mut learner, "'undo' enter", "Type undo last");
    assert!(has(&learner, "a"));
    learner.run("undo last");
    assert!(!has(&learner, "a") && !has(&learner, "pot"));

    sees(&mut learner, "'undo all' enter", "You are back before: kubectl delete cm pot");
    assert!(has(&learner, "pot"));
    sees(&mut learner, "'echo an $(cat k8s/work)' enter", "an hour");

    let attempt = Attempt::parse("tea", &learner.session().attempt_text()).unwrap();
    let replayed = attempt.replay().unwrap().finish();
    assert!(replayed.cluster().workstation().has_file("k8s/work"));
}

#[slow]
#[test]
fn redo_takes_back_each_undo_until_the_next_change_and_a_dropped_file_outlasts_both() {
    let mut learner = Learner::of(tea(), LARGE);
    let files = |learner: &Learner| {
        ["a", "b", "first", "second"]
            .map(|it| learner.session().cluster().workstation().has_file(it))
    };
    let drop_file = |learner: &mut Learner, name: &str| {
        computer::add_files(&mut learner.app, &[(name.to_owned(), Arc::default())].into()).unwrap();
        learner.wait(SimDuration::from_secs(1));
    };
    learner.run("touch a");
    learner.run("touch b");
    drop_file(&mut learner, "first");

    learner.run("undo");
    learner.run("undo");
    drop_file(&mut learner, "second");
    assert_eq!(files(&learner), [false, false, true, true]);

    learner.run("redo");
    assert_eq!(files(&learner), [true, false, true, true]);
    let mut page = Page::open(&mut learner.app);
    page.execute(&mut learner.app, WebCommand::Press { key: Key::Redo });
    page.close(&mut learner.app);
    assert_eq!(files(&learner), [true; 4]);

    learner.run("undo");
    learner.run("kubectl create cm new");
    sees(&mut learner, "'redo' enter", "nothing to redo");
    assert!(has(&learner, "new"));
}

#[slow]
#[test]
fn undo_all_brings_back_a_lost_goal() {
    let mut learner = Learner::at("ha-masters", LARGE);
    learner.leave_step();
    sees(&mut learner, "'kubectl scale deployment web --replicas=3' enter wait:2s", "ctrl-z undo");

    learner.press("'kubectl create cm later' enter wait:1s 'undo all' enter wait:2s");
    assert!(!learner.session().lesson().is_lost());
    assert_eq!(learner.session().lesson().shown(), 1);
}

#[slow]
#[test]
fn on_a_node_undo_takes_back_one_line_and_keeps_the_login() {
    let mut learner = Learner::of(tea(), LARGE);
    for line in ["ssh node-1", "touch /tmp/tea-a", "touch /tmp/tea-b"] {
        learner.run(line);
    }

    learner.press("'undo' wait:200ms enter");
    sees(&mut learner, "'echo /tmp/tea-* only' enter", "/tmp/tea-a only");
}

#[slow]
#[test]
fn in_a_container_enter_goes_on_and_undo_works() {
    let mut learner = Learner::at("first-pod", LARGE);
    learner.press("'kubectl run shop --image=podlab/shop:1' enter wait:6s");
    learner.run("kubectl exec -it shop -- sh");
    learner.run("touch /tmp/a");
    sees(&mut learner, "'undo' wait:200ms enter", "You are back before: touch /tmp/a");

    sees(&mut learner, "'wget -qO- 127.0.0.1:8080' enter wait:2s", "Press enter to continue");
    learner.press("enter");
    assert_eq!(learner.session().lesson().shown(), 1);
}

#[slow]
#[test]
fn in_a_container_enter_ends_a_line_whose_echo_has_not_come_yet() {
    let mut learner = Learner::at("first-pod", LARGE);
    learner.press("'kubectl run shop --image=podlab/shop:1' enter wait:6s");
    learner.run("kubectl exec -it shop -- sh");
    sees(&mut learner, "'wget -qO- 127.0.0.1:8080' enter wait:2s", "Press enter to continue");

    sees(&mut learner, "'echo tea-$((6 * 7))' enter", "tea-42");
    assert_eq!(learner.session().lesson().shown(), 0);
}

#[slow]
#[test]
fn an_exam_has_no_undo() {
    let mut learner = Learner::at("exam-ckad-1", LARGE);
    learner.run("kubectl create cm a");

    for keys in ["'undo' enter", "? u"] {
        sees(&mut learner, keys, "Nothing can be undone");
        assert!(has(&learner, "a"));
    }
}

#[slow]
#[test]
fn the_wait_after_a_raised_quota_can_be_skipped_but_only_if_it_is_high_enough() {
    let raise = |cpu| {
        format!(
            r#"k patch quota team-quota -n team -p '{{"spec":{{"hard":{{"requests.cpu":"{cpu}"}}}}}}'"#
        )
    };
    let mut learner = Learner::at("quota", LARGE);
    learner.run("kubectl create quota small --hard=pods=2 -n trial");
    learner.wait(SimDuration::from_secs(360));
    learner.go_on(&mut |_, _| {});

    learner.run(&raise("2"));
    sees(&mut learner, "wait:20s", "Press enter to skip ahead");

    learner.run(&raise("1100m"));
    assert!(!learner.press("wait:20s").contains("skip ahead"));

    sees(&mut learner, "? u wait:20s enter", "Goal reached");
}

#[slow]
#[test]
fn the_plain_mode_offers_both_ways() {
    let mut app = app(Language::English, plain());
    app.open(tea()).unwrap();
    let mut mode = PlainMode::default();
    let mut enter = |line: &str| {
        let mut blocks = mode.enter(&mut app, line);
        for _ in 0..50 {
            app.tick(200_000);
            blocks.extend(mode.poll(&mut app));
        }
        String::from_iter(blocks.iter().map(ToString::to_string))
    };

    assert!(enter("kubectl delete cm pot").contains("You deleted ConfigMap pot."));
    assert!(enter("undo").contains("You are back before: kubectl delete cm pot"));
    assert!(enter("redo").contains("before undo"));
    assert!(enter("kubectl get cm pot").contains("NotFound"));
    enter("undo");
    assert!(enter("kubectl get cm pot -o name").contains("configmap/pot"));

    assert!(enter("kubectl create cm cup").contains("Type `next` to skip ahead"));
    enter("next");
    assert!(app.session().unwrap().lesson().is_solved());
}

#[slow]
#[test]
fn kubectl_edit_opens_nano_unless_the_attempt_began_with_vi() {
    let edit = "'kubectl edit cm pot' enter wait:1s";
    sees(&mut Learner::of(tea(), LARGE), edit, "^X Exit");

    // An earlier podlab has opened the terminal, and journalled no editor.
    let mut earlier = Learner::of(tea(), LARGE);
    earlier.session_mut().resize_terminal(0, 80, 24);
    sees(&mut earlier, &format!("{edit} ':q' enter"), "Edit cancelled");
}

#[slow]
#[test]
fn a_term_and_a_command_with_a_colon_are_understood() {
    let mut learner = Learner::of(tea(), LARGE);
    sees(&mut learner, "'docs secret' enter", "DOCS Secret");

    learner.run("kubectl create cm a");
    learner.press("':restart' enter");
    assert!(!has(&learner, "a"));
}

#[test]
fn exit_at_the_workstation_names_the_way_out() {
    let mut learner = Learner::of(tea(), LARGE);
    sees(&mut learner, "'exit' enter", "To leave the lesson, type home");

    learner.press("'home' enter");
    assert!(learner.app.session().is_none());
}
