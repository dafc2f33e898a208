//! What the app knows of the learner's computer: its folder, downloads, and the call that waits for either.

use podlab_engine::SortedSet;
use podlab_scenario::own_files::Files;
use podlab_session::workstation::WordCall;
use podlab_session::{Branch, Input};

use super::folder::Destination;
use crate::screen::consent::Question;

#[derive(Default)]
pub struct Computer {
    pub(crate) destination: Destination,
    /// `None` in a browser, and unless the user has opened their own manifests.
    pub(crate) manifests: Option<Box<dyn super::folder::ManifestFiles>>,
    /// The files of the home folder as they were last saved.
    pub(crate) saved: Files,
    pub(crate) downloader: Option<Box<dyn Downloader>>,
    /// Those from which the learner has allowed downloads in this session.
    pub(crate) allowed_sites: SortedSet<String>,
    pub(crate) pending: Option<Pending>,
}

/// A call that waits for the learner or for the network.
pub(crate) struct Pending {
    pub(crate) branch: Branch,
    pub(crate) call: u64,
    pub(crate) wait: Wait,
}

pub(crate) enum Wait {
    /// With the index of the option, once one is chosen.
    Answer(Question, Option<usize>),
    Download,
}

/// What a call has waited for, when it is looked at again.
#[derive(Clone, Copy)]
pub(crate) enum Stage {
    New,
    /// With the index of the option; `None` if the question was closed.
    Answered(Option<usize>),
    Downloading,
}

pub(crate) enum Outcome {
    /// The last input is the reply.
    Done(Vec<Input>),
    Ask(Question),
    Downloading,
}

impl Computer {
    pub(crate) fn holds_time(&self) -> bool {
        self.pending.is_some()
    }

    pub(crate) fn needs_ticks(&self) -> bool {
        self.holds_time() || self.destination.is_folder()
    }

    pub fn pending_call(&self) -> Option<u64> {
        self.pending.as_ref().map(|pending| pending.call)
    }

    pub fn question(&self) -> Option<&Question> {
        match &self.pending.as_ref()?.wait {
            Wait::Answer(question, _) => Some(question),
            Wait::Download => None,
        }
    }

    pub(crate) fn choose(&mut self, option: usize) {
        if let Some(Pending { wait: Wait::Answer(_, chosen), .. }) = &mut self.pending {
            *chosen = Some(option);
        }
    }

    pub(crate) fn note_saved(&mut self, path: &str, content: &[u8]) {
        self.saved.insert(path.to_owned(), content.to_vec().into());
    }

    pub(crate) fn has_saved(&self, path: &str, content: &[u8]) -> bool {
        self.saved.get(path).is_some_and(|saved| **saved == content)
            || self.destination.contains(path, content)
    }

    pub(crate) fn begin_session(&mut self) {
        self.allowed_sites.clear();
    }
}

impl Outcome {
    pub(crate) fn refused(call: &WordCall, text: &str) -> Self {
        Self::Done(vec![call.reply(1, format!("{text}\n"))])
    }
}

/// The network of the learner's computer, and what it has kept.
pub trait Downloader {
    /// The file of an earlier download.
    fn kept(&self, url: &str) -> Option<Vec<u8>>;

    /// Whether the learner has allowed this site in an earlier run.
    fn remembers(&self, site: &str) -> bool;

    /// # Errors
    /// A message for the user.
    fn remember(&mut self, site: &str) -> Result<(), String>;

    /// A download that is still under way is dropped.
    fn start(&mut self, url: &str);

    /// `None` while the download is under way.
    fn take_result(&mut self) -> Option<Result<Vec<u8>, DownloadError>>;
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DownloadError {
    NotFound,
    /// The browser gives no reason. Most sites do not let other pages read their files.
    Blocked,
    Other(String),
}
