//! The part of an exam's report that goes through its competencies and the tasks that were missed.

use podlab_engine::Sort;
use podlab_scenario::assessment::Score;
use podlab_scenario::format::Predict;
use podlab_scenario::goal::{Fact, Mismatch};
use podlab_scenario::{GoalState, Lesson, Loss, MissedPart, draw, missed_parts};

use super::{assessment, unmet};
use crate::context::Context;

/// The translated name of a competency, or else what its author has written.
pub(crate) fn competency_title<'c>(context: &Context<'_>, competency: &'c str) -> &'c str {
    draw::competency_title(competency).map_or(competency, |title| title.get(context.language()))
}

/// The weakest first.
fn competencies(lesson: &Lesson) -> Vec<(&str, Score)> {
    let scores = lesson.scores_by_competency();
    let mut sorted: Vec<_> = scores.iter().map(|(name, score)| (*name, *score)).collect();
    sorted.stable_sort_by_key(|(_, score)| score.percent());
    sorted
}

/// A table of the points; empty if no task names a competency.
pub(super) fn points_by_competency(context: &Context<'_>, lesson: &Lesson) -> String {
    let rows = competencies(lesson).into_iter().map(|(competency, score)| {
        let title = competency_title(context, competency).replace('|', "\\|");
        format!("| {title} | {}/{} | {}% |\n", score.points, score.points_max, score.percent())
    });
    table(context, "exam-competency-columns", &rows.collect::<String>())
}

/// `columns` is the text id of its three captions.
fn table(context: &Context<'_>, columns: &str, rows: &str) -> String {
    if rows.is_empty() {
        return String::new();
    }
    format!("{}\n|---|---|---|\n{rows}\n", context.text(columns))
}

/// The tasks that were missed, by competency.
pub(super) fn missed_tasks(context: &Context<'_>, lesson: &Lesson) -> String {
    let steps = &lesson.scenario().spec().steps;
    let groups = competencies(lesson).into_iter().map(|(competency, _)| Some(competency));

    let mut text = String::new();
    for competency in [None].into_iter().chain(groups) {
        let missed = lesson.tasks().filter(|(index, _, state)| {
            steps[*index].competency() == competency && !matches!(state, GoalState::Reached { .. })
        });
        let tasks: String = missed.map(|(index, ..)| missed_task(context, lesson, index)).collect();

        if let Some(competency) = competency.filter(|_| !tasks.is_empty()) {
            text += &format!("## {}\n\n", competency_title(context, competency));
        }
        text += &tasks;
    }
    text
}

fn missed_task(context: &Context<'_>, lesson: &Lesson, index: usize) -> String {
    let step = &lesson.scenario().spec().steps[index];
    let title = match &step.goal {
        Some(goal) => format!("{}. {}", index + 1, context.read(&goal.title)),
        None => assessment::task_heading(context, lesson, index),
    };

    // Below the heading of a competency, a second heading would look the same.
    let caption = format!("{title} ({}/{})", lesson.points_earned(index), step.points());
    let caption = match step.competency() {
        Some(_) => format!("**{caption}**"),
        None => format!("## {caption}"),
    };

    let body = match lesson.exam_question(index) {
        Some(question) => missed_question(context, lesson, index, question),
        None => missed_goal(context, lesson, index),
    };
    let explanation = step.task.as_ref().map_or("", |task| context.read(&task.explanation));
    format!("{caption}\n\n{body}{explanation}\n\n")
}

fn missed_question(
    context: &Context<'_>,
    lesson: &Lesson,
    step: usize,
    question: &Predict,
) -> String {
    let option =
        |index: usize| question.options.get(index).map_or("", |choice| context.read(&choice.say));
    let given = match lesson.steps()[step].answer {
        Some(answer) => context.sentence("exam-your-answer", &[("answer", option(answer.option))]),
        None => context.text("exam-no-answer"),
    };
    let right = context.sentence("exam-right-answer", &[("answer", option(question.answer))]);

    let ask = context.read(&question.ask);
    format!("{ask}\n\n- {given}\n- {right}\n\n{}\n\n", context.read(&question.because))
}

fn missed_goal(context: &Context<'_>, lesson: &Lesson, index: usize) -> String {
    let step = &lesson.scenario().spec().steps[index];
    let mut text = format!("{}\n\n", context.read(&step.say));

    // The learner may look at a host after the end, too.
    let clock_at_end =
        lesson.host(index).zip(lesson.ended_at()).and_then(|(it, at)| it.clock_at(at));
    let never_entered = step.host().filter(|_| clock_at_end.is_none());
    let parts = missed_parts(lesson, index);
    let reasons: Vec<String> = match never_entered {
        Some(host) => vec![context.sentence("exam-never-entered", &[("host", &host.name)])],
        None if parts.is_empty() => Vec::from_iter(unmet::sentence(context, lesson, index)),
        None => parts.iter().map(|part| missed_part(context, part)).collect(),
    };
    text += &when_it_ended(context, &reasons);

    let mismatches = lesson.mismatches(index).iter().filter(|_| never_entered.is_none());
    let rows = mismatches.map(|mismatch| row(context, mismatch));
    text + &table(context, "exam-mismatch-columns", &rows.collect::<String>())
}

fn missed_part(context: &Context<'_>, part: &MissedPart<'_>) -> String {
    let reason = context.read(part.unmet).trim();
    match part.loss {
        Loss::Nothing => reason.to_owned(),
        Loss::Dependents => context.sentence("exam-part-needed", &[("reason", reason)]),
        Loss::WholeTask => context.sentence("exam-part-guard", &[("reason", reason)]),
    }
}

fn when_it_ended(context: &Context<'_>, reasons: &[String]) -> String {
    match reasons {
        [] => String::new(),
        [reason] => format!("{}\n\n", context.sentence("exam-missing", &[("reason", reason)])),
        _ => {
            let items: String = reasons.iter().map(|reason| format!("- {reason}\n")).collect();
            format!("{}\n\n{items}\n", context.text("exam-missing-several"))
        }
    }
}

fn row(context: &Context<'_>, mismatch: &Mismatch) -> String {
    let Mismatch { subject, asked, found, .. } = mismatch;
    let words: Vec<String> = subject.splitn(2, ' ').map(code).collect();
    format!("| {} | {} | {} |\n", words.join(" "), fact(context, asked), fact(context, found))
}

fn fact(context: &Context<'_>, fact: &Fact) -> String {
    let (id, value) = match fact {
        Fact::Value(value) if value.is_empty() => return context.text("exam-fact-empty"),
        Fact::Value(value) => return code(value),
        Fact::OneOf(values) => ("exam-fact-one-of", values.as_str()),
        Fact::Containing(part) => ("exam-fact-containing", part.as_str()),
        Fact::Lacking(part) => ("exam-fact-lacking", part.as_str()),
        Fact::Present => ("exam-fact-present", ""),
        Fact::Absent => ("exam-fact-absent", ""),
    };
    context.sentence(id, &[("value", &code(value))])
}

/// A cell of a table that shows any text of the learner's as it is, in one line.
fn code(text: &str) -> String {
    let text = text.replace('\n', "\\n").replace(char::is_control, " ").replace('|', "\\|");
    let longest = text.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest + 1);
    format!("{fence} {text} {fence}")
}
