//! The network of each node, network policies, DNS, and Services that are reachable from outside.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_model::core::{Node, Service};
use podlab_model::{Kind, Meta, ObjectKey, Resource};
use podlab_session::{Cluster, MachineNetwork};

use super::ui_command::UiCommand;
use super::{Screen, ScreenName, object_actions};
use crate::action::{Action, View};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll, text};

#[derive(Default)]
pub struct NetworkScreen {
    cursor: usize,
}

/// The state of a node's network in words.
fn link_state(
    context: &ScreenContext<'_>,
    cluster: &Cluster,
    name: &str,
    network: &MachineNetwork,
) -> (String, Meaning) {
    if !cluster.is_on(name) {
        return (context.text("topology-off"), Meaning::Bad);
    }
    if cluster.is_partitioned(name) {
        return (context.text("topology-cut-off"), Meaning::Bad);
    }

    let mut flaws = Vec::new();
    if network.delay.as_millis() > 0 {
        flaws.push(format!("+{} ms", network.delay.as_millis()));
    }
    if network.loss > 0 {
        flaws.push(
            context.locale.with("network-loss", &[("percent", network.loss.to_string().into())]),
        );
    }
    // The node sends packets that are larger than its link can carry.
    if network.link_mtu < network.mtu {
        flaws.push(
            context.locale.with("network-small", &[("bytes", network.link_mtu.to_string().into())]),
        );
    }
    let table = &cluster.network().conntrack;
    let dropped = table.insert_failed(name) + table.dropped(name);
    if dropped > 0 {
        flaws.push(
            context.locale.with("network-conntrack", &[("count", dropped.to_string().into())]),
        );
    }
    if network.plugin.is_none() {
        flaws.push(context.text("network-no-plugin"));
    }

    if flaws.is_empty() {
        (context.text("network-well"), Meaning::Good)
    } else {
        (flaws.join(", "), Meaning::Warning)
    }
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

/// With two decimals.
fn millis(micros: u64) -> String {
    format!("{}.{:02}", micros / 1_000, micros % 1_000 / 10)
}

fn proxy_cost(context: &ScreenContext<'_>, cluster: &Cluster) -> String {
    let cost = cluster.network().proxy_cost();
    let values = [
        ("mode", cost.method.into()),
        ("rules", cost.rule_count.to_string().into()),
        ("sync", millis(cost.sync_time.as_micros()).into()),
        ("lookup", millis(cost.first_packet_latency.as_micros()).into()),
    ];
    context.locale.with("network-proxy-cost", &values)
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

fn policy_state(context: &ScreenContext<'_>, cluster: &Cluster) -> (String, Meaning) {
    let policies = context.objects(Kind::NetworkPolicy).len();
    let enforced =
        cluster.nodes().iter().any(|node| cluster.network_of(&node.name).enforces_policies);
    match (policies, enforced) {
        (0, true) => (context.text("network-no-policies"), Meaning::Muted),
        (0, false) => (context.text("network-cannot-hold"), Meaning::Muted),
        (_, true) => (
            context.locale.with("network-policies-held", &[("count", policies.to_string().into())]),
            Meaning::Good,
        ),
        // Policies exist, but no network plugin enforces them.
        (_, false) => (
            context
                .locale
                .with("network-policies-ignored", &[("count", policies.to_string().into())]),
            Meaning::Warning,
        ),
    }
}

/// The Services and Ingresses that can be reached from outside.
fn entry_points(context: &ScreenContext<'_>) -> String {
    let mut open = Vec::new();
    for service in context.objects(Kind::Service).iter().filter_map(Service::of) {
        let type_ = service.spec.as_ref().and_then(|spec| spec.type_.as_deref());
        if matches!(type_, Some("NodePort" | "LoadBalancer")) {
            open.push(service.metadata.name());
        }
    }

    let ingresses = context.objects(Kind::Ingress).len();
    match (open.is_empty(), ingresses) {
        (true, 0) => context.text("network-no-doors"),
        (_, 0) => open.join(", "),
        (_, count) => format!("{} + {count} Ingress", open.join(", ")),
    }
}

fn dns_state(context: &ScreenContext<'_>, cluster: &Cluster) -> (String, Meaning) {
    let servers = cluster.name_servers();
    let ready = servers.iter().filter(|server| server.is_ready).count();
    match (servers.len(), ready) {
        (0, _) if cluster.uses_built_in_dns() => {
            (context.text("network-built-in-dns"), Meaning::Muted)
        }
        (0, _) => (context.text("dns-nobody"), Meaning::Bad),
        (all, ready) => {
            let is_legacy = servers.iter().any(|server| server.pod.name.starts_with("kube-dns"));
            let program = if is_legacy { "SkyDNS" } else { "CoreDNS" };
            let meaning = if ready == all { Meaning::Good } else { Meaning::Warning };
            (format!("{program} {ready}/{all}"), meaning)
        }
    }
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
        let inside = pane::frame(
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
