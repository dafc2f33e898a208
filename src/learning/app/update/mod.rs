//! The controller: [`App::press`] finds the command for a key, and [`App::update`] carries out a
//! command. Every front end uses these two. Each module uses only those before it in this table.
//!
//! | module | its job |
//! |---|---|
//! | [`computer`] [`course`] [`language`] [`review`] [`demonstration`] [`exam_start`] | the user's files, and what is set up around a session |
//! | [`guide`] [`why`] `lab` `actions` [`file_fix`] | go on; ask why; break and repair; correct a manifest |
//! | `hook` [`shell`] `typing` | the lines that podlab answers itself; the terminals; keys for them |
//! | [`class`] `rerun` `saving` `sessions` [`leaving`] | a class; open, save and end a session |
//! | `navigation` `calls` `objects` `pages` `experiment` [`questions`] `time` | open and close; switch a call; look at an object; ask first; move through time |
//! | `execute` | has an arm for each command |
//! | `words` `news` | answer the words of the shell; react to what has happened in the session |
//! | `class_sync` `host` [`saved_file`] `setup` `tick` | what the program around the app calls |

mod actions;
mod calls;
pub mod class;
mod class_sync;
pub mod computer;
pub mod course;
pub mod demonstration;
pub mod exam_start;
mod execute;
mod experiment;
pub mod file_fix;
pub mod guide;
mod hook;
mod host;
mod lab;
pub mod language;
pub mod leaving;
mod navigation;
mod news;
mod objects;
mod pages;
pub mod questions;
mod rerun;
pub mod review;
pub mod saved_file;
mod saving;
mod sessions;
mod setup;
pub mod shell;
mod tick;
mod time;
mod typing;
pub mod why;
mod words;

use crate::class::Role;
use crate::command::Command;
use crate::command::chord::Chord;
use crate::key::{KeyCode, KeyEvent, KeyModifiers};
use crate::keys::layer::{self, Layer};
use crate::model::App;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;

/// The error says why a command is not available.
type Outcome = Result<(), String>;

impl App {
    /// Carries out a command, or says why it is not available.
    pub fn update(&mut self, command: Command) {
        if let Err(reason) = execute::execute(self, command) {
            self.notifier.show(reason, Meaning::Warning);
        }
        self.follow_session();
    }

    /// Takes note of a key, and returns the command that it stands for.
    pub fn press(&mut self, key: &KeyEvent) -> Option<Command> {
        self.is_dirty = true;
        // During a replay, esc and any ctrl key cancel it, and all other input is dropped.
        if self.loading.is_some() {
            if key.modifiers.ctrl && key.code == KeyCode::Char('r') {
                self.start_over_instead_of_loading();
            }
            if key.code == KeyCode::Esc || key.modifiers.ctrl {
                self.cancel_loading();
            }
            return None;
        }

        let front = self.workspace.front();
        self.notifier
            .on_key(front.takes_text() && !matches!(key.code, KeyCode::Enter | KeyCode::Esc));
        if self.computer.question().is_some_and(|question| question.swallows(key)) {
            return None;
        }

        // The teacher's screen hides the app, so no key may reach that.
        if let Some(Role::Seat(seat)) = self.class.as_mut().map(|class| &mut class.role)
            && seat.shared_screen().is_some()
        {
            seat.hides_screen = key.code == KeyCode::Esc || key.modifiers.ctrl;
            return None;
        }
        if self.returns_to_list(key) {
            return Some(Command::GoHome);
        }

        if front == ScreenName::Prompt {
            self.await_echo(key);
        }
        let command = layer::command(&self.context(), key);
        // Outside a class, ctrl-o is bash's.
        match command {
            Some(Command::Class(_)) if self.class.is_none() && front == ScreenName::Prompt => {
                Some(Command::Key(*key))
            }
            command => command,
        }
    }

    /// Whether the line is empty decides about this key, so the screen must not lag behind.
    fn await_echo(&mut self, key: &KeyEvent) {
        let entry = |is_empty| Layer::Shell { is_empty, is_running: false }.entry(Chord::of(key));
        let depends_on_line =
            entry(true).is_some() && entry(false).is_none() || key.code == KeyCode::Char('？');
        let is_played = !self.attempts.is_viewing && self.is_running();
        if let Some(active) = self.active.as_mut().filter(|_| depends_on_line && is_played) {
            podlab_session::await_echo(&mut active.session);
        }
    }

    /// Whether a teacher who only watches a participant's cluster has pressed esc or `q`, with
    /// nothing else open.
    fn returns_to_list(&self, key: &KeyEvent) -> bool {
        let Some((link, session)) = self.class.as_ref().zip(self.session()) else { return false };
        matches!(key.code, KeyCode::Esc | KeyCode::Char('q'))
            && key.modifiers == KeyModifiers::NONE
            && link.teacher().is_some()
            && link.follows(session)
            && !session.is_in_the_past()
            && !self.workspace.has_screen_over_view()
            && self.workspace.sight().aside.is_none()
    }
}
