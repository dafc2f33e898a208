//! What follows `?` may be typed as it is printed, with its space, or may turn out to be a word.
//!
//! A key acts at once. If the next ones show that it was only the space of `? h`, or the first letter
//! of `?ls`, it is taken back.

use podlab_app::action::Action;
use podlab_app::guidance::suggestion;
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::keymap;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;

use super::early_command::{Candidate, first_words};
use super::held_hint;
use super::keyboard::{await_echo, on_sheet, press, sheet_action};
use super::ui::Ui;

/// After so long, a space was the key that pauses.
const SPACE_MICROS: u64 = 3_000_000;
/// After so long, a letter was a key, and the next one begins a command.
const LETTER_MICROS: u64 = 700_000;
/// The first words of lines that are neither programs nor offered by the completion.
const OTHER_WORDS: [&str; 13] = [
    "k", "q", "cd", "for", "while", "if", "exit", "break", "again", "repair", "protect", "report",
    "edit",
];

#[derive(Default)]
pub(super) struct LiteralKeys {
    last: Option<Last>,
    micros_left: Option<u64>,
}

enum Last {
    Mark,
    /// In the past it has not acted yet, since a pause would return to the present.
    Space {
        was_paused: bool,
        has_acted: bool,
    },
    Letters(Candidate),
}

impl LiteralKeys {
    pub(super) const AFTER_MARK: Self = Self { last: Some(Last::Mark), micros_left: None };

    pub(super) fn needs_ticks(&self) -> bool {
        self.micros_left.is_some()
    }
}

pub(super) fn tick(ui: &mut Ui, wall_micros: u64) {
    let Some(left) = &mut ui.keys.literal.micros_left else { return };
    *left = left.saturating_sub(wall_micros);
    if *left == 0
        && let Some(Last::Space { has_acted: false, .. }) =
            std::mem::take(&mut ui.keys.literal).last
    {
        press(ui, &Action::TogglePause);
        ui.is_dirty = true;
    }
}

/// Returns whether it has dealt with the key.
pub(super) fn take_key(ui: &mut Ui, key: &KeyEvent) -> bool {
    let last = std::mem::take(&mut ui.keys.literal).last;
    let Some(session) = ui.session() else { return false };
    let (is_paused, is_present) = (session.pace().is_paused(), !session.is_in_the_past());
    let is_on_sheet = ui.preferences.keyboard == Keyboard::Sheet;
    let is_letter = matches!(key.code, KeyCode::Char('a'..='z'));

    match last {
        Some(Last::Mark) if is_key_of_sheet(ui, key) => {
            ui.stack.remove(ScreenName::Help);
            if key.code != KeyCode::Char(' ') {
                act(ui, key);
                return true;
            }
            if is_present {
                on_sheet(ui, key);
            }
            let last = Some(Last::Space { was_paused: is_paused, has_acted: is_present });
            ui.keys.literal = LiteralKeys { last, micros_left: Some(SPACE_MICROS) };
            true
        }
        Some(Last::Space { was_paused, .. }) if is_key_of_sheet(ui, key) => {
            if is_paused != was_paused {
                ui.in_session(|active| active.session.pace_mut().toggle());
            }
            act(ui, key);
            true
        }
        Some(Last::Letters(word)) => {
            follow_word(ui, word, key);
            false
        }
        // A key such as `+` has left the sheet open, and a command may follow it.
        None if is_on_sheet && is_letter && is_key_of_sheet(ui, key) => {
            act(ui, key);
            true
        }
        _ => false,
    }
}

/// In a view `?` has opened the help, which keeps the keys that close it.
fn is_key_of_sheet(ui: &Ui, key: &KeyEvent) -> bool {
    let mut names = ui.stack.screens().iter().map(|screen| screen.name());
    let Some(below) = names.rfind(|name| *name != ScreenName::Help) else { return false };
    let is_in_help = ui.stack.front().name() == ScreenName::Help;
    let closes = match key.code {
        KeyCode::Esc | KeyCode::Char('?') | KeyCode::Function(1) => true,
        KeyCode::Enter | KeyCode::Char('q') => is_in_help,
        _ => key.modifiers.alt || key.modifiers.ctrl && key.code != KeyCode::Char('d'),
    };
    let has_keys = ui.preferences.keyboard == Keyboard::Sheet || keymap::has_prompt(below);
    has_keys && !closes && sheet_action(ui, below, key).is_some()
}

fn act(ui: &mut Ui, key: &KeyEvent) {
    let word = if let KeyCode::Char(letter @ 'a'..='z') = key.code {
        Some(Candidate::new(ui, letter))
    } else {
        None
    };
    if sheet_action(ui, ui.stack.front().name(), key) == Some(Action::Hint) {
        held_hint::hold(ui);
    } else {
        on_sheet(ui, key);
    }
    if let Some(word) = word {
        ui.keys.literal =
            LiteralKeys { last: Some(Last::Letters(word)), micros_left: Some(LETTER_MICROS) };
    }
}

/// At its end, the shell gets the whole word, unless the rest of it is a command too.
fn follow_word(ui: &mut Ui, mut word: Candidate, key: &KeyEvent) {
    match key.code {
        _ if key.modifiers.ctrl || key.modifiers.alt => {}
        // A digit right after the key is the number of a section, as in `? w 2`.
        KeyCode::Char('0'..='9') if word.letters.len() == 1 => {}
        KeyCode::Char(letter @ ('a'..='z' | '0'..='9')) => {
            word.letters.push(letter);
            ui.keys.literal.last = Some(Last::Letters(word));
        }
        KeyCode::Char(' ') | KeyCode::Enter
            if word.letters.len() > 1 && !is_command(ui, &word.letters[1..]) =>
        {
            await_echo(ui);
            let typed = suggestion::typed(&ui.context(ScreenName::Prompt));
            let has_rest =
                typed.is_some_and(|line| !line.is_empty() && word.letters.ends_with(&line));
            if has_rest || is_command(ui, &word.letters) {
                word.undo_first_letter(ui);
                ui.set_keyboard(Keyboard::Shell);
                word.type_letters(ui);
            }
        }
        _ => {}
    }
}

fn is_command(ui: &Ui, word: &str) -> bool {
    let is_in = |folder| {
        ui.session()
            .is_some_and(|it| it.cluster().workstation().has_file(&format!("{folder}/{word}")))
    };
    OTHER_WORDS.contains(&word)
        || first_words(word).iter().any(|it| it == word)
        || ["/bin", "/usr/bin", "/usr/local/bin"].into_iter().any(is_in)
}
