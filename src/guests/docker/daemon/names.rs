//! How each tool completes and shortens the names of images.
//!
//! Source: distribution/reference, `FamiliarName`; containers/common, `libimage/normalize.go`.

use podlab_machine::image::Reference;

use crate::tool::Tool;

pub(crate) fn has_registry(text: &str) -> bool {
    text.split_once('/')
        .is_some_and(|(first, _)| first.contains(['.', ':']) || first == "localhost")
}

pub(crate) fn has_tag(text: &str) -> bool {
    text.rsplit('/').next().is_some_and(|last| last.contains([':', '@']))
}

/// The name that an image gets here. Without a registry it is Docker Hub's for Docker, and
/// `localhost` for podman.
pub(crate) fn local(tool: Tool, text: &str) -> Result<Reference, String> {
    let reference = Reference::parse(text)?;
    if reference.digest.is_some() {
        return Err("refusing to create a tag with a digest reference".to_owned());
    }

    let is_short = tool == Tool::Podman && !has_registry(text);
    if is_short { Reference::parse(&format!("localhost/{text}")) } else { Ok(reference) }
}

/// Docker leaves out Docker Hub.
pub(crate) fn repository(tool: Tool, reference: &Reference) -> String {
    let name = reference.name();
    match (tool, name.strip_prefix("docker.io/")) {
        (Tool::Docker, Some(path)) => path.trim_prefix("library/").to_owned(),
        _ => name,
    }
}

/// The digest if it has one, and else the tag.
pub(crate) fn version(reference: &Reference) -> &str {
    reference.digest.as_deref().or(reference.tag.as_deref()).unwrap_or("latest")
}

pub(crate) fn shown(tool: Tool, reference: &Reference) -> String {
    let separator = if reference.digest.is_some() { '@' } else { ':' };
    format!("{}{separator}{}", repository(tool, reference), version(reference))
}
