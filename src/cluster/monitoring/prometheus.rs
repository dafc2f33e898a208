//! Runs Prometheus: scrapes targets, evaluates rules and records the alerts that page someone.
//!
//! **Simplified.** All targets are scraped at one instant, outside the simulated traffic, so no
//! scrape is lost. Every server in the catalogue counts its responses as `http_requests_total`. The
//! exporter `podlab/front-door` represents the external load balancer: it counts the outcomes of
//! each load client's requests.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime, SortedMap};
use podlab_guest_program::Monitors;
use podlab_guest_program::prometheus::monitor::ScrapeResult;
use podlab_guest_program::prometheus::series::{NAME, labels};
use podlab_guest_program::prometheus::{AlertInstance, Job, Labels, Monitor, Role};
use podlab_machine::ContainerId;
use podlab_model::Meta;
use podlab_network::{Load, LoadStats, Outcome};

use crate::index::{NodeIndex, PrometheusIndex};
use crate::signal::Signal;
use crate::state::Cluster;

/// The component name in the image catalogue.
pub(crate) const COMPONENT: &str = "prometheus";
/// The exporter of the external load balancer.
const EDGE_EXPORTER: &str = "front-door";
/// The sidecar that triggers a reload when files change.
const RELOADER: &str = "config-reloader";
const FIRST_SCRAPE_DELAY: SimDuration = SimDuration::from_secs(2);
const DEFAULT_CONFIG_FILE: &str = "/etc/prometheus/prometheus.yml";

/// Latency histogram bounds in milliseconds. Source: `DefBuckets` of Prometheus's client libraries.
const BUCKETS: [u64; 11] = [5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000];

/// A Prometheus that runs, or has run, in a container.
#[derive(Clone, Debug)]
pub(crate) struct PrometheusProcess {
    node_index: NodeIndex,
    container: ContainerId,
    file: Arc<str>,
    /// The SIGHUP count at the last configuration load; `None` before the first.
    hangups: Option<u32>,
}

impl Cluster {
    /// The alerts that paged someone, oldest first.
    #[must_use]
    pub fn pages(&self) -> &[AlertInstance] {
        &self.monitoring.pages
    }

    /// The state of every running Prometheus.
    pub fn monitors(&self) -> impl Iterator<Item = &Monitor> {
        self.monitoring
            .prometheuses
            .iter()
            .filter_map(|one| self.nodes[one.node_index].machine.monitor(one.container))
    }

    pub(crate) fn start_prometheus(&mut self, node_index: NodeIndex, container: ContainerId) {
        let Some(running) = self.nodes[node_index].machine.container(container) else { return };
        let configured = running.argv.iter().find_map(|one| one.strip_prefix("--config.file="));
        let file = configured.unwrap_or(DEFAULT_CONFIG_FILE).into();
        let index = self.monitoring.prometheuses.push(PrometheusProcess {
            node_index,
            container,
            file,
            hangups: None,
        });
        self.schedule_after(FIRST_SCRAPE_DELAY, Signal::Prometheus(index));
    }

    /// Runs one scrape and rule evaluation, and schedules the next.
    pub(crate) fn on_prometheus(&mut self, index: PrometheusIndex) {
        let PrometheusProcess { node_index, container, .. } = self.monitoring.prometheuses[index];
        let now = self.now;
        if !self.nodes.is_running(node_index, container) {
            // Without Prometheus, alerts stop firing.
            self.monitoring.end_pages(now);
            return;
        }

        let mut log_lines = self.load_prometheus_config(index);
        let jobs = self.nodes[node_index]
            .machine
            .monitor(container)
            .map(|monitor| monitor.jobs())
            .unwrap_or_default();
        let scrapes =
            jobs.into_iter().map(|job| (job.clone(), self.scrape(node_index, &job))).collect();

        let machine = &mut self.nodes[node_index].machine;
        let result = machine.with_monitor(now, container, |monitor| {
            let (lines, alerts) = monitor.ingest(scrapes, now);
            (lines, alerts, monitor.interval(), monitor.memory_bytes())
        });
        let Some((lines, alerts, interval, bytes)) = result else { return };

        log_lines.extend(lines);
        for line in &log_lines {
            machine.write_component_log(now, container, line);
        }
        machine.set_component_memory(now, container, bytes);
        self.schedule_machine_wake(node_index);

        self.record_pages(alerts);
        self.schedule_after(interval, Signal::Prometheus(index));
    }

