//! A part of a recording on one time axis. It is laid out here, and a face only draws it.

mod live;
mod rows;
mod scale;
mod text;

use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_lab::recording::{Period, Recording};
use schemars::JsonSchema;
use serde::Serialize;

use crate::locale::Locale;
use crate::symbols::Meaning;
use crate::text::width;
pub(crate) use live::{LiveFrame, LiveLane};
use rows::Draft;
use scale::Scale;

/// Of a line of text, the names and the notes leave at least so much to the lanes.
const CELLS_MIN: usize = 32;
const NOTE_COLUMNS_MAX: usize = 20;
/// The shortest chart, and the shortest of something that stays broken.
const LENGTH_MIN: SimDuration = SimDuration::from_secs(3);
const LASTING_MIN: SimDuration = SimDuration::from_secs(20);

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct TimeChart {
    /// What it shows. A quiet end is left out.
    #[serde(skip)]
    pub period: Period,
    /// Every place and width is counted in cells, of which a lane has this many.
    pub cells: usize,
    /// Where somebody has acted.
    pub marks: Vec<Label>,
    pub rows: Vec<Row>,
    pub ticks: Vec<Label>,
    /// Where a long wait is drawn shorter.
    pub folds: Vec<usize>,
    /// The last instant of each cell.
    #[serde(skip)]
    pub instants: Vec<SimTime>,
    #[serde(skip)]
    name_columns: usize,
    /// A live chart may have no room for a legend, so it uses fewer signs.
    #[serde(skip)]
    is_live: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "Lane")]
pub struct Row {
    pub name: String,
    /// Only of a Pod that has run on one node.
    pub node: String,
    pub is_pod: bool,
    /// From left to right, without gaps.
    pub pieces: Vec<Piece>,
    /// What the lane comes to, such as `26 lost`.
    pub note: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[schemars(rename = "LanePiece")]
pub struct Piece {
    pub cells: usize,
    pub look: Look,
    /// To be drawn where it fits.
    pub label: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[schemars(rename = "AxisLabel")]
pub struct Label {
    pub cell: usize,
    pub text: String,
}

/// Where two fall into one cell, the later of these is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "LaneLook")]
pub enum Look {
    Empty,
    /// Neither good nor bad, like the use of a quota.
    Steady,
    Served,
    Ready,
    Stopping,
    Waiting,
    Full,
    SomeLost,
    Failed,
}

/// What a chart is to show.
pub struct Frame<'a> {
    pub period: Period,
    /// The instant that is `0:00`.
    pub zero: SimTime,
    pub marks: &'a [Mark],
    /// The width of a whole line, with its name and its note.
    pub columns: usize,
}

pub struct Mark {
    pub at: SimTime,
    pub text: String,
}

impl TimeChart {
    /// `None` if no lane has changed.
    #[must_use]
    pub fn new(locale: &Locale, recording: &Recording, frame: &Frame<'_>) -> Option<Self> {
        Self::reaching(&[], locale, recording, frame)
    }

    /// While the run goes on, its quiet parts are drawn too.
    #[must_use]
    pub(crate) fn growing(
        locale: &Locale,
        recording: &Recording,
        frame: &Frame<'_>,
    ) -> Option<Self> {
        Self::reaching(&[frame.period.from, frame.period.to], locale, recording, frame)
    }

    fn reaching(
        instants: &[SimTime],
        locale: &Locale,
        recording: &Recording,
        frame: &Frame<'_>,
    ) -> Option<Self> {
        let drafts = rows::choose(locale, recording, frame.period);
        let mut changes =
            SortedSet::from_iter(drafts.iter().flat_map(|it| it.changes(recording, frame.period)));
        changes.extend(instants.iter().copied());
        if changes.is_empty() {
            return None;
        }
        changes.extend(frame.marks.iter().map(|mark| mark.at));

        let names = drafts.iter().map(|it| it.row.heading_columns()).max()?;
        let notes = drafts.iter().map(|it| width(&it.row.note)).max()?.min(NOTE_COLUMNS_MAX);
        let room = frame.columns.saturating_sub(notes + text::GAPS);
        let name_columns = names.min(room.saturating_sub(CELLS_MIN));
        let cells = (room - name_columns).max(CELLS_MIN);

        let stays_broken = drafts.iter().any(|it| it.is_unwell_before(recording, frame.period.to));
        let scale = Scale::new(
            &changes,
            if stays_broken { LASTING_MIN } else { LENGTH_MIN },
            frame.period.to,
            cells,
        )?;
        let marks = frame
            .marks
            .iter()
            .map(|it| Label { cell: scale.cell(it.at).min(cells - 1), text: it.text.clone() });
        Some(Self {
            period: scale.period(),
            cells,
            marks: marks.collect(),
            rows: drafts.into_iter().map(|it: Draft| it.drawn(locale, recording, &scale)).collect(),
            ticks: scale.ticks(frame.zero),
            folds: scale.folds(),
            instants: (0..cells).map(|cell| scale.end_of(cell)).collect(),
            name_columns,
            is_live: false,
        })
    }

    /// The first cell, and those in which some lane changes.
    #[must_use]
    pub fn changes(&self) -> SortedSet<usize> {
        let mut cells = SortedSet::new();
        for row in &self.rows {
            let mut cell = 0;
            for piece in &row.pieces {
                cells.insert(cell);
                cell += piece.cells;
            }
        }
        cells
    }

    /// A piece of each look that these charts use, labelled with its meaning.
    #[must_use]
    pub fn keys(charts: &[&Self], locale: &Locale) -> Vec<Piece> {
        let pieces = charts.iter().flat_map(|chart| &chart.rows).flat_map(|row| &row.pieces);
        let mut keys = Vec::new();
        for look in SortedSet::from_iter(pieces.map(|piece| piece.look)) {
            let id = match look {
                Look::Empty | Look::Steady => continue,
                Look::Served => "lane-key-served",
                Look::Ready => "lane-key-ready",
                Look::Stopping => "lane-key-stopping",
                Look::Waiting => "lane-key-waiting",
                Look::Full => "lane-full",
                Look::SomeLost => "lane-key-some-lost",
                Look::Failed => "lane-key-failed",
            };
            keys.push(Piece { cells: 1, look, label: locale.text(id) });
        }
        keys
    }
}

impl Row {
    fn heading_columns(&self) -> usize {
        let node = if self.node.is_empty() { 0 } else { width(&self.node) + 1 };
        usize::from(self.is_pod) * 2 + width(&self.name) + node
    }
}

impl Look {
    #[must_use]
    pub(crate) fn meaning(self) -> Meaning {
        match self {
            Self::Empty | Self::Steady => Meaning::Muted,
            Self::Served | Self::Ready => Meaning::Good,
            Self::Stopping | Self::Waiting | Self::Full | Self::SomeLost => Meaning::Warning,
            Self::Failed => Meaning::Bad,
        }
    }
}
