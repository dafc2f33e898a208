//! Carries the files that the learner has written over to another line of history.

use std::sync::Arc;

use podlab_cluster::Input;
use podlab_cluster::workstation::{HOME, absolute_path};
use podlab_engine::SimDuration;
use podlab_machine::fs::{Content, Directory, Node, path};
use podlab_scenario::own_files::Files;
use podlab_scenario::schedule::{Deed, Schedule};

use super::past::Past;
use super::session::{Session, SessionError};

/// Files elsewhere are part of the machine, which may be a node.
const FOLDERS: [&str; 2] = [HOME, "/tmp"];
/// Programs write these, and they describe the history that is left.
const OF_PROGRAMS: [&str; 3] = [".bash_history", ".cache", ".kube"];

/// How long after its start a command of the timeline is assumed to write files.
const COMMAND_TIME: SimDuration = SimDuration::from_secs(60);

/// Copies the user's files from `old` into a new run of its scenario.
///
/// # Errors
/// When the scenario of `old` does not start again.
pub fn keep(new: &mut Session, old: &Session) -> Result<(), SessionError> {
    // A run without the user shows which files are the scenario's. Those would change the new run.
    let mut untouched = Session::open(Arc::clone(old.scenario()), old.cluster().seed().0)?;
    let cues = Schedule::of(old.lesson()).cues();
    if let Some(last) = cues.iter().rfind(|cue| matches!(cue.deed, Deed::Change(_))) {
        untouched.run_for(old.elapsed().min(last.at + COMMAND_TIME));
    }

    carry_over(new, old, root(&untouched));
    Ok(())
}

pub(super) fn root(session: &Session) -> &Directory {
    session.front().workstation().machine().host_files()
}

/// Gives `session` the files that `left` has written since they were as in `earlier`.
pub(super) fn carry_over(session: &mut Session, left: &Session, earlier: &Directory) {
    for (path, content) in written_since(left, earlier) {
        session.submit(input_for(left, path, &content));
    }
    session.advance(session.present());
}

/// Returns the files that were written in the home folder since the user arrived, by their paths in
/// it. Hidden folders are left out, since programs keep their state there.
#[must_use]
pub fn in_home(session: &Session) -> Files {
    let start = Past::at_arrival(session);
    let written = written_since(session, start.cluster().workstation().machine().host_files());

    let mut files = Files::new();
    for (path, content) in written {
        let Some(inner) = path.strip_prefix(HOME) else { continue };
        if !inner.rsplit_once('/').is_some_and(|(folder, _)| folder.contains("/.")) {
            files.insert(inner.trim_start_matches('/').to_owned(), content.into());
        }
    }
    files
}

/// The absolute paths and the contents of the user's files that differ from those in `earlier`.
fn written_since(session: &Session, earlier: &Directory) -> Vec<(String, Vec<u8>)> {
    let top =
        |folder: &str| Some((folder.to_owned(), root(session).get(&path::parts("/", folder))?));
    let mut unread = Vec::from_iter(FOLDERS.into_iter().filter_map(top));

    let mut written = Vec::new();
    while let Some((path, node)) = unread.pop() {
        match node {
            Node::Directory(directory) => {
                let own = directory.iter().filter(|(name, _)| !OF_PROGRAMS.contains(&&***name));
                unread.extend(own.map(|(name, node)| (format!("{path}/{name}"), node)));
            }
            Node::File(file)
                if matches!(file.content, Content::Bytes(_, 0))
                    && earlier.get(&path::parts("/", &path)) != Some(node) =>
            {
                written.push((path, file.bytes().to_vec()));
            }
            Node::File(_) | Node::Link(_) => {}
        }
    }
    written
}

/// A file from the learner's computer is known by the name in its input, so that is used again.
fn input_for(left: &Session, path: String, content: &[u8]) -> Input {
    let given = left.learner_inputs().map(|entry| &entry.input).filter(|input| {
        matches!(input, Input::WriteFile { name, bytes }
            if bytes == content && absolute_path(name) == path)
    });
    given.last().cloned().unwrap_or(Input::WriteFile { name: path, bytes: content.to_vec() })
}
