//! Renders the story of a lesson: goals, steps, questions, hints, wrong answers and the debrief.

use std::ops::Range;

use ratatui::text::{Line, Span};

use podlab_classroom::handout::is_withheld;
use podlab_engine::SimDuration;
use podlab_scenario::spec::{Predict, Step};
use podlab_scenario::{Answer, GoalState, Lesson, Miss, StepProgress, Unmet};

use crate::guidance::{ending, unmet};
use crate::screen_context::{ScreenContext, minutes_and_seconds};
use crate::theme::Meaning;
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
    /// The text of the step with its goal, or the debrief.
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
pub(super) struct Typeset {
    pub(super) story: RenderedStory,
    pub(super) code: Vec<Code>,
    /// The rows that name the next lesson.
    pub(super) next_lesson: Option<Range<usize>>,
}

/// The text so far. Its parts have no lines of their own until the end.
#[derive(Default)]
struct Draft {
    text: Passage,
    parts: RenderedStory,
}

impl Draft {
    /// Forgets where the parts of the previous step are, so that those of the last one remain.
    fn begin_step(&mut self, task: Passage) {
        self.parts =
            RenderedStory { task: self.text.append_paragraph(task), ..RenderedStory::default() };
    }

    fn add_remark(&mut self, remark: Passage) {
        self.parts.remark = Some(self.text.append_paragraph(remark));
    }
}

