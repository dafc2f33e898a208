//! The page of an exam that is under way: the chosen task or question, and below it all of them.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::{Line, Span};

use podlab_app::command::Command;
use podlab_app::guidance::assessment::{self, Way};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_scenario::Lesson;
use podlab_scenario::format::Predict;

use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::widget::text;

/// The list begins in the same row for every task that is not longer than this.
const TASK_ROWS: usize = 4;
/// The same for a question with its options.
const QUESTION_ROWS: usize = 10;
/// A longer list has two columns, where each gets [`COLUMN_MIN`] cells.
const ONE_COLUMN_MAX: usize = 10;
const COLUMN_MIN: usize = 36;
const TITLE_MAX: usize = 44;

pub(super) struct Sheet<'a> {
    context: ScreenContext<'a>,
    lesson: &'a Lesson,
    task: usize,
    columns: usize,
    pub(super) lines: Vec<Line<'static>>,
    /// How many of the first lines state the chosen task.
    pub(super) task_lines: usize,
    spots: Vec<Spot>,
}

/// Cells that can be clicked.
struct Spot {
    line: usize,
    column: usize,
    width: usize,
    target: Target,
}

impl<'a> Sheet<'a> {
    /// `option` has the cursor, if the chosen task is a question.
    pub(super) fn new(context: &ScreenContext<'a>, columns: usize, option: usize) -> Self {
        let active = context.active.expect("an exam is open");
        let lesson = active.session.lesson();
        let mut sheet = Self {
            context: *context,
            lesson,
            task: active.task,
            columns,
            lines: Vec::new(),
            task_lines: 0,
            spots: Vec::new(),
        };

        // The task comes first, so that it stays visible above the prompt.
        match lesson.exam_question(active.task) {
            Some(question) => sheet.add_question(question, option),
            None => sheet.add_task(),
        }
        if assessment::has_questions(lesson) {
            sheet.add_buttons();
            sheet.add_numbers();
        } else {
            sheet.add_titles();
        }

        sheet.lines.push(Line::default());
        let rules = text::wrap(context.read(&lesson.scenario().spec().summary), columns);
        sheet.lines.extend(rules.into_iter().map(|line| context.line(line, Meaning::Muted)));
        sheet
    }

    pub(super) fn paint(&self, area: Rect, top: usize, buffer: &mut Buffer, hits: &mut HitAreas) {
        text::put_lines(buffer, area, &self.lines[top..]);
        for spot in self.spots.iter().filter(|spot| spot.line >= top) {
            let row = u16::try_from(spot.line - top).unwrap_or(u16::MAX);
            let at = Position::new(spot.column as u16, row);
            hits.add_text(area, at, spot.width, spot.target.clone());
        }
    }

    /// Appends to the last line.
    fn push(&mut self, words: String, meaning: Meaning, target: Option<Target>) {
        let line = self.lines.len() - 1;
        let column = self.lines[line].width();
        self.spots.extend(target.map(|target| Spot {
            line,
            column,
            width: text::width(&words),
            target,
        }));
        self.lines[line].push_span(Span::styled(words, self.context.style(meaning)));
    }

    fn add_markdown(&mut self, text: &str) {
        self.lines.extend(markdown::lines(text, self.columns, self.context.theme));
    }

    /// Leaves a blank line at least.
    fn fill_to(&mut self, rows: usize) {
        self.lines.resize(rows.max(self.lines.len() + 1), Line::default());
    }

    fn add_say(&mut self) {
        let step = self.lesson.scenario().spec().steps.get(self.task);
        self.add_markdown(step.map_or("", |step| self.context.read(&step.say)));
    }

    fn add_task(&mut self) {
        let way = assessment::way_to_host(self.lesson, self.task);
        if let Some(way) = &way {
            self.add_markdown(&way.sentence(&self.context));
            if !matches!(way, Way::There { .. }) {
                let target = Target::Button(Command::Enter);
                let spot =
                    |line| Spot { line, column: 0, width: self.columns, target: target.clone() };
                self.spots.extend((0..self.lines.len()).map(spot));
            }
        }

        self.add_say();
        self.task_lines = self.lines.len();
        self.fill_to(if way.is_some() { TASK_ROWS + 3 } else { TASK_ROWS });
    }

