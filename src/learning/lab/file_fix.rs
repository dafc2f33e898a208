//! A change of the user's own manifests that has cured a problem in a copy of the cluster.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_explain::diagnosis::{FileEdit, Hunk, Message, Outcome, Remedy, Slip, Subject, Trial};
use podlab_model::patch::{Schema, apply_strategic};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Change, Edit, Plan, Protection};
use podlab_scenario::own_manifests::{OwnManifests, Rejection};
use podlab_scenario::{Scenario, Text};
use podlab_session::quoted;
use serde_json::Value;

use crate::problems::{Doubt, Evidence, Problem};

pub struct FileFix {
    pub advice: Advice,
    pub change: FileChange,
}

/// What the fix does.
pub enum Advice {
    Finding(Message),
    Title(Text),
}

pub enum FileChange {
    Lines(Lines),
    /// A chart or a kustomization has built the object, so podlab can only show the change.
    Built {
        source: String,
        old: Value,
        new: Value,
    },
}

/// Changed lines of a plain manifest.
pub struct Lines {
    /// From the workstation's home.
    pub file: String,
    pub hunks: Vec<Hunk>,
    /// The whole file before and after.
    pub old: Vec<u8>,
    pub new: Vec<u8>,
    /// What brings the changed file into the cluster.
    pub commands: String,
}

impl Lines {
    fn new(
        cluster: &Cluster,
        own: &OwnManifests,
        file: &str,
        hunks: Vec<Hunk>,
        commands: String,
    ) -> Option<Self> {
        let old = cluster
            .workstation()
            .read_file(file)
            .filter(|_| own.plain_files.iter().any(|plain| plain == file))?
            .to_vec();
        let new = Hunk::apply_to_file(&hunks, &old).filter(|new| *new != old)?;
        Some(Self { file: file.to_owned(), hunks, old, new, commands })
    }

    fn of_edit(cluster: &Cluster, own: &OwnManifests, edit: &FileEdit) -> Option<Self> {
        Self::new(cluster, own, &edit.file, edit.hunks.clone(), edit.commands.clone())
    }

    /// The first line that changes, from 1.
    #[must_use]
    pub fn line(&self) -> usize {
        self.hunks.iter().map(|hunk| hunk.start + 1).min().unwrap_or(1)
    }
}

impl FileFix {
    /// A protection that a comparison has found to help. `cluster` has the objects as the files define them.
    #[must_use]
    pub fn of_protection(
        scenario: &Scenario,
        cluster: &Cluster,
        plan: &Plan,
        fix: &Protection,
    ) -> Option<Self> {
        let (own, workload) =
            (scenario.own_manifests()?, plan.site.workload_key().filter(|_| fix.after.is_none())?);
        let of_workload = |change: &Change| match change {
            Change::Edit(
                edit @ (Edit::Spec(_) | Edit::Pod(_) | Edit::Container(_) | Edit::Toleration(_)),
            ) => Some(plan.patch(edit)),
            Change::Edit(_) | Change::Command(_) => None,
        };
        let patches = fix
            .run
            .iter()
            .map(of_workload)
            .collect::<Option<Vec<Value>>>()
            .filter(|all| !all.is_empty())?;

        let lines = FileEdit::of_patches(cluster, &workload, &patches)
            .and_then(|edit| Lines::of_edit(cluster, own, &edit));
        let change = match lines {
            Some(lines) => FileChange::Lines(lines),
            None => built(scenario, &workload, &patches)?,
        };
        Some(Self { advice: Advice::Title(fix.title.map(|title| plan.fill(title))), change })
    }
}

/// `None` if the object comes from a plain manifest, or from no file.
fn built(scenario: &Scenario, object: &ObjectKey, patches: &[Value]) -> Option<FileChange> {
    let (own, manifests) = (scenario.own_manifests()?, &scenario.spec().manifests);
    let is_it = |manifest: &Value| {
        manifest["kind"] == object.kind.name() && manifest["metadata"]["name"] == *object.name
    };
    let index = manifests.iter().position(is_it).filter(|_| own.objects.iter().any(is_it))?;
    let source = scenario.source_of_manifest(index);
    if own.plain_files.iter().any(|file| own.path_on_disk(file) == source) {
        return None;
    }

    let old = manifests[index].clone();
    let new = patches.iter().try_fold(old.clone(), |value, patch| {
        apply_strategic(&value, patch, Schema::for_kind(object.kind.name()))
    });
    Some(FileChange::Built { source, old, new: new.ok()? })
}

