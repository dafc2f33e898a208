//! Finds out what is wrong with something, follows that to its root, and says what would cure it.
//!
//! An *examiner* knows one kind of [`Subject`]. It looks at the mechanism, never at the wording of
//! a message, and returns a `Verdict`: a finding in one sentence, and either the root or the next
//! subject to examine. [`diagnose`] follows those from the symptom to the root:
//!
//! ```text
//! ingress/shop ─► service/web ─► pod/web-1 ─► node/node-2 ─► machine/node-2 ─► the fault NodeDown
//! ```
//!
//! A [`Remedy`] is only a proposal until a [`Trial`] has carried it out in a copy of the cluster.
//!
//! To add a finding, add a line to the `findings!` of its examiner, and its text to the three files
//! of that examiner in `assets/locales/why/`.

mod any_object;
mod control_plane;
mod custom;
mod examine;
mod field;
mod field_command;
mod file_edit;
#[cfg(test)]
mod first_steps_tests;
mod hall;
#[cfg(test)]
mod lab;
mod lookup;
mod manifest;
mod message;
mod network;
mod node;
mod origin;
mod pod;
mod refusal;
mod remedy;
mod risk;
mod root;
mod storage;
mod subject;
mod survey;
#[cfg(test)]
mod tests;
mod texts;
mod trial;
#[cfg(test)]
mod truth_tests;
mod verdict;
mod workload;
mod written;

use podlab_cluster::Cluster;
use podlab_engine::Sort;

pub use field::Field;
pub use file_edit::FileEdit;
pub use lookup::workload_of;
pub use manifest::{Hunk, Overwritten, Slip, overwritten, sent_files, slips};
pub use message::{Message, Place, Sentences, Value};
pub use network::visitors::stands_for;
pub use origin::HomeFile;
pub use pod::{Aspect, Guess, handle_signal, is_handler_assumed, stand_in_images};
pub use refusal::typed::is_complaint;
pub use remedy::{Change, Remedy};
pub use risk::{Risk, risks, unexpanded_variable};
pub use root::{Culprit, Root};
pub use subject::{Subject, SubjectError};
pub use survey::{call_of_command, has_failed_since, last_failure, unwell, unwell_objects};
pub use texts::{TEXTS, Texts};
pub use trial::{Outcome, Trial};
pub use written::{Written, written};

use any_object::GeneralFinding;
use verdict::{Basis, Because, Verdict};

/// No chain of real objects is longer. It bounds the work if examiners disagree.
const SUBJECTS_MAX: usize = 24;

/// What is wrong with a subject, if anything.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    pub health: Health,
    /// From the symptom to the cause. There is at least one.
    pub links: Vec<Link>,
    /// What else helps to see the cause: a near miss in a name, the last words of a process.
    pub notes: Vec<Message>,
    /// The field that somebody wrote, or the fault that somebody caused.
    pub root: Option<Root>,
    /// What could be different: the nearest to the root first, and those last that give something up.
    pub remedies: Vec<Remedy>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Health {
    Healthy,
    /// Not healthy yet, but nothing is in its way.
    Progressing,
    Unwell,
}

/// What was found about one subject on the way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub subject: Subject,
    pub finding: Message,
}

impl Diagnosis {
    /// What the learner sees of the problem.
    #[must_use]
    pub fn symptom(&self) -> &Link {
        self.links.first().expect("a verdict has a finding")
    }

    /// The finding that is nearest to the root.
    #[must_use]
    pub fn cause(&self) -> &Link {
        self.links.last().expect("a verdict has a finding")
    }

    /// Puts its remedies into the learner's files, where their objects have one.
    pub fn find_files(&mut self, cluster: &Cluster) {
        self.remedies.iter_mut().for_each(|remedy| remedy.find_file(cluster));
    }

    /// The slips of a refused manifest, if that is what was found. The first is the cause.
    #[must_use]
    pub fn slips(&self) -> &[Slip] {
        self.remedies.first().map_or(&[], |remedy| &remedy.slips)
    }
}

/// Examines a subject, and then whatever it depends on, until the root of its problem is found.
#[must_use]
pub fn diagnose(cluster: &Cluster, subject: &Subject) -> Diagnosis {
    diagnose_with_guess(cluster, subject).0
}

/// The same, with the guess about an image on which the cause rests, if there is one.
#[must_use]
pub fn diagnose_with_guess(cluster: &Cluster, subject: &Subject) -> (Diagnosis, Option<Guess>) {
    follow(cluster, subject, examine::examine(cluster, subject))
}

/// The same for somebody who has asked. It also looks at how the visitors of a healthy subject have
/// fared, and puts the remedies into the learner's files.
#[must_use]
pub fn answer(cluster: &Cluster, subject: &Subject) -> Diagnosis {
    let (mut diagnosis, _) = follow(cluster, subject, network::visitors::examine(cluster, subject));
    diagnosis.find_files(cluster);
    diagnosis
}

fn follow(
    cluster: &Cluster,
    subject: &Subject,
    mut verdict: Verdict,
) -> (Diagnosis, Option<Guess>) {
    let mut diagnosis = Diagnosis {
        health: Health::Healthy,
        links: Vec::new(),
        notes: Vec::new(),
        root: None,
        remedies: Vec::new(),
    };

    let mut seen = vec![subject.clone()];
    let mut basis;
    loop {
        basis = verdict.basis.clone();
        let about = seen.last().expect("it begins with the subject");
        let next = match add(&mut diagnosis, about, verdict) {
            Because::Unknown => break,
            Because::Root(culprit) => {
                let root = Root::find(cluster, culprit);
                if let Culprit::Field(field) = &root.culprit {
                    diagnosis.notes.extend(origin::in_files(cluster, field));
                }
                diagnosis.root = Some(root);
                break;
            }
            Because::Of(next) if seen.contains(&next) || seen.len() == SUBJECTS_MAX => break,
            Because::Of(next) => next,
        };

        // A suspect that is healthy explains nothing.
        verdict = examine::examine(cluster, &next);
        if verdict.health == Health::Healthy {
            break;
        }
        seen.push(next);
    }

    diagnosis.remedies.stable_sort_by_key(|remedy| remedy.loss().is_some());
    if diagnosis.health == Health::Progressing && diagnosis.remedies.is_empty() {
        diagnosis.remedies.push(Remedy::wait(GeneralFinding::OnlyTime {}));
    }
    match basis {
        Basis::Guess(guess) => (diagnosis, Some(guess)),
        Basis::Observed | Basis::Certain => (diagnosis, None),
    }
}

/// Adds a verdict to a diagnosis, and returns where to go on.
fn add(diagnosis: &mut Diagnosis, about: &Subject, verdict: Verdict) -> Because {
    // Whatever waits for something that is on its way is on its way too, and the reverse. Only
    // the subject itself can say that it is healthy.
    let is_first = diagnosis.links.is_empty();
    if is_first || diagnosis.health != Health::Healthy {
        diagnosis.health = verdict.health;
    }

    diagnosis.links.push(Link { subject: about.clone(), finding: verdict.finding });
    diagnosis.links.extend(verdict.further);
    // Two examiners may quote the same message.
    diagnosis.notes.retain(|old| !verdict.notes.contains(old));
    diagnosis.notes.retain(|old| !verdict.notes.iter().any(|new| new.quotes_the_same_as(old)));
    diagnosis.notes.splice(0..0, verdict.notes);
    diagnosis.remedies.splice(0..0, verdict.remedies);
    verdict.because
}
