//! The pane of the story: which part of it is visible, and which option of a question is selected.

use std::ops::Range;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_scenario::Lesson;

use super::story::{self, RenderedStory, Story, Typeset};
use super::ui_command::UiCommand;
use super::{ScreenName, instruction, story_links};
use crate::action::Action;
use crate::guidance::{ending, story_commands};
use crate::hit::{HitAreas, Target};
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::typeset::passage::{Code, Passage};
use crate::widget::{pane, scroll, text};

/// Nothing is pinned if that leaves fewer rows for the text.
const TEXT_ROWS_MIN: usize = 3;

#[derive(Clone, Copy, Default)]
pub struct StoryPane {
    /// What `position` and `option` refer to. They are forgotten when it changes, so that what is
    /// new comes into view.
    content: Content,
    position: Position,
    option: Option<usize>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Content {
    step: usize,
    remarks: usize,
    columns: u16,
}

#[derive(Clone, Copy, Default)]
enum Position {
    #[default]
    Newest,
    Explanation,
    Line(usize),
    /// It was scrolled from the shell's pane, after this many commands. The next one ends that.
    FromShell {
        top: usize,
        commands: usize,
    },
}

/// The story as it is on the screen.
struct Page {
    story: RenderedStory,
    code: Vec<Code>,
    next_lesson: Option<Range<usize>>,
    top: usize,
    height: usize,
    /// Why the goal is not reached, in rows of its own below the text, while the goal is out of
    /// sight.
    pinned: Passage,
}

impl Page {
    /// The lines to scroll over. A step begins at the top even if that leaves empty rows, unless
    /// the whole story fits.
    fn count(&self) -> usize {
        let count = self.story.lines.len();
        if count <= self.height { count } else { count.max(self.story.task.start + self.height) }
    }

    /// The nearest first line with which `part` is visible, or its beginning if it is too long.
    fn top_for(&self, part: &Range<usize>) -> usize {
        self.top.max(part.end.saturating_sub(self.height)).min(part.start)
    }

    /// The first line of the next page, if there is more to read up to the question or the end.
    fn next_top(&self) -> Option<usize> {
        let end = self.story.lines.len().saturating_sub(self.height);
        let wanted = self.story.question.as_ref().map_or(end, |question| self.top_for(question));
        (wanted > self.top).then(|| wanted.min(self.top + self.height.saturating_sub(2).max(1)))
    }

    /// Adds the code, the options of an open question, and the next lesson.
    fn add_links(&self, area: Rect, hits: &mut HitAreas) {
        story_links::add(&self.code, self.top, area, hits);

        let options = self.story.question.as_ref().map_or(&[][..], |_| &self.story.options);
        for (row, line) in area.rows().zip(self.top..) {
            if let Some(option) = options.iter().position(|lines| lines.contains(&line)) {
                hits.add(row, Target::Choice(option));
            } else if self.next_lesson.as_ref().is_some_and(|lines| lines.contains(&line)) {
                hits.add(row, Target::Button(Action::NextLesson));
            }
        }
    }

    /// Above the prompt there are few rows. They follow the commands of the step as the learner
    /// runs them.
    fn part_for_prompt(
        &self,
        context: &ScreenContext<'_>,
        lesson: &Lesson,
    ) -> Option<Range<usize>> {
        if context.active?.shell.step_of_last_command? != lesson.shown() {
            return None;
        }

        let task = &self.story.task;
        let command = story_commands::next(context, "")
            .map(|next| story_commands::all(context).swap_remove(next));
        let row = command.and_then(|command| {
            task.clone()
                .find(|row| begins_command(context, &self.story.lines[*row].to_string(), &command))
        });
        let row = row.unwrap_or(task.end);
        Some(row..task.end.min(row + self.height / 2))
    }
}

fn command_count(context: &ScreenContext<'_>) -> usize {
    context.active.map_or(0, |active| active.commands().count())
}

/// Whether a rendered line is the first of this command's block of code.
fn begins_command(context: &ScreenContext<'_>, line: &str, command: &str) -> bool {
    let Some(code) = line.strip_prefix(context.theme.pick("▏ ", "| ")) else { return false };
    let code = code.strip_suffix(" \\").unwrap_or(code);
    command.starts_with(code.split_once('…').map_or(code, |(start, _)| start))
}

/// The area of the text: the last row is for the instruction.
#[must_use]
pub fn text_area(area: Rect) -> Rect {
    let inside = pane::inside(area);
    Rect {
        x: inside.x + 1,
        width: inside.width.saturating_sub(2),
        height: inside.height.saturating_sub(1),
        ..inside
    }
}

impl StoryPane {
    /// The pane as it is, or a new one if the story has something new to show.
    fn refreshed(self, lesson: &Lesson, area: Rect) -> Self {
        let mistakes = lesson.mistakes().filter(|(_, mistake)| mistake.is_present).count();
        let remarks = lesson.hints_taken() + mistakes + usize::from(lesson.is_lost());
        let content = Content { step: lesson.shown(), remarks, columns: area.width };
        if content == self.content { self } else { Self { content, ..Self::default() } }
    }

