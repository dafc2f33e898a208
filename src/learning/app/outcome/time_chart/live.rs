//! A chart of chosen lanes while the clock runs. Its columns stay in place, and it ends at the
//! viewed instant.

use podlab_engine::SimTime;
use podlab_lab::recording::{Client, Fact, LaneId, Period, Phase, Recording, Subject};

use super::rows::Draft;
use super::scale::Scale;
use super::{Frame, Label, Look, Piece, Row, TimeChart, text};
use crate::locale::Locale;
use crate::outcome::words;
use crate::text::width;

const NAME_COLUMNS: usize = 15;
const WIDE_NAME_COLUMNS: usize = 20;
/// Besides a workload's name: `deploy/`, and the hash and suffix of one of its Pods.
const KIND_COLUMNS: usize = 7;
const HASH_COLUMNS: usize = 17;
const NOTE_COLUMNS: usize = 9;
/// From this width on, names get more room.
const WIDE: usize = 100;
const CELLS_MIN: usize = 6;
/// A client fails at present if one of its last cells does. A slow one sends nothing in some.
const RECENT_CELLS: usize = 4;

pub(crate) struct LiveFrame<'a> {
    pub frame: Frame<'a>,
    /// The rows of requests follow them, and may take the place of the last ones.
    pub lanes: &'a [LiveLane],
    /// How many rows there is room for.
    pub rows: usize,
    pub now: SimTime,
    /// Whether each row of requests ends with how many have failed since recording began.
    pub has_totals: bool,
    /// Whether clients with the same results get a row each, if the lanes leave room.
    pub lists_clients: bool,
    /// The longest name of a workload. Unlike the lanes, it stays the same while the clock runs.
    pub workload_columns: usize,
}

pub(crate) struct LiveLane {
    pub id: LaneId,
    /// Replaces the usual name.
    pub name: Option<String>,
    /// If the name does not fit, the first of these that does.
    pub shorter_names: Vec<String>,
    /// For a Pod that is terminating.
    pub grace_ends_at: Option<SimTime>,
}

impl LiveFrame<'_> {
    fn name_columns(&self) -> usize {
        let columns = self.frame.columns;
        if columns >= WIDE {
            (self.workload_columns + HASH_COLUMNS).clamp(WIDE_NAME_COLUMNS, columns / 4)
        } else {
            (self.workload_columns + KIND_COLUMNS).min(columns / 3).max(NAME_COLUMNS)
        }
    }
}

impl TimeChart {
    #[must_use]
    pub(crate) fn live(locale: &Locale, recording: &Recording, live: &LiveFrame<'_>) -> Self {
        let Frame { period, zero, marks, columns } = live.frame;
        let name_columns = live.name_columns();
        let cells = columns.saturating_sub(name_columns + NOTE_COLUMNS + text::GAPS).max(CELLS_MIN);
        let scale = Scale::linear(period, cells);
        let past = period.within(Period {
            from: period.from,
            to: live.now + podlab_engine::SimDuration::from_micros(1),
        });
        let painter = Painter {
            locale,
            recording,
            scale: &scale,
            past,
            has_totals: live.has_totals,
            name_columns,
        };

        let request_rows = live.rows.saturating_sub(live.lanes.len().min(1)).max(1);
        let lists_clients =
            live.lists_clients && live.lanes.len() + recording.clients.len() <= live.rows;
        let requests = painter.requests(request_rows, lists_clients);
        let lanes = live.lanes.iter().take(live.rows.saturating_sub(requests.len()));
        let rows = lanes.map(|lane| painter.lane(lane)).chain(requests).collect();

        let marks = marks.iter().map(|mark| Label {
            cell: scale.cell(mark.at).min(cells - 1),
            text: mark.text.clone(),
        });
        Self {
            period,
            cells,
            marks: marks.collect(),
            rows,
            ticks: scale.ticks(zero),
            folds: Vec::new(),
            instants: (0..cells).map(|cell| scale.end_of(cell)).collect(),
            name_columns,
            is_live: true,
        }
    }
}

struct Painter<'a> {
    locale: &'a Locale,
    recording: &'a Recording,
    scale: &'a Scale,
    /// The part of the chart that has happened.
    past: Period,
    has_totals: bool,
    name_columns: usize,
}

/// What became of one client's requests.
struct Requests<'a> {
    client: &'a Client,
    cells: Vec<Piece>,
}

