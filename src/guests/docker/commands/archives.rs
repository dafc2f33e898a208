//! `save` and `load`.
//!
//! Source: docker/cli, `cli/command/image`; podman, `cmd/podman/images`.

use std::sync::Arc;

use podlab_machine::LogStream;
use podlab_machine::fs::Node;
use podlab_machine::image::Reference;

use super::transfer::copy_lines;
use crate::daemon::{Call, Outcome, Turn, names};
use crate::image::archive::{self, Layout, Listed, Saved};
use crate::image::digest_of;
use crate::tool::{Failure, Tool};

pub(super) fn save(call: &mut Call<'_>) -> Turn {
    let (tool, line) = (call.tool, call.line);
    if line.operands.is_empty() {
        return Err(tool.error("need at least 1 argument"));
    }

    let layout = layout(call)?;
    let output = line.flags.output.get();
    check_output(call, output, layout)?;
    let images = match tool {
        Tool::Docker => docker_images(call)?,
        Tool::Podman => podman_images(call, layout)?,
    };

    for Saved { image, .. } in &images {
        call.daemon.saved.insert(digest_of(image.config_json().as_bytes()), Arc::clone(image));
        if tool == Tool::Podman && !line.flags.quiet && output.is_some() {
            call.eprintln(&copy_lines(image)[1..].join("\n"));
        }
    }

    if images.iter().flat_map(|saved| saved.image.layers()).any(|layer| layer.omits_zeros()) {
        call.eprintln("podlab: the archive leaves out the zeros at the ends of large files; `load` restores them");
    }

    let bytes = archive::write(layout, &images);
    match output {
        Some(file) => call.write_file(file, &bytes),
        None => call.write(LogStream::Stdout, &bytes),
    }
    Ok(Outcome::Exit(0))
}

fn layout(call: &Call<'_>) -> Result<Layout, Failure> {
    match call.line.flags.format.get() {
        None | Some("docker-archive") => Ok(call.tool.pick(Layout::Docker, Layout::Flat)),
        Some("oci-archive") => Ok(Layout::Oci),
        Some(format @ ("oci-dir" | "docker-dir")) => {
            Err(Failure::not_modelled(&format!("podman save --format {format}")))
        }
        Some(_) => Err(call
            .tool
            .error("format value must be one of oci-dir oci-archive docker-dir docker-archive")),
    }
}

fn check_output(call: &Call<'_>, output: Option<&str>, layout: Layout) -> Result<(), Failure> {
    let tool = call.tool;
    let Some(file) = output else {
        let refusal = tool.pick(
            "cowardly refusing to save to a terminal. Use the -o flag or redirect",
            "refusing to save to terminal. Use -o flag or redirect",
        );
        return if call.invocation.writes_terminal { Err(tool.error(refusal)) } else { Ok(()) };
    };

    let folder = file.rsplit_once('/').map_or(".", |(folder, _)| folder);
    if let Err(error) = call.find(&format!("{folder}/")) {
        let error = error.go_message();
        return Err(tool.error(&tool.pick(
            format!("failed to save image: invalid output path: stat {folder}: {error}"),
            format!("opening file \"{file}\": open {file}: {error}"),
        )));
    }

    match call.find(file) {
        Ok(Node::File(old)) if layout == Layout::Flat && !old.is_empty() => {
            Err(tool.error("docker-archive doesn't support modifying existing images"))
        }
        _ => Ok(()),
    }
}

/// A name without a tag stands for all tags of the repository.
fn docker_images(call: &Call<'_>) -> Result<Vec<Saved>, Failure> {
    let mut images: Vec<Saved> = Vec::new();
    for text in &call.line.operands {
        let repository = Reference::parse(text).ok().filter(|_| !names::has_tag(text));
        let all_names = call.store().images.iter().flat_map(|stored| &stored.names);
        let of_repository =
            all_names.filter(|name| repository.as_ref().is_some_and(|it| it.name() == name.name()));

        let mut meant: Vec<String> = of_repository.map(Reference::to_string).collect();
        if meant.is_empty() {
            meant.push(text.clone());
        }
        for text in meant {
            let found = call.store().find_image(call.tool, &text);
            let found =
                found.ok_or_else(|| call.tool.daemon_error("reference does not exist", ""))?;
            add(&mut images, found.stored.image, found.name.map(|it| names::shown(call.tool, &it)));
        }
    }
    Ok(images)
}

