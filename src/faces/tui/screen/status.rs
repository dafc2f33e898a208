//! The pane below the cluster: the status, the result of the latest action, the chart and the history.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::text::{Line, Span};

use podlab_app::command::Command;
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::narration::Narration;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::status::{Severity, Status};
use podlab_app::dashboard::{chart, fixes, narration, own_notice, repair};
use podlab_app::guidance::selection::has_guide;
use podlab_app::guidance::timed_event;
use podlab_app::outcome::time_chart::TimeChart;
use podlab_app::remark::Remark;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_app::text::{cut, width};

use crate::hit::HitAreas;
use crate::matrix::palette::Tint;
use crate::screen::history;
use crate::screen::panes::PANEL_COLUMNS_MIN;
use crate::screen_context::ScreenContext;
use crate::widget::rule::{chart_rule, line_of, rule};
use crate::widget::text;

/// Before a problem: a margin, its symbol and a space.
const INDENT: u16 = 3;
/// So many problems have a row before anything else gets a second one.
const PROBLEMS_MIN: usize = 3;
/// Beside the chart: a heading, two rows and the total.
const HISTORY_ROWS_MIN: usize = 4;
const RULED_LANES_MIN: usize = 3;
const TALL_PANE_ROWS: u16 = 9;
const NARROW_COLUMNS: u16 = 60;

/// A text that is wrapped into as many rows as it is granted, and cut there.
#[derive(Default)]
struct Paragraph {
    symbol: Option<Meaning>,
    text: String,
    style: Style,
    /// The beginning of the text, if it is in bold.
    lead: String,
    tint: Option<Tint>,
    /// At the right end of its first row.
    repair: Option<(String, Meaning)>,
    click: Option<Command>,
    /// Whether a bar in the margin marks it as what a program has printed.
    is_output: bool,
    rows: usize,
}

/// The texts of the pane, in the order in which they are painted.
#[derive(Default)]
struct Texts {
    problems: Vec<Paragraph>,
    highlighted: Option<usize>,
    /// It follows the highlighted problem.
    quotation: Paragraph,
    results: Vec<StepText>,
    hint: Paragraph,
}

/// A row of the latest step.
#[derive(Default)]
struct StepText {
    result: Paragraph,
    output: Paragraph,
    /// A check that holds is shown only if there is room.
    is_minor: bool,
    /// A command that only looks is run for its output, which therefore gets its rows first.
    is_look: bool,
}

/// The rows of the chart besides that of the requests.
#[derive(Default)]
struct ChartRows {
    marks: usize,
    lanes: usize,
    axis: usize,
}

pub(super) fn paint(
    context: &ScreenContext<'_>,
    scene: &Scene<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let (status, history) = (Status::of(scene), History::of(scene));
    // While a step waits, the result of the one before it needs the rows of a low pane.
    let has_chart =
        area.height > TALL_PANE_ROWS || !Narration::of(scene).is_some_and(|step| step.is_waiting());
    let has_table = has_chart
        && area.width >= PANEL_COLUMNS_MIN
        && area.height >= TALL_PANE_ROWS
        && !history.revealed().is_empty();
    let mut texts =
        Texts::of(context, scene, &status, &history, has_table, area.width >= PANEL_COLUMNS_MIN);
    let chart_rows = texts.share_rows(&status, has_table, has_chart, area);

    // The total stands below the table, or else before the time axis, or else in the heading.
    let total = history
        .total_text(scene, "history-total-short")
        .filter(|_| history.total.lost > 0 && !has_table);
    let total_in_heading =
        total.clone().filter(|_| chart_rows.axis == 0).map(|text| (text, Meaning::Muted));
    let mut title = status.title(scene);
    let hidden = texts
        .problems
        .iter()
        .take(status.problem_count())
        .filter(|problem| problem.rows == 0)
        .count();
    if hidden > 0 {
        title = context.sentence(
            "status-title-with-hidden",
            &[("title", &title), ("count", &hidden.to_string())],
        );
    }
    let verdict = status.verdict(scene).map(|(text, meaning)| match meaning {
        Meaning::Good => (format!("{} {text}", context.theme.symbol(meaning)), meaning),
        _ => (text, meaning),
    });
    let heading = rule(
        context,
        &title,
        verdict.into_iter().chain(total_in_heading).collect(),
        area.width.into(),
    );
    text::put(buffer, area, 0, &heading);

    let mut rest = below(area, 1);
    for paragraph in texts.in_order().filter(|paragraph| paragraph.rows > 0) {
        paragraph.paint(context, rest, buffer, hits);
        rest = below(rest, paragraph.rows as u16);
    }

    if !has_chart {
        return;
    }
    if has_table {
        let table = Rect { x: rest.x + rest.width * 11 / 20, ..rest }.intersection(rest);
        let rows = Rect { height: table.height.saturating_sub(1), ..table };
        history::paint(context, scene, &history, None, rows, buffer, hits);
        let total = history.total_text(scene, "history-total").unwrap_or_default();
        text::put_at(buffer, table, (2, rows.height), &total, context.style(Meaning::Muted));

        rest.width -= table.width + 1;
    }

    // Without the table beside it, the chart has a heading only if that leaves room for its lanes.
    let has_rule = has_table || chart_rows.lanes > RULED_LANES_MIN;
    let rows = chart_rows.lanes + 1 - usize::from(has_rule && !has_table);
    if let Some(chart) = chart::of(scene, &status, &history, usize::from(rest.width), rows) {
        let place = paint_chart(context, &chart, &chart_rows, has_rule, total, rest, buffer);
        hits.add(place, Target::Tab(Tab::Timeline));
    }
}

