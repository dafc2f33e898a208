//! What a goal says while it is not reached, and how long its step stays once it is.

use std::sync::{Arc, LazyLock};

use podlab_app::plain::block::Block;
use podlab_plain::PlainMode;
use podlab_scenario::{Language, load};
use podlab_session::Session;
use podlab_session::attempt::Attempt;
use podlab_session::grade::Grade;
use podlab_test_macros::slow;

use super::{LARGE, SMALL, app, expect, frame, plain};
use crate::TerminalApp;
use crate::capture::picture;
use crate::event::Event;
use crate::typeset::markdown;

const LESSON: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea}
spec:
  title: Tea
  settle: 1s
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 2}]}
  manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: pot}}]
  timeline: [{at: 1s, fault: {kind: Cordon, node: node-2}, run: [create namespace kitchen]}]
  steps:
  - say: |
      Make a cup of green tea, and look into it.

          kubectl create configmap cup --from-literal=tea=green
          kubectl describe configmap cup
    goal:
      title: There is green tea
      parts:
      - {expr: "exists('ConfigMap', 'default', 'cup')", unmet: There is no `cup`.}
      - {expr: "get('ConfigMap', 'default', 'cup').data.tea == 'green'", unmet: The tea is not green.}
    hints: ["One.\n\nTwo.\n\nThree.\n\nFour.\n\nFive."]
  - say: Lay the table with a plate and a fork.
    goal:
      title: The table is laid
      expr: exists('ConfigMap', 'default', 'plate') && exists('ConfigMap', 'default', 'fork')
      hold: 20s
      within: 30s
      always: exists('ConfigMap', 'default', 'pot')
      broken: The `pot` is gone.
"#;

const EXAM: &str = r#"
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: tea-exam}
spec:
  title: Tea
  settle: 1s
  assessment: {kind: exam, timeLimit: 10m, passMark: 50}
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  steps:
  - say: Make tea.
    goal:
      title: Tea
      parts:
      - {expr: "exists('ConfigMap', 'default', 'cup')", unmet: There is no cup.}
      - {expr: "get('ConfigMap', 'default', 'cup').data.tea == 'green'", unmet: The tea is not green.}
"#;

const GREEN: &str = "'create configmap cup --from-literal=tea=green' enter wait:1s";

fn opened(session: Session) -> TerminalApp {
    let mut app = app(Language::English, plain());
    app.attach(session);
    app.follow_session();
    app
}

fn session(text: &str) -> Session {
    Session::open(Arc::new(load("tea.yaml", text).unwrap()), 1).unwrap()
}

fn tea() -> TerminalApp {
    static START: LazyLock<Session> = LazyLock::new(|| session(LESSON));
    opened(START.clone())
}

/// In a puzzle, the task says what is missing only after a try.
fn puzzle() -> TerminalApp {
    static START: LazyLock<Session> =
        LazyLock::new(|| session(&format!("{LESSON}  picture: {{puzzle: true}}\n")));
    opened(START.clone())
}

#[track_caller]
fn expect_no(app: &mut TerminalApp, keys: &str, unwanted: &str) {
    let shown = expect(app, keys, &[]);
    assert!(!shown.contains(unwanted), "after {keys}: {unwanted}\n{shown}");
}

fn transcript(app: &mut TerminalApp, lines: &[&str]) -> String {
    let mut mode = PlainMode::default();
    mode.poll(app);

    let mut blocks = Vec::new();
    for line in lines {
        blocks.extend(mode.enter(app, line));
        app.tick(200_000);
        blocks.extend(mode.poll(app));
    }
    blocks.iter().map(Block::to_string).collect()
}

#[test]
fn looking_around_is_no_try_and_neither_is_what_the_scenario_does() {
    expect_no(&mut puzzle(), "wait:2s 'get pods | grep a' enter 'ls' enter wait:1s", "Not yet");
}

#[slow]
#[test]
fn a_command_a_file_and_a_fault_are_tries() {
    for keys in ["'create configmap mug' enter", "'echo a > b' enter", "? x 'cordon node-1' enter"]
    {
        expect(&mut puzzle(), &format!("{keys} wait:1s"), &["Not yet: There is no cup."]);
    }
}

