//! Builds a kustomization beside the lesson with `kubectl kustomize`.

use std::sync::Arc;

use podlab_engine::{SimTime, SortedSet};
use podlab_kubectl::workspace::Reading;
use podlab_kubectl::{Defaults, Invocation, Step, StreamName, Workspace, words};
use podlab_model::yaml::Place;

use super::manifests::{Manifest, documents, output};
use super::{Bundler, Named, OUTSIDE_HINT, file_name, has_extension, parent};
use crate::folder::{self, Folder};
use crate::load_failure::LoadFailure;
use crate::origins::{Inputs, Origin};

pub(super) fn is_kustomization(name: &str) -> bool {
    Reading::Kustomization.includes(name)
}

/// The path of the kustomization's file, if the folder has one.
pub(super) fn file_in(folder: &Folder, path: &str) -> Option<String> {
    let mut entries = folder.entries(path).ok()?.into_iter();
    let entry = entries.find(|entry| is_kustomization(&entry.name))?;
    Some(folder::join(path, &entry.name))
}

impl Bundler<'_> {
    pub(super) fn kustomization(
        &mut self,
        named: &Named<'_>,
        path: &str,
    ) -> Result<Vec<Manifest>, LoadFailure> {
        let file = file_in(named.folder, path).expect("it was found to be a kustomization");
        let workspace = self.workspace(named, &file)?;

        let manifests = workspace.files.iter().filter(|(path, _)| has_extension(path, &YAML));
        let parsed = manifests.map(|(path, text)| documents(&named.folder.display(path), text));
        let parsed: Vec<_> = parsed.collect();

        let line = format!("kustomize {}", words::quoted(&format!("./{path}")));
        let mut invocation = Invocation::new(line, workspace.clone(), Defaults::admin());
        let built = printed(invocation.start(SimTime::ZERO)).map_err(|message| {
            // Kustomize words a syntax error badly. A generator may take any file, though.
            let mut wrong = parsed.iter().filter_map(|file| file.as_ref().err());
            let wrong = wrong.find(|error| message.contains(file_name(&error.file))).cloned();
            wrong.unwrap_or_else(|| blame(named.folder, &workspace, &file, message))
        })?;

        let file = named.folder.display(&file);
        let resources: Arc<[_]> = parsed.into_iter().flatten().flatten().collect();
        let manifests = documents(&file, &built)?.into_iter().map(|document| {
            let object = document.value;
            let inputs = Inputs::Kustomized(Arc::clone(&resources));
            let output = output(&file, &object);
            Manifest { origin: Origin::Built { output, object: object.clone(), inputs }, object }
        });
        Ok(manifests.collect())
    }

    /// The folders of the kustomizations that this one builds on.
    pub(super) fn bases(
        &mut self,
        named: &Named<'_>,
        path: &str,
    ) -> Result<Vec<String>, LoadFailure> {
        let file = file_in(named.folder, path).expect("it was found to be a kustomization");
        let files = self.workspace(named, &file)?.files.into_keys();
        let bases = files.filter(|other| *other != file && is_kustomization(file_name(other)));
        Ok(bases.map(|base| parent(&base).to_owned()).collect())
    }

    /// The files that a kustomization needs. Kustomize itself reports those that are missing.
    fn workspace(&mut self, named: &Named<'_>, file: &str) -> Result<Workspace, LoadFailure> {
        let mut workspace = Workspace::default();
        let mut unread = vec![file.to_owned()];
        let mut seen = SortedSet::new();

        while let Some(path) = unread.pop() {
            if !seen.insert(path.clone()) {
                continue;
            }

            let contents = self.contents(named, &path)?;
            for (inner, _) in Reading::Kustomization.paths_in(&path, &contents) {
                let Some(inner) = folder::normalize(&inner) else {
                    let place = Place::at(&contents, contents.find(file_name(&inner)).unwrap_or(0));
                    let message = "this path leads out of the lesson's folder".to_owned();
                    let hint = Some(OUTSIDE_HINT.to_owned());
                    return Err(LoadFailure::at(
                        &named.folder.display(&path),
                        place,
                        "",
                        message,
                        hint,
                    ));
                };

                if named.folder.is_file(&inner) {
                    unread.push(inner);
                } else if named.folder.is_folder(&inner) {
                    unread.extend(file_in(named.folder, &inner));
                    workspace.files.insert(format!("{inner}/"), "".into());
                }
            }
            workspace.files.insert(path, contents.into());
        }
        Ok(workspace)
    }
}

const YAML: [&str; 2] = ["yaml", "yml"];

/// An error at the line of a kustomization that has the last thing which the message quotes.
fn blame(folder: &Folder, workspace: &Workspace, top: &str, message: String) -> LoadFailure {
    let quoted: Vec<&str> = message.split(['\'', '"', '`']).skip(1).step_by(2).collect();
    let files = workspace.files.iter().filter(|(path, _)| is_kustomization(file_name(path)));

    let found = quoted.iter().rev().find_map(|word| {
        files.clone().find_map(|(path, text)| Some((&**path, Place::at(text, text.find(word)?))))
    });
    let (path, place) = found.unwrap_or((top, Place::START));
    LoadFailure::at(&folder.display(path), place, "", message, None)
}

/// The output of a program that needs no cluster, or its error.
pub(super) fn printed(steps: impl IntoIterator<Item = Step>) -> Result<String, String> {
    let mut out = String::new();
    let mut err = String::new();

    for step in steps {
        match step {
            Step::Output { stream: StreamName::Stdout, text } => out += &text,
            Step::Output { text, .. } => err += &text,
            Step::Exit { code: 0 } => return Ok(out),
            _ => {}
        }
    }

    // Both programs warn and log before their error.
    let is_remark = |line: &str| line.starts_with("# Warning") || line.starts_with("level=");
    let lines = err.lines().filter(|line| !line.is_empty() && !is_remark(line));
    let message = lines.collect::<Vec<_>>().join("\n");
    Err(message.trim_start_matches("error: ").trim_start_matches("Error: ").to_owned())
}
