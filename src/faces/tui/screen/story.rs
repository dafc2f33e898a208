//! Renders the story of a lesson: steps, questions, hints, wrong answers and the debrief.

use std::ops::Range;

use ratatui::text::{Line, Span};

use podlab_app::guidance::{ending, question, unmet};
use podlab_app::symbols::Meaning;
use podlab_classroom::handout::is_withheld;
use podlab_scenario::teaching::{Asked, Teaching};
use podlab_scenario::{GoalState, Lesson, Miss};

use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::typeset::passage::{Code, Passage};
use crate::widget::text;

/// Renders the story up to the shown step.
pub struct Story<'s> {
    pub context: &'s ScreenContext<'s>,
    pub lesson: &'s Lesson,
    /// The selected option of the question.
    pub option: Option<usize>,
    pub columns: usize,
}

/// The lines of a story, and where the parts of the shown step are among them.
#[derive(Default)]
pub struct RenderedStory {
    pub lines: Vec<Line<'static>>,
    /// The text of the step, or the debrief.
    pub task: Range<usize>,
    /// The unanswered question with its options.
    pub question: Option<Range<usize>>,
    pub options: Vec<Range<usize>>,
    pub explanation: Option<Range<usize>>,
    /// The last hint, missed goal or wrong answer.
    pub remark: Option<Range<usize>>,
}

/// A story with what can be clicked in it.
#[derive(Default)]
pub(crate) struct Typeset {
    pub(crate) story: RenderedStory,
    pub(super) code: Vec<Code>,
    /// The rows that name the next lesson.
    pub(super) next_lesson: Option<Range<usize>>,
}

pub(super) struct Question {
    pub(super) text: Passage,
    /// The rows of each option.
    options: Vec<Range<usize>>,
}

/// The text so far. Its parts have no lines of their own until the end.
#[derive(Default)]
struct Draft {
    text: Passage,
    parts: RenderedStory,
}

impl Draft {
    /// Forgets where the parts of the previous step are, so that those of the last one remain.
    fn begin_step(&mut self, rule: Line<'static>, task: Passage) {
        if !self.text.lines.is_empty() {
            self.text.append_paragraph(vec![rule]);
        }
        self.parts =
            RenderedStory { task: self.text.append_paragraph(task), ..RenderedStory::default() };
    }

    fn add_remark(&mut self, remark: Passage) {
        self.parts.remark = Some(self.text.append_paragraph(remark));
    }
}

