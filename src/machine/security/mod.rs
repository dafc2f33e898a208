//! What confines a container besides its user: capabilities, a seccomp filter and an AppArmor
//! profile.

mod apparmor;
mod seccomp;

use std::sync::Arc;

use crate::cri::{ContainerConfig, Privileges, RuntimeError, SecurityProfile};
use crate::fs::{Directory, Errno};

pub use seccomp::Syscall;

/// The profiles are read from the node when the container is created.
#[derive(Clone, Debug, Default)]
pub struct Confinement {
    privileges: Privileges,
    seccomp: Option<Arc<seccomp::Filter>>,
    /// The runtime's default profile forbids nothing that podlab's programs could do without it.
    apparmor: Option<Arc<apparmor::Profile>>,
    /// Set while podlab holds as many files as it can.
    pub(crate) is_out_of_room: bool,
}

impl Confinement {
    pub(crate) fn load(config: &ContainerConfig, host: &Directory) -> Result<Self, RuntimeError> {
        let seccomp = match &config.seccomp {
            SecurityProfile::Unconfined => None,
            SecurityProfile::RuntimeDefault => {
                Some(seccomp::Filter::runtime_default(config.privileges))
            }
            SecurityProfile::Localhost(file) => {
                Some(seccomp::Filter::load(file, host).map_err(RuntimeError::Seccomp)?)
            }
        };
        let apparmor = match &config.apparmor {
            SecurityProfile::Localhost(name) => Some(
                apparmor::Profile::find(name, host)
                    .ok_or_else(|| RuntimeError::AppArmor(name.to_string()))?,
            ),
            _ => None,
        };

        Ok(Self {
            privileges: config.privileges,
            seccomp: seccomp.map(Arc::new),
            apparmor: apparmor.map(Arc::new),
            is_out_of_room: false,
        })
    }

    /// Only root has effective capabilities.
    pub(crate) fn is_capable(&self, user: u32, capability: &str) -> bool {
        user == 0
            && self.privileges.has(capability)
            && self.apparmor.as_ref().is_none_or(|profile| profile.allows_capability(capability))
    }

    pub fn check(&self, call: Syscall) -> Result<(), Errno> {
        if self.seccomp.as_ref().is_some_and(|filter| !filter.allows(call)) {
            return Err(Errno::NotPermitted);
        }
        if call == Syscall::Socket
            && self.apparmor.as_ref().is_some_and(|profile| !profile.allows_network())
        {
            return Err(Errno::Denied);
        }
        Ok(())
    }

    /// `access` is `r`, `w` or `x`. The path is computed only if there is a profile.
    pub(crate) fn check_file(
        &self,
        access: char,
        path: impl FnOnce() -> Result<String, Errno>,
    ) -> Result<(), Errno> {
        match &self.apparmor {
            Some(profile) if !profile.allows_file(&path()?, access) => Err(Errno::Denied),
            _ => Ok(()),
        }
    }

    /// The text of `/proc/<pid>/attr/current`.
    pub(crate) fn apparmor_label(&self, config: &ContainerConfig) -> String {
        match &config.apparmor {
            SecurityProfile::Unconfined => "unconfined\n".into(),
            SecurityProfile::RuntimeDefault => "cri-containerd.apparmor.d (enforce)\n".into(),
            SecurityProfile::Localhost(name)
                if self.apparmor.as_ref().is_some_and(|profile| profile.only_complains) =>
            {
                format!("{name} (complain)\n")
            }
            SecurityProfile::Localhost(name) => format!("{name} (enforce)\n"),
        }
    }
}
