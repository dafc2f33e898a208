//! What a person reached in an attempt, found by playing it again.

mod actions;
mod csv;
mod teachers_part;

use podlab_engine::SimDuration;
use podlab_scenario::class_exam::lacks_answers;
use podlab_scenario::experiment::{is_only_read, is_stepless, is_watched};
use podlab_scenario::teaching::{self};
use podlab_scenario::{GoalState, Language, Lesson, Miss, SolutionState, waiver};
use serde::{Deserialize, Serialize};

pub use self::csv::{csv_text, to_csv};
use super::attempt::{Attempt, ClassRecord, RecordedResult, scenario_hash};
use super::session::{Session, SessionError};
use super::teacher::TeachersShare;
use actions::Actions;
use teachers_part::TeachersPart;

const ANSWERS_WITHHELD: &str = "it cannot be scored: it was exported from a class before the \
    exam's answers were released, so it has no goals. The class's results have its points, and \
    `--lessons FILE` scores it by the teacher's file";

/// `docs/reference/outputs.md` describes the fields.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Grade {
    pub person: String,
    pub file: String,
    pub lesson: String,
    pub sha256: String,
    pub seed: u64,
    pub solved: bool,
    pub finished: bool,
    pub points: u32,
    pub points_max: u32,
    pub seconds: u64,
    pub goals: Vec<GoalGrade>,
    pub diverged_after_seconds: Option<u64>,
    /// What a teacher has to know before trusting the grade, and what a goal that was tried lacks.
    pub notes: Vec<String>,
    /// Why there is no grade.
    pub error: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub details: Option<Details>,
}

/// What a report on several people needs beyond their points.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[non_exhaustive]
pub struct Details {
    pub title: String,
    /// Of an assessment, in percent.
    pub pass_mark: Option<u32>,
    pub questions: Vec<QuestionGrade>,
    /// The steps, from 1, whose goal the teacher has reached. They earn no points.
    pub teachers_steps: Vec<usize>,
    /// The names of the wrong answers that the teacher has caused.
    pub teachers_wrong_answers: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<RecordedResult>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    concepts: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct QuestionGrade {
    /// From 1.
    pub step: usize,
    pub ask: String,
    /// The learner's option and the right one, from 0.
    pub chosen: Option<usize>,
    pub right: usize,
}

impl QuestionGrade {
    #[must_use]
    pub fn is_right(&self) -> bool {
        self.chosen == Some(self.right)
    }
}

/// A goal, together with the steps without one that lead to it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct GoalGrade {
    /// From 1.
    pub step: usize,
    /// The goal's title.
    pub title: String,
    /// Whether the goal was reached.
    pub result: GoalResult,
    /// When it was reached, in simulated seconds since the start.
    pub reached_seconds: Option<u64>,
    /// How many hints the learner read.
    pub hints: usize,
    /// How many questions these steps ask.
    pub questions: usize,
    /// How many of them the learner answered correctly.
    pub questions_right: usize,
    /// The names of the wrong answers that were detected.
    pub wrong_answers: Vec<String>,
    /// The commands that the learner ran in these steps.
    pub commands: Vec<String>,
}

/// Whether a goal was reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum GoalResult {
    /// The replay reached it.
    Reached,
    /// The replay did not reach it.
    NotReached,
    /// Not reached in a replay that has left the recorded history.
    Unknown,
}

impl GoalResult {
    /// As in JSON: `reached`, `not-reached` or `unknown`.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Reached => "reached",
            Self::NotReached => "not-reached",
            Self::Unknown => "unknown",
        }
    }
}

