//! `tag`, `rmi` and `image prune`.
//!
//! Source: moby, `daemon/images/image_delete.go`; containers/common, `libimage/image.go`.

use podlab_machine::image::Reference;

use crate::daemon::container::Container;
use crate::daemon::store::{Found, Stored};
use crate::daemon::{Call, Outcome, Turn, names};
use crate::format::{self, short};
use crate::image::digits;
use crate::tool::{Failure, Tool};

/// Source: podman-rmi(1), "Exit status".
const PODMAN_NO_IMAGE: i32 = 1;
const PODMAN_IN_USE: i32 = 2;

pub(super) fn tag(call: &mut Call<'_>) -> Turn {
    let (tool, line) = (call.tool, call.line);
    let mut targets = Vec::new();
    for text in &line.operands[1..] {
        targets.push(names::local(tool, text).map_err(|error| {
            tool.error(&tool.pick(
                format!(
                    "error parsing reference: \"{text}\" is not a valid repository/tag: {error}"
                ),
                format!("normalizing name \"{text}\": {error}"),
            ))
        })?);
    }

    let image = call.store().image(tool, &line.operands[0])?.stored.image;
    for target in &targets {
        call.keep(&image, Some(target));
    }
    Ok(Outcome::Exit(0))
}

pub(super) fn remove(call: &mut Call<'_>) -> Turn {
    let mut operands = call.line.operands.clone();
    if call.line.flags.all {
        for stored in &call.store().images {
            operands.extend(stored.names.iter().map(Reference::to_string));
            operands.extend(stored.names.is_empty().then(|| stored.image.id.clone()));
        }
    } else if operands.is_empty() {
        return Err(call.tool.error("image name or ID must be specified"));
    }
    Ok(Outcome::Exit(call.each(&operands, &mut remove_one)))
}

fn remove_one(call: &mut Call<'_>, text: &str) -> Result<(), Failure> {
    let tool = call.tool;
    let is_forced = call.line.flags.force;
    let Found { stored, name } = match call.store().image(tool, text) {
        Ok(found) => found,
        Err(_) if is_forced && tool == Tool::Podman => return Ok(()),
        Err(failure) => return Err(Failure { code: PODMAN_NO_IMAGE, ..failure }),
    };

    // While it has other names, only this one goes.
    if let Some(name) = name.as_ref().filter(|_| stored.names.len() > 1) {
        untag(call, name);
        return Ok(());
    }
    if !is_forced && stored.names.len() > 1 {
        return Err(several_names(tool, &stored));
    }

    let users = users_of(call, &stored);
    let running = users.iter().find(|container| container.is_running(call.machine));
    if let Some(user) = running.or(users.first()) {
        // Docker cannot be forced to take the files from under a running container.
        let is_firm = running.is_some() && name.is_none() && tool == Tool::Docker;
        if !is_forced || is_firm {
            return Err(in_use(tool, name.as_ref().map(|_| text), user, running.is_some()));
        }
    }

    let is_kept = running.is_some() && tool == Tool::Docker;
    for container in users.iter().filter(|_| tool == Tool::Podman) {
        call.daemon.store_mut(tool).remove_container(&container.id, call.machine, call.now);
    }
    for name in &stored.names {
        untag(call, name);
    }
    if !is_kept {
        delete(call, &stored);
    }
    Ok(())
}

fn users_of(call: &Call<'_>, stored: &Stored) -> Vec<Container> {
    let containers = call.store().containers.iter();
    containers.filter(|container| container.image.id == stored.image.id).cloned().collect()
}

fn untag(call: &mut Call<'_>, name: &Reference) {
    call.store_mut().untag(name);
    call.println(&format!("Untagged: {}", names::shown(call.tool, name)));
}

fn delete(call: &mut Call<'_>, stored: &Stored) {
    let tool = call.tool;
    for digest in stored.digests.iter().filter(|_| tool == Tool::Docker) {
        call.println(&format!("Untagged: {}", names::shown(tool, digest)));
    }

    let id = stored.image.id.as_str();
    call.store_mut().images.retain(|other| other.image.id != id);
    call.println(&format!("Deleted: {}", tool.pick(id, digits(id))));
}

fn several_names(tool: Tool, stored: &Stored) -> Failure {
    let id = &stored.image.id;
    let names: Vec<String> = stored.names.iter().map(Reference::to_string).collect();
    tool.daemon_error(
        &format!(
            "conflict: unable to delete {} (must be forced) - image is referenced in multiple repositories",
            short(id)
        ),
        &format!(
            "unable to delete image \"{}\" by ID with more than one tag ([{}]): please force removal",
            digits(id),
            names.join(" ")
        ),
    )
}

/// `name` is `None` if the image was meant by its id.
fn in_use(tool: Tool, name: Option<&str>, user: &Container, is_running: bool) -> Failure {
    let image = short(&user.image.id);
    let container = short(&user.id);
    let (force, state) =
        if is_running { ("cannot be forced", "running") } else { ("must be forced", "stopped") };

    let docker = match name {
        Some(name) => format!(
            "conflict: unable to remove repository reference \"{name}\" (must force) - container \
             {container} is using its referenced image {image}"
        ),
        None => format!(
            "conflict: unable to delete {image} ({force}) - image is being used by {state} container \
             {container}"
        ),
    };
    let podman = format!(
        "image used by {}: image is in use by a container: consider listing external containers and \
         force-removing image",
        user.id
    );
    Failure { code: tool.pick(1, PODMAN_IN_USE), ..tool.daemon_error(&docker, &podman) }
}

pub(super) fn prune(call: &mut Call<'_>) -> Turn {
    let mut unused = call.store().images.clone();
    unused.retain(|stored| {
        (stored.names.is_empty() || call.line.flags.all) && users_of(call, stored).is_empty()
    });

    let is_unused = |stored: &Stored| unused.iter().any(|it| it.image.id == stored.image.id);
    call.store_mut().images.retain(|stored| !is_unused(stored));

    let mut lines = Vec::new();
    for stored in &unused {
        let id = &stored.image.id;
        let names = stored.names.iter().filter(|_| call.tool == Tool::Docker);
        lines.extend(names.map(|name| format!("untagged: {}\n", names::shown(call.tool, name))));
        lines.push(call.tool.pick(format!("deleted: {id}\n"), format!("{}\n", digits(id))));
    }

    // The layers of a build stay in its cache, so only those of a pull are freed.
    let pulled = unused.iter().filter(|stored| stored.image.history.len() == 1);
    let bytes = pulled.map(|stored| stored.image.size()).fold(0, u64::saturating_add);
    call.finish_with(&pruned(call.tool, "Images", &lines, bytes))
}

/// What `prune` prints, around these lines.
pub(super) fn pruned(tool: Tool, kind: &str, lines: &[String], bytes: u64) -> String {
    let total = format!("Total reclaimed space: {}\n", format::size(bytes, 4));
    match tool {
        Tool::Podman => lines.concat(),
        Tool::Docker if lines.is_empty() => total,
        Tool::Docker => format!("Deleted {kind}:\n{}\n{total}", lines.concat()),
    }
}
