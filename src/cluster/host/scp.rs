//! `scp`: reads and writes the files of a machine for a client.

use podlab_machine::fs::{Directory, Node, path};

fn remote_parts(file: &str) -> Vec<String> {
    path::parts("/root", if file == "~" { "" } else { file.trim_start_matches("~/") })
}

fn not_found(file: &str) -> String {
    format!("scp: {file}: No such file or directory")
}

/// What is at a path. A link in its last place is followed once.
pub(super) fn read(files: &Directory, source: &str) -> Option<Node> {
    let parts = remote_parts(source);
    let Some((_, folder)) = parts.split_last() else { return Some(Node::Directory(files.clone())) };
    match files.get(&parts)? {
        Node::Link(target) => files.get(&path::parts(&format!("/{}", folder.join("/")), target)),
        other => Some(other),
    }
    .cloned()
}

/// Writes a file or folder to `target` or, if that is a directory, into it as `name`.
pub(super) fn upload(
    files: &mut Directory,
    target: &str,
    name: &str,
    content: Node,
) -> Result<(), String> {
    let mut parts = remote_parts(target);
    if is_directory(files, &parts) || target.ends_with('/') {
        parts.push(name.to_owned());
    }

    if !is_directory(files, &parts[..parts.len() - 1]) {
        return Err(not_found(target));
    }
    put(files, &mut parts, content)
}

/// A folder that exists keeps its other files.
fn put(files: &mut Directory, parts: &mut Vec<String>, content: Node) -> Result<(), String> {
    match (content, is_directory(files, parts)) {
        (Node::Directory(entries), true) => {
            for (name, node) in entries.iter() {
                parts.push(name.to_string());
                put(files, parts, node.clone())?;
                parts.pop();
            }
        }
        (_, true) => return Err(format!("scp: /{}: Is a directory", parts.join("/"))),
        (content, false) => drop(files.put(parts, content).expect("its parent is a directory")),
    }
    Ok(())
}

fn is_directory(files: &Directory, parts: &[String]) -> bool {
    parts.is_empty() || matches!(files.get(parts), Some(Node::Directory(_)))
}
