//! Login sessions: root's commands on the machine itself, which need neither the kubelet nor an API
//! server.
//!
//! The kernel runs processes only in containers, so a session is one that shares the machine's
//! files, processes and network.

use std::net::IpAddr;
use std::sync::Arc;

use super::Machine;
use crate::cri::{
    ContainerConfig, DnsConfig, ExecConfig, ExecId, Mount, MountSource, RuntimeError,
    SandboxConfig, SandboxId,
};
use crate::image::Reference;
use crate::kernel::Sandbox;
use podlab_engine::{CauseId, SimTime};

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
            ip: Some(login.address),
            dns: Arc::new(login.dns),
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
            env: login.env,
            working_dir: Some("/root".into()),
            mounts: vec![root],
            ..ContainerConfig::default()
        };

        let created = self.create_from_image(now, sandbox, config, image);
        let started = created
            .and_then(|container| self.start_container(now, container, cause).map(|()| container));
        let container = started.inspect_err(|_| self.remove_sandbox(now, sandbox, cause))?;
        Ok((sandbox, self.exec(now, container, login.command, cause)))
    }
}
