//! etcd and leases: members with their Raft state, the tail of the log, leases and their holders,
//! API servers and the load balancer.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::wording::control_plane_problem;
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::Subject;
use podlab_model::coordination::Lease;
use podlab_model::{Kind, Meta, Resource, time};
use podlab_session::ComponentName;
use podlab_session::{Cluster, ControlPlaneNode, ControlPlaneProblem, Payload};

use super::Screen;
use super::ui_command::UiCommand;
use crate::screen::why::WhyScreen;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

/// The number of log entries shown.
const TAIL: usize = 60;

/// Members, API servers and leases, and the log of one member.
#[derive(Default)]
pub struct EtcdScreen {
    /// Counts presses of the key that cycles; the member is this modulo their number.
    member: usize,
    top: usize,
}

/// The line about the quorum, and the table of members.
fn members(context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<Line<'static>> {
    let control_planes = cluster.control_plane_nodes();
    let summary = cluster.etcd_summary();
    let connected = summary.connected;
    let quorum = summary.configuration.quorum();
    let (meaning, id) = if connected >= quorum {
        (Meaning::Good, "etcd-quorum")
    } else {
        (Meaning::Bad, "etcd-no-quorum")
    };
    let text = context.locale.with(
        id,
        &[
            ("up", connected.into()),
            ("all", summary.configuration.voters.len().into()),
            ("quorum", quorum.into()),
        ],
    );

    let mut lines =
        vec![context.line(format!("{} {text}", context.theme.symbol(meaning)), meaning)];

    let captions = [
        "etcd-member",
        "etcd-role",
        "etcd-term",
        "etcd-log",
        "etcd-commit",
        "etcd-applied",
        "etcd-revision",
        "etcd-db",
    ];
    let widths = [12, 13, 6, 9, 9, 9, 10, 10];
    let mut head = Line::default();
    for (id, width) in captions.into_iter().zip(widths) {
        head.push_span(Span::styled(
            text::fit(&context.text(id), width, ""),
            context.style(Meaning::Muted),
        ));
    }
    lines.push(head);

    lines.extend(
        control_planes.iter().map(|control_plane| member(context, cluster, control_plane, &widths)),
    );
    lines
}

