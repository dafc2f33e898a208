//! `kubectl run`: creates a single Pod.
//!
//! Source: `kubectl/pkg/cmd/run/run.go`, `kubectl/pkg/generate/versioned/run.go`.

use std::num::{IntErrorKind, ParseIntError};

use serde_json::{Value, json};

use podlab_engine::SimDuration;
use podlab_model::patch::{Schema, apply_json, apply_merge, apply_strategic};
use podlab_model::{Kind, Object, ObjectKey, Pod};
use podlab_printers::manifest as printed;

use super::attach::TerminalFlags;
use super::attachment::Attachment;
use super::change::check_variable_name;
use super::create::{self, CreateFlags};
use super::expose::parse_labels;
use super::image_name::is_image_reference;
use crate::failure::Failure;
use crate::flags::{Args, List, Text, flags};
use crate::json::text_at;
use crate::output::{self, DryRun};
use crate::session::Session;

flags! {
    pub(crate) struct RunFlags {
        args: Args,
        image: Text,
        image_pull_policy: Text,
        restart: Text,
        env: List,
        annotations: List,
        labels: Text as 'l',
        port: Text,
        expose: bool,
        command: bool,
        overrides: Text,
        override_type: Text,
        privileged: bool,
        stdin: bool as 'i',
        tty: bool as 't',
        rm: bool,
        attach: Option<bool>,
        leave_stdin_open: bool,
        quiet: bool as 'q',
        create: CreateFlags,
        pod_running_timeout: Option<SimDuration>,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &RunFlags) -> Result<(), Failure> {
    if !flags.image.is_given() {
        return Err(Failure::client("required flag(s) \"image\" not set"));
    }
    // In `run -- sleep 1`, the first argument is the command and not a name.
    let Some(name) = flags.args.first().filter(|_| flags.args.dash != Some(0)) else {
        return Err(Failure::usage("run", "NAME is required for run"));
    };
    if flags.pod_running_timeout == Some(SimDuration::ZERO) {
        return Err(Failure::usage("run", "--pod-running-timeout must be higher than zero"));
    }

    let image = flags.image.or_empty();
    if image.is_empty() {
        return Err(Failure::client("--image is required"));
    }
    if !is_image_reference(image) {
        return Err(Failure::client(format!(
            "Invalid image name {image:?}: invalid reference format"
        )));
    }
    if flags.tty && !flags.stdin {
        return Err(Failure::usage(
            "run",
            "-i/--stdin is required for containers with -t/--tty=true",
        ));
    }
    if flags.expose && flags.port.non_empty().is_none() {
        return Err(Failure::usage("run", "--port must be set when exposing a service"));
    }
    let restart = match flags.restart.get() {
        None | Some("") => "Always",
        Some(policy @ ("Always" | "OnFailure" | "Never")) => policy,
        Some(other) => {
            return Err(Failure::usage("run", &format!("invalid restart policy: {other}")));
        }
    };

    // `-i` implies `--attach`, unless that is given.
    let attaches = flags.attach.unwrap_or(flags.stdin);
    if flags.rm && !attaches {
        return Err(Failure::usage("run", "--rm should only be used for attached containers"));
    }
    if attaches && flags.create.dry_run.parse()? != DryRun::None {
        let message = "--dry-run=[server|client] can't be used with attached containers options \
            (--attach, --stdin, or --tty)";
        return Err(Failure::usage("run", message));
    }

    if name.is_empty() {
        return Err(Failure::client("Parameter: name is required"));
    }

    let mut pod = build_pod(flags, name, image, restart)?;
    if let Some(text) = flags.overrides.non_empty() {
        pod = apply_overrides(Kind::Pod, &pod, text, &flags.override_type)?;
    }

    if attaches {
        return run_attached(session, flags, name, pod);
    }

    // The Pod is created before the Service but printed after it.
    let created = create::create_object(session, &flags.create, Kind::Pod, pod, None)?;
    let exposed = if flags.expose { expose(session, flags, name) } else { Ok(()) };
    output::print_changed(
        session,
        &flags.create.output.format_with(&flags.create.template)?,
        Kind::Pod,
        &created,
        "created",
        flags.create.dry_run.parse()?,
    )?;
    exposed
}

fn expose(session: &mut Session<'_>, flags: &RunFlags, name: &str) -> Result<(), Failure> {
    let port = parse_int(flags.port.or_empty())?;
    let mut service = json!({
        "apiVersion": "v1", "kind": "Service", "metadata": {"name": name},
        "spec": {
            "ports": [{"port": port, "protocol": "TCP", "targetPort": port}],
            "selector": {"run": name},
        },
    });
    // `--labels` replaces the Pod's label `run`, so the Service has to select by them.
    if let Some(labels) = flags.labels.non_empty() {
        let labels = json!(parse_labels(labels)?);
        service["metadata"]["labels"] = labels.clone();
        service["spec"]["selector"] = labels;
    }
    create::submit(session, &flags.create, Kind::Service, service, None)?;
    if flags.create.output.get() == Some("yaml") {
        // One separator is that of the printer, before its second document.
        session.line("---\n---");
    }
    Ok(())
}

/// Creates the Pod and attaches to it; with `--rm`, deletes it afterwards.
fn run_attached(
    session: &mut Session<'_>,
    flags: &RunFlags,
    name: &str,
    pod: Value,
) -> Result<(), Failure> {
    let pod = create::create_object(session, &flags.create, Kind::Pod, pod, None)?;
    let key = ObjectKey::new(Kind::Pod, session.namespace(), text_at(&pod, "/metadata/name"));

    // The real kubectl attaches even if the Service cannot be created, and says nothing of it.
    let is_exposed = flags.expose && expose(session, flags, name).is_ok();
    let service = is_exposed.then(|| ObjectKey::new(Kind::Service, session.namespace(), name));

    let has_ended: Option<fn(&Pod) -> bool> = match flags.restart.get() {
        _ if flags.leave_stdin_open => None,
        Some("Never") => Some(|pod| pod.is_terminal()),
        Some("OnFailure") => Some(|pod| pod.phase() == "Succeeded"),
        // kubectl takes an empty policy for `OnFailure` here, although the Pod has `Always`.
        Some("") if flags.stdin => Some(|pod| pod.phase() == "Succeeded"),
        _ => None,
    };
    let created = std::iter::once(key.clone()).chain(service);
    let attachment = Attachment {
        terminal: TerminalFlags { stdin: flags.stdin, tty: flags.tty, quiet: flags.quiet },
        timeout: flags.pod_running_timeout,
        has_ended,
        removed: created.filter(|_| flags.rm).collect(),
    };
    attachment.run(session, &key)
}

fn build_pod(flags: &RunFlags, name: &str, image: &str, restart: &str) -> Result<Value, Failure> {
    let mut container = json!({"name": name, "image": image});
    if flags.stdin {
        container["stdin"] = true.into();
        // With `stdinOnce`, the input closes when the first client detaches, which ends a shell.
        if !flags.leave_stdin_open {
            container["stdinOnce"] = true.into();
        }
    }
    if flags.tty {
        container["tty"] = true.into();
    }
    let args = flags.args.get(1..).unwrap_or_default();
    if !args.is_empty() {
        // Without `--command`, the words are arguments of the image's entry point.
        container[if flags.command { "command" } else { "args" }] = json!(args);
    }
    if let Some(port) = flags.port.non_empty() {
        // Go cuts the number down to 32 bits.
        container["ports"] = json!([{"containerPort": parse_int(port)? as i32}]);
    }

    let mut variables = Vec::new();
    for pair in flags.env.all() {
        let (key, value) = split_pair(pair)
            .filter(|(key, _)| check_variable_name(key).is_ok())
            .ok_or_else(|| Failure::client(format!("invalid env: {pair}")))?;
        variables.push(if value.is_empty() {
            json!({"name": key})
        } else {
            json!({"name": key, "value": value})
        });
    }
    if !variables.is_empty() {
        container["env"] = json!(variables);
    }

    match flags.image_pull_policy.get() {
        None | Some("") => {}
        Some(policy @ ("Always" | "IfNotPresent" | "Never")) => {
            container["imagePullPolicy"] = json!(policy)
        }
        Some(other) => {
            return Err(Failure::usage("run", &format!("invalid image pull policy: {other}")));
        }
    }
    if flags.privileged {
        container["securityContext"] = json!({"privileged": true});
    }

    let mut meta = json!({"name": name, "labels": {"run": name}});
    if let Some(labels) = flags.labels.non_empty() {
        meta["labels"] = json!(parse_labels(labels)?);
    }
    // Each flag is one annotation, whose value may have commas.
    for pair in flags.annotations.all() {
        let (key, value) = split_pair(pair)
            .ok_or_else(|| Failure::client(format!("invalid annotations format: {pair}")))?;
        meta["annotations"][key] = json!(value);
    }

    Ok(json!({
        "apiVersion": "v1", "kind": "Pod", "metadata": meta,
        "spec": {"containers": [container], "dnsPolicy": "ClusterFirst", "restartPolicy": restart},
    }))
}

/// `key=value`; only the value may be empty.
fn split_pair(pair: &str) -> Option<(&str, &str)> {
    pair.split_once('=').filter(|(key, _)| !key.is_empty())
}

pub(super) fn parse_int(text: &str) -> Result<i64, Failure> {
    text.parse().map_err(|error: ParseIntError| {
        let is_overflow =
            matches!(error.kind(), IntErrorKind::PosOverflow | IntErrorKind::NegOverflow);
        let why = if is_overflow { "value out of range" } else { "invalid syntax" };
        Failure::client(format!("strconv.Atoi: parsing {text:?}: {why}"))
    })
}

/// Applies `--overrides`, which has to be JSON. kubectl reads the result into a Go struct, so a
/// misspelt field is dropped without a word. Source: `cmdutil.Overrider`.
pub(super) fn apply_overrides(
    kind: Kind,
    object: &Value,
    text: &str,
    type_: &Text,
) -> Result<Value, Failure> {
    // A JSON patch may add to the empty fields that Go writes, such as `resources`.
    let mut object = object.clone();
    printed::complete(kind, &mut object);
    let object = &object;

    let patch =
        |error: &str| serde_json::from_str::<Value>(text).map_err(|_| Failure::client(error));
    let patched = match type_.non_empty().unwrap_or("merge") {
        "json" => apply_json(object, &patch("--overrides is not valid JSON")?)
            .map_err(Failure::from_error)?,
        "merge" => apply_merge(object, &patch("Invalid JSON Patch")?),
        "strategic" => {
            apply_strategic(object, &patch("invalid JSON document")?, Schema::for_kind(kind.name()))
                .map_err(Failure::from_error)?
        }
        other => return Err(Failure::client(format!("invalid override type: {other}"))),
    };

    create::check_shape(&patched)?;
    let version = text_at(&patched, "/apiVersion");
    if version != kind.api_version() {
        return Err(unregistered_kind_error(kind, version));
    }

    if patched["kind"] != kind.name() {
        return Err(Failure::not_modelled("--overrides with another kind"));
    }

    let typed = Object::from_value(kind, patched, &mut Vec::new()).map_err(Failure::from_error)?;
    Ok(typed.to_value())
}

/// The error of a verb that reads into Go structs, for a kind that has none.
pub(super) fn unregistered_kind_error(kind: Kind, version: &str) -> Failure {
    Failure::client(format!(
        "no kind {:?} is registered for version {version:?} in scheme \"pkg/scheme/scheme.go:28\"",
        kind.name()
    ))
}
