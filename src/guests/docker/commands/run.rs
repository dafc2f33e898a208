//! `run`: pulls an image if need be, makes a container of it, and starts that.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, fnv};
use podlab_machine::LogStream;
use podlab_machine::cri::{ContainerConfig, Expectations, RuntimeError};
use podlab_machine::image::Reference;
use podlab_machine::image::gaps;

use super::Job;
use super::attached::{Attached, check_terminal};
use super::run_options::{RunOptions, invalid, run_error};
use super::transfer::Pull;
use crate::daemon::container::{Container, Port, start_failure};
use crate::daemon::{Call, Outcome, Turn, names};
use crate::format::short;
use crate::image::{Image, digest_of, digits};
use crate::tool::{Failure, TOOL_FAILED, Tool};

/// For each tool. podlab's own limit.
const CONTAINERS_MAX: usize = 100;
/// About how long a real `run -d` takes, by when a quick server listens.
pub(super) const START_TIME: SimDuration = SimDuration::from_millis(300);
/// Source: docker-stop(1) and podman-stop(1).
const STOP_SECONDS: i64 = 10;
/// Source: Linux, `net.ipv4.ip_local_port_range`.
const FIRST_FREE_PORT: u16 = 32_768;

const ADJECTIVES: [&str; 8] =
    ["brave", "calm", "eager", "gentle", "happy", "keen", "lucid", "quirky"];
const SCIENTISTS: [&str; 8] =
    ["bohr", "curie", "darwin", "euler", "hopper", "lovelace", "noether", "turing"];

pub(super) fn run(call: &mut Call<'_>) -> Turn {
    let (tool, line) = (call.tool, call.line);
    let policy = line.flags.run.pull.get().unwrap_or("missing");
    if !matches!(policy, "always" | "missing" | "never") {
        let choices = "must be one of \"always\", \"missing\" or \"never\"";
        return Err(invalid(tool, &format!("invalid pull option: '{policy}': {choices}")));
    }
    let options = RunOptions::read(call)?;
    if !line.flags.run.detach {
        check_terminal(call)?;
    }

    let typed = &line.operands[0];
    let local = call.store().find_image(tool, typed);
    if let Some(found) = local.as_ref().filter(|_| policy != "always") {
        let name = found.name.as_ref().or(found.stored.names.first());
        return create_and_start(call, &found.stored.image, name, &options);
    }

    let reference = Reference::parse(typed).map_err(|error| invalid(tool, &error))?;
    let shown = names::shown(Tool::Docker, &reference);
    if policy == "never" {
        let docker = format!("Error response from daemon: No such image: {shown}");
        return Err(run_error(tool, TOOL_FAILED, &docker, &format!("{typed}: image not known")));
    }

    let stream = (!line.flags.quiet).then_some(LogStream::Stderr);
    if tool == Tool::Docker && policy == "missing" && stream.is_some() {
        call.eprintln(&format!("Unable to find image '{shown}' locally"));
    }
    match Pull::begin(call, typed, &reference, stream) {
        Ok(pull) => Ok(Outcome::Continue(Job::PullAndRun(pull, Box::new(options)))),
        Err(refusal) => {
            let text = refusal.of_pull(tool, &reference);
            Err(daemon_error(tool, &text, &text).with_note(refusal.note(&reference)))
        }
    }
}

pub(super) fn after_pull(call: &mut Call<'_>, pull: &Pull, options: &RunOptions) -> Turn {
    let image = pull.finish(call);
    create_and_start(call, &image, Some(&pull.reference), options)
}

fn daemon_error(tool: Tool, docker: &str, podman: &str) -> Failure {
    run_error(tool, TOOL_FAILED, &format!("Error response from daemon: {docker}"), podman)
}

fn create_and_start(
    call: &mut Call<'_>,
    image: &Image,
    name: Option<&Reference>,
    options: &RunOptions,
) -> Turn {
    let (tool, line) = (call.tool, call.line);
    let container = create(call, image, name, options)?;
    call.store_mut().containers.push(container.clone());

    let is_detached = line.flags.run.detach;
    let started = check_ports(call, &container).and_then(|()| {
        let (now, run) = (call.now, container.run());
        let result = if is_detached {
            call.machine.start_container(now, run, CauseId::NONE).map(|()| None)
        } else {
            call.machine.start_attached(now, run, line.flags.interactive, CauseId::NONE).map(Some)
        };
        result.map_err(|error| not_started(tool, &error))
    });

    // Docker prints the id of a container that it has made, even if that does not start.
    if is_detached && (started.is_ok() || tool == Tool::Docker) {
        call.println(&container.id);
    }
    match started {
        Ok(Some(exec)) => Ok(Attached::to_container(call, exec, container.run())),
        Ok(None) => {
            call.wake_after(START_TIME);
            Ok(Outcome::Continue(Job::Busy(0)))
        }
        Err((text, code)) => {
            if container.is_removed_at_exit {
                call.daemon.store_mut(tool).remove_container(&container.id, call.machine, call.now);
            }
            Err(Failure { code, ..daemon_error(tool, &text, &text) })
        }
    }
}

