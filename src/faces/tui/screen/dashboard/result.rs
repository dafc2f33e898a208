//! The result: the headline, Kubernetes' own message, the chart, and a hint.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::dashboard::report::Report;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::{Command, chart, fixes};
use podlab_app::state::active_session::ActiveSessionExt;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_app::text::cut;

use super::line_of;
use crate::hit::HitAreas;
use crate::matrix::palette::Tint;
use crate::screen_context::ScreenContext;
use crate::widget::text;

/// Before the headline: a margin, its symbol and a space.
const INDENT: usize = 3;
/// One lane, the requests and the time axis.
const CHART_ROWS_MIN: usize = 3;
const MESSAGE_ROWS_MAX: usize = 2;

/// How many rows each part gets.
#[derive(Default)]
struct Shares {
    message: usize,
    hint: usize,
    marks: usize,
    /// With the row of requests, and without the axis.
    lanes: usize,
}

impl Shares {
    /// Hands out the rows that the headline leaves, in the order of importance.
    fn of(mut rows: usize, message: usize, has_hint: bool, has_timeline: bool) -> Self {
        let mut take = |wanted: usize| {
            let taken = wanted.min(rows);
            rows -= taken;
            taken
        };

        let mut shares = Self { lanes: take(CHART_ROWS_MIN).saturating_sub(1), ..Self::default() };
        shares.message = take(message.min(1));
        shares.marks = take(has_timeline.into());
        shares.lanes += take(usize::from(!has_timeline));
        shares.message += take(message.min(MESSAGE_ROWS_MAX).saturating_sub(1));
        shares.hint = take(has_hint.into());
        shares.lanes += take(1);
        shares.marks += take(1 - shares.marks);
        shares.lanes += take(usize::MAX);
        shares
    }
}

pub(super) fn paint(
    context: &ScreenContext<'_>,
    scene: &Scene<'_>,
    report: &Report,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let columns = usize::from(area.width).saturating_sub(INDENT + 1).max(1);
    let mut lines = headline(context, report, columns);
    let head = Rect { height: lines.len() as u16, ..area }.intersection(area);
    buffer.set_style(head, tint(report.headline.meaning).style(context.theme));
    hits.add(head, Target::AppButton(Action::Dashboard(Command::Inspect)));

    let message =
        report.headline.message.as_deref().map_or_else(Vec::new, |it| text::wrap(it, columns));
    let hint = fixes::hint(scene);
    let has_timeline = scene.active.view().lab.programme().is_some_and(|it| !it.items.is_empty());
    let rows = usize::from(area.height).saturating_sub(lines.len());
    let shares = Shares::of(rows, message.len(), hint.is_some(), has_timeline);

    let indented = |words: &str, meaning| {
        context.line(
            format!("{:INDENT$}{}", "", cut(words, columns, context.theme.ellipsis())),
            meaning,
        )
    };
    for index in 0..shares.message {
        let is_last = index + 1 == shares.message;
        let rest = if is_last { message[index..].join(" ") } else { message[index].clone() };
        lines.push(indented(&rest, Meaning::Muted));
    }
    lines.extend(hint.iter().take(shares.hint).map(|(words, meaning)| indented(words, *meaning)));
    text::put_lines(buffer, area, &lines);

    // The chart stands on the bottom row, so that the requests never move.
    let Some(chart) =
        chart::of(scene, report, usize::from(area.width).saturating_sub(1), shares.lanes)
    else {
        return;
    };
    let drawn = chart.lines(context.symbols).into_iter().skip(1 - shares.marks);
    let drawn = Vec::from_iter(drawn.map(|parts| line_of(context, parts)));
    let height = (drawn.len() as u16).min(area.height.saturating_sub(lines.len() as u16));
    let place = Rect {
        x: area.x + 1,
        y: area.bottom() - height,
        width: area.width.saturating_sub(1),
        height,
    };
    text::put_lines(buffer, place, &drawn);
    hits.add(place, Target::Tab(Tab::Timeline));
}

/// It is wrapped, and never cut.
fn headline(context: &ScreenContext<'_>, report: &Report, columns: usize) -> Vec<Line<'static>> {
    let headline = &report.headline;
    let more = (report.more > 0)
        .then(|| context.locale.with("dashboard-more", &[("count", report.more.into())]));
    let words = Vec::from_iter([headline.text.clone()].into_iter().chain(more)).join(" ");

    let symbol = format!(" {} ", context.theme.symbol(headline.meaning));
    let heads = [symbol].into_iter().chain(std::iter::repeat(" ".repeat(INDENT)));
    let strong = context.theme.strong().add_modifier(Modifier::BOLD);
    let line =
        |(head, row)| text::spans(vec![(head, context.style(headline.meaning)), (row, strong)]);
    heads.zip(text::wrap(&words, columns)).map(line).collect()
}

fn tint(meaning: Meaning) -> Tint {
    match meaning {
        Meaning::Good => Tint::Good,
        Meaning::Bad => Tint::Bad,
        _ => Tint::Busy,
    }
}
