//! Runtime ids: `u64`s that display as 64 hexadecimal digits.

use std::fmt;
use std::sync::Arc;

use podlab_model::runtime_id::hexadecimal;

macro_rules! id {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub u64);

        /// 64 hexadecimal digits, as containerd names things.
        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&hexadecimal(self.0))
            }
        }
    };
}

id!(
    /// A Pod sandbox: the network namespace and the processes that share it.
    SandboxId
);

id!(
    /// One instance of a container; a restart makes a new one.
    ContainerId
);

id!(
    /// A pull under way.
    PullId
);

id!(
    /// A command run inside a container by `exec`.
    ExecId
);

id!(
    /// A connection from outside into a sandbox.
    SocketId
);

id!(
    /// A request from a process to the world outside its sandbox.
    OutgoingId
);

id!(
    /// A channel of a process to the simulation around its machine.
    ChannelId
);

/// The name of a volume that containers mount, unique per machine; for a PVC the name of its
/// PersistentVolume.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VolumeHandle(pub Arc<str>);

impl VolumeHandle {
    #[must_use]
    pub fn new(name: &str) -> Self {
        Self(name.into())
    }
}
