//! Taking back the learner's last action: a rewind to just before it, which can be taken back too.

use podlab_apiserver::Verb;
use podlab_cluster::Input;
use podlab_cluster::workstation::TERMINALS_MAX;
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::fs::Directory;
use podlab_scenario::own_files::is_removal;
use podlab_scenario::script::Effect;
use podlab_scenario::setback::{Harm, Setback};
use podlab_terminal::ShellState;

use super::note::Note;
use super::session::{Branch, Session};
use super::terminal::{CTRL_C, ENTER, SAVE_SCRIPT, word_for_face};
use super::written_files;

/// The exit code of a command that does not exist.
const NOT_FOUND: u8 = 127;
/// Ctrl-e and ctrl-u.
const CLEAR_LINE: [u8; 2] = [0x05, 0x15];
/// Each holds a whole session.
const REDOS_MAX: usize = 20;

/// Something that the learner has done, and that may have changed the cluster or a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The index of the journal's entry that set it off.
    pub entry: usize,
    /// Files that are written after this instant are not its doing.
    ended_at: SimTime,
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

/// How far to go back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    LastChange,
    /// To before the cause of the [`Setback`], with all that followed.
    Setback,
}

/// The sessions that were left by [`undo`], the latest last.
#[derive(Default)]
pub struct Redos(Vec<Redo>);

struct Redo {
    left: Session,
    /// The branch that has taken its place, with the length of its journal and its files then.
    branch: Branch,
    entries: usize,
    files: Directory,
}

impl Redos {
    /// Only until the next change, which a redo would discard.
    #[must_use]
    pub fn is_possible(&self, session: &Session) -> bool {
        self.0.last().is_some_and(|redo| {
            redo.branch == session.branch
                && last_change(session, session.present()).is_none_or(|it| it.entry < redo.entries)
        })
    }

    /// Takes back the last [`undo`], and returns whether that was possible.
    pub fn redo(&mut self, session: &mut Session) -> bool {
        let is_possible = self.is_possible(session);
        let Some(Redo { mut left, files, .. }) = self.0.pop_if(|_| is_possible) else {
            return false;
        };

        session.advance(session.present());
        left.branch = Branch::default();
        left.past = None;
        left.pace = session.pace;
        left.author = session.author;
        left.set_texts(session.scenario.clone());
        left.cancel_all_requests();
        written_files::carry_over(&mut left, session, &files);

        if let Some(next) = self.0.last_mut() {
            next.branch = left.branch.clone();
        }
        *session = left;
        true
    }

    fn push(&mut self, left: Session, session: &Session) {
        if !self.is_possible(&left) {
            self.0.clear();
        } else if self.0.len() == REDOS_MAX {
            self.0.remove(0);
        }

        let files = written_files::root(session).clone();
        let (branch, entries) = (session.branch.clone(), session.journal.len());
        self.0.push(Redo { left, branch, entries, files });
    }
}

/// What a bare `undo` means. `None` if changes have followed a setback, so that it may mean either.
#[must_use]
pub fn evident_reach(session: &Session) -> Option<Reach> {
    let Some(setback) = Setback::of(&session.lesson) else { return Some(Reach::LastChange) };
    let last = last_change(session, session.present());

    let is_evident = match setback.harm {
        Harm::TimeUp(began_at) => last.is_none_or(|it| it.ended_at <= began_at),
        _ => last == last_change(session, latest_cause(session, &setback)),
    };
    is_evident.then_some(Reach::Setback)
}

/// Whether the last change is a failure or a repair that the teacher has sent.
#[must_use]
pub fn is_last_change_teachers(session: &Session) -> bool {
    let before = last_change(session, session.present()).and_then(|last| last.entry.checked_sub(1));
    before.is_some_and(|entry| {
        Note::of(&session.journal.entries()[entry].input) == Some(Note::TeachersFault)
    })
}

/// Goes back, and keeps the files written and the hints taken since. `None` if there is nothing to go back
/// to, and in an assessment.
pub fn undo(session: &mut Session, reach: Reach, redos: &mut Redos) -> Option<Undone> {
    if session.lesson.assessment().is_some() {
        return None;
    }

    // A file that has just been given is written first.
    session.advance(session.present());
    let left = session.clone();
    let change = match reach {
        Reach::LastChange => Some(last_change(session, session.present())?),
        Reach::Setback => {
            let setback = Setback::of(&session.lesson)?;
            if let Harm::TimeUp(began_at) = setback.harm {
                session.rewind(began_at);
                None
            } else {
                let cause = last_change(session, latest_cause(session, &setback));
                if cause.is_none() {
                    session.rewind(session.arrived_at());
                }
                cause
            }
        }
    };

    let earlier = match &change {
        Some(change) => files_after(session, change),
        None => written_files::root(session).clone(),
    };
    let undone = change.map_or(Undone::Waiting, |change| take_back(session, change));
    clear_prompts(session);
    written_files::carry_over(session, &left, &earlier);
    super::help::carry_over(session, &left);
    redos.push(left, session);
    Some(undone)
}