/// Without `-m`, further names are more tags of the first image.
fn podman_images(call: &Call<'_>, layout: Layout) -> Result<Vec<Saved>, Failure> {
    let (tool, line) = (call.tool, call.line);
    let is_multiple = line.flags.multi_image_archive;
    if layout == Layout::Oci && line.operands.len() > 1 {
        return Err(Failure::not_modelled("an oci-archive of several names"));
    }

    let mut images: Vec<Saved> = Vec::new();
    for text in &line.operands {
        match images.first_mut().filter(|_| !is_multiple) {
            Some(first) => {
                let name = names::local(tool, text).map_err(|error| tool.error(&error))?;
                first.names.push(name.to_string());
            }
            None => {
                let found = call.store().image(tool, text)?;
                add(&mut images, found.stored.image, found.name.map(|name| name.to_string()));
            }
        }
    }
    Ok(images)
}

fn add(images: &mut Vec<Saved>, image: Arc<crate::image::Image>, name: Option<String>) {
    match images.iter_mut().find(|saved| saved.image.id == image.id) {
        Some(saved) => saved.names.extend(name.filter(|name| !saved.names.contains(name))),
        None => images.push(Saved { image, names: name.into_iter().collect() }),
    }
}

pub(super) fn load(call: &mut Call<'_>) -> Turn {
    let (tool, invocation) = (call.tool, call.invocation);
    let bytes = match call.line.flags.input.get() {
        Some(file) => {
            call.check_length(file)?;
            call.read(file).map_err(|error| {
                let step = tool.pick("open", "faccessat");
                tool.error(&format!("{step} {file}: {}", error.go_message()))
            })?
        }
        None if invocation.reads_terminal => {
            return Err(tool.error(tool.pick(
                "requested load from stdin, but stdin is empty",
                "cannot read from terminal, use command-line redirection or the --input flag",
            )));
        }
        None => Arc::new(invocation.input.clone()),
    };

    let unsupported = "payload does not match any of the supported image formats";
    let contents = archive::read(&bytes)
        .ok_or_else(|| tool.error(tool.pick("archive/tar: invalid tar header", unsupported)))?;
    // Docker's classic store takes an archive without a `manifest.json` for one of its oldest kind.
    if tool == Tool::Docker && !contents.has_manifest {
        let file = "/var/lib/docker/tmp/docker-import-2174935860/blobs/json";
        return Err(tool.error(&format!("open {file}: no such file or directory")));
    }

    for listed in &contents.images {
        load_one(call, listed)?;
    }
    Ok(Outcome::Exit(0))
}

fn load_one(call: &mut Call<'_>, listed: &Listed) -> Result<(), Failure> {
    let tool = call.tool;
    let image = call.daemon.saved.get(&listed.config).cloned().ok_or_else(|| {
        Failure::not_modelled("loading an image that was not saved on this workstation")
    })?;
    if tool == Tool::Podman && !call.line.flags.quiet {
        call.eprintln(&copy_lines(&image).join("\n"));
    }

    call.keep(&image, None);
    if listed.names.is_empty() {
        call.println(&format!("Loaded image{}: {}", tool.pick(" ID", ""), image.id));
    }

    for text in &listed.names {
        let name = names::local(Tool::Docker, text).map_err(|error| tool.error(&error))?;
        let shown = names::shown(tool, &name);
        let old = call.store().find_image(tool, &shown).map(|old| old.stored.image.id.clone());
        if let Some(old) = old.filter(|old| tool == Tool::Docker && *old != image.id) {
            call.println(&format!(
                "The image {shown} already exists, renaming the old one with ID {old} to empty string"
            ));
        }

        call.keep(&image, Some(&name));
        call.println(&format!("Loaded image: {shown}"));
    }
    Ok(())
}
