//! The facts about the item that is selected in the picture.

use podlab_engine::SimTime;
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, Object, Pod, Resource};
use podlab_printers::{PodSummary, cells, columns};

use crate::context::Context;
use crate::symbols::Meaning;
use crate::topology_item::TopologyItem;
use crate::wording::status;

/// `web-1  2/2 Running  10.244.1.3`, with the number of restarts if there were any.
pub(crate) fn pod(context: &Context<'_>, pod: &Pod) -> (String, Meaning) {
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
pub fn node(node: &Node) -> (String, Meaning) {
    let (status, meaning) = status::node_status(node);
    let mut addresses = node.status.iter().flat_map(|status| status.addresses.iter().flatten());
    let address = addresses.find(|address| address.type_ == "InternalIP");
    let address = address.map(|address| format!("  {}", address.address)).unwrap_or_default();
    (format!("{}  {status}{address}", node.metadata.name()), meaning)
}

/// `service/web  ClusterIP  10.97.100.172  80/TCP`: what `kubectl get` says of it.
pub fn other(object: &Object, now: SimTime) -> (String, Meaning) {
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

/// Its name and some facts, with two spaces between them. `None` if it has gone.
pub fn summary(context: &Context<'_>, item: &TopologyItem) -> Option<(String, Meaning)> {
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