/// The workstation's files as a change has left them. Paused time gives later files its instant too.
fn files_after(session: &Session, change: &Change) -> Directory {
    let mut later = session.journal.entries().iter().enumerate().skip(change.entry);
    let outside = later.find(|(_, entry)| {
        entry.at >= change.ended_at && matches!(entry.input, Input::WriteFile { .. })
    });

    let mut then = session.clone();
    then.rewind_to(change.ended_at, outside.map_or(session.journal.len(), |(index, _)| index));
    written_files::root(&then).clone()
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
    let Some(Typed { terminal, line }) = change.typed else {
        // A word such as `repair` has caused it, and would do so again.
        if let Some(called_at) = word_for_face(session).map(|call| call.at) {
            take_back_line(session, called_at);
        }
        return Undone::OtherAction;
    };

    // The line stands at the prompt again, as it did before enter.
    clear_line(session, terminal);
    Undone::Command(line)
}

/// Goes back to before the last enter up to this instant.
fn take_back_line(session: &mut Session, until: SimTime) {
    let mut entries = session.journal.entries().iter().enumerate();
    let enter = entries.rfind(|(_, entry)| {
        entry.at <= until
            && matches!(&entry.input, Input::Keys { bytes, .. } if bytes.contains(&ENTER))
    });
    if let Some((index, at)) = enter.map(|(index, entry)| (index, entry.at)) {
        session.rewind_to(at, index);
    }
}

/// A rewind brings back what was half typed then, and the next command would be appended to it.
fn clear_prompts(session: &mut Session) {
    for terminal in 0..TERMINALS_MAX {
        if session.screen(terminal).is_some_and(|it| it.is_at_prompt() && !it.is_free()) {
            clear_line(session, terminal);
        }
    }
}

fn clear_line(session: &mut Session, terminal: u8) {
    let state = session.screen(terminal).map(|it| it.shell_state());
    let keys: &[u8] = if state == Some(ShellState::Continuation) { &[CTRL_C] } else { &CLEAR_LINE };
    session.type_keys(terminal, keys.to_vec());
    session.run_for(SimDuration::from_millis(50));
}

/// The last one that began no later than `until`.
#[must_use]
pub(crate) fn last_change(session: &Session, until: SimTime) -> Option<Change> {
    let mut entries = session.journal.entries().iter().enumerate();
    let other = entries.rfind(|(index, entry)| {
        entry.at <= until && is_change(&entry.input) && !session.timeline_entries.contains(index)
    });

    let typed = (0..TERMINALS_MAX).filter_map(|terminal| last_typed(session, terminal, until));
    let other = other.map(|(entry, it)| Change { entry, ended_at: it.at, typed: None });
    typed.chain(other).max_by_key(|it| it.entry)
}

fn is_change(input: &Input) -> bool {
    match input {
        Input::Fault(_) => true,
        // Saving belongs to the command that has opened the editor, and no rewind brings a file
        // back to the learner's computer.
        Input::Script(script) => script.text != SAVE_SCRIPT && !is_removal(script),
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
    let change =
        |entry, ended_at, line| Change { entry, ended_at, typed: Some(Typed { terminal, line }) };

    for command in screen.commands().iter().rev().filter(|it| it.started_at <= until) {
        // In the shell of a node or a container, each line is an action.
        for (began_at, line) in screen.replies(command).into_iter().rev() {
            if changes(&line)
                && let Some((entry, enter)) = enters.clone().find(|(_, it)| it.at >= began_at)
            {
                return Some(change(entry, enter.at, line));
            }
        }

        let is_typo = command.ending.is_some_and(|ending| ending.status == Some(NOT_FOUND));
        if !is_typo && Effect::of_typed(&command.line, &session.cluster) == Effect::Change {
            let (entry, _) = enters.clone().rfind(|(_, it)| it.at <= command.started_at)?;
            let ended_at = command.ending.map_or(session.present(), |ending| ending.at);
            return Some(change(entry, ended_at, command.line.to_string()));
        }
    }
    None
}
