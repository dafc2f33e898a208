//! The tools with which nodes and the control plane are administered: `crictl`, `etcdctl`,
//! `openssl`, and the processes of `kubeadm`, `apt` and `systemctl`, whose work the cluster does.

pub mod crictl;
mod etcdctl;
mod host_tool;
mod openssl;

use self::etcdctl::Etcdctl;
use self::host_tool::HostTool;
use podlab_machine::guest::Installed::Nodes;
use podlab_machine::guest::{Command, boxed, boxed_or_message};

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] = &[
    Command::guest("apt", Nodes, |it| boxed(HostTool::new(it))),
    Command::guest("apt-cache", Nodes, |it| boxed(HostTool::new(it))),
    Command::guest("apt-get", Nodes, |it| boxed(HostTool::new(it))),
    Command::guest("apt-mark", Nodes, |it| boxed(HostTool::new(it))),
    Command::immediate("crictl", Nodes, crictl::crictl),
    Command::guest("etcdctl", Nodes, |it| boxed_or_message(Etcdctl::new(it))),
    Command::guest("etcdutl", Nodes, |it| boxed_or_message(Etcdctl::new(it))),
    Command::guest("iptables", Nodes, |it| boxed(HostTool::new(it))),
    Command::guest("iptables-save", Nodes, |it| boxed(HostTool::new(it))),
    Command::guest("ipvsadm", Nodes, |it| boxed(HostTool::new(it))),
    Command::guest("journalctl", Nodes, |it| boxed(HostTool::new(it))),
    Command::guest("kubeadm", Nodes, |it| boxed(HostTool::new(it))),
    Command::guest("kubelet", Nodes, |it| boxed(HostTool::new(it))),
    Command::immediate("openssl", Nodes, openssl::openssl),
    Command::guest("systemctl", Nodes, |it| boxed(HostTool::new(it))),
];
