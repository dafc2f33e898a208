//! Points from the names of Chaos Mesh and Litmus to the nearest entries of a timeline.

use serde_json::Value;

struct Equivalent {
    names: &'static [&'static str],
    entry: &'static str,
}

/// Chaos Mesh's actions on the network are listed with the prefix `network-`.
const EQUIVALENTS: [Equivalent; 14] = [
    Equivalent {
        names: &["pod-kill", "pod-delete"],
        entry: "break: sigterm, target: web, count: 50%",
    },
    Equivalent { names: &["container-kill"], entry: "fault: {kind: KillContainer, pod: app=web}" },
    Equivalent { names: &["pod-failure"], entry: "break: broken-release, target: web, for: 30s" },
    Equivalent {
        names: &["network-delay", "pod-network-latency", "pod-http-latency"],
        entry: "break: slow, target: web, delay: 300ms, for: 30s",
    },
    Equivalent {
        names: &["network-loss", "pod-network-loss"],
        entry: "break: packet-loss, target: web, for: 30s",
    },
    Equivalent {
        names: &["network-partition", "pod-network-partition"],
        entry: "break: policy-blocks, target: web, for: 30s",
    },
    Equivalent {
        names: &["pod-cpu-hog", "StressChaos"],
        entry: "break: cpu-throttled, target: web, for: 1m",
    },
    Equivalent { names: &["pod-memory-hog"], entry: "break: out-of-memory, target: web, for: 1m" },
    Equivalent { names: &["pod-dns-error", "DNSChaos"], entry: "break: dns-down, for: 1m" },
    Equivalent { names: &["disk-fill"], entry: "break: disk-full, target: web, for: 1m" },
    Equivalent { names: &["node-drain"], entry: "break: drain, target: web, for: 1m" },
    Equivalent { names: &["node-restart"], entry: "break: node-down, target: web, for: 1m" },
    Equivalent {
        names: &["kubelet-service-kill"],
        entry: "break: kubelet-stopped, target: web, for: 1m",
    },
    Equivalent { names: &["node-taint"], entry: "break: pending-taint, target: web, for: 1m" },
];

pub(super) fn entry_for(name: &str) -> Option<&'static str> {
    EQUIVALENTS.iter().find(|it| it.names.contains(&name)).map(|it| it.entry)
}

/// What to do instead, if the object is an experiment of one of those tools.
#[must_use]
pub fn advice(object: &Value) -> Option<String> {
    let (group, _) = object["apiVersion"].as_str()?.split_once('/')?;
    if !["chaos-mesh.org", "litmuschaos.io"].contains(&group) {
        return None;
    }

    let spec = &object["spec"];
    let names = [
        &spec["action"],
        &spec["podChaos"]["action"],
        &spec["networkChaos"]["action"],
        &spec["experiments"][0]["name"],
        &object["kind"],
        &object["metadata"]["name"],
    ];
    let mut names = names.into_iter().filter_map(Value::as_str);
    let nearest =
        match names.find_map(|it| entry_for(it).or_else(|| entry_for(&format!("network-{it}")))) {
            Some(entry) => format!("the nearest entry of its timeline is {{at: 10s, {entry}}}"),
            None => "`podlab break` lists the failures for its timeline".to_owned(),
        };
    Some(format!("`podlab new NAME --experiment` writes a scenario, and {nearest}"))
}
