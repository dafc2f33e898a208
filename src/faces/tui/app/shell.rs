//! Carries out what the shell's pane asks for, and keeps its terminal as large as the pane.

use podlab_app::action::{Action, Half};
use podlab_app::guidance::{node_shell, shortcut, story_commands, suggestion};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::command_line;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_app::target::Body;
use podlab_terminal::{ShellState, Terminal};

use super::layout::Layout;
use super::long_output::{give_room_back, take_all_room};
use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use crate::cells;
use crate::screen::filter::Filter;
use crate::screen::ui_command::{ShellCommand, UiCommand};
use crate::screen::{PastedKeys, prompt};

pub(super) const CTRL_C: u8 = 0x03;
/// It moves the cursor to the end of the line.
const CTRL_E: u8 = 0x05;
/// It deletes the line before the cursor.
const CTRL_U: u8 = 0x15;

pub(super) fn execute(ui: &mut Ui, command: ShellCommand) {
    let Some(active) = &mut ui.active else { return };
    match command {
        ShellCommand::Keys(bytes) => type_keys(ui, bytes),
        ShellCommand::InFreeTab(action) => {
            if use_free_tab(ui) {
                ui.dispatch(&action);
            }
        }
        ShellCommand::Run(line) => run(ui, &line),
        ShellCommand::Exit => exit(ui),
        ShellCommand::NewTab => {
            active.session.look_at_present();
            let unused = active.unused_tab();
            use_tab(ui, unused);
        }
        ShellCommand::SelectTab(number) => active.view_mut().shell.chosen = number,
        ShellCommand::ToggleWholeScreen => {
            if give_room_back(ui) != Body::Hidden {
                ui.in_session(|active| active.view_mut().shell.has_whole_screen ^= true);
            }
        }
        ShellCommand::Search => {
            take_all_room(ui);
            ui.stack.push(Box::new(Filter::new("")));
        }
        ShellCommand::ForTask(action) => scroll_story(ui, &action),
    }
}

/// Shows the pane, and types the beginning of a command into a terminal that is free. Returns
/// whether there was one.
pub(super) fn type_text(ui: &mut Ui, text: &str) -> bool {
    open(ui);
    let has_tab = use_free_tab(ui);
    if has_tab {
        // The name of an object must not press keys.
        type_keys(ui, text.replace(char::is_control, "?").into_bytes());
    }
    has_tab
}

/// Shows the pane, and runs a command in a terminal that is free.
pub(super) fn run(ui: &mut Ui, line: &str) {
    if type_text(ui, line) {
        type_keys(ui, b"\r".to_vec());
    }
}

/// Runs the code of a page where the learner is, which may be a node. It waits behind a command that
/// will end, unless it `interrupts` that. Returns whether a terminal has taken it.
pub(super) fn send(ui: &mut Ui, code: &str, interrupts: bool) -> bool {
    ui.in_session(|active| active.session.look_at_present());
    open(ui);

    let terminal = ui.active.as_ref().and_then(ActiveSession::terminal);
    if terminal.is_some_and(|it| {
        it.shell_state() == ShellState::Continuation || interrupts && !it.is_free()
    }) {
        type_and_wait(ui, &[CTRL_C]);
    }

    let terminal = ui.active.as_ref().and_then(ActiveSession::terminal);
    let running = terminal.and_then(Terminal::running);
    let is_endless = running.is_some_and(|command| command_line::is_endless(&command.line));
    if terminal.is_none_or(Terminal::is_full_screen) || is_endless {
        if !use_free_tab(ui) {
            return false;
        }
    } else if terminal
        .is_some_and(|it| it.is_at_prompt() && !it.is_free() || node_shell::prompt(it).is_some())
    {
        clear_line(ui);
    }

    ui.dispatch(&Action::Paste(code.to_owned()));
    type_keys(ui, b"\r".to_vec());
    true
}

