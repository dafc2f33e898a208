//! Computes the position of every item of the topology.

use std::sync::Arc;

use ratatui::layout::Rect;

use podlab_model::{Kind, Meta, Pod};
use podlab_session::{Cluster, ComponentName, Session};

use crate::action::Action;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
pub use crate::topology_item::TopologyItem;
use crate::wording::status;

/// The smallest width of a node's box.
const BOX_WIDTH_MIN: u16 = 25;
/// What a box needs beside the name of a Pod: its frame, the symbol, and a status as long as
/// `CrashLoopBackOff`.
const BESIDE_NAME: usize = 21;
/// From this width on, the components of the control plane have their full names.
pub const WIDE_ROW: u16 = 62;
/// Up to this many Pods of a node always have a line each. More of them are shown as symbols,
/// unless there is space for lines.
const LINES_MAX: usize = 8;
/// With more nodes than this every Pod is a symbol.
const NODES_WITH_LINES_MAX: usize = 60;
/// With more Pods than this only nodes can be selected.
const SELECTABLE_PODS_MAX: usize = 4_000;

/// The order of the initial selection: unhealthy Pods first, then those that the goal of the lesson
/// names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Priority {
    is_unhealthy: bool,
    is_lesson_target: bool,
}

/// How the Pods of a node are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodDisplay {
    /// One line per Pod.
    Lines,
    /// One symbol per Pod.
    Symbols,
}

impl PodDisplay {
    /// The rows that so many Pods take in a box of this width.
    fn rows(self, pods: usize, box_width: u16) -> u16 {
        match self {
            Self::Lines => pods as u16,
            Self::Symbols => (pods as u16 * 2).div_ceil(box_width.saturating_sub(2).max(2)),
        }
    }
}

/// The box of a node, or of the Pods without a node.
pub struct NodeBox<'a> {
    /// The node; empty for Pods without one.
    pub name: Arc<str>,
    pub pods: &'a [Arc<Pod>],
    /// Position in the layout.
    pub area: Rect,
    pub pod_display: PodDisplay,
}

/// The position of each item, on an area as wide as the screen and as high as needed.
pub struct Layout<'a> {
    /// The rows of the control-plane nodes: name and area.
    pub control_plane: Vec<(Arc<str>, Rect)>,
    pub boxes: Vec<NodeBox<'a>>,
    /// The items that can be selected, from top to bottom.
    pub items: Vec<(TopologyItem, Rect)>,
    /// The initial selection and its priority.
    first: Option<(Priority, TopologyItem)>,
    /// The total height.
    pub height: u16,
}

/// The components of a control-plane node in the order of their columns.
pub const COMPONENTS: [ComponentName; 4] = [
    ComponentName::Etcd,
    ComponentName::KubeApiserver,
    ComponentName::KubeScheduler,
    ComponentName::KubeControllerManager,
];

impl<'a> Layout<'a> {
    /// Lays the cluster out for an area, if possible without scrolling.
    #[must_use]
    pub fn new(context: &ScreenContext<'a>, area: Rect) -> Self {
        let width = area.width;
        let mut layout = Self {
            control_plane: Vec::new(),
            boxes: Vec::new(),
            items: Vec::new(),
            first: None,
            height: 0,
        };

        let Some(active) = context.active else { return layout };
        let cluster = active.session.cluster();
        layout.add_control_plane(cluster, width);

        let pending = active.object_cache.pods_on("", cluster);
        let pending = if pending.iter().any(|pod| !pod.is_terminal()) { pending } else { &[] };
        if !pending.is_empty() {
            let lines = pending.len().min(LINES_MAX) as u16;
            let area = Rect::new(0, layout.height, width, lines + 2);
            let pod_display =
                if pending.len() > LINES_MAX { PodDisplay::Symbols } else { PodDisplay::Lines };
            layout.boxes.push(NodeBox { name: "".into(), pods: pending, area, pod_display });
            layout.height += lines + 2;
        }

        layout.add_nodes(context, cluster, area);
        layout.add_pods(context);
        layout
    }

    fn add_control_plane(&mut self, cluster: &Cluster, width: u16) {
        for node in cluster.control_plane_nodes() {
            let area = Rect::new(0, self.height, width, 1);
            for (index, component) in COMPONENTS.into_iter().enumerate() {
                let cell = component_cell(behind_long_name(area, &node.name), index);
                self.items.push((
                    TopologyItem::Component { node: Arc::clone(&node.name), component },
                    cell,
                ));
            }
            self.control_plane.push((Arc::clone(&node.name), area));
            self.height += 1;
        }
        self.height += 1;
    }

