//! Tests of the shell's pane: its keys, tabs, sizes and scrolling, and how it goes with time travel.

use ratatui::style::{Color, Modifier};

use podlab_app::state::attempts::Opening;
use podlab_app::symbols::Meaning;
use podlab_engine::SimDuration;
use podlab_scenario::{Language, draw};
use podlab_session::attempt::Attempt;
use podlab_session::{Input, Session};
use podlab_test_macros::slow;

use super::newcomer::hello;
use super::{LARGE, SANDBOX, SMALL, app, expect, frame, plain, seen};
use crate::TerminalApp;
use crate::capture::picture;
use crate::event::Event;
use crate::theme::{Colours, Theme};

fn shell() -> TerminalApp {
    let mut app = super::in_lesson_layout();
    frame(&mut app, "", SMALL);
    app
}

fn session(app: &TerminalApp) -> &Session {
    app.session().unwrap()
}

fn sizes(app: &TerminalApp) -> Vec<(u16, u16)> {
    let inputs = session(app).learner_inputs().filter_map(|entry| match entry.input {
        Input::TerminalSize { columns, rows, .. } => Some((columns, rows)),
        _ => None,
    });
    inputs.collect()
}

#[slow]
#[test]
fn an_empty_pane_says_what_it_is_and_pipes_work() {
    let mut app = shell();
    expect(&mut app, "", &["This is bash", " ? help"]);

    let shown = expect(&mut app, "'kubectl get nodes -o name | grep -c node-' enter", &["\n 3\n"]);
    assert!(!shown.contains("This is bash"), "{shown}");
}

#[slow]
#[test]
fn the_size_is_journalled_only_when_it_changes() {
    let mut app = shell();
    frame(&mut app, "'seq 40' enter 'true' enter pgup pgdn", SMALL);
    assert_eq!(sizes(&app), [(78, 7)]);

    app.tui.give_room_back(&mut app.app);
    frame(&mut app, "f4 f4", SMALL);
    frame(&mut app, "", LARGE);
    assert_eq!(sizes(&app), [(78, 7), (78, 20), (78, 7), (118, 11)]);
    assert_eq!(session(&app).learner_actions().count(), 2);
}

#[test]
fn while_time_is_paused_typing_takes_none() {
    let mut app = shell();
    let start = session(&app).present();
    frame(&mut app, "'kubectl get pods' left backspace ctrl-a ctrl-k 'sleep 100'", SMALL);
    assert_eq!(session(&app).present(), start);

    expect(&mut app, "enter", &["running; ctrl-c interrupts", "Time is paused"]);
    assert!(session(&app).present().since(start) <= SimDuration::from_secs(2));
    frame(&mut app, "space", SMALL);
    assert!(app.is_running());
}

#[slow]
#[test]
fn esc_belongs_to_vim_and_another_key_leaves_it_open() {
    let mut app = shell();
    expect(&mut app, "'vi note' enter 'ihello' esc", &["\n hello", " ctrl-] help"]);
    expect(&mut app, "ctrl-]", &["PRESS A KEY"]);
    expect(&mut app, "esc ':wq' enter 'wc -c note' enter", &["\n 6 note"]);
}

#[slow]
#[test]
fn keys_of_other_screens_never_type_into_an_editor_or_half_a_line() {
    for busy in ["'vi note' enter 'ihalf'", "'echo half'"] {
        let mut app = shell();
        expect(&mut app, &format!("{busy} ctrl-] ':pods' enter ctrl-d enter"), &["deleted", "[2 "]);
        let shown = expect(&mut app, "f3", &["half", "[1 "]);
        assert!(!shown.contains("delete pods"), "{shown}");
    }
}