/// Returns the area of its lanes. They stand on the bottom row, so that the requests never move.
fn paint_chart(
    context: &ScreenContext<'_>,
    chart: &TimeChart,
    rows: &ChartRows,
    has_rule: bool,
    total: Option<String>,
    mut area: Rect,
    buffer: &mut Buffer,
) -> Rect {
    if has_rule {
        text::put(buffer, area, 0, &chart_rule(context, chart, area.width));
        area = below(area, 1);
    }

    let mut drawn = chart_lines(context, chart, has_rule, area.width.into());
    drawn.truncate(drawn.len() - (1 - rows.axis));
    let has_marks = rows.marks > 0 || drawn.len() <= area.height.into();
    let drawn = &drawn[usize::from(!has_marks)..];
    let place = below(area, area.height.saturating_sub(drawn.len() as u16));
    text::put_lines(buffer, place, drawn);

    if let Some(total) = total.filter(|_| rows.axis > 0) {
        let margin = Rect { width: chart.first_column() as u16, ..place };
        let at = (1, place.height.saturating_sub(1));
        text::put_at(buffer, margin, at, &total, context.style(Meaning::Muted));
    }
    place
}

/// Without a heading to explain them, each lane explains its worst sign, if there is room behind it.
fn chart_lines(
    context: &ScreenContext<'_>,
    chart: &TimeChart,
    has_rule: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let lines = chart.lines(context.symbols).into_iter();
    let mut lines = Vec::from_iter(lines.map(|parts| line_of(context, parts)));
    if has_rule {
        return lines;
    }

    let mut explained = Vec::new();
    for (row, line) in chart.rows.chunks(1).zip(&mut lines[1..]) {
        let worst = chart.unlabelled_signs(row, context.locale, context.symbols).pop();
        let Some(sign) = worst.filter(|sign| sign.meaning != Meaning::Good) else { continue };
        let legend = context.sentence("dashboard-chart-key", &[("sign", &sign.text)]);
        let gap = columns.saturating_sub(line.width() + width(&legend) + 1);
        if gap >= 2 && !explained.contains(&sign.text) {
            explained.push(sign.text);
            line.push_span(Span::styled(" ".repeat(gap) + &legend, context.style(Meaning::Muted)));
        }
    }
    lines
}

fn below(area: Rect, rows: u16) -> Rect {
    let rows = rows.min(area.height);
    Rect { y: area.y + rows, height: area.height - rows, ..area }
}

