//! The metrics endpoints of a kubelet: `/stats/summary`, `/metrics/resource` and
//! `/metrics/cadvisor`.
//!
//! Models `pkg/kubelet/server/stats/summary.go`,
//! `pkg/kubelet/metrics/collectors/resource_metrics.go`, and those metrics of cAdvisor that
//! dashboards use. **Not modelled:** page faults, inodes of volumes, network counters, system
//! daemons.

use serde_json::{Value, json};

use podlab_engine::SimTime;
use podlab_machine::{ContainerId, Machine};
use podlab_model::Meta;
use podlab_model::time::{TimeZone, rfc3339_in, timestamp};

use crate::kubelet::Kubelet;
use crate::pod::worker::PodWorker;
use crate::server::cadvisor::Counters;
use crate::server::node_logs;

/// A metric in the text format of Prometheus. `value` computes one of its samples.
struct Family<F> {
    name: &'static str,
    kind: &'static str,
    help: &'static str,
    value: F,
}

type CounterValue = fn(&Counters) -> String;
type ContainerValue = fn(&Machine, ContainerId) -> String;

/// Each exists for containers and for the node. That word goes before the name, and for `{}`.
const RESOURCE_FAMILIES: [Family<CounterValue>; 2] = [
    Family {
        name: "cpu_usage_seconds_total",
        kind: "counter",
        help: "Cumulative cpu time consumed by the {} in core-seconds",
        value: |counters| seconds(counters.cpu),
    },
    Family {
        name: "memory_working_set_bytes",
        kind: "gauge",
        help: "Current working set of the {} in bytes",
        value: |counters| counters.memory.to_string(),
    },
];

const CADVISOR_FAMILIES: [Family<ContainerValue>; 6] = [
    Family {
        name: "container_cpu_usage_seconds_total",
        kind: "counter",
        help: "Cumulative cpu time consumed in seconds.",
        value: |machine, id| seconds(machine.container_cpu_micros(id)),
    },
    Family {
        name: "container_memory_usage_bytes",
        kind: "gauge",
        help: "Current memory usage in bytes, including all memory regardless of when it was \
               accessed",
        value: |machine, id| machine.container_usage(id).memory_bytes.to_string(),
    },
    Family {
        name: "container_memory_working_set_bytes",
        kind: "gauge",
        help: "Current working set in bytes.",
        value: |machine, id| machine.container_usage(id).memory_bytes.to_string(),
    },
    Family {
        name: "container_spec_memory_limit_bytes",
        kind: "gauge",
        help: "Memory limit for the container.",
        value: |machine, id| memory_limit(machine, id).unwrap_or(0).to_string(),
    },
    Family {
        name: "container_fs_usage_bytes",
        kind: "gauge",
        help: "Number of bytes that are consumed by the container on this filesystem.",
        value: |machine, id| machine.container_usage(id).disk_bytes.to_string(),
    },
    Family {
        name: "container_processes",
        kind: "gauge",
        help: "Number of processes running inside the container.",
        value: |machine, id| machine.container_usage(id).processes.to_string(),
    },
];

/// The sums over the running containers of a Pod.
#[derive(Default)]
struct PodUsage {
    cpu_milli: u64,
    cpu_micros: u64,
    memory_bytes: u64,
    disk_bytes: u64,
    processes: u64,
}

impl Kubelet {
    /// The response of the kubelet's HTTP server. `None` if the path does not exist.
    #[must_use]
    pub fn http_get(
        &self,
        path: &str,
        machine: &mut Machine,
        now: SimTime,
    ) -> Option<(&'static str, String)> {
        const TEXT: &str = "text/plain; version=0.0.4; charset=utf-8";
        // The CPU counters are brought up to this instant before they are read.
        machine.settle_cpu(now);
        match path.split('?').next().unwrap_or_default().trim_end_matches('/') {
            "/stats/summary" => {
                Some(("application/json", format!("{:#}", self.summary(machine, now))))
            }
            "/metrics/resource" => Some((TEXT, self.resource_text(machine, now))),
            "/metrics/cadvisor" => Some((TEXT, self.cadvisor_text(machine, now))),
            "/healthz" => Some(("text/plain; charset=utf-8", "ok".to_owned())),
            "/pods" => Some(("application/json", self.pod_list())),
            "/runningpods" => Some(("application/json", self.running_pod_list(machine))),
            "/logs" => node_logs::serve("", machine),
            other => node_logs::serve(other.strip_prefix("/logs/")?, machine),
        }
    }

