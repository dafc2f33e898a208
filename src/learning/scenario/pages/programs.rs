//! Which commands the learner's machine has.

use podlab_cluster::Cluster;
use podlab_guest_shell::builtin::is_builtin;
use podlab_machine::image::Dialect;

const FOLDERS: [&str; 4] = ["/usr/bin", "/usr/sbin", "/usr/local/bin", "/usr/local/sbin"];

pub(super) fn exists(name: &str, cluster: &Cluster) -> bool {
    let is_in = |folder: &&str| cluster.workstation().has_file(&format!("{folder}/{name}"));
    let is_name = !name.contains('/') && !matches!(name, "" | "..");
    is_builtin(name, Dialect::Bash) || is_name && FOLDERS.iter().any(is_in)
}
