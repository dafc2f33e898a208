//! Draws all lanes of a recording with its tables, and leads from a moment in them to the cluster.

use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::{Action, TimeCommand, View};
use podlab_app::lab::history_pane;
use podlab_app::lab::lanes::Lanes;
use podlab_app::lab::report::Sentence;
use podlab_app::lab::table::Table;
use podlab_app::lab::time_chart::TimeChart;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap;
use crate::widget::{scroll, text};

/// A page has room for finer cells than a terminal.
const COLUMNS_ON_PAGE: usize = 110;
const AIRY_ROWS_MIN: u16 = 26;

#[derive(Default)]
pub(super) struct LanesView {
    top: usize,
    /// The lines that did not fit when it was last drawn.
    hidden: AtomicUsize,
}

pub(super) fn of(context: &ScreenContext<'_>, area: Rect) -> Option<Lanes> {
    Lanes::of(
        context,
        if context.is_on_page() { COLUMNS_ON_PAGE } else { area.width.saturating_sub(1).into() },
    )
}

/// The index by which the first cell is selected. Those before it are the clients, and this view.
fn first_cell(context: &ScreenContext<'_>) -> usize {
    context.cluster().map_or(0, |it| it.loads().len()) + 1
}

impl LanesView {
    /// `None` for an action that is not about the lanes.
    pub(super) fn update(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
    ) -> Option<Vec<UiCommand>> {
        let (hidden, page) =
            (self.hidden.load(Relaxed), usize::from(context.body.height).max(6) - 5);
        let top = self.top.min(hidden);
        self.top = match action {
            Action::Up | Action::WheelUp => top.saturating_sub(1),
            Action::Down if top < hidden => top + 1,
            Action::WheelDown => top + 1,
            Action::PageUp => top.saturating_sub(page),
            Action::Cycle if top == hidden => 0,
            Action::Cycle | Action::PageDown => top + page,
            _ => return look(action, context),
        };
        Some(vec![UiCommand::Handled])
    }

    pub(super) fn paint(
        &self,
        context: &ScreenContext<'_>,
        lanes: &Lanes,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let columns = usize::from(area.width.saturating_sub(1));
        let line = |parts: Vec<Sentence>| {
            context.spans(parts.into_iter().map(|it| (it.text, it.meaning)).collect())
        };
        let table =
            |table: &Table| table.lines(columns, context.theme.ellipsis()).into_iter().map(line);

        // The headline stays while the rest scrolls.
        let gap = vec![Line::default(); usize::from(area.height >= AIRY_ROWS_MIN)];
        let head = [gap.clone(), prose(context, &lanes.headline, columns), gap].concat();
        text::put_lines(buffer, area, &head);
        let area = Rect { y: area.y + head.len() as u16, ..area }.intersection(area);

        let comparison = lanes.variants.as_ref().or(lanes.comparison.as_ref());
        let mut lines = Vec::from_iter(comparison.into_iter().flat_map(table));
        let chart_top = lines.len();
        if let Some(chart) = &lanes.chart {
            lines.extend(chart.lines(context.symbols).into_iter().map(line));
            lines.extend([
                line(TimeChart::legend(&[chart], context.locale, context.symbols)),
                Line::default(),
            ]);
        }
        lines.extend(lanes.table.iter().flat_map(table));
        lines.extend(prose(context, &lanes.ending, columns));
        lines.extend(listing(context, &lanes.listing));
        lines.extend(prose(
            context,
            &[Sentence::new(context.text("lanes-keys"), Meaning::Muted)],
            columns,
        ));

        let hidden = lines.len().saturating_sub(area.height.into());
        let top = self.top.min(hidden);
        self.hidden.store(hidden, Relaxed);
        text::put_lines(buffer, area, &lines[top..]);
        scroll::bar(buffer, area, context.theme, top, lines.len());

        // It may cover the account, whose keys the footer goes on offering.
        if let Some(active) = context.active
            && active.session.lesson().is_sandbox()
        {
            hits.seen.lab_offers = history_pane::pane(context, active).offers;
            hits.seen.must_read_on = top < hidden;
        }

        let Some(chart) = &lanes.chart else { return };
        let [from, to] =
            [chart_top, chart_top + chart.rows.len() + 2].map(|it| it.saturating_sub(top) as u16);
        for cell in 0..chart.cells {
            let place = Rect::new(
                area.x + (chart.first_column() + cell) as u16,
                area.y + from,
                1,
                to - from,
            )
            .intersection(area);
            hits.add(place, Target::Button(Action::Select(first_cell(context) + cell)));
            if lanes.cursor == Some(cell) {
                buffer.set_style(place, context.style(Meaning::Selected));
            }
        }
    }
}

/// The arrows go from change to change, and enter or a click shows the picture of that moment.
fn look(action: &Action, context: &ScreenContext<'_>) -> Option<Vec<UiCommand>> {
    let Lanes { chart, cursor, .. } = of(context, context.body)?;
    let (chart, arrived_at) = (chart?, context.session()?.arrived_at());
    let changes = chart.changes();
    let mut changes = changes.iter().copied();

    let cell = match *action {
        Action::Left => changes.rfind(|it| cursor.is_none_or(|here| *it < here)).or(cursor),
        Action::Right => changes.find(|it| *it > cursor.unwrap_or(0)).or(cursor),
        Action::Enter => cursor,
        Action::Select(index) => index.checked_sub(first_cell(context)),
        _ => None,
    };
    let mut commands =
        vec![UiCommand::Time(TimeCommand::LookAt(arrived_at.max(*chart.instants.get(cell?)?)))];
    commands.extend(
        matches!(action, Action::Enter | Action::Select(_))
            .then_some(UiCommand::View(View::Lesson)),
    );
    Some(commands)
}

pub(in crate::screen) fn prose(
    context: &ScreenContext<'_>,
    sentences: &[Sentence],
    columns: usize,
) -> Vec<Line<'static>> {
    let pieces = crate::screen::lab::pieces(context, sentences);
    let rows = line_wrap::wrap(&pieces, columns.max(3) - 2).into_iter();
    rows.map(|row| {
        text::spans([vec![("  ".to_owned(), context.style(Meaning::Text))], row].concat())
    })
    .collect()
}

/// YAML is never wrapped, since its indentation matters.
pub(in crate::screen) fn listing(
    context: &ScreenContext<'_>,
    yaml: &[String],
) -> Vec<Line<'static>> {
    yaml.iter().map(|line| context.spans(vec![(format!("  {line}"), Meaning::Muted)])).collect()
}
