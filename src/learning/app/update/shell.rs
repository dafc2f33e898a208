//! Types into the terminals of the workstation, and gives them their size.

use std::sync::LazyLock;

use podlab_engine::SortedSet;
use podlab_scenario::words::Word;
use podlab_session::{Session, app_words};
use podlab_terminal::{ShellState, Terminal};

use super::computer;
use crate::command::entries;
use crate::command::table::Entry;
use crate::guidance::{node_shell, story_commands, suggestion};
use crate::model::App;
use crate::screen_name::Focus;
use crate::state::active_session::ActiveSession;
use crate::state::command_line;
use crate::state::preferences::Steps;
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;
use crate::xterm;

pub(crate) const CTRL_C: u8 = 0x03;
/// It moves the cursor to the end of the line.
const CTRL_E: u8 = 0x05;
/// It deletes the line before the cursor.
const CTRL_U: u8 = 0x15;

/// Shows the pane, and types the beginning of a command into a terminal that is free. Returns
/// whether there was one.
pub(crate) fn type_text(app: &mut App, text: &str) -> bool {
    open(app);
    let has_tab = use_free_tab(app);
    if has_tab {
        // The name of an object must not press keys.
        type_keys(app, text.replace(char::is_control, "?").into_bytes());
    }
    has_tab
}

/// Shows the pane, and runs a command in a terminal that is free.
pub(crate) fn run(app: &mut App, line: &str) {
    if type_text(app, line) {
        type_keys(app, b"\r".to_vec());
    }
}

/// Runs the code of a page where the learner is, which may be a node. It waits behind a command that
/// will end, unless it `interrupts` that. Returns whether a terminal has taken it.
pub(crate) fn send(app: &mut App, code: &str, interrupts: bool) -> bool {
    app.in_session(|active| active.session.look_at_present());
    open(app);

    let terminal = app.active.as_ref().and_then(ActiveSession::terminal);
    if terminal.is_some_and(|it| {
        it.shell_state() == ShellState::Continuation || interrupts && !it.is_free()
    }) {
        type_and_wait(app, &[CTRL_C]);
    }

    let terminal = app.active.as_ref().and_then(ActiveSession::terminal);
    let running = terminal.and_then(Terminal::running);
    let is_endless = running.is_some_and(|command| command_line::is_endless(&command.line));
    if terminal.is_none_or(Terminal::is_full_screen) || is_endless {
        if !use_free_tab(app) {
            return false;
        }
    } else if terminal
        .is_some_and(|it| it.is_at_prompt() && !it.is_free() || node_shell::prompt(it).is_some())
    {
        clear_line(app);
    }

    paste(app, code);
    type_keys(app, b"\r".to_vec());
    true
}

/// What runs in the terminal is for the learner to end.
pub(super) fn exit(app: &mut App) {
    open(app);
    let terminal = app.active.as_ref().and_then(ActiveSession::terminal);
    if terminal.is_some_and(|it| it.is_at_prompt() || node_shell::prompt(it).is_some()) {
        type_keys(app, [&[CTRL_E, CTRL_U], node_shell::EXIT.as_bytes(), b"\r"].concat());
    }
}

/// Puts a command of the story at the prompt of `node`, or else of the workstation, in place of what
/// was typed there. If it stands there already, it is run.
pub(crate) fn offer(app: &mut App, command: &str, node: Option<&str>) {
    match put_at_prompt(app, command, node) {
        Some(Offered::Already) => enter(app),
        Some(Offered::Whole) => {
            app.notifier.show(app.locale.text("said-click-again"), Meaning::Accent)
        }
        Some(Offered::Begun) | None => {}
    }
}

