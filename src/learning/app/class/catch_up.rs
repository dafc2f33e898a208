//! The steps to which a teacher can bring those who are behind.

use std::sync::Arc;

use podlab_classroom::failures::Intervention;
use podlab_engine::{SimDuration, Sort};
use podlab_scenario::catch_up::CatchUp;
use podlab_session::Session;
use podlab_session::catch_up::catch_up;

use super::teacher::Teacher;
use crate::action::ClassCommand;
use crate::catch_up::{NoWay, way_to};
use crate::locale::Locale;

/// Every class is played with it.
const SEED: u64 = 1;
/// The time that a step's Pods get to become ready.
const START_TIME: SimDuration = SimDuration::from_secs(20);

pub struct Destination {
    pub label: String,
    /// What the teacher is asked first.
    pub question: String,
    pub command: ClassCommand,
    /// Whether half of the class has come so far.
    pub is_reached_by_class: bool,
}

/// The steps that are ahead of any of the seats that orders go to.
pub fn destinations(teacher: &Teacher, locale: &Locale) -> Vec<Destination> {
    let lesson = teacher.first_target().map_or(teacher.client.class.lesson, |seat| seat.lesson);
    let scenario = teacher.client.lessons.get(lesson).filter(|it| CatchUp::is_possible_in(it));
    let Some(scenario) = scenario else { return Vec::new() };

    let median = median_step(teacher, lesson);
    let targets = teacher.target_rows();
    let steps = scenario.spec().steps.iter().enumerate().filter_map(|(step, written)| {
        let behind =
            targets.iter().filter(|seat| seat.lesson == lesson && seat.steps_done < step).count();
        let title = match &written.goal {
            Some(goal) => locale.read(&goal.title).replace('`', ""),
            None => locale.text("task-reading"),
        };
        let values = [("step", (step + 1).into()), ("count", behind.into())];
        (behind > 0).then(|| Destination {
            label: format!("{}. {title}", step + 1),
            question: locale.with("class-catch-up-question", &values),
            command: ClassCommand::BringTo { lesson, step },
            is_reached_by_class: median.is_some_and(|median| step <= median),
        })
    });
    steps.collect()
}

/// The number of steps that half of the seats in this lesson have done.
fn median_step(teacher: &Teacher, lesson: usize) -> Option<usize> {
    let seats = teacher.client.seats.values().filter(|seat| seat.lesson == lesson);
    let mut positions = Vec::from_iter(seats.map(|seat| seat.steps_done));
    positions.stable_sort();
    positions.get(positions.len() / 2).copied()
}

/// The step where the class is, from 0. `None` if that is the first, or cannot be skipped to.
pub fn step_of_class(teacher: &Teacher, lesson: usize) -> Option<usize> {
    let scenario = teacher.client.lessons.get(lesson).filter(|it| CatchUp::is_possible_in(it))?;
    let last = scenario.spec().steps.len().checked_sub(1)?;
    Some(median_step(teacher, lesson)?.min(last)).filter(|step| *step > 0)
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
