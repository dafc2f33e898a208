//! A summary of the selected item on the lower edge of the frame. The keys for objects apply to
//! this item.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_model::core::Node;
use podlab_model::{Kind, Meta, Object, Pod, Resource};
use podlab_printers::PodSummary;

use super::TopologyItem;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::text;
use crate::wording::status;

/// `web-1  2/2 Running  10.244.1.3`, with the number of restarts if there were any.
fn pod(context: &ScreenContext<'_>, pod: &Pod) -> (String, Meaning) {
    let summary = PodSummary::of(pod);
    let mut label = format!(
        "{}  {}/{} {}",
        pod.metadata.name(),
        summary.ready,
        summary.containers,
        summary.status
    );
    if !pod.ip().is_empty() {
        label.push_str(&format!("  {}", pod.ip()));
    }
    if summary.restarts > 0 {
        let count = i64::from(summary.restarts);
        label.push_str(&format!(
            "  {}",
            context.locale.with("inside-restarts", &[("count", count.into())])
        ));
    }
    (label, status::pod_status(pod).1)
}

/// `node-1  Ready  10.0.1.1`.
fn node(node: &Node) -> (String, Meaning) {
    let (status, meaning) = status::node_status(node);
    let mut addresses = node.status.iter().flat_map(|status| status.addresses.iter().flatten());
    let address = addresses.find(|address| address.type_ == "InternalIP");
    let address = address.map(|address| format!("  {}", address.address)).unwrap_or_default();
    (format!("{}  {status}{address}", node.metadata.name()), meaning)
}

/// Draws the summary of the selected item into the lower edge of the frame at `area`.
pub fn draw(
    context: &ScreenContext<'_>,
    selected: Option<&TopologyItem>,
    area: Rect,
    buffer: &mut Buffer,
) {
    let label = match selected {
        Some(TopologyItem::Pod(key)) if key.kind != Kind::Pod => {
            Some((format!("{} {}", key.kind.name(), key.name), Meaning::Text))
        }
        Some(TopologyItem::Pod(key)) => {
            let is_it = |it: &&Object| it.name() == &*key.name && it.namespace() == &*key.namespace;
            let mut pods = context.objects(Kind::Pod).iter().filter(is_it);
            pods.find_map(Pod::of).map(|found| pod(context, found))
        }
        Some(TopologyItem::Node(name)) => {
            let mut nodes = context.objects(Kind::Node).iter().filter_map(Node::of);
            nodes.find(|node| node.metadata.name() == &**name).map(|found| node(found))
        }
        Some(TopologyItem::Component { .. }) | None => None,
    };
    let Some((label, meaning)) = label else { return };

    let edge = Rect {
        x: area.x + 2,
        y: area.bottom().saturating_sub(1),
        width: area.width.saturating_sub(4),
        height: 1,
    };
    let label =
        text::cut(&label, usize::from(edge.width).saturating_sub(2), context.theme.ellipsis());
    text::put_at(buffer, edge, (0, 0), &format!(" {label} "), context.style(meaning));
}
