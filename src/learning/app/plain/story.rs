//! The list of lessons and the story of a lesson, as blocks of the plain mode.

use crate::dashboard::narration;
use std::ops::Range;

use podlab_classroom::handout::{is_solution_withheld, is_withheld};
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::teaching::Asked;
use podlab_scenario::{GoalState, Lesson, Miss, Scenario, SolutionState};

use super::block::{AnswerOption, Block, LessonEntry, from_markdown, from_nodes};
use super::{pages, tasks};
use crate::context::Context;
use crate::guidance::ending::{self, solved_sentence};
use crate::guidance::step_text::StepText;
use crate::guidance::{assessment, question, summary, timed_goal, unmet};
use crate::lab::board;
use crate::pane::home::other_entries::OtherEntries;
use crate::pane::home::rows::heading_title;
use crate::pane::home::search::searched_text;
use crate::state::course;
use crate::story;
use crate::why::obstacle;

/// A part of the story that is printed once. The first number is the index of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    Title,
    Step(usize),
    Options(usize),
    /// The text that follows a question.
    Trial(usize),
    /// A prediction has been made, and the cluster has yet to answer it.
    Noted(usize),
    Explanation(usize),
    Goal(usize),
    /// The offer to go to the next step.
    Next(usize),
    Challenge,
    Hint(usize, usize),
    Solution(usize),
    BlockedRollout(usize),
    Reached(usize),
    Missed(usize),
    /// The index of a wrong answer of the scenario.
    Mistake(usize),
    /// The index of a background script of a page that runs, and of one that has ended.
    SetUp(usize),
    SetUpEnded(usize),
    Debrief,
    /// A task of an exam, or a page.
    Task(usize),
    /// The titles of the tasks of an exam.
    TaskList,
    Resolved(usize),
    HandIn,
    /// In a class: an exam is handed in, and its report waits for the teacher.
    Withheld,
    Report,
}

impl Part {
    /// The step to which it belongs, if it is a part that the step of a timeline can have.
    pub(crate) fn step(self) -> Option<usize> {
        match self {
            Self::Step(step)
            | Self::Options(step)
            | Self::Trial(step)
            | Self::Noted(step)
            | Self::Explanation(step)
            | Self::Goal(step)
            | Self::Hint(step, _)
            | Self::Solution(step)
            | Self::Missed(step) => Some(step),
            _ => None,
        }
    }
}

/// The parts of the story so far, in order.
pub fn parts(context: &Context<'_>, lesson: &Lesson) -> Vec<Part> {
    let spec = lesson.scenario().spec();
    let mut parts = vec![Part::Title];
    if let Some(assessment) = lesson.assessment() {
        parts.push(Part::HandIn);
        parts.extend(lesson.scenario().has_hosts().then_some(Part::TaskList));

        let printed_at_once = lesson.goals().filter(|_| !tasks::is_paged(lesson));
        for (index, _, state) in printed_at_once.filter(|(_, _, state)| **state != GoalState::Ahead)
        {
            let is_resolved = assessment.kind == AssessmentKind::OnCall
                && matches!(state, GoalState::Reached { .. });
            parts.push(if is_resolved { Part::Resolved(index) } else { Part::Task(index) });
        }
        let ending = match is_withheld(&spec.debrief) {
            true => (assessment.kind == AssessmentKind::Exam).then_some(Part::Withheld),
            false => Some(Part::Report),
        };
        parts.extend(ending.filter(|_| lesson.is_finished()));
        return parts;
    }

    // The steps of a timeline are printed between its results.
    if !lesson.is_timed() {
        parts.extend(told_parts(context, lesson));
    }
    for (index, set_up) in lesson.set_ups().iter().enumerate() {
        let has_ended = set_up.exit_code.is_some();
        parts.push(if has_ended { Part::SetUpEnded(index) } else { Part::SetUp(index) });
    }

    parts
}

/// The parts of the steps so far, in order.
pub(crate) fn told_parts(context: &Context<'_>, lesson: &Lesson) -> Vec<Part> {
    let spec = lesson.scenario().spec();
    let all = story::parts(context, lesson).into_iter();
    let mut parts = Vec::from_iter(all.flat_map(|part| printed_as(part, lesson, context)));

    // In a class, these texts are withheld at first, and are printed once the server sends them.
    parts.retain(|part| match *part {
        Part::Explanation(step) => {
            !spec.steps[step].predict.iter().any(|question| is_withheld(&question.because))
        }
        Part::Hint(step, hint) => !is_withheld(&lesson.steps()[step].hints[hint]),
        Part::Solution(step) => !is_solution_withheld(&spec.steps[step].solution),
        Part::Mistake(index) => !is_withheld(&spec.wrong[index].because),
        Part::Debrief => !is_withheld(&spec.debrief),
        _ => true,
    });
    parts
}

