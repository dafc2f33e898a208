//! A port of a Pod that takes no connection: it is open for 127.0.0.1 only, or not at all.

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_kubectl::words::quoted;
use podlab_machine::kernel::{Container, Sandbox};
use podlab_model::core::ConfigMap;
use podlab_model::suggest::edit_distance;
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use serde_json::json;

use super::objects::sandbox_key;
use crate::diagnosis::lookup::{kubectl, pod_key, read, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::pod::{Aspect, guess_in, with_listener};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "socket-loopback" => Loopback { pod: ObjectKey, program: String, port: u16 },
        "socket-bind-source" => BindSource { key: String, object: ObjectKey },
        "socket-bind-all" => BindAll {},
        "socket-bind-all-and-restart" => BindAllAndRestart {},
        "socket-old-setting" => OldSetting { name: String, object: ObjectKey },
        "socket-restart" => Restart {},
        "socket-other-ports" => OtherPorts { pod: ObjectKey, port: u16, program: String, ports: Vec<String> },
        "socket-none" => NoneOpen { pod: ObjectKey, port: u16 },
        "socket-leaving" => Leaving { pod: ObjectKey, port: u16 },
        "socket-no-probe" => NoProbe {},
        "socket-wait" => Wait { age: SimDuration },
    }
}

const LOOPBACK_NAMES: [&str; 2] = ["127.0.0.1", "localhost"];
const ALL_ADDRESSES: &str = "0.0.0.0";
/// A program that is younger may still be starting.
const START_MAX: SimDuration = SimDuration::from_secs(120);

/// The TCP ports that take connections from other Pods.
pub(super) fn open_ports(sandbox: &Sandbox) -> Vec<u16> {
    sandbox.listeners.keys().copied().filter(|port| sandbox.listens_externally(*port)).collect()
}

/// Whether the port is closed altogether, and others are open.
pub(super) fn listens_elsewhere(sandbox: &Sandbox, port: u16) -> bool {
    !sandbox.listeners.contains_key(&port) && !open_ports(sandbox).is_empty()
}

/// The open port that looks most like the one that was asked for.
pub(super) fn likeliest(open: &[u16], asked: u16) -> Option<u16> {
    open.iter().copied().min_by_key(|port| edit_distance(&port.to_string(), &asked.to_string()))
}

pub(super) fn program_on(sandbox: &Sandbox, port: u16) -> String {
    let process = sandbox.listeners.get(&port).and_then(|pid| sandbox.processes.get(pid));
    match (process.map(|process| process.name()), container_on(sandbox, port)) {
        // It only passes requests on to a script.
        (Some("nc" | "ncat"), Some(container)) => container.config.name.to_string(),
        (name, _) => name.unwrap_or_default().to_owned(),
    }
}

pub(super) fn container_on(sandbox: &Sandbox, port: u16) -> Option<&Container> {
    let process = sandbox.processes.get(sandbox.listeners.get(&port)?)?;
    sandbox.containers.get(&process.container?)
}

/// The verdict about a Pod whose port refuses connections from others.
pub(super) fn closed(cluster: &Cluster, sandbox: &Sandbox, port: u16) -> Verdict {
    let key = sandbox_key(sandbox);
    let pod = read::<Pod>(cluster, &key.namespace, &key.name);
    if sandbox.listeners.contains_key(&port) {
        let program = program_on(sandbox, port);
        let verdict = Verdict::unwell(Finding::Loopback { pod: key, program, port });
        let (Some(pod), Some(container)) = (pod, container_on(sandbox, port)) else {
            return verdict;
        };
        return with_bind_address(cluster, verdict, &pod, container, port);
    }

    let Some(pod) = pod.filter(|pod| !pod.metadata.is_terminating()) else {
        return Verdict::progressing(Finding::Leaving { pod: key, port });
    };
    let guess = guess_in(cluster, &key, Aspect::Ports);
    let open = open_ports(sandbox);
    if let Some(other) = likeliest(&open, port) {
        let program = program_on(sandbox, other);
        let ports = open.iter().map(u16::to_string).collect();
        let verdict =
            Verdict::unwell(Finding::OtherPorts { pod: key.clone(), port, program, ports });
        return with_listener(cluster, &key, (port, other), verdict.guessing(guess));
    }

    let has_probe = pod.spec.containers.iter().any(|container| container.readiness_probe.is_some());
    let verdict = Verdict::unwell(Finding::NoneOpen { pod: key.clone(), port })
        .guessing(guess)
        .note_if((!has_probe && pod.is_ready()).then_some(Finding::NoProbe {}))
        .because_of(key);

    let started = sandbox.containers.values().filter_map(|container| container.started_at).max();
    match started.map(|at| cluster.now().since(at)) {
        Some(age) if age < START_MAX && pod.is_ready() => {
            verdict.remedy(Remedy::wait(Finding::Wait { age }))
        }
        _ => verdict,
    }
}

