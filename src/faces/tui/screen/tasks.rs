//! The tasks of an exam or the pager of an on-call night, and afterwards the report.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::guidance::assessment::{self, Way};
use podlab_app::guidance::{ending, unmet};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::symbols::Meaning;
use podlab_app::target::{Border, Target};
use podlab_app::web::content::Content;
use podlab_engine::Sort;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::{GoalState, Lesson, LessonAction};

use super::Screen;
use super::confirm::Confirm;
use super::exam_sheet::Sheet;
use super::panes::{self, Halves};
use super::prompt::Prompt;
use super::topology::Topology;
use super::ui_command::{ShellCommand, UiCommand};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::widget::{pane, scroll, text};

#[derive(Default)]
pub(crate) struct TasksScreen {
    top: usize,
    previous_task: usize,
    /// Where the arrows have moved the cursor among the options of a question.
    cursor: Option<OptionCursor>,
    topology: Topology,
}

#[derive(Clone, Copy)]
struct OptionCursor {
    task: usize,
    option: usize,
}

/// `None` stands for the report.
fn shown_kind(active: &ActiveSession) -> Option<AssessmentKind> {
    let lesson = active.session.lesson();
    lesson.assessment().filter(|_| !lesson.is_finished()).map(|assessment| assessment.kind)
}

fn text_area(area: Rect) -> Rect {
    Rect { x: area.x + 1, width: area.width.saturating_sub(3), ..pane::below_margin(area) }
}

fn lines(context: &ScreenContext<'_>, active: &ActiveSession, area: Rect) -> Vec<Line<'static>> {
    let columns = usize::from(text_area(area).width);
    match shown_kind(active) {
        Some(AssessmentKind::Exam) => Sheet::new(context, columns, 0).lines,
        Some(AssessmentKind::OnCall) => pager_lines(context, active, columns),
        None => {
            let mut report = assessment::report(context, &active.session);
            if let Some(next) = ending::next_lesson(context) {
                let title = ending::next_title(context, &next);
                report += &format!("\n\n**{title}**\n\n{}", context.text("lesson-do-next"));
            }
            markdown::lines(&report, columns, context.theme)
        }
    }
}

/// The rows that the chosen task of an exam needs in `area`, if one is under way.
pub(crate) fn rows_of_task(context: &ScreenContext<'_>, area: Rect) -> Option<u16> {
    context.active.and_then(shown_kind).filter(|kind| *kind == AssessmentKind::Exam)?;
    let sheet = Sheet::new(context, text_area(area).width.into(), 0);
    Some(u16::try_from(sheet.task_lines).unwrap_or(u16::MAX))
}

fn pager_lines(
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    columns: usize,
) -> Vec<Line<'static>> {
    let session = &active.session;
    let spec = session.scenario().spec();
    let mut pages: Vec<_> =
        session.lesson().goals().filter(|(_, _, state)| **state != GoalState::Ahead).collect();
    // Pages that still fire come first.
    pages.stable_sort_by_key(|(_, _, state)| **state != GoalState::Open);

    let mut lines = Vec::new();
    for (index, goal, state) in &pages {
        let meaning = assessment::incident_meaning(state);
        lines.push(context.line(
            format!("{} {}", context.theme.symbol(meaning), context.read(&goal.title)),
            meaning,
        ));
        lines.push(
            context.line(assessment::incident_state(context, session, *index), Meaning::Muted),
        );
        if meaning == Meaning::Bad {
            lines.extend(markdown::lines(
                context.read(&spec.steps[*index].say),
                columns,
                context.theme,
            ));
        }
        if let Some(told) = unmet::told(context, session.lesson(), *index) {
            lines.extend(markdown::lines(&told, columns, context.theme));
        }
        lines.push(Line::default());
    }

    let closing = assessment::pager_advice(context, session.lesson());
    lines.extend(markdown::lines(&closing, columns, context.theme));
    lines
}

fn confirm_hand_in(context: &ScreenContext<'_>, lesson: &Lesson) -> UiCommand {
    let id = if lesson.goals().next().is_some() { "exam-hand-in" } else { "exam-hand-in-answers" };
    let question = assessment::with_what_is_open(context, lesson, id);
    UiCommand::Open(Box::new(Confirm::new(question, UiCommand::Lesson(LessonAction::HandIn))))
}

impl TasksScreen {
    /// The option that has the cursor: at first the answer that was given.
    fn option(&self, active: &ActiveSession) -> usize {
        let moved = self.cursor.filter(|cursor| cursor.task == active.task);
        let given = active.session.lesson().steps().get(active.task).and_then(|step| step.answer);
        moved.map(|cursor| cursor.option).or(given.map(|answer| answer.option)).unwrap_or(0)
    }

