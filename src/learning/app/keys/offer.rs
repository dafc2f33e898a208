//! A key as it is offered: `? h hint`.

use super::layer::Layer;
use crate::command::Command;
use crate::command::table::{Entry, Scope};
use crate::context::Context;
use crate::guidance::availability;
use crate::key::KeyCode;

pub struct Key {
    pub name: String,
    /// The text id of what it does.
    pub hint: &'static str,
    /// What a click on it does.
    pub command: Option<Command>,
}

pub struct Group {
    pub title: String,
    pub keys: Vec<Key>,
}

impl Key {
    /// How a command is reached from here: by its own key, or else by way of the key sheet. `None`
    /// if it is not available.
    #[must_use]
    pub fn of(context: &Context<'_>, command: Command) -> Option<Self> {
        if !availability::is_available(context, &command) {
            return None;
        }

        let layer = Layer::of(context);
        let (name, entry) = match layer.key_of(&command) {
            Some((chord, entry)) => (name(context, chord.0.code).unwrap_or(chord.caption()), entry),
            None => {
                let (opener, _) = layer.key_of(&Command::KeySheet)?;
                let (chord, entry) = Layer::Sheet { has_session_keys: true }.key_of(&command)?;
                let key = name(context, chord.0.code).unwrap_or(chord.caption());
                (format!("{} {key}", opener.caption()), entry)
            }
        };
        Some(Self { name, hint: entry.label, command: Some(command) })
    }

    /// The key of an entry in one scope, whether that holds or not.
    pub(super) fn in_scope(entry: &Entry, scope: Scope) -> Option<Self> {
        let name = entry.key_in(scope)?.caption();
        Some(Self { name, hint: entry.label, command: Some(entry.command.clone()) })
    }

    /// A hint that is not one key, such as all four arrows.
    pub(super) fn note(name: impl Into<String>, hint: &'static str) -> Self {
        Self { name: name.into(), hint, command: None }
    }

    /// With a hint that says what it does at present.
    pub(super) fn saying(self, hint: &'static str) -> Self {
        Self { hint, ..self }
    }

    /// Whether it is shown as a warning.
    #[must_use]
    pub fn is_risky(&self) -> bool {
        matches!(self.command, Some(Command::Edit | Command::Delete | Command::HandIn))
    }
}

fn name(context: &Context<'_>, code: KeyCode) -> Option<String> {
    let arrow = match code {
        KeyCode::Right => context.symbols.pick("→", "right"),
        KeyCode::Down => context.symbols.pick("↓", "down"),
        _ => return None,
    };
    Some(arrow.to_owned())
}