/// What runs in the terminal is for the learner to end.
fn exit(ui: &mut Ui) {
    open(ui);
    let terminal = ui.active.as_ref().and_then(ActiveSession::terminal);
    if terminal.is_some_and(|it| it.is_at_prompt() || node_shell::prompt(it).is_some()) {
        type_keys(ui, [&[CTRL_E, CTRL_U], node_shell::EXIT.as_bytes(), b"\r"].concat());
    }
}

/// Puts a command of the story at the prompt of `node`, or else of the workstation, in place of what
/// was typed there. If it stands there already, it is run.
pub(super) fn offer(ui: &mut Ui, command: &str, node: Option<&str>) {
    match put_at_prompt(ui, command, node) {
        Some(Offered::Already) => ui.dispatch(&Action::Enter),
        Some(Offered::Whole) => {
            ui.notifier.show(ui.locale.text("said-click-again"), Meaning::Accent)
        }
        Some(Offered::Begun) | None => {}
    }
}

/// The same for a button that says "Run", which needs no second click.
pub(super) fn run_from_story(ui: &mut Ui, command: &str, node: Option<&str>) {
    if matches!(put_at_prompt(ui, command, node), Some(Offered::Already | Offered::Whole)) {
        keep_step(ui);
        type_keys(ui, b"\r".to_vec());
    }
}

/// How a command has come to stand at the prompt.
enum Offered {
    Already,
    Whole,
    /// The learner has to complete it, from where the story has an ellipsis.
    Begun,
}

/// `None` if no terminal has taken it. The learner is told why.
fn put_at_prompt(ui: &mut Ui, command: &str, node: Option<&str>) -> Option<Offered> {
    let (line, is_whole) =
        command.split_once('…').map_or((command, true), |(start, _)| (start, false));
    let active = ui.active.as_mut()?;
    active.session.look_at_present();

    let host = active.terminal().and_then(node_shell::prompt).map(|prompt| prompt.host);
    if let Some(node) = node.filter(|node| host.as_deref() != Some(node)) {
        let advice = ui.locale.sentence("said-log-in-first", &[("node", node)]);
        ui.notifier.show(advice, Meaning::Warning);
        return None;
    }
    let is_ready = node.is_some() || active.terminal().is_some_and(Terminal::is_at_prompt);

    open(ui);
    let typed = suggestion::typed(&ui.context(ScreenName::Prompt)).filter(|_| is_ready);
    if typed.is_some_and(|typed| is_whole && typed.split_whitespace().eq(line.split_whitespace())) {
        return Some(Offered::Already);
    }

    if is_ready {
        clear_line(ui);
    } else if !use_free_tab(ui) {
        return None;
    }
    ui.dispatch(&Action::Paste(line.to_owned()));

    if is_whole {
        return Some(Offered::Whole);
    }
    ui.notifier.show(ui.locale.text("said-complete-command"), Meaning::Accent);
    Some(Offered::Begun)
}

/// Shows the pane for what the learner has begun to type or has pasted on another screen. That is
/// meant for the shell of a node or a container, if one is waiting. Returns whether a terminal is
/// ready for it.
pub(super) fn open_for_typing(ui: &mut Ui) -> bool {
    let Some(active) = &mut ui.active else { return false };
    active.session.look_at_present();
    let is_waiting = active.terminal().is_some_and(Terminal::is_at_prompt_of_program);

    open(ui);
    is_waiting || use_free_tab(ui)
}

/// Gives the shell the keyboard.
pub(super) fn open(ui: &mut Ui) {
    if ui.stack.front().name() != ScreenName::Prompt {
        ui.stack.open_prompt("");
        ui.stack.take_beginning();
    }
}

