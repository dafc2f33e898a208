//! The shell has the keyboard, so letters are text. Esc opens a sheet on which they are the app's
//! keys, for one key.
//!
//! Somebody who is used to vim presses esc for no reason, and then types a command. So a letter on
//! the sheet waits a moment before it acts, and if a second letter follows, both are typed. The
//! same holds on the screens that keep the keyboard.

use podlab_app::action::{Action, Half, Resize, TimeCommand};
use podlab_app::guidance::{keys, shortcut, suggestion};
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::keymap::{self, Topic};
use podlab_app::lab::list::search_in_line;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Body;
use podlab_scenario::staging::{FirstView, Staging};

use super::long_output::give_room_back;
use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use super::{App, reference, resize, session_command, shell, views};
use crate::screen::ui_command::UiCommand;
use crate::screen::{command, panes};

/// Within a word, the next letter comes sooner than this.
const HOLD_MICROS: u64 = 350_000;

/// From now on the shell has the keyboard, as a person at a terminal expects. Until then keys mean
/// what they mean in a script.
pub fn give_to_shell(app: &mut App) {
    if app.ui.preferences.keyboard == Keyboard::Script {
        app.ui.set_keyboard(Keyboard::Shell);
        app.settle();
    }
}

/// Makes keys mean what they mean in a script, beginning at the view.
pub(crate) fn give_to_script(ui: &mut Ui) {
    if ui.preferences.keyboard != Keyboard::Script {
        ui.set_keyboard(Keyboard::Script);
        ui.stack.remove(ScreenName::Prompt);
    }
}

#[derive(Default)]
pub(super) struct KeyState {
    letter: Option<Letter>,
    /// Whether the learner has chosen something with the arrows or the mouse since the last
    /// command. Until then no key deletes or breaks the selection.
    pub(super) has_chosen: bool,
    /// The step whose first view has been shown.
    staged_step: Option<usize>,
}

/// A letter that may be the first of a command.
struct Letter {
    letter: char,
    /// One that only moves a cursor does not wait.
    has_acted: bool,
    micros_left: u64,
}

impl KeyState {
    pub(super) fn is_waiting(&self) -> bool {
        self.letter.is_some()
    }
}

pub(super) fn tick(ui: &mut Ui, wall_micros: u64) -> bool {
    let due = ui.keys.letter.take_if(|held| {
        held.micros_left = held.micros_left.saturating_sub(wall_micros);
        held.micros_left == 0
    });
    due.map(|held| release(ui, &held)).is_some()
}

fn release(ui: &mut Ui, held: &Letter) {
    if !held.has_acted {
        act(ui, &KeyEvent::new(KeyCode::Char(held.letter), KeyModifiers::NONE));
    }
}

pub(super) fn on_key(ui: &mut Ui, key: &KeyEvent) {
    // A paused session may have arrived since the last key: a replayed attempt, or a seat's.
    settle(ui);

    let letter = match key.code {
        KeyCode::Char(letter) if !key.modifiers.ctrl && !key.modifiers.alt => Some(letter),
        _ => None,
    };

    if let Some(held) = ui.keys.letter.take() {
        match letter.filter(|letter| is_word(held.letter, *letter)) {
            Some(letter) => return type_text(ui, &format!("{}{letter}", held.letter)),
            None => {
                release(ui, &held);
                settle(ui);
            }
        }
    }

    let front = ui.stack.front().name();
    match letter {
        Some(letter @ 'a'..='z') if keymap::has_prompt(front) && action_of(ui, key).is_some() => {
            // No command begins with the first three, and the others only move.
            let has_acted = "qxjkgn".contains(letter);
            let micros_left = HOLD_MICROS;
            ui.keys.letter =
                (!"qxj".contains(letter)).then_some(Letter { letter, has_acted, micros_left });
            if has_acted {
                act(ui, key);
            }
        }
        _ => act(ui, key),
    }
}

/// `j` and `k` move, or begin `kubectl` right after a key. The same letter again is a repeated key.
fn is_word(first: char, second: char) -> bool {
    let is_alias = (first, second) == ('k', ' ');
    is_alias || second.is_ascii_lowercase() && second != first && !"jk".contains(second)
}

