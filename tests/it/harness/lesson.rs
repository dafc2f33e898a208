//! The lessons that come with podlab, played with seed 1. Several tests need the same runs.

use std::sync::Arc;

use podlab::scenario::test::check_solution;
use podlab::scenario::{Run, Scenario, Size, catalog};
use podlab::session::history::history;
use podlab_explain::diagnosis::unwell;

use super::memo::Memo;

/// What is still wrong when a lesson is solved, because its story wants it so.
const LEFT_BROKEN: [(&str, &[&str]); 8] = [
    (
        "a machine has no power",
        &["disk-elsewhere", "eggs", "pdu-gone", "which-volume", "will-not-die"],
    ),
    ("a switch or the API server is off", &["message-trace", "rack-117"]),
    ("a policy keeps a client out", &["lock-the-network", "two-teams"]),
    ("a node is cordoned, or a database is scaled to zero", &["drain", "health-check"]),
    ("Pods of low priority have no room", &["who-dies-first"]),
    ("a CronJob skips a run", &["jobs"]),
    ("nothing gives a LoadBalancer an address", &["ten-thousand-services"]),
    ("requests were lost until a moment ago", &["everything-unknown"]),
];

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
        if index == 0 && !LEFT_BROKEN.iter().any(|(_, lessons)| lessons.contains(&lesson)) {
            assert_eq!(
                unwell(run.cluster(), 3),
                [],
                "*why* finds a problem in the solved {lesson}"
            );
        }

        let mut lines = Vec::new();
        for entry in history(run.cluster()).entries() {
            lines.push(format!("{} {}", entry.at.as_micros(), entry.line));
        }
        lines.extend(run.transcript().iter().map(|entry| entry.output.clone()));
        lines
    })
}
