//! The web app's editor: the files that it offers, and the mistakes that it marks.

use podlab_cluster::workstation::HOME;
use podlab_engine::Sort;
use podlab_import::as_written::is_for_kubectl;
use podlab_machine::fs::{Content, Node, path};
use podlab_model::yaml;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::lint::{Finding, Severity, lint_manifests, lint_text};
use podlab_scenario::{Folder, load_in};
use podlab_session::Session;
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::json;

use crate::state::lab::draft::{self, Mistake};

const FILES_MAX: usize = 100;
/// The whole text is sent to the page, and is checked while the user types.
const FILE_BYTES_MAX: u64 = 256 << 10;
/// These look like manifests, but are not meant for `kubectl apply -f`.
const OTHER_YAML: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Chart.yaml"];

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Editor {
    /// The path of the open file, from the home folder.
    pub file: String,
    /// The paths of all files that can be opened.
    pub files: Vec<String>,
    /// As it is on the workstation. The page may have changes that are not saved yet.
    pub text: String,
    /// Those of the text that the page has sent last.
    pub problems: Vec<Problem>,
    pub usage: Usage,
}

/// What the editor's main button does with the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Usage {
    /// It is the open experiment.
    Run,
    /// It has manifests.
    Apply,
    Save,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "EditorProblem")]
pub struct Problem {
    /// From 1.
    pub line: usize,
    pub message: String,
    pub hint: Option<String>,
    pub is_error: bool,
}

impl Usage {
    #[must_use]
    pub fn of(session: &Session, file: &str, text: &str) -> Self {
        let is_yaml = file.ends_with(".yaml") || file.ends_with(".yml");
        let is_template =
            file.contains("templates/") || OTHER_YAML.contains(&path::base_name(file));

        if file == draft::FILE && is_stepless(session.scenario()) {
            Self::Run
        } else if is_yaml && !is_template && is_for_kubectl(text.as_bytes()) {
            Self::Apply
        } else {
            Self::Save
        }
    }
}

impl Problem {
    /// What `podlab lint` finds in an experiment, or what kubectl could not decode in manifests.
    #[must_use]
    pub fn all_in(file: &str, text: &str, usage: Usage) -> Vec<Self> {
        match usage {
            Usage::Run => lint_text(file, text).into_iter().map(Self::of_finding).collect(),
            Usage::Apply => Self::in_manifests(text),
            Usage::Save => Vec::new(),
        }
    }

    fn in_manifests(text: &str) -> Vec<Self> {
        const FILE: &str = "manifests.yaml";
        let scenario = json!({
            "apiVersion": "podlab.dev/v1",
            "kind": "Scenario",
            "metadata": {"name": "editor"},
            "spec": {"manifests": [FILE]},
        });

        match load_in(&Folder::in_memory("", [(FILE, text)]), "", &yaml::write(&scenario)) {
            Ok(scenario) => {
                // The cluster of a lesson may have kinds that this file does not define.
                let findings = lint_manifests(&scenario).into_iter();
                let is_known = |finding: &Finding| !finding.path.ends_with("].kind");
                findings.filter(is_known).map(Self::of_finding).collect()
            }
            Err(error) => {
                let line = if error.file == FILE { error.line } else { 1 };
                vec![Self { line, message: error.message, hint: error.hint, is_error: true }]
            }
        }
    }

    fn of_finding(Finding { line, message, hint, severity, .. }: Finding) -> Self {
        Self { line, message, hint, is_error: severity == Severity::Error }
    }

    /// For a mistake that shows only when the experiment starts, such as a refused object.
    #[must_use]
    pub fn of_mistake(mistake: &Mistake) -> Self {
        let (message, hint) = (mistake.message.clone(), mistake.hint.clone());
        Self { line: mistake.line.unwrap_or(1), message, hint, is_error: true }
    }
}

/// The paths of the text files in the home folder, without hidden ones.
#[must_use]
pub fn files(session: &Session) -> Vec<String> {
    let root = session.cluster().workstation().machine().host_files();
    let mut unread =
        Vec::from_iter(root.get(&path::parts("/", HOME)).map(|home| (String::new(), home)));
    let mut files = Vec::new();

    while let Some((name, node)) = unread.pop().filter(|_| files.len() < FILES_MAX) {
        match node {
            Node::Directory(folder) => {
                let shown = folder.iter().filter(|(inner, _)| !inner.starts_with('.'));
                unread.extend(
                    shown.map(|(inner, node)| (podlab_scenario::folder::join(&name, inner), node)),
                );
            }
            Node::File(file)
                if matches!(file.content, Content::Bytes(_, 0)) && file.len() <= FILE_BYTES_MAX =>
            {
                files.extend(str::from_utf8(&file.bytes()).is_ok().then_some(name));
            }
            Node::File(_) | Node::Link(_) => {}
        }
    }

    // Those at the top come first.
    files.stable_sort_by_key(|name| (name.contains('/'), name.clone()));
    files
}

/// `None` if there is no such text file.
#[must_use]
pub fn read(session: &Session, file: &str) -> Option<String> {
    String::from_utf8(
        session.cluster().workstation().read_file(&format!("{HOME}/{file}"))?.to_vec(),
    )
    .ok()
}
