//! The lessons that come with podlab, played with seed 1. Several tests need the same runs.

use std::sync::Arc;

use podlab::scenario::test::check_solution;
use podlab::scenario::{Run, Scenario, Size, catalog};
use podlab::session::history::history;

use super::memo::Memo;

/// A lesson in its small size, if it has two.
pub(crate) fn small_lesson(name: &str) -> Arc<Scenario> {
    catalog::find(name).unwrap().unwrap().in_size(Size::Small).unwrap()
}

/// A lesson at the moment at which the learner arrives.
pub(crate) fn lesson_start(lesson: &str) -> Run {
    static STARTS: Memo<Run> = Memo::new();

    STARTS.get(lesson, || Run::open(small_lesson(lesson), 1).unwrap())
}

/// Plays a solution, and fails the test unless it solves the lesson. Returns a line for each entry
/// of the history, followed by the output of each command.
pub(crate) fn play_solution(lesson: &str, index: usize) -> Vec<String> {
    static PLAYED: Memo<Vec<String>> = Memo::new();

    PLAYED.get(&format!("{lesson} {index}"), || {
        let mut run = lesson_start(lesson);
        let solution = run.scenario().spec().solutions[index].clone();
        run.run_all(&solution.run).unwrap();
        if let Err(why) = check_solution(&mut run) {
            panic!("{lesson}, solution {}: {why}", solution.name);
        }

        let mut lines = Vec::new();
        for entry in history(run.cluster()).entries() {
            lines.push(format!("{} {}", entry.at.as_micros(), entry.line));
        }
        lines.extend(run.transcript().iter().map(|entry| entry.output.clone()));
        lines
    })
}