/// Follows the pane: starts its shell, types the line that it was opened with, gives the terminal
/// its size. In a script, the pane loses the keyboard when the last shell has exited.
pub(super) fn settle(ui: &mut Ui) {
    if ui.stack.front().name() != ScreenName::Prompt {
        return;
    }

    let beginning = ui.stack.take_beginning();
    if let Some(text) = beginning.as_deref().filter(|text| !text.is_empty()) {
        type_text(ui, text);
    }

    // Whoever only looks, at the past or at somebody else's session, must not change it.
    let Some(active) = &ui.active else { return };
    let is_editing = active.view().lab.draft.opened_with.is_some();
    if ui.attempts.is_viewing && !is_editing || active.session.is_in_the_past() {
        return;
    }

    let has_had_shell = active.session.cluster().workstation().terminal(active.tab()).is_some();
    let is_scripted = ui.preferences.keyboard == Keyboard::Script;
    // Otherwise the first key starts the shell, so that a lesson that is only read saves nothing.
    let starts_at_once = is_scripted || active.session.lesson().assessment().is_some();

    if is_scripted && beginning.is_none() && has_had_shell && active.terminal().is_none() {
        ui.stack.pop();
    } else if starts_at_once || active.terminal().is_some() {
        fit(ui, active.tab());
    }
}

pub(super) fn type_keys(ui: &mut Ui, bytes: Vec<u8>) {
    if super::class_sync::refuses_input(ui) {
        return;
    }
    if let Some(travel) = entered_travel(ui, &bytes) {
        type_keys(ui, vec![CTRL_U]);
        return ui.execute(UiCommand::Travel(travel));
    }
    if let Some(action) = entered_call_for_help(ui, &bytes) {
        type_keys(ui, vec![CTRL_U]);
        return super::keyboard::press(ui, &action);
    }
    let Some(active) = &mut ui.active else { return };
    active.session.look_at_present();
    let tab = active.tab();
    fit(ui, tab);
    if bytes.contains(&b'\r') {
        super::computer::look_now(ui);
    }

    let Some(active) = &mut ui.active else { return };
    let step = active.session.lesson().shown();
    let last_number = |terminal: &Terminal| terminal.commands().back().map(|last| last.number);
    let before = active.terminal().and_then(last_number);
    active.session.type_keys(tab, bytes);
    if active.terminal().is_none() && ui.preferences.keyboard != Keyboard::Script {
        ui.notifier.show(ui.locale.text("said-shell-ended"), Meaning::Accent);
    }

    let Some(terminal) = active.terminal().filter(|it| last_number(it) != before) else { return };
    let takes_space = terminal.is_full_screen() || terminal.is_at_prompt_of_program();
    active.view_mut().shell.step_of_last_command = Some(step);

    // kubectl answers while time is paused, but controllers do not react. The user has to know.
    if active.session.pace().is_paused() && !takes_space {
        // A seat cannot end the teacher's pause, and the class's bar tells of that.
        let seat = ui.class.as_ref().and_then(|link| link.seat());
        if !seat.is_some_and(|seat| seat.client.state.is_paused) {
            let id = if super::dashboard::is_shown(ui) { "dashboard-still" } else { "said-still" };
            ui.notifier.show_persistent(ui.locale.text(id), Meaning::Warning);
        }
    }
}

fn entered_travel(ui: &Ui, keys: &[u8]) -> Option<shortcut::Travel> {
    let last = str::from_utf8(keys.strip_suffix(b"\r")?).ok()?;
    shortcut::Travel::of_line(
        &(suggestion::typed_anywhere(&ui.context(ScreenName::Prompt))? + last),
    )
}

/// `hint` and `why` are programs of the workstation, so on a node the app answers them.
fn entered_call_for_help(ui: &Ui, keys: &[u8]) -> Option<Action> {
    let last = str::from_utf8(keys.strip_suffix(b"\r")?).ok()?;
    let active = ui.active.as_ref().filter(|it| it.session.lesson().assessment().is_none())?;
    match (node_shell::prompt(active.terminal()?)?.text + last).trim() {
        "hint" => Some(Action::Hint),
        "why" => Some(Action::Why),
        _ => None,
    }
}

/// Before a command or a fault is entered: its step must not go while the learner is still trying
/// the commands in its text.
pub(super) fn keep_step(ui: &mut Ui) {
    let front = ui.stack.front().name();
    if matches!(front, ScreenName::Prompt | ScreenName::Fault | ScreenName::Failures)
        && story_commands::keeps_step(&ui.context(front))
        && let Some(active) = &mut ui.active
    {
        active.session.stay_at_step();
    }
}

