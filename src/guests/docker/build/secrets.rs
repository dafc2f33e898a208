//! `build --secret`: values that one `RUN` sees, and that neither a layer nor the cache keeps.
//!
//! Source: podman-build(1), "--secret"; moby/buildkit, `dockerfile2llb/convert_secrets.go`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_machine::fs::{Directory, Errno, File, Node};

use super::draft::Draft;
use super::{StepResult, Stop};
use crate::daemon::Call;
use crate::dockerfile::mount::SecretMount;
use crate::image::Variables;
use crate::tool::Failure;
use crate::tree;

/// The values, by their ids.
#[derive(Clone, Debug)]
pub(super) struct Secrets(SortedMap<String, Arc<Vec<u8>>>);

impl Secrets {
    pub(super) fn read(call: &Call<'_>) -> Result<Self, Failure> {
        let mut secrets = SortedMap::new();
        for text in call.line.flags.build.secret.all() {
            let (id, value) = read_one(call, text).map_err(|error| {
                call.tool
                    .error(&format!("{}{error}", call.tool.pick("ERROR: failed to build: ", "")))
            })?;
            secrets.insert(id.to_owned(), value);
        }
        Ok(Self(secrets))
    }

    /// Adds the secrets to the files and variables of a `RUN`. Returns the paths of the files.
    pub(super) fn mount(
        &self,
        mounts: &[SecretMount],
        draft: &Draft,
        root: &mut Directory,
        env: &mut Variables,
    ) -> StepResult<Vec<Vec<String>>> {
        let mut mounted = Vec::new();
        for mount in mounts {
            let id = draft.expand(&mount.id)?;
            let value = match self.0.get(&id) {
                Some(value) => value,
                None if mount.is_required => {
                    return Err(Stop::new(format!("secret {id}: not found")));
                }
                None => continue,
            };

            if let Some(name) = &mount.variable {
                env.set(name, &String::from_utf8_lossy(value));
            }
            if let Some(target) = &mount.target {
                let target = draft.absolute(&draft.expand(target)?);
                let failed =
                    |error: Errno| Stop::new(format!("open {target}: {}", error.go_message()));
                let parts = tree::resolve(root, "/", &target).map_err(failed)?;
                let file = File { meta: mount.meta, ..File::new(value.to_vec(), 0) };
                root.put(&parts, Node::File(file)).map_err(failed)?;
                mounted.push(parts);
            }
        }
        Ok(mounted)
    }
}

/// Takes a secret out of `root`, with the empty folders that were made for it.
pub(super) fn unmount(parts: &[String], before: &Directory, root: &mut Directory) {
    root.remove(parts);
    if let Some(covered) = before.get(parts) {
        // This fails only if the command has put a file in the place of the folder.
        drop(root.put(parts, covered.clone()));
    }

    for length in (1..parts.len()).rev() {
        let folder = &parts[..length];
        let is_empty = matches!(root.get(folder), Some(Node::Directory(it)) if it.is_empty());
        if is_empty && before.get(folder).is_none() {
            root.remove(folder);
        }
    }
}

/// `id=ID[,src=FILE][,env=NAME][,type=file|env]`
fn read_one<'t>(call: &Call<'_>, text: &'t str) -> Result<(&'t str, Arc<Vec<u8>>), String> {
    let (mut id, mut source, mut variable, mut kind) = (None, None, None, None);
    for field in text.split(',') {
        match field.split_once('=') {
            Some(("id", value)) => id = Some(value),
            Some(("src" | "source", value)) => source = Some(value),
            Some(("env", value)) => variable = Some(value),
            Some(("type", value @ ("file" | "env"))) => kind = Some(value),
            Some(("type", other)) => return Err(format!("unsupported secret type {other:?}")),
            Some((key, _)) => return Err(format!("unexpected key '{key}' in '{field}'")),
            None => return Err(format!("invalid field '{field}' must be a key=value pair")),
        }
    }
    let id = id.ok_or("secret missing ID")?;

    // Without a source, the id names a variable if there is one, and otherwise a file.
    let name = variable.or(source).unwrap_or(id);
    let inherited = call.invocation.env.get(name);
    if variable.is_some() || kind == Some("env") || source.is_none() && inherited.is_some() {
        // An unset variable is an empty secret.
        let value = inherited.map_or("", String::as_str);
        return Ok((id, Arc::new(value.as_bytes().to_vec())));
    }

    let failed = |cause: String| format!("failed to stat {name}: stat {name}: {cause}");
    Ok((id, call.read(name).map_err(|error| failed(error.go_message()))?))
}
