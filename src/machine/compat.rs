//! Names of earlier releases.

use crate::Machine;
use crate::cri::{MachineEventKind, SandboxId};
use crate::fs::File;
use crate::image::executable::Flavour;
use crate::image::spec::DataServerKind;

#[deprecated(note = "renamed to `MachineEventKind`")]
pub type Happening = MachineEventKind;

#[deprecated(note = "renamed to `image::spec::DataServerKind`")]
pub type Kept = DataServerKind;

const COMMON_TOOLS: &str = "[ awk base64 basename cat chmod chown chroot cmp comm cp cut date dd \
    df diff dirname du echo egrep env expr fallocate false fgrep find fold \
    grep head hostname id ln ls md5sum mkdir mktemp mount mv nl nohup \
    nproc od paste printenv printf pwd readlink realpath rev rm rmdir sed \
    seq sha1sum sha256sum sha512sum sleep sort split stat sync tac tail \
    tar tee test timeout touch tr true truncate uname uniq unshare wc \
    which whoami xargs yes";
const BUSYBOX_TOOLS: &str = "free hexdump ifconfig ip kill killall nc netstat nslookup pgrep pidof \
    ping pkill ps sysctl top wget";
const GNU_TOOLS: &str = "getent join";

impl Flavour {
    /// The tools that an image of this family had in the first release.
    #[deprecated(note = "use `Registry::tools_of`")]
    pub fn tools(self) -> impl Iterator<Item = &'static str> {
        let extra = match self {
            Self::Busybox => BUSYBOX_TOOLS,
            Self::Gnu => GNU_TOOLS,
        };
        COMMON_TOOLS.split(' ').chain(extra.split(' '))
    }
}

impl File {
    #[deprecated(note = "renamed to `new`")]
    pub fn of(bytes: impl Into<Vec<u8>>, mode: u16) -> Self {
        Self::new(bytes, mode)
    }
}

impl Machine {
    #[deprecated(note = "renamed to `listening_ports`")]
    pub fn listening(&self, sandbox: SandboxId) -> Vec<u16> {
        self.listening_ports(sandbox)
    }
}
