//! Brings the learner's own files to the workstation, and takes them back with `save`.

use podlab_scenario::own_files::{self, Files, Mirror, SaveError, Update};
use podlab_session::workstation::{HOME, WordCall};
use podlab_session::{Input, Session};

use crate::locale::Locale;
use crate::model::App;
use crate::model::computer::{Outcome, Stage};
use crate::model::folder::{Destination, Followed, OwnFolder, StartFolder};
use crate::outgoing::{Consent, FileCheck, OutgoingFile};
use crate::screen::consent::Question;
use crate::state::notification::Notification;
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;

/// The folder is looked at this often, in wall time, and before each command.
const LOOK_INTERVAL_MICROS: u64 = 500_000;
/// A message names no more files.
const NAMES_MAX: usize = 3;
/// The option of the question that lets `save` go on. The first one, which enter takes, does not.
const YES: usize = 1;

/// Adds to the message about saved files that they have placeholders, if they do. That comes first,
/// because the message may end with a command.
pub(crate) fn with_caution(message: String, written: &[OutgoingFile], locale: &Locale) -> String {
    if written.iter().any(OutgoingFile::has_placeholders) {
        format!("{} {message}", locale.text("save-withheld"))
    } else {
        message
    }
}

/// Saves files from the home folder without replacing any. Returns what to tell the user.
pub(crate) fn save_as_new(app: &mut App, files: &Files) -> Result<String, String> {
    let App { computer, active: Some(active), origin: Some(origin), locale, .. } = app else {
        return Err(app.locale.text("files-no-session"));
    };
    let folder = computer.destination.name(locale).ok_or_else(|| locale.text("save-nowhere"))?;
    let check = FileCheck::new(origin, &active.session);

    let mut written = Vec::new();
    for (path, content) in files {
        // This applies the checks of `save`, such as for names that the computer treats specially.
        own_files::to_save(active.session.cluster(), &[format!("{HOME}/{path}")])
            .map_err(|error| error_text(&error, locale))?;
        let free = computer.destination.free_path(path).ok_or_else(|| {
            locale.sentence("save-only-new", &[("path", path), ("folder", &folder)])
        })?;
        let file = computer.destination.home_file(path, &free, content)?;
        let file = check
            .home_file(&file, Consent::NotGiven)
            .ok_or_else(|| locale.sentence("save-private-unasked", &[("path", path)]))?;
        computer.destination.write(&file)?;
        computer.note_saved(path, content);
        written.push(file);
    }

    let names = Vec::from_iter(written.iter().map(|file| file.path().to_owned()));
    Ok(with_caution(about(locale, "save-done", &names, &folder), &written, locale))
}

/// From now on files are saved in this folder, unless the app follows another.
pub fn save_in(app: &mut App, folder: Box<dyn StartFolder>) {
    if !app.computer.destination.is_folder() {
        app.computer.destination = Destination::Start(folder);
    }
}

/// From now on the home folder of every session follows this folder.
pub fn follow_folder(app: &mut App, folder: Box<dyn OwnFolder>) {
    let mirror = Mirror::default();
    let followed = Followed {
        folder,
        mirror,
        branch: None,
        micros_since_look: 0,
        warning: None,
        omission: None,
        message: String::new(),
    };
    app.computer.destination = Destination::Folder(followed);
    look_now(app);
}

/// From now on `save` leaves its files for [`take_saved`].
pub fn save_by_download(app: &mut App) {
    app.computer.destination = Destination::Browser(Vec::new());
}

pub fn take_saved(app: &mut App) -> Files {
    match &mut app.computer.destination {
        Destination::Browser(saved) => saved
            .drain(..)
            .map(|file| (file.path().to_owned(), file.content().to_vec().into()))
            .collect(),
        _ => Files::new(),
    }
}

/// Puts files that were dropped on a page into the home folder.
///
/// # Errors
/// A message for the user, if no session of theirs is open.
pub fn add_files(app: &mut App, files: &Files) -> Result<(), String> {
    let App { active, attempts, locale, notifier, .. } = app;
    let active = active.as_mut().filter(|_| !attempts.is_viewing);
    let session = &mut active.ok_or_else(|| locale.text("files-no-session"))?.session;

    for (path, content) in files {
        session.submit(Input::WriteFile { name: format!("./{path}"), bytes: content.to_vec() });
    }
    let names = Vec::from_iter(files.keys().filter(|path| !path.ends_with('/')).cloned());
    notifier
        .offer(Notification::transient(about(locale, "files-added", &names, ""), Meaning::Good));

    app.is_dirty = true;

    Ok(())
}

pub(crate) fn tick(app: &mut App, wall_micros: u64) {
    let Destination::Folder(followed) = &mut app.computer.destination else { return };
    followed.micros_since_look = followed.micros_since_look.saturating_add(wall_micros);
    if followed.micros_since_look >= LOOK_INTERVAL_MICROS {
        look_now(app);
    }
}

/// Gives the session what has changed in the folder.
pub fn look_now(app: &mut App) {
    let App { computer, active, attempts, locale, notifier, is_dirty, .. } = app;
    let (Destination::Folder(followed), Some(active)) = (&mut computer.destination, active) else {
        return;
    };
    // An input would end a look at the past.
    if attempts.is_viewing || active.session.is_in_the_past() {
        return;
    }

    let is_first = followed.branch.is_none();
    let folder = followed.folder.name().to_owned();
    let (notice, warning) = match followed.apply_changes(&mut active.session) {
        Ok(Update { written, removed, conflicts, too_large, .. }) => {
            let text = |id, names: &[String]| {
                (!names.is_empty()).then(|| about(locale, id, names, &folder))
            };
            let copied = text(if is_first { "files-followed" } else { "files-changed" }, &written);
            let conflict = text("files-conflict", &conflicts[..conflicts.len().min(1)]);
            (
                copied.or(text("files-removed", &removed)),
                conflict.or(text("files-too-large", &too_large)),
            )
        }
        Err(error) => (None, Some(error)),
    };

    if warning != followed.warning {
        if let Some(outdated) = &followed.warning {
            notifier.withdraw(outdated);
        }
        // A warning that finds no room is offered again at the next look.
        followed.warning = warning
            .filter(|text| notifier.offer(Notification::transient(text.clone(), Meaning::Warning)));
        *is_dirty = true;
    }
    *is_dirty |= followed.tell(notice, notifier, locale);
}

