//! The last two metric points of every node and container. CPU usage is the rate between them.
//!
//! Models `pkg/storage` of metrics-server 0.8
//! (<https://github.com/kubernetes-sigs/metrics-server>).

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_model::metrics::{SampleWindow, Usage};

/// A container that is younger than the resolution is measured from its start, if it is at least
/// this old.
/// Source: `freshContainerMinMetricsResolution`.
const FRESH_CONTAINER_MIN_AGE: SimDuration = SimDuration::from_secs(10);

/// Namespace and name of a Pod.
pub type PodName = (Arc<str>, Arc<str>);

/// Counters at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The start time of the node or container.
    pub started_at: SimTime,
    /// The scrape time.
    pub at: SimTime,
    /// Processor time used since the start, in microseconds.
    pub cpu: u64,
    /// Bytes of memory in use.
    pub memory: u64,
}

/// The result of one scrape of all kubelets.
#[derive(Clone, Debug, Default)]
pub struct Batch {
    /// By name of the node.
    pub nodes: BTreeMap<Arc<str>, Point>,
    /// By Pod, then by name of the container.
    pub pods: BTreeMap<PodName, BTreeMap<Arc<str>, Point>>,
}

/// The last two scrapes.
#[derive(Clone, Debug, Default)]
pub struct Points {
    last: Batch,
    previous: Batch,
}

impl Points {
    /// Stores a scrape; `resolution` is the scrape interval.
    pub(crate) fn store(&mut self, new: Batch, resolution: SimDuration) {
        let mut previous = Batch::default();
        for (name, point) in &new.nodes {
            if let Some(last) = self.last.nodes.get(name).filter(|last| last.at < point.at) {
                previous.nodes.insert(Arc::clone(name), *last);
            }
        }

        for (pod, containers) in &new.pods {
            let last = self.last.pods.get(pod);
            let mut found = BTreeMap::new();
            for (name, point) in containers {
                if let Some(baseline) =
                    baseline(point, last.and_then(|last| last.get(name)), resolution)
                {
                    found.insert(Arc::clone(name), baseline);
                }
            }
            if !found.is_empty() {
                previous.pods.insert(pod.clone(), found);
            }
        }

        self.last = new;
        self.previous = previous;
    }

    /// Whether any node or Pod has two points.
    #[must_use]
    pub(crate) fn is_ready(&self) -> bool {
        !self.previous.nodes.is_empty() || !self.previous.pods.is_empty()
    }

    /// What a node uses; `None` before it was measured twice.
    #[must_use]
    pub fn node(&self, name: &str) -> Option<(SampleWindow, Usage)> {
        usage(self.last.nodes.get(name)?, self.previous.nodes.get(name)?)
    }

    /// What the containers of a Pod use; `None` before each of them was measured twice.
    #[must_use]
    pub fn pod(&self, pod: &PodName) -> Option<(SampleWindow, BTreeMap<String, Usage>)> {
        let last = self.last.pods.get(pod)?;
        let previous = self.previous.pods.get(pod)?;
        let mut containers = BTreeMap::new();
        let mut earliest: Option<SampleWindow> = None;
        for (name, point) in last {
            let (measured, usage) = usage(point, previous.get(name)?)?;
            containers.insert(name.to_string(), usage);
            // The Pod's window is that of the container that was measured first.
            earliest = Some(
                earliest.filter(|first| first.timestamp <= measured.timestamp).unwrap_or(measured),
            );
        }
        Some((earliest?, containers))
    }
}

/// The earlier point from which a container's CPU rate is computed.
fn baseline(new: &Point, last: Option<&Point>, resolution: SimDuration) -> Option<Point> {
    let age = new.at.since(new.started_at);
    if new.started_at < new.at && age < resolution && age >= FRESH_CONTAINER_MIN_AGE {
        return Some(Point { at: new.started_at, cpu: 0, ..*new });
    }
    // Points from before a container restart are not comparable.
    last.filter(|last| new.started_at < last.at && last.at < new.at).copied()
}

fn usage(last: &Point, previous: &Point) -> Option<(SampleWindow, Usage)> {
    // The counter was reset, so the difference would be meaningless.
    if last.started_at < previous.started_at || last.cpu < previous.cpu {
        return None;
    }
    let window = last.at.since(previous.at);
    Some((
        SampleWindow { timestamp: last.at, window },
        Usage::from_cpu_time(last.cpu - previous.cpu, window, last.memory),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    const RESOLUTION: SimDuration = SimDuration::from_secs(15);

    fn scrape(started: u64, at: u64, cpu: u64) -> Batch {
        let point = Point {
            started_at: SimTime::from_secs(started),
            at: SimTime::from_secs(at),
            cpu,
            memory: 1 << 20,
        };
        let pods = [(("a".into(), "web".into()), [("web".into(), point)].into())].into();
        Batch {
            nodes: [("node-1".into(), Point { started_at: SimTime::ZERO, ..point })].into(),
            pods,
        }
    }

    fn cpu(points: &Points) -> Option<String> {
        let (_, containers) = points.pod(&("a".into(), "web".into()))?;
        Some(containers["web"].cpu.to_string())
    }

    #[test]
    fn a_pod_has_metrics_after_two_rounds() {
        let mut points = Points::default();
        points.store(scrape(1, 30, 0), RESOLUTION);
        assert!(!points.is_ready());
        points.store(scrape(1, 45, 1_500_000), RESOLUTION);
        assert_eq!(cpu(&points).unwrap(), "100m");
        assert_eq!(points.node("node-1").unwrap().0.window, RESOLUTION);
    }

    #[test]
    fn a_young_container_is_measured_from_its_start_and_a_restarted_one_anew() {
        let mut points = Points::default();
        points.store(scrape(20, 30, 1_000_000), RESOLUTION);
        assert_eq!(cpu(&points).unwrap(), "100m");
        points.store(scrape(40, 45, 50_000), RESOLUTION);
        assert_eq!(cpu(&points), None);
    }
}
