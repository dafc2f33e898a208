//! A command that is typed before the prompt is open. Its first letter acts as a key; when the next
//! ones show that it began a command, that is undone and the prompt opens.

use podlab_session::complete;

use super::App;
use crate::action::{Action, View};
use crate::event::{KeyCode, KeyEvent};
use crate::guidance::completion::OWN_WORDS;
use crate::keymap;
use crate::screen::prompt::Prompt;

/// After a longer pause, two letters are two keys.
const PAUSE_MAX_MICROS: u64 = 1_500_000;

/// The letters so far, and what the app showed before them.
pub(crate) struct EarlyCommand {
    letters: String,
    view: Option<View>,
    screens: usize,
    invocation: Option<u64>,
    pause_micros: u64,
}

impl EarlyCommand {
    pub(crate) fn expires_after(&mut self, wall_micros: u64) -> bool {
        self.pause_micros = self.pause_micros.saturating_add(wall_micros);
        self.pause_micros > PAUSE_MAX_MICROS
    }
}

/// The first words of commands that begin with `letters`.
fn first_words(letters: &str) -> Vec<String> {
    let mut words = complete(letters, letters.len(), "", &|_, _| Vec::new());
    let others = OWN_WORDS.into_iter().chain(["kubectl", "help"]);
    words.extend(others.filter(|word| word.starts_with(letters)).map(str::to_owned));
    words
}

impl App {
    /// Returns whether the key has opened the prompt.
    pub(crate) fn recognise_command(&mut self, key: &KeyEvent) -> bool {
        let early = self.early_command.take();
        let front = self.front().name();
        let (KeyCode::Char(letter @ 'a'..='z'), false) = (key.code, key.modifiers.ctrl) else {
            return false;
        };

        if let Some(mut early) = early {
            early.letters.push(letter);
            early.pause_micros = 0;
            let words = first_words(&early.letters);
            // If the first letter has opened a screen for text, the others may be meant for it:
            // only a whole word tells.
            if words.iter().any(|word| !front.takes_text() || *word == early.letters) {
                self.undo_first_letter(&early);
                self.stack.push(Box::new(Prompt::new(&early.letters)));
                return true;
            }
            self.early_command = (!words.is_empty()).then_some(early);
        }

        if keymap::has_prompt(front) {
            let view = self.view;
            let screens = self.stack.len();
            let invocation = self.last_invocation();
            self.early_command = Some(EarlyCommand {
                letters: letter.into(),
                view,
                screens,
                invocation,
                pause_micros: 0,
            });
        }
        false
    }

    fn last_invocation(&self) -> Option<u64> {
        self.active.as_ref()?.console.last_invocation()
    }

    fn undo_first_letter(&mut self, early: &EarlyCommand) {
        // `e` starts `kubectl edit`.
        if early.letters.starts_with('e') && self.last_invocation() != early.invocation {
            if self.is_command_running() {
                self.interrupt();
            } else {
                self.close_editor(None);
            }
        }

        self.stack.truncate(early.screens);
        if let Some(view) = early.view.filter(|_| early.view != self.view) {
            self.show(view);
        }
        // `g` and `k` have moved the cursor.
        if early.letters.starts_with(['g', 'k']) {
            self.dispatch(&Action::UndoMove);
        }
    }
}
