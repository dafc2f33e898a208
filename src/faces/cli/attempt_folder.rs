//! The learner's attempts on disk: `LESSON-NUMBER.jsonl`, of which the highest number is the
//! latest. One that was played with `--files` is `LESSON-NUMBER.TAG.jsonl`; see [`project`].

use std::cmp::Reverse;
use std::fs;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use podlab_app::state::attempt_key::lesson_of;
use podlab_engine::Sort;
use podlab_session::attempt::{AttemptStore, Ending, Summary, Witness, WorkWatch, last_work};

use super::crash_notes::{CrashNotes, CrashWatch};
use super::held_file::HeldFile;
use super::{attempt_file, project};

/// What is escaped in file names, since a scenario file may give itself any name.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'@');

/// An attempt that is continued gets a new number, so that two running apps never write the same
/// file. So does one that is worked on while another is the latest.
pub struct AttemptFolder {
    folder: PathBuf,
    notes: Option<CrashNotes>,
    /// The folder of `--files`. With one, the attempts of other folders are not seen.
    pub(super) project: Option<PathBuf>,
    lesson: String,
    /// That of the open attempt, which keeps it when it is resumed without `--files`.
    tag: Option<String>,
    /// The attempt that is being replayed, while the open one stays open.
    replayed: Option<Replayed>,
    /// To be removed once its continuation is written.
    continued: Option<Continued>,
    /// The path of the open attempt, once it is written.
    path: Option<PathBuf>,
    file: Option<HeldFile>,
    /// The text of a copy of another app's attempt. It is written only once the learner works on
    /// it, so that a look from a second window leaves nothing behind.
    untouched_copy: Option<String>,
    work: WorkWatch,
    watch: Option<Arc<CrashWatch>>,
}

struct Replayed {
    ending: Ending,
    /// `None` if the file has to stay: another app plays it, or it shows a bug.
    continued: Option<Continued>,
    watch: Option<Arc<CrashWatch>>,
}

/// The file of an earlier attempt, held so that no other app goes on with it too.
struct Continued {
    path: PathBuf,
    file: HeldFile,
}

struct AttemptFile {
    lesson: String,
    number: u32,
    tag: Option<String>,
    path: PathBuf,
}

impl AttemptFile {
    fn modified(&self) -> Option<SystemTime> {
        self.path.metadata().and_then(|metadata| metadata.modified()).ok()
    }
}

impl AttemptFolder {
    #[must_use]
    pub fn new(folder: PathBuf) -> Self {
        let lesson = String::new();
        Self {
            folder,
            notes: None,
            project: None,
            lesson,
            tag: None,
            replayed: None,
            continued: None,
            path: None,
            file: None,
            untouched_copy: None,
            work: WorkWatch::default(),
            watch: None,
        }
    }

    /// The folder `attempts`, with notes about crashes beside it.
    #[must_use]
    pub(crate) fn in_data_folder(data: &Path) -> Self {
        let mut attempts = Self::new(data.join("attempts"));
        attempts.notes = Some(CrashNotes::in_data_folder(data));
        attempts
    }

    fn files(&self) -> impl Iterator<Item = AttemptFile> {
        fs::read_dir(&self.folder).into_iter().flatten().flatten().filter_map(|entry| {
            let name = entry.file_name();
            let (lesson, number) = name.to_str()?.strip_suffix(".jsonl")?.rsplit_once('-')?;
            let (number, tag) = match number.split_once('.') {
                Some((number, tag)) if project::is_tag(tag) => (number, Some(tag.to_owned())),
                _ => (number, None),
            };
            let lesson = percent_decode_str(lesson).decode_utf8().ok()?.into_owned();
            Some(AttemptFile { lesson, number: number.parse().ok()?, tag, path: entry.path() })
        })
    }

    fn latest_file(&self, lesson: &str) -> Option<AttemptFile> {
        let latest = self.latest_of_any_project(lesson);
        let Some(folder) = &self.project else { return latest };

        let tag = Some(project::tag(folder));
        let own = self.files().filter(|file| file.lesson == lesson && file.tag == tag);
        own.max_by_key(|file| file.number).or_else(|| {
            latest.filter(|file| file.tag.is_none() && project::may_adopt(folder, &file.path))
        })
    }

    fn latest_of_any_project(&self, lesson: &str) -> Option<AttemptFile> {
        self.files().filter(|file| file.lesson == lesson).max_by_key(|file| file.number)
    }

    #[must_use]
    pub(crate) fn latest_path(&self, lesson: &str) -> Option<PathBuf> {
        self.latest_file(lesson).map(|file| file.path)
    }

