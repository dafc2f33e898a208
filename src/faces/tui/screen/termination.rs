//! Draws [`termination`](podlab_app::screen::inspector::termination) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::pane::termination::{Row, rows};
use podlab_app::screen::inspector::termination::{Side, TerminationScreen};
use podlab_app::symbols::Meaning;
use podlab_engine::SimDuration;
use podlab_explain::PodTermination;

use super::Draw;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, termination_lanes, text};

impl Draw for TerminationScreen {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        // The arrows choose another termination.
        let sides =
            self.shown(context).filter(|_| !matches!(command, Command::Up | Command::Down))?.sides;
        let width = (usize::from(context.body.width) / sides.len().max(1)).saturating_sub(2);
        let count =
            sides.iter().map(|side| lines(context, &side.termination, width).len()).max()?;
        let height = context.body.height.saturating_sub(termination_lanes::ROWS + 2);
        scroll::to(self.top, command, count, height.into())
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let Some(shown) = self.shown(context) else {
            let inside = pane::section(
                buffer,
                area,
                context.theme,
                &context.text("ending-title"),
                pane::Focus::Here,
            );
            let text = context.text("ending-none");
            let text = text::wrap(&text, usize::from(inside.width).saturating_sub(4));
            for (row, line) in (1..).zip(text) {
                text::put_at(buffer, inside, (2, row), &line, context.style(Meaning::Muted));
            }
            return;
        };

        let axis = shown.axis();
        let width = area.width / shown.sides.len() as u16;
        for (number, side) in (0..).zip(&shown.sides) {
            let x = area.x + number * width;
            let is_last = usize::from(number) + 1 == shown.sides.len();
            let part = Rect { x, width: if is_last { area.right() - x } else { width }, ..area };
            let focus = pane::Focus::here_if(number == 0);
            draw_termination(context, side, (axis, self.top, focus), part, buffer);
        }

        let index = format!(" {} ", shown.place());
        let column = area.width.saturating_sub(text::width(&index) as u16 + 2);
        text::put_at(
            buffer,
            area,
            (column, area.height.saturating_sub(1)),
            &index,
            context.style(Meaning::Muted),
        );
    }
}

fn lines(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    width: usize,
) -> Vec<Line<'static>> {
    let lines_of = |row| match row {
        Row::Event { when, text, meaning } => {
            let head = format!("{when:>8} {} ", context.theme.symbol(meaning));
            let indent = text::width(&head);
            let heads = std::iter::once(head).chain(std::iter::repeat(" ".repeat(indent)));
            let parts = heads.zip(text::wrap(&text, width.saturating_sub(indent)));
            parts
                .map(|(head, part)| context.spans(vec![(head, Meaning::Muted), (part, meaning)]))
                .collect()
        }
        Row::Repeats(text) => vec![context.line(format!("{:>11}{text}", ""), Meaning::Muted)],
        Row::GoesOn(text) => vec![context.line(text, Meaning::Busy)],
    };
    rows(context, termination).into_iter().flat_map(lines_of).collect()
}

fn draw_termination(
    context: &ScreenContext<'_>,
    side @ Side { branch, termination, now }: &Side,
    (axis, top, focus): (SimDuration, usize, pane::Focus),
    area: Rect,
    buffer: &mut Buffer,
) {
    let lost = side.losses(context);
    let branch = if branch.is_empty() { String::new() } else { format!("{branch}  ") };
    let name = text::pod_name(
        &termination.pod.name,
        usize::from(area.width).saturating_sub(30).max(12),
        context.theme.ellipsis(),
    );
    let caption = format!("{branch}{name}  {}  {lost}", context.clock(termination.started_at));
    let inside = pane::section(buffer, area, context.theme, &caption, focus);

    let drawn = termination_lanes::draw(context, termination, *now, axis, inside, buffer);
    let list = Rect { y: inside.y + drawn, height: inside.height.saturating_sub(drawn), ..inside };
    let all = lines(context, termination, usize::from(list.width));
    scroll::draw_lines(buffer, list, context.theme, top, &all);
}