impl Texts {
    fn of(
        context: &ScreenContext<'_>,
        scene: &Scene<'_>,
        status: &Status,
        history: &History<'_>,
        has_table: bool,
        is_wide: bool,
    ) -> Self {
        let plain = |text, meaning| Paragraph {
            text,
            style: context.style(meaning),
            ..Paragraph::default()
        };
        let mut texts = Self { highlighted: status.highlighted(scene), ..Self::default() };
        let of_key = repair::of(scene).filter(|_| is_wide);

        for (index, row) in status.rows.iter().enumerate() {
            let is_highlighted = texts.highlighted == Some(index);
            let own_repair = is_wide.then(|| repair::of_row(scene, row)).flatten();
            let mut problem = Paragraph {
                symbol: Some(Meaning::from(row.severity)),
                repair: own_repair.map(|repair| {
                    match of_key.as_ref().is_some_and(|other| other.is_same(&repair)) {
                        true => (format!("0 {}", repair.label), Meaning::Good),
                        false => (repair.label, Meaning::Muted),
                    }
                }),
                click: row.causes.first().cloned().map(Command::SelectObject),
                ..plain(
                    if is_highlighted || is_wide { row.text(scene) } else { row.summary.clone() },
                    Meaning::Text,
                )
            };
            if is_highlighted {
                problem.style = context.theme.strong();
                problem.tint =
                    Some(if row.severity == Severity::Error { Tint::Bad } else { Tint::Busy });
                texts.quotation =
                    plain(row.quotation.iter().map(ToString::to_string).collect(), Meaning::Muted);
            }
            texts.problems.push(problem);
        }

        for row in history.latest_step() {
            let output =
                Paragraph { is_output: true, ..plain(row.output(scene).join("\n"), Meaning::Text) };
            let is_minor = row.item.checked().is_some_and(|checked| checked.has_passed());
            let result = if is_minor {
                let text = format!("{} {}", row.label(scene), row.title(scene));
                Paragraph { symbol: Some(Meaning::Good), ..plain(text, Meaning::Muted) }
            } else if status.problem_count() == 0 || row.is_finished_entry() {
                // A problem's row says all about a failure that is still in effect.
                let lead = format!("{} {}", row.label(scene), row.title(scene));
                Paragraph { lead, ..plain(row.paragraph(scene), Meaning::Text) }
            } else if !has_table || !output.text.is_empty() {
                plain(row.line(scene), Meaning::Muted)
            } else {
                Paragraph::default()
            };
            texts.results.push(StepText {
                result,
                output,
                is_minor,
                is_look: row.item.only_looks(),
            });
        }
        let has_begun = history.rows.iter().any(|row| row.has_begun() && row.number.is_some());
        if !has_begun && !has_guide(scene.active) {
            let is_untouched = status.is_healthy() && history.rows.is_empty();
            let opening = narration::introduction(scene)
                .or_else(|| is_untouched.then(|| status.invitation(scene)));
            let result = plain(opening.unwrap_or_default(), Meaning::Accent);
            texts.results.push(StepText { result, ..StepText::default() });
        }
        if let Some(Remark { text, meaning }) = timed_event::countdown(scene) {
            texts.hint = plain(text, meaning);
        } else if let Some((text, meaning)) = fixes::hint(scene) {
            texts.hint = plain(text, meaning);
        } else if let Some(text) = own_notice::of(scene) {
            texts.hint = plain(text, Meaning::Muted);
        }
        texts
    }

    /// Hands out the rows below the heading, in the order of importance.
    fn share_rows(
        &mut self,
        status: &Status,
        has_table: bool,
        has_chart: bool,
        area: Rect,
    ) -> ChartRows {
        let mut chart = ChartRows::default();
        let mut left = usize::from(area.height).saturating_sub(1 + usize::from(has_chart));
        if has_table {
            left = left.saturating_sub(HISTORY_ROWS_MIN - 1);
            (chart.lanes, chart.axis) = (1, 1);
        }
        let mut grant = |granted: &mut usize, wanted: usize| {
            let more = wanted.saturating_sub(*granted).min(left);
            (*granted, left) = (*granted + more, left - more);
        };
        // In a narrow pane, the same words need more rows.
        let rows_per_share = if area.width < NARROW_COLUMNS { 2 } else { 1 };
        let wanted = |paragraph: &Paragraph, most: usize| {
            paragraph.wrapped(area.width).len().min(most * rows_per_share)
        };

        // The highlighted problem comes first, and a Pod that stops or starts comes last.
        let others = (0..self.problems.len()).filter(|index| Some(*index) != self.highlighted);
        let order = Vec::from_iter(self.highlighted.into_iter().chain(others));
        for index in order.iter().take(status.problem_count().clamp(1, PROBLEMS_MIN)) {
            grant(&mut self.problems[*index].rows, 1);
        }

        for round in 1..=3 {
            if let Some(problem) = self.highlighted.map(|index| &mut self.problems[index]) {
                let rows = wanted(problem, round + 1);
                grant(&mut problem.rows, rows);
            }
            let result_rows = if status.is_healthy() { round + 2 } else { round };
            let mut shares = vec![(&mut self.quotation, round), (&mut self.hint, round.min(2))];
            for step in self.results.iter_mut().filter(|step| !step.is_minor) {
                let most = if step.output.text.is_empty() { result_rows } else { round };
                let lines = if step.is_look { 2 + 2 * round } else { round * round - 1 };
                shares.extend([(&mut step.result, most), (&mut step.output, lines)]);
            }
            for (paragraph, most) in shares {
                let rows = wanted(paragraph, most);
                grant(&mut paragraph.rows, rows);
            }
            for index in order.iter().take(status.problem_count()) {
                grant(&mut self.problems[*index].rows, 1);
            }
            if has_chart {
                grant(&mut chart.axis, 1);
                grant(&mut chart.lanes, round);
                grant(&mut chart.marks, usize::from(round > 1));
            }
            for step in self.results.iter_mut().filter(|step| step.is_minor && round > 1) {
                for paragraph in [&mut step.result, &mut step.output] {
                    let rows = wanted(paragraph, round - 1);
                    grant(&mut paragraph.rows, rows);
                }
            }
            for index in order.iter().take(status.problem_count() + round) {
                grant(&mut self.problems[*index].rows, 1);
            }
        }
        grant(&mut chart.lanes, usize::MAX);
        chart
    }

