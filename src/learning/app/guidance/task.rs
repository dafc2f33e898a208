//! What the learner has to do now: the task, what of it is met, and the first thing that is not.

use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::{GoalPart, GoalState, Lesson, Unmet};

use super::{assessment, ending, instruction, pages, shortcut, unmet};
use crate::command::Command;
use crate::context::Context;
use crate::secrets;
use crate::state::active_session::ActiveSession;
use crate::symbols::Meaning;
use crate::target::Seen;

pub struct Task {
    /// The text id of the word before the title.
    pub label: &'static str,
    pub title: String,
    /// The parts of the goal that hold, as far as their author has words for that.
    pub met: Vec<String>,
    pub next: Next,
}

/// What stands after the parts that are met.
pub enum Next {
    Nothing,
    /// The first part that is not.
    Unmet(String),
    /// A key to press or a wait, and what a click on it does.
    Advice(String, Meaning, Option<Command>),
}

impl Task {
    pub fn of(context: &Context<'_>, seen: &Seen) -> Option<Self> {
        let active = context.active?;
        let lesson = active.session.lesson();
        let mut task = match lesson.assessment() {
            Some(rules) => of_assessment(context, active, rules.kind),
            None if lesson.is_sandbox() => titled("task-free", context.text("task-sandbox")),
            None => within_reach(context, seen, of_step(context, lesson, seen.must_read_on)),
        };

        if let Some(all) = lesson.scenario().pages() {
            let page = active.view.reading.page;
            task.title = match lesson.is_finished() {
                true => pages::conclusion(context, lesson),
                false => format!("{}  {}", pages::name(context, all, page), all.get(page).title),
            };
        }
        if let Some((advice, meaning)) = seen.page_advice.clone() {
            task.next = Next::Advice(advice, meaning, Some(Command::Continue));
        }
        task.title = task.title.replace('`', "").replace('\n', " ").trim().to_owned();
        Some(task)
    }
}

fn titled(label: &'static str, title: String) -> Task {
    Task { label, title, met: Vec::new(), next: Next::Nothing }
}

/// Advice that cannot be followed on this screen gives way to how one gets back.
fn within_reach(context: &Context<'_>, seen: &Seen, task: Task) -> Task {
    let way_back = match &task.next {
        // A countdown asks for nothing.
        Next::Nothing | Next::Unmet(_) | Next::Advice(_, Meaning::Busy, None) => None,
        Next::Advice(.., action) => {
            instruction::way_back(context, seen, *action == Some(Command::Continue))
        }
    };
    match way_back {
        Some(id) => Task { next: Next::Advice(context.text(id), Meaning::Muted, None), ..task },
        None => task,
    }
}