/// The message and the exit code.
pub(super) fn not_started(tool: Tool, error: &RuntimeError) -> (String, i32) {
    match error {
        RuntimeError::Start(reason) => start_failure(tool, reason),
        other => (other.to_string(), TOOL_FAILED),
    }
}

fn create(
    call: &mut Call<'_>,
    image: &Image,
    image_name: Option<&Reference>,
    options: &RunOptions,
) -> Result<Container, Failure> {
    let (tool, line) = (call.tool, call.line);
    if call.store().containers.len() >= CONTAINERS_MAX {
        let text = format!("podlab: {} keeps at most {CONTAINERS_MAX} containers", tool.name());
        return Err(Failure::new(TOOL_FAILED, &text));
    }

    let seed = format!("{tool:?} {} {}", call.now.as_micros(), call.store().containers.len());
    let id = digits(&digest_of(seed.as_bytes())).to_owned();
    let name = choose_name(call, &id)?;

    let image = configured(call, image, options)?;
    if image.config.entrypoint.is_empty() && image.config.cmd.is_empty() {
        let podman = "no command or entrypoint provided, and no CMD or ENTRYPOINT from image";
        return Err(daemon_error(tool, "no command specified", podman));
    }
    image.identity(&image.config.user).map_err(|error| daemon_error(tool, &error, &error))?;

    // Another command than the image's own is a task, unless it is started as servers are.
    let is_task = line.operands.len() > 1
        && !line.flags.run.detach
        && line.flags.run.publish.all().is_empty();
    let has_gaps = image.is_incomplete || image.base.iter().any(|it| gaps::exist_in(&it.spec));
    let expected = Expectations { completes: is_task, ..Expectations::default() };

    let config = ContainerConfig {
        image: line.operands[0].as_str().into(),
        args: line.operands[1..].to_vec(),
        stand_in: has_gaps.then(|| Box::new(expected)),
        name: name.as_str().into(),
        env: line.flags.tty.then(|| ("TERM".to_owned(), "xterm".to_owned())).into_iter().collect(),
        mounts: options.mounts.clone(),
        memory_limit: options.memory,
        read_only_root: line.flags.run.read_only,
        stdin: line.flags.interactive,
        stdin_once: !line.flags.run.detach,
        tty: line.flags.tty,
        ..ContainerConfig::default()
    };
    let address = call.free_address();
    let (sandbox, run) = call
        .create(&image, line.flags.run.hostname.get().unwrap_or(short(&id)), config)
        .map_err(|error| invalid(tool, &error.to_string()))?;

    let full_name = image_name.map_or(short(&image.id).to_owned(), Reference::to_string);
    Ok(Container {
        name,
        image_name: tool.pick(line.operands[0].clone(), full_name),
        id,
        image: Arc::new(image),
        created: call.now,
        sandbox,
        address,
        runs: vec![run],
        ports: with_free_ports(call, &options.ports),
        is_removed_at_exit: line.flags.run.rm,
        stop_timeout: line.flags.run.stop_timeout.unwrap_or(STOP_SECONDS),
    })
}

/// The image with what the command line changes in its configuration. It keeps its id.
fn configured(call: &Call<'_>, image: &Image, options: &RunOptions) -> Result<Image, Failure> {
    let line = call.line;
    let mut image = image.clone();
    let config = &mut image.config;

    if let Some(text) = line.flags.run.entrypoint.get() {
        // podman also takes a list in JSON.
        let list = serde_json::from_str(text).ok().filter(|_| call.tool == Tool::Podman);
        let single = Some(text.to_owned()).filter(|text| !text.is_empty());
        config.entrypoint = list.unwrap_or(single.into_iter().collect());
        config.cmd.clear();
    }
    if line.operands.len() > 1 {
        config.cmd = line.operands[1..].to_vec();
    }

    for (name, value) in &options.env {
        config.env.set(name, value);
    }
    for (flag, field) in [
        (&line.flags.run.user, &mut config.user),
        (&line.flags.run.workdir, &mut config.working_dir),
        (&line.flags.run.stop_signal, &mut config.stop_signal),
    ] {
        if let Some(value) = flag.get() {
            value.clone_into(field);
        }
    }

    match line.flags.run.workdir.get().filter(|folder| !folder.starts_with('/')) {
        Some(folder) => {
            let text = format!(
                "the working directory '{folder}' is invalid, it needs to be an absolute path"
            );
            Err(daemon_error(call.tool, &text, &text))
        }
        None => Ok(image),
    }
}

