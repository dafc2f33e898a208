//! The Timeline tab: every lane that changed in the session, and the events in words.

use podlab_engine::{SimTime, Sort};
use podlab_lab::recording::{Fact, tell};

use super::chart;
use super::history::History;
use super::scene::Scene;
use crate::outcome::lines::Line;
use crate::outcome::report::Sentence;
use crate::outcome::time_chart::TimeChart;

/// `rows` includes the row of requests. `None` until recording has started.
#[must_use]
pub fn chart(
    scene: &Scene<'_>,
    history: &History<'_>,
    columns: usize,
    rows: usize,
) -> Option<TimeChart> {
    let recording = scene.recording().filter(|_| !scene.is_secret())?;
    let mut subjects = chart::changed(scene, recording.from);
    if subjects.is_empty() {
        subjects = chart::of_selection(scene, recording.from);
    }

    // When there are too many, the latest matter most.
    subjects.retain(|subject| !chart::miscounts(scene, subject));
    subjects.stable_sort_by_key(|subject| scene.changed_at(subject));
    let skipped = subjects.len().saturating_sub(rows.saturating_sub(1));
    let ids = Vec::from_iter(subjects.iter().skip(skipped).filter_map(|it| recording.find(it)));
    let period = chart::covering(recording.from, recording.until, recording);
    Some(chart::draw(scene, history, recording, &ids, period, columns, rows))
}

/// What happened, oldest first, including what lies after the viewed instant.
#[must_use]
pub fn events(scene: &Scene<'_>) -> Vec<Line> {
    let Some(recording) = scene.recording().filter(|_| !scene.is_secret()) else {
        return Vec::new();
    };
    let zero = scene.active.session.cluster_arrived_at();
    let told = tell(recording, &mut recording.lines.iter(), &[]);
    told.iter().map(|told| Line::of(scene.context.locale, told, zero)).collect()
}

/// Why there are no events.
#[must_use]
pub fn absence(scene: &Scene<'_>) -> String {
    scene.context.text(if scene.is_secret() {
        "said-not-in-puzzle"
    } else {
        "dashboard-timeline-empty"
    })
}

/// An event, and how often it has been repeated.
#[must_use]
pub fn sentence(event: &Line) -> Sentence {
    let mut sentence = event.sentence();
    sentence.text.extend(event.repeats.iter().map(|repeats| format!(" {repeats}")));
    sentence
}

/// When the last event before the viewed instant happened. Events of one moment count as one.
#[must_use]
pub fn previous_event(scene: &Scene<'_>) -> Option<SimTime> {
    let before = scene.now().saturating_sub(MOMENT * 2);
    instants(scene).rfind(|at| *at < before).map(seen_at)
}

/// When the next event that is already recorded happened.
#[must_use]
pub fn next_event(scene: &Scene<'_>) -> Option<SimTime> {
    instants(scene).find(|at| *at > scene.now()).map(seen_at)
}

/// When the cluster shows an event.
#[must_use]
pub fn seen_at(at: SimTime) -> SimTime {
    at + MOMENT
}

/// What a process does takes this long to show in the API.
const MOMENT: podlab_engine::SimDuration = podlab_engine::SimDuration::from_millis(200);

fn instants<'a>(scene: &Scene<'a>) -> impl DoubleEndedIterator<Item = SimTime> + use<'a> {
    let lines = scene.recording().map_or(&[][..], |recording| &recording.lines);
    lines.iter().filter(|line| !matches!(line.fact, Fact::Logged { .. })).map(|line| line.at)
}
