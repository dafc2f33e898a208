//! DNS: the servers with their load, the last questions, and the names of Services.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::{Action, View};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_session::{Cluster, DnsData, DnsOutcome, NameServerState};

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

const NAME_WIDTH: usize = 28;

#[derive(Default)]
pub struct DnsScreen {
    cursor: usize,
}

/// The status of a DNS server, and its counters in a second line.
fn server(
    context: &ScreenContext<'_>,
    state: &NameServerState,
    is_selected: bool,
) -> [Line<'static>; 2] {
    let (id, meaning) = match (state.is_up, state.is_ready) {
        (false, _) => ("dns-down", Meaning::Bad),
        (true, false) => ("dns-unready", Meaning::Warning),
        (true, true) => ("dns-ready", Meaning::Good),
    };

    let counters = &state.effort;
    let wait = state.wait.as_millis();
    let ellipsis = context.theme.ellipsis();
    let name = text::fit(&text::pod_name(&state.pod.name, NAME_WIDTH, ellipsis), NAME_WIDTH, "");
    let numbers = context.locale.with(
        "dns-numbers",
        &[
            ("questions", counters.questions.to_string().into()),
            ("missing", percent(counters.nxdomain, counters.questions).into()),
            ("failed", percent(counters.servfail, counters.questions).into()),
            ("cached", percent(counters.cache_hits, counters.questions).into()),
        ],
    );
    // A few milliseconds are normal, and not worth a warning.
    let waits = if wait >= 5 {
        context.locale.with("dns-wait", &[("millis", wait.to_string().into())])
    } else {
        String::new()
    };

    let style = context.style(if is_selected { Meaning::Selected } else { Meaning::Text });
    let symbol = context.theme.pointer(is_selected);
    let status = text::spans(vec![
        (format!("{symbol} {name} "), style),
        (
            format!("{} {}  ", context.theme.symbol(meaning), context.text(id)),
            context.style(meaning),
        ),
        (waits, context.style(Meaning::Bad)),
    ]);
    [status, context.line(format!("    {numbers}"), Meaning::Muted)]
}

fn percent(part: u64, whole: u64) -> String {
    (part * 100 / whole.max(1)).to_string()
}

/// The records of an answer in one line.
fn records_text(outcome: &DnsOutcome) -> String {
    let DnsOutcome::Records(records) = outcome else { return "NXDOMAIN".to_owned() };
    let text = records.iter().map(|record| match &record.data {
        DnsData::Address(ip) => ip.to_string(),
        DnsData::Alias(target) => format!("CNAME {target}"),
        other => format!("{other:?}"),
    });
    text.collect::<Vec<_>>().join(", ")
}

fn lines(
    context: &ScreenContext<'_>,
    cluster: &Cluster,
    servers: &[NameServerState],
    cursor: usize,
) -> Vec<Line<'static>> {
    let mut lines = vec![context.heading("dns-servers")];
    lines.extend(
        servers
            .iter()
            .enumerate()
            .flat_map(|(index, state)| server(context, state, index == cursor)),
    );
    if servers.is_empty() {
        let id = if cluster.uses_built_in_dns() { "dns-built-in" } else { "dns-nobody" };
        let meaning = if cluster.uses_built_in_dns() { Meaning::Muted } else { Meaning::Bad };
        let width = usize::from(context.body.width).saturating_sub(6);
        lines.extend(
            text::wrap(&context.text(id), width)
                .into_iter()
                .map(|row| context.line(format!("  {row}"), meaning)),
        );
    }
    lines.push(Line::default());

    if let Some(selected) = servers.get(cursor).filter(|server| !server.effort.recent.is_empty()) {
        lines.push(context.heading("dns-last"));
        for query in selected.effort.recent.iter().rev().take(8) {
            let meaning = if query.code == "NOERROR" { Meaning::Good } else { Meaning::Warning };
            lines.push(context.spans(vec![
                (format!("  {:<9}", query.code), meaning),
                (format!("{:<5}", query.record.as_str()), Meaning::Muted),
                (query.name.clone(), Meaning::Text),
            ]));
        }
        lines.push(Line::default());
    }

    lines.push(context.heading("dns-names"));
    for (name, outcome) in cluster.service_names() {
        let text = records_text(&outcome);
        let meaning = if text == "NXDOMAIN" { Meaning::Warning } else { Meaning::Muted };
        lines.push(context.spans(vec![(format!("  {name}  "), Meaning::Text), (text, meaning)]));
    }
    lines
}

impl Screen for DnsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Dns
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-dns")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let servers = context.cluster().map(Cluster::name_servers).unwrap_or_default();
        if *action == Action::Cycle {
            return vec![UiCommand::View(View::Network)];
        }
        if let Some(cursor) = scroll::moved(self.cursor, action, servers.len(), 3) {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }
        servers
            .get(self.cursor)
            .map_or_else(Vec::new, |state| object_actions::commands(action, &state.pod, context))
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
            &context.text("view-dns"),
            pane::Focus::Here,
        );
        let inside = Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };
        let Some(cluster) = context.cluster() else { return };
        let servers = cluster.name_servers();
        text::put_lines(buffer, inside, &lines(context, cluster, &servers, self.cursor));

        // Below the heading, each server has two rows.
        for (index, row) in inside.rows().skip(1).step_by(2).take(servers.len()).enumerate() {
            hits.add(row, Target::Row { index, opens: index == self.cursor });
        }
    }
}
