//! seccomp profiles in the JSON format of the OCI runtime specification.
//!
//! **Not modelled.** Conditions on arguments and `errnoRet`: every action that blocks a call makes
//! it fail with `EPERM`.

use serde::Deserialize;

use crate::cri::Privileges;
use crate::fs::Directory;

/// `seccomp` in the kubelet's `--root-dir`.
const PROFILE_DIR: &str = "/var/lib/kubelet/seccomp";
const ALLOW: &str = "SCMP_ACT_ALLOW";

/// The system calls that are checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syscall {
    Bind,
    Chmod,
    Chown,
    Chroot,
    Execve,
    Kill,
    Listen,
    Mkdir,
    SetHostname,
    SetTime,
    Socket,
    Symlink,
    Unlink,
    Unshare,
}

impl Syscall {
    /// Which of them a program uses depends on its C library, so a rule for one counts for all.
    fn names(self) -> &'static [&'static str] {
        match self {
            Self::Bind => &["bind"],
            Self::Chmod => &["chmod", "fchmodat"],
            Self::Chown => &["chown", "lchown", "fchownat"],
            Self::Chroot => &["chroot"],
            Self::Execve => &["execve"],
            Self::Kill => &["kill"],
            Self::Listen => &["listen"],
            Self::Mkdir => &["mkdir", "mkdirat"],
            Self::SetHostname => &["sethostname"],
            Self::SetTime => &["clock_settime", "settimeofday"],
            Self::Socket => &["socket"],
            Self::Symlink => &["symlink", "symlinkat"],
            Self::Unlink => &["unlink", "unlinkat"],
            Self::Unshare => &["unshare"],
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Filter {
    default_action: String,
    #[serde(default)]
    syscalls: Vec<Rule>,
}

#[derive(Debug, Deserialize)]
struct Rule {
    names: Vec<String>,
    action: String,
}

impl Filter {
    /// Of the calls that containerd's profile blocks, the others need a capability anyway.
    pub(super) fn runtime_default(privileges: Privileges) -> Self {
        let action = if privileges.has("SYS_ADMIN") { ALLOW } else { "SCMP_ACT_ERRNO" };
        Self {
            default_action: ALLOW.into(),
            syscalls: vec![Rule { names: vec!["unshare".into()], action: action.into() }],
        }
    }

    pub(super) fn load(file: &str, host: &Directory) -> Result<Self, String> {
        let path = format!("{PROFILE_DIR}/{file}");
        let text = host.text(&path).ok_or_else(|| {
            format!(
                "cannot load seccomp profile \"{path}\": open {path}: no such file or directory"
            )
        })?;
        serde_json::from_str(&text)
            .map_err(|error| format!("decoding seccomp profile failed \"{path}\": {error}"))
    }

    pub(super) fn allows(&self, call: Syscall) -> bool {
        let rule = self
            .syscalls
            .iter()
            .find(|rule| rule.names.iter().any(|name| call.names().contains(&name.as_str())));
        let action = rule.map_or(&self.default_action, |rule| &rule.action);

        // A call that is logged is still made.
        matches!(action.as_str(), ALLOW | "SCMP_ACT_LOG")
    }
}