impl Story<'_> {
    #[must_use]
    pub fn render(&self) -> RenderedStory {
        self.typeset().story
    }

    pub(super) fn typeset(&self) -> Typeset {
        let lesson = self.lesson;
        let mut story = Draft { text: self.goals().into(), ..Draft::default() };
        let steps = lesson.scenario().spec().steps.iter().zip(lesson.steps());

        // Earlier steps stay in the story, so that the learner can scroll back to them.
        for (index, (step, state)) in steps.enumerate().take(lesson.shown() + 1) {
            story.begin_step(self.task(index, step, state));
            if let Some(predict) = &step.predict {
                self.add_question(predict, state.answer, index == lesson.shown(), &mut story);
            }
            for (number, hint) in (1..).zip(&state.hints) {
                let heading = format!("{} {number}", self.context.text("lesson-hint"));
                story.add_remark(self.section(
                    &heading,
                    Meaning::Key,
                    hint.get(self.context.language()),
                ));
            }
            self.add_missed_goal(index, &mut story);
        }

        // A goal with `always` can be lost before its step is shown.
        for index in lesson.shown() + 1..lesson.steps().len() {
            self.add_missed_goal(index, &mut story);
        }

        let mut next_lesson = None;
        if lesson.is_finished() {
            story.begin_step(self.debrief());
            next_lesson = self.next_lesson().map(|rows| story.text.append_paragraph(rows));
        } else if !lesson.is_solved() {
            self.add_mistakes(&mut story);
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

    fn task(&self, index: usize, step: &Step, state: &StepProgress) -> Passage {
        let context = self.context;
        let lesson = self.lesson;
        let mut task = Passage::default();
        if !lesson.is_sandbox() {
            task.lines.push(self.rule(index, lesson.steps().len()));
        }
        task.append(self.markdown(step.say.get(context.language())));

        if let Some(goal) = &step.goal {
            let (symbol, meaning) = symbol(context, &state.goal);
            let title = context
                .locale
                .with("plain-goal", &[("title", goal.title.get(context.language()).into())]);
            task.append_paragraph(self.item(&format!("{symbol} "), &title, meaning));
            task.append(self.unmet(index));
        }
        task
    }

    /// Why the goal of a step is not reached. These are the last lines of its task.
    pub(super) fn unmet(&self, step: usize) -> Passage {
        let Some(told) = unmet::told(self.context, self.lesson, step) else {
            return Passage::default();
        };
        let is_holding = self.lesson.unmet(step) == Some(Unmet::Hold);
        self.tinted("  ", &told, if is_holding { Meaning::Busy } else { Meaning::Warning })
    }

    /// Markdown whose ordinary text has the colour of `meaning`.
    fn tinted(&self, indent: &'static str, text: &str, meaning: Meaning) -> Passage {
        let context = self.context;
        let columns = self.columns.saturating_sub(indent.len());

        let mut passage = markdown::passage(text, columns, context.theme);
        let spans = passage.lines.iter_mut().flat_map(Line::iter_mut);
        for span in spans.filter(|span| span.style == context.style(Meaning::Text)) {
            span.style = context.style(meaning);
        }
        passage.indent(indent);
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
                self.tinted("", &loss, Meaning::Bad).followed_by(way_back)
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
            let lines =
                self.section(&heading, Meaning::Warning, wrong.because.get(context.language()));
            story.add_remark(lines);
        }
    }

    /// Adds a question with its options and, once it is answered or passed, its explanation.
    fn add_question(
        &self,
        predict: &Predict,
        answer: Option<Answer>,
        is_shown: bool,
        story: &mut Draft,
    ) {
        let context = self.context;
        let language = self.context.language();
        // A recorded attempt may have skipped the question.
        let is_revealed = answer.is_some() || !is_shown;
        let ask = story.text.append_paragraph(self.section(
            &context.text("lesson-predict"),
            Meaning::Key,
            predict.ask.get(language),
        ));

        for (number, option) in predict.options.iter().enumerate() {
            let meaning = match answer {
                // In a class the right answer comes from the server, and is not known yet.
                Some(given) if given.option == number && is_withheld(&predict.because) => {
                    Meaning::Busy
                }
                Some(given) if given.option == number && !given.is_right => Meaning::Bad,
                _ if is_revealed && number == predict.answer => Meaning::Good,
                _ if is_revealed => Meaning::Muted,
                _ if self.option == Some(number) => Meaning::Selected,
                _ => Meaning::Text,
            };
            let symbol = context.theme.symbol(if meaning == Meaning::Muted {
                Meaning::Gone
            } else {
                meaning
            });
            let rows =
                story.text.append(self.item(&format!(" {symbol} "), option.get(language), meaning));
            story.parts.options.push(rows);
        }

        let because = predict.because.get(language);
        let explanation = match answer {
            Some(_) if is_withheld(&predict.because) => self.markdown(because),
            Some(given) if given.is_right => {
                self.section(&context.text("lesson-right"), Meaning::Good, because)
            }
            Some(_) => self.section(&context.text("lesson-wrong"), Meaning::Warning, because),
            None if is_revealed => self.markdown(because),
            None => {
                story.parts.question = Some(ask.start..story.text.lines.len());
                return;
            }
        };
        story.parts.explanation = Some(story.text.append_paragraph(explanation));
    }

    /// The list of goals with their states.
    fn goals(&self) -> Vec<Line<'static>> {
        let context = self.context;
        let mut lines = Vec::new();
        for (_, goal, state) in self.lesson.goals() {
            let (symbol, meaning) = symbol(context, state);
            lines.extend(self.item(
                &format!("{symbol} "),
                goal.title.get(context.language()),
                meaning,
            ));
        }
        if !lines.is_empty() {
            lines.insert(0, context.line(context.text("lesson-goals"), Meaning::Accent));
        }
        lines
    }

    /// The line above a step, with its number.
    fn rule(&self, index: usize, count: usize) -> Line<'static> {
        let context = self.context;
        let caption = format!(" {} {}/{count} ", context.text("lesson-step"), index + 1);
        let dash = context.theme.pick("─", "-");
        let rest = self.columns.saturating_sub(text::width(&caption) + 2);
        Line::from(vec![
            Span::styled(dash.repeat(2), context.style(Meaning::Frame)),
            Span::styled(caption, context.style(Meaning::Accent)),
            Span::styled(dash.repeat(rest), context.style(Meaning::Frame)),
        ])
    }

    fn debrief(&self) -> Passage {
        let context = self.context;
        let solved = solved_sentence(context, self.lesson);
        let solved = format!("{} {solved}", context.theme.symbol(Meaning::Good));
        let debrief = self.lesson.scenario().spec().debrief.get(context.language());

        let mut text = Passage::from(vec![context.line(solved, Meaning::Good)]);
        text.append_paragraph(self.markdown(debrief));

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

/// How long the lesson took, and with how many hints.
pub(crate) fn solved_sentence(context: &ScreenContext<'_>, lesson: &Lesson) -> String {
    let took = lesson.solved_at().map_or(SimDuration::ZERO, |at| at.since(lesson.arrived_at()));
    let time = minutes_and_seconds(took);
    let values = [("time", time.into()), ("hints", lesson.hints_taken().into())];
    context.locale.with("lesson-solved", &values)
}

/// The symbol of a goal's state.
fn symbol(context: &ScreenContext<'_>, state: &GoalState) -> (&'static str, Meaning) {
    match state {
        GoalState::Reached { .. } => (context.theme.symbol(Meaning::Good), Meaning::Good),
        GoalState::Holding { .. } => (context.theme.symbol(Meaning::Busy), Meaning::Busy),
        GoalState::Missed { .. } => (context.theme.symbol(Meaning::Bad), Meaning::Bad),
        GoalState::Open => (context.theme.pick("○", "o"), Meaning::Text),
        GoalState::Ahead => (context.theme.pick("○", "o"), Meaning::Muted),
    }
}

/// The caption of the pane: the step, one symbol for each goal, and the title of the goal if all of
/// it fits.
#[must_use]
pub fn caption(context: &ScreenContext<'_>, lesson: &Lesson, columns: usize) -> String {
    if lesson.goals().next().is_none() {
        return lesson.scenario().spec().title.get(context.language()).to_owned();
    }

    let symbols: String =
        lesson.goals().map(|(_, _, state)| format!(" {}", symbol(context, state).0)).collect();
    // After the last step, `shown` is one past the end.
    let step = (lesson.shown() + 1).min(lesson.steps().len());
    let count = lesson.steps().len();
    let short = format!(
        "{} {step}/{count}  {}{symbols}",
        context.text("lesson-step"),
        context.text("lesson-goals")
    );

    let goal = lesson.goals().find(|(index, ..)| *index == lesson.shown());
    let long = goal.map(|(_, goal, _)| {
        format!("{short}  {}", goal.title.get(context.language()).replace('`', ""))
    });
    long.filter(|long| text::width(long) <= columns).unwrap_or(short)
}
