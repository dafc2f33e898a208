//! Login sessions: root's commands on the machine itself, which need neither the kubelet nor an API
//! server.
//!
//! The kernel runs processes only in containers, so a session is one that shares the machine's
//! files, processes and network.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};

use super::Machine;
use crate::cri::{
    ContainerConfig, ContainerId, DnsConfig, ExecConfig, ExecId, Mount, MountSource, RuntimeError,
    SandboxConfig, SandboxId,
};
use crate::fs::{Directory, Node};
use crate::guest::{Guest, GuestContext, Step};
use crate::image::Reference;
use crate::kernel::process::WaitReason;
use crate::kernel::{Body, Sandbox};

/// No Pod can be in this namespace.
const NAMESPACE: &str = "user.slice";
const OPERATING_SYSTEM: &str = "ubuntu:24.04";

/// A login session to start.
#[derive(Clone, Debug)]
pub struct Login {
    /// The address of the machine.
    pub address: IpAddr,
    pub dns: DnsConfig,
    pub env: Vec<(String, String)>,
    pub command: ExecConfig,
}

/// What the commands on a machine itself find around them.
#[derive(Clone, Debug)]
pub struct HostEnvironment {
    /// The address of the machine.
    pub address: IpAddr,
    pub dns: DnsConfig,
    pub env: Vec<(String, String)>,
}

/// PID 1 of a user space.
#[derive(Clone, Debug)]
struct Init;

impl Guest for Init {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        ctx.kernel.reap_children(ctx.host);
        Step::Wait(WaitReason::Child, None)
    }
}

impl Sandbox {
    #[must_use]
    pub fn is_login(&self) -> bool {
        &*self.config.namespace == NAMESPACE
    }
}

impl Machine {
    /// Runs a command like [`Machine::exec`]. Removing the sandbox ends the session.
    ///
    /// # Errors
    /// [`RuntimeError::Down`], or [`RuntimeError::Start`] if the machine's programs were deleted.
    pub fn log_in(
        &mut self,
        now: SimTime,
        login: Login,
        cause: CauseId,
    ) -> Result<(SandboxId, ExecId), RuntimeError> {
        let Login { address, dns, env, command } = login;
        let environment = HostEnvironment { address, dns, env };
        let (sandbox, container) = self.start_host_container(now, environment, cause)?;
        Ok((sandbox, self.exec(now, container, command, cause)))
    }

    /// Starts a container in which any number of commands can be run with [`Machine::exec`]. Its
    /// first process is an init, which reaps orphans.
    ///
    /// # Panics
    /// If the machine is off, or its catalogue lacks the operating system.
    pub fn start_user_space(&mut self, now: SimTime, environment: HostEnvironment) -> ContainerId {
        self.repair_programs();
        let started = self.start_host_container(now, environment, CauseId::NONE);
        let (sandbox, container) = started.expect("the machine is on and has its programs");

        self.with_kernel(now, sandbox, |kernel| {
            let init = kernel.sandbox.containers.get(&container).and_then(|found| found.init);
            let init = init.and_then(|init| kernel.sandbox.processes.get_mut(&init));
            let init = init.expect("the container has just started");
            // As PID 1 it adopts orphans, and `kill -9 -1` spares it.
            init.pid = 1;
            init.argv = ["/sbin/init".to_owned()].into();
            init.body = Body::new(Init);
            init.waiting = WaitReason::Child;
        });
        container
    }

    /// Puts back the programs and folders without which no session starts. The user may have
    /// deleted or replaced anything, and must still get a shell.
    pub fn repair_programs(&mut self) {
        let files = &mut self.shared.host;
        for folder in [&["root"][..], &["usr"], &["usr", "bin"]] {
            if !matches!(files.get(folder), Some(Node::Directory(_))) {
                files.insert(&folder.join("/"), Node::Directory(Directory::default()));
            }
        }

        for name in ["sleep", "bash"] {
            let program = self.catalogue.node_programs().entry(name).expect("nodes have it");
            if files.get(&["usr", "bin", name]) != Some(program) {
                files.insert(&format!("/usr/bin/{name}"), program.clone());
            }
        }
    }

    fn start_host_container(
        &mut self,
        now: SimTime,
        environment: HostEnvironment,
        cause: CauseId,
    ) -> Result<(SandboxId, ContainerId), RuntimeError> {
        let reference = Reference::parse(OPERATING_SYSTEM).expect("the name is valid");
        let image = self.catalogue.get(&reference);
        let image = image.ok_or_else(|| RuntimeError::ImageMissing(OPERATING_SYSTEM.into()))?;

        // The machine's own `/dev` is empty until somebody logs in.
        if self.shared.host.get(&["dev", "null"]).is_none()
            && let Some(devices) = image.root.entry("dev")
        {
            self.shared.host.insert("/dev", devices.clone());
        }

        let config = SandboxConfig {
            namespace: NAMESPACE.into(),
            hostname: Arc::clone(&self.config.name),
            ip: Some(environment.address),
            dns: Arc::new(environment.dns),
            host_network: true,
            host_pid: true,
            ..SandboxConfig::default()
        };
        let sandbox = self.run_sandbox(now, config, cause)?;

        // The sleeping process stands for sshd: it keeps the container alive for the exec.
        let root = Mount {
            path: "/".into(),
            source: MountSource::HostPath("/".into()),
            sub_path: String::new(),
            read_only: false,
        };
        let config = ContainerConfig {
            name: "sshd".into(),
            command: vec!["sleep".into(), "infinity".into()],
            env: environment.env,
            working_dir: Some("/root".into()),
            mounts: vec![root],
            ..ContainerConfig::default()
        };

        let created = self.create_from_image(now, sandbox, config, image);
        let started = created
            .and_then(|container| self.start_container(now, container, cause).map(|()| container));
        let container = started.inspect_err(|_| self.remove_sandbox(now, sandbox, cause))?;
        Ok((sandbox, container))
    }
}
