//! The lines that set panes off from each other.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::outcome::report::Sentence;
use podlab_app::outcome::time_chart::TimeChart;
use podlab_app::symbols::Meaning;
use podlab_app::text::width;

use super::text;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;

/// `─ left ──── right ─`, which heads a pane. The last parts on the right give way if it is too narrow.
pub(crate) fn rule(
    context: &ScreenContext<'_>,
    left: &str,
    mut right: Vec<(String, Meaning)>,
    columns: usize,
) -> Line<'static> {
    let dash = context.theme.pick("─", "-");
    let used = |right: &[(String, Meaning)]| {
        width(left) + 3 + right.iter().map(|(text, _)| width(text) + 3).sum::<usize>()
    };
    while !right.is_empty() && used(&right) >= columns {
        right.pop();
    }

    let frame = |text: String| (text, context.style(Meaning::Frame));
    let mut parts = vec![frame(format!("{dash} ")), (left.to_owned(), context.theme.strong())];
    parts.push(frame(format!(" {}", dash.repeat(columns.saturating_sub(used(&right))))));
    for (index, (text, meaning)) in right.into_iter().enumerate().rev() {
        let end = if index == 0 { dash } else { " " };
        parts.extend([(format!(" {text} "), context.style(meaning)), frame(end.to_owned())]);
    }
    text::spans(parts)
}

/// The ground of a pane beside the cluster. Without tints, its first column is a line.
pub(crate) fn paint_side(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    buffer.set_style(area, context.theme.surface(Surface::Story));
    if !context.theme.has_tints() {
        let (edge, style) = (context.theme.pick("│", "|"), context.style(Meaning::Frame));
        (0..area.height).for_each(|row| text::put_at(buffer, area, (0, row), edge, style));
    }
}

/// Chart and table lines, each in parts of one colour.
pub(crate) fn line_of(context: &ScreenContext<'_>, parts: Vec<Sentence>) -> Line<'static> {
    context.spans(parts.into_iter().map(|part| (part.text, part.meaning)).collect())
}

/// The heading of a chart, which explains its signs.
pub(crate) fn chart_rule(
    context: &ScreenContext<'_>,
    chart: &TimeChart,
    columns: u16,
) -> Line<'static> {
    let signs = chart.unlabelled_signs(&chart.rows, context.locale, context.symbols);
    // The signs of trouble come last, and need explaining most.
    let signs = Vec::from_iter(signs.into_iter().rev().map(|sign| (sign.text, sign.meaning)));
    rule(context, &context.text("dashboard-chart"), signs, columns.into())
}