/// Which keys of a burst are a paste. Several lines are one in an editor, which would indent them.
pub(super) fn pasted_keys(ui: &Ui) -> PastedKeys {
    let front = ui.stack.front();
    let terminal = ui.active.as_ref().and_then(ActiveSession::terminal);
    match terminal.filter(|it| front.name() == ScreenName::Prompt && it.is_full_screen()) {
        Some(terminal) if is_asking(terminal) => PastedKeys::None,
        Some(_) => PastedKeys::Lines,
        None => front.pasted_keys(),
    }
}

/// Whether the cursor is in the last row, where vim asks, or in the reversed bar of nano. Keys pile up
/// while the app is busy, and of a paste such a prompt would keep only the first line.
fn is_asking(terminal: &Terminal) -> bool {
    let (screen, (_, row)) = (terminal.screen(), terminal.screen_cursor());
    let is_in_bar = screen.get(usize::from(row)).is_some_and(|line| {
        // The number of a line is reversed too, but has no letters.
        let pieces = line.pieces(0..line.text().len());
        pieces
            .first()
            .is_some_and(|(text, style)| style.is_reversed && text.contains(char::is_alphabetic))
    });
    is_in_bar || row + 1 == terminal.size().1
}

/// Takes back what a key of another screen has typed or started in the pane.
pub(super) fn take_back(ui: &mut Ui) {
    // An editor is left without saving, be it nano or vim.
    for keys in ["\x18", "n", "\x1b", ":q!\r"] {
        if ui.active.as_ref().is_some_and(ActiveSession::has_full_screen_program) {
            type_and_wait(ui, keys.as_bytes());
        }
    }

    match ui.active.as_ref().and_then(ActiveSession::terminal) {
        Some(terminal) if terminal.is_free() => {}
        Some(terminal) if terminal.is_at_prompt() => type_and_wait(ui, &[CTRL_U]),
        _ => type_and_wait(ui, &[CTRL_C]),
    }
}

fn type_and_wait(ui: &mut Ui, bytes: &[u8]) {
    type_keys(ui, bytes.to_vec());
    if let Some(active) = &mut ui.active {
        let tab = active.tab();
        active.session.run_until_answered(tab);
    }
}

fn use_free_tab(ui: &mut Ui) -> bool {
    let Some(active) = &mut ui.active else { return false };
    active.session.look_at_present();
    let free = active.free_tab();
    use_tab(ui, free)
}

/// `None` stands for a terminal that was not to be had.
fn use_tab(ui: &mut Ui, number: Option<u8>) -> bool {
    match (&mut ui.active, number) {
        (Some(active), Some(number)) => {
            active.view_mut().shell.chosen = number;
            fit(ui, number);
        }
        _ => ui.notifier.show(ui.locale.text("said-no-tab"), Meaning::Warning),
    }
    number.is_some()
}

/// Opens a terminal, or journals its size if that is not the pane's.
fn fit(ui: &mut Ui, number: u8) {
    let Some(active) = &ui.active else { return };
    let terminal = active.tabs().find(|(open, _)| *open == number).map(|(_, terminal)| terminal);

    let context = ui.context_in(ui.area, ScreenName::Prompt);
    let inside = match ui.preferences.page {
        Some(page) => cells::area(page.shell),
        None => prompt::inside(&context, Layout::around_terminal(&context, terminal).shell),
    };
    let (columns, rows) = Terminal::possible_size(inside.width, inside.height);

    if terminal.map(Terminal::size) != Some((columns, rows))
        && let Some(active) = &mut ui.active
    {
        podlab_session::editor::choose_taught(&mut active.session);
        active.session.resize_terminal(number, columns, rows);
    }
}

fn scroll_story(ui: &mut Ui, action: &Action) {
    if give_room_back(ui) == Body::Hidden {
        return;
    }
    ui.offer_at(LESSON_DEPTH, &Action::Focus(Half::Story));
    ui.offer_at(ui.stack.story_depth(), action);
}

pub(super) fn clear_line(ui: &mut Ui) {
    type_keys(ui, vec![CTRL_E, CTRL_U]);
}
