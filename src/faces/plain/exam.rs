//! The commands of an exam in the plain mode. One with hosts or questions shows a task at a time.

use podlab_app::command::Command;
use podlab_app::context::{Context, Medium};
use podlab_app::guidance::assessment::{self, Way};
use podlab_app::plain::block::{Block, from_markdown};
use podlab_app::plain::tasks::{is_paged, list};
use podlab_app::state::terminals::Terminals;
use podlab_app::{App, secrets};
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::{Lesson, LessonAction};
use podlab_terminal::Terminal;

/// What has been printed of an exam.
#[derive(Default)]
pub(crate) struct Exam {
    task: Option<usize>,
    /// The step on whose host the learner is, or was until the way on is printed.
    host: Option<usize>,
}

impl Exam {
    /// The chosen task, if it is another than before; or else the way on, after an `exit`.
    pub(crate) fn poll(&mut self, context: &Context<'_>) -> Vec<Block> {
        let active = context.active.expect("a session is open");
        let lesson = active.session.lesson();
        if !is_paged(lesson) || lesson.is_finished() {
            return Vec::new();
        }

        self.host = lesson.visited_step().or(self.host);
        if self.task.replace(active.task) != Some(active.task) {
            return task(context, lesson, active.task);
        }

        // ssh has its last word first.
        let is_back = lesson.is_at_base() && active.terminal().is_some_and(Terminal::is_at_prompt);
        match self.host.take_if(|_| is_back) {
            None => Vec::new(),
            Some(left) if left == active.task => ways_on(context),
            Some(_) => [way_to_host(lesson, active.task), ways_on(context)].concat(),
        }
    }

    /// `None` if the line is no command of an exam that is under way.
    pub(crate) fn command(&mut self, app: &mut App, word: &str, rest: &str) -> Option<Vec<Block>> {
        let context = app.context_for(Medium::Lines);
        let active = context.active?;
        secrets::running_assessment(&active.session)
            .filter(|kind| *kind == AssessmentKind::Exam)?;
        let lesson = active.session.lesson();

        let count = lesson.steps().len();
        let named = match rest {
            "" => Some(active.task),
            _ => rest.parse::<usize>().ok().filter(|it| (1..=count).contains(it)).map(|it| it - 1),
        };
        let next = (active.task + 1) % count.max(1);

        match (word, rest, named) {
            ("tasks", "", _) => Some(
                [list(&context, lesson), vec![choice(&context, "finish", "plain-finish")]].concat(),
            ),
            ("task" | "flag", _, None) => {
                let text = context.locale.with("plain-no-task", &[("count", count.into())]);
                Some(vec![Block::Text(text)])
            }
            ("task", _, Some(step)) => Some(self.show(app, step)),
            ("next", "", _) => Some(self.show(app, next)),
            ("flag", _, Some(step)) => {
                let was_flagged = lesson.steps().get(step)?.is_flagged;
                let id = if was_flagged { "plain-unflagged" } else { "plain-flagged" };
                let text = context.locale.with(id, &[("number", (step + 1).into())]);
                app.update(Command::Lesson(LessonAction::Flag(step)));
                Some(vec![Block::Text(text)])
            }
            (number, "", _) | ("answer", number, _) => {
                let option = number.parse::<usize>().ok()?.checked_sub(1)?;
                lesson.exam_question(active.task)?.options.get(option)?;
                Some(self.answer(app, active.task, option))
            }
            _ => None,
        }
    }

    fn show(&mut self, app: &mut App, step: usize) -> Vec<Block> {
        app.update(Command::SelectTask(step));
        self.task = Some(step);

        let context = app.context_for(Medium::Lines);
        task(&context, context.session().expect("an exam is open").lesson(), step)
    }

    fn answer(&mut self, app: &mut App, step: usize, option: usize) -> Vec<Block> {
        app.update(Command::Lesson(LessonAction::Choose { step, option }));

        let context = app.context_for(Medium::Lines);
        let lesson = context.session().expect("an exam is open").lesson();
        if step + 1 < lesson.steps().len() {
            return self.show(app, step + 1);
        }

        let text = assessment::with_what_is_open(&context, lesson, "plain-last-question");
        vec![Block::Text(text), choice(&context, "tasks", "plain-tasks")]
    }
}

fn task(context: &Context<'_>, lesson: &Lesson, index: usize) -> Vec<Block> {
    let Some(step) = lesson.scenario().spec().steps.get(index) else { return Vec::new() };
    let mut heading = assessment::task_heading(context, lesson, index);
    if let Some(goal) = &step.goal {
        let points = context.locale.with("exam-points", &[("points", step.points().into())]);
        heading += &format!(": {} ({points})", context.read(&goal.title));
    }

    let mut blocks = vec![Block::Heading(heading)];
    blocks.extend(from_markdown(context.read(&step.say)));
    if let Some(question) = lesson.exam_question(index) {
        blocks.extend(from_markdown(context.read(&question.ask)));
        let chosen = lesson.steps()[index].answer.map(|answer| answer.option);

        for (number, option) in question.options.iter().enumerate() {
            let mut label = context.read(&option.say).replace('`', "");
            if chosen == Some(number) {
                label += &format!(" ({})", context.text("plain-mark-chosen"));
            }
            blocks.push(Block::Choice { line: (number + 1).to_string(), label });
        }
    }

    blocks.extend(way_to_host(lesson, index));
    blocks.push(choice(context, "flag", "plain-flag"));
    blocks.extend(ways_on(context));
    blocks
}

fn way_to_host(lesson: &Lesson, step: usize) -> Vec<Block> {
    let way = assessment::way_to_host(lesson, step);
    way.iter().flat_map(Way::commands).map(Block::command).collect()
}

fn ways_on(context: &Context<'_>) -> Vec<Block> {
    vec![choice(context, "next", "plain-next-task"), choice(context, "tasks", "plain-tasks")]
}

fn choice(context: &Context<'_>, line: &str, label: &str) -> Block {
    Block::Choice { line: line.to_owned(), label: context.text(label) }
}
