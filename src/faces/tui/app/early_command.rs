//! A command that a script types without `;` before it. Its first letter acts as a key; when the
//! next ones show that it began a command, that is undone and the shell gets the keyboard.

use podlab_app::action::{Action, View};
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::keymap;
use podlab_app::screen_name::ScreenName;
use podlab_session::{Pace, Session, complete};

use super::shell;
use super::ui::Ui;

/// After a longer pause, two letters are two keys.
const PAUSE_MAX_MICROS: u64 = 1_500_000;
const OWN_WORDS: [&str; 9] = ["ssh", "scp", "dcim", "ls", "cat", "vi", "clear", "exit", "docker"];
/// The programs of the workstation that commands often begin with, besides those of [`OWN_WORDS`].
const PROGRAMS: [&str; 15] = [
    "kubectl", "help", "helm", "vim", "nano", "curl", "echo", "export", "alias", "watch", "sudo",
    "podman", "check", "undo", "redo",
];

#[derive(Default)]
pub(super) struct EarlyCommand {
    candidate: Option<Candidate>,
}

/// The letters so far, and what the app showed before them.
pub(super) struct Candidate {
    pub(super) letters: String,
    view: View,
    screens: usize,
    /// If `k` and a space came before the letters: the pace that the space may have changed.
    pace_before_alias: Option<Pace>,
    /// The session that the letter `u` has rewound.
    before_undo: Option<Box<Session>>,
    pause_micros: u64,
}

impl EarlyCommand {
    pub(super) fn is_pending(&self) -> bool {
        self.candidate.is_some()
    }

    pub(super) fn tick(&mut self, wall_micros: u64) {
        self.candidate.take_if(|candidate| {
            candidate.pause_micros = candidate.pause_micros.saturating_add(wall_micros);
            candidate.pause_micros > PAUSE_MAX_MICROS
        });
    }

    /// Returns whether the key has opened the prompt.
    pub(super) fn take_key(&mut self, ui: &mut Ui, key: &KeyEvent) -> bool {
        let candidate = self.candidate.take();
        let front = ui.stack.front().name();
        if key.code == KeyCode::Char(' ') {
            self.candidate = candidate.filter(|it| it.letters == "k").map(|candidate| Candidate {
                letters: String::new(),
                pace_before_alias: ui.session().map(Session::pace).copied(),
                ..candidate
            });
            return false;
        }

        let (KeyCode::Char(letter @ 'a'..='z'), false) = (key.code, key.modifiers.ctrl) else {
            return false;
        };

        let pace_before_alias = candidate
            .as_ref()
            .filter(|it| it.letters.is_empty())
            .and_then(|it| it.pace_before_alias);
        if let Some(mut candidate) = candidate.filter(|it| !it.letters.is_empty()) {
            candidate.letters.push(letter);
            candidate.pause_micros = 0;
            let words = first_words(&candidate.letters);

            // If the first letter has opened a screen for text, the others may be meant for it:
            // only a whole word tells.
            if words.iter().any(|word| !front.takes_text() || *word == candidate.letters) {
                candidate.undo_first_letter(ui);
                candidate.type_letters(ui);
                return true;
            }
            self.candidate = (!words.is_empty()).then_some(candidate);
        }

        if keymap::has_prompt(front) {
            self.candidate = Some(Candidate { pace_before_alias, ..Candidate::new(ui, letter) });
        }
        false
    }
}

impl Candidate {
    /// To be called before the letter acts.
    pub(super) fn new(ui: &Ui, letter: char) -> Self {
        Self {
            letters: letter.into(),
            view: ui.stack.view(),
            screens: ui.stack.screens().len(),
            pace_before_alias: None,
            before_undo: ui.session().filter(|_| letter == 'u').cloned().map(Box::new),
            pause_micros: 0,
        }
    }

    pub(super) fn undo_first_letter(&self, ui: &mut Ui) {
        if let Some(session) = &self.before_undo {
            ui.in_session(|active| active.replace(Session::clone(session)));
        }
        // `e` has started `kubectl edit`, and `s` has begun a line.
        if ui.stack.front().name() == ScreenName::Prompt {
            shell::take_back(ui);
        }

        ui.stack.truncate(self.screens);
        if self.view != ui.stack.view() {
            ui.show(self.view);
        }
        // `g` and `k` have moved the cursor.
        if self.letters.starts_with(['g', 'k']) {
            ui.dispatch(&Action::UndoMove);
        }
    }

    pub(super) fn type_letters(&self, ui: &mut Ui) {
        let mut text = self.letters.clone();
        if let (Some(pace), Some(session)) = (self.pace_before_alias, ui.session_mut()) {
            *session.pace_mut() = pace;
            text.insert_str(0, "k ");
        }

        if shell::open_for_typing(ui) {
            shell::type_keys(ui, text.into_bytes());
        }
    }
}

/// The first words of commands that begin with `letters`.
pub(super) fn first_words(letters: &str) -> Vec<String> {
    let mut words = complete(letters, letters.len(), "", &|_, _| Vec::new());
    let others = OWN_WORDS.into_iter().chain(PROGRAMS);
    words.extend(others.filter(|word| word.starts_with(letters)).map(str::to_owned));
    words
}
