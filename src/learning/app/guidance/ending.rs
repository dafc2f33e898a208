//! The end of a lesson: what the learner did to the cluster, and the lesson that comes next.

use std::sync::Arc;

use podlab_classroom::programme::ListedLesson;
use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_scenario::draw::card::CardDraw;
use podlab_scenario::incident::IncidentName;
use podlab_scenario::script::Effect;
use podlab_scenario::{Lesson, Scenario};
use podlab_session::teacher::Author;
use podlab_session::{Cluster, Input};
use podlab_terminal::{Command, Terminal};

use super::node_shell;
use crate::context::Context;
use crate::locale::minutes_and_seconds;
use crate::state::terminals::Terminals;
use crate::state::{course, incidents};
use crate::wording::fault_effect;

/// Of more deeds, only the last are listed.
const DEEDS_MAX: usize = 8;
const INCIDENT_DEEDS_MAX: usize = 40;

/// A command or a fault that has changed something.
pub struct Deed {
    /// Minutes and seconds since the learner's arrival.
    pub clock: String,
    pub text: String,
}

/// Oldest first, up to the moment at which the lesson was solved.
pub fn deeds(context: &Context<'_>) -> Vec<Deed> {
    let Some(active) = context.active else { return Vec::new() };
    let session = &active.session;
    let solved_at = session.lesson().solved_at().unwrap_or(session.now());

    let teachers_turns = session.teachers_turns();
    // In an incident the search is the work, so commands that only look are listed too.
    let name = session.scenario().name();
    let is_incident = IncidentName::parse(name).is_some()
        || CardDraw::of(session.scenario()).is_some_and(|it| it.card.is_incident());
    let mut deeds: Vec<(SimTime, String)> = Vec::new();
    for terminal in active.screens() {
        let commands = terminal.commands().iter();
        deeds.extend(commands.flat_map(|it| {
            if is_incident { vec![typed(it)] } else { changes(session.cluster(), terminal, it) }
        }));
    }
    deeds.retain(|(at, _)| !teachers_turns.contain(*at));
    for (author, entry) in session.authored_inputs() {
        if let (Author::Learner, Input::Fault(fault)) = (author, &entry.input) {
            let name = context.text(fault_effect::caption(fault));
            deeds.push((entry.at, format!("{name} {}", fault.target())));
        }
    }

    deeds.retain(|(at, _)| *at <= solved_at);
    deeds.stable_sort_by_key(|(at, _)| *at);
    deeds.retain(|(_, text)| !text.is_empty());
    let most = if is_incident { INCIDENT_DEEDS_MAX } else { DEEDS_MAX };
    let last = deeds.split_off(deeds.len().saturating_sub(most));
    let deed = |(at, text): (SimTime, String)| Deed {
        clock: minutes_and_seconds(at.since(session.arrived_at())),
        text,
    };
    last.into_iter().map(deed).collect()
}

/// A command with its instant, if it has changed something. For a login, those that were typed on
/// the node.
fn changes(cluster: &Cluster, terminal: &Terminal, command: &Command) -> Vec<(SimTime, String)> {
    if let Some(host) = node_shell::login_host(&command.line) {
        let typed = terminal.replies(command).into_iter();
        let changing = typed.filter(|(_, line)| Effect::of(line) == Effect::Change);
        return changing.map(|(at, line)| (at, format!("{host}: {line}"))).collect();
    }

    let has_failed = command.ending.is_some_and(|ending| ending.status.is_some_and(|it| it != 0));
    if has_failed || Effect::of_typed(&command.line, cluster) < Effect::Change {
        return Vec::new();
    }
    vec![typed(command)]
}

fn typed(command: &Command) -> (SimTime, String) {
    let first_line = command.line.lines().next().unwrap_or_default();
    (command.started_at, first_line.trim().to_owned())
}

