//! Volumes: trees that outlive a container, or a Pod, or the machine.

use podlab_engine::FastMap;

use super::tree::Directory;
use crate::cri::{VolumeHandle, VolumeOptions};

/// A volume that containers of this machine can mount.
#[derive(Clone, Debug, PartialEq)]
pub struct Volume {
    pub directory: Directory,
    /// Its size limit and medium.
    pub options: VolumeOptions,
    /// Bytes in use; `None` for a lazy directory, which counting would build.
    used: Option<u64>,
    /// Whether its bytes lie on the machine's own disk.
    pub is_node_local: bool,
}

impl Volume {
    #[must_use]
    pub fn new(directory: Directory, options: VolumeOptions, is_node_local: bool) -> Self {
        let used = (!directory.is_lazy()).then(|| directory.size());
        Self { directory, options, used, is_node_local }
    }

    /// Bytes in use.
    #[must_use]
    pub fn used(&self) -> u64 {
        self.used.unwrap_or_else(|| self.directory.size())
    }

    pub(super) fn used_mut(&mut self) -> &mut u64 {
        self.used.get_or_insert_with(|| self.directory.size())
    }

    /// Bytes that may still be written, as far as the volume itself is concerned.
    #[must_use]
    pub fn free(&self) -> u64 {
        self.options.size_limit.map_or(u64::MAX, |limit| limit.saturating_sub(self.used()))
    }
}

/// The volumes known to a machine.
pub type Volumes = FastMap<VolumeHandle, Volume>;
