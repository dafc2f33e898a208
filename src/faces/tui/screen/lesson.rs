//! The lesson: its story, beside the picture of the cluster.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::{Action, Half};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::target::{Border, Target};
use podlab_app::web::content::Content;
use podlab_scenario::LessonAction;

use super::Screen;
use super::hall::HallScreen;
use super::page::PageView;
use super::panes::{self, Halves};
use super::story_pane::StoryPane;
use super::topology::Topology;
use super::ui_command::UiCommand;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::pane;

#[derive(Default)]
pub(crate) struct LessonScreen {
    /// The half that gets the arrows and enter.
    half: Half,
    story: StoryPane,
    /// The pane before the last action.
    story_before: StoryPane,
    topology: Topology,
    hall: HallScreen,
}

impl LessonScreen {
    fn handle_in_cluster(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
    ) -> Vec<UiCommand> {
        let area = panes::halves(context, context.body).side.unwrap_or(context.body);
        match context.hall() {
            Some(_) => self.hall.update_in(action, context, area),
            None => self.topology.update_in(action, context, area),
        }
    }

    fn paint_cluster(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        hits.begin_half(Half::Cluster);
        hits.add(area, Target::Pane);

        // The sheet's keys apply to the selection, so that has to be seen.
        let has_sheet = context.is_front && context.preferences().keyboard == Keyboard::Sheet;
        let focus = pane::Focus::here_if(self.half == Half::Cluster || has_sheet);
        match context.hall() {
            Some(_) => self.hall.paint_in(context, area, focus, buffer, hits),
            None => self.topology.paint_in(context, area, focus, buffer, hits),
        }
    }
}

fn hint(context: &ScreenContext<'_>) -> UiCommand {
    let lesson = context.session().map(|session| session.lesson());
    if lesson.is_some_and(|lesson| !lesson.is_behind() && lesson.hints_left() > 0) {
        UiCommand::Lesson(LessonAction::Hint)
    } else {
        UiCommand::ShowMessage(context.text("lesson-no-hints"))
    }
}

/// These only look, so they apply to the selection even before the learner has moved it.
fn is_harmless(action: &Action) -> bool {
    matches!(
        action,
        Action::Why
            | Action::Describe
            | Action::Yaml
            | Action::Logs
            | Action::PreviousLogs
            | Action::OwnerTree
            | Action::Decision
            | Action::Inspect
            | Action::Shell
    )
}

impl Screen for LessonScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Lesson
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-lesson")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let story = panes::halves(context, context.body).story;
        // `g` and `k` scroll, but may turn out to be the first letter of a command.
        let before = std::mem::replace(&mut self.story_before, self.story);

        let page = || PageView::new(context, story);
        let is_in_the_past = context.session().is_some_and(|session| session.is_in_the_past());
        let command = match action {
            Action::Focus(half) => {
                self.half = *half;
                Some(UiCommand::Handled)
            }
            Action::NextPane => {
                self.half = if self.half == Half::Story { Half::Cluster } else { Half::Story };
                Some(UiCommand::Handled)
            }
            // In the past, esc returns to the present first.
            Action::Back if self.half == Half::Cluster && !is_in_the_past => {
                self.half = Half::Story;
                Some(UiCommand::Handled)
            }
            Action::Hint => {
                self.half = Half::Story;
                page().map_or_else(|| Some(hint(context)), |page| page.handle(action))
            }
            _ if self.half == Half::Cluster || is_harmless(action) => {
                return self.handle_in_cluster(action, context);
            }
            _ if let Some(page) = page() => page.handle(action),
            Action::UndoMove => {
                self.story = before;
                None
            }
            _ => self.story.update_in(action, context, story),
        };
        Vec::from_iter(command)
    }

    /// `area` is the part of the body that no other view covers.
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Halves { story, side } = panes::halves(context, context.body);
        let is_alone = side.is_none() && self.half == Half::Cluster && !context.is_beside_program();
        if is_alone || context.is_on_page() {
            return self.paint_cluster(context, area, buffer, hits);
        }

        hits.begin_half(Half::Story);
        hits.add(story, Target::Pane);
        match PageView::new(context, story) {
            Some(page) => page.paint(story, buffer, hits),
            None => self.story.paint(context, story, buffer, hits),
        }

        let Some(side) = side else { return };
        hits.add(Rect { x: side.x - 1, width: 1, ..side }, Target::Border(Border::Story));
        if side.intersects(area) {
            self.paint_cluster(context, side, buffer, hits);
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        self.hall.for_page(context).or_else(|| self.topology.for_page(context))
    }
}
