//! The memory model of Heapster, the retired metrics collector. It scrapes every kubelet, retains
//! the samples and pushes them to a sink, so its memory grows with cluster size and retention until
//! it is OOM-killed.
//!
//! Models <https://github.com/kubernetes-retired/heapster>: `metrics/heapster.go`,
//! `metrics/sinks/metric`. The sizes are podlab's own, chosen so that they agree with what its
//! add-on asked of addon-resizer: 140Mi and 4Mi more per node of 30 Pods. **Not modelled.**
//! eventer, other sinks than InfluxDB, the model API beyond `/healthz`.

use std::collections::VecDeque;

use podlab_engine::{SimDuration, SimTime};

/// `--metric_resolution` when it is not given. Source: `metrics/options`.
const DEFAULT_RESOLUTION: SimDuration = SimDuration::from_secs(60);
/// Source: `metrics/manager`, `MinMetricResolution`.
const RESOLUTION_MIN: SimDuration = SimDuration::from_secs(5);
/// The retention of the in-memory sink. Source: `metricsink.NewMetricSink`, 15 minutes.
const DEFAULT_RETENTION: SimDuration = SimDuration::from_secs(15 * 60);
/// Memory use before the first scrape.
const BASE_BYTES: u64 = 48 << 20;
/// One sample of a node, Pod or container: 30 single-container Pods make 4 MiB in 15 scrapes.
const POINT_BYTES: u64 = 4_600;

#[derive(Clone, Debug)]
pub struct Heapster {
    resolution: SimDuration,
    retention: SimDuration,
    has_sink: bool,
    scrapes: VecDeque<(SimTime, u64)>,
}

impl Heapster {
    #[must_use]
    pub fn new<'a>(arguments: impl Iterator<Item = &'a str> + Clone) -> Self {
        let resolution =
            flag_value(arguments.clone(), "metric_resolution").and_then(SimDuration::parse);
        let retention =
            flag_value(arguments.clone(), "cache_duration").and_then(SimDuration::parse);
        Self {
            resolution: resolution.unwrap_or(DEFAULT_RESOLUTION).max(RESOLUTION_MIN),
            retention: retention.unwrap_or(DEFAULT_RETENTION),
            has_sink: flag_value(arguments, "sink").is_some(),
            scrapes: VecDeque::new(),
        }
    }

    /// The scrape interval.
    #[must_use]
    pub fn resolution(&self) -> SimDuration {
        self.resolution
    }

    /// Records a scrape of `count` nodes, Pods and containers; returns the memory use in bytes.
    pub fn record_scrape(&mut self, now: SimTime, count: u64) -> u64 {
        self.scrapes.push_back((now, count));
        // The newest scrape is always retained, because the API serves it.
        while self.scrapes.len() > 1
            && self.scrapes.front().is_some_and(|(at, _)| now.since(*at) >= self.retention)
        {
            self.scrapes.pop_front();
        }

        let points: u64 = self.scrapes.iter().map(|(_, count)| count).sum();
        // A sink needs two more copies: the batch being sent and the one being filled.
        let batches = if self.has_sink { 2 * count } else { 0 };
        BASE_BYTES + (points + batches) * POINT_BYTES
    }
}

/// The value of `-name=value` or `--name=value`.
fn flag_value<'a>(mut arguments: impl Iterator<Item = &'a str>, name: &str) -> Option<&'a str> {
    arguments
        .find_map(|argument| argument.trim_start_matches('-').strip_prefix(name)?.strip_prefix('='))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// MiB after 20 minutes with so many nodes of 30 Pods.
    fn mebibytes(arguments: &[&str], nodes: u64) -> u64 {
        let mut heapster = Heapster::new(arguments.iter().copied());
        let mut now = SimTime::ZERO;
        let mut bytes = 0;
        while now < SimTime::from_secs(1_200) {
            now += heapster.resolution();
            bytes = heapster.record_scrape(now, nodes * 61);
        }
        bytes >> 20
    }

    #[test]
    fn memory_grows_with_cluster_size_and_retention() {
        assert_eq!(mebibytes(&["/heapster"], 1), 52);
        assert_eq!(mebibytes(&["/heapster"], 50), 248);
        assert!(
            mebibytes(&["/heapster", "--sink=influxdb:http://monitoring-influxdb:8086"], 50) > 270
        );
        assert!(mebibytes(&["/heapster", "--cache_duration=2m"], 50) < 80);
        assert!(mebibytes(&["/heapster", "--cache_duration=0"], 50) < 65);
        assert!(mebibytes(&["/heapster", "--metric_resolution=5s"], 50) > 2_000);
    }
}