/// A lost quorum has its own line above the members.
fn problems(context: &ScreenContext<'_>, cluster: &Cluster, columns: usize) -> Vec<Line<'static>> {
    let mut problems = cluster.control_plane_problems();
    problems.retain(|problem| !matches!(problem, ControlPlaneProblem::NoQuorum { .. }));
    let mut lines = Vec::new();
    for sentence in control_plane_problem::sentences(context.locale, &problems) {
        for (row, part) in text::wrap(&sentence, columns).into_iter().enumerate() {
            let symbol = if row == 0 { context.theme.symbol(Meaning::Warning) } else { " " };
            lines.push(context.line(format!("{symbol} {part}"), Meaning::Warning));
        }
    }
    lines
}

fn member(
    context: &ScreenContext<'_>,
    cluster: &Cluster,
    control_plane: &ControlPlaneNode,
    widths: &[usize],
) -> Line<'static> {
    let status = control_plane.etcd.status();
    let raft = &status.raft;
    let configuration = cluster.etcd_summary().configuration;
    let (symbol, meaning, role) = if !configuration.contains(raft.id) {
        (context.theme.symbol(Meaning::Gone), Meaning::Gone, context.text("etcd-not-member"))
    } else if !control_plane.is_etcd_running() {
        (context.theme.symbol(Meaning::Bad), Meaning::Bad, context.text("etcd-down"))
    } else if !configuration.is_voter(raft.id) {
        (context.theme.symbol(Meaning::Busy), Meaning::Busy, "Learner".to_owned())
    } else if control_plane.etcd.is_leader() {
        (context.theme.pick("★", "L"), Meaning::Good, format!("{:?}", raft.role))
    } else {
        (context.theme.symbol(Meaning::Good), Meaning::Text, format!("{:?}", raft.role))
    };

    // This marks a member that is behind a partition.
    let cut = if cluster.is_partitioned(&control_plane.name) {
        context.theme.pick(" ≠", " /")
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
    let pieces = cells
        .into_iter()
        .zip(widths)
        .map(|(cell, width)| (text::fit(&cell, *width, ""), context.style(meaning)));
    text::spans(pieces.collect())
}

fn servers(context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<Line<'static>> {
    let mut lines = vec![context.line(context.text("etcd-servers"), Meaning::Accent)];
    for (index, control_plane) in cluster.control_plane_nodes().iter().enumerate() {
        let (meaning, state) = if control_plane.is_server_running() {
            (Meaning::Good, "etcd-up")
        } else {
            (Meaning::Bad, "etcd-down")
        };
        let (symbol, rotation, rotation_meaning) = if cluster.is_in_rotation(index) {
            (context.theme.pick("⇄", "<>"), "etcd-balanced", Meaning::Good)
        } else {
            (context.theme.symbol(Meaning::Gone), "etcd-not-balanced", Meaning::Warning)
        };

        // Versions matter only in a scenario that names one.
        let version = match cluster.spec().version {
            Some(_) => format!("{}  ", control_plane.server_version()),
            None => String::new(),
        };
        lines.push(context.spans(vec![
            (format!("{} {:<14}", context.theme.symbol(meaning), control_plane.name), meaning),
            (version, Meaning::Text),
            (text::fit(&context.text(state), 10, ""), meaning),
            (format!("{symbol} {}", context.text(rotation)), rotation_meaning),
        ]));
    }
    lines
}

fn leases(context: &ScreenContext<'_>) -> Vec<Line<'static>> {
    let mut lines = vec![context.line(context.text("etcd-leases"), Meaning::Accent)];
    let leases = context.objects(Kind::Lease).iter().filter_map(Lease::of);
    for lease in leases {
        let Some(spec) = &lease.spec else { continue };
        let renewed = spec.renew_time.as_ref().map(|at| context.now().since(time::sim_time(at.0)));
        let seconds = u64::try_from(spec.lease_duration_seconds.unwrap_or(0)).unwrap_or(0);
        let duration = SimDuration::from_secs(seconds);
        let age = renewed.unwrap_or(SimDuration::ZERO);
        // A lease that was not renewed within its duration may be taken by another holder.
        let meaning = if age > duration { Meaning::Bad } else { Meaning::Good };
        let holder = spec.holder_identity.as_deref().unwrap_or("-");
        let ellipsis = context.theme.ellipsis();

        let name = text::fit(lease.metadata.name(), 24, ellipsis);
        let tenths = age.as_millis() % 1_000 / 100;
        lines.push(context.spans(vec![
            (format!("{} {name} ", context.theme.symbol(meaning)), meaning),
            (text::fit(&text::squeeze(holder, 17, ellipsis), 18, ""), Meaning::Text),
            (format!("{:>5}.{tenths}s / {seconds}s", age.as_secs()), Meaning::Muted),
        ]));
    }
    lines
}

impl EtcdScreen {
    /// The node whose log is shown.
    fn selected<'c>(&self, cluster: &'c Cluster) -> Option<&'c ControlPlaneNode> {
        let nodes = cluster.control_plane_nodes();
        nodes.get(self.member % nodes.len().max(1))
    }

    fn log_caption(&self, context: &ScreenContext<'_>, cluster: &Cluster) -> String {
        let name = self.selected(cluster).map_or("", |node| &*node.name);
        format!("{} {name}", context.text("etcd-tail"))
    }

    /// Draws a pane beside another. Both scroll together, and each stops at its own end.
    fn draw_half(
        &self,
        context: &ScreenContext<'_>,
        caption: &str,
        lines: &[Line<'_>],
        area: Rect,
        buffer: &mut Buffer,
    ) {
        let inside = pane::section(buffer, area, context.theme, caption, pane::Focus::Elsewhere);
        let top = self.top.min(lines.len().saturating_sub(usize::from(inside.height)));
        text::put_lines(buffer, inside, &lines[top..]);
    }

    /// The last entries of the selected member's Raft log, newest first.
    fn log(&self, context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<Line<'static>> {
        let Some(control_plane) = self.selected(cluster) else { return Vec::new() };

        let raft = control_plane.etcd.raft();
        let mut lines = Vec::new();
        for entry in raft.tail(TAIL).iter().rev() {
            // An entry is committed once a majority of the members has stored it.
            let is_committed = entry.index <= raft.commit();
            let (symbol, meaning) = if is_committed {
                (context.theme.symbol(Meaning::Good), Meaning::Text)
            } else {
                (context.theme.symbol(Meaning::Busy), Meaning::Busy)
            };
            let text = match &entry.payload {
                Payload::Empty => context.text("etcd-entry-empty"),
                Payload::Command(command) => command.summary().replace("/registry/", ""),
                Payload::Configuration { .. } => context.text("etcd-entry-members"),
            };
            lines.push(context.spans(vec![
                (format!("{symbol} {:>7} t{:<3} ", entry.index, entry.term), Meaning::Muted),
                (text, meaning),
            ]));
        }
        lines
    }
}

impl Screen for EtcdScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Etcd
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-etcd")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        if *action == Action::Why {
            let etcd = Subject::Component { component: ComponentName::Etcd, node: None };
            return WhyScreen::open(etcd);
        }
        if *action == Action::Cycle {
            self.member += 1;
            return vec![UiCommand::Handled];
        }

        let Some(cluster) = context.cluster() else { return Vec::new() };
        let lines = leases(context).len() + self.log(context, cluster).len();
        match scroll::scrolled(self.top, action, lines, usize::from(context.body.height) / 3) {
            Some(top) => {
                self.top = top;
                vec![UiCommand::Handled]
            }
            None => Vec::new(),
        }
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let Some(cluster) = context.cluster() else { return };
        let mut members = members(context, cluster);
        members.extend(problems(context, cluster, usize::from(area.width).saturating_sub(4)));
        let top = Rect { height: (members.len() as u16 + 2).min(area.height), ..area };
        let inside = pane::section(
            buffer,
            top,
            context.theme,
            &context.text("view-etcd"),
            pane::Focus::Here,
        );
        text::put_lines(buffer, inside, &members);

        let rest = Rect { y: top.bottom(), height: area.height - top.height, ..area };
        let mut left = servers(context, cluster);
        left.push(Line::default());
        left.extend(leases(context));
        let log = self.log(context, cluster);

        // The log stands beside the leases if there is room, else below them.
        if area.width >= 110 {
            let half = Rect { width: rest.width / 2 + 2, ..rest };
            let right = Rect { x: half.right(), width: rest.width - half.width, ..rest };
            self.draw_half(context, &context.text("etcd-who"), &left, half, buffer);
            self.draw_half(context, &self.log_caption(context, cluster), &log, right, buffer);
            return;
        }

        left.push(Line::default());
        left.push(context.line(self.log_caption(context, cluster), Meaning::Accent));
        left.extend(log);
        let inside = pane::section(
            buffer,
            rest,
            context.theme,
            &context.text("etcd-who"),
            pane::Focus::Elsewhere,
        );
        scroll::draw_lines(buffer, inside, context.theme, self.top, &left);
    }
}
