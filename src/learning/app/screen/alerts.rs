//! Alerts: the alerting rules of every Prometheus, their states, and the alerts that were sent.

use podlab_session::{AlertInstance, Monitor};

use super::Screen;
use crate::context::Context;
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::Board;
use crate::web::content::Content;

pub struct AlertsScreen;

/// For each alerting rule: its state, its name and its expression.
fn rule_fields(context: &Context<'_>, monitor: &Monitor) -> Vec<[Field; 3]> {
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

/// An alert that was sent: when, for how long, and its summary.
fn sent_fields(context: &Context<'_>, alert: &AlertInstance) -> [Field; 3] {
    let fired = alert.fired_at.unwrap_or(alert.since);
    let lasted = alert.ended_at.unwrap_or_else(|| context.now()).since(fired).as_secs();
    let meaning = if alert.is_firing() { Meaning::Bad } else { Meaning::Gone };
    let when = Field::marked(format!("{:>9} {lasted:>5}s", context.clock(fired)), meaning);
    [when, Field::plain(&*alert.name), Field::muted(&*alert.summary)]
}

impl Screen for AlertsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Alerts
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-alerts")
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let cluster = context.cluster()?;
        let note = |id| Field::muted(context.text(id));
        let mut board = Board::default();
        for monitor in cluster.monitors() {
            let known =
                context.locale.with("alerts-series", &[("count", monitor.series_count().into())]);
            board.heading(format!("{}: {known}", context.text("alerts-rules")));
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
