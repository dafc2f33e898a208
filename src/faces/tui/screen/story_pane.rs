//! The pane of the story: which part of it is visible.

use std::ops::Range;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};

use podlab_app::command::Command;
use podlab_app::guidance::{question, story_commands, summary};
use podlab_app::state::terminals::{self, Terminals};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::why::obstacle;
use podlab_scenario::Lesson;
use podlab_session::Session;

use super::panes;
use super::story::{RenderedStory, Story, Typeset};
use super::story_links::{self, PlacedCommand, Prose};
use crate::hit::HitAreas;
use crate::memory::{StoryContent, StoryPane, StoryPosition};
use crate::screen_context::ScreenContext;
use crate::typeset::passage::Code;
use crate::widget::{pane, scroll, text};

/// The story as it is on the screen.
struct Page {
    story: RenderedStory,
    code: Vec<Code>,
    next_lesson: Option<Range<usize>>,
    choices: Range<usize>,
    assignment: Option<Range<usize>>,
    top: usize,
    height: usize,
}

impl Page {
    fn end(&self) -> usize {
        self.story.lines.len()
    }

    /// The lines to scroll over. A step begins at the top, even if that leaves empty rows.
    fn count(&self) -> usize {
        self.end().max(self.story.task.start + self.height)
    }

    /// A question is shown whole, or not yet.
    fn shown(&self) -> Range<usize> {
        let end = self.end().min(self.top + self.height);
        match &self.story.question {
            Some(question) if self.top < question.start && end < question.end => {
                self.top..end.min(question.start)
            }
            _ => self.top.min(end)..end,
        }
    }

    /// The nearest first line with which `part` is visible, or its beginning if it is too long.
    fn top_for(&self, part: &Range<usize>) -> usize {
        self.top.max(part.end.saturating_sub(self.height)).min(part.start)
    }

    /// The last possible first line. An open question stays in sight, unless a hint follows it.
    fn last_top(&self) -> usize {
        let last = self.count().saturating_sub(self.height);
        let question = self.story.question.as_ref().filter(|_| self.story.remark.is_none());
        question.map_or(last, |question| last.min(question.start))
    }

    /// The first line of the next page, if there is more to read.
    fn next_top(&self) -> Option<usize> {
        let last = self.end().saturating_sub(self.height).min(self.last_top());
        let read = self.shown().end;
        let question =
            self.story.question.as_ref().filter(|it| (read..=read + 1).contains(&it.start));
        let next = question.map_or(read.saturating_sub(1), |it| it.start).max(self.top + 1);
        (last > self.top).then(|| next.min(last))
    }

    /// Paints some lines from the top of `area`, with what can be clicked in them.
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        lines: Range<usize>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let area = Rect { height: area.height.min(lines.len() as u16), ..area };
        text::put_lines(buffer, area, &self.story.lines[lines.clone()]);
        story_links::paint(context, &self.code, lines.start, area, buffer, hits);

        let glossary = context.course().glossary();
        let prose = Prose { glossary, lines: &self.story.lines, code: &self.code, own: None };
        let links = [Some(&self.choices), self.next_lesson.as_ref()].into_iter().flatten();
        let end =
            links.filter(|rows| !rows.is_empty()).fold(lines.end, |end, it| end.min(it.start));
        story_links::mark_terms(&prose, lines.start..end, area, buffer, hits);

