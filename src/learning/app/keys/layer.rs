//! Who gets a key: an overlay if one is open, and otherwise the shell or the cluster, whichever has
//! the focus. This depends only on the state, and never on time or on later keys.

use podlab_scenario::assessment::AssessmentKind;
use podlab_terminal::{ShellState, Terminal};

use crate::command::chord::Chord;
use crate::command::table::{Entry, Scope};
use crate::command::{Command, entries};
use crate::context::Context;
use crate::guidance::{selection, suggestion};
use crate::key::{KeyCode, KeyEvent, half_width};
use crate::screen_name::ScreenName;
use crate::secrets;
use crate::state::terminals::Terminals;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// After `?`. Over a dialog and at home, it only lists the keys of those.
    Sheet {
        has_session_keys: bool,
    },
    /// A program that reads the keyboard, such as vim, or a continuation line.
    Program,
    Shell {
        is_empty: bool,
        is_running: bool,
    },
    Screen {
        name: ScreenName,
        is_in_workspace: bool,
        can_act: bool,
        is_at_question: bool,
    },
}

impl Layer {
    #[must_use]
    pub fn of(context: &Context<'_>) -> Self {
        match context.front {
            ScreenName::Sheet => {
                let has_session_keys =
                    context.active.is_some() && !context.sight.below_sheet.is_overlay();
                Self::Sheet { has_session_keys }
            }
            _ => Self::below_sheet(context),
        }
    }

    /// What has the keys once the key sheet is closed.
    #[must_use]
    pub fn below_sheet(context: &Context<'_>) -> Self {
        let name = context.sight.below_sheet;
        if name == ScreenName::Prompt {
            return Self::of_shell(context);
        }

        let is_at_question = name == ScreenName::Tasks
            && context.active.is_some_and(|active| {
                let lesson = active.session.lesson();
                !lesson.is_finished() && lesson.exam_question(active.task).is_some()
            });
        // A timeline selects the object of its question, which an answer must not break.
        let is_predicting = name.has_selection()
            && context.session().is_some_and(|session| {
                session.lesson().is_timed() && session.lesson().shown_question().is_some()
            });
        Self::Screen {
            name,
            is_in_workspace: context.active.is_some() && !name.is_overlay(),
            can_act: name.has_selection()
                && !is_predicting
                && context.active.is_some_and(selection::can_act),
            is_at_question: is_at_question || is_predicting,
        }
    }

    fn of_shell(context: &Context<'_>) -> Self {
        let terminal = context.active.and_then(Terminals::terminal);
        // A line of the past is not the one that would get the key.
        if context.session().is_some_and(|session| session.is_in_the_past()) {
            return Self::Shell { is_empty: true, is_running: false };
        }
        if terminal.is_some_and(|terminal| {
            terminal.is_full_screen() || terminal.shell_state() == ShellState::Continuation
        }) {
            return Self::Program;
        }

        let is_running = |terminal: &Terminal| {
            terminal.running().is_some() && !terminal.is_at_prompt_of_program()
        };
        Self::Shell {
            is_empty: suggestion::line_for_app(context).is_some_and(|line| line.is_empty()),
            is_running: terminal.is_some_and(is_running),
        }
    }

    #[must_use]
    pub fn holds(self, scope: Scope) -> bool {
        match (self, scope) {
            (_, Scope::Everywhere)
            | (Self::Program | Self::Shell { .. }, Scope::Terminal)
            | (Self::Shell { .. }, Scope::Line) => true,
            (Self::Sheet { has_session_keys }, Scope::Sheet) => has_session_keys,
            (Self::Shell { is_empty, .. }, Scope::EmptyLine | Scope::Idle) => is_empty,
            (Self::Shell { is_empty, is_running }, Scope::Free) => is_empty && !is_running,
            (Self::Screen { name, is_in_workspace, can_act, is_at_question }, _) => match scope {
                Scope::On(screens) => screens.contains(&name),
                Scope::Question => is_at_question,
                Scope::Selection => can_act,
                Scope::Pager => name.is_pager(),
                Scope::View => is_in_workspace && !name.is_pager(),
                Scope::Lists => !matches!(name, ScreenName::Message | ScreenName::Editor),
                Scope::Free | Scope::Idle => is_in_workspace,
                Scope::Screens => !name.takes_text(),
                _ => false,
            },
            _ => false,
        }
    }

