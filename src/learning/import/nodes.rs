//! The nodes of the lesson: those of the dump, and those that its Pods name.

use serde_json::{Value, json};

use podlab_cluster::ClusterSpec;
use podlab_engine::{SortedMap, SortedSet};
use podlab_model::resources::{Resources, pod_requests};
use podlab_model::{Quantity, from_value};

use crate::dump::{Dump, Key};
use crate::json::{self, text};
use crate::report::{Report, some_of};
use crate::workloads::Workload;

/// Labels that a simulated kubelet sets itself, with its values.
const KUBELET_LABELS: [(&str, &str); 4] = [
    ("kubernetes.io/os", "linux"),
    ("beta.kubernetes.io/os", "linux"),
    ("kubernetes.io/arch", "amd64"),
    ("beta.kubernetes.io/arch", "amd64"),
];
const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";
/// The least that a node has whose size is unknown. CPU is in thousandths.
const USUAL_SIZE: [(&str, i64); 4] =
    [("cpu", 4_000), ("memory", 8 << 30), ("pods", 110), ("ephemeral-storage", 50 << 30)];
/// So many nodes there are if the dump names none.
const USUAL_COUNT: usize = 3;

/// Nodes as objects, by name.
pub(crate) struct Nodes(SortedMap<String, Value>);

fn requests(spec: &Value) -> Resources {
    from_value(spec.clone()).map(|spec| pod_requests(&spec)).unwrap_or_default()
}

fn quantity(resource: &str, amount: i64) -> Value {
    json!(match resource {
        "cpu" if amount % 1_000 == 0 => (amount / 1_000).to_string(),
        "cpu" => format!("{amount}m"),
        "memory" | "ephemeral-storage" =>
            format!("{}Mi", (amount >> 20) + i64::from(amount % (1 << 20) > 0)),
        _ => amount.to_string(),
    })
}

fn allocatable(node: &Value, resource: &str) -> i64 {
    let amount = Quantity::parse(text(&node["status"]["allocatable"][resource]));
    amount.map_or(0, |it| if resource == "cpu" { it.milli_value() } else { it.value() })
}