/// The plain mode has no task bar, so it also tells of goals and of the way to the next step.
fn printed_as(part: story::Part, lesson: &Lesson, context: &Context<'_>) -> Vec<Part> {
    let task = |step| {
        let task = if lesson.next_action().is_some() { Part::Next(step) } else { Part::Goal(step) };
        (step == lesson.shown() && !lesson.is_timed()).then_some(task)
    };

    match part {
        story::Part::Step { step } => {
            let is_reached =
                step < lesson.current() && !lesson.is_skipped(step) && !lesson.is_timed();
            let has_question = lesson.scenario().spec().steps[step].predict.is_some();
            let mut parts = vec![Part::Step(step)];
            parts.extend(is_reached.then_some(Part::Reached(step)));
            parts.extend(task(step).filter(|_| !has_question));
            parts
        }
        story::Part::Question { step, is_open } => {
            Vec::from_iter(is_open.then_some(Part::Options(step)))
        }
        story::Part::Verdict { step, .. } => {
            let is_revealed = question::is_revealed(context, lesson, step);
            let told = if is_revealed { Part::Explanation(step) } else { Part::Noted(step) };
            [told].into_iter().chain(task(step)).collect()
        }
        story::Part::Trial { step } => vec![Part::Trial(step)],
        story::Part::Challenge { .. } => vec![Part::Challenge],
        story::Part::BlockedRollout => vec![Part::BlockedRollout(lesson.shown())],
        story::Part::Hint { step, index } => vec![Part::Hint(step, index)],
        story::Part::Goal { step } => vec![Part::Goal(step)],
        story::Part::Solution { step } => vec![Part::Solution(step)],
        story::Part::LostGoal { step } => vec![Part::Missed(step)],
        story::Part::Mistake { index } => vec![Part::Mistake(index)],
        story::Part::Debrief => vec![Part::Debrief],
    }
}

