//! CPU and memory usage of nodes and containers over the last minutes.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::Kind;

use super::time_series::TimeSeries;

const SAMPLE_INTERVAL: SimDuration = SimDuration::from_secs(5);
const SAMPLES_KEPT: u64 = 72;
/// With more containers than this only nodes are sampled, since it would take too long.
const CONTAINERS_MAX: usize = 400;
/// The sample of a node reads all its processes. So the interval grows by [`SAMPLE_INTERVAL`] for
/// every so many Pods.
const PODS_PER_SKIPPED_SAMPLE: usize = 2_000;
/// Leaves one sample a minute.
const SKIPPED_MAX: usize = 11;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sample {
    pub at: SimTime,
    /// In thousandths of a CPU.
    pub cpu: u64,
    /// In bytes.
    pub memory: u64,
}

/// What a series measures.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    /// Empty for a node.
    namespace: Arc<str>,
    /// Empty for a node.
    pod: Arc<str>,
    /// The container or the node.
    name: Arc<str>,
}

#[derive(Clone, Debug)]
pub struct UsageHistory(TimeSeries<Key, Sample>);

impl Default for UsageHistory {
    fn default() -> Self {
        Self(TimeSeries::new(SAMPLE_INTERVAL, SAMPLES_KEPT))
    }
}

fn samples(cluster: &Cluster) -> Vec<(Key, Sample)> {
    let at = cluster.now();
    let mut samples = Vec::new();
    // Counts no further than the limit.
    let count = cluster
        .nodes()
        .iter()
        .flat_map(|node| node.machine.containers())
        .take(CONTAINERS_MAX + 1)
        .count();

    for node in cluster.nodes().iter().filter(|node| node.is_on) {
        let machine = &node.machine;
        let sample = Sample { at, cpu: machine.usage().cpu_milli, memory: machine.memory_used() };
        let key =
            Key { namespace: Arc::default(), pod: Arc::default(), name: Arc::clone(&node.name) };
        samples.push((key, sample));

        for sandbox in machine.sandboxes().take_while(|_| count <= CONTAINERS_MAX) {
            for container in sandbox.containers.values().filter(|one| one.init.is_some()) {
                let usage = machine.container_usage(container.id);
                let config = &sandbox.config;
                let name = Arc::clone(&container.config.name);
                let key = Key {
                    namespace: Arc::clone(&config.namespace),
                    pod: Arc::clone(&config.name),
                    name,
                };
                samples
                    .push((key, Sample { at, cpu: usage.cpu_milli, memory: usage.memory_bytes }));
            }
        }
    }

    samples
}

impl UsageHistory {
    /// Takes a sample if one is due.
    pub(crate) fn sample(&mut self, cluster: &Cluster) {
        if self.0.is_due(cluster.now()) {
            self.0.sample(cluster.now(), || samples(cluster));
            self.0.skip((cluster.count_of(Kind::Pod) / PODS_PER_SKIPPED_SAMPLE).min(SKIPPED_MAX));
        }
    }

    pub(crate) fn truncate_after(&mut self, at: SimTime) {
        self.0.truncate_after(at);
    }

    pub fn of_container(
        &self,
        namespace: &str,
        pod: &str,
        container: &str,
        now: SimTime,
    ) -> Vec<Sample> {
        let key = Key { namespace: namespace.into(), pod: pod.into(), name: container.into() };
        self.0.values(&key, now).map(|(_, sample)| *sample).collect()
    }

    pub fn of_node(&self, node: &str, now: SimTime) -> Vec<Sample> {
        self.of_container("", "", node, now)
    }
}
