//! How the objects differ between the two copies of a forked session.

use podlab_engine::{Sort, SortedMap};
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_printers::{cells, columns};
use podlab_session::{Cluster, Session};

use crate::context::Context;
use crate::symbols::Meaning;
use crate::wording::status;

/// What each row says in one branch, by its name.
pub type States = SortedMap<String, (String, Meaning)>;

/// A copy of the session.
pub struct Branch<'a> {
    pub caption: String,
    pub session: &'a Session,
    pub is_in_front: bool,
    pub states: States,
}

/// Kinds that change all the time, or whose state is shown by another row.
const IGNORED_KINDS: &[Kind] = &[
    Kind::Pod,
    Kind::Node,
    Kind::Event,
    Kind::Lease,
    Kind::EndpointSlice,
    Kind::ServiceAccount,
    Kind::Namespace,
];

/// The shortest name of an object: Pods without their kind, and no namespace if it is that of the
/// context.
pub(crate) fn short_name(key: &ObjectKey, cluster: &Cluster) -> String {
    let kind = if key.kind == Kind::Pod {
        String::new()
    } else {
        format!("{}/", key.kind.info().singular)
    };
    let is_usual = key.namespace.is_empty() || *key.namespace == *cluster.namespace();
    let namespace = if is_usual { String::new() } else { format!("{}/", key.namespace) };
    format!("{kind}{namespace}{}", key.name)
}

/// The columns of `kubectl get` without name and age.
pub fn row(object: &Object, cluster: &Cluster) -> String {
    let text = columns(object.kind()).iter().zip(cells(object, cluster.now()));
    let text = text.filter(|(column, _)| !column.wide && !["Name", "Age"].contains(&column.name));
    text.map(|(_, cell)| cell).collect::<Vec<_>>().join(" ")
}

/// The rows to compare: Pods with status and node, nodes, lost requests, and the `kubectl get`
/// columns of other objects.
fn states(context: &Context<'_>, session: &Session) -> States {
    let cluster = session.cluster();
    let mut states = States::new();
    // Read from the cluster and not from the cache, which holds only the branch in front.
    for pod in cluster.all::<Pod>().into_iter().filter(|pod| !status::is_static_pod(pod)) {
        let (status, meaning) = status::pod_status(&pod);
        let node = if pod.node_name().is_empty() {
            String::new()
        } else {
            format!(" {}", pod.node_name())
        };
        let key = ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name());
        states.insert(short_name(&key, cluster), (format!("{status}{node}"), meaning));
    }

    for node in cluster.all::<Node>() {
        let (name, (status, meaning)) = (node.metadata.name(), status::node_status(&node));
        // The API server learns of a dead machine only much later.
        let dead = |id| (format!("{status}, {}", context.text(id)), Meaning::Bad);
        let state = match cluster.is_on(name) {
            false => dead("topology-off"),
            true if cluster.is_partitioned(name) => dead("topology-cut-off"),
            true => (status, meaning),
        };
        states.insert(format!("node/{name}"), state);
    }

    for kind in Kind::all().filter(|kind| !IGNORED_KINDS.contains(kind)) {
        for object in cluster.objects(kind) {
            states
                .insert(short_name(&object.key(), cluster), (row(&object, cluster), Meaning::Text));
        }
    }

    for load in cluster.loads() {
        // What was lost while the cluster started up is nobody's doing.
        let stats = load.since(session.cluster_arrived_at());
        let (sent, lost) = (stats.total(), stats.lost());
        let meaning = if lost == 0 { Meaning::Good } else { Meaning::Bad };
        states.insert(
            format!("load/{}", load.spec.name),
            (format!("{lost} of {sent} lost"), meaning),
        );
    }
    states
}

/// A and B; `None` without a fork.
pub fn branches<'a>(context: &Context<'a>) -> Option<[Branch<'a>; 2]> {
    let active = context.active?;
    let other: &Session = active.other.as_ref()?;
    Some([("A", !active.is_fork), ("B", active.is_fork)].map(|(name, is_in_front)| {
        let session = if is_in_front { &active.session } else { other };
        let caption = format!("{name}  {}", context.session_clock(session.now()));
        Branch { caption, session, is_in_front, states: states(context, session) }
    }))
}

/// The names of the rows that differ.
pub fn differences<'b>([a, b]: &'b [Branch<'_>; 2]) -> Vec<&'b String> {
    let mut names: Vec<&String> = a.states.keys().chain(b.states.keys()).collect();
    names.stable_sort();
    names.dedup();
    names.retain(|name| a.states.get(*name).map(|it| &it.0) != b.states.get(*name).map(|it| &it.0));
    names
}

pub fn state_in(context: &Context<'_>, states: &States, name: &String) -> (String, Meaning) {
    states.get(name).cloned().unwrap_or_else(|| (context.text("compare-absent"), Meaning::Gone))
}