#[slow]
#[test]
fn exit_closes_the_tab_and_a_new_shell_follows_the_last() {
    let mut app = shell();
    expect(&mut app, "'echo one' enter f2 'echo two' enter", &[" 1 bash [2 bash]", "\n two"]);
    let shown = expect(&mut app, "'exit' enter", &["\n one"]);
    assert!(!shown.contains("2 bash"), "{shown}");

    expect(&mut app, "ctrl-d", &[]);
    assert!(!expect(&mut app, "'echo three' enter", &["\n three"]).contains("\n one"));
}

#[test]
fn a_tab_can_be_clicked_and_there_are_nine() {
    let mut app = shell();
    expect(&mut app, &"f2 ".repeat(10), &["[9 ", "All nine terminals"]);
    let first = picture::find(&frame(&mut app, "", SMALL), "1 bash").unwrap();
    app.on(Event::Click { column: first.x, row: first.y });
    expect(&mut app, "", &["[1 "]);
}

#[slow]
#[test]
fn the_command_after_a_watch_gets_another_tab() {
    let mut app = shell();
    expect(&mut app, "space 'kubectl get ns -w' enter wait:1s", &["gets another tab"]);
    expect(&mut app, "'kubectl create ns tea' enter wait:1s", &["1 get ns -w", "tea created"]);
    expect(&mut app, "f3", &["\n tea "]);
}

#[slow]
#[test]
fn a_long_output_shows_its_end_and_is_paged_while_the_next_command_is_typed() {
    let mut app = shell();
    let end = ["22 more lines above; pgup", "\n 140", "echo next"];
    let shown = expect(&mut app, "'seq 101 140' enter 'echo next'", &end);

    // No line is skipped from page to page.
    let pages = shown + &["pgup"; 10].map(|key| expect(&mut app, key, &["echo next"])).concat();
    assert!((101..=140).all(|number| pages.contains(&format!("\n {number}"))), "{pages}");

    expect(&mut app, "enter", &["\n 140", "\n next"]);
    app.on(Event::ScrollUp);
    assert!(!expect(&mut app, "", &["\n 135"]).contains("\n next"));
}

#[test]
fn the_events_of_describe_are_in_view() {
    expect(&mut shell(), "'kubectl describe deployment web' enter", &["ScalingReplicaSet"]);
}

#[test]
fn a_cleared_pane_begins_at_its_top() {
    let mut app = shell();
    let shown = expect(&mut app, "'seq 101 103' enter ctrl-l", &[]);
    assert!(!shown.contains("101"), "{shown}");
    expect(&mut app, "pgup", &["\n 101"]);
}

#[test]
fn output_without_a_line_break_does_not_run_into_the_prompt() {
    expect(&mut shell(), "'printf abc' enter", &["\n abc\n"]);
}

#[slow]
#[test]
fn colours_are_those_of_the_theme_and_sequences_stay_in_the_pane() {
    let keys = r#""printf '\033]0;title\a\033[1;31m\121\033[m\n'" enter"#;
    for colours in [Colours::True, Colours::Sixteen, Colours::None] {
        let theme = Theme { colours, ..plain() };
        let buffer = frame(&mut super::lesson_in(theme, Language::English), keys, SMALL);
        let cell = buffer.content().iter().rfind(|cell| cell.symbol() == "Q").unwrap();

        assert_eq!(cell.fg, theme.style(Meaning::Bad).fg.unwrap_or(Color::Reset));
        assert_eq!(cell.modifier, Modifier::BOLD);
        assert!(!buffer.content().iter().any(|cell| cell.symbol().contains(char::is_control)));
    }
}

#[slow]
#[test]
fn the_past_shows_the_terminal_as_it_was_and_typing_ends_the_view() {
    let mut app = shell();
    frame(
        &mut app,
        "'echo early' enter esc ? , , , esc 'echo late' enter esc ? , [ [ esc ? ;",
        SMALL,
    );
    let inputs = session(&app).journal().len();

    let shown = picture::text(&frame(&mut app, "", LARGE));
    assert!(shown.contains("\n early") && !shown.contains("late"), "{shown}");
    assert!(session(&app).is_in_the_past() && session(&app).journal().len() == inputs);

    expect(&mut app, "e", &["\n late"]);
    assert!(!session(&app).is_in_the_past());
}