    fn add_nodes(&mut self, context: &ScreenContext<'a>, cluster: &'a Cluster, area: Rect) {
        let width = area.width;
        let Some(active) = context.active else { return };
        let is_sandbox = active.session.lesson().is_sandbox();
        let (shown, pods_by_node): (Vec<&Arc<str>>, Vec<&[Arc<Pod>]>) = cluster
            .nodes()
            .iter()
            .map(|node| (&node.name, active.object_cache.pods_on(&node.name, cluster)))
            // A control-plane node with nothing but its own parts needs no box: it has a row above.
            .filter(|(name, pods)| {
                !is_control_plane(cluster, name)
                    || pods.iter().any(|pod| !is_part_of_control_plane(pod, is_sandbox))
            })
            .unzip();

        let columns = column_count(&pods_by_node, width, area.height.saturating_sub(self.height));
        // Each edge is computed from the whole width, so that no columns are left over.
        let edge = |column: u16| (u32::from(column) * u32::from(width) / u32::from(columns)) as u16;
        let box_width = width / columns;
        let all_lines = shown.len() <= NODES_WITH_LINES_MAX;
        let rows = shown.len().div_ceil(usize::from(columns)).max(1);
        let available = usize::from(area.height.saturating_sub(self.height)) / rows;
        // The frame and the line of resources take three rows.
        let lines_max = available.saturating_sub(3).max(LINES_MAX);

        for (names, row) in
            shown.chunks(usize::from(columns)).zip(pods_by_node.chunks(usize::from(columns)))
        {
            // All boxes of a row have the same height and the same display.
            let has_lines = all_lines && row.iter().all(|pods| pods.len() <= lines_max);
            let pod_display = if has_lines { PodDisplay::Lines } else { PodDisplay::Symbols };
            let inner = 1 + row
                .iter()
                .map(|pods| pod_display.rows(pods.len(), box_width))
                .fold(1, u16::max);
            for (column, (name, pods)) in (0..).zip(names.iter().zip(row)) {
                let area = Rect::new(
                    edge(column),
                    self.height,
                    edge(column + 1) - edge(column),
                    inner + 2,
                );
                self.boxes.push(NodeBox { name: Arc::clone(name), pods, area, pod_display });
            }
            self.height = self.height.saturating_add(inner + 2);
        }
    }

    fn add_pods(&mut self, context: &ScreenContext<'_>) {
        let with_pods = context.objects(Kind::Pod).len() <= SELECTABLE_PODS_MAX;
        let lesson = context.session().map(Session::lesson);
        for node_box in &self.boxes {
            if !node_box.name.is_empty() {
                self.items.push((
                    TopologyItem::Node(Arc::clone(&node_box.name)),
                    Rect { height: 1, ..node_box.area },
                ));
            }

            let pods = node_box.pods.iter().enumerate().filter(|_| with_pods);
            for (index, pod) in pods {
                if let Some(cell) = node_box.cell(index) {
                    let item = TopologyItem::of_pod(pod);
                    let priority = Priority {
                        is_unhealthy: status::pod_status(pod).1 != Meaning::Good,
                        is_lesson_target: lesson.is_some_and(|lesson| lesson.is_about(pod)),
                    };
                    if self.first.as_ref().is_none_or(|(most, _)| *most < priority) {
                        self.first = Some((priority, item.clone()));
                    }
                    self.items.push((item, cell));
                }
            }
        }
    }

    /// The selected item, if it still exists; else the initial selection.
    #[must_use]
    pub fn selected<'p>(&'p self, selected: Option<&'p TopologyItem>) -> Option<&'p TopologyItem> {
        selected.filter(|item| self.area_of(item).is_some()).or_else(|| self.first())
    }

    /// Whether any Pod is unhealthy.
    #[must_use]
    pub fn has_unhealthy_pod(&self) -> bool {
        self.first.as_ref().is_some_and(|(priority, _)| priority.is_unhealthy)
    }

    fn first(&self) -> Option<&TopologyItem> {
        self.first.as_ref().map(|(_, pod)| pod).or(self.items.first().map(|(item, _)| item))
    }

    fn area_of(&self, item: &TopologyItem) -> Option<Rect> {
        self.items.iter().find(|(other, _)| other == item).map(|(_, area)| *area)
    }

    /// The item at a position of the layout.
    #[must_use]
    pub fn at(&self, column: u16, row: u16) -> Option<&TopologyItem> {
        let place = (column, row).into();
        self.items.iter().find(|(_, area)| area.contains(place)).map(|(item, _)| item)
    }

    /// The first visible row, so that the selected item is visible.
    #[must_use]
    pub fn top(&self, selected: Option<&TopologyItem>, height: u16) -> u16 {
        let last = self.height.saturating_sub(height);
        let Some(area) = selected.and_then(|item| self.area_of(item)) else { return 0 };
        if area.y + 3 < height { 0 } else { area.y.saturating_sub(height / 2).min(last) }
    }

    /// The selection after an action; `None` if the action does not move it.
    #[must_use]
    pub fn moved(&self, selected: Option<&TopologyItem>, action: &Action) -> Option<TopologyItem> {
        let selected = self.selected(selected);
        let here = selected.and_then(|item| self.area_of(item))?;
        match action {
            Action::Top => self.items.first().map(|(item, _)| item.clone()),
            Action::Bottom => self.items.last().map(|(item, _)| item.clone()),
            Action::PageDown | Action::PageUp => {
                self.adjacent_node(here, *action == Action::PageDown).or(selected.cloned())
            }
            Action::Up | Action::Down | Action::Left | Action::Right => {
                self.nearest(here, action).or(selected.cloned())
            }
            _ => None,
        }
    }

