//! The messages of `kubeadm init` and `join`, before they shared a protocol with the other tools.

use podlab_engine::SimDuration;

use crate::cri::LogStream;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToKubeadm {
    Start(Launch),
    /// The pause is over.
    Resume,
    /// Empty at the end of the input.
    Line(String),
}

/// How the process was started.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Launch {
    pub args: Vec<String>,
    pub pid: u32,
    /// The working directory.
    pub folder: String,
    /// `$KUBECONFIG`, or empty.
    pub kubeconfig: String,
    /// The content of the file of `--config`, which may be a pipe; or why it cannot be read.
    pub configuration: Option<Result<String, String>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FromKubeadm {
    Output(LogStream, String),
    /// Answered with [`ToKubeadm::Resume`].
    Pause(SimDuration),
    /// Answered with [`ToKubeadm::Line`].
    Ask(String),
    Exit(i32),
}
