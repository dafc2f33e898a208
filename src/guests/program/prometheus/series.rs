//! Time series storage: one series per label set.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};

use super::query::Matcher;

/// The label that holds the name of a metric.
pub const NAME: &str = "__name__";
/// How far back an instant query looks. Source: `promql/engine.go`, `defaultLookbackDelta`.
const LOOKBACK: SimDuration = SimDuration::from_secs(300);
const RETENTION: SimDuration = SimDuration::from_secs(3_600);

/// Labels of a series, its name among them.
pub type Labels = BTreeMap<Arc<str>, Arc<str>>;
/// `None` is a staleness marker.
type Sample = (SimTime, Option<f64>);

#[must_use]
pub fn labels<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Labels {
    let mut labels = Labels::new();
    for (name, value) in pairs {
        labels.insert(name.into(), value.into());
    }
    labels
}

/// All series.
#[derive(Clone, Debug, Default)]
pub struct Store {
    series: SortedMap<Labels, VecDeque<Sample>>,
}

impl Store {
    /// Appends one round of scrapes. Series that are missing from it are marked stale.
    pub fn append(&mut self, now: SimTime, samples: Vec<(Labels, f64)>) {
        let scraped: SortedMap<Labels, f64> = samples.into_iter().collect();
        self.series.retain(|labels, samples| {
            // The marker makes a series vanish from queries at once, and not after the lookback.
            if !scraped.contains_key(labels)
                && samples.back().is_some_and(|(_, value)| value.is_some())
            {
                samples.push_back((now, None));
            }
            while samples.front().is_some_and(|(at, _)| now.since(*at) > RETENTION) {
                samples.pop_front();
            }
            !samples.is_empty()
        });

        for (labels, value) in scraped {
            self.series.entry(labels).or_default().push_back((now, Some(value)));
        }
    }

    /// How many series there are.
    #[must_use]
    pub fn len(&self) -> usize {
        self.series.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.series.is_empty()
    }

    /// The labels of every series.
    pub fn labels(&self) -> impl Iterator<Item = &Labels> {
        self.series.keys()
    }

    /// The latest value of each matching series.
    #[must_use]
    pub(crate) fn instant_vector(&self, matchers: &[Matcher], now: SimTime) -> Vec<(Labels, f64)> {
        self.matching(matchers)
            .filter_map(|(labels, samples)| Some((labels.clone(), newest(samples, now)?)))
            .collect()
    }

    /// The samples in `(from, now]` of each matching series.
    #[must_use]
    pub(crate) fn range_vector(
        &self,
        matchers: &[Matcher],
        from: SimTime,
        now: SimTime,
    ) -> Vec<(Labels, Vec<(SimTime, f64)>)> {
        let mut vector = Vec::new();
        for (labels, samples) in self.matching(matchers) {
            let inside = samples.iter().filter(|(at, _)| *at > from && *at <= now);
            let values: Vec<_> = inside.filter_map(|(at, value)| Some((*at, (*value)?))).collect();
            if !values.is_empty() {
                vector.push((labels.clone(), values));
            }
        }
        vector
    }

    fn matching<'a>(
        &'a self,
        matchers: &'a [Matcher],
    ) -> impl Iterator<Item = (&'a Labels, &'a VecDeque<Sample>)> {
        self.series
            .iter()
            .filter(|(labels, _)| matchers.iter().all(|matcher| matcher.matches(labels)))
    }
}

/// The last value up to `now`, unless it is stale or too old.
fn newest(samples: &VecDeque<Sample>, now: SimTime) -> Option<f64> {
    let (at, value) = samples.iter().rev().find(|(at, _)| *at <= now)?;
    value.filter(|_| now.since(*at) < LOOKBACK)
}
