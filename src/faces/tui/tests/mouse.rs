//! Clicks, drags and the wheel.

use ratatui::layout::Position;

use podlab_app::model::clipboard::Clipboard;
use podlab_app::target::Gesture;
use podlab_engine::SimDuration;
use podlab_test_macros::slow;

use super::newcomer::hello;
use super::{LARGE, SCREENS, SMALL, frame};
use crate::TerminalApp;
use crate::capture::picture;
use crate::event::{Event, MouseAction};

pub(super) fn screen(app: &mut TerminalApp) -> String {
    picture::text(&frame(app, "", LARGE))
}

#[track_caller]
pub(super) fn assert_shows(app: &mut TerminalApp, expected: &str) {
    let shown = screen(app);
    assert!(shown.contains(expected), "no {expected:?} in\n{shown}");
}

#[track_caller]
pub(super) fn place(app: &mut TerminalApp, text: &str) -> Position {
    let found = picture::find(&frame(app, "", LARGE), text);
    found.unwrap_or_else(|| panic!("no {text:?} in\n{}", screen(app)))
}

pub(super) fn send(app: &mut TerminalApp, action: MouseAction, at: Position) {
    app.on(Event::Mouse { action, column: at.x, row: at.y });
}

fn drag(app: &mut TerminalApp, from: Position, to: Position) {
    send(app, MouseAction::Press, from);
    send(app, MouseAction::Drag, to);
    send(app, MouseAction::Release, to);
}

#[track_caller]
pub(super) fn click(app: &mut TerminalApp, text: &str, count: usize) {
    let at = place(app, text);
    for _ in 0..count {
        send(app, MouseAction::Press, at);
        send(app, MouseAction::Release, at);
    }
}

fn in_sandbox(keys: &str) -> TerminalApp {
    let mut app = super::in_lesson_layout();
    frame(&mut app, keys, LARGE);
    app
}

#[slow]
#[test]
fn a_command_of_the_story_goes_to_the_prompt_and_the_next_click_runs_it() {
    let mut app = hello();
    click(&mut app, "nginx:1.27  │", 1);
    assert_shows(&mut app, "$ kubectl run hello --image=nginx:1.27");
    assert_shows(&mut app, "Click the command again");
    assert!(!screen(&mut app).contains("pod/hello created"));

    click(&mut app, "nginx:1.27  │", 1);
    assert_shows(&mut app, "pod/hello created");
}

#[test]
fn a_click_on_the_task_answers_no_question() {
    let mut app = hello();
    frame(&mut app, "? ;", LARGE);
    click(&mut app, "Type the number of your guess", 1);

    assert!(app.session().unwrap().lesson().shown_question().is_some());
}

#[slow]
#[test]
fn a_node_is_selected_asked_and_broken() {
    let mut app = in_sandbox("esc");
    click(&mut app, "node-2   ", 2);
    click(&mut app, "why   ", 1);
    assert_shows(&mut app, "node/node-2");

    frame(&mut app, "esc", LARGE);
    let node = place(&mut app, "node-2 4 cpu");
    send(&mut app, MouseAction::RightPress, node);
    click(&mut app, "break   ", 1);
    click(&mut app, "A node loses power", 1);
    frame(&mut app, "wait:60s", LARGE);
    assert_shows(&mut app, "NotReady");
}

#[slow]
#[test]
fn tabs_rows_and_the_way_home_lead_where_they_say() {
    let mut app = in_sandbox("");
    click(&mut app, "Messages", 1);
    assert_shows(&mut app, "[Messages]");

    frame(&mut app, "? ':pods' enter", LARGE);
    click(&mut app, "web-", 2);
    assert_shows(&mut app, "Service Account:");

    click(&mut app, "‹", 1);
    frame(&mut app, "y", LARGE);
    assert_shows(&mut app, "Test yourself");
}

#[test]
fn dragging_the_time_bar_looks_back_and_changes_nothing() {
    let mut app = in_sandbox("");
    let present = app.session().unwrap().present();
    let knob = Position::new(LARGE.0 - 2, 0);

    drag(&mut app, knob, Position { x: knob.x - 12, ..knob });
    let session = app.session().unwrap();
    assert!(present.since(session.now()) > SimDuration::from_secs(2));
    assert_eq!(session.present(), present);

    drag(&mut app, Position { x: knob.x - 12, ..knob }, Position { x: LARGE.0 - 1, ..knob });
    assert!(!app.session().unwrap().is_in_the_past());
}

#[test]
fn the_borders_of_the_story_and_of_the_shell_can_be_dragged() {
    let mut app = in_sandbox("? ;");
    let task = place(&mut app, "READ");
    drag(&mut app, task, Position { y: task.y + 3, ..task });
    assert_eq!(place(&mut app, "READ").y, task.y + 3);

    let picture = place(&mut app, "control plane");
    let edge = Position::new(picture.x - 1, 10);
    drag(&mut app, edge, Position { x: edge.x + 10, ..edge });
    assert_eq!(place(&mut app, "control plane").x, edge.x + 10);
}

#[test]
fn a_drag_over_text_copies_it_without_the_pane_beside_it() {
    let mut app = hello();
    // In a narrower story, the first command takes two rows.
    let picture = place(&mut app, "control plane");
    drag(&mut app, Position { x: picture.x - 1, ..picture }, Position { x: 36, ..picture });
    let from = place(&mut app, "kubectl run hello \\");
    let to = place(&mut app, "-o wide");
    drag(&mut app, from, Position { x: to.x + 6, ..to });

    let copied = app.take_copied().unwrap();
    assert_eq!(copied, "kubectl run hello \\\n    --image=nginx:1.27\nkubectl get pods -o wide");
    assert!(!screen(&mut app).contains("Click the command again"), "the drag was no click");
}

#[slow]
#[test]
fn after_a_drag_each_terminal_is_told_its_own_way_to_copy() {
    let mut app = hello();
    for (name, value, notice) in [
        ("TERM", "xterm", "Copied. If your terminal refuses that, hold shift"),
        ("TERM_PROGRAM", "iTerm.app", "Copied. If your terminal refuses that, hold option"),
        ("TERM_PROGRAM", "Apple_Terminal", "To copy in this terminal, hold fn"),
        ("LC_TERMINAL", "iTerm2", "Copied. If your terminal refuses that, hold option"),
        ("VTE_VERSION", "7006", "To copy in this terminal, hold shift"),
    ] {
        app.clipboard = Clipboard::detect(|it| (it == name).then(|| value.to_owned()));
        let from = place(&mut app, "kubectl run hello");
        drag(&mut app, from, Position { x: from.x + 6, ..from });
        assert_shows(&mut app, notice);
    }
}

#[slow]
#[test]
fn whatever_can_be_clicked_leaves_a_screen_that_can_be_drawn() {
    for (name, keys) in SCREENS {
        let open = || {
            let mut app = super::in_lesson_layout();
            frame(&mut app, keys, SMALL);
            app
        };
        let opened = open();
        let clickable = opened.hit_areas().gestures().filter(|(_, it)| *it == Gesture::Click);
        let places: Vec<Position> = clickable.map(|(area, _)| area.as_position()).collect();
        assert!(!places.is_empty(), "{name}");

        // One after the other, so that most of them hit what an earlier one has opened.
        let mut app = opened;
        for at in places.into_iter().rev() {
            app.on(Event::Click { column: at.x, row: at.y });
            app.refuse_shell_request();
            assert!(!picture::text(&frame(&mut app, "", SMALL)).trim().is_empty(), "{name}");
        }
    }
}