/// Tries the remedies of one problem in turn, until one cures it.
pub struct Search {
    scenario: Arc<Scenario>,
    cluster: Cluster,
    /// `None` once its candidates have been listed.
    problem: Option<Problem>,
    candidates: VecDeque<(FileFix, Subject, Remedy)>,
    trial: Option<(FileFix, Trial)>,
    found: Option<FileFix>,
}

impl Search {
    #[must_use]
    pub fn new(scenario: Arc<Scenario>, cluster: Cluster, problem: Problem) -> Self {
        Self {
            scenario,
            cluster,
            problem: Some(problem),
            candidates: VecDeque::new(),
            trial: None,
            found: None,
        }
    }

    /// Handles about this many steps of the simulation, and returns whether the search has ended.
    pub fn advance(&mut self, steps: u64) -> bool {
        if let Some(problem) = self.problem.take() {
            self.list(&problem);
            return false;
        }

        let Some((fix, mut trial)) = self.trial.take() else {
            let Some((fix, subject, remedy)) = self.candidates.pop_front() else { return true };
            self.trial = Trial::begin(&self.cluster, &subject, &remedy).map(|trial| (fix, trial));
            return false;
        };

        trial.advance(steps);
        match trial.outcome() {
            None => self.trial = Some((fix, trial)),
            Some(Outcome::Cured { .. }) => {
                (self.found, self.candidates) = (Some(fix), VecDeque::new())
            }
            Some(_) => {}
        }
        false
    }

    #[must_use]
    pub fn into_fix(self) -> Option<FileFix> {
        self.found
    }

    fn list(&mut self, problem: &Problem) {
        let Some(own) = self.scenario.own_manifests() else { return };
        match &problem.evidence {
            Evidence::Rejected(rejection) => {
                self.found = corrected(&self.cluster, own, &rejection.slips, &rejection.name())
            }
            Evidence::Overwritten(lost) => {
                self.found = corrected(&self.cluster, own, std::slice::from_ref(&lost.slip), "")
            }
            // A change that follows from a guess may break what works.
            _ if matches!(
                problem.doubt,
                Some(
                    Doubt::Guess(_)
                        | Doubt::Surroundings
                        | Doubt::OtherNodes
                        | Doubt::Operator { .. }
                        | Doubt::Blank(_)
                )
            ) => {}
            Evidence::Seen(_) | Evidence::Diagnosed(_) | Evidence::Risk(_) => {
                let Some(mut found) = problem.diagnosis().cloned() else { return };
                found.find_files(&self.cluster);
                for remedy in found.remedies.iter().filter(|remedy| remedy.loss().is_none()) {
                    let change = match remedy.edit() {
                        Some(edit) => {
                            Lines::of_edit(&self.cluster, own, edit).map(FileChange::Lines)
                        }
                        None => remedy.patch(&self.cluster).and_then(|patch| {
                            built(&self.scenario, &patched_object(&patch)?, &[patch])
                        }),
                    };
                    let fix = change.map(|change| FileFix {
                        advice: Advice::Finding(remedy.advice.clone()),
                        change,
                    });
                    self.candidates.extend(
                        fix.map(|fix| (fix, found.symptom().subject.clone(), remedy.clone())),
                    );
                }
            }
        }
    }
}

/// A Secret's values belong on no screen, so it is not one.
fn patched_object(patch: &Value) -> Option<ObjectKey> {
    let kind = Kind::from_word(patch["kind"].as_str()?).filter(|kind| *kind != Kind::Secret)?;
    Some(ObjectKey::new(
        kind,
        patch["metadata"]["namespace"].as_str().unwrap_or("default"),
        patch["metadata"]["name"].as_str()?,
    ))
}

/// The corrections of these slips, if the API server then accepts what was rejected under this name.
fn corrected(cluster: &Cluster, own: &OwnManifests, slips: &[Slip], name: &str) -> Option<FileFix> {
    let first = slips
        .first()
        .filter(|_| slips.iter().all(|slip| !slip.is_secret && !slip.correction.is_empty()))?;
    let hunks = slips.iter().flat_map(|slip| slip.correction.clone()).collect();
    let lines = Lines::new(
        cluster,
        own,
        &first.file,
        hunks,
        format!("kubectl apply -f ~/{}", quoted(&first.file)),
    )?;

    let mut copy = cluster.clone();
    copy.write_workstation_file(&lines.file, lines.new.clone()).ok()?;
    let is_skipped = |object: &Value| own.skipped_kinds.iter().any(|kind| object["kind"] == **kind);
    let is_still_rejected = Rejection::all_in(&copy, &lines.file, &is_skipped)
        .iter()
        .any(|rejection| rejection.name() == name || rejection.object.is_null());
    (!is_still_rejected).then(|| FileFix {
        advice: Advice::Finding(first.finding.clone()),
        change: FileChange::Lines(lines),
    })
}
