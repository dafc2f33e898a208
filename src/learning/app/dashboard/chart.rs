//! The chart below the status: the lanes of the highlighted problem or of the latest action, and the
//! requests.

use podlab_cluster::ComponentName;
use podlab_engine::{SimDuration, SimTime, Sort, SortedSet};
use podlab_lab::Standing;
use podlab_lab::recording::{Lane, LaneId, Period, Recording, State, Subject};
use podlab_model::{Kind, ObjectKey};
use podlab_picture::symptom::Symptom;

use super::history::{History, HistoryRow};
use super::scene::{Role, Scene};
use super::status::Status;
use crate::context::Medium;
use crate::outcome::time_chart::{Frame, LiveFrame, LiveLane, Mark, TimeChart};
use crate::picture::words::short_kind;

/// The lengths of the time axis, in seconds. It takes the first that is long enough.
const LENGTHS: [u64; 9] = [20, 40, 60, 120, 240, 420, 900, 1_800, 3_600];
/// Before the first action, the chart shows this much of the past.
const IDLE_LENGTH: SimDuration = SimDuration::from_secs(40);
/// The chart stops this long after the last change, so that the evidence stays.
const QUIET_TIME: SimDuration = SimDuration::from_secs(5);
/// The chart reaches ahead to an entry of the timeline that is due within this time.
const LOOK_AHEAD: SimDuration = SimDuration::from_secs(120);

/// It starts at an action that is still active, unless that began longer ago than this.
const LOOK_BACK: SimDuration = SimDuration::from_secs(360);
/// A chart of so many rows also has each client, and the actions shortly before the latest one.
const TALL_ROWS: usize = 9;
const TALL_LOOK_BACK: SimDuration = SimDuration::from_secs(60);

/// `rows` includes those of the requests. `None` until recording has started.
#[must_use]
pub fn of(
    scene: &Scene<'_>,
    status: &Status,
    history: &History<'_>,
    columns: usize,
    rows: usize,
) -> Option<TimeChart> {
    let (recording, now) = (scene.recording()?, scene.now());
    let featured = history
        .featured()
        .map(|row| row.item.account().map_or(row.at, |account| account.began_at).min(now));
    let active = history
        .rows
        .iter()
        .find(|row| row.standing == Standing::Active && now.since(row.at) <= LOOK_BACK);
    let mut from = active
        .map(|row| row.at)
        .filter(|_| status.problem_count() > 1)
        .into_iter()
        .chain(featured)
        .min();

    // The first lane of each problem, the others of the highlighted one, and then whatever has changed.
    let highlighted = status.highlighted(scene).map(|index| &status.rows[index]);
    let firsts = highlighted.into_iter().chain(&status.rows).filter_map(|row| row.lanes.first());
    let mut subjects =
        Vec::from_iter(firsts.chain(highlighted.into_iter().flat_map(|row| &row.lanes)).cloned());
    subjects.extend(from.into_iter().flat_map(|from| changed(scene, from)));
    if subjects.is_empty() {
        subjects = of_selection(scene, from.unwrap_or(now));
    }
    if let Some(earlier) =
        from.filter(|_| is_tall(scene, rows)).and_then(|from| earlier_action(history, from))
    {
        subjects.extend(changed(scene, earlier));
        from = Some(earlier);
    }
    if scene.is_secret() {
        subjects.clear();
    }

    let mut seen = SortedSet::new();
    let ids = subjects
        .iter()
        .filter(|subject| !miscounts(scene, subject))
        .filter_map(|subject| recording.find(subject));
    let ids = Vec::from_iter(ids.filter(|id| seen.insert(*id)).take(rows.saturating_sub(1)));
    let period = period(scene, from, status.is_healthy(), recording, &ids);
    Some(draw(scene, history, recording, &ids, period, columns, rows))
}

/// The first action shortly before an instant.
fn earlier_action(history: &History<'_>, before: SimTime) -> Option<SimTime> {
    let actions = history.rows.iter().filter(|row| !row.item.only_looks());
    actions.map(|row| row.at).find(|at| *at < before && before.since(*at) <= TALL_LOOK_BACK)
}

/// The recording does not count a Pod on a silent node as ready, but kubectl and the cluster view do.
pub(super) fn miscounts(scene: &Scene<'_>, subject: &Subject) -> bool {
    let Subject::Workload(key) = subject else { return false };
    let mut nodes =
        scene.workload(key).into_iter().flat_map(|it| &it.pods).filter_map(|pod| pod.node.as_ref());
    nodes.any(|node| scene.is_silent(node))
}

