//! Defaulting and validation of probes and lifecycle hooks.

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_model::core::{
    Container, ExecAction, GRPCAction, HTTPGetAction, Probe, SleepAction, TCPSocketAction,
};
use podlab_model::metav1::IntOrString;
use podlab_model::names;

pub(super) fn set_defaults(container: &mut Container) {
    let probes = [
        &mut container.liveness_probe,
        &mut container.readiness_probe,
        &mut container.startup_probe,
    ];
    for probe in probes.into_iter().flatten() {
        let number = |value: &mut Option<i32>, default: i32| {
            if value.unwrap_or(0) == 0 {
                *value = Some(default);
            }
        };

        number(&mut probe.timeout_seconds, 1);
        number(&mut probe.period_seconds, 10);
        number(&mut probe.success_threshold, 1);
        number(&mut probe.failure_threshold, 3);
        if let Some(get) = &mut probe.http_get {
            default_http(get);
        }
        if let Some(grpc) = &mut probe.grpc {
            grpc.service.get_or_insert_default();
        }
    }

    if let Some(lifecycle) = &mut container.lifecycle {
        for hook in [&mut lifecycle.pre_stop, &mut lifecycle.post_start].into_iter().flatten() {
            if let Some(get) = &mut hook.http_get {
                default_http(get);
            }
        }
    }
}

fn default_http(get: &mut HTTPGetAction) {
    get.path.get_or_insert_with(|| "/".into());
    get.scheme.get_or_insert_with(|| "HTTP".into());
}

/// `grace` is the Pod's termination grace period in seconds.
pub(super) fn validate_all(
    container: &Container,
    field: Path<'_>,
    grace: Option<i64>,
    errors: &mut Errors,
) {
    if let Some(lifecycle) = &container.lifecycle {
        let field = field.child("lifecycle");
        for (name, hook) in [("postStart", &lifecycle.post_start), ("preStop", &lifecycle.pre_stop)]
        {
            let Some(hook) = hook else { continue };
            let handler = Handler {
                exec: hook.exec.as_ref(),
                http_get: hook.http_get.as_ref(),
                tcp_socket: hook.tcp_socket.as_ref(),
                grpc: None,
                sleep: hook.sleep.as_ref(),
            };
            validate_handler(&handler, grace, field.child(name), errors);
        }
    }

    let probes = [
        ("livenessProbe", &container.liveness_probe),
        ("readinessProbe", &container.readiness_probe),
        ("startupProbe", &container.startup_probe),
    ];
    for (name, probe) in probes {
        let Some(probe) = probe else { continue };
        validate(probe, field.child(name), name == "readinessProbe", errors);
    }
}

fn validate(probe: &Probe, field: Path<'_>, is_readiness: bool, errors: &mut Errors) {
    let handler = Handler {
        exec: probe.exec.as_ref(),
        http_get: probe.http_get.as_ref(),
        tcp_socket: probe.tcp_socket.as_ref(),
        grpc: probe.grpc.as_ref(),
        sleep: None,
    };
    validate_handler(&handler, None, field, errors);

    let numbers = [
        ("initialDelaySeconds", probe.initial_delay_seconds),
        ("timeoutSeconds", probe.timeout_seconds),
        ("periodSeconds", probe.period_seconds),
        ("successThreshold", probe.success_threshold),
        ("failureThreshold", probe.failure_threshold),
    ];
    for (name, number) in numbers {
        errors.non_negative(field.child(name), number);
    }

    let grace = field.child("terminationGracePeriodSeconds");
    if let Some(seconds) = probe.termination_grace_period_seconds {
        if seconds <= 0 {
            errors.invalid(grace, seconds, "must be greater than 0");
        }
        if is_readiness {
            errors.invalid(grace, seconds, "must not be set for readinessProbes");
        }
    }

    if !is_readiness && probe.success_threshold.is_some_and(|threshold| threshold != 1) {
        errors.invalid(
            field.child("successThreshold"),
            probe.success_threshold.unwrap_or(0),
            "must be 1",
        );
    }
}

/// The action of a probe or hook. Exactly one field must be set.
struct Handler<'a> {
    exec: Option<&'a ExecAction>,
    http_get: Option<&'a HTTPGetAction>,
    tcp_socket: Option<&'a TCPSocketAction>,
    grpc: Option<&'a GRPCAction>,
    sleep: Option<&'a SleepAction>,
}

/// Validates the first action and forbids any other. Source: `validateHandler`.
fn validate_handler(
    handler: &Handler<'_>,
    grace: Option<i64>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let given = [
        ("exec", handler.exec.is_some()),
        ("httpGet", handler.http_get.is_some()),
        ("tcpSocket", handler.tcp_socket.is_some()),
        ("grpc", handler.grpc.is_some()),
        ("sleep", handler.sleep.is_some()),
    ];
    let mut given = given.into_iter().filter_map(|(name, is_given)| is_given.then_some(name));
    let Some(first) = given.next() else {
        return errors.required(field, "must specify a handler type");
    };

    let path = field.child(first);
    match first {
        "exec"
            if handler.exec.is_some_and(|exec| exec.command.as_ref().is_none_or(Vec::is_empty)) =>
        {
            errors.required(path.child("command"), "");
        }
        "httpGet" => handler.http_get.into_iter().for_each(|get| validate_http(get, path, errors)),
        "tcpSocket" => {
            handler
                .tcp_socket
                .into_iter()
                .for_each(|socket| validate_port(&socket.port, path.child("port"), errors));
        }
        "grpc" => {
            handler
                .grpc
                .into_iter()
                .for_each(|grpc| errors.port_number(path.child("port"), grpc.port));
        }
        "sleep" => {
            let seconds = handler.sleep.map_or(0, |sleep| sleep.seconds);
            if let Some(grace) = grace.filter(|grace| !(0..=*grace).contains(&seconds)) {
                let detail = format!(
                    "must be non-negative and less than terminationGracePeriodSeconds ({grace})"
                );
                errors.invalid(path, seconds, detail);
            }
        }
        _ => {}
    }

    for other in given {
        errors.forbidden(field.child(other), "may not specify more than 1 handler type");
    }
}

fn validate_http(get: &HTTPGetAction, field: Path<'_>, errors: &mut Errors) {
    if get.path.as_deref().unwrap_or_default().is_empty() {
        errors.required(field.child("path"), "");
    }
    validate_port(&get.port, field.child("port"), errors);
    errors.one_of(field.child("scheme"), get.scheme.as_deref(), &["HTTP", "HTTPS"]);
    for header in get.http_headers.iter().flatten() {
        errors.all_invalid(
            field.child("httpHeaders"),
            &header.name,
            names::http_header(&header.name),
        );
    }
}

fn validate_port(port: &IntOrString, field: Path<'_>, errors: &mut Errors) {
    match port {
        IntOrString::Int(number) => errors.port_number(field, *number),
        IntOrString::String(name) => errors.all_invalid(field, name, names::port_name(name)),
    }
}