    fn in_order(&self) -> impl Iterator<Item = &Paragraph> {
        let (before, after) = self.problems.split_at(self.highlighted.map_or(0, |index| index + 1));
        let results = self.results.iter().flat_map(|step| [&step.result, &step.output]);
        before.iter().chain([&self.quotation]).chain(after).chain(results).chain([&self.hint])
    }
}

impl Paragraph {
    fn columns(&self, pane_columns: u16) -> usize {
        let repair = self.repair.as_ref().map_or(0, |(label, _)| width(label) + 2);
        usize::from(pane_columns.saturating_sub(INDENT + 1)).saturating_sub(repair).max(1)
    }

    fn wrapped(&self, pane_columns: u16) -> Vec<String> {
        // A line that fits keeps its spaces, which may align the columns of a table.
        let columns = self.columns(pane_columns);
        let rows = self.text.lines().flat_map(|line| match width(line) <= columns {
            true => vec![line.to_owned()],
            false => text::wrap(line, columns),
        });
        rows.collect()
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let place = Rect { height: self.rows as u16, ..area }.intersection(area);
        if let Some(tint) = self.tint {
            buffer.set_style(place, tint.style(context.theme));
        }
        if let Some(meaning) = self.symbol {
            text::put_at(
                buffer,
                place,
                (1, 0),
                context.theme.symbol(meaning),
                context.style(meaning),
            );
        }
        if let Some((label, meaning)) = &self.repair {
            let column = place.width.saturating_sub(width(label) as u16 + 1);
            text::put_at(buffer, place, (column, 0), label, context.style(*meaning));
        }
        if let Some(command) = &self.click {
            hits.add(place, Target::Key(command.clone()));
        }

        let mut rows = self.wrapped(area.width);
        let (rest, ellipsis) = (rows.split_off(self.rows - 1), context.theme.ellipsis());
        rows.push(match &rest[..] {
            // Lines of output make no sense when they are joined.
            [last, _, ..] if self.is_output => {
                let more = format!("  {ellipsis} +{}", rest.len() - 1);
                cut(last, self.columns(area.width).saturating_sub(width(&more)), "") + &more
            }
            _ => shortened(&rest.join(" "), self.columns(area.width), ellipsis),
        });
        for (row, words) in (0..).zip(&rows) {
            if self.is_output {
                let bar = context.theme.pick("│", "|");
                text::put_at(buffer, place, (1, row), bar, context.style(Meaning::Accent));
            }
            text::put_at(buffer, place, (INDENT, row), words, self.style);
        }
        if rows[0].starts_with(&self.lead) {
            text::put_at(buffer, place, (INDENT, 0), &self.lead, context.theme.strong());
        }
    }
}

/// Leaves out whole sentences if that makes the text fit, and otherwise cuts it.
fn shortened(text: &str, columns: usize, ellipsis: &str) -> String {
    let stops = text.match_indices(". ").map(|(at, _)| at + 1);
    let ends =
        stops.chain(text.match_indices('。').map(|(at, stop)| at + stop.len())).chain([text.len()]);
    match ends.filter(|end| width(&text[..*end]) <= columns).max() {
        Some(end) => text[..end].to_owned(),
        None => cut(text, columns, ellipsis),
    }
}
