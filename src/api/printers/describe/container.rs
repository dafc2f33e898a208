//! The container sections of `kubectl describe`, for Pods and templates.

use podlab_engine::Sort;
use podlab_model::Pod;
use podlab_model::core::{
    Container, ContainerPort, ContainerState, ContainerStatus, Probe, ResourceRequirements,
};
use podlab_model::metav1::IntOrString;

use super::environment;
use super::writer::{DescribeWriter, or_none, title_bool};
use crate::date::rfc1123;
use crate::field::OptionalField;

/// A block of containers; `pod` is absent in templates, which indent the block by two blanks.
pub(super) fn describe(
    text: &mut DescribeWriter,
    title: &str,
    containers: &[Container],
    statuses: Option<&[ContainerStatus]>,
    pod: Option<&Pod>,
) {
    let (title_indent, name_indent) = if pod.is_none() { ("  ", " ") } else { ("", "") };
    let placeholder = if containers.is_empty() { " <none>" } else { "" };
    text.line(0, format_args!("{title_indent}{title}:{placeholder}"));

    for container in containers {
        let status = statuses.into_iter().flatten().find(|status| status.name == container.name);
        text.line(1, format_args!("{name_indent}{}:", container.name));
        write_basic_info(text, container, status);
        write_command(text, container);

        if let Some(status) = status {
            write_state(text, "State", &status.state.clone().unwrap_or_default());
            // A last state is only of interest if the container has ended before.
            if let Some(last) = status.last_state.as_ref().filter(|last| last.terminated.is_some())
            {
                write_state(text, "Last State", last);
            }
            text.field(2, "Ready", title_bool(status.ready));
            text.field(2, "Restart Count", status.restart_count);
        }

        if let Some(requirements) = &container.resources {
            write_resources(text, requirements, 2);
        }

        let probes = [
            ("Liveness", &container.liveness_probe),
            ("Readiness", &container.readiness_probe),
            ("Startup", &container.startup_probe),
        ];
        for (name, probe) in probes {
            if let Some(probe) = probe {
                text.field(2, name, probe_text(probe));
            }
        }

        environment::describe(text, container, pod);
        write_mounts(text, container);
    }
}

fn write_basic_info(
    text: &mut DescribeWriter,
    container: &Container,
    status: Option<&ContainerStatus>,
) {
    // The two IDs come from the status, which a template does not have.
    if let Some(status) = status {
        text.field(2, "Container ID", status.container_id.or_empty());
    }
    text.field(2, "Image", container.image.or_empty());
    if let Some(status) = status {
        text.field(2, "Image ID", &status.image_id);
    }

    let ports = container.ports.or_empty();
    write_ports(text, "Port", &port_list(ports, |port| port.container_port));
    write_ports(text, "Host Port", &port_list(ports, |port| port.host_port.unwrap_or(0)));

    let profile =
        container.security_context.as_ref().and_then(|context| context.seccomp_profile.as_ref());
    if let Some(profile) = profile {
        text.field(2, "SeccompProfile", &profile.type_);
        text.optional(3, "LocalhostProfile", profile.localhost_profile.as_deref());
    }
}

/// `80/TCP (http), 443/TCP`.
fn port_list(ports: &[ContainerPort], number: impl Fn(&ContainerPort) -> i32) -> String {
    let mut list = Vec::new();
    for port in ports {
        let mut item = format!("{}/{}", number(port), port.protocol.or_empty());
        if let Some(name) = port.name.non_empty() {
            item += &format!(" ({name})");
        }
        list.push(item);
    }
    list.join(", ")
}

fn write_ports(text: &mut DescribeWriter, name: &str, list: &str) {
    // The title is in the plural for more than one port.
    if list.contains(',') {
        text.field(2, &format!("{name}s"), list);
    } else {
        text.field(2, name, or_none(list));
    }
}

fn write_command(text: &mut DescribeWriter, container: &Container) {
    for (title, args) in [("Command", &container.command), ("Args", &container.args)] {
        if let Some(args) = args.non_empty() {
            text.line(2, format_args!("{title}:"));
            // Each argument gets a line, and a script one for each of its lines.
            for line in args.iter().flat_map(|arg| arg.split('\n')) {
                text.line(3, line);
            }
        }
    }
}

