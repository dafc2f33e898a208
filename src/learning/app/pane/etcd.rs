//! The members of etcd, the API servers, the leases and the end of a member's log, as rows.

use podlab_engine::SimDuration;
use podlab_model::coordination::Lease;
use podlab_model::{Kind, Meta, Resource, time};
use podlab_session::{Cluster, ControlPlaneNode, ControlPlaneProblem, Payload};

use crate::context::Context;
use crate::remark::Field;
use crate::symbols::Meaning;
use crate::wording::control_plane_problem;

/// The number of log entries shown.
const TAIL: usize = 60;

/// The text ids of the columns of a [`member`].
pub const CAPTIONS: [&str; 8] = [
    "etcd-member",
    "etcd-role",
    "etcd-term",
    "etcd-log",
    "etcd-commit",
    "etcd-applied",
    "etcd-revision",
    "etcd-db",
];

pub fn quorum(context: &Context<'_>, cluster: &Cluster) -> Field {
    let summary = cluster.etcd_summary();
    let (connected, quorum) = (summary.connected, summary.configuration.quorum());
    let (meaning, id) = match connected >= quorum {
        true => (Meaning::Good, "etcd-quorum"),
        false => (Meaning::Bad, "etcd-no-quorum"),
    };

    let all = summary.configuration.voters.len();
    let values = [("up", connected.into()), ("all", all.into()), ("quorum", quorum.into())];
    Field::marked(context.locale.with(id, &values), meaning)
}

/// A lost quorum is left to [`quorum`].
pub fn problems(context: &Context<'_>, cluster: &Cluster) -> Vec<String> {
    let mut problems = cluster.control_plane_problems();
    problems.retain(|problem| !matches!(problem, ControlPlaneProblem::NoQuorum { .. }));
    control_plane_problem::sentences(context.locale, &problems)
}

pub fn member(
    context: &Context<'_>,
    cluster: &Cluster,
    control_plane: &ControlPlaneNode,
) -> [Field; 8] {
    let status = control_plane.etcd.status();
    let raft = &status.raft;
    let configuration = cluster.etcd_summary().configuration;
    let (symbol, meaning, role) = if !configuration.contains(raft.id) {
        (context.symbols.symbol(Meaning::Gone), Meaning::Gone, context.text("etcd-not-member"))
    } else if !control_plane.is_etcd_running() {
        (context.symbols.symbol(Meaning::Bad), Meaning::Bad, context.text("etcd-down"))
    } else if !configuration.is_voter(raft.id) {
        (context.symbols.symbol(Meaning::Busy), Meaning::Busy, "Learner".to_owned())
    } else if control_plane.etcd.is_leader() {
        (context.symbols.pick("★", "L"), Meaning::Good, format!("{:?}", raft.role))
    } else {
        (context.symbols.symbol(Meaning::Good), Meaning::Text, format!("{:?}", raft.role))
    };

    // This marks a member that is behind a partition.
    let cut = if cluster.is_partitioned(&control_plane.name) {
        context.symbols.pick(" ≠", " /")
    } else {
        ""
    };

    let cells = [
        format!("{symbol} {}{cut}", control_plane.name),
        role,
        raft.term.to_string(),
        raft.last_index.to_string(),
        raft.commit.to_string(),
        raft.applied.to_string(),
        status.revision.to_string(),
        control_plane_problem::megabytes(status.db_size),
    ];
    cells.map(|cell| Field::new(cell, meaning))
}

/// For each API server: its node, its version, whether it runs, and whether it gets traffic.
pub fn servers(context: &Context<'_>, cluster: &Cluster) -> Vec<[Field; 4]> {
    let servers = cluster.control_plane_nodes().iter().enumerate().map(|(index, node)| {
        let (meaning, state) = match node.is_server_running() {
            true => (Meaning::Good, "etcd-up"),
            false => (Meaning::Bad, "etcd-down"),
        };
        let (symbol, rotation, rotation_meaning) = match cluster.is_in_rotation(index) {
            true => (context.symbols.pick("⇄", "<>"), "etcd-balanced", Meaning::Good),
            false => (context.symbols.symbol(Meaning::Gone), "etcd-not-balanced", Meaning::Warning),
        };

        // Versions matter only in a scenario that names one.
        let version = match cluster.spec().version {
            Some(_) => node.server_version().to_string(),
            None => String::new(),
        };
        [
            Field::marked(&*node.name, meaning),
            Field::plain(version),
            Field::new(context.text(state), meaning),
            Field::new(format!("{symbol} {}", context.text(rotation)), rotation_meaning),
        ]
    });
    servers.collect()
}

/// For each lease: its name, its holder, and the time since it was renewed.
pub fn leases(context: &Context<'_>) -> Vec<[Field; 3]> {
    let leases = context.objects(Kind::Lease).iter().filter_map(Lease::of).filter_map(|lease| {
        let spec = lease.spec.as_ref()?;
        let renewed = spec.renew_time.as_ref().map(|at| context.now().since(time::sim_time(at.0)));
        let seconds = u64::try_from(spec.lease_duration_seconds.unwrap_or(0)).unwrap_or(0);
        let age = renewed.unwrap_or(SimDuration::ZERO);
        let tenths = age.as_millis() % 1_000 / 100;

        // A lease that was not renewed within its duration may be taken by another holder.
        let meaning =
            if age > SimDuration::from_secs(seconds) { Meaning::Bad } else { Meaning::Good };
        Some([
            Field::marked(lease.metadata.name(), meaning),
            Field::plain(spec.holder_identity.as_deref().unwrap_or("-")),
            Field::muted(format!("{:>5}.{tenths}s / {seconds}s", age.as_secs())),
        ])
    });
    leases.collect()
}

/// The last entries of a member's Raft log, newest first: their index and term, and what they say.
pub fn log(context: &Context<'_>, control_plane: &ControlPlaneNode) -> Vec<[Field; 2]> {
    let raft = control_plane.etcd.raft();
    let mut rows = Vec::new();
    for entry in raft.tail(TAIL).iter().rev() {
        // An entry is committed once a majority of the members has stored it.
        let is_committed = entry.index <= raft.commit();
        let (symbol, meaning) = if is_committed {
            (context.symbols.symbol(Meaning::Good), Meaning::Text)
        } else {
            (context.symbols.symbol(Meaning::Busy), Meaning::Busy)
        };
        let text = match &entry.payload {
            Payload::Empty => context.text("etcd-entry-empty"),
            Payload::Command(command) => command.summary().replace("/registry/", ""),
            Payload::Configuration { .. } => context.text("etcd-entry-members"),
        };
        let place = format!("{symbol} {} t{}", entry.index, entry.term);
        rows.push([Field::muted(place), Field::new(text, meaning)]);
    }
    rows
}