    /// `None` for an action that is not about the options.
    fn at_question(&mut self, action: &Action, active: &ActiveSession) -> Option<Vec<UiCommand>> {
        let step = active.task;
        let lesson = active.session.lesson();
        let count = lesson.exam_question(step)?.options.len();
        let choose = |option| UiCommand::Lesson(LessonAction::Choose { step, option });

        let option = self.option(active);
        self.cursor = None;
        match action {
            Action::Up | Action::Down => {
                let option = scroll::moved(option, action, count, count)?;
                self.cursor = Some(OptionCursor { task: step, option });
                Some(vec![UiCommand::Handled])
            }
            Action::Answer(clicked) => Some(vec![choose(*clicked)]),
            Action::Enter => {
                let next = (step + 1).min(lesson.steps().len() - 1);
                Some(vec![choose(option), UiCommand::SelectTask(next)])
            }
            _ => None,
        }
    }

    fn in_exam(&mut self, action: &Action, active: &ActiveSession) -> Vec<UiCommand> {
        self.top = 0;
        let previous = std::mem::replace(&mut self.previous_task, active.task);
        if let Some(commands) = self.at_question(action, active) {
            return commands;
        }

        let lesson = active.session.lesson();
        let count = lesson.steps().len();
        let go =
            |action| scroll::moved(active.task, action, count, count).map(UiCommand::SelectTask);
        Vec::from_iter(match action {
            Action::Flag => Some(UiCommand::Lesson(LessonAction::Flag(active.task))),
            Action::Enter => assessment::way_to_host(lesson, active.task).map(|way| match way {
                Way::There { .. } => UiCommand::Open(Box::new(Prompt::new(""))),
                Way::FromBase { host } => {
                    UiCommand::Shell(ShellCommand::Run(format!("ssh {host}")))
                }
                Way::FromOther { .. } => UiCommand::Shell(ShellCommand::Exit),
            }),
            Action::UndoMove => Some(UiCommand::SelectTask(previous)),
            Action::Left => go(&Action::Up),
            Action::Right => go(&Action::Down),
            _ => go(action),
        })
    }
}

impl Screen for TasksScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Tasks
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        let Some(active) = context.active else { return String::new() };
        match shown_kind(active) {
            Some(AssessmentKind::Exam) => {
                assessment::task_heading(context, active.session.lesson(), active.task)
            }
            Some(AssessmentKind::OnCall) => context.text("night-pager"),
            None => context.text("exam-report"),
        }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(active) = context.active else { return Vec::new() };
        let Halves { story, side } = panes::halves(context, context.body);
        let is_for_picture = matches!(
            action,
            Action::SelectItem(_)
                | Action::Menu
                | Action::Why
                | Action::Describe
                | Action::Logs
                | Action::Fault
        );
        match action {
            Action::Focus(_) => return vec![UiCommand::Handled],
            _ if is_for_picture => {
                return self.topology.update_in(action, context, side.unwrap_or(context.body));
            }
            _ => {}
        }

        let kind = shown_kind(active);
        if *action == Action::HandIn && kind.is_some() {
            return vec![confirm_hand_in(context, active.session.lesson())];
        }

        if *action == Action::Enter
            && let Some(next) = ending::next_lesson(context)
        {
            return vec![UiCommand::open_next(next, context.locale)];
        }

        // In an exam the arrows choose the task, and only the page keys and the wheel scroll.
        if kind == Some(AssessmentKind::Exam)
            && !matches!(
                action,
                Action::PageUp | Action::PageDown | Action::WheelUp | Action::WheelDown
            )
        {
            return self.in_exam(action, active);
        }

        let count = lines(context, active, story).len();
        let height = text_area(story).height.into();
        let Some(top) = scroll::scrolled(self.top, action, count, height) else {
            return Vec::new();
        };
        self.top = top;
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(active) = context.active else { return };
        let Halves { story: area, side } = panes::halves(context, area);
        if let Some(side) = side.filter(|_| !panes::has_reference_beside_task(context)) {
            hits.add(side, Target::Pane);
            let focus = pane::Focus::here_if(self.topology.has_choice());
            self.topology.paint_in(context, side, focus, buffer, hits);
        }
        if context.is_on_page() {
            return;
        }

        hits.add(area, Target::Pane);
        if let Some(side) = side {
            hits.add(Rect { x: side.x - 1, width: 1, ..side }, Target::Border(Border::Story));
        }
        let inside = pane::below_margin(panes::paint_ground(context, area, buffer));
        let text_area = text_area(area);
        let last_top = |count: usize| self.top.min(count.saturating_sub(inside.height.into()));

        let count = if shown_kind(active) == Some(AssessmentKind::Exam) {
            let sheet = Sheet::new(context, text_area.width.into(), self.option(active));
            sheet.paint(text_area, last_top(sheet.lines.len()), buffer, hits);
            sheet.lines.len()
        } else {
            let lines = lines(context, active, area);
            text::put_lines(buffer, text_area, &lines[last_top(lines.len())..]);
            lines.len()
        };
        scroll::bar(buffer, inside, context.theme, last_top(count), count);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        self.topology.for_page(context)
    }
}
