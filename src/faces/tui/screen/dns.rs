//! DNS: the servers with their load, the last questions, and the names of Services.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::{Action, View};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::web::board::{Board, Field, ROWS_MAX};
use podlab_app::web::content::Content;
use podlab_session::{Cluster, DnsData, DnsOutcome, NameServerState};

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

const NAME_WIDTH: usize = 28;

#[derive(Default)]
pub(crate) struct DnsScreen {
    cursor: usize,
}

/// The Pod of a DNS server, its status, its delay and its counters.
fn server_fields(context: &ScreenContext<'_>, state: &NameServerState) -> [Field; 4] {
    let (id, meaning) = match (state.is_up, state.is_ready) {
        (false, _) => ("dns-down", Meaning::Bad),
        (true, false) => ("dns-unready", Meaning::Warning),
        (true, true) => ("dns-ready", Meaning::Good),
    };

    let counters = &state.effort;
    let wait = state.wait.as_millis();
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

    [
        Field::plain(&*state.pod.name),
        Field::marked(context.text(id), meaning),
        Field::new(waits, Meaning::Bad),
        Field::muted(numbers),
    ]
}

/// The counters have a second line.
fn server(
    context: &ScreenContext<'_>,
    state: &NameServerState,
    is_selected: bool,
) -> [Line<'static>; 2] {
    let [name, status, waits, numbers] = server_fields(context, state);
    let name = text::fit(
        &text::pod_name(&name.text, NAME_WIDTH, context.theme.ellipsis()),
        NAME_WIDTH,
        "",
    );

    let meaning = if is_selected { Meaning::Selected } else { Meaning::Text };
    let status = context.spans(vec![
        (format!("{} {name} ", context.theme.pointer(is_selected)), meaning),
        (format!("{}  ", context.words_of(&status)), status.meaning),
        (waits.text, waits.meaning),
    ]);
    [status, context.line(format!("    {}", numbers.text), numbers.meaning)]
}

/// What is said if no Pod serves names.
fn absence(context: &ScreenContext<'_>, cluster: &Cluster) -> Field {
    match cluster.uses_built_in_dns() {
        true => Field::muted(context.text("dns-built-in")),
        false => Field::new(context.text("dns-nobody"), Meaning::Bad),
    }
}

/// The code, the type and the name of the last questions to a server.
fn questions(server: &NameServerState) -> impl Iterator<Item = [Field; 3]> {
    server.effort.recent.iter().rev().take(8).map(|query| {
        let meaning = if query.code == "NOERROR" { Meaning::Good } else { Meaning::Warning };
        [
            Field::new(query.code, meaning),
            Field::muted(query.record.as_str()),
            Field::plain(&query.name),
        ]
    })
}

fn names(cluster: &Cluster) -> Vec<[Field; 2]> {
    let mut rows = Vec::new();
    for (name, outcome) in cluster.service_names() {
        let meaning = if matches!(outcome, DnsOutcome::Records(_)) {
            Meaning::Muted
        } else {
            Meaning::Warning
        };
        rows.push([Field::plain(name), Field::new(records_text(&outcome), meaning)]);
    }
    rows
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
        let Field { text, meaning, .. } = absence(context, cluster);
        let width = usize::from(context.body.width).saturating_sub(6);
        lines.extend(
            text::wrap(&text, width)
                .into_iter()
                .map(|row| context.line(format!("  {row}"), meaning)),
        );
    }
    lines.push(Line::default());

    if let Some(selected) = servers.get(cursor).filter(|server| !server.effort.recent.is_empty()) {
        lines.push(context.heading("dns-last"));
        for [code, record, name] in questions(selected) {
            lines.push(context.spans(vec![
                (format!("  {:<9}", code.text), code.meaning),
                (format!("{:<5}", record.text), record.meaning),
                (name.text, name.meaning),
            ]));
        }
        lines.push(Line::default());
    }

    lines.push(context.heading("dns-names"));
    for [name, records] in names(cluster) {
        lines.push(context.spans(vec![
            (format!("  {}  ", name.text), name.meaning),
            (records.text, records.meaning),
        ]));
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

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let cluster = context.cluster()?;
        let names = Some(names(cluster)).filter(|names| names.len() <= ROWS_MAX)?;
        let servers = cluster.name_servers();
        let rows = servers.iter().map(|server| server_fields(context, server).into());

        let mut board = Board::default();
        board.heading(context.text("dns-servers"));
        board.table(Vec::new(), rows.collect(), Some(self.cursor));
        board.facts(servers.is_empty().then(|| absence(context, cluster)));

        if let Some(selected) = servers.get(self.cursor).filter(|it| !it.effort.recent.is_empty()) {
            board.heading(context.text("dns-last"));
            board.list(questions(selected).map(Vec::from));
        }
        board.heading(context.text("dns-names"));
        board.list(names.into_iter().map(Vec::from));
        board.into()
    }
}
