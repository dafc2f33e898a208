//! The released layout of the topology, which had a box for each node. It now tells where the
//! picture has its items, and a box is a lane.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::compat::action::{Action, to_living};
pub use podlab_app::topology_item::TopologyItem;
use podlab_model::Pod;
use podlab_session::ComponentName;

use super::context as released;
use crate::screen::topology::navigation;
use crate::screen::topology::scene::{Scene, Steadiness};

/// From this width on, the components of the control plane have their full names.
pub const WIDE_ROW: u16 = 62;

/// The components of a control-plane node in the order of their columns.
pub const COMPONENTS: [ComponentName; 4] = [
    ComponentName::Etcd,
    ComponentName::KubeApiserver,
    ComponentName::KubeScheduler,
    ComponentName::KubeControllerManager,
];

/// How the Pods of a node are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodDisplay {
    /// One line per Pod.
    Lines,
    /// One symbol per Pod.
    Symbols,
}

/// The lane of a node.
pub struct NodeBox<'a> {
    pub name: Arc<str>,
    pub pods: &'a [Arc<Pod>],
    /// Position in the layout.
    pub area: Rect,
    pub pod_display: PodDisplay,
}

/// The position of each item, on an area as wide as the screen and as high as needed.
pub struct Layout<'a> {
    /// The control-plane nodes that are drawn: name and area.
    pub control_plane: Vec<(Arc<str>, Rect)>,
    pub boxes: Vec<NodeBox<'a>>,
    /// The items that can be selected.
    pub items: Vec<(TopologyItem, Rect)>,
    /// The total height.
    pub height: u16,
    scene: Option<Scene>,
}

impl<'a> Layout<'a> {
    /// Lays the cluster out for an area, if possible without scrolling.
    #[must_use]
    pub fn new(context: &released::ScreenContext<'a>, area: Rect) -> Self {
        let context = &context.living();
        let scene = Scene::new(context, area.as_size(), None, &Steadiness::default());
        let items = scene.as_ref().map_or_else(Vec::new, |it| navigation::stops(&it.drawing));
        let height = scene.as_ref().map_or(0, |scene| scene.drawing.rows().0);
        let mut layout =
            Self { control_plane: Vec::new(), boxes: Vec::new(), items, height, scene };

        let Some(active) = context.active else { return layout };
        let cluster = active.session.cluster();
        for (item, header) in &layout.items {
            let TopologyItem::Node(name) = item else { continue };
            if cluster.control_plane_nodes().iter().any(|node| node.name == *name) {
                layout.control_plane.push((Arc::clone(name), *header));
                continue;
            }
            layout.boxes.push(NodeBox {
                name: Arc::clone(name),
                pods: active.object_cache.pods_on(name, cluster),
                area: Rect { height: height - header.y, ..*header },
                pod_display: if header.width < 12 {
                    PodDisplay::Symbols
                } else {
                    PodDisplay::Lines
                },
            });
        }
        layout
    }

    /// The selected item, if it still exists; else the initial selection.
    #[must_use]
    pub fn selected<'p>(&'p self, selected: Option<&'p TopologyItem>) -> Option<&'p TopologyItem> {
        let selected = self.scene.as_ref()?.selected(selected)?;
        let mut items = self.items.iter().map(|(item, _)| item);
        items.clone().find(|item| **item == selected).or(items.next())
    }

    /// Whether any Pod is unhealthy.
    #[must_use]
    pub fn has_unhealthy_pod(&self) -> bool {
        self.scene.iter().flat_map(|scene| scene.picture.pods()).any(|pod| !pod.mark.is_well())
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
        let area = self.items.iter().find(|(item, _)| Some(item) == selected).map(|(_, area)| area);
        let row = area.map(|area| area.y).filter(|row| row + 3 >= height);
        row.map_or(0, |row| row.saturating_sub(height / 2).min(self.height.saturating_sub(height)))
    }

    /// The selection after an action; `None` if the action does not move it.
    #[must_use]
    pub fn moved(&self, selected: Option<&TopologyItem>, action: &Action) -> Option<TopologyItem> {
        navigation::moved(&self.items, self.selected(selected), &to_living(action)?)
    }
}

impl NodeBox<'_> {
    /// The position of the Pod with this index in a list below the name of the node; `None` if the
    /// box has no space for it.
    #[must_use]
    pub fn cell(&self, index: usize) -> Option<Rect> {
        let (x, y) = (self.area.x + 1, self.area.y + if self.name.is_empty() { 1 } else { 2 });
        let width = self.area.width.saturating_sub(2);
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

/// The position of the component with this index in a row for one control-plane node.
#[must_use]
pub fn component_cell(row: Rect, index: usize) -> Rect {
    let starts =
        if row.width >= WIDE_ROW { [11, 20, 33, 47, WIDE_ROW] } else { [11, 20, 26, 40, 50] };
    let start = starts[index].min(row.width);
    let end = starts[index + 1].min(row.width);
    Rect::new(row.x + start, row.y, end - start, 1)
}

#[deprecated(note = "draw the topology with `Screen::draw`")]
pub fn draw(
    context: &released::ScreenContext<'_>,
    layout: &Layout<'_>,
    selected: Option<&TopologyItem>,
    top: u16,
    area: Rect,
    buffer: &mut Buffer,
) {
    let context = &context.living();
    if let Some(scene) = &layout.scene {
        scene.drawing.paint(context.theme, selected, top, area, buffer);
    }
}
