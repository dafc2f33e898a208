//! The steps of a rollout as data. They are decided together, and executed one call after another.

use std::sync::Arc;

use podlab_model::apps::{Deployment, DeploymentStatus, ReplicaSet};

#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// Update annotations or `minReadySeconds` of the existing ReplicaSet.
    Update(Arc<ReplicaSet>),
    Create(Box<ReplicaSet>),
    /// Scale a ReplicaSet.
    Scale {
        uid: String,
        to: i32,
    },
    /// Write status and annotations of the Deployment.
    Write(Arc<Deployment>),
    Delete(Arc<ReplicaSet>),
}

/// How a sync ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finish {
    Rollout,
    /// Only with new counts: the Deployment is paused, being scaled, or being deleted.
    Counts,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Decision {
    pub steps: Vec<Step>,
    pub finish: Finish,
}

impl Step {
    #[must_use]
    pub(crate) fn scale(rs: &ReplicaSet, to: i32) -> Self {
        Self::Scale { uid: rs.metadata.uid.clone().unwrap_or_default(), to }
    }

    #[must_use]
    pub fn write(deployment: &Deployment, status: DeploymentStatus) -> Self {
        let metadata = deployment.metadata.clone();
        let spec = deployment.spec.clone();
        Self::Write(Arc::new(Deployment { metadata, spec, status: Some(status) }))
    }
}
