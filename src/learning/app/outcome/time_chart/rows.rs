//! Chooses the lanes of a chart, and gives each its look, its labels and its note.

use podlab_engine::{SimDuration, SimTime, Sort, SortedMap, SortedSet};
use podlab_lab::recording::{
    Ailment, Fact, Lane, LaneId, Machine, Period, Phase, PodState, Recording, State, Subject, Who,
};
use podlab_model::Kind;

use super::scale::Scale;
use super::{Look, Piece, Row};
use crate::locale::Locale;
use crate::outcome::words::{self, count, time, whole_seconds};

/// With more rows, the Pods of a workload share one, and so do machines.
const ROWS_MAX: usize = 12;
/// Further rows are only counted.
const GROUPED_ROWS_MAX: usize = 24;
const NODES_MAX: usize = 5;

/// A row that has no pieces yet. With several lanes, each cell shows the worst of them.
pub(super) struct Draft {
    pub(super) row: Row,
    lanes: Vec<LaneId>,
}

/// The clients that have ever had an answer, the lanes that have changed, and the other Pods of their workloads.
pub(super) fn choose(locale: &Locale, recording: &Recording, period: Period) -> Vec<Draft> {
    let has_changed = |lane: &Lane| lane.stretches(period).nth(1).is_some();
    let changed = SortedSet::from_iter(
        recording.lanes().filter(|(_, it)| has_changed(it)).map(|(_, it)| it.group),
    );

    let mut pods: SortedMap<LaneId, Vec<LaneId>> = SortedMap::new();
    let mut others = Vec::new();
    for (id, lane) in recording.lanes() {
        match lane.subject {
            Subject::Client(index) if recording.is_dead_client(index, period.to) => {}
            Subject::Client(_) => others.push(id),
            _ if !changed.contains(&lane.group) => {}
            Subject::Pod(_) if lane.stretches(period).all(|it| *it.state == State::Absent) => {}
            Subject::Pod(_) => pods.entry(lane.group).or_default().push(id),
            _ => others.push(id),
        }
    }
    others
        .stable_sort_by_key(|id| (place(&recording[*id].subject), recording[*id].subject.clone()));

    let draft = |lanes: &[LaneId]| Draft::of(locale, recording, period, lanes);
    let is_crowded =
        others.len() - pods.len() + pods.values().map(Vec::len).sum::<usize>() > ROWS_MAX;
    let nodes = Vec::from_iter(
        others.iter().copied().filter(|it| matches!(recording[*it].subject, Subject::Node(_))),
    );

    let mut drafts = Vec::new();
    for id in others {
        let (lane, own) = (&recording[id], pods.remove(&id).unwrap_or_default());
        match &lane.subject {
            Subject::Node(_) if nodes.len() > NODES_MAX && id != nodes[0] => {}
            Subject::Node(_) if nodes.len() > NODES_MAX => drafts.push(draft(&nodes)),
            Subject::Workload(key) => {
                // Its Pods say it all, unless they are grouped or it wants another number of them.
                let is_grouped = is_crowded && own.len() > 2;
                let wanted = SortedSet::from_iter(
                    lane.stretches(period).map(|it| it.state.replicas().map(|it| it.wanted)),
                );
                let is_short = lane.state_before(period.to).is_unwell();
                if key.kind != Kind::Pod
                    && has_changed(lane)
                    && (is_grouped || is_short || wanted.len() > 1)
                {
                    drafts.push(draft(&[id]));
                }
                drafts.extend(own.chunks(if is_grouped { own.len() } else { 1 }).map(draft));
            }
            _ => drafts.push(draft(&[id])),
        }
    }

    if drafts.len() > GROUPED_ROWS_MAX {
        // The machines and the control plane stand last, and are mostly the cause.
        let end = drafts.partition_point(|it| {
            place(&recording[it.lanes[0]].subject) < place(&Subject::Node("".into()))
        });
        let start = end - (drafts.len() - GROUPED_ROWS_MAX + 1);
        let name = locale.with("lab-more", &[("count", (end - start).into())]);
        let lanes = drafts.drain(start..end).flat_map(|it| it.lanes).collect();
        drafts.insert(start, Draft { row: Row::named(name), lanes });
    }
    drafts
}

/// Rows follow the way of a request.
fn place(subject: &Subject) -> u8 {
    match subject {
        Subject::Timeline | Subject::Client(_) | Subject::Latency(_) => 0,
        Subject::Service(_) => 1,
        Subject::Workload(_) | Subject::Pod(_) => 2,
        Subject::Claim(_) | Subject::Quota(_) => 3,
        Subject::Node(_) => 4,
        Subject::Api => 5,
        Subject::Leader(_) => 6,
    }
}

impl Row {
    pub(super) fn named(name: String) -> Self {
        Self { name, node: String::new(), is_pod: false, pieces: Vec::new(), note: String::new() }
    }
}

