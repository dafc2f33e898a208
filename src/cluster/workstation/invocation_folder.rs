//! The working folder of an [invocation](super::invocation). It has the files that came with the
//! command, so what the learner has made of their own copies is neither read nor overwritten.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_kubectl::file_content;
use podlab_machine::fs::{Directory, File, Node, path};

use super::HOME;

#[derive(Clone, Debug)]
pub(super) struct Folder {
    /// All of this is removed afterwards.
    top: String,
    /// Deep enough below `top` for the names that begin with `../`.
    path: String,
    given: Arc<BTreeMap<String, String>>,
}

impl Folder {
    /// A file with an absolute name goes to that place, unless one is there and `keeps_existing`.
    pub(super) fn make(
        number: u64,
        files: &Arc<BTreeMap<String, String>>,
        keeps_existing: bool,
        root: &mut Directory,
    ) -> Self {
        let top = format!("/run/podlab/{number}");
        let ups = files.keys().map(|name| name.split('/').take_while(|part| *part == "..").count());
        let path = top.clone() + &"/work".repeat(ups.max().unwrap_or(0));

        // Where a file is in the way of a folder, the command reports what it cannot find.
        let _blocked = root.put(&path::parts("/", &path), Node::Directory(Directory::default()));
        for (name, held) in files.iter() {
            let parts = match (name.strip_prefix("~/"), descriptor(name)) {
                (Some(rest), _) => path::parts(HOME, rest),
                (None, Some(number)) => path::parts(&top, &descriptor_file(number)),
                (None, None) => path::parts(&path, name),
            };

            let bytes = file_content::bytes(held);
            let node = match root.get(&parts) {
                None if name.ends_with('/') => Node::Directory(Directory::default()),
                Some(Node::File(file)) if keeps_existing || **file.bytes() == *bytes => continue,
                Some(Node::Directory(_)) => continue,
                _ => Node::File(File::new(bytes, 0o644)),
            };
            let _blocked = root.put(&parts, node);
        }
        Self { top, path, given: Arc::clone(files) }
    }

    pub(super) fn path(&self) -> &str {
        &self.path
    }

    /// For bash: opens the files that are named like `/dev/fd/63` under these numbers.
    pub(super) fn redirections(&self) -> String {
        let numbers = self.given.keys().filter_map(|name| descriptor(name));
        numbers.map(|it| format!(" {it}<{}/{}", self.top, descriptor_file(it))).collect()
    }

    /// Returns the files that the command has written, by name.
    pub(super) fn remove(self, root: &mut Directory) -> Vec<(String, String)> {
        let mut written = Vec::new();
        let mut unread = Vec::from_iter(
            root.get(&path::parts("/", &self.path)).map(|node| (String::new(), node)),
        );

        while let Some((name, node)) = unread.pop() {
            match node {
                Node::Directory(folder) => {
                    let entries = folder.iter().filter(|(entry, _)| !entry.starts_with(FD_PREFIX));
                    unread.extend(entries.map(|(entry, node)| (format!("{name}/{entry}"), node)));
                }
                Node::File(file) => {
                    let held = file_content::hold(file.bytes().to_vec());
                    let given = self.given.get(&name[1..]).or(self.given.get(&format!(".{name}")));
                    if given != Some(&held) {
                        written.push((name[1..].to_owned(), held));
                    }
                }
                Node::Link(_) => {}
            }
        }

        root.remove(&path::parts("/", &self.top));
        written
    }
}

const FD_PREFIX: &str = ".podlab-fd-";

fn descriptor_file(number: u32) -> String {
    format!("{FD_PREFIX}{number}")
}

/// The number of the file descriptor that a path stands for.
fn descriptor(name: &str) -> Option<u32> {
    if name == "/dev/stdin" {
        return Some(0);
    }
    name.strip_prefix("/dev/fd/").or(name.strip_prefix("/proc/self/fd/"))?.parse().ok()
}
