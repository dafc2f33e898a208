//! The requests of one client since the learner's arrival, as the columns of a chart.

use podlab_engine::{SimTime, SortedMap};
use podlab_session::{Load, LoadStats, Outcome};

use crate::pane::trace::origin::Origin;

/// The seconds that a column may stand for. Beyond them, it is whole minutes.
const STEPS: [u64; 8] = [1, 2, 3, 5, 10, 15, 20, 30];

/// Which column a second of the cluster's clock falls into.
#[derive(Clone, Copy)]
pub struct Axis {
    pub first: u64,
    /// The seconds in a column.
    pub step: u64,
    pub columns: u16,
}

impl Axis {
    pub fn new(arrival: SimTime, now: SimTime, columns: u16) -> Self {
        let seconds = now.as_secs().saturating_sub(arrival.as_secs()) + 1;
        let least = seconds.div_ceil(columns.max(1).into());
        let step = STEPS.into_iter().find(|step| *step >= least);
        Self { first: arrival.as_secs(), step: step.unwrap_or(least.next_multiple_of(60)), columns }
    }

    /// Seconds beyond either end fall into the column at that end.
    pub fn column(self, second: u64) -> u16 {
        let column = u16::try_from(second.saturating_sub(self.first) / self.step);
        column.unwrap_or(u16::MAX).min(self.columns.saturating_sub(1))
    }
}

/// The requests that were sent in one second.
#[derive(Clone, Copy)]
pub struct Second {
    pub at: u64,
    pub stats: LoadStats,
}

impl Second {
    pub fn answered(self) -> u64 {
        self.stats.of(Outcome::Ok)
    }
}

/// The seconds whose requests have all ended, newest first. Any other would look like a drop.
pub(crate) fn settled(load: &Load, now: SimTime) -> impl Iterator<Item = Second> {
    let oldest_open = now.saturating_sub(load.spec.timeout).as_secs();
    let is_open = move |second: &Second| {
        let is_short = second.stats.total() < u64::from(load.spec.rate);
        second.at >= now.as_secs() || is_short && second.at >= oldest_open && load.in_flight() > 0
    };
    load.seconds().rev().map(|(at, stats)| Second { at, stats }).skip_while(is_open)
}

/// The worst second of each column, since an average would hide a short outage in a long run.
pub fn columns(load: &Load, now: SimTime, axis: Axis) -> Vec<Option<Second>> {
    let mut columns: Vec<Option<Second>> = vec![None; axis.columns.max(1).into()];
    for second in settled(load, now).take_while(|second| second.at >= axis.first) {
        let worst = &mut columns[usize::from(axis.column(second.at))];
        if worst.is_none_or(|worst| second.stats.lost() >= worst.stats.lost()) {
            *worst = Some(second);
        }
    }
    columns
}

/// An action of the learner.
pub struct Cost<'a> {
    pub action: &'a Origin,
    /// It counts from 1.
    pub number: usize,
    pub column: u16,
    /// The requests that were lost from then until the next action.
    pub lost: u64,
}

/// Actions in the same column count as the last of them, with the losses of all.
pub fn costs<'a>(load: &Load, actions: &[&'a Origin], axis: Axis) -> Vec<Cost<'a>> {
    let seconds = load.seconds().rev().take_while(|(at, _)| *at >= axis.first);
    let losses: SortedMap<u64, u64> =
        seconds.map(|(at, stats)| (at, stats.lost())).filter(|(_, lost)| *lost > 0).collect();

    // A request counts in the second in which it was sent, so an action also costs those that were
    // in flight. If requests were being lost before those, they are not its doing.
    let latency = load.percentile(99).unwrap_or_default();
    let start = |action: &&Origin| {
        let in_flight = action.cause.at.saturating_sub(latency).as_secs();
        let was_losing = losses.contains_key(&in_flight.saturating_sub(1));
        if was_losing { action.cause.at.as_secs() } else { in_flight }
    };
    let starts: Vec<u64> = actions.iter().map(start).collect();

    let mut lost = vec![0; actions.len()];
    for (at, count) in &losses {
        if let Some(index) = starts.iter().rposition(|start| start <= at) {
            lost[index] += count;
        }
    }

    let mut costs: Vec<Cost<'a>> = Vec::new();
    for (index, (&action, lost)) in actions.iter().zip(lost).enumerate() {
        let column = axis.column(action.cause.at.as_secs());
        let earlier = costs.pop_if(|last| last.column == column).map_or(0, |last| last.lost);
        costs.push(Cost { action, number: index + 1, column, lost: earlier + lost });
    }
    costs
}
