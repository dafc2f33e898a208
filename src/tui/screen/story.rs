//! Renders the story of a lesson: goals, steps, questions, hints, wrong answers and the debrief.

use ratatui::text::{Line, Span};

use crate::markdown;
use crate::screen::ScreenName;
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::text;
use podlab_engine::SimDuration;
use podlab_scenario::spec::Predict;
use podlab_scenario::{Answer, GoalState, Lesson, Miss, StepProgress};

/// Renders the story up to the present step.
pub struct Story<'s> {
    pub context: &'s ScreenContext<'s>,
    pub lesson: &'s Lesson,
    /// The selected option of the question.
    pub option: usize,
    pub columns: usize,
}

#[derive(Default)]
pub struct RenderedStory {
    pub lines: Vec<Line<'static>>,
    /// The first visible line when the step begins.
    pub start: usize,
    /// The lines of the unanswered question: first and end.
    pub question: Option<(usize, usize)>,
}

impl RenderedStory {
    /// The next scroll position on the way to the question, if that is not completely visible from `top` on. At most a page
    /// further, so that nothing is skipped.
    #[must_use]
    pub fn scroll_to_question(&self, top: usize, height: usize) -> Option<usize> {
        let (first, end) = self.question?;
        let is_seen = top <= first && end <= top + height || top == end.saturating_sub(height);
        let wanted = if top > first { first } else { end.saturating_sub(height).min(top + height.saturating_sub(2)) };
        (!is_seen && wanted != top).then_some(wanted)
    }
}

