//! Exams and on-call nights in the app: what is not allowed, and their texts as Markdown.

use std::sync::Arc;

use podlab_classroom::handout::is_withheld;
use podlab_engine::SimDuration;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::{GoalState, Language, Lesson, Scenario};
use podlab_session::teacher::Author;
use podlab_session::{Input, Session};

use super::{exam_report, node_shell, unmet};
use crate::class::ClassLink;
use crate::command::Command;
use crate::context::Context;
use crate::locale::minutes_and_seconds;
use crate::secrets::running_assessment;
use crate::state::time_command::TimeCommand;
use crate::symbols::Meaning;

/// The clock of an assessment may only run faster. A paused one is being looked at, not taken.
#[must_use]
pub fn forbids(session: &Session, command: &Command) -> bool {
    let Some(kind) = running_assessment(session).filter(|_| !session.pace().is_paused()) else {
        return false;
    };
    match command {
        Command::Time(TimeCommand::SetSpeed(speed)) => *speed < 1_000,
        Command::Why | Command::Explain(_) | Command::Fault | Command::MenuAround(_) => {
            kind == AssessmentKind::Exam
        }
        Command::Time(TimeCommand::Slower) => session.pace().speed() <= 1_000,
        Command::PreviousEvent
        | Command::NextEvent
        | Command::Time(TimeCommand::Pause | TimeCommand::LookAt(_))
        | Command::Time(TimeCommand::TogglePause)
        | Command::Time(TimeCommand::StepEvent)
        | Command::Time(TimeCommand::StepSecond)
        | Command::Time(TimeCommand::ScrubBack)
        | Command::Time(TimeCommand::PreviousAction)
        | Command::Time(TimeCommand::Rewind)
        | Command::Time(TimeCommand::Fork) => true,
        _ => false,
    }
}

/// The paragraphs that a candidate reads before the clock starts. `None` if it is not an exam.
pub fn exam_rules(context: &Context<'_>, scenario: &Scenario) -> Option<Vec<String>> {
    let spec = scenario.spec();
    let rules = spec.assessment.filter(|it| it.kind == AssessmentKind::Exam)?;
    let minutes = rules.time_limit.0.as_secs().div_ceil(60);
    let values = [("minutes", minutes.into()), ("mark", rules.pass_mark.into())];

    Some(vec![
        context.read(&spec.summary).replace('`', ""),
        context.locale.with("exam-start-rules", &values),
        context.text("exam-start-aids"),
    ])
}

pub fn has_questions(lesson: &Lesson) -> bool {
    (0..lesson.steps().len()).any(|step| lesson.exam_question(step).is_some())
}

/// `Task 3`, or `Question 3`.
pub fn task_heading(context: &Context<'_>, lesson: &Lesson, step: usize) -> String {
    let id = if lesson.exam_question(step).is_some() { "exam-question" } else { "exam-task" };
    context.locale.with(id, &[("number", (step + 1).into())])
}

/// The text `id`, and then how many questions have no answer and how many tasks are flagged.
pub fn with_what_is_open(context: &Context<'_>, lesson: &Lesson, id: &str) -> String {
    let steps = || lesson.steps().iter().enumerate();
    let unanswered =
        steps().filter(|(index, it)| lesson.exam_question(*index).is_some() && it.answer.is_none());
    let counts = [
        ("exam-unanswered", unanswered.count()),
        ("exam-flagged", steps().filter(|(_, state)| state.is_flagged).count()),
    ];

    let counts = counts.into_iter().filter(|(_, count)| *count > 0);
    let sentences = counts.map(|(id, count)| context.locale.with(id, &[("count", count.into())]));
    let gap = if context.language() == Language::English { " " } else { "" };
    [context.text(id)].into_iter().chain(sentences).collect::<Vec<_>>().join(gap)
}

/// From where the learner is to the host of a task.
pub enum Way<'l> {
    There { host: &'l str },
    FromBase { host: &'l str },
    FromOther { host: &'l str, other: &'l str },
}

/// `None` for a task without a host.
pub fn way_to_host(lesson: &Lesson, step: usize) -> Option<Way<'_>> {
    let name = |step: usize| Some(lesson.scenario().spec().steps.get(step)?.host()?.name.as_str());
    let host = name(step)?;
    Some(match lesson.visited_step().and_then(name) {
        None => Way::FromBase { host },
        Some(other) if other == host => Way::There { host },
        Some(other) => Way::FromOther { host, other },
    })
}

