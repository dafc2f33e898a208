//! Answers the words that are typed in the shell, such as `repair` and `why`.
//!
//! A reply is an input like a key, so a replay needs no app.

use podlab_engine::SimDuration;
use podlab_explain::diagnosis::Subject;
use podlab_scenario::glossary::{Lookup, LookupError};
use podlab_scenario::words::{USAGE_ERROR, Word, parse_duration};
use podlab_session::workstation::{self, WordCall};

use super::{computer, execute, navigation, time, why};
use crate::class::{ClassLink, shared_screen};
use crate::command::{Command, entries};
use crate::context::Medium;
use crate::guidance::{availability, selection};
use crate::model::App;
use crate::pane::reference;
use crate::plain::block::{Block, from_markdown};
use crate::plain::story;
use crate::screen_name::Focus;
use crate::state::active_session::ActiveSession;
use crate::state::terminals::Terminals;
use crate::state::time_command::TimeCommand;
use crate::symbols::Meaning;
use crate::why::{Answer, Intended, Reader, Situation};

/// How many calls are answered at once. While time is paused, each reply may lead to the next call.
const CALLS_MAX: usize = 100;

/// A word that has failed: its exit code, and what it prints.
struct Failed {
    code: i32,
    text: String,
}

impl From<String> for Failed {
    fn from(text: String) -> Self {
        Self { code: 1, text }
    }
}

/// Answers the calls that wait for the app.
pub(super) fn answer_all(app: &mut App) {
    for _ in 0..CALLS_MAX {
        let call = next_call(app);
        computer::forget_other_calls(app, call.as_ref());
        let Some(call) = call else { return };

        match call.word {
            Word::Download | Word::DownloadAgain | Word::Save => {
                let Some(inputs) = computer::answer(app, &call) else { return };
                let session = app.session_mut().expect("it has the call");
                inputs.into_iter().for_each(|input| session.reply_to_word(input));
            }
            Word::Why => answer_why(app, &call),
            Word::Docs => answer_docs(app, &call),
            Word::Rewind => rewind(app, &call),
            Word::Story | Word::Look | Word::Keys => reply(app, &call, print(app, call.word)),
            _ => run(app, &call),
        }

        // The prompt has to come back although time stands still.
        let is_paused = |active: &&mut ActiveSession| {
            active.session.pace().is_paused() && !active.session.is_in_the_past()
        };
        if let Some(active) = app.active.as_mut().filter(is_paused) {
            active.session.run_until_answered(active.tab());
        }
    }
}

fn next_call(app: &App) -> Option<WordCall> {
    // Whoever only looks, at the past or at somebody else's session, must not change it.
    let is_watching = app.is_viewing() && !app.is_running() && !app.known.has_typed;
    let session = app.session().filter(|session| !is_watching && !session.is_in_the_past())?;
    podlab_session::word_for_face(session).cloned()
}

fn reply(app: &mut App, call: &WordCall, output: Result<Vec<Block>, Failed>) {
    let (code, text) = match output {
        Ok(blocks) => (0, blocks.iter().map(Block::to_string).collect()),
        Err(Failed { code, text }) => (code, format!("{}\n", text.trim_end())),
    };
    app.session_mut().expect("it has the call").reply_to_word(call.reply(code, text));
}

fn allow(app: &App, command: &Command) -> Result<(), Failed> {
    availability::refusal(&app.context(), command)
        .map_or(Ok(()), |id| Err(app.locale.text(id).into()))
}

/// Carries out the command that the table has for a word.
fn run(app: &mut App, call: &WordCall) {
    let arguments =
        call.arguments.iter().skip(usize::from(call.word == Word::App)).map(String::as_str);
    let words = Vec::from_iter([call.name()].into_iter().chain(arguments));
    let usage = || {
        entries::usage(call.name()).unwrap_or_else(|| format!("{}: command not found", call.name()))
    };

    let command = match entries::parse(&words) {
        _ if matches!(words[1..], ["--help" | "-h"]) => {
            return reply(app, call, Ok(vec![Block::Output(usage())]));
        }
        // Only the learner's own lines control the app and reach their computer.
        Some(_) if call.word == Word::App && call.script.is_some() => {
            let text = format!("podlab: `{}` works only at the prompt", call.name());
            return reply(app, call, Err(text.into()));
        }
        Some(command) => command,
        None => return reply(app, call, Err(Failed { code: USAGE_ERROR, text: usage() })),
    };

    // These tell whether they have worked, so that `repair && again` stops if not. Any other may
    // leave the session or its present, and its call would then be answered again on return.
    let is_awaited = command.changes_cluster()
        || matches!(
            command,
            Command::SaveWork
                | Command::SaveRun
                | Command::SaveReport
                | Command::Undo(_)
                | Command::Redo
        );
    if is_awaited {
        let opened = app.sessions_opened;
        let outcome = execute::carry_out(app, command);
        let is_open = app.session().is_some_and(|session| {
            workstation::word_calls(session.cluster())
                .any(|open| open.number == call.number && open.at == call.at)
        });
        if is_open && app.sessions_opened == opened {
            reply(app, call, outcome.map(|()| Vec::new()).map_err(Failed::from));
        }
        return;
    }

    let allowed = allow(app, &command);
    let is_allowed = allowed.is_ok();
    reply(app, call, allowed.map(|()| Vec::new()));
    if is_allowed && let Err(text) = execute::execute(app, command) {
        app.notifier.show(text, Meaning::Warning);
    }
}