impl Grade {
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn of(attempt: Attempt, language: Language) -> Result<Self, SessionError> {
        let header = attempt.header.clone();
        let class = header.class.unwrap_or_default();
        if lacks_answers(&attempt.scenario) {
            let lesson = attempt.scenario.name().to_owned();
            let error = Some(ANSWERS_WITHHELD.to_owned());
            return Ok(Self { person: class.person, lesson, error, ..Self::default() });
        }

        let mut replay = attempt.replay()?.without_checkpoints();
        while replay.advance() {}
        replay.catch_up();

        let session = replay.session();
        let diverged = replay.diverged_after();
        let lesson = session.lesson();
        let seconds = diverged.map(SimDuration::as_secs);
        // After a divergence, a goal that is missed may have been reached in the original run.
        let unreached =
            if diverged.is_some() { GoalResult::Unknown } else { GoalResult::NotReached };
        let share = replay.teachers_share();
        let questions = question_grades(lesson, &class, &share, language);
        let mut goals = goal_grades(lesson, unreached, language);
        add_hints_and_questions(&mut goals, lesson, &class, &share, &questions);

        let actions = Actions::of(session);
        let teachers_wrong_answers = actions.book(&mut goals);
        let forfeited = forfeit_seen_solutions(&mut goals, lesson, &class);
        let teachers = TeachersPart::take_out(&mut goals, lesson, &actions, &share, &questions);

        let divergence = seconds.map(|seconds| {
            format!(
                "after {seconds}s the replay differs from what podlab {} recorded; goals that it does not reach are unknown",
                header.podlab
            )
        });
        let shortfalls = if diverged.is_none() { shortfalls(lesson, language) } else { Vec::new() };

        let score = lesson.score();
        // The record says nothing about the goals of another text of the lesson.
        let sha256 = scenario_hash(&session.scenario().text);
        let recorded =
            replay.unverified_result().filter(|_| sha256 == scenario_hash(&header.scenario));
        let recorded = recorded.map(|recorded| RecordedResult {
            points: recorded.points.saturating_sub(teachers.points),
            ..recorded
        });

        let notes = [
            Vec::from_iter(divergence),
            Vec::from_iter(recorded.as_ref().map(|it| recorded_note(it, score.points_max))),
            replay
                .renamed_pods()
                .map(|(then, now)| format!("the Pod {then} was taken to be {now}"))
                .collect(),
            limit_notes(session),
            teachers.notes,
            waiver_notes(lesson),
            skip_notes(lesson, &class),
            shortfalls,
        ];
        let is_only_shown = is_only_read(session.scenario()) || is_stepless(session.scenario());
        let is_watched = is_watched(lesson, session.elapsed());
        Ok(Self {
            person: class.person,
            lesson: session.scenario().name().to_owned(),
            sha256,
            seed: header.seed,
            // Without goals, only what was read or watched to its end is solved.
            solved: (!goals.is_empty() || is_watched || is_only_shown && lesson.is_finished())
                && goals.iter().all(|goal| goal.result == GoalResult::Reached),
            finished: is_watched || lesson.is_finished(),
            points: score.points.saturating_sub(teachers.points + forfeited),
            points_max: score.points_max,
            seconds: session.elapsed().as_secs(),
            goals,
            diverged_after_seconds: seconds,
            notes: notes.concat(),
            details: Some(Details {
                title: session.scenario().spec().title.get(language).to_owned(),
                pass_mark: lesson.assessment().map(|assessment| assessment.pass_mark),
                questions,
                teachers_steps: teachers.steps,
                teachers_wrong_answers,
                recorded,
                concepts: session.scenario().spec().concepts().to_vec(),
            }),
            ..Self::default()
        })
    }

    /// The error, or the notes.
    #[must_use]
    pub fn remarks(&self) -> String {
        self.error.clone().unwrap_or_else(|| self.notes.join("; "))
    }

    /// The concepts that the lesson of a grade is about.
    #[must_use]
    pub fn concepts(&self) -> &[String] {
        self.details.as_ref().map_or(&[], |details| &details.concepts)
    }

    /// What the attempt has recorded, if that is more than the grade. Nothing has verified it.
    #[must_use]
    pub fn recorded_result(&self) -> Option<&RecordedResult> {
        self.details.as_ref()?.recorded.as_ref()
    }
}

fn recorded_note(recorded: &RecordedResult, points_max: u32) -> String {
    let goals = recorded.goals.iter().map(|goal| match goal.reached_seconds {
        Some(seconds) => format!("step {} reached after {seconds}s", goal.step),
        None => format!("step {} in part", goal.step),
    });
    let goals = goals.collect::<Vec<_>>().join(", ");
    format!("recorded, not verified: {} of {points_max} points, with {goals}", recorded.points)
}

fn limit_notes(session: &Session) -> Vec<String> {
    let lesson = session.lesson();
    let own = session.cluster.exceeded_limits().iter().map(|exceeded| (exceeded.at, exceeded));
    let on_hosts = lesson.hosts().flat_map(|(_, host)| {
        host.cluster().exceeded_limits().iter().map(|it| (host.exam_time(it.at), it))
    });

    let notes = own.chain(on_hosts).map(|(at, exceeded)| {
        format!("after {}s: {exceeded}", at.since(lesson.arrived_at()).as_secs())
    });
    notes.collect()
}

fn skip_notes(lesson: &Lesson, class: &ClassRecord) -> Vec<String> {
    let mut notes = Vec::new();
    for step in 0..lesson.steps().len() {
        if has_seen_solution(lesson, class, step) {
            notes.push(format!("step {}: the solution was shown, so it is not counted", step + 1));
        // In a story of pages, it is the learner who skips.
        } else if lesson.is_skipped(step) && lesson.scenario().pages().is_none() {
            notes.push(format!("step {}: skipped to catch up, and not counted", step + 1));
        }
    }
    notes
}