    /// `/stats/summary`: the usage of the node, its Pods and their containers.
    fn summary(&self, machine: &Machine, now: SimTime) -> Value {
        let config = machine.config();
        let at = rfc3339(now);
        let used = machine.memory_used();
        let images: u64 = machine.images().map(|image| image.size).sum();

        json!({
            "node": {
                "nodeName": config.name.as_ref(),
                "startTime": rfc3339(SimTime::ZERO),
                "cpu": cpu(&at, machine.usage().cpu_milli, machine.total_cpu_micros()),
                "memory": memory(&at, used, Some(config.memory_bytes)),
                "fs": filesystem(&at, machine.disk_used(), machine),
                "runtime": {"imageFs": filesystem(&at, images, machine)},
                "rlimit": {"time": at, "maxpid": 4_194_304, "curproc": machine.usage().processes},
            },
            "pods": self.pods_summary(machine, &at),
        })
    }

    fn pods_summary(&self, machine: &Machine, at: &str) -> Vec<Value> {
        let mut pods = Vec::new();
        for worker in self.workers() {
            let meta = &worker.pod.metadata;
            let mut containers = Vec::new();
            let mut total = PodUsage::default();
            for (id, name, started) in running(worker, machine) {
                let usage = machine.container_usage(id);
                let spent = machine.container_cpu_micros(id);
                total.cpu_milli += usage.cpu_milli;
                total.cpu_micros += spent;
                total.memory_bytes += usage.memory_bytes;
                total.disk_bytes += usage.disk_bytes;
                total.processes += usage.processes;

                let limit = memory_limit(machine, id);
                // The disk usage of a container includes its log, which the summary shows apart.
                let logs = machine.container(id).map_or(0, |container| container.log.bytes);
                containers.push(json!({
                    "name": name,
                    "startTime": rfc3339(started),
                    "cpu": cpu(at, usage.cpu_milli, spent),
                    "memory": memory(at, usage.memory_bytes, limit),
                    "rootfs": {"time": at, "usedBytes": usage.disk_bytes.saturating_sub(logs)},
                    "logs": {"time": at, "usedBytes": logs},
                }));
            }

            // A Pod in which nothing runs is left out.
            if containers.is_empty() {
                continue;
            }
            pods.push(json!({
                "podRef": {"name": meta.name(), "namespace": meta.namespace(), "uid": meta.uid()},
                "startTime": worker.pod.status.start_time(),
                "containers": containers,
                "cpu": cpu(at, total.cpu_milli, total.cpu_micros),
                "memory": memory(at, total.memory_bytes, None),
                "ephemeral-storage": {"time": at, "usedBytes": total.disk_bytes},
                "process_stats": {"process_count": total.processes},
            }));
        }
        pods
    }

    /// `/metrics/resource`, which is what the real metrics-server reads.
    fn resource_text(&self, machine: &mut Machine, now: SimTime) -> String {
        let metrics = self.resource_metrics(machine, now);
        let millis = timestamp(now).as_millisecond();

        let mut text = String::new();
        for family in &RESOURCE_FAMILIES {
            let name = format!("container_{}", family.name);
            write_header(&mut text, &name, family.kind, &family.help.replace("{}", "container"));
            for container in &metrics.containers {
                let labels = format!(
                    "container={:?},namespace={:?},pod={:?}",
                    &*container.name, &*container.namespace, &*container.pod
                );
                write_sample(
                    &mut text,
                    &name,
                    &labels,
                    &(family.value)(&container.counters),
                    millis,
                );
            }
        }

        for family in &RESOURCE_FAMILIES {
            let name = format!("node_{}", family.name);
            write_header(&mut text, &name, family.kind, &family.help.replace("{}", "node"));
            write_sample(&mut text, &name, "", &(family.value)(&metrics.node), millis);
        }
        text
    }