pub(super) fn draw(
    scene: &Scene<'_>,
    history: &History<'_>,
    recording: &Recording,
    ids: &[LaneId],
    period: Period,
    columns: usize,
    rows: usize,
) -> TimeChart {
    let lanes = Vec::from_iter(ids.iter().map(|id| live_lane(scene, recording, *id)));
    let shown = history.rows.iter().filter(|row| period.contains(row.at) && !row.item.only_looks());
    let mark = |row: &HistoryRow<'_>| Some(Mark { at: row.at, text: format!("#{}", row.number?) });
    let marks = Vec::from_iter(shown.filter_map(mark));
    let zero = scene.active.session.cluster_arrived_at();
    let frame = LiveFrame {
        frame: Frame { period, zero, marks: &marks, columns },
        lanes: &lanes,
        rows,
        now: scene.now(),
        // The dashboard has its total elsewhere.
        has_totals: !scene.active.session.lesson().is_sandbox(),
        lists_clients: is_tall(scene, rows),
        workload_columns: workload_columns(scene),
    };
    TimeChart::live(scene.context.locale, recording, &frame)
}

/// The lanes that show a problem, the most telling first.
pub(super) fn lanes_of_problem(
    scene: &Scene<'_>,
    problem: &Symptom,
    causes: &[ObjectKey],
    affected: &[ObjectKey],
) -> Vec<Subject> {
    let mut lanes = Vec::new();
    match problem {
        Symptom::NoQuorum(_) | Symptom::Idle(ComponentName::KubeApiserver) => {
            lanes.push(Subject::Api)
        }
        Symptom::Idle(part) => lanes.push(Subject::Leader(*part)),
        Symptom::Slow { .. } => lanes
            .extend((0..scene.recording().map_or(0, |it| it.clients.len())).map(Subject::Latency)),
        _ => {}
    }
    // The chart of requests shows these, and their Service has not changed.
    if !matches!(
        problem,
        Symptom::Losing { .. }
            | Symptom::Unanswered { .. }
            | Symptom::Slow { .. }
            | Symptom::Call { .. }
    ) {
        lanes.extend(
            causes.iter().map(|key| subject_of(scene, key)).filter(|lane| {
                !matches!(lane, Subject::Workload(_)) || causes[0].kind != Kind::Pod
            }),
        );
    }
    lanes.extend(
        affected.iter().filter(|key| key.kind == Kind::Pod).map(|key| subject_of(scene, key)),
    );
    lanes
}

fn subject_of(scene: &Scene<'_>, key: &ObjectKey) -> Subject {
    match scene.role(key) {
        Role::Master | Role::Node => Subject::Node(key.name.clone()),
        Role::Pod => Subject::Pod(key.clone()),
        Role::Service => Subject::Service(key.clone()),
        Role::Claim => Subject::Claim(key.clone()),
        Role::Quota => Subject::Quota(key.clone()),
        Role::Workload | Role::Other => Subject::Workload(key.clone()),
    }
}

fn is_tall(scene: &Scene<'_>, rows: usize) -> bool {
    rows >= TALL_ROWS && scene.context.medium != Medium::Page
}

/// The web app lays the names out itself.
fn workload_columns(scene: &Scene<'_>) -> usize {
    if scene.context.medium == Medium::Page {
        return 0;
    }
    let bands = scene.picture.bands.iter().filter(|band| !band.is_system);
    let workloads = bands.flat_map(|band| band.workloads());
    workloads.map(|workload| workload.id.name.len()).max().unwrap_or(0)
}

fn live_lane(scene: &Scene<'_>, recording: &Recording, id: LaneId) -> LiveLane {
    let subject = &recording[id].subject;
    let mut lane = LiveLane {
        id,
        name: None,
        shorter_names: Vec::new(),
        grace_ends_at: grace_ends_at(scene, subject),
    };

    match (subject, recording.workload_of(id)) {
        (Subject::Pod(pod), workload) if scene.context.medium == Medium::Page => {
            lane.name = workload.map(|workload| scene.pod_name(pod, workload));
        }
        _ if scene.context.medium == Medium::Page => {}
        (Subject::Pod(pod), Some(workload)) => {
            let short = scene.pod_name(pod, workload);
            let suffix =
                short.find(scene.context.symbols.ellipsis()).map(|at| short[at..].to_owned());
            lane.name = Some(pod.name.to_string());
            lane.shorter_names = [short].into_iter().chain(suffix).collect();
        }
        (
            Subject::Workload(key)
            | Subject::Service(key)
            | Subject::Claim(key)
            | Subject::Quota(key),
            _,
        ) => {
            lane.shorter_names =
                vec![format!("{}/{}", short_kind(key.kind), key.name), key.name.to_string()];
        }
        _ => {}
    }
    lane
}

