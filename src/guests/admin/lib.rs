//! The tools with which nodes and the control plane are administered: `crictl`, `etcdctl`,
//! `openssl`, and the processes of `kubeadm`, `apt` and `systemctl`, whose work
//! [`podlab_host`] does. `packages` has the package managers of containers.
//!
//! **Why no library.** These tools act on simulated nodes, files and etcd members. The real ones,
//! and their client libraries, need real ones.

pub mod crictl;
mod etcdctl;
mod host_tool;
mod openssl;
mod packages;
mod ssh;

use self::etcdctl::Etcdctl;
use self::openssl::Openssl;
use self::ssh::{Scp, Ssh};
use podlab_host::protocol::Tool;
use podlab_machine::guest::Installed::{Nodes, OnRequest};
use podlab_machine::guest::{Command, CommandError, Context, Guest, boxed_or_message};

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] = &[
    Command::immediate("apk", OnRequest, packages::apk),
    Command::guest("apt", Nodes, |context| apt(Tool::Apt, context)),
    Command::guest("apt-cache", Nodes, |context| host_tool::start(Tool::AptCache, context)),
    Command::guest("apt-get", Nodes, |context| apt(Tool::AptGet, context)),
    Command::guest("apt-mark", Nodes, |context| host_tool::start(Tool::AptMark, context)),
    Command::guest("containerd", Nodes, |context| host_tool::start(Tool::Containerd, context)),
    Command::guest("crictl", Nodes, |context| Ok(crictl::start(context))),
    Command::guest("dcim", Nodes, |context| Ok(Box::new(Ssh::dcim(context)))),
    Command::guest("etcdctl", Nodes, etcdctl),
    Command::guest("etcdutl", Nodes, etcdctl),
    Command::guest("iptables", Nodes, |context| host_tool::start(Tool::Iptables, context)),
    Command::guest("iptables-save", Nodes, |context| host_tool::start(Tool::IptablesSave, context)),
    Command::guest("ipvsadm", Nodes, |context| host_tool::start(Tool::Ipvsadm, context)),
    Command::guest("journalctl", Nodes, |context| host_tool::start(Tool::Journalctl, context)),
    Command::guest("kubeadm", Nodes, |context| host_tool::start(Tool::Kubeadm, context)),
    Command::guest("kubelet", Nodes, |context| host_tool::start(Tool::Kubelet, context)),
    Command::guest("openssl", Nodes, |_| Ok(Box::new(Openssl::default()))),
    Command::guest("poweroff", Nodes, |context| host_tool::start(Tool::Poweroff, context)),
    Command::guest("reboot", Nodes, |context| host_tool::start(Tool::Reboot, context)),
    Command::guest("service", Nodes, |context| host_tool::start(Tool::Service, context)),
    Command::guest("shutdown", Nodes, |context| host_tool::start(Tool::Shutdown, context)),
    Command::guest("systemctl", Nodes, |context| host_tool::start(Tool::Systemctl, context)),
    Command::guest("scp", Nodes, |context| boxed_or_message(Scp::new(context))),
    Command::guest("ssh", Nodes, |context| boxed_or_message(Ssh::new(context))),
];

/// A Pod that debugs a node sees the node's processes, but has its own files until it calls `chroot`.
fn apt(tool: Tool, context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    if context.view().is_ok_and(|view| view.find("/usr/bin/apt-mark").is_ok()) {
        return host_tool::start(tool, context);
    }
    Ok(Box::new(packages::Apt::run(context)))
}

fn etcdctl(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    boxed_or_message(Etcdctl::new(context))
}