impl Story<'_> {
    #[must_use]
    pub fn render(&self) -> RenderedStory {
        let mut question = None;
        let (lines, start) = self.lines(&mut question);
        RenderedStory { lines, start, question }
    }

    fn lines(&self, question: &mut Option<(usize, usize)>) -> (Vec<Line<'static>>, usize) {
        let (context, lesson) = (self.context, self.lesson);
        let steps = &lesson.scenario().spec().steps;
        let mut lines = self.goals();
        let mut start = 0;
        for (index, (step, state)) in steps.iter().zip(lesson.steps()).enumerate() {
            if index > lesson.current() {
                break;
            }
            if index == lesson.current() {
                start = lines.len();
            }
            lines.push(self.rule(index, steps.len()));
            lines.extend(markdown::lines(step.say.get(context.language()), self.columns, context.theme));
            if let Some(predict) = &step.predict {
                lines.push(Line::default());
                let first = lines.len();
                lines.extend(self.question(predict, state.answer, index == lesson.current()));
                *question = (index == lesson.current() && state.answer.is_none()).then_some((first, lines.len()));
            }
            self.add_hints(state, &mut lines);
            self.add_missed_goal(state, &mut lines);
            lines.push(Line::default());
        }
        if lesson.is_solved() {
            start = lines.len();
            lines.extend(self.debrief());
            return (lines, start);
        }
        let has_mistakes = self.add_mistakes(&mut lines);
        let is_answered = lesson.steps().get(lesson.current()).is_some_and(|state| {
            state.answer.is_some() || !state.hints.is_empty() || matches!(state.goal, GoalState::Missed { .. })
        });
        // After an answer, a hint or a mistake the end of the step is shown, else its start.
        (lines, if is_answered || has_mistakes { usize::MAX } else { start })
    }

    fn add_hints(&self, state: &StepProgress, lines: &mut Vec<Line<'static>>) {
        let context = self.context;
        for (number, hint) in state.hints.iter().enumerate() {
            lines.push(Line::default());
            lines.push(text::line(
                format!("{} {}", context.text("lesson-hint"), number + 1),
                context.style(Meaning::Key),
            ));
            lines.extend(markdown::lines(hint.get(context.language()), self.columns, context.theme));
        }
    }

    fn add_missed_goal(&self, state: &StepProgress, lines: &mut Vec<Line<'static>>) {
        let context = self.context;
        let GoalState::Missed { why, .. } = &state.goal else { return };
        let text = match why {
            Miss::TooLate => context.text("lesson-too-late"),
            Miss::Interrupted => context.text("lesson-interrupted"),
            Miss::Broken(why) => why.clone(),
        };
        lines.push(Line::default());
        let text = text::wrap(&text, self.columns);
        lines.extend(text.into_iter().map(|line| text::line(line, context.style(Meaning::Bad))));
    }

    /// Adds the wrong answers that are recognised now; returns whether there is one.
    fn add_mistakes(&self, lines: &mut Vec<Line<'static>>) -> bool {
        let (context, before) = (self.context, lines.len());
        for (wrong, mistake) in self.lesson.mistakes().filter(|(_, mistake)| mistake.is_present) {
            let text = format!("{}  {}", context.clock(mistake.at), context.text("lesson-mistake"));
            lines.push(text::line(
                format!("{} {text}", context.theme.symbol(Meaning::Warning)),
                context.style(Meaning::Warning),
            ));
            lines.extend(markdown::lines(wrong.because.get(context.language()), self.columns, context.theme));
            lines.push(Line::default());
        }
        lines.len() > before
    }

    fn question(&self, predict: &Predict, answer: Option<Answer>, is_present: bool) -> Vec<Line<'static>> {
        let (context, language) = (self.context, self.context.language());
        // The answer is also shown if the learner has skipped the question.
        let is_revealed = answer.is_some() || !is_present;
        let mut lines = vec![text::line(context.text("lesson-predict"), context.style(Meaning::Key))];
        lines.extend(markdown::lines(predict.ask.get(language), self.columns, context.theme));
        for (number, option) in predict.options.iter().enumerate() {
            let (symbol, meaning) = match answer {
                Some(given) if given.option == number && !given.is_right => {
                    (context.theme.symbol(Meaning::Bad), Meaning::Bad)
                }
                _ if is_revealed && number == predict.answer => (context.theme.symbol(Meaning::Good), Meaning::Good),
                _ if is_revealed => (" ", Meaning::Muted),
                _ if self.option == number => (context.theme.symbol(Meaning::Selected), Meaning::Selected),
                _ => (" ", Meaning::Text),
            };
            // An option has one style, so code in it is not marked.
            let plain = option.get(language).replace('`', "");
            for (row, part) in text::wrap(&plain, self.columns.saturating_sub(4)).into_iter().enumerate() {
                let head = if row == 0 { symbol } else { " " };
                lines.push(text::line(format!(" {head} {part}"), context.style(meaning)));
            }
        }
        if is_revealed && !predict.because.is_empty() {
            lines.extend(markdown::lines(predict.because.get(language), self.columns, context.theme));
        }
        lines
    }

    /// The list of goals with their states.
    fn goals(&self) -> Vec<Line<'static>> {
        let context = self.context;
        let mut lines = Vec::new();
        for (_, goal, state) in self.lesson.goals() {
            let (symbol, meaning) = symbol(context, state);
            let tail = match state {
                GoalState::Reached { at } => format!("  {}", context.clock(*at)),
                GoalState::Holding { since } => {
                    let hold = goal.hold.map(|hold| hold.0).unwrap_or_default();
                    format!("  {}s/{}s", context.now().since(*since).as_secs(), hold.as_secs())
                }
                _ => String::new(),
            };
            let title = text::wrap(goal.title.get(context.language()), self.columns.saturating_sub(3));
            for (row, part) in title.into_iter().enumerate() {
                let head = if row == 0 { symbol } else { " " };
                let mut line = Line::from(vec![Span::styled(format!("{head} {part}"), context.style(meaning))]);
                if row == 0 {
                    line.push_span(Span::styled(tail.clone(), context.style(Meaning::Muted)));
                }
                lines.push(line);
            }
        }
        if !lines.is_empty() {
            lines.insert(0, text::line(context.text("lesson-goals"), context.style(Meaning::Accent)));
            lines.push(Line::default());
        }
        lines
    }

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

    fn debrief(&self) -> Vec<Line<'static>> {
        let (context, lesson) = (self.context, self.lesson);
        let solved = solved_sentence(context, lesson);
        let mut lines = vec![
            text::line(format!("{} {solved}", context.theme.symbol(Meaning::Good)), context.style(Meaning::Good)),
            Line::default(),
        ];
        let debrief = lesson.scenario().spec().debrief.get(context.language());
        lines.extend(markdown::lines(debrief, self.columns, context.theme));
        lines
    }
}

