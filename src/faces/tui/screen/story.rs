//! Renders the story of a lesson: steps, questions, hints, wrong answers and the debrief.

use podlab_app::guidance::timed_goal::{self, GoalReport};
use std::ops::Range;

use ratatui::text::{Line, Span};

use podlab_app::guidance::question::{self, Verdict};
use podlab_app::guidance::step_text::StepText;
use podlab_app::guidance::summary::{self, Debrief};
use podlab_app::guidance::{ending, unmet};
use podlab_app::lab::board::requirements;
use podlab_app::story::{self, Part};
use podlab_app::symbols::Meaning;
use podlab_app::why::obstacle;
use podlab_scenario::markdown::Node;
use podlab_scenario::teaching::Asked;
use podlab_scenario::{GoalState, Lesson, Miss, board};

use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::typeset::passage::{Code, Passage};
use crate::widget::text;

/// Renders the story up to the shown step.
pub struct Story<'s> {
    pub context: &'s ScreenContext<'s>,
    pub lesson: &'s Lesson,

    pub columns: usize,
}

/// The lines of a story, and where the parts of the shown step are among them.
#[derive(Default)]
pub(crate) struct RenderedStory {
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
    /// The row of each choice that the summary offers.
    pub(super) choices: Range<usize>,
    /// The rows that state the task of the shown step.
    pub(super) assignment: Option<Range<usize>>,
    /// Those of the shown step, with its hints and its verdict.
    pub(super) word_columns: Vec<usize>,
}

/// What the shown step takes when it begins, before any answer or hint.
pub(super) struct Need {
    pub(super) rows: usize,
    /// The rows of the question. They are empty if there is none.
    pub(super) question: Range<usize>,
    /// How often a line in a block of code goes on in another row.
    pub(super) wrapped_lines: usize,
    /// Whether that happens in a block without commands, such as a manifest.
    pub(super) wraps_listing: bool,
    pub(super) word_columns: Vec<usize>,
}

struct Question {
    text: Passage,
    /// The rows of each option.
    options: Vec<Range<usize>>,
}

/// The text so far. Its parts have no lines of their own until the end.
#[derive(Default)]
struct Draft {
    text: Passage,
    parts: RenderedStory,
    assignment: Option<Range<usize>>,
}

impl Draft {
    /// Forgets where the parts of the previous step are, so that those of the last one remain.
    fn begin_step(&mut self, rule: Line<'static>, task: Passage) {
        if !self.text.lines.is_empty() {
            self.text.append_paragraph(vec![rule]);
        }
        self.text.word_columns.clear();
        self.assignment = None;
        self.parts =
            RenderedStory { task: self.text.append_paragraph(task), ..RenderedStory::default() };
    }

    fn continue_step(&mut self, rest: Passage) {
        if !rest.lines.is_empty() {
            self.parts.task.end = self.text.append_paragraph(rest).end;
        }
    }

    fn add_question(&mut self, Question { text, options }: Question) {
        let rows = self.text.append_paragraph(text);
        let moved = |option: Range<usize>| option.start + rows.start..option.end + rows.start;
        self.parts.options = options.into_iter().map(moved).collect();
        self.parts.question = Some(rows);
    }

    fn add_remark(&mut self, remark: Passage) {
        self.parts.remark = Some(self.text.append_paragraph(remark));
    }
}

