//! Keeps the workstation's home folder like a folder of the learner's computer.
//!
//! **Invariant.** A file that the learner has changed on the workstation is neither replaced nor
//! removed.

use std::sync::Arc;

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_kubectl::file_content;

use super::Files;
use crate::scenario::Scenario;

/// The journal's names of mirrored files begin with this.
const HOME: &str = "~/";

/// There is no input that removes a file. A folder stays if something else is in it.
const REMOVE: &str =
    r#"cd; for path; do case $path in */) rmdir -- "$path";; *) rm -- "$path";; esac; done"#;

#[derive(Clone, Debug, Default)]
pub struct Mirror {
    /// Each file as it was when the two sides last agreed on it.
    agreed: Files,
}

/// What has to be done, and the paths of the files that it is about.
#[derive(Debug, Default)]
pub struct Update {
    pub inputs: Vec<Input>,
    pub written: Vec<String>,
    pub removed: Vec<String>,
    /// They have changed on both sides.
    pub conflicts: Vec<String>,
}

impl Mirror {
    /// For a session that has had these inputs so far. It may have been resumed or rewound.
    pub fn after<'i>(inputs: impl Iterator<Item = &'i Input>, cluster: &Cluster) -> Self {
        let mut agreed = Files::new();
        for input in inputs {
            if let Input::WriteFile { name, bytes } = input
                && let Some(path) = name.strip_prefix(HOME)
                && cluster.workstation().has_file(name)
            {
                agreed.insert(path.to_owned(), Arc::new(bytes.clone()));
            }
        }
        Self { agreed }
    }

    /// Whether a file of the computer is as podlab has last seen it.
    #[must_use]
    pub fn knows(&self, path: &str, content: &[u8]) -> bool {
        self.agreed.get(path).is_some_and(|agreed| **agreed == content)
    }

    pub fn note_saved(&mut self, files: &Files) {
        self.agreed.extend(files.iter().map(|(path, content)| (path.clone(), Arc::clone(content))));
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

            if own.as_ref() != Some(content) {
                if !is_unchanged {
                    update.conflicts.push(path.clone());
                    continue;
                }
                update.inputs.push(Input::WriteFile { name, bytes: content.to_vec() });
                update.written.extend((!path.ends_with('/')).then(|| path.clone()));
            }
            self.agreed.insert(path.clone(), Arc::clone(content));
        }
        update
    }
}
