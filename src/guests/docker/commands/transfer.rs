//! `pull` and `push`, with their progress as it is printed to a pipe.
//!
//! Source: moby, `distribution/{pull,push}_v2.go`; containers/image, `copy/`.

use std::sync::Arc;

use podlab_machine::LogStream;
use podlab_machine::image::Reference;

use super::Job;
use crate::daemon::registry::{ROUND_TRIP, Refusal};
use crate::daemon::{Call, Outcome, Turn, names};
use crate::format::short;
use crate::image::Image;
use crate::tool::{Failure, Tool};

/// A pull that waits for its time to pass.
#[derive(Clone, Debug)]
pub(crate) struct Pull {
    pub(crate) reference: Reference,
    image: Arc<Image>,
    /// Where the progress goes; `None` for nowhere.
    stream: Option<LogStream>,
}

fn say(call: &mut Call<'_>, stream: Option<LogStream>, line: &str) {
    if let Some(stream) = stream {
        call.write(stream, format!("{line}\n").as_bytes());
    }
}

/// Where the progress of `pull` and `push` goes.
fn own_stream(call: &Call<'_>) -> Option<LogStream> {
    (!call.line.flags.quiet).then_some(call.tool.pick(LogStream::Stdout, LogStream::Stderr))
}

impl Pull {
    /// `typed` is the name as the user has written it.
    pub(crate) fn begin(
        call: &mut Call<'_>,
        typed: &str,
        reference: &Reference,
        stream: Option<LogStream>,
    ) -> Result<Self, Refusal> {
        if call.tool == Tool::Podman {
            if !names::has_registry(typed) {
                let name = names::repository(Tool::Docker, reference);
                let source = "unqualified-search registries (/etc/containers/registries.conf)";
                say(call, stream, &format!("Resolving \"{name}\" using {source}"));
            }
            say(call, stream, &format!("Trying to pull {reference}..."));
        }

        let image = call.resolve(reference)?;
        let missing = image.layers().filter(|layer| !has_layer(call, &layer.digest));
        let bytes = missing.map(|layer| layer.size).fold(0, u64::saturating_add);
        call.wake_after(call.transfer_time(reference, bytes));
        Ok(Self { reference: reference.clone(), image, stream })
    }

    pub(crate) fn finish(&self, call: &mut Call<'_>) -> Arc<Image> {
        let lines = match call.tool {
            Tool::Docker => self.docker_lines(call),
            Tool::Podman => copy_lines(&self.image),
        };
        say(call, self.stream, &lines.join("\n"));

        call.keep_pulled(&self.image, &self.reference);
        Arc::clone(&self.image)
    }

    fn docker_lines(&self, call: &Call<'_>) -> Vec<String> {
        let Self { reference, image, .. } = self;
        let name = names::shown(Tool::Docker, reference);
        let known = call.store().find_image(Tool::Docker, &name);
        let is_current = known.is_some_and(|known| known.stored.image.id == image.id);

        let mut lines =
            vec![format!("{}: Pulling from {}", names::version(reference), reference.repository)];
        for layer in image.layers().filter(|_| !is_current) {
            let is_here = has_layer(call, &layer.digest);
            let state = if is_here { "Already exists" } else { "Pull complete" };
            lines.push(format!("{}: {state}", short(&layer.digest)));
        }

        let status = if is_current { "Image is up to date" } else { "Downloaded newer image" };
        lines.push(format!("Digest: {}\nStatus: {status} for {name}", image.digest));
        lines
    }
}

fn has_layer(call: &Call<'_>, digest: &str) -> bool {
    let mut layers = call.store().images.iter().flat_map(|stored| stored.image.layers());
    layers.any(|layer| layer.digest == digest)
}

/// What podman prints when it copies an image, wherever to.
pub(super) fn copy_lines(image: &Image) -> Vec<String> {
    let mut lines = vec!["Getting image source signatures".to_owned()];
    lines.extend(image.layers().map(|layer| format!("Copying blob {}", layer.digest)));
    lines.push(format!("Copying config {}", image.id));
    lines.push("Writing manifest to image destination".to_owned());
    lines
}

pub(super) fn pull(call: &mut Call<'_>) -> Turn {
    let (tool, line) = (call.tool, call.line);
    let typed = &line.operands[0];
    let reference = Reference::parse(typed).map_err(|error| tool.error(&error))?;

    let stream = own_stream(call);
    if tool == Tool::Docker && !names::has_tag(typed) {
        say(call, stream, "Using default tag: latest");
    }

    match Pull::begin(call, typed, &reference, stream) {
        Ok(pull) => Ok(Outcome::Continue(Job::Pull(pull))),
        Err(refusal) => Err(pull_failure(tool, &refusal, &reference)),
    }
}

