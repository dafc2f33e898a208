//! The network of each node, network policies, DNS, and Services that are reachable from outside.

use podlab_model::core::Node;
use podlab_model::{Kind, Meta, ObjectKey, Resource};
use podlab_session::Cluster;

use super::{Screen, objects, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::pane::network::{dns_state, entry_points, link_state, policy_state, proxy_cost};
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::view_name::{Topic, View};
use crate::web::board::Board;
use crate::web::content::Content;

const CAPTIONS: [&str; 6] = ["NODE", "ADDRESS", "PODS", "PLUGIN", "MTU", "WIRE"];

#[derive(Default)]
pub struct NetworkScreen {
    pub cursor: usize,
}

fn row(context: &Context<'_>, cluster: &Cluster, node: &Node) -> Vec<Field> {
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
fn summary(context: &Context<'_>, cluster: &Cluster) -> [[Field; 2]; 4] {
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

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-network")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let nodes = context.objects(Kind::Node);
        if *command == Command::Cycle {
            return vec![Command::View(View::Page(Topic::Services))];
        }
        if let Some(cursor) = scroll::moved(self.cursor, command, nodes.len(), context.rows / 2) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        let selected =
            nodes.get(self.cursor).map(|node| ObjectKey::new(Kind::Node, "", node.name()));
        selected.map_or_else(Vec::new, |key| objects::commands(command, &key))
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let cluster = context.cluster()?;
        let nodes = Vec::from_iter(context.objects(Kind::Node).iter().filter_map(Node::of));

        let mut board = Board::default();
        board.list(summary(context, cluster).map(Vec::from));
        board.choices(CAPTIONS.map(str::to_owned).into(), &nodes, self.cursor, |node| {
            row(context, cluster, node)
        });
        board.into()
    }
}
