//! `scp`: copies one file between machines, or between a machine and the learner's files.

use podlab_machine::fs::{Directory, File, Node, path};

/// The ways to write the path of the learner's kubeconfig.
pub(super) const KUBECONFIG: [&str; 3] = ["~/.kube/config", "$HOME/.kube/config", ".kube/config"];

fn remote_parts(file: &str) -> Vec<String> {
    path::parts("/root", if file == "~" { "" } else { file.trim_start_matches("~/") })
}

pub(super) fn not_found(file: &str) -> String {
    format!("scp: {file}: No such file or directory")
}

pub(super) fn download(files: &Directory, source: &str) -> Result<File, String> {
    match files.get(&remote_parts(source)) {
        Some(Node::File(file)) => Ok(file.clone()),
        Some(_) => Err(format!("scp: {source}: not a regular file")),
        None => Err(not_found(source)),
    }
}

/// Writes the file to `target` or, if that is a directory, into it as `name`.
pub(super) fn upload(
    files: &mut Directory,
    target: &str,
    name: &str,
    file: File,
) -> Result<(), String> {
    let mut parts = remote_parts(target);
    if is_directory(files, &parts) || target.ends_with('/') {
        parts.push(name.to_owned());
    }

    if is_directory(files, &parts) {
        return Err(format!("scp: /{}: Is a directory", parts.join("/")));
    }
    if !is_directory(files, &parts[..parts.len() - 1]) {
        return Err(not_found(target));
    }

    files.put(&parts, Node::File(file)).expect("its parent is a directory");
    Ok(())
}

fn is_directory(files: &Directory, parts: &[String]) -> bool {
    parts.is_empty() || matches!(files.get(parts), Some(Node::Directory(_)))
}