impl Requests<'_> {
    fn has_failed(&self) -> bool {
        self.cells.iter().any(|cell| cell.look > Look::Served)
    }

    fn fails_before(&self, cell: usize) -> bool {
        let mut latest = self.cells.iter().take(cell).rev().take(RECENT_CELLS);
        latest.any(|cell| cell.look > Look::Served)
    }
}

impl Painter<'_> {
    fn lane(&self, lane: &LiveLane) -> Row {
        let (mut row, mut cells) = self.row(&[lane.id]);
        if let Some(name) = &lane.name {
            row.name.clone_from(name);
        }
        for name in &lane.shorter_names {
            if width(&row.name) > self.name_columns {
                row.name.clone_from(name);
            }
        }

        for line in self.recording.lines_in(self.past).iter().filter(|line| line.lane == lane.id) {
            let Some(label) = self.stage(&line.fact) else { continue };
            let later = cells.iter_mut().skip(self.scale.cell(line.at));
            later
                .filter(|cell| cell.look == Look::Stopping)
                .for_each(|cell| cell.label.clone_from(&label));
        }
        if let Some(end) = lane.grace_ends_at {
            let label = self.locale.text("dashboard-lane-grace");
            let coming = cells.iter_mut().take(self.scale.cell(end)).skip(self.present());
            coming.for_each(|cell| {
                *cell = Piece { cells: 1, look: Look::Waiting, label: label.clone() }
            });
        }

        for cell in cells.iter_mut().filter(|cell| cell.look == Look::Full) {
            cell.label = format!("{} {}", cell.label, self.locale.text("lane-full"));
        }

        if matches!(self.recording[lane.id].subject, Subject::Claim(_)) {
            let own = self.recording.lines_in(self.past).iter().filter(|line| line.lane == lane.id);
            if own.clone().any(|line| line.fact == Fact::VolumeDeleted {}) {
                row.note = self.locale.text("dashboard-lane-data-lost");
            } else if own.clone().any(|line| line.fact == Fact::VolumeRetained {}) {
                row.note = self.locale.text("dashboard-lane-data-kept");
            }
        }

        // A cut note would be a riddle, and one that repeats the lane's label is noise.
        let is_repeated = cells.iter().any(|cell| cell.label == row.note);
        // A StatefulSet's new Pod continues the lane of the one that has exited.
        let pod = self.recording[lane.id].state_before(self.past.to).pod();
        let is_successor = pod.is_some_and(|pod| pod.phase == Phase::Ready && pod.restarts == 0);
        if is_repeated || is_successor || width(&row.note) > NOTE_COLUMNS {
            row.note.clear();
        }
        Row { pieces: joined(&cells, self.present()), ..row }
    }

    /// The stage of a shutdown that begins with this fact.
    fn stage(&self, fact: &Fact) -> Option<String> {
        match fact {
            Fact::PreStop {} => Some("preStop".to_owned()),
            Fact::Signalled { signal, .. }
            | Fact::ExitedAtOnce { signal, .. }
            | Fact::SignalWaits { signal, .. } => Some(signal.clone()),
            Fact::SignalLost { signal, .. } | Fact::SignalIgnored { signal, .. } => {
                Some(self.locale.sentence("dashboard-lane-ignored", &[("signal", signal)]))
            }
            _ => None,
        }
    }

    /// One row for all clients, unless their results differ and there is room for each that failed.
    fn requests(&self, rows_max: usize, lists_clients: bool) -> Vec<Row> {
        let (name, clients) = (self.locale.text("lab-who-requests"), &self.recording.clients);
        if clients.is_empty() {
            let label = self.locale.text("dashboard-lane-no-clients");
            let pieces = vec![Piece { cells: self.scale.cells, look: Look::Empty, label }];
            return vec![Row { pieces, ..Row::named(name) }];
        }

        let each = Vec::from_iter(
            clients.iter().map(|client| Requests { client, cells: self.cells_of(client) }),
        );
        let all = Vec::from_iter(&each);
        let result = |requests: &Requests<'_>| {
            (requests.has_failed(), requests.fails_before(self.present()))
        };
        let fare_alike = each.iter().all(|requests| result(requests) == result(&each[0]));

        let (mut listed, mut others): (Vec<_>, Vec<_>) =
            each.iter().partition(|requests| lists_clients || requests.has_failed());
        if others.len() == 1 {
            (listed, others) = (all.clone(), Vec::new());
        }
        let count = listed.len() + usize::from(!others.is_empty());
        if fare_alike && !lists_clients || !(2..=rows_max).contains(&count) {
            return vec![self.merged(name, &all)];
        }

        let long_name = |client: &Client| format!("{name} {}", client.address);
        let has_room = listed.iter().all(|own| width(&long_name(own.client)) <= self.name_columns);
        let mut rows = Vec::from_iter(listed.into_iter().map(|own| {
            let name =
                if has_room { long_name(own.client) } else { own.client.address.to_string() };
            self.merged(name, &[own])
        }));
        if !others.is_empty() {
            rows.push(self.merged(self.locale.text("dashboard-lane-other-requests"), &others));
        }
        rows
    }

    fn merged(&self, name: String, each: &[&Requests<'_>]) -> Row {
        let cells = (0..self.scale.cells).map(|cell| {
            let mut pieces = each.iter().map(|requests| &requests.cells[cell]);
            let worst = pieces.clone().max_by_key(|piece| piece.look).expect("there is a client");
            if worst.look == Look::Failed && pieces.any(|piece| piece.look != Look::Failed) {
                Piece { cells: 1, look: Look::SomeLost, label: String::new() }
            } else {
                worst.clone()
            }
        });
        let pieces = joined(&Vec::from_iter(cells), self.present());
        Row { pieces, note: self.total(each), ..Row::named(name) }
    }

    fn total(&self, each: &[&Requests<'_>]) -> String {
        let whole = Period { from: self.recording.from, to: self.past.to };
        let lost: u64 = each.iter().map(|own| own.client.requests_in(whole).lost).sum();
        if !self.has_totals || lost == 0 {
            return String::new();
        }
        self.locale.sentence("dashboard-lane-failed", &[("count", &words::count(lost))])
    }

    fn cells_of(&self, client: &Client) -> Vec<Piece> {
        let mut cells = self.row(&[client.lane]).1;
        let drawn = self.present().min(cells.len());
        let between = |from, to| client.requests_in(Period { from, to });

        // A cell looks wholly failed only if all its requests have failed.
        for (index, cell) in cells.iter_mut().enumerate().take(drawn).skip(1) {
            let own = between(self.scale.end_of(index - 1), self.scale.end_of(index));
            if cell.look == Look::Failed && own.lost < own.sent {
                *cell = Piece { cells: 1, look: Look::SomeLost, label: String::new() };
            }
        }

        // The recording ends a loss only after a quiet time, but the counts show it at once.
        let after = |cell: usize| between(self.scale.end_of(cell), self.past.to);
        let last_loss = (0..drawn).find(|cell| after(*cell).lost == 0);
        if let Some(last) = last_loss.filter(|cell| after(*cell).sent > 0) {
            cells[last + 1..drawn].fill(Piece {
                cells: 1,
                look: Look::Served,
                label: String::new(),
            });
        }
        cells
    }

    /// A row with a piece for each cell. Those after the viewed instant are empty.
    fn row(&self, lanes: &[LaneId]) -> (Row, Vec<Piece>) {
        let draft = Draft::of(self.locale, self.recording, self.past, lanes);
        let row = Row {
            is_pod: false,
            node: String::new(),
            ..draft.drawn(self.locale, self.recording, self.scale)
        };

        let single =
            |piece: &Piece| std::iter::repeat_n(Piece { cells: 1, ..piece.clone() }, piece.cells);
        let mut cells = Vec::from_iter(row.pieces.iter().flat_map(single).take(self.present()));
        cells.resize(self.scale.cells, Piece { cells: 1, look: Look::Empty, label: String::new() });
        (row, cells)
    }

    /// The first cell after the viewed instant.
    fn present(&self) -> usize {
        self.scale.cell(self.past.to) + 1
    }
}

/// Without the empty cells at the end, so that the note stands next to the present.
fn joined(cells: &[Piece], present: usize) -> Vec<Piece> {
    let drawn = cells.iter().rposition(|cell| cell.look != Look::Empty).map_or(0, |last| last + 1);
    let cells = &cells[..drawn.max(present).min(cells.len())];
    cells.chunk_by(Piece::eq).map(|same| Piece { cells: same.len(), ..same[0].clone() }).collect()
}
