//! Gives kubectl the files that its command line names, and writes those that it makes.

use std::collections::BTreeMap;

use podlab_engine::SortedSet;
use podlab_guest_common::stdio;
use podlab_kubectl::{Workspace, workspace};
use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;

/// Whether the command needs all of its standard input before it starts.
pub(crate) fn reads_input(line: &str, ctx: &mut GuestContext<'_, '_>) -> bool {
    if workspace::named_paths(line).iter().any(|(path, _)| path == "-") {
        return true;
    }

    let argv = ctx.argv();
    let mut own = argv.iter().take_while(|word| *word != "--");
    let passes_input = own.any(|word| matches!(word.as_str(), "-i" | "-it" | "-ti" | "--stdin"));
    passes_input && stdio::terminal(0, ctx.host, ctx.kernel).is_none()
}

pub(crate) fn workspace(
    line: &str,
    input: Option<Vec<u8>>,
    ctx: &mut GuestContext<'_, '_>,
) -> Workspace {
    let mut files = BTreeMap::new();
    let mut paths = workspace::named_paths(line);
    let mut seen = SortedSet::new();

    while let Some((name, reading)) = paths.pop() {
        if !seen.insert((name.clone(), reading)) {
            continue;
        }

        if let Ok(bytes) = ctx.read(&name) {
            let held = workspace::hold(bytes.to_vec());
            // A kustomization names further files.
            paths.extend(reading.paths_in(&name, &held));
            files.insert(name, held.into());
        } else if let Ok(entries) = ctx.list(&name) {
            files.insert(format!("{name}/"), "".into());
            for entry in entries {
                let path = workspace::join(&name, &entry);
                let is_folder = ctx.list(&path).is_ok();
                if if is_folder { reading.is_recursive() } else { reading.includes(&entry) } {
                    paths.push((path, reading));
                }
            }
        }
    }

    Workspace {
        files,
        stdin: input.map(|bytes| String::from_utf8_lossy(&bytes).into()),
        has_terminal: stdio::terminal(0, ctx.host, ctx.kernel).is_some(),
    }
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
