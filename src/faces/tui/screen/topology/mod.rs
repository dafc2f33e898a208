//! The topology: control-plane nodes with their components, nodes with their Pods, and pending
//! Pods.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_model::{Kind, Object, ObjectKey};
use podlab_session::RolloutStatus;

use super::{Screen, ScreenName, object_actions};
use crate::action::Action;
use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};

mod activity;
pub mod draw;
mod item_actions;
pub mod layout;
pub mod pod_strip;
pub mod recent_events;
pub mod selection;

use draw::Window;
use layout::{Layout, TopologyItem};

/// The topology with the selected item.
#[derive(Default)]
pub struct Topology {
    selected: Option<TopologyItem>,
}

impl Topology {
    /// Draws the topology with a frame.
    pub(crate) fn paint_in(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let title = context.text("view-topology");
        let inside = pane::frame(buffer, area, context.theme, &title, focus);
        let layout = Layout::new(context, inside);
        let selected = layout.selected(self.selected.as_ref());
        selection::draw(context, selected, area, buffer);

        // Without the focus nothing is highlighted, but the summary above still shows what keys
        // like `w` apply to.
        let selected = selected.filter(|_| focus == pane::Focus::Here);
        // A change is brought into view, unless the learner is looking at something else.
        let changed = context.active.and_then(|active| active.pod_changes.latest());
        let changed = changed.map(|pod| TopologyItem::of_pod(pod));
        let is_chosen = selected.is_some() && self.selected.is_some();
        let in_view = changed.as_ref().filter(|_| !is_chosen).or(selected);

        let window = Window { top: layout.top(in_view, inside.height), area: inside };
        draw::paint(context, &layout, selected, window, buffer, hits);
        recent_events::draw(context, layout.height, inside, buffer);

        // The upper edge, behind the title.
        let taken = text::width(&title) as u16 + 3;
        let width = area.width.saturating_sub(taken + 1);
        let edge = Rect { x: area.x + taken, width, height: 1, ..area };
        if is_chosen {
            item_actions::draw_buttons(context, edge, buffer, hits);
        }
        text::put(buffer, edge, 0, &activity::summary(context));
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

        if let Action::SelectItem(item) = action {
            self.selected = Some(item.clone());
            return vec![UiCommand::Handled];
        }

        // Keys that move the selection come first; the others apply to what is selected.
        if let Some(next) = layout.moved(self.selected.as_ref(), action.wheel_as_arrow()) {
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
        item_actions::commands(action, selected, context)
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

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        self.paint_in(context, area, pane::Focus::Here, buffer, hits);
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
