//! Tests of what the prompt suggests where a story logs in to a node.

use std::sync::{Arc, LazyLock};

use podlab_app::guidance::statements::is_command;
use podlab_scenario::{Language, load};
use podlab_session::Session;
use podlab_test_macros::slow;

use super::learner::Learner;
use super::{LARGE, app, expect, plain};
use crate::TerminalApp;

const VISITS: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: visits}
spec:
  title: Visits
  summary: Two visits to a node.
  minutes: 1
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  steps:
  - say: |
      Look around.

          ssh master-1
          cat /etc/hostname
          echo …
          exit
          KUBE_EDITOR=nano kubectl edit ns default
  - say: |
      Go back.

          ssh master-1
          touch again
          exit
    goal: {title: there is a room for tea, expr: "exists('Namespace', 'tea')"}
    hints: [One., Two., Three.]
  solutions: [{name: tea, run: [kubectl create namespace tea]}]
  debrief: Done.
"#;

static START: LazyLock<Session> = LazyLock::new(|| {
    let mut session = Session::open(Arc::new(load("visits.yaml", VISITS).unwrap()), 1).unwrap();
    session.pace_mut().pause();
    session
});

fn logged_in() -> TerminalApp {
    let mut app = app(Language::English, plain());
    app.attach(START.clone());
    app.follow_session();
    expect(&mut app, "? ;", &["$ ssh master-1  (right"]);
    expect(&mut app, "right enter", &["root@master-1:~# cat /etc/hostname  (right"]);
    app
}

#[test]
fn a_command_may_begin_with_variables() {
    assert!(is_command("A=1 KUBE_EDITOR=nano kubectl edit pod a"));
    assert!(!is_command("A=1 B=2") && !is_command("expr: a=1 kubectl get"));
}

#[slow]
#[test]
fn the_commands_for_a_node_are_suggested_at_its_prompt() {
    let mut app = logged_in();
    expect(&mut app, "'cat /e'", &["# cat /etc/hostname  (right"]);
    expect(&mut app, "right enter", &["# echo   (right"]);
    expect(&mut app, "down 'tea' enter", &["\n tea", "# exit  (right"]);
    expect(&mut app, "right enter", &["$ KUBE_EDITOR=nano kubectl edit ns default  (right"]);
}

#[test]
fn the_commands_for_a_node_are_not_suggested_on_the_workstation() {
    let shown = expect(&mut logged_in(), "f2 'cat /e'", &["$ cat /e"]);
    assert!(!shown.contains("$ cat /etc/hostname"), "{shown}");
}

#[slow]
#[test]
fn a_later_step_suggests_its_own_login() {
    let mut app = logged_in();
    expect(&mut app, "right enter 'exit' enter enter", &["$ ssh master-1  (right"]);
    expect(&mut app, "right enter", &["# touch again  (right"]);
}

#[slow]
#[test]
fn a_command_on_a_node_has_no_tick_when_a_later_step_asks_for_it_again() {
    let text = VISITS.replace("touch again", "cat /etc/hostname");
    let mut learner = Learner::of(load("visits.yaml", &text).unwrap().into(), LARGE);
    let visit = "'ssh master-1' enter wait:1s 'cat /etc/hostname' enter wait:1s";
    let ticked = "✔ cat /etc/hostname";
    assert!(learner.press(visit).contains(ticked), "{}", learner.screen());

    let screen = learner.press("'exit' enter wait:1s enter wait:1s");
    assert!(screen.contains("Go back.") && !screen.contains(ticked), "{screen}");
    assert!(learner.press(visit).contains(ticked), "{}", learner.screen());
}

#[slow]
#[test]
fn a_command_in_a_hint_has_no_tick_from_an_earlier_step() {
    let hint = r#""Look again:\n\n    ssh NODE\n    cat /etc/hostname\n    exit\n""#;
    let text = VISITS.replace("One.", hint);
    let mut learner = Learner::of(load("visits.yaml", &text).unwrap().into(), LARGE);
    let visit = "'ssh master-1' enter wait:1s 'cat /etc/hostname' enter wait:1s";
    let ticked = "✔ cat /etc/hostname";
    learner.press(visit);

    let screen = learner.press("'exit' enter wait:1s enter wait:1s ? h");
    assert!(screen.contains("Look again:") && !screen.contains(ticked), "{screen}");
    assert!(learner.press(visit).contains(ticked), "{}", learner.screen());
}

#[slow]
#[test]
fn a_learner_who_is_still_logged_in_goes_on_there() {
    let mut app = logged_in();
    expect(&mut app, "right enter enter", &["# touch again  (right"]);
    let shown = expect(&mut app, "f2", &["[2 "]);
    assert!(!shown.contains("$ ssh master-1  (right"), "{shown}");
}

#[test]
fn keys_of_other_screens_never_type_into_the_shell_of_a_node() {
    let mut app = logged_in();
    expect(&mut app, "esc ? ':nodes' enter e", &["[2 "]);
    expect(&mut app, "f3", &["[1 ", "# cat /etc/hostname  (right"]);
}

#[slow]
#[test]
fn the_end_lists_what_has_changed_something_also_on_a_node() {
    let mut app = app(Language::English, plain());
    app.attach(START.clone());
    app.follow_session();
    let looks = "'echo hi' enter 'helm list' enter 'cd /tmp' enter";
    let on_node = "'ssh master-1' enter 'hostname' enter 'touch again' enter 'exit' enter";
    let changes = "'ls > made.txt' enter 'create namespace tea' enter";

    let keys = format!("enter {looks} {on_node} {changes} enter 1 enter");
    expect(&mut app, &keys, &["What you did"]);
    let shown = super::mouse::screen(&mut app);
    let timed = shown.lines().filter_map(|row| row.trim_start().strip_prefix("0:"));
    let listed: Vec<&str> =
        timed.map(|row| row[3..].split(['│', '┃']).next().unwrap().trim()).collect();
    assert_eq!(listed, ["master-1: touch again", "ls > made.txt", "create namespace tea"]);
}
