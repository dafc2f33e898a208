//! The topology: control-plane nodes with their components, nodes with their Pods, and pending
//! Pods.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_model::{Kind, Object, ObjectKey};
use podlab_session::{ComponentName, RolloutStatus};

use super::fault::FaultPalette;
use super::{Screen, ScreenName, object_actions};
use crate::action::Action;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::widget::pane;

pub mod draw;
pub mod layout;
pub mod pod_strip;
pub mod recent_events;
pub mod selection;

use layout::{Layout, TopologyItem};

/// The topology with the selected item.
#[derive(Default)]
pub struct Topology {
    selected: Option<TopologyItem>,
}

impl Topology {
    /// Draws the topology with a frame.
    pub fn draw_in(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
    ) {
        let inside =
            pane::frame(buffer, area, context.theme, &context.text("view-topology"), focus);
        let layout = Layout::new(context, inside);
        let selected = layout.selected(self.selected.as_ref());
        selection::draw(context, selected, area, buffer);
        // Without the focus nothing is highlighted, but the summary above still shows what keys
        // like `w` apply to.
        let selected = selected.filter(|_| focus == pane::Focus::Here);
        draw::draw(context, &layout, selected, layout.top(selected, inside.height), inside, buffer);
        recent_events::draw(context, layout.height, inside, buffer);
    }

    /// Handles an action, with the topology drawn at `area`.
    pub fn handle(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        area: Rect,
    ) -> Vec<UiCommand> {
        let inside = pane::inside(area);
        let layout = Layout::new(context, inside);

        if let Action::Click { column, row } = action {
            let top = layout.top(self.selected.as_ref(), inside.height);
            let is_inside = inside.contains((*column, *row).into());
            let clicked =
                is_inside.then(|| layout.at(column - inside.x, row - inside.y + top)).flatten();
            if let Some(item) = clicked {
                self.selected = Some(item.clone());
                return vec![UiCommand::Handled];
            }
            return Vec::new();
        }

        // Keys that move the selection come first; the others apply to what is selected.
        if let Some(next) = layout.moved(self.selected.as_ref(), action) {
            self.selected = Some(next);
            return vec![UiCommand::Handled];
        }

        if *action == Action::Why
            && self.selected.is_none()
            && !layout.has_unhealthy_pod()
            && let Some(key) = workload_without_pods(context)
        {
            return object_actions::commands(action, &key, context);
        }

        let Some(selected) = layout.selected(self.selected.as_ref()) else { return Vec::new() };
        if *action == Action::Fault {
            return vec![UiCommand::Open(Box::new(FaultPalette::new(Some(selected.target()))))];
        }
        selected.key().map_or_else(Vec::new, |key| object_actions::commands(action, &key, context))
    }
}

impl TopologyItem {
    /// The API object of an item: a Pod, a Node, or the Lease of a component.
    fn key(&self) -> Option<ObjectKey> {
        match self {
            Self::Pod(key) => Some(key.clone()),
            Self::Node(name) => Some(ObjectKey::new(Kind::Node, "", &**name)),
            Self::Component { component, .. } => match component {
                ComponentName::KubeScheduler | ComponentName::KubeControllerManager => {
                    Some(ObjectKey::new(Kind::Lease, "kube-system", component.as_str()))
                }
                _ => None,
            },
        }
    }

    /// The target that the fault palette puts first.
    fn target(&self) -> String {
        match self {
            Self::Pod(key) => key.name.to_string(),
            Self::Node(name) => name.to_string(),
            Self::Component { node, component } => format!("{} on {node}", component.as_str()),
        }
    }
}

impl Screen for Topology {
    fn name(&self) -> ScreenName {
        ScreenName::Topology
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-topology")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let action = if *action == Action::NextPane { &Action::PageDown } else { action };
        self.handle(action, context, context.body)
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        self.draw_in(context, area, pane::Focus::Here, buffer);
    }
}

/// A workload whose Pods are refused by the API server. None of them are shown here, so the key for
/// `why` selects it.
fn workload_without_pods(context: &ScreenContext<'_>) -> Option<ObjectKey> {
    let cluster = context.cluster()?;
    let kinds = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::Job];
    let mut keys = kinds.into_iter().flat_map(|kind| context.objects(kind)).map(Object::key);
    keys.find(|key| matches!(cluster.rollout_status(key), Some(RolloutStatus::CreateFailed(_))))
}
