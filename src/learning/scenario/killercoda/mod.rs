//! Converts a folder in Killercoda's format, one scenario or a whole course, into the texts of
//! scenarios that need nothing else.
//!
//! Reading order: this file, `course`, `index`, `assets`.

mod assets;
mod course;
mod index;

use std::fmt;

use podlab_engine::SortedSet;

use crate::folder::{Folder, FolderError};
use crate::lint::{Finding, Severity, lint_text};
use crate::load::load;
use crate::scenario::Scenario;
use crate::sources::Sources;
use course::Member;

const INDEX: &str = "index.json";

/// One scenario of a folder.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Converted {
    /// Its folder, as messages name it.
    pub source: String,
    /// The text of a `podlab.dev/v1` scenario.
    pub text: Result<String, Refusal>,
    /// What its `index.json` has that is of no effect, and the pictures that cannot be shown.
    pub warnings: Vec<Finding>,
    /// See [`Scenario::ignored_files`].
    ignored_files: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Refusal {
    NotKubernetes {
        index: String,
        backend: String,
    },
    /// At least one.
    Mistakes(Vec<Finding>),
}

/// Whether there is a Killercoda scenario in the folder, at any depth.
#[must_use]
pub fn has_scenarios(folder: &Folder) -> bool {
    course::members(folder).is_ok_and(|members| !members.is_empty())
}

/// The scenarios in the folder, in the order of the course. None, if it is not in that format.
///
/// # Errors
/// When the folder cannot be read.
pub fn convert(folder: &Folder) -> Result<Vec<Converted>, FolderError> {
    let mut names = SortedSet::new();
    let members = course::members(folder)?;
    Ok(members.into_iter().map(|member| convert_member(folder, member, &mut names)).collect())
}

/// The scenario whose `index.json` is in the folder itself.
#[must_use]
pub fn convert_one(folder: &Folder) -> Option<Converted> {
    let member = course::is_scenario(folder, "").then(Member::default)?;
    Some(convert_member(folder, Ok(member), &mut SortedSet::new()))
}

fn convert_member(
    folder: &Folder,
    member: Result<Member, Box<Finding>>,
    names: &mut SortedSet<String>,
) -> Converted {
    let member = match member {
        Ok(member) => member,
        Err(mistake) => {
            let source = mistake.file.clone();
            return Converted::new(source, Err(Refusal::Mistakes(vec![*mistake])), Vec::new());
        }
    };

    let taken_names = names.clone();
    let sources = Sources::in_folder(folder);
    let mut converted = index::convert(&sources.folder(), &member, names);
    if let Ok(text) = &converted.text {
        let text_in =
            |folder: &Folder| index::convert(folder, &member, &mut taken_names.clone()).text.ok();
        converted.ignored_files = sources.ignored(text, &[INDEX], &text_in);
    }
    converted
}

impl Converted {
    fn new(source: String, text: Result<String, Refusal>, warnings: Vec<Finding>) -> Self {
        Self { source, text, warnings, ignored_files: Vec::new() }
    }

    /// # Errors
    /// Why it cannot be played: what, where, and what to do.
    pub fn load(&self) -> Result<Scenario, String> {
        let text = self.text.as_ref().map_err(Refusal::to_string)?;
        let mut scenario = load(&self.source, text).map_err(|error| error.to_string())?;
        scenario.ignored_files = Some(self.ignored_files.clone());
        Ok(scenario)
    }

    /// What is wrong with it, and what it needs that podlab lacks.
    #[must_use]
    pub fn lint(&self) -> Vec<Finding> {
        let findings = match &self.text {
            Ok(text) => lint_text(&self.source, text),
            Err(Refusal::Mistakes(mistakes)) => mistakes.clone(),
            Err(Refusal::NotKubernetes { index, backend }) => {
                vec![Finding::in_file(Severity::Warning, index, 1, not_kubernetes(backend))]
            }
        };
        [self.warnings.clone(), findings].concat()
    }
}

fn not_kubernetes(backend: &str) -> String {
    format!(
        "this scenario is for a machine without Kubernetes (backend \"{backend}\"), and podlab \
         simulates a cluster; to try it on one, set backend.imageid to kubernetes-kubeadm-1node"
    )
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::NotKubernetes { index, backend } => {
                write!(formatter, "{index}: {}", not_kubernetes(backend))
            }
            Self::Mistakes(mistakes) => {
                let lines =
                    mistakes.iter().map(|it| format!("{}:{}: {}", it.file, it.line, it.message));
                formatter.write_str(&lines.collect::<Vec<_>>().join("\n"))
            }
        }
    }
}