fn of_step(context: &Context<'_>, lesson: &Lesson, must_read_on: bool) -> Task {
    let index = lesson.shown();
    let advice = |meaning, action| {
        Next::Advice(instruction::text(context, lesson, true, must_read_on), meaning, action)
    };
    let go_on = |meaning| advice(meaning, Some(Command::Continue));

    let Some(step) = lesson.scenario().spec().steps.get(index) else {
        let solved = ending::solved_sentence(context, lesson);
        return Task { next: go_on(Meaning::Good), ..titled("task-done", solved) };
    };
    let question = lesson.shown_question();
    let title = match (&step.goal, question) {
        (Some(goal), _) => context.read(&goal.title).to_owned(),
        (None, Some(_)) => context.text("task-question"),
        (None, None) => context.text("task-reading"),
    };

    let undo = |text, meaning| Next::Advice(text, meaning, Some(Command::Undo(None)));
    let (label, met, next) = if lesson.is_lost() {
        ("task-lost", Vec::new(), undo(context.text("lesson-do-undo"), Meaning::Bad))
    } else if let Some(deletion) = shortcut::deletion(context) {
        ("task-task", Vec::new(), undo(deletion, Meaning::Warning))
    } else if question.is_some() {
        let label = if step.goal.is_some() { "task-task" } else { "task-guess" };
        (label, Vec::new(), go_on(Meaning::Key))
    } else if step.goal.is_none() {
        ("task-read", Vec::new(), go_on(Meaning::Key))
    } else if lesson.is_behind() {
        ("task-done", Vec::new(), go_on(Meaning::Good))
    } else if let Some(error) = podlab_scenario::step_scripts::setup_error(lesson) {
        let text = format!("{} ({error})", context.text("task-setting-up"));
        ("task-task", Vec::new(), Next::Advice(text, Meaning::Warning, None))
    } else if podlab_scenario::step_scripts::is_busy(lesson) {
        (
            "task-task",
            Vec::new(),
            Next::Advice(context.text("task-setting-up"), Meaning::Busy, None),
        )
    } else if let Some(wait) = shortcut::wait_sentence(context, "lesson-do-skip") {
        ("task-task", Vec::new(), Next::Advice(wait, Meaning::Busy, Some(Command::Continue)))
    } else if lesson.awaits_check() {
        let check = context.text("pages-do-check-shell");
        ("task-task", Vec::new(), Next::Advice(check, Meaning::Key, None))
    } else if secrets::is_puzzle(lesson) && !lesson.has_tried(index) {
        // What is missing would tell where to look.
        ("task-task", Vec::new(), advice(Meaning::Muted, None))
    } else {
        let next = match instruction::wait(context, lesson) {
            Some(wait) => Next::Advice(wait, Meaning::Busy, None),
            None => unmet::sentence(context, lesson, index)
                .map_or_else(|| advice(Meaning::Muted, None), Next::Unmet),
        };
        ("task-task", met(context, lesson, index), next)
    };
    Task { label, title, met, next }
}

fn met(context: &Context<'_>, lesson: &Lesson, step: usize) -> Vec<String> {
    let parts = lesson.scenario().goal_parts(step);
    let holding = match lesson.unmet(step) {
        Some(Unmet::Part(first_unmet)) => first_unmet,
        Some(Unmet::Hold) => parts.len(),
        _ => 0,
    };
    let words = parts.iter().take(holding).filter_map(GoalPart::met_text);
    words.map(|text| context.read(text).replace('`', "")).collect()
}

/// An exam tells nothing of what is met.
fn of_assessment(context: &Context<'_>, active: &ActiveSession, kind: AssessmentKind) -> Task {
    let lesson = active.session.lesson();
    if lesson.is_finished() {
        return titled("task-done", context.text("exam-report"));
    }

    if kind == AssessmentKind::OnCall {
        let mut firing = lesson.goals().filter(|(_, _, state)| **state == GoalState::Open);
        let Some((step, goal, _)) = firing.next() else {
            return titled("task-free", context.text("task-quiet"));
        };
        let state = assessment::incident_state(context, &active.session, step);
        let next = Next::Advice(state, Meaning::Bad, None);
        return Task { next, ..titled("task-paged", context.read(&goal.title).to_owned()) };
    }

    let heading = assessment::task_heading(context, lesson, active.task);
    let goal = lesson.goals().find(|(step, ..)| *step == active.task);
    let title = goal.map_or("", |(_, goal, _)| context.read(&goal.title));
    let way = assessment::way_to_host(lesson, active.task).map(|way| way.sentence(context));
    let next =
        way.map_or(Next::Nothing, |way| Next::Advice(way, Meaning::Muted, Some(Command::GoToHost)));
    Task { next, ..titled("task-exam", format!("{heading}  {title}")) }
}

/// Each sentence that the shown step may have to say.
pub fn possible_unmet<'c>(context: &Context<'c>) -> impl Iterator<Item = &'c str> {
    let lesson = context.session().map(|it| it.lesson()).filter(|it| it.assessment().is_none());
    let parts = lesson.map_or(&[][..], |lesson| lesson.scenario().goal_parts(lesson.shown()));
    parts.iter().map(move |part| context.read(&part.unmet))
}
