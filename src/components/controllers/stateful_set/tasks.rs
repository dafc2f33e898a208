//! What one sync of a StatefulSet does for each Pod, and in which order.
//!
//! Models `processReplica` of `pkg/controller/statefulset/stateful_set_control.go`, and
//! `stateful_pod_control.go`.

use std::sync::Arc;

use podlab_client::{Caches, Call, Ctx, Verb};
use podlab_engine::Sort;
use podlab_model::apps::StatefulSet;
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::{Kind, Meta, Pod, PodPhase};

use super::state::{StatefulSetState, Step};
use super::{identity, retention};

// The tags of calls.
pub(super) const CREATE_CLAIM: u64 = 2;
pub(super) const CREATE: u64 = 3;
pub(super) const DELETE: u64 = 4;
pub(super) const OWNER: u64 = 6;
pub(super) const UPDATE: u64 = 7;

/// The passes of a sync over the Pods, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Pass {
    Replicas,
    SurplusClaims,
    ScaleDown,
    RollingUpdate,
}

/// A failure ends the sync after the other tasks of its batch. With `Parallel`, a pass has batches
/// of 1, 2, 4 … Pods. Source: `runForAll`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Batch {
    pub(super) pass: Pass,
    number: usize,
}

/// The work for one Pod. It ends at its first failure.
#[derive(Clone, Debug)]
pub(super) struct Task {
    pub(super) pod: String,
    pub(super) batch: Batch,
    /// The claims to create first.
    pub(super) new_claims: Vec<Call>,
    /// Why the Pod cannot have all its claims.
    pub(super) claim_errors: Vec<String>,
    /// The verb of the Event with those errors, if there is one.
    pub(super) verb: Option<&'static str>,
    /// The claims for which the retention policy is ignored.
    pub(super) foreign_claims: Vec<String>,
    /// One after another.
    pub(super) calls: Vec<Call>,
}

/// The tasks of a sync, in their order.
#[derive(Clone, Debug, Default)]
pub(super) struct Tasks {
    pub(super) all: Vec<Task>,
    /// A Pod is not created until the claim of its predecessor is gone.
    pub(super) awaits_claim: bool,
}

pub(super) struct Planner<'a> {
    pub(super) set: &'a StatefulSet,
    pub(super) state: &'a StatefulSetState,
    pub(super) caches: &'a Caches,
}

impl<'a> Planner<'a> {
    pub(super) fn tasks(&self, ctx: &Ctx<'_>) -> Tasks {
        let mut tasks = Tasks::default();
        for (ordinal, pod) in self.state.reached_pods() {
            let task = self.repair(ordinal, &pod, ctx);
            if !task.is_empty() {
                tasks.all.push(task);
            }
        }

        for step in self.state.steps() {
            match step {
                Step::Create(ordinal) => match self.creation(ordinal, ctx) {
                    Some(task) => tasks.all.push(task),
                    None => tasks.awaits_claim = true,
                },
                Step::Delete(pod) => tasks.all.extend(self.deletion(&pod, ctx)),
            }
        }

        tasks.all.stable_sort_by_key(|task| task.batch);
        tasks
    }

    /// A task that does nothing yet.
    fn task(&self, pass: Pass, ordinal: i32) -> Task {
        let position = match pass {
            Pass::Replicas => ordinal.abs_diff(self.state.start()) as usize,
            Pass::SurplusClaims | Pass::ScaleDown => {
                let higher = self.state.pods.range(ordinal..).skip(1);
                higher.filter(|(other, _)| self.state.is_surplus(**other)).count()
            }
            Pass::RollingUpdate => ordinal.abs_diff(i32::MAX) as usize,
        };
        let is_alone = self.state.is_ordered() || pass == Pass::RollingUpdate;
        let number = if is_alone { position } else { (position + 1).ilog2() as usize };

        Task {
            pod: identity::pod_name(self.set, ordinal),
            batch: Batch { pass, number },
            new_claims: Vec::new(),
            claim_errors: Vec::new(),
            verb: None,
            foreign_claims: Vec::new(),
            calls: Vec::new(),
        }
    }

