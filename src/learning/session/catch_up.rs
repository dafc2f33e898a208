//! Takes a session to a later step of its lesson.

use podlab_engine::SimDuration;
use podlab_scenario::catch_up::CatchUp;
use podlab_scenario::schedule::Schedule;
use podlab_scenario::setback::{Harm, Setback};
use podlab_scenario::step_scripts::is_busy;
use podlab_scenario::{Lesson, LessonAction};

use super::session::Session;

/// Where a timeline waits at the step just before, only ends that wait, so that the learner sees
/// what happens. Returns whether it has.
pub fn release_step(session: &mut Session, way: &CatchUp) -> bool {
    let lesson = session.present_lesson();
    let is_next = lesson.is_waiting() && lesson.shown() + 1 == way.step();
    if is_next {
        session.look_at_present();
        session.perform(LessonAction::Continue);
        session.pace_mut().resume();
    }
    is_next
}

/// Returns `false`, and does nothing, if the learner has come so far already.
pub fn catch_up(session: &mut Session, way: &CatchUp) -> bool {
    let lesson = session.present_lesson();
    // The present step of a timeline may still be minutes away.
    let is_there = lesson.current() == way.step() && lesson.next_announcement().is_none();
    if is_there || lesson.current() > way.step() {
        return false;
    }

    // A solution is written for the cluster with which its step begins, and not for what somebody
    // who is stuck has made of it. A goal may have been lost even earlier.
    let lost = Setback::of(lesson).filter(|setback| setback.harm == Harm::GoalLost);
    let mut beginnings = lesson.steps().iter().filter_map(|step| step.began_at);
    let began_at = beginnings.rfind(|at| lost.as_ref().is_none_or(|lost| *at < lost.at));
    // In a timeline, only a goal leaves the cluster to the learner.
    if !lesson.is_timed() || lesson.awaited_goal().is_some() {
        session.rewind(began_at.unwrap_or(session.arrived_at()));
    }

    session.copy_files_to_workstation();
    session.journal_and_apply(way.to_input());
    let timeline = Schedule::of(&session.lesson).cues().last().map(|cue| cue.at);
    let end = session.present() + way.time_max() + timeline.unwrap_or_default();
    let is_under_way = |lesson: &Lesson| is_busy(lesson) || lesson.next_announcement().is_some();
    while is_under_way(&session.lesson) && session.present() < end {
        session.advance(session.present() + SimDuration::from_millis(100));
    }
    true
}
