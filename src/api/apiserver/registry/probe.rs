//! Defaulting and validation of probes and lifecycle hooks.

use podlab_model::core::{
    Container, ExecAction, GRPCAction, HTTPGetAction, PodSpec, Probe, SleepAction, TCPSocketAction,
};
use podlab_model::metav1::IntOrString;
use podlab_model::names;

use crate::field_errors::Errors;
use crate::field_path::Path;

/// Source: `supportedStopSignalsLinux`.
const LINUX_SIGNALS: &str = "\
    SIGABRT SIGALRM SIGBUS SIGCHLD SIGCLD SIGCONT SIGFPE SIGHUP SIGILL SIGINT SIGIO SIGIOT \
    SIGKILL SIGPIPE SIGPOLL SIGPROF SIGPWR SIGQUIT SIGRTMAX SIGRTMAX-1 SIGRTMAX-10 SIGRTMAX-11 \
    SIGRTMAX-12 SIGRTMAX-13 SIGRTMAX-14 SIGRTMAX-2 SIGRTMAX-3 SIGRTMAX-4 SIGRTMAX-5 SIGRTMAX-6 \
    SIGRTMAX-7 SIGRTMAX-8 SIGRTMAX-9 SIGRTMIN SIGRTMIN+1 SIGRTMIN+10 SIGRTMIN+11 SIGRTMIN+12 \
    SIGRTMIN+13 SIGRTMIN+14 SIGRTMIN+15 SIGRTMIN+2 SIGRTMIN+3 SIGRTMIN+4 SIGRTMIN+5 SIGRTMIN+6 \
    SIGRTMIN+7 SIGRTMIN+8 SIGRTMIN+9 SIGSEGV SIGSTKFLT SIGSTOP SIGSYS SIGTERM SIGTRAP SIGTSTP \
    SIGTTIN SIGTTOU SIGURG SIGUSR1 SIGUSR2 SIGVTALRM SIGWINCH SIGXCPU SIGXFSZ";

pub(super) fn set_defaults(container: &mut Container) {
    let probes = [
        &mut container.liveness_probe,
        &mut container.readiness_probe,
        &mut container.startup_probe,
    ];
    for probe in probes.into_iter().flatten() {
        set_if_zero(&mut probe.timeout_seconds, 1);
        set_if_zero(&mut probe.period_seconds, 10);
        set_if_zero(&mut probe.success_threshold, 1);
        set_if_zero(&mut probe.failure_threshold, 3);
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

/// These fields are not pointers in Go, so zero cannot be told from absent.
fn set_if_zero(value: &mut Option<i32>, default: i32) {
    if value.unwrap_or(0) == 0 {
        *value = Some(default);
    }
}

fn default_http(get: &mut HTTPGetAction) {
    get.path.get_or_insert_with(|| "/".into());
    get.scheme.get_or_insert_with(|| "HTTP".into());
}

pub(super) fn validate_all(
    container: &Container,
    spec: &PodSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if let Some(lifecycle) = &container.lifecycle {
        let field = field.child("lifecycle");
        for (name, hook) in [("postStart", &lifecycle.post_start), ("preStop", &lifecycle.pre_stop)]
        {
            let Some(hook) = hook else { continue };
            let actions = [
                hook.exec.as_ref().map(Action::Exec),
                hook.http_get.as_ref().map(Action::HttpGet),
                hook.tcp_socket.as_ref().map(Action::TcpSocket),
                hook.sleep.as_ref().map(Action::Sleep),
            ];
            let grace = spec.termination_grace_period_seconds;
            validate_handler(&actions, grace, field.child(name), errors);
        }

        if let Some(signal) = &lifecycle.stop_signal {
            validate_stop_signal(signal, spec, field.child("stopSignal"), errors);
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

/// podlab behaves as if the feature gate `ContainerStopSignals` were on. Source:
/// `validateStopSignal`.
fn validate_stop_signal(signal: &str, spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    match spec.os.as_ref().map(|os| os.name.as_str()) {
        None => errors.forbidden(field, "may not be set for containers with empty `spec.os.name`"),
        Some("windows") => errors.one_of(field, Some(signal), &["SIGKILL", "SIGTERM"]),
        Some("linux") if !LINUX_SIGNALS.split(' ').any(|known| known == signal) => {
            errors.unsupported(field, signal, &LINUX_SIGNALS.split(' ').collect::<Vec<_>>());
        }
        Some(_) => {}
    }
}

fn validate(probe: &Probe, field: Path<'_>, is_readiness: bool, errors: &mut Errors) {
    let actions = [
        probe.exec.as_ref().map(Action::Exec),
        probe.http_get.as_ref().map(Action::HttpGet),
        probe.tcp_socket.as_ref().map(Action::TcpSocket),
        probe.grpc.as_ref().map(Action::Grpc),
    ];
    validate_handler(&actions, None, field, errors);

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
        // A failed readiness probe kills no container, so it has no use for a grace period.
        if is_readiness {
            errors.invalid(grace, seconds, "must not be set for readinessProbes");
        }
    }

    // Only readiness can ask for several successes in a row.
    if !is_readiness
        && let Some(threshold) = probe.success_threshold
        && threshold != 1
    {
        errors.invalid(field.child("successThreshold"), threshold, "must be 1");
    }
}

/// What a probe or hook does.
enum Action<'a> {
    Exec(&'a ExecAction),
    HttpGet(&'a HTTPGetAction),
    TcpSocket(&'a TCPSocketAction),
    Grpc(&'a GRPCAction),
    Sleep(&'a SleepAction),
}

impl Action<'_> {
    fn field_name(&self) -> &'static str {
        match self {
            Self::Exec(_) => "exec",
            Self::HttpGet(_) => "httpGet",
            Self::TcpSocket(_) => "tcpSocket",
            Self::Grpc(_) => "grpc",
            Self::Sleep(_) => "sleep",
        }
    }
}

/// Validates the first action that is set and forbids any other. Source: `validateHandler`.
fn validate_handler(
    actions: &[Option<Action<'_>>],
    grace: Option<i64>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let mut given = actions.iter().flatten();
    let Some(first) = given.next() else {
        return errors.required(field, "must specify a handler type");
    };

    let path = field.child(first.field_name());
    match first {
        Action::Exec(exec) => {
            if exec.command.as_ref().is_none_or(Vec::is_empty) {
                errors.required(path.child("command"), "");
            }
        }
        Action::HttpGet(get) => validate_http(get, path, errors),
        Action::TcpSocket(socket) => validate_port(&socket.port, path.child("port"), errors),
        Action::Grpc(grpc) => errors.port_number(path.child("port"), grpc.port),
        Action::Sleep(sleep) => {
            // A hook that sleeps longer than the grace period could never finish.
            if let Some(grace) = grace.filter(|grace| !(0..=*grace).contains(&sleep.seconds)) {
                let detail = format!(
                    "must be non-negative and less than terminationGracePeriodSeconds ({grace})"
                );
                errors.invalid(path, sleep.seconds, detail);
            }
        }
    }

    for other in given {
        errors
            .forbidden(field.child(other.field_name()), "may not specify more than 1 handler type");
    }
}

fn validate_http(get: &HTTPGetAction, field: Path<'_>, errors: &mut Errors) {
    if get.path.as_deref().unwrap_or_default().is_empty() {
        errors.required(field.child("path"), "");
    }
    validate_port(&get.port, field.child("port"), errors);
    errors.one_of(field.child("scheme"), get.scheme.as_deref(), &["HTTP", "HTTPS"]);
    for header in get.http_headers.iter().flatten() {
        // Upstream reports a header without its index.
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
