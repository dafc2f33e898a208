//! A chart of chosen lanes while the clock runs. Its columns stay in place, and it ends at the
//! viewed instant.

use podlab_engine::SimTime;
use podlab_lab::recording::{Fact, LaneId, Period, Recording, Subject};

use super::rows::Draft;
use super::scale::Scale;
use super::{Frame, Label, Look, Piece, Row, TimeChart, text};
use crate::lab::words::count;
use crate::locale::{Locale, LocaleExt};
use crate::text::width;

const NAME_COLUMNS: usize = 14;
const WIDE_NAME_COLUMNS: usize = 20;
const NOTE_COLUMNS: usize = 13;
/// From this width on, names get more room.
const WIDE: usize = 100;
const CELLS_MIN: usize = 10;

pub struct LiveFrame<'a> {
    pub frame: Frame<'a>,
    /// The row of requests follows them.
    pub lanes: &'a [LiveLane],
    /// Requests that failed earlier are drawn, but not counted.
    pub counted_from: SimTime,
    pub now: SimTime,
}

pub struct LiveLane {
    pub id: LaneId,
    /// Replaces the usual name.
    pub name: Option<String>,
    /// For a Pod that is terminating.
    pub grace_ends_at: Option<SimTime>,
}

impl TimeChart {
    #[must_use]
    pub fn live(locale: &Locale, recording: &Recording, live: &LiveFrame<'_>) -> Self {
        let Frame { period, zero, marks, columns } = live.frame;
        let name_columns = if columns >= WIDE { WIDE_NAME_COLUMNS } else { NAME_COLUMNS };
        let cells = columns.saturating_sub(name_columns + NOTE_COLUMNS + text::GAPS).max(CELLS_MIN);
        let scale = Scale::linear(period, cells);
        let past = period.within(Period {
            from: period.from,
            to: live.now + podlab_engine::SimDuration::from_micros(1),
        });
        let painter = Painter { locale, recording, scale: &scale, past };

        let mut rows = Vec::from_iter(live.lanes.iter().map(|lane| painter.lane(lane)));
        rows.push(painter.requests(live.counted_from));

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
        }
    }
}

struct Painter<'a> {
    locale: &'a Locale,
    recording: &'a Recording,
    scale: &'a Scale,
    /// The part of the chart that has happened.
    past: Period,
}

impl Painter<'_> {
    fn lane(&self, lane: &LiveLane) -> Row {
        let (mut row, mut cells) = self.row(&[lane.id]);
        if let Some(name) = &lane.name {
            row.name.clone_from(name);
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
        if is_repeated || width(&row.note) > NOTE_COLUMNS {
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

    /// All clients in one row.
    fn requests(&self, counted_from: SimTime) -> Row {
        let name = self.locale.text("lab-who-requests");
        let lanes = Vec::from_iter(self.recording.clients.iter().map(|client| client.lane));
        if lanes.is_empty() {
            let label = self.locale.text("dashboard-lane-no-clients");
            let pieces = vec![Piece { cells: self.scale.cells, look: Look::Empty, label }];
            return Row { pieces, ..Row::named(name) };
        }

        let since = |from| self.recording.requests_in(Period { from, to: self.past.to });
        let lost = count(since(counted_from).lost);
        let note = self.locale.sentence("dashboard-lane-failed", &[("count", &lost)]);

        // The recording ends a loss only after a quiet time, but the counts show it at once.
        let mut cells = self.row(&lanes).1;
        let drawn = self.present().min(cells.len());
        let after = |cell: usize| since(self.scale.end_of(cell));
        let last_loss = (0..drawn).find(|cell| after(*cell).lost == 0);
        if let Some(last) = last_loss.filter(|cell| after(*cell).sent > 0) {
            let served = Piece { cells: 1, look: Look::Served, label: String::new() };
            cells[last + 1..drawn].fill(served);
        }
        Row { pieces: joined(&cells, self.present()), note, ..Row::named(name) }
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