    /// `None` while a claim of the Pod is about to be deleted. Other claims are reused, with their
    /// data.
    fn creation(&self, ordinal: i32, ctx: &Ctx<'_>) -> Option<Task> {
        let mut task = self.task(Pass::Replicas, ordinal);
        let present = self.present_claims(ordinal);
        if present.iter().any(|claim| retention::awaits_deletion(claim, self.set, &task.pod)) {
            return None;
        }

        let pod = self.state.pod(ordinal);
        task.verb = Some("Create");
        self.add_claims(&mut task, ordinal, ctx);
        task.foreign_claims = self.foreign(&present, &pod);
        task.calls.push(Call { request: ctx.request_with(Verb::Create, pod), tag: CREATE });
        Some(task)
    }

    fn deletion(&self, pod: &Pod, ctx: &Ctx<'_>) -> Option<Task> {
        let ordinal = identity::ordinal(self.set, pod)?;
        let pass = if self.state.is_surplus(ordinal) {
            Pass::ScaleDown
        } else if pod.is_terminal() {
            Pass::Replicas
        } else {
            Pass::RollingUpdate
        };

        let mut task = self.task(pass, ordinal);
        task.calls.push(Call { request: ctx.deletion(Kind::Pod, &pod.metadata), tag: DELETE });
        Some(task)
    }

    /// Puts the claims, labels and volumes of an existing Pod right. Source: `UpdateStatefulPod`.
    fn repair(&self, ordinal: i32, pod: &Pod, ctx: &Ctx<'_>) -> Task {
        let is_surplus = self.state.is_surplus(ordinal);
        let is_pending = pod.has_phase(PodPhase::Pending) && !is_surplus;
        let mut task =
            self.task(if is_surplus { Pass::SurplusClaims } else { Pass::Replicas }, ordinal);

        let present = self.present_claims(ordinal);
        for claim in &present {
            if let Some(claim) = retention::with_owners(claim, self.set, pod, is_surplus) {
                let request = ctx.request_with(Verb::Update, claim);
                task.calls.push(Call { request, tag: OWNER });
            }
        }
        let changes_owners = !task.calls.is_empty();
        if changes_owners || is_pending {
            task.foreign_claims = self.foreign(&present, pod);
        }
        if is_surplus {
            return task;
        }

        // A claim that is deleted while its Pod is still pending is created again.
        if !pod.metadata.is_terminating()
            && (is_pending || !identity::has_volumes(self.set, pod, ordinal))
        {
            task.verb = (!is_pending).then_some("Update");
            self.add_claims(&mut task, ordinal, ctx);
        }
        if is_pending && self.state.is_ordered() {
            return task;
        }

        // A changed retention policy is reported as an update of the Pod, which changes nothing.
        let unchanged = || (changes_owners && !is_pending).then(|| pod.clone());
        if let Some(pod) = identity::repaired(self.set, pod, ordinal).or_else(unchanged) {
            task.calls.push(Call { request: ctx.request_with(Verb::Update, pod), tag: UPDATE });
        }
        task
    }

    /// Source: `createPersistentVolumeClaims`.
    fn add_claims(&self, task: &mut Task, ordinal: i32, ctx: &Ctx<'_>) {
        for claim in identity::claims(self.set, ordinal) {
            match self.cached(&claim) {
                None => {
                    let request = ctx.request_with(Verb::Create, claim);
                    task.new_claims.push(Call { request, tag: CREATE_CLAIM });
                }
                Some(claim) if claim.metadata.is_terminating() => {
                    let name = claim.metadata.name();
                    task.claim_errors.push(format!("pvc {name} is being deleted"));
                }
                Some(_) => {}
            }
        }
    }

    fn foreign(&self, claims: &[&Arc<PersistentVolumeClaim>], pod: &Pod) -> Vec<String> {
        let foreign = claims.iter().filter(|claim| retention::is_ignored(claim, self.set, pod));
        foreign.map(|claim| claim.metadata.name().to_owned()).collect()
    }

    /// Those claims of a Pod that exist.
    fn present_claims(&self, ordinal: i32) -> Vec<&'a Arc<PersistentVolumeClaim>> {
        identity::claims(self.set, ordinal).iter().filter_map(|claim| self.cached(claim)).collect()
    }

    /// The existing claim with the name of `wanted`.
    fn cached(&self, wanted: &PersistentVolumeClaim) -> Option<&'a Arc<PersistentVolumeClaim>> {
        self.caches.get(wanted.metadata.namespace(), wanted.metadata.name())
    }
}

impl Task {
    fn is_empty(&self) -> bool {
        self.new_claims.is_empty()
            && self.claim_errors.is_empty()
            && self.foreign_claims.is_empty()
            && self.calls.is_empty()
    }
}
