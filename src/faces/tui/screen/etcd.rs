//! etcd and leases: members with their Raft state, the tail of the log, leases and their holders,
//! API servers and the load balancer.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::pane::etcd;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::board::{Board, Field, ROWS_MAX};
use podlab_app::web::content::Content;
use podlab_explain::diagnosis::Subject;
use podlab_session::{Cluster, ComponentName, ControlPlaneNode};

use super::Screen;
use super::ui_command::UiCommand;
use crate::hit::HitAreas;
use crate::screen::why::WhyScreen;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

const MEMBER_WIDTHS: [usize; 8] = [12, 13, 6, 9, 9, 9, 10, 10];

/// Members, API servers and leases, and the log of one member.
#[derive(Default)]
pub(crate) struct EtcdScreen {
    /// Counts presses of the key that cycles; the member is this modulo their number.
    member: usize,
    top: usize,
}

/// The line about the quorum, and the table of members.
fn members(context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<Line<'static>> {
    let row = |fields: [Field; 8]| {
        let cells = fields.iter().zip(MEMBER_WIDTHS);
        context
            .spans(cells.map(|(it, width)| (text::fit(&it.text, width, ""), it.meaning)).collect())
    };

    let quorum = etcd::quorum(context, cluster);
    let mut lines = vec![
        context.line(context.words_of(&quorum), quorum.meaning),
        row(etcd::CAPTIONS.map(|id| Field::muted(context.text(id)))),
    ];
    let nodes = cluster.control_plane_nodes().iter();
    lines.extend(nodes.map(|node| row(etcd::member(context, cluster, node))));
    lines
}

fn problems(context: &ScreenContext<'_>, cluster: &Cluster, columns: usize) -> Vec<Line<'static>> {
    let mut lines = Vec::new();
    for sentence in etcd::problems(context, cluster) {
        for (row, part) in text::wrap(&sentence, columns).into_iter().enumerate() {
            let symbol = if row == 0 { context.theme.symbol(Meaning::Warning) } else { " " };
            lines.push(context.line(format!("{symbol} {part}"), Meaning::Warning));
        }
    }
    lines
}

fn servers(context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<Line<'static>> {
    let mut lines = vec![context.line(context.text("etcd-servers"), Meaning::Accent)];
    for [name, version, state, rotation] in etcd::servers(context, cluster) {
        lines.push(context.spans(vec![
            (format!("{:<16}", context.words_of(&name)), name.meaning),
            (version.text, version.meaning),
            (text::fit(&state.text, 10, ""), state.meaning),
            (rotation.text, rotation.meaning),
        ]));
    }
    lines
}

fn leases(context: &ScreenContext<'_>) -> Vec<Line<'static>> {
    let mut lines = vec![context.line(context.text("etcd-leases"), Meaning::Accent)];
    let ellipsis = context.theme.ellipsis();
    for [name, holder, age] in etcd::leases(context) {
        lines.push(context.spans(vec![
            (text::fit(&context.words_of(&name), 26, ellipsis) + " ", name.meaning),
            (text::fit(&text::squeeze(&holder.text, 17, ellipsis), 18, ""), holder.meaning),
            (age.text, age.meaning),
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
        let rows = etcd::log(context, control_plane).into_iter();
        rows.map(|row| context.spans(row.map(|it| (it.text, it.meaning)).into())).collect()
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

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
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

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let cluster = context.cluster()?;
        let leases = Some(etcd::leases(context)).filter(|leases| leases.len() <= ROWS_MAX)?;
        let members = cluster
            .control_plane_nodes()
            .iter()
            .map(|node| etcd::member(context, cluster, node).into());
        let problems = etcd::problems(context, cluster).into_iter();

        let mut board = Board::default();
        board.facts([etcd::quorum(context, cluster)]);
        board.table(etcd::CAPTIONS.map(|id| context.text(id)).into(), members.collect(), None);
        board.facts(problems.map(|problem| Field::marked(problem, Meaning::Warning)));

        board.heading(context.text("etcd-servers"));
        board.list(etcd::servers(context, cluster).into_iter().map(Vec::from));
        board.heading(context.text("etcd-leases"));
        board.list(leases.into_iter().map(Vec::from));
        board.heading(self.log_caption(context, cluster));
        board.list(etcd::log(context, self.selected(cluster)?).into_iter().map(Vec::from));
        board.into()
    }
}