#[slow]
#[test]
fn an_open_editor_is_there_again_when_the_attempt_is_resumed() {
    let mut first = shell();
    frame(&mut first, "f2 'vi note' enter 'iunsaved'", SMALL);

    let mut second = app(Language::English, plain());
    let attempt = Attempt::parse("attempt", &session(&first).attempt_text()).unwrap();
    second.load(attempt, Opening::Continued).unwrap();
    second.finish_loading();
    expect(&mut second, "? ;", &["\n unsaved"]);
}

#[test]
fn commands_from_before_the_workstation_stand_above_the_first_prompt() {
    let mut earlier = super::LESSON.clone();
    earlier.kubectl_at_terminal("create namespace tea");
    let mut app = app(Language::English, plain());
    app.attach(earlier);

    expect(
        &mut app,
        "'echo new' enter",
        &["$ kubectl create namespace tea", "tea created", "\n new"],
    );
}

#[test]
fn a_command_from_before_the_workstation_that_waits_for_keys_is_ended_once() {
    for line in ["get namespaces --watch", "edit namespace default", "ssh node-1"] {
        let mut earlier = SANDBOX.clone();
        let number = earlier.kubectl_at_terminal(line);
        earlier.run_for(SimDuration::from_secs(5));
        assert_eq!(earlier.cluster().outcome_of(number), None, "{line}");

        let mut app = app(Language::English, plain());
        app.attach(earlier);
        frame(&mut app, "wait:1s wait:1s wait:1s", SMALL);

        let session = app.session().unwrap();
        let endings = session
            .learner_inputs()
            .filter(|entry| matches!(entry.input, Input::Interrupt { .. } | Input::Edited { .. }));
        assert_eq!(endings.count(), 1, "{line}");
        assert!(session.cluster().outcome_of(number).is_some(), "{line}");
    }
}

#[slow]
#[test]
fn the_task_of_an_exam_is_whole_beside_or_above_an_editor() {
    let name = draw::exam_name(
        podlab_scenario::learning_path::all().iter().find(|path| path.pass_mark.is_some()).unwrap(),
        1,
    );
    let mut app = app(Language::English, plain());
    let scenario = app.lesson_list().find(&name).unwrap();
    let task = scenario.spec().steps[0].say.get(Language::English).replace('`', "");
    app.open(scenario).unwrap();
    frame(&mut app, "'vi a.yaml' enter wait:100ms", SMALL);

    for size in [SMALL, (100, 30), LARGE] {
        let shown = picture::text(&frame(&mut app, "", size));
        assert!(task.split_whitespace().all(|word| shown.contains(word)), "{task}\n{shown}");
    }
}

#[test]
fn the_alias_of_kubectl_opens_the_pane_and_its_space_pauses_nothing() {
    let mut app = hello();
    expect(&mut app, "space 'k get pods' enter wait:100ms", &[" k get pods", "\n greeter"]);
    assert!(app.is_running());
}

#[test]
fn the_key_that_edits_starts_the_editor_of_the_shell() {
    let shown = seen("'export KUBE_EDITOR=vim' enter esc ? ':pods' enter e", LARGE);
    assert!(shown.contains("kind: Pod") && shown.contains("ctrl-] help"), "{shown}");
}

#[slow]
#[test]
fn in_the_cluster_any_letter_begins_a_command() {
    for command in ["get pods", "delete pod", "logs", "scale", "exec", "top", "vi a", "ls"] {
        expect(&mut hello(), &format!("esc '{command}'"), &["[Cluster]", &format!("$ {command}")]);
    }
    expect(&mut hello(), "? s 'cat'", &["exec greeter -n default -- cat"]);
    expect(&mut hello(), "'docker ps' enter", &["CONTAINER ID   IMAGE"]);
}