    fn record_pages(&mut self, alerts: Vec<AlertInstance>) {
        for alert in alerts {
            let is_same = |page: &&mut AlertInstance| {
                page.is_firing()
                    && page.name == alert.name
                    && page.labels == alert.labels
                    && page.since == alert.since
            };
            match self.monitoring.pages.iter_mut().find(is_same) {
                Some(page) => *page = alert,
                None => {
                    self.record(CauseId::NONE, "Prometheus", "call", &alert.name, &alert.summary);
                    self.monitoring.pages.push(alert);
                }
            }
        }
    }

    /// Loads the configuration at startup, after a SIGHUP, or on every scrape if there is a
    /// reloader sidecar. Returns log lines.
    fn load_prometheus_config(&mut self, index: PrometheusIndex) -> Vec<String> {
        let PrometheusProcess { node_index, container, ref file, hangups } =
            self.monitoring.prometheuses[index];
        let file = Arc::clone(file);
        let now = self.now;
        let machine = &mut self.nodes[node_index].machine;
        let current_hangups = machine.sighup_count(container);
        let sandbox = machine.container(container).map(|one| one.sandbox);
        let siblings: Vec<ContainerId> = machine
            .containers()
            .filter(|other| Some(other.sandbox) == sandbox)
            .map(|other| other.id)
            .collect();
        let has_reloader = siblings.iter().any(|id| machine.component_of(*id) == Some(RELOADER));

        if hangups == Some(current_hangups) && !has_reloader {
            return Vec::new();
        }

        let (_, main) =
            machine.read_matching_files(now, container, &file).pop().unwrap_or_default();
        // The configuration names the rule files, so read all that match before loading it.
        let patterns = machine
            .with_monitor(now, container, |monitor| monitor.rule_files(&main))
            .unwrap_or_default();
        let texts = patterns
            .iter()
            .flat_map(|pattern| machine.read_matching_files(now, container, pattern))
            .collect();
        let log_lines = machine
            .with_monitor(now, container, |monitor| monitor.load((&file, &main), texts, now));

        self.monitoring.prometheuses[index].hangups = Some(current_hangups);
        log_lines.unwrap_or_default()
    }

    fn scrape(&mut self, from: NodeIndex, job: &Job) -> Vec<ScrapeResult> {
        match &job.role {
            Role::Node => self.scrape_nodes(from),
            Role::Pod => self.scrape_pods(from),
            Role::Static(targets) => {
                targets.iter().map(|target| self.scrape_target(from, target)).collect()
            }
        }
    }

    fn can_scrape(&self, from: NodeIndex, to: NodeIndex) -> bool {
        self.nodes[to].is_on
            && self.networking.can_reach(&self.nodes[from].name, &self.nodes[to].name)
    }

    fn scrape_nodes(&mut self, from: NodeIndex) -> Vec<ScrapeResult> {
        let now = self.now;
        let mut scrapes = Vec::new();
        for index in self.nodes.indices() {
            let instance = self.nodes[index].name.to_string();
            let is_up = self.can_scrape(from, index) && self.actors[self.nodes[index].actor].is_up;
            let mut samples = Vec::new();
            if is_up {
                let entry = &mut self.nodes[index];
                let metrics = entry.kubelet.resource_metrics(&mut entry.machine, now);
                for one in &metrics.containers {
                    let named = |name| {
                        let pairs = [
                            ("namespace", &*one.namespace),
                            ("pod", &*one.pod),
                            ("container", &*one.name),
                        ];
                        labels(pairs.into_iter().chain([(NAME, name)]))
                    };
                    samples.push((
                        named("container_cpu_usage_seconds_total"),
                        one.counters.cpu as f64 / 1e6,
                    ));
                    samples.push((
                        named("container_memory_working_set_bytes"),
                        one.counters.memory as f64,
                    ));
                }

                samples.push((
                    labels([(NAME, "node_cpu_usage_seconds_total")]),
                    metrics.node.cpu as f64 / 1e6,
                ));
                samples.push((
                    labels([(NAME, "node_memory_working_set_bytes")]),
                    metrics.node.memory as f64,
                ));
            }

            scrapes.push(ScrapeResult { instance, is_up, samples });
        }
        scrapes
    }