fn type_text(ui: &mut Ui, text: &str) {
    ui.set_keyboard(Keyboard::Shell);
    if shell::open_for_typing(ui) {
        shell::type_keys(ui, text.into());
    }
}

/// On the sheet, the keys of the lesson work beside any view, and letters do not move.
fn action_of(ui: &Ui, key: &KeyEvent) -> Option<Action> {
    let front = ui.stack.front().name();
    let own = keymap::action(front, key);
    if ui.preferences.keyboard != Keyboard::Sheet {
        return own;
    }

    match key.code {
        _ if let Some(resize) = resize::of_key(key) => Some(Action::Resize(resize)),
        KeyCode::Char('j' | 'k' | 'g' | 'G') => None,
        KeyCode::Esc => Some(Action::Prompt),
        KeyCode::Char(']') if key.modifiers.ctrl => Some(Action::Prompt),
        KeyCode::Function(4) => Some(Action::WholeScreen),
        KeyCode::Tab
            if matches!(front, ScreenName::Why | ScreenName::Reference | ScreenName::Hall) =>
        {
            own
        }
        KeyCode::Tab => Some(Action::NextPane),
        _ => own.or_else(|| keymap::action(ui.stack.screens()[LESSON_DEPTH].name(), key)),
    }
}

fn act(ui: &mut Ui, key: &KeyEvent) {
    let front = ui.stack.front().name();
    if front == ScreenName::Prompt {
        return at_prompt(ui, key);
    }

    let is_letter = |code| matches!(code, KeyCode::Char('a'..='z')) && !key.modifiers.ctrl;
    let is_on_sheet = ui.preferences.keyboard == Keyboard::Sheet;
    match (action_of(ui, key), key.code) {
        // After a stray esc, enter is still meant for the line that was typed.
        (Some(Action::Enter), _) if is_on_sheet && !ui.keys.has_chosen => {
            press(ui, &Action::Prompt);
            at_prompt(ui, key);
        }
        (Some(action), _) if is_on_sheet => press(ui, &action),
        (Some(action), _) => ui.dispatch(&action),
        (None, code) if is_on_sheet || keymap::has_prompt(front) && is_letter(code) => {
            press(ui, &Action::Prompt);
            at_prompt(ui, key);
        }
        (None, _) => {}
    }
}

fn at_prompt(ui: &mut Ui, key: &KeyEvent) {
    let is_in_program = ui.context(ScreenName::Prompt).is_in_program();
    let Some(action) = keymap::action(ScreenName::Prompt, key) else { return };

    match (key.code, &action) {
        (_, Action::LeaveShell) => press(ui, &action),
        _ if is_in_program => ui.dispatch(&action),
        _ if super::no_suggestion::take_key(ui, key) => {}
        (_, Action::Back) if give_room_back(ui) != Body::Whole => {}
        // In a terminal the sheet opens all the same, because an answer may recommend `esc x`.
        (_, Action::Back) if super::why::close(ui) && ui.preferences.page.is_some() => {}
        (_, Action::Back) => press(ui, &Action::LeaveShell),
        (KeyCode::Char('h'), _) if key.modifiers.alt => press(ui, &Action::Hint),
        (KeyCode::Char('w'), _) if key.modifiers.alt => press(ui, &Action::Why),
        (KeyCode::Char('x'), _) if key.modifiers.alt => press(ui, &Action::Fault),
        (_, Action::Enter) if enter(ui) => drop(give_room_back(ui)),
        _ => ui.dispatch(&action),
    }
}

