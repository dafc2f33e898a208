//! Makes a lesson of what somebody has: a dump of a cluster in trouble, or a folder of manifests.
//!
//! Texts and folders are read into a [`Dump`]; [`import`] turns that into the text of one scenario,
//! runs it, and compares the result with the dump. Nothing here touches a disk or a network.
//!
//! **Invariant.** No value of a Secret, no log and no termination message gets into the lesson.
//!
//! | step | files |
//! |---|---|
//! | reading | `read`, `dump`, `secrets` |
//! | what was going on | `workloads`, `inference`, `symptom` |
//! | the cluster | `nodes`, `objects`, `storage`, `custom`, `references`, `saved_workload`, `tidy` |
//! | what containers do | `images`, `program` |
//! | trying it | `draft`, `comparison`, `cure` |
//! | writing | `story`, `writer`, `privacy`, `report` |

mod appended;
mod comparison;
mod cure;
mod custom;
mod draft;
mod dump;
mod images;
mod inference;
mod json;
mod nodes;
mod objects;
mod privacy;
mod program;
mod read;
mod references;
mod report;
mod saved_workload;
mod secrets;
mod storage;
mod story;
mod symptom;
mod tidy;
mod workloads;
mod writer;

use draft::Draft;
use story::Story;

pub use dump::Dump;
pub use report::Report;

/// What the lesson is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// It is kept, and needs a solution. Finding one takes time.
    Lesson,
    /// It is opened once, to look around.
    Inspection,
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Import {
    /// A whole scenario, which needs no other file.
    pub text: String,
    pub report: Report,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ImportError {
    /// With the file, and the place in it.
    #[error("{0}")]
    Unreadable(String),
    #[error(
        "there is no Pod and no workload in it; dump them with `kubectl get all,nodes -A -o yaml`{}",
        .left_out.iter().map(|line| format!("\n  {line}")).collect::<String>()
    )]
    NoWorkload { left_out: Vec<String> },
    #[error(
        "it has {0} Pods, and podlab imports {max} at most; choose namespaces with --namespace",
        max = podlab_model::limits::IMPORTED_PODS
    )]
    TooManyPods(u64),
    #[error("podlab cannot build a cluster of it: {0}")]
    Unbuildable(String),
}

/// Makes a lesson called `name`.
///
/// # Errors
/// When the dump has no workload or too many Pods, or gives no cluster at all. A single object
/// that does not fit is left out, and named in the report.
pub fn import(mut dump: Dump, name: &str, purpose: Purpose) -> Result<Import, ImportError> {
    let mut report = std::mem::take(&mut dump.report);
    secrets::remove_values(&mut dump, &mut report);
    nodes::free_reserved_name(&mut dump, &mut report);

    let workloads = workloads::gather(&dump);
    let pods = workloads.iter().map(workloads::Workload::size).sum();
    if workloads.is_empty() {
        return Err(ImportError::NoWorkload { left_out: report.left_out });
    } else if pods > podlab_model::limits::IMPORTED_PODS as u64 {
        return Err(ImportError::TooManyPods(pods));
    }

    let mut draft = Draft::new(name, &dump, &workloads, &mut report);
    let mut run = draft.open(&mut report)?;
    let mut differences = comparison::differences(&dump, &workloads, run.cluster());

    // An image of the catalogue first gets the chance to show its real behaviour.
    if draft.replace_known_programs(differences.iter().map(|difference| &difference.key)) {
        run = draft.open(&mut report)?;
        differences = comparison::differences(&dump, &workloads, run.cluster());
    }

    report.differences = differences.iter().map(ToString::to_string).collect();
    draft.complete(&mut report);

    let story = Story::of(&draft, &run, purpose, &mut report);
    Ok(Import { text: draft.text(&story, &report), report })
}
