//! What the process of a tool and its [`Run`](crate::run::Run) say to each other over a channel. The
//! run does the work; the process is its terminal and its clock.

use podlab_engine::SimDuration;

use crate::kubeadm::setup;

/// A program that administers a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Apt,
    AptCache,
    AptGet,
    AptMark,
    Containerd,
    Iptables,
    IptablesSave,
    Ipvsadm,
    Journalctl,
    Kubeadm,
    Kubelet,
    Poweroff,
    Reboot,
    Service,
    Shutdown,
    Systemctl,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ToHost {
    Start(Launch),
    /// The pause is over.
    Resume,
    /// Empty at the end of the input.
    Line(String),
}

/// How the process was started.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Launch {
    pub tool: Tool,
    pub args: Vec<String>,
    pub pid: u32,
    /// The working directory.
    pub folder: String,
    /// `$KUBECONFIG`, or empty.
    pub kubeconfig: String,
    /// Whether `$HTTPS_PROXY` is set.
    pub has_proxy: bool,
    /// The content of the [`Self::configuration_file`], which may be a pipe; or why it cannot be
    /// read.
    pub configuration: Option<Result<String, String>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FromHost {
    Output {
        stdout: String,
        stderr: String,
    },
    /// Answered with [`ToHost::Resume`].
    Pause(SimDuration),
    /// Answered with [`ToHost::Line`].
    Ask(String),
    Exit(i32),
}

impl Tool {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Apt => "apt",
            Self::AptCache => "apt-cache",
            Self::AptGet => "apt-get",
            Self::AptMark => "apt-mark",
            Self::Containerd => "containerd",
            Self::Iptables => "iptables",
            Self::IptablesSave => "iptables-save",
            Self::Ipvsadm => "ipvsadm",
            Self::Journalctl => "journalctl",
            Self::Kubeadm => "kubeadm",
            Self::Kubelet => "kubelet",
            Self::Poweroff => "poweroff",
            Self::Reboot => "reboot",
            Self::Service => "service",
            Self::Shutdown => "shutdown",
            Self::Systemctl => "systemctl",
        }
    }
}

impl Launch {
    /// Whether it is one of the commands of kubeadm that get a connection to the API.
    #[must_use]
    pub fn is_setup(&self) -> bool {
        self.tool == Tool::Kubeadm && setup::is_client(&self.args)
    }

    /// The value of `--config`, for kubeadm.
    #[must_use]
    pub fn configuration_file(&self) -> Option<&str> {
        let mut args = self.args.iter().enumerate().rev();
        let file = args.find_map(|(index, arg)| match arg.strip_prefix("--config") {
            Some("") => self.args.get(index + 1).map(String::as_str),
            rest => rest?.strip_prefix('='),
        });
        file.filter(|_| self.tool == Tool::Kubeadm)
    }
}