pub fn blocks(part: Part, lesson: &Lesson, context: &Context<'_>) -> Vec<Block> {
    let spec = lesson.scenario().spec();

    let session = context.session().expect("a lesson is open");

    let written_pages = lesson.scenario().pages();

    match part {
        Part::Title if written_pages.is_some() => {
            section(context.read(&spec.title).to_owned(), &context.text("pages-plain-lesson"))
        }
        Part::Step(step) if let Some(all) = written_pages => pages::page(context, all, step),
        Part::Goal(_) if written_pages.is_some() => vec![
            choice(context, "check", "pages-check"),
            choice(context, "check --skip", "pages-skip"),
        ],
        Part::SetUp(_) => vec![Block::Text(context.text("pages-plain-setting-up"))],
        Part::SetUpEnded(index) => vec![pages::set_up_ended(context, &lesson.set_ups()[index])],
        Part::Title => section(context.read(&spec.title).to_owned(), &context.text("plain-lesson")),
        Part::Step(step) if lesson.is_sandbox() && !lesson.is_timed() => {
            from_nodes(&StepText::of(context, &spec.steps[step]).opening())
        }
        Part::Step(step) => {
            let heading = match lesson.is_timed() {
                true => narration::heading(context.locale, lesson, step),
                false => {
                    format!("{} {}/{}", context.text("lesson-step"), step + 1, spec.steps.len())
                }
            };
            let mut blocks = vec![Block::Heading(heading)];
            blocks.extend(from_nodes(&StepText::of(context, &spec.steps[step]).opening()));
            if let Some(question) = &spec.steps[step].predict {
                blocks.extend(section(context.text("lesson-predict"), context.read(&question.ask)));
            }
            blocks
        }
        Part::Options(step) => {
            let Asked { predict, order, .. } = asked(context, lesson, step);
            let labels =
                order.iter().map(|it| context.read(&predict.options[*it].say).replace('`', ""));
            labels
                .zip(1..)
                .map(|(label, number)| Block::Choice { line: format!("{number}"), label })
                .collect()
        }
        Part::Trial(step) => from_nodes(StepText::of(context, &spec.steps[step]).trial()),
        Part::Noted(_) => vec![Block::Text(question::noted(context))],
        Part::Explanation(step) => {
            let asked = asked(context, lesson, step);
            let question = asked.predict;
            let id = match lesson.steps()[step].answer {
                Some(answer) if answer.is_right => "plain-right",
                Some(_) => "plain-wrong",
                None => "plain-answer",
            };
            let right = question
                .options
                .get(question.answer)
                .map_or("", |option| context.read(&option.say));
            let text = context.locale.with(id, &[("answer", right.into())]);

            let chosen = lesson.steps()[step].answer.map(|answer| answer.option);
            let options = asked.order.iter().copied().map(|index| AnswerOption {
                label: context.read(&question.options[index].say).replace('`', ""),
                is_chosen: chosen == Some(index),
                is_right: index == question.answer,
            });
            let verdict = Block::Verdict { text, options: options.collect() };
            let reply = from_markdown(asked.reply().map_or("", |reply| context.read(reply)));
            [vec![verdict], reply, from_markdown(context.read(&question.because))].concat()
        }
        Part::Goal(step) if lesson.awaited_goal() == Some(step) => {
            let help = from_markdown(&context.text("playback-plain-goal"));
            [about_goal(context, lesson, "plain-goal", step), help].concat()
        }
        Part::Goal(step) => about_goal(context, lesson, "plain-goal", step),
        Part::Solution(step) => {
            let mut blocks = section(
                context.text("playback-solution"),
                &timed_goal::solution(context, lesson, step),
            );
            if lesson.steps()[step].solution == SolutionState::Shown {
                blocks.push(choice(context, "solution", "playback-run-solution"));
            }
            blocks
        }
        Part::Next(_) => vec![choice(context, "next", "plain-next")],
        Part::Hint(step, hint) => section(
            format!("{} {}", context.text("lesson-hint"), hint + 1),
            &obstacle::hint(context, lesson, step, hint),
        ),
        Part::Challenge => section(
            context.text("board-requirements"),
            &board::requirements(context.locale, lesson.scenario()),
        ),
        Part::BlockedRollout(_) => obstacle::blocked_rollout(context, lesson)
            .map_or_else(Vec::new, |text| section(context.text("obstacle-surge"), &text)),
        Part::Reached(step) => about_goal(context, lesson, "said-goal", step),
        Part::Missed(step) => match &lesson.steps()[step].goal {
            GoalState::Missed { why: Miss::Broken(error), .. } => vec![Block::Text(error.clone())],
            _ => {
                let loss = from_markdown(&unmet::loss(context, lesson, step));
                [loss, about_goal(context, lesson, "plain-missed", step)].concat()
            }
        },
        Part::Mistake(index) => {
            section(context.text("lesson-mistake"), context.read(&spec.wrong[index].because))
        }
        Part::HandIn => from_markdown(&format!(
            "{} {}",
            context.read(&spec.summary),
            context.text("plain-hand-in")
        )),
        Part::Task(step) => {
            section(task_title(context, lesson, step), context.read(&spec.steps[step].say))
        }
        Part::TaskList => tasks::list(context, lesson),
        Part::Resolved(step) => section(
            task_title(context, lesson, step),
            &assessment::incident_state(context, session, step),
        ),
        Part::Withheld | Part::Report => {
            let mut blocks =
                section(context.text("exam-report"), &assessment::report(context, session));
            blocks.extend(next_lesson(context));
            blocks
        }
        Part::Debrief => {
            let mut blocks = match written_pages {
                Some(all) => pages::finish(context, lesson, all),
                None => {
                    let solved = solved_sentence(context, lesson);
                    let table = summary::table(context, lesson);
                    let text = format!("{table}\n{}", context.read(&spec.debrief));
                    [section(solved, &text), deeds(context)].concat()
                }
            };
            blocks.extend(next_lesson(context));
            if summary::offers_dashboard(context) {
                blocks.push(choice(context, "dashboard", "summary-dashboard"));
            }
            if context.class.is_none() {
                blocks.push(choice(context, "home", "home-title"));
            }
            blocks
        }
    }
}

fn next_lesson(context: &Context<'_>) -> Option<Block> {
    let next = ending::next_lesson(context)?;
    let label = next.title.to_owned();
    Some(Block::Choice { line: "next".to_owned(), label })
}