pub(crate) fn save(app: &mut App, call: &WordCall, paths: &[String], stage: Stage) -> Outcome {
    try_save(app, call, paths, stage)
        .unwrap_or_else(|text| Outcome::refused(call, &format!("save: {text}")))
}

fn try_save(
    app: &mut App,
    call: &WordCall,
    paths: &[String],
    stage: Stage,
) -> Result<Outcome, String> {
    let App { computer, active, attempts, locale, origin, .. } = app;
    let active = active.as_ref().expect("it has the call");

    let line = active.terminal().and_then(|terminal| terminal.running()).map_or("", |it| &it.line);
    let is_in_line =
        line.split([';', '&', '|', '\n']).any(|it| it.trim_start().starts_with("save "));
    if call.script.is_some() || !is_in_line || attempts.is_viewing {
        return Err(locale.text("save-not-typed"));
    }

    let files = own_files::to_save(active.session.cluster(), paths)
        .map_err(|it| error_text(&it, locale))?;
    let names = Vec::from_iter(files.keys().filter(|path| !path.ends_with('/')).cloned());
    let (folder, changed) = match &computer.destination {
        Destination::Nowhere => return Err(locale.text("save-nowhere")),
        Destination::Start(it)
            if let Some(path) = files.keys().find(|path| path.contains('/') || it.has(path)) =>
        {
            return Err(locale.sentence("save-only-new", &[("path", path), ("folder", &it.name())]));
        }
        Destination::Start(it) => (it.name(), Vec::new()),
        Destination::Browser(_) if names.len() != files.len() => {
            return Err(locale.text("save-no-folders"));
        }
        Destination::Browser(_) => (locale.text("save-downloads"), Vec::new()),
        Destination::Folder(it) => (it.folder.name().to_owned(), it.changed_meanwhile(&files)?),
    };

    let consent = match stage {
        Stage::New => Consent::NotGiven,
        Stage::Answered(Some(YES)) => Consent::Given,
        Stage::Answered(_) | Stage::Downloading => return Err(locale.text("save-cancelled")),
    };
    let check = FileCheck::new(origin.as_ref().expect("a session is open"), &active.session);
    let (mut written, mut private) = (Vec::new(), Vec::new());
    for (path, content) in &files {
        match check.home_file(&computer.destination.home_file(path, path, content)?, consent) {
            Some(file) => written.push(file),
            None => private.push(path.clone()),
        }
    }

    // One answer covers all that there is to ask.
    let mut questions = Vec::new();
    for (id, names) in [("save-changed", &changed), ("save-private", &private)] {
        questions.extend((!names.is_empty()).then(|| about(locale, id, names, &folder)));
    }
    if questions.is_empty() && !has_typed_save(&active.session) {
        questions.push(about(locale, "save-question", &names, &folder));
    }
    if consent == Consent::NotGiven && !questions.is_empty() {
        let yes = if changed.is_empty() { "save-yes" } else { "save-replace" };
        let options = vec![locale.text("save-no"), locale.text(yes)];
        let question = Question::new(locale.text("save-title"), questions.join(" "), options);
        return Ok(Outcome::Ask(question));
    }

    for (file, (path, content)) in written.iter().zip(&files) {
        computer.destination.write(file)?;
        computer.note_saved(path, content);
    }

    let text = with_caution(about(locale, "save-done", &names, &folder), &written, locale);
    // The mirror has to see that both sides agree before either changes again.
    look_now(app);
    Ok(Outcome::Done(vec![call.reply(0, format!("{text}\n"))]))
}

/// Whether the word is among the learner's keys for the last line. The shell says which line runs,
/// but a scenario can make it say anything. A line from the history is not typed either.
fn has_typed_save(session: &Session) -> bool {
    let mut typed = Vec::new();
    for entry in session.learner_inputs() {
        if let Input::Keys { bytes, .. } = &entry.input {
            if typed.ends_with(b"\r") {
                typed.clear();
            }
            typed.extend_from_slice(bytes);
        }
    }
    typed.windows(5).any(|keys| keys == b"save ")
}

fn error_text(error: &SaveError, locale: &Locale) -> String {
    let (id, path) = match error {
        SaveError::Missing(path) => ("save-missing", path.as_str()),
        SaveError::OutsideHome(path) => ("save-outside", path.as_str()),
        SaveError::NotAFile(path) => ("save-not-a-file", path.as_str()),
        SaveError::ForbiddenName(path) => ("save-forbidden", path.as_str()),
        SaveError::TooLarge => ("save-too-large", ""),
    };
    locale.sentence(id, &[("path", path)])
}

/// A text about some files, which are counted if they are many.
pub(crate) fn about(locale: &Locale, id: &str, names: &[String], folder: &str) -> String {
    let files = match names.len() {
        1..=NAMES_MAX => names.join(", "),
        count => locale.with("files-count", &[("count", count.into())]),
    };
    locale.sentence(id, &[("files", &files), ("folder", folder)])
}
