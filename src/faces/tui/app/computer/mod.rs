//! What crosses the border between the simulation and the learner's computer: their own `files`,
//! and `downloads`. The caller of the app does the real reading, writing and downloading.
//!
//! What comes in is an input of the session, so a replay needs neither. A program that has asked
//! for something waits in a call of a word, and simulated time stands still until that has its reply.

mod downloads;
mod files;

use podlab_app::screen_name::ScreenName;
use podlab_engine::SortedSet;
use podlab_scenario::own_files::Files;
use podlab_scenario::words::wanted_url;
use podlab_session::workstation::WordCall;
use podlab_session::{Branch, Input};

use super::App;
use super::ui::Ui;
use crate::screen::consent::{Consent, Question};

pub use downloads::{DownloadError, Downloader, download_with};
pub use files::{
    OwnFolder, StartFolder, add_files, follow_folder, save_by_download, save_in, take_saved,
};
pub(crate) use files::{about, look_now, save_as_new, tick, with_caution};

#[derive(Default)]
pub(crate) struct Computer {
    pub(super) destination: files::Destination,
    /// The files of the home folder as they were last saved.
    saved: Files,
    downloader: Option<Box<dyn Downloader>>,
    /// Those from which the learner has allowed downloads in this session.
    allowed_sites: SortedSet<String>,
    pending: Option<Pending>,
}

/// A call that waits for the learner or for the network.
struct Pending {
    branch: Branch,
    call: u64,
    wait: Wait,
}

enum Wait {
    /// With the index of the option, once one is chosen.
    Answer(Question, Option<usize>),
    Download,
}

/// What a call has waited for, when it is looked at again.
#[derive(Clone, Copy)]
enum Stage {
    New,
    /// With the index of the option; `None` if the question was closed.
    Answered(Option<usize>),
    Downloading,
}

enum Outcome {
    /// The last input is the reply.
    Done(Vec<Input>),
    Ask(Question),
    Downloading,
}

impl Computer {
    pub(super) fn holds_time(&self) -> bool {
        self.pending.is_some()
    }

    pub(super) fn needs_ticks(&self) -> bool {
        self.holds_time() || self.destination.is_folder()
    }

    pub(crate) fn pending_call(&self) -> Option<u64> {
        self.pending.as_ref().map(|pending| pending.call)
    }

    pub(crate) fn question(&self) -> Option<&Question> {
        match &self.pending.as_ref()?.wait {
            Wait::Answer(question, _) => Some(question),
            Wait::Download => None,
        }
    }

    /// Answers the open question. Its call goes on when the app settles.
    pub(super) fn choose(&mut self, option: usize) {
        if let Some(Pending { wait: Wait::Answer(_, chosen), .. }) = &mut self.pending {
            *chosen = Some(option);
        }
    }

    pub(super) fn note_saved(&mut self, path: &str, content: &[u8]) {
        self.saved.insert(path.to_owned(), content.to_vec().into());
    }

    /// Whether this file of the home folder is on the computer too.
    pub(super) fn has_saved(&self, path: &str, content: &[u8]) -> bool {
        self.saved.get(path).is_some_and(|saved| **saved == content)
            || self.destination.contains(path, content)
    }

    pub(super) fn begin_session(&mut self) {
        self.allowed_sites.clear();
    }
}

impl Outcome {
    fn refused(call: &WordCall, text: &str) -> Self {
        Self::Done(vec![call.reply(1, format!("{text}\n"))])
    }
}

#[must_use]
pub fn is_downloading(app: &App) -> bool {
    matches!(app.ui.computer.pending, Some(Pending { wait: Wait::Download, .. }))
}

/// Stops waiting for a call that has ended, or that a rewind has undone.
pub(crate) fn forget_other_calls(app: &mut App, next: Option<&WordCall>) {
    let branch = app.session().map(Branch::of);
    let is_next = |it: &Pending| {
        Some(&it.branch) == branch.as_ref() && next.is_some_and(|call| call.number == it.call)
    };
    app.ui.computer.pending.take_if(|pending| !is_next(pending));
}

/// The inputs that end a call of `save` or for a download; `None` while it has to wait.
pub(crate) fn answer(app: &mut App, call: &WordCall) -> Option<Vec<Input>> {
    let ui = &mut app.ui;
    let stage = match ui.computer.pending.as_ref().map(|pending| &pending.wait) {
        None => Stage::New,
        Some(Wait::Answer(..)) if ui.stack.contains(ScreenName::Consent) => return None,
        Some(Wait::Answer(_, option)) => Stage::Answered(*option),
        Some(Wait::Download) => Stage::Downloading,
    };

    let outcome = match wanted_url(call) {
        Some(url) => downloads::answer(ui, call, url, stage),
        None => files::save(ui, call, &call.arguments, stage),
    };

    let wait = match outcome {
        Outcome::Done(inputs) => {
            ui.computer.pending = None;
            ui.is_dirty = true;
            return Some(inputs);
        }
        Outcome::Ask(question) => ask(ui, question),
        Outcome::Downloading => Wait::Download,
    };
    let branch = Branch::of(ui.session().expect("it has the call"));
    ui.computer.pending = Some(Pending { branch, call: call.number, wait });
    None
}

fn ask(ui: &mut Ui, question: Question) -> Wait {
    ui.stack.push(Box::new(Consent::new(&question)));
    ui.is_dirty = true;
    Wait::Answer(question, None)
}

/// For the plain mode: the number of an option answers the question, and any other line closes it.
/// Returns whether the line was an answer.
pub(crate) fn answer_with_line(app: &mut App, line: &str) -> bool {
    let Some(question) = app.ui.computer.question() else { return false };
    let number = line.trim().parse::<usize>().ok();
    let option = number.and_then(|it| it.checked_sub(1)).filter(|it| *it < question.options.len());

    if let Some(option) = option {
        app.ui.computer.choose(option);
    }
    app.ui.stack.remove(ScreenName::Consent);
    app.settle();
    option.is_some()
}
