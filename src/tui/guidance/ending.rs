//! The end of a lesson: what the learner did to the cluster, and the lesson that comes next.

use std::sync::Arc;

use podlab_engine::{SimTime, Sort};
use podlab_scenario::words::Word;
use podlab_session::Input;
use podlab_session::teacher::Author;

use super::story_commands;
use crate::action::ClassCommand;
use crate::locale::minutes_and_seconds;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::wording::fault_effect;

/// Of more deeds, only the last are listed.
const DEEDS_MAX: usize = 8;
/// The programs that only look, beside the read-only commands of kubectl.
const LOOKING: [&str; 11] =
    ["ls", "cd", "pwd", "clear", "history", "less", "man", "help", "watch", "explain", "exit"];

/// A command or a fault that has changed something.
pub(crate) struct Deed {
    /// Minutes and seconds since the learner's arrival.
    pub(crate) clock: String,
    pub(crate) text: String,
}

/// Oldest first, up to the moment at which the lesson was solved.
pub(crate) fn deeds(context: &ScreenContext<'_>) -> Vec<Deed> {
    let Some(active) = context.active else { return Vec::new() };
    let session = &active.session;
    let solved_at = session.lesson().solved_at().unwrap_or(session.now());

    let teachers_turns = session.teachers_turns();
    let mut deeds: Vec<(SimTime, String)> = Vec::new();
    for command in active.commands() {
        let has_failed =
            command.ending.is_some_and(|ending| ending.status.is_some_and(|it| it != 0));
        let line = command.line.lines().next().unwrap_or_default().trim();
        if !has_failed && changes_something(line) && !teachers_turns.contain(command.started_at) {
            deeds.push((command.started_at, line.to_owned()));
        }
    }
    for (author, entry) in session.authored_inputs() {
        if let (Author::Learner, Input::Fault(fault)) = (author, &entry.input) {
            let name = context.text(fault_effect::caption(fault));
            deeds.push((entry.at, format!("{name} {}", fault.target())));
        }
    }

    deeds.retain(|(at, _)| *at <= solved_at);
    deeds.stable_sort_by_key(|(at, _)| *at);
    let last = deeds.split_off(deeds.len().saturating_sub(DEEDS_MAX));
    let deed = |(at, text): (SimTime, String)| Deed {
        clock: minutes_and_seconds(at.since(session.arrived_at())),
        text,
    };
    last.into_iter().map(deed).collect()
}

fn changes_something(line: &str) -> bool {
    let Some(program) = line.split_whitespace().next() else { return false };
    let is_own_word = Word::from_name(program).is_some_and(|word| word != Word::Fault);
    let only_prints = program == "cat" && !line.contains(['>', '|']) || line.ends_with("--help");

    !is_own_word
        && !only_prints
        && !LOOKING.contains(&program)
        && !story_commands::is_read_only(line)
}

/// The lesson that follows a finished one.
pub(crate) struct NextLesson<'c> {
    pub(crate) title: &'c str,
    minutes: u32,
    /// What opens it.
    pub(crate) command: UiCommand,
}

/// `None` until the lesson is finished, and in a class whose teacher chooses.
pub(crate) fn next_lesson<'c>(context: &ScreenContext<'c>) -> Option<NextLesson<'c>> {
    let session = context.session().filter(|session| session.lesson().is_finished())?;
    let language = context.language();

    if let Some(link) = context.class {
        let next = link.seat()?.next_lesson(session)?;
        let command = UiCommand::Class(ClassCommand::OpenLesson(next.index));
        return Some(NextLesson {
            title: next.title.get(language),
            minutes: next.minutes,
            command,
        });
    }

    let is_free = !context.active?.is_only_lesson;
    let next = context.lesson_list.next_after(session.scenario().name()).filter(|_| is_free)?;
    let command = UiCommand::Play(Arc::clone(next));
    Some(NextLesson {
        title: next.spec().title.get(language),
        minutes: next.spec().minutes,
        command,
    })
}

/// `Next: Full but idle (5 min)`
pub(crate) fn next_title(context: &ScreenContext<'_>, next: &NextLesson<'_>) -> String {
    let values = [("title", next.title.into()), ("minutes", next.minutes.into())];
    context.locale.with("lesson-next", &values)
}
