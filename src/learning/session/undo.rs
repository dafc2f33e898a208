//! Taking back the learner's last action: a rewind to just before it.

use podlab_apiserver::Verb;
use podlab_cluster::Input;
use podlab_cluster::workstation::TERMINALS_MAX;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::script::Effect;
use podlab_scenario::setback::{Harm, Setback};
use podlab_terminal::ShellState;

use super::note::Note;
use super::session::Session;
use super::terminal::{CTRL_C, ENTER, SAVE_SCRIPT};

/// The exit code of a command that does not exist.
const NOT_FOUND: u8 = 127;
/// Ctrl-e and ctrl-u.
const CLEAR_LINE: [u8; 2] = [0x05, 0x15];

/// Something that the learner has done, and that may have changed the cluster or a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The index of the journal's entry that set it off.
    pub entry: usize,
    /// `None` for what was not typed, such as a fault from the list.
    typed: Option<Typed>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Typed {
    terminal: u8,
    line: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Undone {
    Command(String),
    OtherAction,
    /// No action has lost the goal, so its time begins again.
    Waiting,
}

/// Takes back the last change. After a [`Setback`] that is the last one before it, with all that
/// followed. `None` if there is none, and in an assessment.
pub fn undo(session: &mut Session) -> Option<Undone> {
    if session.lesson.assessment().is_some() {
        return None;
    }

    let setback = Setback::of(&session.lesson);
    let change = last_change(
        session,
        setback.as_ref().map_or(session.present(), |it| latest_cause(session, it)),
    );
    match (setback.map(|it| it.harm), change) {
        (Some(Harm::TimeUp(began_at)), _) => session.rewind(began_at),
        (_, Some(change)) => return Some(take_back(session, change)),
        (Some(_), None) => session.rewind(session.arrived_at()),
        (None, None) => return None,
    }
    Some(Undone::Waiting)
}

/// The last instant at which an input can have caused it. A regular evaluation comes before the
/// inputs of its instant, and one while time is paused after them.
fn latest_cause(session: &Session, setback: &Setback) -> SimTime {
    let mut inputs = session.journal.entries().iter().filter(|entry| entry.at == setback.at);
    let was_paused = inputs.any(|entry| Note::of(&entry.input) == Some(Note::Evaluate));
    if was_paused { setback.at } else { setback.at.saturating_sub(SimDuration::from_micros(1)) }
}

fn take_back(session: &mut Session, change: Change) -> Undone {
    session.rewind_to(session.journal.entries()[change.entry].at, change.entry);
    let Some(Typed { terminal, line }) = change.typed else { return Undone::OtherAction };

    // The line stands at the prompt again, as it did before enter.
    let state = session.screen(terminal).map(|it| it.shell_state());
    let keys: &[u8] = if state == Some(ShellState::Continuation) { &[CTRL_C] } else { &CLEAR_LINE };
    session.type_keys(terminal, keys.to_vec());
    session.run_for(SimDuration::from_millis(50));
    Undone::Command(line)
}

/// The last one that began no later than `until`.
#[must_use]
pub fn last_change(session: &Session, until: SimTime) -> Option<Change> {
    let mut entries = session.journal.entries().iter().enumerate();
    let other = entries.rfind(|(index, entry)| {
        entry.at <= until && is_change(&entry.input) && !session.timeline_entries.contains(index)
    });

    let typed = (0..TERMINALS_MAX).filter_map(|terminal| last_typed(session, terminal, until));
    typed.chain(other.map(|(entry, _)| Change { entry, typed: None })).max_by_key(|it| it.entry)
}

fn is_change(input: &Input) -> bool {
    match input {
        Input::Fault(_) => true,
        // Saving belongs to the command that has opened the editor.
        Input::Script(script) => script.text != SAVE_SCRIPT,
        Input::Kubectl { line, .. } | Input::AtTerminal { line, .. } => changes(line),
        Input::Api { request, .. } => !matches!(request.verb, Verb::Get | Verb::List | Verb::Watch),
        _ => false,
    }
}

fn changes(line: &str) -> bool {
    Effect::of(line) == Effect::Change
}

fn last_typed(session: &Session, terminal: u8, until: SimTime) -> Option<Change> {
    let screen = session.cluster.workstation().terminal(terminal)?.screen();
    let enters = session.journal.entries().iter().enumerate().filter(|(_, entry)| {
        let Input::Keys { terminal: typed_at, bytes } = &entry.input else { return false };
        *typed_at == terminal && bytes.contains(&ENTER) && entry.at <= until
    });
    let change = |entry, line| Change { entry, typed: Some(Typed { terminal, line }) };

    for command in screen.commands().iter().rev().filter(|it| it.started_at <= until) {
        // In the shell of a node or a container, each line is an action.
        for (began_at, line) in screen.replies(command).into_iter().rev() {
            if changes(&line)
                && let Some((entry, _)) = enters.clone().find(|(_, it)| it.at >= began_at)
            {
                return Some(change(entry, line));
            }
        }

        let is_typo = command.ending.is_some_and(|ending| ending.status == Some(NOT_FOUND));
        if !is_typo && changes(&command.line) {
            let (entry, _) = enters.clone().rfind(|(_, it)| it.at <= command.started_at)?;
            return Some(change(entry, command.line.to_string()));
        }
    }
    None
}