impl Nodes {
    pub(crate) fn of(dump: &Dump, workloads: &[Workload<'_>], report: &mut Report) -> Self {
        let mut nodes =
            Self(dump.all("Node").map(|it| (json::name(it).to_owned(), it.clone())).collect());
        let pods: Vec<&Value> = workloads.iter().flat_map(Workload::pods).collect();

        let mut placed: SortedMap<String, Vec<&Value>> = SortedMap::new();
        for pod in pods
            .iter()
            .filter(|pod| !matches!(text(&pod["status"]["phase"]), "Succeeded" | "Failed"))
        {
            if let Some(node) = pod["spec"]["nodeName"].as_str() {
                placed.entry(node.to_owned()).or_default().push(pod);
            }
        }

        let mut made_up = Vec::new();
        for (name, pods) in placed.iter().filter(|(name, _)| dump.get("Node", "", name).is_none()) {
            let mut node = node_for(name, pods.iter().map(|pod| &pod["spec"]));
            if pods.iter().all(|pod| is_on_lost_node(pod)) {
                node["status"]["conditions"] = json!([{"type": "Ready", "status": "Unknown"}]);
            }
            nodes.0.insert(name.clone(), node);
            made_up.push(name.clone());
        }
        if nodes.0.is_empty() {
            let templates: Vec<Value> = workloads.iter().map(Workload::template).collect();
            for name in (1..=USUAL_COUNT).map(|number| format!("node-{number}")) {
                // What is Pending in a dump shall stay so.
                let specs = templates
                    .iter()
                    .map(|it| &it["spec"])
                    .filter(|_| pods.iter().all(|it| it["status"]["phase"].is_null()));
                nodes.0.insert(name.clone(), node_for(&name, specs));
                made_up.push(name);
            }
        }
        if !made_up.is_empty() {
            report.made_up.push(format!("the sizes and labels of the nodes {}", some_of(&made_up)));
            report.made_up.extend(unusual_parts(made_up.iter().map(|name| &nodes.0[name])));
        }

        for pod in &pods {
            nodes.take_room_from(pod, &placed, report);
        }
        nodes.note_losses(report);
        nodes
    }

    /// A Pod that found no room may fit here, because the dump lacks some of the other Pods.
    fn take_room_from(
        &mut self,
        pod: &Value,
        placed: &SortedMap<String, Vec<&Value>>,
        report: &mut Report,
    ) {
        let message = text(&json::condition(pod, "PodScheduled")["message"]);
        if !message.contains("Insufficient") {
            return;
        }

        for (resource, wanted) in requests(&pod["spec"]).iter() {
            let Some((before, _)) = message.split_once(&format!(" Insufficient {resource}")) else {
                continue;
            };
            let full_count = before.rsplit(' ').next().and_then(|it| it.parse().ok()).unwrap_or(0);

            let used = |name: &str| -> i64 {
                let pods = placed.get(name).into_iter().flatten();
                pods.map(|pod| requests(&pod["spec"]).amount(resource)).fold(0, i64::saturating_add)
            };
            let mut roomy: Vec<(String, i64)> =
                self.0.keys().map(|it| (it.clone(), used(it))).collect();
            roomy.retain(|(name, used)| {
                allocatable(&self.0[name], resource).saturating_sub(*used) >= wanted
            });
            if self.0.len() - roomy.len() >= usize::min(full_count, self.0.len()) {
                continue;
            }

            for (name, used) in &roomy {
                let node = self.0.get_mut(name).expect("it was listed");
                node["status"]["allocatable"][resource] = quantity(resource, used + wanted / 4 * 3);
            }
            let names = some_of(roomy.iter().map(|(name, _)| name));
            report.made_up.push(format!(
                "less {resource} on {names}, in place of Pods that the dump lacks, so that {} does not fit",
                Key::of(pod)
            ));
        }
    }

    fn note_losses(&self, report: &mut Report) {
        for node in self.0.values() {
            let conditions = json::items(&node["status"]["conditions"]).iter();
            for condition in conditions.filter(|it| it["status"] == "True" && it["type"] != "Ready")
            {
                if text(&condition["type"]).ends_with("Pressure") {
                    report.leave_out(&Key::of(node), &format!("its {}", text(&condition["type"])));
                }
            }
        }
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// Those that are not Ready.
    pub(crate) fn lost(&self) -> impl Iterator<Item = &str> {
        let is_lost = |node: &&Value| {
            matches!(text(&json::condition(node, "Ready")["status"]), "False" | "Unknown")
        };
        self.0.values().filter(is_lost).map(json::name)
    }

    pub(crate) fn faults(&self) -> Vec<Value> {
        let faults = self.lost().map(|name| {
            let ready = json::condition(&self.0[name], "Ready");
            let lacks_network = text(&ready["message"]).contains("NetworkPluginNotReady");
            json!({"kind": if lacks_network { "LoseNetworkPlugin" } else { "NodeDown" }, "node": name})
        });
        faults.collect()
    }

    /// An entry of `cluster.nodes` for each.
    pub(crate) fn pools(&self) -> impl Iterator<Item = Value> {
        self.0.iter().map(|(name, node)| {
            let mut pool = json!({
                "name": name,
                "keepsName": (!name.ends_with(|last: char| last.is_ascii_digit())).then_some(true),
                "allocatable": node["status"]["allocatable"],
                "labels": node["metadata"]["labels"],
                "taints": json::items(&node["spec"]["taints"]).iter().filter_map(taint).collect::<Vec<_>>(),
            });

            json::retain(&mut pool, "allocatable", &|_, amount| *amount != "0");
            json::retain(&mut pool, "labels", &|label, _| kubelet_value(label, name).is_none());
            json::remove_empty(&mut pool, "");
            pool
        })
    }

    /// What a pool cannot say: cordons, and labels in which a node differs from its kubelet.
    pub(crate) fn patches(&self) -> impl Iterator<Item = Value> {
        self.0.iter().filter_map(|(name, node)| {
            let blank = Key::new("Node", "", name).blank_object();
            let mut patch = blank.clone();

            for (label, value) in json::fields(&node["metadata"]["labels"]) {
                if kubelet_value(label, name).is_some_and(|own| *value != own) {
                    patch["metadata"]["labels"][label] = value.clone();
                }
            }
            if node["spec"]["unschedulable"] == true {
                patch["spec"] = json!({"unschedulable": true});
            }
            (patch != blank).then_some(patch)
        })
    }
}

/// The node controller takes back only the condition `Ready`; a kubelet would change both.
fn is_on_lost_node(pod: &Value) -> bool {
    json::condition(pod, "Ready")["status"] == "False"
        && json::condition(pod, "ContainersReady")["status"] == "True"
        && pod["spec"]["readinessGates"].is_null()
}

/// The simulated control plane has a machine of this name, so no node can have it.
pub(crate) fn free_reserved_name(dump: &mut Dump, report: &mut Report) {
    let reserved = ClusterSpec::default().control_plane_names().next().expect("there is one");
    let renamed = format!("{reserved}.imported");

    let mut is_taken = false;
    for (_, pod) in dump.objects.iter_mut().filter(|(key, _)| key.kind == "Pod") {
        if pod["spec"]["nodeName"] == reserved {
            pod["spec"]["nodeName"] = json!(renamed);
            is_taken = true;
        }
    }

    let key = Key::new("Node", "", &reserved);
    if let Some(mut node) = dump.objects.remove(&key) {
        node["metadata"]["name"] = json!(renamed);
        dump.objects.insert(Key::of(&node), node);
        is_taken = true;
    }
    if is_taken {
        report.change(&key, &format!("it is called {renamed} here"));
    }
}

fn kubelet_value<'n>(label: &str, node: &'n str) -> Option<&'n str> {
    let usual = KUBELET_LABELS.iter().find(|(name, _)| *name == label).map(|(_, value)| *value);
    usual.or((label == HOSTNAME_LABEL).then_some(node))
}