pub(super) fn pull_failure(tool: Tool, refusal: &Refusal, reference: &Reference) -> Failure {
    let text = refusal.of_pull(tool, reference);
    tool.daemon_error(&text, &text).with_note(refusal.note(reference))
}

pub(super) fn finish_pull(call: &mut Call<'_>, pull: &Pull) -> Turn {
    let image = pull.finish(call);
    let id = crate::image::digits(&image.id).to_owned();
    let last_line = call.tool.pick(pull.reference.to_string(), id);
    call.finish_with(&format!("{last_line}\n"))
}

pub(super) fn push(call: &mut Call<'_>) -> Turn {
    match call.tool {
        Tool::Docker => docker_push(call)?,
        Tool::Podman => podman_push(call)?,
    }

    call.wake_after(ROUND_TRIP);
    Ok(Outcome::Continue(Job::Busy(0)))
}

fn docker_push(call: &mut Call<'_>) -> Result<(), Failure> {
    let (tool, line) = (call.tool, call.line);
    let typed = &line.operands[0];
    let wanted = Reference::parse(typed).map_err(|error| tool.error(&error))?;
    let stream = own_stream(call);

    let takes_all = line.flags.all_tags;
    match (names::has_tag(typed), takes_all) {
        (true, true) => return Err(tool.error("tag can't be used with --all-tags/-a")),
        (false, false) => say(call, stream, "Using default tag: latest"),
        _ => {}
    }
    say(call, stream, &format!("The push refers to repository [{}]", wanted.name()));

    let mut tagged = Vec::new();
    for stored in &call.store().images {
        let own = stored.names.iter().filter(|name| name.name() == wanted.name());
        tagged.extend(own.map(|name| (name.clone(), Arc::clone(&stored.image))));
    }
    if tagged.is_empty() {
        let name = names::repository(tool, &wanted);
        return Err(tool.error(&format!("An image does not exist locally with the tag: {name}")));
    }
    tagged.retain(|(name, _)| takes_all || *name == wanted);
    if tagged.is_empty() {
        return Err(tool.error(&format!("tag does not exist: {}", names::shown(tool, &wanted))));
    }

    for (name, image) in &tagged {
        let lines = push_layers(call, image, name)?;
        say(call, stream, &lines.join("\n"));
    }
    if stream.is_none() {
        call.println(&wanted.to_string());
    }
    Ok(())
}

/// Pushes as Docker does, and returns what that prints.
pub(crate) fn push_layers(
    call: &mut Call<'_>,
    image: &Arc<Image>,
    name: &Reference,
) -> Result<Vec<String>, Failure> {
    call.check_push(name).map_err(|refusal| refusal.of_push(Tool::Docker, name, ""))?;

    let mut lines = Vec::new();
    for layer in image.layers().rev() {
        let is_there = call.daemon.registry.has_layer(name, layer);
        let state = if is_there { "Layer already exists" } else { "Pushed" };
        lines.push(format!("{}: {state}", short(&layer.digest)));
    }

    call.publish(image, name);
    let size = image.manifest_json().len();
    lines.push(format!("{}: digest: {} size: {size}", names::version(name), image.digest));
    Ok(lines)
}

fn podman_push(call: &mut Call<'_>) -> Result<(), Failure> {
    let (tool, line) = (call.tool, call.line);
    let found = call.store().image(tool, &line.operands[0])?;
    let image = found.stored.image;

    let destination = match (line.operands.get(1), found.name) {
        (Some(typed), _) => destination(typed)?,
        (None, Some(name)) => name,
        (None, None) => destination(&line.operands[0])?,
    };

    let stream = own_stream(call);
    let lines = copy_lines(&image);
    if let Err(refusal) = call.check_push(&destination) {
        say(call, stream, &lines[0]);
        let layer = image.layers().next().map_or(&image.id, |layer| &layer.digest);
        return Err(refusal.of_push(tool, &destination, layer));
    }

    say(call, stream, &lines.join("\n"));
    call.publish(&image, &destination);
    if let Some(file) = line.flags.digestfile.get() {
        call.write_file(file, image.digest.as_bytes());
    }
    Ok(())
}

fn destination(typed: &str) -> Result<Reference, Failure> {
    const TRANSPORTS: [&str; 6] =
        ["dir", "oci", "oci-archive", "docker-archive", "docker-daemon", "containers-storage"];

    if let Some((transport, _)) = typed.split_once(':').filter(|(it, _)| TRANSPORTS.contains(it)) {
        return Err(Failure::not_modelled(&format!("the transport {transport}")));
    }
    let name = typed.trim_prefix("docker://");
    names::local(Tool::Docker, name).map_err(|error| Tool::Podman.error(&error))
}
