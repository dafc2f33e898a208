//! `crictl inspect`, `inspectp`, `info` and `version`: what the runtime knows of a container, a Pod
//! and itself.
//!
//! **Simplified.** Of the real documents they have the fields that podlab's runtime has values for.

use podlab_engine::SimTime;
use podlab_machine::cri::{ContainerState, Mount, MountSource};
use podlab_machine::guest::Context;
use podlab_machine::guest::format_instant;
use podlab_machine::kernel::{Container, Sandbox};
use podlab_machine::runtime::cni;
use podlab_model::yaml;
use serde_json::{Value, json};

use super::flags::Flags;
use super::{Error, eprint_line, find_container, list, sandboxes};

/// As the kubelet reports it for its Node.
const RUNTIME_VERSION: &str = "v2.1.4";
/// Go's zero time.
const NEVER: &str = "0001-01-01T00:00:00Z";

pub(super) fn version(context: &mut Context<'_, '_>, _: &Flags<'_>) -> Result<(), Error> {
    context.print(&format!(
        "Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  {RUNTIME_VERSION}\n\
         RuntimeApiVersion:  v1\n"
    ));
    Ok(())
}

pub(super) fn info(context: &mut Context<'_, '_>, flags: &Flags<'_>) -> Result<(), Error> {
    let has_network = !cni::configured_types(&context.kernel.shared.host).is_empty();
    let (reason, message) = match has_network {
        true => ("", ""),
        false => {
            ("NetworkPluginNotReady", "Network plugin returns error: cni plugin not initialized")
        }
    };

    let conditions = json!([
        {"message": "", "reason": "", "status": true, "type": "RuntimeReady"},
        {"message": message, "reason": reason, "status": has_network, "type": "NetworkReady"},
    ]);
    print(vec![json!({"status": {"conditions": conditions}})], context, flags)
}

pub(super) fn containers(context: &mut Context<'_, '_>, flags: &Flags<'_>) -> Result<(), Error> {
    let mut found = Vec::new();
    for id in flags.operands {
        let container = find_container(context, id)?;
        let sandbox = sandboxes(context).find(|sandbox| sandbox.id == container.sandbox);
        found.push((sandbox.expect("it was found in one"), container));
    }
    if flags.operands.is_empty() {
        found = list::choose_containers(context, flags)?;
    }

    let documents = found.into_iter().map(|(pod, own)| container(pod, own)).collect();
    print(documents, context, flags)
}

pub(super) fn pods(context: &mut Context<'_, '_>, flags: &Flags<'_>) -> Result<(), Error> {
    let mut found = Vec::new();
    for id in flags.operands {
        let sandbox =
            sandboxes(context).find(|pod| !id.is_empty() && pod.id.to_string().starts_with(id));
        found.push(sandbox.ok_or_else(|| Error::NoSandbox(id.clone()))?);
    }
    if flags.operands.is_empty() {
        found = list::choose_pods(context, flags)?;
    }

    let documents = found.into_iter().map(pod).collect();
    print(documents, context, flags)
}

/// One document stands alone, and several make a list.
fn print(
    mut documents: Vec<Value>,
    context: &mut Context<'_, '_>,
    flags: &Flags<'_>,
) -> Result<(), Error> {
    if flags.is_on("quiet") {
        for document in documents.iter_mut().filter_map(Value::as_object_mut) {
            document.remove("info");
        }
    }
    let value = match documents.len() {
        0 => {
            eprint_line("level=error msg=\"No IDs provided or nothing found per filter\"", context);
            return Ok(());
        }
        1 => documents.remove(0),
        _ => Value::Array(documents),
    };

    let text = match flags.text("output") {
        None | Some("json") => format!("{value:#}"),
        Some("yaml") => yaml::write(&value),
        Some(format @ ("go-template" | "table")) => {
            return Err(Error::NotModelled(format!("--output {format}; use json and jq")));
        }
        Some(other) => return Err(Error::Invalid(format!("unsupported format: {other:?}"))),
    };
    context.print_line(&text);
    Ok(())
}

fn instant(at: Option<SimTime>) -> String {
    at.map_or_else(|| NEVER.to_owned(), format_instant)
}

fn labels(sandbox: &Sandbox) -> Value {
    json!({
        "io.kubernetes.pod.name": &*sandbox.config.name,
        "io.kubernetes.pod.namespace": &*sandbox.config.namespace,
        "io.kubernetes.pod.uid": &*sandbox.config.uid,
    })
}

fn container(sandbox: &Sandbox, container: &Container) -> Value {
    let pod = &sandbox.config;
    let config = &container.config;
    let exit = container.exit.as_ref();
    let mut labels = labels(sandbox);
    labels["io.kubernetes.container.name"] = json!(&*config.name);

    let state = match container.state {
        ContainerState::Created => "CONTAINER_CREATED",
        ContainerState::Running => "CONTAINER_RUNNING",
        ContainerState::Exited => "CONTAINER_EXITED",
    };
    let mounts: Vec<Value> = config.mounts.iter().map(|one| mount(sandbox, one)).collect();
    let variables: Vec<Value> =
        config.env.iter().map(|(key, value)| json!({"key": key, "value": value})).collect();
    let folder = format!("{}_{}_{}", pod.namespace, pod.name, pod.uid);

    json!({
        "info": {
            "config": {"args": config.args, "command": config.command, "envs": variables},
            "pid": container.init.filter(|_| exit.is_none()).map_or(0, |process| process.0),
            "runtimeSpec": {"process": {"args": &*container.argv}},
            "runtimeType": "io.containerd.runc.v2",
            "sandboxID": sandbox.id.to_string(),
        },
        "status": {
            "createdAt": format_instant(container.created_at),
            "exitCode": exit.map_or(0, |exit| exit.code),
            "finishedAt": instant(exit.map(|exit| exit.at)),
            "id": container.id.to_string(),
            "image": {"image": container.image.reference.to_string()},
            "imageRef": &*container.image.info.digest,
            "labels": labels,
            "logPath": format!("/var/log/pods/{folder}/{}/{}.log", config.name, config.attempt),
            "message": exit.map_or("", |exit| &exit.message),
            "metadata": {"attempt": config.attempt, "name": &*config.name},
            "mounts": mounts,
            "reason": exit.map_or("", |exit| exit.reason.as_str()),
            "startedAt": instant(container.started_at),
            "state": state,
        },
    })
}

fn mount(sandbox: &Sandbox, mount: &Mount) -> Value {
    let source = match &mount.source {
        MountSource::HostPath(path) => path.clone(),
        MountSource::Volume(volume) => {
            let name = volume.0.rsplit('/').next().expect("there is a last part");
            format!("/var/lib/kubelet/pods/{}/volumes/{name}", sandbox.config.uid)
        }
    };
    json!({"containerPath": mount.path, "hostPath": source, "readonly": mount.read_only})
}

fn pod(sandbox: &Sandbox) -> Value {
    let config = &sandbox.config;
    let address = config.ip.filter(|_| sandbox.is_ready && !config.host_network);
    json!({
        "info": {"runtimeType": "io.containerd.runc.v2"},
        "status": {
            "createdAt": format_instant(sandbox.created_at),
            "id": sandbox.id.to_string(),
            "labels": labels(sandbox),
            "metadata": {
                "attempt": 0,
                "name": &*config.name,
                "namespace": &*config.namespace,
                "uid": &*config.uid,
            },
            "network": {"ip": address.map_or_else(String::new, |address| address.to_string())},
            "state": if sandbox.is_ready { "SANDBOX_READY" } else { "SANDBOX_NOTREADY" },
        },
    })
}
