//! The steps to which a teacher can bring those who are behind.

use podlab_scenario::format::Step;
use podlab_scenario::narration::in_one_paragraph;
use std::sync::Arc;

use podlab_classroom::failures::Intervention;
use podlab_engine::SimDuration;
use podlab_scenario::catch_up::CatchUp;
use podlab_session::Session;
use podlab_session::catch_up::catch_up;

use super::{NoWay, way_to};
use crate::class::situation::Situation;
use crate::class::teacher::Teacher;
use crate::command::class::ClassCommand;
use crate::locale::Locale;

/// Every class is played with it.
pub(crate) const SEED: u64 = 1;
/// The time that a step's Pods get to become ready.
const START_TIME: SimDuration = SimDuration::from_secs(20);

pub struct Destination {
    pub label: String,
    /// What the teacher is asked first.
    pub question: String,
    pub command: ClassCommand,
    /// Whether half of the class has come so far.
    pub is_reached_by_class: bool,
    /// Whether nobody skips a question or a goal on the way.
    pub is_harmless: bool,
}

/// The steps that are ahead of any of the seats that orders go to.
pub fn destinations(teacher: &Teacher, locale: &Locale) -> Vec<Destination> {
    let lesson = teacher.client.lessons.get(teacher.present_lesson());
    let count = lesson.map_or(0, |lesson| lesson.spec().steps.len());
    (0..count).filter_map(|step| destination(teacher, step, locale)).collect()
}

/// The step after that of the class. In a timeline, that may be its end.
pub fn next_step(teacher: &Teacher, locale: &Locale) -> Option<Destination> {
    destination(teacher, teacher.median_step(teacher.present_lesson())? + 1, locale)
}

/// `None` if nobody is behind it.
fn destination(teacher: &Teacher, step: usize, locale: &Locale) -> Option<Destination> {
    let lesson = teacher.present_lesson();
    let scenario = teacher.client.lessons.get(lesson).filter(|it| CatchUp::is_possible_in(it))?;
    let spec = scenario.spec();
    let title = match spec.steps.get(step) {
        Some(Step { goal: Some(goal), .. }) => locale.read(&goal.title).replace('`', ""),
        Some(written) if spec.is_narrated() => {
            in_one_paragraph(locale.read(&written.say)).replace('`', "")
        }
        Some(_) => locale.text("task-reading"),
        None if spec.is_narrated() && step == spec.steps.len() => locale.text("playback-end"),
        None => return None,
    };

    let targets = teacher.targets();
    let mut behind = Situation::of_all(teacher);
    behind.retain(|own| {
        let is_target = targets.as_ref().is_none_or(|seats| seats.contains(&own.id));
        is_target && own.seat.lesson == lesson && teacher.step_at(own.id) < step
    });
    let only_reads = |own: &Situation<'_>| teacher.step_at(own.id) + 1 == step && own.is_reading();

    let values = [("step", (step + 1).into()), ("count", behind.len().into())];
    let question =
        if spec.is_narrated() { "class-go-on-question" } else { "class-catch-up-question" };
    (!behind.is_empty()).then(|| Destination {
        label: format!("{}. {title}", step + 1),
        question: locale.with(question, &values),
        command: ClassCommand::BringTo { lesson, step },
        is_reached_by_class: teacher.median_step(lesson).is_some_and(|median| step <= median),
        is_harmless: spec.is_narrated() && behind.iter().all(only_reads),
    })
}

/// The step where the class is, from 0. `None` if that is the first, or cannot be skipped to.
pub fn step_of_class(teacher: &Teacher, lesson: usize) -> Option<usize> {
    let scenario = teacher.client.lessons.get(lesson).filter(|it| CatchUp::is_possible_in(it))?;
    let last = scenario.spec().steps.len().checked_sub(1)?;
    Some(teacher.median_step(lesson)?.min(last)).filter(|step| *step > 0)
}

/// The way to a step of one of the class's lessons.
pub fn way_in_class(teacher: &Teacher, lesson: usize, step: usize) -> Result<CatchUp, NoWay> {
    way_to(teacher.client.lessons.get(lesson).ok_or(NoWay::Unsolved)?, step, SEED)
}

/// The lesson as its solution leaves it at the step where the class is. `None` if it cannot be
/// played so far.
pub fn session_of_class(teacher: &Teacher, lesson: usize) -> Option<Session> {
    let mut session = Session::open(Arc::clone(teacher.client.lessons.get(lesson)?), SEED).ok()?;
    if let Some(step) = step_of_class(teacher, lesson) {
        catch_up(&mut session, &way_in_class(teacher, lesson, step).ok()?);
    }
    session.run_for(START_TIME);
    Some(session)
}

/// Sends the way to a step to the seats that orders go to.
pub fn bring_to(teacher: &mut Teacher, lesson: usize, step: usize) -> Result<(), NoWay> {
    let way = way_in_class(teacher, lesson, step)?;
    let seats = teacher.targets();
    teacher.client.intervene(seats, Intervention::CatchUp { lesson, way });
    Ok(())
}
