//! `inspect`, with the fields that podlab has a value for.
//!
//! Source: moby, `api/types/{image,container}`; containers/common, `libimage/inspect.go`.

use podlab_engine::{SimTime, SortedMap};
use podlab_gotemplate::Value;
use podlab_machine::cri::{ExitReason, Mount, MountSource};
use podlab_machine::guest::unix_millis;
use podlab_machine::image::Reference;

use crate::cli::Verb;
use crate::daemon::container::Container;
use crate::daemon::store::Stored;
use crate::daemon::{Call, Outcome, Turn, names};
use crate::format::{self, strings};
use crate::image::digits;
use crate::tool::{Failure, Tool};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Any,
    Container,
    Image,
}

pub(super) fn inspect(call: &mut Call<'_>) -> Turn {
    let (tool, line) = (call.tool, call.line);
    let kind = match (line.verb, line.flags.r#type.get()) {
        (Verb::ImageInspect, _) | (_, Some("image")) => Kind::Image,
        (Verb::ContainerInspect, _) | (_, Some("container")) => Kind::Container,
        (_, None | Some("all")) => Kind::Any,
        (_, Some(other)) => return Err(Failure::not_modelled(&format!("the type {other}"))),
    };

    let mut values = Vec::new();
    let mut failures = Vec::new();
    for text in &line.operands {
        match find(call, kind, text) {
            Ok(value) => values.push(value),
            Err(failure) => failures.push(failure),
        }
    }

    let text = match line.flags.format.get() {
        Some("json") if tool == Tool::Docker => format::json(&Value::list(values)) + "\n",
        None | Some("" | "json") => format::indented_json(tool, &Value::list(values)),
        Some(template) => format::execute(template, values).map_err(|error| {
            format::missing_field(&error).unwrap_or_else(|| {
                tool.error(&format!("{}{error}", tool.pick("template parsing error: ", "")))
            })
        })?,
    };
    call.print(&text);

    for failure in &failures {
        call.eprintln(&failure.text);
    }
    Ok(Outcome::Exit(failures.last().map_or(0, |failure| failure.code)))
}

fn find(call: &Call<'_>, kind: Kind, text: &str) -> Result<Value, Failure> {
    let tool = call.tool;
    let container = call.store().container(tool, text).map(|it| container_value(call, &it));
    let image = call.store().image(tool, text).map(|found| image_value(tool, &found.stored));

    match kind {
        Kind::Container => container,
        Kind::Image => image,
        Kind::Any => container.or(image).map_err(|_| {
            tool.error(&tool.pick(
                format!("Error: No such object: {text}"),
                format!("no such object: \"{text}\""),
            ))
        }),
    }
}

fn number(value: u64) -> Value {
    Value::Int64(i64::try_from(value).unwrap_or(i64::MAX))
}

fn image_value(tool: Tool, stored: &Stored) -> Value {
    let image = &stored.image;
    let id = tool.pick(image.id.as_str(), digits(&image.id));
    let listed = |all: &[Reference]| {
        Value::list(all.iter().map(|name| names::shown(tool, name).into()).collect())
    };
    let layers: Vec<String> = image.layers().map(|layer| layer.digest.clone()).collect();
    let files = vec![("Type", "layers".into()), ("Layers", strings(&layers))];

    let mut fields = vec![
        ("Id", id.into()),
        ("ID", id.into()),
        ("RepoTags", listed(&stored.names)),
        ("RepoDigests", listed(&stored.digests)),
        ("Created", format::rfc3339(image.created()).into()),
        ("Author", image.author.as_str().into()),
        ("Config", image.config.to_value()),
        ("Architecture", image.architecture().into()),
        ("Os", "linux".into()),
        ("Size", number(image.size())),
        ("RootFS", Value::record("image.RootFS", files, None)),
    ];
    if tool == Tool::Podman {
        let labels = image.config.labels.iter().map(|(key, it)| (key.as_str(), it.as_str().into()));
        fields.insert(2, ("Digest", image.digest.as_str().into()));
        fields.push(("Labels", Value::map(labels.collect())));
        fields.push(("User", image.config.user.as_str().into()));
    }
    Value::record("image.InspectResponse", fields, None)
}

fn mount_value(mount: &Mount) -> Value {
    let fields = vec![
        ("Type", "bind".into()),
        ("Source", source_of(mount).into()),
        ("Destination", mount.path.as_str().into()),
        ("Mode", if mount.read_only { "ro" } else { "" }.into()),
        ("RW", (!mount.read_only).into()),
        ("Propagation", "rprivate".into()),
    ];
    Value::record("container.MountPoint", fields, None)
}