        // A click on an option answers the question, so no term is marked in it.
        let options = self.story.question.as_ref().map_or(&[][..], |_| &self.story.options);
        for (row, line) in area.rows().zip(lines) {
            if let Some(option) = options.iter().position(|lines| lines.contains(&line)) {
                buffer.set_style(row, Style::new().remove_modifier(Modifier::UNDERLINED));
                hits.add(row, Target::Button(Command::Answer(option)));
            } else if self.choices.contains(&line) {
                hits.add(row, Target::Button(Command::Answer(line - self.choices.start)));
            } else if self.next_lesson.as_ref().is_some_and(|lines| lines.contains(&line)) {
                hits.add(row, Target::Button(Command::NextLesson));
            }
        }
    }

    /// While an editor is open: the rows of the step's first manifest, which is there to be copied, or
    /// else those of the task.
    fn beside_editor(&self, context: &ScreenContext<'_>) -> Option<Range<usize>> {
        context.active?.terminal().filter(|terminal| terminals::needs_rows(terminal))?;
        let first_listing = |is_wanted: fn(&Code) -> bool| {
            let listings = self.code.iter().filter(|it| it.is_block && it.commands.is_empty());
            let mut rows = (listings.filter(|it| is_wanted(it)))
                .filter_map(|it| Some(it.places.first()?.row..it.places.last()?.row + 1));
            rows.find(|rows| rows.start >= self.story.task.start)
        };

        let manifest = first_listing(|code| code.text.contains(": "));
        manifest.or_else(|| self.assignment.clone()).or_else(|| first_listing(|_| true))
    }

    /// Once the learner has run a command in this step: the rows of the story's next one, or else
    /// what follows its last.
    fn next_part(&self, context: &ScreenContext<'_>, lesson: &Lesson) -> Option<Range<usize>> {
        if context.active?.view().shell.step_of_last_command? != lesson.shown() {
            return None;
        }

        let mut commands = story_links::commands_within(&self.code, &self.story.task);
        let suggested = story_commands::suggested(context);
        let is_next =
            |it: &PlacedCommand| suggested.as_ref().is_some_and(|line| it.command.is(line));
        let awaits_guess = |it: &PlacedCommand| {
            let question = self.story.question.as_ref().filter(|_| !lesson.is_behind());
            question.is_some_and(|question| question.end <= it.rows.start)
        };
        if let Some(next) = commands.iter().position(|it| is_next(it) || awaits_guess(it)) {
            // An open question is not passed over on the way, nor is the text that leads to it.
            if next == 0 && self.story.question.is_some() {
                return None;
            }
            let rows = commands.swap_remove(next).rows;
            let start = self.story.question.as_ref().map_or(rows.start, |it| it.start);
            return Some(start.min(rows.start)..rows.end);
        }

        let last =
            commands.pop().filter(|it| story_commands::has_run(context, &it.command.text))?;
        let question = self.story.question.clone().filter(|_| lesson.is_behind());
        question.or(Some(last.rows.start..self.story.task.end))
    }
}

fn command_count(context: &ScreenContext<'_>) -> usize {
    context.active.map_or(0, |active| active.commands().count())
}

/// The area of the text. The row below it says when there is more.
#[must_use]
pub(crate) fn text_area(area: Rect) -> Rect {
    let area = pane::below_margin(area);
    Rect {
        x: area.x + 1,
        width: area.width.saturating_sub(3),
        height: area.height.saturating_sub(1),
        ..area
    }
}

impl StoryPane {
    /// The pane as it is, or a new one if the story has something new to show.
    fn refreshed(self, context: &ScreenContext<'_>, lesson: &Lesson, area: Rect) -> Self {
        let mistakes = lesson.mistakes().filter(|(_, mistake)| mistake.is_present).count();
        let is_blocked = obstacle::blocked_rollout(context, lesson).is_some();
        let remarks = lesson.hints_taken()
            + mistakes
            + usize::from(lesson.is_lost())
            + usize::from(is_blocked);
        let is_revealed = question::is_revealed(context, lesson, lesson.shown());
        let content = StoryContent {
            step: lesson.shown(),
            remarks,
            is_answered: lesson
                .steps()
                .get(lesson.shown())
                .is_some_and(|step| step.answer.is_some()),
            is_revealed,
            is_reading_more: summary::is_reading_more(context),
            columns: area.width,
        };

        // The explanation stays in sight when the story gets another width.
        let is_same_step = (content.step, remarks) == (self.content.step, self.content.remarks);
        match self.position {
            _ if content == self.content => self,
            _ if is_same_step && content.is_answered && !self.content.is_answered => {
                Self { content, position: StoryPosition::Explanation }
            }
            StoryPosition::Explanation if is_same_step => Self { content, ..self },
            _ => Self { content, ..Self::default() },
        }
    }

