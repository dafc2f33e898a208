//! The chart below the headline: the lanes that the headline is about, and the requests.

use podlab_engine::{SimDuration, SimTime, Sort, SortedSet};
use podlab_lab::recording::{LaneId, Period, Recording, State, Subject};
use podlab_model::{Kind, ObjectKey};

use super::episode::Episode;
use super::masters;
use super::report::Report;
use super::scene::{Role, Scene};
use crate::lab::time_chart::{Frame, Label, LiveFrame, LiveLane, Mark, TimeChart};

/// The lengths of the time axis, in seconds. It takes the first that is long enough.
const LENGTHS: [u64; 9] = [20, 40, 60, 120, 240, 420, 900, 1_800, 3_600];
/// Before the first action, the chart shows this much of the past.
const IDLE_LENGTH: SimDuration = SimDuration::from_secs(40);
/// The chart stops this long after the last change, so that the evidence stays.
const QUIET_TIME: SimDuration = SimDuration::from_secs(5);
/// The chart reaches ahead to an entry of the timeline that is due within this time.
const LOOK_AHEAD: SimDuration = SimDuration::from_secs(120);

/// `rows` includes the row of requests. `None` until recording has started.
#[must_use]
pub fn of(scene: &Scene<'_>, report: &Report, columns: usize, rows: usize) -> Option<TimeChart> {
    let recording = scene.recording()?;
    let mut seen = SortedSet::new();
    let ids = report.headline.subjects.iter().filter_map(|subject| recording.find(subject));
    let ids = Vec::from_iter(ids.filter(|id| seen.insert(*id)).take(rows.saturating_sub(1)));

    let period = period(scene, report, recording, &ids);
    let counted_from = Episode::of(scene).map_or(period.from, |episode| episode.from);
    Some(draw(scene, recording, &ids, period, counted_from, columns))
}

pub(super) fn draw(
    scene: &Scene<'_>,
    recording: &Recording,
    ids: &[LaneId],
    period: Period,
    counted_from: SimTime,
    columns: usize,
) -> TimeChart {
    let lanes = Vec::from_iter(ids.iter().map(|id| live_lane(scene, recording, *id)));
    let marks = marks(scene, period);
    let zero = scene.active.session.cluster_arrived_at();
    let frame = LiveFrame {
        frame: Frame { period, zero, marks: &marks, columns },
        lanes: &lanes,
        counted_from,
        now: scene.now(),
    };
    TimeChart::live(scene.context.locale, recording, &frame)
}

fn live_lane(scene: &Scene<'_>, recording: &Recording, id: LaneId) -> LiveLane {
    let pod = match &recording[id].subject {
        Subject::Pod(key) => Some(key),
        _ => None,
    };
    LiveLane {
        id,
        name: pod
            .zip(recording.workload_of(id))
            .map(|(pod, workload)| scene.pod_name(pod, workload)),
        grace_ends_at: pod.and_then(|key| Some(scene.pod(key)?.grace.as_ref()?.until)),
    }
}

fn period(scene: &Scene<'_>, report: &Report, recording: &Recording, ids: &[LaneId]) -> Period {
    let now = scene.now();
    let next_entry = coming_entries(scene).next().filter(|at| at.since(now) <= LOOK_AHEAD);
    let Some(episode) = Episode::of(scene) else {
        let from = now.saturating_sub(IDLE_LENGTH).max(recording.from);
        let to = next_entry.map_or(now, |at| at + QUIET_TIME).max(from + IDLE_LENGTH);
        return Period { from, to };
    };

    let clients = recording.clients.iter().map(|client| client.lane);
    let changes =
        ids.iter().copied().chain(clients).map(|id| scene.changed_at(&recording[id].subject));
    let last_change = changes.fold(episode.acted_at, SimTime::max);
    let mut end = if report.is_open { now } else { now.min(last_change + QUIET_TIME) };

    let deadlines = ids.iter().filter_map(|id| live_lane(scene, recording, *id).grace_ends_at);
    end = deadlines
        .filter(|at| at.since(now) <= LOOK_AHEAD)
        .chain(next_entry)
        .fold(end, SimTime::max);
    covering(episode.from, end, recording)
}

/// A period of a round length that has both instants, and a margin before the first.
pub(super) fn covering(from: SimTime, end: SimTime, recording: &Recording) -> Period {
    let needed = end.since(from).as_secs() + 1;
    let length = LENGTHS.into_iter().find(|length| length * 7 / 8 >= needed);
    let length = SimDuration::from_secs(length.unwrap_or(needed.next_multiple_of(3_600) * 8 / 7));
    let from = from.saturating_sub(length / 8).max(recording.from);
    Period { from, to: from + length }
}

/// When the entries of the timeline that have not begun are due.
fn coming_entries(scene: &Scene<'_>) -> impl Iterator<Item = SimTime> {
    let (timeline, now) = (scene.active.view.lab.timeline(), scene.now());
    let due =
        timeline.into_iter().flat_map(|it| it.items.iter().map(|item| it.started_at + item.cue.at));
    due.filter(move |at| *at > now)
}