    /// The next or previous node in reading order.
    fn adjacent_node(&self, here: Rect, is_next: bool) -> Option<TopologyItem> {
        let mut nodes = self.items.iter().filter(|(item, _)| matches!(item, TopologyItem::Node(_)));
        let found = if is_next {
            nodes.find(|(_, area)| (area.y, area.x) > (here.y, here.x))
        } else {
            nodes.rfind(|(_, area)| (area.y, area.x) < (here.y, here.x))
        };
        found.map(|(item, _)| item.clone())
    }

    /// The nearest item in a direction.
    fn nearest(&self, here: Rect, action: &Action) -> Option<TopologyItem> {
        let costs = self
            .items
            .iter()
            .filter_map(|(item, area)| Some((distance(here, *area, action)?, item)));
        costs.min_by_key(|(cost, _)| *cost).map(|(_, item)| item.clone())
    }
}

/// How far `to` is for an arrow key; `None` if it lies in another direction. A sideways offset
/// counts more than the distance ahead.
fn distance(from: Rect, to: Rect, arrow: &Action) -> Option<u32> {
    let rows = u32::from(to.y.abs_diff(from.y));
    let columns = u32::from(to.x.abs_diff(from.x));
    let gap = u32::from(to.x.saturating_sub(from.right()).max(from.x.saturating_sub(to.right())));
    match arrow {
        Action::Up if to.y < from.y => Some(rows + gap * 8),
        Action::Down if to.y > from.y => Some(rows + gap * 8),
        Action::Left if to.x < from.x => Some(columns + rows * 20),
        Action::Right if to.x > from.x => Some(columns + rows * 20),
        _ => None,
    }
}

/// A lesson may be about an add-on, but in a sandbox a healthy one would only hide the workers.
fn is_part_of_control_plane(pod: &Pod, is_sandbox: bool) -> bool {
    status::is_static_pod(pod) || is_sandbox && status::is_healthy_addon(pod)
}

fn is_control_plane(cluster: &Cluster, name: &str) -> bool {
    cluster.control_plane_nodes().iter().any(|node| &*node.name == name)
}

/// How many boxes stand side by side: so few that names stay whole, unless more are needed to show
/// all nodes at once.
fn column_count(nodes: &[&[Arc<Pod>]], width: u16, height: u16) -> u16 {
    let most = usize::from(width / BOX_WIDTH_MIN).clamp(1, nodes.len().clamp(1, 6));
    // So many nodes never fit, and there is no need to read the names of their Pods.
    if nodes.len() > most * usize::from(height) {
        return most as u16;
    }

    let longest =
        nodes.iter().copied().flatten().map(|pod| pod.metadata.name().len()).max().unwrap_or(0);
    let wanted = (usize::from(width) / (longest + BESIDE_NAME)).max(1);
    let fitting =
        (wanted..most).find(|columns| height_with_lines(nodes, *columns) <= usize::from(height));
    fitting.unwrap_or(most) as u16
}

/// The height of all boxes, if every Pod has a line.
fn height_with_lines(nodes: &[&[Arc<Pod>]], columns: usize) -> usize {
    let rows = nodes.chunks(columns);
    rows.map(|row| 3 + row.iter().map(|pods| pods.len()).fold(1, usize::max)).sum()
}

impl NodeBox<'_> {
    /// The position of the Pod with this index; `None` if the box has no space for it.
    #[must_use]
    pub fn cell(&self, index: usize) -> Option<Rect> {
        let x = self.area.x + 1;
        let width = self.area.width.saturating_sub(2);
        // The first line of a node shows its resources.
        let y = self.area.y + if self.name.is_empty() { 1 } else { 2 };
        let cell = match self.pod_display {
            PodDisplay::Lines => Rect::new(x, y + index as u16, width, 1),
            PodDisplay::Symbols => {
                let per_row = usize::from(width / 2).max(1);
                Rect::new(x + (index % per_row) as u16 * 2, y + (index / per_row) as u16, 2, 1)
            }
        };
        (cell.y < self.area.bottom() - 1).then_some(cell)
    }
}

/// The cells of a row leave room for a name like `master-1`. Behind a longer one they begin later.
pub(super) fn behind_long_name(row: Rect, name: &str) -> Rect {
    let excess = name.len().saturating_sub("master-1".len()).min(row.width.into()) as u16;
    Rect { x: row.x + excess, width: row.width - excess, ..row }
}

/// The position of the component with this index in the row of its control-plane node.
#[must_use]
pub fn component_cell(row: Rect, index: usize) -> Rect {
    let starts =
        if row.width >= WIDE_ROW { [11, 20, 33, 47, WIDE_ROW] } else { [11, 20, 26, 40, 50] };
    let start = starts[index].min(row.width);
    let end = starts[index + 1].min(row.width);
    Rect::new(row.x + start, row.y, end - start, 1)
}
