//! Draws [`load`](podlab_app::screen::load) in a terminal.

mod chart;

use std::sync::atomic::Ordering;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::pane::load::{pod_lines, series, words};
use podlab_app::pane::trace::origin::Author;
use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;
use podlab_app::screen::load::LoadScreen;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::target::Target;
use podlab_session::Load;

use super::canvas::Canvas;
use super::{Draw, HitAreas};
use crate::screen_context::ScreenContext;
use crate::widget::scroll;
use chart::Chart;

/// The losses and the figures below the chart.
const TEXT_ROWS: u16 = 2;
/// From this height on, blank rows set off the list of clients.
const TALL: u16 = 20;
/// From this width on, the row of a client also has the total of its losses.
const WIDE: u16 = 64;

impl Draw for LoadScreen {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let mut canvas = Canvas::new(context.theme, area, buffer);
        let loads = context.cluster().map_or(&[][..], |cluster| cluster.loads());
        let (Some(active), Some(load)) = (context.active, loads.get(self.client).or(loads.last()))
        else {
            return canvas.paragraph(1, area.height, &context.text("load-none"), Ink::Muted);
        };

        let columns = canvas.area.width.saturating_sub(chart::GUTTER + 1);
        self.columns.store(columns, Ordering::Relaxed);
        let top = list(self, context, active, &mut canvas, hits);
        details(self, context, active, load, &mut canvas, top);
    }
}

fn list(
    screen: &LoadScreen,
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    canvas: &mut Canvas<'_>,
    hits: &mut HitAreas,
) -> u16 {
    let loads = active.session.cluster().loads();
    let chosen = screen.client.min(loads.len() - 1);
    let Rect { width, height, .. } = canvas.area;
    let gap = u16::from(height >= TALL);
    let room = height.saturating_sub(2 * gap + chart::ROWS_MIN + TEXT_ROWS).clamp(1, 6);
    let shown = loads.len().min(room.into());

    let first = scroll::first(chosen, loads.len(), shown);
    for (y, index) in (gap..).zip(first..first + shown) {
        let load = &loads[index];
        let mut lead = Phrase::default();
        if loads.len() > 1 {
            lead = Ink::Yours.say(if index == chosen {
                canvas.theme.pick("▸ ", "> ")
            } else {
                "  "
            });
        }
        if shown < loads.len() {
            lead = lead.join(Ink::Muted.say(format!("{}/{} ", index + 1, loads.len())));
        }

        let ink = if index == chosen { Ink::Strong } else { Ink::Plain };
        let client = words::client(context, load, ink);
        let stats = load.since(active.session.cluster_arrived_at());
        let spare = width.saturating_sub(lead.width() + client.width() + 2).max(width / 3);
        let spare = if width < WIDE { width / 3 } else { spare };
        let standing = words::standing(context, load, stats).fit(spare, canvas.theme.symbols());
        let x = width.saturating_sub(standing.width());

        let client = client.fit(x.saturating_sub(lead.width() + 1), canvas.theme.symbols());
        canvas.say(0, y, lead.join(client));
        canvas.say(x, y, standing);
        hits.add(canvas.row(y), Target::Row { index, opens: false });
    }
    2 * gap + shown as u16
}

fn details(
    screen: &LoadScreen,
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    load: &Load,
    canvas: &mut Canvas<'_>,
    top: u16,
) {
    let axis = screen.axis(active);
    let origins = screen.origins.read(active, ());
    let actions: Vec<_> = origins.0.iter().filter(|it| it.author == Author::Learner).collect();
    let columns = series::columns(load, context.now(), axis);
    let cursor = screen.cursor(axis, &columns);
    let chart = Chart {
        context,
        axis,
        rate: load.spec.rate.into(),
        columns: &columns,
        costs: &series::costs(load, &actions, axis),
        pods: &pod_lines::of(context, &screen.lives, &load.spec.name),
        cursor: cursor.map(|(column, _)| column),
    };
    let bottom = canvas.area.height.saturating_sub(TEXT_ROWS).max(top + 4);
    chart.paint(canvas, top..bottom);

    let sentence = match cursor {
        Some((_, second)) => words::reading(context, second, axis.first),
        None => words::losses(context, load.since(active.session.cluster_arrived_at())),
    };
    canvas.say(0, bottom, sentence.clone());
    canvas.say(0, bottom + 1, words::figures(context, load));

    let dot = Ink::Good.say(canvas.theme.pick("●", "*"));
    let legend = dot.and(Ink::Muted.say(context.text("load-takeover")));
    let x = canvas.area.width.saturating_sub(legend.width());
    let has_dots = chart.pods.iter().flatten().any(|span| chart.is_takeover(span));
    if has_dots && x >= sentence.width() + 2 && bottom - top > chart::ROWS_MIN {
        canvas.say(x, bottom, legend);
    }
}
