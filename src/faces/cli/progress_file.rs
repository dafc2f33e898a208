//! The learner's progress on disk, as `progress.json`.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::PathBuf;

use podlab_model::text;
use podlab_session::{Progress, ProgressStore};

use super::files;

pub struct ProgressFile(pub PathBuf);

impl ProgressFile {
    /// Waits until no other podlab is saving. The file itself cannot carry the lock, since it is
    /// replaced.
    fn lock(&self) -> io::Result<File> {
        fs::create_dir_all(files::folder_of(&self.0))?;
        let lock = File::options()
            .write(true)
            .create(true)
            .truncate(false)
            .open(self.0.with_extension("lock"))?;
        // On a file system without locks it is better to merge without one than not to save.
        drop(lock.lock());
        Ok(lock)
    }

    /// An editor may have saved it as UTF-16.
    fn read(&self) -> io::Result<String> {
        text::decode(&fs::read(&self.0)?).map_err(io::Error::other)
    }

    fn merge(&self, progress: &Progress) -> io::Result<()> {
        let _lock = self.lock()?;
        let text = match self.read() {
            Ok(stored) => progress.merged_into(&stored).map_err(io::Error::other)?,
            Err(error) if error.kind() == ErrorKind::NotFound => progress.to_json(),
            Err(error) => return Err(error),
        };
        files::write_atomically(&self.0, text.as_bytes())
    }
}

impl ProgressStore for ProgressFile {
    fn load(&self) -> Result<Progress, String> {
        let path = self.0.display();
        match self.read() {
            Ok(text) => Progress::from_json(&text)
                .map_err(|error| format!("{path}: {error}; move it away to begin anew")),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(Progress::default()),
            Err(error) => Err(format!("{path}: {error}")),
        }
    }

    /// Keeps what another podlab has saved meanwhile.
    fn save(&self, progress: &Progress) -> Result<(), String> {
        self.merge(progress).map_err(|error| format!("{}: {error}", self.0.display()))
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