    /// `/metrics/cadvisor`. The text format needs all samples of a metric in one group.
    fn cadvisor_text(&self, machine: &Machine, now: SimTime) -> String {
        let millis = timestamp(now).as_millisecond();

        let mut text = String::new();
        for family in &CADVISOR_FAMILIES {
            write_header(&mut text, family.name, family.kind, family.help);
            for worker in self.workers() {
                let namespace = worker.pod.metadata.namespace();
                let pod = worker.pod.metadata.name();
                for (id, container, _) in running(worker, machine) {
                    let image = machine.container(id).map_or("", |running| &running.config.image);
                    let labels = format!(
                        "container={container:?},image={image:?},namespace={namespace:?},pod={pod:?}"
                    );
                    write_sample(
                        &mut text,
                        family.name,
                        &labels,
                        &(family.value)(machine, id),
                        millis,
                    );
                }
            }
        }
        text
    }
}

fn rfc3339(at: SimTime) -> String {
    rfc3339_in(at, TimeZone::UTC)
}

/// The running containers of a Pod: ID, name, start time.
fn running<'a>(
    worker: &'a PodWorker,
    machine: &'a Machine,
) -> impl Iterator<Item = (ContainerId, String, SimTime)> + 'a {
    let current = worker.slots.iter().filter_map(|slot| slot.current);
    current.filter_map(|id| {
        let container = machine.container(id).filter(|container| container.init.is_some())?;
        Some((id, container.config.name.to_string(), container.started_at?))
    })
}

fn memory_limit(machine: &Machine, id: ContainerId) -> Option<u64> {
    machine.container(id)?.config.memory_limit
}

/// A node has one disk for everything, so only `used` differs between its file systems.
fn filesystem(at: &str, used: u64, machine: &Machine) -> Value {
    let capacity = machine.config().disk_bytes;
    json!({
        "time": at,
        "availableBytes": capacity.saturating_sub(machine.disk_used()),
        "capacityBytes": capacity,
        "usedBytes": used,
        "inodes": machine.inodes(),
        "inodesUsed": machine.inodes_used(),
        "inodesFree": machine.inodes().saturating_sub(machine.inodes_used()),
    })
}

fn cpu(at: &str, milli: u64, micros: u64) -> Value {
    json!({"time": at, "usageNanoCores": milli * 1_000_000, "usageCoreNanoSeconds": micros * 1_000})
}

/// Usage, working set and RSS are one number here. Only a limit gives `availableBytes`.
fn memory(at: &str, bytes: u64, limit: Option<u64>) -> Value {
    let mut stats =
        json!({"time": at, "usageBytes": bytes, "workingSetBytes": bytes, "rssBytes": bytes});
    if let (Some(limit), Some(fields)) = (limit, stats.as_object_mut()) {
        fields.insert("availableBytes".into(), limit.saturating_sub(bytes).into());
    }
    stats
}

/// Microseconds as seconds with six decimals.
fn seconds(micros: u64) -> String {
    format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000)
}

fn write_header(text: &mut String, name: &str, kind: &str, help: &str) {
    *text += &format!("# HELP {name} {help}\n# TYPE {name} {kind}\n");
}

fn write_sample(text: &mut String, name: &str, labels: &str, value: &str, millis: i64) {
    let labels = if labels.is_empty() { String::new() } else { format!("{{{labels}}}") };
    *text += &format!("{name}{labels} {value} {millis}\n");
}
