//! The program `containerd`, and the lines of its `config.toml` that people change.
//!
//! Source: "Container Runtimes" in the documentation of Kubernetes.

use podlab_machine::fs::Directory;

use crate::installation::RUNTIME_SOCKET;
use crate::node::NodeRef;
use crate::run::{Reply, only_modelled};

pub(crate) const CONFIGURATION: &str = "/etc/containerd/config.toml";
/// What a client of the CRI gets from a containerd without that plugin.
pub const NO_CRI: &str =
    "rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService";

const DEFAULTS: &str = "\
# podlab prints a selection of the real settings.
version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins]
  [plugins.'io.containerd.cri.v1.runtime']
    [plugins.'io.containerd.cri.v1.runtime'.containerd]
      default_runtime_name = 'runc'

      [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes]
        [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
          runtime_type = 'io.containerd.runc.v2'

          [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
            SystemdCgroup = false
";

pub(crate) fn run(node: NodeRef<'_>, args: &[&str]) -> Reply {
    match args {
        ["--version" | "-v"] => {
            let version = node.config.info.runtime.trim_start_matches("containerd://");
            Reply::done(format!("containerd github.com/containerd/containerd/v2 {version}\n"))
        }
        ["config", "default"] => Reply::done(DEFAULTS),
        _ => only_modelled(
            "containerd --version, containerd config default; systemctl starts containerd",
        ),
    }
}

/// What containerd takes from its file when it starts.
#[derive(Default)]
pub(crate) struct Settings {
    pub(crate) is_cri_disabled: bool,
    /// The lines that have no effect in podlab.
    pub(crate) ignored: Vec<String>,
}

impl Settings {
    pub(crate) fn read(text: &str) -> Self {
        let defaults = statements(DEFAULTS);
        let mut settings = Self::default();
        for statement in statements(text) {
            match statement.split_once('=') {
                Some(("disabled_plugins", "['cri']" | "['io.containerd.grpc.v1.cri']")) => {
                    settings.is_cri_disabled = true;
                }
                // The kubelet asks the runtime for its cgroup driver, so the two always agree.
                Some(("SystemdCgroup", "true")) | Some(("version", "2")) => {}
                None if statement.starts_with('[') => {}
                _ if defaults.contains(&statement) => {}
                _ => settings.ignored.push(format!("{statement} in {CONFIGURATION}")),
            }
        }
        settings
    }
}

/// The headings and assignments of a file, without comments and blanks, and with single quotes. A
/// list of several lines becomes one.
fn statements(text: &str) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for line in text.lines() {
        let line = line.split_once('#').map_or(line, |(before, _)| before);
        let line = line.replace(char::is_whitespace, "").replace('"', "'");
        match all.last_mut() {
            Some(open) if open.contains("=[") && !open.ends_with(']') => {
                *open = format!("{open}{line}").replace(",]", "]");
            }
            _ if line.is_empty() => {}
            _ => all.push(line),
        }
    }
    all
}

/// For a machine without a runtime: whether containerd listens all the same, but without the CRI.
#[must_use]
pub fn listens(files: &Directory) -> bool {
    files.follow(RUNTIME_SOCKET).is_some()
}
