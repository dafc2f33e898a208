//! The two kinds that the ReplicaSet controller manages: ReplicaSets and ReplicationControllers.
//!
//! Models `pkg/controller/replication/conversion.go`: a ReplicationController is looked at as a
//! ReplicaSet.

use std::sync::Arc;

use podlab_client::Caches;
use podlab_model::apps::{ReplicaSet, ReplicaSetCondition, ReplicaSetSpec, ReplicaSetStatus};
use podlab_model::core::{
    ReplicationController, ReplicationControllerCondition, ReplicationControllerStatus,
};
use podlab_model::metav1::LabelSelector;
use podlab_model::{Kind, Object};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Flavor {
    #[default]
    ReplicaSet,
    /// `v1`, the older one.
    ReplicationController,
}

impl Flavor {
    #[must_use]
    pub fn kind(self) -> Kind {
        match self {
            Self::ReplicaSet => Kind::ReplicaSet,
            Self::ReplicationController => Kind::ReplicationController,
        }
    }

    #[must_use]
    pub(crate) fn controller(self) -> &'static str {
        match self {
            Self::ReplicaSet => "replicaset-controller",
            Self::ReplicationController => "replication-controller",
        }
    }

    #[must_use]
    pub(crate) fn watches(self) -> &'static [Kind] {
        match self {
            Self::ReplicaSet => &[Kind::ReplicaSet, Kind::Pod],
            Self::ReplicationController => &[Kind::ReplicationController, Kind::Pod],
        }
    }

    /// An object as a ReplicaSet.
    #[must_use]
    pub fn get(self, caches: &Caches, namespace: &str, name: &str) -> Option<Arc<ReplicaSet>> {
        match self {
            Self::ReplicaSet => caches.get::<ReplicaSet>(namespace, name).cloned(),
            Self::ReplicationController => {
                caches.get::<ReplicationController>(namespace, name).map(|rc| converted(rc))
            }
        }
    }

    /// The objects of a namespace as ReplicaSets.
    #[must_use]
    pub fn list(self, caches: &Caches, namespace: &str) -> Vec<Arc<ReplicaSet>> {
        match self {
            Self::ReplicaSet => caches.list::<ReplicaSet>(namespace).cloned().collect(),
            Self::ReplicationController => {
                caches.list::<ReplicationController>(namespace).map(|rc| converted(rc)).collect()
            }
        }
    }

    /// The object that Events are about.
    #[must_use]
    pub fn object(self, rs: &Arc<ReplicaSet>) -> Object {
        match self {
            Self::ReplicaSet => Object::from(Arc::clone(rs)),
            Self::ReplicationController => ReplicationController {
                metadata: rs.metadata.clone(),
                ..ReplicationController::default()
            }
            .into(),
        }
    }

    /// The fields of a status that the kind has.
    #[must_use]
    pub(crate) fn supported_status(self, status: ReplicaSetStatus) -> ReplicaSetStatus {
        match self {
            Self::ReplicaSet => status,
            Self::ReplicationController => {
                ReplicaSetStatus { terminating_replicas: None, ..status }
            }
        }
    }

    /// The object with a new status.
    #[must_use]
    pub(crate) fn with_status(self, rs: &ReplicaSet, status: ReplicaSetStatus) -> Object {
        match self {
            Self::ReplicaSet => {
                let mut rs = rs.clone();
                rs.status = Some(status);
                rs.into()
            }
            Self::ReplicationController => {
                let status = Some(old_status(status));
                ReplicationController { metadata: rs.metadata.clone(), status, spec: None }.into()
            }
        }
    }
}

fn converted(rc: &ReplicationController) -> Arc<ReplicaSet> {
    let spec = rc.spec.clone().unwrap_or_default();
    let status = rc.status.clone().map(|status| ReplicaSetStatus {
        replicas: status.replicas,
        fully_labeled_replicas: status.fully_labeled_replicas,
        ready_replicas: status.ready_replicas,
        available_replicas: status.available_replicas,
        observed_generation: status.observed_generation,
        conditions: status.conditions.map(|all| all.into_iter().map(new_condition).collect()),
        terminating_replicas: None,
    });

    let spec = ReplicaSetSpec {
        replicas: spec.replicas,
        min_ready_seconds: spec.min_ready_seconds,
        selector: LabelSelector { match_labels: spec.selector, match_expressions: None },
        template: spec.template,
    };
    Arc::new(ReplicaSet { metadata: rc.metadata.clone(), spec: Some(Arc::new(spec)), status })
}

fn old_status(status: ReplicaSetStatus) -> ReplicationControllerStatus {
    ReplicationControllerStatus {
        replicas: status.replicas,
        fully_labeled_replicas: status.fully_labeled_replicas,
        ready_replicas: status.ready_replicas,
        available_replicas: status.available_replicas,
        observed_generation: status.observed_generation,
        conditions: status.conditions.map(|all| all.into_iter().map(old_condition).collect()),
    }
}

fn new_condition(condition: ReplicationControllerCondition) -> ReplicaSetCondition {
    let ReplicationControllerCondition { type_, status, reason, message, last_transition_time } =
        condition;
    ReplicaSetCondition { type_, status, reason, message, last_transition_time }
}

fn old_condition(condition: ReplicaSetCondition) -> ReplicationControllerCondition {
    let ReplicaSetCondition { type_, status, reason, message, last_transition_time } = condition;
    ReplicationControllerCondition { type_, status, reason, message, last_transition_time }
}
