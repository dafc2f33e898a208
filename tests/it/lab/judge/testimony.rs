//! What the witness has seen. Times are seconds since the arrival.

use podlab_engine::SortedMap;
use podlab_network::load::LoadStats;
use serde_json::Value;

/// The report rounds to whole seconds, and each side may notice a change a look late.
pub(super) const SLACK: f64 = 1.2;
pub(super) const LOOKS_A_SECOND: f64 = 10.0;

#[derive(Clone, Copy, Debug)]
pub(super) struct Period {
    pub(super) from: f64,
    pub(super) to: f64,
}

impl Period {
    pub(super) fn around(at: f64) -> Self {
        Self { from: at - SLACK, to: at + SLACK }
    }

    /// Negative if the two do not touch.
    pub(super) fn overlap(self, other: Self) -> f64 {
        self.to.min(other.to) - self.from.max(other.from)
    }

    /// Its start, and every second after that.
    pub(super) fn instants(self) -> impl Iterator<Item = f64> {
        (0..).map(move |it| self.from + f64::from(it)).take_while(move |it| *it <= self.to)
    }
}

/// A time in which an object did not change. A fact has the name of the span's field, if there is one.
pub(super) struct Stretch {
    pub(super) period: Period,
    pub(super) facts: Value,
}

#[derive(Default)]
pub(super) struct Testimony {
    pub(super) end: f64,
    /// By the kind and the name of a lane, as in `pod/solo`. An answer of kubectl lasts an instant.
    pub(super) tracks: SortedMap<String, Vec<Stretch>>,
    /// Each client's counters at each look.
    pub(super) clients: SortedMap<String, Vec<LoadStats>>,
}

impl Testimony {
    pub(super) fn since(&self, from: f64) -> Period {
        Period { from, to: self.end }
    }

    pub(super) fn keys<'a>(&'a self, kind: &'a str) -> impl Iterator<Item = &'a str> {
        self.tracks.keys().map(String::as_str).filter(move |it| it.starts_with(kind))
    }

    /// A key that ends with a slash stands for all of its kind.
    pub(super) fn during(&self, key: &str, period: Period) -> impl Iterator<Item = &Stretch> {
        let tracks = self
            .tracks
            .iter()
            .filter(move |(own, _)| *own == key || key.ends_with('/') && own.starts_with(key));
        tracks.flat_map(|(_, track)| track).filter(move |it| it.period.overlap(period) >= 0.0)
    }

    pub(super) fn ever(&self, key: &str, period: Period, holds: impl Fn(&Value) -> bool) -> bool {
        self.during(key, period).any(|it| holds(&it.facts))
    }

    pub(super) fn seconds(&self, key: &str, period: Period, holds: impl Fn(&Value) -> bool) -> f64 {
        self.during(key, period)
            .filter(|it| holds(&it.facts))
            .map(|it| it.period.overlap(period))
            .sum()
    }

    /// Whether the kubelet of a Pod could not report to the API.
    pub(super) fn is_unheard(&self, pod: &str, at: f64) -> bool {
        let is_silent =
            |node: &str| self.ever(&format!("silence/{node}"), Period::around(at), |_| true);
        is_silent("master-1")
            || self.ever(pod, self.since(0.0), |it| it["node"].as_str().is_some_and(is_silent))
    }

    /// By how much a counter has grown, for one client or for all.
    pub(super) fn count(
        &self,
        client: Option<&str>,
        period: Period,
        counter: impl Fn(&LoadStats) -> u64,
    ) -> f64 {
        let clients = self.clients.iter().filter(|(name, _)| client.is_none_or(|it| it == *name));
        let growths = clients.map(|(_, looks)| {
            let read = |at: f64| {
                counter(&looks[((at * LOOKS_A_SECOND).round() as usize).min(looks.len() - 1)])
            };
            read(period.to).saturating_sub(read(period.from))
        });
        growths.sum::<u64>() as f64
    }

    pub(super) fn lost(&self, client: Option<&str>, period: Period) -> f64 {
        self.count(client, period, LoadStats::lost)
    }
}

pub(super) fn lacks_pods(workload: &Value) -> bool {
    workload["ready"].as_u64() < workload["wanted"].as_u64()
}

pub(super) fn has_no_pod(workload: &Value) -> bool {
    lacks_pods(workload) && workload["ready"] == 0
}

pub(super) fn is_unwell(workload: &Value) -> bool {
    lacks_pods(workload) || workload["outdated"] == true || workload["failed"] == true
}

pub(super) fn is_machine_well(node: &Value) -> bool {
    node["off"] == false && node["ready"] == true && node["cordoned"] == false
}