/// `None` for one that follows from the node's state.
fn taint(taint: &Value) -> Option<String> {
    let key = text(&taint["key"]);
    let effect = text(&taint["effect"]);
    if key.starts_with("node.kubernetes.io/") && key != "node.kubernetes.io/out-of-service" {
        return None;
    }

    Some(match text(&taint["value"]) {
        "" => format!("{key}:{effect}"),
        value => format!("{key}={value}:{effect}"),
    })
}

/// A node on which Pods of these specs can run, with as much room again.
fn node_for<'v>(name: &str, specs: impl Iterator<Item = &'v Value>) -> Value {
    let mut node = Key::new("Node", "", name).blank_object();
    let mut used = Resources::default();
    let mut count = 0;

    for spec in specs {
        used.add(&requests(spec));
        count += 1;
        for (label, value) in wanted_labels(spec) {
            node["metadata"]["labels"][label] = value.clone();
        }
    }

    let mut size: SortedMap<&str, i64> = USUAL_SIZE.into_iter().collect();
    for (resource, amount) in used.iter().chain([("pods", count)]).filter(|(_, amount)| *amount > 0)
    {
        let least = size.entry(resource).or_default();
        *least = amount.saturating_mul(2).max(*least);
    }
    for (resource, amount) in size {
        node["status"]["allocatable"][resource] = quantity(resource, amount);
    }
    node
}

/// What made-up nodes have only because Pods ask for it, which may hide a mistake in those.
fn unusual_parts<'v>(nodes: impl Iterator<Item = &'v Value>) -> SortedSet<String> {
    let mut parts = SortedSet::new();
    for node in nodes {
        let name = json::name(node);
        for (label, value) in json::fields(&node["metadata"]["labels"]) {
            if kubelet_value(label, name) != value.as_str() {
                parts.insert(format!(
                    "the label {label}={} of nodes, because a Pod selects it",
                    text(value)
                ));
            }
        }
        for (resource, amount) in json::fields(&node["status"]["allocatable"]) {
            let usual =
                USUAL_SIZE.iter().find(|(own, _)| own == resource).map_or(0, |(_, size)| *size);
            if allocatable(node, resource) > usual {
                parts.insert(format!(
                    "nodes with {} of {resource}, because the Pods request so much",
                    text(amount)
                ));
            }
        }
    }
    parts
}

fn wanted_labels(spec: &Value) -> Vec<(&str, &Value)> {
    let required =
        &spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
    let expressions = json::items(&required["nodeSelectorTerms"][0]["matchExpressions"]).iter();
    let named = expressions.filter(|it| it["operator"] == "In" && it["values"][0].is_string());

    let selected =
        json::fields(&spec["nodeSelector"]).map(|(label, value)| (label.as_str(), value));
    named.map(|it| (text(&it["key"]), &it["values"][0])).chain(selected).collect()
}
