//! A summary of the selected item, to which the keys for objects apply.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_engine::SimTime;
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, Object, Pod, Resource};
use podlab_printers::{PodSummary, cells, columns};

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

/// `service/web  ClusterIP  10.97.100.172  80/TCP`: what `kubectl get` says of it.
fn other(object: &Object, now: SimTime) -> (String, Meaning) {
    let all = columns(object.kind()).iter().zip(cells(object, now));
    let told = all.filter(|(column, cell)| {
        !column.wide
            && !["Name", "Age"].contains(&column.name)
            && !["", "<none>"].contains(&&**cell)
    });

    let mut words = vec![format!("{}/{}", object.kind().info().singular, object.name())];
    words.extend(told.map(|(column, cell)| format!("{} {cell}", column.name.to_lowercase())));
    (words.join("  "), Meaning::Text)
}

/// Draws the summary of the selected item into the lower edge of the frame at `area`.
pub fn draw(
    context: &ScreenContext<'_>,
    selected: Option<&TopologyItem>,
    area: Rect,
    buffer: &mut Buffer,
) {
    let y = area.bottom().saturating_sub(1);
    paint(context, selected, Rect::new(area.x + 2, y, area.width.saturating_sub(4), 1), buffer);
}

/// Returns the columns of the row that it has used.
pub(super) fn paint(
    context: &ScreenContext<'_>,
    selected: Option<&TopologyItem>,
    row: Rect,
    buffer: &mut Buffer,
) -> u16 {
    let Some((label, meaning)) = selected.and_then(|item| summary(context, item)) else { return 0 };

    let label = text::cut(&label, row.width.into(), context.theme.ellipsis());
    text::put_at(buffer, row, (0, 0), &label, context.style(meaning));
    text::width(&label) as u16
}

/// Its name and some facts, with two spaces between them. `None` if it has gone.
pub(super) fn summary(
    context: &ScreenContext<'_>,
    item: &TopologyItem,
) -> Option<(String, Meaning)> {
    match item {
        TopologyItem::Pod(key) if key.kind != Kind::Pod => {
            context.cluster().and_then(|cluster| Some(other(&cluster.object(key)?, cluster.now())))
        }
        TopologyItem::Pod(key) => {
            let is_it = |it: &&Object| it.name() == &*key.name && it.namespace() == &*key.namespace;
            let mut pods = context.objects(Kind::Pod).iter().filter(is_it);
            pods.find_map(Pod::of).map(|found| pod(context, found))
        }
        TopologyItem::Node(name) => {
            let mut nodes = context.objects(Kind::Node).iter().filter_map(Node::of);
            nodes.find(|node| node.metadata.name() == &**name).map(|found| node(found))
        }
        TopologyItem::Component { .. } => Some((item.target(), Meaning::Text)),
    }
}