impl Draft {
    pub(super) fn of(
        locale: &Locale,
        recording: &Recording,
        period: Period,
        lanes: &[LaneId],
    ) -> Self {
        let (first, count) = (&recording[lanes[0]], lanes.len());
        let who = match Who::of(recording, lanes[0]) {
            who if count == 1 => who,
            Who::Pod { workload, .. } => Who::Pods { count, workload },
            _ => Who::Nodes(count),
        };

        let mut row = Row::named(words::who(locale, &who));
        if let Some((namespace, name)) = row.name.split_once('/')
            && first.subject.key().is_some_and(|key| *key.namespace == *namespace)
            && is_only_namespace(recording, namespace)
        {
            row.name = name.to_owned();
        }
        row.is_pod = matches!(first.subject, Subject::Pod(_));
        if count == 1 {
            let nodes = SortedSet::from_iter(
                first.stretches(period).filter_map(|it| it.state.pod()?.node.as_deref()),
            );
            row.node.extend(nodes.iter().copied().take(usize::from(nodes.len() == 1)));
            row.note.extend(note(locale, recording, lanes[0], period));
        }
        Self { row, lanes: lanes.to_vec() }
    }

    pub(super) fn changes(&self, recording: &Recording, period: Period) -> Vec<SimTime> {
        let stretches = self.lanes.iter().flat_map(|id| recording[*id].stretches(period).skip(1));
        stretches.map(|stretch| stretch.period.from).collect()
    }

    pub(super) fn is_unwell_before(&self, recording: &Recording, at: SimTime) -> bool {
        self.lanes.iter().any(|id| recording[*id].state_before(at).is_unwell())
    }

    pub(super) fn drawn(self, locale: &Locale, recording: &Recording, scale: &Scale) -> Row {
        let mut cells =
            vec![Piece { cells: 1, look: Look::Empty, label: String::new() }; scale.cells];
        let mut has_ready = vec![false; scale.cells];
        for lane in self.lanes.iter().map(|id| &recording[*id]) {
            for (index, stretch) in lane.stretches(scale.period()).enumerate() {
                let mut piece = piece_of(locale, stretch.state);
                if let (Subject::Client(client), Look::SomeLost) = (&lane.subject, piece.look) {
                    let requests = recording.clients[*client].requests_in(stretch.period);
                    piece.look = if requests.lost * 5 >= requests.sent * 4 {
                        Look::Failed
                    } else {
                        piece.look
                    };
                }
                // A quota shows its fullest resource, which may become another.
                if let (State::Quota { resource, .. }, State::Quota { resource: last, .. }) =
                    (stretch.state, lane.state_before(scale.period().to))
                    && resource != last
                {
                    piece.label = format!("{resource} {}", piece.label);
                }

                // The margin may begin before the recording does.
                let mut from = if index == 0 { 0 } else { scale.cell(stretch.period.from) };
                let mut to = scale.cell(stretch.period.to);
                if piece.look >= Look::Stopping && from == to && index > 0 {
                    // A short harm always gets a cell.
                    from = from.min(scale.cells - 1);
                    to = from + 1;
                }
                if piece.look == Look::Ready && self.lanes.len() > 1 {
                    has_ready[from..to].fill(true);
                }
                for cell in cells[from..to].iter_mut().filter(|cell| cell.look <= piece.look) {
                    cell.clone_from(&piece);
                }
            }
        }

        for (cell, has_ready) in cells.iter_mut().zip(has_ready) {
            if has_ready && cell.look == Look::Failed {
                cell.look = Look::SomeLost;
            }
        }

        let pieces =
            cells.chunk_by(Piece::eq).map(|same| Piece { cells: same.len(), ..same[0].clone() });
        Row { pieces: pieces.collect(), ..self.row }
    }
}

fn piece_of(locale: &Locale, state: &State) -> Piece {
    let text = |id| locale.text(id);
    let (look, label) = match state {
        State::Absent => (Look::Empty, String::new()),
        State::Served { .. } => (Look::Served, String::new()),
        State::Losing { how, is_total } => (
            if *is_total { Look::Failed } else { Look::SomeLost },
            locale.sentence("lane-loss", &[("how", how.name())]),
        ),
        State::Endpoints { ready: 0, leaving: 0, .. } => (Look::Failed, text("lane-no-endpoints")),
        State::Endpoints { is_misrouted: true, .. } => (Look::Failed, text("lane-misrouted")),
        State::Endpoints { is_silent: true, .. } => (Look::Failed, text("lane-silent")),
        State::Endpoints { ready: 0, .. } => (Look::Stopping, "Terminating".to_owned()),
        State::Endpoints { ready, .. } => (Look::Steady, ready.to_string()),
        State::Replicas(replicas) => {
            let look = match (state.has(Ailment::NoReadyPod), state.is_unwell()) {
                (true, _) => Look::Failed,
                (false, true) => Look::Waiting,
                (false, false) => Look::Steady,
            };
            (look, format!("{}/{}", replicas.ready, replicas.wanted))
        }
        State::Latency { millis, is_slow } => {
            (if *is_slow { Look::Waiting } else { Look::Steady }, format!("{millis}ms"))
        }
        State::FailedJob => (Look::Failed, "Failed".to_owned()),
        State::Pod(pod) => (look_of_pod(pod.phase), status(locale, pod)),
        State::Claim { is_full: true, .. } => (Look::Failed, text("lane-full")),
        State::Claim { phase, .. } => {
            let look = match &**phase {
                "Bound" => Look::Steady,
                "Pending" => Look::Waiting,
                "Terminating" => Look::Stopping,
                _ => Look::Failed,
            };
            (look, phase.to_string())
        }
        State::Quota { used, hard, is_full, .. } => {
            (if *is_full { Look::Full } else { Look::Steady }, format!("{used}/{hard}"))
        }
        State::Machine(Machine::Ready) | State::Api { is_writable: true, .. } => {
            (Look::Ready, String::new())
        }
        State::Machine(Machine::Cordoned) => {
            (Look::Stopping, words::machine(locale, Machine::Cordoned))
        }
        State::Machine(machine) => (Look::Failed, words::machine(locale, *machine)),
        State::Leader(Some(node)) => (Look::Steady, node.to_string()),
        State::Leader(None) => (Look::Failed, text("lane-no-leader")),
        State::Api { is_readable: true, .. } => (Look::Failed, text("lane-no-writes")),
        State::Api { .. } => (Look::Failed, text("lane-no-api")),
    };
    Piece { cells: 1, look, label }
}