    /// The name of the most recent file with unfinished work at a lesson, among the latest of each
    /// course and each folder.
    pub(super) fn unfinished_file(&self, lesson: &str) -> Option<String> {
        let mut files = Vec::from_iter(self.files().filter(|it| lesson_of(&it.lesson) == lesson));
        files.stable_sort_by_key(|it| (it.lesson.clone(), it.tag.clone(), Reverse(it.number)));
        files.dedup_by(|later, first| (&later.lesson, &later.tag) == (&first.lesson, &first.tag));
        files.stable_sort_by_key(|file| Reverse(file.modified()));

        let file = files.into_iter().find(|file| {
            attempt_file::read(&file.path).is_ok_and(|text| {
                last_work(&text).is_some() && !Summary::of(&text).is_some_and(|it| it.finished)
            })
        })?;
        Some(file.path.file_name()?.to_string_lossy().into_owned())
    }

    /// The latest attempt, unless it has crashed or is the first after a crash: then the one that
    /// shows the bug.
    pub(crate) fn path_to_report(&self, lesson: &str) -> Option<PathBuf> {
        let latest = self.latest_file(lesson)?;
        let before = self.files().find(|file| {
            file.lesson == lesson && Some(file.number) == latest.number.checked_sub(1)
        });
        let reproduction = self.notes.as_ref().and_then(|notes| {
            notes.reproduction(&latest.path).or_else(|| notes.reproduction(&before?.path))
        });
        Some(reproduction.filter(|path| path.is_file()).unwrap_or(latest.path))
    }

    /// Where the open attempt goes if it gets this number.
    fn path_of(&self, number: u64) -> PathBuf {
        let lesson = utf8_percent_encode(&self.lesson, ESCAPED);
        self.folder.join(match &self.tag {
            Some(tag) => format!("{lesson}-{number}.{tag}.jsonl"),
            None => format!("{lesson}-{number}.jsonl"),
        })
    }

    /// Holds the latest attempt, so that no other app goes on with it too. `None` if another app
    /// holds it.
    fn hold_latest(&self, lesson: &str) -> io::Result<Option<Continued>> {
        let path = self.latest_path(lesson).ok_or(ErrorKind::NotFound)?;
        Ok(HeldFile::open(&path)?.map(|file| Continued { path, file }))
    }

    fn write(&mut self, text: &str) -> io::Result<()> {
        fs::create_dir_all(&self.folder)?;
        let mut temporary = tempfile::NamedTempFile::new_in(&self.folder)?;
        temporary.as_file_mut().write_all(text.as_bytes())?;
        temporary.as_file().sync_all()?;

        // Windows does not replace a file that is open.
        self.file = None;
        let path = match self.path.clone() {
            Some(path) => temporary.persist(&path).map(|_| path)?,
            None => self.persist_as_next(temporary)?,
        };
        self.file = HeldFile::open(self.path.insert(path))?;
        if self.file.is_none() {
            // Another app was quicker to take it for a closed attempt. The next write begins a new
            // file.
            self.path = None;
            return Err(io::Error::other("the attempt is open in another podlab process"));
        }

        if let Some(Continued { path, file }) =
            self.continued.take().filter(|continued| continued.file.is_exclusive)
        {
            // Windows does not delete a file that is held.
            drop(file);
            // If this fails, it is just one more old attempt.
            drop(fs::remove_file(path));
        }
        Ok(())
    }

    /// Gives the file the next free number. Another app may be doing the same.
    fn persist_as_next(&self, mut temporary: tempfile::NamedTempFile) -> io::Result<PathBuf> {
        let mut number =
            self.latest_of_any_project(&self.lesson).map_or(0, |file| u64::from(file.number));
        loop {
            number += 1;
            let path = self.path_of(number);
            match temporary.persist_noclobber(&path) {
                Ok(_) => return Ok(path),
                Err(taken) if taken.error.kind() == ErrorKind::AlreadyExists => {
                    temporary = taken.file
                }
                Err(failed) => return Err(failed.error),
            }
        }
    }

    /// Whether another app has written an attempt at this lesson with a higher number.
    fn is_overtaken(&self) -> bool {
        self.path.is_some() && self.latest_path(&self.lesson) != self.path
    }

    /// Lets the next write begin a file with the next number, and remove the present one.
    fn leave_file(&mut self) {
        let held = self.path.take().zip(self.file.take());
        self.continued = held.map(|(path, file)| Continued { path, file });
    }

    fn save(&mut self, text: &str) -> Result<(), String> {
        self.untouched_copy = None;
        self.write(text).map_err(|error| format!("{}: {error}", self.folder.display()))?;
        self.note_saved();
        Ok(())
    }

    fn note_saved(&self) {
        if let (Some(watch), Some(path)) = (&self.watch, &self.path) {
            watch.saved_as(path);
        }
    }
}