impl Way<'_> {
    pub fn commands(&self) -> Vec<String> {
        match self {
            Self::There { .. } => Vec::new(),
            Self::FromBase { host } => vec![format!("ssh {host}")],
            Self::FromOther { host, .. } => {
                vec![node_shell::EXIT.to_owned(), format!("ssh {host}")]
            }
        }
    }

    /// In Markdown.
    pub fn sentence(&self, context: &Context<'_>) -> String {
        match self {
            Self::There { host } => context.sentence("exam-on-host", &[("host", host)]),
            Self::FromBase { host } => context.sentence("exam-log-in", &[("host", host)]),
            Self::FromOther { host, other } => {
                context.sentence("exam-on-other-host", &[("host", host), ("other", other)])
            }
        }
    }
}

#[must_use]
pub fn time_left(context: &Context<'_>, session: &Session) -> Option<String> {
    let limit = running_assessment(session).and(session.lesson().assessment())?.time_limit.0;
    let left = limit.saturating_sub(session.now().since(session.arrived_at()));
    // In a class the exam ends by whichever clock is ahead: the cluster's, or the server's.
    let left = context.class.and_then(ClassLink::time_left).map_or(left, |server| server.min(left));
    Some(context.locale.with("exam-time-left", &[("time", minutes_and_seconds(left).into())]))
}

#[derive(Default)]
struct Requests {
    lost: u64,
    total: u64,
}

/// The requests of a task's customers, from the arrival to the end of the assessment.
fn requests(session: &Session, step: usize) -> Option<Requests> {
    let lesson = session.lesson();
    let name = session.scenario().spec().steps[step].task.as_ref()?.load.as_ref()?;
    let load = session.cluster().loads().iter().find(|load| *load.spec.name == **name)?;
    let seconds =
        lesson.arrived_at().as_secs()..lesson.ended_at().unwrap_or(session.now()).as_secs();

    let mut requests = Requests::default();
    for (_, stats) in load.seconds().filter(|(second, _)| seconds.contains(second)) {
        requests.lost += stats.lost();
        requests.total += stats.total();
    }
    Some(requests)
}

/// When an incident paged, its state, and how many requests it has cost.
#[must_use]
pub fn incident_state(context: &Context<'_>, session: &Session, step: usize) -> String {
    let state = &session.lesson().steps()[step];
    let Some(paged_at) = state.began_at else { return context.text("night-never-paged") };
    let (id, until) = match state.goal {
        GoalState::Reached { at } => ("night-resolved", at),
        GoalState::Missed { at, .. } => ("night-unresolved", at),
        GoalState::Holding { .. } => ("night-recovering", session.now()),
        GoalState::Open | GoalState::Ahead => ("night-firing", session.now()),
    };
    let values = [
        ("paged", minutes_and_seconds(paged_at.since(session.arrived_at())).into()),
        ("time", minutes_and_seconds(until.since(paged_at)).into()),
        ("lost", requests(session, step).map_or(0, |requests| requests.lost).into()),
    ];
    context.locale.with(id, &values)
}

pub fn incident_meaning(state: &GoalState) -> Meaning {
    match state {
        GoalState::Reached { .. } => Meaning::Good,
        GoalState::Holding { .. } => Meaning::Busy,
        _ => Meaning::Bad,
    }
}

/// What stands below the pages of a night, in Markdown.
pub fn pager_advice(context: &Context<'_>, lesson: &Lesson) -> String {
    let states = || lesson.goals().map(|(.., state)| state);
    if states().any(|state| *state == GoalState::Open) {
        return context.text("night-tools");
    }
    let quiet = context.text("night-quiet");
    match states().all(|state| *state == GoalState::Ahead) {
        true => format!("{}\n\n{quiet}", context.read(&lesson.scenario().spec().summary)),
        false => quiet,
    }
}

