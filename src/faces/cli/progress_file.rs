//! The learner's progress on disk, as `progress.json`.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use podlab_app::update::review;
use podlab_model::text;
use podlab_session::review::{Log, LogStore};
use podlab_session::{Progress, ProgressStore};
use podlab_tui::app::TerminalApp;

use super::failure::warn;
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

    /// Moves a file that is empty, truncated or otherwise damaged out of the way, and says so.
    /// Returns its new path.
    pub(super) fn set_aside_if_damaged(&self) -> Option<PathBuf> {
        // To read it, the folder need neither exist nor be writable.
        self.damage()?;

        let path = self.0.display();
        match self.set_aside() {
            Ok(moved) => {
                let (aside, damage) = moved?;
                warn(format_args!("{path}: {damage}; it was moved to {}", aside.display()));
                Some(aside)
            }
            Err(error) => {
                warn(format_args!("{path} is damaged, and cannot be moved: {error}"));
                None
            }
        }
    }

    /// Returns the new path and the damage; `None` if another podlab was faster.
    fn set_aside(&self) -> io::Result<Option<(PathBuf, String)>> {
        let _lock = self.lock()?;
        let Some(damage) = self.damage() else { return Ok(None) };
        // If only the history is damaged, the solved lessons remain.
        let intact = self.load().ok();

        let real = files::link_target(&self.0);
        let aside = files::free_name(&real.with_added_extension("damaged"), |_| false);
        fs::rename(&real, &aside)?;
        if let Some(progress) = intact {
            files::write_atomically(&real, progress.to_json().as_bytes())
                .or_else(|error| fs::rename(&aside, &real).and(Err(error)))?;
        }
        Ok(Some((aside, damage)))
    }

    /// What is wrong with the contents. A file that cannot be read at all is not known to be
    /// damaged, and [`ProgressStore::load`] reports it.
    fn damage(&self) -> Option<String> {
        let text = text::decode(&fs::read(&self.0).ok()?).map_err(|error| error.to_string());
        text.and_then(|text| Progress::from_json(&text).and(Log::from_json(&text))).err()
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

    fn merge_log(&self, log: &Log) -> io::Result<Log> {
        // To read it, the folder need neither exist nor be writable.
        let _lock = (log.size() > 0).then(|| self.lock()).transpose()?;
        let stored = match self.read() {
            Err(error) if error.kind() == ErrorKind::NotFound => "{}".to_owned(),
            stored => stored?,
        };

        let mut all = Log::from_json(&stored).map_err(io::Error::other)?;
        let size = all.size();
        all.merge(log);
        if all.size() > size {
            let text = log.merged_into(&stored).map_err(io::Error::other)?;
            files::write_atomically(&self.0, text.as_bytes())?;
        }
        Ok(all)
    }
}

/// Lets the app keep its history in the file at `path`. The progress of other devices is merged
/// in: each file beside it with a name such as `progress-laptop.json`.
pub(super) fn keep_history(app: &mut TerminalApp, path: &Path) {
    #[expect(clippy::disallowed_methods, reason = "the review goes by the calendar")]
    let clock = || SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_secs());
    review::keep(app, Box::new(clock), Some(Box::new(ProgressFile(path.to_owned()))));

    // The folder is made when something is saved.
    for entry in fs::read_dir(files::folder_of(path)).into_iter().flatten().flatten() {
        let (name, other) = (entry.file_name().display().to_string(), entry.path());
        if name.starts_with("progress") && name.ends_with(".json") && other != path {
            let text = ProgressFile(other.clone()).read().map_err(|error| error.to_string());
            if let Err(error) = text.and_then(|text| review::merge(app, &text)) {
                warn(format_args!("{} was skipped: {error}", other.display()));
            }
        }
    }
}

impl LogStore for ProgressFile {
    fn merge(&self, log: &Log) -> Result<Log, String> {
        self.merge_log(log).map_err(|error| format!("{}: {error}", self.0.display()))
    }
}

impl ProgressStore for ProgressFile {
    fn load(&self) -> Result<Progress, String> {
        let path = self.0.display();
        match self.read() {
            Ok(text) => Progress::from_json(&text)
                .map_err(|error| format!("{path}: {error}; move or rename it to start over")),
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
        assert!(error.contains("not a progress file"), "{error}");
    }
}
