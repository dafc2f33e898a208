//! The tools with which nodes and the control plane are administered: `crictl`, `etcdctl`,
//! `openssl`, and the processes of `kubeadm`, `apt` and `systemctl`, whose work the cluster does.
//!
//! **Why no library.** These tools act on simulated nodes, files and etcd members. The real ones,
//! and their client libraries, need real ones.

pub mod crictl;
mod etcdctl;
mod host_tool;
mod kubeadm;
mod openssl;
mod ssh;

use self::etcdctl::Etcdctl;
use self::host_tool::HostTool;
use self::openssl::Openssl;
use self::ssh::{Scp, Ssh};
use podlab_machine::guest::Installed::Nodes;
use podlab_machine::guest::{Command, CommandError, Context, Guest, boxed, boxed_or_message};

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] = &[
    Command::guest("apt", Nodes, host_tool),
    Command::guest("apt-cache", Nodes, host_tool),
    Command::guest("apt-get", Nodes, host_tool),
    Command::guest("apt-mark", Nodes, host_tool),
    Command::guest("containerd", Nodes, host_tool),
    Command::immediate("crictl", Nodes, crictl::crictl),
    Command::guest("dcim", Nodes, |context| Ok(Box::new(Ssh::dcim(context)))),
    Command::guest("etcdctl", Nodes, etcdctl),
    Command::guest("etcdutl", Nodes, etcdctl),
    Command::guest("iptables", Nodes, host_tool),
    Command::guest("iptables-save", Nodes, host_tool),
    Command::guest("ipvsadm", Nodes, host_tool),
    Command::guest("journalctl", Nodes, host_tool),
    Command::guest("kubeadm", Nodes, kubeadm::start),
    Command::guest("kubelet", Nodes, host_tool),
    Command::guest("openssl", Nodes, |_| Ok(Box::new(Openssl::default()))),
    Command::guest("reboot", Nodes, host_tool),
    Command::guest("service", Nodes, host_tool),
    Command::guest("systemctl", Nodes, host_tool),
    Command::guest("scp", Nodes, |context| boxed_or_message(Scp::new(context))),
    Command::guest("ssh", Nodes, |context| boxed_or_message(Ssh::new(context))),
];

fn host_tool(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    boxed(HostTool::new(context))
}

fn etcdctl(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    boxed_or_message(Etcdctl::new(context))
}