/// The result first, also by competency, then what to repeat, then each task that has something to teach.
#[must_use]
pub fn report(context: &Context<'_>, session: &Session) -> String {
    let lesson = session.lesson();
    let spec = session.scenario().spec();
    let is_exam =
        lesson.assessment().is_some_and(|assessment| assessment.kind == AssessmentKind::Exam);

    // Without the answers, not even the points are known.
    if is_exam && is_withheld(&spec.debrief) {
        return context.text("class-exam-withheld");
    }

    let mut reached = String::new();
    for (index, title, state) in lesson.tasks() {
        let step = &spec.steps[index];
        if matches!(state, GoalState::Reached { .. }) && is_exam && step.goal.is_some() {
            reached += &format!("- {} (+{})\n", context.read(title), step.points());
        }
    }

    // A solved task of an exam needs no explanation; every incident of a night gets one.
    let details = if is_exam {
        exam_report::missed_tasks(context, lesson)
    } else {
        incidents(context, session)
    };

    let listed = lessons_to_repeat(context, lesson)
        .map(|lesson| format!("- {} (`{}`)\n", context.read(&lesson.spec().title), lesson.name()));
    // An exam may be played without the lessons of its author, whose titles are not known then.
    let others =
        names_to_repeat(lesson).into_iter().filter(|it| context.lesson_list.get(it).is_none());
    let review: String = listed.chain(others.map(|name| format!("- `{name}`\n"))).collect();

    let review = section(context, "exam-review", &review);
    let reached = section(context, "exam-reached", &reached);
    format!(
        "**{}**\n\n{}{}{review}{reached}{details}{}",
        verdict(context, session),
        teachers_part(context, session),
        exam_report::points_by_competency(context, lesson),
        context.read(&spec.debrief)
    )
}

fn has_teacher_typed(session: &Session) -> bool {
    session
        .authored_inputs()
        .any(|(author, entry)| author == Author::Teacher && !matches!(entry.input, Input::Fault(_)))
}

/// The report has the tasks as they are, whoever has typed. Empty unless a teacher has.
fn teachers_part(context: &Context<'_>, session: &Session) -> String {
    if has_teacher_typed(session) {
        format!("{}\n\n", context.text("class-exam-helped"))
    } else {
        String::new()
    }
}

/// The lessons that teach what the missed tasks ask for, in the order of the course.
pub(crate) fn lessons_to_repeat<'c>(
    context: &Context<'c>,
    lesson: &Lesson,
) -> impl Iterator<Item = &'c Arc<Scenario>> {
    let names = names_to_repeat(lesson);
    context.lesson_list.scenarios.iter().filter(move |it| names.contains(it.name()))
}

fn names_to_repeat(lesson: &Lesson) -> podlab_engine::SortedSet<String> {
    let steps = &lesson.scenario().spec().steps;
    let missed = lesson.tasks().filter(|(.., state)| !matches!(state, GoalState::Reached { .. }));
    missed.flat_map(|(index, ..)| &steps[index].task).flat_map(|task| task.review.clone()).collect()
}

fn incidents(context: &Context<'_>, session: &Session) -> String {
    let lesson = session.lesson();

    let mut text = String::new();
    for (index, goal, _) in lesson.goals() {
        let state = incident_state(context, session, index);
        text += &format!("## {}. {}\n\n{state}\n\n", index + 1, context.read(&goal.title));
        if let Some(reason) = unmet::sentence(context, lesson, index) {
            text += &format!("{}\n\n", context.sentence("exam-missing", &[("reason", &reason)]));
        }
        if let Some(task) = &session.scenario().spec().steps[index].task {
            text += &format!("{}\n\n", context.read(&task.explanation));
        }
    }
    text
}

/// A list under its heading; nothing if the list is empty.
fn section(context: &Context<'_>, heading: &str, list: &str) -> String {
    if list.is_empty() {
        return String::new();
    }
    format!("## {}\n\n{list}\n", context.text(heading))
}

fn verdict(context: &Context<'_>, session: &Session) -> String {
    let lesson = session.lesson();
    let mut score = session.lesson().score();
    // Only the server's replay can tell which points are the teacher's.
    let seat = context.class.and_then(ClassLink::seat).filter(|_| has_teacher_typed(session));
    if let Some(points) = seat.and_then(|seat| seat.client.counted_points()) {
        score.points = points;
    }
    let assessment = lesson.assessment().expect("only assessments have a report");
    let all: Vec<Requests> =
        (0..lesson.steps().len()).filter_map(|step| requests(session, step)).collect();
    let lost: u64 = all.iter().map(|requests| requests.lost).sum();
    let total: u64 = all.iter().map(|requests| requests.total).sum();
    let took = lesson.ended_at().map_or(SimDuration::ZERO, |at| at.since(lesson.arrived_at()));

    let id = match assessment.kind {
        AssessmentKind::OnCall => "night-verdict",
        AssessmentKind::Exam if score.percent() >= assessment.pass_mark.into() => "exam-passed",
        AssessmentKind::Exam => "exam-failed",
    };

    let values = [
        ("points", score.points.into()),
        ("most", score.points_max.into()),
        ("mark", assessment.pass_mark.into()),
        ("time", minutes_and_seconds(took).into()),
        ("lost", lost.into()),
        ("total", total.into()),
    ];
    context.locale.with(id, &values)
}
