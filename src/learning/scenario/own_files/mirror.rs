//! Keeps the workstation's home folder like a folder of the learner's computer.
//!
//! **Invariant.** A file that the learner has changed on the workstation is neither replaced nor
//! removed.

use std::sync::Arc;

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_engine::SortedMap;
use podlab_kubectl::file_content;

use super::Files;
use crate::scenario::Scenario;

/// The journal's names of mirrored files begin with this.
const HOME: &str = "~/";

/// An attempt holds every version of a file. Beyond this sum, only small files are followed.
const COPIED_BYTES_MAX: usize = 128 << 20;
const SMALL_BYTES: usize = 64 << 10;

/// There is no input that removes a file. A folder stays if something else is in it.
const REMOVE: &str =
    r#"cd; for path; do case $path in */) rmdir -- "$path";; *) rm -- "$path";; esac; done"#;

#[derive(Clone, Debug, Default)]
pub struct Mirror {
    /// Each file as it was when the two sides last agreed on it.
    agreed: Files,
    /// Of all versions of all files that the session has been given.
    copied_bytes: usize,
}

/// What has to be done, and the paths of the files that it is about.
#[derive(Debug, Default)]
pub struct Update {
    pub inputs: Vec<Input>,
    pub written: Vec<String>,
    pub removed: Vec<String>,
    /// They have changed on both sides.
    pub conflicts: Vec<String>,
    /// The attempt has no room for another version of them.
    pub too_large: Vec<String>,
}

/// The path in the home folder, if an [`Input::WriteFile`] of this name has come from the learner's
/// computer. The names of files that were dropped on a page begin with `./`.
#[must_use]
pub fn own_path(name: &str) -> Option<&str> {
    name.strip_prefix(HOME).or_else(|| name.strip_prefix("./"))
}

/// Whether a script only removes what has gone from the learner's computer.
#[must_use]
pub fn is_removal(script: &ScriptInput) -> bool {
    script.text == REMOVE
}

impl Mirror {
    /// For a session that has had these inputs so far. It may have been resumed or rewound.
    pub fn after<'i>(inputs: impl Iterator<Item = &'i Input>, cluster: &Cluster) -> Self {
        let mut latest = SortedMap::new();
        let mut copied_bytes = 0;
        for input in inputs {
            let Input::WriteFile { name, bytes } = input else { continue };
            copied_bytes += bytes.len();
            if let Some(path) = name.strip_prefix(HOME)
                && cluster.workstation().has_file(name)
            {
                latest.insert(path, bytes);
            }
        }

        let agreed =
            latest.into_iter().map(|(path, bytes)| (path.to_owned(), Arc::new(bytes.clone())));
        Self { agreed: agreed.collect(), copied_bytes }
    }

    /// Whether a file of the computer is as podlab has last seen it.
    #[must_use]
    pub fn knows(&self, path: &str, content: &[u8]) -> bool {
        self.agreed.get(path).is_some_and(|agreed| **agreed == content)
    }

    /// The next inputs that bring the workstation closer to `computer`. Removals come alone, since a
    /// file may have to make way for a folder.
    pub fn update(&mut self, computer: &Files, scenario: &Scenario, cluster: &Cluster) -> Update {
        let removals = self.removals(computer, cluster);
        if removals.inputs.is_empty() { self.writes(computer, scenario, cluster) } else { removals }
    }

    fn removals(&mut self, computer: &Files, cluster: &Cluster) -> Update {
        let workstation = cluster.workstation();
        let mut paths = Vec::new();
        self.agreed.retain(|path, agreed| {
            let is_unchanged =
                || workstation.read_file(&format!("{HOME}{path}")).as_ref() == Some(agreed);
            let is_gone = !computer.contains_key(path);
            if is_gone && (path.ends_with('/') || is_unchanged()) {
                paths.push(path.clone());
            }
            !is_gone
        });
        if paths.is_empty() {
            return Update::default();
        }

        // A folder comes after its files.
        let arguments =
            ["bash".to_owned()].into_iter().chain(paths.iter().rev().cloned()).collect();
        let number = (1..).find(|number| workstation.script(*number).is_none());
        let number = number.expect("numbers do not end");
        let script =
            ScriptInput { number, text: REMOVE.to_owned(), arguments, ..ScriptInput::default() };

        paths.retain(|path| !path.ends_with('/'));
        Update { inputs: vec![Input::Script(script)], removed: paths, ..Update::default() }
    }

    fn writes(&mut self, computer: &Files, scenario: &Scenario, cluster: &Cluster) -> Update {
        let mut update = Update::default();
        for (path, content) in computer {
            let agreed = self.agreed.get(path);
            if agreed == Some(content) {
                continue;
            }

            let name = format!("{HOME}{path}");
            let own = cluster.workstation().read_file(&name);
            let is_unchanged = own.as_ref().is_none_or(|own| {
                let given = scenario.files().get(path).map(|text| file_content::bytes(text));
                agreed == Some(own) || given.is_some_and(|given| *given == ***own)
            });

            let is_same = own.as_ref() == Some(content);
            if !is_same && !is_unchanged {
                update.conflicts.push(path.clone());
                continue;
            }
            if content.len() > SMALL_BYTES && self.copied_bytes + content.len() > COPIED_BYTES_MAX {
                update.too_large.push(path.clone());
                continue;
            }

            // After `save` the input changes nothing, but it tells a resumed session that both
            // sides agreed. Only the scenario's own version needs no such record.
            if !is_same || !is_unchanged || agreed.is_some() {
                self.copied_bytes += content.len();
                update.inputs.push(Input::WriteFile { name, bytes: content.to_vec() });
            }
            update.written.extend((!is_same && !path.ends_with('/')).then(|| path.clone()));
            self.agreed.insert(path.clone(), Arc::clone(content));
        }
        update
    }
}