/// What the learner did, below a heading.
fn deeds(context: &Context<'_>) -> Vec<Block> {
    let lines =
        ending::deeds(context).into_iter().map(|deed| format!("{:>5} {}", deed.clock, deed.text));
    let lines: Vec<String> = lines.collect();
    if lines.is_empty() {
        return Vec::new();
    }
    vec![Block::Heading(context.text("lesson-deeds")), Block::Code(lines.join("\n"))]
}

/// The steps whose goals the learner may be working on.
pub fn open_steps(lesson: &Lesson) -> Range<usize> {
    match lesson.assessment() {
        Some(_) => 0..lesson.steps().len(),
        None => lesson.shown()..lesson.shown() + 1,
    }
}

/// Why the goal of a step is not reached, if the learner may be told.
pub fn unmet_blocks(context: &Context<'_>, lesson: &Lesson, step: usize) -> Vec<Block> {
    match unmet::told(context, lesson, step) {
        Some(told) if lesson.assessment().is_some() => {
            section(task_title(context, lesson, step), &told)
        }
        Some(told) => from_markdown(&told),
        None => Vec::new(),
    }
}

fn section(heading: String, markdown: &str) -> Vec<Block> {
    [vec![Block::Heading(heading)], from_markdown(markdown)].concat()
}

fn choice(context: &Context<'_>, line: &str, label: &str) -> Block {
    Block::Choice { line: line.to_owned(), label: context.text(label) }
}

fn asked<'l>(context: &Context<'_>, lesson: &'l Lesson, step: usize) -> Asked<'l> {
    question::asked(context, lesson, step).expect("only a step with a question has this part")
}

fn goal_title<'l>(context: &Context<'_>, lesson: &'l Lesson, step: usize) -> Option<&'l str> {
    Some(context.read(&lesson.scenario().spec().steps[step].goal.as_ref()?.title))
}

/// The text `id` with the title of the step's goal; nothing for a step without one.
fn about_goal(context: &Context<'_>, lesson: &Lesson, id: &str, step: usize) -> Vec<Block> {
    let Some(title) = goal_title(context, lesson, step) else { return Vec::new() };
    vec![Block::Text(context.locale.with(id, &[("title", title.into())]))]
}

fn task_title(context: &Context<'_>, lesson: &Lesson, step: usize) -> String {
    format!("{}. {}", step + 1, goal_title(context, lesson, step).unwrap_or(""))
}

pub fn home(context: &Context<'_>) -> Vec<Block> {
    let list = context.lesson_list;
    let cover = crate::pane::home::cover::Cover::of(context);
    let title = cover.as_ref().map_or_else(|| context.text("home-tagline"), |it| it.title.clone());
    let mut blocks = vec![Block::Heading(format!("podlab: {title}"))];
    blocks.extend(cover.map(|it| it.summary).filter(|it| !it.is_empty()).map(Block::Text));
    blocks.push(Block::Text(context.text("plain-home")));

    let choice = |(line, label)| Block::Choice { line, label };
    let OtherEntries { first, practice } = OtherEntries::of(context);
    blocks.extend(first.into_iter().map(choice));
    for group in course::groups(list, None) {
        blocks.push(Block::Heading(heading_title(context, group.heading)));
        blocks.extend(group.all().map(|lesson| Block::Lesson(entry(context, lesson))));
    }

    blocks.extend((!practice.is_empty()).then(|| Block::Heading(context.text("track-practice"))));
    blocks.extend(practice.into_iter().map(choice));
    blocks.extend([Block::Heading(context.text("track-sandbox")), Block::command("sandbox")]);
    blocks
}

fn entry(context: &Context<'_>, lesson: &Scenario) -> LessonEntry {
    let spec = lesson.spec();
    let title = context.read(&spec.title);
    let is_solved = context.lesson_list.is_solved(lesson.name());

    let id = match course::mark(context.lesson_list, lesson.name()) {
        course::Mark::Mastered => "plain-listed-mastered",
        course::Mark::Solved => "plain-listed-solved",
        _ => "plain-listed",
    };
    LessonEntry {
        name: lesson.name().to_owned(),
        title: title.to_owned(),
        label: context
            .locale
            .with(id, &[("title", title.into()), ("minutes", spec.minutes.into())]),
        summary: context.read(&spec.summary).replace('`', ""),
        minutes: spec.minutes,
        is_solved,
        searched: searched_text(context, lesson),
    }
}