fn write_state(text: &mut DescribeWriter, title: &str, state: &ContainerState) {
    if let Some(running) = &state.running {
        text.field(2, title, "Running");
        text.field(3, "Started", rfc1123(running.started_at.as_ref()));
    } else if state.waiting.is_none()
        && let Some(terminated) = &state.terminated
    {
        text.field(2, title, "Terminated");
        text.optional(3, "Reason", terminated.reason.as_deref());
        text.optional(3, "Message", terminated.message.as_deref());
        text.field(3, "Exit Code", terminated.exit_code);
        if let Some(signal) = terminated.signal.filter(|&signal| signal > 0) {
            text.field(3, "Signal", signal);
        }
        text.field(3, "Started", rfc1123(terminated.started_at.as_ref()));
        text.field(3, "Finished", rfc1123(terminated.finished_at.as_ref()));
    } else {
        // Waiting takes precedence over Terminated, and is also the state of a container without
        // one.
        text.field(2, title, "Waiting");
        let reason = state.waiting.as_ref().and_then(|waiting| waiting.reason.as_deref());
        text.optional(3, "Reason", reason);
    }
}

pub(super) fn write_resources(
    text: &mut DescribeWriter,
    resources: &ResourceRequirements,
    level: usize,
) {
    for (title, amounts) in [("Limits", &resources.limits), ("Requests", &resources.requests)] {
        if let Some(amounts) = amounts.as_ref().filter(|amounts| !amounts.is_empty()) {
            text.line(level, format_args!("{title}:"));
            for (resource, amount) in amounts {
                text.field(level + 1, resource, &amount.0);
            }
        }
    }
}

/// `http-get http://:80/healthz delay=0s timeout=1s period=10s #success=1 #failure=3`.
fn probe_text(probe: &Probe) -> String {
    let timing = format!(
        "delay={}s timeout={}s period={}s #success={} #failure={}",
        probe.initial_delay_seconds.unwrap_or(0),
        probe.timeout_seconds.unwrap_or(0),
        probe.period_seconds.unwrap_or(0),
        probe.success_threshold.unwrap_or(0),
        probe.failure_threshold.unwrap_or(0)
    );

    if let Some(exec) = &probe.exec {
        return format!("exec [{}] {timing}", exec.command.or_empty().join(" "));
    }
    if let Some(get) = &probe.http_get {
        let scheme = get.scheme.or_empty().to_lowercase();
        let scheme = if scheme.is_empty() { scheme } else { format!("{scheme}:") };
        let host = get.host.or_empty();
        let port = int_or_string(&get.port);
        let path = get.path.or_empty();
        return format!("http-get {scheme}//{host}:{port}{path} {timing}");
    }
    if let Some(socket) = &probe.tcp_socket {
        let host = socket.host.or_empty();
        return format!("tcp-socket {host}:{} {timing}", int_or_string(&socket.port));
    }
    if let Some(grpc) = &probe.grpc {
        return format!("grpc <pod>:{} {} {timing}", grpc.port, grpc.service.or_empty());
    }

    format!("unknown {timing}")
}

pub(super) fn int_or_string(value: &IntOrString) -> String {
    match value {
        IntOrString::Int(number) => number.to_string(),
        IntOrString::String(name) => name.clone(),
    }
}

fn write_mounts(text: &mut DescribeWriter, container: &Container) {
    let mut mounts: Vec<_> = container.volume_mounts.iter().flatten().collect();
    text.line(2, if mounts.is_empty() { "Mounts:\t<none>" } else { "Mounts:" });

    mounts.stable_sort_by_key(|mount| &mount.mount_path);
    for mount in mounts {
        let mode = if mount.read_only == Some(true) { "ro" } else { "rw" };
        let path =
            mount.sub_path.non_empty().map_or_else(String::new, |path| format!(",path={path:?}"));
        text.line(3, format_args!("{} from {} ({mode}{path})", mount.mount_path, mount.name));
    }

    let devices = container.volume_devices.or_empty();
    if !devices.is_empty() {
        text.line(2, "Devices:");
        for device in devices {
            text.line(3, format_args!("{} from {}", device.device_path, device.name));
        }
    }
}