/// Does what a key of the sheet does, whether that is open or not.
pub(super) fn press(ui: &mut Ui, action: &Action) {
    let is_scripted = ui.preferences.keyboard == Keyboard::Script;
    let was_open = ui.preferences.keyboard == Keyboard::Sheet;
    if !is_scripted {
        let is_open = *action == Action::LeaveShell || was_open && keeps_sheet(action);
        ui.set_keyboard(if is_open { Keyboard::Sheet } else { Keyboard::Shell });
    }

    if matches!(action, Action::Prompt | Action::WholeScreen) {
        shell::open(ui);
    } else {
        ui.stack.remove(ScreenName::Prompt);
    }

    let front = ui.stack.front().name();
    match action {
        Action::LeaveShell if is_scripted => ui.dispatch(&Action::Help),
        Action::Prompt | Action::LeaveShell => {}
        Action::Resize(change) => resize::execute(ui, *change),
        Action::NextPane => views::show_next(ui),
        Action::Hint | Action::Flag | Action::HandIn => {
            ui.stack.return_to_story();
            ui.dispatch_at(LESSON_DEPTH, action);
        }
        Action::Delete if !ui.keys.has_chosen && !is_scripted => {
            ui.notifier.show(ui.locale.text("said-choose-first"), Meaning::Warning);
        }
        _ => {
            let is_arrow =
                matches!(action, Action::Up | Action::Down | Action::Left | Action::Right);
            ui.keys.has_chosen |= is_arrow || *action == Action::Cycle;
            if front == ScreenName::Lesson {
                let is_paging = matches!(action, Action::PageUp | Action::PageDown);
                let is_aimed = ui.keys.has_chosen && !is_paging || *action == Action::Edit;
                ui.dispatch(&Action::Focus(if is_aimed { Half::Cluster } else { Half::Story }));
            }
            // A fault strikes only what the learner has chosen.
            let is_general = *action == Action::Fault && !ui.keys.has_chosen;
            if is_general { ui.dispatch_to_app(action) } else { ui.dispatch(action) }
        }
    }
}

/// The keys that are pressed several times in a row.
fn keeps_sheet(action: &Action) -> bool {
    match keymap::topic_of(action) {
        _ if let Action::Resize(resize) = action => *resize != Resize::Enlarge,
        Topic::Moving => true,
        Topic::Time => !matches!(action, Action::Rewind | Action::Fork),
        _ => matches!(action, Action::NextPane | Action::Cycle | Action::Delete),
    }
}

/// Enter at an empty prompt, or after a number, is for the story. Returns whether that took it.
fn enter(ui: &mut Ui) -> bool {
    ui.keys.has_chosen = false;
    ui.dispatch_at(LESSON_DEPTH, &Action::Focus(Half::Story));

    if let Some(active) = ui.active.as_mut().filter(|it| it.is_running() && !ui.attempts.is_viewing)
    {
        podlab_session::await_echo(&mut active.session);
    }

    let is_free = ui.active.as_ref().and_then(|it| it.terminal()).is_none_or(|it| it.is_free());
    let line = suggestion::typed_anywhere(&ui.context(ScreenName::Prompt));
    let line = line.or_else(|| (is_free || shell::runs_endlessly(ui)).then(String::new));
    match line.as_deref().map(str::trim) {
        Some("") => go_on(ui),
        Some(line) if let Ok(number @ 1..) = line.parse::<usize>() => {
            let is_taken = ui.offer_at(ui.stack.story_depth(), &Action::Answer(number - 1));
            if is_taken {
                shell::clear_line(ui);
            }
            is_taken
        }
        // The commands of `esc :` work without the esc too. To bash they mean nothing.
        Some(line)
            if let Some(word) = line
                .strip_prefix(':')
                .filter(|it| command::words().iter().any(|known| known == it)) =>
        {
            shell::clear_line(ui);
            press(ui, &Action::Command);
            ui.dispatch(&Action::Paste(word.to_owned()));
            ui.dispatch(&Action::Enter);
            true
        }
        // The shell would take it for `kubectl help`, which does not say how podlab is used.
        Some("help") if suggestion::typed(&ui.context(ScreenName::Prompt)).is_some() => {
            shell::clear_line(ui);
            press(ui, &Action::Help);
            true
        }
        // The shell takes the hint, which an answer or an account would hide.
        Some("hint") => {
            ui.stack.return_to_story();
            false
        }
        Some(line) if shortcut::Travel::of_line(line).is_some() => false,
        _ => super::lab::take_line(ui) || reference::open_found(ui) || search_failures(ui),
    }
}