pub(super) fn source_of(mount: &Mount) -> &str {
    match &mount.source {
        MountSource::HostPath(path) => path,
        MountSource::Volume(_) => unreachable!("-v takes only paths of the workstation"),
    }
}

/// The published ports, by the port of the container. `any` is how no address is written.
fn bindings(container: &Container, any: &str) -> Value {
    let mut by_inner: SortedMap<String, Vec<Value>> = SortedMap::new();
    for port in &container.ports {
        let address =
            if port.address.is_unspecified() { any.to_owned() } else { port.address.to_string() };
        let fields = vec![("HostIp", address.into()), ("HostPort", port.outer.to_string().into())];
        by_inner.entry(format!("{}/tcp", port.inner)).or_default().push(Value::map(fields));
    }
    Value::map(
        by_inner.iter().map(|(inner, all)| (inner.as_str(), Value::list(all.clone()))).collect(),
    )
}

fn host_config(call: &Call<'_>, container: &Container) -> Value {
    let config = &container.instance(call.machine).config;
    let bind = |mount: &Mount| {
        format!("{}:{}{}", source_of(mount), mount.path, if mount.read_only { ":ro" } else { "" })
    };
    let binds: Vec<String> = config.mounts.iter().map(bind).collect();
    let policy = vec![("Name", "no".into()), ("MaximumRetryCount", Value::Int(0))];

    let fields = vec![
        ("Binds", if binds.is_empty() { Value::Nil } else { strings(&binds) }),
        ("NetworkMode", "bridge".into()),
        ("PortBindings", bindings(container, "")),
        ("RestartPolicy", Value::record("container.RestartPolicy", policy, None)),
        ("AutoRemove", container.is_removed_at_exit.into()),
        ("Privileged", false.into()),
        ("ReadonlyRootfs", config.read_only_root.into()),
        ("Memory", number(config.memory_limit.unwrap_or(0))),
    ];
    Value::record("container.HostConfig", fields, None)
}

fn container_value(call: &Call<'_>, container: &Container) -> Value {
    let tool = call.tool;
    let instance = container.instance(call.machine);
    let is_running = container.is_running(call.machine);
    let time = |at: Option<SimTime>| -> Value {
        at.map_or("0001-01-01T00:00:00Z".to_owned(), |at| format::rfc3339(unix_millis(at))).into()
    };

    let exit = instance.exit.as_ref();
    let state = vec![
        ("Status", container.state(call.machine).name().into()),
        ("Running", is_running.into()),
        ("OOMKilled", exit.is_some_and(|exit| exit.reason == ExitReason::OomKilled).into()),
        ("Pid", number(instance.init.map_or(0, |init| init.0.into()))),
        ("ExitCode", Value::Int(exit.map_or(0, |exit| exit.code.into()))),
        ("StartedAt", time(instance.started_at)),
        ("FinishedAt", time(exit.map(|exit| exit.at))),
    ];

    let Value::Record(of_image) = container.image.config.to_value() else {
        unreachable!("a configuration is a record");
    };
    let mut config = of_image.fields.clone();
    config.push(("Image", container.image_name.as_str().into()));

    let address = if is_running { container.address.to_string() } else { String::new() };
    let bridge = Value::map(vec![("IPAddress", address.as_str().into())]);
    let network = vec![
        ("IPAddress", address.into()),
        ("Ports", if is_running { bindings(container, "0.0.0.0") } else { Value::map(Vec::new()) }),
        ("Networks", Value::map(vec![(tool.pick("bridge", "podman"), bridge)])),
    ];

    let mut fields = vec![
        ("Id", container.id.as_str().into()),
        ("ID", container.id.as_str().into()),
        ("Created", time(Some(container.created))),
        ("Path", instance.argv[0].as_str().into()),
        ("Args", strings(&instance.argv[1..])),
        ("State", Value::record("container.State", state, None)),
        ("Image", tool.pick(container.image.id.as_str(), digits(&container.image.id)).into()),
    ];
    let log = format!("/var/lib/docker/containers/{0}/{0}-json.log", container.id);
    fields.extend(tool.pick(Some(("LogPath", log.into())), None));
    fields.extend([
        ("Name", format!("{}{}", tool.pick("/", ""), container.name).into()),
        ("RestartCount", Value::Int(0)),
        ("HostConfig", host_config(call, container)),
        ("Mounts", Value::list(instance.config.mounts.iter().map(mount_value).collect())),
        ("Config", Value::record(format::SPARSE, config, None)),
        ("NetworkSettings", Value::record("container.NetworkSettings", network, None)),
    ]);
    Value::record("container.InspectResponse", fields, None)
}
