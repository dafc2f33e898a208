//! What the targets of a Prometheus export: kubelets, Pods and the external load balancer.
//!
//! **Simplified.** All targets are scraped at one instant, outside the simulated traffic, so no
//! scrape is lost. Every server in the catalogue counts its responses as `http_requests_total`. The
//! exporter `podlab/front-door` represents the external load balancer: it counts the outcomes of
//! each load client's requests.

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_guest_program::prometheus::monitor::ScrapeResult;
use podlab_guest_program::prometheus::series::{NAME, labels};
use podlab_guest_program::prometheus::{Job, Labels, Role};
use podlab_kubelet::ResourceMetrics;
use podlab_machine::kernel::Container;
use podlab_model::{Meta, Pod};
use podlab_network::{Load, Outcome};

use super::Targets;
use crate::index::NodeIndex;
use crate::nodes::node::ClusterNode;

/// The exporter of the external load balancer.
const EDGE_EXPORTER: &str = "front-door";
/// Latency histogram bounds in milliseconds. Source: `DefBuckets` of Prometheus's client libraries.
const BUCKETS: [u64; 11] = [5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000];

type Sample = (Labels, f64);

/// Scrapes the targets of a job for a Prometheus on the node `from`.
pub(super) fn scrape(job: &Job, from: NodeIndex, targets: &mut Targets<'_>) -> Vec<ScrapeResult> {
    match &job.role {
        Role::Node => {
            targets.machines.nodes.indices().map(|node| scrape_node(node, from, targets)).collect()
        }
        Role::Pod => targets.reachable_from(from).flat_map(scrape_pods).collect(),
        Role::Static(addresses) => {
            addresses.iter().map(|address| scrape_static(address, from, targets)).collect()
        }
    }
}

fn scrape_node(node: NodeIndex, from: NodeIndex, targets: &mut Targets<'_>) -> ScrapeResult {
    let instance = targets.machines.nodes[node].name.to_string();
    let is_up = targets.can_reach(from, node) && targets.is_kubelet_up(node);
    let samples = if is_up { kubelet_samples(&targets.resource_metrics(node)) } else { Vec::new() };
    ScrapeResult { instance, is_up, samples }
}

fn kubelet_samples(metrics: &ResourceMetrics) -> Vec<Sample> {
    let mut samples = Vec::new();
    for container in &metrics.containers {
        for (name, value) in [
            ("container_cpu_usage_seconds_total", container.counters.cpu as f64 / 1e6),
            ("container_memory_working_set_bytes", container.counters.memory as f64),
        ] {
            let pairs = [
                ("namespace", &*container.namespace),
                ("pod", &*container.pod),
                ("container", &*container.name),
                (NAME, name),
            ];
            samples.push((labels(pairs), value));
        }
    }

    samples.push((labels([(NAME, "node_cpu_usage_seconds_total")]), metrics.node.cpu as f64 / 1e6));
    samples.push((labels([(NAME, "node_memory_working_set_bytes")]), metrics.node.memory as f64));
    samples
}

/// One result for each container on the node that counts its responses.
fn scrape_pods(node: &ClusterNode) -> Vec<ScrapeResult> {
    let mut scrapes = Vec::new();
    for worker in node.kubelet.workers() {
        let pod = &worker.pod;
        for counts in
            worker.slots.iter().filter_map(|slot| node.machine.response_counts(slot.current?))
        {
            let samples =
                counts.iter().map(|(code, count)| response_sample(pod, *code, *count)).collect();
            scrapes.push(ScrapeResult {
                instance: pod.metadata.name().to_owned(),
                is_up: true,
                samples,
            });
        }
    }
    scrapes
}

fn response_sample(pod: &Pod, code: u16, count: u64) -> Sample {
    let pairs = [
        ("namespace", pod.metadata.namespace()),
        ("pod", pod.metadata.name()),
        ("app", app_of(pod)),
        ("code", &code.to_string()),
        (NAME, "http_requests_total"),
    ];
    (labels(pairs), count as f64)
}

fn app_of(pod: &Pod) -> &str {
    pod.metadata.label_map().get("app").map_or("", String::as_str)
}

/// Scrapes a static target. Only the load balancer's exporter responds.
fn scrape_static(address: &str, from: NodeIndex, targets: &Targets<'_>) -> ScrapeResult {
    let instance = address.to_owned();
    // No DNS is asked: the Service is taken to be named like the `app` label of its Pods.
    let service = address.split([':', '.']).next().unwrap_or_default();
    let Some(exporter) =
        targets.reachable_from(from).find_map(|node| find_edge_exporter(node, service))
    else {
        return ScrapeResult { instance, ..ScrapeResult::default() };
    };

    let by_customer = exporter.argv.iter().any(|arg| arg == "--by-customer");
    let customers_since =
        by_customer.then(|| exporter.started_at.unwrap_or(targets.machines.now()));
    let samples =
        targets.loads.iter().flat_map(|load| edge_samples(load, customers_since)).collect();
    ScrapeResult { instance, is_up: true, samples }
}

fn find_edge_exporter<'a>(node: &'a ClusterNode, app: &str) -> Option<&'a Container> {
    let workers =
        node.kubelet.workers().filter(|worker| worker.pod.is_ready() && app_of(&worker.pod) == app);
    let mut containers =
        workers.flat_map(|worker| worker.slots.iter().filter_map(|slot| slot.current));
    let exporter = containers.find(|id| node.machine.component_of(*id) == Some(EDGE_EXPORTER))?;
    node.machine.container(exporter)
}

/// The load balancer's metrics for one load client. `customers_since` adds a series per customer
/// seen since that time.
fn edge_samples(load: &Load, customers_since: Option<SimTime>) -> SortedMap<Labels, f64> {
    let service = load.spec.host.split('.').next().unwrap_or_default();
    let stats = load.total();
    let mut samples: SortedMap<Labels, f64> = SortedMap::new();
    for outcome in Outcome::ALL {
        let series =
            labels([(NAME, "http_requests_total"), ("service", service), ("code", code(outcome))]);
        *samples.entry(series).or_default() += stats.of(outcome) as f64;
    }

    for millis in BUCKETS {
        let seconds = format!("{}.{:03}", millis / 1_000, millis % 1_000);
        let bound = seconds.trim_end_matches('0').trim_end_matches('.');
        let count = load.latency().count_within(SimDuration::from_millis(millis));
        samples.insert(bucket(service, bound), count as f64);
    }
    samples.insert(bucket(service, "+Inf"), load.latency().count() as f64);

    if let Some(since) = customers_since {
        // Every request comes from a different customer.
        for number in 0..load.since(since).total() {
            let customer = format!("c{number:06}");
            let pairs = [
                (NAME, "http_customer_requests_total"),
                ("service", service),
                ("customer", &customer),
            ];
            samples.insert(labels(pairs), 1.0);
        }
    }
    samples
}

fn bucket(service: &str, bound: &str) -> Labels {
    labels([(NAME, "http_request_duration_seconds_bucket"), ("service", service), ("le", bound)])
}

/// The HTTP status that a load balancer records for an outcome.
fn code(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Ok => "200",
        Outcome::Wrong | Outcome::AssumedCall => "500",
        Outcome::Refused | Outcome::Reset | Outcome::NoName | Outcome::Untrusted => "502",
        Outcome::TimedOut | Outcome::Denied => "504",
    }
}