    fn add_question(&mut self, question: &Predict, cursor: usize) {
        let theme = self.context.theme;
        self.add_say();
        self.add_markdown(self.context.read(&question.ask));
        self.lines.push(Line::default());

        let chosen = self.lesson.steps()[self.task].answer.map(|answer| answer.option);
        for (index, option) in question.options.iter().enumerate() {
            let (mark, meaning) = if chosen == Some(index) {
                (theme.pick("●", "*"), Meaning::Accent)
            } else {
                (theme.pick("○", "o"), Meaning::Muted)
            };
            let mut head = format!("{} {mark} ", theme.pointer(index == cursor));
            let indent = text::width(&head);

            let room = self.columns.saturating_sub(indent).max(1);
            for mut line in markdown::lines(self.context.read(&option.say), room, theme) {
                let start = std::mem::replace(&mut head, " ".repeat(indent));
                line.spans.insert(0, Span::styled(start, self.context.style(meaning)));

                let target = Target::Button(Command::Answer(index));
                self.spots.push(Spot {
                    line: self.lines.len(),
                    column: 0,
                    width: self.columns,
                    target,
                });
                self.lines.push(line);
            }
        }
        self.fill_to(QUESTION_ROWS);
    }

    fn add_buttons(&mut self) {
        let theme = self.context.theme;
        let buttons = [
            (theme.pick("←", "<"), "exam-previous", Command::Left),
            (theme.pick("→", ">"), "exam-next", Command::Right),
            ("F", "key-flag", Command::Flag),
        ];

        self.lines.push(Line::default());
        for (key, id, action) in buttons {
            let caption = format!("[{key} {}]", self.context.text(id));
            self.push(caption, Meaning::Key, Some(Target::Button(action)));
            self.push(" ".to_owned(), Meaning::Text, None);
        }
        self.lines.push(Line::default());
    }

    fn flag(&self, step: usize) -> Option<&'static str> {
        self.lesson.steps()[step].is_flagged.then(|| self.context.theme.pick("⚑", "!"))
    }

    /// Sixty titles would not fit, so each task is its number, with a mark if it is answered.
    fn add_numbers(&mut self) {
        let steps = self.lesson.steps();
        let digits = steps.len().to_string().len();
        let per_line = (self.columns / (digits + 2)).max(1);
        // A number is easier to find in rows of a multiple of five.
        let per_line = if per_line >= 5 { per_line / 5 * 5 } else { per_line };

        for (index, state) in steps.iter().enumerate() {
            if index % per_line == 0 {
                self.lines.push(Line::default());
            }

            let answered = state.answer.map(|_| self.context.theme.pick("•", "*"));
            let mark = self.flag(index).or(answered).unwrap_or(" ");
            let meaning = match state.answer {
                _ if index == self.task => Meaning::Selected,
                _ if state.is_flagged => Meaning::Warning,
                Some(_) => Meaning::Text,
                None => Meaning::Muted,
            };
            let target = Target::Button(Command::Select(index));
            self.push(format!(" {:>digits$}{mark}", index + 1), meaning, Some(target));
        }
    }

    fn add_titles(&mut self) {
        let tasks: Vec<_> = self.lesson.tasks().collect();
        let has_two = tasks.len() > ONE_COLUMN_MAX && self.columns >= 2 * COLUMN_MIN;
        let rows = if has_two { tasks.len().div_ceil(2) } else { tasks.len() };
        let width = if has_two { self.columns / 2 } else { self.columns };

        for row in 0..rows {
            self.lines.push(Line::default());
            for (index, title, _) in tasks.iter().skip(row).step_by(rows) {
                self.add_title(*index, self.context.read(title), width, has_two);
            }
        }
    }

    fn add_title(&mut self, index: usize, title: &str, width: usize, is_narrow: bool) {
        let theme = self.context.theme;
        let points = self.lesson.scenario().spec().steps[index].points();
        let id = if is_narrow { "exam-points-short" } else { "exam-points" };
        let points = self.context.locale.with(id, &[("points", points.into())]);

        let is_chosen = index == self.task;
        let flag = self.flag(index).unwrap_or(" ");
        let head = format!("{}{flag}{:>2}. ", theme.pointer(is_chosen), index + 1);
        let room = width.saturating_sub(text::width(&head) + text::width(&points) + 3);
        let title = text::fit(title, room.min(TITLE_MAX), theme.ellipsis());

        let meaning = match self.lesson.steps()[index].is_flagged {
            _ if is_chosen => Meaning::Selected,
            true => Meaning::Warning,
            false => Meaning::Text,
        };
        let entry = format!("{head}{title} {points} ");
        let rest = " ".repeat(width.saturating_sub(text::width(&entry)));
        let target = Target::Row { index, opens: false };
        self.push(entry, meaning, Some(target.clone()));
        self.push(rest, Meaning::Text, Some(target));
    }
}
