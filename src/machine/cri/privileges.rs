//! The Linux capabilities and security profiles of a container.

use std::sync::Arc;

/// By bit number. Source: `linux/capability.h`.
const NAMES: &str = "CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE \
    NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT \
    SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP \
    MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE";
const ALL: u64 = (1 << 41) - 1;
/// Source: containerd, `defaultUnixCaps`.
const DEFAULT: u64 = 0xa804_25fb;

/// A seccomp or AppArmor profile.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum SecurityProfile {
    #[default]
    Unconfined,
    RuntimeDefault,
    /// A profile on the node: a file for seccomp, a name for AppArmor.
    Localhost(Arc<str>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Privileges {
    /// The bounding set, which is also the effective set of root.
    pub capabilities: u64,
    /// `allowPrivilegeEscalation: false`
    pub no_new_privileges: bool,
}

impl Default for Privileges {
    fn default() -> Self {
        Self { capabilities: DEFAULT, no_new_privileges: false }
    }
}

impl Privileges {
    /// `ALL` applies before single names. Source: containerd, `WithCapabilities`.
    #[must_use]
    pub fn new(
        is_privileged: bool,
        add: &[String],
        drop: &[String],
        no_new_privileges: bool,
    ) -> Self {
        // `drop` wins over `add`, and `privileged` over both.
        let base = if has_all(drop) {
            0
        } else if has_all(add) {
            ALL
        } else {
            DEFAULT
        };

        Self {
            capabilities: if is_privileged { ALL } else { (base | mask(add)) & !mask(drop) },
            no_new_privileges,
        }
    }

    #[must_use]
    pub fn has(self, capability: &str) -> bool {
        self.capabilities & bit(capability) != 0
    }
}

fn has_all(names: &[String]) -> bool {
    names.iter().any(|name| name.eq_ignore_ascii_case("ALL"))
}

fn mask(names: &[String]) -> u64 {
    names.iter().fold(0, |mask, name| mask | bit(name))
}

/// 0 for an unknown name.
fn bit(name: &str) -> u64 {
    NAMES
        .split(' ')
        .position(|known| known.eq_ignore_ascii_case(name))
        .map_or(0, |number| 1 << number)
}
