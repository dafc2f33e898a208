//! A small picture of a cluster as data: its nodes with their Pods, what has just changed, and where
//! requests go. Released versions exported it; the page draws `matrix::figure`.

use std::sync::Arc;

use serde::Serialize;

use podlab_app::locale::minutes_and_seconds;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSessionExt;
use podlab_app::state::pod_changes::Change;
use podlab_app::symbols::Meaning;
use podlab_app::wording::{activity, status};
use podlab_engine::Sort;
use podlab_model::{Meta, Pod};
use podlab_session::{Cluster, Outcome};

use crate::app::App;
use crate::screen::home::preview;
use crate::screen_context::ScreenContext;
use podlab_picture::flows::Flows;

/// What is unwell is kept when there are more.
const NODES_MAX: usize = 12;
const PODS_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Overview {
    /// What the tour shows now.
    pub(crate) caption: Option<String>,
    /// Minutes and seconds since the learner's arrival.
    pub(crate) clock: String,
    pub(crate) is_paused: bool,
    pub(crate) control_plane: Vec<NodeView>,
    pub(crate) nodes: Vec<NodeView>,
    pub(crate) more_nodes: usize,
    /// The Pods without a node, if there are any.
    pub(crate) waiting: Option<NodeView>,
    pub(crate) loads: Vec<LoadView>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct NodeView {
    pub(crate) name: String,
    pub(crate) status: String,
    pub(crate) meaning: Meaning,
    pub(crate) pods: Vec<PodView>,
    pub(crate) more_pods: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct PodView {
    pub(crate) name: String,
    /// Without the hash of its ReplicaSet.
    pub(crate) short_name: String,
    pub(crate) namespace: String,
    pub(crate) status: String,
    pub(crate) meaning: Meaning,
    pub(crate) change: Option<ChangeView>,
    pub(crate) requests: Requests,
    /// How its last lost request has ended.
    pub(crate) failure: Option<&'static str>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct ChangeView {
    pub(crate) kind: Change,
    pub(crate) word: String,
}

/// What becomes of the requests to a Pod or a node. The last is the most urgent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Requests {
    None,
    Answered,
    Lost,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct LoadView {
    pub(crate) name: String,
    pub(crate) host: String,
    pub(crate) rate: u32,
    /// How many are lost, and where.
    pub(crate) loss: Option<String>,
}

impl Overview {
    /// `None` without a session.
    pub(crate) fn of(context: &ScreenContext<'_>) -> Option<Self> {
        let session = context.session()?;
        let cluster = session.cluster();
        let flows = Flows::of(cluster);

        let names = shown_nodes(context, cluster);
        let more_nodes = names.len().saturating_sub(NODES_MAX);
        let nodes = names.iter().take(NODES_MAX).map(|name| {
            let (status, meaning) = status::machine_state(context, cluster, name);
            NodeView::new(name, (status, meaning)).with_pods(context, &flows, name)
        });

        let waiting =
            NodeView::new(&context.text("topology-waiting"), (String::new(), Meaning::Warning));
        let waiting = waiting.with_pods(context, &flows, "");

        let is_at_base = session.lesson().is_at_base();
        Some(Self {
            caption: None,
            clock: minutes_and_seconds(session.now().since(session.arrived_at())),
            is_paused: session.pace().is_paused(),
            control_plane: if is_at_base { Vec::new() } else { control_plane(context, cluster) },
            nodes: nodes.collect(),
            more_nodes,
            waiting: Some(waiting).filter(|waiting| !waiting.pods.is_empty()),
            loads: loads(context, cluster, &flows),
        })
    }
}

impl NodeView {
    fn new(name: &str, (status, meaning): (String, Meaning)) -> Self {
        Self { name: name.to_owned(), status, meaning, pods: Vec::new(), more_pods: 0 }
    }

    /// `node` is empty for the Pods without one.
    fn with_pods(self, context: &ScreenContext<'_>, flows: &Flows, node: &str) -> Self {
        let gone = context.active.into_iter().flat_map(|it| it.view().pod_changes.gone_from(node));
        let gone: Vec<Arc<Pod>> = gone.cloned().collect();
        let present = own_pods(context, node);
        let pods = present.iter().chain(&gone).map(|pod| PodView::new(context, flows, pod));
        let mut pods: Vec<PodView> = pods.collect();

        let more_pods = pods.len().saturating_sub(PODS_MAX);
        if more_pods > 0 {
            pods.stable_sort_by_key(PodView::is_quiet);
            pods.truncate(PODS_MAX);
        }
        Self { pods, more_pods, ..self }
    }
}

impl PodView {
    fn new(context: &ScreenContext<'_>, flows: &Flows, pod: &Pod) -> Self {
        let mark = context.active.and_then(|active| active.view().pod_changes.of(pod));
        let change = mark.map(|mark| ChangeView {
            kind: mark.change,
            word: activity::change_word(context, mark),
        });
        let (status, meaning) = match &change {
            Some(ChangeView { kind: Change::Gone, word }) => (word.clone(), Meaning::Gone),
            _ => status::pod_status(pod),
        };

        let flow = flows.to(pod);
        let requests = match (flow.lost_per_second(), flow.answered_per_second()) {
            (1.., _) => Requests::Lost,
            (_, 1..) => Requests::Answered,
            _ => Requests::None,
        };

        let name = pod.metadata.name().to_owned();
        let namespace = pod.metadata.namespace().to_owned();
        Self {
            short_name: status::short_name(pod),
            name,
            namespace,
            status,
            meaning,
            change,
            requests,
            failure: flow.failure.map(Outcome::as_str),
        }
    }

    /// Whether it can be left out first.
    pub(crate) fn is_quiet(&self) -> bool {
        matches!(self.meaning, Meaning::Good | Meaning::Gone)
            && self.change.is_none()
            && self.requests != Requests::Lost
    }
}

/// The Pods of a node, without static Pods and healthy add-ons.
fn own_pods(context: &ScreenContext<'_>, node: &str) -> Vec<Arc<Pod>> {
    let Some(active) = context.active else { return Vec::new() };
    let cluster = active.session.cluster();

    // A hall has too many Pods to list them all.
    let mut pods = match cluster.hall() {
        Some(_) => cluster.pods_on(node),
        None => active.object_cache.pods_on(node, cluster).to_vec(),
    };
    pods.retain(|pod| !status::is_static_pod(pod) && !status::is_healthy_addon(pod));
    pods
}

/// The workers, and the control-plane nodes that run Pods of the learner's.
fn shown_nodes(context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<Arc<str>> {
    let control_plane = cluster.control_plane_nodes();
    let is_worker = |name: &str| control_plane.iter().all(|node| *node.name != *name);

    let names = cluster.nodes().iter().map(|node| Arc::clone(&node.name));
    let mut names: Vec<_> =
        names.filter(|name| is_worker(name) || !own_pods(context, name).is_empty()).collect();
    if names.len() > NODES_MAX {
        names.stable_sort_by_key(|name| cluster.is_on(name) && !cluster.is_partitioned(name));
    }
    names
}

fn control_plane(context: &ScreenContext<'_>, cluster: &Cluster) -> Vec<NodeView> {
    let states = cluster.components();

    let mut views = Vec::new();
    for node in cluster.control_plane_nodes() {
        let down = states.iter().filter(|state| state.node == node.name && !state.is_up);
        let down: Vec<&str> = down.map(|state| state.component.as_str()).collect();

        let state = if !cluster.is_on(&node.name) || cluster.is_partitioned(&node.name) {
            status::machine_state(context, cluster, &node.name)
        } else if down.is_empty() {
            (String::new(), Meaning::Good)
        } else {
            (down.join(", "), Meaning::Bad)
        };
        views.push(NodeView::new(&node.name, state));
    }
    views
}

/// Those that lose requests come first. A client that sends nothing is left out.
fn loads(context: &ScreenContext<'_>, cluster: &Cluster, flows: &Flows) -> Vec<LoadView> {
    let mut views = Vec::new();
    for (index, load) in cluster.loads().iter().enumerate() {
        let loss = activity::loss(context, flows, index);
        if loss.is_some() || flows.by_load[index].answered_per_second() > 0 {
            let spec = &load.spec;
            let name = spec.name.to_string();
            views.push(LoadView { name, host: spec.host.to_string(), rate: spec.rate, loss });
        }
    }

    views.stable_sort_by_key(|view| view.loss.is_none());
    views
}

impl App {
    /// The picture of the open cluster, or at home of the tour, which the first call starts.
    pub fn overview(&mut self) -> Option<Overview> {
        let ui = &mut self.ui;
        ui.preview.set_place(ui.active.is_none() && ui.class.is_none());

        let context = ui.context(ScreenName::Lesson);
        let Some(shown) = &ui.preview.shown else { return Overview::of(&context) };
        let context = context.with_session(&shown.active);
        let shown = preview::visible(&context, &ui.preview)?;
        let caption =
            shown.lesson().is_none().then(|| preview::caption(&context, &ui.preview, shown));
        Some(Overview { caption, ..Overview::of(&context)? })
    }
}