#[test]
fn the_first_part_that_fails_stays_in_sight() {
    let mut app = tea();
    // The field that the second part reads does not exist.
    let shown = expect(&mut app, "'create configmap cup' enter wait:1s esc", &[]);
    assert!(
        shown.lines().skip_while(|row| !row.contains("TASK")).nth(1).unwrap().contains("not green"),
        "{shown}"
    );

    expect(&mut app, "? h ? ;", &["One.", "Not yet: The tea is not green."]);
}

#[slow]
#[test]
fn a_step_waits_for_enter_while_its_commands_are_tried() {
    let mut app = tea();
    let waits = [" 1/2 ", "DONE  There is green tea", "Press enter to continue"];
    expect(&mut app, &format!("? ; {GREEN}"), &waits);
    expect(&mut app, "right enter wait:1s", &[" 1/2 ", "Events:"]);

    // The attempt, and a look at the past, show the same step.
    let text = app.session().unwrap().attempt_text();
    let mut replay = Attempt::parse("attempt", &text).unwrap().replay().unwrap();
    while replay.advance() {}
    assert_eq!((replay.session().lesson().shown(), replay.diverged_after()), (0, None));
    expect(&mut app, "esc ? [ esc", &[" 1/2 ", "DONE"]);

    // The time limit of the next goal counts from when it is shown.
    expect(&mut app, "space wait:35s ? ; enter wait:1s", &[" 2/2 ", "TASK  The table is laid"]);
    expect_no(&mut app, "", "time limit");
}

#[slow]
#[test]
fn a_goal_without_parts_counts_its_conditions_and_then_its_hold() {
    let mut app = tea();
    let plate = format!("? ; {GREEN} enter 'create configmap plate' enter wait:1s");
    expect(&mut app, &plate, &["Not yet: The goal has 2 conditions, and 1 is met."]);
    expect(&mut app, "'create configmap fork' enter wait:5s", &["it lasts: 4s of 20s"]);
}

#[slow]
#[test]
fn a_goal_that_is_lost_says_how_and_the_way_back() {
    let late = format!("? ; {GREEN} enter 'create configmap plate' enter wait:31s esc");
    expect(
        &mut tea(),
        &late,
        &[
            "LOST",
            "a time limit of",
            "0:30, which ran out",
            "moment: The goal has 2",
            "Type undo to",
        ],
    );

    // Its step is not shown yet.
    let broken = "'delete configmap pot' enter wait:1s esc";
    expect(&mut tea(), broken, &[" 1/2 ", "Failed at 0:00: The pot", "Type undo to"]);
}

#[slow]
#[test]
fn the_plain_mode_tells_each_reason_once_it_has_settled() {
    insta::assert_snapshot!(
        transcript(&mut tea(), &[
            "create configmap mug",
            "wait 4s",
            "wait 4s",
            "create configmap cup",
            "delete configmap cup",
            "create configmap cup --from-literal=tea=black",
            "wait 4s",
            "keys ; 'delete configmap cup' enter wait:1s esc",
            "create configmap cup --from-literal=tea=green",
            "create configmap plate; kubectl create configmap fork",
            "wait 4s",
            "delete configmap pot",
        ])
        .lines()
        .filter(|line| !line.starts_with([' ', '▏']) && !line.starts_with("The time"))
        .collect::<Vec<_>>()
        .join("\n"),
        @r#"
    $ create configmap mug
    configmap/mug created
    Not yet: There is no `cup`.
    $ create configmap cup
    configmap/cup created
    $ delete configmap cup
    configmap "cup" deleted from default namespace
    $ create configmap cup --from-literal=tea=black
    configmap/cup created
    Not yet: The tea is not green.
    $ delete configmap cup
    configmap "cup" deleted from default namespace
    $ create configmap cup --from-literal=tea=green
    configmap/cup created
    Goal reached: There is green tea

    Step 2/2
    Lay the table with a plate and a fork.
    Goal: The table is laid
    $ create configmap plate; kubectl create configmap fork
    configmap/plate created
    configmap/fork created
    Met so far. Checking that it lasts: 0:16 left.
    $ delete configmap pot
    configmap "pot" deleted from default namespace
    Failed at 0:19: The `pot` is gone.
    This goal can no longer be reached: The table is laid. `undo` goes back to before that.
    "#
    );
}