impl Drop for AttemptFolder {
    fn drop(&mut self) {
        self.cancel_replay();
        self.end();
    }
}

impl AttemptStore for AttemptFolder {
    fn lessons(&self) -> Vec<String> {
        let mut files: Vec<AttemptFile> = self.files().collect();

        // The latest file of each lesson, and of those the most recently written first.
        files.stable_sort_by(|one, other| {
            (&one.lesson, other.number).cmp(&(&other.lesson, one.number))
        });
        files.dedup_by(|later, first| later.lesson == first.lesson);
        files.stable_sort_by_key(|file| Reverse(file.modified()));
        files.into_iter().map(|file| file.lesson).collect()
    }

    fn latest(&self, lesson: &str) -> Result<Option<String>, String> {
        self.latest_path(lesson)
            .map(|path| attempt_file::read(&path).map_err(|error| format!("{error:#}")))
            .transpose()
    }

    fn begin(&mut self, lesson: &str, is_continued: bool) {
        self.end();
        lesson.clone_into(&mut self.lesson);
        self.tag = match &self.project {
            Some(folder) => Some(project::tag(folder)),
            None if is_continued => self.latest_file(lesson).and_then(|file| file.tag),
            None => None,
        };

        let (continued, replay_watch) = match self.replayed.take() {
            Some(Replayed { ending, continued, watch }) => {
                self.untouched_copy = (ending == Ending::StillOpen).then(String::new);
                (continued, watch)
            }
            None if is_continued => (self.hold_latest(lesson).ok().flatten(), None),
            None => (None, None),
        };
        self.continued = continued.filter(|_| is_continued);

        let mut earlier_crash = None;
        if let Some(watch) = replay_watch {
            watch.end();
            earlier_crash = watch.earlier;
        }
        self.watch = self.notes.as_ref().map(|notes| notes.watch_playing(lesson, earlier_crash));
    }

    fn replace(&mut self, text: &str) -> Result<(), String> {
        let is_work = self.work.on_replace(text);
        if let Some(copy) = self.untouched_copy.as_mut().filter(|_| !is_work) {
            text.clone_into(copy);
            return Ok(());
        }

        if is_work && self.is_overtaken() {
            self.leave_file();
        }
        self.save(text)
    }

    fn append(&mut self, lines: &str) -> Result<(), String> {
        let is_work = self.work.on_append(lines);
        if let Some(mut copy) = self.untouched_copy.take() {
            copy += lines;
            if is_work {
                return self.save(&copy);
            }
            self.untouched_copy = Some(copy);
            return Ok(());
        }

        if is_work && let Some(path) = self.path.as_ref().filter(|_| self.is_overtaken()) {
            let saved = attempt_file::read(path).map_err(|error| format!("{error:#}"))?;
            self.leave_file();
            return self.save(&(saved + lines));
        }

        let (path, held) =
            self.path.as_ref().zip(self.file.as_mut()).expect("`replace` comes first");
        held.file
            .write_all(lines.as_bytes())
            .map_err(|error| format!("{}: {error}", path.display()))?;
        self.note_saved();
        Ok(())
    }

    fn end(&mut self) {
        if let Some(watch) = self.watch.take() {
            watch.end();
        }
        self.continued = None;
        self.path = None;
        self.file = None;
        self.untouched_copy = None;
        self.work = WorkWatch::default();
    }

    fn begin_replay(&mut self, lesson: &str, text: &str) -> Ending {
        self.cancel_replay();

        let replayed = match self.hold_latest(lesson) {
            Ok(Some(held)) if attempt_file::read(&held.path).is_ok_and(|now| now == text) => {
                let (ending, watch) =
                    self.notes.as_ref().map(|notes| notes.watch_replay(lesson, &held.path)).unzip();
                let ending = ending.unwrap_or(Ending::Closed);
                let continued = (!matches!(ending, Ending::Crashed(_))).then_some(held);
                Replayed { ending, continued, watch }
            }
            // Another app holds the file, or has written to it since it was read.
            Ok(_) => Replayed { ending: Ending::StillOpen, continued: None, watch: None },
            // It cannot be written, so it is not ours to remove.
            Err(_) => Replayed { ending: Ending::Closed, continued: None, watch: None },
        };
        self.replayed.insert(replayed).ending
    }

    fn cancel_replay(&mut self) {
        if let Some(watch) = self.replayed.take().and_then(|replayed| replayed.watch) {
            watch.end();
        }
        if let Some(watch) = &self.watch {
            watch.take_blame();
        }
    }

    fn witness(&self) -> Option<Arc<dyn Witness>> {
        let watch =
            self.replayed.as_ref().map_or(&self.watch, |replayed| &replayed.watch).clone()?;
        Some(watch)
    }
}