impl Story<'_> {
    pub(crate) fn typeset(&self) -> Typeset {
        let mut story = Draft::default();
        // Earlier steps stay in the story, so that the learner can scroll back to them.
        for part in story::parts(self.context, self.lesson) {
            self.add(part, &mut story);
        }
        let (choices, next_lesson) = self.add_ways_on(&mut story.text);

        let Draft { text: Passage { lines, code, word_columns }, parts, assignment } = story;
        let story = RenderedStory { lines, ..parts };
        Typeset { story, code, next_lesson, choices, assignment, word_columns }
    }

    /// Some parts of one step, for a guide that has no story around them.
    pub(super) fn excerpt(&self, parts: &[Part]) -> RenderedStory {
        let mut story = Draft::default();
        for part in parts {
            self.add(*part, &mut story);
        }
        RenderedStory { lines: story.text.lines, ..story.parts }
    }

    pub(super) fn need(&self) -> Need {
        let (context, lesson) = (self.context, self.lesson);
        let step = lesson.scenario().spec().steps.get(lesson.shown());
        let step = step.map(|step| StepText::of(context, step));

        let mut text = step.as_ref().map_or_else(|| self.debrief(), |it| self.nodes(&it.opening()));
        let question = question::asked(context, lesson, lesson.shown()).map_or(0..0, |asked| {
            let question = self.question(&asked, |place| (place.to_string(), Meaning::Text));
            text.append_paragraph(question.text)
        });
        if let Some(step) = step.filter(|it| !it.trial().is_empty()) {
            text.append_paragraph(self.nodes(step.trial()));
        }
        if board::step_of(lesson.scenario()) == Some(lesson.shown()) {
            text.append_paragraph(self.challenge());
        }
        self.add_ways_on(&mut text);

        let blocks = text.code.iter().filter(|code| code.is_block);
        let wrapped = |code: &Code| code.places.len().saturating_sub(code.text.lines().count());
        Need {
            rows: text.lines.len(),
            question,
            wraps_listing: blocks.clone().any(|code| code.commands.is_empty() && wrapped(code) > 0),
            wrapped_lines: blocks.map(wrapped).sum(),
            word_columns: text.word_columns,
        }
    }

    fn add(&self, part: Part, story: &mut Draft) {
        let (context, lesson) = (self.context, self.lesson);
        let spec = lesson.scenario().spec();
        let text = |step: usize| StepText::of(context, &spec.steps[step]);

        match part {
            Part::Step { step } => {
                let text = text(step);
                story.begin_step(self.rule(step), self.nodes(&text.opening()));
                self.find_assignment(&text.opening(), story);
            }
            Part::Question { is_open: true, .. } if let Some(question) = self.open_question() => {
                story.add_question(question);
            }
            // The pane has few rows, so a closed question is drawn right above its verdict.
            Part::Question { .. } => {}
            Part::Trial { step } => {
                let text = text(step);
                story.continue_step(self.nodes(text.trial()));
                self.find_assignment(text.trial(), story);
            }
            Part::Challenge { .. } => story.continue_step(self.challenge()),
            Part::BlockedRollout => {
                let Some(text) = obstacle::blocked_rollout(context, lesson) else { return };
                let symbol = context.theme.symbol(Meaning::Warning);
                let heading = format!("{symbol} {}", context.text("obstacle-surge"));
                story.add_remark(self.section(&heading, Meaning::Warning, &text));
            }
            Part::Verdict { step, is_late } => {
                let Some(asked) = question::asked(context, lesson, step) else { return };
                self.add_answered(&asked, story);
                if is_late {
                    story.parts.remark.clone_from(&story.parts.explanation);
                }
            }
            Part::Hint { step, index } => {
                let heading = obstacle::hint_title(context, lesson, step, index);
                let text = obstacle::hint(context, lesson, step, index);
                story.add_remark(self.section(&heading, Meaning::Key, &text));
            }
            Part::Goal { step } => self.add_goal(step, story),
            Part::Solution { step } => {
                let commands = timed_goal::solution(context, lesson, step);
                story.add_remark(self.section(
                    &context.text("playback-solution"),
                    Meaning::Key,
                    &commands,
                ));
            }
            Part::LostGoal { step } => self.add_missed_goal(step, story),
            Part::Mistake { index } => {
                let symbol = context.theme.symbol(Meaning::Warning);
                let heading = format!("{symbol} {}", context.text("lesson-mistake"));
                let text = context.read(&spec.wrong[index].because);
                story.add_remark(self.section(&heading, Meaning::Warning, text));
            }
            Part::Debrief => story.begin_step(self.rule(lesson.shown()), self.debrief()),
        }
    }

    /// Notes where the task is stated, if that is among the nodes that were just added.
    fn find_assignment(&self, nodes: &[Node], story: &mut Draft) {
        let Some(index) = story::assignment(nodes) else { return };
        let rows = |nodes: &[Node]| self.nodes(nodes).lines.len();

        let start = story.parts.task.end.saturating_sub(rows(&nodes[index..]));
        story.assignment = Some(start..start + rows(&nodes[index..=index]));
    }

    fn challenge(&self) -> Passage {
        let list = requirements(self.context.locale, self.lesson.scenario());
        self.section(&self.context.text("board-requirements"), Meaning::Key, &list)
    }

    fn markdown(&self, text: &str) -> Passage {
        self.nodes(&self.context.document(text).nodes)
    }

    fn nodes(&self, nodes: &[Node]) -> Passage {
        markdown::typeset(nodes, self.columns, self.context.theme)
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

    fn add_goal(&self, step: usize, story: &mut Draft) {
        let Some(report) = GoalReport::of(self.context, self.lesson, step) else { return };
        let theme = self.context.theme;
        let entries = report.checklist.iter().enumerate().flat_map(|(index, entry)| {
            let mark = if entry.meaning == Meaning::Good {
                theme.symbol(Meaning::Good)
            } else {
                theme.pick("○", "o")
            };
            // The parts stand below the title.
            let indent = if index == 0 { "" } else { "  " };
            self.item(&format!("{indent}{mark} "), &entry.text, entry.meaning)
        });

        let mut text = Passage::from(Vec::from_iter(entries));
        if let Some(state) = report.state {
            text = text.followed_by(self.tinted(&state.text, state.meaning));
        }
        story.add_remark(text);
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

    fn open_question(&self) -> Option<Question> {
        self.lesson.shown_question()?;
        let asked = question::asked(self.context, self.lesson, self.lesson.shown())?;
        let marks = |place: usize| ((place + 1).to_string(), Meaning::Text);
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
            let mut lines = self.item(&head, context.read(&option.say), meaning);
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
        let is_known = question::is_answer_known(asked);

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
        let Question { mut text, options } = self.question(asked, marks);

        let explanation = match question::verdict(context, asked) {
            Verdict::Pending(note) => {
                // The note takes the rows of the other options, so the commands stay in sight.
                for (rows, option) in options.into_iter().zip(&asked.order).rev() {
                    if asked.answer.is_some_and(|given| given.option != *option) {
                        text.lines.drain(rows);
                    }
                }
                let noted = text.followed_by(self.tinted(&note, Meaning::Muted));
                story.parts.explanation = Some(story.text.append_paragraph(noted));
                return;
            }
            Verdict::Unjudged(text) => self.markdown(&text),
            Verdict::Judged { title, meaning, text } => self.section(&title, meaning, &text),
        };
        story.text.append_paragraph(text);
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
        let whole = context.read(&self.lesson.scenario().spec().debrief);
        let mut text = if !summary::is_shown(context) {
            self.markdown(whole)
        } else if summary::is_reading_more(context) {
            self.markdown(&Debrief::split(whole).rest)
        } else {
            let table = summary::table(context, self.lesson);
            return self.markdown(&format!("{table}\n{}", Debrief::split(whole).takeaways));
        };

        let deeds = ending::deeds(context);
        if !deeds.is_empty() {
            text.append_paragraph(vec![context.heading("lesson-deeds")]);
        }
        for deed in deeds {
            text.append(self.item(&format!("{:>5} ", deed.clock), &deed.text, Meaning::Muted));
        }
        text
    }

    /// Adds the summary's choices and the next lesson, and returns their rows.
    fn add_ways_on(&self, text: &mut Passage) -> (Range<usize>, Option<Range<usize>>) {
        let context = self.context;
        if !summary::is_shown(context) {
            return (0..0, self.next_lesson().map(|rows| text.append_paragraph(rows)));
        }

        let choices = (1..).zip(summary::choices(context)).map(|(number, choice)| {
            let label = choice.label(context);
            context.spans(vec![(format!("{number} "), Meaning::Key), (label, Meaning::Text)])
        });
        let choices = text.append_paragraph(Vec::from_iter(choices));
        (choices, self.next_lesson().map(|rows| text.append(rows)))
    }

    fn next_lesson(&self) -> Option<Vec<Line<'static>>> {
        let context = self.context;
        let title = ending::next_title(context, &ending::next_lesson(context)?);
        Some(self.item(context.theme.pick("→ ", "> "), &title, Meaning::Accent))
    }
}