fn print(app: &App, word: Word) -> Result<Vec<Block>, Failed> {
    let seat = app.class.as_ref().and_then(ClassLink::seat);
    match (word, seat) {
        (Word::Story, _) => {
            let context = app.context_for(Medium::Lines);
            let lesson = app.session().expect("it has the call").lesson();
            let of_timeline = lesson.is_timed().then(|| story::told_parts(&context, lesson));
            let parts =
                story::parts(&context, lesson).into_iter().chain(of_timeline.into_iter().flatten());
            let told = parts.flat_map(|part| story::blocks(part, lesson, &context));
            let unmet = story::open_steps(lesson)
                .flat_map(|step| story::unmet_blocks(&context, lesson, step));
            Ok(told.chain(unmet).collect())
        }
        (Word::Look, Some(seat)) => {
            Ok(Vec::from_iter(seat.shared_screen().map(shared_screen::plain_text).map(Block::Code)))
        }
        (Word::Look, None) => Err("podlab: `look` is for a seat in a class".to_owned().into()),
        _ => Err("podlab: `keys` has to be a line of its own in the plain mode".to_owned().into()),
    }
}

fn rewind(app: &mut App, call: &WordCall) {
    let span = allow(app, &Command::Time(TimeCommand::Rewind)).and_then(|()| {
        parse_duration(&call.arguments[0])
            .map_err(|error| Failed { code: USAGE_ERROR, text: format!("rewind: {error}") })
    });
    let span: SimDuration = match span {
        Ok(span) => span,
        Err(failed) => return reply(app, call, Err(failed)),
    };
    reply(app, call, Ok(Vec::new()));

    // Back to before the command was entered at least, or it would run again.
    let session = app.session_mut().expect("it has the call");
    let host = session.lesson().visited_host();
    let called_at = host.map_or(call.at, |host| host.exam_time(call.at));
    let entered = session.learner_actions().filter(|at| *at < called_at).last();
    let at = session.present().saturating_sub(span);
    // As after a rewind by keys, the user decides when time goes on.
    session.pace_mut().pause();
    session.look_at(entered.map_or(at, |entered| entered.min(at)));
    time::change(app, &TimeCommand::Rewind);
}

fn answer_why(app: &mut App, call: &WordCall) {
    if let Err(failed) = allow(app, &Command::Why) {
        return reply(app, call, Err(failed));
    }

    // A wrong question gets its message from the usual answer.
    let situation = Situation::of(&app.context()).filter(|_| is_for_pane(app, call.name()));
    let meant = |situation: Situation<'_>| {
        situation.subject(&call.arguments).or_else(|| selected_subject(app, call))
    };
    let Some(subject) = situation.and_then(meant) else {
        app.known.has_asked_why |= why::is_for_help(app, &call.arguments);
        let answer = why::answer(app, &call.arguments);
        let answer =
            answer.map_err(|offers| String::from_iter(offers.iter().map(Block::to_string)).into());
        return reply(app, call, answer);
    };

    if let Some(warning) = why::take_warning(app, &subject) {
        return reply(app, call, Err(warning.into()));
    }
    reply(app, call, Ok(summary(app, subject.clone())));
    why::open(app, subject);
}

/// With nothing wrong yet, a bare `why` is about the selection, as its key is.
fn selected_subject(app: &App, call: &WordCall) -> Option<Subject> {
    let chosen = selection::chosen(&app.context()).filter(|_| call.arguments.is_empty())?;
    selection::key_of(&chosen).map(Subject::from)
}

fn summary(app: &App, subject: Subject) -> Vec<Block> {
    let context = app.context();
    let reader = Reader::of(&context).expect("it has the call");
    let mut answer = Answer::new(reader.cluster, subject);
    Intended::of_context(&context).judge(reader.cluster, &mut answer);
    answer.summary(&reader).into_iter().map(Block::Text).collect()
}

fn answer_docs(app: &mut App, call: &WordCall) {
    let locale = &app.locale;
    let lesson = app.session().expect("it has the call").lesson();
    let is_for_pane = is_for_pane(app, call.name());
    let mut opened = None;

    let output = match Lookup::parse(&call.arguments, app.lesson_list.course().glossary()) {
        Err(error) => {
            let code = if matches!(error, LookupError::Usage) { USAGE_ERROR } else { 1 };
            Err(Failed { code, text: reference::refusal(&error, locale) })
        }
        Ok(Lookup::Example(entry)) => Ok(Vec::from_iter(entry.example().map(Block::Code))),
        Ok(lookup) if is_for_pane => {
            opened = Some(if let Lookup::Entry(entry) = lookup {
                Some(entry.name.as_str())
            } else {
                None
            });
            Ok(vec![Block::Text(locale.text("docs-opened"))])
        }
        Ok(Lookup::Index) => Ok(from_markdown(&reference::index(lesson, &app.lesson_list, locale))),
        Ok(Lookup::Entry(entry)) => {
            let title = Block::Text(entry.title.get(locale.language()).to_owned());
            Ok([vec![title], from_markdown(&reference::entry(entry, &app.lesson_list, locale))]
                .concat())
        }
    };

    reply(app, call, output);
    if let Some(name) = opened {
        navigation::open_reference(app, name);
    }
}

/// Whether the answer to a word goes into the story's pane: it is the last command of the line that
/// was typed, and its output is not for a pipe, a file or a script.
fn is_for_pane(app: &App, word: &str) -> bool {
    let active = app.active.as_ref().filter(|_| app.workspace.focus() == Focus::Shell);
    let command = active.and_then(|active| active.terminal()?.running());
    let Some(command) = command else { return false };

    let line = command.line.replace("&&", ";").replace("||", ";");
    let (earlier, last) = line.rsplit_once(';').unwrap_or(("", &line));
    // A call does not say which part of the line made it, so the word may stand there only once.
    let is_last = last.trim_start().starts_with(word) && !earlier.contains(word);
    is_last && !last.contains(['|', '>', '&']) && !earlier.contains(['(', '`'])
}