fn choose_name(call: &mut Call<'_>, id: &str) -> Result<String, Failure> {
    let (tool, line) = (call.tool, call.line);
    let owner_of = |name: &str| {
        let mut all = call.store().containers.iter();
        all.find(|container| container.name == name).map(|container| container.id.clone())
    };

    let Some(name) = line.flags.run.name.get() else {
        let hash = (fnv::hash_64a(id.as_bytes()) >> 32) as usize;
        let plain = format!("{}_{}", ADJECTIVES[hash % 8], SCIENTISTS[hash / 8 % 8]);
        let numbered = (2..=CONTAINERS_MAX + 1).map(|number| format!("{plain}{number}"));
        let mut all = [plain.clone()].into_iter().chain(numbered);
        return Ok(all.find(|name| owner_of(name).is_none()).expect("there are more names"));
    };

    let is_valid = name.len() > 1
        && name.starts_with(|first: char| first.is_ascii_alphanumeric())
        && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "_.-".contains(letter));
    if !is_valid && (tool == Tool::Docker || name.len() != 1) {
        let pattern = "[a-zA-Z0-9][a-zA-Z0-9_.-]";
        return Err(daemon_error(
            tool,
            &format!("Invalid container name ({name}), only {pattern} are allowed"),
            &format!(
                "running container create option: names must match {pattern}*: invalid argument"
            ),
        ));
    }

    match owner_of(name) {
        Some(owner) if line.flags.run.replace => {
            call.daemon.store_mut(tool).remove_container(&owner, call.machine, call.now);
        }
        Some(owner) => return Err(name_in_use(tool, name, &owner)),
        None => {}
    }
    Ok(name.to_owned())
}

fn name_in_use(tool: Tool, name: &str, owner: &str) -> Failure {
    let docker = format!(
        "Conflict. The container name \"/{name}\" is already in use by container \"{owner}\". You \
         have to remove (or rename) that container to be able to reuse that name."
    );
    let podman = format!(
        "creating container storage: the container name \"{name}\" is already in use by {owner}. You \
         have to remove that container to be able to reuse that name: that name is already in use, \
         or use --replace to instruct Podman to do so."
    );
    daemon_error(tool, &docker, &podman)
}

/// The tool whose running container has published this port.
fn publisher(call: &Call<'_>, outer: u16) -> Option<Tool> {
    Tool::ALL.into_iter().find(|tool| {
        let all = call.daemon.store(*tool).containers.iter();
        let mut ports = all.filter(|it| it.is_running(call.machine)).flat_map(|it| &it.ports);
        ports.any(|port| port.outer == outer)
    })
}

fn is_taken(call: &Call<'_>, outer: u16) -> bool {
    let mut logins = call.machine.sandboxes().filter(|sandbox| sandbox.is_login());
    publisher(call, outer).is_some() || logins.any(|it| it.listeners.contains_key(&outer))
}

fn with_free_ports(call: &Call<'_>, ports: &[Port]) -> Vec<Port> {
    let mut free = (FIRST_FREE_PORT..=u16::MAX).filter(|outer| !is_taken(call, *outer));
    let mut ports = ports.to_vec();
    for port in ports.iter_mut().filter(|port| port.outer == 0) {
        port.outer = free.next().unwrap_or(u16::MAX);
    }
    ports
}

/// The error is the message and the exit code.
pub(super) fn check_ports(call: &Call<'_>, container: &Container) -> Result<(), (String, i32)> {
    let Some(port) = container.ports.iter().find(|port| is_taken(call, port.outer)) else {
        return Ok(());
    };

    let Port { address, outer, inner } = *port;
    if call.tool == Tool::Podman {
        let cause = "bind: address already in use";
        return Err((format!("cannot listen on the TCP port: listen tcp4 :{outer}: {cause}"), 126));
    }

    let cause = match publisher(call, outer) {
        Some(Tool::Docker) => {
            format!("Bind for {address}:{outer} failed: port is already allocated")
        }
        _ => format!(
            "failed to bind host port for {address}:{outer}:{}:{inner}/tcp: address already in use",
            container.address
        ),
    };
    let text = format!(
        "failed to set up container networking: driver failed programming external connectivity on \
         endpoint {} ({}): {cause}",
        container.name,
        digits(&digest_of(container.id.as_bytes()))
    );
    Err((text, TOOL_FAILED))
}
