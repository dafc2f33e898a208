//! The ReplicaSets of a Deployment: the one of the current template, and the old ones.
//!
//! Models `pkg/controller/deployment/util/deployment_util.go`.

use std::sync::Arc;

use podlab_engine::{SimTime, Sort};
use podlab_model::Meta;
use podlab_model::apps::{Deployment, ReplicaSet, ReplicaSetStatus};
use podlab_model::core::PodTemplateSpec;

use super::hash::same_template;

/// The state of a Deployment and its ReplicaSets during one sync.
#[derive(Clone, Debug)]
pub struct View {
    /// With the changes to status and annotations of this sync.
    pub deployment: Arc<Deployment>,
    /// The ReplicaSet of the current template.
    pub new: Option<Arc<ReplicaSet>>,
    /// All others, oldest first.
    pub old: Vec<Arc<ReplicaSet>>,
    pub now: SimTime,
}

impl View {
    /// Finds the new one among the ReplicaSets of `deployment`.
    #[must_use]
    pub fn new(
        deployment: Arc<Deployment>,
        replica_sets: Vec<Arc<ReplicaSet>>,
        now: SimTime,
    ) -> Self {
        let spec = deployment.spec.clone();
        Self::split_by(deployment, replica_sets, now, |rs| {
            spec.as_ref().is_some_and(|spec| has_template(rs, &spec.template))
        })
    }

    pub(super) fn split_by(
        deployment: Arc<Deployment>,
        mut replica_sets: Vec<Arc<ReplicaSet>>,
        now: SimTime,
        mut is_new: impl FnMut(&ReplicaSet) -> bool,
    ) -> Self {
        replica_sets.stable_sort_by(|one, two| by_creation(one, two));

        // Several can have the same template, as after an upgrade that changed the hash; then the
        // oldest one counts.
        let new =
            replica_sets.iter().position(|rs| is_new(rs)).map(|index| replica_sets.remove(index));
        Self { deployment, new, old: replica_sets, now }
    }

    /// All ReplicaSets, the new one last.
    pub fn all(&self) -> impl Iterator<Item = &Arc<ReplicaSet>> {
        self.old.iter().chain(&self.new)
    }

    /// The ReplicaSets with `spec.replicas` above 0, the new one last.
    pub(crate) fn active(&self) -> impl Iterator<Item = &Arc<ReplicaSet>> {
        self.all().filter(|rs| replicas(rs) > 0)
    }

    /// The sum of a count over all ReplicaSets. It wraps around, as in Go.
    pub(super) fn total(&self, count: fn(&ReplicaSet) -> i32) -> i32 {
        self.all().map(|rs| count(rs)).fold(0, i32::wrapping_add)
    }

    /// `spec.replicas` of the new ReplicaSet; 0 before it exists.
    #[must_use]
    pub(crate) fn new_replicas(&self) -> i32 {
        self.new.as_deref().map_or(0, replicas)
    }

    /// Stores the newer state of a ReplicaSet.
    pub(crate) fn replace(&mut self, rs: &Arc<ReplicaSet>) {
        let mut all = self.old.iter_mut().chain(&mut self.new);
        if let Some(known) = all.find(|known| known.metadata.uid() == rs.metadata.uid()) {
            *known = Arc::clone(rs);
        }
    }
}

pub(super) fn has_template(rs: &ReplicaSet, template: &PodTemplateSpec) -> bool {
    rs.spec
        .as_ref()
        .and_then(|spec| spec.template.as_ref())
        .is_some_and(|own| same_template(own, template))
}

/// Oldest first, then by name.
#[must_use]
pub(crate) fn by_creation(one: &ReplicaSet, two: &ReplicaSet) -> std::cmp::Ordering {
    let by_time = one.metadata.created_at().cmp(&two.metadata.created_at());
    by_time.then_with(|| one.metadata.name().cmp(two.metadata.name()))
}

/// `spec.replicas`.
#[must_use]
pub fn replicas(rs: &ReplicaSet) -> i32 {
    rs.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1)
}

/// `status.replicas`.
#[must_use]
pub(crate) fn actual(rs: &ReplicaSet) -> i32 {
    rs.status.as_ref().map_or(0, |status| status.replicas)
}

#[must_use]
pub(crate) fn available(rs: &ReplicaSet) -> i32 {
    count(rs, |status| status.available_replicas)
}

#[must_use]
pub(crate) fn ready(rs: &ReplicaSet) -> i32 {
    count(rs, |status| status.ready_replicas)
}

fn count(rs: &ReplicaSet, field: impl Fn(&ReplicaSetStatus) -> Option<i32>) -> i32 {
    rs.status.as_ref().and_then(field).unwrap_or(0)
}
