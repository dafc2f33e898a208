//! The folder on the learner's computer to which files are saved, and that may be followed.

use podlab_scenario::own_files::{Files, Mirror, Update};
use podlab_session::{Branch, Session};

use super::Notifier;
use crate::locale::Locale;
use crate::outgoing::{HomeFile, OutgoingFile, SaveFolder};
use crate::symbols::Meaning;

/// The folder of `--files`. Paths begin in it, and errors are messages for the user.
pub trait OwnFolder {
    /// What to call it in messages.
    fn name(&self) -> &str;

    /// What is in it now.
    fn files(&mut self) -> Result<&Files, String>;

    /// A sentence about each thing that the last reading has had to leave out.
    fn omissions(&self, locale: &Locale) -> Vec<String>;

    /// Also a file that [`Self::files`] leaves out. `None` if there is none.
    fn read(&self, path: &str) -> Result<Option<Vec<u8>>, String>;

    fn write(&mut self, file: &OutgoingFile) -> Result<(), String>;

    /// The folder of a file that is saved at this path. `None` if it cannot be read.
    fn folder_of(&self, path: &str) -> Option<SaveFolder>;
}

/// The folder in which podlab was started. Nothing in it is replaced.
pub trait StartFolder {
    fn name(&self) -> String;

    fn has(&self, file: &str) -> bool;

    /// Fails if the file exists.
    fn create(&self, file: &OutgoingFile) -> Result<(), String>;

    /// `None` if it cannot be read.
    fn open(&self) -> Option<SaveFolder>;
}

/// The user's manifests on their own disk.
pub trait ManifestFiles {
    /// Replaces a file only if it still has the text `old`, and returns whether it had.
    fn replace(&self, path: &str, old: &[u8], new: &[u8]) -> Result<bool, String>;

    /// Whether the lab starts again by itself when one of them is saved.
    fn are_watched(&self) -> bool;
}

/// Where `save` puts files.
#[derive(Default)]
pub(crate) enum Destination {
    #[default]
    Nowhere,
    Start(Box<dyn StartFolder>),
    Folder(Followed),
    /// With the files that the page has yet to offer.
    Browser(Vec<OutgoingFile>),
}

pub(crate) struct Followed {
    pub(crate) folder: Box<dyn OwnFolder>,
    pub(crate) mirror: Mirror,
    /// The history that `mirror` belongs to.
    pub(crate) branch: Option<Branch>,
    pub(crate) micros_since_look: u64,
    /// The warning that is in force, which is shown only once.
    pub(crate) warning: Option<String>,
    /// What the learner has been told is left out, and the message that said so.
    pub(crate) omission: Option<String>,
    pub(crate) message: String,
}

impl Destination {
    pub(crate) fn is_folder(&self) -> bool {
        matches!(self, Self::Folder(_))
    }

    pub(crate) fn has(&self, file: &str) -> bool {
        match self {
            Self::Nowhere | Self::Browser(_) => false,
            Self::Start(folder) => folder.has(file),
            Self::Folder(it) => it.folder.read(file) != Ok(None),
        }
    }

    pub(crate) fn name(&self, locale: &Locale) -> Option<String> {
        match self {
            Self::Nowhere => None,
            Self::Start(folder) => Some(folder.name()),
            Self::Folder(followed) => Some(followed.folder.name().to_owned()),
            Self::Browser(_) => Some(locale.text("save-downloads")),
        }
    }

    pub(crate) fn folder_of(&self, path: &str) -> Option<SaveFolder> {
        match self {
            Self::Nowhere | Self::Browser(_) => None,
            Self::Start(folder) => folder.open(),
            Self::Folder(followed) => followed.folder.folder_of(path),
        }
    }

    pub(crate) fn home_file<'f>(
        &self,
        source: &'f str,
        path: &'f str,
        content: &'f [u8],
    ) -> Result<HomeFile<'f>, String> {
        let original = match self {
            Self::Folder(followed) if !source.ends_with('/') => followed.folder.read(source)?,
            _ => None,
        };
        let (original, folder) = (original.unwrap_or_default(), self.folder_of(path));
        Ok(HomeFile { source, path, content, original, folder })
    }

    pub(crate) fn write(&mut self, file: &OutgoingFile) -> Result<(), String> {
        match self {
            Self::Nowhere => {}
            Self::Start(folder) => folder.create(file)?,
            Self::Folder(followed) => followed.folder.write(file)?,
            Self::Browser(saved) => saved.push(file.clone()),
        }
        Ok(())
    }

    pub(crate) fn free_path(&self, path: &str) -> Option<String> {
        let path = if self.is_folder() { path.to_owned() } else { path.replace('/', "-") };
        let numbered = (1..10_000).map(|number| format!("{path}.{number}"));
        std::iter::once(path.clone()).chain(numbered).find(|path| !self.has(path))
    }

    pub(crate) fn contains(&self, path: &str, content: &[u8]) -> bool {
        let Self::Folder(followed) = self else { return false };
        followed.mirror.knows(path, content)
            || followed.folder.read(path).is_ok_and(|now| now.as_deref() == Some(content))
    }
}

impl Followed {
    pub(crate) fn tell(
        &mut self,
        notice: Option<String>,
        notifier: &mut Notifier,
        locale: &Locale,
    ) -> bool {
        let omission = self.folder.omissions(locale).into_iter().next();
        if notice.is_none() && omission == self.omission {
            return false;
        }

        notifier.withdraw(&self.message);
        if notifier.shown().is_some_and(|it| matches!(it.meaning, Meaning::Warning | Meaning::Bad))
        {
            return false;
        }

        self.message = Vec::from_iter(notice.into_iter().chain(omission.clone())).join(" ");
        self.omission = omission;
        if !self.message.is_empty() {
            let meaning = if self.omission.is_some() { Meaning::Warning } else { Meaning::Good };
            notifier.show(self.message.clone(), meaning);
        }
        true
    }

    pub(crate) fn apply_changes(&mut self, session: &mut Session) -> Result<Update, String> {
        self.micros_since_look = 0;
        let branch = Branch::of(session);
        if self.branch.as_ref() != Some(&branch) {
            let inputs = session.learner_inputs().map(|entry| &entry.input);
            self.mirror = Mirror::after(inputs, session.cluster());
            self.branch = Some(branch);
        }

        let mut update =
            self.mirror.update(self.folder.files()?, session.scenario(), session.cluster());
        for input in update.inputs.drain(..) {
            session.submit(input);
        }
        Ok(update)
    }

    pub(crate) fn changed_meanwhile(&self, files: &Files) -> Result<Vec<String>, String> {
        let mut changed = Vec::new();
        for (path, content) in files.iter().filter(|(path, _)| !path.ends_with('/')) {
            if self
                .folder
                .read(path)?
                .is_some_and(|now| now != **content && !self.mirror.knows(path, &now))
            {
                changed.push(path.clone());
            }
        }
        Ok(changed)
    }
}
