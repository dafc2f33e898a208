//! Makes a lesson of what somebody has: a dump of a cluster in trouble, or a folder of manifests.
//!
//! Texts and folders are read into a [`Dump`]; [`import`] turns that into the text of one scenario,
//! runs it, and compares the result with the dump. Nothing here touches a disk or a network.
//!
//! **Invariant.** No value of a Secret, no log and no termination message gets into the lesson.
//! With [`Values::Replaced`], no other value does that is not plainly harmless.
//!
//! | step | files |
//! |---|---|
//! | reading | `read`, `appended`, `dump` |
//! | taking out what is private | `secrets`, `redaction`, `placeholders` |
//! | what was going on | `workloads`, `inference`, `symptom` |
//! | the cluster | `nodes`, `objects`, `storage`, `custom`, `references`, `saved_workload`, `tidy` |
//! | what containers do | `images`, `program` |
//! | trying it | `draft`, `comparison`, `cure` |
//! | writing | `story`, `writer`, `privacy`, `report` |
//!
//! Two modules are apart from these steps. [`as_written`] applies a repository without changing it,
//! and [`export`] goes the other way, from a lesson to a real cluster. Reports and saved sessions use
//! the redaction too, through [`AllowList`].

mod appended;
pub mod as_written;
mod comparison;
mod cure;
mod custom;
mod draft;
mod dump;
pub mod export;
mod images;
mod inference;
mod json;
mod nodes;
mod objects;
mod placeholders;
mod privacy;
mod program;
mod read;
mod redaction;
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

use podlab_scenario::Run;

use comparison::Difference;
use draft::Draft;
use placeholders::Placeholders;
use story::Story;

pub use dump::Dump;
pub use placeholders::Withheld;
pub use redaction::{AllowList, is_place_of_credential};
pub use report::Report;

/// What the lesson is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// It is kept, and needs a solution. Finding one takes time.
    Lesson,
    /// It is opened once, to look around.
    Inspection,
}

/// What becomes of the values that are not plainly harmless. Those of Secrets are never kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Values {
    Replaced,
    Kept,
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
        "it has {0} Pods, and podlab imports at most {max}; choose namespaces with --namespace",
        max = podlab_model::limits::IMPORTED_PODS
    )]
    TooManyPods(u64),
    #[error("podlab cannot build a cluster from it: {0}")]
    Unbuildable(String),
}

/// Makes a lesson called `name`.
///
/// # Errors
/// When the dump has no workload or too many Pods, or gives no cluster at all. A single object
/// that does not fit is left out, and named in the report.
pub fn import(
    mut dump: Dump,
    name: &str,
    purpose: Purpose,
    values: Values,
) -> Result<Import, ImportError> {
    let mut report = std::mem::take(&mut dump.report);
    let mut placeholders = Placeholders::for_dump(&mut dump);
    secrets::remove_values(&mut dump, &mut placeholders, &mut report);
    nodes::free_reserved_name(&mut dump, &mut report);

    // Manifests do not say how their Pods should be doing. A run with their own values does.
    let mut manifests = None;
    if values == Values::Replaced {
        manifests = (!dump.has_pod_states()).then(|| dump.clone());
        redaction::replace_values(&mut dump, &mut placeholders);
    }

    let workloads = workloads::gather(&dump);
    let pods = workloads.iter().map(workloads::Workload::size).sum();
    if workloads.is_empty() {
        return Err(ImportError::NoWorkload { left_out: report.left_out });
    } else if pods > podlab_model::limits::IMPORTED_PODS as u64 {
        return Err(ImportError::TooManyPods(pods));
    }

    let mut draft = Draft::new(name, &dump, &workloads, &mut report);
    let original = match manifests {
        Some(it) if draft.has_known_programs() && it.objects != dump.objects => {
            Some(run_of(name, &it)?)
        }
        _ => None,
    };
    let compare = |run: &Run| {
        let mut differences = comparison::differences(&dump, &workloads, run.cluster());
        if let Some(original) = &original {
            differences
                .extend(comparison::effects_of_placeholders(original.cluster(), run.cluster()));
        }
        differences
    };

    // An image of the catalogue first gets the chance to show its real behaviour.
    let mut run = draft.open(&mut report)?;
    let mut differences = compare(&run);
    let imitated = differences.iter().filter(|difference| difference.may_be_imitated);
    if draft.replace_known_programs(imitated.map(|difference| &difference.key)) {
        run = draft.open(&mut report)?;
        differences = compare(&run);
    }

    let finish = |draft: &Draft<'_>, run: &Run, differences: &[Difference], mut report: Report| {
        report.differences = differences.iter().map(ToString::to_string).collect();
        draft.complete(values, &mut report);

        let story = Story::of(draft, run, purpose, &mut report);
        (Import { text: draft.text(&story, &report), report }, story.uncured)
    };
    let (import, uncured) = finish(&draft, &run, &differences, report.clone());

    // That a program cannot run with placeholders shows only now if its Pod had never started.
    if !import.report.replaced.is_empty() && draft.replace_known_programs(uncured.iter()) {
        let run = draft.open(&mut report)?;
        let now = compare(&run);
        if now.len() <= differences.len() {
            let (imitated, still_uncured) = finish(&draft, &run, &now, report);
            if still_uncured.len() < uncured.len() {
                return Ok(imitated);
            }
        }
    }
    Ok(import)
}

/// The cluster of a dump whose values are private, so nothing of it is reported.
fn run_of(name: &str, dump: &Dump) -> Result<Run, ImportError> {
    let mut unread = Report::default();
    Draft::new(name, dump, &workloads::gather(dump), &mut unread).open(&mut unread)
}