/// How long the lesson took, and with how many hints.
pub(crate) fn solved_sentence(context: &Context<'_>, lesson: &Lesson) -> String {
    if let Some(sentence) = card_sentence(context, lesson) {
        return sentence;
    }

    if let skipped @ 1.. = lesson.skipped_count() {
        return context.locale.with("pages-ended", &[("skipped", skipped.into())]);
    }

    let took = lesson.solved_at().map_or(SimDuration::ZERO, |at| at.since(lesson.arrived_at()));
    let time = minutes_and_seconds(took);
    let values = [("time", time.into()), ("hints", lesson.hints_taken().into())];
    context.locale.with("lesson-solved", &values)
}

/// What a card has achieved, and when it comes back.
fn card_sentence(context: &Context<'_>, lesson: &Lesson) -> Option<String> {
    let draw = CardDraw::of(lesson.scenario())?;
    let review = &context.lesson_list.review;
    let standing = review.standing();

    let lessons = &draw.card.lessons;
    let is_mastered =
        draw.card.is_task() && lessons.iter().any(|it| standing.mastered.contains(it));
    let id = match (review.log.result_of(&draw)?, draw.skips) {
        (false, Some(_)) => "review-not-skipped",
        (false, None) => "review-failed",
        (true, _) if is_mastered => "review-mastered",
        (true, _) => "review-passed",
    };
    let days = standing.days_until(draw.card).unwrap_or(1);
    let result = context.locale.with(id, &[("days", days.into())]);
    if draw.skips.is_some() || !standing.due.is_empty() {
        return Some(result);
    }

    let values = [("passed", standing.passed.into()), ("count", standing.answered.into())];
    Some(format!("{result} {}", context.locale.with("review-over", &values)))
}

/// The lesson that follows a finished one.
pub struct NextLesson<'c> {
    pub title: &'c str,
    minutes: u32,
    pub sequel: Sequel<'c>,
}

/// Where the next lesson comes from, which decides how it is opened.
pub enum Sequel<'c> {
    Lesson(Arc<Scenario>),
    /// An incident or a review card, which is generated from this name.
    Generated(String),
    OfClass(&'c ListedLesson),
}

/// `None` until the lesson is finished, and in a class whose teacher chooses.
pub fn next_lesson<'c>(context: &Context<'c>) -> Option<NextLesson<'c>> {
    let is_watched = context.active?.view.lab.programme().is_some_and(|it| it.is_over());
    let session =
        context.session().filter(|session| session.lesson().is_finished() || is_watched)?;
    let language = context.language();

    if let Some(link) = context.class {
        let next = link.seat()?.next_lesson(session)?;
        let sequel = Sequel::OfClass(next);
        return Some(NextLesson {
            title: context.read(&next.title),
            minutes: next.minutes,
            sequel,
        });
    }

    let list = context.lesson_list;
    let name = session.scenario().name();
    if let Some(last) = IncidentName::parse(name)
        .filter(|_| context.active.is_some_and(|it| !it.view.is_only_lesson))
    {
        let next = incidents::after(list, &last);
        return Some(NextLesson {
            title: next.application().title.get(language),
            minutes: next.minutes(),
            sequel: Sequel::Generated(next.to_string()),
        });
    }

    let next = match CardDraw::of(session.scenario()) {
        _ if context.active?.view.is_only_lesson => return None,
        None => course::next_after(list, name)?,
        Some(CardDraw { skips: Some(it), .. }) if list.is_solved(it) => {
            course::next_after(list, it)?
        }
        Some(CardDraw { skips: Some(it), .. }) => list.get(it)?,
        Some(_) => {
            let standing = list.review.standing();
            return Some(NextLesson {
                title: standing.due.first()?.card.title.get(language),
                minutes: standing.due[0].card.minutes(),
                sequel: Sequel::Generated(list.next_card()?),
            });
        }
    };
    let sequel = Sequel::Lesson(Arc::clone(next));
    Some(NextLesson {
        title: context.read(&next.spec().title),
        minutes: next.spec().minutes,
        sequel,
    })
}

/// `Next: Pending on idle nodes (5 min)`
pub fn next_title(context: &Context<'_>, next: &NextLesson<'_>) -> String {
    let values = [("title", next.title.into()), ("minutes", next.minutes.into())];
    context.locale.with("lesson-next", &values)
}