    /// The entry that a key stands for here.
    #[must_use]
    pub fn entry(self, chord: Chord) -> Option<&'static Entry> {
        let bound = entries::all().iter().flat_map(|entry| {
            let keys =
                entry.keys.iter().filter(move |key| key.chord == chord && self.holds(key.scope));
            keys.map(move |key| (key.scope, entry))
        });
        let (_, entry) = bound.min_by_key(|(scope, _)| *scope)?;

        // A list that is open at home or over a dialog has no session for these.
        let needs_workspace =
            matches!(entry.command, Command::Why | Command::Search(_) | Command::Focus(_));
        let is_outside = matches!(self, Self::Screen { is_in_workspace: false, .. });
        (!(needs_workspace && is_outside)).then_some(entry)
    }

    /// The first key that stands for a command here.
    #[must_use]
    pub fn key_of(self, command: &Command) -> Option<(Chord, &'static Entry)> {
        let own = entries::all().iter().filter(|entry| entry.command == *command);
        let mut chords = own.flat_map(|entry| &entry.keys).map(|key| key.chord);
        chords.find_map(|chord| {
            let entry = self.entry(chord).filter(|entry| entry.command == *command)?;
            (!chord.0.modifiers.alt).then_some((chord, entry))
        })
    }

    fn command(self, key: &KeyEvent) -> Option<Command> {
        let entry = self.entry(Chord::of(&self.as_meant(key)));
        match (self, entry.map(|entry| &entry.command)) {
            // In a field, these move the cursor in its text.
            (
                Self::Screen {
                    name: ScreenName::Filter | ScreenName::SearchMenu | ScreenName::Fault,
                    ..
                },
                Some(Command::Left | Command::Right | Command::Top | Command::Bottom),
            ) => Some(Command::Key(*key)),
            (_, Some(command)) => Some(command.clone()),
            (Self::Sheet { .. }, None) => None,
            (Self::Screen { name, is_in_workspace, .. }, None) => {
                let is_text = matches!(key.code, KeyCode::Char(_)) && !key.modifiers.ctrl;
                (name.takes_text() || is_in_workspace && is_text).then_some(Command::Key(*key))
            }
            _ => Some(Command::Key(*key)),
        }
    }

    /// A Chinese input method sends full-width signs, and a French keyboard needs shift for digits.
    fn as_meant(self, key: &KeyEvent) -> KeyEvent {
        let KeyCode::Char(sign) = key.code else { return *key };
        let sign = match (self, sign) {
            (Self::Screen { name, .. }, _) if name.takes_text() => sign,
            (Self::Screen { can_act: true, .. }, _)
                if let Some(place) = "à&é\"'".chars().position(|french| french == sign) =>
            {
                char::from(b'0' + place as u8)
            }
            (Self::Screen { can_act: true, .. }, 'ç') => '9',
            _ => half_width(sign),
        };
        KeyEvent::new(KeyCode::Char(sign), key.modifiers)
    }
}

/// What a key does now. `None` if it does nothing.
#[must_use]
pub fn command(context: &Context<'_>, key: &KeyEvent) -> Option<Command> {
    let layer = Layer::of(context);
    let Layer::Sheet { has_session_keys } = layer else { return layer.command(key) };

    match key.code {
        KeyCode::Enter if context.sight.has_moved_on_sheet => Some(Command::Enter),
        KeyCode::Esc | KeyCode::Char('?') if !has_session_keys => Some(Command::Close),
        KeyCode::Function(1) => Some(Command::Help),
        // The arrows have chosen a task and no object, so what follows is a command for it.
        KeyCode::Char('a'..='z') if has_chosen_task(context) && !key.modifiers.ctrl => {
            Some(Command::Then(vec![Command::Close, Command::Key(*key)]))
        }
        // Any other key closes the sheet, and is not lost.
        _ => layer.command(key).or_else(|| {
            let below = Layer::below_sheet(context).command(key);
            Some(Command::Then([Command::Close].into_iter().chain(below).collect()))
        }),
    }
}

fn has_chosen_task(context: &Context<'_>) -> bool {
    let is_exam =
        context.session().and_then(secrets::running_assessment) == Some(AssessmentKind::Exam);
    is_exam && context.sight.has_moved_on_sheet && context.sight.view.is_none()
}
