//! What crosses the border between the simulation and the learner's computer: their own `files`,
//! and `downloads`. The caller of the app does the real reading, writing and downloading.
//!
//! What comes in is an input of the session, so a replay needs neither. A program that has asked
//! for something waits in a call of a word, and simulated time stands still until that has its reply.

mod downloads;
mod files;

pub use downloads::download_with;
pub(crate) use files::{about, save_as_new, tick, with_caution};
pub use files::{add_files, follow_folder, look_now, save_by_download, save_in, take_saved};

use podlab_scenario::words::wanted_url;
use podlab_session::workstation::WordCall;
use podlab_session::{Branch, Input};

use crate::model::App;
use crate::model::computer::{Outcome, Pending, Stage, Wait};
use crate::screen::consent::{Consent, Question};
use crate::screen_name::ScreenName;

#[must_use]
pub fn is_downloading(app: &App) -> bool {
    matches!(app.computer.pending, Some(Pending { wait: Wait::Download, .. }))
}

/// Stops waiting for a call that has ended, or that a rewind has undone.
pub(crate) fn forget_other_calls(app: &mut App, next: Option<&WordCall>) {
    let branch = app.session().map(Branch::of);
    let is_next = |it: &Pending| {
        Some(&it.branch) == branch.as_ref() && next.is_some_and(|call| call.number == it.call)
    };
    app.computer.pending.take_if(|pending| !is_next(pending));
}

/// The inputs that end a call of `save` or for a download; `None` while it has to wait.
pub(crate) fn answer(app: &mut App, call: &WordCall) -> Option<Vec<Input>> {
    let stage = match app.computer.pending.as_ref().map(|pending| &pending.wait) {
        None => Stage::New,
        Some(Wait::Answer(..)) if app.workspace.contains(ScreenName::Consent) => return None,
        Some(Wait::Answer(_, option)) => Stage::Answered(*option),
        Some(Wait::Download) => Stage::Downloading,
    };

    let outcome = match wanted_url(call) {
        Some(url) => downloads::answer(app, call, url, stage),
        None => files::save(app, call, &call.arguments, stage),
    };

    let wait = match outcome {
        Outcome::Done(inputs) => {
            app.computer.pending = None;
            app.is_dirty = true;
            return Some(inputs);
        }
        Outcome::Ask(question) => ask(app, question),
        Outcome::Downloading => Wait::Download,
    };
    let branch = Branch::of(app.session().expect("it has the call"));
    app.computer.pending = Some(Pending { branch, call: call.number, wait });
    None
}

fn ask(app: &mut App, question: Question) -> Wait {
    app.workspace.push(Consent::new(&question));
    app.is_dirty = true;
    Wait::Answer(question, None)
}

/// For the plain mode: the number of an option answers the question, and any other line closes it.
/// Returns whether the line was an answer.
pub fn answer_with_line(app: &mut App, line: &str) -> bool {
    let Some(question) = app.computer.question() else { return false };
    let number = line.trim().parse::<usize>().ok();
    let option = number.and_then(|it| it.checked_sub(1)).filter(|it| *it < question.options.len());

    if let Some(option) = option {
        app.computer.choose(option);
    }
    app.workspace.remove(ScreenName::Consent);

    option.is_some()
}