/// The class's server hands a solution out like a hint after the last, and remembers it after a rewind.
fn has_seen_solution(lesson: &Lesson, class: &ClassRecord, step: usize) -> bool {
    let hints = lesson.scenario().spec().steps[step].hints.len();
    lesson.steps()[step].solution != SolutionState::Hidden
        || lesson.is_timed() && class.hints.get(&step).is_some_and(|count| *count > hints)
}

/// Returns the points of the goals that were reached after their solutions had been seen.
fn forfeit_seen_solutions(goals: &mut [GoalGrade], lesson: &Lesson, class: &ClassRecord) -> u32 {
    let mut points = 0;
    for goal in goals.iter_mut().filter(|goal| goal.result == GoalResult::Reached) {
        if has_seen_solution(lesson, class, goal.step - 1) {
            (goal.result, goal.reached_seconds) = (GoalResult::NotReached, None);
            points += lesson.points_earned(goal.step - 1);
        }
    }
    points
}

fn waiver_notes(lesson: &Lesson) -> Vec<String> {
    let notes = waiver::saved_steps(lesson).map(|step| {
        format!("step {}: interrupted or late after a fault of the teacher, and excused", step + 1)
    });
    notes.collect()
}

/// What the goals that are not reached lack, in the words of their author.
fn shortfalls(lesson: &Lesson, language: Language) -> Vec<String> {
    let mut notes = Vec::new();
    for (index, _, state) in lesson.goals() {
        let parts = podlab_scenario::missed_parts(lesson, index);
        let texts = match state {
            GoalState::Missed { why: Miss::Interrupted, .. } => {
                Vec::from_iter(lesson.scenario().broken_text(index))
            }
            _ if !lesson.has_tried(index) => continue,
            _ if lesson.is_skipped(index) && lesson.scenario().pages().is_none() => continue,
            _ if parts.is_empty() => Vec::from_iter(lesson.unmet_text(index)),
            _ => parts.iter().map(|part| part.unmet).collect(),
        };
        for text in texts {
            notes.push(format!("step {}: {}", index + 1, text.get(language).trim()));
        }
    }
    notes
}

fn goal_grades(lesson: &Lesson, unreached: GoalResult, language: Language) -> Vec<GoalGrade> {
    let mut goals = Vec::new();
    for (index, title, state) in lesson.tasks() {
        let reached_at = if let GoalState::Reached { at } = state { Some(*at) } else { None };
        goals.push(GoalGrade {
            step: index + 1,
            title: title.get(language).to_owned(),
            result: if reached_at.is_some() { GoalResult::Reached } else { unreached },
            reached_seconds: reached_at.map(|at| at.since(lesson.arrived_at()).as_secs()),
            hints: 0,
            questions: 0,
            questions_right: 0,
            wrong_answers: Vec::new(),
            commands: Vec::new(),
        });
    }
    goals
}

/// A rewind removes answers from the inputs; the class's server remembers the first.
fn question_grades(
    lesson: &Lesson,
    class: &ClassRecord,
    share: &TeachersShare,
    language: Language,
) -> Vec<QuestionGrade> {
    let mut questions = Vec::new();
    for (index, step) in lesson.scenario().spec().steps.iter().enumerate() {
        let Some(question) = &step.predict else { continue };
        let replayed = lesson.steps()[index].answer.map(|answer| answer.option);
        let own = replayed.filter(|option| share.answers.get(&index) != Some(option));

        questions.push(QuestionGrade {
            step: index + 1,
            ask: question.ask.get(language).to_owned(),
            // A question that was skipped has a choice beyond its options.
            chosen: class
                .answers
                .get(&index)
                .copied()
                .or(own)
                .filter(|option| *option < question.options.len()),
            right: question.answer,
        });
    }
    questions
}

fn add_hints_and_questions(
    goals: &mut [GoalGrade],
    lesson: &Lesson,
    class: &ClassRecord,
    share: &TeachersShare,
    questions: &[QuestionGrade],
) {
    for (index, step) in lesson.scenario().spec().steps.iter().enumerate() {
        let Some(goal) = goal_of_step(goals, index) else { return };
        // A rewind removes hints from the inputs; the class's server remembers them.
        let handed_out = class.hints.get(&index).copied().unwrap_or(0).min(step.hints.len());
        let teachers = share.hints.get(&index).copied().unwrap_or(0);
        let state = &lesson.steps()[index];
        goal.hints += (teaching::help_taken(state) - teachers).max(handed_out);
    }

    for question in questions {
        let Some(goal) = goal_of_step(goals, question.step - 1) else { return };
        goal.questions += 1;
        goal.questions_right += usize::from(question.is_right());
    }
}

/// Steps after the last goal count for that one.
fn goal_of_step(goals: &mut [GoalGrade], index: usize) -> Option<&mut GoalGrade> {
    // `step` counts from 1, so this finds the first goal at or after the index.
    let position =
        goals.partition_point(|goal| goal.step <= index).min(goals.len().checked_sub(1)?);
    Some(&mut goals[position])
}
