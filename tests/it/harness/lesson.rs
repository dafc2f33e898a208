//! The lessons that come with podlab, played with seed 1. Several tests need the same runs.

use std::sync::Arc;

use podlab_app::why::Intended;
use podlab_explain::diagnosis::{diagnose, unwell};
use podlab_scenario::test::check_solution;
use podlab_scenario::{Run, Scenario, Size, catalog};
use podlab_session::history::history;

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

/// Plays a solution, and fails the test unless it solves the lesson and *why* is content. Returns a
/// line for each entry of the history, followed by the output of each command.
pub(crate) fn play_solution(lesson: &str, index: usize) -> Vec<String> {
    static PLAYED: Memo<Vec<String>> = Memo::new();

    PLAYED.get(&format!("{lesson} {index}"), || {
        let mut run = lesson_start(lesson);
        let solution = run.scenario().spec().solutions[index].clone();
        run.run_all(&solution.run).unwrap();
        if let Err(why) = check_solution(&mut run) {
            panic!("{lesson}, solution {}: {why}", solution.name);
        }
        if index == 0 {
            assert_why_is_content(&run);
        }

        let mut lines = Vec::new();
        for entry in history(run.cluster()).entries() {
            lines.push(format!("{} {}", entry.at.as_micros(), entry.line));
        }
        lines.extend(run.transcript().iter().map(|entry| entry.output.clone()));
        lines
    })
}

/// It reports no problem, and the lesson `leaves` nothing that is not really so.
fn assert_why_is_content(run: &Run) {
    let lesson = run.scenario();
    let survey = Intended::of(lesson, run.lesson().solved_at()).survey(run.cluster());
    assert_eq!(survey.problems, [], "*why* finds a problem in the solved {}", lesson.name());

    let found = unwell(run.cluster(), usize::MAX);
    let causes: Vec<_> =
        found.iter().map(|it| diagnose(run.cluster(), it).cause().finding.id).collect();
    for reason in &lesson.spec().leaves {
        assert!(causes.contains(&&**reason), "{} does not leave {reason}", lesson.name());
    }
}
