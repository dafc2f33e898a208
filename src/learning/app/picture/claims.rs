//! What the picture says about claims and their volumes.

use podlab_picture::Mark;
use podlab_picture::claim::{Claim, DiskFault, Mount, Volume};

use super::look::{Look, Vocabulary};

/// Disks that are so full say so.
pub const FILL_SHOWN_FROM: u64 = 50;

impl Look<'_> {
    pub fn claim_status(&self, claim: &Claim) -> String {
        if claim.mark == Mark::Ready && self.vocabulary == Vocabulary::FirstChapter {
            return self.word("picture-has-storage");
        }
        claim.status.clone().unwrap_or_else(|| self.word("picture-missing"))
    }

    /// `disk`, or `folder`.
    pub fn storage(&self, claim: &Claim) -> String {
        self.word(if claim.folder.is_some() { "picture-folder" } else { "picture-disk" })
    }

    pub fn reclaim(&self, volume: &Volume) -> String {
        self.with("picture-reclaim", &[("policy", &volume.reclaim_policy)])
    }
}

/// A full disk is still mounted.
pub fn is_cut(mount: &Mount) -> bool {
    mount.fault.as_ref().is_some_and(|fault| *fault != DiskFault::Full)
}
