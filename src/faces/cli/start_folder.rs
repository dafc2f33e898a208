//! The current folder, as the place to which the app saves new files.

use std::fs;

use podlab_app::model::folder::StartFolder;
use podlab_app::outgoing::OutgoingFile;
use podlab_lab::referring::SaveFolder;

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
