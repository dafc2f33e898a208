//! What the teacher is told of one seat, in a terminal and on a page.

use podlab_classroom::protocol::{SeatId, SeatRow};
use podlab_classroom::standing::{Obstacle, Standing};
use podlab_classroom::teacher_client::Need;
use podlab_engine::SimDuration;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::{Scenario, board, notes};

use super::teacher::Teacher;
use crate::locale::{Locale, minutes_and_seconds};
use crate::remark::Remark;
use crate::symbols::Meaning;

pub struct Situation<'t> {
    teacher: &'t Teacher,
    pub id: SeatId,
    pub need: Need,
    pub seat: &'t SeatRow,
    /// `None` if this podlab cannot read it.
    pub lesson: Option<&'t Scenario>,
    standing: Option<&'t Standing>,
}

/// Seats with the same one are held up by the same thing.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Place {
    pub step: usize,
    obstacle: Option<Obstacle>,
}

impl<'t> Situation<'t> {
    /// Those who need help most come first.
    pub fn of_all(teacher: &'t Teacher) -> Vec<Self> {
        let client = &teacher.client;
        let all = client.ranking().into_iter().map(|(id, need)| {
            let seat = &client.seats[&id];
            let lesson = client.lessons.get(seat.lesson).map(|it| &**it);
            Self { teacher, id, need, seat, lesson, standing: client.standing_at(id) }
        });
        all.collect()
    }

    pub fn name(&self, locale: &Locale) -> String {
        match self.teacher.is_guest(self.seat) {
            true => locale.sentence("class-guest", &[("name", &self.seat.name)]),
            false => self.seat.name.clone(),
        }
    }

    pub fn state(&self, locale: &Locale) -> Remark {
        let (id, meaning) = match self.need {
            Need::HandUp => ("class-need-hand", Meaning::Bad),
            Need::Stuck | Need::Working if self.seat.is_paused => {
                ("class-need-paused", Meaning::Muted)
            }
            Need::Stuck => ("class-need-stuck", Meaning::Warning),
            Need::Working => ("class-need-working", Meaning::Text),
            Need::Away => ("class-need-away", Meaning::Muted),
            Need::Unfinished => ("class-need-unfinished", Meaning::Muted),
            Need::Finished => ("class-need-finished", Meaning::Good),
        };
        Remark { text: locale.text(id), meaning }
    }

    /// `None` at the end of a lesson, and in an assessment, whose tasks have no order.
    pub(crate) fn place(&self) -> Option<Place> {
        let spec = self.lesson?.spec();
        let step = self.standing.map_or(self.seat.steps_done, |it| it.step);
        let has_step =
            step < spec.steps.len() && spec.assessment.is_none() && !self.seat.is_finished;
        has_step.then_some(Place { step, obstacle: self.standing.map(|it| it.obstacle) })
    }

    /// The step, or in a challenge the score. A challenge that is won keeps its full score.
    pub fn progress(&self, locale: &Locale) -> String {
        let Some(lesson) = self.lesson else { return self.step() };
        let has_begun = |step: &usize| self.place().is_none_or(|place| place.step >= *step);
        let Some(step) = board::step_of(lesson).filter(has_begun) else { return self.step() };

        let count = board::challenges(lesson).count();
        let checked = self.standing.and_then(|standing| standing.survived.as_ref()).map(Vec::len);
        match (self.seat.steps_done > step).then_some(count).or(checked) {
            Some(survived) => locale
                .with("class-score", &[("survived", survived.into()), ("count", count.into())]),
            None => locale.text("class-no-check"),
        }
    }

    /// Whether the participant has answered the question of this step.
    pub(crate) fn has_answered(&self, step: usize) -> bool {
        self.place().is_none_or(|place| {
            place.step > step
                || place.step == step && place.obstacle.is_some_and(|it| it != Obstacle::Question)
        })
    }

    /// Whether the participant has nothing to answer or to solve in this step.
    pub(crate) fn is_reading(&self) -> bool {
        self.standing.is_some_and(|standing| standing.obstacle == Obstacle::Reading)
    }

    /// The trainer's notes on the step, in Markdown.
    pub fn notes(&self, locale: &Locale) -> Option<&'t str> {
        Some(locale.read(notes::of_step(self.lesson?, self.place()?.step)?))
    }

    /// Such as `2/6`. Of an exam, the tasks that are complete are counted.
    fn step(&self) -> String {
        let steps = self.lesson.map_or(0, |lesson| lesson.spec().steps.len());
        if self.teacher.client.is_progress_unknown(self.id) {
            return format!("?/{steps}");
        }

        let assessment = self.lesson.and_then(|lesson| lesson.spec().assessment);
        let is_exam = assessment.is_some_and(|it| it.kind == AssessmentKind::Exam);

        let before = self.place().map_or(self.seat.steps_done, |place| place.step);
        format!("{}/{steps}", (before + usize::from(!is_exam)).min(steps))
    }

    /// What is left of an exam, or else the time without progress.
    pub fn time(&self, locale: &Locale) -> String {
        let client = &self.teacher.client;
        let clock = |seconds| minutes_and_seconds(SimDuration::from_secs(seconds));
        match client.seconds_left_at(self.id) {
            _ if self.seat.is_finished || self.need == Need::Unfinished => String::new(),
            Some(seconds) => locale.with("exam-time-left", &[("time", clock(seconds).into())]),
            None if self.need == Need::Away => String::new(),
            None => clock(client.seconds_without_progress(self.seat)),
        }
    }

    /// The names of the wrong answers that the lesson has caught.
    pub fn mistakes(&self) -> String {
        let wrong = self.seat.mistakes.iter().filter_map(|it| self.lesson?.spec().wrong.get(*it));
        Vec::from_iter(wrong.map(|it| it.name.as_str())).join(" ")
    }

    /// Empty before the first.
    pub fn command(&self) -> &'t str {
        self.standing.map_or("", |it| &it.command)
    }

    /// The title of the step's goal.
    pub(crate) fn task(&self, locale: &Locale) -> Option<String> {
        let goal = self.lesson?.spec().steps[self.place()?.step].goal.as_ref()?;
        Some(locale.read(&goal.title).replace('`', ""))
    }

    /// What keeps the seat in its step. Backticks mark code.
    pub fn reason(&self, locale: &Locale) -> Option<String> {
        let Place { step, obstacle } = self.place()?;
        Some(match obstacle? {
            Obstacle::Part(index) => {
                let part = self.lesson?.goal_parts(step).get(index)?;
                locale.read(&part.unmet).trim().replace('\n', " ")
            }
            Obstacle::Conditions { holding, total } => locale
                .with("goal-conditions", &[("holding", holding.into()), ("total", total.into())]),
            Obstacle::Lost => locale.text("class-reason-lost"),
            Obstacle::Question => locale.text("class-reason-question"),
            Obstacle::Goal => locale.text("class-reason-goal"),
            Obstacle::Hold => locale.text("class-reason-hold"),
            Obstacle::Reading if is_stepless(self.lesson?) => locale.text("class-reason-watching"),
            Obstacle::Reading => locale.text("class-reason-reading"),
        })
    }
}
