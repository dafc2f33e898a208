//! The network of each node, network policies, DNS, and Services that are reachable from outside.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::{Action, View};
use podlab_app::pane::network::{dns_state, entry_points, link_state, policy_state, proxy_cost};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::board::{Board, Field, ROWS_MAX};
use podlab_app::web::content::Content;
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, ObjectKey, Resource};
use podlab_session::Cluster;

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll, text};

const CAPTIONS: [&str; 6] = ["NODE", "ADDRESS", "PODS", "PLUGIN", "MTU", "WIRE"];

#[derive(Default)]
pub(crate) struct NetworkScreen {
    cursor: usize,
}

fn row(context: &ScreenContext<'_>, cluster: &Cluster, node: &Node) -> Vec<Field> {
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
        Field::plain(name),
        Field::muted(address.unwrap_or_default()),
        Field::plain(range.as_deref().unwrap_or("-")),
        Field::plain(network.plugin.unwrap_or("-")),
        Field::muted(network.mtu.to_string()),
        Field::marked(text, meaning),
    ]
}

/// Network policies, DNS, and how requests from outside get in.
fn summary(context: &ScreenContext<'_>, cluster: &Cluster) -> [[Field; 2]; 4] {
    let rows = [
        ("network-names", dns_state(context, cluster)),
        ("network-proxy", (proxy_cost(context, cluster), Meaning::Text)),
        ("network-policies", policy_state(context, cluster)),
        ("network-doors", (entry_points(context), Meaning::Text)),
    ];
    rows.map(|(id, (text, meaning))| [Field::muted(context.text(id)), Field::new(text, meaning)])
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

        let text = summary(context, cluster).map(|[name, value]| {
            context.spans(vec![
                (text::fit(&name.text, 12, ""), name.meaning),
                (value.text, value.meaning),
            ])
        });
        let top = Rect { x: inside.x + 2, width: inside.width.saturating_sub(3), ..inside };
        text::put_lines(buffer, top, &text);

        let skip = text.len() as u16 + 1;
        let list =
            Rect { y: inside.y + skip, height: inside.height.saturating_sub(skip), ..inside };
        let nodes: Vec<_> = context.objects(Kind::Node).iter().filter_map(Node::of).collect();
        let available = usize::from(list.height).saturating_sub(1);
        let cursor = self.cursor.min(nodes.len().saturating_sub(1));
        let first = scroll::first(cursor, nodes.len(), available);

        let cell = |field: &Field| (context.words_of(field), context.style(field.meaning));
        let rows: Vec<Vec<Cell>> = nodes
            .iter()
            .skip(first)
            .take(available)
            .map(|node| row(context, cluster, node).iter().map(cell).collect())
            .collect();

        let captions = CAPTIONS.map(str::to_owned);
        let selected = Some(cursor - first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: 0, keep: 0 };
        grid.paint(context.theme, (list, first), buffer, hits);
        scroll::bar(buffer, list, context.theme, first, nodes.len());
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let cluster = context.cluster()?;
        let nodes = Some(context.objects(Kind::Node)).filter(|nodes| nodes.len() <= ROWS_MAX)?;
        let rows = nodes.iter().filter_map(Node::of).map(|node| row(context, cluster, node));

        let mut board = Board::default();
        board.list(summary(context, cluster).map(Vec::from));
        board.table(CAPTIONS.map(str::to_owned).into(), rows.collect(), Some(self.cursor));
        board.into()
    }
}
