//! The lesson: the story with its goals and questions, beside the topology of the cluster.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_scenario::LessonAction;

use super::hall::{HallScreen, summary};
use super::page::PageView;
use super::story_pane::StoryPane;
use super::topology::{Topology, pod_strip};
use super::ui_command::UiCommand;
use super::{BESIDE_MIN, Screen, ScreenName};
use crate::action::{Action, Half};
use crate::hit::{Border, HitAreas, Target};
use crate::screen_context::ScreenContext;
use crate::widget::pane;

#[derive(Default)]
pub struct LessonScreen {
    /// The half that has the focus.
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
        area: Rect,
    ) -> Vec<UiCommand> {
        match context.hall() {
            Some(_) => self.hall.handle(action, context, area),
            None => self.topology.handle(action, context, area),
        }
    }

    /// The areas of the story and of the cluster. A narrow terminal has only the one with the
    /// focus.
    fn halves(&self, context: &ScreenContext<'_>, area: Rect) -> (Option<Rect>, Option<Rect>) {
        if area.width >= BESIDE_MIN {
            let (story, cluster) = context.preferences().halves(area);
            return (Some(story), Some(cluster));
        }
        match self.half {
            // Whoever writes in an editor needs the task.
            _ if context.is_beside_program() => (Some(area), None),
            Half::Story => (Some(area), None),
            Half::Cluster => (None, Some(area)),
        }
    }
}

fn has_pages(context: &ScreenContext<'_>) -> bool {
    context.session().is_some_and(|session| session.scenario().pages().is_some())
}

impl Screen for LessonScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Lesson
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-lesson")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let (story, cluster) = self.halves(context, context.body);
        // `g` and `k` scroll, but may turn out to be the first letter of a command.
        let before = std::mem::replace(&mut self.story_before, self.story);

        let is_for_story = self.half == Half::Story
            || *action == Action::Hint
            || context.front == ScreenName::Prompt;
        if is_for_story
            && let Some(page) = PageView::new(context, story.unwrap_or(context.body))
            && let Some(command) = page.handle(action)
        {
            self.half = Half::Story;
            return vec![command];
        }

        let story = story.filter(|_| !has_pages(context) || context.front != ScreenName::Prompt);
        match action {
            Action::UndoMove => self.story = before,
            // The shell's pane passes on the keys that scroll the task.
            _ if context.front == ScreenName::Prompt => {
                return Vec::from_iter(
                    story.and_then(|area| self.story.handle(action, context, area)),
                );
            }
            Action::NextPane => {
                self.half = if self.half == Half::Story { Half::Cluster } else { Half::Story };
                return vec![UiCommand::Handled];
            }
            // In the past, esc returns to the present first.
            Action::Back
                if self.half == Half::Cluster
                    && !context.session().is_some_and(|session| session.is_in_the_past()) =>
            {
                self.half = Half::Story;
                return vec![UiCommand::Handled];
            }
            Action::Hint => {
                let lesson = context
                    .session()
                    .map(podlab_session::Session::lesson)
                    .filter(|lesson| !lesson.is_behind());
                let left = lesson.map_or(0, podlab_scenario::Lesson::hints_left);
                self.half = Half::Story;
                let command = if left > 0 {
                    UiCommand::Lesson(LessonAction::Hint)
                } else {
                    UiCommand::ShowMessage(context.text("lesson-no-hints"))
                };
                return vec![command];
            }
            Action::Focus(half) => {
                self.half = *half;
                return vec![UiCommand::Handled];
            }
            _ => {}
        }

        match (self.half, story, cluster) {
            (Half::Story, Some(area), cluster) => {
                // Keys for objects apply to the selection in the topology, even if the story has
                // the focus.
                let applies_to_selection = matches!(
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
                );
                if applies_to_selection {
                    self.handle_in_cluster(action, context, cluster.unwrap_or(context.body))
                } else if has_pages(context) {
                    Vec::new()
                } else {
                    Vec::from_iter(self.story.handle(action, context, area))
                }
            }
            (_, _, Some(area)) => self.handle_in_cluster(action, context, area),
            _ => Vec::new(),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let (story, cluster) = self.halves(context, area);
        if let Some(area) = story {
            hits.begin_half(Half::Story);
            hits.add(area, Target::Pane);
            let focus = pane::Focus::here_if(self.half == Half::Story);
            match PageView::new(context, area) {
                Some(page) => page.paint(area, focus, buffer, hits),
                None => self.story.paint(context, area, focus, buffer, hits),
            }
        }

        hits.begin_half(Half::Cluster);
        let Some(area) = cluster else {
            // On a narrow terminal, a strip in the frame stands in for the topology.
            return match context.hall() {
                Some(hall) => summary::draw_strip(context, hall, area, buffer),
                None => pod_strip::paint(context, area, buffer, hits),
            };
        };

        hits.add(area, Target::Pane);
        let focus = pane::Focus::here_if(self.half == Half::Cluster);
        match context.hall() {
            Some(_) => self.hall.paint_in(context, area, focus, buffer, hits),
            None => self.topology.paint_in(context, area, focus, buffer, hits),
        }

        if story.is_some() {
            let edges = Rect { x: area.x - 1, width: 2, ..area };
            hits.add(edges, Target::Border(Border::Story));
        }
    }
}
