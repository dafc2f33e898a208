//! Alerts: the alerting rules of every Prometheus, their states, and the alerts that were sent.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::board::{Board, Field};
use podlab_app::web::content::Content;
use podlab_session::{AlertInstance, Monitor};

use super::Screen;
use super::ui_command::UiCommand;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

/// Column widths.
const STATE: usize = 14;
const NAME: usize = 18;

#[derive(Default)]
pub(crate) struct AlertsScreen {
    top: usize,
}

/// For each alerting rule: its state, its name and its expression.
fn rule_fields(context: &ScreenContext<'_>, monitor: &Monitor) -> Vec<[Field; 3]> {
    let mut rows = Vec::new();
    for rule in monitor.rules().iter().filter(|rule| rule.is_alert) {
        let mut active = monitor.alerts().active().filter(|alert| alert.name == rule.name);
        let (id, meaning) = match active.next() {
            Some(alert) if alert.is_firing() => ("alerts-rings", Meaning::Bad),
            Some(_) => ("alerts-waits", Meaning::Busy),
            None if monitor.has_empty_selector(rule, context.now()) => {
                ("alerts-blind", Meaning::Warning)
            }
            None => ("alerts-quiet", Meaning::Good),
        };

        let expression = rule.text.split_whitespace().collect::<Vec<_>>().join(" ");
        rows.push([
            Field::marked(context.text(id), meaning),
            Field::plain(&*rule.name),
            Field::muted(expression),
        ]);
    }
    rows
}

fn rules(context: &ScreenContext<'_>, monitor: &Monitor, width: usize) -> Vec<Line<'static>> {
    let mut lines = Vec::new();
    for [state, name, expression] in rule_fields(context, monitor) {
        let meaning = state.meaning;
        let head = format!("  {}", text::fit(&context.words_of(&state), STATE + 2, ""));
        let available = width.saturating_sub(text::width(&head) + NAME + 1);
        // Only the first row of a wrapped expression has the state and the name.
        for (row, part) in text::wrap(&expression.text, available).into_iter().enumerate() {
            let (head, name) = if row == 0 {
                (head.clone(), &*name.text)
            } else {
                (" ".repeat(text::width(&head)), "")
            };
            lines.push(context.spans(vec![
                (head, meaning),
                (text::fit(name, NAME, "~"), Meaning::Text),
                (format!(" {part}"), Meaning::Muted),
            ]));
        }
    }
    lines
}

/// An alert that was sent: when, for how long, and its summary.
fn sent_fields(context: &ScreenContext<'_>, alert: &AlertInstance) -> [Field; 3] {
    let fired = alert.fired_at.unwrap_or(alert.since);
    let lasted = alert.ended_at.unwrap_or_else(|| context.now()).since(fired).as_secs();
    let meaning = if alert.is_firing() { Meaning::Bad } else { Meaning::Gone };
    let when = Field::marked(format!("{:>9} {lasted:>5}s", context.clock(fired)), meaning);
    [when, Field::plain(&*alert.name), Field::muted(&*alert.summary)]
}

fn sent_alert(context: &ScreenContext<'_>, alert: &AlertInstance, width: usize) -> Line<'static> {
    let [when, name, summary] = sent_fields(context, alert);
    let head = format!("  {}  ", context.words_of(&when));
    let available = width.saturating_sub(text::width(&head) + NAME + 1);
    context.spans(vec![
        (head, when.meaning),
        (text::fit(&name.text, NAME, "~"), name.meaning),
        (
            format!(" {}", text::cut(&summary.text, available, context.theme.ellipsis())),
            summary.meaning,
        ),
    ])
}

fn note(context: &ScreenContext<'_>, id: &str) -> Line<'static> {
    context.line(format!("  {}", context.text(id)), Meaning::Muted)
}

fn lines(context: &ScreenContext<'_>, width: usize) -> Vec<Line<'static>> {
    let Some(cluster) = context.cluster() else { return Vec::new() };

    let mut lines = Vec::new();
    for monitor in cluster.monitors() {
        let known =
            context.locale.with("alerts-series", &[("count", monitor.series_count().into())]);
        lines.push(context.spans(vec![
            (context.text("alerts-rules"), Meaning::Accent),
            (format!("  {known}"), Meaning::Muted),
        ]));

        if let Some(error) = monitor.config_error() {
            let text = context.locale.with("alerts-unread", &[("error", error.into())]);
            let text = text::wrap(&text, width.saturating_sub(5)).into_iter().enumerate();
            lines.extend(text.map(|(row, part)| {
                let symbol = if row == 0 { context.theme.symbol(Meaning::Bad) } else { " " };
                context.line(format!("  {symbol} {part}"), Meaning::Bad)
            }));
        }

        let rules = rules(context, monitor, width);
        lines.extend(if rules.is_empty() { vec![note(context, "alerts-no-rules")] } else { rules });
        lines.push(Line::default());
    }

    if lines.is_empty() && cluster.pages().is_empty() {
        return text::wrap(&context.text("alerts-none"), width.saturating_sub(4))
            .into_iter()
            .map(|line| context.line(format!("  {line}"), Meaning::Muted))
            .collect();
    }

    lines.push(context.heading("alerts-calls"));
    if cluster.pages().is_empty() {
        lines.push(note(context, "alerts-no-calls"));
    }
    lines.extend(cluster.pages().iter().rev().map(|alert| sent_alert(context, alert, width)));
    lines
}

impl Screen for AlertsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Alerts
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-alerts")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let count = lines(context, usize::from(context.body.width).saturating_sub(2)).len();
        let height = usize::from(context.body.height).saturating_sub(2);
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
        _: &mut HitAreas,
    ) {
        let inside = pane::section(
            buffer,
            area,
            context.theme,
            &context.text("view-alerts"),
            pane::Focus::Here,
        );
        let all = lines(context, usize::from(inside.width));
        scroll::draw_lines(buffer, inside, context.theme, self.top, &all);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let cluster = context.cluster()?;
        let note = |id| Field::muted(context.text(id));
        let mut board = Board::default();
        for monitor in cluster.monitors() {
            let known =
                context.locale.with("alerts-series", &[("count", monitor.series_count().into())]);
            board.heading(format!("{} · {known}", context.text("alerts-rules")));
            let unread = monitor
                .config_error()
                .map(|error| context.locale.with("alerts-unread", &[("error", error.into())]));
            board.facts(unread.map(|text| Field::marked(text, Meaning::Bad)));

            let rules = rule_fields(context, monitor);
            board.facts(rules.is_empty().then(|| note("alerts-no-rules")));
            board.list(rules.into_iter().map(Vec::from));
        }

        if board.blocks.is_empty() && cluster.pages().is_empty() {
            board.facts([note("alerts-none")]);
        } else {
            board.heading(context.text("alerts-calls"));
            board.facts(cluster.pages().is_empty().then(|| note("alerts-no-calls")));
            board
                .list(cluster.pages().iter().rev().map(|alert| sent_fields(context, alert).into()));
        }
        board.into()
    }
}