/// The same for a button that says "Run", which needs no second click.
pub(crate) fn run_from_story(app: &mut App, command: &str, node: Option<&str>) {
    if matches!(put_at_prompt(app, command, node), Some(Offered::Already | Offered::Whole)) {
        enter(app);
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
fn put_at_prompt(app: &mut App, command: &str, node: Option<&str>) -> Option<Offered> {
    let (line, is_whole) =
        command.split_once('…').map_or((command, true), |(start, _)| (start, false));
    let active = app.active.as_mut()?;
    active.session.look_at_present();

    let host = active.terminal().and_then(node_shell::prompt).map(|prompt| prompt.host);
    if let Some(node) = node.filter(|node| host.as_deref() != Some(node)) {
        let advice = app.locale.sentence("said-log-in-first", &[("node", node)]);
        app.notifier.show(advice, Meaning::Warning);
        return None;
    }
    let is_ready = node.is_some() || active.terminal().is_some_and(Terminal::is_at_prompt);

    open(app);
    let typed = suggestion::typed(&app.context()).filter(|_| is_ready);
    if typed.is_some_and(|typed| is_whole && typed.split_whitespace().eq(line.split_whitespace())) {
        return Some(Offered::Already);
    }

    if is_ready {
        clear_line(app);
    } else if !use_free_tab(app) {
        return None;
    }
    paste(app, line);

    if is_whole {
        return Some(Offered::Whole);
    }
    app.notifier.show(app.locale.text("said-complete-command"), Meaning::Accent);
    Some(Offered::Begun)
}

/// Gives the shell the focus.
pub(super) fn open(app: &mut App) {
    app.workspace.set_focus(Focus::Shell);
}

pub(crate) fn type_keys(app: &mut App, bytes: Vec<u8>) {
    if app.refuses_input() {
        return;
    }
    let Some(active) = &mut app.active else { return };
    active.session.look_at_present();
    let tab = active.tab();
    fit(app, tab);
    if bytes.contains(&b'\r') {
        computer::look_now(app);
    }

    let Some(active) = &mut app.active else { return };
    let step = active.session.lesson().shown();
    let last_number = |terminal: &Terminal| terminal.commands().back().map(|last| last.number);
    let before = active.terminal().and_then(last_number);
    app.known.has_typed = true;
    add_words(&mut active.session);
    active.session.type_keys(tab, bytes);
    if active.terminal().is_none() {
        app.notifier.show(app.locale.text("said-shell-ended"), Meaning::Accent);
    }

    let Some(terminal) = active.terminal().filter(|it| last_number(it) != before) else { return };
    let takes_space = terminal.is_full_screen() || terminal.is_at_prompt_of_program();
    active.view.shell.step_of_last_command = Some(step);

    // kubectl answers while time is paused, but controllers do not react. The user has to know.
    if active.session.pace().is_paused() && !takes_space {
        // A seat cannot end the teacher's pause, and the class's bar tells of that.
        let seat = app.class.as_ref().and_then(|link| link.seat());
        if !seat.is_some_and(|seat| seat.client.state.is_paused) {
            app.notifier.show_persistent(app.locale.text("said-still"), Meaning::Warning);
        }
    }
}

/// Before a command or a fault is entered: its step must not go while the learner is still trying
/// the commands in its text.
pub(super) fn keep_step(app: &mut App) {
    if app.preferences.steps == Steps::WaitForEnter && story_commands::keeps_step(&app.context()) {
        app.in_session(|active| active.session.stay_at_step());
    }
}

/// Runs the line at the prompt.
pub(super) fn enter(app: &mut App) {
    keep_step(app);
    type_keys(app, b"\r".to_vec());
}

pub(super) fn paste(app: &mut App, text: &str) {
    let terminal = app.active.as_ref().and_then(ActiveSession::terminal);
    let modes = terminal.map(Terminal::modes).unwrap_or_default();
    type_keys(app, xterm::pasted(text, modes).into_bytes());
}

/// The words of the table that are not programs of every workstation.
#[must_use]
pub fn own_words() -> &'static [&'static str] {
    static NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| {
        let names = SortedSet::from_iter(entries::all().iter().filter_map(Entry::program));
        // The other words of scripts need nothing more. A bare `save` is the app's.
        let is_own = |name: &&str| Word::from_name(name).is_none_or(|word| word == Word::Save);
        names.iter().copied().filter(is_own).collect()
    });
    &NAMES
}

/// Makes the words of the table programs of the workstation, unless they are.
pub fn add_words(session: &mut Session) {
    app_words::add(session, own_words());
}

/// Deletes what is typed at the prompt, if anything is.
pub(super) fn discard_line(app: &mut App) {
    let is_present = app.session().is_some_and(|session| !session.is_in_the_past());
    if is_present
        && !app.attempts.is_viewing
        && suggestion::typed(&app.context()).is_some_and(|line| !line.is_empty())
    {
        clear_line(app);
    }
}

/// Gives the terminal the size of its pane. Whoever only looks, at the past or at somebody else's
/// session, must not change it.
pub(super) fn resize(app: &mut App) {
    let Some(active) = app.active.as_ref().filter(|_| app.workspace.focus() == Focus::Shell) else {
        return;
    };
    let is_editing = active.view.lab.draft.opened_with.is_some();
    if app.attempts.is_viewing && !is_editing || active.session.is_in_the_past() {
        return;
    }

    // Otherwise the first key starts the shell, so that a lesson that is only read saves nothing.
    if active.session.lesson().assessment().is_some() || active.terminal().is_some() {
        fit(app, active.tab());
    }
}

fn type_and_wait(app: &mut App, bytes: &[u8]) {
    type_keys(app, bytes.to_vec());
    if let Some(active) = &mut app.active {
        let tab = active.tab();
        active.session.run_until_answered(tab);
    }
}

pub(super) fn use_free_tab(app: &mut App) -> bool {
    let Some(active) = &mut app.active else { return false };
    active.session.look_at_present();
    let free = active.free_tab();
    use_tab(app, free)
}

/// `None` stands for a terminal that was not to be had.
pub(super) fn use_tab(app: &mut App, number: Option<u8>) -> bool {
    match (&mut app.active, number) {
        (Some(active), Some(number)) => {
            active.view.shell.chosen = number;
            fit(app, number);
        }
        _ => app.notifier.show(app.locale.text("said-no-tab"), Meaning::Warning),
    }
    number.is_some()
}

/// Opens a terminal, or journals its size if that is not the pane's.
pub(super) fn fit(app: &mut App, number: u8) {
    let Some(active) = &app.active else { return };
    let terminal = active.tabs().find(|(open, _)| *open == number).map(|(_, terminal)| terminal);

    let (columns, rows) = Terminal::possible_size(app.space.shell.columns, app.space.shell.rows);

    if terminal.map(Terminal::size) != Some((columns, rows))
        && let Some(active) = &mut app.active
    {
        podlab_session::editor::choose_taught(&mut active.session);
        active.session.resize_terminal(number, columns, rows);
    }
}

pub(crate) fn clear_line(app: &mut App) {
    type_keys(app, vec![CTRL_E, CTRL_U]);
}