    fn page(&self, context: &ScreenContext<'_>, lesson: &Lesson, area: Rect) -> Page {
        let area = text_area(area);
        let story = Story { context, lesson, option: self.option, columns: area.width.into() };
        let unmet = story.unmet(lesson.shown());

        let height = area.height.into();
        let Typeset { story, code, next_lesson } = story.typeset();
        let mut page =
            Page { story, code, next_lesson, top: 0, height, pinned: Passage::default() };
        self.scroll(&mut page, context, lesson);

        let end = page.story.task.end;
        let is_in_sight = page.top + unmet.lines.len() <= end && end <= page.top + height;
        if !is_in_sight && !unmet.lines.is_empty() && height >= unmet.lines.len() + TEXT_ROWS_MIN {
            page.height -= unmet.lines.len();
            page.pinned = unmet;
            self.scroll(&mut page, context, lesson);
        }
        page
    }

    /// Finds the first visible line.
    fn scroll(&self, page: &mut Page, context: &ScreenContext<'_>, lesson: &Lesson) {
        page.top = page.story.task.start;
        let RenderedStory { remark, explanation, question, .. } = &page.story;
        let part = match self.position {
            Position::FromShell { top, commands } if commands == command_count(context) => {
                Some(top..top + page.height)
            }
            // The keys go to the prompt, so the story has to scroll by itself.
            _ if context.front == ScreenName::Prompt => {
                remark.clone().or_else(|| page.part_for_prompt(context, lesson))
            }
            Position::Line(top) | Position::FromShell { top, .. } => Some(top..top + page.height),
            Position::Explanation => explanation.clone(),
            Position::Newest
                if lesson.is_behind() && page.part_for_prompt(context, lesson).is_some() =>
            {
                question.clone().or(explanation.clone())
            }
            Position::Newest => remark.clone(),
        };

        page.top = part
            .map_or(page.top, |part| page.top_for(&part))
            .min(page.count().saturating_sub(page.height));
    }

    /// Returns `None` for actions that do not concern the story.
    pub fn handle(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        area: Rect,
    ) -> Option<UiCommand> {
        let lesson = context.session()?.lesson();
        *self = self.refreshed(lesson, area);
        let page = self.page(context, lesson, area);

        let top = match action {
            // Enter does the first of these that is possible: answer, read on, leave the step.
            Action::Enter if let Some(option) = self.option.take() => {
                self.position = Position::Explanation;
                return Some(UiCommand::Lesson(lesson.answer_action(option)));
            }
            Action::Enter if let Some(top) = page.next_top() => top,
            Action::Enter if let Some(next) = ending::next_lesson(context) => {
                return Some(next.command);
            }
            Action::Enter if lesson.is_finished() => return Some(UiCommand::Leave),
            Action::Enter if let Some(next) = lesson.next_action() => {
                return Some(UiCommand::Lesson(next));
            }
            Action::Enter if let Some(question) = &page.story.question => {
                self.position = Position::Line(page.top_for(question));
                return Some(UiCommand::ShowMessage(context.text("lesson-choose-first")));
            }
            Action::Enter if lesson.is_sandbox() => return None,
            Action::Enter => {
                return Some(UiCommand::ShowMessage(context.text("lesson-goal-first")));
            }
            _ if let Some(top) = self.select(action, &page) => top,
            _ => {
                let top = scroll::scrolled(page.top, action, page.count(), page.height)?;
                // Enter must not give an answer that is out of sight.
                self.option = None;
                top
            }
        };

        self.position = match context.front {
            ScreenName::Prompt => Position::FromShell { top, commands: command_count(context) },
            _ => Position::Line(top),
        };
        Some(UiCommand::Handled)
    }

    /// Moves towards the question or among its options; returns the first visible line.
    fn select(&mut self, action: &Action, page: &Page) -> Option<usize> {
        page.story.question.as_ref()?;
        let options = &page.story.options;
        let option = match (action, self.option) {
            (Action::Down, None) if let Some(top) = page.next_top() => return Some(top),
            (Action::Down, None) => 0,
            (Action::Down, Some(option)) => (option + 1).min(options.len() - 1),
            (Action::Up, Some(option)) => option.checked_sub(1)?,
            (Action::Select(option), _) => *option,
            _ => return None,
        };

        let top = page.top_for(options.get(option)?);
        self.option = Some(option);
        Some(top)
    }

    pub(crate) fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        focus: pane::Focus,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(lesson) = context.session().map(podlab_session::Session::lesson) else { return };
        let page = self.refreshed(lesson, area).page(context, lesson, area);
        let rows = text_area(area);

        let inside = pane::frame(
            buffer,
            area,
            context.theme,
            &story::caption(context, lesson, rows.width.into()),
            focus,
        );
        let height = page.height as u16;
        text::put_lines(buffer, Rect { height, ..rows }, &page.story.lines[page.top..]);
        let below = Rect { y: rows.y + height, height: rows.height - height, ..rows };
        text::put_lines(buffer, below, &page.pinned.lines);
        scroll::bar(buffer, inside, context.theme, page.top, page.count());

        let has_more = if context.is_front {
            page.next_top().is_some()
        } else {
            page.top + page.height < page.story.remark.as_ref().unwrap_or(&page.story.task).end
        };
        let instruction = instruction::text(context, lesson, focus == pane::Focus::Here, has_more);
        let instruction = format!("{} {instruction}", context.theme.symbol(Meaning::Selected));
        text::put_at(buffer, inside, (1, rows.height), &instruction, context.style(Meaning::Key));

        page.add_links(Rect { height, ..rows }, hits);
        story_links::add(&page.pinned.code, 0, below, hits);
        if let Some(action) = instruction::action(context, lesson, has_more) {
            let at = ratatui::layout::Position::new(1, rows.height);
            hits.add_text(inside, at, text::width(&instruction), Target::Button(action));
        }
    }
}
