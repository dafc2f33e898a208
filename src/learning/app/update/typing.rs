//! What becomes of a key or a paste that is for the shell.

use podlab_engine::SimDuration;
use podlab_terminal::{ShellState, Terminal};

use super::{hook, shell};
use crate::command::Command;
use crate::guidance::{node_shell, suggestion};
use crate::key::{KeyCode, KeyEvent, KeyModifiers};
use crate::model::App;
use crate::screen::open::OpenScreen;
use crate::screen_name::ScreenName;
use crate::state::command_line;
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;
use crate::xterm;

/// By then a drain has retried an eviction. Keys that come earlier are typed ahead.
const BLOCKED_AFTER: SimDuration = SimDuration::from_secs(6);

/// Types a key. Returns the command that a finished line stands for, if the shell cannot run it.
pub(super) fn key(app: &mut App, key: &KeyEvent) -> Option<Command> {
    let is_text = matches!(key.code, KeyCode::Char(_)) && !key.modifiers.ctrl && !key.modifiers.alt;
    let begins_command = matches!(key.code, KeyCode::Right | KeyCode::Down)
        || is_text && matches!(key.code, KeyCode::Char(letter) if letter.is_alphabetic());
    if !find_terminal(app, begins_command) {
        return None;
    }

    if let Some(keys) = suggested(app, key) {
        shell::type_keys(app, keys);
    } else if key.code == KeyCode::Enter && !key.modifiers.alt {
        return enter(app);
    } else {
        let modes = app.active.as_ref()?.terminal().map(Terminal::modes).unwrap_or_default();
        shell::type_keys(app, xterm::encoded(*key, modes)?.into_bytes());
    }
    None
}

pub(super) fn paste(app: &mut App, text: &str) {
    if find_terminal(app, true) {
        shell::paste(app, text);
    }
}

/// Gives the shell the focus. A command would wait for ever behind a watch, so it gets another
/// terminal. Returns whether there is one to type into.
fn find_terminal(app: &mut App, begins_command: bool) -> bool {
    let Some(active) = &mut app.active else { return false };
    active.session.look_at_present();
    let terminal =
        active.terminal().filter(|it| !it.is_full_screen() && !it.is_at_prompt_of_program());
    let is_stuck = terminal.and_then(Terminal::running).is_some_and(|command| {
        let has_blocked = command_line::may_block(&command.line)
            && !command.has_got_keys
            && active.session.now().since(command.started_at) >= BLOCKED_AFTER;
        has_blocked || command_line::is_endless(&command.line)
    });

    shell::open(app);
    !(begins_command && is_stuck) || shell::use_free_tab(app)
}

/// What an arrow types of the commands that the story suggests.
fn suggested(app: &mut App, key: &KeyEvent) -> Option<Vec<u8>> {
    let active = app.active.as_mut()?;
    let mut place = active.view.shell.story_place.take();
    active.view.shell.has_asked_in_vain = false;
    let is_at_prompt = active.terminal().is_none_or(|terminal| {
        terminal.shell_state() == ShellState::Prompt || node_shell::prompt(terminal).is_some()
    });
    if !is_at_prompt
        || key.modifiers != KeyModifiers::NONE
        || !matches!(key.code, KeyCode::Up | KeyCode::Down | KeyCode::Right)
    {
        return None;
    }

    let keys = suggestion::keys(key.code, &mut place, &app.context());
    let reason =
        (key.code == KeyCode::Right).then(|| suggestion::why_none(&app.context())).flatten();
    app.in_session(|active| {
        active.view.shell.story_place = place;
        active.view.shell.has_asked_in_vain = reason.is_some();
    });
    if let Some(reason) = reason {
        app.notifier.show(reason, Meaning::Accent);
    }
    keys
}

fn enter(app: &mut App) -> Option<Command> {
    let context = app.context();
    let line = suggestion::line_for_app(&context).unwrap_or_default();
    let in_story = &app.workspace.screens()[app.workspace.story_depth()];
    let is_at_index =
        matches!(in_story, OpenScreen::Reference(reference) if reference.entry.is_none());
    if let Some(command) = hook::command(&context, is_at_index, line.trim()) {
        shell::clear_line(app);
        return Some(command);
    }

    // A lesson's keys apply to what needs attention again, and its hint must not be hidden.
    if !context.is_sandbox() {
        app.in_session(|active| active.view.dashboard.selection = None);
    }
    if line.trim() == "hint" {
        app.workspace.return_to_story();
    }
    shell::enter(app);
    None
}

/// What ctrl-c stands for, if the terminal has no use for it.
pub(super) fn interrupt(app: &mut App) -> Option<Command> {
    let context = app.context();
    let terminal = context.active.and_then(Terminals::terminal);
    let is_running = terminal.is_some_and(|it| it.running().is_some() && !it.is_full_screen());
    let is_reading = matches!(context.sight.aside, Some(ScreenName::Reference | ScreenName::Why))
        && suggestion::typed(&context).is_some_and(|line| line.is_empty());

    match context.front {
        ScreenName::Prompt if is_reading => return Some(Command::ReturnToStory),
        ScreenName::Prompt => {}
        front if front.is_overlay() => return Some(Command::Close),
        _ if is_running => {}
        _ if context.active.is_none() => return Some(Command::ConfirmQuit),
        _ => return Some(Command::AskToLeave),
    }
    shell::type_keys(app, vec![shell::CTRL_C]);
    None
}
