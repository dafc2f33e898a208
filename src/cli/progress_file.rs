//! The learner's progress on disk, as `progress.json`.

use std::io::ErrorKind;
use std::path::PathBuf;

use podlab_session::{Progress, ProgressStore};

use super::files;

pub struct ProgressFile(pub PathBuf);

impl ProgressStore for ProgressFile {
    fn load(&self) -> Result<Progress, String> {
        let path = self.0.display();
        match std::fs::read_to_string(&self.0) {
            Ok(text) => {
                Progress::from_json(&text).map_err(|error| format!("{path}: {error}; move it away to begin anew"))
            }
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(Progress::default()),
            Err(error) => Err(format!("{path}: {error}")),
        }
    }

    fn save(&self, progress: &Progress) -> Result<(), String> {
        std::fs::create_dir_all(files::folder_of(&self.0))
            .and_then(|()| files::write_atomically(&self.0, progress.to_json().as_bytes()))
            .map_err(|error| format!("{}: {error}", self.0.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_survives_the_disk_and_a_broken_file_is_left_alone() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("deep/progress.json");
        let file = ProgressFile(path.clone());
        let mut progress = file.load().unwrap();
        progress.record("pending-cpu", 2, true, 1, 90);
        progress.record("pending-cpu", 1, false, 0, 10);
        file.save(&progress).unwrap();
        let again = file.load().unwrap();
        assert_eq!(again.scenarios["pending-cpu"].best_seconds, Some(90));
        assert_eq!(again, progress);
        std::fs::write(&path, "{").unwrap();
        let error = file.load().unwrap_err();
        assert!(error.contains("no file of progress"), "{error}");
    }
}
