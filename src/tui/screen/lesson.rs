//! The lesson: the story with its goals and questions, beside the topology of the cluster.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::story::{self, HiddenBelow, RenderedStory, Story};
use super::topology::{Topology, pod_strip};
use super::{BESIDE_MIN, Screen, ScreenName, halves};
use crate::action::Action;
use crate::screen_context::ScreenContext;
use crate::ui_command::UiCommand;
use crate::widget::{pane, scroll, text};
use podlab_scenario::LessonAction;

#[derive(Default)]
pub struct LessonScreen {
    half: Half,
    /// The scroll position: the first visible line, and the number of lines at that time. `None`, or another number of lines,
    /// shows the present step.
    top: Option<(usize, usize)>,
    option: usize,
    topology: Topology,
    step: usize,
}

/// The half that has the focus.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Half {
    #[default]
    Story,
    Cluster,
}

impl LessonScreen {
    fn halves(&self, area: Rect) -> (Option<Rect>, Option<Rect>) {
        if area.width >= BESIDE_MIN {
            let (story, cluster) = halves(area);
            return (Some(story), Some(cluster));
        }
        match self.half {
            Half::Story => (Some(area), None),
            Half::Cluster => (None, Some(area)),
        }
    }

    fn story(&self, context: &ScreenContext<'_>, columns: usize) -> RenderedStory {
        context.session().map_or_else(Default::default, |session| {
            Story { context, lesson: session.lesson(), option: self.option, columns }.render()
        })
    }

    fn saved_top(&self, count: usize) -> Option<usize> {
        self.top.filter(|(_, lines)| *lines == count).map(|(top, _)| top)
    }

    fn story_action(&mut self, action: &Action, context: &ScreenContext<'_>, area: Rect) -> Vec<UiCommand> {
        let Some(lesson) = context.session().map(podlab_session::Session::lesson) else { return Vec::new() };
        let available = story_area(area);
        let rendered = self.story(context, usize::from(available.width));
        let (count, height) = (rendered.lines.len(), usize::from(available.height));
        let top = self.saved_top(count).unwrap_or(rendered.start).min(count.saturating_sub(height));
        if let Some(question) = lesson.question() {
            // The question has to be visible before it can be answered.
            if matches!(action, Action::Up | Action::Down | Action::Enter)
                && let Some(top) = rendered.scroll_to_question(top, height)
            {
                self.top = Some((top, count));
                return vec![UiCommand::Handled];
            }
            match action {
                Action::Up => self.option = self.option.saturating_sub(1),
                Action::Down => self.option = (self.option + 1).min(question.options.len().saturating_sub(1)),
                Action::Enter => {
                    self.top = None;
                    let option = std::mem::take(&mut self.option);
                    return vec![UiCommand::Lesson(LessonAction::Answer(option))];
                }
                _ => {}
            }
            if matches!(action, Action::Up | Action::Down) {
                return vec![UiCommand::Handled];
            }
        }
        if let Some(top) = scroll::scrolled(top, action, count, height) {
            self.top = Some((top, count));
            return vec![UiCommand::Handled];
        }
        let has_more = top + height < count;
        match action {
            // Enter scrolls to the end of the text before it finishes the step.
            Action::Enter if has_more && (lesson.is_solved() || lesson.awaits_reading()) => {
                self.top = scroll::scrolled(top, &Action::PageDown, count, height).map(|top| (top, count));
                vec![UiCommand::Handled]
            }
            Action::Enter if lesson.is_solved() => vec![UiCommand::Leave],
            Action::Enter if lesson.awaits_reading() => vec![UiCommand::Lesson(LessonAction::Advance)],
            Action::Enter => vec![UiCommand::ShowMessage(context.text("lesson-goal-first"))],
            _ => Vec::new(),
        }
    }
}

/// The area of the text: the last row is for the instruction.
fn story_area(area: Rect) -> Rect {
    let inside = pane::inside(area);
    Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), height: inside.height.saturating_sub(1), ..inside }
}

impl Screen for LessonScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Lesson
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-lesson")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let step = context.session().map_or(0, |session| session.lesson().current());
        if self.step != step {
            (self.step, self.top) = (step, None);
        }
        let (story, cluster) = self.halves(context.body);
        match action {
            Action::NextPane => {
                self.half = if self.half == Half::Story { Half::Cluster } else { Half::Story };
                return vec![UiCommand::Handled];
            }
            Action::Hint => {
                let left = context.session().map_or(0, |session| session.lesson().hints_left());
                self.top = None;
                let command = if left > 0 {
                    UiCommand::Lesson(LessonAction::Hint)
                } else {
                    UiCommand::ShowMessage(context.text("lesson-no-hints"))
                };
                return vec![command];
            }
            Action::Click { column, row } => {
                let is_in = |area: Option<Rect>| area.is_some_and(|area| area.contains((*column, *row).into()));
                self.half = if is_in(story) { Half::Story } else { Half::Cluster };
            }
            _ => {}
        }
        match (self.half, story, cluster) {
            (Half::Story, Some(area), cluster) => {
                let commands = self.story_action(action, context, area);
                // Keys for objects apply to the selection in the topology, even if the story has the focus.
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
                    self.topology.handle(action, context, cluster.unwrap_or(context.body))
                } else {
                    commands
                }
            }
            (_, _, Some(area)) => self.topology.handle(action, context, area),
            _ => Vec::new(),
        }
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let (story, cluster) = self.halves(area);
        let focus = |half: Half| if self.half == half { pane::Focus::Here } else { pane::Focus::Elsewhere };
        if let Some(area) = story {
            let Some(lesson) = context.session().map(podlab_session::Session::lesson) else { return };
            let available = story_area(area);
            let rendered = self.story(context, usize::from(available.width));
            let (lines, height) = (&rendered.lines, usize::from(available.height));
            let last = lines.len().saturating_sub(height);
            // The scroll position is valid only for its step.
            let read = self.saved_top(lines.len()).filter(|_| self.step == lesson.current()).unwrap_or(rendered.start);
            // While the user types in a pane below, the present step stays visible.
            let top = if context.is_front { read } else { read.max(rendered.start) }.min(last);
            let mut caption = format!("{} {}", context.text("lesson-story"), story::symbols(context, lesson));
            // The list of goals is at the top of the story; when it is scrolled away, the caption shows the present goal.
            if let Some(goal) = story::goal(context, lesson).filter(|_| top > 0) {
                let available = usize::from(area.width).saturating_sub(text::width(&caption) + 6);
                caption = format!("{caption}  {}", text::cut(goal, available, context.theme.pick("…", "~")));
            }
            let inside = pane::frame(buffer, area, context.theme, &caption, focus(Half::Story));
            text::put_lines(buffer, available, &lines[top..]);
            scroll::bar(buffer, inside, context.theme, top, lines.len());
            let now = Rect { y: inside.bottom().saturating_sub(1), height: 1, ..available };
            let has_focus = self.half == Half::Story;
            let below = match rendered.scroll_to_question(top, height) {
                Some(_) if has_focus => HiddenBelow::Question,
                _ if top < last => HiddenBelow::Text,
                _ => HiddenBelow::Nothing,
            };
            text::put(buffer, now, 0, &story::prompt(context, lesson, has_focus, below));
            if cluster.is_none() {
                pod_strip::draw(context, area, buffer);
            }
        }
        if let Some(area) = cluster {
            self.topology.draw_in(context, area, focus(Half::Cluster), buffer);
        }
    }
}
