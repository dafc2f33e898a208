//! Quotas: the limits of each namespace and their usage.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::pane::quota::{self, Limit, Quota};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::web::board::{Board, BoardBlock, Field};
use podlab_app::web::content::Content;
use podlab_model::{Kind, Object};

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{gauge, pane, scroll, text};

/// Column widths.
const NAME: usize = 26;
const AMOUNT: usize = 10;

#[derive(Default)]
pub(crate) struct QuotaScreen {
    cursor: usize,
}

fn meaning(limit: &Limit) -> Meaning {
    gauge::meaning(limit.used.thousandths, limit.hard.thousandths)
}

fn lines(
    context: &ScreenContext<'_>,
    quota: &Quota,
    is_selected: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let symbol = context.theme.pointer(is_selected);
    let style = context.style(if is_selected { Meaning::Selected } else { Meaning::Accent });
    let mut lines = vec![text::line(format!("{symbol} {}", quota.name), style)];

    let width = columns.saturating_sub(NAME + 2 * AMOUNT + 9).clamp(4, 50);
    for limit @ Limit { resource, used, hard } in &quota.limits {
        lines.push(context.spans(vec![
            (format!("    {}", text::fit(resource, NAME, "~")), Meaning::Text),
            (gauge::bar(context.theme, used.thousandths, hard.thousandths, width), meaning(limit)),
            (format!(" {:>AMOUNT$}", used.text), meaning(limit)),
            (format!(" / {:<AMOUNT$}", hard.text), Meaning::Muted),
        ]));
    }

    for refusal in &quota.refusals {
        for (row, part) in text::wrap(refusal, columns.saturating_sub(6)).into_iter().enumerate() {
            let symbol = if row == 0 { context.theme.symbol(Meaning::Bad) } else { " " };
            lines.push(context.line(format!("  {symbol} {part}"), Meaning::Bad));
        }
    }

    lines.push(Line::default());
    lines
}

fn fields(limit: &Limit) -> Vec<Field> {
    let Limit { resource, used, hard } = limit;
    let amounts = Field::new(format!("{} / {}", used.text, hard.text), meaning(limit));
    vec![Field::plain(resource), amounts.with_gauge(used.thousandths, hard.thousandths)]
}

impl Screen for QuotaScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Quota
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-quota")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let quotas = context.objects(Kind::ResourceQuota);
        let action = if *action == Action::Cycle { &Action::Down } else { action };
        if let Some(cursor) = scroll::moved(self.cursor, action, quotas.len(), 4) {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }
        quotas
            .get(self.cursor)
            .map(Object::key)
            .map_or_else(Vec::new, |key| object_actions::commands(action, &key, context))
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = pane::section(
            buffer,
            area,
            context.theme,
            &context.text("view-quota"),
            pane::Focus::Here,
        );

        let mut all = Vec::new();
        let mut starts = Vec::new();
        for (index, quota) in quota::all(context).iter().enumerate() {
            starts.push(all.len());
            all.extend(lines(context, quota, index == self.cursor, usize::from(inside.width)));
        }
        if all.is_empty() {
            pane::placeholder(buffer, inside, context.theme, &context.text("quota-none"));
        }

        let start = starts.get(self.cursor).copied().unwrap_or(0);
        let top = start.min(all.len().saturating_sub(inside.height.into()));
        scroll::draw_lines(buffer, inside, context.theme, top, &all);

        for (row, line) in inside.rows().zip(top..) {
            if let Some(index) = starts.iter().position(|start| *start == line) {
                hits.add(row, Target::Row { index, opens: index == self.cursor });
            }
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let (mut board, quotas) = (Board::default(), quota::all(context));
        board.facts(quotas.is_empty().then(|| Field::muted(context.text("quota-none"))));

        for (first, quota) in quotas.iter().enumerate() {
            // A name is a row of its own, so that it can be chosen.
            let (rows, cursor) = (vec![vec![Field::plain(&quota.name)]], Some(self.cursor));
            board.blocks.push(BoardBlock::Table { heads: Vec::new(), rows, cursor, first });
            board.list(quota.limits.iter().map(fields));
            board.facts(quota.refusals.iter().map(|it| Field::marked(it, Meaning::Bad)));
        }
        board.into()
    }
}