    fn page(&self, context: &ScreenContext<'_>, lesson: &Lesson, area: Rect) -> Page {
        let area = text_area(area);
        let story = Story { context, lesson, columns: area.width.into() };
        let Typeset { story, code, next_lesson, choices, assignment, .. } = story.typeset();

        // The note that there is more would take the very row that the last line needs.
        let rows = usize::from(area.height);
        let height = rows + usize::from(story.lines.len() == story.task.start + rows + 1);
        let mut page =
            Page { top: story.task.start, story, code, next_lesson, choices, assignment, height };
        let part = match self.position {
            StoryPosition::Line { top, commands } if commands == command_count(context) => {
                Some(top..top + height)
            }
            _ if let Some(rows) = page.beside_editor(context) => {
                page.story.remark.clone().or(Some(rows))
            }
            StoryPosition::Line { top, .. } => {
                page.top = top.max(page.top);
                page.story.remark.clone().or_else(|| page.next_part(context, lesson))
            }
            StoryPosition::Explanation => {
                let explanation = page.story.explanation.clone();
                explanation.map(|rows| rows.start..rows.end.max(page.story.task.end))
            }
            StoryPosition::Newest => page.story.remark.clone().or(page.next_part(context, lesson)),
        };

        let top = part.map_or(page.top, |part| page.top_for(&part));
        page.top = top.min(page.last_top());
        page
    }

    /// Takes what the story has to show now as seen, so that the next change can be told from it.
    pub(crate) fn follow(&mut self, context: &ScreenContext<'_>, area: Rect) {
        if let Some(session) = context.session() {
            *self = self.refreshed(context, session.lesson(), area);
        }
    }

    /// Scrolls for a move, and for enter while there is more to read. Returns whether it has.
    pub(crate) fn scroll(
        &mut self,
        command: &Command,
        context: &ScreenContext<'_>,
        area: Rect,
    ) -> bool {
        let Some(lesson) = context.session().map(Session::lesson) else { return false };
        self.follow(context, area);
        let page = self.page(context, lesson, area);

        let top = match command {
            Command::Continue => page.next_top(),
            _ => scroll::scrolled(page.top, command, page.count(), page.height),
        };
        // Enter at a question brings it into view, and the app says that it wants a number.
        let question = page.story.question.as_ref().filter(|_| *command == Command::Continue);
        if let Some(top) = top.or(question.map(|question| page.top_for(question))) {
            self.position = StoryPosition::Line { top, commands: command_count(context) };
        }
        top.is_some()
    }

    pub(crate) fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(lesson) = context.session().map(podlab_session::Session::lesson) else { return };
        let page = self.refreshed(context, lesson, area).page(context, lesson, area);
        let inside = panes::paint_ground(context, area, buffer);
        let height = page.height as u16;
        let rows = Rect { height, ..text_area(area) }.intersection(area);

        page.paint(context, page.shown(), rows, buffer, hits);

        // Earlier steps are above too, but only the rest of this one is worth a scroll bar.
        let first = page.story.task.start.min(page.top);
        let bar = Rect { y: rows.y, height, ..inside };
        scroll::bar(buffer, bar, context.theme, page.top - first, page.end().saturating_sub(first));

        let has_more = page.next_top().is_some();
        let is_finished = context.session().is_some_and(|it| it.lesson().is_finished());
        let hides_question =
            page.story.question.as_ref().is_some_and(|it| it.end > page.shown().end);
        hits.seen.must_read_on = has_more && (hides_question || is_finished || lesson.is_behind());

        let y = rows.y + page.shown().len() as u16;
        let row = Rect { y, height: 1, ..rows }.intersection(area);
        if has_more {
            story_links::paint_more(context, row, buffer, hits);
        } else if page.shown().end < page.end() {
            // An open question stays in sight, so the text cannot be scrolled yet.
            let more = context.text("story-more-after-answer");
            let more = format!("{} {more}", context.theme.pick("↓", "v"));
            text::put_at(buffer, row, (0, 0), &more, context.style(Meaning::Muted));
        }
    }
}
