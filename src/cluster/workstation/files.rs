//! The workstation's files, as the simulation around it reads and writes them.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::fs::{Content, Directory, Errno, File, Node, content, path};

use super::{Workstation, WorkstationMut};

/// The learner's home folder.
pub const HOME: &str = "/root";

/// What every shell of the learner reads first.
pub(super) const PROFILE: &str = "/etc/profile.d/podlab.sh";

const SYSTEM_FILES: [(&str, &str); 3] = [
    (PROFILE, include_str!("../../../assets/workstation/profile.sh")),
    ("/etc/bash.bashrc", include_str!("../../../assets/workstation/bashrc")),
    (
        "/etc/bash_completion.d/kubectl",
        include_str!("../../../assets/workstation/kubectl-completion.bash"),
    ),
];

/// Sets up the shell of a machine on which the learner works.
pub(crate) fn install_profile(root: &mut Directory) {
    for (name, text) in SYSTEM_FILES {
        let file = Node::File(File::new(text, 0o644));
        // Where the learner has put a file in the place of a folder, the shell does without.
        let _blocked = root.put(&path::parts("/", name), file);
    }
}

/// It is for a machine outside the cluster, so a node on which the learner works does without.
pub(super) fn install_minikube(root: &mut Directory) {
    let script = File::new(include_str!("../../../assets/workstation/minikube"), 0o755);
    root.put(&["usr", "local", "bin", "minikube"], Node::File(script))
        .expect("only folders are above");
}

impl Workstation<'_> {
    /// The content of a file. A relative path begins in the home folder; links are not followed.
    /// A file that is too large for podlab to read counts as missing.
    #[must_use]
    pub fn read_file(self, name: &str) -> Option<Arc<Vec<u8>>> {
        match self.machine.host_files().get(&parts(name))? {
            Node::File(file) => content::whole(name, file).ok(),
            Node::Directory(_) | Node::Link(_) => None,
        }
    }

    /// Whether there is a file, a folder or a link of that name.
    #[must_use]
    pub fn has_file(self, name: &str) -> bool {
        self.machine.host_files().get(&parts(name)).is_some()
    }
}

impl WorkstationMut<'_> {
    /// Writes a file, and makes the folders above it. A script may be executed. A name that ends
    /// with `/` is that of a folder.
    pub(super) fn write_file(
        &mut self,
        name: &str,
        bytes: Vec<u8>,
        now: SimTime,
    ) -> Result<(), Errno> {
        let parts = parts(name);
        if parts.len() > path::DEPTH_MAX {
            return Err(Errno::NoSpace);
        }

        let node = match (self.machine.host_files().get(&parts), name.ends_with('/')) {
            (Some(Node::Directory(_)), true) => return Ok(()),
            (Some(Node::Directory(_)), false) => return Err(Errno::IsDirectory),
            (Some(_), true) => return Err(Errno::NotDirectory),
            (None, true) => Node::Directory(Directory::default()),
            // A file that has this content already keeps its permissions and its time.
            (Some(Node::File(File { content: Content::Bytes(old, 0), .. })), _)
                if **old == bytes =>
            {
                return Ok(());
            }
            (_, false) => {
                let mode = if bytes.starts_with(b"#!") { 0o755 } else { 0o644 };
                let mut file = File::new(bytes, mode);
                file.meta.modified = now;
                Node::File(file)
            }
        };
        self.machine.host_files_mut().put(&parts, node).map(drop)
    }
}

/// Where a file of a scenario is put.
#[must_use]
pub fn absolute_path(name: &str) -> String {
    format!("/{}", parts(name).join("/"))
}

fn parts(name: &str) -> Vec<String> {
    path::parts(HOME, name.trim_prefix("~/"))
}