/// Opens the list of failures if the line at the prompt asks for it, and returns whether it does.
fn search_failures(ui: &mut Ui) -> bool {
    let context = ui.context(ScreenName::Prompt);
    let Some(line) = suggestion::typed(&context) else { return false };
    let Some(search) = context.session().and_then(|it| search_in_line(it, line.trim())) else {
        return false;
    };

    shell::clear_line(ui);
    press(ui, &Action::Fault);
    // An exam refuses the list.
    if matches!(ui.stack.front().name(), ScreenName::Failures | ScreenName::Fault) {
        ui.dispatch(&Action::Paste(search.to_owned()));
    }
    true
}

/// Returns whether there was anything to go on to.
pub(super) fn go_on(ui: &mut Ui) -> bool {
    // Nobody leaves a step whose story is out of sight.
    if give_room_back(ui) == Body::Hidden {
        return true;
    }

    let depth = ui.stack.story_depth();
    let context = ui.context(ScreenName::Prompt);
    let is_exam = context.session().is_some_and(|it| it.lesson().assessment().is_some());

    if ui.stack.screens()[depth].name() == ScreenName::Account {
        ui.offer_at(depth, &Action::Enter);
    } else if context.session().is_some_and(|session| session.is_in_the_past()) {
        ui.execute(UiCommand::Time(TimeCommand::ReturnToPresent));
    } else if depth != LESSON_DEPTH {
        let has_read_on = reference::is_open(ui) && ui.offer_at(depth, &Action::Enter);
        if !has_read_on {
            ui.stack.truncate(depth);
        }
    } else if is_exam && panes::keeps_keyboard(&context, ScreenName::Tasks) {
        ui.stack.remove(ScreenName::Prompt);
    } else if is_exam && !keys::is_away_from_host(&context) {
        return false;
    } else if !session_command::skip_wait(ui) {
        ui.dispatch_at(LESSON_DEPTH, &Action::Focus(Half::Story));
        return ui.offer_at(LESSON_DEPTH, &Action::Enter);
    }
    true
}

/// Gives the keyboard back to the shell, unless the sheet or a screen has it.
pub(super) fn settle(ui: &mut Ui) {
    let keyboard = ui.preferences.keyboard;
    if keyboard == Keyboard::Script {
        return;
    }
    let Some(step) = ui.session().map(|session| session.lesson().shown()) else {
        ui.keys = KeyState::default();
        return ui.set_keyboard(Keyboard::Shell);
    };

    if keyboard == Keyboard::Shell && ui.keys.staged_step.replace(step) != Some(step) {
        show_first_view(ui, step);
    }

    stay_at_step(ui);

    let front = ui.stack.front().name();
    if panes::keeps_keyboard(&ui.context(front), front) {
        ui.set_keyboard(Keyboard::Shell);
    } else if keyboard == Keyboard::Shell {
        shell::open(ui);
    }
}

/// A step never goes by itself. A lesson that was only opened keeps its empty journal.
fn stay_at_step(ui: &mut Ui) {
    let Some(active) = ui.active.as_mut().filter(|_| !ui.attempts.is_viewing) else { return };
    let session = &mut active.session;
    let lesson = session.lesson();

    let is_story = lesson.assessment().is_none() && lesson.scenario().pages().is_none();
    let has_goal = lesson.step().is_some_and(|step| step.goal.is_some()) && !lesson.is_behind();
    let is_playing = !session.is_in_the_past() && session.learner_inputs().next().is_some();
    if is_story && has_goal && is_playing {
        session.stay_at_step();
    }
}

/// A step begins with the view that its author has named, or else with the picture if the step
/// before had another. Where the story is a view, each step begins with that.
fn show_first_view(ui: &mut Ui, step: usize) {
    let Some(session) = ui.session().filter(|it| !it.is_in_the_past()) else { return };
    let view_of = |step: usize| Staging::of(session.scenario(), step)?.view;
    let before = step.checked_sub(1).and_then(view_of);
    let tabs = views::header(ui).tabs;

    let tab = match view_of(step) {
        _ if session.lesson().assessment().is_some() => return,
        _ if tabs[0] == Tab::Story => Tab::Story,
        Some(FirstView::Cluster) => Tab::Cluster,
        Some(FirstView::Requests) => Tab::Requests,
        Some(FirstView::Messages) => Tab::Messages,
        None if before.is_some() => tabs[0],
        None => return,
    };
    if !ui.stack.has_screen_over_view() {
        views::show(ui, tab);
    }
}