    fn scrape_pods(&self, from: NodeIndex) -> Vec<ScrapeResult> {
        let mut scrapes = Vec::new();
        for (_, entry) in
            self.nodes.iter_enumerated().filter(|(index, _)| self.can_scrape(from, *index))
        {
            for pod in entry.kubelet.workers() {
                let meta = &pod.pod.metadata;
                let app = meta.label_map().get("app").map_or("", String::as_str);
                for response_counts in
                    pod.slots.iter().filter_map(|slot| entry.machine.response_counts(slot.current?))
                {
                    let sample = |(code, count): (&u16, &u64)| {
                        let code = code.to_string();
                        let pairs = [
                            ("namespace", meta.namespace()),
                            ("pod", meta.name()),
                            ("app", app),
                            ("code", &code),
                        ];
                        (
                            labels(pairs.into_iter().chain([(NAME, "http_requests_total")])),
                            *count as f64,
                        )
                    };
                    let samples = response_counts.iter().map(sample).collect();
                    scrapes.push(ScrapeResult {
                        instance: meta.name().to_owned(),
                        is_up: true,
                        samples,
                    });
                }
            }
        }
        scrapes
    }

    /// Scrapes a static target. Only the load balancer's exporter responds.
    fn scrape_target(&self, from: NodeIndex, target: &str) -> ScrapeResult {
        let down = ScrapeResult { instance: target.to_owned(), ..ScrapeResult::default() };
        let host = target.split(':').next().unwrap_or_default();
        for (_, entry) in
            self.nodes.iter_enumerated().filter(|(index, _)| self.can_scrape(from, *index))
        {
            for pod in entry.kubelet.workers().filter(|pod| pod.pod.is_ready()) {
                let is_exporter =
                    |id: &ContainerId| entry.machine.component_of(*id) == Some(EDGE_EXPORTER);
                let Some(exporter) =
                    pod.slots.iter().filter_map(|slot| slot.current).find(is_exporter)
                else {
                    continue;
                };
                let name = pod.pod.metadata.label_map().get("app").map_or("", String::as_str);
                if host.split('.').next() != Some(name) {
                    continue;
                }

                let container = entry.machine.container(exporter);
                let by_customer =
                    container.is_some_and(|one| one.argv.iter().any(|arg| arg == "--by-customer"));
                let since = container.and_then(|one| one.started_at).unwrap_or(self.now);
                let samples = self
                    .networking
                    .loads
                    .iter()
                    .flat_map(|load| edge_exporter_samples(load, by_customer.then_some(since)))
                    .collect();
                return ScrapeResult { instance: target.to_owned(), is_up: true, samples };
            }
        }
        down
    }
}

/// The HTTP status that a load balancer records for an outcome.
fn code(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Ok => "200",
        Outcome::Wrong => "500",
        Outcome::Refused | Outcome::Reset | Outcome::NoName | Outcome::Untrusted => "502",
        Outcome::TimedOut | Outcome::Denied => "504",
    }
}

/// The load balancer's metrics for one load client. `by_customer` adds a series per customer seen
/// since that time.
fn edge_exporter_samples(load: &Load, by_customer: Option<SimTime>) -> Vec<(Labels, f64)> {
    let service = load.spec.host.split('.').next().unwrap_or_default();
    let stats = load.total();
    let mut samples: SortedMap<Labels, f64> = SortedMap::new();
    for outcome in Outcome::ALL {
        let pairs =
            labels([(NAME, "http_requests_total"), ("service", service), ("code", code(outcome))]);
        *samples.entry(pairs).or_default() += LoadStats::of(&stats, outcome) as f64;
    }

    let mut observed = |bound: &str, count: u64| {
        let name = "http_request_duration_seconds_bucket";
        samples.insert(labels([(NAME, name), ("service", service), ("le", bound)]), count as f64);
    };
    for millis in BUCKETS {
        let bound = format!("{}.{:03}", millis / 1_000, millis % 1_000);
        let count = load.latency().count_within(SimDuration::from_millis(millis));
        observed(bound.trim_end_matches('0').trim_end_matches('.'), count);
    }
    observed("+Inf", load.latency().count());

    if let Some(since) = by_customer {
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
    samples.into_iter().collect()
}
