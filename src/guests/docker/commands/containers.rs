//! `kill`, `start` and `container prune`.

use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_machine::Signal;
use podlab_machine::cri::{ContainerConfig, RuntimeError};
use podlab_machine::image::Image;

use super::Job;
use super::images::pruned;
use super::run::{START_TIME, check_ports, not_started};
use crate::daemon::container::Container;
use crate::daemon::{Call, Outcome, Turn};
use crate::tool::Failure;

/// Of a container that is started again and again, the logs of older runs are dropped.
const RUNS_MAX: usize = 8;

/// The operands, or with podman's `--all` the names of all containers.
pub(super) fn operands(call: &Call<'_>) -> Result<Vec<String>, Failure> {
    if call.line.flags.all {
        return Ok(call.store().containers.iter().map(|container| container.id.clone()).collect());
    }
    if call.line.operands.is_empty() {
        return Err(call.tool.error("you must provide at least one name or id"));
    }
    Ok(call.line.operands.clone())
}

/// Of `--signal`.
pub(super) fn signal(call: &Call<'_>) -> Result<Option<Signal>, Failure> {
    let parsed = call.line.flags.signal.get().map(str::parse::<Signal>).transpose();
    parsed.map_err(|error| call.tool.daemon_error(&error.to_string(), &error.to_string()))
}

pub(super) fn kill(call: &mut Call<'_>) -> Turn {
    let signal = signal(call)?.unwrap_or(Signal::Kill);
    let operands = operands(call)?;
    Ok(Outcome::Exit(call.each(&operands, &mut |call, text| kill_one(call, text, signal))))
}

fn kill_one(call: &mut Call<'_>, text: &str, signal: Signal) -> Result<(), Failure> {
    let container = call.store().container(call.tool, text)?;
    if call.machine.signal(call.now, container.run(), signal, CauseId::NONE).is_ok() {
        call.println(text);
        return Ok(());
    }

    let id = &container.id;
    let state = container.state(call.machine).name();
    Err(call.tool.daemon_error(
        &format!("cannot kill container: {text}: container {id} is not running"),
        &format!(
            "can only kill running containers. {id} is in state {state}: container state improper"
        ),
    ))
}

pub(super) fn start(call: &mut Call<'_>) -> Turn {
    let line = call.line;
    let code = call.each(&line.operands, &mut start_one);
    call.wake_after(START_TIME);
    Ok(Outcome::Continue(Job::Busy(code)))
}

fn start_one(call: &mut Call<'_>, text: &str) -> Result<(), Failure> {
    let tool = call.tool;
    let container = call.store().container(tool, text)?;
    if !container.is_running(call.machine) {
        check_ports(call, &container)
            .and_then(|()| run_again(call, &container).map_err(|error| not_started(tool, &error)))
            .map_err(|(text, _)| {
                let podman = format!("unable to start container \"{}\": {text}", container.id);
                tool.daemon_error(&text, &podman)
            })?;
    }

    call.println(text);
    Ok(())
}

/// The new run begins with the files that the last one has left.
fn run_again(call: &mut Call<'_>, container: &Container) -> Result<(), RuntimeError> {
    let last = container.instance(call.machine);
    let image = Arc::new(Image { root: last.root.clone(), ..Image::clone(&last.image) });
    let config = ContainerConfig::clone(&last.config);
    let run = call.machine.create_from_image(call.now, container.sandbox, config, image)?;

    let mut all = call.daemon.store_mut(call.tool).containers.iter_mut();
    let own = all.find(|own| own.id == container.id).expect("it has just been found");
    own.runs.push(run);
    if own.runs.len() > RUNS_MAX {
        call.machine.remove_container(call.now, own.runs.remove(0), CauseId::NONE);
    }
    call.machine.start_container(call.now, run, CauseId::NONE)
}

pub(super) fn prune(call: &mut Call<'_>) -> Turn {
    let mut ended = call.store().containers.clone();
    ended.retain(|container| !container.is_running(call.machine));

    let mut lines = Vec::new();
    let mut bytes = 0;
    for container in &ended {
        bytes += container.instance(call.machine).layer_bytes;
        lines.push(format!("{}\n", container.id));
        call.daemon.store_mut(call.tool).remove_container(&container.id, call.machine, call.now);
    }
    call.finish_with(&pruned(call.tool, "Containers", &lines, bytes))
}