fn look_of_pod(phase: Phase) -> Look {
    match phase {
        Phase::Ready => Look::Ready,
        Phase::Starting | Phase::Unschedulable => Look::Waiting,
        Phase::Leaving => Look::Stopping,
        Phase::Succeeded => Look::Steady,
        Phase::Failing | Phase::Off | Phase::Failed => Look::Failed,
    }
}

fn status(locale: &Locale, pod: &PodState) -> String {
    match pod.phase {
        Phase::Ready => String::new(),
        _ if pod.is_deleted => "Terminating".to_owned(),
        Phase::Off => words::machine(locale, Machine::Off),
        _ if *pod.status == *"Running" => locale.text("lane-not-ready"),
        _ => pod.status.to_string(),
    }
}

fn note(locale: &Locale, recording: &Recording, id: LaneId, period: Period) -> Option<String> {
    let lane = &recording[id];
    let timed = |text, ailment| {
        let span: SimDuration = lane.time_in(period, &|state| state.has(ailment));
        if whole_seconds(span) == 0 {
            None
        } else {
            Some(locale.sentence(text, &[("time", &time(locale, span))]))
        }
    };

    match (&lane.subject, lane.state_before(period.to)) {
        (Subject::Client(index), _) => {
            let lost = recording.clients[*index].requests_in(period).lost;
            Some(locale.sentence("lab-all-lost", &[("lost", &count(lost))]))
        }
        (Subject::Pod(_), _) => note_of_pod(locale, recording, id, period),
        (Subject::Latency(_), _) => Some(locale.text("lane-latency")),
        (Subject::Service(_), _) => Some(locale.text("lane-endpoints")),
        (Subject::Claim(_), _) => timed("brief-volume-full", Ailment::Full),
        (Subject::Leader(_), _) => timed("lane-none-for", Ailment::NoLeader),
        (Subject::Api, _) => timed("lab-all-down", Ailment::ReadOnly),
        (_, State::Replicas(_)) => Some(locale.text("lane-replicas")),
        (Subject::Quota(key), State::Quota { resource, .. }) => {
            let quota = format!("quota: {}", key.name);
            let names_it = |message: &str| {
                message.split_once(&quota).is_some_and(|(_, rest)| rest.starts_with([',', ':']))
            };
            let mut lines = recording.lines_in(period).iter();
            let has_refused = lines.any(
                |it| matches!(&it.fact, Fact::NotCreated { message, .. } if names_it(message)),
            );
            Some(if has_refused { locale.text("lane-refused") } else { resource.to_string() })
        }
        _ => None,
    }
}

fn note_of_pod(
    locale: &Locale,
    recording: &Recording,
    id: LaneId,
    period: Period,
) -> Option<String> {
    let lane = &recording[id];
    let restarts = lane.stretches(period).filter_map(|it| Some(it.state.pod()?.restarts));
    let restarts = restarts.clone().max()? - restarts.clone().next()?;
    if restarts > 0 {
        return Some(locale.with("lane-restarts", &[("count", restarts.into())]));
    }

    if let Some(stop) =
        recording.stops.iter().rfind(|it| it.pod == id && period.contains(it.since + it.took))
    {
        let text = if stop.was_killed { "lane-killed" } else { "lane-exit" };
        return Some(locale.with(text, &[("code", stop.code.into())]));
    }
    Some(match lane.state_before(period.to).pod() {
        Some(pod) => status(locale, pod),
        None => locale.text("lane-deleted"),
    })
}

/// The label of a lane has little room, so it names its namespace only if the application has several.
fn is_only_namespace(recording: &Recording, namespace: &str) -> bool {
    let mut keys = recording.lanes().filter_map(|(_, lane)| lane.subject.key());
    keys.all(|key| ["", "kube-system", namespace].contains(&&*key.namespace))
}