/// How long the lesson took, and with how many hints.
pub(crate) fn solved_sentence(context: &ScreenContext<'_>, lesson: &Lesson) -> String {
    let took = lesson.solved_at().map_or(SimDuration::ZERO, |at| at.since(lesson.arrived_at()));
    let time = format!("{}:{:02}", took.as_secs() / 60, took.as_secs() % 60);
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

/// One symbol for each goal, for the caption, where it is always visible.
#[must_use]
pub fn symbols(context: &ScreenContext<'_>, lesson: &Lesson) -> String {
    lesson.goals().map(|(_, _, state)| format!(" {}", symbol(context, state).0)).collect()
}

/// The title of the present goal, for the caption: a small screen has no space for the list of goals.
#[must_use]
pub fn goal<'l>(context: &ScreenContext<'_>, lesson: &'l Lesson) -> Option<&'l str> {
    let mut goals = lesson.goals().filter(|_| !lesson.is_solved());
    goals.find(|(index, ..)| *index == lesson.current()).map(|(_, goal, _)| goal.title.get(context.language()))
}

/// What the rest of the story, below the visible part, contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HiddenBelow {
    Nothing,
    Text,
    Question,
}

/// If a goal has to hold for longer than this, the instruction mentions that time can run faster.
const LONG_WAIT_SECONDS: u64 = 20;

/// The instruction in the last row: what to press.
#[must_use]
pub fn prompt(context: &ScreenContext<'_>, lesson: &Lesson, has_focus: bool, below: HiddenBelow) -> Line<'static> {
    let takes_keys = lesson.is_solved() || lesson.question().is_some() || lesson.awaits_reading();
    let text = match hold_progress(context, lesson) {
        // Keys go to the front screen, so the instruction says how to return.
        _ if (takes_keys || lesson.is_lost()) && !context.is_front => context.text("lesson-do-esc"),
        _ if takes_keys && !has_focus => context.text("lesson-do-tab"),
        Some((seconds, hold)) => {
            let is_slow = context.session().is_some_and(|session| session.pace().speed() <= 1_000);
            let is_long = is_slow && context.is_front && hold.saturating_sub(seconds) > LONG_WAIT_SECONDS;
            let id = if is_long { "lesson-do-hold-long" } else { "lesson-do-hold" };
            context.locale.with(id, &[("seconds", seconds.into()), ("hold", hold.into())])
        }
        None => context.text(next_step_text(context, lesson, below)),
    };
    text::line(format!("{} {text}", context.theme.symbol(Meaning::Selected)), context.style(Meaning::Key))
}

/// For how many seconds the present goal has held, and for how many it has to.
fn hold_progress(context: &ScreenContext<'_>, lesson: &Lesson) -> Option<(u64, u64)> {
    lesson.goals().find_map(|(index, goal, state)| match state {
        GoalState::Holding { since } if index == lesson.current() => {
            Some((context.now().since(*since).as_secs(), goal.hold?.0.as_secs()))
        }
        _ => None,
    })
}

fn next_step_text(context: &ScreenContext<'_>, lesson: &Lesson, below: HiddenBelow) -> &'static str {
    if lesson.question().is_some() {
        return if below == HiddenBelow::Question { "lesson-do-more" } else { "lesson-do-answer" };
    }
    match (lesson.is_solved(), lesson.awaits_reading()) {
        (true, _) | (_, true) if below == HiddenBelow::Text => "lesson-do-read-on",
        (true, _) => "lesson-do-home",
        (_, true) => "lesson-do-read",
        _ if lesson.is_lost() => "lesson-do-rewind",
        _ => match context.front {
            ScreenName::Editor => "lesson-do-save",
            ScreenName::Prompt => "lesson-do-type",
            _ => "lesson-do-goal",
        },
    }
}
