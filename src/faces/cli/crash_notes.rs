//! The folder `crashes`: how the app ended that played an attempt, unless it closed it.
//!
//! `LESSON-NUMBER.json` is the note about the attempt of that name. It is written beforehand and
//! removed when all went well, since a stack overflow or a lack of memory leaves no time to write.
//! `LESSON-NUMBER.jsonl` is the attempt up to a panic.

use std::cell::RefCell;
use std::fs::{self, File};
use std::io::{self, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use anyhow::Context;
use serde::{Deserialize, Serialize};

use podlab_engine::SimDuration;
use podlab_session::attempt::{Crash, Ending, Position, TakenInput, Witness, text_up_to_crash};

use super::{attempt_file, files};

/// Every note is padded to this length, so that one write replaces the one before.
const NOTE_BYTES: usize = 160;
/// Crashes that are closer together in simulated time are taken for the same.
const SAME_CRASH: SimDuration = SimDuration::from_secs(1);

thread_local! {
    /// The attempt that a panic of this thread is blamed on.
    static WATCHED: RefCell<Weak<CrashWatch>> = const { RefCell::new(Weak::new()) };
}

#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
enum Note {
    /// It is open. If no app has it, that app was cut off, which may well have been the user's
    /// doing.
    Open,
    /// It is being replayed after an app was cut off, and has come so far. If this is cut off too,
    /// the attempt is to blame.
    Replayed(Position),
    Crashed(Crash),
}

pub(crate) struct CrashNotes {
    folder: PathBuf,
}

impl CrashNotes {
    pub(crate) fn in_data_folder(data: &Path) -> Self {
        Self { folder: data.join("crashes") }
    }

    fn note_path(&self, attempt: &Path) -> PathBuf {
        self.folder.join(attempt.file_name().unwrap_or_default()).with_extension("json")
    }

    /// A note that a power cut has damaged counts as none.
    fn read(&self, attempt: &Path) -> Option<Note> {
        serde_json::from_str(&fs::read_to_string(self.note_path(attempt)).ok()?).ok()
    }

    pub(crate) fn crash(&self, attempt: &Path) -> Option<Crash> {
        match self.read(attempt)? {
            Note::Open => None,
            Note::Replayed(position) => Some(Crash { position, repeats: 0 }),
            Note::Crashed(crash) => Some(crash),
        }
    }

    /// The file whose replay leads to the crash of an attempt, if that has crashed.
    pub(crate) fn reproduction(&self, attempt: &Path) -> Option<PathBuf> {
        self.crash(attempt)?;
        let up_to_panic = self.note_path(attempt).with_extension("jsonl");
        Some(if up_to_panic.is_file() { up_to_panic } else { attempt.to_owned() })
    }

    /// For an attempt that is about to be played. `earlier` is the crash before which it goes on.
    pub(crate) fn watch_playing(&self, lesson: &str, earlier: Option<Crash>) -> Arc<CrashWatch> {
        let notes = Self { folder: self.folder.clone() };
        let watch = Arc::new(CrashWatch {
            notes,
            lesson: lesson.to_owned(),
            earlier,
            state: Mutex::default(),
        });
        watch.take_blame();
        watch
    }

    /// For an attempt that no other app has, and that is about to be replayed.
    pub(crate) fn watch_replay(&self, lesson: &str, attempt: &Path) -> (Ending, Arc<CrashWatch>) {
        let crash = self.crash(attempt);
        let was_cut_off = matches!(self.read(attempt), Some(Note::Open));
        let watch = self.watch_playing(lesson, crash);

        let mut state = watch.state();
        state.attempt = Some(attempt.to_owned());
        state.is_replay = true;
        let ending = match crash {
            // The note stays, whatever becomes of this replay.
            Some(crash) => Ending::Crashed(crash),
            None => {
                let note =
                    if was_cut_off { Note::Replayed(Position::default()) } else { Note::Open };
                state.note = self.write(attempt, note).ok();
                state.notes_positions = was_cut_off;
                if was_cut_off { Ending::CutOff } else { Ending::Closed }
            }
        };
        drop(state);
        (ending, watch)
    }

    fn write(&self, attempt: &Path, note: Note) -> io::Result<File> {
        fs::create_dir_all(&self.folder)?;
        // Not truncated: the space of an earlier note is there even if the disk is full.
        let mut file = File::options()
            .write(true)
            .create(true)
            .truncate(false)
            .open(self.note_path(attempt))?;
        overwrite(&mut file, note)?;
        Ok(file)
    }
}

fn is_same_instant(one: SimDuration, other: SimDuration) -> bool {
    one.as_micros().abs_diff(other.as_micros()) <= SAME_CRASH.as_micros()
}

fn overwrite(file: &mut File, note: Note) -> io::Result<()> {
    file.rewind()?;
    file.write_all(format!("{:NOTE_BYTES$}\n", serde_json::to_string(&note)?).as_bytes())
}

/// Follows the session of one attempt. A note that cannot be written costs only the help after a
/// crash, so nobody is told.
pub(crate) struct CrashWatch {
    notes: CrashNotes,
    lesson: String,
    pub(crate) earlier: Option<Crash>,
    state: Mutex<WatchState>,
}

#[derive(Default)]
struct WatchState {
    /// `None` until it is written for the first time.
    attempt: Option<PathBuf>,
    /// The note, if it is this watch's to remove.
    note: Option<File>,
    /// Whether the note follows the replay, so that it tells where a second death came.
    notes_positions: bool,
    is_replay: bool,
    position: Position,
    /// When the learner's last input was taken. A replay does not set it.
    last_input_at: Option<SimDuration>,
    /// The inputs that are not in the attempt's file yet.
    unsaved: Vec<TakenInput>,
}

pub(crate) struct NotedCrash {
    pub lesson: String,
    /// What to hand to `podlab report`.
    pub report: PathBuf,
}

impl CrashWatch {
    fn state(&self) -> MutexGuard<'_, WatchState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Makes this the attempt that a panic is blamed on.
    pub(crate) fn take_blame(self: &Arc<Self>) {
        WATCHED.set(Arc::downgrade(self));
    }

    /// All inputs so far are in this file.
    pub(crate) fn saved_as(&self, attempt: &Path) {
        let mut state = self.state();
        state.unsaved.clear();
        if state.attempt.as_deref() != Some(attempt) {
            // The attempt has got another number, and its note moves with it.
            if let Some(before) = state.attempt.replace(attempt.to_owned()) {
                state.note = None;
                drop(fs::remove_file(self.notes.note_path(&before)));
            }
            state.note = self.notes.write(attempt, Note::Open).ok();
            // Left by an attempt of the same name that the user has deleted.
            drop(fs::remove_file(self.notes.note_path(attempt).with_extension("jsonl")));
        }
    }

    /// Removes the note, since the attempt has ended without a crash.
    pub(crate) fn end(&self) {
        let state = std::mem::take(&mut *self.state());
        if let (Some(attempt), Some(note)) = (state.attempt, state.note) {
            drop(note);
            drop(fs::remove_file(self.notes.note_path(&attempt)));
        }
    }

    fn note_panic(&self, attempt: &Path, state: WatchState) -> anyhow::Result<NotedCrash> {
        let position = state.position;

        // If the learner types the same command again before time has moved, the second crash does
        // not show that an earlier input is to blame.
        let follows_input = state.last_input_at.is_some_and(|at| is_same_instant(at, position.at));
        let repeated = self
            .earlier
            .filter(|earlier| is_same_instant(earlier.position.at, position.at) && !follows_input);
        let repeats = repeated.map_or(0, |earlier| earlier.repeats.saturating_add(1));

        let note = self.notes.note_path(attempt);
        let crash = Note::Crashed(Crash { position, repeats });
        self.notes.write(attempt, crash).with_context(|| note.display().to_string())?;

        let up_to_panic = note.with_extension("jsonl");
        let written = attempt_file::read(attempt).and_then(|saved| {
            Ok(files::write_atomically(
                &up_to_panic,
                text_up_to_crash(&saved, state.unsaved, position.at).as_bytes(),
            )?)
        });
        // The attempt itself lacks at most its last input and moments.
        let report = if written.is_ok() { up_to_panic } else { attempt.to_owned() };
        Ok(NotedCrash { lesson: self.lesson.clone(), report })
    }
}

impl Witness for CrashWatch {
    fn heads_for(&self, position: Position) {
        let mut state = self.state();
        let before = std::mem::replace(&mut state.position, position);

        // The note is written once per simulated second at most, apart from inputs.
        let has_moved =
            before.inputs != position.inputs || before.at.as_secs() != position.at.as_secs();
        if state.notes_positions
            && has_moved
            && let Some(note) = &mut state.note
        {
            drop(overwrite(note, Note::Replayed(position)));
        }
    }

    fn takes(&self, input: TakenInput) {
        let mut state = self.state();
        if !state.is_replay && state.attempt.is_some() {
            state.last_input_at = Some(state.position.at);
            state.unsaved.push(input);
        }
    }
}

/// For the panic hook. `None` if this thread has no attempt on disk.
pub(crate) fn note_panic() -> Option<anyhow::Result<NotedCrash>> {
    // The panic may have come while either was borrowed or locked, so nothing here may wait.
    let watch = WATCHED.try_with(|watched| watched.try_borrow().ok()?.upgrade()).ok()??;
    // With the state gone, `end` leaves the note alone if the panic unwinds.
    let mut state = std::mem::take(&mut *watch.state.try_lock().ok()?);
    let attempt = state.attempt.take()?;
    Some(watch.note_panic(&attempt, state))
}
