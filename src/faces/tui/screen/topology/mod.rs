//! The topology: the picture of the cluster, with the selection that keys and clicks move in it.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::style::Modifier;

use super::{Screen, ScreenName};
use crate::action::{Action, View};
use crate::hit::{HitAreas, Target};
use crate::matrix::{Place, Spot};
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::topology_item::TopologyItem;
use crate::widget::{pane, scroll, text};
use crate::wording::activity;

mod item_actions;
pub(crate) mod navigation;
pub mod pod_strip;
pub mod recent_events;
pub(crate) mod scene;
pub mod selection;

use scene::{Scene, Steadiness};

/// The topology with the selected item.
#[derive(Default)]
pub struct Topology {
    /// What the learner has selected.
    chosen: Option<TopologyItem>,
    steadiness: Steadiness,
}

/// The picture keeps a column away from each side of its frame.
fn picture_area(frame: Rect) -> Rect {
    pane::inside(frame).inner(Margin::new(1, 0))
}

impl Topology {
    fn scene(&self, context: &ScreenContext<'_>, frame: Rect) -> Option<Scene> {
        Scene::new(context, picture_area(frame).as_size(), self.chosen.as_ref(), &self.steadiness)
    }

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
        let Some(scene) = self.scene(context, area) else { return };
        let selected = scene.selected(self.chosen.as_ref());
        selection::draw(context, selected.as_ref(), area, buffer);

        // A change is brought into view, unless the learner is looking at something else.
        let is_chosen = focus == pane::Focus::Here && self.chosen.is_some();
        let changed = context.active.and_then(|active| active.pod_changes.latest());
        let changed = changed.map(|pod| TopologyItem::of_pod(pod)).filter(|_| !is_chosen);
        let top = scene.drawing.top_for(changed.as_ref().or(selected.as_ref()));

        // Without the focus nothing is highlighted, but the summary in the frame still shows what
        // keys like `w` apply to.
        let selected = selected.as_ref().filter(|_| focus == pane::Focus::Here);
        let places = scene.drawing.paint(context.theme, selected, top, picture_area(area), buffer);
        for Place { area, spot } in places {
            let target = match spot {
                Spot::Item(item) => Target::Item { is_selected: selected == Some(&item), item },
                Spot::Client => Target::View(View::Load),
            };
            hits.add(area, target);
        }
        let (rows, seen) = scene.drawing.rows();
        scroll::bar(
            buffer,
            Rect { height: seen, ..inside },
            context.theme,
            top.into(),
            rows.into(),
        );

        // The upper edge, behind the title.
        let taken = text::width(&title) as u16 + 3;
        let width = area.width.saturating_sub(taken + 1);
        let edge = Rect { x: area.x + taken, width, height: 1, ..area };
        if is_chosen {
            item_actions::draw_buttons(context, edge, buffer, hits);
        }
        let changes = activity::change_summary(context).into_iter().map(|(words, meaning)| {
            (format!(" {words} "), context.style(meaning).add_modifier(Modifier::REVERSED))
        });
        text::put(buffer, edge, 0, &text::spans(changes.collect()));
    }

    /// Handles an action, with the topology drawn at `area`.
    pub fn handle(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        area: Rect,
    ) -> Vec<UiCommand> {
        if let Action::SelectItem(item) = action {
            self.chosen = Some(item.clone());
            return vec![UiCommand::Handled];
        }

        let Some(scene) = self.scene(context, area) else { return Vec::new() };
        let selected = scene.selected(self.chosen.as_ref());

        // Keys that move the selection come first; the others apply to what is selected.
        let stops = navigation::stops(&scene.drawing);
        if let Some(next) = navigation::moved(&stops, selected.as_ref(), action.wheel_as_arrow()) {
            self.chosen = Some(next);
            return vec![UiCommand::Handled];
        }
        selected.map_or_else(Vec::new, |item| item_actions::commands(action, &item, context))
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
