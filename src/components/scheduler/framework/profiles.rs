//! The profiles of a scheduler process. Pods select one with `spec.schedulerName`.
//!
//! Models `pkg/scheduler/profile/profile.go`.

use std::sync::Arc;

use crate::pod_info::PodInfo;

use super::profile::Profile;

#[derive(Clone, Debug)]
pub struct Profiles {
    first: Arc<Profile>,
    others: Vec<Arc<Profile>>,
}

impl Profiles {
    /// The process has the name of the first profile.
    #[must_use]
    pub fn new(first: Profile, others: Vec<Profile>) -> Self {
        Self { first: Arc::new(first), others: others.into_iter().map(Arc::new).collect() }
    }

    /// `None` if the Pod uses another scheduler.
    #[must_use]
    pub fn of(&self, pod: &PodInfo) -> Option<&Arc<Profile>> {
        self.named(pod.scheduler_name())
    }

    #[must_use]
    pub fn named(&self, name: &str) -> Option<&Arc<Profile>> {
        self.iter().find(|profile| *profile.scheduler_name == *name)
    }

    #[must_use]
    pub fn first(&self) -> &Arc<Profile> {
        &self.first
    }

    pub fn iter(&self) -> impl Iterator<Item = &Arc<Profile>> {
        std::iter::once(&self.first).chain(&self.others)
    }
}

impl From<Profile> for Profiles {
    fn from(profile: Profile) -> Self {
        Self::new(profile, Vec::new())
    }
}
