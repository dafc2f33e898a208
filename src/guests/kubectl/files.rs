//! Gives kubectl the files that its command line names, and writes those that it makes.

use std::collections::BTreeMap;

use podlab_engine::{SortedSet, fnv};
use podlab_guest_common::stdio;
use podlab_kubectl::workspace::{self, Reading, Workspace};
use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;

use crate::inputs::Inputs;
use crate::tree;

pub(crate) fn workspace(
    line: &str,
    mut inputs: Inputs,
    ctx: &mut GuestContext<'_, '_>,
) -> Workspace {
    let stdin = inputs.take("-").map(|bytes| workspace::hold(bytes).into());
    let mut files = BTreeMap::new();
    let mut seen = SortedSet::new();

    // `cp` reads its folder itself, with owners and permissions.
    let mut paths = workspace::named_paths(line);
    paths.retain(|(_, reading)| *reading != Reading::Files { is_recursive: true });

    while let Some((name, reading)) = paths.pop() {
        if !seen.insert((name.clone(), reading)) {
            continue;
        }

        if let Some(bytes) = inputs.take(&name).or_else(|| Some(ctx.read(&name).ok()?.to_vec())) {
            let held = workspace::hold(bytes);
            // A kustomization names further files.
            paths.extend(reading.paths_in(&name, &held));
            files.insert(name, held.into());
        } else if let Ok(entries) = ctx.list(&name) {
            files.insert(format!("{name}/"), "".into());
            for entry in entries {
                let path = workspace::join(&name, &entry);
                // As in Go's `filepath.Walk`, links to folders are not followed.
                let is_read = match ctx.list(&path) {
                    Ok(_) => reading.is_recursive() && tree::is_folder(&path, ctx),
                    Err(_) => reading.includes(&entry),
                };
                paths.extend(is_read.then_some((path, reading)));
            }
        }
    }

    Workspace { files, stdin, has_terminal: stdio::terminal(0, ctx.host, ctx.kernel).is_some() }
}

/// Makes a file that only its owner can read, with a number in place of the last `*`. Returns its
/// path. Source: Go's `os.CreateTemp`.
pub(crate) fn write_temporary(
    pattern: &str,
    bytes: &[u8],
    ctx: &mut GuestContext<'_, '_>,
) -> Result<String, Errno> {
    let (start, end) = pattern.rsplit_once('*').unwrap_or((pattern, ""));
    let mut number = random_number(ctx);
    let path = loop {
        let path = ctx.absolute_path(&format!("{start}{number}{end}"));
        if ctx.view()?.find(&path).is_err() {
            break path;
        }
        number = number.wrapping_add(1);
    };

    ctx.view()?.truncate(&path)?;
    ctx.view()?.set_meta(&path, |meta| meta.mode = 0o600)?;
    ctx.append(&path, bytes)?;
    Ok(path)
}

/// It depends on the process and the instant.
pub(crate) fn random_number(ctx: &GuestContext<'_, '_>) -> u32 {
    fnv::extend_32a(fnv::hash_32a(&ctx.pid().to_le_bytes()), &ctx.now().as_micros().to_le_bytes())
}

/// Writes a file, and makes the folders above it.
pub(crate) fn write(name: &str, bytes: &[u8], ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
    let path = ctx.absolute_path(name);
    if let Some((folder, _)) = path.rsplit_once('/') {
        make_folders(folder, ctx)?;
    }

    ctx.view()?.truncate(&path)?;
    ctx.append(&path, bytes)
}

/// Like `mkdir -p`, for an absolute path.
pub(crate) fn make_folders(path: &str, ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
    let mut folder = String::new();
    for part in path.split('/').filter(|part| !part.is_empty()) {
        folder = format!("{folder}/{part}");
        if ctx.view()?.find(&folder).is_err() {
            ctx.make_directory(&folder, 0o755)?;
        }
    }
    Ok(())
}
