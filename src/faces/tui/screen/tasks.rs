//! Draws [`tasks`](podlab_app::screen::tasks) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::guidance::{assessment, ending, unmet};
use podlab_app::screen::tasks::{TasksScreen, shown_kind};
use podlab_app::state::active_session::ActiveSession;
use podlab_app::symbols::Meaning;
use podlab_app::target::{Border, Target};
use podlab_engine::Sort;
use podlab_scenario::GoalState;
use podlab_scenario::assessment::AssessmentKind;

use super::exam_sheet::Sheet;
use super::panes::{self, Halves};
use super::{Draw, topology};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::widget::{pane, scroll, text};

impl Draw for TasksScreen {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        let active = context.active?;
        let is_paging = matches!(
            command,
            Command::PageUp | Command::PageDown | Command::WheelUp | Command::WheelDown
        );
        if !command.is_move() || !is_paging && shown_kind(active) == Some(AssessmentKind::Exam) {
            return None;
        }

        let story = panes::halves(context, context.body).story;
        scroll::to(
            self.top,
            command,
            lines(context, active, story).len(),
            text_area(story).height.into(),
        )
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
            topology::paint(context, side, true, buffer, hits);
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
