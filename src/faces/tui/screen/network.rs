//! The network of each node, network policies, DNS, and Services that are reachable from outside.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::{Action, View};
use podlab_app::pane::network::{dns_state, entry_points, link_state, policy_state, proxy_cost};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, ObjectKey, Resource};
use podlab_session::Cluster;

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll, text};

#[derive(Default)]
pub struct NetworkScreen {
    cursor: usize,
}

fn row(context: &ScreenContext<'_>, cluster: &Cluster, node: &Node) -> Vec<Cell> {
    let name = node.metadata.name();
    let network = cluster.network_of(name);
    let (text, meaning) = link_state(context, cluster, name, &network);
    let addresses = node.status.iter().filter_map(|status| status.addresses.as_ref()).flatten();
    let address = addresses
        .filter(|address| address.type_ == "InternalIP")
        .map(|address| address.address.clone())
        .next();
    let range = node.spec.as_ref().and_then(|spec| spec.pod_cidr.clone());
    vec![
        (name.to_owned(), context.style(Meaning::Text)),
        (address.unwrap_or_default(), context.style(Meaning::Muted)),
        (range.unwrap_or_else(|| "-".to_owned()), context.style(Meaning::Text)),
        (network.plugin.unwrap_or("-").to_owned(), context.style(Meaning::Text)),
        (network.mtu.to_string(), context.style(Meaning::Muted)),
        (format!("{} {text}", context.theme.symbol(meaning)), context.style(meaning)),
    ]
}

/// Network policies, DNS, and how requests from outside get in.
fn summary(context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<Line<'static>> {
    let rows = [
        ("network-names", dns_state(context, cluster)),
        ("network-proxy", (proxy_cost(context, cluster), Meaning::Text)),
        ("network-policies", policy_state(context, cluster)),
        ("network-doors", (entry_points(context), Meaning::Text)),
    ];
    let lines = rows.map(|(id, value)| {
        context.spans(vec![(text::fit(&context.text(id), 12, ""), Meaning::Muted), value])
    });
    lines.into()
}

impl Screen for NetworkScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Network
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-network")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let nodes = context.objects(Kind::Node);
        if *action == Action::Cycle {
            return vec![UiCommand::View(View::Services)];
        }
        if let Some(cursor) =
            scroll::moved(self.cursor, action, nodes.len(), usize::from(context.body.height) / 2)
        {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        let selected =
            nodes.get(self.cursor).map(|node| ObjectKey::new(Kind::Node, "", node.name()));
        selected.map_or_else(Vec::new, |key| object_actions::commands(action, &key, context))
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
            &context.text("view-network"),
            pane::Focus::Here,
        );
        let Some(cluster) = context.cluster() else { return };

        let text = summary(context, cluster);
        let top = Rect { x: inside.x + 2, width: inside.width.saturating_sub(3), ..inside };
        text::put_lines(buffer, top, &text);

        let skip = text.len() as u16 + 1;
        let list =
            Rect { y: inside.y + skip, height: inside.height.saturating_sub(skip), ..inside };
        let nodes: Vec<_> = context.objects(Kind::Node).iter().filter_map(Node::of).collect();
        let available = usize::from(list.height).saturating_sub(1);
        let cursor = self.cursor.min(nodes.len().saturating_sub(1));
        let first = scroll::first(cursor, nodes.len(), available);

        let rows: Vec<Vec<Cell>> = nodes
            .iter()
            .skip(first)
            .take(available)
            .map(|node| row(context, cluster, node))
            .collect();

        let captions = ["NODE", "ADDRESS", "PODS", "PLUGIN", "MTU", "WIRE"].map(str::to_owned);
        let selected = Some(cursor - first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: 0, keep: 0 };
        grid.paint(context.theme, (list, first), buffer, hits);
        scroll::bar(buffer, list, context.theme, first, nodes.len());
    }
}
