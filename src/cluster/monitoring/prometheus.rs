//! Runs Prometheus: loads its configuration, scrapes, evaluates rules and records the alerts that
//! page someone.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_guest_program::Monitors;
use podlab_guest_program::prometheus::{AlertInstance, Monitor};
use podlab_machine::{ContainerId, Machine};

use super::{Targets, exporters};
use crate::index::{IndexVec, PrometheusIndex};
use crate::nodes::machines::Machines;
use crate::nodes::{Nodes, Placement};
use crate::signal::Signal;
use crate::timeline::Timeline;

/// The component name in the image catalogue.
pub(crate) const COMPONENT: &str = "prometheus";
/// The sidecar that triggers a reload when files change.
const RELOADER: &str = "config-reloader";
const FIRST_SCRAPE_DELAY: SimDuration = SimDuration::from_secs(2);
const DEFAULT_CONFIG_FILE: &str = "/etc/prometheus/prometheus.yml";

/// Every Prometheus that runs, or has run, in a container.
#[derive(Clone, Debug, Default)]
pub(super) struct PrometheusServers {
    processes: IndexVec<PrometheusIndex, Process>,
    /// The alerts that paged someone, oldest first.
    pages: Vec<AlertInstance>,
}

#[derive(Clone, Debug)]
struct Process {
    placement: Placement,
    config_file: Arc<str>,
    /// The SIGHUP count at the last configuration load; `None` before the first.
    hangups: Option<u32>,
}

impl PrometheusServers {
    pub(super) fn pages(&self) -> &[AlertInstance] {
        &self.pages
    }

    pub(super) fn monitors<'a>(&'a self, nodes: &'a Nodes) -> impl Iterator<Item = &'a Monitor> {
        let placements = self.processes.iter().map(|process| process.placement);
        placements
            .filter_map(|Placement { node, container }| nodes[node].machine.prometheus(container))
    }

    pub(super) fn start(&mut self, placement: Placement, machines: &mut Machines<'_>) {
        let Some(container) = machines.nodes.container(placement) else { return };
        let configured = container.argv.iter().find_map(|arg| arg.strip_prefix("--config.file="));
        let config_file = configured.unwrap_or(DEFAULT_CONFIG_FILE).into();

        let index = self.processes.push(Process { placement, config_file, hangups: None });
        machines.timeline.schedule_after(FIRST_SCRAPE_DELAY, Signal::Prometheus(index));
    }

    /// Runs one scrape and rule evaluation, and schedules the next.
    pub(super) fn scrape(&mut self, index: PrometheusIndex, targets: &mut Targets<'_>) {
        let placement = self.processes[index].placement;
        let Placement { node, container } = placement;
        let now = targets.machines.now();
        if !targets.machines.nodes.is_running(placement) {
            // Without Prometheus, alerts stop firing.
            return self.end_pages(now);
        }

        let machine = &mut targets.machines.nodes[node].machine;
        let mut log_lines = self.processes[index].load_config_if_due(machine, now);
        let jobs = machine.prometheus(container).map(Monitor::jobs).unwrap_or_default();
        let mut scrapes = Vec::new();
        for job in jobs {
            let results = exporters::scrape(&job, node, targets);
            scrapes.push((job, results));
        }

        let machine = &mut targets.machines.nodes[node].machine;
        let ingested = machine.with_prometheus(now, container, |monitor| {
            (monitor.ingest(scrapes, now), monitor.interval(), monitor.memory_bytes())
        });
        let Some(((lines, alerts), interval, memory_bytes)) = ingested else { return };

        log_lines.extend(lines);
        for line in &log_lines {
            machine.write_component_log(now, container, line);
        }
        machine.set_component_memory(now, container, memory_bytes);
        targets.machines.wake(node);

        let timeline = &mut targets.machines.timeline;
        for alert in alerts {
            self.record_page(alert, timeline);
        }
        timeline.schedule_after(interval, Signal::Prometheus(index));
    }

    /// An alert pages once, when it begins to fire; after that its entry is only updated.
    fn record_page(&mut self, alert: AlertInstance, timeline: &mut Timeline<'_>) {
        let known = self.pages.iter_mut().find(|page| {
            page.is_firing()
                && page.name == alert.name
                && page.labels == alert.labels
                && page.since == alert.since
        });
        match known {
            Some(page) => *page = alert,
            None => {
                timeline.record(CauseId::NONE, "Prometheus", "call", &alert.name, &alert.summary);
                self.pages.push(alert);
            }
        }
    }

    fn end_pages(&mut self, now: SimTime) {
        for page in self.pages.iter_mut().filter(|page| page.is_firing()) {
            page.ended_at = Some(now);
        }
    }
}

impl Process {
    /// Loads the configuration at startup, after a SIGHUP, or on every scrape if there is a
    /// reloader sidecar. Returns log lines.
    fn load_config_if_due(&mut self, machine: &mut Machine, now: SimTime) -> Vec<String> {
        let container = self.placement.container;
        let hangups = Some(machine.sighup_count(container));
        if self.hangups == hangups && !has_reloader(machine, container) {
            return Vec::new();
        }
        self.hangups = hangups;

        // The configuration names the rule files, so read all that match before loading it.
        let file = &self.config_file;
        let (_, config) =
            machine.read_matching_files(now, container, file).pop().unwrap_or_default();
        let patterns =
            machine.with_prometheus(now, container, |monitor| monitor.rule_files(&config));
        let rule_files = patterns
            .iter()
            .flatten()
            .flat_map(|pattern| machine.read_matching_files(now, container, pattern))
            .collect();

        machine
            .with_prometheus(now, container, |monitor| {
                monitor.load((file, &config), rule_files, now)
            })
            .unwrap_or_default()
    }
}

fn has_reloader(machine: &Machine, container: ContainerId) -> bool {
    let sandbox = machine.container(container).map(|container| container.sandbox);
    machine.containers().any(|other| {
        Some(other.sandbox) == sandbox && machine.component_of(other.id) == Some(RELOADER)
    })
}
