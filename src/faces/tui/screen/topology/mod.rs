//! The topology: the picture of the cluster, with the selection that keys and clicks move in it.

use ratatui::buffer::Buffer;
use ratatui::layout::{Rect, Size};
use ratatui::widgets::{Clear, Widget};

use podlab_app::action::Action;
use podlab_app::pane::selection::summary;
use podlab_app::picture::spot::Spot;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_app::topology_item::TopologyItem;
use podlab_app::web::content::{Chosen, Content, View};
use podlab_app::web::dashboard::{ObjectActions, Outcome};

use super::Screen;
use crate::hit::HitAreas;
use crate::matrix::Place;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll};

mod item_actions;
pub(crate) mod navigation;
pub mod recent_events;
pub(crate) mod scene;
pub mod selection;

use scene::{Scene, Steadiness};

const ROOMY: Size = Size::new(240, 400);

/// The topology with the selected item.
#[derive(Default)]
pub struct Topology {
    /// What the learner has selected.
    chosen: Option<TopologyItem>,
    steadiness: Steadiness,
}

/// The last column is for the scroll bar.
fn picture_area(area: Rect) -> Rect {
    Rect { width: area.width.saturating_sub(1), ..pane::below_margin(area) }
}

impl Topology {
    pub(super) fn has_choice(&self) -> bool {
        self.chosen.is_some()
    }

    fn scene(&self, context: &ScreenContext<'_>, size: Size) -> Option<Scene> {
        Scene::new(context, size, self.chosen.as_ref(), &self.steadiness)
    }

    pub(crate) fn paint_in(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = picture_area(area);
        let Some(scene) = self.scene(context, inside.as_size()) else { return };
        let selected = scene.selected(self.chosen.as_ref());

        // A change is brought into view, unless the learner is looking at something else.
        let is_chosen = focus == pane::Focus::Here && self.chosen.is_some();
        let changed = context.active.and_then(|active| active.view().pod_changes.latest());
        let changed = changed.map(|pod| TopologyItem::of_pod(pod)).filter(|_| !is_chosen);
        let top = scene.drawing.top_for(changed.as_ref().or(selected.as_ref()));

        let selected = selected.as_ref().filter(|_| focus == pane::Focus::Here);
        let places = scene.drawing.paint(context.theme, selected, top, inside, buffer);
        for Place { area, spot } in places {
            let target = match spot {
                Spot::Item(item) => Target::Item { is_selected: selected == Some(&item), item },
                Spot::Client => Target::Tab(Tab::Requests),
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

        // The selection is told in the place of the news.
        if selected.is_some() && inside.height > 0 {
            let row = Rect { y: inside.bottom() - 1, height: 1, ..inside };
            Clear.render(row, buffer);
            let used = selection::paint(context, selected, row, buffer);
            if is_chosen {
                let rest = Rect { x: row.x + used, width: row.width - used, ..row };
                item_actions::draw_buttons(context, rest, buffer, hits);
            }
            hits.seen.selected = selected.cloned();
        }
    }

    /// Handles an action, with the topology drawn at `area`.
    pub(crate) fn update_in(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        area: Rect,
    ) -> Vec<UiCommand> {
        if let Action::SelectItem(item) = action {
            // A page has no other way to choose nothing.
            let is_let_go = context.is_on_page() && self.chosen.as_ref() == Some(item);
            self.chosen = (!is_let_go).then(|| item.clone());
            return vec![UiCommand::Handled];
        }

        if *action == Action::Why
            && self.chosen.is_none()
            && let Some(situation) = podlab_app::why::Situation::of(context)
            && let Some(command) = (situation.subject(&[]).map(UiCommand::Why)).or_else(|| {
                situation.nothing_to_explain(context.locale).map(UiCommand::ShowMessage)
            })
        {
            return vec![command];
        }

        // On a page, keys move among all that the picture has, however little room that takes.
        let size = if context.is_on_page() { ROOMY } else { picture_area(area).as_size() };
        let Some(scene) = self.scene(context, size) else { return Vec::new() };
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
        self.update_in(action, context, context.body)
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let has_keys = context.is_front && context.preferences().keyboard != Keyboard::Shell;
        let focus = pane::Focus::here_if(has_keys || self.chosen.is_some());
        self.paint_in(context, area, focus, buffer, hits);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let figure = Box::new(scene::figure(context, self.chosen.as_ref(), &self.steadiness)?);
        let chosen = self.chosen.as_ref().and_then(|item| {
            let (summary, _) = summary(context, item)?;
            let mut facts = summary.split("  ").map(str::to_owned);
            let buttons = item_actions::buttons(item, context);
            let actions = ObjectActions::of(context, item);
            Some(Box::new(Chosen { name: facts.next()?, facts: facts.collect(), actions, buttons }))
        });
        View::Picture { figure, chosen, outcome: Outcome::of(context).map(Box::new) }.into()
    }
}
