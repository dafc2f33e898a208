//! The calls and replies of tools such as `systemctl`, before all of them had a channel.

use serde::{Deserialize, Serialize};

use podlab_engine::SimDuration;

pub const TOOLS: [&str; 11] = [
    "apt",
    "apt-cache",
    "apt-get",
    "apt-mark",
    "iptables",
    "iptables-save",
    "ipvsadm",
    "journalctl",
    "kubeadm",
    "kubelet",
    "systemctl",
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostCall {
    /// The name of the command, such as one of [`TOOLS`].
    pub tool: String,
    pub args: Vec<String>,
    /// 0 at first; then what the last reply asked for.
    pub stage: u32,
    /// Since the tool was started.
    pub elapsed: SimDuration,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HostReply {
    pub stdout: String,
    pub stderr: String,
    pub exit_code: i32,
    /// Set if the tool is not done, and calls again with this stage.
    pub next_stage: Option<u32>,
}

impl HostReply {
    pub fn done(stdout: impl Into<String>) -> Self {
        Self { stdout: stdout.into(), ..Self::default() }
    }

    #[must_use]
    pub fn failed(exit_code: i32, message: &str) -> Self {
        Self { stderr: format!("{message}\n"), exit_code, ..Self::default() }
    }
}