fn grace_ends_at(scene: &Scene<'_>, subject: &Subject) -> Option<SimTime> {
    let Subject::Pod(key) = subject else { return None };
    Some(scene.pod(key)?.grace.as_ref()?.until)
}

/// `from` is when the action began that the chart is about.
fn period(
    scene: &Scene<'_>,
    from: Option<SimTime>,
    is_over: bool,
    recording: &Recording,
    ids: &[LaneId],
) -> Period {
    let now = scene.now();
    let next_entry = coming_entries(scene).next().filter(|at| at.since(now) <= LOOK_AHEAD);
    let Some(from) = from else {
        let from = now.saturating_sub(IDLE_LENGTH).max(recording.from);
        let to = next_entry.map_or(now, |at| at + QUIET_TIME).max(from + IDLE_LENGTH);
        return Period { from, to };
    };

    let clients = recording.clients.iter().map(|client| client.lane);
    let changes =
        ids.iter().copied().chain(clients).map(|id| scene.changed_at(&recording[id].subject));
    let last_change = changes
        .fold(scene.steps().next_back().map_or(from, |step| step.at.max(from)), SimTime::max);
    let mut end = if is_over { now.min(last_change + QUIET_TIME) } else { now };

    let deadlines = ids.iter().filter_map(|id| grace_ends_at(scene, &recording[*id].subject));
    end = deadlines
        .filter(|at| at.since(now) <= LOOK_AHEAD)
        .chain(next_entry)
        .fold(end, SimTime::max);
    covering(from, end, recording)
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

/// The Services that select a workload.
fn services_of(scene: &Scene<'_>, workload: &ObjectKey) -> impl Iterator<Item = Subject> {
    let services =
        scene.picture.services().filter(move |it| it.picked.iter().any(|id| id.0 == *workload));
    services.map(|service| Subject::Service(service.id.0.clone()))
}

/// The Pods of a workload that changed since an instant, its Services, and its other Pods.
fn of_workload(scene: &Scene<'_>, workload: &ObjectKey, since: SimTime) -> Vec<Subject> {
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
fn pods_on(scene: &Scene<'_>, node: &str, since: SimTime) -> Vec<Subject> {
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
    let lanes = lanes.filter(|lane| !is_idle_quota(lane, period));
    let mut changed = Vec::from_iter(
        lanes.filter_map(|lane| Some((lane.stretches(period).nth(1)?.period.from, &lane.subject))),
    );
    changed.retain(|(_, subject)| !matches!(subject, Subject::Client(_) | Subject::Timeline));
    // Pods and machines tell more than the counts that follow from them.
    let is_count = |subject: &Subject| matches!(subject, Subject::Workload(_) | Subject::Quota(_));
    changed.stable_sort_by_key(|(at, subject)| (is_count(subject), *at));
    changed.into_iter().map(|(_, subject)| subject.clone()).collect()
}

/// Every replaced Pod moves a quota for a moment, which explains nothing unless it fills the quota.
fn is_idle_quota(lane: &Lane, period: Period) -> bool {
    if !matches!(lane.subject, Subject::Quota(_)) {
        return false;
    }
    let mut states = lane.stretches(period).map(|stretch| stretch.state).peekable();
    states.peek() == Some(&lane.state_before(period.to))
        && !states.any(|state| matches!(state, State::Quota { is_full: true, .. }))
}

pub(super) fn of_selection(scene: &Scene<'_>, since: SimTime) -> Vec<Subject> {
    let Some(key) = &scene.selected else { return Vec::new() };
    let own = subject_of(scene, key);
    match scene.role(key) {
        Role::Master => {
            let leaders = [
                ComponentName::Etcd,
                ComponentName::KubeScheduler,
                ComponentName::KubeControllerManager,
            ];
            return [own].into_iter().chain(leaders.map(Subject::Leader)).collect();
        }
        Role::Node => return [vec![own], pods_on(scene, &key.name, since)].concat(),
        _ => {}
    }

    let workload = match key.kind {
        Kind::Service => scene.service(key).and_then(|service| service.picked.first()),
        _ => scene.workload(key).map(|workload| &workload.id),
    };
    let others = workload.map(|id| of_workload(scene, &id.0, since));
    [own].into_iter().chain(others.into_iter().flatten()).collect()
}
