//! An exam or a night on call as a document: its tasks or its pager, and afterwards its report.

use podlab_engine::Sort;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::{GoalState, Lesson};

use super::buttons::{self, press};
use super::markdown::Reader;
use crate::button::{Button, Key, WebCommand};
use crate::context::Context;
use crate::guidance::assessment::{self, Way};
use crate::guidance::unmet;
use crate::markup::{Choice, Document, Node, Tag, TaskEntry};
use crate::state::active_session::ActiveSession;
use crate::symbols::Meaning;

pub fn document(context: &Context<'_>, active: &ActiveSession) -> Document {
    let lesson = active.session.lesson();
    let (title, nodes) = match lesson.assessment().map(|assessment| assessment.kind) {
        _ if lesson.is_finished() => (context.text("exam-report"), report(context, active)),
        Some(AssessmentKind::OnCall) => (context.text("night-pager"), pager(context, active)),
        _ => (assessment::task_heading(context, lesson, active.task), sheet(context, active)),
    };
    let label = context.read(&lesson.scenario().spec().title).to_owned();
    Document { key: title.clone(), label, title, back: None, nodes }
}

fn sheet(context: &Context<'_>, active: &ActiveSession) -> Vec<Node> {
    let (lesson, task) = (active.session.lesson(), active.task);
    let spec = lesson.scenario().spec();
    let Some(step) = spec.steps.get(task) else { return Vec::new() };
    let mut nodes = Vec::new();

    if let Some(way) = assessment::way_to_host(lesson, task) {
        let is_there = matches!(way, Way::There { .. });
        let mut children = Reader::inert(context).read(&way.sentence(context));
        if let Some(first) = way.commands().first() {
            let label = context.sentence("page-run", &[("command", first)]);
            children.push(Node::buttons([Button::new(label, WebCommand::GoOn).main_if(true)]));
        }
        nodes.push(Node::note(if is_there { Meaning::Good } else { Meaning::Key }, "", children));
    }
    // Which terms a task is about is for the candidate to see, so none is marked.
    nodes.extend(Reader::inert(context).read(context.read(&step.say)));
    nodes.extend(question(context, lesson, task));

    let to_task = |text, index: usize| {
        (index < spec.steps.len())
            .then(|| Button::new(context.text(text), WebCommand::Task { index }))
    };
    let flag = if lesson.steps()[task].is_flagged { "page-unflag" } else { "page-flag" };
    let previous = task.checked_sub(1).and_then(|index| to_task("page-previous", index));
    let buttons = [previous, to_task("page-next", task + 1), press(context, flag, Key::Flag)];
    nodes.push(Node::buttons(buttons.into_iter().flatten()));

    nodes.push(Tag::H2.with_text(context.text("page-all-tasks")));
    nodes.push(tasks(context, lesson, task));
    nodes.push(Node::buttons(press(context, "page-hand-in", Key::HandIn)));
    nodes.push(Tag::Small.with_text(context.read(&spec.summary)));
    nodes
}

fn question(context: &Context<'_>, lesson: &Lesson, task: usize) -> Option<Node> {
    let question = lesson.exam_question(task)?;
    let chosen = lesson.steps()[task].answer.map(|answer| answer.option);
    let choices = question.options.iter().enumerate().map(|(place, option)| Choice {
        children: Reader::inert(context).inline(context.read(&option.say)),
        is_chosen: chosen == Some(place),
        is_right: None,
        command: Some(WebCommand::Answer { place }),
    });
    let children = Reader::inert(context).read(context.read(&question.ask));
    Some(Node::Question { label: String::new(), children, choices: choices.collect() })
}

fn tasks(context: &Context<'_>, lesson: &Lesson, chosen: usize) -> Node {
    let has_titles = !assessment::has_questions(lesson);
    let tasks = lesson.tasks().map(|(index, title, _)| {
        let state = &lesson.steps()[index];
        let points = lesson.scenario().spec().steps[index].points();
        TaskEntry {
            title: match has_titles {
                true => context.read(title).replace('`', ""),
                false => assessment::task_heading(context, lesson, index),
            },
            points: context.locale.with("exam-points-short", &[("points", points.into())]),
            is_chosen: index == chosen,
            is_flagged: state.is_flagged,
            is_answered: state.answer.is_some(),
            command: WebCommand::Task { index },
        }
    });
    Node::Tasks { tasks: tasks.collect(), has_titles }
}

fn pager(context: &Context<'_>, active: &ActiveSession) -> Vec<Node> {
    let session = &active.session;
    let (lesson, spec) = (session.lesson(), session.scenario().spec());
    let mut reader = Reader::new(context);
    let mut pages =
        Vec::from_iter(lesson.goals().filter(|(.., state)| **state != GoalState::Ahead));
    // Pages that still fire come first.
    pages.stable_sort_by_key(|(.., state)| **state != GoalState::Open);

    let mut nodes = Vec::new();
    for (index, goal, state) in &pages {
        let meaning = assessment::incident_meaning(state);
        let mut children =
            vec![Tag::Small.with_text(assessment::incident_state(context, session, *index))];
        if meaning == Meaning::Bad {
            children.extend(reader.read(context.read(&spec.steps[*index].say)));
        }
        children.extend(unmet::told(context, lesson, *index).iter().flat_map(|it| reader.read(it)));
        nodes.push(Node::note(meaning, context.read(&goal.title), children));
    }

    nodes.extend(reader.read(&assessment::pager_advice(context, lesson)));
    nodes.push(Node::buttons(press(context, "page-hand-in", Key::HandIn)));
    nodes
}

fn report(context: &Context<'_>, active: &ActiveSession) -> Vec<Node> {
    let mut reader = Reader::new(context);
    let to_repeat = assessment::lessons_to_repeat(context, active.session.lesson());
    let play = |name: &str| Button::new(name, WebCommand::Play { name: name.to_owned() });
    reader.claimed = to_repeat.map(|lesson| play(lesson.name())).collect();

    let mut nodes = reader.read(&assessment::report(context, &active.session));
    let way_on = buttons::way_on(context, active.session.lesson());
    // Home is the page's own link, and enter does not lead there from a report.
    nodes.push(Node::buttons(way_on.filter(|button| button.command == WebCommand::NextLesson)));
    nodes
}
