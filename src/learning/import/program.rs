//! Describes a program that does what a container did: from its ports, probes and last state.

use serde_json::{Value, json};

use podlab_engine::SortedSet;
use podlab_model::Quantity;

use crate::json::{self, text};
use crate::symptom::{ProbeFailure, Symptom};

const PROBES: [&str; 3] = ["startupProbe", "readinessProbe", "livenessProbe"];
const GRPC_HEALTH: &str = "/grpc.health.v1.Health/Check";
const MEBIBYTE: i64 = 1 << 20;

/// A program that answers on these ports, or without any ends soon if it `ends`.
pub(crate) fn healthy(ports: &SortedSet<u64>, has_grpc: bool, ends: bool) -> Value {
    if ends {
        return json!({"ends": {"after": "1s", "exit": 0}});
    }

    let mut routes = vec![json!({"path": "*", "body": "ok"})];
    if has_grpc {
        routes.insert(0, json!({"path": GRPC_HEALTH, "body": "SERVING"}));
    }

    let listen: Vec<Value> =
        ports.iter().map(|port| json!({"port": port, "routes": routes})).collect();
    let mut program = json!({"listen": listen, "signals": {"TERM": {"exit": 0}}});
    json::remove_empty(&mut program, "");
    program
}

pub(crate) fn has_grpc_probe(container: &Value) -> bool {
    PROBES.iter().any(|probe| container[probe]["grpc"].is_object())
}

/// The TCP ports that a container declares or is probed on.
pub(crate) fn ports(container: &Value) -> SortedSet<u64> {
    let declared = json::items(&container["ports"]).iter().filter(|it| it["protocol"].is_null());
    let probed = PROBES.iter().filter_map(|probe| probed_port(container, probe));
    declared.filter_map(|port| port["containerPort"].as_u64()).chain(probed).collect()
}

fn probed_port(container: &Value, probe: &str) -> Option<u64> {
    let port = json::fields(&container[probe]).find_map(|(_, action)| action.get("port"))?;
    let named = || json::items(&container["ports"]).iter().find(|it| it["name"] == *port);
    port.as_u64().or_else(|| named()?["containerPort"].as_u64())
}

pub(crate) fn memory_limit(container: &Value) -> Option<i64> {
    Quantity::parse(text(&container["resources"]["limits"]["memory"])).ok().map(Quantity::value)
}

/// The mebibytes that a container needs which was killed at this limit: a quarter more.
pub(crate) fn needed_memory(limit: i64) -> i64 {
    limit / MEBIBYTE + limit / MEBIBYTE / 4 + 1
}

pub(crate) fn is_enough(limit: Option<i64>, mebibytes: i64) -> bool {
    limit.is_none_or(|limit| limit / MEBIBYTE > mebibytes)
}

/// The fields `does` and `failingProbe` of a behaviour; `None` if no program causes the symptom.
pub(crate) fn sick(symptom: &Symptom, container: &Value, healthy: &Value) -> Option<Value> {
    let mut program = healthy.clone();
    match (symptom, memory_limit(container)) {
        (Symptom::StillRunning, _) => program = json!({"signals": {"TERM": {"exit": 143}}}),
        (Symptom::Exits { code }, _) => program = exiting(*code),
        (Symptom::OutOfMemory, None) => program = exiting(137),
        (Symptom::OutOfMemory, Some(limit)) => {
            program["memory"] = json!({"start": format!("{}Mi", needed_memory(limit))});
        }
        (Symptom::FailsProbe { probe, failure }, _) => {
            if let Some(command) = container[probe]["exec"].get("command") {
                return Some(json!({"does": program, "failingProbe": command}));
            }
            fail_probe(&mut program, container, probe, *failure);
        }
        _ => return None,
    }
    Some(json!({"does": program}))
}

/// It ends at once: were it Ready for a moment, a stuck rollout would go on.
fn exiting(code: i64) -> Value {
    let log = format!("This container ended with {code} in the dump. Its log was not copied.");
    json!({"ends": {"after": "0s", "exit": code, "log": [log]}})
}

fn fail_probe(program: &mut Value, container: &Value, probe: &str, failure: ProbeFailure) {
    let port = json!(probed_port(container, probe));
    let path = container[probe].get("httpGet").map(|get| {
        let path = text(&get["path"]).split('?').next().unwrap_or_default();
        format!("/{}", path.trim_start_matches('/'))
    });

    let route = match (path, failure) {
        (Some(path), ProbeFailure::Status(status)) => json!({"path": path, "status": status}),
        (Some(path), ProbeFailure::TimedOut) => {
            let timeout = container[probe]["timeoutSeconds"].as_u64().unwrap_or(1);
            json!({"path": path, "latency": format!("{}s", timeout + 1)})
        }
        _ => return json::retain_items(program, "listen", &|listener| listener["port"] != port),
    };

    json::visit(program, "listen/*", &mut |listener| {
        let is_probed = listener["port"] == port;
        if let Some(routes) = listener["routes"].as_array_mut().filter(|_| is_probed) {
            routes.insert(0, route.clone());
        }
    });
}