/// Finds where the container was told to listen on 127.0.0.1.
fn with_bind_address(
    cluster: &Cluster,
    verdict: Verdict,
    pod: &Pod,
    container: &Container,
    port: u16,
) -> Verdict {
    let key = pod_key(pod);
    let index = pod.spec.containers.iter().position(|spec| *spec.name == *container.config.name);
    let Some(index) = index else { return verdict.remedy(Remedy::advice(Finding::BindAll {})) };
    let spec = &pod.spec.containers[index];

    let variables = spec.env.iter().flatten().enumerate();
    let mut texts: Vec<(String, &str)> = variables
        .filter_map(|(at, variable)| Some((format!("env/{at}/value"), variable.value.as_deref()?)))
        .collect();
    for (name, words) in [("command", &spec.command), ("args", &spec.args)] {
        let words = words.iter().flatten().enumerate();
        texts.extend(words.map(|(at, word)| (format!("{name}/{at}"), word.as_str())));
    }
    for (place, text) in texts {
        if let Some(opened) = opened(text, port) {
            let field = Field::new(&key, format!("/spec/containers/{index}/{place}"));
            let remedy = Remedy::set(Finding::BindAll {}, cluster, &field, opened.into());
            return verdict.at_field(field).remedy(remedy);
        }
    }

    let mut names: Vec<&String> = Vec::new();
    names.extend(
        spec.env_from.iter().flatten().filter_map(|it| Some(&it.config_map_ref.as_ref()?.name)),
    );
    let sources = spec.env.iter().flatten().filter_map(|variable| variable.value_from.as_ref());
    names.extend(sources.filter_map(|it| Some(&it.config_map_key_ref.as_ref()?.name)));
    names.extend(
        pod.spec.volumes.iter().flatten().filter_map(|it| Some(&it.config_map.as_ref()?.name)),
    );

    let maps =
        names.into_iter().filter_map(|name| read::<ConfigMap>(cluster, &key.namespace, name));
    for map in maps {
        if let Some(found) = in_config_map(cluster, &verdict, &map, (&key, container), port) {
            return found;
        }
    }
    verdict.remedy(Remedy::advice(Finding::BindAll {}))
}

fn in_config_map(
    cluster: &Cluster,
    verdict: &Verdict,
    map: &ConfigMap,
    (pod, container): (&ObjectKey, &Container),
    port: u16,
) -> Option<Verdict> {
    let object = ObjectKey::new(Kind::ConfigMap, map.metadata.namespace(), map.metadata.name());
    let restart = restart_command(cluster, pod);

    for (name, value) in map.data.iter().flatten() {
        if let Some(opened) = opened(value, port) {
            let patch = quoted(&json!({"data": {name: opened}}).to_string()).to_string();
            let commands = format!("{} -p {patch}\n{restart}", kubectl("patch", &object));
            let verdict = verdict.clone().at_field(Field::new(&object, "/data").child(name));
            return Some(
                verdict
                    .note(Finding::BindSource { key: name.clone(), object })
                    .remedy(Remedy::commands(Finding::BindAllAndRestart {}, commands)),
            );
        }

        // The ConfigMap has been corrected, and the container has not been restarted since.
        if container.env.get(name).is_some_and(|old| opened(old, port).is_some()) {
            let note = Finding::OldSetting { name: name.clone(), object };
            let remedy = Remedy::commands(Finding::Restart {}, restart);
            return Some(verdict.clone().note(note).remedy(remedy));
        }
    }
    None
}

/// The same setting for all addresses; `None` if it does not bind this port to 127.0.0.1.
fn opened(text: &str, port: u16) -> Option<String> {
    LOOPBACK_NAMES.into_iter().find_map(|name| {
        let with_port = format!("{name}:{port}");
        if text.contains(&with_port) {
            return Some(text.replace(&with_port, &format!("{ALL_ADDRESSES}:{port}")));
        }
        let is_bare = text.split([' ', '=', '\n']).any(|word| word == name);
        // In a whole file, `localhost` is more often the server's name than its address.
        let is_address = name == LOOPBACK_NAMES[0] || !text.contains(char::is_whitespace);
        (is_bare && is_address).then(|| text.replace(name, ALL_ADDRESSES))
    })
}

pub(super) fn restart_command(cluster: &Cluster, pod: &ObjectKey) -> String {
    let workload = workload_of(cluster, pod);
    match workload.kind {
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet => {
            kubectl("rollout restart", &workload)
        }
        Kind::Pod => format!("{} -o json | kubectl replace --force -f -", kubectl("get", pod)),
        _ => kubectl("delete", pod),
    }
}