/// The user's steps, and the entries of the timeline, including those still to come.
fn marks(scene: &Scene<'_>, period: Period) -> Vec<Mark> {
    let symbols = scene.context.symbols;
    let (done, coming) = (symbols.pick("▼", "v"), symbols.pick("▽", "?"));

    let mut marks = Vec::new();
    for step in scene.steps() {
        let label = match step.failure() {
            Some(name) => name.to_owned(),
            None if step.is_repair() => scene.context.text("dashboard-mark-repair"),
            None => String::new(),
        };
        marks.push(Mark { at: step.at, text: format!("{done}{label}") });
    }
    if let Some(timeline) = scene.active.view.lab.timeline() {
        for item in timeline.items.iter().filter(|item| !item.only_looks()) {
            let at = timeline.started_at + item.cue.at;
            let name = crate::lab::results::Summary::of(scene.context.locale, item).name;
            marks.push(Mark {
                at,
                text: format!("{}{name}", if at <= scene.now() { done } else { coming }),
            });
        }
    }

    marks.retain(|mark| period.contains(mark.at));
    marks.stable_sort_by_key(|mark| mark.at);
    marks
}

/// The text of a mark without the arrow that it starts with.
#[must_use]
pub fn mark_name(mark: &Label) -> &str {
    let mut signs = mark.text.chars();
    signs.next();
    signs.as_str()
}

/// The Services that select a workload.
pub(super) fn services_of(
    scene: &Scene<'_>,
    workload: &ObjectKey,
) -> impl Iterator<Item = Subject> {
    let services =
        scene.picture.services().filter(move |it| it.picked.iter().any(|id| id.0 == *workload));
    services.map(|service| Subject::Service(service.id.0.clone()))
}

/// The Pods of a workload that changed since an instant, its Services, and its other Pods.
pub(super) fn of_workload(scene: &Scene<'_>, workload: &ObjectKey, since: SimTime) -> Vec<Subject> {
    let Some(recording) = scene.recording() else { return Vec::new() };
    let group = recording.find(&Subject::Workload(workload.clone()));
    let pods = recording
        .lanes()
        .filter(|(_, lane)| Some(lane.group) == group && matches!(lane.subject, Subject::Pod(_)));

    let period = scene.period_since(since);
    let (mut changed, mut unchanged) = (Vec::new(), Vec::new());
    for (_, lane) in pods {
        if lane.stretches(period).nth(1).is_some() {
            changed.push(lane.subject.clone());
        } else if *lane.state_before(period.to) != State::Absent {
            unchanged.push(lane.subject.clone());
        }
    }

    // The endpoints show when a Pod leaves its Service, which matters more than a second Pod.
    let later = changed.split_off(changed.len().min(1));
    changed.into_iter().chain(services_of(scene, workload)).chain(later).chain(unchanged).collect()
}

/// The Pods that were on a node at some time since an instant.
pub(super) fn pods_on(scene: &Scene<'_>, node: &str, since: SimTime) -> Vec<Subject> {
    let period = scene.period_since(since);
    let is_there = |state: &State| state.pod().is_some_and(|pod| pod.node.as_deref() == Some(node));
    let lanes = scene.recording().into_iter().flat_map(Recording::lanes).map(|(_, lane)| lane);
    let mut pods = Vec::from_iter(
        lanes
            .filter(|lane| lane.stretches(period).any(|it| is_there(it.state)))
            .map(|lane| lane.subject.clone()),
    );

    // With a PVC selected, the Pod that uses it comes first.
    let user = scene.selected.as_ref().and_then(|key| scene.workload(key));
    pods.stable_sort_by_key(|subject| {
        !user.is_some_and(|it| it.pods.iter().any(|pod| Some(&pod.id.0) == subject.key().as_ref()))
    });
    pods
}

/// Every lane that changed since an instant, in the order of its first change.
pub(super) fn changed(scene: &Scene<'_>, since: SimTime) -> Vec<Subject> {
    let period = scene.period_since(since);
    let lanes = scene.recording().into_iter().flat_map(Recording::lanes).map(|(_, lane)| lane);
    let mut changed = Vec::from_iter(
        lanes.filter_map(|lane| Some((lane.stretches(period).nth(1)?.period.from, &lane.subject))),
    );
    changed.retain(|(_, subject)| !matches!(subject, Subject::Client(_) | Subject::Timeline));
    changed.stable_sort_by_key(|(at, _)| *at);
    changed.into_iter().map(|(_, subject)| subject.clone()).collect()
}

pub(super) fn of_selection(scene: &Scene<'_>, since: SimTime) -> Vec<Subject> {
    let Some(key) = &scene.selected else { return Vec::new() };
    let own = match scene.role(key) {
        Role::Master => {
            return scene
                .picture
                .control_plane
                .iter()
                .flat_map(|it| masters::subjects(scene, it, since))
                .collect();
        }
        Role::Node => {
            return [vec![Subject::Node(key.name.clone())], pods_on(scene, &key.name, since)]
                .concat();
        }
        Role::Pod => Subject::Pod(key.clone()),
        Role::Service => Subject::Service(key.clone()),
        Role::Claim => Subject::Claim(key.clone()),
        Role::Quota => Subject::Quota(key.clone()),
        Role::Workload | Role::Other => Subject::Workload(key.clone()),
    };

    let workload = match key.kind {
        Kind::Service => scene.service(key).and_then(|service| service.picked.first()),
        _ => scene.workload(key).map(|workload| &workload.id),
    };
    let others = workload.map(|id| of_workload(scene, &id.0, since));
    [own].into_iter().chain(others.into_iter().flatten()).collect()
}
