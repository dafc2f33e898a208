//! The current folder, as the place to which the app saves new files, and the manifests that it may
//! correct.

use std::fs;

use podlab_app::model::folder::{ManifestFiles, StartFolder};
use podlab_app::outgoing::OutgoingFile;
use podlab_lab::referring::SaveFolder;
use podlab_model::text;

pub(super) struct CurrentFolder;

impl StartFolder for CurrentFolder {
    fn name(&self) -> String {
        // If it has been deleted, the attempt to write says so.
        std::env::current_dir().map_or(".".to_owned(), |path| path.display().to_string())
    }

    fn has(&self, file: &str) -> bool {
        fs::symlink_metadata(file).is_ok()
    }

    fn create(&self, file: &OutgoingFile) -> Result<(), String> {
        let path = file.path();
        super::files::create(path.as_ref(), file.content())
            .map_err(|error| format!("{path}: {error}"))
    }

    fn open(&self) -> Option<SaveFolder> {
        super::disk_folder::open_for_saving(".".as_ref())
    }
}

/// The manifests that the user has opened in the lab.
pub(super) struct ManifestsOnDisk {
    pub(super) are_watched: bool,
}

impl ManifestFiles for ManifestsOnDisk {
    fn replace(&self, path: &str, old: &[u8], new: &[u8]) -> Result<bool, String> {
        let describe = |error| format!("{path}: {error}");
        // A pipe has been read already, and would block.
        if !fs::metadata(path).map_err(describe)?.is_file() {
            return Ok(false);
        }

        // The lab may have the same text in another encoding.
        let bytes = super::files::read_file(path.as_ref()).map_err(describe)?;
        let [Ok(present), Ok(old), Ok(new)] = [&bytes[..], old, new].map(text::decode) else {
            return Ok(false);
        };
        if present != old {
            return Ok(false);
        }
        super::files::replace(path.as_ref(), &text::encode_like(&new, &bytes)).map_err(describe)?;
        Ok(true)
    }

    fn are_watched(&self) -> bool {
        self.are_watched
    }
}