#[test]
fn an_exam_says_what_was_missing_only_in_its_report() {
    let mut app = opened(session(EXAM));
    let during = transcript(&mut app, &["create configmap cup", "wait 5s", "story"]);
    assert!(!during.contains("green"), "{during}");
    expect_no(&mut app, "", "green");
    expect(&mut app, "? H enter", &["When it ended: The tea is not green."]);

    let attempt = Attempt::parse("attempt", &app.session().unwrap().attempt_text()).unwrap();
    let grade = Grade::of(attempt, Language::English).unwrap();
    assert_eq!(grade.notes, ["step 1: The tea is not green."]);
}

#[test]
fn a_wrapped_script_can_be_pasted_with_its_frame() {
    let script = r#"cat > note <<EOF
it's: {a "long" line: [that, goes, on, and, on]}
EOF
echo '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' "a \"b\" 節點 c d e f g h i j k" x\ y >> note"#;

    for columns in [14, 23, 42] {
        let rows = markdown::lines(&format!("```sh\n{script}\n```"), columns, plain());
        assert!(rows.iter().all(|row| row.width() <= columns), "{rows:?}");

        let mut app = tea();
        frame(&mut app, "? ;", LARGE);
        app.on(Event::Paste(rows.iter().map(|row| format!("│ {row}   │\n")).collect()));
        frame(&mut app, "enter wait:1s", LARGE);

        let note = app.session().unwrap().cluster().workstation().read_file("note").unwrap();
        let expected = r#"it's: {a "long" line: [that, goes, on, and, on]}
{"spec":{"persistentVolumeReclaimPolicy":"Retain"}} a "b" 節點 c d e f g h i j k x y
"#;
        assert_eq!(String::from_utf8_lossy(&note), expected, "{columns}");
    }
}

#[test]
fn the_palette_acts_only_on_a_target_that_was_chosen() {
    let mut app = tea();
    expect(&mut app, "? x 'power off' enter enter", &["power off: which one?", "▶ ✂ power off"]);
    expect(&mut app, "esc", &["pick a target"]);
    assert_eq!(app.session().unwrap().learner_actions().count(), 0);

    expect(&mut app, "enter down down enter wait:1s", &["Done: power off node-2"]);
    expect(&mut app, "? x 'power off' enter 'node' enter", &["Done: power off node-1"]);
    expect(&mut app, "wait:1s ? x 'power on' enter enter", &["Done: power on node-"]);
}

#[slow]
#[test]
fn the_old_lease_is_a_wait_only_for_whoever_has_started_its_next_holder() {
    let restart = "? x 'stop manager' enter wait:1s ? x 'start manager' enter wait:2s";
    // The story has a command left.
    expect_no(&mut tea(), restart, "Waiting for the old leader's lease");
    expect(
        &mut tea(),
        &format!("? ; {GREEN} enter {restart}"),
        &["Waiting for the old leader's lease"],
    );
}

#[test]
fn an_idle_pod_has_no_full_bars() {
    let shown = picture::text(&frame(&mut tea(), "wait:15s ? ':usage' enter", SMALL));
    assert!(shown.contains("etcd-master-1") && !shown.contains('█'), "{shown}");
}

#[test]
fn chinese_behind_the_palette_does_not_cover_its_edge() {
    let mut app = super::lesson_in(plain(), Language::TraditionalChinese);
    let shown = picture::text(&frame(&mut app, "? x 'master'", SMALL));
    let left_edge = |row: &str| row.find('│').map(|at| podlab_app::text::width(&row[..at]));
    let mut rows = shown.lines().skip(2).take_while(|row| !row.contains('╰'));
    assert!(rows.clone().count() > 5, "{shown}");
    assert!(rows.all(|row| left_edge(row) == Some(0) && row.matches('│').count() >= 2), "{shown}");
}
