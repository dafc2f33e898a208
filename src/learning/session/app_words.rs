//! The commands of the app as programs of the workstation, such as `repair`.
//!
//! The journal says from when on they exist. A stored reply refers to its call by number, so a word
//! that was not found when an attempt was played must not be found in its replay either.

use podlab_cluster::{Cluster, Input, workstation};

use crate::note::WORDS;
use crate::session::Session;

/// Adds these words unless the shell has them. To be called before keys are typed.
pub fn add(session: &mut Session, names: &[&str]) {
    if workstation::app_words(session.front()) != names {
        session.submit(note(names));
    }
}

/// The input that adds these words.
#[must_use]
pub fn note(names: &[&str]) -> Input {
    Input::Note(format!("{WORDS} {}", names.join(" ")))
}

pub(super) fn apply(cluster: &mut Cluster, note: &Input) {
    if let Input::Note(text) = note {
        let names = Vec::from_iter(text.trim_prefix(WORDS).split_whitespace());
        workstation::add_app_words(cluster, &names);
    }
}
