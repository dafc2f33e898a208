//! Draws [`route`](podlab_app::screen::inspector::route) in a terminal.

mod map;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::screen::inspector::route::RouteScreen;
use podlab_app::symbols::Meaning;
use podlab_session::{RequestTrace, TraceSource, TraceTarget};

use super::Draw;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

impl Draw for RouteScreen {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        let count = trace(self, context)
            .map_or(1, |trace| hops(context, &trace, context.body.width.into()).len());
        scroll::to(self.top, command, count, usize::from(context.body.height) / 2)
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let from = shown(&self.sender(context));
        let caption = format!("{from} {} {}", context.theme.pick("→", "->"), self.target(context));
        let inside = pane::section(buffer, area, context.theme, &caption, pane::Focus::Here);
        let inside = Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };

        let trace = match trace(self, context) {
            Ok(trace) => trace,
            Err(why) => {
                return text::put_at(buffer, inside, (0, 1), &why, context.style(Meaning::Bad));
            }
        };

        let height = map::draw(context, &trace, inside, buffer);
        let below =
            Rect { y: inside.y + height, height: inside.height.saturating_sub(height), ..inside };
        let lines = hops(context, &trace, usize::from(below.width));
        scroll::draw_lines(buffer, below, context.theme, self.top, &lines);
    }
}

fn trace(screen: &RouteScreen, context: &ScreenContext<'_>) -> Result<RequestTrace, String> {
    let target = screen.target(context);
    let target = TraceTarget::parse(&target).ok_or_else(|| context.text("route-bad-target"))?;
    let Some(cluster) = context.cluster() else { return Err(String::new()) };
    cluster.trace_url(&screen.sender(context), &target)
}

fn shown(source: &TraceSource) -> String {
    match source {
        TraceSource::Pod(_, name) => format!("pod/{name}"),
        TraceSource::Node(name) => format!("node/{name}"),
        TraceSource::Outside => "outside".to_owned(),
    }
}

fn hops(context: &ScreenContext<'_>, trace: &RequestTrace, columns: usize) -> Vec<Line<'static>> {
    const HOP: usize = 9;
    const PLACE: usize = 20;
    let ellipsis = context.theme.ellipsis();

    let mut lines = Vec::new();
    for (index, hop) in trace.hops.iter().enumerate() {
        let is_end = index + 1 == trace.hops.len() && !trace.arrives;
        let style = context.style(if is_end { Meaning::Bad } else { Meaning::Text });
        let rows = text::wrap(&hop.what, columns.saturating_sub(HOP + PLACE + 2).max(20));
        for (number, row) in rows.into_iter().enumerate() {
            let (first, place) = if number == 0 {
                (hop.hop, text::squeeze(&hop.place, PLACE, ellipsis))
            } else {
                ("", String::new())
            };
            lines.push(text::spans(vec![
                (text::fit(first, HOP, ""), context.style(Meaning::Accent)),
                (text::fit(&place, PLACE + 1, ""), context.style(Meaning::Muted)),
                (row, style),
            ]));
        }
    }

    let meaning = if trace.arrives { Meaning::Good } else { Meaning::Bad };
    lines.push(Line::default());
    let end = format!("{} {}", context.theme.symbol(meaning), trace.end);
    lines.extend(
        text::wrap(&end, columns.max(20)).into_iter().map(|row| context.line(row, meaning)),
    );
    lines
}