impl Story<'_> {
    pub(crate) fn typeset(&self) -> Typeset {
        let lesson = self.lesson;
        let mut story = Draft::default();
        let steps = lesson.scenario().spec().steps.iter().zip(lesson.steps());
        let question = self.open_question();

        // Earlier steps stay in the story, so that the learner can scroll back to them.
        for (index, (step, state)) in steps.enumerate().take(lesson.shown() + 1) {
            story.begin_step(self.rule(index), self.markdown(self.context.read(&step.say)));
            let is_open = index == lesson.shown() && question.is_some();
            let asked = question::asked(self.context, lesson, index).filter(|_| !is_open);
            // The verdict on a prediction comes last, since it is the newest.
            let is_late = !Teaching::of(lesson.scenario()).replies(index).is_empty();
            let (late, early) = match asked {
                Some(asked) if is_late && asked.is_revealed => (Some(asked), None),
                asked => (None, asked),
            };
            early.iter().for_each(|asked| self.add_answered(asked, &mut story));
            for (number, hint) in (1..).zip(&state.hints) {
                let heading = format!("{} {number}", self.context.text("lesson-hint"));
                let text = self.context.read(hint);
                story.add_remark(self.section(&heading, Meaning::Key, text));
            }
            if let Some(asked) = late {
                self.add_answered(&asked, &mut story);
                story.parts.remark.clone_from(&story.parts.explanation);
            }
            self.add_missed_goal(index, &mut story);
        }

        // A goal with `always` can be lost before its step is shown.
        for index in lesson.shown() + 1..lesson.steps().len() {
            self.add_missed_goal(index, &mut story);
        }

        let mut next_lesson = None;
        if lesson.is_finished() {
            story.begin_step(self.rule(lesson.shown()), self.debrief());
            next_lesson = self.next_lesson().map(|rows| story.text.append_paragraph(rows));
        } else if !lesson.is_solved() {
            self.add_mistakes(&mut story);
        }

        // It comes last, so that it can stay in sight below the rest.
        if let Some(Question { text, options }) = question {
            let rows = story.text.append_paragraph(text);
            let moved = |option: Range<usize>| option.start + rows.start..option.end + rows.start;
            story.parts.options = options.into_iter().map(moved).collect();
            story.parts.question = Some(rows);
        }

        let Passage { lines, code } = story.text;
        Typeset { story: RenderedStory { lines, ..story.parts }, code, next_lesson }
    }

    fn markdown(&self, text: &str) -> Passage {
        markdown::passage(text, self.columns, self.context.theme)
    }

    /// A text in one style behind `head`. Code in it is not marked.
    fn item(&self, head: &str, item: &str, meaning: Meaning) -> Vec<Line<'static>> {
        let rows = text::hanging(head, &item.replace('`', ""), self.columns);
        rows.into_iter().map(|row| self.context.line(row, meaning)).collect()
    }

    fn section(&self, heading: &str, meaning: Meaning, body: &str) -> Passage {
        Passage::from(self.item("", heading, meaning)).followed_by(self.markdown(body))
    }

    /// Markdown whose ordinary text has the colour of `meaning`.
    fn tinted(&self, text: &str, meaning: Meaning) -> Passage {
        let context = self.context;
        let mut passage = self.markdown(text);
        let spans = passage.lines.iter_mut().flat_map(Line::iter_mut);
        for span in spans.filter(|span| span.style == context.style(Meaning::Text)) {
            span.style = context.style(meaning);
        }
        passage
    }

    fn add_missed_goal(&self, step: usize, story: &mut Draft) {
        let context = self.context;
        let GoalState::Missed { why, .. } = &self.lesson.steps()[step].goal else { return };

        let lines = match why {
            Miss::Broken(why) => self.item("", why, Meaning::Bad).into(),
            Miss::TooLate | Miss::Interrupted => {
                let loss = unmet::loss(context, self.lesson, step);
                let way_back = self.item("", &context.text("lesson-way-back"), Meaning::Text);
                self.tinted(&loss, Meaning::Bad).followed_by(way_back)
            }
        };
        story.add_remark(lines);
    }

    /// Adds the wrong answers that are recognised now.
    fn add_mistakes(&self, story: &mut Draft) {
        let context = self.context;
        for (wrong, _) in self.lesson.mistakes().filter(|(_, mistake)| mistake.is_present) {
            let heading = format!(
                "{} {}",
                context.theme.symbol(Meaning::Warning),
                context.text("lesson-mistake")
            );
            let lines = self.section(&heading, Meaning::Warning, context.read(&wrong.because));
            story.add_remark(lines);
        }
    }

    pub(super) fn open_question(&self) -> Option<Question> {
        self.lesson.shown_question()?;
        let asked = question::asked(self.context, self.lesson, self.lesson.shown())?;
        let marks = |place: usize| match self.option {
            Some(selected) if selected == place => {
                (self.context.theme.pointer(true).to_owned(), Meaning::Selected)
            }
            _ => ((place + 1).to_string(), Meaning::Text),
        };
        Some(self.question(&asked, marks))
    }

    /// `marks` gives what stands before the option at each place, and its colour.
    fn question(&self, asked: &Asked<'_>, marks: impl Fn(usize) -> (String, Meaning)) -> Question {
        let (context, predict) = (self.context, asked.predict);
        let heading = context.text("lesson-predict");
        let mut text = self.section(&heading, Meaning::Key, context.read(&predict.ask));

        let mut options = Vec::new();
        for (place, option) in asked.order.iter().map(|it| &predict.options[*it]).enumerate() {
            let (mark, meaning) = marks(place);
            let head = format!("{mark} ");
            let mut lines = self.item(&head, context.read(option), meaning);
            if let Some(first) = lines.first_mut().filter(|_| meaning == Meaning::Text) {
                let words = first.to_string().split_off(head.len());
                *first = context.spans(vec![(head, Meaning::Key), (words, meaning)]);
            }
            options.push(text.append(lines));
        }
        Question { text, options }
    }

    /// A question with its explanation. A recorded attempt may have skipped it.
    fn add_answered(&self, asked: &Asked<'_>, story: &mut Draft) {
        let (context, predict) = (self.context, asked.predict);
        // In a class the right answer comes from the server, and is not known at first.
        let is_known = asked.is_revealed && !is_withheld(&predict.because);

        let marks = |place: usize| {
            let option = asked.order[place];
            let meaning = match asked.answer.filter(|given| given.option == option) {
                Some(_) if !is_known => Meaning::Busy,
                Some(given) if !given.is_right => Meaning::Bad,
                _ if is_known && option == predict.answer => Meaning::Good,
                _ => return (context.theme.symbol(Meaning::Gone).to_owned(), Meaning::Muted),
            };
            (context.theme.symbol(meaning).to_owned(), meaning)
        };
        story.text.append_paragraph(self.question(asked, marks).text);

        let because = context.read(&predict.because);
        let explanation = match asked.answer.filter(|_| is_known) {
            _ if !asked.is_revealed => self.tinted(&context.text("lesson-noted"), Meaning::Muted),
            Some(given) if given.is_right => {
                self.section(&context.text("lesson-right"), Meaning::Good, because)
            }
            Some(_) => {
                let reply = asked.reply().map_or("", |reply| context.read(reply));
                let text = format!("{reply}\n\n{because}");
                self.section(&context.text("lesson-wrong"), Meaning::Warning, &text)
            }
            None => self.markdown(because),
        };
        story.parts.explanation = Some(story.text.append_paragraph(explanation));
    }

    /// The line between two steps, with the number of the second.
    fn rule(&self, index: usize) -> Line<'static> {
        let context = self.context;
        let caption = match index < self.lesson.steps().len() {
            true => format!(" {} {} ", context.text("lesson-step"), index + 1),
            false => String::new(),
        };
        let dash = context.theme.pick("─", "-");
        let rest = self.columns.saturating_sub(text::width(&caption) + 2);
        Line::from(vec![
            Span::styled(dash.repeat(2), context.style(Meaning::Frame)),
            Span::styled(caption, context.style(Meaning::Muted)),
            Span::styled(dash.repeat(rest), context.style(Meaning::Frame)),
        ])
    }

    fn debrief(&self) -> Passage {
        let context = self.context;
        let mut text = self.markdown(context.read(&self.lesson.scenario().spec().debrief));

        let deeds = ending::deeds(context);
        if !deeds.is_empty() {
            text.append_paragraph(vec![context.heading("lesson-deeds")]);
        }
        for deed in deeds {
            text.append(self.item(&format!("{:>5} ", deed.clock), &deed.text, Meaning::Muted));
        }
        text
    }

    fn next_lesson(&self) -> Option<Vec<Line<'static>>> {
        let context = self.context;
        let title = ending::next_title(context, &ending::next_lesson(context)?);
        Some(self.item(context.theme.pick("→ ", "> "), &title, Meaning::Accent))
    }
}
