//! What the picture says about claims and their volumes.

use podlab_picture::claim::{DiskFault, Mount, Volume};

use super::look::Look;

/// Disks that are so full say so.
pub const FILL_SHOWN_FROM: u64 = 50;

impl Look<'_> {
    pub fn reclaim(&self, volume: &Volume) -> String {
        self.with("picture-reclaim", &[("policy", &volume.reclaim_policy)])
    }
}

/// A full disk is still mounted.
pub fn is_cut(mount: &Mount) -> bool {
    mount.fault.as_ref().is_some_and(|fault| *fault != DiskFault::Full)
}
