//! DNS: the servers with their load, the last questions, and the names of Services.

use podlab_session::{Cluster, DnsData, DnsOutcome, NameServerState};

use super::{Screen, objects, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::view_name::View;
use crate::web::board::Board;
use crate::web::content::Content;

#[derive(Default)]
pub struct DnsScreen {
    pub cursor: usize,
}

/// The Pod of a DNS server, its status, its delay and its counters.
fn server_fields(context: &Context<'_>, state: &NameServerState) -> [Field; 4] {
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

/// What is said if no Pod serves names.
fn absence(context: &Context<'_>, cluster: &Cluster) -> Field {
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

impl Screen for DnsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Dns
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-dns")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let servers = context.cluster().map(Cluster::name_servers).unwrap_or_default();
        if *command == Command::Cycle {
            return vec![Command::View(View::Network)];
        }
        if let Some(cursor) = scroll::moved(self.cursor, command, servers.len(), 3) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }
        servers
            .get(self.cursor)
            .map_or_else(Vec::new, |state| objects::commands(command, &state.pod))
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let cluster = context.cluster()?;

        let servers = cluster.name_servers();

        let mut board = Board::default();
        board.heading(context.text("dns-servers"));
        board.choices(Vec::new(), &servers, self.cursor, |server| {
            server_fields(context, server).into()
        });
        board.facts(servers.is_empty().then(|| absence(context, cluster)));

        if let Some(selected) = servers.get(self.cursor).filter(|it| !it.effort.recent.is_empty()) {
            board.heading(context.text("dns-last"));
            board.list(questions(selected).map(Vec::from));
        }
        board.heading(context.text("dns-names"));
        board.list(names(cluster).into_iter().map(Vec::from));
        board.into()
    }
}
