//! The tasks of an exam or the pager of an on-call night, and afterwards the report.

use podlab_scenario::LessonAction;
use podlab_scenario::assessment::AssessmentKind;

use super::{Screen, cluster, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::guidance::assessment::{self, Way};
use crate::guidance::ending;
use crate::menus;
use crate::screen_name::{Focus, ScreenName};
use crate::state::active_session::ActiveSession;
use crate::web::content::Content;

#[derive(Default)]
pub struct TasksScreen {
    pub top: usize,

    /// Where the arrows have moved the cursor among the options of a question.
    cursor: Option<OptionCursor>,
}

#[derive(Clone, Copy)]
pub struct OptionCursor {
    task: usize,
    pub option: usize,
}

/// `None` stands for the report.
pub fn shown_kind(active: &ActiveSession) -> Option<AssessmentKind> {
    let lesson = active.session.lesson();
    lesson.assessment().filter(|_| !lesson.is_finished()).map(|assessment| assessment.kind)
}

impl TasksScreen {
    pub fn option(&self, active: &ActiveSession) -> usize {
        let moved = self.cursor.filter(|cursor| cursor.task == active.task);
        let given = active.session.lesson().steps().get(active.task).and_then(|step| step.answer);
        moved.map(|cursor| cursor.option).or(given.map(|answer| answer.option)).unwrap_or(0)
    }

    fn at_question(&mut self, command: &Command, active: &ActiveSession) -> Option<Vec<Command>> {
        let step = active.task;
        let lesson = active.session.lesson();
        let count = lesson.exam_question(step)?.options.len();
        let choose = |option| Command::Lesson(LessonAction::Choose { step, option });

        let option = self.option(active);
        self.cursor = None;
        match command {
            Command::Up | Command::Down => {
                let option = scroll::moved(option, command, count, count)?;
                self.cursor = Some(OptionCursor { task: step, option });
                Some(vec![Command::Handled])
            }
            Command::Answer(given) if *given < count => Some(vec![choose(*given)]),
            Command::Enter => {
                let next = (step + 1).min(lesson.steps().len() - 1);
                Some(vec![choose(option), Command::SelectTask(next)])
            }
            _ => None,
        }
    }

    fn in_exam(&mut self, command: &Command, active: &ActiveSession) -> Vec<Command> {
        self.top = 0;

        if let Some(commands) = self.at_question(command, active) {
            return commands;
        }

        let lesson = active.session.lesson();
        let count = lesson.steps().len();
        let go =
            |command| scroll::moved(active.task, command, count, count).map(Command::SelectTask);
        Vec::from_iter(match command {
            Command::Enter => way_to_host(active),

            Command::Left => go(&Command::Up),
            Command::Right => go(&Command::Down),
            _ => go(command),
        })
    }
}

impl Screen for TasksScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Tasks
    }

    fn title(&self, context: &Context<'_>) -> String {
        let Some(active) = context.active else { return String::new() };
        match shown_kind(active) {
            Some(AssessmentKind::Exam) => {
                assessment::task_heading(context, active.session.lesson(), active.task)
            }
            Some(AssessmentKind::OnCall) => context.text("night-pager"),
            None => context.text("exam-report"),
        }
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(active) = context.active else { return Vec::new() };
        match (command, shown_kind(active)) {
            (Command::Enter, _) if let Some(next) = ending::next_lesson(context) => {
                vec![menus::open_next(next, context.locale)]
            }
            (_, Some(AssessmentKind::Exam)) => self.in_exam(command, active),
            _ => Vec::new(),
        }
    }

    fn scroll_to(&mut self, top: usize) {
        self.top = top;
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        cluster::view(context)
    }
}

/// What leads to the host of the chosen task, if it has one.
pub fn way_to_host(active: &ActiveSession) -> Option<Command> {
    Some(match assessment::way_to_host(active.session.lesson(), active.task)? {
        Way::There { .. } => Command::Focus(Focus::Shell),
        Way::FromBase { host } => Command::RunInShell(format!("ssh {host}")),
        Way::FromOther { .. } => Command::ExitShell,
    })
}
